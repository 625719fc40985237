package org.orrery.sql.exec.window;

import org.orrery.data.Vector;

/** Computes one window call for the pages of some {@link WindowRows}, one after the other. */
interface WindowEvaluator {
  /** Writes the results of the current page to a cleared vector. */
  void evaluate(Vector target);
}
