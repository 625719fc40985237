package org.orrery.sql.plan;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.apache.calcite.util.ImmutableBitSet;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.Invariant;
import org.orrery.base.list.Each;
import org.orrery.data.form.Typmods;
import org.orrery.data.type.BuiltinTypes;
import org.orrery.data.type.SqlType;
import org.orrery.sql.algebra.LockRowsRel;
import org.orrery.sql.algebra.ScanRel;
import org.orrery.sql.catalog.ChunkRelation;
import org.orrery.sql.catalog.ColumnEntry;
import org.orrery.sql.catalog.Relation;
import org.orrery.sql.catalog.SequenceEntry;
import org.orrery.sql.catalog.SystemRelation;
import org.orrery.sql.catalog.TableEntry;
import org.orrery.sql.catalog.ViewEntry;
import org.orrery.sql.exec.CurrentRow;
import org.orrery.sql.exec.plan.Expr;
import org.orrery.sql.exec.plan.Exprs;
import org.orrery.sql.exec.plan.KeptExpression;
import org.orrery.sql.exec.plan.LongBounds;
import org.orrery.sql.exec.plan.NumberedRows;
import org.orrery.sql.exec.plan.PhysicalPlan;
import org.orrery.sql.exec.plan.PhysicalPlan.TableScan.Bound;
import org.orrery.sql.exec.plan.PhysicalPlan.TableScan.Comparison;
import org.orrery.sql.exec.plan.Plans;
import org.orrery.sql.exec.plan.RowIdColumns;
import org.orrery.sql.exec.plan.RowSource;
import org.orrery.sql.exec.plan.ScanIndexes;
import org.orrery.sql.exec.plan.ScanOrder;
import org.orrery.sql.exec.plan.ScanValues;
import org.orrery.sql.exec.plan.TermBound;
import org.orrery.sql.exec.plan.TupleId;
import org.orrery.sql.exec.scan.TextTests;
import org.orrery.sql.function.FunctionDef;
import org.orrery.sql.plan.bounds.Alternatives;
import org.orrery.sql.plan.bounds.BranchBounds;
import org.orrery.sql.plan.bounds.ConditionBounds;
import org.orrery.sql.plan.bounds.ExcludedValues;
import org.orrery.sql.plan.bounds.ImpliedBounds;
import org.orrery.sql.plan.bounds.IndexPath;
import org.orrery.sql.plan.bounds.PartialIndexes;
import org.orrery.sql.plan.bounds.PathBounds;
import org.orrery.sql.plan.bounds.TermPaths;
import org.orrery.sql.rule.PlanContext;
import org.orrery.storage.api.ScanRequest;
import org.orrery.storage.api.schema.TableSchema;

/** Lowers scans: prunes columns, takes filters into table scans, and derives bounds from them. */
final class ScanLowering {

  /** A smaller table is read once rather than looked up for each branch of an OR. */
  private static final int BRANCHED_ROWS_MIN = 4_000;

  /** Each branch also tests the branches before it, which costs as much as reading so many rows. */
  private static final int ROWS_A_PAIR_OF_BRANCHES = 60;

  /** Each OR is tried with all other conditions, and NOT IN of rows has an OR for each row. */
  private static final int TRIED_ORS_MAX = 16;

  private final PlanContext context;

  ScanLowering(PlanContext context) {
    this.context = context;
  }

  /** A scan of the needed columns. */
  Lowered scan(ScanRel scan, ImmutableBitSet needed) {
    Relation relation = scan.relation();
    List<ColumnEntry> entries = relation.columns();
    var columns = new int[scan.getRowType().getFieldCount()];
    Arrays.fill(columns, Lowered.ABSENT);
    List<Integer> wanted = new ArrayList<>();
    List<SqlType> types = new ArrayList<>();
    for (int i = 0; i < entries.size(); i++) {
      if (needed.get(i)) {
        columns[i] = wanted.size();
        wanted.add(i);
        types.add(entries.get(i).type());
      }
    }
    int firstGiven = columns.length - scan.given().size();
    for (int i = 0; i < scan.given().size(); i++) {
      if (needed.get(firstGiven + i)) {
        columns[firstGiven + i] = wanted.size();
        wanted.add(scan.given().get(i).column());
        types.add(scan.given().get(i).type());
      }
    }
    int rowName = entries.size();
    boolean namesRows = scan.withRowIds() && (needed.get(rowName) || needed.get(rowName + 1));
    if (namesRows) {
      columns[entries.size()] = wanted.size();
      columns[entries.size() + 1] = wanted.size() + 1;
    }

    PhysicalPlan plan =
        switch (relation) {
          case TableEntry table ->
              indexed(
                  new PhysicalPlan.TableScan(
                      context.catalog().storageSchema(table),
                      wanted,
                      types,
                      List.of(),
                      null,
                      null,
                      namesRows,
                      ScanIndexes.of(scan.kept(), widths(entries))));
          case ChunkRelation chunk ->
              new PhysicalPlan.TableScan(
                  context.catalog().storageSchema(chunk),
                  wanted,
                  types,
                  List.of(),
                  null,
                  List.of(chunk.info().chunkId()),
                  namesRows);
          case SystemRelation system -> {
            List<String> names = wanted.stream().map(i -> entries.get(i).name()).toList();
            if (namesRows) {
              wanted.addAll(List.of(rowName, rowName + 1));
              types.addAll(List.of(BuiltinTypes.INT8, BuiltinTypes.INT8));
            }
            RowSource rows = namesRows ? new NumberedRows(system.rows(), rowName) : system.rows();
            yield new PhysicalPlan.SystemScan(
                system.name(), rows, wanted, types, names, List.of(), List.of());
          }
          case SequenceEntry sequence ->
              new PhysicalPlan.SystemScan(
                  sequence.name(), new SequenceSource(sequence), wanted, types);
          case ViewEntry view ->
              throw Invariant.broken("view " + view.name() + " was not expanded");
        };
    return new Lowered(plan, columns);
  }

  /** See {@link ScanIndexes#widths}. */
  private static Map<Integer, Integer> widths(List<ColumnEntry> columns) {
    var widths = new HashMap<Integer, Integer>();
    for (int i = 0; i < columns.size(); i++) {
      ColumnEntry column = columns.get(i);
      if (column.type() == BuiltinTypes.BPCHAR && column.typmod() >= 0) {
        widths.put(i, column.typmod() - Typmods.HEADER);
      }
    }
    return widths;
  }

  /** A table whose rows a lowered input names for their locks. */
  PhysicalPlan.LockRows.Table locked(LockRowsRel.Table table, Lowered input) {
    RowIdColumns names = table.names();
    var schemas = new HashMap<Integer, TableSchema>();
    for (int oid : names.tableOids()) {
      var entry = (TableEntry) Objects.requireNonNull(context.catalog().relation(oid));
      schemas.put(oid, context.catalog().storageSchema(entry));
    }
    return new PhysicalPlan.LockRows.Table(
        schemas,
        input.column(names.column()),
        input.column(names.column() + 1),
        names.isTree() ? input.column(names.column() + 2) : -1,
        table.lock(),
        table.policy());
  }

  /** The row that a cursor stands at. */
  PhysicalPlan current(CursorScan current) {
    Relation relation = current.scan().relation();
    ChunkRelation chunk = relation instanceof ChunkRelation named ? named : null;
    TableEntry table =
        chunk == null && relation instanceof TableEntry self
            ? self
            : Objects.requireNonNull(chunk).table();
    int width = relation.columns().size();
    List<SqlType> types = new ArrayList<>();
    relation.columns().forEach(column -> types.add(column.type()));
    types.add(BuiltinTypes.INT8);
    types.add(BuiltinTypes.INT8);
    var source =
        new CurrentRow(
            context.catalog().storageSchema(table),
            table.oid(),
            relation.name(),
            width,
            chunk == null ? null : chunk.info().chunkId(),
            current.cursor(),
            current.parameter());
    return new PhysicalPlan.SystemScan(
        relation.name(), source, IntStream.range(0, width + 2).boxed().toList(), types);
  }

  /** Puts a filter over a lowered input, into it where it is a table scan. */
  PhysicalPlan filter(PhysicalPlan input, Expr condition) {
    if (input instanceof PhysicalPlan.Filter(PhysicalPlan.SystemScan scan, Expr first)) {
      return new PhysicalPlan.Filter(
          new PhysicalPlan.Filter(bounded(scan, condition), first), condition);
    }
    if (input instanceof PhysicalPlan.SystemScan scan) {
      return new PhysicalPlan.Filter(bounded(scan, condition), condition);
    }
    if (!(input instanceof PhysicalPlan.TableScan scan)) {
      return new PhysicalPlan.Filter(input, condition);
    }
    PhysicalPlan.TableScan bounded = bounded(scan, condition);
    if (!isForScan(condition)) {
      // The scan compares with a bound's value, so it never runs such a subquery itself.
      return Exprs.conjuncts(condition).stream()
              .allMatch(each -> isForScan(each) || LongBounds.saying(each, bounded) != null)
          ? bounded.withFilter(scan.filter() == null ? condition : and(scan.filter(), condition))
          : new PhysicalPlan.Filter(bounded, condition);
    }
    PhysicalPlan byBranches = byBranches(scan, condition);
    return byBranches == null
        ? bounded.withFilter(withLists(scan, Objects.requireNonNull(bounded.filter())))
        : byBranches;
  }

  /** A scan that tests a plain condition before its own ones, which may fail for other rows. */
  PhysicalPlan.TableScan filterFirst(PhysicalPlan.TableScan scan, Expr condition) {
    PhysicalPlan.TableScan found =
        bounded(scan, condition)
            .withFilter(scan.filter() == null ? condition : and(condition, scan.filter()));
    ScanRequest.FirstOf first = scan.indexes().firstOf();
    return first == null ? found : found.withIndexes(found.indexes().with(first));
  }

  /** The scan may still give other rows, so the condition stays above it. */
  private PhysicalPlan.SystemScan bounded(PhysicalPlan.SystemScan scan, Expr condition) {
    List<Bound> bounds = new ArrayList<>(scan.bounds());
    List<Expr> tests = new ArrayList<>(scan.tests());
    for (Expr conjunct : Exprs.conjuncts(condition)) {
      new ConditionBounds(context, scan.columns(), ScanIndexes.NONE).addBounds(conjunct, bounds);
      if (!Exprs.hasSubquery(conjunct) && TextTests.suits(conjunct, scan.types())) {
        tests.add(conjunct);
      }
    }
    return new PhysicalPlan.SystemScan(
        scan.name(),
        scan.source(),
        scan.columns(),
        scan.types(),
        scan.columnNames(),
        bounds,
        tests);
  }

  /** A condition with subqueries gives bounds, and stays out of the filter. */
  private PhysicalPlan.TableScan bounded(PhysicalPlan.TableScan scan, Expr condition) {
    Expr tested = scan.filter() == null ? condition : and(scan.filter(), condition);
    Expr all = isForScan(condition) ? tested : scan.filter();
    List<Bound> bounds = new ArrayList<>(scan.bounds());
    var optional = new ArrayList<>(scan.indexes().optional());
    var partial = new PartialIndexes(context, scan, Exprs.conjuncts(condition));
    List<KeptExpression> expressions = partial.kept();
    var derived =
        new ConditionBounds(context, scan, ScanIndexes.of(expressions, scan.indexes().widths()));
    for (Expr conjunct : Exprs.conjuncts(condition)) {
      derived.addBounds(conjunct, bounds);
      bounds.addAll(ImpliedBounds.ofNotNull(scan, conjunct));
      bounds.addAll(PathBounds.ofAncestors(scan, conjunct));
      derived.addOptional(conjunct, optional);
    }
    var terms = new ArrayList<TermBound>(scan.indexes().asked().terms());
    partial.addTo(bounds, optional, terms);
    terms.addAll(
        new TermPaths(scan, expressions, context.catalog().functions())
            .of(Exprs.conjuncts(condition)));
    return indexed(
        new PhysicalPlan.TableScan(
            scan.table(),
            scan.columns(),
            scan.columnTypes(),
            bounds,
            all,
            scan.chunks(),
            scan.withRowIds(),
            new ScanIndexes(
                0,
                0,
                Map.of(),
                new ScanIndexes.Asked(
                    terms,
                    all == null ? List.of() : derived.nullColumns(Exprs.conjuncts(all)),
                    ExcludedValues.of(scan, all, context),
                    Alternatives.of(scan, bounds, tested, derived),
                    tids(scan, condition),
                    tidLimits(scan, all),
                    null),
                optional,
                expressions,
                scan.indexes().widths(),
                null)));
  }

  private static boolean isCtid(Expr value, PhysicalPlan.TableScan scan) {
    return TupleId.rowIdColumn(value) == scan.columns().size() + 1;
  }

  /** The limits by which tools read a table in parts. */
  private List<Bound> tidLimits(PhysicalPlan.TableScan scan, @Nullable Expr condition) {
    if (condition == null || !scan.withRowIds()) {
      return List.of();
    }
    var limits = new ArrayList<Bound>();
    for (Expr conjunct : Exprs.conjuncts(condition)) {
      if (conjunct instanceof Expr.Call(FunctionDef function, List<Expr> sides, var _)
          && sides.size() == 2
          && isCtid(sides.getFirst(), scan)
          && (sides.getLast() instanceof Expr.Constant
              || sides.getLast() instanceof Expr.Parameter)) {
        Comparison comparison = context.ordering(function);
        if (comparison != null) {
          limits.add(new Bound(ScanRequest.ROW_ID, comparison, sides.getLast()));
        }
      }
    }
    return limits;
  }

  /**
   * The tid or tids that a condition wants the rows of; else the tids that the scan already has.
   */
  private @Nullable Expr tids(PhysicalPlan.TableScan scan, Expr condition) {
    Predicate<Expr> isCtid = each -> isCtid(each, scan);
    for (Expr conjunct : scan.withRowIds() ? Exprs.conjuncts(condition) : List.<Expr>of()) {
      Expr tids =
          switch (conjunct) {
            case Expr.Call(FunctionDef function, List<Expr> sides, var _)
                when Each.any(sides, isCtid) && context.ordering(function) == Comparison.EQUAL ->
                isCtid.test(sides.getFirst()) ? sides.getLast() : sides.getFirst();
            case Expr.In in when isCtid.test(in.operand()) -> ConditionBounds.listed(in);
            case Expr.Quantified(
                    Expr operand,
                    Expr array,
                    FunctionDef operator,
                    boolean isAll,
                    var _)
                when !isAll
                    && isCtid.test(operand)
                    && context.ordering(operator) == Comparison.EQUAL ->
                array;
            default -> null;
          };
      if (tids != null && Exprs.isKnownAtStart(tids)) {
        return tids;
      }
    }
    return scan.indexes().asked().tids();
  }

  /**
   * One look-up for each branch of an OR, where no index finds the rows of the whole condition. A
   * row belongs to the first branch that holds for it. Null when some branch has no index.
   */
  private @Nullable PhysicalPlan byBranches(PhysicalPlan.TableScan scan, Expr condition) {
    List<Expr> conjuncts = Exprs.conjuncts(condition);
    List<Expr> ors = Each.kept(conjuncts, each -> each instanceof Expr.Or);
    for (Expr conjunct : ors.subList(0, Math.min(ors.size(), TRIED_ORS_MAX))) {
      List<Expr> branches = Exprs.children(conjunct);
      if (context.rowsOf(scan.table().tableOid())
              < Math.max(BRANCHED_ROWS_MIN, ROWS_A_PAIR_OF_BRANCHES * Math.pow(branches.size(), 2))
          || (branches.size() > BranchBounds.BRANCHES_MAX && isListed(scan, conjunct))
          || !Plans.isRepeatable(new PhysicalPlan.Filter(scan, condition))) {
        continue;
      }
      List<Expr> others = conjuncts.stream().filter(each -> !each.equals(conjunct)).toList();
      if (isLookup(others.isEmpty() ? scan : bounded(scan, new Expr.And(others)))) {
        return null;
      }
      if (branches.stream().allMatch(branch -> isLookup(bounded(scan, with(others, branch))))) {
        var parts = new ArrayList<PhysicalPlan>();
        var before = new ArrayList<>(others);
        for (Expr branch : branches) {
          parts.add(bounded(scan, with(before, branch)));
          before.add(new Expr.IsBoolean(branch, true, true));
        }
        return new PhysicalPlan.Append(parts, scan.types(), null);
      }
    }
    return null;
  }

  /** Whether all branches of an OR give a value to a column that leads an index. */
  private boolean isListed(PhysicalPlan.TableScan scan, Expr or) {
    PhysicalPlan.TableScan bounded = bounded(scan, or);
    return bounded.bounds().subList(scan.bounds().size(), bounded.bounds().size()).stream()
        .anyMatch(
            each ->
                each.comparison() == Comparison.ANY
                    && bounded.indexes().byFirstColumn().containsKey(each.column()));
  }

  /** A condition that first tests the lists which its long ORs imply, at one step for each row. */
  private Expr withLists(PhysicalPlan.TableScan scan, Expr condition) {
    var conjuncts = new ArrayList<Expr>();
    for (Expr conjunct : Exprs.conjuncts(condition)) {
      var bounds = new ArrayList<Bound>();
      if (conjunct instanceof Expr.Or(List<Expr> branches)
          && branches.size() > BranchBounds.BRANCHES_MAX) {
        new ConditionBounds(context, scan.columns(), ScanIndexes.NONE).addBounds(conjunct, bounds);
      }
      for (Bound list : bounds) {
        int column = scan.columns().indexOf(list.column());
        SqlType type = scan.columnTypes().get(column);
        SqlType element = Objects.requireNonNull(list.value().type().element());
        if (!type.isDefined() && ScanOrder.isKept(type) && ScanOrder.isSame(type, element)) {
          conjuncts.add(
              context.quantified(
                  new Expr.Input(column, type),
                  list.value(),
                  context.comparison("=", type, element),
                  false));
        }
      }
      conjuncts.add(conjunct);
    }
    return conjuncts.size() == Exprs.conjuncts(condition).size()
        ? condition
        : new Expr.And(conjuncts);
  }

  private boolean isLookup(PhysicalPlan.TableScan scan) {
    return scan.table().partitioning() == null
        ? scan.indexes().ofBounds() != 0
        : IndexPath.goesBy(scan, scan.bounds(), context.catalog());
  }

  private PhysicalPlan.TableScan indexed(PhysicalPlan.TableScan scan) {
    return scan.withIndexes(IndexPath.indexes(scan, context.catalog()));
  }

  /** A correlated subquery in a filter is better run after everything cheap. */
  private static boolean isForScan(Expr condition) {
    return ScanValues.areAllSubqueries(condition);
  }

  private static Expr with(List<Expr> conjuncts, Expr last) {
    return conjuncts.isEmpty() ? last : and(new Expr.And(conjuncts), last);
  }

  private static Expr and(Expr a, Expr b) {
    List<Expr> operands = new ArrayList<>(Exprs.conjuncts(a));
    operands.addAll(Exprs.conjuncts(b));
    return new Expr.And(operands);
  }
}
