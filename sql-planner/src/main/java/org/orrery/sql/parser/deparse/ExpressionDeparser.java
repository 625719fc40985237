package org.orrery.sql.parser.deparse;

import java.util.List;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.orrery.sql.parser.ast.Expression;
import org.orrery.sql.parser.ast.Expression.FunctionCall;
import org.orrery.sql.parser.ast.Expression.Index;
import org.orrery.sql.parser.ast.Expression.PatternKind;
import org.orrery.sql.parser.ast.Expression.PatternMatch;
import org.orrery.sql.parser.ast.Expression.StringLiteral;
import org.orrery.sql.parser.ast.OperatorName;
import org.orrery.sql.parser.ast.SelectStatement;
import org.orrery.sql.parser.ast.TypeName;

/** Writes expressions for {@link Deparser}. */
final class ExpressionDeparser {

  private static final int CASE_INDENT = 4;
  private static final Pattern WHOLE = Pattern.compile("[0-9]{1,10}");
  private static final Pattern DECIMAL = Pattern.compile("[0-9]+\\.[0-9]*");

  final NamesInQuery names;
  final CallDeparser calls;
  private final IndentedText out;
  private final boolean isPretty;

  ExpressionDeparser(IndentedText out, NamesInQuery names) {
    this.out = out;
    this.names = names;
    this.calls = new CallDeparser(out, this);
    this.isPretty = out.layout.isPretty();
  }

  /** An expression that commas, key words or parentheses set apart. */
  void append(Expression written) {
    Expression expression = names.expression(written);
    write(expression, !isPretty && isOperation(expression));
  }

  /** An expression beside an operator. */
  private void operand(Expression written, Expression parent, boolean isFirst) {
    Expression operand = names.expression(written);
    write(
        operand,
        isPretty
            ? PrettyParentheses.areNeeded(operand, parent, isFirst, names)
            : isOperation(operand));
  }

  private void write(Expression expression, boolean isEnclosed) {
    out.append(isEnclosed ? "(" : "");
    write(expression);
    out.append(isEnclosed ? ")" : "");
  }

  private static boolean comparesWithQuery(Expression.OperatorCall call) {
    return call.left() instanceof Expression.Row row
        && row.fields().size() > 1
        && call.right() instanceof Expression.ScalarSubquery;
  }

  /** Whether an operator compares two rows, which always stand in parentheses together. */
  static boolean comparesRows(Expression.OperatorCall call) {
    return call.left() instanceof Expression.Row && call.right() instanceof Expression.Row;
  }

  /** Whether an expression has operands beside its words or symbols. */
  static boolean isOperation(Expression expression) {
    return switch (expression) {
      case Expression.OperatorCall call -> !comparesRows(call) && !comparesWithQuery(call);
      case Expression.Xml xml -> xml.kind() == Expression.XmlKind.IS_DOCUMENT;
      case Expression.And _,
          Expression.Or _,
          Expression.Not _,
          Expression.NullTest _,
          Expression.BooleanTest _,
          Expression.DistinctTest _,
          Expression.Between _,
          Expression.InList _,
          PatternMatch _,
          Expression.QuantifiedArray _,
          Expression.Collate _ ->
          true;
      default -> false;
    };
  }

  private void write(Expression expression) {
    switch (expression) {
      case Expression.ColumnRef e -> columnRef(e);
      case Expression.Parameter e -> out.append('$').append(e.number());
      case Expression.IntegerLiteral e -> out.append(e.value());
      case Expression.NumericLiteral e -> out.append(e.text());
      case StringLiteral e -> literal(e);
      case Expression.BitStringLiteral e ->
          out.append(e.hex() ? "X'" : "B'").append(e.digits()).append('\'');
      case Expression.BooleanLiteral e -> out.append(e.value());
      case Expression.NullLiteral _ -> out.append("NULL");
      case Expression.TypeCast e -> cast(e);
      case FunctionCall e -> calls.call(e);
      case Expression.OperatorCall e -> operator(e);
      case Expression.And e -> chain(e, e.operands(), " AND ");
      case Expression.Or e -> chain(e, e.operands(), " OR ");
      case Expression.Not e -> {
        out.append("NOT ");
        operand(e.operand(), e, false);
      }
      case Expression.NullTest e -> test(e, e.operand(), e.negated() ? "IS NOT NULL" : "IS NULL");
      case Expression.BooleanTest e ->
          test(e, e.operand(), (e.negated() ? "IS NOT " : "IS ") + e.value());
      case Expression.DistinctTest e ->
          infix(e, e.left(), e.negated() ? "IS NOT DISTINCT FROM" : "IS DISTINCT FROM", e.right());
      case Expression.Between e -> between(e);
      case Expression.InList e -> {
        operand(e.operand(), e, true);
        bracketed(e.negated() ? " NOT IN (" : " IN (", e.values(), ')');
      }
      case Expression.InSubquery e ->
          compared(e.operand(), e.negated() ? "NOT IN" : "IN", e.query());
      case PatternMatch e -> pattern(e);
      case Expression.QuantifiedArray e -> {
        test(e, e.left(), quantifier(e.operator(), e.all()));
        bracketed(" (", List.of(e.array()), ')');
      }
      case Expression.QuantifiedSubquery e ->
          compared(e.left(), quantifier(e.operator(), e.all()), e.query());
      case Expression.Exists e -> prefixed("(EXISTS ", e.query(), ")");
      case Expression.ScalarSubquery e -> subquery(e.query());
      case Expression.ArraySubquery e -> prefixed("ARRAY", e.query(), "");
      case Expression.ArrayConstructor e -> bracketed("ARRAY[", e.elements(), ']');
      case Expression.Row e -> bracketed("ROW(", names.fields(e.fields()), ')');
      case Expression.Case e -> caseExpression(e);
      case Expression.Coalesce e -> bracketed("COALESCE(", e.arguments(), ')');
      case Expression.Xml e when e.kind() == Expression.XmlKind.IS_DOCUMENT ->
          test(e, e.operands().getFirst(), "IS DOCUMENT");
      case Expression.Xml e -> new XmlDeparser(out, this).form(e);
      case Expression.XmlTable e -> new XmlDeparser(out, this).table(e);
      case Expression.NullIf e -> bracketed("NULLIF(", List.of(e.left(), e.right()), ')');
      case Expression.MinMax e ->
          bracketed(e.greatest() ? "GREATEST(" : "LEAST(", e.arguments(), ')');
      case Expression.Subscript e -> subscript(e);
      case Expression.FieldSelection e -> field(e);
      case Expression.Collate e ->
          test(e, e.operand(), "COLLATE " + Deparser.qualifiedName(names.collation(e.collation())));
      case Expression.AtTimeZone e -> {
        out.append('(');
        infix(e, e.operand(), "AT TIME ZONE", e.zone());
        out.append(')');
      }
      case Expression.SqlValueFunction e ->
          out.append(e.kind()).append(e.precision() == null ? "" : "(" + e.precision() + ")");
      case Expression.Grouping e -> bracketed("GROUPING(", e.arguments(), ')');
      case Expression.SetToDefault _ -> out.append("DEFAULT");
      case Expression.CurrentOf e ->
          out.append("CURRENT OF ").append(Deparser.identifier(e.cursor()));
    }
  }

  private void prefixed(String before, SelectStatement query, String after) {
    out.append(before);
    subquery(query);
    out.append(after);
  }

  /** A comparison with the rows of a subquery. */
  private void compared(Expression left, String words, SelectStatement query) {
    out.append('(');
    if (left instanceof Expression.Row row && row.fields().size() > 1) {
      bracketed("(", names.fields(row.fields()), ')');
    } else {
      Expression value = names.expression(left);
      write(value, isOperation(value));
    }
    prefixed(" " + words + " ", query, ")");
  }

  void appendList(List<Expression> list) {
    for (int i = 0; i < list.size(); i++) {
      out.append(i == 0 ? "" : ", ");
      append(list.get(i));
    }
  }

  private void bracketed(String open, List<Expression> list, char close) {
    out.append(open);
    appendList(list);
    out.append(close);
  }

  private void wrapped(Expression expression) {
    out.append('(');
    append(expression);
    out.append(')');
  }

  private void columnRef(Expression.ColumnRef written) {
    Expression.ColumnRef ref = names.column(written);
    out.append(Deparser.qualifiedName(ref.names()));
    if (ref.star()) {
      out.append(ref.names().isEmpty() ? "*" : ".*");
    }
  }

  private void literal(StringLiteral literal) {
    switch (names.literal(literal)) {
      case Expression.TypeCast(StringLiteral(String text, int _), TypeName type, int _) ->
          constant(text, type);
      case StringLiteral fixed -> out.append(Deparser.literal(fixed.value()));
      default -> out.append(Deparser.literal(literal.value()));
    }
  }

  private void constant(String text, TypeName type) {
    String plain = plainConstant(text, type);
    out.append(plain == null ? Deparser.literal(text) : plain);
    if (plain == null || !type.modifiers().isEmpty()) {
      out.append("::").append(Deparser.typeName(type));
    }
  }

  private void cast(Expression.TypeCast cast) {
    if (cast.operand() instanceof StringLiteral literal) {
      String text =
          switch (names.literal(literal)) {
            case Expression.TypeCast(StringLiteral fixed, var _, int _)
                when cast.type().modifiers().isEmpty() ->
                fixed.value();
            case StringLiteral fixed -> fixed.value();
            default -> literal.value();
          };
      constant(text, names.type(cast.type()));
      return;
    }

    if (cast.operand() instanceof Expression.NullLiteral) {
      out.append("NULL::").append(Deparser.typeName(names.type(cast.type())));
      return;
    }
    boolean isPlain =
        switch (cast.operand()) {
          case Expression.ColumnRef column -> names.column(column).star() && isRowType(cast.type());
          case Expression.Row _ -> isRowType(cast.type());
          case Expression.NumericLiteral number ->
              cast.type().name().equals("numeric") && DECIMAL.matcher(number.text()).matches();
          case Expression.ArrayConstructor array -> array.elements().isEmpty();
          default -> false;
        };
    if (isPlain || isPretty) {
      operand(cast.operand(), cast, true);
    } else {
      wrapped(cast.operand());
    }
    out.append("::").append(Deparser.typeName(names.type(cast.type())));
  }

  /** Whether a cast of a row may be to a composite type; the only other ones are to text. */
  private static boolean isRowType(TypeName type) {
    return !List.of("text", "varchar", "bpchar").contains(type.name());
  }

  /** A literal of a type whose values are written without quotes and cast; null for others. */
  private static @Nullable String plainConstant(String text, TypeName type) {
    if (!type.arrayBounds().isEmpty()) {
      return null;
    }
    return switch (Deparser.typeName(type).split("\\(", 2)[0]) {
      case "integer" ->
          WHOLE.matcher(text).matches() && Long.parseLong(text) <= Integer.MAX_VALUE
              ? Integer.toString(Integer.parseInt(text))
              : null;
      case "numeric" -> DECIMAL.matcher(text).matches() ? text : null;
      case "boolean" ->
          switch (text) {
            case "t", "true" -> "true";
            case "f", "false" -> "false";
            default -> null;
          };
      default -> null;
    };
  }

  // ---- operators

  private void operator(Expression.OperatorCall call) {
    String name = Deparser.operatorName(names.operator(call.operator()));
    Expression left = call.left();
    if (left == null) {
      out.append(name).append(' ');
      operand(call.right(), call, false);
      return;
    }
    if (comparesWithQuery(call)) {
      compared(left, name, ((Expression.ScalarSubquery) call.right()).query());
      return;
    }
    out.append(comparesRows(call) ? "(" : "");
    infix(call, left, name, call.right());
    out.append(comparesRows(call) ? ")" : "");
  }

  private void infix(Expression whole, Expression left, String operator, Expression right) {
    test(whole, left, operator + " ");
    operand(right, whole, false);
  }

  private void chain(Expression whole, List<Expression> operands, String word) {
    for (int i = 0; i < operands.size(); i++) {
      out.append(i == 0 ? "" : word);
      operand(operands.get(i), whole, i == 0);
    }
  }

  private void test(Expression whole, Expression operand, String words) {
    operand(operand, whole, true);
    out.append(' ').append(words);
  }

  private void between(Expression.Between e) {
    String words = (e.negated() ? "NOT BETWEEN" : "BETWEEN") + (e.symmetric() ? " SYMMETRIC" : "");
    infix(e, e.operand(), words, e.low());
    out.append(" AND ");
    operand(e.high(), e, false);
  }

  private void pattern(PatternMatch e) {
    String words = e.kind().name().replace('_', ' ');
    if (e.kind() != PatternKind.SIMILAR_TO && e.escape() == null) {
      infix(
          e,
          e.operand(),
          (e.negated() ? "!~~" : "~~") + (e.kind() == PatternKind.ILIKE ? "*" : ""),
          e.pattern());
      return;
    }
    infix(e, e.operand(), e.negated() ? "NOT " + words : words, e.pattern());
    if (e.escape() != null) {
      out.append(" ESCAPE ");
      operand(e.escape(), e, false);
    }
  }

  private String quantifier(OperatorName operator, boolean all) {
    return Deparser.operatorName(names.operator(operator)) + (all ? " ALL" : " ANY");
  }

  // ---- compound

  private void subquery(SelectStatement query) {
    out.append('(');
    new QueryDeparser(out, this).append(query);
    out.append(')');
  }

  private void caseExpression(Expression.Case e) {
    int depth = out.depth();
    out.newLine();
    out.append("CASE").setDepth(depth + CASE_INDENT);
    if (e.operand() != null) {
      out.append(' ');
      append(e.operand());
    }
    for (Expression.When when : e.whens()) {
      out.newLineOrSpace();
      out.append("WHEN ");
      append(when.condition());
      out.append(" THEN ");
      append(when.result());
    }
    if (e.otherwise() != null) {
      out.newLineOrSpace();
      out.append("ELSE ");
      append(e.otherwise());
    }
    out.setDepth(depth);
    out.newLineOrSpace();
    out.append("END");
  }

  private void field(Expression.FieldSelection e) {
    Expression row = names.expression(e.operand());
    if (row instanceof Expression.FieldSelection || row instanceof Expression.Subscript) {
      append(row);
    } else {
      wrapped(row);
    }
    out.append('.').append(e.field() == null ? "*" : Deparser.identifier(e.field()));
  }

  private void subscript(Expression.Subscript e) {
    Expression array = names.expression(e.operand());
    boolean plain =
        array instanceof Expression.ColumnRef || array instanceof Expression.FieldSelection;
    if (plain) {
      append(e.operand());
    } else {
      wrapped(e.operand());
    }
    for (Index index : e.indexes()) {
      out.append('[');
      if (index.slice()) {
        optional(index.lower());
        out.append(':');
      }
      optional(index.upper());
      out.append(']');
    }
  }

  private void optional(@Nullable Expression expression) {
    if (expression != null) {
      append(expression);
    }
  }

  // ---- keys

  /** Expressions that rows are grouped by. */
  void keys(List<Expression> keys) {
    for (int i = 0; i < keys.size(); i++) {
      out.append(i == 0 ? "" : ", ");
      key(keys.get(i));
    }
  }

  /**
   * An expression that rows are grouped or ordered by. A constant keeps its type, so that it is not
   * taken for a column's number, and a call has parentheses, so that it is not taken for ROLLUP.
   */
  void key(Expression written) {
    Expression key = names.expression(written);
    switch (key) {
      case Expression.TypeCast(StringLiteral(String text, int _), TypeName type, int _) -> {
        append(key);
        boolean isBare = plainConstant(text, type) != null && type.modifiers().isEmpty();
        out.append(isBare ? "::" + Deparser.typeName(type) : "");
      }
      case Expression.BooleanLiteral constant -> out.append(constant.value()).append("::boolean");
      case Expression.ColumnRef _,
          Expression.IntegerLiteral _,
          Expression.TypeCast(Expression.NullLiteral _, TypeName _, int _) ->
          append(key);
      case Expression.TypeCast cast -> write(key, isPretty || names.isCall(cast));
      case FunctionCall _, Expression.AtTimeZone _ -> write(key, true);
      default -> write(key, isPretty || isOperation(key));
    }
  }
}
