package org.orrery.sql.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.orrery.base.error.OrreryException;

/** How long the portals of the extended protocol live, as on PostgreSQL 15. */
class PortalsTest {

  private final TestClient client = TestClient.of(TestClient.node(new FakeStorage()));
  private final SqlSession session = client.session();

  @BeforeEach
  void beginBlock() {
    session.reportedSettings();
    client.run("CREATE TABLE t (a int); INSERT INTO t VALUES (1), (2), (3)");
    client.run("BEGIN");
  }

  private void open(String portal) {
    open(portal, "SELECT a FROM t");
  }

  private void open(String portal, String sql) {
    session.parse("", sql, new int[0]);
    session.bind(portal, "", new short[0], List.of(), new short[0]);
    session.execute(portal, 1, client);
  }

  /** The remaining rows of a portal, or the SQLSTATE. */
  private String rest(String portal) {
    client.lines().clear();
    try {
      session.execute(portal, 0, client);
      return String.join(" / ", client.lines());
    } catch (OrreryException e) {
      session.failed(e);
      return e.state().code();
    }
  }

  /** A client that sends Flush for Sync may go on with anything, at any time. */
  @Test
  void aCancelDuringParseStopsItAndNothingLater() {
    client.run("COMMIT");
    client.atNotice(session::cancel);
    // The notice about the long name comes while the statement is parsed.
    String sql = "SELECT a FROM t " + "x".repeat(70);

    assertThatThrownBy(() -> session.parse("s", sql, new int[0]))
        .isInstanceOfSatisfying(OrreryException.class, session::failed)
        .hasMessageContaining("user request");

    session.parse("s", "SELECT a FROM t", new int[0]);
    session.bind("", "s", new short[0], List.of(), new short[0]);
    assertThat(rest("")).isEqualTo("1 / 2 / 3 / SELECT 3");
  }

  @Test
  void aCancelBetweenMessagesIsIgnored() {
    session.parse("", "SELECT a FROM t", new int[0]);
    session.bind("", "", new short[0], List.of(), new short[0]);
    session.cancel();

    assertThat(rest("")).isEqualTo("1 / 2 / 3 / SELECT 3");
  }

  @Test
  void aSimpleQueryDropsOnlyTheUnnamedPortal() {
    open("");
    open("named");

    client.run("SELECT 1");

    assertThat(rest("named")).isEqualTo("2 / 3 / SELECT 2");
    assertThat(rest("")).isEqualTo("34000");
  }

  @Test
  void thePortalsOfAFailedBlockKeepTheirNamesUntilTheRollback() {
    open("older");
    client.run("SAVEPOINT s");
    open("newer");
    client.run("nonsense");

    assertThat(List.of(rest("older"), rest("newer"), rest("none")))
        .containsExactly("25P02", "25P02", "34000");

    client.run("ROLLBACK TO s");

    assertThat(List.of(rest("older"), rest("newer"))).containsExactly("2 / 3 / SELECT 2", "34000");
  }

  @ParameterizedTest
  @ValueSource(strings = {"TRUNCATE t", "ALTER TABLE t ADD b int", "DROP TABLE t"})
  void aSuspendedPortalKeepsItsTableFromChanging(String change) {
    open("p");
    client.run("SAVEPOINT s");

    assertThat(client.run(change)).startsWith("ERROR 55006");

    client.run("ROLLBACK TO s");
    rest("p");

    assertThat(client.run(change)).doesNotContain("ERROR");
  }

  @Test
  void aRollbackThatWasBoundInAFailedBlockOutlastsFurtherErrors() {
    client.run("SELECT 1 / 0");
    session.parse("", "ROLLBACK", new int[0]);
    session.bind("p", "", new short[0], List.of(), new short[0]);
    assertThat(client.run("SELECT 1")).contains("25P02");

    assertThat(rest("p")).contains("ROLLBACK");
  }

  @Test
  void aSuspendedExecuteKeepsItsRowsButNotItsTable() {
    client.run("PREPARE q AS SELECT a FROM t");
    open("p", "EXECUTE q");

    assertThat(client.run("DROP TABLE t")).doesNotContain("ERROR");
    assertThat(rest("p")).startsWith("2 / 3 / ");
  }
}
