package org.orrery.sql.node;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.orrery.base.error.OrreryException;
import org.orrery.data.form.FormatSettings;
import org.orrery.data.type.BuiltinTypes;
import org.orrery.data.type.SqlType;
import org.orrery.sql.builtin.BuiltinFunctions;
import org.orrery.sql.function.FunctionRegistry;
import org.orrery.sql.node.literal.ChangingLiterals;
import org.orrery.sql.node.literal.SharedStatement;
import org.orrery.sql.parser.Dialect;

class SimpleQueriesTest {

  private static final FunctionRegistry BUILTINS = BuiltinFunctions.create();

  private static final List<String> SHAPES =
      List.of(
          "SELECT a FROM t WHERE a = %s",
          " UPDATE t SET a = a +%s WHERE b = 'x' ; -- 5",
          "SELECT a FROM t WHERE a !=%s LIMIT 5",
          "SELECT a FROM t ORDER BY %s",
          "INSERT INTO t VALUES (%1$s, 1 + %1$s)",
          "SELECT abs(%s)",
          "SELECT own(%s)",
          "SELECT a FROM t WHERE lower(b ->> %1$s) = %1$s",
          "DELETE FROM t WHERE a = 1 /* %s */",
          "DELETE FROM t%s",
          "DELETE FROM t WHERE a = E%s");

  private static final List<String> LITERALS =
      List.of(
          """
          1 25 0 -0 007 -1 -25 --1 2147483647 2147483648 -2147483648 99999999999999999999 1.5 \
          22.75 -1.5 -0.0 1. .5 1e5 2e5 1.5.5 1x '1' '22' '' '1''2' '1\\' '1\\2' '$1' $1 '1 1;2 NULL \
          null true FALSE 'null' nullx\
          """
              .split(" ", -1));

  @Test
  void aStringMeansTheSameWhateverCameBeforeIt() {
    for (Dialect dialect : List.of(Dialect.STANDARD, new Dialect(true, false))) {
      for (String shape : SHAPES) {
        for (String first : LITERALS) {
          for (String second : LITERALS) {
            var queries = new SimpleQueries(BUILTINS, new ChangingLiterals());
            var _ = meaning(queries, shape.formatted(first), dialect);

            assertThat(meaning(queries, shape.formatted(second), dialect))
                .as("%s with %s after %s", shape, second, first)
                .isEqualTo(
                    meaning(
                        new SimpleQueries(BUILTINS, new ChangingLiterals()),
                        shape.formatted(second),
                        dialect));
          }
        }
      }
    }
  }

  @Test
  void aStringWithOtherLiteralsIsNotParsed() {
    var queries = new SimpleQueries(BUILTINS, new ChangingLiterals());
    var first =
        queries.read("UPDATE t2 SET a = -1 WHERE b = 'x';", Dialect.STANDARD, new SilentClient());

    var second =
        queries.read(
            "UPDATE t2 SET a = -250 WHERE b = 'y z';", Dialect.STANDARD, new SilentClient());

    assertThat(second.getFirst().like()).isSameAs(first.getFirst().like());
    assertThat(second.getFirst().text()).isEqualTo("UPDATE t2 SET a = -250 WHERE b = 'y z'");
  }

  @Test
  void aStringThatAFieldOrACaseOfAColumnEqualsIsTakenOut() {
    String query = "SELECT a FROM t WHERE d -> 'k' ->> 'l' = 'x' AND lower(b) = 'y' AND f(b) = 'z'";

    var part =
        new SimpleQueries(BUILTINS, new ChangingLiterals())
            .read(query, Dialect.STANDARD, new SilentClient())
            .getFirst();

    assertThat(part.shared().get())
        .extracting(SharedStatement::text)
        .isEqualTo("SELECT a FROM t WHERE d -> 'k' ->> 'l' = $1 AND lower(b) = $2 AND f(b) = 'z'");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          INSERT INTO t VALUES (-1.5, -0.0) | INSERT INTO t VALUES ($1, -0.0)
          INSERT INTO t VALUES ( -1,2,  -3, NULL,true) | INSERT INTO t VALUES ($1, $2, $3, $4, $5)
          UPDATE t SET a = null, b = false WHERE c = true | UPDATE t SET a = $1, b = $2 WHERE c = true
          INSERT INTO t VALUES (00, 0) | INSERT INTO t VALUES (00, $1)
          INSERT INTO t VALUES ('it''s', '$2a$', E'\\' ''\\\\') | INSERT INTO t VALUES ($1, $2, $3)
          UPDATE t SET a = '1'::bytea, b = 1::text | UPDATE t SET a = $1::bytea, b = 1::text
          DELETE FROM t WHERE a IN ('1'::uuid) | DELETE FROM t WHERE a IN ($1::uuid)
          SELECT FROM (SELECT FROM t WHERE a = 1) s | SELECT FROM (SELECT FROM t WHERE a = $1) s
          SELECT own('a', 1.5), length('s') | SELECT own($1, $2::pg_catalog.numeric), length('s')
          WITH w AS (UPDATE t SET a = 1) SELECT | WITH w AS (UPDATE t SET a = $1) SELECT
          WITH w AS (TABLE t) UPDATE t SET a = 1 | WITH w AS (TABLE t) UPDATE t SET a = $1
          SELECT * FROM own('a') AS t | SELECT * FROM own($1) AS t
          UPDATE t SET j = jsonb_set(j, '{a}', '1') | UPDATE t SET j = jsonb_set(j, $1, $2)
          SELECT set_config('a.b', 'c', true) | SELECT set_config($1, $2, true)
          """)
  void theLiteralsThatDriversWriteAreTakenOut(String query, String shared) {
    var part =
        new SimpleQueries(BUILTINS, new ChangingLiterals())
            .read(query, Dialect.STANDARD, new SilentClient())
            .getFirst();

    assertThat(part.shared().get()).extracting(SharedStatement::text).isEqualTo(shared);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          t WHERE a LIKE '#%' AND b LIKE 'x%' | t WHERE a LIKE $1 AND b LIKE 'x%'
          t WHERE a LIKE '3%' OR a LIKE '%#' OR a ILIKE '#' | t WHERE a LIKE '3%' OR a LIKE $1 OR a ILIKE $2
          t WHERE (a, b) > (#, '#') AND c @> '[#]' | t WHERE (a, b) > ($1, $2) AND c @> $3
          t WHERE a > now() - '#h'::interval AND a < b + 3 | t WHERE a > now() - $1::interval AND a < b + 3
          t WHERE a = 1 LIMIT 5 OFFSET # | t WHERE a = $1 LIMIT 5 OFFSET $2
          t WHERE a = ANY (ARRAY[#, 1]) | t WHERE a = ANY (ARRAY[$1::pg_catalog.int4, 1])
          t WHERE a = ANY ('{#}') AND b ~ '^#' | t WHERE a = ANY ($1) AND b ~ $2
          t WHERE upper(a) LIKE upper('%#') OR b ~ '3' | t WHERE upper(a) LIKE upper($1) OR b ~ '3'
          t WHERE a ->> '3' IN ('#') AND '3' = 'all' | t WHERE a ->> '3' IN ($1) AND '3' = 'all'
          to_tsquery('x', '#') q ORDER BY f(to_tsquery('#')) | to_tsquery('x', $1) q ORDER BY f(to_tsquery($2))
          (VALUES ('#')) v, unnest('{#}'::int[]) | (VALUES ($1)) v, unnest($2::int[])
          t HAVING max(a) > # | t HAVING max(a) > $1::pg_catalog.int4
          t WHERE a = 1 UNION SELECT FROM t WHERE a = # | t WHERE a = 1 UNION SELECT FROM t WHERE a = $1
          t JOIN u ON a = # WHERE b = 'x' AND c = # | t JOIN u ON a = $1 WHERE b = 'x' AND c = $2
          t WHERE EXISTS (SELECT FROM u WHERE a = #) | t WHERE EXISTS (SELECT FROM u WHERE a = $1)
          t WHERE a = ANY (SELECT FROM u WHERE a = #) | t WHERE a = ANY (SELECT FROM u WHERE a = $1)
          t WHERE a > f((SELECT FROM u WHERE a = #), 3) + 1 | t WHERE a > f((SELECT FROM u WHERE a = $1), 3) + 1
          (SELECT '#' AS a, #::int8, 3) v | (SELECT $1 AS a, $2::pg_catalog.int4::int8, 3) v
          (SELECT CASE a WHEN '#' THEN 1 END FROM t) v | (SELECT CASE a WHEN $1 THEN 1 END FROM t) v
          """)
  void furtherLiteralsAreTakenOutOnceTheyChange(String query, String shared) {
    var history = new ChangingLiterals();
    SharedStatement last = null;

    for (char digit = '2'; digit <= '3'; digit++) {
      String text = "SELECT FROM " + query.replace('#', digit);
      var session = new SimpleQueries(BUILTINS, history);
      last = session.read(text, Dialect.STANDARD, new SilentClient()).getFirst().shared().get();
      assertThat(last != null && last.hasOptional()).isEqualTo(digit == '3');
    }

    assertThat(last).extracting(SharedStatement::text).isEqualTo("SELECT FROM " + shared);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          UPDATE t SET a = coalesce('#', a), b = b * 1.# | UPDATE t SET a = coalesce($1, a), b = b * $2::pg_catalog.numeric
          UPDATE t SET a = (CASE WHEN b = '#' THEN '#' END)::text | UPDATE t SET a = (CASE WHEN b = $1 THEN $2 END)::text
          INSERT INTO t VALUES (md5('#'), ARRAY['#', 'x'], 1) | INSERT INTO t VALUES (md5($1), ARRAY[$2, 'x'], $3)
          UPDATE t SET (a, b) = (SELECT FROM u WHERE a = #) | UPDATE t SET (a, b) = (SELECT FROM u WHERE a = $1)
          MERGE INTO t USING (SELECT # p) v ON a WHEN MATCHED THEN UPDATE SET b = # | MERGE INTO t USING (SELECT $1::pg_catalog.int4 p) v ON a WHEN MATCHED THEN UPDATE SET b = $2
          MERGE INTO t USING u ON a WHEN NOT MATCHED AND b = # THEN INSERT VALUES (#, 1) | MERGE INTO t USING u ON a WHEN NOT MATCHED AND b = $1 THEN INSERT VALUES ($2, $3)
          """)
  void writtenValuesGiveTheirLiteralsOnceTheyChange(String query, String shared) {
    var session = new SimpleQueries(BUILTINS, new ChangingLiterals());
    SharedStatement last = null;

    for (char digit = '2'; digit <= '3'; digit++) {
      String text = query.replace('#', digit);
      last = session.read(text, Dialect.STANDARD, new SilentClient()).getFirst().shared().get();
    }

    assertThat(last).extracting(SharedStatement::text).isEqualTo(shared);
  }

  private static List<Object> meaning(SimpleQueries queries, String query, Dialect dialect) {
    List<Object> meaning = new ArrayList<>();
    try {
      for (SimpleQueries.Part part : queries.read(query, dialect, new SilentClient())) {
        meaning.add(part.text());
        meaning.add(part.written().get());
        SharedStatement shared = part.shared().get();
        if (shared != null) {
          meaning.add(shared.text());
          List<SqlType> types = Collections.nCopies(3, BuiltinTypes.NUMERIC);
          meaning.add(Objects.toString(shared.values(types, FormatSettings.DEFAULT)));
        }
      }
    } catch (OrreryException e) {
      meaning.add(e.message());
    }
    return meaning;
  }
}
