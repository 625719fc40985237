package org.orrery.sql.routine.plpgsql;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.data.BytesVector;
import org.orrery.data.Vector;
import org.orrery.data.type.BuiltinTypes;
import org.orrery.data.type.SqlType;
import org.orrery.sql.catalog.Catalog;
import org.orrery.sql.catalog.ColumnCollations;
import org.orrery.sql.catalog.Relation;
import org.orrery.sql.catalog.RowTypes;
import org.orrery.sql.catalog.WatchedCatalog;
import org.orrery.sql.exec.ExpandedArray;
import org.orrery.sql.exec.plan.Expr;
import org.orrery.sql.exec.plan.PhysicalPlan;
import org.orrery.sql.exec.plan.Plans;
import org.orrery.sql.function.collation.SortKeys;
import org.orrery.sql.routine.Row;
import org.orrery.sql.session.Variables;

/**
 * Variables of a frame as a query names them. Remembers which ones became parameters, and what
 * fields the rows among them had.
 */
final class FrameNames implements Variables {

  /** A parameter: a variable, or the field of a row. */
  private record Source(int variable, int field) {}

  /**
   * How a query uses a row variable.
   *
   * @param shape the fields that it had; null for none
   * @param isEmpty whether it had no value, if that matters
   */
  private record Use(int variable, @Nullable Row shape, @Nullable Boolean isEmpty) {}

  /** The type of a variable that takes the type of its value. */
  private record Held(int variable, SqlType type) {}

  private final Frame frame;
  private final VariableScope scope;
  private final List<Source> sources = new ArrayList<>();
  private final List<Use> rows = new ArrayList<>();
  private final List<Relation> tables = new ArrayList<>();

  private final List<Held> held = new ArrayList<>();

  /** The parameters of which the plan reads single elements. */
  private final BitSet subscripted = new BitSet(0);

  private final WatchedCatalog catalog;
  private @Nullable Predicate<Catalog> answers;

  FrameNames(Frame frame, VariableScope scope) {
    this.catalog = new WatchedCatalog(frame.session().catalog());
    this.frame = frame;
    this.scope = scope;
  }

  @Override
  public @Nullable Variable find(List<String> name) {
    VariableScope.Found found = scope.find(name);
    if (found == null || found.rest().size() > 1) {
      return null;
    }
    var variable = frame.variable(found.variable());
    if (!variable.isRow()) {
      SqlType type = frame.type(found.variable(), Frame.WHOLE);
      if (variable.type() == BuiltinTypes.UNKNOWN) {
        held.add(new Held(found.variable(), type));
      }
      return value(found.variable(), Frame.WHOLE, type, variable.typmod());
    }
    Row row = frame.shape(found.variable());
    if (found.rest().isEmpty()) {
      boolean isEmpty = frame.isEmpty(found.variable());
      rows.removeIf(use -> use.variable == found.variable());
      rows.add(new Use(found.variable(), row, isEmpty));
      return row == null || isEmpty || isChanged(row) || variable.type().isConstrained()
          ? value(found.variable(), Frame.WHOLE, frame.type(found.variable(), Frame.WHOLE), -1)
          : whole(found.variable(), row);
    }
    if (rows.stream().noneMatch(use -> use.variable == found.variable())) {
      rows.add(new Use(found.variable(), row, null));
    }
    int field = row == null ? -1 : row.names().indexOf(found.rest().getFirst());
    if (found.rest().getFirst().equals("tableoid")
        && field < 0
        && frame.isRowOfTrigger(found.variable())) {
      return value(found.variable(), Frame.TABLE_OID, BuiltinTypes.OID, -1);
    }
    return field < 0 || row == null ? null : field(found.variable(), row, field);
  }

  /** Whether a row's type has got other fields since the row was made. */
  private boolean isChanged(Row row) {
    SqlType now = RowTypes.current(catalog, row.type());
    return now != row.type() && !Row.ofNulls(now).names().equals(row.names());
  }

  private Variable whole(int variable, Row row) {
    var fields = new ArrayList<Variable.Value>();
    for (int i = 0; i < row.types().size(); i++) {
      fields.add(field(variable, row, i));
    }
    return new Variable.Row(row.names(), fields, RowTypes.current(catalog, row.type()));
  }

  /** A field of a row, with the domain that it was declared with. */
  private Variable.Value field(int variable, Row row, int field) {
    SqlType type = row.types().get(field);
    SqlType domain = row.domainOid(field) == 0 ? null : catalog.type(row.domainOid(field));
    SqlType declared = domain != null && domain.base() == type ? domain : type;
    return value(variable, field, declared, row.typmod(field));
  }

  private Variable.Value value(int variable, int field, SqlType type, int typmod) {
    var source = new Source(variable, field);
    int parameter = sources.indexOf(source);
    if (parameter < 0) {
      parameter = sources.size();
      sources.add(source);
    }
    return new Variable.Value(
        parameter,
        RowTypes.current(catalog, type),
        type.isConstrained() ? type.baseTypmod() : typmod,
        SortKeys.isCollatable(type) ? collation(variable, field, type) : 0);
  }

  private int collation(int variable, int field, SqlType type) {
    Row row = field == Frame.WHOLE ? null : frame.shape(variable);
    if (row != null) {
      return !row.details().isEmpty()
          ? row.details().get(field).collationOid()
          : ColumnCollations.ofAttribute(catalog, row.type(), row.names().get(field));
    }
    Integer declared = frame.variable(variable).collationOid();
    return declared == null ? frame.call().collationOf(type) : declared;
  }

  @Override
  public void refuse(List<String> name) {
    VariableScope.Found found = scope.find(name);
    if (found == null || found.rest().isEmpty() || !frame.variable(found.variable()).isRow()) {
      return;
    }
    String variable = frame.variable(found.variable()).name();
    if (frame.shape(found.variable()) == null) {
      throw Frame.notAssigned(variable);
    }
    throw OrreryException.of(
        SqlState.UNDEFINED_COLUMN,
        "record \"%s\" has no field \"%s\"",
        variable,
        found.rest().getFirst());
  }

  @Override
  public boolean yieldToColumns() {
    return frame.program().options().conflict() == Options.Conflict.USE_COLUMN;
  }

  @Override
  public boolean hideColumns() {
    return frame.program().options().conflict() == Options.Conflict.USE_VARIABLE;
  }

  @Override
  public @Nullable Relation rows(String name) {
    Relation rows = frame.transitionTable(name);
    if (rows != null) {
      tables.add(rows);
    }
    return rows;
  }

  /** Whether the plan depends on more than the variables' declared types. */
  boolean hasShapes() {
    return !rows.isEmpty() || !tables.isEmpty() || !held.isEmpty();
  }

  /** Whether a catalog has the variables' types as the plan knows them. Ask after planning. */
  boolean holdIn(Catalog other) {
    if (answers == null) {
      answers = catalog.end();
    }
    return answers.test(other);
  }

  /** Whether the rows have the fields that the plan was made for. */
  boolean isCurrent(Frame now) {
    if (!hasShapes()) {
      return true;
    }
    for (int i = 0; i < held.size(); i++) {
      if (now.type(held.get(i).variable, Frame.WHOLE) != held.get(i).type) {
        return false;
      }
    }
    for (int i = 0; i < rows.size(); i++) {
      Use use = rows.get(i);
      Row row = now.shape(use.variable);
      boolean isSame =
          (use.shape == null ? row == null : row != null && use.shape.hasShapeOf(row))
              && (use.isEmpty == null || use.isEmpty == now.isEmpty(use.variable));
      if (!isSame) {
        return false;
      }
    }
    for (int i = 0; i < tables.size(); i++) {
      Relation before = tables.get(i);
      Relation table = now.transitionTable(before.name());
      if (table == null || !table.columns().equals(before.columns())) {
        return false;
      }
    }
    return true;
  }

  /** Adds the parameters' values, in their order. */
  void addValues(Frame now, List<@Nullable Object> values) {
    for (int i = 0; i < sources.size(); i++) {
      values.add(value(now, i));
    }
  }

  /** Notes of which parameters a plan reads single elements. */
  void noteSubscripts(PhysicalPlan plan) {
    Plans.visitExpressions(
        plan,
        node -> {
          if (node instanceof Expr.Subscript(Expr.Parameter array, var _, var _)) {
            subscripted.set(array.index());
          }
        });
  }

  /**
   * The parameters' values for a statement that ends before a variable can change. Arrays of which
   * it reads elements stay apart, so that a loop over them does not copy or search them each time.
   */
  List<@Nullable Object> lentValues(Frame now) {
    var values = new ArrayList<@Nullable Object>(sources.size());
    for (int i = 0; i < sources.size(); i++) {
      values.add(subscripted.get(i) ? array(now, i) : value(now, i));
    }
    return values;
  }

  /** Whether a parameter is a variable's field, or the {@link Frame#WHOLE} variable. */
  boolean is(int parameter, int variable, int field) {
    Source source = sources.get(parameter);
    return source.variable() == variable && source.field() == field;
  }

  /**
   * Puts the parameters' values into vectors of one row each.
   *
   * @param isUsed which of the parameters are wanted
   */
  void setValues(Frame now, Vector[] targets, boolean[] isUsed) {
    for (int i = 0; i < targets.length; i++) {
      if (!isUsed[i]) {
        continue;
      }
      Object value = value(now, i);
      targets[i].clear();
      if (value instanceof byte[] bytes && targets[i] instanceof BytesVector target) {
        target.shareFixed(bytes);
        target.offsets()[0] = 0;
        target.lengths()[0] = bytes.length;
      } else {
        targets[i].set(0, value);
      }
    }
  }

  private @Nullable Object value(Frame now, int parameter) {
    Source source = sources.get(parameter);
    return now.value(source.variable(), source.field());
  }

  /** What reads a parameter of an integer or boolean type. */
  IntegerExpression integer(int parameter) {
    Source source = sources.get(parameter);
    return IntegerExpression.variable(source.variable(), source.field());
  }

  /** The array that is a parameter's value; null for NULL. */
  @Nullable ExpandedArray array(Frame now, int parameter) {
    Source source = sources.get(parameter);
    return now.array(source.variable(), source.field());
  }

  /** The parameters as {@code name = 'value'}, in the order of their declarations. */
  List<String> shown(Frame now, Queries queries) {
    return sources.stream()
        .sorted(Comparator.comparingInt(Source::variable))
        .map(
            each -> {
              Row row = now.shape(each.variable());
              String name =
                  row == null || each.field() == Frame.WHOLE
                      ? now.variable(each.variable()).name()
                      : each.field() == Frame.TABLE_OID
                          ? "tableoid"
                          : row.names().get(each.field());
              return queries.shown(
                  name,
                  now.value(each.variable(), each.field()),
                  now.type(each.variable(), each.field()));
            })
        .toList();
  }

  /** Whether the query reads no variable. */
  boolean isEmpty() {
    return sources.isEmpty();
  }
}
