package org.orrery.sql.catalog;

import java.util.ArrayList;
import java.util.List;
import org.orrery.base.error.Invariant;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.data.type.BuiltinTypes;
import org.orrery.storage.api.SequenceStore;

/**
 * The sequences that number hypertables, dimensions and chunks, in each database from 1. Slices and
 * ranges of columns are numbered by their chunks; their sequences are there for dumps, which say
 * where all of them are.
 */
public final class ObjectNumbers {

  /** Numbers of hypertables. */
  public static final int HYPERTABLE = 14_170;

  /** Numbers of dimensions. */
  public static final int DIMENSION = 14_171;

  /** Numbers of chunks, which are in their names. */
  public static final int CHUNK = 14_172;

  static final List<SequenceEntry> ALL =
      List.of(
          sequence(HYPERTABLE, "hypertable_id_seq"),
          sequence(DIMENSION, "dimension_id_seq"),
          sequence(CHUNK, "chunk_id_seq"),
          sequence(14_173, "dimension_slice_id_seq"),
          sequence(14_174, "chunk_column_stats_id_seq"));

  private ObjectNumbers() {}

  private static SequenceEntry sequence(int oid, String name) {
    return new SequenceEntry(
        oid,
        SystemSchemas.TIMESCALEDB_CATALOG,
        name,
        SystemSchemas.POSTGRES_ROLE,
        BuiltinTypes.INT4,
        1,
        1,
        1,
        1,
        Integer.MAX_VALUE,
        1,
        false,
        oid,
        0,
        0,
        SequenceEntry.NO_IDENTITY,
        0);
  }

  /**
   * A number for a new object, which no other gets.
   *
   * @param sequenceOid what it is a number for
   */
  public static int next(CatalogValue catalog, SequenceStore sequences, int sequenceOid) {
    if (catalog.relation(sequenceOid) instanceof SequenceEntry sequence) {
      return (int)
          sequences
              .take(sequence.storageId(), sequence.range())
              .orElseThrow(
                  () ->
                      OrreryException.of(
                          SqlState.SEQUENCE_GENERATOR_LIMIT_EXCEEDED,
                          "nextval: reached maximum value of sequence \"%s\"",
                          sequence.name()));
    }
    throw Invariant.broken("no sequence " + sequenceOid);
  }

  /**
   * A number for a new hypertable that no relation has in its name. A dump of only the schema
   * brings chunks as plain tables, which would hide a new hypertable's chunks of the same names.
   */
  public static int nextHypertable(CatalogValue catalog, SequenceStore sequences) {
    int schema = SystemSchemas.TIMESCALEDB_INTERNAL;
    while (true) {
      int id = next(catalog, sequences, HYPERTABLE);
      if (!catalog.hasRelationLike(schema, "_hyper_" + id + "_")
          && catalog.relation(schema, "_materialized_hypertable_" + id) == null) {
        return id;
      }
    }
  }

  /**
   * The highest numbers in a catalog whose objects are older than the sequences.
   *
   * @param lastChunk the highest number that a chunk can have
   * @return of each sequence that gives numbers, where it is; 0 when it has given none
   */
  static long last(CatalogValue catalog, int sequenceOid, long lastChunk) {
    List<TableEntry.Hypertable> hypertables = new ArrayList<>();
    for (Relation relation : catalog.relations()) {
      if (relation instanceof TableEntry table && table.hypertable() != null) {
        hypertables.add(table.hypertable());
      }
    }
    return switch (sequenceOid) {
      case HYPERTABLE -> hypertables.stream().mapToLong(each -> each.id()).max().orElse(0);
      case DIMENSION ->
          hypertables.stream()
              .flatMap(each -> each.dimensions().stream())
              .mapToLong(TableEntry.Dimension::id)
              .max()
              .orElse(0);
      case CHUNK -> hypertables.isEmpty() ? 0 : lastChunk;
      default -> 0;
    };
  }
}
