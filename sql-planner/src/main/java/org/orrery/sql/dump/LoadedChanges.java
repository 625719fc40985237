package org.orrery.sql.dump;

import java.util.List;
import java.util.LongSummaryStatistics;
import org.orrery.sql.cagg.AggregateAdoption;
import org.orrery.sql.catalog.TableEntry;
import org.orrery.sql.privilege.Privilege;
import org.orrery.sql.privilege.RelationAccess;
import org.orrery.sql.session.PlannedStatement;
import org.orrery.sql.session.SessionAccess;
import org.orrery.sql.timeseries.hypertable.InternalTime;

/**
 * Tells the continuous aggregates of a dump what changes before its load ends. Hypertables and
 * chunks are plain tables until then, whose writers track no times, so whole chunks count as
 * changed.
 */
public final class LoadedChanges {

  private static final int CHANGING = Privilege.UPDATE.bit() | Privilege.DELETE.bit();

  private LoadedChanges() {}

  /** Notes the tables whose rows a statement that is about to run may update or delete. */
  public static void before(SessionAccess session, PlannedStatement plan) {
    if (!plan.isWriting()
        || !DumpedCatalog.isLoading(session.catalog())
        || session.settings().isOn("transaction_read_only")) {
      return;
    }
    for (RelationAccess access : plan.privileges().relations()) {
      int oid = access.relationOid();
      // Chunks inherit from their hypertable; other tables are spared the reading of the catalog.
      if (((access.privileges() & CHANGING) != 0 || !access.updated().isEmpty())
          && (session.catalog().inheritance(oid) != null
              || !session.catalog().children(oid).isEmpty())) {
        changed(session, oid, false);
      }
    }
  }

  /** Notes a table that has lost all rows. */
  public static void truncated(SessionAccess session, TableEntry table) {
    changed(session, table.oid(), true);
  }

  private static void changed(SessionAccess session, int oid, boolean isEmptied) {
    if (!DumpedCatalog.isLoading(session.catalog())) {
      return;
    }
    LoadedCatalog loaded = LoadedCatalog.read(session);
    for (LoadedRow hypertable : loaded.hypertables()) {
      boolean isWhole = isAbout(session, hypertable, oid);
      var times = new LongSummaryStatistics();
      if (isWhole && isEmptied) {
        times.accept(InternalTime.MIN);
        times.accept(InternalTime.MAX);
      }
      List<LoadedRow> dimensions = loaded.dimensionsOf(hypertable);
      for (LoadedRow chunk : loaded.chunksOf(hypertable)) {
        LoadedRow slice = dimensions.isEmpty() ? null : loaded.slice(chunk, dimensions.getFirst());
        if (slice != null && (isWhole || isAbout(session, chunk, oid))) {
          long end = slice.number("range_end");
          times.accept(slice.number("range_start"));
          times.accept(end == InternalTime.MIN || end == InternalTime.MAX ? end : end - 1);
        }
      }
      if (times.getCount() > 0) {
        AggregateAdoption.sourceChanged(
            session, (int) hypertable.number("id"), times.getMin(), times.getMax());
      }
    }
  }

  private static boolean isAbout(SessionAccess session, LoadedRow row, int oid) {
    TableEntry table = LoadedCatalog.table(session, row);
    return table != null && table.oid() == oid;
  }
}
