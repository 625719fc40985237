package org.orrery.sql.table;

import java.util.Arrays;
import java.util.List;
import java.util.function.UnaryOperator;
import org.orrery.base.error.Invariant;
import org.orrery.base.list.Each;
import org.orrery.data.Batch;
import org.orrery.data.Vector;
import org.orrery.data.type.SqlType;
import org.orrery.sql.catalog.ColumnEntry;
import org.orrery.sql.catalog.TableEntry;
import org.orrery.sql.exec.ExecutionContext;
import org.orrery.sql.exec.plan.PhysicalPlan;
import org.orrery.sql.exec.plan.TableTarget;
import org.orrery.sql.exec.rows.RowStore;
import org.orrery.sql.session.SessionAccess;
import org.orrery.storage.api.KeyConflicts;
import org.orrery.storage.api.RowChanges;
import org.orrery.storage.api.Transaction;
import org.orrery.storage.api.lock.LockMode;
import org.orrery.storage.api.schema.TableSchema;
import org.orrery.storage.api.schema.UniqueKey;

/**
 * Fills a plain table's new storage while others write to the former one. It copies the rows of one
 * snapshot, then repeats the {@link ConcurrentWrites}. One use, on the session's thread.
 */
final class ConcurrentCopy {
  private static final int WORK_TABLE = 0;

  /** The first writers after the commit index the rows in memory, at about a microsecond a key. */
  private static final int UNSEALED_ROWS_MAX = 1 << 16;

  private final SessionAccess session;
  private final TableEntry table;
  private final TableTarget target;

  /** Finds the copy of a row that has gone. */
  private final UniqueKey identity;

  private final UnaryOperator<PhysicalPlan> completed;
  private final ConcurrentWrites writes;
  private final List<Integer> numbers;

  /**
   * A copy that has not begun.
   *
   * @param writes of the table in its former storage
   * @param completed makes the rows to insert of rows with the table's columns
   */
  ConcurrentCopy(
      SessionAccess session,
      TableEntry table,
      ConcurrentWrites writes,
      TableTarget target,
      UniqueKey identity,
      UnaryOperator<PhysicalPlan> completed) {
    this.session = session;
    this.table = table;
    this.writes = writes;
    this.target = target;
    this.identity = identity;
    this.completed = completed;
    this.numbers = Each.mapped(table.columns(), ColumnEntry::number);
  }

  /** Copies the rows of the former storage. Only readers go on afterwards. */
  void run(RewrittenRows all) {
    long rowCount =
        TableRows.insert(TableRows.watched(session, writes.first()), all.target(), all.rows());
    if (rowCount > UNSEALED_ROWS_MAX) {
      session.transaction().flush();
      session.tables().checkpoint(session.locks()::checkCancelled);
    }
    // A reader that keeps an older snapshot could not search the new storage's indexes.
    writes.catchUp(LockMode.ACCESS_EXCLUSIVE, LockMode.EXCLUSIVE, this::repeat);
  }

  /** Removes rows first, since an added row may have their keys. */
  private void repeat(RowChanges changes) {
    writes.read(changes.chunkId(), changes.gone(), numbers, this::remove);
    writes.read(changes.chunkId(), changes.added(), numbers, this::add);
  }

  private void add(Batch batch) {
    List<SqlType> types = Each.mapped(table.columns(), ColumnEntry::type);
    var rows = new RowStore(types);
    rows.append(batch);
    ExecutionContext context = session.execution();
    context.store(WORK_TABLE, rows, null);
    long _ =
        TableRows.insert(
            context, target, completed.apply(new PhysicalPlan.WorkTable(WORK_TABLE, types)));
  }

  /** Each of the rows meets its own copy, so none is inserted. */
  private void remove(Batch batch) {
    TableSchema schema = target.schema();
    int count = batch.size();
    Vector[] columns = Arrays.copyOf(batch.columns(), schema.columns().size());
    for (int hidden = numbers.size(); hidden < columns.length; hidden++) {
      columns[hidden] = Vector.repeated(schema.columns().get(hidden).kind(), null, count);
    }
    Transaction transaction = session.transaction();
    KeyConflicts copies =
        transaction.insert(schema, new Batch(columns, count), List.of(identity), null);
    Invariant.check(copies.count() == count, "a row that has gone was never copied");
    var rowIds = new long[count];
    Arrays.setAll(rowIds, copies::rowId);
    int _ = transaction.delete(schema, transaction.snapshot(), copies.chunkId(0), rowIds, count);
  }
}
