package org.orrery.sql.routine;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.orrery.base.list.Each;
import org.orrery.data.Batch;
import org.orrery.data.ByteSink;
import org.orrery.data.BytesVector;
import org.orrery.data.Vector;
import org.orrery.data.type.BuiltinTypes;
import org.orrery.data.type.RecordValue;
import org.orrery.data.type.SqlType;
import org.orrery.pgwire.spi.ResultColumn;
import org.orrery.sql.catalog.Catalog;

/**
 * One row with the names and types of its fields, as routines handle it.
 *
 * @param values as given by {@link Vector#get}; the array is the row's own
 * @param type the composite type that has these fields; {@code record} for none
 * @param details one for each field; empty if {@code type} knows them, or no field has any
 */
public record Row(
    List<String> names,
    List<SqlType> types,
    @Nullable Object[] values,
    SqlType type,
    List<Details> details) {

  /**
   * What a query says of a column beside its type.
   *
   * @param domainOid 0 for none
   */
  public record Details(int typmod, int collationOid, int domainOid) {
    private static final Details NONE = new Details(-1, 0, 0);

    private static Details of(ResultColumn column) {
      int declared = column.declared().oid();
      return new Details(
          column.typmod(), column.collationOid(), declared == column.type().oid() ? 0 : declared);
    }
  }

  /** A row of no named type. */
  public Row(List<String> names, List<SqlType> types, @Nullable Object[] values) {
    this(names, types, values, BuiltinTypes.RECORD, List.of());
  }

  /** A row of NULLs with the fields of a composite type. */
  public static Row ofNulls(SqlType composite) {
    List<SqlType.Attribute> fields = composite.attributes();
    return new Row(
        fields.stream().map(SqlType.Attribute::name).toList(),
        fields.stream().map(SqlType.Attribute::type).toList(),
        new @Nullable Object[fields.size()],
        composite,
        List.of());
  }

  /** A row with the same fields and other values. */
  public Row with(@Nullable Object[] newValues) {
    return new Row(names, types, newValues, type, details);
  }

  /** A row of NULLs with the same fields. */
  public Row empty() {
    return with(new @Nullable Object[values.length]);
  }

  /** The same values as a row of a composite type that has these fields. */
  public Row as(SqlType composite) {
    return new Row(names, types, values, composite, List.of());
  }

  /** The type modifier of a field; -1 for none. */
  public int typmod(int field) {
    if (!details.isEmpty()) {
      return details.get(field).typmod();
    }
    return field < type.attributes().size() ? type.attributes().get(field).typmod() : -1;
  }

  /** The OID of the domain that a field was declared with; 0 for none. */
  public int domainOid(int field) {
    if (!details.isEmpty()) {
      return details.get(field).domainOid();
    }
    List<SqlType.Attribute> fields = type.attributes();
    return field < fields.size() && fields.get(field).hasDomain()
        ? fields.get(field).declaredOid()
        : 0;
  }

  /** A row of NULLs. */
  public static Row ofNulls(List<String> names, List<SqlType> types) {
    return new Row(names, types, new @Nullable Object[types.size()]);
  }

  /** A row of NULLs for the rows of a query, which have these types. */
  public static Row ofResult(@Nullable List<ResultColumn> columns, List<SqlType> types) {
    var names = new String[columns == null ? 0 : columns.size()];
    List<Details> details = List.of();
    for (int i = 0; columns != null && i < names.length; i++) {
      names[i] = columns.get(i).name();
      if (details.isEmpty() && !Details.of(columns.get(i)).equals(Details.NONE)) {
        details = Each.mapped(columns, Details::of);
      }
    }
    return new Row(
        List.of(names), types, new @Nullable Object[types.size()], BuiltinTypes.RECORD, details);
  }

  /** The selected row {@code index} of a batch. */
  public static Row of(List<String> names, List<SqlType> types, Batch batch, int index) {
    return new Row(names, types, values(batch, index, types.size()));
  }

  /** A row with the same fields and the values of the selected row {@code index} of a batch. */
  public Row with(Batch batch, int index) {
    return with(values(batch, index, types.size()));
  }

  private static @Nullable Object[] values(Batch batch, int index, int count) {
    var values = new @Nullable Object[count];
    for (int i = 0; i < count; i++) {
      values[i] = batch.column(i).get(batch.position(index));
    }
    return values;
  }

  /** An anonymous record taken apart into fields of known types; it holds enums as texts. */
  static Row ofRecord(byte[] record, List<SqlType> types) {
    return of(read(record), types.stream().map(SqlType::base).toList(), BuiltinTypes.RECORD);
  }

  /** A value of a composite type, or of {@code record}, taken apart. */
  public static Row ofRecord(byte[] record, SqlType type) {
    RecordValue value = read(record).named(type);
    return of(value, value.types(), type);
  }

  /**
   * The same, where the fields of an anonymous record get their users' types back if it knows them.
   */
  public static Row ofRecord(byte[] record, SqlType type, Catalog catalog) {
    RecordValue value = read(record).named(type);
    List<SqlType> types =
        value.origins().isEmpty() ? value.types() : new ArrayList<>(value.types());
    for (int i = 0; i < value.origins().size(); i++) {
      SqlType origin = catalog.type(value.origins().get(i));
      if (origin != null) {
        types.set(i, origin);
      }
    }
    return of(value, types, type);
  }

  private static RecordValue read(byte[] record) {
    var source = new BytesVector(1);
    source.set(0, record);
    return RecordValue.read(source, 0);
  }

  private static Row of(RecordValue value, List<SqlType> types, SqlType type) {
    var values = new @Nullable Object[types.size()];
    for (int i = 0; i < values.length; i++) {
      values[i] = value.field(i, types.get(i)).get(0);
    }
    List<String> names = value.names();
    if (names.isEmpty()) {
      names = new ArrayList<>();
      for (int i = 1; i <= values.length; i++) {
        names.add("f" + i);
      }
    }
    return new Row(names, types, values, type, List.of());
  }

  /** The row as a value of type {@code record}. */
  public byte[] toRecord() {
    var record = new ByteSink(64);
    RecordValue.write(types, List.of(vectors()), 0, record);
    RecordValue.writeNames(names, record);
    if (type == BuiltinTypes.RECORD && !names.isEmpty()) {
      RecordValue.writeOrigins(types, record);
    }
    return record.toByteArray();
  }

  /** A vector of one row for each field. */
  public Vector[] vectors() {
    var vectors = new Vector[values.length];
    for (int i = 0; i < vectors.length; i++) {
      vectors[i] = Vector.allocate(types.get(i).kind(), 1);
      vectors[i].set(0, values[i]);
    }
    return vectors;
  }

  /** Whether another row has the same fields, so that plans made for one serve both. */
  public boolean hasShapeOf(Row other) {
    return type == other.type
        && types.equals(other.types)
        && names.equals(other.names)
        && details.equals(other.details);
  }
}
