package org.orrery.sql.exec.portion;

import org.jspecify.annotations.Nullable;
import org.orrery.base.error.Invariant;
import org.orrery.data.Batch;
import org.orrery.sql.exec.Operator;
import org.orrery.sql.exec.scan.Portion;
import org.orrery.sql.exec.scan.ScanSplits;

/**
 * The rows that a source makes of one portion. A join starts the scan below it while it is read, so
 * the portion reaches that scan in a scoped value.
 */
public final class PortionRows implements Operator {
  private static final ScopedValue<PortionRows> READER = ScopedValue.newInstance();

  private final ScanSplits all;
  private final Portion portion;
  private final ScopedValue.Carrier scope = ScopedValue.where(READER, this);
  private final Operator rows;
  private boolean isNarrowed;

  PortionRows(PortionSource source, ScanSplits all, Portion portion) {
    this.all = all;
    this.portion = portion;
    rows = scope.call(source::start);
  }

  /** The part of some splits that a scan is to read which starts now. */
  public static ScanSplits partOf(ScanSplits splits) {
    PortionRows reader = READER.isBound() ? READER.get() : null;
    if (reader == null || !reader.all.equals(splits)) {
      return splits;
    }
    reader.isNarrowed = true;
    return splits.only(reader.portion);
  }

  @Override
  public @Nullable Batch next() {
    Batch batch = scope.call(rows::next);
    Invariant.check(isNarrowed || batch == null, "the rows of a portion come from its scan");
    return batch;
  }

  @Override
  public void readLate(Needs needs) {
    rows.readLate(needs);
  }

  @Override
  public void close() {
    rows.close();
  }
}
