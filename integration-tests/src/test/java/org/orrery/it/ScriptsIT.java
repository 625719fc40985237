package org.orrery.it;

import static org.assertj.core.api.Assertions.assertThat;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.function.ThrowingConsumer;
import org.orrery.it.harness.ConfirmedScripts;
import org.orrery.it.harness.Oracle;
import org.orrery.it.harness.Outcome;
import org.orrery.it.harness.RecordedScript;
import org.orrery.it.harness.SqlFile;
import org.orrery.it.harness.Subject;

/**
 * Scripts whose statements, run in order, answer as PostgreSQL 15's do: rows, counts, errors with
 * all fields, notices. PostgreSQL's answers stand in the scripts. Each script has a database of its
 * own, and works in a schema of its name.
 *
 * <p>{@code -Dorrery.it.write=true} records the answers anew; {@code -Dorrery.it.scripts=REGEX}
 * chooses scripts by name. PostgreSQL checks the records that are not among the {@link
 * ConfirmedScripts}; with {@code -Dit.confirm=true} it checks all, and they join that list.
 */
class ScriptsIT {

  private static final boolean RECORDS = Boolean.getBoolean("orrery.it.write");
  private static final boolean CONFIRMS = Boolean.getBoolean("orrery.it.confirm");

  @TestFactory
  Stream<DynamicTest> scriptsAnswerAsRecorded() {
    Assumptions.assumeFalse(RECORDS, "skipped: the answers are being recorded");
    return tests(
        _ -> true,
        name -> {
          try (Subject subject = Subject.share()) {
            try (Connection orrery = subject.connectSimply()) {
              assertThat(enter(name, orrery).differencesOf(orrery)).as(name).isEmpty();
            }
            // Whatever the script has made can be dropped.
            subject.execute("DROP SCHEMA IF EXISTS " + name + " CASCADE");
          }
        });
  }

  @TestFactory
  Stream<DynamicTest> postgresAnswersAsRecorded() {
    Oracle oracle = Oracle.require();
    var confirmed = new ConfirmedScripts();
    return tests(
        name -> RECORDS || CONFIRMS || !confirmed.has(name),
        name -> {
          String database = oracle.createDatabase();
          try (Connection postgres = oracle.connect(database)) {
            RecordedScript script = enter(name, postgres);
            if (RECORDS) {
              script.record(postgres);
            } else {
              assertThat(script.differencesOfPostgres(postgres)).as(name).isEmpty();
              if (CONFIRMS) {
                confirmed.add(name);
              }
            }
          } finally {
            oracle.dropDatabase(database);
          }
        });
  }

  private static Stream<DynamicTest> tests(
      Predicate<String> isWanted, ThrowingConsumer<String> test) {
    return DynamicTest.stream(SqlFile.chosen("scripts").filter(isWanted), name -> name, test);
  }

  /** Makes the schema of a script, and lets a session work in it. */
  private static RecordedScript enter(String name, Connection session) throws SQLException {
    Outcome.ofAll(
        session,
        List.of(
            "CREATE SCHEMA " + name,
            "SET TimeZone = 'UTC'",
            "SET search_path = " + name + ", public"));
    return new RecordedScript("scripts/" + name + ".sql");
  }
}
