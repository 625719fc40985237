package org.orrery.sql.routine.plpgsql;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.data.type.BuiltinTypes;
import org.orrery.data.type.SqlType;
import org.orrery.sql.catalog.Catalog;
import org.orrery.sql.catalog.Relation;
import org.orrery.sql.catalog.RowTypes;
import org.orrery.sql.exec.ExpandedArray;
import org.orrery.sql.exec.rows.RowStore;
import org.orrery.sql.reference.LaterTypes;
import org.orrery.sql.routine.GrowingArray;
import org.orrery.sql.routine.RoutineCall;
import org.orrery.sql.routine.Routines;
import org.orrery.sql.routine.Row;
import org.orrery.sql.routine.TriggerCall;
import org.orrery.sql.routine.ValueConversions;
import org.orrery.sql.session.SessionAccess;
import org.orrery.storage.api.Snapshot;

/** One call of a routine: the values of its variables, and where it is. */
final class Frame {

  /** In the place of a field's index: the variable itself. */
  static final int WHOLE = -1;

  /** In the place of a field's index: {@code tableoid} of a trigger's row. */
  static final int TABLE_OID = -2;

  /** Steps of integer work after which a call looks whether it is cancelled. */
  private static final int UNCHECKED_STEPS_MAX = 256;

  /** As how many such steps other work counts. Looking reads the clock. */
  private static final int STEPS_OF_OTHER_WORK = 32;

  private final Program program;
  private final RoutineCall call;
  private final @Nullable TriggerCall trigger;
  private final ValueConversions conversions;

  /**
   * By number: a {@link Row} or {@link ExpandedRow} for rows, else what such a row has as a field.
   */
  final @Nullable Object[] values;

  /** What fields a row variable without a value has; null where nobody knows. */
  private final @Nullable Row[] shapes;

  /** The program's variables, with their types as {@link #typesOf} has them. */
  private List<Variable> variables;

  /**
   * The catalog whose types the variables have. Null if they keep the types that the call began
   * with, because the caller expects a value of such a type.
   */
  private @Nullable Catalog typesOf;

  /** By number: the type of what a variable holds that has no type of its own, as in CASE. */
  private @Nullable SqlType @Nullable [] heldTypes;

  private @Nullable Snapshot ofExpressions;

  /**
   * The same object while nothing runs that could change what plans rest on: no statement, no
   * routine and no volatile function. Null after such work.
   */
  @Nullable Object stretch;

  private int uncheckedSteps = UNCHECKED_STEPS_MAX;

  /** The rows that RETURN NEXT and RETURN QUERY collect; null when the routine gives one value. */
  final @Nullable RowStore rows;

  /** What runs now, for contexts of errors; null before and after the body. */
  @Nullable PlpgsqlStatement current;

  /** The error that a handler around the current statement takes. */
  @Nullable OrreryException handled;

  /** What ran when {@link #handled} was thrown. */
  @Nullable PlpgsqlStatement handledAt;

  /** ROW_COUNT. */
  long rowCount;

  /** What RETURN gave, of this type; a {@link Row} for a row variable. */
  @Nullable Object returned;

  SqlType returnedType = BuiltinTypes.UNKNOWN;

  /** Where the call is outside of its statements, for contexts of errors; null inside of them. */
  @Nullable String place;

  /** Line of {@link #place}; 0 for none. */
  int placeLine;

  /** The label that EXIT or CONTINUE goes to; null for the innermost loop. */
  @Nullable String goal;

  Frame(Program program, RoutineCall call, @Nullable TriggerCall trigger, @Nullable RowStore rows) {
    this.program = program;
    this.call = call;
    this.trigger = trigger;
    this.rows = rows;
    this.conversions = Routines.of(call.session()).conversions();
    this.values = new @Nullable Object[program.variables().size()];
    this.shapes = new @Nullable Row[values.length];
    for (int i = 0; i < shapes.length; i++) {
      shapes[i] = program.variables().get(i).shape();
    }
    this.variables = program.variables();
    SqlType result = call.result().type();
    boolean keepsTypes = trigger != null || result.isDefined() || result.isRow();
    this.typesOf = keepsTypes ? null : call.session().catalog();
  }

  /** Work follows that may change what plans rest on. */
  void endStretch() {
    stretch = null;
  }

  /** A statement begins; throws when the client's statement is cancelled. */
  void step() {
    if (stretch == null) {
      stretch = new Object();
      checkSoon();
      followTypes();
    }
    if (++uncheckedSteps >= UNCHECKED_STEPS_MAX) {
      session().runner().evaluation().checkCancelled();
      uncheckedSteps = 0;
    }
  }

  /** Gives the variables and their values the labels and fields that their types have now. */
  @SuppressWarnings("ReferenceEquality") // Versions are told apart by identity.
  private void followTypes() {
    if (typesOf == null || typesOf == session().catalog()) {
      return;
    }
    Catalog catalog = session().catalog();
    typesOf = catalog;
    for (int i = 0; i < values.length; i++) {
      Variable variable = variable(i);
      var later = new LaterTypes(catalog, List.of(variable.type()));
      if (later.isChanged()) {
        variables = new ArrayList<>(variables);
        variables.set(i, variable.with(later.types().getFirst()));
        shapes[i] = variable(i).shape();
      }
      Row row = variable.isRow() ? row(i) : null;
      if (row != null) {
        values[i] = followed(catalog, row);
      } else if (later.isChanged()) {
        values[i] = later.of(new @Nullable Object[] {value(i)})[0];
      }
    }
  }

  /** A row that a loop or cursor has kept, in the form that the variables' types have. */
  Row followed(Row row) {
    for (int i = 0; i < row.types().size(); i++) {
      if (isFormer(row.types().get(i))) {
        followTypes();
        return followed(session().catalog(), row);
      }
    }
    return row;
  }

  /** Whether a type has a later version, which the variables follow. */
  boolean isFormer(SqlType type) {
    return typesOf != null
        && type.isDefined()
        && !type.equals(RowTypes.current(session().catalog(), type));
  }

  private static Row followed(Catalog catalog, Row row) {
    if (row.type() == BuiltinTypes.RECORD) {
      var fields = new LaterTypes(catalog, row.types());
      return new Row(
          row.names(), fields.types(), fields.of(row.values()), row.type(), row.details());
    }
    var later = new LaterTypes(catalog, List.of(row.type()));
    if (!later.isChanged() || !later.isCarried(0)) {
      return row;
    }
    Object record = later.of(new @Nullable Object[] {row.toRecord()})[0];
    return Row.ofRecord((byte[]) Objects.requireNonNull(record), later.types().getFirst());
  }

  /**
   * Work follows that may take long, so one of the next statements looks whether it is cancelled.
   */
  void checkSoon() {
    uncheckedSteps += STEPS_OF_OTHER_WORK;
  }

  /** Says what fields a row variable has before it has a value. */
  void setShape(int number, Row shape) {
    shapes[number] = shape;
  }

  /** A row for the names and types of a row variable's fields; null when it has none yet. */
  @Nullable Row shape(int number) {
    return switch (values[number]) {
      case Row row -> row;
      case ExpandedRow row -> row.shape();
      case null, default -> shapes[number];
    };
  }

  /** Whether a variable has no value. */
  boolean isEmpty(int number) {
    return values[number] == null;
  }

  Program program() {
    return program;
  }

  RoutineCall call() {
    return call;
  }

  SessionAccess session() {
    return call.session();
  }

  Variable variable(int number) {
    return variables.get(number);
  }

  /** The rows of a trigger's statement under the name that the trigger gives them, or null. */
  @Nullable Relation transitionTable(String name) {
    return trigger == null ? null : trigger.rows(name);
  }

  /** Whether a variable is a trigger's OLD or NEW. */
  boolean isRowOfTrigger(int number) {
    return trigger != null
        && Stream.of("old", "new")
            .map(program.special()::get)
            .anyMatch(Integer.valueOf(number)::equals);
  }

  /** The transition tables for statements of EXECUTE; null when there are none. */
  @Nullable TransitionTables transitionTables() {
    return trigger == null || trigger.tables().isEmpty() ? null : new TransitionTables(trigger);
  }

  /** What an expression sees that reads no tables: kept, since it does not matter. */
  Snapshot snapshotOfExpressions() {
    Snapshot known = ofExpressions;
    if (known == null) {
      known = call.snapshot() == null ? session().snapshot() : call.snapshot();
      ofExpressions = known;
    }
    return known;
  }

  /** The transaction is another one. */
  void forgetSnapshot() {
    ofExpressions = null;
  }

  /** The value of a variable, a row as a record. */
  @Nullable Object value(int number) {
    Object value = values[number];
    if (value instanceof Row row) {
      return row.toRecord();
    }
    return value instanceof ExpandedRow row
        ? row.toRow().toRecord()
        : ExpandedRow.plain(values, number);
  }

  /** The value of a row's field, or of the {@link #WHOLE} variable. */
  @Nullable Object value(int number, int field) {
    if (field == WHOLE) {
      return value(number);
    }
    if (field == TABLE_OID) {
      return Objects.requireNonNull(trigger).tableOid(variable(number).name());
    }
    return switch (values[number]) {
      case Row row -> row.values()[field];
      case ExpandedRow row -> ExpandedRow.plain(row.fields, field);
      case null, default -> null;
    };
  }

  /** The type of a row's field, or of the {@link #WHOLE} variable. */
  SqlType type(int number, int field) {
    if (field == TABLE_OID) {
      return BuiltinTypes.OID;
    }
    if (field != WHOLE) {
      return Objects.requireNonNull(shape(number)).types().get(field);
    }
    SqlType declared = variable(number).type();
    if (declared == BuiltinTypes.RECORD) {
      Row shape = shape(number);
      return shape == null ? declared : shape.type();
    }
    return heldTypes == null ? declared : Objects.requireNonNullElse(heldTypes[number], declared);
  }

  /** The type modifier of a row's field, or of the {@link #WHOLE} variable; -1 for none. */
  private int typmod(int number, int field) {
    return field == WHOLE
        ? variable(number).typmod()
        : Objects.requireNonNull(shape(number)).typmod(field);
  }

  /** Whether a variable or field takes any value of its type: no modifier or domain limits it. */
  boolean isUnlimited(int number, int field) {
    if (typmod(number, field) >= 0 || variable(number).type().isConstrained()) {
      return false;
    }
    return field == WHOLE || Objects.requireNonNull(shape(number)).domainOid(field) == 0;
  }

  /** Whether an array stays valid if each new element is: no domain is over it or its row. */
  boolean takesSingleElements(int number, int field) {
    return variable(number).type().variety() != SqlType.Variety.DOMAIN
        && declared(number, field).variety() != SqlType.Variety.DOMAIN;
  }

  /** A value as an element of a variable's or field's array, with its modifier or domain. */
  @Nullable Object asElement(int number, int field, @Nullable Object value, SqlType type) {
    SqlType element = Objects.requireNonNull(declared(number, field).element());
    return convert(value, type, element, element.isConstrained() ? -1 : typmod(number, field));
  }

  /** The same for several elements. */
  @Nullable Object asSlice(int number, int field, @Nullable Object value, SqlType type) {
    SqlType array = declared(number, field);
    return convert(value, type, array, array.isConstrained() ? -1 : typmod(number, field));
  }

  /** The same as {@link #type}, but with a field's domain. */
  private SqlType declared(int number, int field) {
    return field == WHOLE
        ? type(number, field)
        : conversions.declared(Objects.requireNonNull(shape(number)), field);
  }

  /** Sets a variable that takes the type of its value. */
  void hold(int number, @Nullable Object value, SqlType type) {
    if (heldTypes == null) {
      heldTypes = new @Nullable SqlType[values.length];
    }
    heldTypes[number] = type;
    values[number] = value;
  }

  /** Gives a variable the state it has when its block begins. */
  void clear(int number) {
    values[number] = null;
    shapes[number] = variable(number).shape();
  }

  /** The array that holds a field or a variable. A row without a value becomes one of NULLs. */
  private @Nullable Object[] holder(int number, int field) {
    if (field == WHOLE) {
      return values;
    }
    if (values[number] instanceof ExpandedRow row) {
      return row.fields;
    }
    var row = new ExpandedRow(Objects.requireNonNull(shape(number)));
    values[number] = row;
    return row.fields;
  }

  /** The text of a variable or field to append to; null when it is too short to be worth it. */
  @Nullable GrowingText growingText(int number, int field) {
    if (isEmpty(number)) {
      return null;
    }
    @Nullable Object[] holder = holder(number, field);
    int index = field == WHOLE ? number : field;
    if (holder[index] instanceof byte[] bytes && bytes.length >= GrowingText.BYTES_MIN) {
      holder[index] = new GrowingText(bytes);
    }
    return holder[index] instanceof GrowingText growing ? growing : null;
  }

  /** The array of a variable or field, to read and change elements of; null for NULL. */
  @Nullable ExpandedArray array(int number, int field) {
    if (isEmpty(number)) {
      return null;
    }
    @Nullable Object[] holder = holder(number, field);
    int index = field == WHOLE ? number : field;
    if (!(holder[index] instanceof ExpandedArray)
        && ExpandedRow.plain(holder, index) instanceof byte[] bytes) {
      holder[index] = new ExpandedArray(elementType(number, field), bytes);
    }
    return (ExpandedArray) holder[index];
  }

  /** The same if it has served for elements already and has one dimension; else null. */
  @Nullable ExpandedArray expandedArray(int number, int field) {
    return held(number, field) instanceof ExpandedArray array && array.isRow() ? array : null;
  }

  /** A variable's or field's array to add to, for {@link #putArray}; null if it does not suit. */
  @Nullable GrowingArray growingArray(int number, int field) {
    return switch (held(number, field)) {
      case GrowingArray growing -> growing;
      case byte[] bytes when GrowingArray.suits(bytes) ->
          new GrowingArray(elementType(number, field), bytes);
      case null, default -> null;
    };
  }

  private @Nullable Object held(int number, int field) {
    return isEmpty(number) ? null : holder(number, field)[field == WHOLE ? number : field];
  }

  private SqlType elementType(int number, int field) {
    return Objects.requireNonNull(type(number, field).base().element());
  }

  /** Replaces an element of a variable's or field's array, which becomes one when it was NULL. */
  void putElement(int number, int field, long[] subscripts, @Nullable Object element) {
    ExpandedArray array = array(number, field);
    if (array == null) {
      array = new ExpandedArray(elementType(number, field), null);
    }
    array.put(subscripts, element);
    putArray(number, field, array);
  }

  /** Replaces a variable's or field's array by one whose elements fit. */
  void putArray(int number, int field, @Nullable Object array) {
    holder(number, field)[field == WHOLE ? number : field] = array;
  }

  /** The row that a variable holds; null before anything was assigned. */
  @Nullable Row row(int number) {
    return values[number] instanceof ExpandedRow row ? row.toRow() : (Row) values[number];
  }

  /**
   * The index of a row variable's field.
   *
   * @throws OrreryException {@code 55000} when the row has no fields yet, {@code 42703} when it
   *     lacks this one
   */
  int field(int number, String field) {
    Row row = shape(number);
    String name = variable(number).name();
    if (row == null) {
      throw notAssigned(name);
    }
    int index = row.names().indexOf(field);
    if (index < 0) {
      throw OrreryException.of(
          SqlState.UNDEFINED_COLUMN, "record \"%s\" has no field \"%s\"", name, field);
    }
    return index;
  }

  /** Sets a variable without looking at it. */
  void put(int number, @Nullable Object value) {
    values[number] = value;
  }

  void setFound(boolean isFound) {
    values[program.found()] = isFound ? 1L : 0L;
  }

  static OrreryException notAssigned(String variable) {
    return OrreryException.of(
            SqlState.OBJECT_NOT_IN_PREREQUISITE_STATE,
            "record \"%s\" is not assigned yet",
            variable)
        .withDetail("The tuple structure of a not-yet-assigned record is indeterminate.");
  }

  /** A value in a type, as assignments convert. */
  @Nullable Object convert(@Nullable Object value, SqlType from, SqlType to, int typmod) {
    if (from != to || to.isConstrained()) {
      // A user's cast or a domain's rules may run.
      endStretch();
    }
    return conversions.convert(value, from, to, typmod);
  }

  /**
   * Assigns to a whole variable.
   *
   * @param value as given by {@link org.orrery.data.Vector#get}
   * @throws OrreryException {@code 22004} for NULL where NOT NULL was declared
   */
  void assign(int number, @Nullable Object value, SqlType type) {
    Variable variable = variable(number);
    if (value != null && variable.isRow() && type.isRow()) {
      assignRow(number, Row.ofRecord((byte[]) value, type.base(), session().catalog()));
      return;
    }
    // A record that holds a row of a named type reads a text as that type.
    SqlType target = variable.type() == BuiltinTypes.RECORD ? type(number, WHOLE) : variable.type();
    Object converted = convert(value, type, target, variable.typmod());
    if (converted == null && variable.isNotNull()) {
      throw OrreryException.of(
          SqlState.NULL_VALUE_NOT_ALLOWED,
          "null value cannot be assigned to variable \"%s\" declared NOT NULL",
          variable.name());
    }

    values[number] =
        converted != null && variable.isRow()
            ? Row.ofRecord((byte[]) converted, target.base())
            : converted;
  }

  /** Assigns a row to a row variable, field by field where its fields are declared. */
  void assignRow(int number, Row row) {
    Variable variable = variable(number);
    Row shape = variable.shape();
    if (shape != null && row.values().length != shape.values().length) {
      ExtraCheck.unevenAssignment(session());
    }
    if (shape != null) {
      endStretch();
    }
    Row fitted = shape == null || shape.type() == row.type() ? row : conversions.fitted(row, shape);
    if (variable.type().isConstrained()) {
      Object _ = convert(fitted.toRecord(), fitted.type(), variable.type(), -1);
    }
    values[number] = fitted;
  }

  /** Makes all fields of a variable of a composite type NULL. */
  void clearRow(int number) {
    endStretch();
    values[number] = Row.ofNulls(variable(number).type());
  }

  /** Assigns to a field of a row. */
  private void assignField(int number, String field, @Nullable Object value, SqlType type) {
    int index = field(number, field);
    Row shape = Objects.requireNonNull(shape(number));
    endStretch();
    Object converted = conversions.field(shape, index, value, type);
    if (variable(number).type().isConstrained()) {
      // The variable stays as it is when its domain refuses the new row.
      Row changed = shape.with(Objects.requireNonNullElse(row(number), shape).values().clone());
      changed.values()[index] = converted;
      assignRow(number, changed);
    } else {
      holder(number, index)[index] = converted;
    }
  }

  /** Assigns to a target, but for its path. */
  void assign(PlpgsqlStatement.Target target, @Nullable Object value, SqlType type) {
    String field = target.field();
    if (field == null) {
      assign(target.variable(), value, type);
    } else {
      assignField(target.variable(), field, value, type);
    }
  }

  /** A text as a value. */
  static @Nullable Object text(@Nullable String text) {
    return text == null ? null : text.getBytes(StandardCharsets.UTF_8);
  }
}
