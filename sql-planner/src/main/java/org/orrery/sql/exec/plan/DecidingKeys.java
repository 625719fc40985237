package org.orrery.sql.exec.plan;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.orrery.sql.exec.plan.PlanColumns.Origin;

/**
 * Finds the keys of a grouping that decide which group a row is in. Beside a table's primary key,
 * its other columns do not: {@code GROUP BY d.id, d.name} need not hash the names.
 */
public final class DecidingKeys {

  private DecidingKeys() {}

  /** The indexes of the deciding keys among some columns of a plan; null when all keys decide. */
  public static @Nullable List<Integer> of(PhysicalPlan input, List<Integer> keys) {
    List<@Nullable Origin> origins = new ArrayList<>();
    keys.forEach(key -> origins.add(PlanColumns.origin(input, key)));
    var deciding = new ArrayList<Integer>();
    for (int i = 0; i < keys.size(); i++) {
      Origin origin = origins.get(i);
      if (origin == null || !isDetermined(origin, origins)) {
        deciding.add(i);
      }
    }
    return deciding.size() == keys.size() ? null : deciding;
  }

  private static boolean isDetermined(Origin column, List<@Nullable Origin> keys) {
    var present = new BitSet();
    for (Origin key : keys) {
      if (key != null && PlanColumns.isSameScan(key, column)) {
        present.set(key.position());
      }
    }
    return column.scan().table().isDetermined(column.position(), present::get);
  }
}
