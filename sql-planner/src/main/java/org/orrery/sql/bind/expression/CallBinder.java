package org.orrery.sql.bind.expression;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import org.apache.calcite.rex.RexCall;
import org.apache.calcite.rex.RexFieldAccess;
import org.apache.calcite.rex.RexInputRef;
import org.apache.calcite.rex.RexNode;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.Invariant;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.base.list.Each;
import org.orrery.data.type.BuiltinTypes;
import org.orrery.data.type.Oids;
import org.orrery.data.type.SqlType;
import org.orrery.data.type.TypeNames;
import org.orrery.sql.algebra.PgForm;
import org.orrery.sql.algebra.PgOperator;
import org.orrery.sql.algebra.PgRelType;
import org.orrery.sql.bind.analysis.Analysis;
import org.orrery.sql.bind.analysis.Bound;
import org.orrery.sql.bind.analysis.CatalogExpressions;
import org.orrery.sql.bind.analysis.Clause;
import org.orrery.sql.bind.analysis.Composites;
import org.orrery.sql.bind.analysis.DomainRules;
import org.orrery.sql.bind.analysis.FunctionResolver;
import org.orrery.sql.bind.analysis.Inlining;
import org.orrery.sql.bind.analysis.InternalFunction;
import org.orrery.sql.bind.analysis.Polymorphism;
import org.orrery.sql.bind.analysis.ResolvedCall;
import org.orrery.sql.bind.analysis.TypeResolver;
import org.orrery.sql.function.CastDef.Context;
import org.orrery.sql.function.FunctionDef;
import org.orrery.sql.function.scalar.DatumSizes;
import org.orrery.sql.parser.ast.Expression;
import org.orrery.sql.parser.ast.Expression.FunctionCall;

/** Calls of functions, aggregates and set-returning functions. */
public final class CallBinder {

  /** OID of the one function that tells a column from an equal value. */
  private static final int PG_COLUMN_SIZE = 1269;

  /** OID of the one function that tells a domain from the type that it is over. */
  private static final int PG_TYPEOF = 1619;

  private final ExpressionBinder binder;
  private final Analysis analysis;

  CallBinder(ExpressionBinder binder) {
    this.binder = binder;
    this.analysis = binder.analysis;
  }

  Bound bind(FunctionCall written) {
    FunctionCall call = isCalled(written) ? written : withoutResults(written);
    Bound rank = HypotheticalRanks.bind(binder, call);
    if (rank != null) {
      return rank;
    }
    if (call.over() != null) {
      return new WindowCallBinder(binder, this).bind(call);
    }
    List<Bound> arguments =
        isCalled(call)
            ? ExpressionBinder.plain(binder.scope, Clause.CALL).calls().arguments(call)
            : arguments(call);
    ResolvedCall resolved;
    try {
      resolved = resolve(call, arguments, !isPlain(call));
    } catch (OrreryException e) {
      List<Bound> arrays = StatisticsLists.asArrays(analysis, arguments);
      if (e.state() == SqlState.UNDEFINED_FUNCTION && !arrays.equals(arguments)) {
        return bind(call, arrays, Objects.requireNonNull(resolve(call, arrays, !isPlain(call))));
      }
      Bound field =
          e.state() == SqlState.UNDEFINED_FUNCTION && call.name().size() == 1 && isPlain(call)
              ? Composites.projection(analysis, arguments, call.name().getFirst())
              : null;
      if (field == null) {
        throw e;
      }
      // An earlier version stored the call as it was written, and its query may group by the row.
      return analysis.isOfCatalogOrDump() ? field : asField(written, field);
    }
    if (resolved == null) {
      return cast(call, arguments.getFirst());
    }
    return bind(call, arguments, resolved);
  }

  /** {@code c(t)} is {@code (t).c}: it reads one column, and follows the column's new name. */
  private Bound asField(FunctionCall call, Bound field) {
    Expression row = call.arguments().getFirst().value();
    var selection = new Expression.FieldSelection(row, call.name().getFirst(), call.position());
    if (analysis.storedNames != null) {
      analysis.storedNames.noteField(call, selection);
    }
    return row instanceof Expression.ColumnRef ? binder.bind(selection) : field;
  }

  private Bound bind(FunctionCall call, List<Bound> arguments, ResolvedCall resolved) {
    if (resolved.function().oid() == PG_TYPEOF && arguments.getFirst().declared().isConstrained()) {
      long domain = Integer.toUnsignedLong(arguments.getFirst().declared().oid());
      return new Bound.Value(
          analysis.constant(BuiltinTypes.REGTYPE, domain),
          BuiltinTypes.REGTYPE,
          -1,
          call.position());
    }
    if (resolved.function().oid() == PG_COLUMN_SIZE && isComputed(arguments.getFirst())) {
      requireFunction(call);
      SqlType type = arguments.getFirst().type();
      FunctionDef size =
          InternalFunction.COMPUTED_SIZE.stable(
              List.of(type), BuiltinTypes.INT4, DatumSizes.computed(type));
      return new Bound.Value(
          analysis.call(size, BuiltinTypes.INT4, resolved.arguments()),
          BuiltinTypes.INT4,
          -1,
          call.position());
    }
    if (isCalled(call)
        && !(resolved.function().implementation()
            instanceof FunctionDef.Implementation.Procedure)) {
      throw wrongKind(call, arguments, "not a procedure", "To call a function, use SELECT.");
    }
    return switch (resolved.function().implementation()) {
      case FunctionDef.Implementation.Aggregate _ -> {
        Bound rank = HypotheticalRanks.bind(binder, call, arguments, resolved.function());
        if (rank != null) {
          yield rank;
        }
        OrderedSets.check(call, resolved.function());
        yield new AggregateBinder(binder, call).bind(resolved);
      }
      case FunctionDef.Implementation.Window _ -> throw withoutWindow(call);
      case FunctionDef.Implementation.SetReturning _ -> {
        requireFunction(call);
        yield checked(resolved, set(call.position(), resolved));
      }
      case FunctionDef.Implementation.Procedure _ -> {
        if (!isCalled(call)) {
          throw wrongKind(call, arguments, "a procedure", "To call a procedure, use CALL.");
        }
        yield value(call, resolved);
      }
      case FunctionDef.Implementation.Scalar _, FunctionDef.Implementation.Planned _ -> {
        requireFunction(call);
        yield checked(resolved, value(call, resolved));
      }
    };
  }

  private static boolean isComputed(Bound argument) {
    return argument.type() != BuiltinTypes.UNKNOWN
        && !(argument instanceof Bound.Value value
            && (value.rex() instanceof RexInputRef || value.rex() instanceof RexFieldAccess));
  }

  /** A call's result, checked against its domains unless the function does that. */
  private Bound checked(ResolvedCall call, Bound.Value result) {
    return DomainRules.fillsRows(call.function())
        ? DomainRules.constrained(analysis, result, result.declared()).as(result.declared())
        : result;
  }

  private Bound.Value value(FunctionCall call, ResolvedCall resolved) {
    RexNode inlined =
        Inlining.inline(
            analysis, binder.clause, resolved.function(), resolved.type(), resolved.arguments());
    return new Bound.Value(
            inlined == null
                ? analysis.call(resolved.function(), resolved.type(), resolved.arguments())
                : inlined,
            resolved.type(),
            -1,
            call.position())
        .as(resolved.domain());
  }

  /** A call without the parameters that only say where a driver puts results. */
  private FunctionCall withoutResults(FunctionCall call) {
    List<Expression.Argument> arguments =
        Each.kept(
            call.arguments(),
            each ->
                !(each.value() instanceof Expression.Parameter parameter)
                    || !analysis.parameters.isVoid(parameter.number()));
    return arguments.size() == call.arguments().size() ? call : call.withArguments(arguments);
  }

  /** Whether it is what a CALL calls. */
  private boolean isCalled(FunctionCall call) {
    return call.position() == analysis.context.calledAt();
  }

  private static OrreryException wrongKind(
      FunctionCall call, List<Bound> arguments, String kind, String hint) {
    String types =
        arguments.stream()
            .map(argument -> TypeNames.format(argument.type(), -1))
            .collect(Collectors.joining(", "));
    return OrreryException.of(SqlState.WRONG_OBJECT_TYPE, "%s(%s) is %s", name(call), types, kind)
        .withHint(hint)
        .at(call.position());
  }

  /** The function of an item of FROM; null when the call is a conversion. */
  public @Nullable ResolvedCall inFrom(FunctionCall written) {
    FunctionCall call = withoutResults(written);
    List<Bound> arguments = arguments(call);
    ResolvedCall resolved = resolve(call, arguments, !isPlain(call));
    if (resolved != null
        && resolved.function().implementation() instanceof FunctionDef.Implementation.Aggregate) {
      throw OrreryException.of(
              SqlState.GROUPING_ERROR,
              "aggregate functions are not allowed in %s",
              Clause.FROM_FUNCTION.label())
          .at(call.position());
    }
    if (resolved != null && resolved.function().kind() == 'p') {
      throw wrongKind(call, arguments, "a procedure", "To call a procedure, use CALL.");
    } else if (resolved != null && resolved.function().kind() == 'w') {
      throw withoutWindow(call);
    } else if (resolved != null) {
      requireFunction(call);
    }
    return resolved;
  }

  private static OrreryException withoutWindow(FunctionCall call) {
    return OrreryException.of(
            SqlState.WRONG_OBJECT_TYPE, "window function %s requires an OVER clause", name(call))
        .at(call.position());
  }

  /**
   * {@code row.name} where {@code name} is no field but a function of such rows; null when it is
   * neither.
   */
  @Nullable Bound ofRow(Expression written, Expression row, String name) {
    if (analysis.functions.functions(name).isEmpty()) {
      return null;
    }
    FunctionCall call = FunctionCall.of(List.of(name), List.of(row), written.position());
    try {
      Bound value = binder.bind(call);
      if (analysis.storedNames != null) {
        analysis.storedNames.noteCall(written, call);
      }
      return value;
    } catch (OrreryException e) {
      if (e.state() == SqlState.UNDEFINED_FUNCTION) {
        return null;
      }
      throw e;
    }
  }

  /** Calls a function by name with bound arguments. */
  Bound.Value invoke(String name, List<Bound> arguments, int position) {
    return invoke(List.of(name), arguments, position);
  }

  /** Calls a function by a name that may have a schema. */
  public Bound.Value invoke(List<String> name, List<Bound> arguments, int position) {
    FunctionCall call = FunctionCall.of(name, List.of(), position);
    ResolvedCall resolved = resolve(call, arguments, true);
    if (resolved == null) {
      throw Invariant.broken("not a function: " + String.join(".", name));
    }
    return new Bound.Value(
        analysis.call(resolved.function(), resolved.type(), resolved.arguments()),
        resolved.type(),
        -1,
        position);
  }

  /** {@code summary -> f(x)}, which is {@code f(summary, x)}. */
  Bound accessor(Bound summary, FunctionCall written) {
    var arguments = new ArrayList<>(List.of(summary));
    arguments.addAll(arguments(written));
    FunctionCall call =
        FunctionCall.of(
            analysis.resolver.accessor(written.name().getLast(), summary.type()),
            List.of(),
            written.position());
    ResolvedCall resolved = resolve(call, arguments, true);
    if (resolved == null) {
      throw Invariant.broken("not a function: " + String.join(".", written.name()));
    }
    return resolved.function().implementation() instanceof FunctionDef.Implementation.SetReturning _
        ? set(call.position(), resolved)
        : value(call, resolved);
  }

  /** The arguments of a call, with those it sorts by when it is of WITHIN GROUP. */
  List<Bound> arguments(FunctionCall call) {
    var arguments = new ArrayList<Bound>();
    for (Expression.Argument argument : call.arguments()) {
      arguments.add(binder.bind(argument.value()));
    }
    if (call.withinGroup()) {
      call.orderBy().forEach(item -> arguments.add(binder.bind(item.expression())));
    }
    return arguments;
  }

  private static boolean isPlain(FunctionCall call) {
    return !call.star()
        && !call.distinct()
        && call.orderBy().isEmpty()
        && call.filter() == null
        && !call.withinGroup();
  }

  static String name(FunctionCall call) {
    return String.join(".", call.name());
  }

  /** Refuses what only aggregates take. */
  private static void requireFunction(FunctionCall call) {
    String feature =
        call.star()
            ? name(call) + "(*)"
            : call.distinct()
                ? "DISTINCT"
                : call.withinGroup()
                    ? "WITHIN GROUP"
                    : !call.orderBy().isEmpty()
                        ? "ORDER BY"
                        : call.filter() != null ? "FILTER" : "";
    if (!feature.isEmpty()) {
      throw OrreryException.of(
              SqlState.WRONG_OBJECT_TYPE,
              "%s specified, but %s is not an aggregate function",
              feature,
              name(call))
          .at(call.position());
    }
  }

  /** Finds the function and converts the arguments; null for a conversion. */
  @Nullable ResolvedCall resolve(FunctionCall call, List<Bound> given, boolean isAggregate) {
    var types = new ArrayList<SqlType>();
    given.forEach(argument -> types.add(argument.type()));
    var names = new ArrayList<String>();
    boolean isVariadic = false;
    for (Expression.Argument argument : call.arguments()) {
      String name = argument.name();
      checkName(argument, names);
      names.add(name == null ? "" : name);
      isVariadic |= argument.variadic();
    }
    while (names.size() < types.size()) {
      names.add("");
    }
    analysis.names(call.name(), call.position());
    FunctionResolver.Match match =
        analysis.resolver.resolve(
            new FunctionResolver.Call(
                call.name(), types, names, isVariadic, Each.mapped(given, Bound::declared)),
            !isAggregate && !prefersFunction(call, given),
            call.position());
    if (match == null) {
      return null;
    }
    analysis.accesses.calls(match.function().oid());
    if (analysis.storedNames != null) {
      analysis.storedNames.note(call, match.function());
    }
    return convert(call, match, given);
  }

  /**
   * Whether {@code date($1)} and its like call a function, which then gives the parameter its type.
   * Only a literal is read as the type of the name.
   */
  private boolean prefersFunction(FunctionCall call, List<Bound> given) {
    return given.size() == 1
        && given.getFirst() instanceof Bound.Parameter
        && analysis.resolver.hasFunctionOfUnknown(call.name());
  }

  /** Named arguments come last, each name once. */
  private static void checkName(Expression.Argument argument, List<String> before) {
    String name = argument.name();
    if (name == null && !before.isEmpty() && !before.getLast().isEmpty()) {
      throw OrreryException.of(
              SqlState.SYNTAX_ERROR, "positional argument cannot follow named argument")
          .at(Positions.start(argument.value()));
    }
    if (name != null && before.contains(name)) {
      throw OrreryException.of(
              SqlState.SYNTAX_ERROR, "argument name \"%s\" used more than once", name)
          .at(argument.position());
    }
  }

  private ResolvedCall convert(FunctionCall call, FunctionResolver.Match match, List<Bound> given) {
    FunctionDef function = match.function();
    var arguments = new ArrayList<Bound>();
    int declared = match.types().size();
    for (int i = 0; i < declared; i++) {
      int index = match.arguments().get(i);
      arguments.add(index == FunctionResolver.DEFAULT ? defaultOf(function, i) : given.get(index));
    }
    var actual = new ArrayList<SqlType>();
    // A routine's body learns its types from its arguments, which have lost their domains by then.
    boolean isBuiltIn = Oids.isBuiltIn(function.oid());
    arguments.forEach(each -> actual.add(isBuiltIn ? Polymorphism.typeOf(each) : each.type()));
    List<SqlType> types =
        Polymorphism.resolve(
            analysis.coercion, actual, match.types(), function.returnType(), call.position());
    if (analysis.storedNames != null) {
      analysis.storedNames.types.note(call, match, types);
    }
    var operands = new ArrayList<RexNode>();
    var elements = new ArrayList<RexNode>();
    for (int i = 0; i < declared; i++) {
      RexNode operand =
          analysis.coercion.argument(
              arguments.get(i), DomainRules.ofArgument(analysis, function, i, types.get(i)));
      boolean isElement = match.variadicFrom() >= 0 && i >= match.variadicFrom();
      (isElement ? elements : operands).add(operand);
    }
    if (match.variadicFrom() >= 0) {
      SqlType array = Polymorphism.arrayOf(types.get(match.variadicFrom()), call.position());
      operands.add(analysis.form(new PgForm.ArrayOf(false), array, elements));
    }
    function =
        Polymorphism.withOutputs(
            analysis.coercion, function, actual, match.types(), call.position());
    boolean isSpread = !call.arguments().isEmpty() && call.arguments().getLast().variadic();
    if (isSpread && function.argumentTypes().getLast() == BuiltinTypes.ANY) {
      if (!PgRelType.typeOf(operands.getLast().getType()).isArray()) {
        throw OrreryException.of(SqlState.DATATYPE_MISMATCH, "VARIADIC argument must be an array")
            .at(call.arguments().getLast().position());
      }
      function = function.withSpreadArguments();
    }
    SqlType result = types.getLast();
    SqlType domain = DomainRules.ofResult(analysis, function, match.types(), arguments);
    if (Polymorphism.isPolymorphic(function.returnType())
        && result.variety() == SqlType.Variety.COMPOSITE
        && function.kind() == 'f') {
      function = function.withRow(result, result.attributes());
      return new ResolvedCall(function, operands, result, function.outputs(), domain);
    }
    return new ResolvedCall(
        function,
        JsonCasts.arguments(analysis, function, operands),
        result,
        function.outputs(),
        domain);
  }

  /** The default of an input, bound from its SQL text and converted as by an assignment. */
  private Bound defaultOf(FunctionDef function, int input) {
    int first = function.argumentTypes().size() - function.defaults().size();
    Bound value = CatalogExpressions.bindDefault(analysis, function.defaults().get(input - first));
    SqlType type = function.argumentTypes().get(input);
    boolean takesAnyType =
        Polymorphism.isPolymorphic(type) || type == BuiltinTypes.ANY || type == BuiltinTypes.RECORD;
    Bound converted =
        takesAnyType ? null : analysis.coercion.tryConvert(value, type, -1, Context.ASSIGNMENT);
    return converted == null ? value : converted;
  }

  private Bound cast(FunctionCall call, Bound argument) {
    SqlType target = new TypeResolver(analysis).find(call.name());
    if (target == null) {
      throw Invariant.broken("a conversion without a type");
    }
    if (analysis.storedNames != null) {
      analysis.storedNames.note(call, target);
    }
    Bound.Value value =
        analysis.coercion.convertOrFail(argument, target, -1, Context.EXPLICIT, call.position());
    return new Bound.Value(value.rex(), value.type(), value.typmod(), call.position()).as(target);
  }

  /** The call that an operator has become, as a column of rows if its function returns a set. */
  Bound.Value ofOperator(Bound.Value value) {
    return value.rex() instanceof RexCall call
            && call.getOperator() instanceof PgOperator operator
            && operator.function().returnsSet()
        ? set(
            value.position(),
            new ResolvedCall(operator.function(), call.getOperands(), value.type(), List.of()))
        : value;
  }

  private Bound.Value set(int position, ResolvedCall resolved) {
    SetCalls collector = binder.setCalls;
    if (binder.clause == Clause.FROM_FUNCTION) {
      throw OrreryException.notSupported("set-returning functions must appear at top level of FROM")
          .at(position);
    }
    if (collector == null) {
      throw OrreryException.notSupported(
              "set-returning functions are not allowed in %s", binder.clause.label())
          .at(position);
    }
    RexNode rex = analysis.call(resolved.function(), resolved.type(), resolved.arguments());
    // Other clauses mean the call in the select list, even if it is volatile.
    boolean isApart = resolved.function().isVolatile() && binder.clause == Clause.SELECT;
    RexNode column = analysis.collations.result(collector.add(rex, isApart, position), resolved);
    SqlType domain = resolved.domain();
    return new Bound.Value(column, resolved.type().base(), -1, position)
        .as(domain != null && domain.isConstrained() ? domain : resolved.type());
  }
}
