package org.orrery.sql.bind.write;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.OrreryException;
import org.orrery.sql.catalog.TriggerEntry.Event;
import org.orrery.sql.parser.ast.AssignmentTarget;
import org.orrery.sql.parser.ast.DeleteStatement;
import org.orrery.sql.parser.ast.Expression;
import org.orrery.sql.parser.ast.InsertStatement;
import org.orrery.sql.parser.ast.MergeStatement;
import org.orrery.sql.parser.ast.PreparableStatement;
import org.orrery.sql.parser.ast.QualifiedName;
import org.orrery.sql.parser.ast.QueryBody;
import org.orrery.sql.parser.ast.SelectStatement;
import org.orrery.sql.parser.ast.Statement;
import org.orrery.sql.parser.ast.TableRef;
import org.orrery.sql.parser.ast.TargetItem;
import org.orrery.sql.parser.ast.UpdateStatement;
import org.orrery.sql.parser.ast.UtilityStatement;
import org.orrery.sql.parser.ast.WithClause;
import org.orrery.sql.parser.deparse.Deparser;
import org.orrery.sql.parser.deparse.Layout;
import org.orrery.sql.parser.deparse.NamesInQuery;

/**
 * What rules need to know of the syntax trees of statements, and how they join them with OLD and
 * NEW.
 */
public final class RuleActions {

  private static final int NOWHERE = OrreryException.NO_POSITION;

  private RuleActions() {}

  /** The event that a statement is; null for queries and MERGE. */
  static @Nullable Event event(Statement statement) {
    return switch (statement) {
      case InsertStatement _ -> Event.INSERT;
      case UpdateStatement _ -> Event.UPDATE;
      case DeleteStatement _ -> Event.DELETE;
      default -> null;
    };
  }

  /** The relation that a statement writes; null for queries. */
  public static TableRef.@Nullable Relation target(Statement statement) {
    return switch (statement) {
      case InsertStatement insert -> {
        String alias = insert.alias();
        yield new TableRef.Relation(
            insert.table(),
            false,
            alias == null ? null : new TableRef.Alias(alias, List.of(), NOWHERE),
            null,
            insert.table().position());
      }
      case UpdateStatement update -> update.table();
      case DeleteStatement delete -> delete.table();
      case MergeStatement merge -> merge.table();
      default -> null;
    };
  }

  public static List<TargetItem> returning(Statement statement) {
    return switch (statement) {
      case InsertStatement insert -> insert.returning();
      case UpdateStatement update -> update.returning();
      case DeleteStatement delete -> delete.returning();
      default -> List.of();
    };
  }

  public static @Nullable WithClause with(Statement statement) {
    return switch (statement) {
      case InsertStatement insert -> insert.with();
      case UpdateStatement update -> update.with();
      case DeleteStatement delete -> delete.with();
      case SelectStatement query -> query.with();
      default -> null;
    };
  }

  /** Whether an UPDATE or DELETE takes all rows of its table, and joins them with nothing. */
  static boolean isUnconditional(Statement statement) {
    return (statement instanceof UpdateStatement update
            && update.where() == null
            && update.from().isEmpty())
        || (statement instanceof DeleteStatement delete
            && delete.where() == null
            && delete.using().isEmpty());
  }

  /** Whether RETURNING has a star for all items. */
  static boolean returnsAll(Statement statement) {
    return returning(statement).stream()
        .anyMatch(
            each ->
                each.expression() instanceof Expression.ColumnRef column
                    && column.names().isEmpty());
  }

  /** Which of OLD and NEW a statement names. */
  public static Set<String> rowsNamed(Statement statement) {
    var named = new HashSet<String>();
    columnsNamed(statement).forEach(names -> named.add(names.getFirst()));
    named.retainAll(Set.of(RuleRows.OLD, RuleRows.NEW));
    return named;
  }

  /**
   * The names that an action and its rule's condition may read from NEW. The name NEW itself stands
   * for the whole row.
   */
  static Set<String> readFromNew(Statement action, @Nullable Expression condition) {
    var references = new ArrayList<>(columnsNamed(action));
    references.removeIf(names -> !names.getFirst().equals(RuleRows.NEW));
    Set<String> read = ofNew(references);
    if (condition != null) {
      read.addAll(readFromNew(condition));
    }
    return read;
  }

  /** The same for a condition alone, which need not qualify the columns of NEW. */
  static Set<String> readFromNew(Expression condition) {
    return ofNew(columnsNamed(SelectStatement.of(condition)));
  }

  private static Set<String> ofNew(List<List<String>> references) {
    var read = new HashSet<String>();
    for (List<String> names : references) {
      if (names.size() == 1) {
        read.add(names.getFirst());
      } else if (names.getFirst().equals(RuleRows.NEW)) {
        read.add(names.get(1));
      }
    }
    return read;
  }

  /** The parts of each name by which a statement refers to a column or a row. */
  private static List<List<String>> columnsNamed(Statement statement) {
    var named = new ArrayList<List<String>>();
    String _ =
        Deparser.statement(
            statement,
            new NamesInQuery() {
              @Override
              public Expression.ColumnRef column(Expression.ColumnRef written) {
                if (!written.names().isEmpty()) {
                  named.add(written.names());
                }
                return written;
              }
            },
            Layout.ONE_LINE);
    return named;
  }

  /** A name in FROM that no user writes; {@code Analysis.ruleRows} says what it reads. */
  public static TableRef.Relation newRowsReference() {
    return new TableRef.Relation(
        new QualifiedName(List.of("*RULE*"), NOWHERE), false, null, null, NOWHERE);
  }

  static PreparableStatement withReturning(
      PreparableStatement statement, List<TargetItem> returning) {
    return switch (statement) {
      case InsertStatement i ->
          new InsertStatement(
              i.with(),
              i.table(),
              i.alias(),
              i.columns(),
              i.overriding(),
              i.source(),
              i.onConflict(),
              returning,
              i.position());
      case UpdateStatement u ->
          new UpdateStatement(
              u.with(), u.table(), u.assignments(), u.from(), u.where(), returning, u.position());
      case DeleteStatement d ->
          new DeleteStatement(d.with(), d.table(), d.using(), d.where(), returning, d.position());
      default -> statement;
    };
  }

  /**
   * An action with OLD and NEW in its FROM. An INSERT of several rows of VALUES becomes an INSERT
   * for each of them; NOTIFY becomes a query that runs once.
   *
   * @param rows stands for OLD and NEW; null when the action is not joined with them
   * @param columns the names of the columns of the relation that the action writes
   */
  public static List<PreparableStatement> joined(
      Statement action, @Nullable TableRef rows, Supplier<List<String>> columns) {
    if (action instanceof UtilityStatement.Notify notify) {
      List<Expression> arguments =
          Stream.of(notify.channel(), Objects.requireNonNullElse(notify.payload(), ""))
              .<Expression>map(text -> new Expression.StringLiteral(text, NOWHERE))
              .toList();
      return List.of(
          SelectStatement.of(
              Expression.FunctionCall.of(
                  List.of("pg_catalog", "pg_notify"), arguments, notify.position())));
    }
    if (rows == null) {
      return List.of((PreparableStatement) action);
    }
    return switch (action) {
      case UpdateStatement u ->
          List.of(
              new UpdateStatement(
                  u.with(),
                  u.table(),
                  u.assignments(),
                  before(rows, u.from()),
                  u.where(),
                  u.returning(),
                  u.position()));
      case DeleteStatement d ->
          List.of(
              new DeleteStatement(
                  d.with(),
                  d.table(),
                  before(rows, d.using()),
                  d.where(),
                  d.returning(),
                  d.position()));
      case InsertStatement insert -> inserts(insert, rows, columns);
      default -> List.of(query((SelectStatement) action, rows));
    };
  }

  private static List<TableRef> before(TableRef rows, List<TableRef> from) {
    return Stream.concat(Stream.of(rows), from.stream().map(RuleActions::seeingRows)).toList();
  }

  /** Subqueries in FROM see OLD and NEW without saying LATERAL. */
  private static TableRef seeingRows(TableRef item) {
    return switch (item) {
      case TableRef.Subquery inner when !inner.lateral() && !rowsNamed(inner.query()).isEmpty() ->
          new TableRef.Subquery(inner.query(), true, inner.alias(), inner.position());
      case TableRef.Join j ->
          new TableRef.Join(
              j.type(),
              j.natural(),
              seeingRows(j.left()),
              seeingRows(j.right()),
              j.using(),
              j.usingAlias(),
              j.condition(),
              j.alias(),
              j.position());
      default -> item;
    };
  }

  private static SelectStatement query(SelectStatement query, TableRef rows) {
    if (query.body() instanceof QueryBody.Select s) {
      var body =
          new QueryBody.Select(
              s.distinct(),
              s.targets(),
              s.into(),
              before(rows, s.from()),
              s.where(),
              s.groupBy(),
              s.having(),
              s.windows(),
              s.position());
      return new SelectStatement(
          query.with(),
          body,
          query.orderBy(),
          query.limit(),
          query.withTies(),
          query.offset(),
          query.locking(),
          query.position());
    }
    var all = new TargetItem(new Expression.ColumnRef(List.of(), true, NOWHERE), null, NOWHERE);
    var inner =
        new TableRef.Subquery(
            query, false, new TableRef.Alias("*SELECT*", List.of(), NOWHERE), NOWHERE);
    return SelectStatement.of(
        QueryBody.Select.of(List.of(all), before(rows, List.of(inner)), null, NOWHERE));
  }

  private static List<PreparableStatement> inserts(
      InsertStatement insert, TableRef rows, Supplier<List<String>> names) {
    SelectStatement source = insert.source();
    if (source == null) {
      return List.of(ofValues(insert, List.of(), rows, names));
    }
    return source.isBare() && source.body() instanceof QueryBody.Values values
        ? values.rows().stream().map(row -> ofValues(insert, row, rows, names)).toList()
        : List.of(with(insert, insert.columns(), query(source, rows)));
  }

  /** A query cannot say DEFAULT, so columns with that value are left out. */
  private static PreparableStatement ofValues(
      InsertStatement insert, List<Expression> row, TableRef rows, Supplier<List<String>> names) {
    var columns = new ArrayList<>(insert.columns());
    if (columns.isEmpty() && row.stream().anyMatch(Expression.SetToDefault.class::isInstance)) {
      names.get().stream()
          .limit(row.size())
          .forEach(name -> columns.add(new AssignmentTarget(name, List.of(), NOWHERE)));
    }
    var targets = new ArrayList<TargetItem>();
    for (Expression value : row) {
      if (value instanceof Expression.SetToDefault && targets.size() < columns.size()) {
        columns.remove(targets.size());
      } else {
        targets.add(new TargetItem(value, null, value.position()));
      }
    }
    return with(
        insert,
        columns,
        SelectStatement.of(QueryBody.Select.of(targets, List.of(rows), null, NOWHERE)));
  }

  private static InsertStatement with(
      InsertStatement i, List<AssignmentTarget> columns, SelectStatement source) {
    return new InsertStatement(
        i.with(),
        i.table(),
        i.alias(),
        columns,
        i.overriding(),
        source,
        i.onConflict(),
        i.returning(),
        i.position());
  }
}
