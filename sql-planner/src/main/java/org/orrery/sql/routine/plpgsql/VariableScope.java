package org.orrery.sql.routine.plpgsql;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The names that count at a place of the source: a chain from the inside out.
 *
 * @param block label of the block that declares the name; null for none
 * @param name the variable's name; null for the beginning of a block
 * @param variable its number
 * @param isRow whether the variable has fields
 * @param isLoop whether the block that begins here is a loop
 */
record VariableScope(
    @Nullable VariableScope outer,
    @Nullable String block,
    @Nullable String name,
    int variable,
    boolean isRow,
    boolean isLoop) {
  /** A scope with one more name of a variable in the same block. */
  VariableScope with(String newName, Variable named) {
    return new VariableScope(this, block, newName, named.number(), named.isRow(), false);
  }

  /** A scope with one more variable in the same block. */
  VariableScope with(Variable declared) {
    return with(declared.name(), declared);
  }

  /** A scope for a block inside of this one. */
  VariableScope inside(@Nullable String label) {
    return new VariableScope(this, label, null, -1, false, false);
  }

  /** A scope for a loop inside of this one. */
  VariableScope loop(@Nullable String label) {
    return new VariableScope(this, label, null, -1, false, true);
  }

  /** The outermost scope, whose block is the routine. */
  static VariableScope of(String routine) {
    return new VariableScope(null, routine, null, -1, false, false);
  }

  /** A variable, and the parts of the name behind its own. */
  record Found(int variable, List<String> rest) {}

  /** The variable that a name begins with, or null. */
  @Nullable Found find(List<String> names) {
    for (VariableScope scope = this; scope != null; scope = scope.outer) {
      if (scope.name == null) {
        continue;
      }
      if (scope.name.equals(names.getFirst()) && (names.size() == 1 || scope.isRow)) {
        return new Found(scope.variable, names.subList(1, names.size()));
      }
      if (names.size() > 1
          && names.getFirst().equals(scope.block)
          && scope.name.equals(names.get(1))
          && (names.size() == 2 || scope.isRow)) {
        return new Found(scope.variable, names.subList(2, names.size()));
      }
    }
    return null;
  }

  /** The beginning of the block or loop of a label, or of the innermost loop; null for none. */
  @Nullable VariableScope enclosing(@Nullable String label) {
    for (VariableScope scope = this; scope != null; scope = scope.outer) {
      if (scope.name == null && (label == null ? scope.isLoop : label.equals(scope.block))) {
        return scope;
      }
    }
    return null;
  }
}
