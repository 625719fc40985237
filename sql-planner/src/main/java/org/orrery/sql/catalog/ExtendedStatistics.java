package org.orrery.sql.catalog;

import java.util.List;
import java.util.function.UnaryOperator;

/**
 * The definition from CREATE STATISTICS. The planner does not use it.
 *
 * @param schemaOid 0 for the schema of its table, where earlier versions kept all
 * @param target {@code stxstattarget}; -1 for the default
 * @param kinds letters of {@code stxkind} for columns: d, f, m
 * @param columns attribute numbers, ascending
 * @param expressions over the table's columns
 * @param read attribute numbers of all columns that it needs
 */
public record ExtendedStatistics(
    int oid,
    int schemaOid,
    String name,
    int ownerOid,
    int target,
    String kinds,
    List<Integer> columns,
    List<String> expressions,
    List<Integer> read) {

  /** All kinds there are. */
  public static final String ALL_KINDS = "dfm";

  public ExtendedStatistics {
    columns = List.copyOf(columns);
    expressions = List.copyOf(expressions);
    read = List.copyOf(read);
  }

  /** The schema of an object on a table. */
  public int schemaOid(Catalog catalog, int tableOid) {
    Relation table = catalog.relation(tableOid);
    return schemaOid != 0 || table == null ? schemaOid : table.schemaOid();
  }

  /** A copy in another schema, or under another name. */
  public ExtendedStatistics withPlace(int newSchemaOid, String newName) {
    return new ExtendedStatistics(
        oid, newSchemaOid, newName, ownerOid, target, kinds, columns, expressions, read);
  }

  /** A copy with another owner. */
  public ExtendedStatistics withOwner(int newOwner) {
    return new ExtendedStatistics(
        oid, schemaOid, name, newOwner, target, kinds, columns, expressions, read);
  }

  /** A copy with another target. */
  public ExtendedStatistics withTarget(int newTarget) {
    return new ExtendedStatistics(
        oid, schemaOid, name, ownerOid, newTarget, kinds, columns, expressions, read);
  }

  /** A copy with other texts of its expressions. */
  public ExtendedStatistics withExpressions(UnaryOperator<String> changed) {
    return new ExtendedStatistics(
        oid,
        schemaOid,
        name,
        ownerOid,
        target,
        kinds,
        columns,
        expressions.stream().map(changed).toList(),
        read);
  }
}
