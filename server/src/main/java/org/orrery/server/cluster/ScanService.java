package org.orrery.server.cluster;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.base.limit.HeapGuard;
import org.orrery.cluster.raft.Member;
import org.orrery.cluster.replica.ClusterMember;
import org.orrery.cluster.replica.KeptLines;
import org.orrery.cluster.replica.NodeCalls;
import org.orrery.server.config.ProcessLimits;
import org.orrery.sql.exec.operator.FragmentRunner;
import org.orrery.sql.exec.rows.MemoryPool;
import org.orrery.sql.exec.rows.SpillFiles;
import org.orrery.storage.api.ScanCursor;
import org.orrery.storage.api.ScanRequest;
import org.orrery.storage.api.SealedPiece;
import org.orrery.storage.api.cluster.NodePaces;
import org.orrery.storage.api.cluster.NodeStatus;
import org.orrery.storage.api.cluster.ScanNodes;
import org.orrery.storage.chunk.container.OpenSegments;
import org.orrery.storage.chunk.remote.PieceFiles;

/**
 * Both ends of a scan over several nodes: the leader's calls, and the answers of the others. A
 * request begins with the cluster, the build, and the index of the journal that brought its files
 * at the latest. Safe for all threads.
 */
final class ScanService implements ScanNodes, NodeCalls.Handler {
  /** A file that no fragment has read for one to two such times is closed. */
  static final long IDLE_NANOS = 60_000_000_000L;

  /** How long a fragment waits for the journal to bring a file. */
  private static final long FILES_NANOS_MAX = 1_000_000_000L;

  /** Fragments keep this part of the segments open that an engine does: this node may lead next. */
  private static final int OPEN_DIVISOR = 2;

  private static final int HEAP_DIVISOR = 8;

  private final ClusterMember member;
  private final KeptLines lines;
  private final NodeSetup setup;
  private final Supplier<List<NodeStatus>> inUse;
  private final PieceFiles files;
  private final byte[] build;
  private final NodePaces paces = new NodePaces();
  private final AtomicLong answered = new AtomicLong();
  private @Nullable FragmentRunner runner;

  ScanService(
      ClusterMember member, NodeCalls calls, NodeSetup setup, Supplier<List<NodeStatus>> inUse) {
    this.inUse = inUse;
    this.member = member;
    this.lines = new KeptLines(calls, NodeCalls.Service.RUN_FRAGMENT);
    this.setup = setup;
    this.files =
        new PieceFiles(
            member.keeping().readOnlyFiles(),
            new OpenSegments(
                ProcessLimits.nodeOptions().openSegmentsMax() / OPEN_DIVISOR,
                HeapGuard.divisibleBytes() / HEAP_DIVISOR));
    this.build = setup.build().getBytes(StandardCharsets.UTF_8);
  }

  @Override
  public String self() {
    return member.identity().self().name();
  }

  @Override
  public List<String> keepers(long chunkId) {
    return member.keeping().keepers(chunkId);
  }

  @Override
  public Set<String> others() {
    return inUse.get().stream()
        .filter(
            node ->
                node.role() == NodeStatus.Role.FOLLOWER
                    && node.state() == NodeStatus.State.STREAMING)
        .map(NodeStatus::name)
        .collect(Collectors.toSet());
  }

  @Override
  public void askLast(String node) {
    member.keeping().askLast(node);
  }

  @Override
  public NodePaces paces() {
    return paces;
  }

  @Override
  public CompletableFuture<byte[]> run(String node, byte[] fragment) {
    Member other = member.raft().view().members().find(node);
    if (other == null) {
      return CompletableFuture.failedFuture(new IOException("the node was removed"));
    }
    ByteBuffer request =
        ByteBuffer.allocate(2 * Long.BYTES + Integer.BYTES + build.length + fragment.length)
            .putLong(member.identity().cluster())
            .putInt(build.length)
            .put(build)
            .putLong(member.appliedIndex())
            .put(fragment);
    return lines.call(other.peer(), request.array());
  }

  @Override
  public byte[] answer(byte[] bytes, BooleanSupplier isAbandoned) throws IOException {
    ByteBuffer request = ByteBuffer.wrap(bytes);
    int head = Long.BYTES + Integer.BYTES + build.length;
    if (bytes.length < head + Long.BYTES
        || request.getLong() != member.identity().cluster()
        || request.getInt() != build.length
        || !Arrays.equals(bytes, request.position(), head, build, 0, build.length)) {
      throw new IOException("the node runs another build");
    }
    long index = request.position(head).getLong();
    answered.incrementAndGet();
    return runner().run(request, scan -> opener(scan, index), isAbandoned);
  }

  private Function<SealedPiece, ScanCursor> opener(ScanRequest scan, long index) {
    Function<SealedPiece, ScanCursor> opener = files.opener(scan);
    return piece -> {
      // Before that index a file of the piece's name may be missing, or one of an earlier term.
      if (!files.knows(piece) && (index < 0 || !member.awaitApplied(index, FILES_NANOS_MAX))) {
        throw OrreryException.of(SqlState.OBJECT_NOT_IN_PREREQUISITE_STATE, "the node lags behind");
      }
      return opener.apply(piece);
    };
  }

  private synchronized FragmentRunner runner() {
    if (runner == null) {
      MemoryPool memory = MemoryPool.ofHeap(SpillFiles.none(member.keeping().readOnlyFiles()));
      runner = new FragmentRunner(setup.builtins().get(), memory, setup.scheduler(), setup.clock());
    }
    return runner;
  }

  /** How many fragments this node has begun. */
  long answered() {
    return answered.get();
  }

  /** See {@link PieceFiles#closeIdle}. */
  void closeIdle() {
    files.closeIdle();
  }
}
