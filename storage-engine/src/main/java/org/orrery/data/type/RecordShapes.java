package org.orrery.data.type;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntUnaryOperator;
import java.util.stream.IntStream;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.data.ByteSink;
import org.orrery.data.BytesVector;
import org.orrery.data.Vector;
import org.orrery.data.form.FormatSettings;

/** Compares the fields that a record has with the fields that its reader expects. */
public final class RecordShapes {
  private RecordShapes() {}

  /** Whether values of one type can stand in a record for values of another. */
  private static boolean isSame(SqlType a, SqlType b) {
    return a.base().oid() == b.base().oid() || a == b.recorded() || b == a.recorded();
  }

  /**
   * Refuses a function's row that has other columns than the query lists.
   *
   * @throws OrreryException {@code 42804}
   */
  public static void requireQuerySpecified(List<SqlType> returned, List<SqlType> expected) {
    String detail = null;
    if (returned.size() != expected.size()) {
      detail =
          "Returned row contains "
              + returned.size()
              + (returned.size() == 1 ? " attribute" : " attributes")
              + ", but query expects "
              + expected.size()
              + ".";
    }
    for (int i = 0; detail == null && i < returned.size(); i++) {
      if (!isSame(returned.get(i), expected.get(i))) {
        detail =
            "Returned type "
                + TypeNames.format(returned.get(i), -1)
                + " at ordinal position "
                + (i + 1)
                + ", but query expects "
                + TypeNames.format(expected.get(i), -1)
                + ".";
      }
    }
    if (detail != null) {
      throw OrreryException.of(
              SqlState.DATATYPE_MISMATCH,
              "function return row and query-specified return row do not match")
          .withDetail(detail);
    }
  }

  /**
   * Refuses a row that has other columns than expected.
   *
   * @param typmods the modifiers of the returned columns, by index
   * @throws OrreryException {@code 42804} with the message
   */
  public static void require(
      List<SqlType> returned, IntUnaryOperator typmods, List<SqlType> expected, String message) {
    String detail = null;
    for (int i = 0; detail == null && i < Math.min(returned.size(), expected.size()); i++) {
      if (!isSame(returned.get(i), expected.get(i))) {
        detail =
            "Returned type "
                + TypeNames.format(returned.get(i), typmods.applyAsInt(i))
                + " does not match expected type "
                + TypeNames.format(expected.get(i), -1)
                + " in column "
                + (i + 1)
                + ".";
      }
    }
    if (detail == null && returned.size() != expected.size()) {
      detail =
          "Number of returned columns ("
              + returned.size()
              + ") does not match expected column count ("
              + expected.size()
              + ").";
    }
    if (detail != null) {
      throw OrreryException.of(SqlState.DATATYPE_MISMATCH, "%s", message).withDetail(detail);
    }
  }

  /**
   * Whether stored values of a type hold, at any depth, fields or labels that a later version of
   * the type lacks. An enum and its arrays hold numbers; records and ranges hold labels.
   */
  public static boolean isOutdated(SqlType before, SqlType after) {
    return (before.element() == null ? before : before.element().base()).variety()
            != SqlType.Variety.ENUM
        && differs(before, after, false);
  }

  /** Whether a later version of a type writes values otherwise, with other fields or labels. */
  public static boolean isWrittenOtherwise(SqlType before, SqlType after) {
    return differs(before, after, true);
  }

  /** Whether a later version of a type differs only by having more fields, at any depth. */
  public static boolean hasGainedFields(SqlType before, SqlType after) {
    return differs(before, after, true) && !differs(before, after, false);
  }

  private static boolean differs(SqlType before, SqlType after, boolean countsNewFields) {
    if (before == after) {
      return false;
    }
    if (before.element() != null && after.element() != null) {
      return differs(before.element().base(), after.element().base(), countsNewFields);
    }
    if (before.subtype() != null && after.subtype() != null) {
      // A stored bound is read only with exactly the fields that it was written with.
      return differs(before.boundType(), after.boundType(), true);
    }
    for (SqlType.Attribute field : before.attributes()) {
      int index = indexOf(after, field.number());
      if (index < 0
          || differs(
              field.type().base(), after.attributes().get(index).type().base(), countsNewFields)) {
        return true;
      }
    }
    return before.variety() == SqlType.Variety.ENUM
        || (countsNewFields && after.attributes().size() > before.attributes().size());
  }

  private static int indexOf(SqlType type, int number) {
    return type.attributes().stream().map(SqlType.Attribute::number).toList().indexOf(number);
  }

  /**
   * A value with NULL for the fields that its type has gained since it was stored: inside an
   * anonymous row, no type says how many there are. In row 0 unless it is the given vector.
   */
  public static Vector completed(SqlType type, Vector value, int row) {
    if (!lacksFields(type, value, row)) {
      return value;
    }
    var target = new BytesVector(1);
    SqlType element = type.element();
    if (element == null) {
      RecordValue record = RecordValue.read((BytesVector) value, row).named(type);
      var sink = new ByteSink(64);
      RecordValue.write(record.types(), record.values(), 0, sink);
      RecordValue.writeNames(record.names(), sink);
      target.set(0, sink.toByteArray());
      return target;
    }
    ArrayValue array = ArrayValue.read(element, (BytesVector) value, row);
    var elements = new BytesVector(array.count());
    for (int i = 0; i < array.count(); i++) {
      Vector each = completed(element.base(), array.elements(), i);
      elements.copyFrom(each, each == array.elements() ? i : 0, i);
    }
    new ArrayValue(element, array.sizes(), array.lowerBounds(), elements).store(target, 0);
    return target;
  }

  /** Whether {@link #completed} would add anything to a value. */
  public static boolean lacksFields(SqlType type, Vector value, int row) {
    if (!holdsComposites(type) || value.isNull(row)) {
      return false;
    }
    var bytes = (BytesVector) value;
    SqlType element = type.element();
    if (element != null) {
      ArrayValue array = ArrayValue.read(element, bytes, row);
      return IntStream.range(0, array.count())
          .anyMatch(i -> lacksFields(element.base(), array.elements(), i));
    }
    List<SqlType.Attribute> fields = type.attributes();
    if (ByteBuffer.wrap(bytes.data()).getInt(bytes.offsets()[row]) < fields.size()) {
      return true;
    }
    for (int i = 0; i < fields.size(); i++) {
      SqlType field = fields.get(i).type().base();
      if (holdsComposites(field)
          && lacksFields(field, RecordValue.read(bytes, row).field(i, field), 0)) {
        return true;
      }
    }
    return false;
  }

  /** Whether a type is composite, or an array of such a type. */
  public static boolean holdsComposites(SqlType type) {
    SqlType element = type.element();
    return (element == null ? type : element.base()).variety() == SqlType.Variety.COMPOSITE;
  }

  /** Whether a type is composite or a user's range or multirange, or an array of such a type. */
  public static boolean holdsFieldsOrBounds(SqlType type) {
    SqlType element = type.element();
    return type.isDefined()
        && (holdsComposites(type) || (element == null ? type : element.base()).subtype() != null);
  }

  /**
   * Throws unless a value has only fields and labels that this version of its type has.
   *
   * @throws OrreryException {@code 42804}, or the error of reading the value
   */
  public static void requireReadable(SqlType type, Vector value, int row) {
    if (value.isNull(row) || !holdsFieldsOrBounds(type)) {
      return;
    }
    SqlType element = type.element();
    if (element != null) {
      ArrayValue array = ArrayValue.read(element, (BytesVector) value, row);
      for (int i = 0; i < array.count(); i++) {
        requireReadable(element.base(), array.elements(), i);
      }
    } else if (type.variety() == SqlType.Variety.COMPOSITE) {
      requireFields(type.attributes(), RecordValue.read((BytesVector) value, row));
    } else {
      type.codec().formatText(value, row, FormatSettings.DEFAULT, new ByteSink(32));
    }
  }

  private static void requireFields(List<SqlType.Attribute> fields, RecordValue record) {
    if (record.types().size() > fields.size()) {
      throw OrreryException.of(SqlState.DATATYPE_MISMATCH, "it has more fields than its type");
    }
    for (int i = 0; i < record.types().size(); i++) {
      SqlType field = fields.get(i).type();
      if (!record.values().get(i).isNull(0) && !isSame(record.types().get(i), field)) {
        throw OrreryException.of(
            SqlState.DATATYPE_MISMATCH, "field \"%s\" has another type", fields.get(i).name());
      }
      requireReadable(field.base(), record.field(i, field), 0);
    }
  }

  /** Stores a value of a type as a later version of the type has it, by fields and labels. */
  public static void reshape(
      SqlType before, SqlType after, Vector source, int row, Vector target, int to) {
    if (source.isNull(row) || !isOutdated(before, after)) {
      target.copyFrom(source, row, to);
      return;
    }
    if (before.element() != null && after.element() != null) {
      ArrayValue array = ArrayValue.read(before.element(), (BytesVector) source, row);
      var elements = new BytesVector(array.count());
      for (int i = 0; i < array.count(); i++) {
        reshape(before.element().base(), after.element().base(), array.elements(), i, elements, i);
      }
      new ArrayValue(after.element(), array.sizes(), array.lowerBounds(), elements)
          .store((BytesVector) target, to);
      return;
    }
    if (before.subtype() != null) {
      throw OrreryException.notSupported(
          "changing the fields or labels of bounds in stored ranges is not supported");
    }
    RecordValue record = RecordValue.read((BytesVector) source, row);
    var fields = new ArrayList<Vector>();
    for (SqlType.Attribute field : after.attributes()) {
      int index = indexOf(before, field.number());
      fields.add(Vector.allocate(field.type().kind(), 1));
      if (index < 0) {
        fields.getLast().setNull(0);
        continue;
      }
      SqlType former = before.attributes().get(index).type();
      reshape(
          former.base(), field.type().base(), record.field(index, former), 0, fields.getLast(), 0);
    }
    var sink = new ByteSink(64);
    RecordValue.write(
        after.attributes().stream().map(SqlType.Attribute::type).toList(), fields, 0, sink);
    RecordValue.writeNames(after.attributes().stream().map(SqlType.Attribute::name).toList(), sink);
    target.set(to, sink.toByteArray());
  }
}
