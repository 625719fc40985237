package org.orrery.sql.exec.group;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.orrery.data.Batch;
import org.orrery.data.Vector;
import org.orrery.data.type.BuiltinTypes;
import org.orrery.data.type.SqlType;
import org.orrery.sql.exec.rows.RowStore;
import org.orrery.sql.exec.rows.VectorCopy;

/** Only groups whose time occurs in several parts are looked up. */
class SharedKeysTest {
  private static final List<SqlType> TYPES = List.of(BuiltinTypes.INT4, BuiltinTypes.TIMESTAMPTZ);

  /** Some devices for each time; a negative time stands for NULL. */
  private static RowStore part(int devices, int... times) {
    var keys = new RowStore(TYPES);
    for (int time : times) {
      for (long device = 0; device < devices; device++) {
        Vector[] key = VectorCopy.allocate(TYPES, 1);
        key[0].set(0, device);
        key[1].set(0, time < 0 ? null : (Object) (long) time);
        keys.append(new Batch(key, 1));
      }
    }
    return keys;
  }

  private static List<@Nullable Object> times(SharedKeys shared, RowStore part, boolean areShared) {
    var times = new ArrayList<@Nullable Object>();
    RowStore.Reader pages = part.reader();
    for (Batch page = pages.next(); page != null; page = pages.next()) {
      shared.select(page, areShared);
      for (int i = 0; i < page.size(); i++) {
        times.add(page.column(1).get(page.position(i)));
      }
    }
    return times;
  }

  @Test
  void timesOfSeveralPartsAreShared() {
    RowStore middle = part(300, 3, 4, -1, 5, 6);

    SharedKeys shared =
        Objects.requireNonNull(
            SharedKeys.of(List.of(part(300, 0, 1, 3), middle, part(300, 6, -1, 7, 3))));

    assertThat(times(shared, middle, true)).hasSize(900).containsOnly(3L, null, 6L);
    assertThat(times(shared, middle, false)).hasSize(600).containsOnly(4L, 5L);
  }

  @Test
  void timesWithFewGroupsAreNotWorthIt() {
    RowStore part = part(2, IntStream.range(0, 2_000).toArray());

    assertThat(SharedKeys.of(List.of(part, part(2, 5_000)))).isNull();
  }
}
