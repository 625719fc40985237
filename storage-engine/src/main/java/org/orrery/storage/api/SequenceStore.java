package org.orrery.storage.api;

import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/**
 * Values of sequences. They belong to no transaction: a value that was given is not given again,
 * whatever becomes of the transaction that took it and however the server stops. Thread-safe.
 */
public interface SequenceStore {

  /**
   * How a sequence goes on.
   *
   * @param start its first value
   * @param increment the step, not 0
   * @param min the least value
   * @param max the greatest value
   * @param isCycling whether it starts over behind its last value
   */
  record Range(long start, long increment, long min, long max, boolean isCycling) {

    /** How many of {@code wanted} values from {@code first} on come before the range ends. */
    public int countFrom(long first, int wanted) {
      long further =
          increment > 0
              ? Long.divideUnsigned(max - first, increment)
              : Long.divideUnsigned(first - min, -increment);
      return Long.compareUnsigned(further, wanted) < 0 ? (int) further + 1 : wanted;
    }
  }

  /**
   * Where a sequence is.
   *
   * @param lastValue the value given last, or the next one when none was given
   * @param isCalled whether {@code lastValue} was given
   */
  record State(long lastValue, boolean isCalled) {}

  /**
   * The next value, durably taken; empty when there is none left.
   *
   * @param sequenceId a storage id
   */
  OptionalLong next(long sequenceId, Range range);

  /**
   * The first of up to {@code count} values in a row, durably taken; empty when there is none left.
   * {@link Range#countFrom} says how many they are.
   */
  OptionalLong next(long sequenceId, Range range, int count);

  /** Takes a value without taking further values ahead, so that not even a kill leaves a gap. */
  OptionalLong take(long sequenceId, Range range);

  /** Sets where a sequence is, durably. */
  void set(long sequenceId, State state);

  /** Where a sequence is; null when it was neither read nor set. */
  @Nullable State state(long sequenceId);
}
