package org.orrery.sql.dump;

import java.util.ArrayList;
import java.util.List;

/**
 * Objects that dumps of TimescaleDB name and Orrery has no use for. They exist only while a dump is
 * loaded.
 */
final class FormerObjects {

  private static final List<String> SEQUENCES =
      List.of(
          "_timescaledb_catalog.chunk_constraint_name",
          "_timescaledb_catalog.chunk_copy_operation_id_seq",
          "_timescaledb_catalog.continuous_agg_migrate_plan_step_step_id_seq",
          "_timescaledb_config.bgw_job_id_seq");

  /** Functions of triggers that releases before 2.24 put on hypertables. */
  private static final List<String> TRIGGER_FUNCTIONS =
      List.of(
          "_timescaledb_functions.insert_blocker",
          "_timescaledb_functions.continuous_agg_invalidation_trigger",
          "_timescaledb_internal.insert_blocker",
          "_timescaledb_internal.continuous_agg_invalidation_trigger");

  private static final String INDEXES = "_timescaledb_catalog.chunk_index";

  private FormerObjects() {}

  /** The statements that make them. */
  static List<String> creation() {
    var statements = new ArrayList<String>();
    statements.add(
        "CREATE TABLE "
            + INDEXES
            + " (chunk_id int, index_name name, hypertable_id int, hypertable_index_name name)");
    SEQUENCES.forEach(name -> statements.add("CREATE SEQUENCE " + name));
    for (String name : TRIGGER_FUNCTIONS) {
      statements.add(
          "CREATE FUNCTION "
              + name
              + "() RETURNS trigger LANGUAGE plpgsql AS 'BEGIN RETURN NEW; END'");
    }
    return statements;
  }

  /** The statements that remove them, and triggers with them. */
  static List<String> removal() {
    var statements = new ArrayList<String>();
    statements.add("DROP TABLE IF EXISTS " + INDEXES);
    SEQUENCES.forEach(name -> statements.add("DROP SEQUENCE IF EXISTS " + name));
    TRIGGER_FUNCTIONS.forEach(
        name -> statements.add("DROP FUNCTION IF EXISTS " + name + "() CASCADE"));
    return statements;
  }
}
