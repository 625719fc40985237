package org.orrery.sql.node;

import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.Notice;
import org.orrery.base.error.OrreryException;
import org.orrery.base.seam.sim.SimRng;
import org.orrery.base.seam.system.SystemClock;
import org.orrery.base.seam.system.SystemMachineFiles;
import org.orrery.base.seam.system.SystemScheduler;
import org.orrery.base.setting.ServerFacts;
import org.orrery.base.setting.ServerSettings;
import org.orrery.base.setting.SettingsRegistry;
import org.orrery.data.Batch;
import org.orrery.data.ByteSink;
import org.orrery.data.form.FormatSettings;
import org.orrery.pgwire.spi.ClientChannel;
import org.orrery.pgwire.spi.Encryption;
import org.orrery.pgwire.spi.ResultColumn;
import org.orrery.pgwire.spi.ResultSink;
import org.orrery.sql.builtin.BuiltinFunctions;
import org.orrery.sql.catalog.SharedCatalog;
import org.orrery.sql.exec.Lab;
import org.orrery.sql.node.job.JobScheduler;
import org.orrery.sql.reference.AnnouncedRows;
import org.orrery.sql.routine.RoutineRegistry;
import org.orrery.sql.statistics.ServerStatistics;
import org.orrery.sql.timeseries.TimeseriesFunctions;

/**
 * A client of a session over {@link FakeStorage} that writes down what it is told, one line each:
 * rows as {@code a|b}, then tags; notices with their severity; errors as {@code ERROR 42P01 …}.
 */
public final class TestClient implements ResultSink, ClientChannel {

  /** The functions with those that manage hypertables; made once, since that takes long. */
  static final BuiltinFunctions MANAGING = BuiltinFunctions.with(TimeseriesFunctions.management());

  private final SqlSession session;
  private final List<String> lines = new ArrayList<>();
  private final ByteSink copied = new ByteSink(64);
  private byte[] copyInput = new byte[0];
  private List<ResultColumn> columns = List.of();
  private @Nullable Function<byte[], CopyInput> packing;
  private Runnable atNotice = () -> {};

  private TestClient(SqlNode node) {
    this.session = node.open(Map.of("user", "postgres"), this);
  }

  /** A node over tables. */
  public static SqlNode node(FakeStorage tables) {
    return node(tables, Lab.FUNCTIONS);
  }

  /** A node over tables with functions. */
  public static SqlNode node(FakeStorage tables, BuiltinFunctions functions) {
    SettingsRegistry registry = SettingsRegistry.standard(new ServerFacts("0.1.0", "UTC", ""));
    return new SqlNode(
        tables,
        SharedCatalog.open(tables, functions, RoutineRegistry::new, List::of),
        new FakePlanner(),
        ServerSettings.at(registry, Map.of()),
        new SystemClock(),
        new SimRng(1),
        new SystemScheduler(),
        Lab.pool(Long.MAX_VALUE),
        new OpenSessions(),
        new AnnouncedRows(),
        new ServerStatistics(new SystemClock().wallMicros()),
        new JobScheduler(),
        new SystemMachineFiles(),
        new FakeCluster());
  }

  /** A client with a session of its own. */
  public static TestClient of(SqlNode node) {
    return new TestClient(node);
  }

  SqlSession session() {
    return session;
  }

  /** Runs a simple query; what the client was told, lines joined by " / ". */
  public String run(String sql) {
    lines.clear();
    try {
      session.simpleQuery(sql, this);
    } catch (OrreryException e) {
      error(e);
      session.failed(e);
    }
    return String.join(" / ", lines);
  }

  /** Runs a COPY FROM STDIN with these bytes. */
  public String copyIn(String sql, byte[] input) {
    copyInput = input;
    return run(sql);
  }

  /** Runs a COPY FROM STDIN with this text. */
  public String copyIn(String sql, String input) {
    return copyIn(sql, input.getBytes(StandardCharsets.UTF_8));
  }

  /** Lets another node have the data of each COPY FROM STDIN that has a recipe. */
  void packWith(Function<byte[], CopyInput> node) {
    packing = node;
  }

  /** Acts in the middle of each request that sends a notice. */
  void atNotice(Runnable action) {
    atNotice = action;
  }

  /** Runs a COPY TO STDOUT; the bytes. */
  public byte[] copyOut(String sql) {
    copied.truncate(0);
    String answer = run(sql);
    if (answer.contains("ERROR")) {
      throw new IllegalStateException(answer);
    }
    return copied.toByteArray();
  }

  private void error(OrreryException e) {
    var text = new StringBuilder("ERROR " + e.state().code() + " " + e.message());
    append(text, "DETAIL", e.detail());
    append(text, "HINT", e.hint());
    append(text, "CONTEXT", e.context());
    lines.add(text.toString());
  }

  private static void append(StringBuilder text, String label, @Nullable String value) {
    if (value != null) {
      text.append(" [").append(label).append(": ").append(value).append(']');
    }
  }

  @Override
  public void notice(Notice notice) {
    var text = new StringBuilder(notice.severity() + ": " + notice.message());
    append(text, "DETAIL", notice.detail());
    append(text, "HINT", notice.hint());
    lines.add(text.toString());
    atNotice.run();
  }

  @Override
  public void terminate(OrreryException reason) {
    lines.add("TERMINATED " + reason.state().code());
  }

  @Override
  public void parameterStatus(String name, String value) {
    lines.add("SET " + name + "=" + value);
  }

  @Override
  public int processId() {
    return 1;
  }

  @Override
  public void beginRows(List<ResultColumn> newColumns) {
    columns = newColumns;
  }

  @Override
  public void rows(Batch batch, FormatSettings settings) {
    for (int i = 0; i < batch.size(); i++) {
      var line = new ByteSink(64);
      for (int column = 0; column < columns.size(); column++) {
        if (column > 0) {
          line.writeByte('|');
        }
        int row = batch.position(i);
        if (!batch.column(column).isNull(row)) {
          columns.get(column).type().codec().formatText(batch.column(column), row, settings, line);
        }
      }
      lines.add(line.toString());
    }
  }

  @Override
  public void commandComplete(String tag) {
    lines.add(tag);
  }

  @Override
  public void emptyQuery() {
    lines.add("EMPTY");
  }

  @Override
  public void portalSuspended() {
    lines.add("SUSPENDED");
  }

  @Override
  public CopyInput copyIn(boolean isBinary, int columnCount) {
    // One byte at a time, so that every boundary is met.
    return new CopyInput() {
      private int next;

      @Override
      public byte @Nullable [] next() {
        return next == copyInput.length ? null : new byte[] {copyInput[next++]};
      }
    };
  }

  @Override
  public CopyInput copyIn(boolean isBinary, int columnCount, Supplier<byte @Nullable []> recipes) {
    byte[] recipe = packing == null ? null : recipes.get();
    return packing == null || recipe == null
        ? copyIn(isBinary, columnCount)
        : packing.apply(recipe);
  }

  @Override
  public CopyOutput copyOut(boolean isBinary, int columnCount) {
    return new CopyOutput() {
      @Override
      public void write(byte[] bytes, int offset, int length) {
        copied.writeBytes(bytes, offset, length);
      }

      @Override
      public void finish() {}
    };
  }

  /** What the client was told since the last simple query. */
  List<String> lines() {
    return lines;
  }

  @Override
  public void notification(int processId, String channel, String payload) {}

  @Override
  public void wake() {}

  @Override
  public @Nullable InetSocketAddress peer() {
    return null;
  }

  @Override
  public @Nullable InetSocketAddress own() {
    return null;
  }

  @Override
  public @Nullable Encryption encryption() {
    return null;
  }
}
