package org.orrery.sql.contrib;

import static org.orrery.data.type.BuiltinTypes.BOOL;
import static org.orrery.data.type.BuiltinTypes.INT4;
import static org.orrery.data.type.BuiltinTypes.INT4_ARRAY;
import static org.orrery.data.type.BuiltinTypes.TEXT;
import static org.orrery.data.type.LabelTypes.QUERY_INT;
import static org.orrery.sql.function.kernel.Kernels.intAt;
import static org.orrery.sql.function.kernel.Kernels.textAt;

import java.util.Arrays;
import java.util.function.IntPredicate;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.data.BytesVector;
import org.orrery.data.LongVector;
import org.orrery.data.Vector;
import org.orrery.data.label.BooleanFormula;
import org.orrery.data.type.ArrayValue;
import org.orrery.data.type.SqlType;
import org.orrery.sql.function.FunctionList;
import org.orrery.sql.function.ScalarKernel;
import org.orrery.sql.function.kernel.Kernels;

/**
 * {@code intarray}: arrays of integers as lists and sets. The functions of its operators come
 * first: {@code operator.tsv} names them by OID. Overlap and containment are left to the operators
 * of all arrays, which indexes answer.
 */
final class IntArrays {

  /** An array made of the first argument's elements, which it may overwrite, and the others. */
  private interface Change {
    int[] of(int[] elements, Vector[] a, int row);
  }

  private IntArrays() {}

  static void declare(FunctionList list) {
    list.pure(
        "icount",
        INT4,
        Kernels.toLong((_, a, row) -> ArrayValue.read(INT4, (BytesVector) a[0], row).count()),
        INT4_ARRAY);
    list.pure(
        "idx",
        INT4,
        Kernels.toLong((_, a, row) -> place(at(a, 0, row), intAt(a, 1, row))),
        INT4_ARRAY,
        INT4);
    Change pushed = (all, a, row) -> joined(all, intAt(a, 1, row));
    Change joined = (all, a, row) -> joined(all, at(a, 1, row));
    change(list, "intarray_push_elem", pushed, INT4_ARRAY, INT4);
    change(list, "intarray_push_array", joined, INT4_ARRAY, INT4_ARRAY);
    change(
        list,
        "intarray_del_elem",
        (all, a, row) -> kept(all, each -> each != intAt(a, 1, row)),
        INT4_ARRAY,
        INT4);
    set(list, "intset_subtract", (all, a, row) -> kept(all, among(a, 1, row).negate()), INT4_ARRAY);
    set(list, "intset_union_elem", pushed, INT4);
    set(list, "_int_union", joined, INT4_ARRAY);
    set(list, "_int_inter", (all, a, row) -> kept(all, among(a, 1, row)), INT4_ARRAY);
    list.pure("boolop", BOOL, search(0), INT4_ARRAY, QUERY_INT);
    list.pure("rboolop", BOOL, search(1), QUERY_INT, INT4_ARRAY);
    list.pure(
        "intset",
        INT4_ARRAY,
        Kernels.rows((_, a, row, to) -> store(new int[] {intAt(a, 0, row)}, to, row)),
        INT4);
    change(list, "sort", (all, _, _) -> sorted(all, "asc"), INT4_ARRAY);
    change(list, "sort", (all, a, row) -> sorted(all, textAt(a, 1, row)), INT4_ARRAY, TEXT);
    change(list, "sort_asc", (all, _, _) -> sorted(all, "asc"), INT4_ARRAY);
    change(list, "sort_desc", (all, _, _) -> sorted(all, "desc"), INT4_ARRAY);
    change(list, "uniq", (all, _, _) -> withoutRepeats(all), INT4_ARRAY);
    change(list, "subarray", IntArrays::part, INT4_ARRAY, INT4);
    change(list, "subarray", IntArrays::part, INT4_ARRAY, INT4, INT4);
  }

  private static void change(FunctionList list, String name, Change change, SqlType... types) {
    list.pure(
        name,
        INT4_ARRAY,
        Kernels.rows((_, a, row, to) -> store(change.of(at(a, 0, row), a, row), to, row)),
        types);
  }

  /** Declares a function whose result is sorted and has each element once. */
  private static void set(FunctionList list, String name, Change change, SqlType second) {
    change(
        list,
        name,
        (all, a, row) -> withoutRepeats(sorted(change.of(all, a, row), "asc")),
        INT4_ARRAY,
        second);
  }

  private static ScalarKernel search(int array) {
    return Kernels.test(
        1 - array,
        (a, row) -> BooleanFormula.ofIntegers(textAt(a, 1 - array, row)),
        (condition, a, row) -> condition.holds(among(a, array, row)::test));
  }

  /**
   * An array taken apart.
   *
   * @throws OrreryException {@code 22004} when an element is NULL
   */
  static ArrayValue withoutNulls(SqlType element, Vector arrays, int row) {
    ArrayValue array = ArrayValue.read(element, (BytesVector) arrays, row);
    for (int i = array.count() - 1; i >= 0; i--) {
      if (array.elements().isNull(i)) {
        throw OrreryException.of(SqlState.NULL_VALUE_NOT_ALLOWED, "array must not contain nulls");
      }
    }
    return array;
  }

  private static int[] at(Vector[] a, int index, int row) {
    ArrayValue array = withoutNulls(INT4, a[index], row);
    long[] values = ((LongVector) array.elements()).values();
    var elements = new int[array.count()];
    for (int i = 0; i < elements.length; i++) {
      elements[i] = (int) values[i];
    }
    return elements;
  }

  private static IntPredicate among(Vector[] a, int index, int row) {
    int[] elements = at(a, index, row);
    Arrays.sort(elements);
    return value -> Arrays.binarySearch(elements, value) >= 0;
  }

  private static int[] joined(int[] first, int... second) {
    int[] all = Arrays.copyOf(first, first.length + second.length);
    System.arraycopy(second, 0, all, first.length, second.length);
    return all;
  }

  private static int[] kept(int[] elements, IntPredicate isKept) {
    int count = 0;
    for (int each : elements) {
      if (isKept.test(each)) {
        elements[count++] = each;
      }
    }
    return Arrays.copyOf(elements, count);
  }

  private static int[] withoutRepeats(int[] elements) {
    int count = 0;
    for (int each : elements) {
      if (count == 0 || each != elements[count - 1]) {
        elements[count++] = each;
      }
    }
    return Arrays.copyOf(elements, count);
  }

  private static void store(int[] all, Vector to, int row) {
    var elements = new LongVector(all.length);
    for (int i = 0; i < all.length; i++) {
      elements.values()[i] = all[i];
    }
    ArrayValue.of(INT4, elements, all.length).store((BytesVector) to, row);
  }

  /** The place of a value's first occurrence, from 1; 0 for none. */
  private static int place(int[] elements, int value) {
    for (int i = 0; i < elements.length; i++) {
      if (elements[i] == value) {
        return i + 1;
      }
    }
    return 0;
  }

  private static int[] sorted(int[] elements, String direction) {
    boolean isAscending = direction.equalsIgnoreCase("asc");
    if (!isAscending && !direction.equalsIgnoreCase("desc") && elements.length > 1) {
      throw OrreryException.of(
          SqlState.INVALID_PARAMETER_VALUE, "second parameter must be \"ASC\" or \"DESC\"");
    }
    Arrays.sort(elements);
    if (isAscending) {
      return elements;
    }
    var descending = new int[elements.length];
    Arrays.setAll(descending, i -> elements[elements.length - 1 - i]);
    return descending;
  }

  /** A negative start counts from the end, and a negative length leaves elements off the end. */
  private static int[] part(int[] elements, Vector[] a, int row) {
    long given = intAt(a, 1, row);
    long start = given < 0 ? elements.length + given : Math.max(given - 1, 0);
    long length = a.length > 2 ? intAt(a, 2, row) : 0;
    long end = length > 0 ? start + length : elements.length + length;
    int from = Math.clamp(start, 0, elements.length);
    return Arrays.copyOfRange(elements, from, Math.clamp(end, from, elements.length));
  }
}
