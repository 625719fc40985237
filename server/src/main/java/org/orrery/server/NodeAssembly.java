package org.orrery.server;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.base.limit.HeapGuard;
import org.orrery.base.seam.Clock;
import org.orrery.base.seam.Rng;
import org.orrery.base.seam.system.SystemClock;
import org.orrery.base.seam.system.SystemMachineFiles;
import org.orrery.base.seam.system.SystemRng;
import org.orrery.base.seam.system.SystemScheduler;
import org.orrery.base.setting.ServerSettings;
import org.orrery.cluster.LocalNode;
import org.orrery.cluster.NodeOptions;
import org.orrery.pgwire.PgServer;
import org.orrery.pgwire.PgServerConfig;
import org.orrery.server.session.SqlBackend;
import org.orrery.sql.cagg.AggregateFunctions;
import org.orrery.sql.catalog.SharedCatalog;
import org.orrery.sql.catalog.SystemSchemas;
import org.orrery.sql.contrib.ContribFunctions;
import org.orrery.sql.exec.MemoryPool;
import org.orrery.sql.exec.spill.SpillFiles;
import org.orrery.sql.function.BuiltinFunctions;
import org.orrery.sql.function.FunctionContribution;
import org.orrery.sql.job.JobFunctions;
import org.orrery.sql.job.JobScheduler;
import org.orrery.sql.job.policy.PolicyFunctions;
import org.orrery.sql.pgcatalog.SystemRelations;
import org.orrery.sql.pgcatalog.function.CatalogFunctions;
import org.orrery.sql.plan.SqlPlanner;
import org.orrery.sql.session.OpenSessions;
import org.orrery.sql.session.SqlNode;
import org.orrery.sql.statistics.ServerStatistics;
import org.orrery.sql.timeseries.hypertable.HypertableFunctions;
import org.orrery.sql.timeseries.internal.FormerNames;
import org.orrery.sql.timeseries.internal.InternalFunctions;
import org.orrery.storage.api.ClusterAccess;
import org.orrery.storage.api.TableAccess;
import org.orrery.storage.codec.NativeCompression;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/** Puts a node together: storage, catalog, SQL, port. The one place that knows all modules. */
final class NodeAssembly implements NodeLauncher {

  private static final Logger LOG = LoggerFactory.getLogger(NodeAssembly.class);

  /** Longer than a start with many chunks takes from there to its first answers. */
  private static final long REST_NANOS = 2_000_000_000L;

  /** Of the data directory; emptied at every start. */
  private static final Path TEMPORARY = Path.of("tmp");

  @Override
  public RunningNode start(ServerConfig config) {
    var parts = new ArrayList<AutoCloseable>();
    parts.add(config);
    try {
      return start(config, parts);
    } catch (RuntimeException e) {
      closeAll(parts);
      throw e;
    }
  }

  private static Node start(ServerConfig config, List<AutoCloseable> parts) {
    setLogLevel(config.settings());
    var clock = new SystemClock();
    var rng = new SystemRng();
    var scheduler = new SystemScheduler();
    parts.add(scheduler);
    var keys = new KeyTexts();
    var node = new Node(parts);
    SpillFiles spillFiles = spillFiles(config);
    // The log may hold compressed text.
    NativeCompression.load(Path.of(config.dataDirectory()).resolve(TEMPORARY));
    LocalNode storage =
        LocalNode.open(config.tables(), scheduler, clock, nodeOptions(config, keys), node::fail);
    parts.add(storage);
    MemoryPool memory = MemoryPool.ofHeap(spillFiles);
    var cluster = new NoCluster(config.build().version());
    SqlNode sql =
        sqlNode(config.settings(), storage.tables(), cluster, clock, rng, scheduler, memory);
    keys.setCatalog(sql.catalog());
    setInitialPassword(sql, config.initialPassword());
    scheduler.spawn("warmup", new Warmup(sql));
    parts.add(sql.jobs());
    var tls = new TlsFiles(config, clock, rng);
    var _ = tls.get();
    config
        .settings()
        .onReload(
            () -> {
              setLogLevel(config.settings());
              var _ = tls.get();
            });
    PgServerConfig portConfig = portConfig(config.settings(), tls);
    byte[] loginSecret = LoginSecret.of(config.files(), rng);
    PgServer port =
        new PgServer(
            portConfig, new SqlBackend(sql, loginSecret), scheduler, clock, rng, loginSecret);
    parts.add(port);
    node.storage = storage;
    node.sql = sql;
    config.beforeListening().run();
    node.address = new Listeners(port, config, sql.hasPasswords()).open(parts);
    sql.jobs().start(sql);
    node.started.countDown();
    LOG.info(
        "node.started version={} commit={} java={}",
        config.build().version(),
        config.build().commit(),
        Runtime.version());
    return node;
  }

  private static void setLogLevel(ServerSettings settings) {
    boolean isDebugging = settings.text("log_min_messages").startsWith("debug");
    ServerLog.setLevel(isDebugging ? Level.DEBUG : Level.INFO);
  }

  private static SpillFiles spillFiles(ServerConfig config) {
    try {
      return SpillFiles.open(config.files(), TEMPORARY);
    } catch (IOException e) {
      throw OrreryException.of(
              SqlState.IO_ERROR,
              "could not empty \"tmp\" of the data directory \"%s\"",
              config.dataDirectory())
          .causedBy(e);
    }
  }

  private static NodeOptions nodeOptions(ServerConfig config, KeyTexts keys) {
    return NodeOptions.DEFAULT
        .withKeyFormatter(keys)
        .withVolumeBytes(volumeBytes(config))
        .withRestNanos(REST_NANOS)
        .withHeap(HeapGuard.divisibleBytes())
        .withFileHandles(FileHandles.max(new SystemMachineFiles()));
  }

  private static long volumeBytes(ServerConfig config) {
    try {
      return config.files().volumeBytes();
    } catch (IOException e) {
      throw OrreryException.of(
              SqlState.IO_ERROR,
              "could not ask for the size of the volume of \"%s\"",
              config.dataDirectory())
          .causedBy(e);
    }
  }

  private static SqlNode sqlNode(
      ServerSettings settings,
      TableAccess tables,
      ClusterAccess cluster,
      Clock clock,
      Rng rng,
      SystemScheduler scheduler,
      MemoryPool memory) {
    List<FunctionContribution> contributions = new ArrayList<>(CatalogFunctions.all());
    contributions.addAll(HypertableFunctions.all());
    contributions.addAll(InternalFunctions.all());
    contributions.addAll(AggregateFunctions.all());
    contributions.addAll(JobFunctions.all());
    contributions.addAll(PolicyFunctions.all());
    contributions.addAll(ContribFunctions.all());
    contributions.addAll(FormerNames.of(contributions));
    BuiltinFunctions functions = BuiltinFunctions.with(contributions);
    SharedCatalog catalog = SharedCatalog.open(tables, functions, SystemRelations::create);
    return new SqlNode(
        tables,
        catalog,
        new SqlPlanner(new StoredRowCounts(tables)),
        settings,
        clock,
        rng,
        scheduler,
        memory,
        new OpenSessions(),
        new ServerStatistics(clock.wallMicros()),
        new JobScheduler(),
        new SystemMachineFiles(),
        cluster);
  }

  /** The superuser's password is taken at the first start only; later ones keep what is set. */
  private static void setInitialPassword(SqlNode sql, @Nullable String password) {
    if (password != null && !sql.hasPasswords()) {
      sql.setPassword(SystemSchemas.POSTGRES, password);
    }
  }

  private static PgServerConfig portConfig(ServerSettings settings, TlsFiles tls) {
    PgServerConfig defaults = PgServerConfig.DEFAULT;
    return new PgServerConfig(
        // Beyond what ordinary roles may take, so that an administrator always gets in.
        (int)
            (settings.number("max_connections")
                + settings.number("superuser_reserved_connections")),
        defaults.unauthenticatedMax(),
        () -> Duration.ofSeconds((long) settings.value("authentication_timeout").number()),
        defaults.shutdownTimeout(),
        tls);
  }

  private static void closeAll(List<AutoCloseable> parts) {
    for (AutoCloseable part : parts.reversed()) {
      try {
        part.close();
      } catch (Exception e) {
        LOG.warn("node.close part={}", part.getClass().getSimpleName(), e);
      }
    }
  }

  /** A running node. */
  private static final class Node implements RunningNode {
    private final List<AutoCloseable> parts;
    private final CountDownLatch started = new CountDownLatch(1);
    private final CountDownLatch ended = new CountDownLatch(1);
    private volatile boolean hasFailed;
    private final AtomicBoolean isClosing = new AtomicBoolean();
    private volatile String address = "";
    private volatile @Nullable SqlNode sql;
    private volatile @Nullable LocalNode storage;

    Node(List<AutoCloseable> parts) {
      this.parts = parts;
    }

    @Override
    public String address() {
      return address;
    }

    @Override
    public LocalSession openSession() {
      return new LocalSession(Objects.requireNonNull(sql, "not started"));
    }

    @Override
    public void abandon() {
      hasFailed = true;
      Objects.requireNonNull(storage, "not started").abandon();
      close();
    }

    @Override
    public boolean awaitEnd() throws InterruptedException {
      ended.await();
      return !hasFailed;
    }

    /**
     * Storage has failed (a sync went wrong): nothing more may be acknowledged. The node ends, and
     * the next one recovers from the log.
     */
    void fail(OrreryException reason) {
      LOG.error("node.fatal state={} message={}", reason.state().code(), reason.message());
      hasFailed = true;
      try {
        started.await();
        close();
      } catch (InterruptedException _) {
        Thread.currentThread().interrupt();
      }
    }

    @Override
    public void close() {
      if (isClosing.compareAndSet(false, true)) {
        closeAll(parts);
        ended.countDown();
      }
    }
  }
}
