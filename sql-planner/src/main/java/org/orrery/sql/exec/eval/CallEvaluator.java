package org.orrery.sql.exec.eval;

import java.util.BitSet;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.orrery.data.Batch;
import org.orrery.data.BytesVector;
import org.orrery.data.Vector;
import org.orrery.data.type.SqlType;
import org.orrery.sql.function.EvaluationContext;
import org.orrery.sql.function.FunctionDef;
import org.orrery.sql.function.FunctionDef.Volatility;
import org.orrery.sql.function.ScalarKernel;
import org.orrery.storage.kernel.NullKernels;

/**
 * A function call; removes rows with NULL arguments for strict functions. A built-in function that
 * is not volatile is computed once for a batch if no argument depends on the row, and once for each
 * different value if only one does and that comes as codes of a dictionary. A user's IMMUTABLE
 * function is computed once in the first case. Over many rows, {@link RunCalls}, {@link
 * KnownResults} and {@link RoutineResults} may save calls.
 */
final class CallEvaluator implements Evaluator {

  private static final int NONE = -1;
  private static final int SEVERAL = -2;

  /** In more runs than these, values may come again, which codes and known results notice. */
  private static final int FEW_RUNS = 4;

  private final ExpressionCompiler compiler;
  private final EvaluationContext context;
  private final Volatility volatility;
  private final ScalarKernel kernel;
  private final boolean isStrict;
  private final Evaluator[] arguments;
  private final Vector[] values;
  private final Scratch scratch;
  private final SqlType type;

  /** The one argument that differs between rows; {@link #SEVERAL} also if each call counts. */
  private final int varying;

  private int[] notNull = new int[0];
  private @Nullable ConstantEvaluator repeated;
  private @Nullable RunCalls byRuns;
  private @Nullable CodedCalls byCodes;
  private @Nullable KnownResults known;

  /** Rows until {@link #known} is decided; 0 or less from then on. */
  private int rowsBeforeKnown;

  private @Nullable RoutineResults ofRoutine;

  /** Rows until {@link #ofRoutine} is decided; 0 or less from then on. */
  private int rowsBeforeRoutine;

  private boolean leavesTrace;

  CallEvaluator(
      ExpressionCompiler compiler,
      ScalarKernel kernel,
      FunctionDef function,
      List<Evaluator> arguments,
      SqlType type) {
    this(compiler, kernel, function.isStrict(), volatility(function, arguments), arguments, type);
    this.leavesTrace = function.isVolatile();
    if (function.runsStatements() && !function.isVolatile() && !compiler.readsVariables()) {
      this.rowsBeforeRoutine = RoutineResults.ROWS_BEFORE;
    }
  }

  /** A call that counts for each row if it is volatile. */
  CallEvaluator(
      ExpressionCompiler compiler,
      ScalarKernel kernel,
      boolean isStrict,
      Volatility volatility,
      List<Evaluator> arguments,
      SqlType type) {
    this.compiler = compiler;
    this.context = compiler.context();
    this.kernel = kernel;
    this.isStrict = isStrict;
    this.volatility = volatility;
    this.type = type;
    this.arguments = new Evaluator[arguments.size()];
    this.values = new Vector[this.arguments.length];
    this.scratch = new Scratch(type.kind());
    int found = NONE;
    for (int i = 0; i < values.length; i++) {
      this.arguments[i] = arguments.get(i);
      if (!this.arguments[i].isUniform()) {
        found = found == NONE ? i : SEVERAL;
      }
    }
    this.varying = volatility == Volatility.VOLATILE ? SEVERAL : found;
    this.rowsBeforeKnown = volatility == Volatility.VOLATILE ? 0 : KnownResults.ROWS_BEFORE;
  }

  private static Volatility volatility(FunctionDef function, List<Evaluator> arguments) {
    return !function.runsStatements()
            || (function.volatility() == Volatility.IMMUTABLE
                && arguments.stream().allMatch(Evaluator::isUniform))
        ? function.volatility()
        : Volatility.VOLATILE;
  }

  @Override
  public Vector evaluate(Batch input, int @Nullable [] selection, int count) {
    if (!isUniform() || count <= 1) {
      return compute(input, selection, count);
    }
    Object value = compute(input, null, 1).get(0);
    if (repeated == null || !repeated.is(value)) {
      repeated = new ConstantEvaluator(type, value);
    }
    return repeated.evaluate(input, selection, count);
  }

  @Override
  public int filter(Batch input, int @Nullable [] selection, int count, int[] target) {
    return kernel instanceof ScalarKernel.Selecting test
        ? test.select(
            context,
            Evaluator.evaluateAll(arguments, input, selection, count),
            selection,
            count,
            target)
        : Evaluator.super.filter(input, selection, count, target);
  }

  @Override
  public boolean isUniform() {
    return varying == NONE;
  }

  private Vector compute(Batch input, int @Nullable [] selection, int count) {
    boolean mayHaveNulls = false;
    for (int i = 0; i < arguments.length; i++) {
      values[i] = arguments[i].evaluate(input, selection, count);
      mayHaveNulls |= values[i].mayHaveNulls();
    }
    int extent = Selections.extent(selection, count);
    Vector result = scratch.cleared(extent);
    if (!isStrict || !mayHaveNulls) {
      call(selection, count, result);
      return result;
    }
    notNull = Scratch.positions(notNull, count);
    long[] nulls = nullsOfAny(extent);
    int kept = NullKernels.select(nulls, false, selection, count, notNull);
    if (kept > 0) {
      call(kept == count ? selection : notNull, kept, result);
    }
    if (kept < count) {
      result.addNulls(nulls, extent);
    }
    return result;
  }

  private void call(int @Nullable [] selection, int count, Vector result) {
    if (leavesTrace) {
      context.leaveTrace();
    }
    if (callRoutine(selection, count, result)) {
      return;
    }
    BytesVector coded =
        varying >= 0
                && values[varying] instanceof BytesVector strings
                && (isStrict || !strings.mayHaveNulls())
                && CodedCalls.isWorth(strings, count)
            ? strings
            : null;
    if (!callByRuns(selection, count, coded != null || known != null, result)) {
      callByValues(coded, selection, count, result);
    }
    if (coded == null && rowsBeforeKnown > 0) {
      rowsBeforeKnown -= count;
      known = rowsBeforeKnown > 0 ? null : knownResults(result);
    }
  }

  private boolean callRoutine(int @Nullable [] selection, int count, Vector result) {
    if (rowsBeforeRoutine > 0) {
      rowsBeforeRoutine -= count;
      if (rowsBeforeRoutine <= 0 && KnownResults.areKeys(values, ofRows())) {
        ofRoutine = new RoutineResults(kernel, ofRows(), compiler.context());
      }
    }
    return ofRoutine != null && ofRoutine.evaluate(values, selection, count, result);
  }

  private boolean callByRuns(
      int @Nullable [] selection, int count, boolean knowsValues, Vector result) {
    if (count < RunCalls.ROWS_MIN || volatility == Volatility.VOLATILE) {
      return false;
    }
    byRuns = byRuns == null ? new RunCalls(kernel, isStrict, ofRows(), context) : byRuns;
    return byRuns.evaluate(values, selection, count, knowsValues ? FEW_RUNS : count, result);
  }

  private void callByValues(
      @Nullable BytesVector coded, int @Nullable [] selection, int count, Vector result) {
    if (coded != null) {
      byCodes = byCodes == null ? new CodedCalls() : byCodes;
      int different = byCodes.choose(coded, selection, count);
      kernel.evaluate(context, values, byCodes.chosen(), different, result);
      byCodes.spread(coded, selection, count, result);
    } else if (known == null || !known.evaluate(values, selection, count, result)) {
      kernel.evaluate(context, values, selection, count, result);
    }
  }

  private BitSet ofRows() {
    var ofRows = new BitSet();
    for (int i = 0; i < arguments.length; i++) {
      ofRows.set(i, !arguments[i].isUniform());
    }
    return ofRows;
  }

  private @Nullable KnownResults knownResults(Vector result) {
    BitSet ofRows = ofRows();
    return KnownResults.suits(values, ofRows, result)
            && (volatility == Volatility.IMMUTABLE || compiler.keepsSettings())
        ? new KnownResults(kernel, ofRows, context)
        : null;
  }

  /** The bitmap of the first rows in which an argument is NULL. */
  private long[] nullsOfAny(int rowCount) {
    var any = new long[Math.ceilDiv(rowCount, Long.SIZE)];
    for (Vector value : values) {
      long[] nulls = value.nulls();
      for (int word = 0; nulls != null && word < any.length; word++) {
        any[word] |= nulls[word];
      }
    }
    return any;
  }
}
