package org.orrery.sql.plan.bounds;

import java.util.ArrayList;
import java.util.List;
import org.orrery.base.list.Each;
import org.orrery.sql.exec.plan.Expr;
import org.orrery.sql.exec.plan.Exprs;
import org.orrery.sql.exec.plan.PhysicalPlan.TableScan;
import org.orrery.sql.exec.plan.PhysicalPlan.TableScan.Bound;
import org.orrery.sql.exec.plan.Plans;
import org.orrery.sql.exec.plan.ScanIndexes.Branch;
import org.orrery.sql.function.FunctionDef.Volatility;
import org.orrery.storage.api.schema.TableSchema;

/**
 * The branches of an OR such as {@code id < $1 OR id > $2}, each of which names an indexed column.
 * The planner cannot tell whether they leave few rows. So the scan stays one, and storage looks the
 * branches up where that pays, and else leaves out the blocks and chunks that no branch wants.
 */
public final class Alternatives {

  /** Each branch is computed when a scan starts, and tested against each page of statistics. */
  private static final int BRANCHES_MAX = 4096;

  private Alternatives() {}

  /**
   * The branches of the first such OR in a scan's filter; none when it has none.
   *
   * @param bounds what holds for all wanted rows
   */
  public static List<Branch> of(
      TableScan scan, List<Bound> bounds, Expr filter, ConditionBounds derived) {
    if (scan.withBounds(bounds).isByKey()) {
      return List.of();
    }
    for (Expr conjunct : Exprs.conjuncts(filter)) {
      List<List<Bound>> listed = derived.ofJsonbList(conjunct);
      if (!listed.isEmpty()
          && listed.size() <= BRANCHES_MAX
          && Each.all(
              listed,
              each -> !each.isEmpty() && isIndexed(scan.table(), each.getFirst().column()))) {
        return Each.mapped(listed, each -> new Branch(List.of(), each, List.of()));
      }
      if (ConditionBounds.opened(conjunct) instanceof Expr.Or or
          && !Exprs.has(or, Alternatives::waitsForOuterRow)
          && !Exprs.isVolatile(or)) {
        List<Expr> spread = spread(scan.table(), disjuncts(or), derived);
        List<Branch> branches =
            of(scan.table(), spread.size() > BRANCHES_MAX ? disjuncts(or) : spread, derived);
        if (!branches.isEmpty()) {
          return branches;
        }
      }
    }
    return List.of();
  }

  private static List<Expr> disjuncts(Expr condition) {
    Expr opened = ConditionBounds.opened(condition);
    return opened instanceof Expr.Or(List<Expr> operands)
        ? operands.stream().flatMap(each -> disjuncts(each).stream()).toList()
        : List.of(opened);
  }

  /**
   * Gives each branch of an inner OR a branch of its own, where all name indexed columns. A
   * comparison of rows, such as {@code (a, b, c) > (1, 2, 3)}, has such an OR for each further
   * column.
   */
  private static List<Expr> spread(
      TableSchema table, List<Expr> disjuncts, ConditionBounds derived) {
    var spread = new ArrayList<Expr>();
    for (Expr disjunct : disjuncts) {
      List<Expr> conjuncts = Exprs.conjuncts(disjunct);
      List<Expr> inner = disjuncts(conjuncts.getLast());
      if (inner.size() == 1 || of(table, inner, derived).isEmpty()) {
        spread.add(disjunct);
        continue;
      }
      for (Expr each : spread(table, inner, derived)) {
        var all = new ArrayList<>(conjuncts.subList(0, conjuncts.size() - 1));
        all.addAll(Exprs.conjuncts(each));
        spread.add(new Expr.And(all));
      }
    }
    return spread;
  }

  private static List<Branch> of(TableSchema table, List<Expr> disjuncts, ConditionBounds derived) {
    // An OR that reads the row in one branch only has optional bounds.
    if (disjuncts.size() > BRANCHES_MAX
        || disjuncts.stream().filter(each -> !Exprs.isKnownAtStart(each)).count() < 2) {
      return List.of();
    }
    var branches = new ArrayList<Branch>();
    for (Expr disjunct : disjuncts) {
      List<Expr> conjuncts = Exprs.conjuncts(disjunct);
      List<Expr> switches = Each.kept(conjuncts, Exprs::isKnownAtStart);
      if (Exprs.any(switches, each -> Exprs.has(each, Alternatives::waitsForRow))) {
        return List.of();
      }
      var bounds = new ArrayList<Bound>();
      derived.addBounds(disjunct, bounds);
      conjuncts.forEach(each -> bounds.addAll(derived.ofJsonbEquality(each)));
      List<Integer> nulls = derived.nullColumns(conjuncts);
      if (switches.size() < conjuncts.size()
          && Each.none(bounds, bound -> isIndexed(table, bound.column()))
          && Each.none(nulls, column -> isIndexed(table, column))) {
        return List.of();
      }
      branches.add(new Branch(switches, bounds, nulls));
    }
    return branches;
  }

  /** PostgreSQL computes immutable calls ahead. It makes others, which may fail, only for a row. */
  private static boolean waitsForRow(Expr node) {
    return node instanceof Expr.Call call && call.function().volatility() != Volatility.IMMUTABLE;
  }

  /**
   * What is computed of an outer row may fail, and a subquery may have effects, while a row of the
   * scan would not have reached it.
   */
  private static boolean waitsForOuterRow(Expr node) {
    if (node instanceof Expr.Subquery subquery) {
      return !Exprs.isKnownAtStart(node)
          || Plans.hasEffects(subquery.plan())
          || Plans.rowLock(subquery.plan()) != null;
    }
    return !(node instanceof Expr.Outer || node instanceof Expr.Relabel)
        && Exprs.isKnownAtStart(node)
        && (Exprs.has(node, Expr.Outer.class::isInstance)
            || (Exprs.hasSubquery(node) && Exprs.hasEffects(node)));
  }

  /** Whether a column is in an index, or rows are sorted or cut into chunks by it. */
  static boolean isIndexed(TableSchema table, int column) {
    int id = table.columns().get(column).columnId();
    TableSchema.Partitioning partitioning = table.partitioning();
    return table.sortColumnIds().contains(id)
        || table.indexes().stream().anyMatch(index -> index.contains(id))
        || (partitioning != null && partitioning.timeColumnId() == id);
  }
}
