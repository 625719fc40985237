package org.orrery.sql.exec.window;

/** Computes one window call. */
@FunctionalInterface
interface WindowEvaluator {

  /** Writes the results of a partition's rows. */
  void evaluate(WindowRows rows, int partition, WindowColumn target);
}
