package org.orrery.sql.bind.analysis;

import java.util.List;
import org.apache.calcite.rex.RexNode;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.data.type.BuiltinTypes;
import org.orrery.data.type.SqlType;
import org.orrery.data.type.TypeNames;
import org.orrery.sql.function.CastDef.Context;

/**
 * The common type of UNION, CASE, COALESCE, VALUES, ARRAY and the like.
 *
 * @see <a href="https://www.postgresql.org/docs/15/typeconv-union-case.html">PostgreSQL, 10.5</a>
 */
public final class UnionTypes {

  private final Coercion coercion;
  private final String construct;
  private SqlType type = BuiltinTypes.UNKNOWN;
  private @Nullable SqlType first;
  private int typmod;
  private boolean isOneType = true;
  private @Nullable OrreryException mismatch;

  /** The common type of values that are added one by one. */
  public UnionTypes(Coercion coercion, String construct) {
    this.coercion = coercion;
    this.construct = construct;
  }

  /** A type and modifier. */
  public record Common(SqlType type, int typmod) {}

  /** The common type of expressions, or {@code 42804} naming the construct. */
  public static Common of(Coercion coercion, List<? extends Bound> values, String construct) {
    var types = new UnionTypes(coercion, construct);
    values.forEach(value -> types.add(value.type(), value.typmod(), value.position()));
    return types.common();
  }

  /** Takes the type of the next value. */
  public void add(SqlType next, int nextTypmod, int position) {
    if (first == null) {
      first = next;
      typmod = nextTypmod;
    }
    isOneType &= next == first && nextTypmod == typmod;
    if (next == BuiltinTypes.UNKNOWN || next == type || mismatch != null) {
      return;
    }
    if (type == BuiltinTypes.UNKNOWN) {
      type = next;
    } else if (next.category() == type.category()) {
      type = wider(coercion, type, next);
    } else {
      mismatch =
          OrreryException.of(
                  SqlState.DATATYPE_MISMATCH,
                  "%s types %s and %s cannot be matched",
                  construct,
                  TypeNames.format(type, -1),
                  TypeNames.format(next, -1))
              .at(position);
    }
  }

  /** The common type of the values so far, or {@code 42804} naming the construct. */
  public Common common() {
    if (mismatch != null) {
      throw mismatch;
    }
    return type == BuiltinTypes.UNKNOWN
        ? new Common(BuiltinTypes.TEXT, -1)
        : new Common(type, isOneType ? typmod : -1);
  }

  private static SqlType wider(Coercion coercion, SqlType type, SqlType next) {
    boolean takesNext =
        !type.isPreferred()
            && coercion.isPossible(type, next, Context.IMPLICIT)
            && !coercion.isPossible(next, type, Context.IMPLICIT);
    return takesNext ? next : type;
  }

  /** As {@link #of}, over known types; null when they cannot be matched. */
  public static @Nullable SqlType commonOrNull(Coercion coercion, List<SqlType> types) {
    SqlType type = types.getFirst();
    for (SqlType next : types) {
      if (next == type) {
        continue;
      }
      if (next.category() != type.category()) {
        return null;
      }
      type = wider(coercion, type, next);
    }
    return type;
  }

  /** Converts one of the expressions to the common type. */
  public static RexNode convert(Coercion coercion, Bound value, SqlType type, String construct) {
    if (!coercion.isPossible(value.type(), type, Context.IMPLICIT)) {
      throw OrreryException.of(
              SqlState.CANNOT_COERCE,
              "%s could not convert type %s to %s",
              construct,
              TypeNames.format(value.type(), -1),
              TypeNames.format(type, -1))
          .at(value.position());
    }
    return coercion.implicit(value, type);
  }
}
