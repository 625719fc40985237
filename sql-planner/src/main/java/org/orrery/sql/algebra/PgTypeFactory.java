package org.orrery.sql.algebra;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import org.apache.calcite.rel.type.RelDataType;
import org.apache.calcite.rel.type.RelDataTypeField;
import org.apache.calcite.rel.type.RelDataTypeFieldImpl;
import org.apache.calcite.rel.type.RelDataTypeSystem;
import org.apache.calcite.rel.type.RelRecordType;
import org.apache.calcite.rel.type.StructKind;
import org.apache.calcite.sql.SqlCollation;
import org.apache.calcite.sql.type.SqlTypeFactoryImpl;
import org.apache.calcite.sql.type.SqlTypeName;
import org.jspecify.annotations.Nullable;
import org.orrery.base.limit.HeapGuard;
import org.orrery.base.list.Each;
import org.orrery.data.type.BuiltinTypes;
import org.orrery.data.type.SqlType;

/** Makes {@link PgRelType}s, also where Calcite asks for types by its own names. */
public final class PgTypeFactory extends SqlTypeFactoryImpl {

  /** A plan can have as many row types as columns, so such wide ones can fill the heap. */
  private static final int WIDE_COLUMNS_MIN = 256;

  /**
   * What Calcite would share among all factories of the process. Here each has its own: a type that
   * users define is another object in each version of the catalog.
   */
  private final Map<RelDataType, RelDataType> known = new HashMap<>();

  /** Those that are marked "not null", and equal their twins among the others. */
  private final Map<RelDataType, RelDataType> knownNotNull = new HashMap<>();

  /**
   * What a row type is made of. Types compare as objects, which tells those marked "not null"
   * apart.
   */
  private record Row(
      StructKind kind, List<String> names, List<RelDataType> types, boolean isNullable) {
    @Override
    public int hashCode() {
      return 31 * names.hashCode() + types.hashCode();
    }

    @Override
    @SuppressWarnings("ReferenceEquality") // A factory has one object for each type.
    public boolean equals(@Nullable Object other) {
      if (!(other instanceof Row that)
          || kind != that.kind
          || isNullable != that.isNullable
          || !names.equals(that.names)) {
        return false;
      }
      for (int i = 0; i < types.size(); i++) {
        if (types.get(i) != that.types.get(i)) {
          return false;
        }
      }
      return true;
    }

    RelDataType type() {
      if (names.size() >= WIDE_COLUMNS_MIN) {
        HeapGuard.requireAgain(HeapGuard.REQUEST_BYTES_MIN);
      }
      var fields = new ArrayList<RelDataTypeField>();
      for (int i = 0; i < names.size(); i++) {
        fields.add(new RelDataTypeFieldImpl(names.get(i), i, types.get(i)));
      }
      return new RelRecordType(kind, fields, isNullable);
    }
  }

  /** Each copy of a join asks for its row type again. */
  private final Map<Row, RelDataType> rows = new HashMap<>();

  /** The types that {@link #of(SqlType)} gave. */
  private final IdentityHashMap<SqlType, RelDataType> plain = new IdentityHashMap<>();

  /** A new factory; one per planned statement. */
  public PgTypeFactory() {
    super(RelDataTypeSystem.DEFAULT);
  }

  @Override
  protected RelDataType canonize(RelDataType type) {
    RelDataType same = (type.isNullable() ? known : knownNotNull).putIfAbsent(type, type);
    return same == null ? type : same;
  }

  @Override
  protected RelDataType canonize(
      StructKind kind, List<String> names, List<RelDataType> types, boolean isNullable) {
    return rows.computeIfAbsent(
        new Row(kind, List.copyOf(names), List.copyOf(types), isNullable), Row::type);
  }

  /** A nullable type without modifier. */
  public RelDataType of(SqlType type) {
    return plain.computeIfAbsent(type, each -> of(each, -1));
  }

  /** A nullable type. */
  public RelDataType of(SqlType type, int typmod) {
    return canonize(new PgRelType(type, typmod, true));
  }

  @Override
  public RelDataType createSqlType(SqlTypeName name) {
    return switch (name) {
      case BOOLEAN -> of(BuiltinTypes.BOOL);
      case TINYINT, SMALLINT -> of(BuiltinTypes.INT2);
      case INTEGER -> of(BuiltinTypes.INT4);
      case BIGINT -> of(BuiltinTypes.INT8);
      case DOUBLE, FLOAT -> of(BuiltinTypes.FLOAT8);
      case VARCHAR, CHAR -> of(BuiltinTypes.TEXT);
      default -> super.createSqlType(name);
    };
  }

  @Override
  public RelDataType createSqlType(SqlTypeName name, int precision) {
    // RexBuilder makes an empty character literal of its own, which needs a character set.
    return name == SqlTypeName.CHAR
        ? createTypeWithCharsetAndCollation(
            super.createSqlType(name, precision), getDefaultCharset(), SqlCollation.IMPLICIT)
        : createSqlType(name);
  }

  @Override
  public RelDataType createTypeWithNullability(RelDataType type, boolean isNullable) {
    if (type instanceof PgRelType pg) {
      return pg.isNullable() == isNullable
          ? pg
          : canonize(new PgRelType(pg.type(), pg.typmod(), isNullable));
    }
    return super.createTypeWithNullability(type, isNullable);
  }

  /** The common type of equal types, with the modifier only if all have the same. */
  @Override
  public @Nullable RelDataType leastRestrictive(List<RelDataType> types) {
    if (Each.none(types, PgRelType.class::isInstance)) {
      return super.leastRestrictive(types);
    }
    PgRelType first = PgRelType.of(types.getFirst());
    int typmod = first.typmod();
    boolean isNullable = false;
    for (RelDataType each : types) {
      PgRelType type = PgRelType.of(each);
      if (type.type() != first.type()) {
        return null;
      }
      typmod = type.typmod() == typmod ? typmod : -1;
      isNullable |= type.isNullable();
    }
    return canonize(new PgRelType(first.type(), typmod, isNullable));
  }
}
