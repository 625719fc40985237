package org.orrery.sql.catalog;

import java.util.List;
import org.orrery.data.type.SqlType;
import org.orrery.sql.function.FunctionDef;
import org.orrery.sql.parser.deparse.Deparser;

/**
 * Gives a dimension its values where its column's values will not do: storage keeps what the
 * function returns in a column of its own behind the table's, and cuts rows into chunks by that.
 *
 * @param qualifier the function's schema, or what stands for it in stored text
 * @param name the function's name
 * @param type what it returns
 * @param storedAs what storage calls the column
 * @param givesHash whether a space dimension takes the result as the hash; dimensions of older
 *     releases hash it once more
 */
public record PartitioningFunction(
    String qualifier, String name, SqlType type, int storedAs, boolean givesHash) {

  /** A function whose values storage calls {@code storedAs}. */
  public static PartitioningFunction of(FunctionDef function, int storedAs) {
    List<String> stored = StoredFunction.name(function);
    return new PartitioningFunction(
        stored == null ? function.schema() : stored.getFirst(),
        function.name(),
        function.returnType(),
        storedAs,
        true);
  }

  /** OID of a user's function; 0 for one that is built in. */
  public int oid() {
    return StoredFunction.oid(List.of(qualifier, name));
  }

  /** Its value for a column as stored SQL. */
  String sql(ColumnEntry column) {
    return call(Deparser.identifier(column.name()));
  }

  /** Its value for an expression as stored SQL. */
  public String call(String argument) {
    return Deparser.identifier(qualifier) + "." + Deparser.identifier(name) + "(" + argument + ")";
  }

  StoredKey stored(ColumnEntry column) {
    return new StoredKey(storedAs, column.name(), type, sql(column));
  }
}
