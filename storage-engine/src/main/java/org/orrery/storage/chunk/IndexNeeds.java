package org.orrery.storage.chunk;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.orrery.base.list.Each;
import org.orrery.data.term.TermKind;
import org.orrery.storage.api.schema.TableSchema;
import org.orrery.storage.chunk.container.ChunkVersion;
import org.orrery.storage.chunk.container.IndexWork;
import org.orrery.storage.chunk.container.SealedRows;
import org.orrery.storage.chunk.container.SegmentFiles;
import org.orrery.storage.chunk.container.SegmentIndexes;
import org.orrery.storage.chunk.seal.MergeInput;

/**
 * Which indexes the segments of a chunk should have. A chunk learns of a new schema when a
 * transaction writes to it. CREATE INDEX writes no rows, yet files that are written meanwhile must
 * have the index. Any thread.
 */
final class IndexNeeds {

  /** The newest schema whose indexes were built, or missed by a scan. */
  private volatile @Nullable TableSchema newest;

  private volatile @Nullable TableSchema missed;

  /** The jobs that build the indexes which a schema wants and the segments lack, durably. */
  List<Runnable> builds(ChunkVersion version, TableSchema schema, IndexWork work) {
    learn(schema);
    return version.indexBuilds(schema, work);
  }

  private void learn(TableSchema schema) {
    TableSchema known = newest;
    if (known == null || schema.version() >= known.version()) {
      newest = schema;
    }
  }

  /** Notes that a scan would have used an index that a segment lacks. */
  void miss(TableSchema schema) {
    learn(schema);
    missed = schema;
  }

  /** Builds the indexes that scans have missed. */
  void buildMissed(ChunkVersion version) {
    TableSchema schema = missed;
    if (schema != null) {
      missed = null;
      builds(version, schema, IndexWork.PLAIN).forEach(Runnable::run);
    }
  }

  /**
   * Gives a new segment the indexes that were created while it was written.
   *
   * @param written the schema that it was written with
   */
  void complete(SealedRows rows, TableSchema written) {
    TableSchema built = written;
    for (TableSchema next = of(written);
        !next.indexes().equals(built.indexes());
        next = of(written)) {
      SegmentIndexes.build(rows, next, IndexWork.PLAIN);
      built = next;
    }
  }

  /**
   * Gives a merged segment the indexes that all its sources have. After a restart, only these files
   * tell of an index that was created since the chunk's last write.
   */
  static void inherit(SealedRows rows, MergeInput input, SegmentFiles files) {
    TableSchema schema = input.schema();
    var further = new ArrayList<List<Integer>>();
    for (String name : files.indexesOf(input.sources().getFirst().file().fileName())) {
      List<Integer> index = SegmentIndexes.columnsOf(name);
      if (!SegmentIndexes.isRetired(name)
          && !schema.indexes().contains(index)
          && hasColumns(schema, index)
          && Each.all(input.sources(), source -> source.rows().indexBytes(index) > 0)) {
        further.add(index);
      }
    }
    SegmentIndexes.build(rows, schema.indexedBy(further), IndexWork.PLAIN);
  }

  /** Removes the index by some columns. */
  void drop(ChunkVersion version, List<Integer> columnIds) {
    newest = without(newest, columnIds);
    missed = without(missed, columnIds);
    SegmentIndexes.drop(version.allSealed(), columnIds);
  }

  private static @Nullable TableSchema without(@Nullable TableSchema schema, List<Integer> index) {
    return schema == null
        ? null
        : schema.indexedBy(schema.indexes().stream().filter(each -> !each.equals(index)).toList());
  }

  /** The schema of a chunk with the indexes that a new segment should have. */
  TableSchema of(TableSchema schema) {
    TableSchema known = newest;
    return known == null || known.version() < schema.version()
        ? schema
        : schema.indexedBy(
            known.indexes().stream().filter(index -> hasColumns(schema, index)).toList());
  }

  private static boolean hasColumns(TableSchema schema, List<Integer> index) {
    return TermKind.of(index) == null
        ? index.stream().allMatch(id -> schema.indexOf(id) >= 0)
        : schema.indexOf(index.getFirst()) >= 0;
  }
}
