package org.orrery.sql.algebra;

import java.util.List;
import org.apache.calcite.plan.RelTraitSet;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.RelWriter;
import org.apache.calcite.rel.SingleRel;
import org.orrery.sql.exec.plan.RowIdColumns;
import org.orrery.storage.api.RowLock;
import org.orrery.storage.api.RowWait;

/** Locks the rows of tables that its input was made of. */
public final class LockRowsRel extends SingleRel {
  private final List<Table> tables;
  private final boolean isOfWith;

  /**
   * A table whose rows are locked.
   *
   * @param names where the input names its rows
   */
  public record Table(RowIdColumns names, RowLock lock, RowWait policy) {}

  /** Locks rows of tables. */
  public LockRowsRel(RelNode input, List<Table> tables) {
    this(input, tables, false);
  }

  private LockRowsRel(RelNode input, List<Table> tables, boolean isOfWith) {
    super(input.getCluster(), Rels.traits(input.getCluster()), input);
    this.tables = List.copyOf(tables);
    this.isOfWith = isOfWith;
  }

  /** A query as the body of a WITH query. */
  public static RelNode inWith(RelNode query) {
    return query.accept(
        new PlanShuttle() {
          @Override
          public RelNode visit(RelNode node) {
            return node instanceof LockRowsRel lock
                ? new LockRowsRel(lock.getInput(), lock.tables, true)
                : visitChildren(node);
          }
        });
  }

  /**
   * Whether the rows are a WITH query's. It also locks those that its reader's WHERE leaves out.
   */
  public boolean isOfWith() {
    return isOfWith;
  }

  /** The same locks over an input that names the rows in other columns. */
  public LockRowsRel over(RelNode input, List<Table> moved) {
    return new LockRowsRel(input, moved, isOfWith);
  }

  /** The tables. */
  public List<Table> tables() {
    return tables;
  }

  @Override
  public RelNode copy(RelTraitSet traitSet, List<RelNode> inputs) {
    return new LockRowsRel(inputs.getFirst(), tables, isOfWith);
  }

  @Override
  public RelWriter explainTerms(RelWriter writer) {
    return super.explainTerms(writer).item("tables", tables).item("with", isOfWith);
  }
}
