package org.orrery.pgwire.codec;

import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.base.limit.HeapGuard;
import org.orrery.base.setting.ClientEncoding;
import org.orrery.data.ByteArrays;
import org.orrery.data.ClientText;
import org.orrery.data.form.Ascii;

/** Reads the fields of one message's body; every read is checked against its end. */
final class BodyReader {

  private final byte[] body;
  private final @Nullable ClientText charset;
  private int at;

  BodyReader(byte[] body) {
    this(body, null);
  }

  /** Reads a body whose texts are in the client's encoding; null means UTF-8. */
  BodyReader(byte[] body, @Nullable ClientText charset) {
    this.body = body;
    this.charset = charset;
  }

  static OrreryException violation(String message) {
    return OrreryException.of(SqlState.PROTOCOL_VIOLATION, "%s", message);
  }

  int remaining() {
    return body.length - at;
  }

  /** Throws unless {@code count} more bytes are there. */
  void require(long count) {
    if (count < 0 || count > remaining()) {
      throw violation("insufficient data left in message");
    }
  }

  int readByte() {
    require(1);
    return body[at++] & 0xff;
  }

  int readUnsignedShort() {
    require(2);
    int value = (body[at] & 0xff) << 8 | (body[at + 1] & 0xff);
    at += 2;
    return value;
  }

  int readInt() {
    require(4);
    int value = Ascii.readInt(body, at);
    at += 4;
    return value;
  }

  byte[] readBytes(int count) {
    require(count);
    byte[] bytes = ByteArrays.copy(body, at, count);
    at += count;
    return bytes;
  }

  /** A string up to its NUL. */
  String readString() {
    int end = at;
    while (end < body.length && body[end] != 0) {
      end++;
    }
    if (end == body.length) {
      throw violation("invalid string in message");
    }
    String text =
        charset == null ? decodeUtf8(body, at, end - at) : charset.decode(body, at, end - at);
    at = end + 1;
    return text;
  }

  /** Counts the rest as read. */
  void skipAll() {
    at = body.length;
  }

  /** Throws when bytes are left over. */
  void finish() {
    if (at != body.length) {
      throw violation("invalid message format");
    }
  }

  private static String decodeUtf8(byte[] bytes, int offset, int length) {
    if (length == 0) {
      return "";
    }
    String text =
        HeapGuard.allocate(
            2L * length, () -> new String(bytes, offset, length, StandardCharsets.UTF_8));
    // U+FFFD is what bad bytes became, or what the client wrote: only then the slow way tells.
    if (text.indexOf('\uFFFD') < 0) {
      return text;
    }
    var source = ByteBuffer.wrap(bytes, offset, length);
    try {
      return StandardCharsets.UTF_8.newDecoder().decode(source).toString();
    } catch (CharacterCodingException e) {
      throw ClientEncoding.invalidUtf8(bytes, source.position(), offset + length).causedBy(e);
    }
  }
}
