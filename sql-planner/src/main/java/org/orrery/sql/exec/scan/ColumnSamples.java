package org.orrery.sql.exec.scan;

import java.util.List;
import org.orrery.data.type.SqlType;
import org.orrery.sql.exec.ExecutionContext;
import org.orrery.storage.api.schema.TableSchema;

/** What samples say of the columns of tables. Estimates: answers stay right when they are wrong. */
public interface ColumnSamples {

  /** The samples that a statement should go by. */
  static ColumnSamples of(ExecutionContext context) {
    return context.session(ColumnSamples.class).seenBy(context.snapshot().transactionId());
  }

  /** The same with the rows that an open transaction has added; 0 for none. */
  default ColumnSamples seenBy(long transactionId) {
    return this;
  }

  /**
   * The bytes that a row has in those of some columns that hold strings, on average; 0 when that is
   * not known.
   *
   * @param columns positions in the schema
   */
  default double width(TableSchema table, List<Integer> columns) {
    return 0;
  }

  /** Different values that a column has, roughly; 0 when that is not known. */
  default double valueCount(TableSchema table, int column, SqlType type) {
    return 0;
  }
}
