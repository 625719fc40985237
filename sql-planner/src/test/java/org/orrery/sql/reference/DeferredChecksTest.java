package org.orrery.sql.reference;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntPredicate;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.orrery.base.error.OrreryException;
import org.orrery.base.seam.sim.SimFileStore;
import org.orrery.data.Batch;
import org.orrery.data.LongVector;
import org.orrery.data.Vector;
import org.orrery.data.type.BuiltinTypes;
import org.orrery.data.type.SqlType;
import org.orrery.sql.exec.KeyChanges;
import org.orrery.sql.exec.plan.WatchedKey;
import org.orrery.sql.exec.rows.RowStore;
import org.orrery.sql.exec.rows.SpillFiles;
import org.orrery.sql.session.SessionAccess;

/** What waits for the end of a transaction, with all full pages in files. */
class DeferredChecksTest {

  private static final List<SqlType> TYPES = List.of(BuiltinTypes.INT8);
  private static final WatchedKey KEY = new WatchedKey(1, false, 0, List.of(0), TYPES);

  private final SpillFiles files;
  private final DeferredChecks deferred = new DeferredChecks(new OutlastingRows(0));

  DeferredChecksTest() throws IOException {
    files = SpillFiles.open(new SimFileStore(), Path.of("tmp"));
  }

  private record Named(int oid) implements DeferredChecks.Trigger {
    @Override
    public List<SqlType> types() {
      return TYPES;
    }

    @Override
    public void fire(SessionAccess session, Vector[] columns, int position) {
      throw new AssertionError("the visitor is to fire it");
    }
  }

  private static List<Long> range(long from, long to) {
    return LongStream.range(from, to).boxed().toList();
  }

  private void addKeys(long from, long to) {
    deferred.add(new KeyChanges(KEY, null, KeyPiecesTest.keys(from, to)), files);
  }

  private List<Long> takeKeys() {
    var keys = new ArrayList<Long>();
    for (DeferredChecks.DueKeys due : deferred.takeKeys(_ -> true)) {
      KeyPieces.forEachDistinct(
          due.keys(),
          () -> {},
          piece -> {
            for (int row = 0; row < piece.rowCount(); row++) {
              keys.add(((LongVector) piece.columnOf(row, 0)).getLong(RowStore.positionOf(row)));
            }
          });
    }
    return keys;
  }

  /** Three triggers take turns. */
  private void addFirings(long from, long to) {
    for (long value = from; value < to; value++) {
      Vector[] row = {new LongVector(new long[] {value})};
      deferred.add(new Named((int) (value % 3)), row, 0, files);
    }
  }

  private List<Long> takeFirings(IntPredicate isDue, Runnable atEach) {
    var values = new ArrayList<Long>();
    deferred.takeFirings(
        isDue,
        (_, columns, position) -> {
          atEach.run();
          values.add(((LongVector) columns[0]).getLong(position));
        });
    return values;
  }

  @Test
  void keysThatWereRolledBackAreLeftOutAndCheckedOnesComeBack() {
    addKeys(0, 1500);
    DeferredChecks.State savepoint = deferred.state();
    addKeys(100_000, 103_000);
    assertThat(takeKeys()).hasSize(4500);
    assertThat(deferred.isEmpty()).isTrue();
    deferred.restore(savepoint);
    for (int key = 1000; key < 5000; key++) {
      addKeys(key, key + 1);
    }
    // More than the file's buffer takes.
    addKeys(5000, 40_000);
    assertThat(takeKeys()).isEqualTo(range(0, 40_000));
    assertThat(files.bytes()).isPositive();
    deferred.clear();
    assertThat(files.bytes()).isZero();
  }

  @Test
  void keysThatWereCheckedDoNotPileUp() {
    for (int from = 0; from < 5000; from += 500) {
      addKeys(from, from + 500);
      assertThat(takeKeys()).isEqualTo(range(from, from + 500));
    }
    assertThat(files.created()).isZero();
  }

  @Test
  void keysSurviveAnAppendThatFails() {
    addKeys(0, 3000);
    files.limit(0);
    assertThatThrownBy(() -> addKeys(100_000, 200_000)).isInstanceOf(OrreryException.class);
    files.limit(-1);
    addKeys(3000, 6000);
    assertThat(takeKeys()).isEqualTo(range(0, 6000));
  }

  @Test
  void triggersFireInTheirOrderWhileFurtherOnesArePutOff() {
    addFirings(0, 5000);
    DeferredChecks.State savepoint = deferred.state();
    addFirings(100_000, 101_000);
    deferred.restore(savepoint);
    addFirings(5000, 9 * Batch.ROWS_MAX);
    List<Long> all = range(0, 9 * Batch.ROWS_MAX);
    assertThat(takeFirings(oid -> oid == 1, () -> {}))
        .isEqualTo(all.stream().filter(value -> value % 3 == 1).toList());
    assertThat(takeFirings(_ -> true, () -> addFirings(3, 4)))
        .isEqualTo(all.stream().filter(value -> value % 3 != 1).toList());
    assertThat(takeFirings(_ -> true, () -> {})).hasSize(6 * Batch.ROWS_MAX).containsOnly(3L);
    assertThat(files.created()).isEqualTo(3);
  }
}
