package org.orrery.cluster.log;

import java.nio.ByteBuffer;
import java.util.concurrent.CompletableFuture;

/** An entry on its way through the log: accepted, written, synced, applied. */
final class Proposal implements PendingEntry {

  /** Longer entries are not applied on the proposing thread. */
  private static final int STEP_BYTES_MAX = 4 << 10;

  private final LogGroup group;
  private final ByteBuffer entry;
  private final Durability durability;
  private final long credit;
  private final CompletableFuture<Long> future = new CompletableFuture<>();

  private volatile boolean isLeft;

  /** Set when written: where the entry's record ends. */
  private volatile long endLsn;

  /** Set when written; 0 before. */
  private volatile long index;

  /** Set when written: up to where the log is to be durable before the entry is applied. */
  private volatile long durableLsn;

  Proposal(LogGroup group, ByteBuffer entry, Durability durability, long credit) {
    this.group = group;
    this.entry = entry;
    this.durability = durability;
    this.credit = credit;
  }

  /** An entry for which the writer keeps room; it takes no credit. */
  static Proposal inKeptRoom(LogGroup group, ByteBuffer entry, Durability durability) {
    return new Proposal(group, entry, durability, 0);
  }

  boolean isInKeptRoom() {
    return credit == 0;
  }

  LogGroup group() {
    return group;
  }

  /** Read-only; users keep its position. */
  ByteBuffer entry() {
    return entry;
  }

  /** Bytes to give back when done. */
  long credit() {
    return credit;
  }

  CompletableFuture<Long> future() {
    return future;
  }

  /** Whether it has its place in the log's order without being durable. */
  boolean isAsync() {
    return durability == Durability.COMMIT ? !isLeft : durability != Durability.SYNC;
  }

  /** Whether the thread that proposes it may write and apply it. */
  boolean isStep() {
    return durability == Durability.STEP && isShort();
  }

  /** Whether its proposer syncs it after it is applied. */
  boolean isCommit() {
    return durability == Durability.COMMIT && !isLeft;
  }

  /** Whether applying it takes so little time that the proposer of a later step may do it. */
  boolean isShort() {
    return entry.remaining() <= STEP_BYTES_MAX;
  }

  long index() {
    return index;
  }

  long durableLsn() {
    return durableLsn;
  }

  /** The entry has its place in the log. */
  void place(long newIndex, long newDurableLsn, long newEndLsn) {
    endLsn = newEndLsn;
    durableLsn = newDurableLsn;
    index = newIndex;
  }

  @Override
  public CompletableFuture<Long> applied() {
    return future;
  }

  /** Whether the entry has its place in the log. */
  boolean isPlaced() {
    return index != 0;
  }

  /** Leaves all that is left to do to the log's own threads. */
  void leave() {
    isLeft = true;
  }

  @Override
  public void help() {
    if (!isLeft) {
      group.applyThrough(this);
    }
  }

  @Override
  public void await(Runnable then) {
    help();
    Proposals.await(future);
    if (durability == Durability.COMMIT) {
      group.awaitDurable(endLsn, then);
    } else {
      then.run();
    }
  }
}
