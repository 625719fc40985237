package org.orrery.storage.chunk;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Deque;
import java.util.List;
import java.util.Objects;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.Invariant;
import org.orrery.base.error.OrreryException;
import org.orrery.storage.api.MergeScope;
import org.orrery.storage.api.schema.TableSchema;
import org.orrery.storage.chunk.container.ChunkVersion;
import org.orrery.storage.chunk.container.HotView;
import org.orrery.storage.chunk.container.SealedRows;
import org.orrery.storage.chunk.container.SegmentFiles;
import org.orrery.storage.chunk.container.SegmentView;
import org.orrery.storage.chunk.row.Translation;
import org.orrery.storage.chunk.seal.CompactionLimits;
import org.orrery.storage.chunk.seal.CompactionPolicy;
import org.orrery.storage.chunk.seal.FrozenHot;
import org.orrery.storage.chunk.seal.FrozenStaged;
import org.orrery.storage.chunk.seal.MergeInput;
import org.orrery.storage.chunk.seal.MergedSegments;
import org.orrery.storage.chunk.seal.NewPending;
import org.orrery.storage.chunk.seal.SealedHot;
import org.orrery.storage.chunk.seal.Sealing;
import org.orrery.storage.chunk.seal.ToSeal;
import org.orrery.storage.manifest.ChunkState;
import org.orrery.storage.manifest.SegmentFile;
import org.orrery.storage.mvcc.GcHorizon;

/**
 * Moves a chunk's rows into segments, merges these, and gives the states that the manifest records.
 * Thread: the shard's apply thread.
 *
 * <p>Sealing: {@link #rotate}, then {@code Sealer.seal} on another thread, {@link #prepareSeal},
 * write that state to the manifest, {@link #publishSegment}. In this order a row's new id is
 * durable before anyone can learn it. Chunks are sealed oldest hot table first. Compaction goes the
 * same way: {@link #planMerge}, {@code Compactor.merge} on another thread, {@link #prepareMerge},
 * manifest, {@link #publishMerge}.
 */
public final class ChunkUpkeep {

  private final Chunk chunk;
  private final GcHorizon horizon;
  private final ReplayBounds replay;
  private final PendingRows pending;
  private final IndexNeeds indexes;
  private final Deque<FrozenHot> frozen = new ArrayDeque<>(1);

  /** Whether the manifest has maps of row ids from before the last restart. */
  private volatile boolean hasRecoveredMaps;

  private int nextContainer;

  /** Begins with the version that the chunk has now. */
  ChunkUpkeep(
      Chunk chunk,
      GcHorizon horizon,
      ReplayBounds replay,
      PendingRows pending,
      IndexNeeds indexes,
      int nextContainer) {
    this.chunk = chunk;
    this.horizon = horizon;
    this.replay = replay;
    this.pending = pending;
    this.indexes = indexes;
    this.nextContainer = nextContainer;
    this.hasRecoveredMaps = chunk.version().translations().length > 0;
  }

  // ---------------------------------------------------------------- sealing

  /**
   * Freezes the active hot table and starts a new one.
   *
   * @param index the log index applied last
   * @return what to seal; null when there are no rows
   */
  public @Nullable FrozenHot rotate(long index) {
    HotView active = chunk.version().active();
    if (active.rowCount() == 0) {
      return null;
    }
    TableSchema schema = chunk.version().schema();
    var table =
        new FrozenHot(
            chunk.info().chunkId(),
            nextContainer++,
            active,
            indexes.of(schema),
            index,
            chunk.version().replayFrom(index));
    frozen.add(table);
    HotView[] hot = Arrays.copyOf(chunk.version().hot(), chunk.version().hot().length + 1);
    hot[hot.length - 1] = HotView.empty(schema, active.firstArrival() + active.rowCount());
    chunk.publishRotated(chunk.version().withHot(hot));
    return table;
  }

  /**
   * The chunk's state with {@code sealed} (of the oldest frozen hot table) in it, to be written to
   * the manifest before {@link #publishSegment}.
   *
   * @param index the log index applied last
   */
  public ChunkState prepareSeal(SealedHot sealed, long index) {
    FrozenHot source = requireOldest(sealed);
    ChunkVersion after = Sealing.replaceOldest(chunk.version(), sealed, horizon.timestamp());
    return state(after, source.index(), index, source.replayFrom());
  }

  private FrozenHot requireOldest(SealedHot sealed) {
    FrozenHot oldest = frozen.peekFirst();
    Invariant.check(
        oldest != null && oldest.container() == sealed.source().container(),
        "hot tables are sealed oldest first");
    return sealed.source();
  }

  private ChunkState state(ChunkVersion of, long covered, long deletes, long replayFrom) {
    return new ChunkState(
        chunk.info(),
        of.schema(),
        Sealing.segments(of),
        intents(of, replayFrom),
        covered,
        deletes,
        replayFrom,
        of.hot()[0].firstArrival(),
        nextContainer,
        chunk.firstCsn());
  }

  private List<ChunkState.Intents> intents(ChunkVersion of, long replayFrom) {
    var intents = new ArrayList<>(Sealing.intents(of));
    intents.addAll(pending.endedFrom(replayFrom));
    return intents;
  }

  /**
   * Puts a segment in the place of the hot table it was made from. The manifest must hold {@link
   * #prepareSeal}'s state durably.
   *
   * @param latest the newest timestamp that any snapshot may have; it is asked once the rows have
   *     their new ids, and the old ids are kept until the horizon has passed it
   */
  public void publishSegment(SealedHot sealed, LongSupplier latest) {
    FrozenHot source = requireOldest(sealed);
    long timestamp = horizon.timestamp();
    chunk.publish(Sealing.replaceOldest(chunk.version(), sealed, timestamp).fold(timestamp));
    // Asked only now, so that no reader of an old row id has a newer snapshot.
    chunk.publish(
        chunk
            .version()
            .withTranslations(Sealing.dated(chunk.version().translations(), latest.getAsLong())));
    hasRecoveredMaps = false;
    frozen.removeFirst();
    replay.sealed(source);
    pending.forget(replay.replayFrom());
  }

  /**
   * The chunk's state now, for the manifest: with it the log keeps less. Covers everything when no
   * row is hot.
   *
   * @param index the log index applied last
   */
  public ChunkState checkpoint(long index) {
    chunk.publish(
        chunk
            .version()
            .withTranslations(Sealing.live(chunk.version().translations(), horizon.timestamp()))
            .fold(horizon.timestamp()));
    return checkpoint(chunk.version(), index);
  }

  private ChunkState checkpoint(ChunkVersion of, long index) {
    boolean hasHotRows = of.hot().length > 1 || of.active().rowCount() > 0;
    return state(
        of,
        hasHotRows ? replay.rowsIndex() : index,
        index,
        hasHotRows ? replay.replayFrom() : of.replayFrom(index));
  }

  /** Called once {@link #checkpoint}'s state is durable. */
  public void checkpointed(ChunkState state) {
    hasRecoveredMaps = false;
    replay.checkpointed(state);
    pending.forget(replay.replayFrom());
  }

  /** Whether a {@link #checkpoint} would rid the manifest of unused row ids or files. */
  public boolean hasRetiredIds() {
    Translation[] known = chunk.version().translations();
    return hasRecoveredMaps
        || pending.hasDropped()
        || Sealing.live(known, horizon.timestamp()).length < known.length;
  }

  /** Whether there are old row ids, or files of undone transactions, to get rid of. */
  public boolean hasFormerIds() {
    return hasRecoveredMaps || chunk.version().translations().length > 0 || pending.hasDropped();
  }

  /** The old ids of a segment's rows that are still in use. */
  public List<Translation> formerIds(SegmentFile file) {
    return Translation.into(file.container(), List.of(chunk.version().translations()));
  }

  /** Called once the log was replayed: row ids from before the restart are not used any more. */
  public void finishReplay() {
    if (chunk.version().translations().length > 0) {
      chunk.publish(chunk.version().withTranslations(new Translation[0]));
    }
  }

  // ---------------------------------------------------------------- sealing of staged rows

  /**
   * Takes rows out that open transactions have staged, for {@link #frozenStaged}.
   *
   * @param index the log index applied last
   */
  public void freezeStaged(long index, ToSeal toSeal) {
    chunk.publish(PendingRows.freeze(chunk.version(), index, toSeal));
  }

  /** The staged rows to seal. One transaction's rows are published in this order. */
  public List<FrozenStaged> frozenStaged() {
    return pending.frozen(chunk.version(), chunk.info().chunkId(), this::takeContainer);
  }

  int takeContainer() {
    return nextContainer++;
  }

  /**
   * The chunk's state with staged rows in a pending segment, to be written to the manifest before
   * {@link #publishStaged}. Nothing may be applied between the two: a commit gives the rows ids
   * that depend on where they are.
   *
   * @param index the log index applied last
   * @return null when the transaction has ended
   */
  public @Nullable ChunkState prepareStaged(NewPending segment, long index) {
    ChunkVersion next = PendingRows.put(chunk.version(), segment);
    return next == null ? null : checkpoint(next, index);
  }

  /** Puts a pending segment in the place of the rows in memory. */
  public void publishStaged(NewPending segment, ChunkState state) {
    chunk.publish(Objects.requireNonNull(PendingRows.put(chunk.version(), segment)));
    checkpointed(state);
  }

  /** The files of transactions that were undone, which no state taken from now on names. */
  public List<SealedRows> dropped() {
    return pending.dropped();
  }

  /** Removes such files; the manifest must not name them any more. */
  public void removeDropped(List<SealedRows> rows) {
    rows.forEach(SealedRows::discard);
    pending.removed(rows);
  }

  // ---------------------------------------------------------------- compaction

  /**
   * Chooses segments to merge.
   *
   * @param isQuiet whether nothing was written for a while, so that few are worth it too
   * @return null when none are worth it
   */
  public @Nullable MergeInput planMerge(CompactionLimits limits, boolean isQuiet) {
    long timestamp = horizon.timestamp();
    if (Arrays.stream(chunk.version().segments()).anyMatch(each -> each.isOldBy(timestamp))) {
      chunk.publish(chunk.version().fold(timestamp));
    }
    return mergeOf(
        new CompactionPolicy(limits, isQuiet).choose(chunk.version(), timestamp), timestamp);
  }

  /**
   * Chooses segments to merge for a statement that waits until all are in order.
   *
   * @return null when there is nothing left to do, or snapshots are in the way
   */
  public @Nullable MergeInput planMergeNow(CompactionLimits limits, MergeScope scope) {
    long timestamp = horizon.timestamp();
    chunk.publish(chunk.version().fold(horizon.timestamp()));
    return mergeOf(
        new CompactionPolicy(limits, true).chooseNow(chunk.version(), timestamp, scope), timestamp);
  }

  private @Nullable MergeInput mergeOf(List<SegmentView> sources, long timestamp) {
    if (sources.isEmpty()) {
      return null;
    }
    TableSchema schema = chunk.version().schema();
    int container = nextContainer;
    nextContainer += 1 + MergeInput.scratchCount(sources, schema);
    Translation[] names = Sealing.live(chunk.version().translations(), timestamp);
    return new MergeInput(
        chunk.info().chunkId(), container, indexes.of(schema), sources, List.of(names), timestamp);
  }

  /**
   * Gives a merged segment the indexes that its sources have, though its schema lacks them. Any
   * thread; after an error the segment is let go.
   */
  public void completeIndexes(MergedSegments merged, SegmentFiles files) {
    SealedRows rows = merged.rows();
    if (rows != null) {
      try {
        IndexNeeds.inherit(rows, merged.input(), files);
        indexes.complete(rows, merged.input().schema());
      } catch (OrreryException e) {
        rows.discard();
        throw e;
      }
    }
  }

  /**
   * The chunk's state with {@code merged} in the place of its sources, to be written to the
   * manifest before {@link #publishMerge}.
   *
   * @param index the log index applied last
   */
  public ChunkState prepareMerge(MergedSegments merged, long index) {
    return checkpoint(Sealing.replaceMerged(chunk.version(), merged, horizon.timestamp()), index);
  }

  /**
   * Puts a merged segment in the place of its sources, whose files may be discarded then. The
   * manifest must hold {@code state}, of {@link #prepareMerge}, durably.
   *
   * @param latest as for {@link #publishSegment}
   */
  public void publishMerge(MergedSegments merged, ChunkState state, LongSupplier latest) {
    long timestamp = horizon.timestamp();
    chunk.publish(Sealing.replaceMerged(chunk.version(), merged, timestamp).fold(timestamp));
    chunk.publish(
        chunk
            .version()
            .withTranslations(Sealing.dated(chunk.version().translations(), latest.getAsLong())));
    checkpointed(state);
  }
}
