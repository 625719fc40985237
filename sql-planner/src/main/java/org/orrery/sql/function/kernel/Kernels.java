package org.orrery.sql.function.kernel;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Objects;
import java.util.function.BiPredicate;
import java.util.function.DoubleBinaryOperator;
import java.util.function.DoubleToLongFunction;
import java.util.function.DoubleUnaryOperator;
import java.util.function.Function;
import java.util.function.LongBinaryOperator;
import java.util.function.LongToDoubleFunction;
import java.util.function.LongUnaryOperator;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.Invariant;
import org.orrery.data.ByteSink;
import org.orrery.data.BytesVector;
import org.orrery.data.DoubleVector;
import org.orrery.data.Interval;
import org.orrery.data.IntervalVector;
import org.orrery.data.LongVector;
import org.orrery.data.Numeric;
import org.orrery.data.NumericVector;
import org.orrery.data.Runs;
import org.orrery.data.Vector;
import org.orrery.data.type.SqlType;
import org.orrery.sql.function.EvaluationContext;
import org.orrery.sql.function.ScalarKernel;

/** Makes kernels of functions over one row, so that each SQL function is a line or two. */
public final class Kernels {

  /** One step on a numeric of 100,000 digits can take a tenth of a second. */
  private static final int NUMERICS_PER_CHECK = 8;

  private static final int SHORTCUT_ROWS_MIN = 32;

  private Kernels() {}

  /** Computes one row, reading and writing the vectors at {@code row}. */
  @FunctionalInterface
  public interface RowFunction {
    void evaluate(EvaluationContext context, Vector[] arguments, int row, Vector result);
  }

  /** A truth about one row. */
  @FunctionalInterface
  public interface RowPredicate {
    boolean test(EvaluationContext context, Vector[] arguments, int row);
  }

  /** A long from one row. */
  @FunctionalInterface
  public interface RowToLong {
    long apply(EvaluationContext context, Vector[] arguments, int row);
  }

  /** A double from one row. */
  @FunctionalInterface
  public interface RowToDouble {
    double apply(EvaluationContext context, Vector[] arguments, int row);
  }

  /** A string from one row; null for NULL. */
  @FunctionalInterface
  public interface RowToString {
    @Nullable String apply(EvaluationContext context, Vector[] arguments, int row);
  }

  /** A numeric from one row. */
  @FunctionalInterface
  public interface RowToNumeric {
    Numeric apply(EvaluationContext context, Vector[] arguments, int row);
  }

  /** An interval from one row. */
  @FunctionalInterface
  public interface RowToInterval {
    Interval apply(EvaluationContext context, Vector[] arguments, int row);
  }

  /** Any function of a row. */
  public static ScalarKernel rows(RowFunction function) {
    return new LoopKernel<>(new RowLoop.Rows(), function);
  }

  /** Makes a kernel that depends on the types of a call. */
  @FunctionalInterface
  public interface KernelFactory {
    ScalarKernel kernel(List<SqlType> argumentTypes, SqlType resultType);
  }

  /** A kernel that is made once the types of a call are known. */
  public static ScalarKernel typed(KernelFactory factory) {
    return new ScalarKernel() {
      @Override
      public void evaluate(
          EvaluationContext context,
          Vector[] arguments,
          int @Nullable [] selection,
          int count,
          Vector result) {
        throw Invariant.broken("a polymorphic kernel was run without its types");
      }

      @Override
      public ScalarKernel forTypes(List<SqlType> argumentTypes, SqlType resultType) {
        return factory.kernel(argumentTypes, resultType);
      }
    };
  }

  /** A kernel that is made for each batch, so that it may keep something from row to row. */
  public static ScalarKernel forBatch(Function<EvaluationContext, ScalarKernel> kernel) {
    return (context, arguments, selection, count, result) ->
        kernel.apply(context).evaluate(context, arguments, selection, count, result);
  }

  /** A quicker way to compute many rows that have one value of some argument. */
  @FunctionalInterface
  public interface Shortcut {
    /** Like {@link ScalarKernel#evaluate}, but sets no NULL; false if results may be wrong. */
    boolean evaluate(
        EvaluationContext context,
        Vector[] arguments,
        int @Nullable [] selection,
        int count,
        Vector result);
  }

  /** A kernel that first tries a shortcut where many rows share the argument at an index. */
  public static ScalarKernel withShortcut(int shared, ScalarKernel ofRows, Shortcut shortcut) {
    return (context, arguments, selection, count, result) -> {
      if (count < SHORTCUT_ROWS_MIN
          || !Runs.isOne(arguments[shared], selection, count)
          || !shortcut.evaluate(context, arguments, selection, count, result)) {
        ofRows.evaluate(context, arguments, selection, count, result);
      }
    };
  }

  /** A boolean of a row. */
  public static ScalarKernel test(RowPredicate predicate) {
    return new LoopKernel<>(new RowLoop.Test(), predicate);
  }

  /** Makes something of an argument of a row, to be used for more rows. */
  @FunctionalInterface
  public interface Preparation<T> {
    T of(Vector[] arguments, int row);
  }

  /** A condition on a row and what was made of one of its arguments. */
  @FunctionalInterface
  public interface PreparedTest<T> {
    boolean test(T prepared, Vector[] arguments, int row);
  }

  /**
   * A boolean of a row, with a string of bytes among the arguments that is the same in many: what
   * is made of it is used as long as others have the same.
   */
  public static <T> ScalarKernel test(
      int shared, Preparation<T> preparation, PreparedTest<T> predicate) {
    return (_, arguments, selection, count, result) -> {
      long[] target = ((LongVector) result).values();
      var argument = new SharedArgument<>(shared, preparation);
      for (int i = 0; i < count; i++) {
        int row = selection == null ? i : selection[i];
        target[row] = predicate.test(argument.of(arguments, row), arguments, row) ? 1 : 0;
      }
    };
  }

  /** Stores the result of a row, given what was made of its two arguments. */
  @FunctionalInterface
  public interface PairFunction<A, B> {
    void apply(A first, B second, int row, Vector result);
  }

  /** A function of two arguments, each of which is read once for all rows that share its bytes. */
  public static <A, B> ScalarKernel pairs(
      Preparation<A> first, Preparation<B> second, PairFunction<A, B> function) {
    return (context, arguments, selection, count, result) -> {
      var left = new SharedArgument<>(0, first);
      var right = new SharedArgument<>(1, second);
      for (int i = 0; i < count; i++) {
        int row = selection == null ? i : selection[i];
        function.apply(left.of(arguments, row), right.of(arguments, row), row, result);
        CancelCheck.ifLong(context, arguments[0], row);
        CancelCheck.ifLong(context, arguments[1], row);
      }
    };
  }

  /** A boolean of two arguments that are read as by {@link #pairs}. */
  public static <A, B> ScalarKernel testPairs(
      Preparation<A> first, Preparation<B> second, BiPredicate<A, B> predicate) {
    return pairs(
        first,
        second,
        (a, b, row, result) -> ((LongVector) result).values()[row] = predicate.test(a, b) ? 1 : 0);
  }

  /** A long of a row. */
  public static ScalarKernel toLong(RowToLong function) {
    return new LoopKernel<>(new RowLoop.ToLong(), function);
  }

  /** A double of a row. */
  public static ScalarKernel toDouble(RowToDouble function) {
    return new LoopKernel<>(new RowLoop.ToDouble(), function);
  }

  /** Text of a row. */
  public static ScalarKernel toText(RowToString function) {
    return rows(
        (context, arguments, row, result) -> {
          String value = function.apply(context, arguments, row);
          if (value == null) {
            result.setNull(row);
          } else {
            ((BytesVector) result).setString(row, value);
          }
        });
  }

  /** Writes the bytes of one row's result to an empty sink, and says false if it is NULL. */
  @FunctionalInterface
  public interface RowWriter {
    boolean write(EvaluationContext context, Vector[] arguments, int row, ByteSink sink);
  }

  /** Bytes of a row, which unlike {@link #toText} makes no string. */
  public static ScalarKernel toBytes(RowWriter function) {
    return (context, arguments, selection, count, result) -> {
      var sink = new ByteSink(64);
      for (int i = 0; i < count; i++) {
        int row = selection == null ? i : selection[i];
        sink.truncate(0);
        if (function.write(context, arguments, row, sink)) {
          ((BytesVector) result).setBytes(row, sink);
          CancelCheck.ifLong(context, result, row);
        } else {
          result.setNull(row);
        }
      }
    };
  }

  /** Writes what becomes of the UTF-8 in {@code [from, to)}. */
  @FunctionalInterface
  public interface Rewriter {
    void write(byte[] text, int from, int to, ByteSink sink);
  }

  /** A text that is made of the bytes of the only argument. */
  public static ScalarKernel rewriting(Rewriter function) {
    return toBytes(
        (_, a, row, sink) -> {
          var texts = (BytesVector) a[0];
          int from = texts.offsets()[row];
          function.write(texts.data(), from, from + texts.lengths()[row], sink);
          return true;
        });
  }

  /** A numeric of a row. */
  public static ScalarKernel toNumeric(RowToNumeric function) {
    return (context, arguments, selection, count, result) -> {
      for (int i = 0; i < count; i++) {
        if (i % NUMERICS_PER_CHECK == NUMERICS_PER_CHECK - 1) {
          context.checkCancelled();
        }
        int row = selection == null ? i : selection[i];
        ((NumericVector) result).setNumeric(row, function.apply(context, arguments, row));
      }
    };
  }

  /** An interval of a row. */
  public static ScalarKernel toInterval(RowToInterval function) {
    return rows(
        (context, arguments, row, result) -> {
          Interval value = function.apply(context, arguments, row);
          ((IntervalVector) result).setInterval(row, value.months(), value.days(), value.micros());
        });
  }

  /** A long of a long. */
  public static ScalarKernel longs(LongUnaryOperator function) {
    return new LoopKernel<>(new RowLoop.OfLong(), function);
  }

  /** A long of two longs. */
  public static ScalarKernel longs(LongBinaryOperator function) {
    return new LoopKernel<>(new RowLoop.OfLongs(), function);
  }

  /** A double of a double. */
  public static ScalarKernel doubles(DoubleUnaryOperator function) {
    return new LoopKernel<>(new RowLoop.OfDouble(), function);
  }

  /** A double of two doubles. */
  public static ScalarKernel doubles(DoubleBinaryOperator function) {
    return new LoopKernel<>(new RowLoop.OfDoubles(), function);
  }

  /** A double of a long. */
  public static ScalarKernel longToDouble(LongToDoubleFunction function) {
    return new LoopKernel<>(new RowLoop.LongToDouble(), function);
  }

  /** A long of a double. */
  public static ScalarKernel doubleToLong(DoubleToLongFunction function) {
    return new LoopKernel<>(new RowLoop.DoubleToLong(), function);
  }

  /** The first argument, unchanged: for functions that only relabel a type. */
  public static ScalarKernel identity() {
    return (_, arguments, selection, count, result) -> {
      if (selection == null
          && !arguments[0].mayHaveNulls()
          && arguments[0] instanceof LongVector longs) {
        System.arraycopy(longs.values(), 0, ((LongVector) result).values(), 0, count);
        return;
      }
      if (selection == null
          && !arguments[0].mayHaveNulls()
          && arguments[0] instanceof DoubleVector doubles) {
        System.arraycopy(doubles.valuesToRead(), 0, ((DoubleVector) result).values(), 0, count);
        return;
      }
      for (int i = 0; i < count; i++) {
        int row = selection == null ? i : selection[i];
        result.copyFrom(arguments[0], row, row);
      }
    };
  }

  /** An argument that is a long. */
  public static long longAt(Vector[] arguments, int index, int row) {
    return ((LongVector) arguments[index]).values()[row];
  }

  /** An argument that is an int4 or int2. */
  public static int intAt(Vector[] arguments, int index, int row) {
    return (int) ((LongVector) arguments[index]).values()[row];
  }

  /** An argument that is a boolean. */
  public static boolean boolAt(Vector[] arguments, int index, int row) {
    return ((LongVector) arguments[index]).values()[row] != 0;
  }

  /** An argument that is a double. */
  public static double doubleAt(Vector[] arguments, int index, int row) {
    return ((DoubleVector) arguments[index]).valuesToRead()[row];
  }

  /** An argument that is text. */
  public static String textAt(Vector[] arguments, int index, int row) {
    return ((BytesVector) arguments[index]).getString(row);
  }

  /** A text that is not NULL, as {@link Vector#get} gives it. */
  public static String text(@Nullable Object value) {
    return new String((byte[]) Objects.requireNonNull(value), StandardCharsets.UTF_8);
  }

  /** A text as {@link Vector#get} gives it; null for NULL. */
  public static @Nullable String textOrNull(@Nullable Object value) {
    return value == null ? null : text(value);
  }

  /** An argument that is bytes, copied. */
  public static byte[] bytesAt(Vector[] arguments, int index, int row) {
    return ((BytesVector) arguments[index]).getBytes(row);
  }

  /** An argument that is numeric. */
  public static Numeric numericAt(Vector[] arguments, int index, int row) {
    return ((NumericVector) arguments[index]).getNumeric(row);
  }

  /** An argument that is an interval. */
  public static Interval intervalAt(Vector[] arguments, int index, int row) {
    return ((IntervalVector) arguments[index]).getInterval(row);
  }
}
