package org.orrery.sql.bind.analysis;

import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import org.orrery.data.LongVector;
import org.orrery.data.type.BuiltinTypes;
import org.orrery.sql.catalog.Catalog;
import org.orrery.sql.catalog.ChunkNames;
import org.orrery.sql.catalog.KeptOidEntry;
import org.orrery.sql.function.FunctionDef;
import org.orrery.sql.function.kernel.Kernels;

/** {@code tableoid} of a hypertable's row: {@link Catalog#chunkOid} for a column of chunk ids. */
final class ChunkOid {

  private ChunkOid() {}

  /** The function for the chunks as a version of the catalog has them. */
  static FunctionDef function(Catalog catalog) {
    List<KeptOidEntry> kept =
        catalog.all(KeptOidEntry.class).stream()
            .sorted(Comparator.comparingLong(KeptOidEntry::chunkId))
            .toList();
    long[] ids = kept.stream().mapToLong(KeptOidEntry::chunkId).toArray();
    int[] oids = kept.stream().mapToInt(KeptOidEntry::oid).toArray();
    return FunctionDef.internal(
        0,
        "tableoid",
        List.of(BuiltinTypes.INT8),
        BuiltinTypes.OID,
        true,
        FunctionDef.Volatility.IMMUTABLE,
        Kernels.toLong(
            (_, arguments, row) -> {
              long id = ((LongVector) arguments[0]).getLong(row);
              int at = Arrays.binarySearch(ids, id);
              return Integer.toUnsignedLong(at < 0 ? ChunkNames.oid(id) : oids[at]);
            }));
  }
}
