package org.orrery.server;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.orrery.base.error.OrreryException;
import org.orrery.base.seam.FileStore;
import org.orrery.base.seam.sim.FaultPlan;
import org.orrery.base.seam.sim.FaultyFileStore;
import org.orrery.base.seam.sim.SimClock;
import org.orrery.base.seam.sim.SimFileStore;
import org.orrery.base.seam.sim.SimRng;
import org.orrery.base.seam.sim.SimScheduler;
import org.orrery.cluster.LocalNode;
import org.orrery.cluster.NodeOptions;
import org.orrery.cluster.log.LocalLogOptions;
import org.orrery.cluster.owner.KeyFormatter;
import org.orrery.cluster.shard.SealLimits;
import org.orrery.sql.builtin.BuiltinFunctions;
import org.orrery.sql.catalog.DatabaseEntry;
import org.orrery.sql.catalog.SharedCatalog;
import org.orrery.sql.routine.RoutineRegistry;
import org.orrery.storage.api.cluster.Workshops;
import org.orrery.storage.chunk.seal.CompactionLimits;

class FirstStartTest {

  private static final NodeOptions SMALL =
      new NodeOptions(
          new LocalLogOptions(1 << 20, 4 << 20, 4 << 20, 1 << 20, 10_000_000_000L, 2),
          SealLimits.DEFAULT,
          CompactionLimits.DEFAULT,
          1 << 30,
          512 << 20,
          3,
          200_000_000L,
          0,
          0,
          KeyFormatter.NONE);

  private final BuiltinFunctions functions = BuiltinFunctions.create();

  @Test
  void whereverItIsStoppedTheNextStartMakesWhatIsMissing() {
    List<String> whole = start(new SimFileStore());
    for (String database : List.of("postgres", "template0", "template1")) {
      assertThat(whole).anyMatch(each -> each.startsWith(database + " "));
    }
    int call = 0;
    List<String> made;
    do {
      call++;
      var disk = new SimFileStore();
      made = start(new FaultyFileStore(disk, FaultPlan.stopAt(call)));
      assertThat(start(disk.crash(call))).as("stopped at call %d", call).isEqualTo(whole);
    } while (made.isEmpty());
    assertThat(call).isGreaterThan(50);
  }

  /** Starts a node; the names of all schemas of all databases, none when it was stopped. */
  private List<String> start(FileStore files) {
    var clock = new SimClock();
    var scheduler = new SimScheduler(new SimRng(1), clock);
    List<String> names = new ArrayList<>();
    scheduler.spawn(
        "start",
        () -> {
          try (LocalNode node =
              LocalNode.open(files, scheduler, clock, SMALL, Workshops.NONE, _ -> {})) {
            SharedCatalog catalog =
                SharedCatalog.open(node.tables(), functions, RoutineRegistry::new, List::of);
            for (DatabaseEntry database : catalog.current().databases()) {
              catalog
                  .current(database)
                  .schemas()
                  .forEach(each -> names.add(database.name() + " " + each.name()));
            }
          } catch (OrreryException _) {
            names.clear();
          }
        });
    scheduler.run();
    names.sort(null);
    return names;
  }
}
