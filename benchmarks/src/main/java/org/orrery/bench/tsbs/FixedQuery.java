package org.orrery.bench.tsbs;

import java.util.Locale;
import org.orrery.bench.target.TargetDialect;

/** A question to the cpu-only data set that has one text for all targets and runs. */
interface FixedQuery {
  String name();

  String sql();

  /** Whether a target understands it, and must give the same answer. */
  boolean suits(TargetDialect dialect);

  default String label() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }
}
