package org.orrery.sql.routine;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.orrery.data.Batch;
import org.orrery.data.BytesVector;
import org.orrery.data.Vector;
import org.orrery.data.type.ArrayValue;
import org.orrery.data.type.BuiltinTypes;
import org.orrery.sql.catalog.ChunkRelation;
import org.orrery.sql.catalog.Relation;
import org.orrery.sql.catalog.SystemRelation;
import org.orrery.sql.catalog.TableEntry;
import org.orrery.sql.catalog.TriggerEntry;
import org.orrery.sql.exec.eval.ExpressionCompiler;
import org.orrery.sql.exec.operator.OperatorFactory;
import org.orrery.sql.exec.plan.TableTarget;
import org.orrery.sql.exec.rows.RowStore;
import org.orrery.sql.exec.write.ComputedColumns;
import org.orrery.sql.function.EvaluationContext;
import org.orrery.sql.session.SessionAccess;
import org.orrery.storage.api.Snapshot;
import org.orrery.storage.api.schema.TableSchema;

/**
 * The event and rows that a trigger's function is called with.
 *
 * @param session whose statement fires it
 * @param table what was written
 * @param schema name of its schema
 * @param shape a row of NULLs with its columns
 * @param former OLD; null for none
 * @param written NEW; null for none
 * @param tables the statement's rows by the names that the trigger gives them
 * @param snapshot what a function sees that is not volatile; null for all that is written by now
 */
public record TriggerCall(
    SessionAccess session,
    TriggerEntry trigger,
    TriggerEntry.Event event,
    Relation table,
    String schema,
    Row shape,
    @Nullable Row former,
    @Nullable Row written,
    Map<String, RowStore> tables,
    @Nullable Snapshot snapshot) {

  private static final long NO_CHUNK = -1;

  /** The statement's rows as a relation, or null when the trigger gives them no such name. */
  public @Nullable Relation rows(String name) {
    return tables.containsKey(name)
        ? new SystemRelation(
            table.oid(),
            table.schemaOid(),
            name,
            table.columns(),
            false,
            (context, output) -> produce(context, name, output))
        : null;
  }

  /** Plans outlive calls, so the rows come from the call that runs now. */
  private static void produce(EvaluationContext context, String name, Consumer<Batch> output) {
    TriggerCall current = Routines.of(SessionAccess.of(context)).currentTrigger();
    RowStore rows = current == null ? null : current.tables().get(name);
    if (rows != null) {
      RowStore.Reader reader = rows.reader();
      for (Batch batch = reader.next(); batch != null; batch = reader.next()) {
        output.accept(batch);
      }
    }
  }

  /** The value of a variable such as {@code tg_op}; a {@link Row} for OLD and NEW. */
  public @Nullable Object variable(String name) {
    return switch (name) {
      case "old" -> former;
      case "new" -> written;
      case "tg_name" -> text(trigger.name());
      case "tg_when" -> text(trigger.timing().sql());
      case "tg_level" -> text(trigger.isForEachRow() ? "ROW" : "STATEMENT");
      case "tg_op" -> text(event.name().toUpperCase(Locale.ROOT));
      case "tg_relid" -> Integer.toUnsignedLong(tableOfRow().oid());
      case "tg_relname", "tg_table_name" -> text(tableOfRow().name());
      case "tg_table_schema" ->
          text(tableOfRow() instanceof ChunkRelation chunk ? chunk.schemaName() : schema);
      case "tg_nargs" -> (long) trigger.arguments().size();
      default -> arguments();
    };
  }

  /**
   * {@code tableoid} of the variable {@code old} or {@code new}: null without such a row, and 0 for
   * a row that is in no table, or not yet.
   */
  public @Nullable Long tableOid(String variable) {
    if (variable(variable) == null) {
      return null;
    }
    boolean isStored =
        trigger.timing() == TriggerEntry.Timing.AFTER
            || (trigger.timing() == TriggerEntry.Timing.BEFORE && variable.equals("old"));
    return isStored ? Integer.toUnsignedLong(tableOfRow().oid()) : 0L;
  }

  /** The table that the row is in: of a hypertable the chunk. */
  public Relation tableOfRow() {
    long chunkId = chunkOfRow();
    return chunkId == NO_CHUNK ? table : ChunkRelation.of(session.catalog(), chunkId);
  }

  /** Makes the chunk of a new row, which stays if the trigger leaves the row out. */
  public void makeChunk() {
    if (former == null && trigger.timing() == TriggerEntry.Timing.BEFORE) {
      long _ = chunkOfRow();
    }
  }

  private long chunkOfRow() {
    Row row = former == null ? written : former;
    if (row == null || !(table instanceof TableEntry entry) || entry.hypertable() == null) {
      return NO_CHUNK;
    }
    TableSchema stored = session.catalog().storageSchema(entry);
    TableSchema.Partitioning partitioning = Objects.requireNonNull(stored.partitioning());
    int time = stored.indexOf(partitioning.timeColumnId());
    int last = time;
    for (TableSchema.Dimension each : partitioning.further()) {
      last = Math.max(last, stored.indexOf(each.columnId()));
    }
    var visible = new Batch(row.vectors(), 1);
    Batch values = last < entry.columns().size() ? visible : stored(entry, visible);
    if (values.column(time).isNull(0)) {
      // No chunk takes it, unless a trigger gives it a time.
      return NO_CHUNK;
    }
    return session.transaction().chunkIds(stored, values)[0];
  }

  /**
   * A row with the columns that only storage sees: some tables are partitioned by one. This binds
   * all of the table's expressions, which takes longer than most triggers.
   */
  private Batch stored(TableEntry entry, Batch visible) {
    List<TableTarget.Computed> computed =
        session.planner().tableExpressions(entry, session.planning()).computed();
    ExpressionCompiler compiler = new OperatorFactory(session.execution()).expressions();
    return new ComputedColumns(
            entry.columns().size(), computed, each -> compiler.compile(each.value()))
        .stored(visible);
  }

  private static byte[] text(String text) {
    return text.getBytes(StandardCharsets.UTF_8);
  }

  /** TG_ARGV, which counts from 0 and is NULL without arguments. */
  private @Nullable Object arguments() {
    int count = trigger.arguments().size();
    if (count == 0) {
      return null;
    }
    Vector elements = Vector.allocate(BuiltinTypes.TEXT.kind(), count);
    for (int i = 0; i < count; i++) {
      elements.set(i, text(trigger.arguments().get(i)));
    }
    var array = new ArrayValue(BuiltinTypes.TEXT, new int[] {count}, new int[] {0}, elements);
    var target = new BytesVector(1);
    array.store(target, 0);
    return target.getBytes(0);
  }
}
