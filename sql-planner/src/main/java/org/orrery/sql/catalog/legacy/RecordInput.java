package org.orrery.sql.catalog.legacy;

import java.io.DataInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.orrery.sql.catalog.codec.StoredRecord;

/**
 * Reads the components of one positional record and names them. Numbers are big-endian. A string is
 * one byte 1, int32 length and UTF-8, or one byte 0 for null. A list is int32 count and the
 * elements; a negative count stands for null. A type is its OID.
 */
final class RecordInput {

  /** Reads one value. */
  interface Part {
    @Nullable Object read(DataInputStream in) throws IOException;
  }

  static final Part INT = in -> (long) in.readInt();
  static final Part LONG = DataInputStream::readLong;
  static final Part FLOAT = in -> (double) in.readFloat();
  static final Part CHAR = in -> (long) in.readChar();
  static final Part FLAG = DataInputStream::readBoolean;
  static final Part TEXT = optional(RecordInput::text);
  static final Part INTS = list(INT);
  static final Part TEXTS = list(TEXT);

  private final DataInputStream in;
  private final String tag;
  private final Map<String, @Nullable Object> components = new LinkedHashMap<>();

  RecordInput(DataInputStream in, String tag) {
    this.in = in;
    this.tag = tag;
  }

  /** Reads a component for each name. */
  RecordInput read(Part part, String... names) throws IOException {
    for (String name : names) {
      components.put(name, part.read(in));
    }
    return this;
  }

  /** Sets a component whose value is not next in the bytes. */
  RecordInput with(String name, @Nullable Object value) {
    components.put(name, value);
    return this;
  }

  StoredRecord done() {
    return new StoredRecord(tag, components);
  }

  private static String text(DataInputStream in) throws IOException {
    int length = in.readInt();
    if (length < 0 || length > in.available()) {
      throw new EOFException();
    }
    return new String(in.readNBytes(length), StandardCharsets.UTF_8);
  }

  /** A value behind a byte that says whether there is one. */
  static Part optional(Part part) {
    return in -> in.readBoolean() ? part.read(in) : null;
  }

  /** A list; with two parts, a map. */
  static Part list(Part... parts) {
    return in -> {
      int count = in.readInt();
      return count < 0 ? null : repeat(in, count, parts);
    };
  }

  static List<@Nullable Object> repeat(DataInputStream in, int count, Part... parts)
      throws IOException {
    List<@Nullable Object> values = new ArrayList<>();
    for (int i = 0; i < count; i++) {
      for (Part part : parts) {
        values.add(part.read(in));
      }
    }
    return values;
  }

  /** An enum constant that is stored as the character at its place in {@code codes}. */
  static Part constant(String codes, String... names) {
    return in -> {
      int index = codes.indexOf(in.readChar());
      if (index < 0) {
        throw new IOException("none of the codes " + codes);
      }
      return names[index];
    };
  }

  /** The enum constants whose bits are set, the first name for the lowest bit. */
  static List<String> constants(int bits, String... names) {
    var set = new ArrayList<String>();
    for (int i = 0; i < names.length; i++) {
      if (((bits >> i) & 1) != 0) {
        set.add(names[i]);
      }
    }
    return set;
  }
}
