package org.orrery.sql.command.maintenance;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.StringJoiner;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.orrery.data.Batch;
import org.orrery.data.LongVector;
import org.orrery.sql.catalog.TableAnalysis;

/** The combinations of several values in a sample of a table, for {@code pg_stats_ext}. */
final class JointSample {

  /**
   * The rows that have one combination.
   *
   * @param ranks of each value among its column's, so equal for equal values
   */
  private record Group(long count, List<Long> ranks, List<@Nullable String> texts) {}

  /** What {@code pg_stats_ext} calls the values: attribute numbers, and -1, -2 for expressions. */
  private final List<Integer> numbers;

  /** The most frequent first. */
  private final List<Group> groups = new ArrayList<>();

  private long seen;

  JointSample(List<Integer> numbers) {
    this.numbers = numbers;
  }

  /** The query whose rows {@link #add} takes, for values over a FROM item. */
  static String query(List<String> values, String from) {
    var named = new StringJoiner(", ");
    var keys = new StringJoiner(", ");
    var shown = new StringJoiner(", ");
    for (int i = 0; i < values.size(); i++) {
      named.add(values.get(i) + " AS v" + i);
      keys.add("v" + i);
      shown.add(
          "dense_rank() OVER (ORDER BY v%1$d), CASE WHEN num_nulls(v%1$d) = 0 THEN concat(v%1$d) END"
              .formatted(i));
    }
    return "SELECT count(*), %s FROM (SELECT %s FROM %s) AS s GROUP BY %s ORDER BY 1 DESC, %4$s"
        .formatted(shown, named, from, keys);
  }

  void add(Batch batch) {
    for (int i = 0; i < batch.size(); i++) {
      int row = batch.position(i);
      var ranks = new ArrayList<Long>();
      var texts = new ArrayList<@Nullable String>();
      for (int value = 0; value < numbers.size(); value++) {
        ranks.add(((LongVector) batch.column(1 + 2 * value)).getLong(row));
        texts.add(
            batch.column(2 + 2 * value).get(row) instanceof byte[] text
                ? new String(text, StandardCharsets.UTF_8)
                : null);
      }
      groups.add(new Group(((LongVector) batch.column(0)).getLong(row), ranks, texts));
      seen += groups.getLast().count;
    }
  }

  /** How many different combinations each two or more of the values have among some rows. */
  String distinct(long rows) {
    var text = new StringJoiner(", ", "{", "}");
    for (int size = 2; size <= numbers.size(); size++) {
      for (List<Integer> some : choices(size, 0)) {
        Map<List<Long>, Long> counts = counts(some);
        long once = counts.values().stream().filter(count -> count == 1).count();
        long estimate = (long) AnalyzeCommand.distinct(seen, counts.size(), once, rows);
        text.add("\"" + named(some) + "\": " + estimate);
      }
    }
    return text.toString();
  }

  /** The shares of the rows in which some values tell another; null when none does in any row. */
  @Nullable String dependencies() {
    var found = new ArrayList<String>();
    for (int size = 1; size < numbers.size(); size++) {
      for (List<Integer> some : choices(size, 0)) {
        Map<List<Long>, Long> counts = counts(some);
        for (int told = 0; told < numbers.size(); told++) {
          long rows = some.contains(told) ? 0 : rowsThatTell(some, counts, told);
          if (rows > 0) {
            found.add(
                String.format(
                    Locale.ROOT,
                    "\"%s => %d\": %f",
                    named(some),
                    numbers.get(told),
                    (double) rows / seen));
          }
        }
      }
    }
    return found.isEmpty() ? null : "{" + String.join(", ", found) + "}";
  }

  /** The rows whose combination of some values occurs with only one value of another column. */
  private long rowsThatTell(List<Integer> some, Map<List<Long>, Long> counts, int told) {
    var more = new ArrayList<>(some);
    more.add(told);
    return counts(more).entrySet().stream()
        .filter(each -> each.getValue().equals(counts.get(each.getKey().subList(0, some.size()))))
        .mapToLong(Map.Entry::getValue)
        .sum();
  }

  /** The most frequent combinations. In a part of the rows, one that came once is chance. */
  List<TableAnalysis.Combination> common(int target, boolean isWhole) {
    List<Map<List<Long>, Long>> alone =
        IntStream.range(0, numbers.size()).mapToObj(value -> counts(List.of(value))).toList();
    var common = new ArrayList<TableAnalysis.Combination>();
    for (Group group : groups) {
      if (common.size() < target && (isWhole || group.count > 1) && isShort(group)) {
        double independent = 1;
        for (int value = 0; value < numbers.size(); value++) {
          independent *=
              (double) alone.get(value).getOrDefault(List.of(group.ranks.get(value)), 0L) / seen;
        }
        common.add(
            new TableAnalysis.Combination(
                group.texts.stream().map(text -> text == null ? "" : text).toList(),
                group.texts.stream().map(text -> text == null).toList(),
                (double) group.count / seen,
                independent));
      }
    }
    return common;
  }

  private static boolean isShort(Group group) {
    return group.texts.stream()
        .allMatch(text -> text == null || text.length() <= ValueSpread.VALUE_BYTES_MAX);
  }

  /** The rows of each combination of some of the values. */
  private Map<List<Long>, Long> counts(List<Integer> some) {
    var counts = new HashMap<List<Long>, Long>();
    for (Group group : groups) {
      counts.merge(some.stream().map(group.ranks::get).toList(), group.count, Long::sum);
    }
    return counts;
  }

  /** All ways to choose a number of the values from one on, in order. */
  private List<List<Integer>> choices(int size, int from) {
    if (size == 0) {
      return List.of(List.of());
    }
    var choices = new ArrayList<List<Integer>>();
    for (int first = from; first < numbers.size(); first++) {
      for (List<Integer> rest : choices(size - 1, first + 1)) {
        var choice = new ArrayList<>(List.of(first));
        choice.addAll(rest);
        choices.add(choice);
      }
    }
    return choices;
  }

  private String named(List<Integer> some) {
    return some.stream()
        .map(each -> numbers.get(each).toString())
        .collect(Collectors.joining(", "));
  }
}
