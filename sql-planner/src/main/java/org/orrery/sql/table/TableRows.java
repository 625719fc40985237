package org.orrery.sql.table;

import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.Invariant;
import org.orrery.base.list.Each;
import org.orrery.data.Batch;
import org.orrery.data.LongVector;
import org.orrery.sql.catalog.ChunkRelation;
import org.orrery.sql.catalog.ColumnEntry;
import org.orrery.sql.catalog.Relation;
import org.orrery.sql.catalog.TableEntry;
import org.orrery.sql.exec.ExecutionContext;
import org.orrery.sql.exec.Operator;
import org.orrery.sql.exec.operator.OperatorFactory;
import org.orrery.sql.exec.plan.Modify;
import org.orrery.sql.exec.plan.PhysicalPlan;
import org.orrery.sql.exec.plan.ShownRow;
import org.orrery.sql.exec.plan.TableTarget;
import org.orrery.sql.exec.plan.TrackedTime;
import org.orrery.sql.parser.PgParser;
import org.orrery.sql.parser.ast.PreparableStatement;
import org.orrery.sql.parser.ast.Statement;
import org.orrery.sql.parser.deparse.Deparser;
import org.orrery.sql.pgcatalog.text.SqlNames;
import org.orrery.sql.privilege.RowReader;
import org.orrery.sql.role.Acting;
import org.orrery.sql.session.InternalStatements;
import org.orrery.sql.session.PlannedStatement;
import org.orrery.sql.session.SessionAccess;
import org.orrery.storage.api.ScanCursor;
import org.orrery.storage.api.ScanRequest;
import org.orrery.storage.api.Snapshot;
import org.orrery.storage.api.Split;
import org.orrery.storage.api.TableAccess;
import org.orrery.storage.api.schema.TableSchema;

/** Looks into tables for commands. */
public final class TableRows {

  private TableRows() {}

  /** Whether a table has rows now, whatever the transaction's snapshot sees. */
  public static boolean exist(SessionAccess session, TableEntry table) {
    TableSchema schema = session.catalog().storageSchema(table);
    Snapshot snapshot = session.transaction().newest();
    var request = new ScanRequest(schema, new int[0], snapshot, List.of(), null);
    for (Split split : session.tables().splits(request)) {
      try (ScanCursor cursor = session.tables().open(request, split)) {
        if (cursor.next()) {
          return true;
        }
      }
    }
    return false;
  }

  /** About how many rows a table has, whenever it is asked. Any thread. */
  public static LongSupplier estimate(SessionAccess session, TableEntry table) {
    TableAccess tables = session.tables();
    return () -> Math.round(tables.rowsEstimate(table.storageId()));
  }

  /** Deletes all rows that the session's transaction sees. */
  public static void deleteAll(SessionAccess session, TableTarget target) {
    TableSchema schema = target.schema();
    int[] columns = IntStream.range(0, target.columnTypes().size()).toArray();
    var scan =
        new PhysicalPlan.TableScan(
            schema,
            Arrays.stream(columns).boxed().toList(),
            target.columnTypes(),
            List.of(),
            null,
            null,
            true);
    run(session.execution(), new Modify(Modify.Kind.DELETE, target, scan, null));
  }

  /** A table for rows that need no checks, because they have been in a table already. */
  public static TableTarget target(SessionAccess session, TableEntry table) {
    return target(session, table, _ -> true);
  }

  /** The same, where only the generated columns that a test picks are computed. */
  public static TableTarget target(
      SessionAccess session, TableEntry table, Predicate<ColumnEntry> isComputed) {
    TableSchema schema = session.catalog().storageSchema(table);
    List<String> names = Each.mapped(table.columns(), ColumnEntry::name);
    List<TableTarget.Computed> computed =
        session.planner().tableExpressions(table, session.planning()).computed().stream()
            .filter(
                each ->
                    each.column() >= names.size()
                        || isComputed.test(table.columns().get(each.column())))
            .map(each -> each.column() < names.size() ? each : asOwner(session, table, each))
            .toList();
    session.authorizeCalls(Each.mapped(computed, TableTarget.Computed::value));
    return new TableTarget(
        schema,
        table.name(),
        names,
        Each.mapped(table.columns(), ColumnEntry::type),
        computed,
        List.of(),
        List.of(),
        false,
        List.of(),
        null,
        null,
        null,
        ShownRow.of(schema, names, Set.of()));
  }

  /** A key of rows that are there already is computed as CREATE INDEX computes it. */
  private static TableTarget.Computed asOwner(
      SessionAccess session, TableEntry table, TableTarget.Computed key) {
    return session.currentRole().oid() == table.ownerOid()
        ? key
        : key.as(work -> session.actingAs(table.ownerOid(), Acting.Reason.MAINTENANCE, work));
  }

  /** Inserts the rows of a plan, of the target's columns; returns how many. */
  public static long insert(SessionAccess session, TableTarget target, PhysicalPlan rows) {
    return insert(session.execution(), target, rows);
  }

  /** Inserts rows within a given execution. */
  public static long insert(ExecutionContext context, TableTarget target, PhysicalPlan rows) {
    return run(context, new Modify(Modify.Kind.INSERT, target, rows, null));
  }

  /**
   * Fills a table's new storage with the rows that a plan reads from the former one.
   *
   * @param keepsRows whether the rows stay what they are to the transaction's snapshot, as where
   *     PostgreSQL rewrites nothing; else the newest rows become the transaction's own
   */
  public static void refill(
      SessionAccess session,
      TableEntry before,
      TableTarget target,
      PhysicalPlan rows,
      boolean keepsRows) {
    Consumer<Snapshot> copy = seen -> insert(watched(session, seen), target, rows);
    if (keepsRows) {
      session.transaction().copyRows(before.storageId(), target.schema(), copy);
    } else {
      copy.accept(session.transaction().newest());
    }
  }

  /** An execution whose inserted rows are the progress of the session's command. */
  static ExecutionContext watched(SessionAccess session, Snapshot snapshot) {
    return session.execution(List.of(), snapshot).watchingInserts(session.progress()::advance);
  }

  /**
   * Copies a relation's rows into a table with columns of the same names. The rows are taken as
   * they are: no trigger fires, and only unique keys are checked.
   */
  public static void copy(SessionAccess session, Relation from, TableEntry to) {
    copy(session, from, to, null);
  }

  /** The same for rows that are new to the continuous aggregates of the table. */
  public static void copy(
      SessionAccess session, Relation from, TableEntry to, @Nullable TrackedTime tracked) {
    String columns =
        to.columns().stream()
            .map(column -> Deparser.identifier(column.name()))
            .collect(Collectors.joining(", "));
    String source = SqlNames.qualified(session.catalog(), from.schemaOid(), from.name());
    PlannedStatement rows =
        new InternalStatements(session).plan("SELECT " + columns + " FROM ONLY " + source);
    long _ =
        insert(session.executionOnNewest(), target(session, to).tracking(tracked), rows.plan());
  }

  private static long run(ExecutionContext context, Modify modify) {
    long count = 0;
    try (Operator operator = new OperatorFactory(context).start(modify)) {
      for (Batch batch = operator.next(); batch != null; batch = operator.next()) {
        count += ((LongVector) batch.column(0)).getLong(batch.position(0));
      }
    }
    return count;
  }

  /**
   * Deletes all committed rows of a chunk that is truncated or dropped, as foreign keys to them
   * allow, once its writers have ended. No trigger of the table fires: one could keep a row.
   */
  public static void delete(SessionAccess session, ChunkRelation chunk) {
    session.lockChunk(chunk);
    Statement delete =
        PgParser.parse("DELETE FROM " + chunk.qualifiedName()).getFirst().statement();
    PlannedStatement plan = session.plan((PreparableStatement) delete, List.of(), RowReader.SERVER);
    if (!(plan.plan() instanceof Modify modify)) {
      throw Invariant.broken("not a write: " + plan.plan());
    }
    run(
        session.executionOnNewest(),
        new Modify(modify.kind(), modify.target().untriggered(), modify.input(), null));
  }
}
