package org.orrery.sql.routine.plpgsql;

import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.Invariant;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.data.Batch;
import org.orrery.data.type.BuiltinTypes;
import org.orrery.data.type.RecordShapes;
import org.orrery.data.type.SqlType;
import org.orrery.pgwire.spi.ResultColumn;
import org.orrery.sql.exec.rows.RowStore;
import org.orrery.sql.routine.Contexts;
import org.orrery.sql.routine.RoutineCall;
import org.orrery.sql.routine.Routines;
import org.orrery.sql.routine.Row;
import org.orrery.sql.routine.ValueConversions;

/** The result of a call: given by RETURN, or row by row. */
final class Results {

  /** The result of a function that returns void. Unlike in SQL functions, it is not NULL. */
  private static final Long NOTHING = 0L;

  private final Frame frame;
  private final Queries queries;

  Results(Frame frame, Queries queries) {
    this.frame = frame;
    this.queries = queries;
  }

  /** RETURN. */
  void set(PlpgsqlStatement.Return result) {
    SqlFragment value = result.value();
    int variable = value == null ? -1 : value.variable();
    if (variable >= 0 && frame.variable(variable).isRow()) {
      frame.returned = frame.row(variable);
      frame.returnedType = frame.type(variable, Frame.WHOLE);
    } else if (value != null) {
      Queries.Value returned = queries.evaluate(value);
      frame.returned = returned.value();
      frame.returnedType = returned.type();
    }
    if (frame.returned != null
        && (frame.call().result().isComposite() || frame.call().routine().isTrigger())) {
      requireRow(frame.returnedType);
    }
  }

  /** The value of a finished call, as the routine's result type has it. */
  static @Nullable Object value(Frame frame) {
    RoutineCall.Result result = frame.call().result();
    List<Integer> outputs = frame.program().outputs();
    if (outputs.size() == 1 && !frame.call().routine().isProcedure()) {
      return frame.value(outputs.getFirst());
    }
    if (!outputs.isEmpty()) {
      return outputs(frame).toRecord();
    }
    if (result.type() == BuiltinTypes.VOID) {
      return frame.call().routine().isProcedure() ? null : NOTHING;
    }
    frame.place = "while casting return value to function's return type";
    Object returned = frame.returned;
    if (returned == null || !result.isComposite()) {
      return frame.convert(
          returned instanceof Row row ? row.toRecord() : returned,
          frame.returnedType,
          result.type(),
          -1);
    }
    Row row = returned instanceof Row each ? each : row(returned, frame.returnedType);
    if (result.isShapeless()) {
      return row.toRecord();
    }
    return fitted(frame, row, "returned record type does not match expected record type")
        .toRecord();
  }

  /** A value that must be a row, taken apart. */
  static Row row(Object value, SqlType type) {
    requireRow(type);
    return Row.ofRecord((byte[]) value, type.base());
  }

  private static void requireRow(SqlType type) {
    if (!type.isRow()) {
      throw OrreryException.of(
          SqlState.DATATYPE_MISMATCH,
          "cannot return non-composite value from function returning composite type");
    }
  }

  /** A row as the result has it; {@code message} is for a row with other fields. */
  private static Row fitted(Frame frame, Row row, String message) {
    RoutineCall.Result result = frame.call().result();
    Row fitted = row;
    if (row.type() == BuiltinTypes.RECORD || row.type() != result.type().base()) {
      RecordShapes.require(row.types(), row::typmod, result.types(), message);
      fitted = Routines.of(frame.session()).conversions().fitted(row, result.shape());
    }
    if (result.type().isConstrained()) {
      Object _ = frame.convert(fitted.toRecord(), result.type().base(), result.type(), -1);
    }
    return fitted;
  }

  /** The output variables as a row. */
  private static Row outputs(Frame frame) {
    List<Integer> outputs = frame.program().outputs();
    var values = new @Nullable Object[outputs.size()];
    var types = new SqlType[values.length];
    for (int i = 0; i < values.length; i++) {
      values[i] = frame.value(outputs.get(i));
      types[i] = frame.variable(outputs.get(i)).type();
    }
    return new Row(frame.call().result().names(), List.of(types), values);
  }

  private RowStore rows() {
    if (frame.call().result().isShapeless()) {
      throw OrreryException.notSupported(
          "materialize mode required, but it is not allowed in this context");
    }
    RowStore rows = frame.rows;
    if (rows == null) {
      throw Invariant.broken("rows of a routine that gives one value");
    }
    return rows;
  }

  /** RETURN NEXT. */
  void add(PlpgsqlStatement.ReturnNext next) {
    RowStore rows = rows();
    RoutineCall.Result result = frame.call().result();
    List<Integer> outputs = frame.program().outputs();
    SqlFragment written = next.value();
    Row row;
    if (written == null && outputs.size() > 1) {
      row = outputs(frame);
    } else {
      Queries.Value value =
          written != null
              ? queries.evaluate(written)
              : new Queries.Value(
                  frame.value(outputs.getFirst()), frame.type(outputs.getFirst(), Frame.WHOLE));
      Row held =
          written != null && written.variable() >= 0 && !result.isComposite()
              ? onlyField(written.variable(), result.type())
              : null;
      if (held != null) {
        row = held;
      } else if (result.isComposite() && value.value() != null) {
        boolean isVariable = written == null || written.variable() >= 0;
        Row whole = written == null ? null : rowOf(written.variable());
        row =
            fitted(
                frame,
                whole == null ? row(value.value(), value.type()) : whole,
                isVariable
                    ? "wrong record type supplied in RETURN NEXT"
                    : "returned record type does not match expected record type");
      } else {
        row = result.shape();
        if (!result.isComposite()) {
          row.values()[0] = frame.convert(value.value(), value.type(), result.type(), -1);
        }
      }
    }
    int _ = rows.appendRow(row.vectors(), 0);
  }

  /** The row of a variable if its one field has a type, which a set of that type takes; or null. */
  private @Nullable Row onlyField(int variable, SqlType type) {
    Row row = rowOf(variable);
    return row != null && row.types().equals(List.of(type)) ? row : null;
  }

  /** The row that a variable holds, with the domains of its fields; null for any other value. */
  private @Nullable Row rowOf(int variable) {
    return variable >= 0 && frame.variable(variable).isRow() ? frame.row(variable) : null;
  }

  /** RETURN QUERY. */
  void addAll(PlpgsqlStatement.Query query) {
    if (query instanceof PlpgsqlStatement.Query.Written(SqlFragment sql)) {
      try (Queries.Result result = queries.run(sql, Long.MAX_VALUE)) {
        addAll(result, sql.place());
      }
      return;
    }
    Queries.Composed composed = queries.compose((PlpgsqlStatement.Query.Dynamic) query);
    try (Queries.Result result = queries.run(composed, Long.MAX_VALUE)) {
      addAll(result, "SQL statement \"" + composed.sql() + "\"");
    }
  }

  private void addAll(Queries.Result result, String place) {
    RowStore rows = rows();
    try {
      if (result.columns() == null) {
        throw OrreryException.of(
            SqlState.SYNTAX_ERROR, "%s query does not return tuples", result.command());
      }
      List<ResultColumn> columns = result.columns();
      RecordShapes.require(
          Queries.types(columns),
          i -> columns.get(i).typmod(),
          rows.types(),
          "structure of query does not match function result type");
    } catch (OrreryException e) {
      throw Contexts.add(e, place);
    }
    ValueConversions conversions = Routines.of(frame.session()).conversions();
    Row shape = frame.call().result().shape();
    RowStore.Reader reader = result.rows().reader();
    for (Batch batch = reader.next(); batch != null; batch = reader.next()) {
      // A column may lack a field's modifier or domain, or be the text that a record has for an
      // enum.
      rows.append(conversions.fitted(batch, Objects.requireNonNull(result.columns()), shape));
    }
    frame.rowCount = result.rowCount();
    frame.setFound(result.rowCount() > 0);
  }

  /** An error with where the call was. */
  static OrreryException withContext(OrreryException error, Frame frame) {
    return Contexts.add(error, context(frame));
  }

  /** Where the call is, as contexts show it. */
  static String context(Frame frame) {
    return context(frame, frame.current);
  }

  /** The context of an error for a call that was at another statement. */
  static String context(Frame frame, @Nullable PlpgsqlStatement current) {
    String routine = "PL/pgSQL function " + frame.program().name();
    String place = frame.place;
    if (place != null) {
      return routine + (frame.placeLine > 0 ? " line " + frame.placeLine : "") + " " + place;
    }
    return current == null
        ? routine
        : routine + " line " + current.line() + " at " + current.label();
  }
}
