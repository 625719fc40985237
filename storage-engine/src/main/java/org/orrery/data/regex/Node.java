package org.orrery.data.regex;

import java.util.List;

/** The syntax tree of an expression. */
sealed interface Node {

  /** The upper count of a repetition that has none. */
  int UNBOUNDED = Integer.MAX_VALUE;

  /** Whether a part of an expression prefers long or short matches. */
  enum Greed {
    NONE,
    LONGEST,
    SHORTEST
  }

  /** One character of the set with this index in {@link ParsedRegex#sets}. */
  record Chars(int set) implements Node {}

  /** A branch: its items one after the other. */
  record Sequence(List<Node> items) implements Node {}

  /** Two or more branches. */
  record Choice(List<Node> branches) implements Node {}

  /** A quantified atom; {@code {m}} has no greed of its own. */
  record Repeat(Node body, int min, int max, Greed greed) implements Node {}

  /** Capturing parentheses, numbered from 1. */
  record Group(int number, Node body) implements Node {}

  /** The text that a group has captured. */
  record BackReference(Group group) implements Node {}

  /** The look-around constraint with this index in {@link ParsedRegex#lookarounds}. */
  record Look(int index) implements Node {}

  /** A constraint on the characters beside a position. */
  enum Edge implements Node {
    TEXT_START,
    TEXT_END,
    LINE_START,
    LINE_END,
    WORD_START,
    WORD_END,
    WORD_EDGE,
    NO_WORD_EDGE;

    boolean holds(Neighbour left, Neighbour right) {
      boolean isAfterWord = left == Neighbour.WORD;
      boolean isBeforeWord = right == Neighbour.WORD;
      return switch (this) {
        case TEXT_START -> left == Neighbour.NONE;
        case TEXT_END -> right == Neighbour.NONE;
        case LINE_START -> left == Neighbour.NONE || left == Neighbour.NEWLINE;
        case LINE_END -> right == Neighbour.NONE || right == Neighbour.NEWLINE;
        case WORD_START -> !isAfterWord && isBeforeWord;
        case WORD_END -> isAfterWord && !isBeforeWord;
        case WORD_EDGE -> isAfterWord != isBeforeWord;
        case NO_WORD_EDGE -> isAfterWord == isBeforeWord;
      };
    }
  }

  /** What an {@link Edge} needs to know of the character on one side of a position. */
  enum Neighbour {
    NONE,
    NEWLINE,
    WORD,
    OTHER
  }
}
