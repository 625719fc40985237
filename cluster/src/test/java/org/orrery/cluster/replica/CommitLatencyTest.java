package org.orrery.cluster.replica;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.FutureTask;
import java.util.concurrent.LinkedBlockingQueue;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.orrery.base.seam.FileStore;
import org.orrery.base.seam.StoredFile;
import org.orrery.base.seam.sim.FaultPlan;
import org.orrery.base.seam.sim.FaultyFileStore;
import org.orrery.base.seam.sim.SimFileStore;
import org.orrery.cluster.raft.EntryId;
import org.orrery.cluster.raft.JournalEntry;
import org.orrery.cluster.raft.Members;

/** A commit waits neither for much of a long write, nor for the syncs of a replica's files. */
@Timeout(60)
class CommitLatencyTest {
  private static final Path LOG = Path.of("log");
  private static final Path SEGMENT = Path.of("segment");

  private final FaultyFileStore disk = new FaultyFileStore(new SimFileStore(), FaultPlan.NONE);

  /** Agrees on a change when the test says so. */
  private static final class SlowAgreement implements UndisputedAgreement {
    private final BlockingQueue<CompletableFuture<Boolean>> awaited = new LinkedBlockingQueue<>();
    private final CompletableFuture<Boolean> durable = new CompletableFuture<>();
    private boolean isHurried;

    @Override
    public void hurry() {
      isHurried = true;
    }

    @Override
    public CompletableFuture<?> propose(Change change) {
      var agreed = new CompletableFuture<Boolean>();
      awaited.add(agreed);
      return agreed;
    }

    @Override
    public CompletableFuture<?> whenDurable() {
      return durable;
    }
  }

  @Test
  void aShortWriteFollowsOnlyAFewPiecesOfALongOne() throws Exception {
    int pieces = 3 * ReplicatedFiles.PIECES_UNDER_WAY_MAX;
    disk.open(SEGMENT, FileStore.Mode.CREATE).close();
    var agreement = new SlowAgreement();
    var files = new ReplicatedFiles(disk, agreement);
    StoredFile segment = files.open(SEGMENT, FileStore.Mode.WRITE);
    var merge =
        new FutureTask<>(
            () -> {
              segment.write(0, ByteBuffer.allocate(pieces * ReplicatedFile.PIECE_BYTES));
              return true;
            });
    Thread thread = Thread.ofPlatform().start(merge);
    while (thread.isAlive()
        && (agreement.awaited.size() < ReplicatedFiles.PIECES_UNDER_WAY_MAX
            || thread.getState() != Thread.State.WAITING)) {
      Thread.onSpinWait();
    }

    var _ = files.propose(new Change.Write(LOG, 0, ByteBuffer.allocate(100)));

    assertThat(agreement.awaited).hasSize(ReplicatedFiles.PIECES_UNDER_WAY_MAX + 1);
    for (int each = 0; each <= pieces; each++) {
      agreement.awaited.take().complete(true);
    }
    assertThat(merge.get()).isTrue();
  }

  @Test
  void aSyncWaitsForTheReplicasJournalsAndNotForTheFile() throws IOException {
    disk.open(LOG, FileStore.Mode.CREATE).close();
    var agreement = new SlowAgreement();
    StoredFile log = new ReplicatedFiles(disk, agreement).open(LOG, FileStore.Mode.WRITE);
    log.write(0, ByteBuffer.allocate(100));
    agreement.durable.complete(true);

    log.sync();

    assertThat(agreement.awaited).singleElement().matches(made -> !made.isDone());
    assertThat(agreement.isHurried).isFalse();
  }

  @Test
  void aReaderHurriesTheWritesThatItWaitsFor() throws IOException {
    disk.open(LOG, FileStore.Mode.CREATE).close();
    var agreement =
        new UndisputedAgreement() {
          private final CompletableFuture<Boolean> made = new CompletableFuture<>();

          @Override
          public CompletableFuture<?> propose(Change change) {
            return made;
          }

          @Override
          public void hurry() {
            made.complete(true);
          }

          @Override
          public CompletableFuture<?> whenDurable() {
            return made;
          }
        };
    StoredFile log = new ReplicatedFiles(disk, agreement).open(LOG, FileStore.Mode.WRITE);
    log.write(0, ByteBuffer.allocate(100));

    int _ = log.read(0, ByteBuffer.allocate(100));

    assertThat(agreement.made).isDone();
  }

  @Test
  void aSyncFailsWhenTheTermEndsBeforeTheReplicasHaveIt() throws IOException {
    disk.open(LOG, FileStore.Mode.CREATE).close();
    var agreement = new SlowAgreement();
    StoredFile log = new ReplicatedFiles(disk, agreement).open(LOG, FileStore.Mode.WRITE);
    log.write(0, ByteBuffer.allocate(100));
    agreement.durable.completeExceptionally(ClusterMember.deposed());

    assertThatThrownBy(log::sync).isInstanceOf(IOException.class);
  }

  @Test
  void changesAreMadeWhileTheFilesAreSynced() throws IOException {
    List<Runnable> syncs = new ArrayList<>();
    Replica replica = replicaWithALog();

    replica.beginSync(syncs::add);
    make(replica, 3, new Change.Write(LOG, 1, ByteBuffer.allocate(1)));

    assertThat(replica.mark().id()).isEqualTo(EntryId.START);
    syncs.getFirst().run();
    assertThat(replica.mark().id().index()).isEqualTo(2);
  }

  @Test
  void noMarkFollowsASyncThatFailedOnTheOtherThread() throws IOException {
    Replica replica = replicaWithALog();
    disk.setPlan(FaultPlan.of(disk.calls(), FaultPlan.Kind.FAIL, FaultPlan.Operation.SYNC));

    replica.beginSync(Runnable::run);

    assertThatThrownBy(replica::checkSync).isInstanceOf(IOException.class);
    assertThatThrownBy(replica::sync).isInstanceOf(IOException.class);
    assertThat(replica.mark().id()).isEqualTo(EntryId.START);
  }

  private Replica replicaWithALog() throws IOException {
    var mark = new ReplicaMark(ReplicaMark.Use.REPLICA, EntryId.START, Members.NONE, 0);
    disk.createDirectories(ClusterDirectory.PATH);
    mark.create(disk);
    var replica = new Replica(disk, mark, -1, _ -> {});
    make(replica, 1, new Change.Create(LOG));
    make(replica, 2, new Change.Write(LOG, 0, ByteBuffer.allocate(1)));
    return replica;
  }

  private static void make(Replica replica, int index, Change change) throws IOException {
    replica.make(new JournalEntry(new EntryId(1, index), false, change.encode()));
  }
}
