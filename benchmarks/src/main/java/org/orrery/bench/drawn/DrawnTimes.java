package org.orrery.bench.drawn;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;

/** The times of drawn queries on several targets, of which the first is the reference. */
public final class DrawnTimes {
  /** Shorter times are mostly noise, and do not count as slow. */
  private static final double SLOW_MILLIS_MIN = 4;

  private final List<String> targets;
  private final List<Timed> queries = new ArrayList<>();

  private record Timed(String sql, List<Double> millis) {
    double ratio(int target) {
      return millis.get(target) / millis.getFirst();
    }
  }

  DrawnTimes(List<String> targets) {
    this.targets = targets;
  }

  void add(String sql, List<Double> millis) {
    queries.add(new Timed(sql, millis));
  }

  /** How many queries the reference answered in time. */
  public int count() {
    return queries.size();
  }

  /** A line for each other target, then so many queries on which the second target did worst. */
  public String table(int shownCount) {
    var text = new StringBuilder("%d queries, against %s%n".formatted(count(), targets.getFirst()));
    for (int target = 1; target < targets.size(); target++) {
      text.append(summary(target));
    }
    text.append("ms on %s%n".formatted(String.join(", ", targets)));
    for (Timed query : slow(1, 3).stream().limit(shownCount).toList()) {
      query.millis.forEach(each -> text.append(String.format(Locale.ROOT, "%8.1f", each)));
      text.append("  %s%n".formatted(query.sql));
    }
    return text.toString();
  }

  private String summary(int target) {
    double mean =
        queries.stream().mapToDouble(query -> Math.log(query.ratio(target))).average().orElse(0);
    return String.format(
        Locale.ROOT,
        "%s: geometric mean %.2f; over 3 times %d, over 10 times %d, over 100 times %d%n",
        targets.get(target),
        Math.exp(mean),
        slow(target, 3).size(),
        slow(target, 10).size(),
        slow(target, 100).size());
  }

  /** The worst first. */
  private List<Timed> slow(int target, double ratio) {
    return queries.stream()
        .filter(query -> query.ratio(target) > ratio && query.millis.get(target) > SLOW_MILLIS_MIN)
        .sorted(Comparator.comparingDouble(query -> -query.ratio(target)))
        .toList();
  }
}
