package org.orrery.sql.pgcatalog.relation;

import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.orrery.pgwire.spi.Encryption;
import org.orrery.sql.catalog.DatabaseEntry;
import org.orrery.sql.catalog.RoleEntry;
import org.orrery.sql.function.EvaluationContext;
import org.orrery.sql.pgcatalog.Fillers;
import org.orrery.sql.pgcatalog.RowWriter;
import org.orrery.sql.pgcatalog.SessionActivity;
import org.orrery.sql.pgcatalog.SessionActivity.Wait;
import org.orrery.sql.pgcatalog.SessionDirectory;
import org.orrery.sql.pgcatalog.SessionInfo;
import org.orrery.storage.api.TableAccess;
import org.orrery.storage.api.lock.LockInfo;
import org.orrery.storage.api.lock.LockTag;

/**
 * {@code pg_stat_activity} and {@code pg_stat_ssl}: what the clients' sessions do and wait for, and
 * how their connections are encrypted.
 */
final class ActivityRows {

  private static final String HIDDEN = "<insufficient privilege>";

  private ActivityRows() {}

  static void addTo(Fillers to) {
    to.session("pg_catalog.pg_stat_activity", ActivityRows::fill);
    to.session("pg_catalog.pg_stat_ssl", ActivityRows::encryption);
  }

  private static void encryption(EvaluationContext context, RowWriter rows) {
    SessionInfo asking = SessionInfo.of(context);
    for (SessionActivity session : context.session(SessionDirectory.class).activities()) {
      Encryption encryption = session.encryption();
      rows.row().set("pid", session.processId()).set("ssl", encryption != null);
      // sslinfo reads the session's own row, whatever role it has taken.
      boolean isOwn = session.processId() == asking.processId();
      if (encryption != null && (isOwn || asking.maySee(session.userOid()))) {
        rows.set("version", encryption.version())
            .set("cipher", encryption.cipher())
            .set("bits", encryption.cipher().contains("_128_") ? 128 : 256);
      }
    }
  }

  private static void fill(EvaluationContext context, RowWriter rows) {
    SessionInfo asking = SessionInfo.of(context);
    Map<Integer, LockInfo> waits =
        context.session(TableAccess.class).locks().list().stream()
            .filter(lock -> !lock.isGranted())
            .collect(
                Collectors.toMap(LockInfo::processId, Function.identity(), (first, _) -> first));
    for (SessionActivity session : context.session(SessionDirectory.class).activities()) {
      RoleEntry user = asking.catalog().role(session.userOid());
      DatabaseEntry database = asking.catalog().database(session.databaseOid());
      rows.row()
          .set("datid", session.databaseOid())
          .set("datname", database == null ? null : database.name())
          .set("pid", session.processId())
          .set("usesysid", session.userOid())
          .set("usename", user == null ? null : user.name())
          .set("application_name", session.applicationName())
          .set("backend_xid", xid(session.work().numbers().own()))
          .set("backend_xmin", xid(session.work().numbers().oldestUnseen()));
      if (asking.maySee(session.userOid())) {
        details(session, waits.get(session.processId()), rows);
      } else {
        rows.set("query", HIDDEN);
      }
    }
  }

  private static void details(SessionActivity session, @Nullable LockInfo wait, RowWriter row) {
    boolean isActive = session.state() == SessionActivity.State.ACTIVE;
    boolean isJob = session.processId() >= SessionActivity.JOB_ID_FIRST;
    row.set("client_addr", session.clientAddress())
        .set("client_port", session.clientPort())
        .set("backend_start", session.startMicros())
        .set("xact_start", orNull(session.transactionMicros()))
        .set("query_start", orNull(session.queryMicros()))
        .set("state_change", orNull(session.changeMicros()))
        .set("state", session.state().shown())
        .set("query", session.query())
        .set("query_id", orNull(session.work().queryId()))
        .set("backend_type", isJob ? session.applicationName() : "client backend");
    Wait awaited = isActive ? session.work().awaited() : Wait.CLIENT_READ;
    if (isActive && wait != null) {
      row.set("wait_event_type", "Lock").set("wait_event", event(wait.tag()));
    } else if (awaited != null) {
      row.set("wait_event_type", awaited.type()).set("wait_event", awaited.event());
    }
  }

  private static @Nullable String xid(long number) {
    return number == 0 ? null : LockRows.shown(number);
  }

  private static @Nullable Long orNull(long value) {
    return value == 0 ? null : value;
  }

  private static String event(LockTag tag) {
    return switch (tag) {
      case LockTag.Relation _, LockTag.Chunk _ -> "relation";
      case LockTag.Transaction _ -> "transactionid";
      case LockTag.Row _ -> "tuple";
      case LockTag.Definition _ -> "object";
      case LockTag.Advisory _ -> "advisory";
    };
  }
}
