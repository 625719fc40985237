package org.orrery.data.form;

import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Writes identifiers so that SQL reads them back. Any thread. */
public final class QuotedNames {

  /**
   * The key words that cannot stand everywhere a name can. Types are named below the parser, which
   * has the table of all key words; {@code PgKeywordTest} compares the two.
   */
  private static final Set<String> KEY_WORDS =
      Set.of(
          """
          all analyse analyze and any array as asc asymmetric authorization between bigint binary
          bit boolean both case cast char character check coalesce collate collation column
          concurrently constraint create cross current_catalog current_date current_role
          current_schema current_time current_timestamp current_user dec decimal default
          deferrable desc distinct do else end except exists extract false fetch float for foreign
          freeze from full grant greatest group grouping having ilike in initially inner inout int
          integer intersect interval into is isnull join lateral leading least left like limit
          localtime localtimestamp national natural nchar none normalize not notnull null nullif
          numeric offset on only or order out outer overlaps overlay placing position precision
          primary real references returning right row select session_user setof similar smallint
          some substring symmetric table tablesample then time timestamp to trailing treat trim
          true union unique user using values varchar variadic verbose when where window with
          xmlattributes xmlconcat xmlelement xmlexists xmlforest xmlnamespaces xmlparse xmlpi
          xmlroot xmlserialize xmltable
          """
              .strip()
              .split("\\s+"));

  private static final ScopedValue<Boolean> QUOTES_ALL = ScopedValue.newInstance();

  private QuotedNames() {}

  /** Makes a text for a session, in which {@link #of} quotes as the session has asked. */
  public static <T extends @Nullable Object> T shown(ObjectNames session, Supplier<T> text) {
    return session.quotesAll() ? ScopedValue.where(QUOTES_ALL, true).call(text::get) : text.get();
  }

  /** An identifier, in double quotes when it would not be read back as itself. */
  public static String of(String name) {
    boolean isPlain = !QUOTES_ALL.isBound() && !name.isEmpty() && !Ascii.isDigit(name.charAt(0));
    for (int i = 0; isPlain && i < name.length(); i++) {
      char c = name.charAt(i);
      isPlain = (c >= 'a' && c <= 'z') || c == '_' || Ascii.isDigit(c);
    }
    return isPlain && !KEY_WORDS.contains(name) ? name : '"' + name.replace("\"", "\"\"") + '"';
  }
}
