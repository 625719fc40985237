package org.orrery.cluster.replica;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import org.orrery.base.seam.FileStore;
import org.orrery.cluster.raft.EntryId;
import org.orrery.cluster.raft.Members;
import org.orrery.cluster.raft.RaftNode;
import org.orrery.cluster.raft.TwoPlaceFile;
import org.orrery.data.ByteSink;
import org.orrery.data.Wire;

/**
 * Up to which change a replica's files are durable. Kept in a {@link TwoPlaceFile}, components in
 * their order.
 *
 * @param members after that change
 * @param wholeIndex files that were copied while they changed are whole only after this change
 */
record ReplicaMark(Use use, EntryId id, Members members, long wholeIndex) {

  static final Path FILE = ClusterDirectory.PATH.resolve("mark");

  /** What the files are good for. */
  enum Use {
    /** The files are ready for the next change. */
    REPLICA,
    /** For nothing, until they have been made equal to the leader's. */
    COPY,
    /** For a server that is alone, once the rest of the journal is in them. */
    ALONE
  }

  /** The mark of a node that has no files yet. */
  static ReplicaMark empty(Members known) {
    return new ReplicaMark(Use.COPY, EntryId.START, known, 0);
  }

  /** The mark among a node's files; null when there is none. */
  static @Nullable ReplicaMark find(FileStore files) throws IOException {
    byte[] value = TwoPlaceFile.read(files, FILE);
    return value == null ? null : Wire.decode(value, "file \"" + FILE + "\"", ReplicaMark::read);
  }

  /** Makes this the mark among a node's files. */
  void create(FileStore files) throws IOException {
    TwoPlaceFile.create(files, FILE, encode()).close();
  }

  ReplicaMark as(Use other) {
    return new ReplicaMark(other, id, members, wholeIndex);
  }

  RaftNode.Applied applied() {
    return new RaftNode.Applied(id, members);
  }

  byte[] encode() {
    return Wire.encode(this::write);
  }

  private void write(ByteSink sink) {
    Wire.writeConstant(use, sink);
    id.write(sink);
    members.write(sink);
    sink.writeLong(wholeIndex);
  }

  private static ReplicaMark read(ByteBuffer source) {
    return new ReplicaMark(
        Wire.readConstant(source, Use.class),
        EntryId.read(source),
        Members.read(source),
        source.getLong());
  }
}
