package org.orrery.server;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import org.orrery.base.error.OrreryException;
import org.orrery.base.seam.Clock;
import org.orrery.base.seam.FileStore;
import org.orrery.base.seam.system.SystemClock;
import org.orrery.base.seam.system.SystemRng;
import org.orrery.base.seam.system.SystemScheduler;
import org.orrery.base.setting.ServerSettings;
import org.orrery.cluster.LocalNode;
import org.orrery.cluster.replica.NodeDescription;
import org.orrery.cluster.replica.SharedFiles;
import org.orrery.pgwire.port.ClientPort;
import org.orrery.pgwire.port.KeepAlive;
import org.orrery.server.cluster.Engine;
import org.orrery.server.cluster.NodeService;
import org.orrery.server.cluster.NodeSetup;
import org.orrery.server.command.NodeLauncher;
import org.orrery.server.config.ConfigFiles;
import org.orrery.server.config.LoginSecret;
import org.orrery.server.config.ServerConfig;
import org.orrery.server.engine.LocalSession;
import org.orrery.server.engine.SqlEngine;
import org.orrery.server.http.EngineFigures;
import org.orrery.server.http.NodeProbe;
import org.orrery.server.log.ServerLog;
import org.orrery.server.rehearsal.Practice;
import org.orrery.server.rehearsal.Standby;
import org.orrery.storage.api.cluster.ClusterAccess;
import org.orrery.storage.api.cluster.NodeStatus;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A running node: its ports, and the service behind them, in which engines come and go. */
final class NodeAssembly implements NodeLauncher.RunningNode, NodeProbe {

  private static final Logger LOG = LoggerFactory.getLogger(NodeAssembly.class);

  /** A client that has waited less between two statements is still at work. */
  private static final long IDLE_MICROS_MIN = 20_000;

  /** What all nodes of a cluster have. Certificates and {@code orrery.conf} are each node's own. */
  private static final SharedFiles SHARED =
      new SharedFiles(
          LocalNode.directories(),
          List.of(
              Path.of("reserve"),
              LoginSecret.FILE,
              LoginSecret.PREPARED,
              Path.of(ConfigFiles.BY_SYSTEM),
              ConfigFiles.PREPARED));

  /** Closed last to first. */
  private final List<AutoCloseable> parts;

  private final NodeService service;
  private final String address;
  private final CountDownLatch closed = new CountDownLatch(1);
  private final AtomicBoolean isClosing = new AtomicBoolean();

  private NodeAssembly(List<AutoCloseable> parts, NodeService service, String address) {
    this.parts = parts;
    this.service = service;
    this.address = address;
  }

  /** As {@link NodeLauncher#start}. */
  static NodeAssembly start(ServerConfig config) {
    var parts = new ArrayList<AutoCloseable>();
    parts.add(config);
    try {
      return start(config, parts);
    } catch (RuntimeException e) {
      SqlEngine.closeAll(parts);
      throw e;
    }
  }

  private static NodeAssembly start(ServerConfig config, List<AutoCloseable> parts) {
    var clock = new SystemClock();
    var rng = new SystemRng();
    var scheduler = new SystemScheduler();
    parts.add(scheduler);
    var engines =
        new Engines(config, clock, new TlsFiles(config, clock, rng), new AtomicBoolean(true));
    var setup =
        new NodeSetup(
            config.files(),
            SHARED,
            config.settings(),
            engines.tls::forNodes,
            engines.tls,
            NodeDescription.Version.current(config.build().version()),
            config.build().describe(),
            SqlEngine::builtins,
            clock,
            scheduler,
            rng);
    NodeService service = NodeService.start(setup, engines);
    parts.add(service);
    var port = new ClientPort(service, () -> keepAlive(config.settings()), scheduler, clock);
    parts.add(port);
    // A node that may not lead must not find out only then that its certificate is of no use.
    engines.follow();
    var listeners = new Listeners(port, config, mayHavePassword(service, config));
    var node = new NodeAssembly(parts, service, listeners.open(parts));
    listeners.openHttp(node, scheduler, parts);
    service.open();
    if (service.isAlone() && Practice.isWanted()) {
      var practice = new Practice(config, clock, () -> isBusy(service, clock));
      parts.add(practice);
      var _ = scheduler.spawn("practice", practice);
    }
    if (IdleHeap.isWanted()) {
      var heap =
          IdleHeap.of(
              clock, () -> !service.isAlone() && service.engine() == null, service::workDone);
      parts.add(heap);
      var _ = scheduler.spawn("idle-heap", heap);
    }
    LOG.info(
        "node.started version={} commit={} java={}",
        config.build().version(),
        config.build().commit(),
        Runtime.version());
    return node;
  }

  private static boolean isBusy(NodeService service, Clock clock) {
    return !(service.engine() instanceof SqlEngine own)
        || own.isUsedSince(clock.wallMicros() - IDLE_MICROS_MIN);
  }

  private static KeepAlive keepAlive(ServerSettings settings) {
    return new KeepAlive(
        (long) settings.value("tcp_keepalives_idle").number(),
        (long) settings.value("tcp_keepalives_interval").number(),
        (long) settings.value("tcp_keepalives_count").number());
  }

  /** Only an engine knows; a stranger without a password is refused by the leader's in any case. */
  private static boolean mayHavePassword(NodeService service, ServerConfig config) {
    if (service.isAlone() && service.engine() instanceof SqlEngine own) {
      return own.hasPasswords();
    }
    return !service.beginsEmptyCluster() || config.initialPassword() != null;
  }

  /**
   * Makes the node's engines.
   *
   * @param isCold whether no engine has begun to warm up in this process
   */
  private record Engines(ServerConfig config, Clock clock, TlsFiles tls, AtomicBoolean isCold)
      implements Engine.Maker {

    Engines {
      ServerLog.follow(config.settings());
    }

    /** Reads the certificate now, and has it and the log follow the settings. */
    void follow() {
      var _ = tls.get();
      config
          .settings()
          .onReload(
              () -> {
                config.settings().noteReload(clock.wallMicros());
                ServerLog.follow(config.settings());
                var _ = tls.get();
              });
    }

    @Override
    public Engine start(FileStore tables, ClusterAccess cluster) {
      var configuration = new ConfigFiles(tables, config.dataDirectory());
      config.settings().setFiles(configuration);
      // Another leader may have run ALTER SYSTEM.
      config.settings().reloadSystem();
      SqlEngine engine = SqlEngine.start(config, tables, cluster, tls);
      if (isCold.getAndSet(false)) {
        engine.warmUpSoon();
      }
      return engine;
    }

    @Override
    public void rehearse(ClusterAccess cluster, BooleanSupplier awaitTurn) {
      isCold.set(false);
      Standby.rehearse(config, cluster, awaitTurn);
    }

    @Override
    public void tidy() {
      if (IdleHeap.isWanted()) {
        IdleHeap.shrink();
      }
    }
  }

  @Override
  public String address() {
    return address;
  }

  @Override
  public LocalSession openSession() {
    if (service.isAlone() && service.engine() instanceof SqlEngine own) {
      return own.openSession();
    }
    throw OrreryException.notSupported("a node of a cluster has no session of its own");
  }

  @Override
  public boolean isReady() {
    return !isClosing.get() && service.isReady();
  }

  @Override
  public boolean leads() {
    return isReady() && service.engine() != null;
  }

  @Override
  public boolean isGuarded() {
    return service.isGuarded();
  }

  @Override
  public NodeStatus self() {
    return nodes().stream().filter(node -> node.name().equals(service.name())).toList().getFirst();
  }

  @Override
  public List<NodeStatus> nodes() {
    return service.statuses();
  }

  @Override
  public long parsedRows() {
    return service.parsedRows();
  }

  @Override
  public long writtenSegments() {
    return service.writtenSegments();
  }

  @Override
  public long awayReads() {
    return service.awayReads();
  }

  @Override
  public Optional<EngineFigures> engine() {
    return service.engine() instanceof SqlEngine own
        ? Optional.of(own.figures())
        : Optional.empty();
  }

  @Override
  public boolean awaitEnd() throws InterruptedException {
    boolean isWanted = service.end().join();
    close();
    closed.await();
    return isWanted;
  }

  @Override
  public void abandon() {
    service.abandon();
    close();
  }

  @Override
  public void close() {
    if (isClosing.compareAndSet(false, true)) {
      SqlEngine.closeAll(parts);
      closed.countDown();
    }
  }
}
