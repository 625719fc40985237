package org.orrery.sql.node.transaction;

import java.util.function.Supplier;
import org.orrery.base.setting.SessionSettings;
import org.orrery.sql.log.SessionLog;
import org.orrery.storage.api.lock.LockWaits;

/** How a session waits for locks: as its settings say, until its statement is cancelled. */
public record SessionWaits(
    int processId,
    SessionSettings settings,
    Cancellation cancellation,
    boolean givesWay,
    Supplier<SessionLog> log)
    implements LockWaits {

  private static final long NANOS_PER_MILLI = 1_000_000;

  @Override
  public long lockTimeoutNanos() {
    return cancellation.isImpatient() ? 1 : settings.number("lock_timeout") * NANOS_PER_MILLI;
  }

  @Override
  public long deadlockTimeoutNanos() {
    return settings.number("deadlock_timeout") * NANOS_PER_MILLI;
  }

  @Override
  public void waited(LongWait wait) {
    log.get().waited(wait);
  }

  @Override
  public long nanosLeft() {
    return cancellation.nanosLeft();
  }

  @Override
  public void checkCancelled() {
    cancellation.check();
  }
}
