package org.orrery.it;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.Collections;
import java.util.List;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.orrery.it.harness.Pipeline;

/** VALUES whose rows are alike give the types, values and errors of PostgreSQL. */
class LongValuesIT extends RawSideBySide {

  private static final int ROWS = 70;

  /**
   * {@code ?} is a value, in which {@code #} is the row's number. One late row has the odd value.
   */
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          int8          | ?                                   | #              | NULL
          int2          | ?::int                              | #              | 40000
          int           | ?::int                              | '#'            | 'x'
          int8          | ? * 2::int8                         | -#             | 3000000000
          numeric       | ? / 4                               | #              | 7.0
          numeric(5, 1) | ?::numeric(6, 2)                    | #.449          | 0.05
          float8        | round(?::numeric, 1)                | -#.25          | -0.0
          float4        | 100 / nullif(?::int, 5)             | #              | 0
          varchar(4)    | ?                                   | 'a#'           | 'abcd  '
          varchar(4)    | ?::text                             | 'a#'           | 'abcde'
          char(4)       | ?::varchar(2)                       | 'a#'           | ''
          text          | left(?, 2)                          | '#x'           | 'ü'
          text          | concat(?, 'x')                      | 'a#'           | 'b'
          timestamptz   | to_timestamp(?)                     | 17000000#      | 1
          timestamptz   | ?::timestamp AT TIME ZONE 'Asia/Tokyo' | '2026-01-01 0:0:0.#' | 'infinity'
          timestamp(1)  | ?::timestamptz                      | '2026-01-01 0:0:0.#+02' | 'epoch'
          text          | ?::interval year                    | '#'            | '1-6'
          jsonb         | ?::json                             | '[#]'          | '{}'
          int8[]        | ?::int[]                            | '{#}'          | '{{1},{2}}'
          float4[]      | ARRAY[?, -2.5, NULL]                | #              | 1e50
          varchar(3)[]  | ARRAY[?, 'NULL']                    | 'a#'           | 'abcd'
          small         | ?::int                              | #              | 100
          int           | ?::int::small                       | #              | 99
          text          | ?::text::mood                       | 'low'          | 'high'
          int           | twice(?)                            | #              | -1
          int8          | ? + nextval('numbers')              | #              | 0
          """)
  void aColumnOfOneForm(String type, String form, String value, String odd) throws IOException {
    define(
        """
        CREATE DOMAIN small AS int CHECK (VALUE < 100); CREATE TYPE mood AS ENUM ('low', 'high');
        CREATE FUNCTION twice(int) RETURNS int IMMUTABLE RETURN $1 + $1; CREATE SEQUENCE numbers;
        CREATE TABLE t (n int, other text DEFAULT 'd', v %s)
        """
            .formatted(type));
    for (String statement :
        List.of(
            "INSERT INTO t (v, n) VALUES %s RETURNING *",
            "SELECT *, pg_typeof(v) FROM (VALUES %s) s (v, n) WHERE n < 60 ORDER BY n")) {
      for (String late : List.of(value, odd)) {
        List<String> values =
            IntStream.range(0, ROWS)
                .mapToObj(
                    row -> (row == ROWS - 3 ? late : value).replace("#", Integer.toString(row)))
                .toList();
        compare(
            new Pipeline()
                .query(statement.formatted(rows(ROWS, row -> form.replace("?", values.get(row))))));
        compare(
            new Pipeline()
                .parse(statement.formatted(rows(ROWS, row -> form.replace("?", "$" + (row + 1)))))
                .describe()
                .execute(values.stream().map(each -> each.replace("'", "")).toList())
                .sync());
      }
    }
  }

  private static String rows(int count, IntFunction<String> value) {
    return IntStream.range(0, count)
        .mapToObj(row -> "(" + value.apply(row) + ", " + row + ")")
        .collect(Collectors.joining(","));
  }

  @Test
  void aParameterThatComesTwiceHasTheTypeOfItsFirstUse() throws IOException {
    String rows = rows(ROWS, row -> "$%d::int2, $%d::int8".formatted(row + 1, row + 2));
    assertThat(compare(new Pipeline().parse("VALUES " + rows).describe().sync()))
        .noneMatch(LongValuesIT::isError);
  }

  @Test
  void aRepeatedTextFollowsItsTable() throws IOException {
    define("CREATE TABLE t (v int, n int, id serial); CREATE TABLE u (v text, n int)");
    int count = 1_100;
    Pipeline insert =
        new Pipeline()
            .parse("INSERT INTO t VALUES " + rows(count, row -> "$" + (row + 1)) + " RETURNING *")
            .describe()
            .execute(Collections.nCopies(count, "07"))
            .sync();
    for (String change :
        List.of(
            "",
            "",
            "ALTER TABLE t ALTER v TYPE float8",
            "",
            "DROP TABLE t; ALTER TABLE u RENAME TO t")) {
      compare(change);
      assertThat(compare(insert)).contains("C INSERT 0 " + count);
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "MAXVALUE 30 CYCLE",
        "MAXVALUE 100",
        "INCREMENT -3 CACHE 8",
        "MAXVALUE 30 CACHE 7 CYCLE"
      })
  void rowsDrawTheirNumbersInOrder(String options) throws IOException {
    define("CREATE TABLE t (v int, n int, id int GENERATED ALWAYS AS IDENTITY (" + options + "))");
    for (int round = 0; round < 2; round++) {
      compare(
          new Pipeline()
              .query(
                  "WITH w AS (INSERT INTO t VALUES "
                      + rows(ROWS, _ -> "1")
                      + " RETURNING *) SELECT * FROM w ORDER BY n"));
      compare("SELECT lastval()");
    }
  }
}
