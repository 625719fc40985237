package org.orrery.storage.resource;

import java.io.IOException;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.base.seam.Clock;
import org.orrery.base.seam.FileStore;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * How full the volume is, looked up at most once a second. Thread-safe.
 *
 * <p>Below 15 % free ingest slows down, the more the less there is; below 8 % merges that need
 * space wait; below 5 % writes are refused while reads, DELETE, DROP and TRUNCATE go on, in the end
 * from the {@link DiskReserve}. The absolute values (20, 10 and 4 GiB) count when they are less.
 */
public final class DiskWatch {

  private static final Logger LOG = LoggerFactory.getLogger(DiskWatch.class);

  /** How much room there is. */
  public enum Level {
    /** Enough. */
    PLENTY,
    /** Ingest slows down. */
    LOW,
    /** Merges that need space wait too. */
    VERY_LOW,
    /** Writes are refused. */
    FULL
  }

  private static final long GIB = 1L << 30;
  private static final long POLL_NANOS = 1_000_000_000L;

  /** How long writers rest for each row when nearly nothing may be written any more. */
  private static final long ROW_PAUSE_NANOS_MAX = 20_000;

  private record Reading(long atNanos, long freeBytes) {}

  private final FileStore files;
  private final Clock clock;
  private final long lowBytes;
  private final long veryLowBytes;
  private final long fullBytes;
  private final DiskReserve reserve;
  private volatile Reading last;
  private volatile Level announced = Level.PLENTY;

  /**
   * Watches a store.
   *
   * @param volumeBytes size of the volume
   */
  public DiskWatch(FileStore files, Clock clock, long volumeBytes) {
    this.files = files;
    this.clock = clock;
    this.lowBytes = Math.min(volumeBytes / 100 * 15, 20 * GIB);
    this.veryLowBytes = Math.min(volumeBytes / 100 * 8, 10 * GIB);
    this.fullBytes = Math.min(volumeBytes / 100 * 5, 4 * GIB);
    this.reserve = new DiskReserve(files, volumeBytes);
    this.last = read();
  }

  private Reading read() {
    try {
      return new Reading(clock.nanos(), files.freeBytes());
    } catch (IOException e) {
      throw OrreryException.of(SqlState.IO_ERROR, "could not ask for free disk space").causedBy(e);
    }
  }

  /** Bytes free at the last look, without the place of the reserve. */
  private long freeBytes() {
    Reading reading = last;
    if (clock.nanos() - reading.atNanos >= POLL_NANOS) {
      reading = read();
      last = reading;
    }
    return Math.max(0, reading.freeBytes - (reserve.isHeld() ? 0 : reserve.bytes()));
  }

  /** How much room there is. */
  public Level level() {
    long free = freeBytes();
    if (free < fullBytes) {
      return Level.FULL;
    }
    if (free < veryLowBytes) {
      return Level.VERY_LOW;
    }
    return free < lowBytes ? Level.LOW : Level.PLENTY;
  }

  /**
   * To be called before rows are written.
   *
   * @return nanoseconds that the writer is to wait first; 0 while there is plenty of room
   * @throws OrreryException {@code 53100} when the volume is too full
   */
  public long requireRoom(int rows) {
    long free = freeBytes();
    if (free < fullBytes) {
      throw OrreryException.of(SqlState.DISK_FULL, "could not write: no space left on device")
          .withHint("Drop chunks or tables, or add space to the volume.");
    }
    if (free >= lowBytes) {
      return 0;
    }
    double need = (double) (lowBytes - free) / (lowBytes - fullBytes);
    return (long) (need * rows * ROW_PAUSE_NANOS_MAX);
  }

  /**
   * Keeps the reserve while there is room, gives it up when there is none, and says in the log how
   * full the volume has become. To be called now and then, by one thread.
   */
  public void keepReserve() {
    Level level = level();
    if (level != announced) {
      announced = level;
      if (level == Level.PLENTY) {
        LOG.info("disk.space level={} free_bytes={}", level, freeBytes());
      } else {
        LOG.warn("disk.space level={} free_bytes={}", level, freeBytes());
      }
    }
    if (reserve.isHeld()) {
      spendReserveIfNeeded();
    } else if (level != Level.FULL && reserve.take()) {
      LOG.info("disk.reserve.taken bytes={}", reserve.bytes());
      last = read();
    }
  }

  /**
   * Gives the reserve up if the last look found next to no room. Thread: as {@link #keepReserve}.
   */
  public void spendReserveIfNeeded() {
    if (reserve.isHeld() && last.freeBytes < reserve.bytes() / 2) {
      reserve.giveUp();
      LOG.warn("disk.reserve.given_up bytes={}", reserve.bytes());
      last = read();
    }
  }

  /** Whether the reserve is given up, and what is left must not be spent on anything large. */
  public boolean isExhausted() {
    return !reserve.isHeld() && last.freeBytes < 2 * reserve.bytes();
  }
}
