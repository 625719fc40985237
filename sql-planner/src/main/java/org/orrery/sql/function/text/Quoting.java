package org.orrery.sql.function.text;

import org.orrery.data.form.QuotedNames;
import org.orrery.sql.function.ScalarKernel;
import org.orrery.sql.function.kernel.Kernels;

/** Literals as {@code quote_literal} writes them. */
public final class Quoting {

  private Quoting() {}

  /** A kernel whose texts hold identifiers, which are quoted as the session has asked. */
  public static ScalarKernel withNames(Kernels.RowToString function) {
    return Kernels.toText(
        (context, a, row) ->
            QuotedNames.shown(context.format().names(), () -> function.apply(context, a, row)));
  }

  /** A string literal, with an {@code E} when it holds a backslash. */
  public static String literal(String text) {
    String quoted = '\'' + text.replace("'", "''").replace("\\", "\\\\") + '\'';
    return text.indexOf('\\') >= 0 ? "E" + quoted : quoted;
  }
}
