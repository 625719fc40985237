package org.orrery.cluster;

import java.util.TreeMap;

/**
 * What a transaction has written that stays open or prepared while its {@link Writer} goes on. It
 * owns every third time of one table, so the two share chunks but never wait for each other.
 *
 * @param rows all rows at these times, once it has committed
 * @param isPrepared whether it was told so, and has not been asked to end since
 */
record LongWrite(String table, TreeMap<Long, Double> rows, boolean isPrepared) {

  static boolean owns(long time) {
    return time % 3 == 0;
  }

  /** Its rows among some contents. */
  static LongWrite of(String table, Contents contents) {
    var rows = new TreeMap<>(contents.table(table).rows());
    rows.keySet().removeIf(time -> !owns(time));
    return new LongWrite(table, rows, false);
  }

  /** The contents after its commit. */
  Contents after(Contents before) {
    Contents after = before.copy();
    after.table(table).rows().keySet().removeIf(LongWrite::owns);
    after.table(table).rows().putAll(rows);
    return after;
  }

  LongWrite asPrepared(boolean isSo) {
    return new LongWrite(table, rows, isSo);
  }
}
