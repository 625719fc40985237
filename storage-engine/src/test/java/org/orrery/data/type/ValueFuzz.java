package org.orrery.data.type;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.regex.Pattern;
import org.orrery.base.fuzz.Fuzzer;
import org.orrery.data.ByteSink;
import org.orrery.data.Vector;
import org.orrery.data.form.FormatSettings;

/**
 * Reads bytes as a value; the first says of which type, the second in which form. What is read must
 * come back from its own text and binary forms.
 */
public final class ValueFuzz {

  static final List<SqlType> TYPES =
      BuiltinTypes.all().stream().filter(type -> type.variety() != SqlType.Variety.PSEUDO).toList();

  /** Types whose binary form begins with its version. */
  private static final Set<SqlType> VERSIONED = Set.of(BuiltinTypes.JSONB, BuiltinTypes.JSONPATH);

  /** Of 16 hours or more. */
  private static final Pattern FAR_OFFSET = Pattern.compile("[+-](1[6-9]|[2-9]\\d|\\d{3})");

  private ValueFuzz() {}

  public static void fuzzerTestOneInput(byte[] input) throws Exception {
    if (input.length < 2) {
      return;
    }
    SqlType type = TYPES.get((input[0] & 0xff) % TYPES.size());
    byte[] bytes = Arrays.copyOfRange(input, 2, input.length);
    boolean isText = (input[1] & 1) == 0;
    if (isText
        ? !isText(bytes)
        : VERSIONED.contains(type) && (bytes.length == 0 || bytes[0] != 1)) {
      // As PostgreSQL's, the error of another version is an internal one.
      return;
    }
    Vector value = Vector.allocate(type.kind(), 1);
    var isRead = new AtomicBoolean();
    Fuzzer.attempt(
        () -> {
          if (isText) {
            parse(type, bytes, value);
          } else {
            type.codec().parseBinary(bytes, 0, bytes.length, -1, value, 0);
          }
          isRead.set(true);
        });
    if (!isRead.get() || isLossy(type, new String(text(type, value), UTF_8))) {
      return;
    }
    if (isText) {
      checkForms(type, value);
    } else {
      // A binary form can hold what no text may, such as a role that does not exist.
      Fuzzer.attempt(() -> checkForms(type, value));
    }
  }

  /** Texts that PostgreSQL writes too, and does not read as they were. */
  private static boolean isLossy(SqlType type, String text) {
    SqlType scalar = Objects.requireNonNullElse(type.element(), type);
    return scalar == BuiltinTypes.TIMETZ
        ? FAR_OFFSET.matcher(text).find()
        : scalar == BuiltinTypes.XML && text.contains("\n");
  }

  private static void checkForms(SqlType type, Vector value) {
    byte[] text = text(type, value);
    Vector again = Vector.allocate(type.kind(), 1);
    parse(type, text, again);
    checkSame(type, text, again, "text");
    var binary = new ByteSink(16);
    type.codec().formatBinary(value, 0, binary);
    type.codec().parseBinary(binary.array(), 0, binary.length(), -1, again, 0);
    checkSame(type, text, again, "binary form");
  }

  private static void checkSame(SqlType type, byte[] text, Vector again, String form) {
    if (!Arrays.equals(text, text(type, again))) {
      String before = new String(text, UTF_8);
      String after = new String(text(type, again), UTF_8);
      throw new IllegalStateException(
          "%s %s became %s in its %s".formatted(type.name(), before, after, form));
    }
  }

  private static void parse(SqlType type, byte[] text, Vector target) {
    type.codec().parseText(text, 0, text.length, -1, FormatSettings.DEFAULT, target, 0);
  }

  private static byte[] text(SqlType type, Vector value) {
    var sink = new ByteSink(16);
    type.codec().formatText(value, 0, FormatSettings.DEFAULT, sink);
    return Arrays.copyOf(sink.array(), sink.length());
  }

  /** The server lets no other text reach a type. */
  private static boolean isText(byte[] bytes) {
    try {
      return UTF_8.newDecoder().decode(ByteBuffer.wrap(bytes)).chars().noneMatch(c -> c == 0);
    } catch (CharacterCodingException e) {
      return false;
    }
  }
}
