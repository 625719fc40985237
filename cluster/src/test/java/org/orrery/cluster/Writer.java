package org.orrery.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.orrery.cluster.TestTables.row;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Map.Entry;
import java.util.OptionalLong;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.cluster.Contents.Catalog;
import org.orrery.cluster.Contents.Table;
import org.orrery.cluster.TestTables.Name;
import org.orrery.cluster.owner.OwnerErrors;
import org.orrery.storage.api.CatalogEdit;
import org.orrery.storage.api.CatalogObject;
import org.orrery.storage.api.ChunkInfo;
import org.orrery.storage.api.KeyConflicts;
import org.orrery.storage.api.MergeScope;
import org.orrery.storage.api.PreparedTransaction;
import org.orrery.storage.api.RowLock;
import org.orrery.storage.api.SequenceStore;
import org.orrery.storage.api.Snapshot;
import org.orrery.storage.api.TableAccess;
import org.orrery.storage.api.Transaction;
import org.orrery.storage.api.Transaction.Isolation;
import org.orrery.storage.api.schema.TableSchema;

/**
 * A session that does everything a session can do to tables of its own, and remembers what it was
 * promised.
 */
final class Writer {

  private static final int CHUNKS = 5;
  private static final int ROWS_MAX = 500;
  private static final SequenceStore.Range RANGE =
      new SequenceStore.Range(1, 3, 1, Long.MAX_VALUE, false);

  /**
   * What was promised.
   *
   * @param promised what the tables hold
   * @param possible what they may hold instead, when a commit was not answered
   * @param sequenceFloor a new value of the sequence is greater
   * @param longWrite what a transaction has written that is or may be prepared
   */
  record Promise(
      Contents promised, Contents possible, long sequenceFloor, @Nullable LongWrite longWrite) {}

  private final String prefix;
  private final long sequenceId;
  private final SplittableRandom random;
  private Contents promised;
  private Contents possible;
  private long sequenceFloor;
  private int nextName;
  private @Nullable LongRead longRead;
  private @Nullable LongWrite longWrite;

  /** The transaction of {@link #longWrite}, until it is prepared. */
  private @Nullable Transaction open;

  /** Whether that transaction is the one that writes now. */
  private boolean isLongTurn;

  /**
   * The writer of this number.
   *
   * @param promise what it starts from
   */
  Writer(int number, long seed, Promise promise) {
    this.prefix = "w" + number + "-";
    this.sequenceId = 900L + number;
    this.random = new SplittableRandom(seed * 31 + number);
    this.promised = promise.promised();
    this.possible = promise.possible();
    this.sequenceFloor = promise.sequenceFloor();
    this.longWrite = promise.longWrite();
    this.nextName = (int) Math.floorMod(seed, 1_000_000L) * 1000;
  }

  static Promise nothing() {
    var empty = new Contents();
    return new Promise(empty, empty, 0, null);
  }

  Promise promise() {
    return new Promise(promised, possible, sequenceFloor, longWrite);
  }

  // ---------------------------------------------------------------- doing

  /** Does something. */
  void play(LocalNode node, Catalog catalog) {
    TableAccess tables = node.tables();
    if (promised.tables().size() < 2) {
      create(tables, promised.tables().isEmpty() ? Contents.KEYED : "loose", true);
      return;
    }
    String name = anyTable();
    int choice = random.nextInt(29);
    if (choice >= 11 && choice <= 15 && longWrite != null && longWrite.table().equals(name)) {
      // A definition would wait for the table's lock.
      choice = 0;
    }
    switch (choice) {
      case 0, 1 -> insertFew(tables, name);
      case 2, 3, 4 -> transact(node, name, true);
      case 5 -> transact(node, name, false);
      case 6, 7 -> copyIn(tables, name);
      case 8, 9 -> upsert(tables);
      case 10 -> create(tables, "extra", random.nextInt(3) > 0);
      case 11 -> dropTable(tables, catalog, name);
      case 12 -> rename(tables, catalog, name);
      case 13 -> truncate(tables, catalog, name);
      case 14 -> dropChunk(tables, name);
      case 15 -> reorder(tables, catalog, name);
      case 16 -> verify(tables, catalog, prefix);
      case 17 -> node.sealAll();
      case 18 -> compact(tables, name);
      case 19 -> rebuildIndexes(tables, name);
      case 20, 21 -> readLong(tables);
      case 22, 23, 24, 25 -> writeLong(tables, name);
      default -> sequence(tables.sequences());
    }
  }

  private String anyTable() {
    List<String> names = List.copyOf(promised.tables().keySet());
    return names.get(random.nextInt(names.size()));
  }

  private static TableSchema schema(Contents contents, String name) {
    return Contents.schema(name, contents.table(name));
  }

  private void commit(Transaction transaction, Contents after) {
    commit(() -> transaction.commit(), after);
  }

  private void commit(Runnable commit, Contents after) {
    possible = after;
    try {
      commit.run();
    } catch (OrreryException e) {
      if (e.state() != SqlState.TRANSACTION_RESOLUTION_UNKNOWN) {
        possible = promised;
      }
      throw e;
    }
    promised = after;
  }

  /** Commits without waiting for the disk; a power cut may undo it until something later waited. */
  private void commitSoon(TableAccess tables, Transaction transaction, Contents after) {
    possible = after;
    try {
      transaction.commit(false);
    } catch (OrreryException e) {
      if (e.state() != SqlState.TRANSACTION_RESOLUTION_UNKNOWN) {
        possible = promised;
      }
      throw e;
    }
    try {
      tables.sequences().set(sequenceId, new SequenceStore.State(sequenceFloor, true));
    } catch (OrreryException e) {
      if (e.state() != SqlState.DISK_FULL) {
        // A writer that went on would forget that the commit may or may not be on the disk.
        throw OwnerErrors.outcomeUnknown(e);
      }
      promised = after;
      throw e;
    }
    promised = after;
  }

  private void transaction(TableAccess tables, Consumer<Transaction> work) {
    try (Transaction transaction = tables.begin(Isolation.READ_COMMITTED)) {
      work.accept(transaction);
    }
  }

  private long freeTime(Table table, int chunks) {
    long time = random.nextInt(chunks) * 1000L + random.nextInt(1000);
    while (table.rows().containsKey(time) || !mayWrite(time)) {
      time++;
    }
    return time;
  }

  private boolean mayWrite(long time) {
    return isLongTurn ? LongWrite.owns(time) : longWrite == null || !LongWrite.owns(time);
  }

  private double value() {
    return random.nextInt(1_000_000) / 4.0;
  }

  /** One entry with everything. */
  private void insertFew(TableAccess tables, String name) {
    Contents after = promised.copy();
    transaction(
        tables,
        transaction -> {
          insert(transaction, after, name, 1 + random.nextInt(3), 1);
          if (random.nextBoolean()) {
            commit(transaction, after);
          } else {
            commitSoon(tables, transaction, after);
          }
        });
  }

  private void insert(Transaction transaction, Contents after, String name, int count, int chunks) {
    Table table = after.table(name);
    List<TestTables.Row> rows = new ArrayList<>();
    for (int i = 0; i < count; i++) {
      long time = freeTime(table, chunks);
      double value = value();
      table.rows().put(time, value);
      rows.add(row(time, "t", value));
    }
    transaction.append(schema(after, name), TestTables.batch(rows));
  }

  /** Large batches over several chunks, and rows deleted to make room for them. */
  private void copyIn(TableAccess tables, String name) {
    Contents after = promised.copy();
    transaction(
        tables,
        transaction -> {
          int tooMany = after.table(name).rows().size() - ROWS_MAX;
          if (tooMany > 0) {
            change(tables, transaction, after, name, tooMany + 100, false);
          }
          for (int batch = 0; batch < 3; batch++) {
            insert(transaction, after, name, random.nextInt(20, 150), CHUNKS);
          }
          transaction.flush();
          commit(transaction, after);
        });
  }

  /** Rows in several chunks, updates, deletes, a part undone. */
  private void transact(LocalNode node, String name, boolean isCommitted) {
    TableAccess tables = node.tables();
    Contents after = promised.copy();
    transaction(
        tables,
        transaction -> {
          insert(transaction, after, name, random.nextInt(1, 40), CHUNKS);
          transaction.flush();
          sealSome(node);
          change(tables, transaction, after, name, 3, true);
          if (random.nextBoolean()) {
            int savepoint = transaction.savepoint();
            Contents undone = after.copy();
            insert(transaction, undone, name, 10, CHUNKS);
            transaction.flush();
            sealSome(node);
            change(tables, transaction, undone, name, 2, random.nextBoolean());
            transaction.rollbackTo(savepoint);
            insert(transaction, after, anyTable(), 5, CHUNKS);
          }
          change(tables, transaction, after, name, 2, false);
          if (isCommitted && random.nextInt(3) == 0) {
            commitSoon(tables, transaction, after);
          } else if (isCommitted) {
            commit(transaction, after);
          } else {
            transaction.rollback();
          }
        });
  }

  /** Now and then all rows go to segments, those of open transactions too. */
  private void sealSome(LocalNode node) {
    if (random.nextInt(3) == 0) {
      node.sealAll();
    }
  }

  /** Updates or deletes rows. */
  private void change(
      TableAccess tables,
      Transaction transaction,
      Contents after,
      String name,
      int count,
      boolean isUpdate) {
    Table table = after.table(name);
    TableSchema schema = schema(after, name);
    Snapshot snapshot = transaction.snapshot();
    Map<Long, Name> names = new HashMap<>();
    TestTables.forEach(tables, schema, snapshot, (each, found) -> names.put(found.time(), each));
    assertThat(names.keySet()).isEqualTo(table.rows().keySet());
    List<TestTables.Row> successors = new ArrayList<>();
    for (int i = 0; i < count; i++) {
      Entry<Long, Double> victim = table.rows().ceilingEntry(random.nextLong(CHUNKS * 1000L));
      Name at = victim == null ? null : names.get(victim.getKey());
      if (victim == null || at == null || !mayWrite(victim.getKey())) {
        continue;
      }
      names.remove(victim.getKey());
      if (isUpdate) {
        double value = value();
        table.rows().put(victim.getKey(), value);
        replace(transaction, schema, snapshot, at, row(victim.getKey(), "t", value), successors);
      } else {
        delete(transaction, schema, snapshot, at);
        table.rows().remove(victim.getKey());
      }
    }
    if (!successors.isEmpty()) {
      transaction.append(schema, TestTables.batch(successors));
      transaction.flush();
    }
  }

  /** Replaces a row of an even time in one step; the successor of another is left for later. */
  private static void replace(
      Transaction transaction,
      TableSchema schema,
      Snapshot snapshot,
      Name name,
      TestTables.Row successor,
      List<TestTables.Row> later) {
    if (successor.time() % 2 == 0) {
      var row = TestTables.batch(successor);
      assertThat(transaction.replaceRow(schema, snapshot, name.chunkId(), name.rowId(), row))
          .isTrue();
    } else {
      delete(transaction, schema, snapshot, name);
      later.add(successor);
    }
  }

  private static void delete(
      Transaction transaction, TableSchema schema, Snapshot snapshot, Name name) {
    long[] rowIds = {name.rowId()};
    assertThat(transaction.delete(schema, snapshot, name.chunkId(), rowIds, 1)).isEqualTo(1);
  }

  /** INSERT … ON CONFLICT DO UPDATE. */
  private void upsert(TableAccess tables) {
    String name = prefix + Contents.KEYED;
    Contents after = promised.copy();
    if (!after.tables().containsKey(name)) {
      return;
    }
    Table table = after.table(name);
    TableSchema schema = schema(after, name);
    var wanted = new TreeMap<Long, Double>();
    for (int i = 0; i < 10; i++) {
      Long known = table.rows().ceilingKey(random.nextLong(CHUNKS * 1000L));
      boolean isNew = known == null || !mayWrite(known) || random.nextBoolean();
      wanted.put(isNew ? freeTime(table, CHUNKS) : known, value());
    }
    List<TestTables.Row> rows = new ArrayList<>();
    wanted.forEach((time, value) -> rows.add(row(time, "t", value)));
    transaction(
        tables,
        transaction -> {
          Snapshot snapshot = transaction.snapshot();
          KeyConflicts met =
              transaction.insert(
                  schema, TestTables.batch(rows), schema.uniqueKeys(), RowLock.UPDATE);
          List<TestTables.Row> successors = new ArrayList<>();
          for (int i = 0; i < rows.size(); i++) {
            assertThat(met.isConflict(i)).isEqualTo(table.rows().containsKey(rows.get(i).time()));
            if (met.isConflict(i)) {
              var at = new Name(met.chunkId(i), met.rowId(i));
              replace(transaction, schema, snapshot, at, rows.get(i), successors);
            }
          }
          if (!successors.isEmpty()) {
            transaction.append(schema, TestTables.batch(successors));
          }
          table.rows().putAll(wanted);
          commit(transaction, after);
        });
  }

  /** Opens a snapshot, or reads by the one that is open and perhaps closes it. */
  private void readLong(TableAccess tables) {
    if (longRead == null) {
      longRead = new LongRead(tables, promised);
      return;
    }
    longRead.verify(tables, promised);
    if (random.nextBoolean()) {
      longRead.close();
      longRead = null;
    }
  }

  /** Takes the next step of a transaction that stays open between the others. */
  private void writeLong(TableAccess tables, String name) {
    if (longWrite != null && open == null) {
      endPrepared(tables, longWrite);
      return;
    }
    Transaction transaction = open == null ? tables.begin(Isolation.READ_COMMITTED) : open;
    LongWrite before = longWrite == null ? LongWrite.of(name, promised) : longWrite;
    Contents after = before.after(promised);
    open = null;
    isLongTurn = true;
    try {
      change(tables, transaction, after, before.table(), 9, random.nextBoolean());
      insert(transaction, after, before.table(), random.nextInt(1, 120), CHUNKS);
      transaction.flush();
      longWrite = LongWrite.of(before.table(), after);
      switch (random.nextInt(8)) {
        case 0 -> commit(transaction, after);
        case 1 -> transaction.rollback();
        case 2, 3, 4 -> {
          transaction.prepare(new PreparedTransaction(prefix, transaction.number(), 0, 0, 0), 9);
          longWrite = longWrite.asPrepared(true);
        }
        default -> open = transaction;
      }
    } finally {
      isLongTurn = false;
      if (open == null) {
        transaction.close();
      }
    }
  }

  private void endPrepared(TableAccess tables, LongWrite write) {
    PreparedTransaction label = findPrepared(tables, prefix);
    if (label == null) {
      return;
    }
    longWrite = write.asPrepared(false);
    boolean isCommitted = random.nextInt(4) > 0;
    commit(
        () -> tables.prepared().end(label, isCommitted),
        isCommitted ? write.after(promised) : promised);
    longWrite = null;
  }

  /** The writer's prepared transaction. Without one, a long write that is not open has ended. */
  private @Nullable PreparedTransaction findPrepared(TableAccess tables, String run) {
    PreparedTransaction label = tables.prepared().find(prefix);
    if (label != null) {
      assertThat(longWrite).as("%s: what is prepared", run).isNotNull();
    } else if (longWrite != null && open == null) {
      assertThat(longWrite.isPrepared()).as("%s: a prepared transaction is lost", run).isFalse();
      longWrite = null;
    }
    return label;
  }

  /** Ends what it has open on a node that stops. */
  void leave() {
    try (var _ = longRead;
        var _ = open) {
      longRead = null;
      open = null;
    }
  }

  private void create(TableAccess tables, String kind, boolean isCommitted) {
    if (promised.tables().size() > 6) {
      return;
    }
    Contents after = promised.copy();
    String name = prefix + kind + (kind.equals("extra") ? nextName++ : "");
    long oid = tables.catalog().allocateOids(1);
    var table = new Table((int) oid, oid, 1, new TreeMap<>());
    after.tables().put(name, table);
    CatalogObject object = Contents.object(name, table);
    transaction(
        tables,
        transaction -> {
          transaction.change(
              new CatalogEdit(
                  List.of(object),
                  List.of(),
                  Map.of(object.key(), 0L),
                  List.of(oid),
                  List.of(),
                  List.of()));
          insert(transaction, after, name, random.nextInt(1, 300), CHUNKS);
          if (isCommitted) {
            commit(transaction, after);
          } else {
            transaction.flush();
            transaction.rollback();
          }
        });
  }

  private void dropTable(TableAccess tables, Catalog catalog, String name) {
    if (!name.contains("extra")) {
      return;
    }
    Contents after = promised.copy();
    Table table = after.table(name);
    CatalogObject.Key key = Contents.key(table);
    after.tables().remove(name);
    transaction(
        tables,
        transaction -> {
          insert(transaction, promised.copy(), name, 3, CHUNKS);
          transaction.change(
              new CatalogEdit(
                  List.of(),
                  List.of(key),
                  Map.of(key, catalog.version(table.oid())),
                  List.of(),
                  List.of(table.storageId()),
                  List.of()));
          commit(transaction, after);
        });
  }

  private void rename(TableAccess tables, Catalog catalog, String name) {
    if (name.contains("extra")) {
      Contents after = promised.copy();
      Table table = after.table(name);
      String newName = prefix + "extra" + nextName++;
      after.tables().remove(name);
      after.tables().put(newName, table);
      transaction(
          tables,
          transaction -> {
            transaction.change(replace(catalog, newName, table, List.of()));
            insert(transaction, after, newName, 2, CHUNKS);
            commit(transaction, after);
          });
    }
  }

  private static CatalogEdit replace(
      Catalog catalog, String name, Table table, List<Long> dropped) {
    CatalogObject object = Contents.object(name, table);
    return new CatalogEdit(
        List.of(object),
        List.of(),
        Map.of(object.key(), catalog.version(table.oid())),
        dropped.isEmpty() ? List.of() : List.of(table.storageId()),
        dropped,
        List.of());
  }

  /** Other storage in the old one's place, with new rows in it. */
  private void truncate(TableAccess tables, Catalog catalog, String name) {
    Contents after = promised.copy();
    Table before = after.table(name);
    long storageId = tables.catalog().allocateOids(1);
    var table = new Table(before.oid(), storageId, before.version(), new TreeMap<>());
    after.tables().put(name, table);
    boolean isCommitted = random.nextInt(3) > 0;
    transaction(
        tables,
        transaction -> {
          transaction.change(replace(catalog, name, table, List.of(before.storageId())));
          insert(transaction, after, name, random.nextInt(1, 30), CHUNKS);
          if (isCommitted) {
            commit(transaction, after);
          } else {
            transaction.rollback();
          }
        });
  }

  /** Another order of the rows, which those in files have from the next merge on. */
  private void reorder(TableAccess tables, Catalog catalog, String name) {
    Contents after = promised.copy();
    Table before = after.table(name);
    var table = new Table(before.oid(), before.storageId(), before.version() + 1, before.rows());
    after.tables().put(name, table);
    transaction(
        tables,
        transaction -> {
          transaction.change(replace(catalog, name, table, List.of()));
          insert(transaction, after, name, random.nextInt(1, 30), CHUNKS);
          commit(transaction, after);
        });
  }

  /** What compress_chunk does. */
  private void compact(TableAccess tables, String name) {
    TableSchema schema = schema(promised, name);
    transaction(
        tables,
        transaction -> {
          for (ChunkInfo chunk : tables.chunks(schema.storageId(), transaction.snapshot())) {
            tables.compact(schema, chunk.chunkId(), MergeScope.ALL, () -> {});
          }
        });
  }

  private void rebuildIndexes(TableAccess tables, String name) {
    TableSchema schema = schema(promised, name);
    tables.renewIndexes(schema, () -> {}, _ -> {});
    schema.indexes().forEach(columns -> tables.dropIndex(schema.storageId(), columns));
    tables.buildIndexes(schema, () -> {}, _ -> {});
  }

  private void dropChunk(TableAccess tables, String name) {
    Contents after = promised.copy();
    TableSchema schema = schema(after, name);
    transaction(
        tables,
        transaction -> {
          List<ChunkInfo> chunks = tables.chunks(schema.storageId(), transaction.snapshot());
          if (chunks.isEmpty()) {
            return;
          }
          ChunkInfo chunk = chunks.get(random.nextInt(chunks.size()));
          after.table(name).rows().subMap(chunk.rangeStart(), chunk.rangeEnd()).clear();
          transaction.change(
              new CatalogEdit(
                  List.of(), List.of(), Map.of(), List.of(), List.of(), List.of(chunk.chunkId())));
          commit(transaction, after);
        });
  }

  private void sequence(SequenceStore sequences) {
    if (random.nextInt(5) == 0) {
      long to = random.nextInt(1000);
      sequenceFloor = Math.min(sequenceFloor, to);
      sequences.set(sequenceId, new SequenceStore.State(to, true));
      sequenceFloor = to;
    } else {
      OptionalLong next = sequences.next(sequenceId, RANGE);
      assertThat(next).isPresent();
      assertThat(next.getAsLong()).isGreaterThan(sequenceFloor);
      sequenceFloor = next.getAsLong();
    }
  }

  // ---------------------------------------------------------------- checking

  /** Compares a node with what was promised; what is found counts as promised from then on. */
  void verify(TableAccess tables, Catalog catalog, String run) {
    Contents found = Contents.read(tables, catalog, prefix, run);
    if (!found.equals(promised) && !found.equals(possible)) {
      throw new AssertionError(
          run
              + ": found / promised\n"
              + found.difference(promised)
              + (possible.equals(promised)
                  ? ""
                  : "found / possible\n" + found.difference(possible)));
    }
    promised = found;
    possible = found;
    var _ = findPrepared(tables, run);
  }

  /** Writes a little of everything. */
  void goOn(LocalNode node, Catalog catalog) {
    TableAccess tables = node.tables();
    play(node, catalog);
    leave();
    if (longWrite != null) {
      endPrepared(tables, longWrite);
    }
    if (promised.tables().size() >= 2) {
      transact(node, anyTable(), true);
      upsert(tables);
    }
    sequence(tables.sequences());
  }
}
