package org.orrery.sql.catalog.codec;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.Invariant;
import org.orrery.data.ByteSink;

/**
 * The bytes of a {@link StoredRecord}.
 *
 * <pre>
 * body    one byte {@link #VERSION}, record
 * record  string (the tag), count, for each component: string (its name), value
 * value   0 null | 1 false | 2 true | 3 count (an integer, zigzag) | 4 count (a double's bits)
 *         | 5 string | 6 count, values (a list) | 7 record
 * string  count 2n, n bytes of UTF-8 | count 2i + 1: the i-th string that the body has spelled out
 * count   unsigned, seven bits a byte, the lowest first; the high bit says that more follow
 * </pre>
 */
public final class TaggedFormat {

  /** The first byte of a body. Lower versions are positional. */
  public static final int VERSION = 17;

  private static final int NULL = 0;
  private static final int FALSE = 1;
  private static final int TRUE = 2;
  private static final int INTEGER = 3;
  private static final int DOUBLE = 4;
  private static final int STRING = 5;
  private static final int LIST = 6;
  private static final int RECORD = 7;

  /** Far deeper than any entry, so that damaged bytes cannot exhaust the stack. */
  private static final int DEEPEST = 64;

  private TaggedFormat() {}

  /** The body of a record. */
  public static byte[] write(StoredRecord record) {
    var writer = new Writer();
    writer.out.writeByte(VERSION);
    writer.record(record);
    return writer.out.toByteArray();
  }

  /**
   * The record in a body of {@link #VERSION}.
   *
   * @throws IOException when the bytes are not exactly one record
   */
  public static StoredRecord read(byte[] body) throws IOException {
    var reader = new Reader(body);
    StoredRecord record = reader.record(0);
    if (reader.position != body.length) {
      throw new IOException("bytes after the end");
    }
    return record;
  }

  private static final class Writer {
    private final ByteSink out = new ByteSink(256);
    private final Map<String, Integer> spelled = new HashMap<>();

    void record(StoredRecord record) {
      string(record.tag());
      count(record.components().size());
      for (Map.Entry<String, @Nullable Object> component : record.components().entrySet()) {
        string(component.getKey());
        value(component.getValue());
      }
    }

    private void value(@Nullable Object value) {
      switch (value) {
        case null -> out.writeByte(NULL);
        case Boolean flag -> out.writeByte(flag ? TRUE : FALSE);
        case Long number -> {
          out.writeByte(INTEGER);
          count((number << 1) ^ (number >> 63));
        }
        case Double number -> {
          out.writeByte(DOUBLE);
          count(Double.doubleToRawLongBits(number));
        }
        case String text -> {
          out.writeByte(STRING);
          string(text);
        }
        case List<?> list -> {
          out.writeByte(LIST);
          count(list.size());
          for (Object element : list) {
            value(element);
          }
        }
        case StoredRecord record -> {
          out.writeByte(RECORD);
          record(record);
        }
        default -> throw Invariant.broken("not a stored value: " + value.getClass());
      }
    }

    private void string(String text) {
      Integer earlier = spelled.get(text);
      if (earlier != null) {
        count(2L * earlier + 1);
        return;
      }
      spelled.put(text, spelled.size());
      byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
      count(2L * bytes.length);
      out.writeBytes(bytes, 0, bytes.length);
    }

    private void count(long count) {
      long rest = count;
      for (; (rest & ~0x7FL) != 0; rest >>>= 7) {
        out.writeByte((int) rest | 0x80);
      }
      out.writeByte((int) rest);
    }
  }

  private static final class Reader {
    private final byte[] body;
    private final List<String> spelled = new ArrayList<>();
    private int position = 1;

    Reader(byte[] body) {
      this.body = body;
    }

    StoredRecord record(int depth) throws IOException {
      String tag = string();
      Map<String, @Nullable Object> components = new LinkedHashMap<>();
      for (int left = fitting(count()); left > 0; left--) {
        components.put(string(), value(depth + 1));
      }
      return new StoredRecord(tag, components);
    }

    private @Nullable Object value(int depth) throws IOException {
      if (depth > DEEPEST) {
        throw new IOException("values nested too deeply");
      }
      int sort = next();
      return switch (sort) {
        case NULL -> null;
        case FALSE -> false;
        case TRUE -> true;
        case INTEGER -> {
          long zigzag = count();
          yield (zigzag >>> 1) ^ -(zigzag & 1);
        }
        case DOUBLE -> Double.longBitsToDouble(count());
        case STRING -> string();
        case LIST -> {
          List<@Nullable Object> list = new ArrayList<>();
          for (int left = fitting(count()); left > 0; left--) {
            list.add(value(depth + 1));
          }
          yield list;
        }
        case RECORD -> record(depth);
        default -> throw new IOException("value of sort " + sort);
      };
    }

    private String string() throws IOException {
      long code = count();
      long number = code >>> 1;
      if ((code & 1) != 0) {
        if (number >= spelled.size()) {
          throw new IOException("unknown string " + number);
        }
        return spelled.get((int) number);
      }
      int length = fitting(number);
      var text = new String(body, position, length, StandardCharsets.UTF_8);
      position += length;
      spelled.add(text);
      return text;
    }

    /** A number of things that each take a byte at least. */
    private int fitting(long count) throws IOException {
      if (count < 0 || count > body.length - position) {
        throw new IOException("unexpected end");
      }
      return (int) count;
    }

    private long count() throws IOException {
      long count = 0;
      for (int shift = 0; shift < Long.SIZE; shift += 7) {
        int part = next();
        count |= (part & 0x7FL) << shift;
        if (part < 0x80) {
          return count;
        }
      }
      throw new IOException("a number without end");
    }

    private int next() throws IOException {
      if (position >= body.length) {
        throw new IOException("unexpected end");
      }
      return body[position++] & 0xFF;
    }
  }
}
