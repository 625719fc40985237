package org.orrery.sql.pgcatalog.relation;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.orrery.sql.catalog.Catalog;
import org.orrery.sql.catalog.Relation;
import org.orrery.sql.catalog.SystemSchemas;
import org.orrery.sql.function.EvaluationContext;
import org.orrery.sql.pgcatalog.Fillers;
import org.orrery.sql.pgcatalog.RowWriter;
import org.orrery.sql.pgcatalog.SessionActivity;
import org.orrery.sql.pgcatalog.SessionDirectory;
import org.orrery.sql.pgcatalog.SessionInfo;
import org.orrery.sql.session.SessionAccess;
import org.orrery.storage.api.TableAccess;
import org.orrery.storage.api.Transaction;
import org.orrery.storage.api.lock.LockInfo;
import org.orrery.storage.api.lock.LockMode;
import org.orrery.storage.api.lock.LockTag;

/**
 * {@code pg_locks}. A session's transaction is {@code pid/1}: there is one at a time. System
 * relations are never locked, for nobody can change them.
 */
final class LockRows {

  /** Transactions have 64 bits, {@code xid} has 32. */
  private static final long TRANSACTION_MASK = 0xffff_ffffL;

  private LockRows() {}

  static void addTo(Fillers to) {
    to.session("pg_catalog.pg_locks", LockRows::fill);
  }

  private static void fill(EvaluationContext context, RowWriter rows) {
    Catalog catalog = SessionInfo.of(context).catalog();
    SessionAccess session = SessionAccess.of(context);
    var ownTransaction = new LockTag.Transaction(session.snapshot().transactionId());
    List<SessionActivity> sessions = context.session(SessionDirectory.class).activities();
    Map<LockTag, LockTag> numbered = numbered(sessions);
    for (LockInfo lock : context.session(TableAccess.class).locks().list()) {
      if (lock.isGranted() && lock.tag() instanceof LockTag.Definition) {
        // It stands for an uncommitted row of the catalog, which is no lock in PostgreSQL.
        continue;
      }
      boolean isOnOwn = lock.tag().equals(ownTransaction);
      if (!isOnOwn || lock.processId() != session.processId()) {
        add(lock.processId(), lock.mode(), lock.isGranted(), rows);
        rows.set("waitstart", lock.isGranted() ? null : lock.waitStartMicros());
        tag(
            catalog,
            isOnOwn ? numbered(session) : numbered.getOrDefault(lock.tag(), lock.tag()),
            rows);
      }
    }
    if (ownTransaction.id() != 0 || session.transaction().numbers().own() != 0) {
      add(session.processId(), LockMode.EXCLUSIVE, true, rows);
      tag(catalog, numbered(session), rows);
    }
    own(context, catalog, rows);
    for (SessionActivity each : sessions) {
      if (each.transactionMicros() != 0) {
        add(each.processId(), LockMode.EXCLUSIVE, true, rows);
        rows.set("locktype", "virtualxid").set("virtualxid", transaction(each.processId()));
      }
    }
  }

  /** The locks of transactions that have a number, under that number. */
  private static Map<LockTag, LockTag> numbered(List<SessionActivity> sessions) {
    var tags = new HashMap<LockTag, LockTag>();
    for (SessionActivity each : sessions) {
      Transaction.Numbers numbers = each.work().numbers();
      if (numbers.own() != 0) {
        tags.put(new LockTag.Transaction(numbers.id()), new LockTag.Transaction(numbers.own()));
      }
    }
    return tags;
  }

  /** The reader's transaction under the number that {@code pg_current_xact_id} gives it. */
  private static LockTag numbered(SessionAccess session) {
    return new LockTag.Transaction(session.transaction().number());
  }

  /**
   * Nobody can lock system relations against their readers; the session that reads the locks is
   * shown as holding one.
   */
  private static void own(EvaluationContext context, Catalog catalog, RowWriter rows) {
    Relation locks = catalog.relation(SystemSchemas.PG_CATALOG, "pg_locks");
    if (locks != null) {
      add(SessionInfo.of(context).processId(), LockMode.ACCESS_SHARE, true, rows);
      tag(catalog, new LockTag.Relation(catalog.database().oid(), locks.oid()), rows);
    }
  }

  private static void add(int processId, LockMode mode, boolean isGranted, RowWriter rows) {
    // Prepared transactions have no process.
    rows.row()
        .set("virtualtransaction", processId == 0 ? "-1/1" : transaction(processId))
        .set("pid", processId == 0 ? null : processId)
        .set("mode", mode.shown())
        .set("granted", isGranted)
        .set("fastpath", false);
  }

  /** A transaction's number as {@code xid}. */
  static String shown(long number) {
    return Long.toString(number & TRANSACTION_MASK);
  }

  private static String transaction(int processId) {
    return processId + "/1";
  }

  /** The database of a chunk; null when it is not the catalog's database. */
  private static @Nullable Integer databaseOf(Catalog catalog, long chunkId) {
    return catalog.chunkOf(catalog.chunkOid(chunkId)) == null ? null : catalog.database().oid();
  }

  private static void tag(Catalog catalog, LockTag tag, RowWriter row) {
    switch (tag) {
      case LockTag.Relation(int database, int oid) ->
          row.set("locktype", "relation").set("database", database).set("relation", oid);
      case LockTag.Chunk(long chunkId) ->
          row.set("locktype", "relation")
              .set("database", databaseOf(catalog, chunkId))
              .set("relation", catalog.chunkOid(chunkId));
      case LockTag.Transaction(long id) ->
          row.set("locktype", "transactionid").set("transactionid", shown(id));
      case LockTag.Row(long chunkId, long _) ->
          row.set("locktype", "tuple").set("database", databaseOf(catalog, chunkId));
      case LockTag.Definition _ -> row.set("locktype", "object");
      case LockTag.Advisory(int database, int classId, int objectId, int form) ->
          row.set("locktype", "advisory")
              .set("database", database)
              .set("classid", classId)
              .set("objid", objectId)
              .set("objsubid", form);
    }
  }
}
