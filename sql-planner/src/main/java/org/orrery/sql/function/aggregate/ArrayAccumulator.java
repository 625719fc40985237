package org.orrery.sql.function.aggregate;

import org.orrery.data.ByteSink;
import org.orrery.data.BytesVector;
import org.orrery.data.Vector;
import org.orrery.data.type.ArrayElementWriter;
import org.orrery.data.type.SqlType;
import org.orrery.sql.function.GroupBuffers;
import org.orrery.sql.function.RowAccumulator;

/**
 * {@code array_agg} of plain values, NULLs included, in the order they come. Each group's array
 * grows in the form that its result has.
 */
final class ArrayAccumulator implements RowAccumulator {
  private final SqlType elementType;
  private final GroupBuffers arrays = new GroupBuffers();

  ArrayAccumulator(SqlType elementType) {
    this.elementType = elementType;
  }

  @Override
  public void ensureGroups(int count) {
    arrays.ensureGroups(count);
  }

  @Override
  public void addRow(Vector[] arguments, int row, int group) {
    ByteSink known = arrays.of(group);
    ByteSink array = known == null ? ArrayElementWriter.begin(elementType) : known;
    ArrayElementWriter.append(elementType, arguments[0], row, array);
    arrays.keep(group, array);
  }

  @Override
  public void results(int firstGroup, int count, Vector target) {
    for (int row = 0; row < count; row++) {
      ByteSink array = arrays.of(firstGroup + row);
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
    arrays.forget(group);
  }

  @Override
  public long retainedBytes() {
    return arrays.retainedBytes();
  }
}
