package org.orrery.sql.bind.query;

import com.google.common.collect.ImmutableSet;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import org.apache.calcite.plan.RelOptUtil;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.core.CorrelationId;
import org.apache.calcite.rel.core.JoinRelType;
import org.apache.calcite.rel.logical.LogicalCorrelate;
import org.apache.calcite.rel.logical.LogicalJoin;
import org.apache.calcite.rel.logical.LogicalProject;
import org.apache.calcite.rel.type.RelDataType;
import org.apache.calcite.rex.RexCorrelVariable;
import org.apache.calcite.rex.RexFieldAccess;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.rex.RexShuttle;
import org.apache.calcite.rex.RexUtil;
import org.apache.calcite.sql.fun.SqlStdOperatorTable;
import org.apache.calcite.util.ImmutableBitSet;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.base.list.Each;
import org.orrery.data.type.BuiltinTypes;
import org.orrery.sql.algebra.Rels;
import org.orrery.sql.algebra.SubqueryFinder;
import org.orrery.sql.algebra.ValuesRel;
import org.orrery.sql.bind.analysis.Analysis;
import org.orrery.sql.bind.analysis.Bound;
import org.orrery.sql.bind.analysis.Clause;
import org.orrery.sql.bind.analysis.Namespace.Column;
import org.orrery.sql.bind.analysis.Namespace.Item;
import org.orrery.sql.bind.analysis.Namespace.Source;
import org.orrery.sql.bind.analysis.OperatorResolver;
import org.orrery.sql.bind.analysis.RecordKeys;
import org.orrery.sql.bind.analysis.Recursion;
import org.orrery.sql.bind.analysis.Relations;
import org.orrery.sql.bind.analysis.RowLocking;
import org.orrery.sql.bind.analysis.Scope;
import org.orrery.sql.bind.analysis.UnionTypes;
import org.orrery.sql.bind.analysis.Volatility;
import org.orrery.sql.bind.expression.ExpressionBinder;
import org.orrery.sql.bind.expression.OuterReferences;
import org.orrery.sql.parser.ast.Expression;
import org.orrery.sql.parser.ast.OperatorName;
import org.orrery.sql.parser.ast.TableRef;
import org.orrery.sql.privilege.Privilege;

/** Binds joins, with ON, USING and NATURAL, and LATERAL right sides. */
final class JoinBinder {

  private final Analysis analysis;
  private final FromBinder from;

  JoinBinder(Analysis analysis, FromBinder from) {
    this.analysis = analysis;
    this.from = from;
  }

  /** The next item of a FROM list; {@code refusal} is about the items before it. */
  Source cross(Source left, TableRef item, Scope outer, Scope.Refusal refusal) {
    Right right = right(left, item, outer, refusal);
    FromBinder.checkNames(analysis, left.items(), right.source().items());
    List<Item> items = both(left, right.source());
    RelNode rel = join(left.rel(), right, JoinRelType.INNER, analysis.bool(true), Set.of());
    return new Source(rel, items, held(left, right, JoinRelType.INNER, List.of()));
  }

  /** The conditions that hold for all rows of a join, of its sides and of its {@code own}. */
  private static List<RexNode> held(Source left, Right right, JoinRelType type, List<RexNode> own) {
    var held = new ArrayList<RexNode>(type == JoinRelType.INNER ? own : List.of());
    if (!type.generatesNullsOnLeft()) {
      held.addAll(left.conditions());
    }
    if (!type.generatesNullsOnRight()) {
      int width = left.rel().getRowType().getFieldCount();
      right.source().conditions().forEach(each -> held.add(RexUtil.shift(each, width)));
    }
    return held;
  }

  /** The conjuncts of a condition, except those whose subqueries read its {@code rows}. */
  static List<RexNode> conjuncts(RexNode condition, Set<CorrelationId> rows) {
    return Each.kept(
        RelOptUtil.conjunctions(condition),
        each ->
            rows.isEmpty() || Collections.disjoint(OuterReferences.of(List.of(each)).rows(), rows));
  }

  /** The right side of a join with the left row's variables it uses. */
  private record Right(Source source, Set<CorrelationId> lateral) {}

  private Right right(Source left, TableRef item, Scope outer, Scope.Refusal refusal) {
    Scope beside = outer.beside(left.items(), left.rel().getRowType(), FromBinder.isLateral(item));
    Source source = beside.refusing(refusal, () -> from.bind(item, beside));
    return new Right(source, beside.takeCorrelations());
  }

  private static List<Item> both(Source left, Source right) {
    var items = new ArrayList<Item>(left.items());
    int width = left.rel().getRowType().getFieldCount();
    right.items().forEach(item -> items.add(item.shifted(width)));
    return items;
  }

  private RelNode join(
      RelNode left,
      Right right,
      JoinRelType type,
      RexNode condition,
      Set<CorrelationId> correlations) {
    RelNode rightRel = right.source().rel();
    if (right.lateral().isEmpty()) {
      return LogicalJoin.create(
          left, rightRel, List.of(), condition, ImmutableSet.copyOf(correlations), type);
    }

    CorrelationId id = right.lateral().iterator().next();
    RelNode extended = type == JoinRelType.INNER ? withColumns(left, id, rightRel) : null;
    if (extended != null) {
      return condition.isAlwaysTrue()
          ? extended
          : Relations.filter(extended, condition, correlations);
    }
    ImmutableBitSet all = ImmutableBitSet.range(left.getRowType().getFieldCount());
    var lateral =
        new LateralCondition(
            analysis.rex, left.getRowType(), id, rightRel.getRowType(), correlations);
    var ofLeft = new ArrayList<RexNode>();
    var ofRight = new ArrayList<RexNode>();
    for (RexNode conjunct : RelOptUtil.conjunctions(condition)) {
      if (type == JoinRelType.INNER && isAbout(all, conjunct)) {
        ofLeft.add(conjunct);
      } else {
        ofRight.add(lateral.insideRight(conjunct));
      }
    }
    RelNode leftRel = filtered(left, ofLeft, Set.of());
    rightRel = filtered(rightRel, ofRight, Set.copyOf(correlations));
    return LogicalCorrelate.create(leftRel, rightRel, List.of(), id, all, type);
  }

  /** One filter for all conjuncts, so that they keep their order and guard each other. */
  private RelNode filtered(RelNode rows, List<RexNode> conjuncts, Set<CorrelationId> correlations) {
    return conjuncts.isEmpty()
        ? rows
        : Relations.filter(rows, RexUtil.composeConjunction(analysis.rex, conjuncts), correlations);
  }

  /**
   * {@code LATERAL (SELECT expressions)} as further columns of the left rows, which are computed a
   * batch at a time and can be keys of joins; null for any other right side.
   */
  private @Nullable RelNode withColumns(RelNode left, CorrelationId id, RelNode right) {
    if (!(right instanceof LogicalProject project)
        || !(project.getInput() instanceof ValuesRel values)
        || values.getRowType().getFieldCount() > 0
        || values.rows().size() != 1
        || project.getProjects().stream()
            .anyMatch(each -> SubqueryFinder.hasSubquery(each) || Volatility.isVolatile(each))) {
      return null;
    }
    var ofLeft =
        new RexShuttle() {
          @Override
          public RexNode visitFieldAccess(RexFieldAccess access) {
            return access.getReferenceExpr() instanceof RexCorrelVariable variable
                    && variable.id.equals(id)
                ? analysis.rex.makeInputRef(left, access.getField().getIndex())
                : access;
          }
        };
    var columns = new ArrayList<RexNode>(analysis.rex.identityProjects(left.getRowType()));
    columns.addAll(ofLeft.visitList(project.getProjects()));
    return Relations.project(
        left, columns, FromBinder.joined(analysis, left, right).getFieldNames());
  }

  /** Whether a condition is known to read these columns and no others. */
  private static boolean isAbout(ImmutableBitSet columns, RexNode condition) {
    ImmutableBitSet read = RelOptUtil.InputFinder.bits(condition);
    return !read.isEmpty() && columns.contains(read) && !SubqueryFinder.hasSubquery(condition);
  }

  Source bind(TableRef.Join join, Scope outer) {
    JoinRelType type =
        switch (join.type()) {
          case CROSS, INNER -> JoinRelType.INNER;
          case LEFT -> JoinRelType.LEFT;
          case RIGHT -> JoinRelType.RIGHT;
          case FULL -> JoinRelType.FULL;
        };
    Source left =
        type.generatesNullsOnLeft()
            ? optional(
                analysis.within(
                    Recursion.Enclosure.OUTER_JOIN, () -> from.bind(join.left(), outer)))
            : from.bind(join.left(), outer);
    Right right = right(left, join, type, outer);
    FromBinder.checkNames(analysis, left.items(), right.source().items());
    RowLocking locking = outer.locking();
    if (locking != null && join.alias() != null) {
      locking.refuseNamed(join.alias().name(), "a join");
    }
    if (locking != null) {
      locking.refuseNamed(join.usingAlias(), "a join");
    }
    if (locking != null && type.generatesNullsOnRight()) {
      locking.requireNone(right.source().items());
    }
    if (locking != null && type.generatesNullsOnLeft()) {
      locking.requireNone(left.items());
    }
    List<String> using = join.natural() ? natural(left, right.source()) : join.using();
    List<Item> items = both(left, right.source());
    if (!using.isEmpty()) {
      return using(join, using, left, right, type, items);
    }
    RexNode condition = analysis.bool(true);
    Set<CorrelationId> correlations = Set.of();
    Expression on = join.condition();
    if (on != null) {
      RelDataType row = FromBinder.joined(analysis, left.rel(), right.source().rel());
      Scope inside = outer.beside(items, row, true);
      condition =
          outer.withoutItemsBeside(
              () -> ExpressionBinder.plain(inside, Clause.JOIN_ON).condition(on, "JOIN/ON"));
      correlations = inside.takeCorrelations();
    }
    RelNode rel = join(left.rel(), right, type, condition, correlations);
    return new Source(
        rel,
        aliased(join, items, null),
        held(left, right, type, conjuncts(condition, correlations)));
  }

  private Right right(Source left, TableRef.Join join, JoinRelType type, Scope outer) {
    Scope.Refusal refusal =
        (item, position) ->
            type.generatesNullsOnLeft()
                ? FromBinder.invalidReference(item, position)
                    .withDetail(
                        "The combining JOIN type must be INNER or LEFT for a LATERAL reference.")
                : null;
    if (!type.generatesNullsOnRight()) {
      return right(left, join.right(), outer, refusal);
    }
    Right right =
        analysis.within(
            Recursion.Enclosure.OUTER_JOIN, () -> right(left, join.right(), outer, refusal));
    return new Right(optional(right.source()), right.lateral());
  }

  /** A side of an outer join, whose items can tell a missing row from a row of NULLs. */
  private Source optional(Source side) {
    RelNode rel = side.rel();
    int width = rel.getRowType().getFieldCount();
    var items = new ArrayList<Item>();
    for (Item item : side.items()) {
      RexNode presence = item.presence() == null ? item.rowName() : item.presence();
      if (presence == null) {
        rel = rel.getRowType().getFieldCount() == width ? marked(rel) : rel;
        presence = analysis.rex.makeInputRef(rel, width);
      }
      items.add(item.withPresence(presence));
    }
    return new Source(rel, items);
  }

  private RelNode marked(RelNode rel) {
    var values = new ArrayList<RexNode>(analysis.rex.identityProjects(rel.getRowType()));
    var names = new ArrayList<>(rel.getRowType().getFieldNames());
    values.add(analysis.constant(BuiltinTypes.INT4, 1L));
    names.add(Rels.PRESENCE_COLUMN + names.size());
    return Relations.project(rel, values, names);
  }

  /** Columns of both sides that NATURAL joins on. */
  private static List<String> natural(Source left, Source right) {
    var names = new ArrayList<String>();
    for (Column column : visible(left.items())) {
      if (visible(right.items()).stream().anyMatch(each -> each.name().equals(column.name()))) {
        names.add(column.name());
      }
    }
    return names;
  }

  private static List<Column> visible(List<Item> items) {
    var columns = new ArrayList<Column>();
    for (Item item : items) {
      if (item.areColumnsVisible()) {
        columns.addAll(item.columns());
      }
    }
    return columns;
  }

  private static Column only(List<Column> columns, String name, String side) {
    Column found = null;
    for (Column column : columns) {
      if (column.name().equals(name)) {
        if (found != null) {
          throw OrreryException.of(
              SqlState.AMBIGUOUS_COLUMN,
              "common column name \"%s\" appears more than once in %s table",
              name,
              side);
        }
        found = column;
      }
    }
    if (found == null) {
      throw OrreryException.of(
          SqlState.UNDEFINED_COLUMN,
          "column \"%s\" specified in USING clause does not exist in %s table",
          name,
          side);
    }
    return found;
  }

  private Source using(
      TableRef.Join join,
      List<String> names,
      Source left,
      Right right,
      JoinRelType type,
      List<Item> items) {
    int width = left.rel().getRowType().getFieldCount();
    List<Column> leftColumns = visible(left.items());
    var rightItems = new ArrayList<Item>();
    right.source().items().forEach(item -> rightItems.add(item.shifted(width)));
    List<Column> rightColumns = visible(rightItems);
    var operators = new OperatorResolver(analysis);
    var conditions = new ArrayList<RexNode>();
    var merged = new ArrayList<Column>();
    for (String name : names) {
      if (merged.stream().anyMatch(column -> column.name().equals(name))) {
        throw OrreryException.of(
            SqlState.DUPLICATE_COLUMN,
            "column name \"%s\" appears more than once in USING clause",
            name);
      }
      Column a = only(leftColumns, name, "left");
      Column b = only(rightColumns, name, "right");
      analysis.accesses.needs(a.tableOid(), a.number(), Privilege.SELECT);
      analysis.accesses.needs(b.tableOid(), b.number(), Privilege.SELECT);

      Bound leftValue = compared(a);
      Bound rightValue = compared(b);
      merged.add(merged(name, a, b, type, List.of(leftValue, rightValue)));
      conditions.add(
          analysis.coercion.condition(
              operators.call(OperatorName.of("="), leftValue, rightValue, join.position()),
              "JOIN/USING"));
    }
    RexNode condition =
        conditions.size() == 1
            ? conditions.getFirst()
            : analysis.logic(SqlStdOperatorTable.AND, conditions);
    RelNode rel = join(left.rel(), right, type, condition, Set.of());
    var columns = new ArrayList<Column>(merged);
    rest(leftColumns, names, columns);
    rest(rightColumns, names, columns);
    return new Source(
        rel, aliased(join, items, new Merged(merged, columns)), held(left, right, type, List.of()));
  }

  /** A column of USING with its collation, or with those of its fields. */
  private Bound compared(Column column) {
    analysis.collations.column(column.rex(), column.collation(), OrreryException.NO_POSITION);
    return new Bound.Value(
        RecordKeys.shaped(analysis, column.rex(), column.fields()),
        column.type(),
        column.typmod(),
        OrreryException.NO_POSITION,
        column.declared());
  }

  private static void rest(List<Column> from, List<String> names, List<Column> columns) {
    from.stream().filter(column -> !names.contains(column.name())).forEach(columns::add);
  }

  private Column merged(String name, Column a, Column b, JoinRelType type, List<Bound> both) {
    UnionTypes.Common common = UnionTypes.of(analysis.coercion, both, "JOIN/USING");
    RexNode left = UnionTypes.convert(analysis.coercion, both.get(0), common.type(), "JOIN/USING");
    RexNode right = UnionTypes.convert(analysis.coercion, both.get(1), common.type(), "JOIN/USING");
    // PostgreSQL's inner join takes the side that needs no conversion. Here it is always the left
    // one, by which stored queries may group and sort.
    Column origin = type == JoinRelType.RIGHT ? b : a;
    boolean isSame = origin.type() == common.type() && type != JoinRelType.FULL;
    RexNode rex =
        switch (type) {
          case RIGHT -> right;
          case FULL ->
              analysis.rex.makeCall(
                  analysis.relType(common.type()),
                  SqlStdOperatorTable.COALESCE,
                  List.of(left, right));
          default -> left;
        };
    return new Column(
            name,
            rex,
            common.type(),
            common.typmod(),
            isSame ? origin.tableOid() : 0,
            isSame ? origin.number() : 0)
        .withDomain(a.declared() == b.declared() ? a.declared() : null)
        .withCollation(analysis.collations.of(rex));
  }

  /** What USING makes visible: the merged columns, then all columns of the join. */
  private record Merged(List<Column> merged, List<Column> columns) {}

  /** The places of a join's columns that have been dropped since the query was stored. */
  private static List<Integer> dropped(List<Item> items, List<Column> merged) {
    List<String> using = merged.stream().map(Column::name).toList();
    var places = new ArrayList<Integer>();
    int place = using.size();
    for (Item item : items) {
      for (Optional<Column> column :
          item.areColumnsVisible() ? item.formerColumns() : List.<Optional<Column>>of()) {
        if (column.isEmpty()) {
          places.add(place++);
        } else if (!using.contains(column.get().name())) {
          place++;
        }
      }
    }
    return places;
  }

  private static TableRef.Alias without(TableRef.Alias alias, List<Integer> places) {
    List<String> names =
        IntStream.range(0, alias.columns().size())
            .filter(place -> !places.contains(place))
            .mapToObj(alias.columns()::get)
            .toList();
    return new TableRef.Alias(alias.name(), names, alias.position());
  }

  /** The names of a join: an alias hides its parts, USING their columns. */
  private List<Item> aliased(TableRef.Join join, List<Item> items, @Nullable Merged merged) {
    TableRef.Alias alias = join.alias();
    String usingAlias = join.usingAlias();
    if (alias == null && merged == null) {
      return items;
    }
    List<Column> columns = merged == null ? visible(items) : merged.columns();
    List<Integer> dropped = dropped(items, merged == null ? List.of() : merged.merged());
    var result = new ArrayList<Item>();
    if (alias != null) {
      alias = without(alias, dropped);
      if (alias.columns().size() > columns.size()) {
        throw OrreryException.of(
            SqlState.INVALID_COLUMN_REFERENCE,
            "join expression \"%s\" has %d columns available but %d columns specified",
            alias.name(),
            columns.size(),
            alias.columns().size());
      }
      result.add(
          new Item(
                  alias.name(),
                  null,
                  null,
                  FromBinder.renamed(alias.name(), columns, alias),
                  true,
                  true)
              .withDropped(dropped));
      items.stream().filter(RowLocking::isRowIds).forEach(result::add);
      return result;
    }
    result.add(new Item(null, null, null, columns, false, true).withDropped(dropped));
    if (usingAlias != null && merged != null) {
      result.add(new Item(usingAlias, null, null, merged.merged(), true, false));
      FromBinder.checkNames(analysis, items, result);
    }
    items.forEach(item -> result.add(item.withoutColumns()));
    return result;
  }
}
