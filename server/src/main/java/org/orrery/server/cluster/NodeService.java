package org.orrery.server.cluster;

import java.io.IOException;
import java.nio.channels.SocketChannel;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.cluster.raft.Ballot;
import org.orrery.cluster.raft.Peer;
import org.orrery.cluster.replica.ClusterMember;
import org.orrery.cluster.replica.SwitchedFiles;
import org.orrery.pgwire.port.ClientPort;
import org.orrery.pgwire.spi.Arrival;
import org.orrery.sql.job.Job;
import org.orrery.storage.api.cluster.ChunkPlacement;
import org.orrery.storage.api.cluster.ClusterAccess;
import org.orrery.storage.api.cluster.EverywherePlacement;
import org.orrery.storage.api.cluster.NodeStatus;
import org.orrery.storage.api.cluster.ScanNodes;
import org.orrery.storage.api.cluster.UnavailableNodes;
import org.orrery.storage.api.cluster.Workshops;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Serves a node's clients. A server that is alone has one engine on the machine's files, and loads
 * nothing of the network between nodes until {@link #addNodes} makes it a {@link ClusterNode}. Safe
 * for all threads.
 */
public final class NodeService implements ClientPort.Receiver, ClusterAccess, AutoCloseable {

  private static final Logger LOG = LoggerFactory.getLogger(NodeService.class);

  /** What {@code orrery.cluster} calls a lone server without {@code orrery.node}. */
  private static final String UNNAMED = "local";

  private final NodeSetup setup;
  private final Engine.Maker engines;
  private final SwitchedFiles loneFiles;
  private final CompletableFuture<Boolean> end = new CompletableFuture<>();

  /** Held while a lone server becomes a cluster, and while one closes. */
  private final ReentrantLock changing = new ReentrantLock();

  /** Exactly one of the two is there, from the start on. */
  private volatile @Nullable Engine lone;

  private volatile @Nullable ClusterNode cluster;
  private volatile boolean isFirstOfItsData;
  private boolean isClosed;

  private NodeService(NodeSetup setup, Engine.Maker engines) {
    this.setup = setup;
    this.engines = engines;
    this.loneFiles = new SwitchedFiles(setup.files());
  }

  /**
   * Starts what the data directory and the settings ask for; {@link #open} comes next.
   *
   * @throws OrreryException {@code F0000} when they contradict each other, or the other nodes
   */
  public static NodeService start(NodeSetup setup, Engine.Maker engines) {
    var service = new NodeService(setup, engines);
    try {
      service.start();
      return service;
    } catch (IOException e) {
      service.close();
      throw OrreryException.of(SqlState.IO_ERROR, "could not use the files of the cluster")
          .withDetail(String.valueOf(e.getMessage()))
          .causedBy(e);
    } catch (RuntimeException e) {
      service.close();
      throw e;
    }
  }

  private void start() throws IOException {
    String name = Peers.ownName(setup.settings());
    List<Peer> peers = Peers.of(setup.settings());
    Ballot ballot = setup.directory().ballot();
    if (ballot != null) {
      Peer self = ballot.self();
      if (!(name.isEmpty() || name.equals(self.name()))
          || !(peers.isEmpty() || peers.contains(self))) {
        throw Admission.refusal("the data directory belongs to node %s", self);
      }
      clusterNode().resume(ballot, peers);
    } else if (!peers.isEmpty()) {
      Peer self = Peers.find(peers, name);
      if (self == null) {
        throw Admission.refusal("%s \"%s\" is none of %s", Peers.NODE, name, Peers.PEERS);
      }
      Peers.requireEnough(peers.size(), SqlState.CONFIG_FILE_ERROR);
      isFirstOfItsData =
          !clusterNode().arrive(self, peers) && !setup.shared().hasData(setup.files());
    } else {
      if (!name.isEmpty()) {
        LOG.warn("node.alone name={}: {} names no other nodes", name, Peers.PEERS);
      }
      Engine engine = engines.start(loneFiles, this);
      lone = engine;
      var _ = engine.end().thenAccept(isWanted -> endedAlone(isWanted));
    }
  }

  private ClusterNode clusterNode() {
    ClusterNode node = newNode();
    use(node);
    return node;
  }

  private ClusterNode newNode() {
    return new ClusterNode(setup, tables -> engines.start(tables, this));
  }

  private void use(ClusterNode node) {
    cluster = node;
    var _ = node.end().thenAccept(end::complete);
  }

  private void endedAlone(boolean isWanted) {
    if (cluster == null) {
      end.complete(isWanted);
    }
  }

  /** Whether this node may be about to begin a cluster without data, and so without passwords. */
  public boolean beginsEmptyCluster() {
    return isFirstOfItsData;
  }

  /** The node's ports are open: nothing keeps it from starting any more. */
  public void open() {
    ClusterNode node = cluster;
    if (node != null) {
      node.enterSoon();
      var _ = setup.scheduler().spawn("standby", () -> standBy(node));
    }
  }

  /** Prepares to lead while a node serves; otherwise the processors have better things to do. */
  private void standBy(ClusterNode node) {
    if (node.awaitSettled()) {
      node.passwords().askSoon();
      if (!node.view().isElected()) {
        engines.rehearse(this, node::awaitSettled);
      }
      // This node may have won an election meanwhile.
      if (node.awaitSettled() && !node.view().isElected()) {
        engines.tidy();
      }
    }
  }

  /** Grows with each change and each fragment that this node gets from a leader. */
  public long workDone() {
    ClusterNode node = cluster;
    return node == null ? 0 : node.workDone();
  }

  /** Completes when the node has to end: false when it has failed, and another must recover. */
  public CompletableFuture<Boolean> end() {
    return end;
  }

  /**
   * Whether this node may show its figures to other machines. A server that is alone listens to
   * them only with a password; a member listens before it knows, and finds out for the next call.
   */
  public boolean isGuarded() {
    ClusterNode node = cluster;
    if (node == null) {
      return true;
    }
    node.passwords().askSoon();
    return node.passwords().isKnown();
  }

  /** Whether this server belongs to no cluster. */
  public boolean isAlone() {
    return cluster == null;
  }

  /** The engine of this process that takes clients now. */
  public @Nullable Engine engine() {
    Engine own = lone;
    ClusterNode node = cluster;
    return own != null || node == null ? own : node.serving();
  }

  /** Whether a client that connects now is served. */
  public boolean isReady() {
    ClusterNode node = cluster;
    return !end.isDone() && (node == null || node.view().isServed());
  }

  @Override
  public void accept(SocketChannel socket, Arrival arrival) {
    Engine own = lone;
    if (own != null) {
      own.accept(socket, arrival);
    } else {
      Objects.requireNonNull(cluster).relay().accept(socket, arrival);
    }
  }

  /** This node's name. */
  public String name() {
    ClusterNode node = cluster;
    String name = node != null ? node.self().name() : Peers.ownName(setup.settings());
    return name.isEmpty() ? UNNAMED : name;
  }

  /** For SQL: a node that has just ceased to lead knows too little to answer. */
  @Override
  public List<NodeStatus> nodes() {
    List<NodeStatus> nodes = statuses();
    if (nodes.stream()
        .anyMatch(
            node ->
                node.name().equals(name())
                    && node.role() != NodeStatus.Role.LEADER
                    && node.role() != NodeStatus.Role.ALONE)) {
      throw ClusterMember.deposed();
    }
    return nodes;
  }

  @Override
  public ChunkPlacement placement() {
    ClusterNode node = cluster;
    ClusterMember member = node == null ? null : node.member();
    return member != null ? member.keeping() : new EverywherePlacement(() -> List.of(name()));
  }

  /** The nodes that this one knows about, itself included. */
  public List<NodeStatus> statuses() {
    ClusterNode node = cluster;
    if (node != null) {
      return node.statuses();
    }
    try {
      return List.of(
          new NodeStatus(
              name(),
              "",
              NodeStatus.Role.ALONE,
              NodeStatus.State.STREAMING,
              NodeStatus.Progress.UNKNOWN,
              setup.files().freeBytes(),
              setup.files().volumeBytes(),
              setup.version().name()));
    } catch (IOException e) {
      throw OrreryException.of(SqlState.IO_ERROR, "could not ask for free disk space").causedBy(e);
    }
  }

  @Override
  public @Nullable ScanNodes scanNodes() {
    ClusterNode node = cluster;
    return node == null ? null : node.scans();
  }

  /** An engine that starts alone keeps running when its server becomes a cluster. */
  @Override
  public Workshops workshops() {
    return new Workshops() {
      @Override
      public long bytesMin() {
        return followers().bytesMin();
      }

      @Override
      public boolean areUpgraded() {
        ClusterNode node = cluster;
        return node == null || node.areAllUpgraded();
      }

      @Override
      public @Nullable Job start(Order order) {
        return followers().start(order);
      }
    };
  }

  private Workshops followers() {
    ClusterNode node = cluster;
    return node == null ? Workshops.NONE : node.followers();
  }

  /** Rows of COPY that this node has parsed for leaders. */
  public long parsedRows() {
    ClusterNode node = cluster;
    return node == null ? 0 : node.relay().packedRows();
  }

  /** Segments that this node has sealed or merged for leaders. */
  public long writtenSegments() {
    ClusterNode node = cluster;
    return node == null ? 0 : node.workshop().writtenSegments();
  }

  /** How often this node has asked others for bytes of segments that it does not keep. */
  public long awayReads() {
    ClusterNode node = cluster;
    ClusterMember member = node == null ? null : node.member();
    return member == null ? 0 : member.keeping().files().awayReads();
  }

  @Override
  public void addNodes(List<String> peers, Runnable checkCancel) {
    List<Peer> newcomers = Peers.parse(String.join(",", peers), SqlState.INVALID_PARAMETER_VALUE);
    ClusterNode node = cluster;
    if (node == null) {
      node = found(newcomers, checkCancel);
    } else {
      new MemberChanges(node, setup, checkCancel).add(newcomers);
    }
    new MemberChanges(node, setup, checkCancel).awaitVoting(newcomers);
  }

  /** Makes this lone server the leader of a cluster, while its sessions go on. */
  private ClusterNode found(List<Peer> newcomers, Runnable checkCancel) {
    ClusterNode node = newNode();
    boolean isKept = false;
    try {
      List<Peer> all = new MemberChanges(node, setup, checkCancel).withFounder(newcomers);
      if (!changing.tryLock()) {
        throw MemberChanges.unfit("this server is changing already");
      }
      try {
        if (isClosed || cluster != null) {
          throw MemberChanges.unfit("this server has changed meanwhile");
        }
        node.listen(
            all.stream().filter(peer -> !newcomers.contains(peer)).toList().getFirst(), all);
        isKept = true;
        switchTo(node);
      } finally {
        changing.unlock();
      }
      return node;
    } finally {
      if (!isKept) {
        node.close();
      }
    }
  }

  private void switchTo(ClusterNode node) {
    use(node);
    try {
      loneFiles.switchTo(setup.shared(), node::found);
    } catch (IOException | RuntimeException e) {
      // The directory may be a member's by now; the next start finds out.
      node.failed(e);
      throw OrreryException.of(SqlState.IO_ERROR, "could not found the cluster").causedBy(e);
    }
    node.startLeading(lone);
    lone = null;
  }

  @Override
  public void removeNode(String name, Runnable checkCancel) {
    changes(name, checkCancel).remove(name);
    new UnavailableNodes(setup.settings()).forget(name);
  }

  @Override
  public void requireUpgraded(String feature) {
    ClusterNode node = cluster;
    if (node != null) {
      new MemberChanges(node, setup, () -> {}).requireUpgraded(feature);
    }
  }

  @Override
  public boolean drain(String name) {
    return changes(name, () -> {}).drain(name);
  }

  private MemberChanges changes(String name, Runnable checkCancel) {
    ClusterNode node = cluster;
    if (node == null || lone != null) {
      throw name.equals(name())
          ? MemberChanges.unfit("this server is alone")
          : MemberChanges.unknown(name);
    }
    return new MemberChanges(node, setup, checkCancel);
  }

  /** Ends as a crash would. */
  public void abandon() {
    end.complete(false);
    close();
  }

  /** Ends all sessions and stops. Idempotent. */
  @Override
  public void close() {
    changing.lock();
    try {
      if (isClosed) {
        return;
      }
      isClosed = true;
      Engine own = lone;
      if (own != null) {
        if (end.getNow(true)) {
          own.close();
        } else {
          own.abandon();
        }
        boolean _ = own.end().join();
      }
      ClusterNode node = cluster;
      if (node != null) {
        node.close();
      }
      end.complete(true);
    } finally {
      changing.unlock();
    }
  }
}
