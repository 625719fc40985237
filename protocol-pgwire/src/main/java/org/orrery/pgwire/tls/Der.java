package org.orrery.pgwire.tls;

import java.io.ByteArrayOutputStream;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.time.OffsetDateTime;
import java.time.format.DateTimeFormatter;
import java.util.Arrays;
import java.util.Locale;

/**
 * Values of ASN.1 in DER, as far as certificates and keys need them.
 *
 * @see <a href="https://www.itu.int/rec/T-REC-X.690">X.690</a>
 */
final class Der {

  static final int BIT_STRING = 0x03;
  static final int OCTET_STRING = 0x04;
  static final int SEQUENCE = 0x30;
  static final int SET = 0x31;

  private static final int BOOLEAN = 0x01;
  private static final int INTEGER = 0x02;
  private static final int OBJECT_IDENTIFIER = 0x06;
  private static final int UTF8_STRING = 0x0c;
  private static final int UTC_TIME = 0x17;
  private static final int GENERALIZED_TIME = 0x18;

  /** The first year that two digits do not tell from the century before. */
  private static final int GENERALIZED_YEAR = 2050;

  private Der() {}

  /** A value of any tag, its content joined from parts. */
  static byte[] value(int tag, byte[]... parts) {
    var content = new ByteArrayOutputStream();
    for (byte[] part : parts) {
      content.writeBytes(part);
    }
    int length = content.size();
    var out = new ByteArrayOutputStream();
    out.write(tag);
    if (length < 0x80) {
      out.write(length);
    } else {
      byte[] digits = unsigned(length);
      out.write(0x80 | digits.length);
      out.writeBytes(digits);
    }
    out.writeBytes(content.toByteArray());
    return out.toByteArray();
  }

  private static byte[] unsigned(int number) {
    byte[] digits = BigInteger.valueOf(number).toByteArray();
    return digits[0] == 0 ? Arrays.copyOfRange(digits, 1, digits.length) : digits;
  }

  /** The first value of a well-formed sequence. */
  static byte[] firstOf(byte[] sequence) {
    int start = contentAt(sequence, 0);
    return Arrays.copyOfRange(sequence, start, end(sequence, start));
  }

  /** A well-formed value without its tag and length. */
  static byte[] contentOf(byte[] value) {
    return Arrays.copyOfRange(value, contentAt(value, 0), end(value, 0));
  }

  private static int contentAt(byte[] data, int at) {
    int length = data[at + 1] & 0xff;
    return at + 2 + (length < 0x80 ? 0 : length & 0x7f);
  }

  private static int end(byte[] data, int at) {
    int content = contentAt(data, at);
    int length = data[at + 1] & 0xff;
    if (length >= 0x80) {
      length = new BigInteger(1, data, at + 2, content - at - 2).intValueExact();
    }
    return content + length;
  }

  static byte[] sequence(byte[]... parts) {
    return value(SEQUENCE, parts);
  }

  /** A tag that the context gives a meaning. */
  static byte[] explicit(int number, byte[] content) {
    return value(0xa0 | number, content);
  }

  /** The boolean true. */
  static byte[] yes() {
    return value(BOOLEAN, new byte[] {-1});
  }

  static byte[] integer(BigInteger number) {
    return value(INTEGER, number.toByteArray());
  }

  static byte[] text(String text) {
    return value(UTF8_STRING, text.getBytes(StandardCharsets.UTF_8));
  }

  /** Whole bytes of bits. */
  static byte[] bits(byte[] bytes) {
    return value(BIT_STRING, new byte[1], bytes);
  }

  /** An object identifier of parts below 128 after the first two, or of two digits of base 128. */
  static byte[] identifier(int... parts) {
    var content = new ByteArrayOutputStream();
    content.write(parts[0] * 40 + parts[1]);
    for (int i = 2; i < parts.length; i++) {
      if (parts[i] >= 1 << 7) {
        content.write(0x80 | parts[i] >>> 7);
      }
      content.write(parts[i] & 0x7f);
    }
    return value(OBJECT_IDENTIFIER, content.toByteArray());
  }

  static byte[] time(OffsetDateTime time) {
    boolean isShort = time.getYear() < GENERALIZED_YEAR;
    var format =
        DateTimeFormatter.ofPattern(isShort ? "yyMMddHHmmss'Z'" : "yyyyMMddHHmmss'Z'", Locale.ROOT);
    byte[] digits = time.format(format).getBytes(StandardCharsets.US_ASCII);
    return value(isShort ? UTC_TIME : GENERALIZED_TIME, digits);
  }
}
