package org.orrery.sql.node;

import java.util.function.BooleanSupplier;
import org.orrery.base.error.Notice;
import org.orrery.base.setting.SessionSettings;
import org.orrery.pgwire.spi.ClientChannel;
import org.orrery.sql.log.SessionLog;
import org.orrery.sql.routine.Routines;

/**
 * Sends a session's notices to the server's log, and to the client as far as {@code
 * client_min_messages} asks for them. Thread: the session's.
 */
final class SessionNotices {

  private final SessionSettings settings;
  private final Routines routines;
  private final SessionLog log;
  private final ClientChannel client;
  private boolean isQuiet;
  private boolean hasDropped;

  SessionNotices(
      SessionSettings settings, Routines routines, SessionLog log, ClientChannel client) {
    this.settings = settings;
    this.routines = routines;
    this.log = log;
    this.client = client;
  }

  /** Sends a notice, with the running routines as its context. */
  void send(Notice notice) {
    routines.leaveTrace();
    if (isQuiet) {
      hasDropped = true;
      return;
    }
    Notice placed = routines.placed(notice);
    log.notice(placed);
    if (isWanted(notice.severity())) {
      client.notice(placed);
    }
  }

  /** Drops the notices of work that the statement's execution will do again. */
  void dropDuring(Runnable work) {
    boolean _ =
        succeedsSilently(
            () -> {
              work.run();
              return true;
            });
  }

  /** Whether work gives true and no notice. Its notices are dropped. */
  boolean succeedsSilently(BooleanSupplier work) {
    isQuiet = true;
    hasDropped = false;
    try {
      return work.getAsBoolean() && !hasDropped;
    } finally {
      isQuiet = false;
    }
  }

  private boolean isWanted(Notice.Severity severity) {
    if (severity == Notice.Severity.INFO) {
      return true;
    }
    Notice.Severity least =
        switch (settings.text("client_min_messages")) {
          case "notice" -> Notice.Severity.NOTICE;
          case "warning" -> Notice.Severity.WARNING;
          case "log" -> Notice.Severity.LOG;
          case "error", "fatal", "panic" -> null;
          default -> Notice.Severity.DEBUG;
        };
    return least != null && severity.compareTo(least) >= 0;
  }
}
