package org.orrery.cluster.owner;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.HashSet;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

/** The set of key hashes against the JDK's set. */
class LongSetTest {

  @Test
  void itHoldsWhatWasAddedAlsoZeroAndValuesThatDifferInHighBits() {
    var random = new SplittableRandom(59);
    var set = new LongSet();
    var model = new HashSet<Long>();
    for (int i = 0; i < 10_000; i++) {
      long value = random.nextLong(-500, 500) << (16 * random.nextInt(4));

      assertThat(set.contains(value)).isEqualTo(model.contains(value));
      assertThat(set.add(value)).isEqualTo(model.add(value));
    }
    assertThat(model).contains(0L);
  }
}
