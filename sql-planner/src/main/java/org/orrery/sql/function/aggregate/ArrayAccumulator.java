package org.orrery.sql.function.aggregate;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.orrery.base.limit.HeapGuard;
import org.orrery.data.BytesVector;
import org.orrery.data.Vector;
import org.orrery.data.type.ArrayValue;
import org.orrery.data.type.SqlType;
import org.orrery.sql.function.Accumulator;
import org.orrery.sql.function.RowAccumulator;

/** {@code array_agg} of plain values, NULLs included, in the order they come. */
final class ArrayAccumulator implements RowAccumulator {

  /** The values as a vector, as an array, and that in the vector of results. */
  private static final int RESULT_COPIES = 3;

  private final SqlType elementType;
  private @Nullable List<@Nullable Object>[] elements;
  private long retained;

  /** The bytes retained when the heap was last asked for more. */
  private long checked;

  ArrayAccumulator(SqlType elementType) {
    this.elementType = elementType;
    this.elements = lists(0);
  }

  @SuppressWarnings({"unchecked", "rawtypes"})
  private static @Nullable List<@Nullable Object>[] lists(int count) {
    return (@Nullable List<@Nullable Object>[]) new List[count];
  }

  @Override
  public void ensureGroups(int count) {
    if (count > elements.length) {
      elements = Arrays.copyOf(elements, Accumulator.grown(elements.length, count));
    }
  }

  @Override
  public void addRow(Vector[] arguments, int row, int group) {
    Vector input = arguments[0];
    Object value = input.get(row);
    list(group).add(value);
    retained += 24 + (value instanceof byte[] bytes ? bytes.length : 0);
    if (retained - checked > HeapGuard.REQUEST_BYTES_MIN) {
      checked = retained;
      HeapGuard.require(HeapGuard.REQUEST_BYTES_MIN);
    }
  }

  private List<@Nullable Object> list(int group) {
    List<@Nullable Object> list = elements[group];
    if (list == null) {
      list = new ArrayList<>();
      elements[group] = list;
    }
    return list;
  }

  @Override
  public void merge(Accumulator other, int[] sources, int[] groups) {
    var from = (ArrayAccumulator) other;
    for (int i : sources) {
      List<@Nullable Object> more = from.elements[i];
      if (more != null) {
        list(groups[i]).addAll(more);
      }
    }
    retained += from.retained;
  }

  @Override
  public void results(int firstGroup, int count, Vector target) {
    for (int row = 0; row < count; row++) {
      List<@Nullable Object> list = elements[firstGroup + row];
      if (list == null) {
        target.setNull(row);
        continue;
      }
      long bytes = bytes(list);
      HeapGuard.require(RESULT_COPIES * bytes);
      Vector values = Vector.allocate(elementType.kind(), list.size());
      if (values instanceof BytesVector strings) {
        strings.expect(bytes);
      }
      for (int i = 0; i < list.size(); i++) {
        values.set(i, list.get(i));
      }
      ArrayValue.of(elementType, values, list.size()).store((BytesVector) target, row);
    }
  }

  private static long bytes(List<@Nullable Object> list) {
    long bytes = 8L * list.size();
    for (Object value : list) {
      bytes += value instanceof byte[] text ? text.length : 0;
    }
    return bytes;
  }

  @Override
  public long retainedBytes() {
    return 8L * elements.length + retained;
  }
}
