package org.orrery.storage.chunk;

import static org.assertj.core.api.Assertions.assertThat;
import static org.orrery.storage.chunk.Tables.KEY;
import static org.orrery.storage.chunk.Tables.batch;

import java.lang.ref.WeakReference;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.orrery.base.seam.sim.SimFileStore;
import org.orrery.storage.chunk.Tables.Row;
import org.orrery.storage.chunk.key.KeyMatches;
import org.orrery.storage.chunk.key.KeyProbe;
import org.orrery.storage.hot.HotRows;

/** Rows leave the heap although their keys were probed, and the probe is not used again. */
class ProbedRowsTest {

  private static final Row ROW = new Row(1, "a", 1.0);

  private final ShardDouble shard = new ShardDouble(new SimFileStore(), new TreeMap<>());
  private final KeyProbe probe = new KeyProbe(shard.chunk, KEY);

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
