package org.orrery.sql.node;

import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.function.BooleanSupplier;
import java.util.function.IntSupplier;
import java.util.function.Supplier;
import java.util.function.ToIntBiFunction;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.OrreryException;
import org.orrery.data.Batch;
import org.orrery.data.LongVector;
import org.orrery.pgwire.spi.Bundle;
import org.orrery.pgwire.spi.ResultColumn;
import org.orrery.pgwire.spi.ResultSink;
import org.orrery.sql.exec.ExecutionContext;
import org.orrery.sql.exec.operator.OperatorFactory;
import org.orrery.sql.exec.plan.Modify;
import org.orrery.sql.exec.rows.RowStore;
import org.orrery.sql.exec.write.BundledWrite;
import org.orrery.sql.node.portal.Portal;
import org.orrery.sql.node.portal.QueryExecution;
import org.orrery.sql.node.transaction.SessionTransaction;
import org.orrery.sql.session.PlannedStatement;

/**
 * Runs executions of a write together, on trial. A trial that fails, gives a notice or has to wait
 * for a lock is taken back, and its executions run alone. So the client gets each error and notice
 * from the right execution, and locks are waited for in the client's order. Thread: the session's.
 */
final class WriteBundle implements Bundle {

  /** Fewer executions run faster alone. */
  static final int EXECUTIONS_MIN = 12;

  /** The same for UPDATE and DELETE, whose bundles must set up a join. */
  private static final int JOINED_MIN = 32;

  /** The most bytes of RETURNING that wait for their answers. */
  private static final int RETURNED_BYTES_MAX = 8 << 20;

  /**
   * The executions that wait.
   *
   * @param parameters gives a row for each; null or an error if one does not fit
   * @param plan gives their statement's plan as it is now, with its relations locked
   * @param runner runs a trial as a statement of the session
   */
  record Executions(
      int count,
      Supplier<@Nullable Batch> parameters,
      Supplier<@Nullable PlannedStatement> plan,
      ToIntBiFunction<Portal, IntSupplier> runner) {}

  /** An execution that has run alone, with its plan and that plan for bundles. */
  record Model(Portal portal, PlannedStatement single, BundledWrite write) {}

  private final SqlSession session;
  private final SessionTransaction transaction;
  private final Portal model;
  private final PlannedStatement single;
  private final BundledWrite write;
  private final Executions executions;

  /** For each execution its row in {@link #returned}, or -1 if it has written none. */
  private final int[] rows;

  private RowStore returned = new RowStore(List.of());
  private @Nullable Batch given;
  private int[] forerunners = {};

  /** Where the executions end that have run together, or must run alone. */
  private int end;

  private boolean hasRun;

  WriteBundle(
      SqlSession session, SessionTransaction transaction, Model model, Executions executions) {
    this.session = session;
    this.transaction = transaction;
    this.model = model.portal;
    this.single = model.single;
    this.write = model.write;
    this.executions = executions;
    this.rows = new int[executions.count];
  }

  @Override
  public boolean run(int execution) {
    if (execution >= end) {
      end = given == null ? rows.length : endOfIndependent(execution);
      hasRun =
          end - execution >= executionsMin()
              && executions.runner.applyAsInt(model, () -> tryFrom(execution)) > 0;
    }
    return hasRun;
  }

  private int executionsMin() {
    return write.isJoined() ? JOINED_MIN : EXECUTIONS_MIN;
  }

  private int endOfIndependent(int first) {
    int next = first + 1;
    while (next < rows.length && forerunners[next] < first) {
      next++;
    }
    return next;
  }

  /** Returns how many executions have run. */
  @SuppressWarnings("ReferenceEquality") // plans are told apart by identity
  private int tryFrom(int first) {
    if (given == null) {
      if (!succeeds(this::computeGiven)) {
        return 0;
      }
      end = endOfIndependent(first);
    }
    if (end - first < executionsMin() || executions.plan.get() != single) {
      return 0;
    }
    Modify plan = write.of(Objects.requireNonNull(given), first, end);
    Runnable uncount = transaction.counters().markWrites();
    if (!session.sequenceValues().onTrial(() -> succeeds(() -> execute(plan, first)))) {
      uncount.run();
      return 0;
    }
    session.meter().end(end - first, returned.rowCount());
    return end - first;
  }

  /** Takes work back unless it succeeds. Errors of earlier statements' rows surface before it. */
  private boolean succeeds(BooleanSupplier work) {
    transaction.beginInner(session.portals().mark());
    session.cancellation().setImpatient(true);
    boolean isDone = false;
    try {
      isDone = session.notices().succeedsSilently(work);
    } catch (OrreryException e) {
      // An execution that runs alone meets the error again, if it is its own.
      session.cancellation().checkRequest();
      if (e.state().endsSession()) {
        throw e;
      }
    } finally {
      session.cancellation().setImpatient(false);
      transaction.endInner(isDone);
    }
    return isDone;
  }

  private boolean computeGiven() {
    Batch parameters = executions.parameters.get();
    if (parameters == null) {
      return false;
    }
    try (ExecutionContext values = session.access().executionOfValues(List.of())) {
      Batch computed = write.given(parameters, new OperatorFactory(values).expressions());
      forerunners = write.forerunners(computed);
      given = computed;
      return true;
    }
  }

  /** False if the result is too large, or an execution has written more than one row. */
  private boolean execute(Modify plan, int first) {
    Arrays.fill(rows, first, end, -1);
    returned = new RowStore(plan.types());
    try (QueryExecution query = session.router().query(single.returning(plan), List.of(), null)) {
      for (Batch batch = query.next(); batch != null; batch = query.next()) {
        var numbers = (LongVector) batch.column(batch.columns().length - 1);
        for (int i = 0; i < batch.size(); i++) {
          int execution = (int) numbers.getLong(batch.position(i));
          if (rows[execution] >= 0) {
            return false;
          }
          rows[execution] = returned.rowCount() + i;
        }
        returned.append(batch);
        if (returned.retainedBytes() > RETURNED_BYTES_MAX) {
          return false;
        }
      }
    }
    return true;
  }

  @Override
  public void answer(int execution, ResultSink sink) {
    int row = rows[execution];
    List<ResultColumn> columns = model.columns();
    if (columns != null) {
      sink.beginRows(columns);
      if (row >= 0) {
        int position = RowStore.positionOf(row);
        var page = new Batch(Arrays.copyOf(returned.pageOf(row), columns.size()), position + 1);
        sink.rows(page.range(position, position + 1), session.access().statement().format());
      }
    }
    sink.commandComplete(single.kind().tag(row < 0 ? 0 : 1));
  }
}
