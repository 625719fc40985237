package org.orrery.sql.bind.expression;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import org.apache.calcite.rex.RexNode;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.data.type.BuiltinTypes;
import org.orrery.data.type.SqlType;
import org.orrery.sql.algebra.PgForm;
import org.orrery.sql.bind.analysis.Analysis;
import org.orrery.sql.bind.analysis.Bound;
import org.orrery.sql.bind.analysis.Composites;
import org.orrery.sql.bind.analysis.Scope;
import org.orrery.sql.bind.analysis.Target;
import org.orrery.sql.parser.ast.Expression;
import org.orrery.sql.session.Variables;
import org.orrery.sql.session.Variables.Variable;

/** Names that are a column, or a variable of the routine that a statement belongs to. */
public final class VariableBinder {

  private VariableBinder() {}

  /** A column or variable by name. */
  static Bound bind(Scope scope, Expression.ColumnRef reference) {
    Variables variables = scope.analysis.variables();
    if (variables == null) {
      return scope.column(reference);
    }
    // Finding a variable makes it a parameter, so one that yields is sought only where it is meant.
    Variable variable = variables.yieldToColumns() ? null : variables.find(reference.names());
    if (variable != null && variables.hideColumns()) {
      return value(scope, variable, reference.position());
    }
    Bound column;
    try {
      // Most variables and their fields need no error to be told from columns.
      List<String> names = reference.names();
      if (names.size() == 1) {
        column = scope.unqualified(reference);
      } else {
        boolean isOfNoTable = names.size() == 2 && scope.itemOrNull(names.subList(0, 1)) == null;
        column = isOfNoTable ? null : scope.column(reference);
      }
    } catch (OrreryException e) {
      boolean isMissing =
          e.state() == SqlState.UNDEFINED_COLUMN || e.state() == SqlState.UNDEFINED_TABLE;
      Bound other = isMissing ? noColumn(scope, variables, reference) : null;
      if (other == null) {
        throw e;
      }
      return other;
    }
    if (column == null) {
      Bound other = noColumn(scope, variables, reference);
      return other == null ? scope.column(reference) : other;
    }
    if (variable != null) {
      throw OrreryException.of(
              SqlState.AMBIGUOUS_COLUMN,
              "column reference \"%s\" is ambiguous",
              String.join(".", reference.names()))
          .withDetail("It could refer to either a PL/pgSQL variable or a table column.")
          .at(reference.position());
    }
    return column;
  }

  /** The variable, or field of one, that is meant by a name of no column; null for none. */
  private static @Nullable Bound noColumn(
      Scope scope, Variables variables, Expression.ColumnRef reference) {
    Variable variable = variables.find(reference.names());
    if (variable == null) {
      variables.refuse(reference.names());
      return field(scope, variables, reference);
    }
    note(scope.analysis, reference, variable, 1);
    return value(scope, variable, reference.position());
  }

  /** {@code name.field} of a variable of a composite type; null for others. */
  private static @Nullable Bound field(
      Scope scope, Variables variables, Expression.ColumnRef reference) {
    List<String> names = reference.names();
    Variable whole = names.size() < 2 ? null : variables.find(names.subList(0, names.size() - 1));
    if (whole == null
        || whole instanceof Variable.Row
        || whole.type().base().attributes().isEmpty()) {
      return null;
    }
    note(scope.analysis, reference, whole, 2);
    return Composites.field(
        scope.analysis,
        value(scope, whole, reference.position()),
        names.getLast(),
        reference.position());
  }

  private static void note(
      Analysis analysis, Expression.ColumnRef reference, Variable variable, int parts) {
    if (analysis.storedNames != null
        && !reference.star()
        && variable instanceof Variable.Value argument) {
      analysis.storedNames.noteArgument(reference, argument.parameter() + 1, parts);
    }
  }

  /** {@code $1}, which is a variable's other name in a routine. */
  static Bound parameter(Scope scope, int number, int position) {
    Variables variables = scope.analysis.variables();
    Variable variable = variables == null ? null : variables.find(List.of("$" + number));
    return variable == null
        ? scope.analysis.parameters.reference(number, position)
        : value(scope, variable, position);
  }

  /**
   * The row that {@code name.*} means, unless it is one of FROM; null when the name is not a
   * variable.
   */
  public static @Nullable Bound row(Scope scope, List<String> names, int position) {
    Variables variables = scope.analysis.variables();
    if (variables == null || scope.itemOrNull(names) != null) {
      return null;
    }
    Variable variable = variables.find(names);
    return switch (variable) {
      case null -> null;
      case Variable.Row row -> fields(scope.analysis, row, position);
      case Variable.Value _, Variable.Column _ -> value(scope, variable, position);
    };
  }

  /** As {@link #row}, but as one value of the variable's type. */
  static @Nullable Bound whole(Scope scope, List<String> names, int position) {
    return row(scope, names, position) == null
        ? null
        : bind(
            Scope.inside(scope.analysis, null), new Expression.ColumnRef(names, false, position));
  }

  /** Expressions with each {@code name.*} among them as its columns, as rows have it. */
  public static List<Expression> expanded(ExpressionBinder binder, List<Expression> expressions) {
    Scope scope = binder.scope;
    if (scope.analysis.storedNames != null) {
      scope.analysis.storedNames.sources.noteList(scope, expressions);
    }
    boolean hasStar = false;
    for (Expression expression : expressions) {
      hasStar |= isStar(expression);
    }
    if (!hasStar) {
      return expressions;
    }
    var all = new ArrayList<Expression>();
    for (Expression expression : expressions) {
      int first = all.size();
      if (expression instanceof Expression.ColumnRef(var names, boolean _, int position)
          && isStar(expression)) {
        List<String> fields = fields(scope, names, position);
        for (int i = 0; i < fields.size(); i++) {
          var parts = new ArrayList<>(names);
          parts.add(fields.get(i));
          all.add(
              Collections.frequency(fields, fields.get(i)) > 1
                  ? field(expression, fields, i, position)
                  : new Expression.ColumnRef(parts, false, position));
        }
      } else if (expression instanceof Expression.FieldSelection star && star.isStar()) {
        Bound row = binder.bind(star.operand());
        // An item of FROM has its own names for the fields of its row type.
        Scope.Found item =
            star.operand() instanceof Expression.ColumnRef bare && !bare.star()
                ? scope.rowBeforeField(bare)
                : null;
        List<Target> parts =
            item == null || item.item().relation() == null
                ? Composites.expand(scope.analysis, row, star.position())
                : scope.expand(item, star.position());
        List<String> fields = parts.stream().map(Target::name).toList();
        // With a table's bare name, a field would be looked up as a column, which must be unique.
        Expression whole =
            Set.copyOf(fields).size() < fields.size()
                    && star.operand() instanceof Expression.ColumnRef table
                    && scope.itemOrNull(table.names()) != null
                ? new Expression.ColumnRef(table.names(), true, table.position())
                : star.operand();
        for (int i = 0; i < fields.size(); i++) {
          all.add(field(whole, fields, i, star.position()));
        }
      } else {
        all.add(expression);
      }
      if (scope.analysis.storedNames != null && isStar(expression)) {
        scope.analysis.storedNames.noteFields(expression, all.subList(first, all.size()));
      }
    }
    return all;
  }

  /** The field at a place of a row whose fields have these names. */
  private static Expression field(Expression row, List<String> names, int place, int position) {
    int namesakes = Collections.frequency(names.subList(0, place), names.get(place));
    return new Expression.FieldSelection(row, names.get(place), namesakes, position);
  }

  private static boolean isStar(Expression expression) {
    return (expression instanceof Expression.FieldSelection selection && selection.isStar())
        || (expression instanceof Expression.ColumnRef reference
            && reference.star()
            && !reference.names().isEmpty());
  }

  private static List<String> fields(Scope scope, List<String> names, int position) {
    Bound row = row(scope, names, position);
    List<Target> fields =
        row == null
            ? scope.expand(scope.item(names, position), position)
            : Composites.expand(scope.analysis, row, position);
    return fields.stream().map(Target::name).toList();
  }

  private static Bound value(Scope scope, Variable variable, int position) {
    Analysis analysis = scope.analysis;
    return switch (variable) {
      case Variable.Column(String name, SqlType _) ->
          scope.column(new Expression.ColumnRef(List.of(name), false, position));
      case Variable.Value value -> {
        Analysis.Arguments arguments = analysis.arguments();
        yield arguments == null
            ? parameter(analysis, value, position)
            : new Bound.Value(
                arguments.use(value.parameter()), value.type(), value.typmod(), position);
      }
      case Variable.Row row -> {
        Bound.Composite fields = fields(analysis, row, position);
        if (row.type() == BuiltinTypes.RECORD) {
          yield fields;
        }
        List<RexNode> values = fields.fields().stream().map(Bound.Value::rex).toList();
        yield new Bound.Value(
            analysis.form(new PgForm.RowOf(row.names()), row.type(), values),
            row.type(),
            -1,
            position);
      }
    };
  }

  private static Bound.Composite fields(Analysis analysis, Variable.Row row, int position) {
    var fields = new ArrayList<Bound.Value>();
    row.fields().forEach(each -> fields.add(parameter(analysis, each, position)));
    return new Bound.Composite(row.names(), fields, position);
  }

  private static Bound.Value parameter(Analysis analysis, Variable.Value variable, int position) {
    Bound.Value value = analysis.parameters.variable(variable, position);
    analysis.collations.column(
        value.rex(), analysis.collations.declared(variable.collationOid()), position);
    return value;
  }
}
