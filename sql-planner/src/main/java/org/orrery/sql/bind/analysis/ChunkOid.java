package org.orrery.sql.bind.analysis;

import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import org.orrery.data.LongVector;
import org.orrery.data.Vector;
import org.orrery.data.type.BuiltinTypes;
import org.orrery.sql.catalog.Catalog;
import org.orrery.sql.catalog.ChunkNames;
import org.orrery.sql.catalog.KeptOidEntry;
import org.orrery.sql.function.EvaluationContext;
import org.orrery.sql.function.FunctionDef;
import org.orrery.sql.function.ScalarKernel;

/**
 * {@code tableoid} of a hypertable's row: {@link Catalog#chunkOid} for a column of chunk ids. As a
 * record it can travel to nodes that have no catalog.
 *
 * @param ids the chunks that have kept an OID, ascending
 * @param oids their OIDs
 */
@SuppressWarnings("ArrayRecordComponent") // Searched for each row, and never changed or compared.
record ChunkOid(int[] ids, int[] oids) implements ScalarKernel.ByRow {

  /** The function for the chunks as a version of the catalog has them. */
  static FunctionDef function(Catalog catalog) {
    List<KeptOidEntry> kept =
        catalog.all(KeptOidEntry.class).stream()
            .sorted(Comparator.comparingLong(KeptOidEntry::chunkId))
            .toList();
    return FunctionDef.internal(
        0,
        "tableoid",
        List.of(BuiltinTypes.INT8),
        BuiltinTypes.OID,
        true,
        FunctionDef.Volatility.IMMUTABLE,
        new ChunkOid(
            kept.stream().mapToInt(each -> (int) each.chunkId()).toArray(),
            kept.stream().mapToInt(KeptOidEntry::oid).toArray()));
  }

  @Override
  public void evaluate(EvaluationContext context, Vector[] arguments, int row, Vector result) {
    long id = ((LongVector) arguments[0]).getLong(row);
    int at = Arrays.binarySearch(ids, (int) id);
    ((LongVector) result).values()[row] =
        Integer.toUnsignedLong(at < 0 ? ChunkNames.oid(id) : oids[at]);
  }
}
