package org.orrery.sql.exec.list;

import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.orrery.data.Batch;
import org.orrery.data.type.SqlType;
import org.orrery.sql.exec.Operator;
import org.orrery.sql.exec.eval.Subplans;
import org.orrery.sql.exec.rows.RowStore;

/**
 * The lists of a trial for the first rows that have as many rows as are wanted. Single runs serve
 * the other {@linkplain OuterSlice owners}.
 */
final class FullLists implements Operator {

  private final Operator tried;
  private final List<SqlType> types;
  private final long wanted;
  private final OuterSlice slice;
  private RowStore.@Nullable Reader rows;
  private int[] sizes = new int[0];

  FullLists(Operator tried, List<SqlType> types, long wanted, OuterSlice slice) {
    this.tried = tried;
    this.types = OuterSlice.withOwner(types);
    this.wanted = wanted;
    this.slice = slice;
  }

  /** How many rows an owner still wants after these lists were read. */
  long missing(int owner) {
    return sizes[owner] < wanted ? wanted : 0;
  }

  @Override
  public @Nullable Batch next() {
    rows = rows == null ? readAll().reader() : rows;
    Batch batch = rows.next();
    if (batch == null) {
      return null;
    }
    long[] owners = OuterSlice.owners(batch);
    int[] kept =
        IntStream.range(0, batch.size()).filter(row -> missing((int) owners[row]) == 0).toArray();
    return batch.at(kept, kept.length);
  }

  private RowStore readAll() {
    var all = new RowStore(types);
    sizes = new int[slice.size()];
    for (Batch batch = tried.next(); batch != null; batch = tried.next()) {
      OuterSlice.count(batch, sizes);
      all.append(batch);
      slice.holds(all.retainedBytes());
    }
    // A trial costs a fraction of a run.
    GivenUp.unless(
        sizes.length < Subplans.LOOKED_UP_MIN
            || 4 * Arrays.stream(sizes).filter(size -> size >= wanted).count() >= sizes.length);
    return all;
  }

  @Override
  public boolean rewind() {
    rows = null;
    return tried.rewind();
  }

  @Override
  public void close() {
    rows = null;
    tried.close();
  }
}
