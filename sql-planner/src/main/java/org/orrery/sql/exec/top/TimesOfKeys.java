package org.orrery.sql.exec.top;

import java.util.ArrayList;
import java.util.List;
import java.util.function.LongPredicate;
import org.jspecify.annotations.Nullable;
import org.orrery.data.LongVector;
import org.orrery.sql.exec.eval.Operators;
import org.orrery.sql.exec.plan.Expr;
import org.orrery.sql.exec.plan.Exprs;
import org.orrery.sql.exec.plan.PhysicalPlan;
import org.orrery.sql.exec.plan.PhysicalPlan.TableScan.Comparison;
import org.orrery.sql.exec.plan.Plans;
import org.orrery.sql.exec.scan.KeyFilter;
import org.orrery.sql.exec.scan.KeySpans;
import org.orrery.sql.exec.scan.ScanSplits;
import org.orrery.sql.exec.scan.TableScanOperator;
import org.orrery.storage.api.Split;

/**
 * What a join's keys say of a hypertable's time where they meet a {@link RisingKey}, as in {@code
 * generate_series(…) g LEFT JOIN t ON date_trunc('hour', time) = g}. The times of the least and the
 * greatest key are searched for, so nobody needs to know how to undo the key's computation.
 */
public final class TimesOfKeys {

  /** So many times are tried at once. */
  private static final int PROBES = 16;

  private TimesOfKeys() {}

  /** The filters of a projection's input that follow from those of its rising keys. */
  public static List<KeyFilter> below(
      List<KeyFilter> filters, PhysicalPlan.Project project, Operators factory) {
    var below = new ArrayList<KeyFilter>(0);
    for (KeyFilter filter : filters) {
      Expr value = project.expressions().get(filter.column());
      KeySpans wanted = value instanceof Expr.Call && !filter.isEmpty() ? filter.extent() : null;
      if (wanted == null) {
        continue;
      }
      RisingKey key =
          factory.context().hasTables() ? RisingKey.of(project, filter.column(), factory) : null;
      if (key == null || hasBothLimits(key) || !Plans.isRepeatable(key.scan())) {
        continue;
      }
      int input = Exprs.inputs(value).iterator().next();
      RisingKey ofInput = RisingKey.of(project.input(), input, factory);
      KeySpans times = ofInput != null && ofInput.isTime() ? times(key, wanted, factory) : null;
      if (times != null) {
        below.add(KeyFilter.within(input, project.input().types().get(input), times));
      }
    }
    return below;
  }

  /** Whether a condition limits the time at both ends, most likely to that of the keys. */
  private static boolean hasBothLimits(RisingKey key) {
    int time = key.scan().columns().get(key.timeColumn());
    boolean hasLow = false;
    boolean hasHigh = false;
    for (PhysicalPlan.TableScan.Bound bound : key.scan().bounds()) {
      Comparison side = bound.comparison();
      if (bound.column() == time) {
        hasLow |= side != Comparison.LESS && side != Comparison.LESS_OR_EQUAL;
        hasHigh |= side != Comparison.GREATER && side != Comparison.GREATER_OR_EQUAL;
      }
    }
    return hasLow && hasHigh;
  }

  /** Times outside of which no row has one of some keys; null when all rows are to be read. */
  private static @Nullable KeySpans times(RisingKey key, KeySpans wanted, Operators factory) {
    ScanSplits splits = TableScanOperator.splits(key.scan(), factory);
    long start = Long.MAX_VALUE;
    long end = Long.MIN_VALUE;
    for (Split split : splits.all()) {
      start = Math.min(start, split.chunk().rangeStart());
      end = Math.max(end, split.chunk().rangeEnd() - 1);
    }
    // So no sum below overflows.
    boolean isNear = start > Long.MIN_VALUE / 2 && end < Long.MAX_VALUE / 2;
    if (splits.rows() < TopByTime.ROWS_MIN || !isNear) {
      return null;
    }

    Long first = turn(key, start, end, each -> each >= wanted.low());
    Long behind = turn(key, start, end, each -> each > wanted.high());
    if (first == null || behind == null || (first == start && behind > end)) {
      return null;
    }
    long margin = key.margin(start, end);
    return KeySpans.of(
        first == start ? Long.MIN_VALUE : Math.min(first, behind) - margin,
        behind > end ? Long.MAX_VALUE : Math.max(first, behind) + margin);
  }

  /**
   * A time whose key passes a test that the key of the time before fails. Times before {@code
   * start} count as failing, those after {@code end} as passing. Null if a time has no key.
   */
  private static @Nullable Long turn(RisingKey key, long start, long end, LongPredicate test) {
    long failing = start - 1;
    long passing = end + 1;
    while (passing - failing > 1) {
      long step = Math.ceilDiv(passing - failing, PROBES);
      var times = new long[(int) ((passing - failing - 1) / step)];
      for (int i = 0; i < times.length; i++) {
        times[i] = failing + (i + 1) * step;
      }
      if (!(key.keysOf(times) instanceof LongVector keys)) {
        return null;
      }
      for (int i = 0; i < times.length; i++) {
        if (test.test(keys.getLong(i))) {
          passing = times[i];
          break;
        }
        failing = times[i];
      }
    }
    return passing;
  }
}
