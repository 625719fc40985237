package org.orrery.sql.function.aggregate;

import java.util.Arrays;
import org.jspecify.annotations.Nullable;
import org.orrery.data.ByteSink;
import org.orrery.data.BytesVector;
import org.orrery.data.Vector;
import org.orrery.sql.function.Accumulator;
import org.orrery.sql.function.GroupBuffers;

/**
 * {@code string_agg}: values in the order they come, the row's delimiter before each but the first.
 */
final class StringAccumulator extends ColumnAccumulator {

  private final GroupBuffers texts = new GroupBuffers();

  /** Bytes of the first value's delimiter, which only a merge behind other values needs. */
  private byte[][] firstDelimiters = new byte[0][];

  @Override
  void grow(int count) {
    int from = firstDelimiters.length;
    texts.ensureGroups(count);
    firstDelimiters = Arrays.copyOf(firstDelimiters, count);
    Arrays.fill(firstDelimiters, from, count, new byte[0]);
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
    boolean hasDelimiter = !delimiter.isNull(row);
    ByteSink text = texts.of(group);
    if (text == null) {
      text = new ByteSink(Math.max(16, value.lengths()[row]));
      firstDelimiters[group] = hasDelimiter ? delimiter.getBytes(row) : new byte[0];
    } else if (hasDelimiter) {
      delimiter.writeTo(row, text);
    }
    value.writeTo(row, text);
    texts.keep(group, text);
  }

  @Override
  public void merge(Accumulator other, int[] sources, int[] groups) {
    var from = (StringAccumulator) other;
    for (int i : sources) {
      ByteSink more = from.texts.of(i);
      if (more == null) {
        continue;
      }
      ByteSink text = texts.of(groups[i]);
      if (text == null) {
        text = more;
        firstDelimiters[groups[i]] = from.firstDelimiters[i];
      } else {
        text.writeBytes(from.firstDelimiters[i], 0, from.firstDelimiters[i].length);
        text.writeBytes(more.array(), 0, more.length());
      }
      texts.keep(groups[i], text);
    }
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
    return 8L * firstDelimiters.length + texts.retainedBytes();
  }
}
