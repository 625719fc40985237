package org.orrery.cluster.replica;

import static org.assertj.core.api.Assertions.assertThat;
import static org.orrery.cluster.replica.SimTime.MILLI;

import java.io.IOException;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.nio.ByteBuffer;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.base.seam.FileStore;
import org.orrery.base.seam.Rng;
import org.orrery.base.seam.Scheduler;
import org.orrery.base.seam.StoredFile;
import org.orrery.base.seam.sim.SimFileStore;
import org.orrery.cluster.keepers.Keeping;
import org.orrery.cluster.keepers.PlacedTables;
import org.orrery.cluster.keepers.SampleSegments;
import org.orrery.cluster.raft.Peer;
import org.orrery.cluster.replica.SimCluster.Node;
import org.orrery.storage.api.cluster.ChunkPlacement;
import org.orrery.storage.api.cluster.ChunkPlacement.Rule;
import org.orrery.storage.chunk.container.SegmentFiles;
import org.orrery.storage.manifest.AtomicFiles;

/**
 * A toy engine for a {@link SimCluster} that writes, reads, removes and moves segments, and a watch
 * over all disks: no node may remove a segment unless three others have it for good.
 */
class Shelves implements SimCluster.World, PlacedTables {

  static final Path DIRECTORY = Path.of("segments");

  private static final int FILES_MAX = 14;
  private static final List<byte[]> CONTENTS =
      IntStream.range(0, 5).mapToObj(seed -> SampleSegments.of(seed, 1 + seed % 3)).toList();

  /** One life of a name. */
  private static final class Shelved {
    private final byte[] content;

    /** Copies that faults have destroyed since the cluster was last settled. */
    private int lost;

    Shelved(byte[] content) {
      this.content = content;
    }
  }

  private final SimTime time;
  private final Rng rng;

  /** The files that were acknowledged, and that no engine has begun to remove. */
  private final NavigableMap<Path, Shelved> live = new TreeMap<>();

  private final Set<Path> returned = new HashSet<>();
  private final Map<Long, Rule> rules = new HashMap<>();
  private final List<String> breaches = new ArrayList<>();
  private @Nullable SimCluster cluster;
  private long lastChunkId = 1;
  private int container;
  private boolean isWorking = true;
  private int givenUp;

  Shelves(SimTime time) {
    this.time = time;
    this.rng = time.rng();
  }

  void watch(SimCluster watched) {
    cluster = watched;
  }

  SimCluster cluster() {
    return Objects.requireNonNull(cluster);
  }

  int givenUp() {
    return givenUp;
  }

  void setWorking(boolean isOn) {
    isWorking = isOn;
  }

  void setRule(long table, Rule rule) {
    rules.put(table, rule);
  }

  @Override
  public long tableOf(long chunkId) {
    return chunkId % 2;
  }

  @Override
  public long lastChunkId() {
    return lastChunkId;
  }

  @Override
  public Rule ruleOf(long table) {
    return rules.getOrDefault(table, Rule.DEFAULT);
  }

  @Override
  public Keeping.Options keeping() {
    return new Keeping.Options(() -> 0, () -> 2_000 * MILLI, _ -> false);
  }

  /** Whether a file's sync does anything. */
  boolean syncs(Path file) {
    return true;
  }

  private interface Interceptor {
    @Nullable Object call(Method method, Object[] arguments) throws ReflectiveOperationException;
  }

  private static <T> T proxy(Class<T> type, Interceptor interceptor) {
    return type.cast(
        Proxy.newProxyInstance(
            type.getClassLoader(),
            new Class<?>[] {type},
            (_, method, arguments) -> {
              try {
                return interceptor.call(method, arguments);
              } catch (InvocationTargetException e) {
                throw Objects.requireNonNull(e.getCause());
              }
            }));
  }

  @Override
  public FileStore disk(FileStore files) {
    return proxy(
        FileStore.class,
        (method, arguments) -> {
          Object result = method.invoke(files, arguments);
          if (method.getName().equals("delete") && result.equals(true)) {
            removed((Path) arguments[0]);
          }
          return result instanceof StoredFile file && !syncs((Path) arguments[0])
              ? proxy(
                  StoredFile.class,
                  (call, values) ->
                      call.getName().equals("sync") ? null : call.invoke(file, values))
              : result;
        });
  }

  private void removed(Path path) {
    Shelved file = live.get(path);
    // A node that lags removes an earlier file of a name that has returned.
    if (file == null || returned.contains(path)) {
      return;
    }
    givenUp++;
    List<String> holders = holders(path, true);
    if (holders.size() + file.lost < ChunkPlacement.COPIES_MIN) {
      breaches.add("%s was removed while only %s had it".formatted(path, holders));
    }
  }

  /** The nodes whose disks have a sound copy. */
  private List<String> holders(Path path, boolean isAfterPowerCut) {
    List<String> names = new ArrayList<>();
    for (Node node : cluster().nodes()) {
      SimFileStore disk = isAfterPowerCut ? node.disk().crash(rng.nextLong()) : node.disk();
      if (disk.list(DIRECTORY).contains(path.getFileName())
          && Arrays.equals(disk.content(path), Objects.requireNonNull(live.get(path)).content)) {
        names.add(node.name());
      }
    }
    return names;
  }

  void requireNoBreach() {
    assertThat(breaches).as("removals of needed copies").isEmpty();
  }

  /** A fault is about to destroy a node's copies. */
  void loseOneCopyOfEach() {
    live.values().forEach(file -> file.lost++);
  }

  /** Flips a bit of one copy. */
  void damage(Node node) {
    List<Path> held =
        live.keySet().stream().filter(path -> holders(path, false).contains(node.name())).toList();
    if (!held.isEmpty()) {
      Path path = held.get(rng.nextInt(held.size()));
      Shelved file = Objects.requireNonNull(live.get(path));
      file.lost++;
      node.disk().flipBit(path, rng.nextInt(Byte.SIZE * file.content.length));
    }
  }

  /** Removes one copy while its node is down. */
  void mislay(Node node) {
    node.cutPower(true);
    assertThat(node.disk().delete(live.lastKey())).isTrue();
    node.start();
  }

  /** Whether the keepers and no other nodes have each file; faults are forgotten if so. */
  boolean isSettled() {
    Node leader = cluster().leader();
    if (leader == null || !cluster().isWhole()) {
      return false;
    }
    for (Path path : live.keySet()) {
      List<String> keepers = leader.member().keeping().keepers(chunkOf(path));
      if (!Set.copyOf(keepers).equals(Set.copyOf(holders(path, false)))) {
        return false;
      }
    }
    live.values().forEach(file -> file.lost = 0);
    return true;
  }

  private static long chunkOf(Path path) {
    return SegmentFiles.chunkOf(path.getFileName().toString());
  }

  /** Checks that some files have all that was acknowledged. */
  void requireAll(FileStore files) throws IOException {
    // A last write may end meanwhile.
    Map<Path, Shelved> acknowledged = new TreeMap<>(live);
    List<Path> names = files.list(DIRECTORY);
    for (Map.Entry<Path, Shelved> each : acknowledged.entrySet()) {
      assertThat(names).contains(each.getKey().getFileName());
      assertThat(AtomicFiles.read(files, each.getKey())).isEqualTo(each.getValue().content);
    }
  }

  @Override
  public void lead(ClusterMember member, long term, Scheduler scheduler) {
    var _ = member.place(term, this, scheduler);
    var _ =
        scheduler.spawn(
            "shelves", () -> whileLeading(member, term, () -> work(member.files(term))));
    var _ = scheduler.spawn("moves", () -> whileLeading(member, term, () -> move(member)));
  }

  private interface Step {
    void take() throws IOException;
  }

  private void whileLeading(ClusterMember member, long term, Step step) {
    while (member.raft().view().term() == term && member.raft().view().isLeading()) {
      try {
        if (isWorking) {
          step.take();
        }
      } catch (IOException | OrreryException e) {
        assertThat(e instanceof OrreryException known && known.state() == SqlState.DATA_CORRUPTED)
            .as("damage: %s", e)
            .isFalse();
      }
      time.sleep(150 * MILLI);
    }
  }

  private void work(FileStore files) throws IOException {
    files.requireOwned();
    if (live.size() < FILES_MAX) {
      lastChunkId += rng.nextInt(2);
      write(files, DIRECTORY.resolve(SegmentFiles.nameOf(lastChunkId, container++)));
      return;
    }
    Path path = List.copyOf(live.keySet()).get(rng.nextInt(live.size()));
    Shelved file = Objects.requireNonNull(live.get(path));
    if (rng.nextInt(3) == 0) {
      live.remove(path);
      boolean _ = files.delete(path);
      if (rng.nextInt(3) == 0) {
        returned.add(path);
        write(files, path);
      }
    } else if (file.lost == 0) {
      byte[] read = readOrNull(files, path);
      files.requireOwned();
      if (file.equals(live.get(path)) && file.lost == 0) {
        assertThat(read).as("the bytes of %s", path).isEqualTo(file.content);
      }
    }
  }

  private static byte @Nullable [] readOrNull(FileStore files, Path path) throws IOException {
    try (StoredFile file = files.open(path, FileStore.Mode.READ)) {
      var bytes = new byte[(int) file.length()];
      int _ = file.read(0, ByteBuffer.wrap(bytes));
      return bytes;
    } catch (NoSuchFileException _) {
      return null;
    }
  }

  private void write(FileStore files, Path path) {
    byte[] content = CONTENTS.get(rng.nextInt(CONTENTS.size()));
    AtomicFiles.replace(files, path, ByteBuffer.wrap(content));
    live.put(path, new Shelved(content));
  }

  /** Gives a chunk random keepers, and seldom waits for them. */
  private void move(ClusterMember member) {
    List<String> names =
        new ArrayList<>(member.raft().view().members().peers().stream().map(Peer::name).toList());
    if (live.isEmpty() || names.size() < ChunkPlacement.COPIES_MIN) {
      return;
    }
    while (names.size() > ChunkPlacement.COPIES_MIN) {
      names.remove(rng.nextInt(names.size()));
    }
    long end = time.now() + rng.nextInt(400) * MILLI;
    member
        .keeping()
        .keepOn(
            chunkOf(List.copyOf(live.keySet()).get(rng.nextInt(live.size()))),
            names,
            () -> {
              if (time.now() > end) {
                throw OrreryException.of(SqlState.QUERY_CANCELED, "cancelled");
              }
            });
  }
}
