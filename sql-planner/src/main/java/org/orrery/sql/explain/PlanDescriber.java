package org.orrery.sql.explain;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.orrery.data.type.SqlType;
import org.orrery.sql.catalog.Catalog;
import org.orrery.sql.catalog.ChunkRelation;
import org.orrery.sql.catalog.IndexEntry;
import org.orrery.sql.exec.CurrentRow;
import org.orrery.sql.exec.ExecutionContext;
import org.orrery.sql.exec.group.BlockSummaries;
import org.orrery.sql.exec.operator.OperatorFactory;
import org.orrery.sql.exec.plan.Expr;
import org.orrery.sql.exec.plan.FewOuterRows;
import org.orrery.sql.exec.plan.Modify;
import org.orrery.sql.exec.plan.PhysicalPlan;
import org.orrery.sql.exec.plan.Plans;
import org.orrery.sql.exec.plan.TableTarget;
import org.orrery.sql.exec.plan.TermBound;
import org.orrery.sql.function.collation.OrderKeys;
import org.orrery.sql.parser.deparse.Deparser;
import org.orrery.sql.pgcatalog.text.StoredText;
import org.orrery.sql.plan.bounds.IndexPath;
import org.orrery.storage.api.Split;
import org.orrery.storage.api.schema.ColumnSchema;
import org.orrery.storage.api.schema.TableSchema;
import org.orrery.storage.api.schema.UniqueKey;

/** Describes physical plans under the names that PostgreSQL and TimescaleDB give nodes. */
final class PlanDescriber {

  private final Catalog catalog;
  private final Substitutes substitutes;
  private final PlanNames names;
  private final OperatorFactory factory;
  private final ChosenIndexes indexes;
  private final boolean isVerbose;

  /** Results whose plans are described already, below the first that reads them. */
  private final Set<Integer> results = new HashSet<>();

  private PlanDescriber(
      PhysicalPlan root, Catalog catalog, ExecutionContext context, boolean isVerbose) {
    this.catalog = catalog;
    this.substitutes = new Substitutes(context.measures());
    this.names = new PlanNames(root, catalog, context.format(), substitutes);
    this.factory = new OperatorFactory(context);
    this.indexes = new ChosenIndexes(catalog, factory);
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
    return new PlanDescriber(plan, catalog, context, isVerbose).node(plan);
  }

  /** Filters and projections are no operators of PostgreSQL: it has them in what they read. */
  private PlanNode node(PhysicalPlan plan) {
    if (plan instanceof PhysicalPlan.WithInits with) {
      return withInits(with);
    }
    Map<String, Object> details = new LinkedHashMap<>();
    if (isVerbose && !plan.types().isEmpty() && !(plan instanceof Modify)) {
      details.put("Output", names.columns(plan, names.hasSeveralRelations()));
    }
    var within = new ArrayList<PhysicalPlan>();
    PhysicalPlan operator = substitutes.shown(plan);
    while (operator instanceof PhysicalPlan.Filter
        || operator instanceof PhysicalPlan.Project
        || operator instanceof PhysicalPlan.KeyedRows) {
      within.addFirst(operator);
      operator = substitutes.shown(Plans.inputs(operator).getFirst());
    }
    if (operator instanceof PhysicalPlan.Limit limit) {
      indexes.expect(limit);
    } else if (operator instanceof PhysicalPlan.Sort sort
        && indexes.spare(sort)
        && within.stream().noneMatch(PhysicalPlan.Filter.class::isInstance)) {
      return below(sort, within, details);
    }
    // As in PostgreSQL, a scan's conditions name its own columns alone.
    boolean isQualified =
        isVerbose || (names.hasSeveralRelations() && names.alias(operator) == null);
    addDetails(details, operator, isQualified);
    for (PhysicalPlan each : within) {
      if (each instanceof PhysicalPlan.Filter filter) {
        addFilter(details, filter.condition(), names.read(filter, isQualified));
      }
    }
    List<PlanNode> inputs = new ArrayList<>();
    if (operator instanceof PhysicalPlan.TableScan scan && scan.table().partitioning() != null) {
      inputs.addAll(chunks(scan, details));
    } else if (!(operator instanceof PhysicalPlan.Spool spool) || results.add(spool.number())) {
      inputs.addAll(Plans.inputs(operator).stream().map(this::node).toList());
    }
    if (substitutes.beside(operator) instanceof PhysicalPlan.NestedLoop loop) {
      inputs.add(node(loop.right()).named("Look-ups"));
    }
    addSubplans(inputs, operator);
    within.forEach(each -> addSubplans(inputs, each));
    PlanTitle title =
        PlanTitle.of(operator, catalog, indexes, isVerbose)
            .as(names.alias(operator), names.relation(operator));
    return new PlanNode(plan, null, title.text(), title.facts(), details, inputs, null);
  }

  private PlanNode withInits(PhysicalPlan.WithInits with) {
    PlanNode top = node(with.input());
    List<Expr.Subquery> inits = PlanNames.subqueries(with);
    for (int i = 0; i < inits.size(); i++) {
      top.inputs().add(i, node(inits.get(i).plan()).named(PlanNames.init(i)));
    }
    return top;
  }

  /** The scan below a sort that is not needed, with what the projections above the sort add. */
  private PlanNode below(
      PhysicalPlan.Sort sort, List<PhysicalPlan> projections, Map<String, Object> details) {
    PlanNode scan = node(sort.input());
    scan.details().putAll(details);
    projections.forEach(each -> addSubplans(scan.inputs(), each));
    return scan;
  }

  private void addSubplans(List<PlanNode> inputs, PhysicalPlan plan) {
    for (Expr.Subquery subquery : PlanNames.subqueries(plan)) {
      PhysicalPlan of =
          subquery.plan() instanceof PhysicalPlan.Spool spool ? spool.input() : subquery.plan();
      inputs.add(node(of).named(names.subplan(subquery)));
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
        PlanTitle title = PlanTitle.chunk(chunk, isColumnstore, isVerbose);
        nodes.add(
            new PlanNode(
                scan, split, title.text(), title.facts(), new LinkedHashMap<>(), List.of(), null));
      }
    }
    return nodes;
  }

  private void addDetails(Map<String, Object> details, PhysicalPlan plan, boolean isQualified) {
    switch (plan) {
      case PhysicalPlan.Values values when values.rows().size() == 0 ->
          details.put("One-Time Filter", "false");
      case PhysicalPlan.TableScan scan -> addConditions(details, scan, isQualified);
      case PhysicalPlan.SystemScan scan when scan.source() instanceof CurrentRow row ->
          details.put("TID Cond", "CURRENT OF " + Deparser.identifier(row.cursor()));
      case PhysicalPlan.Sort sort ->
          details.put("Sort Key", PlanNames.sortKeys(sort.keys(), names.read(sort, isQualified)));
      case PhysicalPlan.HashAggregate aggregate when BlockSummaries.of(aggregate) != null ->
          details.put("Whole Blocks", "from statistics");
      case PhysicalPlan.HashAggregate aggregate when !aggregate.keys().isEmpty() ->
          details.put(
              "Group Key", PlanNames.keys(aggregate.keys(), names.read(aggregate, isQualified)));
      case PhysicalPlan.HashJoin join -> addKeys(details, join, isQualified);
      case PhysicalPlan.NestedLoop join -> addJoinFilter(details, join, join.condition());
      case Modify modify when modify.onConflict() != null ->
          addConflict(details, modify.target(), modify.onConflict());
      default -> {
        // Its title says it all.
      }
    }
  }

  private void addConditions(
      Map<String, Object> details, PhysicalPlan.TableScan scan, boolean isQualified) {
    ChosenIndexes.Use use = indexes.of(scan);
    IndexPath path = use == null ? null : use.path();
    List<String> columns = names.columns(scan, isQualified);
    if (path != null && !path.terms().isEmpty()) {
      addTerms(details, path.terms(), columns);
    } else if (path != null && !path.bounds().isEmpty()) {
      addBounds(details, scan, path.bounds());
    } else if (scan.table().partitioning() != null && !scan.bounds().isEmpty()) {
      addBounds(details, scan, scan.bounds());
    }
    if (use != null && use.isByJoin()) {
      details.put("Index Keys", "from the join");
    }
    addFilter(details, path == null ? scan.filter() : path.rest(scan), columns);
  }

  private void addKeys(
      Map<String, Object> details, PhysicalPlan.HashJoin join, boolean isQualified) {
    List<String> left = names.columns(join.left(), isQualified);
    List<String> right = names.columns(join.right(), isQualified);
    var alternatives = new ArrayList<String>();
    for (PhysicalPlan.HashJoin.Keys keys : join.alternatives()) {
      var equal = new ArrayList<String>();
      for (int i = 0; i < keys.left().size(); i++) {
        equal.add(
            "(" + left.get(keys.left().get(i)) + " = " + right.get(keys.right().get(i)) + ")");
      }
      alternatives.add(allOf(equal));
    }
    if (join.alternatives().getFirst().left().isEmpty()) {
      boolean areAll = join.ifFew() instanceof FewOuterRows.Crowded;
      details.put("Partners", areAll ? "among all pairs" : "from an index made for the join");
    } else {
      details.put("Hash Cond", String.join(" OR ", alternatives));
    }
    addJoinFilter(details, join, join.residual());
  }

  private void addJoinFilter(
      Map<String, Object> details, PhysicalPlan join, @Nullable Expr condition) {
    if (condition != null) {
      details.put("Join Filter", names.text(condition, names.read(join, true)));
    }
  }

  private static String allOf(List<String> conditions) {
    String all = String.join(" AND ", conditions);
    return conditions.size() == 1 ? all : "(" + all + ")";
  }

  private void addConflict(
      Map<String, Object> details, TableTarget target, Modify.OnConflict conflict) {
    details.put("Conflict Resolution", conflict.assignments().isEmpty() ? "NOTHING" : "UPDATE");
    details.put(
        "Conflict Arbiter Indexes", conflict.arbiters().stream().map(UniqueKey::name).toList());
    Expr where = conflict.where();
    if (where != null) {
      var columns = new ArrayList<String>();
      String relation = PlanTitle.relation(target.schema(), catalog, false);
      for (String table : List.of(relation, "excluded")) {
        target.columnNames().forEach(column -> columns.add(table + "." + column));
      }
      details.put("Conflict Filter", names.text(where, columns));
    }
  }

  private void addTerms(Map<String, Object> details, List<TermBound> some, List<String> columns) {
    details.put(
        "Index Cond",
        allOf(some.stream().map(each -> names.text(each.condition(), columns)).toList()));
  }

  private void addBounds(
      Map<String, Object> details,
      PhysicalPlan.TableScan scan,
      List<PhysicalPlan.TableScan.Bound> some) {
    details.put("Index Cond", allOf(some.stream().map(bound -> bound(scan, bound)).toList()));
  }

  private String bound(PhysicalPlan.TableScan scan, PhysicalPlan.TableScan.Bound bound) {
    String value = names.text(asCompared(bound.value()), List.of());
    return "(%s %s %s)"
        .formatted(
            key(scan.table(), bound.column()),
            symbol(bound.comparison()),
            bound.comparison() == PhysicalPlan.TableScan.Comparison.ANY
                ? "(" + value + ")"
                : value);
  }

  /** A bound's value without the order keys that storage is asked by. */
  private static Expr asCompared(Expr value) {
    return switch (value) {
      case Expr.Call call when OrderKeys.isKey(call.function()) -> call.arguments().getFirst();
      case Expr.ArrayCast(Expr array, Expr.Call each, var _)
          when OrderKeys.isKey(each.function()) ->
          array;
      case Expr.ArrayOf(List<Expr> elements, boolean isNested, SqlType type) ->
          new Expr.ArrayOf(
              elements.stream().map(PlanDescriber::asCompared).toList(), isNested, type);
      default -> value;
    };
  }

  /** What a column of storage holds: the expression of an index, or a column by its name. */
  private String key(TableSchema table, int position) {
    ColumnSchema column = table.columns().get(position);
    for (IndexEntry index : catalog.indexes(table.tableOid())) {
      for (IndexEntry.Key key : index.keys()) {
        String sql = key.expressionSql();
        if (sql != null && key.storedAs() == column.columnId()) {
          return StoredText.shown(factory.context(), sql);
        }
      }
    }
    return Deparser.identifier(column.name());
  }

  private void addFilter(
      Map<String, Object> details, @Nullable Expr condition, List<String> columns) {
    if (condition != null) {
      details.merge(
          "Filter", names.text(condition, columns), (first, more) -> first + " AND " + more);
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
}
