package org.orrery.sql.bind.write;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.calcite.rel.type.RelDataType;
import org.apache.calcite.rex.RexNode;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.sql.bind.analysis.Analysis;
import org.orrery.sql.bind.analysis.Bound;
import org.orrery.sql.bind.analysis.CatalogExpressions;
import org.orrery.sql.bind.analysis.Clause;
import org.orrery.sql.bind.analysis.Composites;
import org.orrery.sql.bind.analysis.Scope;
import org.orrery.sql.bind.analysis.Target;
import org.orrery.sql.bind.expression.ExpressionBinder;
import org.orrery.sql.bind.expression.Positions;
import org.orrery.sql.bind.expression.VariableBinder;
import org.orrery.sql.catalog.ColumnEntry;
import org.orrery.sql.parser.ast.Assignment;
import org.orrery.sql.parser.ast.AssignmentTarget;
import org.orrery.sql.parser.ast.Expression;

/** Binds the SET of UPDATE and of ON CONFLICT DO UPDATE. */
final class Assignments {

  private final Analysis analysis;
  private final WriteTarget target;
  private final Scope scope;

  private final List<RexNode> shared = new ArrayList<>();
  private final int sharedAt;

  /** For each column that is assigned to: whether only parts of it are. */
  private final Map<Integer, Boolean> inParts = new HashMap<>();

  /** The assignments of a statement that adds {@link #shared} to its rows from a column on. */
  Assignments(Analysis analysis, WriteTarget target, Scope scope, int sharedAt) {
    this.sharedAt = sharedAt;
    this.analysis = analysis;
    this.target = target;
    this.scope = scope;
  }

  /**
   * Rows of subqueries that several columns are assigned from. The writer adds them as columns
   * behind the scope's columns, so that each is computed once.
   */
  List<RexNode> shared() {
    return shared;
  }

  /**
   * The new row: assigned columns, and the others as they are.
   *
   * @param rowType of the scope's row, which begins with the table's columns
   */
  List<RexNode> bind(List<Assignment> assignments, RelDataType rowType) {
    var row = new ArrayList<@Nullable RexNode>();
    target.columns().forEach(_ -> row.add(null));
    var binder = ExpressionBinder.plain(scope, Clause.UPDATE);
    for (Assignment assignment : assignments) {
      if (assignment.multiple()
          && assignment.value() instanceof Expression.ScalarSubquery subquery) {
        fromSubquery(assignment, subquery, binder, rowType, row);
        continue;
      }
      List<Expression> values = values(assignment, binder);
      for (int i = 0; i < values.size(); i++) {
        AssignmentTarget column = assignment.targets().get(i);
        int index = column(column);
        if (!column.indirection().isEmpty()) {
          PartAssignment.refuseDefault(column, values.get(i));
          row.set(
              index,
              part(column, index, row.get(index), binder.bind(values.get(i)), binder, rowType));
          target.changes(List.of(index));
          target.checkUpdatable(index);
          continue;
        }

        target.changes(List.of(index));
        if (values.get(i) instanceof Expression.SetToDefault) {
          row.set(index, defaultOf(column, index));
        } else {
          row.set(index, target.assign(index, binder.bind(values.get(i))));
          target.checkUpdatable(index);
        }
      }
    }
    var complete = new ArrayList<RexNode>();
    for (int i = 0; i < row.size(); i++) {
      RexNode assigned = row.get(i);
      complete.add(
          assigned == null
              ? analysis.rex.makeInputRef(rowType.getFieldList().get(i).getType(), i)
              : assigned);
    }
    return complete;
  }

  /** The index of a column; it may be assigned to once, or several times in parts. */
  private int column(AssignmentTarget column) {
    int index = target.column(column, "update");
    boolean isPart = !column.indirection().isEmpty();
    Boolean wasPart = inParts.put(index, isPart);
    if (wasPart != null && !(wasPart && isPart)) {
      throw OrreryException.of(
          SqlState.SYNTAX_ERROR,
          "multiple assignments to same column \"%s\"",
          target.columns().get(index).name());
    }
    return index;
  }

  private void fromSubquery(
      Assignment assignment,
      Expression.ScalarSubquery subquery,
      ExpressionBinder binder,
      RelDataType rowType,
      List<@Nullable RexNode> row) {
    var shape = new ArrayList<Target>();
    RexNode record = binder.subqueries().row(subquery, shape);
    if (shape.size() != assignment.targets().size()) {
      throw OrreryException.of(
              SqlState.SYNTAX_ERROR, "number of columns does not match number of values")
          .at(subquery.position());
    }
    RexNode held = analysis.rex.makeInputRef(record.getType(), sharedAt + shared.size());
    shared.add(record);
    for (int i = 0; i < shape.size(); i++) {
      AssignmentTarget column = assignment.targets().get(i);
      int index = column(column);

      target.changes(List.of(index));
      target.checkUpdatable(index);
      Bound.Value field =
          Composites.field(analysis, held, i, analysis.coercion.value(shape.get(i).value()));
      row.set(
          index,
          column.indirection().isEmpty()
              ? target.assign(index, field)
              : part(column, index, row.get(index), field, binder, rowType));
    }
  }

  /** A column with one part changed, in what it is or what an assignment before has made of it. */
  private RexNode part(
      AssignmentTarget assigned,
      int index,
      @Nullable RexNode changed,
      Bound value,
      ExpressionBinder binder,
      RelDataType rowType) {
    ColumnEntry column = target.columns().get(index);

    RexNode whole =
        changed == null
            ? analysis.rex.makeInputRef(rowType.getFieldList().get(index).getType(), index)
            : changed;
    return new PartAssignment(analysis, binder, column.name())
        .changed(
            new Bound.Value(whole, column.type(), column.typmod(), assigned.position()),
            assigned.indirection(),
            value);
  }

  /** The values of an assignment, one for each of its columns. */
  private static List<Expression> values(Assignment assignment, ExpressionBinder binder) {
    if (!assignment.multiple()) {
      return List.of(assignment.value());
    }

    if (!(assignment.value() instanceof Expression.Row row)) {

      throw OrreryException.notSupported(
              "source for a multiple-column UPDATE item must be a sub-SELECT or ROW() expression")
          .at(Positions.start(assignment.value()));
    }
    List<Expression> fields = VariableBinder.expanded(binder, row.fields());
    if (fields.size() != assignment.targets().size()) {
      throw OrreryException.of(
              SqlState.SYNTAX_ERROR, "number of columns does not match number of values")
          .at(row.position());
    }
    return fields;
  }

  /** A view's column is updated to its own default or its domain's, never to the table's. */
  private RexNode defaultOf(AssignmentTarget column, int index) {
    ViewTarget view = target.view();
    if (view == null) {
      return target.defaultOf(index);
    }
    String sql = view.ownDefaultOf(column.column());
    if (sql == null) {
      return target.assign(index, new Bound.Literal(null, OrreryException.NO_POSITION));
    }
    target.checkUpdatable(index);
    return target.columns().get(index).isGenerated()
        ? target.defaultOf(index)
        : target.assign(index, CatalogExpressions.bindDefault(analysis, sql));
  }
}
