package org.orrery.sql.exec.list;

import java.util.List;
import org.jspecify.annotations.Nullable;
import org.orrery.data.Batch;
import org.orrery.data.type.SqlType;
import org.orrery.sql.exec.Operator;
import org.orrery.sql.exec.rows.RowStore;
import org.orrery.sql.exec.sort.SortedRows;

/** UNION ALL for each {@linkplain OuterSlice owner}: its rows of one input after the other. */
final class UnitedLists implements Operator {
  private final List<Operator> inputs;
  private final List<SqlType> types;
  private final OuterSlice slice;
  private @Nullable SortedRows result;

  /** {@code types} are those of a single list. */
  UnitedLists(List<Operator> inputs, List<SqlType> types, OuterSlice slice) {
    this.inputs = inputs;
    this.types = OuterSlice.withOwner(types);
    this.slice = slice;
  }

  @Override
  public @Nullable Batch next() {
    if (result == null) {
      result = OuterSlice.byFirstColumn(readAll());
    }
    return result.next();
  }

  private RowStore readAll() {
    var rows = new RowStore(types);
    for (Operator input : inputs) {
      for (Batch batch = input.next(); batch != null; batch = input.next()) {
        rows.append(batch);
        slice.holds(rows.retainedBytes());
      }
    }
    return rows;
  }

  @Override
  public boolean rewind() {
    result = null;
    return inputs.stream().allMatch(Operator::rewind);
  }

  @Override
  public void close() {
    result = null;
    inputs.forEach(Operator::close);
  }
}
