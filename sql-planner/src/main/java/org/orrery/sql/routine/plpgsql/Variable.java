package org.orrery.sql.routine.plpgsql;

import java.util.List;
import org.jspecify.annotations.Nullable;
import org.orrery.data.type.BuiltinTypes;
import org.orrery.data.type.SqlType;
import org.orrery.sql.routine.Row;

/**
 * A declared variable.
 *
 * @param number its place in the frame
 * @param type as it was declared, maybe a domain
 * @param typmod the type's modifier, -1 for none
 * @param collationOid what its COLLATE clause names, 0 for the default one; null without a clause
 * @param shape a row of NULLs with the fields that a row variable always has; null for others
 * @param initial its first value; null for NULL
 * @param cursor what it is a cursor for; null for other variables
 */
record Variable(
    int number,
    String name,
    SqlType type,
    int typmod,
    @Nullable Integer collationOid,
    @Nullable Row shape,
    boolean isConstant,
    boolean isNotNull,
    @Nullable SqlFragment initial,
    @Nullable Cursor cursor,
    int line) {

  /**
   * A bound cursor's query, and the variables that its arguments go to.
   *
   * @param scroll what was declared; null for nothing
   */
  record Cursor(SqlFragment query, List<Variable> parameters, @Nullable Boolean scroll) {}

  /** A plain variable. */
  static Variable of(int number, String name, SqlType type, int typmod) {
    return new Variable(number, name, type, typmod, null, shape(type), false, false, null, null, 0);
  }

  /** A row of NULLs for a composite type or a domain over one; null for other types. */
  static @Nullable Row shape(SqlType type) {
    return type.base().variety() == SqlType.Variety.COMPOSITE ? Row.ofNulls(type.base()) : null;
  }

  /** A copy that no statement may assign to. */
  Variable constant() {
    return new Variable(
        number, name, type, typmod, collationOid, shape, true, isNotNull, initial, cursor, line);
  }

  /** A copy with a later version of the type. */
  Variable with(SqlType later) {
    return new Variable(
        number,
        name,
        later,
        typmod,
        collationOid,
        shape(later),
        isConstant,
        isNotNull,
        initial,
        cursor,
        line);
  }

  /** Whether a value needs neither a conversion nor a check to be assigned. */
  boolean takesAsItIs(@Nullable Object value, SqlType from) {
    return value != null && from == type && typmod < 0 && !isRow() && !type.isConstrained();
  }

  /** Whether its value is a row. */
  boolean isRow() {
    return shape != null || type == BuiltinTypes.RECORD;
  }
}
