package org.orrery.sql.function;

import java.util.Arrays;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.OrreryException;
import org.orrery.base.limit.HeapGuard;
import org.orrery.data.ByteSink;

/** A growing buffer for each group of an aggregate, and the heap that all of them take. */
public final class GroupBuffers {
  private static final int SINK_BYTES = 32;
  private static final int GROUP_BYTES = 12;

  private @Nullable ByteSink[] buffers = new ByteSink[0];

  /** The size of each buffer's array when it was last counted. */
  private int[] capacities = new int[0];

  private long bufferBytes;

  /** Makes room for {@code count} groups, which have no buffer at first. */
  public void ensureGroups(int count) {
    if (count > buffers.length) {
      buffers = Arrays.copyOf(buffers, Accumulator.grown(buffers.length, count));
      capacities = Arrays.copyOf(capacities, buffers.length);
    }
  }

  /** A group's buffer, which the caller {@linkplain #keep keeps} again after writing to it. */
  public @Nullable ByteSink of(int group) {
    return buffers[group];
  }

  /**
   * Makes {@code buffer} the group's, and counts what it has grown by.
   *
   * @throws OrreryException {@code 53200} if the heap is nearly full
   */
  public void keep(int group, ByteSink buffer) {
    long before = bufferBytes;
    if (buffers[group] == null) {
      buffers[group] = buffer;
      bufferBytes += SINK_BYTES;
    }
    bufferBytes += buffer.array().length - capacities[group];
    capacities[group] = buffer.array().length;
    // One batch may bring many long values, of which none asks the heap by itself.
    if (bufferBytes / HeapGuard.REQUEST_BYTES_MIN > before / HeapGuard.REQUEST_BYTES_MIN) {
      HeapGuard.require(HeapGuard.REQUEST_BYTES_MIN);
    }
  }

  /** Drops a group's buffer. */
  public void forget(int group) {
    if (buffers[group] != null) {
      bufferBytes -= SINK_BYTES + capacities[group];
      buffers[group] = null;
      capacities[group] = 0;
    }
  }

  public long retainedBytes() {
    return (long) GROUP_BYTES * buffers.length + bufferBytes;
  }
}
