package org.orrery.sql.function.kernel;

import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;

/** Errors that many functions share, in PostgreSQL's words. */
public final class Errors {

  private Errors() {}

  public static OrreryException outOfRange(String type) {
    return OrreryException.of(SqlState.NUMERIC_VALUE_OUT_OF_RANGE, "%s out of range", type);
  }

  public static OrreryException divisionByZero() {
    return OrreryException.of(SqlState.DIVISION_BY_ZERO, "division by zero");
  }

  public static OrreryException floatOverflow() {
    return OrreryException.of(SqlState.NUMERIC_VALUE_OUT_OF_RANGE, "value out of range: overflow");
  }

  public static OrreryException floatUnderflow() {
    return OrreryException.of(SqlState.NUMERIC_VALUE_OUT_OF_RANGE, "value out of range: underflow");
  }

  public static OrreryException intervalOutOfRange() {
    return OrreryException.of(SqlState.DATETIME_FIELD_OVERFLOW, "interval out of range");
  }

  public static OrreryException invalidParameter(String message) {
    return OrreryException.of(SqlState.INVALID_PARAMETER_VALUE, "%s", message);
  }

  /** A part of an interval as an int; {@code 22008} when it does not fit. */
  public static int intervalPart(long value) {
    if (value != (int) value) {
      throw intervalOutOfRange();
    }
    return (int) value;
  }

  /** {@code 2202E}: the subscripts or dimensions of an array do not fit. */
  public static OrreryException badSubscript(String message) {
    return OrreryException.of(SqlState.ARRAY_SUBSCRIPT_ERROR, "%s", message);
  }

  /** {@code 2202E}: an array has another number of dimensions than its use needs. */
  public static OrreryException wrongSubscripts() {
    return OrreryException.of(SqlState.ARRAY_SUBSCRIPT_ERROR, "wrong number of array subscripts");
  }

  /** {@code 22004}: an assignment names an element by NULL. */
  public static OrreryException nullSubscript() {
    return OrreryException.of(
        SqlState.NULL_VALUE_NOT_ALLOWED, "array subscript in assignment must not be null");
  }

  /** {@code 22011}: a part of a string would end before it begins. */
  public static OrreryException negativeLength() {
    return OrreryException.of(SqlState.SUBSTRING_ERROR, "negative substring length not allowed");
  }
}
