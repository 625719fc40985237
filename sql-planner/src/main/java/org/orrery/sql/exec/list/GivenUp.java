package org.orrery.sql.exec.list;

/**
 * Ends the operators of lists that single runs make at less cost. {@link ShortLists} catches it.
 */
final class GivenUp extends RuntimeException {

  GivenUp() {
    super(null, null, false, false);
  }

  /** Gives the lists up unless a condition holds. */
  static void unless(boolean holds) {
    if (!holds) {
      throw new GivenUp();
    }
  }
}
