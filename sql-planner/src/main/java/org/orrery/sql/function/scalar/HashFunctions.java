package org.orrery.sql.function.scalar;

import static org.orrery.sql.function.kernel.Kernels.longAt;

import org.orrery.sql.function.Bindings;
import org.orrery.sql.function.kernel.Kernels;
import org.orrery.sql.function.kernel.NestedHashes;
import org.orrery.storage.kernel.PartitionHash;

/**
 * PostgreSQL's hashes of values, with its results: people number advisory locks and partitions by
 * them.
 */
final class HashFunctions {

  private HashFunctions() {}

  static void bind(Bindings to) {
    bind(to, PartitionHash.INTEGER, "hashint2", "int2");
    bind(to, PartitionHash.INTEGER, "hashint4", "int4");
    bind(to, PartitionHash.INTEGER, "hashoid", "oid");
    bind(to, PartitionHash.INTEGER, "hashchar", "char");
    bind(to, PartitionHash.BIGINT, "hashint8", "int8");
    bind(to, PartitionHash.FLOAT, "hashfloat4", "float4");
    bind(to, PartitionHash.FLOAT, "hashfloat8", "float8");
    bind(to, PartitionHash.BYTES, "hashtext", "text");
    bind(to, PartitionHash.BYTES, "hashname", "name");
    bind(to, PartitionHash.PADDED, "hashbpchar", "bpchar");
    bind(to, PartitionHash.BYTES, "uuid_hash", "uuid");
    bind(to, PartitionHash.BIGINT, "time_hash", "time");
    bind(to, PartitionHash.NETWORK, "hashinet", "inet");
    bind(to, PartitionHash.INTERVAL, "interval_hash", "interval");
    bind(to, PartitionHash.NUMERIC, "hash_numeric", "numeric");
    bind(to, PartitionHash.TIMESTAMP, "timestamp_hash", "timestamp");
    bindNested(to, "hash_array", "anyarray");
    bindNested(to, "hash_record", "record");
    bindNested(to, "hash_range", "anyrange");
    bindNested(to, "hash_multirange", "anymultirange");
    bindNested(to, "jsonb_hash", "jsonb");
    bindNested(to, "timetz_hash", "timetz");
    bindNested(to, "pg_lsn_hash", "pg_lsn");
    bindNested(to, "hashmacaddr", "macaddr");
    bindNested(to, "hashmacaddr8", "macaddr8");
    bindNested(to, "hashenum", "anyenum");
    bindNested(to, "hashtid", "tid");
    bindNested(to, "hashoidvector", "oidvector");
    bindNested(to, "hash_aclitem", "aclitem");
  }

  private static void bindNested(Bindings to, String name, String type) {
    to.scalar(
        Kernels.typed(
            (types, _) ->
                Kernels.toLong((_, a, row) -> NestedHashes.of(types.getFirst(), a[0], row))),
        name + "(" + type + ")");
    to.scalar(
        Kernels.typed(
            (types, _) ->
                Kernels.toLong(
                    (_, a, row) ->
                        NestedHashes.of(types.getFirst(), a[0], row, longAt(a, 1, row)))),
        extended(name, type));
  }

  private static String extended(String name, String type) {
    return name + (name.contains("_") ? "_extended(" : "extended(") + type + ",int8)";
  }

  private static void bind(Bindings to, PartitionHash hash, String name, String type) {
    to.scalar(Kernels.toLong((_, a, row) -> (int) hash.of(a[0], row, 0)), name + "(" + type + ")");
    to.scalar(
        Kernels.toLong((_, a, row) -> hash.of(a[0], row, longAt(a, 1, row))), extended(name, type));
  }
}
