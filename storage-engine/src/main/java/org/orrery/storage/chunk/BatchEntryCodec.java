package org.orrery.storage.chunk;

import java.lang.foreign.MemorySegment;
import java.util.Arrays;
import java.util.BitSet;
import java.util.IdentityHashMap;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.Invariant;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.data.Batch;
import org.orrery.data.BytesVector;
import org.orrery.data.DoubleVector;
import org.orrery.data.LongVector;
import org.orrery.data.NumericVector;
import org.orrery.data.PhysicalKind;
import org.orrery.data.Vector;
import org.orrery.data.WideDecimal;
import org.orrery.storage.api.schema.ColumnSchema;
import org.orrery.storage.api.schema.TableSchema;
import org.orrery.storage.codec.ColumnDecoder;
import org.orrery.storage.codec.ColumnEncoder;
import org.orrery.storage.codec.DecodeCursor;
import org.orrery.storage.codec.EncodeBuffer;

/**
 * Rows as the body of a log entry: encoded columns, several batches of one table one after the
 * other. Columns carry their numbers, so that a body outlives changes of the schema.
 *
 * <pre>
 * body   u8 format (1), varint columns, columns × (varint column id, u8 kind (1 LONG, 2 DOUBLE, 3 BYTES, 4 NUMERIC,
 *        5 INTERVAL), batches
 * batch  varint rows, a block of {@link ColumnEncoder} of that many rows for each column
 * </pre>
 */
public final class BatchEntryCodec {

  private static final int FORMAT = 1;
  private static final int COLUMNS_MAX = 1 << 14;
  private static final int KIND_CODE_MAX = 5;

  /** What a reader's vector may hold while no body needs it. */
  private static final int UNUSED_BYTES_MAX = 64 << 10;

  /** Of so many lacking columns a reader keeps the values. */
  private static final int MISSING_MAX = 64;

  private BatchEntryCodec() {}

  /** A body without columns or rows. */
  public static byte[] empty() {
    return new byte[] {FORMAT, 0};
  }

  /** Most bytes that the selected rows of a batch may take in a body. */
  public static long sizeMax(Batch batch) {
    long size = 0;
    int rows = batch.size();
    for (Vector column : batch.columns()) {
      size += 64 + rows / 8;
      size +=
          switch (column.kind()) {
            case LONG, DOUBLE -> 9L * rows;
            case INTERVAL -> 24L * rows;
            case NUMERIC -> numericBytes((NumericVector) column, batch);
            case BYTES -> 9L * rows + textBytes((BytesVector) column, batch);
          };
    }
    return size;
  }

  private static long textBytes(BytesVector column, Batch batch) {
    long bytes = 0;
    for (int i = 0; i < batch.size(); i++) {
      int row = batch.position(i);
      bytes += column.isNull(row) ? 0 : column.lengths()[row];
    }
    return bytes;
  }

  private static long numericBytes(NumericVector column, Batch batch) {
    long bytes = 16L * batch.size();
    for (int i = 0; column.big() != null && i < batch.size(); i++) {
      int row = batch.position(i);
      if (!column.isNull(row) && column.isBig(row) && column.getNumeric(row).isFinite()) {
        WideDecimal wide = column.wide(row);
        bytes +=
            16
                + (wide != null
                        ? wide.bits()
                        : column.getNumeric(row).value().unscaledValue().bitLength())
                    / 8;
      }
    }
    return bytes;
  }

  private static PhysicalKind kindOf(int code) {
    PhysicalKind kind = PhysicalKind.ofCode(code);
    if (kind == null) {
      throw OrreryException.of(SqlState.DATA_CORRUPTED, "unknown kind of column in the log");
    }
    return kind;
  }

  /** Builds bodies. Keeps buffers, not thread-safe. */
  public static final class Writer {
    private final ColumnEncoder encoder = new ColumnEncoder();
    private final EncodeBuffer body = new EncodeBuffer(1 << 16);
    private @Nullable Vector[] gathered = {};
    private List<ColumnSchema> columns = List.of();
    private int rowCount;

    /** Starts a body for rows of a table. */
    public void begin(TableSchema schema) {
      Invariant.check(schema.columns().size() <= COLUMNS_MAX, "too many columns for the log");
      body.reset();
      encoder.setQuick(false);
      rowCount = 0;
      columns = schema.columns();
      gathered = new @Nullable Vector[schema.columns().size()];
      body.putByte(FORMAT);
      body.putVarint(schema.columns().size());
      for (int i = 0; i < gathered.length; i++) {
        ColumnSchema column = columns.get(i);
        body.putVarint(column.columnId());
        body.putByte(column.kind().code());
      }
    }

    /** The rest of this body will not reach the log, so its size matters little. */
    public void beQuick() {
      encoder.setQuick(true);
    }

    /** Adds the selected rows of a batch whose columns are the schema's. */
    public void add(Batch batch) {
      add(batch, 0, batch.size());
    }

    /** Adds selected rows {@code [from, from + count)}. */
    public void add(Batch batch, int from, int count) {
      Invariant.check(batch.columns().length == gathered.length, "columns of a batch");
      if (count == 0) {
        return;
      }
      // An entry that the reader refuses would stop its shard, again at every start.
      Invariant.check(count <= Batch.ROWS_MAX, "too many rows in a batch");
      Invariant.check(from >= 0 && from + count <= batch.size(), "rows outside a batch");
      for (int i = 0; i < gathered.length; i++) {
        Invariant.check(batch.column(i).kind() == columns.get(i).kind(), "kind of a column");
      }
      body.putVarint(count);
      int first = batch.position(from);
      boolean isDense = batch.position(from + count - 1) - first == count - 1;
      for (int i = 0; i < gathered.length; i++) {
        Vector.Block block = batch.column(i).block();
        if (isDense && first == 0 && block != null && block.rowCount() == count) {
          body.putBytes(block.bytes(), block.offset(), block.length());
        } else if (isDense) {
          encoder.encode(batch.column(i), first, count, body);
        } else {
          encoder.encode(gather(i, batch, from, count), 0, count, body);
        }
      }
      rowCount += count;
    }

    private Vector gather(int column, Batch batch, int from, int count) {
      Vector source = batch.column(column);
      Vector target = gathered[column];
      if (target == null || target.capacity() < count) {
        target = Vector.allocate(source.kind(), target == null ? count : Batch.ROWS_MAX);
        gathered[column] = target;
      }
      target.clear();
      boolean hasNulls = source.mayHaveNulls();
      if (!hasNulls && source instanceof LongVector longs) {
        long[] values = ((LongVector) target).values();
        for (int i = 0; i < count; i++) {
          values[i] = longs.values()[batch.position(from + i)];
        }
      } else if (!hasNulls && source instanceof DoubleVector doubles) {
        double[] values = ((DoubleVector) target).values();
        for (int i = 0; i < count; i++) {
          values[i] = doubles.values()[batch.position(from + i)];
        }
      } else {
        for (int i = 0; i < count; i++) {
          target.copyFrom(source, batch.position(from + i), i);
        }
      }
      return target;
    }

    /** Rows added since {@link #begin}. */
    public int rowCount() {
      return rowCount;
    }

    /** Bytes of the body so far; with {@link #sizeMax} it tells whether a batch surely fits. */
    public int size() {
      return body.size();
    }

    /** The body; its array is reused by the next {@link #begin}. */
    public EncodeBuffer body() {
      return body;
    }
  }

  /** Reads bodies. Not thread-safe. */
  public static final class Reader {
    private final ColumnDecoder decoder = new ColumnDecoder();
    private final DecodeCursor cursor = new DecodeCursor();
    private MemorySegment source = MemorySegment.NULL;
    private long at;
    private long end;

    /** Where the blocks of the last batch begin, if it was read in part. */
    private long lastAt;

    /** The vector that each encoded column goes to; vectors of dropped columns are ignored. */
    private Vector[] targets = {};

    private Vector[] columns = {};

    private @Nullable BitSet lacking;

    /** The values of columns that recent bodies lacked, as all do with a provisional column. */
    private final IdentityHashMap<ColumnSchema, Vector> missing = new IdentityHashMap<>();

    /** Vectors for reuse, by the code of their kind: bodies of many tables come by turns. */
    private final Vector[][] vectors = new Vector[KIND_CODE_MAX + 1][0];

    /**
     * Opens a body.
     *
     * @param schema the present schema, which the batches of {@link #next} have
     * @throws OrreryException {@code XX001} when no writer wrote it
     */
    public void open(byte[] bytes, int offset, int length, TableSchema schema) {
      source = MemorySegment.ofArray(bytes);
      end = (long) offset + length;
      cursor.open(source, offset, length);
      if (cursor.getByte() != FORMAT) {
        throw OrreryException.of(SqlState.DATA_CORRUPTED, "unknown format of rows in the log");
      }
      targets = new Vector[cursor.getCount(COLUMNS_MAX)];
      columns = new Vector[schema.columns().size()];
      var taken = new int[vectors.length];
      for (int i = 0; i < targets.length; i++) {
        int columnId = cursor.getCount(Integer.MAX_VALUE);
        PhysicalKind kind = kindOf(cursor.getByte());
        targets[i] = vector(kind, taken);
        int position = schema.indexOf(columnId);
        if (position >= 0 && schema.columns().get(position).kind() == kind) {
          columns[position] = targets[i];
        }
      }
      dropLarge(taken);
      addMissing(schema.columns());
      at = end - cursor.remaining();
    }

    /**
     * A vector that the open body does not use yet.
     *
     * @param taken how many it uses, by the code of their kind
     */
    private Vector vector(PhysicalKind kind, int[] taken) {
      int code = kind.code();
      int number = taken[code]++;
      if (number == vectors[code].length) {
        vectors[code] = Arrays.copyOf(vectors[code], number + 1);
        vectors[code][number] = Vector.allocate(kind, Batch.ROWS_MAX);
      }
      return vectors[code][number];
    }

    /** Lets go of long strings of an earlier body in vectors that the open body does not use. */
    private void dropLarge(int[] taken) {
      int code = PhysicalKind.BYTES.code();
      for (int i = taken[code]; i < vectors[code].length; i++) {
        if (vectors[code][i].retainedBytes() > UNUSED_BYTES_MAX) {
          vectors[code] = Arrays.copyOf(vectors[code], i);
        }
      }
    }

    private void addMissing(List<ColumnSchema> schema) {
      lacking = null;
      for (int i = 0; i < columns.length; i++) {
        if (columns[i] == null) {
          lacking = lacking == null ? new BitSet() : lacking;
          lacking.set(i);
          columns[i] = missingValues(schema.get(i));
        }
      }
    }

    private Vector missingValues(ColumnSchema column) {
      Vector values = missing.get(column);
      if (values == null) {
        values = Vector.repeated(column.kind(), column.missingValue(), Batch.ROWS_MAX);
        if (missing.size() == MISSING_MAX) {
          missing.clear();
        }
        if (values.retainedBytes() <= UNUSED_BYTES_MAX) {
          missing.put(column, values);
        }
      }
      return values;
    }

    /** The next batch, valid until the one after it; null at the end. */
    public @Nullable Batch next() {
      return next(Integer.MAX_VALUE, columns.length);
    }

    /**
     * The next batch, which may end behind its first columns. Blocks cannot be skipped, so only a
     * body's last batch does.
     *
     * @param rowsLeft how many rows of the body were not read yet
     * @param columnCount how many of the schema's columns are needed
     */
    public @Nullable Batch next(int rowsLeft, int columnCount) {
      if (at >= end) {
        return null;
      }
      cursor.open(source, at, end - at);
      int rows = cursor.getCount(Batch.ROWS_MAX);
      at = end - cursor.remaining();
      if (rows == rowsLeft
          && lacking == null
          && Arrays.equals(columns, 0, columnCount, targets, 0, columnCount)) {
        lastAt = at;
        Vector[] first = Arrays.copyOf(columns, columnCount);
        decoder.decodeAll(source, at, end - at, rows, first);
        at = end;
        return new Batch(first, rows);
      }
      at += decoder.decodeAll(source, at, end - at, rows, targets);
      return new Batch(columns, rows).lacking(lacking);
    }

    /** The batch that was read last, with all columns and the same positions. */
    public Batch completed(Batch last) {
      if (last.columns().length == columns.length) {
        return last;
      }
      int rows = decoder.rows();
      decoder.decodeAll(source, lastAt, end - lastAt, rows, targets);
      return new Batch(columns, rows);
    }
  }
}
