package org.orrery.sql.exec.spread;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import org.orrery.sql.exec.fragment.PortableReader;
import org.orrery.sql.exec.fragment.PortableWriter;
import org.orrery.sql.exec.join.JoinBuild;

/**
 * Joins of a shared scan that give right rows by whether any left row is their partner, as RIGHT
 * JOIN does. No node can know that alone. So all hold those rows back, the others tell the leader
 * which have found a partner, and the leader gives them last. One thread at a time.
 */
public final class UnfinishedJoins {
  /** From the top of the plan down. */
  private final List<JoinBuild> builds = new ArrayList<>(0);

  /** Holds a join's right rows back; before its last reader has ended. */
  public void hold(JoinBuild build) {
    build.beginProbe();
    builds.add(build);
  }

  /** How many joins are held. */
  public int count() {
    return builds.size();
  }

  /** On another node, after its readers have ended. */
  public void write(PortableWriter target) {
    builds.forEach(build -> target.write(build.matched().toByteArray()));
  }

  /** On the leader, for each answer that counts. */
  void read(PortableReader source) {
    builds.forEach(build -> build.addMatched(BitSet.valueOf(source.read(byte[].class))));
  }

  /** Has the next reader give what was held back; false when there is no such join. */
  boolean release() {
    boolean isAny = !builds.isEmpty();
    builds.forEach(JoinBuild::cancelProbe);
    builds.clear();
    return isAny;
  }
}
