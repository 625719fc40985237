package org.orrery.cluster.replica;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;
import org.orrery.base.seam.Clock;
import org.orrery.base.seam.Scheduler;
import org.orrery.cluster.keepers.KeeperNodes;
import org.orrery.cluster.raft.Ballot;
import org.orrery.cluster.raft.Member;
import org.orrery.cluster.raft.Members;
import org.orrery.cluster.raft.RaftNode;
import org.orrery.cluster.replica.NodeCalls.Service;
import org.orrery.storage.api.cluster.NodeStatus;

/** The members, as the keeping of chunks sees them. A request follows the cluster's number. */
final class MemberNodes implements KeeperNodes {

  /** A node that streams is never further behind than this. */
  private static final long LAG_NANOS_MAX = 3_000_000_000L;

  private static final long POLL_NANOS = 2_000_000L;

  private final Ballot identity;
  private final RaftNode raft;
  private final WatchedCalls calls;
  private final Clock clock;
  private final Scheduler scheduler;

  /** Null only while the member is being put together. */
  private volatile @Nullable Applier applier;

  /**
   * The members at the last copy's listing: a new node knows only the members that it was told of.
   */
  private volatile Members listed = Members.NONE;

  private volatile List<NodeStatus> statuses = List.of();

  MemberNodes(Ballot identity, RaftNode raft, NodeCalls calls, Clock clock, Scheduler scheduler) {
    this.identity = identity;
    this.raft = raft;
    this.calls = new WatchedCalls(calls, this::isSilent, clock);
    this.clock = clock;
    this.scheduler = scheduler;
  }

  void follow(Applier next) {
    applier = next;
  }

  /**
   * Gives up waiting for members that are lost. One thread, several times a second.
   *
   * @param all how the members are, as a leader knows them; none on a follower
   */
  void watch(List<NodeStatus> all) {
    statuses = all;
    calls.watch();
  }

  @Override
  public boolean isSilent(String node) {
    for (NodeStatus each : statuses) {
      if (each.name().equals(node)) {
        return each.state() == NodeStatus.State.UNREACHABLE;
      }
    }
    return calls.wasLost(node);
  }

  void setListed(Members members) {
    listed = members;
  }

  @Override
  public String self() {
    return identity.self().name();
  }

  @Override
  public List<String> members() {
    List<String> names = raft.view().members().all().stream().map(Member::name).toList();
    return names.isEmpty() ? List.of(self()) : names;
  }

  @Override
  public boolean leads() {
    return raft.view().isLeading();
  }

  @Override
  public double load() {
    return scheduler.load();
  }

  @Override
  public boolean isStopped() {
    return raft.isStopped();
  }

  @Override
  public long appliedIndex() {
    Applier known = applier;
    return known == null ? -1 : known.appliedIndex();
  }

  /** Files never get ahead of the journal, except by a copy. */
  @Override
  public long horizonIndex() {
    long index = Math.max(raft.lastIndex(), Objects.requireNonNull(applier).wholeIndex());
    return raft.isStopped() ? Long.MAX_VALUE : index;
  }

  @Override
  public boolean awaitApplied(long index) {
    return awaitApplied(index, LAG_NANOS_MAX);
  }

  /** Waits until the files hold all changes up to an index; false when that takes too long. */
  boolean awaitApplied(long index, long nanosMax) {
    long deadline = clock.nanos() + nanosMax;
    try {
      for (long applied = appliedIndex(); applied < index; applied = appliedIndex()) {
        if (applied < 0 || clock.nanos() - deadline >= 0 || raft.isStopped()) {
          return false;
        }
        clock.sleepUntil(clock.nanos() + POLL_NANOS);
      }
      return true;
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
      return false;
    }
  }

  @Override
  public void distrustFiles() {
    Applier known = applier;
    if (known != null) {
      known.distrust();
    }
  }

  @Override
  public CompletableFuture<byte[]> ask(String node, Call call, byte[] request) {
    Member present = raft.view().members().find(node);
    Member member = present != null || appliedIndex() >= 0 ? present : listed.find(node);
    if (member == null) {
      return CompletableFuture.failedFuture(new IOException("it is no member"));
    }
    ByteBuffer body = ByteBuffer.allocate(Long.BYTES + request.length);
    Service service =
        switch (call) {
          case INSPECT -> Service.INSPECT_SEGMENTS;
          case READ -> Service.READ_SEGMENT;
          case ROOM -> Service.REPORT_ROOM;
        };
    return calls
        .call(member.peer(), service, body.putLong(identity.cluster()).put(request).array())
        .exceptionallyCompose(
            error ->
                CompletableFuture.failedFuture(
                    error instanceof NodeCalls.UnknownCall ? new TooOld(error) : error));
  }

  /** The request in what {@link #ask} has sent. */
  static byte[] requestOf(byte[] body) {
    return Arrays.copyOfRange(body, Long.BYTES, body.length);
  }
}
