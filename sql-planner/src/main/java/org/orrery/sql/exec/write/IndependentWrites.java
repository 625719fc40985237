package org.orrery.sql.exec.write;

import java.util.Set;
import java.util.function.IntUnaryOperator;
import org.jspecify.annotations.Nullable;
import org.orrery.base.list.Each;
import org.orrery.sql.exec.plan.Expr;
import org.orrery.sql.exec.plan.Exprs;
import org.orrery.sql.exec.plan.Modify;
import org.orrery.sql.exec.plan.Plans;
import org.orrery.sql.exec.plan.TableTarget;
import org.orrery.sql.exec.plan.TreeTarget;
import org.orrery.sql.function.FunctionDef;
import org.orrery.storage.api.schema.UniqueKey;

/**
 * Tells whether the executions of a write that have different keys cannot see each other. Then they
 * succeed together only if they would one after the other, and with the same result.
 */
final class IndependentWrites {

  /** Volatile functions whose results do not tell whether other calls came between. */
  private static final Set<String> DRAWS = Set.of("nextval", "gen_random_uuid", "uuid_generate_v4");

  private IndependentWrites() {}

  static boolean suits(Modify write) {
    TreeTarget tree = write.target().tree();
    boolean isOfOneRow =
        switch (write.kind()) {
          case INSERT -> write.traits().listsOneRow();
          case UPDATE, DELETE -> write.traits().readsByKey() && tree == null;
          case MERGE -> false;
        };
    return isOfOneRow
        && !write.traits().hasSubquery()
        && callsAreBlind(write)
        && Each.all(write.target().withParts(), table -> isPlain(table, write))
        && (tree == null
            ? keepsKeys(write, write.target(), write.onConflict(), IntUnaryOperator.identity())
            : Each.all(tree.parts(), part -> keepsKeys(write, part)));
  }

  private static boolean isPlain(TableTarget table, Modify write) {
    return !table.hasTriggerFor(write.kind())
        && !(updates(write) && table.hasTriggerFor(Modify.Kind.UPDATE))
        && Each.none(table.checks(), each -> Exprs.has(each.condition(), IndependentWrites::sees))
        && Each.none(table.computed(), each -> Exprs.has(each.value(), Exprs::runsStatements));
  }

  private static boolean updates(Modify write) {
    Modify.OnConflict conflict = write.onConflict();
    return conflict == null
        ? write.kind() == Modify.Kind.UPDATE
        : !conflict.assignments().isEmpty();
  }

  /** Only the row of an INSERT may draw numbers: other steps take their rows in any order. */
  private static boolean callsAreBlind(Modify write) {
    boolean mayDraw = write.kind() == Modify.Kind.INSERT;
    return !Plans.hasExpression(write.input(), node -> sees(node) && !(mayDraw && isDraw(node)))
        && Each.none(Plans.expressions(write), each -> Exprs.has(each, IndependentWrites::sees));
  }

  /** Whether a call may give another result after an earlier execution. */
  private static boolean sees(Expr node) {
    FunctionDef function = Exprs.called(node);
    return function != null
        && (function.runsStatements()
            || function.isVolatile()
            || function.name().equals("statement_timestamp"));
  }

  private static boolean isDraw(Expr node) {
    return node instanceof Expr.Call call
        && !call.function().runsStatements()
        && DRAWS.contains(call.function().name());
  }

  private static boolean keepsKeys(Modify write, TreeTarget.Part part) {
    Modify.OnConflict conflict = write.onConflict();
    return conflict == null
        || keepsKeys(write, part.target(), conflict.in(part), part.columns()::get);
  }

  /** Rows that are updated together may exchange their keys, which one alone may not. */
  private static boolean keepsKeys(
      Modify write,
      TableTarget target,
      Modify.@Nullable OnConflict conflict,
      IntUnaryOperator namedColumn) {
    if (!updates(write)) {
      return true;
    }
    for (UniqueKey key : target.schema().uniqueKeys()) {
      for (int id : key.columnIds()) {
        int column = target.schema().indexOf(id);
        boolean isKept =
            !target.isComputed(column)
                && (conflict == null
                    ? target.keepsKeys()
                    : conflict.keeps(
                        id, namedColumn.applyAsInt(column), target.columnTypes().size()));
        if (!isKept) {
          return false;
        }
      }
    }
    return true;
  }
}
