package org.orrery.data;

import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.CharsetDecoder;
import java.nio.charset.CoderResult;
import java.nio.charset.StandardCharsets;
import org.orrery.base.error.OrreryException;
import org.orrery.base.setting.ClientEncoding;

/**
 * Converts between UTF-8 and another encoding that a client has asked for. All of them have ASCII's
 * characters at their places. Immutable.
 *
 * @param encoding the client's
 */
public record ClientText(ClientEncoding encoding) {

  /** Text from the client, in UTF-8. */
  public byte[] fromClient(byte[] text) {
    return isAscii(text, 0, text.length)
        ? text
        : decode(text, 0, text.length).getBytes(StandardCharsets.UTF_8);
  }

  /**
   * Text from the client.
   *
   * @throws OrreryException {@code 22021}
   */
  public String decode(byte[] text, int offset, int length) {
    ByteBuffer source = ByteBuffer.wrap(text, offset, length);
    try {
      return encoding.charset().newDecoder().decode(source).toString();
    } catch (CharacterCodingException e) {
      throw invalid(source).causedBy(e);
    }
  }

  private OrreryException invalid(ByteBuffer source) {
    return encoding.invalid(source.hasRemaining() ? source.get() : 0);
  }

  /** Pieces of text, cut anywhere, as UTF-8. One thread. */
  public interface Pieces {
    /** The next piece, without the beginning of a character that it ends with. */
    byte[] next(byte[] piece);

    /** The text has ended; throws {@code 22021} if it has done so within a character. */
    void end();
  }

  /** A converter of a text that comes in pieces. */
  public Pieces pieces() {
    CharsetDecoder decoder = encoding.charset().newDecoder();
    return new Pieces() {
      private byte[] rest = new byte[0];

      @Override
      public void end() {
        if (rest.length > 0) {
          throw invalid(ByteBuffer.wrap(rest));
        }
      }

      @Override
      public byte[] next(byte[] piece) {
        if (rest.length == 0 && isAscii(piece, 0, piece.length)) {
          return piece;
        }
        ByteBuffer source = ByteBuffer.allocate(rest.length + piece.length);
        source.put(rest).put(piece).flip();
        CharBuffer text = CharBuffer.allocate(source.remaining() + 1);
        CoderResult result = decoder.decode(source, text, false);
        if (result.isError()) {
          throw invalid(source);
        }
        rest = new byte[source.remaining()];
        source.get(rest);
        return text.flip().toString().getBytes(StandardCharsets.UTF_8);
      }
    };
  }

  /**
   * Converts the UTF-8 text at the end of a sink, from {@code start} on.
   *
   * @throws OrreryException {@code 22P05} for a character that the client's encoding lacks
   */
  public void toClient(ByteSink sink, int start) {
    int length = sink.length() - start;
    if (isAscii(sink.array(), start, length)) {
      return;
    }
    byte[] converted = toClient(sink.array(), start, length);
    sink.truncate(start);
    sink.writeBytes(converted, 0, converted.length);
  }

  /** UTF-8 text for the client; throws as {@link #toClient(ByteSink, int)}. */
  public byte[] toClient(byte[] utf8, int offset, int length) {
    CharBuffer text = CharBuffer.wrap(new String(utf8, offset, length, StandardCharsets.UTF_8));
    try {
      ByteBuffer converted = encoding.charset().newEncoder().encode(text);
      byte[] bytes = new byte[converted.remaining()];
      converted.get(bytes);
      return bytes;
    } catch (CharacterCodingException e) {
      throw ClientEncoding.UTF8
          .untranslatable(
              Character.toString(Character.codePointAt(text, 0)).getBytes(StandardCharsets.UTF_8),
              encoding)
          .causedBy(e);
    }
  }

  private static boolean isAscii(byte[] bytes, int offset, int length) {
    for (int i = offset; i < offset + length; i++) {
      if (bytes[i] < 0) {
        return false;
      }
    }
    return true;
  }
}
