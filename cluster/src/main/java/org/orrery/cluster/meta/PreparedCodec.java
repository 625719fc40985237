package org.orrery.cluster.meta;

import java.nio.ByteBuffer;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.orrery.cluster.serial.SerialNotes;
import org.orrery.cluster.serial.TableNotes;
import org.orrery.cluster.shard.HeldRows;
import org.orrery.data.ByteSink;
import org.orrery.data.Wire;
import org.orrery.storage.api.PreparedTransaction;
import org.orrery.storage.api.RowLock;
import org.orrery.storage.api.lock.HeldLock;
import org.orrery.storage.api.lock.LockMode;
import org.orrery.storage.api.lock.LockTag;

/** Prepared transactions as bytes, in the style of {@link MetaCodec}. */
final class PreparedCodec {

  private static final byte RELATION = 1;
  private static final byte CHUNK = 2;
  private static final byte ROW = 3;
  private static final byte TRANSACTION = 4;
  private static final byte ADVISORY = 5;
  private static final byte DEFINITION = 6;

  /** Modes are kept as their places here. */
  private static final List<LockMode> LOCK_MODES =
      List.of(
          LockMode.ACCESS_SHARE,
          LockMode.ROW_SHARE,
          LockMode.ROW_EXCLUSIVE,
          LockMode.SHARE_UPDATE_EXCLUSIVE,
          LockMode.SHARE,
          LockMode.SHARE_ROW_EXCLUSIVE,
          LockMode.EXCLUSIVE,
          LockMode.ACCESS_EXCLUSIVE);

  /** The modes of locks on rows, listed in the same way. */
  private static final List<RowLock> ROW_LOCKS =
      List.of(RowLock.KEY_SHARE, RowLock.SHARE, RowLock.NO_KEY_UPDATE, RowLock.UPDATE);

  private PreparedCodec() {}

  private static <T> T readOne(List<T> all, ByteBuffer source) {
    int code = source.get();
    if (code < 0 || code >= all.size()) {
      throw MetaCodec.corrupted();
    }
    return all.get(code);
  }

  static void write(Prepared prepared, ByteSink sink) {
    sink.writeLong(prepared.transactionId());
    PreparedTransaction label = prepared.label();
    Wire.writeText(label.name(), sink);
    sink.writeLong(label.number());
    sink.writeLong(label.preparedMicros());
    sink.writeInt(label.ownerOid());
    sink.writeInt(label.databaseOid());
    MetaCodec.writeIntegers(prepared.participants(), sink);
    MetaCodec.writeEdit(prepared.edit(), sink);
    MetaCodec.writeLongs(prepared.storages(), sink);
    Wire.writeList(prepared.locks(), PreparedCodec::writeLock, sink);
    Wire.writeList(prepared.rows(), PreparedCodec::writeRows, sink);
    SerialNotes notes = prepared.notes();
    sink.writeByte(notes == null ? 0 : 1);
    if (notes != null) {
      Wire.writeList(notes.reads(), PreparedCodec::writeTable, sink);
      Wire.writeList(notes.writes(), PreparedCodec::writeTable, sink);
    }
  }

  static Prepared read(ByteBuffer source) {
    return new Prepared(
        source.getLong(),
        new PreparedTransaction(
            Wire.readText(source),
            source.getLong(),
            source.getLong(),
            source.getInt(),
            source.getInt()),
        MetaCodec.readIntegers(source),
        MetaCodec.readEdit(source),
        MetaCodec.readLongs(source),
        Wire.readList(source, PreparedCodec::readLock),
        Wire.readList(source, PreparedCodec::readRows),
        readNotes(source));
  }

  private static @Nullable SerialNotes readNotes(ByteBuffer source) {
    return source.get() == 0
        ? null
        : new SerialNotes(
            Wire.readList(source, PreparedCodec::readTable),
            Wire.readList(source, PreparedCodec::readTable));
  }

  private static void writeLock(HeldLock lock, ByteSink sink) {
    sink.writeByte(LOCK_MODES.indexOf(lock.mode()));
    switch (lock.tag()) {
      case LockTag.Relation(int database, int oid) -> {
        sink.writeByte(RELATION);
        sink.writeInt(database);
        sink.writeInt(oid);
      }
      case LockTag.Chunk(long chunkId) -> {
        sink.writeByte(CHUNK);
        sink.writeLong(chunkId);
      }
      case LockTag.Row(long chunkId, long rowId) -> {
        sink.writeByte(ROW);
        sink.writeLong(chunkId);
        sink.writeLong(rowId);
      }
      case LockTag.Transaction(long id) -> {
        sink.writeByte(TRANSACTION);
        sink.writeLong(id);
      }
      case LockTag.Definition(long hash) -> {
        sink.writeByte(DEFINITION);
        sink.writeLong(hash);
      }
      case LockTag.Advisory(int database, int classId, int objectId, int form) -> {
        sink.writeByte(ADVISORY);
        sink.writeInt(database);
        sink.writeInt(classId);
        sink.writeInt(objectId);
        sink.writeInt(form);
      }
    }
  }

  private static HeldLock readLock(ByteBuffer source) {
    LockMode mode = readOne(LOCK_MODES, source);
    LockTag tag =
        switch (source.get()) {
          case RELATION -> new LockTag.Relation(source.getInt(), source.getInt());
          case CHUNK -> new LockTag.Chunk(source.getLong());
          case ROW -> new LockTag.Row(source.getLong(), source.getLong());
          case TRANSACTION -> new LockTag.Transaction(source.getLong());
          case DEFINITION -> new LockTag.Definition(source.getLong());
          case ADVISORY ->
              new LockTag.Advisory(
                  source.getInt(), source.getInt(), source.getInt(), source.getInt());
          default -> throw MetaCodec.corrupted();
        };
    return new HeldLock(tag, mode);
  }

  private static void writeRows(HeldRows rows, ByteSink sink) {
    sink.writeLong(rows.chunkId());
    sink.writeByte(rows.replacesOnly() ? 1 : 0);
    Wire.writeList(
        rows.rows(),
        (row, to) -> {
          to.writeLong(row.name());
          to.writeByte(ROW_LOCKS.indexOf(row.lock()));
        },
        sink);
    Wire.writeList(
        rows.keys(),
        (key, to) -> {
          to.writeInt(key.indexOid());
          to.writeLong(key.hash());
        },
        sink);
  }

  private static HeldRows readRows(ByteBuffer source) {
    return new HeldRows(
        source.getLong(),
        source.get() != 0,
        Wire.readList(source, from -> new HeldRows.Row(from.getLong(), readOne(ROW_LOCKS, from))),
        Wire.readList(source, from -> new HeldRows.Key(from.getInt(), from.getLong())));
  }

  private static void writeTable(TableNotes table, ByteSink sink) {
    sink.writeLong(table.storageId());
    MetaCodec.writeIntegers(table.columnIds(), sink);
    Wire.writeList(table.boxes(), MetaCodec::writeLongs, sink);
  }

  private static TableNotes readTable(ByteBuffer source) {
    return new TableNotes(
        source.getLong(),
        MetaCodec.readIntegers(source),
        Wire.readList(source, MetaCodec::readLongs));
  }
}
