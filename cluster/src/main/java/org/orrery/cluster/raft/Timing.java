package org.orrery.cluster.raft;

/** How long nodes wait for each other. */
final class Timing {

  private static final long MILLI = 1_000_000;

  /** How often a node looks at its clock. */
  static final long TICK_NANOS = 25 * MILLI;

  /**
   * A commit that takes longer is sent to the followers that it was not to need. While a leader
   * holds entries back, it looks at its clock this often.
   */
  static final long PATIENCE_NANOS = 3 * MILLI;

  /** A leader sends each follower something at least this often. */
  static final long HEARTBEAT_NANOS = 75 * MILLI;

  /**
   * A leader answers queries without asking anybody for this long after most voters have heard it.
   * Its successor waits until that time is over, while its engine starts.
   */
  static final long LEASE_NANOS = 250 * MILLI;

  /** The lease as voters count it: their clocks may run faster than the leader's. */
  static final long PROMISE_NANOS = 275 * MILLI;

  /**
   * A leader that is silent for this long, and at random up to half as long again, is replaced. It
   * must outlast a collection of garbage. A leader whose connection ends is replaced at once.
   */
  static final long SILENCE_NANOS = 1_200 * MILLI;

  /** Between the candidacies of two voters who notice the leader's end at the same moment. */
  static final long STAGGER_NANOS = 50 * MILLI;

  /** Between two trial votes, and at random up to half as long again. */
  static final long TRIAL_NANOS = 120 * MILLI;

  /** For an election, which takes a sync on each node; at random up to half as long again. */
  static final long ELECTION_NANOS = 400 * MILLI;

  /** A follower that is silent for this long gets no entries until it answers. */
  static final long UNREACHABLE_NANOS = 600 * MILLI;

  /** A leader gives up when most voters are silent for this long. */
  static final long ALONE_NANOS = 2_500 * MILLI;

  /** A leader gives up when it can commit nothing for this long. */
  static final long STUCK_NANOS = 20_000 * MILLI;

  /** A node that answers, but has acted on no committed entry for this long, does not keep up. */
  static final long HANGING_NANOS = 5_000 * MILLI;

  /** A node that has got leave to give up its files does so within this time, or not at all. */
  static final long LEAVE_NANOS = 10_000 * MILLI;

  /** For a successor to get all entries, and for a removed node to learn of its removal. */
  static final long FAREWELL_NANOS = 2_000 * MILLI;

  private Timing() {}
}
