package org.orrery.server;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import org.orrery.base.error.OrreryException;
import org.orrery.base.seam.FileStore;
import org.orrery.base.seam.system.SystemClock;
import org.orrery.base.seam.system.SystemFileStore;
import org.orrery.base.seam.system.SystemMachineFiles;
import org.orrery.base.seam.system.SystemRng;
import org.orrery.base.seam.system.SystemScheduler;
import org.orrery.base.setting.ServerFacts;
import org.orrery.base.setting.ServerSettings;
import org.orrery.base.setting.SettingsRegistry;
import org.orrery.cluster.LocalNode;
import org.orrery.cluster.NodeOptions;
import org.orrery.data.Batch;
import org.orrery.data.ByteSink;
import org.orrery.data.form.FormatSettings;
import org.orrery.pgwire.spi.ResultColumn;
import org.orrery.server.engine.StoredRowCounts;
import org.orrery.sql.builtin.BuiltinFunctions;
import org.orrery.sql.builtin.SystemRelations;
import org.orrery.sql.catalog.SharedCatalog;
import org.orrery.sql.exec.rows.MemoryPool;
import org.orrery.sql.exec.rows.SpillFiles;
import org.orrery.sql.job.JobFunctions;
import org.orrery.sql.node.NoRows;
import org.orrery.sql.node.OpenSessions;
import org.orrery.sql.node.SilentClient;
import org.orrery.sql.node.SqlNode;
import org.orrery.sql.node.SqlSession;
import org.orrery.sql.node.job.JobScheduler;
import org.orrery.sql.pgcatalog.function.CatalogFunctions;
import org.orrery.sql.planner.SqlPlanner;
import org.orrery.sql.reference.AnnouncedRows;
import org.orrery.sql.routine.RoutineRegistry;
import org.orrery.sql.session.StatementPlanner;
import org.orrery.sql.statistics.ServerStatistics;
import org.orrery.sql.timeseries.TimeseriesFunctions;
import org.orrery.sql.timeseries.internal.InternalFunctions;
import org.orrery.storage.api.cluster.ClusterAccess;
import org.orrery.storage.api.cluster.NodeStatus;
import org.orrery.storage.api.cluster.Workshops;

/** Storage and SQL in the test's process, without a port. */
public final class TestEngine implements AutoCloseable {

  private final SystemScheduler scheduler = new SystemScheduler();
  private final LocalNode storage;
  private final SqlNode sql;

  /** Starts on a directory, for statements that ask for no node. */
  public TestEngine(Path directory) throws IOException {
    this(directory, new NoCluster());
  }

  /** Starts on a directory. */
  public TestEngine(Path directory, ClusterAccess cluster) throws IOException {
    this(SystemFileStore.at(directory), cluster, planner -> planner);
  }

  /** Starts on some files. */
  static TestEngine on(FileStore files) throws IOException {
    return new TestEngine(files, new NoCluster(), planner -> planner);
  }

  /** Starts on a directory, with something in front of the planner. */
  static TestEngine around(Path directory, UnaryOperator<StatementPlanner> planner)
      throws IOException {
    return new TestEngine(SystemFileStore.at(directory), new NoCluster(), planner);
  }

  private TestEngine(
      FileStore files, ClusterAccess cluster, UnaryOperator<StatementPlanner> planner)
      throws IOException {
    var clock = new SystemClock();
    storage = LocalNode.open(files, scheduler, clock, NodeOptions.DEFAULT, Workshops.NONE, _ -> {});
    var contributions = new ArrayList<>(CatalogFunctions.all());
    contributions.addAll(TimeseriesFunctions.management());
    contributions.addAll(InternalFunctions.all());
    contributions.addAll(JobFunctions.all());
    BuiltinFunctions functions = BuiltinFunctions.with(contributions);
    var registry = SettingsRegistry.standard(new ServerFacts("0.1.0", "UTC", ""));
    sql =
        new SqlNode(
            storage.tables(),
            SharedCatalog.open(
                storage.tables(), functions, RoutineRegistry::new, SystemRelations::create),
            planner.apply(new SqlPlanner(new StoredRowCounts(storage.tables(), clock))),
            ServerSettings.at(registry, Map.of()),
            clock,
            new SystemRng(),
            scheduler,
            MemoryPool.ofHeap(SpillFiles.open(files, Path.of("tmp"))),
            new OpenSessions(),
            new AnnouncedRows(),
            new ServerStatistics(clock.wallMicros()),
            new JobScheduler(),
            new SystemMachineFiles(),
            cluster);
  }

  /** Its storage. */
  public LocalNode storage() {
    return storage;
  }

  /** What its sessions share. */
  public SqlNode sql() {
    return sql;
  }

  /** Runs statements in a new session of the superuser: a line for each row, or the error. */
  public List<String> run(String statements) {
    var rows = new Lines();
    try (SqlSession session = sql.open(Map.of("user", "postgres"), new Client())) {
      try {
        session.simpleQuery(statements, rows);
      } catch (OrreryException e) {
        session.failed(e);
        rows.lines.add(e.state().code() + " " + e.message());
      }
    }
    return rows.lines;
  }

  @Override
  public void close() {
    storage.close();
    scheduler.close();
  }

  private static final class NoCluster implements ClusterAccess {
    @Override
    public List<NodeStatus> nodes() {
      return List.of();
    }

    @Override
    public void addNodes(List<String> peers, Runnable checkCancel) {}

    @Override
    public void removeNode(String name, Runnable checkCancel) {}

    @Override
    public boolean drain(String name) {
      return false;
    }
  }

  private static final class Client extends SilentClient {
    @Override
    public boolean isBackground() {
      return false;
    }
  }

  /** Gathers a line for each row. */
  static final class Lines extends NoRows {
    final List<String> lines = new ArrayList<>();
    private List<ResultColumn> columns = List.of();

    @Override
    public void beginRows(List<ResultColumn> newColumns) {
      columns = newColumns;
    }

    @Override
    public void rows(Batch batch, FormatSettings settings) {
      for (int i = 0; i < batch.size(); i++) {
        var values = new ArrayList<String>();
        for (int column = 0; column < columns.size(); column++) {
          var text = new ByteSink(64);
          int row = batch.position(i);
          if (!batch.column(column).isNull(row)) {
            columns
                .get(column)
                .type()
                .codec()
                .formatText(batch.column(column), row, settings, text);
          }
          values.add(batch.column(column).isNull(row) ? "NULL" : text.toString());
        }
        lines.add(String.join("|", values));
      }
    }
  }
}
