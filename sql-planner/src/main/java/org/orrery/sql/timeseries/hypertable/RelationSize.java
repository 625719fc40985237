package org.orrery.sql.timeseries.hypertable;

import java.util.List;
import org.orrery.sql.catalog.ChunkRelation;
import org.orrery.sql.catalog.TableEntry;
import org.orrery.sql.function.EvaluationContext;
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

  private static final RelationSize NONE = new RelationSize(0, 0, 0);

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
    SessionAccess session = SessionAccess.of(context);
    return of(context, table, session.tables().chunks(table.storageId(), session.snapshot()));
  }

  /** The rows of a table, without a look at the files of its indexes. */
  static long rowCount(EvaluationContext context, TableEntry table) {
    SessionAccess session = SessionAccess.of(context);
    return session.tables().chunks(table.storageId(), session.snapshot()).stream()
        .mapToLong(chunk -> session.tables().size(chunk.chunkId()).rowCount())
        .sum();
  }

  /** The size of some chunks of a table. */
  static RelationSize of(EvaluationContext context, TableEntry table, List<ChunkInfo> chunks) {
    SessionAccess session = SessionAccess.of(context);
    List<List<Integer>> indexes =
        session.catalog().storageSchema(table).withKeysIndexed().indexes();
    long rows = 0;
    long tableBytes = 0;
    long indexBytes = 0;
    for (ChunkInfo chunk : chunks) {
      context.checkCancelled();
      RelationSize size = of(session.tables(), indexes, chunk);
      rows += size.rowCount;
      tableBytes += size.tableBytes;
      indexBytes += size.indexBytes;
    }
    return new RelationSize(rows, tableBytes, indexBytes);
  }

  /** The size of a chunk. */
  public static RelationSize of(EvaluationContext context, TableEntry table, ChunkInfo chunk) {
    SessionAccess session = SessionAccess.of(context);
    return of(
        session.tables(),
        session.catalog().storageSchema(table).withKeysIndexed().indexes(),
        chunk);
  }

  private static RelationSize of(TableAccess tables, List<List<Integer>> indexes, ChunkInfo chunk) {
    TableAccess.ChunkSize size = tables.size(chunk.chunkId());
    long indexBytes = 0;
    for (List<Integer> columns : indexes) {
      indexBytes += tables.indexBytes(chunk.chunkId(), columns);
    }
    return new RelationSize(size.rowCount(), size.hotBytes() + size.segmentBytes(), indexBytes);
  }
}
