package org.orrery.sql.bind.query;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.apache.calcite.rel.RelCollation;
import org.apache.calcite.rel.RelCollations;
import org.apache.calcite.rel.RelFieldCollation;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.core.AggregateCall;
import org.apache.calcite.rel.core.CorrelationId;
import org.apache.calcite.rel.logical.LogicalAggregate;
import org.apache.calcite.rel.logical.LogicalUnion;
import org.apache.calcite.rel.type.RelDataType;
import org.apache.calcite.rex.RexCall;
import org.apache.calcite.rex.RexInputRef;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.rex.RexShuttle;
import org.apache.calcite.rex.RexUtil;
import org.apache.calcite.sql.SqlAggFunction;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.sql.fun.SqlStdOperatorTable;
import org.apache.calcite.util.ImmutableBitSet;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.Invariant;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.base.list.Each;
import org.orrery.data.type.BuiltinTypes;
import org.orrery.sql.algebra.PgAggregate;
import org.orrery.sql.algebra.PgForm;
import org.orrery.sql.algebra.PgRelType;
import org.orrery.sql.bind.analysis.AggregateCalls;
import org.orrery.sql.bind.analysis.Analysis;
import org.orrery.sql.bind.analysis.Bound;
import org.orrery.sql.bind.analysis.Collations;
import org.orrery.sql.bind.analysis.Placeholder;
import org.orrery.sql.bind.analysis.Relations;
import org.orrery.sql.bind.analysis.Volatility;
import org.orrery.sql.function.CastDef.Context;

/**
 * Makes the aggregation of a SELECT: a projection of keys and arguments, the aggregate over it, and
 * what expressions over the grouped rows become over its output.
 */
final class GroupBinder {

  private final Analysis analysis;
  private final AggregateCalls calls;
  private final List<RexNode> keys;
  private final List<List<Integer>> sets;
  private final Map<Integer, RexNode> computed = new HashMap<>();

  /** By column: the keys of aggregates' volatile arguments, over the columns of the arguments. */
  private final Map<Integer, RexNode> argumentKeys = new HashMap<>();

  private Map<Integer, RexNode> sortKeys = Map.of();
  private @Nullable RelNode aggregate;

  /** The keys as {@link GroupKeyForms} writes them; null while only equal expressions match. */
  private @Nullable List<RexNode> spelledKeys;

  /**
   * A binder.
   *
   * @param keys what is grouped by, without repetitions
   * @param sets indexes of the keys of each grouping set; one set of all for plain GROUP BY
   */
  GroupBinder(
      Analysis analysis, AggregateCalls calls, List<RexNode> keys, List<List<Integer>> sets) {
    this.analysis = analysis;
    this.calls = calls;
    this.keys = new ArrayList<>(keys);
    this.sets = new ArrayList<>(sets);
    if (analysis.isInGroupingSets) {
      // As in PostgreSQL 15, an expression that is no key as written is matched after inlining.
      acceptOtherSpellings();
    }
  }

  boolean hasSingleSet() {
    return sets.size() == 1;
  }

  List<RexNode> keys() {
    return keys;
  }

  /** From now on, a key also matches the other ways of writing it. */
  void acceptOtherSpellings() {
    spelledKeys = keys.stream().map(key -> GroupKeyForms.of(analysis, key)).toList();
  }

  /** The key that an expression is; -1 for none. */
  int find(RexNode expression) {
    int key = keys.indexOf(expression);
    return key >= 0 || spelledKeys == null
        ? key
        : spelledKeys.indexOf(GroupKeyForms.of(analysis, expression));
  }

  /** Says what computes a key whose expression only marks it. */
  void compute(int key, RexNode expression) {
    computed.put(key, expression);
  }

  /** Adds a column that the keys determine. */
  void addDetermined(RexNode column) {
    sets.replaceAll(set -> Stream.concat(set.stream(), Stream.of(keys.size())).toList());
    keys.add(column);
  }

  /** Whether every grouping set has a key. */
  boolean isInAllSets(RexNode key) {
    int index = find(key);
    return sets.stream().allMatch(set -> set.contains(index));
  }

  /** The aggregate's node. */
  RelNode build(RelNode input, Set<CorrelationId> correlations) {
    var columns = new LinkedHashMap<RexNode, Integer>();
    keys.forEach(key -> columns.put(key, columns.size()));
    sortKeys = sortKeys();
    var nodes = new ArrayList<AggregateCall>();
    var pending = new ArrayList<PendingCall>();
    for (AggregateCalls.Call call : calls.calls()) {
      pending.add(prepare(call, input, columns));
    }
    var values = new LinkedHashMap<Integer, PendingCall>();
    for (int key : sortKeys.keySet()) {
      values.put(key, prepare(analysis.collations.representative(keys.get(key)), input, columns));
    }
    var expressions = new ArrayList<RexNode>(columns.keySet());
    sortKeys.forEach(
        (key, sortKey) ->
            expressions.set(
                key,
                Volatility.isVolatile(keys.get(key))
                    ? analysis.constant(PgRelType.typeOf(sortKey.getType()), null)
                    : sortKey));
    argumentKeys.forEach(
        (column, key) ->
            expressions.set(column, analysis.constant(PgRelType.typeOf(key.getType()), null)));
    computed.forEach(expressions::set);
    pending.forEach(call -> nodes.add(call.create()));
    if (!hasSingleSet()) {
      calls.groupings().forEach(each -> nodes.add(grouping(each.arguments())));
    }
    values.values().forEach(call -> nodes.add(call.create()));
    ImmutableBitSet all = ImmutableBitSet.range(keys.size());
    List<RelNode> rounds = new ArrayList<>();
    for (List<ImmutableBitSet> round : rounds()) {
      List<RexNode> read = forSet(round.getFirst()).visitList(expressions);
      read = analysis.keptCalls.isEmpty() ? read : withBodies(read);
      RelNode project =
          withVolatileKeys(
              Relations.project(input, read, names(columns.size()), correlations), values);
      rounds.add(
          round.size() == 1 && !round.getFirst().equals(all)
              ? ofOneSet(project, round.getFirst(), nodes)
              : LogicalAggregate.create(project, List.of(), all, round, nodes));
    }
    RelNode groups = rounds.size() == 1 ? rounds.getFirst() : LogicalUnion.create(rounds, true);
    aggregate = sortKeys.isEmpty() ? groups : withValues(groups);
    return aggregate;
  }

  /**
   * The groups of a set that leaves keys out. The planner takes an aggregate with one set for a
   * plain one, whose keys pass through it. So a projection adds the missing keys and the values of
   * GROUPING.
   */
  private RelNode ofOneSet(RelNode input, ImmutableBitSet set, List<AggregateCall> nodes) {
    List<AggregateCall> own = nodes.stream().filter(each -> !isGrouping(each)).toList();
    RelNode groups = LogicalAggregate.create(input, List.of(), set, null, own);
    var columns = new ArrayList<RexNode>();
    int next = 0;
    for (int key = 0; key < keys.size(); key++) {
      RelDataType type = input.getRowType().getFieldList().get(key).getType();
      columns.add(
          set.get(key)
              ? analysis.rex.makeInputRef(groups, next++)
              : analysis.constant(PgRelType.typeOf(type), null));
    }
    for (AggregateCall call : nodes) {
      if (isGrouping(call)) {
        long bits = 0;
        for (int key : call.getArgList()) {
          bits = bits << 1 | (set.get(key) ? 0 : 1);
        }
        columns.add(analysis.constant(BuiltinTypes.INT8, bits));
      } else {
        columns.add(analysis.rex.makeInputRef(groups, next++));
      }
    }
    return Relations.project(groups, columns, names(columns.size()));
  }

  private List<RexNode> withBodies(List<RexNode> expressions) {
    return new RexShuttle() {
      @Override
      public RexNode visitCall(RexCall call) {
        RexNode body = analysis.keptCalls.get(call);
        return body == null ? super.visitCall(call) : body.accept(this);
      }
    }.visitList(expressions);
  }

  private static boolean isGrouping(AggregateCall call) {
    return call.getAggregation().getKind() == SqlKind.GROUPING;
  }

  /** Makes direct arguments read NULL for the keys that a grouping set leaves out. */
  private RexShuttle forSet(ImmutableBitSet set) {
    var ofGroup =
        new RexShuttle() {
          @Override
          public RexNode visitInputRef(RexInputRef column) {
            return keys.contains(column) ? key(column) : column;
          }

          @Override
          public RexNode visitCall(RexCall call) {
            return keys.contains(call) ? key(call) : super.visitCall(call);
          }

          private RexNode key(RexNode key) {
            return set.get(keys.indexOf(key))
                ? key
                : analysis.constant(PgRelType.typeOf(key.getType()), null);
          }
        };
    return new RexShuttle() {
      @Override
      public RexNode visitCall(RexCall call) {
        return call.getOperator() instanceof PgForm form && form.form() instanceof PgForm.Direct
            ? call.getOperands().getFirst().accept(ofGroup)
            : super.visitCall(call);
      }
    };
  }

  /** What rows are grouped by in the place of texts of nondeterministic collations, by key. */
  private Map<Integer, RexNode> sortKeys() {
    var byKey = new LinkedHashMap<Integer, RexNode>();
    for (int i = 0; i < keys.size(); i++) {
      RexNode grouped = analysis.collations.grouped(keys.get(i));
      if (!grouped.equals(keys.get(i))) {
        byKey.put(i, grouped);
      }
    }
    return byKey;
  }

  /** Computes the sort keys of volatile keys from their values, which are so computed once. */
  private RelNode withVolatileKeys(RelNode rows, Map<Integer, PendingCall> values) {
    var columns = new ArrayList<RexNode>(analysis.rex.identityProjects(rows.getRowType()));
    values.forEach(
        (key, value) -> {
          if (Volatility.isVolatile(keys.get(key))) {
            RexNode column = columns.get(value.arguments().getFirst());
            columns.set(key, analysis.collations.grouped(column, keys.get(key)));
          }
        });
    argumentKeys.forEach(columns::set);
    return Relations.project(rows, columns, names(columns.size()));
  }

  /** Puts the values, which are the last columns, in the places of their sort keys. */
  private RelNode withValues(RelNode groups) {
    var columns = new ArrayList<RexNode>(analysis.rex.identityProjects(groups.getRowType()));
    for (int key : List.copyOf(sortKeys.keySet()).reversed()) {
      RexNode isGrouped = analysis.rex.makeCall(SqlStdOperatorTable.IS_NOT_NULL, columns.get(key));
      RexNode value = columns.removeLast();
      RexNode none = analysis.constant(PgRelType.typeOf(value.getType()), null);
      columns.set(
          key,
          analysis.rex.makeCall(
              value.getType(), SqlStdOperatorTable.CASE, List.of(isGrouped, value, none)));
    }
    return Relations.project(groups, columns, names(columns.size()));
  }

  private record PendingCall(
      AggregateCalls.Call call,
      RelDataType type,
      List<Integer> arguments,
      int filter,
      RelCollation order) {

    AggregateCall create() {
      return AggregateCall.create(
          new PgAggregate(call.function(), type),
          call.isDistinct(),
          false,
          false,
          List.of(),
          arguments,
          filter,
          null,
          order,
          type,
          null);
    }
  }

  private PendingCall prepare(
      AggregateCalls.Call call, RelNode input, Map<RexNode, Integer> columns) {
    int first = columns.size();
    var arguments = new ArrayList<Integer>();
    RexNode filter = call.filter();
    for (RexNode argument : call.arguments()) {
      arguments.add(
          column(AggregateCalls.guarded(analysis, argument, filter, input), columns, first));
    }
    int filterColumn =
        filter == null
            ? -1
            : column(analysis.rex.makeCall(SqlStdOperatorTable.IS_TRUE, filter), columns, first);
    var order = new ArrayList<RelFieldCollation>();
    for (AggregateCalls.Order item : call.order()) {
      order.add(
          new RelFieldCollation(
              column(AggregateCalls.guarded(analysis, item.rex(), filter, input), columns, first),
              item.isDescending()
                  ? RelFieldCollation.Direction.DESCENDING
                  : RelFieldCollation.Direction.ASCENDING,
              item.nullsFirst()
                  ? RelFieldCollation.NullDirection.FIRST
                  : RelFieldCollation.NullDirection.LAST));
    }
    for (int i = 0; i < arguments.size(); i++) {
      noteKey(call.arguments().get(i), arguments.get(i), call.arguments(), arguments);
    }
    for (int i = 0; i < order.size(); i++) {
      noteKey(call.order().get(i).rex(), order.get(i).getFieldIndex(), call.arguments(), arguments);
    }
    return new PendingCall(
        call, analysis.relType(call.type()), arguments, filterColumn, RelCollations.of(order));
  }

  /**
   * Notes a column that is the sort key of a volatile argument, or the row of keys by which
   * DISTINCT tells such arguments apart.
   */
  private void noteKey(RexNode key, int column, List<RexNode> arguments, List<Integer> places) {
    boolean isRow =
        key instanceof RexCall call
            && call.getOperator() instanceof PgForm form
            && form.form() instanceof PgForm.RowOf;
    List<RexNode> parts = isRow ? ((RexCall) key).getOperands() : List.of(key);
    if (Each.all(parts, part -> Collations.volatileUnder(part) == null)) {
      return;
    }
    var read = new ArrayList<RexNode>();
    for (RexNode part : parts) {
      RexNode text = Collations.sortedBy(part);
      int argument = arguments.indexOf(text == null ? part : text);
      if (argument < 0) {
        return;
      }
      RexNode value = new RexInputRef(places.get(argument), arguments.get(argument).getType());
      read.add(text == null ? value : ((RexCall) part).clone(part.getType(), List.of(value)));
    }
    argumentKeys.put(column, isRow ? ((RexCall) key).clone(key.getType(), read) : read.getFirst());
  }

  /**
   * The column of an expression. Aggregates share no volatile one from before {@code first} but a
   * key, and none that gets a sort key in the place of its value: they read a relabelled copy.
   */
  private int column(RexNode expression, Map<RexNode, Integer> columns, int first) {
    RexNode own = expression;
    while (columns.getOrDefault(own, first) < first
        && ((!keys.contains(own) && Volatility.isVolatile(own))
            || sortKeys.containsKey(columns.get(own)))) {
      own = analysis.relabel(own, PgRelType.typeOf(own.getType()));
    }
    return columns.computeIfAbsent(own, _ -> columns.size());
  }

  private static List<String> names(int count) {
    var names = new ArrayList<String>();
    for (int i = 0; i < count; i++) {
      names.add("$f" + i);
    }
    return names;
  }

  /**
   * The grouping sets in rounds. A repeated set goes to a further round, so that each round has it
   * once. If direct arguments read keys, each set has a round to itself.
   */
  private List<List<ImmutableBitSet>> rounds() {
    if (hasSingleSet()) {
      return List.of(List.of(ImmutableBitSet.range(keys.size())));
    }
    boolean isApart = calls.direct().stream().anyMatch(RexUtil::containsInputRef);
    var rounds = new ArrayList<TreeSet<ImmutableBitSet>>();
    for (List<Integer> set : sets) {
      ImmutableBitSet columns = ImmutableBitSet.of(set);
      if (isApart || rounds.stream().noneMatch(round -> round.add(columns))) {
        var round = new TreeSet<ImmutableBitSet>(ImmutableBitSet.ORDERING);
        round.add(columns);
        rounds.add(round);
      }
    }
    return rounds.stream().<List<ImmutableBitSet>>map(List::copyOf).toList();
  }

  private AggregateCall grouping(List<RexNode> arguments) {
    var columns = new ArrayList<Integer>();
    for (RexNode argument : arguments) {
      columns.add(keyOf(argument));
    }
    SqlAggFunction function = SqlStdOperatorTable.GROUPING;
    return AggregateCall.create(
        function,
        false,
        false,
        false,
        List.of(),
        columns,
        -1,
        null,
        RelCollations.EMPTY,
        analysis.types.createTypeWithNullability(analysis.relType(BuiltinTypes.INT8), false),
        null);
  }

  /** The key that an argument of GROUPING names; -1 for none. */
  private int keyOf(RexNode argument) {
    int key = find(argument);
    return key >= 0 ? key : find(GroupingBinder.apart(analysis, argument));
  }

  /** Checks the arguments of GROUPING calls. */
  void checkGroupings() {
    for (AggregateCalls.Grouping grouping : calls.groupings()) {
      for (RexNode argument : grouping.arguments()) {
        if (keyOf(argument) < 0) {
          throw OrreryException.of(
                  SqlState.GROUPING_ERROR,
                  "arguments to GROUPING must be grouping expressions of the associated query"
                      + " level")
              .at(grouping.position());
        }
      }
    }
  }

  /** Whether these are the aggregates computed. */
  boolean isOf(AggregateCalls aggregates) {
    return calls == aggregates;
  }

  /** The column of an aggregate call in the output. */
  int indexOf(Placeholder aggregate) {
    return keys.size() + aggregate.getIndex() - Placeholder.AGGREGATES;
  }

  /** What a placeholder is over the aggregate's output. */
  RexNode output(Placeholder placeholder) {
    int index = placeholder.getIndex();
    if (index < Placeholder.GROUPINGS) {
      return column(indexOf(placeholder));
    }
    if (hasSingleSet()) {
      return analysis.int4(0);
    }
    int grouping = keys.size() + calls.calls().size() + index - Placeholder.GROUPINGS;
    return analysis
        .coercion
        .convertOrFail(
            new Bound.Value(column(grouping), BuiltinTypes.INT8, -1, placeholder.position()),
            BuiltinTypes.INT4,
            -1,
            Context.EXPLICIT,
            placeholder.position())
        .rex();
  }

  /** A column of the aggregate's output. */
  RexNode column(int index) {
    RelNode node = aggregate;
    if (node == null) {
      throw Invariant.broken("the aggregate is not built yet");
    }
    return analysis.rex.makeInputRef(node, index);
  }

  /** The aggregate's row type. */
  RelDataType rowType() {
    RelNode node = aggregate;
    if (node == null) {
      throw Invariant.broken("the aggregate is not built yet");
    }
    return node.getRowType();
  }
}
