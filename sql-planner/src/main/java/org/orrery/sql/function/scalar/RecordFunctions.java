package org.orrery.sql.function.scalar;

import java.util.Arrays;
import org.orrery.data.ByteSink;
import org.orrery.data.BytesVector;
import org.orrery.data.Vector;
import org.orrery.data.type.BuiltinTypes;
import org.orrery.data.type.RecordValue;
import org.orrery.data.type.SqlType;
import org.orrery.data.type.TypeOrder;
import org.orrery.sql.function.Bindings;
import org.orrery.sql.function.kernel.Comparison;
import org.orrery.sql.function.kernel.Kernels;
import org.orrery.sql.function.kernel.WholeRows;

/** Comparisons of rows. Rows of a composite type order their enums by the enums' values. */
final class RecordFunctions {

  private RecordFunctions() {}

  static void bind(Bindings to) {
    for (Comparison comparison : Comparison.values()) {
      to.scalar(
          WholeRows.of(
              Kernels.typed(
                  (types, _) -> {
                    SqlType type =
                        types.getFirst() == types.getLast()
                            ? types.getFirst()
                            : BuiltinTypes.RECORD;
                    return comparison.by(
                        (_, a, b, row) -> TypeOrder.compareRecords(type, a, row, b, row));
                  })),
          "record_" + comparison.suffix() + "(record,record)");
      to.scalar(
          WholeRows.of(comparison.by((_, a, b, row) -> compareImages(a, b, row))),
          "record_image_" + comparison.suffix() + "(record,record)");
    }
    to.scalar(
        WholeRows.of(
            Kernels.typed(
                (types, _) -> {
                  SqlType type =
                      types.getFirst() == types.getLast() ? types.getFirst() : BuiltinTypes.RECORD;
                  return Kernels.toLong(
                      (_, a, row) ->
                          Integer.signum(TypeOrder.compareRecords(type, a[0], row, a[1], row)));
                })),
        "btrecordcmp(record,record)");
    to.scalar(
        WholeRows.of(Kernels.toLong((_, a, row) -> compareImages(a[0], a[1], row))),
        "btrecordimagecmp(record,record)");
  }

  /** An order in which only rows with the same bytes are equal: 1.0 differs from 1.00. */
  private static int compareImages(Vector left, Vector right, int row) {
    RecordValue a = RecordValue.read((BytesVector) left, row);
    RecordValue b = RecordValue.read((BytesVector) right, row);
    for (int i = 0;
        i < Math.min(a.types().size(), b.types().size()) && a.types().get(i) == b.types().get(i);
        i++) {
      Vector x = a.values().get(i);
      Vector y = b.values().get(i);
      int order =
          x.isNull(0) || y.isNull(0)
              ? Boolean.compare(x.isNull(0), y.isNull(0))
              : Arrays.compareUnsigned(image(a.types().get(i), x), image(a.types().get(i), y));
      if (order != 0) {
        return Integer.signum(order);
      }
    }
    // The fields so far are equal: what remains to find is an error for rows of other shapes.
    return TypeOrder.compareRecords(BuiltinTypes.RECORD, left, row, right, row);
  }

  private static byte[] image(SqlType type, Vector value) {
    var sink = new ByteSink(16);
    type.codec().formatBinary(value, 0, sink);
    return sink.toByteArray();
  }
}
