package org.orrery.bench.drawn;

/**
 * A query.
 *
 * @param comparedColumns so many first columns must agree; in the others, LIMIT may choose any of
 *     the rows that tie
 */
record DrawnQuery(String sql, int comparedColumns) {
  /** A query with one right answer. */
  static DrawnQuery of(String sql) {
    return new DrawnQuery(sql, Integer.MAX_VALUE);
  }
}
