package org.orrery.cluster.log;

/** What the future of {@link ReplicatedLog#append} waits for. */
public enum Durability {
  /** The entry is on stable storage and applied. */
  SYNC,
  /**
   * For {@link ReplicatedLog#begin}: the entry may be applied before it is on stable storage, and
   * {@link PendingEntry#await} waits for both. Later steps of its group then do not wait for the
   * disk. Its effects must stay hidden from clients until then, as a commit's are by its timestamp.
   */
  COMMIT,

  /**
   * The entry is applied and has its place in the log: it survives the process, and a crash of the
   * machine as soon as a later entry does or {@link ReplicatedLog#sync} has returned. For steps
   * that count for nothing before another entry says so, such as rows of an open transaction, and
   * for commits whose client does not wait.
   */
  ASYNC,
  /**
   * Applied and in its place, as {@link #ASYNC}, for short entries that the end of the process may
   * take along as long as nothing later is in the log. The caller's thread, which has room on its
   * stack, writes and applies the entry itself when nothing else is under way, since waking two
   * threads takes longer.
   */
  STEP
}
