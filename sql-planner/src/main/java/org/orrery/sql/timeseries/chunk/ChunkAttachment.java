package org.orrery.sql.timeseries.chunk;

import static org.orrery.data.type.BuiltinTypes.JSONB;
import static org.orrery.data.type.BuiltinTypes.REGCLASS;
import static org.orrery.sql.function.FunctionList.required;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Set;
import java.util.function.IntUnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.Invariant;
import org.orrery.base.error.Notice;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.sql.catalog.AclEntry;
import org.orrery.sql.catalog.CatalogChange;
import org.orrery.sql.catalog.CatalogEntry;
import org.orrery.sql.catalog.CatalogValue;
import org.orrery.sql.catalog.ChunkIndexes;
import org.orrery.sql.catalog.ChunkMove;
import org.orrery.sql.catalog.ChunkObjects;
import org.orrery.sql.catalog.ChunkPrivileges;
import org.orrery.sql.catalog.ChunkRelation;
import org.orrery.sql.catalog.ChunkSlices;
import org.orrery.sql.catalog.ColumnEntry;
import org.orrery.sql.catalog.CommentEntry;
import org.orrery.sql.catalog.ForeignKeyEntry;
import org.orrery.sql.catalog.ForeignTableEntry;
import org.orrery.sql.catalog.IndexEntry;
import org.orrery.sql.catalog.InheritanceEntry;
import org.orrery.sql.catalog.PublishedTableEntry;
import org.orrery.sql.catalog.Relation;
import org.orrery.sql.catalog.RelationStorageEntry;
import org.orrery.sql.catalog.StorageSettingsEntry;
import org.orrery.sql.catalog.SystemClasses;
import org.orrery.sql.catalog.TableEntry;
import org.orrery.sql.catalog.TableEntry.CheckEntry;
import org.orrery.sql.catalog.TemporaryObjects;
import org.orrery.sql.catalog.TriggerEntry;
import org.orrery.sql.function.EvaluationContext;
import org.orrery.sql.function.FunctionList;
import org.orrery.sql.inheritance.ReferencedParts;
import org.orrery.sql.inheritance.TableTree;
import org.orrery.sql.parser.deparse.Deparser;
import org.orrery.sql.pgcatalog.text.SqlNames;
import org.orrery.sql.reference.PendingWork;
import org.orrery.sql.reference.ReferentialIntegrity;
import org.orrery.sql.session.Names;
import org.orrery.sql.session.SessionAccess;
import org.orrery.sql.table.AlteredTables;
import org.orrery.sql.table.RowChecks;
import org.orrery.sql.table.TableRows;
import org.orrery.sql.timeseries.hypertable.ExtensionStatements;
import org.orrery.sql.timeseries.hypertable.Hypertables;
import org.orrery.storage.api.lock.LockMode;

/**
 * {@code detach_chunk} and {@code attach_chunk}: a chunk becomes a plain table of its name and OID,
 * and a table becomes a chunk. The rows are copied, and the hypertable is locked meanwhile.
 */
public final class ChunkAttachment {

  private final EvaluationContext context;
  private final SessionAccess session;

  /** Works in the session of a function's call. */
  public ChunkAttachment(EvaluationContext context) {
    this.context = context;
    this.session = SessionAccess.of(context);
  }

  public static void declare(FunctionList list) {
    list.procedure(
        "detach_chunk",
        List.of(required("chunk", REGCLASS)),
        (context, a, _) -> new ChunkAttachment(context).detach(a[0]));
    list.procedure(
        "attach_chunk",
        List.of(
            required("hypertable", REGCLASS),
            required("chunk", REGCLASS),
            required("slices", JSONB)),
        (context, a, _) -> new ChunkAttachment(context).attach(a[0], a[1], a[2]));
  }

  @CanIgnoreReturnValue
  private static Object given(@Nullable Object argument, String message) {
    if (argument == null) {
      throw OrreryException.of(SqlState.INVALID_PARAMETER_VALUE, "%s", message);
    }
    return argument;
  }

  private @Nullable Object detach(@Nullable Object oid) {
    session.checkWritable("detach_chunk()");
    TableEntry hypertable =
        Hypertables.chunk(session, given(oid, "invalid chunk relation OID")).table();
    session.permissions().requireHypertable(hypertable);
    // Writers of a referenced table go on to the hypertable, so they must end before it is locked.
    lockReferenced(hypertable);
    Hypertables.locked(
        session, Integer.toUnsignedLong(hypertable.oid()), LockMode.ACCESS_EXCLUSIVE);
    lockReferenced(hypertable);
    ChunkRelation chunk = Hypertables.chunk(session, oid);
    PendingWork.requireUnwritten(session, hypertable, "detach a chunk of");
    session.beforeChunksChange(hypertable.oid());
    TableEntry made = tableLike(chunk);
    TableRows.copy(session, chunk, made);
    session.transaction().bequeath(chunk.table().storageId(), made.storageId(), false);

    CatalogValue catalog = session.catalog();
    TableEntry detached =
        made.with(made.columns(), made.lastColumnNumber(), checksOf(made, hypertable))
            .withOid(chunk.oid())
            .withPlace(chunk.schemaOid(), chunk.name(), hypertable.ownerOid())
            .nextVersion();
    ChunkMove move = ChunkMove.between(chunk, detached);
    var change = new CatalogChange(catalog);
    ChunkRemoval.drop(session, chunk, change);
    change.remove(made).put(detached);
    move.readers(catalog).forEach(change::put);
    AclEntry privileges = ChunkPrivileges.lists(catalog, SystemClasses.PG_CLASS, chunk.oid());
    if (privileges != null) {
      change.put(move.moved(privileges));
    }
    for (CatalogEntry entry : ChunkObjects.of(catalog, chunk.oid())) {
      if ((entry.oid() == chunk.oid() && entry instanceof CommentEntry)
          || entry instanceof TriggerEntry
          || entry instanceof PublishedTableEntry) {
        change.put(move.moved(entry));
      }
    }
    change.put(
        StorageSettingsEntry.none(chunk.oid())
            .withParameters(ChunkObjects.settings(catalog, chunk).parameters()));
    change.put(move.moved(RelationStorageEntry.of(catalog, chunk.oid())));
    // The chunk has these names until the transaction ends, so that no command would give them.
    var names = new ArrayList<>(catalog.indexes(chunk.oid()));
    for (IndexEntry index : catalog.indexes(made.oid())) {
      IndexEntry former =
          names.stream()
              .filter(each -> ChunkIndexes.areAlike(move.moved(each), index))
              .findFirst()
              .orElse(null);
      if (former == null) {
        change.remove(index);
      } else {
        names.remove(former);
        change.put(
            ChunkIndexes.copy(index, index.oid(), chunk.oid())
                .withPlace(chunk.schemaOid(), former.name()));
      }
    }
    names.stream()
        .filter(each -> !ChunkIndexes.isOid(each.oid()))
        .forEach(own -> change.put(move.moved(own)));
    copyForeignKeys(hypertable, move, change);
    session.apply(change);
    catalog.referencing(hypertable.oid()).forEach(ReferentialIntegrity.of(session)::validate);
    return null;
  }

  /** LIKE makes valid checks, but the rows may break one that the hypertable has not validated. */
  private static List<CheckEntry> checksOf(TableEntry made, TableEntry hypertable) {
    Set<String> unchecked =
        hypertable.checks().stream()
            .filter(each -> !each.isValidated())
            .map(CheckEntry::name)
            .collect(Collectors.toSet());
    return made.checks().stream()
        .map(
            each ->
                new CheckEntry(
                    each.oid(), each.name(), each.conditionSql(), !unchecked.contains(each.name())))
        .toList();
  }

  private List<TableEntry> referenced(TableEntry hypertable) {
    return session.catalog().foreignKeys(hypertable.oid()).stream()
        .map(ForeignKeyEntry::referencedOid)
        .distinct()
        .map(oid -> TableTree.table(session.catalog(), oid))
        .toList();
  }

  private void lockReferenced(TableEntry hypertable) {
    referenced(hypertable).forEach(each -> session.lock(each, LockMode.SHARE_ROW_EXCLUSIVE));
  }

  /** The detached table gets the foreign keys that held for its rows, with their parts. */
  private void copyForeignKeys(TableEntry hypertable, ChunkMove move, CatalogChange change) {
    var copies = new HashMap<Integer, Integer>();
    IntUnaryOperator copyOf =
        oid -> copies.computeIfAbsent(oid, _ -> (int) session.tables().catalog().allocateOids(1));
    for (ForeignKeyEntry key : session.catalog().foreignKeys(hypertable.oid())) {
      int oid = copyOf.applyAsInt(key.oid());
      change.put(move.copied(key, oid));
      for (InheritanceEntry part : session.catalog().children(key.oid())) {
        change.put(InheritanceEntry.partOf(copyOf.applyAsInt(part.oid()), oid));
      }
    }
    referenced(hypertable).forEach(each -> change.put(each.nextVersion()));
  }

  /** An empty table with the columns, indexes and constraints of a chunk's hypertable. */
  private TableEntry tableLike(ChunkRelation chunk) {
    int schemaOid = chunk.table().schemaOid();
    String name =
        Names.choose(
            chunk.name(),
            null,
            "detached",
            taken -> Names.isTaken(session.catalog(), schemaOid, taken));
    String sql =
        Deparser.qualifiedName(List.of(SqlNames.schema(session.catalog(), schemaOid), name));
    ExtensionStatements.command(
        session,
        "CREATE TABLE %s (LIKE %s INCLUDING DEFAULTS INCLUDING GENERATED INCLUDING CONSTRAINTS INCLUDING INDEXES)"
            .formatted(sql, ExtensionStatements.name(session, chunk.table())));
    if (session.catalog().relation(schemaOid, name) instanceof TableEntry made) {
      return made;
    }
    throw Invariant.broken("the detached chunk is gone");
  }

  private @Nullable Object attach(
      @Nullable Object hypertableOid, @Nullable Object oid, @Nullable Object slices) {
    session.checkWritable("attach_chunk()");
    given(hypertableOid, "invalid hypertable relation OID");
    given(oid, "invalid chunk relation OID");
    TableEntry table = attachable(oid);
    attach(
        new ChunkCreation(
            context, hypertableOid, given(slices, "invalid dimension slices argument")),
        table);
    return null;
  }

  /** A plain table by OID, locked for its owner. */
  public TableEntry attachable(@Nullable Object oid) {
    Relation source = Hypertables.locked(session, oid, LockMode.ACCESS_EXCLUSIVE);
    if (source instanceof ChunkRelation || session.catalog().inheritance(source.oid()) != null) {
      throw OrreryException.of(
          SqlState.WRONG_OBJECT_TYPE,
          "cannot attach chunk that is already a child of another table");
    }
    if (!(source instanceof TableEntry table)
        || session.catalog().materializedView(source.oid()) != null
        || ForeignTableEntry.isOne(session.catalog(), table)) {
      throw Names.wrongType(source, "a table");
    }
    if (TemporaryObjects.isTemporary(session.catalog(), table.schemaOid())) {
      throw OrreryException.notSupported("chunks cannot be temporary");
    }
    if (table.hypertable() != null) {
      throw OrreryException.of(SqlState.WRONG_OBJECT_TYPE, "cannot attach hypertable as a chunk");
    }
    return table;
  }

  /** Makes a table the chunk for some ranges; returns the chunk. */
  @CanIgnoreReturnValue
  public ChunkRelation attach(ChunkCreation ranges, TableEntry table) {
    PendingWork.requireUnwritten(session, table, "attach");
    session.beforeChunksChange(ranges.table().oid());
    requireColumns(table, ranges.table());
    if (session.catalog().rowSecurity(table.oid()) != null) {
      throw OrreryException.notSupported(
          "table \"%s\" has row security, which a chunk does not support", table.name());
    }
    boolean _ = AlteredTables.settleForChunks(session, ranges.table());
    ChunkRelation made = ranges.create();
    requireRows(table, made);
    TableRows.copy(session, table, made.table());
    warnOfLostConstraints(table, made.table());
    ChunkRelation chunk = new ChunkAdoption(session, table).handOver(made, true);
    wholeKeys(chunk.table())
        .filter(ForeignKeyEntry::isValidated)
        .forEach(ReferentialIntegrity.of(session)::validate);
    session.catalog().indexes(chunk.table().oid()).stream()
        .filter(each -> each.exclusion() != null)
        .forEach(ReferentialIntegrity.of(session)::validate);
    ChunkRemoval.lost(session, chunk);
    return chunk;
  }

  /** A chunk has the constraints of its hypertable and no others. */
  private void warnOfLostConstraints(TableEntry table, TableEntry hypertable) {
    List<String> kept = constraintNames(hypertable);
    for (String name : constraintNames(table)) {
      if (!kept.contains(name)) {
        context.notice(
            Notice.warning(
                    SqlState.WARNING,
                    "dropping constraint \"%s\" of table \"%s\"".formatted(name, table.name()))
                .withDetail("A chunk has only the constraints of its hypertable."));
      }
    }
  }

  private List<String> constraintNames(TableEntry table) {
    return Stream.concat(
            table.checks().stream().map(each -> each.name()),
            wholeKeys(table).map(ForeignKeyEntry::name))
        .toList();
  }

  private Stream<ForeignKeyEntry> wholeKeys(TableEntry table) {
    return session.catalog().foreignKeys(table.oid()).stream()
        .filter(each -> !ReferencedParts.isPart(session.catalog(), each));
  }

  private static void requireColumns(TableEntry table, TableEntry hypertable) {
    for (ColumnEntry column : table.columns()) {
      if (hypertable.column(column.name()) == null) {
        throw OrreryException.of(
                SqlState.DATATYPE_MISMATCH,
                "table \"%s\" contains column \"%s\" not found in parent \"%s\"",
                table.name(),
                column.name(),
                hypertable.name())
            .withDetail("The new chunk can contain only the columns present in parent.");
      }
    }
    for (ColumnEntry column : hypertable.columns()) {
      ColumnEntry own = table.column(column.name());
      if (own == null) {
        throw OrreryException.of(
            SqlState.DATATYPE_MISMATCH, "child table is missing column \"%s\"", column.name());
      }
      if (own.declaredOid() != column.declaredOid() || own.typmod() != column.typmod()) {
        throw OrreryException.of(
            SqlState.DATATYPE_MISMATCH,
            "child table \"%s\" has different type for column \"%s\"",
            table.name(),
            column.name());
      }
    }
  }

  /** Refuses a table with rows that the chunk cannot hold. */
  private void requireRows(TableEntry table, ChunkRelation chunk) {
    var rows = new RowChecks(session);
    chunk.columns().stream()
        .filter(ColumnEntry::isNotNull)
        .forEach(column -> rows.notNull(table, column));
    chunk.table().checks().stream()
        .filter(CheckEntry::isValidated)
        .forEach(check -> rows.check(table, check));
    for (ChunkSlices.Named slice : ChunkSlices.of(chunk)) {
      String condition = slice.condition();
      // Storage puts NULL where the hash is 0.
      boolean refusesNull = slice.dimension().isSpace() && slice.start() > 0;
      if (condition != null
          && rows.breaks(table, refusesNull ? condition + " IS TRUE" : condition)) {
        throw OrreryException.of(
            SqlState.CHECK_VIOLATION,
            "dimension constraint for column \"%s\" violated by some row",
            slice.column().name());
      }
    }
  }
}
