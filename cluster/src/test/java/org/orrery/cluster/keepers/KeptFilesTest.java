package org.orrery.cluster.keepers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.RepetitionInfo;
import org.junit.jupiter.api.Test;
import org.orrery.base.error.OrreryException;
import org.orrery.base.seam.FileStore;
import org.orrery.base.seam.StoredFile;
import org.orrery.base.seam.sim.FaultPlan;
import org.orrery.base.seam.sim.FaultyFileStore;
import org.orrery.base.seam.sim.SimClock;
import org.orrery.base.seam.sim.SimFileStore;
import org.orrery.storage.manifest.AtomicFiles;

/** Files that come and go beneath their names, against a map, with power cuts between any calls. */
class KeptFilesTest {

  private static final Path DIRECTORY = Path.of("segments");
  private static final List<byte[]> CONTENTS =
      IntStream.range(0, 4).mapToObj(seed -> SampleSegments.of(seed, 3)).toList();

  private final Map<Fingerprint, byte[]> elsewhere = new HashMap<>();
  private final Map<Path, byte[]> model = new TreeMap<>();
  private SimFileStore disk = new SimFileStore();
  private FaultyFileStore faulty = new FaultyFileStore(disk, FaultPlan.NONE);

  private KeptFiles start() throws IOException {
    disk.createDirectories(DIRECTORY);
    faulty = new FaultyFileStore(disk, FaultPlan.NONE);
    var files = new KeptFiles(faulty, List.of(DIRECTORY), new SimClock(), this::read, () -> {});
    files.tidy();
    return files;
  }

  private int read(Stub stub, long offset, ByteBuffer target) {
    byte[] bytes = Objects.requireNonNull(elsewhere.get(stub.print()));
    int count = Math.min(target.remaining(), bytes.length - (int) offset);
    target.put(bytes, (int) offset, count);
    return count;
  }

  @Test
  void aSegmentWhoseSyncHasFailedIsDamagedThoughItReadsWell() throws IOException {
    KeptFiles files = start();
    Path path = DIRECTORY.resolve("1-1.oseg");
    try (StoredFile file = files.open(path, FileStore.Mode.CREATE)) {
      file.write(0, ByteBuffer.wrap(CONTENTS.getFirst()));
      faulty.setPlan(FaultPlan.of(1, FaultPlan.Kind.FAIL, FaultPlan.Operation.SYNC));
      assertThatThrownBy(file::sync).hasMessage("simulated I/O error");
    }

    assertThat(Fingerprint.isSound(disk, path)).isTrue();
    assertThat(Objects.requireNonNull(files.find(path)).isDamaged()).isTrue();

    // A restart forgets the damage, and the next check syncs the file.
    try (StoredFile file = start().open(path, FileStore.Mode.WRITE)) {
      file.sync();
    }
    disk.syncDirectory(DIRECTORY);
    disk.syncDirectory(Path.of(""));
    assertThat(Fingerprint.isSound(disk.crash(1), path)).isTrue();
  }

  @RepeatedTest(20)
  void namesAndBytesAreTheSameWhereverFilesAre(RepetitionInfo run) throws IOException {
    var random = new SplittableRandom(Long.getLong("orrery.seed", run.getCurrentRepetition()));
    KeptFiles files = start();
    int cuts = 0;
    for (int step = 0; step < 3_000; step++) {
      Path path = DIRECTORY.resolve("1-" + random.nextInt(4) + ".oseg");
      if (!model.containsKey(path) || random.nextInt(3) == 0) {
        change(files, path, random);
        // The journal repeats a change until it is synced.
        files.syncDirectory(DIRECTORY);
      } else {
        FaultPlan.Operation[] operations = FaultPlan.Operation.values();
        faulty.setPlan(
            FaultPlan.of(
                faulty.calls() + random.nextInt(8),
                FaultPlan.Kind.FAIL,
                operations[random.nextInt(operations.length)]));
        try {
          travel(files, Objects.requireNonNull(files.find(path)));
        } catch (IOException | OrreryException _) {
          cuts++;
        }
        faulty.setPlan(FaultPlan.NONE);
        if (random.nextBoolean()) {
          disk = random.nextBoolean() ? disk.crash(random.nextLong()) : disk;
          files = start();
        }
      }
      assertThat(files.list(DIRECTORY))
          .isEqualTo(model.keySet().stream().map(Path::getFileName).toList());
      for (Map.Entry<Path, byte[]> each : model.entrySet()) {
        assertThat(Arrays.mismatch(AtomicFiles.read(files, each.getKey()), each.getValue()))
            .isEqualTo(-1);
      }
    }
    assertThat(cuts).isPositive();
  }

  private void change(KeptFiles files, Path path, SplittableRandom random) throws IOException {
    Path other = DIRECTORY.resolve("1-" + random.nextInt(4) + ".oseg");
    int kind = random.nextInt(3);
    if (kind == 0) {
      assertThat(files.delete(path)).isEqualTo(model.remove(path) != null);
    } else if (kind == 1 && model.containsKey(path) && !other.equals(path)) {
      files.rename(path, other);
      model.put(other, model.remove(path));
    } else {
      byte[] content = CONTENTS.get(random.nextInt(CONTENTS.size()));
      AtomicFiles.replace(files, path, ByteBuffer.wrap(content));
      model.put(path, content);
      elsewhere.put(Fingerprint.of(disk, path), content);
    }
  }

  /** Gives a file up, or fetches it. */
  private void travel(KeptFiles files, KeptFile file) throws IOException {
    if (file.away() == null) {
      files.setLeaving(List.of(file));
      long _ = files.giveUp(Map.of(file, Fingerprint.of(disk, file.path())));
      assertThat(disk.list(DIRECTORY)).doesNotContain(file.path().getFileName());
    } else {
      Path part = files.partOf(file.path());
      try (StoredFile fetched = disk.open(part, FileStore.Mode.CREATE)) {
        fetched.write(0, ByteBuffer.wrap(elsewhere.get(file.away())));
        fetched.sync();
      }
      files.install(Map.of(file, part));
      assertThat(files.isAway(file.path())).isFalse();
    }
  }

  @Test
  void aFileThatGotOtherBytesIsNotGivenUp() throws IOException {
    KeptFiles files = start();
    Path path = DIRECTORY.resolve("1-1.2_3.oidx");
    AtomicFiles.replace(files, path, ByteBuffer.wrap(CONTENTS.get(0)));
    KeptFile first = Objects.requireNonNull(files.find(path));
    Fingerprint print = Fingerprint.of(disk, path);
    files.setLeaving(List.of(first));

    AtomicFiles.replace(files, path, ByteBuffer.wrap(CONTENTS.get(1)));

    assertThat(files.giveUp(Map.of(first, print))).isZero();
    assertThat(disk.content(path)).isEqualTo(CONTENTS.get(1));
  }

  @Test
  void everyByteOfASegmentIsVerified() throws IOException {
    Path path = Path.of("1-1.oseg");
    byte[] content = SampleSegments.of(1, 1_030);
    AtomicFiles.replace(disk, path, ByteBuffer.wrap(content));
    for (long at = 0; at < content.length; at += at < content.length - 1_500 ? 61 : 1) {
      disk.flipBit(path, 8 * at + at % 8);
      assertThat(Fingerprint.isSound(disk, path)).as("byte %d", at).isFalse();
      disk.flipBit(path, 8 * at + at % 8);
    }
    assertThat(Fingerprint.isSound(disk, path)).isTrue();
  }
}
