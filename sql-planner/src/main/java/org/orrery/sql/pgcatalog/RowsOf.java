package org.orrery.sql.pgcatalog;

import java.util.List;
import org.jspecify.annotations.Nullable;
import org.orrery.data.Batch;
import org.orrery.data.Vector;
import org.orrery.data.type.SqlType;
import org.orrery.sql.exec.rows.RowStore;
import org.orrery.sql.exec.rows.VectorCopy;
import org.orrery.sql.function.FunctionDef;
import org.orrery.sql.function.SetFunction;

/** The few rows that a management function gives. */
public final class RowsOf {

  private final List<SqlType> types;
  private final RowStore rows;

  /** No rows yet. */
  public RowsOf(List<SqlType> types) {
    this.types = types;
    this.rows = new RowStore(types);
  }

  /** No rows yet, of a function's result. */
  public static RowsOf columns(List<FunctionDef.OutputColumn> columns) {
    return new RowsOf(columns.stream().map(FunctionDef.OutputColumn::type).toList());
  }

  /**
   * Adds a row, whose last columns may be left out; for the classes of values see {@link
   * RowWriter#set}.
   */
  public RowsOf add(@Nullable Object... values) {
    Vector[] row = VectorCopy.allocate(types, 1);
    for (int i = 0; i < types.size(); i++) {
      RowWriter.put(types.get(i), i < values.length ? values[i] : null, row[i], 0);
    }
    rows.append(new Batch(row, 1));
    return this;
  }

  /** Adds a row of one value in each vector. */
  public void add(Vector[] row) {
    rows.append(new Batch(row, 1));
  }

  /** The rows. */
  public SetFunction.Rows rows() {
    RowStore.Reader reader = rows.reader();
    return reader::next;
  }
}
