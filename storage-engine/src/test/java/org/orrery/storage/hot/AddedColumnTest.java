package org.orrery.storage.hot;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.orrery.data.Interval;
import org.orrery.data.PhysicalKind;
import org.orrery.data.Vector;
import org.orrery.storage.api.schema.ColumnSchema;

class AddedColumnTest {

  static List<Object[]> values() {
    return List.of(
        new Object[] {PhysicalKind.LONG, 7L, null},
        new Object[] {PhysicalKind.LONG, null, 8L},
        new Object[] {PhysicalKind.DOUBLE, -0.0, 0.0},
        new Object[] {PhysicalKind.INTERVAL, new Interval(1, 2, 3), new Interval(3, 2, 1)},
        new Object[] {PhysicalKind.BYTES, null, new byte[] {1}},
        new Object[] {PhysicalKind.BYTES, new byte[] {1, 2}, new byte[LargeValues.BYTES_MIN]},
        new Object[] {PhysicalKind.BYTES, new byte[LargeValues.BYTES_MIN], null});
  }

  @ParameterizedTest
  @MethodSource("values")
  void olderRowsHaveTheMissingValue(PhysicalKind kind, Object missing, Object own) {
    var column = new AddedColumn(new ColumnSchema(2, "added", kind, false, missing), 1000);
    assertThat(column.appendOlder(1000, 500)).isTrue();
    column.append(1500, Vector.repeated(kind, own, 1000), null, 0, 1000);
    assertThat(column.appendOlder(2500, 1)).isFalse();

    Object[] expected = new Object[2500];
    Arrays.setAll(expected, row -> row < 1500 ? missing : own);
    var found = new ArrayList<@Nullable Object>();
    Vector block = Vector.allocate(kind, 1024);
    for (int row = 0; row < expected.length; row++) {
      if (row % 1024 == 0) {
        column.read(row, Math.min(1024, expected.length - row), block);
      }
      found.add(block.get(row % 1024));
      assertThat(column.isNull(row)).isEqualTo(expected[row] == null);
    }
    assertThat(Arrays.deepEquals(found.toArray(), expected)).isTrue();
  }
}
