package org.orrery.cluster.keepers;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.orrery.cluster.keepers.KeeperMessages.Finding;
import org.orrery.cluster.keepers.KeeperMessages.Holding;
import org.orrery.cluster.keepers.KeeperMessages.Question;
import org.orrery.cluster.keepers.KeeperMessages.Report;
import org.orrery.cluster.keepers.KeeperMessages.Scrutiny;
import org.orrery.storage.chunk.container.SegmentFiles;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Spares a node that copies the leader's files the segments that it has already or need not keep.
 * One copy, one thread.
 */
public final class CopyShortcuts {

  private static final Logger LOG = LoggerFactory.getLogger(CopyShortcuts.class);

  /** So many files are settled at a time. */
  public static final int FILES_MAX = KeeperMessages.FILES_MAX;

  /** Tells the leader that the copy goes on. */
  public interface Pulse {
    void beat() throws IOException;
  }

  private final KeptFiles files;
  private final PlacementFile placement;
  private final KeeperDesk desk;
  private final KeeperNodes nodes;
  private final String leader;
  private final long listedIndex;

  /** Keepers that have failed to answer, and are not waited for again. */
  private final Set<String> silent = new HashSet<>();

  /** The leader's answers hold no later change. */
  private long horizonIndex;

  CopyShortcuts(
      KeptFiles files,
      PlacementFile placement,
      KeeperDesk desk,
      KeeperNodes nodes,
      String leader,
      long listedIndex) {
    this.files = files;
    this.placement = placement;
    this.desk = desk;
    this.nodes = nodes;
    this.leader = leader;
    this.listedIndex = listedIndex;
  }

  /** Whether {@link #settle} knows what to do with a file. */
  public static boolean appliesTo(Path path) {
    return KeptFiles.isSegment(path);
  }

  /**
   * Settles segment files by keeping own copies, and by stubs. The placement must have been copied.
   *
   * @return the other files, which have to be copied, with their lengths on the leader or -1
   */
  public Map<Path, Long> settle(List<Path> paths, Pulse pulse) throws IOException {
    Map<Path, Long> unsettled = new HashMap<>();
    try {
      Map<Path, Fingerprint> onLeader = new HashMap<>();
      List<Finding> findings = askLeader(paths, Scrutiny.LIGHT);
      for (int each = 0; each < paths.size(); each++) {
        if (!settle(paths.get(each), findings.get(each))) {
          onLeader.put(paths.get(each), findings.get(each).print());
        }
        pulse.beat();
      }
      leaveToKeepers(onLeader, pulse);
      onLeader.forEach((path, print) -> unsettled.put(path, print.bytes()));
    } catch (KeeperNodes.TooOld e) {
      LOG.debug("cluster.copy_of_all_segments", e);
      paths.forEach(path -> unsettled.put(path, -1L));
    }
    for (Path path : unsettled.keySet()) {
      if (files.isAway(path)) {
        boolean _ = files.delete(path);
      }
    }
    return unsettled;
  }

  private List<Finding> askLeader(List<Path> paths, Scrutiny scrutiny) throws IOException {
    Report report = Report.await(new Question(listedIndex, scrutiny, paths).send(nodes, leader));
    horizonIndex = Math.max(horizonIndex, report.horizonIndex());
    return report.findings();
  }

  private boolean settle(Path path, Finding onLeader) throws IOException {
    // A change after the listing has removed the file, and will remove it here.
    if (onLeader.holding() == Holding.NOTHING || isRight(files.find(path), onLeader)) {
      return true;
    }
    if (onLeader.holding() == Holding.STUB) {
      files.takeStub(new Stub(path, onLeader.print()));
      return true;
    }
    return false;
  }

  /** Whether this node has the leader's file, or has given it up earlier. */
  private boolean isRight(@Nullable KeptFile own, Finding onLeader) throws IOException {
    if (own == null) {
      return false;
    }
    if (own.away() != null) {
      return onLeader.print().equals(own.away()) || isDamagedOnLeader(own.path(), onLeader);
    }
    desk.verify(own);
    return !own.isDamaged()
        && (onLeader.print().equals(desk.printOf(own)) || isDamagedOnLeader(own.path(), onLeader));
  }

  private boolean isDamagedOnLeader(Path path, Finding onLeader) throws IOException {
    return onLeader.holding() != Holding.STUB
        && askLeader(List.of(path), Scrutiny.THOROUGH).getFirst().holding() == Holding.DAMAGED_COPY;
  }

  /** Takes stubs for the files of other nodes' chunks that all keepers confirm, and drops them. */
  private void leaveToKeepers(Map<Path, Fingerprint> onLeader, Pulse pulse) throws IOException {
    placement.refresh();
    Map<Path, KeeperSet> asked = new TreeMap<>();
    for (Path path : onLeader.keySet()) {
      KeeperSet assignment = placement.of(SegmentFiles.chunkOf(path.getFileName().toString()));
      // A copy here was possibly counted on; it takes the long way, by the keeper's thread.
      if (assignment != null
          && files.find(path) == null
          && !assignment.keepers().contains(nodes.self())
          && Collections.disjoint(assignment.keepers(), silent)) {
        asked.put(path, assignment);
      }
    }
    Confirmations said = new Confirmations(nodes, asked, horizonIndex, Scrutiny.LIGHT).await();
    silent.addAll(said.failures().keySet());
    pulse.beat();
    for (Path path : asked.keySet()) {
      Fingerprint agreed = said.agreed(path);
      if (agreed != null && onLeader.remove(path, agreed)) {
        files.takeStub(new Stub(path, agreed));
      }
    }
  }
}
