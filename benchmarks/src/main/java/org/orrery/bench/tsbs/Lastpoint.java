package org.orrery.bench.tsbs;

import java.util.stream.Collectors;

/** Ways to ask for the newest row of each host other than the suite's, with the same answer. */
enum Lastpoint {
  DISTINCT_ON("lastpoint, DISTINCT ON"),
  JOIN_ON_MAX("lastpoint, join on max"),
  EQUAL_TO_MAX("lastpoint, = max"),
  NO_LATER_ROW("lastpoint, NOT EXISTS"),
  LAST("lastpoint, last()");

  private final String label;

  Lastpoint(String label) {
    this.label = label;
  }

  String label() {
    return label;
  }

  /** The statement in TimescaleDB's SQL. */
  String sql() {
    return switch (this) {
      case DISTINCT_ON -> "SELECT DISTINCT ON (tags_id) * FROM cpu ORDER BY tags_id, time DESC";
      case JOIN_ON_MAX ->
          "SELECT c.* FROM cpu c JOIN (SELECT tags_id, max(time) AS time FROM cpu GROUP BY tags_id)"
              + " m ON c.tags_id = m.tags_id AND c.time = m.time";
      case EQUAL_TO_MAX ->
          "SELECT * FROM cpu c WHERE time = (SELECT max(time) FROM cpu WHERE tags_id = c.tags_id)";
      case NO_LATER_ROW ->
          "SELECT * FROM cpu c"
              + " WHERE NOT EXISTS (SELECT FROM cpu WHERE tags_id = c.tags_id AND time > c.time)";
      case LAST ->
          CpuData.METRICS.stream()
              .map(metric -> "last(" + metric + ", time)")
              .collect(
                  Collectors.joining(
                      ", ",
                      "SELECT max(time), tags_id, last(hostname, time), ",
                      " FROM cpu GROUP BY tags_id"));
    };
  }
}
