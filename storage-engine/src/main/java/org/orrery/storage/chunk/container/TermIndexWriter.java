package org.orrery.storage.chunk.container;

import java.util.ArrayList;
import java.util.List;
import org.orrery.data.Batch;
import org.orrery.data.BytesVector;
import org.orrery.data.LongVector;
import org.orrery.data.PhysicalKind;
import org.orrery.data.Vector;
import org.orrery.data.term.TermKind;
import org.orrery.data.term.TermList;
import org.orrery.storage.api.schema.ColumnSchema;
import org.orrery.storage.chunk.index.HotTerms;
import org.orrery.storage.chunk.index.SegmentIndex;
import org.orrery.storage.chunk.index.TermRun;
import org.orrery.storage.segment.SegmentColumn;
import org.orrery.storage.segment.SegmentWriter;

/**
 * Writes a {@link SegmentIndex} by terms of a column: columns of the terms, or of where values
 * begin and end, and of the ordinals. Runs have up to two million entries. One use, one thread.
 */
public final class TermIndexWriter {

  public static final ColumnSchema FIRST = column(1, "first");
  public static final ColumnSchema LAST = column(2, "last");

  /** An entry for the first row, written when no row has a term, since no file may be empty. */
  private static final TermRun NONE =
      new TermRun(new long[1], new long[1], new int[1], new long[1]);

  private final SealedRows.Reader source;
  private final int rowCount;
  private final int columnId;
  private final TermKind kind;

  TermIndexWriter(SealedRows.Reader source, int rowCount, int columnId, TermKind kind) {
    this.source = source;
    this.rowCount = rowCount;
    this.columnId = columnId;
    this.kind = kind;
  }

  private static ColumnSchema column(int number, String name) {
    return new ColumnSchema(number, name, PhysicalKind.LONG, true, null);
  }

  /** The columns of the file. */
  public static List<SegmentColumn> columns(TermKind kind) {
    var columns = new ArrayList<SegmentColumn>();
    columns.add(new SegmentColumn(FIRST.columnId(), PhysicalKind.LONG));
    if (kind.isSpan()) {
      columns.add(new SegmentColumn(LAST.columnId(), PhysicalKind.LONG));
    }
    columns.add(new SegmentColumn(SegmentIndex.ORDINAL, PhysicalKind.LONG));
    return columns;
  }

  /** Appends the entries of all rows. */
  void write(SegmentWriter target) {
    var terms = new TermList(kind);
    var values = new BytesVector(Batch.ROWS_MAX);
    for (int from = 0; from < rowCount; from += Batch.ROWS_MAX) {
      int rows = Math.min(Batch.ROWS_MAX, rowCount - from);
      source.read(columnId, from / Batch.ROWS_MAX, values);
      HotTerms.read(kind, values, rows, from, terms, () -> write(TermRun.of(terms), target));
    }
    write(terms.count() == 0 && target.rowCount() == 0 ? NONE : TermRun.of(terms), target);
  }

  private void write(TermRun run, SegmentWriter target) {
    int columns = kind.isSpan() ? 3 : 2;
    var output = new Vector[columns];
    for (int i = 0; i < columns; i++) {
      output[i] = new LongVector(Batch.ROWS_MAX);
    }
    long[] ordinals = ((LongVector) output[columns - 1]).values();
    for (int at = 0; at < run.count(); at += Batch.ROWS_MAX) {
      int count = Math.min(Batch.ROWS_MAX, run.count() - at);
      System.arraycopy(run.firsts(), at, ((LongVector) output[0]).values(), 0, count);
      if (kind.isSpan()) {
        System.arraycopy(run.lasts(), at, ((LongVector) output[1]).values(), 0, count);
      }
      for (int i = 0; i < count; i++) {
        ordinals[i] = run.rows()[at + i];
      }
      target.append(output, 0, count, 0);
      if (count < Batch.ROWS_MAX) {
        target.endBlock();
      }
    }
  }
}
