package org.orrery.sql.function.text;

import java.nio.charset.StandardCharsets;
import org.orrery.data.ByteSink;
import org.orrery.data.form.QuotedNames;
import org.orrery.sql.function.ScalarKernel;
import org.orrery.sql.function.kernel.Kernels;

/** Literals as {@code quote_literal} writes them. */
public final class Quoting {

  private static final byte[] BACKSLASH = {'\\'};

  private Quoting() {}

  /** A kernel whose texts hold identifiers, which are quoted as the session has asked. */
  public static ScalarKernel withNames(Kernels.RowToString function) {
    return Kernels.toText(
        (context, a, row) ->
            QuotedNames.shown(context.format().names(), () -> function.apply(context, a, row)));
  }

  /** A string literal, with an {@code E} when it holds a backslash. */
  public static String literal(String text) {
    var sink = new ByteSink(0);
    literal(text.getBytes(StandardCharsets.UTF_8), sink);
    return sink.toString();
  }

  /** Appends UTF-8 as {@link #literal(String)} writes it. */
  static void literal(byte[] text, ByteSink sink) {
    sink.ensure(text.length + 2);
    if (ByteSearch.find(text, 0, text.length, BACKSLASH, 0, 1) >= 0) {
      sink.writeByte('E');
    }
    sink.writeByte('\'');
    int from = 0;
    for (int at = 0; at < text.length; at++) {
      if (text[at] == '\'' || text[at] == '\\') {
        // The next piece begins with it again.
        sink.writeBytes(text, from, at + 1 - from);
        from = at;
      }
    }
    sink.writeBytes(text, from, text.length - from);
    sink.writeByte('\'');
  }
}
