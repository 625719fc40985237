package org.orrery.sql.exec.join;

import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import org.orrery.data.Batch;
import org.orrery.data.type.BuiltinTypes;
import org.orrery.data.type.SqlType;
import org.orrery.sql.exec.plan.PhysicalPlan.SystemScan;

/**
 * Typical figures of system relations, in a database of ten thousand tables. They are not counted,
 * because every definition would then outdate the plans that read catalogs. What matters is that a
 * table's name selects far better than a schema, a kind or a column's name.
 */
public final class SystemSizes {

  private static final double OBJECTS = 10_000;
  private static final double FEW = 10;
  private static final double KINDS = 4;
  private static final double NAMES = 2_000;
  private static final double COLUMN_NAMES = 200;

  /** How many rows the long relations have for each table. */
  private static final Map<String, Integer> ROWS_A_TABLE =
      Map.of("pg_attribute", 20, "columns", 20, "pg_stats", 20, "pg_depend", 10);

  private static final Set<String> SHORT =
      Set.of(
          "pg_namespace",
          "schemata",
          "pg_authid",
          "pg_roles",
          "pg_user",
          "pg_am",
          "pg_database",
          "pg_tablespace",
          "pg_language",
          "pg_extension");

  private static final double RARE_OBJECTS = 100;

  /** What only some tables have. */
  private static final Set<String> RARE =
      Set.of(
          "hypertable",
          "hypertables",
          "dimension",
          "dimensions",
          "continuous_agg",
          "continuous_aggregates",
          "jobs",
          "pg_partitioned_table",
          "pg_trigger",
          "pg_policy",
          "pg_rewrite",
          "pg_enum",
          "pg_range",
          "pg_locks");

  /** The columns that say where an object lies, whose it is, or of which sort. */
  private static final Pattern SHARED =
      Pattern.compile(".*(namespace|schema|schema_?name|catalog|owner|classo?id|_type)");

  private SystemSizes() {}

  public static double rows(SystemScan scan) {
    if (scan.source().isOfCalls()) {
      return Batch.ROWS_MAX;
    }
    if (RARE.contains(scan.name())) {
      return RARE_OBJECTS;
    }
    return SHORT.contains(scan.name()) ? FEW : OBJECTS * ROWS_A_TABLE.getOrDefault(scan.name(), 1);
  }

  /**
   * Whether a column of the scan's output names one row, which the rows joined to it refer to. Few
   * rows of {@code pg_depend} refer to an extension.
   */
  public static boolean isKey(SystemScan scan, int column) {
    return name(scan, column).equals("oid") && !scan.name().equals("pg_extension");
  }

  /** How many different values a column of the scan's output has. */
  public static double values(SystemScan scan, int column) {
    SqlType type = scan.types().get(column);
    if (type == BuiltinTypes.BOOL) {
      return 2;
    }
    if (type == BuiltinTypes.CHAR) {
      return KINDS;
    }
    String name = name(scan, column);
    if (name.equals("attname") || name.equals("column_name")) {
      return COLUMN_NAMES;
    }
    return type == BuiltinTypes.INT2 || SHARED.matcher(name).matches() ? FEW : NAMES;
  }

  /** Whether one value of a column has few rows, however many tables there are. */
  static boolean selectsFew(SystemScan scan, int column) {
    return SHORT.contains(scan.name()) || values(scan, column) >= NAMES;
  }

  private static String name(SystemScan scan, int column) {
    return column < scan.columnNames().size() ? scan.columnNames().get(column) : "";
  }
}
