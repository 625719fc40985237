package org.orrery.sql.pgcatalog;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.OptionalLong;
import java.util.PrimitiveIterator;
import java.util.function.BooleanSupplier;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;
import org.orrery.data.ByteSink;
import org.orrery.data.Wire;
import org.orrery.sql.catalog.SequenceEntry;
import org.orrery.storage.api.SequenceStore;

/**
 * The values that {@code nextval} gave a session, for {@code currval}, and the values that CACHE
 * has it take ahead. Thread: the session's.
 */
public final class SequenceValues {

  /** Values that a session takes ahead at most, whatever CACHE says: taking them costs time. */
  private static final int CACHED_MAX = 100_000;

  private final Map<Integer, Cached> cached = new HashMap<>();
  private final Map<Integer, Long> values = new HashMap<>();
  private int lastSequence;
  private long changeCount;

  /** The values that the running trial has drawn, by their sequences; null without one. */
  private @Nullable Map<Integer, LongStream.Builder> tried;

  /** The values of a failed trial, for the work that is done in its place. */
  private final Map<Integer, PrimitiveIterator.OfLong> unused = new HashMap<>();

  /** Values that the session has taken ahead; they hold while the sequence is not altered. */
  private static final class Cached {
    final SequenceEntry sequence;
    long next;
    int left;

    Cached(SequenceEntry sequence, long next, int left) {
      this.sequence = sequence;
      this.next = next;
      this.left = left;
    }

    boolean isOf(SequenceEntry now) {
      return now.storageId() == sequence.storageId()
          && now.revision() == sequence.revision()
          && now.range().equals(sequence.range());
    }
  }

  /** The next {@code wanted} values of a sequence; fewer if it ends before. */
  public long[] next(SequenceEntry sequence, SequenceStore store, int wanted) {
    var drawn = new long[wanted];
    int count = 0;
    PrimitiveIterator.OfLong left = unused.isEmpty() ? null : unused.get(sequence.oid());
    while (left != null && left.hasNext() && count < wanted) {
      drawn[count++] = left.nextLong();
    }
    Cached own = cached.get(sequence.oid());
    own = own != null && own.isOf(sequence) ? own : null;
    while (count < wanted) {
      own = own != null && own.left > 0 ? own : take(sequence, store, wanted - count);
      if (own == null) {
        break;
      }
      drawn[count++] = own.next;
      own.next += sequence.increment();
      own.left--;
    }
    if (tried != null) {
      Arrays.stream(drawn, 0, count)
          .forEach(tried.computeIfAbsent(sequence.oid(), _ -> LongStream.builder()));
    }
    return count == wanted ? drawn : Arrays.copyOf(drawn, count);
  }

  /** Runs work. If that gives false, its values are given once more, until {@link #dropUnused}. */
  public boolean onTrial(BooleanSupplier work) {
    var drawn = new HashMap<Integer, LongStream.Builder>();
    tried = drawn;
    try {
      boolean isDone = work.getAsBoolean();
      if (!isDone) {
        drawn.forEach((oid, each) -> unused.put(oid, each.build().iterator()));
      }
      return isDone;
    } finally {
      tried = null;
    }
  }

  /** Forgets the values that a trial has left. */
  public void dropUnused() {
    unused.clear();
  }

  /** Takes as many values as CACHE says, or else as are needed now; null at the sequence's end. */
  private @Nullable Cached take(SequenceEntry sequence, SequenceStore store, int needed) {
    int wanted = sequence.cache() == 1 ? needed : (int) Math.min(sequence.cache(), CACHED_MAX);
    OptionalLong first = store.next(sequence.storageId(), sequence.range(), wanted);
    if (first.isEmpty()) {
      return null;
    }
    var taken =
        new Cached(
            sequence, first.getAsLong(), sequence.range().countFrom(first.getAsLong(), wanted));
    if (sequence.cache() > 1) {
      cached.put(sequence.oid(), taken);
    }
    return taken;
  }

  /** Forgets the values that were taken ahead from a sequence. */
  public void dropCached(int sequenceOid) {
    cached.remove(sequenceOid);
  }

  /** Remembers a value of a sequence; {@code isNext} when it is the session's last one too. */
  public void put(int sequenceOid, long value, boolean isNext) {
    changeCount++;
    values.put(sequenceOid, value);
    if (isNext) {
      lastSequence = sequenceOid;
    }
  }

  /** The value a sequence gave last in this session; null for none. */
  public @Nullable Long of(int sequenceOid) {
    return values.get(sequenceOid);
  }

  /** Forgets all values. */
  public void clear() {
    changeCount++;
    values.clear();
    cached.clear();
    lastSequence = 0;
  }

  /** Grows with each change. */
  public long changeCount() {
    return changeCount;
  }

  /** Appends the last sequence's OID, a count, and each OID with its value. */
  public void write(ByteSink sink) {
    sink.writeInt(lastSequence);
    sink.writeInt(values.size());
    values.forEach(
        (oid, value) -> {
          sink.writeInt(oid);
          sink.writeLong(value);
        });
  }

  /** Takes over what {@link #write} made. */
  public void read(ByteBuffer source) {
    lastSequence = source.getInt();
    for (int left = Wire.readLength(source); left > 0; left--) {
      put(source.getInt(), source.getLong(), false);
    }
  }

  /** OID of the sequence that gave a value last; 0 for none. */
  public int lastSequence() {
    return lastSequence;
  }
}
