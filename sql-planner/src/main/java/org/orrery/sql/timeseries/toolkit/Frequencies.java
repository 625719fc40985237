package org.orrery.sql.timeseries.toolkit;

import static org.orrery.data.type.BuiltinTypes.FLOAT8;
import static org.orrery.data.type.BuiltinTypes.INT4;
import static org.orrery.data.type.BuiltinTypes.INT8;
import static org.orrery.data.type.BuiltinTypes.TEXT;
import static org.orrery.sql.function.FunctionList.optional;
import static org.orrery.sql.function.FunctionList.required;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.orrery.data.ByteSink;
import org.orrery.data.type.SqlType;
import org.orrery.data.type.SummaryTypes;
import org.orrery.sql.function.FunctionDef.OutputColumn;
import org.orrery.sql.function.FunctionDef.Volatility;
import org.orrery.sql.function.FunctionList;
import org.orrery.sql.function.FunctionList.Parameter;
import org.orrery.sql.function.kernel.Errors;
import org.orrery.sql.function.kernel.Kernels;
import org.orrery.sql.pgcatalog.RowsOf;

/**
 * {@code mcv_agg} and {@code freq_agg}: the most common values, with bounds for their counts. This
 * is Space-Saving (Metwally et al., 2005), with rare values dropped in batches. A value that is not
 * tracked occurred at most {@code floor} times, which is less than the total divided by the
 * capacity.
 */
final class Frequencies implements Summary<Frequencies> {

  /** The exponent of Zipf's law that values are assumed to follow, unless the call names one. */
  private static final double SKEW = 1.1;

  private static final int CAPACITY_MAX = 1 << 20;
  private static final double PARTS = 1e12;
  private static final int COUNTER_BYTES = 120;

  /** A value, a {@code Long} or a {@code String}, and the least and most times that it occurred. */
  private static final class Counter {
    private final Object value;
    private long least;
    private long most;

    Counter(Object value, long least, long most) {
      this.value = value;
      this.least = least;
      this.most = most;
    }
  }

  private final Map<Object, Counter> counters = new HashMap<>();

  /**
   * How many values were asked for. When it is negative, those with a share of at least that many
   * {@link #PARTS} were.
   */
  private final long wanted;

  private final long capacity;
  private long total;
  private long floor;
  private long textBytes;

  private Frequencies(long wanted, long capacity) {
    if (capacity < Math.max(1, wanted) || capacity > CAPACITY_MAX) {
      throw Errors.invalidParameter(
          "mcv aggregate can track from n to " + CAPACITY_MAX + " values");
    }
    this.wanted = wanted;
    this.capacity = capacity;
  }

  /** Room for all values that are as common as the n-th under Zipf's law. */
  private static Frequencies of(long wanted, double skew) {
    if (!(skew > 1)) {
      throw Errors.invalidParameter("mcv aggregate requires a skew factor > 1.0");
    }
    if (wanted <= 0) {
      throw Errors.invalidParameter("mcv aggregate requires an n value > 0");
    }
    // Riemann's zeta function of s is less than s / (s - 1).
    return new Frequencies(
        wanted, (long) Math.ceil(Math.pow((double) wanted, skew) * skew / (skew - 1)));
  }

  /** Room for all values that have at least a share of the rows. */
  private static Frequencies ofShare(double share) {
    if (!(share > 0 && share < 1)) {
      throw Errors.invalidParameter(
          "frequency aggregate requires a frequency in the range (0.0, 1.0)");
    }
    return new Frequencies(-Math.round(share * PARTS), (long) Math.ceil(1 / share));
  }

  static void declare(FunctionList list) {
    declare(list, SummaryTypes.FREQUENT_NUMBERS, INT8);
    declare(list, SummaryTypes.FREQUENT_TEXTS, TEXT);
  }

  /** {@code freq_agg}, whose summaries are read like the summaries of {@code mcv_agg}. */
  static void declareByShare(FunctionList list) {
    for (SqlType value : List.of(INT8, TEXT)) {
      SqlType type = value == TEXT ? SummaryTypes.FREQUENT_TEXTS : SummaryTypes.FREQUENT_NUMBERS;
      new SummaryFunctions<>(list, type, bytes -> decode(bytes, value == TEXT))
          .aggregate(
              "freq_agg",
              List.of(FLOAT8, value),
              (a, row) -> ofShare(Kernels.doubleAt(a, 0, row)),
              (all, a, row) -> all.add(key(a[1].get(row))));
    }
  }

  private static void declare(FunctionList list, SqlType type, SqlType value) {
    var functions = new SummaryFunctions<>(list, type, bytes -> decode(bytes, value == TEXT));
    SummaryFunctions.RowReader<Frequencies> add =
        (all, a, row) -> all.add(key(a[a.length - 1].get(row)));
    functions.aggregate(
        "mcv_agg", List.of(INT4, value), (a, row) -> of(Kernels.longAt(a, 0, row), SKEW), add);
    functions.aggregate(
        "mcv_agg",
        List.of(INT4, FLOAT8, value),
        (a, row) -> of(Kernels.longAt(a, 0, row), Kernels.doubleAt(a, 1, row)),
        add);
    functions.rollup();
    List<Parameter> ofValue = List.of(required("value", value));
    functions.reader(
        "min_frequency", FLOAT8, ofValue, (all, _, a) -> all.share(all.counter(key(a[1])).least));
    functions.reader(
        "max_frequency", FLOAT8, ofValue, (all, _, a) -> all.share(all.counter(key(a[1])).most));
    list.set(
        "topn",
        List.of(required("agg", type), optional("n", INT4, "NULL::integer")),
        value,
        Volatility.IMMUTABLE,
        (_, a, _) -> {
          var rows = new RowsOf(List.of(value));
          if (a[0] != null) {
            functions.of(a[0]).top(a[1]).forEach(each -> rows.add(each.value));
          }
          return rows.rows();
        });
    List<OutputColumn> columns =
        List.of(
            new OutputColumn("value", value),
            new OutputColumn("min_freq", FLOAT8),
            new OutputColumn("max_freq", FLOAT8));
    list.report(
        "into_values",
        List.of(required("agg", type)),
        columns,
        (_, a, _) -> {
          RowsOf rows = RowsOf.columns(columns);
          if (a[0] != null) {
            Frequencies all = functions.of(a[0]);
            all.common()
                .forEach(each -> rows.add(each.value, all.share(each.least), all.share(each.most)));
          }
          return rows.rows();
        });
  }

  private static Object key(@Nullable Object value) {
    return value instanceof byte[] text
        ? new String(text, StandardCharsets.UTF_8)
        : Objects.requireNonNull(value);
  }

  /** A value's counter; for a value that is not tracked, a new one that is not kept. */
  private Counter counter(Object value) {
    Counter known = counters.get(value);
    return known == null ? new Counter(value, 0, floor) : known;
  }

  private void keep(Counter counter) {
    if (counters.put(counter.value, counter) == null && counter.value instanceof String text) {
      textBytes += text.length();
    }
  }

  private void add(Object value) {
    Counter counter = counter(value);
    counter.least++;
    counter.most++;
    total++;
    keep(counter);
    if (counters.size() > 2 * capacity) {
      dropRare();
    }
  }

  private void dropRare() {
    if (counters.size() > capacity) {
      List<Counter> sorted = sorted();
      floor = Math.max(floor, sorted.get((int) capacity).most);
      counters.clear();
      textBytes = 0;
      sorted.subList(0, (int) capacity).forEach(this::keep);
    }
  }

  /** The most common values first; equally common ones ascend. */
  private List<Counter> sorted() {
    Comparator<Counter> byValue =
        (a, b) ->
            a.value instanceof Long number
                ? number.compareTo((Long) b.value)
                : ((String) a.value).compareTo((String) b.value);
    return counters.values().stream()
        .sorted(
            Comparator.<Counter>comparingLong(each -> each.most)
                .thenComparingLong(each -> each.least)
                .reversed()
                .thenComparing(byValue))
        .toList();
  }

  /** The values that may have the share that was asked for, the most common first. */
  private List<Counter> common() {
    return sorted().stream().filter(each -> share(each.most) >= -wanted / PARTS).toList();
  }

  private List<Counter> top(@Nullable Object asked) {
    if (wanted < 0) {
      if (!(asked instanceof Long count) || count < 0) {
        throw Errors.invalidParameter("topn of a frequency aggregate requires an n value >= 0");
      }
      return common().stream().limit(count).toList();
    }
    long count = asked instanceof Long given ? given : wanted;
    if (count < 0 || count > wanted) {
      throw Errors.invalidParameter(
          "n must be between 0 and the " + wanted + " values that the aggregate was made for");
    }
    return sorted().stream().limit(count).toList();
  }

  private double share(long count) {
    return (double) count / total;
  }

  @Override
  public void merge(Frequencies other) {
    if (wanted != other.wanted || capacity != other.capacity) {
      throw Errors.invalidParameter("mcv aggregates must have the same n and skew to be combined");
    }
    other.counters.keySet().forEach(value -> keep(counter(value)));
    for (Counter counter : counters.values()) {
      Counter more = other.counter(counter.value);
      counter.least += more.least;
      counter.most += more.most;
    }
    total += other.total;
    floor += other.floor;
    dropRare();
  }

  private static Frequencies decode(ByteBuffer bytes, boolean isText) {
    var all = new Frequencies(bytes.getLong(), bytes.getLong());
    all.total = bytes.getLong();
    all.floor = bytes.getLong();
    while (bytes.hasRemaining()) {
      long first = bytes.getLong();
      Object value = first;
      if (isText) {
        var text = new byte[(int) first];
        bytes.get(text);
        value = key(text);
      }
      all.keep(new Counter(value, bytes.getLong(), bytes.getLong()));
    }
    return all;
  }

  @Override
  public byte[] encode() {
    dropRare();
    var sink = new ByteSink(4 * Long.BYTES * (1 + counters.size()));
    sink.writeLong(wanted);
    sink.writeLong(capacity);
    sink.writeLong(total);
    sink.writeLong(floor);
    for (Counter counter : sorted()) {
      if (counter.value instanceof String text) {
        byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
        sink.writeLong(bytes.length);
        sink.writeBytes(bytes, 0, bytes.length);
      } else {
        sink.writeLong((Long) counter.value);
      }
      sink.writeLong(counter.least);
      sink.writeLong(counter.most);
    }
    return sink.toByteArray();
  }

  @Override
  public long retainedBytes() {
    return (long) COUNTER_BYTES * (1 + counters.size()) + textBytes;
  }
}
