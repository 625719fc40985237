package org.orrery.sql.function;

import org.jspecify.annotations.Nullable;
import org.orrery.base.error.Invariant;
import org.orrery.data.Vector;

/**
 * The states of one aggregate call, one for each group, numbered from 0. Used by one thread. NULL
 * arguments arrive and are the aggregate's business (most ignore them); FILTER, DISTINCT and ORDER
 * BY are the operator's.
 */
public interface Accumulator {

  /** Makes room for groups 0 to {@code count - 1}; new ones are empty. Grows only. */
  void ensureGroups(int count);

  /**
   * Adds rows, each to its group.
   *
   * @param arguments one vector per argument
   * @param selection positions of the rows, null for 0 to {@code count - 1}
   * @param count how many rows
   * @param groups the group of the {@code i}th selected row
   */
  void add(Vector[] arguments, int @Nullable [] selection, int count, int[] groups);

  /** Adds rows to one group; same result as {@link #add} with that group for all. */
  void addToGroup(Vector[] arguments, int @Nullable [] selection, int count, int group);

  /**
   * Adds rows {@code [first, first + count)} to one group, if that costs less than what {@link
   * #addToGroup} does; else adds nothing.
   *
   * @return whether they were added
   */
  default boolean addRange(Vector[] arguments, int first, int count, int group) {
    return false;
  }

  /**
   * Takes a row out of a group again that was added to it.
   *
   * @return false if that cannot leave exactly the state of the others; the group is then useless
   */
  default boolean remove(Vector[] arguments, int row, int group) {
    return false;
  }

  /**
   * Adds states of another accumulator of the same call. Never asked of an aggregate that
   * {@linkplain AggregateFunction#keepsOrder keeps order}, has an {@link AggregateFunction#exact}
   * form, or is one for {@link AggregateFunction#moving} frames only.
   *
   * @param sources the groups of {@code other} whose states are added, and not used afterwards
   * @param groups for each group of {@code other}, the group here
   */
  default void merge(Accumulator other, int[] sources, int[] groups) {
    throw Invariant.broken("the states of this aggregate are not merged");
  }

  /** Writes the results of {@code count} groups from {@code firstGroup} on to rows from 0 on. */
  void results(int firstGroup, int count, Vector target);

  /** Whether a state may grow with each row of its group, as an array does. */
  default boolean grows() {
    return false;
  }

  /** Frees the state of a group that is not used any more, if states {@linkplain #grows grow}. */
  default void forget(int group) {}

  /** Bytes of heap held, roughly. Asked after each batch, so it must not walk over the groups. */
  long retainedBytes();

  /**
   * How many groups to make room for when {@code count} exceed the capacity: half as many again.
   */
  static int grown(int capacity, int count) {
    return Math.max(count, Math.max(16, capacity + capacity / 2));
  }
}
