package org.orrery.cluster.keepers;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.OrreryException;
import org.orrery.base.seam.Clock;
import org.orrery.base.seam.DiskErrors;
import org.orrery.base.seam.Rng;
import org.orrery.cluster.keepers.KeeperMessages.Scrutiny;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The thread that makes a node's disk follow the placement. It repairs damaged copies, fetches what
 * the node should keep, gives up what it need not keep, and looks for damage that nobody has met.
 */
final class Keeper implements Runnable {

  private static final Logger LOG = LoggerFactory.getLogger(Keeper.class);

  private static final long TICK_NANOS = 100_000_000L;

  /** The pause after a round that has left work: a keeper may be down for long. */
  private static final long RETRY_NANOS = 1_000_000_000L;

  /** A pause is so many times as long as the look at all files before it. */
  private static final int LOOK_SHARE = 100;

  /** So many bytes are fetched, or verified by the keepers, in one step. */
  private static final long STEP_BYTES = 128 << 20;

  /** A round ends after so many fetches in a row have failed. */
  private static final int FAILURES_MAX = 16;

  /** About a megabyte a second, as the engine reads on the leader. */
  private static final long SCRUB_NANOS = 60_000_000_000L;

  private static final long SCRUB_BYTES = 64L << 20;

  /** What a file counts for at least when it is scrubbed. */
  private static final long FILE_BYTES_MIN = 64 << 10;

  private final KeptFiles files;
  private final PlacementFile placement;
  private final KeeperDesk desk;
  private final Fetcher fetcher;
  private final KeeperNodes nodes;
  private final Keeping.Options options;
  private final Clock clock;
  private final Rng rng;

  private final Deque<KeptFile> unscrubbed = new ArrayDeque<>();
  private long scrubNanos;
  private long roundNanos;

  /** The sum of all counts of changes when a round found nothing to do; -1 while work is left. */
  private long settledChanges = -1;

  /** Whether the last round found that this node lacks nothing. */
  private volatile boolean isComplete;

  private @Nullable String complaint;

  Keeper(
      KeptFiles files,
      PlacementFile placement,
      KeeperDesk desk,
      Fetcher fetcher,
      KeeperNodes nodes,
      Keeping.Options options,
      Clock clock,
      Rng rng) {
    this.files = files;
    this.placement = placement;
    this.desk = desk;
    this.fetcher = fetcher;
    this.nodes = nodes;
    this.options = options;
    this.clock = clock;
    this.rng = rng;
    this.isComplete = !files.hasStubs();
    this.roundNanos = clock.nanos();
    this.scrubNanos = clock.nanos() + SCRUB_NANOS;
  }

  /** Whether this node may lack files of chunks that it should keep. Any thread. */
  boolean isLacking() {
    return !isComplete || nodes.appliedIndex() < 0;
  }

  /** A copy of the leader's files begins or ends; it may leave stubs of this node's own chunks. */
  void expectStubs() {
    isComplete = false;
  }

  @Override
  public void run() {
    try {
      while (!nodes.isStopped()) {
        if (clock.nanos() - roundNanos >= 0 && nodes.appliedIndex() >= 0) {
          attemptRound();
        }
        clock.sleepUntil(clock.nanos() + TICK_NANOS);
      }
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
  }

  private void attemptRound() {
    try {
      placement.refresh();
      long changes = files.changes() + placement.changes() + desk.damageCount();
      if (changes != settledChanges || !isComplete) {
        settledChanges = round() ? changes : -1;
      }
      if (clock.nanos() - scrubNanos >= 0) {
        scrubNanos = clock.nanos() + SCRUB_NANOS;
        scrub();
      }
    } catch (IOException | OrreryException e) {
      complain(e);
      settledChanges = -1;
      roundNanos = clock.nanos() + RETRY_NANOS;
    }
  }

  private boolean keeps(KeptFile file) {
    KeeperSet assignment = placement.of(file.chunkId());
    return assignment == null || assignment.keepers().contains(nodes.self());
  }

  /** Does what can be done now; true when there was nothing to do. */
  private boolean round() throws IOException {
    long begin = clock.nanos();
    List<KeptFile> damaged = new ArrayList<>();
    List<KeptFile> lacking = new ArrayList<>();
    List<KeptFile> spare = new ArrayList<>();
    for (KeptFile file : files.all()) {
      if (file.isDamaged()) {
        damaged.add(file);
      } else if (keeps(file) == (file.away() != null)) {
        (file.away() != null ? lacking : spare).add(file);
      }
    }
    long pauseNanos = LOOK_SHARE * (clock.nanos() - begin);
    isComplete = lacking.isEmpty();
    boolean isIdle = damaged.isEmpty() && lacking.isEmpty() && spare.isEmpty();
    if (isIdle) {
      complaint = null;
    } else {
      repair(damaged);
      giveUp(spare);
      fetch(lacking);
    }
    roundNanos = clock.nanos() + Math.max(pauseNanos, isIdle ? 0 : RETRY_NANOS);
    return isIdle;
  }

  private void repair(List<KeptFile> damaged) {
    for (KeptFile file : damaged) {
      try {
        if (files.isCurrent(file) && !nodes.isStopped()) {
          fetcher.replace(file);
        }
      } catch (IOException | OrreryException e) {
        complain(e);
      }
    }
  }

  private void fetch(List<KeptFile> lacking) throws IOException {
    // From anywhere, so that files which nobody gives do not hold up the same others each round.
    lacking.sort(Comparator.comparing(KeptFile::path));
    Collections.rotate(lacking, lacking.isEmpty() ? 0 : rng.nextInt(lacking.size()));
    Map<KeptFile, Path> fetched = new LinkedHashMap<>();
    long bytes = 0;
    int failures = 0;
    try {
      for (KeptFile file : lacking) {
        if (failures >= FAILURES_MAX || nodes.isStopped() || nodes.appliedIndex() < 0) {
          break;
        }
        Path part = files.isCurrent(file) && keeps(file) ? tryToFetch(file) : null;
        if (part != null) {
          fetched.put(file, part);
          bytes += Objects.requireNonNull(file.away()).bytes();
        }
        failures = part != null ? 0 : failures + 1;
        if (bytes >= STEP_BYTES || fetched.size() >= KeeperMessages.FILES_MAX) {
          install(fetched, bytes);
          bytes = 0;
          placement.refresh();
        }
      }
    } finally {
      install(fetched, bytes);
    }
  }

  private @Nullable Path tryToFetch(KeptFile file) throws IOException {
    Fingerprint print = Objects.requireNonNull(file.away());
    if (NodeRoom.isNearlyFull(files.freeBytes() - print.bytes(), files.volumeBytes())) {
      throw new IOException("the volume has no room for the chunks that this node should keep");
    }
    try {
      return fetcher.fetch(new Stub(file.path(), print));
    } catch (IOException | OrreryException e) {
      if (e instanceof IOException && !DiskErrors.isUnreachable(e)) {
        throw e;
      }
      complain(e);
      return null;
    }
  }

  private void install(Map<KeptFile, Path> fetched, long bytes) throws IOException {
    if (!fetched.isEmpty()) {
      Map<KeptFile, Path> step = new LinkedHashMap<>(fetched);
      fetched.clear();
      files.install(step);
      LOG.info("cluster.fetched files={} bytes={}", step.size(), bytes);
    }
  }

  /** Young copies stay while there is room: the leader merges them and looks up keys in them. */
  private void giveUp(List<KeptFile> spare) throws IOException {
    boolean isShort = NodeRoom.isShort(files.freeBytes(), files.volumeBytes());
    long oldNanos = clock.nanos() - (isShort ? 0 : options.spareNanos().getAsLong());
    spare.sort(Comparator.comparing(KeptFile::path));
    Set<String> silent = new HashSet<>();
    Map<KeptFile, Fingerprint> step = new LinkedHashMap<>();
    long bytes = 0;
    for (KeptFile file : spare) {
      KeeperSet assignment = placement.of(file.chunkId());
      if (assignment != null
          && file.sinceNanos() - oldNanos <= 0
          && Collections.disjoint(assignment.keepers(), silent)
          && files.isCurrent(file)) {
        Fingerprint print = desk.printOf(file);
        step.put(file, print);
        bytes += print.bytes();
      }
      if (bytes >= STEP_BYTES || step.size() >= KeeperMessages.FILES_MAX) {
        silent.addAll(giveUp(step));
        step.clear();
        bytes = 0;
      }
    }
    var _ = giveUp(step);
  }

  /**
   * Gives up those copies that all keepers confirm.
   *
   * @return the keepers that did not answer
   */
  private Set<String> giveUp(Map<KeptFile, Fingerprint> copies) throws IOException {
    if (copies.isEmpty() || nodes.isStopped()) {
      return Set.of();
    }
    files.setLeaving(copies.keySet());
    try {
      Map<Path, KeeperSet> asked = new LinkedHashMap<>();
      for (KeptFile file : copies.keySet()) {
        KeeperSet assignment = placement.of(file.chunkId());
        if (assignment != null && !assignment.keepers().contains(nodes.self())) {
          asked.put(file.path(), assignment);
        }
      }
      Confirmations said =
          new Confirmations(nodes, asked, nodes.horizonIndex(), Scrutiny.THOROUGH).await();
      Map<KeptFile, Fingerprint> confirmed = new LinkedHashMap<>();
      for (KeptFile file : copies.keySet()) {
        Fingerprint agreed = asked.containsKey(file.path()) ? said.agreed(file.path()) : null;
        if (agreed != null && agreed.equals(copies.get(file))) {
          confirmed.put(file, agreed);
        } else if (agreed != null) {
          desk.verify(file);
        }
      }
      placement.refresh();
      confirmed
          .keySet()
          .removeIf(file -> !Objects.equals(asked.get(file.path()), placement.of(file.chunkId())));
      long bytes = files.giveUp(confirmed);
      if (bytes > 0) {
        LOG.info("cluster.given_up files={} bytes={}", confirmed.size(), bytes);
      }
      return said.failures().keySet();
    } finally {
      files.setLeaving(List.of());
    }
  }

  /** Reads the next few copies. On the leader the engine does that. */
  private void scrub() throws IOException {
    if (nodes.leads()) {
      unscrubbed.clear();
      return;
    }
    if (unscrubbed.isEmpty()) {
      // From anywhere, so that a node which is restarted often gets to all files.
      List<KeptFile> all = new ArrayList<>(files.all());
      Collections.rotate(all, all.isEmpty() ? 0 : rng.nextInt(all.size()));
      unscrubbed.addAll(all);
    }
    for (long bytes = 0; bytes < SCRUB_BYTES && !unscrubbed.isEmpty() && !nodes.isStopped(); ) {
      KeptFile file = unscrubbed.removeFirst();
      if (files.stays(file)) {
        desk.verify(file);
        bytes += Math.max(FILE_BYTES_MIN, desk.printOf(file).bytes());
      }
    }
  }

  /** Says once what goes wrong again and again. */
  private void complain(Exception error) {
    String text = DiskErrors.isUnreachable(error) ? "unreachable" : error.getMessage();
    if (!Objects.equals(text, complaint) && !nodes.isStopped()) {
      complaint = text;
      LOG.warn("cluster.copies_wait", error);
    }
  }
}
