package org.orrery.sql.plan;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.orrery.sql.bind.Binder;
import org.orrery.sql.bind.FakeCatalog;
import org.orrery.sql.exec.plan.Clue;
import org.orrery.sql.exec.plan.Expr;
import org.orrery.sql.exec.plan.PhysicalPlan;
import org.orrery.sql.exec.plan.PhysicalPlan.TableScan;
import org.orrery.sql.exec.plan.Plans;
import org.orrery.sql.function.FunctionDef.Volatility;
import org.orrery.sql.parser.PgParser;
import org.orrery.sql.plan.estimate.TableStatistics;
import org.orrery.sql.session.PlanVariants;

/**
 * What plans look like where it matters: bounds of scans, kinds of joins, what is evaluated once.
 */
class PlanTest {

  private static final FakeCatalog CATALOG = new FakeCatalog();
  private static final TableStatistics ROWS =
      table -> table.name().equals("cpu") ? 1_000_000 : table.name().equals("t") ? 1_000 : 10;

  private static PhysicalPlan plan(String sql) {
    var bound =
        Binder.bind(PgParser.parse(sql).getFirst().statement(), List.of(), CATALOG.context());
    return new Planner(ROWS).plan(bound.rel(), CATALOG, PlanVariants.Decided.NOTHING, _ -> {});
  }

  /** The bounds of all scans, as {@code column < kind of value}. */
  private static String bounds(String sql) {
    List<String> bounds = new ArrayList<>();
    Plans.visit(
        plan(sql),
        node -> {
          if (node instanceof TableScan scan) {
            scan.bounds()
                .forEach(
                    bound ->
                        bounds.add(
                            scan.table().columns().get(bound.column()).name()
                                + symbol(bound.comparison())
                                + value(bound.value())));
          }
        });
    return String.join(", ", bounds);
  }

  private static String symbol(TableScan.Comparison comparison) {
    return switch (comparison) {
      case LESS -> " < ";
      case LESS_OR_EQUAL -> " <= ";
      case EQUAL -> " = ";
      case GREATER_OR_EQUAL -> " >= ";
      case GREATER -> " > ";
      case ANY -> " any ";
    };
  }

  private static String value(Expr value) {
    return switch (value) {
      case Expr.Constant(var constant, var _) -> constant == null ? "NULL" : "constant";
      case Expr.Parameter(int index, var _) -> "$" + (index + 1);
      case Expr.Call call ->
          call.function().name()
              + call.arguments().stream()
                  .map(PlanTest::value)
                  .collect(Collectors.joining(" ", "(", ")"));
      case Expr.ArrayOf array -> "array of " + array.elements().size();
      case Expr.Outer _ -> "outer";
      default -> value.getClass().getSimpleName();
    };
  }

  /** Names of the nodes from the top, scans with their tables. */
  private static List<String> nodes(String sql) {
    List<String> nodes = new ArrayList<>();
    Plans.visit(
        plan(sql),
        node ->
            nodes.add(
                switch (node) {
                  case TableScan scan -> scan.table().name();
                  case PhysicalPlan.HashJoin join -> join.kind() + " hash";
                  case PhysicalPlan.NestedLoop join -> join.kind() + " loop";
                  default -> node.getClass().getSimpleName();
                }));
    return nodes;
  }

  private static long calls(String sql, Volatility volatility) {
    var calls = new int[1];
    Plans.visitExpressions(
        plan(sql),
        node ->
            calls[0] +=
                node instanceof Expr.Call call && call.function().volatility() == volatility
                    ? 1
                    : 0);
    return calls[0];
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = ';',
      quoteCharacter = '"',
      value = {
        "time >= '2024-01-01' AND time < '2024-01-02'; time >= constant, time < constant",
        "'2024-01-01' <= time AND '2024-01-02' > time; time >= constant, time < constant",
        "time BETWEEN $1 AND $2; time >= $1, time <= $2",
        "time = $1; time = $1",
        "time > now() - interval '1 hour'; time > timestamptz_mi_interval(now() constant)",
        "time > $1::timestamptz - interval '1 day'; time > timestamptz_mi_interval($1 constant)",
        "time < '2024-01-01'::timestamptz + $1; time < timestamptz_pl_interval(constant $1)",
        "time IN ('2024-01-01', '2024-01-02'); time any array of 2",
        "time = ANY ($1); time any $1",
        "time >= date '2024-01-01'; time >= timestamptz(constant)",
        "$1::timestamp > time; time < timestamptz($1)",
        "time IN (date '2024-01-01', date '2024-01-02'); time any array of 2",
        "host = 'a'; host = constant",
        "host IN ('a', 'b', NULL); host any array of 2",
        "time < NULL; time < NULL",
        "NOT (time < '2024-01-01'); time >= constant",
        "time < '2024-01-01' OR host = 'a'; ''",
        "time <> '2024-01-01'; ''",
        "time NOT IN ('2024-01-01'); ''",
        "time <> ALL ($1); ''",
        "time IS NULL; ''",
        "time > clock_timestamp(); ''",
        "time + interval '1 day' > now(); time >= earliest(now() constant)",
        "extract(hour FROM time) > 5; ''",
        "CASE WHEN time > now() THEN true END; ''",
        "usage > 1; usage > constant",
        "host || 'x' = 'ax'; ''"
      })
  void predicatesBoundScans(String predicate, String expected) {
    String wanted = expected.equals("''") ? "" : expected;

    assertThat(bounds("SELECT usage FROM cpu WHERE " + predicate)).as(predicate).isEqualTo(wanted);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = ';',
      quoteCharacter = '"',
      value = {
        "SELECT * FROM (SELECT time AS s, usage FROM cpu) c WHERE s < $1",
        "SELECT * FROM cpu c JOIN dev d ON c.host = d.name WHERE c.time < $1",
        "SELECT * FROM cpu c LEFT JOIN dev d ON c.host = d.name WHERE c.time < $1",
        "SELECT * FROM dev d JOIN cpu c ON c.host = d.name AND c.time < $1",
        "SELECT * FROM dev d LEFT JOIN cpu c ON c.host = d.name AND c.time < $1",
        "SELECT * FROM dev d LEFT JOIN cpu c ON c.host = d.name WHERE c.time < $1",
        "SELECT * FROM (SELECT time, avg(usage) FROM cpu GROUP BY time) g WHERE time < $1",
        "SELECT time, avg(usage) FROM cpu GROUP BY time HAVING time < $1",
        "WITH c AS (SELECT * FROM cpu) SELECT * FROM c WHERE time < $1",
        "SELECT 1 WHERE EXISTS (SELECT FROM cpu WHERE time < $1)",
        "SELECT (SELECT max(usage) FROM cpu WHERE time < $1)",
        "DELETE FROM cpu WHERE time < $1",
        "UPDATE cpu SET usage = 0 WHERE time < $1"
      })
  void predicatesReachTheScan(String sql) {
    assertThat(bounds(sql)).isEqualTo("time < $1");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = ';',
      quoteCharacter = '"',
      value = {
        "SELECT * FROM cpu c LEFT JOIN dev d ON c.host = d.name AND c.time < $1",
        "SELECT * FROM dev d FULL JOIN cpu c ON c.host = d.name AND c.time < $1",
        "SELECT * FROM (SELECT * FROM cpu LIMIT 5) c WHERE time < $1",
        "SELECT * FROM (SELECT time, row_number() OVER (ORDER BY time) FROM cpu) c WHERE time < $1",
        "SELECT * FROM (SELECT max(time) AS time FROM cpu) c WHERE time < $1",
        "SELECT max(time) FROM cpu HAVING max(time) < $1",
        "SELECT * FROM (SELECT DISTINCT ON (host) * FROM cpu ORDER BY host, time) c WHERE time < $1"
      })
  void predicatesStayWhereTheyWouldChangeTheAnswer(String sql) {
    assertThat(bounds(sql)).isEmpty();
  }

  @Test
  void aDistanceFromTheOuterRowBoundsAScan() {
    String sql = "SELECT (SELECT count(*) FROM t WHERE abs(t.a - dev.id) < 3) FROM dev";

    assertThat(bounds(sql)).matches("a <= rank\\(outer .*, a >= rank\\(outer .*");
  }

  @Test
  void rowsThatBeginAlikeAreJoinedByTheirFirstFields() {
    String sql = "SELECT 1 FROM t JOIN t o ON (t.a, t.b) BETWEEN (o.a, 'a') AND (o.a, 'k')";

    assertThat(bounds(sql)).isEqualTo("b >= constant, b <= constant");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = ';',
      quoteCharacter = '"',
      value = {
        "(c.time, c.host) BETWEEN (o.time, o.host) AND (o.time + interval '1 s', o.host); true",
        "c.time - o.time BETWEEN '0' AND '5 min'; true",
        "abs(extract(epoch FROM c.time - o.time)) < 5; true",
        "abs(length(c.host) - length(o.host)) < $1; true",
        "(c.time BETWEEN o.time AND o.time + interval '1 s') IS TRUE; true",
        "c.host LIKE o.host || '%'; false"
      })
  void aJoinWithoutKeysHasAClue(String condition, boolean isSharp) {
    var clues = new ArrayList<Clue>();

    Plans.visit(
        plan("SELECT 1 FROM cpu c JOIN cpu o ON " + condition),
        node -> {
          if (node instanceof PhysicalPlan.HashJoin join) {
            clues.add(Clue.of(join.residual(), join.left().types().size()));
          }
        });

    assertThat(clues).singleElement().returns(isSharp, Clue::isSharp);
  }

  @Test
  void aTableBehindALateralFunctionIsJoinedOnce() {
    String sql = "SELECT 1 FROM t, generate_series(1, t.a) g LEFT JOIN dev ON dev.id = g";

    assertThat(nodes(sql)).containsSubsequence("LEFT hash", "INNER loop");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = ';',
      value = {
        "SELECT * FROM t WHERE (a = 1) = true; a = constant",
        "SELECT * FROM t WHERE true = (a > 1 AND (a < 5) = true); a > constant, a < constant",
        "SELECT * FROM t FULL JOIN t o USING (a) WHERE a = 1; a = constant, a = constant",
        "SELECT * FROM (SELECT a FROM t INTERSECT SELECT id FROM dev) s WHERE a = 1;"
            + " a = constant, id = constant",
        "SELECT * FROM (SELECT a, count(*) FROM t GROUP BY a) s WHERE a = (SELECT 1); a = Subquery",
        "SELECT * FROM (SELECT a FROM t UNION ALL SELECT id FROM dev) s WHERE a > (SELECT 1);"
            + " a > Subquery, id > Subquery",
        "SELECT * FROM t WHERE a = (SELECT 1) AND a IN (SELECT id FROM dev); a = Subquery",
        "SELECT (SELECT b FROM t WHERE a = (SELECT a FROM u WHERE v = name LIMIT 1)) FROM dev;"
            + " a = Subquery, v = outer",
        "SELECT (SELECT max(r) FROM (SELECT a, rank() OVER (PARTITION BY a ORDER BY b) r FROM t) s"
            + " WHERE a > id) FROM dev; a > outer"
      })
  void conditionsReachTheScansBelowWhatKeepsTheirColumns(String sql, String expected) {
    assertThat(bounds(sql)).isEqualTo(expected);
  }

  @Test
  void aCorrelatedPredicateBoundsTheInnerScanByTheOuterRow() {
    assertThat(bounds("SELECT (SELECT max(usage) FROM cpu c WHERE c.time <= t.ts) FROM t"))
        .isEqualTo("time <= outer");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = ';',
      value = {
        "SELECT x, x FROM (SELECT random() AS x FROM t) s; 1",
        "SELECT x + 1, x FROM (SELECT random() AS x FROM t) s WHERE x > 0.5; 1",
        "SELECT * FROM (SELECT a, random() AS x FROM t) s JOIN u USING (a) WHERE x > 0.5; 1",
        "SELECT x, count(*) FROM (SELECT random() AS x FROM t) s GROUP BY x HAVING x > 0.5; 1",
        "SELECT a FROM t WHERE random() < 0.5 AND a > 1; 1",
        "SELECT a, count(*) FROM t GROUP BY a HAVING random() < 0.5; 1",
        "SELECT a BETWEEN random() AND 5 FROM t; 1"
      })
  void volatileCallsAreWrittenOnce(String sql, int expected) {
    assertThat(calls(sql, Volatility.VOLATILE)).isEqualTo(expected);
  }

  @Test
  void aVolatileColumnIsFilteredAboveWhereItIsMade() {
    assertThat(nodes("SELECT a FROM (SELECT a, random() AS x FROM t) s WHERE x > 0.5 AND a = 1"))
        .containsSubsequence("Filter", "Project", "t");
  }

  @Test
  void aVolatileGroupConditionIsEvaluatedForGroupsNotRows() {
    assertThat(nodes("SELECT a, count(*) FROM t GROUP BY a HAVING random() < 0.5"))
        .containsSubsequence("Filter", "HashAggregate", "t");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = ';',
      value = {
        "SELECT * FROM t WHERE a IN (SELECT id FROM dev); SEMI hash",
        "SELECT * FROM t WHERE EXISTS (SELECT FROM dev WHERE id = t.a); SEMI hash",
        "SELECT * FROM t WHERE EXISTS (SELECT FROM dev WHERE id = t.a AND n > 1); SEMI hash",
        "SELECT * FROM t WHERE NOT EXISTS (SELECT FROM dev WHERE id = t.a); ANTI hash",
        "SELECT * FROM t WHERE a IN (SELECT id FROM dev WHERE name = t.b); SEMI hash",
        "SELECT * FROM t WHERE a::int8 IN (SELECT id FROM dev); SEMI hash",
        "SELECT * FROM t WHERE (a, b) IN (SELECT id, name FROM dev); SEMI hash",
        "SELECT * FROM t WHERE EXISTS (SELECT FROM dev WHERE id = t.a AND name < t.b); SEMI hash",
        "SELECT * FROM t WHERE EXISTS (SELECT FROM dev WHERE id = t.a OR name = t.b); SEMI hash",
        "SELECT * FROM t WHERE EXISTS (SELECT FROM dev WHERE id > t.a); SEMI loop",
        "SELECT * FROM t WHERE a IN (SELECT name::int FROM dev WHERE id < t.a); SEMI loop",
        "SELECT * FROM t WHERE EXISTS (SELECT FROM (SELECT id, name::int v FROM dev) d"
            + " JOIN t u ON u.a = v WHERE id = t.a); SEMI hash",
        "SELECT * FROM t JOIN dev ON t.a = dev.id; INNER hash",
        "SELECT * FROM t JOIN dev ON NOT (t.a <> dev.id OR t.b < dev.name); INNER hash",
        "SELECT * FROM t JOIN dev ON NOT t.a IS DISTINCT FROM dev.id; INNER hash",
        "SELECT * FROM t WHERE NOT (a = 1 OR EXISTS (SELECT FROM dev WHERE id = t.a)); ANTI hash",
        "SELECT * FROM t LEFT JOIN dev ON t.a = dev.id WHERE dev.name IN ('a', 'b'); INNER hash",
        "SELECT * FROM t JOIN dev ON t.a = dev.id OR t.b = dev.name; INNER hash",
        "SELECT * FROM t LEFT JOIN dev ON (t.a = dev.id AND t.b = 'x') OR t.a = dev.id; LEFT hash",
        "SELECT * FROM t JOIN cpu ON cpu.time = date '2024-01-01' + t.a; INNER hash",
        "SELECT * FROM t JOIN dev ON t.a IS NOT DISTINCT FROM dev.id; INNER hash",
        "SELECT * FROM t LEFT JOIN dev ON t.a = dev.id AND t.b = dev.name; LEFT hash",
        "SELECT * FROM t FULL JOIN dev ON t.a = dev.id; FULL hash",
        "SELECT * FROM t JOIN dev ON t.a < dev.id; INNER loop",
        "SELECT * FROM t, LATERAL (SELECT * FROM dev WHERE id = t.a LIMIT 1) d; INNER loop"
      })
  void joinsAreMadeByTheirConditions(String sql, String join) {
    assertThat(nodes(sql)).contains(join);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = ';',
      value = {
        "SELECT * FROM t WHERE a NOT IN (SELECT id FROM dev)",
        "SELECT * FROM t WHERE a = ALL (SELECT id FROM dev)",
        "SELECT * FROM t WHERE a IN (SELECT id FROM dev) OR a = 1"
      })
  void subqueriesThatAreNoPlainMembershipStayExpressions(String sql) {
    assertThat(nodes(sql)).noneMatch(node -> node.endsWith(" hash") || node.endsWith(" loop"));
  }

  /** Each level would double the work if a subquery's two plans were both looked through. */
  @Test
  void subqueriesNestedDeeplyInAlternativesArePlannedSoon() {
    var sql = new StringBuilder("SELECT FROM t t0 WHERE t0.a = 1");
    for (int i = 1; i <= 30; i++) {
      sql.append(" OR EXISTS (SELECT FROM t t%d WHERE t%d.a = t%d.a".formatted(i, i, i - 1));
      sql.append(" AND (t%d.b = 'x'".formatted(i));
    }
    sql.append("))".repeat(30));

    assertThat(nodes(sql.toString())).filteredOn("t"::equals).hasSize(31);
  }

  @Test
  void onlyTheExtremeRowsDecideAComparisonWithAll() {
    assertThat(nodes("SELECT * FROM t WHERE a > ALL (SELECT id FROM dev)"))
        .containsSubsequence("Limit", "Sort", "HashAggregate", "dev");
  }

  @Test
  void commaJoinsThatWouldPairAllRowsAreReordered() {
    assertThat(
            nodes(
                "SELECT * FROM t, dev, cpu WHERE t.b = cpu.host AND dev.name = cpu.host AND t.a ="
                    + " 1"))
        .doesNotContain("INNER loop");
  }

  @Test
  void outerJoinsKeepTheirPlace() {
    assertThat(
            nodes(
                "SELECT * FROM t CROSS JOIN (u LEFT JOIN dev ON u.v = dev.name) JOIN cpu ON t.b ="
                    + " cpu.host"))
        .contains("LEFT hash");
  }

  @Test
  void scansReadTheColumnsThatAreUsed() {
    List<Integer> widths = new ArrayList<>();
    Plans.visit(
        plan("SELECT max(usage) FROM cpu WHERE host = 'a'"),
        node -> {
          if (node instanceof TableScan scan) {
            widths.add(scan.columns().size());
          }
        });

    assertThat(widths).containsExactly(2);
  }

  @Test
  void aValueKnownOfOneSideOfAJoinBoundsTheOther() {
    String of = "SELECT FROM cpu a JOIN cpu b ON a.time = b.time ";

    assertThat(bounds(of + "WHERE a.time = $1")).isEqualTo("time = $1, time = $1");
    assertThat(bounds(of + "JOIN cpu c ON b.time = c.time WHERE a.time = $1"))
        .isEqualTo("time = $1, time = $1, time = $1");
    assertThat(bounds("SELECT FROM cpu a LEFT JOIN cpu b ON a.time = b.time WHERE a.time = $1"))
        .isEqualTo("time = $1, time = $1");
    assertThat(bounds("SELECT FROM cpu a LEFT JOIN cpu b ON a.time = b.time AND b.time = $1"))
        .isEqualTo("time = $1");
  }
}
