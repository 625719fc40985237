package org.orrery.sql.dump;

import org.jspecify.annotations.Nullable;
import org.orrery.sql.cagg.AggregateChanges;
import org.orrery.sql.catalog.ContinuousAggregateEntry;
import org.orrery.sql.catalog.ExtensionEntry;
import org.orrery.sql.catalog.JobTables;
import org.orrery.sql.catalog.Relation;
import org.orrery.sql.job.JobStore;
import org.orrery.sql.parser.ast.AlterStatement;
import org.orrery.sql.parser.ast.AlterTableCommand;
import org.orrery.sql.session.SessionAccess;

/**
 * What a dump made with {@code --clean} may do before it loads. It takes hypertables, chunks and
 * the parts of continuous aggregates for plain tables and views, and drops them piece by piece.
 * Refusing that would keep a hypertable whose chunks are gone and cannot be loaded.
 */
public record DumpCleaning(SessionAccess session) {

  /** Whether the session is a superuser's, and set as a dump sets it. */
  public boolean isOfDump() {
    return session.currentRole().isSuperuser() && DumpLoading.hasPreamble(session);
  }

  /**
   * Whether a dump takes constraints or defaults from a table. It says so of a hypertable and of
   * each chunk, where the first does it for all.
   */
  public boolean strips(AlterStatement.AlterTable alter) {
    return alter.commands().stream().allMatch(DumpCleaning::isRemoval) && isOfDump();
  }

  private static boolean isRemoval(AlterTableCommand command) {
    return command instanceof AlterTableCommand.DropConstraint
        || (command instanceof AlterTableCommand.ColumnDefault change
            && change.expression() == null);
  }

  /** The jobs go with the extension, as the dump brings them again. */
  public void beforeDrop(ExtensionEntry extension) {
    if (extension.name().equals(ExtensionEntry.TIMESCALEDB) && isOfDump()) {
      new JobStore(session).delete(job -> job.id() >= JobTables.FIRST_ID);
    }
  }

  /** Before a dump drops a part of a continuous aggregate, leaves the parts without a whole. */
  public void beforeDrop(@Nullable Relation relation) {
    if (relation == null || !isOfDump()) {
      return;
    }
    int oid = relation.oid();
    for (ContinuousAggregateEntry each : session.catalog().continuousAggregates()) {
      if (each.oid() == oid
          || each.tableOid() == oid
          || each.partialViewOid() == oid
          || each.directViewOid() == oid) {
        new AggregateChanges(session).takeApart(each);
        return;
      }
    }
  }
}
