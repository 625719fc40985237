package org.orrery.cluster.serial;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.orrery.cluster.serial.RowNotesTest.ALL;
import static org.orrery.cluster.serial.RowNotesTest.request;
import static org.orrery.cluster.serial.RowNotesTest.row;
import static org.orrery.cluster.serial.RowNotesTest.table;

import java.util.Objects;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.base.seam.system.SystemClock;
import org.orrery.base.seam.system.SystemScheduler;
import org.orrery.cluster.tso.TimestampOracle;
import org.orrery.cluster.tso.TimestampOracle.Commit;
import org.orrery.cluster.txn.LockTable;
import org.orrery.storage.api.ScanRequest.ColumnRange;
import org.orrery.storage.api.Transaction.Isolation;
import org.orrery.storage.api.lock.LockWaits;
import org.orrery.storage.api.schema.TableSchema;

/** How long the notes of committed transactions are kept, and what becomes of too many. */
class SerialConflictsTest {

  private static final int ENDED_MAX = 4;
  private static final TableSchema TABLE = table(1);

  private final TimestampOracle oracle = new TimestampOracle(new SystemClock(), () -> {});
  private final SerialConflicts conflicts = new SerialConflicts(oracle, ENDED_MAX);

  @BeforeEach
  void start() {
    oracle.raise(1);
  }

  /** A transaction that reads a row. */
  private SerialTransaction reader(Isolation isolation, long read) {
    SerialTransaction transaction = Objects.requireNonNull(conflicts.begin(isolation));
    var locks = new LockTable(new SystemClock(), new SystemScheduler()).open(LockWaits.UNLIMITED);
    assertThat(transaction.openSnapshot(locks, 1)).isPositive();
    transaction.reads(request(TABLE, new ColumnRange(0, read, read)), ALL);
    return transaction;
  }

  private void commit(SerialTransaction transaction) {
    Commit commit = transaction.beginCommit();
    oracle.endCommit(commit);
    transaction.end(true);
  }

  private void commitOne(long read, long written) {
    SerialTransaction transaction = reader(Isolation.SERIALIZABLE, read);
    transaction.wrote(TABLE, row(written));
    commit(transaction);
  }

  @Test
  void nothingIsKeptWhenNobodyIsOlder() {
    for (long number = 0; number < 10; number++) {
      commitOne(number, number);
      assertThat(conflicts.endedCount()).isZero();
    }
  }

  @Test
  void ofManyTheOldestCountAsOneAndAreNotForgotten() {
    SerialTransaction old = reader(Isolation.SERIALIZABLE, 1000);
    commitOne(2000, 1000);
    for (long number = 0; number < 100; number++) {
      commitOne(number, number);
      assertThat(conflicts.endedCount()).isLessThanOrEqualTo(ENDED_MAX);
    }

    old.wrote(TABLE, row(2000));
    assertThatThrownBy(old::beginCommit)
        .isInstanceOfSatisfying(
            OrreryException.class,
            e -> assertThat(e.state()).isEqualTo(SqlState.SERIALIZATION_FAILURE));
    old.end(false);

    commitOne(1, 1);
    assertThat(conflicts.endedCount()).isZero();
  }

  @Test
  void aReadOnlyTransactionWithoutWritersBesideItKeepsNothing() {
    SerialTransaction report = reader(Isolation.SERIALIZABLE_READ_ONLY, 1);
    assertThat(report.isSafe()).isTrue();

    commitOne(1, 1);
    assertThat(conflicts.endedCount()).isZero();

    report.commitReads();
    report.end(true);
  }

  @Test
  void aReadOnlyTransactionIsSafeOnceWritersHaveEnded() {
    SerialTransaction writer = reader(Isolation.SERIALIZABLE, 1);
    SerialTransaction report = reader(Isolation.SERIALIZABLE_READ_ONLY, 1);
    assertThat(report.isSafe()).isFalse();

    writer.wrote(TABLE, row(2));
    commit(writer);

    assertThat(report.isSafe()).isTrue();
    report.end(true);
  }

  private static void assertFails(SerialTransaction transaction) {
    assertThatThrownBy(transaction::beginCommit)
        .isInstanceOfSatisfying(
            OrreryException.class,
            e -> assertThat(e.state()).isEqualTo(SqlState.SERIALIZATION_FAILURE));
    transaction.end(false);
  }

  private void commitPrepared(SerialTransaction transaction) {
    Commit commit = transaction.beginPreparedCommit();
    oracle.endCommit(commit);
    transaction.end(true);
  }

  @Test
  void whoeverReadsAndWritesAcrossAPreparedTransactionFailsInItsPlace() {
    SerialTransaction prepared = reader(Isolation.SERIALIZABLE, 1);
    prepared.wrote(TABLE, row(2));
    SerialTransaction other = reader(Isolation.SERIALIZABLE, 2);
    SerialNotes notes = prepared.prepare();

    other.wrote(TABLE, row(1));
    assertFails(other);
    commitPrepared(prepared);

    // The same after a restart, when only the notes are left.
    SerialTransaction recovered = conflicts.recover(7, notes);
    SerialTransaction third = reader(Isolation.SERIALIZABLE, 2);
    third.wrote(TABLE, row(1));
    assertFails(third);
    commitOne(1, 3);
    commitPrepared(recovered);
    assertThat(conflicts.endedCount()).isZero();
  }

  @Test
  void aReportThatSeesWhatAPreparedTransactionOverlookedFails() {
    SerialTransaction prepared = reader(Isolation.SERIALIZABLE, 1);
    prepared.wrote(TABLE, row(2));
    assertThat(prepared.prepare().reads()).hasSize(1);
    commitOne(3, 1);

    SerialTransaction report = reader(Isolation.SERIALIZABLE, 2);
    assertThatThrownBy(report::commitReads).isInstanceOf(OrreryException.class);
    report.end(false);
    commitPrepared(prepared);
  }

  @Test
  void suchAReportFailsAfterARestartToo() {
    SerialTransaction prepared = reader(Isolation.SERIALIZABLE, 1);
    prepared.wrote(TABLE, row(2));
    SerialNotes notes = prepared.prepare();
    commitOne(3, 1);
    prepared.end(false);

    SerialTransaction recovered = conflicts.recover(7, notes);
    SerialTransaction report = reader(Isolation.SERIALIZABLE, 2);
    assertThatThrownBy(report::commitReads).isInstanceOf(OrreryException.class);
    report.end(false);
    commitPrepared(recovered);
  }

  @Test
  void aReportWaitsForAWriterThatJoinsAnOlderSnapshotAndFailsBehindIt() {
    SerialTransaction source = reader(Isolation.SERIALIZABLE, 9);
    source.share();
    commitOne(3, 1);
    SerialTransaction report = reader(Isolation.SERIALIZABLE_READ_ONLY, 1);
    SerialTransaction joiner = Objects.requireNonNull(conflicts.begin(Isolation.SERIALIZABLE));
    assertThat(joiner.join(source.readTimestamp(), 7)).isTrue();
    source.end(false);
    assertThat(conflicts.writerOf(report)).isEqualTo(7);

    joiner.reads(request(TABLE, new ColumnRange(0, 1L, 1L)), ALL);
    joiner.wrote(TABLE, row(2));
    commit(joiner);
    assertThatThrownBy(() -> report.reads(request(TABLE, new ColumnRange(0, 2L, 2L)), ALL))
        .isInstanceOf(OrreryException.class);
  }
}
