package org.orrery.sql.timeseries.bucket;

import java.util.Arrays;
import org.jspecify.annotations.Nullable;
import org.orrery.data.DoubleVector;
import org.orrery.data.LongVector;
import org.orrery.data.PhysicalKind;
import org.orrery.data.Vector;
import org.orrery.data.type.SqlType;
import org.orrery.data.type.TypeOrder;
import org.orrery.sql.function.StateTransfer;

/** One value or NULL per group, of any kind. Longs and doubles are kept without objects. */
final class GroupValues {

  private final SqlType type;
  private final PhysicalKind kind;
  private final boolean isOfLongs;

  /** A group's value as a vector, for comparing. */
  private final Vector held;

  private boolean[] isNull = new boolean[0];
  private long[] longs = new long[0];
  private double[] doubles = new double[0];
  private @Nullable Object[] objects = new Object[0];
  private long objectBytes;

  GroupValues(SqlType type) {
    this.type = type;
    this.kind = type.kind();
    this.isOfLongs = TypeOrder.isOfLongs(type);
    this.held = Vector.allocate(kind, 1);
  }

  void grow(int count) {
    isNull = Arrays.copyOf(isNull, count);
    switch (kind) {
      case LONG -> longs = Arrays.copyOf(longs, count);
      case DOUBLE -> doubles = Arrays.copyOf(doubles, count);
      case BYTES, NUMERIC, INTERVAL -> objects = Arrays.copyOf(objects, count);
    }
  }

  boolean isNull(int group) {
    return isNull[group];
  }

  /** The longs of all groups, for loops over a column of longs. */
  long[] longs() {
    return longs;
  }

  void set(int group, Vector source, int row) {
    isNull[group] = source.isNull(row);
    if (isNull[group]) {
      return;
    }
    switch (kind) {
      case LONG -> longs[group] = ((LongVector) source).values()[row];
      case DOUBLE -> doubles[group] = ((DoubleVector) source).getDouble(row);
      case BYTES, NUMERIC, INTERVAL -> put(group, source.get(row));
    }
  }

  void setLong(int group, long value) {
    isNull[group] = false;
    longs[group] = value;
  }

  /**
   * Gives the groups of some rows these rows' values; of a group's rows the last one counts.
   *
   * @param taken {@code count} places in {@code selection} and {@code groups}
   */
  void setAll(Vector source, int @Nullable [] selection, int[] groups, int[] taken, int count) {
    if (count > 0 && source instanceof DoubleVector vector && !source.mayHaveNulls()) {
      double[] from = vector.values();
      for (int i = 0; i < count; i++) {
        int place = taken[i];
        isNull[groups[place]] = false;
        doubles[groups[place]] = from[selection == null ? place : selection[place]];
      }
      return;
    }
    for (int i = 0; i < count; i++) {
      int place = taken[i];
      if (i + 1 == count || groups[taken[i + 1]] != groups[place]) {
        set(groups[place], source, selection == null ? place : selection[place]);
      }
    }
  }

  void set(int group, GroupValues source, int sourceGroup) {
    isNull[group] = source.isNull[sourceGroup];
    switch (kind) {
      case LONG -> longs[group] = source.longs[sourceGroup];
      case DOUBLE -> doubles[group] = source.doubles[sourceGroup];
      case BYTES, NUMERIC, INTERVAL -> put(group, source.objects[sourceGroup]);
    }
  }

  private void put(int group, @Nullable Object value) {
    objectBytes += bytes(value) - bytes(objects[group]);
    objects[group] = value;
  }

  private static long bytes(@Nullable Object value) {
    return value instanceof byte[] array ? 16L + array.length : value == null ? 0 : 64;
  }

  void get(int group, Vector target, int row) {
    if (isNull[group]) {
      target.setNull(row);
      return;
    }
    switch (kind) {
      case LONG -> ((LongVector) target).values()[row] = longs[group];
      case DOUBLE -> ((DoubleVector) target).values()[row] = doubles[group];
      case BYTES, NUMERIC, INTERVAL -> target.set(row, objects[group]);
    }
  }

  /** Writes the values of {@code count} groups to a vector's first rows. */
  void getAll(int firstGroup, int count, Vector target) {
    switch (kind) {
      case LONG -> System.arraycopy(longs, firstGroup, ((LongVector) target).values(), 0, count);
      case DOUBLE ->
          System.arraycopy(doubles, firstGroup, ((DoubleVector) target).values(), 0, count);
      case BYTES, NUMERIC, INTERVAL -> {
        for (int row = 0; row < count; row++) {
          target.set(row, isNull[firstGroup + row] ? null : objects[firstGroup + row]);
        }
      }
    }
    for (int row = 0; row < count; row++) {
      if (isNull[firstGroup + row]) {
        target.setNull(row);
      }
    }
  }

  /** Orders a value that is not NULL against a group's value, which is not NULL either. */
  int compare(Vector source, int row, int group) {
    return isOfLongs
        ? Long.compare(((LongVector) source).values()[row], longs[group])
        : TypeOrder.compare(type, source, row, held(group), 0);
  }

  int compare(GroupValues source, int sourceGroup, int group) {
    return compare(source.held(sourceGroup), 0, group);
  }

  private Vector held(int group) {
    held.clear();
    get(group, held, 0);
    return held;
  }

  void transfer(StateTransfer states) {
    states.flags(isNull);
    switch (kind) {
      case LONG -> states.longs(longs);
      case DOUBLE -> states.doubles(doubles, 1);
      case BYTES, NUMERIC, INTERVAL -> states.objects(objects);
    }
    objectBytes = Arrays.stream(objects).mapToLong(GroupValues::bytes).sum();
  }

  long retainedBytes() {
    return isNull.length + 8L * (longs.length + doubles.length + objects.length) + objectBytes;
  }
}
