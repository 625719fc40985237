package org.orrery.cluster.keepers;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import org.orrery.base.seam.Rng;
import org.orrery.cluster.keepers.KeeperMessages.Question;
import org.orrery.cluster.keepers.KeeperMessages.Scrutiny;

/**
 * Looks for damage that nobody has met, a little in each round. A follower reads its copies. On the
 * leader the engine does that, and the scrubber names files to the other nodes, which so learn of
 * any that they have lost without a trace. One thread.
 */
final class Scrubber {

  /** With a round a minute about a megabyte a second, as the engine reads on the leader. */
  private static final long ROUND_BYTES = 64L << 20;

  /** What a file counts for at least. */
  private static final long FILE_BYTES_MIN = 64 << 10;

  private final KeptFiles files;
  private final KeeperDesk desk;
  private final KeeperNodes nodes;
  private final Rng rng;
  private final Deque<KeptFile> remaining = new ArrayDeque<>();

  Scrubber(KeptFiles files, KeeperDesk desk, KeeperNodes nodes, Rng rng) {
    this.files = files;
    this.desk = desk;
    this.nodes = nodes;
    this.rng = rng;
  }

  void round() throws IOException {
    if (remaining.isEmpty()) {
      remaining.addAll(Keeper.fromAnywhere(files.all(), rng));
    }
    if (nodes.leads()) {
      nameFiles();
      return;
    }
    for (long bytes = 0; bytes < ROUND_BYTES && !remaining.isEmpty() && !nodes.isStopped(); ) {
      KeptFile file = remaining.removeFirst();
      if (files.stays(file)) {
        desk.verify(file);
        bytes += Math.max(FILE_BYTES_MIN, desk.printOf(file).bytes());
      }
    }
  }

  private void nameFiles() {
    List<Path> paths = new ArrayList<>();
    while (paths.size() < KeeperMessages.FILES_MAX && !remaining.isEmpty()) {
      KeptFile file = remaining.removeFirst();
      if (files.isCurrent(file)) {
        paths.add(file.path());
      }
    }
    var question = new Question(nodes.horizonIndex(), Scrutiny.LIGHT, paths);
    for (String node : nodes.members()) {
      if (!paths.isEmpty() && !node.equals(nodes.self())) {
        var _ = question.send(nodes, node);
      }
    }
  }
}
