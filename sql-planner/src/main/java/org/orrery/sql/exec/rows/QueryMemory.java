package org.orrery.sql.exec.rows;

import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.base.limit.HeapGuard;

/**
 * Counts the heap in which the operators of one execution hold rows. From half of a limit on they
 * should put rows into files; over a limit the execution fails. Vectors and hash tables report
 * their own sizes, so each operator may pass a limit by one batch. Thread-safe.
 */
public final class QueryMemory {

  /** An operator that holds less than this part of a query's limit has nothing worth a file. */
  private static final int SPILL_DIVISOR_MAX = 32;

  private static final int LARGE_DIVISOR = 4;

  /** The part of a query's limit that even an operator which shuns files leaves to others. */
  private static final int LEFT_DIVISOR = 8;

  /** How far a query may grow until it looks again whether the heap has room. */
  private static final long LOOK_BYTES = 4L << 20;

  /** Files of less are not worth their opening, however small {@code work_mem} is. */
  private static final long WORK_BYTES_MIN = 1L << 20;

  private final MemoryPool pool;
  private final long workBytes;
  private final double hashFactor;
  private final SpillFiles files;
  private final AtomicLong bytes = new AtomicLong();

  QueryMemory(MemoryPool pool, long workBytes, double hashFactor, SpillFiles files) {
    this.pool = pool;
    this.workBytes = Math.max(WORK_BYTES_MIN, workBytes);
    this.hashFactor = hashFactor;
    this.files = files;
  }

  /** Bytes held now. */
  public long bytes() {
    return bytes.get();
  }

  /** How many bytes more the execution may hold now. */
  public long freeBytes() {
    return Math.min(pool.queryBytesMax() - bytes.get(), pool.bytesMax() - pool.bytes());
  }

  /** Where rows go that do not fit. */
  public SpillFiles files() {
    return files;
  }

  /** What an operator that hashes may hold before rows should go to files. */
  public long hashBytes() {
    return Math.min((long) (workBytes * hashFactor), pool.queryBytesMax() / LARGE_DIVISOR);
  }

  /** A share for one operator; {@code what} names it in the error. */
  public Share share(String what) {
    return new Share(what, workBytes);
  }

  /**
   * A share for rows that go to files only when the heap is short, whatever {@code work_mem} says.
   */
  public Share heapShare(String what) {
    return new Share(what, Long.MAX_VALUE);
  }

  /** A share for an operator that hashes: {@code hash_mem_multiplier} gives it more. */
  public Share hashShare(String what) {
    return new Share(what, (long) (workBytes * hashFactor));
  }

  /** What one operator holds. Used by one thread. */
  public final class Share implements AutoCloseable {
    private final String what;
    private final long heldMax;
    private final @Nullable HelperMemory helper = HelperMemory.current();
    private long held;

    private Share(String what, long heldMax) {
      this.what = what;
      this.heldMax = heldMax;
    }

    /**
     * Says how many bytes the operator holds now.
     *
     * @throws OrreryException {@code 53200} when the execution holds more than its limit with it,
     *     or all executions more than theirs, or others have filled the heap meanwhile
     */
    public void set(long newBytes) {
      long more = newBytes - held;
      if (more == 0) {
        return;
      }
      held = newBytes;
      long total = bytes.addAndGet(more);
      long poolTotal = pool.add(more);
      if (helper != null) {
        helper.add(more);
      }
      if (more > 0 && total > pool.queryBytesMax()) {
        throw outOfMemory("a query", pool.queryBytesMax());
      }
      if (more > 0 && poolTotal > pool.bytesMax()) {
        throw outOfMemory("all queries", pool.bytesMax());
      }
      if (more > 0 && total / LOOK_BYTES != (total - more) / LOOK_BYTES) {
        HeapGuard.require(HeapGuard.REQUEST_BYTES_MIN);
      }
    }

    private OrreryException outOfMemory(String who, long limit) {
      return OrreryException.of(SqlState.OUT_OF_MEMORY, "out of memory")
          .withDetail("%s needs more than the %d bytes %s may hold.".formatted(what, limit, who));
    }

    /** Bytes held now. */
    public long bytes() {
      return held;
    }

    /** Whether {@code more} bytes are a large part of what the execution may hold. */
    public boolean isLarge(long more) {
      return more > pool.queryBytesMax() / LARGE_DIVISOR;
    }

    /** Whether the operator should put what it holds into files. */
    public boolean isTight() {
      return isTightWith(held);
    }

    /** Whether it should if it held so many bytes. */
    public boolean isTightWith(long newBytes) {
      long more = newBytes - held;
      return newBytes > heldMax
          || (newBytes > pool.queryBytesMax() / SPILL_DIVISOR_MAX
              && (bytes.get() + more > pool.queryBytesMax() / 2
                  || pool.bytes() + more > pool.bytesMax() / 2));
    }

    /**
     * Whether holding so many bytes would leave little to others. This is later than {@link
     * #isTight}, for operators that are far slower with files.
     */
    public boolean isNearlyFull(long newBytes) {
      return newBytes > pool.queryBytesMax() / SPILL_DIVISOR_MAX
          && freeBytes() - (newBytes - held) < pool.queryBytesMax() / LEFT_DIVISOR;
    }

    /**
     * Whether states that all grow in step may double once more, and still leave some memory to
     * others. {@code work_mem} does not count.
     */
    public boolean mayDouble() {
      long left = pool.queryBytesMax() / LEFT_DIVISOR;
      return held <= pool.queryBytesMax() / SPILL_DIVISOR_MAX
          || (2 * bytes.get() + left <= pool.queryBytesMax()
              && 2 * pool.bytes() + left <= pool.bytesMax());
    }

    /** Says that the operator holds these rows now. They go to a file once memory is short. */
    public void hold(RowStore rows) {
      if (isTight()) {
        rows.spill(files);
      }
      set(rows.retainedBytes());
    }

    /** Gives everything back. Idempotent. */
    @Override
    public void close() {
      set(0);
    }
  }
}
