package org.orrery.cluster.log;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.orrery.base.actor.Credits;
import org.orrery.base.actor.Locks;
import org.orrery.base.actor.StackRoom;
import org.orrery.base.error.Invariant;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.base.seam.StoredFile;
import org.orrery.cluster.log.LogFilePool.Opened;

/**
 * Writes a {@link LocalLog}. Its thread takes all waiting proposals, writes them with as few calls
 * as fit its buffer, and hands them to their groups, which sync ({@link LogSync}) and apply them.
 * Where none waits, who proposes a short entry writes it itself.
 *
 * <p>An I/O error on the file being written ends it: nobody knows what the disk has, so nothing is
 * tried again. A full disk can only be met when a new file is made; it fails the proposals at hand,
 * but for those whose room is kept at the end of the present file.
 */
final class LogWriter implements Runnable {

  /** A batch is written in pieces of at most this, but for longer entries. */
  private static final int BUFFER_BYTES = 1 << 20;

  /** The unit in which the operating system caches a file. */
  private static final int PAGE_BYTES = 4 << 10;

  private static final byte[] ZEROS = new byte[PAGE_BYTES];
  private static final ByteBuffer NO_PAYLOAD = ByteBuffer.allocate(0);

  private final LogIntake intake;
  private final LogFilePool pool;
  private final Credits credits;
  private final Consumer<OrreryException> failure;
  private final LogRecord codec = new LogRecord();
  private final ByteBuffer buffer;

  /** The writing thread holds this lock, which guards all state here. */
  private final ReentrantLock writing = new ReentrantLock();

  private @Nullable OrreryException failed;
  private LogFile file;
  private StoredFile handle;

  /** Where the buffer's content goes. */
  private int offset;

  private final LogSync sync;

  /** The file has so many bytes left for {@link KeptRoom}s. Grows only under the lock. */
  private final AtomicInteger keptBytes = new AtomicInteger();

  LogWriter(
      LogRecovery.End end,
      LogIntake intake,
      LogFilePool pool,
      Credits credits,
      Consumer<OrreryException> failure) {
    this.intake = intake;
    this.pool = pool;
    this.credits = credits;
    this.failure = failure;
    this.file = end.opened().file();
    this.handle = end.opened().handle();
    this.offset = end.offset();
    this.sync = new LogSync(handle, file.lsnAt(offset), this::flushForSync);
    int bytes = Math.min(BUFFER_BYTES, file.fileBytes());
    this.buffer = ByteBuffer.allocateDirect(bytes).order(ByteOrder.LITTLE_ENDIAN);
  }

  /** How far the log is durable. Any thread. */
  LogSync sync() {
    return sync;
  }

  @Override
  public void run() {
    while (intake.await()) {
      writing.lock();
      try {
        List<Proposal> batch = intake.take();
        if (failed == null) {
          failed = commit(batch);
        } else {
          refuse(batch, failed);
        }
      } finally {
        writing.unlock();
      }
    }
    writing.lock();
    try {
      finish(failed == null);
    } finally {
      writing.unlock();
    }
  }

  /**
   * Writes an entry on the caller's thread, which is to apply it or to have it applied; false,
   * having done nothing, when others wait or a new file is needed. Any thread with room on its
   * stack. Steps stay in the buffer until something follows that has to be in the file: what they
   * belong to is not decided before. A commit stays there until its sync, which writes the entries
   * of all waiting commits at once.
   */
  boolean writeNow(Proposal proposal) {
    Locks.lockSoon(writing);
    try {
      int bytes = LogRecord.bytesOf(proposal.entry().remaining());
      if (failed != null
          || !hasRoom(roomFor(proposal))
          || bytes > buffer.capacity()
          || !intake.isIdle()) {
        return false;
      }
      try {
        write(proposal);
        if (!proposal.isStep() && !proposal.isCommit()) {
          flush();
        }
      } catch (IOException e) {
        failed = fail(e);
      }
      // A proposal without a place is refused, like all proposals that come now.
      return proposal.isPlaced();
    } finally {
      writing.unlock();
    }
  }

  /**
   * Keeps room in the file, or in the next one. Any thread.
   *
   * @throws OrreryException as {@link ReplicatedLog#keepRoom}
   */
  void keep(int bytes) {
    Locks.lockSoon(writing);
    try {
      int allBytes = keptBytes.get() + bytes;
      if (!hasRoom(allBytes)) {
        intake.requireOpen();
        if (!StackRoom.isAmple()) {
          throw OrreryException.tooDeep();
        }
        goOn(allBytes);
      }
      keptBytes.addAndGet(bytes);
    } catch (IOException e) {
      failed = fail(e);
      throw failed;
    } finally {
      writing.unlock();
    }
  }

  /**
   * Goes on in another file if the present one is damaged. Any thread.
   *
   * @throws OrreryException as {@link ReplicatedLog#keepRoom}
   */
  void leaveDamaged() {
    Locks.lockSoon(writing);
    try {
      if (file.isDamaged()) {
        intake.requireOpen();
        goOn(keptBytes.get());
      }
    } catch (IOException e) {
      failed = fail(e);
      throw failed;
    } finally {
      writing.unlock();
    }
  }

  /** Ends what {@link #keep} has begun. Any thread. */
  void giveBack(int bytes) {
    keptBytes.addAndGet(-bytes);
  }

  /** Makes all durable that has its place in the log. Any thread. */
  void syncAll() throws IOException {
    flushForSync();
    sync.await(sync.writtenLsn());
  }

  private void flushForSync() throws IOException {
    Locks.lockSoon(writing);
    try {
      sync.requireIntact();
      try {
        flush();
      } catch (IOException e) {
        failed = fail(e);
        throw e;
      } catch (RuntimeException | Error e) {
        // Nobody knows how much was written, and other commits count on this thread for their sync.
        var givenUp = new IOException("a write of the log was given up", e);
        failed = fail(givenUp);
        throw givenUp;
      }
    } finally {
      writing.unlock();
    }
  }

  /** What to throw where the log cannot be written or synced. */
  static OrreryException failed(IOException cause) {
    return OrreryException.of(SqlState.IO_ERROR, "could not write the log")
        .withHint("The node recovers from its log; the outcome is unknown until then.")
        .causedBy(cause);
  }

  private OrreryException fail(IOException cause) {
    sync.fail(cause);
    OrreryException error = failed(cause);
    failure.accept(error);
    return error;
  }

  /** Returns the error after which nothing may be written. */
  private @Nullable OrreryException commit(List<Proposal> batch) {
    OrreryException diskFull = null;
    OrreryException broken = null;
    try {
      for (Proposal each : batch) {
        try {
          if (diskFull == null || each.isInKeptRoom()) {
            write(each);
          }
        } catch (OrreryException e) {
          diskFull = e;
        }
      }
      flush();
    } catch (IOException e) {
      broken = fail(e);
    }
    OrreryException error = broken != null ? broken : diskFull;
    for (Proposal each : batch) {
      if (each.isPlaced()) {
        // After an I/O error its group refuses it.
        each.group().handOver(each);
      } else {
        refuse(List.of(each), Objects.requireNonNull(error));
      }
    }
    return broken;
  }

  private void write(Proposal proposal) throws IOException {
    LogGroup group = proposal.group();
    ByteBuffer entry = proposal.entry();
    int bytes = LogRecord.bytesOf(entry.remaining());
    int roomBytes = roomFor(proposal);
    if (!hasRoom(roomBytes)) {
      goOn(roomBytes);
      // Recovery reads no further than a file's header says.
      Invariant.check(hasRoom(roomBytes), "a record does not fit the log's next file");
    }
    if (bytes > buffer.remaining()) {
      flush();
    }
    long index = group.nextIndex();
    group.add(proposal, file.lsnAt(offset + buffer.position() + bytes));
    file.lastIndexes().put(group.id(), index);
    if (bytes <= buffer.capacity()) {
      encode(buffer, group.id().value(), LogRecord.ENTRY, index, entry);
    } else {
      ByteBuffer own = ByteBuffer.allocate(bytes).order(ByteOrder.LITTLE_ENDIAN);
      encode(own, group.id().value(), LogRecord.ENTRY, index, entry);
      write(own);
    }
  }

  /** The bytes that the file must have left for a proposal to go into it. */
  private int roomFor(Proposal proposal) {
    int bytes = LogRecord.bytesOf(proposal.entry().remaining());
    return proposal.isInKeptRoom() ? bytes : bytes + keptBytes.get();
  }

  /** Whether a record fits the file, before the mark of a clean close. */
  private boolean hasRoom(int recordBytes) {
    return offset + buffer.position() + recordBytes + LogRecord.HEADER_BYTES <= file.fileBytes();
  }

  private void encode(ByteBuffer target, int group, int type, long index, ByteBuffer payload) {
    long lsn = file.lsnAt(offset + target.position());
    codec.encode(target, lsn, file.epoch(), sync.syncedLsn(), group, type, index, payload);
  }

  /** Goes on in another file, with a record so long; all of this one is durable first. */
  private void goOn(int recordBytes) throws IOException {
    flush();
    sync.syncWritten();
    Opened next = pool.next(sync.syncedLsn(), recordBytes);
    sync.goOn(next.handle());
    handle.close();
    file = next.file();
    handle = next.handle();
    offset = LogFile.HEADER_BYTES;
  }

  private void flush() throws IOException {
    if (buffer.position() > 0) {
      write(buffer);
      buffer.clear();
    }
  }

  /** Writes what was put into a buffer. */
  private void write(ByteBuffer records) throws IOException {
    int bytes = records.position();
    fillPage(records);
    handle.write(offset, records.flip());
    offset += bytes;
    sync.wrote(file.lsnAt(offset));
  }

  /**
   * Adds zeros up to the end of a page that the records are the first to enter. A write of a part
   * of a page that is not in the cache would wait for the disk to read the rest.
   */
  private void fillPage(ByteBuffer records) {
    int end = offset + records.position();
    int zeros = Math.min(-end & (PAGE_BYTES - 1), file.fileBytes() - end);
    if (offset <= (end & -PAGE_BYTES) && zeros <= records.remaining()) {
      records.put(ZEROS, 0, zeros);
    }
  }

  private void refuse(List<Proposal> proposals, OrreryException error) {
    for (Proposal proposal : proposals) {
      credits.release(proposal.credit());
      proposal.future().completeExceptionally(error);
    }
  }

  private void finish(boolean isIntact) {
    try {
      if (isIntact) {
        encode(buffer, 0, LogRecord.CLOSE, 0, NO_PAYLOAD);
        flush();
        sync.syncWritten();
      }
      handle.close();
    } catch (IOException e) {
      // All that was acknowledged is durable; recovery treats this end like a crash.
      failure.accept(OrreryException.of(SqlState.IO_ERROR, "could not close the log").causedBy(e));
    }
  }
}
