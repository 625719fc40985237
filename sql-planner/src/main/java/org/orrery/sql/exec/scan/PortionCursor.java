package org.orrery.sql.exec.scan;

import org.jspecify.annotations.Nullable;
import org.orrery.data.BytesVector;
import org.orrery.data.PlainOrder;
import org.orrery.data.RowSelection;
import org.orrery.data.Vector;
import org.orrery.storage.api.DerivedValues;
import org.orrery.storage.api.ScanCursor;
import org.orrery.storage.api.UnreadValues;

/** Hides the rows of other portions. Statistics decide most blocks. */
final class PortionCursor implements ScanCursor {
  private final ScanCursor all;
  private final Portion portion;
  private int[] kept = {};
  private int keptCount;

  PortionCursor(ScanCursor all, Portion portion) {
    this.all = all;
    this.portion = portion;
  }

  @Override
  public boolean next() {
    while (all.next()) {
      keptCount = count(all.statistics(portion.column()));
      if (keptCount > 0) {
        return true;
      }
    }
    return false;
  }

  private int count(@Nullable BlockStatistics known) {
    if (known != null && known.nullCount() == (portion.isOfNulls() ? 0 : all.rowCount())) {
      return 0;
    }
    if (known == null || known.min() == null || known.max() == null || known.nullCount() > 0) {
      return select();
    }
    if (isBelow(known.max()) || isAbove(known.min())) {
      return 0;
    }
    return isBelow(known.min()) || isAbove(known.max()) ? select() : all.visibleCount();
  }

  private boolean isBelow(Object value) {
    return portion.low() != null && PlainOrder.compare(value, portion.low()) < 0;
  }

  private boolean isAbove(Object value) {
    return portion.end() != null && PlainOrder.compare(value, portion.end()) >= 0;
  }

  private int select() {
    Vector keys = all.column(portion.column());
    Vector low = Vector.of(keys.kind(), portion.low());
    Vector end = Vector.of(keys.kind(), portion.end());
    BytesVector strings = keys instanceof BytesVector each && !keys.mayHaveNulls() ? each : null;
    int[] visible = all.visible();
    int visibleCount = all.visibleCount();
    kept = kept.length < all.rowCount() ? new int[all.rowCount()] : kept;
    int count = 0;
    boolean isKept = false;
    for (int i = 0, tested = -1; i < visibleCount; i++) {
      int row = visible == null ? i : visible[i];
      if (strings == null || tested < 0 || !strings.isAt(row, tested)) {
        isKept = has(keys, row, low, end);
        tested = row;
      }
      kept[count] = row;
      count += isKept ? 1 : 0;
    }
    return count;
  }

  private boolean has(Vector keys, int row, Vector low, Vector end) {
    if (keys.isNull(row) || portion.isOfNulls()) {
      return keys.isNull(row) && portion.isOfNulls();
    }
    return (low.isNull(0) || PlainOrder.compare(keys, row, low, 0) >= 0)
        && (end.isNull(0) || PlainOrder.compare(keys, row, end, 0) < 0);
  }

  private boolean isWhole() {
    return keptCount == all.visibleCount();
  }

  @Override
  public int rowCount() {
    return all.rowCount();
  }

  @Override
  public int @Nullable [] visible() {
    return isWhole() ? all.visible() : kept;
  }

  @Override
  public int @Nullable [] gaps() {
    return isWhole() ? all.gaps() : null;
  }

  @Override
  public long proofs() {
    return all.proofs();
  }

  @Override
  public int visibleCount() {
    return keptCount;
  }

  @Override
  public boolean isGathered() {
    return all.isGathered();
  }

  @Override
  public Vector column(int index) {
    return all.column(index);
  }

  @Override
  public Vector column(int index, @Nullable RowSelection wanted) {
    return all.column(index, wanted);
  }

  @Override
  public Vector lateColumn(int index, @Nullable RowSelection wanted) {
    return all.lateColumn(index, wanted);
  }

  @Override
  public void leaveUnread(UnreadValues values) {
    all.leaveUnread(values);
  }

  @Override
  public @Nullable BlockStatistics statistics(int index) {
    return all.statistics(index);
  }

  @Override
  public @Nullable DerivedValues derived(int index) {
    return all.derived(index);
  }

  @Override
  public long[] rowIds() {
    return all.rowIds();
  }

  @Override
  public Object naming() {
    return all.naming();
  }

  @Override
  public void close() {
    all.close();
  }
}
