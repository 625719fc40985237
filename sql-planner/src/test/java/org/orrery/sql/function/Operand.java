package org.orrery.sql.function;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.orrery.data.type.BuiltinTypes.BOOL;
import static org.orrery.data.type.BuiltinTypes.FLOAT8;
import static org.orrery.data.type.BuiltinTypes.INT4;
import static org.orrery.data.type.BuiltinTypes.INT8;
import static org.orrery.data.type.BuiltinTypes.TEXT;
import static org.orrery.data.type.BuiltinTypes.TIMESTAMPTZ;

import java.util.Collection;
import java.util.Objects;
import java.util.StringJoiner;
import org.jspecify.annotations.Nullable;
import org.orrery.data.ByteSink;
import org.orrery.data.Interval;
import org.orrery.data.Vector;
import org.orrery.data.type.SqlType;
import org.orrery.sql.function.kernel.Timestamps;

/**
 * An argument or a result of {@link TypedCalls}.
 *
 * @param value as {@link Vector#get} gives it
 */
public record Operand(SqlType type, @Nullable Object value) {
  /** The value of a type, by its name, that prints as {@code literal} does; NULL for null. */
  public static Operand of(String typeName, @Nullable Object literal) {
    SqlType type = Evaluation.type(typeName);
    return new Operand(
        type,
        literal == null
            ? null
            : Evaluation.vector(TypedCalls.CONTEXT, type, literal.toString()).get(Evaluation.ROW));
  }

  public static Operand int4(long value) {
    return new Operand(INT4, value);
  }

  public static Operand int8(long value) {
    return new Operand(INT8, value);
  }

  public static Operand float8(double value) {
    return new Operand(FLOAT8, value);
  }

  public static Operand text(String value) {
    return new Operand(TEXT, value.getBytes(UTF_8));
  }

  public static Operand bool(boolean value) {
    return new Operand(BOOL, value ? 1L : 0L);
  }

  /** A {@code timestamptz}, by its seconds since 1970. */
  public static Operand time(long seconds) {
    return new Operand(TIMESTAMPTZ, seconds * Timestamps.SECOND);
  }

  /** An array of one dimension. */
  public static Operand array(String elementType, Collection<? extends @Nullable Object> elements) {
    var literal = new StringJoiner(",", "{", "}");
    for (Object each : elements) {
      literal.add(
          each == null ? "NULL" : '"' + each.toString().replaceAll("[\"\\\\]", "\\\\$0") + '"');
    }
    return of("_" + elementType, literal);
  }

  public boolean isNull() {
    return value == null;
  }

  public boolean isTrue() {
    return asLong() != 0;
  }

  public long asLong() {
    return (Long) Objects.requireNonNull(value);
  }

  public double asDouble() {
    return (Double) Objects.requireNonNull(value);
  }

  /** The seconds of an interval, or of a time since 1970. */
  public long asSeconds() {
    return (value instanceof Interval length ? length.clampedMicros() : asLong())
        / Timestamps.SECOND;
  }

  /** The text that a client gets; {@code NULL} for NULL. */
  @Override
  public String toString() {
    if (value == null) {
      return "NULL";
    }
    var sink = new ByteSink(32);
    type.codec().formatText(Vector.of(type.kind(), value), 0, TypedCalls.CONTEXT.format(), sink);
    return sink.toString();
  }
}
