package org.orrery.sql.exec.fragment;

/**
 * Some work cannot be done on another node; the message says why, for EXPLAIN. It is no SQL error,
 * so that no function mistakes it for bad input.
 */
public final class NotPortable extends RuntimeException {
  private static final long serialVersionUID = 1;

  public NotPortable(String reason) {
    super(reason, null, false, false);
  }
}
