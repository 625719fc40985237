package org.orrery.cluster.raft;

import java.nio.ByteBuffer;
import org.orrery.data.ByteSink;

/**
 * Which entry is meant. Two journals with an entry of the same id are equal up to that entry.
 *
 * @param term in which a leader made the entry
 * @param index its place, from 1
 */
public record EntryId(long term, long index) {

  /** Before the first entry. */
  public static final EntryId START = new EntryId(0, 0);

  /** Whether a journal that ends here may lack a committed entry of one that ends there. */
  boolean isBehind(EntryId other) {
    return term < other.term || (term == other.term && index < other.index);
  }

  public void write(ByteSink sink) {
    sink.writeLong(term);
    sink.writeLong(index);
  }

  public static EntryId read(ByteBuffer source) {
    return new EntryId(source.getLong(), source.getLong());
  }
}
