package org.orrery.sql.exec.plan;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.orrery.base.list.Each;
import org.orrery.sql.function.FunctionDef;

/**
 * The effects of a write's plan beside writing; found once, when the plan is made.
 *
 * @param readsTarget whether the input scans a table that is written
 * @param givesRowsOnce whether no stored row can come twice in the input
 * @param readsLate whether tables may be read or rows locked after rows have been written
 * @param volatileRoutines OIDs of the volatile functions of users that are called, which see the
 *     rows written so far
 * @param callsOnlySets whether all of these return sets of the input's rows
 * @param listsOneRow whether the input is a single row of VALUES
 * @param readsByKey whether the input is what a scan finds by the value of a unique key
 * @param hasSubquery whether any of its expressions has one
 * @param draws the sequences that its own expressions use
 * @param sharesState whether later steps may see a sequence or setting that the input changes
 * @param hasLateEffects whether a step after the input, as DO UPDATE, calls {@code nextval} or its
 *     like
 */
public record WriteTraits(
    boolean readsTarget,
    boolean givesRowsOnce,
    boolean readsLate,
    List<Integer> volatileRoutines,
    boolean callsOnlySets,
    boolean listsOneRow,
    boolean readsByKey,
    boolean hasSubquery,
    SequenceDraws draws,
    boolean sharesState,
    boolean hasLateEffects) {

  private static final WriteTraits NONE =
      new WriteTraits(
          false,
          false,
          false,
          List.of(),
          false,
          false,
          false,
          false,
          SequenceDraws.NONE,
          false,
          false);

  /** The traits of a write of these parts. */
  static WriteTraits of(
      Modify.Kind kind,
      TableTarget target,
      PhysicalPlan input,
      Modify.@Nullable OnConflict onConflict,
      @Nullable List<Expr> returning) {
    var write = new Modify(kind, target, input, onConflict, returning, NONE);
    Set<Long> written = new HashSet<>(Set.of(target.schema().storageId()));
    TreeTarget tree = target.tree();
    if (tree != null) {
      tree.parts().forEach(part -> written.add(part.target().schema().storageId()));
    }
    boolean readsTarget =
        Plans.has(
            input,
            node ->
                node instanceof PhysicalPlan.TableScan scan
                    && written.contains(scan.table().storageId()));
    var called = new ArrayList<FunctionDef>();
    var hasSubquery = new boolean[1];
    Consumer<Expr> noteCalls =
        node -> {
          hasSubquery[0] |= node instanceof Expr.Subquery;
          FunctionDef function = Exprs.called(node);
          if (function != null && function.runsStatements()) {
            called.add(function);
          } else if (node instanceof Expr.Subquery subquery && Plans.readsAround(subquery.plan())) {
            Plans.visitExpressions(subquery.plan(), inner -> addSet(inner, called));
          }
        };
    PhysicalPlan later = afterInput(write);
    Plans.visitExpressions(input, noteCalls);
    Plans.visitExpressions(later, noteCalls);
    boolean callsOnlySets = Each.none(called, FunctionDef::isVolatile);
    addSetsOfRows(input, called);
    SequenceDraws ofInput = SequenceDraws.of(input);
    SequenceDraws ofLater = SequenceDraws.of(later);
    return new WriteTraits(
        readsTarget,
        Plans.givesRowsOnce(input) || isByNames(input, target),
        Each.any(called, each -> each.volatility() != FunctionDef.Volatility.IMMUTABLE)
            || Each.any(Plans.expressions(write), Exprs::hasSubquery)
            || Plans.callsWriter(input)
            || Plans.hasExpression(input, WriteTraits::isSet)
            || (kind == Modify.Kind.INSERT && Plans.rowLock(input) != null),
        called.stream()
            .filter(each -> each.volatility() == FunctionDef.Volatility.VOLATILE)
            .map(FunctionDef::oid)
            .distinct()
            .toList(),
        callsOnlySets,
        source(input) instanceof PhysicalPlan.Values(var rows) && rows.size() == 1,
        source(input) instanceof PhysicalPlan.TableScan scan && scan.isByKey(),
        hasSubquery[0],
        ofInput.and(ofLater),
        ofInput.meet(ofLater) || Plans.hasExpression(input, WriteTraits::setsSetting),
        Plans.hasExpression(later, WriteTraits::isBuiltInWithEffects));
  }

  /** Whether the input takes one row for each name of a stored row, as UPDATE … FROM does. */
  private static boolean isByNames(PhysicalPlan input, TableTarget target) {
    int width = target.columnTypes().size();
    List<Integer> name = List.of(width + Modify.CHUNK_AT, width + Modify.ROW_AT);
    PhysicalPlan plan = input;
    while (plan instanceof PhysicalPlan.Project(PhysicalPlan below, List<Expr> outputs)) {
      name =
          Each.mapped(
              name,
              at ->
                  at >= 0 && at < outputs.size() && outputs.get(at) instanceof Expr.Input column
                      ? column.index()
                      : -1);
      plan = below;
    }
    return plan instanceof PhysicalPlan.DistinctOn first && first.keys().equals(name);
  }

  /** The traits of the same write for a list of different keys, or of new rows. */
  public WriteTraits ofManyRows() {
    return new WriteTraits(
        readsTarget,
        givesRowsOnce,
        readsLate,
        volatileRoutines,
        callsOnlySets,
        false,
        false,
        hasSubquery,
        draws,
        sharesState,
        hasLateEffects);
  }

  /** What a write computes for the rows of its input, also in partitions and children. */
  private static PhysicalPlan afterInput(Modify write) {
    var expressions = new ArrayList<>(Plans.expressions(write));
    TreeTarget tree = write.target().tree();
    for (TreeTarget.Part part : tree == null ? List.<TreeTarget.Part>of() : tree.parts()) {
      for (TableTarget.Check check : part.target().checks()) {
        if (!check.isOfPartition()) {
          expressions.add(check.condition());
        }
      }
    }
    return new PhysicalPlan.Project(new PhysicalPlan.Values(List.of(), List.of()), expressions);
  }

  /** What users' routines show of the order of rows is found out when the write begins. */
  private static boolean isBuiltInWithEffects(Expr node) {
    return node instanceof Expr.Call call
        && call.function().hasEffects()
        && !call.function().runsStatements();
  }

  private static boolean setsSetting(Expr node) {
    return node instanceof Expr.Call call && call.function().name().equals("set_config");
  }

  /** Adds users' functions that return a set for each row while former rows are being written. */
  private static void addSetsOfRows(PhysicalPlan plan, List<FunctionDef> called) {
    switch (plan) {
      case PhysicalPlan.NestedLoop join when join.correlation() >= 0 -> {
        Plans.visitExpressions(join.right(), node -> addSet(node, called));
        addSetsOfRows(join.left(), called);
      }
      case PhysicalPlan.ProjectSet sets -> {
        if (!(source(sets.input()) instanceof PhysicalPlan.Values(var rows) && rows.size() == 1)) {
          sets.calls().forEach(call -> addSet(call, called));
        }
        addSetsOfRows(sets.input(), called);
      }
      case PhysicalPlan.Project _, PhysicalPlan.Filter _, PhysicalPlan.Append _ ->
          Plans.inputs(plan).forEach(input -> addSetsOfRows(input, called));
      default -> {}
    }
  }

  private static void addSet(Expr node, List<FunctionDef> called) {
    if (isSet(node)) {
      called.add(((Expr.Call) node).function());
    }
  }

  private static boolean isSet(Expr node) {
    return node instanceof Expr.Call call && call.function().isSetOfUser();
  }

  /** The node below the projections at the top of a plan. */
  private static PhysicalPlan source(PhysicalPlan plan) {
    return plan instanceof PhysicalPlan.Project project ? source(project.input()) : plan;
  }
}
