package org.orrery.sql.exec.plan;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.IntPredicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.orrery.base.list.Each;
import org.orrery.data.PhysicalKind;
import org.orrery.data.type.Oids;
import org.orrery.data.type.TypeOrder;
import org.orrery.sql.exec.plan.PhysicalPlan.TableScan;
import org.orrery.sql.exec.plan.PhysicalPlan.TableScan.Bound;
import org.orrery.sql.exec.plan.PhysicalPlan.TableScan.Comparison;
import org.orrery.sql.exec.plan.PlanColumns.Origin;
import org.orrery.sql.function.FunctionDef;
import org.orrery.storage.api.ScanRequest.FirstOf;
import org.orrery.storage.api.ScanRequest.FirstOf.End;
import org.orrery.storage.api.schema.ColumnSchema;
import org.orrery.storage.api.schema.TableSchema;

/**
 * Tells table scans that the first or last row of each key is enough, such as the newest of each
 * device: storage knows these rows. A scan is told so through whatever keeps or leaves out all rows
 * of a key alike, for which more columns are made part of the key where necessary. A scan may give
 * other rows, too.
 */
public final class FirstOfKeys {

  /** Stands for aggregates that need more than one row of a group. */
  public static final Edge NO_EDGE = new Edge(-1, false);

  private final End end;
  private final boolean nullsFirst;

  /** What the rows wanted satisfy, beside the scan's own bounds. */
  private final List<Bound> further;

  private FirstOfKeys(End end, boolean nullsFirst, List<Bound> further) {
    this.end = end;
    this.nullsFirst = nullsFirst;
    this.further = further;
  }

  /** The rows with the least or greatest value of a column. */
  public record Edge(int column, boolean isLast) {}

  /** A sort whose reader wants only the first row of each key. */
  public static PhysicalPlan.Sort of(PhysicalPlan.Sort sort, List<Integer> keys) {
    for (SortKey key : sort.keys()) {
      if (!keys.contains(key.column())) {
        PhysicalPlan input =
            below(sort.input(), keys, key.column(), key.isDescending(), key.nullsFirst());
        return new PhysicalPlan.Sort(input, sort.keys());
      }
    }
    return sort;
  }

  /**
   * Aggregates that may all come from the first or last row of a group, such as {@code last(value,
   * time)} and {@code max(time)}. Without aggregates any row of a group will do.
   */
  public static PhysicalPlan.HashAggregate of(PhysicalPlan.HashAggregate plan) {
    if (plan.calls().isEmpty()) {
      PhysicalPlan input = anyRow(plan.input(), plan.keys());
      return new PhysicalPlan.HashAggregate(input, plan.keys(), plan.groupingSets(), plan.calls());
    }
    List<Edge> edges = Each.mapped(plan.calls(), FirstOfKeys::edge);
    Edge edge = Each.all(edges, edges.getFirst()::equals) ? edges.getFirst() : null;
    boolean isSummary =
        plan.keys().isEmpty()
            && plan.input() instanceof TableScan
            && Each.all(plan.calls(), call -> call.arguments().size() == 1);
    // Statistics of blocks know the least and greatest values of all rows.
    if (plan.groupingSets().size() != 1 || isSummary) {
      return plan;
    }
    if (edge == null || edge.equals(NO_EDGE)) {
      return ofSeries(plan, _ -> false);
    }
    if (plan.keys().isEmpty() && isInFirstChunk(plan.input(), edge.column())) {
      return plan;
    }
    PhysicalPlan input = below(plan.input(), plan.keys(), edge.column(), edge.isLast(), false);
    return new PhysicalPlan.HashAggregate(input, plan.keys(), plan.groupingSets(), plan.calls());
  }

  /** Columns of groups, where these read arrays only as {@code (array_agg(v ORDER BY time))[1]}. */
  public static PhysicalPlan.Project of(PhysicalPlan.Project plan) {
    if (!(plan.input() instanceof PhysicalPlan.HashAggregate groups)
        || Each.all(groups.calls(), call -> call.order().isEmpty())) {
      return plan;
    }
    var read = new TreeSet<Integer>();
    plan.expressions()
        .forEach(each -> addInputs(each, FirstOfKeys::firstOf, read, new TreeSet<>()));
    return new PhysicalPlan.Project(
        ofSeries(groups, call -> !read.contains(groups.keys().size() + call)), plan.expressions());
  }

  /** The array of which an expression is the first element; else null. */
  private static @Nullable Expr firstOf(Expr node) {
    return node instanceof Expr.Subscript(Expr array, List<Expr> indexes, var _)
            && indexes.size() == 1
            && indexes.getFirst() instanceof Expr.Constant(Long index, var _)
            && index == 1
        ? array
        : null;
  }

  /**
   * Groups of a hypertable whose aggregates come from either end of its time, also with FILTER.
   *
   * @param isFirstEnough whether only the first element of a call's array is read
   */
  private static PhysicalPlan.HashAggregate ofSeries(
      PhysicalPlan.HashAggregate plan, IntPredicate isFirstEnough) {
    var keys = new TreeSet<>(plan.keys());
    var edges = new HashSet<Edge>();
    for (int i = 0; i < plan.calls().size(); i++) {
      AggregateCall call = plan.calls().get(i);
      boolean isCut = isFirstEnough.test(i) && !call.order().isEmpty();
      edges.add(isCut ? edgeOfArray(call, plan.input()) : edgeOfAdmitted(call));
      if (call.filter() >= 0) {
        keys.add(call.filter());
      }
    }
    Edge edge = edges.iterator().next();
    if (plan.keys().isEmpty()
        || plan.groupingSets().size() != 1
        || edges.stream().anyMatch(each -> each.column() < 0 || each.column() != edge.column())
        || !(PlanColumns.origin(plan.input(), edge.column()) instanceof Origin(var scan, int time))
        || time != timeOf(scan.table())
        || isLookup(withoutKeyBounds(plan, scan), time)) {
      return plan;
    }
    End end = edges.size() == 1 ? End.of(edge.isLast()) : End.BOTH;
    PhysicalPlan told =
        new FirstOfKeys(end, false, List.of()).told(plan.input(), keys, edge.column());
    return told == null
        ? plan
        : new PhysicalPlan.HashAggregate(told, plan.keys(), plan.groupingSets(), plan.calls());
  }

  /** A scan without the bounds that only choose some of the groups by their keys. */
  private static TableScan withoutKeyBounds(PhysicalPlan.HashAggregate groups, TableScan scan) {
    var bounds = new ArrayList<>(scan.bounds());
    for (int key : groups.keys()) {
      Origin origin = PlanColumns.origin(groups.input(), key);
      bounds.removeIf(
          bound ->
              origin != null
                  && origin.scan().equals(scan)
                  && origin.position() == bound.column()
                  && isEquality(bound)
                  && !scan.table().isTime(bound.column()));
    }
    return scan.withBounds(bounds);
  }

  /** Where the first element of a sorted aggregate comes from, if its first key is never NULL. */
  private static Edge edgeOfArray(AggregateCall call, PhysicalPlan input) {
    SortKey key = call.order().getFirst();
    // An outer join makes times NULL.
    return listsValues(call, input)
            && (!key.nullsFirst() || !Plans.has(input, PhysicalPlan.HashJoin.class::isInstance))
        ? new Edge(key.column(), key.isDescending())
        : NO_EDGE;
  }

  /** Whether a call is {@code array_agg}, but of no arrays: those fail unless of one length. */
  public static boolean listsValues(AggregateCall call, PhysicalPlan input) {
    return Oids.isBuiltIn(call.function().oid())
        && call.function().name().equals("array_agg")
        && !call.type().equals(input.types().get(call.arguments().getFirst()));
  }

  /** The position of a hypertable's time; -1 for other tables. */
  private static int timeOf(TableSchema table) {
    TableSchema.Partitioning partitioning = table.partitioning();
    return partitioning == null ? -1 : table.indexOf(partitioning.timeColumnId());
  }

  /**
   * A plan of which any row is enough for each key. A hypertable then gives the newest, if one
   * index has the key's columns and no condition finds the rows sooner.
   *
   * @param keys columns of the plan
   */
  public static PhysicalPlan anyRow(PhysicalPlan plan, Collection<Integer> keys) {
    if (plan instanceof PhysicalPlan.Project(PhysicalPlan input, List<Expr> outputs)
        && Each.all(outputs, Exprs::isSteady)) {
      var inputs = new TreeSet<Integer>();
      keys.forEach(key -> inputs.addAll(Exprs.inputs(outputs.get(key))));
      return new PhysicalPlan.Project(anyRow(input, inputs), outputs);
    }
    var read = new TreeSet<>(keys);
    if (plan instanceof PhysicalPlan.Filter filter && Exprs.isSteady(filter.condition())) {
      read.addAll(Exprs.inputs(filter.condition()));
      return new PhysicalPlan.Filter(anyRow(filter.input(), read), filter.condition());
    }
    if (plan instanceof PhysicalPlan.HashJoin join
        && !join.kind().givesPairs()
        && join.kind().givesLeft()
        && join.residual() == null) {
      join.alternatives().forEach(each -> read.addAll(each.left()));
      PhysicalPlan left = anyRow(join.left(), read);
      return left.equals(join.left()) ? join : join.with(left, join.right());
    }
    if (!(plan instanceof TableScan scan) || keys.isEmpty()) {
      return plan;
    }
    TableSchema table = scan.table();
    int time = timeOf(table);
    if (time < 0 || table.columns().get(time).kind() != PhysicalKind.LONG || isLookup(scan, time)) {
      return plan;
    }
    TableScan told =
        new FirstOfKeys(End.GREATEST, false, List.of())
            .by(scan, new TreeSet<>(keys), List.of(), time);
    FirstOf first = told == null ? null : told.indexes().firstOf();
    return told != null && first != null && isInOneIndex(table, first.keys()) ? told : plan;
  }

  /**
   * Whether an index may find the scan's rows. A search for first rows reads a whole segment,
   * however few rows pass the conditions.
   */
  private static boolean isLookup(TableScan scan, int time) {
    ScanIndexes.Asked asked = scan.indexes().asked();
    return !asked.terms().isEmpty()
        || !asked.nullColumns().isEmpty()
        || !asked.oneOf().isEmpty()
        || !scan.indexes().optional().isEmpty()
        || scan.bounds().stream().anyMatch(bound -> bound.column() != time || isEquality(bound));
  }

  private static boolean isEquality(Bound bound) {
    return bound.comparison() == Comparison.EQUAL || bound.comparison() == Comparison.ANY;
  }

  private static boolean isInOneIndex(TableSchema table, List<Integer> columns) {
    List<Integer> ids = columns.stream().map(each -> table.columns().get(each).columnId()).toList();
    return table.sortColumnIds().containsAll(ids)
        || table.indexes().stream().anyMatch(index -> index.containsAll(ids));
  }

  /** Whether the first row of all by a column is in the first or last chunk, as times are. */
  private static boolean isInFirstChunk(PhysicalPlan input, int column) {
    return input instanceof TableScan scan
        && column < scan.columns().size()
        && scan.columns().get(column) == timeOf(scan.table());
  }

  /**
   * A join with the least or greatest value of each group of the same table, as {@code JOIN (SELECT
   * device, max(time) … GROUP BY device)}: only the first rows of each key have partners.
   */
  public static PhysicalPlan.HashJoin of(PhysicalPlan.HashJoin join) {
    if (join.alternatives().size() != 1) {
      return join;
    }
    PhysicalPlan.HashJoin.Keys keys = join.alternatives().getFirst();
    PhysicalPlan left = null;
    PhysicalPlan right = null;
    switch (join.kind()) {
      case INNER, SEMI, RIGHT_SEMI -> {
        left = partners(join.left(), keys.left(), join.right(), keys.right());
        right =
            left == null ? partners(join.right(), keys.right(), join.left(), keys.left()) : null;
      }
      case RIGHT, RIGHT_ANTI ->
          left = partners(join.left(), keys.left(), join.right(), keys.right());
      case LEFT, ANTI -> right = partners(join.right(), keys.right(), join.left(), keys.left());
      case FULL -> {
        // All rows come out.
      }
    }
    return left == null && right == null
        ? join
        : join.with(left == null ? join.left() : left, right == null ? join.right() : right);
  }

  /** A plan that gives the rows that may be partners of groups; null when all may. */
  private static @Nullable PhysicalPlan partners(
      PhysicalPlan plan, List<Integer> columns, PhysicalPlan other, List<Integer> otherColumns) {
    GroupEdges groups = GroupEdges.of(other);
    if (groups == null) {
      return null;
    }
    List<Integer> keys = new ArrayList<>();
    var covered = new TreeSet<Integer>();
    int ordered = -1;
    Edge edge = NO_EDGE;
    for (int i = 0; i < columns.size(); i++) {
      int output = PlanColumns.below(other, otherColumns.get(i), groups.groups());
      Origin origin = PlanColumns.origin(plan, columns.get(i));
      if (output < 0 || origin == null || !groups.isSame(output, origin)) {
        continue;
      }
      if (output < groups.groups().keys().size()) {
        keys.add(columns.get(i));
        covered.add(output);
      } else if (ordered < 0) {
        ordered = columns.get(i);
        edge = edge(groups.groups().calls().get(output - groups.groups().keys().size()));
      }
    }
    if (ordered < 0 || covered.size() < groups.groups().keys().size()) {
      return null;
    }
    Origin time = PlanColumns.origin(plan, ordered);
    List<Bound> bounds = time == null ? null : groups.boundsOf(time.position());
    boolean isOfOneScan =
        keys.stream().allMatch(key -> PlanColumns.isSameScan(PlanColumns.origin(plan, key), time));
    return bounds == null || !isOfOneScan
        ? null
        : new FirstOfKeys(End.of(edge.isLast()), false, bounds)
            .told(plan, new TreeSet<>(keys), ordered);
  }

  /** The end of a group by a column that an aggregate comes from; NO_EDGE for other aggregates. */
  public static Edge edge(AggregateCall call) {
    return call.filter() < 0 ? edgeOfAdmitted(call) : NO_EDGE;
  }

  /** The same among the rows that the call's FILTER admits. */
  private static Edge edgeOfAdmitted(AggregateCall call) {
    boolean isPlain = !call.isDistinct() && call.order().isEmpty();
    return isPlain ? edge(call.function(), call.arguments()) : NO_EDGE;
  }

  /** The same of an aggregate function with some columns as its arguments. */
  public static Edge edge(FunctionDef function, List<Integer> arguments) {
    if (!Oids.isBuiltIn(function.oid())) {
      return NO_EDGE;
    }
    return switch (function.schema() + "." + function.name()) {
      case "pg_catalog.min" -> new Edge(arguments.get(0), false);
      case "pg_catalog.max" -> new Edge(arguments.get(0), true);
      case "public.first" -> new Edge(arguments.get(1), false);
      case "public.last" -> new Edge(arguments.get(1), true);
      default -> NO_EDGE;
    };
  }

  /**
   * A plan of which the rows with the first value of a column are enough for each key.
   *
   * @param keys columns of the plan
   */
  public static PhysicalPlan below(
      PhysicalPlan plan,
      Collection<Integer> keys,
      int column,
      boolean isDescending,
      boolean nullsFirst) {
    PhysicalPlan told =
        new FirstOfKeys(End.of(isDescending), nullsFirst, List.of())
            .told(plan, new TreeSet<>(keys), column);
    return told == null ? plan : told;
  }

  /** The plan over scans that were told; null when they need all rows. */
  private @Nullable PhysicalPlan told(PhysicalPlan plan, Set<Integer> keys, int column) {
    if (keys.contains(column)) {
      return null;
    }
    return switch (plan) {
      case TableScan scan -> told(scan, keys, List.of(), column);
      case PhysicalPlan.Filter filter -> {
        keys.addAll(deciding(filter.condition(), column));
        PhysicalPlan input =
            Exprs.isSteady(filter.condition()) ? told(filter.input(), keys, column) : null;
        yield input == null ? null : new PhysicalPlan.Filter(input, filter.condition());
      }
      case PhysicalPlan.Project project -> told(project, keys, column);
      case PhysicalPlan.Sort sort -> {
        PhysicalPlan input = told(sort.input(), keys, column);
        yield input == null ? null : new PhysicalPlan.Sort(input, sort.keys());
      }
      case PhysicalPlan.HashJoin join -> told(join, keys, column);
      case PhysicalPlan.Append append -> {
        List<PhysicalPlan> inputs = new ArrayList<>();
        for (PhysicalPlan input : append.inputs()) {
          PhysicalPlan told = told(input, new TreeSet<>(keys), column);
          inputs.add(told == null ? input : told);
        }
        yield new PhysicalPlan.Append(inputs, append.types(), append.choice());
      }
      default -> null;
    };
  }

  private @Nullable PhysicalPlan told(
      TableScan scan, Set<Integer> keys, List<Expr> computed, int column) {
    if (scan.withRowIds()) {
      return null;
    }
    if (TypeOrder.isOfLongs(scan.columnTypes().get(column))) {
      return by(scan, keys, computed, scan.columns().get(column));
    }
    // The first UUID of version 7 is among those of the first time.
    int time = timeOfUuid(scan, scan.columns().get(column));
    TableScan told = time < 0 ? null : by(scan, keys, computed, time);
    return keys.contains(column) ? null : told;
  }

  /** The column of a table that keeps the times of a column of UUIDs; else -1. */
  private static int timeOfUuid(TableScan scan, int uuids) {
    for (KeptExpression kept : scan.indexes().kept()) {
      if (kept.value() instanceof Expr.Call(FunctionDef function, List<Expr> arguments, var _)
          && Oids.isBuiltIn(function.oid())
          && function.name().equals("uuid_timestamp")
          && arguments.getFirst() instanceof Expr.Input(int column, var _)
          && column == uuids) {
        return kept.column();
      }
    }
    return -1;
  }

  /**
   * The scan, told to go by a column of its table that it need not read; else null.
   *
   * @param computed further keys
   */
  private @Nullable TableScan by(
      TableScan scan, Set<Integer> keys, List<Expr> computed, int ordered) {
    TableSchema.Partitioning partitioning = scan.table().partitioning();
    ColumnSchema order = scan.table().columns().get(ordered);
    boolean isNeverNull =
        order.isNotNull()
            || (partitioning != null && partitioning.timeColumnId() == order.columnId());
    if (scan.withRowIds() || (nullsFirst && !isNeverNull)) {
      return null;
    }
    List<Expr> conditions = scan.filter() == null ? List.of() : Exprs.conjuncts(scan.filter());
    var alike = new ArrayList<>(computed);
    for (Expr condition : conditions) {
      // Storage gives the first rows of those within the bounds.
      Bound bound = LongBounds.saying(condition, scan);
      if (bound == null || bound.column() != ordered) {
        alike.add(condition);
      }
    }
    var tested = new TreeSet<Integer>();
    alike.forEach(each -> addInputs(each, FirstOfKeys::testedForNull, keys, tested));
    tested.removeAll(keys);
    List<Integer> tableKeys =
        Stream.concat(keys.stream(), tested.stream()).map(scan.columns()::get).toList();
    if (tableKeys.subList(0, keys.size()).contains(ordered) || !Each.all(alike, Exprs::isSteady)) {
      return null;
    }
    List<Bound> bounds = new ArrayList<>(scan.bounds());
    bounds.addAll(further);
    return scan.withBounds(bounds)
        .withIndexes(scan.indexes().with(new FirstOf(tableKeys, keys.size(), ordered, end)));
  }

  private @Nullable PhysicalPlan told(PhysicalPlan.Project project, Set<Integer> keys, int column) {
    if (!(project.expressions().get(column) instanceof Expr.Input(int below, var _))
        || !Each.all(project.expressions(), Exprs::isSteady)) {
      return null;
    }
    var inputs = new TreeSet<Integer>();
    List<Expr> computed = keys.stream().map(project.expressions()::get).toList();
    PhysicalPlan input;
    if (project.input() instanceof TableScan scan) {
      input = told(scan, inputs, computed, below);
    } else {
      computed.forEach(each -> inputs.addAll(Exprs.inputs(each)));
      input = told(project.input(), inputs, below);
    }
    return input == null ? null : new PhysicalPlan.Project(input, project.expressions());
  }

  /** Rows that are equal in all that a join compares have the same partners. */
  private @Nullable PhysicalPlan told(PhysicalPlan.HashJoin join, Set<Integer> keys, int column) {
    int width = join.left().types().size();
    boolean isLeft = join.kind().givesPairs() ? column < width : join.kind().givesLeft();
    // Where only one side comes out, its columns are in their places.
    int first = isLeft || !join.kind().givesPairs() ? 0 : width;
    var own = new TreeSet<Integer>();
    for (int key : keys) {
      if (!join.kind().givesPairs() || key < width == isLeft) {
        own.add(key - first);
      }
    }
    for (PhysicalPlan.HashJoin.Keys compared : join.alternatives()) {
      own.addAll(isLeft ? compared.left() : compared.right());
    }
    if (join.residual() != null) {
      if (!Exprs.isSteady(join.residual())) {
        return null;
      }
      // An outer or anti join also gives the rows that fail.
      boolean keepsPassing =
          switch (join.kind()) {
            case INNER, SEMI, RIGHT_SEMI -> true;
            case LEFT, RIGHT, FULL, ANTI, RIGHT_ANTI -> false;
          };
      int ordered = isLeft ? column - first : column - first + width;
      for (int input :
          keepsPassing ? deciding(join.residual(), ordered) : Exprs.inputs(join.residual())) {
        if (input < width == isLeft) {
          own.add(isLeft ? input : input - width);
        }
      }
    }
    PhysicalPlan side = told(isLeft ? join.left() : join.right(), own, column - first);
    return side == null
        ? null
        : isLeft ? join.with(side, join.right()) : join.with(join.left(), side);
  }

  /**
   * The columns that a condition reads, without the ordered one where the first row passes if any
   * does, as under {@code time >= installed_at} for the newest.
   */
  private Set<Integer> deciding(Expr condition, int ordered) {
    var read = new TreeSet<Integer>();
    for (Expr conjunct : Exprs.conjuncts(condition)) {
      boolean isOpen =
          end != End.BOTH && LongBounds.isOpenTowards(conjunct, ordered, end == End.GREATEST);
      Exprs.inputs(conjunct).stream().filter(each -> !isOpen || each != ordered).forEach(read::add);
    }
    return read;
  }

  private static @Nullable Expr testedForNull(Expr node) {
    return node instanceof Expr.IsNull test ? test.operand() : null;
  }

  /**
   * Notes the columns that an expression reads.
   *
   * @param operandOf what a node reads only a part of; null for other nodes
   */
  private static void addInputs(
      Expr node,
      Function<Expr, @Nullable Expr> operandOf,
      Set<Integer> whole,
      Set<Integer> inPart) {
    if (node instanceof Expr.Input input) {
      whole.add(input.index());
    } else if (operandOf.apply(node) instanceof Expr.Input input) {
      inPart.add(input.index());
    } else {
      Exprs.children(node).forEach(each -> addInputs(each, operandOf, whole, inPart));
    }
  }
}
