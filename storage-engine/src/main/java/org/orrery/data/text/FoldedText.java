package org.orrery.data.text;

import java.util.Arrays;
import org.orrery.data.ByteSink;
import org.orrery.data.BytesVector;
import org.orrery.data.form.Ascii;

/** Texts without regard to upper and lower case, as {@code citext} compares them. */
public final class FoldedText {

  private FoldedText() {}

  /** A text in lower case, one character for one, as {@code lower} gives it. */
  public static String of(String text) {
    int at = 0;
    while (at < text.length()
        && text.charAt(at) < 0x80
        && Ascii.toLower(text.charAt(at)) == text.charAt(at)) {
      at++;
    }
    if (at == text.length()) {
      return text;
    }
    var folded = new StringBuilder(text.length()).append(text, 0, at);
    while (at < text.length()) {
      int code = text.codePointAt(at);
      folded.appendCodePoint(Character.toLowerCase(code));
      at += Character.charCount(code);
    }
    return folded.toString();
  }

  /** The UTF-8 bytes of a text in lower case. */
  public static byte[] bytes(BytesVector vector, int row) {
    int start = vector.offsets()[row];
    return bytes(vector.data(), start, start + vector.lengths()[row]);
  }

  /** The lower case of some UTF-8 bytes. */
  public static byte[] bytes(byte[] data, int from, int to) {
    byte[] folded = Arrays.copyOfRange(data, from, to);
    for (int i = 0; i < folded.length; i++) {
      if (folded[i] < 0) {
        var sink = new ByteSink(0);
        LetterCase.LOWER.write(data, from, to, sink);
        return sink.toByteArray();
      }
      folded[i] = lower(folded[i]);
    }
    return folded;
  }

  /** Orders two texts by the code points of their lower case. Allocates nothing for ASCII. */
  public static int compare(BytesVector a, int rowA, BytesVector b, int rowB) {
    int startA = a.offsets()[rowA];
    int startB = b.offsets()[rowB];
    int lengthA = a.lengths()[rowA];
    int lengthB = b.lengths()[rowB];
    for (int i = 0; i < Math.min(lengthA, lengthB); i++) {
      byte left = a.data()[startA + i];
      byte right = b.data()[startB + i];
      if (left < 0 || right < 0) {
        return Arrays.compareUnsigned(bytes(a, rowA), bytes(b, rowB));
      }
      int order = lower(left) - lower(right);
      if (order != 0) {
        return order;
      }
    }
    return Integer.compare(lengthA, lengthB);
  }

  private static byte lower(byte ascii) {
    return ascii >= 'A' && ascii <= 'Z' ? (byte) (ascii + ('a' - 'A')) : ascii;
  }
}
