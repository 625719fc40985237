package org.orrery.server.engine;

import java.io.IOException;
import java.nio.channels.SocketChannel;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.base.seam.Clock;
import org.orrery.base.seam.DiskErrors;
import org.orrery.base.seam.FileStore;
import org.orrery.base.seam.Rng;
import org.orrery.base.seam.system.SystemClock;
import org.orrery.base.seam.system.SystemMachineFiles;
import org.orrery.base.seam.system.SystemRng;
import org.orrery.base.seam.system.SystemScheduler;
import org.orrery.base.setting.ServerSettings;
import org.orrery.cluster.LocalNode;
import org.orrery.cluster.NodeOptions;
import org.orrery.cluster.keepers.PlacedTables;
import org.orrery.pgwire.PgServer;
import org.orrery.pgwire.PgServerConfig;
import org.orrery.pgwire.relay.Handover;
import org.orrery.pgwire.spi.Arrival;
import org.orrery.pgwire.tls.ServerTls;
import org.orrery.server.cluster.Engine;
import org.orrery.server.config.LoginSecret;
import org.orrery.server.config.ProcessLimits;
import org.orrery.server.config.ServerConfig;
import org.orrery.server.http.EngineFigures;
import org.orrery.sql.builtin.BuiltinFunctions;
import org.orrery.sql.builtin.SystemRelations;
import org.orrery.sql.cagg.AggregateFunctions;
import org.orrery.sql.catalog.SharedCatalog;
import org.orrery.sql.catalog.SystemSchemas;
import org.orrery.sql.contrib.ContribFunctions;
import org.orrery.sql.exec.rows.MemoryPool;
import org.orrery.sql.exec.rows.SpillFiles;
import org.orrery.sql.function.FunctionContribution;
import org.orrery.sql.job.JobFunctions;
import org.orrery.sql.job.policy.PolicyFunctions;
import org.orrery.sql.node.OpenSessions;
import org.orrery.sql.node.SqlNode;
import org.orrery.sql.node.job.JobScheduler;
import org.orrery.sql.pgcatalog.SessionActivity;
import org.orrery.sql.pgcatalog.function.CatalogFunctions;
import org.orrery.sql.planner.SqlPlanner;
import org.orrery.sql.reference.AnnouncedRows;
import org.orrery.sql.routine.RoutineRegistry;
import org.orrery.sql.routine.TablesAsXml;
import org.orrery.sql.statistics.ServerStatistics;
import org.orrery.sql.timeseries.TimeseriesFunctions;
import org.orrery.sql.timeseries.internal.FormerNames;
import org.orrery.sql.timeseries.internal.InternalFunctions;
import org.orrery.storage.api.TableAccess;
import org.orrery.storage.api.cluster.ClusterAccess;
import org.orrery.storage.codec.NativeCompression;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Puts an engine together: storage, catalog, SQL, sessions. The one place that knows them all. */
public final class SqlEngine implements Engine {

  private static final Logger LOG = LoggerFactory.getLogger(SqlEngine.class);

  /** Longer than a start with many chunks takes from there to its first answers. */
  private static final long REST_NANOS = 2_000_000_000L;

  /** The data directory's folder for temporary files; emptied at every start. */
  public static final Path TEMPORARY = Path.of("tmp");

  /** Closed last to first. */
  private final List<AutoCloseable> parts;

  private final LocalNode storage;
  private final SqlNode sql;
  private final PgServer server;
  private final SystemScheduler scheduler;
  private final CompletableFuture<Boolean> end = new CompletableFuture<>();
  private final AtomicBoolean isClosing = new AtomicBoolean();

  private SqlEngine(
      List<AutoCloseable> parts,
      LocalNode storage,
      SqlNode sql,
      PgServer server,
      SystemScheduler scheduler) {
    this.scheduler = scheduler;
    this.parts = parts;
    this.storage = storage;
    this.sql = sql;
    this.server = server;
  }

  /**
   * Recovers what the files hold, and starts.
   *
   * @param tables the data directory, or all replicas' files
   */
  public static SqlEngine start(
      ServerConfig config,
      FileStore tables,
      ClusterAccess cluster,
      Supplier<@Nullable ServerTls> tls) {
    var parts = new ArrayList<AutoCloseable>();
    try {
      return start(config, tables, cluster, tls, parts);
    } catch (RuntimeException e) {
      closeAll(parts);
      throw e;
    }
  }

  private static SqlEngine start(
      ServerConfig config,
      FileStore tables,
      ClusterAccess cluster,
      Supplier<@Nullable ServerTls> tls,
      List<AutoCloseable> parts) {
    var clock = new SystemClock();
    var rng = new SystemRng();
    var scheduler = new SystemScheduler();
    parts.add(scheduler);
    var keys = new KeyTexts();
    var failure = new CompletableFuture<OrreryException>();
    SpillFiles spillFiles = spillFiles(config);
    // The log may hold compressed text.
    NativeCompression.load(Path.of(config.dataDirectory()).resolve(TEMPORARY));
    LocalNode storage =
        LocalNode.open(
            tables,
            scheduler,
            clock,
            nodeOptions(config, keys),
            cluster.workshops(),
            failure::complete);
    parts.add(storage);
    MemoryPool memory = MemoryPool.ofHeap(spillFiles);
    var jobs = new JobScheduler();
    SqlNode sql =
        sqlNode(config.settings(), storage.tables(), cluster, clock, rng, scheduler, memory, jobs);
    keys.setCatalog(sql.catalog());
    setInitialPassword(sql, config.initialPassword());
    parts.add(jobs);
    byte[] loginSecret = LoginSecret.of(tables, rng);
    var server =
        new PgServer(
            portConfig(config.settings(), tls),
            new SqlBackend(sql, loginSecret),
            scheduler,
            clock,
            rng,
            loginSecret);
    parts.add(server);
    jobs.start(sql);
    var engine = new SqlEngine(parts, storage, sql, server, scheduler);
    var _ = failure.thenAccept(engine::fail);
    return engine;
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
    return ProcessLimits.nodeOptions().forServer(REST_NANOS, volumeBytes(config), keys);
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

  /** The functions that no user has made. All engines of a process share them. */
  public static BuiltinFunctions builtins() {
    return Builtins.ALL;
  }

  /** Made at the first use. */
  private static final class Builtins {
    static final BuiltinFunctions ALL = makeBuiltins();
  }

  private static BuiltinFunctions makeBuiltins() {
    List<FunctionContribution> contributions = new ArrayList<>(CatalogFunctions.all());
    contributions.addAll(TimeseriesFunctions.management());
    contributions.addAll(InternalFunctions.all());
    contributions.addAll(AggregateFunctions.all());
    contributions.addAll(JobFunctions.all());
    contributions.addAll(PolicyFunctions.all());
    contributions.addAll(ContribFunctions.all());
    contributions.addAll(TablesAsXml.all());
    contributions.addAll(FormerNames.of(contributions));
    return BuiltinFunctions.with(contributions);
  }

  private static SqlNode sqlNode(
      ServerSettings settings,
      TableAccess tables,
      ClusterAccess cluster,
      Clock clock,
      Rng rng,
      SystemScheduler scheduler,
      MemoryPool memory,
      JobScheduler jobs) {
    BuiltinFunctions functions = builtins();
    SharedCatalog catalog =
        SharedCatalog.open(tables, functions, RoutineRegistry::new, SystemRelations::create);
    return new SqlNode(
        tables,
        catalog,
        new SqlPlanner(new StoredRowCounts(tables, clock)),
        settings,
        clock,
        rng,
        scheduler,
        memory,
        new OpenSessions(),
        new AnnouncedRows(),
        new ServerStatistics(clock.wallMicros()),
        jobs,
        new SystemMachineFiles(),
        cluster);
  }

  /** The superuser's password is taken at the first start only; later ones keep what is set. */
  private static void setInitialPassword(SqlNode sql, @Nullable String password) {
    if (password != null && !sql.hasPasswords()) {
      sql.setPassword(SystemSchemas.POSTGRES, password);
    }
  }

  private static PgServerConfig portConfig(
      ServerSettings settings, Supplier<@Nullable ServerTls> tls) {
    PgServerConfig defaults = PgServerConfig.DEFAULT;
    return new PgServerConfig(
        // Beyond what ordinary roles may take, so that an administrator always gets in.
        (int)
            (settings.number("max_connections")
                + settings.number("superuser_reserved_connections")),
        defaults.unauthenticatedMax(),
        () -> Duration.ofSeconds((long) settings.value("authentication_timeout").number()),
        defaults.shutdownTimeout(),
        tls,
        () -> 1000 * settings.number("orrery.poll_microseconds"));
  }

  public static void closeAll(List<AutoCloseable> parts) {
    for (AutoCloseable part : parts.reversed()) {
      try {
        part.close();
      } catch (Exception e) {
        LOG.warn("node.close part={}", part.getClass().getSimpleName(), e);
      }
    }
  }

  @Override
  public void accept(SocketChannel socket, Arrival arrival) {
    server.accept(socket, arrival);
  }

  /** A superuser's session inside of the process. */
  public LocalSession openSession() {
    return new LocalSession(sql);
  }

  /** Runs the {@link Warmup} on another thread, until a client is at work. */
  public void warmUpSoon() {
    var _ = scheduler.spawn("warmup", () -> warmUp(() -> activeSessions() == 0));
  }

  /** Runs the {@link Warmup}; asks before each query whether to go on. */
  public void warmUp(BooleanSupplier mayGoOn) {
    Warmup.run(sql, mayGoOn);
  }

  /** Whether a session runs a statement, or has ended one since a wall time in microseconds. */
  public boolean isUsedSince(long micros) {
    return sql.sessions().activities().stream()
        .anyMatch(
            each -> each.state() == SessionActivity.State.ACTIVE || each.changeMicros() >= micros);
  }

  @Override
  public long activeSessions() {
    return sql.sessions().activeCount();
  }

  @Override
  public boolean hasPasswords() {
    return sql.hasPasswords();
  }

  @Override
  public PlacedTables placedTables() {
    return new EngineTables(storage.tables(), sql.catalog());
  }

  @Override
  public void scrubSoon() {
    storage.scrubSoon();
  }

  public EngineFigures figures() {
    return EngineFigures.of(storage, sql);
  }

  @Override
  public CompletableFuture<Boolean> end() {
    return end;
  }

  /**
   * Storage has failed (a sync went wrong): nothing more may be acknowledged. The engine ends, and
   * the next one recovers from the log.
   */
  private void fail(OrreryException reason) {
    if (!DiskErrors.isTakenOver(reason)) {
      LOG.error("node.fatal state={} message={}", reason.state().code(), reason.message());
    }
    abandon();
  }

  @Override
  public void release(long nanosMax, @Nullable Consumer<Handover> heir) {
    server.release(nanosMax, heir);
  }

  @Override
  public void expectArrivals() {
    server.expectArrivals();
  }

  @Override
  public void abandon() {
    storage.giveUp();
    stop(false);
  }

  @Override
  public void close() {
    stop(true);
  }

  private void stop(boolean isWanted) {
    if (isClosing.compareAndSet(false, true)) {
      closeAll(parts);
      end.complete(isWanted);
    }
  }
}
