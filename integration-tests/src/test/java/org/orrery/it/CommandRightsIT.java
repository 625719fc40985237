package org.orrery.it;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.TestInstance;
import org.orrery.it.harness.CompatibilityDocument;
import org.orrery.it.harness.GoldenFile;
import org.orrery.it.harness.Oracle;
import org.orrery.it.harness.Outcome;
import org.orrery.it.harness.RowSet;
import org.orrery.it.harness.SqlFile;
import org.orrery.it.harness.StatementSorts;
import org.orrery.it.harness.Subject;

/**
 * Who may use what: an ordinary role tries every command on objects of another role and of the
 * system. The files in {@code rights} hold the statements; PostgreSQL 15 answers them too, and for
 * TimescaleDB's the answers stand in the file. A sort of statement, a kind of object or a function
 * without a line there fails the test.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class CommandRightsIT {

  /** The database to work in; messages name it. */
  private static final String HOME = "rights_home";

  private static final String OWNER = "rights_owner";
  private static final String ROLE = "rights_other";

  /** The command does not run inside a transaction block. */
  private static final String NO_BLOCK = "25001";

  private static final String NOT_SUPPORTED = "0A000";

  /** Functions that may change something; no statement can call what is left out. */
  private static final String FUNCTIONS =
      """
      SELECT nspname || '.' || proname
      FROM pg_proc AS p JOIN pg_namespace AS n ON n.oid = pronamespace
      WHERE p.oid < 16384 AND provolatile = 'v' AND prorettype <> 'trigger'::regtype
        AND prorettype::regtype::text NOT LIKE '%_handler' AND proname !~ '^(plpgsql|dsnowball)'\
      """;

  /** What of the system an ordinary role may not use. */
  private static final List<String> CLOSED =
      List.of(
          "SELECT oid::regprocedure::text FROM pg_proc WHERE pronamespace = 11 AND NOT"
              + " has_function_privilege(oid, 'execute')",
          "SELECT relname FROM pg_class WHERE relnamespace = 11 AND relkind IN ('r', 'v') AND NOT"
              + " has_table_privilege(oid, 'select')");

  private static final List<String> EXISTING =
      List.of(
          "SELECT oid::regprocedure::text FROM pg_proc WHERE pronamespace = 11",
          "SELECT relname FROM pg_class WHERE relnamespace = 11");

  private static final List<String> USES =
      List.of(
          "LOCK TABLE rights.device, rights.reading, rights.plain IN ACCESS SHARE MODE",
          "SELECT * FROM rights.cheap, rights.summary, rights.counter",
          "CREATE TEMPORARY TABLE uses (pair rights.pair, mood rights.mood, few rights.positive)",
          "LOCK TABLE rights.measure IN ROW EXCLUSIVE MODE",
          "SELECT * FROM rights.measure, rights.daily");

  /** Roles and databases are seen from all databases, and so by other tests. */
  private static final List<String> CLEANING =
      List.of(
          "DROP DATABASE rights_home",
          "DROP DATABASE rights_database",
          "DROP ROLE rights_owner, rights_other, rights_third");

  private static final Pattern CALL = Pattern.compile("(\\w+)\\(");

  private @Nullable Subject subject;
  private final List<Connection> connections = new ArrayList<>();
  private @Nullable Connection ours;
  private @Nullable Connection theirs;
  private Set<String> state = Set.of();

  @BeforeAll
  void start() throws SQLException {
    Oracle oracle = Oracle.require();
    subject = Subject.share();
    Assumptions.assumeTrue(subject.isOrrery(), "skipped: PostgreSQL has no hypertables");
    subject.execute("CREATE DATABASE " + HOME);
    try (Connection administrator = oracle.connect("postgres")) {
      Outcome.of(administrator, "CREATE DATABASE " + HOME);
    }
    ours = prepare(subject.url(HOME), List.of("objects", "hypertables"));
    theirs = prepare(oracle.url(HOME), List.of("objects"));
    state = state();
  }

  /** Makes the objects; returns a session of the role that tries the commands. */
  private Connection prepare(String url, List<String> files) throws SQLException {
    try (Connection administrator = DriverManager.getConnection(url)) {
      for (String file : files) {
        for (SqlFile.Question question : SqlFile.read("rights/" + file + ".sql")) {
          Outcome outcome = Outcome.of(administrator, question.sql());
          assertThat(outcome.error()).as(question.sql()).isNull();
        }
      }
    }
    connections.add(using(url.replace("user=postgres", "user=" + OWNER)));
    Connection connection =
        DriverManager.getConnection(
            url.replace("user=postgres", "user=" + ROLE) + "&preferQueryMode=simple");
    connections.add(connection);
    Outcome.of(connection, "SET search_path = rights, public");
    Outcome.of(connection, "SET lock_timeout = '1ms'");
    connection.setAutoCommit(false);
    return connection;
  }

  /** The owner at work: commands that are refused must not wait for locks first. */
  private static Connection using(String url) throws SQLException {
    // PostgreSQL lacks the hypertable, which must not end the transaction.
    Connection owner = DriverManager.getConnection(url + "&autosave=always");
    owner.setAutoCommit(false);
    for (String sql : USES) {
      Outcome.of(owner, sql);
    }
    return owner;
  }

  /** What an administrator sees of all objects: each row with its query. */
  private Set<String> state() throws SQLException {
    var state = new TreeSet<String>();
    try (Connection administrator =
        DriverManager.getConnection(requireNonNull(subject).url(HOME))) {
      for (SqlFile.Question question : SqlFile.read("rights/state.sql")) {
        for (List<@Nullable String> row : RowSet.of(administrator, question.sql()).rows()) {
          state.add(question.sql() + "\n    " + row);
        }
      }
    }
    return state;
  }

  @AfterAll
  void close() throws SQLException {
    if (theirs != null && subject != null) {
      Set<String> after = state();
      for (Connection each : connections) {
        each.close();
      }
      subject.execute(CLEANING.toArray(String[]::new));
      try (Connection administrator = Oracle.require().connect("postgres")) {
        for (Outcome outcome : Outcome.ofAll(administrator, CLEANING)) {
          assertThat(outcome.error()).isNull();
        }
      }
      subject.close();
      var changed = new TreeSet<>(after);
      changed.removeIf(state::contains);
      state.removeAll(after);
      assertThat(changed).as("what the attempts changed").isEmpty();
      assertThat(state).as("what the attempts removed").isEmpty();
    }
  }

  @TestFactory
  Stream<DynamicTest> othersObjectsAreRefusedAsInPostgres() {
    return SqlFile.names("rights/refused").stream()
        .map(file -> DynamicTest.dynamicTest(file, () -> compare(file)));
  }

  private void compare(String file) throws SQLException {
    var differences = new ArrayList<String>();
    for (SqlFile.Question question : SqlFile.read("rights/refused/" + file + ".sql")) {
      Outcome expected = run(requireNonNull(theirs), question.onPostgres());
      Outcome actual = run(requireNonNull(ours), question.sql());
      // What the server lacks is refused to everybody.
      if (!NOT_SUPPORTED.equals(error(actual)) || expected.error() == null) {
        for (String difference : actual.differencesFrom(expected)) {
          differences.add(question.sql() + "\n    " + difference);
        }
      }
    }
    assertThat(differences).as(file).isEmpty();
  }

  @Test
  void whatIsForEverybodySucceeds() throws SQLException {
    for (SqlFile.Question question : SqlFile.read("rights/anybody.sql")) {
      assertThat(run(requireNonNull(theirs), question.sql()).error()).as(question.sql()).isNull();
      assertThat(run(requireNonNull(ours), question.sql()).error()).as(question.sql()).isNull();
    }
  }

  @Test
  void othersHypertablesAreRefusedAsWritten() throws Exception {
    List<String> differences =
        GoldenFile.of("rights/timescale.sql")
            .differences(
                statements -> {
                  var outcomes = new ArrayList<Outcome>();
                  for (String sql : statements) {
                    outcomes.add(run(requireNonNull(ours), sql));
                  }
                  return outcomes;
                });

    assertThat(differences).isEmpty();
  }

  @Test
  void systemObjectsAreClosedAsInPostgres() throws SQLException {
    for (int i = 0; i < CLOSED.size(); i++) {
      var expected = new TreeSet<>(names(requireNonNull(theirs), CLOSED.get(i)));
      expected.retainAll(names(requireNonNull(ours), EXISTING.get(i)));
      var actual = new TreeSet<>(names(requireNonNull(ours), CLOSED.get(i)));
      actual.retainAll(names(requireNonNull(theirs), EXISTING.get(i)));

      assertThat(actual).as(CLOSED.get(i)).isEqualTo(expected);
    }
  }

  @Test
  void everySortOfStatementIsTried() {
    var missing = new TreeSet<>(StatementSorts.all());
    statements().forEach(sql -> missing.removeAll(StatementSorts.ifParsed(sql)));

    assertThat(missing).as("no line in rights/*.sql says who may run these").isEmpty();
  }

  @Test
  void everyFunctionThatMayChangeSomethingIsTried() throws Exception {
    var tried = new TreeSet<String>();
    for (String sql : statements()) {
      Matcher call = CALL.matcher(sql);
      while (call.find()) {
        tried.add(call.group(1));
      }
    }
    Map<String, String> states = CompatibilityDocument.states();

    var missing = new TreeSet<>(names(requireNonNull(ours), FUNCTIONS));
    missing.removeIf(
        name ->
            "refused".equals(states.get(name))
                || tried.contains(name.substring(name.indexOf('.') + 1)));

    assertThat(missing).as("no line in rights/*.sql says who may call these").isEmpty();
  }

  private static List<String> statements() {
    return Stream.concat(
            Stream.of("anybody", "timescale"),
            SqlFile.names("rights/refused").stream().map(file -> "refused/" + file))
        .flatMap(file -> SqlFile.read("rights/" + file + ".sql").stream())
        .map(SqlFile.Question::sql)
        .toList();
  }

  private static List<String> names(Connection connection, String query) throws SQLException {
    return RowSet.of(connection, query).rows().stream()
        .map(row -> String.valueOf(row.getFirst()))
        .toList();
  }

  private static @Nullable Object error(Outcome outcome) {
    Map<String, Object> error = outcome.error();
    return error == null ? null : error.get("state");
  }

  /** Runs a statement and takes back what it did. */
  private static Outcome run(Connection connection, String sql) throws SQLException {
    Outcome outcome = Outcome.of(connection, sql);
    connection.rollback();
    if (NO_BLOCK.equals(error(outcome))) {
      connection.setAutoCommit(true);
      outcome = Outcome.of(connection, sql);
      connection.setAutoCommit(false);
    }
    return outcome;
  }
}
