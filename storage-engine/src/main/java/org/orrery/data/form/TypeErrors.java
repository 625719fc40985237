package org.orrery.data.form;

import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.data.ByteArrays;

/** The errors that several codecs share, in PostgreSQL's words. */
public final class TypeErrors {

  private TypeErrors() {}

  public static OrreryException invalidSyntax(String type, byte[] text, int offset, int length) {
    return invalidSyntax(type, ByteArrays.string(text, offset, length));
  }

  public static OrreryException invalidSyntax(String type, String text) {
    return OrreryException.of(
        SqlState.INVALID_TEXT_REPRESENTATION,
        "invalid input syntax for type %s: \"%s\"",
        type,
        text);
  }

  public static OrreryException unknownZone(String name) {
    return OrreryException.of(
        SqlState.INVALID_PARAMETER_VALUE, "time zone \"%s\" not recognized", name);
  }

  public static OrreryException valueOutOfRange(String type, byte[] text, int offset, int length) {
    return OrreryException.of(
        SqlState.NUMERIC_VALUE_OUT_OF_RANGE,
        "value \"%s\" is out of range for type %s",
        ByteArrays.string(text, offset, length),
        type);
  }

  public static OrreryException invalidDatetime(String type, String text) {
    return OrreryException.of(
        SqlState.INVALID_DATETIME_FORMAT, "invalid input syntax for type %s: \"%s\"", type, text);
  }

  public static OrreryException outOfRange(String what) {
    return OrreryException.of(SqlState.DATETIME_FIELD_OVERFLOW, "%s out of range", what);
  }

  /** Checks the length of a binary value that has exactly one. */
  public static void checkLength(int length, int expected) {
    if (length < expected) {
      throw insufficientData();
    }
    if (length > expected) {
      throw badBinary();
    }
  }

  public static OrreryException insufficientData() {
    return OrreryException.of(SqlState.PROTOCOL_VIOLATION, "insufficient data left in message");
  }

  public static OrreryException badBinary() {
    return OrreryException.of(
        SqlState.INVALID_BINARY_REPRESENTATION, "incorrect binary data format");
  }
}
