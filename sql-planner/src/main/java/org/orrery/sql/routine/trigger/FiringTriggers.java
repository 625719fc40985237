package org.orrery.sql.routine.trigger;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Collections;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.Invariant;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.data.Batch;
import org.orrery.data.Vector;
import org.orrery.data.type.SqlType;
import org.orrery.data.type.TypeNames;
import org.orrery.sql.catalog.ColumnEntry;
import org.orrery.sql.catalog.Relation;
import org.orrery.sql.catalog.SchemaEntry;
import org.orrery.sql.catalog.TriggerEntry;
import org.orrery.sql.catalog.TriggerEntry.Event;
import org.orrery.sql.catalog.TriggerEntry.Timing;
import org.orrery.sql.catalog.ViewEntry;
import org.orrery.sql.exec.ExecutionContext;
import org.orrery.sql.exec.PlanMeasures;
import org.orrery.sql.exec.eval.Evaluator;
import org.orrery.sql.exec.eval.ExpressionCompiler;
import org.orrery.sql.exec.operator.OperatorFactory;
import org.orrery.sql.exec.plan.Modify.Kind;
import org.orrery.sql.exec.plan.TableTarget;
import org.orrery.sql.exec.rows.RowStore;
import org.orrery.sql.exec.rows.VectorCopy;
import org.orrery.sql.exec.write.BatchViews;
import org.orrery.sql.exec.write.StatementTriggers;
import org.orrery.sql.inheritance.TableTree;
import org.orrery.sql.reference.DeferredChecks;
import org.orrery.sql.reference.ReferentialIntegrity;
import org.orrery.sql.role.Acting;
import org.orrery.sql.routine.Routines;
import org.orrery.sql.routine.Row;
import org.orrery.sql.routine.TriggerCall;
import org.orrery.sql.routine.trigger.TriggerQueue.Action;
import org.orrery.sql.routine.trigger.TriggerQueue.Rows;
import org.orrery.sql.session.SessionAccess;

/** Fires the triggers of one table or view for one statement. */
public final class FiringTriggers implements StatementTriggers.OfRelation {

  private final SessionAccess session;
  private final TriggerQueue queue;
  private final Relation table;
  private final String schema;
  private final List<TriggerEntry> triggers;
  private final TableTarget.Triggered written;

  /** When triggers may change rows; a view's triggers write them. */
  private final Timing rowTiming;

  private final List<String> names;
  private final List<SqlType> types;
  private final Row shape;

  private final ExecutionContext execution;
  private final ExpressionCompiler compiler;

  /** WHEN conditions by their text. */
  private final Map<String, Evaluator> conditions = new HashMap<>();

  private final Map<Event, Queued> queued = new EnumMap<>(Event.class);
  private int lastPosition;

  /**
   * The rows for which AFTER triggers are queued.
   *
   * @param pairs former and new rows side by side
   * @param byTrigger for the OID of each trigger the numbers of the rows that fire it
   */
  private record Queued(RowStore pairs, Map<Integer, BitSet> byTrigger) {
    Queued(TriggerQueue queue, List<SqlType> types) {
      this(queue.newRows(twice(types)), new HashMap<>());
    }

    private static List<SqlType> twice(List<SqlType> types) {
      var both = new ArrayList<>(types);
      both.addAll(types);
      return both;
    }
  }

  private FiringTriggers(
      SessionAccess session,
      TriggerQueue queue,
      ExecutionContext execution,
      Relation table,
      List<TriggerEntry> triggers,
      TableTarget.Triggered written) {
    this.session = session;
    this.queue = queue;
    this.execution = execution;
    this.compiler = new OperatorFactory(execution).expressions();
    this.table = table;
    this.triggers = triggers;
    this.written = written;
    this.rowTiming = table instanceof ViewEntry ? Timing.INSTEAD_OF : Timing.BEFORE;
    SchemaEntry of = session.catalog().schema(table.schemaOid());
    this.schema = of == null ? "" : of.name();
    this.names = new ArrayList<>(table.columns().size());
    this.types = new ArrayList<>(table.columns().size());
    for (ColumnEntry column : table.columns()) {
      names.add(column.name());
      types.add(column.type());
    }
    this.shape = Row.ofNulls(names, types);
  }

  /** The triggers of a relation that are enabled in a session; null when there are none. */
  static @Nullable FiringTriggers of(
      SessionAccess session,
      TriggerQueue queue,
      ExecutionContext execution,
      TableTarget.Triggered written) {
    Relation table = session.catalog().relation(written.relationOid());
    boolean isReplica = session.settings().text("session_replication_role").equals("replica");
    var found = new ArrayList<TriggerEntry>();
    for (TriggerEntry trigger : TableTree.triggers(session.catalog(), written.relationOid())) {
      if (trigger.enabled() == 'A' || trigger.enabled() == (isReplica ? 'R' : 'O')) {
        found.add(trigger);
      }
    }
    return table == null || found.isEmpty()
        ? null
        : new FiringTriggers(session, queue, execution, table, found, written);
  }

  /** The triggers of a table that is truncated; null when there are none. */
  public static @Nullable FiringTriggers ofTruncate(SessionAccess session, int tableOid) {
    var written = new TableTarget.Triggered(tableOid, Set.of(), Set.of(), false, false, Set.of());
    ExecutionContext execution = session.execution();
    return of(session, new TriggerQueue(execution.memory()), execution, written);
  }

  /** Fires TRUNCATE triggers. */
  public void truncate(boolean isBefore) {
    fireStatement(isBefore ? Timing.BEFORE : Timing.AFTER, Event.TRUNCATE);
  }

  private static Event event(Kind kind) {
    return switch (kind) {
      case INSERT -> Event.INSERT;
      case UPDATE -> Event.UPDATE;
      case DELETE -> Event.DELETE;
      case MERGE -> throw Invariant.broken("MERGE is no event");
    };
  }

  private Action action(Event event) {
    return new Action(table.oid(), event);
  }

  private boolean fires(TriggerEntry trigger, Timing timing, boolean isRow, Event event) {
    return trigger.timing() == timing
        && trigger.isForEachRow() == isRow
        && trigger.events().contains(event)
        && (event != Event.UPDATE
            || trigger.columns().isEmpty()
            || !Collections.disjoint(trigger.columns(), written.assigned()));
  }

  private boolean hasAny(Predicate<TriggerEntry> test) {
    for (TriggerEntry trigger : triggers) {
      if (test.test(trigger)) {
        return true;
      }
    }
    return false;
  }

  @Override
  public boolean hasBefore(Kind kind) {
    return hasAny(each -> fires(each, rowTiming, true, event(kind)));
  }

  @Override
  public List<Integer> routinesBetweenRows(Kind kind) {
    var routines = new ArrayList<Integer>();
    for (TriggerEntry trigger : triggers) {
      if (fires(trigger, rowTiming, true, event(kind))) {
        routines.add(trigger.functionOid());
      }
      String sql = trigger.whenSql();
      if (sql != null && fires(trigger, trigger.timing(), true, event(kind))) {
        routines.addAll(TriggerConditions.of(session).volatileRoutines(table, sql));
      }
    }
    return routines;
  }

  @Override
  public int lastPosition() {
    return lastPosition;
  }

  @Override
  public boolean hasAfter(Kind kind) {
    return hasAny(each -> fires(each, Timing.AFTER, true, event(kind)));
  }

  @Override
  public boolean hasTransitions(Kind kind) {
    return hasAny(each -> each.events().contains(event(kind)) && each.hasTransitions());
  }

  private @Nullable Row call(
      TriggerEntry trigger, Event event, @Nullable Row former, @Nullable Row now) {
    PlanMeasures measures = execution.measures();
    long started = measures == null ? 0 : execution.clock().nanos();
    Row returned =
        Routines.of(session)
            .trigger(
                new TriggerCall(
                    session,
                    trigger,
                    event,
                    table,
                    schema,
                    shape,
                    former,
                    now,
                    tables(trigger, event),
                    execution.snapshot()));
    if (measures != null) {
      String constraint = trigger.constraint() == null ? null : trigger.name();
      measures.fired(
          new PlanMeasures.Trigger(trigger.name(), constraint, table.name()),
          1,
          execution.clock().nanos() - started);
    }
    return returned;
  }

  // ---- for statements

  @Override
  public void beforeStatement(Kind kind) {
    if (!written.isPart() && queue.begin(action(event(kind)))) {
      fireStatement(Timing.BEFORE, event(kind));
    }
  }

  @Override
  public void afterStatement(Kind kind) {
    if (!written.isPart()) {
      queue.addStatement(this, action(event(kind)));
    }
  }

  void fireStatement(Timing timing, Event event) {
    for (TriggerEntry trigger : triggers) {
      if (fires(trigger, timing, false, event) && holds(trigger, null, null)) {
        Row _ = call(trigger, event, null, null);
      }
    }
  }

  /** WHEN of a trigger; {@code former} and {@code now} are null where there is no such row. */
  private boolean holds(TriggerEntry trigger, @Nullable Row former, @Nullable Row now) {
    if (trigger.whenSql() == null && !session.catalog().isChunk(trigger.tableOid())) {
      return true;
    }
    Batch rows =
        pairs(
            former == null ? null : new Batch(former.vectors(), 1),
            now == null ? null : new Batch(now.vectors(), 1),
            1);
    return holding(trigger, rows, former != null).size() > 0;
  }

  /** The pairs of rows for which a trigger fires: by its chunk, if it has one, and by WHEN. */
  private Batch holding(TriggerEntry trigger, Batch all, boolean hasFormer) {
    Batch pairs =
        session.catalog().isChunk(trigger.tableOid())
            ? BatchViews.where(all, at -> isInChunk(trigger, row(all.columns(), at, hasFormer)))
            : all;
    String sql = trigger.whenSql();
    if (sql == null) {
      return pairs;
    }
    Evaluator condition = conditions.get(sql);
    if (condition == null) {
      condition = compiler.compile(TriggerConditions.of(session).condition(table, sql));
      conditions.put(sql, condition);
    }
    return BatchViews.holding(pairs, condition);
  }

  private boolean isInChunk(TriggerEntry trigger, Row row) {
    var call =
        new TriggerCall(
            session, trigger, Event.INSERT, table, schema, shape, null, row, Map.of(), null);
    return call.tableOfRow().oid() == trigger.tableOid();
  }

  /** The selected former and new rows side by side, one after the other; missing ones are NULL. */
  private Batch pairs(@Nullable Batch former, @Nullable Batch now, int count) {
    int width = types.size();
    var columns = new Vector[2 * width];
    for (int i = 0; i < columns.length; i++) {
      Batch rows = i < width ? former : now;
      if (rows != null && rows.selection() == null) {
        columns[i] = rows.column(i % width);
        continue;
      }
      columns[i] = Vector.allocate(types.get(i % width).kind(), count);
      if (rows == null) {
        columns[i].setAllNull(count);
      } else {
        VectorCopy.append(rows, i % width, 0, count, columns[i], 0);
      }
    }
    return new Batch(columns, count);
  }

  // ---- BEFORE and INSTEAD OF for rows

  @Override
  public Batch before(
      Kind kind, @Nullable Batch former, Batch rows, @Nullable Predicate<Batch> isInPartition) {
    if (!hasBefore(kind)) {
      return rows;
    }
    Event event = event(kind);
    Vector[] columns = rows.columns().clone();
    for (int i = 0; event != Event.DELETE && i < types.size(); i++) {
      columns[i] = Vector.allocate(types.get(i).kind(), rows.rowCount());
    }
    int[] passed = new int[rows.size()];
    int count = 0;
    for (int i = 0; i < rows.size(); i++) {
      lastPosition = rows.position(i);
      Row row = Row.of(names, types, rows, i);
      Row old = former == null ? null : Row.of(names, types, former, i);
      row =
          event == Event.DELETE
              ? before(event, row, null, null)
              : before(event, old, ungenerated(event, row), isInPartition);
      if (row != null) {
        passed[count++] = rows.position(i);
        for (int column = 0; event != Event.DELETE && column < types.size(); column++) {
          columns[column].set(rows.position(i), row.values()[column]);
        }
      }
    }
    var result = new Batch(columns, rows.rowCount());
    result.select(passed, count);
    return result;
  }

  /**
   * A new row as BEFORE triggers see it: nothing is generated yet. An inserted row has such values
   * only if it brings them along, as from another partition.
   */
  private Row ungenerated(Event event, Row row) {
    for (int i = 0; event == Event.UPDATE && i < types.size(); i++) {
      if (table.columns().get(i).isGenerated()) {
        row.values()[i] = null;
      }
    }
    return row;
  }

  /** A row as the triggers leave it; null when one of them leaves it out. */
  private @Nullable Row before(
      Event event,
      @Nullable Row former,
      @Nullable Row now,
      @Nullable Predicate<Batch> isInPartition) {
    Row row = now;
    for (TriggerEntry trigger : triggers) {
      if (!fires(trigger, rowTiming, true, event) || !holds(trigger, former, row)) {
        continue;
      }
      Row returned = call(trigger, event, copy(former), copy(row));
      if (returned == null) {
        return null;
      }
      if (row != null) {
        checkStructure(returned);
        applyModifiers(returned);
        if (event == Event.UPDATE) {
          checkDomains(row, returned);
        }
        if (isInPartition != null
            && (trigger.parentOid() != 0 || trigger.tableOid() != table.oid())
            && !Arrays.deepEquals(row.values(), returned.values())
            && !isInPartition.test(new Batch(returned.vectors(), 1))) {
          throw leftPartition(trigger);
        }
        row = table instanceof ViewEntry ? returned : ungenerated(event, returned);
      }
    }
    return row == null ? former : row;
  }

  /** A function may assign to the fields of the rows it is given. */
  private static @Nullable Row copy(@Nullable Row row) {
    return row == null ? null : new Row(row.names(), row.types(), row.values().clone());
  }

  private OrreryException leftPartition(TriggerEntry trigger) {
    return OrreryException.notSupported(
            "moving row to another partition during a BEFORE FOR EACH ROW trigger is not supported")
        .withDetail(
            "Before executing trigger \"%s\", the row was to be in partition \"%s.%s\"."
                .formatted(trigger.name(), schema, table.name()));
  }

  /** A function may return another row than it was given, whose values are longer or finer. */
  private void applyModifiers(Row returned) {
    for (int i = 0; i < types.size(); i++) {
      int typmod = table.columns().get(i).typmod();
      if (typmod >= 0 && typmod != returned.typmod(i)) {
        returned.values()[i] =
            Routines.of(session)
                .conversions()
                .convert(returned.values()[i], types.get(i), types.get(i), typmod);
      }
    }
  }

  /**
   * Checks the domains of the values that a trigger has changed. An UPDATE does not check the
   * columns that it leaves alone, since they may break a rule that is NOT VALID.
   */
  private void checkDomains(Row given, Row returned) {
    for (int i = 0; i < types.size(); i++) {
      int declared = table.columns().get(i).declaredOid();
      Object value = returned.values()[i];
      if (declared != types.get(i).oid() && !Objects.deepEquals(value, given.values()[i])) {
        SqlType domain = Objects.requireNonNull(session.catalog().type(declared));
        Object _ = Routines.of(session).conversions().convert(value, types.get(i), domain, -1);
      }
    }
  }

  private void checkStructure(Row returned) {
    List<SqlType> given = returned.types();
    if (given.equals(types)) {
      return;
    }
    int column = 0;
    while (column < Math.min(given.size(), types.size())
        && given.get(column).equals(types.get(column))) {
      column++;
    }
    throw OrreryException.of(
            SqlState.DATATYPE_MISMATCH,
            "returned row structure does not match the structure of the triggering table")
        .withDetail(
            column < Math.min(given.size(), types.size())
                ? "Returned type %s does not match expected type %s in column %d."
                    .formatted(
                        TypeNames.format(given.get(column), -1),
                        TypeNames.format(types.get(column), -1),
                        column + 1)
                : "Number of returned columns (%d) does not match expected column count (%d)."
                    .formatted(given.size(), types.size()));
  }

  // ---- AFTER for rows

  @Override
  public void after(Kind kind, @Nullable Batch former, @Nullable Batch now) {
    if (!hasAfter(kind)) {
      return;
    }
    Event event = event(kind);
    int count = Objects.requireNonNullElse(now, former).size();
    Batch pairs = pairs(former, now, count);
    Queued rows = queued.computeIfAbsent(event, _ -> new Queued(queue, types));
    // WHEN is decided now, so that only rows for which a trigger fires are kept.
    var wanted = new BitSet(count);
    var chosen = new HashMap<Integer, Batch>();
    for (TriggerEntry trigger : triggers) {
      if (fires(trigger, Timing.AFTER, true, event)) {
        Batch some = holding(trigger, pairs, former != null);
        chosen.put(trigger.oid(), some);
        for (int i = 0; i < some.size(); i++) {
          wanted.set(some.position(i));
        }
      }
    }
    int[] positions = new int[wanted.cardinality()];
    for (int i = 0, at = wanted.nextSetBit(0); at >= 0; at = wanted.nextSetBit(at + 1)) {
      positions[i++] = at;
    }
    int from = rows.pairs.rowCount();
    rows.pairs.append(pairs.at(positions, positions.length));
    chosen.forEach(
        (oid, some) -> {
          BitSet numbers = rows.byTrigger.computeIfAbsent(oid, _ -> new BitSet());
          for (int i = 0; i < some.size(); i++) {
            numbers.set(from + Arrays.binarySearch(positions, some.position(i)));
          }
        });
    queue.addRows(this, action(event), from, rows.pairs.rowCount());
  }

  /**
   * Fires the triggers for the kept rows from number {@code from} to before {@code to}, each once.
   *
   * @return false when it has stopped at a trigger that is not due
   */
  boolean fireRows(Event event, int from, int to, Predicate<TriggerEntry> isDue) {
    Queued rows = Objects.requireNonNull(queued.get(event));
    for (int i = from; i < to; i++) {
      for (TriggerEntry trigger : triggers) {
        BitSet numbers = rows.byTrigger.get(trigger.oid());
        if (numbers != null && numbers.get(i)) {
          if (!isDue.test(trigger)) {
            return false;
          }
          numbers.clear(i);
          fire(trigger, event, rows.pairs.pageOf(i), RowStore.positionOf(i));
        }
      }
    }
    return true;
  }

  /** Calls a trigger's function, for a deferred constraint when the transaction ends. */
  private void fire(TriggerEntry trigger, Event event, Vector[] pairs, int position) {
    TriggerEntry.Constraint constraint = trigger.constraint();
    DeferredChecks deferred = ReferentialIntegrity.of(session).deferred();
    if (constraint != null
        && deferred.isDeferred(trigger.oid(), constraint.isDeferrable(), constraint.isDeferred())) {
      Acting acting = session.acting();
      Acting.requireNoMaintenance(acting, Acting.DEFERRED_TRIGGER);
      var late =
          new DeferredTrigger(
              trigger.oid(),
              trigger.tableOid(),
              event,
              table.oid(),
              names,
              types,
              acting == null ? null : acting.roleOid());
      deferred.add(late, late.columnsOf(pairs), position, execution.memory().files());
    } else {
      Row _ =
          call(
              trigger,
              event,
              event == Event.INSERT ? null : row(pairs, position, true),
              event == Event.DELETE ? null : row(pairs, position, false));
    }
  }

  /** The former or the new row of a pair. */
  private Row row(Vector[] pairs, int position, boolean isFormer) {
    int first = isFormer ? 0 : types.size();
    Vector[] columns = Arrays.copyOfRange(pairs, first, first + types.size());
    return Row.of(names, types, new Batch(columns, position + 1), position);
  }

  // ---- transition tables

  @Override
  public void capture(Kind kind, @Nullable Batch former, @Nullable Batch now) {
    queue.transitions(action(event(kind)), types).add(former, now);
  }

  private Map<String, RowStore> tables(TriggerEntry trigger, Event event) {
    if (!trigger.hasTransitions()) {
      return Map.of();
    }
    Rows rows = queue.transitions(action(event), types);
    var tables = new HashMap<String, RowStore>();
    if (trigger.oldTable() != null) {
      tables.put(trigger.oldTable(), rows.former());
    }
    if (trigger.newTable() != null) {
      tables.put(trigger.newTable(), rows.now());
    }
    return tables;
  }
}
