package org.orrery.sql.function.text;

import static org.orrery.sql.function.kernel.Kernels.bytesAt;

import java.util.Arrays;
import org.jspecify.annotations.Nullable;
import org.orrery.base.limit.HeapGuard;
import org.orrery.data.BytesVector;
import org.orrery.data.Vector;
import org.orrery.data.text.CharacterTypes;
import org.orrery.data.text.CodePoints;
import org.orrery.data.type.ArrayValue;
import org.orrery.data.type.BuiltinTypes;
import org.orrery.sql.function.Bindings;
import org.orrery.sql.function.kernel.Kernels;

/** Cuts a text at a separator, as {@code string_to_array} and {@code string_to_table} do. */
public final class TextSplitting {

  private TextSplitting() {}

  static void bind(Bindings to) {
    to.scalar(
        Kernels.rows((_, a, row, result) -> toArray(a, row, result)),
        "string_to_array(text,text)",
        "string_to_array(text,text,text)");
  }

  private static void toArray(Vector[] a, int row, Vector result) {
    if (a[0].isNull(row)) {
      result.setNull(row);
      return;
    }
    byte[] nullText = a.length > 2 ? (byte[]) a[2].get(row) : null;
    BytesVector parts = split(bytesAt(a, 0, row), (byte[]) a[1].get(row), nullText);
    ArrayValue.of(BuiltinTypes.TEXT, parts, parts.capacity()).store((BytesVector) result, row);
  }

  /**
   * The parts of a text, which share its bytes and fill the vector.
   *
   * @param separator between the parts; null for each character on its own
   * @param nullText what a part that is NULL is written as; null for none
   */
  public static BytesVector split(
      byte[] text, byte @Nullable [] separator, byte @Nullable [] nullText) {
    int count =
        separator == null || text.length == 0
            ? CharacterTypes.characters(text, 0, text.length)
            : 1 + ByteSearch.count(text, 0, text.length, separator, 0, separator.length);
    BytesVector parts =
        HeapGuard.allocate(2L * Integer.BYTES * count, () -> new BytesVector(count));
    parts.shareData(text);
    for (int i = 0, from = 0; i < count; i++) {
      int to = text.length;
      if (i < count - 1) {
        to =
            separator == null
                ? CodePoints.after(text, from, to)
                : ByteSearch.find(text, from, to, separator, 0, separator.length);
      }
      parts.offsets()[i] = from;
      parts.lengths()[i] = to - from;
      if (nullText != null && Arrays.equals(text, from, to, nullText, 0, nullText.length)) {
        parts.setNull(i);
      }
      from = separator == null ? to : to + separator.length;
    }
    return parts;
  }
}
