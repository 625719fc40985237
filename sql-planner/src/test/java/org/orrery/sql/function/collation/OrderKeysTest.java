package org.orrery.sql.function.collation;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.HexFormat;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.orrery.data.ByteSink;
import org.orrery.data.Vector;
import org.orrery.sql.function.Operand;

/** Indexes keep these bytes in files: with other ones they would miss rows. */
class OrderKeysTest {

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          _int4     | {1,NULL}           | 01 8000000000000001 02 00 01 00000002 80000001
          _int4     | {}                 | 00 00
          _text     | {a}                | 01 6100 00 01 00000001 80000001
          _bytea    | {"\\\\x0001"}      | 01 0100 0101 00 00 01 00000001 80000001
          _float8   | {-0}               | 01 8000000000000000 00 01 00000001 80000001
          _float8   | {1}                | 01 bff0000000000000 00 01 00000001 80000001
          int4range | [1,3)              | 02 8000000000000001 00 02 8000000000000003 00 00
          int4range | (,)                | 01 03 00
          int4range | empty              | 00
          numrange  | (-Infinity,1.50]   | 02 00 01 02 01 02 80000001 3135 00 01 00
          _numeric  | {NaN,0.0}          | 01 03 01 01 01 00 01 00000002 80000001
          timetz    | 00:00:01+00:00:01  | 8000000000000000 7fffffff
          pg_lsn    | 80000000/1         | 8000000000000001
          jsonb     | {"a": -1.50}       | 05 00000001 6100 02 00 7ffffffe ceca ff
          jsonb     | [true, null, "b"]  | 04 00000003 03 01 00 01 6200
          """)
  void keysKeepTheirBytes(String type, String literal, String expected) {
    Operand value = Operand.of(type, literal);
    var key = new ByteSink(64);

    OrderKeys.write(value.type(), Vector.of(value.type().kind(), value.value()), 0, key);

    assertThat(HexFormat.of().formatHex(key.toByteArray())).isEqualTo(expected.replace(" ", ""));
  }
}
