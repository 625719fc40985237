package org.orrery.pgwire.session;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.OrreryException;
import org.orrery.base.seam.Scheduler;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Logs refused log-ins. A client that guesses passwords could flood the log, so in each second the
 * first {@link #LINES_MAX} are written and the rest counted. Thread-safe.
 */
public final class RefusedLogins {

  /** Lines for one second. */
  static final int LINES_MAX = 10;

  /** Longest name written; roles and databases have shorter ones. */
  private static final int NAME_CHARACTERS_MAX = 128;

  private static final long SECOND_NANOS = 1_000_000_000L;
  private static final Logger LOG = LoggerFactory.getLogger(RefusedLogins.class);

  private final Scheduler scheduler;
  private final ReentrantLock lock = new ReentrantLock();

  /** Refusals since the second began; 0 when none has begun. */
  @GuardedBy("lock")
  private long count;

  public RefusedLogins(Scheduler scheduler) {
    this.scheduler = scheduler;
  }

  /**
   * Somebody was refused.
   *
   * @param detail what the client is not told; null for nothing
   */
  void add(
      String client,
      String user,
      String database,
      OrreryException reason,
      @Nullable String detail) {
    if (isWritten()) {
      LOG.warn(
          "connection.refused client={} user={} database={} state={} message={}{}",
          client,
          quoted(user),
          quoted(database),
          reason.code(),
          quoted(reason.message()),
          detail == null ? "" : " detail=" + quoted(detail));
    }
  }

  private boolean isWritten() {
    lock.lock();
    try {
      if (count == 0) {
        var _ = scheduler.after(SECOND_NANOS, "pgwire refusals", this::endSecond);
      }
      return ++count <= LINES_MAX;
    } finally {
      lock.unlock();
    }
  }

  private void endSecond() {
    long more;
    lock.lock();
    try {
      more = count - LINES_MAX;
      count = 0;
    } finally {
      lock.unlock();
    }
    if (more > 0) {
      LOG.warn("connection.refused.more count={}", more);
    }
  }

  private static String quoted(String text) {
    String kept =
        text.length() <= NAME_CHARACTERS_MAX ? text : text.substring(0, NAME_CHARACTERS_MAX) + "…";
    return '"' + kept.replace("\\", "\\\\").replace("\"", "\\\"") + '"';
  }
}
