package org.orrery.server;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Stored views may take the call of a short SQL function for its body, which PostgreSQL refuses.
 */
class GroupedCallsTest {

  @Test
  void aCallAndItsBodyStandForEachOther(@TempDir Path directory) throws IOException {
    try (var engine = new TestEngine(directory)) {
      engine.run("CREATE TABLE t AS SELECT 1 AS a, 2 AS b");
      engine.run("CREATE FUNCTION twice(int, int) RETURNS int LANGUAGE sql RETURN ($1 + $2) * 2");

      for (String query :
          List.of(
              "SELECT twice(a, b) FROM t GROUP BY ROLLUP (a + b)",
              "SELECT DISTINCT ON ((a + b) * 2) twice(a, b) FROM t GROUP BY ROLLUP (a, b)",
              "SELECT sum(DISTINCT twice(a, b) ORDER BY (a + b) * 2) FROM t GROUP BY ROLLUP (a)",
              "SELECT x FROM (SELECT DISTINCT twice(a, b) x FROM t GROUP BY ROLLUP (a, b)"
                  + " ORDER BY (a + b) * 2) s",
              "SELECT 6 FROM (SELECT twice(a, b) x, (a + b) * 2 x FROM t GROUP BY ROLLUP (x)) s",
              "SELECT (a + b) * 2 FROM t GROUP BY ROLLUP (twice(a, b))")) {
        assertThat(engine.run(query + " ORDER BY 1 LIMIT 1")).as(query).containsExactly("6");
      }
    }
  }
}
