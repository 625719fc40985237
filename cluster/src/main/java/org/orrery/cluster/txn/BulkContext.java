package org.orrery.cluster.txn;

import java.util.List;
import org.orrery.cluster.shard.BulkSealer;
import org.orrery.cluster.shard.SealLimits;
import org.orrery.storage.api.cluster.Workshops;

/**
 * The parts of the node that transactions need to write rows past the log.
 *
 * @param sealers one for each data shard, shard 1 first
 * @param workshops the other nodes; a node without any writes all rows to its log
 * @param limits how large a segment of such rows is
 * @param memory the encoded rows that wait for their segments
 */
public record BulkContext(
    List<BulkSealer> sealers, Workshops workshops, SealLimits limits, WriteMemory memory) {

  /** Fewer rows would make segments that soon have to be merged. */
  private static final int SMALLEST_SHARE = 4;

  /** Decoded bytes from which rows are worth a segment of their own. */
  long bytesMin() {
    return limits.hotBytesMax() / SMALLEST_SHARE;
  }

  /** Rows that hardly compress are worth one sooner: in the log they would hold up all commits. */
  boolean isWorthASegment(long decodedBytes, long encodedBytes) {
    return decodedBytes >= bytesMin() || encodedBytes >= bytesMin() / SMALLEST_SHARE;
  }
}
