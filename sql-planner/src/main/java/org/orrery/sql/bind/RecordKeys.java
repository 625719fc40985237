package org.orrery.sql.bind;

import java.util.ArrayList;
import java.util.List;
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

/**
 * Records have no collation, but their fields have: such a record compares as one of sort keys. So
 * does an anonymous record with an enum, of which it holds only the label.
 */
final class RecordKeys {

  private RecordKeys() {}

  /**
   * What stands for a record, or an array of anonymous ones, in a comparison; the value itself if
   * its bytes can.
   *
   * @param written the expression that gave the value
   */
  static RexNode of(Analysis analysis, RexNode value, RexNode written, SqlKind comparison) {
    if (PgRelType.typeOf(value.getType()) != BuiltinTypes.RECORD_ARRAY) {
      return of(analysis, value, written, comparison, false);
    }
    RexNode element = analysis.rex.makeInputRef(analysis.relType(BuiltinTypes.RECORD), 0);
    RexNode key =
        of(analysis, element, ofShape(analysis, Composites.shape(written)), comparison, false);
    return key.equals(element)
        ? value
        : analysis.form(new PgForm.ArrayCast(key), BuiltinTypes.RECORD_ARRAY, List.of(value));
  }

  /** The result of a subquery, with the fields of its records if their order depends on them. */
  static RexNode shaped(Analysis analysis, RexNode result, List<OutputColumn> fields) {
    return needKeys(fields)
        ? analysis.form(
            new PgForm.Shaped(fields), PgRelType.typeOf(result.getType()), List.of(result))
        : result;
  }

  private static boolean needKeys(List<OutputColumn> fields) {
    return fields.stream()
        .anyMatch(each -> each.collationOid() != 0 || placesOf(each.type()) != null);
  }

  private static RexNode of(
      Analysis analysis, RexNode value, RexNode written, SqlKind comparison, boolean isField) {
    List<RexNode> fields = comparedFields(analysis, written);
    boolean isAnonymous = isField || PgRelType.typeOf(value.getType()) == BuiltinTypes.RECORD;
    boolean isOrdered = comparison != SqlKind.EQUALS && comparison != SqlKind.NOT_EQUALS;
    boolean hasEnums = false;
    var keys = new ArrayList<RexNode>();
    boolean hasKeys = false;
    for (RexNode each : fields) {
      SqlType type = PgRelType.typeOf(each.getType());
      RexNode field = analysis.call(Composites.selector(keys.size(), type), type, List.of(value));
      RexNode key =
          type.isRow()
              ? of(analysis, field, each, comparison, isAnonymous)
              : analysis.collations.compared(field, analysis.collations.of(each), comparison);
      hasKeys |= !key.equals(field);
      SqlType places = isOrdered ? placesOf(type) : null;
      hasEnums |= places != null;
      keys.add(places == null ? key : analysis.relabel(field, places));
    }
    return hasKeys || (hasEnums && isAnonymous)
        ? unlessNull(
            analysis, value, analysis.form(new PgForm.RowOf(List.of()), BuiltinTypes.RECORD, keys))
        : value;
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
  static RexNode unlessNull(Analysis analysis, RexNode original, RexNode made) {
    return analysis.rex.makeCall(
        analysis.relType(BuiltinTypes.RECORD),
        SqlStdOperatorTable.CASE,
        List.of(
            analysis.rex.makeCall(SqlStdOperatorTable.IS_NOT_NULL, original),
            made,
            analysis.constant(BuiltinTypes.RECORD, null)));
  }

  /** Whether two records that subqueries or functions have made are known to differ in fields. */
  static boolean haveOtherShapes(Analysis analysis, RexNode left, RexNode right) {
    List<OutputColumn> first = Composites.shape(left);
    List<OutputColumn> second = Composites.shape(right);
    return !first.isEmpty()
        && !second.isEmpty()
        && Composites.common(first, second).isEmpty()
        && fields(analysis, left).isEmpty()
        && fields(analysis, right).isEmpty();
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

  /** The types of the fields that a record is compared by. */
  static List<SqlType> types(Analysis analysis, RexNode record) {
    return comparedFields(analysis, record).stream()
        .map(each -> PgRelType.typeOf(each.getType()))
        .toList();
  }

  /**
   * The {@link #fields}, also of a record that needs keys and that a subquery or a function has
   * made.
   */
  private static List<RexNode> comparedFields(Analysis analysis, RexNode record) {
    List<RexNode> fields = fields(analysis, record);
    boolean needsKeys =
        fields.isEmpty()
            && record.getType() instanceof PgRelType type
            && type.type() == BuiltinTypes.RECORD
            && needKeys(Composites.shape(record));
    return needsKeys ? selected(analysis, record) : fields;
  }

  private static List<RexNode> selected(Analysis analysis, RexNode record) {
    int nowhere = OrreryException.NO_POSITION;
    var whole = new Bound.Value(record, PgRelType.typeOf(record.getType()), -1, nowhere);
    return Composites.expand(analysis, whole, nowhere).stream()
        .map(field -> analysis.coercion.value(field.value()).rex())
        .toList();
  }

  /** The list is empty unless the value is a record with known fields. */
  static List<RexNode> fields(Analysis analysis, RexNode record) {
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
