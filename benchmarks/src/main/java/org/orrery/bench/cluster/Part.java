package org.orrery.bench.cluster;

import java.util.Locale;

/** What can be measured by itself. */
public enum Part {
  /** One client that commits one row after the other. */
  COMMIT,
  /** A look-up by key, at the leader and through a follower. */
  POINT,
  /** A load on one connection. */
  COPY,
  /** An idle follower's memory. */
  MEMORY,
  /** A follower is killed, frozen and wiped, and comes back. */
  FOLLOWER,
  /** The leader is killed, again and again. */
  KILL,
  /** The leader is frozen. */
  FREEZE,
  /** One node becomes three. */
  GROW,
  /** Queries and loads over chunks on three nodes beside one, and a fourth node. */
  SPREAD;

  /** The name as the command line takes it. */
  @Override
  public String toString() {
    return name().toLowerCase(Locale.ROOT);
  }
}
