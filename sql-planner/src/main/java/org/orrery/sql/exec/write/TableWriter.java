package org.orrery.sql.exec.write;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.OrreryException;
import org.orrery.data.Batch;
import org.orrery.data.LongVector;
import org.orrery.sql.exec.CursorPositions;
import org.orrery.sql.exec.ExecutionContext;
import org.orrery.sql.exec.KeyChanges;
import org.orrery.sql.exec.RowMoves;
import org.orrery.sql.exec.eval.Evaluator;
import org.orrery.sql.exec.plan.Modify;
import org.orrery.sql.exec.plan.Modify.Kind;
import org.orrery.sql.exec.plan.TableTarget;
import org.orrery.sql.exec.plan.TableTarget.Check.Rows;
import org.orrery.sql.statistics.RowCounters;
import org.orrery.sql.statistics.TransactionCounters;
import org.orrery.storage.api.RowLock;
import org.orrery.storage.api.Transaction;
import org.orrery.storage.api.schema.TableSchema;

/**
 * Writes the rows of one table for one statement. Each row takes these steps, in PostgreSQL's
 * order:
 *
 * <ol>
 *   <li>BEFORE triggers change the row or leave it out;
 *   <li>generated columns and stored keys are computed;
 *   <li>a row that has left its partition goes back to the {@link Write};
 *   <li>policies and constraints are checked;
 *   <li>storage deletes the former row and appends the new one;
 *   <li>foreign keys, continuous aggregates, cursors, counters and AFTER triggers are told;
 *   <li>the {@link Write} checks the conditions of views, fills transition tables and computes
 *       RETURNING.
 * </ol>
 *
 * <p>Batches have the table's columns, followed by what {@link Modify} says of its input.
 */
final class TableWriter implements AutoCloseable {

  private final Write write;
  private final ExecutionContext context;
  private final TableTarget target;
  private final TableSchema schema;
  private final int width;
  private final RowLayout layout;
  private final StatementTriggers.@Nullable OfRelation triggers;
  private final KeyWatch keys;
  private final RangeWatch ranges;
  private final RowCounters counters;
  private final RowIdsByChunk replaced = new RowIdsByChunk();
  private final Map<Rows, RowConstraints> constraints = new EnumMap<>(Rows.class);
  private final @Nullable Upsert upsert;

  /** Two of them: an upsert still needs its proposed rows when it computes the updated ones. */
  private @Nullable ComputedColumns ofInserted;

  private @Nullable ComputedColumns ofUpdated;

  /** Null until an update may have changed a key. */
  private @Nullable FormerKeys formerKeys;

  /** Whether one of the rows in {@link #replaced} gets no successor with its keys. */
  private boolean losesKeys;

  /** Null until a row goes to another partition. */
  private @Nullable MovedKeys movedKeys;

  /** Null until a large batch is spread over partitions. */
  private @Nullable GatheredRows gathered;

  TableWriter(
      Write write, TableTarget target, RowLayout layout, Modify.@Nullable OnConflict conflict) {
    this.write = write;
    this.context = write.context();
    this.target = target;
    this.schema = target.schema();
    this.width = target.columnTypes().size();
    this.layout = layout;
    this.triggers = write.triggersOf(target);
    this.keys = new KeyWatch(target.watched(), context);
    this.ranges = new RangeWatch(schema.tableOid(), target.tracked(), context);
    this.counters = context.session(TransactionCounters.class).table(schema.tableOid());
    this.upsert =
        conflict == null || (conflict.arbiters().isEmpty() && conflict.exclusions().isEmpty())
            ? null
            : new Upsert(write, this, target, conflict);
  }

  RowLayout layout() {
    return layout;
  }

  int tableOid() {
    return schema.tableOid();
  }

  RowConstraints constraints(Rows rows) {
    RowConstraints known = constraints.get(rows);
    if (known == null) {
      known = new RowConstraints(write, target, layout, rows);
      constraints.put(rows, known);
    }
    return known;
  }

  private ComputedColumns computed(Kind kind) {
    ComputedColumns known = kind == Kind.INSERT ? ofInserted : ofUpdated;
    if (known == null) {
      List<TableTarget.Computed> columns = target.computed();
      if (kind == Kind.UPDATE && !columns.isEmpty() && !hasBefore(Kind.UPDATE)) {
        columns = new ArrayList<>(columns);
        columns.removeIf(TableTarget.Computed::isKept);
      }
      known =
          new ComputedColumns(
              width,
              columns,
              each -> {
                Evaluator anew = write.compiler().compile(each.value());
                return kind == Kind.INSERT
                    ? anew
                    : FormerDocuments.orAnew(target, context.transaction(), each, anew);
              });
      if (kind == Kind.INSERT) {
        ofInserted = known;
      } else {
        ofUpdated = known;
      }
    }
    return known;
  }

  boolean hasBefore(Kind kind) {
    return triggers != null && triggers.hasBefore(kind);
  }

  // ---- INSERT

  /**
   * Inserts rows.
   *
   * @param event INSERT, or UPDATE for rows that come from another partition
   */
  void insert(Batch given, Kind event) {
    RowConstraints rules = constraints(event == Kind.INSERT ? Rows.INSERTED : Rows.UPDATED);
    Batch passed =
        triggers == null || !triggers.hasBefore(Kind.INSERT)
            ? given
            : write.before(
                triggers, Kind.INSERT, null, given, row -> rules.inBounds(row).size() > 0);
    if (passed.size() == 0) {
      return;
    }
    Batch rows = computed(Kind.INSERT).generated(passed);
    Batch stored = computed(Kind.INSERT).stored(rows);
    Violation violation = rules.firstViolation(stored, !write.isTree() || hasBefore(Kind.INSERT));
    if (violation != null) {
      if (upsert == null && violation.index() > 0) {
        // A duplicate key in an earlier row comes first.
        appendNew(BatchViews.range(stored, 0, violation.index()));
      }
      throw write.refusal(rows, violation);
    }
    if (upsert != null) {
      upsert.insert(stored, rows.columns());
    } else {
      appendNew(stored);
      inserted(rows, namesOf(stored), event);
    }
  }

  private void appendNew(Batch stored) {
    if (gathered == null
        && write.isTree()
        && stored.rowCount() > Write.FEW_ROWS
        && !write.showsOrder()) {
      gathered = new GatheredRows(context, target);
    }
    if (gathered == null) {
      context.transaction().append(schema, stored);
    } else {
      gathered.add(stored);
    }
  }

  /** Hands the new rows that wait for others to storage. */
  void appendGathered() {
    if (gathered != null) {
      gathered.append();
    }
  }

  /** Where rows are that were appended last; null when RETURNING does not ask. */
  @Nullable NewRowIds namesOf(Batch stored) {
    return write.needsRowIds() ? NewRowIds.of(context.transaction(), schema, stored) : null;
  }

  /** Tells everybody of rows that storage has taken. */
  void inserted(Batch rows, @Nullable NewRowIds names, Kind event) {
    keys.inserted(rows);
    ranges.changed(rows);
    counters.addInserted(rows.size());
    if (triggers != null) {
      triggers.after(Kind.INSERT, null, rows);
    }
    write.written(
        this, event == Kind.UPDATE ? write.movedAs(Kind.INSERT) : event, null, rows, names);
  }

  // ---- UPDATE

  /** Whether a step looks at the rows that an UPDATE replaces. */
  private boolean needsFormer() {
    return !keys.isIdle()
        || ranges.needsFormer()
        || (target.tracked() != null && hasBefore(Kind.UPDATE))
        || (triggers != null && triggers.hasAfter(Kind.UPDATE))
        || write.hasTransitions(Kind.UPDATE);
  }

  /** Puts rows in the places of the rows that they name. */
  void update(Batch given) {
    requirePolicies(Rows.TO_UPDATE, given);
    Batch former = formerForTriggers(given);
    try {
      update(given, former);
    } catch (OrreryException e) {
      throw former == null ? e : ofNewest(given, e);
    }
  }

  private void update(Batch given, @Nullable Batch former) {
    Batch rows = beforeUpdate(former, given);
    if (rows.size() < given.size()) {
      requireNewest(given);
    }
    if (rows.size() == 0) {
      return;
    }
    // This partition may generate what others merely store, even the key that chooses among them.
    rows = generated(rows);
    if (write.mayMove()) {
      Batch staying = constraints(Rows.UPDATED).inBounds(rows);
      if (staying.size() < rows.size()) {
        boolean[] stays = new boolean[rows.rowCount()];
        for (int i = 0; i < staying.size(); i++) {
          stays[staying.position(i)] = true;
        }
        BatchViews.split(
            rows,
            position -> stays[position] ? 0 : 1,
            write.keepsOrder(rows),
            (some, isLeaving) -> {
              if (isLeaving == 0) {
                replace(some, null);
              } else {
                move(some);
              }
            });
        return;
      }
    }
    replace(rows, rows.size() == given.size() ? former : null);
  }

  /** The rows of an UPDATE as BEFORE triggers leave them. */
  Batch beforeUpdate(Batch rows) {
    return beforeUpdate(formerForTriggers(rows), rows);
  }

  private Batch beforeUpdate(@Nullable Batch former, Batch rows) {
    return triggers == null || former == null
        ? rows
        : write.before(triggers, Kind.UPDATE, former, rows, null);
  }

  /** The rows that an UPDATE replaces, for its BEFORE triggers; null when it has none. */
  private @Nullable Batch formerForTriggers(Batch rows) {
    if (!hasBefore(Kind.UPDATE)) {
      return null;
    }
    requireUnchanged(rows);
    return former(rows);
  }

  /**
   * Replaces rows that stay in this table.
   *
   * @param former what they replace, where that has been read
   */
  private void replace(Batch now, @Nullable Batch former) {
    Batch stored = checkedUpdate(now);
    boolean keepsKeys = !write.hasRetired() && keepsKeys(now, former);
    if (keepsKeys && now.size() == 1 && target.hasOnlyKeysOfColumns()) {
      if (!replaceRow(now, stored)) {
        throw write.changedTwice(now, width, Kind.UPDATE);
      }
      write.retired(now, width);
    } else {
      retire(now, Kind.UPDATE, keepsKeys);
      // A row that MERGE inserts may have taken the key of a row that was deleted ahead.
      append(stored, leavesKeys() && target.hasOnlyKeysOfColumns() && !write.isMerge());
    }
    updated(now, stored);
  }

  /** Whether neither the statement nor a trigger can change a unique key of columns. */
  private boolean leavesKeys() {
    return target.keepsKeys() && !hasBefore(Kind.UPDATE);
  }

  /**
   * Whether updated rows have the unique keys of columns that the rows they name have.
   *
   * @param former those rows, if they have been read
   */
  boolean keepsKeys(Batch rows, @Nullable Batch former) {
    return leavesKeys() || formerKeys().areKept(rows, former);
  }

  private FormerKeys formerKeys() {
    if (formerKeys == null) {
      formerKeys = new FormerKeys(target, context.transaction());
    }
    return formerKeys;
  }

  /**
   * Puts a single row in the place of the row that it names, whose unique keys it has.
   *
   * @return false when the transaction had deleted that row before
   */
  boolean replaceRow(Batch row, Batch stored) {
    long chunkId = ((LongVector) row.column(width + Modify.CHUNK_AT)).getLong(row.position(0));
    long rowId = ((LongVector) row.column(width + Modify.ROW_AT)).getLong(row.position(0));
    if (schema.partitioning() != null) {
      new FrozenChunks(context, schema).requireThawed(chunkId);
    }
    return context.transaction().replaceRow(schema, context.snapshot(), chunkId, rowId, stored);
  }

  /** Updated rows with their generated columns. */
  Batch generated(Batch rows) {
    return computed(Kind.UPDATE).generated(rows);
  }

  /** Checks the new rows of an UPDATE; returns them as storage takes them. */
  Batch checkedUpdate(Batch rows) {
    Batch stored = computed(Kind.UPDATE).stored(rows);
    Violation violation = constraints(Rows.UPDATED).firstViolation(stored, !write.mayMove());
    if (violation != null) {
      throw write.refusal(rows, violation);
    }
    return stored;
  }

  /**
   * Appends the successors of deleted rows.
   *
   * @param keepsKeys whether they have the unique keys of those rows, so that none is looked for
   */
  void append(Batch stored, boolean keepsKeys) {
    if (keepsKeys) {
      context.transaction().appendSuccessors(schema, stored);
    } else {
      context.transaction().append(schema, stored);
    }
  }

  /** Whether {@link #updated} needs the new rows to be appended already. */
  boolean needsNewRowIds() {
    return write.needsRowIds() || cursorMoves() != null;
  }

  private @Nullable RowMoves cursorMoves() {
    return context.session(CursorPositions.class).moves(schema.tableOid());
  }

  /** Tells everybody of rows that have replaced the rows they name. */
  void updated(Batch rows, Batch stored) {
    Batch former = needsFormer() ? former(rows) : null;
    if (former != null) {
      keys.updated(former, rows);
      ranges.changed(former);
    }
    ranges.changed(rows);
    counters.addUpdated(rows.size());
    if (triggers != null) {
      triggers.after(Kind.UPDATE, former, rows);
    }
    RowMoves moves = cursorMoves();
    NewRowIds names =
        moves == null ? namesOf(stored) : NewRowIds.of(context.transaction(), schema, stored);
    if (moves != null && names != null) {
      follow(moves, rows, names);
    }
    write.written(this, Kind.UPDATE, former, rows, names);
  }

  /** Lets WHERE CURRENT OF find the rows of open cursors again. */
  private void follow(RowMoves moves, Batch rows, NewRowIds names) {
    int before = moves.count();
    context.transaction().onRollback(() -> moves.truncate(before));
    var chunks = (LongVector) rows.column(width + Modify.CHUNK_AT);
    var ids = (LongVector) rows.column(width + Modify.ROW_AT);
    for (int i = 0; i < rows.size(); i++) {
      int at = rows.position(i);
      moves.add(
          chunks.getLong(at),
          ids.getLong(at),
          names.chunks().getLong(at),
          names.rows().getLong(at));
    }
  }

  /** Deletes rows that have left this partition; the statement inserts them into another. */
  private void move(Batch given) {
    if (given.size() > 1 && triggers != null && triggers.hasAfter(Kind.DELETE)) {
      // Each row's trigger for INSERT is queued right behind its trigger for DELETE.
      for (int i = 0; i < given.size(); i++) {
        move(BatchViews.single(given, given.position(i)));
      }
      return;
    }
    Batch rows = given;
    if (triggers != null && triggers.hasBefore(Kind.DELETE)) {
      // Former rows stand at the indexes of the rows that name them.
      Batch passed = beforeDelete(triggers, former(given), given);
      int[] positions = new int[passed.size()];
      Arrays.setAll(positions, i -> given.position(passed.position(i)));
      rows = given.at(positions, positions.length);
    }
    if (rows.size() == 0) {
      return;
    }
    retire(rows, Kind.DELETE, false);
    Batch former = former(rows);
    keys.movedOut(former);
    counters.addDeleted(rows.size());
    if (triggers != null) {
      triggers.after(Kind.DELETE, former, null);
    }
    if (movedKeys == null) {
      movedKeys = new MovedKeys(target, layout, context);
    }
    write.move(movedKeys, layout.named(former), layout.named(rows));
  }

  // ---- DELETE

  /** Deletes the rows that a batch has and names. */
  void delete(Batch given) {
    requirePolicies(Rows.TO_DELETE, given);
    Batch rows = given;
    if (triggers != null && triggers.hasBefore(Kind.DELETE)) {
      requireUnchanged(given);
      rows = beforeDelete(triggers, given, given);
    }
    if (rows.size() == 0) {
      return;
    }
    retire(rows, Kind.DELETE, false);
    keys.deleted(rows);
    ranges.changed(rows);
    counters.addDeleted(rows.size());
    if (triggers != null) {
      triggers.after(Kind.DELETE, rows, null);
    }
    write.written(this, Kind.DELETE, rows, rows, null);
  }

  /** The stored rows that BEFORE triggers let go, of those that {@code names} names. */
  private Batch beforeDelete(StatementTriggers.OfRelation own, Batch stored, Batch names) {
    Batch passed;
    try {
      passed = write.before(own, Kind.DELETE, null, stored, null);
    } catch (OrreryException e) {
      throw ofNewest(names, e);
    }
    if (passed.size() < names.size()) {
      requireNewest(names);
    }
    return passed;
  }

  // ---- the rows that are there

  /** The stored rows that a batch names, one after the other. */
  private Batch former(Batch rows) {
    var columns = new int[width];
    Arrays.setAll(columns, column -> column);
    return FormerRows.of(target, context.transaction(), rows, width, columns);
  }

  /** Checks the policies for stored rows that MERGE or an upsert is about to change. */
  void requirePolicies(Rows kind, Batch rows) {
    if (write.hasChecks(kind)) {
      Violation violation = constraints(kind).firstViolation(former(rows), false);
      if (violation != null) {
        throw write.refusal(rows, violation);
      }
    }
  }

  /** Locks rows before triggers see them, and refuses rows that the statement has changed. */
  private void requireUnchanged(Batch rows) {
    if (write.isRowByRow() && unchanged(rows, width).size() < rows.size()) {
      throw write.changedTwice(rows, width, Kind.UPDATE);
    }
  }

  /**
   * Waits for other writers of rows, and fails as a write does if they have changed one. Triggers
   * in batches see rows that are not locked, so only this shows that they were right to leave one
   * out or to refuse it. No lock stays: a statement may leave out millions of rows.
   */
  private void requireNewest(Batch rows) {
    if (!write.isRowByRow()) {
      Transaction transaction = context.transaction();
      int savepoint = transaction.savepoint();
      Batch _ = RowIdsByChunk.lock(context, schema, rows, width, RowLock.NO_KEY_UPDATE);
      transaction.rollbackTo(savepoint);
      transaction.release(savepoint);
    }
  }

  /**
   * Returns an error that may come of the values of rows, once these are known to be the newest.
   */
  private OrreryException ofNewest(Batch rows, OrreryException error) {
    boolean isInterruption =
        switch (error.state()) {
          case SERIALIZATION_FAILURE, DEADLOCK_DETECTED, LOCK_NOT_AVAILABLE, QUERY_CANCELED -> true;
          default -> error.state().endsSession();
        };
    if (!isInterruption) {
      requireNewest(rows);
    }
    return error;
  }

  /**
   * Locks rows, and returns the rows that the transaction has not deleted since the snapshot.
   *
   * @param rowIdColumn where their names begin
   */
  Batch unchanged(Batch rows, int rowIdColumn) {
    RowLock lock = target.keepsKeys() ? RowLock.NO_KEY_UPDATE : RowLock.UPDATE;
    return RowIdsByChunk.lock(context, schema, rows, rowIdColumn, lock);
  }

  /** Claims rows, and returns those that no other transaction has changed. */
  Batch claimed(Batch rows, Claims claims, RowLock lock) {
    return RowIdsByChunk.where(
        rows, width, (chunk, ids) -> claims.unchanged(schema, chunk, ids, lock));
  }

  private void retire(Batch rows, Kind kind, boolean isReplaced) {
    if (!write.hasRetired()) {
      name(rows, width, isReplaced);
      if (!deleteNamed()) {
        throw write.changedTwice(rows, width, kind);
      }
      write.retired(rows, width);
    }
  }

  /**
   * Notes stored rows for {@link #deleteNamed}.
   *
   * @param rowIdColumn where their names begin
   * @param isReplaced whether other rows with their keys take their places
   * @return how many rows are noted now
   */
  int name(Batch rows, int rowIdColumn, boolean isReplaced) {
    replaced.add(rows, rowIdColumn);
    losesKeys |= !isReplaced;
    return replaced.count();
  }

  /**
   * Notes rows of the statement's input, to be deleted before anything else is written.
   *
   * @param areNew whether they are the new rows of an UPDATE
   */
  int nameAhead(Batch rows, int rowIdColumn, boolean areNew) {
    boolean isReplaced = leavesKeys() || (areNew && !formerKeys().areComputed() && stay(rows));
    return name(rows, rowIdColumn, isReplaced);
  }

  /** Whether the new rows of an UPDATE keep their keys and their table. */
  private boolean stay(Batch named) {
    Batch rows = layout().ofTable(named, context.transaction());
    return keepsKeys(rows, null)
        && (!write.mayMove() || constraints(Rows.UPDATED).inBounds(rows).size() == rows.size());
  }

  /**
   * Deletes the rows that were noted.
   *
   * @return false when the transaction had deleted one of them before, or one was noted twice
   */
  boolean deleteNamed() {
    boolean isReplaced = !losesKeys;
    losesKeys = false;
    return replaced.delete(context, schema, isReplaced, upsert != null);
  }

  /** Writes what is left, and adds the keys that were changed. */
  void finish(List<KeyChanges> changes) {
    if (upsert != null) {
      upsert.finish();
    }
    appendGathered();
    keys.addTo(changes);
  }

  /** Adds the keys that rows have taken to other partitions, which may have deleted them before. */
  void addMovedKeys(List<KeyChanges> changes) {
    if (movedKeys != null) {
      movedKeys.addTo(changes);
    }
  }

  @Override
  public void close() {
    if (upsert != null) {
      upsert.close();
    }
    if (gathered != null) {
      gathered.close();
    }
    if (movedKeys != null) {
      movedKeys.close();
    }
    keys.close();
  }
}
