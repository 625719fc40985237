package org.orrery.sql.pgcatalog.function;

import static org.orrery.sql.function.kernel.Kernels.intAt;
import static org.orrery.sql.function.kernel.Kernels.textAt;

import java.util.List;
import java.util.Locale;
import org.orrery.sql.pgcatalog.Contributions;

/** Names of character encodings, by PostgreSQL's numbers. */
public final class EncodingNames {

  /** The number of the encoding that stands for any bytes. */
  public static final int SQL_ASCII = 0;

  private static final List<String> NAMES =
      List.of(
          "SQL_ASCII",
          "EUC_JP",
          "EUC_CN",
          "EUC_KR",
          "EUC_TW",
          "EUC_JIS_2004",
          "UTF8",
          "MULE_INTERNAL",
          "LATIN1",
          "LATIN2",
          "LATIN3",
          "LATIN4",
          "LATIN5",
          "LATIN6",
          "LATIN7",
          "LATIN8",
          "LATIN9",
          "LATIN10",
          "WIN1256",
          "WIN1258",
          "WIN866",
          "WIN874",
          "KOI8R",
          "WIN1251",
          "WIN1252",
          "ISO_8859_5",
          "ISO_8859_6",
          "ISO_8859_7",
          "ISO_8859_8",
          "WIN1250",
          "WIN1253",
          "WIN1254",
          "WIN1255",
          "WIN1257",
          "KOI8U",
          "SJIS",
          "BIG5",
          "GBK",
          "UHC",
          "GB18030",
          "JOHAB",
          "SHIFT_JIS_2004");

  private EncodingNames() {}

  static void addTo(Contributions to) {
    to.text("pg_encoding_to_char(int4)", (_, a, row) -> name(intAt(a, 0, row)));
    to.count("pg_char_to_encoding(name)", (_, a, row) -> (long) number(textAt(a, 0, row)));
    to.count(
        "pg_encoding_max_length(int4)",
        (_, a, row) -> {
          int number = intAt(a, 0, row);
          return number >= 0 && number < NAMES.size() ? characterBytes(NAMES.get(number)) : null;
        });
  }

  private static long characterBytes(String name) {
    return switch (name) {
      case "EUC_TW", "UTF8", "MULE_INTERNAL", "GB18030" -> 4;
      case "EUC_JP", "EUC_CN", "EUC_KR", "EUC_JIS_2004", "JOHAB" -> 3;
      case "SJIS", "BIG5", "GBK", "UHC", "SHIFT_JIS_2004" -> 2;
      default -> 1;
    };
  }

  /** The name of a number; empty when there is no such encoding. */
  public static String name(int number) {
    return number >= 0 && number < NAMES.size() ? NAMES.get(number) : "";
  }

  /** The number of a name, or -1. Letters and digits count, their case does not. */
  public static int number(String name) {
    String key = key(name);
    if (key.equals("unicode")) {
      return NAMES.indexOf("UTF8");
    }
    for (int i = 0; i < NAMES.size(); i++) {
      if (key(NAMES.get(i)).equals(key)) {
        return i;
      }
    }
    return -1;
  }

  private static String key(String name) {
    return name.toLowerCase(Locale.ROOT).replaceAll("[^a-z0-9]", "");
  }
}
