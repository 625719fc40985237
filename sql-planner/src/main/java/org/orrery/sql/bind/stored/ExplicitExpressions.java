package org.orrery.sql.bind.stored;

import java.util.ArrayList;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.orrery.data.type.BuiltinTypes;
import org.orrery.data.type.SqlType;
import org.orrery.sql.bind.analysis.Analysis;
import org.orrery.sql.bind.analysis.Bound;
import org.orrery.sql.bind.analysis.NotedTypes;
import org.orrery.sql.bind.analysis.Polymorphism;
import org.orrery.sql.bind.analysis.StoredConstants;
import org.orrery.sql.bind.analysis.StoredNames;
import org.orrery.sql.bind.analysis.TypeResolver;
import org.orrery.sql.function.CastDef;
import org.orrery.sql.parser.ast.Expression;
import org.orrery.sql.parser.ast.SortItem;
import org.orrery.sql.parser.ast.TypeName;
import org.orrery.sql.parser.deparse.Deparser;

/**
 * Writes out what a bound expression leaves unsaid, as PostgreSQL shows it: the types of constants
 * and the conversions of operands. {@code pay * 2} becomes {@code pay * 2::numeric}. An expression
 * is rewritten one level at a time, while the deparser goes down it.
 */
public final class ExplicitExpressions {

  private final Analysis analysis;
  private final StoredNames names;
  private final NotedTypes types;
  private final StoredConstants constants;
  private final ExplicitComparisons comparisons;

  /** Expressions that were made here and need nothing more. */
  private final Set<Expression> finished = Collections.newSetFromMap(new IdentityHashMap<>());

  /** Casts that call no function. */
  private final Set<Expression> relabelings = Collections.newSetFromMap(new IdentityHashMap<>());

  /** Whether the text was written out before, so that its lists and arrays keep their shapes. */
  private boolean isExplicit;

  /** For expressions whose binding {@code names} has noted. */
  public ExplicitExpressions(Analysis analysis, StoredNames names, StoredConstants constants) {
    this.analysis = analysis;
    this.names = names;
    this.types = names.types;
    this.constants = constants;
    this.comparisons = new ExplicitComparisons(analysis, names, this);
  }

  /** Says that the text was made by this class: only conversions that it lacks are added. */
  void keepShapes() {
    isExplicit = true;
  }

  /** An expression whose direct operands have the types that it takes. */
  public Expression of(Expression written) {
    return finished.contains(written) ? written : done(rewritten(written));
  }

  /** Whether a cast calls a function. */
  public boolean isCall(Expression.TypeCast cast) {
    return !relabelings.contains(cast);
  }

  /** Marks an expression as needing nothing more. */
  public Expression done(Expression expression) {
    finished.add(expression);
    return expression;
  }

  private Expression rewritten(Expression written) {
    if (NotedTypes.isNumber(written)) {
      return number(written);
    }
    SqlType type = types.declared(written);
    int at = written.position();
    return switch (written) {
      case Expression.StringLiteral _, Expression.NullLiteral _ ->
          as(written, types.shownAs(written));
      case Expression.BitStringLiteral(String digits, boolean isHex, int _) ->
          constants.cast(
              new Expression.StringLiteral((isHex ? "x" : "b") + digits, at), BuiltinTypes.BIT);
      case Expression.TypeCast cast -> cast(cast);
      case Expression.FunctionCall call -> call(call);

      case Expression.And(var operands, int _) ->
          new Expression.And(flat(operands, Expression.And.class, Expression.And::operands), at);
      case Expression.Or(var operands, int _) ->
          new Expression.Or(flat(operands, Expression.Or.class, Expression.Or::operands), at);
      case Expression.NullTest(Expression.NullLiteral nothing, boolean negated, int _) ->
          new Expression.NullTest(done(constants.cast(nothing, BuiltinTypes.UNKNOWN)), negated, at);
      case Expression.Case choice -> choice(choice, type);
      case Expression.Coalesce(var arguments, int _) ->
          new Expression.Coalesce(all(arguments, type), at);
      case Expression.MinMax(boolean isGreatest, var arguments, int _) ->
          new Expression.MinMax(isGreatest, all(arguments, type), at);
      case Expression.ArrayConstructor array when type != null -> array(array, type, -1);
      case Expression.Row row ->
          new Expression.Row(row.fields().stream().map(this::untyped).toList(), row.explicit(), at);
      default -> comparisons.of(written);
    };
  }

  /** A string that stays without a type, as the fields of a row do. */
  private Expression untyped(Expression field) {
    return switch (field) {
      case Expression.StringLiteral(String text, int at) ->
          done(new Expression.StringLiteral(text, at));
      case Expression.NullLiteral _ -> done(constants.cast(field, BuiltinTypes.UNKNOWN));
      default -> field;
    };
  }

  /**
   * The operands of AND or OR. A first operand of the same kind is replaced by its own operands.
   */
  private <T extends Expression> List<Expression> flat(
      List<Expression> operands, Class<T> kind, Function<T, List<Expression>> parts) {
    var flat = new ArrayList<>(operands);
    while (!isExplicit && kind.isInstance(flat.getFirst())) {
      flat.addAll(0, parts.apply(kind.cast(flat.removeFirst())));
    }
    return flat;
  }

  /** A number as a constant of its type, with its minus. */
  private Expression number(Expression number) {
    boolean isNegative = number instanceof Expression.OperatorCall;
    Expression digits = number instanceof Expression.OperatorCall call ? call.right() : number;
    String text =
        digits instanceof Expression.IntegerLiteral(int value, int _)
            ? Integer.toString(value)
            : ((Expression.NumericLiteral) digits).text();
    var literal = new Expression.StringLiteral(isNegative ? "-" + text : text, number.position());
    return done(constants.cast(literal, Objects.requireNonNull(types.of(number))));
  }

  /** Operands where one type is taken. */
  List<Expression> all(List<Expression> operands, @Nullable SqlType type) {
    return operands.stream().map(each -> as(each, type)).toList();
  }

  /** An operand where {@code type} is taken; as it is when either type is not known. */
  Expression as(Expression operand, @Nullable SqlType type) {
    SqlType own = types.declared(operand);
    if (own == null || type == null || own == type || Polymorphism.isPolymorphic(type)) {
      return operand;
    }
    if (type == BuiltinTypes.ANY
        || (type == BuiltinTypes.RECORD && !(operand instanceof Expression.NullLiteral))) {
      return untyped(operand);
    }
    if (operand instanceof Expression.Row row && type.variety() == SqlType.Variety.COMPOSITE) {
      return done(constants.cast(fields(row, type), type));
    }
    boolean isConstant = own == BuiltinTypes.UNKNOWN && !(operand instanceof Expression.Parameter);
    return isConstant && type.isConstrained()
        ? converted(as(operand, type.base(), type.baseTypmod()), type.base(), type)
        : converted(operand, own, type);
  }

  /** An operand where a type with a modifier is taken: an interval's says how to read a text. */
  private Expression as(Expression operand, @Nullable SqlType type, int typmod) {
    return as(
        type == BuiltinTypes.INTERVAL && typmod >= 0
            ? constants.fixed(operand, type, typmod)
            : operand,
        type);
  }

  /** An expression of one type with a cast to another. */
  Expression converted(Expression operand, SqlType from, SqlType to) {
    return noted(constants.cast(operand, to), from, to, false);
  }

  private Expression noted(Expression cast, SqlType from, SqlType to, boolean hasModifier) {
    CastDef known = analysis.functions.cast(from.isConstrained() ? from.base() : from, to);
    if (!hasModifier && (known == null || known.method() != CastDef.Method.FUNCTION)) {
      relabelings.add(cast);
    }
    return done(cast);
  }

  /** A reference to a whole row with a cast to its type. */
  public Expression wholeRow(Expression row, SqlType type) {
    return done(constants.cast(row, type));
  }

  /** A literal as a constant of a type; other expressions as they are. */
  public Expression constantAs(Expression operand, @Nullable SqlType type) {
    if (operand instanceof Expression.Row row
        && type != null
        && type.variety() == SqlType.Variety.COMPOSITE) {
      return fields(row, type);
    }
    return types.of(operand) == BuiltinTypes.UNKNOWN ? as(operand, type) : operand;
  }

  private Expression fields(Expression.Row row, SqlType type) {
    if (row.fields().size() != type.attributes().size()) {
      return row;
    }
    var fields = new ArrayList<Expression>();
    for (SqlType.Attribute attribute : type.attributes()) {
      fields.add(as(row.fields().get(fields.size()), attribute.type(), attribute.typmod()));
    }
    return done(new Expression.Row(fields, row.explicit(), row.position()));
  }

  private Expression array(Expression.ArrayConstructor array, SqlType type, int typmod) {
    var elements = new ArrayList<Expression>();
    SqlType element = type.element();
    boolean isNested =
        (element == null || !element.base().isArray())
            && array.elements().stream()
                .map(types::of)
                .anyMatch(own -> own != null && own.isArray());
    // The cast around the array says how many bits of a number are taken.
    boolean isOfBits = element == BuiltinTypes.BIT && typmod >= 0;
    for (Expression each : array.elements()) {
      if (each instanceof Expression.ArrayConstructor inner) {
        elements.add(array(inner, type, typmod));
      } else if (isOfBits && types.of(each) != BuiltinTypes.UNKNOWN) {
        elements.add(each);
      } else {
        elements.add(as(each, isNested ? type : element, typmod));
      }
    }
    Expression made = done(new Expression.ArrayConstructor(elements, array.position()));
    return elements.isEmpty() ? done(constants.cast(made, type)) : made;
  }

  private Expression cast(Expression.TypeCast cast) {
    TypeResolver.TypeReference target = new TypeResolver(analysis).resolve(cast.type());
    SqlType type = target.type();
    Expression operand = cast.operand();
    Bound own = types.value(operand);
    boolean hasModifier = target.typmod() >= 0 && !type.isConstrained();
    TypeName name = constants.name(type, cast.type());
    if (isExplicit
        && operand instanceof Expression.ArrayConstructor array
        && !array.elements().isEmpty()) {
      return new Expression.TypeCast(done(array), name, cast.position());
    }
    if (operand instanceof Expression.ArrayConstructor array
        && type.isArray()
        && !type.isConstrained()) {
      Expression typed = array(array, type, target.typmod());
      return hasModifier ? new Expression.TypeCast(typed, name, cast.position()) : typed;
    }
    if (own == null) {
      return new Expression.TypeCast(operand, name, cast.position());
    }
    if (types.declared(operand) == type && own.typmod() == target.typmod()) {
      // Without the cast, a star in a list would be expanded.
      return names.sources.isListed(cast)
              && operand instanceof Expression.ColumnRef row
              && (row.star() || names.isWholeRow(row))
          ? new Expression.TypeCast(operand, name, cast.position())
          : of(names.asMeant(operand));
    }
    if (!hasModifier && (own.isUnknown() || own instanceof Bound.Row) && type != own.type()) {
      return as(operand, type);
    }
    if (own.type() == type && NotedTypes.isNumber(operand)) {
      operand = ((Expression.TypeCast) number(operand)).operand();
    } else if (own.isUnknown()) {
      // An interval's modifier says how to read its text.
      operand =
          constants.fixed(operand, type, type == BuiltinTypes.INTERVAL ? target.typmod() : -1);
    }
    return noted(
        new Expression.TypeCast(operand, name, cast.position()), own.type(), type, hasModifier);
  }

  private Expression call(Expression.FunctionCall call) {
    NotedTypes.Arguments taken = types.arguments(call);
    SqlType converted = names.conversion(call);
    if (converted != null) {
      return of(as(call.arguments().getFirst().value(), converted));
    }
    boolean hidesCasts = Deparser.hasOwnSyntax(call);
    var arguments = new ArrayList<Expression.Argument>();
    for (Expression.Argument each : call.arguments()) {
      SqlType type = taken == null ? null : taken.types().get(arguments.size());
      arguments.add(
          new Expression.Argument(
              each.name(),
              hidesCasts ? constantAs(each.value(), type) : as(each.value(), type),
              each.variadic(),
              each.position()));
    }
    var order = new ArrayList<SortItem>();
    for (SortItem item : call.orderBy()) {
      SqlType type =
          taken != null && call.withinGroup()
              ? taken.types().get(arguments.size() + order.size())
              : null;
      order.add(item.by(as(item.expression(), type)));
    }
    if (taken != null && taken.variadicFrom() >= 0 && !call.withinGroup()) {
      List<Expression.Argument> rest = arguments.subList(taken.variadicFrom(), arguments.size());
      List<Expression> elements = rest.stream().map(Expression.Argument::value).toList();
      Expression array = done(new Expression.ArrayConstructor(elements, call.position()));
      rest.clear();
      arguments.add(new Expression.Argument(null, array, true, call.position()));
    }
    return new Expression.FunctionCall(
        names.function(call),
        arguments,
        call.star(),
        call.distinct(),
        order,
        call.withinGroup(),
        call.filter(),
        call.over(),
        call.position());
  }

  private Expression choice(Expression.Case choice, @Nullable SqlType type) {
    var whens = new ArrayList<Expression.When>();
    for (Expression.When when : choice.whens()) {
      whens.add(new Expression.When(when.condition(), as(when.result(), type), when.position()));
    }
    Expression otherwise = choice.otherwise();
    return new Expression.Case(
        choice.operand(),
        whens,
        as(otherwise == null ? new Expression.NullLiteral(choice.position()) : otherwise, type),
        choice.position());
  }
}
