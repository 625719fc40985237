package org.orrery.sql.pgcatalog.function;

import java.util.List;
import org.orrery.sql.catalog.CollationEntry;
import org.orrery.sql.catalog.TextObjects;
import org.orrery.sql.function.FunctionContribution;
import org.orrery.sql.function.collation.OrderKeys;
import org.orrery.sql.function.collation.SortKeys;
import org.orrery.sql.function.kernel.Kernels;
import org.orrery.sql.pgcatalog.Contributions;
import org.orrery.sql.pgcatalog.SessionInfo;
import org.orrery.sql.pgcatalog.admin.CatalogUpdates;
import org.orrery.sql.pgcatalog.admin.ClusterFunctions;
import org.orrery.sql.pgcatalog.admin.FileFunctions;
import org.orrery.sql.pgcatalog.admin.IndexMaintenance;
import org.orrery.sql.pgcatalog.admin.LargeObjectFunctions;
import org.orrery.sql.pgcatalog.admin.LockFunctions;
import org.orrery.sql.pgcatalog.admin.NotifyFunctions;
import org.orrery.sql.pgcatalog.admin.SequenceFunctions;
import org.orrery.sql.pgcatalog.admin.SignalFunctions;
import org.orrery.sql.pgcatalog.admin.SizeTexts;
import org.orrery.sql.pgcatalog.admin.Sizes;
import org.orrery.sql.pgcatalog.information.TypeFunctions;

/** Adds this package's functions to the registry. */
public final class CatalogFunctions {

  private CatalogFunctions() {}

  /** All functions. */
  public static List<FunctionContribution> all() {
    var to = new Contributions();
    Definitions.addTo(to);
    FunctionTexts.addTo(to);
    ObjectTexts.addTo(to);
    Descriptions.addTo(to);
    Visibility.addTo(to);
    Lookups.addTo(to);
    SessionFunctions.addTo(to);
    SequenceFunctions.addTo(to);
    LockFunctions.addTo(to);
    SignalFunctions.addTo(to);
    ClusterFunctions.addTo(to);
    CatalogUpdates.addTo(to);
    NotifyFunctions.addTo(to);
    LargeObjectFunctions.addTo(to);
    IndexProperties.addTo(to);
    IndexMaintenance.addTo(to);
    Privileges.addTo(to);
    AclFunctions.addTo(to);
    Sizes.addTo(to);
    SizeTexts.addTo(to);
    EncodingNames.addTo(to);
    SearchQueries.addTo(to);
    to.add(new FunctionContribution.Own(SortKeys.FUNCTION));
    to.add(new FunctionContribution.Own(SortKeys.OF_FIELDS));
    to.add(new FunctionContribution.Own(SortKeys.OF_FIELD_TEXTS));
    to.add(new FunctionContribution.Own(OrderKeys.FUNCTION));
    to.text(
        "pg_collation_actual_version(oid)",
        (context, a, row) -> {
          CollationEntry found =
              TextObjects.COLLATIONS.find(
                  SessionInfo.of(context).catalog(), Kernels.intAt(a, 0, row));
          return found == null ? null : found.collation().version();
        });
    RowFunctions.addTo(to);
    PartitionFunctions.addTo(to);
    FileFunctions.addTo(to);
    EventTriggerFunctions.addTo(to);
    ForeignDataFunctions.addTo(to);
    TypeFunctions.all().forEach(to::add);
    return to.list();
  }
}
