package org.orrery.storage.segment;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;
import org.orrery.data.DoubleVector;
import org.orrery.data.LongVector;
import org.orrery.data.PlainOrder;
import org.orrery.data.Vector;

class ExtremeRowsTest {

  private static final double[] DOUBLES = {
    0.0, -0.0, 1.5, -2, Double.NaN, Double.POSITIVE_INFINITY, Double.NEGATIVE_INFINITY
  };

  @Test
  void findsTheFirstOfEqualExtremesInPostgresOrder() {
    var random = new SplittableRandom(1);
    for (int round = 0; round < 3_000; round++) {
      int rows = 1 + random.nextInt(20);
      // Without the last three numbers there is neither NaN nor an infinity.
      int choice = random.nextBoolean() ? DOUBLES.length : DOUBLES.length - 3;
      var longs = new LongVector(rows);
      var doubles = new DoubleVector(rows);
      for (int i = 0; i < rows; i++) {
        longs.setLong(i, random.nextInt(-4, 4));
        doubles.setDouble(i, DOUBLES[random.nextInt(choice)]);
      }
      if (random.nextInt(4) == 0) {
        longs.setNull(random.nextInt(rows));
        doubles.setNull(random.nextInt(rows));
      }
      int from = random.nextInt(rows);
      check(longs, from, rows);
      check(doubles, from, rows);
    }
  }

  private static void check(Vector vector, int from, int end) {
    int least = -1;
    int greatest = -1;
    int nulls = 0;
    for (int i = from; i < end; i++) {
      if (vector.isNull(i)) {
        nulls++;
        continue;
      }
      least = least < 0 || PlainOrder.compare(vector, i, vector, least) < 0 ? i : least;
      greatest = greatest < 0 || PlainOrder.compare(vector, i, vector, greatest) > 0 ? i : greatest;
    }
    assertThat(ExtremeRows.of(vector, from, end))
        .isEqualTo(new ExtremeRows(least, greatest, nulls));
  }
}
