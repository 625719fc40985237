package org.orrery.sql.exec.write;

import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.orrery.data.Batch;
import org.orrery.data.LongVector;
import org.orrery.data.Vector;
import org.orrery.data.type.SqlType;
import org.orrery.sql.exec.plan.TableTarget;
import org.orrery.sql.exec.rows.VectorCopy;
import org.orrery.storage.api.Transaction;
import org.orrery.storage.api.schema.TableSchema;

/** Reads rows by their ids, chunk by chunk, into the order of the ids. */
public final class FormerRows {

  /** Rows of a chunk and where they go. */
  private static final class Part {
    private final int[] positions;
    private final long[] rowIds;
    private int count;

    Part(int capacity) {
      positions = new int[capacity];
      rowIds = new long[capacity];
    }
  }

  private final TableSchema schema;
  private final Transaction transaction;
  private final Map<Long, Part> byChunk = new LinkedHashMap<>();
  private final int capacity;
  private int count;

  /** No rows yet, and not more than {@code capacity}. */
  public FormerRows(TableSchema schema, Transaction transaction, int capacity) {
    this.schema = schema;
    this.transaction = transaction;
    this.capacity = capacity;
  }

  /**
   * The stored rows that the selected rows of a batch name, one after the other.
   *
   * @param rowIdColumn where the chunk and the name of a row stand in the batch
   * @param columns the columns to read; the values of others are unspecified
   */
  static Batch of(
      TableTarget table, Transaction transaction, Batch rows, int rowIdColumn, int[] columns) {
    FormerRows former = named(table, transaction, rows, rowIdColumn);
    return new Batch(former.read(table.columnTypes(), columns), rows.size());
  }

  /** The same rows, not read yet. */
  static FormerRows named(TableTarget table, Transaction transaction, Batch rows, int rowIdColumn) {
    var former = new FormerRows(table.schema(), transaction, rows.size());
    var chunks = (LongVector) rows.column(rowIdColumn);
    var ids = (LongVector) rows.column(rowIdColumn + 1);
    for (int i = 0; i < rows.size(); i++) {
      former.add(chunks.getLong(rows.position(i)), ids.getLong(rows.position(i)));
    }
    return former;
  }

  /** Adds the next row's id. */
  public void add(long chunkId, long rowId) {
    Part part = byChunk.computeIfAbsent(chunkId, _ -> new Part(capacity - count));
    part.positions[part.count] = count++;
    part.rowIds[part.count++] = rowId;
  }

  /**
   * Reads the rows whose ids were added.
   *
   * @param types the types of the schema's columns, up to the last that is read
   * @param columns those to be read, by position; the values of others are unspecified
   * @return all columns
   */
  public Vector[] read(List<SqlType> types, int[] columns) {
    Vector[] target = VectorCopy.allocate(types, count);
    byChunk.forEach(
        (chunkId, part) -> {
          Batch rows =
              transaction.read(
                  schema, chunkId, columns, Arrays.copyOf(part.rowIds, part.count), part.count);
          for (int i = 0; i < columns.length; i++) {
            if (part.count == count) {
              target[columns[i]] = rows.column(i);
              continue;
            }
            for (int row = 0; row < part.count; row++) {
              target[columns[i]].copyFrom(rows.column(i), row, part.positions[row]);
            }
          }
        });
    return target;
  }
}
