package org.orrery.bench.drawn;

import java.util.List;
import java.util.SplittableRandom;
import java.util.regex.Pattern;

/** The choices that make a query. One thread. */
final class Draws {
  private static final Pattern CHOICE = Pattern.compile("\\{([^{}]*)}");
  private static final Pattern NUMBER = Pattern.compile("#(\\d+)");

  private final SplittableRandom random;

  Draws(long seed) {
    this.random = new SplittableRandom(seed);
  }

  int below(int end) {
    return random.nextInt(end);
  }

  boolean chance(int percent) {
    return below(100) < percent;
  }

  <T> T one(List<T> choices) {
    return choices.get(below(choices.size()));
  }

  /**
   * A text with one alternative for each {@code {a|b}}, and a number from 1 to 9 for {@code #9}.
   */
  String text(String pattern) {
    String chosen =
        CHOICE.matcher(pattern).replaceAll(each -> one(List.of(each.group(1).split("\\|", -1))));
    return NUMBER
        .matcher(chosen)
        .replaceAll(each -> String.valueOf(1 + below(Integer.parseInt(each.group(1)))));
  }

  /** The {@link #text} of one of some lines. */
  String line(String patterns) {
    return text(one(patterns.lines().toList()));
  }

  static String where(List<String> conditions) {
    return conditions.isEmpty() ? "" : " WHERE " + String.join(" AND ", conditions);
  }
}
