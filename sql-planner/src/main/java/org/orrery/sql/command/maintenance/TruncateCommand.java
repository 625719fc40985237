package org.orrery.sql.command.maintenance;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.orrery.base.error.Notice;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.sql.cagg.AggregateChanges;
import org.orrery.sql.catalog.CatalogChange;
import org.orrery.sql.catalog.CatalogValue;
import org.orrery.sql.catalog.ChunkRelation;
import org.orrery.sql.catalog.ForeignKeyEntry;
import org.orrery.sql.catalog.ForeignTableEntry;
import org.orrery.sql.catalog.Relation;
import org.orrery.sql.catalog.RelationKind;
import org.orrery.sql.catalog.SequenceEntry;
import org.orrery.sql.catalog.StorageSettingsEntry;
import org.orrery.sql.catalog.SystemRelation;
import org.orrery.sql.catalog.TableEntry;
import org.orrery.sql.command.table.ReindexCommand;
import org.orrery.sql.command.table.SequenceCommands;
import org.orrery.sql.dump.LoadedChanges;
import org.orrery.sql.inheritance.TableTree;
import org.orrery.sql.job.JobStore;
import org.orrery.sql.parser.ast.DdlStatement.Truncate;
import org.orrery.sql.parser.ast.QualifiedName;
import org.orrery.sql.parser.ast.TableRef;
import org.orrery.sql.privilege.Privilege;
import org.orrery.sql.reference.PendingWork;
import org.orrery.sql.role.SecuredObject;
import org.orrery.sql.routine.trigger.FiringTriggers;
import org.orrery.sql.session.NamedRelation;
import org.orrery.sql.session.Names;
import org.orrery.sql.session.SessionAccess;
import org.orrery.sql.table.TableRows;
import org.orrery.sql.timeseries.chunk.ChunkRemoval;
import org.orrery.sql.timeseries.hypertable.Hypertables;
import org.orrery.storage.api.lock.LockMode;

/** TRUNCATE. */
public final class TruncateCommand {

  private final SessionAccess session;

  public TruncateCommand(SessionAccess session) {
    this.session = session;
  }

  /** Runs the statement and returns its tag. */
  public String run(Truncate truncate) {
    // The set keeps the order in which tables were named or found.
    Set<Integer> oids = new LinkedHashSet<>();
    var chunks = new ArrayList<ChunkRelation>();
    for (TableRef.Relation target : truncate.tables()) {
      NamedRelation named = NamedRelation.find(session, target.name());
      if (named != null && (named.relation() == null || named.kind() == RelationKind.SEQUENCE)) {
        throw named.isNot("a table");
      }
      Relation relation = Names.relation(session, target.name(), LockMode.ACCESS_EXCLUSIVE);
      if (relation instanceof SystemRelation system) {
        throw Names.ofSystem(system);
      }
      requireTruncate(relation);
      if (relation instanceof ChunkRelation chunk) {
        chunks.add(chunk);
        continue;
      }
      TableEntry table = truncated(relation, target.name());
      checkNotOnly(table, target);
      // A parallel pg_restore truncates ONLY each table that it is about to fill.
      if (!target.only()) {
        LoadedChanges.truncated(session, table);
      }
      for (TableEntry each :
          target.only() ? List.of(table) : session.lockTree(table, LockMode.ACCESS_EXCLUSIVE)) {
        if (session.searchPath().reaches(session.catalog(), table, each)) {
          ForeignTableEntry.requireLocal(session.catalog(), each);
          PendingWork.requireNone(session, each, "TRUNCATE");
          oids.add(each.oid());
        }
      }
    }
    if (truncate.cascade()) {
      addReferencing(oids);
    }
    if (truncate.restartIdentity()) {
      List<SequenceEntry> _ =
          session.lockAll(
              catalog ->
                  oids.stream().flatMap(oid -> catalog.ownedSequences(oid).stream()).toList(),
              LockMode.ACCESS_EXCLUSIVE);
    }
    chunks.removeIf(chunk -> oids.contains(chunk.table().oid()));
    List<FiringTriggers> triggers = fireBefore(oids);
    var change = new CatalogChange(session.catalog());
    for (int oid : oids) {
      if (session.catalog().relation(oid) instanceof TableEntry table) {
        if (!truncate.cascade()) {
          checkUnreferenced(table, oids);
        }
        truncate(change, table, truncate.restartIdentity());
      }
    }
    session.apply(change);
    JobStore.announceWrites(session, oids::contains);
    oids.forEach(new ReindexCommand(session)::repairInvalid);
    for (ChunkRelation chunk : chunks) {
      TableRows.delete(session, chunk);
      ChunkRemoval.lost(session, chunk);
    }
    triggers.forEach(fired -> fired.truncate(false));
    return "TRUNCATE TABLE";
  }

  /** Fires the tables' BEFORE triggers, and gives the triggers that are to fire afterwards. */
  private List<FiringTriggers> fireBefore(Set<Integer> oids) {
    var triggers = new ArrayList<FiringTriggers>();
    for (int oid : oids) {
      FiringTriggers fired = FiringTriggers.ofTruncate(session, oid);
      if (fired != null) {
        triggers.add(fired);
        fired.truncate(true);
      }
    }
    return triggers;
  }

  private void requireTruncate(Relation relation) {
    session
        .permissions()
        .require(SecuredObject.of(session.catalog(), relation), Privilege.TRUNCATE.bit());
  }

  private void checkNotOnly(TableEntry table, TableRef.Relation target) {
    if (table.hypertable() != null && target.only()) {
      throw OrreryException.of(SqlState.WRONG_OBJECT_TYPE, "cannot truncate only a hypertable")
          .withHint(
              "Do not specify the ONLY keyword, or use truncate only on the chunks directly.");
    }
    if (target.only() && TableTree.isPartitioned(session.catalog(), table)) {
      throw OrreryException.of(
              SqlState.WRONG_OBJECT_TYPE, "cannot truncate only a partitioned table")
          .withHint(
              "Do not specify the ONLY keyword, or use TRUNCATE ONLY on the partitions directly.");
    }
  }

  /** A table, or the one that keeps a continuous aggregate's rows. */
  private TableEntry truncated(Relation relation, QualifiedName name) {
    return AggregateChanges.isAggregate(session.catalog(), relation)
        ? Names.withRows(session, name, LockMode.ACCESS_EXCLUSIVE)
        : Names.table(session, name);
  }

  private void truncate(CatalogChange change, TableEntry table, boolean restartIdentity) {
    if (table.hypertable() != null) {
      ChunkRemoval.requireUnneeded(session, Hypertables.chunks(session, table));
    }
    var aggregates = new AggregateChanges(session);
    aggregates.lost(table, Long.MIN_VALUE, Long.MAX_VALUE);
    if (session.catalog().aggregateKeptIn(table.oid()) != null) {
      aggregates.truncated(table);
    }
    long storage = session.tables().catalog().allocateOids(1);
    change
        .put(table.withStorage(storage).nextVersion())
        .createStorage(storage)
        .dropStorage(table.storageId());
    StorageSettingsEntry settings = session.catalog().storageSettings(table.oid());
    if (settings != null && !TableTree.isPartitioned(session.catalog(), table)) {
      change.put(settings.withAnalysis(settings.analysis().emptied()));
    }
    if (restartIdentity) {
      for (SequenceEntry sequence : session.catalog().ownedSequences(table.oid())) {
        session.permissions().requireOwner(sequence);
        long position = session.tables().catalog().allocateOids(1);
        SequenceCommands.apply(change, sequence, sequence.restarted(sequence.start(), position));
      }
    }
  }

  /** Removes all rows of a table at once, if it has any. */
  public void empty(TableEntry table) {
    if (!TableRows.exist(session, table)) {
      return;
    }
    var change = new CatalogChange(session.catalog());
    truncate(change, table, false);
    session.apply(change);
  }

  /** Adds the tables that reference those given, and so on. */
  private void addReferencing(Set<Integer> oids) {
    for (TableEntry table :
        session.lockAll(catalog -> referencing(catalog, oids), LockMode.ACCESS_EXCLUSIVE)) {
      session.notice(Notice.notice("truncate cascades to table \"" + table.name() + "\""));
      requireTruncate(table);
      PendingWork.requireNone(session, table, "TRUNCATE");
      oids.add(table.oid());
    }
  }

  private static List<TableEntry> referencing(CatalogValue catalog, Set<Integer> oids) {
    var found = new ArrayList<TableEntry>();
    var seen = new HashSet<>(oids);
    var open = new ArrayDeque<>(oids);
    while (!open.isEmpty()) {
      for (ForeignKeyEntry key : catalog.referencing(open.remove())) {
        TableEntry root = TableTree.table(catalog, key.tableOid());
        for (TableEntry table :
            TableTree.isPartitioned(catalog, root) ? TableTree.all(catalog, root) : List.of(root)) {
          if (seen.add(table.oid())) {
            found.add(table);
            open.add(table.oid());
          }
        }
      }
    }
    return found;
  }

  private void checkUnreferenced(TableEntry table, Set<Integer> truncated) {
    for (ForeignKeyEntry key : session.catalog().referencing(table.oid())) {
      Relation other = session.catalog().relation(key.tableOid());
      if (other != null && !truncated.contains(key.tableOid())) {
        throw OrreryException.notSupported(
                "cannot truncate a table referenced in a foreign key constraint")
            .withDetail("Table \"" + other.name() + "\" references \"" + table.name() + "\".")
            .withHint(
                "Truncate table \""
                    + other.name()
                    + "\" at the same time, or use TRUNCATE ... CASCADE.");
      }
    }
  }
}
