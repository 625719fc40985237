package org.orrery.storage.chunk;

import static org.assertj.core.api.Assertions.assertThat;
import static org.orrery.storage.chunk.Tables.KEY;
import static org.orrery.storage.chunk.Tables.batch;

import java.lang.ref.WeakReference;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.orrery.base.seam.sim.SimFileStore;
import org.orrery.storage.chunk.Tables.Row;
import org.orrery.storage.chunk.key.KeyMatches;
import org.orrery.storage.chunk.key.KeyProbe;
import org.orrery.storage.chunk.row.RowIds;
import org.orrery.storage.hot.HotRows;

/** Rows leave the heap although their keys were probed, and the probe is not used again. */
class ProbedRowsTest {

  private static final Row ROW = new Row(1, "a", 1.0);

  private final ShardDouble shard = new ShardDouble(new SimFileStore(), new TreeMap<>());
  private final KeyProbe probe = new KeyProbe(shard.chunk, KEY, false);

  private KeyMatches.Kind probed() {
    return probe.probe(batch(ROW), 8).kind(0);
  }

  @Test
  void sealedRowsAreLetGo() {
    shard.apply((chunk, index) -> chunk.applyAppend(index, 10, batch(ROW)));
    var rows = new WeakReference<HotRows>(shard.chunk.version().hot()[0].rows());
    assertThat(probed()).isEqualTo(KeyMatches.Kind.COMMITTED);

    shard.seal(1);
    System.gc();

    assertThat(rows.refersTo(null)).isTrue();
    assertThat(probed()).isEqualTo(KeyMatches.Kind.COMMITTED);
  }

  /** Looking at all former rows each time would take minutes. */
  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  @Timeout(value = 20, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
  void aKeyThatIsWrittenAgainAndAgainDoesNotCostItsFormerRows(boolean isUndone) {
    long index = 0;
    for (int row = 0; row < 60_000; row++) {
      assertThat(probe.probe(batch(ROW), 7).kind(0)).isEqualTo(KeyMatches.Kind.NONE);
      shard.chunk.applyStage(++index, 7, 1, batch(ROW));
      long at = ++index;
      long[] ids = {RowIds.staged(row)};
      shard.chunk.applyToStaged(
          7, staged -> isUndone ? staged.hide(1, at) : staged.withDeletes(1, at, ids));
    }
  }

  @Test
  void aKeyThatIsYoungerThanItsRowsFindsTheOlderOfTwo() {
    shard.chunk.applyStage(1, 7, 0, batch(ROW));
    shard.chunk.applyStage(2, 7, 0, batch(ROW));
    shard.chunk.applyToStaged(7, staged -> staged.withDeletes(0, 3, new long[] {RowIds.staged(1)}));

    assertThat(probe.probe(batch(ROW), 7).kind(0)).isEqualTo(KeyMatches.Kind.OWN);
  }

  @Test
  void rowsThatAreRolledBackAreLetGo() {
    shard.chunk.applyStage(1, 7, 0, batch(ROW));
    var rows = new WeakReference<HotRows>(shard.chunk.version().staged()[0].parts()[0].rows());
    assertThat(probed()).isEqualTo(KeyMatches.Kind.INTENT);

    shard.chunk.applyAbort(2, 7);
    System.gc();

    assertThat(rows.refersTo(null)).isTrue();
    assertThat(probed()).isEqualTo(KeyMatches.Kind.NONE);
  }
}
