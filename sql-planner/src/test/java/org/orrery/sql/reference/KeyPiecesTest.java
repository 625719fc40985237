package org.orrery.sql.reference;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.concurrent.CancellationException;
import org.junit.jupiter.api.Test;
import org.orrery.data.Batch;
import org.orrery.data.LongVector;
import org.orrery.data.Vector;
import org.orrery.data.type.BuiltinTypes;
import org.orrery.sql.exec.rows.RowStore;

/** The search for keys that take the former values of keys in later pieces. */
class KeyPiecesTest {

  private static final int COUNT = 3 * Batch.ROWS_MAX + 1;

  /** The numbers from {@code from} to before {@code to}. */
  static RowStore keys(long from, long to) {
    var keys = new RowStore(List.of(BuiltinTypes.INT8));
    for (long key = from; key < to; key++) {
      int _ = keys.appendRow(new Vector[] {new LongVector(new long[] {key})}, 0);
    }
    return keys;
  }

  private static boolean areChained(long step, Runnable checkCancelled) {
    return KeyPieces.arePiecesChained(
        keys(0, COUNT), keys(step, COUNT + step), Batch.ROWS_MAX, checkCancelled);
  }

  @Test
  void onlyValuesOfLaterPiecesCount() {
    assertThat(areChained(1, () -> {})).isTrue();
    assertThat(areChained(COUNT - 1, () -> {})).isTrue();
    assertThat(areChained(COUNT, () -> {})).isFalse();
    assertThat(areChained(-1, () -> {})).isFalse();
  }

  @Test
  void aCancelEndsTheSearch() {
    Runnable cancelled =
        () -> {
          throw new CancellationException();
        };
    assertThatThrownBy(() -> areChained(COUNT, cancelled))
        .isInstanceOf(CancellationException.class);
  }
}
