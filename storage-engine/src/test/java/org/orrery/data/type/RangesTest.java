package org.orrery.data.type;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;
import org.orrery.data.BytesVector;
import org.orrery.data.form.FormatSettings;

/** Sets of ranges against sets of bits. */
class RangesTest {

  private static final int VALUES = 24;

  private final SplittableRandom random = new SplittableRandom(31);

  /** Random ranges with all sorts of bounds, whose values are set in {@code model}. */
  private List<RangeValue> ranges(BitSet model) {
    var ranges = new ArrayList<RangeValue>();
    for (int i = random.nextInt(4); i > 0; i--) {
      int lower = random.nextInt(VALUES - 6);
      int upper = lower + 1 + random.nextInt(5);
      boolean hasLower = random.nextBoolean();
      boolean hasUpper = random.nextBoolean();
      ranges.add(
          RangeValue.of(BuiltinTypes.INT8RANGE, (long) lower, hasLower, (long) upper, hasUpper));
      model.set(hasLower ? lower : lower + 1, hasUpper ? upper + 1 : upper);
    }
    return Ranges.apart(ranges);
  }

  private static void assertHolds(List<RangeValue> ranges, BitSet model) {
    int runs = 0;
    for (int value = 0; value < VALUES; value++) {
      assertThat(Ranges.contains(ranges, (long) value, BuiltinTypes.INT8))
          .isEqualTo(model.get(value));
      runs += model.get(value) && !model.get(value + 1) ? 1 : 0;
    }
    assertThat(ranges).hasSize(runs);
  }

  @Test
  void operationsAgreeWithSetsOfValues() {
    for (int round = 0; round < 1000; round++) {
      var left = new BitSet();
      var right = new BitSet();
      List<RangeValue> a = ranges(left);
      List<RangeValue> b = ranges(right);
      var both = (BitSet) left.clone();
      both.and(right);
      var onlyLeft = (BitSet) left.clone();
      onlyLeft.andNot(right);

      assertHolds(a, left);
      assertHolds(Ranges.intersection(a, b), both);
      assertHolds(Ranges.difference(a, b), onlyLeft);
      assertThat(Ranges.overlap(a, b)).isEqualTo(!both.isEmpty());
      assertThat(Ranges.contains(b, a)).isEqualTo(onlyLeft.isEmpty());
      assertThat(Ranges.isBefore(a, b))
          .isEqualTo(!left.isEmpty() && left.length() <= right.nextSetBit(0));
      assertThat(Ranges.compare(a, b) == 0).isEqualTo(left.equals(right));
    }
  }

  @Test
  void boundsInSignedOrderAreReadIfStoredAndRefusedIfSent() {
    byte[] bytes = {2, 0, 0, 0, 8, -1, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 8, 0, 0, 0, 0, 0, 0, 0, 5};
    SqlType subtype = BuiltinTypes.MACADDR8;

    assertThat(RangeValue.read(subtype, bytes, 0, bytes.length, false).upper().value())
        .isEqualTo(5L);
    assertThatThrownBy(() -> RangeValue.read(subtype, bytes, 0, bytes.length, true))
        .hasMessageStartingWith("range lower bound must be");
  }

  @Test
  void boundsInSignedOrderAreReadFromAFieldAndFromAStoredConstant() {
    SqlType range = DefinedTypes.range(20_000, "lsns", BuiltinTypes.PG_LSN, 20_001, "_lsns");
    byte[] text = "[FFFFFFFF/0,0/5)".getBytes(StandardCharsets.UTF_8);
    var value = new BytesVector(1);
    value.setBytes(0, text, 0, text.length);
    var record = new RecordValue(List.of(BuiltinTypes.TEXT), List.of(), List.of(value), List.of());

    assertThat(RangeValue.read(BuiltinTypes.PG_LSN, record.field(0, range), 0).upper().value())
        .isEqualTo(5L);
    range.codec().parseText(text, 0, text.length, -1, FormatSettings.STORED, value, 0);
    assertThat(RangeValue.read(BuiltinTypes.PG_LSN, value, 0).upper().value()).isEqualTo(5L);
    assertThatThrownBy(
            () ->
                range.codec().parseText(text, 0, text.length, -1, FormatSettings.DEFAULT, value, 0))
        .hasMessageStartingWith("range lower bound must be");
  }

  @Test
  void aSentRangeOfNetworksWithHostBitsIsRefused() {
    byte[] sent = {0x12, 0, 0, 0, 8, 2, 8, 1, 4, 10, 0, 0, 1};
    var codec = new RangeCodec(BuiltinTypes.CIDR, false, false);

    assertThatThrownBy(() -> codec.parseBinary(sent, 0, sent.length, -1, new BytesVector(1), 0))
        .hasMessage("invalid external \"cidr\" value");
  }
}
