package org.orrery.sql.exec.scan;

import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.orrery.storage.api.ScanCursor;
import org.orrery.storage.api.ScanRequest;

/**
 * The rows of a scan that have some values of a column, or NULL.
 *
 * @param column among the scan's columns
 * @param low the least value; null for none
 * @param end the first value that is too great; null for none. Without both, it is the NULLs
 */
public record Portion(int column, @Nullable Object low, @Nullable Object end) {
  boolean isOfNulls() {
    return low == null && end == null;
  }

  /** Opens its rows among those of a request; null when there are none. */
  public @Nullable ScanCursor open(
      ScanRequest all, Function<ScanRequest, @Nullable ScanCursor> storage) {
    ScanRequest narrow = of(all);
    ScanCursor more = narrow == null ? null : storage.apply(narrow);
    return more == null ? null : new PortionCursor(more, this);
  }

  /** What storage is asked for, which may give more; null when no row is in the portion. */
  @Nullable ScanRequest of(ScanRequest all) {
    int position = all.columns()[column];
    Object high = end instanceof Long next && next > Long.MIN_VALUE ? next - 1 : end;
    List<ScanRequest.ColumnRange> ranges =
        isOfNulls()
            ? all.ranges()
            : ScanBounds.with(all.ranges(), new ScanRequest.ColumnRange(position, low, high));
    return ranges == null
        ? null
        : new ScanRequest(
            all.schema(),
            all.columns(),
            all.snapshot(),
            ranges,
            all.chunkIds(),
            List.of(),
            isOfNulls() ? List.of(position) : List.of());
  }
}
