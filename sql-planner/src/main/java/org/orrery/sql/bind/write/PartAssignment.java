package org.orrery.sql.bind.write;

import java.util.ArrayList;
import java.util.List;
import org.apache.calcite.rex.RexNode;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.data.type.BuiltinTypes;
import org.orrery.data.type.SqlType;
import org.orrery.data.type.TypeNames;
import org.orrery.sql.algebra.PgForm;
import org.orrery.sql.bind.analysis.Analysis;
import org.orrery.sql.bind.analysis.Bound;
import org.orrery.sql.bind.analysis.Composites;
import org.orrery.sql.bind.analysis.HeldValues;
import org.orrery.sql.bind.analysis.Target;
import org.orrery.sql.bind.expression.ArrayBinder;
import org.orrery.sql.bind.expression.ExpressionBinder;
import org.orrery.sql.function.CastDef.Context;
import org.orrery.sql.function.array.ArrayAssignment;
import org.orrery.sql.function.array.SliceAssignment;
import org.orrery.sql.function.geometry.ShapeSubscripts;
import org.orrery.sql.function.json.JsonbAssignment;
import org.orrery.sql.function.kernel.Errors;
import org.orrery.sql.function.scalar.HstoreSubscripts;
import org.orrery.sql.parser.ast.AssignmentTarget;
import org.orrery.sql.parser.ast.AssignmentTarget.Indirection;
import org.orrery.sql.parser.ast.Expression;

/** Values with one part changed: {@code c.field}, {@code c[1]}, {@code c['key']}. */
final class PartAssignment {

  private final Analysis analysis;
  private final ExpressionBinder binder;
  private final String column;
  private final HeldValues held;

  /** An assignment to parts of a column, with a binder for its subscripts. */
  PartAssignment(Analysis analysis, ExpressionBinder binder, String column) {
    this.analysis = analysis;
    this.binder = binder;
    this.column = column;
    this.held = new HeldValues(analysis);
  }

  /** The value with a part that a path leads to changed. */
  RexNode changed(Bound.Value whole, List<Indirection> path, Bound value) {
    return held.around(replaced(analysis.coercion.value(held.hold(whole)), path, value));
  }

  private RexNode replaced(Bound.Value whole, List<Indirection> path, Bound value) {

    Indirection first = path.getFirst();
    return first.field() == null
        ? subscripted(whole, path, value)
        : field(whole, first.field(), path, value);
  }

  /**
   * The value as the part takes it.
   *
   * @param what the part with the verb that goes before its type, for the error
   */
  private RexNode converted(Bound value, SqlType type, int typmod, String what, int position) {
    Bound.Value converted = analysis.coercion.tryConvert(value, type, typmod, Context.ASSIGNMENT);
    if (converted == null) {
      throw OrreryException.of(
              SqlState.DATATYPE_MISMATCH,
              "%s type %s but expression is of type %s",
              what,
              TypeNames.format(type, -1),
              TypeNames.format(value.type(), -1))
          .withHint("You will need to rewrite or cast the expression.")
          .at(position);
    }
    return converted.rex();
  }

  private RexNode field(Bound.Value whole, String name, List<Indirection> path, Bound value) {
    List<SqlType.Attribute> attributes = whole.type().attributes();
    int position = whole.position();
    if (attributes.isEmpty()) {
      throw OrreryException.of(
              SqlState.DATATYPE_MISMATCH,
              "cannot assign to field \"%s\" of column \"%s\" because its type %s is not a"
                  + " composite type",
              name,
              column,
              TypeNames.format(whole.type(), -1))
          .at(position);
    }
    var fields = new ArrayList<RexNode>();
    boolean isFound = false;
    for (Target field : Composites.expand(analysis, whole, position)) {
      boolean isMeant = field.name().equals(name);
      isFound |= isMeant;
      Bound.Value old = analysis.coercion.value(field.value());
      if (isMeant && path.size() == 1) {
        fields.add(
            converted(
                value, old.type(), old.typmod(), "subfield \"" + name + "\" is of", position));
      } else {
        fields.add(isMeant ? replaced(old, path.subList(1, path.size()), value) : old.rex());
      }
    }
    if (!isFound) {
      throw OrreryException.of(
              SqlState.UNDEFINED_COLUMN,
              "cannot assign to field \"%s\" of column \"%s\" because there is no such column in"
                  + " data type %s",
              name,
              column,
              TypeNames.format(whole.type(), -1))
          .at(position);
    }
    List<String> names = attributes.stream().map(SqlType.Attribute::name).toList();
    return analysis.form(new PgForm.RowOf(names), whole.type(), fields);
  }

  private static List<Expression.Index> leadingIndexes(List<Indirection> path) {
    var indexes = new ArrayList<Expression.Index>();
    for (Indirection step : path) {
      Expression.Index index = step.index();
      if (index == null) {
        break;
      }
      indexes.add(index);
    }
    return indexes;
  }

  private RexNode subscripted(Bound.Value whole, List<Indirection> path, Bound value) {
    List<Expression.Index> indexes = leadingIndexes(path);
    List<Indirection> rest = path.subList(indexes.size(), path.size());
    String requires = "subscripted assignment to \"" + column + "\" requires";
    var operands = new ArrayList<RexNode>();
    operands.add(whole.rex());
    if (whole.type() == BuiltinTypes.JSONB) {
      if (!rest.isEmpty()) {
        // A part of a document is a document, which has no fields.
        return replaced(whole, rest, value);
      }
      operands.add(converted(value, BuiltinTypes.JSONB, -1, requires, whole.position()));
      operands.addAll(binder.arrays().assignedKeys(indexes));
      return analysis.call(JsonbAssignment.PUT, BuiltinTypes.JSONB, operands);
    }
    if (whole.type() == BuiltinTypes.HSTORE && rest.isEmpty()) {
      operands.add(converted(value, BuiltinTypes.TEXT, -1, requires, whole.position()));
      operands.add(binder.arrays().hstoreKey(indexes));
      return analysis.call(HstoreSubscripts.PUT, BuiltinTypes.HSTORE, operands);
    }
    ShapeSubscripts parts = ShapeSubscripts.of(whole.type());
    if (parts != null && rest.isEmpty()) {
      operands.add(converted(value, parts.partType(), -1, requires, whole.position()));
      operands.addAll(binder.arrays().numbersOfParts(indexes));
      if (indexes.size() > 1) {
        throw Errors.wrongSubscripts();
      }
      return analysis.call(parts.setter(), whole.type(), operands);
    }
    ArrayBinder.checkCount(indexes);
    SqlType element = whole.type().isArray() ? whole.type().element() : null;
    if (element == null) {
      throw OrreryException.of(
              SqlState.DATATYPE_MISMATCH,
              "cannot subscript type %s because it does not support subscripting",
              TypeNames.format(whole.type(), -1))
          .at(whole.position());
    }
    if (indexes.stream().anyMatch(Expression.Index::slice)) {
      if (!rest.isEmpty()) {
        // A slice is an array, which has no fields.
        return replaced(whole, rest, value);
      }
      operands.add(converted(value, whole.type(), whole.typmod(), requires, whole.position()));
      List<Boolean> given = binder.arrays().limits(indexes, operands);
      return analysis.call(SliceAssignment.function(whole.type(), given), whole.type(), operands);
    }
    List<RexNode> numbers = binder.arrays().numbers(indexes).stream().map(held::hold).toList();
    if (rest.isEmpty()) {
      operands.add(converted(value, element, whole.typmod(), requires, whole.position()));
    } else {
      var old = new ArrayList<RexNode>(operands);
      old.addAll(numbers);
      var part =
          new Bound.Value(
              analysis.form(new PgForm.Subscript(), element, old),
              element,
              whole.typmod(),
              whole.position());
      operands.add(replaced(part, rest, value));
    }
    operands.addAll(numbers);
    return analysis.call(ArrayAssignment.PUT, whole.type(), operands);
  }

  /** Only a whole column has a default. */
  static void refuseDefault(AssignmentTarget part, Expression value) {
    if (value instanceof Expression.SetToDefault) {
      boolean isField = part.indirection().getFirst().field() != null;
      throw OrreryException.notSupported(
              "cannot set %s to DEFAULT", isField ? "a subfield" : "an array element")
          .at(part.position());
    }
  }
}
