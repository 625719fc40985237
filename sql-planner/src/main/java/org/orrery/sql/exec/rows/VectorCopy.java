package org.orrery.sql.exec.rows;

import java.util.List;
import org.jspecify.annotations.Nullable;
import org.orrery.data.Batch;
import org.orrery.data.BytesVector;
import org.orrery.data.Dictionary;
import org.orrery.data.DoubleVector;
import org.orrery.data.IntervalVector;
import org.orrery.data.LongVector;
import org.orrery.data.NumericVector;
import org.orrery.data.Runs;
import org.orrery.data.Vector;
import org.orrery.data.type.SqlType;
import org.orrery.storage.kernel.NullKernels;

/** Copies rows between vectors of one kind, by loops over their arrays. */
public final class VectorCopy {

  /**
   * A dictionary is a copy of its strings, and hash tables keep the last ones that they have met.
   */
  private static final int CODED_BYTES_MAX = 16 << 10;

  private VectorCopy() {}

  /** Vectors of {@link Batch#ROWS_MAX} rows for these types. */
  public static Vector[] allocate(List<SqlType> types) {
    return allocate(types, Batch.ROWS_MAX);
  }

  /** Vectors of {@code capacity} rows for these types. */
  public static Vector[] allocate(List<SqlType> types, int capacity) {
    var vectors = new Vector[types.size()];
    for (int i = 0; i < vectors.length; i++) {
      vectors[i] = Vector.allocate(types.get(i).kind(), capacity);
    }
    return vectors;
  }

  /**
   * Copies {@code count} selected rows of a batch's column, from the {@code first}th selected on,
   * to {@code target} from {@code targetRow} on. The rows of {@code target} that are written must
   * be fresh or cleared.
   */
  public static void append(
      Batch batch, int column, int first, int count, Vector target, int targetRow) {
    gather(batch.column(column), batch.selection(), first, count, target, targetRow);
  }

  /**
   * Copies {@code count} rows of {@code source}, as {@link #append} does; here the positions in
   * {@code selection} may come in any order.
   */
  public static void gather(
      Vector source,
      int @Nullable [] selection,
      int first,
      int count,
      Vector target,
      int targetRow) {
    switch (source) {
      case LongVector from -> longs(from, selection, first, count, (LongVector) target, targetRow);
      case DoubleVector from ->
          doubles(from, selection, first, count, (DoubleVector) target, targetRow);
      case BytesVector from ->
          ((BytesVector) target).gather(from, selection, first, count, targetRow);
      case NumericVector from ->
          numerics(from, selection, first, count, (NumericVector) target, targetRow);
      case IntervalVector from ->
          intervals(from, selection, first, count, (IntervalVector) target, targetRow);
    }
    nulls(source, selection, first, count, target, targetRow);
  }

  /** Copies only the NULLs of what {@link #gather} copies. */
  static void nulls(
      Vector source,
      int @Nullable [] selection,
      int first,
      int count,
      Vector target,
      int targetRow) {
    long[] nulls = source.nulls();
    if (nulls == null) {
      return;
    }
    if (selection == null) {
      int end = first + count;
      for (int row = NullKernels.next(nulls, first, end);
          row < end;
          row = NullKernels.next(nulls, row + 1, end)) {
        target.setNull(targetRow + row - first);
      }
      return;
    }
    for (int i = 0; i < count; ) {
      int word = (targetRow + i) >> 6;
      long bits = 0;
      for (int end = Math.min(count, (word + 1) * Long.SIZE - targetRow); i < end; i++) {
        bits |= (long) NullKernels.bit(nulls, selection[first + i]) << (targetRow + i);
      }
      if (bits != 0) {
        target.addNulls(word, bits);
      }
    }
  }

  /**
   * A new vector with {@code count} rows of {@code source}, from positions in any order. Strings of
   * a dictionary stay its codes; others stay where they are, so it is valid as long as the source.
   */
  public static Vector picked(Vector source, int[] positions, int count) {
    Vector target = Vector.allocate(source.kind(), count);
    if (source instanceof BytesVector bytes && !source.mayHaveNulls()) {
      Dictionary dictionary = bytes.dictionary();
      int[] codes = bytes.codes();
      if (dictionary != null && codes != null) {
        var picked = new int[count];
        pick(codes, positions, count, picked);
        ((BytesVector) target).setCodes(dictionary, picked, count);
        return target;
      }
    }
    if (source instanceof BytesVector bytes && !bytes.hasPacked()) {
      var shared = (BytesVector) target;
      shared.shareData(bytes.data());
      pick(bytes.offsets(), positions, count, shared.offsets());
      pick(bytes.lengths(), positions, count, shared.lengths());
      nulls(source, positions, 0, count, target, 0);
    } else {
      gather(source, positions, 0, count, target, 0);
    }
    return target;
  }

  /**
   * Gives the rows behind each of some rows its value, up to the next of them or to {@code end}.
   * Only these rows may have been set. Short strings become codes, which later steps compare
   * sooner.
   */
  public static void spread(Vector column, int[] firstRows, int runs, int end) {
    boolean isCoded =
        column instanceof BytesVector strings && spreadAsCodes(strings, firstRows, runs, end);
    for (int run = 0; run < runs; run++) {
      if (!isCoded || column.isNull(firstRows[run])) {
        Runs.repeat(column, firstRows[run], run + 1 < runs ? firstRows[run + 1] : end);
      }
    }
  }

  private static boolean spreadAsCodes(BytesVector strings, int[] firstRows, int runs, int end) {
    long bytes = 0;
    for (int run = 0; run < runs; run++) {
      bytes += strings.isNull(firstRows[run]) ? 0 : strings.lengths()[firstRows[run]];
    }
    if (strings.hasPacked() || bytes > CODED_BYTES_MAX || end > Batch.ROWS_MAX) {
      return false;
    }
    if (runs == 1 && !strings.isNull(firstRows[0])) {
      byte[] only = strings.getBytes(firstRows[0]);
      strings.setConstant(new Dictionary(only, new int[] {0, only.length}), end);
      return true;
    }
    var different = new BytesInterner();
    var codes = new int[strings.capacity()];
    for (int run = 0; run < runs; run++) {
      int row = firstRows[run];
      if (!strings.isNull(row)) {
        Runs.fill(
            codes,
            row,
            run + 1 < runs ? firstRows[run + 1] : end,
            different.id(strings, row, false, true));
      }
    }
    strings.setCodes(different.dictionary(), codes, end);
    return true;
  }

  private static void pick(int[] source, int[] positions, int count, int[] target) {
    for (int i = 0; i < count; i++) {
      target[i] = source[positions[i]];
    }
  }

  private static void longs(
      LongVector source,
      int @Nullable [] selection,
      int first,
      int count,
      LongVector target,
      int targetRow) {
    long[] from = source.values();
    long[] to = target.values();
    if (selection == null) {
      System.arraycopy(from, first, to, targetRow, count);
      return;
    }
    for (int i = 0; i < count; i++) {
      to[targetRow + i] = from[selection[first + i]];
    }
  }

  private static void doubles(
      DoubleVector source,
      int @Nullable [] selection,
      int first,
      int count,
      DoubleVector target,
      int targetRow) {
    double[] to = target.values();
    if (count == 1) {
      // The other decimals of its block need no conversion.
      to[targetRow] = source.getDouble(selection == null ? first : selection[first]);
      return;
    }
    double[] from = source.values();
    if (selection == null) {
      System.arraycopy(from, first, to, targetRow, count);
      return;
    }
    for (int i = 0; i < count; i++) {
      to[targetRow + i] = from[selection[first + i]];
    }
  }

  private static void numerics(
      NumericVector source,
      int @Nullable [] selection,
      int first,
      int count,
      NumericVector target,
      int targetRow) {
    long[] mantissas = source.mantissas();
    int[] scales = source.scales();
    boolean mayBeBig = source.big() != null;
    for (int i = 0; i < count; i++) {
      int row = selection == null ? first + i : selection[first + i];
      if (mayBeBig && source.isBig(row)) {
        target.setNumeric(targetRow + i, source.getNumeric(row));
      } else {
        target.setSmall(targetRow + i, mantissas[row], scales[row]);
      }
    }
  }

  private static void intervals(
      IntervalVector source,
      int @Nullable [] selection,
      int first,
      int count,
      IntervalVector target,
      int targetRow) {
    int[] months = source.months();
    int[] days = source.days();
    long[] micros = source.micros();
    for (int i = 0; i < count; i++) {
      int row = selection == null ? first + i : selection[first + i];
      target.setInterval(targetRow + i, months[row], days[row], micros[row]);
    }
  }
}
