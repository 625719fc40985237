package org.orrery.sql.timeseries.hypertable;

import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.sql.catalog.Catalog;
import org.orrery.sql.catalog.ChunkRelation;
import org.orrery.sql.catalog.ColumnEntry;
import org.orrery.sql.catalog.ContinuousAggregateEntry;
import org.orrery.sql.catalog.Relation;
import org.orrery.sql.catalog.TableEntry;
import org.orrery.sql.catalog.TableEntry.Hypertable;
import org.orrery.sql.pgcatalog.LateRows;
import org.orrery.sql.pgcatalog.VisibleChunks;
import org.orrery.sql.session.SessionAccess;
import org.orrery.storage.api.lock.LockMode;

/** Looks up hypertables. */
public final class Hypertables {

  private Hypertables() {}

  /** A relation by OID; for a continuous aggregate the hypertable that keeps its rows. */
  public static Relation relation(SessionAccess session, @Nullable Object oid) {
    if (oid == null) {
      throw OrreryException.of(SqlState.INVALID_PARAMETER_VALUE, "relation cannot be NULL");
    }
    session.finishLoading();
    Relation relation = session.catalog().relation(((Long) oid).intValue());
    if (relation == null && session.catalog().index(((Long) oid).intValue()) != null) {
      throw OrreryException.of(SqlState.WRONG_OBJECT_TYPE, "invalid relation type");
    }
    if (relation == null) {
      throw OrreryException.of(
          SqlState.UNDEFINED_TABLE,
          "relation with OID %s does not exist",
          Long.toString((Long) oid));
    }
    return kept(session, relation);
  }

  /** For a continuous aggregate, gives the hypertable that keeps its rows. */
  private static Relation kept(SessionAccess session, Relation relation) {
    ContinuousAggregateEntry aggregate = session.catalog().continuousAggregate(relation.oid());
    Relation table = aggregate == null ? null : session.catalog().relation(aggregate.tableOid());
    return table == null ? relation : table;
  }

  /**
   * A table by OID, for its owner to change; locked until the transaction ends. Any other relation
   * is not locked, since anybody may name it: the caller refuses it.
   */
  public static Relation locked(SessionAccess session, @Nullable Object oid, LockMode mode) {
    if (owned(session, oid) instanceof TableEntry table) {
      session.lock(table, mode);
    }
    return owned(session, oid);
  }

  /** Locks a hypertable, for its owner to drop chunks. */
  public static void lockToDropChunks(SessionAccess session, TableEntry table) {
    session.permissions().requireHypertable(table);
    boolean _ = session.lockForChunks(table, LockMode.SHARE_UPDATE_EXCLUSIVE, true);
    owned(session, Integer.toUnsignedLong(table.oid()));
  }

  private static Relation owned(SessionAccess session, @Nullable Object oid) {
    Relation relation = relation(session, oid);
    if (relation instanceof TableEntry table) {
      session.permissions().requireHypertable(table);
    }
    return relation;
  }

  /** A hypertable by OID; TS001 for another relation. */
  public static TableEntry hypertable(SessionAccess session, @Nullable Object oid) {
    Relation relation = relation(session, oid);
    if (relation instanceof TableEntry table && table.hypertable() != null) {
      return table;
    }
    throw noHypertable(relation);
  }

  /** A hypertable by its own OID; TS001 for another relation, also for a continuous aggregate. */
  static TableEntry named(SessionAccess session, @Nullable Object oid) {
    TableEntry table = hypertable(session, oid);
    if (oid instanceof Long number && number.intValue() != table.oid()) {
      throw noHypertable(Objects.requireNonNull(session.catalog().relation(number.intValue())));
    }
    return table;
  }

  private static OrreryException noHypertable(Relation relation) {
    return OrreryException.of(
        SqlState.TS_HYPERTABLE_NOT_EXIST, "table \"%s\" is not a hypertable", relation.name());
  }

  /** A hypertable by OID, for its owner to change. */
  static TableEntry ofOwner(SessionAccess session, @Nullable Object oid) {
    TableEntry table = hypertable(session, oid);
    session.permissions().requireHypertable(table);
    return table;
  }

  /** A chunk by OID; TS003 for another relation. */
  public static ChunkRelation chunk(SessionAccess session, @Nullable Object oid) {
    if (oid == null) {
      throw OrreryException.of(SqlState.INVALID_PARAMETER_VALUE, "invalid Oid");
    }
    Relation relation = relation(session, oid);
    if (relation instanceof ChunkRelation chunk) {
      return chunk;
    }
    throw OrreryException.of(SqlState.TS_CHUNK_NOT_EXIST, "\"%s\" is not a chunk", relation.name());
  }

  /** A hypertable by OID for the chunk functions, whose TS001 is another one. */
  public static TableEntry withChunks(SessionAccess session, @Nullable Object oid) {
    if (!(oid instanceof Long number) || session.catalog().relation(number.intValue()) == null) {
      throw OrreryException.of(
              SqlState.INVALID_PARAMETER_VALUE, "invalid hypertable or continuous aggregate")
          .withHint("Specify a hypertable or continuous aggregate.");
    }
    Relation relation = relation(session, oid);
    if (relation instanceof TableEntry table && table.hypertable() != null) {
      return table;
    }
    throw OrreryException.of(
            SqlState.TS_HYPERTABLE_NOT_EXIST,
            "\"%s\" is not a hypertable or a continuous aggregate",
            relation.name())
        .withHint("The operation is only possible on a hypertable or continuous aggregate.");
  }

  /** What makes a table a hypertable. */
  public static Hypertable of(TableEntry table) {
    return Objects.requireNonNull(table.hypertable());
  }

  /** What the first dimension cuts rows by: a column, or the values of a function of it. */
  public static ColumnEntry timeColumn(TableEntry table) {
    return table.valuesOf(of(table).time());
  }

  /**
   * A hypertable by OID, or the hypertable behind a continuous aggregate; null when the OID means
   * anything else.
   */
  public static @Nullable TableEntry find(SessionAccess session, @Nullable Object oid) {
    return oid instanceof Long number
            && session.catalog().relation(number.intValue()) != null
            && relation(session, oid) instanceof TableEntry table
            && table.hypertable() != null
        ? table
        : null;
  }

  /**
   * The chunks that a hypertable has now, by range. A command must know those too that are newer
   * than its transaction's snapshot.
   */
  public static List<ChunkRelation> chunks(SessionAccess session, TableEntry table) {
    return VisibleChunks.of(
        session.catalog(), session.tables(), session.transaction().newest(), table);
  }

  /** The chunks of a hypertable that a query sees, by range. */
  public static List<ChunkRelation> seenChunks(SessionAccess session, TableEntry table) {
    return VisibleChunks.of(session.catalog(), session.tables(), session.snapshot(), table);
  }

  /** Refuses a NULL argument with {@code 22023}. */
  public static Object given(@Nullable Object value, String parameter) {
    if (value == null) {
      throw OrreryException.of(SqlState.INVALID_PARAMETER_VALUE, "%s cannot be NULL", parameter);
    }
    return value;
  }

  /** All hypertables of a database, also the hypertables of continuous aggregates. */
  public static List<TableEntry> all(Catalog catalog) {
    return catalog.all(TableEntry.class).stream()
        .filter(table -> table.hypertable() != null)
        .toList();
  }

  /** Which converted chunks have got rows since, as the running statement sees them. */
  public static LateRows lateRows(SessionAccess session) {
    return new LateRows(session.catalog(), session.tables(), session.snapshot());
  }

  /** The error for a row trigger with transition tables on a hypertable. */
  public static OrreryException rowsWithTransitions() {
    return OrreryException.notSupported(
        "ROW triggers with transition tables are not supported on hypertables");
  }
}
