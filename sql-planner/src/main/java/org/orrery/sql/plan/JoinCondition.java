package org.orrery.sql.plan;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.IntUnaryOperator;
import org.apache.calcite.plan.RelOptUtil;
import org.apache.calcite.rex.RexCall;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.rex.RexUtil;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.util.ImmutableBitSet;
import org.jspecify.annotations.Nullable;
import org.orrery.data.type.BuiltinTypes;
import org.orrery.data.type.SqlType;
import org.orrery.sql.algebra.Failures;
import org.orrery.sql.algebra.HashKeys;
import org.orrery.sql.algebra.PgForm;
import org.orrery.sql.algebra.PgOperator;
import org.orrery.sql.algebra.PgRelType;
import org.orrery.sql.algebra.SubqueryFinder;
import org.orrery.sql.exec.plan.Expr;
import org.orrery.sql.exec.plan.Exprs;
import org.orrery.sql.function.set.DistinctElements;

/**
 * A join's condition, taken apart: keys that a hash table finds partners by, and the rest.
 *
 * @param alternatives rows can only be partners when they are equal in one of these; none when the
 *     condition has no keys
 * @param nullsMatch whether NULL equals NULL in the keys
 * @param residual what is left to be tested, over the left columns and then the right ones
 * @param others what else could find the partners
 */
record JoinCondition(
    List<Keys> alternatives, boolean nullsMatch, List<RexNode> residual, Others others) {

  /** More branches of an OR than these are tested row by row. */
  private static final int ALTERNATIVES_MAX = 8;

  /** Expressions over the left input and over the right one that are equal for partners. */
  record Keys(List<Expr> left, List<Expr> right) {
    private Keys() {
      this(new ArrayList<>(), new ArrayList<>());
    }

    private void add(Keys further) {
      left.addAll(further.left);
      right.addAll(further.right);
    }
  }

  /**
   * {@code value = ANY (array)}, where the value is of one input and the array of the other.
   *
   * @param conjunct the comparison as it is among the residual ones
   */
  record Membership(RexNode conjunct, Expr value, Expr array, boolean isArrayLeft) {}

  /**
   * Ways to find partners where there are no keys, or where the keys leave many pairs, as a column
   * that names a tenant does.
   *
   * @param equalities the conjuncts that have become the one set of keys; none for other keys
   * @param membership a residual conjunct whose array could give a key; or null
   * @param branches keys for each branch of a residual OR, with the equalities; or none
   */
  record Others(List<RexNode> equalities, @Nullable Membership membership, List<Keys> branches) {
    private static final Others NONE = new Others(List.of(), null, List.of());
  }

  private JoinCondition(List<Keys> alternatives, boolean nullsMatch, List<RexNode> residual) {
    this(alternatives, nullsMatch, residual, Others.NONE);
  }

  /** The same condition once the array's input has a row for each of its different elements. */
  JoinCondition withKey(Membership any, Expr element) {
    var keys = new Keys();
    keys.left().add(any.isArrayLeft() ? element : any.value());
    keys.right().add(any.isArrayLeft() ? any.value() : element);
    alternatives.forEach(keys::add);
    var rest = new ArrayList<>(residual);
    rest.remove(any.conjunct());
    return new JoinCondition(List.of(keys), false, rest);
  }

  /** The same condition with a hash table for each of {@link Others#branches}. */
  JoinCondition byBranches() {
    return new JoinCondition(others.branches(), false, conjuncts());
  }

  /** The equalities, and behind them the residual conjuncts, which they may guard. */
  List<RexNode> conjuncts() {
    var all = new ArrayList<>(others.equalities());
    all.addAll(residual);
    return all;
  }

  /** The same with the comparison first that a loop finds partners by. */
  List<RexNode> conjunctsBehind(Membership any) {
    List<RexNode> all = conjuncts();
    all.remove(any.conjunct());
    all.addFirst(any.conjunct());
    return all;
  }

  /** The same condition for a hash join in which all rows have one key, of no columns. */
  JoinCondition withEmptyKey() {
    return new JoinCondition(List.of(new Keys()), false, residual);
  }

  /** A condition that no rows meet, as a key that is always NULL: no pair is looked at. */
  static JoinCondition never() {
    List<Expr> key = List.of(new Expr.Constant(null, BuiltinTypes.INT4));
    return new JoinCondition(List.of(new Keys(key, key)), false, List.of());
  }

  /** Whether no residual conjunct counts on another conjunct to keep rows from it. */
  boolean isUnguarded() {
    return residual.stream().noneMatch(Failures::needsGuard);
  }

  /** Whether partners can be found by keys. */
  boolean hasKeys() {
    return !alternatives.isEmpty();
  }

  /** Takes conditions over two inputs apart. */
  static final class Splitter {
    private final RexLowering ofLeft;
    private final RexLowering ofRight;
    private final int leftWidth;
    private final IntUnaryOperator leftColumns;
    private final IntUnaryOperator rightColumns;

    /** For inputs of which the left one has {@code leftWidth} logical columns. */
    Splitter(RexLowering expressions, Lowered left, Lowered right, int leftWidth) {
      this.ofLeft = expressions.over(List.of(left.plan()));
      this.ofRight = expressions.over(List.of(right.plan()));
      this.leftWidth = leftWidth;
      this.leftColumns = left::column;
      this.rightColumns = i -> right.column(i - leftWidth);
    }

    JoinCondition split(List<RexNode> conjuncts) {
      var keys = new Keys();
      var residual = new ArrayList<RexNode>();
      var equalities = new ArrayList<RexNode>();
      for (RexNode conjunct : conjuncts) {
        (addKey(conjunct, false, keys) ? equalities : residual).add(conjunct);
      }
      if (!equalities.isEmpty()) {
        var others = new Others(equalities, membership(residual, true), branches(residual, keys));
        return new JoinCondition(List.of(keys), false, residual, others);
      }
      boolean isGuarded = conjuncts.size() > 1;
      for (RexNode conjunct : conjuncts) {
        List<Keys> alternatives = alternatives(conjunct, isGuarded);
        if (alternatives != null) {
          return new JoinCondition(alternatives, false, residual);
        }
      }
      residual.removeIf(conjunct -> mayBeKey(conjunct, isGuarded) && addKey(conjunct, true, keys));
      return keys.left().isEmpty()
          ? new JoinCondition(
              List.of(),
              true,
              residual,
              new Others(List.of(), membership(residual, isGuarded), List.of()))
          : new JoinCondition(List.of(keys), true, residual);
    }

    /** The keys of the first OR that has some for each branch, each followed by common ones. */
    private List<Keys> branches(List<RexNode> conjuncts, Keys common) {
      for (RexNode conjunct : conjuncts) {
        List<Keys> branches =
            RexUtil.isDeterministic(conjunct) ? alternatives(conjunct, true) : null;
        if (branches != null) {
          branches.forEach(keys -> keys.add(common));
          return branches;
        }
      }
      return List.of();
    }

    private @Nullable Membership membership(List<RexNode> conjuncts, boolean isGuarded) {
      return conjuncts.stream()
          .filter(each -> mayBeKey(each, isGuarded))
          .map(this::membership)
          .filter(Objects::nonNull)
          .findFirst()
          .orElse(null);
    }

    private @Nullable Membership membership(RexNode conjunct) {
      if (!(conjunct instanceof RexCall call) || !ofLeft.isEqualToAny(call)) {
        return null;
      }
      RexNode a = call.getOperands().get(0);
      RexNode b = call.getOperands().get(1);
      boolean isArrayLeft = areLeftAndRight(b, a);
      if (!isArrayLeft && !areLeftAndRight(a, b)) {
        return null;
      }
      SqlType arrayType = PgRelType.typeOf(b.getType());
      // A conversion could make one key of two elements.
      if (!DistinctElements.areKnown(arrayType)
          || !HashKeys.isSame(
              PgRelType.typeOf(a.getType()), Objects.requireNonNull(arrayType.element()))) {
        return null;
      }
      Expr value = isArrayLeft ? ofRight.lower(a, rightColumns) : ofLeft.lower(a, leftColumns);
      Expr array = isArrayLeft ? ofLeft.lower(b, leftColumns) : ofRight.lower(b, rightColumns);
      return Exprs.isRepeatable(value) && Exprs.isSteady(array)
          ? new Membership(conjunct, value, array, isArrayLeft)
          : null;
    }

    private boolean areLeftAndRight(RexNode left, RexNode right) {
      return isOnSide(left, 0, leftWidth) && isOnSide(right, leftWidth, Integer.MAX_VALUE);
    }

    private boolean isOfOneInput(RexNode condition) {
      return isOnSide(condition, 0, leftWidth) || isOnSide(condition, leftWidth, Integer.MAX_VALUE);
    }

    /** A key is computed for all rows, also for those that another test keeps from it. */
    private static boolean mayBeKey(RexNode condition, boolean isGuarded) {
      return !isGuarded || !Failures.needsGuard(condition);
    }

    /** Keys for each branch of an OR; null when no branch has an equality, or one says nothing. */
    private @Nullable List<Keys> alternatives(RexNode conjunct, boolean isAllGuarded) {
      List<RexNode> branches = ofLeft.branches(conjunct);
      if (branches.size() < 2 || branches.size() > ALTERNATIVES_MAX) {
        return null;
      }
      var alternatives = new ArrayList<Keys>();
      boolean hasEquality = false;
      boolean isGuarded = isAllGuarded;
      for (RexNode branch : branches) {
        var keys = new Keys();
        List<RexNode> conjuncts = RelOptUtil.conjunctions(branch);
        for (int i = 0; i < conjuncts.size(); i++) {
          RexNode each = conjuncts.get(i);
          if (mayBeKey(each, isGuarded || i > 0)) {
            addKey(each, false, keys);
          }
          isGuarded |= isOfOneInput(each);
        }
        hasEquality |= !keys.left().isEmpty();
        if (keys.left().isEmpty() && !addTests(conjuncts, keys)) {
          return null;
        }
        alternatives.add(keys);
      }
      return hasEquality ? alternatives : null;
    }

    /**
     * Makes a key of what conditions say of each input alone, as {@code a IS NULL AND b IS NULL}
     * does. All rows that pass have one key, the others NULL. False when nothing is said.
     */
    private boolean addTests(List<RexNode> conjuncts, Keys result) {
      var left = new ArrayList<Expr>();
      var right = new ArrayList<Expr>();
      for (RexNode each : conjuncts) {
        if (Failures.mayFail(each)
            || SubqueryFinder.hasSubquery(each)
            || !RexUtil.isDeterministic(each)) {
          continue;
        }
        if (isOnSide(each, 0, leftWidth)) {
          left.add(ofLeft.lower(each, leftColumns));
        } else if (isOnSide(each, leftWidth, Integer.MAX_VALUE)) {
          right.add(ofRight.lower(each, rightColumns));
        }
      }
      result.left().add(trueOrNull(left));
      result.right().add(trueOrNull(right));
      return !left.isEmpty() || !right.isEmpty();
    }

    private static Expr trueOrNull(List<Expr> conditions) {
      var yes = new Expr.Constant(1L, BuiltinTypes.BOOL);
      return conditions.isEmpty()
          ? yes
          : new Expr.Case(
              List.of(new Expr.Case.When(new Expr.And(conditions), yes)),
              new Expr.Constant(null, BuiltinTypes.BOOL),
              BuiltinTypes.BOOL);
    }

    private boolean addKey(RexNode conjunct, boolean nullsMatch, Keys result) {
      if (!(conjunct instanceof RexCall call)
          || !(nullsMatch ? isNotDistinct(call) : isEquality(call))) {
        return false;
      }
      RexNode a = call.getOperands().get(0);
      RexNode b = call.getOperands().get(1);
      boolean isInOrder = areLeftAndRight(a, b);
      if (!isInOrder && !areLeftAndRight(b, a)) {
        return false;
      }
      if (!HashKeys.areComparable(PgRelType.typeOf(a.getType()), PgRelType.typeOf(b.getType()))) {
        return false;
      }
      HashKeys keys =
          ofLeft.keys(
              ofLeft.lower(isInOrder ? a : b, leftColumns),
              ofRight.lower(isInOrder ? b : a, rightColumns));
      result.left().add(keys.left());
      result.right().add(keys.right());
      return true;
    }

    private static boolean isEquality(RexCall call) {
      return call.getKind() == SqlKind.EQUALS && call.getOperator() instanceof PgOperator;
    }

    private static boolean isNotDistinct(RexCall call) {
      return call.getOperator() instanceof PgForm form
          && form.form() instanceof PgForm.IsDistinct distinct
          && distinct.isNegated();
    }

    private static boolean isOnSide(RexNode node, int from, int to) {
      ImmutableBitSet bits = RelOptUtil.InputFinder.bits(node);
      return !bits.isEmpty() && bits.nth(0) >= from && bits.length() <= to;
    }
  }
}
