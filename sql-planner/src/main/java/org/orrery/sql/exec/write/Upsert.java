package org.orrery.sql.exec.write;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.data.Batch;
import org.orrery.data.BytesVector;
import org.orrery.data.LongVector;
import org.orrery.data.Vector;
import org.orrery.sql.exec.ExecutionContext;
import org.orrery.sql.exec.KeyListener;
import org.orrery.sql.exec.eval.ColumnEvaluators;
import org.orrery.sql.exec.eval.Evaluator;
import org.orrery.sql.exec.eval.ExpressionCompiler;
import org.orrery.sql.exec.plan.Expr;
import org.orrery.sql.exec.plan.Exprs;
import org.orrery.sql.exec.plan.Modify;
import org.orrery.sql.exec.plan.Modify.Kind;
import org.orrery.sql.exec.plan.TableTarget;
import org.orrery.sql.exec.plan.TableTarget.Check.Rows;
import org.orrery.sql.exec.plan.WatchedKey;
import org.orrery.sql.exec.rows.QueryMemory;
import org.orrery.sql.exec.rows.RowStore;
import org.orrery.sql.exec.rows.VectorCopy;
import org.orrery.storage.api.KeyConflicts;
import org.orrery.storage.api.RowLock;
import org.orrery.storage.api.Transaction;
import org.orrery.storage.api.schema.TableSchema;
import org.orrery.storage.api.schema.UniqueKey;

/**
 * The storage step of INSERT … ON CONFLICT. Rows go to their owners in parts in which no key comes
 * twice, so that the fate of a row is known when a later row has its key. An owner appends the rows
 * whose keys are free and returns the ids of the rows that block the others. DO UPDATE replaces
 * those rows, many at once, because it holds their locks. Where the order of rows does not show,
 * they wait until there are many and are then sorted as storage has them.
 */
final class Upsert implements AutoCloseable {

  /** Rows that DO UPDATE changes before it writes them. */
  private static final int PENDING_ROWS_MAX = 65_536;

  /** Rows that are put into storage's order before they are inserted. */
  private static final int WAITING_ROWS_MAX = 65_536;

  /** A batch with so many bytes of strings is worth a request of its own. */
  private static final int WIDE_BATCH_BYTES_MIN = 1 << 20;

  /** Keys are forgotten once they take more. */
  private static final int KEY_BYTES_MAX = 4 << 20;

  /** The same when memory is short, as it may be with many partitions. */
  private static final int TIGHT_KEY_BYTES_MAX = 64 << 10;

  /** The outcome for a row of the input. */
  private enum Fate {
    /** Sent to its owner with this part. */
    PROPOSED,
    /** Left out: DO NOTHING, and the command has met the key before. */
    SKIPPED,
    /** Comes with the next part. */
    POSTPONED
  }

  private final Write write;
  private final TableWriter table;
  private final TableTarget target;
  private final int width;
  private final Modify.OnConflict conflict;
  private final ExecutionContext context;
  private final QueryMemory.Share memory;
  private final List<CommandKeys> keys = new ArrayList<>();
  private final ColumnEvaluators assignments;

  /** The rows of subqueries that several columns are assigned from; null for none. */
  private final @Nullable ColumnEvaluators shared;

  private final @Nullable Evaluator where;

  /** Whether DO UPDATE leaves all unique keys as they are, so that its writes can wait. */
  private final boolean keepsKeys;

  /** Whether DO UPDATE may free a value of a key that is no arbiter, for a later row to take. */
  private final boolean freesKeys;

  /** Whether there is a single row, which has no order and meets no key of its own statement. */
  private final boolean isAlone;

  /** The columns of blocking rows that DO UPDATE reads. */
  private final int[] formerColumns;

  /** Those of them that WHERE reads. */
  private final int[] testedColumns;

  /** The order in which rows are inserted; null for their own. */
  private final @Nullable StorageOrder order;

  /** The latest row, see {@link StorageOrder#lastIfInOrder}; null once rows have had to wait. */
  private Vector @Nullable [] lastInOrder = {};

  private RowStore waiting;
  private RowStore successors;
  private int parts;

  /** The columns of the present batch as it was given; see {@link Modify#FURTHER_AT}. */
  private Vector[] given = {};

  /** Whether the command has written rows whose keys are no longer among {@link #keys}. */
  private boolean hasForgotten;

  Upsert(Write write, TableWriter table, TableTarget target, Modify.OnConflict conflict) {
    this.write = write;
    this.table = table;
    this.target = target;
    this.width = target.columnTypes().size();
    this.conflict = conflict;
    this.context = write.context();
    this.memory = context.memory().share("ON CONFLICT");
    List<Expr> values = conflict.assignments();
    int assigned = Math.min(width, values.size());
    this.assignments = new ColumnEvaluators(values.subList(0, assigned), write.compiler());
    this.shared =
        assigned == values.size()
            ? null
            : new ColumnEvaluators(values.subList(width, values.size()), write.compiler());
    for (int i = 0; i < assigned; i++) {
      if (values.get(i) instanceof Expr.Call call && Exprs.isConstant(call, true)) {
        // A value that does not fit its column is an error whether or not a row is in the way.
        Object _ = ExpressionCompiler.evaluateOnce(assignments.get(i));
      }
    }
    this.where = conflict.where() == null ? null : write.compiler().compile(conflict.where());
    this.keepsKeys = !table.hasBefore(Kind.UPDATE) && keepsKeys();
    this.freesKeys =
        !keepsKeys
            && isUpdate()
            && target.schema().uniqueKeys().size() > conflict.arbiters().size();
    Expr condition = conflict.where();
    List<Expr> conditions = condition == null ? List.of() : List.of(condition);
    this.testedColumns = formerColumns(conditions);
    this.formerColumns =
        formerColumns(
            condition == null
                ? values
                : Stream.concat(values.stream(), conditions.stream()).toList());
    // With one key, a row does not depend on earlier rows that have another value in it.
    boolean isFree =
        !write.showsOrder() && conflict.arbiters().size() == 1 && conflict.exclusions().isEmpty();
    this.isAlone = write.plan().traits().listsOneRow();
    this.order = isFree && !isAlone ? sorting() : null;
    this.waiting = new RowStore(target.storedTypes());
    this.successors = new RowStore(target.storedTypes());
    for (UniqueKey arbiter : isAlone ? List.<UniqueKey>of() : conflict.arbiters()) {
      int[] columns =
          arbiter.columnIds().stream().mapToInt(id -> target.schema().indexOf(id)).toArray();
      keys.add(new CommandKeys(columns, target.storedTypes(), arbiter.hasEqualNulls()));
    }
  }

  /**
   * A row that frees a value stays before one that takes it. In a hypertable both have one time.
   */
  private @Nullable StorageOrder sorting() {
    TableSchema.Partitioning partitioning = target.schema().partitioning();
    return !freesKeys || (partitioning != null && keeps(partitioning.timeColumnId()))
        ? new StorageOrder(target.schema(), freesKeys)
        : null;
  }

  private int[] formerColumns(List<Expr> readers) {
    var isRead = new BitSet();
    Consumer<Expr> note =
        node -> {
          if (node instanceof Expr.Input input) {
            isRead.set(input.index());
          }
        };
    readers.forEach(each -> Exprs.visit(each, note));
    var columns = new int[width];
    int count = 0;
    for (int column = 0; column < width; column++) {
      int named = table.layout().namedColumn(column);
      if (named >= 0 && isRead.get(named)) {
        columns[count++] = column;
      }
    }
    return Arrays.copyOf(columns, count);
  }

  private boolean keepsKeys() {
    for (UniqueKey key : target.schema().uniqueKeys()) {
      for (int columnId : key.columnIds()) {
        if (isUpdate() && !keeps(columnId)) {
          return false;
        }
      }
    }
    return true;
  }

  private boolean keeps(int columnId) {
    int column = target.schema().indexOf(columnId);
    return !target.isComputed(column)
        && conflict.keeps(columnId, table.layout().namedColumn(column), width);
  }

  private boolean isUpdate() {
    return !conflict.assignments().isEmpty();
  }

  /**
   * Writes rows that have passed their checks, as storage takes them, or keeps them for later.
   *
   * @param columns of the same rows in the statement's input
   */
  void insert(Batch rows, Vector[] columns) {
    given = columns;
    if (!conflict.exclusions().isEmpty()) {
      for (int i = 0; i < rows.size(); i++) {
        Batch row = BatchViews.range(rows, i, i + 1);
        if (isExcluded(row)) {
          continue;
        }
        if (conflict.arbiters().isEmpty()) {
          context.transaction().append(target.schema(), row);
          table.inserted(row, table.namesOf(row), Kind.INSERT);
        } else {
          insertNow(row);
        }
      }
    } else if (order == null || areInOrder(rows, order)) {
      insertNow(rows);
    } else if (areTooWideToWait(rows)) {
      // The first row of a key decides.
      insertWaiting(order);
      insertNow(rows);
    } else {
      waiting.append(rows);
      account();
      if (waiting.rowCount() >= WAITING_ROWS_MAX || memory.isTight()) {
        insertWaiting(order);
      }
    }
  }

  /** Whether all rows so far have come in full batches and in storage's order, as a copy's do. */
  private boolean areInOrder(Batch rows, StorageOrder by) {
    lastInOrder =
        lastInOrder == null || rows.size() < Batch.ROWS_MAX / 2
            ? null
            : by.lastIfInOrder(lastInOrder, rows, isUpdate());
    return lastInOrder != null;
  }

  /**
   * Whether copying rows costs more than their order saves. DO NOTHING reads only stored keys, but
   * in a hypertable the order also gathers the rows of a chunk.
   */
  private boolean areTooWideToWait(Batch rows) {
    if (isUpdate() || target.schema().partitioning() != null) {
      return false;
    }
    long bytes = 0;
    for (Vector column : rows.columns()) {
      if (column instanceof BytesVector strings) {
        for (int i = 0; i < rows.size(); i++) {
          int row = rows.position(i);
          bytes += strings.isNull(row) ? 0 : strings.lengths()[row];
        }
      }
    }
    return bytes >= WIDE_BATCH_BYTES_MIN;
  }

  /** Whether a stored row is in the way of a row by an exclusion constraint. */
  private boolean isExcluded(Batch row) {
    for (WatchedKey key : target.watched()) {
      if (conflict.exclusions().contains(key.constraintOid())) {
        var values = new RowStore(key.columns().stream().map(target.columnTypes()::get).toList());
        int _ =
            values.appendRow(
                key.columns().stream().map(row::column).toArray(Vector[]::new), row.position(0));
        if (context.session(KeyListener.class).isExcluded(key.constraintOid(), values)) {
          return true;
        }
      }
    }
    return false;
  }

  private void insertWaiting(StorageOrder by) {
    RowStore rows = waiting;
    waiting = new RowStore(target.storedTypes());
    if (rows.rowCount() > Batch.ROWS_MAX) {
      by.forEach(rows, repeated(rows), this::insertNow);
    } else if (rows.rowCount() > 0) {
      // Owners look for the keys of a batch together anyway.
      insertNow(new Batch(rows.pageOf(0), rows.rowCount()));
    }
  }

  /** The rows whose key an earlier one has. The first row of a key decides, so they stay behind. */
  private BitSet repeated(RowStore rows) {
    CommandKeys key = keys.getFirst();
    var repeated = new BitSet();
    int row = 0;
    parts++;
    RowStore.Reader reader = rows.reader();
    for (Batch batch = reader.next(); batch != null; batch = reader.next()) {
      for (int number : key.number(batch)) {
        repeated.set(row++, !key.isNewIn(parts, number));
      }
    }
    return repeated;
  }

  /** Writes what is left. The statement ends with it. */
  void finish() {
    if (order != null) {
      insertWaiting(order);
    }
    writePending();
  }

  private void account() {
    memory.set(waiting.retainedBytes() + successors.retainedBytes() + keyBytes());
  }

  private long keyBytes() {
    long bytes = 0;
    for (CommandKeys each : keys) {
      bytes += each.retainedBytes();
    }
    return bytes;
  }

  /**
   * Keeps the keys few. They are not needed once all of their rows are written: an owner finds
   * these rows in the way, and the statement's savepoint tells them from older ones. It does not
   * tell them from the rows of its triggers, functions and WITH, so with those keys stay as long as
   * there is room.
   */
  private void forgetKeys() {
    long bytes = keyBytes();
    if (memory.isTight()
        ? bytes > TIGHT_KEY_BYTES_MAX
        : bytes > KEY_BYTES_MAX && write.isOnlyWriter()) {
      writePending();
      keys.forEach(CommandKeys::clear);
      hasForgotten = true;
    }
  }

  private void insertNow(Batch rows) {
    context.checkCancelled();
    if (isUpdate() && !isAlone) {
      int _ = write.savepoint();
    }
    forgetKeys();
    List<int[]> numbers = new ArrayList<>(keys.size());
    for (CommandKeys each : keys) {
      numbers.add(each.number(rows));
    }
    account();
    // Few rows go one by one when an update may give a row the key of a later one.
    int countMax = keepsKeys || rows.size() > Write.FEW_ROWS ? rows.size() : 1;
    int next = 0;
    while (next < rows.size()) {
      parts++;
      int[] part = new int[Math.min(countMax, rows.size() - next)];
      int[] positions = new int[part.length];
      int count = 0;
      for (; next < rows.size() && count < countMax; next++) {
        Fate fate = fate(numbers, next);
        if (fate == Fate.POSTPONED) {
          break;
        }
        if (fate == Fate.PROPOSED) {
          part[count] = next;
          positions[count++] = rows.position(next);
        }
      }
      if (count == 0) {
        continue;
      }
      Batch proposed = rows.at(positions, count);
      KeyConflicts found = freesKeys && count > 1 ? tryToPropose(proposed) : propose(proposed);
      if (found == null) {
        next = part[0];
        countMax = 1;
      } else {
        settle(proposed, found, part, numbers);
      }
    }
  }

  private Fate fate(List<int[]> numbers, int row) {
    for (int i = 0; i < keys.size(); i++) {
      if (keys.get(i).isWritten(numbers.get(i)[row])) {
        if (isUpdate()) {
          throw secondTime();
        }
        return Fate.SKIPPED;
      }
    }
    boolean isNew = true;
    for (int i = 0; i < keys.size(); i++) {
      isNew &= keys.get(i).isNewIn(parts, numbers.get(i)[row]);
    }
    if (isNew) {
      return Fate.PROPOSED;
    }
    // With one key, the earlier row has the key now, or has met another row that has it.
    return !isUpdate() && keys.size() == 1 ? Fate.SKIPPED : Fate.POSTPONED;
  }

  private static OrreryException secondTime() {
    return OrreryException.of(
            SqlState.CARDINALITY_VIOLATION,
            "ON CONFLICT DO UPDATE command cannot affect row a second time")
        .withHint(
            "Ensure that no rows proposed for insertion within the same command have duplicate"
                + " constrained values.");
  }

  private KeyConflicts propose(Batch rows) {
    RowLock lock = !isUpdate() ? null : target.keepsKeys() ? RowLock.NO_KEY_UPDATE : RowLock.UPDATE;
    return context.transaction().insert(target.schema(), rows, conflict.arbiters(), lock);
  }

  /**
   * Null, with nothing written, if a new row has a unique value that is taken. The update for an
   * earlier row may free it, so the rows must go one by one.
   */
  private @Nullable KeyConflicts tryToPropose(Batch rows) {
    Transaction transaction = context.transaction();
    int savepoint = transaction.savepoint();
    try {
      KeyConflicts found = propose(rows);
      transaction.flush();
      return found;
    } catch (OrreryException e) {
      if (e.state() != SqlState.UNIQUE_VIOLATION) {
        throw e;
      }
      transaction.rollbackTo(savepoint);
      return null;
    } finally {
      transaction.release(savepoint);
    }
  }

  /**
   * Reports the rows that were appended and updates those in the way of the others.
   *
   * @param part the rows' indexes in the input, by which {@code numbers} go
   */
  private void settle(Batch rows, KeyConflicts found, int[] part, List<int[]> numbers) {
    if (hasForgotten && isUpdate()) {
      refuseOwn(found, rows.size());
    }
    // Behind the table's columns come the ids of the blocking rows, as in the input of UPDATE.
    var chunks = new LongVector(rows.rowCount());
    var ids = new LongVector(rows.rowCount());
    for (int i = 0; i < rows.size(); i++) {
      ids.setLong(rows.position(i), found.rowId(i));
      chunks.setLong(rows.position(i), found.chunkId(i));
      for (int key = 0; !found.isConflict(i) && key < keys.size(); key++) {
        keys.get(key).setWritten(numbers.get(key)[part[i]]);
      }
    }
    NewRowIds names = table.namesOf(BatchViews.where(rows, position -> ids.getLong(position) < 0));
    Vector[] columns = Arrays.copyOf(given, Math.max(given.length, width + 2));
    System.arraycopy(rows.columns(), 0, columns, 0, width);
    columns[width + Modify.CHUNK_AT] = chunks;
    columns[width + Modify.ROW_AT] = ids;
    BatchViews.split(
        BatchViews.withColumns(rows, columns),
        position -> ids.getLong(position) < 0 ? 0 : 1,
        write.showsOrder() && isUpdate(),
        (some, isBlocked) -> {
          if (isBlocked == 0) {
            table.inserted(some, names, Kind.INSERT);
          } else if (isUpdate()) {
            update(some);
          }
        });
  }

  private void refuseOwn(KeyConflicts found, int count) {
    for (int i = 0; i < count; i++) {
      if (found.isConflict(i)
          && context
              .transaction()
              .isAppendedSince(write.savepoint(), found.chunkId(i), found.rowId(i))) {
        throw secondTime();
      }
    }
  }

  /** Updates the rows that block proposed rows, where the condition holds. */
  private void update(Batch proposed) {
    Batch both = bothRowsToUpdate(proposed);
    if (both.size() == 0) {
      return;
    }
    Vector[] columns = new Vector[proposed.columns().length];
    System.arraycopy(both.columns(), 2 * width, columns, width, columns.length - width);
    table.requirePolicies(Rows.TO_UPDATE, BatchViews.withColumns(both, columns));
    System.arraycopy(assignments.evaluate(withShared(both)), 0, columns, 0, width);
    Batch assigned = BatchViews.withColumns(both, columns);
    Batch passed = table.beforeUpdate(table.layout().ofTable(assigned, context.transaction()));
    if (passed.size() == 0) {
      return;
    }
    Batch rows = table.generated(passed);
    Batch stored = table.checkedUpdate(rows);
    replace(rows, stored);
    keys.forEach(each -> each.setWritten(stored));
    table.updated(rows, stored);
  }

  /** Where the condition reads few of the columns, the others are read only for rows that pass. */
  private Batch bothRowsToUpdate(Batch proposed) {
    if (where == null) {
      return bothRows(proposed, formerColumns);
    }
    if (proposed.size() <= Write.FEW_ROWS || 4 * testedColumns.length > formerColumns.length) {
      return BatchViews.holding(bothRows(proposed, formerColumns), where);
    }
    Batch passed = BatchViews.holding(bothRows(proposed, testedColumns), where);
    int[] positions = new int[passed.size()];
    Arrays.setAll(positions, i -> proposed.position(passed.position(i)));
    return positions.length == 0
        ? passed
        : bothRows(proposed.at(positions, positions.length), formerColumns);
  }

  private Batch withShared(Batch both) {
    if (shared == null) {
      return both;
    }
    Vector[] rows = shared.evaluate(both);
    Vector[] columns = Arrays.copyOf(both.columns(), both.columns().length + rows.length);
    System.arraycopy(rows, 0, columns, both.columns().length, rows.length);
    return BatchViews.withColumns(both, columns);
  }

  private void replace(Batch rows, Batch stored) {
    if (isAlone && keepsKeys && target.keepsKeys()) {
      if (!table.replaceRow(rows, stored)) {
        throw Write.changedByTrigger(Kind.UPDATE);
      }
      return;
    }
    int pendingCount = table.name(rows, width, target.keepsKeys() && table.keepsKeys(rows, null));
    successors.append(stored);
    if (!keepsKeys
        || pendingCount >= PENDING_ROWS_MAX
        || memory.isTight()
        || write.isRowByRow()
        || table.needsNewRowIds()) {
      writePending();
    }
  }

  /**
   * The blocking rows, then the proposed rows, then the ids and the table of the blocking rows. SET
   * and WHERE read them by the columns of the table that the statement names.
   *
   * @param read the columns of the blocking rows that get values
   */
  private Batch bothRows(Batch rows, int[] read) {
    Batch former =
        table.layout().named(FormerRows.of(target, context.transaction(), rows, width, read));
    Batch proposed = table.layout().named(rows);
    int count = proposed.columns().length;
    Vector[] columns = Arrays.copyOf(former.columns(), width + Math.max(count, width + 3));
    var tables = new LongVector(proposed.size());
    for (int i = 0; i < proposed.size(); i++) {
      tables.setLong(i, Integer.toUnsignedLong(target.schema().tableOid()));
    }
    for (int i = 0; i < count; i++) {
      Vector values = proposed.column(i);
      if (proposed.size() < proposed.rowCount()) {
        values = Vector.allocate(values.kind(), proposed.size());
        VectorCopy.append(proposed, i, 0, proposed.size(), values, 0);
      }
      columns[width + i] = values;
    }
    columns[2 * width + Modify.TABLE_AT] = tables;
    return new Batch(columns, proposed.size());
  }

  /** Writes the rows that DO UPDATE has made. */
  private void writePending() {
    if (successors.rowCount() == 0) {
      return;
    }
    if (!table.deleteNamed()) {
      throw Write.changedByTrigger(Kind.UPDATE);
    }
    RowStore.Reader rows = successors.reader();
    for (Batch batch = rows.next(); batch != null; batch = rows.next()) {
      table.append(batch, keepsKeys);
    }
    successors = new RowStore(successors.types());
  }

  @Override
  public void close() {
    memory.close();
  }
}
