package org.orrery.sql.command.maintenance;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.orrery.base.list.Each;
import org.orrery.data.ByteSink;
import org.orrery.data.Vector;
import org.orrery.data.form.FormatSettings;
import org.orrery.data.type.SqlType;
import org.orrery.sql.catalog.TableAnalysis;

/** Finds the common values and the histogram of a sample of a column, for {@code pg_stats}. */
final class ValueSpread {

  /** Common values, and bars of the histogram, as many as PostgreSQL keeps by default. */
  static final int TARGET = 100;

  /** Longer values are not kept in the catalog. */
  static final int VALUE_BYTES_MAX = 1024;

  private final SqlType type;
  private final List<Run> runs = new ArrayList<>();
  private long count;

  /** The sum, over all values, of the place in the order times the place in the table. */
  private double products;

  /** Equal values. */
  private static final class Run {
    final Object value;
    int length = 1;

    Run(Object value) {
      this.value = value;
    }
  }

  ValueSpread(SqlType type) {
    this.type = type;
  }

  /** Adds the next value in the type's order; {@code place} counts the rows with values from 0. */
  void add(Object value, long place) {
    products += (double) count++ * (double) place;
    if (value instanceof byte[] bytes && bytes.length > VALUE_BYTES_MAX) {
      return;
    }
    if (!runs.isEmpty() && Objects.deepEquals(runs.getLast().value, value)) {
      runs.getLast().length++;
    } else {
      runs.add(new Run(value));
    }
  }

  /**
   * The result.
   *
   * @param seen rows in the sample, including NULLs
   * @param isWhole whether the sample is all of the table
   */
  TableAnalysis.Spread finish(long seen, boolean isWhole) {
    // In a part of many values, a value is common only if chance does not explain its count.
    double mean = (double) count / Math.max(1, runs.size());
    double least = isWhole || runs.size() <= TARGET ? 1 : mean + 3 * Math.sqrt(mean);
    List<Run> common =
        runs.stream()
            .filter(run -> run.length > least)
            .sorted(Comparator.comparingInt(run -> -run.length))
            .limit(TARGET)
            .toList();
    var others = new ArrayList<>(runs);
    others.removeAll(Set.copyOf(common));
    return new TableAnalysis.Spread(
        Each.mapped(common, this::text),
        Each.mapped(common, run -> (float) ((double) run.length / (double) seen)),
        bounds(others),
        correlation());
  }

  private List<String> bounds(List<Run> others) {
    int boundCount = Math.min(others.size(), TARGET + 1);
    long last = others.stream().mapToLong(run -> run.length).sum() - 1;
    var bounds = new ArrayList<String>();
    long passed = 0;
    for (Run run : boundCount < 2 ? List.<Run>of() : others) {
      passed += run.length;
      while (bounds.size() < boundCount && bounds.size() * last / (boundCount - 1) < passed) {
        bounds.add(text(run));
      }
    }
    return bounds;
  }

  /** Pearson's coefficient of two orders of the numbers from 0 to {@code count - 1}. */
  private float correlation() {
    double n = (double) count;
    double sum = n * (n - 1) / 2;
    double squares = (n - 1) * n * (2 * n - 1) / 6;
    return count < 2 ? Float.NaN : (float) ((n * products - sum * sum) / (n * squares - sum * sum));
  }

  private String text(Run run) {
    Vector value = Vector.of(type.kind(), run.value);
    var sink = new ByteSink(32);
    type.codec().formatText(value, 0, FormatSettings.DEFAULT, sink);
    return sink.toString();
  }
}
