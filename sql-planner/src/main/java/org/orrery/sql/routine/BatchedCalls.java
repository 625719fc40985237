package org.orrery.sql.routine;

import static java.util.Objects.requireNonNull;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.orrery.base.seam.Clock;
import org.orrery.data.Batch;
import org.orrery.data.LongVector;
import org.orrery.data.Vector;
import org.orrery.data.type.BuiltinTypes;
import org.orrery.data.type.Oids;
import org.orrery.data.type.SqlType;
import org.orrery.sql.catalog.ColumnEntry;
import org.orrery.sql.catalog.Relation;
import org.orrery.sql.catalog.RoutineEntry;
import org.orrery.sql.catalog.SystemRelation;
import org.orrery.sql.exec.plan.Expr;
import org.orrery.sql.exec.plan.Exprs;
import org.orrery.sql.exec.plan.PhysicalPlan;
import org.orrery.sql.exec.plan.Plans;
import org.orrery.sql.exec.plan.RowSource;
import org.orrery.sql.exec.rows.VectorCopy;
import org.orrery.sql.function.EvaluationContext;
import org.orrery.sql.parser.ast.Expression;
import org.orrery.sql.parser.ast.QualifiedName;
import org.orrery.sql.parser.ast.QueryBody;
import org.orrery.sql.parser.ast.SelectStatement;
import org.orrery.sql.parser.ast.TableRef;
import org.orrery.sql.parser.ast.TargetItem;
import org.orrery.sql.session.PlannedStatement;
import org.orrery.sql.session.SessionAccess;
import org.orrery.sql.session.StatementRunner;
import org.orrery.sql.session.Variables;
import org.orrery.storage.api.Snapshot;

/**
 * The query of a SQL function for the arguments of many calls at once: {@code SELECT number, body.*
 * FROM calls, LATERAL (query) body}. Starting a plan costs more than its few rows do, and a LATERAL
 * runs for a batch of outer rows. Thread: the session's.
 */
final class BatchedCalls {

  /** No statement can write a name with a zero byte, so these names hide nothing of the query. */
  private static final String CALLS = "\0calls";

  private static final String BODY = "\0body";
  private static final String NUMBER = "\0number";
  private static final String ARGUMENT = "\0argument";

  private final SessionAccess session;
  private final List<SqlType> types;
  private final SelectStatement statement;
  private final RoutinePlan plan;

  /** The rows of {@link #CALLS} while the plan runs. */
  private @Nullable Batch calls;

  /** For a query that gives one row at most, and arguments of these types. */
  BatchedCalls(
      SessionAccess session, RoutineEntry routine, List<SqlType> types, SelectStatement query) {
    this.session = session;
    this.types = types;
    this.statement = forAllCalls(query);
    this.plan =
        new RoutinePlan(
            session,
            List.of(),
            new Names(new ArgumentNames(routine, types), relation(routine)),
            routine.body() != null);
  }

  private static SelectStatement forAllCalls(SelectStatement query) {
    int at = query.position();
    List<TargetItem> targets =
        List.of(
            new TargetItem(new Expression.ColumnRef(List.of(NUMBER), false, at), null, at),
            new TargetItem(new Expression.ColumnRef(List.of(BODY), true, at), null, at));
    List<TableRef> from =
        List.of(
            new TableRef.Relation(new QualifiedName(List.of(CALLS), at), false, null, null, at),
            new TableRef.Subquery(query, true, new TableRef.Alias(BODY, List.of(), at), at));
    return SelectStatement.of(QueryBody.Select.of(targets, from, null, at));
  }

  /** It has the routine's OID, by which no relation is found to lock or to ask privileges for. */
  private Relation relation(RoutineEntry routine) {
    var columns = new ArrayList<ColumnEntry>();
    columns.add(new ColumnEntry(1, NUMBER, BuiltinTypes.INT4, -1, true, null, false, null));
    for (int i = 0; i < types.size(); i++) {
      columns.add(new ColumnEntry(i + 2, ARGUMENT + i, types.get(i), -1, false, null, false, null));
    }
    return new SystemRelation(
        routine.oid(), routine.schemaOid(), CALLS, columns, true, new Calls());
  }

  /**
   * Whether nobody can tell how often and in which order a plan runs, so that single calls can take
   * over after an error. Reading a user's type from a text may call any function.
   */
  static boolean leavesNoTrace(PlannedStatement single) {
    return !single.isWriting()
        && !single.locksRows()
        && !Plans.callsRoutine(single.plan(), _ -> true)
        && !Plans.hasExpression(
            single.plan(),
            node ->
                Exprs.isVolatileCall(node)
                    || (node instanceof Expr.TextCast cast && !Oids.isBuiltIn(cast.type().oid())));
  }

  /** Whether the values of its parameters choose how a plan reads, as an outer row's cannot. */
  static boolean goesByParameters(PlannedStatement single) {
    return single.variants() != null
        || Plans.has(
            single.plan(),
            node ->
                node instanceof PhysicalPlan.TableScan scan
                    && !scan.indexes().optional().isEmpty());
  }

  /** The plan, whose relations are locked. Its first column is the position of a call's row. */
  PlannedStatement plan() {
    return plan.of(statement);
  }

  /** Runs {@link #plan()} for some calls; false if it has not ended in the time allowed. */
  boolean run(
      PlannedStatement planned,
      BatchAllowance allowance,
      RoutineCalls rows,
      @Nullable Snapshot snapshot,
      Consumer<Batch> output) {
    var positions = new int[rows.count()];
    var numbers = new LongVector(positions.length);
    for (int i = 0; i < positions.length; i++) {
      positions[i] = rows.position(i);
      numbers.setLong(i, positions[i]);
    }
    var columns = new Vector[types.size() + 1];
    columns[0] = numbers;
    for (int i = 0; i < types.size(); i++) {
      columns[i + 1] = Vector.allocate(types.get(i).kind(), positions.length);
      VectorCopy.gather(rows.arguments()[i], positions, 0, positions.length, columns[i + 1], 0);
    }
    calls = new Batch(columns, positions.length);
    StatementRunner runner = session.runner();
    Clock clock = runner.evaluation().clock();
    long start = clock.nanos();
    try {
      boolean hasEnded =
          runner.endsWithin(
              allowance.nanosFor(rows.count()),
              () -> {
                long _ = runner.run(planned, List.of(), snapshot, output);
              });
      allowance.ran(rows.count(), clock.nanos() - start);
      return hasEnded;
    } finally {
      calls = null;
    }
  }

  private final class Calls implements RowSource {

    @Override
    public void produce(EvaluationContext context, Consumer<Batch> output) {
      output.accept(requireNonNull(calls));
    }

    @Override
    public boolean isOfCalls() {
      return true;
    }
  }

  /** The arguments as columns of {@link #CALLS}. */
  private record Names(ArgumentNames arguments, Relation calls) implements Variables {

    @Override
    public @Nullable Variable find(List<String> name) {
      return arguments.find(name) instanceof Variable.Value argument
          ? new Variable.Column(ARGUMENT + argument.parameter(), argument.type())
          : null;
    }

    @Override
    public @Nullable Relation rows(String name) {
      return name.equals(CALLS) ? calls : null;
    }

    @Override
    public boolean yieldToColumns() {
      return true;
    }
  }
}
