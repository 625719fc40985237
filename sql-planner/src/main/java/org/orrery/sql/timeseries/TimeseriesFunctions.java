package org.orrery.sql.timeseries;

import java.util.List;
import org.orrery.data.type.BuiltinTypes;
import org.orrery.sql.function.Bindings;
import org.orrery.sql.function.FunctionContribution;
import org.orrery.sql.function.FunctionList;
import org.orrery.sql.timeseries.bucket.FirstLastAccumulator;
import org.orrery.sql.timeseries.bucket.GapFillFunctions;
import org.orrery.sql.timeseries.bucket.HistogramAccumulator;
import org.orrery.sql.timeseries.bucket.OwnFunctions;
import org.orrery.sql.timeseries.bucket.TimeBucketKernels;
import org.orrery.sql.timeseries.chunk.ChunkAttachment;
import org.orrery.sql.timeseries.chunk.ChunkFunctions;
import org.orrery.sql.timeseries.columnstore.ChunkMerging;
import org.orrery.sql.timeseries.columnstore.ColumnstoreFunctions;
import org.orrery.sql.timeseries.columnstore.ColumnstoreStatistics;
import org.orrery.sql.timeseries.hypertable.DimensionFunctions;
import org.orrery.sql.timeseries.hypertable.HypertableFunctions;
import org.orrery.sql.timeseries.hypertable.HypertableSizes;
import org.orrery.sql.timeseries.hypertable.SkippingFunctions;
import org.orrery.sql.timeseries.hypertable.TablespaceFunctions;

/** Binds the extension's functions. */
public final class TimeseriesFunctions {

  private TimeseriesFunctions() {}

  /** Binds all families. */
  public static void bindAll(Bindings to) {
    var own = new OwnFunctions(to);
    TimeBucketKernels.bind(own);
    GapFillFunctions.bind(own);
    bindAggregates(own);
  }

  /** The functions that manage hypertables and chunks. Their order gives their OIDs. */
  public static List<FunctionContribution> management() {
    var list = new FunctionList();
    HypertableFunctions.declare(list);
    DimensionFunctions.declare(list);
    ChunkFunctions.declare(list);
    HypertableSizes.declare(list.strictly());
    ColumnstoreFunctions.declare(list);
    ColumnstoreStatistics.declare(list.strictly());
    TablespaceFunctions.declare(list);
    HypertableFunctions.declareAdaptiveChunking(list);
    ChunkMerging.declare(list);
    ChunkAttachment.declare(list);
    SkippingFunctions.declare(list);
    return list.functions();
  }

  private static void bindAggregates(OwnFunctions to) {
    for (boolean isLast : new boolean[] {false, true}) {
      to.aggregate(
          isLast ? "last" : "first",
          List.of(BuiltinTypes.ANYELEMENT, BuiltinTypes.ANY),
          BuiltinTypes.ANYELEMENT,
          (_, types, _) -> FirstLastAccumulator.of(isLast, types.get(0), types.get(1)));
    }
    to.aggregate(
        "histogram",
        List.of(BuiltinTypes.FLOAT8, BuiltinTypes.FLOAT8, BuiltinTypes.FLOAT8, BuiltinTypes.INT4),
        BuiltinTypes.INT4_ARRAY,
        (_, _, _) -> new HistogramAccumulator());
  }
}
