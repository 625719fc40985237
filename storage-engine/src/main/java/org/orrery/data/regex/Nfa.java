package org.orrery.data.regex;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The nondeterministic automaton of an expression, reading forwards or backwards (Thompson, 1968).
 * A back reference takes whatever its group could match, so that the automaton accepts too much and
 * {@link Captures} has the last word.
 */
final class Nfa {

  /** The step that means a match. */
  static final int ACCEPT = 0;

  /** Nodes of an expression with its counted repetitions written out. */
  private static final int NODES_MAX = 400_000;

  /**
   * One state.
   *
   * @param test the {@link Node.Chars} to read or the constraint to meet before {@code next}; null
   *     for a fork
   * @param other where a fork leads besides {@code next}
   */
  record Step(@Nullable Node test, int next, int other) {}

  private final List<Step> steps = new ArrayList<>();
  private final boolean isBackward;
  private final int entry;
  private int nodeCount;
  private boolean hasLookarounds;

  /** Throws {@code 2201B} when the automaton would be too large. */
  Nfa(Node node, boolean isBackward) {
    this.isBackward = isBackward;
    steps.add(new Step(null, ACCEPT, ACCEPT));
    this.entry = build(node, ACCEPT, true);
  }

  int entry() {
    return entry;
  }

  int size() {
    return steps.size();
  }

  boolean hasLookarounds() {
    return hasLookarounds;
  }

  Step step(int index) {
    return steps.get(index);
  }

  /** Adds the steps of a node, which lead to {@code next}; returns the first. */
  private int build(Node node, int next, boolean hasConstraints) {
    if (++nodeCount > NODES_MAX) {
      throw RegexError.TOO_COMPLEX.exception();
    }
    return switch (node) {
      case Node.Chars _ -> add(node, next, next);
      case Node.Edge _, Node.Look _ -> hasConstraints ? add(node, next, next) : next;
      case Node.Group group -> build(group.body(), next, hasConstraints);
      case Node.BackReference(var group) -> build(group.body(), next, false);
      case Node.Repeat repeat -> repeated(repeat, next, hasConstraints);
      case Node.Sequence(var items) -> {
        int first = next;
        for (Node item : isBackward ? items : items.reversed()) {
          first = build(item, first, hasConstraints);
        }
        yield first;
      }
      case Node.Choice(var branches) -> {
        int first = build(branches.getFirst(), next, hasConstraints);
        for (Node branch : branches.subList(1, branches.size())) {
          first = add(null, first, build(branch, next, hasConstraints));
        }
        yield first;
      }
    };
  }

  private int repeated(Node.Repeat repeat, int next, boolean hasConstraints) {
    int first = next;
    int required = repeat.min();
    if (repeat.max() == Node.UNBOUNDED) {
      int fork = add(null, next, next);
      int body = build(repeat.body(), fork, hasConstraints);
      steps.set(fork, new Step(null, body, next));
      first = required == 0 ? fork : body;
      required--;
    } else {
      for (int i = repeat.min(); i < repeat.max(); i++) {
        first = add(null, build(repeat.body(), first, hasConstraints), next);
      }
    }
    for (int i = 0; i < required; i++) {
      first = build(repeat.body(), first, hasConstraints);
    }
    return first;
  }

  private int add(@Nullable Node test, int next, int other) {
    hasLookarounds |= test instanceof Node.Look;
    steps.add(new Step(test, next, other));
    return steps.size() - 1;
  }
}
