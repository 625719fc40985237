package org.orrery.sql.command.routine;

import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.data.type.BuiltinTypes;
import org.orrery.sql.catalog.ChunkRelation;
import org.orrery.sql.catalog.ColumnEntry;
import org.orrery.sql.catalog.ColumnErrors;
import org.orrery.sql.catalog.ForeignTableEntry;
import org.orrery.sql.catalog.Relation;
import org.orrery.sql.catalog.RoutineEntry;
import org.orrery.sql.catalog.SequenceEntry;
import org.orrery.sql.catalog.SystemRelation;
import org.orrery.sql.catalog.TableEntry;
import org.orrery.sql.catalog.TriggerEntry;
import org.orrery.sql.catalog.TriggerEntry.Event;
import org.orrery.sql.catalog.TriggerEntry.Timing;
import org.orrery.sql.catalog.ViewEntry;
import org.orrery.sql.inheritance.TableTree;
import org.orrery.sql.parser.ast.DdlStatement.CreateTrigger;
import org.orrery.sql.parser.ast.DdlStatement.TriggerEvent;
import org.orrery.sql.parser.ast.DdlStatement.TriggerTransition;
import org.orrery.sql.parser.ast.Expression;
import org.orrery.sql.parser.ast.ObjectKind;
import org.orrery.sql.parser.ast.ObjectReference;
import org.orrery.sql.parser.ast.Operands;
import org.orrery.sql.parser.ast.QualifiedName;
import org.orrery.sql.privilege.Privilege;
import org.orrery.sql.privilege.RequiredPrivileges;
import org.orrery.sql.role.SecuredObject;
import org.orrery.sql.routine.RoutineNames;
import org.orrery.sql.session.Names;
import org.orrery.sql.session.SessionAccess;
import org.orrery.sql.table.NewColumns;
import org.orrery.sql.timeseries.hypertable.Hypertables;
import org.orrery.storage.api.lock.LockMode;

/** Checks what CREATE TRIGGER says, in PostgreSQL's order, and makes the trigger of it. */
final class TriggerDefinition {

  private final SessionAccess session;
  private final CreateTrigger create;
  private final Relation table;
  private final Timing timing;
  private final Set<Event> events = EnumSet.noneOf(Event.class);
  private final List<String> columnNames = new ArrayList<>();

  TriggerDefinition(SessionAccess session, CreateTrigger create, Relation table) {
    this.session = session;
    this.create = create;
    this.table = table;
    this.timing = Timing.valueOf(create.timing().toUpperCase(Locale.ROOT).replace(' ', '_'));
    for (TriggerEvent event : create.events()) {
      events.add(Event.valueOf(event.event().toUpperCase(Locale.ROOT)));
      columnNames.addAll(event.columns());
    }
  }

  /** The trigger, without an OID yet. */
  TriggerEntry trigger() {
    checkRelation();
    TriggerEntry.Constraint constraint = constraint();
    session.permissions().check(RequiredPrivileges.of(table.oid(), Privilege.TRIGGER, List.of()));
    checkTiming();
    var transitions = new HashMap<Boolean, String>();
    create.transitions().forEach(each -> addTransition(each, transitions));
    if (transitions.size() == 2 && Set.copyOf(transitions.values()).size() == 1) {
      throw invalid("OLD TABLE name and NEW TABLE name cannot be the same");
    }
    String when = when();
    return new TriggerEntry(
        0,
        create.name(),
        table.oid(),
        function().oid(),
        timing,
        create.forEachRow(),
        events,
        columns(),
        when,
        create.arguments(),
        'O',
        transitions.get(false),
        transitions.get(true),
        constraint,
        0);
  }

  /** Refuses a relation that can have no triggers at all. */
  private void requireTriggers() {
    if (table instanceof SystemRelation) {
      throw OrreryException.of(
          SqlState.INSUFFICIENT_PRIVILEGE,
          "permission denied: \"%s\" is a system catalog",
          table.name());
    }
    if (table instanceof SequenceEntry || session.catalog().materializedView(table.oid()) != null) {
      throw OrreryException.of(
              SqlState.WRONG_OBJECT_TYPE, "relation \"%s\" cannot have triggers", table.name())
          .withDetail(
              "This operation is not supported for "
                  + (table instanceof SequenceEntry ? "sequences." : "materialized views."));
    }
  }

  private void checkRelation() {
    requireTriggers();
    if (table instanceof ChunkRelation && !create.transitions().isEmpty()) {
      throw OrreryException.notSupported(
          "triggers with transition tables are not supported on hypertable chunks");
    }
    if (table instanceof ChunkRelation && !create.forEachRow()) {
      throw OrreryException.notSupported("statement triggers on one chunk are not supported");
    }
    if (table instanceof ViewEntry) {
      if (timing != Timing.INSTEAD_OF && create.forEachRow()) {
        throw wrongKind("a view", "Views cannot have row-level BEFORE or AFTER triggers.");
      }
      if (events.contains(Event.TRUNCATE)) {
        throw wrongKind("a view", "Views cannot have TRUNCATE triggers.");
      }
    } else if (ForeignTableEntry.isOne(session.catalog(), table)) {
      checkForeign();
    } else if (timing == Timing.INSTEAD_OF) {
      throw wrongKind("a table", "Tables cannot have INSTEAD OF triggers.");
    } else if (create.forEachRow()
        && !create.transitions().isEmpty()
        && session.catalog().partitionKey(table.oid()) != null) {
      throw OrreryException.notSupported("\"%s\" is a partitioned table", table.name())
          .withDetail(
              "ROW triggers with transition tables are not supported on partitioned tables.");
    }
  }

  private void checkForeign() {
    String kind = "a foreign table";
    if (timing == Timing.INSTEAD_OF) {
      throw wrongKind(kind, "Foreign tables cannot have INSTEAD OF triggers.");
    }
    if (events.contains(Event.TRUNCATE)) {
      throw wrongKind(kind, "Foreign tables cannot have TRUNCATE triggers.");
    }
    if (create.constraint()) {
      throw wrongKind(kind, "Foreign tables cannot have constraint triggers.");
    }
    if (!create.transitions().isEmpty()) {
      throw wrongKind(kind, "Triggers on foreign tables cannot have transition tables.");
    }
  }

  private OrreryException wrongKind(String kind, String detail) {
    return OrreryException.of(SqlState.WRONG_OBJECT_TYPE, "\"%s\" is %s", table.name(), kind)
        .withDetail(detail);
  }

  private void checkTiming() {
    if (events.contains(Event.TRUNCATE) && create.forEachRow()) {
      throw OrreryException.notSupported("TRUNCATE FOR EACH ROW triggers are not supported");
    }
    if (timing == Timing.INSTEAD_OF) {
      if (!create.forEachRow()) {
        throw OrreryException.notSupported("INSTEAD OF triggers must be FOR EACH ROW");
      }
      if (create.when() != null) {
        throw OrreryException.notSupported("INSTEAD OF triggers cannot have WHEN conditions");
      }
      if (!columnNames.isEmpty()) {
        throw OrreryException.notSupported("INSTEAD OF triggers cannot have column lists");
      }
    }
  }

  private TriggerEntry.@Nullable Constraint constraint() {
    if (!create.constraint()) {
      return null;
    }
    if (create.orReplace()) {
      throw OrreryException.notSupported("CREATE OR REPLACE CONSTRAINT TRIGGER is not supported");
    }
    QualifiedName referenced = create.referencedTable();
    return new TriggerEntry.Constraint(
        referenced == null ? 0 : Names.relation(session, referenced, LockMode.ACCESS_SHARE).oid(),
        create.initiallyDeferred() || Boolean.TRUE.equals(create.deferrable()),
        create.initiallyDeferred(),
        null);
  }

  /** Adds the name of a transition table to the known names, by whether it has new rows. */
  private void addTransition(TriggerTransition transition, Map<Boolean, String> names) {
    if (!transition.table()) {
      throw OrreryException.notSupported(
              "ROW variable naming in the REFERENCING clause is not supported")
          .withHint("Use OLD TABLE or NEW TABLE for naming transition tables.");
    }
    if (table instanceof ViewEntry) {
      throw wrongKind("a view", "Triggers on views cannot have transition tables.");
    }
    if (create.forEachRow() && table instanceof TableEntry entry) {
      requireNoPart(entry);
    }
    if (timing != Timing.AFTER) {
      throw invalid("transition table name can only be specified for an AFTER trigger");
    }
    if (events.contains(Event.TRUNCATE)) {
      throw OrreryException.notSupported(
          "TRUNCATE triggers with transition tables are not supported");
    }
    if (events.size() > 1 || !columnNames.isEmpty()) {
      throw OrreryException.notSupported(
          "transition tables cannot be specified for triggers with %s",
          events.size() > 1 ? "more than one event" : "column lists");
    }
    boolean isNew = transition.newRows();
    if (events.contains(isNew ? Event.DELETE : Event.INSERT)) {
      throw invalid(
          isNew
              ? "NEW TABLE can only be specified for an INSERT or UPDATE trigger"
              : "OLD TABLE can only be specified for a DELETE or UPDATE trigger");
    }
    if (names.put(isNew, transition.name()) != null) {
      throw invalid((isNew ? "NEW" : "OLD") + " TABLE cannot be specified multiple times");
    }
  }

  /** Triggers for rows have no transition tables where a statement may write several tables. */
  private void requireNoPart(TableEntry entry) {
    if (entry.hypertable() != null) {
      throw Hypertables.rowsWithTransitions();
    }
    if (!TableTree.parents(session.catalog(), entry).isEmpty()) {
      throw OrreryException.notSupported(
          "ROW triggers with transition tables are not supported on %s",
          TableTree.isPartition(session.catalog(), entry) ? "partitions" : "inheritance children");
    }
  }

  private @Nullable String when() {
    Expression when = create.when();
    if (when == null) {
      return null;
    }
    String sql = session.planner().storedWhen(table, when, session.planning());
    checkRows(when);
    return sql;
  }

  /** Refuses what a valid condition reads of a row that the trigger does not have. */
  private void checkRows(Expression written) {
    Expression expression = asColumn(written);
    if (expression instanceof Expression.ColumnRef reference) {
      OrreryException refusal = refusal(reference);
      if (refusal != null) {
        throw refusal.at(reference.position());
      }
    }
    Operands.of(expression).forEach(this::checkRows);
  }

  /** {@code (new).c} reads one column, not the whole row. */
  private Expression asColumn(Expression written) {
    return written
                instanceof Expression.FieldSelection(Expression.ColumnRef row, String field, _, _)
            && row.names().size() == 1
            && field != null
            && isColumn(field)
        ? new Expression.ColumnRef(List.of(row.names().getFirst(), field), false, row.position())
        : written;
  }

  private boolean isColumn(String name) {
    return table.columns().stream().anyMatch(each -> each.name().equals(name));
  }

  private @Nullable OrreryException refusal(Expression.ColumnRef reference) {
    if (!create.forEachRow()) {
      return invalid("statement trigger's WHEN condition cannot reference column values");
    }
    if (reference.names().getFirst().equals("old")) {
      return events.contains(Event.INSERT)
          ? invalid("INSERT trigger's WHEN condition cannot reference OLD values")
          : null;
    }
    if (events.contains(Event.DELETE)) {
      return invalid("DELETE trigger's WHEN condition cannot reference NEW values");
    }
    if (timing != Timing.BEFORE) {
      return null;
    }
    String last = reference.names().getLast();
    if (NewColumns.SYSTEM_COLUMNS.contains(last) && !isColumn(last)) {
      return OrreryException.notSupported(
          "BEFORE trigger's WHEN condition cannot reference NEW system columns");
    }
    // Any other name after NEW is that of a function of the whole row.
    String name = reference.names().size() > 1 && isColumn(last) ? last : null;
    List<ColumnEntry> read =
        table.columns().stream().filter(each -> name == null || each.name().equals(name)).toList();
    return read.stream().noneMatch(ColumnEntry::isGenerated)
        ? null
        : invalid("BEFORE trigger's WHEN condition cannot reference NEW generated columns")
            .withDetail(
                name == null
                    ? "A whole-row reference is used and the table contains generated columns."
                    : "Column \"" + name + "\" is a generated column.");
  }

  private RoutineEntry function() {
    QualifiedName name = create.function();
    boolean isBuiltIn =
        session.catalog().functionsNamed(name.name()).stream()
            .anyMatch(
                each ->
                    each.argumentTypes().isEmpty()
                        && each.returnType() != BuiltinTypes.TRIGGER
                        && session.catalog().routine(each.oid()) == null
                        && name.schema() == null);
    RoutineEntry function =
        isBuiltIn
            ? null
            : new RoutineNames(session)
                .existing(
                    ObjectKind.FUNCTION,
                    new ObjectReference(name, List.of(), null, name.position()),
                    ObjectKind.FUNCTION);
    if (function != null) {
      session.permissions().require(SecuredObject.of(function), Privilege.EXECUTE.bit());
    }
    if (function == null || !function.isTrigger()) {
      throw invalid("function " + name.display() + " must return type trigger");
    }
    return function;
  }

  private List<Integer> columns() {
    var numbers = new ArrayList<Integer>();
    for (String name : columnNames) {
      int number = table.requireColumn(name).number();
      if (numbers.contains(number)) {
        throw ColumnErrors.repeated(name);
      }
      numbers.add(number);
    }
    return numbers;
  }

  private static OrreryException invalid(String message) {
    return OrreryException.of(SqlState.INVALID_OBJECT_DEFINITION, "%s", message);
  }
}
