package org.orrery.cluster.keepers;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Collections;
import java.util.HashSet;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.orrery.base.seam.Clock;
import org.orrery.cluster.keepers.KeeperMessages.Scrutiny;

/** Gives up a node's copies of other nodes' chunks. The only place that does. One thread. */
final class Shedding {

  private final KeptFiles files;
  private final PlacementFile placement;
  private final KeeperDesk desk;
  private final KeeperNodes nodes;
  private final Clock clock;

  /** Keepers that have not answered during this call of {@link #shed}. */
  private final Set<String> silent = new HashSet<>();

  Shedding(
      KeptFiles files, PlacementFile placement, KeeperDesk desk, KeeperNodes nodes, Clock clock) {
    this.files = files;
    this.placement = placement;
    this.desk = desk;
    this.nodes = nodes;
    this.clock = clock;
  }

  /**
   * Gives up the spare copies that all keepers confirm.
   *
   * @param endNanos no further step begins after this
   * @return the bytes that were given up
   */
  long shed(List<KeptFile> spare, long endNanos) throws IOException {
    silent.clear();
    long given = 0;
    Iterator<KeptFile> rest = spare.iterator();
    while (rest.hasNext() && !nodes.isStopped() && clock.nanos() - endNanos < 0) {
      Map<KeptFile, Fingerprint> step = new LinkedHashMap<>();
      for (long bytes = 0; rest.hasNext() && !KeeperMessages.isFull(step.size(), bytes); ) {
        KeptFile file = rest.next();
        if (keepersToAsk(file) != null && files.isCurrent(file)) {
          Fingerprint print = desk.printOf(file);
          step.put(file, print);
          bytes += print.bytes();
        }
      }
      // While one keeper is still fetching, the others need not read their copies again and again.
      given += giveUp(confirmed(step, Scrutiny.LIGHT));
    }
    return given;
  }

  /** Null when this node is a keeper itself, or a keeper is silent. */
  private @Nullable KeeperSet keepersToAsk(KeptFile file) {
    KeeperSet assignment = placement.of(file.chunkId());
    return assignment == null
            || assignment.keepers().contains(nodes.self())
            || !Collections.disjoint(assignment.keepers(), silent)
        ? null
        : assignment;
  }

  private long giveUp(Map<KeptFile, Fingerprint> copies) throws IOException {
    if (copies.isEmpty()) {
      return 0;
    }
    files.setLeaving(copies.keySet());
    try {
      return files.giveUp(confirmed(copies, Scrutiny.THOROUGH));
    } finally {
      files.setLeaving(List.of());
    }
  }

  /**
   * The copies that all keepers confirm, under the placement that this node has before and after.
   */
  private Map<KeptFile, Fingerprint> confirmed(Map<KeptFile, Fingerprint> copies, Scrutiny scrutiny)
      throws IOException {
    Map<Path, KeeperSet> asked = new LinkedHashMap<>();
    for (KeptFile file : copies.keySet()) {
      KeeperSet assignment = keepersToAsk(file);
      if (assignment != null) {
        asked.put(file.path(), assignment);
      }
    }
    Confirmations said = new Confirmations(nodes, asked, nodes.horizonIndex(), scrutiny).await();
    silent.addAll(said.failures().keySet());
    placement.refresh();
    Map<KeptFile, Fingerprint> confirmed = new LinkedHashMap<>();
    for (KeptFile file : copies.keySet()) {
      KeeperSet before = asked.get(file.path());
      if (before == null
          || !before.equals(placement.of(file.chunkId()))
          || !said.lacking(file.path()).isEmpty()) {
        continue;
      }
      Fingerprint own = Objects.requireNonNull(copies.get(file));
      if (own.equals(said.agreed(file.path()))) {
        confirmed.put(file, own);
      } else {
        // Somebody's fingerprint is damaged, and only reading all of a copy tells whose.
        desk.verify(file);
        var _ = new Confirmations(nodes, Map.of(file.path(), before), 0, Scrutiny.THOROUGH).await();
      }
    }
    return confirmed;
  }
}
