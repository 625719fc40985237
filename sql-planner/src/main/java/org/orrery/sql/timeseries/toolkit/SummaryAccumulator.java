package org.orrery.sql.timeseries.toolkit;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.orrery.data.Vector;
import org.orrery.sql.function.Accumulator;
import org.orrery.sql.function.PortableAccumulator;
import org.orrery.sql.function.RowAccumulator;
import org.orrery.sql.function.StateTransfer;
import org.orrery.storage.kernel.NullKernels;

/**
 * Aggregates rows, or summaries of the same kind, to one summary for each group. Rows with a NULL
 * do not count, unless the step takes it; a group without others is NULL.
 */
sealed class SummaryAccumulator<S extends Summary<S>> implements RowAccumulator {

  private static final int EMPTY_BYTES = 8;

  /** Adds a row to a summary, or makes one of it. */
  @FunctionalInterface
  interface Step<S> {
    S add(@Nullable S summary, Vector[] arguments, int row);

    /** Whether a row counts although an argument is NULL. */
    default boolean takesNull(int argument) {
      return false;
    }
  }

  private final Step<S> step;
  private final List<@Nullable S> groups = new ArrayList<>();
  private long bytes;

  /** Whether a row has made a summary larger. Some kinds always have one size. */
  private boolean hasGrown;

  private int[] counting = new int[0];

  SummaryAccumulator(Step<S> step) {
    this.step = step;
  }

  @Override
  public void ensureGroups(int count) {
    while (groups.size() < count) {
      groups.add(null);
    }
  }

  @Override
  public void addRow(Vector[] arguments, int row, int group) {
    for (int i = 0; i < arguments.length; i++) {
      if (arguments[i].isNull(row) && !step.takesNull(i)) {
        return;
      }
    }
    S before = groups.get(group);
    long bytesBefore = bytesOf(before);
    S after = step.add(before, arguments, row);
    count(bytesBefore, after);
    if (before == null) {
      groups.set(group, after);
    }
  }

  @Override
  public void addToGroup(Vector[] arguments, int @Nullable [] selection, int count, int group) {
    int[] rows = selection;
    int left = count;
    for (int i = 0; i < arguments.length; i++) {
      long[] nulls = arguments[i].nulls();
      if (nulls != null && !step.takesNull(i)) {
        counting = counting.length < count ? new int[count] : counting;
        left = NullKernels.select(nulls, false, rows, left, counting);
        rows = counting;
      }
    }
    S summary = groups.get(group);
    long bytesBefore = bytesOf(summary);
    for (int i = 0; i < left; i++) {
      summary = step.add(summary, arguments, rows == null ? i : rows[i]);
    }
    count(bytesBefore, summary);
    groups.set(group, summary);
  }

  private long bytesOf(@Nullable S summary) {
    return summary == null ? 0 : summary.retainedBytes();
  }

  private void count(long bytesBefore, @Nullable S summary) {
    long more = bytesOf(summary) - bytesBefore;
    bytes += more;
    hasGrown |= more > 0 && bytesBefore > 0;
  }

  @Override
  public void merge(Accumulator other, int[] sources, int[] groupOfOther) {
    @SuppressWarnings("unchecked") // Of the same call.
    var from = (SummaryAccumulator<S>) other;
    hasGrown |= from.hasGrown;
    for (int i : sources) {
      S more = from.groups.get(i);
      from.forget(i);
      S known = groups.get(groupOfOther[i]);
      if (more != null && known == null) {
        groups.set(groupOfOther[i], more);
        bytes += more.retainedBytes();
      } else if (more != null && known != null) {
        long bytesBefore = known.retainedBytes();
        known.merge(more);
        count(bytesBefore, known);
      }
    }
  }

  @Override
  public void results(int firstGroup, int count, Vector target) {
    for (int row = 0; row < count; row++) {
      S summary = groups.get(firstGroup + row);
      if (summary == null) {
        target.setNull(row);
      } else {
        bytes -= summary.retainedBytes();
        target.set(row, summary.encode());
        bytes += summary.retainedBytes();
      }
    }
  }

  @Override
  public boolean grows() {
    return true;
  }

  @Override
  public void forget(int group) {
    bytes -= bytesOf(groups.set(group, null));
  }

  @Override
  public long retainedBytes() {
    return bytes + (long) groups.size() * EMPTY_BYTES;
  }

  /** For summaries that can be merged in any order. */
  static final class Portable<S extends Summary<S>> extends SummaryAccumulator<S>
      implements PortableAccumulator {

    private final Function<ByteBuffer, S> resume;

    Portable(Function<ByteBuffer, S> resume, Step<S> step) {
      super(step);
      this.resume = resume;
    }

    @Override
    public boolean grows() {
      return super.hasGrown;
    }

    @Override
    public boolean outlivesMerge() {
      return false;
    }

    @Override
    public void transfer(StateTransfer states) {
      var encoded = new @Nullable Object[states.groups()];
      for (int group = 0; group < encoded.length; group++) {
        S summary = super.groups.get(group);
        encoded[group] = summary == null ? null : summary.state();
      }
      states.objects(encoded);
      for (int group = 0; states.isReading() && group < encoded.length; group++) {
        if (encoded[group] instanceof byte[] read) {
          S summary = resume.apply(ByteBuffer.wrap(read));
          super.groups.set(group, summary);
          super.bytes += summary.retainedBytes();
        }
      }
    }
  }
}
