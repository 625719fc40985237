package org.orrery.storage.manifest;

import java.io.IOException;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.data.ByteSink;
import org.orrery.data.Interval;
import org.orrery.data.Numeric;
import org.orrery.data.PhysicalKind;
import org.orrery.data.Wire;
import org.orrery.storage.api.ChunkInfo;
import org.orrery.storage.api.schema.ColumnSchema;
import org.orrery.storage.api.schema.TableSchema;
import org.orrery.storage.api.schema.UniqueKey;
import org.orrery.storage.mvcc.DeleteSet;
import org.orrery.storage.mvcc.StagedDeletes;
import org.orrery.storage.mvcc.StagedNumbers;
import org.orrery.storage.mvcc.StagedRows;
import org.roaringbitmap.RoaringBitmap;

/**
 * Chunk states as bytes, big-endian, in the order of the records' components. A list is a u32 count
 * and its elements, a string or bitmap a u32 length and its bytes (UTF-8; Roaring's portable
 * format), a kind its name. {@link StagedNumbers#write} writes the numbers of staged rows.
 */
final class StateCodec {

  private StateCodec() {}

  static void encode(ChunkState state, ByteSink sink) {
    ChunkInfo info = state.info();
    sink.writeLong(info.chunkId());
    sink.writeLong(info.storageId());
    sink.writeLong(info.rangeStart());
    sink.writeLong(info.rangeEnd());
    sink.writeLong(info.createdMicros());
    encodeSchema(state.schema(), sink);
    sink.writeInt(state.segments().size());
    for (ChunkState.Segment segment : state.segments()) {
      segment.file().write(sink);
      encodeDeletes(segment.deletes(), sink);
      sink.writeByte(segment.hasMap() ? 1 : 0);
      Wire.writeBytes(segment.names(), sink);
    }
    sink.writeInt(state.intents().size());
    for (ChunkState.Intents each : state.intents()) {
      encodeIntents(each, sink);
    }
    sink.writeLong(state.coveredIndex());
    sink.writeLong(state.deletesIndex());
    sink.writeLong(state.replayFrom());
    sink.writeLong(state.sealedArrivals());
    sink.writeInt(state.nextContainer());
    sink.writeLong(state.firstCsn());
  }

  /**
   * Reads a state.
   *
   * @param hasNames whether old row ids may be in it, which earlier versions had not
   */
  static ChunkState decode(ByteBuffer source, SharedSchemas schemas, boolean hasNames) {
    var info =
        new ChunkInfo(
            source.getLong(),
            source.getLong(),
            source.getLong(),
            source.getLong(),
            source.getLong());
    TableSchema schema = schemas.read(source);
    var segments = new ArrayList<ChunkState.Segment>();
    for (int left = source.getInt(); left > 0; left--) {
      segments.add(
          new ChunkState.Segment(
              SegmentFile.read(source),
              decodeDeletes(source),
              source.get() == 1,
              hasNames ? Wire.readBytes(source) : new byte[0]));
    }
    var intents = new ArrayList<ChunkState.Intents>();
    for (int left = source.getInt(); left > 0; left--) {
      intents.add(decodeIntents(source));
    }
    return new ChunkState(
        info,
        schema,
        segments,
        intents,
        source.getLong(),
        source.getLong(),
        source.getLong(),
        source.getLong(),
        source.getInt(),
        source.getLong());
  }

  private static void encodeIntents(ChunkState.Intents intents, ByteSink sink) {
    sink.writeLong(intents.transactionId());
    StagedNumbers.write(intents.sealedRows(), sink);
    sink.writeLong(intents.sealedIndex());
    sink.writeInt(intents.pending().size());
    for (SegmentFile file : intents.pending()) {
      file.write(sink);
    }
    sink.writeInt(intents.runs().size());
    for (StagedRows.Run run : intents.runs()) {
      StagedNumbers.write(run.end(), sink);
      sink.writeInt(run.sub());
      sink.writeLong(run.firstIndex());
    }
    sink.writeInt(intents.deletes().layers().size());
    for (StagedDeletes.Layer layer : intents.deletes().layers()) {
      sink.writeInt(layer.sub());
      sink.writeLong(layer.index());
      sink.writeInt(layer.parts().size());
      for (StagedDeletes.Part part : layer.parts()) {
        sink.writeLong(part.key());
        encodeRows(part.rows(), sink);
      }
    }
    sink.writeLong(intents.endIndex());
  }

  private static ChunkState.Intents decodeIntents(ByteBuffer source) {
    long transactionId = source.getLong();
    long sealedRows = StagedNumbers.read(source);
    long sealedIndex = source.getLong();
    var pending = new ArrayList<SegmentFile>();
    for (int left = source.getInt(); left > 0; left--) {
      pending.add(SegmentFile.read(source));
    }
    var runs = new ArrayList<StagedRows.Run>();
    for (int left = source.getInt(); left > 0; left--) {
      runs.add(new StagedRows.Run(StagedNumbers.read(source), source.getInt(), source.getLong()));
    }
    return new ChunkState.Intents(
        transactionId,
        sealedRows,
        sealedIndex,
        pending,
        runs,
        decodeStaged(source),
        source.getLong());
  }

  private static StagedDeletes decodeStaged(ByteBuffer source) {
    var layers = new ArrayList<StagedDeletes.Layer>();
    for (int left = source.getInt(); left > 0; left--) {
      int sub = source.getInt();
      long index = source.getLong();
      var parts = new ArrayList<StagedDeletes.Part>();
      for (int more = source.getInt(); more > 0; more--) {
        parts.add(new StagedDeletes.Part(source.getLong(), decodeRows(source)));
      }
      layers.add(new StagedDeletes.Layer(sub, index, parts));
    }
    return StagedDeletes.of(layers);
  }

  private static void encodeRows(RoaringBitmap rows, ByteSink sink) {
    ByteBuffer bytes = ByteBuffer.allocate(rows.serializedSizeInBytes());
    rows.serialize(bytes);
    Wire.writeBytes(bytes.array(), sink);
  }

  private static RoaringBitmap decodeRows(ByteBuffer source) {
    var rows = new RoaringBitmap();
    try {
      rows.deserialize(ByteBuffer.wrap(Wire.readBytes(source)));
    } catch (IOException e) {
      throw corrupted().causedBy(e);
    }
    return rows;
  }

  private static void encodeDeletes(DeleteSet deletes, ByteSink sink) {
    int countAt = sink.length();
    sink.writeInt(0);
    int[] count = {0};
    deletes.forEach(
        (rows, csn) -> {
          count[0]++;
          sink.writeLong(csn);
          encodeRows(rows, sink);
        });
    sink.putInt(countAt, count[0]);
  }

  private static DeleteSet decodeDeletes(ByteBuffer source) {
    DeleteSet deletes = DeleteSet.EMPTY;
    for (int left = source.getInt(); left > 0; left--) {
      deletes = deletes.with(source.getLong(), decodeRows(source));
    }
    return deletes;
  }

  static void encodeSchema(TableSchema schema, ByteSink sink) {
    sink.writeInt(schema.tableOid());
    sink.writeLong(schema.storageId());
    sink.writeInt(schema.version());
    Wire.writeText(schema.schemaName(), sink);
    Wire.writeText(schema.name(), sink);
    sink.writeInt(schema.columns().size());
    for (ColumnSchema column : schema.columns()) {
      sink.writeInt(column.columnId());
      Wire.writeText(column.name(), sink);
      Wire.writeText(column.kind().name(), sink);
      sink.writeByte(column.isNotNull() ? 1 : 0);
      encodeValue(column.missingValue(), sink);
    }
    List<UniqueKey> keys = schema.uniqueKeys();
    sink.writeInt(keys.size());
    for (UniqueKey key : keys) {
      sink.writeInt(key.indexOid());
      Wire.writeText(key.name(), sink);
      // A negative count says that NULLs are equal.
      sink.writeInt(key.hasEqualNulls() ? -key.columnIds().size() : key.columnIds().size());
      key.columnIds().forEach(sink::writeInt);
    }
    TableSchema.Partitioning partitioning = schema.partitioning();
    sink.writeByte(partitioning == null ? 0 : 1);
    if (partitioning != null) {
      sink.writeInt(partitioning.timeColumnId());
      sink.writeLong(partitioning.chunkInterval());
    }
    // A negative count says that the order is the chunk's own.
    int sortCount = schema.sortColumnIds().size();
    sink.writeInt(schema.hasOwnOrder() ? -sortCount : sortCount);
    schema.sortColumnIds().forEach(sink::writeInt);
    sink.writeInt(schema.indexes().size());
    schema.indexes().forEach(columns -> integers(columns, sink));
  }

  static TableSchema decodeSchema(ByteBuffer source) {
    int tableOid = source.getInt();
    long storageId = source.getLong();
    int version = source.getInt();
    String schemaName = Wire.readText(source);
    String name = Wire.readText(source);
    var columns = new ArrayList<ColumnSchema>();
    for (int left = source.getInt(); left > 0; left--) {
      int columnId = source.getInt();
      String columnName = Wire.readText(source);
      PhysicalKind kind = PhysicalKind.valueOf(Wire.readText(source));
      boolean isNotNull = source.get() == 1;
      columns.add(new ColumnSchema(columnId, columnName, kind, isNotNull, decodeValue(source)));
    }
    var keys = new ArrayList<UniqueKey>();
    for (int left = source.getInt(); left > 0; left--) {
      keys.add(decodeKey(source));
    }
    TableSchema.Partitioning partitioning =
        source.get() == 0 ? null : new TableSchema.Partitioning(source.getInt(), source.getLong());
    int sortCount = source.getInt();
    return new TableSchema(
        tableOid,
        storageId,
        version,
        schemaName,
        name,
        columns,
        keys,
        partitioning,
        integers(source, Math.abs(sortCount)),
        integerLists(source),
        sortCount < 0);
  }

  private static UniqueKey decodeKey(ByteBuffer source) {
    int indexOid = source.getInt();
    String name = Wire.readText(source);
    int count = source.getInt();
    return new UniqueKey(indexOid, name, integers(source, Math.abs(count)), count < 0);
  }

  private static List<List<Integer>> integerLists(ByteBuffer source) {
    var lists = new ArrayList<List<Integer>>();
    for (int left = source.getInt(); left > 0; left--) {
      lists.add(integers(source));
    }
    return lists;
  }

  private static void encodeValue(@Nullable Object value, ByteSink sink) {
    switch (value) {
      case null -> sink.writeByte(0);
      case Long number -> {
        sink.writeByte(1);
        sink.writeLong(number);
      }
      case Double number -> {
        sink.writeByte(2);
        sink.writeLong(Double.doubleToRawLongBits(number));
      }
      case byte[] array -> {
        sink.writeByte(3);
        Wire.writeBytes(array, sink);
      }
      case Numeric number -> {
        sink.writeByte(4);
        Wire.writeText(number.kind().name(), sink);
        if (number.isFinite()) {
          sink.writeInt(number.value().scale());
          Wire.writeBytes(number.value().unscaledValue().toByteArray(), sink);
        }
      }
      case Interval interval -> {
        sink.writeByte(5);
        sink.writeInt(interval.months());
        sink.writeInt(interval.days());
        sink.writeLong(interval.micros());
      }
      default -> throw new IllegalArgumentException(value.getClass().getName());
    }
  }

  private static @Nullable Object decodeValue(ByteBuffer source) {
    return switch (source.get()) {
      case 0 -> null;
      case 1 -> source.getLong();
      case 2 -> Double.longBitsToDouble(source.getLong());
      case 3 -> Wire.readBytes(source);
      case 4 -> decodeNumeric(source);
      case 5 -> new Interval(source.getInt(), source.getInt(), source.getLong());
      default -> throw corrupted();
    };
  }

  private static Numeric decodeNumeric(ByteBuffer source) {
    return switch (Numeric.Kind.valueOf(Wire.readText(source))) {
      case NAN -> Numeric.NAN;
      case INFINITY -> Numeric.INFINITY;
      case NEGATIVE_INFINITY -> Numeric.NEGATIVE_INFINITY;
      case FINITE -> {
        int scale = source.getInt();
        yield Numeric.of(new BigDecimal(new BigInteger(Wire.readBytes(source)), scale));
      }
    };
  }

  private static void integers(List<Integer> values, ByteSink sink) {
    sink.writeInt(values.size());
    values.forEach(sink::writeInt);
  }

  private static List<Integer> integers(ByteBuffer source) {
    return integers(source, source.getInt());
  }

  private static List<Integer> integers(ByteBuffer source, int count) {
    var values = new ArrayList<Integer>();
    for (int left = count; left > 0; left--) {
      values.add(source.getInt());
    }
    return values;
  }

  static OrreryException corrupted() {
    return OrreryException.of(SqlState.DATA_CORRUPTED, "manifest is corrupted");
  }
}
