package org.orrery.sql.node;

import java.util.HashMap;
import java.util.Map;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;
import org.orrery.storage.api.SequenceStore;

/** Sequences in memory that count up. */
final class FakeSequences implements SequenceStore {

  private final Map<Long, State> states = new HashMap<>();

  @Override
  public OptionalLong next(long sequenceId, Range range) {
    State state = states.getOrDefault(sequenceId, new State(range.start(), false));
    long value = state.isCalled() ? state.lastValue() + range.increment() : state.lastValue();
    states.put(sequenceId, new State(value, true));
    return OptionalLong.of(value);
  }

  @Override
  public OptionalLong next(long sequenceId, Range range, int count) {
    OptionalLong first = next(sequenceId, range);
    states.put(sequenceId, new State(first.getAsLong() + (count - 1) * range.increment(), true));
    return first;
  }

  @Override
  public OptionalLong take(long sequenceId, Range range) {
    return next(sequenceId, range);
  }

  @Override
  public void set(long sequenceId, State state) {
    states.put(sequenceId, state);
  }

  @Override
  public @Nullable State state(long sequenceId) {
    return states.get(sequenceId);
  }
}
