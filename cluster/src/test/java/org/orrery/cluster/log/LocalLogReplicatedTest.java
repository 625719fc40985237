package org.orrery.cluster.log;

import java.nio.file.Path;
import org.orrery.base.seam.FileStore;
import org.orrery.base.seam.system.SystemClock;
import org.orrery.cluster.replica.SimReplicas;

/** The contract on the files of a node that leads, whose every change is an entry of a journal. */
class LocalLogReplicatedTest extends ReplicatedLogContract {

  private static final LocalLogOptions SMALL =
      new LocalLogOptions(4096, 64 << 10, 20_000, 8192, 10_000_000_000L, 4);

  private final FileStore store = new SimReplicas(_ -> {}).files();

  @Override
  ReplicatedLog open() {
    return LocalLog.open(
        store,
        Path.of("log"),
        SMALL,
        new SystemClock(),
        scheduler,
        error -> {
          throw new AssertionError(error);
        });
  }

  @Override
  int entryBytesMax() {
    return SMALL.entryBytesMax();
  }
}
