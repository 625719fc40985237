package org.orrery.sql.exec.list;

import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.orrery.data.Batch;
import org.orrery.data.LongVector;
import org.orrery.data.Vector;
import org.orrery.data.type.BuiltinTypes;
import org.orrery.data.type.SqlType;
import org.orrery.sql.exec.Operator;
import org.orrery.sql.exec.plan.Expr;
import org.orrery.sql.exec.plan.PhysicalPlan;
import org.orrery.sql.exec.rows.RowStore;
import org.orrery.sql.exec.sort.RowOrder;

/** OFFSET and LIMIT, also WITH TIES, for the rows of each {@linkplain OuterSlice owner}. */
final class ListLimit implements Operator {
  private final Operator input;
  private final Operator counts;
  private final OuterSlice slice;
  private final List<SqlType> types;
  private final @Nullable RowOrder ties;

  /** With ties, the last row that was kept. */
  private Vector[] last = {};

  private int lastPosition;
  private long owner = -1;
  private long wanted;

  /** The last row's place behind the offset. */
  private long number;

  /** The OFFSET and the LIMIT of each owner. */
  private @Nullable Batch ofOwners;

  ListLimit(Operator input, PhysicalPlan.Limit limit, ListOperators operators) {
    Expr none = new Expr.Constant(null, BuiltinTypes.INT8);
    this.input = input;
    this.slice = operators.slice();
    this.counts =
        operators.ofOwners(
            List.of(
                Objects.requireNonNullElse(limit.offset(), none),
                Objects.requireNonNullElse(limit.fetch(), none)));
    this.types = OuterSlice.withOwner(limit.types());
    this.ties =
        limit.tieKeys().isEmpty() ? null : new RowOrder(WholeLists.moved(limit.tieKeys()), types);
  }

  /** Whether a limit counts single rows. */
  static boolean suits(PhysicalPlan.Limit limit) {
    return !limit.isDense() && limit.neighbours() == null;
  }

  /** A negative count is an error even for an empty list, which a single run reports. */
  private Batch readCounts() {
    Batch read = slice.valuesOf(counts);
    for (int i = 0; i < read.size(); i++) {
      GivenUp.unless(count(read.column(0), i, 0) >= 0 && count(read.column(1), i, 0) >= 0);
    }
    return read;
  }

  private static long count(Vector counts, int owner, long ofNull) {
    return counts.isNull(owner) ? ofNull : ((LongVector) counts).getLong(owner);
  }

  @Override
  public @Nullable Batch next() {
    ofOwners = ofOwners == null ? readCounts() : ofOwners;
    for (Batch batch = input.next(); batch != null; batch = input.next()) {
      long[] owners = OuterSlice.owners(batch);
      var kept = new int[batch.size()];
      int count = 0;
      for (int i = 0; i < kept.length; i++) {
        int row = batch.position(i);
        number++;
        if (owners[row] != owner) {
          owner = owners[row];
          number = -count(ofOwners.column(0), (int) owner, 0);
          wanted = count(ofOwners.column(1), (int) owner, Long.MAX_VALUE);
        }
        if (number >= 0 && (number < wanted || isTie(batch, row))) {
          kept[count++] = row;
          last = batch.columns();
          lastPosition = row;
        }
      }
      if (count > 0) {
        copyLast();
        return batch.at(kept, count);
      }
    }
    return null;
  }

  private boolean isTie(Batch batch, int row) {
    return ties != null
        && wanted > 0
        && ties.compare(last, lastPosition, batch.columns(), row) == 0;
  }

  /** The input may use its vectors again for the next batch. */
  private void copyLast() {
    if (ties != null) {
      var copy = new RowStore(types);
      lastPosition = copy.appendRow(last, lastPosition);
      last = copy.pageOf(0);
    }
  }

  @Override
  public boolean rewind() {
    owner = -1;
    ofOwners = null;
    return counts.rewind() && input.rewind();
  }

  @Override
  public void close() {
    counts.close();
    input.close();
  }
}
