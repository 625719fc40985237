package org.orrery.sql.function.aggregate;

import java.util.Arrays;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.Invariant;
import org.orrery.data.Vector;
import org.orrery.sql.function.Accumulator;
import org.orrery.sql.function.RowAccumulator;

/** Aggregates that keep an object for each group: for types whose values are not numbers. */
final class StateAccumulator implements RowAccumulator {

  /** The state of one group. */
  interface State {

    /** Takes a row, whose arguments may be NULL. */
    void add(Vector[] arguments, int row);

    /** Takes what another one has taken, where {@link Accumulator#merge} is asked. */
    default void merge(State other) {
      throw Invariant.broken("the states of this aggregate are not merged");
    }

    /** Writes the result. */
    void result(Vector target, int row);

    /** Bytes of heap held, roughly. */
    long retainedBytes();
  }

  private final Supplier<State> factory;
  private @Nullable State[] states = new State[0];
  private long stateBytes;

  StateAccumulator(Supplier<State> factory) {
    this.factory = factory;
  }

  @Override
  public void ensureGroups(int count) {
    if (count > states.length) {
      states = Arrays.copyOf(states, Accumulator.grown(states.length, count));
    }
  }

  private State state(int group) {
    State state = states[group];
    if (state == null) {
      state = factory.get();
      states[group] = state;
      stateBytes += state.retainedBytes();
    }
    return state;
  }

  @Override
  public void addRow(Vector[] arguments, int row, int group) {
    State state = state(group);
    long before = state.retainedBytes();
    state.add(arguments, row);
    stateBytes += state.retainedBytes() - before;
  }

  @Override
  public void merge(Accumulator other, int[] sources, int[] groups) {
    var from = (StateAccumulator) other;
    for (int i : sources) {
      State more = from.states[i];
      if (more != null) {
        State state = state(groups[i]);
        long before = state.retainedBytes();
        state.merge(more);
        stateBytes += state.retainedBytes() - before;
      }
    }
  }

  @Override
  public void results(int firstGroup, int count, Vector target) {
    for (int row = 0; row < count; row++) {
      State state = state(firstGroup + row);
      long before = state.retainedBytes();
      state.result(target, row);
      stateBytes += state.retainedBytes() - before;
    }
  }

  @Override
  public boolean grows() {
    return true;
  }

  @Override
  public void forget(int group) {
    State state = states[group];
    stateBytes -= state == null ? 0 : state.retainedBytes();
    states[group] = null;
  }

  @Override
  public long retainedBytes() {
    return 8L * states.length + stateBytes;
  }
}
