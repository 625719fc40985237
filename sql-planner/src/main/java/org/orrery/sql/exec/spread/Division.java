package org.orrery.sql.exec.spread;

import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import org.orrery.sql.exec.SharedWork;
import org.orrery.sql.exec.plan.PhysicalPlan;
import org.orrery.sql.exec.scan.ScanSplits;

/** A way to divide the work of a {@link SpreadInput} among nodes. Closing lets the segments go. */
interface Division extends AutoCloseable {

  /**
   * What another node is to do.
   *
   * @param rows about how many it reads
   * @param isKeptHere whether this node has all the files too
   * @param parts what the node is told
   * @param reopen has the next readers on this node do the same, after all others have ended
   */
  record Share(
      String node, long rows, int chunks, boolean isKeptHere, Object parts, Runnable reopen) {}

  /** The shares of the other nodes, in the order of their rows, and the rows that stay here. */
  record Deal(List<Share> shares, long ownRows) {
    long rows() {
      return ownRows + shares.stream().mapToLong(Share::rows).sum();
    }
  }

  /** What the readers on this node share. */
  SharedWork work();

  /** The scan at the bottom; once a look is taken. */
  ScanSplits splits();

  /** The links that run once for each part of the work, each time as a loop of EXPLAIN. */
  List<PhysicalPlan> looping();

  /** From now on adds the rows that this node reads to a map by chunk. */
  void countInto(Map<Long, Long> rows);

  /**
   * Has a reader take a look once the work proves large, and further ones until that says true.
   *
   * @param readsAll whether the readers take all rows
   */
  void watch(long blocksMin, boolean readsAll, Predicate<Sample> look);

  /**
   * Takes the shares of the other nodes out of what nobody has begun.
   *
   * @throws NotPortable when all work stays here
   */
  Deal deal(NodeWeights weights);

  /**
   * Has the next reader find only what comes behind all shares, after all others have ended.
   *
   * @return whether there is such work; false the second time
   */
  boolean reopenLast();

  @Override
  void close();
}
