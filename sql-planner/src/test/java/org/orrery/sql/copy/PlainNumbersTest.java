package org.orrery.sql.copy;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.orrery.data.form.FormatSettings;
import org.orrery.data.type.BuiltinTypes;
import org.orrery.data.type.SqlType;

class PlainNumbersTest {

  private static final String ALPHABET = "00112233445566778899..-+e ";

  @Test
  void aValueThatIsReadInPassingIsTheCodecs() {
    var random = new Random(3);
    for (SqlType type :
        List.of(
            BuiltinTypes.INT2,
            BuiltinTypes.INT4,
            BuiltinTypes.INT8,
            BuiltinTypes.FLOAT4,
            BuiltinTypes.FLOAT8)) {
      var column = new CopyColumn("c", type, -1, FormatSettings.DEFAULT);
      int taken = 0;
      for (int round = 0; round < 20_000; round++) {
        byte[] text = text(random);
        if (column.readPlain(text, 0, text.length, 0) == text.length) {
          column.parse(text, 0, text.length, true, 1);
          assertThat(column.vector().get(0))
              .as(new String(text, US_ASCII))
              .isEqualTo(column.vector().get(1));
          taken++;
        }
      }
      assertThat(taken).isGreaterThan(1_000);
    }
  }

  private static byte[] text(Random random) {
    var text = new byte[1 + random.nextInt(22)];
    int choices = random.nextBoolean() ? 20 : ALPHABET.length();
    for (int i = 0; i < text.length; i++) {
      text[i] = (byte) ALPHABET.charAt(random.nextInt(choices));
    }
    text[0] = random.nextInt(4) == 0 ? (byte) '-' : text[0];
    return text;
  }
}
