package org.orrery.data.type;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.orrery.base.error.OrreryException;
import org.orrery.base.fuzz.Fuzzer;
import org.orrery.data.ByteSink;
import org.orrery.data.BytesVector;
import org.orrery.data.Vector;
import org.orrery.data.form.FormatSettings;

/** Damaged texts and binary forms of every type. */
class ValueFuzzTest {

  private static final int SEEDS_PER_TYPE = 3;
  private static final int SUMMARY_NUMBERS_MAX = 20;

  /** Each type takes the first few that it reads, so those that many types read come last. */
  private static final List<String> TEXTS =
      List.of(
          "2024-02-29 13:00:01.5+02",
          "1 year 2 mons -3 days 04:05:06.7",
          "{\"a\": [1, 2.50, null]}",
          "$.a[1 to last] ? (@ like_regex \"b\" flag \"i\" && exists(@.c))",
          "<a b=\"1\">c&amp;<d/></a>",
          "\"a\"=>\"1\", b=>NULL",
          "'a':1A,3 'b c':2",
          "a:*AB & !(b <2> c | d)",
          "a.*{1,2}.b|c@",
          "a & !(b* | c)",
          "1 & !(2 | 3)",
          "a.b.c",
          "\\xdeadbeef",
          "00000000-0000-0000-0000-000000000001",
          "192.168.0.0/24",
          "::1",
          "08:00:2b:01:02:03",
          "16/B374D848",
          "10:20:12,15",
          "=r*w/10",
          "[1,5)",
          "{[1,3),[5,)}",
          "[2024-01-01,2024-03-01)",
          "{[2024-01-01,2024-03-01)}",
          "(1,2)",
          "(1,2),(3,4)",
          "((0,0),(1,1),(2,0))",
          "<(1,2),3>",
          "{1,2,3}",
          "(version:1,first:(ts:\"2024-01-01\",val:1),last:(ts:\"2024-01-02\",val:2),"
              + "weighted_sum:3,method:LOCF)",
          "BC 0044-03-15",
          "2024-01-01 1200lz-08",
          "J.7",
          "infinity",
          "-12",
          "1.50e-3",
          "NaN",
          "1 2",
          "101",
          "t");

  @Test
  void whatATypeReadsComesBackAndWhatItRefusesHasAState() {
    List<byte[]> seeds = new ArrayList<>();
    for (int type = 0; type < ValueFuzz.TYPES.size(); type++) {
      for (Vector value : values(ValueFuzz.TYPES.get(type))) {
        seeds.addAll(inputs(type, value));
      }
    }

    Fuzzer.run(ValueFuzz.class, seeds);
  }

  @Test
  void everyTypeThatTakesValuesHasASeed() {
    assertThat(ValueFuzz.TYPES)
        .filteredOn(type -> values(type).isEmpty())
        .allMatch(type -> scalar(type).codec() instanceof OpaqueCodec);
  }

  private static SqlType scalar(SqlType type) {
    return type.codec() instanceof ArrayCodec && type.element() != null ? type.element() : type;
  }

  /** Some valid values; arrays have one element and a NULL. */
  private static List<Vector> values(SqlType type) {
    SqlType scalar = scalar(type);
    if (scalar != type) {
      return values(scalar).stream().map(element -> arrayOf(scalar, element)).toList();
    }
    Stream<Vector> values =
        type.codec() instanceof SummaryCodec
            ? IntStream.rangeClosed(0, SUMMARY_NUMBERS_MAX)
                .boxed()
                .flatMap(count -> read(type, new byte[Long.BYTES * count], false))
            : TEXTS.stream().flatMap(text -> read(type, text.getBytes(UTF_8), true));
    return values.limit(SEEDS_PER_TYPE).toList();
  }

  /** The value, or none if the type refuses it. */
  private static Stream<Vector> read(SqlType type, byte[] bytes, boolean isText) {
    try {
      return Stream.of(ValueFuzz.read(type, bytes, isText));
    } catch (OrreryException refused) {
      return Stream.empty();
    }
  }

  private static Vector arrayOf(SqlType type, Vector element) {
    Vector elements = Vector.allocate(type.kind(), 2);
    elements.set(0, element.get(0));
    elements.setNull(1);
    var array = new BytesVector(1);
    new ArrayValue(type, new int[] {2}, new int[] {1}, elements).store(array, 0);
    return array;
  }

  /** A value in both forms, as {@link ValueFuzz} takes it. */
  private static List<byte[]> inputs(int index, Vector value) {
    SqlType type = ValueFuzz.TYPES.get(index);
    var text = new ByteSink(16);
    text.writeShort(index << 8);
    type.codec().formatText(value, 0, FormatSettings.DEFAULT, text);
    var binary = new ByteSink(16);
    binary.writeShort(index << 8 | 1);
    type.codec().formatBinary(value, 0, binary);
    return List.of(text.toByteArray(), binary.toByteArray());
  }
}
