package org.orrery.data.system;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Objects;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.orrery.base.fuzz.Draws;

/** A snapshot that has been through its text sees the transactions that had ended. */
class TransactionSnapshotTest {
  @Test
  void onlyOpenAndLaterTransactionsAreUnseen() {
    Draws.repeat(
        200,
        draws -> {
          long min = draws.between(1, 20);
          long max = min + draws.between(0, 20);
          List<Long> open = LongStream.range(min, max).filter(_ -> draws.oneIn(3)).boxed().toList();
          String text =
              min + ":" + max + ":" + open.stream().map(String::valueOf).collect(joining(","));

          TransactionSnapshot snapshot = Objects.requireNonNull(TransactionSnapshot.parse(text));

          assertThat(snapshot).hasToString(text);
          for (long number = 1; number <= max + 1; number++) {
            assertThat(snapshot.sees(number)).isEqualTo(number < max && !open.contains(number));
          }
        });
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "1:2", "0:2:", "3:2:", "2:5:1", "2:5:5", "2:5:4,3", "2:5:x"})
  void numbersOutOfOrderAndOtherTextsAreRefused(String text) {
    assertThat(TransactionSnapshot.parse(text)).isNull();
  }
}
