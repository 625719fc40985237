package org.orrery.cluster.log;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.orrery.base.actor.Credits;
import org.orrery.base.actor.StackRoom;
import org.orrery.base.error.Invariant;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.base.limit.HeapGuard;
import org.orrery.base.seam.Clock;
import org.orrery.base.seam.FileStore;
import org.orrery.base.seam.Scheduler;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The log of a lone node: all groups in one series of preallocated files ({@link LogFile}), so that
 * one fdatasync serves every commit that waits.
 *
 * <p>A directory of a log holds files named after their epochs ({@link LogFilePool}). Each has a
 * header of 512 bytes ({@link LogFile}), then records ({@link LogRecord}):
 *
 * <pre>
 * len u32 | crc32c u32 | lsn u64 | file epoch u64 | synced-lsn u64 | group u32 | type u32 |
 * index u64 | payload | zeros up to a multiple of 8
 * </pre>
 *
 * <p>What a start makes of them is in {@link LogRecovery}. A record damaged after it was durable is
 * reported as {@code XX001} if any record, file or clean close came after its sync; damage to the
 * very last batch before a crash is told from the crash only by a {@link LogNeed}.
 *
 * <p>After an I/O error the log is failed: every waiting and later append gets {@code 58030}, the
 * failure listener is told once, and only a new instance (which recovers) may use the files.
 */
public final class LocalLog implements ReplicatedLog {

  private static final Logger LOG = LoggerFactory.getLogger(LocalLog.class);

  private final FileStore store;
  private final LocalLogOptions options;
  private final Clock clock;
  private final Scheduler scheduler;
  private final Consumer<OrreryException> failureListener;
  private final LogFilePool pool;
  private final Map<GroupId, LogRecovery.Range> recovered;
  private final Credits credits;
  private final LogIntake intake = new LogIntake();
  private final Map<GroupId, LogGroup> groups = new ConcurrentHashMap<>();
  private final Map<GroupId, Long> purged = new ConcurrentHashMap<>();
  private final AtomicReference<@Nullable OrreryException> failure = new AtomicReference<>();
  private final AtomicBoolean isClosed = new AtomicBoolean();
  private final boolean isNew;
  private final LogWriter writer;
  private final LogScrub scrub;
  private final Scheduler.Task writing;
  private final Scheduler.Task syncing;

  private LocalLog(
      FileStore store,
      LocalLogOptions options,
      Clock clock,
      Scheduler scheduler,
      Consumer<OrreryException> failureListener,
      LogFilePool pool,
      LogRecovery.End end) {
    this.store = store;
    this.options = options;
    this.clock = clock;
    this.scheduler = scheduler;
    this.failureListener = failureListener;
    this.pool = pool;
    this.recovered = end.groups();
    this.isNew = end.isNew();
    this.credits = new Credits("log", options.pendingBytesMax(), clock, scheduler);
    this.writer = new LogWriter(end, intake, pool, credits, this::fail);
    this.scrub = new LogScrub(store, pool);
    this.writing = scheduler.spawn("log-writer", writer);
    this.syncing = scheduler.spawn("log-syncer", Scheduler.Urgency.ALL_CLIENTS, writer.sync());
  }

  /**
   * Recovers the log in {@code directory} (created when missing) and starts it.
   *
   * @param failureListener told once, on a thread of its own, when the log has failed
   * @throws OrreryException {@code XX001} when a record that was durable is damaged; {@code 53100}
   *     when the disk is full; {@code 58030} on other I/O errors
   */
  public static LocalLog open(
      FileStore store,
      Path directory,
      LocalLogOptions options,
      Clock clock,
      Scheduler scheduler,
      Consumer<OrreryException> failureListener) {
    return open(store, directory, List.of(), options, clock, scheduler, failureListener);
  }

  /** The same of a log that must hold certain entries; {@code XX001} when it does not. */
  public static LocalLog open(
      FileStore store,
      Path directory,
      List<LogNeed> needs,
      LocalLogOptions options,
      Clock clock,
      Scheduler scheduler,
      Consumer<OrreryException> failureListener) {
    var pool = new LogFilePool(store, directory, options, scheduler);
    LogRecovery.End end;
    try {
      end = new LogRecovery(store).run(pool, directory, needs);
    } catch (IOException e) {
      throw ioError("could not open the log", e);
    }
    return new LocalLog(store, options, clock, scheduler, failureListener, pool, end);
  }

  /** The error of a node that has written a log of which no file is there. */
  static OrreryException missing() {
    return OrreryException.of(SqlState.DATA_CORRUPTED, "the files of the log are missing")
        .withHint("Restore them, or the node from a backup.");
  }

  private static OrreryException ioError(String message, IOException cause) {
    return OrreryException.of(SqlState.IO_ERROR, "%s", message).causedBy(cause);
  }

  @Override
  public void open(GroupId id, long fromIndex, LogStateMachine machine) {
    LogRecovery.Range range = recovered.get(id);
    long last = fromIndex;
    if (isNew && fromIndex > 0) {
      throw missing();
    }
    if (range != null) {
      range.requireFollows(id, fromIndex);
      last = range.last();
    }
    if (range != null && range.last() > fromIndex) {
      replay(id, fromIndex, machine);
    }
    var group = new LogGroup(id, last, machine, credits, writer.sync(), this::fail);
    Invariant.check(groups.putIfAbsent(id, group) == null, "log group opened twice");
    group.start(scheduler);
    purge(id, fromIndex);
  }

  private void replay(GroupId id, long fromIndex, LogStateMachine machine) {
    var reader = new LogReader(store);
    try {
      for (LogFile file : pool.used()) {
        if (file.recoveredEnd() > 0 && holdsAfter(file, id, fromIndex)) {
          replay(reader, file, id, fromIndex, machine);
        }
      }
    } catch (IOException e) {
      throw ioError("could not read the log", e);
    }
  }

  private static boolean holdsAfter(LogFile file, GroupId id, long fromIndex) {
    Long last = file.lastIndexes().get(id);
    return last != null && last > fromIndex;
  }

  private static void replay(
      LogReader reader, LogFile file, GroupId id, long fromIndex, LogStateMachine machine)
      throws IOException {
    int end = file.recoveredEnd();
    reader.load(file, end);
    while (reader.position() < end) {
      if (!reader.advance(id)) {
        throw LogFile.corrupted(file.name(), reader.position(), "it has changed since the start");
      }
      LogRecord record = reader.record();
      if (record.type == LogRecord.ENTRY
          && record.group == id.value()
          && record.index > fromIndex) {
        HeapGuard.withReserve(() -> machine.apply(record.index, reader.payload()));
      }
    }
  }

  @Override
  public CompletableFuture<Long> append(GroupId id, ByteBuffer entry, Durability durability) {
    return append(accept(id, entry, durability), durability);
  }

  private CompletableFuture<Long> append(Proposal proposal, Durability durability) {
    Invariant.check(durability != Durability.COMMIT, "nobody would sync a commit");
    if (proposal.isStep() && writer.writeNow(proposal)) {
      proposal.group().applyNow(proposal);
    } else {
      queue(proposal);
    }
    return proposal.future();
  }

  @Override
  public PendingEntry begin(GroupId id, ByteBuffer entry, Durability durability) {
    Proposal proposal = accept(id, entry, durability);
    if (!StackRoom.isAmple() || !writer.writeNow(proposal)) {
      proposal.leave();
      queue(proposal);
    }
    return proposal;
  }

  @Override
  public KeptRoom keepRoom(int entries, int entryBytesMax) {
    int bytes = entries * LogRecord.bytesOf(entryBytesMax);
    writer.keep(bytes);
    return new KeptRoom() {
      @Override
      public CompletableFuture<Long> append(GroupId id, ByteBuffer entry, Durability durability) {
        Invariant.check(entry.remaining() <= entryBytesMax, "an entry fits its kept room");
        return LocalLog.this.append(
            Proposal.inKeptRoom(group(id), entry.asReadOnlyBuffer(), durability), durability);
      }

      @Override
      public void close() {
        writer.giveBack(bytes);
      }
    };
  }

  private LogGroup group(GroupId id) {
    LogGroup group = groups.get(id);
    if (group == null) {
      throw Invariant.broken("append to a log group that is not open");
    }
    return group;
  }

  private Proposal accept(GroupId id, ByteBuffer entry, Durability durability) {
    LogGroup group = group(id);
    int bytes = entry.remaining();
    if (bytes > options.entryBytesMax()) {
      throw OrreryException.of(
          SqlState.PROGRAM_LIMIT_EXCEEDED,
          "log entry of %d bytes exceeds the limit of %d bytes",
          bytes,
          options.entryBytesMax());
    }
    long credit =
        credits.acquire(LogRecord.bytesOf(bytes), clock.nanos() + options.acceptNanosMax());
    return new Proposal(group, entry.asReadOnlyBuffer(), durability, credit);
  }

  private void queue(Proposal proposal) {
    try {
      intake.add(proposal);
    } catch (OrreryException e) {
      credits.release(proposal.credit());
      throw e;
    }
  }

  @Override
  public void purge(GroupId id, long index) {
    purged.merge(id, index, Math::max);
    purgeCovered();
  }

  /**
   * Checks the next durable records; after the last come the first again. One thread at a time.
   *
   * @param bytes how much to read, about; all is read if that is enough for it
   * @param isStopped asked before each file
   * @throws OrreryException {@code XX001} when a file is damaged, {@code 53200} for a long record
   */
  public void verify(long bytes, BooleanSupplier isStopped) {
    try {
      scrub.verify(writer.sync().syncedLsn(), bytes, isStopped);
    } catch (IOException e) {
      throw ioError("could not read the log", e);
    }
  }

  /**
   * Writes no more to a file that {@link #verify} has found damaged. The file is removed as soon as
   * its groups are purged, which may be now.
   *
   * @throws OrreryException as {@link #keepRoom}
   */
  public void leaveDamaged() {
    writer.leaveDamaged();
    purgeCovered();
  }

  private void purgeCovered() {
    try {
      pool.purge(this::isCovered);
    } catch (IOException e) {
      OrreryException error = ioError("could not purge the log", e);
      fail(error);
      throw error;
    }
  }

  private boolean isCovered(LogFile file) {
    for (Map.Entry<GroupId, Long> last : file.lastIndexes().entrySet()) {
      if (purged.getOrDefault(last.getKey(), 0L) < last.getValue()) {
        return false;
      }
    }
    return true;
  }

  @Override
  public void requireIntact() {
    OrreryException cause = failure.get();
    if (cause != null) {
      throw OrreryException.of(SqlState.IO_ERROR, "the log has failed").causedBy(cause);
    }
  }

  @Override
  public void sync() {
    requireIntact();
    try {
      writer.syncAll();
    } catch (IOException e) {
      OrreryException error = LogWriter.failed(e);
      fail(error);
      throw error;
    }
    // What a failed write has left is not to be counted on.
    requireIntact();
  }

  @Override
  public LogUsage usage() {
    List<LogFile> files = pool.used();
    long bytes = 0;
    for (LogFile file : files) {
      bytes += file.fileBytes();
    }
    List<GroupId> pinning = new ArrayList<>();
    if (files.size() > 1) {
      files
          .getFirst()
          .lastIndexes()
          .forEach(
              (group, last) -> {
                if (purged.getOrDefault(group, 0L) < last) {
                  pinning.add(group);
                }
              });
    }
    pinning.sort(null);
    return new LogUsage(bytes, options.capBytes(), pinning, writer.sync().syncedLsn());
  }

  private void fail(OrreryException error) {
    if (failure.compareAndSet(null, error)) {
      LOG.error("log.failed state={}", error.state(), error);
      intake.close(error);
      credits.refuse(error);
      scheduler.spawn("log-failure", () -> failureListener.accept(error));
    }
  }

  @Override
  public void close() {
    if (!isClosed.compareAndSet(false, true)) {
      return;
    }
    OrreryException reason = OrreryException.of(SqlState.ADMIN_SHUTDOWN, "the log is closed");
    intake.close(reason);
    credits.refuse(reason);
    writer.sync().stop();
    try {
      syncing.join();
      writing.join();
      for (LogGroup group : groups.values()) {
        group.stop();
      }
      pool.close();
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
  }
}
