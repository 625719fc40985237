package org.orrery.cluster.serial;

import java.util.List;

/** The reads and writes of a prepared serializable transaction. */
public record SerialNotes(List<TableNotes> reads, List<TableNotes> writes) {
  public SerialNotes {
    reads = List.copyOf(reads);
    writes = List.copyOf(writes);
  }
}
