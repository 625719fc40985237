package org.orrery.sql.function;

import org.orrery.base.seam.Rng;
import org.orrery.data.term.Hashes;

/**
 * The numbers of {@code random()} in a session, which {@code setseed} makes repeatable: the same as
 * PostgreSQL 15's. Thread: the session's.
 *
 * @see <a href="https://prng.di.unimi.it/xoroshiro128starstar.c">xoroshiro128**</a>
 */
public final class RandomNumbers {

  private static final double SEED_SCALE = (1L << 52) - 1;
  private static final long GOLDEN = 0x9E37_79B9_7F4A_7C15L;

  private long low;
  private long high;
  private boolean isSeeded;

  /** Numbers that nobody can foretell. */
  public RandomNumbers(Rng rng) {
    low = rng.nextLong();
    high = rng.nextLong() | 1;
  }

  /**
   * Begins a sequence that is always the same.
   *
   * @param seed from -1 to 1
   */
  public void seed(double seed) {
    long state = (long) (SEED_SCALE * seed) + GOLDEN;
    isSeeded = true;
    low = Hashes.mixed(state);
    high = Hashes.mixed(state + GOLDEN);
  }

  /** The next number, uniform in [0, 1). */
  public double next() {
    long both = high ^ low;
    long value = Long.rotateLeft(low * 5, 7) * 9;
    low = Long.rotateLeft(low, 24) ^ both ^ (both << 16);
    high = Long.rotateLeft(both, 37);
    return (value >>> 12) * 0x1.0p-52;
  }

  /** Whether the numbers are repeatable, so that it shows which call gets which. */
  public boolean isSeeded() {
    return isSeeded;
  }
}
