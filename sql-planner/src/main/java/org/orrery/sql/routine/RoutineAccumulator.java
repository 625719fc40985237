package org.orrery.sql.routine;

import java.util.Arrays;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.data.PhysicalKind;
import org.orrery.data.Vector;
import org.orrery.data.type.SqlType;
import org.orrery.sql.function.Accumulator;
import org.orrery.sql.function.EvaluationContext;
import org.orrery.sql.function.RowAccumulator;

/**
 * States of a user's aggregate. A row's next state is known only after the one before, so functions
 * are called row by row. Thread: the session's.
 *
 * @see <a href="https://www.postgresql.org/docs/15/sql-createaggregate.html">CREATE AGGREGATE</a>
 */
final class RoutineAccumulator implements RowAccumulator {

  /** Heap of a state that is a number, with its place. */
  private static final int STATE_BYTES = 24;

  private final EvaluationContext context;
  private final RoutineAggregate.Step transition;
  private final RoutineAggregate.@Nullable Step finisher;
  private final RoutineAggregate.@Nullable Step inverse;
  private final @Nullable Object initial;

  /** Whether the first row without NULLs is the first state. */
  private final boolean startsWithRow;

  /** Whether the transition only appends to an array, so that a long state can grow in place. */
  private final boolean appends;

  private final Vector[] inputs;
  private final Vector output;
  private @Nullable Object[] states = new Object[0];
  private boolean[] isStarted = new boolean[0];

  /** Rows in each state; counted only where they can be taken out again. */
  private long[] counts = new long[0];

  private long stateBytes;

  /**
   * No groups yet.
   *
   * @param finisher makes the result of a state; null when it is the result
   * @param initial the state before the first row, as given by {@link Vector#get}
   */
  RoutineAccumulator(
      EvaluationContext context,
      RoutineAggregate.Step transition,
      RoutineAggregate.@Nullable Step finisher,
      RoutineAggregate.@Nullable Step inverse,
      @Nullable Object initial) {
    this.inverse = inverse;
    this.context = context;
    this.transition = transition;
    this.finisher = finisher;
    this.initial = initial;
    this.startsWithRow = transition.isStrict() && initial == null;
    this.appends = inverse == null && appends(transition);
    this.inputs = vectors(transition);
    this.output = Vector.allocate(transition.result().kind(), 1);
  }

  private static boolean appends(RoutineAggregate.Step step) {
    SqlType added = step.arguments().getLast();
    return step.oid() == GrowingArray.APPEND_OID
        ? added == step.result().element()
        : step.oid() == GrowingArray.CONCATENATE_OID && added == step.result();
  }

  private static Vector[] vectors(RoutineAggregate.Step step) {
    return step.arguments().stream()
        .map(type -> Vector.allocate(type.kind(), 1))
        .toArray(Vector[]::new);
  }

  @Override
  public void ensureGroups(int count) {
    int before = states.length;
    if (count > before) {
      int capacity = Accumulator.grown(before, count);
      states = Arrays.copyOf(states, capacity);
      isStarted = Arrays.copyOf(isStarted, capacity);
      counts = inverse == null ? counts : Arrays.copyOf(counts, capacity);
      Arrays.fill(states, before, capacity, initial);
      stateBytes += (capacity - before) * bytes(initial);
    }
  }

  @Override
  public boolean remove(Vector[] arguments, int row, int group) {
    if (inverse == null) {
      return false;
    }
    if (isSkipped(arguments, row)) {
      return true;
    }
    long left = counts[group] - 1;
    Object state = left == 0 ? initial : next(inverse, states[group], arguments, row);
    if (state == null && left > 0) {
      // The inverse function says that it cannot do it.
      return false;
    }
    put(group, state);
    counts[group] = left;
    isStarted[group] = left > 0;
    return true;
  }

  private boolean isSkipped(Vector[] arguments, int row) {
    for (int i = 0; transition.isStrict() && i < arguments.length; i++) {
      if (arguments[i].isNull(row)) {
        return true;
      }
    }
    return false;
  }

  @Override
  public void addRow(Vector[] arguments, int row, int group) {
    if (isSkipped(arguments, row)) {
      return;
    }
    if (inverse != null) {
      counts[group]++;
    }
    if (transition.isStrict()) {
      if (startsWithRow && !isStarted[group]) {
        isStarted[group] = true;
        put(group, arguments[0].get(row));
        return;
      }
      if (states[group] == null) {
        return;
      }
    }
    if (appends && append(group, arguments[0].get(row))) {
      return;
    }
    Object state = next(transition, stateOf(group), arguments, row);
    if (state == null && inverse != null) {
      throw OrreryException.of(
          SqlState.NULL_VALUE_NOT_ALLOWED,
          "moving-aggregate transition function must not return null");
    }
    put(group, state);
  }

  /** Adds to a group's long array; false when the function must do it. */
  private boolean append(int group, @Nullable Object added) {
    if (states[group] instanceof byte[] array && GrowingArray.suits(array)) {
      put(group, new GrowingArray(Objects.requireNonNull(transition.result().element()), array));
    }
    if (!(states[group] instanceof GrowingArray growing)) {
      return false;
    }
    stateBytes -= growing.retainedBytes();
    boolean isAdded =
        transition.oid() == GrowingArray.APPEND_OID
            ? growing.add(added, false)
            : !(added instanceof byte[] more) || growing.addAll(more);
    stateBytes += growing.retainedBytes();
    return isAdded;
  }

  /** A group's state, as given by {@link Vector#get}. */
  private @Nullable Object stateOf(int group) {
    return states[group] instanceof GrowingArray growing ? growing.toBytes() : states[group];
  }

  private @Nullable Object next(
      RoutineAggregate.Step step, @Nullable Object state, Vector[] arguments, int row) {
    set(inputs[0], state);
    for (int i = 0; i < arguments.length; i++) {
      inputs[i + 1].clear();
      inputs[i + 1].copyFrom(arguments[i], row, 0);
    }
    output.clear();
    step.kernel().evaluate(context, inputs, null, 1, output);
    return output.get(0);
  }

  private static void set(Vector vector, @Nullable Object value) {
    vector.clear();
    vector.set(0, value);
  }

  private void put(int group, @Nullable Object state) {
    stateBytes += bytes(state) - bytes(states[group]);
    states[group] = state;
  }

  private static long bytes(@Nullable Object state) {
    return switch (state) {
      case byte[] value -> value.length;
      case GrowingArray growing -> growing.retainedBytes();
      case null, default -> 0;
    };
  }

  @Override
  public void results(int firstGroup, int count, Vector target) {
    if (finisher == null) {
      for (int row = 0; row < count; row++) {
        target.set(row, stateOf(firstGroup + row));
      }
      return;
    }
    Vector[] given = vectors(finisher);
    Vector result = Vector.allocate(finisher.result().kind(), 1);
    for (int i = 1; i < given.length; i++) {
      given[i].setNull(0);
    }
    for (int row = 0; row < count; row++) {
      Object state = stateOf(firstGroup + row);
      if (state == null && finisher.isStrict()) {
        target.setNull(row);
        continue;
      }
      set(given[0], state);
      result.clear();
      finisher.kernel().evaluate(context, given, null, 1, result);
      target.copyFrom(result, 0, row);
    }
  }

  @Override
  public boolean grows() {
    return transition.result().kind() == PhysicalKind.BYTES;
  }

  @Override
  public void forget(int group) {
    put(group, null);
  }

  @Override
  public long retainedBytes() {
    return (long) STATE_BYTES * states.length + stateBytes;
  }
}
