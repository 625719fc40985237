package org.orrery.sql.catalog;

import java.util.List;
import org.orrery.sql.catalog.codec.WhenAbsent;

/**
 * Records that a chunk was converted to the columnstore. All chunks are encoded sooner or later;
 * this says that someone has asked for it.
 *
 * @param oid the chunk's OID as a relation
 * @param tableOid its hypertable
 * @param plainBytes what the chunk's values took without encoding when it was converted
 * @param settings how its rows were sorted then
 * @param rowCount how many rows it held then, deleted ones too; -1 when that is not known
 * @param hadOpenRows whether rows stayed unsealed, as the converting transaction's rows do
 * @param load how rows were loaded into it since a function last converted it
 */
public record CompressedChunkEntry(
    int oid,
    int tableOid,
    long plainBytes,
    Columnstore settings,
    @WhenAbsent("-1") long rowCount,
    boolean hadOpenRows,
    Load load)
    implements CatalogEntry {

  /** Whether statements have loaded rows straight into the columnstore. */
  public enum Load {
    NONE,
    SORTED,
    UNSORTED
  }

  /** A copy with other sparse indexes and the same order. */
  public CompressedChunkEntry withSparseIndexes(List<Columnstore.SparseIndex> indexes) {
    var changed =
        new Columnstore(
            settings.isEnabled(),
            settings.segmentBy(),
            settings.orderBy(),
            settings.chunkInterval(),
            indexes);
    return new CompressedChunkEntry(
        oid, tableOid, plainBytes, changed, rowCount, hadOpenRows, load);
  }

  /** Chunks are named otherwise. */
  @Override
  public String name() {
    return Integer.toUnsignedString(oid);
  }
}
