package org.orrery.sql.bind.analysis;

import java.util.List;
import org.jspecify.annotations.Nullable;
import org.orrery.pgwire.spi.ResultColumn;
import org.orrery.sql.function.FunctionDef.OutputColumn;

/**
 * An entry of a select list.
 *
 * @param name the column's name
 * @param value its expression
 * @param tableOid table whose column it is, or 0
 * @param columnNumber attribute number in that table, or 0
 * @param fields fields of a record whose shape is known; empty for others
 * @param collation null for the default one, and for types without any
 */
public record Target(
    String name,
    Bound value,
    int tableOid,
    int columnNumber,
    List<OutputColumn> fields,
    @Nullable DerivedCollation collation) {

  public Target(String name, Bound value, int tableOid, int columnNumber) {
    this(name, value, tableOid, columnNumber, List.of(), null);
  }

  public static Target of(String name, Bound value) {
    if (value instanceof Bound.Value known && known.rex() instanceof Namespace.ColumnRef column) {
      return new Target(
          name,
          value,
          column.column().tableOid(),
          column.column().number(),
          column.column().fields(),
          column.column().collation());
    }
    return new Target(name, value, 0, 0, Composites.shape(value), null);
  }

  public Target withValue(Bound newValue) {
    return new Target(name, newValue, tableOid, columnNumber, fields, collation);
  }

  public Target withFields(List<OutputColumn> newFields) {
    return new Target(name, value, tableOid, columnNumber, newFields, collation);
  }

  public Target withCollation(@Nullable DerivedCollation newCollation) {
    return new Target(name, value, tableOid, columnNumber, fields, newCollation);
  }

  public Target withName(String newName) {
    return new Target(newName, value, tableOid, columnNumber, fields, collation);
  }

  /** The column as a client is told it. */
  public ResultColumn described() {
    return new ResultColumn(
        name,
        tableOid,
        columnNumber,
        value.type(),
        value.typmod(),
        (short) 0,
        DerivedCollation.oid(collation),
        value.declared());
  }
}
