package org.orrery.cluster.replica;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.orrery.cluster.replica.CopyMessages.PIECE_BYTES;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import java.util.zip.CRC32C;
import org.junit.jupiter.api.Test;
import org.orrery.base.seam.FileStore;
import org.orrery.base.seam.StoredFile;
import org.orrery.base.seam.sim.FaultPlan;
import org.orrery.base.seam.sim.FaultPlan.Kind;
import org.orrery.base.seam.sim.FaultPlan.Operation;
import org.orrery.base.seam.sim.FaultyFileStore;
import org.orrery.base.seam.sim.SimClock;
import org.orrery.base.seam.sim.SimFileStore;
import org.orrery.base.seam.sim.SimRng;
import org.orrery.cluster.keepers.CopyShortcuts;
import org.orrery.cluster.raft.EntryId;
import org.orrery.cluster.raft.Members;
import org.orrery.cluster.raft.Peer;
import org.orrery.cluster.raft.RaftNode;
import org.orrery.cluster.replica.CopyMessages.Listing;
import org.orrery.cluster.replica.CopyMessages.Wanted;

/** Files of many pieces on their way from one replica to another. */
class FileCopyTest {

  private static final Path DIRECTORY = Path.of("data");
  private static final Path FILE = DIRECTORY.resolve("file");
  private static final SharedFiles SHARED = new SharedFiles(List.of(DIRECTORY), List.of());

  private final byte[] content = new byte[7 * PIECE_BYTES + 5];
  private final SimFileStore there = new SimFileStore();
  private final SimFileStore here = new SimFileStore();
  private final FileSource source = new FileSource(there, SHARED, new SimClock(), new SimRng(1));
  private final FileCopy copy =
      new FileCopy(here, this::call, 1, new Peer("a", "a:1"), new SimClock(), Runnable::run);

  FileCopyTest() throws IOException {
    new SplittableRandom(1).nextBytes(content);
    write(there, FILE, content);
  }

  private CompletableFuture<byte[]> call(Peer peer, NodeCalls.Service service, byte[] request) {
    try {
      return CompletableFuture.completedFuture(source.read(Wanted.decode(request)).encode());
    } catch (IOException e) {
      return CompletableFuture.failedFuture(e);
    }
  }

  /** Settles no segment. */
  private Map<Path, Long> lengths(List<Path> segments, CopyShortcuts.Pulse pulse) {
    return segments.stream()
        .collect(Collectors.toMap(path -> path, path -> (long) there.content(path).length));
  }

  private static void write(FileStore files, Path path, byte[] bytes) throws IOException {
    files.createDirectories(DIRECTORY);
    try (StoredFile file = files.open(path, FileStore.Mode.CREATE)) {
      file.write(0, ByteBuffer.wrap(bytes));
    }
  }

  private Listing list() throws IOException {
    return source.list(new RaftNode.Applied(EntryId.START, Members.NONE), 0);
  }

  private void assertCopied() {
    assertThat(here.crash(1).list(DIRECTORY)).containsExactly(FILE.getFileName());
    assertThat(Arrays.mismatch(here.crash(1).content(FILE), content)).isEqualTo(-1);
  }

  @Test
  void onlyPiecesThatDifferAreSent() throws IOException {
    byte[] older = Arrays.copyOf(content, 6 * PIECE_BYTES + 1);
    older[2 * PIECE_BYTES]++;
    write(here, FILE, older);
    write(here, DIRECTORY.resolve("gone"), new byte[1]);

    var _ = copy.copy(list(), SHARED, this::lengths);

    assertCopied();
    assertThat(copy.sentBytes()).isEqualTo(2L * PIECE_BYTES + 5);
  }

  @Test
  void shortSegmentsAreAskedForAheadAndTheOthersInTheirTurn() throws IOException {
    List<Path> segments = new ArrayList<>();
    for (int each = 10; each < 40; each++) {
      segments.add(DIRECTORY.resolve(each + "-1.oseg"));
      int bytes =
          switch (each) {
            case 22 -> PIECE_BYTES + 1;
            case 23 -> PIECE_BYTES;
            default -> each - 10;
          };
      write(there, segments.getLast(), Arrays.copyOfRange(content, each, each + bytes));
    }
    write(here, segments.get(20), new byte[100]);
    List<Path> early = new ArrayList<>();
    NodeCalls watched =
        (peer, service, request) -> {
          Path file = Wanted.decode(request).file();
          if (!here.list(DIRECTORY).contains(segments.getFirst().getFileName())) {
            early.add(file);
          }
          return call(peer, service, request);
        };
    var ahead = new FileCopy(here, watched, 1, new Peer("a", "a:1"), new SimClock(), Runnable::run);

    var _ = ahead.copy(list(), SHARED, this::lengths);

    assertThat(early).containsAll(segments.subList(0, 8));
    SimFileStore left = here.crash(1);
    assertThat(segments).allMatch(path -> Arrays.equals(left.content(path), there.content(path)));
  }

  @Test
  void aSyncThatFailsOnTheOtherThreadFailsTheCopy() {
    var faulty = new FaultyFileStore(here, FaultPlan.of(1, Kind.FAIL, Operation.SYNC));
    var failing =
        new FileCopy(
            faulty,
            this::call,
            1,
            new Peer("a", "a:1"),
            new SimClock(),
            body -> new Thread(body).start());

    assertThatThrownBy(() -> failing.copy(list(), SHARED, this::lengths))
        .hasMessage("simulated I/O error");
  }

  @Test
  void equalPiecesThatAFailedSyncHasKeptFromTheDiskAreWrittenAgain() throws IOException {
    write(here, FILE, content);
    var faulty = new FaultyFileStore(here, FaultPlan.of(1, Kind.FAIL, Operation.SYNC));
    try (StoredFile file = faulty.open(FILE, FileStore.Mode.WRITE)) {
      assertThatThrownBy(file::sync).hasMessage("simulated I/O error");
    }

    var _ = copy.copy(list(), SHARED, this::lengths);

    assertCopied();
    assertThat(copy.sentBytes()).isZero();
  }

  @Test
  void aFileThatIsLongerHereIsMadeAnew() throws IOException {
    write(here, FILE, Arrays.copyOf(content, content.length + 1));

    var _ = copy.copy(list(), SHARED, this::lengths);

    assertCopied();
  }

  @Test
  void aFileThatIsReplacedAfterTheListingIsCopiedAsItWas() throws IOException {
    Listing listing = list();
    source.reaching(9);
    source.leaving(FILE);
    boolean _ = there.delete(FILE);
    write(there, FILE, new byte[1]);

    ReplicaMark mark = copy.copy(listing, SHARED, this::lengths);

    assertCopied();
    assertThat(mark.wholeIndex()).isEqualTo(9);
  }

  @Test
  void aFileIsCheckedWhileItIsFetched() throws IOException {
    var checksum = new CRC32C();
    checksum.update(content);
    int crc = (int) checksum.getValue();
    here.createDirectories(DIRECTORY);

    try (StoredFile target = here.open(FILE, FileStore.Mode.CREATE)) {
      assertThat(copy.fetch(FILE, content.length, crc, target)).isTrue();
      assertThat(copy.sentBytes()).isEqualTo(content.length);
      assertThat(Arrays.mismatch(here.content(FILE), content)).isEqualTo(-1);

      assertThat(copy.fetch(FILE, content.length, crc + 1, target)).isFalse();
      assertThat(copy.fetch(FILE, content.length - 1, crc, target)).isFalse();
    }
  }
}
