package org.orrery.sql.bind.query;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.apache.calcite.rel.RelCollations;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.core.AggregateCall;
import org.apache.calcite.rel.logical.LogicalAggregate;
import org.apache.calcite.rel.logical.LogicalSort;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.rex.RexSubQuery;
import org.apache.calcite.util.ImmutableBitSet;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.base.list.Each;
import org.orrery.data.Vector;
import org.orrery.data.type.BuiltinTypes;
import org.orrery.data.type.SqlType;
import org.orrery.sql.algebra.LimitRel;
import org.orrery.sql.algebra.PgAggregate;
import org.orrery.sql.algebra.Reevaluation;
import org.orrery.sql.bind.analysis.Analysis;
import org.orrery.sql.bind.analysis.Bound;
import org.orrery.sql.bind.analysis.Clause;
import org.orrery.sql.bind.analysis.Relations;
import org.orrery.sql.bind.analysis.Scope;
import org.orrery.sql.bind.expression.ExpressionBinder;
import org.orrery.sql.catalog.AvailableExtension;
import org.orrery.sql.function.FunctionDef;
import org.orrery.sql.function.kernel.Kernels;
import org.orrery.sql.function.kernel.RowSampler;
import org.orrery.sql.parser.ast.Expression;
import org.orrery.sql.parser.ast.TableRef;

/** TABLESAMPLE, as a condition on the ids of a table's rows; see {@link RowSampler}. */
final class SampleBinder {
  /**
   * SYSTEM_ROWS chooses among about twice its rows and so many more. Fewer than it needs come once
   * in 10^40 times.
   */
  private static final int SPARE_ROWS = 100;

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

  /** The percentage that gives enough rows for a sample's size, of a table's count. */
  private static final FunctionDef ENOUGH =
      FunctionDef.internal(
          0,
          "tablesample_percentage",
          List.of(BuiltinTypes.INT8, BuiltinTypes.INT8),
          BuiltinTypes.FLOAT8,
          true,
          FunctionDef.Volatility.IMMUTABLE,
          Kernels.toDouble(
              (_, a, row) ->
                  100
                      * Math.min(
                          1,
                          (2.0 * Kernels.longAt(a, 0, row) + SPARE_ROWS)
                              / Kernels.longAt(a, 1, row))));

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
      return someRows(scan, width, sample);
    }
    RexNode percentage = number(sample.arguments().getFirst(), BuiltinTypes.FLOAT8);
    Expression seed = sample.repeatable();
    return filtered(
        scan,
        width,
        method.equals("system"),
        percentage,
        seed == null ? null : number(seed, BuiltinTypes.FLOAT8));
  }

  private RelNode filtered(
      RelNode scan, int width, boolean takesPages, RexNode percentage, @Nullable RexNode seed) {
    List<RexNode> operands =
        List.of(
            percentage,
            seed == null ? analysis.constant(BuiltinTypes.FLOAT8, 0.0) : seed,
            analysis.rex.makeInputRef(scan, width),
            analysis.rex.makeInputRef(scan, width + 1));
    FunctionDef sampler = new RowSampler(takesPages, seed != null).function();
    return Relations.filter(scan, analysis.call(sampler, BuiltinTypes.BOOL, operands), Set.of());
  }

  /** How many rows a scan has, which its segments know without being read. */
  private RexNode countOf(RelNode scan) {
    FunctionDef function =
        Each.kept(
                analysis.catalog.functions().functions("count"),
                each -> each.argumentTypes().isEmpty())
            .getFirst();
    var type = analysis.relType(BuiltinTypes.INT8);
    AggregateCall count =
        AggregateCall.create(
            new PgAggregate(function, type),
            false,
            false,
            false,
            List.of(),
            List.of(),
            -1,
            null,
            RelCollations.EMPTY,
            type,
            null);
    return RexSubQuery.scalar(
        LogicalAggregate.create(scan, List.of(), ImmutableBitSet.of(), null, List.of(count)));
  }

  /** SYSTEM_ROWS: the first rows of a larger sample, in a random order. */
  private RelNode someRows(RelNode scan, int tableWidth, TableRef.TableSample sample) {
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
    RexNode size = analysis.fold(analysis.call(SIZE, BuiltinTypes.INT8, List.of(count)));
    RelNode enough =
        Reevaluation.isPlainValue(size) && Reevaluation.isRepeatable(size)
            ? filtered(
                scan,
                tableWidth,
                false,
                analysis.call(ENOUGH, BuiltinTypes.FLOAT8, List.of(size, countOf(scan))),
                null)
            : scan;
    RelNode shuffled =
        LogicalSort.create(
            Relations.project(enough, columns, names), RelCollations.of(width), null, null);

    return Relations.project(
        new LimitRel(shuffled, null, size, false),
        columns.subList(0, width),
        names.subList(0, width));
  }

  private static long size(Vector[] arguments, int row) {
    if (arguments[0].isNull(row)) {
      throw RowSampler.nullArgument();
    } else if (Kernels.longAt(arguments, 0, row) < 0) {
      throw OrreryException.of(
          SqlState.INVALID_TABLESAMPLE_ARGUMENT, "sample size must not be negative");
    }
    return Kernels.longAt(arguments, 0, row);
  }

  private RexNode number(Expression expression, SqlType type) {
    Bound value = ExpressionBinder.plain(scope, Clause.FROM_FUNCTION).bind(expression);
    return analysis.coercion.required(value, type, "TABLESAMPLE");
  }
}
