package org.orrery.cluster.keepers;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.OrreryException;
import org.orrery.base.seam.Clock;
import org.orrery.base.seam.DiskErrors;
import org.orrery.base.seam.Rng;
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

  /** Fetching and giving up take turns of this length, so that neither holds up the other. */
  private static final long TURN_NANOS = 5_000_000_000L;

  /** A round looks at all files, so the pause after it is this long for each file. */
  private static final long FILE_PAUSE_NANOS = 20_000;

  /** Between two rounds of scrubbing, and two lines of the log about copies. */
  private static final long MINUTE_NANOS = 60_000_000_000L;

  private final KeptFiles files;
  private final PlacementFile placement;
  private final KeeperDesk desk;
  private final AwayReads reads;
  private final Fetcher fetcher;
  private final Shedding shedding;
  private final Scrubber scrubber;
  private final KeeperNodes nodes;
  private final Keeping.Options options;
  private final Executor threads;
  private final Clock clock;
  private final Rng rng;

  private long minuteNanos;
  private long roundNanos;

  /** The sum of all counts of changes when a round found nothing to do; -1 while work is left. */
  private long settledChanges = -1;

  /** Whether the last round found that this node lacks nothing. */
  private volatile boolean isComplete;

  /** Since the last line of the log. */
  private long fetchedBytes;

  private long givenUpBytes;
  private @Nullable String complaint;

  Keeper(
      KeptFiles files,
      PlacementFile placement,
      KeeperDesk desk,
      AwayReads reads,
      Fetcher fetcher,
      KeeperNodes nodes,
      Keeping.Options options,
      Executor threads,
      Clock clock,
      Rng rng) {
    this.files = files;
    this.placement = placement;
    this.desk = desk;
    this.reads = reads;
    this.fetcher = fetcher;
    this.shedding = new Shedding(files, placement, desk, nodes, clock);
    this.scrubber = new Scrubber(files, desk, nodes, rng);
    this.nodes = nodes;
    this.options = options;
    this.threads = threads;
    this.clock = clock;
    this.rng = rng;
    this.isComplete = !files.hasStubs();
    this.roundNanos = clock.nanos();
    this.minuteNanos = clock.nanos() + MINUTE_NANOS;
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

  /** One round, whose failure waits for the next. */
  void attemptRound() {
    try {
      if (clock.nanos() - minuteNanos >= 0) {
        minuteNanos = clock.nanos() + MINUTE_NANOS;
        tell();
        reads.sweep();
        scrubber.round();
      }
      placement.refresh();
      long changes = files.changes() + placement.changes() + desk.damageCount();
      if (changes != settledChanges || !isComplete) {
        settledChanges = round() ? changes : -1;
      }
    } catch (IOException | OrreryException e) {
      complain(e);
      settledChanges = -1;
      roundNanos = clock.nanos() + RETRY_NANOS;
    }
  }

  private void tell() {
    if (fetchedBytes + givenUpBytes > 0) {
      LOG.info("cluster.copies fetched_bytes={} given_up_bytes={}", fetchedBytes, givenUpBytes);
      fetchedBytes = 0;
      givenUpBytes = 0;
    }
  }

  /** Files in their order from a random one on, so that none always comes last. */
  static List<KeptFile> fromAnywhere(Collection<KeptFile> some, Rng rng) {
    List<KeptFile> all = new ArrayList<>(some);
    all.sort(Comparator.comparing(KeptFile::path));
    Collections.rotate(all, all.isEmpty() ? 0 : rng.nextInt(all.size()));
    return all;
  }

  private boolean keeps(KeptFile file) {
    KeeperSet assignment = placement.of(file.chunkId());
    return assignment == null || assignment.keepers().contains(nodes.self());
  }

  /** Does what can be done now; true when there was nothing to do. */
  private boolean round() throws IOException {
    findMissed();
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
    long pauseNanos = FILE_PAUSE_NANOS * files.all().size();
    isComplete = lacking.isEmpty();
    if (damaged.isEmpty() && lacking.isEmpty() && spare.isEmpty()) {
      complaint = null;
      roundNanos = clock.nanos() + pauseNanos;
      return true;
    }
    repair(damaged);
    long shedNanos = clock.nanos();
    shed(spare);
    pauseNanos =
        Math.max(pauseNanos, Math.clamp(clock.nanos() - shedNanos, RETRY_NANOS, TURN_NANOS));
    boolean hasFetched = fetch(lacking);
    roundNanos = clock.nanos() + (hasFetched ? 0 : pauseNanos);
    return false;
  }

  /** Gives stubs to the names that other nodes have asked for and that should be here. */
  private void findMissed() throws IOException {
    long endNanos = clock.nanos() + TURN_NANOS;
    for (KeptFile missed : files.missed()) {
      boolean isLate = nodes.isStopped() || clock.nanos() - endNanos > 0;
      Fingerprint print = isLate ? null : fetcher.printElsewhere(missed.path(), new HashMap<>());
      if (files.settleMissed(missed, print)) {
        LOG.warn("cluster.copy_missing file={}", missed.path());
      }
    }
  }

  private void repair(List<KeptFile> damaged) {
    long endNanos = clock.nanos() + TURN_NANOS;
    for (KeptFile file : fromAnywhere(damaged, rng)) {
      try {
        if (files.isCurrent(file) && !nodes.isStopped() && clock.nanos() - endNanos < 0) {
          fetcher.replace(file);
        }
      } catch (IOException | OrreryException e) {
        complain(e);
      }
    }
  }

  /** Young copies stay while there is room: the leader merges them and looks up keys in them. */
  private void shed(List<KeptFile> spare) throws IOException {
    if (!NodeRoom.isShort(files.freeBytes(), files.volumeBytes())) {
      long oldNanos = clock.nanos() - options.spareNanos().getAsLong();
      spare.removeIf(file -> file.sinceNanos() - oldNanos > 0);
    }
    givenUpBytes += shedding.shed(fromAnywhere(spare, rng), clock.nanos() + TURN_NANOS);
  }

  /** Takes a turn at fetching; false when nothing has come. */
  private boolean fetch(List<KeptFile> lacking) throws IOException {
    var turn =
        new FetchTurn(
            files, fetcher, nodes, clock, fromAnywhere(lacking, rng), clock.nanos() + TURN_NANOS);
    long bytes = turn.take(threads);
    fetchedBytes += bytes;
    Exception failure = turn.failure();
    if (failure != null) {
      complain(failure);
    }
    return bytes > 0;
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
