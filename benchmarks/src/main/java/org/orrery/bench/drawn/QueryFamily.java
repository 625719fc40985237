package org.orrery.bench.drawn;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InputStream;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Objects;
import org.orrery.bench.target.Jdbc;
import org.orrery.bench.target.Target;
import org.orrery.bench.target.TargetDialect;

/** A set of tables, made by a script, and the queries that are drawn for it. */
public enum QueryFamily {
  JOINS("joins.sql", "readings"),
  NESTED("joins.sql", "readings"),
  SERIES("series.sql", "indexed_late"),
  INDEXES("indexes.sql", "chunked_alerts");

  private final String scriptName;

  private final String lastTable;

  QueryFamily(String scriptName, String lastTable) {
    this.scriptName = scriptName;
    this.lastTable = lastTable;
  }

  String scriptName() {
    return scriptName;
  }

  DrawnQuery draw(Draws draws) {
    return switch (this) {
      case JOINS -> JoinQueries.draw(draws);
      case NESTED -> NestedQueries.draw(draws);
      case SERIES -> SeriesQueries.draw(draws);
      case INDEXES -> IndexQueries.draw(draws);
    };
  }

  /** Makes the tables. PostgreSQL gets plain ones in the place of hypertables. */
  void load(Target target, double scale, boolean withIndexes) throws SQLException, IOException {

    try (InputStream file =
            Objects.requireNonNull(QueryFamily.class.getResourceAsStream(scriptName));
        Connection session = target.connect()) {
      String script =
          new String(file.readAllBytes(), UTF_8)
              .replace(":n", String.valueOf(Math.max(1, Math.round(1_000 * scale))));
      Jdbc.execute(session, "SET TimeZone = 'UTC'");
      for (String statement : script.strip().split(";\n", -1)) {
        boolean isWanted =
            statement.contains("create_hypertable")
                ? target.dialect() == TargetDialect.TIMESCALE
                : withIndexes || !statement.contains("CREATE INDEX");
        if (isWanted) {
          Jdbc.execute(session, statement);
        }
      }
      Jdbc.execute(session, "VACUUM ANALYZE", "CHECKPOINT");
    }
    target.settle(lastTable);
  }
}
