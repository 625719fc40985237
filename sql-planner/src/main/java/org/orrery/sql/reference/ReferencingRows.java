package org.orrery.sql.reference;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.OrreryException;
import org.orrery.data.Batch;
import org.orrery.data.LongVector;
import org.orrery.data.type.SqlType;
import org.orrery.sql.catalog.ChunkRelation;
import org.orrery.sql.catalog.ColumnEntry;
import org.orrery.sql.catalog.ForeignKeyEntry.Action;
import org.orrery.sql.exec.ExecutionContext;
import org.orrery.sql.exec.operator.Executor;
import org.orrery.sql.exec.rows.KeyTable;
import org.orrery.sql.exec.rows.RowStore;
import org.orrery.sql.exec.write.StatementTriggers;
import org.orrery.sql.inheritance.TableTree;
import org.orrery.sql.role.Acting;
import org.orrery.sql.session.PlannedStatement;
import org.orrery.sql.session.SessionAccess;
import org.orrery.storage.api.Snapshot;

/** Finds and changes the rows that reference keys, by one statement for many keys. */
final class ReferencingRows {

  private final SessionAccess session;
  private int changeDepth;
  private @Nullable ExecutionContext running;

  ReferencingRows(SessionAccess session) {
    this.session = session;
  }

  /** How many actions are changing rows, each but the first from a trigger of another. */
  int changeDepth() {
    return changeDepth;
  }

  /** Whether a statement is one of these, and not one of a routine that they call. */
  boolean isRunning(ExecutionContext statement) {
    return statement.equals(running);
  }

  /** Whether a row has a key now that is NULL only in part. */
  boolean hasMixed(ForeignKey key) {
    boolean[] isFound = {false};
    run(
        ReferenceSql.mixedRow(key),
        List.of(),
        List.of(),
        session.transaction()::newest,
        batch -> isFound[0] |= batch.size() > 0);
    return isFound[0];
  }

  /** For each key whether a row references it now. */
  boolean[] areReferenced(ForeignKey key, KeySet keys) {
    return found(key, part -> new ReferenceSql(key, part), keys, session.transaction()::newest);
  }

  /** How many rows that reference the keys a snapshot sees. */
  long count(ForeignKey key, KeySet keys, Supplier<Snapshot> snapshot) {
    long[] count = {0};
    run(
        part -> new ReferenceSql(key, part).count(),
        keys,
        null,
        snapshot,
        batch -> {
          if (batch.size() > 0) {
            count[0] += ((LongVector) batch.column(0)).getLong(batch.position(0));
          }
        });
    return count[0];
  }

  /** For each key whether a snapshot sees a referenced row with it. */
  boolean[] areThere(ForeignKey key, KeySet keys, Snapshot snapshot) {
    return found(key, part -> ReferenceSql.ofReferenced(key, part), keys, () -> snapshot);
  }

  private boolean[] found(
      ForeignKey key,
      Function<KeySet, ReferenceSql> sql,
      KeySet keys,
      Supplier<Snapshot> snapshot) {
    var compared = new ComparedKeys(key, keys.types());
    var referenced = new KeyTable(compared.types());
    int[] numbers = new int[Batch.ROWS_MAX];
    run(
        part -> sql.apply(part).referencedKeys(),
        keys,
        null,
        snapshot,
        batch -> referenced.assign(compared.of(batch), batch.selection(), batch.size(), numbers));
    boolean[] found = new boolean[keys.size()];
    for (int from = 0; from < found.length && referenced.count() > 0; from += Batch.ROWS_MAX) {
      int count = Math.min(Batch.ROWS_MAX, found.length - from);
      referenced.find(compared.of(keys.batch(from, from + count)), null, count, numbers);
      for (int i = 0; i < count; i++) {
        found[from + i] = numbers[i] >= 0;
      }
    }
    return found;
  }

  /**
   * Shows all distinct keys that rows reference or would, were they not NULL in part, piece by
   * piece.
   */
  void forAllKeys(ForeignKey key, Snapshot snapshot, Consumer<RowStore> visitor) {
    List<SqlType> types = ComparedKeys.ofReferencing(key.entry(), key.table(), key.referenced());
    RowStore[] piece = {new RowStore(types)};
    run(
        ReferenceSql.allKeys(key, types),
        List.of(),
        List.of(),
        () -> snapshot,
        batch -> {
          if (piece[0].rowCount() + batch.size()
              > Math.max(2 * Batch.ROWS_MAX, KeyPieces.countMax(piece[0]))) {
            visitor.accept(piece[0]);
            piece[0] = new RowStore(types);
          }
          piece[0].append(batch);
        });
    visitor.accept(piece[0]);
  }

  /** The chunk of a hypertable that a row with one of the keys is in; null for a plain table. */
  @Nullable ChunkRelation chunk(ForeignKey key, KeySet keys) {
    if (key.table().hypertable() == null) {
      return null;
    }
    var chunk = new @Nullable ChunkRelation[1];
    run(
        part -> new ReferenceSql(key, part).tableOfRow(),
        keys,
        null,
        session.transaction()::newest,
        batch -> {
          if (batch.size() > 0) {
            long oid = ((LongVector) batch.column(0)).getLong(batch.position(0));
            chunk[0] = session.catalog().chunkOf((int) oid);
          }
        });
    return chunk[0];
  }

  /** Locks a row that references one of the keys, if there is one when those are waited for. */
  boolean lockOne(ForeignKey key, KeySet keys) {
    boolean[] isLocked = {false};
    settle(key);
    run(
        part -> new ReferenceSql(key, part).lockRow(),
        keys,
        null,
        session.transaction()::newest,
        batch -> isLocked[0] |= batch.size() > 0);
    return isLocked[0];
  }

  /** CASCADE of a DELETE. */
  void delete(ForeignKey key, KeySet keys) {
    var sql = new ReferenceSql(key, keys);
    change(
        key,
        part -> new ReferenceSql(key, part).delete(),
        keys,
        null,
        () -> sql.context(List.of(), "", true));
  }

  /**
   * CASCADE of an UPDATE.
   *
   * @param after the new keys, beside the old
   */
  void follow(ForeignKey key, KeySet keys, RowStore after) {
    var sql = new ReferenceSql(key, keys);
    change(
        key,
        part -> new ReferenceSql(key, part).change(),
        keys,
        after,
        () -> sql.context(key.columns(), "", false));
  }

  /** SET NULL and SET DEFAULT. */
  void set(ForeignKey key, KeySet keys, List<ColumnEntry> columns, Action action) {
    String value = action == Action.SET_NULL ? "NULL" : "DEFAULT";
    var sql = new ReferenceSql(key, keys);
    change(
        key,
        part -> new ReferenceSql(key, part).set(columns, value),
        keys,
        null,
        () -> sql.context(columns, value, false));
  }

  /** Changes rows in the name of the owner of their table, as its triggers see it. */
  private void change(
      ForeignKey key,
      Function<KeySet, String> sql,
      KeySet keys,
      @Nullable RowStore after,
      Supplier<String> context) {
    settle(key);
    changeDepth++;
    try {
      session.actingAs(
          key.table().ownerOid(),
          Acting.Reason.ROUTINE,
          () -> run(sql, keys, after, session::snapshot, _ -> {}));
    } catch (OrreryException e) {
      String inner = e.context();
      throw e.at(OrreryException.NO_POSITION)
          .withContext(inner == null ? context.get() : inner + "\n" + context.get());
    } finally {
      changeDepth--;
    }
  }

  /**
   * Makes the referencing table ready to be written to. If the transaction has altered it, its rows
   * move, and only a snapshot from afterwards sees them.
   */
  private void settle(ForeignKey key) {
    TableTree.withRows(session.catalog(), key.table()).forEach(session::settle);
  }

  /** Runs a statement over keys; its text depends on their number. */
  private void run(
      Function<KeySet, String> sql,
      KeySet keys,
      @Nullable RowStore after,
      Supplier<Snapshot> snapshot,
      Consumer<Batch> output) {
    keys.parts().forEach(part -> runOnce(sql.apply(part), part, after, snapshot, output));
  }

  private void runOnce(
      String sql,
      KeySet keys,
      @Nullable RowStore after,
      Supplier<Snapshot> snapshot,
      Consumer<Batch> output) {
    boolean isOne = keys.size() == 1;
    List<SqlType> types = new ArrayList<>(keys.types());
    List<Object> values =
        isOne ? KeySet.values(keys.store(), keys.row(0)) : keys.arrays(keys.store());
    if (after != null) {
      types.addAll(after.types());
      values.addAll(isOne ? KeySet.values(after, keys.row(0)) : keys.arrays(after));
    }
    if (!isOne) {
      types.replaceAll(KeySet::arrayOf);
    }
    run(sql, types, values, snapshot, output);
  }

  /**
   * Runs a statement, again when it meets rows newer than its snapshot.
   *
   * @param snapshot asked when the statement has its locks
   */
  void run(
      String sql,
      List<SqlType> types,
      List<Object> values,
      Supplier<Snapshot> snapshot,
      Consumer<Batch> output) {
    PlannedStatement plan = session.planOwn(sql, types);
    ExecutionContext context = session.execution(new ArrayList<>(values), snapshot.get());
    context.needAllRows();
    // An action queues its triggers with those of its statement, which does not run again with it.
    Runnable forgetTriggers =
        plan.isWriting() ? context.session(StatementTriggers.Source.class).mark() : () -> {};
    ExecutionContext around = running;
    try {
      var _ =
          session
              .rerunPoint()
              .<Boolean>repeat(
                  context,
                  each -> {
                    if (!each.equals(context)) {
                      forgetTriggers.run();
                    }
                    running = each;
                    Executor.run(plan.plan(), each, output);
                    return true;
                  });
    } finally {
      running = around;
    }
  }
}
