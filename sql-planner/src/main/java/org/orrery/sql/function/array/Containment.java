package org.orrery.sql.function.array;

import java.util.List;
import org.jspecify.annotations.Nullable;
import org.orrery.data.BytesVector;
import org.orrery.data.LongVector;
import org.orrery.data.Vector;
import org.orrery.data.type.ElementBytes;
import org.orrery.data.type.SqlType;
import org.orrery.sql.function.EvaluationContext;
import org.orrery.sql.function.ScalarKernel;
import org.orrery.sql.function.kernel.SharedArgument;

/**
 * {@code @>}, {@code <@} and {@code &&} of arrays. Short arrays of plain elements are compared
 * where they lie. Others are taken apart, once for all rows that share them.
 *
 * @param outer the argument that is searched
 * @param needsAll whether it must have all elements of the other, not just one
 * @param isPlain whether bytes tell which elements are equal
 */
record Containment(int outer, boolean needsAll, boolean isPlain) implements ScalarKernel {
  /** More pairs of elements cost more than a search in sorted ones. */
  private static final int PAIRS_MAX = 256;

  /** Reading an array so often costs less than taking it apart. */
  private static final int PASSES_MAX = 4;

  static final Containment CONTAINS = new Containment(0, true, false);
  static final Containment IS_CONTAINED = new Containment(1, true, false);
  static final Containment OVERLAPS = new Containment(0, false, false);

  @Override
  public ScalarKernel forTypes(List<SqlType> argumentTypes, SqlType resultType) {
    SqlType left = argumentTypes.getFirst().base().element();
    SqlType right = argumentTypes.getLast().base().element();
    return new Containment(
        outer,
        needsAll,
        left != null
            && right != null
            && left.stored() == right.stored()
            && ElementBytes.tellEquality(left, right));
  }

  @Override
  public void evaluate(
      EvaluationContext context,
      Vector[] arguments,
      int @Nullable [] selection,
      int count,
      Vector result) {
    var arrays = (BytesVector) arguments[outer];
    var others = (BytesVector) arguments[1 - outer];
    SharedArgument<ElementSet> sets = sets(outer);
    SharedArgument<ElementSet> otherSets = sets(1 - outer);
    long[] results = ((LongVector) result).values();
    for (int i = 0, last = -1; i < count; i++) {
      int row = selection == null ? i : selection[i];
      boolean holds;
      if (isPlain && isCheapInPlace(arrays, others, row, last)) {
        holds =
            needsAll
                ? ElementBytes.hasAll(arrays, others, row)
                : ElementBytes.hasAny(arrays, others, row);
      } else {
        ElementSet set = sets.of(arguments, row);
        ElementSet other = otherSets.of(arguments, row);
        holds = needsAll ? set.hasAll(other) : set.overlaps(other);
      }
      results[row] = holds ? 1 : 0;
      last = row;
    }
  }

  private static SharedArgument<ElementSet> sets(int index) {
    return new SharedArgument<>(
        index, (arguments, row) -> new ElementSet(ArrayElements.read(arguments[index], row)));
  }

  private static boolean isCheapInPlace(BytesVector a, BytesVector b, int row, int last) {
    long countA = ElementBytes.count(a, row);
    long countB = ElementBytes.count(b, row);
    boolean isLongerShared = last >= 0 && (countA > countB ? a : b).isAt(row, last);
    return countA * countB <= PAIRS_MAX
        || (Math.min(countA, countB) <= PASSES_MAX && !isLongerShared);
  }
}
