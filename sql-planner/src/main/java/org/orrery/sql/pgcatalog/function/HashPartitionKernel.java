package org.orrery.sql.pgcatalog.function;

import java.util.List;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.OrreryException;
import org.orrery.data.LongVector;
import org.orrery.data.PhysicalKind;
import org.orrery.data.Vector;
import org.orrery.data.type.BuiltinTypes;
import org.orrery.data.type.SqlType;
import org.orrery.data.type.TypeNames;
import org.orrery.sql.catalog.Catalog;
import org.orrery.sql.catalog.OperatorClasses;
import org.orrery.sql.catalog.PartitionKey;
import org.orrery.sql.catalog.Relation;
import org.orrery.sql.catalog.TableEntry;
import org.orrery.sql.exec.plan.HashShare;
import org.orrery.sql.function.CastDef;
import org.orrery.sql.function.EvaluationContext;
import org.orrery.sql.function.FunctionDef;
import org.orrery.sql.function.ScalarKernel;
import org.orrery.sql.function.kernel.Errors;
import org.orrery.sql.function.kernel.Kernels;
import org.orrery.sql.function.kernel.NestedHashes;
import org.orrery.sql.pgcatalog.SessionInfo;
import org.orrery.storage.kernel.PartitionHash;

/**
 * {@code satisfies_hash_partition}: whether a key belongs to a remainder of a table that is
 * partitioned by hash. Rows are routed by this function.
 *
 * @param types the types of the table's OID, the modulus, the remainder and the key's values
 */
record HashPartitionKernel(List<SqlType> types) implements ScalarKernel {

  private static final int FIRST_VALUE = 3;

  /** The hash of one part of a key, which is not NULL. */
  private interface Hasher {
    long of(Vector values, int row);
  }

  @Override
  public ScalarKernel forTypes(List<SqlType> argumentTypes, SqlType resultType) {
    return new HashPartitionKernel(argumentTypes);
  }

  /** The kernel reads the catalog, and an operator class may name a user's function. */
  @Override
  public boolean runsStatements() {
    return true;
  }

  @Override
  public void evaluate(
      EvaluationContext context,
      Vector[] arguments,
      int @Nullable [] selection,
      int count,
      Vector result) {
    Hasher[] hashers = null;
    long table = 0;
    for (int i = 0; i < count; i++) {
      int row = selection == null ? i : selection[i];
      if (arguments[0].isNull(row) || arguments[1].isNull(row) || arguments[2].isNull(row)) {
        ((LongVector) result).setLong(row, 0);
        continue;
      }
      long modulus = Kernels.longAt(arguments, 1, row);
      long remainder = Kernels.longAt(arguments, 2, row);
      check(modulus, remainder);
      if (hashers == null || table != Kernels.longAt(arguments, 0, row)) {
        table = Kernels.longAt(arguments, 0, row);
        hashers = hashers(context, (int) table);
      }
      long hash = 0;
      for (int part = 0; part < hashers.length; part++) {
        Vector values = arguments[FIRST_VALUE + part];
        if (!values.isNull(row)) {
          hash = HashShare.combined(hash, hashers[part].of(values, row));
        }
      }
      ((LongVector) result)
          .setLong(row, Long.remainderUnsigned(hash, modulus) == remainder ? 1 : 0);
    }
  }

  private static void check(long modulus, long remainder) {
    if (modulus <= 0) {
      throw Errors.invalidParameter(
          "modulus for hash partition must be an integer value greater than zero");
    }
    if (remainder < 0) {
      throw Errors.invalidParameter(
          "remainder for hash partition must be an integer value greater than or equal to zero");
    }
    if (remainder >= modulus) {
      throw Errors.invalidParameter("remainder for hash partition must be less than modulus");
    }
  }

  private Hasher[] hashers(EvaluationContext context, int oid) {
    Catalog catalog = SessionInfo.of(context).catalog();
    Relation relation = catalog.relation(oid);
    if (relation == null) {
      throw OrreryException.uncoded(
          "could not open relation with OID %s", Integer.toUnsignedString(oid));
    }
    PartitionKey key = catalog.partitionKey(oid);
    if (key == null
        || key.strategy() != PartitionKey.Strategy.HASH
        || !(relation instanceof TableEntry table)) {
      throw Errors.invalidParameter("\"" + relation.name() + "\" is not a hash partitioned table");
    }
    List<PartitionKey.Part> parts = key.parts(table);
    if (parts.size() != types.size() - FIRST_VALUE) {
      throw Errors.invalidParameter(
          "number of partitioning columns (%d) does not match number of partition keys provided (%d)"
              .formatted(parts.size(), types.size() - FIRST_VALUE));
    }
    var hashers = new Hasher[parts.size()];
    for (int i = 0; i < hashers.length; i++) {
      SqlType wanted = parts.get(i).type().base();
      SqlType given = types.get(FIRST_VALUE + i).base();
      CastDef cast = given == wanted ? null : catalog.functions().cast(given, wanted);
      if (given != wanted && (cast == null || cast.method() != CastDef.Method.BINARY)) {
        throw Errors.invalidParameter(
            "column %d of the partition key has type %s, but supplied value is of type %s"
                .formatted(i + 1, TypeNames.format(wanted, -1), TypeNames.format(given, -1)));
      }
      hashers[i] = hasher(context, wanted, parts.get(i).comparing().classOid());
    }
    return hashers;
  }

  private static Hasher hasher(EvaluationContext context, SqlType type, int classOid) {
    Catalog catalog = SessionInfo.of(context).catalog();
    FunctionDef function = OperatorClasses.seededHash(catalog, classOid);
    if (function != null
        && function.implementation() instanceof FunctionDef.Implementation.Scalar(var generic)) {
      ScalarKernel kernel = generic.forTypes(List.of(type, BuiltinTypes.INT8), BuiltinTypes.INT8);
      Vector[] arguments = {Vector.allocate(type.kind(), 1), Vector.allocate(PhysicalKind.LONG, 1)};
      arguments[1].set(0, HashShare.SEED);
      return (values, row) -> {
        arguments[0].set(0, values.get(row));
        Vector hash = Vector.allocate(PhysicalKind.LONG, 1);
        kernel.evaluate(context, arguments, null, 1, hash);
        if (hash.get(0) instanceof Long number) {
          return number;
        }
        throw OrreryException.uncoded("function %d returned NULL", function.oid());
      };
    }
    PartitionHash plain =
        type.variety() == SqlType.Variety.ENUM ? PartitionHash.BIGINT : PartitionHash.of(type);
    return plain == null
        ? (values, row) -> NestedHashes.of(type, values, row, HashShare.SEED)
        : (values, row) -> plain.of(values, row, HashShare.SEED);
  }
}
