package org.orrery.sql.timeseries.internal;

import java.util.ArrayList;
import java.util.List;
import org.orrery.data.type.BuiltinTypes;
import org.orrery.sql.catalog.AvailableExtension;
import org.orrery.sql.catalog.SystemSchemas;
import org.orrery.sql.contrib.crypto.UuidOssp;
import org.orrery.sql.function.FunctionContribution;
import org.orrery.sql.function.FunctionDef.Volatility;
import org.orrery.sql.function.FunctionList;
import org.orrery.sql.timeseries.bucket.TimeBucketKernels;
import org.orrery.sql.timeseries.bucket.UuidFunctions;
import org.orrery.sql.timeseries.chunk.ChunkFreezing;
import org.orrery.sql.timeseries.columnstore.ChunkMerging;
import org.orrery.sql.timeseries.columnstore.ColumnstoreFunctions;
import org.orrery.sql.timeseries.multinode.MultiNodeFunctions;
import org.orrery.sql.timeseries.multinode.NodeChecks;
import org.orrery.sql.timeseries.toolkit.ToolkitFunctions;

/** All functions of this package, and the extension's functions that need no hypertable. */
public final class InternalFunctions {

  private static final int PUBLIC_OID_FIRST = 15_200;
  private static final int EXPERIMENTAL_OID_FIRST = 15_240;
  private static final int TOOLKIT_EXPERIMENTAL_OID_FIRST = 15_600;
  private static final int OID_FIRST = 15_300;

  private InternalFunctions() {}

  /** All these functions, for the registry. */
  public static List<FunctionContribution> all() {
    var visible = new FunctionList("public", PUBLIC_OID_FIRST);
    UuidFunctions.declare(visible);
    Restoring.declare(visible);
    MultiNodeFunctions.declare(visible);
    var experimental = new FunctionList("timescaledb_experimental", EXPERIMENTAL_OID_FIRST);
    TimeBucketKernels.declareExperimental(experimental);
    MultiNodeFunctions.declareExperimental(experimental);
    var internal = new FunctionList("_timescaledb_functions", OID_FIRST);
    InternalTimes.declare(internal.strictly());
    ChunkReports.declare(internal);
    RelationSizes.declare(internal.strictly());
    PartitionHashes.declare(internal);
    ServerReports.declare(visible, internal);
    ColumnstoreFunctions.declareInternal(internal);
    ChunkFreezing.declare(internal);
    ColumnstoreDefaults.declare(internal);
    HypertableReports.declare(internal);
    ChunkReports.declareLookups(internal);
    RelationSizes.declareConverted(internal);
    TimeRanges.declare(internal);
    ColumnstoreFunctions.declareIndexes(internal);
    internal.strict(
        "generate_uuid", List.of(), BuiltinTypes.UUID, Volatility.VOLATILE, UuidOssp.RANDOM);
    NodeChecks.declare(internal);
    ChunkMerging.declareCleanup(internal);
    NodeChecks.declareHealth(internal);
    MultiNodeFunctions.declareInternal(internal);
    var toolkit = new FunctionList("public", AvailableExtension.TIMESCALEDB_TOOLKIT.oidFirst());
    ToolkitFunctions.declare(toolkit);
    var trials = new FunctionList(SystemSchemas.TOOLKIT_SCHEMA, TOOLKIT_EXPERIMENTAL_OID_FIRST);
    ToolkitFunctions.declareExperimental(trials);
    var all = new ArrayList<FunctionContribution>();
    for (FunctionList list : List.of(visible, experimental, internal, toolkit, trials)) {
      all.addAll(list.functions());
    }
    return List.copyOf(all);
  }
}
