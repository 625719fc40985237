package org.orrery.sql.timeseries.toolkit;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.sql.exec.sort.RadixSort;
import org.orrery.sql.function.kernel.Errors;

/**
 * {@code state_agg}: which state something was in, and when. Keeps all rows until they are there; a
 * value has the changes of state alone, and the last time.
 */
final class States implements Summary<States> {

  private static final int LENGTH_FIRST = 8;
  private static final int ROW_BYTES = Long.BYTES + Integer.BYTES;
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
  private long[] times = new long[LENGTH_FIRST];
  private int[] states = new int[LENGTH_FIRST];
  private int count;

  /**
   * In a rollup, the periods of the summaries that it is made of; null while it has rows alone. A
   * summary lacks the rows that repeat a state, so it cannot say when a period that another summary
   * interrupts went on.
   */
  private @Nullable List<Period> summarized;

  void add(long time, String state) {
    Integer known = numbers.get(state);
    int number = known == null ? names.size() : known;
    if (known == null) {
      names.add(state);
      numbers.put(state, number);
    }
    if (count == times.length) {
      times = Arrays.copyOf(times, 2 * count);
      states = Arrays.copyOf(states, 2 * count);
    }
    times[count] = time;
    states[count++] = number;
  }

  /** The states one after the other; there is at least one. */
  List<Period> timeline() {
    sort();
    var periods = new ArrayList<Period>();
    int first = 0;
    for (int i = 1; i < count; i++) {
      if (states[i] != states[first]) {
        if (times[i] == times[i - 1]) {
          throw OrreryException.of(
              SqlState.INVALID_PARAMETER_VALUE,
              "state cannot be both \"%s\" and \"%s\" at the same time",
              names.get(states[i - 1]),
              names.get(states[i]));
        }
        periods.add(new Period(names.get(states[first]), times[first], times[i]));
        first = i;
      }
    }
    periods.add(new Period(names.get(states[first]), times[first], times[count - 1]));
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

  private void sort() {
    int[] order = IntStream.range(0, count).toArray();
    new RadixSort(order, times).sort(0, count);
    int[] unsorted = states.clone();
    for (int i = 0; i < count; i++) {
      states[i] = unsorted[order[i]];
    }
  }

  @Override
  public void merge(States other) {
    if (summarized != null && other.summarized != null) {
      summarized.addAll(other.summarized);
    }
    for (int i = 0; i < other.count; i++) {
      add(other.times[i], other.names.get(other.states[i]));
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
      states.add(bytes.getLong(), name);
    }
    states.add(last, name);
    states.summarized = new ArrayList<>();
    for (int i = 1; i < states.count; i++) {
      String state = states.names.get(states.states[i - 1]);
      states.summarized.add(new Period(state, states.times[i - 1], states.times[i]));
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
    return (long) ROW_BYTES * times.length
        + (long) NAME_BYTES * names.size()
        + (summarized == null ? 0 : (long) PERIOD_BYTES * summarized.size());
  }
}
