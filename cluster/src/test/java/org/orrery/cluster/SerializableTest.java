package org.orrery.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.orrery.cluster.TestTables.KEYED;
import static org.orrery.cluster.TestTables.batch;
import static org.orrery.cluster.TestTables.row;
import static org.orrery.storage.mvcc.SerialGraph.NONE;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.base.seam.Clock;
import org.orrery.base.seam.Scheduler;
import org.orrery.base.seam.sim.SimFileStore;
import org.orrery.base.seam.sim.SimRng;
import org.orrery.data.DoubleVector;
import org.orrery.data.LongVector;
import org.orrery.storage.api.PreparedTransaction;
import org.orrery.storage.api.ScanCursor;
import org.orrery.storage.api.ScanRequest;
import org.orrery.storage.api.Snapshot;
import org.orrery.storage.api.Split;
import org.orrery.storage.api.Transaction;
import org.orrery.storage.api.Transaction.Isolation;
import org.orrery.storage.mvcc.SerialGraph;
import org.orrery.storage.mvcc.SerialGraph.Node;

/**
 * Random transactions that read ranges of time and insert, change and delete rows, in many
 * interleavings. Those that commit must have an order. {@code -Dorrery.seed} starts another series.
 */
class SerializableTest {

  private static final long SEED = Long.getLong("orrery.seed", 1);
  private static final int SEEDS = Integer.getInteger("orrery.node.seeds", 20);

  /** Even keys have a row at first, odd ones do not. */
  private static final int KEYS = 12;

  /** Keys that are 300 apart share chunks of 1,000. */
  private static final long STEP = 300;

  private static final int SESSIONS = 6;
  private static final int TRANSACTIONS = 10;

  @Test
  void transactionsThatCommitHaveAnOrder() {
    int committed = 0;
    for (long seed = SEED; seed < SEED + SEEDS; seed++) {
      SerialGraph graph = play(seed, Isolation.SERIALIZABLE);
      assertThat(graph.cycle()).as("orrery.seed=%d", seed).isEmpty();
      committed += graph.size();
    }
    assertThat(committed)
        .as("of %d", SEEDS * SESSIONS * TRANSACTIONS)
        .isGreaterThan(SEEDS * SESSIONS * TRANSACTIONS / 3);
  }

  @Test
  void atRepeatableReadSomeHaveNone() {
    int cycles = 0;
    for (long seed = SEED; seed < SEED + SEEDS; seed++) {
      cycles += play(seed, Isolation.REPEATABLE_READ).cycle().isEmpty() ? 0 : 1;
    }
    assertThat(cycles).as("the interleavings are worth something").isGreaterThan(SEEDS / 3);
  }

  @Test
  void theGraphFindsWhatIsPlanted() {
    var skew = new SerialGraph();
    skew.committed(skew.begin("a").read(1, 0).read(2, 0).write(1, 0, 5));
    skew.committed(skew.begin("b").read(1, 0).read(2, 0).write(2, 0, 6));
    assertThat(skew.cycle()).hasSize(2);

    var phantom = new SerialGraph();
    phantom.committed(phantom.begin("a").read(1, NONE).read(3, NONE).write(1, NONE, 5));
    phantom.committed(phantom.begin("b").read(1, NONE).read(3, NONE).write(3, NONE, 6));
    assertThat(phantom.cycle()).hasSize(2);

    var report = new SerialGraph();
    report.committed(report.begin("deposit").read(2, 0).write(2, 0, 20));
    report.committed(report.begin("report").read(1, 0).read(2, 20));
    report.committed(report.begin("withdrawal").read(1, 0).read(2, 0).write(1, 0, 11));
    assertThat(report.cycle()).hasSize(3);

    var serial = new SerialGraph();
    serial.committed(serial.begin("a").read(1, 0).read(2, 0).write(1, 0, 5));
    serial.committed(serial.begin("b").read(1, 5).read(2, 0).write(2, 0, 6));
    serial.committed(serial.begin("c").read(1, 0).read(2, 0));
    assertThat(serial.cycle()).isEmpty();
  }

  private static SerialGraph play(long seed, Isolation isolation) {
    var graph = new SerialGraph();
    Simulation.run(
        seed,
        (scheduler, clock) -> {
          try (LocalNode node =
              TestTables.node(new SimFileStore(), scheduler, clock, CrashWorkload.SMALL)) {
            for (int key = 0; key < KEYS; key += 2) {
              TestTables.insert(node.tables(), KEYED, batch(row(key * STEP, "a", 0)));
            }
            List<Scheduler.Task> sessions = new ArrayList<>();
            for (int session = 0; session < SESSIONS; session++) {
              var run =
                  new Session(node, isolation, graph, clock, new SimRng(seed * 100 + session));
              String name = "session " + session;
              sessions.add(scheduler.spawn(name, () -> run.transact(name)));
            }
            for (Scheduler.Task session : sessions) {
              try {
                session.join();
              } catch (InterruptedException e) {
                throw new IllegalStateException(e);
              }
            }
            return true;
          }
        });
    return graph;
  }

  /** A row that a snapshot sees. */
  private record Found(Snapshot snapshot, TestTables.Name name, double value) {}

  /** A client. */
  private record Session(
      LocalNode node, Isolation isolation, SerialGraph graph, Clock clock, SimRng rng) {

    void transact(String name) {
      for (int i = 0; i < TRANSACTIONS; i++) {
        boolean isReadOnly = rng.nextInt(4) == 0;
        boolean isSerializable = isolation.compareTo(Transaction.Isolation.SERIALIZABLE) >= 0;
        boolean isDeferrable = isReadOnly && isSerializable && rng.nextInt(2) == 0;
        Isolation level =
            !isReadOnly || !isSerializable
                ? isolation
                : isDeferrable
                    ? Isolation.SERIALIZABLE_DEFERRABLE
                    : Isolation.SERIALIZABLE_READ_ONLY;
        Node entry = graph.begin(name + "." + i);
        try (Transaction transaction = node.tables().begin(level)) {
          run(transaction, entry, isReadOnly);
          if (rng.nextInt(8) > 0) {
            commit(transaction, name + "." + i);
            graph.committed(entry);
          }
        } catch (OrreryException e) {
          assertThat(isDeferrable).as("a deferrable transaction failed").isFalse();
          assertThat(e.state())
              .isIn(
                  SqlState.SERIALIZATION_FAILURE,
                  SqlState.DEADLOCK_DETECTED,
                  SqlState.UNIQUE_VIOLATION);
        }
        if (rng.nextInt(10) == 0) {
          node.sealAll();
        }
      }
    }

    /** Commits at once or in two phases, between which others go on. */
    private void commit(Transaction transaction, String name) {
      if (rng.nextInt(3) > 0) {
        transaction.commit();
        return;
      }
      var label = new PreparedTransaction(name, transaction.number(), 0, 0, 0);
      transaction.prepare(label, SESSIONS);
      pause();
      node.tables().prepared().end(label, true);
    }

    private void run(Transaction transaction, Node entry, boolean isReadOnly) {
      Map<Integer, Double> before = new HashMap<>();
      Map<Integer, Double> after = new TreeMap<>();
      for (int step = 0; step < 3; step++) {
        pause();
        int first = rng.nextInt(KEYS);
        int last = Math.min(KEYS - 1, first + rng.nextInt(3));
        Map<Integer, Found> found = read(transaction.snapshot(), first, last);
        for (int key = first; key <= last; key++) {
          Found row = found.get(key);
          if (!after.containsKey(key)) {
            double value = row == null ? NONE : row.value();
            before.put(key, value);
            entry.read(key, value);
          }
        }
        if (!isReadOnly && rng.nextInt(2) == 0) {
          pause();
          int key = first + rng.nextInt(last - first + 1);
          after.merge(key, change(transaction, key, found.get(key)), (_, value) -> value);
        }
      }
      after.forEach(
          (key, value) -> {
            double former = Objects.requireNonNull(before.get(key));
            if (former != value) {
              entry.write(key, former, value);
            }
          });
    }

    /** Inserts, changes or deletes a row; returns the key's value from then on. */
    private double change(Transaction transaction, int key, @Nullable Found found) {
      boolean hadRow = key % 2 == 0;
      if (found == null && hadRow) {
        return NONE;
      }
      if (found != null) {
        long[] rowIds = {found.name().rowId()};
        assertThat(transaction.delete(KEYED, found.snapshot(), found.name().chunkId(), rowIds, 1))
            .isEqualTo(1);
      }
      if (found != null && hadRow && rng.nextInt(6) == 0) {
        return NONE;
      }
      double value = 1 + rng.nextInt(1_000_000_000);
      transaction.append(KEYED, batch(row(key * STEP, "a", value)));
      transaction.flush();
      return value;
    }

    private void pause() {
      try {
        clock.sleepUntil(clock.nanos() + rng.nextInt(4) * 1000L);
      } catch (InterruptedException e) {
        throw new IllegalStateException(e);
      }
    }

    /** The rows of some keys, looked up by time. */
    private Map<Integer, Found> read(Snapshot snapshot, int first, int last) {
      Map<Integer, Found> found = new HashMap<>();
      var range = new ScanRequest.ColumnRange(0, first * STEP, last * STEP);
      var request = new ScanRequest(KEYED, new int[] {0, 2}, snapshot, List.of(range), null);
      for (Split split : node.tables().splits(request)) {
        try (ScanCursor cursor = node.tables().open(request, split)) {
          while (cursor.next()) {
            int[] visible = cursor.visible();
            for (int i = 0; i < cursor.visibleCount(); i++) {
              int at = visible == null ? i : visible[i];
              long key = ((LongVector) cursor.column(0)).getLong(at) / STEP;
              var name = new TestTables.Name(split.chunk().chunkId(), cursor.rowIds()[at]);
              if (key >= first && key <= last) {
                double value = ((DoubleVector) cursor.column(1)).getDouble(at);
                found.put((int) key, new Found(snapshot, name, value));
              }
            }
          }
        }
      }
      return found;
    }
  }
}
