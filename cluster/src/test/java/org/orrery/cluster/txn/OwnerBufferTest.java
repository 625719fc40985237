package org.orrery.cluster.txn;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.orrery.cluster.owner.OwnerWrite;
import org.orrery.cluster.placement.ChunkPlace;
import org.orrery.data.Batch;
import org.orrery.data.PhysicalKind;
import org.orrery.data.Vector;
import org.orrery.storage.api.ChunkInfo;
import org.orrery.storage.api.schema.ColumnSchema;
import org.orrery.storage.api.schema.TableSchema;
import org.orrery.storage.api.schema.UniqueKey;

class OwnerBufferTest {

  private static final int BATCHES = 100;

  /** The writes that a load of ascending numbers makes; they take almost no bytes. */
  private static List<OwnerWrite> load(List<UniqueKey> keys) {
    var column = new ColumnSchema(1, "id", PhysicalKind.LONG, true, null);
    var schema =
        new TableSchema(1, 1, 1, "public", "t", List.of(column), keys, null, List.of(), List.of());
    var place = new ChunkPlace(new ChunkInfo(1, 1, 0, 1, 0), 1, List.of());
    var buffer = new OwnerBuffer(place, schema, false, new WriterPool());
    List<OwnerWrite> writes = new ArrayList<>();
    for (long batch = 0; batch < BATCHES; batch++) {
      Vector ids = Vector.allocate(PhysicalKind.LONG, Batch.ROWS_MAX);
      for (int row = 0; row < Batch.ROWS_MAX; row++) {
        ids.set(row, batch * Batch.ROWS_MAX + row);
      }
      buffer.add(new Batch(new Vector[] {ids}, Batch.ROWS_MAX), writes::add);
    }
    writes.add(buffer.take());
    return writes;
  }

  @Test
  void aShardGetsFewKeysToCheckAtATime() {
    List<OwnerWrite> writes = load(List.of(new UniqueKey(2, "t_pkey", List.of(1), false)));

    assertThat(writes).hasSize(10).allMatch(write -> write.rowCount() == 10 * Batch.ROWS_MAX);
    assertThat(WriteBuffers.weight(writes.subList(0, 4))).isGreaterThan(WriteBuffers.WINDOW_BYTES);
  }

  @Test
  void rowsWithoutKeysFillAnEntry() {
    assertThat(load(List.of())).hasSize(1);
  }
}
