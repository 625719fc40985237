package org.orrery.sql.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.orrery.base.setting.SessionSettings;
import org.orrery.data.type.BuiltinTypes;
import org.orrery.sql.exec.ExecutionContext;
import org.orrery.sql.exec.operator.OperatorFactory;
import org.orrery.sql.exec.plan.Expr;
import org.orrery.sql.parser.PgParser;
import org.orrery.sql.parser.ast.PreparableStatement;
import org.orrery.sql.session.PlanGrounds;
import org.orrery.sql.session.PlanSettings;
import org.orrery.sql.session.PlanVariants;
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

  @ParameterizedTest
  @CsvSource({"2, 32", "64, 32", "65, 31", "256, 8", "5000, 4"})
  void aPlanWithMoreScansGetsFewerVariants(int scans, int variantCount) {
    client.run("BEGIN; SELECT 1");
    PlannedStatement any = plan("SELECT 1");
    List<Expr> switches =
        IntStream.range(0, 6)
            .<Expr>mapToObj(i -> new Expr.Parameter(i, BuiltinTypes.BOOL))
            .toList();
    var variants =
        new PlanVariants(
            new PlanVariants.Open(switches, Map.of(), List.of()),
            scans,
            client.session().access().planning(),
            (_, _) -> any);

    for (int holding = 0; holding < variantCount; holding++) {
      assertThat(variant(variants, holding)).isSameAs(any);
    }

    assertThat(variant(variants, variantCount)).isNull();
    assertThat(variant(variants, 0)).isSameAs(any);
  }

  @Test
  void freeValuesLeaveRoomForTheVariantsOfSwitches() {
    client.run("BEGIN; SELECT 1");
    PlannedStatement ofValues = plan("SELECT 1");
    PlannedStatement ofSwitch = plan("SELECT true");
    var open =
        new PlanVariants.Open(
            List.of(new Expr.Parameter(5, BuiltinTypes.BOOL)),
            Map.of(),
            IntStream.range(0, 5)
                .<Expr>mapToObj(i -> new Expr.Parameter(i, BuiltinTypes.INT8))
                .toList());
    var variants =
        new PlanVariants(
            open,
            2,
            client.session().access().planning(),
            (decided, _) -> decided.values().isEmpty() ? ofSwitch : ofValues);

    for (int values = 0; values < 16; values++) {
      assertThat(variant(variants, values)).isSameAs(ofValues);
    }

    assertThat(variant(variants, 16)).isSameAs(ofSwitch);
    assertThat(variant(variants, 0)).isSameAs(ofValues);
  }

  /** The variant for six switches, of which those with a bit in {@code holding} are true. */
  private @Nullable PlannedStatement variant(PlanVariants variants, long holding) {
    RunningSession access = client.session().access();
    List<@Nullable Object> parameters =
        IntStream.range(0, 6).<@Nullable Object>mapToObj(i -> (holding >> i) & 1).toList();
    try (ExecutionContext values = access.executionOfValues(parameters)) {
      return variants.of(new OperatorFactory(values).expressions(), access.planning());
    }
  }

  private Object basis() {
    return client.session().access().planBasis();
  }

  private PlannedStatement plan(String sql) {
    var statement = (PreparableStatement) PgParser.parse(sql).getFirst().statement();
    return client.session().access().runner().plan(statement, sql, List.of()).plan();
  }
}
