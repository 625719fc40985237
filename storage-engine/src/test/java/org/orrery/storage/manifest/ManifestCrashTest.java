package org.orrery.storage.manifest;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.base.seam.FileStore;
import org.orrery.base.seam.StoredFile;
import org.orrery.base.seam.sim.FaultPlan;
import org.orrery.base.seam.sim.FaultPlan.Kind;
import org.orrery.base.seam.sim.FaultPlan.Operation;
import org.orrery.base.seam.sim.FaultyFileStore;
import org.orrery.base.seam.sim.SimFileStore;
import org.orrery.data.PhysicalKind;
import org.orrery.storage.api.ChunkInfo;
import org.orrery.storage.api.schema.ColumnSchema;
import org.orrery.storage.api.schema.TableSchema;

class ManifestCrashTest {

  private static final Path PATH = Path.of("shard");

  /** Disks write sectors in any order: later edits may be there and earlier ones not. */
  @Test
  void aPowerCutWhileManyChunksAreDroppedIsNoCorruption() {
    var disk = new SimFileStore();
    var files = new FaultyFileStore(disk, FaultPlan.NONE);
    Manifest manifest = Manifest.open(files, PATH);
    manifest.append(drops(3));
    files.setPlan(FaultPlan.of(files.calls() + 1, Kind.STOP, Operation.SYNC));

    assertThatThrownBy(() -> manifest.append(drops(100)))
        .isInstanceOfSatisfying(
            OrreryException.class, e -> assertThat(e.state()).isEqualTo(SqlState.IO_ERROR));

    for (int seed = 0; seed < 40; seed++) {
      SimFileStore left = disk.crash(seed);
      try (Manifest again = Manifest.open(left, PATH)) {
        assertThat(again.chunks()).isEmpty();
        again.append(drops(1));
      }
      Manifest.open(left.crash(seed), PATH).close();
    }
  }

  /** The edits make the file grow beyond what it may, so that it is written anew after them. */
  @Test
  void aPowerCutWhileTheFileIsWrittenAnewLosesNoChunk() {
    List<ManifestEdit> many = new ArrayList<>(drops(40_000));
    many.add(put(50_002));
    boolean isDone = false;
    for (int call = 1; !isDone; call++) {
      var disk = new SimFileStore();
      var files = new FaultyFileStore(disk, FaultPlan.NONE);
      Manifest manifest = Manifest.open(files, PATH);
      manifest.append(List.of(put(50_001)));
      files.setPlan(FaultPlan.stopAt(files.calls() + call));

      try {
        manifest.append(many);
        isDone = true;
      } catch (OrreryException e) {
        assertThat(e.state()).isEqualTo(SqlState.IO_ERROR);
      }

      for (int seed = 0; seed < 4; seed++) {
        List<Long> left =
            Manifest.read(disk.crash(seed), PATH).stream()
                .map(state -> state.info().chunkId())
                .toList();
        assertThat(left).as("call %d seed %d", call, seed).startsWith(50_001L);
        // From the third call on the edits are durable: written, synced, and now the new file.
        assertThat(left.size() == 2 || call < 3).as("call %d seed %d", call, seed).isTrue();
      }
      assertThat(isDone).as("stopped at call %d", call).isEqualTo(call > 9);
    }
  }

  @Test
  void whereverAnAppendIsCutOffWhatFollowsItStays() throws IOException {
    var disk = new SimFileStore();
    int before;
    try (Manifest manifest = Manifest.open(disk, PATH)) {
      manifest.append(List.of(put(1)));
      before = disk.content(PATH).length;
      manifest.append(List.of(put(2)));
    }
    byte[] whole = disk.content(PATH);
    for (int length = before; length <= whole.length; length++) {
      var cut = new SimFileStore();
      try (StoredFile file = cut.open(PATH, FileStore.Mode.CREATE)) {
        file.write(0, ByteBuffer.wrap(whole, 0, length));
      }
      for (long next = 3; next < 5; next++) {
        try (Manifest manifest = Manifest.open(cut, PATH)) {
          manifest.append(List.of(put(next)));
        }
      }
      assertThat(Manifest.read(cut, PATH).stream().map(state -> state.info().chunkId()))
          .as("cut after %d of %d bytes", length, whole.length)
          .contains(1L, 3L, 4L);
    }
  }

  /** Each edit has its table's schema, so the file may be larger than the heap. */
  @Test
  void aFileOfManyPiecesIsWrittenAndReadAndItsSchemasAreHeldOnce() {
    var disk = new SimFileStore();
    List<ManifestEdit> edits = new ArrayList<>();
    for (int chunkId = 1; chunkId <= 20; chunkId++) {
      byte[] missing = new byte[300_001 + chunkId % 2];
      edits.add(put(chunkId, new ColumnSchema(1, "note", PhysicalKind.BYTES, false, missing)));
    }
    // The first append is followed by a new file, the second stays as it is written.
    for (int start = 0; start < 2; start++) {
      try (Manifest manifest = Manifest.open(disk, PATH)) {
        manifest.append(edits.subList(0, 10));
        manifest.append(edits.subList(10, 20));
      }
      disk = disk.crash(start);
      List<ChunkState> states = List.copyOf(Manifest.read(disk, PATH));
      assertThat(states).hasSize(20);
      assertThat(states.get(19).schema()).isSameAs(states.get(1).schema());
      assertThat(states.get(18).schema()).isNotSameAs(states.get(1).schema());
    }
  }

  /** Opening reads the file twice, and writes it over itself. */
  @Test
  void aBadReadWhileTheFileIsOpenedDoesNotDamageIt() {
    boolean isDone = false;
    for (int call = 1; !isDone; call++) {
      var disk = new SimFileStore();
      try (Manifest manifest = Manifest.open(disk, PATH)) {
        manifest.append(large(1, 9));
      }
      var files = new FaultyFileStore(disk, FaultPlan.of(call, Kind.BIT_FLIP, Operation.READ));
      try {
        Manifest.open(files, PATH).close();
        isDone = files.calls() < call;
      } catch (OrreryException e) {
        assertThat(e.state()).isIn(SqlState.IO_ERROR, SqlState.DATA_CORRUPTED);
      }
      assertThat(Manifest.read(disk, PATH)).as("call %d", call).hasSize(9);
    }
  }

  @Test
  void aFaultBetweenThePiecesOfAnAppendLosesNothingBeforeOrAfterIt() {
    for (Kind kind : List.of(Kind.STOP, Kind.DISK_FULL)) {
      var disk = new SimFileStore();
      var files = new FaultyFileStore(disk, FaultPlan.NONE);
      Manifest manifest = Manifest.open(files, PATH);
      manifest.append(List.of(put(1)));
      files.setPlan(FaultPlan.of(files.calls() + 2, kind, Operation.WRITE));
      assertThatThrownBy(() -> manifest.append(large(2, 10))).isInstanceOf(OrreryException.class);

      for (int seed = 0; seed < 3; seed++) {
        try (Manifest again = Manifest.open(disk.crash(seed), PATH)) {
          assertThat(again.chunk(1)).isNotNull();
        }
      }
      if (kind == Kind.DISK_FULL) {
        manifest.append(List.of(put(11)));
        assertThat(Manifest.read(disk.crash(0), PATH).stream().map(state -> state.info().chunkId()))
            .containsExactly(1L, 11L);
      }
    }
  }

  @Test
  void noEditGoesToAReplacedFileWhenItsDirectoryIsFull() {
    var files = new FaultyFileStore(new SimFileStore(), FaultPlan.NONE);
    try (Manifest manifest = Manifest.open(files, PATH)) {
      files.setPlan(FaultPlan.of(0, Kind.DISK_FULL, Operation.SYNC_DIRECTORY));

      assertThatThrownBy(manifest::writeAnew).isInstanceOf(OrreryException.class);

      assertThatThrownBy(() -> manifest.append(List.of(put(1))))
          .isInstanceOfSatisfying(
              OrreryException.class, e -> assertThat(e.state()).isEqualTo(SqlState.IO_ERROR));
    }
  }

  @Test
  void aRecordOfManyPiecesIsReadAndItsDamageReported() {
    var disk = new SimFileStore();
    byte[] missing = new byte[2 * FileWindow.BYTES + 1];
    try (Manifest manifest = Manifest.open(disk, PATH)) {
      manifest.append(
          List.of(put(1, new ColumnSchema(1, "note", PhysicalKind.BYTES, false, missing))));
    }
    try (Manifest manifest = Manifest.open(disk, PATH)) {
      assertThat(manifest.chunk(1)).isNotNull();
    }
    disk.flipBit(PATH, 8L * missing.length);
    assertThatThrownBy(() -> Manifest.read(disk, PATH))
        .isInstanceOfSatisfying(
            OrreryException.class, e -> assertThat(e.state()).isEqualTo(SqlState.DATA_CORRUPTED));
  }

  /** Edits of which seven make a piece. */
  private static List<ManifestEdit> large(long firstChunkId, long lastChunkId) {
    var column = new ColumnSchema(1, "note", PhysicalKind.BYTES, false, new byte[300_000]);
    return LongStream.rangeClosed(firstChunkId, lastChunkId)
        .mapToObj(chunkId -> put(chunkId, column))
        .toList();
  }

  private static ManifestEdit put(long chunkId) {
    return put(chunkId, new ColumnSchema(1, "time", PhysicalKind.LONG, true, null));
  }

  private static ManifestEdit put(long chunkId, ColumnSchema column) {
    var schema =
        new TableSchema(
            1, 1, 1, "public", "t", List.of(column), List.of(), null, List.of(1), List.of());
    var info = new ChunkInfo(chunkId, 1, 0, 10, 0);
    return new ManifestEdit.PutChunk(
        new ChunkState(info, schema, List.of(), List.of(), 0, 0, 0, 0, 1, Long.MAX_VALUE));
  }

  private static List<ManifestEdit> drops(int count) {
    return LongStream.range(0, count).<ManifestEdit>mapToObj(ManifestEdit.DropChunk::new).toList();
  }

  @Test
  void aDamagedByteIsReportedOrHarmless() {
    var disk = new SimFileStore();
    try (Manifest manifest = Manifest.open(disk, PATH)) {
      manifest.append(List.of(put(1)));
      manifest.append(List.of(put(2)));
    }
    int reported = 0;
    for (int at = 0; at < disk.content(PATH).length; at++) {
      disk.flipBit(PATH, at * 8L);
      try {
        assertThat(Manifest.read(disk, PATH)).as("byte %d", at).hasSize(2);
      } catch (OrreryException e) {
        assertThat(e.state()).isEqualTo(SqlState.DATA_CORRUPTED);
        reported++;
      }
      disk.flipBit(PATH, at * 8L);
    }
    assertThat(reported).isGreaterThan(200);
  }
}
