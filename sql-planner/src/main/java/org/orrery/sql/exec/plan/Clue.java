package org.orrery.sql.exec.plan;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What a join's condition says about a row's partners, in a form by which they can be searched. A
 * clue only names candidates: the join still tests its whole condition.
 */
public sealed interface Clue permits Band, Clue.Prefix, Clue.Terms, Clue.AllOf, Clue.AnyOf {

  /** The clue of a condition over a pair with so many left columns; null when it has none. */
  static @Nullable Clue of(@Nullable Expr condition, int leftWidth) {
    return condition == null ? null : new ClueReader(leftWidth).read(condition, false);
  }

  /** Whether it is likely to leave few of all pairs. */
  boolean isSharp();

  /** Which terms a value has. NULL has none, unless said. */
  enum Reading {
    /** One, for the whole value. */
    VALUE,
    /** The same, and one for NULL. */
    VALUE_OR_NULL,
    /** One for each element of an array that is not NULL. */
    ELEMENTS,
    /** One for each scalar of a {@code jsonb}, with the keys that lead to it. */
    JSON
  }

  /** What holds between the terms of partners. */
  enum Relation {
    OVERLAP,
    LEFT_CONTAINS,
    RIGHT_CONTAINS
  }

  /** An expression over the columns of a pair that reads one side only, and its terms. */
  record Side(Expr value, Reading reading) {}

  /**
   * Partners have terms in common.
   *
   * @param isPadded whether spaces at the end of a string do not count
   */
  record Terms(Side left, Side right, Relation relation, boolean isPadded) implements Clue {
    @Override
    public boolean isSharp() {
      return !(left.value() instanceof Expr.Constant || right.value() instanceof Expr.Constant);
    }
  }

  /** A text begins as its partner says. Many texts may have the same first bytes, as URLs do. */
  record Prefix(Band band) implements Clue {
    @Override
    public boolean isSharp() {
      return false;
    }
  }

  /** All of several clues hold for partners. */
  record AllOf(List<Clue> clues) implements Clue {
    public AllOf {
      clues = List.copyOf(clues);
    }

    @Override
    public boolean isSharp() {
      return clues.stream().anyMatch(Clue::isSharp);
    }
  }

  /** At least one of several clues holds for partners. */
  record AnyOf(List<Clue> clues) implements Clue {
    public AnyOf {
      clues = List.copyOf(clues);
    }

    @Override
    public boolean isSharp() {
      return clues.stream().allMatch(Clue::isSharp);
    }
  }
}
