package org.orrery.sql.plan.bounds;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.orrery.data.BytesVector;
import org.orrery.data.Vector;
import org.orrery.data.form.Ascii;
import org.orrery.data.type.Oids;
import org.orrery.data.type.SqlType;
import org.orrery.sql.exec.plan.Expr;
import org.orrery.sql.function.EvaluationContext;
import org.orrery.sql.function.FunctionDef;
import org.orrery.sql.function.FunctionDef.Volatility;
import org.orrery.sql.function.ScalarKernel;

/**
 * A kind of condition that holds only for values with a certain prefix, which its other operand
 * tells.
 */
enum PrefixCondition {
  LIKE,
  REGEX,
  STARTS_WITH,
  /** Equal jsonbs are written alike up to the fraction of their first number. */
  JSONB_EQUALS;

  /** What of a regular expression stands for more than itself. */
  private static final String SPECIAL = ".[](){}*+?^$|\\";

  /**
   * A choice of names as dashboards write it, {@code ^(a|b)$}. Each bar in its group parts two
   * branches, because the group has no brackets and no escaped bar.
   */
  private static final Pattern CHOICE =
      Pattern.compile("\\^\\((?:\\?:)?+((?:[^()\\[\\\\]|\\\\[.*+$^/-])*+)\\)\\$?");

  /** The condition that a function tests; null for other functions. */
  static @Nullable PrefixCondition of(FunctionDef function) {
    return switch (Oids.isBuiltIn(function.oid()) ? function.name() : "") {
      case "textlike", "namelike" -> LIKE;
      case "textregexeq", "nameregexeq" -> REGEX;
      case "starts_with" -> STARTS_WITH;
      case "jsonb_eq" -> JSONB_EQUALS;
      default -> null;
    };
  }

  /** The beginning that an operand asks for; empty when it is any. */
  String in(String operand) {
    return switch (this) {
      case LIKE -> ofLike(operand);
      case REGEX -> ofRegex(operand);
      case STARTS_WITH -> operand;
      case JSONB_EQUALS -> ofJsonb(operand);
    };
  }

  /** The least or the greatest bytes with that beginning; NULL when it is any. */
  Expr edge(Expr operand, boolean isGreatest) {
    SqlType type = operand.type();
    var kernel = new Edge(this, isGreatest);
    return Expr.Call.of(
        FunctionDef.internal(0, "prefix", List.of(type), type, true, Volatility.IMMUTABLE, kernel),
        operand);
  }

  /** Whether an expression is an {@link #edge}, which bounds bytes and not values. */
  static boolean isEdge(Expr value) {
    return value instanceof Expr.Call call
        && call.function().implementation() instanceof FunctionDef.Implementation.Scalar(Edge _);
  }

  /** A record, so that a scan whose bounds call it can be sent to other nodes. */
  record Edge(PrefixCondition prefix, boolean isGreatest) implements ScalarKernel {
    @Override
    public void evaluate(
        EvaluationContext context,
        Vector[] arguments,
        int @Nullable [] selection,
        int count,
        Vector result) {
      for (int i = 0; i < count; i++) {
        int row = selection == null ? i : selection[i];
        String operand = ((BytesVector) arguments[0]).getString(row);
        byte[] only = prefix == REGEX ? onlyMatch(operand) : null;
        byte[] edge = only == null ? utf8(prefix.in(operand)) : only;
        if (isGreatest
            && only == null
            && edge.length > 0
            && (prefix != JSONB_EQUALS || Ascii.isDigit((char) edge[edge.length - 1]))) {
          edge = Arrays.copyOf(edge, edge.length + 1);
          edge[edge.length - 1] = behind(operand);
        }
        result.set(row, edge.length == 0 ? null : edge);
      }
    }

    /** A byte above all that may follow the beginning. */
    private byte behind(String operand) {
      if (prefix == JSONB_EQUALS) {
        int end = ofJsonb(operand).length();
        while (end < operand.length()
            && (operand.charAt(end) == '.' || Ascii.isDigit(operand.charAt(end)))) {
          end++;
        }
        // The point and the comma come before the digits, so 10 is not in the range of 1.
        if (end == operand.length() || operand.charAt(end) == ',') {
          return '/';
        }
      }
      // UTF-8 has no such byte.
      return (byte) 0xff;
    }
  }

  private static String ofLike(String pattern) {
    var prefix = new StringBuilder();
    for (int at = 0; at < pattern.length(); at++) {
      char symbol = pattern.charAt(at);
      if (symbol == '%' || symbol == '_') {
        break;
      }
      if (symbol == '\\') {
        at++;
        if (at == pattern.length()) {
          return "";
        }
      }
      prefix.append(pattern.charAt(at));
    }
    return prefix.toString();
  }

  private static String ofRegex(String regex) {
    Matcher choice = CHOICE.matcher(regex);
    if (choice.matches()) {
      return Arrays.stream(choice.group(1).split("\\|", -1))
          .map(PrefixCondition::ofBranch)
          .reduce(PrefixCondition::common)
          .orElse("");
    }
    return regex.startsWith("^") && !regex.contains("|") ? ofBranch(regex.substring(1)) : "";
  }

  /** The beginning that two strings share, in whole code points. */
  private static String common(String one, String other) {
    int end = 0;
    while (end < Math.min(one.length(), other.length())
        && one.codePointAt(end) == other.codePointAt(end)) {
      end += Character.charCount(one.codePointAt(end));
    }
    return one.substring(0, end);
  }

  private static String ofBranch(String regex) {
    var prefix = new StringBuilder();
    for (int at = 0; at < regex.length(); ) {
      boolean isEscaped =
          regex.charAt(at) == '\\'
              && at + 1 < regex.length()
              && SPECIAL.indexOf(regex.charAt(at + 1)) >= 0;
      int symbol = regex.codePointAt(isEscaped ? at + 1 : at);
      at += Character.charCount(symbol) + (isEscaped ? 1 : 0);
      // A quantifier may follow behind a comment, which begins as a group does.
      if ((!isEscaped && SPECIAL.indexOf(symbol) >= 0)
          || (at < regex.length() && "*?{(".indexOf(regex.charAt(at)) >= 0)) {
        break;
      }
      prefix.appendCodePoint(symbol);
    }
    return prefix.toString();
  }

  private static String ofJsonb(String text) {
    boolean isInString = false;
    for (int at = 0; at < text.length(); at++) {
      char symbol = text.charAt(at);
      if (symbol == '\\') {
        at++;
      } else if (symbol == '"') {
        isInString = !isInString;
      } else if (!isInString && Ascii.isDigit(symbol)) {
        int end = at;
        while (end < text.length() && Ascii.isDigit(text.charAt(end))) {
          end++;
        }
        return text.substring(0, end);
      }
    }
    return text;
  }

  /**
   * The only string that matches a regular expression such as {@code ^(name)$}, which is how psql
   * asks for a name; null when there may be others.
   */
  static byte @Nullable [] onlyMatch(String regex) {
    boolean isGroup = regex.startsWith("^(") && regex.endsWith(")$");
    int from = isGroup ? 2 : 1;
    int to = regex.length() - from;
    if (!regex.startsWith("^") || !regex.endsWith("$") || from > to) {
      return null;
    }
    var only = new StringBuilder();
    for (int at = from; at < to; at++) {
      char symbol = regex.charAt(at);
      boolean isEscaped = symbol == '\\' && at + 1 < to;
      if (isEscaped) {
        at++;
        symbol = regex.charAt(at);
      }
      // A letter behind a backslash is a class, a digit a reference.
      if (isEscaped
          ? Character.isLetterOrDigit(symbol) || symbol == '_'
          : SPECIAL.indexOf(symbol) >= 0) {
        return null;
      }
      only.append(symbol);
    }
    return utf8(only.toString());
  }

  /** The least string above all that begin with {@code prefix}, by code points. */
  static @Nullable String after(String prefix) {
    int end = prefix.length();
    while (end > 0) {
      int last = prefix.codePointBefore(end);
      end -= Character.charCount(last);
      if (last < Character.MAX_CODE_POINT) {
        int next = last + 1 == Character.MIN_SURROGATE ? Character.MAX_SURROGATE + 1 : last + 1;
        return prefix.substring(0, end) + Character.toString(next);
      }
    }
    return null;
  }

  static byte[] utf8(String text) {
    return text.getBytes(StandardCharsets.UTF_8);
  }
}
