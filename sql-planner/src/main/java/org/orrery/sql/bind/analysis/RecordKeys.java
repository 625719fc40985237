package org.orrery.sql.bind.analysis;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.apache.calcite.rex.RexCall;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.sql.fun.SqlStdOperatorTable;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.OrreryException;
import org.orrery.data.type.BuiltinTypes;
import org.orrery.data.type.SqlType;
import org.orrery.sql.algebra.PgForm;
import org.orrery.sql.algebra.PgRelType;
import org.orrery.sql.function.FunctionDef.OutputColumn;
import org.orrery.sql.function.collation.SortKeys;
import org.orrery.sql.function.kernel.CanonicalValue;

/**
 * Records have no collation, but their fields have: such a record compares as one of sort keys. So
 * does an anonymous record with an enum or a user's range, of which it holds only the text.
 */
public final class RecordKeys {

  private final Analysis analysis;
  private final SqlKind comparison;

  /** Whether users' ranges are equal by their bounds, and not by their texts. */
  private final boolean isByBounds;

  private RecordKeys(Analysis analysis, SqlKind comparison, boolean isByBounds) {
    this.analysis = analysis;
    this.comparison = comparison;
    this.isByBounds = isByBounds;
  }

  /**
   * What stands for a record, or an array of records, in a comparison; the value itself if its
   * bytes can.
   *
   * @param written the expression that gave the value
   */
  static RexNode of(Analysis analysis, RexNode value, RexNode written, SqlKind comparison) {
    return new RecordKeys(analysis, comparison, true).of(value, written, false);
  }

  /** What stands for a value in a unique key; see {@link SortKeys#OF_FIELD_TEXTS}. */
  static RexNode stored(Analysis analysis, RexNode value, boolean isByBounds) {
    return new RecordKeys(analysis, SqlKind.EQUALS, isByBounds).of(value, value, false);
  }

  /** Whether values of a type are records or arrays of records. */
  public static boolean holdsRows(SqlType type) {
    return elementOf(type).isRow();
  }

  private static SqlType elementOf(SqlType type) {
    return type.isArray() ? Objects.requireNonNull(type.element()).base() : type;
  }

  /** A value, with the fields of its records if their order depends on them. */
  public static RexNode shaped(Analysis analysis, RexNode result, List<OutputColumn> fields) {
    return needKeys(fields)
        ? analysis.form(
            new PgForm.Shaped(fields), PgRelType.typeOf(result.getType()), List.of(result))
        : result;
  }

  /** Whether anonymous records of these fields may be ordered otherwise than their bytes say. */
  static boolean needKeys(List<OutputColumn> fields) {
    return fields.stream()
        .anyMatch(
            each ->
                each.collationOid() != 0
                    || placesOf(each.type()) != null
                    || isUsersRange(elementOf(each.type()))
                    || hasSeveralTexts(elementOf(each.type()))
                    || elementOf(each.type()).variety() == SqlType.Variety.COMPOSITE
                    || needKeys(each.fields()));
  }

  /**
   * As {@link #of(Analysis, RexNode, RexNode, SqlKind)}.
   *
   * @param isField whether the value lies in an anonymous record, which forgets its type
   */
  private RexNode of(RexNode value, RexNode written, boolean isField) {
    SqlType type = PgRelType.typeOf(value.getType());
    if (!holdsRows(type)) {
      return value;
    } else if (type.isRow()) {
      return ofRow(value, written, isField);
    }
    RexNode element = analysis.rex.makeInputRef(analysis.relType(elementOf(type)), 0);
    RexNode like =
        type == BuiltinTypes.RECORD_ARRAY
            ? ofShape(analysis, Composites.shape(written, analysis.collations))
            : element;
    RexNode key = ofRow(element, like, isField);
    return key.equals(element)
        ? value
        : analysis.form(new PgForm.ArrayCast(key), BuiltinTypes.RECORD_ARRAY, List.of(value));
  }

  private RexNode ofRow(RexNode value, RexNode written, boolean isField) {
    List<RexNode> fields = comparedFields(analysis, written);
    boolean isAnonymous = isField || PgRelType.typeOf(value.getType()) == BuiltinTypes.RECORD;
    boolean isOrdered = comparison != SqlKind.EQUALS && comparison != SqlKind.NOT_EQUALS;
    boolean hasTexts = false;
    var keys = new ArrayList<RexNode>();
    boolean hasKeys = false;
    for (RexNode each : fields) {
      SqlType type = PgRelType.typeOf(each.getType());
      RexNode field = analysis.call(Composites.selector(keys.size(), type), type, List.of(value));
      RexNode key =
          holdsRows(type)
              ? of(field, each, isAnonymous)
              : analysis.collations.compared(field, analysis.collations.of(each), comparison);
      hasKeys |= !key.equals(field);
      RexNode ordered = isOrdered ? inOrder(analysis, field, type) : null;
      RexNode forText = ordered == null && !isOrdered ? byBounds(field, type) : ordered;
      hasTexts |= forText != null;
      keys.add(forText == null ? key : forText);
    }
    if (hasKeys && !isAnonymous) {
      // The record of keys is anonymous, so the enums in its inner records need keys too.
      return ofRow(value, written, true);
    }
    return hasKeys || (hasTexts && isAnonymous)
        ? unlessNull(
            analysis, value, analysis.form(new PgForm.RowOf(List.of()), BuiltinTypes.RECORD, keys))
        : value;
  }

  /** What is equal like a field of users' ranges whose bounds have several texts; else null. */
  private @Nullable RexNode byBounds(RexNode field, SqlType type) {
    return isByBounds && hasSeveralTexts(elementOf(type))
        ? analysis.call(SortKeys.FUNCTION, BuiltinTypes.BYTEA, List.of(field))
        : null;
  }

  private static boolean hasSeveralTexts(SqlType type) {
    return (type.variety() == SqlType.Variety.RANGE || type.variety() == SqlType.Variety.MULTIRANGE)
        && type.isDefined()
        && CanonicalValue.isNeeded(type);
  }

  /** What is ordered like a field that an anonymous record holds as a text; else null. */
  private static @Nullable RexNode inOrder(Analysis analysis, RexNode field, SqlType type) {
    if (type.isArray() && isUsersRange(elementOf(type))) {
      RexNode element = analysis.rex.makeInputRef(analysis.relType(elementOf(type)), 0);
      RexNode key = Objects.requireNonNull(inOrder(analysis, element, elementOf(type)));
      return analysis.form(new PgForm.ArrayCast(key), BuiltinTypes.RECORD_ARRAY, List.of(field));
    }
    SqlType places = placesOf(type);
    if (!isUsersRange(type)) {
      return places == null ? null : analysis.relabel(field, places);
    }
    // An empty range comes first, then one without a lower bound. A missing upper bound is NULL.
    List<Bound> range = List.of(Bound.Value.of(field));
    var parts = new ArrayList<RexNode>();
    for (String name :
        List.of("isempty", "lower_inf", "lower", "lower_inc", "upper", "upper_inc")) {
      RexNode part = analysis.binders.call(analysis, List.of("pg_catalog", name), range).rex();
      boolean isTrueFirst = name.equals("isempty") || name.startsWith("lower_");
      parts.add(isTrueFirst ? analysis.logic(SqlStdOperatorTable.NOT, List.of(part)) : part);
    }
    RexNode row = analysis.form(new PgForm.RowOf(List.of()), BuiltinTypes.RECORD, parts);
    return unlessNull(analysis, field, of(analysis, row, row, SqlKind.LESS_THAN));
  }

  private static boolean isUsersRange(SqlType type) {
    return type.variety() == SqlType.Variety.RANGE && type.isDefined();
  }

  /** The type that shows an enum, or an array of enums, as places in its order; else null. */
  private static @Nullable SqlType placesOf(SqlType type) {
    SqlType element = type.isArray() ? type.element() : null;
    if ((element == null ? type : element).variety() != SqlType.Variety.ENUM) {
      return null;
    }
    return element == null ? BuiltinTypes.INT8 : BuiltinTypes.INT8_ARRAY;
  }

  /** A record that is made of the fields of another, and is NULL when the other is. */
  public static RexNode unlessNull(Analysis analysis, RexNode original, RexNode made) {
    return analysis.rex.makeCall(
        analysis.relType(BuiltinTypes.RECORD),
        SqlStdOperatorTable.CASE,
        List.of(
            analysis.rex.makeCall(SqlStdOperatorTable.IS_NOT_NULL, original),
            made,
            analysis.constant(BuiltinTypes.RECORD, null)));
  }

  /**
   * Whichever of two compared values says what the fields of both are. Null when they hold no
   * records, or when their fields are known to differ, which the plain comparison reports.
   */
  static @Nullable RexNode model(Analysis analysis, RexNode left, RexNode right) {
    SqlType type = elementOf(PgRelType.typeOf(left.getType()));
    if (!type.isRow() || elementOf(PgRelType.typeOf(right.getType())).oid() != type.oid()) {
      return null;
    } else if (type != BuiltinTypes.RECORD) {
      return analysis.constant(type, null);
    }
    List<OutputColumn> first = Composites.shape(left, analysis.collations);
    List<OutputColumn> second = Composites.shape(right, analysis.collations);
    if (!first.isEmpty() && !second.isEmpty() && Composites.common(first, second).isEmpty()) {
      return null;
    }
    return needKeys(first) ? left : right;
  }

  /**
   * The keys of two compared rows, or arrays of rows, of different types. Null if they need none,
   * if their fields differ in type or collation, or if one is volatile: a key reads it many times.
   */
  public static @Nullable List<RexNode> ofTwoTypes(
      Analysis analysis, RexNode left, RexNode right, SqlKind comparison) {
    SqlType type = elementOf(PgRelType.typeOf(left.getType()));
    SqlType other = elementOf(PgRelType.typeOf(right.getType()));
    if (!type.isRow()
        || !other.isRow()
        || type.oid() == other.oid()
        || comparison == SqlKind.OTHER_FUNCTION
        || Volatility.isVolatile(left)
        || Volatility.isVolatile(right)
        || !kindsOfFields(analysis, left).equals(kindsOfFields(analysis, right))) {
      return null;
    }
    var keys = new RecordKeys(analysis, comparison, true);
    // Without one type for both, they compare as anonymous records.
    RexNode first = keys.of(left, left, true);
    RexNode second = keys.of(right, right, true);
    return first.equals(left) || second.equals(right) ? null : List.of(first, second);
  }

  private record FieldKind(int typeOid, int collationOid) {}

  private static List<FieldKind> kindsOfFields(Analysis analysis, RexNode rows) {
    SqlType type = elementOf(PgRelType.typeOf(rows.getType()));
    RexNode model = type == BuiltinTypes.RECORD ? rows : analysis.constant(type, null);
    var kinds = new ArrayList<FieldKind>();
    for (RexNode field : comparedFields(analysis, model)) {
      kinds.add(
          new FieldKind(
              PgRelType.typeOf(field.getType()).oid(),
              DerivedCollation.oid(analysis.collations.of(field))));
    }
    return kinds;
  }

  /** What stands for the expression of a record of which only the fields' types are known. */
  static RexNode ofShape(Analysis analysis, List<OutputColumn> shape) {
    List<RexNode> fields =
        shape.stream()
            .map(
                each ->
                    analysis.collations.field(
                        analysis.constant(each.type(), null), each, OrreryException.NO_POSITION))
            .toList();
    return analysis.form(new PgForm.RowOf(List.of()), BuiltinTypes.RECORD, fields);
  }

  /**
   * The {@link #fields}, also of a record that needs keys and that a subquery or a function has
   * made.
   */
  private static List<RexNode> comparedFields(Analysis analysis, RexNode record) {
    List<RexNode> fields = fields(analysis, record);
    List<OutputColumn> shape =
        fields.isEmpty() ? Composites.shape(record, analysis.collations) : List.of();
    return needKeys(shape) ? fields(analysis, ofShape(analysis, shape)) : fields;
  }

  private static List<RexNode> selected(Analysis analysis, RexNode record) {
    int nowhere = OrreryException.NO_POSITION;
    var whole = new Bound.Value(record, PgRelType.typeOf(record.getType()), -1, nowhere);
    return Composites.expand(analysis, whole, nowhere).stream()
        .map(field -> analysis.coercion.value(field.value()).rex())
        .toList();
  }

  /** The list is empty unless the value is a record with known fields. */
  public static List<RexNode> fields(Analysis analysis, RexNode record) {
    if (!(record.getType() instanceof PgRelType type)) {
      return List.of();
    }
    if (type.type().variety() == SqlType.Variety.COMPOSITE) {
      return selected(analysis, record);
    }
    return record instanceof RexCall call
            && call.getOperator() instanceof PgForm form
            && form.form() instanceof PgForm.RowOf
        ? call.getOperands()
        : List.of();
  }
}
