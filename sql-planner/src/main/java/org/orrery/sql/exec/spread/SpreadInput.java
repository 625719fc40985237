package org.orrery.sql.exec.spread;

import java.util.List;
import org.jspecify.annotations.Nullable;
import org.orrery.sql.exec.Operator;
import org.orrery.sql.exec.SharedWork;
import org.orrery.sql.exec.eval.Operators;
import org.orrery.sql.exec.plan.PhysicalPlan;
import org.orrery.sql.exec.rows.RowStore;

/** A prepared plan over one scan, of which other nodes may compute parts. */
public interface SpreadInput {
  /** Operators for one reader, who closes them. */
  Operator start();

  /** What the readers share; null unless there may be several, and none has begun. */
  @Nullable SharedWork unbegunWork();

  /** The nodes of the plan, down to the scan. */
  List<PhysicalPlan> links();

  /** Whether a join has exchanged its sides, so that the {@link #links} do not tell what runs. */
  boolean isTurned();

  /** The right inputs of the joins among the {@link #links}, in their order. */
  List<RowStore> tables();

  /** Holds back the right rows of the joins among the {@link #links} that keep them. */
  void holdBack(UnfinishedJoins joins);

  /** The execution. */
  Operators factory();
}
