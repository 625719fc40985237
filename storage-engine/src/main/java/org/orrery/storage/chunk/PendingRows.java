package org.orrery.storage.chunk;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.IntSupplier;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.Invariant;
import org.orrery.storage.chunk.container.ChunkVersion;
import org.orrery.storage.chunk.container.PendingSegment;
import org.orrery.storage.chunk.container.SealedRows;
import org.orrery.storage.chunk.seal.FrozenStaged;
import org.orrery.storage.chunk.seal.NewPending;
import org.orrery.storage.chunk.seal.SealedStaged;
import org.orrery.storage.chunk.seal.ToSeal;
import org.orrery.storage.manifest.ChunkState;
import org.orrery.storage.mvcc.StagedRows;

/**
 * Turns staged rows into pending segments, and remembers two things after their transaction has
 * ended. One is that the segments hold the rows of some log entries, until no replay meets these
 * entries. The other is the files to remove once the manifest has forgotten them. Used under the
 * shard's lock.
 */
final class PendingRows {

  private final List<ChunkState.Intents> ended = new ArrayList<>();
  private volatile List<SealedRows> dropped = List.of();

  /** The numbers of the segments that frozen parts become; they last from round to round. */
  private Map<Plan, Integer> planned = Map.of();

  private record Plan(long transactionId, long firstRow, boolean isSorted) {}

  /** A transaction has ended. */
  void ended(StagedRows staged, long index) {
    if (!planned.isEmpty()) {
      planned.keySet().removeIf(each -> each.transactionId() == staged.transactionId());
    }
    ended.removeIf(each -> each.transactionId() == staged.transactionId());
    if (staged.sealedRows() > 0) {
      ended.add(ChunkState.Intents.ended(staged, index));
    }
  }

  /** Its pending segments are nobody's any more. */
  void drop(PendingSegment[] segments) {
    var all = new ArrayList<>(dropped);
    for (PendingSegment each : segments) {
      all.add(each.rows());
    }
    dropped = List.copyOf(all);
  }

  /** Replay begins at {@code index} from now on. */
  void forget(long index) {
    ended.removeIf(each -> each.endIndex() < index);
  }

  /** The transactions that ended at or after {@code index}, for the manifest. */
  List<ChunkState.Intents> endedFrom(long index) {
    return ended.stream().filter(each -> each.endIndex() >= index).toList();
  }

  /** Whether there are files to remove. Any thread. */
  boolean hasDropped() {
    return !dropped.isEmpty();
  }

  /** The files that a state taken now does not name. */
  List<SealedRows> dropped() {
    return dropped;
  }

  /** They are removed. */
  void removed(List<SealedRows> rows) {
    dropped = dropped.stream().filter(each -> !rows.contains(each)).toList();
  }

  /** Freezes the rows in memory of the transactions that {@code toSeal} wants. */
  static ChunkVersion freeze(ChunkVersion version, long index, ToSeal toSeal) {
    if (version.staged().length == 0) {
      return version;
    }
    StagedRows[] staged = version.staged().clone();
    for (int i = 0; i < staged.length; i++) {
      int rows = staged[i].rowsInMemory();
      if (rows > 0 && toSeal.isWanted(rows, staged[i].bytes())) {
        staged[i] = staged[i].freeze(index);
      }
    }
    return version.withStaged(staged);
  }

  /** The rows that wait to be sealed, each transaction's oldest first. */
  List<FrozenStaged> frozen(ChunkVersion version, long chunkId, IntSupplier containers) {
    var all = new ArrayList<FrozenStaged>();
    for (StagedRows staged : version.staged()) {
      for (StagedRows.Part part : staged.parts()) {
        if (part.isFrozen()) {
          long id = staged.transactionId();
          boolean isSorted = !part.schema().sortColumnIds().isEmpty() && staged.isSortable(part);
          // Most of a node's many chunks never need a map.
          planned = planned.isEmpty() ? new HashMap<>() : planned;
          int container =
              planned.computeIfAbsent(
                  new Plan(id, part.first(), isSorted), _ -> containers.getAsInt());
          all.add(
              new FrozenStaged(chunkId, container, id, part, isSorted ? staged.numbers() : null));
        }
      }
    }
    return all;
  }

  /** The version with a further pending segment; null when its transaction has ended. */
  static @Nullable ChunkVersion put(ChunkVersion version, NewPending segment) {
    return switch (segment) {
      case SealedStaged sealed -> put(version, sealed);
      case NewPending.Bulk bulk -> put(version, bulk);
    };
  }

  private static @Nullable ChunkVersion put(ChunkVersion version, SealedStaged sealed) {
    StagedRows staged = version.stagedOf(sealed.source().transactionId());
    if (staged == null) {
      return null;
    }
    Invariant.check(
        sealed.source().part().equals(staged.oldestFrozen()),
        "staged rows are sealed in their order");
    return version.with(staged.sealed()).with(sealed.segment());
  }

  private static ChunkVersion put(ChunkVersion version, NewPending.Bulk bulk) {
    long id = bulk.transactionId();
    StagedRows staged = version.begunBy(id);
    return version
        .with(staged.withSegment(bulk.sub(), bulk.index(), bulk.rows().rowCount()))
        .with(
            new PendingSegment(
                id, staged.rowCount(), bulk.file(), bulk.rows(), bulk.lastOrdinals()));
  }
}
