package org.orrery.sql.cagg;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.orrery.base.error.Invariant;
import org.orrery.base.error.Notice;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.pgwire.spi.ResultColumn;
import org.orrery.sql.catalog.CatalogChange;
import org.orrery.sql.catalog.ColumnEntry;
import org.orrery.sql.catalog.ColumnErrors;
import org.orrery.sql.catalog.ContinuousAggregateEntry;
import org.orrery.sql.catalog.TableEntry;
import org.orrery.sql.catalog.ViewEntry;
import org.orrery.sql.parser.ast.AlterTableCommand.AddColumn;
import org.orrery.sql.parser.ast.Constraint;
import org.orrery.sql.parser.ast.Expression;
import org.orrery.sql.parser.ast.TableElement.ColumnDefinition;
import org.orrery.sql.parser.deparse.Deparser;
import org.orrery.sql.pgcatalog.text.ViewText;
import org.orrery.sql.session.PlannedStatement;
import org.orrery.sql.session.SessionAccess;
import org.orrery.sql.table.NewColumns;
import org.orrery.storage.api.lock.LockMode;

/**
 * ALTER MATERIALIZED VIEW … ADD COLUMN c type GENERATED ALWAYS AS (aggregate) STORED: one more
 * value for each bucket and group. Rows that are already stored have NULL there until they are
 * computed anew.
 */
public final class AggregateColumns {

  private final SessionAccess session;

  public AggregateColumns(SessionAccess session) {
    this.session = session;
  }

  /** Adds a column to a continuous aggregate. */
  public void add(ViewEntry view, AddColumn add) {
    ColumnDefinition definition = add.column();
    if (view.columns().stream().anyMatch(each -> each.name().equals(definition.name()))) {
      String message =
          "column \"%s\" of relation \"%s\" already exists"
              .formatted(definition.name(), view.name());
      if (!add.ifNotExists()) {
        throw OrreryException.of(SqlState.DUPLICATE_COLUMN, "%s", message);
      }
      session.notice(Notice.notice(SqlState.DUPLICATE_COLUMN, message + ", skipping"));
      return;
    }
    session.lock(ContinuousAggregate.of(session, view.oid()).table(), LockMode.ACCESS_EXCLUSIVE);
    ContinuousAggregate before = ContinuousAggregate.of(session, view.oid());
    NewColumns.checkName(definition.name());
    if (before.table().column(definition.name()) != null) {
      throw ColumnErrors.exists(definition.name(), before.table().name());
    }
    Expression value = value(definition);
    AggregateQuery.refuseSubquery(value);
    var query =
        new AggregateQuery(
            session, before.query().with(value, definition.name()), before.entry().sourceOid());
    ColumnEntry column = column(before.table(), definition, query);
    if (!before.query().hasWindow()) {
      new AggregateCreation(session).checkWindows(query);
    }
    apply(before, query, column);
  }

  /** The aggregate, converted to the column's type. */
  private static Expression value(ColumnDefinition definition) {
    for (Constraint constraint : definition.constraints()) {
      if (constraint.kind() instanceof Constraint.Kind.Generated(Expression expression)
          && definition.type() != null) {
        return new Expression.TypeCast(expression, definition.type(), definition.position());
      }
    }
    throw OrreryException.notSupported(
            "only generated columns can be added to a continuous aggregate")
        .withHint("Use ADD COLUMN name type GENERATED ALWAYS AS (aggregate) STORED.")
        .at(definition.position());
  }

  private ColumnEntry column(TableEntry table, ColumnDefinition definition, AggregateQuery query) {
    PlannedStatement plan = session.plan(query.direct(), List.of());
    List<ResultColumn> results = plan.columns();
    if (results == null) {
      throw Invariant.broken("a continuous aggregate without columns");
    }
    session.authorize(plan);
    return NewColumns.of(
        NewColumns.nextNumber(session, table), definition.name(), results.getLast());
  }

  private void apply(ContinuousAggregate before, AggregateQuery query, ColumnEntry column) {
    TableEntry table =
        before
            .table()
            .with(joined(before.table().columns(), column), column.number(), List.of())
            .nextVersion();
    String bucket = before.bucket().name();
    List<ColumnEntry> shown = joined(before.view().columns(), column);
    String sql =
        AggregateSql.view(
            query,
            table,
            before.id(),
            shown.stream().map(ColumnEntry::name).toList(),
            bucket,
            before.entry().isMaterializedOnly());
    session.put(table);
    ContinuousAggregateEntry entry = before.entry();
    session.apply(
        new CatalogChange(session.catalog())
            .put(with(entry.oid(), shown, sql))
            .put(
                with(
                    entry.partialViewOid(),
                    AggregateSql.kept(table, before.hiddenBucket()),
                    AggregateSql.partial(query, before.hiddenBucket())))
            .put(with(entry.directViewOid(), shown, Deparser.query(query.direct()))));
  }

  private ViewEntry with(int viewOid, List<ColumnEntry> columns, String sql) {
    if (session.catalog().relation(viewOid) instanceof ViewEntry view) {
      String stored = session.planner().storedQuery(ViewText.parse(sql), session.planning());
      return view.with(numbered(columns), stored);
    }
    throw Invariant.broken("a continuous aggregate in pieces: " + viewOid);
  }

  /** Columns as a view has them: numbered by their places. */
  private static List<ColumnEntry> numbered(List<ColumnEntry> columns) {
    return IntStream.range(0, columns.size())
        .mapToObj(i -> columns.get(i).withNumber(i + 1))
        .toList();
  }

  private static List<ColumnEntry> joined(List<ColumnEntry> columns, ColumnEntry column) {
    var all = new ArrayList<>(columns);
    all.add(column);
    return all;
  }
}
