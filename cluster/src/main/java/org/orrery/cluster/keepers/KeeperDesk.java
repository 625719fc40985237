package org.orrery.cluster.keepers;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import org.orrery.base.list.Each;
import org.orrery.base.seam.AwayBytes.Range;
import org.orrery.base.seam.Clock;
import org.orrery.base.seam.FileStore;
import org.orrery.base.seam.StoredFile;
import org.orrery.cluster.keepers.KeeperMessages.Finding;
import org.orrery.cluster.keepers.KeeperMessages.Holding;
import org.orrery.cluster.keepers.KeeperMessages.Question;
import org.orrery.cluster.keepers.KeeperMessages.Report;
import org.orrery.cluster.keepers.KeeperMessages.Room;
import org.orrery.cluster.keepers.KeeperMessages.Scrutiny;
import org.orrery.cluster.keepers.KeeperMessages.Span;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Answers other nodes' questions about this node's segment files. Safe for all threads. */
final class KeeperDesk {

  private static final Logger LOG = LoggerFactory.getLogger(KeeperDesk.class);

  private final KeptFiles files;
  private final PlacementFile placement;
  private final Fetcher fetcher;
  private final KeeperNodes nodes;
  private final Clock clock;

  private final AtomicLong damageCount = new AtomicLong();

  KeeperDesk(
      KeptFiles files, PlacementFile placement, Fetcher fetcher, KeeperNodes nodes, Clock clock) {
    this.files = files;
    this.placement = placement;
    this.fetcher = fetcher;
    this.nodes = nodes;
    this.clock = clock;
  }

  byte[] read(Span span) throws IOException {
    Path path = span.stub().file();
    KeptFile kept = files.find(path);
    if (kept == null || kept.away() != null) {
      throw new IOException("it has no copy");
    }
    if (span.bytes() > KeeperMessages.READ_BYTES_MAX
        || Each.any(span.ranges(), range -> !isWithin(range, span.stub()))) {
      throw new IOException("no such bytes are shared");
    }
    try {
      return files.reads().watch(() -> bytesOf(span));
    } catch (IOException e) {
      // The reader turns to another node and meets no damage, so only this node can notice it.
      if (files.stays(kept)) {
        verify(kept);
      }
      throw e;
    }
  }

  private static boolean isWithin(Range range, Stub stub) {
    return range.offset() >= 0
        && range.count() > 0
        && range.offset() <= stub.print().bytes() - range.count();
  }

  private byte[] bytesOf(Span span) throws IOException {
    try (StoredFile file = files.disk().open(span.stub().file(), FileStore.Mode.READ)) {
      ByteBuffer bytes = ByteBuffer.allocate((int) span.bytes());
      boolean isSame = Fingerprint.of(file).equals(span.stub().print());
      for (Range range : span.ranges()) {
        bytes.limit(bytes.position() + (int) range.count());
        if (!isSame || file.read(range.offset(), bytes) != range.count()) {
          throw new IOException("its copy is another file");
        }
      }
      return bytes.array();
    } catch (NoSuchFileException e) {
      throw new IOException("it has no copy", e);
    }
  }

  Room room() throws IOException {
    long bytes = files.freeBytes();
    for (KeptFile file : files.all()) {
      bytes += file.bytesOn(files.disk(), clock.nanos());
    }
    return new Room(bytes, nodes.load());
  }

  Report inspect(Question question) throws IOException {
    if (!nodes.awaitApplied(question.afterIndex())) {
      throw new IOException("it lags behind");
    }
    placement.refresh();
    List<Finding> findings = new ArrayList<>();
    List<Path> held = new ArrayList<>();
    for (Path path : question.files()) {
      findings.add(inspect(path, question.scrutiny()));
      if (question.scrutiny() != Scrutiny.LIGHT && findings.getLast().holding() == Holding.COPY) {
        held.add(path);
      }
    }
    files.syncAll(KeptFiles.parents(held));
    return new Report(nodes.horizonIndex(), fetcher.fetchedBytes(), findings);
  }

  private Finding inspect(Path path, Scrutiny scrutiny) throws IOException {
    while (true) {
      KeptFile file = files.find(path);
      if (file == null) {
        // A node that asks lightly has the file. A node that looks for a file asks thoroughly.
        if (scrutiny == Scrutiny.LIGHT) {
          files.miss(path);
        }
        return Finding.NOTHING;
      }
      Finding finding = inspect(file, scrutiny);
      if (files.isCurrent(file)) {
        return finding;
      }
    }
  }

  private Finding inspect(KeptFile file, Scrutiny scrutiny) throws IOException {
    Fingerprint away = file.away();
    if (away != null) {
      return new Finding(Holding.STUB, away, 0);
    }
    if (scrutiny == Scrutiny.SUSPICIOUS
        || (scrutiny == Scrutiny.THOROUGH && !file.isTrusted(clock.nanos()))) {
      verify(file);
    }
    Fingerprint print = printOf(file);
    if (file.isDamaged()) {
      return new Finding(Holding.DAMAGED_COPY, print, 0);
    }
    KeeperSet assignment = placement.of(file.chunkId());
    long version =
        assignment != null && assignment.keepers().contains(nodes.self()) && files.stays(file)
            ? assignment.version()
            : 0;
    return new Finding(Holding.COPY, print, version);
  }

  /** The fingerprint of a copy; a copy that has vanished counts as damaged. */
  Fingerprint printOf(KeptFile file) throws IOException {
    try {
      return Fingerprint.of(files.disk(), file.path());
    } catch (IOException e) {
      verify(file);
      if (file.isDamaged()) {
        return Fingerprint.NONE;
      }
      throw e;
    }
  }

  /** Reads a copy from end to end and syncs it; the file notes the outcome. */
  void verify(KeptFile file) throws IOException {
    if (file.isDamaged()) {
      return;
    }
    if (Fingerprint.isSound(files.disk(), file.path()) && isSynced(file)) {
      file.foundSound(clock.nanos());
      return;
    }
    file.foundDamaged();
    // A file that was removed or given up meanwhile looks damaged too.
    if (files.stays(file)) {
      LOG.warn("cluster.copy_damaged file={}", file.path());
    }
    damageCount.incrementAndGet();
  }

  /** A second sync would pass and lie, so a copy whose sync fails has to be made anew. */
  private boolean isSynced(KeptFile kept) throws IOException {
    Path path = kept.path();
    try (StoredFile file =
        new WrittenSegment(files.disk().open(path, FileStore.Mode.WRITE), kept::foundDamaged)) {
      try {
        file.sync();
        return true;
      } catch (IOException e) {
        LOG.warn("cluster.copy_not_synced file={}", path, e);
        return false;
      }
    } catch (NoSuchFileException _) {
      return false;
    }
  }

  /** Grows whenever a copy is found damaged. */
  long damageCount() {
    return damageCount.get();
  }
}
