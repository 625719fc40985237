package org.orrery.sql.exec.eval;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.data.Batch;
import org.orrery.data.PackedViews;
import org.orrery.data.PhysicalKind;
import org.orrery.data.Vector;
import org.orrery.data.type.BuiltinTypes;
import org.orrery.data.type.Oids;
import org.orrery.data.type.SqlType;
import org.orrery.sql.exec.ExecutionContext;
import org.orrery.sql.exec.plan.Expr;
import org.orrery.sql.exec.plan.Exprs;
import org.orrery.sql.exec.plan.PhysicalPlan;
import org.orrery.sql.exec.plan.ScanValues;
import org.orrery.sql.function.FunctionDef;
import org.orrery.sql.function.RandomNumbers;
import org.orrery.sql.function.ScalarKernel;
import org.orrery.sql.function.kernel.SmallNumerics;

/** Makes evaluators of expressions for one execution. */
public final class ExpressionCompiler {

  /**
   * OIDs of array_ndims, array_lower, array_upper, array_length and cardinality, which read nothing
   * of an array but its dimensions.
   */
  private static final Set<Integer> OF_DIMENSIONS = Set.of(748, 2091, 2092, 2176, 3179);

  /** The OID of {@code random()}. */
  private static final int RANDOM = 1598;

  private static final int KEPT_ELEMENTS_MIN = 8;

  private final ExecutionContext context;
  private final Subplans operators;
  private final @Nullable RoutineVariables variables;

  /** The values of the {@link Expr.Let} whose body is compiled. */
  private Vector[] held = {};

  /** The calls that are repeated in the expressions whose parts are compiled. */
  private @Nullable RepeatedCalls repeated;

  private @Nullable KeptValues kept;

  /** Keeps the {@link ScanValues} while a condition of a scan is compiled; else null. */
  private @Nullable KeptValues ofScan;

  private final SettledSubqueries settled;

  /** See {@link #wrapping}. */
  private @Nullable Wrapper wrapper;

  /** Decides the evaluator of each node of an expression. */
  @FunctionalInterface
  public interface Wrapper {
    /** The evaluator of a node, of which {@code own} makes the usual one with {@code compiler}. */
    Evaluator of(Expr node, ExpressionCompiler compiler, Supplier<Evaluator> own);
  }

  /**
   * A compiler for one execution.
   *
   * @param context the execution
   * @param operators makes the operators of subqueries
   */
  public ExpressionCompiler(ExecutionContext context, Subplans operators) {
    this(context, operators, null, new SettledSubqueries());
  }

  private ExpressionCompiler(
      ExecutionContext context,
      Subplans operators,
      @Nullable RoutineVariables variables,
      SettledSubqueries settled) {
    this.settled = settled;
    this.context = context;
    this.operators = operators;
    this.variables = variables;
  }

  /** A compiler of expressions whose parameters are a routine's variables. */
  public ExpressionCompiler over(RoutineVariables routine) {
    return new ExpressionCompiler(context, operators, routine, settled);
  }

  /** A compiler of expressions that find the values of a {@link Expr.Let} in an array. */
  ExpressionCompiler holding(Vector[] values) {
    var inner = new ExpressionCompiler(context, operators, variables, settled);
    inner.held = values;
    inner.ofScan = ofScan;
    inner.wrapper = wrapper;
    return inner;
  }

  /** A compiler of expressions with repeated calls. */
  ExpressionCompiler sharing(RepeatedCalls calls) {
    ExpressionCompiler inner = holding(held);
    inner.kept = kept();
    inner.repeated = calls;
    return inner;
  }

  ExecutionContext context() {
    return context;
  }

  /** Whether a stable function gives the same for as long as the evaluators live. */
  boolean keepsSettings() {
    return variables == null && operators.keepsSettings();
  }

  /** Whether its evaluators read a routine's variables, and so outlive an execution. */
  boolean readsVariables() {
    return variables != null;
  }

  boolean isSharing() {
    return repeated != null;
  }

  /** The subqueries that are compiled as constants. */
  public SettledSubqueries settled() {
    return settled;
  }

  /** Whether it shows in which order the calls of a function are made. */
  public boolean showsOrder(FunctionDef function) {
    return function.hasEffects()
        || (function.oid() == RANDOM && context.session(RandomNumbers.class).isSeeded());
  }

  /**
   * Whether a new evaluator may take over. Most subqueries would lose what they have kept, and
   * calls of users' functions can be counted.
   */
  public static boolean mayCompileAgain(Expr expression) {
    return !Exprs.has(
        expression,
        node ->
            node instanceof Expr.Subquery subquery
                ? !isSpooledValue(subquery)
                : Exprs.runsStatements(node));
  }

  private static boolean isSpooledValue(Expr.Subquery subquery) {
    return subquery.kind() == Expr.Subquery.Kind.SCALAR
        && subquery.plan() instanceof PhysicalPlan.Spool
        && SettledSubqueries.maySettle(subquery);
  }

  /** Evaluators for several expressions. */
  public List<Evaluator> compileAll(List<? extends Expr> expressions) {
    var evaluators = new ArrayList<Evaluator>(expressions.size());
    for (int i = 0; i < expressions.size(); i++) {
      evaluators.add(compile(expressions.get(i)));
    }
    return evaluators;
  }

  /**
   * The compiler for a condition or a bound of a scan. Its {@link ScanValues} are computed once for
   * the statement, or for each use where a setting may change meanwhile.
   */
  public ExpressionCompiler forScan(Expr expression) {
    if (variables != null || !Exprs.has(expression, ScanValues::isCall)) {
      return this;
    }
    ExpressionCompiler inner = holding(held);
    inner.kept = kept();
    inner.ofScan = operators.keepsSettings() ? kept() : new KeptValues();
    return inner;
  }

  /** A compiler that has a wrapper decide its evaluators. */
  public ExpressionCompiler wrapping(Wrapper evaluators) {
    ExpressionCompiler inner = holding(held);
    inner.wrapper = evaluators;
    return inner;
  }

  /** An evaluator for an expression. */
  public Evaluator compile(Expr expression) {
    return wrapper == null
        ? shared(expression)
        : wrapper.of(expression, this, () -> shared(expression));
  }

  private Evaluator shared(Expr expression) {
    return repeated == null ? own(expression) : repeated.of(expression, () -> own(expression));
  }

  private Evaluator own(Expr expression) {
    return switch (expression) {
      case Expr.Input(int index, SqlType type) when type.kind() == PhysicalKind.BYTES ->
          (input, selection, count) -> PackedViews.narrowed(input.column(index), selection, count);
      case Expr.Input(int index, SqlType _) -> (input, _, _) -> input.column(index);
      case Expr.Constant(var value, SqlType type) -> new ConstantEvaluator(type, value);
      case Expr.Parameter(int index, SqlType _) when variables != null -> variables.value(index);
      case Expr.Parameter(int index, SqlType type) ->
          new ConstantEvaluator(type, context.parameter(index));
      case Expr.Outer(int correlation, int index, SqlType type) ->
          new OuterEvaluator(context, correlation, index, type);
      case Expr.Call call when ofScan != null && ScanValues.isCall(call) ->
          ofScan.of(call, () -> call(call));
      case Expr.Call call -> isSameInAllRuns(call) ? kept().of(call, () -> call(call)) : call(call);
      case Expr.ArrayCast cast ->
          new ArrayCastEvaluator(compile(cast.operand()), compile(cast.element()), cast);
      case Expr.TextCast cast -> once(cast, textCast(cast));
      case Expr.Relabel(Expr operand, SqlType _) -> compile(operand);
      case Expr.And(var operands) ->
          once(expression, new LogicEvaluator(compileAll(operands), true));
      case Expr.Or(var operands) -> once(expression, or(operands));
      case Expr.Not(Expr operand) -> once(expression, new TestEvaluators.Not(compile(operand)));
      case Expr.IsNull(Expr operand, boolean isNegated) ->
          once(expression, new TestEvaluators.IsNull(compile(operand), isNegated));
      case Expr.IsBoolean(Expr operand, boolean value, boolean isNegated) ->
          new TestEvaluators.IsBoolean(compile(operand), value, isNegated);
      case Expr.IsDistinct distinct ->
          new TestEvaluators.IsDistinct(
              compile(distinct.left()),
              compile(distinct.right()),
              kernel(distinct.equality(), distinct.left().type(), distinct.right().type()),
              context,
              distinct.isNegated());
      case Expr.Let let -> new LetEvaluator(let, this);
      case Expr.Held(int index, SqlType _) -> (_, _, _) -> held[index];
      case Expr.Case branches -> once(branches, branches(branches));
      case Expr.Coalesce(var operands, SqlType type) ->
          once(expression, new CoalesceEvaluator(compileAll(operands), type));
      case Expr.In in -> new InEvaluator(compile(in.operand()), in);
      case Expr.Quantified quantified when QuantifiedEvaluator.isOfColumns(quantified) ->
          compile(QuantifiedEvaluator.oneByOne(quantified));
      case Expr.Quantified quantified ->
          new QuantifiedEvaluator(
              context,
              compile(quantified.operand()),
              compile(quantified.array()),
              quantified,
              variables == null && Exprs.isSameForAllRows(quantified.array()));
      case Expr.ArrayOf array -> array(array);
      case Expr.Subscript(Expr.Parameter(int index, SqlType _), var places, SqlType type)
          when variables != null ->
          new VariableElement(() -> variables.array(index), compileAll(places), type);
      case Expr.Subscript(Expr.Parameter(int index, SqlType _), var places, SqlType type)
          when context.expandedParameter(index) != null ->
          new VariableElement(() -> context.expandedParameter(index), compileAll(places), type);
      case Expr.Subscript subscript ->
          once(
              subscript,
              new ArrayEvaluators.Subscript(
                  compile(subscript.array()), compileAll(subscript.indexes()), subscript));
      case Expr.Constrained constrained ->
          new ConstrainedEvaluator(compile(constrained.operand()), constrained.rules(), this);
      case Expr.RowOf row -> new ArrayEvaluators.Row(compileAll(row.fields()), row);
      case Expr.Subquery subquery -> subquery(subquery);
    };
  }

  private Evaluator branches(Expr.Case branches) {
    return variables == null && LabelEvaluator.suits(branches)
        ? new LabelEvaluator(branches, this)
        : new CaseEvaluator(branches, this);
  }

  private Evaluator textCast(Expr.TextCast cast) {
    return new CallEvaluator(
        this,
        new TextCastKernel(cast),
        true,
        TextCastKernel.volatility(cast),
        List.of(compile(cast.operand())),
        cast.type());
  }

  /** A long list of parameters is put together once. */
  private Evaluator array(Expr.ArrayOf array) {
    Supplier<Evaluator> made =
        () -> new ArrayEvaluators.Construct(compileAll(array.elements()), array);
    boolean isKept =
        variables == null
            && array.elements().size() >= KEPT_ELEMENTS_MIN
            && !Exprs.any(array.elements(), each -> !Exprs.isConstant(each, true));
    return isKept ? kept().of(array, made) : made.get();
  }

  /** An expression's evaluator, which runs once for a batch if no row matters. */
  private Evaluator once(Expr expression, Evaluator ofRows) {
    return variables == null && UniformEvaluator.suits(expression)
        ? new UniformEvaluator(ofRows, expression.type())
        : ofRows;
  }

  /** A routine's variables change between calls, so an array of its patterns would not be kept. */
  private Evaluator or(List<Expr> operands) {
    return new LogicEvaluator(
        compileAll(variables == null ? PatternTests.gathered(operands) : operands), false);
  }

  private Evaluator subquery(Expr.Subquery subquery) {
    Expr known = settled.of(subquery);
    if (known != null) {
      return compile(known);
    }
    Expr.Subquery.Membership membership = subquery.membership();

    var evaluator =
        new SubqueryEvaluator(
            context,
            operators,
            subquery,
            compileAll(subquery.captures()),
            compileAll(membership == null ? subquery.operands() : membership.operands()));
    settled.note(subquery, evaluator);
    return evaluator;
  }

  /** Whether a call is compiled for an outer row, and has the same value for all outer rows. */
  private boolean isSameInAllRuns(Expr.Call call) {
    return !context.isParallelSafe()
        && variables == null
        && UniformEvaluator.suits(call)
        && operators.keepsSettings();
  }

  private synchronized KeptValues kept() {
    kept = kept == null ? new KeptValues() : kept;
    return kept;
  }

  private Evaluator call(Expr.Call call) {
    CollatedComparison direct = CollatedComparison.of(call);
    if (direct != null) {
      return new CallEvaluator(
          this, direct.kernel(), call.function(), compileAll(direct.texts()), call.type());
    }
    // Grafana groups times by floor(extract(epoch FROM time) / 60) * 60.
    if (isBuiltIn(call, "floor")
        && call.arguments().getFirst() instanceof Expr.Call quotient
        && isBuiltIn(quotient, "numeric_div")) {
      return new CallEvaluator(
          this,
          SmallNumerics.flooredQuotient(),
          quotient.function(),
          arguments(quotient),
          call.type());
    }
    var evaluator =
        new CallEvaluator(
            this,
            kernel(call.function(), Exprs.types(call.arguments()), call.type()),
            call.function(),
            arguments(call),
            call.type());
    return call.function().hasEffects()
            && Exprs.any(call.arguments(), ExpressionCompiler::seesEffects)
        ? new SingleRowsEvaluator(evaluator, call.type())
        : evaluator;
  }

  private static boolean isBuiltIn(Expr.Call call, String name) {
    return Oids.isBuiltIn(call.function().oid()) && call.function().name().equals(name);
  }

  private static boolean seesEffects(Expr argument) {
    return Exprs.readsSetting(argument) || Exprs.has(argument, Exprs::changesState);
  }

  /** Evaluators of a call's arguments; of an array's dimensions alone where nothing else counts. */
  private List<Evaluator> arguments(Expr.Call call) {
    if (variables != null
        && OF_DIMENSIONS.contains(call.function().oid())
        && call.arguments().getFirst() instanceof Expr.Parameter(int index, SqlType _)) {
      var evaluators = new ArrayList<Evaluator>();
      evaluators.add(new VariableDimensions(variables, index));
      evaluators.addAll(compileAll(call.arguments().subList(1, call.arguments().size())));
      return evaluators;
    }
    return compileAll(call.arguments());
  }

  /** The kernel of a comparison of two types. */
  static ScalarKernel kernel(FunctionDef comparison, SqlType left, SqlType right) {
    return kernel(comparison, List.of(left, right), BuiltinTypes.BOOL);
  }

  /** The kernel of a scalar function for arguments of these types. */
  private static ScalarKernel kernel(
      FunctionDef function, List<SqlType> argumentTypes, SqlType resultType) {
    return switch (function.implementation()) {
      case FunctionDef.Implementation.Scalar(ScalarKernel kernel) ->
          kernel.forTypes(argumentTypes, resultType);
      case FunctionDef.Implementation.Procedure(ScalarKernel kernel) ->
          kernel.forTypes(argumentTypes, resultType);
      case FunctionDef.Implementation.Planned(String message) ->
          throw OrreryException.notSupported("%s", message);
      // A user's operator may have a function of any kind.
      case FunctionDef.Implementation.SetReturning _ ->
          throw OrreryException.of(
              SqlState.DATATYPE_MISMATCH,
              "function %s must not return a set here",
              function.name());
      case FunctionDef.Implementation.Aggregate _, FunctionDef.Implementation.Window _ ->
          throw OrreryException.of(
              SqlState.WRONG_OBJECT_TYPE, "%s is not a plain function", function.name());
    };
  }

  /** The value of an expression that reads no input and is needed once. It must not be changed. */
  public @Nullable Object valueOf(Expr expression) {
    if (expression instanceof Expr.Constant constant) {
      return constant.value();
    }
    return expression instanceof Expr.Parameter parameter && variables == null
        ? context.parameter(parameter.index())
        : evaluateOnce(compile(expression));
  }

  /** Evaluates an expression that reads no input; the value is as given by {@link Vector#get}. */
  public static @Nullable Object evaluateOnce(Evaluator evaluator) {
    return evaluator.evaluate(NO_COLUMNS, null, 1).get(0);
  }

  private static final Batch NO_COLUMNS = new Batch(new Vector[0], 1);
}
