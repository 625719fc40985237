package org.orrery.sql.function.aggregate;

import java.util.Arrays;
import org.jspecify.annotations.Nullable;
import org.orrery.base.limit.HeapGuard;
import org.orrery.data.ByteSink;
import org.orrery.data.BytesVector;
import org.orrery.data.Vector;
import org.orrery.data.type.ArrayElementWriter;
import org.orrery.data.type.SqlType;
import org.orrery.sql.function.Accumulator;
import org.orrery.sql.function.RowAccumulator;

/**
 * {@code array_agg} of plain values, NULLs included, in the order they come. Each group's array
 * grows in the form that its result has.
 */
final class ArrayAccumulator implements RowAccumulator {
  private static final int SINK_BYTES = 32;

  private final SqlType elementType;
  private @Nullable ByteSink[] arrays = new ByteSink[0];
  private long retained;

  ArrayAccumulator(SqlType elementType) {
    this.elementType = elementType;
  }

  @Override
  public void ensureGroups(int count) {
    if (count > arrays.length) {
      arrays = Arrays.copyOf(arrays, Accumulator.grown(arrays.length, count));
    }
  }

  @Override
  public void addRow(Vector[] arguments, int row, int group) {
    ByteSink array = array(group);
    int before = array.array().length;
    ArrayElementWriter.append(elementType, arguments[0], row, array);
    count(array.array().length - before);
  }

  private ByteSink array(int group) {
    ByteSink array = arrays[group];
    if (array == null) {
      array = ArrayElementWriter.begin(elementType);
      arrays[group] = array;
      count(SINK_BYTES + array.array().length);
    }
    return array;
  }

  /** One batch may bring many long values, of which none asks the heap by itself. */
  private void count(int bytes) {
    retained += bytes;
    if (retained / HeapGuard.REQUEST_BYTES_MIN > (retained - bytes) / HeapGuard.REQUEST_BYTES_MIN) {
      HeapGuard.require(HeapGuard.REQUEST_BYTES_MIN);
    }
  }

  @Override
  public void merge(Accumulator other, int[] sources, int[] groups) {
    for (int i : sources) {
      ByteSink more = ((ArrayAccumulator) other).arrays[i];
      if (more != null) {
        ByteSink array = array(groups[i]);
        int before = array.array().length;
        ArrayElementWriter.appendAll(more, array);
        count(array.array().length - before);
      }
    }
  }

  @Override
  public void results(int firstGroup, int count, Vector target) {
    for (int row = 0; row < count; row++) {
      ByteSink array = arrays[firstGroup + row];
      if (array == null) {
        target.setNull(row);
      } else {
        target.setNotNull(row);
        ((BytesVector) target).setBytes(row, array.array(), 0, array.length());
      }
    }
  }

  @Override
  public boolean grows() {
    return true;
  }

  @Override
  public void forget(int group) {
    ByteSink array = arrays[group];
    retained -= array == null ? 0 : SINK_BYTES + array.array().length;
    arrays[group] = null;
  }

  @Override
  public long retainedBytes() {
    return 8L * arrays.length + retained;
  }
}
