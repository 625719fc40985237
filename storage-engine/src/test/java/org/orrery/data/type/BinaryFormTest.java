package org.orrery.data.type;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Objects;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.orrery.base.error.OrreryException;
import org.orrery.data.ByteSink;
import org.orrery.data.BytesVector;
import org.orrery.data.LongVector;
import org.orrery.data.Vector;
import org.orrery.data.form.FormatSettings;
import org.orrery.data.form.Typmods;
import org.orrery.data.number.FloatText;
import org.orrery.data.system.AclItem;

class BinaryFormTest {

  private static final FormatSettings SETTINGS = FormatSettings.DEFAULT;

  /** The bytes are what PostgreSQL 15's send functions give. */
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "int4|-2|fffffffe",
        "oid|4294967295|ffffffff",
        "float4|1.5|3fc00000",
        "bool|t|01",
        "numeric|12345.678|0003000100000003000109291a7c",
        "numeric|0.00|0000000000000002",
        "numeric|-0.0001|0001ffff400000040001",
        "numeric|NaN|00000000c0000000",
        "numeric|-Infinity|00000000f0000020",
        "interval|1 mon 2 days 00:00:03|00000000002dc6c00000000200000001",
        "timetz|12:00:00+02|0000000a0eebb000ffffe3e0",
        "date|2000-01-02|00000001",
        "date|infinity|7fffffff",
        "timestamp|2000-01-01 00:00:01|00000000000f4240",
        "timestamptz|-infinity|8000000000000000",
        "jsonb|{\"a\": 1}|017b2261223a20317d",
        "_int4|{1,NULL}|00000001000000010000001700000002000000010000000400000001ffffffff",
        "int2vector|1 2|00000001000000000000001500000002000000000000000200010000000200" + "02",
        "tid|(1,2)|000000010002",
        "uuid|a0eebc99-9c0b-4ef8-bb6d-6bb9bd380a11|a0eebc999c0b4ef8bb6d6bb9bd380a11",
      })
  void binaryFormsAreThoseOfPostgres(String typeName, String text, String hex) {
    SqlType type = Objects.requireNonNull(BuiltinTypes.byName(typeName));
    byte[] binary = toBinary(type, text);

    assertThat(HexFormat.of().formatHex(binary)).isEqualTo(hex);
    assertThat(toText(type, binary)).isEqualTo(text);
  }

  @Test
  void elementsAreFittedToTheModifier() {
    SqlType numerics = Objects.requireNonNull(BuiltinTypes.NUMERIC.array());
    SqlType texts = Objects.requireNonNull(BuiltinTypes.VARCHAR.array());

    assertThat(toText(numerics, toBinary(numerics, "{1.235,NULL}"), Typmods.numeric(5, 2)))
        .isEqualTo("{1.24,NULL}");
    assertThatThrownBy(() -> toText(texts, toBinary(texts, "{abc}"), Typmods.length(2)))
        .hasMessageContaining("too long");
  }

  @Test
  void elementTypesCountOnlyWhereAllDatabasesNumberThemAlike() {
    SqlType citexts = Objects.requireNonNull(BuiltinTypes.CITEXT.array());
    byte[] sent = toBinary(BuiltinTypes.TEXT_ARRAY, "{A}");
    assertThat(toText(citexts, sent)).isEqualTo("{A}");

    ByteBuffer.wrap(sent).putInt(8, 29_492);
    assertThat(toText(citexts, sent)).isEqualTo("{A}");
    assertThat(toText(BuiltinTypes.TEXT_ARRAY, sent)).isEqualTo("{A}");

    ByteBuffer.wrap(sent).putInt(8, BuiltinTypes.BYTEA.oid());
    assertThatThrownBy(() -> toText(BuiltinTypes.TEXT_ARRAY, sent))
        .hasMessageContaining("array element type 17");
  }

  @Test
  void aFieldOfAnotherTypeIsRefused() {
    byte[] sent = toBinary(rowOf(BuiltinTypes.INT4), "(1)");

    assertThat(toText(rowOf(BuiltinTypes.INT4), sent)).isEqualTo("(1)");
    assertThatThrownBy(() -> toText(rowOf(BuiltinTypes.FLOAT4), sent))
        .hasMessage(
            "binary data has type 23 (integer) instead of expected 700 (real) in record column 1");
  }

  @Test
  void aFieldOfAnotherTypeIsTakenIfItMeansTheSame() {
    SqlType row = rowOf(BuiltinTypes.VARCHAR);
    assertThat(toText(row, toBinary(rowOf(BuiltinTypes.TEXT), "(a)"))).isEqualTo("(a)");
    assertThat(toText(row, toBinary(rowOf(BuiltinTypes.INT4), "()"))).isEqualTo("()");

    byte[] untyped = toBinary(rowOf(BuiltinTypes.INT4), "(1)");
    ByteBuffer.wrap(untyped).putInt(4, 0);
    assertThat(toText(rowOf(BuiltinTypes.INT4), untyped)).isEqualTo("(1)");
  }

  @Test
  void sixBytesAreWidenedToAMacaddr8() {
    assertThat(toText(BuiltinTypes.MACADDR8, HexFormat.of().parseHex("f1f2f3f4f5f6")))
        .isEqualTo("f1:f2:f3:ff:fe:f4:f5:f6");
  }

  @Test
  void anArrayHoldsATimeWithAFarOffsetThatNoClientMaySend() {
    SqlType type = BuiltinTypes.TIMETZ_ARRAY;
    byte[] times = toBinary(type, "{\"05:00 UTC+30\"}");
    var field = new BytesVector(1);
    var text = new ByteSink(8);

    type.codec().readStored(times, 0, times.length, field, 0);
    type.codec().formatText(field, 0, SETTINGS, text);

    assertThat(text.toString()).isEqualTo("{05:00:00-30}");
    assertThatThrownBy(() -> toText(type, times)).hasMessage("time zone displacement out of range");
  }

  @ParameterizedTest
  @CsvSource({
    "tsvector, 00000001000000, 22P03",
    "tsvector, 00000001610000010000, 22P03",
    "tsquery, 0000000101000000, 22P03",
    "tsquery, 00000001010000ff00, 22021",
    "tsquery, 000000030204400101000061000100006200, 22P03",
    "cidr, 021801040a000001, 22P03",
    "mintimes, 00000000000000018100000000000000, 22008",
    "minbyints, 000000000000000100000000000000010000000000000001ff, 22021",
  })
  void aValueWhoseTextIsRefusedMayNotBeSentButStaysReadable(String name, String hex, String state) {
    SqlType type = Objects.requireNonNull(BuiltinTypes.byName(name));
    byte[] bytes = HexFormat.of().parseHex(hex);
    var stored = new BytesVector(1);

    type.codec().readStored(bytes, 0, bytes.length, stored, 0);

    assertThat(stored.getBytes(0)).isNotEmpty();
    assertThatThrownBy(() -> toText(type, bytes))
        .isInstanceOfSatisfying(
            OrreryException.class, e -> assertThat(e.state().code()).isEqualTo(state));
  }

  @Test
  void theLastTimesAreReadInEveryZone() {
    SqlType type = BuiltinTypes.TIMESTAMPTZ;

    assertThat(toText(type, toBinary(type, "294247-01-10 13:00:54.775806+09")))
        .isEqualTo("294247-01-10 04:00:54.775806+00");
    assertThat(toText(type, toBinary(type, "294247-01-10 02:00")))
        .isEqualTo("294247-01-10 02:00:00+00");
    assertThatThrownBy(() -> toBinary(type, "294247-01-10 13:00:55+09"))
        .hasMessageStartingWith("timestamp out of range");
  }

  @Test
  void aGrantOptionIsShownOnlyWithItsPrivilege() {
    byte[] item = new AclItem(0, 10, 0b01, 0b11).bytes();

    assertThat(toText(BuiltinTypes.ACLITEM, item)).isEqualTo("=a*/10");
  }

  private static SqlType rowOf(SqlType field) {
    return DefinedTypes.composite(
        20_000, "r", List.of(SqlType.Attribute.of(1, "a", field, Typmods.NONE)), 20_001, "_r");
  }

  private static byte[] toBinary(SqlType type, String text) {
    Vector vector = Vector.allocate(type.kind(), 1);
    byte[] utf8 = text.getBytes(StandardCharsets.UTF_8);
    type.codec().parseText(utf8, 0, utf8.length, Typmods.NONE, SETTINGS, vector, 0);
    var sink = new ByteSink(8);
    type.codec().formatBinary(vector, 0, sink);
    return sink.toByteArray();
  }

  private static String toText(SqlType type, byte[] binary) {
    return toText(type, binary, Typmods.NONE);
  }

  private static String toText(SqlType type, byte[] binary, int typmod) {
    Vector vector = Vector.allocate(type.kind(), 1);
    type.codec().parseBinary(binary, 0, binary.length, typmod, vector, 0);
    var sink = new ByteSink(8);
    type.codec().formatText(vector, 0, SETTINGS, sink);
    return sink.toString();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "(1,4),(3,2)|(3,4),(1,2)",
        "(1,NaN),(2,3)|(2,NaN),(1,3)",
        "(NaN,1),(2,3)|(NaN,3),(2,1)",
        "(-0,0),(0,-0)|(-0,0),(0,-0)",
      })
  void aBoxBeginsWithItsUpperRightCorner(String corners, String expected) {
    assertThat(toText(GeometricTypes.BOX, toBinary(GeometricTypes.BOX, corners)))
        .isEqualTo(expected);

    byte[] asSent = toBinary(GeometricTypes.LSEG, corners);
    assertThat(toText(GeometricTypes.BOX, asSent)).isEqualTo(expected);
  }

  @Test
  void shapesThatAreNoneAreRefused() {
    assertThatThrownBy(() -> toText(GeometricTypes.LINE, new byte[24]))
        .hasMessage("invalid line specification: A and B cannot both be zero");
    byte[] point = toBinary(GeometricTypes.LSEG, "(0,0),(-1,0)");
    assertThatThrownBy(() -> toText(GeometricTypes.CIRCLE, Arrays.copyOf(point, 24)))
        .hasMessage("invalid radius in external \"circle\" value");
  }

  @Test
  void weightsThatThereAreNotAreRefused() {
    SqlType type = Objects.requireNonNull(BuiltinTypes.byName("tsquery"));
    byte[] query = toBinary(type, "word:A");
    query[5] = 0x18;

    assertThatThrownBy(() -> toText(type, query))
        .hasMessage("invalid tsquery: invalid weight bitmap");
  }

  @Test
  void binaryValuesOfAWrongLengthAreRefused() {
    assertThatThrownBy(() -> toText(BuiltinTypes.INT4, new byte[3]))
        .isInstanceOf(OrreryException.class)
        .hasMessage("insufficient data left in message");
    assertThatThrownBy(() -> toText(BuiltinTypes.INT4, new byte[5]))
        .isInstanceOf(OrreryException.class)
        .hasMessage("incorrect binary data format");
    assertThatThrownBy(() -> toText(BuiltinTypes.TEXT, new byte[] {'a', (byte) 0xc3}))
        .isInstanceOf(OrreryException.class)
        .hasMessage("invalid byte sequence for encoding \"UTF8\": 0xc3");
  }

  @Test
  void randomValuesSurviveTextAndBinary() {
    var random = new SplittableRandom(42);
    for (int i = 0; i < 5_000; i++) {
      roundTrip(BuiltinTypes.INT8, Long.toString(random.nextLong()));
      roundTripDouble(Double.longBitsToDouble(random.nextLong()));
      roundTripDouble(random.nextInt(2_000_000) / 100.0);
      roundTripFloat(Float.intBitsToFloat(random.nextInt()));
      String numeric = random.nextLong() + "." + random.nextLong(Long.MAX_VALUE);
      roundTrip(BuiltinTypes.NUMERIC, numeric);
    }
  }

  private static void roundTrip(SqlType type, String text) {
    assertThat(toText(type, toBinary(type, text))).isEqualTo(text);
  }

  private static void roundTripDouble(double value) {
    var sink = new ByteSink(32);
    FloatText.writeDouble(value, 1, sink);
    String text = sink.toString();

    assertThat(Double.parseDouble(text)).isEqualTo((Double) value);
    roundTrip(BuiltinTypes.FLOAT8, text);
  }

  private static void roundTripFloat(float value) {
    var sink = new ByteSink(32);
    FloatText.writeFloat(value, 1, sink);
    String text = sink.toString();

    assertThat(Float.parseFloat(text)).isEqualTo((Float) value);
    roundTrip(BuiltinTypes.FLOAT4, text);
  }

  @Test
  void arraysAndRecordsAreBuiltFromVectors() {
    var numbers = new LongVector(new long[] {1, 2, 3});
    numbers.setNull(1);
    var target = new BytesVector(2);
    ArrayValue.of(BuiltinTypes.INT4, numbers, 3).store(target, 0);
    var words = new BytesVector(1);
    words.setString(0, "a \"b");
    var sink = new ByteSink(16);
    RecordValue.write(
        List.of(BuiltinTypes.INT4, BuiltinTypes.TEXT), List.of(numbers, words), 0, sink);

    assertThat(toText(BuiltinTypes.INT4_ARRAY, target.getBytes(0))).isEqualTo("{1,NULL,3}");
    assertThat(toText(BuiltinTypes.RECORD, sink.toByteArray())).isEqualTo("(1,\"a \"\"b\")");
  }
}
