package org.orrery.sql.copy;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.OrreryException;
import org.orrery.data.Batch;
import org.orrery.data.LongVector;
import org.orrery.data.form.FormatSettings;
import org.orrery.pgwire.spi.ResultSink.CopyInput;
import org.orrery.sql.catalog.ColumnEntry;
import org.orrery.sql.catalog.Relation;
import org.orrery.sql.catalog.TableEntry;
import org.orrery.sql.exec.ExecutionContext;
import org.orrery.sql.exec.ReadableColumns;
import org.orrery.sql.exec.eval.ColumnEvaluators;
import org.orrery.sql.exec.eval.Evaluator;
import org.orrery.sql.exec.eval.ExpressionCompiler;
import org.orrery.sql.exec.operator.OperatorFactory;
import org.orrery.sql.exec.plan.Expr;
import org.orrery.sql.exec.plan.Exprs;
import org.orrery.sql.exec.plan.Modify;
import org.orrery.sql.exec.plan.PhysicalPlan;
import org.orrery.sql.exec.plan.TableTarget;
import org.orrery.sql.exec.write.BatchViews;
import org.orrery.sql.exec.write.Write;
import org.orrery.sql.pgcatalog.SessionDirectory;
import org.orrery.sql.session.PlanningAccess;
import org.orrery.sql.session.StatementPlanner.TableExpressions;
import org.orrery.sql.statistics.CopyCounts;
import org.orrery.storage.api.schema.TableSchema;
import org.orrery.storage.api.schema.TableSchema.Dimension;

/** Completes the rows of a {@link CopyReader} with defaults and hands them to a {@link Write}. */
final class CopyFrom {

  private final List<CopyColumn> columns;
  private final ExecutionContext context;
  private final ExpressionCompiler compiler;
  private final Modify plan;
  private final boolean hasVolatileDefaults;

  /** Make a row of the table of the reader's columns. */
  private final ColumnEvaluators row;

  private final @Nullable Evaluator wanted;
  private final CopyCounts counts;

  /**
   * Into a table.
   *
   * @param relation what the statement names: the table, a chunk of it, or a view with triggers
   * @param where condition of the rows that are wanted; null for all
   */
  CopyFrom(
      PlanningAccess session,
      Relation relation,
      TableEntry table,
      List<CopyColumn> columns,
      @Nullable Expr where,
      CopyCounts counts) {
    this.counts = counts;
    this.columns = columns;
    this.context = session.execution();
    this.compiler = new OperatorFactory(context).expressions();
    TableExpressions expressions = session.planner().tableExpressions(table, session.planning());
    Map<String, Integer> read = new HashMap<>();
    for (int i = 0; i < columns.size(); i++) {
      read.put(columns.get(i).name(), i);
    }
    var given = new ArrayList<Integer>();
    var values = new ArrayList<Expr>();
    for (int i = 0; i < table.columns().size(); i++) {
      ColumnEntry column = table.columns().get(i);
      Expr missing = expressions.defaults().get(i);
      Integer place = read.get(column.name());
      if (place != null) {
        given.add(i);
        values.add(new Expr.Input(place, column.type()));
      } else {
        values.add(missing == null ? new Expr.Constant(null, column.type()) : missing);
      }
    }
    var evaluated = new ArrayList<>(values);
    expressions.computed().forEach(each -> evaluated.add(each.value()));
    expressions.checks().forEach(each -> evaluated.add(each.condition()));
    if (where != null) {
      evaluated.add(where);
    }
    session.authorizeCalls(evaluated);
    this.hasVolatileDefaults = values.stream().anyMatch(Exprs::isVolatile);
    this.row = new ColumnEvaluators(values, compiler);
    this.wanted = where == null ? null : compiler.compile(where);
    // The reader's rows take the place of the empty list.
    PhysicalPlan input =
        new PhysicalPlan.Project(new PhysicalPlan.Values(List.of(), List.of()), values);
    this.plan =
        new Modify(
            Modify.Kind.INSERT,
            session.planner().insertTarget(relation, table, given, session.planning()),
            where == null ? input : new PhysicalPlan.Filter(input, where),
            null);
  }

  /** What another node needs to parse the data. */
  PackingRecipe recipe(CopyOptions options, FormatSettings settings) {
    TableTarget target = plan.target();
    var required = new HashSet<String>();
    for (int i = 0; i < target.columnNames().size(); i++) {
      if (target.schema().columns().get(i).isNotNull()) {
        required.add(target.columnNames().get(i));
      }
    }
    boolean showsRows =
        !keepsValues()
            || wanted != null
            || !plan.traits().volatileRoutines().isEmpty()
            || !target.checks().isEmpty()
            || !columns.stream().map(CopyColumn::name).toList().containsAll(required);
    boolean isLogged = keepsValues() && !target.schema().uniqueKeys().isEmpty();
    Dimension space = showsRows ? null : space();
    return new PackingRecipe(options, settings, columns, required, showsRows, isLogged, space);
  }

  /**
   * The table's one space dimension, over the columns that are read. Null also when the order of
   * rows would show: in the values of defaults, or in which row a key or an expression refuses
   * first.
   */
  private @Nullable Dimension space() {
    TableTarget target = plan.target();
    TableSchema.Partitioning partitioning = target.schema().partitioning();
    if (partitioning == null
        || partitioning.further().size() != 1
        || hasVolatileDefaults
        || !target.computed().isEmpty()
        || !target.watched().isEmpty()) {
      return null;
    }
    Dimension only = partitioning.further().getFirst();
    String name = target.columnNames().get(target.schema().indexOf(only.columnId()));
    int position = columns.stream().map(CopyColumn::name).toList().indexOf(name);
    return only.hash() == null || only.size() > SpaceParts.PARTITIONS_MAX || position < 0
        ? null
        : new Dimension(only.id(), position, only.hash(), only.size());
  }

  /** Whether no trigger has a say in the rows. */
  private boolean keepsValues() {
    return plan.target().triggered() == null && plan.target().tree() == null;
  }

  /**
   * Reads to the end; the number of rows that were written.
   *
   * @param recipe encodes the {@link #recipe}
   */
  long run(CopyReader reader, CopyInput source, Supplier<byte @Nullable []> recipe) {
    var packed = new PackedRows(source, reader, keepsValues());
    try (context;
        var write = new Write(plan, context, compiler);
        var ahead =
            new PiecesAhead(
                reader,
                packed,
                recipe,
                context.scheduler().compute(),
                this::freeThreads,
                PiecesAhead.PIECE_BYTES)) {
      long written =
          ((LongVector) write.run(() -> readAll(write, reader, packed, ahead)).columnOf(0, 0))
              .getLong(0);
      write.reportAppended(true);
      // PostgreSQL counts the rows that INSTEAD OF triggers leave out, too.
      return plan.target().isWrittenByTriggers() ? counts.rows() : written;
    } catch (OrreryException e) {
      throw ReadableColumns.withKey(e, context);
    }
  }

  /** Packing costs more in all than parsing alone, so busy processors are not asked for it. */
  private int freeThreads() {
    int others = Math.max(0, context.session(SessionDirectory.class).activeCount() - 1);
    return context.threadCount() - others;
  }

  private void readAll(Write write, CopyReader reader, PackedRows packed, PiecesAhead ahead) {
    while (true) {
      context.checkCancelled();
      boolean isAny;
      try {
        isAny = packed.read() || ahead.read() || reader.read();
      } catch (OrreryException e) {
        // Rows before the bad one come first, as they would one by one.
        writeRead(write, reader, packed);
        context.transaction().flush();
        throw e;
      }
      if (!isAny) {
        return;
      }
      writeRead(write, reader, packed);
    }
  }

  private void writeRead(Write write, CopyReader reader, PackedRows packed) {
    Batch rows = reader.batch();
    int position = -1;
    try {
      if (write.isRowByRow()) {
        for (position = 0; position < rows.size(); position++) {
          write.write(completed(BatchViews.single(rows, position)));
        }
      } else if (rows.size() > 0) {
        write.write(completed(rows));
      }
    } catch (OrreryException e) {
      int known = position < 0 ? write.refusedPosition() : position;
      String line = known < 0 ? reader.contextOf(reader.line) : packed.contextOfRow(known);
      throw e.withContext(e.context() == null ? line : e.context() + "\n" + line);
    }
  }

  private Batch completed(Batch read) {
    var rows = new Batch(row.evaluate(read), read.size());
    rows = wanted == null ? rows : BatchViews.holding(rows, wanted);
    counts.addRows(rows.size(), read.size() - rows.size());
    return rows;
  }
}
