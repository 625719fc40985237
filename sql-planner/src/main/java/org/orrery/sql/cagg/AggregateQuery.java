package org.orrery.sql.cagg;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.OrreryException;
import org.orrery.data.form.Typmods;
import org.orrery.data.type.SqlType;
import org.orrery.sql.catalog.Catalog;
import org.orrery.sql.catalog.ColumnEntry;
import org.orrery.sql.catalog.ContinuousAggregateEntry;
import org.orrery.sql.catalog.Relation;
import org.orrery.sql.catalog.SearchPath;
import org.orrery.sql.catalog.TableEntry;
import org.orrery.sql.parser.ColumnNames;
import org.orrery.sql.parser.ast.Expression;
import org.orrery.sql.parser.ast.Operands;
import org.orrery.sql.parser.ast.OperatorName;
import org.orrery.sql.parser.ast.QueryBody;
import org.orrery.sql.parser.ast.QueryBody.GroupingElement;
import org.orrery.sql.parser.ast.SelectStatement;
import org.orrery.sql.parser.ast.SortItem;
import org.orrery.sql.parser.ast.TableRef;
import org.orrery.sql.parser.ast.TargetItem;
import org.orrery.sql.parser.deparse.Deparser;
import org.orrery.sql.parser.deparse.NamesInQuery;
import org.orrery.sql.pgcatalog.text.ViewText;
import org.orrery.sql.session.SessionAccess;

/** The query of a continuous aggregate, taken apart. */
final class AggregateQuery {

  private static final String INVALID_QUERY = "invalid continuous aggregate query";
  private static final String BUCKET = "time_bucket";

  private final SessionAccess session;
  private final SelectStatement query;
  private final QueryBody.Select body;
  private final AggregateSources sources;
  private final Expression.FunctionCall bucketCall;
  private final int timeArgument;
  private @Nullable Buckets buckets;

  /**
   * Takes a query apart.
   *
   * @param sourceOid the hypertable whose changes count; 0 for the only one that the query reads
   * @throws OrreryException {@code 0A000} when it is none that can be kept up to date
   */
  AggregateQuery(SessionAccess session, SelectStatement query, int sourceOid) {
    this.session = session;
    this.body = mapped(checked(query), AggregateQuery::withDefaults);
    this.sources = new AggregateSources(session, body.from(), sourceOid);
    this.query = qualified(query, body);
    List<Expression> groups = groups();
    Expression.FunctionCall found = null;
    for (Expression group : groups) {
      if (isBucket(group) && group instanceof Expression.FunctionCall call) {
        if (found != null && !Deparser.expression(found).equals(Deparser.expression(call))) {
          throw OrreryException.notSupported(
              "continuous aggregate view cannot contain multiple time bucket functions");
        }
        found = call;
      }
    }
    if (found == null) {
      throw noBucket();
    }
    this.bucketCall = found;
    this.timeArgument = timeArgument(found);
    checkTimeColumn(sourceOid == 0);
  }

  /**
   * A valid query as it is read from the catalog later: with its stars expanded and one spelling
   * for each column and constant, so that equal expressions have equal texts.
   */
  static AggregateQuery ofWritten(SessionAccess session, SelectStatement query) {
    QueryBody.Select cast = checked(query);
    cast.targets().forEach(target -> refuseSubquery(target.expression()));
    UnaryOperator<Expression> uncast = each -> withoutIdleCast(session, each, cast);
    QueryBody.Select written = mapped(cast, uncast);
    List<SortItem> order =
        query.orderBy().stream().map(each -> each.by(uncast.apply(each.expression()))).toList();
    var resolved =
        ofStored(
            session,
            session.searchPath(),
            session.planner().storedQuery(select(written).orderedBy(order), session.planning()),
            0);
    Stream<Expression> keys =
        Objects.requireNonNull(written.groupBy()).elements().stream()
            .map(each -> ((GroupingElement.GroupingExpression) each).expression());
    if (Stream.concat(written.targets().stream().map(TargetItem::expression), keys)
        .anyMatch(resolved::convertsTime)) {
      throw notOfTime();
    }
    return resolved;
  }

  /** A bucket without a cast to the type that it has already. */
  private static Expression withoutIdleCast(
      SessionAccess session, Expression expression, QueryBody.Select select) {
    if (!(expression instanceof Expression.TypeCast(var bucket, var name, int position))
        || !isBucket(bucket)
        || !isOfColumn((Expression.FunctionCall) bucket)) {
      return expression;
    }
    var alone =
        new QueryBody.Select(
            select.distinct(),
            List.of(new TargetItem(bucket, null, position)),
            null,
            select.from(),
            null,
            null,
            null,
            select.windows(),
            position);
    SqlType type =
        Objects.requireNonNull(session.plan(select(alone), List.of()).columns()).getFirst().type();
    var target = session.planner().type(name, session.planning());
    return target.type() == type && target.typmod() == Typmods.NONE ? bucket : expression;
  }

  /** Whether an expression is a bucket of a column that is cast to another type than the time's. */
  private boolean convertsTime(Expression expression) {
    if (isBucket(expression)
        && expression instanceof Expression.FunctionCall call
        && timeArgument(call) < call.arguments().size()
        && call.arguments().get(timeArgument(call)).value()
            instanceof Expression.TypeCast(Expression.ColumnRef _, var name, int _)) {
      var target = session.planner().type(name, session.planning());
      return target.type() != timeColumn().type() || target.typmod() != Typmods.NONE;
    }
    return false;
  }

  /** {@code 0A000}: the buckets are of something else than the source's time. */
  static OrreryException notOfTime() {
    return OrreryException.notSupported(
        "time bucket function must reference the primary hypertable dimension column");
  }

  /** A query that the catalog keeps, with the present names that a search path needs. */
  static AggregateQuery ofStored(
      SessionAccess session, SearchPath path, String stored, int sourceOid) {
    var query =
        new AggregateQuery(
            session, ViewText.parse(ViewText.shown(session.catalog(), path, stored)), sourceOid);
    // Stored text calls the first of two such relations by that name, which other text may not.
    return query.sources.haveOneNameTwice()
        ? new AggregateQuery(
            session, ViewText.parse(ViewText.withUniqueNames(session, path, stored)), sourceOid)
        : query;
  }

  /** {@code 0A000}: a query does not group by {@code time_bucket}. */
  static OrreryException noBucket() {
    return OrreryException.notSupported(
        "continuous aggregate view must include a valid time bucket function");
  }

  /** Checks a new column. Stored queries are not checked: earlier builds missed some subqueries. */
  static void refuseSubquery(Expression column) {
    if (Operands.anyMatch(column, each -> Operands.subquery(each) != null)) {
      throw invalid("CTEs and sub-queries are not supported by continuous aggregates.");
    }
  }

  private static QueryBody.Select checked(SelectStatement query) {
    if (query.with() != null) {
      throw invalid("CTEs and sub-queries are not supported by continuous aggregates.");
    }
    if (!(query.body() instanceof QueryBody.Select body)) {
      throw invalid("UNION, EXCEPT & INTERSECT are not supported by continuous aggregates.");
    }
    if (query.limit() != null || query.offset() != null) {
      throw invalid(
              "LIMIT and LIMIT OFFSET are not supported in queries defining continuous"
                  + " aggregates.")
          .withHint(
              "Use LIMIT and LIMIT OFFSET in SELECTS from the continuous aggregate view instead.");
    }
    if (!query.locking().isEmpty()) {
      throw invalid("Row locks are not supported by continuous aggregates.");
    }
    if (body.distinct().isDistinct() || !body.distinct().on().isEmpty()) {
      throw invalid("DISTINCT / DISTINCT ON queries are not supported by continuous aggregates.");
    }
    if (body.groupBy() == null) {
      throw OrreryException.notSupported(INVALID_QUERY)
          .withHint(
              "Include at least one aggregate function and a GROUP BY clause with time bucket.");
    }
    for (GroupingElement element : body.groupBy().elements()) {
      if (!(element instanceof GroupingElement.GroupingExpression)) {
        throw invalid(
                "GROUP BY GROUPING SETS, ROLLUP and CUBE are not supported by continuous"
                    + " aggregates")
            .withHint("Define multiple continuous aggregates with different grouping levels.");
      }
    }
    return body;
  }

  /** The query with other expressions for its targets and groups. */
  private static QueryBody.Select mapped(QueryBody.Select select, UnaryOperator<Expression> map) {
    QueryBody.GroupBy groupBy = Objects.requireNonNull(select.groupBy());
    return new QueryBody.Select(
        select.distinct(),
        select.targets().stream()
            .map(
                each -> new TargetItem(map.apply(each.expression()), each.alias(), each.position()))
            .toList(),
        select.into(),
        select.from(),
        select.where(),
        new QueryBody.GroupBy(
            groupBy.distinct(),
            groupBy.elements().stream()
                .map(
                    each ->
                        each instanceof GroupingElement.GroupingExpression(var group, int position)
                            ? new GroupingElement.GroupingExpression(map.apply(group), position)
                            : each)
                .toList(),
            groupBy.position()),
        select.having(),
        select.windows(),
        select.position());
  }

  /**
   * A bucket without an origin, offset or time zone of NULL, which generated definitions pass for
   * what nobody has set. The function itself gives NULL then, and no row is in a bucket of NULL.
   */
  private static Expression withDefaults(Expression expression) {
    if (!isBucket(expression) || !(expression instanceof Expression.FunctionCall call)) {
      return expression;
    }
    var arguments = new ArrayList<>(call.arguments());
    int time = timeArgument(call);
    if (time < arguments.size()
        && arguments.get(time)
            instanceof
            Expression.Argument(
                var name,
                Expression.TypeCast(Expression.ColumnRef column, var _, int _),
                boolean _,
                int at)) {
      // A dump shows the conversion of a narrower time column, which its author left unsaid.
      arguments.set(time, new Expression.Argument(name, column, false, at));
    }
    boolean isLast = true;
    for (int i = arguments.size() - 1; i > 1; i--) {
      Expression.Argument each = arguments.get(i);
      boolean isRequired = "ts".equals(each.name()) || "bucket_width".equals(each.name());
      if (isNull(each.value()) && !isRequired && (isLast || each.name() != null)) {
        arguments.remove(i);
      } else if (each.name() == null) {
        isLast = false;
      }
    }
    return call.withArguments(arguments);
  }

  private static boolean isNull(Expression expression) {
    return expression instanceof Expression.TypeCast cast
        ? isNull(cast.operand())
        : expression instanceof Expression.NullLiteral;
  }

  /** Whether it has window functions, whose results depend on which buckets are refreshed. */
  boolean hasWindow() {
    return body.targets().stream()
        .anyMatch(target -> Operands.anyMatch(target.expression(), AggregateQuery::isWindowCall));
  }

  private static boolean isWindowCall(Expression expression) {
    return expression instanceof Expression.FunctionCall call && call.over() != null;
  }

  /** The relations in FROM. */
  List<Relation> relations() {
    return sources.relations();
  }

  /** {@code 0A000}: no such query can be kept up to date. */
  static OrreryException invalid(String detail) {
    return OrreryException.notSupported(INVALID_QUERY).withDetail(detail);
  }

  private SelectStatement qualified(SelectStatement select, QueryBody.Select from) {
    return new SelectStatement(
        null,
        with(from, sources.qualified(false), from.where()),
        select.orderBy().stream().map(each -> each.by(withDefaults(each.expression()))).toList(),
        null,
        false,
        null,
        List.of(),
        select.position());
  }

  private static QueryBody.Select with(
      QueryBody.Select select, List<TableRef> from, @Nullable Expression where) {
    return new QueryBody.Select(
        select.distinct(),
        select.targets(),
        null,
        from,
        where,
        select.groupBy(),
        select.having(),
        select.windows(),
        select.position());
  }

  /** What the query groups by, with numbers and aliases replaced by what they stand for. */
  private List<Expression> groups() {
    var groups = new ArrayList<Expression>();
    for (GroupingElement element : Objects.requireNonNull(body.groupBy()).elements()) {
      if (element instanceof GroupingElement.GroupingExpression(Expression expression, int _)) {
        boolean isList = expression instanceof Expression.Row row && !row.explicit();
        for (Expression key :
            isList ? ((Expression.Row) expression).fields() : List.of(expression)) {
          int target = targetOf(key);
          groups.add(target < 0 ? key : body.targets().get(target).expression());
        }
      }
    }
    return groups;
  }

  /** The target that a group is; -1 when it is none. */
  private int targetOf(Expression group) {
    if (group instanceof Expression.IntegerLiteral(int number, int _)) {
      return number >= 1 && number <= body.targets().size() ? number - 1 : -1;
    }
    boolean isName =
        group instanceof Expression.ColumnRef column
            && column.names().size() == 1
            && !sources.hasColumn(column.names().getFirst());
    String text = Deparser.expression(group);
    for (int i = 0; i < body.targets().size(); i++) {
      TargetItem target = body.targets().get(i);
      boolean isNamed =
          isName
              && group instanceof Expression.ColumnRef column
              && column.names().getFirst().equals(nameOf(target));
      if (isNamed || text.equals(Deparser.expression(target.expression()))) {
        return i;
      }
    }
    return -1;
  }

  private static String nameOf(TargetItem target) {
    return target.alias() == null ? ColumnNames.of(target.expression()) : target.alias();
  }

  /** By the name alone, since the extension may be in any schema; {@link Buckets} makes sure. */
  private static boolean isBucket(Expression expression) {
    return expression instanceof Expression.FunctionCall call
        && call.name().getLast().equals(BUCKET);
  }

  private static boolean isOfColumn(Expression.FunctionCall bucket) {
    return timeArgument(bucket) < bucket.arguments().size()
        && bucket.arguments().get(timeArgument(bucket)).value() instanceof Expression.ColumnRef;
  }

  /** Which argument of the bucket function is the time. */
  private static int timeArgument(Expression.FunctionCall call) {
    for (int i = 0; i < call.arguments().size(); i++) {
      if ("ts".equals(call.arguments().get(i).name())) {
        return i;
      }
    }
    return 1;
  }

  /** Only a new query must name the source: a dump spells a column of USING by the left table. */
  private void checkTimeColumn(boolean isNew) {
    boolean isTime =
        timeArgument < bucketCall.arguments().size()
            && bucketCall.arguments().get(timeArgument).value()
                instanceof Expression.ColumnRef column
            && (!isNew || sources.isTimeColumn(column.names()));
    if (!isTime) {
      throw notOfTime();
    }
  }

  /** The hypertable whose changes count: of an aggregate the one that keeps its rows. */
  TableEntry source() {
    return sources.hypertable();
  }

  /** The catalog that the query's names are of. */
  Catalog catalog() {
    return session.catalog();
  }

  /** The relation that the query names for it. */
  Relation named() {
    return sources.named();
  }

  /** The aggregate that the query reads, or null. */
  @Nullable ContinuousAggregateEntry parent() {
    return sources.parent();
  }

  /** The source's time column. */
  ColumnEntry timeColumn() {
    return Tracking.timeColumn(source());
  }

  /** The buckets that it groups by. */
  Buckets buckets() {
    if (buckets == null) {
      buckets = Buckets.of(session, bucketCall, timeArgument, timeColumn().type());
    }
    return buckets;
  }

  /** The target that gives the bucket; -1 when none does. */
  int bucketTarget() {
    return targetOf(bucketCall);
  }

  /** The targets that groups are, but for the bucket. */
  List<Integer> groupTargets() {
    var targets = new ArrayList<Integer>();
    for (Expression group : groups()) {
      int target = targetOf(group);
      if (target >= 0 && !isBucket(group) && !targets.contains(target)) {
        targets.add(target);
      }
    }
    return targets;
  }

  /**
   * The keys of ORDER BY as numbers of targets, up to the first key that the query does not show.
   */
  List<SortItem> order() {
    var order = new ArrayList<SortItem>();
    for (SortItem item : query.orderBy()) {
      int target = sortedTarget(item.expression());
      if (target < 0) {
        break;
      }
      order.add(item.by(new Expression.IntegerLiteral(target + 1, item.position())));
    }
    return order;
  }

  /** As {@link #targetOf}, but in ORDER BY a target's name goes before a column's. */
  private int sortedTarget(Expression key) {
    if (key instanceof Expression.ColumnRef column && column.names().size() == 1) {
      for (int i = 0; i < body.targets().size(); i++) {
        if (column.names().getFirst().equals(nameOf(body.targets().get(i)))) {
          return i;
        }
      }
    }
    return targetOf(key);
  }

  /** The query with the names of relations qualified. */
  SelectStatement direct() {
    return query;
  }

  /** The query with the rows that an aggregate below has stored in place of that aggregate. */
  SelectStatement overKeptRows() {
    return select(with(body, sources.qualified(true), body.where()), body.targets());
  }

  /** The query with one more value for each group, which calls columns by their present names. */
  SelectStatement with(Expression value, String name) {
    var names =
        new NamesInQuery() {
          @Override
          public Expression.ColumnRef column(Expression.ColumnRef written) {
            return sources.asInQuery(written);
          }
        };
    String sql = Deparser.expression(value, names);
    // Errors point into the statement, unless its text had to change.
    Expression added =
        sql.equals(Deparser.expression(value)) ? value : AggregateSql.expression(sql);
    var targets = new ArrayList<>(body.targets());
    targets.add(new TargetItem(added, name, body.position()));
    return select(with(body, sources.qualified(false), body.where()), targets)
        .orderedBy(query.orderBy());
  }

  private SelectStatement select(QueryBody.Select select, List<TargetItem> targets) {
    var widened =
        new QueryBody.Select(
            select.distinct(),
            targets,
            null,
            select.from(),
            select.where(),
            select.groupBy(),
            select.having(),
            select.windows(),
            select.position());
    return select(widened);
  }

  private static SelectStatement select(QueryBody.Select body) {
    return new SelectStatement(
        null, body, List.of(), null, false, null, List.of(), body.position());
  }

  /**
   * The query over rows of some times.
   *
   * @param bucketName name for the bucket as one more target; null for none
   * @param conditions on the buckets, such as {@code >= $1}
   */
  SelectStatement over(@Nullable String bucketName, List<Condition> conditions) {
    var operands = new ArrayList<Expression>();
    if (body.where() != null) {
      operands.add(body.where());
    }
    int position = body.position();
    Expression time = bucketCall.arguments().get(timeArgument).value();
    if (Tracking.isComputed(source())) {
      time = AggregateSql.expression(Tracking.timeOf(source(), Deparser.expression(time)));
    }
    for (Condition condition : conditions) {
      var builtIn = new OperatorName(List.of("pg_catalog"), condition.operator());
      operands.add(new Expression.OperatorCall(builtIn, time, condition.time(), position));
      if (buckets().stray() != 0) {
        operands.add(
            new Expression.OperatorCall(builtIn, bucketCall, condition.bucket(), position));
      }
    }
    Expression where =
        operands.isEmpty()
            ? null
            : operands.size() == 1 ? operands.getFirst() : new Expression.And(operands, position);
    var targets = new ArrayList<>(body.targets());
    if (bucketName != null) {
      targets.add(new TargetItem(bucketCall, bucketName, position));
    }
    return select(with(body, sources.qualified(false), where), targets);
  }

  /** A limit of buckets and that of their times, which differ by {@link Buckets#stray()}. */
  record Condition(String operator, Expression bucket, Expression time) {}
}
