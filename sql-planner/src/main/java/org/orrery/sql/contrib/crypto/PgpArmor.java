package org.orrery.sql.contrib.crypto;

import java.util.Base64;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.base.limit.HeapGuard;

/** Bytes as the text of an OpenPGP message (RFC 4880, section 6). */
final class PgpArmor {

  private static final int LINE_LENGTH = 76;

  private PgpArmor() {}

  /** The text of some bytes, with a header for each key. */
  static String write(byte[] data, List<@Nullable String> keys, List<@Nullable String> values) {
    if (keys.size() != values.size()) {
      throw OrreryException.of(SqlState.ARRAY_SUBSCRIPT_ERROR, "mismatched array dimensions");
    }
    var headers = new StringBuilder();
    for (int i = 0; i < keys.size(); i++) {
      headers.append(checked(keys.get(i), "key")).append(": ");
      headers.append(checked(values.get(i), "value")).append('\n');
    }
    // The lines, their string, and the whole message; each is a third longer than the data.
    HeapGuard.require(4L * data.length);
    String lines = Base64.getMimeEncoder(LINE_LENGTH, new byte[] {'\n'}).encodeToString(data);
    return "-----BEGIN PGP MESSAGE-----\n"
        + headers
        + "\n"
        + (lines.isEmpty() ? "" : lines + "\n")
        + checksum(data)
        + "\n-----END PGP MESSAGE-----\n";
  }

  private static String checked(@Nullable String text, String part) {
    if (text == null) {
      throw OrreryException.of(
          SqlState.NULL_VALUE_NOT_ALLOWED, "null value not allowed for header %s", part);
    } else if (text.chars().anyMatch(c -> c > Byte.MAX_VALUE)) {
      throw forbidden(part, "non-ASCII characters");
    } else if (part.equals("key") && text.contains(": ")) {
      throw forbidden(part, "\": \"");
    } else if (text.contains("\n")) {
      throw forbidden(part, "newlines");
    }
    return text;
  }

  private static OrreryException forbidden(String part, String what) {
    return OrreryException.of(
        SqlState.INVALID_PARAMETER_VALUE, "header %s must not contain %s", part, what);
  }

  /** The key and the value of each header. */
  static List<String[]> headers(String text) {
    List<String> lines = text.lines().dropWhile(line -> !line.startsWith("-----BEGIN")).toList();
    List<String[]> headers =
        lines.stream()
            .skip(1)
            .takeWhile(line -> !line.isEmpty())
            .map(line -> line.split(": ", 2))
            .toList();
    if (lines.stream().noneMatch(line -> line.startsWith("-----END"))
        || headers.stream().anyMatch(header -> header.length < 2)) {
      throw corrupt();
    }
    return headers;
  }

  static byte[] read(String text) {
    List<String> lines =
        text.lines()
            .dropWhile(line -> !line.startsWith("-----BEGIN"))
            .dropWhile(line -> !line.isEmpty())
            .toList();
    List<String> body = lines.stream().takeWhile(line -> !line.startsWith("-----END")).toList();
    if (body.size() == lines.size()) {
      throw corrupt();
    }
    byte[] data;
    try {
      String letters = String.join("", body.subList(0, body.size() - 1));
      data = Base64.getDecoder().decode(letters.replace(" ", "").replace("\t", ""));
    } catch (IllegalArgumentException e) {
      throw corrupt().causedBy(e);
    }
    if (!body.getLast().strip().equals(checksum(data))) {
      throw corrupt();
    }
    return data;
  }

  private static OrreryException corrupt() {
    return PgpMessages.failure("Corrupt ascii-armor");
  }

  /** The line with the CRC-24. */
  private static String checksum(byte[] data) {
    int crc = 0xB704CE;
    for (byte each : data) {
      crc ^= (each & 0xFF) << 16;
      for (int i = 0; i < Byte.SIZE; i++) {
        crc = (crc << 1) ^ ((crc & 0x800000) == 0 ? 0 : 0x1864CFB);
      }
    }
    return "="
        + Base64.getEncoder()
            .encodeToString(new byte[] {(byte) (crc >> 16), (byte) (crc >> 8), (byte) crc});
  }
}
