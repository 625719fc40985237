package org.orrery.sql.plan;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.base.seam.DiskErrors;
import org.orrery.base.seam.ReadWaits;
import org.orrery.base.seam.sim.SimClock;
import org.orrery.data.type.BuiltinTypes;
import org.orrery.sql.exec.FakeTables;
import org.orrery.sql.exec.TablesDouble;
import org.orrery.sql.plan.estimate.DistinctValues;
import org.orrery.storage.api.ChunkInfo;
import org.orrery.storage.api.Snapshot;
import org.orrery.storage.api.Transaction;
import org.orrery.storage.api.schema.TableSchema;

/** Samples of a table whose keepers do not answer. */
class DistinctValuesTest {

  private static final TableSchema TABLE =
      FakeTables.schema(20_000, "t", List.of("n"), List.of(BuiltinTypes.INT4));

  private final SimClock clock = new SimClock();
  private int samples;

  private final DistinctValues values =
      new DistinctValues(
          new TablesDouble() {
            @Override
            public List<ChunkInfo> chunks(long storageId, Snapshot snapshot) {
              return List.of();
            }

            @Override
            public double rowsEstimate(long storageId) {
              return 100_000;
            }

            @Override
            public Transaction begin(Transaction.Isolation isolation) {
              samples++;
              throw DiskErrors.error("read", DiskErrors.unreachable(Path.of("1-1.oseg"), ""));
            }
          },
          clock);

  private double count() {
    return values.of(TABLE, 0, BuiltinTypes.INT4);
  }

  @Test
  void aFailedSampleIsTakenAgainAfterAWhile() {
    assertThat(count()).isZero();
    assertThat(count()).isZero();
    assertThat(samples).isEqualTo(1);

    clock.advance(61_000_000_000L);

    assertThat(count()).isZero();
    assertThat(samples).isEqualTo(2);
  }

  @Test
  void aCancelledSampleEndsItsStatementAndIsNotKept() {
    var cancel = OrreryException.of(SqlState.QUERY_CANCELED, "canceled");
    Runnable checkCancel =
        () -> {
          throw cancel;
        };

    assertThatThrownBy(() -> ReadWaits.cancellable(checkCancel, this::count)).isSameAs(cancel);

    assertThat(count()).isZero();
    assertThat(samples).isEqualTo(2);
  }
}
