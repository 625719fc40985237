package org.orrery.sql.parser.deparse;

import java.util.List;
import java.util.Locale;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.orrery.sql.parser.ast.Expression;
import org.orrery.sql.parser.ast.Expression.Argument;
import org.orrery.sql.parser.ast.Expression.FunctionCall;
import org.orrery.sql.parser.ast.OperatorName;
import org.orrery.sql.parser.ast.SortItem;
import org.orrery.sql.parser.ast.WindowDefinition;

/** Writes calls of functions for {@link Deparser}, with their orders and windows. */
final class CallDeparser {

  private static final List<String> BUILT_IN_ORDERS = List.of("~<~", "~>~");

  private static final Set<String> NORMAL_FORMS = Set.of("NFC", "NFD", "NFKC", "NFKD");

  private final IndentedText out;
  private final ExpressionDeparser expressions;

  CallDeparser(IndentedText out, ExpressionDeparser expressions) {
    this.out = out;
    this.expressions = expressions;
  }

  void call(FunctionCall call) {
    String form = specialForm(call);
    if (form != null) {
      special(form, call);
      return;
    }
    out.append(Deparser.qualifiedName(expressions.names.function(call))).append('(');
    out.append(call.star() ? "*" : "").append(call.distinct() ? "DISTINCT " : "");
    arguments(call.arguments());
    if (!call.orderBy().isEmpty()) {
      out.append(call.withinGroup() ? ") WITHIN GROUP (ORDER BY " : " ORDER BY ");
      order(call.orderBy());
    }
    out.append(')');
    if (call.filter() != null) {
      out.append(" FILTER (WHERE ");
      expressions.append(call.filter());
      out.append(')');
    }
    WindowDefinition window = call.over();
    if (window != null && window.name() != null) {
      out.append(" OVER ").append(Deparser.identifier(window.name()));
    } else if (window != null) {
      out.append(" OVER ");
      specification(window);
    }
  }

  private void arguments(List<Argument> arguments) {
    for (int i = 0; i < arguments.size(); i++) {
      Argument argument = arguments.get(i);
      out.append(i == 0 ? "" : ", ").append(argument.variadic() ? "VARIADIC " : "");
      if (argument.name() != null) {
        out.append(Deparser.identifier(argument.name())).append(" => ");
      }
      expressions.append(argument.value());
    }
  }

  /**
   * How SQL's own syntax writes a call, with {@code %0} for the first argument and so on; null for
   * an ordinary call. The parser gives such calls the schema {@code pg_catalog}.
   */
  static @Nullable String specialForm(FunctionCall call) {
    if (call.name().size() != 2
        || !call.name().getFirst().equals("pg_catalog")
        || call.arguments().stream().anyMatch(each -> each.name() != null || each.variadic())) {
      return null;
    }
    return switch (call.name().getLast() + "/" + call.arguments().size()) {
      case "extract/2" -> withWord("EXTRACT(", field(call), " FROM %1)");
      case "overlaps/4" -> "((%0, %1) OVERLAPS (%2, %3))";
      case "is_normalized/1" -> "(%0 IS NORMALIZED)";
      case "is_normalized/2" -> withWord("(%0 IS ", normalForm(call), " NORMALIZED)");
      case "normalize/1" -> "NORMALIZE(%0)";
      case "normalize/2" -> withWord("NORMALIZE(%0, ", normalForm(call), ")");
      case "pg_collation_for/1" -> "COLLATION FOR (%0)";
      case "xmlexists/2" -> "XMLEXISTS((%0) PASSING (%1))";
      case "overlay/3" -> "OVERLAY(%0 PLACING %1 FROM %2)";
      case "overlay/4" -> "OVERLAY(%0 PLACING %1 FROM %2 FOR %3)";
      case "position/2" -> "POSITION((%1) IN (%0))";
      case "substring/2" ->
          isText(call.arguments().getLast().value()) ? null : "SUBSTRING(%0 FROM %1)";
      case "substring/3" ->
          isText(call.arguments().getLast().value())
              ? "SUBSTRING(%0 SIMILAR %1 ESCAPE %2)"
              : "SUBSTRING(%0 FROM %1 FOR %2)";
      case "btrim/1" -> "TRIM(BOTH FROM %0)";
      case "btrim/2" -> "TRIM(BOTH %1 FROM %0)";
      case "ltrim/1" -> "TRIM(LEADING FROM %0)";
      case "ltrim/2" -> "TRIM(LEADING %1 FROM %0)";
      case "rtrim/1" -> "TRIM(TRAILING FROM %0)";
      case "rtrim/2" -> "TRIM(TRAILING %1 FROM %0)";
      default -> null;
    };
  }

  private static @Nullable String withWord(String before, @Nullable String word, String after) {
    return word == null ? null : before + word + after;
  }

  private static boolean isText(Expression argument) {
    return argument instanceof Expression.TypeCast cast && cast.type().name().equals("text");
  }

  /** The text of a literal, with or without a type; null for other expressions. */
  private static @Nullable String constant(Expression argument) {
    Expression bare = argument instanceof Expression.TypeCast cast ? cast.operand() : argument;
    return bare instanceof Expression.StringLiteral literal ? literal.value() : null;
  }

  /** The field of EXTRACT, if it can be written as a word. */
  private static @Nullable String field(FunctionCall call) {
    String field = constant(call.arguments().getFirst().value());
    return field != null && field.matches("[A-Za-z_]+") ? field : null;
  }

  private static @Nullable String normalForm(FunctionCall call) {
    String form = constant(call.arguments().getLast().value());
    String word = form == null ? "" : form.toUpperCase(Locale.ROOT);
    return NORMAL_FORMS.contains(word) ? word : null;
  }

  private void special(String form, FunctionCall call) {
    for (int i = 0; i < form.length(); i++) {
      if (form.charAt(i) == '%') {
        i++;
        expressions.append(call.arguments().get(form.charAt(i) - '0').value());
      } else {
        out.append(form.charAt(i));
      }
    }
  }

  /** The entries of ORDER BY, without the words that only repeat a default. */
  void order(List<SortItem> items) {
    for (int i = 0; i < items.size(); i++) {
      SortItem item = items.get(i);
      out.append(i == 0 ? "" : ", ");
      expressions.key(item.expression());
      OperatorName using = item.using();
      if (using != null && !(isPlain(using) && expressions.names.operator(using).equals(using))) {
        using(using, item.nulls());
        continue;
      }
      boolean isDescending =
          item.direction() == SortItem.Direction.DESC || OperatorName.of(">").equals(using);
      SortItem.Nulls implied = isDescending ? SortItem.Nulls.FIRST : SortItem.Nulls.LAST;
      out.append(isDescending ? " DESC" : "");
      if (item.nulls() != SortItem.Nulls.DEFAULT && item.nulls() != implied) {
        out.append(" NULLS ").append(item.nulls());
      }
    }
  }

  private static boolean isPlain(OperatorName using) {
    return using.equals(OperatorName.of("<")) || using.equals(OperatorName.of(">"));
  }

  private void using(OperatorName using, SortItem.Nulls nulls) {
    out.append(" USING ").append(Deparser.operatorName(expressions.names.operator(using)));
    if (nulls != SortItem.Nulls.DEFAULT) {
      out.append(" NULLS ").append(nulls);
    } else if (using.schema().isEmpty() && BUILT_IN_ORDERS.contains(using.symbol())) {
      out.append(using.symbol().contains(">") ? " NULLS FIRST" : " NULLS LAST");
    }
  }

  /** A window in parentheses. */
  void specification(WindowDefinition window) {
    out.append('(');
    String space = "";
    if (window.reference() != null) {
      out.append(Deparser.identifier(window.reference()));
      space = " ";
    }
    if (!window.partitionBy().isEmpty()) {
      out.append(space).append("PARTITION BY ");
      expressions.keys(window.partitionBy());
      space = " ";
    }
    if (!window.orderBy().isEmpty()) {
      out.append(space).append("ORDER BY ");
      order(window.orderBy());
      space = " ";
    }
    if (window.frame() != null) {
      out.append(space);
      frame(window.frame());
    }
    out.append(')');
  }

  private void frame(WindowDefinition.Frame frame) {
    out.append(frame.unit()).append(frame.hasBetween() ? " BETWEEN " : " ");
    bound(frame.start());
    if (frame.hasBetween()) {
      out.append(" AND ");
      bound(frame.end());
    }
    if (frame.exclusion() != WindowDefinition.Exclusion.NO_OTHERS) {
      out.append(" EXCLUDE ").append(frame.exclusion().name().replace('_', ' '));
    }
  }

  private void bound(WindowDefinition.FrameBound bound) {
    if (bound.offset() != null) {
      expressions.append(bound.offset());
      out.append(' ');
    }
    out.append(bound.kind().name().replace("OFFSET_", "").replace('_', ' '));
  }
}
