package org.orrery.data.type;

import java.util.Arrays;
import org.orrery.data.BytesVector;
import org.orrery.data.Vector;
import org.orrery.data.form.Ascii;

/**
 * Orders arrays where they lie: by their elements, NULL last, then by length and dimensions. Only
 * elements whose bytes differ are decoded.
 */
final class ArrayOrder {

  private ArrayOrder() {}

  /** Orders the arrays of two rows that are not NULL. */
  static int compare(SqlType element, BytesVector left, int rowA, BytesVector right, int rowB) {
    byte[] a = left.data();
    byte[] b = right.data();
    int startA = left.offsets()[rowA];
    int startB = right.offsets()[rowB];
    int endA = startA + left.lengths()[rowA];
    int endB = startB + right.lengths()[rowB];
    int atA = ArrayElementReader.first(a, startA);
    int atB = ArrayElementReader.first(b, startB);
    while (atA < endA && atB < endB) {
      int same = Arrays.mismatch(a, atA, endA, b, atB, endB);
      if (same < 0 || same == Math.min(endA - atA, endB - atB)) {
        break;
      }
      int skipped = wholeElements(a, startA, atA, same);
      SqlType type = typeOf(element, a, startA);
      Vector x = Vector.allocate(type.kind(), 1);
      Vector y = Vector.allocate(type.kind(), 1);
      atA = ArrayElementReader.readAt(type.stored(), a, atA + skipped, x, 0);
      atB = ArrayElementReader.readAt(typeOf(element, b, startB).stored(), b, atB + skipped, y, 0);
      int order = TypeOrder.compareNullable(type, x, y, 0);
      if (order != 0) {
        return order;
      }
    }
    return compareShapes(a, startA, b, startB);
  }

  /** An array says itself of which built-in type its elements are. */
  private static SqlType typeOf(SqlType element, byte[] array, int start) {
    int oid = Ascii.readInt(array, start + ArrayValue.TYPE_AT);
    SqlType told = element.isDefined() || oid == element.oid() ? element : BuiltinTypes.find(oid);
    return told == null ? element : told;
  }

  /** The bytes of the elements from {@code at} on that end within so many bytes. */
  private static int wholeElements(byte[] array, int start, int at, int byteCount) {
    NumberElements numbers = NumberElements.in(array, start);
    if (numbers != null) {
      return byteCount - byteCount % numbers.stride();
    }
    int whole = 0;
    while (true) {
      int next = whole + Integer.BYTES + Math.max(0, Ascii.readInt(array, at + whole));
      if (next > byteCount) {
        return whole;
      }
      whole = next;
    }
  }

  /** By the number of elements, the number of dimensions, their sizes, and their lower bounds. */
  private static int compareShapes(byte[] a, int startA, byte[] b, int startB) {
    int dimensions = Ascii.readInt(a, startA);
    int order = Integer.compare(ArrayValue.count(a, startA), ArrayValue.count(b, startB));
    order = order == 0 ? Integer.compare(dimensions, Ascii.readInt(b, startB)) : order;
    for (int i = 0; order == 0 && i < 2 * dimensions; i++) {
      int at = ArrayValue.HEADER_BYTES + 8 * (i % dimensions) + 4 * (i / dimensions);
      order = Integer.compare(Ascii.readInt(a, startA + at), Ascii.readInt(b, startB + at));
    }
    return order;
  }
}
