package org.orrery.sql.node.portal;

import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.data.Batch;
import org.orrery.data.type.SqlType;
import org.orrery.pgwire.spi.ResultColumn;
import org.orrery.sql.exec.ValueErrors;
import org.orrery.sql.exec.plan.PhysicalPlan;
import org.orrery.sql.exec.plan.Plans;
import org.orrery.sql.exec.rows.QueryMemory;
import org.orrery.sql.exec.rows.RowStore;
import org.orrery.sql.parser.ast.Statement;
import org.orrery.sql.parser.ast.UtilityStatement;
import org.orrery.sql.pgcatalog.SessionStatement;
import org.orrery.sql.session.PlannedStatement;

/**
 * A statement bound to its parameters, or a cursor. Gives its rows in pieces. Thread: the
 * session's.
 */
public final class Portal implements AutoCloseable {

  private final String name;
  private final @Nullable Statement statement;
  private final @Nullable List<ResultColumn> columns;
  private final boolean isHeld;
  private final boolean isCursor;
  private final String sql;
  private final long createdMicros;
  private @Nullable Execution execution;
  private @Nullable CursorRows rows;
  private @Nullable Batch batch;

  /**
   * Its query, if it is a started portal of the protocol that computes rows as they are fetched.
   */
  private @Nullable PlannedStatement reading;

  /** The error that comes after the kept rows; see {@link #materialize}. */
  private @Nullable OrreryException pending;

  private int given;
  private boolean isDone;
  private boolean isFromBefore;
  private boolean isLeaving;
  private boolean isGiving;
  private boolean hasFailed;
  private long spentNanos;
  private long spentRows;

  public Portal(
      String name,
      String sql,
      @Nullable Statement statement,
      @Nullable List<ResultColumn> columns,
      @Nullable Execution execution,
      long createdMicros,
      boolean isCursor,
      boolean isHeld) {
    this.name = name;
    this.sql = sql;
    this.statement = statement;
    this.columns = columns;
    this.execution = execution;
    this.isCursor = isCursor;
    this.isHeld = isHeld;
    this.createdMicros = createdMicros;
  }

  public String name() {
    return name;
  }

  public String sql() {
    return sql;
  }

  /** What it runs; null for an empty statement. */
  public @Nullable Statement statement() {
    return statement;
  }

  /** Columns with the formats asked for; null for no rows. */
  public @Nullable List<ResultColumn> columns() {
    return columns;
  }

  /** Gives a cursor a memory of its rows. */
  public void remember(CursorRows cursorRows) {
    rows = cursorRows;
  }

  /** Where a cursor stands; null for a portal of the protocol. */
  public @Nullable CursorRows rows() {
    return rows;
  }

  /** Whether it outlives its transaction. */
  public boolean isHeld() {
    return isHeld;
  }

  /** The transaction that declared it has ended. */
  public void outlive() {
    isFromBefore = true;
  }

  /** Its transaction is ending, and it has all its rows. */
  public void leaveTables() {
    isLeaving = true;
  }

  /** Whether it no longer holds up changes of the tables that it has read. */
  private boolean hasLeftTables() {
    return isLeaving || isFromBefore;
  }

  /** Whether the transaction that declared it has ended. */
  public boolean isFromBefore() {
    return isFromBefore;
  }

  /** The rows without the hidden columns that hold row ids. */
  public Batch shown(Batch given) {
    if (columns == null || given.columns().length == columns.size()) {
      return given;
    }
    var visible = new Batch(Arrays.copyOf(given.columns(), columns.size()), given.rowCount());
    visible.select(given.selection(), given.size());
    return visible;
  }

  /** Counts what it has done before the client asks for more. */
  public void addSpent(long nanos, long rowCount) {
    spentNanos += nanos;
    spentRows += rowCount;
  }

  /** Time of its former runs. */
  public long spentNanos() {
    return spentNanos;
  }

  /** Rows of its former runs. */
  public long spentRows() {
    return spentRows;
  }

  /** As {@code pg_cursors} shows it. */
  public SessionStatement.Cursor shown() {
    boolean isBinary =
        columns != null && !columns.isEmpty() && columns.getFirst().format() == 1 && isCursor;
    boolean isScrollable = rows != null && rows.isScrollable();
    return new SessionStatement.Cursor(name, sql, createdMicros, isHeld, isBinary, isScrollable);
  }

  /** Whether it has run to its end. */
  public boolean isDone() {
    return isDone;
  }

  /** The running statement; null before its first execution. */
  public @Nullable Execution execution() {
    return execution;
  }

  public void start(Execution started) {
    execution = started;
    // PostgreSQL runs a write or EXECUTE to its end at once, so these hold up nothing.
    if (started instanceof QueryExecution query
        && !query.planned().isWriting()
        && !(statement instanceof UtilityStatement.Execute)) {
      reading = query.planned();
    }
  }

  /** Whether it is a portal of the protocol whose plan does without the rows of a storage. */
  public boolean leavesOut(long storageId) {
    return rows == null
        && reading != null
        && !Plans.has(
            reading.plan(),
            node ->
                node instanceof PhysicalPlan.TableScan scan
                    && scan.table().storageId() == storageId);
  }

  /** Whether it is a cursor over a relation, or a query of it that has more rows to give. */
  public boolean reads(int relationOid) {
    if (hasFailed) {
      return false;
    }
    return rows == null
        ? !isDone && reading != null && reading.uses(relationOid)
        : !hasLeftTables() && rows.reads(relationOid);
  }

  /**
   * Gives up to {@code rowsMax} further rows.
   *
   * @param output takes them
   * @return rows given; the portal {@link #isDone} when there are no more
   */
  public long run(long rowsMax, Consumer<Batch> output) {
    if (isGiving) {
      throw cannotRun();
    }
    requireSound();
    isGiving = true;
    try {
      return give(rowsMax, output);
    } catch (RuntimeException e) {
      fail();
      throw e;
    } finally {
      isGiving = false;
    }
  }

  /** A run, a FETCH or its transaction has failed, so that it cannot go on. */
  public void fail() {
    hasFailed = true;
  }

  /** Whether it can give no more rows, see {@link #fail}. */
  public boolean hasFailed() {
    return hasFailed;
  }

  /** Refuses with {@code 55000} a portal that has failed. */
  void requireSound() {
    if (hasFailed) {
      throw cannotRun();
    }
  }

  private OrreryException cannotRun() {
    return OrreryException.of(
        SqlState.OBJECT_NOT_IN_PREREQUISITE_STATE, "portal \"%s\" cannot be run", name);
  }

  /** Whether it gives rows right now, on behalf of which functions may write. */
  public boolean isGiving() {
    return isGiving;
  }

  private long give(long rowsMax, Consumer<Batch> output) {
    Execution running = Objects.requireNonNull(execution);
    long sent = 0;
    while (!isDone) {
      if (batch == null || given == batch.size()) {
        // One more look even when the limit is reached would run ahead; PostgreSQL does not.
        if (sent == rowsMax) {
          return sent;
        }
        running.need(rowsMax - sent);
        batch = running.next();
        given = 0;
        if (batch == null) {
          if (pending != null) {
            throw pending;
          }
          isDone = true;
          break;
        }
      }
      if (sent == rowsMax) {
        return sent;
      }
      int count = (int) Math.min(rowsMax - sent, batch.size() - given);
      output.accept(slice(batch, given, count));
      given += count;
      sent += count;
    }
    return sent;
  }

  private static Batch slice(Batch batch, int first, int count) {
    return first == 0 && count == batch.size() ? batch : batch.range(first, first + count);
  }

  /** Whether it has kept all its rows, without an error among them. */
  public boolean isKept() {
    return execution instanceof UtilityExecution && pending == null;
  }

  /**
   * Runs to the end and keeps the rows, so that nothing of the transaction is needed any more.
   *
   * @param mayWait whether an error that a value causes is kept for who asks for its row
   */
  public void materialize(List<SqlType> types, QueryMemory memory, boolean mayWait) {
    var rest = new RowStore(types, memory.share("A cursor"));
    try {
      run(Long.MAX_VALUE, rest::append);
    } catch (RuntimeException e) {
      if (!(mayWait && e instanceof OrreryException error && ValueErrors.isOfValue(error))) {
        rest.close();
        throw e;
      }
      pending = error;
      hasFailed = false;
    }
    closeExecution();
    isDone = false;
    batch = null;
    given = 0;
    execution = UtilityExecution.rows("SELECT", columns == null ? List.of() : columns, rest);
  }

  @Override
  public void close() {
    closeExecution();
    if (rows != null) {
      rows.close();
    }
  }

  private void closeExecution() {
    if (execution != null) {
      execution.close();
    }
  }
}
