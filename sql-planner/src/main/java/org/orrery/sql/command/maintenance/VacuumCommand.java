package org.orrery.sql.command.maintenance;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.Notice;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.sql.catalog.ChunkRelation;
import org.orrery.sql.catalog.ColumnEntry;
import org.orrery.sql.catalog.ContinuousAggregateEntry;
import org.orrery.sql.catalog.Relation;
import org.orrery.sql.catalog.SequenceEntry;
import org.orrery.sql.catalog.SystemRelation;
import org.orrery.sql.catalog.TableEntry;
import org.orrery.sql.catalog.TemporaryObjects;
import org.orrery.sql.catalog.ViewEntry;
import org.orrery.sql.command.table.ReindexCommand;
import org.orrery.sql.inheritance.TableTree;
import org.orrery.sql.parser.ast.UtilityStatement;
import org.orrery.sql.role.SecuredObject;
import org.orrery.sql.session.CommittedSchemas;
import org.orrery.sql.session.NamedRelation;
import org.orrery.sql.session.Names;
import org.orrery.sql.session.SessionAccess;
import org.orrery.sql.statistics.CommandProgress.Command;
import org.orrery.sql.statistics.CommandProgress.Phase;
import org.orrery.sql.table.TableRound;
import org.orrery.sql.table.TableRows;
import org.orrery.sql.timeseries.chunk.ChunkEdits;
import org.orrery.storage.api.ChunkInfo;
import org.orrery.storage.api.MergeScope;
import org.orrery.storage.api.TableAccess;
import org.orrery.storage.api.lock.LockMode;
import org.orrery.storage.api.schema.TableSchema;

/** VACUUM and ANALYZE: which tables they look at. */
public final class VacuumCommand {

  private final SessionAccess session;

  public VacuumCommand(SessionAccess session) {
    this.session = session;
  }

  /** A relation to look at, with the columns that are named for it. */
  private record Target(Relation relation, List<String> columns) {}

  /**
   * Leaves what the statement sees of each table that the role may look at, and gives the command
   * tag. Without FULL, storage does only what it was about to do.
   */
  public String run(UtilityStatement.Vacuum vacuum, boolean isBlock) {
    VacuumOptions options = VacuumOptions.of(vacuum);
    if (options.isVacuum() && isBlock) {
      throw session.notAlone("VACUUM");
    }
    var round = new TableRound(session);
    var targets = new ArrayList<Target>();
    if (vacuum.targets().isEmpty()) {
      for (Relation relation : session.catalog().relations()) {
        if (relation instanceof TableEntry table
            && !TemporaryObjects.isTemporary(session.catalog(), table.schemaOid())
            && isOwner(table)) {
          targets.add(new Target(table, List.of()));
        }
      }
    }
    vacuum.targets().forEach(target -> add(target, options, targets));
    for (Target target : targets) {
      LockMode mode = LockMode.SHARE_UPDATE_EXCLUSIVE;
      if (options.isFull()) {
        mode = new ReindexCommand(session).lockToRecompute(target.relation(), mode);
      }
      if (!options.skipsLocked()) {
        round.approach(target.relation(), mode);
      }
      if (lock(target.relation(), mode, options)) {
        look(target, options);
      }
    }
    return options.isVacuum() ? "VACUUM" : "ANALYZE";
  }

  /** Adds what a name stands for: a partitioned table stands for its partitions too. */
  private void add(
      UtilityStatement.VacuumTarget target, VacuumOptions options, List<Target> targets) {
    NamedRelation named = NamedRelation.find(session, target.table());
    if (named != null && named.relation() == null) {
      skipNonTable(named.name(), options);
      return;
    }
    Relation relation = Names.relation(session, target.table());
    List<? extends Relation> parts =
        relation instanceof TableEntry table && TableTree.isPartitioned(session.catalog(), table)
            ? TableTree.all(session.catalog(), table)
            : List.of(relation);
    for (Relation part : parts) {
      if (!isOwner(part)) {
        warn(
            "skipping \"%s\" --- only %s or database owner can %s it"
                .formatted(
                    part.name(),
                    part instanceof SystemRelation ? "superuser" : "table",
                    options.verb()));
      } else if (withRows(part) instanceof SequenceEntry || withRows(part) instanceof ViewEntry) {
        skipNonTable(part.name(), options);
      } else {
        targets.add(new Target(withRows(part), target.columns()));
      }
    }
  }

  /** The relation itself, or the hypertable that keeps a continuous aggregate's rows. */
  private Relation withRows(Relation relation) {
    ContinuousAggregateEntry aggregate = session.catalog().continuousAggregate(relation.oid());
    return aggregate == null
        ? relation
        : Objects.requireNonNull(session.catalog().relation(aggregate.tableOid()));
  }

  private boolean isOwner(Relation relation) {
    return session.permissions().owns(SecuredObject.of(session.catalog(), relation))
        || session.permissions().owns(session.database());
  }

  private boolean lock(Relation relation, LockMode mode, VacuumOptions options) {
    if (session.lock(relation, mode, !options.skipsLocked())) {
      return true;
    }
    session.notice(
        Notice.warning(
            SqlState.LOCK_NOT_AVAILABLE,
            "skipping %s of \"%s\" --- lock not available"
                .formatted(options.verb(), relation.name())));
    return false;
  }

  private void look(Target target, VacuumOptions options) {
    // The relation may have changed or gone while its lock was waited for.
    if (options.isFull()) {
      rewrite(target.relation().oid());
    } else if (options.isVacuum()) {
      awaitSealing(session.catalog().relation(target.relation().oid()));
    }
    switch (session.catalog().relation(target.relation().oid())) {
      case TableEntry table ->
          new AnalyzeCommand(session)
              .run(
                  table, options.isVacuum(), options.isAnalyze(), columns(table, target.columns()));
      case ChunkRelation chunk -> {
        session.apply(new ChunkEdits(session).change(chunk));
        TableEntry table = chunk.described();
        new AnalyzeCommand(session)
            .run(table, options.isVacuum(), options.isAnalyze(), columns(table, target.columns()));
      }

      case null, default -> {}
    }
  }

  /** People vacuum after a load, and expect the table to be at rest then. */
  private void awaitSealing(@Nullable Relation relation) {
    if (relation instanceof TableEntry table) {
      try {
        session.tables().awaitSealing(table.storageId(), session.locks()::checkCancelled);
      } catch (OrreryException e) {
        if (e.state() != SqlState.DISK_FULL && e.state() != SqlState.OUT_OF_MEMORY) {
          throw e;
        }
        warn("rows of \"%s\" stay in memory for now: %s".formatted(table.name(), e.message()));
      }
    }
  }

  private void rewrite(int oid) {
    try (var _ = session.progress().begin(Command.VACUUM_FULL, oid)) {
      if (session.catalog().relation(oid) instanceof TableEntry table) {
        var reindex = new ReindexCommand(session);
        boolean _ = reindex.recomputeKeys(table, session.catalog().indexes(oid));
        reindex.repairInvalid(oid);
      }
      removeDeleted(session.catalog().relation(oid));
    }
  }

  /** Gives the room of a relation's deleted rows back, which the background does only for many. */
  private void removeDeleted(@Nullable Relation relation) {
    if (relation instanceof ChunkRelation chunk) {
      removeDeleted(chunk.table(), List.of(chunk.info()));
    } else if (relation instanceof TableEntry table) {
      removeDeleted(table, session.tables().chunks(table.storageId(), session.snapshot()));
    }
  }

  private void removeDeleted(TableEntry table, List<ChunkInfo> chunks) {
    if (!CommittedSchemas.isAsCommitted(session, table)) {
      return;
    }
    TableSchema schema = session.catalog().storageSchema(table);
    session.progress().enter(Phase.WORKING, TableRows.estimate(session, table));
    for (ChunkInfo chunk : chunks) {
      TableAccess.ChunkSize size = session.tables().size(chunk.chunkId());
      if (size.deletedCount() > 0) {
        boolean _ =
            session
                .tables()
                .compact(
                    schema,
                    chunk.chunkId(),
                    MergeScope.WITH_DELETED,
                    session.planning().evaluation()::checkCancelled);
      }
      session.progress().advance(size.rowCount());
    }
  }

  /** The columns of some names; all for none. */
  private static List<ColumnEntry> columns(TableEntry table, List<String> names) {
    var columns = new ArrayList<ColumnEntry>();
    for (String name : names) {
      ColumnEntry column = table.requireColumn(name);
      if (columns.contains(column)) {
        throw OrreryException.of(
            SqlState.DUPLICATE_COLUMN,
            "column \"%s\" of relation \"%s\" appears more than once",
            name,
            table.name());
      }
      columns.add(column);
    }
    return names.isEmpty() ? table.columns() : columns;
  }

  private void skipNonTable(String name, VacuumOptions options) {
    warn(
        "skipping \"%s\" --- cannot %s non-tables or special system tables"
            .formatted(name, options.verb()));
  }

  private void warn(String message) {
    session.notice(Notice.warning(SqlState.WARNING, message));
  }
}
