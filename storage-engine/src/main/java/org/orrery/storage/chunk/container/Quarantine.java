package org.orrery.storage.chunk.container;

import java.util.Collection;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.OrreryException;
import org.orrery.storage.api.DamagedSegment;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The segments of a node in which damage was found since its start, until their chunks are dropped:
 * nothing of them is read any more. After a start, the next read of the files finds the damage
 * again. Any thread.
 */
public final class Quarantine {

  private static final Logger LOG = LoggerFactory.getLogger(Quarantine.class);

  private final LongSupplier wallMicros;

  /** Held while {@link #byFile} is replaced. */
  private final ReentrantLock lock = new ReentrantLock();

  /**
   * The damaged segments, by the names of their files. Never changed, so that asking costs next to
   * nothing.
   */
  private volatile Map<String, DamagedSegment> byFile = Map.of();

  /** Nothing yet; {@code wallMicros} says when something is found, µs since 1970. */
  public Quarantine(LongSupplier wallMicros) {
    this.wallMicros = wallMicros;
  }

  /** Notes damage in a segment, unless some is known. */
  public void add(long chunkId, String file, OrreryException damage) {
    lock.lock();
    try {
      if (!byFile.containsKey(file)) {
        LOG.error("segment.quarantined chunk={} file={}", chunkId, file, damage);
        var next = new TreeMap<>(byFile);
        next.put(file, new DamagedSegment(chunkId, file, wallMicros.getAsLong(), damage.message()));
        byFile = next;
      }
    } finally {
      lock.unlock();
    }
  }

  /** A segment is removed. */
  public void remove(String file) {
    if (of(file) == null) {
      return;
    }
    lock.lock();
    try {
      var next = new TreeMap<>(byFile);
      next.remove(file);
      byFile = next;
    } finally {
      lock.unlock();
    }
  }

  /** What was found in a segment; null when it is not known to be damaged. */
  @Nullable DamagedSegment of(String file) {
    Map<String, DamagedSegment> known = byFile;
    return known.isEmpty() ? null : known.get(file);
  }

  /** The segments, by their files' names. */
  public Collection<DamagedSegment> segments() {
    return byFile.values();
  }
}
