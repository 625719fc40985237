package org.orrery.sql.plan;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.apache.calcite.util.ImmutableBitSet;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.Invariant;
import org.orrery.data.type.BuiltinTypes;
import org.orrery.data.type.Oids;
import org.orrery.data.type.SqlType;
import org.orrery.sql.algebra.Rels;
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
import org.orrery.sql.exec.plan.PhysicalPlan;
import org.orrery.sql.exec.plan.PhysicalPlan.TableScan.Bound;
import org.orrery.sql.exec.plan.PhysicalPlan.TableScan.Comparison;
import org.orrery.sql.exec.plan.Plans;
import org.orrery.sql.exec.plan.ScanIndexes;
import org.orrery.sql.exec.plan.ScanOrder;
import org.orrery.sql.exec.plan.TermBound;
import org.orrery.sql.exec.plan.TupleId;
import org.orrery.sql.function.CastDef;
import org.orrery.sql.function.FunctionDef;
import org.orrery.sql.function.FunctionDef.Volatility;
import org.orrery.sql.function.FunctionRegistry;
import org.orrery.sql.timeseries.bucket.UuidFunctions;

/** Lowers scans: prunes columns, takes filters into table scans, and derives bounds from them. */
final class ScanLowering {

  /** A smaller table is read once rather than looked up for each branch of an OR. */
  private static final int BRANCHED_ROWS_MIN = 4_000;

  private final PlanContext context;

  ScanLowering(PlanContext context) {
    this.context = context;
  }

  /** A scan of the needed columns. */
  Lowered scan(Rels.Scan scan, ImmutableBitSet needed) {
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
                      ScanIndexes.of(scan.kept())));
          case ChunkRelation chunk ->
              new PhysicalPlan.TableScan(
                  context.catalog().storageSchema(chunk),
                  wanted,
                  types,
                  List.of(),
                  null,
                  List.of(chunk.info().chunkId()),
                  namesRows);
          case SystemRelation system ->
              new PhysicalPlan.SystemScan(system.name(), system.rows(), wanted, types);
          case SequenceEntry sequence ->
              new PhysicalPlan.SystemScan(
                  sequence.name(), new SequenceSource(sequence), wanted, types);
          case ViewEntry view ->
              throw Invariant.broken("view " + view.name() + " was not expanded");
        };
    return new Lowered(plan, columns);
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
    if (input instanceof PhysicalPlan.SystemScan scan && isForScan(condition)) {
      List<Bound> bounds = new ArrayList<>(scan.bounds());
      for (Expr conjunct : conjuncts(condition)) {
        addBounds(scan.columns(), List.of(), conjunct, bounds);
      }
      return new PhysicalPlan.Filter(
          new PhysicalPlan.SystemScan(
              scan.name(), scan.source(), scan.columns(), scan.types(), bounds),
          condition);
    }
    if (!(input instanceof PhysicalPlan.TableScan scan)) {
      return new PhysicalPlan.Filter(input, condition);
    }
    PhysicalPlan.TableScan bounded = bounded(scan, condition);
    if (!isForScan(condition)) {
      // The scan compares with a bound's value, so it never runs such a subquery itself.
      return conjuncts(condition).stream()
              .allMatch(each -> isForScan(each) || LongBounds.saying(each, bounded) != null)
          ? bounded.withFilter(scan.filter() == null ? condition : and(scan.filter(), condition))
          : new PhysicalPlan.Filter(bounded, condition);
    }
    PhysicalPlan byBranches = byBranches(scan, condition);
    return byBranches == null ? bounded : byBranches;
  }

  /** A condition with subqueries gives bounds, and stays out of the filter. */
  private PhysicalPlan.TableScan bounded(PhysicalPlan.TableScan scan, Expr condition) {
    Expr all =
        !isForScan(condition)
            ? scan.filter()
            : scan.filter() == null ? condition : and(scan.filter(), condition);
    List<Bound> bounds = new ArrayList<>(scan.bounds());
    var optional = new ArrayList<>(scan.indexes().optional());
    List<KeptExpression> expressions = scan.indexes().kept();
    for (Expr conjunct : conjuncts(condition)) {
      addBounds(scan.columns(), expressions, conjunct, bounds);
      bounds.addAll(ImpliedBounds.ofNotNull(scan, conjunct));
      for (Expr.Or or : ImpliedBounds.switched(conjunct)) {
        addOptional(scan.columns(), expressions, or, optional);
      }
    }
    var terms = new ArrayList<TermBound>(scan.indexes().terms());
    terms.addAll(
        new TermPaths(scan, expressions, context.catalog().functions()).of(conjuncts(condition)));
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
                0, Map.of(), terms, optional, expressions, null, tids(scan, condition))));
  }

  /** The tid or tids that a condition wants the rows of; else those that the scan wants. */
  private @Nullable Expr tids(PhysicalPlan.TableScan scan, Expr condition) {
    Predicate<Expr> isCtid = each -> TupleId.rowIdColumn(each) == scan.columns().size() + 1;
    for (Expr conjunct : scan.withRowIds() ? conjuncts(condition) : List.<Expr>of()) {
      Expr tids =
          switch (conjunct) {
            case Expr.Call(FunctionDef function, List<Expr> sides, var _)
                when sides.stream().anyMatch(isCtid)
                    && context.ordering(function) == Comparison.EQUAL ->
                isCtid.test(sides.getFirst()) ? sides.getLast() : sides.getFirst();
            case Expr.In in when isCtid.test(in.operand()) -> listed(in);
            case Expr.Quantified(Expr operand, Expr array, FunctionDef operator, boolean isAll)
                when !isAll
                    && isCtid.test(operand)
                    && context.ordering(operator) == Comparison.EQUAL ->
                array;
            default -> null;
          };
      if (tids != null && isKnownAtStart(tids)) {
        return tids;
      }
    }
    return scan.indexes().tids();
  }

  /** The values of IN as an array; null when their type has none. */
  private static @Nullable Expr listed(Expr.In in) {
    SqlType type = in.operand().type();
    SqlType array = BuiltinTypes.arrayOf(type);
    return array == null
        ? null
        : new Expr.ArrayOf(
            in.values().stream().<Expr>map(value -> new Expr.Constant(value, type)).toList(),
            false,
            array);
  }

  private ImpliedBounds implied() {
    return new ImpliedBounds(context.catalog().functions());
  }

  /** Adds the bounds of an OR of which only one branch reads the row. */
  private void addOptional(
      List<Integer> columns,
      List<KeptExpression> expressions,
      Expr.Or or,
      List<ScanIndexes.OptionalBounds> optional) {
    List<Expr> ofRow = or.operands().stream().filter(each -> !isKnownAtStart(each)).toList();
    var isFixed = new boolean[] {true};
    Exprs.visit(
        or, node -> isFixed[0] &= !(node instanceof Expr.Outer || node instanceof Expr.Subquery));
    if (ofRow.size() != 1 || or.operands().size() == 1 || !isFixed[0]) {
      return;
    }
    var bounds = new ArrayList<Bound>();
    conjuncts(ofRow.getFirst()).forEach(each -> addBounds(columns, expressions, each, bounds));
    if (!bounds.isEmpty()) {
      List<Expr> switches = or.operands().stream().filter(ScanLowering::isKnownAtStart).toList();
      optional.add(
          new ScanIndexes.OptionalBounds(
              switches.size() == 1 ? switches.getFirst() : new Expr.Or(switches), bounds));
    }
  }

  /**
   * One look-up for each branch of an OR, where no index finds the rows of the whole condition. A
   * row belongs to the first branch that holds for it. Null when some branch has no index.
   */
  private @Nullable PhysicalPlan byBranches(PhysicalPlan.TableScan scan, Expr condition) {
    List<Expr> conjuncts = conjuncts(condition);
    for (Expr conjunct : conjuncts) {
      if (!(conjunct instanceof Expr.Or(List<Expr> branches))
          || branches.size() > BranchBounds.BRANCHES_MAX
          || context.rowsOf(scan.table().tableOid()) < BRANCHED_ROWS_MIN
          || !Plans.isRepeatable(new PhysicalPlan.Filter(scan, condition))) {
        continue;
      }
      List<Expr> others = conjuncts.stream().filter(each -> !each.equals(conjunct)).toList();
      if (isLookup(others.isEmpty() ? scan : bounded(scan, new Expr.And(others)))) {
        return null;
      }
      if (branches.stream().allMatch(branch -> isLookup(bounded(scan, branch)))) {
        var parts = new ArrayList<PhysicalPlan>();
        var before = new ArrayList<>(conjuncts);
        for (Expr branch : branches) {
          parts.add(bounded(scan, and(new Expr.And(before), branch)));
          before.add(new Expr.IsBoolean(branch, true, true));
        }
        return new PhysicalPlan.Append(parts, scan.types(), null);
      }
    }
    return null;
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
    return !Exprs.hasSubquery(condition);
  }

  static Expr and(Expr a, Expr b) {
    List<Expr> operands = new ArrayList<>(conjuncts(a));
    operands.addAll(conjuncts(b));
    return new Expr.And(operands);
  }

  static List<Expr> conjuncts(Expr condition) {
    if (!(condition instanceof Expr.And(var operands))) {
      return List.of(condition);
    }
    return operands.stream().flatMap(operand -> conjuncts(operand).stream()).toList();
  }

  private void addBounds(
      List<Integer> columns, List<KeptExpression> expressions, Expr conjunct, List<Bound> bounds) {
    switch (conjunct) {
      case Expr.Call(FunctionDef function, List<Expr> operands, var _)
          when operands.size() == 2 -> {
        Comparison comparison = context.ordering(function);
        if (comparison == null) {
          addPrefix(columns, expressions, function, operands, bounds);
          addBetween(columns, expressions, implied().ofNetwork(function, operands), bounds);
          return;
        }
        addBound(columns, expressions, operands.get(0), comparison, operands.get(1), bounds);
        addBound(columns, expressions, operands.get(1), flip(comparison), operands.get(0), bounds);
        if (!expressions.isEmpty() && function.argumentTypes().getFirst() == BuiltinTypes.CITEXT) {
          Expr left = folded(operands.get(0));
          Expr right = folded(operands.get(1));
          addBound(columns, expressions, left, comparison, right, bounds);
          addBound(columns, expressions, right, flip(comparison), left, bounds);
        }
      }
      case Expr.In in -> {
        Expr all = listed(in);
        if (all != null) {
          addListed(columns, expressions, in.operand(), all, bounds);
        }
      }
      case Expr.Quantified(Expr operand, Expr array, FunctionDef operator, boolean isAll)
          when !isAll && context.ordering(operator) == Comparison.EQUAL ->
          addListed(columns, expressions, operand, array, bounds);
      case Expr.Or(List<Expr> operands) when operands.size() <= BranchBounds.BRANCHES_MAX -> {
        List<List<Bound>> branches = new ArrayList<>();
        for (Expr operand : operands) {
          List<Bound> ofBranch = new ArrayList<>();
          conjuncts(operand).forEach(each -> addBounds(columns, expressions, each, ofBranch));
          branches.add(ofBranch);
        }
        bounds.addAll(new BranchBounds(context).around(branches));
      }
      case Expr.Input flag ->
          addBound(
              columns,
              expressions,
              flag,
              Comparison.EQUAL,
              new Expr.Constant(1L, BuiltinTypes.BOOL),
              bounds);
      case Expr.Not(Expr.Input flag) ->
          addBound(
              columns,
              expressions,
              flag,
              Comparison.EQUAL,
              new Expr.Constant(0L, BuiltinTypes.BOOL),
              bounds);
      case Expr.Not(Expr.Call(FunctionDef function, List<Expr> operands, var _))
          when operands.size() == 2 -> {
        Comparison opposite = opposite(function);
        if (opposite != null) {
          addBound(columns, expressions, operands.get(0), opposite, operands.get(1), bounds);
          addBound(columns, expressions, operands.get(1), flip(opposite), operands.get(0), bounds);
        }
      }
      default -> {
        // Other conditions say nothing about a range.
      }
    }
  }

  private void addBetween(
      List<Integer> columns,
      List<KeptExpression> expressions,
      ImpliedBounds.@Nullable Between range,
      List<Bound> bounds) {
    if (range != null) {
      addBound(
          columns, expressions, range.operand(), Comparison.GREATER_OR_EQUAL, range.low(), bounds);
      addBound(
          columns, expressions, range.operand(), Comparison.LESS_OR_EQUAL, range.high(), bounds);
    }
  }

  private void addListed(
      List<Integer> columns,
      List<KeptExpression> expressions,
      Expr operand,
      Expr array,
      List<Bound> bounds) {
    addBound(columns, expressions, operand, Comparison.ANY, array, bounds);
    if (!expressions.isEmpty()
        && operand.type() == BuiltinTypes.CITEXT
        && array.type().element() == BuiltinTypes.CITEXT) {
      SqlType texts = Objects.requireNonNull(BuiltinTypes.arrayOf(BuiltinTypes.TEXT));
      Expr keys = new Expr.ArrayCast(array, folded(new Expr.Input(0, BuiltinTypes.CITEXT)), texts);
      addBound(columns, expressions, folded(operand), Comparison.ANY, keys, bounds);
    }
  }

  /** What a unique key on a {@code citext} keeps, and that it compares by. */
  private Expr folded(Expr citext) {
    FunctionDef lower = context.catalog().functions().functions("lower").getFirst();
    Expr text = new Expr.Relabel(citext, BuiltinTypes.TEXT);
    return new Expr.Call(lower, List.of(text), BuiltinTypes.TEXT);
  }

  /** What LIKE or a regular expression with a known pattern says of a string. */
  private void addPrefix(
      List<Integer> columns,
      List<KeptExpression> expressions,
      FunctionDef function,
      List<Expr> operands,
      List<Bound> bounds) {
    if (!(operands.get(1) instanceof Expr.Constant(byte[] bytes, SqlType type))) {
      return;
    }
    String pattern = new String(bytes, StandardCharsets.UTF_8);
    if (function.name().equals("textregexeq") || function.name().equals("nameregexeq")) {
      byte[] only = LikePrefix.onlyMatch(pattern);
      if (only != null) {
        Expr value = new Expr.Constant(only, type);
        addBound(columns, expressions, operands.getFirst(), Comparison.EQUAL, value, bounds);
      }
    }
    if (function.name().equals("ltree_risparent")
        && type == BuiltinTypes.LTREE
        && bytes.length > 0) {
      // A path's descendants follow it with a dot, and the slash follows the dot.
      Expr above = new Expr.Constant((pattern + "/").getBytes(StandardCharsets.UTF_8), type);
      addBound(
          columns,
          expressions,
          operands.getFirst(),
          Comparison.GREATER_OR_EQUAL,
          operands.get(1),
          bounds);
      addBound(columns, expressions, operands.getFirst(), Comparison.LESS, above, bounds);
    }
    LikePrefix prefix = function.name().equals("textlike") ? LikePrefix.of(pattern) : null;
    if (prefix != null) {
      Expr low = new Expr.Constant(prefix.low(), type);
      addBound(columns, expressions, operands.getFirst(), Comparison.GREATER_OR_EQUAL, low, bounds);
      byte[] high = prefix.high();
      if (high != null) {
        Expr above = new Expr.Constant(high, type);
        addBound(columns, expressions, operands.getFirst(), Comparison.LESS, above, bounds);
      }
    }
  }

  private void addBound(
      List<Integer> columns,
      List<KeptExpression> expressions,
      Expr column,
      Comparison comparison,
      Expr value,
      List<Bound> bounds) {
    if (!isKnownAtStart(value)) {
      return;
    }
    Expr bare = column instanceof Expr.Relabel(Expr operand, var _) ? operand : column;
    if (bare instanceof Expr.Input(int index, SqlType type)) {
      if (index < columns.size()) {
        addBound(columns.get(index), type, comparison, value, bounds);
      }
      if (type == BuiltinTypes.UUID && !expressions.isEmpty()) {
        addTimeOfUuid(columns, expressions, bare, comparison, value, bounds);
      }
      return;
    }
    for (KeptExpression each : expressions) {
      if (each.is(column, index -> index < columns.size() ? columns.get(index) : -1)) {
        addBound(each.column(), each.type(), comparison, value, bounds);
      }
    }
    if (comparison != Comparison.ANY) {
      addRounded(columns, expressions, column, comparison, value, bounds);
    }
  }

  /** UUIDs of version 7 are in the order of their times, by which there may be chunks. */
  private void addTimeOfUuid(
      List<Integer> columns,
      List<KeptExpression> expressions,
      Expr column,
      Comparison comparison,
      Expr value,
      List<Bound> bounds) {
    Comparison ofTimes =
        switch (comparison) {
          case LESS, LESS_OR_EQUAL -> Comparison.LESS_OR_EQUAL;
          case GREATER, GREATER_OR_EQUAL -> Comparison.GREATER_OR_EQUAL;
          case EQUAL, ANY -> comparison;
        };
    if (ofTimes != Comparison.ANY && value.type() == BuiltinTypes.UUID) {
      FunctionDef timeOf = context.catalog().functions().functions("uuid_timestamp").getFirst();
      addBound(
          columns,
          expressions,
          new Expr.Call(timeOf, List.of(column), timeOf.returnType()),
          ofTimes,
          new Expr.Call(UuidFunctions.LEADING_TIME, List.of(value), timeOf.returnType()),
          bounds);
    }
  }

  /** What a comparison of a rounded time says of the time itself. */
  private void addRounded(
      List<Integer> columns,
      List<KeptExpression> expressions,
      Expr column,
      Comparison comparison,
      Expr value,
      List<Bound> bounds) {
    FunctionRegistry functions = context.catalog().functions();
    RoundedTime rounded = RoundedTime.of(column, functions);
    if (rounded == null) {
      return;
    }
    boolean hasStart = comparison != Comparison.LESS && comparison != Comparison.LESS_OR_EQUAL;
    if (hasStart) {
      Comparison from = comparison == Comparison.EQUAL ? Comparison.GREATER_OR_EQUAL : comparison;
      addBound(columns, expressions, rounded.time(), from, value, bounds);
    }
    boolean hasEnd = comparison == Comparison.EQUAL || !hasStart;
    Expr end = hasEnd ? rounded.end(value, functions) : null;
    if (end != null) {
      addBound(columns, expressions, rounded.time(), Comparison.LESS, end, bounds);
    }
  }

  private void addBound(
      int column, SqlType type, Comparison comparison, Expr value, List<Bound> bounds) {
    if (type == BuiltinTypes.DATE && value.type() == BuiltinTypes.TIMESTAMP) {
      // A date compares as its midnight, so the timestamp's own day may be before the timestamp.
      CastDef cast = Objects.requireNonNull(context.catalog().functions().cast(value.type(), type));
      Expr day = new Expr.Call(Objects.requireNonNull(cast.function()), List.of(value), type);
      bounds.add(
          new Bound(
              column, comparison == Comparison.LESS ? Comparison.LESS_OR_EQUAL : comparison, day));
      return;
    }
    if (type == BuiltinTypes.BPCHAR && value.type() == type && comparison == Comparison.EQUAL) {
      bounds.addAll(implied().ofPadded(column, value));
      return;
    }
    boolean isEquality = comparison == Comparison.EQUAL || comparison == Comparison.ANY;
    boolean isKnown = isEquality ? ScanOrder.isFound(type) : ScanOrder.isKept(type);
    Expr comparable = isKnown ? comparable(type, comparison, value) : null;
    if (comparable != null) {
      bounds.add(new Bound(column, comparison, comparable));
    }
  }

  /** The value as storage's statistics of a column of the type order it; null when they do not. */
  private @Nullable Expr comparable(SqlType column, Comparison comparison, Expr value) {
    if (comparison == Comparison.ANY) {
      return ScanOrder.isSame(column, Objects.requireNonNull(value.type().element()))
          ? value
          : null;
    }
    if (ScanOrder.isSame(column, value.type())) {
      return value;
    }
    if (!isConvertedToCompare(column, value.type())) {
      return null;
    }
    CastDef cast = Objects.requireNonNull(context.catalog().functions().cast(value.type(), column));
    return new Expr.Call(Objects.requireNonNull(cast.function()), List.of(value), column);
  }

  /**
   * Whether comparing the two means converting the value to the column's type: a date is a midnight
   * then, a time without zone one of the session's zone.
   */
  private static boolean isConvertedToCompare(SqlType column, SqlType value) {
    return (value == BuiltinTypes.DATE && column == BuiltinTypes.TIMESTAMP)
        || (column == BuiltinTypes.TIMESTAMPTZ
            && (value == BuiltinTypes.DATE || value == BuiltinTypes.TIMESTAMP));
  }

  /** Whether an expression has one value for a whole execution. */
  static boolean isKnownAtStart(Expr expression) {
    var isKnown = new boolean[] {true};
    Exprs.visit(
        expression,
        node ->
            isKnown[0] &=
                switch (node) {
                  case Expr.Input _ -> false;
                  case Expr.Subquery subquery -> subquery.plan() instanceof PhysicalPlan.Spool;
                  case Expr.Call call -> call.function().volatility() != Volatility.VOLATILE;
                  default -> true;
                });
    return isKnown[0];
  }

  /** The comparison that holds when a built-in one is false; null for other functions. */
  private @Nullable Comparison opposite(FunctionDef function) {
    return switch (context.ordering(function)) {
      case LESS -> Comparison.GREATER_OR_EQUAL;
      case LESS_OR_EQUAL -> Comparison.GREATER;
      case GREATER_OR_EQUAL -> Comparison.LESS;
      case GREATER -> Comparison.LESS_OR_EQUAL;
      case EQUAL, ANY -> null;
      case null ->
          Oids.isBuiltIn(function.oid())
                  && "<>".equals(context.catalog().functions().symbol(function))
              ? Comparison.EQUAL
              : null;
    };
  }

  private static Comparison flip(Comparison comparison) {
    return switch (comparison) {
      case LESS -> Comparison.GREATER;
      case LESS_OR_EQUAL -> Comparison.GREATER_OR_EQUAL;
      case EQUAL -> Comparison.EQUAL;
      case GREATER_OR_EQUAL -> Comparison.LESS_OR_EQUAL;
      case GREATER -> Comparison.LESS;
      case ANY -> throw Invariant.broken("a list to be compared from the right");
    };
  }
}
