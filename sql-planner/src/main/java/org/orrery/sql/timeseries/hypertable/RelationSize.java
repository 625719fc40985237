package org.orrery.sql.timeseries.hypertable;

import java.util.ArrayList;
import java.util.List;
import org.orrery.sql.catalog.Catalog;
import org.orrery.sql.catalog.ChunkRelation;
import org.orrery.sql.catalog.IndexEntry;
import org.orrery.sql.catalog.IndexLookups;
import org.orrery.sql.catalog.TableEntry;
import org.orrery.sql.exec.ExecutionContext;
import org.orrery.sql.function.EvaluationContext;
import org.orrery.sql.pgcatalog.SessionInfo;
import org.orrery.sql.session.SessionAccess;
import org.orrery.storage.api.ChunkInfo;
import org.orrery.storage.api.TableAccess;

/**
 * How big something is. Rows not yet sealed count with the memory they take, sealed ones with their
 * files; values of any length lie among the others, so that nothing is out of line.
 *
 * @param indexBytes files by which sealed rows are looked up; what rows are sorted by needs none
 */
public record RelationSize(long rowCount, long tableBytes, long indexBytes) {

  /** The size of what holds no rows. */
  public static final RelationSize NONE = new RelationSize(0, 0, 0);

  /** All of it. */
  public long totalBytes() {
    return tableBytes + indexBytes;
  }

  /** The size of a table, chunk or continuous aggregate by OID; nothing for other objects. */
  public static RelationSize of(EvaluationContext context, Object oid) {
    SessionAccess session = SessionAccess.of(context);
    if (session.catalog().relation(((Long) oid).intValue()) == null) {
      return NONE;
    }
    return switch (Hypertables.relation(session, oid)) {
      case TableEntry table -> of(context, table);
      case ChunkRelation chunk -> of(context, chunk.table(), chunk.info());
      default -> NONE;
    };
  }

  /** The size of all chunks of a table. */
  public static RelationSize of(EvaluationContext context, TableEntry table) {
    return of(context, SessionInfo.of(context).catalog(), table);
  }

  /** The size of all chunks of a table in the catalog of any database. */
  public static RelationSize of(EvaluationContext context, Catalog catalog, TableEntry table) {
    return of(context, lookups(catalog, table), chunks(context, table));
  }

  /** The size of a table, without a look at the files of its indexes. */
  public static RelationSize withoutIndexes(EvaluationContext context, TableEntry table) {
    return of(context, List.of(), chunks(context, table));
  }

  /** The size of a chunk, without a look at the files of its indexes. */
  public static RelationSize withoutIndexes(EvaluationContext context, ChunkInfo chunk) {
    return of(context, List.of(), List.of(chunk));
  }

  /** The size of some chunks of a table. */
  static RelationSize of(EvaluationContext context, TableEntry table, List<ChunkInfo> chunks) {
    return of(context, lookups(SessionInfo.of(context).catalog(), table), chunks);
  }

  /** The size of a chunk. */
  public static RelationSize of(EvaluationContext context, TableEntry table, ChunkInfo chunk) {
    return of(context, table, List.of(chunk));
  }

  /** Bytes of the files of an index of a table or a chunk; 0 when rows are sorted by it. */
  public static long ofIndex(EvaluationContext context, IndexEntry index) {
    return switch (SessionInfo.of(context).catalog().relation(index.tableOid())) {
      case TableEntry table -> ofIndex(context, table, index, chunks(context, table));
      case ChunkRelation chunk -> ofIndex(context, chunk.table(), index, List.of(chunk.info()));
      case null, default -> 0;
    };
  }

  private static long ofIndex(
      EvaluationContext context, TableEntry table, IndexEntry index, List<ChunkInfo> chunks) {
    var own = new ArrayList<>(lookups(SessionInfo.of(context).catalog(), table));
    own.retainAll(IndexLookups.of(table, index));
    return of(context, own, chunks).indexBytes;
  }

  private static RelationSize of(
      EvaluationContext context, List<List<Integer>> lookups, List<ChunkInfo> chunks) {
    TableAccess tables = context.session(ExecutionContext.class).access();
    long rows = 0;
    long tableBytes = 0;
    long indexBytes = 0;
    for (ChunkInfo chunk : chunks) {
      context.checkCancelled();
      TableAccess.ChunkSize size = tables.size(chunk.chunkId());
      rows += size.rowCount();
      tableBytes += size.hotBytes() + size.segmentBytes();
      for (List<Integer> columns : lookups) {
        indexBytes += tables.indexBytes(chunk.chunkId(), columns);
      }
    }
    return new RelationSize(rows, tableBytes, indexBytes);
  }

  private static List<List<Integer>> lookups(Catalog catalog, TableEntry table) {
    return catalog.storageSchema(table).withKeysIndexed().indexes();
  }

  private static List<ChunkInfo> chunks(EvaluationContext context, TableEntry table) {
    ExecutionContext execution = context.session(ExecutionContext.class);
    return execution.access().chunks(table.storageId(), execution.snapshot());
  }
}
