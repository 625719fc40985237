package org.orrery.sql.bind.analysis;

import java.util.ArrayList;
import java.util.List;
import org.apache.calcite.rex.RexCall;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.sql.fun.SqlStdOperatorTable;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.data.type.BuiltinTypes;
import org.orrery.data.type.Oids;
import org.orrery.data.type.SqlType;
import org.orrery.data.type.TypeNames;
import org.orrery.sql.algebra.Folding;
import org.orrery.sql.algebra.PgForm;
import org.orrery.sql.algebra.PgOperator;
import org.orrery.sql.algebra.PgRelType;
import org.orrery.sql.catalog.ColumnCollations;
import org.orrery.sql.function.FunctionDef;
import org.orrery.sql.function.FunctionDef.OutputColumn;
import org.orrery.sql.function.collation.SortKeys;
import org.orrery.sql.function.kernel.RecordKernels;

/** Fields of records whose shape is known. */
public final class Composites {

  private Composites() {}

  /**
   * The field that {@code name(record)} means when there is no such function; null when there is no
   * such field either.
   */
  public static @Nullable Bound projection(Analysis analysis, List<Bound> arguments, String name) {
    if (arguments.size() != 1 || !isComposite(arguments.getFirst().type())) {
      return null;
    }
    Bound record = arguments.getFirst();
    for (Target field : fields(analysis, record, record.position())) {
      if (field.name().equals(name)) {
        return field.value();
      }
    }
    return null;
  }

  /** {@code (record).name}. */
  public static Bound field(Analysis analysis, Bound record, String name, int position) {
    if (!isComposite(record.type())) {
      throw OrreryException.of(
              SqlState.WRONG_OBJECT_TYPE,
              "column notation .%s applied to type %s, which is not a composite type",
              name,
              TypeNames.format(record.type(), -1))
          .at(record.position());
    }
    for (Target field : fields(analysis, record, position)) {
      if (field.name().equals(name)) {
        return field.value();
      }
    }
    throw (record.type() == BuiltinTypes.RECORD
            ? OrreryException.of(
                SqlState.UNDEFINED_COLUMN,
                "could not identify column \"%s\" in record data type",
                name)
            : OrreryException.of(
                SqlState.UNDEFINED_COLUMN,
                "column \"%s\" not found in data type %s",
                name,
                TypeNames.format(record.type(), -1)))
        .at(record.position());
  }

  private static boolean isComposite(SqlType type) {
    return type == BuiltinTypes.RECORD || type.variety() == SqlType.Variety.COMPOSITE;
  }

  /** {@code (record).*}. */
  public static List<Target> expand(Analysis analysis, Bound record, int position) {
    List<Target> fields = fields(analysis, record, position);
    if (fields.isEmpty() && record.type() == BuiltinTypes.RECORD && record instanceof Bound.Value) {
      throw OrreryException.of(SqlState.WRONG_OBJECT_TYPE, "record type has not been registered");
    }
    return fields;
  }

  /** The fields of a record; none when they are not known. */
  private static List<Target> fields(Analysis analysis, Bound record, int position) {
    var fields = new ArrayList<Target>();
    if (record instanceof Bound.Row row) {
      row.fields()
          .forEach(
              field ->
                  fields.add(Target.of("f" + (fields.size() + 1), analysis.coercion.value(field))));
      return fields;
    }
    if (record instanceof Bound.Composite composite) {
      for (int i = 0; i < composite.names().size(); i++) {
        fields.add(Target.of(composite.names().get(i), composite.fields().get(i)));
      }
      return fields;
    }
    if (record.type().variety() == SqlType.Variety.COMPOSITE) {
      RexNode whole = analysis.coercion.value(record).rex();
      List<SqlType.Attribute> attributes = record.type().attributes();
      for (int i = 0; i < attributes.size(); i++) {
        SqlType.Attribute each = attributes.get(i);
        RexNode rex = analysis.call(selector(i, each.type()), each.type(), List.of(whole));
        if (SortKeys.isCollatable(each.type())) {
          int collation =
              ColumnCollations.ofAttribute(analysis.catalog, record.type(), each.name());
          analysis.collations.column(rex, analysis.collations.declared(collation), position);
        }
        fields.add(
            Target.of(
                each.name(),
                new Bound.Value(rex, each.type(), each.typmod(), position)
                    .as(DomainRules.declared(analysis, each))));
      }
      return fields;
    }
    if (record.type() != BuiltinTypes.RECORD || !(record instanceof Bound.Value value)) {
      throw OrreryException.of(
          SqlState.WRONG_OBJECT_TYPE,
          "type %s is not composite",
          TypeNames.format(record.type(), -1));
    }
    List<OutputColumn> shape = shape(value.rex(), analysis.collations);
    for (int i = 0; i < shape.size(); i++) {
      SqlType type = shape.get(i).type();
      RexNode rex =
          analysis.collations.field(
              analysis.call(selector(i, type), type, List.of(value.rex())), shape.get(i), position);
      fields.add(Target.of(shape.get(i).name(), new Bound.Value(rex, type, -1, position)));
    }
    return fields;
  }

  /** The fields of a record, or of an array's records; empty when they are not known. */
  public static List<OutputColumn> shape(Bound record) {
    return shape(record, null);
  }

  /** As {@link #shape(Bound)}; the fields have their collations if {@code collations} is given. */
  static List<OutputColumn> shape(Bound record, @Nullable Collations collations) {
    return switch (record) {
      case Bound.Value value when isAnonymous(value.type()) -> shape(value.rex(), collations);
      case Bound.Row row -> shape(List.of(), row.fields(), collations);
      case Bound.Composite row -> shape(row.names(), row.fields(), collations);
      default -> List.of();
    };
  }

  /** Fields without names are called {@code f1}, {@code f2} and so on. */
  private static List<OutputColumn> shape(
      List<String> names, List<? extends Bound> values, @Nullable Collations collations) {
    var fields = new ArrayList<OutputColumn>();
    for (Bound value : values) {
      fields.add(
          new OutputColumn(
              names.isEmpty() ? "f" + (fields.size() + 1) : names.get(fields.size()),
              value.isUnknown() ? BuiltinTypes.TEXT : value.type(),
              collations == null ? 0 : DerivedCollation.oid(collations.of(value)),
              shape(value, collations)));
    }
    return fields;
  }

  /** The fields of a column of a set operation, of which one side may be a bare NULL. */
  public static List<OutputColumn> common(Target left, Target right) {
    return left.value().isUnknown()
        ? right.fields()
        : right.value().isUnknown() ? left.fields() : common(left.fields(), right.fields());
  }

  /** The fields of records that come from two places; none when their types differ. */
  public static List<OutputColumn> common(List<OutputColumn> left, List<OutputColumn> right) {
    return left.stream()
            .map(OutputColumn::type)
            .toList()
            .equals(right.stream().map(OutputColumn::type).toList())
        ? left
        : List.of();
  }

  /** Whether values are anonymous records, or arrays of them. */
  public static boolean isAnonymous(SqlType type) {
    return type == BuiltinTypes.RECORD || type == BuiltinTypes.RECORD_ARRAY;
  }

  public static List<OutputColumn> shape(RexNode record, @Nullable Collations collations) {
    return switch (record) {
      case RexCall call when call.getOperator() instanceof PgForm form ->
          switch (form.form()) {
            case PgForm.RowOf(List<String> names) ->
                shape(names, call.getOperands().stream().map(Bound.Value::of).toList(), collations);
            case PgForm.Shaped(List<OutputColumn> fields) -> fields;
            case PgForm.Let _ -> shape(call.getOperands().getLast(), collations);
            case PgForm.ArrayOf _, PgForm.Subscript _ -> shared(call.getOperands(), collations);
            default -> List.of();
          };
      case RexCall call when call.isA(SqlKind.CASE) || call.isA(SqlKind.COALESCE) ->
          shared(call.getOperands(), collations);
      case Namespace.ColumnRef column -> column.column().fields();
      case Placeholder call -> call.fields();
      case RexCall call when call.getOperator() instanceof PgOperator operator ->
          operator.function().isComposite()
              ? operator.function().outputs()
              : passedOn(operator.function(), call.getOperands(), collations);
      default -> List.of();
    };
  }

  /**
   * The fields of the records that a built-in polymorphic function takes from its arguments. They
   * are known only where their order depends on them: PostgreSQL lets no query name them.
   */
  static List<OutputColumn> passedOn(
      FunctionDef function, List<RexNode> arguments, @Nullable Collations collations) {
    if (!Oids.isBuiltIn(function.oid()) || !Polymorphism.isPolymorphic(function.returnType())) {
      return List.of();
    }
    List<OutputColumn> fields = shared(arguments, collations);
    return RecordKeys.needKeys(fields) ? fields : List.of();
  }

  /** The fields that all records among some values have, apart from those that are NULL. */
  private static List<OutputColumn> shared(List<RexNode> values, @Nullable Collations collations) {
    return values.stream()
        .filter(each -> each.getType() instanceof PgRelType type && isAnonymous(type.type()))
        .filter(each -> !Folding.isConstant(each) || Folding.value(each) != null)
        .map(each -> shape(each, collations))
        .reduce(Composites::common)
        .orElse(List.of());
  }

  /** IS NULL of a record: it is NULL or all its fields are. IS NOT NULL: none of them is. */
  public static RexNode nullTest(Analysis analysis, RexNode record, boolean isNegated) {
    FunctionDef test =
        (isNegated ? InternalFunction.RECORD_IS_NOT_NULL : InternalFunction.RECORD_IS_NULL)
            .of(
                List.of(BuiltinTypes.RECORD),
                BuiltinTypes.BOOL,
                new RecordKernels.NullTest(isNegated));
    return analysis.call(test, BuiltinTypes.BOOL, List.of(record));
  }

  /** A field of a record by its place and type. */
  public static Bound.Value field(Analysis analysis, RexNode record, int index, Bound.Value like) {
    RexNode rex = analysis.call(selector(index, like.type()), like.type(), List.of(record));
    return new Bound.Value(rex, like.type(), like.typmod(), like.position());
  }

  /** The function that takes a field out of a record; it has no row in {@code pg_proc}. */
  static FunctionDef selector(int index, SqlType type) {
    return FunctionDef.internal(
        -1 - index,
        "field" + index,
        List.of(BuiltinTypes.RECORD),
        type,
        true,
        FunctionDef.Volatility.IMMUTABLE,
        new RecordKernels.Field(index, type));
  }

  /**
   * The row of a table as a row of a table that it inherits from: the fields of that one's names.
   */
  static Bound.Value asParent(Analysis analysis, Bound.Value row, SqlType parent) {
    var held = new HeldValues(analysis);
    Bound.Value child = analysis.coercion.value(held.hold(row));
    List<String> names = parent.attributes().stream().map(SqlType.Attribute::name).toList();
    List<RexNode> fields =
        names.stream()
            .map(
                name -> analysis.coercion.value(field(analysis, child, name, row.position())).rex())
            .toList();
    RexNode converted =
        analysis.rex.makeCall(
            analysis.relType(parent),
            SqlStdOperatorTable.CASE,
            List.of(
                analysis.rex.makeCall(SqlStdOperatorTable.IS_NOT_NULL, child.rex()),
                analysis.form(new PgForm.RowOf(names), parent, fields),
                analysis.constant(parent, null)));
    return new Bound.Value(held.around(converted), parent, -1, row.position());
  }
}
