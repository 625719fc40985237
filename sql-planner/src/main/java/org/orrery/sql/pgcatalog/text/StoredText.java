package org.orrery.sql.pgcatalog.text;

import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.orrery.data.type.SqlType;
import org.orrery.sql.catalog.Catalog;
import org.orrery.sql.catalog.OidNames;
import org.orrery.sql.catalog.SchemaEntry;
import org.orrery.sql.catalog.SearchPath;
import org.orrery.sql.catalog.StoredFunction;
import org.orrery.sql.catalog.TextObjects;
import org.orrery.sql.function.EvaluationContext;
import org.orrery.sql.function.FunctionDef;
import org.orrery.sql.function.OperatorDef;
import org.orrery.sql.parser.ast.OperatorName;
import org.orrery.sql.parser.deparse.Deparser;
import org.orrery.sql.pgcatalog.SessionInfo;

/**
 * Expressions as the catalog keeps them, where relations, defined types and users' functions are
 * named by OID, and as they are shown.
 */
public final class StoredText {

  private static final String LITERAL = "(?:'[^']*+')++";
  private static final String QUOTED = "(?:\"[^\"]*+\")++";
  private static final String BY_OID = "\"" + OidNames.PREFIX + "([1-9]\\d{0,9})\"(?!\")";

  private static final Pattern OBJECT = outsideQuotes("'(\\d{1,10}|\\{[\\d,]+})'::(reg[a-z]+)");

  private static final Pattern NUMBER = Pattern.compile("\\d{1,10}");

  /** What makes an array's element need quotes. */
  private static final Pattern SPECIAL = Pattern.compile("[\\s\",{}\\\\]|(?i)^null$");

  private static final Pattern TYPE = outsideQuotes(BY_OID);

  private static final Pattern FUNCTION = outsideQuotes(BY_OID + "\\.(?:" + QUOTED + "|[\\w$]+)");

  /** A function, with its schema where it has one. */
  private static final Pattern CALL =
      outsideQuotes("(?<![\\w$.])((?:([a-z_][\\w$]*)\\.)?([a-z_][\\w$]*))(?=\\()");

  private static final Pattern OPERATOR =
      outsideQuotes("(?<![^ (])OPERATOR\\((\\w+|\"#\\w+\")\\.([^()\\w\\s]+)\\)(?= )");

  /** The word that domains call their value. */
  private static final Pattern VALUE = outsideQuotes("\\b(value)\\b");

  private StoredText() {}

  /**
   * A pattern for {@link #replaced}, which passes over literals and quoted identifiers as wholes.
   *
   * @param wanted each of its matches has a first group
   */
  private static Pattern outsideQuotes(String wanted) {
    return Pattern.compile(wanted + "|" + LITERAL + "|" + QUOTED);
  }

  /** A text with replacements for what a pattern wants; null leaves a match as it is. */
  private static String replaced(
      String sql, Pattern pattern, Function<MatchResult, @Nullable String> replacement) {
    return pattern
        .matcher(sql)
        .replaceAll(
            match -> {
              String text = match.group(1) == null ? null : replacement.apply(match);
              return Matcher.quoteReplacement(text == null ? match.group() : text);
            });
  }

  /** A stored expression with names and constants as a session writes them. */
  public static String shown(EvaluationContext context, String sql) {
    SessionInfo session = SessionInfo.of(context);
    return ShownConstants.in(shown(session.catalog(), session.searchPath(), sql), context.format());
  }

  /** A stored expression with names of relations as a search path needs them. */
  public static String shown(Catalog catalog, SearchPath path, String sql) {
    String called = withFunctions(catalog, path, withBuiltIn(catalog, path, sql));
    String typed = withOperators(catalog, path, withTypes(catalog, path, called));
    if (!typed.contains("::reg")) {
      return typed;
    }
    return replaced(
        typed,
        OBJECT,
        match -> {
          String name = objectNames(catalog, path, match.group(2), match.group(1));
          return name == null ? null : Deparser.literal(name) + "::" + match.group(2);
        });
  }

  /** The text for a constant that is stored as an OID or an array of them; null for others. */
  static @Nullable String objectNames(Catalog catalog, SearchPath path, String type, String text) {
    if (NUMBER.matcher(text).matches()) {
      return objectName(catalog, path, type, (int) Long.parseLong(text));
    }
    if (!type.startsWith("reg") || !text.matches("\\{[\\d,]+}")) {
      return null;
    }
    return NUMBER
        .matcher(text)
        .replaceAll(
            match -> {
              String name =
                  Objects.requireNonNullElse(
                      objectNames(catalog, path, type, match.group()), match.group());
              return Matcher.quoteReplacement(
                  SPECIAL.matcher(name).find()
                      ? '"' + name.replace("\\", "\\\\").replace("\"", "\\\"") + '"'
                      : name);
            });
  }

  private static @Nullable String objectName(
      Catalog catalog, SearchPath path, String type, int oid) {
    TextObjects<?> sort = TextObjects.namedBy(type);
    if (sort != null) {
      return sort.sqlName(catalog, path, oid);
    }
    return switch (type) {
      case "regclass" -> SqlNames.ofClass(catalog, path, oid);
      case "regnamespace" -> {
        SchemaEntry schema = catalog.schema(oid);
        yield schema == null ? null : Deparser.identifier(schema.name());
      }
      case "regtype" -> {
        SqlType named = catalog.type(oid);
        yield named == null ? null : SqlNames.type(catalog, path, named);
      }
      case "regproc", "regprocedure" -> {
        FunctionDef function = catalog.functions().function(oid);
        yield function == null
            ? null
            : Deparser.qualifiedName(SqlNames.function(catalog, path, function))
                + (type.equals("regproc") ? "" : arguments(catalog, path, function));
      }
      default -> null;
    };
  }

  private static String arguments(Catalog catalog, SearchPath path, FunctionDef function) {
    return function.argumentTypes().stream()
        .map(each -> SqlNames.type(catalog, path, each))
        .collect(Collectors.joining(",", "(", ")"));
  }

  private static String withFunctions(Catalog catalog, SearchPath path, String sql) {
    return sql.contains("\"" + OidNames.PREFIX)
        ? replaced(
            sql,
            FUNCTION,
            match -> {
              int oid = (int) Long.parseLong(match.group(1));
              FunctionDef function = catalog.functions().function(oid);
              return function == null
                  ? TextObjects.COLLATIONS.sqlName(catalog, path, oid)
                  : Deparser.qualifiedName(SqlNames.function(catalog, path, function));
            })
        : sql;
  }

  /**
   * Qualifies built-in and extensions' functions where the search path would find other functions.
   */
  public static String withBuiltIn(Catalog catalog, SearchPath path, String sql) {
    if (sql.indexOf('(') < 0) {
      return sql;
    }
    return replaced(
        sql,
        CALL,
        match -> {
          String name = match.group(3);
          String schema = match.group(2);
          List<String> shown =
              SqlNames.builtIn(
                  catalog, path, schema == null ? List.of(name) : List.of(schema, name));
          return shown.size() == 1 ? name : SqlNames.qualifier(shown.getFirst()) + name;
        });
  }

  /** Whether a search path leads to a schema. */
  private static boolean isInPath(Catalog catalog, SearchPath path, List<String> name) {
    SchemaEntry schema = name.isEmpty() ? null : catalog.schema(name.getLast());
    return schema != null && path.schemaOids().contains(schema.oid());
  }

  private static String withOperators(Catalog catalog, SearchPath path, String sql) {
    return sql.contains("OPERATOR(")
        ? replaced(
            sql,
            OPERATOR,
            match -> {
              var name =
                  new OperatorName(List.of(match.group(1).replace("\"", "")), match.group(2));
              return Deparser.operatorName(operator(catalog, path, name));
            })
        : sql;
  }

  /** An operator needs its schema only where the path does not lead there. */
  static OperatorName operator(Catalog catalog, SearchPath path, OperatorName stored) {
    if (stored.schema().isEmpty()) {
      return stored;
    }
    int oid = StoredFunction.oid(List.of(stored.schema().getLast(), stored.symbol()));
    OperatorDef users = catalog.functions().operator(oid);
    List<String> schema =
        List.of(
            users == null
                ? StoredFunction.schema(catalog, stored.schema().getLast())
                : users.schema());
    return new OperatorName(isInPath(catalog, path, schema) ? List.of() : schema, stored.symbol());
  }

  /** With defined types, which are stored by OID, under their names. */
  static String withTypes(Catalog catalog, SearchPath path, String sql) {
    return sql.contains("\"" + OidNames.PREFIX)
        ? replaced(
            sql,
            TYPE,
            match -> {
              SqlType type = catalog.type((int) Long.parseLong(match.group(1)));
              // Built-in types have their names, so "#23" is a user's column or alias.
              return type != null && OidNames.isNamedByOid(type)
                  ? SqlNames.type(catalog, path, type)
                  : null;
            })
        : sql;
  }

  /** A domain's condition, in which the value is written {@code VALUE}. */
  public static String ofDomain(String sql) {
    return replaced(sql, VALUE, match -> sql.startsWith("[", match.end()) ? "(VALUE)" : "VALUE");
  }
}
