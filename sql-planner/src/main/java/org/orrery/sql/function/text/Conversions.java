package org.orrery.sql.function.text;

import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.nio.charset.UnmappableCharacterException;
import java.util.Arrays;
import org.orrery.base.setting.ClientEncoding;
import org.orrery.data.Vector;
import org.orrery.data.text.CharacterTypes;
import org.orrery.sql.function.Bindings;
import org.orrery.sql.function.ScalarKernel;
import org.orrery.sql.function.kernel.Errors;
import org.orrery.sql.function.kernel.Kernels;

/** {@code convert} and its relatives: texts in other encodings than UTF-8. */
final class Conversions {

  /** Has no characters of its own: its bytes pass unchanged. */
  private static final ClientEncoding SQL_ASCII =
      new ClientEncoding("SQL_ASCII", StandardCharsets.ISO_8859_1);

  private Conversions() {}

  static void bind(Bindings to) {
    to.scalar(
        converting((a, row) -> ClientEncoding.UTF8, (a, row) -> named(a, 1, row, "destination ")),
        "convert_to(text,name)");
    to.scalar(
        converting((a, row) -> named(a, 1, row, "source "), (a, row) -> ClientEncoding.UTF8),
        "convert_from(bytea,name)");
    to.scalar(
        converting(
            (a, row) -> named(a, 1, row, "source "), (a, row) -> named(a, 2, row, "destination ")),
        "convert(bytea,name,name)");
    to.scalar(
        Kernels.toLong(
            (_, a, row) ->
                decoded(Kernels.bytesAt(a, 0, row), named(a, 1, row, "")).codePoints().count()),
        "length(bytea,name)");
  }

  private static ScalarKernel converting(
      Kernels.Preparation<ClientEncoding> source, Kernels.Preparation<ClientEncoding> target) {
    return Kernels.rows(
        (_, a, row, result) ->
            result.set(
                row, converted(Kernels.bytesAt(a, 0, row), source.of(a, row), target.of(a, row))));
  }

  private static ClientEncoding named(Vector[] arguments, int index, int row, String role) {
    String name = Kernels.textAt(arguments, index, row);
    ClientEncoding encoding =
        switch (ClientEncoding.plain(name)) {
          case "utf8", "unicode" -> ClientEncoding.UTF8;
          case "sqlascii" -> SQL_ASCII;
          default -> ClientEncoding.of(name);
        };
    if (encoding == null) {
      throw Errors.invalidParameter("invalid " + role + "encoding name \"" + name + "\"");
    }
    return encoding;
  }

  private static byte[] converted(byte[] bytes, ClientEncoding source, ClientEncoding target) {
    String text = decoded(bytes, source.equals(SQL_ASCII) ? target : source);
    if (source.equals(target) || source.equals(SQL_ASCII) || target.equals(SQL_ASCII)) {
      return bytes;
    }
    CharBuffer characters = CharBuffer.wrap(text);
    try {
      ByteBuffer encoded = target.charset().newEncoder().encode(characters);
      byte[] result = new byte[encoded.remaining()];
      encoded.get(result);
      return result;
    } catch (CharacterCodingException e) {
      String lacking = Character.toString(text.codePointAt(characters.position()));
      throw source.untranslatable(lacking.getBytes(source.charset()), target).causedBy(e);
    }
  }

  private static String decoded(byte[] bytes, ClientEncoding encoding) {
    if (encoding.equals(ClientEncoding.UTF8)) {
      CharacterTypes.checkUtf8(bytes, 0, bytes.length);
      return new String(bytes, StandardCharsets.UTF_8);
    }
    var source = ByteBuffer.wrap(bytes);
    try {
      String text = encoding.charset().newDecoder().decode(source).toString();
      if (text.indexOf(0) >= 0) {
        throw encoding.invalid((byte) 0);
      }
      return text;
    } catch (UnmappableCharacterException e) {
      byte[] character =
          Arrays.copyOfRange(bytes, source.position(), source.position() + e.getInputLength());
      throw encoding.untranslatable(character, ClientEncoding.UTF8).causedBy(e);
    } catch (CharacterCodingException e) {
      throw encoding.invalid(bytes[source.position()]).causedBy(e);
    }
  }
}
