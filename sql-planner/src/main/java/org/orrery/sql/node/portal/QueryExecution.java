package org.orrery.sql.node.portal;

import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.orrery.data.Batch;
import org.orrery.data.LongVector;
import org.orrery.pgwire.spi.ResultColumn;
import org.orrery.pgwire.spi.ResultSink;
import org.orrery.sql.catalog.ChunkRelation;
import org.orrery.sql.exec.ExecutionContext;
import org.orrery.sql.exec.PlanMeasures;
import org.orrery.sql.exec.plan.Exprs;
import org.orrery.sql.exec.plan.Plans;
import org.orrery.sql.exec.rows.RowStore;
import org.orrery.sql.session.PlannedStatement;
import org.orrery.sql.session.RerunOperator;

/** Runs a planned statement. */
public final class QueryExecution implements Execution {

  private final PlannedStatement planned;
  private final List<PlannedStatement> running;
  private final ExecutionContext context;

  private boolean isCursor;
  private boolean mayPause;
  private @Nullable ResultSink ruleClient;
  private @Nullable RerunOperator operator;
  private @Nullable Batch first;
  private boolean isDone;
  private long rowsWritten;
  private long needed = 1;

  /**
   * A run that has not begun.
   *
   * @param running the session's statements at work, which this one joins while it computes rows
   */
  public QueryExecution(
      PlannedStatement planned, ExecutionContext context, List<PlannedStatement> running) {
    this.planned = planned;
    this.running = running;
    this.context = context;
  }

  public PlannedStatement planned() {
    return planned;
  }

  /** Says that a cursor reads the rows, perhaps only the first ones. */
  public QueryExecution forCursor() {
    isCursor = true;
    return this;
  }

  /** Has its operators count their rows and time. */
  public void measure(PlanMeasures measures) {
    context.measure(measures);
  }

  /**
   * A query then makes its calls with effects, and skips locked rows, only for the rows that are
   * fetched.
   */
  @Override
  public void mayStopEarly() {
    mayPause = true;
    isCursor |=
        !planned.isWriting()
            && (planned.locksRows()
                ? planned.locksAsFetched()
                : Plans.hasExpression(planned.plan(), Exprs::changesState));
  }

  @Override
  public void need(long rowCount) {
    needed = rowCount;
  }

  @Override
  public void showRuleRows(ResultSink sink) {
    ruleClient = sink;
  }

  @Override
  public @Nullable List<ResultColumn> columns() {
    return planned.columns();
  }

  @Override
  public void begin() {
    if (planned.isWriting() || Plans.isConstant(planned.plan())) {
      first = next();
    }
  }

  @Override
  public @Nullable Batch next() {
    Batch ahead = first;
    if (ahead != null) {
      first = null;
      return ahead;
    }
    running.add(planned);
    try {
      return nextBatch();
    } finally {
      running.removeLast();
    }
  }

  private @Nullable Batch nextBatch() {
    if (isDone) {
      return null;
    }
    context.checkCancelled();
    RerunOperator operator = operator();
    if (planned.columns() == null) {
      for (Batch batch = operator.next(); batch != null; batch = operator.next()) {
        rowsWritten += ((LongVector) batch.column(0)).getLong(batch.position(0));
      }
      sendRuleRows(operator.context());
      close();
      return null;
    }
    operator.need(needed);
    Batch batch = operator.next();
    if (batch == null) {
      close();
    }
    return batch;
  }

  private RerunOperator operator() {
    if (operator == null) {
      operator = new RerunOperator(planned, context, isCursor);
      if (mayPause) {
        operator.mayPause();
      }
    }
    return operator;
  }

  /** Whether the rows that are left may be computed after the transaction has written. */
  public boolean bearsWrites() {
    return !isDone && operator().bearsWrites();
  }

  /** Whether a failure leaves nothing to roll back. Even a stable function may call a writer. */
  public boolean failsCleanly() {
    return !planned.locksRows() && !Plans.callsRoutine(planned.plan(), _ -> true);
  }

  /** Whether it names a hypertable or one of its chunks. */
  public boolean readsChunksOf(int tableOid) {
    return planned.uses(tableOid)
        || planned.dependencies().stream()
            .anyMatch(
                each ->
                    each.relation() instanceof ChunkRelation chunk
                        && chunk.table().oid() == tableOid);
  }

  private void sendRuleRows(ExecutionContext last) {
    PlannedStatement.RuleQuery query = planned.ruleQuery();
    if (query != null && ruleClient != null) {
      ruleClient.beginRows(query.columns());
      RowStore.Reader rows = Objects.requireNonNull(last.stored(query.number())).reader();
      for (Batch batch = rows.next(); batch != null; batch = rows.next()) {
        ruleClient.rows(batch, context.format());
      }
    }
  }

  /** Whether it only reads. */
  public boolean isQuery() {
    return planned.kind() == PlannedStatement.Kind.SELECT;
  }

  /** Rows written when there are none to give, else those given. */
  public long rowCount(long given) {
    return planned.columns() == null ? rowsWritten : given;
  }

  @Override
  public String tag(long rows) {
    return planned.kind().tag(rowCount(rows));
  }

  @Override
  public void close() {
    isDone = true;
    if (operator != null) {
      operator.close();
      operator = null;
    }
  }
}
