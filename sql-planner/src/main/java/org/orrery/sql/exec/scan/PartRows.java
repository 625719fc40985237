package org.orrery.sql.exec.scan;

import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.Invariant;
import org.orrery.data.Batch;
import org.orrery.sql.exec.Operator;

/**
 * The rows that operators make of a part of their scan. A join starts the scan below it while it is
 * read, so the part reaches that scan in a scoped value.
 */
public final class PartRows implements Operator {
  private static final ScopedValue<PartRows> READER = ScopedValue.newInstance();

  private final ScanSplits all;
  private final Supplier<ScanSplits> part;
  private final ScopedValue.Carrier scope = ScopedValue.where(READER, this);
  private final Operator rows;
  private boolean isNarrowed;

  /** Starts operators whose scan reads {@code part} in the place of {@code all}. */
  public PartRows(Supplier<Operator> start, ScanSplits all, Supplier<ScanSplits> part) {
    this.all = all;
    this.part = part;
    rows = scope.call(start::get);
  }

  /** The part of some splits that a scan is to read which starts now. */
  public static ScanSplits partOf(ScanSplits splits) {
    PartRows reader = READER.isBound() ? READER.get() : null;
    if (reader == null || !reader.all.equals(splits)) {
      return splits;
    }
    reader.isNarrowed = true;
    return reader.part.get();
  }

  @Override
  public @Nullable Batch next() {
    Batch batch = scope.call(rows::next);
    Invariant.check(isNarrowed || batch == null, "the rows of a part come from its scan");
    return batch;
  }

  @Override
  public void readLate(Needs needs) {
    rows.readLate(needs);
  }

  @Override
  public boolean rewind() {
    return rows.rewind();
  }

  @Override
  public long rejectedCount() {
    return rows.rejectedCount();
  }

  @Override
  public void close() {
    rows.close();
  }
}
