package org.orrery.sql.node;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.orrery.sql.parser.PgParser;
import org.orrery.sql.parser.ast.PreparableStatement;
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

  private PlannedStatement plan(String sql) {
    var statement = (PreparableStatement) PgParser.parse(sql).getFirst().statement();
    return client.session().access().runner().plan(statement, sql, List.of(), 0).plan();
  }
}
