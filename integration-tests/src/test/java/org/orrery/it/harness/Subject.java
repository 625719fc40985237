package org.orrery.it.harness;

import java.io.IOException;
import java.nio.file.Files;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;
import org.orrery.bench.process.OrreryServer;

/**
 * The server under test. With {@code -Dorrery.it.subject=postgres} it is PostgreSQL 15 itself,
 * which checks the tests: what they say about PostgreSQL must then hold. With {@code follower} the
 * shared server is a node of a cluster that does not lead.
 */
public final class Subject implements AutoCloseable {

  private static final String HEAP = "1g";

  /** Started when first asked for; killed with the JVM. */
  private static final class Shared {
    static final OrreryServer SERVER =
        isCluster() ? OrreryCluster.start(HEAP).follower() : OrreryServer.start(HEAP);
  }

  private static final AtomicInteger DATABASES = new AtomicInteger();

  private final @Nullable OrreryServer server;
  private final boolean isAlone;
  private final String url;
  private final int port;
  private final String database;

  private Subject(
      @Nullable OrreryServer server, boolean isAlone, String url, int port, String database) {
    this.server = server;
    this.isAlone = isAlone;
    this.url = url;
    this.port = port;
    this.database = database;
  }

  /** An empty database of the server that all tests of this JVM share. */
  public static Subject share() throws SQLException {
    if (isPostgres()) {
      return postgres();
    }
    OrreryServer server = Shared.SERVER;
    String database = "subject" + DATABASES.incrementAndGet();
    executeAt(server.url(), "CREATE DATABASE " + database);
    return new Subject(server, false, server.url(database), server.port(), database);
  }

  /** A server of its own, for tests that change or watch more than their database. */
  public static Subject start() throws SQLException {
    if (isPostgres()) {
      return postgres();
    }
    OrreryServer server = OrreryServer.start(HEAP);
    return new Subject(server, true, server.url(), server.port(), "postgres");
  }

  /** Whether the shared server is a node of a cluster. */
  public static boolean isCluster() {
    return "follower".equals(System.getProperty("orrery.it.subject"));
  }

  private static boolean isPostgres() {
    return "postgres".equals(System.getProperty("orrery.it.subject"));
  }

  private static Subject postgres() throws SQLException {
    Oracle oracle = Oracle.require();
    String database = oracle.createDatabase();
    return new Subject(null, false, oracle.url(database), oracle.port(), database);
  }

  /** Whether it is Orrery, as it should be. */
  public boolean isOrrery() {
    return server != null;
  }

  /** What Orrery has logged. */
  public String log() throws IOException {
    return Files.readString(Objects.requireNonNull(server).log());
  }

  /** A new session. */
  public Connection connect() throws SQLException {
    return DriverManager.getConnection(url);
  }

  /** A connection that sends statements as psql does, as text alone. */
  public Connection connectSimply() throws SQLException {
    return DriverManager.getConnection(url + "&preferQueryMode=simple");
  }

  /** JDBC address. */
  public String url() {
    return url;
  }

  /** JDBC address of another database of the same server. */
  public String url(String name) {
    return url.replace("/" + database + "?", "/" + name + "?");
  }

  /** Where it listens on the loopback address. */
  public int port() {
    return port;
  }

  /** The database to connect to. */
  public String database() {
    return database;
  }

  /** Runs statements in a session of their own. */
  public void execute(String... statements) throws SQLException {
    executeAt(url, statements);
  }

  private static void executeAt(String url, String... statements) throws SQLException {
    try (Connection connection = DriverManager.getConnection(url);
        Statement statement = connection.createStatement()) {
      for (String sql : statements) {
        statement.execute(sql);
      }
    }
  }

  /** Makes a table a hypertable; nothing to do for PostgreSQL. */
  public void createHypertable(String table, String column) throws SQLException {
    if (isOrrery()) {
      execute("SELECT create_hypertable('" + table + "', '" + column + "')");
    }
  }

  @Override
  public void close() throws SQLException {
    if (server != null && isAlone) {
      server.close();
    } else if (server != null) {
      executeAt(server.url(), "DROP DATABASE " + database + " WITH (FORCE)");
    }
  }
}
