package org.orrery.sql.exec.write;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.base.list.Each;
import org.orrery.data.Batch;
import org.orrery.data.LongVector;
import org.orrery.data.Vector;
import org.orrery.sql.exec.ChunkTables;
import org.orrery.sql.exec.ExecutionContext;
import org.orrery.sql.exec.KeyChanges;
import org.orrery.sql.exec.RowMoves;
import org.orrery.sql.exec.WrittenParts;
import org.orrery.sql.exec.eval.ExpressionCompiler;
import org.orrery.sql.exec.plan.Modify;
import org.orrery.sql.exec.plan.Modify.Kind;
import org.orrery.sql.exec.plan.PhysicalPlan;
import org.orrery.sql.exec.plan.Plans;
import org.orrery.sql.exec.plan.TableTarget;
import org.orrery.sql.exec.plan.TableTarget.Check.Rows;
import org.orrery.sql.exec.plan.TreeTarget;
import org.orrery.sql.exec.rows.RowStore;
import org.orrery.storage.api.ConcurrentChange;

/**
 * One INSERT, COPY, UPDATE, DELETE or MERGE at work. Its caller hands over the rows of the plan's
 * input. The write finds the table of each, which a {@link TableWriter} writes, and does what
 * belongs to the relation that the statement names: triggers for the statement, transition tables,
 * the conditions of views, INSTEAD OF triggers, RETURNING.
 *
 * <p>Rows are written in batches. Only where a trigger or function may look at the rows written so
 * far, each row is finished before the next one is computed ({@link #isRowByRow}).
 */
public final class Write implements AutoCloseable {

  /** Batches up to this size are written in their order, so that the first bad row is reported. */
  public static final int FEW_ROWS = 64;

  private static final int NONE = -1;

  /** The actions of MERGE by their numbers in its input. */
  private static final List<Kind> ACTIONS = List.of(Kind.INSERT, Kind.UPDATE, Kind.DELETE);

  private final Modify plan;
  private final TableTarget target;
  private final @Nullable TreeTarget tree;
  private final int width;
  private final ExecutionContext context;
  private final ExpressionCompiler compiler;
  private final Returning returning;

  /** By the numbers of their parts; a table that gets no rows has none. */
  private final @Nullable TableWriter[] writers;

  private @Nullable StatementTriggers triggers;
  private StatementTriggers.@Nullable OfRelation namedTriggers;
  private @Nullable PartitionRouter router;

  /** WITH CHECK OPTION of views over a view with INSTEAD OF triggers. */
  private @Nullable RowConstraints viewChecks;

  /** The rules of the domains of a view's columns, which rows meet before INSTEAD OF triggers. */
  private @Nullable RowConstraints viewDomains;

  /** The keys of the rows that are on their way to another partition; null between moves. */
  private @Nullable MovedKeys moving;

  /** The rows that a MERGE has changed one by one, as pairs of chunk and row id. */
  private final Set<RowMoves.Place> merged = new HashSet<>();

  private CalledRoutines called = CalledRoutines.NONE;

  /** Whether a partition has got its first triggers between the plan and its late lock. */
  private boolean hasLateTriggers;

  private long givenRows;
  private boolean hasRetired;
  private int savepoint = NONE;
  private int refusedPosition = NONE;

  /** A write that has not begun. */
  public Write(Modify plan, ExecutionContext context, ExpressionCompiler compiler) {
    this.plan = plan;
    this.target = plan.target();
    this.tree = target.tree();
    this.width = target.columnTypes().size();
    this.context = context;
    this.compiler = compiler;
    this.writers = new @Nullable TableWriter[tree == null ? 1 : tree.parts().size()];
    this.returning = new Returning(plan, context, compiler);
  }

  /**
   * Runs the statement with its triggers and the checks of its foreign keys.
   *
   * @param source reads the input and calls {@link #write(Batch)} or {@link #write(KeptRows)}
   * @return the rows of RETURNING, or one row with their number; valid until the write is closed
   */
  public RowStore run(Runnable source) {
    boolean mayFire =
        target.triggered() != null
            || tree != null
            || !target.watched().isEmpty()
            || !plan.traits().volatileRoutines().isEmpty();
    try (StatementTriggers opened = mayFire ? sessionTriggers().open(context) : null) {
      triggers = opened;
      note(target);
      namedTriggers = triggersOf(target);
      List<KeyChanges> changes = writeAll(source);
      if (namedTriggers != null) {
        events().reversed().forEach(namedTriggers::afterStatement);
      }
      if (opened != null) {
        opened.finish(() -> context.changed(changes, called.runsStatements()));
      }
    }
    return returning.finish();
  }

  private void note(TableTarget written) {
    if (triggers != null) {
      triggers.writes(written.schema().tableOid());
    }
  }

  /** Tells the session of the rows that a statement which has run has appended to a hypertable. */
  public void reportAppended(boolean isCopy) {
    if (plan.kind() == Kind.INSERT && givenRows > 0 && target.schema().partitioning() != null) {
      context.session(ChunkTables.class).appended(target.schema().tableOid(), givenRows, isCopy);
    }
  }

  private StatementTriggers.Source sessionTriggers() {
    return context.session(StatementTriggers.Source.class);
  }

  private List<KeyChanges> writeAll(Runnable source) {
    if (hasTriggers()
        || !plan.traits().volatileRoutines().isEmpty()
        || plan.traits().sharesState()) {
      called = CalledRoutines.of(plan, routines(), sessionTriggers());
    }
    if (hasTriggers() || plan.traits().readsLate() || scansBesideLateLocks()) {
      // The statement's own scans see neither its rows nor what its triggers and functions write.
      context.hideWrites(savepoint());
    }
    try {
      if (namedTriggers != null) {
        events().forEach(namedTriggers::beforeStatement);
      }
      source.run();
      var changes = new ArrayList<KeyChanges>();
      eachWriter(writer -> writer.finish(changes));
      if (mayMove()) {
        eachWriter(writer -> writer.addMovedKeys(changes));
      }
      context.transaction().flush();
      return changes;
    } catch (OrreryException e) {
      if (savepoint != NONE && e.getCause() instanceof ConcurrentChange) {
        context.undo(savepoint);
      }
      throw e;
    } finally {
      if (savepoint != NONE) {
        context.transaction().release(savepoint);
      }
    }
  }

  /** Whether the statement reads tables that a partition's unforeseen triggers might write. */
  private boolean scansBesideLateLocks() {
    return tree != null
        && plan.kind() == Kind.INSERT
        && !plan.traits().listsOneRow()
        && Plans.has(plan.input(), PhysicalPlan.TableScan.class::isInstance);
  }

  /** The savepoint behind which the statement writes. The first call comes before any write. */
  int savepoint() {
    if (savepoint == NONE) {
      savepoint = context.transaction().savepoint();
    }
    return savepoint;
  }

  /** Whether nothing else may write to its tables behind its savepoint. */
  boolean isOnlyWriter() {
    return !isRowByRow() && !hasTriggers() && !hasLateTriggers && !context.hasSeveralWrites();
  }

  /** What the statement may do, in the order in which its BEFORE triggers fire. */
  private List<Kind> events() {
    TableTarget.Triggered triggered = target.triggered();
    if (plan.kind() == Kind.MERGE) {
      return ACTIONS.stream()
          .filter(kind -> triggered == null || triggered.merged().contains(kind))
          .toList();
    }
    Modify.OnConflict conflict = plan.onConflict();
    return conflict == null || conflict.assignments().isEmpty()
        ? List.of(plan.kind())
        : List.of(Kind.INSERT, Kind.UPDATE);
  }

  private boolean hasTriggers() {
    return namedTriggers != null || (tree != null && !tree.triggered().isEmpty());
  }

  /** OIDs of the volatile functions and the triggers that are called between the rows. */
  private Set<Integer> routines() {
    if (!hasTriggers()) {
      return Set.copyOf(plan.traits().volatileRoutines());
    }
    var routines = new HashSet<>(plan.traits().volatileRoutines());
    List<Kind> events = mayMove() ? ACTIONS : events();
    for (TableTarget table : tree == null ? List.of(target) : tree.triggered()) {
      StatementTriggers.OfRelation own = triggersOf(table);
      if (own != null) {
        events.forEach(event -> routines.addAll(own.routinesBetweenRows(event)));
      }
    }
    return routines;
  }

  // ---- what the source calls

  /** Whether the source must hand each row over before it computes the next. */
  public boolean isRowByRow() {
    return called.needsRowByRow();
  }

  /** Whether the rows of one call of a function may yet come together: nothing runs between. */
  public boolean takesWholeSets() {
    return plan.kind() == Kind.INSERT
        && plan.onConflict() == null
        && plan.traits().callsOnlySets()
        && !hasTriggers();
  }

  /** The position in its batch of the row that a constraint or trigger has refused, or -1. */
  public int refusedPosition() {
    return refusedPosition;
  }

  /**
   * Writes the whole input. Where no trigger has a say, all former rows are deleted before the
   * first new one is appended: storage takes many deletions at once, and rows can swap their keys.
   */
  public void write(KeptRows rows) {
    if (plan.kind() != Kind.INSERT && !target.isWrittenByTriggers()) {
      if (rows.rowCount() > (tree == null ? RowIdsByChunk.MANY : 1)) {
        int _ = savepoint();
      }
      boolean isAsked =
          tree == null
              ? writer(0).hasBefore(Kind.UPDATE) || writer(0).hasBefore(Kind.DELETE)
              : !tree.triggered().isEmpty();
      // A single row is deleted and appended in one step, if it turns out to keep its keys.
      boolean isOneStep = rows.rowCount() == 1 && plan.kind() != Kind.DELETE && tree == null;
      if (!isAsked && !isOneStep) {
        rows.forEach(this::retire);
        eachWriter(this::deleteAhead);
        hasRetired = true;
      }
    }
    rows.forEach(this::write);
  }

  private void retire(Batch rows) {
    context.checkCancelled();
    byTable(
        stored(rows),
        false,
        (writer, some) -> {
          if (writer.nameAhead(some, width, plan.kind() == Kind.UPDATE) > RowIdsByChunk.MANY) {
            deleteAhead(writer);
          }
        });
  }

  /** The rows of the input that name stored rows; those that MERGE inserts do not. */
  Batch stored(Batch rows) {
    Vector chunks = rows.column(width + Modify.CHUNK_AT);
    return isMerge() ? BatchViews.where(rows, at -> !chunks.isNull(at)) : rows;
  }

  private void deleteAhead(TableWriter writer) {
    if (!writer.deleteNamed()) {
      throw plan.kind() == Kind.MERGE ? mergedTwice() : changedByTrigger(plan.kind());
    }
  }

  /** Writes some rows of the input. */
  public void write(Batch rows) {
    if (called.inserts() && rows.size() > 1 && rows.size() <= FEW_ROWS) {
      for (int i = 0; i < rows.size(); i++) {
        write(BatchViews.range(rows, i, i + 1));
      }
      return;
    }
    context.checkCancelled();
    givenRows += rows.size();
    if (rows.size() == 0) {
      return;
    }
    if (plan.kind() == Kind.MERGE) {
      var actions = (LongVector) rows.column(rows.columns().length - 1);
      BatchViews.split(
          rows,
          position -> (int) actions.getLong(position),
          keepsOrder(rows),
          (some, action) -> write(ACTIONS.get(action), some));
    } else {
      write(plan.kind(), rows);
    }
    settle();
  }

  /** A duplicate key must not surface within the next routine, which might catch the error. */
  private void settle() {
    if (called.runsStatements() || hasLateTriggers) {
      context.transaction().flush();
    }
  }

  private void write(Kind kind, Batch rows) {
    if (target.isWrittenByTriggers()) {
      instead(kind, rows);
    } else if (kind == Kind.INSERT) {
      insert(rows, Kind.INSERT);
    } else {
      byTable(
          rows,
          keepsOrder(rows),
          (writer, some) -> {
            Batch own = writer.layout().ofTable(some, context.transaction());
            if (kind == Kind.UPDATE) {
              writer.update(own);
            } else {
              writer.delete(own);
            }
          });
    }
  }

  /** Lets the INSTEAD OF triggers of a view write. The former row stands behind the new one. */
  private void instead(Kind kind, Batch rows) {
    if (kind != Kind.DELETE && !target.checks().isEmpty()) {
      if (viewDomains == null) {
        viewDomains = constraintsOfNamed(kind == Kind.INSERT ? Rows.INSERTED : Rows.UPDATED);
      }
      require(viewDomains, rows);
    }
    Batch former =
        kind == Kind.UPDATE
            ? BatchViews.withColumns(rows, Arrays.copyOfRange(rows.columns(), width, 2 * width))
            : null;
    Batch passed = namedTriggers == null ? rows : before(namedTriggers, kind, former, rows, null);
    if (passed.size() > 0) {
      if (isCheckedByViews(kind)) {
        viewChecks = viewChecks == null ? constraintsOfNamed(Rows.SHOWN) : viewChecks;
        require(viewChecks, passed);
      }
      returning.add(passed, null, 0, false);
    }
  }

  // ---- finding the table of a row

  private TableWriter writer(int part) {
    TableWriter known = writers[part];
    if (known == null) {
      known = newWriter(part);
      writers[part] = known;
    }
    return known;
  }

  private void eachWriter(Consumer<TableWriter> action) {
    for (TableWriter writer : writers) {
      if (writer != null) {
        action.accept(writer);
      }
    }
  }

  private TableWriter newWriter(int number) {
    Modify.OnConflict conflict = plan.onConflict();
    if (tree == null) {
      return new TableWriter(this, target, new RowLayout(target, width, null), conflict);
    }
    TreeTarget.Part planned = tree.parts().get(number);
    TreeTarget.Part part = context.session(WrittenParts.class).open(planned);
    if (planned.late() != null && part.target().triggered() != null) {
      hasLateTriggers = true;
      settle();
    }
    note(part.target());
    return new TableWriter(
        this,
        part.target(),
        new RowLayout(part.target(), width, part.columns()),
        conflict == null ? null : conflict.in(part));
  }

  /** Passes stored rows on with the writer of the table that they are in. */
  void byTable(Batch rows, boolean keepsOrder, BiConsumer<TableWriter, Batch> action) {
    if (tree == null) {
      action.accept(writer(0), rows);
      return;
    }
    var tables = (LongVector) rows.column(width + Modify.TABLE_AT);
    BatchViews.split(
        rows,
        position -> tree.partOf((int) tables.getLong(position)),
        keepsOrder,
        (some, part) -> action.accept(writer(part), some));
  }

  /** Inserts rows into the named table, or into the partitions that they belong to. */
  private void insert(Batch rows, Kind event) {
    TreeTarget.Level levels = tree == null ? null : tree.levels();
    if (levels == null) {
      writer(0).insert(rows, event);
      return;
    }
    PartitionRouter known =
        router == null ? new PartitionRouter(levels, context, compiler) : router;
    router = known;
    Violation stray = known.route(rows);
    if (Each.any(target.checks(), TableTarget.Check::isOfPartition)) {
      Violation outside = constraintsOfNamed(Rows.ROUTED).firstViolation(rows, true);
      stray =
          outside != null && (stray == null || outside.index() <= stray.index()) ? outside : stray;
    }
    BatchViews.split(
        stray == null ? rows : BatchViews.range(rows, 0, stray.index()),
        known::partOf,
        keepsOrder(rows),
        (some, part) -> {
          TableWriter writer = writer(part);
          if (!hasLateTriggers) {
            writer.insert(writer.layout().ofTable(some, context.transaction()), event);
            return;
          }
          for (int i = 0; i < some.size(); i++) {
            Batch row = BatchViews.range(some, i, i + 1);
            writer.insert(writer.layout().ofTable(row, context.transaction()), event);
            settle();
          }
        });
    if (stray != null) {
      throw refusal(rows, stray);
    }
  }

  private RowConstraints constraintsOfNamed(Rows rows) {
    return new RowConstraints(this, target, new RowLayout(target, width, null), rows);
  }

  // ---- what the writers of tables call

  Modify plan() {
    return plan;
  }

  ExecutionContext context() {
    return context;
  }

  ExpressionCompiler compiler() {
    return compiler;
  }

  StatementTriggers.@Nullable OfRelation triggersOf(TableTarget table) {
    TableTarget.Triggered triggered = table.triggered();
    return triggered == null || triggers == null ? null : triggers.of(triggered);
  }

  boolean isTree() {
    return tree != null;
  }

  /** Whether an updated row that leaves its partition goes to another. */
  boolean mayMove() {
    return tree != null && tree.mayMove();
  }

  boolean isMerge() {
    return plan.kind() == Kind.MERGE;
  }

  /** Whether the former rows of the whole statement are deleted already. */
  boolean hasRetired() {
    return hasRetired;
  }

  boolean needsRowIds() {
    return returning.needsRowIds();
  }

  boolean hasTransitions(Kind kind) {
    return namedTriggers != null && namedTriggers.hasTransitions(kind);
  }

  boolean hasChecks(Rows rows) {
    for (int i = 0; i < target.checks().size(); i++) {
      if (target.checks().get(i).rows() == rows) {
        return true;
      }
    }
    return false;
  }

  /** Whether RETURNING, a trigger or a function shows in which order rows are written. */
  boolean showsOrder() {
    return plan.returning() != null
        || plan.traits().hasLateEffects()
        || isRowByRow()
        || hasTriggers();
  }

  /** Whether rows of different tables or actions must not overtake each other. */
  boolean keepsOrder(Batch rows) {
    return rows.size() <= FEW_ROWS || showsOrder();
  }

  /**
   * The last step of rows that a table has taken.
   *
   * @param former the rows that were there; null for new rows, or when nobody needs them
   */
  void written(
      TableWriter table,
      Kind event,
      @Nullable Batch former,
      Batch rows,
      @Nullable NewRowIds names) {
    Batch named = table.layout().named(rows);
    if (moving != null) {
      moving.written(named);
    }
    if (isCheckedByViews(event)) {
      require(table.constraints(Rows.SHOWN), rows);
    }
    if (namedTriggers != null && namedTriggers.hasTransitions(event)) {
      namedTriggers.capture(
          event,
          former == null ? null : table.layout().named(former),
          event == Kind.DELETE ? null : named);
    }
    returning.add(named, names, table.tableOid(), event == Kind.UPDATE);
  }

  /** WITH CHECK OPTION. */
  private boolean isCheckedByViews(Kind event) {
    return event != Kind.DELETE && hasChecks(Rows.SHOWN);
  }

  private void require(RowConstraints constraints, Batch rows) {
    Violation violation = constraints.firstViolation(rows, false);
    if (violation != null) {
      throw refusal(rows, violation);
    }
  }

  /** Inserts updated rows that their partition has deleted. Both have the named table's columns. */
  void move(MovedKeys keys, Batch former, Batch rows) {
    if (namedTriggers != null && namedTriggers.hasTransitions(movedAs(Kind.DELETE))) {
      namedTriggers.capture(movedAs(Kind.DELETE), former, null);
    }
    moving = keys;
    keys.follow(former, rows, () -> insert(rows, Kind.UPDATE));
    moving = null;
  }

  /** Transition tables show a row that moves as updated; for MERGE they show both of its steps. */
  Kind movedAs(Kind step) {
    return plan.kind() == Kind.MERGE ? step : Kind.UPDATE;
  }

  /** Fires BEFORE or INSTEAD OF triggers, and notes the row for which one fails. */
  Batch before(
      StatementTriggers.OfRelation own,
      Kind kind,
      @Nullable Batch former,
      Batch rows,
      @Nullable Predicate<Batch> isInPartition) {
    settle();
    try {
      return own.before(kind, former, rows, isInPartition);
    } catch (OrreryException e) {
      refusedPosition = own.lastPosition();
      throw e;
    }
  }

  /** The error for a row, unless storage has one for an earlier row. */
  OrreryException refusal(Batch rows, Violation violation) {
    eachWriter(TableWriter::appendGathered);
    context.transaction().flush();
    refusedPosition = rows.position(violation.index());
    return violation.error();
  }

  /** Notes rows that were deleted when their turn came. */
  void retired(Batch rows, int rowIdColumn) {
    for (int i = 0; plan.kind() == Kind.MERGE && i < rows.size(); i++) {
      merged.add(place(rows, i, rowIdColumn));
    }
  }

  private static RowMoves.Place place(Batch rows, int index, int rowIdColumn) {
    return new RowMoves.Place(
        ((LongVector) rows.column(rowIdColumn + Modify.CHUNK_AT)).getLong(rows.position(index)),
        ((LongVector) rows.column(rowIdColumn + Modify.ROW_AT)).getLong(rows.position(index)));
  }

  /** The error for rows of which the transaction has deleted one since the statement began. */
  OrreryException changedTwice(Batch rows, int rowIdColumn, Kind kind) {
    if (plan.kind() != Kind.MERGE) {
      return changedByTrigger(kind);
    }
    boolean isByMerge = !isRowByRow() || merged.contains(place(rows, 0, rowIdColumn));
    return isByMerge ? mergedTwice() : changedByTrigger(Kind.MERGE);
  }

  private static OrreryException mergedTwice() {
    return OrreryException.of(
            SqlState.CARDINALITY_VIOLATION, "MERGE command cannot affect row a second time")
        .withHint("Ensure that not more than one source row matches any one target row.");
  }

  static OrreryException changedByTrigger(Kind kind) {
    return OrreryException.of(
            SqlState.TRIGGERED_DATA_CHANGE_VIOLATION,
            "tuple to be %s was already modified by an operation triggered by the current command",
            switch (kind) {
              case DELETE -> "deleted";
              case MERGE -> "updated or deleted";
              default -> "updated";
            })
        .withHint(
            "Consider using an AFTER trigger instead of a BEFORE trigger to propagate changes to"
                + " other rows.");
  }

  @Override
  public void close() {
    eachWriter(TableWriter::close);
    returning.close();
  }
}
