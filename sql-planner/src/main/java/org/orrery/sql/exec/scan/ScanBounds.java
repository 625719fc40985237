package org.orrery.sql.exec.scan;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.TreeSet;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.Invariant;
import org.orrery.base.error.OrreryException;
import org.orrery.data.PlainOrder;
import org.orrery.data.type.ArrayValue;
import org.orrery.data.type.BuiltinTypes;
import org.orrery.data.type.SqlType;
import org.orrery.sql.exec.ValueErrors;
import org.orrery.sql.exec.eval.ExpressionCompiler;
import org.orrery.sql.exec.plan.Expr;
import org.orrery.sql.exec.plan.Exprs;
import org.orrery.sql.exec.plan.PartitionChoice;
import org.orrery.sql.exec.plan.PhysicalPlan;
import org.orrery.sql.exec.plan.PhysicalPlan.TableScan.Bound;
import org.orrery.sql.exec.plan.PhysicalPlan.TableScan.Comparison;
import org.orrery.sql.exec.plan.Plans;
import org.orrery.sql.exec.plan.PossibleValues;
import org.orrery.sql.exec.plan.ScanIndexes;
import org.orrery.sql.exec.plan.ScanOrder;
import org.orrery.sql.exec.plan.TupleId;
import org.orrery.sql.function.FunctionDef.Implementation;
import org.orrery.sql.function.time.InverseEdge;
import org.orrery.storage.api.ScanRequest;
import org.orrery.storage.api.ScanRequest.Branch;
import org.orrery.storage.api.ScanRequest.ColumnRange;
import org.orrery.storage.api.TupleIds;

/** Turns the bounds of a scan into ranges when execution starts. */
public final class ScanBounds {

  /** With more excluded values, looking between them costs too much. */
  private static final int EXCLUDED_MAX = 16;

  private ScanBounds() {}

  /**
   * Stands for a value that could not be computed. Bounds are computed before any row is read, so
   * one may fail although no row would reach its condition, such as by a subquery with several
   * rows. It then bounds nothing, and its error counts only if a row passes the other conditions.
   */
  public record Failure(Expr value, OrreryException error) {}

  /**
   * The value of a bound, or a {@link Failure} that an outer row, a subquery or an operand of a
   * computed time has caused. Other errors are thrown, also those that may have cut a user's
   * function short.
   */
  public static @Nullable Object valueOf(Expr value, ExpressionCompiler expressions) {
    try {
      return expressions.forScan(value).valueOf(value);
    } catch (OrreryException e) {
      boolean mayWait =
          isOfComputedTime(value)
              ? ValueErrors.mayWaitForRow(e)
              : ValueErrors.isOfValue(e) && !Exprs.isFixed(value);
      if (!mayWait
          || Exprs.hasEffects(value)
          || Exprs.has(
              value,
              node -> node instanceof Expr.Subquery query && Plans.hasEffects(query.plan()))) {
        throw e;
      }
      return new Failure(value, e);
    }
  }

  private static boolean isOfComputedTime(Expr bound) {
    return bound instanceof Expr.Call call
        && call.function().implementation() instanceof Implementation.Scalar(InverseEdge _);
  }

  /**
   * What partitions are compared with; nothing for NULL, to which no row compares. Null where the
   * value fails or bounds nothing, which is left to the scans.
   */
  public static @Nullable List<Object> valuesOf(
      PartitionChoice.Wanted wanted, ExpressionCompiler expressions) {
    return switch (valueOf(wanted.value(), expressions)) {
      case null -> List.of();
      case Failure _ -> null;
      case byte[] array when wanted.comparison() == Comparison.ANY -> listed(wanted.value(), array);
      case Object value -> List.of(value);
    };
  }

  /**
   * The branches, one of which each row satisfies; none when nothing is known, null for no rows.
   */
  static @Nullable List<Branch> oneOf(ScanIndexes.Asked asked, ExpressionCompiler expressions) {
    if (asked.oneOf().isEmpty()) {
      return asked.excluded().isEmpty()
          ? List.of()
          : around(asked.excluded(), expressions).stream()
              .map(range -> new Branch(List.of(range), List.of()))
              .toList();
    }
    try {
      return branches(asked.oneOf(), expressions);
    } catch (OrreryException e) {
      if (!ValueErrors.mayWaitForRow(e)) {
        throw e;
      }
      // The scan's filter holds the whole OR, and raises the error if a row gets that far.
      return List.of();
    }
  }

  private static @Nullable List<Branch> branches(
      List<ScanIndexes.Branch> oneOf, ExpressionCompiler expressions) {
    var branches = new ArrayList<Branch>();
    Consumer<Failure> raise =
        failure -> {
          throw failure.error();
        };
    for (ScanIndexes.Branch each : oneOf) {
      boolean isOn = each.switches().stream().allMatch(test -> isTrue(test, expressions));
      List<ColumnRange> ranges = isOn ? ranges(each.bounds(), expressions, raise) : null;
      if (ranges != null && ranges.isEmpty() && each.nullColumns().isEmpty()) {
        return List.of();
      }
      if (ranges != null) {
        branches.add(new Branch(ranges, each.nullColumns()));
      }
    }
    return branches.isEmpty() ? null : branches;
  }

  static boolean isTrue(Expr condition, ExpressionCompiler expressions) {
    return Long.valueOf(1).equals(expressions.valueOf(condition));
  }

  /** The ranges around the values that a column does not have; none when nothing is known. */
  private static List<ColumnRange> around(List<Bound> excluded, ExpressionCompiler expressions) {
    var values = new TreeSet<Object>(PlainOrder::compare);
    for (Bound bound : excluded) {
      Object value = expressions.forScan(bound.value()).valueOf(bound.value());
      if (value != null) {
        values.addAll(
            bound.comparison() == Comparison.ANY
                ? elements(bound.value().type(), (byte[]) value)
                : List.of(value));
      }
    }
    if (values.isEmpty() || values.size() > EXCLUDED_MAX) {
      return List.of();
    }
    int column = excluded.getFirst().column();
    var ranges = new ArrayList<ColumnRange>();
    ColumnRange rest = new ColumnRange(column, null, null);
    for (Object value : values) {
      ColumnRange below = range(column, Comparison.LESS, value, true);
      ColumnRange between = rest == null || below == null ? null : intersect(rest, below);
      if (between != null) {
        ranges.add(between);
      }
      rest = range(column, Comparison.GREATER, value, true);
    }
    if (rest != null) {
      ranges.add(rest);
    }
    return ranges;
  }

  /** The ranges of a scan's bounds, with the optional bounds that hold in this execution. */
  static @Nullable List<ColumnRange> ranges(
      PhysicalPlan.TableScan scan, ExpressionCompiler expressions, Consumer<Failure> failures) {
    List<ColumnRange> ranges = ranges(scan.bounds(), expressions, failures);
    for (ScanIndexes.OptionalBounds each : scan.indexes().optional()) {
      List<ColumnRange> further = ranges == null ? null : ifOn(each, expressions, failures);
      if (ranges == null || further == null) {
        return null;
      }
      for (ColumnRange range : further) {
        if (!narrow(ranges, range)) {
          return null;
        }
      }
    }
    Expr tids = scan.indexes().asked().tids();
    if (tids == null || ranges == null) {
      return ranges;
    }
    ColumnRange named = named(tids, expressions);
    return named == null ? null : with(ranges, named);
  }

  /**
   * The ranges of optional bounds; null for no rows. A switch or a value that fails gives none. The
   * filter raises its error if a row gets that far.
   */
  private static @Nullable List<ColumnRange> ifOn(
      ScanIndexes.OptionalBounds optional,
      ExpressionCompiler expressions,
      Consumer<Failure> failures) {
    try {
      return isTrue(optional.unless(), expressions)
          ? List.of()
          : ranges(optional.bounds(), expressions, failures);
    } catch (OrreryException e) {
      if (!ValueErrors.mayWaitForRow(e)) {
        throw e;
      }
      return List.of();
    }
  }

  /** The range that the rows' tids lie in; null when nothing is known. */
  static TupleIds.@Nullable Range tids(ScanIndexes.Asked asked, ExpressionCompiler expressions) {
    List<ColumnRange> ranges =
        asked.tidLimits().isEmpty() ? null : ranges(asked.tidLimits(), expressions, _ -> {});
    if (ranges == null || ranges.isEmpty()) {
      return null;
    }
    return new TupleIds.Range(
        ranges.getFirst().low() instanceof Long low ? low : Long.MIN_VALUE,
        ranges.getFirst().high() instanceof Long high ? high : Long.MAX_VALUE);
  }

  /** The rows that a tid or an array of tids names; null for none. */
  private static @Nullable ColumnRange named(Expr tids, ExpressionCompiler expressions) {
    List<Object> values =
        switch (expressions.valueOf(tids)) {
          case null -> List.of();
          case byte[] array -> elements(tids.type(), array);
          case Object one -> List.of(one);
        };
    return anyOf(ScanRequest.ROW_ID, TupleId.rowIds(values));
  }

  /**
   * The ranges; null when a bound is NULL or two exclude each other, so that no row can match.
   *
   * @param failures takes the bounds that are left out
   */
  static @Nullable List<ColumnRange> ranges(
      List<Bound> bounds, ExpressionCompiler expressions, Consumer<Failure> failures) {
    List<ColumnRange> ranges = new ArrayList<>(bounds.size());
    for (int i = 0; i < bounds.size(); i++) {
      Bound bound = bounds.get(i);
      Object value = valueOf(bound.value(), expressions);
      if (value == null) {
        return null;
      }
      if (value instanceof Failure failure) {
        failures.accept(failure);
        continue;
      }
      ColumnRange range;
      if (bound.comparison() == Comparison.ANY) {
        List<Object> listed = listed(bound.value(), (byte[]) value);
        if (listed == null) {
          continue;
        }
        range = anyOf(bound.column(), listed);
      } else {
        boolean isText = ScanOrder.isSame(BuiltinTypes.TEXT, bound.value().type());
        range = range(bound.column(), bound.comparison(), value, isText);
      }
      if (range == null || !narrow(ranges, range)) {
        return null;
      }
    }
    return ranges;
  }

  /** Adds a range, or narrows its column's range; false when no row can be in both. */
  private static boolean narrow(List<ColumnRange> ranges, ColumnRange range) {
    for (int i = 0; i < ranges.size(); i++) {
      if (ranges.get(i).column() == range.column()) {
        ColumnRange both = intersect(ranges.get(i), range);
        if (both != null) {
          ranges.set(i, both);
        }
        return both != null;
      }
    }
    return ranges.add(range);
  }

  /** The ranges and one more; null when no row can be in all. */
  static @Nullable List<ColumnRange> with(List<ColumnRange> ranges, ColumnRange range) {
    List<ColumnRange> all = new ArrayList<>();
    ColumnRange merged = range;
    for (ColumnRange each : ranges) {
      if (each.column() != range.column()) {
        all.add(each);
        continue;
      }
      merged = intersect(each, merged);
      if (merged == null) {
        return null;
      }
    }
    all.add(merged);
    return all;
  }

  /**
   * The values that a bound's list leaves to its column; null when it leaves any.
   *
   * @param array what the list has come to
   */
  public static @Nullable List<Object> listed(Expr list, byte[] array) {
    List<Object> values = elements(list.type(), array);
    return values.isEmpty() && PossibleValues.areListedBy(list) ? null : values;
  }

  /** What of an array is not NULL. */
  public static List<Object> elements(SqlType type, byte[] array) {
    SqlType element = Objects.requireNonNull(type.element());
    ArrayValue value = ArrayValue.read(element, array, 0, array.length);
    List<Object> elements = new ArrayList<>();
    for (int i = 0; i < value.count(); i++) {
      Object each = value.elements().get(i);
      if (each != null) {
        elements.add(each);
      }
    }
    return elements;
  }

  /** A list of values of a column, each of them once; null when there are none. */
  static @Nullable ColumnRange anyOf(int column, List<Object> values) {
    if (values.isEmpty()) {
      return null;
    }
    List<Object> sorted = new ArrayList<>(values);
    sorted.sort(PlainOrder::compare);
    List<Object> ascending = new ArrayList<>(sorted.size());
    for (Object value : sorted) {
      if (ascending.isEmpty() || PlainOrder.compare(ascending.getLast(), value) != 0) {
        ascending.add(value);
      }
    }
    return new ColumnRange(column, ascending.getFirst(), ascending.getLast(), ascending);
  }

  /** A comparison as a range; {@code isText} says that bytes are those of a text. */
  private static @Nullable ColumnRange range(
      int column, Comparison comparison, Object value, boolean isText) {
    return switch (comparison) {
      case EQUAL -> new ColumnRange(column, value, value);
      case GREATER_OR_EQUAL -> new ColumnRange(column, value, null);
      case LESS_OR_EQUAL -> new ColumnRange(column, null, value);
      case GREATER -> {
        if (value instanceof Long number) {
          yield number == Long.MAX_VALUE ? null : new ColumnRange(column, number + 1, null);
        }
        Object low = value instanceof byte[] bytes ? Arrays.copyOf(bytes, bytes.length + 1) : value;
        yield new ColumnRange(column, low, null);
      }
      case LESS -> {
        if (value instanceof Long number) {
          yield number == Long.MIN_VALUE ? null : new ColumnRange(column, null, number - 1);
        }
        yield new ColumnRange(column, null, isText ? before((byte[]) value) : value);
      }
      case ANY -> throw Invariant.broken("a range of a list");
    };
  }

  /** A string that comes behind all texts before this one, because UTF-8 has no byte 255. */
  private static byte[] before(byte[] text) {
    if (text.length == 0 || text[text.length - 1] == 0) {
      return text;
    }
    byte[] before = Arrays.copyOf(text, text.length + 1);
    before[text.length - 1]--;
    before[text.length] = (byte) 0xff;
    return before;
  }

  /** What satisfies both; null when nothing does. */
  private static @Nullable ColumnRange intersect(ColumnRange a, ColumnRange b) {
    Object low = pick(a.low(), b.low(), true);
    Object high = pick(a.high(), b.high(), false);
    List<Object> anyOf = a.anyOf() == null ? b.anyOf() : a.anyOf();
    if (anyOf != null) {
      return anyOf(
          a.column(),
          anyOf.stream()
              .filter(value -> low == null || PlainOrder.compare(value, low) >= 0)
              .filter(value -> high == null || PlainOrder.compare(value, high) <= 0)
              .toList());
    }
    return low != null && high != null && PlainOrder.compare(low, high) > 0
        ? null
        : new ColumnRange(a.column(), low, high);
  }

  private static @Nullable Object pick(@Nullable Object a, @Nullable Object b, boolean greater) {
    if (a == null || b == null) {
      return a == null ? b : a;
    }
    return (PlainOrder.compare(a, b) > 0) == greater ? a : b;
  }
}
