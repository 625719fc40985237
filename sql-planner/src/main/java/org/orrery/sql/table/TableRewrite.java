package org.orrery.sql.table;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.BiFunction;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.Invariant;
import org.orrery.data.type.TypeNames;
import org.orrery.sql.catalog.CatalogChange;
import org.orrery.sql.catalog.ColumnEntry;
import org.orrery.sql.catalog.IndexEntry;
import org.orrery.sql.catalog.TableEntry;
import org.orrery.sql.exec.plan.Expr;
import org.orrery.sql.exec.plan.PhysicalPlan;
import org.orrery.sql.exec.plan.TableTarget;
import org.orrery.sql.exec.scan.Pipelines;
import org.orrery.sql.inheritance.TableTree;
import org.orrery.sql.parser.PgParser;
import org.orrery.sql.parser.ast.SelectStatement;
import org.orrery.sql.parser.deparse.Deparser;
import org.orrery.sql.pgcatalog.text.IndexText;
import org.orrery.sql.privilege.RowReader;
import org.orrery.sql.session.SessionAccess;
import org.orrery.sql.statistics.CommandProgress.Command;
import org.orrery.sql.statistics.CommandProgress.Phase;
import org.orrery.storage.api.lock.LockMode;
import org.orrery.storage.api.schema.TableSchema;
import org.orrery.storage.api.schema.UniqueKey;

/**
 * Puts a table's rows into a new storage, where what the table computes of them is kept beside
 * them. No other transaction writes to the table meanwhile, except in {@link #copyConcurrently}.
 */
public final class TableRewrite {

  private final SessionAccess session;

  /** Whether hidden values that the table has are copied, and not computed anew. */
  private final boolean keepsKeys;

  public TableRewrite(SessionAccess session) {
    this(session, false);
  }

  private TableRewrite(SessionAccess session, boolean keepsKeys) {
    this.session = session;
    this.keepsKeys = keepsKeys;
  }

  /** For rows that do not change: their keys and {@code xmin} stay what they are. */
  public static TableRewrite keepingKeys(SessionAccess session) {
    return new TableRewrite(session, true);
  }

  /**
   * Moves the rows. Older snapshots see a plain table empty, as in PostgreSQL. They fail for a
   * hypertable, so that no dump lacks its rows.
   *
   * @param before the table as it is
   * @param after the table as it shall be; columns that are new in it are generated or have their
   *     default
   * @param change what else changes with it
   */
  public void run(TableEntry before, TableEntry after, CatalogChange change) {
    boolean isMissed = after.hypertable() != null && TableRows.exist(session, before);
    TableEntry moved = run(before, after, change, "", (_, value) -> value);
    if (isMissed) {
      session.transaction().bequeath(before.storageId(), moved.storageId(), false);
    }
  }

  /**
   * Rewrites the table with what {@code changed} makes of each column's value, because the values'
   * type has changed. Older snapshots cannot read the table any more.
   */
  void reshape(TableEntry before, TableEntry after, BiFunction<ColumnEntry, Expr, Expr> changed) {
    TableEntry moved = run(before, after, new CatalogChange(session.catalog()), "", changed);
    session.transaction().bequeath(before.storageId(), moved.storageId(), false);
  }

  /**
   * Moves a table's rows in the order of an index, in which scans then find them until they are
   * sealed.
   */
  public void cluster(TableEntry table, IndexEntry index) {
    // COALESCE keeps a constant key from being read as the number of a column.
    String order =
        index.keys().stream()
            .map(
                key ->
                    (key.column() == 0 ? "COALESCE(" : "(")
                        + IndexText.column(session.catalog(), index, key)
                        + ")"
                        + (key.isDescending() ? " DESC" : "")
                        + (key.nullsFirst() ? " NULLS FIRST" : " NULLS LAST"))
            .collect(Collectors.joining(", ", " ORDER BY ", ""));
    try (var _ = session.progress().begin(Command.CLUSTER, table.oid(), index.oid())) {
      copy(table, new CatalogChange(session.catalog()), order);
    }
  }

  /**
   * Moves the rows as they are, so that older snapshots go on seeing theirs. Only readers go on
   * meanwhile: neither another transaction's writes nor its locks of rows and keys would move.
   */
  public void copy(TableEntry table, CatalogChange change) {
    session.lock(table, LockMode.EXCLUSIVE);
    copy(table, change, "");
  }

  /**
   * Like {@link #copy}. If it {@link #isConcurrent}, writers go on until shortly before the end.
   */
  public void copyConcurrently(TableEntry table, CatalogChange change) {
    if (!isConcurrent(table)) {
      session.awaitHolders(table, LockMode.ACCESS_EXCLUSIVE);
      copy(table, change);
      return;
    }
    UniqueKey identity = Objects.requireNonNull(session.catalog().storageSchema(table).identity());
    var writes = new ConcurrentWrites(session, table);
    PhysicalPlan rows = rows(table, table, "");
    TableEntry moved = move(table, table, change);
    TableTarget target = TableRows.target(session, moved, _ -> false);
    new ConcurrentCopy(
            session,
            table,
            writes,
            target,
            identity,
            given -> withDefaults(table, moved, given, (_, value) -> value))
        .run(copied(target, withDefaults(table, moved, rows, (_, value) -> value)));
    session.transaction().bequeath(table.storageId(), moved.storageId(), true);
  }

  /**
   * Whether a copy can follow others' writes. It finds the copies of changed rows by a key, and
   * cannot show its transaction an older snapshot.
   */
  public boolean isConcurrent(TableEntry table) {
    TableSchema schema = session.catalog().storageSchema(table);
    UniqueKey identity = schema.identity();
    return table.hypertable() == null
        && identity != null
        && schema.isOfColumns(identity)
        && !session.transaction().snapshot().isKept();
  }

  private void copy(TableEntry table, CatalogChange change, String orderBy) {
    TableEntry moved = run(table, table, change, orderBy, (_, value) -> value);
    session.transaction().bequeath(table.storageId(), moved.storageId(), true);
  }

  private TableEntry run(
      TableEntry before,
      TableEntry after,
      CatalogChange change,
      String orderBy,
      BiFunction<ColumnEntry, Expr, Expr> changed) {
    ChunkLayout chunks = ChunkLayout.of(session, before);
    PhysicalPlan rows = rows(before, after, orderBy);
    TableEntry moved = move(before, after, change);
    chunks.restore(session, moved);
    // PostgreSQL too rewrites for a computed column, as create_hypertable moves rows.
    boolean keepsRows =
        after.columns().stream().allMatch(column -> isThere(before, column))
            && (before.hypertable() == null) == (after.hypertable() == null);
    // Rows that stay what and where they are may enter a frozen chunk's new storage.
    boolean keepsChunks = keepsRows && Objects.equals(before.hypertable(), after.hypertable());
    List<Long> frozen = keepsChunks ? frozenChunks(moved) : List.of();
    if (!frozen.isEmpty()) {
      setFrozenChunks(moved, List.of());
    }
    TableTarget target = TableRows.target(session, moved, column -> !isThere(before, column));
    RewrittenRows copied = copied(target, withDefaults(before, moved, rows, changed));
    TableRows.refill(session, before, copied.target(), copied.rows(), keepsRows);
    if (!frozen.isEmpty()) {
      setFrozenChunks(moved, frozen);
    }
    return moved;
  }

  private RewrittenRows copied(TableTarget target, PhysicalPlan rows) {
    var copied = new RewrittenRows(target, rows);
    PhysicalPlan.TableScan scan = keepsKeys ? Pipelines.scan(rows) : null;
    return scan == null ? copied : copied.withKeysOf(scan.table());
  }

  /** Plans the reading of a table's rows, with NULL for the columns that it gains. */
  private PhysicalPlan rows(TableEntry before, TableEntry after, String orderBy) {
    String values =
        after.columns().stream()
            .map(column -> value(before, column))
            .collect(Collectors.joining(", "));
    String sql = "SELECT " + values + " FROM " + new RowChecks(session).own(before) + orderBy;
    if (!(PgParser.parse(sql).getFirst().statement() instanceof SelectStatement query)) {
      throw Invariant.broken("not a query: " + sql);
    }
    return session.plan(query, List.of(), RowReader.SERVER).plan();
  }

  /** Gives a table a new, empty storage. */
  private TableEntry move(TableEntry before, TableEntry after, CatalogChange change) {
    long storage = session.tables().catalog().allocateOids(1);
    TableEntry moved = after.withStorage(storage).nextVersion();
    session.apply(change.put(moved).createStorage(storage).dropStorage(before.storageId()));
    session.progress().enter(Phase.WORKING, TableRows.estimate(session, before));
    return moved;
  }

  private List<Long> frozenChunks(TableEntry table) {
    TableEntry.Hypertable now = TableTree.table(session.catalog(), table.oid()).hypertable();
    return now == null ? List.of() : now.frozen();
  }

  private void setFrozenChunks(TableEntry table, List<Long> chunkIds) {
    TableEntry now = TableTree.table(session.catalog(), table.oid());
    session.put(now.withHypertable(Objects.requireNonNull(now.hypertable()).withFrozen(chunkIds)));
  }

  /** The rows with the defaults of new columns, computed for each. */
  private PhysicalPlan withDefaults(
      TableEntry before,
      TableEntry after,
      PhysicalPlan rows,
      BiFunction<ColumnEntry, Expr, Expr> changed) {
    List<@Nullable Expr> defaults =
        session.planner().tableExpressions(after, session.planning()).defaults();
    var values = new ArrayList<Expr>();
    for (int i = 0; i < after.columns().size(); i++) {
      ColumnEntry column = after.columns().get(i);
      Expr value = isThere(before, column) ? null : defaults.get(i);
      var stored = new Expr.Input(i, rows.types().get(i));
      // Keys are computed from the values' bytes.
      values.add(
          value == null
              ? TypeChange.completed(column.type(), changed.apply(column, stored))
              : value);
    }
    session.authorizeCalls(values);
    return new PhysicalPlan.Project(rows, values);
  }

  private static boolean isThere(TableEntry before, ColumnEntry column) {
    return before.columns().stream().anyMatch(each -> each.number() == column.number());
  }

  private static String value(TableEntry before, ColumnEntry column) {
    return isThere(before, column)
        ? Deparser.identifier(column.name())
        : "NULL::" + TypeNames.format(column.type(), column.typmod());
  }
}
