package org.orrery.sql.exec.top;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.orrery.data.PlainOrder;
import org.orrery.data.Vector;
import org.orrery.sql.exec.eval.Operators;
import org.orrery.sql.exec.plan.PhysicalPlan;

/**
 * The times at which a column that rises with a hypertable's time, such as a bucket, takes its next
 * value. Rows on the two sides of such a time never share a key.
 */
public final class KeyBorders {
  private final RisingKey key;

  private KeyBorders(RisingKey key) {
    this.key = key;
  }

  /**
   * Null for another column, and for one that may fall, as a local time does when clocks change.
   */
  public static @Nullable KeyBorders of(PhysicalPlan plan, int column, Operators factory) {
    RisingKey key = RisingKey.of(plan, column, factory);
    return key != null && key.neverFalls() ? new KeyBorders(key) : null;
  }

  /** The time's place in the scan's output. */
  public int timeColumn() {
    return key.timeColumn();
  }

  /**
   * For each of some ascending times the last border up to it, if that lies after the time before.
   *
   * @param start what comes before the first time
   */
  public List<Long> upTo(List<Long> times, long start) {
    var borders = new ArrayList<Long>();
    long before = start;
    for (long time : times) {
      Long border = lastWithin(before, time);
      if (border != null) {
        borders.add(border);
      }
      before = time;
    }
    return borders;
  }

  private @Nullable Long lastWithin(long before, long time) {
    if (!rises(before, time)) {
      return null;
    }
    long low = before;
    long high = time;
    // Chunks mostly begin with a bucket.
    for (long middle = time - 1; middle > low; middle = low + ((high - low) >>> 1)) {
      if (rises(middle, time)) {
        low = middle;
      } else {
        high = middle;
      }
    }
    return rises(high - 1, high) ? high : null;
  }

  /** False also where a time has no key. */
  private boolean rises(long earlier, long later) {
    Vector keys = key.keysOf(earlier, later);
    return keys != null && PlainOrder.compare(keys, 0, keys, 1) < 0;
  }
}
