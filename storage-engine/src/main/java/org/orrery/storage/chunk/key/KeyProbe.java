package org.orrery.storage.chunk.key;

import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.orrery.data.Batch;
import org.orrery.data.Vector;
import org.orrery.storage.api.schema.TableSchema;
import org.orrery.storage.api.schema.UniqueKey;
import org.orrery.storage.chunk.Chunk;
import org.orrery.storage.chunk.container.ChunkVersion;
import org.orrery.storage.chunk.container.HotView;
import org.orrery.storage.chunk.container.PendingSegment;
import org.orrery.storage.chunk.container.SealedRows;
import org.orrery.storage.chunk.container.SegmentView;
import org.orrery.storage.chunk.row.RowIds;
import org.orrery.storage.hot.HotRows;
import org.orrery.storage.mvcc.DeleteSet;
import org.orrery.storage.mvcc.StagedRows;

/**
 * Tells an owner which keys of new rows are taken, by the newest committed rows and all intents,
 * whatever any snapshot sees. Duplicates within the batch and proposals in flight are the owner's
 * to find (with {@link KeyEncoder}). One per key and chunk; used by one thread, the owner's. Cost:
 * a hash probe per hot table and open transaction, and for segments what {@link SegmentKeys} says.
 */
public final class KeyProbe implements AutoCloseable {

  /** An index as its rows keep it. It serves the probe that made it, until that is closed. */
  private record Kept(Object maker, KeyIndex index) {}

  private final Chunk chunk;
  private final UniqueKey key;
  private final boolean isTentative;

  /**
   * The indexes of the present search. Between searches only their rows hold them: a chunk may
   * never be probed again, and rows that are sealed or rolled back must leave the heap.
   */
  private final Map<HotRows, KeyIndex> indexes = new HashMap<>();

  private Object maker = new Object();
  private Map<SealedRows, SegmentKeys> segments = new HashMap<>();
  private @Nullable TableSchema schema;

  /**
   * A probe that knows nothing yet.
   *
   * @param isTentative whether the key is of a {@linkplain TableSchema#isTentative tentative}
   *     schema
   */
  public KeyProbe(Chunk chunk, UniqueKey key, boolean isTentative) {
    this.isTentative = isTentative;
    this.chunk = chunk;
    this.key = key;
  }

  /**
   * Looks up the keys of the selected rows of a batch of the chunk's schema.
   *
   * @param transactionId the writer's transaction, 0 for none: rows it deletes hold no keys
   */
  public KeyMatches probe(Batch batch, long transactionId) {
    return probe(batch, transactionId, false);
  }

  /**
   * Looks up keys as a reader of the newest rows sees them: rows of other open transactions are not
   * there, and those whose deletion another has staged still are, as {@link
   * KeyMatches.Kind#COMMITTED}.
   *
   * @param transactionId the reader's transaction, 0 for none
   */
  public KeyMatches find(Batch batch, long transactionId) {
    return probe(batch, transactionId, true);
  }

  private KeyMatches probe(Batch batch, long transactionId, boolean isReading) {
    StagedRows own = chunk.version().stagedOf(transactionId);
    boolean areNamesKept = own != null && own.numbers().areKept();
    Search search;
    try {
      search = search(batch, transactionId, follow(), isReading);
    } finally {
      indexes.clear();
      segments.values().forEach(SegmentKeys::close);
    }
    StagedRows named = search.named;
    if (named == null || areNamesKept) {
      return search.matches;
    }
    // Sealing may have sorted the writer's rows meanwhile; from now on it does not.
    named.numbers().keep();
    return probe(batch, transactionId, isReading);
  }

  private Search search(Batch batch, long transactionId, ChunkVersion version, boolean isReading) {
    var search = new Search(version, transactionId, batch, isReading);
    search.inMemory();
    for (PendingSegment pending : version.pending()) {
      SegmentKeys sealed = segments.get(pending.rows());
      StagedRows staged = version.stagedOf(pending.transactionId());
      if (sealed != null && staged != null && search.counts(staged)) {
        search.in(pending, staged, sealed);
      }
    }
    for (SegmentView segment : version.segments()) {
      SegmentKeys sealed = segments.get(segment.rows());
      if (sealed != null) {
        search.in(segment, sealed);
      }
    }
    return search;
  }

  /** Brings the indexes up to date with the version that it returns. */
  private ChunkVersion follow() {
    ChunkVersion version = chunk.version();
    while (!follow(version)) {
      version = chunk.version().newerThan(version);
    }
    return version;
  }

  /** Forgets what is gone too; false when a segment of the version was let go. */
  private boolean follow(ChunkVersion version) {
    if (schema == null || !schema.hasLayoutOf(version.schema())) {
      close();
      schema = version.schema();
    }
    indexes.clear();
    for (HotView table : version.hot()) {
      indexes.put(table.rows(), index(table, version));
    }
    for (StagedRows staged : version.staged()) {
      for (StagedRows.Part part : staged.parts()) {
        indexes.put(part.rows(), index(part.rows(), version, part.count()));
      }
    }
    var nextSegments = new HashMap<SealedRows, SegmentKeys>();
    for (SealedRows rows : version.files()) {
      SegmentKeys keys = keysOf(rows, version.schema());
      if (keys == null) {
        nextSegments.values().forEach(SegmentKeys::close);
        return false;
      }
      nextSegments.put(rows, keys);
    }
    segments = nextSegments;
    return true;
  }

  /** Ready for use, and among the {@link #segments} to be closed; null when the file was let go. */
  private @Nullable SegmentKeys keysOf(SealedRows rows, TableSchema rowsSchema) {
    SegmentKeys known = segments.get(rows);
    if (known != null) {
      return known.reopen() ? known : null;
    }
    SealedRows.Reader reader = rows.open();
    if (reader == null) {
      return null;
    }
    try {
      var keys = new SegmentKeys(rows, reader, rowsSchema, key);
      segments.put(rows, keys);
      return keys;
    } catch (RuntimeException e) {
      reader.close();
      throw e;
    }
  }

  private KeyIndex index(HotView table, ChunkVersion version) {
    KeyIndex index = kept(table.rows());
    if (index == null) {
      index = newIndex(table.rows(), version);
      index.catchUp(table.rowCount(), table.deletes().visible(Long.MAX_VALUE));
    } else {
      index.catchUp(table.rowCount());
    }
    return index;
  }

  private KeyIndex index(HotRows rows, ChunkVersion version, int rowCount) {
    KeyIndex index = kept(rows);
    if (index == null) {
      index = newIndex(rows, version);
    }
    index.catchUp(rowCount);
    return index;
  }

  private @Nullable KeyIndex kept(HotRows rows) {
    return rows.keyIndex(key.indexOid()) instanceof Kept kept && kept.maker.equals(maker)
        ? kept.index
        : null;
  }

  private KeyIndex newIndex(HotRows rows, ChunkVersion version) {
    var index = new KeyIndex(rows, version.schema(), key);
    rows.keepKeyIndex(key.indexOid(), new Kept(maker, index));
    return index;
  }

  /** Forgets everything. The probe may be used again. */
  @Override
  public void close() {
    segments = new HashMap<>();
    maker = new Object();
  }

  /** The search for a batch's keys; for each it stops at the first committed row. */
  private final class Search {
    private final ChunkVersion version;
    private final long transactionId;
    private final boolean isReading;
    private final Vector[] keys;
    private final int[] positions;

    /** For each key whether it is not found yet. */
    private final boolean[] isOpen;

    private final KeyEncoder wanted;
    private final KeyMatches matches;

    /** The writer's own rows, once a match has named one of them. */
    private @Nullable StagedRows named;

    /** The indexes of the version's hot tables and of the staged parts. */
    private final KeyIndex[] hotIndexes;

    private final KeyIndex[][] stagedIndexes;

    Search(ChunkVersion version, long transactionId, Batch batch, boolean isReading) {
      this.version = version;
      this.isReading = isReading;
      this.transactionId = transactionId;
      this.keys = new Vector[key.columnIds().size()];
      for (int i = 0; i < keys.length; i++) {
        keys[i] = batch.column(version.schema().indexOf(key.columnIds().get(i)));
      }
      this.positions = new int[batch.size()];
      Arrays.setAll(positions, batch::position);
      this.isOpen = new boolean[batch.size()];
      this.wanted = new KeyEncoder(version.schema(), key);
      this.matches = new KeyMatches(batch.size());
      this.hotIndexes = new KeyIndex[version.hot().length];
      Arrays.setAll(hotIndexes, i -> indexOf(version.hot()[i].rows()));
      this.stagedIndexes = new KeyIndex[version.staged().length][];
      Arrays.setAll(stagedIndexes, i -> indexesOf(version.staged()[i].parts()));
    }

    private KeyIndex[] indexesOf(StagedRows.Part[] parts) {
      var found = new KeyIndex[parts.length];
      Arrays.setAll(found, i -> indexOf(parts[i].rows()));
      return found;
    }

    /** Searches staged and hot rows. */
    void inMemory() {
      var hashes = new int[positions.length];
      for (int i = 0; i < positions.length; i++) {
        isOpen[i] = wanted.encode(keys, positions[i]);
        hashes[i] = isOpen[i] ? wanted.hash() : 0;
      }
      var isMet = new boolean[positions.length];
      for (KeyIndex index : indexes.values()) {
        index.meet(hashes, isMet);
      }
      for (int i = 0; i < positions.length; i++) {
        if (isMet[i] && wanted.encode(keys, positions[i])) {
          inMemory(i, hashes[i]);
        }
      }
    }

    private void inMemory(int index, int hash) {
      for (int i = 0; i < stagedIndexes.length; i++) {
        if (counts(version.staged()[i])) {
          findStaged(version.staged()[i], stagedIndexes[i], index, hash);
        }
      }
      for (int i = 0; i < hotIndexes.length; i++) {
        HotView table = version.hot()[i];
        // Among equal keys of a table only the newest can be alive. Under a tentative key, the
        // writer may have deleted the newest of duplicates before it made the key.
        for (int row = hotIndexes[i].find(wanted, hash);
            row >= 0;
            row = isTentative ? hotIndexes[i].findOlder(row, wanted, hash) : -1) {
          if (table.deletes().deletedAt(row) == DeleteSet.NOT_DELETED
              && committed(index, RowIds.hot(table.firstArrival() + row))) {
            return;
          }
        }
      }
    }

    /** Whether the probing transaction takes these staged rows into account at all. */
    boolean counts(StagedRows staged) {
      return !isReading || staged.transactionId() == transactionId;
    }

    /** Searches a segment. */
    void in(SegmentView segment, SegmentKeys sealed) {
      find(
          sealed,
          (index, ordinal) -> {
            if (segment.deletes().deletedAt(ordinal) == DeleteSet.NOT_DELETED) {
              boolean _ = committed(index, RowIds.sealed(segment.file().container(), ordinal));
            }
          });
    }

    /** Searches rows that a transaction staged. */
    void in(PendingSegment pending, StagedRows staged, SegmentKeys sealed) {
      find(
          sealed,
          (index, ordinal) -> {
            boolean _ = staged(staged, index, pending.first() + ordinal);
          });
    }

    /** Takes the rows of a segment that have a key which is still looked for. */
    private interface Found {
      void accept(int index, int ordinal);
    }

    private void find(SegmentKeys sealed, Found found) {
      sealed.find(
          keys,
          positions,
          positions.length,
          new SegmentKeys.Visitor() {
            @Override
            public boolean isWanted(int index) {
              return isOpen[index];
            }

            @Override
            public void visit(int index, int ordinal) {
              found.accept(index, ordinal);
            }
          });
      if (sealed.takeWishForIndex()) {
        chunk.missIndexes(version.schema().withKeysIndexed());
      }
    }

    private KeyIndex indexOf(HotRows rows) {
      KeyIndex found = indexes.get(rows);
      return found == null ? new KeyIndex(rows, version.schema(), key) : found;
    }

    /**
     * A key that a transaction writes again and again must not cost all its former rows. So undone
     * rows leave the index, and a checked row ends the search: the rows before it were deleted when
     * it came, and what brings them back undoes it. That does not hold in a copy that has the rows
     * of two times.
     */
    private void findStaged(StagedRows staged, KeyIndex[] parts, int index, int hash) {
      for (int i = 0; i < parts.length; i++) {
        long first = staged.parts()[i].first();
        int row = parts[i].find(wanted, hash);
        while (row >= 0 && !staged(staged, index, first + row)) {
          boolean isUndone = staged.isHidden(first + row);
          boolean isLast = !isUndone && parts[i].isChecked(row) && !staged.deletes().hasLate();
          int older = isLast ? -1 : parts[i].findOlder(row, wanted, hash);
          if (isUndone) {
            parts[i].remove(row);
          }
          row = older;
        }
      }
    }

    /**
     * Counts a staged row; false when its transaction has undone it, or deleted it and is the one
     * that asks. For others a deleted row holds its key: a rollback to a savepoint brings it back.
     */
    private boolean staged(StagedRows staged, int index, long row) {
      boolean isOwn = staged.transactionId() == transactionId;
      if (staged.isHidden(row) || (isOwn && staged.deletes().contains(RowIds.staged(row)))) {
        return false;
      }
      if (isOwn) {
        named = staged;
      }
      matches.set(
          index,
          isOwn ? KeyMatches.Kind.OWN : KeyMatches.Kind.INTENT,
          isOwn ? RowIds.staged(row) : staged.transactionId());
      return true;
    }

    /** Counts a row that no commit has deleted; true when no open transaction deletes it. */
    private boolean committed(int index, long rowId) {
      for (StagedRows staged : version.staged()) {
        if (counts(staged) && staged.deletes().contains(rowId)) {
          if (staged.transactionId() != transactionId) {
            matches.set(index, KeyMatches.Kind.INTENT, staged.transactionId());
          }
          return false;
        }
      }
      matches.set(index, KeyMatches.Kind.COMMITTED, rowId);
      isOpen[index] = false;
      return true;
    }
  }
}
