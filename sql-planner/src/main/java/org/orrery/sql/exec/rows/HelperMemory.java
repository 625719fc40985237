package org.orrery.sql.exec.rows;

import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * What the operators of one helping thread hold. Each thread may come to hold all groups or a whole
 * top-N, so dozens of them would need far more than the query may have. A thread that holds too
 * much leaves the remaining rows to the others. The later it came, the sooner it leaves.
 */
public final class HelperMemory {
  /** No helper leaves while all together hold less than this part of what they could. */
  private static final int CROWDED_DIVISOR = 8;

  /** From then on, the nth helper may hold an nth of this part. */
  private static final int OWN_DIVISOR = 16;

  private static final ScopedValue<HelperMemory> CURRENT = ScopedValue.newInstance();

  private final QueryMemory query;
  private final AtomicLong bytesOfAll;
  private final int number;
  private final AtomicLong bytes = new AtomicLong();
  private boolean hasLeft;

  /**
   * The memory of a helper that has not begun.
   *
   * @param bytesOfAll is shared by the helpers of one piece of work
   * @param number from 1 on; the first helper never leaves
   */
  public HelperMemory(QueryMemory query, AtomicLong bytesOfAll, int number) {
    this.query = query;
    this.bytesOfAll = bytesOfAll;
    this.number = number;
  }

  /** Runs a helper's work. The shares that it takes count here. */
  public <T> T during(Supplier<T> work) {
    return ScopedValue.where(CURRENT, this).call(work::get);
  }

  /** The memory of this thread; null unless it is a helper. */
  public static @Nullable HelperMemory current() {
    return CURRENT.isBound() ? CURRENT.get() : null;
  }

  /** Any thread. */
  void add(long more) {
    bytes.addAndGet(more);
    bytesOfAll.addAndGet(more);
  }

  /** Whether this thread is a helper that should take no more rows. Once true, it stays so. */
  public static boolean shouldLeave() {
    HelperMemory own = current();
    return own != null && own.isCrowded();
  }

  private boolean isCrowded() {
    if (!hasLeft && number > 1) {
      long all = bytesOfAll.get();
      long room = all + query.freeBytes();
      hasLeft = all > room / CROWDED_DIVISOR && bytes.get() * number > room / OWN_DIVISOR;
    }
    return hasLeft;
  }
}
