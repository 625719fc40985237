package org.orrery.sql.function.collation;

import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.orrery.data.BytesVector;
import org.orrery.data.Vector;
import org.orrery.data.type.BuiltinTypes;
import org.orrery.data.type.SqlType;
import org.orrery.data.type.TypeOrder;
import org.orrery.sql.function.Accumulator;
import org.orrery.sql.function.AggregateFunction;
import org.orrery.sql.function.EvaluationContext;
import org.orrery.sql.function.RowAccumulator;

/**
 * An aggregate with DISTINCT under a nondeterministic collation. Behind its own arguments it takes
 * a record of their sort keys. Equal rows of a group must come one after the other.
 */
record DistinctByKeys(AggregateFunction aggregate) implements AggregateFunction {
  @Override
  public boolean keepsOrder() {
    return true;
  }

  @Override
  public Accumulator accumulator(EvaluationContext context, List<SqlType> types, SqlType result) {
    return new FirstRows(
        aggregate.accumulator(context, types.subList(0, types.size() - 1), result),
        types.size() - 1);
  }

  /** Passes on the first row of each run of equal keys. */
  private static final class FirstRows implements RowAccumulator {
    private final Accumulator target;
    private final Vector[] arguments;
    private final int[] selection = new int[1];
    private final BytesVector last = new BytesVector(1);
    private @Nullable Object[] lastKeys = new Object[0];

    FirstRows(Accumulator target, int argumentCount) {
      this.target = target;
      this.arguments = new Vector[argumentCount];
    }

    @Override
    public void ensureGroups(int count) {
      target.ensureGroups(count);
      if (count > lastKeys.length) {
        lastKeys = Arrays.copyOf(lastKeys, Accumulator.grown(lastKeys.length, count));
      }
    }

    @Override
    public void addRow(Vector[] given, int row, int group) {
      var keys = (BytesVector) given[arguments.length];
      if (lastKeys[group] != null) {
        last.clear();
        last.set(0, lastKeys[group]);
        if (TypeOrder.compare(BuiltinTypes.RECORD, last, 0, keys, row) == 0) {
          return;
        }
      }
      lastKeys[group] = keys.getBytes(row);
      System.arraycopy(given, 0, arguments, 0, arguments.length);
      selection[0] = row;
      target.addToGroup(arguments, selection, 1, group);
    }

    @Override
    public void results(int firstGroup, int count, Vector result) {
      target.results(firstGroup, count, result);
    }

    @Override
    public long retainedBytes() {
      return target.retainedBytes() + 64L * lastKeys.length;
    }
  }
}
