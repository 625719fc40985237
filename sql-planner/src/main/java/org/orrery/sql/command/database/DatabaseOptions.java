package org.orrery.sql.command.database;

import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.Notice;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.sql.catalog.DatabaseEntry.Locales;
import org.orrery.sql.parser.ast.Expression;
import org.orrery.sql.parser.ast.Option;
import org.orrery.sql.pgcatalog.function.EncodingNames;
import org.orrery.sql.session.PlanningAccess;

/**
 * The options of CREATE and ALTER DATABASE.
 *
 * @param owner null for the role that creates the database
 * @param template null for the usual one
 * @param isTemplate null where it was not said, as for the others
 */
record DatabaseOptions(
    @Nullable String owner,
    @Nullable String template,
    @Nullable Boolean isTemplate,
    @Nullable Boolean allowsConnections,
    @Nullable Integer connectionLimit,
    @Nullable String tablespace,
    @Nullable String collate,
    @Nullable String ctype) {
  /** The locales that order as the server does, in lower case. */
  private static final List<String> BY_CODE_POINTS =
      List.of("c", "posix", "c.utf-8", "c.utf8", "ucs_basic");

  /** The locale of a new database, whose template has {@code inherited}. */
  Locales localeAfter(Locales inherited) {
    return new Locales(
        collate == null ? inherited.collate() : collate, ctype == null ? inherited.ctype() : ctype);
  }

  /** Reads options. Options that the record lacks have no effect, or allow one value only. */
  static DatabaseOptions read(PlanningAccess session, List<Option> options) {
    String owner = null;
    String template = null;
    Boolean isTemplate = null;
    Boolean allowsConnections = null;
    Integer limit = null;
    String tablespace = null;
    String locale = null;
    String collate = null;
    String ctype = null;
    var seen = new HashSet<String>();
    for (Option option : options) {
      String text = option.text();
      if (!seen.add(option.name())) {
        throw Option.conflict().at(option.position());
      }
      switch (option.name().toLowerCase(Locale.ROOT)) {
        case "owner" -> owner = text;
        case "template" -> template = text;
        case "is_template" -> isTemplate = isTrue(option);
        case "allow_connections" -> allowsConnections = isTrue(option);
        case "connection_limit" -> limit = limit(String.valueOf(text));
        case "encoding" -> checkEncoding(option);
        case "locale" -> locale = locale(session, text);
        case "lc_collate" -> collate = locale(session, text);
        case "lc_ctype" -> ctype = locale(session, text);
        case "icu_locale" -> {
          var _ = locale(session, text);
        }
        case "locale_provider", "strategy", "collation_version", "oid", "location" -> {
          // There is one way to do it here.
        }
        case "tablespace" -> tablespace = text;
        default ->
            throw OrreryException.of(
                    SqlState.SYNTAX_ERROR, "option \"%s\" not recognized", option.name())
                .at(option.position());
      }
    }
    return new DatabaseOptions(
        owner,
        template,
        isTemplate,
        allowsConnections,
        limit,
        tablespace,
        collate == null ? locale : collate,
        ctype == null ? locale : ctype);
  }

  private static boolean isTrue(Option option) {
    String text = option.text();
    return option.value() instanceof Expression.BooleanLiteral literal
        ? literal.value()
        : text == null
            || switch (text.toLowerCase(Locale.ROOT)) {
              case "true", "on", "1" -> true;
              case "false", "off", "0" -> false;
              default ->
                  throw OrreryException.of(
                      SqlState.SYNTAX_ERROR, "%s requires a Boolean value", option.name());
            };
  }

  private static int limit(String text) {
    int limit = Integer.parseInt(text);
    if (limit < -1) {
      throw OrreryException.of(
          SqlState.INVALID_PARAMETER_VALUE, "invalid connection limit: %d", limit);
    }
    return limit;
  }

  private static void checkEncoding(Option option) {
    String given = Objects.requireNonNullElse(option.text(), "UTF8");
    boolean isNumber = given.matches("-?\\d{1,9}");
    String name =
        EncodingNames.name(isNumber ? Integer.parseInt(given) : EncodingNames.number(given));
    if (name.isEmpty()) {
      throw OrreryException.of(
              SqlState.UNDEFINED_OBJECT,
              "%s is not a valid encoding %s",
              given,
              isNumber ? "code" : "name")
          .at(option.position());
    }
    if (!name.equals("UTF8")) {
      throw OrreryException.of(
              SqlState.INVALID_PARAMETER_VALUE,
              "encoding \"%s\" does not match locale \"C.UTF-8\"",
              name)
          .withDetail("The chosen LC_CTYPE setting requires encoding \"UTF8\".");
    }
  }

  /**
   * The name to keep for a locale. That of a language is taken, so that scripts run, but is not
   * shown, because it does not sort.
   */
  private static @Nullable String locale(PlanningAccess session, @Nullable String name) {
    if (name == null || BY_CODE_POINTS.contains(name.toLowerCase(Locale.ROOT))) {
      return "POSIX".equals(name) ? "C" : name;
    }
    session.notice(
        Notice.notice("locale \"" + name + "\" is not used: text compares by code points"));
    return Locales.USUAL.collate();
  }
}
