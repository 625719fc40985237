package org.orrery.cluster.replica;

import java.nio.ByteBuffer;
import java.util.List;
import org.orrery.cluster.raft.Peer;
import org.orrery.data.ByteSink;
import org.orrery.data.Wire;

/**
 * What a node says of itself to any other. Encoded as its components in their order; later versions
 * only add to the end.
 *
 * @param cluster 0 while the node belongs to none
 * @param peers the cluster's members, or the peers that the node was started with
 * @param wallMicros its clock, since 1970
 * @param hasPasswords whether it knows that a superuser of its cluster has a password
 */
public record NodeDescription(
    Version version,
    Peer self,
    long cluster,
    Standing standing,
    List<Peer> peers,
    long wallMicros,
    boolean hasPasswords) {

  /** How far a node has come. */
  public enum Standing {
    /** Belongs to no cluster, and has no data. */
    EMPTY,
    /** Belongs to no cluster, and has the data of a server that was alone. */
    ALONE,
    /** Belongs to a cluster. */
    MEMBER,
    /** Leads a cluster, and answers clients. */
    SERVING
  }

  /**
   * What a node runs, and whom it understands.
   *
   * @param name for people
   * @param protocol grows when nodes send or store something that earlier ones cannot read
   * @param protocolMin the oldest that the node can work with
   */
  public record Version(String name, int protocol, int protocolMin) {

    /**
     * 2: the catalog may say which nodes keep a hypertable. 3: segments may have dense blocks. 4:
     * chunks may have provisional columns. 5: numbers of transactions are reserved. 6: arrays may
     * be in frames of numbers.
     */
    private static final int PROTOCOL = 6;

    private static final int PROTOCOL_MIN = 1;

    /** The version of this program. */
    public static Version current(String name) {
      return new Version(name, PROTOCOL, PROTOCOL_MIN);
    }

    /** Whether nodes of the two versions can be in one cluster. */
    public boolean fits(Version other) {
      return protocol >= other.protocolMin && other.protocol >= protocolMin;
    }
  }

  public byte[] encode() {
    return Wire.encode(this::write);
  }

  private void write(ByteSink sink) {
    Wire.writeText(version.name(), sink);
    sink.writeInt(version.protocol());
    sink.writeInt(version.protocolMin());
    self.write(sink);
    sink.writeLong(cluster);
    Wire.writeConstant(standing, sink);
    Wire.writeList(peers, Peer::write, sink);
    sink.writeLong(wallMicros);
    Wire.writeFlag(hasPasswords, sink);
  }

  /**
   * Reads what {@link #encode} made.
   *
   * @throws org.orrery.base.error.OrreryException {@code XX001} when the bytes are something else
   */
  public static NodeDescription decode(byte[] bytes) {
    return Wire.decode(bytes, "description of a node", NodeDescription::read);
  }

  private static NodeDescription read(ByteBuffer source) {
    return new NodeDescription(
        new Version(Wire.readText(source), source.getInt(), source.getInt()),
        Peer.read(source),
        source.getLong(),
        Wire.readConstant(source, Standing.class),
        Wire.readList(source, Peer::read),
        source.getLong(),
        source.hasRemaining() && Wire.readFlag(source));
  }
}
