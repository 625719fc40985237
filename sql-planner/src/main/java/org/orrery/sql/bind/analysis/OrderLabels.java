package org.orrery.sql.bind.analysis;

import java.math.BigInteger;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.OrreryException;
import org.orrery.base.limit.HeapGuard;
import org.orrery.data.Batch;
import org.orrery.data.Vector;
import org.orrery.data.type.SqlType;
import org.orrery.sql.exec.ExecutionContext;
import org.orrery.sql.exec.eval.Evaluator;
import org.orrery.sql.exec.eval.ExpressionCompiler;
import org.orrery.sql.exec.operator.OperatorFactory;
import org.orrery.sql.exec.plan.Expr;
import org.orrery.sql.function.EvaluationContext;
import org.orrery.sql.function.ScalarKernel;

/**
 * Gives values labels whose bytes are ordered as a comparison function orders the values. A label
 * never changes: it is a fraction in base 256, and a new value gets one between its neighbours'.
 *
 * <p>Cost: a tree of all different values, on the heap until the execution ends. Thread: the
 * session's.
 */
final class OrderLabels {
  /** By how many bytes a label grows when there is no room between its neighbours. */
  private static final int STEP_BYTES = 4;

  private final SqlType type;
  private final Evaluator comparison;
  private final @Nullable Evaluator hash;
  private final NavigableMap<Object, byte[]> sorted = new TreeMap<>(this::compare);
  private final Map<Long, List<Map.Entry<Object, byte[]>>> hashed = new HashMap<>();
  private byte[] latest = {};

  private OrderLabels(ExecutionContext context, SqlType type, Expr compared, @Nullable Expr hash) {
    ExpressionCompiler compiler = new OperatorFactory(context).expressions();
    this.type = type;
    this.comparison = compiler.compile(compared);
    this.hash = hash == null ? null : compiler.compile(hash);
  }

  /**
   * Computes labels.
   *
   * @param identity calls with equal ones share their labels
   * @param compared over two values: an integer; with {@code hash}, whether they are equal
   * @param hash over one value; null if the values have an order
   */
  static ScalarKernel kernel(Object identity, SqlType type, Expr compared, @Nullable Expr hash) {
    return new ScalarKernel.ByRow() {
      @Override
      public void evaluate(EvaluationContext context, Vector[] arguments, int row, Vector result) {
        ExecutionContext execution = context.session(ExecutionContext.class);
        OrderLabels labels =
            execution.kept(
                identity,
                OrderLabels.class,
                () -> new OrderLabels(execution, type, compared, hash));
        result.set(row, labels.of(Objects.requireNonNull(arguments[0].get(row))));
      }

      @Override
      public boolean runsStatements() {
        return true;
      }
    };
  }

  private byte[] of(Object value) {
    HeapGuard.require(value instanceof byte[] bytes ? bytes.length : Long.BYTES);
    return hash == null ? inOrder(value) : byHash(value, call(hash, value));
  }

  private byte[] byHash(Object value, long code) {
    List<Map.Entry<Object, byte[]>> alike = hashed.computeIfAbsent(code, _ -> new ArrayList<>());
    for (Map.Entry<Object, byte[]> each : alike) {
      if (call(comparison, value, each.getKey()) != 0) {
        return each.getValue();
      }
    }
    latest = between(latest, null, true);
    alike.add(Map.entry(value, latest));
    return latest;
  }

  private byte[] inOrder(Object value) {
    Map.Entry<Object, byte[]> below = sorted.floorEntry(value);
    if (below != null && compare(value, below.getKey()) == 0) {
      return below.getValue();
    }
    Map.Entry<Object, byte[]> above = sorted.higherEntry(value);
    byte[] low = below == null ? new byte[0] : below.getValue();
    byte[] high = above == null ? null : above.getValue();
    // Values that come in order lie beside the latest one, and should leave room for the next.
    boolean isRising = Arrays.equals(low, latest);
    latest = between(low, high, isRising);
    sorted.put(value, latest);
    return latest;
  }

  /**
   * A fraction between two others, without zeros at its end.
   *
   * @param high null for 1
   * @param isNearLow whether it lies near the lower one, else near the higher one
   */
  static byte[] between(byte[] low, byte @Nullable [] high, boolean isNearLow) {
    int length = Math.max(2 * STEP_BYTES, Math.max(low.length, high == null ? 0 : high.length));
    BigInteger from = new BigInteger(1, Arrays.copyOf(low, length));
    BigInteger to =
        high == null
            ? BigInteger.ONE.shiftLeft(Byte.SIZE * length)
            : new BigInteger(1, Arrays.copyOf(high, length));
    if (to.subtract(from).compareTo(BigInteger.TWO) < 0) {
      length += STEP_BYTES;
      from = from.shiftLeft(Byte.SIZE * STEP_BYTES);
      to = to.shiftLeft(Byte.SIZE * STEP_BYTES);
    }
    BigInteger step = to.subtract(from).shiftRight(Byte.SIZE * STEP_BYTES / 2).max(BigInteger.ONE);
    BigInteger label = isNearLow ? from.add(step) : to.subtract(step);
    // A bit above the label keeps its leading zeros.
    byte[] bytes = label.setBit(Byte.SIZE * length).toByteArray();
    return Arrays.copyOfRange(bytes, 1, bytes.length - label.getLowestSetBit() / Byte.SIZE);
  }

  private int compare(Object left, Object right) {
    return Long.signum(call(comparison, left, right));
  }

  private long call(Evaluator function, Object... values) {
    var columns = new Vector[values.length];
    for (int i = 0; i < values.length; i++) {
      columns[i] = Vector.allocate(type.kind(), 1);
      columns[i].set(0, values[i]);
    }
    if (function.evaluate(new Batch(columns, 1), null, 1).get(0) instanceof Long result) {
      return result;
    }
    throw OrreryException.uncoded("a function of an operator class returned NULL");
  }
}
