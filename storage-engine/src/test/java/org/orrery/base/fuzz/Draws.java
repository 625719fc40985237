package org.orrery.base.fuzz;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The random choices of one round of a property test. */
public final class Draws {
  private static final long SEED = Long.getLong("orrery.seed", 1);
  private static final int FACTOR = Integer.getInteger("orrery.rounds.factor", 1);

  private final SplittableRandom random;

  private Draws(long seed) {
    random = new SplittableRandom(seed);
  }

  /** What must hold whatever is drawn. */
  @FunctionalInterface
  public interface Property {
    void check(Draws draws) throws Exception;
  }

  /** Checks a property again and again. A failure names the seed that repeats it first. */
  public static void repeat(int rounds, Property property) {
    for (long seed = SEED; seed < SEED + (long) rounds * FACTOR; seed++) {
      try {
        property.check(new Draws(seed));
      } catch (Exception | AssertionError e) {
        throw new AssertionError("-Dorrery.seed=" + seed + ": " + e, e);
      }
    }
  }

  /** A number from {@code least} to {@code most}, both included. */
  public int between(int least, int most) {
    return random.nextInt(least, most + 1);
  }

  /** A number of any magnitude and sign; the ends of the range are likely. */
  public long anyLong() {
    return oneIn(8)
        ? oneOf(0L, -1L, Long.MIN_VALUE, Long.MAX_VALUE)
        : random.nextLong() >> between(0, 63);
  }

  /** A number from 0 up to 1, which is left out. */
  public double fraction() {
    return random.nextDouble();
  }

  /** True once in so many draws. */
  public boolean oneIn(int count) {
    return random.nextInt(count) == 0;
  }

  /** One of some values. */
  @SafeVarargs
  public final <T> T oneOf(T... values) {
    return values[random.nextInt(values.length)];
  }

  /** One of a list's values. */
  public <T> T oneOf(List<T> values) {
    return values.get(random.nextInt(values.size()));
  }

  /** From {@code least} to {@code most} values, in a list that may be changed. */
  public <T extends @Nullable Object> List<T> list(int least, int most, Supplier<T> value) {
    var list = new ArrayList<T>();
    for (int left = between(least, most); left > 0; left--) {
      list.add(value.get());
    }
    return list;
  }

  /** A text of some letters, from {@code least} to {@code most} long. */
  public String word(String letters, int least, int most) {
    int[] points = letters.codePoints().toArray();
    return String.join(
        "", list(least, most, () -> Character.toString(points[random.nextInt(points.length)])));
  }

  /** From {@code least} to {@code most} bytes. */
  public byte[] bytes(int least, int most) {
    var bytes = new byte[between(least, most)];
    random.nextBytes(bytes);
    return bytes;
  }

  /** A list's values in another order. */
  public <T> List<T> shuffled(List<T> values) {
    var shuffled = new ArrayList<>(values);
    Collections.shuffle(shuffled, random);
    return shuffled;
  }

  /** A list cut into runs, none of which is empty. */
  public <T> List<List<T>> runs(List<T> values) {
    var runs = new ArrayList<List<T>>();
    for (int from = 0; from < values.size(); ) {
      int to = between(from + 1, values.size());
      runs.add(values.subList(from, to));
      from = to;
    }
    return runs;
  }
}
