package org.orrery.sql.pgcatalog;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.orrery.base.setting.SessionSettings;
import org.orrery.data.LongVector;
import org.orrery.data.Vector;
import org.orrery.data.type.SqlType;
import org.orrery.sql.exec.rows.RowStore;
import org.orrery.sql.function.EvaluationContext;
import org.orrery.sql.function.FunctionContribution;
import org.orrery.sql.function.ScalarKernel;
import org.orrery.sql.function.SetFunction;
import org.orrery.sql.function.kernel.Kernels;
import org.orrery.sql.function.text.Quoting;
import org.orrery.sql.parser.lexer.TokenBuffer;

/**
 * Collects implementations of {@code pg_proc} rows. Each implementation computes one row's value,
 * or null.
 */
public final class Contributions {

  private final List<FunctionContribution> list = new ArrayList<>();

  /** A boolean of a row; null for NULL. */
  @FunctionalInterface
  public interface Answer {
    @Nullable Boolean apply(EvaluationContext context, Vector[] arguments, int row);
  }

  /** A number of a row; null for NULL. */
  @FunctionalInterface
  public interface Count {
    @Nullable Long apply(EvaluationContext context, Vector[] arguments, int row);
  }

  public List<FunctionContribution> list() {
    return List.copyOf(list);
  }

  public void add(FunctionContribution contribution) {
    list.add(contribution);
  }

  public void scalar(String signature, ScalarKernel kernel) {
    list.add(FunctionContribution.scalar(signature, kernel));
  }

  /** A function that gives text or a name. */
  public void text(String signature, Kernels.RowToString function) {
    scalar(signature, Quoting.withNames(function));
  }

  /** A function that gives SQL, whose strings the session must read back as they are meant. */
  public void sql(String signature, Kernels.RowToString function) {
    text(
        signature,
        (context, a, row) -> {
          String sql = function.apply(context, a, row);
          return sql == null
                  || sql.indexOf('\\') < 0
                  || context.session(SessionSettings.class).isOn("standard_conforming_strings")
              ? sql
              : TokenBuffer.withDoubledBackslashes(sql);
        });
  }

  /** A function of PostgreSQL that has nothing to tell here. */
  public void nothing(String... signatures) {
    for (String signature : signatures) {
      scalar(signature, Kernels.rows((_, _, row, result) -> result.setNull(row)));
    }
  }

  /** A function that gives a boolean. */
  public void answer(String signature, Answer function) {
    scalar(
        signature,
        Kernels.rows(
            (context, arguments, row, result) -> {
              Boolean value = function.apply(context, arguments, row);
              put(result, row, value == null ? null : value ? 1L : 0L);
            }));
  }

  /** A function that gives an integer or OID. */
  public void count(String signature, Count function) {
    scalar(
        signature,
        Kernels.rows(
            (context, arguments, row, result) ->
                put(result, row, function.apply(context, arguments, row))));
  }

  private static void put(Vector result, int row, @Nullable Long value) {
    if (value == null) {
      result.setNull(row);
    } else {
      ((LongVector) result).setLong(row, value);
    }
  }

  public void set(String signature, SetFunction function) {
    list.add(FunctionContribution.set(signature, function));
  }

  /** A result of these rows. */
  public static SetFunction.Rows rows(List<List<@Nullable Object>> rows, List<SqlType> types) {
    var store = new RowStore(types);
    var current = new Vector[types.size()];
    for (List<@Nullable Object> row : rows) {
      for (int i = 0; i < current.length; i++) {
        current[i] = Vector.allocate(types.get(i).kind(), 1);
        RowWriter.put(types.get(i), row.get(i), current[i], 0);
      }
      store.appendRow(current, 0);
    }
    RowStore.Reader reader = store.reader();
    return reader::next;
  }
}
