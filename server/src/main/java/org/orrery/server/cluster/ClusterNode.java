package org.orrery.server.cluster;

import static java.util.concurrent.TimeUnit.SECONDS;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.channels.SocketChannel;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.base.seam.FileStore;
import org.orrery.base.seam.Scheduler;
import org.orrery.cluster.FollowerScrubbing;
import org.orrery.cluster.keepers.Keeping;
import org.orrery.cluster.raft.Ballot;
import org.orrery.cluster.raft.Peer;
import org.orrery.cluster.raft.RaftNode;
import org.orrery.cluster.raft.RaftView;
import org.orrery.cluster.replica.ClusterMember;
import org.orrery.cluster.replica.KeptLines;
import org.orrery.cluster.replica.NodeCalls;
import org.orrery.cluster.replica.NodeDescription;
import org.orrery.cluster.replica.NodeDescription.Standing;
import org.orrery.cluster.rpc.NodeNetwork;
import org.orrery.cluster.rpc.NodeTls;
import org.orrery.cluster.work.NodeWorkshops;
import org.orrery.cluster.work.Workshop;
import org.orrery.storage.api.cluster.NodeStatus;
import org.orrery.storage.api.cluster.UnavailableNodes;
import org.orrery.storage.api.cluster.Workshops;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * This process as a node of a cluster: its port for other nodes, and once it has joined them its
 * {@link ClusterMember} and {@link Leading}. Safe for all threads.
 */
final class ClusterNode implements NodeNetwork.Host, RaftNode.Listener {

  private static final Logger LOG = LoggerFactory.getLogger(ClusterNode.class);

  /** Between two surveys of a node that waits for its cluster. */
  private static final long SURVEY_NANOS = 150_000_000L;

  /** Between two surveys of a member that hears no leader. */
  private static final long REMOVAL_SURVEY_NANOS = 2_000_000_000L;

  /** A node that is its cluster's only voter elects itself with a few syncs. */
  private static final long FIRST_TERM_NANOS_MAX = 10_000_000_000L;

  private final NodeSetup setup;
  private final Function<FileStore, Engine> engines;
  private final @Nullable NodeTls tls;
  private final NodeNetwork network;
  private final UpgradedNodes upgraded = new UpgradedNodes(this::survey);
  private final Signal signal = new Signal();
  private final Relay relay;
  private final PasswordWatch passwords;
  private final UnavailableNodes unavailable;
  private final Workshop workshop;
  private final Workshops followers;
  private final List<Scheduler.Task> threads = new CopyOnWriteArrayList<>();

  /** False when the node has failed; true when it was removed from its cluster. */
  private final CompletableFuture<Boolean> end = new CompletableFuture<>();

  private volatile Peer self = new Peer("", "");
  private volatile List<Peer> named = List.of();
  private volatile @Nullable ClusterMember member;
  private volatile @Nullable Leading leading;
  private volatile @Nullable ScanService scans;
  private volatile boolean isClosing;

  /** What the log has said last. Under Raft's lock. */
  private RaftView announced = RaftView.NONE;

  /** A node that can ask others, and does not listen yet. */
  ClusterNode(NodeSetup setup, Function<FileStore, Engine> engines) {
    this.setup = setup;
    this.engines = engines;
    this.unavailable = new UnavailableNodes(setup.settings());
    this.tls = setup.certificates().get();
    this.network =
        new NodeNetwork(
            tls,
            setup.version(),
            setup.settings().number("max_connections"),
            setup.scheduler(),
            setup.clock());
    this.relay = new Relay(network, this::view, this::serving, signal, setup, Relay.CLIENTS_MAX);
    this.passwords = new PasswordWatch(this, setup);
    this.workshop =
        new Workshop(
            () -> Objects.requireNonNull(member).keeping().readOnlyFiles(),
            setup.files(),
            setup.clock(),
            setup.scheduler(),
            setup.rng());
    network.serve(NodeCalls.Service.WRITE_SEGMENT, workshop);
    this.followers =
        new NodeWorkshops(
            new KeptLines(network, NodeCalls.Service.WRITE_SEGMENT)::call,
            this::inUse,
            chunkId -> Objects.requireNonNull(member).keeping().keepers(chunkId),
            this::isShortOfProcessors,
            setup.clock(),
            setup.scheduler());
  }

  /** The nodes without the followers that are to get no work. */
  private List<NodeStatus> inUse() {
    return statuses().stream()
        .filter(node -> node.role() == NodeStatus.Role.LEADER || !unavailable.contains(node.name()))
        .toList();
  }

  private boolean isShortOfProcessors() {
    Engine engine = serving();
    return engine != null && engine.activeSessions() >= setup.scheduler().computeThreads();
  }

  /** Checks that this node may talk to some others. */
  void requireReachable(List<Peer> peers, SqlState state) {
    if (tls == null) {
      Peers.requireLocal(peers, state);
    }
  }

  Survey survey(List<Peer> peers) {
    return Survey.of(
        peers.stream().filter(peer -> !peer.equals(self)).toList(), network, setup.clock());
  }

  /**
   * A process's first calls may spend their time on loading classes, so silence gets a second try.
   */
  private Survey firstSurvey(List<Peer> peers) {
    Survey survey = survey(peers);
    return survey.silent().isEmpty() ? survey : survey(peers);
  }

  /** Opens the port for other nodes. */
  void listen(Peer own, List<Peer> peers) {
    self = own;
    named = peers;
    if (tls == null) {
      LOG.warn(
          "cluster.trust: every account of this machine may act as a node, there are no"
              + " certificates");
    } else if (!tls.name().equals(own.name())) {
      throw Admission.refusal(
          "the certificate is that of node \"%s\", not of \"%s\"", tls.name(), own.name());
    }
    try {
      network.listen(own.name(), listenAddress(own), this);
    } catch (IOException e) {
      throw OrreryException.of(
              SqlState.OBJECT_IN_USE, "could not listen for nodes on \"%s\"", own.address())
          .withDetail(String.valueOf(Objects.requireNonNullElse(e.getCause(), e).getMessage()))
          .causedBy(e);
    }
    threads.add(setup.scheduler().spawn("relay-watch", relay::watch));
  }

  private InetSocketAddress listenAddress(Peer own) {
    String host = setup.settings().text("orrery.node_listen_address");
    Peer chosen = host.isEmpty() ? own : new Peer(own.name(), host + ":" + own.port());
    requireReachable(List.of(chosen), SqlState.CONFIG_FILE_ERROR);
    // On its own machine a host's name often stands for a loopback address.
    return host.isEmpty() && !Peers.isLocal(own) && !Peers.isLiteral(own)
        ? new InetSocketAddress(own.port())
        : new InetSocketAddress(Peers.address(chosen), own.port());
  }

  /**
   * Starts a node that has been a member before.
   *
   * @param peers as the settings list them; may be empty
   */
  void resume(Ballot ballot, List<Peer> peers) throws IOException {
    List<Peer> members = storedMembers(peers);
    requireReachable(members, SqlState.CONFIG_FILE_ERROR);
    passwords.recall();
    listen(ballot.self(), members);
    List<Peer> known = Stream.concat(members.stream(), peers.stream()).distinct().toList();
    requireReachable(known, SqlState.CONFIG_FILE_ERROR);
    Survey survey = firstSurvey(members);
    if (removalWatch(ballot).isUnlisted(survey)) {
      throw Admission.removed(self);
    }
    new Admission(setup, self, peers).checkMember(ballot, members, survey);
    if (!peers.isEmpty() && !peers.equals(setup.directory().namedPeers())) {
      setup.directory().setNamedPeers(peers);
    }
    try {
      startMember();
    } catch (OrreryException e) {
      Survey.Answer leader = survey.serving();
      // Only while the others do without this node can it have nothing that they need.
      if (e.state() != SqlState.DATA_CORRUPTED
          || leader == null
          || leader.node().cluster() != ballot.cluster()) {
        throw e;
      }
      LOG.warn("cluster.journal_given_up: {}", e.message());
      setup.directory().forget(leader.node().peers());
      startMember();
    }
    startLeading(null);
  }

  private List<Peer> storedMembers(List<Peer> otherwise) throws IOException {
    try {
      return setup.directory().members();
    } catch (OrreryException e) {
      if (otherwise.isEmpty()) {
        throw e;
      }
      return otherwise;
    }
  }

  /**
   * Starts a node that belongs to no cluster yet; it joins or founds one when it can.
   *
   * @return whether a cluster is there already
   */
  boolean arrive(Peer own, List<Peer> peers) throws IOException {
    requireReachable(peers, SqlState.CONFIG_FILE_ERROR);
    listen(own, peers);
    Survey survey = firstSurvey(peers);
    new Admission(setup, own, peers).checkNewcomer(survey);
    return survey.find(each -> each.node().cluster() != 0) != null;
  }

  /** Lets a node that has arrived join, once nothing else can keep it from starting. */
  void enterSoon() {
    if (member == null) {
      threads.add(setup.scheduler().spawn("cluster-join", this::enter));
    }
  }

  private void enter() {
    var admission = new Admission(setup, self, named);
    String said = "";
    try {
      while (!isClosing) {
        String awaited = tryToEnter(admission);
        if (awaited == null) {
          setup.directory().setNamedPeers(named);
          startMember();
          startLeading(null);
          return;
        }
        if (!awaited.equals(said)) {
          LOG.info("cluster.waits for {}", awaited);
          said = awaited;
        }
        boolean _ = pause(SURVEY_NANOS);
      }
    } catch (IOException | RuntimeException e) {
      failed(e);
    }
  }

  private @Nullable String tryToEnter(Admission admission) throws IOException {
    try {
      return admission.enter(survey(named));
    } catch (OrreryException e) {
      if (e.state() != SqlState.CONFIG_FILE_ERROR) {
        throw e;
      }
      // The node that came later is the one that refuses to start.
      return "the others to fit: " + e.message();
    }
  }

  /**
   * Founds a cluster with the files of an engine that runs, while none of them changes.
   *
   * @return the files for that engine from now on
   */
  FileStore found() throws IOException {
    setup.directory().found(self, named);
    ClusterMember first = startMember();
    if (!signal.await(FIRST_TERM_NANOS_MAX, () -> view().isLeading())) {
      throw new IOException("the first node has not begun to lead");
    }
    LOG.info("cluster.founded node={} peers={}", self.name(), Peers.show(named));
    return first.files(view().term());
  }

  private ClusterMember startMember() throws IOException {
    var outside =
        new RaftNode.Surroundings(
            setup.files(), network.transport(), setup.clock(), setup.scheduler(), setup.rng());
    var options =
        ClusterMember.Options.standard(
            setup.shared(),
            setup.version().name(),
            new Keeping.Options(
                () -> SECONDS.toNanos(setup.settings().number("orrery.spare_copy_time")),
                () -> SECONDS.toNanos(setup.settings().number("orrery.dead_node_time")),
                unavailable::contains));
    ClusterMember started = ClusterMember.start(outside, network, options, this);
    member = started;
    var service = new ScanService(started, network, setup, this::inUse);
    scans = service;
    network.serve(NodeCalls.Service.RUN_FRAGMENT, service);
    threads.add(setup.scheduler().spawn("scan-files", () -> closeIdleFiles(service)));
    threads.add(setup.scheduler().spawn("follower-scrubbing", () -> scrub(started)));
    network.deliverTo(started.raft());
    threads.add(setup.scheduler().spawn("removal-watch", () -> watchRemoval(started.identity())));
    return started;
  }

  private void scrub(ClusterMember started) {
    var scrubbing = new FollowerScrubbing(setup.files(), started, setup.clock());
    for (long nanos = FollowerScrubbing.ROUND_NANOS; pause(nanos); ) {
      nanos = scrubbing.round();
    }
  }

  private RemovalWatch removalWatch(Ballot ballot) {
    return new RemovalWatch(self, ballot.cluster(), this::survey);
  }

  private void watchRemoval(Ballot ballot) {
    RemovalWatch watch = removalWatch(ballot);
    while (pause(REMOVAL_SURVEY_NANOS)) {
      RaftView view = view();
      if (watch.isRemoved(view.leader() != null, view.members().peers())) {
        endAsRemoved();
        return;
      }
    }
  }

  private void endAsRemoved() {
    LOG.warn("cluster.removed node={}: it stops, and its data directory can go", self.name());
    end.complete(true);
  }

  /** Grows with each change and each fragment that this node gets. */
  long workDone() {
    ScanService service = scans;
    return service == null ? 0 : raft().lastIndex() + service.answered();
  }

  private void closeIdleFiles(ScanService service) {
    while (pause(ScanService.IDLE_NANOS)) {
      service.closeIdle();
    }
  }

  /** Null until this node has joined. */
  @Nullable ScanService scans() {
    return scans;
  }

  /** Runs an engine whenever this node leads; at first the given one, if any. */
  void startLeading(@Nullable Engine adopted) {
    var thread =
        new Leading(
            Objects.requireNonNull(member), engines, relay, signal, setup.scheduler(), adopted);
    leading = thread;
    if (isClosing) {
      thread.stop();
    }
    threads.add(setup.scheduler().spawn("cluster-lead", thread));
  }

  @Override
  public void changed() {
    RaftView view = view();
    if (view.leader() != null
        && !view.isElected()
        && (view.term() != announced.term() || announced.leader() == null)) {
      LOG.info("cluster.follows leader={} term={}", view.leader(), view.term());
    }
    if (announced.members().find(self.name()) != null
        && view.leader() != null
        && view.isServed()
        && view.members().find(self.name()) == null
        && announced.members().votes(self.name(), incarnation())) {
      endAsRemoved();
    }
    announced = view.leader() != null ? view : announced;
    signal.raise();
  }

  private long incarnation() {
    ClusterMember known = member;
    return known == null ? 0 : known.identity().incarnation();
  }

  @Override
  public void failed(Exception cause) {
    LOG.error("cluster.node_failed", cause);
    end.complete(false);
  }

  CompletableFuture<Boolean> end() {
    return end;
  }

  /** Waits until some node serves and this one could lead; false when it closes before. */
  boolean awaitSettled() {
    return signal.await(
            Long.MAX_VALUE,
            () ->
                isClosing
                    || (view().isServed()
                        && !view().isCopying()
                        && view().members().votes(self.name(), incarnation())))
        && !isClosing;
  }

  /** Waits for a time; false when this node closes before. */
  private boolean pause(long nanos) {
    return !signal.await(nanos, () -> isClosing);
  }

  RaftView view() {
    ClusterMember known = member;
    return known == null ? RaftView.NONE : known.raft().view();
  }

  /** Only for callers that know that this node has joined, such as its engine. */
  RaftNode raft() {
    return Objects.requireNonNull(member).raft();
  }

  /** Null until this node has joined. */
  @Nullable ClusterMember member() {
    return member;
  }

  Peer self() {
    return self;
  }

  /** What this node does for leaders. */
  Workshop workshop() {
    return workshop;
  }

  /**
   * Whether all members are known to speak this node's protocol. A lost leader is known by its
   * calls.
   */
  boolean areAllUpgraded() {
    List<NodeStatus> all = statuses();
    List<NodeStatus> doubtful =
        all.stream()
            .filter(each -> !each.name().equals(self.name()))
            .filter(each -> network.protocolOf(each.name()) < setup.version().protocol())
            .toList();
    // Only a leader has the status of each member.
    return all.size() == view().members().all().size()
        && upgraded.includeAll(doubtful, setup.version());
  }

  /** What others do for this node while it leads. */
  Workshops followers() {
    return followers;
  }

  PasswordWatch passwords() {
    return passwords;
  }

  Relay relay() {
    return relay;
  }

  /** This node's engine, while it takes clients. */
  @Nullable Engine serving() {
    Leading thread = leading;
    return thread == null ? null : thread.serving();
  }

  void drain(long term) {
    Objects.requireNonNull(leading).drain(term);
  }

  /** The nodes that this one knows about; at least itself. */
  List<NodeStatus> statuses() {
    ClusterMember known = member;
    List<NodeStatus> all = known == null ? List.of() : known.raft().statuses();
    return !all.isEmpty()
        ? all
        : List.of(
            new NodeStatus(
                self.name(),
                self.address(),
                NodeStatus.Role.LEARNER,
                NodeStatus.State.UNREACHABLE,
                NodeStatus.Progress.UNKNOWN,
                -1,
                -1,
                setup.version().name()));
  }

  @Override
  public byte[] answer(NodeCalls.Service service, byte[] request) throws IOException {
    ClusterMember known = member;
    if (service == NodeCalls.Service.DESCRIBE) {
      return describe().encode();
    }
    if (known == null) {
      throw new IOException("this node has joined no cluster");
    }
    byte[] answer = known.answer(service, request);
    Engine engine = serving();
    if (service == NodeCalls.Service.LIST_FILES && engine != null) {
      // The copy takes damage along, but also gets the changes that mend it.
      engine.scrubSoon();
    }
    return answer;
  }

  private NodeDescription describe() throws IOException {
    ClusterMember known = member;
    Ballot ballot = known != null ? known.identity() : setup.directory().ballot();
    RaftView view = view();
    Standing standing;
    if (ballot == null) {
      standing = setup.shared().hasData(setup.files()) ? Standing.ALONE : Standing.EMPTY;
    } else {
      standing = view.isLeading() && view.isServed() ? Standing.SERVING : Standing.MEMBER;
    }
    // A newcomer joins as soon as it is listed. If the next leader lacked that entry, the newcomer
    // would take itself for removed.
    List<Peer> members = view.committedMembers().peers();
    return new NodeDescription(
        setup.version(),
        self,
        ballot == null ? 0 : ballot.cluster(),
        standing,
        members.isEmpty() ? named : members,
        setup.clock().wallMicros(),
        passwords.isKnown());
  }

  @Override
  public @Nullable SocketChannel admit(byte[] client) throws IOException {
    return relay.admit(client);
  }

  /** Ends the engine, hands over if this node leads, and leaves. Once. */
  void close() {
    isClosing = true;
    relay.close();
    Leading thread = leading;
    if (thread != null) {
      thread.stop();
    }
    try {
      for (int each = 0; each < threads.size(); each++) {
        threads.get(each).join();
      }
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
    ClusterMember known = member;
    if (known != null) {
      known.raft().stop();
    }
    network.close();
    try {
      if (known != null) {
        known.close();
      }
    } catch (IOException e) {
      LOG.warn("cluster.files_not_closed", e);
    }
  }
}
