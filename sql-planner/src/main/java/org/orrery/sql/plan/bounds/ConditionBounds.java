package org.orrery.sql.plan.bounds;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.Invariant;
import org.orrery.base.list.Each;
import org.orrery.data.type.BuiltinTypes;
import org.orrery.data.type.Oids;
import org.orrery.data.type.SqlType;
import org.orrery.sql.exec.plan.Difference;
import org.orrery.sql.exec.plan.Expr;
import org.orrery.sql.exec.plan.Exprs;
import org.orrery.sql.exec.plan.KeptExpression;
import org.orrery.sql.exec.plan.PhysicalPlan.TableScan;
import org.orrery.sql.exec.plan.PhysicalPlan.TableScan.Bound;
import org.orrery.sql.exec.plan.PhysicalPlan.TableScan.Comparison;
import org.orrery.sql.exec.plan.ScanIndexes;
import org.orrery.sql.exec.plan.ScanOrder;
import org.orrery.sql.function.CastDef;
import org.orrery.sql.function.FunctionDef;
import org.orrery.sql.function.FunctionRegistry;
import org.orrery.sql.function.collation.OrderKeys;
import org.orrery.sql.function.collation.SortKeys;
import org.orrery.sql.function.time.ComparedTimes;
import org.orrery.sql.function.time.InverseEdge.Unit;
import org.orrery.sql.function.time.ListEdge;
import org.orrery.sql.rule.PlanContext;
import org.orrery.sql.timeseries.bucket.UuidFunctions;
import org.orrery.storage.api.schema.TableSchema;

/** Derives from the conditions on a scan's rows the ranges that its table's columns lie in. */
public final class ConditionBounds {

  /** The bounds of each branch of an OR repeat the switches of all branches. */
  static final int SWITCHED_MAX = 16;

  private final PlanContext context;
  private final List<Integer> columns;
  private final List<KeptExpression> expressions;
  private final Map<Integer, Integer> widths;

  /** The scan's column by which a hypertable is cut; negative for none. */
  private final int timeInput;

  /** Null unless a table is scanned. */
  private final @Nullable TableSchema table;

  /**
   * Derives the bounds of one scan.
   *
   * @param columns positions in the schema of the scan's columns
   */
  public ConditionBounds(PlanContext context, List<Integer> columns, ScanIndexes indexes) {
    this(context, columns, indexes, -1, null);
  }

  /** Derives the bounds of a table's scan, which may have a whole number as its time. */
  public ConditionBounds(PlanContext context, TableScan scan, ScanIndexes indexes) {
    this(context, scan.columns(), indexes, timeInput(scan), scan.table());
  }

  private ConditionBounds(
      PlanContext context,
      List<Integer> columns,
      ScanIndexes indexes,
      int timeInput,
      @Nullable TableSchema table) {
    this.table = table;
    this.timeInput = timeInput;
    this.context = context;
    this.columns = columns;
    this.expressions = indexes.kept();
    this.widths = indexes.widths();
  }

  private static int timeInput(TableScan scan) {
    TableSchema.Partitioning partitioning = scan.table().partitioning();
    return partitioning == null
        ? -1
        : scan.columns().indexOf(scan.table().indexOf(partitioning.timeColumnId()));
  }

  /** The values of IN as an array; null when their type has none. */
  public static @Nullable Expr listed(Expr.In in) {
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

  /** Adds the bounds of a conjunct that only the start of an execution can tell. */
  public void addOptional(Expr conjunct, List<ScanIndexes.OptionalBounds> optional) {
    if (Exprs.isFixed(conjunct)) {
      addSwitched(ImpliedBounds.switched(conjunct), conjunct instanceof Expr.Or, optional);
    }
    PrefixCondition prefix =
        conjunct instanceof Expr.Call call ? PrefixCondition.of(call.function()) : null;
    if (prefix == null || Exprs.hasSubquery(conjunct)) {
      return;
    }
    List<Expr> sides = Exprs.children(conjunct);
    if (prefix == PrefixCondition.JSONB_EQUALS) {
      addEdges(prefix, sides, optional);
      addEdges(prefix, sides.reversed(), optional);
    } else if (Exprs.isFixed(conjunct) && !(sides.getLast() instanceof Expr.Constant)) {
      addEdges(prefix, sides, optional);
    }
  }

  private void addEdges(
      PrefixCondition prefix, List<Expr> sides, List<ScanIndexes.OptionalBounds> optional) {
    List<Bound> bounds = edges(prefix, sides.getFirst(), sides.getLast());
    if (!bounds.isEmpty()) {
      Expr least = prefix.edge(sides.getLast(), false);
      optional.add(new ScanIndexes.OptionalBounds(new Expr.IsNull(least, false), bounds));
    }
  }

  private List<Bound> edges(PrefixCondition prefix, Expr column, Expr operand) {
    var bounds = new ArrayList<Bound>();
    addBound(column, Comparison.GREATER_OR_EQUAL, prefix.edge(operand, false), bounds);
    addBound(column, Comparison.LESS_OR_EQUAL, prefix.edge(operand, true), bounds);
    return bounds;
  }

  /** The range of the equals of a {@code jsonb}; none for other tests. */
  List<Bound> ofJsonbEquality(Expr conjunct) {
    if (!(conjunct instanceof Expr.Call(FunctionDef function, List<Expr> sides, var _))
        || PrefixCondition.of(function) != PrefixCondition.JSONB_EQUALS
        || !Exprs.isFixed(conjunct)) {
      return List.of();
    }
    List<Bound> bounds = edges(PrefixCondition.JSONB_EQUALS, sides.getFirst(), sides.getLast());
    bounds.addAll(edges(PrefixCondition.JSONB_EQUALS, sides.getLast(), sides.getFirst()));
    return bounds;
  }

  /** For each value of a list of {@code jsonb}, the range of its equals; none for other tests. */
  List<List<Bound>> ofJsonbList(Expr conjunct) {
    Expr list =
        switch (conjunct) {
          case Expr.In in when in.operand().type() == BuiltinTypes.JSONB -> listed(in);
          case Expr.Quantified any
              when !any.isAll()
                  && PrefixCondition.of(any.operator()) == PrefixCondition.JSONB_EQUALS ->
              any.array();
          default -> null;
        };
    if (!(list instanceof Expr.ArrayOf array) || array.isNested() || !Exprs.isFixed(array)) {
      return List.of();
    }
    Expr column = Exprs.children(conjunct).getFirst();
    return array.elements().stream()
        .map(value -> edges(PrefixCondition.JSONB_EQUALS, column, value))
        .toList();
  }

  /**
   * The tests of a branch that are computed before any row. In an OR, tests of the row may keep a
   * user's function from being called; a CASE always begins with its own tests.
   */
  private static List<Expr> switches(Expr branch, boolean isOfOr) {
    boolean isGuarded = isOfOr && !Exprs.isKnownAtStart(branch);
    return Exprs.conjuncts(branch).stream()
        .filter(each -> Exprs.isKnownAtStart(each) && !(isGuarded && Exprs.hasEffects(each)))
        .toList();
  }

  /** Adds the bounds of each branch of an OR, for the executions that switch all others off. */
  private void addSwitched(
      List<Expr> branches, boolean isOr, List<ScanIndexes.OptionalBounds> optional) {
    List<List<Expr>> switches = Each.mapped(branches, each -> switches(each, isOr));
    long fixed = switches.stream().filter(List::isEmpty).count();
    if (fixed > 1 || branches.size() < 2 || (fixed == 0 && branches.size() > SWITCHED_MAX)) {
      return;
    }
    for (int i = 0; i < branches.size(); i++) {
      var bounds = new ArrayList<Bound>();
      if (fixed == 0 || switches.get(i).isEmpty()) {
        Exprs.conjuncts(branches.get(i)).forEach(each -> addBounds(each, bounds));
      }
      if (bounds.isEmpty()) {
        continue;
      }
      var unless = new ArrayList<Expr>();
      for (int other = 0; other < branches.size(); other++) {
        List<Expr> tests = switches.get(other);
        if (!tests.isEmpty()) {
          Expr isOn = tests.size() == 1 ? tests.getFirst() : new Expr.And(tests);
          // The values of a branch that is off may fail.
          unless.add(other == i ? new Expr.IsBoolean(isOn, true, true) : isOn);
        }
      }
      optional.add(
          new ScanIndexes.OptionalBounds(
              unless.size() == 1 ? unless.getFirst() : new Expr.Or(unless), bounds));
    }
  }

  /** The positions in the schema of the columns that some conjuncts want to be NULL. */
  public List<Integer> nullColumns(List<Expr> conjuncts) {
    var found = new ArrayList<Integer>();
    for (Expr conjunct : conjuncts) {
      if (!(conjunct instanceof Expr.IsNull(Expr operand, boolean isNegated))
          || isNegated
          || !ScanOrder.isFound(operand.type())) {
        continue;
      }
      if (operand instanceof Expr.Input(int index, var _) && index < columns.size()) {
        found.add(columns.get(index));
      }
      keptAs(operand).forEach(each -> found.add(each.column()));
    }
    return found;
  }

  /**
   * A condition that is true for the same rows, without IS TRUE around it, and with a NOT at its
   * top moved one step in.
   */
  static Expr opened(Expr condition) {
    return switch (condition) {
      case Expr.IsBoolean(Expr operand, boolean value, boolean isNegated) when !isNegated ->
          opened(value ? operand : new Expr.Not(operand));
      case Expr.Not(Expr.Not(Expr operand)) -> opened(operand);
      case Expr.Not(Expr.And(var operands)) -> new Expr.Or(negated(operands));
      case Expr.Not(Expr.Or(var operands)) -> new Expr.And(negated(operands));
      default -> condition;
    };
  }

  private static List<Expr> negated(List<Expr> conditions) {
    return conditions.stream().map(each -> opened(new Expr.Not(each))).toList();
  }

  /** Adds the bounds that a conjunct implies. */
  public void addBounds(Expr conjunct, List<Bound> bounds) {
    Expr opened = opened(conjunct);
    addFlag(opened, bounds);
    switch (opened) {
      case Expr.And(List<Expr> operands) -> operands.forEach(each -> addBounds(each, bounds));
      case Expr.Call(FunctionDef function, List<Expr> operands, var _)
          when operands.size() == 2 -> {
        Comparison comparison = context.ordering(function);
        if (comparison == null) {
          addPrefix(function, operands, bounds);
          addBetween(implied().ofNetwork(function, operands), bounds);
          addBetween(implied().ofRange(function, operands), bounds);
          addBetween(PathBounds.ofDescendants(function, operands), bounds);
          return;
        }
        addBound(operands.get(0), comparison, operands.get(1), bounds);
        addBound(operands.get(1), flip(comparison), operands.get(0), bounds);
        if (Oids.isBuiltIn(function.oid()) && comparison != Comparison.EQUAL) {
          boolean isLess = comparison == Comparison.LESS || comparison == Comparison.LESS_OR_EQUAL;
          addDifferences(isLess ? operands : operands.reversed(), bounds);
        }
        if (!expressions.isEmpty() && function.argumentTypes().getFirst() == BuiltinTypes.CITEXT) {
          Expr left = context.compared(operands.get(0));
          Expr right = context.compared(operands.get(1));
          addBound(left, comparison, right, bounds);
          addBound(right, flip(comparison), left, bounds);
        }
      }
      case Expr.In in -> {
        Expr all = listed(in);
        if (all != null) {
          addListed(in.operand(), all, bounds);
        } else {
          addListedArrays(in, bounds);
        }
      }
      case Expr.Quantified(Expr operand, Expr array, FunctionDef operator, boolean isAll, var _)
          when !isAll ->
          addAny(operand, operator, array, bounds);
      case Expr.Or(List<Expr> operands) -> {
        List<List<Bound>> branches = new ArrayList<>();
        for (Expr operand : operands) {
          List<Bound> ofBranch = new ArrayList<>();
          addBounds(operand, ofBranch);
          if (ofBranch.isEmpty()) {
            return;
          }
          branches.add(ofBranch);
        }
        addSortKeys(branches);
        bounds.addAll(new BranchBounds(context).around(branches));
      }
      case Expr.Not(Expr.Call(FunctionDef function, List<Expr> operands, var _))
          when operands.size() == 2 -> {
        Comparison opposite = opposite(function);
        if (opposite != null) {
          addBound(operands.get(0), opposite, operands.get(1), bounds);
          addBound(operands.get(1), flip(opposite), operands.get(0), bounds);
        }
      }
      default -> {
        // Other conditions say nothing about a range.
      }
    }
  }

  /**
   * Where a branch bounds a column's sort key, gives that key to the branches that have one value
   * of the column. So {@code (name, id) > ($1, $2)} is a range of the index under any collation.
   */
  private void addSortKeys(List<List<Bound>> branches) {
    for (KeptExpression kept : expressions) {
      if (!(kept.value() instanceof Expr.Call key)
          || SortKeys.collationOf(key.function()) == null
          || !(key.arguments().getFirst() instanceof Expr.Input(int column, SqlType type))
          || !ScanOrder.isSame(type, BuiltinTypes.TEXT)
          || branches.stream().flatMap(List::stream).noneMatch(b -> b.column() == kept.column())) {
        continue;
      }
      for (List<Bound> branch : branches) {
        for (Bound bound : List.copyOf(branch)) {
          if (bound.column() == column && bound.comparison() == Comparison.EQUAL) {
            Expr value = new Expr.Call(key.function(), List.of(bound.value()), key.type());
            branch.add(new Bound(kept.column(), Comparison.EQUAL, value));
          }
        }
      }
    }
  }

  /** A condition gives a value to the column or indexed expression that it is, or negates. */
  private void addFlag(Expr condition, List<Bound> bounds) {
    Expr flag = condition instanceof Expr.Not(Expr operand) ? operand : condition;
    Expr value = new Expr.Constant(condition instanceof Expr.Not ? 0L : 1L, BuiltinTypes.BOOL);
    if (flag instanceof Expr.Input || !keptAs(flag).isEmpty()) {
      addBound(flag, Comparison.EQUAL, value, bounds);
    }
  }

  /** What a limit of its distance from a value of the outer row says of a column. */
  private void addDifferences(List<Expr> ascending, List<Bound> bounds) {
    if (!Exprs.any(ascending, each -> Exprs.has(each, Expr.Outer.class::isInstance))) {
      return;
    }
    for (Difference each : Difference.of(ascending.getFirst(), ascending.getLast())) {
      addRank(each.first(), Comparison.LESS_OR_EQUAL, each.greatestFirst(), bounds);
      addRank(each.second(), Comparison.GREATER_OR_EQUAL, each.leastSecond(), bounds);
    }
  }

  private void addRank(Expr column, Comparison comparison, Expr rank, List<Bound> bounds) {
    if (column instanceof Expr.Input(int _, SqlType type)) {
      addBound(column, comparison, type.isInteger() ? rank : new Expr.Relabel(rank, type), bounds);
    }
  }

  private void addBetween(ImpliedBounds.@Nullable Between range, List<Bound> bounds) {
    if (range != null) {
      addBound(range.operand(), Comparison.GREATER_OR_EQUAL, range.low(), bounds);
      addBound(range.operand(), Comparison.LESS_OR_EQUAL, range.high(), bounds);
    }
  }

  private void addAny(Expr operand, FunctionDef operator, Expr array, List<Bound> bounds) {
    Comparison comparison = context.ordering(operator);
    SqlType element = array.type().element();
    if (comparison == Comparison.EQUAL) {
      addListed(operand, array, bounds);
    } else if (comparison != null
        && Oids.isBuiltIn(operator.oid())
        && element != null
        && ScanOrder.isKept(element)) {
      boolean isUpper = comparison == Comparison.LESS || comparison == Comparison.LESS_OR_EQUAL;
      addBound(
          operand, comparison, Expr.Call.of(ListEdge.of(array.type(), isUpper), array), bounds);
    }
  }

  private void addListed(Expr operand, Expr array, List<Bound> bounds) {
    int before = bounds.size();
    addBound(operand, Comparison.ANY, array, bounds);
    Unit unit = Unit.of(Objects.requireNonNull(array.type().element()));
    if (bounds.size() == before && unit != null && unit.isCounted()) {
      // Listed days or buckets name no times, but these lie between the first and the last.
      for (Comparison side : List.of(Comparison.GREATER_OR_EQUAL, Comparison.LESS_OR_EQUAL)) {
        FunctionDef edge = ListEdge.of(array.type(), side == Comparison.LESS_OR_EQUAL);
        addBound(operand, side, Expr.Call.of(edge, array), bounds);
      }
    }
    if (!expressions.isEmpty()
        && operand.type() == BuiltinTypes.CITEXT
        && array.type().element() == BuiltinTypes.CITEXT) {
      SqlType texts = Objects.requireNonNull(BuiltinTypes.arrayOf(BuiltinTypes.TEXT));
      Expr keys =
          new Expr.ArrayCast(
              array, context.compared(new Expr.Input(0, BuiltinTypes.CITEXT)), texts);
      addBound(context.compared(operand), Comparison.ANY, keys, bounds);
    }
  }

  /** There are no arrays of arrays, but their order keys make a list. */
  private void addListedArrays(Expr.In in, List<Bound> bounds) {
    SqlType type = in.operand().type();
    for (KeptExpression kept : expressions) {
      if (kept.orders(in.operand(), this::inSchema)) {
        List<Expr> keys =
            Each.mapped(
                in.values(),
                each -> Expr.Call.of(OrderKeys.FUNCTION, new Expr.Constant(each, type)));
        SqlType list = Objects.requireNonNull(BuiltinTypes.arrayOf(kept.type()));
        bounds.add(new Bound(kept.column(), Comparison.ANY, new Expr.ArrayOf(keys, false, list)));
      }
    }
  }

  /** What LIKE or a regular expression with a known pattern says of a string. */
  private void addPrefix(FunctionDef function, List<Expr> operands, List<Bound> bounds) {
    if (!(operands.get(1) instanceof Expr.Constant(byte[] bytes, SqlType type))) {
      return;
    }
    String pattern = new String(bytes, StandardCharsets.UTF_8);
    if (function.name().equals("textregexeq") || function.name().equals("nameregexeq")) {
      byte[] only = PrefixCondition.onlyMatch(pattern);
      if (only != null) {
        Expr value = new Expr.Constant(only, type);
        addBound(operands.getFirst(), Comparison.EQUAL, value, bounds);
      }
    }
    PrefixCondition prefix = PrefixCondition.of(function);
    String start =
        prefix == null || prefix == PrefixCondition.JSONB_EQUALS ? "" : prefix.in(pattern);
    if (!start.isEmpty()) {
      Expr low = new Expr.Constant(PrefixCondition.utf8(start), type);
      addBound(operands.getFirst(), Comparison.GREATER_OR_EQUAL, low, bounds);
      String high = PrefixCondition.after(start);
      if (high != null) {
        Expr above = new Expr.Constant(PrefixCondition.utf8(high), type);
        addBound(operands.getFirst(), Comparison.LESS, above, bounds);
      }
    }
  }

  private void addBound(Expr column, Comparison comparison, Expr value, List<Bound> bounds) {
    Expr bare = column instanceof Expr.Relabel(Expr operand, var _) ? operand : column;
    // Like PostgreSQL's, a look-up runs a subquery with effects even if the table has no rows.
    if (!(isIndexed(bare) ? Exprs.hasOneValueInRun(value) : Exprs.isKnownAtStart(value))) {
      return;
    }
    if (value.type() == BuiltinTypes.TIMESTAMPTZ
        && ComparedTimes.conversion(column.type(), value.type()) != null) {
      addLocal(column, comparison, value, bounds);
      return;
    }
    addOrderKey(column, comparison, value, bounds);
    if (bare instanceof Expr.Input(int index, SqlType type)) {
      if (index < columns.size()) {
        addBound(columns.get(index), type, comparison, value, bounds);
      }
      if (type == BuiltinTypes.UUID && !expressions.isEmpty()) {
        addTimeOfUuid(bare, comparison, value, bounds);
      }
      addCanonical(bare, comparison, value, bounds);
      return;
    }
    keptAs(column).forEach(each -> addBound(each.column(), each.type(), comparison, value, bounds));
    Expr narrow = beforeWidening(column);
    if (narrow != null) {
      addBound(narrow, comparison, value, bounds);
    } else if (comparison != Comparison.ANY) {
      addRounded(column, comparison, value, bounds);
      addComputed(column, comparison, value, bounds);
    }
  }

  private boolean isIndexed(Expr column) {
    return table != null
        && column instanceof Expr.Input(int index, SqlType _)
        && index < columns.size()
        && Alternatives.isIndexed(table, columns.get(index));
  }

  /** The whole number that a cast makes a wider one, as USING and UNION do; else null. */
  private static @Nullable Expr beforeWidening(Expr value) {
    return value instanceof Expr.Call(FunctionDef function, List<Expr> operands, var _)
            && Oids.isBuiltIn(function.oid())
            && operands.size() == 1
            && operands.getFirst().type().isInteger()
            && (function.name().equals("int8")
                || (function.name().equals("int4")
                    && operands.getFirst().type() == BuiltinTypes.INT2))
        ? operands.getFirst()
        : null;
  }

  private List<KeptExpression> keptAs(Expr value) {
    return Each.kept(expressions, each -> each.is(value, this::inSchema));
  }

  private int inSchema(int input) {
    return input < columns.size() ? columns.get(input) : -1;
  }

  /** What a comparison with an instant says of a date or a time without zone. */
  private void addLocal(Expr column, Comparison comparison, Expr instant, List<Bound> bounds) {
    boolean isEqual = comparison == Comparison.EQUAL;
    if (comparison != Comparison.LESS && comparison != Comparison.LESS_OR_EQUAL) {
      Expr earliest = Expr.Call.of(ComparedTimes.EARLIEST_LOCAL, instant);
      addBound(column, isEqual ? Comparison.GREATER_OR_EQUAL : comparison, earliest, bounds);
    }
    if (comparison != Comparison.GREATER && comparison != Comparison.GREATER_OR_EQUAL) {
      Expr latest = Expr.Call.of(ComparedTimes.LATEST_LOCAL, instant);
      addBound(column, isEqual ? Comparison.LESS_OR_EQUAL : comparison, latest, bounds);
    }
  }

  /** UUIDs of version 7 are in the order of their times, by which there may be chunks. */
  private void addTimeOfUuid(Expr column, Comparison comparison, Expr value, List<Bound> bounds) {
    Comparison ofTimes =
        switch (comparison) {
          case LESS, LESS_OR_EQUAL -> Comparison.LESS_OR_EQUAL;
          case GREATER, GREATER_OR_EQUAL -> Comparison.GREATER_OR_EQUAL;
          case EQUAL, ANY -> comparison;
        };
    if (ofTimes != Comparison.ANY && value.type() == BuiltinTypes.UUID) {
      FunctionDef timeOf = context.catalog().functions().functions("uuid_timestamp").getFirst();
      addBound(
          new Expr.Call(timeOf, List.of(column), timeOf.returnType()),
          ofTimes,
          new Expr.Call(UuidFunctions.LEADING_TIME, List.of(value), timeOf.returnType()),
          bounds);
    }
  }

  /** What a comparison of a rounded time says of the time itself. */
  private void addRounded(Expr column, Comparison comparison, Expr value, List<Bound> bounds) {
    FunctionRegistry functions = context.catalog().functions();
    RoundedTime rounded = RoundedTime.of(column, functions);
    if (rounded == null) {
      return;
    }
    boolean hasStart = comparison != Comparison.LESS && comparison != Comparison.LESS_OR_EQUAL;
    Expr start = hasStart ? rounded.start(value) : null;
    if (start != null) {
      Comparison from = comparison == Comparison.EQUAL ? Comparison.GREATER_OR_EQUAL : comparison;
      addBound(rounded.time(), from, start, bounds);
    }
    boolean hasEnd = comparison == Comparison.EQUAL || !hasStart;
    Expr end = hasEnd ? rounded.end(value, functions) : null;
    Expr last = end == null ? null : rounded.last(end);
    if (last != null) {
      addBound(rounded.time(), Comparison.LESS_OR_EQUAL, last, bounds);
    } else if (end != null) {
      addBound(rounded.time(), Comparison.LESS, end, bounds);
    }
  }

  /** What a comparison of a value that is computed from a time says of the time itself. */
  private void addComputed(Expr column, Comparison comparison, Expr value, List<Bound> bounds) {
    ComputedTime computed = ComputedTime.of(column, timeInput);
    if (computed == null) {
      return;
    }
    List<Boolean> areUpper =
        comparison == Comparison.EQUAL
            ? List.of(false, true)
            : List.of(comparison == Comparison.LESS || comparison == Comparison.LESS_OR_EQUAL);
    for (boolean isUpper : areUpper) {
      ComputedTime.Edge edge = computed.edge(column.type(), value, isUpper);
      if (edge != null) {
        Comparison side = edge.isUpper() ? Comparison.LESS_OR_EQUAL : Comparison.GREATER_OR_EQUAL;
        addBound(computed.time(), side, edge.value(), bounds);
      }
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
    if (type == BuiltinTypes.BPCHAR) {
      bounds.addAll(implied().ofPadded(column, widths.get(column), comparison, value));
      return;
    }
    boolean isEquality = comparison == Comparison.EQUAL || comparison == Comparison.ANY;
    boolean isKnown = isEquality ? ScanOrder.isFound(type) : ScanOrder.isRanged(type);
    isKnown |= isEquality && ScanOrder.isFoundByBytes(type);
    isKnown |= type == BuiltinTypes.JSONB && PrefixCondition.isEdge(value);
    Expr comparable = isKnown ? comparable(type, comparison, value) : null;
    if (comparable != null) {
      bounds.add(new Bound(column, comparison, comparable));
    }
  }

  /**
   * What an equality says of the one form in which a unique index keeps a column's equal values.
   */
  private void addCanonical(Expr column, Comparison comparison, Expr value, List<Bound> bounds) {
    if (comparison != Comparison.EQUAL && comparison != Comparison.ANY) {
      return;
    }
    for (KeptExpression kept : expressions) {
      if (kept.value() instanceof Expr.Call key
          && SortKeys.isCanonical(key.function(), column.type())
          && kept.is(Expr.Call.of(key.function(), column), this::inSchema)) {
        addKey(kept.column(), key.function(), column.type(), comparison, value, bounds);
      }
    }
  }

  /** What a comparison says of the key by which an index has values in order. */
  private void addOrderKey(Expr column, Comparison comparison, Expr value, List<Bound> bounds) {
    for (KeptExpression kept : expressions) {
      if (kept.orders(column, this::inSchema)) {
        addKey(kept.column(), OrderKeys.FUNCTION, column.type(), comparison, value, bounds);
      }
    }
  }

  /** Bounds a column that keeps a function of a type's values, by a value or a list of them. */
  private static void addKey(
      int column,
      FunctionDef key,
      SqlType type,
      Comparison comparison,
      Expr value,
      List<Bound> bounds) {
    if (comparison == Comparison.ANY && value.type().element() == type) {
      Expr each = Expr.Call.of(key, new Expr.Input(0, type));
      SqlType keys = Objects.requireNonNull(BuiltinTypes.arrayOf(key.returnType()));
      bounds.add(new Bound(column, comparison, new Expr.ArrayCast(value, each, keys)));
    } else if (comparison != Comparison.ANY && value.type() == type) {
      bounds.add(new Bound(column, comparison, Expr.Call.of(key, value)));
    }
  }

  /** The value as storage's statistics of a column of the type order it; null when they do not. */
  private @Nullable Expr comparable(SqlType column, Comparison comparison, Expr value) {
    if (comparison == Comparison.ANY) {
      var element = new Expr.Input(0, Objects.requireNonNull(value.type().element()));
      Expr each = comparable(column, Comparison.EQUAL, element);
      if (each == null || each.equals(element)) {
        return each == null ? null : value;
      }
      return new Expr.ArrayCast(value, each, Objects.requireNonNull(BuiltinTypes.arrayOf(column)));
    }
    if (ScanOrder.isSame(column, value.type())) {
      return value;
    }
    FunctionDef conversion = ComparedTimes.conversion(value.type(), column);
    return conversion == null ? null : Expr.Call.of(conversion, value);
  }

  /** The comparison that holds when a built-in one is false; null for other functions. */
  private @Nullable Comparison opposite(FunctionDef function) {
    return switch (context.ordering(function)) {
      case LESS -> Comparison.GREATER_OR_EQUAL;
      case LESS_OR_EQUAL -> Comparison.GREATER;
      case GREATER_OR_EQUAL -> Comparison.LESS;
      case GREATER -> Comparison.LESS_OR_EQUAL;
      case EQUAL, ANY -> null;
      case null -> context.isInequality(function) ? Comparison.EQUAL : null;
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
