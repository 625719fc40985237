package org.orrery.sql.bind.write;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Set;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.core.CorrelationId;
import org.apache.calcite.rex.RexInputRef;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.sql.fun.SqlStdOperatorTable;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.data.type.BuiltinTypes;
import org.orrery.data.type.SqlType;
import org.orrery.sql.algebra.BarrierRel;
import org.orrery.sql.algebra.SubqueryFinder;
import org.orrery.sql.bind.analysis.Analysis;
import org.orrery.sql.bind.analysis.Bound;
import org.orrery.sql.bind.analysis.CatalogExpressions;
import org.orrery.sql.bind.analysis.Clause;
import org.orrery.sql.bind.analysis.DomainRules;
import org.orrery.sql.bind.analysis.InternalFunction;
import org.orrery.sql.bind.analysis.Namespace.Column;
import org.orrery.sql.bind.analysis.Namespace.Item;
import org.orrery.sql.bind.analysis.Relations;
import org.orrery.sql.bind.analysis.Scope;
import org.orrery.sql.bind.analysis.Target;
import org.orrery.sql.bind.expression.ExpressionBinder;
import org.orrery.sql.bind.query.CheckedRows;
import org.orrery.sql.bind.query.FromBinder;
import org.orrery.sql.bind.query.RelationBinder;
import org.orrery.sql.bind.query.TargetList;
import org.orrery.sql.catalog.ColumnEntry;
import org.orrery.sql.catalog.ColumnErrors;
import org.orrery.sql.catalog.Relation;
import org.orrery.sql.catalog.SequenceEntry;
import org.orrery.sql.catalog.ViewEntry;
import org.orrery.sql.exec.plan.TableTarget;
import org.orrery.sql.function.ScalarKernel;
import org.orrery.sql.parser.ast.AssignmentTarget;
import org.orrery.sql.parser.ast.Expression;
import org.orrery.sql.parser.ast.QueryBody;
import org.orrery.sql.parser.ast.SelectStatement;
import org.orrery.sql.parser.ast.TableRef;
import org.orrery.sql.pgcatalog.text.UpdatableViews;
import org.orrery.sql.pgcatalog.text.ViewText;
import org.orrery.sql.plan.RowExpressions;
import org.orrery.sql.privilege.Privilege;

/**
 * A view that is written by writing the one table that it reads. It gives names and a condition to
 * the table's rows.
 */
public final class ViewTarget {

  private final Analysis analysis;
  private final ViewEntry view;
  private final QueryBody.Select query;
  private final TableRef.Relation from;

  /** What the view reads: a table, or a view that is written by writing one. */
  private final Relation base;

  private final @Nullable ViewTarget below;

  private ViewTarget(
      Analysis analysis,
      ViewEntry view,
      QueryBody.Select query,
      TableRef.Relation from,
      Relation base,
      @Nullable ViewTarget below) {
    this.analysis = analysis;
    this.view = view;
    this.query = query;
    this.from = from;
    this.base = base;
    this.below = below;
  }

  /**
   * The table behind a view.
   *
   * @param verb {@code insert into}, {@code update}, … for errors
   * @throws OrreryException {@code 55000} when there is not exactly one
   */
  static ViewTarget of(Analysis analysis, ViewEntry view, String verb) {
    return of(analysis, view, verb, true);
  }

  private static ViewTarget of(
      Analysis analysis, ViewEntry view, String verb, boolean withViewsBelow) {
    SelectStatement statement = ViewText.parse(view.sql());
    String flaw = UpdatableViews.flaw(analysis.catalog, statement);
    if (flaw != null) {
      throw refused(view, verb, flaw);
    }
    var query = (QueryBody.Select) statement.body();
    var from = (TableRef.Relation) query.from().getFirst();
    Relation base =
        analysis.accesses.inside(view, () -> new RelationBinder(analysis).find(from.name()));
    if (base instanceof SequenceEntry || analysis.catalog.materializedView(base.oid()) != null) {
      throw refused(view, verb, UpdatableViews.NO_SINGLE_TABLE + " not automatically updatable.");
    }
    ViewTarget below =
        withViewsBelow
                && base instanceof ViewEntry inner
                && !TargetLookup.hasInstead(analysis, inner, verb)
            ? analysis.sharedViews.inside(view, () -> of(analysis, inner, verb))
            : null;
    var target = new ViewTarget(analysis, view, query, from, base, below);
    target.checkColumns(verb);
    return target;
  }

  static OrreryException refused(ViewEntry view, String verb, String detail) {
    String event = verb.substring(0, 6).toUpperCase(Locale.ROOT);
    return OrreryException.of(
            SqlState.OBJECT_NOT_IN_PREREQUISITE_STATE, "cannot %s view \"%s\"", verb, view.name())
        .withDetail(detail)
        .withHint(
            "To enable %s the view, provide an INSTEAD OF %s trigger or an unconditional ON %s DO"
                    .formatted(
                        switch (event) {
                          case "INSERT" -> "inserting into";
                          case "DELETE" -> "deleting from";
                          default -> "updating";
                        },
                        event,
                        event)
                + " INSTEAD rule.");
  }

  /** Aggregates and the like are found when the select list is bound for a write. */
  private void checkColumns(String verb) {
    try {
      List<Target> _ = targets(scope(new RelationBinder(analysis).scan(table(), false)));
    } catch (OrreryException e) {
      String what =
          switch (e.state()) {
            case GROUPING_ERROR -> "aggregate functions";
            case WINDOWING_ERROR -> "window functions";
            case FEATURE_NOT_SUPPORTED -> "set-returning functions";
            default -> throw e;
          };
      throw refused(view, verb, "Views that return " + what + " are not automatically updatable.");
    }
    if (!verb.startsWith("delete")
        && IntStream.range(0, view.columns().size()).allMatch(i -> place(i) < 0)) {
      throw refused(
          view, verb, "Views that have no updatable columns are not automatically updatable.");
    }
  }

  /** The owner of each view needs on what the view reads what the statement does with the view. */
  void needs(Privilege privilege) {
    analysis.accesses.inside(
        view,
        () -> {
          analysis.accesses.needs(base, privilege);
          return base;
        });
    if (below != null) {
      below.needs(privilege);
    }
  }

  /**
   * Notes a privilege that a column of the view needs.
   *
   * @param number its attribute number
   */
  void needs(int number, Privilege privilege) {
    RelNode rows = new RelationBinder(analysis).scan(table(), false);
    List<Target> targets = analysis.accesses.quietly(() -> targets(scope(rows, true)));
    for (int i = 0; i < targets.size(); i++) {
      if (view.columns().get(i).number() == number) {
        int source = targets.get(i).columnNumber();
        analysis.accesses.inside(
            view,
            () -> {
              analysis.accesses.needs(base.oid(), source, privilege);
              return base;
            });
        if (below != null) {
          below.needs(source, privilege);
        }
      }
    }
  }

  /**
   * The statement reads the view: its owner must be able to read all that the view's query does.
   */
  void reads() {
    needs(Privilege.SELECT);
    RelNode rows = new RelationBinder(analysis).scan(table(), false);
    Scope scope = scope(rows, true);
    List<Target> _ = targets(scope);
    Expression where = query.where();
    if (where != null) {
      RexNode _ = bound(() -> condition(scope, where));
    }
    if (below != null) {
      below.reads();
    }
  }

  /** The table that is written, a chunk, or a view whose triggers write. */
  Relation table() {
    return below == null ? base : below.table();
  }

  /** The view that reads the table itself, in whose owner's name it is written. */
  ViewEntry lowest() {
    return below == null ? view : below.lowest();
  }

  /** The view. */
  ViewEntry view() {
    return view;
  }

  private <T> T bound(Supplier<T> binding) {
    return analysis.accesses.inside(view, () -> CatalogExpressions.ofCatalog(analysis, binding));
  }

  /** The names that the view's query has for rows that begin with the table's columns. */
  private Scope scope(RelNode rows) {
    return scope(rows, false);
  }

  /**
   * The view's scope. A role that only writes the table by these names needs no right to read it.
   */
  private Scope scope(RelNode rows, boolean isRead) {
    return scope(rows, isRead, UnaryOperator.identity());
  }

  private Scope scope(RelNode rows, boolean isRead, UnaryOperator<Item> placed) {
    Scope scope = Scope.inside(analysis, null);
    var relations = new RelationBinder(analysis);
    Item item =
        relations.named(
            from,
            base,
            name ->
                below == null
                    ? withSystemColumns(placed.apply(relations.item(base, rows, name, null, null)))
                    : below.item(rows, name, null, null, placed));
    scope.setItems(List.of(isRead ? item : item.withoutOrigin()), rows.getRowType());
    return scope;
  }

  /** The view's query may name system columns that the rows of a write do not have. */
  private Item withSystemColumns(Item item) {
    Item named =
        item.rowName() == null
            ? item.withNames(item.chunk(), unavailable("ctid", BuiltinTypes.INT8))
            : item;
    return named.writer() == null ? named.withWriter(unavailable("xmin", BuiltinTypes.XID)) : named;
  }

  private RexNode unavailable(String column, SqlType type) {
    ScalarKernel failure =
        (_, _, _, _, _) -> {
          throw OrreryException.notSupported("system column \"%s\" is not supported here", column);
        };
    return analysis.accesses.quietly(
        () ->
            analysis.call(
                InternalFunction.UNAVAILABLE.of(List.of(), type, failure), type, List.of()));
  }

  /** The default of one of the view's own columns, or of its domain. */
  @Nullable String ownDefaultOf(String column) {
    return DomainRules.defaultOf(analysis.catalog, Objects.requireNonNull(view.column(column)));
  }

  /** Whether the table is read without its children. */
  boolean isOnly() {
    return below == null ? from.only() : below.isOnly();
  }

  private List<Target> targets(Scope scope) {
    return bound(
        () -> TargetList.bind(ExpressionBinder.plain(scope, Clause.RETURNING), query.targets()));
  }

  /**
   * The view's columns over rows that begin with the table's columns.
   *
   * @param placed gives the table its system columns, which the view's query may name
   */
  Item item(
      RelNode rows,
      String name,
      @Nullable String schema,
      TableRef.@Nullable Alias alias,
      UnaryOperator<Item> placed) {
    Scope scope = scope(rows, false, placed);
    List<Target> targets = targets(scope);
    Set<CorrelationId> variables = scope.takeCorrelations();
    var columns = new ArrayList<Column>();
    for (int i = 0; i < view.columns().size(); i++) {
      ColumnEntry column = view.columns().get(i);
      Bound.Value value = analysis.coercion.value(targets.get(i).value());
      if (SubqueryFinder.hasSubquery(value.rex())) {
        analysis.rowVariables.put(value.rex(), variables);
      }
      columns.add(
          new Column(
                  column.name(),
                  value.rex(),
                  column.type(),
                  column.typmod(),
                  view.oid(),
                  column.number())
              .withCollation(analysis.collations.declared(column.collationOid())));
    }
    return new Item(name, schema, view, FromBinder.renamed(name, columns, alias), true, true);
  }

  /** The table's rows that the view shows. */
  RelNode filtered(RelNode rows) {
    RelNode shown = below == null ? rows : below.filtered(rows);
    Expression where = query.where();
    if (where == null) {
      return shown;
    }
    Scope scope = scope(rows);
    RexNode condition = bound(() -> condition(scope, where));
    RelNode filtered = Relations.filter(shown, condition, scope.takeCorrelations());
    return view.isBarrier() ? new BarrierRel(filtered) : filtered;
  }

  private static RexNode condition(Scope scope, Expression where) {
    return ExpressionBinder.plain(scope, Clause.WHERE).condition(where, "WHERE");
  }

  /**
   * The default that the uppermost view has for a column of the table; null for none. The domain of
   * a view's column comes before the default of a view below.
   */
  @Nullable String defaultOf(int place) {
    String inner = below == null ? null : below.defaultOf(place);
    for (int i = 0; i < view.columns().size(); i++) {
      ColumnEntry column = view.columns().get(i);
      String sql =
          inner == null ? column.defaultSql() : DomainRules.defaultOf(analysis.catalog, column);
      if (sql != null && place(i) == place) {
        return sql;
      }
    }
    return inner;
  }

  /** Attribute number of the column of a name, which there is. */
  int numberOf(String name) {
    int column = view.columns().stream().map(ColumnEntry::name).toList().indexOf(name);
    return view.columns().get(column).number();
  }

  /** Place of a column's value in the table's row; -1 for one that is computed. */
  private int place(int column) {
    RelNode rows = new RelationBinder(analysis).scan(table(), false);
    List<Target> targets = targets(scope(rows));
    return targets.get(column).value() instanceof Bound.Value value
            && value.rex() instanceof RexInputRef reference
        ? reference.getIndex()
        : -1;
  }

  /**
   * Places of all columns in the table's row, for an INSERT that names none; {@code -i - 1} for
   * column {@code i} when it is computed.
   */
  List<Integer> places() {
    var places = new ArrayList<Integer>();
    for (int i = 0; i < view.columns().size(); i++) {
      int place = place(i);
      places.add(place < 0 ? -i - 1 : place);
    }
    return places;
  }

  /**
   * The table's column that is written by a name.
   *
   * @throws OrreryException {@code 42703}, or {@code 0A000} for a computed one
   */
  int column(AssignmentTarget target, String verb) {
    for (int i = 0; i < view.columns().size(); i++) {
      if (view.columns().get(i).name().equals(target.column())) {
        int place = place(i);
        if (place < 0) {
          throw computed(target.column(), verb);
        }
        return place;
      }
    }
    throw ColumnErrors.undefined(target.column(), view.name()).at(target.position());
  }

  /** Refuses to write a computed column, as {@link #places} names it. */
  OrreryException computed(int place) {
    return computed(view.columns().get(-place - 1).name(), "insert into");
  }

  private OrreryException computed(String column, String verb) {
    int index = view.columns().stream().map(ColumnEntry::name).toList().indexOf(column);
    Expression expression = query.targets().get(index).expression();
    String read =
        expression instanceof Expression.ColumnRef reference ? reference.names().getLast() : null;
    int number = UpdatableViews.columnRead(from, base, expression);
    if (below != null && number > 0) {
      return below.computed(base.columns().get(number - 1).name(), verb);
    }
    String what =
        read == null
            ? "are not columns of their base relation"
            : Scope.SYSTEM_COLUMNS.contains(read)
                ? "refer to system columns"
                : "return whole-row references";
    return OrreryException.notSupported(
            "cannot %s column \"%s\" of view \"%s\"", verb, column, view.name())
        .withDetail("View columns that " + what + " are not updatable.");
  }

  /** What rows written through the view meet. */
  List<TableTarget.Check> checks() {
    return checks(false);
  }

  private List<TableTarget.Check> checks(boolean isCascaded) {
    boolean isAll = isCascaded || view.checkOption() == 'c';
    var checks =
        new ArrayList<>(below == null ? List.<TableTarget.Check>of() : below.checks(isAll));
    Expression where = query.where();
    if (where != null && (isAll || view.checkOption() != ViewEntry.UNCHECKED)) {
      CheckedRows checked = CheckedRows.of(analysis, table());
      RelNode rows = checked.rows();
      Scope scope = scope(rows, false, checked::placed);
      RexNode isTrue =
          analysis.rex.makeCall(SqlStdOperatorTable.IS_TRUE, bound(() -> condition(scope, where)));
      checks.add(
          TableTarget.Check.ofView(
              view.name(),
              RowExpressions.lower(
                  rows, isTrue, scope.takeCorrelations(), i -> i, analysis.catalog)));
    }
    return checks;
  }

  /** Fails unless the view's own query allows writing, whatever the views below it allow. */
  static void checkOwnQuery(Analysis analysis, ViewEntry view) {
    ViewTarget _ = of(analysis, view, "update", false);
  }

  /** {@code 0A000} when WITH CHECK OPTION is of a view that cannot be written. */
  public static void checkWritable(ViewEntry view, Analysis analysis) {
    try {
      checkOwnQuery(analysis, view);
    } catch (OrreryException e) {
      if (e.state() != SqlState.OBJECT_NOT_IN_PREREQUISITE_STATE) {
        throw e;
      }
      throw OrreryException.notSupported(
              "WITH CHECK OPTION is supported only on automatically updatable views")
          .withHint(String.valueOf(e.detail()));
    }
  }
}
