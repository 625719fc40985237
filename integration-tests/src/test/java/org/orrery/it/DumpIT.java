package org.orrery.it;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.orrery.it.harness.DumpPrograms.load;
import static org.orrery.it.harness.DumpPrograms.program;
import static org.orrery.it.harness.DumpPrograms.statements;
import static org.orrery.it.harness.OrreryCluster.eventually;

import java.io.StringReader;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.orrery.bench.process.Commands;
import org.orrery.it.harness.DumpPrograms;
import org.orrery.it.harness.Oracle;
import org.orrery.it.harness.RowSet;
import org.orrery.it.harness.SqlFile;
import org.orrery.it.harness.Subject;
import org.postgresql.PGConnection;
import org.postgresql.copy.CopyManager;

/** What pg_dump writes of a database, pg_restore and psql load again. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class DumpIT {

  private static final List<String> PLAIN =
      List.of(
          "SELECT * FROM app.sites ORDER BY id",
          "SELECT * FROM app.devices ORDER BY id",
          "SELECT * FROM app.above ORDER BY 1",
          "SELECT * FROM app.kept ORDER BY 1",
          "SELECT tableoid::regclass, * FROM app.readings ORDER BY at",
          "SELECT indexdef FROM pg_indexes WHERE tablename LIKE 'readings%' ORDER BY indexname",
          "SELECT * FROM app.labs",
          "SELECT * FROM plain ORDER BY a",
          "SELECT last_value FROM app.counter",
          "SELECT app.grow(4)",
          "SELECT * FROM app.twins",
          "SELECT pg_get_function_sqlbody('app.note'::regproc)",
          "SELECT tableoid::regclass, * FROM app.notes ORDER BY id",
          "SELECT * FROM app.noted ORDER BY 1",
          "SELECT pg_get_ruledef(oid) FROM pg_rewrite WHERE rulename = 'kept'");

  private static final List<String> TIMES =
      List.of(
          "SELECT * FROM metrics ORDER BY time",
          "SELECT * FROM heard",
          "SELECT last_value FROM _timescaledb_catalog.hypertable_id_seq",
          "SELECT last_value FROM _timescaledb_catalog.bgw_job_id_seq",
          "SELECT last_value FROM _timescaledb_catalog.chunk_id_seq",
          "SELECT id, table_name FROM _timescaledb_catalog.chunk ORDER BY id",
          "SELECT * FROM remarks",
          "SELECT * FROM days ORDER BY day",
          "SELECT pg_get_constraintdef(oid) FROM pg_constraint WHERE conname = 'remarked'",
          "SELECT range_start, is_compressed FROM timescaledb_information.chunks"
              + " WHERE hypertable_name = 'metrics' ORDER BY 1",
          "SELECT * FROM numbers ORDER BY at",
          "SELECT * FROM gauges ORDER BY time, value",
          "SELECT indexdef FROM pg_indexes WHERE tablename = 'gauges' ORDER BY indexname",
          "SELECT * FROM filled ORDER BY day",
          "SELECT * FROM ages ORDER BY time",
          "SELECT * FROM endless ORDER BY time",
          "SELECT _timescaledb_functions.chunk_status(c) FROM show_chunks('years') c",
          "SELECT * FROM daily ORDER BY day, device",
          "SELECT hypertable_name, num_dimensions, num_chunks, compression_enabled"
              + " FROM timescaledb_information.hypertables ORDER BY 1",
          "SELECT hypertable_name, dimension_number, column_name, time_interval, integer_interval,"
              + " num_partitions FROM timescaledb_information.dimensions ORDER BY 1, 2",
          "SELECT id, hypertable_id, column_name FROM _timescaledb_catalog.dimension ORDER BY 1",
          "SELECT hypertable_name, attname, segmentby_column_index, orderby_column_index"
              + " FROM timescaledb_information.compression_settings ORDER BY 1, 2",
          "SELECT hypertable::text, compress_interval_length"
              + " FROM timescaledb_information.hypertable_columnstore_settings ORDER BY 1",
          "SELECT view_name, materialized_only, view_definition"
              + " FROM timescaledb_information.continuous_aggregates",
          "SELECT job_id, proc_name, config, hypertable_name FROM timescaledb_information.jobs"
              + " WHERE job_id >= 1000 ORDER BY 1");

  private static final String LOADED =
      "SELECT count(*)::text, max(temperature)::text,"
          + " (SELECT count(*)::text FROM show_chunks('conditions')),"
          + " (SELECT string_agg(job_id::text, ',') FROM timescaledb_information.jobs"
          + " WHERE hypertable_name = 'conditions'),"
          + " (SELECT count(*)::text FROM pg_trigger) FROM conditions";

  private @Nullable Subject subject;
  private @TempDir @Nullable Path directory;

  @BeforeAll
  void start() throws SQLException {
    DumpPrograms.require();
    subject = Subject.share();
    execute("plain");
    execute("hypertables");
  }

  @AfterAll
  void stop() throws SQLException {
    if (subject != null) {
      subject.close();
    }
  }

  private Subject subject() {
    return requireNonNull(subject);
  }

  private void execute(String file) throws SQLException {
    subject()
        .execute(
            SqlFile.read("dump/" + file + ".sql").stream()
                .map(SqlFile.Question::sql)
                .toArray(String[]::new));
  }

  private Connection connect(String database) throws SQLException {
    return DriverManager.getConnection(subject().url(database));
  }

  @Test
  void aPlainDumpLoadsWithAllObjectsHypertablesAggregatesJobsAndRows() throws Exception {
    Path first = dump(subject().port(), subject().database(), "first.sql");

    loadInto("plain_copy", () -> load(subject().port(), "plain_copy", first));

    compareWith("plain_copy");
    Path second = dump(subject().port(), "plain_copy", "second.sql", "-s", "-n", "app");
    Path again = dump(subject().port(), subject().database(), "again.sql", "-s", "-n", "app");
    assertThat(statements(second)).isEqualTo(statements(again));
  }

  @Test
  void pgRestoreLoadsDirectoriesBySeveralSessions() throws Exception {
    Path dump = dump(subject().port(), subject().database(), "directory", "-F", "d", "-j", "2");

    loadInto(
        "restored",
        () -> {
          List<String> command = program("pg_restore", subject().port());
          command.addAll(List.of("-e", "-j", "2", "-d", "restored", dump.toString()));
          return Commands.run(command);
        });

    compareWith("restored");
  }

  @Test
  void whoOwnsADatabaseDumpsIt() throws Exception {
    subject().execute("CREATE ROLE dump_owner LOGIN", "CREATE DATABASE owned OWNER dump_owner");
    try (Connection connection = connect("owned");
        Statement statement = connection.createStatement()) {
      statement.execute("CREATE EXTENSION timescaledb");
      statement.execute("SET SESSION AUTHORIZATION dump_owner");
      statement.execute("CREATE TABLE m (time timestamptz NOT NULL, value int)");
      statement.execute("SELECT create_hypertable('m', 'time')");
      statement.execute("INSERT INTO m VALUES ('2026-01-01Z', 4711)");
    }

    Path dump = dump(subject().port(), "owned", "owned.sql", "-U", "dump_owner");

    assertThat(dump).content().contains("CREATE TABLE public.m", "\t4711\n");
  }

  @Test
  void aDumpOfTimescaledbLoads() throws Exception {
    Path dump =
        Path.of(requireNonNull(DumpIT.class.getResource("dump/timescaledb.sql"), "dump").toURI());

    loadInto("from_timescaledb", () -> load(subject().port(), "from_timescaledb", dump));

    try (Connection connection = connect("from_timescaledb")) {
      assertThat(RowSet.of(connection, LOADED).rows())
          .containsExactly(List.of("3", "17.5", "2", "1000", "0"));
    }
  }

  @Test
  void theNextSessionSeesNothingOfALoadThatIsEnding() throws Exception {
    Path dump =
        Path.of(requireNonNull(DumpIT.class.getResource("dump/timescaledb.sql"), "dump").toURI());
    subject().execute("CREATE DATABASE unannounced");
    try (Connection watcher = subject().connect()) {
      String _ = load(subject().port(), "unannounced", dump);
      String loaders = "SELECT pid FROM pg_stat_activity WHERE datname = 'unannounced'";
      eventually("the loader has gone", () -> RowSet.of(watcher, loaders).rows().isEmpty());
    }

    try (Connection next = connect("unannounced")) {
      String waiting = "SELECT tablename FROM pg_tables WHERE schemaname = '_timescaledb_cache'";
      assertThat(RowSet.of(next, waiting).rows()).isEmpty();
    }
  }

  @Test
  void aggregatesLearnOfWritesThatFollowALoadAtOnce() throws Exception {
    subject().execute("CREATE DATABASE followed", "CREATE DATABASE followed_copy");
    try (Connection connection = connect("followed");
        Statement statement = connection.createStatement()) {
      statement.execute(
          """
          CREATE EXTENSION timescaledb;
          CREATE TABLE grown (at timestamptz) WITH (tsdb.hypertable);
          CREATE TABLE emptied (at timestamptz) WITH (tsdb.hypertable);
          CREATE TABLE cut (at timestamptz) WITH (tsdb.hypertable);
          CREATE TABLE marks (at timestamptz);
          INSERT INTO grown VALUES ('2020-01-01Z');
          INSERT INTO emptied TABLE grown;
          INSERT INTO cut TABLE grown;
          INSERT INTO marks TABLE grown;
          CREATE MATERIALIZED VIEW nothing WITH (tsdb.continuous) AS
            SELECT time_bucket('1 day', at), count(*) FROM cut GROUP BY 1;
          CREATE MATERIALIZED VIEW more WITH (tsdb.continuous) AS
            SELECT time_bucket('1 day', at), count(*) FROM marks JOIN grown USING (at) GROUP BY 1;
          CREATE MATERIALIZED VIEW fewer WITH (tsdb.continuous) AS
            SELECT time_bucket('1 day', at), count(*) FROM emptied GROUP BY 1;
          """);
    }
    Path dump = dump(subject().port(), "followed", "followed.sql");
    String writes = "INSERT INTO public.grown VALUES ('2020-01-01Z'); DELETE FROM public.emptied;";
    Files.writeString(dump, Files.readString(dump) + "TRUNCATE public.cut;" + writes);

    String _ = load(subject().port(), "followed_copy", dump);

    try (Connection connection = connect("followed_copy");
        Statement statement = connection.createStatement()) {
      statement.execute("CALL refresh_continuous_aggregate('more', NULL, NULL)");
      statement.execute("CALL refresh_continuous_aggregate('fewer', NULL, NULL)");
      statement.execute("CALL refresh_continuous_aggregate('nothing', NULL, NULL)");
      assertThat(RowSet.of(connection, "TABLE nothing").rows()).isEmpty();
      assertThat(
              RowSet.of(connection, "SELECT count, (SELECT count(*) FROM fewer) FROM more").rows())
          .containsExactly(List.of("2", "0"));
    }
  }

  @Test
  void aggregatesLearnOfChangesBeforeALoadEnds() throws Exception {
    subject().execute("CREATE DATABASE busy", "CREATE DATABASE busy_copy");
    List<String> indirect = List.of("explained", "called", "keyed");
    try (Connection connection = connect("busy");
        Statement statement = connection.createStatement()) {
      statement.execute(
          """
          CREATE EXTENSION timescaledb;
          CREATE TABLE cut (at timestamptz) WITH (tsdb.hypertable);
          CREATE TABLE raised (at timestamptz, n int) WITH (tsdb.hypertable);
          INSERT INTO cut VALUES ('2020-01-01Z'), ('2021-01-01Z');
          INSERT INTO raised SELECT at, 1 FROM cut;
          CREATE MATERIALIZED VIEW days WITH (tsdb.continuous) AS
            SELECT time_bucket('1 day', at) FROM cut GROUP BY 1;
          CREATE MATERIALIZED VIEW sums WITH (tsdb.continuous) AS
            SELECT time_bucket('1 day', at), sum(n) AS n FROM raised GROUP BY 1;
          CREATE TABLE sizes (n int PRIMARY KEY);
          INSERT INTO sizes VALUES (1);
          """);
      for (String table : indirect) {
        statement.execute(
            """
            CREATE TABLE %1$s (at timestamptz, n int) WITH (tsdb.hypertable);
            INSERT INTO %1$s TABLE raised;
            CREATE MATERIALIZED VIEW %1$s_sums WITH (tsdb.continuous) AS
              SELECT time_bucket('1 day', at), sum(n) AS n FROM %1$s GROUP BY 1;
            """
                .formatted(table));
      }
      statement.execute("ALTER TABLE keyed ADD FOREIGN KEY (n) REFERENCES sizes ON UPDATE CASCADE");
    }
    Path dump = dump(subject().port(), "busy", "busy.sql");
    try (Connection connection = connect("busy_copy");
        Statement statement = connection.createStatement()) {
      statement.execute("CREATE EXTENSION timescaledb; SELECT timescaledb_pre_restore()");
      String _ = load(subject().port(), "busy_copy", dump);

      statement.execute("TRUNCATE _timescaledb_internal._hyper_1_1_chunk; UPDATE raised SET n = 5");
      statement.execute("EXPLAIN ANALYZE UPDATE explained SET n = 5");
      statement.execute("DO 'BEGIN UPDATE called SET n = 5; END'; UPDATE sizes SET n = 5");
      statement.execute("SELECT timescaledb_post_restore()");
      statement.execute("CALL refresh_continuous_aggregate('days', NULL, NULL)");
      statement.execute("CALL refresh_continuous_aggregate('sums', NULL, NULL)");

      assertThat(
              RowSet.of(connection, "SELECT sum(n), (SELECT count(*) FROM days) FROM sums").rows())
          .containsExactly(List.of("10", "1"));
      for (String table : indirect) {
        statement.execute("CALL refresh_continuous_aggregate('" + table + "_sums', NULL, NULL)");
        assertThat(RowSet.of(connection, "SELECT sum(n) FROM " + table + "_sums").rows())
            .as(table)
            .containsExactly(List.of("10"));
      }
    }
  }

  @Test
  void hashedDatesAreFoundAfterALoadAlsoOfAnEarlierDump() throws Exception {
    subject().execute("CREATE DATABASE hashed");
    try (Connection connection = connect("hashed");
        Statement statement = connection.createStatement()) {
      statement.execute(
          """
          CREATE EXTENSION timescaledb;
          CREATE TABLE m (at int, day date, UNIQUE (at, day));
          SELECT create_hypertable('m', 'at', 'day', 2);
          INSERT INTO m SELECT 1, date '2020-01-01' + i FROM generate_series(1, 12) AS i;
          """);
    }
    Path dump = dump(subject().port(), "hashed", "hashed.sql");
    String middle = "\t1073741823";
    assertThat(dump).content().contains(middle);

    // Of more than 20 partitions, the first bound was within the reach of microseconds.
    String text = Files.readString(dump);
    Map<String, String> bounds =
        Map.of(
            "hashed_now", middle,
            "hashed_earlier", "\t" + Long.MAX_VALUE,
            "hashed_finely", "\t" + 67108863 * 86_400_000_000L);
    for (String copy : bounds.keySet()) {
      Files.writeString(dump, text.replace(middle, bounds.get(copy)));
      subject().execute("CREATE DATABASE " + copy);
      String _ = load(subject().port(), copy, dump);
      try (Connection connection = connect(copy);
          Statement statement = connection.createStatement()) {
        assertThat(statement.executeUpdate("INSERT INTO m TABLE m ON CONFLICT DO NOTHING"))
            .isZero();
        assertThat(RowSet.of(connection, "SELECT count(*), count(DISTINCT tableoid) FROM m").rows())
            .containsExactly(List.of("12", "2"));
      }
    }
  }

  @Test
  void aCleanDumpReplacesHypertablesAggregatesAndJobs() throws Exception {
    subject().execute("CREATE DATABASE cleaned");
    try (Connection connection = connect("cleaned");
        Statement statement = connection.createStatement()) {
      statement.execute(
          """
          CREATE EXTENSION timescaledb;
          CREATE TABLE d (id int PRIMARY KEY);
          CREATE TABLE m (at timestamptz UNIQUE, id serial REFERENCES d) WITH (tsdb.hypertable);
          INSERT INTO d VALUES (1);
          INSERT INTO m VALUES ('2020-01-01Z');
          CREATE MATERIALIZED VIEW days WITH (tsdb.continuous) AS
            SELECT time_bucket('1 day', at) AS at, count(*) FROM m GROUP BY 1;
          CREATE SCHEMA "Early";
          CREATE MATERIALIZED VIEW "Early".weeks WITH (tsdb.continuous) AS
            SELECT time_bucket('7 days', at), sum(count) FROM days GROUP BY 1;
          CREATE PROCEDURE act(id int, config jsonb) LANGUAGE sql AS '';
          SELECT add_job('act', '1 day', scheduled => false);
          """);
      Path dump = dump(subject().port(), "cleaned", "clean.sql", "--clean", "--if-exists");
      statement.execute("INSERT INTO m VALUES ('2021-01-01Z', 1)");

      String _ = load(subject().port(), "cleaned", dump);
    }

    try (Connection connection = connect("cleaned")) {
      String question =
          """
          SELECT sum, (SELECT count(*) FROM m), (SELECT count(*) FROM show_chunks('m')),
            (SELECT count(*) FROM timescaledb_information.continuous_aggregates),
            (SELECT count(*) FROM timescaledb_information.jobs WHERE proc_name = 'act')
          FROM "Early".weeks
          """;
      assertThat(RowSet.of(connection, question).rows())
          .containsExactly(List.of("1", "1", "1", "2", "1"));
    }
  }

  @Test
  void aSchemaAndItsRowsLoadApartWithAllNamesQuoted() throws Exception {
    subject().execute("CREATE DATABASE quoted", "CREATE DATABASE quoted_copy");
    try (Connection connection = connect("quoted");
        Statement statement = connection.createStatement()) {
      statement.execute(
          """
          CREATE EXTENSION timescaledb;
          CREATE TABLE m (at timestamptz, id int) WITH (tsdb.hypertable, tsdb.segmentby = 'id');
          INSERT INTO m VALUES ('2020-01-01', 1);
          SELECT compress_chunk(show_chunks('m'));
          """);
    }
    int port = subject().port();
    Path schema = dump(port, "quoted", "schema.sql", "--quote-all-identifiers", "-s");
    Path rows =
        dump(port, "quoted", "rows.sql", "--quote-all-identifiers", "-a", "--disable-triggers");

    String _ = load(port, "quoted_copy", schema);
    String _ = load(port, "quoted_copy", rows);

    try (Connection connection = connect("quoted_copy")) {
      String question =
          "SELECT id, segmentby FROM m, timescaledb_information.chunk_columnstore_settings";
      assertThat(RowSet.of(connection, question).rows()).containsExactly(List.of("1", "id"));
    }
  }

  @Test
  void whatADumpLeavesOutIsPassedOver() throws Exception {
    subject().execute("CREATE DATABASE whole", "CREATE DATABASE partial");
    try (Connection connection = connect("whole");
        Statement statement = connection.createStatement()) {
      statement.execute(
          """
          CREATE EXTENSION timescaledb;
          CREATE TABLE gone (at timestamptz NOT NULL) WITH (tsdb.hypertable);
          CREATE TABLE kept (at int NOT NULL) WITH (tsdb.hypertable, tsdb.partition_column = 'at');
          INSERT INTO kept VALUES (1), (2);
          CREATE SCHEMA other;
          CREATE FUNCTION other.present() RETURNS int STABLE RETURN 10;
          SELECT set_integer_now_func('kept', 'other.present');
          CREATE MATERIALIZED VIEW other.tens WITH (tsdb.continuous) AS
            SELECT time_bucket(10, at), count(*) FROM kept GROUP BY 1 WITH NO DATA;
          SELECT add_continuous_aggregate_policy(
            'other.tens', NULL, NULL, '1 day', initial_start => '2100-01-01')
          """);
    }
    Path dump = dump(subject().port(), "whole", "partial.sql", "-T", "gone", "-N", "other");

    String _ = load(subject().port(), "partial", dump);

    try (Connection connection = connect("partial")) {
      String question =
          "SELECT count(*), (SELECT count(*) FROM show_chunks('kept')), (SELECT"
              + " array_agg(hypertable_name) FROM timescaledb_information.jobs WHERE job_id >="
              + " 1000) FROM kept";
      assertThat(RowSet.of(connection, question).rows())
          .containsExactly(List.of("2", "1", "{kept}"));
    }
    if (!Subject.isCluster()) {
      assertThat(subject().log())
          .containsPattern("dump.incomplete database=partial message=.*gone was not restored");
    }
  }

  @Test
  void whatWasAlteredAfterItBecameAHypertableLoads() throws Exception {
    subject().execute("CREATE DATABASE altered", "CREATE DATABASE altered_copy");
    try (Connection connection = connect("altered");
        Statement statement = connection.createStatement()) {
      statement.execute(
          """
          CREATE SCHEMA extensions;
          CREATE EXTENSION timescaledb SCHEMA extensions;
          SET search_path = public, extensions;
          CREATE TABLE wide (at int NOT NULL) WITH (tsdb.hypertable, tsdb.partition_column = 'at');
          CREATE FUNCTION present() RETURNS int STABLE RETURN 10;
          SELECT set_integer_now_func('wide', 'present');
          ALTER TABLE wide ALTER at TYPE bigint;
          CREATE TABLE joined (id bigint);
          CREATE MATERIALIZED VIEW tens WITH (tsdb.continuous) AS
            SELECT time_bucket(10::int, at), count(*) FROM wide JOIN joined ON id = at
            GROUP BY time_bucket(10, at) WITH NO DATA;
          SELECT create_hypertable('joined', 'id');
          CREATE TABLE needed (at int NOT NULL);
          SELECT create_hypertable('needed', 'at');
          INSERT INTO needed VALUES (1);
          CREATE FUNCTION first_rows() RETURNS bigint
            RETURN (SELECT count(*) FROM _timescaledb_internal._hyper_5_1_chunk);
          CREATE TABLE small (at smallint) WITH (tsdb.hypertable, tsdb.partition_column = 'at');
          CREATE FUNCTION small_present() RETURNS smallint STABLE RETURN 10;
          SELECT set_integer_now_func('small', 'small_present');
          CREATE MATERIALIZED VIEW fives WITH (tsdb.continuous) AS
            SELECT time_bucket('5', at) FROM small GROUP BY 1 WITH NO DATA;
          """);
    }
    Path dump = dump(subject().port(), "altered", "altered.sql");

    String _ = load(subject().port(), "altered_copy", dump);

    try (Connection connection = connect("altered_copy");
        Statement statement = connection.createStatement()) {
      statement.execute("INSERT INTO wide VALUES (1); INSERT INTO joined VALUES (1)");
      statement.execute("CALL extensions.refresh_continuous_aggregate('tens', NULL, NULL)");
      statement.execute("CALL extensions.refresh_continuous_aggregate('fives', NULL, NULL)");
      String question =
          "SELECT count, first_rows(), (SELECT count(*) FROM needed), (SELECT integer_now_func FROM"
              + " timescaledb_information.dimensions WHERE hypertable_name = 'wide') FROM tens";
      assertThat(RowSet.of(connection, question).rows())
          .containsExactly(List.of("1", "1", "1", "present"));
    }
  }

  @Test
  void aDatabaseWithHypertablesTakesNoRowsForTheCatalogAndKeepsItsNumbers() throws Exception {
    subject().execute("CREATE DATABASE occupied");
    try (Connection connection = connect("occupied");
        Statement statement = connection.createStatement()) {
      statement.execute("CREATE TABLE m (at date NOT NULL); SELECT create_hypertable('m', 'at')");
      CopyManager copy = connection.unwrap(PGConnection.class).getCopyAPI();
      String sql = "COPY _timescaledb_catalog.hypertable (id) FROM STDIN";

      assertThatThrownBy(() -> copy.copyIn(sql, new StringReader("1\n")))
          .hasMessageContaining("a database that has hypertables");

      // The same for a dump that was made with --inserts, but not for a job added by hand.
      String jobs = "INSERT INTO _timescaledb_catalog.bgw_job ";
      for (String insert :
          List.of(
              "INSERT INTO _timescaledb_catalog.hypertable (id) VALUES (1)",
              jobs + "VALUES (1000, 'a', '1h', '0', -1, '1h', 'public', 'p')")) {
        assertThatThrownBy(() -> statement.execute(insert))
            .hasMessageContaining("a database that has hypertables");
      }
      statement.execute(
          jobs
              + "(application_name, schedule_interval, max_runtime, max_retries, retry_period,"
              + " proc_schema, proc_name, scheduled) VALUES ('a', '1h', '0', -1, '1h', 'public',"
              + " 'p', false)");

      // This is what a dump without hypertables does.
      assertThat(copy.copyIn(sql, new StringReader(""))).isZero();
      statement.execute("SELECT setval('_timescaledb_catalog.hypertable_id_seq', 1, false)");
      statement.execute("TABLE m; CREATE TABLE n (LIKE m)");
      assertThat(
              RowSet.of(connection, "SELECT hypertable_id FROM create_hypertable('n', 'at')")
                  .rows())
          .containsExactly(List.of("2"));
    }
  }

  /** Tools that copy databases table by table name no columns. */
  @Test
  void theCatalogsRowsLoadWithoutNamesOfColumns() throws Exception {
    subject().execute("CREATE DATABASE copied");
    try (Connection from = subject().connect();
        Connection to = connect("copied");
        Statement statement = to.createStatement()) {
      statement.execute("CREATE EXTENSION timescaledb");
      statement.execute("SELECT timescaledb_pre_restore()");
      for (List<@Nullable String> table :
          RowSet.of(
                  from,
                  "SELECT c.oid::regclass FROM pg_extension JOIN pg_class AS c"
                      + " ON c.oid = ANY (extconfig) WHERE relkind = 'r'")
              .rows()) {
        var rows = new StringWriter();
        long count =
            from.unwrap(PGConnection.class)
                .getCopyAPI()
                .copyOut("COPY " + table.getFirst() + " TO STDOUT", rows);
        assertThat(
                to.unwrap(PGConnection.class)
                    .getCopyAPI()
                    .copyIn(
                        "COPY " + table.getFirst() + " FROM STDIN",
                        new StringReader(rows.toString())))
            .as(table.getFirst())
            .isEqualTo(count);
      }
    }
  }

  /** As TimescaleDB's documentation says to load a dump. */
  private void loadInto(String database, Supplier<String> load) throws SQLException {
    subject().execute("CREATE DATABASE " + database);
    try (Connection connection = connect(database);
        Statement statement = connection.createStatement()) {
      statement.execute("CREATE EXTENSION IF NOT EXISTS timescaledb");
      statement.execute("SELECT timescaledb_pre_restore()");
      String _ = load.get();
      statement.execute("SELECT timescaledb_post_restore()");
    }
  }

  private void compareWith(String database) throws SQLException {
    List<String> all = new ArrayList<>(TIMES);
    all.addAll(PLAIN);
    try (Connection before = subject().connect();
        Connection after = connect(database)) {
      for (String question : all) {
        assertThat(RowSet.of(after, question).differencesFrom(RowSet.of(before, question)))
            .as(question)
            .isEmpty();
      }
    }
  }

  @Test
  void postgresLoadsADumpOfPlainObjects() throws Exception {
    Oracle oracle = Oracle.require();
    String database = oracle.createDatabase();
    Path ours = dump(subject().port(), subject().database(), "ours.sql", "-n", "app");

    String _ = load(oracle.port(), database, ours);

    try (Connection before = subject().connect();
        Connection after = oracle.connect(database)) {
      for (String question : PLAIN.subList(0, 7)) {
        assertThat(RowSet.of(after, question).differencesFrom(RowSet.of(before, question)))
            .as(question)
            .isEmpty();
      }
    }
  }

  private Path dump(int port, String database, String name, String... options) {
    return DumpPrograms.dump(port, database, requireNonNull(directory).resolve(name), options);
  }
}
