package org.orrery.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.TreeMap;
import org.orrery.cluster.Contents.Table;
import org.orrery.storage.api.Snapshot;
import org.orrery.storage.api.TableAccess;
import org.orrery.storage.api.Transaction;
import org.orrery.storage.api.Transaction.Isolation;

/** A snapshot that stays open while its {@link Writer} goes on, as that of a dump does. */
final class LongRead implements AutoCloseable {
  private final Transaction transaction;
  private final Snapshot snapshot;
  private final Contents seen;

  LongRead(TableAccess tables, Contents seen) {
    this.transaction = tables.begin(Isolation.REPEATABLE_READ);
    this.snapshot = transaction.snapshot();
    this.seen = seen;
  }

  /** Reads the tables that still have their storage. Rows of dropped chunks are among them. */
  void verify(TableAccess tables, Contents now) {
    seen.tables()
        .forEach(
            (name, table) -> {
              Table later = now.tables().get(name);
              if (later != null && later.storageId() == table.storageId()) {
                var found = new TreeMap<Long, Double>();
                TestTables.forEach(
                    tables,
                    Contents.schema(name, later),
                    snapshot,
                    (_, row) -> assertThat(found.put(row.time(), row.value())).isNull());
                assertThat(found).as("an old snapshot of %s", name).isEqualTo(table.rows());
              }
            });
  }

  @Override
  public void close() {
    transaction.close();
  }
}
