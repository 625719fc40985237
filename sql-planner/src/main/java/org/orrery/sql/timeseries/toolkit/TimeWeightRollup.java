package org.orrery.sql.timeseries.toolkit;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.data.BytesVector;
import org.orrery.data.Vector;
import org.orrery.data.type.TimeWeight;
import org.orrery.sql.function.Accumulator;
import org.orrery.sql.function.RowAccumulator;

/** {@code rollup(timeweightsummary)}: joins summaries of times that do not overlap. */
final class TimeWeightRollup implements RowAccumulator {

  private static final int SUMMARY_BYTES = 80;
  private static final int EMPTY_BYTES = 40;

  /** The summaries of each group, none where it is empty. */
  private final List<List<TimeWeight>> groups = new ArrayList<>();

  private long bytes;

  @Override
  public void ensureGroups(int count) {
    while (groups.size() < count) {
      groups.add(new ArrayList<>(1));
    }
  }

  @Override
  public void addRow(Vector[] arguments, int row, int group) {
    Vector summaries = arguments[0];
    if (!summaries.isNull(row)) {
      groups.get(group).add(TimeWeights.at((BytesVector) summaries, row));
      bytes += SUMMARY_BYTES;
    }
  }

  @Override
  public void merge(Accumulator other, int[] groupOfOther) {
    var from = (TimeWeightRollup) other;
    for (int i = 0; i < groupOfOther.length && i < from.groups.size(); i++) {
      List<TimeWeight> more = from.groups.get(i);
      groups.get(groupOfOther[i]).addAll(more);
      bytes += (long) more.size() * SUMMARY_BYTES;
    }
  }

  @Override
  public void results(int firstGroup, int count, Vector target) {
    for (int row = 0; row < count; row++) {
      List<TimeWeight> summaries = groups.get(firstGroup + row);
      if (summaries.isEmpty()) {
        target.setNull(row);
      } else {
        target.set(row, joined(summaries).encode());
      }
    }
  }

  private static TimeWeight joined(List<TimeWeight> summaries) {
    summaries.sort(Comparator.comparingLong(TimeWeight::firstTime));
    TimeWeight joined = summaries.getFirst();
    for (TimeWeight next : summaries.subList(1, summaries.size())) {
      if (next.method() != joined.method()) {
        throw OrreryException.of(
            SqlState.INVALID_PARAMETER_VALUE,
            "cannot combine time weight summaries of different methods");
      }
      if (next.firstTime() <= joined.lastTime()) {
        throw OrreryException.of(
            SqlState.INVALID_PARAMETER_VALUE,
            "cannot combine time weight summaries with overlapping times");
      }
      joined = joined.then(next);
    }
    return joined;
  }

  @Override
  public long retainedBytes() {
    return bytes + (long) groups.size() * EMPTY_BYTES;
  }
}
