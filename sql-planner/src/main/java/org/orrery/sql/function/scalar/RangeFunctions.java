package org.orrery.sql.function.scalar;

import static org.orrery.sql.function.kernel.Kernels.textAt;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.function.BiPredicate;
import java.util.function.BinaryOperator;
import java.util.function.Predicate;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.data.BytesVector;
import org.orrery.data.LongVector;
import org.orrery.data.PhysicalKind;
import org.orrery.data.Vector;
import org.orrery.data.type.ArrayValue;
import org.orrery.data.type.BuiltinTypes;
import org.orrery.data.type.RangeValue;
import org.orrery.data.type.Ranges;
import org.orrery.data.type.SqlType;
import org.orrery.data.type.TypeOrder;
import org.orrery.sql.function.Bindings;
import org.orrery.sql.function.ScalarKernel;
import org.orrery.sql.function.kernel.Comparison;
import org.orrery.sql.function.kernel.Kernels;
import org.orrery.sql.function.kernel.Numerics;

/**
 * Functions and operators of ranges and multiranges. Where PostgreSQL has one function for each
 * pair of the two, both are lists of ranges here.
 */
public final class RangeFunctions {

  private static final String[] KINDS = {"range", "multirange"};

  private RangeFunctions() {}

  static void bind(Bindings to) {
    bindConstructors(to);
    for (String kind : KINDS) {
      bindBounds(to, "(any" + kind + ")");
      for (Comparison comparison : Comparison.values()) {
        to.scalar(
            ordered((a, b, isMulti) -> comparison.holds(compare(a, b, isMulti))),
            kind + "_" + comparison.suffix() + "(any" + kind + ",any" + kind + ")");
      }
    }
    bindRelations(to);
    bindOperations(to);
  }

  // ---- constructors

  private static void bindConstructors(Bindings to) {
    for (SqlType range :
        List.of(
            BuiltinTypes.INT4RANGE,
            BuiltinTypes.INT8RANGE,
            BuiltinTypes.NUMRANGE,
            BuiltinTypes.TSRANGE,
            BuiltinTypes.TSTZRANGE,
            BuiltinTypes.DATERANGE)) {
      SqlType bound = range.boundType();
      String bounds = "(" + bound.name() + "," + bound.name();
      to.scalar(constructor(false), range.name() + bounds + ")", range.name() + bounds + ",text)");
      String multi = Objects.requireNonNull(range.multirange()).name();
      to.scalar(
          constructor(true),
          multi + "()",
          multi + "(" + range.name() + ")",
          multi + "(_" + range.name() + ")");
    }
    to.scalar(constructor(true), "multirange(anyrange)");
    to.scalar(
        Kernels.rows((_, a, row, result) -> result.copyFrom(a[0], row, row)),
        "int4range_canonical(int4range)",
        "int8range_canonical(int8range)",
        "daterange_canonical(daterange)");
    to.scalar(
        Kernels.typed(
            (types, _) ->
                Kernels.toLong(
                    (_, a, row) ->
                        Integer.signum(TypeOrder.compare(types.getFirst(), a[0], row, a[1], row)))),
        "range_cmp(anyrange,anyrange)",
        "multirange_cmp(anymultirange,anymultirange)");
    to.scalar(
        difference(1),
        "int4range_subdiff(int4,int4)",
        "int8range_subdiff(int8,int8)",
        "daterange_subdiff(date,date)");
    to.scalar(
        difference(1e6),
        "tsrange_subdiff(timestamp,timestamp)",
        "tstzrange_subdiff(timestamptz,timestamptz)");
    to.scalar(
        Kernels.toDouble(
            (_, a, row) ->
                Numerics.toDouble(
                    Numerics.subtract(Kernels.numericAt(a, 0, row), Kernels.numericAt(a, 1, row)))),
        "numrange_subdiff(numeric,numeric)");
  }

  private static ScalarKernel difference(double unit) {
    return Kernels.rows(
        (_, a, row, result) ->
            result.set(
                row,
                ((double) ((LongVector) a[0]).getLong(row) - ((LongVector) a[1]).getLong(row))
                    / unit));
  }

  /** The functions that are called like a range type, or like a multirange type. */
  public static ScalarKernel constructor(boolean isMulti) {
    return Kernels.typed(
        (types, type) ->
            !isMulti
                ? construct(type)
                : Kernels.rows(
                    (_, a, row, result) -> {
                      List<RangeValue> ranges =
                          types.isEmpty()
                              ? List.of()
                              : types.getFirst().isArray()
                                  ? elements(Objects.requireNonNull(type.subtype()), a[0], row)
                                  : RangeValue.all(types.getFirst(), a[0], row);
                      RangeValue.storeAll(type.boundType(), ranges, result, row);
                    }));
  }

  private static List<RangeValue> elements(SqlType range, Vector array, int row) {
    ArrayValue value = ArrayValue.read(range, (BytesVector) array, row);
    if (value.dimensions() > 1) {
      throw OrreryException.of(
          SqlState.CARDINALITY_VIOLATION,
          "multiranges cannot be constructed from multidimensional arrays");
    }
    var ranges = new ArrayList<RangeValue>();
    for (int i = 0; i < value.count(); i++) {
      if (value.elements().isNull(i)) {
        throw OrreryException.of(
            SqlState.NULL_VALUE_NOT_ALLOWED, "multirange values cannot contain null members");
      }
      ranges.add(RangeValue.read(range.boundType(), value.elements(), i));
    }
    return ranges;
  }

  private static ScalarKernel construct(SqlType range) {
    return Kernels.rows(
        (_, a, row, result) -> {
          String flags = "[)";
          if (a.length > 2) {
            if (a[2].isNull(row)) {
              throw OrreryException.of(
                  SqlState.DATA_EXCEPTION, "range constructor flags argument must not be null");
            }
            flags = textAt(a, 2, row);
          }
          if (!List.of("[)", "[]", "(]", "()").contains(flags)) {
            throw OrreryException.of(SqlState.SYNTAX_ERROR, "invalid range bound flags")
                .withHint("Valid values are \"[]\", \"[)\", \"(]\", and \"()\".");
          }
          RangeValue.of(
                  range,
                  a[0].get(row),
                  flags.charAt(0) == '[',
                  a[1].get(row),
                  flags.charAt(1) == ']')
              .store(range.boundType(), result, row);
        });
  }

  // ---- bounds

  private static void bindBounds(Bindings to, String argument) {
    to.scalar(bound(true), "lower" + argument);
    to.scalar(bound(false), "upper" + argument);
    to.scalar(test(List::isEmpty), "isempty" + argument);
    to.scalar(
        test(ranges -> !ranges.isEmpty() && ranges.getFirst().lower().isInclusive()),
        "lower_inc" + argument);
    to.scalar(
        test(ranges -> !ranges.isEmpty() && ranges.getLast().upper().isInclusive()),
        "upper_inc" + argument);
    to.scalar(
        test(ranges -> !ranges.isEmpty() && ranges.getFirst().lower().isInfinite()),
        "lower_inf" + argument);
    to.scalar(
        test(ranges -> !ranges.isEmpty() && ranges.getLast().upper().isInfinite()),
        "upper_inf" + argument);
  }

  private static ScalarKernel test(Predicate<List<RangeValue>> predicate) {
    return Kernels.typed(
        (types, _) ->
            Kernels.test(
                (_, a, row) -> predicate.test(RangeValue.all(types.getFirst(), a[0], row))));
  }

  private static ScalarKernel bound(boolean isLower) {
    return Kernels.typed(
        (types, _) ->
            Kernels.rows(
                (_, a, row, result) -> {
                  List<RangeValue> ranges = RangeValue.all(types.getFirst(), a[0], row);
                  result.set(
                      row,
                      ranges.isEmpty()
                          ? null
                          : isLower
                              ? ranges.getFirst().lower().value()
                              : ranges.getLast().upper().value());
                }));
  }

  // ---- comparisons

  /** A truth about the order of two ranges or two multiranges. */
  @FunctionalInterface
  private interface Order {
    boolean holds(List<RangeValue> a, List<RangeValue> b, boolean isMulti);
  }

  private static ScalarKernel ordered(Order order) {
    return Kernels.typed(
        (types, _) -> {
          SqlType type = types.getFirst();
          boolean isMulti = type.variety() == SqlType.Variety.MULTIRANGE;
          return Kernels.test(
              (_, a, row) ->
                  order.holds(
                      RangeValue.all(type, a[0], row), RangeValue.all(type, a[1], row), isMulti));
        });
  }

  private static int compare(List<RangeValue> a, List<RangeValue> b, boolean isMulti) {
    return isMulti ? Ranges.compare(a, b) : Ranges.single(a, "").compareTo(Ranges.single(b, ""));
  }

  private static void bindRelations(Bindings to) {
    for (String left : KINDS) {
      for (String right : KINDS) {
        // For two ranges, the function's name has no second part.
        String of = left.equals("range") && right.equals("range") ? "" : "_" + right;
        String arguments = "(any" + left + ",any" + right + ")";
        bind(to, Ranges::overlap, left + "_overlaps" + of + arguments);
        bind(to, Ranges::contains, left + "_contains" + of + arguments);
        bind(to, (a, b) -> Ranges.contains(b, a), left + "_contained_by" + of + arguments);
        bind(to, Ranges::areAdjacent, left + "_adjacent" + of + arguments);
        bind(to, Ranges::isBefore, left + "_before" + of + arguments);
        bind(to, (a, b) -> Ranges.isBefore(b, a), left + "_after" + of + arguments);
        bind(to, Ranges::endsWithin, left + "_overleft" + of + arguments);
        bind(to, Ranges::beginsWithin, left + "_overright" + of + arguments);
      }
      to.scalar(element(0, 1), left + "_contains_elem(any" + left + ",anyelement)");
      to.scalar(element(1, 0), "elem_contained_by_" + left + "(anyelement,any" + left + ")");
    }
  }

  private static void bind(
      Bindings to, BiPredicate<List<RangeValue>, List<RangeValue>> relation, String signature) {
    to.scalar(
        Kernels.typed(
            (types, _) -> Kernels.testPairs(ranges(types, 0), ranges(types, 1), relation)),
        signature);
  }

  private static Kernels.Preparation<List<RangeValue>> ranges(List<SqlType> types, int index) {
    return (a, row) -> RangeValue.all(types.get(index), a[index], row);
  }

  private static ScalarKernel element(int range, int element) {
    return Kernels.typed(
        (types, _) ->
            types.get(element).kind() == PhysicalKind.LONG
                    && !TypeOrder.isUnsigned(types.get(element))
                ? Kernels.test(
                    range,
                    (a, row) -> ends(RangeValue.all(types.get(range), a[range], row)),
                    (ends, a, row) -> isWithin(ends, ((LongVector) a[element]).getLong(row)))
                : Kernels.test(
                    range,
                    ranges(types, range),
                    (ranges, a, row) ->
                        Ranges.contains(
                            ranges,
                            Objects.requireNonNull(a[element].get(row)),
                            types.get(element))));
  }

  /** The least and the greatest value of each of some ranges of longs, ascending. */
  private static long[] ends(List<RangeValue> ranges) {
    var ends = new long[2 * ranges.size()];
    int count = 0;
    for (RangeValue each : ranges) {
      long low = each.lower().value() instanceof Long value ? value : Long.MIN_VALUE;
      long high = each.upper().value() instanceof Long value ? value : Long.MAX_VALUE;
      int afterLow = each.lower().isInclusive() || each.lower().isInfinite() ? 0 : 1;
      int beforeHigh = each.upper().isInclusive() || each.upper().isInfinite() ? 0 : 1;
      // Two neighbours that are both left out have no value between them.
      if (Long.compareUnsigned(high - low, afterLow + beforeHigh) >= 0) {
        ends[count++] = low + afterLow;
        ends[count++] = high - beforeHigh;
      }
    }
    return Arrays.copyOf(ends, count);
  }

  private static boolean isWithin(long[] ends, long value) {
    int place = Arrays.binarySearch(ends, value);
    return place >= 0 || (-place - 1) % 2 == 1;
  }

  // ---- operations

  private static void bindOperations(Bindings to) {
    operation(to, RangeFunctions::union, "union");
    operation(to, Ranges::difference, "minus");
    operation(to, Ranges::intersection, "intersect");
    operation(to, Ranges::intersection, "intersect_agg_transfn");
    to.scalar(
        Kernels.typed(
            (types, _) ->
                Kernels.rows(
                    (_, a, row, result) -> {
                      var all = new ArrayList<RangeValue>();
                      for (int i = 0; i < a.length; i++) {
                        all.addAll(RangeValue.all(types.get(i), a[i], row));
                      }
                      Ranges.hull(all).store(types.getFirst().boundType(), result, row);
                    })),
        "range_merge(anyrange,anyrange)",
        "range_merge(anymultirange)");
  }

  private static List<RangeValue> union(List<RangeValue> a, List<RangeValue> b) {
    var both = new ArrayList<>(a);
    both.addAll(b);
    return Ranges.apart(both);
  }

  private static void operation(
      Bindings to, BinaryOperator<List<RangeValue>> operation, String name) {
    String shown = name.equals("minus") ? "difference" : name;
    to.scalar(
        Kernels.typed(
            (types, _) ->
                Kernels.pairs(
                    ranges(types, 0),
                    ranges(types, 1),
                    (a, b, row, result) ->
                        Ranges.single(operation.apply(a, b), shown)
                            .store(types.getFirst().boundType(), result, row))),
        "range_" + name + "(anyrange,anyrange)");
    to.scalar(
        Kernels.typed(
            (types, _) ->
                Kernels.pairs(
                    ranges(types, 0),
                    ranges(types, 1),
                    (a, b, row, result) ->
                        RangeValue.storeAll(
                            types.getFirst().boundType(), operation.apply(a, b), result, row))),
        "multirange_" + name + "(anymultirange,anymultirange)");
  }
}
