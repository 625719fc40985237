package org.orrery.sql.parser.deparse;

import java.util.ArrayDeque;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.orrery.sql.parser.ast.Expression;
import org.orrery.sql.parser.ast.QueryBody;
import org.orrery.sql.parser.ast.QueryBody.GroupingElement;
import org.orrery.sql.parser.ast.SelectStatement;
import org.orrery.sql.parser.ast.SelectStatement.LockingClause;
import org.orrery.sql.parser.ast.TableElement.ColumnDefinition;
import org.orrery.sql.parser.ast.TableRef;
import org.orrery.sql.parser.ast.TargetItem;
import org.orrery.sql.parser.ast.TypeName;
import org.orrery.sql.parser.ast.WindowDefinition;
import org.orrery.sql.parser.ast.WithClause;
import org.orrery.sql.parser.ast.WithClause.CommonTableExpression;

/** Writes queries for {@link Deparser}. */
final class QueryDeparser {

  private static final int STEP = IndentedText.QUERY_STEP;
  private static final int JOIN_MARGIN = 4;

  private final IndentedText out;
  private final ExpressionDeparser expressions;
  private final boolean isPretty;

  QueryDeparser(IndentedText out, ExpressionDeparser expressions) {
    this.out = out;
    this.expressions = expressions;
    this.isPretty = out.layout.isPretty();
  }

  void append(SelectStatement written) {
    SelectStatement query = expressions.names.query(written);
    int depth = out.depth();
    if (query.with() != null) {
      with(query.with());
    }
    body(query.body());
    if (!query.orderBy().isEmpty()) {
      out.clause("ORDER BY ", 1);
      expressions.calls.order(query.orderBy());
    }
    if (query.offset() != null) {
      out.clause("OFFSET ", 0);
      expressions.append(query.offset());
    }
    if (query.limit() != null) {
      out.clause(query.withTies() ? "FETCH FIRST (" : "LIMIT ", 0);
      expressions.append(query.limit());
      out.append(query.withTies() ? ") ROWS WITH TIES" : "");
    }
    query.locking().forEach(this::locking);
    out.setDepth(depth);
  }

  /** The first word of a query or of WITH; what follows stands deeper. */
  void begin(String word) {
    out.append(out.layout.hasLines() ? " " : "").append(word).setDepth(out.depth() + STEP);
  }

  private void locking(LockingClause locking) {
    out.clause("FOR ", 0);
    out.append(locking.strength().name().replace('_', ' '));
    for (int i = 0; i < locking.of().size(); i++) {
      out.append(i == 0 ? " OF " : ", ");
      out.append(Deparser.qualifiedName(locking.of().get(i).parts()));
    }
    switch (locking.lockWait()) {
      case NOWAIT -> out.append(" NOWAIT");
      case SKIP_LOCKED -> out.append(" SKIP LOCKED");
      case BLOCK -> {}
    }
  }

  private void nested(SelectStatement query) {
    out.append('(');
    append(query);
    out.append(')');
  }

  private void columns(List<String> columns) {
    if (columns.isEmpty()) {
      return;
    }
    out.append('(');
    for (int i = 0; i < columns.size(); i++) {
      out.append(i == 0 ? "" : ", ").append(Deparser.identifier(columns.get(i)));
    }
    out.append(')');
  }

  void with(WithClause with) {
    begin(with.recursive() ? "WITH RECURSIVE " : "WITH ");
    for (int i = 0; i < with.ctes().size(); i++) {
      CommonTableExpression cte = with.ctes().get(i);
      out.append(i == 0 ? "" : ", ").append(Deparser.identifier(cte.name()));
      columns(cte.columns());
      out.append(" AS ");
      if (cte.materialized() != null) {
        out.append(cte.materialized() ? "MATERIALIZED " : "NOT MATERIALIZED ");
      }
      out.append('(').newLine();
      if (cte.statement() instanceof SelectStatement query) {
        append(query);
      } else {
        NamesInQuery.Write write = expressions.names.inWith(cte.statement());
        int depth = out.depth();
        new WriteDeparser(out, write.names()).append(write.statement());
        out.setDepth(depth);
      }
      out.newLine();
      out.append(')');
      searchAndCycle(cte);
    }
    out.setDepth(out.depth() - STEP);
    out.newLineOrSpace();
  }

  private void searchAndCycle(CommonTableExpression cte) {
    if (cte.search() != null) {
      out.append(" SEARCH ").append(cte.search().breadthFirst() ? "BREADTH" : "DEPTH");
      out.append(" FIRST BY ").append(names(cte.search().columns()));
      out.append(" SET ").append(Deparser.identifier(cte.search().sequenceColumn()));
    }
    if (cte.cycle() != null) {
      out.append(" CYCLE ").append(names(cte.cycle().columns()));
      out.append(" SET ").append(Deparser.identifier(cte.cycle().markColumn()));
      boolean isUsual =
          cte.cycle().markValue() instanceof Expression.BooleanLiteral mark
              && mark.value()
              && cte.cycle().markDefault() instanceof Expression.BooleanLiteral other
              && !other.value();
      if (!isUsual) {
        out.append(" TO ");
        mark(cte.cycle().markValue());
        out.append(" DEFAULT ");
        mark(cte.cycle().markDefault());
      }
      out.append(" USING ").append(Deparser.identifier(cte.cycle().pathColumn()));
    }
  }

  /** A mark of CYCLE is a constant, whose type the grammar wants before it. */
  private void mark(Expression value) {
    switch (value) {
      case Expression.StringLiteral(String text, int _) -> out.append(Deparser.literal(text));
      case Expression.TypeCast(
              Expression.StringLiteral(String text, int _),
              TypeName type,
              int _) ->
          out.append(
              Deparser.typeName(expressions.names.type(type)) + " " + Deparser.literal(text));
      default -> expressions.append(value);
    }
  }

  private static String names(List<String> names) {
    return String.join(", ", names.stream().map(Deparser::identifier).toList());
  }

  // ---- bodies

  private void body(QueryBody body) {
    switch (body) {
      case QueryBody.Select select -> select(select);
      case QueryBody.Values values -> values(values);
      case QueryBody.SetOperation operation -> setOperation(operation);
      case QueryBody.Nested nested -> nested(nested.query());
    }
  }

  /**
   * Writes a chain of one operation from its first operand on, so that its length takes no stack.
   */
  private void setOperation(QueryBody.SetOperation last) {
    var chain = new ArrayDeque<QueryBody.SetOperation>();
    QueryBody first = last;
    while (first instanceof QueryBody.SetOperation operation
        && operation.operator() == last.operator()
        && operation.all() == last.all()) {
      chain.push(operation);
      first = operation.left();
    }
    int depth = out.depth();
    boolean isEnclosed = first instanceof QueryBody.SetOperation;
    operand(first, depth);
    for (QueryBody.SetOperation operation : chain) {
      if (isEnclosed) {
        out.append(' ');
      } else {
        out.newLineOrSpace();
      }
      isEnclosed = false;
      out.append(operation.operator()).append(operation.all() ? " ALL " : " ");
      if (!(operation.right() instanceof QueryBody.SetOperation)) {
        out.newLine();
      }
      operand(operation.right(), depth);
    }
  }

  /** An operand that is a set operation itself stands deeper, in parentheses. */
  private void operand(QueryBody body, int depth) {
    if (!(body instanceof QueryBody.SetOperation)) {
      body(body);
      out.setDepth(depth);
      return;
    }
    out.append('(').setDepth(depth + STEP);
    out.newLine();
    body(body);
    out.setDepth(depth);
    out.newLine();
    out.append(')');
  }

  private void values(QueryBody.Values values) {
    begin("VALUES ");
    for (int i = 0; i < values.rows().size(); i++) {
      out.append(i == 0 ? "(" : ", (");
      String comma = "";
      for (Expression value : expressions.names.fields(values.rows().get(i))) {
        out.append(comma);
        expressions.append(value);
        comma = ",";
      }
      out.append(')');
    }
  }

  private void select(QueryBody.Select select) {
    expressions.names.select(select);
    begin(select.distinct().isDistinct() ? "SELECT DISTINCT" : "SELECT");
    if (!select.distinct().on().isEmpty()) {
      out.append(" ON (");
      expressions.keys(select.distinct().on());
      out.append(')');
    }
    targets(select.targets());
    for (int i = 0; i < select.from().size(); i++) {
      TableRef item = select.from().get(i);
      if (i == 0) {
        out.clause("FROM ", 2);
        tableRef(item);
      } else {
        out.append(", ").entry(out.measured(() -> tableRef(item)), true, false);
      }
    }
    if (select.where() != null) {
      out.clause("WHERE ", 1);
      expressions.append(select.where());
    }
    if (select.groupBy() != null) {
      out.clause(select.groupBy().distinct() ? "GROUP BY DISTINCT " : "GROUP BY ", 1);
      grouping(select.groupBy().elements(), false);
    }
    if (select.having() != null) {
      out.clause("HAVING ", 0);
      expressions.append(select.having());
    }
    for (int i = 0; i < select.windows().size(); i++) {
      WindowDefinition window = select.windows().get(i);
      if (i == 0) {
        out.clause("WINDOW ", 1);
      } else {
        out.append(", ");
      }
      out.append(Deparser.identifier(String.valueOf(window.name()))).append(" AS ");
      expressions.calls.specification(window);
    }
  }

  void targets(List<TargetItem> written) {
    List<TargetItem> targets =
        written.stream().flatMap(each -> expressions.names.targets(each).stream()).toList();
    boolean hadLines = false;
    for (int i = 0; i < targets.size(); i++) {
      TargetItem target = targets.get(i);
      String text =
          out.measured(() -> expressions.append(target.expression()))
              + (target.alias() == null ? "" : " AS " + Deparser.identifier(target.alias()));
      out.append(i == 0 ? " " : ", ").entry(text, i > 0, hadLines);
      hadLines = text.indexOf('\n', 1) >= 0;
    }
  }

  /** Elements of GROUP BY; where they {@code areSets}, a single expression has parentheses too. */
  private void grouping(List<GroupingElement> elements, boolean areSets) {
    for (int i = 0; i < elements.size(); i++) {
      out.append(i == 0 ? "" : ", ");
      switch (elements.get(i)) {
        case GroupingElement.GroupingExpression e -> groupingExpression(e.expression(), areSets);
        case GroupingElement.EmptyGroupingSet _ -> out.append("()");
        case GroupingElement.Rollup e -> groupingList("ROLLUP(", e.expressions());
        case GroupingElement.Cube e -> groupingList("CUBE(", e.expressions());
        case GroupingElement.GroupingSets e -> {
          out.append("GROUPING SETS (");
          grouping(e.sets(), true);
          out.append(')');
        }
      }
    }
  }

  private void groupingList(String open, List<Expression> list) {
    out.append(open);
    for (int i = 0; i < list.size(); i++) {
      out.append(i == 0 ? "" : ", ");
      groupingExpression(list.get(i), false);
    }
    out.append(')');
  }

  /** (a, b) is a list of columns here and must not become ROW(a, b). */
  private void groupingExpression(Expression expression, boolean isSet) {
    List<Expression> keys =
        expression instanceof Expression.Row row && !row.explicit()
            ? row.fields()
            : List.of(expression);
    boolean isEnclosed = isSet || keys.size() > 1;
    out.append(isEnclosed ? "(" : "");
    expressions.keys(keys);
    out.append(isEnclosed ? ")" : "");
  }

  // ---- FROM

  void tableRef(TableRef ref) {
    switch (ref) {
      case TableRef.Relation relation -> relation(relation);
      case TableRef.Subquery subquery -> {
        out.append(subquery.lateral() ? "LATERAL " : "");
        if (subquery.alias() instanceof TableRef.Alias(String name, var _, int _)
            && name.equals("*VALUES*")
            && subquery.query().body() instanceof QueryBody.Values) {
          // PostgreSQL's own name for a list of rows, which is no query there.
          out.append('(')
              .append(out.measured(() -> append(subquery.query())).stripLeading())
              .append(')');
        } else {
          nested(subquery.query());
        }
        alias(subquery.alias());
      }
      case TableRef.Function function -> function(function);
      case TableRef.Join join -> join(join);
    }
  }

  private void alias(TableRef.@Nullable Alias alias) {
    if (alias != null) {
      out.append(' ').append(Deparser.identifier(alias.name()));
      columns(alias.columns());
    }
  }

  private void relation(TableRef.Relation written) {
    TableRef.Relation relation = expressions.names.relation(written);
    out.append(relation.only() ? "ONLY " : "");
    out.append(Deparser.qualifiedName(relation.name().parts()));
    alias(relation.alias());
    if (relation.sample() != null) {
      TableRef.TableSample sample = relation.sample();
      out.append(" TABLESAMPLE ").append(Deparser.qualifiedName(sample.method().parts()));
      out.append(" (");
      expressions.appendList(sample.arguments());
      out.append(')');
      if (sample.repeatable() != null) {
        out.append(" REPEATABLE (");
        expressions.append(sample.repeatable());
        out.append(')');
      }
    }
  }

  private void function(TableRef.Function function) {
    out.append(function.lateral() ? "LATERAL " : "")
        .append(function.rowsFrom() ? "ROWS FROM(" : "");
    for (int i = 0; i < function.functions().size(); i++) {
      TableRef.TableFunction item = function.functions().get(i);
      out.append(i == 0 ? "" : ", ");
      if (item.call() instanceof Expression.TypeCast cast) {
        // FROM takes no cast with two colons.
        out.append("CAST(");
        expressions.append(cast.operand());
        out.append(" AS " + Deparser.typeName(expressions.names.type(cast.type())) + ")");
      } else if (item.call() instanceof Expression.FunctionCall call
          && call.name().equals(List.of("unnest"))
          && call.arguments().size() > 1) {
        // PostgreSQL shows its form for several arrays as a keyword.
        for (int argument = 0; argument < call.arguments().size(); argument++) {
          out.append(argument == 0 ? "UNNEST(" : ", ");
          expressions.append(call.arguments().get(argument).value());
        }
        out.append(")");
      } else {
        expressions.append(item.call());
      }
      if (!item.columnDefinitions().isEmpty()) {
        out.append(" AS ");
        definitions(item.columnDefinitions());
      }
    }
    out.append(function.rowsFrom() ? ")" : "");
    out.append(function.withOrdinality() ? " WITH ORDINALITY" : "");
    alias(expressions.names.alias(function));
    if (!function.columnDefinitions().isEmpty()) {
      out.append(function.alias() == null ? " AS " : "");
      definitions(function.columnDefinitions());
    }
  }

  private void definitions(List<ColumnDefinition> columns) {
    out.append('(');
    for (int i = 0; i < columns.size(); i++) {
      ColumnDefinition column = columns.get(i);
      out.append(i == 0 ? "" : ", ").append(Deparser.identifier(column.name()));
      if (column.type() != null) {
        out.append(' ').append(Deparser.typeName(expressions.names.type(column.type())));
      }
      if (column.collation() != null) {
        out.append(" COLLATE ")
            .append(
                Deparser.qualifiedName(expressions.names.collation(column.collation().parts())));
      }
    }
    out.append(')');
  }

  private void join(TableRef.Join join) {
    boolean isEnclosed = !isPretty || join.alias() != null;
    out.append(isEnclosed ? "(" : "");
    tableRef(join.left());
    String kind = join.type() == TableRef.JoinType.INNER ? "" : join.type() + " ";
    out.clause((join.natural() ? "NATURAL " : "") + kind + "JOIN ", JOIN_MARGIN);
    boolean isNested =
        isPretty && join.right() instanceof TableRef.Join right && right.alias() == null;
    out.append(isNested ? "(" : "");
    tableRef(join.right());
    out.append(isNested ? ")" : "");
    if (!join.using().isEmpty()) {
      out.append(" USING (").append(names(join.using())).append(')');
      if (join.usingAlias() != null) {
        out.append(" AS ").append(Deparser.identifier(join.usingAlias()));
      }
    }
    if (join.condition() != null) {
      out.append(isPretty ? " ON " : " ON (");
      expressions.append(join.condition());
      out.append(isPretty ? "" : ")");
    }
    out.append(isEnclosed ? ")" : "");
    alias(join.alias());
  }
}
