package org.orrery.sql.function.search;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.orrery.data.ByteSink;
import org.orrery.data.text.CodePoints;

/** Takes the marks off letters, by PostgreSQL's list. */
public final class Accents {

  private Accents() {}

  /** The list, read when it is first needed. */
  private static final class Rules {
    /** What stands for each code point; null where it stays. */
    private static final byte[] @Nullable [] ALL = read();

    private static byte[] @Nullable [] read() {
      var rules = new TreeMap<Integer, byte[]>();
      try (InputStream in = Accents.class.getResourceAsStream("unaccent.tsv")) {
        String text = new String(Objects.requireNonNull(in).readAllBytes(), StandardCharsets.UTF_8);
        for (String line : text.split("\n")) {
          int tab = line.indexOf('\t');
          byte[] plain = line.substring(0, tab).getBytes(StandardCharsets.UTF_8);
          line.substring(tab + 1).codePoints().forEach(accented -> rules.put(accented, plain));
        }
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
      var all = new byte[rules.lastKey() + 1][];
      rules.forEach((code, plain) -> all[code] = plain);
      return all;
    }
  }

  /** A text without accents. */
  public static String removed(String text) {
    byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
    var sink = new ByteSink(0);
    remove(bytes, 0, bytes.length, sink);
    return sink.toString();
  }

  /** Appends the UTF-8 in {@code [from, to)} without accents. */
  public static void remove(byte[] text, int from, int to, ByteSink sink) {
    int written = from;
    for (int at = from; at < to; ) {
      int next = CodePoints.after(text, at, to);
      int code = CodePoints.of(text, at, next);
      byte[] plain = code < Rules.ALL.length ? Rules.ALL[code] : null;
      if (plain != null) {
        sink.writeBytes(text, written, at - written);
        sink.writeBytes(plain, 0, plain.length);
        written = next;
      }
      at = next;
    }
    sink.writeBytes(text, written, to - written);
  }
}
