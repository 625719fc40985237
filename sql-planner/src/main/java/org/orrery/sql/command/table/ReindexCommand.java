package org.orrery.sql.command.table;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.Notice;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.data.type.Oids;
import org.orrery.sql.cagg.AggregateChanges;
import org.orrery.sql.catalog.CatalogChange;
import org.orrery.sql.catalog.ChunkRelation;
import org.orrery.sql.catalog.Dependency;
import org.orrery.sql.catalog.IndexEntry;
import org.orrery.sql.catalog.IndexLookups;
import org.orrery.sql.catalog.ObjectAddress;
import org.orrery.sql.catalog.OperatorEntry;
import org.orrery.sql.catalog.Relation;
import org.orrery.sql.catalog.RelationKind;
import org.orrery.sql.catalog.RoutineEntry;
import org.orrery.sql.catalog.SchemaEntry;
import org.orrery.sql.catalog.SearchConfigurationEntry;
import org.orrery.sql.catalog.SearchDictionaryEntry;
import org.orrery.sql.catalog.SystemIndexes;
import org.orrery.sql.catalog.SystemRelation;
import org.orrery.sql.catalog.TableEntry;
import org.orrery.sql.catalog.TablespaceEntry;
import org.orrery.sql.inheritance.TableTree;
import org.orrery.sql.parser.ast.ObjectKind;
import org.orrery.sql.parser.ast.Option;
import org.orrery.sql.parser.ast.QualifiedName;
import org.orrery.sql.parser.ast.UtilityStatement.Reindex;
import org.orrery.sql.pgcatalog.text.SqlNames;
import org.orrery.sql.reference.PendingWork;
import org.orrery.sql.role.SecuredObject;
import org.orrery.sql.session.NamedRelation;
import org.orrery.sql.session.Names;
import org.orrery.sql.session.SessionAccess;
import org.orrery.sql.statistics.CommandProgress.Command;
import org.orrery.sql.statistics.CommandProgress.Phase;
import org.orrery.sql.table.Placement;
import org.orrery.sql.table.PrintedTypes;
import org.orrery.sql.table.RowChecks;
import org.orrery.sql.table.TableRewrite;
import org.orrery.sql.table.TableRound;
import org.orrery.sql.table.TableRows;
import org.orrery.sql.timeseries.hypertable.TimescaleOptions;
import org.orrery.storage.api.lock.LockMode;
import org.orrery.storage.api.schema.TableSchema;

/** REINDEX: builds the files of indexes anew. */
public final class ReindexCommand {

  private final SessionAccess session;

  /** Where the indexes go; null to leave them. */
  private @Nullable TablespaceEntry tablespace;

  private boolean isConcurrent;

  public ReindexCommand(SessionAccess session) {
    this.session = session;
  }

  public String run(Reindex reindex, boolean isBlock) {
    requireKnown("REINDEX", reindex.options(), Set.of("verbose", "concurrently", "tablespace"));
    for (Option each : reindex.options()) {
      if (each.name().equals("tablespace")) {
        tablespace = new Placement(session).usable(each.requiredText());
      }
    }
    String kind = reindex.kind().toUpperCase(Locale.ROOT);
    isConcurrent =
        reindex.concurrently()
            || reindex.options().stream()
                .anyMatch(
                    each -> each.name().equals("concurrently") && TimescaleOptions.flag(each));
    boolean isAlone = !kind.equals("INDEX") && !kind.equals("TABLE");
    if (isBlock && (isConcurrent || isAlone)) {
      throw session.notAlone("REINDEX " + (isConcurrent ? "CONCURRENTLY" : kind));
    }
    QualifiedName name = reindex.name();
    NamedRelation named = isAlone ? null : NamedRelation.find(session, name);
    if (isBlock
        && named != null
        && named.kind()
            == (kind.equals("TABLE")
                ? RelationKind.PARTITIONED_TABLE
                : RelationKind.PARTITIONED_INDEX)) {
      throw session
          .notAlone("REINDEX " + kind)
          .withContext(
              "while reindexing partitioned %s \"%s.%s\""
                  .formatted(
                      reindex.kind(),
                      SqlNames.schema(session.catalog(), named.schemaOid()),
                      named.name()));
    }
    switch (kind) {
      case "INDEX" -> index(name);
      case "TABLE" -> table(name);
      case "SCHEMA" -> {
        SchemaEntry schema =
            Names.schema(session.catalog(), name.name(), OrreryException.NO_POSITION);
        all(schema);
      }
      default -> {
        if (!name.name().equals(session.databaseName())) {
          throw OrreryException.notSupported("can only reindex the currently open database");
        }
        session.permissions().requireOwner(session.database());
        if (kind.equals("DATABASE")) {
          all(null);
        }
      }
    }
    return "REINDEX";
  }

  /** Refuses options in parentheses that a command does not have. */
  static void requireKnown(String command, List<Option> options, Set<String> known) {
    for (Option option : options) {
      if (!known.contains(option.name())) {
        throw OrreryException.of(
                SqlState.SYNTAX_ERROR, "unrecognized %s option \"%s\"", command, option.name())
            .at(option.position());
      }
    }
  }

  private void index(QualifiedName name) {
    IndexEntry index = Names.findIndex(session, name);
    if (index == null) {
      Relation relation = Names.relation(session, name);
      throw OrreryException.of(
          SqlState.WRONG_OBJECT_TYPE, "\"%s\" is not an index", relation.name());
    }
    session.permissions().requireOwner(SecuredObject.of(session.catalog(), index));
    if (session.catalog().relation(index.tableOid()) instanceof TableEntry table) {
      lock(table);
      rebuild(table.oid(), index.oid());
    } else if (isConcurrent && SystemIndexes.find(index.oid()) != null) {
      throw OrreryException.notSupported("cannot reindex system catalogs concurrently");
    }
  }

  private void table(QualifiedName name) {
    NamedRelation named = NamedRelation.find(session, name);
    if (named != null && named.relation() instanceof SystemRelation system && !system.isView()) {
      // Its rows are computed; it has no index to build.
      session.permissions().requireOwner(system);
      if (isConcurrent) {
        throw OrreryException.notSupported("cannot reindex system catalogs concurrently");
      }
      return;
    }
    boolean isAggregate =
        named != null
            && named.relation() != null
            && AggregateChanges.isAggregate(session.catalog(), named.relation());
    if (named != null
        && !isAggregate
        && named.kind().word() != ObjectKind.TABLE
        && named.kind() != RelationKind.MATERIALIZED_VIEW) {
      throw OrreryException.of(
          SqlState.WRONG_OBJECT_TYPE, "\"%s\" is not a table or materialized view", name.name());
    }
    if (Names.find(session, name) instanceof ChunkRelation) {
      // Storage builds the files of a hypertable's indexes together, and a missing one on demand.
      ChunkRelation _ = new ChunkCommands(session).locked(name, LockMode.SHARE);
      return;
    }
    if (isConcurrent) {
      session.awaitHolders(Names.relation(session, name), LockMode.SHARE);
    }
    TableEntry table = Names.withRows(session, name, firstLock());
    session.permissions().requireOwner(table);
    if (session.catalog().allIndexes(table.oid()).isEmpty()
        && !TableTree.isPartitioned(session.catalog(), table)) {
      session.notice(Notice.notice("table \"" + table.name() + "\" has no indexes to reindex"));
    }
    rebuild(table.oid(), 0);
  }

  private void all(@Nullable SchemaEntry schema) {
    session
        .permissions()
        .requireOwner(schema == null ? session.database() : SecuredObject.of(schema));
    var tables = new ArrayList<TableEntry>();
    for (Relation relation : session.catalog().relations()) {
      if (relation instanceof TableEntry table
          && !TableTree.isPartitioned(session.catalog(), table)
          && (schema == null || table.schemaOid() == schema.oid())) {
        tables.add(table);
      }
    }
    var round = new TableRound(session);
    for (TableEntry table : tables) {
      round.approach(table, firstLock());
      lock(table);
      rebuild(table.oid(), 0);
    }
  }

  /**
   * The lock for a command that ends in {@link #recomputeKeys} for all of a table's indexes. To
   * raise a weaker one only then would invite deadlocks.
   */
  public LockMode lockToRecompute(Relation relation, LockMode otherwise) {
    return session.catalog().indexes(relation.oid()).stream().anyMatch(this::mayBeStale)
        ? LockMode.ACCESS_EXCLUSIVE
        : otherwise;
  }

  /**
   * Rewrites a table whose rows are kept with keys that may be stale: a function or a text search
   * configuration that computes them may have been redefined. Earlier builds also kept a type's
   * former text.
   *
   * @return whether the table was rewritten
   */
  public boolean recomputeKeys(TableEntry table, List<IndexEntry> indexes) {
    List<IndexEntry> stale = indexes.stream().filter(this::mayBeStale).toList();
    if (stale.isEmpty() || TableTree.isPartitioned(session.catalog(), table)) {
      return false;
    }
    TableEntry locked = lockedToRewrite(table);
    PendingWork.requireNone(session, locked, "REINDEX INDEX");
    session.maintain(
        locked,
        () -> {
          for (IndexEntry index : stale) {
            if (index.isUnique()) {
              new RowChecks(session).unique(locked, index);
            }
          }
          rewrite(locked, new CatalogChange(session.catalog()));
        });
    return true;
  }

  /**
   * Rewrites a table to keep the values of an index's expressions, if they are not kept yet.
   *
   * @return whether the table was rewritten
   */
  private boolean addValues(TableEntry table, int indexOid) {
    if (lackingValues(table, indexOid) == null) {
      return false;
    }
    TableEntry locked = lockedToRewrite(table);
    IndexEntry index = lackingValues(locked, indexOid);
    if (index != null) {
      PendingWork.requireNone(session, locked, "REINDEX INDEX");
      var change =
          new CatalogChange(session.catalog())
              .put(new StoredKeyChoice(session).storedAnew(locked, index));
      session.maintain(locked, () -> rewrite(locked, change));
    }
    return true;
  }

  private TableEntry lockedToRewrite(TableEntry table) {
    session.lock(table, isConcurrent ? firstLock() : LockMode.ACCESS_EXCLUSIVE);
    return TableTree.table(session.catalog(), table.oid());
  }

  private void rewrite(TableEntry table, CatalogChange change) {
    if (isConcurrent) {
      new TableRewrite(session).copyConcurrently(table, change);
    } else {
      new TableRewrite(session).copy(table, change);
    }
  }

  private @Nullable IndexEntry lackingValues(TableEntry table, int indexOid) {
    IndexEntry index = session.catalog().index(indexOid);
    return index != null
            && !TableTree.isPartitioned(session.catalog(), table)
            && new StoredKeyChoice(session).lacksValues(table, index)
        ? index
        : null;
  }

  private boolean mayBeStale(IndexEntry index) {
    return callsUsersObjects(index) || !PrintedTypes.of(session, index).isEmpty();
  }

  private boolean callsUsersObjects(IndexEntry index) {
    return index.hasStoredValues()
        && session.catalog().dependencies().needs(ObjectAddress.of(index)).stream()
            .map(Dependency::referenced)
            .filter(each -> !Oids.isBuiltIn(each.oid()))
            .map(session.catalog().dependencies()::holder)
            .anyMatch(
                each ->
                    each instanceof RoutineEntry
                        || each instanceof OperatorEntry
                        || each instanceof SearchConfigurationEntry
                        || each instanceof SearchDictionaryEntry);
  }

  /**
   * Builds the invalid indexes of a rewritten table, except those that would have to check rows.
   */
  public void repairInvalid(int tableOid) {
    for (IndexEntry index : session.catalog().invalidIndexes(tableOid)) {
      if (!index.isUnique()) {
        repairInvalid(tableOid, index.oid());
      }
    }
  }

  private void lock(TableEntry table) {
    if (isConcurrent) {
      session.awaitHolders(table, LockMode.SHARE);
    }
    session.lock(table, firstLock());
  }

  private LockMode firstLock() {
    return isConcurrent ? LockMode.SHARE_UPDATE_EXCLUSIVE : LockMode.SHARE;
  }

  /** Builds the invalid indexes that {@link #rebuild} is asked for. */
  private void repairInvalid(int tableOid, int indexOid) {
    for (IndexEntry index : session.catalog().invalidIndexes(tableOid)) {
      if (indexOid != 0 && index.oid() != indexOid) {
        continue;
      }
      if (isConcurrent && indexOid == 0) {
        session.notice(
            Notice.warning(
                SqlState.FEATURE_NOT_SUPPORTED,
                "cannot reindex invalid index \"%s.%s\" concurrently, skipping"
                    .formatted(
                        SqlNames.schema(session.catalog(), index.schemaOid()), index.name())));
      } else {
        TableEntry table = TableTree.table(session.catalog(), tableOid);
        new IndexCommands(session)
            .repair(table, index.oid(), isConcurrent && table.hypertable() == null);
      }
    }
  }

  /** Rebuilds one index of a table or, for 0, all, unless the table has gone meanwhile. */
  private void rebuild(int tableOid, int indexOid) {
    Command command = isConcurrent ? Command.REINDEX_CONCURRENTLY : Command.REINDEX;
    try (var _ = session.progress().begin(command, tableOid, indexOid)) {
      repairInvalid(tableOid, indexOid);
      rebuildValid(tableOid, indexOid);
    }
  }

  private void rebuildValid(int tableOid, int indexOid) {
    if (!(session.catalog().relation(tableOid) instanceof TableEntry table)) {
      return;
    }
    var rebuilt = new ArrayList<IndexEntry>();
    for (IndexEntry index : session.catalog().indexes(tableOid)) {
      if (indexOid == 0 || index.oid() == indexOid) {
        rebuilt.add(index);
        if (tablespace != null && !TableTree.isPartitioned(session.catalog(), table)) {
          new Placement(session).move(index.oid(), tablespace);
        }
      }
    }
    // A rewrite is costly, so it is done only for an index that was named.
    boolean mayAddValues = !isConcurrent || new TableRewrite(session).isConcurrent(table);
    boolean isRewritten =
        (indexOid != 0 && mayAddValues && addValues(table, indexOid))
            || recomputeKeys(table, rebuilt);
    if (!isRewritten) {
      writeFiles(table, rebuilt);
    }

    for (TableEntry partition :
        TableTree.isPartitioned(session.catalog(), table)
            ? TableTree.children(session.catalog(), table)
            : List.<TableEntry>of()) {
      lock(partition);
      rebuild(partition.oid(), 0);
    }
  }

  /** Replaces the files of some indexes, and adds the files that any index lacks. */
  private void writeFiles(TableEntry table, List<IndexEntry> indexes) {
    TableSchema schema = session.catalog().storageSchema(table);
    List<List<Integer>> lookups =
        indexes.stream().flatMap(each -> IndexLookups.of(table, each).stream()).distinct().toList();
    session.progress().enter(Phase.WORKING, TableRows.estimate(session, table));
    Runnable check = session.locks()::checkCancelled;
    session.tables().renewIndexes(schema.indexedBy(lookups), check, session.progress()::advance);
    session.tables().buildIndexes(schema, check, _ -> {});
  }
}
