package org.orrery.sql.copy;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.orrery.data.ByteSink;

class StopBytesTest {
  @Test
  void theFirstStopIsFoundAtAnyPlaceOfAnArray() {
    var random = new Random(Long.getLong("orrery.seed", 11));
    for (int round = 0; round < 50_000; round++) {
      var data = new byte[random.nextInt(40)];
      for (int i = 0; i < data.length; i++) {
        data[i] = (byte) random.nextInt(random.nextInt(8) == 0 ? 256 : 128);
      }
      List<Integer> chosen = random.ints(3, 1, 128).boxed().toList();
      int from = random.nextInt(data.length + 1);
      int end = random.nextInt(from, data.length + 1);
      boolean isAscii = random.nextBoolean();
      int expected =
          IntStream.range(from, end)
              .filter(
                  at ->
                      data[at] < 0
                          ? isAscii
                          : (data[at] <= '\r' || chosen.contains((int) data[at])))
              .findFirst()
              .orElse(end);
      var stops = new StopBytes(chosen.get(0), chosen.get(1), chosen.get(2));
      var copied = new ByteSink(1);
      assertThat(stops.next(data, from, end, isAscii)).isEqualTo(expected);
      assertThat(stops.copy(data, from, end, isAscii, copied)).isEqualTo(expected);
      assertThat(copied.toByteArray()).isEqualTo(Arrays.copyOfRange(data, from, expected));
    }
  }
}
