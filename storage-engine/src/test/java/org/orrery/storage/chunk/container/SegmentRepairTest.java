package org.orrery.storage.chunk.container;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.orrery.base.seam.FileStore;
import org.orrery.base.seam.sim.SimFileStore;
import org.orrery.storage.api.Snapshot;
import org.orrery.storage.chunk.ShardDouble;
import org.orrery.storage.chunk.Tables;
import org.orrery.storage.chunk.Tables.Row;
import org.orrery.storage.segment.SegmentFormat;

/** Repairs that leave a segment damaged. */
class SegmentRepairTest {

  private static final Snapshot NOW = new Snapshot(1000, 0);
  private static final Row[] ROWS = {
    new Row(1, "a", 1.0), new Row(7, "b", 2.5), new Row(3, "c", 0.5)
  };
  private static final long DAMAGED_BIT = 8L * (SegmentFormat.HEADER_BYTES + 3);

  private final SimFileStore disk = new SimFileStore();
  private int repairs;

  @Test
  void aSecondRepairSavesTheSegment() {
    assertThat(Tables.rows(damaged(2).chunk, NOW)).containsExactlyInAnyOrder(ROWS);
  }

  @Test
  void repairsThatNeverHelpEndInQuarantine() {
    ShardDouble shard = damaged(Integer.MAX_VALUE);

    assertThatThrownBy(() -> Tables.rows(shard.chunk, NOW)).hasMessageContaining("quarantined");
  }

  /** A shard with a damaged segment. All repairs report success, and only one has it. */
  private ShardDouble damaged(int soundRepair) {
    var files =
        (FileStore)
            Proxy.newProxyInstance(
                getClass().getClassLoader(),
                new Class<?>[] {FileStore.class},
                (_, method, arguments) -> {
                  if (method.getName().equals("restore")) {
                    if (++repairs == soundRepair) {
                      disk.flipBit((Path) arguments[0], DAMAGED_BIT);
                    }
                    return true;
                  }
                  try {
                    return method.invoke(disk, arguments);
                  } catch (InvocationTargetException e) {
                    throw e.getCause();
                  }
                });
    var shard = new ShardDouble(disk, new TreeMap<>());
    shard.apply((chunk, index) -> chunk.applyAppend(index, 10, Tables.batch(ROWS)));
    shard.seal(10);
    Path segment =
        ShardDouble.SEGMENTS.resolve(
            disk.list(ShardDouble.SEGMENTS).stream()
                .filter(name -> name.toString().endsWith(".oseg"))
                .findFirst()
                .orElseThrow());
    disk.flipBit(segment, DAMAGED_BIT);
    return new ShardDouble(files, new TreeMap<>());
  }
}
