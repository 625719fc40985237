package org.orrery.data.regex;

import java.util.ArrayList;
import java.util.List;
import java.util.function.IntPredicate;
import org.orrery.data.regex.Node.Greed;

/**
 * A part of an expression that gets a stretch of the match as a whole, and how it divides the
 * stretch further. Neighbouring atoms without groups whose greed agrees are one piece.
 *
 * @param forward finds where the piece can end
 */
record Piece(Node node, Traits traits, Division division, Dfa forward) {

  /**
   * What a piece passes on to the pieces around it.
   *
   * @param greed the greed of its first part that has any
   * @param isMixed whether it has parts of both kinds of greed
   * @param firstGroup with {@code lastGroup}, the groups within it; above that when there are none
   */
  record Traits(
      Greed greed, boolean isMixed, boolean hasReferences, int firstGroup, int lastGroup) {

    static Traits of(Greed greed) {
      return new Traits(greed, false, false, Integer.MAX_VALUE, 0);
    }

    Traits then(Traits next) {
      boolean differ = greed != Greed.NONE && next.greed != Greed.NONE && greed != next.greed;
      return new Traits(
          greed == Greed.NONE ? next.greed : greed,
          isMixed || next.isMixed || differ,
          hasReferences || next.hasReferences,
          Math.min(firstGroup, next.firstGroup),
          Math.max(lastGroup, next.lastGroup));
    }

    /** Whether anything within it captures or must be compared. */
    boolean needsDividing() {
      return hasReferences || lastGroup > 0;
    }
  }

  /** How a piece divides its stretch. */
  sealed interface Division {}

  /** The piece is not divided. */
  record Whole() implements Division {}

  /** The stretch is a group's text. */
  record Capture(int number, Piece body) implements Division {}

  /** The stretch must repeat a group's text. */
  record Reference(int number, int min, int max) implements Division {}

  /** The first branch that matches gets the stretch. */
  record Branches(List<Piece> branches) implements Division {}

  /**
   * Pieces one after the other.
   *
   * @param rests for each piece but the last, reads backwards where the pieces after it can begin
   */
  record Series(List<Piece> pieces, List<Dfa> rests) implements Division {}

  /**
   * Rounds of one piece.
   *
   * @param rest reads backwards where any number of rounds can begin
   */
  record Rounds(Piece body, int min, int max, Dfa rest) implements Division {}

  boolean isShortest() {
    return traits.greed == Greed.SHORTEST;
  }

  /**
   * The end that this piece likes best among the ends that fit.
   *
   * @param tried the end that was rejected last, or {@link Dfa#NO_MATCH} at first
   */
  int nextEnd(MatchedText text, int from, int to, int tried, IntPredicate fits) {
    if (tried == Dfa.NO_MATCH) {
      return forward.scan(text, from, to, isShortest(), fits);
    }
    if (isShortest()) {
      return forward.scan(text, from, to, true, at -> at > tried && fits.test(at));
    }
    return tried == from ? Dfa.NO_MATCH : forward.scan(text, from, text.before(tried), false, fits);
  }

  static Piece of(Node node, Alphabet alphabet) {
    return new Builder(alphabet).piece(node);
  }

  private record Builder(Alphabet alphabet) {

    Piece piece(Node node) {
      return switch (node) {
        case Node.Chars _, Node.Edge _, Node.Look _ -> whole(node, Traits.of(Greed.NONE));
        case Node.Sequence sequence -> sequence(sequence);
        case Node.Repeat repeat -> repeat(repeat);
        case Node.BackReference reference -> reference(node, reference, 1, 1, Greed.NONE);
        case Node.Group(int number, var inner) -> {
          Piece body = piece(inner);
          var own = new Traits(Greed.NONE, false, false, number, number);
          yield divided(node, own.then(body.traits), new Capture(number, body));
        }
        case Node.Choice(var branches) -> {
          var pieces = new ArrayList<Piece>();
          for (Node branch : branches) {
            pieces.add(piece(branch));
          }
          yield divided(node, together(Greed.LONGEST, pieces), new Branches(pieces));
        }
      };
    }

    private Piece whole(Node node, Traits traits) {
      return divided(node, traits, new Whole());
    }

    private Piece divided(Node node, Traits traits, Division division) {
      return new Piece(
          node,
          traits,
          traits.needsDividing() ? division : new Whole(),
          Dfa.anchored(node, alphabet, false));
    }

    private static Traits together(Greed greed, List<Piece> pieces) {
      Traits traits = Traits.of(greed);
      for (Piece piece : pieces) {
        traits = traits.then(piece.traits);
      }
      return traits;
    }

    private Piece reference(Node node, Node.BackReference to, int min, int max, Greed greed) {
      var traits = new Traits(greed, false, true, Integer.MAX_VALUE, 0);
      return divided(node, traits, new Reference(to.group().number(), min, max));
    }

    private Piece sequence(Node.Sequence sequence) {
      var pieces = new ArrayList<Piece>();
      var run = new ArrayList<Node>();
      Traits runTraits = Traits.of(Greed.NONE);
      for (Node item : sequence.items()) {
        if (item instanceof Node.Chars) {
          run.add(item);
          continue;
        }
        Piece piece = piece(item);
        Traits joined = runTraits.then(piece.traits);
        if (!joined.isMixed && !joined.needsDividing()) {
          run.add(item);
          runTraits = joined;
          continue;
        }
        if (!run.isEmpty()) {
          pieces.add(whole(new Node.Sequence(run), runTraits));
        }
        pieces.add(piece);
        run = new ArrayList<>();
        runTraits = Traits.of(Greed.NONE);
      }
      if (!run.isEmpty() || pieces.isEmpty()) {
        pieces.add(whole(new Node.Sequence(run), runTraits));
      }
      return pieces.size() == 1
          ? pieces.getFirst()
          : series(sequence, together(Greed.NONE, pieces), pieces);
    }

    private Piece series(Node node, Traits traits, List<Piece> pieces) {
      List<Node> nodes = pieces.stream().map(Piece::node).toList();
      var rests = new ArrayList<Dfa>();
      for (int i = 1; i < nodes.size(); i++) {
        rests.add(Dfa.anchored(new Node.Sequence(nodes.subList(i, nodes.size())), alphabet, true));
      }
      return divided(node, traits, new Series(pieces, rests));
    }

    private Piece repeat(Node.Repeat repeat) {
      int min = repeat.min();
      int max = repeat.max();
      if (max == 0) {
        return whole(repeat, Traits.of(Greed.NONE));
      }
      if (repeat.body() instanceof Node.BackReference reference) {
        return reference(repeat, reference, min, max, repeat.greed());
      }
      Piece body = piece(repeat.body());
      Traits traits = Traits.of(repeat.greed()).then(body.traits);
      if (min == 1 && max == 1) {
        return divided(repeat, traits, body.division);
      }
      if (min > 0 && !traits.hasReferences) {
        // Only the last round captures, so the rounds before it are one piece.
        int before = max == Node.UNBOUNDED ? max : max - 1;
        var earlier = new Node.Repeat(repeat.body(), min - 1, before, repeat.greed());
        return series(repeat, traits, List.of(whole(earlier, Traits.of(traits.greed)), body));
      }
      var any = new Node.Repeat(repeat.body(), 0, Node.UNBOUNDED, Greed.NONE);
      return divided(repeat, traits, new Rounds(body, min, max, Dfa.anchored(any, alphabet, true)));
    }
  }
}
