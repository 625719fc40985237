package org.orrery.sql.bind.query;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.apache.calcite.rel.RelCollations;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.logical.LogicalSort;
import org.apache.calcite.rex.RexNode;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.data.LongVector;
import org.orrery.data.Vector;
import org.orrery.data.type.BuiltinTypes;
import org.orrery.data.type.SqlType;
import org.orrery.sql.algebra.LimitRel;
import org.orrery.sql.bind.analysis.Analysis;
import org.orrery.sql.bind.analysis.Bound;
import org.orrery.sql.bind.analysis.Clause;
import org.orrery.sql.bind.analysis.Relations;
import org.orrery.sql.bind.analysis.Scope;
import org.orrery.sql.bind.expression.ExpressionBinder;
import org.orrery.sql.catalog.AvailableExtension;
import org.orrery.sql.function.FunctionDef;
import org.orrery.sql.function.kernel.Kernels;
import org.orrery.sql.parser.ast.Expression;
import org.orrery.sql.parser.ast.TableRef;

/**
 * TABLESAMPLE: each row is taken or not by chance, with REPEATABLE by its place in the table and
 * the seed. SYSTEM takes rows as BERNOULLI does: there are no pages to take.
 */
final class SampleBinder {

  private static final long MIX = 0x9E3779B97F4A7C15L;
  private static final double STEPS = 1L << 53;
  private static final FunctionDef CHANCE =
      FunctionDef.internal(
          0,
          "tablesample_order",
          List.of(),
          BuiltinTypes.INT8,
          true,
          FunctionDef.Volatility.VOLATILE,
          Kernels.toLong((context, _, _) -> context.rng().nextLong()));
  private static final FunctionDef SIZE =
      FunctionDef.internal(
          0,
          "tablesample_size",
          List.of(BuiltinTypes.INT8),
          BuiltinTypes.INT8,
          false,
          FunctionDef.Volatility.IMMUTABLE,
          Kernels.toLong((_, a, row) -> size(a, row)));

  private final Analysis analysis;
  private final Scope scope;

  SampleBinder(Analysis analysis, Scope scope) {
    this.analysis = analysis;
    this.scope = scope;
  }

  /** Refuses TABLESAMPLE of a relation that is not a table. */
  static void refuse(TableRef.Relation reference) {
    if (reference.sample() != null) {
      throw OrreryException.notSupported(
              "TABLESAMPLE clause can only be applied to tables and materialized views")
          .at(reference.position());
    }
  }

  /**
   * A sample of a table's rows.
   *
   * @param scan all columns of the table, then the names of its rows
   * @param width how many columns the table has
   */
  RelNode of(RelNode scan, int width, TableRef.TableSample sample) {
    String method = sample.method().name();
    boolean isByCount =
        method.equals("system_rows")
            && AvailableExtension.isCreated(analysis.catalog, AvailableExtension.TSM_SYSTEM_ROWS);
    if (!isByCount && !method.equals("system") && !method.equals("bernoulli")) {
      throw OrreryException.of(
              SqlState.UNDEFINED_OBJECT, "tablesample method %s does not exist", method)
          .at(sample.method().position());
    }
    if (sample.arguments().size() != 1) {
      throw OrreryException.of(
              SqlState.INVALID_TABLESAMPLE_ARGUMENT,
              "tablesample method %s requires 1 argument, not %d",
              method,
              sample.arguments().size())
          .at(sample.method().position());
    }

    if (isByCount) {
      return someRows(scan, sample);
    }
    var operands = new ArrayList<RexNode>();
    operands.add(number(sample.arguments().getFirst(), BuiltinTypes.FLOAT8));
    Expression seed = sample.repeatable();
    if (seed != null) {
      operands.add(number(seed, BuiltinTypes.FLOAT8));
    }
    operands.add(analysis.rex.makeInputRef(scan, width));
    operands.add(analysis.rex.makeInputRef(scan, width + 1));
    RexNode isTaken = analysis.call(sampler(seed != null), BuiltinTypes.BOOL, operands);
    return Relations.filter(scan, isTaken, Set.of());
  }

  /** SYSTEM_ROWS: the first rows in a random order. */
  private RelNode someRows(RelNode scan, TableRef.TableSample sample) {
    if (sample.repeatable() != null) {
      throw OrreryException.notSupported(
              "tablesample method system_rows does not support REPEATABLE")
          .at(sample.method().position());
    }
    RexNode count = number(sample.arguments().getFirst(), BuiltinTypes.INT8);
    var columns = new ArrayList<RexNode>(analysis.rex.identityProjects(scan.getRowType()));
    var names = new ArrayList<>(scan.getRowType().getFieldNames());
    int width = columns.size();
    columns.add(analysis.call(CHANCE, BuiltinTypes.INT8, List.of()));
    names.add("$chance");
    RelNode shuffled =
        LogicalSort.create(
            Relations.project(scan, columns, names), RelCollations.of(width), null, null);
    RexNode size = analysis.fold(analysis.call(SIZE, BuiltinTypes.INT8, List.of(count)));
    return Relations.project(
        new LimitRel(shuffled, null, size, false),
        columns.subList(0, width),
        names.subList(0, width));
  }

  private static long size(Vector[] arguments, int row) {
    if (arguments[0].isNull(row)) {
      throw nullArgument();
    } else if (Kernels.longAt(arguments, 0, row) < 0) {
      throw OrreryException.of(
          SqlState.INVALID_TABLESAMPLE_ARGUMENT, "sample size must not be negative");
    }
    return Kernels.longAt(arguments, 0, row);
  }

  private static OrreryException nullArgument() {
    return OrreryException.of(
        SqlState.INVALID_TABLESAMPLE_ARGUMENT, "TABLESAMPLE parameter cannot be null");
  }

  private RexNode number(Expression expression, SqlType type) {
    Bound value = ExpressionBinder.plain(scope, Clause.FROM_FUNCTION).bind(expression);
    return analysis.coercion.required(value, type, "TABLESAMPLE");
  }

  /** Takes percentage, seed if there is one, chunk and row; it has no row in {@code pg_proc}. */
  private static FunctionDef sampler(boolean isRepeatable) {
    List<SqlType> types =
        isRepeatable
            ? List.of(
                BuiltinTypes.FLOAT8, BuiltinTypes.FLOAT8, BuiltinTypes.INT8, BuiltinTypes.INT8)
            : List.of(BuiltinTypes.FLOAT8, BuiltinTypes.INT8, BuiltinTypes.INT8);
    return new FunctionDef(
        isRepeatable ? Integer.MIN_VALUE : Integer.MIN_VALUE + 1,
        "pg_catalog",
        "tablesample",
        types,
        types.stream().map(_ -> "").toList(),
        List.of(),
        false,
        BuiltinTypes.BOOL,
        List.of(),
        false,
        isRepeatable ? FunctionDef.Volatility.IMMUTABLE : FunctionDef.Volatility.VOLATILE,
        false,
        new FunctionDef.Implementation.Scalar(
            Kernels.test(
                (context, a, row) -> {
                  double percentage =
                      percentage(a[0].isNull(row) ? null : Kernels.doubleAt(a, 0, row));
                  long chance =
                      isRepeatable
                          ? hash(
                              seed(a, row),
                              ((LongVector) a[2]).getLong(row),
                              ((LongVector) a[3]).getLong(row))
                          : context.rng().nextLong();
                  return (chance >>> 11) / STEPS * 100 < percentage;
                })));
  }

  private static long seed(Vector[] arguments, int row) {
    if (arguments[1].isNull(row)) {
      throw OrreryException.of(
          SqlState.INVALID_TABLESAMPLE_REPEAT, "TABLESAMPLE REPEATABLE parameter cannot be null");
    }
    return Double.doubleToLongBits(Kernels.doubleAt(arguments, 1, row));
  }

  private static double percentage(@Nullable Double given) {
    if (given == null) {
      throw nullArgument();
    }
    if (given.isNaN() || given < 0 || given > 100) {
      throw OrreryException.of(
          SqlState.INVALID_TABLESAMPLE_ARGUMENT, "sample percentage must be between 0 and 100");
    }
    return given;
  }

  private static long hash(long... parts) {
    long hash = 0;
    for (long part : parts) {
      hash = (hash ^ part) * MIX;
      hash ^= hash >>> 32;
    }
    return hash * MIX;
  }
}
