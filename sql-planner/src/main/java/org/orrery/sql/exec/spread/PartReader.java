package org.orrery.sql.exec.spread;

import java.util.List;
import org.orrery.sql.exec.Operator;
import org.orrery.sql.exec.fragment.PortableReader;
import org.orrery.sql.exec.fragment.PortableWriter;
import org.orrery.sql.exec.plan.PhysicalPlan;

/**
 * An operator whose input may be read in parts by several threads and nodes.
 *
 * @param <T> what becomes of a part
 */
public interface PartReader<T> {
  /** The operator's own plan over some input, which is what another node runs. */
  PhysicalPlan over(PhysicalPlan input);

  /** Whether other nodes should help, judged by what this node has done so far. Any thread. */
  default boolean isWorthSharing(Sample sample) {
    return true;
  }

  /** Reads all of the input. */
  T readAll();

  /** Reads a part to its end, and closes it. Called by several threads. */
  T read(Operator part);

  /**
   * Says that the results of further {@link #read}s may be dropped, so these must share nothing.
   */
  default void keepPartsApart() {}

  /** Puts the results of parts together, at least one; they are not used afterwards. */
  T merge(List<T> parts);

  /** How many values the leader makes of a merged result; 0 if they are few. */
  default long valueCount(T result) {
    return 0;
  }

  /** Writes a result for the leader. */
  void write(T result, PortableWriter target);

  /** Reads what another node has written. */
  T decode(PortableReader source);
}
