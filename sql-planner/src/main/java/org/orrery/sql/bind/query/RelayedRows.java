package org.orrery.sql.bind.query;

import java.util.List;
import org.jspecify.annotations.Nullable;
import org.orrery.data.Vector;
import org.orrery.data.form.FormatSettings;
import org.orrery.sql.bind.analysis.ConstantColumn;

/**
 * The rows of a long INSERT … VALUES whose client another node relays. That node may have read them
 * already. The rows are also an ordinary list of expressions, which is parsed when it is needed.
 */
public interface RelayedRows {

  /**
   * Sets all rows of the columns, if the other node has read them with these shapes and formats.
   *
   * @return for each column a block for every {@link org.orrery.data.Batch#ROWS_MAX} rows; null
   *     when nothing was set
   */
  @Nullable List<List<Vector.Block>> fill(
      List<ConstantColumn.Shape> shapes, FormatSettings formats, List<Vector> columns);

  /** The binder has read all values by these shapes, so the other node could read the next ones. */
  void wereConstants(List<ConstantColumn.Shape> shapes, FormatSettings formats);
}
