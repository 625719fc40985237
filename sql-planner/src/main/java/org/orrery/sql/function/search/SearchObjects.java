package org.orrery.sql.function.search;

import org.jspecify.annotations.Nullable;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.base.setting.SessionSettings;
import org.orrery.data.type.BuiltinTypes;
import org.orrery.sql.function.EvaluationContext;

/** The configurations, dictionaries and parsers that users have made; a session has them. */
public interface SearchObjects {

  /** The configuration of an OID, or null. */
  @Nullable Configuration configuration(int oid);

  /** The dictionary of an OID, or null. */
  @Nullable SearchDictionary dictionary(int oid);

  /** Whether a parser has an OID. */
  boolean hasParser(int oid);

  /** Refuses with {@code 42704} a name, as SQL writes it, that no parser has. */
  void requireParser(String name);

  /** The configuration that an argument names, built in or not. */
  static Configuration configuration(EvaluationContext context, long oid) {
    StandardSearch standard = StandardSearch.ofConfiguration(oid);
    return standard != null
        ? standard.configuration()
        : required(
            context.session(SearchObjects.class).configuration((int) oid), "configuration", oid);
  }

  /** The dictionary that an argument names, built in or not. */
  static SearchDictionary dictionary(EvaluationContext context, long oid) {
    StandardSearch standard = StandardSearch.ofDictionary(oid);
    return standard != null
        ? standard.dictionary()
        : required(context.session(SearchObjects.class).dictionary((int) oid), "dictionary", oid);
  }

  /** The OID of the session's {@code default_text_search_config}. */
  static long defaultConfiguration(EvaluationContext context) {
    String name = context.session(SessionSettings.class).text("default_text_search_config");
    long oid = context.format().names().oidOf(BuiltinTypes.REGCONFIG, name);
    if (oid == 0) {
      throw OrreryException.of(
          SqlState.UNDEFINED_OBJECT, "text search configuration \"%s\" does not exist", name);
    }
    return oid;
  }

  private static <T> T required(@Nullable T found, String noun, long oid) {
    if (found == null) {
      throw OrreryException.uncoded("cache lookup failed for text search %s %d", noun, oid);
    }
    return found;
  }
}
