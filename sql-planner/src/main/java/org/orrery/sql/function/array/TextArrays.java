package org.orrery.sql.function.array;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.orrery.base.limit.HeapGuard;
import org.orrery.data.BytesVector;
import org.orrery.data.Vector;
import org.orrery.data.type.ArrayValue;
import org.orrery.data.type.BuiltinTypes;

/** Arrays of text. */
public final class TextArrays {

  private static final int PARTS_A_LOOK = 4096;

  /** What a short string in a list costs, roughly. */
  private static final long PART_BYTES = 64;

  private TextArrays() {}

  /** Looks at the heap now and then while a list of strings grows. */
  public static void lookAtHeap(int count) {
    if (count > 0 && count % PARTS_A_LOOK == 0) {
      HeapGuard.require(PARTS_A_LOOK * PART_BYTES);
    }
  }

  /** Stores strings, null for NULL, as a {@code text[]}. */
  public static void storeTexts(
      List<? extends @Nullable String> texts, BytesVector target, int row) {
    ArrayValue.of(BuiltinTypes.TEXT, vectorOf(texts), texts.size()).store(target, row);
  }

  /** Strings, null for NULL, as the rows of a vector. */
  public static BytesVector vectorOf(List<? extends @Nullable String> texts) {
    var elements = new BytesVector(texts.size());
    for (int i = 0; i < texts.size(); i++) {
      String text = texts.get(i);
      if (text == null) {
        elements.setNull(i);
      } else {
        elements.setString(i, text);
      }
    }
    return elements;
  }

  /** The elements of an argument of the type {@code text[]}, null for NULL. */
  public static List<@Nullable String> texts(Vector[] a, int index, int row) {
    ArrayValue array = ArrayValue.read(BuiltinTypes.TEXT, (BytesVector) a[index], row);
    var texts = new ArrayList<@Nullable String>();
    for (int i = 0; i < array.count(); i++) {
      texts.add(array.elements().isNull(i) ? null : ((BytesVector) array.elements()).getString(i));
    }
    return texts;
  }
}
