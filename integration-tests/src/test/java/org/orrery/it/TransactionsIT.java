package org.orrery.it;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.InstanceOfAssertFactories.STRING;

import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DynamicContainer;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.orrery.it.harness.KnownGaps;
import org.orrery.it.harness.Meanwhile;
import org.orrery.it.harness.Oracle;
import org.orrery.it.harness.Scenario;
import org.orrery.it.harness.ScenarioRunner;
import org.orrery.it.harness.Subject;

/** Sessions that meet: what each of them sees and who waits, as on PostgreSQL 15. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class TransactionsIT {

  private static final int WRITERS = 8;
  private static final Pattern FAILURE = Pattern.compile("-> [0-9][0-9A-Z]{4} ");

  /** A syntax error, or an undefined column, function or table but for {@code nowhere}. */
  private static final Pattern NONSENSE = Pattern.compile("-> 42(601|703|883|P01) (?!.*nowhere)");

  private static final Pattern REMOVAL = Pattern.compile("DROP |RENAME |SET SCHEMA ");

  private @Nullable Subject subject;
  private String oracleUrl = "";

  @BeforeAll
  void start() throws SQLException {
    Oracle oracle = Oracle.require();
    oracleUrl = oracle.url(oracle.createDatabase());
    subject = Subject.share();
  }

  @AfterAll
  void close() throws SQLException {
    if (subject != null) {
      subject.close();
    }
  }

  @TestFactory
  Stream<DynamicContainer> sessionsMeetAsInPostgres() {
    return Stream.of(
            "relations",
            "concurrent_indexes",
            "waits",
            "rows",
            "busy_rows",
            "locks",
            "queues",
            "sessions",
            "advisory",
            "conflicts",
            "foreign_keys",
            "serializable",
            "excluding_rows")
        .map(
            topic ->
                DynamicContainer.dynamicContainer(
                    topic,
                    Scenario.read("transactions/" + topic + ".txt").stream()
                        .map(
                            each ->
                                DynamicTest.dynamicTest(
                                    each.title(),
                                    () -> KnownGaps.check(each.title(), () -> check(each))))));
  }

  /** PostgreSQL leaves this order to chance, and wakes all waiters at each commit. */
  @ParameterizedTest
  @ValueSource(
      strings = {
        "UPDATE t SET v = v + 1 WHERE id = 1 RETURNING v",
        "INSERT INTO t VALUES (1, 0) ON CONFLICT (id) DO UPDATE SET v = t.v + 1 RETURNING v"
      })
  void writersOfARowKeepTheirOrderWhileItChanges(String write) throws SQLException {
    var steps = new ArrayList<Scenario.Step>();
    steps.add(new Scenario.Step("setup", "CREATE TABLE t (id int PRIMARY KEY, v int)"));
    steps.add(new Scenario.Step("setup", "INSERT INTO t VALUES (1, 0)"));
    steps.add(new Scenario.Step("first", "BEGIN"));
    steps.add(new Scenario.Step("first", "UPDATE t SET v = 100"));
    for (int writer = 1; writer <= WRITERS; writer++) {
      steps.add(new Scenario.Step("writer" + writer, write));
    }
    steps.add(new Scenario.Step("first", "COMMIT"));

    Map<String, List<String>> results =
        ScenarioRunner.play(new Scenario("", steps), () -> requireNonNull(subject).connect());

    for (int writer = 1; writer <= WRITERS; writer++) {
      assertThat(results.get("writer" + writer))
          .singleElement(STRING)
          .contains("" + (100 + writer));
    }
  }

  /** PostgreSQL's message depends on the phase in which it meets the row. */
  @Test
  void aDuplicateThatIsWrittenMeanwhileFailsAConcurrentIndexOnAnExpression() throws SQLException {
    List<Scenario.Step> steps =
        List.of(
            new Scenario.Step("setup", "CREATE TABLE t (id int PRIMARY KEY, name text)"),
            new Scenario.Step("setup", "INSERT INTO t VALUES (1, 'ann')"),
            new Scenario.Step("a", "BEGIN"),
            new Scenario.Step("a", "INSERT INTO t VALUES (2, 'Ann')"),
            new Scenario.Step("b", "CREATE UNIQUE INDEX CONCURRENTLY i ON t (lower(name))"),
            new Scenario.Step("a", "COMMIT"),
            new Scenario.Step(
                "c", "SELECT indisvalid FROM pg_index WHERE indexrelid = 'i'::regclass"),
            new Scenario.Step("c", "SELECT count(*) FROM t"));

    Map<String, List<String>> results =
        ScenarioRunner.play(new Scenario("", steps), () -> requireNonNull(subject).connect());

    assertThat(results.get("b")).singleElement(STRING).contains("(waits) -> 23505");
    assertThat(results.get("c"))
        .satisfiesExactly(
            valid -> assertThat(valid).endsWith("-> f"),
            count -> assertThat(count).endsWith("-> 2"));
  }

  /** PostgreSQL needs no rewrite for the key, and accepts the change. */
  @Test
  void aTypeGainsNoFieldUnderAnExpressionKeyOfAnothersTemporaryTable() throws SQLException {
    var steps =
        List.of(
            new Scenario.Step("setup", "CREATE TYPE pair AS (a int)"),
            new Scenario.Step("a", "CREATE TEMP TABLE t (k int)"),
            new Scenario.Step("a", "CREATE UNIQUE INDEX ON t ((ROW(k)::pair))"),
            new Scenario.Step("b", "ALTER TYPE pair ADD ATTRIBUTE b int"),
            new Scenario.Step("a", "DROP TABLE t"));

    Map<String, List<String>> results =
        ScenarioRunner.play(new Scenario("", steps), () -> requireNonNull(subject).connect());

    assertThat(results.get("b")).singleElement(STRING).contains("0A000");
  }

  /** The old rows' keys would differ from those of equal new rows. */
  @Test
  void aTypeGainsNoLooseCollationUnderAKeyOfAnothersTemporaryTable() throws SQLException {
    var steps =
        List.of(
            new Scenario.Step(
                "setup",
                "CREATE TYPE mood AS ENUM ('calm'); CREATE TYPE felt AS (m mood);"
                    + " CREATE COLLATION loose (provider = icu, locale = 'und-u-ks-level2',"
                    + " deterministic = false)"),
            new Scenario.Step("a", "CREATE TEMP TABLE t (k felt UNIQUE)"),
            new Scenario.Step("b", "ALTER TYPE felt ADD ATTRIBUTE name text COLLATE loose"),
            new Scenario.Step("a", "DROP TABLE t"));

    Map<String, List<String>> results =
        ScenarioRunner.play(new Scenario("", steps), () -> requireNonNull(subject).connect());

    assertThat(results.get("b")).singleElement(STRING).contains("0A000");
  }

  @Test
  void aRoleStaysThatGotATableInAnotherDatabaseWhileItsDropWaited() throws SQLException {
    var steps =
        List.of(
            new Scenario.Step("a", "CREATE TABLE t (id int); CREATE ROLE owner_elsewhere"),
            new Scenario.Step("a", "BEGIN"),
            new Scenario.Step("a", "ALTER TABLE t OWNER TO owner_elsewhere"),
            new Scenario.Step("b", "DROP ROLE owner_elsewhere"),
            new Scenario.Step("a", "COMMIT"),
            new Scenario.Step("a", "DROP TABLE t; DROP ROLE owner_elsewhere"));

    assertThat(playInTwoDatabases(steps).get("b")).singleElement(STRING).contains("2BP01");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "SELECT lo_create(0)",
        "SELECT public.add_job('work', '1 day', scheduled => false)"
      })
  void aRoleStaysThatOwnsALargeObjectOrAJobInAnotherDatabase(String create) throws SQLException {
    var steps =
        List.of(
            new Scenario.Step(
                "a",
                "CREATE ROLE keeps_rows LOGIN SUPERUSER;"
                    + " CREATE PROCEDURE work(id int, config jsonb) LANGUAGE sql AS ''"),
            new Scenario.Step("a", "SET ROLE keeps_rows; " + create + "; RESET ROLE"),
            new Scenario.Step("b", "DROP ROLE keeps_rows"),
            new Scenario.Step("a", "DROP OWNED BY keeps_rows"),
            new Scenario.Step("b", "DROP ROLE keeps_rows"));

    assertThat(playInTwoDatabases(steps).get("b"))
        .satisfiesExactly(
            first -> assertThat(first).contains("2BP01"),
            second -> assertThat(second).doesNotContain("2BP01"));
  }

  /** The session that begins second is in another database. */
  private Map<String, List<String>> playInTwoDatabases(List<Scenario.Step> steps)
      throws SQLException {
    Subject server = requireNonNull(subject);
    // The runner takes the first connection for itself.
    var urls = List.of(server.url(), server.url(), server.url("postgres")).iterator();
    return ScenarioRunner.play(
        new Scenario("", steps), () -> DriverManager.getConnection(urls.next()));
  }

  private void check(Scenario scenario) throws SQLException {
    CompletableFuture<Map<String, List<String>>> expected =
        Meanwhile.ask(
            () -> ScenarioRunner.play(scenario, () -> DriverManager.getConnection(oracleUrl)));
    // Both servers wait seconds for a deadlock side by side. Other scenarios have timeouts of
    // milliseconds, and so run one after the other.
    if (scenario.steps().stream().noneMatch(step -> step.sql().contains("deadlock_timeout"))) {
      var _ = expected.join();
    }

    Map<String, List<String>> actual =
        ScenarioRunner.play(scenario, () -> requireNonNull(subject).connect());

    assertThat(actual).isEqualTo(expected.join());
    requireSense(scenario, actual);
  }

  /** Both servers agree on a scenario that lacks its tables or has a typing error. */
  private static void requireSense(Scenario scenario, Map<String, List<String>> results) {
    assertThat(results.getOrDefault("setup", List.of())).noneMatch(FAILURE.asPredicate());
    if (scenario.steps().stream().map(Scenario.Step::sql).noneMatch(REMOVAL.asPredicate())) {
      assertThat(results.values().stream().flatMap(List::stream)).noneMatch(NONSENSE.asPredicate());
    }
  }
}
