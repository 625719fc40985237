package org.orrery.cluster.keepers;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.LongPredicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.base.seam.Clock;
import org.orrery.base.seam.FileStore;
import org.orrery.base.seam.Rng;
import org.orrery.cluster.keepers.NodeRoom.Standing;
import org.orrery.storage.api.cluster.ChunkPlacement;
import org.orrery.storage.api.cluster.ChunkPlacement.Rule;
import org.orrery.storage.api.cluster.NodeStatus;
import org.orrery.storage.manifest.AtomicFiles;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Places chunks during one term of the leader. Its thread keeps the {@link KeeperPlan} in step with
 * nodes, chunks and rules, and writes it for all nodes. Safe for all threads.
 */
public final class Placer implements Runnable {

  private static final Logger LOG = LoggerFactory.getLogger(Placer.class);

  private static final long TICK_NANOS = 250_000_000L;

  /** All chunks are looked at this often, and whenever nodes or rules change. */
  private static final long REVIEW_NANOS = 10_000_000_000L;

  /** The pause between such reviews is at least this long for each chunk. */
  private static final long CHUNK_PAUSE_NANOS = 1_000_000;

  /** The leader's term. */
  public interface Term {
    /** The replicated files. */
    FileStore files();

    /** All members. */
    List<NodeStatus> nodes();

    boolean isOver();

    /** What ends a statement when the term is over. */
    OrreryException deposed();
  }

  private final Term term;
  private final PlacedTables tables;
  private final KeptFiles files;
  private final PlacementFile placement;
  private final KeeperNodes nodes;
  private final Keeping.Options options;
  private final Clock clock;
  private final Rng rng;
  private final KeeperPlan plan;

  /** One entry for each statement that removes a node. */
  private final List<String> leaving = new CopyOnWriteArrayList<>();

  /** Held while the plan is brought up to date and written. */
  private final ReentrantLock lock = new ReentrantLock();

  @GuardedBy("lock")
  private final Map<String, Long> silentSince = new HashMap<>();

  @GuardedBy("lock")
  private final RoomSurvey survey;

  @GuardedBy("lock")
  private long lastChunkId;

  @GuardedBy("lock")
  private long reviewNanos;

  /**
   * Whether a node may have started since the placement was written anew. If it has met damage in
   * its file, it reads nothing that is appended: it fetches all chunks, and confirms none.
   */
  @GuardedBy("lock")
  private boolean isRenewalDue = true;

  Placer(
      Term term,
      PlacedTables tables,
      KeptFiles files,
      PlacementFile placement,
      KeeperNodes nodes,
      Keeping.Options options,
      Clock clock,
      Rng rng) {
    this.term = term;
    this.tables = tables;
    this.files = files;
    this.placement = placement;
    this.nodes = nodes;
    this.options = options;
    this.clock = clock;
    this.rng = rng;
    this.plan = new KeeperPlan(placement, tables);
    this.survey = new RoomSurvey(nodes, clock);
    this.lastChunkId = tables.lastChunkId();
    this.reviewNanos = clock.nanos();
  }

  /** As {@link ChunkPlacement#keepers}; null for a chunk that all nodes keep. */
  @Nullable KeeperSet assignmentOf(long chunkId) {
    return plan.place(chunkId);
  }

  boolean isOver() {
    return term.isOver();
  }

  @Override
  public void run() {
    String complaint = null;
    try {
      while (!term.isOver()) {
        try {
          update();
          complaint = null;
        } catch (OrreryException e) {
          if (!term.isOver() && !e.message().equals(complaint)) {
            complaint = e.message();
            LOG.warn("cluster.placement_not_written", e);
          }
        }
        clock.sleepUntil(clock.nanos() + TICK_NANOS);
      }
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
  }

  /** Brings the plan up to date, and writes it. */
  void update() {
    lock.lock();
    try {
      placement.refresh();
      List<NodeRoom> rooms = rooms();
      // A node that has ceased to lead knows only some of the members.
      if (term.isOver()) {
        throw term.deposed();
      }
      long begin = clock.nanos();
      if (begin - reviewNanos >= 0 || !plan.isReviewed(rooms)) {
        plan.review(rooms, files.all().stream().map(KeptFile::chunkId).collect(Collectors.toSet()));
        reviewNanos =
            begin + Math.max(REVIEW_NANOS, CHUNK_PAUSE_NANOS * placement.chunkIds().size());
      }
      for (long last = tables.lastChunkId(); lastChunkId < last; ) {
        var _ = plan.place(++lastChunkId);
      }
      Map<Long, KeeperSet> changes = plan.beginWrite();
      boolean isRenewed = isRenewalDue && !placement.chunkIds().isEmpty();
      // One try, or a full volume would refuse the short appends too.
      isRenewalDue = false;
      if (isRenewed) {
        placement.writeAnew(term.files(), changes, rng);
      } else if (!changes.isEmpty()) {
        placement.write(term.files(), changes, rng);
      }
      plan.written(changes);
    } catch (IOException e) {
      throw term.isOver() ? term.deposed() : AtomicFiles.error("write", e);
    } finally {
      lock.unlock();
    }
  }

  @GuardedBy("lock")
  private List<NodeRoom> rooms() {
    List<NodeStatus> all = term.nodes();
    silentSince.keySet().retainAll(all.stream().map(NodeStatus::name).toList());
    survey.refresh(all);
    List<NodeRoom> rooms = new ArrayList<>();
    for (NodeStatus node : all) {
      rooms.add(new NodeRoom(node.name(), survey.weight(node.name()), standing(node)));
    }
    return rooms;
  }

  @GuardedBy("lock")
  private Standing standing(NodeStatus node) {
    boolean isSilent = node.state() == NodeStatus.State.UNREACHABLE;
    long now = clock.nanos();
    isRenewalDue |= !isSilent && silentSince.containsKey(node.name());
    Long since =
        silentSince.compute(
            node.name(), (_, known) -> isSilent ? Objects.requireNonNullElse(known, now) : null);
    long deadNanos = options.deadNanos().getAsLong();
    if (leaving.contains(node.name())) {
      return Standing.LEAVING;
    }
    if (since != null && deadNanos > 0 && now - since >= deadNanos) {
      return Standing.DEAD;
    }
    if (node.role() == NodeStatus.Role.LEARNER) {
      return Standing.LEARNING;
    }
    if (isSilent
        || node.state() == NodeStatus.State.FULL
        || options.isUnavailable().test(node.name())) {
      return Standing.SILENT;
    }
    if (NodeRoom.isShort(node.freeBytes(), node.volumeBytes())) {
      return Standing.SHORT;
    }
    return survey.isBusy(node.name()) ? Standing.BUSY : Standing.OPEN;
  }

  /** As {@link ChunkPlacement#keepOn}. */
  void keepOn(long chunkId, List<String> keepers, Runnable checkCancel) {
    KeeperSet former;
    lock.lock();
    try {
      update();
      requireFit(plan.ruleOf(chunkId), keepers);
      former = plan.place(chunkId);
      requireRoom(keepers, former == null ? keepers : former.keepers());
      plan.pin(chunkId, keepers);
    } finally {
      lock.unlock();
    }
    try {
      update();
      moves(checkCancel).await(pathsOf(id -> id == chunkId), Set.of());
    } catch (OrreryException e) {
      // The next tick writes this. After the term's end nobody does, and the move goes on.
      plan.unpin(chunkId, keepers, former);
      throw e;
    }
  }

  @GuardedBy("lock")
  private void requireFit(@Nullable Rule rule, List<String> keepers) {
    if (rule == null) {
      throw OrreryException.of(
          SqlState.INVALID_PARAMETER_VALUE, "only chunks of hypertables are kept by some nodes");
    }
    List<NodeRoom> rooms = rooms();
    long allowed = rooms.stream().filter(room -> rule.allows(room.name())).count();
    for (String keeper : keepers) {
      NodeRoom room =
          rooms.stream().filter(each -> each.name().equals(keeper)).findFirst().orElse(null);
      if (room == null) {
        throw OrreryException.of(SqlState.UNDEFINED_OBJECT, "node \"%s\" does not exist", keeper);
      }
      if (room.standing().compareTo(Standing.SHORT) > 0) {
        throw OrreryException.of(
                SqlState.OBJECT_NOT_IN_PREREQUISITE_STATE,
                "node \"%s\" takes no chunks now",
                keeper)
            .withHint(
                "It is down, full, unavailable, or being added or removed. See orrery.cluster.");
      }
    }
    boolean isAllowed =
        allowed >= ChunkPlacement.COPIES_MIN
            ? keepers.stream().allMatch(rule::allows)
            : keepers.stream().filter(rule::allows).count() == allowed;
    if (!isAllowed) {
      throw OrreryException.of(
          SqlState.INVALID_PARAMETER_VALUE, "the keepers are not the nodes of the chunk's table");
    }
    long copies = Math.clamp(allowed, ChunkPlacement.COPIES_MIN, rule.copies());
    if (keepers.size() < copies || Set.copyOf(keepers).size() < keepers.size()) {
      throw OrreryException.of(
          SqlState.INVALID_PARAMETER_VALUE, "the chunk needs %d different keepers", copies);
    }
  }

  /** A node that is nearly full fetches nothing, long before it shows as {@code full}. */
  private void requireRoom(List<String> keepers, List<String> former) {
    for (NodeStatus node : term.nodes()) {
      if (keepers.contains(node.name())
          && !former.contains(node.name())
          && node.freeBytes() >= 0
          && NodeRoom.isNearlyFull(node.freeBytes(), node.volumeBytes())) {
        throw OrreryException.of(
                SqlState.OBJECT_NOT_IN_PREREQUISITE_STATE,
                "node \"%s\" has no room for more chunks",
                node.name())
            .withHint("Drop chunks or tables, or add space to its volume.");
      }
    }
  }

  private List<Path> pathsOf(LongPredicate isWanted) {
    return files.all().stream()
        .filter(file -> isWanted.test(file.chunkId()))
        .map(KeptFile::path)
        .sorted()
        .toList();
  }

  private Moves moves(Runnable checkCancel) {
    return new Moves(
        files,
        placement,
        nodes,
        clock,
        () -> {
          if (term.isOver()) {
            throw term.deposed();
          }
          checkCancel.run();
        });
  }

  /**
   * Moves a node's chunks to other nodes, and then runs its removal. If either fails, the node gets
   * chunks again.
   *
   * @throws OrreryException {@code 55000} when a new keeper does not get its copies
   */
  public void vacate(String node, Runnable checkCancel, Runnable removal) {
    Set<Long> kept = new HashSet<>();
    for (long chunkId : placement.chunkIds()) {
      KeeperSet assignment = placement.of(chunkId);
      if (assignment != null && assignment.keepers().contains(node)) {
        kept.add(chunkId);
      }
    }
    leaving.add(node);
    try {
      update();
      List<String> silent =
          term.nodes().stream()
              .filter(each -> each.state() == NodeStatus.State.UNREACHABLE)
              .map(NodeStatus::name)
              .toList();
      Moves moves = moves(checkCancel);
      if (silent.contains(node)) {
        // Two dead nodes must not wait for each other.
        moves.await(pathsOf(kept::contains), Set.copyOf(silent));
      } else {
        // The node may also have copies that it has not given up yet.
        moves.await(moves.heldBy(node, pathsOf(id -> placement.of(id) != null)), Set.of());
      }
      requireVacated(node);
      removal.run();
    } finally {
      leaving.remove(node);
    }
  }

  private void requireVacated(String node) {
    for (long chunkId : placement.chunkIds()) {
      KeeperSet assignment = placement.of(chunkId);
      if (assignment != null && assignment.keepers().contains(node)) {
        throw OrreryException.of(
                SqlState.OBJECT_NOT_IN_PREREQUISITE_STATE,
                "too few other nodes can keep the chunks of node \"%s\"",
                node)
            .withHint("Wait until the new nodes vote.");
      }
    }
  }
}
