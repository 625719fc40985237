package org.orrery.cluster.replica;

import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Arrays;
import java.util.List;
import org.orrery.cluster.raft.EntryId;
import org.orrery.cluster.raft.Members;
import org.orrery.cluster.raft.RaftNode;
import org.orrery.data.Wire;

/**
 * The messages by which replicas copy files. Each is encoded as its components in their order.
 *
 * <pre>
 * copier ── Opening ──► source ── Listing ──► copier
 * copier ── Wanted ───► source ── Piece ────► copier      for each piece of each file
 * </pre>
 */
final class CopyMessages {

  /** Files are compared and sent in pieces of this size. */
  static final int PIECE_BYTES = 1 << 20;

  /** In place of a copy's number: the file as it is now. */
  static final long PRESENT = 0;

  private CopyMessages() {}

  /**
   * Asks for a listing.
   *
   * @param committed the copier cannot go back before this change; older versions send none
   */
  record Opening(long cluster, EntryId committed) {

    byte[] encode() {
      return Wire.encode(
          sink -> {
            sink.writeLong(cluster);
            committed.write(sink);
          });
    }

    static Opening decode(byte[] bytes) {
      return Wire.decode(
          bytes,
          "request for a list of files",
          source ->
              new Opening(
                  source.getLong(), source.hasRemaining() ? EntryId.read(source) : EntryId.START));
    }
  }

  /**
   * The files that a source had after one change.
   *
   * @param copy names this listing in requests, which go through the files in its order
   * @param repeatedEnd names and contents may show later changes up to this one, which the source
   *     has yet to make again; older versions send none
   */
  record Listing(long copy, RaftNode.Applied applied, List<Path> files, long repeatedEnd) {

    byte[] encode() {
      return Wire.encode(
          sink -> {
            sink.writeLong(copy);
            applied.id().write(sink);
            applied.members().write(sink);
            Wire.writeList(files, (file, into) -> Wire.writeText(file.toString(), into), sink);
            sink.writeLong(repeatedEnd);
          });
    }

    static Listing decode(byte[] bytes) {
      return Wire.decode(
          bytes,
          "list of files",
          source ->
              new Listing(
                  source.getLong(),
                  new RaftNode.Applied(EntryId.read(source), Members.read(source)),
                  Wire.readList(source, from -> Path.of(Wire.readText(from))),
                  source.hasRemaining() ? source.getLong() : 0));
    }
  }

  /**
   * Asks for a piece.
   *
   * @param digest of what the copier has there; empty for nothing
   */
  record Wanted(long cluster, long copy, Path file, long offset, byte[] digest) {

    byte[] encode() {
      return Wire.encode(
          sink -> {
            sink.writeLong(cluster);
            sink.writeLong(copy);
            Wire.writeText(file.toString(), sink);
            sink.writeLong(offset);
            Wire.writeBytes(digest, sink);
          });
    }

    static Wanted decode(byte[] bytes) {
      return Wire.decode(
          bytes,
          "request for a file",
          source ->
              new Wanted(
                  source.getLong(),
                  source.getLong(),
                  Path.of(Wire.readText(source)),
                  source.getLong(),
                  Wire.readBytes(source)));
    }
  }

  /**
   * A piece of a file.
   *
   * @param length of the whole file; -1 when the source lacks it
   * @param reachedIndex the piece holds no later change
   * @param bytes empty when the copier has them; sent as their number, and those before the zeros
   *     at their end, which most of a log's files are
   */
  record Piece(long length, long reachedIndex, ByteBuffer bytes) {

    private static final int HEAD_BYTES = 2 * Long.BYTES + 2 * Integer.BYTES;

    /** So many zeros are cheaper to send than the rest is to copy. */
    private static final int ZEROS_MAX = 256;

    /** Never written. */
    private static final byte[] ZEROS = new byte[PIECE_BYTES];

    /** Room for a piece's bytes within its message, which spares {@link #encode} a copy. */
    static ByteBuffer room(int count) {
      return ByteBuffer.allocate(HEAD_BYTES + count).position(HEAD_BYTES);
    }

    /** The message of a piece whose bytes are in a {@link #room}. */
    @SuppressWarnings("ByteBufferBackingArray") // the whole array is the message
    byte[] encode() {
      byte[] message = bytes.array();
      int end = message.length;
      while (end - ZEROS_MAX >= HEAD_BYTES
          && Arrays.equals(message, end - ZEROS_MAX, end, ZEROS, 0, ZEROS_MAX)) {
        end -= ZEROS_MAX;
      }
      while (end > HEAD_BYTES && message[end - 1] == 0) {
        end--;
      }
      if (message.length - end > ZEROS_MAX) {
        message = Arrays.copyOf(message, end);
      }
      ByteBuffer head = ByteBuffer.wrap(message).putLong(length).putLong(reachedIndex);
      head.putInt(bytes.remaining()).putInt(message.length - HEAD_BYTES);
      return message;
    }

    private static ByteBuffer padded(int count, int sent, ByteBuffer source) {
      if (sent < 0 || sent > source.remaining() || count < sent || count > PIECE_BYTES) {
        throw new IllegalArgumentException("piece of " + count + " bytes");
      }
      if (sent == 0) {
        return ByteBuffer.wrap(ZEROS, 0, count).asReadOnlyBuffer();
      }
      return count == sent
          ? source.slice(source.position(), sent)
          : ByteBuffer.allocate(count).put(0, source, source.position(), sent);
    }

    static Piece decode(byte[] bytes) {
      return Wire.decode(
          bytes,
          "piece of a file",
          source ->
              new Piece(
                  source.getLong(),
                  source.getLong(),
                  padded(source.getInt(), source.getInt(), source)));
    }
  }

  /** Not a CRC: files that end in their own CRC all have the same one. */
  static byte[] digest(ByteBuffer bytes) {
    try {
      MessageDigest digest = MessageDigest.getInstance("SHA-256");
      digest.update(bytes.duplicate());
      return digest.digest();
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException("every JDK has SHA-256", e);
    }
  }
}
