package org.orrery.sql.function.array;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.Invariant;
import org.orrery.base.limit.HeapGuard;
import org.orrery.data.BytesVector;
import org.orrery.data.Vector;
import org.orrery.data.form.Ascii;
import org.orrery.data.type.ArrayValue;
import org.orrery.data.type.BuiltinTypes;
import org.orrery.data.type.SqlType;
import org.orrery.data.type.TypeOrder;

/** Reads arrays whose element type is only known from their bytes, and orders elements. */
public final class ArrayElements {

  private ArrayElements() {}

  /** Takes apart the array of a row that is not NULL. */
  public static ArrayValue read(Vector source, int row) {
    var bytes = (BytesVector) source;
    return ArrayValue.read(typeOf(bytes, row, BuiltinTypes.TEXT), bytes, row);
  }

  /** The type that the elements of a row's array are stored as, which is often {@code likely}. */
  public static SqlType typeOf(BytesVector arrays, int row, SqlType likely) {
    int oid = intAt(arrays, row, ArrayValue.TYPE_AT);
    SqlType type = oid == likely.oid() ? likely : BuiltinTypes.find(oid);
    if (type == null) {
      throw Invariant.broken("an array of an unknown element type");
    }
    return type;
  }

  /** A big-endian int of a row's bytes. */
  public static int intAt(BytesVector vector, int row, int offset) {
    return Ascii.readInt(vector.data(), vector.offsets()[row] + offset);
  }

  /** Dimensions of the array of a row. */
  static int dimensions(Vector[] arguments, int index, int row) {
    return intAt((BytesVector) arguments[index], row, 0);
  }

  /** Whether an element of an array is a value of its type; NULL equals NULL. */
  static boolean isSame(ArrayValue array, int index, Vector value, int row) {
    Vector elements = array.elements();
    if (elements.isNull(index) || value.isNull(row)) {
      return elements.isNull(index) && value.isNull(row);
    }
    return TypeOrder.compare(array.elementType(), elements, index, value, row) == 0;
  }

  /** The elements as objects, null for NULL. */
  static List<@Nullable Object> objects(ArrayValue array) {
    int count = array.count();
    var objects = new ArrayList<@Nullable Object>(count);
    for (int i = 0; i < count; i++) {
      objects.add(array.elements().get(i));
      HeapGuard.listed(i + 1);
    }
    return objects;
  }

  /** Stores a one-dimensional array of objects. */
  public static void store(
      SqlType elementType,
      List<? extends @Nullable Object> objects,
      int lowerBound,
      BytesVector target,
      int row) {
    Vector elements = Vector.allocate(elementType.kind(), objects.size());
    for (int i = 0; i < objects.size(); i++) {
      elements.set(i, objects.get(i));
    }
    if (objects.isEmpty()) {
      ArrayValue.empty(elementType).store(target, row);
      return;
    }
    new ArrayValue(elementType, new int[] {objects.size()}, new int[] {lowerBound}, elements)
        .store(target, row);
  }
}
