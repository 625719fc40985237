package org.orrery.sql.routine.plpgsql;

import java.util.List;
import java.util.Objects;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.Invariant;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.data.Batch;
import org.orrery.data.type.ArrayValue;
import org.orrery.data.type.BuiltinTypes;
import org.orrery.data.type.SqlType;
import org.orrery.data.type.TypeNames;
import org.orrery.sql.exec.rows.RowStore;
import org.orrery.sql.parser.ParsedStatement;
import org.orrery.sql.parser.ast.PreparableStatement;
import org.orrery.sql.parser.ast.SelectStatement;
import org.orrery.sql.parser.ast.UtilityStatement;
import org.orrery.sql.routine.Routines;
import org.orrery.sql.routine.Row;
import org.orrery.sql.routine.plpgsql.PlpgsqlStatement.Block;
import org.orrery.sql.routine.plpgsql.PlpgsqlStatement.Branch;
import org.orrery.sql.routine.plpgsql.PlpgsqlStatement.ForInteger;
import org.orrery.sql.routine.plpgsql.PlpgsqlStatement.ForRows;
import org.orrery.sql.routine.plpgsql.PlpgsqlStatement.Foreach;
import org.orrery.sql.routine.plpgsql.PlpgsqlStatement.Handler;
import org.orrery.sql.routine.plpgsql.PlpgsqlStatement.Into;
import org.orrery.sql.routine.plpgsql.PlpgsqlStatement.Target;
import org.orrery.sql.session.StatementRunner;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Runs the statements of one call. */
final class Interpreter {

  private static final Logger LOG = LoggerFactory.getLogger(Interpreter.class);

  /** Rows of a function's loop that are fetched one by one, before {@link #FETCHED_ROWS} are. */
  private static final int SINGLE_ROWS = 10;

  /** As in PostgreSQL, so that no row is computed that it would not compute. */
  private static final int FETCHED_ROWS = 50;

  /** How a statement ended. */
  enum End {
    NEXT,
    EXIT,
    CONTINUE,
    RETURN
  }

  private final Frame frame;
  private final Queries queries;
  private final Results results;
  private final Cursors cursors;
  private final Assigner assigner;

  /** Loops around the current statement over the rows of an INSERT, UPDATE or DELETE. */
  private int writingLoops;

  Interpreter(Frame frame) {
    this.frame = frame;
    this.queries = new Queries(frame);
    this.results = new Results(frame, queries);
    this.assigner = new Assigner(frame, queries);
    this.cursors = new Cursors(frame, queries, assigner);
  }

  private End runAll(List<PlpgsqlStatement> statements) {
    for (int i = 0, count = statements.size(); i < count; i++) {
      End end = run(statements.get(i));
      if (end != End.NEXT) {
        return end;
      }
    }
    return End.NEXT;
  }

  /** Runs a statement; where it was is known when it fails. */
  End run(PlpgsqlStatement statement) {
    PlpgsqlStatement around = frame.current;
    frame.current = statement;
    frame.step();
    End end = End.NEXT;
    if (statement instanceof PlpgsqlStatement.Assignment assignment) {
      assigner.assign(assignment.target(), assignment.value());
    } else if (statement instanceof PlpgsqlStatement.If choice) {
      Branch taken = taken(choice.branches());
      end = runAll(taken == null ? choice.otherwise() : taken.body());
    } else if (statement instanceof PlpgsqlStatement.Exit exit) {
      end = exit(exit);
    } else {
      frame.endStretch();
      end = dispatch(statement);
      frame.endStretch();
    }
    frame.current = around;
    return end;
  }

  private End exit(PlpgsqlStatement.Exit exit) {
    SqlFragment condition = exit.condition();
    if (condition != null && !queries.isTrue(condition)) {
      return End.NEXT;
    }
    frame.goal = exit.name();
    return exit.isContinue() ? End.CONTINUE : End.EXIT;
  }

  private End dispatch(PlpgsqlStatement statement) {
    return switch (statement) {
      case Block block -> block(block);

      case PlpgsqlStatement.Case choice -> choice(choice);
      case PlpgsqlStatement.Loop loop -> loop(loop);
      case ForInteger loop -> integers(loop);
      case ForRows loop -> rows(loop);
      case Foreach loop -> foreach(loop);

      case PlpgsqlStatement.Return result -> {
        results.set(result);
        yield End.RETURN;
      }
      default -> {
        simple(statement);
        yield End.NEXT;
      }
    };
  }

  private void simple(PlpgsqlStatement statement) {
    switch (statement) {
      case PlpgsqlStatement.ReturnNext next -> results.add(next);
      case PlpgsqlStatement.ReturnQuery(int _, var query) -> results.addAll(query);
      case PlpgsqlStatement.Perform(int _, SqlFragment query) -> {
        Queries.Result result = queries.run(query, 0);
        frame.rowCount = result.rowCount();
        frame.setFound(result.rowCount() > 0);
      }
      case PlpgsqlStatement.Sql sql -> sql(sql);
      case PlpgsqlStatement.Call call -> call(call);
      case PlpgsqlStatement.Execute execute -> execute(execute);
      case PlpgsqlStatement.Raise raise -> new Messages(frame, queries).raise(raise);
      case PlpgsqlStatement.Assert check -> new Messages(frame, queries).check(check);
      case PlpgsqlStatement.GetDiagnostics diagnostics ->
          new Messages(frame, queries).diagnostics(diagnostics);
      case PlpgsqlStatement.Open open -> cursors.open(open);
      case PlpgsqlStatement.Fetch fetch -> cursors.fetch(fetch);
      case PlpgsqlStatement.Close close -> cursors.close(close);
      case PlpgsqlStatement.EndTransaction end -> endTransaction(end);
      case PlpgsqlStatement.Nothing _ -> {
        // NULL does nothing.
      }
      default -> throw Invariant.broken("not a simple statement: " + statement);
    }
  }

  private void endTransaction(PlpgsqlStatement.EndTransaction end) {
    if (frame.call().isAtomic() || Routines.of(frame.session()).isAtomic()) {
      throw OrreryException.of(
          SqlState.INVALID_TRANSACTION_TERMINATION, "invalid transaction termination");
    }
    if (writingLoops > 0) {
      throw OrreryException.of(
          SqlState.OBJECT_NOT_IN_PREREQUISITE_STATE,
          "cannot perform transaction commands inside a cursor loop that is not read-only");
    }
    frame.session().runner().endTransaction(end.isCommit(), end.isChained());
    frame.forgetSnapshot();
  }

  // ---- blocks

  private End block(Block block) {
    for (Variable variable : block.declared()) {
      initialize(variable);
    }
    End end = block.handlers().isEmpty() ? runAll(block.body()) : guarded(block);
    if (end == End.EXIT && block.name() != null && block.name().equals(frame.goal)) {
      frame.goal = null;
      return End.NEXT;
    }
    return end;
  }

  /** Runs the body of a block with handlers as a sub-transaction. */
  private End guarded(Block block) {
    StatementRunner runner = frame.session().runner();
    OrreryException around = frame.handled;
    PlpgsqlStatement aroundAt = frame.handledAt;
    OrreryException error;
    runner.begin();
    boolean isDone = false;
    try {
      End end = runAll(block.body());
      isDone = true;
      runner.end(true);
      return end;
    } catch (OrreryException e) {
      error = e;
    } finally {
      if (!isDone) {
        runner.end(false);
      }
    }
    Handler handler = handler(block, error);
    if (handler == null) {
      throw error;
    }
    if (error.isFault()) {
      // The session never sees an error that is handled.
      LOG.error("routine.internal_error_handled", error);
    }
    if (error.state() == SqlState.QUERY_CANCELED) {
      runner.cancelHandled();
    }
    frame.place = null;
    frame.placeLine = 0;
    frame.handled = error;
    frame.handledAt = frame.current;
    frame.current = block;
    var errors = block.errorVariables();
    if (errors != null) {
      frame.put(errors.state(), Frame.text(error.code()));
      frame.put(errors.message(), Frame.text(error.message()));
    }
    try {
      return runAll(handler.body());
    } finally {
      frame.handled = around;
      frame.handledAt = aroundAt;
    }
  }

  private static @Nullable Handler handler(Block block, OrreryException error) {
    for (Handler handler : block.handlers()) {
      if (handler.conditions().stream().anyMatch(condition -> condition.matches(error))) {
        return handler;
      }
    }
    return null;
  }

  private void initialize(Variable variable) {
    frame.clear(variable.number());
    frame.place = "during statement block local variable initialization";
    frame.placeLine = variable.line();
    SqlFragment initial = variable.initial();
    if (initial != null) {
      Queries.Value value = queries.evaluate(initial);
      frame.assign(variable.number(), value.value(), value.type());
    } else if (variable.cursor() != null) {
      frame.put(variable.number(), Frame.text(variable.name()));
    } else if (variable.type().isConstrained()) {
      frame.assign(variable.number(), null, variable.type().base());
    }
    frame.place = null;
    frame.placeLine = 0;
  }

  private @Nullable Branch taken(List<Branch> branches) {
    for (int i = 0, count = branches.size(); i < count; i++) {
      Branch branch = branches.get(i);
      if (queries.isTrue(branch.condition())) {
        return branch;
      }
    }
    return null;
  }

  private End choice(PlpgsqlStatement.Case choice) {
    if (choice.operand() != null) {
      Queries.Value operand = queries.evaluate(choice.operand());
      frame.hold(choice.variable(), operand.value(), operand.type());
    }
    Branch taken = taken(choice.branches());
    if (taken != null) {
      return runAll(taken.body());
    }
    if (choice.otherwise() == null) {
      throw OrreryException.of(SqlState.CASE_NOT_FOUND, "case not found")
          .withHint("CASE statement is missing ELSE part.");
    }
    return runAll(choice.otherwise());
  }

  // ---- loops

  /** Whether a loop goes on after its body ended so; {@code ends} gets how the loop ends if not. */
  private boolean goesOn(@Nullable String name, End end, End[] ends) {
    ends[0] = End.NEXT;
    if (end == End.NEXT) {
      return true;
    }
    boolean isMeant = frame.goal == null || frame.goal.equals(name);
    if (end == End.RETURN || !isMeant) {
      ends[0] = end;
      return false;
    }
    frame.goal = null;
    return end == End.CONTINUE;
  }

  private End loop(PlpgsqlStatement.Loop loop) {
    End[] end = {End.NEXT};
    SqlFragment condition = loop.condition();
    LoopStep[] body = LoopStep.of(loop.body());
    while (condition == null || queries.isTrue(condition)) {
      frame.step();
      if (!goesOn(loop.name(), LoopStep.run(body, frame, this), end)) {
        break;
      }
    }
    return end[0];
  }

  private long bound(SqlFragment fragment, String what) {
    Queries.Value value = queries.evaluate(fragment);
    Object number = frame.convert(value.value(), value.type(), BuiltinTypes.INT4, -1);
    if (number == null) {
      throw OrreryException.of(
          SqlState.NULL_VALUE_NOT_ALLOWED, "%s of FOR loop cannot be null", what);
    }
    return (Long) number;
  }

  private End integers(ForInteger loop) {
    long first = bound(loop.lower(), "lower bound");
    long last = bound(loop.upper(), "upper bound");
    long step = loop.step() == null ? 1 : bound(loop.step(), "BY value");
    if (step <= 0) {
      throw OrreryException.of(
          SqlState.INVALID_PARAMETER_VALUE, "BY value of FOR loop must be greater than zero");
    }
    End[] end = {End.NEXT};
    boolean isAny = false;
    boolean isReverse = loop.isReverse();
    int variable = loop.variable();
    LoopStep[] body = LoopStep.of(loop.body());
    for (long i = first; isReverse ? i >= last : i <= last; i += isReverse ? -step : step) {
      isAny = true;
      frame.values[variable] = i;
      frame.step();
      End ofBody = LoopStep.run(body, frame, this);
      if (ofBody != End.NEXT && !goesOn(loop.name(), ofBody, end)) {
        break;
      }
    }
    frame.setFound(isAny);
    return end[0];
  }

  private End rows(ForRows loop) {
    boolean isHeld = !frame.call().isAtomic();
    return switch (loop.query()) {
      case PlpgsqlStatement.Query.OfCursor query -> rows(loop, query);
      case PlpgsqlStatement.Query.Written(SqlFragment sql) ->
          LoopExits.readsOnDemand(loop, sql.statement())
              ? firstRows(loop, cursors.openUnnamed(sql, isHeld))
              : allRows(loop, queries.run(sql, Long.MAX_VALUE));
      case PlpgsqlStatement.Query.Dynamic dynamic -> {
        Queries.Composed composed = queries.compose(dynamic);
        List<ParsedStatement> all = queries.parse(composed);
        yield all.size() == 1
                && all.getFirst().statement() instanceof SelectStatement query
                && LoopExits.readsOnDemand(loop, query)
            ? firstRows(loop, cursors.openUnnamed(composed, query, isHeld))
            : allRows(loop, queries.run(composed, Long.MAX_VALUE));
      }
    };
  }

  /** FOR over rows that have all been computed. */
  private End allRows(ForRows loop, Queries.Result result) {
    int around = writingLoops;
    try (result) {
      writingLoops += result.isWriting() ? 1 : 0;
      return rows(loop, result);
    } finally {
      writingLoops = around;
    }
  }

  /** FOR over a query whose rows are computed only as far as the loop goes. */
  private End firstRows(ForRows loop, String cursor) {
    try {
      return rows(loop, cursor, frame.call().isAtomic() ? FETCHED_ROWS : 1);
    } finally {
      frame.session().runner().closeCursor(cursor);
    }
  }

  /** FOR over a cursor, which stands at the row that the body runs for. */
  private End rows(ForRows loop, PlpgsqlStatement.Query.OfCursor query) {
    Object before = frame.value(query.cursor());
    Boolean scroll = Objects.requireNonNull(frame.variable(query.cursor()).cursor()).scroll();
    String cursor = cursors.open(query.cursor(), query, scroll, !frame.call().isAtomic());
    frame.put(query.cursor(), Frame.text(cursor));
    try {
      return rows(loop, cursor, 1);
    } finally {
      frame.session().runner().closeCursor(cursor);
      if (before == null) {
        frame.put(query.cursor(), null);
      }
    }
  }

  /** Fetches the first rows singly, and the later ones {@code together}. */
  private End rows(ForRows loop, String cursor, int together) {
    End[] end = {End.NEXT};
    long fetched = 0;
    boolean goesOn = true;
    while (goesOn) {
      frame.endStretch();
      StatementRunner.Result next = cursors.next(cursor, fetched < SINGLE_ROWS ? 1 : together);
      Row shape = Row.ofResult(next.columns(), next.rows().types());
      fetched += next.rows().rowCount();
      if (fetched == 0) {
        assigner.assignNoRow(loop.targets(), shape);
      }
      goesOn = next.rows().rowCount() > 0 && runFor(loop, shape, next.rows(), end);
    }
    frame.setFound(fetched > 0);
    return end[0];
  }

  /** Runs a loop's body for some rows; whether the loop goes on after them. */
  private boolean runFor(ForRows loop, Row shape, RowStore rows, End[] end) {
    RowStore.Reader reader = rows.reader();
    for (Batch batch = reader.next(); batch != null; batch = reader.next()) {
      for (int i = 0; i < batch.size(); i++) {
        assigner.assignRow(loop.targets(), shape.with(batch, i));
        if (!goesOn(loop.name(), runAll(loop.body()), end)) {
          return false;
        }
      }
    }
    return true;
  }

  private End rows(ForRows loop, Queries.Result result) {
    if (result.columns() == null) {
      throw Queries.noCursor(result.command());
    }
    End[] end = {End.NEXT};
    boolean isAny = result.rows().rowCount() > 0;
    frame.endStretch();
    if (isAny) {
      boolean _ = runFor(loop, result.shape(), result.rows(), end);
    } else {
      assigner.assignNoRow(loop.targets(), result.shape());
    }
    frame.setFound(isAny);
    return end[0];
  }

  @SuppressWarnings("ReferenceEquality") // There is one object for NULL.
  private End foreach(Foreach loop) {
    Queries.Value value = queries.evaluate(loop.array());
    if (value.value() == null) {
      throw OrreryException.of(
          SqlState.NULL_VALUE_NOT_ALLOWED, "FOREACH expression must not be null");
    }
    SqlType element = value.type().base().element();
    if (element == null) {
      throw OrreryException.of(
          SqlState.DATATYPE_MISMATCH,
          "FOREACH expression must yield an array, not type %s",
          TypeNames.format(value.type(), -1));
    }
    ArrayValue array = Arrays.of(element, value.value());
    List<Object> slices = Arrays.slices(array, loop.slice());
    SqlType type = loop.slice() == 0 ? element : value.type().base();
    Target first = loop.targets().getFirst();
    boolean takesArrays =
        loop.targets().size() == 1
            && frame
                .type(
                    first.variable(),
                    first.field() == null
                        ? Frame.WHOLE
                        : frame.field(first.variable(), first.field()))
                .isArray();
    if (takesArrays != (loop.slice() > 0)) {
      throw OrreryException.of(
          SqlState.DATATYPE_MISMATCH,
          "%s",
          takesArrays
              ? "FOREACH loop variable must not be of an array type"
              : "FOREACH ... SLICE loop variable must be of an array type");
    }
    End[] end = {End.NEXT};
    boolean isAny = false;
    for (Object slice : slices) {
      isAny = true;
      assigner.assignElement(loop.targets(), slice == Arrays.NULL ? null : slice, type);
      if (!goesOn(loop.name(), runAll(loop.body()), end)) {
        break;
      }
    }
    frame.setFound(isAny);
    return end[0];
  }

  // ---- SQL

  private void sql(PlpgsqlStatement.Sql sql) {
    Into into = sql.into();
    if (into != null) {
      sql.statement()
          .limitTo(into.isStrict() || ExtraCheck.TOO_MANY_ROWS.isOn(frame.session()) ? 2 : 1);
    }
    Queries.Result result = queries.run(sql.statement(), into == null ? 1 : 2);
    if (into == null && result.columns() != null) {
      OrreryException error =
          OrreryException.of(SqlState.SYNTAX_ERROR, "query has no destination for result data");
      throw result.command().equals("SELECT")
          ? error.withHint("If you want to discard the results of a SELECT, use PERFORM instead.")
          : error;
    }
    frame.rowCount = result.rowCount();
    if (sql.statement().statement() instanceof PreparableStatement) {
      frame.setFound(result.rowCount() > 0);
    }
    if (into == null) {
      return;
    }
    FrameNames names = sql.statement().names();
    Supplier<List<String>> parameters =
        () -> names == null ? List.of() : names.shown(frame, queries);
    boolean isOne = into.isStrict() || result.isWriting();
    if (result.columns() != null
        && result.rowCount() > 1
        && (isOne || ExtraCheck.TOO_MANY_ROWS.isOn(frame.session()))) {
      OrreryException error =
          strict(SqlState.TOO_MANY_ROWS, parameters)
              .withHint("Make sure the query returns a single row, or use LIMIT 1.");
      if (isOne) {
        throw error;
      }
      ExtraCheck.TOO_MANY_ROWS.report(frame.session(), error);
    }
    into(into, result, parameters);
    frame.rowCount = Math.min(1, result.rowCount());
  }

  private void execute(PlpgsqlStatement.Execute execute) {
    Into into = execute.into();
    Queries.Composed composed = queries.compose(execute.query());
    Queries.Result result = queries.run(composed, into == null ? 0 : 2);
    frame.rowCount = result.rowCount();
    if (into != null) {
      into(
          into,
          result,
          () ->
              IntStream.range(0, composed.values().size())
                  .mapToObj(
                      i ->
                          queries.shown(
                              "$" + (i + 1),
                              composed.values().get(i),
                              Objects.requireNonNull(composed.types().get(i))))
                  .toList());
    }
  }

  /** The error of a statement with no row or with too many. */
  private OrreryException strict(SqlState state, Supplier<List<String>> parameters) {
    List<String> shown =
        frame.program().options().printsStrictParameters() ? parameters.get() : List.of();
    return OrreryException.of(
            state,
            "query returned %s",
            state == SqlState.NO_DATA_FOUND ? "no rows" : "more than one row")
        .withDetail(shown.isEmpty() ? null : "parameters: " + String.join(", ", shown));
  }

  private void into(Into into, Queries.Result result, Supplier<List<String>> parameters) {
    if (result.columns() == null) {
      throw OrreryException.of(
          SqlState.SYNTAX_ERROR, "INTO used with a command that cannot return data");
    }
    if (into.isStrict() && result.rowCount() != 1) {
      throw strict(
          result.rowCount() == 0 ? SqlState.NO_DATA_FOUND : SqlState.TOO_MANY_ROWS, parameters);
    }
    Row shape = result.shape();
    Batch batch = result.rows().reader().next();
    if (batch == null) {
      assigner.assignNoRow(into.targets(), shape);
    } else {
      assigner.assignRow(into.targets(), shape.with(batch, 0));
    }
  }

  private void call(PlpgsqlStatement.Call call) {
    if (call.statement().statement() instanceof UtilityStatement.Call written) {
      queries.call(call.statement(), written);
    } else {
      var _ = queries.run(call.statement(), 0);
    }
  }
}
