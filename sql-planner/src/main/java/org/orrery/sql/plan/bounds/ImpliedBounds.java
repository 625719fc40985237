package org.orrery.sql.plan.bounds;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.Invariant;
import org.orrery.data.form.Typmods;
import org.orrery.data.time.Dates;
import org.orrery.data.type.BuiltinTypes;
import org.orrery.data.type.Oids;
import org.orrery.data.type.SqlType;
import org.orrery.sql.exec.plan.Expr;
import org.orrery.sql.exec.plan.Exprs;
import org.orrery.sql.exec.plan.PhysicalPlan;
import org.orrery.sql.exec.plan.PhysicalPlan.TableScan.Bound;
import org.orrery.sql.exec.plan.PhysicalPlan.TableScan.Comparison;
import org.orrery.sql.exec.plan.ScanOrder;
import org.orrery.sql.function.FunctionDef;
import org.orrery.sql.function.FunctionRegistry;
import org.orrery.storage.api.schema.ColumnSchema;

/** Ranges that follow from conditions which storage's order does not answer by itself. */
public final class ImpliedBounds {

  private static final String FIRST_WORD = "^[^\u0001- ]*";

  /** The least and greatest values of the types whose bounds are implied. */
  private static final Map<SqlType, List<Long>> EXTREMES =
      Map.of(
          BuiltinTypes.INT2, List.of((long) Short.MIN_VALUE, (long) Short.MAX_VALUE),
          BuiltinTypes.INT4, List.of((long) Integer.MIN_VALUE, (long) Integer.MAX_VALUE),
          BuiltinTypes.INT8, List.of(Long.MIN_VALUE, Long.MAX_VALUE),
          BuiltinTypes.DATE, List.of(Dates.DATE_NEGATIVE_INFINITY, Dates.DATE_INFINITY),
          BuiltinTypes.TIMESTAMP, List.of(Dates.NEGATIVE_INFINITY, Dates.INFINITY),
          BuiltinTypes.TIMESTAMPTZ, List.of(Dates.NEGATIVE_INFINITY, Dates.INFINITY));

  private final FunctionRegistry functions;

  ImpliedBounds(FunctionRegistry functions) {
    this.functions = functions;
  }

  /** An operand that lies between two values, or is one of them. */
  record Between(Expr operand, Expr low, Expr high) {}

  /** The addresses within a network lie between it and its last host; null for other calls. */
  @Nullable Between ofNetwork(FunctionDef function, List<Expr> operands) {
    List<Expr> sides =
        switch (Oids.isBuiltIn(function.oid()) ? function.name() : "") {
          case "network_sub", "network_subeq" -> operands;
          case "network_sup", "network_supeq" -> operands.reversed();
          default -> List.of();
        };
    if (sides.isEmpty()) {
      return null;
    }
    Expr network = new Expr.Relabel(sides.getLast(), BuiltinTypes.INET);
    Expr allBits = new Expr.Constant(-1L, BuiltinTypes.INT4);
    return new Between(
        sides.getFirst(),
        call("network", network),
        call("set_masklen", call("broadcast", network), allBits));
  }

  /** The elements of a built-in range lie between its ends; null for other calls. */
  @Nullable Between ofRange(FunctionDef function, List<Expr> operands) {
    List<Expr> sides =
        switch (Oids.isBuiltIn(function.oid()) ? function.name() : "") {
          case "elem_contained_by_range" -> operands;
          case "range_contains_elem" -> operands.reversed();
          default -> List.of();
        };
    Expr range = sides.isEmpty() ? null : sides.getLast();
    List<Long> extremes =
        range == null || range.type().isDefined() ? null : EXTREMES.get(range.type().boundType());
    return range == null || extremes == null
        ? null
        : new Between(
            sides.getFirst(),
            end("lower", range, extremes.getFirst()),
            end("upper", range, extremes.getLast()));
  }

  private Expr end(String name, Expr range, long ofNone) {
    SqlType type = range.type().boundType();
    FunctionDef function =
        functions.functions(name).stream()
            .filter(each -> Oids.isBuiltIn(each.oid()))
            .filter(each -> each.argumentTypes().equals(List.of(BuiltinTypes.ANYRANGE)))
            .findFirst()
            .orElseThrow();
    Expr end = new Expr.Call(function, List.of(range), type);
    return new Expr.Coalesce(List.of(end, new Expr.Constant(ofNone, type)), type);
  }

  /**
   * What a comparison says of a column of {@code character}, whose equal values differ only in
   * blanks at their ends.
   *
   * @param width the length that the column's values are padded to; null when they are not
   */
  List<Bound> ofPadded(int column, @Nullable Integer width, Comparison comparison, Expr value) {
    if (comparison == Comparison.ANY
        && width != null
        && value.type().element() == BuiltinTypes.BPCHAR) {
      Expr each = padded(new Expr.Input(0, BuiltinTypes.BPCHAR), width);
      return List.of(new Bound(column, comparison, new Expr.ArrayCast(value, each, value.type())));
    }
    if (value.type() != BuiltinTypes.BPCHAR) {
      return List.of();
    }
    Expr trimmed = call("text", value);
    Expr behind = new Expr.Constant(new byte[] {'!'}, BuiltinTypes.TEXT);
    if (comparison == Comparison.GREATER || comparison == Comparison.GREATER_OR_EQUAL) {
      return List.of(new Bound(column, Comparison.GREATER_OR_EQUAL, trimmed));
    }
    if (comparison != Comparison.EQUAL) {
      // Padding may sort behind what a value has from its first blank or control character on.
      Expr start =
          call(
              "substring",
              trimmed,
              new Expr.Constant(FIRST_WORD.getBytes(StandardCharsets.UTF_8), BuiltinTypes.TEXT));
      return List.of(new Bound(column, Comparison.LESS, call("textcat", start, behind)));
    }
    if (width != null) {
      return List.of(new Bound(column, comparison, padded(value, width)));
    }
    // "!" follows the blank.
    return List.of(
        new Bound(column, Comparison.GREATER_OR_EQUAL, trimmed),
        new Bound(column, Comparison.LESS, call("textcat", trimmed, behind)));
  }

  /** A value that is too long is cut, and then names rows that the condition itself rejects. */
  private Expr padded(Expr value, int width) {
    return call(
        "bpchar",
        value,
        new Expr.Constant((long) Typmods.length(width), BuiltinTypes.INT4),
        new Expr.Constant(1L, BuiltinTypes.BOOL));
  }

  /** IS NOT NULL as a range from the least value on, for a column that leads an index. */
  public static List<Bound> ofNotNull(PhysicalPlan.TableScan scan, Expr conjunct) {
    if (!(conjunct instanceof Expr.IsNull(Expr.Input(int index, SqlType type), boolean isNegated))
        || !isNegated
        || index >= scan.columns().size()
        || !ScanOrder.isKept(type)) {
      return List.of();
    }
    ColumnSchema column = scan.table().columns().get(scan.columns().get(index));
    // What a hypertable's rows are sorted by names its series, and is seldom NULL.
    if (scan.table().partitioning() != null
        && scan.table().sortColumnIds().contains(column.columnId())) {
      return List.of();
    }
    Object least =
        switch (type.kind()) {
          case LONG -> EXTREMES.getOrDefault(type, List.of(Long.MIN_VALUE)).getFirst();
          case BYTES -> ScanOrder.isSame(type, BuiltinTypes.TEXT) ? new byte[0] : null;
          case DOUBLE, NUMERIC, INTERVAL -> null;
        };
    return least != null
            && !column.isNotNull()
            && scan.table().indexes().stream()
                .anyMatch(each -> each.getFirst() == column.columnId())
        ? List.of(
            new Bound(
                scan.columns().get(index),
                Comparison.GREATER_OR_EQUAL,
                new Expr.Constant(least, type)))
        : List.of();
  }

  /**
   * The branches of an OR that follows from a condition, and may have switches that a statement
   * sets: of the condition itself, or of the forms {@code a = coalesce($1, a)} and {@code CASE WHEN
   * $1 THEN …}.
   */
  public static List<Expr> switched(Expr condition) {
    return switch (condition) {
      case Expr.Or or -> or.operands();
      case Expr.Case(List<Expr.Case.When> whens, Expr otherwise, var _)
          when whens.size() < ConditionBounds.SWITCHED_MAX
              && whens.stream().allMatch(when -> isSwitch(when.condition())) -> {
        var branches = new ArrayList<Expr>();
        var areOff = new ArrayList<Expr>();
        for (Expr.Case.When when : whens) {
          branches.add(both(areOff, when.condition(), when.result()));
          areOff.add(new Expr.IsBoolean(when.condition(), true, true));
        }
        branches.add(both(areOff, otherwise));
        yield branches;
      }
      case Expr.Call(FunctionDef function, List<Expr> sides, SqlType type)
          when sides.size() == 2
              && sides.getLast() instanceof Expr.Coalesce(List<Expr> values, var _)
              && isSwitch(values.getFirst()) -> {
        Expr given = values.getFirst();
        Expr compared = new Expr.Call(function, List.of(sides.getFirst(), given), type);
        yield List.of(new Expr.IsNull(given, false), compared);
      }
      default -> List.of();
    };
  }

  private static Expr both(List<Expr> first, Expr... more) {
    return new Expr.And(Stream.concat(first.stream(), Arrays.stream(more)).toList());
  }

  private static boolean isSwitch(Expr value) {
    return Exprs.isKnownAtStart(value);
  }

  /** A call of the built-in function that takes the arguments' types. */
  private Expr call(String name, Expr... arguments) {
    List<SqlType> types = Arrays.stream(arguments).map(Expr::type).toList();
    for (FunctionDef function : functions.functions(name)) {
      if (Oids.isBuiltIn(function.oid()) && function.argumentTypes().equals(types)) {
        return new Expr.Call(function, List.of(arguments), function.returnType());
      }
    }
    throw Invariant.broken("no function " + name + types);
  }
}
