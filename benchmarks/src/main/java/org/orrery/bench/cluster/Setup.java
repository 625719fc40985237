package org.orrery.bench.cluster;

import java.util.Locale;

/** What is measured: a column of the table. */
public enum Setup {
  /** A cluster of three nodes. */
  THREE,
  /** A server that is alone. */
  ONE,
  /** PostgreSQL with two standbys, of which a commit waits for the faster, as with three nodes. */
  POSTGRES;

  /** The name as the command line takes it. */
  @Override
  public String toString() {
    return name().toLowerCase(Locale.ROOT);
  }
}
