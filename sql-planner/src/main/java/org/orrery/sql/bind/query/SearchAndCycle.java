package org.orrery.sql.bind.query;

import static org.orrery.base.error.OrreryException.NO_POSITION;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.data.type.SqlType;
import org.orrery.sql.bind.analysis.Analysis;
import org.orrery.sql.bind.analysis.Bound;
import org.orrery.sql.bind.analysis.Clause;
import org.orrery.sql.bind.analysis.OperatorResolver;
import org.orrery.sql.bind.analysis.Scope;
import org.orrery.sql.bind.analysis.UnionTypes;
import org.orrery.sql.bind.expression.ExpressionBinder;
import org.orrery.sql.parser.ast.Expression;
import org.orrery.sql.parser.ast.OperatorName;
import org.orrery.sql.parser.ast.QueryBody;
import org.orrery.sql.parser.ast.SelectStatement;
import org.orrery.sql.parser.ast.TableRef;
import org.orrery.sql.parser.ast.TargetItem;
import org.orrery.sql.parser.ast.TypeName;
import org.orrery.sql.parser.ast.WithClause.CommonTableExpression;
import org.orrery.sql.parser.ast.WithClause.CycleClause;
import org.orrery.sql.parser.ast.WithClause.SearchClause;

/**
 * SEARCH and CYCLE of a recursive query, written as columns of both of its terms: the way from the
 * first row to each, by which rows are sorted and by which cycles are found.
 *
 * @see <a href="https://www.postgresql.org/docs/15/queries-with.html">PostgreSQL, 7.8.2</a>
 */
final class SearchAndCycle {

  private static final String TERM = "term";

  /** The field that says how far a row of a breadth-first search is from the first. */
  private static final String DEPTH = "*DEPTH*";

  private final Analysis analysis;
  private final CommonTableExpression expression;
  private final List<String> names;
  private final @Nullable SearchClause search;
  private final @Nullable CycleClause cycle;

  private SearchAndCycle(Analysis analysis, CommonTableExpression expression, List<String> names) {
    this.analysis = analysis;
    this.expression = expression;
    this.names = names;
    this.search = expression.search();
    this.cycle = expression.cycle();
  }

  /**
   * The union with the columns of the clauses behind its own.
   *
   * @param names the names of the columns that the query has
   */
  static QueryBody.SetOperation extend(
      Scope scope,
      CommonTableExpression expression,
      QueryBody.SetOperation union,
      List<String> names) {
    var clauses = new SearchAndCycle(scope.analysis, expression, names);
    clauses.check();
    clauses.checkMark(scope);
    if (union.left() instanceof QueryBody.SetOperation) {
      throw OrreryException.notSupported(
          "with a SEARCH or CYCLE clause, the left side of the UNION must be a SELECT");
    }
    return new QueryBody.SetOperation(
        union.operator(),
        union.all(),
        clauses.initial(union.left()),
        clauses.recursive(union.right()),
        union.position());
  }

  private void check() {
    if (search != null) {
      check("search", search.columns(), search.position());
      checkNew("search sequence", search.sequenceColumn(), search.position());
    }
    if (cycle != null) {
      check("cycle", cycle.columns(), cycle.position());
      checkNew("cycle mark", cycle.markColumn(), cycle.position());
      checkNew("cycle path", cycle.pathColumn(), cycle.position());
      if (cycle.markColumn().equals(cycle.pathColumn())) {
        throw error(
            "cycle mark column name and cycle path column name are the same", cycle.position());
      }
    }
    if (search != null && cycle != null) {
      String name = search.sequenceColumn();
      if (name.equals(cycle.markColumn()) || name.equals(cycle.pathColumn())) {
        String other = name.equals(cycle.markColumn()) ? "mark" : "path";
        throw error(
            "search sequence column name and cycle " + other + " column name are the same",
            search.position());
      }
    }
  }

  private void checkNew(String kind, String name, int position) {
    if (names.contains(name)) {
      throw error(
          kind + " column name \"" + name + "\" already used in WITH query column list", position);
    }
  }

  /** The two values of the cycle mark are of one type, whose values can be compared. */
  private void checkMark(Scope scope) {
    if (cycle != null) {
      List<Bound> values =
          ExpressionBinder.plain(scope, Clause.VALUES)
              .bindAll(List.of(cycle.markValue(), cycle.markDefault()));
      SqlType type = UnionTypes.of(scope.analysis.coercion, values, "CYCLE").type();
      new OperatorResolver(scope.analysis).requireEquality(type, NO_POSITION);
    }
  }

  private void check(String clause, List<String> columns, int position) {
    for (int i = 0; i < columns.size(); i++) {
      String column = columns.get(i);
      if (!names.contains(column)) {
        throw error(clause + " column \"" + column + "\" not in WITH query column list", position);
      }
      if (columns.subList(0, i).contains(column)) {
        throw OrreryException.of(
                SqlState.DUPLICATE_COLUMN,
                "%s column \"%s\" specified more than once",
                clause,
                column)
            .at(position);
      }
    }
  }

  private static OrreryException error(String message, int position) {
    return OrreryException.of(SqlState.SYNTAX_ERROR, "%s", message).at(position);
  }

  /** The cycle mark, which has the common type of its two values in both terms. */
  private static TargetItem mark(CycleClause cycle, Expression isSeen) {
    var when = new Expression.When(isSeen, cycle.markValue(), NO_POSITION);
    return target(
        new Expression.Case(null, List.of(when), cycle.markDefault(), NO_POSITION),
        cycle.markColumn());
  }

  private QueryBody initial(QueryBody term) {
    List<TargetItem> targets = own();
    if (search != null) {
      Expression row = row(search.columns());
      targets.add(
          target(
              search.breadthFirst() ? leveled(integer(0), search.columns()) : array(row),
              search.sequenceColumn()));
    }
    if (cycle != null) {
      targets.add(mark(cycle, new Expression.BooleanLiteral(false, NO_POSITION)));
      targets.add(target(array(row(cycle.columns())), cycle.pathColumn()));
    }
    return select(targets, term, names, null);
  }

  private QueryBody recursive(QueryBody term) {
    if (!(term instanceof QueryBody.Select select)) {
      throw OrreryException.notSupported(
          "with a SEARCH or CYCLE clause, the right side of the UNION must be a SELECT");
    }
    String before = reference(select.from());
    if (before == null) {
      throw OrreryException.notSupported(
          "with a SEARCH or CYCLE clause, the recursive reference to WITH query \"%s\" must be"
              + " at the top level of its right-hand SELECT",
          expression.name());
    }
    var columns = new ArrayList<>(names);
    List<TargetItem> inner = new ArrayList<>(select.targets());
    List<TargetItem> targets = own();
    if (search != null) {
      String way = search.sequenceColumn();
      carry(before, way, inner, columns);
      targets.add(
          target(
              search.breadthFirst()
                  ? leveled(
                      call(
                          "+",
                          new Expression.FieldSelection(column(way), DEPTH, NO_POSITION),
                          integer(1)),
                      search.columns())
                  : call("||", column(way), row(search.columns())),
              way));
    }
    if (cycle != null) {
      String path = cycle.pathColumn();
      carry(before, cycle.markColumn(), inner, columns);
      carry(before, path, inner, columns);
      Expression isSeen =
          new Expression.QuantifiedArray(
              row(cycle.columns()), OperatorName.of("="), false, column(path), NO_POSITION);
      targets.add(mark(cycle, isSeen));
      targets.add(target(call("||", column(path), row(cycle.columns())), path));
    }
    var extended =
        new QueryBody.Select(
            shifted(select.distinct(), columns.size() - names.size()),
            inner,
            null,
            select.from(),
            select.where(),
            select.groupBy(),
            select.having(),
            select.windows(),
            select.position());
    return select(
        targets,
        extended,
        columns,
        cycle == null ? null : call("<>", column(cycle.markColumn()), cycle.markValue()));
  }

  /**
   * Puts a column of the row before in front of the recursive term's columns, whose stars may stand
   * for more columns than the query has.
   */
  private static void carry(
      String before, String column, List<TargetItem> targets, List<String> columns) {
    targets.addFirst(
        target(new Expression.ColumnRef(List.of(before, column), false, NO_POSITION), column));
    columns.addFirst(column);
  }

  /** DISTINCT ON with its positions counted from behind the carried columns. */
  private static QueryBody.Distinct shifted(QueryBody.Distinct distinct, int carried) {
    var keys = new ArrayList<>(distinct.on());
    keys.replaceAll(
        key ->
            key instanceof Expression.IntegerLiteral(int number, int position) && number > 0
                ? new Expression.IntegerLiteral(number + carried, position)
                : key);
    return new QueryBody.Distinct(distinct.isDistinct(), keys);
  }

  /** What the recursive query is called in a FROM list; null when it is not in it. */
  private @Nullable String reference(List<TableRef> from) {
    for (TableRef item : from) {
      String found =
          switch (item) {
            case TableRef.Relation relation
                when relation.name().parts().equals(List.of(expression.name())) -> {
              TableRef.Alias alias = relation.alias();
              yield alias == null ? expression.name() : alias.name();
            }
            case TableRef.Join join -> reference(List.of(join.left(), join.right()));
            default -> null;
          };
      if (found != null) {
        return found;
      }
    }
    return null;
  }

  private List<TargetItem> own() {
    var targets = new ArrayList<TargetItem>();
    names.forEach(name -> targets.add(target(column(name), name)));
    return targets;
  }

  private static QueryBody select(
      List<TargetItem> targets,
      QueryBody term,
      List<String> columns,
      @Nullable Expression condition) {
    int position = term.position();
    var alias = new TableRef.Alias(TERM, columns, position);
    var source = new TableRef.Subquery(SelectStatement.of(term), false, alias, position);
    return QueryBody.Select.of(targets, List.of(source), condition, position);
  }

  private static TargetItem target(Expression expression, String name) {
    return new TargetItem(expression, name, NO_POSITION);
  }

  private static Expression column(String name) {
    return new Expression.ColumnRef(List.of(TERM, name), false, NO_POSITION);
  }

  private Expression row(List<String> columns) {
    return named(columns, columns.stream().map(SearchAndCycle::column).toList());
  }

  private Expression named(List<String> fieldNames, List<Expression> fields) {
    var row = new Expression.Row(fields, true, NO_POSITION);
    analysis.fieldNames.put(row, fieldNames);
    return row;
  }

  /** A row that begins with how far it is from the first. */
  private Expression leveled(Expression level, List<String> columns) {
    var fields = new ArrayList<Expression>();
    fields.add(new Expression.TypeCast(level, TypeName.system("int8", NO_POSITION), NO_POSITION));
    columns.forEach(name -> fields.add(column(name)));
    return named(Stream.concat(Stream.of(DEPTH), columns.stream()).toList(), fields);
  }

  private static Expression array(Expression element) {
    return new Expression.ArrayConstructor(List.of(element), NO_POSITION);
  }

  private static Expression integer(int value) {
    return new Expression.IntegerLiteral(value, NO_POSITION);
  }

  private static Expression call(String operator, Expression left, Expression right) {
    return new Expression.OperatorCall(OperatorName.of(operator), left, right, NO_POSITION);
  }
}
