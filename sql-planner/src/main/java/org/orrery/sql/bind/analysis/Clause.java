package org.orrery.sql.bind.analysis;

/** Where an expression stands, which says what it may contain. */
public enum Clause {
  SELECT("SELECT"),
  WHERE("WHERE"),
  JOIN_ON("JOIN conditions"),
  FROM_FUNCTION("functions in FROM"),
  GROUP_BY("GROUP BY"),
  HAVING("HAVING"),
  ORDER_BY("ORDER BY"),
  DISTINCT_ON("DISTINCT ON"),
  LIMIT("LIMIT"),
  OFFSET("OFFSET"),
  VALUES("VALUES"),
  FILTER("FILTER"),
  WINDOW("window definitions"),
  WINDOW_ROWS("window ROWS"),
  WINDOW_RANGE("window RANGE"),
  WINDOW_GROUPS("window GROUPS"),
  UPDATE("UPDATE"),
  RETURNING("RETURNING"),
  CHECK("check constraints"),
  DEFAULT("DEFAULT expressions"),
  PARAMETER_DEFAULT("DEFAULT expressions"),
  INDEX("index expressions"),
  INDEX_PREDICATE("index predicates"),
  STATISTICS("statistics expressions"),
  PARTITION_KEY("partition key expressions"),
  PARTITION_BOUND("partition bound"),
  TRANSFORM("transform expressions"),
  GENERATED("column generation expressions"),
  TRIGGER_WHEN("trigger WHEN conditions"),
  COPY_WHERE("COPY FROM WHERE conditions"),
  MERGE_WHEN("MERGE WHEN conditions"),
  POLICY("policy expressions"),
  CALL("CALL arguments"),
  EXECUTE_PARAMETER("EXECUTE parameters");

  private final String label;

  Clause(String label) {
    this.label = label;
  }

  /** The clause as messages call it: {@code aggregate functions are not allowed in …}. */
  public String label() {
    return label;
  }

  /** Whether its expressions name grouping keys or are matched with them. */
  boolean seesKeys() {
    return switch (this) {
      case SELECT, GROUP_BY, HAVING, ORDER_BY, DISTINCT_ON, WINDOW -> true;
      default -> false;
    };
  }

  public boolean allowsSubqueries() {
    return switch (this) {
      case CHECK,
          EXECUTE_PARAMETER,
          TRIGGER_WHEN,
          COPY_WHERE,
          DEFAULT,
          PARAMETER_DEFAULT,
          INDEX,
          INDEX_PREDICATE,
          STATISTICS,
          PARTITION_KEY,
          PARTITION_BOUND,
          TRANSFORM,
          GENERATED ->
          false;
      default -> true;
    };
  }
}
