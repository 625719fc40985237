package org.orrery.sql.catalog;

import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;
import org.orrery.data.type.SqlType;
import org.orrery.sql.parser.deparse.Deparser;

/**
 * How a partitioned table is cut.
 *
 * @param columns attribute numbers of its key, in order; 0 for an expression
 * @param expressions those, in order
 * @param comparings how each part is compared; empty in the catalogs of former releases
 */
public record PartitionKey(
    Strategy strategy,
    List<Integer> columns,
    List<KeyExpression> expressions,
    List<Comparing> comparings) {

  public PartitionKey {
    columns = List.copyOf(columns);
    expressions = List.copyOf(expressions);
    comparings = List.copyOf(comparings);
  }

  /**
   * What PARTITION BY says after a column or expression.
   *
   * @param classOid the operator class; 0 for the type's default
   * @param collationOid the collation; 0 when none is named
   */
  public record Comparing(int classOid, int collationOid) {}

  /** An expression over the table's columns, and its type. */
  public record KeyExpression(String sql, SqlType type) {}

  /**
   * A part of the key.
   *
   * @param column attribute number; 0 for an expression
   * @param sql the column's name, quoted if need be, or the expression
   */
  public record Part(int column, String sql, SqlType type, int typmod, Comparing comparing) {

    /** The collation that the key or the column names; 0 when neither does. */
    public int collationOid(TableEntry table) {
      return comparing.collationOid() != 0 || column == 0
          ? comparing.collationOid()
          : table.column(column).collationOid();
    }
  }

  /** The parts of the key of a table. */
  public List<Part> parts(TableEntry table) {
    var parts = new ArrayList<Part>();
    int expression = 0;
    for (int number : columns) {
      Comparing comparing =
          comparings.isEmpty() ? new Comparing(0, 0) : comparings.get(parts.size());
      if (number == 0) {
        KeyExpression computed = expressions.get(expression++);
        parts.add(new Part(0, computed.sql(), computed.type(), -1, comparing));
      } else {
        ColumnEntry column = table.column(number);
        String name = Deparser.identifier(column.name());
        parts.add(new Part(number, name, column.type(), column.typmod(), comparing));
      }
    }
    return parts;
  }

  /** The key with the types of its expressions as a version of the catalog has them. */
  PartitionKey linked(Catalog catalog) {
    return expressions.isEmpty()
        ? this
        : new PartitionKey(
            strategy,
            columns,
            expressions.stream()
                .map(each -> new KeyExpression(each.sql(), RowTypes.current(catalog, each.type())))
                .toList(),
            comparings);
  }

  /** A copy with other texts of its expressions. */
  PartitionKey withExpressions(UnaryOperator<String> changed) {
    return new PartitionKey(
        strategy,
        columns,
        expressions.stream()
            .map(each -> new KeyExpression(changed.apply(each.sql()), each.type()))
            .toList(),
        comparings);
  }

  /** What a bound says about the key. */
  public enum Strategy {
    RANGE('r'),
    LIST('l'),
    HASH('h');

    private final char code;

    Strategy(char code) {
      this.code = code;
    }

    /** {@code pg_partitioned_table.partstrat}. */
    public char code() {
      return code;
    }
  }
}
