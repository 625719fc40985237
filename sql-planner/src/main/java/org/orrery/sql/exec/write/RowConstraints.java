package org.orrery.sql.exec.write;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.StringJoiner;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.ErrorSubject;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.data.Batch;
import org.orrery.data.ByteSink;
import org.orrery.data.LongVector;
import org.orrery.data.Vector;
import org.orrery.data.text.CharacterTypes;
import org.orrery.data.type.SqlType;
import org.orrery.sql.exec.ChunkTables;
import org.orrery.sql.exec.ExecutionContext;
import org.orrery.sql.exec.ReadableColumns;
import org.orrery.sql.exec.eval.Evaluator;
import org.orrery.sql.exec.plan.Exprs;
import org.orrery.sql.exec.plan.Modify;
import org.orrery.sql.exec.plan.ShownRow;
import org.orrery.sql.exec.plan.TableTarget;
import org.orrery.sql.exec.plan.TableTarget.Check.Origin;
import org.orrery.sql.exec.plan.TableTarget.Check.Rows;
import org.orrery.storage.api.schema.ColumnSchema;
import org.orrery.storage.api.schema.TableSchema;

/**
 * What one sort of rows of a table must meet. The first bad row is reported, and of its faults the
 * first in PostgreSQL's order: domains, policies, NOT NULL by column, CHECK by name, the bounds of
 * a partition. An UPDATE looks at the bounds right after the domains. One thread.
 */
final class RowConstraints {

  /** The most bytes of a value in the detail of an error. */
  private static final int SHOWN_BYTES_MAX = 64;

  /** A condition, ready to run. */
  private record Check(TableTarget.Check rule, Evaluator condition, boolean readsTableOid) {}

  private final ExecutionContext context;
  private final TableTarget table;
  private final TableSchema schema;
  private final RowLayout layout;
  private final Modify plan;
  private final Rows sort;
  private final FrozenChunks frozen;

  /** The checks that come before NOT NULL, and the checks that follow it. */
  private final List<Check> early = new ArrayList<>();

  private final List<Check> late = new ArrayList<>();
  private @Nullable Check bounds;

  /** The constraints of a table, with the policies and views of the relation that is named. */
  RowConstraints(Write write, TableTarget table, RowLayout layout, Rows sort) {
    this.context = write.context();
    this.table = table;
    this.schema = table.schema();
    this.layout = layout;
    this.plan = write.plan();
    this.sort = sort;
    this.frozen = new FrozenChunks(context, schema);
    if (!table.checks().isEmpty() || !plan.target().checks().isEmpty()) {
      compile(write);
    }
  }

  private void compile(Write write) {
    for (TableTarget.Check rule : table.checks()) {
      if (rule.isOfPartition() && (isNew() || sort == Rows.ROUTED)) {
        bounds = compiled(rule, write);
      } else if (rule.rows() == Rows.WRITTEN
          ? isNew()
          : rule.rows() == sort && rule.domain() != null) {
        (rule.domain() == null ? late : early).add(compiled(rule, write));
      }
    }
    late.sort(Comparator.comparing(check -> String.valueOf(check.rule.name())));
    if (bounds != null) {
      (sort == Rows.UPDATED ? early : late).add(bounds);
    }
    for (TableTarget.Check rule : plan.target().checks()) {
      if (rule.rows() == sort && rule.domain() == null) {
        early.add(compiled(rule, write));
      }
    }
  }

  private Check compiled(TableTarget.Check rule, Write write) {
    return new Check(
        rule,
        write.compiler().compile(rule.condition()),
        isOfNamed(rule) && Exprs.inputs(rule.condition()).contains(namedWidth()));
  }

  /** Whether a rule reads the columns of the named table, and behind them {@code tableoid}. */
  private static boolean isOfNamed(TableTarget.Check rule) {
    return rule.origin() != Origin.CONSTRAINT && rule.origin() != Origin.CHUNK;
  }

  private int namedWidth() {
    return plan.target().columnTypes().size();
  }

  private boolean isNew() {
    return sort == Rows.INSERTED || sort == Rows.UPDATED;
  }

  /** The selected rows that are within the bounds of the table, if it is a partition. */
  Batch inBounds(Batch rows) {
    return bounds == null ? rows : BatchViews.holding(rows, bounds.condition);
  }

  /**
   * The first of the selected rows that breaks a rule; null when none does.
   *
   * @param checksBounds false for rows that are known to belong to the table
   */
  @Nullable Violation firstViolation(Batch rows, boolean checksBounds) {
    Violation first = isNew() ? FormerValues.first(context, table.columnTypes(), rows) : null;
    first = first(early, rows, checksBounds, first);
    for (int column = 0; isNew() && column < table.columnTypes().size(); column++) {
      Vector values = rows.column(column);
      if (schema.columns().get(column).isNotNull() && values.mayHaveNulls()) {
        for (int i = 0; i < before(first, rows); i++) {
          if (values.isNull(rows.position(i))) {
            first = new Violation(i, nullError(rows, rows.position(i), column));
          }
        }
      }
    }
    first = first(late, rows, checksBounds, first);
    OrreryException refusal = first == null && isNew() ? frozen.refusal(rows) : null;
    return refusal == null ? first : new Violation(0, refusal);
  }

  /** How many rows come before the first bad one that is known. */
  private static int before(@Nullable Violation known, Batch rows) {
    return known == null ? rows.size() : known.index();
  }

  private @Nullable Violation first(
      List<Check> checks, Batch rows, boolean checksBounds, @Nullable Violation known) {
    Violation first = known;
    for (Check check : checks) {
      Batch open = BatchViews.range(rows, 0, before(first, rows));
      if (open.size() == 0 || (check.rule.isOfPartition() && !checksBounds)) {
        continue;
      }
      Batch input = isOfNamed(check.rule) ? layout.named(open) : open;
      if (check.readsTableOid) {
        Vector[] columns = Arrays.copyOf(input.columns(), namedWidth() + 1);
        columns[namedWidth()] = BatchViews.filled(input, schema.tableOid());
        input = BatchViews.withColumns(input, columns);
      }
      var holds = (LongVector) check.condition.evaluate(input, input.selection(), input.size());
      for (int i = 0; i < before(first, rows); i++) {
        int position = rows.position(i);
        if (!holds.isNull(position) && holds.getLong(position) == 0) {
          first = new Violation(i, checkError(rows, position, check.rule));
        }
      }
    }
    return first;
  }

  /** A partitioning column has TimescaleDB's message, others PostgreSQL's. */
  private OrreryException nullError(Batch rows, int position, int column) {
    TableSchema.Partitioning partitioning = schema.partitioning();
    for (int i = 0; partitioning != null && i < rows.columns().length; i++) {
      ColumnSchema each = schema.columns().get(i);
      if (partitioning.isByRange(each.columnId()) && rows.column(i).isNull(position)) {
        return OrreryException.of(
                SqlState.NOT_NULL_VIOLATION,
                "NULL value in column \"%s\" violates not-null constraint",
                each.name())
            .withHint("Columns used for time partitioning cannot be NULL.");
      }
    }
    String name = schema.columns().get(column).name();
    ErrorSubject subject = subject(rows, position);
    return OrreryException.of(
            SqlState.NOT_NULL_VIOLATION,
            "null value in column \"%s\" of relation \"%s\" violates not-null constraint",
            name,
            String.valueOf(subject.table()))
        .withDetail(failingRow(rows, position))
        .about(ErrorSubject.column(subject.schema(), String.valueOf(subject.table()), name));
  }

  /** The table that a row would be in: of a hypertable the chunk. */
  private ErrorSubject subject(Batch rows, int position) {
    TableSchema.Partitioning partitioning = schema.partitioning();
    if (partitioning == null || !table.relationName().equals(schema.name())) {
      return ErrorSubject.table(schema.schemaName(), table.relationName());
    }
    // Chunks get their numbers in the order of the rows, so the rows before this one go first.
    int index = 0;
    while (rows.position(index) != position) {
      index++;
    }
    boolean areRoutable =
        IntStream.range(0, rows.columns().length)
            .noneMatch(
                i ->
                    partitioning.isByRange(schema.columns().get(i).columnId())
                        && rows.column(i).mayHaveNulls());
    long[] chunkIds =
        context
            .transaction()
            .chunkIds(schema, BatchViews.range(rows, areRoutable ? 0 : index, index + 1));
    return context.session(ChunkTables.class).table(chunkIds[chunkIds.length - 1]);
  }

  private OrreryException checkError(Batch rows, int position, TableTarget.Check rule) {
    String name = rule.name();
    if (rule.domain() != null) {
      return rule.domainError();
    }
    if (rule.origin() == Origin.POLICY) {
      return OrreryException.of(
          SqlState.INSUFFICIENT_PRIVILEGE,
          "%s row violates row-level security policy %s",
          isNew() || plan.onConflict() != null ? "new" : "target",
          String.valueOf(name));
    }
    if (rule.origin() == Origin.VIEW) {
      return OrreryException.of(
              SqlState.WITH_CHECK_OPTION_VIOLATION,
              "new row violates check option for view \"%s\"",
              String.valueOf(name))
          .withDetail(failingRow(rows, position));
    }
    if (name == null && sort == Rows.UPDATED && plan.onConflict() != null) {
      return OrreryException.notSupported("invalid ON UPDATE specification")
          .withDetail(
              "The result tuple would appear in a different partition than the original tuple.");
    }
    ErrorSubject subject = subject(rows, position);
    String tableName = String.valueOf(subject.table());
    if (rule.origin() == Origin.CHUNK && sort == Rows.INSERTED) {
      return OrreryException.of(
              SqlState.CHECK_VIOLATION,
              "new row for relation \"%s\" violates chunk constraint",
              tableName)
          .about(subject);
    }
    return OrreryException.of(
            SqlState.CHECK_VIOLATION,
            "new row for relation \"%s\" violates %s",
            tableName,
            name == null ? "partition constraint" : "check constraint \"" + name + "\"")
        .withDetail(failingRow(rows, position))
        .about(name == null ? subject : ErrorSubject.constraint(subject.schema(), tableName, name));
  }

  /** What the statement's role may know of a row, by the named table; null when that is nothing. */
  private @Nullable String failingRow(Batch rows, int position) {
    ShownRow shown = plan.target().shown();
    ReadableColumns readable = context.session(ReadableColumns.Source.class).of(shown.tableOid());
    Batch named = layout.named(rows);
    var names = new StringJoiner(", ", "(", ") = ");
    var values = new ArrayList<String>();
    for (ShownRow.Column column : shown.columns()) {
      if (shown.given().contains(column.number())
          || readable.areReadable(List.of(column.number()))) {
        SqlType type = plan.target().columnTypes().get(column.place());
        names.add(column.name());
        values.add(shown(type, named.column(column.place()), position, context));
      }
    }
    return readable.isFiltered() || values.isEmpty()
        ? null
        : "Failing row contains "
            + (readable.isTable() ? "" : names.toString())
            + "("
            + String.join(", ", values)
            + ").";
  }

  /** A value in the detail of an error, cut at 64 bytes between characters as in PostgreSQL. */
  static String shown(SqlType type, Vector values, int position, ExecutionContext context) {
    if (values.isNull(position)) {
      return "null";
    }
    var text = new ByteSink(32);
    type.codec().formatText(values, position, context.format(), text);
    if (text.length() > SHOWN_BYTES_MAX) {
      text.truncate(CharacterTypes.clip(text.array(), 0, text.length(), SHOWN_BYTES_MAX));
      text.writeString("...");
    }
    return text.toString();
  }
}
