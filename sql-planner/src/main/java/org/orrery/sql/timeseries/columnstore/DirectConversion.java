package org.orrery.sql.timeseries.columnstore;

import org.jspecify.annotations.Nullable;
import org.orrery.base.error.Notice;
import org.orrery.base.error.SqlState;
import org.orrery.sql.catalog.Catalog;
import org.orrery.sql.catalog.ChunkRelation;
import org.orrery.sql.catalog.Columnstore;
import org.orrery.sql.catalog.CompressedChunkEntry;
import org.orrery.sql.catalog.IndexEntry;
import org.orrery.sql.catalog.TableEntry;
import org.orrery.sql.session.CommittedSchemas;
import org.orrery.sql.session.SessionAccess;
import org.orrery.sql.timeseries.hypertable.Hypertables;
import org.orrery.storage.api.lock.LockMode;
import org.orrery.storage.api.lock.SessionLocks;

/**
 * The settings {@code enable_direct_compress_insert}, {@code …_copy} and {@code …_on_cagg_refresh}:
 * chunks count as converted as soon as rows are loaded into them. Storage takes the rows as it
 * always does, and seals and sorts them in the background.
 */
public final class DirectConversion {

  /** TimescaleDB leaves the rows of a smaller INSERT in the row store. */
  private static final int INSERTED_ROWS_MIN = 10;

  private DirectConversion() {}

  /** Converts the chunks that a statement has appended rows to, if the settings ask for it. */
  public static void after(SessionAccess session, int tableOid, long rowCount, boolean isCopy) {
    if (!session
            .settings()
            .isOn(
                isCopy
                    ? "timescaledb.enable_direct_compress_copy"
                    : "timescaledb.enable_direct_compress_insert")
        || !(session.catalog().relation(tableOid) instanceof TableEntry table)
        || !Hypertables.of(table).columnstore().isEnabled()
        || session.catalog().aggregateKeptIn(tableOid) != null
        || !CommittedSchemas.isAsCommitted(session, table)) {
      return;
    }
    String obstacle = obstacle(session.catalog(), table, isCopy || rowCount >= INSERTED_ROWS_MIN);
    if (obstacle != null) {
      session.notice(
          Notice.warning(SqlState.WARNING, "disabling direct compress because " + obstacle));
      return;
    }
    boolean isSorted =
        session
            .settings()
            .isOn(
                isCopy
                    ? "timescaledb.enable_direct_compress_copy_client_sorted"
                    : "timescaledb.enable_direct_compress_insert_client_sorted");
    convertWritten(
        session,
        table,
        isSorted ? CompressedChunkEntry.Load.SORTED : CompressedChunkEntry.Load.UNSORTED);
  }

  /** Converts the chunks that a refresh has written, if the setting asks for it. */
  public static void afterRefresh(SessionAccess session, TableEntry table) {
    if (session.settings().isOn("timescaledb.enable_direct_compress_on_cagg_refresh")
        && Hypertables.of(table).columnstore().isEnabled()
        && CommittedSchemas.isAsCommitted(session, table)) {
      convertWritten(session, table, CompressedChunkEntry.Load.SORTED);
    }
  }

  private static void convertWritten(
      SessionAccess session, TableEntry table, CompressedChunkEntry.Load load) {
    for (ChunkRelation chunk : Hypertables.chunks(session, table)) {
      if (session.tables().hasOpenChanges(chunk.info().chunkId(), session.snapshot())) {
        convert(session, chunk, load);
      }
    }
  }

  private static @Nullable String obstacle(Catalog catalog, TableEntry table, boolean isLarge) {
    if (catalog.indexes(table.oid()).stream().anyMatch(IndexEntry::isUnique)) {
      return "the destination table has unique constraints";
    }
    if (catalog.indexes(table.oid()).stream().anyMatch(IndexEntry::isOfExclude)) {
      return "the destination table has exclusion constraints";
    }
    if (!catalog.triggers(table.oid()).isEmpty()) {
      return "the destination table has triggers";
    }
    return isLarge ? null : "of too small batch size";
  }

  private static void convert(
      SessionAccess session, ChunkRelation chunk, CompressedChunkEntry.Load load) {
    // Loaders do not wait for each other: the one that has the lock converts the chunk.
    if (isDone(session, chunk, load)
        || !session
            .locks()
            .acquire(
                session.lockTag(chunk.oid()),
                LockMode.SHARE_UPDATE_EXCLUSIVE,
                SessionLocks.Scope.TRANSACTION,
                false)
        || isDone(session, chunk, load)) {
      return;
    }
    CompressedChunkEntry before = session.catalog().compressedChunk(chunk.oid());
    if (before == null) {
      EncodedNumbers.skipChunk(session);
    }
    Columnstore settings =
        before == null
            ? ChunkOrder.of(session, chunk.table(), chunk.hypertable().columnstore()).settings()
            : before.settings();
    long plainBytes =
        PlainSize.of(session.planning().evaluation(), chunk, session.transaction().newest());
    session.put(
        new CompressedChunkEntry(
            chunk.oid(), chunk.table().oid(), plainBytes, settings, -1, true, load));
  }

  private static boolean isDone(
      SessionAccess session, ChunkRelation chunk, CompressedChunkEntry.Load load) {
    CompressedChunkEntry entry = session.catalog().compressedChunk(chunk.oid());
    return entry != null && entry.load().compareTo(load) >= 0;
  }
}
