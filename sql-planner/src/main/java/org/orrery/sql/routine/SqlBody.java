package org.orrery.sql.routine;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.base.list.Each;
import org.orrery.base.seam.Clock;
import org.orrery.data.Batch;
import org.orrery.data.LongVector;
import org.orrery.data.Vector;
import org.orrery.data.type.BuiltinTypes;
import org.orrery.data.type.RecordShapes;
import org.orrery.data.type.SqlType;
import org.orrery.pgwire.spi.ResultColumn;
import org.orrery.sql.catalog.Catalog;
import org.orrery.sql.catalog.RoutineEntry;
import org.orrery.sql.exec.ValueErrors;
import org.orrery.sql.exec.rows.RowStore;
import org.orrery.sql.function.FunctionDef.Volatility;
import org.orrery.sql.parser.ast.PreparableStatement;
import org.orrery.sql.parser.ast.SelectStatement;
import org.orrery.sql.parser.ast.Statement;
import org.orrery.sql.parser.ast.UtilityStatement;
import org.orrery.sql.session.Given;
import org.orrery.sql.session.PlannedStatement;
import org.orrery.sql.session.SessionAccess;

/**
 * A routine in SQL: statements that run one after the other, the last of which gives its result.
 */
final class SqlBody implements RoutineBody {

  private record Part(Statement statement, String sql, RoutinePlan plan) {}

  private final SessionAccess session;
  private final RoutineEntry routine;
  private final List<Part> parts;

  /** The body that the parts were parsed from; null when it is a text. */
  private final @Nullable String named;

  /** The last catalog in which what the body writes had those names. */
  private Catalog namedIn;

  /** The plan of the last statement and the result that it was last found to fit. */
  private @Nullable Checked checked;

  private @Nullable BodyExpression expression;

  private @Nullable BatchedCalls batched;
  private final BatchAllowance allowance = new BatchAllowance();

  /** {@code isWhole} says whether the statement's one column is the whole result. */
  private record Checked(PlannedStatement plan, RoutineCall.Result result, boolean isWhole) {}

  private SqlBody(SessionAccess session, RoutineEntry routine, List<Part> parts) {
    this.session = session;
    this.routine = routine;
    this.parts = parts;
    this.named = routine.body(session.catalog());
    this.namedIn = session.catalog();
  }

  @Override
  public boolean isCurrent(Catalog catalog) {
    if (!catalog.equals(namedIn) && !Objects.equals(named, routine.body(catalog))) {
      return false;
    }
    namedIn = catalog;
    return true;
  }

  /** A routine for arguments of these types and of a collation. */
  static SqlBody of(
      SessionAccess session, RoutineEntry routine, List<SqlType> argumentTypes, int collationOid) {
    var names = new ArgumentNames(routine, argumentTypes, collationOid);
    var parts = new ArrayList<Part>();
    for (SqlStatements.Part part : SqlStatements.of(session.catalog(), routine)) {
      var plan = new RoutinePlan(session, argumentTypes, names, routine.body() != null);
      parts.add(new Part(part.statement(), part.sql(), plan));
    }
    return new SqlBody(session, routine, parts);
  }

  @Override
  public @Nullable Object value(RoutineCall call) {
    RoutineCall.Result result = call.result();
    var first = new @Nullable Object[1];
    boolean[] isFound = {false};
    Clock clock = session.runner().evaluation().clock();
    long start = clock.nanos();
    runAll(
        call,
        (columns, isWhole, batch) -> {
          if (!isFound[0] && batch.size() > 0) {
            isFound[0] = true;
            first[0] = value(result, isWhole, columns, row(columns, batch, 0));
          }
        });
    allowance.called(clock.nanos() - start);
    return first[0];
  }

  @Override
  public boolean takesTogether() {
    return allowance.isOpen();
  }

  @Override
  public boolean values(RoutineCall call, RoutineCalls calls) {
    boolean isDone = false;
    try {
      isDone = runTogether(call, calls);
    } catch (OrreryException e) {
      // A single call says whose error it is, if it is anybody's, and needs less memory.
      if (!ValueErrors.mayWaitForRow(e) && e.state() != SqlState.OUT_OF_MEMORY) {
        throw Contexts.add(e.at(OrreryException.NO_POSITION), place(1, true));
      }
    }
    if (!isDone) {
      allowance.failed();
    }
    return isDone;
  }

  private boolean runTogether(RoutineCall call, RoutineCalls calls) {
    RoutineCall.Result result = call.result();
    BatchedCalls together = batched(call);
    if (together == null) {
      return false;
    }
    PlannedStatement plan = together.plan();
    List<ResultColumn> all = Objects.requireNonNull(plan.columns());
    List<ResultColumn> columns = all.subList(1, all.size());
    boolean isWhole = SqlResult.check(session, routine, result, columns);
    boolean isAsItIs = isWhole && columns.getFirst().declared() == result.type();
    var values = new @Nullable Object[calls.position(calls.count() - 1) + 1];
    var isFound = new BitSet();
    boolean hasEnded =
        together.run(
            plan,
            allowance,
            calls,
            call.snapshot(),
            batch -> {
              Vector[] vectors = batch.columns();
              Batch own = batch.withColumns(Arrays.copyOfRange(vectors, 1, vectors.length));
              for (int i = 0; i < batch.size(); i++) {
                int row = (int) ((LongVector) vectors[0]).getLong(batch.position(i));
                if (!isFound.get(row)) {
                  isFound.set(row);
                  values[row] =
                      isAsItIs
                          ? vectors[1].get(batch.position(i))
                          : value(result, isWhole, columns, row(columns, own, i));
                }
              }
            });
    for (int i = 0; hasEnded && i < calls.count(); i++) {
      calls.result().set(calls.position(i), values[calls.position(i)]);
    }
    return hasEnded;
  }

  /** Null where the arguments cannot be columns, or where single calls may have better plans. */
  private @Nullable BatchedCalls batched(RoutineCall call) {
    if (parts.size() != 1
        || !(parts.getFirst().statement() instanceof SelectStatement query)
        || query.isSelectInto()
        || call.collationOid() != 0
        || routine.returnType() == BuiltinTypes.VOID
        || call.result().type().isConstrained()
        || !Each.all(routine.arguments(), each -> each.type() == each.type().base())) {
      return null;
    }
    PlannedStatement single = parts.getFirst().plan().of(query.first(1));
    if (BatchedCalls.goesByParameters(single) || !BatchedCalls.leavesNoTrace(single)) {
      return null;
    }
    if (batched == null) {
      batched = new BatchedCalls(session, routine, call.argumentTypes(), query.first(1));
    }
    return batched;
  }

  private static Row row(List<ResultColumn> columns, Batch batch, int index) {
    var types = new ArrayList<SqlType>(columns.size());
    for (ResultColumn column : columns) {
      types.add(column.type());
    }
    return Row.ofResult(columns, types).with(batch, index);
  }

  private @Nullable Object value(
      RoutineCall.Result result, boolean isWhole, List<ResultColumn> columns, Row row) {
    if (result.type() == BuiltinTypes.VOID) {
      return null;
    }
    ValueConversions conversions = Routines.of(session).resultConversions();
    if (isWhole) {
      // A value that has the domain already is not checked again: it may be an outer join's NULL.
      SqlType type = result.type();
      SqlType target = columns.getFirst().declared() == type ? type.base() : type;
      return conversions.convert(row.values()[0], row.types().getFirst(), target, -1);
    }
    return (result.isShapeless() ? row : conversions.fitted(row, result.shape())).toRecord();
  }

  @Override
  public void addRows(RoutineCall call, RowStore rows) {
    RoutineCall.Result result = call.result();
    runAll(
        call,
        (columns, isWhole, batch) -> {
          if (result.type() == BuiltinTypes.VOID) {
            return;
          }
          if (result.isShapeless() || (isWhole && result.isComposite())) {
            appendRecords(result, isWhole, columns, batch, rows);
          } else {
            rows.append(
                Routines.of(session).resultConversions().fitted(batch, columns, result.shape()));
          }
        });
  }

  /** Rows that come as records, or that the caller takes as records. */
  private void appendRecords(
      RoutineCall.Result result,
      boolean isWhole,
      List<ResultColumn> columns,
      Batch batch,
      RowStore rows) {
    for (int i = 0; i < batch.size(); i++) {
      Object record = value(result, isWhole, columns, row(columns, batch, i));
      Row row;
      if (result.isShapeless()) {
        row = new Row(List.of(""), rows.types(), new @Nullable Object[] {record});
      } else if (record == null) {
        row = result.shape();
      } else {
        SqlType type =
            result.type() == BuiltinTypes.RECORD ? columns.getFirst().type() : result.type();
        row = Row.ofRecord((byte[]) record, type.base());
        RecordShapes.requireQuerySpecified(row.types(), result.types());
        row = Routines.of(session).resultConversions().fitted(row, result.shape());
      }
      int _ = rows.appendRow(row.vectors(), 0);
    }
  }

  /** Takes rows of the last statement. */
  private interface Output {
    void accept(List<ResultColumn> columns, boolean isWhole, Batch batch);
  }

  private void runAll(RoutineCall call, Output output) {
    if (parts.isEmpty() || !(parts.getLast().statement() instanceof PreparableStatement)) {
      try {
        boolean _ = SqlResult.check(session, routine, call.result(), null);
      } catch (OrreryException e) {
        throw Contexts.add(e, place(0, false));
      }
    }
    for (int i = 0; i < parts.size(); i++) {
      boolean isLast = i == parts.size() - 1;
      boolean[] isPlanned = {false};
      try {
        Part part = parts.get(i);
        int number = i + 1;
        Object _ =
            Routines.of(session)
                .at(
                    () -> place(number, isPlanned[0]),
                    () -> run(part, call, isLast ? output : null, isPlanned));
      } catch (OrreryException e) {
        OrreryException inner =
            e.position() == OrreryException.NO_POSITION || routine.body() != null
                ? e
                : e.within(routine.source(), e.position());
        throw Contexts.add(inner.at(OrreryException.NO_POSITION), place(i + 1, isPlanned[0]));
      }
    }
  }

  private String place(int number, boolean isPlanned) {
    String name = "SQL function \"" + routine.name() + "\"";
    if (isPlanned) {
      return name + " statement " + number;
    }
    // PostgreSQL meets the errors of a single statement when it tries to inline the function.
    boolean mayInline =
        isPlainQuery() && !routine.returnsSet() && routine.returnType() != BuiltinTypes.RECORD;
    return name + (mayInline ? " during inlining" : " during startup");
  }

  /** Whether the body is one query that could stand in the place of a call. */
  private boolean isPlainQuery() {
    return parts.size() == 1
        && !routine.isProcedure()
        && !routine.isSecurityDefiner()
        && routine.settings().isEmpty()
        && parts.getFirst().statement() instanceof SelectStatement;
  }

  @SuppressWarnings("ReferenceEquality") // A plan that is kept is the same object.
  private boolean isWhole(PlannedStatement plan, RoutineCall.Result result) {
    if (checked == null || checked.plan() != plan || !checked.result().equals(result)) {
      checked =
          new Checked(plan, result, SqlResult.check(session, routine, result, plan.columns()));
    }
    return checked.isWhole();
  }

  /** Runs a statement; how many rows it gave. */
  private long run(Part part, RoutineCall call, @Nullable Output output, boolean[] isPlanned) {
    if (!(part.statement() instanceof PreparableStatement statement) || statement.isSelectInto()) {
      if (routine.volatility() != Volatility.VOLATILE
          && !(part.statement() instanceof UtilityStatement.Transaction)) {
        call.requireVolatile(Contexts.command(part.statement(), part.sql()));
      }
      isPlanned[0] = true;
      runCommand(part, call);
      return 0;
    }
    // A function of one value computes only the first row.
    boolean isFirst =
        output != null && !routine.returnsSet() && routine.returnType() != BuiltinTypes.VOID;
    PlannedStatement plan =
        part.plan()
            .of(isFirst && statement instanceof SelectStatement query ? query.first(1) : statement);
    // PostgreSQL inlines such a function in FROM, where it may then lock rows.
    if (plan.isWriting() || !routine.returnsSet() || routine.isStrict() || !isPlainQuery()) {
      call.requireAllowed(plan);
    }
    boolean isWhole = output != null && isWhole(plan, call.result());
    isPlanned[0] = true;
    session.authorize(plan);
    List<ResultColumn> columns = plan.columns();
    if (isFirst && output != null && columns != null) {
      if (expression == null || !expression.isOf(plan, session)) {
        expression = new BodyExpression(plan, session);
      }
      Batch row = expression.row(call);
      if (row != null) {
        output.accept(columns, isWhole, row);
        return 1;
      }
    }
    List<@Nullable Object> parameters = Arrays.asList(call.arguments());
    return session
        .runner()
        .run(
            plan,
            parameters,
            call.snapshot(),
            batch -> {
              if (columns != null && output != null) {
                output.accept(columns, isWhole, batch);
              }
            });
  }

  private void runCommand(Part part, RoutineCall call) {
    if (part.statement() instanceof UtilityStatement.Transaction control) {
      throw OrreryException.notSupported(
          "%s is not allowed in an SQL function", control.kind().name().replace('_', ' '));
    }
    if (part.statement() instanceof UtilityStatement.Copy copy && copy.file() == null) {
      throw OrreryException.of(
          SqlState.FEATURE_NOT_SUPPORTED, "cannot COPY to/from client in an SQL function");
    }
    var parameters =
        new Given(
            call.argumentTypes(),
            new ArgumentNames(routine, call.argumentTypes(), call.collationOid()),
            () -> Arrays.asList(call.arguments()));
    var _ = session.runner().run(part.statement(), part.sql(), parameters);
  }
}
