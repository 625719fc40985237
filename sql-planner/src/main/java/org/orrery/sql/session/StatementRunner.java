package org.orrery.sql.session;

import java.util.List;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.orrery.data.Batch;
import org.orrery.data.type.SqlType;
import org.orrery.pgwire.spi.ResultColumn;
import org.orrery.sql.exec.rows.QueryMemory;
import org.orrery.sql.exec.rows.RowStore;
import org.orrery.sql.function.EvaluationContext;
import org.orrery.sql.parser.ParsedStatement;
import org.orrery.sql.parser.ast.PreparableStatement;
import org.orrery.sql.parser.ast.Statement;
import org.orrery.storage.api.Snapshot;

/**
 * Runs the statements of routines, inside the statement that called them. Thread: the session's.
 */
public interface StatementRunner {

  /** A plan whose relations are locked and have not changed since it was made. */
  PlannedStatement locked(Supplier<PlannedStatement> plans);

  /** The statements of a text that a routine has made; the session remembers recent texts. */
  List<ParsedStatement> parse(String sql);

  /**
   * Plans the only statement of such a text and locks its relations. The session keeps the plan as
   * it keeps the plans of its client's texts.
   */
  Kept plan(PreparableStatement statement, String sql, List<@Nullable SqlType> types);

  /**
   * A plan that the session keeps.
   *
   * @param literals its parameters if it serves all texts that differ in literals only; else empty
   */
  record Kept(PlannedStatement plan, List<@Nullable Object> literals) {}

  /**
   * Runs a plan to its end.
   *
   * @param snapshot what the statement sees; null for a new snapshot
   * @param output takes the rows, which it must not keep
   * @return rows given or, when it gives none, written
   */
  long run(
      PlannedStatement plan,
      List<@Nullable Object> parameters,
      @Nullable Snapshot snapshot,
      Consumer<Batch> output);

  /**
   * Runs a statement that has no plan.
   *
   * @param parameters for the query of a cursor, of CREATE TABLE AS or of EXPLAIN
   */
  Result run(Statement statement, String sql, Given parameters);

  /**
   * Runs a statement that may need a transaction to itself, such as VACUUM. The caller has made
   * sure by {@link SessionAccess#refuseBlock} that no other statement shares the transaction.
   */
  Result runAlone(Statement statement, String sql);

  /**
   * What a statement without a plan gave.
   *
   * @param columns null when it gives no rows
   */
  record Result(String tag, @Nullable List<ResultColumn> columns, RowStore rows) {}

  /**
   * Opens a cursor that lasts as long as the transaction.
   *
   * @param name null for one to be chosen
   * @param snapshot what it sees; null for a new snapshot
   * @param scroll what was declared; null for nothing
   * @param isHeld whether it outlasts the transaction, as the cursor of a loop does
   * @return its name
   */
  String openCursor(
      @Nullable String name,
      String sql,
      PlannedStatement plan,
      List<@Nullable Object> parameters,
      @Nullable Snapshot snapshot,
      @Nullable Boolean scroll,
      boolean isHeld);

  /** Opens a cursor over rows that a statement without a plan has given. */
  String openCursor(
      @Nullable String name,
      String sql,
      List<ResultColumn> columns,
      RowStore rows,
      @Nullable Boolean scroll,
      boolean isHeld);

  /** The columns of an open cursor's rows. */
  List<ResultColumn> columns(String cursor);

  /** Closes a cursor if it is open. */
  void closeCursor(String name);

  /** The next rows of an open cursor: FETCH, but for what a statement costs. */
  Result next(String cursor, int count);

  /** Memory for rows that a routine keeps. */
  QueryMemory memory();

  /** The client's statement that runs. */
  EvaluationContext evaluation();

  /** Begins a sub-transaction. */
  void begin();

  /** Ends the innermost sub-transaction, with what it did or without. */
  void end(boolean isKept);

  /** Ends the implicit transaction and starts another. */
  void nextTransaction(boolean isCommitted);

  /** Applies a routine's SET clause, until the action that it gives is run. */
  Runnable setWhile(String name, String value);

  /** COMMIT or ROLLBACK of a procedure; {@code isChained} keeps the transaction's modes. */
  void endTransaction(boolean isCommitted, boolean isChained);

  /** Runs work without effects, and stops it after some time; whether it has ended before. */
  boolean endsWithin(long nanos, Runnable work);

  /** Settings have changed within the statement. */
  void refresh();

  /** A handler has taken the error of a cancel request or a timeout, which comes only once. */
  void cancelHandled();
}
