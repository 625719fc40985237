package org.orrery.storage.api;

/** Says how to go on when another transaction holds a row that is to be locked. */
public enum RowWait {
  /** It is waited for. */
  BLOCK,
  /** {@code 55P03}. */
  NOWAIT,
  /** It is left out. */
  SKIP_LOCKED
}
