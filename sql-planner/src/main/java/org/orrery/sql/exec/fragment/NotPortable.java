package org.orrery.sql.exec.fragment;

import java.util.function.Supplier;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;

/**
 * Some work cannot be done on another node; the message says why, for EXPLAIN. It is no SQL error,
 * so that no function mistakes it for bad input.
 */
public final class NotPortable extends RuntimeException {
  private static final long serialVersionUID = 1;

  public NotPortable(String reason) {
    super(reason, null, false, false);
  }

  /** Prepares work for other nodes. Without room for that, the leader can still do the work. */
  public static <T> T ifHeapIsShort(Supplier<T> preparation) {
    try {
      return preparation.get();
    } catch (OrreryException e) {
      if (e.state() == SqlState.OUT_OF_MEMORY) {
        throw new NotPortable(String.valueOf(e.getMessage()));
      }
      throw e;
    }
  }
}
