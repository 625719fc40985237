package org.orrery.sql.exec.eval;

import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.data.Batch;
import org.orrery.data.ByteSink;
import org.orrery.data.BytesVector;
import org.orrery.data.LongVector;
import org.orrery.data.PhysicalKind;
import org.orrery.data.Vector;
import org.orrery.data.type.ArrayElementReader;
import org.orrery.data.type.ArrayValue;
import org.orrery.data.type.RecordValue;
import org.orrery.data.type.SqlType;
import org.orrery.sql.exec.plan.Expr;

/** ARRAY[…], array[i] and ROW(…). */
final class ArrayEvaluators {

  private ArrayEvaluators() {}

  /** ARRAY[…]. */
  static final class Construct implements Evaluator {
    private final Evaluator[] elements;
    private final boolean isNested;
    private final boolean isUniform;
    private final SqlType elementType;
    private final Scratch scratch = new Scratch(PhysicalKind.BYTES);

    Construct(List<Evaluator> elements, Expr.ArrayOf array) {
      this.elements = elements.toArray(Evaluator[]::new);
      this.isNested = array.isNested();
      this.isUniform = elements.stream().allMatch(Evaluator::isUniform);
      this.elementType = Objects.requireNonNull(array.type().element());
    }

    @Override
    public Vector evaluate(Batch input, int @Nullable [] selection, int count) {
      Vector[] values = Evaluator.evaluateAll(elements, input, selection, count);
      var result = (BytesVector) scratch.cleared(Selections.extent(selection, count));
      for (int i = 0; i < count; i++) {
        int row = selection == null ? i : selection[i];
        if (isUniform && i > 0) {
          result.repeat(selection == null ? 0 : selection[0], row);
        } else {
          (isNested ? nested(values, row) : flat(values, row)).store(result, row);
        }
      }
      return result;
    }

    @Override
    public boolean isUniform() {
      return isUniform;
    }

    private ArrayValue flat(Vector[] values, int row) {
      Vector items = Vector.allocate(elementType.kind(), values.length);
      for (int i = 0; i < values.length; i++) {
        items.copyFrom(values[i], row, i);
      }
      return ArrayValue.of(elementType, items, values.length);
    }

    private ArrayValue nested(Vector[] values, int row) {
      var parts = new ArrayValue[values.length];
      int total = 0;
      for (int i = 0; i < values.length; i++) {
        parts[i] =
            values[i].isNull(row)
                ? ArrayValue.empty(elementType)
                : ArrayValue.read(elementType, (BytesVector) values[i], row);
        total += parts[i].count();
        if (!Arrays.equals(parts[i].sizes(), parts[0].sizes())
            || !Arrays.equals(parts[i].lowerBounds(), parts[0].lowerBounds())) {
          throw mismatch();
        }
      }
      if (total == 0) {
        return ArrayValue.empty(elementType);
      }
      Vector items = Vector.allocate(elementType.kind(), total);
      int at = 0;
      for (ArrayValue part : parts) {
        for (int i = 0; i < part.count(); i++) {
          items.copyFrom(part.elements(), i, at++);
        }
      }
      int dimensions = parts[0].dimensions() + 1;
      var sizes = new int[dimensions];
      var lowerBounds = new int[dimensions];
      sizes[0] = parts.length;
      lowerBounds[0] = 1;
      System.arraycopy(parts[0].sizes(), 0, sizes, 1, dimensions - 1);
      System.arraycopy(parts[0].lowerBounds(), 0, lowerBounds, 1, dimensions - 1);
      return new ArrayValue(elementType, sizes, lowerBounds, items);
    }

    private static OrreryException mismatch() {
      return OrreryException.of(
          SqlState.ARRAY_SUBSCRIPT_ERROR,
          "multidimensional arrays must have array expressions with matching dimensions");
    }
  }

  /** array[i][j]…. */
  static final class Subscript implements Evaluator {
    private final Evaluator array;
    private final Evaluator[] indexes;
    private final long[] places;
    private final SqlType elementType;
    private final Scratch scratch;

    Subscript(Evaluator array, List<Evaluator> indexes, Expr.Subscript subscript) {
      this.array = array;
      this.indexes = indexes.toArray(Evaluator[]::new);
      this.places = new long[indexes.size()];
      this.elementType = Objects.requireNonNull(subscript.array().type().element());
      this.scratch = new Scratch(subscript.type().kind());
    }

    @Override
    public Vector evaluate(Batch input, int @Nullable [] selection, int count) {
      var arrays = (BytesVector) array.evaluate(input, selection, count);
      Vector[] positions = Evaluator.evaluateAll(indexes, input, selection, count);
      Vector result = scratch.cleared(Selections.extent(selection, count));
      ArrayValue shared = null;
      int last = -1;
      for (int i = 0; i < count; i++) {
        int row = selection == null ? i : selection[i];
        int place =
            arrays.isNull(row) || !readPlaces(positions, row, places)
                ? -1
                : ArrayElementReader.place(elementType, arrays, row, places);
        if (place < 0) {
          result.setNull(row);
          continue;
        }
        // An array that rows share is taken apart once, unless its elements need no search.
        if (last < 0 || !arrays.isAt(row, last)) {
          shared = null;
        } else if (shared == null && !ArrayElementReader.isEven(elementType, arrays, row)) {
          shared = ArrayValue.read(elementType, arrays, row);
        }
        last = row;
        if (shared == null) {
          ArrayElementReader.read(elementType, arrays, row, place, result);
        } else {
          result.copyFrom(shared.elements(), place, row);
        }
      }
      return result;
    }
  }

  /** Reads a row's subscripts into {@code places}; false when one is NULL. */
  static boolean readPlaces(Vector[] subscripts, int row, long[] places) {
    for (int i = 0; i < places.length; i++) {
      if (subscripts[i].isNull(row)) {
        return false;
      }
      places[i] = ((LongVector) subscripts[i]).getLong(row);
    }
    return true;
  }

  /** ROW(…) in PostgreSQL's binary record format. */
  static final class Row implements Evaluator {
    private final Evaluator[] fields;
    private final List<SqlType> types;
    private final ByteSink names = new ByteSink(64);
    private final Scratch scratch = new Scratch(PhysicalKind.BYTES);
    private final ByteSink sink = new ByteSink(64);

    Row(List<Evaluator> fields, Expr.RowOf row) {
      this.fields = fields.toArray(Evaluator[]::new);
      this.types = row.fields().stream().map(Expr::type).toList();
      RecordValue.writeNames(row.names(), names);
    }

    @Override
    public Vector evaluate(Batch input, int @Nullable [] selection, int count) {
      Vector[] values = Evaluator.evaluateAll(fields, input, selection, count);
      var result = (BytesVector) scratch.cleared(Selections.extent(selection, count));
      for (int i = 0; i < count; i++) {
        int row = selection == null ? i : selection[i];
        sink.truncate(0);
        RecordValue.write(types, Arrays.asList(values), row, sink);
        sink.writeBytes(names.array(), 0, names.length());
        result.setBytes(row, sink);
      }
      return result;
    }
  }
}
