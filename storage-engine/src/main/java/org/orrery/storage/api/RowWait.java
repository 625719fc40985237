package org.orrery.storage.api;

/** Says how to go on when another transaction holds a row that is to be locked. */
public enum RowWait {
  /** It is waited for. */
  BLOCK,
  /** {@code 55P03}. */
  NOWAIT,
  /** It is left out. */
  SKIP_LOCKED,
  /**
   * It is left out. At READ COMMITTED, so is a row that another transaction has held and changed
   * since the snapshot.
   */
  SKIP_CHANGED
}
