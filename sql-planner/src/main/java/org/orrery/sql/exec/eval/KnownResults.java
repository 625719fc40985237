package org.orrery.sql.exec.eval;

import java.util.Arrays;
import java.util.BitSet;
import org.jspecify.annotations.Nullable;
import org.orrery.data.Batch;
import org.orrery.data.BytesVector;
import org.orrery.data.Dictionary;
import org.orrery.data.IntervalVector;
import org.orrery.data.LongVector;
import org.orrery.data.Numeric;
import org.orrery.data.PhysicalKind;
import org.orrery.data.Vector;
import org.orrery.data.type.BuiltinTypes;
import org.orrery.sql.exec.rows.BytesInterner;
import org.orrery.sql.exec.rows.KeyTable;
import org.orrery.sql.exec.rows.VectorCopy;
import org.orrery.sql.function.EvaluationContext;
import org.orrery.sql.function.ScalarKernel;

/**
 * Remembers what a costly function has given for the values of its arguments, as long as these
 * repeat: dates, buckets, codes, or the columns of a small joined table. Strings come back as codes
 * of a dictionary. Used by one thread.
 */
final class KnownResults {
  /** A call remembers nothing before it has had so many rows. */
  static final int ROWS_BEFORE = 16 * Batch.ROWS_MAX;

  private static final int BATCH_ROWS_MIN = 64;
  private static final int RESULTS_MAX = 4 * Batch.ROWS_MAX;
  private static final long BYTES_MAX = 1 << 20;

  /** Longer strings, on average, take more time to hash than many functions take for them. */
  private static final int STRING_BYTES_MAX = 128;

  /** Remembering pays if a result serves so many rows. */
  private static final int ROWS_A_RESULT_MIN = 4;

  /** Each try that has not paid makes the pause before the next so many times as long. */
  private static final int PAUSE_GROWTH = 16;

  private final ScalarKernel kernel;
  private final EvaluationContext context;

  /** The arguments that differ between the rows of a batch. */
  private final BitSet varying;

  private @Nullable Known known;
  private long pauseRows = ROWS_BEFORE;
  private long rowsToWait;

  KnownResults(ScalarKernel kernel, BitSet varying, EvaluationContext context) {
    this.kernel = kernel;
    this.varying = varying;
    this.context = context;
  }

  /** Whether a call takes longer than a look-up of its arguments, judged by their kinds. */
  static boolean suits(Vector[] arguments, BitSet varying, Vector result) {
    boolean makesString = result instanceof BytesVector;
    return !varying.isEmpty()
        && (makesString || (result instanceof IntervalVector && varying.cardinality() == 1))
        && areKeys(arguments, varying);
  }

  /** Whether a {@link #keyTable} can tell the varying arguments apart. */
  static boolean areKeys(Vector[] arguments, BitSet varying) {
    return varying.stream()
        .allMatch(i -> arguments[i] instanceof LongVector || arguments[i] instanceof BytesVector);
  }

  /** A table for the varying arguments, in which only the very same values are equal. */
  static KeyTable keyTable(Vector[] arguments, BitSet varying) {
    return new KeyTable(
        varying.stream()
            .mapToObj(
                i -> arguments[i] instanceof LongVector ? BuiltinTypes.INT8 : BuiltinTypes.BYTEA)
            .toList());
  }

  /** The values of the arguments that all rows of a batch share, for a deep comparison. */
  static @Nullable Object[] shared(Vector[] arguments, BitSet varying, int row) {
    var found = new @Nullable Object[arguments.length];
    for (int i = varying.nextClearBit(0); i < found.length; i = varying.nextClearBit(i + 1)) {
      Object value = arguments[i].get(row);
      found[i] = value instanceof Numeric number ? number.toString() : value;
    }
    return found;
  }

  /** Does what the kernel would; false when the caller should run that instead. */
  boolean evaluate(Vector[] arguments, int @Nullable [] selection, int count, Vector result) {
    rowsToWait -= count;
    if (rowsToWait > 0 || count < BATCH_ROWS_MIN || count > Batch.ROWS_MAX) {
      return false;
    }
    Known results = known;
    // An error leaves arguments without results.
    known = null;
    int first = selection == null ? 0 : selection[0];
    boolean isSpent =
        results != null && (results.isFull(count) || !results.isFor(arguments, first));
    if ((results != null && isSpent && !results.hasPaid())
        || !areShort(arguments, selection, count)) {
      pause();
      return false;
    }
    if (results == null || isSpent) {
      results = new Known(arguments, first, result.kind());
    }
    if (!results.learn(arguments, selection, count, result)) {
      pause();
      return false;
    }
    results.give(selection, count, result);
    known = results;
    return true;
  }

  private void pause() {
    pauseRows *= PAUSE_GROWTH;
    rowsToWait = pauseRows;
  }

  /** Whether strings among some arguments are quickly hashed. */
  static boolean areShort(Vector[] arguments, int @Nullable [] selection, int count) {
    for (Vector argument : arguments) {
      if (argument instanceof BytesVector strings
          && (strings.hasPacked()
              || bytes(strings, selection, count) > (long) STRING_BYTES_MAX * count)) {
        return false;
      }
    }
    return true;
  }

  private static long bytes(BytesVector strings, int @Nullable [] selection, int count) {
    long bytes = 0;
    for (int i = 0; i < count; i++) {
      bytes += strings.lengths()[selection == null ? i : selection[i]];
    }
    return bytes;
  }

  /** Results by the numbers of their arguments. */
  private final class Known {
    /** The values of the arguments that all rows share; an outer row may change them. */
    private final @Nullable Object[] shared;

    private final KeyTable keys;
    private final Vector[] key = new Vector[varying.cardinality()];
    private final int[] numbers = new int[Batch.ROWS_MAX];
    private final int[] unknown = new int[Batch.ROWS_MAX];

    /** For strings their codes in {@link #strings}. */
    private final Vector values;

    private final BytesInterner strings = new BytesInterner();
    private @Nullable Dictionary dictionary;
    private long rowCount;

    Known(Vector[] arguments, int row, PhysicalKind kind) {
      this.shared = shared(arguments, varying, row);
      this.keys = keyTable(arguments, varying);
      this.values =
          Vector.allocate(kind == PhysicalKind.BYTES ? PhysicalKind.LONG : kind, RESULTS_MAX);
    }

    boolean isFor(Vector[] arguments, int row) {
      return Arrays.deepEquals(shared, shared(arguments, varying, row));
    }

    boolean isFull(int more) {
      return keys.count() + more > RESULTS_MAX
          || keys.retainedBytes() + strings.retainedBytes() > BYTES_MAX;
    }

    boolean hasPaid() {
      return rowCount >= (long) ROWS_A_RESULT_MIN * (keys.count() + BATCH_ROWS_MIN);
    }

    /** Numbers the rows, and computes the new ones. False if their results are too long. */
    boolean learn(Vector[] arguments, int @Nullable [] selection, int count, Vector scratch) {
      for (int i = 0, argument = -1; i < key.length; i++) {
        argument = varying.nextSetBit(argument + 1);
        key[i] = arguments[argument];
      }
      int before = keys.count();
      keys.assign(key, selection, count, numbers);
      rowCount += count;
      int added = 0;
      for (int i = 0; before + added < keys.count(); i++) {
        if (numbers[i] == before + added) {
          unknown[added++] = selection == null ? i : selection[i];
        }
      }
      if (added == 0) {
        return true;
      }
      kernel.evaluate(context, arguments, unknown, added, scratch);
      boolean isKept =
          !(scratch instanceof BytesVector made) || bytes(made, unknown, added) <= BYTES_MAX;
      if (isKept) {
        keep(scratch, added, before);
      }
      scratch.clear();
      return isKept;
    }

    /** Writes the results of the rows that were numbered last. */
    void give(int @Nullable [] selection, int count, Vector result) {
      if (result instanceof BytesVector target) {
        giveStrings(selection, count, target);
        return;
      }
      for (int i = 0; i < count; i++) {
        result.copyFrom(values, numbers[i], selection == null ? i : selection[i]);
      }
    }

    private void keep(Vector result, int count, int firstNumber) {
      if (!(result instanceof BytesVector made)) {
        VectorCopy.gather(result, unknown, 0, count, values, firstNumber);
        return;
      }
      int before = strings.count();
      for (int i = 0; i < count; i++) {
        if (made.isNull(unknown[i])) {
          values.setNull(firstNumber + i);
        } else {
          ((LongVector) values).setLong(firstNumber + i, strings.id(made, unknown[i], false, true));
        }
      }
      dictionary = strings.count() == before ? dictionary : null;
    }

    private void giveStrings(int @Nullable [] selection, int count, BytesVector target) {
      dictionary = dictionary == null ? strings.dictionary() : dictionary;
      long[] codeOfNumber = ((LongVector) values).values();
      var codes = new int[target.capacity()];
      for (int i = 0; i < count; i++) {
        codes[selection == null ? i : selection[i]] = (int) codeOfNumber[numbers[i]];
      }
      target.setCodes(dictionary, codes, Selections.extent(selection, count));
      for (int i = 0; values.mayHaveNulls() && i < count; i++) {
        if (values.isNull(numbers[i])) {
          target.setNull(selection == null ? i : selection[i]);
        }
      }
    }
  }
}
