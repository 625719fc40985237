package org.orrery.sql.bind.query;

import static java.util.Objects.requireNonNull;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SequencedMap;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.calcite.plan.RelOptUtil;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.sql.SqlKind;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.Invariant;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.data.type.BuiltinTypes;
import org.orrery.data.type.TypeNames;
import org.orrery.sql.algebra.LockRowsRel;
import org.orrery.sql.algebra.RecursiveUnionRel;
import org.orrery.sql.algebra.WithRowsRel;
import org.orrery.sql.algebra.WorkTableRel;
import org.orrery.sql.bind.analysis.Analysis;
import org.orrery.sql.bind.analysis.Bound;
import org.orrery.sql.bind.analysis.BoundQuery;
import org.orrery.sql.bind.analysis.Collations;
import org.orrery.sql.bind.analysis.CommonTable;
import org.orrery.sql.bind.analysis.DerivedCollation;
import org.orrery.sql.bind.analysis.OperatorResolver;
import org.orrery.sql.bind.analysis.Recursion;
import org.orrery.sql.bind.analysis.Relations;
import org.orrery.sql.bind.analysis.Scope;
import org.orrery.sql.bind.analysis.Target;
import org.orrery.sql.bind.analysis.Volatility;
import org.orrery.sql.bind.expression.OuterAggregate;
import org.orrery.sql.bind.expression.Positions;
import org.orrery.sql.catalog.ColumnCollations;
import org.orrery.sql.parser.ast.DeleteStatement;
import org.orrery.sql.parser.ast.Expression;
import org.orrery.sql.parser.ast.InsertStatement;
import org.orrery.sql.parser.ast.MergeStatement;
import org.orrery.sql.parser.ast.QueryBody;
import org.orrery.sql.parser.ast.SelectStatement;
import org.orrery.sql.parser.ast.UpdateStatement;
import org.orrery.sql.parser.ast.WithClause;
import org.orrery.sql.parser.ast.WithClause.CommonTableExpression;

/** Binds WITH: each common table expression once, to be read where it is named. */
public final class WithBinder {

  private final Analysis analysis;
  private final Scope scope;

  /** Queries of WITH RECURSIVE whose binding has begun, by name; the last one is being bound. */
  private final SequencedMap<String, Recursion> begun = new LinkedHashMap<>();

  private final Map<String, CommonTable> finished = new HashMap<>();

  /** Names of the volatile queries that read an outer row, and that each reader would compute. */
  private final Set<String> repeated = new HashSet<>();

  /** Names of the queries whose rows are to be kept for each outer row. */
  private final Set<String> toKeep;

  /** These queries by number; each may read the ones before it. */
  private final SequencedMap<Integer, RelNode> kept = new LinkedHashMap<>();

  public WithBinder(Analysis analysis, Scope scope) {
    this(analysis, scope, Set.of());
  }

  /** A binder that has some queries computed once for each outer row, by {@link #around}. */
  WithBinder(Analysis analysis, Scope scope, Set<String> toKeep) {
    this.analysis = analysis;
    this.scope = scope;
    this.toKeep = toKeep;
  }

  /** Names of the queries that would give other rows to each of their readers. */
  Set<String> unsettled() {
    return repeated.stream()
        .filter(name -> requireNonNull(finished.get(name)).readers() > 1)
        .collect(Collectors.toSet());
  }

  /** The query that WITH stands before, with what computes the kept rows. */
  RelNode around(RelNode query) {
    RelNode rel = query;
    for (Map.Entry<Integer, RelNode> each : kept.reversed().entrySet()) {
      rel = new WithRowsRel(each.getValue(), rel, each.getKey());
    }
    return rel;
  }

  public void bind(WithClause with) {
    var names = new HashSet<String>();
    for (CommonTableExpression expression : with.ctes()) {
      if (!names.add(expression.name())) {
        throw OrreryException.of(
                SqlState.DUPLICATE_ALIAS,
                "WITH query name \"%s\" specified more than once",
                expression.name())
            .at(expression.position());
      }
      if (with.recursive()) {
        scope.define(expression.name(), (reader, position) -> read(expression, reader, position));
      }
    }
    scope.announce(names);
    for (CommonTableExpression expression : with.ctes()) {
      CommonTable table = table(expression, with.recursive());
      scope.define(expression.name(), (_, _) -> table);
    }
  }

  /** Queries of WITH RECURSIVE see each other in any order: each is bound when it is first read. */
  private CommonTable read(CommonTableExpression expression, Scope reader, int position) {
    Recursion recursion = begun.get(expression.name());
    if (recursion == null) {
      return table(expression, true);
    }
    if (!begun.lastEntry().getKey().equals(expression.name())) {
      throw OrreryException.notSupported("mutual recursion between WITH items is not implemented")
          .at(expression.position());
    }
    return recursion.read(reader, position);
  }

  private CommonTable table(CommonTableExpression expression, boolean isRecursive) {
    String name = expression.name();
    if (finished.containsKey(name)) {
      return finished.get(name);
    }
    var recursion =
        new Recursion(
            analysis,
            expression,
            expression.statement() instanceof SelectStatement
                ? Recursion.Part.OTHER_QUERY
                : Recursion.Part.WRITE);
    begun.put(name, recursion);
    if (expression.statement() instanceof SelectStatement query) {
      QueryBody.SetOperation union = isRecursive ? union(query) : null;
      Runnable whenRead =
          analysis.accesses.apart(
              () ->
                  finished.put(
                      name,
                      union == null
                          ? plain(expression, query)
                          : recursive(expression, query, union, recursion)));
      requireNonNull(finished.get(name)).setWhenRead(whenRead);
    } else {
      finished.put(name, write(expression));
    }
    begun.remove(name);
    return requireNonNull(finished.get(name));
  }

  /** A write, which runs once and to its end, whoever reads what it returns. */
  private CommonTable write(CommonTableExpression expression) {
    if (!scope.isOutermost()) {
      throw OrreryException.notSupported(
              "WITH clause containing a data-modifying statement must be at the top level")
          .at(expression.position());
    }
    BoundQuery write =
        switch (expression.statement()) {
          case InsertStatement _, UpdateStatement _, DeleteStatement _ ->
              analysis.binders.write(analysis, expression.statement(), scope);
          case MergeStatement _ ->
              throw OrreryException.notSupported("MERGE not supported in WITH query")
                  .at(expression.position());
          case SelectStatement _ -> throw Invariant.broken("not a write");
        };
    int number = analysis.nextNumber();
    analysis.writes.put(number, write.rel());
    if (write.columns().isEmpty()) {
      return CommonTable.forbidden(
          OrreryException.notSupported(
              "WITH query \"%s\" does not have a RETURNING clause", expression.name()));
    }
    List<Target> columns = renamed(expression, write.columns());
    var returned = new WorkTableRel(analysis.cluster, number, write.rel().getRowType());
    return CommonTable.of(returned, Relations.references(analysis, returned, columns), -1);
  }

  private static boolean hasOrder(CommonTableExpression expression) {
    return expression.search() != null || expression.cycle() != null;
  }

  private static QueryBody.@Nullable SetOperation union(SelectStatement query) {
    return query.body() instanceof QueryBody.SetOperation operation
            && operation.operator() == QueryBody.SetOperator.UNION
        ? operation
        : null;
  }

  private CommonTable plain(CommonTableExpression expression, SelectStatement query) {
    return plain(expression, new QueryBinder(analysis).bind(query, scope).finish());
  }

  private CommonTable plain(CommonTableExpression expression, BoundQuery bound) {
    if (hasOrder(expression)) {
      throw OrreryException.of(SqlState.SYNTAX_ERROR, "WITH query is not recursive")
          .at(expression.position());
    }
    List<Target> columns = renamed(expression, bound.columns());
    if (toKeep.contains(expression.name())) {
      int number = analysis.nextNumber();
      kept.put(number, bound.rel());
      var rows = new WorkTableRel(analysis.cluster, number, bound.rel().getRowType());
      return CommonTable.of(rows, Relations.references(analysis, rows, columns), -1);
    }
    int spool = spool(expression, bound.rel());
    if (spool < 0 && Volatility.isVolatile(bound.rel()) && !OuterAggregate.isIn(bound.rel())) {
      repeated.add(expression.name());
    }
    return CommonTable.of(LockRowsRel.inWith(bound.rel()), columns, spool);
  }

  /** The number of the shared result; -1 when it must be computed per outer row or is inlined. */
  private int spool(CommonTableExpression expression, RelNode rel) {
    boolean isInlined =
        Boolean.FALSE.equals(expression.materialized()) && !Volatility.isVolatile(rel);
    if (isInlined || !RelOptUtil.getVariablesUsed(rel).isEmpty() || OuterAggregate.isIn(rel)) {
      return -1;
    }
    int number = analysis.nextNumber();
    if (Boolean.TRUE.equals(expression.materialized())) {
      analysis.materialized.add(number);
    }
    return number;
  }

  private static List<Target> renamed(CommonTableExpression expression, List<Target> columns) {
    if (expression.columns().size() > columns.size()) {
      throw OrreryException.of(
              SqlState.INVALID_COLUMN_REFERENCE,
              "WITH query \"%s\" has %d columns available but %d columns specified",
              expression.name(),
              columns.size(),
              expression.columns().size())
          .at(expression.position());
    }
    var renamed = new ArrayList<Target>();
    for (int i = 0; i < columns.size(); i++) {
      renamed.add(
          i < expression.columns().size()
              ? columns.get(i).withName(expression.columns().get(i))
              : columns.get(i));
    }
    return renamed;
  }

  /** A UNION, which is recursive if its right operand reads it. */
  private CommonTable recursive(
      CommonTableExpression expression,
      SelectStatement query,
      QueryBody.SetOperation written,
      Recursion recursion) {
    var queries = new QueryBinder(analysis);
    Scope inside = Scope.inside(analysis, scope);
    var inner = query.with();
    if (inner != null) {
      recursion.enter(Recursion.Part.INNER_WITH);
      new WithBinder(analysis, inside).bind(inner);
    }
    recursion.enter(Recursion.Part.INITIAL_TERM);
    QueryBody.SetOperation union = written;
    QueryDraft left = queries.body(union.left(), inside);
    int number = analysis.nextNumber();
    if (hasOrder(expression)) {
      // The terms are checked as they are written before they get more columns.
      recursion.enterRecursiveTerm(lastRound(expression, left, number));
      QueryDraft _ = queries.body(union.right(), inside);
      if (!recursion.isRead()) {
        return plain(expression, left.finish());
      }
      union =
          SearchAndCycle.extend(
              inside,
              expression,
              written,
              renamed(expression, left.columns()).stream().map(Target::name).toList());
      left = queries.body(union.left(), inside);
    }
    recursion.enterRecursiveTerm(lastRound(expression, left, number));
    QueryDraft right = queries.body(union.right(), inside);
    if (!recursion.isRead()) {
      return plain(expression, queries.union(query, union, left, right, inside).finish());
    }
    refuseClauses(query, union);
    List<Target> columns = renamed(expression, left.columns());
    QueryBinder.SetOperands operands = queries.unify("UNION", left, right, union);
    for (int i = 0; i < columns.size(); i++) {
      Bound value = columns.get(i).value();
      checkType(expression, i, columns.get(i), operands.columns().get(i));
      if (value instanceof Bound.Value initial
          && initial.declared() != operands.columns().get(i).value().declared()) {
        // The rows of the recursive term need not meet the rules of the initial term's domain.
        columns.set(i, columns.get(i).withValue(initial.as(null)));
      }
      if (value.type() == BuiltinTypes.RECORD_ARRAY) {
        columns.set(i, columns.get(i).withFields(operands.columns().get(i).fields()));
      }
      checkCollation(expression, i, columns.get(i), right.columns().get(i));
      if (!union.all()) {
        new OperatorResolver(analysis).requireEquality(value.type(), value.position());
      }
    }
    List<Target> compared = union.all() ? List.of() : operands.columns();
    RelNode rel =
        new RecursiveUnionRel(
            withKeys(operands.left(), compared),
            withKeys(operands.right(), compared),
            number,
            union.all(),
            operands.left().getRowType());
    return CommonTable.of(
        rel, Relations.references(analysis, rel, columns), spool(expression, rel));
  }

  /**
   * A term with a key behind its columns for each of them, if their bytes do not tell rows apart.
   */
  private RelNode withKeys(RelNode term, List<Target> compared) {
    List<Integer> all = IntStream.range(0, compared.size()).boxed().toList();
    Collations.Keyed keyed = analysis.collations.keyed(term, compared, all, SqlKind.EQUALS);
    if (keyed.columns().equals(all)) {
      return term;
    }
    List<RexNode> values =
        Stream.concat(all.stream(), keyed.columns().stream())
            .<RexNode>map(column -> analysis.rex.makeInputRef(keyed.rel(), column))
            .toList();
    return Relations.project(
        keyed.rel(), values, IntStream.range(0, values.size()).mapToObj(i -> "$" + i).toList());
  }

  /** The rows of the last round, with the types of the initial term; unknown ones become text. */
  private Supplier<CommonTable> lastRound(
      CommonTableExpression expression, QueryDraft initial, int number) {
    return () -> {
      List<Target> columns = renamed(expression, initial.finish().columns());
      var rows = new WorkTableRel(analysis.cluster, number, Relations.rowType(analysis, columns));
      return CommonTable.of(rows, Relations.references(analysis, rows, columns), -1);
    };
  }

  private static void refuseClauses(SelectStatement query, QueryBody.SetOperation union) {
    if (!query.orderBy().isEmpty()) {
      refuse("ORDER BY", query.orderBy().getFirst().expression());
    }
    refuse("OFFSET", query.offset());
    refuse("LIMIT", query.limit());
    if (!query.locking().isEmpty()) {
      throw OrreryException.notSupported(
          "FOR UPDATE/SHARE in a recursive query is not implemented");
    }
    QueryBinder.refuseLocks(union);
  }

  private static void refuse(String clause, @Nullable Expression given) {
    if (given != null) {
      throw OrreryException.notSupported("%s in a recursive query is not implemented", clause)
          .at(Positions.start(given));
    }
  }

  private static void checkType(
      CommonTableExpression expression, int index, Target initial, Target overall) {
    if (initial.value().type() == overall.value().type()
        && initial.value().typmod() == overall.value().typmod()) {
      return;
    }
    throw OrreryException.of(
            SqlState.DATATYPE_MISMATCH,
            "recursive query \"%s\" column %d has type %s in non-recursive term but type %s"
                + " overall",
            expression.name(),
            index + 1,
            TypeNames.format(initial.value().type(), initial.value().typmod()),
            TypeNames.format(overall.value().type(), overall.value().typmod()))
        .withHint("Cast the output of the non-recursive term to the correct type.")
        .at(initial.value().position());
  }

  private void checkCollation(
      CommonTableExpression expression, int index, Target initial, Target recursive) {
    DerivedCollation overall = DerivedCollation.merge(initial.collation(), recursive.collation());
    int oid = DerivedCollation.oid(initial.collation());
    if (overall != null && DerivedCollation.oid(overall) != oid) {
      throw OrreryException.of(
              SqlState.COLLATION_MISMATCH,
              "recursive query \"%s\" column %d has collation \"%s\" in non-recursive term but"
                  + " collation \"%s\" overall",
              expression.name(),
              index + 1,
              ColumnCollations.entry(analysis.catalog, Math.max(0, oid)).name(),
              Objects.requireNonNullElse(overall.rival(), overall).entry().name())
          .withHint("Use the COLLATE clause to set the collation of the non-recursive term.")
          .at(initial.value().position());
    }
  }
}
