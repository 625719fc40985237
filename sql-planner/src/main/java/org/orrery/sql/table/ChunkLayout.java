package org.orrery.sql.table;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.orrery.data.time.Dates;
import org.orrery.data.type.BuiltinTypes;
import org.orrery.data.type.SqlType;
import org.orrery.sql.catalog.CatalogChange;
import org.orrery.sql.catalog.CatalogEntry;
import org.orrery.sql.catalog.CatalogValue;
import org.orrery.sql.catalog.ChunkEntry;
import org.orrery.sql.catalog.ChunkObjects;
import org.orrery.sql.catalog.ChunkRelation;
import org.orrery.sql.catalog.TableEntry;
import org.orrery.sql.pgcatalog.VisibleChunks;
import org.orrery.sql.session.TransactionAccess;
import org.orrery.storage.api.ChunkInfo;
import org.orrery.storage.api.PlacedChunk;
import org.orrery.storage.api.Snapshot;
import org.orrery.storage.api.TableAccess;
import org.orrery.storage.api.Transaction;

/**
 * The chunks of a hypertable, noted so that a new storage gets the same ones: the same OIDs, names
 * and ranges, with all that the catalog says of each.
 */
public final class ChunkLayout {

  private final CatalogValue catalog;
  private final Snapshot snapshot;
  private final List<ChunkRelation> chunks;

  private ChunkLayout(CatalogValue catalog, Snapshot snapshot, List<ChunkRelation> chunks) {
    this.catalog = catalog;
    this.snapshot = snapshot;
    this.chunks = chunks;
  }

  /** The chunks that there are now; a plain table has none. */
  public static ChunkLayout of(TransactionAccess session, TableEntry table) {
    return of(session.catalog(), session.tables(), session.transaction().newest(), table);
  }

  /** The chunks that a snapshot sees of a table in any database. */
  public static ChunkLayout of(
      CatalogValue catalog, TableAccess tables, Snapshot snapshot, TableEntry table) {
    return new ChunkLayout(
        catalog,
        snapshot,
        table.hypertable() == null
            ? List.of()
            : VisibleChunks.of(catalog, tables, snapshot, table));
  }

  public boolean isEmpty() {
    return chunks.isEmpty();
  }

  /** Makes the chunks in the new storage of a table that the session's catalog has now. */
  public void restore(TransactionAccess session, TableEntry moved) {
    if (!chunks.isEmpty()) {

      var change = new CatalogChange(session.catalog());
      place(session.tables(), session.transaction(), moved).forEach(change::put);
      session.apply(change);
    }
  }

  /**
   * Makes the chunks, without rows, in the new storage of a table.
   *
   * @return the entries that the catalog has to get
   */
  public List<CatalogEntry> place(TableAccess tables, Transaction transaction, TableEntry moved) {
    var entries = new ArrayList<CatalogEntry>();
    var frozen = new ArrayList<Long>();
    List<ChunkInfo> placed =
        chunks.isEmpty()
            ? List.of()
            : transaction.place(chunks.stream().map(each -> wanted(each, moved)).toList());
    for (int i = 0; i < chunks.size(); i++) {
      ChunkRelation chunk = chunks.get(i);
      ChunkInfo info = chunk.info();
      long chunkId = placed.get(i).chunkId();
      entries.addAll(ChunkObjects.continuedIn(catalog, chunk, chunkId));
      // The size is that of the committed rows, which the transaction may have deleted.
      boolean mayBeEmpty =
          tables.size(info.chunkId()).rowCount() == 0
              || tables.hasOpenChanges(info.chunkId(), snapshot);
      if (mayBeEmpty && catalog.find(ChunkEntry.class, chunk.oid()) == null) {
        entries.add(ChunkEntry.blank(chunk.oid(), moved.oid()));
      }
      if (chunk.hypertable().frozen().contains(info.chunkId())) {
        frozen.add(chunkId);
      }
    }
    if (!frozen.isEmpty()) {
      entries.add(
          moved.withHypertable(Objects.requireNonNull(moved.hypertable()).withFrozen(frozen)));
    }
    return entries;
  }

  private static PlacedChunk wanted(ChunkRelation chunk, TableEntry moved) {
    ChunkInfo info = chunk.info();
    return new PlacedChunk(
        new ChunkInfo(
            0,
            moved.storageId(),
            bound(info.rangeStart(), chunk, moved),
            bound(info.rangeEnd(), chunk, moved),
            info.createdMicros(),
            info.number()),
        chunk.slices());
  }

  /** A bound of a chunk in the unit of the time column, which may have changed its type. */
  private static long bound(long bound, ChunkRelation chunk, TableEntry moved) {
    SqlType from = chunk.table().valuesOf(chunk.hypertable().time()).type();
    SqlType to = moved.valuesOf(Objects.requireNonNull(moved.hypertable()).time()).type();
    boolean isOpen = bound == Long.MIN_VALUE || bound == Long.MAX_VALUE;
    if (isOpen || (from == BuiltinTypes.DATE) == (to == BuiltinTypes.DATE)) {
      return bound;
    }
    long daysMax = Long.MAX_VALUE / Dates.MICROS_PER_DAY;
    return to == BuiltinTypes.DATE
        ? bound / Dates.MICROS_PER_DAY
        : Math.clamp(bound, -daysMax, daysMax) * Dates.MICROS_PER_DAY;
  }

  /** Whether the chunks begin at midnight, so that they can hold dates. */
  public boolean holdsWholeDays() {
    return chunks.stream()
        .allMatch(
            chunk -> {
              SqlType type = chunk.table().valuesOf(chunk.hypertable().time()).type();
              return type == BuiltinTypes.DATE
                  || (chunk.info().rangeStart() % Dates.MICROS_PER_DAY == 0
                      && chunk.info().rangeEnd() % Dates.MICROS_PER_DAY == 0);
            });
  }
}
