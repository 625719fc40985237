package org.orrery.data.type;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicReference;
import java.util.regex.Pattern;
import org.orrery.base.error.OrreryException;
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

  private static final Pattern OTHER_VERSION = Pattern.compile("unsupported json\\w+ version");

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
    if (isText && !isText(bytes)) {
      return;
    }
    var taken = new AtomicReference<Vector>();
    try {
      Fuzzer.attempt(() -> taken.set(read(type, bytes, isText)));
    } catch (OrreryException e) {
      // As PostgreSQL's, the error of another version of a binary form is an internal one.
      if (!OTHER_VERSION.matcher(String.valueOf(e.getMessage())).lookingAt()) {
        throw e;
      }
    }
    Vector value = taken.get();
    if (value != null && !isLossy(type, new String(text(type, value), UTF_8))) {
      checkForms(type, value);
    }
  }

  static Vector read(SqlType type, byte[] bytes, boolean isText) {
    Vector value = Vector.allocate(type.kind(), 1);
    if (isText) {
      type.codec().parseText(bytes, 0, bytes.length, -1, FormatSettings.DEFAULT, value, 0);
    } else {
      type.codec().parseBinary(bytes, 0, bytes.length, -1, value, 0);
    }
    return value;
  }

  /** Texts that PostgreSQL writes too, and does not read as they were. */
  private static boolean isLossy(SqlType type, String text) {
    SqlType scalar = Objects.requireNonNullElse(type.element(), type);
    return (scalar == BuiltinTypes.TIMETZ && FAR_OFFSET.matcher(text).find())
        || (scalar == BuiltinTypes.ACLITEM && text.contains("/0"))
        || (scalar == BuiltinTypes.XML && text.contains("\n"));
  }

  private static void checkForms(SqlType type, Vector value) {
    byte[] text = text(type, value);
    checkSame(type, text, read(type, text, true), "text");
    var binary = new ByteSink(16);
    type.codec().formatBinary(value, 0, binary);
    checkSame(type, text, read(type, binary.toByteArray(), false), "binary form");
    Vector stored = Vector.allocate(type.kind(), 1);
    type.codec().readStored(binary.array(), 0, binary.length(), stored, 0);
    checkSame(type, text, stored, "stored form");
  }

  private static void checkSame(SqlType type, byte[] text, Vector again, String form) {
    if (!Arrays.equals(text, text(type, again))) {
      String before = new String(text, UTF_8);
      String after = new String(text(type, again), UTF_8);
      throw new IllegalStateException(
          "%s %s became %s in its %s".formatted(type.name(), before, after, form));
    }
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
