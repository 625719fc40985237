package org.orrery.sql.dump;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.orrery.data.type.BuiltinTypes;
import org.orrery.data.type.SqlType;
import org.orrery.sql.catalog.ChunkRelation;
import org.orrery.sql.catalog.ColumnEntry;
import org.orrery.sql.catalog.TableEntry;
import org.orrery.sql.parser.deparse.Deparser;
import org.orrery.sql.session.SessionAccess;
import org.orrery.sql.table.RowChecks;
import org.orrery.sql.table.TableRows;
import org.orrery.sql.timeseries.chunk.ChunkAdoption;
import org.orrery.sql.timeseries.hypertable.Hypertables;
import org.orrery.sql.timeseries.hypertable.InternalTime;
import org.orrery.storage.api.ChunkInfo;
import org.orrery.storage.api.lock.LockMode;
import org.orrery.storage.api.schema.ColumnSchema;
import org.orrery.storage.api.schema.Slice;
import org.orrery.storage.api.schema.TableSchema;

/**
 * Makes chunks of the tables that a dump has them as, under their names and with their ranges. A
 * table whose columns are its hypertable's hands over its rows as they are stored; rows of other
 * tables are copied.
 */
final class LoadedChunks {

  /** Bit of a chunk's {@code status}: nobody may change its rows. */
  private static final long FROZEN = 4;

  private final SessionAccess session;
  private final LoadedCatalog loaded;
  private final ServerStatements statements;

  LoadedChunks(SessionAccess session, LoadedCatalog loaded, ServerStatements statements) {
    this.session = session;
    this.loaded = loaded;
    this.statements = statements;
  }

  /**
   * Makes the chunks of a hypertable.
   *
   * @param tableOid the hypertable, which has no rows yet
   */
  void place(LoadedRow hypertable, int tableOid) {
    boolean isCutAnew = lacksRanges(hypertable);
    for (LoadedRow chunk : loaded.chunksOf(hypertable)) {
      TableEntry from = LoadedCatalog.table(session, chunk);
      if (from != null
          && from.hypertable() == null
          && session.catalog().relation(tableOid) instanceof TableEntry target) {
        session.lock(from, LockMode.ACCESS_EXCLUSIVE);
        List<Slice> slices = slices(hypertable, chunk, target);
        Slice time = slices.getFirst();
        // Microseconds cannot say the range of infinite dates, nor of dates after the last
        // timestamp.
        if (!isCutAnew && time.start() >= time.end() && isInfinite(from, target)) {
          long date = InternalTime.value(BuiltinTypes.DATE, time.start());
          slices.set(0, new Slice(time.dimensionId(), date, date + 1));
        } else if (isCutAnew || time.start() >= time.end()) {
          TableRows.copy(session, from, target);
          statements.run("DROP TABLE " + chunk.qualifiedName());
          continue;
        }
        ChunkInfo placed = place(chunk, slices, from, target);
        ChunkRelation made = session.catalog().chunk(placed);
        if (made != null && (chunk.number("status") & DumpLoading.COMPRESSED) != 0) {
          String oid = Integer.toUnsignedString(made.oid());
          statements.run("SELECT public.compress_chunk(" + oid + ")");
        }
      }
    }
  }

  /**
   * Whether the dump gives a chunk a range beside time that no row can be in. Earlier versions
   * wrote the hashes of dates as if they were days: in microseconds, or open where those end.
   */
  private boolean lacksRanges(LoadedRow hypertable) {
    for (LoadedRow dimension : loaded.dimensionsOf(hypertable).stream().skip(1).toList()) {
      long last = dimension.has("num_slices") ? Integer.MAX_VALUE : Long.MAX_VALUE;
      for (LoadedRow chunk : loaded.chunksOf(hypertable)) {
        LoadedRow slice = loaded.slice(chunk, dimension);
        if (slice != null
            && (slice.number("range_start") >= slice.number("range_end")
                || slice.number("range_start") > last)) {
          return true;
        }
      }
    }
    return false;
  }

  /** Whether the rows of a chunk's table are all at an infinite date. */
  private boolean isInfinite(TableEntry from, TableEntry target) {
    TableEntry.Hypertable hypertable = Objects.requireNonNull(target.hypertable());
    String column = Deparser.identifier(Hypertables.timeColumn(target).name());
    return hypertable.timeFunction() == null
        && target.valuesOf(hypertable.time()).type() == BuiltinTypes.DATE
        && TableRows.exist(session, from)
        && !new RowChecks(session).breaks(from, "NOT pg_catalog.isfinite(" + column + ")");
  }

  private ChunkInfo place(LoadedRow chunk, List<Slice> slices, TableEntry from, TableEntry target) {
    List<Slice> beside = slices.subList(1, slices.size());
    long given = chunk.number("id");
    List<ChunkInfo> stored = session.tables().chunks(from.storageId(), session.snapshot());
    var adoption = new ChunkAdoption(session, from);
    if (stored.size() == 1 && isStoredAlike(from, target)) {
      ChunkInfo placed =
          session
              .transaction()
              .place(
                  target.storageId(),
                  stored.getFirst().chunkId(),
                  given,
                  slices.getFirst(),
                  beside,
                  chunk.number("creation_time"));
      adoption.handOver(Objects.requireNonNull(session.catalog().chunk(placed)), false);
      // What is written from now on must be newer to the chunk than what its table said last.
      int version = Math.max(from.version(), target.version()) + 1;
      session.put(target.withVersion(version));
      return placed;
    }

    ChunkInfo placed =
        session
            .transaction()
            .place(
                target.storageId(),
                0,
                given,
                slices.getFirst(),
                beside,
                chunk.number("creation_time"));
    TableRows.copy(session, from, target);
    adoption.handOver(Objects.requireNonNull(session.catalog().chunk(placed)), false);
    return placed;
  }

  /** Freezes the chunks of a hypertable that were frozen, once they have all their rows. */
  void freeze(LoadedRow hypertable) {
    for (LoadedRow chunk : loaded.chunksOf(hypertable)) {
      if ((chunk.number("status") & FROZEN) != 0) {
        statements.run(
            "SELECT _timescaledb_functions.freeze_chunk(c) FROM to_regclass(%s) c WHERE c IS NOT NULL"
                .formatted(Deparser.literal(chunk.qualifiedName())));
      }
    }
  }

  /** Whether rows of one table mean the same in the other's storage. */
  private boolean isStoredAlike(TableEntry from, TableEntry target) {
    TableSchema schema = session.catalog().storageSchema(target);
    boolean hasKeptKeys =
        schema.columns().stream()
            .mapToInt(ColumnSchema::columnId)
            .anyMatch(id -> id >= TableSchema.KEPT_ID_MIN);
    if (hasKeptKeys || from.columns().size() != target.columns().size()) {
      return false;
    }
    for (int i = 0; i < from.columns().size(); i++) {
      ColumnEntry one = from.columns().get(i);
      ColumnEntry other = target.columns().get(i);
      if (one.number() != other.number()
          || !one.name().equals(other.name())
          || one.type().oid() != other.type().oid()
          || one.typmod() != other.typmod()
          || one.isGenerated() != other.isGenerated()
          || !Objects.equals(one.missingText(), other.missingText())) {
        return false;
      }
    }
    return true;
  }

  /** The chunk's slices as storage has them, time first. */
  private List<Slice> slices(LoadedRow hypertable, LoadedRow chunk, TableEntry target) {
    var slices = new ArrayList<Slice>();
    List<TableEntry.Dimension> dimensions =
        Objects.requireNonNull(target.hypertable()).dimensions();
    List<LoadedRow> described = loaded.dimensionsOf(hypertable);
    for (int i = 0; i < dimensions.size(); i++) {
      TableEntry.Dimension dimension = dimensions.get(i);
      long id = Integer.toUnsignedLong(dimension.oid());
      LoadedRow slice = loaded.slice(chunk, described.get(i));
      SqlType type = dimension.isSpace() ? BuiltinTypes.INT4 : target.valuesOf(dimension).type();
      slices.add(
          slice == null
              ? Slice.all(id)
              : new Slice(
                  id,
                  InternalTime.physical(type, slice.number("range_start")),
                  InternalTime.physical(type, slice.number("range_end"))));
    }
    return slices;
  }
}
