package org.orrery.sql.node;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.orrery.base.list.Each;
import org.orrery.data.Batch;
import org.orrery.data.Vector;
import org.orrery.pgwire.spi.Bundle;
import org.orrery.pgwire.spi.ResultSink;
import org.orrery.sql.catalog.CatalogValue;
import org.orrery.sql.catalog.ForeignKeyEntry;
import org.orrery.sql.exec.plan.Modify;
import org.orrery.sql.exec.plan.PhysicalPlan;
import org.orrery.sql.exec.plan.WatchedKey;
import org.orrery.sql.exec.rows.VectorCopy;
import org.orrery.sql.exec.write.BundledWrite;
import org.orrery.sql.node.SimpleQueries.Part;
import org.orrery.sql.node.literal.SharedStatement;
import org.orrery.sql.node.portal.Portal;
import org.orrery.sql.node.portal.QueryExecution;
import org.orrery.sql.node.transaction.IsolationLevel;
import org.orrery.sql.node.transaction.PlanLocks;
import org.orrery.sql.node.transaction.SessionTransaction;
import org.orrery.sql.parser.ast.PreparableStatement;
import org.orrery.sql.parser.ast.Statement;
import org.orrery.sql.session.PlannedStatement;

/**
 * Finds the executions after a write that may run as a {@link WriteBundle}, in a pipeline or a
 * query string. Thread: the session's.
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
                () -> statements.plan(prepared, statement, PlanLocks.Run.ANY),
                session::executeBundle));
  }

  /** Runs the statements of a simple query. After two with one plan, it looks for more of them. */
  @SuppressWarnings("ReferenceEquality") // plans are told apart by identity
  void runQuery(List<Part> parts, ResultSink sink) {
    int last = parts.size() - 1;
    PlannedStatement former = null;
    int next = 0;
    while (next <= last) {
      Part part = parts.get(next);
      Portal portal = session.simpleStatement(part, next == last, sink);
      next++;
      PlannedStatement plan =
          portal.execution() instanceof QueryExecution query ? query.planned() : null;
      // The last statement runs alone, since the commit comes before its answer.
      WriteBundle.Model model =
          plan == former && last - next >= WriteBundle.EXECUTIONS_MIN ? modelOf(portal) : null;
      if (model != null) {
        List<Part> alike = alike(part, parts.subList(next, Math.min(last, next + Batch.ROWS_MAX)));
        run(model, alike, sink);
        next += alike.size();
      }
      former = plan;
    }
  }

  /** The first of some statements, as far as they differ from a model in their literals alone. */
  private static List<Part> alike(Part model, List<Part> later) {
    SharedStatement pattern = model.shared().get();
    var alike = new ArrayList<Part>();
    for (Part part : later) {
      SharedStatement shared = part.notices().isEmpty() ? part.shared().get() : null;
      if (pattern == null || shared == null || !shared.text().equals(pattern.text())) {
        break;
      }
      alike.add(new Part(part.like(), part.text(), List.of(), () -> shared, part.written()));
    }
    return alike;
  }

  private void run(WriteBundle.Model model, List<Part> parts, ResultSink sink) {
    var executions =
        new WriteBundle.Executions(
            parts.size(),
            () -> literals(parts, model.single()),
            () ->
                Optional.ofNullable(share(parts.getFirst()))
                    .map(SharedPlans.SharedPlan::plan)
                    .orElse(null),
            session::runBundle);
    var bundle = new WriteBundle(session, transaction, model, executions);
    for (int i = 0; i < parts.size(); i++) {
      if (bundle.run(i)) {
        bundle.answer(i, sink);
      } else {
        Portal _ = session.simpleStatement(parts.get(i), false, sink);
      }
    }
  }

  private SharedPlans.@Nullable SharedPlan share(Part part) {
    return session.router().statements().share(part);
  }

  /** A row of parameters for each statement; null if one of them needs another plan. */
  @SuppressWarnings("ReferenceEquality") // plans are told apart by identity
  private @Nullable Batch literals(List<Part> parts, PlannedStatement plan) {
    Vector[] columns = VectorCopy.allocate(plan.parameterTypes(), parts.size());
    for (int row = 0; row < parts.size(); row++) {
      SharedPlans.SharedPlan shared = share(parts.get(row));
      if (shared == null || shared.plan() != plan) {
        return null;
      }
      for (int i = 0; i < columns.length; i++) {
        columns[i].set(row, shared.values().get(i));
      }
    }
    return new Batch(columns, parts.size());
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
          Each.all(
                  write.target().withParts(),
                  table -> Each.all(table.watched(), this::isIndependent))
              ? BundledWrite.of(write)
              : null;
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
