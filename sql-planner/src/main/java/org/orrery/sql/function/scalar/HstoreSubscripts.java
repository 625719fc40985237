package org.orrery.sql.function.scalar;

import java.util.List;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.data.BytesVector;
import org.orrery.data.Vector;
import org.orrery.data.hstore.Hstore;
import org.orrery.data.hstore.HstoreCursor;
import org.orrery.data.type.BuiltinTypes;
import org.orrery.sql.function.FunctionDef;
import org.orrery.sql.function.ScalarKernel;
import org.orrery.sql.function.kernel.Kernels;

/** {@code value['key']} of an {@code hstore}, read and assigned. */
public final class HstoreSubscripts {

  /** Computes {@code value['key']} and {@code value -> 'key'}. */
  public static final ScalarKernel FETCH =
      (_, a, selection, count, result) -> {
        var pairs = new HstoreCursor();
        for (int i = 0; i < count; i++) {
          int row = selection == null ? i : selection[i];
          pairs.reset((BytesVector) a[0], row);
          if (pairs.find((BytesVector) a[1], row) && pairs.hasValue()) {
            pairs.storeValue((BytesVector) result, row);
          } else {
            result.setNull(row);
          }
        }
      };

  /** The hstore and a key to the key's text. */
  public static final FunctionDef GET =
      FunctionDef.internal(
          -990,
          "hstore_get",
          List.of(BuiltinTypes.HSTORE, BuiltinTypes.TEXT),
          BuiltinTypes.TEXT,
          true,
          FunctionDef.Volatility.IMMUTABLE,
          FETCH);

  /** The hstore, which may be NULL, a text and its key to the new hstore. */
  public static final FunctionDef PUT =
      FunctionDef.internal(
          -991,
          "hstore_put",
          List.of(BuiltinTypes.HSTORE, BuiltinTypes.TEXT, BuiltinTypes.TEXT),
          BuiltinTypes.HSTORE,
          false,
          FunctionDef.Volatility.IMMUTABLE,
          Kernels.rows((_, a, row, result) -> Hstore.store(put(a, row), result, row)));

  private HstoreSubscripts() {}

  private static Hstore put(Vector[] a, int row) {
    if (a[2].isNull(row)) {
      throw OrreryException.of(
          SqlState.NULL_VALUE_NOT_ALLOWED, "hstore subscript in assignment must not be null");
    }
    Hstore value = a[0].isNull(row) ? new Hstore() : read((BytesVector) a[0], row);
    value
        .pairs()
        .put(Kernels.textAt(a, 2, row), a[1].isNull(row) ? null : Kernels.textAt(a, 1, row));
    return value;
  }

  /** The error for a slice, or for several subscripts. */
  public static OrreryException notOneSubscript() {
    return OrreryException.notSupported("hstore allows only one subscript");
  }

  /** The value of a row, which is not NULL. */
  public static Hstore read(BytesVector vector, int row) {
    return Hstore.read(vector.data(), vector.offsets()[row], vector.lengths()[row]);
  }
}
