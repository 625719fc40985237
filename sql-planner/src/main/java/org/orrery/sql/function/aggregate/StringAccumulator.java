package org.orrery.sql.function.aggregate;

import org.jspecify.annotations.Nullable;
import org.orrery.data.ByteSink;
import org.orrery.data.BytesVector;
import org.orrery.data.Vector;
import org.orrery.sql.function.GroupBuffers;

/**
 * {@code string_agg}: values in the order they come, the row's delimiter before each but the first.
 */
final class StringAccumulator extends ColumnAccumulator {

  private final GroupBuffers texts = new GroupBuffers();

  @Override
  void grow(int count) {
    texts.ensureGroups(count);
  }

  @Override
  void addRows(Vector[] arguments, int @Nullable [] selection, int count, int[] groups) {
    for (int i = 0; i < count; i++) {
      addRow(arguments, selection == null ? i : selection[i], groups[i]);
    }
  }

  @Override
  void addRowsToGroup(Vector[] arguments, int @Nullable [] selection, int count, int group) {
    for (int i = 0; i < count; i++) {
      addRow(arguments, selection == null ? i : selection[i], group);
    }
  }

  private void addRow(Vector[] arguments, int row, int group) {
    var value = (BytesVector) arguments[0];
    var delimiter = (BytesVector) arguments[1];
    ByteSink text = texts.of(group);
    if (text == null) {
      text = new ByteSink(Math.max(16, value.lengths()[row]));
    } else if (!delimiter.isNull(row)) {
      delimiter.writeTo(row, text);
    }
    value.writeTo(row, text);
    texts.keep(group, text);
  }

  @Override
  public void results(int firstGroup, int count, Vector target) {
    for (int row = 0; row < count; row++) {
      ByteSink text = texts.of(firstGroup + row);
      if (text == null) {
        target.setNull(row);
      } else {
        ((BytesVector) target).setBytes(row, text);
      }
    }
  }

  @Override
  public boolean grows() {
    return true;
  }

  @Override
  public void forget(int group) {
    texts.forget(group);
  }

  @Override
  public long retainedBytes() {
    return texts.retainedBytes();
  }
}
