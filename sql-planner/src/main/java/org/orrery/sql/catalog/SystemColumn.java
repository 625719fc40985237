package org.orrery.sql.catalog;

import java.util.Locale;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.orrery.data.type.BuiltinTypes;
import org.orrery.data.type.SqlType;

/** The columns that every table has without listing them, by ascending attribute number. */
public enum SystemColumn {
  TABLEOID(-6),
  CMAX(-5),
  XMAX(-4),
  CMIN(-3),
  XMIN(-2),
  CTID(-1);

  private final int number;

  SystemColumn(int number) {
    this.number = number;
  }

  /** The column of a name, or null. */
  public static @Nullable SystemColumn named(String name) {
    return Stream.of(values()).filter(each -> each.sqlName().equals(name)).findAny().orElse(null);
  }

  /** The column of an attribute number, or null. */
  public static @Nullable SystemColumn numbered(int number) {
    return Stream.of(values()).filter(each -> each.number == number).findAny().orElse(null);
  }

  /** {@code attnum}. */
  public int number() {
    return number;
  }

  /** {@code attname}. */
  public String sqlName() {
    return name().toLowerCase(Locale.ROOT);
  }

  /** The type of its values. */
  public SqlType type() {
    return switch (this) {
      case TABLEOID -> BuiltinTypes.OID;
      case CMAX, CMIN -> BuiltinTypes.CID;
      case XMAX, XMIN -> BuiltinTypes.XID;
      case CTID -> BuiltinTypes.TID;
    };
  }
}
