package org.orrery.sql.timeseries.toolkit;

import static org.orrery.sql.function.FunctionList.required;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiFunction;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.orrery.data.BytesVector;
import org.orrery.data.Vector;
import org.orrery.data.type.SqlType;
import org.orrery.sql.function.EvaluationContext;
import org.orrery.sql.function.FunctionDef.Volatility;
import org.orrery.sql.function.FunctionList;
import org.orrery.sql.function.FunctionList.Parameter;

/**
 * Declares the functions of one kind of summary.
 *
 * @param type the summary's type
 * @param decode reads a value of the type
 * @param resume reads a {@link Summary#state}; null unless other nodes may aggregate parts of the
 *     rows
 */
record SummaryFunctions<S extends Summary<S>>(
    FunctionList list,
    SqlType type,
    Function<ByteBuffer, S> decode,
    @Nullable Function<ByteBuffer, S> resume) {

  /** For a summary whose values can be merged in any order. */
  SummaryFunctions(FunctionList list, SqlType type, Function<ByteBuffer, S> decode) {
    this(list, type, decode, decode);
  }

  /**
   * For a summary that depends on which rows are neighbours in time. A node that has only some of
   * the rows cannot make a part of it.
   */
  static <S extends Summary<S>> SummaryFunctions<S> ofSeries(
      FunctionList list, SqlType type, Function<ByteBuffer, S> decode) {
    return new SummaryFunctions<>(list, type, decode, null);
  }

  /** Makes the summary of a group for its first row. */
  @FunctionalInterface
  interface Maker<S> {
    S make(Vector[] arguments, int row);
  }

  /** Adds a row that counts. */
  @FunctionalInterface
  interface RowReader<S> {
    void add(S summary, Vector[] arguments, int row);
  }

  /** Computes a value of a summary and further arguments, none of which is NULL. */
  @FunctionalInterface
  interface Reader<S> {
    @Nullable Object read(S summary, EvaluationContext context, Object[] arguments);
  }

  private record RowStep<S>(Maker<S> maker, RowReader<S> reader, int optional)
      implements SummaryAccumulator.Step<S> {

    @Override
    public S add(@Nullable S known, Vector[] arguments, int row) {
      S summary = known == null ? maker.make(arguments, row) : known;
      reader.add(summary, arguments, row);
      return summary;
    }

    @Override
    public boolean takesNull(int argument) {
      return argument == optional;
    }
  }

  /** An aggregate that makes summaries of the rows without NULLs. */
  void aggregate(String name, List<SqlType> types, Maker<S> maker, RowReader<S> reader) {
    aggregateWithOptional(name, types, -1, maker, reader);
  }

  /** An aggregate whose argument at the index {@code optional} may be NULL. */
  void aggregateWithOptional(
      String name, List<SqlType> types, int optional, Maker<S> maker, RowReader<S> reader) {
    var step = new RowStep<>(maker, reader, optional);
    list.aggregate(name, types, type, (_, _, _) -> accumulator(step));
  }

  /** {@code rollup}, which puts summaries together. */
  void rollup() {
    rollup("rollup");
  }

  /** Declares the rollup under another name. */
  void rollup(String name) {
    SummaryAccumulator.Step<S> step =
        (known, arguments, row) -> {
          S more = at((BytesVector) arguments[0], row);
          if (known == null) {
            return more;
          }
          known.merge(more);
          return known;
        };
    list.aggregate(name, List.of(type), type, (_, _, _) -> accumulator(step));
  }

  private SummaryAccumulator<S> accumulator(SummaryAccumulator.Step<S> step) {
    return resume == null
        ? new SummaryAccumulator<>(step)
        : new SummaryAccumulator.Portable<>(resume, step);
  }

  private S at(BytesVector values, int row) {
    return decode.apply(
        ByteBuffer.wrap(values.data(), values.offsets()[row], values.lengths()[row]));
  }

  /** A summary from a value. */
  S of(Object value) {
    return decode.apply(ByteBuffer.wrap((byte[]) value));
  }

  /** A function of the summary alone. */
  void reader(String name, SqlType result, Function<S, @Nullable Object> read) {
    reader(name, result, List.of(), (summary, _, _) -> read.apply(summary));
  }

  /** A function of the summary, which is its first argument, and others. */
  void reader(String name, SqlType result, List<Parameter> others, Reader<S> reader) {
    var parameters = new ArrayList<Parameter>();
    parameters.add(required("summary", type));
    parameters.addAll(others);
    list.scalar(
        name,
        parameters,
        result,
        Volatility.STABLE,
        (context, a, _) -> {
          Object[] given = given(a);
          return given == null ? null : reader.read(of(given[0]), context, given);
        });
  }

  /**
   * A function of a value and a summary, in this order, and the accessor, whose summary is first.
   *
   * @param type the type of the value and of the result
   */
  void valueReader(String name, String accessor, SqlType type, BiFunction<S, Object, Object> read) {
    list.scalar(
        name,
        List.of(required("value", type), required("sketch", this.type)),
        type,
        Volatility.IMMUTABLE,
        (_, a, _) -> {
          Object[] given = given(a);
          return given == null ? null : read.apply(of(given[1]), given[0]);
        });
    reader(
        accessor,
        type,
        List.of(required("value", type)),
        (summary, _, a) -> read.apply(summary, a[1]));
  }

  /** The arguments; null when one of them is. */
  static Object @Nullable [] given(@Nullable Object[] arguments) {
    var given = new Object[arguments.length];
    for (int i = 0; i < given.length; i++) {
      Object argument = arguments[i];
      if (argument == null) {
        return null;
      }
      given[i] = argument;
    }
    return given;
  }
}
