package org.orrery.cluster.replica;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.orrery.base.seam.Clock;
import org.orrery.base.seam.FileStore;
import org.orrery.base.seam.StoredFile;
import org.orrery.cluster.raft.Ballot;
import org.orrery.cluster.raft.Peer;
import org.orrery.cluster.raft.RaftNode;
import org.orrery.data.Wire;

/**
 * Tells a full follower when a copy of the leader's files would give it room. The follower makes
 * changes in their order, so it never gets to the changes that remove files; a copy removes them
 * first.
 *
 * <p>A node that copies takes no entries and cannot lead. So the follower copies only if the files
 * fit, and the others are a majority. It first only measures, and then asks for leave: another full
 * follower may count on it until then.
 *
 * <pre>
 * follower ── cluster i64, its name, only measures u8 ──► leader
 * follower ◄── is spare u8, list of (path, bytes i64) ─── leader
 * </pre>
 */
final class FullVolume {

  /** A follower is full for so long before it asks, and between two questions. */
  private static final long PAUSE_NANOS_MIN = 3_000_000_000L;

  /** The leader opens all its files for an answer, so the pause is also so many times that long. */
  private static final int PAUSE_FACTOR = 50;

  /** An answer that is slow for other reasons delays the next question by no more. */
  private static final long PAUSE_NANOS_MAX = 60_000_000_000L;

  private final Ballot identity;
  private final FileStore files;
  private final SharedFiles shared;
  private final NodeCalls calls;
  private final Clock clock;
  private final long roomBytesMin;
  private long dueNanos;

  private record Size(Path file, long bytes) {}

  /** A follower's question; one of an older version always asks for leave. */
  private record Question(String follower, boolean isLeaving) {}

  /** The leader's answer; it names no files unless the follower can be spared. */
  private record Sizes(boolean isSpare, List<Size> files) {}

  /**
   * Makes both ends.
   *
   * @param roomBytesMin must be free after a copy
   */
  FullVolume(
      Ballot identity,
      FileStore files,
      SharedFiles shared,
      NodeCalls calls,
      Clock clock,
      long roomBytesMin) {
    this.identity = identity;
    this.files = files;
    this.shared = shared;
    this.calls = calls;
    this.clock = clock;
    this.roomBytesMin = roomBytesMin;
    noteRoom();
  }

  /** This node is not full. The thread that applies changes. */
  void noteRoom() {
    dueNanos = clock.nanos() + PAUSE_NANOS_MIN;
  }

  /**
   * The bytes that this full node would gain by a copy; 0 if it should not copy, or has asked a
   * moment ago. The thread that applies changes.
   */
  long gainByCopy(Peer leader) throws IOException {
    long begin = clock.nanos();
    if (begin - dueNanos < 0) {
      return 0;
    }
    try {
      Sizes ofLeader = ask(leader, false);
      if (!ofLeader.isSpare()) {
        return 0;
      }
      long gain = bytesHere(sizes()) - bytesHere(ofLeader.files());
      boolean fits = gain > 0 && files.freeBytes() >= roomBytesMin - gain;
      return fits && getsLeave(leader) ? gain : 0;
    } finally {
      long now = clock.nanos();
      dueNanos = now + Math.clamp(PAUSE_FACTOR * (now - begin), PAUSE_NANOS_MIN, PAUSE_NANOS_MAX);
    }
  }

  /** Whether this follower may give up its files now, for whatever reason. Any thread. */
  boolean getsLeave(Peer leader) throws IOException {
    return ask(leader, true).isSpare();
  }

  /** Files that this node has left to their keepers take no room, before a copy or after it. */
  private long bytesHere(List<Size> sizes) {
    return sizes.stream().filter(each -> !files.isAway(each.file())).mapToLong(Size::bytes).sum();
  }

  private Sizes ask(Peer leader, boolean isLeaving) throws IOException {
    byte[] request =
        Wire.encode(
            sink -> {
              sink.writeLong(identity.cluster());
              Wire.writeText(identity.self().name(), sink);
              Wire.writeFlag(!isLeaving, sink);
            });
    return Wire.decode(
        NodeCalls.await(calls.call(leader, NodeCalls.Service.MEASURE_FILES, request)),
        "sizes of files",
        source -> new Sizes(Wire.readFlag(source), Wire.readList(source, FullVolume::readSize)));
  }

  private static Size readSize(ByteBuffer source) {
    return new Size(Path.of(Wire.readText(source)), source.getLong());
  }

  private static Question readQuestion(ByteBuffer source) {
    String follower = Wire.readText(source.position(Long.BYTES));
    return new Question(follower, !(source.hasRemaining() && Wire.readFlag(source)));
  }

  /** Answers a follower. Any thread. */
  byte[] answer(byte[] request, RaftNode raft) throws IOException {
    Question question = Wire.decode(request, "request for sizes", FullVolume::readQuestion);
    boolean isSpare = raft.canSpare(question.follower(), question.isLeaving());
    List<Size> sizes = isSpare ? sizes() : List.of();
    return Wire.encode(
        sink -> {
          Wire.writeFlag(isSpare, sink);
          Wire.writeList(
              sizes,
              (size, into) -> {
                Wire.writeText(size.file().toString(), into);
                into.writeLong(size.bytes());
              },
              sink);
        });
  }

  private List<Size> sizes() throws IOException {
    List<Size> sizes = new ArrayList<>();
    for (Path path : shared.list(files)) {
      try (StoredFile file = files.open(path, FileStore.Mode.READ)) {
        sizes.add(new Size(path, file.length()));
      } catch (NoSuchFileException _) {
        // It was removed after the listing, and takes no room.
      }
    }
    return sizes;
  }
}
