package org.orrery.sql.contrib;

import org.orrery.data.BytesVector;
import org.orrery.data.LongVector;
import org.orrery.data.Vector;
import org.orrery.data.hstore.HstoreCursor;
import org.orrery.data.type.ArrayValue;
import org.orrery.data.type.BuiltinTypes;
import org.orrery.sql.function.ScalarKernel;
import org.orrery.sql.function.kernel.Kernels;

/** The conditions on an {@code hstore}, answered from its bytes. */
final class HstoreSearches {

  private HstoreSearches() {}

  /** {@code ?}, and {@code defined}, which also asks for a value that is not NULL. */
  static ScalarKernel hasKey(boolean needsValue) {
    return (_, a, selection, count, result) -> {
      long[] target = ((LongVector) result).values();
      var pairs = new HstoreCursor();
      for (int i = 0; i < count; i++) {
        int row = selection == null ? i : selection[i];
        pairs.reset((BytesVector) a[0], row);
        boolean has = pairs.find((BytesVector) a[1], row) && (!needsValue || pairs.hasValue());
        target[row] = has ? 1 : 0;
      }
    };
  }

  /** {@code ?&} when {@code needsAll}, else {@code ?|}. */
  static ScalarKernel hasKeys(boolean needsAll) {
    return Kernels.test(
        1,
        (a, row) ->
            new Keys(
                ArrayValue.read(BuiltinTypes.TEXT, (BytesVector) a[1], row), new HstoreCursor()),
        (keys, a, row) -> keys.areIn(a[0], row, needsAll));
  }

  /** Keys that are looked for. Those that are NULL do not count. */
  private record Keys(ArrayValue array, HstoreCursor pairs) {

    boolean areIn(Vector values, int row, boolean needsAll) {
      var keys = (BytesVector) array.elements();
      for (int key = 0; key < array.count(); key++) {
        pairs.reset((BytesVector) values, row);
        if (!keys.isNull(key) && pairs.find(keys, key) != needsAll) {
          return !needsAll;
        }
      }
      return needsAll;
    }
  }

  /** Whether one argument has all pairs of the other. */
  static ScalarKernel contains(int wholeAt, int partAt) {
    return (_, a, selection, count, result) -> {
      long[] target = ((LongVector) result).values();
      var whole = new HstoreCursor();
      var part = new HstoreCursor();
      for (int i = 0; i < count; i++) {
        int row = selection == null ? i : selection[i];
        whole.reset((BytesVector) a[wholeAt], row);
        part.reset((BytesVector) a[partAt], row);
        target[row] = whole.containsAll(part) ? 1 : 0;
      }
    };
  }

  /** {@code =} or {@code <>}: equal values are equal bytes. */
  static ScalarKernel equality(boolean isEqual) {
    return Kernels.test(
        (_, a, row) ->
            (BytesVector.compare((BytesVector) a[0], row, (BytesVector) a[1], row) == 0)
                == isEqual);
  }
}
