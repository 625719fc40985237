package org.orrery.sql.bind.analysis;

import java.util.List;
import org.apache.calcite.rex.RexNode;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.OrreryException;
import org.orrery.data.type.BuiltinTypes;
import org.orrery.data.type.SqlType;
import org.orrery.sql.algebra.PgRelType;

/**
 * A bound expression. Literals and parameters of type {@code unknown} stay apart until something
 * says what type they are; see {@link Coercion}.
 */
public sealed interface Bound {

  /** Its type, maybe {@code unknown}. */
  SqlType type();

  /** Its type modifier, -1 for none. */
  default int typmod() {
    return -1;
  }

  /** Where it starts in the statement's text, for errors. */
  int position();

  /** Whether the type is not known yet. */
  default boolean isUnknown() {
    return type() == BuiltinTypes.UNKNOWN;
  }

  /** The type as users know it: the domain, if the value is of one. */
  default SqlType declared() {
    return type();
  }

  /**
   * An expression with a type.
   *
   * @param type never a domain, which plans do not know
   * @param declared the domain, or array of one, that is over {@code type}; else {@code type}
   */
  record Value(RexNode rex, SqlType type, int typmod, int position, SqlType declared)
      implements Bound {
    public Value(RexNode rex, SqlType type, int typmod, int position) {
      this(rex, type, typmod, position, type);
    }

    /** An expression that the binder has made, with no place in the text. */
    public static Value of(RexNode rex) {
      return new Value(rex, PgRelType.typeOf(rex.getType()), -1, OrreryException.NO_POSITION);
    }

    /**
     * This value as a value of a domain; without a domain when {@code domain} is null or over
     * another type.
     */
    public Value as(@Nullable SqlType domain) {
      SqlType known = domain != null && domain.base() == type ? domain : type;
      return known == declared ? this : new Value(rex, type, typmod, position, known);
    }

    /**
     * The domain that all values have; null when they differ. An array of a domain is no domain
     * itself, so a bare NULL beside it takes its type.
     */
    public static @Nullable SqlType sharedDomain(List<? extends Bound> values) {
      SqlType shared = null;
      boolean hasNull = false;
      for (Bound value : values) {
        if (value instanceof Literal literal && literal.text() == null) {
          hasNull = true;
        } else if (shared != null && shared != value.declared()) {
          return null;
        } else {
          shared = value.declared();
        }
      }
      return hasNull && shared != null && !shared.isArray() ? null : shared;
    }
  }

  /** A string or NULL without a type. */
  record Literal(@Nullable String text, int position) implements Bound {
    @Override
    public SqlType type() {
      return BuiltinTypes.UNKNOWN;
    }
  }

  /** A parameter ({@code index} from 0) without a type. */
  record Parameter(int index, int position) implements Bound {
    @Override
    public SqlType type() {
      return BuiltinTypes.UNKNOWN;
    }
  }

  /** A row constructor, whose fields comparisons take apart. */
  record Row(List<Bound> fields, int position) implements Bound {
    @Override
    public SqlType type() {
      return BuiltinTypes.RECORD;
    }
  }

  /** A record whose fields have names and are known apart. */
  record Composite(List<String> names, List<Value> fields, int position) implements Bound {
    @Override
    public SqlType type() {
      return BuiltinTypes.RECORD;
    }
  }
}
