package org.orrery.cluster.replica;

import java.io.IOException;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.BooleanSupplier;
import org.orrery.cluster.raft.Peer;

/** Requests to other nodes, each with a deadline. Any thread. */
public interface NodeCalls {

  /** What a node can be asked. */
  enum Service {
    /** Asks for the node's {@link NodeDescription}. Every version answers every other. */
    DESCRIBE("orrery.Nodes/Describe", 2_000),
    /** To read some pieces of a scan. The caller looks after a node that is late or lost. */
    RUN_FRAGMENT("orrery.Scans/Run", 86_400_000),
    /** To seal or merge for the leader, step by step. */
    WRITE_SEGMENT("orrery.Work/Segment", 4_000),
    /** To begin a copy of its files. */
    LIST_FILES("orrery.Files/List", 15_000),
    /** Which of some segment files it has; it may read them all. */
    INSPECT_SEGMENTS("orrery.Segments/Inspect", 60_000),
    /** For bytes of a segment file that it has. */
    READ_SEGMENT("orrery.Segments/Read", 4_000),
    /** How much room and load it has. */
    REPORT_ROOM("orrery.Segments/Room", 4_000),
    /** How large its files are, for a follower that is full. */
    MEASURE_FILES("orrery.Files/Measure", 15_000),
    /** Reads a piece of a file. */
    READ_FILE("orrery.Files/Read", 15_000);

    private final String method;
    private final long deadlineMillis;

    Service(String method, long deadlineMillis) {
      this.method = method;
      this.deadlineMillis = deadlineMillis;
    }

    /** The call's name between nodes. A node that does not know the name refuses the call. */
    public String method() {
      return method;
    }

    /** Whether its requests or answers may take a link for long. */
    public boolean isBulky() {
      return this == RUN_FRAGMENT || this == WRITE_SEGMENT || this == READ_SEGMENT;
    }

    /** How long a caller waits for the answer. */
    public long deadlineMillis() {
      return deadlineMillis;
    }
  }

  /**
   * Asks a node. The answer fails when the node refuses, or does not answer in time. Cancelling the
   * answer ends the call.
   */
  CompletableFuture<byte[]> call(Peer peer, Service service, byte[] request);

  /** For a long series of requests to one node, which is cheaper than as many calls. */
  default Line line(Peer peer, Service service) {
    return request -> call(peer, service, request);
  }

  /** A {@link #line} for short requests with long answers. Opening it may wait for the node. */
  default Line bulkLine(Peer peer, Service service) {
    return line(peer, service);
  }

  /** Requests to one service of one node. After a refusal later ones may fail too. One thread. */
  interface Line extends AutoCloseable {
    /** Asks without waiting for earlier answers. Each answer has the service's deadline. */
    CompletableFuture<byte[]> call(byte[] request);

    /** Whether the line is known to be lost. */
    default boolean hasEnded() {
      return false;
    }

    /** The caller has finished with an answer, whose array a later answer may use. */
    default void recycle(byte[] answer) {}

    /** Gives up the answers that have not come. */
    @Override
    default void close() {}
  }

  /** The failure of a call that the other node's version does not have. */
  final class UnknownCall extends IOException {
    private static final long serialVersionUID = 1;

    public UnknownCall(String reason) {
      super(reason);
    }
  }

  /** Waits for an answer; the message of a failure says why there is none. */
  static byte[] await(CompletableFuture<byte[]> answer) throws IOException {
    try {
      return answer.join();
    } catch (CompletionException e) {
      throw new IOException(Objects.requireNonNull(e.getCause()).getMessage(), e);
    }
  }

  /** Answers requests. May wait. */
  interface Responder {
    byte[] answer(Service service, byte[] request) throws IOException;
  }

  /** Answers the requests of one service. May wait. */
  interface Handler {
    /**
     * The answer; long work asks {@code isAbandoned} now and then whether the caller still waits.
     */
    byte[] answer(byte[] request, BooleanSupplier isAbandoned) throws IOException;
  }
}
