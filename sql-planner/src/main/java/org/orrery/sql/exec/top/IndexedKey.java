package org.orrery.sql.exec.top;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import java.util.function.IntUnaryOperator;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.orrery.data.type.BuiltinTypes;
import org.orrery.data.type.SqlType;
import org.orrery.sql.exec.plan.Expr;
import org.orrery.sql.exec.plan.Exprs;
import org.orrery.sql.exec.plan.KeptExpression;
import org.orrery.sql.exec.plan.PhysicalPlan;
import org.orrery.sql.exec.plan.ScanOrder;
import org.orrery.sql.exec.scan.KeySources;

/**
 * A column that is computed for joins or groups, while an index of the table that it comes from has
 * its expression. Each partition or part of a union must have such an index.
 */
public final class IndexedKey {

  /** By the node itself: a table that is joined with itself has equal scans. */
  private final IdentityHashMap<PhysicalPlan, Part> parts = new IdentityHashMap<>(1);

  private final List<KeySources.Source> sources = new ArrayList<>(1);
  private final List<PhysicalPlan> tables = new ArrayList<>(1);
  private final boolean keepsPartitions;

  private IndexedKey(boolean keepsPartitions) {
    this.keepsPartitions = keepsPartitions;
  }

  /**
   * What a column of a plan is; null for other columns.
   *
   * @param keepsPartitions whether the union of a table's partitions is one source
   */
  public static @Nullable IndexedKey of(PhysicalPlan plan, int column, boolean keepsPartitions) {
    var key = new IndexedKey(keepsPartitions);
    for (KeySources.Source source : KeySources.orComputed(plan, column, keepsPartitions)) {
      List<PhysicalPlan> values = key.values(source);
      if (values.isEmpty()) {
        return null;
      }
      values.forEach(each -> key.sources.add(new KeySources.Source(each, 0)));
    }
    return !key.sources.isEmpty() && reaches(plan, key.parts.keySet(), true) ? key : null;
  }

  /** Plans that give the key's value for each row of the scans. */
  public List<KeySources.Source> sources() {
    return sources;
  }

  /** These scans, and the unions of those that are partitions. */
  public List<PhysicalPlan> scans() {
    return tables;
  }

  /** The plans that give the values of a source; none unless indexes have them all. */
  private List<PhysicalPlan> values(KeySources.Source source) {
    if (source.scan() instanceof PhysicalPlan.Append partitions) {
      return ofPartitions(
          partitions,
          each -> {
            List<KeySources.Source> own = KeySources.orComputed(each, source.column(), true);
            return own.size() == 1 ? values(own.getFirst()) : List.of();
          });
    }
    if (!(source.scan() instanceof PhysicalPlan.Project(PhysicalPlan input, List<Expr> outputs))) {
      return List.of();
    }
    Expr key = outputs.get(source.column());
    var columns = new HashMap<Integer, Integer>();
    Exprs.inputs(key).forEach(column -> columns.put(column, column));
    return ScanOrder.isKept(key.type()) ? values(key, columns, input) : List.of();
  }

  /**
   * The same for an expression.
   *
   * @param columns which column of the plan each of its inputs is
   */
  @SuppressWarnings("ReferenceEquality") // A table that is joined with itself has equal scans.
  private List<PhysicalPlan> values(Expr key, Map<Integer, Integer> columns, PhysicalPlan plan) {
    var found = new ArrayList<PhysicalPlan>();
    var below = new ArrayList<Map<Integer, Integer>>();
    // Equal values of other types, such as 1.0 and 1.00, may give different keys within a group.
    boolean areTexts = true;
    for (Map.Entry<Integer, Integer> column : columns.entrySet()) {
      List<KeySources.Source> of =
          keepsPartitions
              ? KeySources.ofWholeTables(plan, column.getValue())
              : KeySources.of(plan, column.getValue());
      if (found.isEmpty()) {
        of.forEach(each -> found.add(each.scan()));
        of.forEach(_ -> below.add(new HashMap<>()));
      }
      if (of.isEmpty() || of.size() != found.size()) {
        return List.of();
      }
      for (int i = 0; i < of.size(); i++) {
        if (of.get(i).scan() != found.get(i)) {
          return List.of();
        }
        below.get(i).put(column.getKey(), of.get(i).column());
      }
      areTexts &= ScanOrder.isSame(plan.types().get(column.getValue()), BuiltinTypes.TEXT);
    }
    if (!reaches(plan, found, areTexts)) {
      return List.of();
    }
    var values = new ArrayList<PhysicalPlan>();
    for (int i = 0; i < found.size(); i++) {
      Map<Integer, Integer> own = below.get(i);
      switch (found.get(i)) {
        case PhysicalPlan.TableScan scan -> values.addAll(ofScan(key, own, scan));
        case PhysicalPlan.Append union ->
            values.addAll(ofPartitions(union, each -> values(key, own, each)));
        default -> {}
      }
      if (values.size() <= i) {
        return List.of();
      }
    }
    return values;
  }

  /** One union of the partitions' values, which leaves out the same partitions; else none. */
  private List<PhysicalPlan> ofPartitions(
      PhysicalPlan.Append partitions, Function<PhysicalPlan, List<PhysicalPlan>> values) {
    tables.add(partitions);
    var all = new ArrayList<PhysicalPlan>();
    for (PhysicalPlan each : partitions.inputs()) {
      List<PhysicalPlan> own = values.apply(each);
      if (own.size() != 1) {
        return List.of();
      }
      all.add(own.getFirst());
    }
    return all.isEmpty()
        ? List.of()
        : List.of(new PhysicalPlan.Append(all, all.getFirst().types(), partitions.choice()));
  }

  private List<PhysicalPlan> ofScan(
      Expr key, Map<Integer, Integer> columns, PhysicalPlan.TableScan scan) {
    if (scan.table().partitioning() != null || parts.containsKey(scan)) {
      return List.of();
    }
    for (KeptExpression kept : scan.indexes().kept()) {
      if (kept.is(key, i -> scan.columns().get(Objects.requireNonNull(columns.get(i))))
          && hasAllRows(scan, kept.column())) {
        var part = new Part(scan, kept);
        parts.put(scan, part);
        tables.add(scan);
        return List.of(part.values());
      }
    }
    return List.of();
  }

  /**
   * Whether a kept column has a value for each row of a scan. The key of a partial index is a CASE,
   * whose condition the scan itself must test.
   */
  private static boolean hasAllRows(PhysicalPlan.TableScan scan, int column) {
    List<Expr> tested = scan.filter() == null ? List.of() : Exprs.conjuncts(scan.filter());
    IntUnaryOperator inSchema = i -> i < scan.columns().size() ? scan.columns().get(i) : -1;
    for (KeptExpression kept : scan.indexes().kept()) {
      if (kept.column() == column && kept.value() instanceof Expr.Case partial) {
        for (Expr needed : Exprs.conjuncts(partial.whens().getFirst().condition())) {
          if (tested.stream().noneMatch(each -> KeptExpression.isSame(each, needed, inSchema))) {
            return false;
          }
        }
      }
    }
    return true;
  }

  /** The plan, which may now leave out the rows that have none of some values. */
  public PhysicalPlan narrowed(PhysicalPlan plan, List<Object> values) {
    // Storage may give further rows, and what is computed of a part of a group may fail.
    boolean hasGroups = !reaches(plan, parts.keySet(), false);
    var others = new IdentityHashMap<PhysicalPlan, PhysicalPlan>();
    parts.forEach((scan, part) -> others.put(scan, part.narrowed(values, hasGroups)));
    return with(plan, others, true);
  }

  /** A scan whose table keeps the key's values. */
  private record Part(PhysicalPlan.TableScan scan, KeptExpression kept) {

    /** The key's value for each row of the scan. */
    PhysicalPlan values() {
      return new PhysicalPlan.Project(new PhysicalPlan.Project(scan, row()), List.of(kept.value()));
    }

    /** The scan's columns in the places at which the kept expression reads them. */
    private List<Expr> row() {
      var row = new ArrayList<Expr>();
      for (int column = 0; column < kept.column(); column++) {
        int place = scan.columns().indexOf(column);
        row.add(
            place < 0
                ? new Expr.Constant(null, BuiltinTypes.BOOL)
                : new Expr.Input(place, scan.columnTypes().get(place)));
      }
      return row;
    }

    /** The rows that have one of some values, and perhaps others unless they must be exact. */
    PhysicalPlan narrowed(List<Object> values, boolean isExact) {
      SqlType type = kept.value().type();
      List<Expr> listed =
          values.stream().<Expr>map(value -> new Expr.Constant(value, type)).toList();
      SqlType array = BuiltinTypes.arrayOf(type);
      if (array == null) {
        return scan;
      }
      var bounds = new ArrayList<>(scan.bounds());
      bounds.add(
          new PhysicalPlan.TableScan.Bound(
              kept.column(),
              PhysicalPlan.TableScan.Comparison.ANY,
              new Expr.ArrayOf(listed, false, array)));
      PhysicalPlan found = scan.withBounds(bounds);
      return isExact ? only(found, values) : found;
    }

    /** Just those of the scan's rows that have one of some values. */
    private PhysicalPlan only(PhysicalPlan found, List<Object> values) {
      List<Expr> wide = row();
      var outputs = new ArrayList<Expr>();
      for (SqlType type : scan.types()) {
        wide.add(new Expr.Input(outputs.size(), type));
        outputs.add(new Expr.Input(wide.size() - 1, type));
      }
      var isListed = new Expr.In(kept.value(), values, false);
      return new PhysicalPlan.Project(
          new PhysicalPlan.Filter(new PhysicalPlan.Project(found, wide), isListed), outputs);
    }
  }

  /** Whether {@link #with} finds all of some nodes. */
  private static boolean reaches(
      PhysicalPlan plan, Collection<PhysicalPlan> nodes, boolean mayGroup) {
    var unmet = new IdentityHashMap<PhysicalPlan, PhysicalPlan>();
    nodes.forEach(node -> unmet.put(node, node));
    var _ = with(plan, unmet, mayGroup);
    return unmet.isEmpty();
  }

  /**
   * A plan with other nodes below its filters, projections, joins and unions, and perhaps below
   * nodes that take rows together.
   *
   * @param others loses the nodes that are replaced
   */
  private static PhysicalPlan with(
      PhysicalPlan plan, IdentityHashMap<PhysicalPlan, PhysicalPlan> others, boolean mayGroup) {
    PhysicalPlan other = others.remove(plan);
    if (other != null) {
      return other;
    }
    int count = others.size();
    UnaryOperator<PhysicalPlan> below = input -> with(input, others, mayGroup);
    PhysicalPlan changed =
        switch (plan) {
          case PhysicalPlan.HashJoin join ->
              join.with(below.apply(join.left()), below.apply(join.right()));
          case PhysicalPlan.Append union ->
              new PhysicalPlan.Append(
                  union.inputs().stream().map(below).toList(), union.types(), union.choice());
          case PhysicalPlan.Filter filter ->
              new PhysicalPlan.Filter(below.apply(filter.input()), filter.condition());
          case PhysicalPlan.Project project ->
              new PhysicalPlan.Project(below.apply(project.input()), project.expressions());
          case PhysicalPlan.NestedLoop join ->
              new PhysicalPlan.NestedLoop(
                  join.kind(),
                  below.apply(join.left()),
                  join.right(),
                  join.correlation(),
                  join.condition());
          default -> mayGroup ? grouping(plan, below) : plan;
        };
    return others.size() == count ? plan : changed;
  }

  private static PhysicalPlan grouping(PhysicalPlan plan, UnaryOperator<PhysicalPlan> below) {
    return switch (plan) {
      case PhysicalPlan.Sort sort -> new PhysicalPlan.Sort(below.apply(sort.input()), sort.keys());
      case PhysicalPlan.HashAggregate groups ->
          new PhysicalPlan.HashAggregate(
              below.apply(groups.input()), groups.keys(), groups.groupingSets(), groups.calls());
      case PhysicalPlan.DistinctOn first ->
          new PhysicalPlan.DistinctOn(below.apply(first.input()), first.keys());
      case PhysicalPlan.Window window ->
          new PhysicalPlan.Window(
              below.apply(window.input()), window.partition(), window.order(), window.calls());
      default -> plan;
    };
  }
}
