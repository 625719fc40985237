package org.orrery.cluster.replica;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.orrery.base.seam.FileStore.Mode;
import org.orrery.base.seam.StoredFile;
import org.orrery.base.seam.sim.FaultPlan;
import org.orrery.base.seam.sim.FaultyFileStore;
import org.orrery.base.seam.sim.SimFileStore;
import org.orrery.storage.manifest.AtomicFiles;

/** A lone server's files become replicated ones while they are open. */
class SwitchedFilesTest {

  private static final Path FIRST = Path.of("first");
  private static final Path SECOND = Path.of("second");
  private static final SharedFiles SHARED = new SharedFiles(List.of(), List.of(FIRST, SECOND));

  private final SimFileStore local = new SimFileStore();
  private final SwitchedFiles files = new SwitchedFiles(local);
  private final List<Change> proposed = new ArrayList<>();

  private void replicate() throws IOException {
    files.switchTo(
        SHARED,
        () ->
            new ReplicatedFiles(
                local,
                new UndisputedAgreement() {
                  @Override
                  public CompletableFuture<?> propose(Change change) {
                    proposed.add(Change.decode(change.encode()));
                    return CompletableFuture.completedFuture(null);
                  }

                  @Override
                  public CompletableFuture<?> whenDurable() {
                    return CompletableFuture.completedFuture(null);
                  }
                }));
  }

  private static ByteBuffer text(String text) {
    return ByteBuffer.wrap(text.getBytes(US_ASCII));
  }

  @Test
  void earlierWritesAreDurableAndLaterOnesProposedUnderThePresentName() throws IOException {
    try (StoredFile file = files.open(FIRST, Mode.CREATE)) {
      file.write(0, text("old"));
      files.rename(FIRST, SECOND);

      replicate();
      file.write(3, text("new"));
      file.sync();
    }

    for (long seed = 0; seed < 20; seed++) {
      assertThat(local.crash(seed).content(SECOND)).asString(US_ASCII).isEqualTo("old");
    }
    assertThat(proposed).containsExactly(new Change.Write(SECOND, 3, text("new")));
  }

  @Test
  void aWriterHearsOfASyncThatHasFailedInTheSwitch() throws IOException {
    var faulty =
        new SwitchedFiles(
            new FaultyFileStore(
                local, FaultPlan.of(0, FaultPlan.Kind.FAIL, FaultPlan.Operation.SYNC)));
    try (StoredFile file = faulty.open(FIRST, Mode.CREATE)) {
      file.write(0, text("lost"));
      assertThatIOException().isThrownBy(() -> faulty.switchTo(SHARED, () -> local));

      assertThatIOException().isThrownBy(file::sync);
    }
  }

  @Test
  void writesToAFileThatHasLostItsNameReachNoReplica() throws IOException {
    try (StoredFile before = files.open(FIRST, Mode.CREATE);
        StoredFile after = files.open(SECOND, Mode.CREATE)) {
      boolean _ = files.delete(FIRST);
      replicate();
      boolean _ = files.delete(SECOND);

      before.write(0, text("lost"));
      after.write(0, text("lost"));
    }

    assertThat(proposed).containsExactly(new Change.Delete(SECOND));
  }

  @Test
  void aFileThatIsOpenForReadingIsReadThroughTheNextView() throws IOException {
    var next = new SimFileStore();
    for (Path path : List.of(FIRST, SECOND)) {
      AtomicFiles.replace(files, path, text("old"));
      AtomicFiles.replace(next, path, text("new"));
    }
    ByteBuffer read = ByteBuffer.allocate(6);
    try (StoredFile named = files.open(FIRST, Mode.READ);
        StoredFile removed = files.open(SECOND, Mode.READ)) {
      boolean _ = files.delete(SECOND);

      files.switchTo(SHARED, () -> next);

      assertThat(named.read(0, read) + removed.read(0, read)).isEqualTo(6);
    }
    assertThat(read.flip()).isEqualTo(text("newold"));
  }
}
