package org.orrery.cluster.keepers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import org.assertj.core.api.Assertions;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.base.seam.DiskErrors;
import org.orrery.base.seam.FileStore;
import org.orrery.base.seam.ReadWaits;
import org.orrery.base.seam.StoredFile;
import org.orrery.base.seam.sim.SimClock;
import org.orrery.base.seam.sim.SimFileStore;
import org.orrery.base.seam.sim.SimRng;
import org.orrery.storage.api.cluster.ChunkPlacement.Rule;
import org.orrery.storage.api.cluster.NodeStatus;
import org.orrery.storage.api.cluster.NodeStatus.Role;
import org.orrery.storage.api.cluster.NodeStatus.State;
import org.orrery.storage.chunk.container.SealedRows;
import org.orrery.storage.chunk.container.SegmentFiles;
import org.orrery.storage.manifest.AtomicFiles;
import org.orrery.storage.manifest.SegmentFile;
import org.orrery.storage.segment.SegmentReader;

/** Four nodes with one file of many pages, taking their steps in a chosen order. */
class KeeperDeskTest {

  private static final Path DIRECTORY = Path.of("segments");
  private static final Path FILE = DIRECTORY.resolve("1-1.oseg");
  private static final byte[] CONTENT = SampleSegments.of(1, 100_000);
  private static final List<String> NAMES = List.of("a", "b", "x", "y");
  private static final long SECOND_NANOS = 1_000_000_000L;

  private final SimClock clock = new SimClock();
  private final SimRng rng = new SimRng(1);
  private final Map<String, Machine> machines = new TreeMap<>();

  private final List<String> unavailable = new ArrayList<>();

  /** Runs once, after node y has answered. */
  private Runnable afterY = () -> {};

  private final class Machine extends NodesDouble {
    private final SimFileStore disk = new SimFileStore();
    private final Keeping keeping;
    private long appliedIndex = 5;
    private double load;
    private @Nullable IOException failure;

    /** From then on questions about files hang; the others know a second later. */
    private long frozenNanos = Long.MAX_VALUE;

    /** The answer to all reads while the disk hangs. */
    private @Nullable CompletableFuture<byte[]> hanging;

    Machine(String name) throws IOException {
      super(name, NAMES);
      disk.createDirectories(DIRECTORY);
      disk.createDirectories(Keeping.PLACEMENT.resolveSibling(""));
      AtomicFiles.replace(disk, FILE, ByteBuffer.wrap(CONTENT));
      keeping =
          new Keeping(
              disk,
              List.of(DIRECTORY),
              this,
              new Keeping.Options(() -> 0, () -> 0, unavailable::contains),
              Runnable::run,
              clock,
              rng);
    }

    void place(long version, String... keepers) {
      try {
        new PlacementFile(disk, Keeping.PLACEMENT)
            .write(
                disk,
                Map.of(1L, new KeeperSet(version, List.of(keepers), KeeperSet.UNPINNED)),
                rng);
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }

    void work() {
      ((Keeper) keeping.keeper()).attemptRound();
    }

    @Override
    public boolean isSilent(String node) {
      return clock.nanos() - at(node).frozenNanos > SECOND_NANOS;
    }

    @Override
    public double load() {
      return load;
    }

    @Override
    public long appliedIndex() {
      return appliedIndex;
    }

    @Override
    public CompletableFuture<byte[]> ask(String node, Call call, byte[] request) {
      if (call == Call.INSPECT && clock.nanos() >= at(node).frozenNanos) {
        return new CompletableFuture<>();
      }
      CompletableFuture<byte[]> never = at(node).hanging;
      if (call == Call.READ && never != null) {
        return never;
      }
      try {
        if (at(node).failure != null) {
          throw at(node).failure;
        }
        byte[] answer = at(node).keeping.answer(call, request);
        if (node.equals("y")) {
          Runnable next = afterY;
          afterY = () -> {};
          next.run();
        }
        return CompletableFuture.completedFuture(answer);
      } catch (IOException e) {
        return CompletableFuture.failedFuture(e);
      }
    }
  }

  KeeperDeskTest() throws IOException {
    for (String name : NAMES) {
      machines.put(name, new Machine(name));
    }
    placeAll(1, "a", "b", "y");
  }

  private Machine at(String name) {
    return Objects.requireNonNull(machines.get(name));
  }

  private void placeAll(long version, String... keepers) {
    machines.values().forEach(each -> each.place(version, keepers));
  }

  private List<String> holders() {
    return NAMES.stream()
        .filter(name -> Arrays.equals(at(name).disk.content(FILE), CONTENT))
        .toList();
  }

  private void assertXKeepsItsCopy() {
    at("x").work();
    assertThat(holders()).contains("x");
  }

  @Test
  void twoNodesDoNotGiveUpOnEachOthersWord() {
    // The first answer of y is to the light question, before x has begun to leave.
    Runnable crossing =
        () -> {
          placeAll(2, "a", "b", "x");
          at("y").work();
          // The worst case: x sees no other version than the one under which it has asked.
          at("x").place(1, "a", "b", "y");
        };
    afterY = () -> afterY = crossing;

    at("x").work();

    assertThat(holders()).containsExactly("a", "b", "y");
  }

  @Test
  void aChangeOfThePlacementVoidsConfirmations() {
    afterY = () -> afterY = () -> at("x").place(2, "a", "b", "x");
    assertXKeepsItsCopy();
  }

  @Test
  void aKeeperUnderAnotherVersionDoesNotCount() {
    at("b").place(2, "a", "b", "y");
    assertXKeepsItsCopy();
  }

  @Test
  void aKeeperThatLagsDoesNotCount() {
    at("b").appliedIndex = 4;
    assertXKeepsItsCopy();
  }

  @Test
  void aKeeperOfAnOlderVersionDoesNotCount() {
    at("b").failure = new KeeperNodes.TooOld(new IOException("unknown call"));
    assertXKeepsItsCopy();
  }

  @Test
  void twoKeepersAreTooFew() {
    placeAll(2, "a", "b", "a");
    assertXKeepsItsCopy();
  }

  @Test
  void anotherFileOfTheSameNameDoesNotCount() {
    AtomicFiles.replace(
        at("b").keeping.files(), FILE, ByteBuffer.wrap(SampleSegments.of(2, 100_000)));
    assertXKeepsItsCopy();
  }

  @Test
  void aDamagedCopyIsRepairedBeforeItCounts() {
    at("b").disk.flipBit(FILE, 8L * CONTENT.length / 2);
    assertXKeepsItsCopy();

    at("b").work();
    at("x").work();

    assertThat(holders()).containsExactly("a", "b", "y");
  }

  @Test
  void aKeeperThatHasLostAFileWithoutATraceGetsItBack() throws IOException {
    boolean _ = at("b").keeping.files().delete(FILE);
    assertXKeepsItsCopy();

    at("b").work();
    at("x").work();

    assertThat(holders()).containsExactly("a", "b", "y");
  }

  @Test
  void aFileThatIsRemovedWhileItIsMissedDoesNotComeBack() throws IOException {
    placeAll(2, "y", "a", "b");
    FileStore files = at("b").keeping.files();
    boolean _ = files.delete(FILE);
    assertXKeepsItsCopy();
    afterY = () -> AtomicFiles.delete(files, FILE);

    at("b").work();

    assertThat(files.list(DIRECTORY)).isEmpty();
  }

  @Test
  void anOpenFileIsReadFromAKeeperOnceItIsAway() throws IOException {
    var random = new SplittableRandom(1);
    try (StoredFile file = at("x").keeping.readOnlyFiles().open(FILE, FileStore.Mode.READ)) {
      at("x").work();
      at("a").failure = new IOException("no answer");
      for (int read = 0; read < 200; read++) {
        int from = random.nextInt(CONTENT.length);
        var bytes = new byte[1 + random.nextInt(1 << random.nextInt(22))];
        int count = Math.min(bytes.length, CONTENT.length - from);
        assertThat(file.read(from, ByteBuffer.wrap(bytes))).isEqualTo(count);
        assertThat(Arrays.mismatch(bytes, 0, count, CONTENT, from, from + count)).isEqualTo(-1);
      }
      assertThat(file.read(CONTENT.length, ByteBuffer.allocate(1))).isEqualTo(-1);
      assertThat(holders()).doesNotContain("x");
    }
  }

  @Test
  void aFileThatTheJournalHasRemovedIsNoDamageToALateReader() throws IOException {
    Keeping keeping = at("a").keeping;
    var segments = SegmentFiles.alone(keeping.readOnlyFiles(), DIRECTORY);
    SealedRows rows =
        segments.reopen(1, new SegmentFile(1, "1-1.oseg", 100_000, CONTENT.length, 0, 0, 0));
    assertThat(keeping.files().delete(FILE)).isTrue();

    assertThatThrownBy(rows::open).hasMessageContaining("1-1.oseg was removed");
    assertThat(segments.quarantine().segments()).isEmpty();
  }

  @Test
  void aCancelEndsAReadAndTheKeeperThatHangsIsAskedLastThen() {
    at("x").work();
    var hanging = new CompletableFuture<byte[]>();
    at("a").hanging = hanging;
    FileStore files = at("x").keeping.readOnlyFiles();
    var cancel = OrreryException.of(SqlState.QUERY_CANCELED, "canceled");
    Runnable checkCancel =
        () -> {
          throw cancel;
        };

    assertThatThrownBy(
            () -> ReadWaits.cancellable(checkCancel, () -> SegmentReader.open(files, FILE)))
        .isSameAs(cancel);

    clock.advance(4 * SECOND_NANOS);
    at("a").hanging = new CompletableFuture<>();
    hanging.completeExceptionally(new IOException("no answer in time"));
    ReadWaits.cancellable(checkCancel, () -> SegmentReader.open(files, FILE)).close();
  }

  @Test
  void aKeeperThatWasLateForAScanIsAskedLast() {
    at("x").work();
    Keeping keeping = at("x").keeping;
    keeping.askLast("a");
    keeping.askLast("b");
    var isAsked = new AtomicBoolean();
    afterY = () -> isAsked.set(true);

    SegmentReader.open(keeping.readOnlyFiles(), FILE).close();

    assertThat(isAsked).isTrue();
  }

  @Test
  void silentKeepersAreNoDamage() {
    at("x").work();
    machines.values().forEach(each -> each.failure = new IOException("no answer"));
    FileStore files = at("x").keeping.readOnlyFiles();

    assertThatThrownBy(() -> SegmentReader.open(files, FILE).close())
        .isInstanceOfSatisfying(
            OrreryException.class, e -> assertThat(e.state()).isEqualTo(SqlState.IO_ERROR))
        .hasMessageContaining("no node that keeps segment file 1-1.oseg answers");
    assertThatThrownBy(() -> files.restore(FILE, CONTENT.length, 0))
        .matches(DiskErrors::isUnreachable);
  }

  @Test
  void aReaderThatMeetsDamageGetsASoundCopyAndTellsTheKeeper() {
    at("x").work();
    at("a").disk.flipBit(FILE, 8L * CONTENT.length / 2);

    assertThat(at("x").keeping.repair(FILE)).isTrue();
    at("a").work();

    assertThat(holders()).isEqualTo(NAMES);
  }

  private static boolean fill(StoredFile target) throws IOException {
    target.write(0, ByteBuffer.wrap(CONTENT));
    return true;
  }

  @Test
  void onlyASoundDownloadTakesTheFilesPlace() throws IOException {
    Keeping keeping = at("a").keeping;
    at("a").disk.flipBit(FILE, 8L * CONTENT.length / 2);

    try (SegmentReader open = SegmentReader.open(keeping.files(), FILE)) {
      assertThat(keeping.restore(FILE, _ -> false)).isFalse();
      assertThat(at("a").disk.list(DIRECTORY)).containsExactly(FILE.getFileName());
      assertThat(at("a").disk.content(FILE)).hasSize(CONTENT.length);

      assertThat(keeping.restore(FILE, KeeperDeskTest::fill)).isTrue();
      open.verifyChecksums();
    }
    assertThat(keeping.files().delete(FILE)).isTrue();
    assertThat(keeping.restore(FILE, KeeperDeskTest::fill)).isTrue();
    assertThat(at("a").disk.crash(1).content(FILE)).isEqualTo(CONTENT);
  }

  @Test
  void aCopyThatIsGivenUpDuringItsRepairStaysAway() throws IOException {
    Keeping keeping = at("x").keeping;
    at("x").disk.flipBit(FILE, 8L * CONTENT.length / 2);
    Keeping.Download slow =
        target -> {
          at("x").work();
          return fill(target);
        };

    assertThat(keeping.restore(FILE, slow)).isTrue();

    assertThat(keeping.files().isAway(FILE)).isTrue();
    assertThat(at("x").disk.list(DIRECTORY)).as("the stub alone").hasSize(1);
    assertThat(Fingerprint.isSound(keeping.files(), FILE)).isTrue();
  }

  @Test
  void onlyADamagedCopyIsReplaced() {
    FileStore files = at("a").keeping.readOnlyFiles();
    assertThat(files.replaceDamaged(FILE)).isFalse();
    at("a").disk.flipBit(FILE, 8L * CONTENT.length / 2);

    assertThat(files.replaceDamaged(FILE)).isTrue();
    assertThat(at("a").disk.content(FILE)).isEqualTo(CONTENT);

    at("a").disk.flipBit(FILE, 8L * CONTENT.length / 2);
    machines.values().forEach(each -> each.failure = new IOException("no answer"));
    assertThat(files.replaceDamaged(FILE)).isFalse();
  }

  @Test
  void aKeeperThatCannotGiveItsCopyToAReaderRepairsIt() throws IOException {
    at("x").work();
    assertThat(at("a").disk.delete(FILE)).isTrue();
    at("b").disk.flipBit(FILE, 8L * (CONTENT.length - 60));

    assertThat(AtomicFiles.read(at("x").keeping.readOnlyFiles(), FILE)).isEqualTo(CONTENT);
    at("a").work();
    at("b").work();

    assertThat(holders()).containsExactly("a", "b", "y");
  }

  @Test
  void aFileWhoseCopiesAreAllDamagedIsLost() {
    at("x").work();
    List.of("a", "b", "y").forEach(name -> at(name).disk.flipBit(FILE, 8L * CONTENT.length / 2));

    assertThat(at("x").keeping.repair(FILE)).isFalse();
  }

  /** Asks all nodes, whose volumes have one size as far as their heartbeats say. */
  private RoomSurvey surveyed(RoomSurvey survey) {
    clock.advance(60_000_000_000L);
    var unknown = NodeStatus.Progress.UNKNOWN;
    survey.refresh(
        NAMES.stream()
            .map(
                name ->
                    new NodeStatus(
                        name, "", Role.FOLLOWER, State.STREAMING, unknown, 0, 1 << 30, ""))
            .toList());
    return survey;
  }

  @Test
  void weightsFollowWhatOtherFilesLeaveOfAVolume() throws IOException {
    machines.values().forEach(each -> each.disk.setVolumeBytes(4L * CONTENT.length));
    AtomicFiles.replace(at("b").disk, Path.of("other"), ByteBuffer.allocate(2 * CONTENT.length));
    var survey = new RoomSurvey(at("a"), clock);
    assertThat(NAMES).map(surveyed(survey)::weight).containsExactly(1.0, 0.5, 1.0, 1.0);

    at("x").work();
    at("y").disk.setVolumeBytes(36L * CONTENT.length / 10);

    assertThat(holders()).doesNotContain("x");
    assertThat(NAMES).map(surveyed(survey)::weight).containsExactly(1.0, 0.5, 1.0, 1.0);
  }

  @Test
  void aNodeThatTellsNoRoomCountsByItsVolume() {
    at("b").failure = new KeeperNodes.TooOld(new IOException("unknown call"));
    machines.values().forEach(each -> each.disk.setVolumeBytes(4L * CONTENT.length));

    assertThat(NAMES).map(surveyed(new RoomSurvey(at("a"), clock))::weight).containsOnly(1.0);
  }

  @Test
  void onlyAFollowerWithFarMoreLoadThanMostIsBusy() {
    var survey = new RoomSurvey(at("a"), clock);
    at("a").load = 5;
    at("b").load = 5;
    at("x").load = 0.9;
    assertThat(NAMES).filteredOn(surveyed(survey)::isBusy).containsExactly("b");

    at("x").load = 3;
    assertThat(NAMES).filteredOn(surveyed(survey)::isBusy).isEmpty();
  }

  @Test
  void aRemovalBesideAFrozenKeeperFailsAfterAMinute() {
    Placer placer = new Leadership().placer;
    at("b").frozenNanos = clock.nanos();

    var removal = CompletableFuture.runAsync(() -> placer.vacate("y", () -> {}, () -> {}));
    while (!removal.isDone() && clock.nanos() < 100 * SECOND_NANOS) {
      boolean _ = clock.advanceToNextDeadline();
    }

    assertThat(clock.nanos()).isBetween(60 * SECOND_NANOS, 62 * SECOND_NANOS);
    assertThatThrownBy(removal::join).hasMessageContaining("does not get its copy");
  }

  @Test
  void aCancelledMoveGivesTheChunkItsKeepersBack() throws IOException {
    Placer placer = new Leadership().placer;
    at("x").work();

    assertThatThrownBy(() -> placer.keepOn(1, List.of("x", "a", "b"), this::cancel))
        .hasMessageContaining("cancelled");

    placer.update();
    var written = new PlacementFile(at("a").disk, Keeping.PLACEMENT);
    written.refresh();
    KeeperSet keepers = Objects.requireNonNull(written.of(1));
    assertThat(keepers.keepers()).containsExactly("a", "b", "y");
    assertThat(keepers.pinnedCopies()).isEqualTo(KeeperSet.UNPINNED);
  }

  @Test
  void noChunkIsMovedToAFullNode() {
    var term = new Leadership();
    term.report("x", Role.FOLLOWER, State.FULL, 0);

    assertThatThrownBy(() -> term.placer.keepOn(1, List.of("x", "a", "b"), Assertions::fail))
        .hasMessageContaining("node \"x\" takes no chunks now");
  }

  /** It would fetch nothing, and the move would fail after a minute. */
  @Test
  void aNearlyFullNodeOnlyStaysAKeeper() {
    var term = new Leadership();
    at("x").work();
    term.report("x", Role.FOLLOWER, State.STREAMING, 6);
    term.report("y", Role.FOLLOWER, State.STREAMING, 6);

    assertThatThrownBy(() -> term.placer.keepOn(1, List.of("x", "a", "b"), this::cancel))
        .hasMessageContaining("node \"x\" has no room for more chunks");
    assertThatThrownBy(() -> term.placer.keepOn(1, List.of("y", "a", "b"), this::cancel))
        .as("y keeps the chunk already, so the move begins")
        .hasMessageContaining("cancelled");
  }

  private void cancel() {
    throw OrreryException.of(SqlState.QUERY_CANCELED, "cancelled");
  }

  /** A term of node a, whose one hypertable gets chunks when a test asks for their keepers. */
  private final class Leadership implements Placer.Term, PlacedTables {

    private final Map<String, NodeStatus> statuses = new TreeMap<>();
    private final Placer placer;
    private long lastChunkId = 1;

    Leadership() {
      NAMES.forEach(name -> report(name, Role.FOLLOWER, State.STREAMING, 50));
      machines.values().forEach(each -> each.disk.setVolumeBytes(100L * CONTENT.length));
      placer = at("a").keeping.lead(this, this);
    }

    void report(String name, Role role, State state, long freePercent) {
      var unknown = NodeStatus.Progress.UNKNOWN;
      statuses.put(name, new NodeStatus(name, "", role, state, unknown, freePercent, 100, ""));
    }

    /** The nodes that get none of the next eight chunks. */
    List<String> leftOut() {
      clock.advance(60_000_000_000L);
      placer.update();
      var names = new ArrayList<>(NAMES);
      for (int i = 0; i < 8; i++) {
        names.removeAll(at("a").keeping.keepers(++lastChunkId));
      }
      return names;
    }

    @Override
    public FileStore files() {
      return at("a").disk;
    }

    @Override
    public List<NodeStatus> nodes() {
      return List.copyOf(statuses.values());
    }

    @Override
    public boolean isOver() {
      return false;
    }

    @Override
    public OrreryException deposed() {
      return OrreryException.of(SqlState.ADMIN_SHUTDOWN, "deposed");
    }

    @Override
    public long tableOf(long chunkId) {
      return 0;
    }

    @Override
    public long lastChunkId() {
      return lastChunkId;
    }

    @Override
    public Rule ruleOf(long table) {
      return Rule.DEFAULT;
    }
  }

  @Test
  void newChunksAvoidTheNodeThatIsLeastFit() {
    var term = new Leadership();
    assertThat(term.leftOut()).isEmpty();

    at("b").load = 5;
    assertThat(term.leftOut()).as("busy").containsExactly("b");

    term.report("x", Role.FOLLOWER, State.STREAMING, 9);
    assertThat(term.leftOut()).as("short of room").containsExactly("x");

    term.report("y", Role.FOLLOWER, State.UNREACHABLE, 50);
    assertThat(term.leftOut()).as("silent").containsExactly("y");

    term.report("b", Role.LEARNER, State.COPYING, 50);
    assertThat(term.leftOut()).as("learning").containsExactly("b");
  }

  @Test
  void anUnavailableNodeGetsNoChunksUntilItIsTakenBack() {
    var term = new Leadership();
    unavailable.add("x");
    assertThat(term.leftOut()).containsExactly("x");

    unavailable.clear();

    assertThat(term.leftOut()).doesNotContain("x");
  }

  @Test
  void aNodeThatIsNoLongerBusyGetsChunksAgain() {
    var term = new Leadership();
    at("b").load = 5;
    assertThat(term.leftOut()).containsExactly("b");

    at("b").load = 0;

    assertThat(term.leftOut()).isEmpty();
  }
}
