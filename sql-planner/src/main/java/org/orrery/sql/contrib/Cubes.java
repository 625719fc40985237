package org.orrery.sql.contrib;

import static org.orrery.data.type.BuiltinTypes.BOOL;
import static org.orrery.data.type.BuiltinTypes.FLOAT8;
import static org.orrery.data.type.BuiltinTypes.FLOAT8_ARRAY;
import static org.orrery.data.type.BuiltinTypes.INT4;
import static org.orrery.data.type.BuiltinTypes.INT4_ARRAY;
import static org.orrery.data.type.GeometricTypes.CUBE;
import static org.orrery.sql.function.kernel.Kernels.doubleAt;
import static org.orrery.sql.function.kernel.Kernels.intAt;

import java.util.function.BiPredicate;
import java.util.function.ToDoubleBiFunction;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;
import org.orrery.data.BytesVector;
import org.orrery.data.DoubleVector;
import org.orrery.data.LongVector;
import org.orrery.data.Vector;
import org.orrery.data.cube.Cube;
import org.orrery.data.type.ArrayValue;
import org.orrery.data.type.SqlType;
import org.orrery.sql.function.FunctionList;
import org.orrery.sql.function.ScalarKernel;
import org.orrery.sql.function.kernel.Errors;
import org.orrery.sql.function.kernel.Kernels;

/**
 * {@code cube}: boxes and points in many dimensions. The functions of its operators come first:
 * {@code operator.tsv} names them by OID.
 */
final class Cubes {
  private Cubes() {}

  static void declare(FunctionList list) {
    test(list, "cube_eq", (a, b) -> a.compareTo(b) == 0);
    test(list, "cube_ne", (a, b) -> a.compareTo(b) != 0);
    test(list, "cube_lt", (a, b) -> a.compareTo(b) < 0);
    test(list, "cube_le", (a, b) -> a.compareTo(b) <= 0);
    test(list, "cube_gt", (a, b) -> a.compareTo(b) > 0);
    test(list, "cube_ge", (a, b) -> a.compareTo(b) >= 0);
    test(list, "cube_contains", Cubes::contains);
    test(list, "cube_contained", (a, b) -> contains(b, a));
    test(list, "cube_overlap", Cubes::overlap);
    coordinate(list, "cube_coord", Cubes::written);
    coordinate(list, "cube_coord_llur", Cubes::bound);
    measure(list, "cube_distance", Cubes::distance);
    measure(list, "distance_taxicab", (a, b) -> gaps(a, b).reduce(0, Double::sum));
    measure(list, "distance_chebyshev", (a, b) -> gaps(a, b).reduce(0, Math::max));
    list.pure(
        "cube_cmp",
        INT4,
        Kernels.toLong((_, a, row) -> at(a, 0, row).compareTo(at(a, 1, row))),
        CUBE,
        CUBE);
    coordinate(list, "cube_ll_coord", (cube, number) -> number > 0 ? cube.low(number - 1) : 0);
    coordinate(list, "cube_ur_coord", (cube, number) -> number > 0 ? cube.high(number - 1) : 0);
    list.pure("cube_dim", INT4, Kernels.toLong((_, a, row) -> at(a, 0, row).dimensions()), CUBE);
    list.pure("cube_is_point", BOOL, Kernels.test((_, a, row) -> at(a, 0, row).isPoint()), CUBE);
    list.pure("cube_size", FLOAT8, Kernels.toDouble((_, a, row) -> size(at(a, 0, row))), CUBE);
    constructors(list);
  }

  private static void constructors(FunctionList list) {
    var none = new Cube(new double[0], new double[0]);
    maker(list, "cube", (a, row) -> extended(none, a, 0, row), FLOAT8);
    maker(list, "cube", (a, row) -> extended(none, a, 0, row), FLOAT8, FLOAT8);
    maker(list, "cube", (a, row) -> extended(at(a, 0, row), a, 1, row), CUBE, FLOAT8);
    maker(list, "cube", (a, row) -> extended(at(a, 0, row), a, 1, row), CUBE, FLOAT8, FLOAT8);
    maker(list, "cube", Cubes::ofArrays, FLOAT8_ARRAY);
    maker(list, "cube", Cubes::ofArrays, FLOAT8_ARRAY, FLOAT8_ARRAY);
    maker(list, "cube_subset", Cubes::subset, CUBE, INT4_ARRAY);
    maker(list, "cube_union", (a, row) -> union(at(a, 0, row), at(a, 1, row)), CUBE, CUBE);
    maker(list, "cube_inter", (a, row) -> shared(at(a, 0, row), at(a, 1, row)), CUBE, CUBE);
    maker(
        list,
        "cube_enlarge",
        (a, row) -> enlarged(at(a, 0, row), doubleAt(a, 1, row), intAt(a, 2, row)),
        CUBE,
        FLOAT8,
        INT4);
  }

  /** Makes a cube of a row's arguments. */
  @FunctionalInterface
  interface Maker {
    Cube of(Vector[] arguments, int row);
  }

  /** Finds a coordinate by its number. */
  @FunctionalInterface
  private interface Coordinate {
    double of(Cube cube, int number);
  }

  static void maker(FunctionList list, String name, Maker maker, SqlType... types) {
    list.pure(
        name, CUBE, Kernels.rows((_, a, row, to) -> to.set(row, maker.of(a, row).bytes())), types);
  }

  static void measure(FunctionList list, String name, ToDoubleBiFunction<Cube, Cube> measure) {
    ScalarKernel kernel =
        Kernels.toDouble((_, a, row) -> measure.applyAsDouble(at(a, 0, row), at(a, 1, row)));
    list.pure(name, FLOAT8, kernel, CUBE, CUBE);
  }

  private static void test(FunctionList list, String name, BiPredicate<Cube, Cube> test) {
    list.pure(
        name,
        BOOL,
        Kernels.test((_, a, row) -> test.test(at(a, 0, row), at(a, 1, row))),
        CUBE,
        CUBE);
  }

  private static void coordinate(FunctionList list, String name, Coordinate coordinate) {
    ScalarKernel kernel =
        Kernels.toDouble((_, a, row) -> coordinate.of(at(a, 0, row), intAt(a, 1, row)));
    list.pure(name, FLOAT8, kernel, CUBE, INT4);
  }

  static Cube at(Vector[] arguments, int index, int row) {
    return Cube.read(arguments[index], row);
  }

  private static int dimensions(Cube a, Cube b) {
    return Math.max(a.dimensions(), b.dimensions());
  }

  /** The dimensions that only the outer cube has do not count. */
  private static boolean contains(Cube outer, Cube inner) {
    return IntStream.range(0, inner.dimensions())
        .noneMatch(i -> outer.low(i) > inner.low(i) || outer.high(i) < inner.high(i));
  }

  private static boolean overlap(Cube a, Cube b) {
    return IntStream.range(0, dimensions(a, b))
        .noneMatch(i -> a.low(i) > b.high(i) || a.high(i) < b.low(i));
  }

  /** How far two cubes are apart in each dimension. */
  private static DoubleStream gaps(Cube a, Cube b) {
    return IntStream.range(0, dimensions(a, b))
        .mapToDouble(
            i ->
                a.high(i) <= b.low(i)
                    ? b.low(i) - a.high(i)
                    : a.low(i) > b.high(i) ? a.low(i) - b.high(i) : 0);
  }

  /** The Euclidean distance. */
  static double distance(Cube a, Cube b) {
    return Math.sqrt(gaps(a, b).reduce(0, (sum, gap) -> sum + gap * gap));
  }

  private static double size(Cube cube) {
    double size = cube.isPoint() ? 0 : 1;
    for (int i = 0; i < cube.dimensions() && !cube.isPoint(); i++) {
      size *= Math.abs(cube.second(i) - cube.first(i));
    }
    return size;
  }

  /** The coordinates are numbered from 1 through the first corner, then through the second. */
  private static double written(Cube cube, int number) {
    int count = cube.dimensions();
    if (number <= 0 || number > 2 * count) {
      throw Errors.badSubscript("cube index " + number + " is out of bounds");
    }
    return number <= count ? cube.first(number - 1) : cube.second(number - 1 - count);
  }

  /** The low and the high bound of each dimension count in turn; a negative number negates. */
  private static double bound(Cube cube, int number) {
    if (number == 0) {
      throw Errors.badSubscript("zero cube index is not defined");
    }
    int index = number < 0 ? -(number + 1) : number - 1;
    double bound = index % 2 == 0 ? cube.low(index / 2) : cube.high(index / 2);
    return number < 0 ? -bound : bound;
  }

  /** A cube with one more dimension, whose one or two coordinates are the last arguments. */
  private static Cube extended(Cube cube, Vector[] a, int from, int row) {
    int last = cube.dimensions();
    if (last == Cube.DIMENSIONS_MAX) {
      throw Cube.tooLarge("can't extend cube");
    }
    return Cube.of(
        last + 1,
        i -> i < last ? cube.first(i) : doubleAt(a, from, row),
        i -> i < last ? cube.second(i) : doubleAt(a, a.length - 1, row));
  }

  private static Cube ofArrays(Vector[] a, int row) {
    ArrayValue first = list(FLOAT8, a[0], row);
    ArrayValue second = list(FLOAT8, a[a.length - 1], row);
    if (first.count() != second.count()) {
      throw Errors.badSubscript("UR and LL arrays must be of same length");
    }
    return Cube.of(
        first.count(),
        ((DoubleVector) first.elements())::getDouble,
        ((DoubleVector) second.elements())::getDouble);
  }

  private static Cube subset(Vector[] a, int row) {
    Cube cube = at(a, 0, row);
    ArrayValue numbers = list(INT4, a[1], row);
    var chosen = new int[numbers.count()];
    for (int i = 0; i < chosen.length; i++) {
      long number = ((LongVector) numbers.elements()).getLong(i);
      if (number <= 0 || number > cube.dimensions()) {
        throw Errors.badSubscript("Index out of bounds");
      }
      chosen[i] = (int) number - 1;
    }
    return Cube.of(chosen.length, i -> cube.first(chosen[i]), i -> cube.second(chosen[i]));
  }

  /** An array with an element for each dimension. */
  private static ArrayValue list(SqlType element, Vector arrays, int row) {
    ArrayValue array = ArrayValue.read(element, (BytesVector) arrays, row);
    if (IntStream.range(0, array.count()).anyMatch(array.elements()::isNull)) {
      throw Errors.badSubscript("cannot work with arrays containing NULLs");
    } else if (array.count() > Cube.DIMENSIONS_MAX) {
      throw Cube.tooLarge("array is too long");
    }
    return array;
  }

  private static Cube union(Cube a, Cube b) {
    return Cube.of(
        dimensions(a, b), i -> Math.min(a.low(i), b.low(i)), i -> Math.max(a.high(i), b.high(i)));
  }

  /** The intersection; of cubes that do not overlap, the gap between them. */
  private static Cube shared(Cube a, Cube b) {
    return Cube.of(
        dimensions(a, b), i -> Math.max(a.low(i), b.low(i)), i -> Math.min(a.high(i), b.high(i)));
  }

  /** A cube that has grown to all sides, in at least {@code wanted} dimensions if it grows. */
  static Cube enlarged(Cube cube, double radius, int wanted) {
    int count = Math.max(cube.dimensions(), radius > 0 ? Math.min(wanted, Cube.DIMENSIONS_MAX) : 0);
    var low = new double[count];
    var high = new double[count];
    for (int i = 0; i < count; i++) {
      low[i] = cube.low(i) - radius;
      high[i] = cube.high(i) + radius;
      if (low[i] > high[i]) {
        low[i] = (low[i] + high[i]) / 2;
        high[i] = low[i];
      }
    }
    return new Cube(low, high);
  }
}
