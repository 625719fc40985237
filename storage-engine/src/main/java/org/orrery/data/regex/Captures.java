package org.orrery.data.regex;

import java.util.Arrays;
import java.util.BitSet;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.IntPredicate;
import org.orrery.data.regex.Node.Greed;

/**
 * Divides a match among the groups of its expression. Earlier pieces choose first: each takes the
 * longest or the shortest stretch after which the others can still match. Automata know these
 * stretches exactly, so the first choice stands unless a back reference rejects it.
 */
final class Captures {

  /** The position of a group that has captured nothing. */
  static final int UNSET = -1;

  private final Regex regex;
  private final MatchedText text;

  /** Start and end of each group; group 0 is the match. */
  private final int[] bounds;

  Captures(Regex regex, MatchedText text) {
    this.regex = regex;
    this.text = text;
    this.bounds = new int[2 * regex.groupCount() + 2];
  }

  int start(int group) {
    return bounds[2 * group];
  }

  int end(int group) {
    return bounds[2 * group + 1];
  }

  /** Divides a stretch that the automaton of the whole expression accepts; false if it cannot. */
  boolean divide(int from, int to) {
    Arrays.fill(bounds, UNSET);
    bounds[0] = from;
    bounds[1] = to;
    return divide(regex.root(), from, to);
  }

  private boolean divide(Piece piece, int from, int to) {
    forget(piece);
    boolean isMatch =
        switch (piece.division()) {
          case Piece.Whole _ -> true;
          case Piece.Reference reference -> repeats(reference, from, to);
          case Piece.Branches branches -> choose(branches, from, to);
          case Piece.Series series -> shareAsLiked(series, from, to) || share(series, 0, from, to);
          case Piece.Rounds rounds -> new RoundSearch(rounds, from, to).run();
          case Piece.Capture(int number, var body) -> {
            bounds[2 * number] = from;
            bounds[2 * number + 1] = to;
            yield divide(body, from, to);
          }
        };
    if (!isMatch) {
      forget(piece);
    }
    return isMatch;
  }

  private void forget(Piece piece) {
    Piece.Traits traits = piece.traits();
    if (traits.lastGroup() > 0) {
      Arrays.fill(bounds, 2 * traits.firstGroup(), 2 * traits.lastGroup() + 2, UNSET);
    }
  }

  private boolean choose(Piece.Branches choice, int from, int to) {
    for (Piece branch : choice.branches()) {
      if (branch.forward().scan(text, from, to, false, Dfa.ANYWHERE) == to
          && divide(branch, from, to)) {
        return true;
      }
    }
    return false;
  }

  /**
   * Gives each piece the stretch that it likes best, without asking the later ones. False if these
   * cannot match then, as behind {@code (.*)}.
   */
  private boolean shareAsLiked(Piece.Series series, int from, int to) {
    if (regex.hasReferences()) {
      return false;
    }
    List<Piece> pieces = series.pieces();
    var borders = new int[pieces.size() + 1];
    borders[0] = from;
    for (int i = 0; i < pieces.size(); i++) {
      boolean isShortest = pieces.get(i).isShortest() && i < pieces.size() - 1;
      borders[i + 1] = pieces.get(i).forward().scan(text, borders[i], to, isShortest, Dfa.ANYWHERE);
      if (borders[i + 1] == Dfa.NO_MATCH) {
        return false;
      }
    }
    for (int i = 0; borders[pieces.size()] == to && i < pieces.size(); i++) {
      divide(pieces.get(i), borders[i], borders[i + 1]);
    }
    return borders[pieces.size()] == to;
  }

  /** Shares a stretch among the pieces of a series from {@code index} on. */
  private boolean share(Piece.Series series, int index, int from, int to) {
    int at = from;
    for (int i = index; i < series.rests().size(); i++) {
      Piece piece = series.pieces().get(i);
      boolean isFixed = piece.traits().greed() == Greed.NONE && !piece.traits().hasReferences();
      IntPredicate fits = isFixed ? Dfa.ANYWHERE : starts(series.rests().get(i), at, to);
      int middle = piece.nextEnd(text, at, to, Dfa.NO_MATCH, fits);
      if (regex.hasReferences() && !isFixed) {
        for (; middle != Dfa.NO_MATCH; middle = piece.nextEnd(text, at, to, middle, fits)) {
          if (divide(piece, at, middle) && share(series, i + 1, middle, to)) {
            return true;
          }
        }
        return false;
      }
      divide(piece, at, middle);
      at = middle;
    }
    return divide(series.pieces().getLast(), at, to);
  }

  /** The positions from which a backward automaton matches up to {@code to}. */
  private IntPredicate starts(Dfa backward, int from, int to) {
    var marks = new BitSet(to - from + 1);
    backward.scan(
        text,
        to,
        from,
        false,
        at -> {
          marks.set(at - from);
          return false;
        });
    return at -> marks.get(at - from);
  }

  private boolean repeats(Piece.Reference reference, int from, int to) {
    int start = start(reference.number());
    int end = end(reference.number());
    if (start == UNSET || start == end) {
      return start != UNSET && from == to;
    }
    text.spend(to - from);
    int count = 0;
    for (int at = from; at < to; count++) {
      for (int original = start; original < end; original = text.after(original)) {
        if (at == to || !regex.isSame(text.codePointAt(original), text.codePointAt(at))) {
          return false;
        }
        at = text.after(at);
      }
    }
    return count >= reference.min() && count <= reference.max();
  }

  /**
   * Cuts a stretch into rounds. A round is empty only where the least count needs it, or where the
   * stretch is. Dead ends are remembered, so none is entered twice.
   */
  private final class RoundSearch {
    private final Piece.Rounds rounds;
    private final Piece body;
    private final int from;
    private final int to;
    private final int min;
    private final Set<Long> deadEnds = new HashSet<>();

    RoundSearch(Piece.Rounds rounds, int from, int to) {
      this.rounds = rounds;
      this.body = rounds.body();
      this.from = from;
      this.to = to;
      this.min = Math.max(1, rounds.min());
    }

    boolean run() {
      boolean needsNoRound = from == to && rounds.min() == 0;
      if ((needsNoRound && body.isShortest()) || cut()) {
        return true;
      }
      forget(body);
      return needsNoRound;
    }

    private boolean cut() {
      IntPredicate canFinish = starts(rounds.rest(), from, to);
      int[] ends = {from, Dfa.NO_MATCH};
      for (int round = 1; round > 0; ) {
        int start = ends[round - 1];
        int number = round;
        int end =
            body.nextEnd(
                text, start, to, ends[round], at -> canFinish.test(at) && fits(number, start, at));
        ends[round] = end;
        if (end == Dfa.NO_MATCH) {
          deadEnds.add(place(--round, start));
        } else if (end == to) {
          if (divide(body, start, end)) {
            return true;
          }
        } else if (!body.traits().hasReferences() || divide(body, start, end)) {
          if (++round == ends.length) {
            ends = Arrays.copyOf(ends, 2 * round);
          }
          ends[round] = Dfa.NO_MATCH;
        }
      }
      return false;
    }

    private boolean fits(int round, int start, int end) {
      if (end == to) {
        return round >= min;
      }
      boolean mayBeEmpty = round < min && min - round >= to - end;
      return round < rounds.max()
          && (end > start || mayBeEmpty)
          && (deadEnds.isEmpty() || !deadEnds.contains(place(round, end)));
    }

    /** Without an upper count, all rounds from the least count on have the same future. */
    private long place(int round, int at) {
      return (long) (rounds.max() == Node.UNBOUNDED ? Math.min(round, min) : round) << 32 | at;
    }
  }
}
