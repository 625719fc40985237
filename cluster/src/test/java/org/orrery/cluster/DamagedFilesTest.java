package org.orrery.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.orrery.cluster.TestTables.SERIES;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.base.seam.FileStore;
import org.orrery.base.seam.StoredFile;
import org.orrery.base.seam.sim.SimFileStore;
import org.orrery.storage.api.TableAccess;
import org.orrery.storage.api.Transaction;

/** Whatever happens to a file of a node, it gives all its rows or an error and loses nothing. */
class DamagedFilesTest {

  private static final String REFUSED = "does not start";
  private static final String FAILED = "cannot be read";

  private final SimFileStore disk = new SimFileStore();
  private final List<String> faults = new ArrayList<>();
  private String expected = "";

  /** Writes to eight chunks, whose segments are all of one shape; some changes stay in the log. */
  private void work(long from, boolean isKilled) {
    Simulation.run(
        1,
        (scheduler, clock) -> {
          LocalNode node = TestTables.node(disk, scheduler, clock, CrashWorkload.SMALL);
          TableAccess tables = node.tables();
          for (long time = from; time < from + 8000; time += 1000) {
            TestTables.insert(tables, SERIES, TestTables.range(time, time + 20, "a"));
          }
          node.sealAll();
          for (long time = from; time < from + 8000; time += 1000) {
            try (Transaction deleting = tables.begin(Transaction.Isolation.READ_COMMITTED)) {
              int _ = TestTables.delete(tables, SERIES, deleting, time + 3);
              deleting.commit();
            }
            TestTables.insert(
                tables, SERIES, TestTables.range(time + 20, time + 21, "long".repeat(2000)));
          }
          expected = rows(node);
          clock.pause(3 * CrashWorkload.SMALL.maintenanceNanos(), "canceled");
          if (isKilled) {
            node.abandon();
          } else {
            node.close();
          }
          return true;
        });
  }

  private static String rows(LocalNode node) {
    List<String> rows = new ArrayList<>();
    try (Transaction reading = node.tables().begin(Transaction.Isolation.READ_COMMITTED)) {
      TestTables.forEach(
          node.tables(),
          SERIES,
          reading.snapshot(),
          (name, row) -> rows.add(name.chunkId() + ":" + row));
    }
    rows.sort(null);
    return rows.size() + " rows, " + rows.hashCode();
  }

  private static Map<Path, byte[]> filesOf(SimFileStore store) {
    Map<Path, byte[]> files = new HashMap<>();
    for (Path directory : LocalNode.directories()) {
      for (Path name : store.list(directory)) {
        files.put(directory.resolve(name), store.content(directory.resolve(name)));
      }
    }
    return files;
  }

  /** Replaces files; removes those without content. */
  private static void put(SimFileStore store, Map<Path, byte[]> files) throws IOException {
    for (Map.Entry<Path, byte[]> each : files.entrySet()) {
      store.delete(each.getKey());
      if (each.getValue().length > 0) {
        try (StoredFile file = store.open(each.getKey(), FileStore.Mode.CREATE)) {
          file.write(0, ByteBuffer.wrap(each.getValue()));
        }
      }
    }
  }

  private static String outcome(SimFileStore store) {
    var outcome = new AtomicReference<>(REFUSED);
    Simulation.run(
        1,
        (scheduler, clock) -> {
          try (LocalNode node = TestTables.node(store, scheduler, clock, CrashWorkload.SMALL)) {
            node.giveUp();
            outcome.set(FAILED);
            outcome.set(rows(node));
          } catch (OrreryException e) {
            assertThat(e.state()).isEqualTo(SqlState.DATA_CORRUPTED);
          }
          return true;
        });
    return String.valueOf(outcome.get());
  }

  private void tryWith(String damage, Map<Path, byte[]> changed) throws IOException {
    var store = new SimFileStore();
    LocalNode.directories().forEach(store::createDirectories);
    Map<Path, byte[]> sound = filesOf(disk);
    put(store, sound);
    put(store, changed);
    String first = outcome(store);
    if (first.equals(expected)) {
      return;
    }
    String second = outcome(store);
    int found = new NodeVerifier(store, _ -> {}, _ -> {}).verify();
    sound.keySet().retainAll(changed.keySet());
    put(store, sound);
    List<Object> all = List.of(first, second, found > 0, outcome(store));
    if (!all.equals(List.of(REFUSED, REFUSED, true, expected))
        && !all.equals(List.of(FAILED, FAILED, true, expected))) {
      faults.add(changed.keySet() + " " + damage + ": " + all);
    }
  }

  private static String ending(Path file) {
    return file.toString().replaceFirst(".*\\.", "");
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void noDamageGivesOtherRowsAndARestoredFileMendsIt(boolean isKilled) throws IOException {
    work(0, false);
    Map<Path, byte[]> older = filesOf(disk);
    work(8000, isKilled);
    Map<String, Path> former = new HashMap<>();
    Map<Path, byte[]> files = filesOf(disk);

    for (Path file : files.keySet().stream().sorted().toList()) {
      byte[] content = disk.content(file);
      // Segments of different lengths are told apart by that alone.
      boolean isOfSegment = file.startsWith("segments");
      Path other = former.put(ending(file) + (isOfSegment ? content.length : ""), file);
      if (other != null) {
        tryWith("swapped", Map.of(file, disk.content(other), other, content));
      }
      if (isOfSegment && former.put(ending(file), file) != null) {
        continue;
      }
      int end = content.length;
      while (end > 0 && content[end - 1] == 0) {
        end--;
      }
      byte[] zeroed = content.clone();
      Arrays.fill(zeroed, Math.max(0, end - 512), end, (byte) 0);
      tryWith("zeroed at its end", Map.of(file, zeroed));
      tryWith("missing", Map.of(file, new byte[0]));
      tryWith("halved", Map.of(file, Arrays.copyOf(content, content.length / 2)));
      tryWith("older", Map.of(file, older.getOrDefault(file, content)));
    }

    assertThat(faults).isEmpty();
  }
}
