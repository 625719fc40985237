package org.orrery.sql.function.text;

import static org.orrery.sql.function.kernel.Kernels.textAt;

import java.text.Normalizer;
import java.util.Locale;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.base.limit.HeapGuard;
import org.orrery.sql.function.Bindings;
import org.orrery.sql.function.kernel.Errors;
import org.orrery.sql.function.kernel.Kernels;

/** Normal forms and escapes of Unicode. */
public final class UnicodeFunctions {

  private UnicodeFunctions() {}

  public static void bind(Bindings to) {
    to.scalar(
        Kernels.toText((_, a, row) -> normalized(textAt(a, 0, row), form(textAt(a, 1, row)))),
        "normalize(text,text)");
    to.scalar(
        Kernels.test(
            (_, a, row) -> Normalizer.isNormalized(textAt(a, 0, row), form(textAt(a, 1, row)))),
        "is_normalized(text,text)");
    to.scalar(Kernels.toText((_, a, row) -> unescaped(textAt(a, 0, row))), "unistr(text)");
    to.scalar(
        Kernels.toText(
            (_, _, _) -> {
              throw OrreryException.notSupported(
                  "encoding conversion from UTF8 to ASCII not supported");
            }),
        "to_ascii(text)");
  }

  private static Normalizer.Form form(String name) {
    return switch (name.toUpperCase(Locale.ROOT)) {
      case "NFC" -> Normalizer.Form.NFC;
      case "NFD" -> Normalizer.Form.NFD;
      case "NFKC" -> Normalizer.Form.NFKC;
      case "NFKD" -> Normalizer.Form.NFKD;
      default -> throw Errors.invalidParameter("invalid normalization form: " + name);
    };
  }

  /** Replaces {@code \XXXX}, {@code \+XXXXXX}, {@code \\uXXXX} and {@code \UXXXXXXXX}. */
  private static String unescaped(String text) {
    var result = new StringBuilder(text.length());
    char high = 0;
    int at = 0;
    while (at < text.length()) {
      char c = text.charAt(at);
      boolean isEscape = c == '\\' && !text.startsWith("\\\\", at);
      if (high != 0 && !isEscape) {
        throw invalidPair();
      }
      if (!isEscape) {
        result.append(c);
        at += c == '\\' ? 2 : 1;
        continue;
      }
      char kind = at + 1 < text.length() ? text.charAt(at + 1) : 0;
      int skipped = kind == '+' || kind == 'u' || kind == 'U' ? 2 : 1;
      int digits = kind == '+' ? 6 : kind == 'U' ? 8 : 4;
      int codePoint = hexadecimal(text, at + skipped, digits);
      at += skipped + digits;
      if (high != 0) {
        if (codePoint < 0xdc00 || codePoint > 0xdfff) {
          throw invalidPair();
        }
        result.append(high).append((char) codePoint);
        high = 0;
      } else if (codePoint >= 0xd800 && codePoint < 0xdc00) {
        high = (char) codePoint;
      } else if (codePoint >= 0xdc00 && codePoint < 0xe000) {
        throw invalidPair();
      } else {
        result.appendCodePoint(codePoint);
      }
    }
    if (high != 0) {
      throw invalidPair();
    }
    return result.toString();
  }

  private static int hexadecimal(String text, int from, int digits) {
    int value = 0;
    for (int i = from; i < from + digits; i++) {
      int digit =
          i < text.length() && text.charAt(i) < 0x80 ? Character.digit(text.charAt(i), 16) : -1;
      if (digit < 0) {
        throw OrreryException.of(SqlState.SYNTAX_ERROR, "invalid Unicode escape")
            .withHint("Unicode escapes must be \\XXXX, \\+XXXXXX, \\uXXXX, or \\UXXXXXXXX.");
      }
      value = value << 4 | digit;
    }
    if (value <= 0 || value > Character.MAX_CODE_POINT) {
      throw Errors.invalidParameter(
          "invalid Unicode code point: " + String.format(Locale.ROOT, "%04X", value));
    }
    return value;
  }

  private static OrreryException invalidPair() {
    return OrreryException.of(SqlState.SYNTAX_ERROR, "invalid Unicode surrogate pair");
  }

  private static String normalized(String text, Normalizer.Form form) {
    if (form == Normalizer.Form.NFKD || form == Normalizer.Form.NFKC) {
      // These forms write out a ligature as up to 18 characters.
      HeapGuard.requireObjects(text.length());
    }
    return Normalizer.normalize(text, form);
  }
}
