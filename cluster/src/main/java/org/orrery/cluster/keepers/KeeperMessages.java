package org.orrery.cluster.keepers;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import org.orrery.base.seam.AwayBytes.Range;
import org.orrery.data.ByteSink;
import org.orrery.data.Wire;

/**
 * The requests and answers of nodes about segment files. Each is encoded as its components in their
 * order.
 *
 * <pre>
 * node ── Question ──► node ── Report ────► node
 * node ── Span ──────► node ── the bytes ─► node
 * </pre>
 */
final class KeeperMessages {

  /** A question names so many files at most. */
  static final int FILES_MAX = 256;

  /** A read asks for so many bytes at most. */
  static final int READ_BYTES_MAX = 1 << 20;

  /** A question gets no further file once the answer takes reading so many bytes. */
  private static final long VERIFIED_BYTES_MAX = 128 << 20;

  private KeeperMessages() {}

  /** Whether a question about so many files with so many bytes is long enough. */
  static boolean isFull(int files, long bytes) {
    return files >= FILES_MAX || bytes >= VERIFIED_BYTES_MAX;
  }

  private static void writePath(Path path, ByteSink sink) {
    Wire.writeText(path.toString(), sink);
  }

  private static Path readPath(ByteBuffer source) {
    return Path.of(Wire.readText(source));
  }

  /** Waits for an answer; the message of a failure says why there is none. */
  static byte[] await(CompletableFuture<byte[]> answer) throws IOException {
    try {
      return answer.join();
    } catch (CompletionException e) {
      throw e.getCause() instanceof IOException known ? known : new IOException(e.getCause());
    }
  }

  /** How closely a node looks at its copies. */
  enum Scrutiny {
    /** It reads their fingerprints. */
    LIGHT,
    /** It reads and syncs them, unless it has just done so. */
    THOROUGH,
    /** It reads them in any case: the asker has met damage. */
    SUSPICIOUS
  }

  /**
   * Asks what a node has under some names.
   *
   * @param afterIndex the node first makes all changes up to this one: an earlier file may have had
   *     the same name and bytes
   */
  record Question(long afterIndex, Scrutiny scrutiny, List<Path> files) {

    /** Why a node that is known to be silent has no answer. */
    static IOException silence() {
      return new IOException("it is silent");
    }

    /** For who will ask again. A repair has one try, so it asks even a node that seems silent. */
    CompletableFuture<byte[]> sendUnlessSilent(KeeperNodes nodes, String node) {
      return nodes.isSilent(node) ? CompletableFuture.failedFuture(silence()) : send(nodes, node);
    }

    CompletableFuture<byte[]> send(KeeperNodes nodes, String node) {
      byte[] request =
          Wire.encode(
              sink -> {
                sink.writeLong(afterIndex);
                Wire.writeConstant(scrutiny, sink);
                Wire.writeList(files, KeeperMessages::writePath, sink);
              });
      return nodes.ask(node, KeeperNodes.Call.INSPECT, request);
    }

    static Question decode(byte[] bytes) {
      return Wire.decode(
          bytes,
          "question about files",
          source ->
              new Question(
                  source.getLong(),
                  Wire.readConstant(source, Scrutiny.class),
                  Wire.readList(source, KeeperMessages::readPath)));
    }
  }

  /** What a node has under a name. */
  enum Holding {
    NOTHING,
    STUB,
    COPY,
    DAMAGED_COPY
  }

  /**
   * What a node says of one file.
   *
   * @param version of the assignment under which the node confirms that it keeps its copy; 0 when
   *     it confirms nothing
   */
  record Finding(Holding holding, Fingerprint print, long version) {

    static final Finding NOTHING = new Finding(Holding.NOTHING, Fingerprint.NONE, 0);

    boolean confirms(KeeperSet assignment) {
      return holding == Holding.COPY && version == assignment.version();
    }

    private void write(ByteSink sink) {
      Wire.writeConstant(holding, sink);
      print.write(sink);
      sink.writeLong(version);
    }

    private static Finding read(ByteBuffer source) {
      return new Finding(
          Wire.readConstant(source, Holding.class), Fingerprint.read(source), source.getLong());
    }
  }

  /**
   * Answers a question.
   *
   * @param horizonIndex the findings hold no later change
   * @param fetchedBytes what the node has fetched since its start
   * @param findings one for each file of the question
   */
  record Report(long horizonIndex, long fetchedBytes, List<Finding> findings) {

    byte[] encode() {
      return Wire.encode(
          sink -> {
            sink.writeLong(horizonIndex);
            sink.writeLong(fetchedBytes);
            Wire.writeList(findings, Finding::write, sink);
          });
    }

    static Report await(CompletableFuture<byte[]> answer) throws IOException {
      return Wire.decode(
          KeeperMessages.await(answer),
          "report about files",
          source ->
              new Report(source.getLong(), source.getLong(), Wire.readList(source, Finding::read)));
    }
  }

  /**
   * Asks for bytes of the file that a stub stands for. A node without that file refuses. The answer
   * has the ranges one after the other; an older node sends only the first.
   */
  record Span(Stub stub, List<Range> ranges) {
    Span(Stub stub, long offset, int bytes) {
      this(stub, List.of(new Range(offset, bytes)));
    }

    long offset() {
      return ranges.getFirst().offset();
    }

    long bytes() {
      return ranges.stream().mapToLong(Range::count).sum();
    }

    CompletableFuture<byte[]> send(KeeperNodes nodes, String node) {
      byte[] request =
          Wire.encode(
              sink -> {
                writePath(stub.file(), sink);
                stub.print().write(sink);
                writeRange(ranges.getFirst(), sink);
                Wire.writeList(ranges.subList(1, ranges.size()), Span::writeRange, sink);
              });
      return nodes.ask(node, KeeperNodes.Call.READ, request);
    }

    private static void writeRange(Range range, ByteSink sink) {
      sink.writeLong(range.offset());
      sink.writeInt(Math.toIntExact(range.count()));
    }

    private static Range readRange(ByteBuffer source) {
      return new Range(source.getLong(), source.getInt());
    }

    static Span decode(byte[] bytes) {
      return Wire.decode(
          bytes,
          "request for bytes",
          source -> {
            var stub = new Stub(readPath(source), Fingerprint.read(source));
            var ranges = new ArrayList<>(List.of(readRange(source)));
            if (source.hasRemaining()) {
              ranges.addAll(Wire.readList(source, Span::readRange));
            }
            return new Span(stub, ranges);
          });
    }
  }

  /**
   * What a node could give to chunks.
   *
   * @param bytes the free space of its volume, and the size of its segments
   * @param load see {@link KeeperNodes#load}
   */
  record Room(long bytes, double load) {

    byte[] encode() {
      return ByteBuffer.allocate(Long.BYTES + Double.BYTES).putLong(bytes).putDouble(load).array();
    }

    static Room await(CompletableFuture<byte[]> answer) throws IOException {
      return Wire.decode(
          KeeperMessages.await(answer),
          "report about room",
          source -> new Room(source.getLong(), source.getDouble()));
    }
  }
}
