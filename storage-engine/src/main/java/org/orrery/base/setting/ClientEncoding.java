package org.orrery.base.setting;

import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;

/**
 * An encoding other than UTF-8 that clients may speak; the server converts what they send and get.
 *
 * @param name PostgreSQL's name for it, as {@code client_encoding} shows it
 * @param charset what it is
 */
public record ClientEncoding(String name, Charset charset) {

  /** The encoding of the server. */
  public static final ClientEncoding UTF8 = new ClientEncoding("UTF8", StandardCharsets.UTF_8);

  private static final HexFormat SHOWN = HexFormat.ofDelimiter(" ").withPrefix("0x");

  /** By PostgreSQL's names in lower case, letters and digits only. */
  private static final Map<String, String> CHARSETS =
      Map.ofEntries(
          Map.entry("abc", "WIN1258 windows-1258"),
          Map.entry("alt", "WIN866 IBM866"),
          Map.entry("big5", "BIG5 Big5"),
          Map.entry("euccn", "EUC_CN GB2312"),
          Map.entry("eucjp", "EUC_JP EUC-JP"),
          Map.entry("euckr", "EUC_KR EUC-KR"),
          Map.entry("euctw", "EUC_TW x-EUC-TW"),
          Map.entry("gb18030", "GB18030 GB18030"),
          Map.entry("gbk", "GBK GBK"),
          Map.entry("iso88591", "LATIN1 ISO-8859-1"),
          Map.entry("iso88595", "ISO_8859_5 ISO-8859-5"),
          Map.entry("iso88596", "ISO_8859_6 ISO-8859-6"),
          Map.entry("iso88597", "ISO_8859_7 ISO-8859-7"),
          Map.entry("iso88598", "ISO_8859_8 ISO-8859-8"),
          Map.entry("iso88592", "LATIN2 ISO-8859-2"),
          Map.entry("iso88593", "LATIN3 ISO-8859-3"),
          Map.entry("iso88594", "LATIN4 ISO-8859-4"),
          Map.entry("iso88599", "LATIN5 ISO-8859-9"),
          Map.entry("iso885913", "LATIN7 ISO-8859-13"),
          Map.entry("iso885915", "LATIN9 ISO-8859-15"),
          Map.entry("iso885916", "LATIN10 ISO-8859-16"),
          Map.entry("johab", "JOHAB x-Johab"),
          Map.entry("koi8", "KOI8R KOI8-R"),
          Map.entry("koi8r", "KOI8R KOI8-R"),
          Map.entry("koi8u", "KOI8U KOI8-U"),
          Map.entry("latin1", "LATIN1 ISO-8859-1"),
          Map.entry("latin2", "LATIN2 ISO-8859-2"),
          Map.entry("latin3", "LATIN3 ISO-8859-3"),
          Map.entry("latin4", "LATIN4 ISO-8859-4"),
          Map.entry("latin5", "LATIN5 ISO-8859-9"),
          Map.entry("latin7", "LATIN7 ISO-8859-13"),
          Map.entry("latin9", "LATIN9 ISO-8859-15"),
          Map.entry("latin10", "LATIN10 ISO-8859-16"),
          Map.entry("mskanji", "SJIS windows-31j"),
          Map.entry("shiftjis", "SJIS windows-31j"),
          Map.entry("shiftjis2004", "SHIFT_JIS_2004 x-SJIS_0213"),
          Map.entry("sjis", "SJIS windows-31j"),
          Map.entry("tcvn", "WIN1258 windows-1258"),
          Map.entry("tcvn5712", "WIN1258 windows-1258"),
          Map.entry("uhc", "UHC x-windows-949"),
          Map.entry("vscii", "WIN1258 windows-1258"),
          Map.entry("win", "WIN1251 windows-1251"),
          Map.entry("win1250", "WIN1250 windows-1250"),
          Map.entry("win1251", "WIN1251 windows-1251"),
          Map.entry("win1252", "WIN1252 windows-1252"),
          Map.entry("win1253", "WIN1253 windows-1253"),
          Map.entry("win1254", "WIN1254 windows-1254"),
          Map.entry("win1255", "WIN1255 windows-1255"),
          Map.entry("win1256", "WIN1256 windows-1256"),
          Map.entry("win1257", "WIN1257 windows-1257"),
          Map.entry("win1258", "WIN1258 windows-1258"),
          Map.entry("win866", "WIN866 IBM866"),
          Map.entry("win874", "WIN874 x-windows-874"),
          Map.entry("win932", "SJIS windows-31j"),
          Map.entry("win936", "GBK GBK"),
          Map.entry("win949", "UHC x-windows-949"),
          Map.entry("win950", "BIG5 Big5"));

  /** The encoding of a name in any spelling; null for UTF-8 and for what cannot be converted. */
  public static @Nullable ClientEncoding of(String name) {
    String plain = plain(name);
    String found =
        CHARSETS.get(
            plain.startsWith("windows") ? "win" + plain.substring("windows".length()) : plain);
    if (found == null) {
      return null;
    }
    int blank = found.indexOf(' ');
    String charset = found.substring(blank + 1);
    return Charset.isSupported(charset)
        ? new ClientEncoding(found.substring(0, blank), Charset.forName(charset))
        : null;
  }

  /** What counts of an encoding's name: its letters, in lower case, and its digits. */
  public static String plain(String name) {
    var plain = new StringBuilder(name.length());
    for (int i = 0; i < name.length(); i++) {
      char c = Character.toLowerCase(name.charAt(i));
      if ((c >= 'a' && c <= 'z') || (c >= '0' && c <= '9')) {
        plain.append(c);
      }
    }
    return plain.toString();
  }

  /** The error for bytes that are no character of this encoding. */
  public OrreryException invalid(byte... bytes) {
    return OrreryException.of(
        SqlState.CHARACTER_NOT_IN_REPERTOIRE,
        "invalid byte sequence for encoding \"%s\": %s",
        name,
        SHOWN.formatHex(bytes));
  }

  /**
   * The error for text that is no UTF-8 at a place. It shows the bytes that the first announces.
   */
  public static OrreryException invalidUtf8(byte[] text, int at, int end) {
    int first = text[at] & 0xff;
    int size = first < 0xc0 ? 1 : first < 0xe0 ? 2 : first < 0xf0 ? 3 : first < 0xf8 ? 4 : 1;
    return UTF8.invalid(Arrays.copyOfRange(text, at, Math.min(end, at + size)));
  }

  /** The error for a character of this encoding that another encoding lacks. */
  public OrreryException untranslatable(byte[] character, ClientEncoding target) {
    return OrreryException.of(
        SqlState.UNTRANSLATABLE_CHARACTER,
        "character with byte sequence %s in encoding \"%s\" has no equivalent in encoding \"%s\"",
        SHOWN.formatHex(character),
        name,
        target.name);
  }
}
