package org.orrery.sql.parser.deparse;

import java.util.List;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.orrery.data.form.QuotedNames;
import org.orrery.sql.parser.ast.Expression;
import org.orrery.sql.parser.ast.OperatorName;
import org.orrery.sql.parser.ast.SelectStatement;
import org.orrery.sql.parser.ast.Statement;
import org.orrery.sql.parser.ast.TypeName;

/**
 * The syntax tree as SQL again, laid out as PostgreSQL's {@code pg_get_expr} and {@code
 * pg_get_viewdef} do: every operator in parentheses, key words in upper case. The text parses to a
 * tree of the same meaning. Thread: any; each call has its own state.
 */
public final class Deparser {

  private Deparser() {}

  /** An expression: {@code ((a > 0) AND (b IS NULL))}. */
  public static String expression(Expression expression) {
    return expression(expression, NamesInQuery.AS_WRITTEN);
  }

  /** An expression as text, with other names. */
  public static String expression(Expression expression, NamesInQuery names) {
    return expression(expression, names, Layout.ONE_LINE);
  }

  /** An expression with other names in a layout. */
  public static String expression(Expression expression, NamesInQuery names, Layout layout) {
    var out = new IndentedText(layout);
    new ExpressionDeparser(out, names).append(expression);
    return out.toString();
  }

  /**
   * An expression with each CASE over several lines and, where it {@code isPretty}, without
   * parentheses that say nothing: {@code a > 0 AND b IS NULL}.
   */
  public static String definition(Expression expression, boolean isPretty) {
    return expression(expression, NamesInQuery.AS_WRITTEN, Layout.of(isPretty));
  }

  /** A query over several lines, as in a view's definition, without a semicolon. */
  public static String query(SelectStatement query) {
    return query(query, NamesInQuery.AS_WRITTEN);
  }

  /** A query as text, with other names. */
  public static String query(SelectStatement query, NamesInQuery names) {
    return query(query, names, Layout.LINES);
  }

  /** A query with other names in a layout. */
  public static String query(SelectStatement query, NamesInQuery names, Layout layout) {
    var out = new IndentedText(layout);
    new QueryDeparser(out, new ExpressionDeparser(out, names)).append(query);
    return out.toString();
  }

  /** The text of an expression that is a clause of a statement, and is indented as one. */
  public static String clause(Expression expression, NamesInQuery names, Layout layout) {
    var out = new IndentedText(layout);
    out.setDepth(IndentedText.QUERY_STEP);
    new ExpressionDeparser(out, names).append(expression);
    return out.toString();
  }

  /** The text of a query, INSERT, UPDATE, DELETE or NOTIFY. */
  public static String statement(Statement statement, NamesInQuery names, Layout layout) {
    var out = new IndentedText(layout);
    new WriteDeparser(out, names).append(statement);
    return out.toString();
  }

  /** Whether a call is written in words of SQL, as {@code TRIM(BOTH FROM x)} is. */
  public static boolean hasOwnSyntax(Expression.FunctionCall call) {
    return CallDeparser.specialForm(call) != null;
  }

  /** A type as {@code format_type} writes it: {@code timestamp(3) with time zone}. */
  public static String typeName(TypeName type) {
    var out = new StringBuilder();
    if (type.setOf()) {
      out.append("SETOF ");
    }
    TypeNames.append(out, type);
    for (int bound : type.arrayBounds()) {
      out.append('[').append(bound < 0 ? "" : Integer.toString(bound)).append(']');
    }
    return out.toString();
  }

  /** An identifier, in double quotes when it would not be read back as itself. */
  public static String identifier(String name) {
    return QuotedNames.of(name);
  }

  /**
   * A routine's body from the texts of its statements.
   *
   * @param isBare whether it is one RETURN without BEGIN ATOMIC
   */
  public static String body(List<String> statements, boolean isBare) {
    return isBare
        ? statements.getFirst()
        : statements.stream()
            .map(each -> each + "; ")
            .collect(Collectors.joining("", "BEGIN ATOMIC ", "END"));
  }

  /** An operator as expressions name it. */
  public static String operatorName(OperatorName operator) {
    return operator.schema().isEmpty()
        ? operator.symbol()
        : "OPERATOR(" + qualifiedName(operator.schema()) + "." + operator.symbol() + ")";
  }

  /** A dotted name with each part quoted as needed. */
  public static String qualifiedName(List<String> parts) {
    var out = new StringBuilder();
    for (String part : parts) {
      if (!out.isEmpty()) {
        out.append('.');
      }
      out.append(identifier(part));
    }
    return out.toString();
  }

  /** A string constant, in which a backslash is like any other character. */
  public static String literal(String value) {
    return '\'' + value.replace("'", "''") + '\'';
  }

  /** The names of types that SQL spells in its own way. */
  private static final class TypeNames {

    static void append(StringBuilder out, TypeName type) {
      String sql = isSystem(type) ? sqlName(type.name(), !type.modifiers().isEmpty()) : null;
      String modifiers = modifiers(type.modifiers());
      if (sql == null) {
        List<String> names = type.names();
        boolean hidden = names.size() == 2 && names.getFirst().equals("pg_catalog");
        boolean interval = isSystem(type) && type.name().equals("interval");
        String name = hidden ? identifier(type.name()) : qualifiedName(names);
        out.append(interval ? "interval" : name);
        if (type.intervalFields() != null) {
          out.append(' ').append(type.intervalFields().sql());
        }
        out.append(modifiers);
      } else {
        int zone = sql.indexOf(" with");
        String head = zone < 0 ? sql : sql.substring(0, zone);
        out.append(head).append(modifiers).append(zone < 0 ? "" : sql.substring(zone));
      }
      if (type.percentType()) {
        out.append("%TYPE");
      }
    }

    private static boolean isSystem(TypeName type) {
      return type.names().size() == 1 || type.names().getFirst().equals("pg_catalog");
    }

    private static @Nullable String sqlName(String name, boolean length) {
      return switch (name) {
        case "int2" -> "smallint";
        case "int4" -> "integer";
        case "int8" -> "bigint";
        case "float4" -> "real";
        case "float8" -> "double precision";
        case "bool" -> "boolean";
        case "numeric" -> "numeric";
        case "interval" -> null;
        case "varchar" -> "character varying";
        case "bpchar" -> length ? "character" : null;
        case "bit" -> length ? "bit" : null;
        case "varbit" -> "bit varying";
        case "timestamp" -> "timestamp without time zone";
        case "timestamptz" -> "timestamp with time zone";
        case "time" -> "time without time zone";
        case "timetz" -> "time with time zone";
        default -> null;
      };
    }

    private static String modifiers(List<Expression> modifiers) {
      if (modifiers.isEmpty()) {
        return "";
      }
      var out = new StringBuilder("(");
      for (Expression modifier : modifiers) {
        if (out.length() > 1) {
          out.append(',');
        }
        out.append(expression(modifier));
      }
      return out.append(')').toString();
    }
  }
}
