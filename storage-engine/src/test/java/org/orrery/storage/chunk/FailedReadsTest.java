package org.orrery.storage.chunk;

import static org.assertj.core.api.Assertions.assertThat;
import static org.orrery.storage.chunk.Tables.KEY;
import static org.orrery.storage.chunk.Tables.batch;

import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.orrery.base.error.OrreryException;
import org.orrery.base.seam.DiskErrors;
import org.orrery.base.seam.FileStore;
import org.orrery.base.seam.StoredFile;
import org.orrery.base.seam.sim.SimFileStore;
import org.orrery.storage.chunk.Tables.Row;
import org.orrery.storage.chunk.key.KeyMatches;
import org.orrery.storage.chunk.key.KeyProbe;

/** Reads from other nodes may fail at any time, as after a cancel. */
class FailedReadsTest {

  private final Map<Object, Object> openFiles = new HashMap<>();
  private final SimFileStore store = new SimFileStore();
  private int readsLeft = -1;

  private <T> T watched(Class<T> type, T target) {
    return type.cast(
        Proxy.newProxyInstance(
            type.getClassLoader(),
            new Class<?>[] {type},
            (_, method, arguments) -> {
              if (method.getName().equals("read") && readsLeft-- == 0) {
                throw DiskErrors.unreachable(ShardDouble.SEGMENTS, "cancelled");
              }
              try {
                Object result = method.invoke(target, arguments);
                if (result instanceof StoredFile file) {
                  openFiles.put(file, arguments[0]);
                  return watched(StoredFile.class, file);
                }
                if (method.getName().equals("close")) {
                  openFiles.remove(target);
                }
                return result;
              } catch (InvocationTargetException e) {
                throw e.getTargetException();
              }
            }));
  }

  private ShardDouble sealed(int segments, int rowsEach) {
    var shard = new ShardDouble(store, new TreeMap<>());
    for (int from = 0; from < segments * rowsEach; from += rowsEach) {
      for (int part = from; part < from + rowsEach; part += 1000) {
        IntStream times = IntStream.range(part, Math.min(part + 1000, from + rowsEach));
        var rows = batch(times.mapToObj(time -> new Row(time, "a", Math.sin(time))).toList());
        shard.apply((chunk, index) -> chunk.applyAppend(index, 10, rows));
      }
      shard.seal(10);
    }
    return shard;
  }

  @Test
  void anIndexIsDroppedWithoutAnyRead() {
    ShardDouble first = sealed(1, 5000);
    Path index = Path.of("42-1.3_1.oidx");
    assertThat(store.list(ShardDouble.SEGMENTS)).contains(index);
    var shard = new ShardDouble(watched(FileStore.class, store), first.log);
    readsLeft = 0;

    shard.chunk.dropIndex(List.of(3, 1));

    assertThat(store.list(ShardDouble.SEGMENTS)).doesNotContain(index);
  }

  @ParameterizedTest
  @ValueSource(ints = {2, 5000})
  void afterAFailedProbeTheNextFindsTheKeyAndAllFilesAreClosed(int rowsEach) {
    ShardDouble first = sealed(3, rowsEach);
    Row wanted = new Row(3, "a", 1.0);

    boolean hasFailed = true;
    for (int reads = 0; hasFailed; reads++) {
      var shard = new ShardDouble(watched(FileStore.class, store), first.log);
      var probe = new KeyProbe(shard.chunk, KEY, false);
      readsLeft = reads;
      try {
        var _ = probe.probe(batch(wanted), 8);
        hasFailed = false;
      } catch (OrreryException e) {
        assertThat(DiskErrors.isUnreachable(e)).isTrue();
      }
      readsLeft = -1;

      assertThat(probe.probe(batch(wanted), 8).kind(0)).isEqualTo(KeyMatches.Kind.COMMITTED);
      shard.chunk.close();
      shard.manifest.close();
      assertThat(openFiles.values()).as("after %d reads", reads).isEmpty();
    }
  }
}
