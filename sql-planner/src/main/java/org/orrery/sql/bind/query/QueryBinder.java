package org.orrery.sql.bind.query;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Deque;
import java.util.List;
import java.util.Set;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.logical.LogicalIntersect;
import org.apache.calcite.rel.logical.LogicalMinus;
import org.apache.calcite.rel.logical.LogicalUnion;
import org.apache.calcite.rex.RexNode;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.data.type.BuiltinTypes;
import org.orrery.sql.bind.analysis.AggregateCalls;
import org.orrery.sql.bind.analysis.Analysis;
import org.orrery.sql.bind.analysis.Bound;
import org.orrery.sql.bind.analysis.BoundQuery;
import org.orrery.sql.bind.analysis.Clause;
import org.orrery.sql.bind.analysis.Composites;
import org.orrery.sql.bind.analysis.DerivedCollation;
import org.orrery.sql.bind.analysis.OperatorResolver;
import org.orrery.sql.bind.analysis.RecordKeys;
import org.orrery.sql.bind.analysis.Recursion;
import org.orrery.sql.bind.analysis.Relations;
import org.orrery.sql.bind.analysis.RowLocking;
import org.orrery.sql.bind.analysis.Scope;
import org.orrery.sql.bind.analysis.Target;
import org.orrery.sql.bind.analysis.UnionTypes;
import org.orrery.sql.bind.expression.ExpressionBinder;
import org.orrery.sql.bind.expression.Positions;
import org.orrery.sql.bind.expression.SetCalls;
import org.orrery.sql.bind.expression.SortDirections;
import org.orrery.sql.function.FunctionDef.OutputColumn;
import org.orrery.sql.parser.ast.Expression;
import org.orrery.sql.parser.ast.QueryBody;
import org.orrery.sql.parser.ast.SelectStatement;
import org.orrery.sql.parser.ast.SortItem;
import org.orrery.sql.parser.ast.TableRef;
import org.orrery.sql.parser.ast.TargetItem;
import org.orrery.sql.parser.ast.WithClause;

/** Binds queries: WITH, VALUES, set operations, ORDER BY and LIMIT around SELECT. */
public final class QueryBinder {

  private final Analysis analysis;

  public QueryBinder(Analysis analysis) {
    this.analysis = analysis;
  }

  /** Binds a query inside {@code outer}, which is null for a statement of its own. */
  public QueryDraft bind(SelectStatement statement, @Nullable Scope outer) {
    switch (statement.body()) {
      case QueryBody.Select _ -> {}
      case QueryBody.Values _ -> RowLocking.refuse(statement.locking(), "VALUES");
      case QueryBody.SetOperation _, QueryBody.Nested _ ->
          RowLocking.refuse(statement.locking(), "UNION/INTERSECT/EXCEPT");
    }
    Scope scope = Scope.inside(analysis, outer);
    WithClause with = statement.with();
    if (with == null) {
      return withinWith(statement, scope);
    }
    var tables = new WithBinder(analysis, scope);
    tables.bind(with);
    QueryDraft draft = withinWith(statement, scope);
    Set<String> unsettled = tables.unsettled();
    if (!unsettled.isEmpty()) {
      // Only now are the readers known. They are bound again, to read rows that are kept.
      scope = Scope.inside(analysis, outer);
      tables = new WithBinder(analysis, scope, unsettled);
      tables.bind(with);
      draft = withinWith(statement, scope);
      draft.surround(tables::around);
    }
    return draft;
  }

  /** Binds all of a query but its WITH, which the scope knows. */
  private QueryDraft withinWith(SelectStatement statement, Scope scope) {
    QueryDraft draft =
        switch (statement.body()) {
          case QueryBody.Select select ->
              new SelectBinder(scope, select, statement.orderBy(), statement.locking()).bind();
          case QueryBody.Nested nested when statement.orderBy().isEmpty() ->
              QueryDraft.of(analysis, bind(nested.query(), scope).finish());
          case QueryBody.Values values
              when !statement.orderBy().stream().allMatch(QueryBinder::isOutputColumn) ->
              new SelectBinder(scope, selectAll(values), statement.orderBy(), List.of()).bind();
          case QueryBody.Values _, QueryBody.SetOperation _, QueryBody.Nested _ ->
              sorted(body(statement.body(), scope), statement.orderBy(), scope);
        };
    limit(statement, draft, scope);
    return draft;
  }

  private static boolean isOutputColumn(SortItem item) {
    return item.expression() instanceof Expression.IntegerLiteral
        || (item.expression() instanceof Expression.ColumnRef column && column.names().size() == 1);
  }

  /** {@code SELECT * FROM (values)}, which can be sorted by expressions. */
  private static QueryBody.Select selectAll(QueryBody.Values values) {
    int position = values.position();
    var star = new TargetItem(new Expression.ColumnRef(List.of(), true, position), null, position);
    var alias = new TableRef.Alias("*VALUES*", List.of(), position);
    return QueryBody.Select.of(
        List.of(star),
        List.of(new TableRef.Subquery(SelectStatement.of(values), false, alias, position)),
        null,
        position);
  }

  /** A query whose body is a UNION of two operands that are bound already. */
  QueryDraft union(
      SelectStatement statement,
      QueryBody.SetOperation union,
      QueryDraft left,
      QueryDraft right,
      Scope scope) {
    RowLocking.refuse(statement.locking(), "UNION/INTERSECT/EXCEPT");
    QueryDraft draft = sorted(setOperation(union, left, right, true), statement.orderBy(), scope);
    limit(statement, draft, scope);
    return draft;
  }

  /** Refuses FOR UPDATE in the operands of a set operation. */
  static void refuseLocks(QueryBody.SetOperation operation) {
    for (QueryBody operand : List.of(operation.left(), operation.right())) {
      if (operand instanceof QueryBody.Nested nested) {
        RowLocking.refuse(nested.query().locking(), "UNION/INTERSECT/EXCEPT");
      }
    }
  }

  /** An operand of a set operation, or VALUES. */
  QueryDraft body(QueryBody body, Scope scope) {
    return switch (body) {
      case QueryBody.Select select ->
          new SelectBinder(Scope.inside(analysis, scope), select, List.of(), List.of()).bind();
      case QueryBody.Values values -> new ValuesBinder(analysis, values, scope).bind();
      case QueryBody.SetOperation operation -> setOperation(operation, scope);
      case QueryBody.Nested nested -> bind(nested.query(), scope);
    };
  }

  /** ORDER BY of a set operation or VALUES: output columns only. */
  private QueryDraft sorted(QueryDraft body, List<SortItem> orderBy, Scope outer) {
    if (orderBy.isEmpty()) {
      return body;
    }
    BoundQuery query = body.finish();
    QueryDraft draft = QueryDraft.of(analysis, query);
    Scope scope = Scope.inside(analysis, outer);
    scope.setItems(List.of(FromBinder.item(null, query.columns(), null)), query.rel().getRowType());
    var targets = new ArrayList<>(draft.columns());
    var binder =
        new SortBinder(
            new ExpressionBinder(
                scope, Clause.ORDER_BY, new AggregateCalls(analysis), new SetCalls()),
            targets,
            targets.size());
    for (SortItem item : orderBy) {
      int column = binder.find(item.expression());
      if (column >= draft.columns().size()) {
        throw notAnOutputColumn(item.expression());
      }
      draft.sortBy(
          column, SortDirections.of(analysis, item, draft.columns().get(column).value().type()));
    }
    return draft;
  }

  private static OrreryException notAnOutputColumn(Expression expression) {
    return OrreryException.notSupported("invalid UNION/INTERSECT/EXCEPT ORDER BY clause")
        .withDetail("Only result column names can be used, not expressions or functions.")
        .withHint(
            "Add the expression/function to every SELECT, or move the UNION into a FROM clause.")
        .at(Positions.start(expression));
  }

  private void limit(SelectStatement statement, QueryDraft draft, Scope scope) {
    if (statement.withTies() && statement.limit() instanceof Expression.NullLiteral) {
      throw OrreryException.of(
          SqlState.INVALID_ROW_COUNT_IN_LIMIT_CLAUSE,
          "row count cannot be null in FETCH FIRST ... WITH TIES clause");
    }
    if (statement.withTies()
        && statement.locking().stream()
            .anyMatch(each -> each.lockWait() == SelectStatement.LockWait.SKIP_LOCKED)) {
      throw OrreryException.of(
          SqlState.SYNTAX_ERROR, "SKIP LOCKED and WITH TIES options cannot be used together");
    }
    RexNode offset = count(statement.offset(), Clause.OFFSET, scope);
    RexNode fetch = count(statement.limit(), Clause.LIMIT, scope);
    draft.limit(offset, fetch, statement.withTies());
  }

  private @Nullable RexNode count(@Nullable Expression expression, Clause clause, Scope scope) {
    if (expression == null) {
      return null;
    }
    Bound value =
        scope.withoutRows(
            clause.label(), () -> ExpressionBinder.plain(scope, clause).bind(expression));
    return analysis.fold(analysis.coercion.required(value, BuiltinTypes.INT8, clause.label()));
  }

  /** Binds a chain of operations from its first operand on, so that its length takes no stack. */
  private QueryDraft setOperation(QueryBody.SetOperation last, Scope scope) {
    Deque<QueryBody.SetOperation> chain = new ArrayDeque<>();
    QueryBody first = last;
    while (first instanceof QueryBody.SetOperation operation) {
      chain.push(operation);
      first = operation.left();
    }
    QueryBody leftmost = first;
    QueryDraft left = analysis.within(enclosureOfLeft(chain), () -> body(leftmost, scope));
    while (!chain.isEmpty()) {
      QueryBody.SetOperation operation = chain.pop();
      QueryBody.SetOperation next = chain.peek();
      boolean goesOn = next != null && isOneUnion(operation, next);
      refuseLocks(operation);
      Recursion.Enclosure enclosure =
          operation.operator() == QueryBody.SetOperator.EXCEPT
              ? Recursion.Enclosure.EXCEPT
              : enclosureOfLeft(List.of(operation));
      left =
          setOperation(
              operation,
              left,
              analysis.within(enclosure, () -> body(operation.right(), scope)),
              !goesOn);
    }
    return left;
  }

  /** What keeps a recursive query from reading itself in the left operand of some operations. */
  private static Recursion.@Nullable Enclosure enclosureOfLeft(
      Collection<QueryBody.SetOperation> operations) {
    for (QueryBody.SetOperation each : operations) {
      if (each.all() && each.operator() != QueryBody.SetOperator.UNION) {
        return Recursion.Enclosure.valueOf(each.operator().name());
      }
    }
    return null;
  }

  /** Whether two unions in a row give the same rows as one of all their operands. */
  private static boolean isOneUnion(QueryBody.SetOperation inner, QueryBody.SetOperation outer) {
    return inner.operator() == QueryBody.SetOperator.UNION
        && outer.operator() == QueryBody.SetOperator.UNION
        && inner.all() == outer.all();
  }

  /** One union of all operands of a chain of unions whose columns need no conversion. */
  private static RelNode flat(RelNode left, RelNode right, boolean all) {
    Deque<RelNode> inputs = new ArrayDeque<>();
    inputs.push(right);
    RelNode first = left;
    while (first instanceof LogicalUnion union && union.all == all) {
      union.getInputs().subList(1, union.getInputs().size()).reversed().forEach(inputs::push);
      first = union.getInput(0);
    }
    inputs.push(first);
    return LogicalUnion.create(List.copyOf(inputs), all);
  }

  private QueryDraft setOperation(
      QueryBody.SetOperation operation, QueryDraft left, QueryDraft right, boolean isLast) {
    String construct = operation.operator().name();
    SetOperands operands = unify(construct, left, right, operation);
    List<RelNode> inputs = List.of(operands.left(), operands.right());
    boolean all = operation.all();
    RelNode rel =
        switch (operation.operator()) {
          case UNION ->
              isLast
                  ? flat(operands.left(), operands.right(), all)
                  : LogicalUnion.create(inputs, all);
          case INTERSECT -> LogicalIntersect.create(inputs, all);
          case EXCEPT -> LogicalMinus.create(inputs, all);
        };
    boolean isUnion = operation.operator() == QueryBody.SetOperator.UNION;
    if (!all || !isUnion) {
      var operators = new OperatorResolver(analysis);
      for (Target column : operands.columns()) {
        operators.requireEquality(column.value().type(), column.value().position());
      }
    }
    boolean needsKeys =
        !(all && isUnion) && operands.columns().stream().anyMatch(this::isEqualByKeys);
    if (needsKeys && !isUnion) {
      boolean isExcept = operation.operator() == QueryBody.SetOperator.EXCEPT;
      rel = new CollatedSetOperation(analysis).of(operands, isExcept, all);
    }
    QueryDraft draft = QueryDraft.of(analysis, rel, operands.columns());
    if (needsKeys && isUnion) {
      draft.setDistinct();
    }
    return draft;
  }

  /** Whether equal values of a column may have different texts, under a collation. */
  private boolean isEqualByKeys(Target column) {
    DerivedCollation collation = column.collation();
    if (collation != null || !analysis.collations.mayHaveKeys(column.value().type())) {
      return collation != null && !collation.entry().isDeterministic();
    }
    RexNode any =
        RecordKeys.shaped(
            analysis, analysis.constant(column.value().type(), null), column.fields());
    return !analysis.collations.grouped(any).equals(any);
  }

  /** Both sides of a set operation with columns of the same types. */
  record SetOperands(RelNode left, RelNode right, List<Target> columns) {}

  SetOperands unify(
      String construct, QueryDraft left, QueryDraft right, QueryBody.SetOperation operation) {
    int width = left.columns().size();
    if (width != right.columns().size()) {
      int position =
          right.columns().isEmpty()
              ? operation.right().position()
              : right.columns().getFirst().value().position();
      throw OrreryException.of(
              SqlState.SYNTAX_ERROR,
              "each %s query must have the same number of columns",
              construct)
          .at(position);
    }
    var commons = new ArrayList<UnionTypes.Common>();
    var shapes = new ArrayList<List<OutputColumn>>();
    for (int i = 0; i < width; i++) {
      Bound a = left.columns().get(i).value();
      Bound b = right.columns().get(i).value();
      UnionTypes.Common common = UnionTypes.of(analysis.coercion, List.of(a, b), construct);
      commons.add(common);
      shapes.add(Composites.common(left.columns().get(i), right.columns().get(i)));
      settle(left, i, a, common, construct);
      settle(right, i, b, common, construct);
    }
    BoundQuery leftQuery = left.finish();
    BoundQuery rightQuery = right.finish();
    var columns = new ArrayList<Target>();
    for (int i = 0; i < width; i++) {
      Target column = leftQuery.columns().get(i);
      columns.add(
          new Target(
              column.name(),
              new Bound.Value(
                      analysis.rex.makeInputRef(leftQuery.rel(), i),
                      commons.get(i).type(),
                      commons.get(i).typmod(),
                      column.value().position())
                  .as(
                      Bound.Value.sharedDomain(
                          List.of(column.value(), rightQuery.columns().get(i).value()))),
              0,
              0,
              shapes.get(i),
              collation(operation, column, rightQuery.columns().get(i))));
    }
    return new SetOperands(
        converted(leftQuery, commons, construct),
        converted(rightQuery, commons, construct),
        columns);
  }

  /** The collation of a column of a set operation. Only UNION ALL compares no rows. */
  private static @Nullable DerivedCollation collation(
      QueryBody.SetOperation operation, Target left, Target right) {
    DerivedCollation merged = DerivedCollation.merge(left.collation(), right.collation());
    boolean isUnion = operation.operator() == QueryBody.SetOperator.UNION;
    if (merged != null && !(isUnion && operation.all())) {
      merged.requireOne();
    }
    return merged == null ? null : merged.asColumn(merged.position());
  }

  private void settle(
      QueryDraft draft, int column, Bound value, UnionTypes.Common common, String construct) {
    if (value.isUnknown()) {
      RexNode rex = UnionTypes.convert(analysis.coercion, value, common.type(), construct);
      draft.setValue(column, new Bound.Value(rex, common.type(), -1, value.position()));
    }
  }

  private RelNode converted(BoundQuery query, List<UnionTypes.Common> commons, String construct) {
    var expressions = new ArrayList<RexNode>();
    for (int i = 0; i < commons.size(); i++) {
      expressions.add(
          UnionTypes.convert(
              analysis.coercion, query.columns().get(i).value(), commons.get(i).type(), construct));
    }
    return Relations.project(query.rel(), expressions, query.names());
  }
}
