package org.orrery.it;

import static org.assertj.core.api.Assertions.assertThat;

import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Gatherers;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.orrery.it.harness.CompatibilityDocument;
import org.orrery.it.harness.GoldenFile;
import org.orrery.it.harness.Outcome;
import org.orrery.it.harness.Psql;
import org.orrery.it.harness.PsqlScript;
import org.orrery.it.harness.SqlFile;
import org.orrery.it.harness.Subject;

/**
 * What TimescaleDB adds to PostgreSQL: each script's statements answer as the script says. Each has
 * a schema of its own name to work in.
 */
class TimescaleIT extends HypertableSession {

  private static final String FUNCTIONS =
      "SELECT nspname || '.' || proname FROM pg_proc AS p JOIN pg_namespace AS n ON n.oid ="
          + " pronamespace WHERE p.oid < 16384 AND nspname NOT IN ('pg_catalog',"
          + " 'information_schema')";
  private static final String RELATIONS =
      "SELECT nspname || '.' || relname FROM pg_class AS c JOIN pg_namespace AS n ON n.oid ="
          + " relnamespace WHERE c.oid < 16384 AND relkind <> 'S' AND nspname LIKE"
          + " '%timescaledb%'";

  /**
   * For the scripts that call them: {@code work_of} gives a query's rows, and how often and how
   * much it has read of a table; {@code rows_expected} gives the planner's estimate.
   */
  private static final String MEASURING_FUNCTIONS =
      """
      CREATE FUNCTION work_of(query text, relation name, OUT answer text, OUT scans bigint, OUT rows_read bigint)
      LANGUAGE plpgsql AS $$
      BEGIN
        SELECT -(seq_scan + coalesce(idx_scan, 0)), -(seq_tup_read + coalesce(idx_tup_fetch, 0))
          INTO scans, rows_read FROM pg_stat_xact_all_tables WHERE relid = relation::regclass;
        EXECUTE format('SELECT array(SELECT x::text FROM (%s) x)', query) INTO answer;
        SELECT scans + seq_scan + coalesce(idx_scan, 0), rows_read + seq_tup_read + coalesce(idx_tup_fetch, 0)
          INTO scans, rows_read FROM pg_stat_xact_all_tables WHERE relid = relation::regclass;
      END $$;
      CREATE FUNCTION rows_expected(query text) RETURNS text LANGUAGE plpgsql AS $$
      DECLARE plan jsonb;
      BEGIN
        EXECUTE 'EXPLAIN (FORMAT JSON) ' || query INTO plan;
        RETURN plan #>> '{0,Plan,Plan Rows}';
      END $$
      """;

  /** One in so many scripts runs a second time, through psql. */
  private static final int PSQL_STEP = Integer.getInteger("orrery.it.psql.step", 5);

  @BeforeAll
  void createExtensions() throws SQLException {
    execute("CREATE EXTENSION timescaledb", "CREATE EXTENSION timescaledb_toolkit CASCADE");
  }

  @TestFactory
  Stream<DynamicTest> scriptsAnswerAsWritten() {
    return tests(1, (file, _) -> file.differences(sql -> Outcome.ofAll(connection(), sql)));
  }

  @TestFactory
  Stream<DynamicTest> scriptsAnswerAsWrittenInPsql() {
    Psql.require();
    return tests(
        PSQL_STEP,
        (file, settings) ->
            file.withoutTypes()
                .differences(statements -> PsqlScript.run(subject(), settings, statements)));
  }

  /** Runs a file after some settings; gives what differs. */
  @FunctionalInterface
  private interface Run {
    List<String> differences(GoldenFile file, List<String> settings) throws Exception;
  }

  private Stream<DynamicTest> tests(int step, Run run) {
    return SqlFile.chosen("timescale")
        .gather(Gatherers.windowFixed(step))
        .map(List::getFirst)

        // That script is about a server that is alone.
        .filter(script -> !(Subject.isCluster() && script.equals("multi_node")))
        .map(script -> DynamicTest.dynamicTest(script, () -> test(script, run)));
  }

  private void test(String script, Run run) throws Exception {
    List<String> settings =
        List.of(
            "SET TimeZone = 'UTC'",
            "SET search_path = " + script + ", public",
            // Chunks of a few rows take more than their values.
            "SET timescaledb.enable_compression_ratio_warnings = off");
    execute("CREATE SCHEMA " + script);
    execute(settings.toArray(String[]::new));

    String file = "timescale/" + script + ".sql";
    if (SqlFile.read(file).stream()
        .map(each -> each.sql())
        .anyMatch(sql -> sql.contains("work_of(") || sql.contains("rows_expected("))) {
      execute(MEASURING_FUNCTIONS);
    }
    List<String> differences = run.differences(GoldenFile.of(file), settings);

    execute("ROLLBACK", "RESET ALL", "SET TimeZone = 'UTC'", "DROP SCHEMA " + script + " CASCADE");
    assertThat(differences).as(script).isEmpty();
  }

  /** {@code docs/compatibility.md} names what there is, and what it calls refused or empty is. */
  @Test
  void theDocumentSaysWhatThereIs() throws Exception {
    Map<String, String> states = CompatibilityDocument.states();
    var existing = new TreeSet<String>();
    for (List<@Nullable String> row : rows(FUNCTIONS + " UNION " + RELATIONS)) {
      existing.add(String.valueOf(row.getFirst()));
    }

    var unlisted = new TreeSet<>(existing);
    unlisted.removeAll(states.keySet());
    var missing = new TreeSet<>(states.keySet());
    missing.removeAll(existing);
    assertThat(unlisted).as("what the document does not list").isEmpty();
    assertThat(missing).as("what the document lists in vain").isEmpty();
    for (Map.Entry<String, String> each : states.entrySet()) {
      switch (each.getValue()) {
        case "refused" -> assertRefused(each.getKey());
        case "empty" ->
            assertThat(rows("SELECT count(*) FROM " + each.getKey()))
                .as(each.getKey())
                .containsExactly(List.of("0"));
        default -> assertThat(each.getValue()).as(each.getKey()).isIn("works", "partly");
      }
    }
  }

  @Test
  void scriptsCallEverythingThatWorks() throws Exception {
    Set<String> words =
        SqlFile.names("timescale").stream()
            .flatMap(script -> SqlFile.read("timescale/" + script + ".sql").stream())
            .map(SqlFile.Question::sql)
            .flatMap(Pattern.compile("\\W+")::splitAsStream)
            .collect(Collectors.toSet());

    assertThat(CompatibilityDocument.states().entrySet())
        .filteredOn(each -> List.of("works", "partly").contains(each.getValue()))
        .extracting(each -> each.getKey().substring(each.getKey().indexOf('.') + 1))
        .allMatch(words::contains);
  }

  private void assertRefused(String function) throws SQLException {
    String name = function.substring(function.indexOf('.') + 1);
    for (List<@Nullable String> call :
        rows(
            "SELECT CASE prokind WHEN 'p' THEN 'CALL ' ELSE 'SELECT ' END || '"
                + function
                + "(' || array_to_string(ARRAY(SELECT 'NULL::' || CASE t WHEN"
                + " 'anyelement'::regtype THEN 'int' ELSE format_type(t, NULL) END FROM"
                + " unnest(proargtypes) AS t), ', ') || ')' FROM pg_proc WHERE proname = '"
                + name
                + "'")) {
      assertFails("0A000", name + " is not supported", String.valueOf(call.getFirst()));
    }
  }
}
