package org.orrery.sql.catalog.codec;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.orrery.base.fuzz.Draws;

/** Any record is read as it was written, and a damaged body is refused. */
class TaggedFormatTest {
  private static String name(Draws draws) {
    return draws.word("aä😀", 0, draws.oneIn(10) ? 80 : 2);
  }

  private static StoredRecord record(Draws draws, int depth) {
    var components = new LinkedHashMap<String, @Nullable Object>();
    for (String name : draws.list(0, 4, () -> name(draws))) {
      components.put(name, value(draws, depth));
    }
    return new StoredRecord(name(draws), components);
  }

  private static @Nullable Object value(Draws draws, int depth) {
    return switch (draws.between(0, depth == 0 ? 4 : 6)) {
      case 0 -> null;
      case 1 -> draws.oneIn(2);
      case 2 -> draws.anyLong();
      case 3 -> Double.longBitsToDouble(draws.anyLong());
      case 4 -> name(draws);
      case 5 -> draws.<@Nullable Object>list(0, 4, () -> value(draws, depth - 1));
      default -> record(draws, depth - 1);
    };
  }

  @Test
  void aRecordIsReadAsItWasWritten() {
    Draws.repeat(
        300,
        draws -> {
          StoredRecord record = record(draws, 3);

          assertThat(TaggedFormat.read(TaggedFormat.write(record))).isEqualTo(record);
        });
  }

  @Test
  void aBodyOfAnotherLengthIsRefused() {
    Draws.repeat(
        300,
        draws -> {
          byte[] body = TaggedFormat.write(record(draws, 3));
          byte[] other =
              Arrays.copyOf(
                  body, draws.oneIn(5) ? body.length + 1 : draws.between(1, body.length - 1));

          assertThatThrownBy(() -> TaggedFormat.read(other)).isInstanceOf(IOException.class);
        });
  }

  @Test
  void theBytesAreThoseOfTheLayout() {
    var record = new StoredRecord("t", Map.of("t", List.of(-65L, true, "t")));

    assertThat(HexFormat.ofDelimiter(" ").formatHex(TaggedFormat.write(record)))
        .isEqualTo("11 02 74 01 01 06 03 03 81 01 02 05 01");
  }
}
