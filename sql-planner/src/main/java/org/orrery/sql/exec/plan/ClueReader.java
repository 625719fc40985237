package org.orrery.sql.exec.plan;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.orrery.data.term.TermKind;
import org.orrery.data.type.BuiltinTypes;
import org.orrery.data.type.Oids;
import org.orrery.data.type.SqlType;
import org.orrery.sql.exec.plan.Clue.Reading;
import org.orrery.sql.exec.plan.Clue.Relation;
import org.orrery.sql.exec.plan.Clue.Side;
import org.orrery.sql.function.FunctionDef;

/** Finds the {@link Clue} of one condition. */
final class ClueReader {

  /** Each clue costs an index of the right rows, so further ones are passed over. */
  private static final int INDEXES_MAX = 24;

  /** Built-in equalities under which equal values are equal numbers or bytes, padding aside. */
  private static final Pattern EQUALITY =
      Pattern.compile(
          "(?:int[248]+|float[48]+|bool|bpchar|bytea|name|nametext|oid|text|textname"
              + "|(?:date|enum|interval|numeric|time|timestamp|timestamptz|uuid)_)eq");

  private static final Expr TRUE = new Expr.Constant(1L, BuiltinTypes.BOOL);

  private final int leftWidth;
  private int indexCount;

  ClueReader(int leftWidth) {
    this.leftWidth = leftWidth;
  }

  /**
   * The clue of a condition; null when it has none.
   *
   * @param isBranch whether it is a branch of an OR, for which tests of one side are clue enough
   */
  @Nullable Clue read(Expr condition, boolean isBranch) {
    List<Expr> conjuncts = Exprs.conjuncts(condition);
    var guards =
        new Guards(
            conjuncts.stream().filter(this::isOfLeft).toList(),
            conjuncts.stream().filter(this::isOfRight).toList());
    var clues = new ArrayList<Clue>();
    Band band = Band.of(condition, leftWidth);
    if (band != null && ++indexCount <= INDEXES_MAX) {
      clues.add(guards.around(band));
    }
    for (Expr conjunct : conjuncts) {
      for (Band strip : strips(conjunct)) {
        if (++indexCount <= INDEXES_MAX) {
          clues.add(guards.around(strip));
        }
      }
      Band prefix = Band.ofPrefix(conjunct, leftWidth);
      if (prefix != null && ++indexCount <= INDEXES_MAX) {
        clues.add(new Clue.Prefix(guards.around(prefix)));
      }
      Clue.Terms terms = terms(conjunct);
      if (terms != null && ++indexCount <= INDEXES_MAX) {
        clues.add(guards.around(terms));
      } else if (!isOfLeft(conjunct) && !isOfRight(conjunct) && !Band.isOpenEnded(conjunct)) {
        Clue any = anyOf(branches(conjunct));
        if (any != null) {
          clues.add(any);
        }
      }
    }
    if (clues.isEmpty() && isBranch && !guards.areNone() && ++indexCount <= INDEXES_MAX) {
      var all = new Side(TRUE, Reading.VALUE);
      return guards.around(new Clue.Terms(all, all, Relation.OVERLAP, false));
    }
    return clues.isEmpty() ? null : clues.size() == 1 ? clues.getFirst() : new Clue.AllOf(clues);
  }

  /** What a condition on a shape of each side says about both axes. */
  private List<Band> strips(Expr condition) {
    for (Outlines shapes : Outlines.of(condition)) {
      boolean isReachLeft = isOfLeft(shapes.reach());
      if (!Exprs.inputs(shapes.first()).isEmpty()
          && isOfLeft(shapes.first())
          && isOfRight(shapes.second())
          && (isReachLeft || isOfRight(shapes.reach()))) {
        return List.of(shapes.along(0, isReachLeft), shapes.along(1, isReachLeft));
      }
    }
    return List.of();
  }

  private static List<Expr> branches(Expr condition) {
    return condition instanceof Expr.Or(List<Expr> operands) ? operands : List.of();
  }

  private @Nullable Clue anyOf(List<Expr> branches) {
    var clues = new ArrayList<Clue>();
    for (Expr branch : branches) {
      Clue clue = read(branch, true);
      if (clue == null) {
        return null;
      }
      clues.add(clue);
    }
    return clues.isEmpty() ? null : new Clue.AnyOf(clues);
  }

  private Clue.@Nullable Terms terms(Expr condition) {
    return switch (condition) {
      case Expr.Call(FunctionDef function, List<Expr> both, var _)
          when both.size() == 2 && Oids.isBuiltIn(function.oid()) ->
          terms(function, both.getFirst(), both.getLast());
      case Expr.IsDistinct(Expr a, Expr b, FunctionDef equality, boolean isNegated)
          when isNegated ->
          equal(equality, new Side(a, Reading.VALUE_OR_NULL), new Side(b, Reading.VALUE_OR_NULL));
      case Expr.Quantified(Expr value, Expr array, FunctionDef equality, boolean isAll, var _)
          when !isAll && array.type().element() != null ->
          equal(equality, new Side(value, Reading.VALUE), new Side(array, Reading.ELEMENTS));
      case Expr.IsBoolean(Expr operand, boolean value, boolean isNegated)
          when value && !isNegated ->
          terms(operand);
      default -> null;
    };
  }

  private Clue.@Nullable Terms terms(FunctionDef function, Expr a, Expr b) {
    return switch (function.name()) {
      case "arrayoverlap" -> ofArrays(a, b, false);
      case "arraycontains" -> ofArrays(a, b, true);
      case "arraycontained" -> ofArrays(b, a, true);
      case "jsonb_contains" ->
          paired(new Side(a, Reading.JSON), new Side(b, Reading.JSON), true, false);
      case "jsonb_contained" ->
          paired(new Side(b, Reading.JSON), new Side(a, Reading.JSON), true, false);
      default -> equal(function, new Side(a, Reading.VALUE), new Side(b, Reading.VALUE));
    };
  }

  private Clue.@Nullable Terms equal(FunctionDef function, Side a, Side b) {
    return Oids.isBuiltIn(function.oid()) && EQUALITY.matcher(function.name()).matches()
        ? paired(a, b, false, function.name().equals("bpchareq"))
        : null;
  }

  private Clue.@Nullable Terms ofArrays(Expr a, Expr b, boolean isContainment) {
    SqlType element = a.type().element();
    return element != null && a.type() == b.type() && TermKind.of(a.type(), null) != null
        ? paired(
            new Side(a, Reading.ELEMENTS),
            new Side(b, Reading.ELEMENTS),
            isContainment,
            element.stored() == BuiltinTypes.BPCHAR)
        : null;
  }

  /** Two values, of which the first may contain the second; null unless each is of one side. */
  private Clue.@Nullable Terms paired(Side a, Side b, boolean isContainment, boolean isPadded) {
    if (Exprs.inputs(a.value()).isEmpty() || Exprs.inputs(b.value()).isEmpty()) {
      return null;
    }
    if (isOfLeft(a.value()) && isOfRight(b.value())) {
      return new Clue.Terms(
          a, b, isContainment ? Relation.LEFT_CONTAINS : Relation.OVERLAP, isPadded);
    }
    return isOfLeft(b.value()) && isOfRight(a.value())
        ? new Clue.Terms(b, a, isContainment ? Relation.RIGHT_CONTAINS : Relation.OVERLAP, isPadded)
        : null;
  }

  private boolean isOfLeft(Expr expression) {
    return Exprs.inputs(expression).stream().allMatch(column -> column < leftWidth)
        && Exprs.isSteady(expression)
        && !Exprs.hasEffects(expression)
        && !Exprs.has(expression, each -> each instanceof Expr.Subquery run && isForEachRow(run));
  }

  private static boolean isForEachRow(Expr.Subquery subquery) {
    return !(subquery.plan() instanceof PhysicalPlan.Spool);
  }

  /** The right rows may be kept for several runs, so nothing of an outer row counts. */
  private boolean isOfRight(Expr expression) {
    Set<Integer> inputs = Exprs.inputs(expression);
    return !inputs.isEmpty()
        && inputs.stream().allMatch(column -> column >= leftWidth)
        && Exprs.isFixed(expression)
        && !Exprs.isVolatile(expression)
        && !Exprs.hasEffects(expression);
  }

  /** Tests of each side alone. A row that fails them has no partner, and its values may fail. */
  private record Guards(List<Expr> left, List<Expr> right) {

    boolean areNone() {
      return left.isEmpty() && right.isEmpty();
    }

    Band around(Band band) {
      return new Band(around(band.below()), around(band.above()));
    }

    private Band.@Nullable Limit around(Band.@Nullable Limit limit) {
      return limit == null
          ? null
          : new Band.Limit(guarded(left, limit.ofLeft()), guarded(right, limit.ofRight()));
    }

    Clue.Terms around(Clue.Terms terms) {
      return new Clue.Terms(
          new Side(guarded(left, terms.left().value()), terms.left().reading()),
          new Side(guarded(right, terms.right().value()), terms.right().reading()),
          terms.relation(),
          terms.isPadded());
    }

    private static Expr guarded(List<Expr> tests, Expr value) {
      if (tests.isEmpty()) {
        return value;
      }
      Expr all = tests.size() == 1 ? tests.getFirst() : new Expr.And(tests);
      return new Expr.Case(
          List.of(new Expr.Case.When(all, value)),
          new Expr.Constant(null, value.type()),
          value.type());
    }
  }
}
