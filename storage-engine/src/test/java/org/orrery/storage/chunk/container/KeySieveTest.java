package org.orrery.storage.chunk.container;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.SplittableRandom;
import java.util.function.LongPredicate;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.orrery.base.list.Each;
import org.orrery.data.Batch;
import org.orrery.data.PhysicalKind;
import org.orrery.data.Vector;

/** Filters of keys lose no key, stop most others, and stay within their room. */
class KeySieveTest {
  private static final int KEYS = 100_000;

  @Test
  void allAddedKeysPassAndFewOthers() {
    for (long step : List.of(1L, 1_000_000L, 1L << 32)) {
      var bits = new KeyBits((long) KEYS * KeyBits.BYTES_A_KEY);
      LongStream.range(0, KEYS).forEach(key -> bits.add(KeyBits.hash(0, key * step)));
      LongPredicate passes = key -> bits.mayHave(KeyBits.hash(0, key * step));

      assertThat(LongStream.range(0, KEYS).filter(passes).count()).isEqualTo(KEYS);
      assertThat(LongStream.range(KEYS, 2L * KEYS).filter(passes).count()).isLessThan(KEYS / 500);
    }
  }

  @Test
  void aRowAndItsValuesHaveOneHash() {
    var random = new SplittableRandom(1);
    Vector[] key = {
      Vector.allocate(PhysicalKind.BYTES, Batch.ROWS_MAX),
      Vector.allocate(PhysicalKind.LONG, Batch.ROWS_MAX)
    };
    for (int row = 0; row < Batch.ROWS_MAX; row++) {
      var bytes = new byte[random.nextInt(40)];
      random.nextBytes(bytes);
      key[0].set(row, row % 7 == 0 ? null : bytes);
      key[1].set(row, row % 5 == 0 ? null : random.nextLong());
    }

    for (int row = 0; row < Batch.ROWS_MAX; row++) {
      assertThat(KeyBits.hash(key, row))
          .isEqualTo(KeyBits.hash(KeyBits.hash(0, key[0].get(row)), key[1].get(row)));
    }
  }

  @Test
  void unusedSievesMakeRoomForOthers() {
    var room = new SieveRoom(1000);
    List<KeySieve> sieves =
        Stream.generate(() -> new KeySieve(List.of(), 0, room)).limit(5).toList();
    assertThat(Each.mapped(sieves, sieve -> room.take(sieve, 400)))
        .containsExactly(400L, 200L, 200L, 200L, 0L);

    assertThat(sieves.getFirst().bits()).isNull();
    room.sweep();

    assertThat(room.take(sieves.getLast(), 1202)).isZero();
    assertThat(room.take(sieves.getLast(), 1200)).isEqualTo(600);
  }
}
