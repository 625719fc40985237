package org.orrery.sql.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.orrery.base.setting.SessionSettings;
import org.orrery.sql.parser.PgParser;
import org.orrery.sql.parser.ast.PreparableStatement;
import org.orrery.sql.session.PlanGrounds;
import org.orrery.sql.session.PlanSettings;
import org.orrery.sql.session.PlannedStatement;

class KeptPlansTest {

  private final TestClient client = TestClient.of(TestClient.node(new FakeStorage()));

  @Test
  void commentsAroundAStatementDoNotMakeItAnother() {
    client.run("CREATE TABLE t (a int, b text); BEGIN; SELECT 1");

    PlannedStatement first = plan("/* trace=1 */ SELECT a FROM t -- one");

    assertThat(plan("-- two\nSELECT a FROM t /* trace=2 /* b */ */")).isSameAs(first);
    assertThat(plan("/* trace=1 */ SELECT b FROM t -- one")).isNotSameAs(first);
    assertThat(plan("SELECT '/* a' -- */")).isNotSameAs(plan("SELECT '/* b' -- */"));
  }

  @Test
  void onlySettingsThatPlanningReadsEndTheBasisOfPlans() {
    client.run("BEGIN; SELECT 1");
    Object first = basis();

    client.run("SET application_name = 'a'; SET LOCAL statement_timeout = '1h'; SET a.b = 1");

    assertThat(basis()).isSameAs(first);
    for (String change :
        List.of("search_path = s", "TimeZone = 'CET'", "DateStyle = DMY", "row_security = off")) {
      Object before = basis();
      client.run("SET " + change);
      assertThat(basis()).as(change).isNotEqualTo(before);
    }
  }

  @Test
  void aPlanOfADumpDoesNotServeOtherStatements() {
    client.run("CREATE TABLE t (a int); BEGIN; SELECT 1");
    PlannedStatement first = plan("SELECT a FROM t");

    client.run("SET check_function_bodies = off");

    assertThat(plan("SELECT a FROM t")).isNotSameAs(first);
  }

  @Test
  void planningCannotReadASettingThatIsNoPartOfTheBasis() {
    client.run("BEGIN; SELECT 1");
    var planning = new PlanGrounds.Watch(client.session().access().planning());

    assertThat(planning.session(PlanSettings.class).checksBodies()).isTrue();
    assertThatThrownBy(() -> planning.session(SessionSettings.class))
        .hasMessageContaining("PlanSettings");
  }

  private Object basis() {
    return client.session().access().planBasis();
  }

  private PlannedStatement plan(String sql) {
    var statement = (PreparableStatement) PgParser.parse(sql).getFirst().statement();
    return client.session().access().runner().plan(statement, sql, List.of()).plan();
  }
}
