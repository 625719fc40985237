package org.orrery.sql.routine.plpgsql;

import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.data.type.BuiltinTypes;
import org.orrery.data.type.SqlType;
import org.orrery.data.type.TypeNames;
import org.orrery.sql.exec.ExpandedArray;
import org.orrery.sql.routine.Routines;
import org.orrery.sql.routine.Row;
import org.orrery.sql.routine.plpgsql.PlpgsqlStatement.Field;
import org.orrery.sql.routine.plpgsql.PlpgsqlStatement.Step;
import org.orrery.sql.routine.plpgsql.PlpgsqlStatement.Subscripts;
import org.orrery.sql.routine.plpgsql.PlpgsqlStatement.Target;
import org.orrery.sql.session.StatementPlanner.TypeReference;

/** Puts values into variables and into their fields, elements and slices. */
final class Assigner {
  /** Errors of a value that does not fit; others of an element are about its place. */
  private static final Set<SqlState> OF_VALUES =
      Set.of(SqlState.STRING_DATA_RIGHT_TRUNCATION_22001, SqlState.NUMERIC_VALUE_OUT_OF_RANGE);

  private final Frame frame;
  private final Queries queries;

  Assigner(Frame frame, Queries queries) {
    this.frame = frame;
    this.queries = queries;
  }

  /** Assigns a row to one row variable, or its fields to several targets. */
  void assignRow(List<Target> targets, Row given) {
    Row row = frame.followed(given);
    if (isOneRow(targets)) {
      frame.assignRow(targets.getFirst().variable(), row);
      return;
    }
    if (row.values().length != targets.size()) {
      ExtraCheck.unevenAssignment(frame.session());
    }
    for (int i = 0; i < targets.size(); i++) {
      boolean isThere = i < row.values().length;
      frame.assign(
          targets.get(i),
          isThere ? row.values()[i] : null,
          isThere ? row.types().get(i) : BuiltinTypes.TEXT);
    }
  }

  /** Assigns NULLs for a query without rows. The domains of a row variable's fields allow that. */
  void assignNoRow(List<Target> targets, Row nulls) {
    int first = targets.getFirst().variable();
    SqlType type = frame.variable(first).type();
    if (isOneRow(targets) && type.variety() == SqlType.Variety.COMPOSITE) {
      frame.clearRow(first);
    } else {
      assignRow(targets, nulls);
    }
  }

  private boolean isOneRow(List<Target> targets) {
    Target first = targets.getFirst();
    return targets.size() == 1 && first.field() == null && frame.variable(first.variable()).isRow();
  }

  /** Assigns an element of an array to one target, or its fields to several. */
  void assignElement(List<Target> targets, @Nullable Object value, SqlType type) {
    if (frame.isFormer(type)) {
      Row later =
          frame.followed(new Row(List.of(""), List.of(type), new @Nullable Object[] {value}));
      assignElement(targets, later.values()[0], later.types().getFirst());
      return;
    }
    Target first = targets.getFirst();
    boolean wantsRow =
        targets.size() > 1 || (first.field() == null && frame.variable(first.variable()).isRow());
    if (wantsRow && value != null && !type.isRow()) {
      throw OrreryException.of(
          SqlState.DATATYPE_MISMATCH,
          "cannot assign non-composite value to a %s variable",
          targets.size() > 1 ? "row" : "record");
    }
    if (targets.size() == 1) {
      frame.assign(first, value, type);
    } else {
      assignRow(
          targets,
          value == null ? Row.ofNulls(type.base()) : Row.ofRecord((byte[]) value, type.base()));
    }
  }

  /** Assigns what an expression gives; constants are converted when PostgreSQL plans them. */
  void assign(Target target, SqlFragment expression) {
    if (target.field() == null && target.path().isEmpty()) {
      long known = expression.integer(frame, frame.variable(target.variable()).type());
      if (known != IntegerExpression.UNKNOWN) {
        frame.put(target.variable(), known);
        return;
      }
    }
    assignValue(target, expression);
  }

  private void assignValue(Target target, SqlFragment expression) {
    if (target.field() != null && frame.shape(target.variable()) == null) {
      throw expression.explained(Frame.notAssigned(frame.variable(target.variable()).name()));
    }
    int source = expression.variable();
    Row row = source >= 0 && frame.variable(source).isRow() ? frame.row(source) : null;
    if (row != null
        && !row.details().isEmpty()
        && target.path().isEmpty()
        && isOneRow(List.of(target))) {
      // As a value the record would lose the modifiers and domains of its fields.
      frame.assignRow(target.variable(), row.with(row.values().clone()));
      return;
    }
    Queries.Value value = queries.evaluate(expression, target.path().isEmpty() ? target : null);
    if (value == null) {
      return;
    }
    if (target.field() == null
        && target.path().isEmpty()
        && frame.variable(target.variable()).takesAsItIs(value.value(), value.type())) {
      frame.put(target.variable(), value.value());
      return;
    }
    Object given = value.value();
    SqlType type = value.type();
    int literal = expression.literalPosition();
    TypeReference wanted = literal == OrreryException.NO_POSITION ? null : typeOf(target);
    if (wanted != null) {
      try {
        // An interval's modifier says how to read the text. Others are applied by the assignment.
        int typmod = wanted.type() == BuiltinTypes.INTERVAL ? wanted.typmod() : -1;
        given = frame.convert(given, type, wanted.type(), typmod);
        type = wanted.type();
      } catch (OrreryException e) {
        throw expression.explained(e.at(literal));
      }
    }
    try {
      assign(target, given, type);
    } catch (OrreryException e) {
      if (e.position() != OrreryException.NO_POSITION) {
        throw e.at(OrreryException.NO_POSITION).within(expression.shown(), 0);
      }
      boolean isPlanned =
          given != null
              && expression.isConstant()
              && e.state() != SqlState.CHECK_VIOLATION
              && (target.field() != null || !frame.variable(target.variable()).isRow())
              && (target.path().isEmpty() || OF_VALUES.contains(e.state()));
      throw isPlanned ? expression.explained(e) : e;
    }
  }

  /** The type of what is assigned, without a domain's rules; null when it is not known. */
  private @Nullable TypeReference typeOf(Target target) {
    SqlType type = frame.type(target.variable(), Frame.WHOLE);
    int typmod = frame.variable(target.variable()).typmod();
    if (target.field() != null) {
      Row row = frame.shape(target.variable());
      int index = row == null ? -1 : row.names().indexOf(target.field());
      if (row == null || index < 0) {
        return null;
      }
      type = row.types().get(index);
      typmod = row.typmod(index);
    } else if (type.isConstrained()) {
      typmod = type.baseTypmod();
    }
    for (Step step : target.path()) {
      switch (step) {
        case Field(String name) -> {
          SqlType.Attribute field =
              type.base().attributes().stream()
                  .filter(each -> each.name().equals(name))
                  .findFirst()
                  .orElse(null);
          type = field == null ? null : field.type();
          typmod = field == null ? -1 : field.typmod();
        }
        case Subscripts each ->
            type =
                each.isSlice() || type.base() == BuiltinTypes.JSONB ? type : type.base().element();
      }
      if (type == null) {
        return null;
      }
    }
    return new TypeReference(type.base(), typmod);
  }

  private void assign(Target target, @Nullable Object value, SqlType type) {
    if (target.path().isEmpty()) {
      frame.assign(target, value, type);
      return;
    }
    int number = target.variable();
    String name = target.field();
    int field = name == null ? Frame.WHOLE : frame.field(number, name);
    SqlType whole = frame.type(number, field).base();
    SqlType element = whole.element();
    List<Step> rest = target.path().subList(1, target.path().size());
    String shown = frame.variable(number).name();
    if (element != null
        && target.path().getFirst() instanceof Subscripts subscripts
        && (rest.isEmpty() || !subscripts.isSlice())
        && frame.takesSingleElements(number, field)) {
      if (subscripts.isSlice()) {
        var array = new SubscriptedValue(frame, queries, whole, frame.value(number, field));
        Object slice = frame.asSlice(number, field, value, type);
        frame.putArray(number, field, array.with(subscripts.all(), slice, whole));
        return;
      }
      var places = new SubscriptedValue(frame, queries, whole, null).places(subscripts.all());
      var part = new Queries.Value(value, type);
      if (!rest.isEmpty()) {
        frame.endStretch();
        ExpandedArray array = frame.array(number, field);
        var old = new Queries.Value(array == null ? null : array.get(places), element);
        part = changed(shown, old, rest, part);
      }
      frame.putElement(
          number, field, places, frame.asElement(number, field, part.value(), part.type()));
      return;
    }
    frame.endStretch();
    var old = new Queries.Value(frame.value(number, field), whole);
    Queries.Value changed = changed(shown, old, target.path(), new Queries.Value(value, type));
    frame.assign(target, changed.value(), changed.type());
  }

  /** A value with the part that a path leads to replaced; {@code name} is for errors. */
  private Queries.Value changed(
      String name, Queries.Value whole, List<Step> path, Queries.Value part) {
    if (path.isEmpty()) {
      return part;
    }
    List<Step> rest = path.subList(1, path.size());
    SqlType type = whole.type().base();
    return switch (path.getFirst()) {
      case Field(String field) -> {
        int index = field(name, type, field);
        Row row =
            whole.value() == null ? Row.ofNulls(type) : Row.ofRecord((byte[]) whole.value(), type);
        Queries.Value inner =
            changed(
                field, new Queries.Value(row.values()[index], row.types().get(index)), rest, part);
        row.values()[index] =
            Routines.of(frame.session())
                .conversions()
                .field(row, index, inner.value(), inner.type());
        yield new Queries.Value(row.toRecord(), type);
      }
      case Subscripts subscripts -> {
        var value = new SubscriptedValue(frame, queries, type, whole.value());
        SqlType element = type.element();
        if (rest.isEmpty()) {
          yield new Queries.Value(value.with(subscripts.all(), part.value(), part.type()), type);
        }
        if (element == null || subscripts.isSlice()) {
          throw notComposite(name, type, ((Field) rest.getFirst()).name());
        }
        long[] places = value.places(subscripts.all());
        var array = new ExpandedArray(element, (byte[]) whole.value());
        Queries.Value inner =
            changed(name, new Queries.Value(array.get(places), element), rest, part);
        array.put(places, inner.value());
        yield new Queries.Value(array.toBytes(), type);
      }
    };
  }

  private static int field(String column, SqlType type, String field) {
    if (type.variety() != SqlType.Variety.COMPOSITE) {
      throw notComposite(column, type, field);
    }
    int index = Row.ofNulls(type).names().indexOf(field);
    if (index < 0) {
      throw OrreryException.of(
              SqlState.UNDEFINED_COLUMN,
              "cannot assign to field \"%s\" of column \"%s\" because there is no such column in"
                  + " data type %s",
              field,
              column,
              TypeNames.format(type, -1))
          .at(0);
    }
    return index;
  }

  private static OrreryException notComposite(String column, SqlType type, String field) {
    return OrreryException.of(
            SqlState.DATATYPE_MISMATCH,
            "cannot assign to field \"%s\" of column \"%s\" because its type %s is not a composite"
                + " type",
            field,
            column,
            TypeNames.format(type, -1))
        .at(0);
  }
}
