package org.orrery.storage.api;

/** What has become of a row that a transaction has {@linkplain RowClaims claimed}. */
public enum RowClaim {
  /** It is locked. */
  LOCKED,
  /** The transaction itself has deleted it. */
  DELETED_BY_SELF,
  /** Another transaction has deleted or replaced it. */
  CHANGED
}
