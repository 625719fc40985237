package org.orrery.sql.exec.eval;

import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.orrery.base.list.Each;
import org.orrery.data.Batch;
import org.orrery.data.ByteSink;
import org.orrery.data.BytesVector;
import org.orrery.data.LongVector;
import org.orrery.data.PhysicalKind;
import org.orrery.data.Vector;
import org.orrery.data.type.ArrayValue;
import org.orrery.data.type.ElementBytes;
import org.orrery.data.type.SqlType;
import org.orrery.sql.exec.plan.Expr;
import org.orrery.sql.exec.plan.Exprs;
import org.orrery.sql.function.EvaluationContext;
import org.orrery.sql.function.FunctionDef;
import org.orrery.sql.function.FunctionDef.Volatility;
import org.orrery.sql.function.ScalarKernel;

/**
 * {@code x op ANY (array)} and {@code x op ALL (array)}. An array that is the same for all rows is
 * taken apart once, and made a hash table for {@code = ANY} and {@code <> ALL}.
 */
final class QuantifiedEvaluator implements Evaluator {

  /** A comparison with one array, which has been taken apart. */
  interface ArrayTest {
    /** The result for the selected rows; valid until the next call. */
    LongVector test(Vector operands, int @Nullable [] selection, int count);
  }

  /** For fewer rows an array is not worth a hash table. */
  private static final int REPEATS_MIN = 32;

  private static final int COLUMNS_MAX = 32;

  private final EvaluationContext context;
  private final Evaluator operand;
  private final Evaluator array;
  private final SqlType operandType;
  private final SqlType elementType;
  private final FunctionDef operator;
  private final ScalarKernel kernel;
  private final boolean isAll;
  private final boolean isStable;
  private final boolean isFixed;
  private final boolean isHashed;

  /** Where the operand is written as an element, if arrays are searched for its bytes. */
  private final @Nullable ByteSink sought;

  private final Scratch scratch = new Scratch(PhysicalKind.LONG);
  private final int[] first = new int[1];
  private byte @Nullable [] known;
  private @Nullable ArrayTest test;

  /**
   * An evaluator.
   *
   * @param isSameArray whether the array is the same for all rows of a batch
   */
  QuantifiedEvaluator(
      EvaluationContext context,
      Evaluator operand,
      Evaluator array,
      Expr.Quantified quantified,
      boolean isSameArray) {
    this.context = context;
    this.operand = operand;
    this.array = array;
    this.operandType = quantified.operand().type();
    this.elementType = Objects.requireNonNull(quantified.array().type().element());
    this.operator = quantified.operator();
    this.kernel = ExpressionCompiler.kernel(operator, operandType, elementType);
    this.isAll = quantified.isAll();
    this.isStable = operator.volatility() != Volatility.VOLATILE;
    this.isFixed = isSameArray && isStable;
    this.isHashed = quantified.isMembership();
    this.sought =
        isHashed && ElementBytes.tellEquality(operandType, elementType) ? new ByteSink(16) : null;
  }

  /** Whether it compares with {@code ARRAY[a, b]} of a few columns, which need not be made. */
  static boolean isOfColumns(Expr.Quantified quantified) {
    return quantified.array() instanceof Expr.ArrayOf array
        && !array.isNested()
        && array.elements().size() > 1
        && array.elements().size() <= COLUMNS_MAX
        && !Exprs.isSameForAllRows(array)
        && Exprs.children(quantified.operand()).isEmpty()
        && Exprs.hasNoTrace(quantified);
  }

  /** Such a comparison as AND or OR. */
  static Expr oneByOne(Expr.Quantified quantified) {
    List<Expr> comparisons =
        Each.mapped(
            Exprs.children(quantified.array()),
            each ->
                new Expr.Call(
                    quantified.operator(), List.of(quantified.operand(), each), quantified.type()));
    return quantified.isAll() ? new Expr.And(comparisons) : new Expr.Or(comparisons);
  }

  @Override
  public Vector evaluate(Batch input, int @Nullable [] selection, int count) {
    Vector operands = operand.evaluate(input, selection, count);
    if (isFixed && count > 0) {
      first[0] = selection == null ? 0 : selection[0];
      return byOneArray((BytesVector) array.evaluate(input, first, 1), operands, selection, count);
    }
    var arrays = (BytesVector) array.evaluate(input, selection, count);
    if (isStable && count >= REPEATS_MIN && isRepeated(arrays, selection, count)) {
      first[0] = selection == null ? 0 : selection[0];
      return byOneArray(arrays, operands, selection, count);
    }
    LongVector result = scratch.longs(Selections.extent(selection, count));
    for (int i = 0; i < count; i++) {
      int row = selection == null ? i : selection[i];
      if (arrays.isNull(row)) {
        result.setNull(row);
        continue;
      }
      if (sought != null && !operands.isNull(row)) {
        boolean isFound = ElementBytes.has(elementType, arrays, operands, row, sought);
        result.setLong(row, isFound == isAll ? 0 : 1);
        if (!isFound && ElementBytes.hasNull(arrays, row)) {
          result.setNull(row);
        }
        continue;
      }
      ArrayValue elements = ArrayValue.read(elementType, arrays, row);
      result.set(
          row,
          QuantifiedComparison.quantify(
              context,
              kernel,
              operator.isStrict(),
              operandType,
              operands,
              row,
              elements.elements(),
              elements.count(),
              isAll));
    }
    return result;
  }

  /** Whether all rows have one array, as they have after a join with a single row. */
  private static boolean isRepeated(BytesVector arrays, int @Nullable [] selection, int count) {
    int firstRow = selection == null ? 0 : selection[0];
    for (int i = 0; i < count; i++) {
      int row = selection == null ? i : selection[i];
      if (arrays.isNull(row) || !arrays.isAt(row, firstRow)) {
        return false;
      }
    }
    return true;
  }

  /** Tests all rows against the array of the row in {@link #first}. */
  private Vector byOneArray(
      BytesVector arrays, Vector operands, int @Nullable [] selection, int count) {
    if (arrays.isNull(first[0])) {
      LongVector result = scratch.longs(Selections.extent(selection, count));
      result.setAllNull(Selections.extent(selection, count));
      return result;
    }
    if (!isKnown(arrays, first[0])) {
      test = testBy(ArrayValue.read(elementType, arrays, first[0]));
      known = arrays.getBytes(first[0]);
    }
    return Objects.requireNonNull(test).test(operands, selection, count);
  }

  /** An enclosing query may have started this one again with another row. */
  private boolean isKnown(BytesVector arrays, int row) {
    int offset = arrays.offsets()[row];
    return known != null
        && Arrays.equals(
            known, 0, known.length, arrays.data(), offset, offset + arrays.lengths()[row]);
  }

  private ArrayTest testBy(ArrayValue value) {
    if (isHashed) {
      var set = new ValueSet(operandType, value.elements(), value.count());
      return (operands, selection, count) -> set.test(operands, selection, count, isAll);
    }
    PatternTests patterns = PatternTests.of(context, operator, value, isAll);
    return patterns != null
        ? patterns
        : new ElementTests(context, kernel, operator.isStrict(), value, isAll);
  }
}
