package org.orrery.cluster.owner;

import java.util.function.LongPredicate;

/** What a request to claim rows does about those that other transactions have changed. */
public sealed interface Successors {

  /**
   * Locks the present rows with their identities.
   *
   * @param areInPlace whether each is locked in the turn of its former row; else the oldest first
   */
  record ByKey(boolean areInPlace) implements Successors {}

  /** Passes over the rows that some commits have changed, and fails at any other changed row. */
  record Skipped(LongPredicate commits) implements Successors {}
}
