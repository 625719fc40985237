package org.orrery.sql.command.table;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.ErrorSubject;
import org.orrery.base.error.Notice;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.sql.catalog.AccessMethodEntry;
import org.orrery.sql.catalog.CatalogChange;
import org.orrery.sql.catalog.CatalogValue;
import org.orrery.sql.catalog.ChunkRelation;
import org.orrery.sql.catalog.ColumnEntry;
import org.orrery.sql.catalog.ForeignKeyEntry;
import org.orrery.sql.catalog.IndexEntry;
import org.orrery.sql.catalog.InheritanceEntry;
import org.orrery.sql.catalog.PublishedTableEntry;
import org.orrery.sql.catalog.Relation;
import org.orrery.sql.catalog.RelationStorageEntry;
import org.orrery.sql.catalog.SequenceEntry;
import org.orrery.sql.catalog.StorageSettingsEntry;
import org.orrery.sql.catalog.TableEntry;
import org.orrery.sql.catalog.TableMethodEntry;
import org.orrery.sql.catalog.TemporaryObjects;
import org.orrery.sql.catalog.ViewEntry;
import org.orrery.sql.command.object.StorageParameters;
import org.orrery.sql.command.role.Ownership;
import org.orrery.sql.inheritance.TableTree;
import org.orrery.sql.parser.ast.AlterTableCommand;
import org.orrery.sql.parser.ast.Option;
import org.orrery.sql.parser.ast.UtilityStatement.Cluster;
import org.orrery.sql.pgcatalog.text.SqlNames;
import org.orrery.sql.reference.PendingWork;
import org.orrery.sql.role.SecuredObject;
import org.orrery.sql.routine.event.EventTriggers;
import org.orrery.sql.session.Names;
import org.orrery.sql.session.Roles;
import org.orrery.sql.session.SessionAccess;
import org.orrery.sql.table.Placement;
import org.orrery.sql.table.TableCounts;
import org.orrery.sql.table.TableRewrite;
import org.orrery.sql.table.TableRound;
import org.orrery.sql.table.TableRows;
import org.orrery.sql.timeseries.hypertable.TimescaleOptions;
import org.orrery.storage.api.lock.LockMode;

/**
 * Commands about the physical storage of relations. Orrery keeps all rows in one place, sorts them
 * by itself and logs all rows. So these commands only check names and keep the settings that the
 * catalogs show.
 */
public final class StorageCommands {

  /** Index methods that have an order. */
  private static final Set<String> CLUSTERABLE = Set.of(IndexEntry.BTREE, "gist");

  private final SessionAccess session;

  public StorageCommands(SessionAccess session) {
    this.session = session;
  }

  /**
   * Runs an action about storage.
   *
   * @throws OrreryException {@code 42704} for what it names and is not there
   */
  void accept(TableEntry table, AlterTableCommand command) {
    boolean isPartitioned = TableTree.isPartitioned(session.catalog(), table);
    switch (command) {
      case AlterTableCommand.SetLogged change -> alterLogged(table, change.logged());
      case AlterTableCommand.ColumnStatistics change ->
          new ColumnStorage(session).set(table, change);
      case AlterTableCommand.ColumnStorage change -> new ColumnStorage(session).set(table, change);
      case AlterTableCommand.ColumnOptions change -> new ColumnStorage(session).set(table, change);
      case AlterTableCommand.ClusterOn _ when isPartitioned ->
          throw OrreryException.notSupported("cannot mark index clustered in partitioned table");
      case AlterTableCommand.ClusterOn cluster ->
          keep(
              table,
              settings(table)
                  .withCluster(
                      cluster.index() == null ? 0 : clusterable(table, cluster.index()).oid()));
      case AlterTableCommand.ReplicaIdentity identity -> identify(table, identity);
      case AlterTableCommand.RelationOptions options -> setParameters(table, options);
      case AlterTableCommand.SetTablespace place -> move(table.oid(), place);
      case AlterTableCommand.SetAccessMethod _ when isPartitioned ->
          throw OrreryException.of(
              SqlState.WRONG_OBJECT_TYPE, "cannot change access method of a partitioned table");
      case AlterTableCommand.SetAccessMethod method -> setMethod(table.oid(), method.method());
      case AlterTableCommand.OwnerTo owner -> new Ownership(session).give(table, owner.owner());
      default ->
          throw OrreryException.notSupported("this form of ALTER TABLE is not supported")
              .at(command.position());
    }
  }

  /** SET LOGGED or UNLOGGED: no logged table may reference an unlogged one. */
  private void alterLogged(TableEntry table, boolean isLogged) {
    CatalogValue catalog = session.catalog();
    if (TemporaryObjects.isTemporary(catalog, table.schemaOid())) {
      throw Alteration.invalid(
          "cannot change logged status of table \"" + table.name() + "\" because it is temporary");
    }
    for (ForeignKeyEntry key :
        isLogged ? catalog.foreignKeys(table.oid()) : catalog.referencing(table.oid())) {
      TableEntry other = TableTree.table(catalog, isLogged ? key.referencedOid() : key.tableOid());
      if (other.oid() != table.oid()
          && RelationStorageEntry.of(catalog, other.oid()).isUnlogged() == isLogged) {
        throw Alteration.invalid(
                "could not change table \"%s\" to %s because it references %s table \"%s\""
                    .formatted(
                        table.name(),
                        isLogged ? "logged" : "unlogged",
                        isLogged ? "unlogged" : "logged",
                        other.name()))
            .about(
                ErrorSubject.constraint(
                    SqlNames.schema(catalog, table.schemaOid()), table.name(), key.name()));
      }
    }
    if (!TableTree.isPartitioned(catalog, table)) {
      setLogged(table, isLogged);
    }
  }

  /** Keeps whether a relation and its sequences are to be logged. */
  void setLogged(Relation relation, boolean isLogged) {
    RelationStorageEntry before = RelationStorageEntry.of(session.catalog(), relation.oid());
    if (before.isUnlogged() == isLogged) {
      if (!isLogged
          && !session.catalog().all(PublishedTableEntry.class, relation.oid()).isEmpty()) {
        throw OrreryException.of(
                SqlState.OBJECT_NOT_IN_PREREQUISITE_STATE,
                "cannot change table \"%s\" to unlogged because it is part of a publication",
                relation.name())
            .withDetail("Unlogged relations cannot be replicated.");
      }
      if (relation instanceof TableEntry table) {
        EventTriggers.of(session).rewriting(table, EventTriggers.PERSISTENCE_CHANGED);
      }
      session.put(
          new RelationStorageEntry(
              relation.oid(), !isLogged, before.columns(), before.tablespaceOid()));
      session.catalog().ownedSequences(relation.oid()).forEach(each -> setLogged(each, isLogged));
    }
  }

  /** What was said of a table. */
  private StorageSettingsEntry settings(TableEntry table) {
    StorageSettingsEntry settings = session.catalog().storageSettings(table.oid());
    return settings == null ? StorageSettingsEntry.none(table.oid()) : settings;
  }

  private void keep(TableEntry table, StorageSettingsEntry settings) {
    if (!settings.equals(settings(table))) {
      session.apply(new CatalogChange(session.catalog()).dependOn(table).put(settings));
    }
  }

  /** Keeps the storage parameters of a new table or materialized view. */
  void setParameters(int tableOid, List<Option> options) {
    if (!options.isEmpty() && session.catalog().relation(tableOid) instanceof TableEntry table) {
      List<String> _ = StorageParameters.setOfToast(List.of(), options);
      setParameters(table, StorageParameters.withoutOids(options));
    }
  }

  private void setParameters(TableEntry table, List<Option> options) {
    StorageParameters.checkNamespaces(options);
    StorageSettingsEntry before = settings(table);
    boolean isPartitioned = TableTree.isPartitioned(session.catalog(), table);
    if (!isPartitioned && table.columns().stream().anyMatch(each -> each.type().length() < 0)) {
      before = before.withToast(StorageParameters.setOfToast(before.toastParameters(), options));
    }
    keep(
        table,
        before.withParameters(
            StorageParameters.set(
                before.parameters(),
                options,
                isPartitioned ? Map.of() : StorageParameters.OF_TABLES)));
  }

  /** SET (…) and RESET (…), without the options that are TimescaleDB's. */
  void setParameters(TableEntry table, AlterTableCommand.RelationOptions command) {
    List<Option> options = TimescaleOptions.others(command.options());
    if (command.reset()) {
      StorageParameters.checkNamespaces(options);
      StorageSettingsEntry before = settings(table);
      keep(
          table,
          before
              .withParameters(StorageParameters.reset(before.parameters(), options))
              .withToast(
                  StorageParameters.reset(
                      before.toastParameters(), StorageParameters.ofToast(options))));
    } else {
      setParameters(table, options);
    }
  }

  /** An index that rows can be ordered by. */
  private IndexEntry clusterable(TableEntry table, String name) {
    IndexEntry index = index(table, name);
    if (!CLUSTERABLE.contains(AccessMethodEntry.builtInOf(session.catalog(), index.method()))) {
      throw OrreryException.notSupported(
          "cannot cluster on index \"%s\" because access method does not support clustering", name);
    }
    boolean isInvalid = index.isInvalid() || !TableTree.isComplete(session.catalog(), index);
    if (index.predicateSql() != null || isInvalid) {
      throw OrreryException.notSupported(
          "cannot cluster on %s index \"%s\"", isInvalid ? "invalid" : "partial", name);
    }
    return index;
  }

  private void identify(TableEntry table, AlterTableCommand.ReplicaIdentity identity) {
    int oid = 0;
    if (identity.index() != null) {
      IndexEntry index = index(table, identity.index());
      requireIdentity(table, index);
      oid = index.oid();
    }
    char kind = oid == 0 ? identity.identity().charAt(0) : StorageSettingsEntry.BY_INDEX;
    keep(table, settings(table).withIdentity(kind, oid));
  }

  /** Refuses NULLs in a column by which rows are told apart. */
  void requireNoIdentity(TableEntry table, ColumnEntry column) {
    IndexEntry index = session.catalog().index(settings(table).identityIndex());
    if (index != null && index.columns().contains(column.number())) {
      throw OrreryException.of(
          SqlState.INVALID_TABLE_DEFINITION,
          "column \"%s\" is in index used as replica identity",
          column.name());
    }
  }

  private static OrreryException undefined(String message) {
    return OrreryException.of(SqlState.UNDEFINED_OBJECT, "%s", message);
  }

  private void move(int relationOid, AlterTableCommand.SetTablespace place) {
    var placement = new Placement(session);
    placement.move(relationOid, placement.usable(place.tablespace()));
  }

  /** Lists a table under an access method; null stands for the session's default. */
  public void setMethod(int relationOid, @Nullable String name) {
    AccessMethodEntry method = method(name);
    TableMethodEntry before = session.catalog().find(TableMethodEntry.class, relationOid);
    var change = new CatalogChange(session.catalog());
    if (!method.equals(AccessMethodEntry.HEAP)) {
      session.apply(change.dependOn(method).put(new TableMethodEntry(relationOid, method.oid())));
    } else if (before != null) {
      session.apply(change.remove(before));
    }
  }

  private AccessMethodEntry method(@Nullable String written) {
    String name =
        written == null ? session.settings().text("default_table_access_method") : written;
    AccessMethodEntry method = AccessMethodEntry.find(session.catalog(), name);
    if (method == null || method.indexMethod() != null) {
      throw method == null
          ? undefined("access method \"%s\" does not exist".formatted(name))
          : OrreryException.of(
              SqlState.OBJECT_NOT_IN_PREREQUISITE_STATE,
              "access method \"%s\" is not of type TABLE",
              name);
    }
    return method;
  }

  private IndexEntry index(TableEntry table, String name) {
    IndexEntry index = session.catalog().index(table.schemaOid(), name);
    if (index == null && session.catalog().relation(table.schemaOid(), name) != null) {
      throw OrreryException.of(SqlState.WRONG_OBJECT_TYPE, "\"%s\" is not an index", name);
    } else if (index == null) {
      throw undefined("index \"%s\" for table \"%s\" does not exist".formatted(name, table.name()));
    } else if (index.tableOid() != table.oid()) {
      throw OrreryException.of(
          SqlState.WRONG_OBJECT_TYPE,
          "\"%s\" is not an index for table \"%s\"",
          name,
          table.name());
    }
    return index;
  }

  /** Rows are told apart by an index only if it is unique and has no NULLs. */
  private static void requireIdentity(TableEntry table, IndexEntry index) {
    if (!index.isUnique()) {
      throw OrreryException.of(
          SqlState.WRONG_OBJECT_TYPE,
          "cannot use non-unique index \"%s\" as replica identity",
          index.name());
    }
    String unfit =
        !index.isEnforced()
            ? "non-immediate"
            : index.columns().contains(0)
                ? "expression"
                : index.predicateSql() != null ? "partial" : index.isInvalid() ? "invalid" : null;
    if (unfit != null) {
      throw OrreryException.notSupported(
          "cannot use %s index \"%s\" as replica identity", unfit, index.name());
    }
    for (ColumnEntry column : table.columns()) {
      boolean isKey = index.keys().stream().anyMatch(key -> key.column() == column.number());
      if (isKey && !column.isNotNull()) {
        throw OrreryException.of(
            SqlState.WRONG_OBJECT_TYPE,
            "index \"%s\" cannot be used as replica identity because column \"%s\" is nullable",
            index.name(),
            column.name());
      }
    }
  }

  /** Runs an action of ALTER INDEX. */
  void alter(IndexEntry index, AlterTableCommand command) {
    TableEntry table = TableTree.table(session.catalog(), index.tableOid());
    switch (command) {
      case AlterTableCommand.OwnerTo owner -> keepOwner(index, table, owner);
      case AlterTableCommand.RelationOptions options -> setParameters(index, options);
      case AlterTableCommand.ColumnStatistics change ->
          new ColumnStorage(session).set(index, change);
      case AlterTableCommand.SetTablespace place -> move(index.oid(), place);
      default -> accept(table, command);
    }
  }

  /** An index has the owner of its table. */
  private void keepOwner(IndexEntry index, Relation table, AlterTableCommand.OwnerTo owner) {
    int wanted = Roles.find(session, owner.owner()).oid();
    if (wanted != SecuredObject.of(session.catalog(), table).owner()) {
      session.notice(
          Notice.warning(
                  SqlState.WRONG_OBJECT_TYPE,
                  "cannot change owner of index \"" + index.name() + "\"")
              .withHint("Change the ownership of the index's table, instead."));
    }
  }

  private void setParameters(IndexEntry index, AlterTableCommand.RelationOptions command) {
    List<String> parameters =
        command.reset()
            ? StorageParameters.reset(index.parameters(), command.options())
            : StorageParameters.set(
                index.parameters(),
                command.options(),
                StorageParameters.ofIndex(
                    AccessMethodEntry.builtInOf(session.catalog(), index.method())));
    session.put(index.withParameters(parameters));
  }

  /** CLUSTER; its tag. */
  public String cluster(Cluster cluster, boolean isBlock) {
    ReindexCommand.requireKnown("CLUSTER", cluster.options(), Set.of("verbose"));
    if (cluster.table() == null) {
      if (isBlock) {
        throw session.notAlone("CLUSTER");
      }
      clusterAll();
      return "CLUSTER";
    }
    Relation relation = Names.relation(session, cluster.table(), LockMode.ACCESS_EXCLUSIVE);
    if (relation instanceof ViewEntry || relation instanceof SequenceEntry) {
      throw Names.wrongType(relation, "a table or materialized view");
    }
    if (relation instanceof ChunkRelation) {
      new ChunkCommands(session).cluster(cluster.table(), cluster.index());
      return "CLUSTER";
    }
    TableEntry table = Names.withRows(session, cluster.table(), LockMode.ACCESS_EXCLUSIVE);
    session.permissions().requireOwner(table);
    IndexEntry index =
        cluster.index() == null
            ? session.catalog().index(settings(table).clusterIndex())
            : clusterable(table, cluster.index());
    if (index == null) {
      throw undefined(
          "there is no previously clustered index for table \"%s\"".formatted(table.name()));
    }
    if (isBlock && TableTree.isPartitioned(session.catalog(), table)) {
      throw session.notAlone("CLUSTER");
    }
    order(index);
    return "CLUSTER";
  }

  private void clusterAll() {
    var round = new TableRound(session);
    for (StorageSettingsEntry each :
        List.copyOf(session.catalog().all(StorageSettingsEntry.class))) {
      if (!session.catalog().isChunk(each.oid())
          && session.catalog().relation(each.oid()) instanceof TableEntry table
          && clusteredIndex(table.oid()) != null) {
        round.approach(table, LockMode.ACCESS_EXCLUSIVE);
        session.lock(table, LockMode.ACCESS_EXCLUSIVE);
        IndexEntry index = clusteredIndex(table.oid());
        if (index != null) {
          order(index);
        }
      }
    }
  }

  /** The index that a table was clustered on; null unless the table is there and the role's. */
  private @Nullable IndexEntry clusteredIndex(int tableOid) {
    return session.catalog().relation(tableOid) instanceof TableEntry table
            && session.permissions().owns(SecuredObject.of(session.catalog(), table))
        ? session.catalog().index(settings(table).clusterIndex())
        : null;
  }

  /**
   * Orders a locked table by an index, or its partitions by their parts of it. Chunks have their
   * own order.
   */
  private void order(IndexEntry index) {
    TableEntry table = TableTree.table(session.catalog(), index.tableOid());
    if (TableTree.isPartitioned(session.catalog(), table)) {
      session.lockTree(table, LockMode.ACCESS_EXCLUSIVE);
      for (InheritanceEntry part : session.catalog().children(index.oid())) {
        order(Objects.requireNonNull(session.catalog().index(part.oid())));
      }
      return;
    }
    PendingWork.requireNone(session, table, "CLUSTER");
    keep(table, settings(table).withCluster(index.oid()));
    if (table.hypertable() == null
        && index.method().equals(IndexEntry.BTREE)
        && TableRows.exist(session, table)) {
      session.maintain(table, () -> new TableRewrite(session).cluster(table, index));
      new TableCounts(session).record(table.oid());
    }
  }
}
