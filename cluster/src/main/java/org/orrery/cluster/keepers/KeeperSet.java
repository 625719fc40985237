package org.orrery.cluster.keepers;

import java.nio.ByteBuffer;
import java.util.List;
import org.orrery.data.ByteSink;
import org.orrery.data.Wire;

/**
 * A chunk's keepers.
 *
 * @param version grows with every change of the placement; positive
 * @param keepers the reader first; none for a chunk that is gone
 * @param pinnedCopies {@link #UNPINNED}, unless a user chose the keepers: then the chunk has at
 *     least so many, whatever its table asks for
 */
record KeeperSet(long version, List<String> keepers, int pinnedCopies) {

  static final int UNPINNED = 0;

  /** Earlier versions store a flag, and take any number for one. Their pins keep all copies. */
  private static final int PINNED_FLAG = 1;

  KeeperSet {
    keepers = List.copyOf(keepers);
  }

  void write(ByteSink sink) {
    sink.writeLong(version);
    Wire.writeList(keepers, Wire::writeText, sink);
    sink.writeByte(pinnedCopies);
  }

  static KeeperSet read(ByteBuffer source) {
    long version = source.getLong();
    List<String> keepers = Wire.readList(source, from -> Wire.readText(from).intern());
    int pinned = source.get();
    return new KeeperSet(version, keepers, pinned == PINNED_FLAG ? keepers.size() : pinned);
  }
}
