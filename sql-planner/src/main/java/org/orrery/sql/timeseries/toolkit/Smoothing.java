package org.orrery.sql.timeseries.toolkit;

import org.jspecify.annotations.Nullable;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.data.Interval;

/** Makes series smaller that are to be looked at. The points are in the order of time. */
final class Smoothing {

  /** The widest window that is tried is this part of the series. */
  private static final int WINDOWS_PART = 10;

  private Smoothing() {}

  /**
   * Keeps those points that show the series' shape.
   *
   * @param count how many to keep, more than 2
   * @see <a href="https://skemman.is/handle/1946/15343">Steinarsson, Downsampling time series</a>
   */
  static Points largestTriangles(Points all, long count) {
    if (count <= 2) {
      throw resolution();
    }
    return reduced(all, count);
  }

  /**
   * Reduces each run of points between two gaps by itself, so that both ends of every gap stay. The
   * runs share the count by their lengths.
   *
   * @param gap longer pauses are gaps; null for the time that one kept point stands for
   */
  static Points betweenGaps(Points all, @Nullable Interval gap, long count) {
    if (count <= 2) {
      throw resolution();
    }
    double span = (double) all.time(all.count() - 1) - all.time(0);
    double pauseMax = gap == null ? span / count : gap.clampedMicros();
    var kept = new Points();
    var run = new Points();
    for (int end = 1; end <= all.count(); end++) {
      run.add(all.time(end - 1), all.value(end - 1));
      if (end == all.count() || (double) all.time(end) - all.time(end - 1) > pauseMax) {
        long share = count * end / all.count() - count * (end - run.count()) / all.count();
        kept.addAll(reduced(run, Math.max(2, share)));
        run = new Points();
      }
    }
    return kept;
  }

  private static Points reduced(Points all, long count) {
    if (all.count() <= count) {
      return all;
    }
    var kept = new Points();
    kept.add(all.time(0), all.value(0));
    double width = (all.count() - 2.0) / (count - 2);
    int last = 0;
    for (int bucket = 0; bucket < count - 2; bucket++) {
      int start = (int) (bucket * width) + 1;
      int end = (int) ((bucket + 1) * width) + 1;
      int nextEnd = Math.min(all.count(), (int) ((bucket + 2) * width) + 1);
      last = largest(all, last, start, end, nextEnd);
      kept.add(all.time(last), all.value(last));
    }
    kept.add(all.time(all.count() - 1), all.value(all.count() - 1));
    return kept;
  }

  /**
   * The point of a bucket that is farthest from a line between the last one and the next bucket.
   */
  private static int largest(Points all, int last, int start, int end, int nextEnd) {
    double time = 0;
    double value = 0;
    for (int i = end; i < nextEnd; i++) {
      time += (double) (all.time(i) - all.time(last)) / (nextEnd - end);
      value += all.value(i) / (nextEnd - end);
    }
    int best = start;
    double greatest = -1;
    for (int i = start; i < end; i++) {
      double area =
          Math.abs(
              time * (all.value(i) - all.value(last))
                  - (all.time(i) - all.time(last)) * (value - all.value(last)));
      if (area > greatest) {
        greatest = area;
        best = i;
      }
    }
    return best;
  }

  /**
   * Averages over the window that makes the series least rough without hiding what stands out.
   *
   * @param count about how many points there shall be
   * @see <a href="https://arxiv.org/abs/1703.00983">Rong and Bailis, ASAP</a>
   */
  static Points smoothest(Points all, long count) {
    if (count <= 0) {
      throw resolution();
    }
    int ratio = (int) Math.min(Integer.MAX_VALUE, (all.count() - 1) / count);
    Points series = ratio >= 2 ? averages(all, ratio, ratio) : all;
    double leastRough = roughness(series);
    double kurtosis = kurtosis(series);
    Points best = series;
    for (int window = 2; window <= series.count() / WINDOWS_PART; window++) {
      Points smoothed = averages(series, window, 1);
      double rough = roughness(smoothed);
      if (rough < leastRough && kurtosis(smoothed) >= kurtosis) {
        leastRough = rough;
        best = smoothed;
      }
    }
    return best;
  }

  private static OrreryException resolution() {
    return OrreryException.of(SqlState.INVALID_PARAMETER_VALUE, "resolution is too small");
  }

  private static Points averages(Points points, int window, int step) {
    var averages = new Points();
    for (int start = 0; start + window <= points.count(); start += step) {
      double sum = 0;
      for (int i = start; i < start + window; i++) {
        sum += points.value(i);
      }
      averages.add(points.time(start), sum / window);
    }
    return averages;
  }

  /** The deviation of the differences between neighbours. */
  private static double roughness(Points points) {
    var differences = new Points();
    for (int i = 1; i < points.count(); i++) {
      differences.add(i, points.value(i) - points.value(i - 1));
    }
    return Math.sqrt(moment(differences, 2));
  }

  private static double kurtosis(Points points) {
    double variance = moment(points, 2);
    return moment(points, 4) / (variance * variance);
  }

  private static double moment(Points points, int power) {
    double mean = 0;
    for (int i = 0; i < points.count(); i++) {
      mean += points.value(i) / points.count();
    }
    double sum = 0;
    for (int i = 0; i < points.count(); i++) {
      sum += Math.pow(points.value(i) - mean, power);
    }
    return sum / points.count();
  }
}
