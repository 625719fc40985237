package org.orrery.sql.node;

import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.orrery.base.list.Each;
import org.orrery.pgwire.spi.Bundle;
import org.orrery.sql.catalog.CatalogValue;
import org.orrery.sql.catalog.ForeignKeyEntry;
import org.orrery.sql.exec.plan.Modify;
import org.orrery.sql.exec.plan.PhysicalPlan;
import org.orrery.sql.exec.plan.WatchedKey;
import org.orrery.sql.exec.write.BundledWrite;
import org.orrery.sql.node.portal.Portal;
import org.orrery.sql.node.portal.QueryExecution;
import org.orrery.sql.node.transaction.IsolationLevel;
import org.orrery.sql.node.transaction.PlanLocks;
import org.orrery.sql.node.transaction.SessionTransaction;
import org.orrery.sql.parser.ast.PreparableStatement;
import org.orrery.sql.parser.ast.Statement;

/**
 * Decides whether the executions that follow a write may run as a {@link WriteBundle}. Thread: the
 * session's.
 */
final class Bundles {

  private final SqlSession session;
  private final SessionTransaction transaction;

  /** The plan that was asked about last, and its answer. */
  private @Nullable PhysicalPlan asked;

  private @Nullable BundledWrite answer;

  Bundles(SqlSession session, SessionTransaction transaction) {
    this.session = session;
    this.transaction = transaction;
  }

  /** See {@link BackendSession#bundling}. */
  @Nullable Function<List<Bundle.Binding>, Bundle> ofPortal(int rowsMax) {
    Portals portals = session.portals();
    WriteBundle.Model model = portals.has("") ? modelOf(portals.get("")) : null;
    if (model == null || (rowsMax > 0 && model.portal().columns() != null)) {
      return null;
    }
    PreparedStatement prepared = portals.prepared("");
    Statements statements = session.router().statements();
    if (prepared.latest().shared != null
        || !(prepared.statement() instanceof PreparableStatement statement)) {
      return null;
    }
    return bindings ->
        new WriteBundle(
            session,
            transaction,
            model,
            new WriteBundle.Executions(
                bindings.size(),
                () ->
                    Parameters.rows(
                        statements.parameterTypes(prepared),
                        bindings,
                        session.access().statement().format()),
                () -> statements.plan(prepared, statement, PlanLocks.Run.ANY)));
  }

  @SuppressWarnings("ReferenceEquality") // plans are told apart by identity
  private WriteBundle.@Nullable Model modelOf(Portal portal) {
    if (!(portal.execution() instanceof QueryExecution query
            && query.planned().plan() instanceof Modify write)
        || !portal.isDone()) {
      return null;
    }
    if (write != asked) {
      asked = write;
      answer =
          Each.all(write.target().watched(), this::isIndependent) ? BundledWrite.of(write) : null;
    }
    return answer == null || countsEach(Objects.requireNonNull(portal.statement()))
        ? null
        : new WriteBundle.Model(portal, query.planned(), answer);
  }

  /** Whether the log, the columnstore or the isolation level tells a bundle from its executions. */
  private boolean countsEach(Statement statement) {
    return session.log().showsEach(statement)
        || session.settings().isOn("timescaledb.enable_direct_compress_insert")
        || transaction.modes().isolation() == IsolationLevel.SERIALIZABLE;
  }

  /** Whether a constraint is a foreign key that only reads another table. */
  private boolean isIndependent(WatchedKey watched) {
    CatalogValue catalog = session.access().catalog();
    ForeignKeyEntry key = catalog.foreignKey(watched.constraintOid());
    return key != null
        && key.tableOid() != key.referencedOid()
        && catalog.children(watched.isReferenced() ? key.tableOid() : key.referencedOid()).isEmpty()
        // Bundles change no keys, so only a deletion has an action.
        && (!watched.isReferenced()
            || key.onDelete() == ForeignKeyEntry.Action.NO_ACTION
            || key.onDelete() == ForeignKeyEntry.Action.RESTRICT);
  }
}
