package org.orrery.data.type;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.orrery.data.ByteSink;
import org.orrery.data.BytesVector;
import org.orrery.data.form.FormatSettings;
import org.orrery.data.system.AclItem;

/** A value that a type has taken can be read again. */
class RareValuesTest {

  private static BytesVector parsed(SqlType type, String text) {
    byte[] bytes = text.getBytes(UTF_8);
    var value = new BytesVector(1);
    type.codec().parseText(bytes, 0, bytes.length, -1, FormatSettings.DEFAULT, value, 0);
    return value;
  }

  private static String text(SqlType type, BytesVector value) {
    var sink = new ByteSink(16);
    type.codec().formatText(value, 0, FormatSettings.DEFAULT, sink);
    return new String(sink.toByteArray(), UTF_8);
  }

  @ParameterizedTest
  @ValueSource(strings = {"\"\\x00\"", "$.a\\x00", "\"\\u{0}\""})
  void aPathHasNoZeroCharacter(String path) {
    assertThatThrownBy(() -> parsed(BuiltinTypes.JSONPATH, path))
        .hasMessage("unsupported Unicode escape sequence");
  }

  @Test
  void anArrayHoldsATimeWithAFarOffsetThatNoClientMaySend() {
    SqlType type = BuiltinTypes.TIMETZ_ARRAY;
    BytesVector times = parsed(type, "{\"05:00 UTC+30\"}");
    var sent = new ByteSink(16);
    times.writeTo(0, sent);

    var field = new BytesVector(1);
    RecordValue.readStored(type, sent.array(), 0, sent.length(), field, 0);

    assertThat(text(type, field)).isEqualTo("{05:00:00-30}");
    assertThatThrownBy(() -> type.codec().parseBinary(sent.array(), 0, sent.length(), -1, field, 0))
        .hasMessage("time zone displacement out of range");
  }

  @Test
  void aGrantOptionIsShownOnlyWithItsPrivilege() {
    var item = new BytesVector(1);
    item.set(0, new AclItem(0, 10, 0b01, 0b11).bytes());

    assertThat(text(BuiltinTypes.ACLITEM, item)).isEqualTo("=a*/10");
  }
}
