package org.orrery.sql.pgcatalog;

import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.orrery.data.ByteSink;
import org.orrery.data.Wire;

/** The values that {@code nextval} gave a session, for {@code currval}. Thread: the session's. */
public final class SequenceValues {

  private final Map<Integer, Long> values = new HashMap<>();
  private int lastSequence;
  private long changeCount;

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
