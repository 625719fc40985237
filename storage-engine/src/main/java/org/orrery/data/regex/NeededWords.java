package org.orrery.data.regex;

import java.util.ArrayList;
import java.util.List;
import org.orrery.base.list.Each;

/** Words of ASCII characters, of which each match of an expression contains one, in some case. */
final class NeededWords {
  /** Searching for more words takes as long as the automaton does. */
  private static final int WORDS_MAX = 6;

  private static final int NO_CHARACTER = -1;

  private NeededWords() {}

  /** The words of a part of an expression; none if it may match without any. */
  static List<String> of(Node node, List<CharSet> sets) {
    return switch (node) {
      case Node.Group group -> of(group.body(), sets);
      case Node.Repeat repeat -> repeat.min() == 0 ? List.of() : of(repeat.body(), sets);
      case Node.Sequence(List<Node> items) -> ofSequence(items, sets);
      case Node.Choice(List<Node> branches) -> ofChoice(branches, sets);
      case Node.Chars _, Node.BackReference _, Node.Look _, Node.Edge _ -> List.of();
    };
  }

  private static List<String> ofChoice(List<Node> branches, List<CharSet> sets) {
    var all = new ArrayList<String>();
    for (Node branch : branches) {
      if (!all.addAll(of(branch, sets)) || all.size() > WORDS_MAX) {
        return List.of();
      }
    }
    return all;
  }

  private static List<String> ofSequence(List<Node> items, List<CharSet> sets) {
    List<String> best = List.of();
    var word = new StringBuilder();
    for (Node item : items) {
      int character = item instanceof Node.Chars(int set) ? only(sets.get(set)) : NO_CHARACTER;
      if (character == NO_CHARACTER) {
        best = better(better(best, List.of(word.toString())), of(item, sets));
        word.setLength(0);
      } else {
        word.append((char) character);
      }
    }
    return better(best, List.of(word.toString()));
  }

  private static List<String> better(List<String> words, List<String> others) {
    return shortest(others) > shortest(words) ? others : words;
  }

  private static int shortest(List<String> words) {
    return words.stream().mapToInt(String::length).min().orElse(0);
  }

  /** The one ASCII character that a set takes, in one case or both. */
  private static int only(CharSet set) {
    if (set.isNegated()
        || set.ranges().isEmpty()
        || !set.classes().isEmpty()
        || !set.complements().isEmpty()) {
      return NO_CHARACTER;
    }
    int lower = Character.toLowerCase(set.ranges().getFirst().first());
    return Each.all(
            set.ranges(),
            range ->
                range.first() == range.last()
                    && range.first() < 0x80
                    && Character.toLowerCase(range.first()) == lower)
        ? lower
        : NO_CHARACTER;
  }
}
