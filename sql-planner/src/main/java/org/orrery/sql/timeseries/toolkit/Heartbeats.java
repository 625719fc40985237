package org.orrery.sql.timeseries.toolkit;

import static org.orrery.data.type.BuiltinTypes.BOOL;
import static org.orrery.data.type.BuiltinTypes.INT8;
import static org.orrery.data.type.BuiltinTypes.INTERVAL;
import static org.orrery.data.type.BuiltinTypes.TIMESTAMPTZ;
import static org.orrery.sql.function.FunctionList.optional;
import static org.orrery.sql.function.FunctionList.required;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.orrery.base.zone.ZoneOffsets;
import org.orrery.data.Interval;
import org.orrery.data.Vector;
import org.orrery.data.type.SqlType;
import org.orrery.data.type.SummaryTypes;
import org.orrery.sql.function.FunctionDef.OutputColumn;
import org.orrery.sql.function.FunctionDef.Volatility;
import org.orrery.sql.function.FunctionList;
import org.orrery.sql.function.FunctionList.Parameter;
import org.orrery.sql.function.kernel.Errors;
import org.orrery.sql.function.kernel.Kernels;
import org.orrery.sql.function.kernel.Timestamps;
import org.orrery.sql.function.time.TimeArithmetic;
import org.orrery.sql.pgcatalog.RowsOf;

/**
 * {@code heartbeat_agg}: when in a window of time a system was alive. Each heartbeat proves life
 * for a given time. The last range may reach beyond the window, and so counts for the next one.
 */
final class Heartbeats implements Summary<Heartbeats> {

  private static final SqlType TYPE = SummaryTypes.HEARTBEATS;
  private static final Parameter SUMMARY = required("agg", TYPE);
  private static final int RANGE_BYTES = 80;

  /** The times from {@code start} on and before {@code end}. */
  private record Span(long start, long end) {}

  private long start;
  private long end;

  /** The end of each range of life by its start; no two ranges touch. */
  private final TreeMap<Long, Long> ranges = new TreeMap<>();

  private Heartbeats(long start, long end) {
    if (!Timestamps.isFinite(start) || !Timestamps.isFinite(end) || end < start) {
      throw Errors.invalidParameter(
          "the window of a heartbeat aggregate must be finite and not negative");
    }
    this.start = start;
    this.end = end;
  }

  static void declare(FunctionList list) {
    var functions = new SummaryFunctions<>(list, TYPE, Heartbeats::decode);
    list.aggregate(
        "heartbeat_agg",
        List.of(TIMESTAMPTZ, TIMESTAMPTZ, INTERVAL, INTERVAL),
        TYPE,
        (context, _, _) -> {
          ZoneOffsets zone = context.format().timeZone();
          return new SummaryAccumulator.Portable<>(
              Heartbeats::decode, (known, a, row) -> beat(known, a, row, zone));
        });
    functions.rollup();
    functions.reader("num_live_ranges", INT8, all -> (long) all.live().size());
    functions.reader("num_gaps", INT8, all -> (long) all.dead().size());
    functions.reader(
        "live_at",
        BOOL,
        List.of(required("test", TIMESTAMPTZ)),
        (all, _, a) -> all.isLiveAt((Long) a[1]) ? 1L : 0L);
    declareSpans(functions, "live_ranges", "uptime", Heartbeats::live);
    declareSpans(functions, "dead_ranges", "downtime", Heartbeats::dead);
    declareWithPrevious(functions, "interpolate", TYPE, Heartbeats::encode);
    list.scalar(
        "trim_to",
        List.of(
            SUMMARY,
            optional("start", TIMESTAMPTZ, "NULL::timestamptz"),
            optional("duration", INTERVAL, "NULL::interval")),
        TYPE,
        Volatility.STABLE,
        (context, a, _) ->
            a[0] == null
                ? null
                : functions.of(a[0]).trimmed(a[1], a[2], context.format().timeZone()).encode());
  }

  /** The functions that list spans and that add them up. */
  private static void declareSpans(
      SummaryFunctions<Heartbeats> functions,
      String listName,
      String sumName,
      Function<Heartbeats, List<Span>> spans) {
    List<OutputColumn> columns =
        List.of(new OutputColumn("start", TIMESTAMPTZ), new OutputColumn("end", TIMESTAMPTZ));
    functions
        .list()
        .report(
            listName,
            List.of(SUMMARY),
            columns,
            (_, a, _) -> {
              RowsOf rows = RowsOf.columns(columns);
              if (a[0] != null) {
                spans.apply(functions.of(a[0])).forEach(each -> rows.add(each.start, each.end));
              }
              return rows.rows();
            });
    functions.reader(sumName, INTERVAL, all -> length(spans.apply(all)));
    declareWithPrevious(
        functions, "interpolated_" + sumName, INTERVAL, all -> length(spans.apply(all)));
  }

  /** A function of a summary with the life that the one before it, if any, carries over. */
  private static void declareWithPrevious(
      SummaryFunctions<Heartbeats> functions,
      String name,
      SqlType result,
      Function<Heartbeats, Object> read) {
    functions
        .list()
        .scalar(
            name,
            List.of(SUMMARY, required("pred", TYPE)),
            result,
            Volatility.IMMUTABLE,
            (_, a, _) -> {
              if (a[0] == null) {
                return null;
              }
              Heartbeats all = functions.of(a[0]);
              if (a[1] != null) {
                all.addRanges(functions.of(a[1]));
              }
              return read.apply(all);
            });
  }

  /** Adds a row: the heartbeat, the window's start and length, and how long the heartbeat holds. */
  private static Heartbeats beat(
      @Nullable Heartbeats known, Vector[] a, int row, ZoneOffsets zone) {
    Heartbeats all = known;
    if (all == null) {
      long start = Kernels.longAt(a, 1, row);
      all = new Heartbeats(start, TimeArithmetic.plus(start, Kernels.intervalAt(a, 2, row), zone));
    }
    long time = Kernels.longAt(a, 0, row);
    if (time < all.start || time >= all.end) {
      throw Errors.invalidParameter("all heartbeats must lie within agg_duration after agg_start");
    }
    long until = TimeArithmetic.plus(time, Kernels.intervalAt(a, 3, row), zone);
    if (until <= time) {
      throw Errors.invalidParameter("heartbeat_liveness must be greater than 0");
    }
    all.add(time, until);
    return all;
  }

  private void add(long from, long to) {
    Map.Entry<Long, Long> before = ranges.floorEntry(from);
    long first = before != null && before.getValue() >= from ? before.getKey() : from;
    Map.Entry<Long, Long> reached = ranges.floorEntry(to);
    long last = reached == null ? to : Math.max(to, reached.getValue());
    ranges.subMap(first, false, to, true).clear();
    ranges.put(first, last);
  }

  /** Adds the life that another summary shows in this window. */
  private void addRanges(Heartbeats other) {
    other.ranges.forEach(
        (from, to) -> {
          if (Math.max(from, start) < Math.min(to, end)) {
            add(Math.max(from, start), to);
          }
        });
  }

  private Heartbeats trimmed(@Nullable Object newStart, @Nullable Object length, ZoneOffsets zone) {
    long from = newStart instanceof Long given ? given : start;
    long to = length instanceof Interval given ? TimeArithmetic.plus(from, given, zone) : end;
    if (from < start || to > end) {
      throw Errors.invalidParameter(
          "a heartbeat aggregate cannot be trimmed to more than its window");
    }
    var trimmed = new Heartbeats(from, to);
    trimmed.addRanges(this);
    return trimmed;
  }

  private boolean isLiveAt(long time) {
    if (time < start || time > end) {
      throw Errors.invalidParameter("the time lies outside of the heartbeat aggregate's window");
    }
    Map.Entry<Long, Long> range = ranges.floorEntry(time);
    return range != null && time < range.getValue();
  }

  private List<Span> live() {
    var spans = new ArrayList<Span>();
    ranges.forEach((from, to) -> spans.add(new Span(from, Math.min(to, end))));
    return spans;
  }

  private List<Span> dead() {
    var spans = new ArrayList<Span>();
    long from = start;
    for (Span live : live()) {
      spans.add(new Span(from, live.start));
      from = live.end;
    }
    spans.add(new Span(from, end));
    spans.removeIf(each -> each.start >= each.end);
    return spans;
  }

  private static Interval length(List<Span> spans) {
    long micros = 0;
    for (Span span : spans) {
      micros += span.end - span.start;
    }
    if (micros < 0) {
      throw Errors.intervalOutOfRange();
    }
    return StateFunctions.interval(micros);
  }

  @Override
  public void merge(Heartbeats other) {
    start = Math.min(start, other.start);
    end = Math.max(end, other.end);
    addRanges(other);
  }

  private static Heartbeats decode(ByteBuffer bytes) {
    var all = new Heartbeats(bytes.getLong(), bytes.getLong());
    while (bytes.hasRemaining()) {
      long from = bytes.getLong();
      long to = bytes.getLong();
      if (from < all.start || from >= all.end || to <= from) {
        throw Errors.invalidParameter("a range lies outside of the heartbeat aggregate's window");
      }
      all.add(from, to);
    }
    return all;
  }

  @Override
  public byte[] encode() {
    ByteBuffer bytes = ByteBuffer.allocate(2 * Long.BYTES * (1 + ranges.size()));
    bytes.putLong(start).putLong(end);
    ranges.forEach((from, to) -> bytes.putLong(from).putLong(to));
    return bytes.array();
  }

  @Override
  public long retainedBytes() {
    return (long) RANGE_BYTES * (1 + ranges.size());
  }
}
