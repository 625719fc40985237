package org.orrery.sql.exec.eval;

import java.util.List;
import org.jspecify.annotations.Nullable;
import org.orrery.sql.exec.ExecutionContext;
import org.orrery.sql.exec.Operator;
import org.orrery.sql.exec.plan.PhysicalPlan;

/** What an operator needs from its execution: its inputs, its expressions and the context. */
public interface Operators extends Subplans {

  /** The execution. */
  ExecutionContext context();

  /** The compiler of the plan's expressions. */
  ExpressionCompiler expressions();

  /** Whether storage is known to find many rows for a scan. Asks once in an execution. */
  boolean findsMany(PhysicalPlan.TableScan scan);

  /** The positions of a union's inputs that this run reads. Other partitions may not be locked. */
  List<Integer> chosen(PhysicalPlan.Append union);

  /** Starts a sort that uses no index, and is not measured. */
  Operator sorted(PhysicalPlan.Sort sort);

  /** Starts a join over given left rows. */
  Operator join(PhysicalPlan.NestedLoop join, Operator left);

  /**
   * A subquery's sort over only the first few rows of the table that it sorts by; null for none. If
   * it gives so many rows, these are the first ones of the whole sort.
   */
  @Nullable PhysicalPlan overFirstRows(PhysicalPlan.Sort sort, int rowCount);
}
