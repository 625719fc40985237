package org.orrery.sql.exec.list;

import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.orrery.base.list.Each;
import org.orrery.data.Batch;
import org.orrery.data.type.SqlType;
import org.orrery.sql.exec.Operator;
import org.orrery.sql.exec.plan.PhysicalPlan;
import org.orrery.sql.exec.rows.KeyTable;

/** DISTINCT ON, INTERSECT and EXCEPT for the rows of each {@linkplain OuterSlice owner}. */
final class CountedLists implements Operator {

  private final Operator left;
  private final @Nullable Operator right;
  private final boolean isExcept;
  private final boolean isAll;
  private final List<Integer> columns;
  private final List<SqlType> types;
  private final OuterSlice slice;
  private @Nullable KeyTable keys;

  /** For each key, how many more left rows have a partner. */
  private int[] counts = new int[0];

  /** A set operation. */
  CountedLists(Operator left, Operator right, PhysicalPlan.SetOperation plan, OuterSlice slice) {
    this.left = left;
    this.right = right;
    this.isExcept = plan.isExcept();
    this.isAll = plan.isAll();
    this.types = OuterSlice.withOwner(plan.types());
    this.columns = IntStream.range(0, types.size()).boxed().toList();
    this.slice = slice;
  }

  /** DISTINCT ON, which is EXCEPT of no rows by its keys. */
  CountedLists(Operator input, List<SqlType> inputTypes, List<Integer> keys, OuterSlice slice) {
    this.left = input;
    this.right = null;
    this.isExcept = true;
    this.isAll = false;
    this.types = OuterSlice.withOwner(Each.mapped(keys, inputTypes::get));
    this.columns = Stream.concat(Stream.of(0), keys.stream().map(key -> key + 1)).toList();
    this.slice = slice;
  }

  @Override
  public @Nullable Batch next() {
    keys = keys == null ? countRight() : keys;
    for (Batch batch = left.next(); batch != null; batch = left.next()) {
      int[] numbers = numbers(batch, keys);
      var kept = new int[numbers.length];
      int count = 0;
      for (int i = 0; i < numbers.length; i++) {
        if ((counts[numbers[i]] > 0) != isExcept) {
          kept[count++] = batch.position(i);
        }
        // Without ALL, no further row of the key may pass.
        counts[numbers[i]] = isAll ? counts[numbers[i]] - 1 : isExcept ? 1 : 0;
      }
      if (count > 0) {
        return batch.at(kept, count);
      }
    }
    return null;
  }

  private KeyTable countRight() {
    var table = new KeyTable(types);
    counts = new int[0];
    if (right != null) {
      for (Batch batch = right.next(); batch != null; batch = right.next()) {
        for (int number : numbers(batch, table)) {
          counts[number]++;
        }
      }
    }
    return table;
  }

  private int[] numbers(Batch batch, KeyTable table) {
    var numbers = new int[batch.size()];
    table.assign(batch.columns(columns), batch.selection(), numbers.length, numbers);
    slice.holds(table.retainedBytes());
    counts = counts.length < table.count() ? Arrays.copyOf(counts, 2 * table.count()) : counts;
    return numbers;
  }

  @Override
  public boolean rewind() {
    keys = null;
    return left.rewind() && (right == null || right.rewind());
  }

  @Override
  public void close() {
    keys = null;
    left.close();
    if (right != null) {
      right.close();
    }
  }
}
