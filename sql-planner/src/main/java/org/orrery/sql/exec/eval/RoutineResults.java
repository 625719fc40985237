package org.orrery.sql.exec.eval;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.orrery.data.Batch;
import org.orrery.data.Vector;
import org.orrery.sql.exec.ExecutionContext;
import org.orrery.sql.exec.rows.KeyTable;
import org.orrery.sql.function.CallGrounds;
import org.orrery.sql.function.ScalarKernel;

/**
 * Calls a user's STABLE or IMMUTABLE function once for each different list of arguments, as a row
 * policy's helper has one for each tenant. The declaration is not taken on trust: after the first
 * call that changes the session's {@link CallGrounds}, as by a notice or {@code random()}, every
 * row gets its own call. Thread: the session's.
 */
final class RoutineResults {

  /** Nothing is remembered before a call has had so many rows, its present batch included. */
  static final int ROWS_BEFORE = 32;

  private static final int RESULTS_MAX = 16 * Batch.ROWS_MAX;
  private static final long BYTES_MAX = 2 << 20;

  /** Remembering pays if it saves one call in so many. */
  private static final int CALLS_A_SAVING_MAX = 8;

  private final ScalarKernel kernel;
  private final ExecutionContext context;

  /** The arguments that differ between the rows of a batch. */
  private final BitSet varying;

  private final Vector[] key;
  private final int[] one = new int[1];

  /** By the number of their arguments. */
  private final List<@Nullable Object> results = new ArrayList<>();

  private int[] numbers = new int[0];
  private int[] unknown = new int[0];

  /** Null if no argument varies, and so all rows have the number 0. */
  private @Nullable KeyTable keys;

  /** What the results depend on beside the keys; null while there are none. */
  private @Nullable CallGrounds grounds;

  private @Nullable Object[] shared = {};
  private long resultBytes;
  private int callCount;
  private long savedCount;
  private boolean isOver;

  RoutineResults(ScalarKernel kernel, BitSet varying, ExecutionContext context) {
    this.kernel = kernel;
    this.varying = varying;
    this.context = context;
    this.key = new Vector[varying.cardinality()];
  }

  /** Does what the kernel would; false when the caller should run that instead. */
  boolean evaluate(Vector[] arguments, int @Nullable [] selection, int count, Vector result) {
    if (isOver || count == 0 || count > Batch.ROWS_MAX || !takeKey(arguments, selection, count)) {
      return false;
    }
    CallGrounds now = context.session(CallGrounds.class);
    var same = KnownResults.shared(arguments, varying, selection == null ? 0 : selection[0]);
    if (!now.equals(grounds) || !Arrays.deepEquals(shared, same) || isFull(count)) {
      beginAnew(arguments);
      shared = same;
    }
    numbers = Scratch.positions(numbers, count);
    if (keys != null) {
      keys.assign(key, selection, count, numbers);
    }
    // An error leaves keys without results.
    grounds = null;
    learnTogether(arguments, selection, count, result);
    for (int i = 0; i < count; i++) {
      int row = selection == null ? i : selection[i];
      if (!isOver && numbers[i] < results.size()) {
        result.set(row, results.get(numbers[i]));
        savedCount++;
      } else {
        call(arguments, row, numbers[i], now, result);
      }
    }
    grounds = now;
    endUnlessItPays();
    return true;
  }

  /** Computes the first row of each new key, if the kernel can do that for all of them at once. */
  private void learnTogether(
      Vector[] arguments, int @Nullable [] selection, int count, Vector result) {
    unknown = Scratch.positions(unknown, count);
    int added = 0;
    for (int i = 0; i < count; i++) {
      if (numbers[i] == results.size() + added) {
        unknown[added++] = selection == null ? i : selection[i];
      }
    }
    if (added > 0 && kernel.evaluateTogether(context, arguments, unknown, added, result)) {
      for (int i = 0; i < added; i++) {
        keep(result, unknown[i]);
      }
      savedCount -= added;
      callCount += added;
      result.clear();
    }
  }

  private void keep(Vector result, int row) {
    Object value = result.get(row);
    results.add(value);
    resultBytes += value instanceof byte[] bytes ? bytes.length : 0;
  }

  private boolean takeKey(Vector[] arguments, int @Nullable [] selection, int count) {
    for (int i = 0, argument = -1; i < key.length; i++) {
      argument = varying.nextSetBit(argument + 1);
      key[i] = arguments[argument];
    }
    return KnownResults.areShort(key, selection, count);
  }

  private boolean isFull(int more) {
    return results.size() + more > RESULTS_MAX
        || resultBytes + (keys == null ? 0 : keys.retainedBytes()) > BYTES_MAX;
  }

  private void beginAnew(Vector[] arguments) {
    keys = key.length == 0 ? null : KnownResults.keyTable(arguments, varying);
    results.clear();
    resultBytes = 0;
  }

  private void call(Vector[] arguments, int row, int number, CallGrounds before, Vector result) {
    one[0] = row;
    kernel.evaluate(context, arguments, one, 1, result);
    callCount++;
    if (!isOver && number == results.size()) {
      keep(result, row);
    }
    if (!isOver
        && (resultBytes > 2 * BYTES_MAX || !before.equals(context.session(CallGrounds.class)))) {
      end();
    }
  }

  private void endUnlessItPays() {
    if (callCount >= RESULTS_MAX) {
      if (savedCount * CALLS_A_SAVING_MAX < callCount) {
        end();
      }
      callCount = 0;
      savedCount = 0;
    }
  }

  private void end() {
    isOver = true;
    keys = null;
    results.clear();
  }
}
