package org.orrery.sql.exec.eval;

import java.util.List;
import org.jspecify.annotations.Nullable;
import org.orrery.base.list.Each;
import org.orrery.data.Batch;
import org.orrery.data.BytesVector;
import org.orrery.data.Dictionary;
import org.orrery.data.LongVector;
import org.orrery.data.PhysicalKind;
import org.orrery.data.Vector;
import org.orrery.data.type.BuiltinTypes;
import org.orrery.sql.exec.plan.Expr;
import org.orrery.sql.exec.rows.BytesInterner;

/**
 * A CASE whose results are all constant strings, as when values are put into named classes. It
 * computes codes of a dictionary, so that no string is copied, hashed or compared.
 */
final class LabelEvaluator implements Evaluator {
  /** Codes cost time for each position of the result, so fewer rows than this part are copied. */
  private static final int SPARSE_DIVISOR = 16;

  private final Evaluator ofCodes;
  private final Dictionary dictionary;
  private final Scratch scratch = new Scratch(PhysicalKind.BYTES);

  /** For a CASE that this {@link #suits}. */
  LabelEvaluator(Expr.Case branches, ExpressionCompiler compiler) {
    var labels = new BytesInterner();
    List<Expr.Case.When> whens =
        Each.mapped(
            branches.whens(),
            when -> new Expr.Case.When(when.condition(), code(when.result(), labels)));
    this.ofCodes =
        new CaseEvaluator(
            new Expr.Case(whens, code(branches.otherwise(), labels), BuiltinTypes.INT4), compiler);
    this.dictionary = labels.dictionary();
  }

  static boolean suits(Expr.Case branches) {
    return branches.type().kind() == PhysicalKind.BYTES
        && branches.otherwise() instanceof Expr.Constant
        && Each.all(branches.whens(), when -> when.result() instanceof Expr.Constant);
  }

  private static Expr code(Expr label, BytesInterner labels) {
    Long code =
        ((Expr.Constant) label).value() instanceof byte[] bytes
            ? Long.valueOf(labels.id(bytes, 0, bytes.length, true))
            : null;
    return new Expr.Constant(code, BuiltinTypes.INT4);
  }

  @Override
  public Vector evaluate(Batch input, int @Nullable [] selection, int count) {
    var numbers = (LongVector) ofCodes.evaluate(input, selection, count);
    int extent = Selections.extent(selection, count);
    var result = (BytesVector) scratch.cleared(extent);
    if (count * SPARSE_DIVISOR < extent) {
      copyLabels(numbers, selection, count, result);
    } else {
      var codes = new int[result.capacity()];
      for (int i = 0; i < count; i++) {
        int row = selection == null ? i : selection[i];
        codes[row] = numbers.isNull(row) ? 0 : (int) numbers.getLong(row);
      }
      result.setCodes(dictionary, codes, extent);
    }
    Selections.copyNulls(numbers, selection, count, result);
    return result;
  }

  private void copyLabels(
      LongVector numbers, int @Nullable [] selection, int count, BytesVector result) {
    int[] starts = dictionary.offsets();
    for (int i = 0; i < count; i++) {
      int row = selection == null ? i : selection[i];
      int code = numbers.isNull(row) ? 0 : (int) numbers.getLong(row);
      result.setBytes(row, dictionary.data(), starts[code], starts[code + 1] - starts[code]);
    }
  }
}
