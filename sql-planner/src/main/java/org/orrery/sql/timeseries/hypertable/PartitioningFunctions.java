package org.orrery.sql.timeseries.hypertable;

import org.jspecify.annotations.Nullable;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.data.type.BuiltinTypes;
import org.orrery.data.type.SqlType;
import org.orrery.sql.catalog.ColumnEntry;
import org.orrery.sql.catalog.PartitioningFunction;
import org.orrery.sql.function.CastDef;
import org.orrery.sql.function.EvaluationContext;
import org.orrery.sql.function.FunctionDef;
import org.orrery.sql.function.FunctionDef.Volatility;
import org.orrery.sql.function.kernel.NestedHashes;
import org.orrery.sql.session.SessionAccess;
import org.orrery.sql.session.TransactionAccess;
import org.orrery.storage.kernel.PartitionHash;

/** Finds the functions that make dimensions' values of columns. */
final class PartitioningFunctions {

  /** What makes times of the UUIDs that hold them. */
  private static final String TIME_OF_UUID = "public.uuid_timestamp";

  /** What makes times of a user's type that is a {@code bigint} without conversion. */
  private static final String TIME_OF_NUMBER = "_timescaledb_functions.time_to_internal";

  /** What space dimensions hash by; storage does so itself for simple types. */
  private static final String HASH = "_timescaledb_functions.get_partition_hash";

  private PartitioningFunctions() {}

  /** The name of a function given by OID, with its schema; null for NULL. */
  static @Nullable String name(EvaluationContext context, @Nullable Object oid) {
    if (!(oid instanceof Long number)) {
      return null;
    }
    FunctionDef function =
        SessionAccess.of(context).catalog().functions().function(number.intValue());
    if (function == null) {
      throw OrreryException.of(
          SqlState.UNDEFINED_FUNCTION, "function with OID %d does not exist", number);
    }
    return function.schema() + "." + function.name();
  }

  /**
   * What makes the dimension's values of its column; null when it holds them.
   *
   * @throws OrreryException {@code 42P13} when the function does not fit the column
   */
  static @Nullable PartitioningFunction of(
      TransactionAccess session, ColumnEntry column, DimensionRequest request) {
    String name = request.function();
    if (name == null && !request.isSpace()) {
      name = timeOf(session, column.type());
    }
    if (request.isSpace() && (name == null || name.equals(HASH))) {
      boolean isNested =
          PartitionHash.of(column.type()) == null && NestedHashes.isHashable(column.type());
      name = isNested ? HASH : null;
    }
    if (name == null) {
      return null;
    }
    String simple = name.substring(name.indexOf('.') + 1);
    for (FunctionDef each : session.catalog().functionsNamed(simple)) {
      if (name.equals(each.schema() + "." + each.name()) && fits(each, column, request.isSpace())) {
        session.permissions().requireExecute(each);
        return PartitioningFunction.of(each, (int) session.tables().catalog().allocateOids(1));
      }
    }
    throw OrreryException.of(SqlState.INVALID_FUNCTION_DEFINITION, "invalid partitioning function")
        .withHint(
            request.isSpace()
                ? "A valid partitioning function for closed (space) dimensions must be IMMUTABLE"
                    + " and have the signature (anyelement) -> integer."
                : "A valid partitioning function for open (time) dimensions must be IMMUTABLE, take"
                    + " the column type as input, and return an integer or timestamp type.");
  }

  /** What makes times of a type's values unasked; null when nothing does. */
  private static @Nullable String timeOf(TransactionAccess session, SqlType type) {
    if (type == BuiltinTypes.UUID) {
      return TIME_OF_UUID;
    }
    CastDef cast = session.catalog().functions().cast(type, BuiltinTypes.INT8);
    boolean isNumber = type.isDefined() && cast != null && cast.method() == CastDef.Method.BINARY;
    return isNumber ? TIME_OF_NUMBER : null;
  }

  private static boolean fits(FunctionDef function, ColumnEntry column, boolean isSpace) {
    if (function.argumentTypes().size() != 1 || function.volatility() != Volatility.IMMUTABLE) {
      return false;
    }
    SqlType argument = function.argumentTypes().getFirst();
    SqlType result = function.returnType();
    return (argument == column.type() || argument == BuiltinTypes.ANYELEMENT)
        && (isSpace ? result == BuiltinTypes.INT4 : result.isInteger() || result.isPointInTime());
  }
}
