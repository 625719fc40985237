package org.orrery.sql.contrib;

import static org.orrery.data.type.BuiltinTypes.INT4;
import static org.orrery.data.type.BuiltinTypes.TEXT;
import static org.orrery.sql.function.FunctionList.required;
import static org.orrery.sql.function.kernel.Kernels.intAt;
import static org.orrery.sql.function.kernel.Kernels.textAt;

import java.util.ArrayList;
import java.util.List;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.data.Vector;
import org.orrery.data.form.Ascii;
import org.orrery.data.type.SqlType;
import org.orrery.sql.function.FunctionDef.Volatility;
import org.orrery.sql.function.FunctionList;
import org.orrery.sql.function.kernel.Kernels;
import org.orrery.sql.function.text.EditDistance;

/** {@code fuzzystrmatch}: how far words are from each other, and how they sound. */
final class FuzzyStrMatch {

  private static final int CHARACTERS_MAX = 255;
  private static final int SOUNDEX_LENGTH = 4;

  /** A digit for each letter from A to Z. */
  private static final String SOUNDS = "01230120022455012623010202";

  private FuzzyStrMatch() {}

  static void declare(FunctionList list) {
    distance(list, false, false);
    distance(list, true, false);
    distance(list, false, true);
    distance(list, true, true);
    for (String name : List.of("soundex", "text_soundex")) {
      list.strict(
          name,
          List.of(required("", TEXT)),
          TEXT,
          Volatility.IMMUTABLE,
          Kernels.toText((_, a, row) -> soundex(textAt(a, 0, row))));
    }
    list.strict(
        "difference",
        List.of(required("", TEXT), required("", TEXT)),
        INT4,
        Volatility.IMMUTABLE,
        Kernels.toLong((_, a, row) -> alike(textAt(a, 0, row), textAt(a, 1, row))));
    list.pure(
        "metaphone",
        TEXT,
        Kernels.toText((_, a, row) -> Metaphone.of(Kernels.bytesAt(a, 0, row), intAt(a, 1, row))),
        TEXT,
        INT4);
    list.pure(
        "dmetaphone",
        TEXT,
        Kernels.toText((_, a, row) -> DoubleMetaphone.of(Kernels.bytesAt(a, 0, row), false)),
        TEXT);
    list.pure(
        "dmetaphone_alt",
        TEXT,
        Kernels.toText((_, a, row) -> DoubleMetaphone.of(Kernels.bytesAt(a, 0, row), true)),
        TEXT);
  }

  private static void distance(FunctionList list, boolean hasCosts, boolean hasLimit) {
    int numbers = (hasCosts ? 3 : 0) + (hasLimit ? 1 : 0);
    var types = new ArrayList<SqlType>(List.of(TEXT, TEXT));
    for (int i = 0; i < numbers; i++) {
      types.add(INT4);
    }
    list.strict(
        hasLimit ? "levenshtein_less_equal" : "levenshtein",
        types.stream().map(type -> required("", type)).toList(),
        INT4,
        Volatility.IMMUTABLE,
        Kernels.toLong(
            (_, a, row) -> {
              int distance = distance(a, row, hasCosts);
              boolean isLimited =
                  hasLimit && !textAt(a, 0, row).isEmpty() && !textAt(a, 1, row).isEmpty();
              int limit = isLimited ? intAt(a, numbers + 1, row) : -1;
              return limit >= 0 && distance > limit ? limit + 1 : distance;
            }));
  }

  private static int distance(Vector[] a, int row, boolean hasCosts) {
    int insertion = hasCosts ? intAt(a, 2, row) : 1;
    int deletion = hasCosts ? intAt(a, 3, row) : 1;
    int substitution = hasCosts ? intAt(a, 4, row) : 1;
    int[] from = characters(textAt(a, 0, row));
    int[] to = characters(textAt(a, 1, row));
    return EditDistance.of(from, to, insertion, deletion, substitution);
  }

  private static int[] characters(String text) {
    int[] characters = text.codePoints().toArray();
    if (characters.length > CHARACTERS_MAX) {
      throw OrreryException.of(
          SqlState.INVALID_PARAMETER_VALUE,
          "levenshtein argument exceeds maximum length of %d characters",
          CHARACTERS_MAX);
    }
    return characters;
  }

  private static char sound(char c) {
    return Ascii.isLetter(c) ? SOUNDS.charAt((c & ~0x20) - 'A') : c;
  }

  private static String soundex(String text) {
    int at = 0;
    while (at < text.length() && !Ascii.isLetter(text.charAt(at))) {
      at++;
    }
    if (at == text.length()) {
      return "";
    }
    var code = new StringBuilder().append((char) (text.charAt(at) & ~0x20));
    for (int i = at + 1; i < text.length() && code.length() < SOUNDEX_LENGTH; i++) {
      char sound = sound(text.charAt(i));
      if (Ascii.isLetter(text.charAt(i)) && sound != sound(text.charAt(i - 1)) && sound != '0') {
        code.append(sound);
      }
    }
    return code.append("0".repeat(SOUNDEX_LENGTH - code.length())).toString();
  }

  private static int alike(String a, String b) {
    String one = soundex(a);
    String other = soundex(b);
    int count = 0;
    for (int i = 0; i < SOUNDEX_LENGTH; i++) {
      boolean isSame =
          (i < one.length() && i < other.length())
              ? one.charAt(i) == other.charAt(i)
              : one.length() == other.length();
      count += isSame ? 1 : 0;
    }
    return count;
  }
}
