package org.orrery.sql.bind.analysis;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.orrery.data.type.BuiltinTypes;
import org.orrery.data.type.SqlType;
import org.orrery.sql.catalog.RoutineEntry;
import org.orrery.sql.parser.ast.Expression;
import org.orrery.sql.parser.ast.OperatorName;

/** The types that the binder has found in a text that is to be stored or shown. */
public final class NotedTypes {

  private final Analysis analysis;
  private final IdentityHashMap<Expression, Bound> values = new IdentityHashMap<>();
  private final IdentityHashMap<Expression.FunctionCall, Arguments> calls = new IdentityHashMap<>();

  /**
   * The types that strings and NULL are taken for, by place: long lists make their literals anew.
   */
  private final Map<Integer, SqlType> literals = new HashMap<>();

  /** The same for those that are taken for a type with a modifier. */
  private final Map<Integer, Modified> modified = new HashMap<>();

  record Modified(SqlType type, int typmod) {}

  /** For each comparison of BETWEEN or IN, the types of the literals before it, by place. */
  private final IdentityHashMap<Expression, Map<Integer, Map<Integer, SqlType>>> beside =
      new IdentityHashMap<>();

  private final IdentityHashMap<Bound, SqlType> usersCasts = new IdentityHashMap<>();

  /** The composite types that rows are converted to without a cast, by place. */
  private final Map<Integer, SqlType> rows = new HashMap<>();

  /**
   * What a function takes.
   *
   * @param types in the order of the call's arguments, with no polymorphic type left
   * @param variadicFrom the first argument that goes into an array; -1 for none
   */
  public record Arguments(List<SqlType> types, int variadicFrom) {}

  NotedTypes(Analysis analysis) {
    this.analysis = analysis;
  }

  void note(Expression expression, Bound value) {
    if (!isLiteral(expression)) {
      values.put(expression, value);
    }
  }

  /** Notes a literal's type. */
  void note(Bound.Literal literal, SqlType type, int typmod) {
    literals.remove(literal.position());
    modified.remove(literal.position());
    if (typmod >= 0) {
      modified.put(literal.position(), new Modified(type, typmod));
    } else if (type != BuiltinTypes.UNKNOWN) {
      literals.put(literal.position(), type);
    }
  }

  /** Notes the type that a row is converted to, unless a cast to it could cut a field short. */
  void note(Bound.Row row, SqlType type) {
    if (row.position() >= 0 && !hasModifiers(type)) {
      rows.put(row.position(), type);
    }
  }

  private boolean hasModifiers(SqlType type) {
    return type.attributes().stream()
        .anyMatch(
            each ->
                each.typmod() >= 0
                    || DomainRules.declared(analysis, each).isConstrained()
                    || hasModifiers(each.type()));
  }

  /**
   * Notes that the operand of BETWEEN or IN has just been compared.
   *
   * @param index of the limit or of the list's value, from 0
   */
  public void noteCompared(Expression test, Expression operand, int index) {
    var types = new HashMap<Integer, SqlType>();
    addTaken(operand, types);
    if (!types.isEmpty()) {
      beside.computeIfAbsent(test, _ -> new HashMap<>()).put(index, types);
    }
  }

  private void addTaken(Expression operand, Map<Integer, SqlType> types) {
    if (operand instanceof Expression.Row row) {
      row.fields().forEach(each -> addTaken(each, types));
    }
    SqlType type = isUntyped(operand) ? taken(operand) : null;
    if (type != null) {
      types.put(operand.position(), type);
    }
  }

  /** BETWEEN or IN as single comparisons, if a literal before it has several types; else null. */
  @Nullable Expression apart(Expression written) {
    Map<Integer, Map<Integer, SqlType>> taken = beside.get(written);
    if (taken == null || Set.copyOf(taken.values()).size() < 2) {
      return null;
    }
    int at = written.position();
    if (written instanceof Expression.Between test) {
      Expression inOrder = range(test, taken, 0);
      return test.symmetric()
          ? joined(List.of(inOrder, range(test, taken, 1)), test.negated(), at)
          : inOrder;
    }
    var in = (Expression.InList) written;
    var tests = new ArrayList<Expression>();
    for (Expression value : in.values()) {
      tests.add(compared(in.operand(), taken.get(tests.size()), in.negated() ? "<>" : "=", value));
    }
    return joined(tests, in.negated(), at);
  }

  private Expression range(
      Expression.Between test, Map<Integer, Map<Integer, SqlType>> taken, int low) {
    List<Expression> limits = List.of(test.low(), test.high());
    int high = 1 - low;
    return joined(
        List.of(
            compared(test.operand(), taken.get(low), test.negated() ? "<" : ">=", limits.get(low)),
            compared(
                test.operand(), taken.get(high), test.negated() ? ">" : "<=", limits.get(high))),
        !test.negated(),
        test.position());
  }

  private Expression compared(
      Expression operand, @Nullable Map<Integer, SqlType> types, String symbol, Expression other) {
    Expression typed = typed(operand, types == null ? Map.of() : types);
    return new Expression.OperatorCall(OperatorName.of(symbol), typed, other, other.position());
  }

  private Expression typed(Expression operand, Map<Integer, SqlType> types) {
    if (operand instanceof Expression.Row row) {
      List<Expression> fields = row.fields().stream().map(each -> typed(each, types)).toList();
      return new Expression.Row(fields, row.explicit(), row.position());
    }
    if (!isUntyped(operand)) {
      return operand;
    }
    forget(operand);
    SqlType type = types.get(operand.position());
    return type == null ? operand : new StoredConstants(analysis).cast(operand, type);
  }

  private static Expression joined(List<Expression> tests, boolean isAll, int position) {
    return isAll ? new Expression.And(tests, position) : new Expression.Or(tests, position);
  }

  /** Notes that a user's cast converts a value. */
  void noteUsersCast(Bound.Value value, SqlType target) {
    usersCasts.put(value, target);
  }

  /** The type to which a user's cast converts an expression; null for none. */
  @Nullable SqlType usersCast(Expression expression) {
    return usersCasts.get(values.get(expression));
  }

  /** The type that a row is converted to; null for a row that stays a record. */
  @Nullable SqlType converted(Expression.Row row) {
    return rows.get(row.position());
  }

  /** Notes a call; {@code inputs} are in the order of the function's parameters. */
  public void note(
      Expression.FunctionCall call, FunctionResolver.Match match, List<SqlType> inputs) {
    int given = (int) match.arguments().stream().filter(i -> i != FunctionResolver.DEFAULT).count();
    var resolved =
        new FunctionResolver.Match(
            match.function(), inputs, match.arguments(), match.variadicFrom());
    var taken = new ArrayList<>(resolved.givenTypes(given));
    List<SqlType> declared = match.givenTypes(given);
    var written = new ArrayList<Expression>();
    call.arguments().forEach(each -> written.add(each.value()));
    if (call.withinGroup()) {
      call.orderBy().forEach(each -> written.add(each.expression()));
    }
    List<@Nullable Bound> bound = new ArrayList<>();
    written.forEach(each -> bound.add(value(each)));
    boolean keepsDomain = DomainRules.sharedDomain(declared, bound) != null;
    for (int i = 0; i < Math.min(given, written.size()); i++) {
      // A value stays of its domain where any element will do, or where that domain is declared.
      SqlType own = declared(written.get(i));
      boolean takesAny =
          declared.get(i) == BuiltinTypes.ANYELEMENT
              || declared.get(i) == BuiltinTypes.ANYNONARRAY
              || (keepsDomain && Polymorphism.isPolymorphic(declared.get(i)));
      if (own != null && own.isConstrained() && (takesAny || isDeclared(match, i, own))) {
        taken.set(i, own);
      }
    }
    calls.put(call, new Arguments(taken, match.variadicFrom()));
  }

  /** Whether a routine declares a type for the parameter that an argument of its call goes to. */
  private boolean isDeclared(FunctionResolver.Match match, int argument, SqlType type) {
    RoutineEntry routine = analysis.catalog.routine(match.function().oid());
    int parameter = match.arguments().indexOf(argument);
    return routine != null
        && parameter >= 0
        && parameter < routine.arguments().size()
        && routine.arguments().get(parameter).type().oid() == type.oid();
  }

  private static boolean isLiteral(Expression expression) {
    return isUntyped(expression) || isNumber(expression);
  }

  private static boolean isUntyped(Expression expression) {
    return expression instanceof Expression.StringLiteral
        || expression instanceof Expression.NullLiteral;
  }

  /** Whether an expression is a number, with or without a minus. */
  public static boolean isNumber(Expression expression) {
    return expression instanceof Expression.IntegerLiteral
        || expression instanceof Expression.NumericLiteral
        || (expression instanceof Expression.OperatorCall call && call.isNegativeNumber());
  }

  /** What an expression was bound to; null when the binder has only looked at its parts. */
  public @Nullable Bound value(Expression expression) {
    return isLiteral(expression)
        ? analysis.binders.expression(Scope.inside(analysis, null), Clause.SELECT, expression)
        : values.get(expression);
  }

  /** An expression's own type, which may be {@code unknown}; null when it was not bound. */
  public @Nullable SqlType of(Expression expression) {
    Bound value = value(expression);
    return value == null ? null : value.type();
  }

  /** An expression's domain, else its type; null when it was not bound. */
  public @Nullable SqlType declared(Expression expression) {
    return value(expression) instanceof Bound.Value value ? value.declared() : of(expression);
  }

  /** The type that a string or NULL is taken for; null when nothing has asked for one. */
  public @Nullable SqlType taken(Expression literal) {
    return literals.get(literal.position());
  }

  /**
   * Like {@link #taken}, and also a type without its modifier. That cuts nothing short, but an
   * interval's modifier says how its text is read, and {@code bit} alone has one digit.
   */
  public @Nullable SqlType shownAs(Expression literal) {
    if (takenWithModifier(literal) instanceof Modified(SqlType type, int _)) {
      SqlType single = type.isArray() ? type.element() : type;
      return single == BuiltinTypes.INTERVAL || single == BuiltinTypes.BIT ? null : type;
    }
    return taken(literal);
  }

  /** The type that a string is taken for if that has a modifier; else null. */
  @Nullable Modified takenWithModifier(Expression literal) {
    return modified.get(literal.position());
  }

  /** Leaves a literal without a type. */
  void forget(Expression literal) {
    literals.remove(literal.position());
  }

  /** What a call's function takes; null for a conversion that is written like a call. */
  public @Nullable Arguments arguments(Expression.FunctionCall call) {
    return calls.get(call);
  }

  /** The type in which several expressions meet; null when there is none. */
  public @Nullable SqlType common(List<Expression> expressions) {
    var known = new ArrayList<SqlType>();
    for (Expression each : expressions) {
      SqlType type = of(each);
      if (type == null) {
        return null;
      }
      if (type != BuiltinTypes.UNKNOWN) {
        known.add(type);
      }
    }
    return known.isEmpty() ? BuiltinTypes.TEXT : UnionTypes.commonOrNull(analysis.coercion, known);
  }
}
