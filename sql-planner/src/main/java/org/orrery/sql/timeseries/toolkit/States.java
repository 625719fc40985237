package org.orrery.sql.timeseries.toolkit;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.data.BytesVector;
import org.orrery.data.LongVector;
import org.orrery.data.Vector;
import org.orrery.sql.function.kernel.Errors;

/**
 * {@code state_agg}: which state something was in, and when. Keeps all rows until they are there; a
 * value has the changes of state alone, and the last time.
 */
final class States implements Summary<States> {

  private static final int NAME_BYTES = 100;
  private static final int PERIOD_BYTES = 40;

  /** A time in one state; the last one ends with the last row. */
  record Period(String state, long start, long end) {

    /** The part of it between two times; nothing of it is a period without length. */
    Period within(long from, long to) {
      long first = Math.max(start, from);
      return new Period(state, first, Math.max(first, Math.min(end, to)));
    }

    long length() {
      return end - start;
    }
  }

  private final List<String> names = new ArrayList<>();
  private final Map<String, Integer> numbers = new HashMap<>();

  /** The value of each is the number of its state. */
  private final Points points = new Points();

  /** The last row's state, as {@link Vector#get} gives it, and its number. */
  private @Nullable Object lastState;

  private int lastNumber;

  /**
   * In a rollup, the periods of the summaries that it is made of; null while it has rows alone. A
   * summary lacks the rows that repeat a state, so it cannot say when a period that another summary
   * interrupts went on.
   */
  private @Nullable List<Period> summarized;

  /** The name of a state that is a text or an integer. */
  static String name(@Nullable Object state) {
    return state instanceof byte[] text
        ? new String(text, StandardCharsets.UTF_8)
        : String.valueOf(state);
  }

  void add(long time, Vector states, int row) {
    if (!isLast(states, row)) {
      lastState = states.get(row);
      lastNumber = number(name(lastState));
    }
    points.add(time, lastNumber);
  }

  private boolean isLast(Vector states, int row) {
    if (lastState instanceof byte[] last && states instanceof BytesVector texts) {
      int from = texts.offsets()[row];
      return Arrays.equals(last, 0, last.length, texts.data(), from, from + texts.lengths()[row]);
    }
    return lastState instanceof Long last && last == ((LongVector) states).getLong(row);
  }

  private int number(String state) {
    Integer known = numbers.get(state);
    if (known != null) {
      return known;
    }
    numbers.put(state, names.size());
    names.add(state);
    return names.size() - 1;
  }

  private String stateAt(int index) {
    return names.get((int) points.value(index));
  }

  /** The states one after the other; there is at least one. */
  List<Period> timeline() {
    int count = points.sorted().count();
    var periods = new ArrayList<Period>();
    int first = 0;
    for (int i = 1; i < count; i++) {
      if (points.value(i) != points.value(first)) {
        if (points.time(i) == points.time(i - 1)) {
          throw OrreryException.of(
              SqlState.INVALID_PARAMETER_VALUE,
              "state cannot be both \"%s\" and \"%s\" at the same time",
              stateAt(i - 1),
              stateAt(i));
        }
        periods.add(new Period(stateAt(first), points.time(first), points.time(i)));
        first = i;
      }
    }
    periods.add(new Period(stateAt(first), points.time(first), points.time(count - 1)));
    return periods;
  }

  /**
   * The states between two times. What was before the first row is the state that another summary
   * ends with, what comes after the last row the state of that row.
   */
  List<Period> timeline(long start, long end, List<Period> before) {
    var periods = new ArrayList<>(timeline());
    Period first = periods.getFirst();
    if (!before.isEmpty() && first.start() > start) {
      String state = before.getLast().state();
      if (state.equals(first.state())) {
        periods.set(0, new Period(state, start, first.end()));
      } else {
        periods.addFirst(new Period(state, start, first.start()));
      }
    }
    Period last = periods.getLast();
    if (last.end() < end) {
      periods.set(periods.size() - 1, new Period(last.state(), last.start(), end));
    }
    return periods;
  }

  @Override
  public void merge(States other) {
    if (summarized != null && other.summarized != null) {
      summarized.addAll(other.summarized);
    }
    int[] renumbered = other.names.stream().mapToInt(this::number).toArray();
    for (int i = 0; i < other.points.count(); i++) {
      points.add(other.points.time(i), renumbered[(int) other.points.value(i)]);
    }
  }

  static States decode(ByteBuffer bytes) {
    var states = new States();
    long last = bytes.getLong();
    String name = "";
    while (bytes.hasRemaining()) {
      var text = new byte[(int) bytes.getLong()];
      bytes.get(text);
      name = new String(text, StandardCharsets.UTF_8);
      states.points.add(bytes.getLong(), states.number(name));
    }
    states.points.add(last, states.number(name));
    states.summarized = new ArrayList<>();
    for (int i = 1; i < states.points.count(); i++) {
      String state = states.stateAt(i - 1);
      states.summarized.add(new Period(state, states.points.time(i - 1), states.points.time(i)));
    }
    return states;
  }

  /** Refuses a timeline in which one of the parts' periods is interrupted. */
  private static void requireWhole(List<Period> parts, List<Period> timeline) {
    parts.sort(Comparator.comparingLong(Period::start));
    int at = 0;
    for (Period part : parts) {
      while (at + 1 < timeline.size() && timeline.get(at + 1).start() <= part.start()) {
        at++;
      }
      if (timeline.get(at).end() < part.end()) {
        throw Errors.invalidParameter("cannot combine state summaries with overlapping times");
      }
    }
  }

  @Override
  public byte[] encode() {
    List<Period> periods = timeline();
    if (summarized != null) {
      requireWhole(summarized, periods);
    }
    List<byte[]> texts =
        periods.stream().map(each -> each.state().getBytes(StandardCharsets.UTF_8)).toList();
    int length = texts.stream().mapToInt(text -> text.length + 2 * Long.BYTES).sum();
    ByteBuffer bytes = ByteBuffer.allocate(Long.BYTES + length).putLong(periods.getLast().end());
    for (int i = 0; i < periods.size(); i++) {
      byte[] text = texts.get(i);
      bytes.putLong(text.length).put(text).putLong(periods.get(i).start());
    }
    return bytes.array();
  }

  @Override
  public long retainedBytes() {
    return points.retainedBytes()
        + (long) NAME_BYTES * names.size()
        + (summarized == null ? 0 : (long) PERIOD_BYTES * summarized.size());
  }
}
