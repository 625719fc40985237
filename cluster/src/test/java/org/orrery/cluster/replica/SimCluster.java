package org.orrery.cluster.replica;

import static org.assertj.core.api.Assertions.assertThat;
import static org.orrery.cluster.replica.SimTime.MILLI;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.base.seam.Clock;
import org.orrery.base.seam.FileStore;
import org.orrery.base.seam.Rng;
import org.orrery.base.seam.Scheduler;
import org.orrery.base.seam.sim.FaultPlan;
import org.orrery.base.seam.sim.FaultyFileStore;
import org.orrery.base.seam.sim.SimClock;
import org.orrery.base.seam.sim.SimFileStore;
import org.orrery.base.seam.sim.SimRng;
import org.orrery.base.seam.sim.SimScheduler;
import org.orrery.cluster.keepers.Keeping;
import org.orrery.cluster.keepers.KeptFiles;
import org.orrery.cluster.raft.Member;
import org.orrery.cluster.raft.Peer;
import org.orrery.cluster.raft.RaftNode;
import org.orrery.cluster.raft.RaftView;
import org.orrery.storage.api.cluster.NodeStatus;

/**
 * Members of a cluster in simulated time, each on a disk of its own. Whoever leads runs a {@link
 * Ledger}. Journals are tiny, so that files are used again and copies are needed all the time.
 */
final class SimCluster {

  /** What a leader starts before it serves, and writes to along with its ledger. */
  interface Engine extends AutoCloseable {
    default void write() {}

    @Override
    default void close() {}
  }

  /** What the product counts on; a test takes one of these away to see that it is noticed. */
  interface World {

    default FileStore disk(FileStore files) {
      return files;
    }

    default Clock clock(String node, Clock clock) {
      return clock;
    }

    /** Where an emptied node's new incarnation comes from. */
    default Rng chance(String node, Rng rng) {
      return rng;
    }

    default NodeCalls calls(NodeCalls calls) {
      return calls;
    }

    default Keeping.Options keeping() {
      return new Keeping.Options(() -> 0, () -> 0, _ -> false);
    }

    /** The size of a journal's file. A node that is away may lack four of them. */
    default int journalFileBytes() {
      return 8 << 10;
    }

    /** What all nodes share beside the ledger. */
    default List<Path> directories() {
      return List.of(Keeping.PLACEMENT.getParent(), Shelves.DIRECTORY);
    }

    default Engine start(FileStore files, Scheduler scheduler, Clock clock) {
      return new Engine() {};
    }

    /** Starts what a leader runs beside its ledger. */
    default void lead(ClusterMember member, long term, Scheduler scheduler) {}
  }

  /** What happens in a simulation. */
  interface Plot {
    void unfold(Scheduler scheduler, SimTime time) throws IOException;
  }

  /** Runs a plot in simulated time, with all chance drawn from a seed. */
  static void simulate(long seed, Plot plot) {
    var clock = new SimClock();
    var scheduler = new SimScheduler(new SimRng(seed), clock);
    var time = new SimTime(clock, new SimRng(seed).split("faults"));
    var isDone = new AtomicBoolean();
    var _ =
        scheduler.spawn(
            "story",
            () -> {
              try {
                plot.unfold(scheduler, time);
                isDone.set(true);
              } catch (IOException e) {
                throw new UncheckedIOException(e);
              }
            });
    try {
      scheduler.run();
    } catch (AssertionError e) {
      throw new AssertionError("orrery.seed=" + seed, e.getCause());
    }
    assertThat(isDone).as("orrery.seed=%d ended in a deadlock", seed).isTrue();
  }

  private final Scheduler scheduler;
  private final SimTime time;
  private final Rng rng;
  private final World world;
  private final SharedFiles shared;
  private final SimWires wires;
  private final Map<String, Node> nodes = new TreeMap<>();
  private final Ledger.Promises promises = new Ledger.Promises();
  private final Map<Long, String> leaders = new HashMap<>();
  private final long cluster;
  private boolean isWriting = true;

  /** A machine. */
  final class Node {
    private final Peer peer;
    private SimFileStore disk = new SimFileStore();
    private @Nullable Run run;
    private boolean hangsInNextRead;

    Node(String name) {
      peer = new Peer(name, name + ":1");
    }

    String name() {
      return peer.name();
    }

    SimFileStore disk() {
      return disk;
    }

    boolean isUp() {
      return run != null;
    }

    RaftView view() {
      ClusterMember member = run == null ? null : run.member;
      return member == null ? RaftView.NONE : member.raft().view();
    }

    ClusterMember member() {
      return Objects.requireNonNull(Objects.requireNonNull(run).member);
    }

    RaftNode raft() {
      return member().raft();
    }

    /** Ends the process and starts another; what was not synced stays so. */
    void restart() {
      if (run != null && run.member != null) {
        run.member.raft().stop();
      }
    }

    void start() {
      if (run == null) {
        Run next = new Run(this);
        run = next;
        var _ = scheduler.spawn("run " + name(), next);
      }
    }

    /** Loses what was not synced. The others notice at once, or do not. */
    void cutPower(boolean isNoticed) {
      Run ended = run;
      if (ended != null) {
        run = null;
        disk = disk.crash(rng.nextLong());
        ended.isOver = true;
        ended.plug.pull();
        if (isNoticed) {
          nodes.keySet().forEach(other -> wires.hangUp(name(), other));
        }
      }
    }

    /** Ends the process, and puts an earlier copy of the disk in the disk's place. */
    void restore(SimFileStore copy) {
      cutPower(true);
      disk = copy;
    }

    void empty() throws IOException {
      cutPower(true);
      disk = new SimFileStore();
      new ClusterDirectory(disk, world.chance(name(), rng)).join(cluster, peer, peers());
    }

    /** Has one of the next writes or syncs fail. */
    void spoil(FaultPlan.Kind kind, FaultPlan.Operation operation) {
      if (run != null) {
        run.faulty.setPlan(FaultPlan.of(run.faulty.calls() + rng.nextInt(20), kind, operation));
      }
    }

    void spoilNext(FaultPlan.Kind kind, FaultPlan.Operation operation) {
      Objects.requireNonNull(run).faulty.setPlan(FaultPlan.of(0, kind, operation));
    }

    /** Has the next read take half a minute. */
    void hangInNextRead() {
      hangsInNextRead = true;
    }

    private void awaitRead() {
      if (hangsInNextRead) {
        hangsInNextRead = false;
        time.sleep(30_000 * MILLI);
      }
    }

    boolean hasMetFault() {
      return run != null && run.faulty.hasStruck();
    }
  }

  /** A process, which starts its member again when that has failed. */
  private final class Run implements Runnable, RaftNode.Listener {
    private final Node node;
    private final FaultyFileStore faulty;
    private final FileStore files;
    private SimWires.Plug plug;
    private @Nullable ClusterMember member;
    private boolean isOver;

    Run(Node node) {
      this.node = node;
      this.faulty = new FaultyFileStore(node.disk, FaultPlan.NONE);
      this.files = new SlowFiles(world.disk(faulty), () -> time.pause(4 * MILLI), node::awaitRead);
      this.plug = wires.new Plug(node.name());
    }

    @Override
    public void run() {
      while (!isOver) {
        plug = wires.new Plug(node.name());
        Clock clock = world.clock(node.name(), time.clock());
        var outside = new RaftNode.Surroundings(files, plug, clock, scheduler, rng);
        int bytes = world.journalFileBytes();
        var options = new ClusterMember.Options(shared, "test", bytes, 4L * bytes, world.keeping());
        try (ClusterMember started =
            ClusterMember.start(outside, world.calls(plug), options, this)) {
          member = started;
          if (!isOver) {
            plug.plugIn(started);
          }
          while (!isOver && !started.raft().isStopped()) {
            lead(started);
            time.sleep(10 * MILLI);
          }
          plug.pull();
        } catch (IOException e) {
          assertThat(faulty.hasStruck()).as("a fault explains %s", e).isTrue();
        }
      }
    }

    private void lead(ClusterMember started) {
      RaftView view = started.raft().view();
      if (!view.isLeading()) {
        return;
      }
      try (Engine engine = world.start(started.files(view.term()), scheduler, time.clock())) {
        var ledger = new Ledger(started.files(view.term()), promises);
        if (!isOver && started.raft().confirm(view.term())) {
          started.raft().setServing(view.term(), true);
          world.lead(started, view.term(), scheduler);
          var _ = scheduler.spawn("queries", () -> query(ledger));
          while (!isOver && started.raft().view().term() == view.term()) {
            if (isWriting) {
              ledger.add(rng.nextLong() | 1);
              engine.write();
            }
            time.pause(30 * MILLI);
            started.files(view.term()).requireOwned();
          }
        }
      } catch (IOException | OrreryException e) {
        if (e instanceof OrreryException known && known.state() == SqlState.DATA_CORRUPTED) {
          started.distrustFiles();
        }
        started.raft().resign(view.term(), "its engine has failed: " + e.getMessage());
      }
    }

    private void query(Ledger ledger) {
      try {
        while (!isOver) {
          ledger.query();
          time.pause(40 * MILLI);
        }
      } catch (OrreryException e) {
        assertThat(e.state()).isEqualTo(SqlState.ADMIN_SHUTDOWN);
      }
    }

    @Override
    public void changed() {
      RaftView view = member == null || isOver ? RaftView.NONE : member.raft().view();
      if (view.isElected()
          && !leaders.computeIfAbsent(view.term(), _ -> node.name()).equals(node.name())) {
        failLater(new AssertionError("two leaders in term " + view.term()));
      }
    }

    @Override
    public void failed(Exception cause) {
      if (!isOver && !(cause instanceof IOException && faulty.hasStruck())) {
        failLater(
            new AssertionError(
                "node " + node.name() + " has failed by itself: " + cause.getMessage(), cause));
      }
    }
  }

  private void failLater(AssertionError error) {
    var _ =
        scheduler.spawn(
            "failure",
            () -> {
              throw error;
            });
  }

  /** Founds a cluster and starts its nodes. */
  SimCluster(Scheduler scheduler, SimTime time, World world, int count) throws IOException {
    this.scheduler = scheduler;
    this.time = time;
    this.rng = time.rng();
    this.world = world;
    List<Path> directories = new ArrayList<>(world.directories());
    directories.addFirst(Ledger.DIRECTORY);
    this.shared = new SharedFiles(directories, List.of());
    this.wires = new SimWires(time, scheduler, rng);
    for (int each = 0; each < count; each++) {
      var _ = nodes.computeIfAbsent(String.valueOf((char) ('a' + each)), Node::new);
    }
    Node first = node("a");
    shared.syncNames(first.disk);
    var directory = new ClusterDirectory(first.disk, world.chance("a", rng));
    directory.found(first.peer, peers());
    cluster = Objects.requireNonNull(directory.ballot()).cluster();
    for (Node node : nodes.values()) {
      if (!node.equals(first)) {
        node.empty();
      }
      node.start();
    }
  }

  private List<Peer> peers() {
    return nodes.values().stream().map(node -> node.peer).toList();
  }

  Scheduler scheduler() {
    return scheduler;
  }

  SimWires wires() {
    return wires;
  }

  int acknowledged() {
    return promises.count();
  }

  Node node(String name) {
    return Objects.requireNonNull(nodes.get(name));
  }

  List<Node> nodes() {
    return List.copyOf(nodes.values());
  }

  /** The node that leads the latest term; null when none does. */
  @Nullable Node leader() {
    Node found = null;
    for (Node node : nodes.values()) {
      if (node.view().isLeading() && (found == null || node.view().term() > found.view().term())) {
        found = node;
      }
    }
    return found;
  }

  /** Whether all nodes vote and keep up. */
  boolean isWhole() {
    Node leader = leader();
    List<NodeStatus> statuses = leader == null ? List.of() : leader.raft().statuses();
    return doAllVote()
        && statuses.stream().allMatch(node -> node.state() == NodeStatus.State.STREAMING);
  }

  /** Whether all nodes vote, and the leader knows that this is committed. */
  boolean doAllVote() {
    Node leader = leader();
    return leader != null
        && leader.view().members().peers().equals(peers())
        && leader.raft().areMembersSettled(leader.view().term())
        && nodes.values().stream().allMatch(node -> votes(node, leader));
  }

  private boolean votes(Node node, Node leader) {
    ClusterMember member = node.run == null ? null : node.run.member;
    return member != null
        && leader.view().members().votes(node.name(), member.identity().incarnation());
  }

  /** Adds a node to a cluster that is whole, or removes one; goes on until the change is made. */
  void resize(String name) throws IOException {
    boolean isAdded = !nodes.containsKey(name);
    Node node = nodes.computeIfAbsent(name, Node::new);
    if (isAdded) {
      node.empty();
      node.start();
    }
    await(
        "the change of members",
        () -> {
          Node leader = leader();
          if (leader == null || (leader.equals(node) && !isAdded)) {
            boolean _ = leader != null && leader.raft().handOver(leader.view().term(), "a test");
            return false;
          }
          long term = leader.view().term();
          return (leader.view().members().find(name) != null) == isAdded
              ? leader.raft().areMembersSettled(term)
              : leader
                      .raft()
                      .changeMembers(
                          term,
                          all -> isAdded ? all.with(Member.learner(node.peer)) : all.without(name))
                  && leader.raft().areMembersSettled(term);
        });
    if (!isAdded) {
      node.cutPower(true);
      nodes.remove(name);
    }
  }

  /** Waits a simulated minute at most. */
  void await(String what, BooleanSupplier holds) {
    for (long end = time.now() + 60_000 * MILLI; !holds.getAsBoolean(); time.sleep(20 * MILLI)) {
      assertThat(time.now()).as(() -> "waiting for " + what + " with " + states()).isLessThan(end);
    }
  }

  private String states() {
    return nodes.values().stream().map(node -> node.name() + " " + node.view()).toList().toString();
  }

  /** Ends all faults; the cluster must go on, and in the end all nodes must have equal files. */
  void recover() {
    wires.mend();
    nodes.values().forEach(Node::start);
    int before = acknowledged();
    await("a whole cluster", () -> isWhole() && acknowledged() > before + 3);
    rest();
    awaitEqualFiles();
  }

  void awaitEqualFiles() {
    await("equal files", () -> nodes.values().stream().map(this::content).distinct().count() == 1);
  }

  /** The ledger gets no more numbers. */
  void rest() {
    isWriting = false;
  }

  /** The ledger gets numbers again. */
  void resume() {
    isWriting = true;
  }

  private Map<Path, ByteBuffer> content(Node node) {
    try {
      Map<Path, ByteBuffer> content = new HashMap<>();
      shared.list(node.disk).forEach(f -> content.put(f, ByteBuffer.wrap(node.disk.content(f))));
      return content;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Checks that a stopped node's files, taken out of the cluster, keep all promises. */
  void checkAlone(Node node) throws IOException {
    var _ =
        new ClusterDirectory(node.disk, rng)
            .detach(
                KeptFiles.ofStopped(node.disk, shared.directories(), time.clock()),
                missing -> assertThat(missing).isEmpty());
    assertThat(new ClusterDirectory(node.disk, rng).ballot()).isNull();
    new Ledger(node.disk, promises).query();
    world.start(node.disk, scheduler, time.clock()).close();
  }

  void stop() {
    new ArrayList<>(nodes.values()).forEach(node -> node.cutPower(false));
  }
}
