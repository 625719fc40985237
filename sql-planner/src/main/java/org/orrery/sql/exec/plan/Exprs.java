package org.orrery.sql.exec.plan;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.orrery.base.list.Each;
import org.orrery.data.PhysicalKind;
import org.orrery.data.type.SqlType;
import org.orrery.sql.function.FunctionDef;

/** Walks over expressions. */
public final class Exprs {

  private static final Set<Integer> CURRENT_SETTING = Set.of(2077, 3294);

  private Exprs() {}

  /** The types of expressions. Asked each time a plan starts, so without a stream. */
  public static List<SqlType> types(List<? extends Expr> expressions) {
    var types = new SqlType[expressions.size()];
    for (int i = 0; i < types.length; i++) {
      types[i] = expressions.get(i).type();
    }
    return List.of(types);
  }

  /** Whether an expression calls a function of users that may write. */
  public static boolean mayWrite(Expr expression) {
    if (isLeaf(expression)) {
      return false;
    }
    return has(expression, Exprs::isWriter);
  }

  static boolean isWriter(Expr node) {
    return calls(node, function -> function.runsStatements() && function.isVolatile());
  }

  /** Whether a node itself calls a function that only the session's thread may call. */
  public static boolean runsStatements(Expr node) {
    return calls(node, FunctionDef::runsStatements);
  }

  /** Whether a node itself calls a function that passes a test. */
  static boolean calls(Expr node, Predicate<FunctionDef> test) {
    FunctionDef function = called(node);
    return function != null && test.test(function);
  }

  /** The function that a node itself calls, be it as its operator; null for none. */
  public static @Nullable FunctionDef called(Expr node) {
    return switch (node) {
      case Expr.Call call -> call.function();
      case Expr.Quantified quantified -> quantified.operator();
      case Expr.IsDistinct distinct -> distinct.equality();
      default -> null;
    };
  }

  /** Indexes of the input columns an expression reads, ascending. All of them when unknown. */
  public static Set<Integer> inputs(Expr expression) {
    var inputs = new TreeSet<Integer>();
    visit(
        expression,
        node -> {
          if (node instanceof Expr.Input(int index, var _)) {
            inputs.add(index);
          }
        });
    return inputs;
  }

  /** The input columns that any of some expressions reads. */
  public static BitSet inputSet(List<Expr> expressions) {
    var read = new BitSet();
    Consumer<Expr> note =
        node -> {
          if (node instanceof Expr.Input column) {
            read.set(column.index());
          }
        };
    for (int i = 0; i < expressions.size(); i++) {
      visit(expressions.get(i), note);
    }
    return read;
  }

  /** Adds the input columns of which an expression asks more than whether they are NULL. */
  public static void addValueInputs(Expr expression, BitSet target) {
    switch (expression) {
      case Expr.IsNull test when test.operand() instanceof Expr.Input -> {}
      case Expr.Input column -> target.set(column.index());
      default -> children(expression).forEach(each -> addValueInputs(each, target));
    }
  }

  /** Whether an expression has the same value for all rows of its input. */
  public static boolean isSameForAllRows(Expr expression) {
    return !has(expression, node -> node instanceof Expr.Input || isVolatileCall(node));
  }

  /** Whether an expression has one value for a run of its plan, and may be computed before it. */
  public static boolean isKnownAtStart(Expr expression) {
    return hasOneValueInRun(expression)
        && !has(
            expression,
            node ->
                node instanceof Expr.Subquery subquery
                    && Plans.hasExpression(subquery.plan(), Exprs::changesState));
  }

  /** The same, but its subqueries may have effects, which should wait until a row needs them. */
  public static boolean hasOneValueInRun(Expr expression) {
    return all(
        expression,
        node ->
            switch (node) {
              case Expr.Input _ -> false;
              case Expr.Subquery subquery -> subquery.plan() instanceof PhysicalPlan.Spool;
              default -> !isVolatileCall(node);
            });
  }

  /** Whether an expression reads neither an outer row nor a subquery. */
  public static boolean isFixed(Expr expression) {
    return !has(expression, node -> node instanceof Expr.Outer || node instanceof Expr.Subquery);
  }

  /** The conditions that all hold when a condition does. None of them is an AND. */
  public static List<Expr> conjuncts(Expr condition) {
    if (!(condition instanceof Expr.And(var operands))) {
      return List.of(condition);
    }
    var all = new ArrayList<Expr>(operands.size());
    for (Expr operand : operands) {
      all.addAll(conjuncts(operand));
    }
    return all;
  }

  /** Whether a subquery is somewhere in the expression. */
  public static boolean hasSubquery(Expr expression) {
    return has(expression, node -> node instanceof Expr.Subquery);
  }

  /**
   * Calls {@code action} for the expression and everything below it, subqueries' plans excluded.
   */
  public static void visit(Expr expression, Consumer<Expr> action) {
    boolean _ =
        has(
            expression,
            node -> {
              action.accept(node);
              return false;
            });
  }

  /**
   * Whether any node that {@link #visit} reaches passes a test. Asked often each time a plan
   * starts, so it makes no lists of the usual nodes' operands.
   */
  public static boolean has(Expr expression, Predicate<Expr> test) {
    if (test.test(expression)) {
      return true;
    }
    if (isLeaf(expression)) {
      return false;
    }
    return switch (expression) {
      case Expr.Call call -> have(call.arguments(), test);
      case Expr.Case branches -> hasInBranches(branches, test);
      case Expr.Constrained constrained ->
          has(constrained.operand(), test)
              || Each.any(constrained.rules(), rule -> hasInPart(rule.condition(), test));
      case Expr.ArrayCast cast -> has(cast.operand(), test) || hasInPart(cast.element(), test);
      default -> have(children(expression), test);
    };
  }

  private static boolean have(List<Expr> expressions, Predicate<Expr> test) {
    for (int i = 0; i < expressions.size(); i++) {
      if (has(expressions.get(i), test)) {
        return true;
      }
    }
    return false;
  }

  private static boolean hasInBranches(Expr.Case branches, Predicate<Expr> test) {
    for (int i = 0; i < branches.whens().size(); i++) {
      Expr.Case.When when = branches.whens().get(i);
      if (has(when.condition(), test) || has(when.result(), test)) {
        return true;
      }
    }
    return has(branches.otherwise(), test);
  }

  /**
   * Whether any of some expressions passes a test. Asked each time a plan starts, so without a
   * stream.
   */
  public static boolean any(List<Expr> expressions, Predicate<Expr> test) {
    for (int i = 0; i < expressions.size(); i++) {
      if (test.test(expressions.get(i))) {
        return true;
      }
    }
    return false;
  }

  /** Whether every node that {@link #visit} reaches passes a test. */
  public static boolean all(Expr expression, Predicate<Expr> test) {
    return !has(expression, test.negate());
  }

  /** Whether a node itself calls a volatile function. */
  public static boolean isVolatileCall(Expr node) {
    return calls(node, FunctionDef::isVolatile);
  }

  /** Tests what reads a value of its expression's operand, which is no input of that expression. */
  private static boolean hasInPart(Expr part, Predicate<Expr> test) {
    return has(part, node -> !(node instanceof Expr.Input) && test.test(node));
  }

  /** Whether an expression is a column, a constant or a parameter, as most are. */
  private static boolean isLeaf(Expr expression) {
    return expression instanceof Expr.Input
        || expression instanceof Expr.Constant
        || expression instanceof Expr.Parameter;
  }

  /** Direct operands of an expression. */
  public static List<Expr> children(Expr expression) {
    return switch (expression) {
      case Expr.Let let -> Stream.concat(let.values().stream(), Stream.of(let.body())).toList();
      case Expr.Held _, Expr.Input _, Expr.Constant _, Expr.Parameter _, Expr.Outer _ -> List.of();
      case Expr.Call call -> call.arguments();
      case Expr.TextCast cast -> List.of(cast.operand());
      case Expr.ArrayCast cast -> List.of(cast.operand());
      case Expr.Relabel relabel -> List.of(relabel.operand());
      case Expr.And and -> and.operands();
      case Expr.Or or -> or.operands();
      case Expr.Not not -> List.of(not.operand());
      case Expr.IsNull test -> List.of(test.operand());
      case Expr.IsBoolean test -> List.of(test.operand());
      case Expr.IsDistinct test -> List.of(test.left(), test.right());
      case Expr.Case branches -> {
        var children = new ArrayList<Expr>();
        for (Expr.Case.When when : branches.whens()) {
          children.add(when.condition());
          children.add(when.result());
        }
        children.add(branches.otherwise());
        yield children;
      }
      case Expr.Coalesce coalesce -> coalesce.operands();
      case Expr.In in -> List.of(in.operand());
      case Expr.Quantified quantified -> List.of(quantified.operand(), quantified.array());
      case Expr.ArrayOf array -> array.elements();
      case Expr.Subscript subscript -> {
        var children = new ArrayList<Expr>(subscript.indexes());
        children.add(subscript.array());
        yield children;
      }
      case Expr.Constrained constrained -> List.of(constrained.operand());
      case Expr.RowOf row -> row.fields();
      case Expr.Subquery subquery -> {
        var children = new ArrayList<Expr>(subquery.captures());
        children.addAll(subquery.operands());
        if (subquery.membership() != null) {
          children.addAll(subquery.membership().operands());
        }
        yield children;
      }
    };
  }

  /** An expression with others in the place of its inputs; null when it has a subquery. */
  public static @Nullable Expr withInputs(Expr expression, Function<Expr.Input, Expr> replacement) {
    return hasSubquery(expression)
        ? null
        : withLeaves(
            expression, leaf -> leaf instanceof Expr.Input input ? replacement.apply(input) : leaf);
  }

  /**
   * An expression with others in the place of its columns and parameters. The plans of subqueries
   * are not entered.
   */
  public static Expr withLeaves(Expr node, UnaryOperator<Expr> replacement) {
    return switch (node) {
      case Expr.Input _, Expr.Outer _, Expr.Parameter _ -> replacement.apply(node);
      default ->
          withChildren(node, Each.mapped(children(node), each -> withLeaves(each, replacement)));
    };
  }

  /** An expression with others in the place of its {@link #children}. */
  public static Expr withChildren(Expr node, List<Expr> parts) {
    int last = parts.size() - 1;
    return switch (node) {
      case Expr.Input _, Expr.Outer _, Expr.Parameter _, Expr.Held _, Expr.Constant _ -> node;
      case Expr.Let _ -> new Expr.Let(parts.subList(0, last), parts.getLast());
      case Expr.Call call -> new Expr.Call(call.function(), parts, call.type());
      case Expr.TextCast cast -> new Expr.TextCast(parts.getFirst(), cast.type(), cast.typmod());
      case Expr.ArrayCast cast -> new Expr.ArrayCast(parts.getFirst(), cast.element(), cast.type());
      case Expr.Relabel relabel -> new Expr.Relabel(parts.getFirst(), relabel.type());
      case Expr.And _ -> new Expr.And(parts);
      case Expr.Or _ -> new Expr.Or(parts);
      case Expr.Not _ -> new Expr.Not(parts.getFirst());
      case Expr.IsNull test -> new Expr.IsNull(parts.getFirst(), test.isNegated());
      case Expr.IsBoolean test ->
          new Expr.IsBoolean(parts.getFirst(), test.value(), test.isNegated());
      case Expr.IsDistinct test ->
          new Expr.IsDistinct(parts.getFirst(), parts.getLast(), test.equality(), test.isNegated());
      case Expr.Case branches -> {
        var whens = new ArrayList<Expr.Case.When>();
        for (int i = 0; i < last; i += 2) {
          whens.add(new Expr.Case.When(parts.get(i), parts.get(i + 1)));
        }
        yield new Expr.Case(whens, parts.getLast(), branches.type());
      }
      case Expr.Coalesce coalesce -> new Expr.Coalesce(parts, coalesce.type());
      case Expr.In in -> new Expr.In(parts.getFirst(), in.values(), in.hasNull());
      case Expr.Quantified any -> any.of(parts.getFirst(), parts.getLast());
      case Expr.ArrayOf array -> new Expr.ArrayOf(parts, array.isNested(), array.type());
      case Expr.Subscript element ->
          new Expr.Subscript(parts.getLast(), parts.subList(0, last), element.type());
      case Expr.Constrained value ->
          new Expr.Constrained(parts.getFirst(), value.rules(), value.type());
      case Expr.RowOf row -> new Expr.RowOf(parts, row.names(), row.type());
      case Expr.Subquery subquery -> withValues(subquery, parts);
    };
  }

  private static Expr withValues(Expr.Subquery subquery, List<Expr> parts) {
    int captured = subquery.captures().size();
    int compared = captured + subquery.operands().size();
    Expr.Subquery.Membership membership = subquery.membership();
    return subquery.with(
        parts.subList(0, captured),
        parts.subList(captured, compared),
        membership == null ? null : membership.with(parts.subList(compared, parts.size())));
  }

  /**
   * Whether it matters for how many rows an expression is computed: it calls a user's function or a
   * function with effects.
   */
  public static boolean hasEffects(Expr expression) {
    return has(expression, Exprs::isCallWithEffects);
  }

  /** Whether a node itself is what {@link #hasEffects} looks for. */
  public static boolean isCallWithEffects(Expr node) {
    return calls(node, function -> function.runsStatements() || function.hasEffects());
  }

  /** Whether an expression calls {@code current_setting}, which sees what other calls have set. */
  public static boolean readsSetting(Expr expression) {
    return has(expression, Exprs::isSettingRead);
  }

  /** Whether a node itself is a call of {@code current_setting}. */
  public static boolean isSettingRead(Expr node) {
    return node instanceof Expr.Call call && CURRENT_SETTING.contains(call.function().oid());
  }

  /** Whether a node itself is a call of a volatile function with {@link #hasEffects effects}. */
  public static boolean changesState(Expr node) {
    return isVolatileCall(node) && isCallWithEffects(node);
  }

  /** Whether a node itself {@link #changesState}, or calls a user's function that returns a set. */
  public static boolean isCountedSet(Expr node) {
    return changesState(node) || calls(node, FunctionDef::isSetOfUser);
  }

  /** Whether an expression calls a volatile function, apart from the plans of its subqueries. */
  public static boolean isVolatile(Expr expression) {
    return has(expression, Exprs::isVolatileCall);
  }

  /** Whether neither an expression nor one of its subqueries calls a volatile function. */
  public static boolean isSteady(Expr expression) {
    return !has(
        expression,
        node ->
            isVolatileCall(node)
                || (node instanceof Expr.Subquery subquery
                    && !Plans.isRepeatable(subquery.plan())));
  }

  /** Whether an expression gives the same value whenever it is computed for equal rows. */
  public static boolean isRepeatable(Expr expression) {
    return !isVolatile(expression) && !hasSubquery(expression);
  }

  /** The same, but it may have subqueries that give all rows and all readers one value. */
  public static boolean isRepeatableInRun(Expr expression) {
    return !has(
        expression,
        node -> node instanceof Expr.Subquery subquery ? !isKept(subquery) : isVolatileCall(node));
  }

  private static boolean isKept(Expr.Subquery subquery) {
    return subquery.isOneValue()
        && (subquery.plan() instanceof PhysicalPlan.Spool
            || (subquery.kind() == Expr.Subquery.Kind.EXISTS && Plans.isPure(subquery.plan())));
  }

  /** Whether nobody can tell when an expression is computed, or how often. */
  public static boolean hasNoTrace(Expr expression) {
    return !has(expression, Exprs::mayLeaveTrace);
  }

  /** Whether a node itself is what {@link #hasNoTrace} looks for. */
  static boolean mayLeaveTrace(Expr node) {
    return node instanceof Expr.Subquery
        || isVolatileCall(node)
        || isCallWithEffects(node)
        || isSettingRead(node)
        || isCountedSet(node);
  }

  /** Whether an expression is made of constants, or parameters too, and immutable calls. */
  public static boolean isConstant(Expr expression, boolean withParameters) {
    return switch (expression) {
      case Expr.Constant _ -> true;
      case Expr.Parameter parameter -> withParameters && !parameter.isInit();
      case Expr.Relabel relabel -> isConstant(relabel.operand(), withParameters);
      case Expr.TextCast cast ->
          !cast.type().isDefined() && isConstant(cast.operand(), withParameters);
      case Expr.Call call ->
          call.function().volatility() == FunctionDef.Volatility.IMMUTABLE
              && !call.function().runsStatements()
              && call.function().implementation() instanceof FunctionDef.Implementation.Scalar
              && areConstant(call.arguments(), withParameters);
      default -> false;
    };
  }

  private static boolean areConstant(List<Expr> expressions, boolean withParameters) {
    for (int i = 0; i < expressions.size(); i++) {
      if (!isConstant(expressions.get(i), withParameters)) {
        return false;
      }
    }
    return true;
  }

  /** Whether an expression has a subquery that runs for each row. */
  public static boolean hasCorrelatedSubquery(Expr expression) {
    return has(
        expression, node -> node instanceof Expr.Subquery subquery && subquery.correlation() >= 0);
  }

  /** Whether a node does more than compare the strings of each row, as a pattern's match does. */
  public static boolean isCostlyCall(Expr node) {
    return node instanceof Expr.Call call
        && !call.function().isLeakproof()
        && any(
            call.arguments(),
            each -> each.type().kind() == PhysicalKind.BYTES && !isSameForAllRows(each));
  }
}
