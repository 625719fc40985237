package org.orrery.sql.function.kernel;

import org.jspecify.annotations.Nullable;
import org.orrery.data.BytesVector;
import org.orrery.data.Vector;

/**
 * What is made of an argument, kept while the following rows have the very same bytes, as those of
 * a constant, a subquery or a join's outer row are. Serves one call of a kernel.
 */
public final class SharedArgument<T> {

  private final int index;
  private final Kernels.Preparation<T> preparation;
  private @Nullable T prepared;
  private int last;

  /** For the argument at an index. */
  public SharedArgument(int index, Kernels.Preparation<T> preparation) {
    this.index = index;
    this.preparation = preparation;
  }

  /** What is made of the argument in a row, where it is not NULL. */
  public T of(Vector[] arguments, int row) {
    if (prepared == null
        || !(arguments[index] instanceof BytesVector values)
        || !values.isAt(row, last)) {
      prepared = preparation.of(arguments, row);
      last = row;
    }
    return prepared;
  }
}
