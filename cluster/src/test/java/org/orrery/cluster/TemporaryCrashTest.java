package org.orrery.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.orrery.cluster.TestTables.SERIES;
import static org.orrery.cluster.TestTables.insert;
import static org.orrery.cluster.TestTables.range;
import static org.orrery.cluster.TestTables.rows;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.orrery.base.seam.FileStore;
import org.orrery.base.seam.sim.FaultPlan;
import org.orrery.base.seam.sim.FaultyFileStore;
import org.orrery.base.seam.sim.SimFileStore;
import org.orrery.storage.api.CatalogEdit;
import org.orrery.storage.api.TableAccess;
import org.orrery.storage.api.Transaction;
import org.orrery.storage.api.schema.TableSchema;

/** Temporary tables do not wait for the disk, so a power cut may take their chunks back. */
class TemporaryCrashTest {

  private static final long FIRST_STORAGE = 17_000;
  private static final int TABLES = 4;
  private static final int ROWS = 250;

  /** One in so many calls of the file store is looked at. */
  private static final int STRIDE = 3;

  @Test
  void whereverThePowerFailsTheNextTablesGetNoTemporaryRows() {
    var disk = new SimFileStore();
    var images = new ArrayList<SimFileStore>();
    var store = new FaultyFileStore(disk, FaultPlan.NONE);
    store.observe(
        _ -> {
          if (store.calls() % STRIDE == 0) {
            images.add(disk.crash(store.calls()));
          }
        });
    on(store, TemporaryCrashTest::fillTemporaryTables);

    assertThat(images).isNotEmpty();
    for (SimFileStore image : images) {
      on(
          image,
          node -> {
            // New chunks may get the ids of those that were lost.
            insert(node.tables(), SERIES, range(900, 1100, "lasting"));
            dropTemporaryTables(node.tables());
            node.sealAll();
          });
      on(
          image.crash(1),
          node ->
              assertThat(rows(node.tables(), SERIES))
                  .hasSize(200)
                  .allMatch(row -> "lasting".equals(row.tag())));
    }
  }

  private static void fillTemporaryTables(LocalNode node) {
    for (long storage = FIRST_STORAGE; storage < FIRST_STORAGE + TABLES; storage++) {
      try (Transaction transaction = node.tables().begin(Transaction.Isolation.READ_COMMITTED)) {
        transaction.changeTemporary(edit(List.of(storage), List.of()));
        transaction.append(temporary(storage), range(0, ROWS, "temporary"));
        transaction.commit();
      }
      insert(node.tables(), temporary(storage), range(0, ROWS, "temporary"));
      if (storage % 2 == 1) {
        node.sealAll();
      }
    }
  }

  private static void dropTemporaryTables(TableAccess tables) {
    try (Transaction transaction = tables.begin(Transaction.Isolation.READ_COMMITTED)) {
      for (long storage = FIRST_STORAGE; storage < FIRST_STORAGE + TABLES; storage++) {
        transaction.change(edit(List.of(), List.of(storage)));
      }
      transaction.commit();
    }
  }

  private static CatalogEdit edit(List<Long> created, List<Long> dropped) {
    return new CatalogEdit(List.of(), List.of(), Map.of(), created, dropped, List.of());
  }

  private static TableSchema temporary(long storage) {
    return new TableSchema(
        (int) storage,
        storage,
        1,
        "pg_temp_1",
        "own",
        SERIES.columns(),
        List.of(),
        null,
        List.of(),
        List.of());
  }

  private static void on(FileStore store, Consumer<LocalNode> work) {
    Simulation.run(
        1,
        (scheduler, clock) -> {
          try (var node = TestTables.node(store, scheduler, clock, CrashWorkload.SMALL)) {
            work.accept(node);
          }
          return true;
        });
  }
}
