package org.orrery.cluster.raft;

import java.nio.ByteBuffer;
import org.orrery.data.ByteSink;
import org.orrery.data.Wire;

/**
 * The state that a node reports to the leader.
 *
 * @param appliedIndex the last entry that the node has acted on
 * @param isStalled whether it cannot act on the next entry
 * @param freeBytes on its volume; -1 when not known
 * @param version the version of its program
 * @param isLacking whether it has yet to fetch files that it should keep
 * @param hasHangingRead whether a read of its disk does not end
 */
public record Fitness(
    long appliedIndex,
    boolean isStalled,
    long freeBytes,
    long volumeBytes,
    String version,
    boolean isLacking,
    boolean hasHangingRead) {

  /** The fitness of a node that has not answered yet. */
  static final Fitness UNKNOWN = new Fitness(-1, false, -1, -1, "", false, false);

  Fitness applied(long index) {
    return new Fitness(
        index, isStalled, freeBytes, volumeBytes, version, isLacking, hasHangingRead);
  }

  void write(ByteSink sink) {
    sink.writeLong(appliedIndex);
    Wire.writeFlag(isStalled, sink);
    sink.writeLong(freeBytes);
    sink.writeLong(volumeBytes);
    Wire.writeText(version, sink);
    Wire.writeFlag(isLacking, sink);
    Wire.writeFlag(hasHangingRead, sink);
  }

  static Fitness read(ByteBuffer source) {
    return new Fitness(
        source.getLong(),
        Wire.readFlag(source),
        source.getLong(),
        source.getLong(),
        Wire.readText(source),
        source.hasRemaining() && Wire.readFlag(source),
        source.hasRemaining() && Wire.readFlag(source));
  }
}
