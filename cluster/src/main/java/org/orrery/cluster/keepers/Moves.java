package org.orrery.cluster.keepers;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.base.seam.Clock;
import org.orrery.base.seam.FileStore;
import org.orrery.base.seam.StoredFile;
import org.orrery.cluster.keepers.KeeperMessages.Finding;
import org.orrery.cluster.keepers.KeeperMessages.Holding;
import org.orrery.cluster.keepers.KeeperMessages.Question;
import org.orrery.cluster.keepers.KeeperMessages.Report;
import org.orrery.cluster.keepers.KeeperMessages.Scrutiny;

/** One statement's wait for chunks to reach their keepers, on the leader. One thread. */
final class Moves {

  private static final long POLL_NANOS = 10_000_000L;
  private static final long ROUND_NANOS = 250_000_000L;

  /** The wait ends when no keeper has confirmed or fetched anything in this time. */
  private static final long STALLED_NANOS_MAX = 60_000_000_000L;

  private final KeptFiles files;
  private final PlacementFile placement;
  private final KeeperNodes nodes;
  private final Clock clock;
  private final Runnable checkCancel;

  /** The last keeper that has lacked a file, with the file. */
  private String culprit = "";

  private Path missed = Path.of("");

  Moves(
      KeptFiles files,
      PlacementFile placement,
      KeeperNodes nodes,
      Clock clock,
      Runnable checkCancel) {
    this.files = files;
    this.placement = placement;
    this.nodes = nodes;
    this.clock = clock;
    this.checkCancel = checkCancel;
  }

  private void pause(long nanos) {
    checkCancel.run();
    clock.pause(nanos, "canceling statement due to user request");
  }

  /** Fails the answer of a node that falls silent: its call would last for half a minute. */
  private void awaitAnswers(Map<String, CompletableFuture<byte[]>> answers) {
    answers.forEach(
        (node, answer) -> {
          while (!answer.isDone()) {
            if (nodes.isSilent(node)) {
              answer.completeExceptionally(Question.silence());
            } else {
              pause(POLL_NANOS);
            }
          }
        });
  }

  /** The files among {@code paths} of which a node has a copy, or may have one. */
  List<Path> heldBy(String node, List<Path> paths) {
    List<Path> held = new ArrayList<>();
    for (int from = 0; from < paths.size(); from += KeeperMessages.FILES_MAX) {
      List<Path> step =
          paths.subList(from, Math.min(paths.size(), from + KeeperMessages.FILES_MAX));
      CompletableFuture<byte[]> answer =
          new Question(nodes.horizonIndex(), Scrutiny.LIGHT, step).send(nodes, node);
      awaitAnswers(Map.of(node, answer));
      try {
        List<Finding> findings = Report.await(answer).findings();
        for (int each = 0; each < step.size(); each++) {
          if (findings.get(each).holding() != Holding.STUB) {
            held.add(step.get(each));
          }
        }
      } catch (IOException _) {
        held.addAll(paths.subList(from, paths.size()));
        break;
      }
    }
    return held;
  }

  /**
   * Waits until all keepers have confirmed sound copies of some files, or the files are gone.
   *
   * @param excused keepers that need not confirm
   * @throws OrreryException {@code 55000} when nothing moves for a minute
   */
  void await(List<Path> paths, Set<String> excused) {
    List<Path> open = paths;
    long movedNanos = clock.nanos();
    Map<String, Long> fetchedBytes = new HashMap<>();
    while (true) {
      // Asking lightly first spares the keepers that have their copies from reading them often.
      List<Path> lacking = unconfirmed(open, excused, Scrutiny.LIGHT);
      Set<Path> arrived = new LinkedHashSet<>(open);
      lacking.forEach(arrived::remove);
      lacking.addAll(unconfirmed(List.copyOf(arrived), excused, Scrutiny.THOROUGH));
      if (lacking.isEmpty()) {
        return;
      }
      long fetched = fetchedBytes(culprit);
      if (lacking.size() < open.size() || fetched > fetchedBytes.getOrDefault(culprit, -1L)) {
        movedNanos = clock.nanos();
      } else if (clock.nanos() - movedNanos > STALLED_NANOS_MAX) {
        throw OrreryException.of(
                SqlState.OBJECT_NOT_IN_PREREQUISITE_STATE,
                "node \"%s\" does not get its copy of segment file %s",
                culprit,
                missed.getFileName())
            .withHint(
                "See its state in orrery.cluster, and its log. A node that is down or full must"
                    + " recover or be removed.");
      }
      open = lacking;
      fetchedBytes.merge(culprit, fetched, Math::max);
      pause(ROUND_NANOS);
    }
  }

  /** A keeper that fetches other chunks first is not stalled. */
  private long fetchedBytes(String keeper) {
    CompletableFuture<byte[]> answer =
        new Question(0, Scrutiny.LIGHT, List.of()).sendUnlessSilent(nodes, keeper);
    awaitAnswers(Map.of(keeper, answer));
    try {
      return Report.await(answer).fetchedBytes();
    } catch (IOException _) {
      return -1;
    }
  }

  private List<Path> unconfirmed(List<Path> paths, Set<String> excused, Scrutiny scrutiny) {
    List<Path> lacking = new ArrayList<>();
    Map<Path, KeeperSet> step = new LinkedHashMap<>();
    long bytes = 0;
    for (Path path : paths) {
      KeptFile file = files.find(path);
      KeeperSet assignment = file == null ? null : placement.of(file.chunkId());
      if (assignment != null) {
        List<String> asked = new ArrayList<>(assignment.keepers());
        asked.removeAll(excused);
        step.put(path, new KeeperSet(assignment.version(), asked, KeeperSet.UNPINNED));
        bytes += scrutiny == Scrutiny.THOROUGH ? bytesOf(path) : 0;
      }
      if (KeeperMessages.isFull(step.size(), bytes)) {
        lacking.addAll(ask(step, scrutiny));
        step.clear();
        bytes = 0;
      }
    }
    lacking.addAll(ask(step, scrutiny));
    return lacking;
  }

  private long bytesOf(Path path) {
    try (StoredFile file = files.open(path, FileStore.Mode.READ)) {
      return file.length();
    } catch (IOException _) {
      // The file is gone, or its keepers will say what is wrong.
      return 0;
    }
  }

  private List<Path> ask(Map<Path, KeeperSet> step, Scrutiny scrutiny) {
    var said = new Confirmations(nodes, step, nodes.horizonIndex(), scrutiny);
    awaitAnswers(said.answers());
    Map<String, IOException> failures = said.await().failures();
    List<Path> lacking = new ArrayList<>();
    for (Path path : step.keySet()) {
      for (String keeper : said.lacking(path)) {
        if (!(failures.get(keeper) instanceof KeeperNodes.TooOld)) {
          culprit = keeper;
          missed = path;
          lacking.add(path);
          break;
        }
      }
    }
    return lacking;
  }
}
