package org.orrery.sql.explain;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.orrery.sql.catalog.Catalog;
import org.orrery.sql.catalog.ChunkRelation;
import org.orrery.sql.catalog.Relation;
import org.orrery.sql.catalog.SystemSchemas;
import org.orrery.sql.exec.CurrentRow;
import org.orrery.sql.exec.ExecutionContext;
import org.orrery.sql.exec.group.BlockSummaries;
import org.orrery.sql.exec.operator.OperatorFactory;
import org.orrery.sql.exec.plan.AggregateCall;
import org.orrery.sql.exec.plan.Expr;
import org.orrery.sql.exec.plan.Exprs;
import org.orrery.sql.exec.plan.PhysicalPlan;
import org.orrery.sql.exec.plan.Plans;
import org.orrery.sql.exec.plan.SortKey;
import org.orrery.sql.exec.plan.TableTarget;
import org.orrery.sql.exec.plan.TermBound;
import org.orrery.sql.parser.deparse.Deparser;
import org.orrery.sql.plan.bounds.IndexPath;
import org.orrery.storage.api.Split;
import org.orrery.storage.api.schema.UniqueKey;

/** Describes physical plans under the names that PostgreSQL and TimescaleDB give nodes. */
final class PlanDescriber {

  private final Catalog catalog;
  private final ExprText expressions;
  private final OperatorFactory factory;
  private final boolean isVerbose;

  /** Results whose plans are described already, below the first that reads them. */
  private final Set<Integer> results = new HashSet<>();

  /** Each node asks for the names of all below it. */
  private final IdentityHashMap<PhysicalPlan, List<String>> knownNames = new IdentityHashMap<>();

  private int subplanCount;

  private PlanDescriber(Catalog catalog, ExecutionContext context, boolean isVerbose) {
    this.catalog = catalog;
    this.expressions = new ExprText(catalog.functions(), context.format());
    this.factory = new OperatorFactory(context);
    this.isVerbose = isVerbose;
  }

  /**
   * The tree of a plan.
   *
   * @param context an execution of it, which says which chunks it reads
   * @param isVerbose whether to say what each operator gives, and schemas of relations
   */
  static PlanNode describe(
      PhysicalPlan plan, Catalog catalog, ExecutionContext context, boolean isVerbose) {
    return new PlanDescriber(catalog, context, isVerbose).node(plan);
  }

  /** Filters and projections are no operators of PostgreSQL: it has them in what they read. */
  private PlanNode node(PhysicalPlan plan) {
    Map<String, Object> details = new LinkedHashMap<>();
    List<String> output = columnNames(plan);
    if (isVerbose && output.size() == plan.types().size() && !output.isEmpty()) {
      details.put("Output", output);
    }
    List<PlanNode> inputs = new ArrayList<>();
    PhysicalPlan operator = plan;
    Map<String, Object> filters = new LinkedHashMap<>();
    while (operator instanceof PhysicalPlan.Filter
        || operator instanceof PhysicalPlan.Project
        || operator instanceof PhysicalPlan.KeyedRows) {
      if (operator instanceof PhysicalPlan.Filter filter) {
        addFilter(filters, filter.condition(), columnNames(filter.input()));
      }
      addSubplans(inputs, operator);
      operator = Plans.inputs(operator).getFirst();
    }
    PlanTitle title = PlanTitle.of(operator, catalog, isVerbose);
    addDetails(details, operator);
    filters.forEach((name, text) -> details.merge(name, text, (a, b) -> a + " AND " + b));
    if (operator instanceof PhysicalPlan.TableScan scan && scan.table().partitioning() != null) {
      inputs.addAll(0, chunks(scan, details));
    } else if (!(operator instanceof PhysicalPlan.Spool spool) || results.add(spool.number())) {
      inputs.addAll(0, Plans.inputs(operator).stream().map(this::node).toList());
    }
    addSubplans(inputs, operator);
    return new PlanNode(plan, null, title.text(), title.facts(), details, inputs, null);
  }

  private void addSubplans(List<PlanNode> inputs, PhysicalPlan plan) {
    if (plan instanceof PhysicalPlan.TableScan) {
      return; // Those in its bounds are in a filter above.
    }
    for (Expr expression : Plans.expressions(plan)) {
      Exprs.visit(
          expression,
          each -> {
            if (each instanceof Expr.Subquery subquery) {
              subplanCount++;
              PhysicalPlan of =
                  subquery.plan() instanceof PhysicalPlan.Spool spool
                      ? spool.input()
                      : subquery.plan();
              inputs.add(node(of).named("SubPlan " + subplanCount));
            }
          });
    }
  }

  /** The chunks that a scan of a hypertable reads; what it leaves out becomes a detail. */
  private List<PlanNode> chunks(PhysicalPlan.TableScan scan, Map<String, Object> details) {
    List<Split> read = scan.chunks() == null ? factory.chunks(scan) : null;
    if (read == null) {
      return List.of();
    }
    ExecutionContext context = factory.context();
    int all = context.access().chunks(scan.table().storageId(), context.snapshot()).size();
    if (all > read.size()) {
      details.put("Chunks excluded during startup", all - read.size());
    }
    List<PlanNode> nodes = new ArrayList<>();
    for (Split split : read) {
      ChunkRelation chunk = catalog.chunk(split.chunk());
      if (chunk != null) {
        boolean isColumnstore = catalog.compressedChunk(chunk.oid()) != null;
        String name = isVerbose ? chunk.qualifiedName() : chunk.name();
        PlanTitle title = PlanTitle.chunk(name, isColumnstore);
        nodes.add(
            new PlanNode(
                scan, split, title.text(), title.facts(), new LinkedHashMap<>(), List.of(), null));
      }
    }
    return nodes;
  }

  private void addDetails(Map<String, Object> details, PhysicalPlan plan) {
    switch (plan) {
      case PhysicalPlan.TableScan scan -> {
        IndexPath path = IndexPath.of(scan, catalog);
        boolean isChunks = scan.table().partitioning() != null;
        if (path != null && !path.terms().isEmpty()) {
          addTerms(details, path.terms(), columnNames(scan));
        } else if (path != null) {
          addBounds(details, scan, path.bounds());
        } else if (isChunks && !scan.bounds().isEmpty()) {
          addBounds(details, scan, scan.bounds());
        }
        addFilter(details, path == null ? scan.filter() : path.rest(scan), columnNames(scan));
      }
      case PhysicalPlan.SystemScan scan when scan.source() instanceof CurrentRow row ->
          details.put("TID Cond", "CURRENT OF " + Deparser.identifier(row.cursor()));
      case PhysicalPlan.Sort sort ->
          details.put("Sort Key", sortKeys(sort.keys(), columnNames(sort.input())));
      case PhysicalPlan.HashAggregate aggregate when BlockSummaries.of(aggregate) != null ->
          details.put("Whole Blocks", "from statistics");
      case PhysicalPlan.HashAggregate aggregate when !aggregate.keys().isEmpty() ->
          details.put("Group Key", keys(aggregate.keys(), columnNames(aggregate.input())));
      case PhysicalPlan.HashJoin join when join.alternatives().getFirst().left().isEmpty() ->
          details.put("Partners", "from an index made for the join");
      case PhysicalPlan.HashJoin join -> {
        List<String> left = columnNames(join.left());
        List<String> right = columnNames(join.right());
        details.put(
            "Hash Cond",
            join.alternatives().stream()
                .map(
                    keys ->
                        "(%s = %s)"
                            .formatted(
                                String.join(", ", keys(keys.left(), left)),
                                String.join(", ", keys(keys.right(), right))))
                .collect(Collectors.joining(" OR ")));
      }
      case PhysicalPlan.Modify modify when modify.onConflict() != null ->
          addConflict(details, modify.target(), modify.onConflict());
      default -> {
        // Its title says it all.
      }
    }
  }

  private void addConflict(
      Map<String, Object> details, TableTarget target, PhysicalPlan.Modify.OnConflict conflict) {
    details.put("Conflict Resolution", conflict.assignments().isEmpty() ? "NOTHING" : "UPDATE");
    details.put(
        "Conflict Arbiter Indexes", conflict.arbiters().stream().map(UniqueKey::name).toList());
    Expr where = conflict.where();
    if (where != null) {
      var names = new ArrayList<String>();
      String relation = PlanTitle.relation(target.schema(), catalog, false);
      for (String table : List.of(relation, "excluded")) {
        target.columnNames().forEach(column -> names.add(table + "." + column));
      }
      details.put("Conflict Filter", expressions.of(where, names));
    }
  }

  private void addTerms(Map<String, Object> details, List<TermBound> some, List<String> names) {
    List<String> terms =
        some.stream().map(each -> expressions.of(each.condition(), names)).toList();
    String all = String.join(" AND ", terms);
    details.put("Index Cond", terms.size() == 1 ? all : "(" + all + ")");
  }

  private void addBounds(
      Map<String, Object> details,
      PhysicalPlan.TableScan scan,
      List<PhysicalPlan.TableScan.Bound> some) {
    List<String> bounds = some.stream().map(bound -> bound(scan, bound)).toList();
    String all = String.join(" AND ", bounds);
    details.put("Index Cond", bounds.size() == 1 ? all : "(" + all + ")");
  }

  private String bound(PhysicalPlan.TableScan scan, PhysicalPlan.TableScan.Bound bound) {
    String value = expressions.of(bound.value(), List.of());
    return "(%s %s %s)"
        .formatted(
            Deparser.identifier(scan.table().columns().get(bound.column()).name()),
            symbol(bound.comparison()),
            bound.comparison() == PhysicalPlan.TableScan.Comparison.ANY
                ? "(" + value + ")"
                : value);
  }

  private void addFilter(
      Map<String, Object> details, @Nullable Expr condition, List<String> names) {
    if (condition != null) {
      details.merge(
          "Filter", expressions.of(condition, names), (first, more) -> first + " AND " + more);
    }
  }

  private static String symbol(PhysicalPlan.TableScan.Comparison comparison) {
    return switch (comparison) {
      case LESS -> "<";
      case LESS_OR_EQUAL -> "<=";
      case EQUAL -> "=";
      case GREATER_OR_EQUAL -> ">=";
      case GREATER -> ">";
      case ANY -> "= ANY";
    };
  }

  private static List<String> keys(List<Integer> keys, List<String> names) {
    return keys.stream().map(key -> name(names, key)).toList();
  }

  private static List<String> sortKeys(List<SortKey> keys, List<String> names) {
    return keys.stream().map(key -> name(names, key.column()) + direction(key)).toList();
  }

  private static String direction(SortKey key) {
    if (key.isDescending()) {
      return key.nullsFirst() ? " DESC" : " DESC NULLS LAST";
    }
    return key.nullsFirst() ? " NULLS FIRST" : "";
  }

  static String name(List<String> names, int index) {
    return index < names.size() ? names.get(index) : "$" + index;
  }

  private @Nullable Relation systemRelation(String name) {
    Relation relation = catalog.relation(SystemSchemas.PG_CATALOG, name);
    return relation == null ? catalog.relation(SystemSchemas.INFORMATION_SCHEMA, name) : relation;
  }

  /** Names of a node's output columns as far as they are known. */
  private List<String> columnNames(PhysicalPlan plan) {
    List<String> names = knownNames.get(plan);
    if (names == null) {
      names = findNames(plan);
      knownNames.put(plan, names);
    }
    return names;
  }

  private List<String> findNames(PhysicalPlan plan) {
    return switch (plan) {
      case PhysicalPlan.TableScan scan ->
          scan.columns().stream()
              .map(c -> Deparser.identifier(scan.table().columns().get(c).name()))
              .toList();
      case PhysicalPlan.SystemScan scan -> {
        Relation relation = systemRelation(scan.name());
        yield relation == null
            ? List.of()
            : scan.columns().stream()
                .map(c -> Deparser.identifier(relation.columns().get(c).name()))
                .toList();
      }
      case PhysicalPlan.Project project -> {
        List<String> names = columnNames(project.input());
        yield project.expressions().stream().map(e -> expressions.of(e, names)).toList();
      }
      case PhysicalPlan.HashAggregate aggregate -> {
        List<String> names = columnNames(aggregate.input());
        var all = new ArrayList<String>();
        aggregate.keys().forEach(key -> all.add(name(names, key)));
        aggregate.calls().forEach(call -> all.add(callText(call, names)));
        yield all;
      }
      case PhysicalPlan.HashJoin join -> joinedNames(join.kind(), join.left(), join.right());
      case PhysicalPlan.NestedLoop join -> joinedNames(join.kind(), join.left(), join.right());
      case PhysicalPlan.Filter _,
          PhysicalPlan.Sort _,
          PhysicalPlan.Limit _,
          PhysicalPlan.LockRows _,
          PhysicalPlan.Spool _,
          PhysicalPlan.KeyedRows _,
          PhysicalPlan.DistinctOn _ ->
          columnNames(Plans.inputs(plan).getFirst());
      default -> List.of();
    };
  }

  private List<String> joinedNames(
      PhysicalPlan.JoinKind kind, PhysicalPlan left, PhysicalPlan right) {
    if (!kind.givesPairs()) {
      return columnNames(kind.keepsRight() ? right : left);
    }
    var all = new ArrayList<>(columnNames(left));
    for (int unknown = all.size(), width = left.types().size(); unknown < width; unknown++) {
      all.add(name(all, unknown));
    }
    all.addAll(columnNames(right));
    return all;
  }

  private static String callText(AggregateCall call, List<String> names) {
    String arguments =
        call.arguments().isEmpty() ? "*" : String.join(", ", keys(call.arguments(), names));
    String order = String.join(", ", sortKeys(call.order(), names));
    return "%s(%s%s%s)%s"
        .formatted(
            call.function().name(),
            call.isDistinct() ? "DISTINCT " : "",
            arguments,
            order.isEmpty() ? "" : " ORDER BY " + order,
            call.filter() < 0 ? "" : " FILTER (WHERE " + name(names, call.filter()) + ")");
  }
}
