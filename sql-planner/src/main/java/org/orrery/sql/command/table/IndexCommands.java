package org.orrery.sql.command.table;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.base.list.Each;
import org.orrery.data.type.SqlType;
import org.orrery.sql.cagg.AggregateChanges;
import org.orrery.sql.catalog.AccessMethodEntry;
import org.orrery.sql.catalog.Catalog;
import org.orrery.sql.catalog.CatalogChange;
import org.orrery.sql.catalog.CatalogValue;
import org.orrery.sql.catalog.ChunkRelation;
import org.orrery.sql.catalog.ColumnEntry;
import org.orrery.sql.catalog.ForeignTableEntry;
import org.orrery.sql.catalog.IndexEntry;
import org.orrery.sql.catalog.IndexLookups;
import org.orrery.sql.catalog.OperatorClasses;
import org.orrery.sql.catalog.Relation;
import org.orrery.sql.catalog.RelationKind;
import org.orrery.sql.catalog.RowExclusion;
import org.orrery.sql.catalog.SequenceEntry;
import org.orrery.sql.catalog.TableEntry;
import org.orrery.sql.catalog.TablespaceEntry;
import org.orrery.sql.catalog.UniqueName;
import org.orrery.sql.catalog.ViewEntry;
import org.orrery.sql.command.object.StorageParameters;
import org.orrery.sql.inheritance.TableTree;
import org.orrery.sql.parser.ast.Constraint;
import org.orrery.sql.parser.ast.DdlStatement.CreateIndex;
import org.orrery.sql.parser.ast.Option;
import org.orrery.sql.parser.ast.QualifiedName;
import org.orrery.sql.pgcatalog.text.IndexColumns;
import org.orrery.sql.reference.PendingWork;
import org.orrery.sql.session.Names;
import org.orrery.sql.session.SessionAccess;
import org.orrery.sql.statistics.CommandProgress.Command;
import org.orrery.sql.statistics.CommandProgress.Phase;
import org.orrery.sql.table.NewColumns;
import org.orrery.sql.table.Placement;
import org.orrery.sql.table.RowChecks;
import org.orrery.sql.table.TableCounts;
import org.orrery.sql.table.TableRewrite;
import org.orrery.sql.table.TableRows;
import org.orrery.sql.timeseries.chunk.ChunkEdits;
import org.orrery.sql.timeseries.hypertable.HypertableKeys;
import org.orrery.sql.timeseries.hypertable.TimescaleOptions;
import org.orrery.storage.api.lock.LockMode;

/** CREATE INDEX, and the indexes behind PRIMARY KEY and UNIQUE. */
public final class IndexCommands {

  private final SessionAccess session;

  public IndexCommands(SessionAccess session) {
    this.session = session;
  }

  /**
   * Waits for who creates another index of the table: the lock on the table lets both go on, as in
   * PostgreSQL, but each makes the table's next version.
   */
  private void awaitTurn(TableEntry table) {
    session.reserve(UniqueName.ofNextVersion(table));
  }

  /** An index that is built concurrently raises its lock at the end, if it has to. */
  private LockMode lockFor(CreateIndex create, Relation indexed) {
    if (create.concurrently()) {
      return LockMode.SHARE_UPDATE_EXCLUSIVE;
    }
    var choice = new StoredKeyChoice(session);
    if (choice.mayRewrite(create, indexed)) {
      return LockMode.ACCESS_EXCLUSIVE;
    }
    if (choice.enforcesOtherForms(create, indexed)) {
      // The rows will be copied. To raise the lock only then would invite deadlocks.
      return LockMode.EXCLUSIVE;
    }
    return LockMode.SHARE;
  }

  private TableEntry locked(QualifiedName name, LockMode mode) {
    awaitTurn(Names.withRows(session, name, mode));
    return Names.withRows(session, name, mode);
  }

  /** Locks all partitions below a locked table: others may write to them by their own names. */
  void lockPartitions(TableEntry table, LockMode mode) {
    if (!TableTree.isPartitioned(session.catalog(), table)) {
      return;
    }
    for (TableEntry partition : session.lockAll(in -> TableTree.children(in, table), mode)) {
      awaitTurn(partition);
      lockPartitions(partition, mode);
    }
  }

  private void requireRows(Relation relation) {
    if (relation instanceof SequenceEntry
        || ForeignTableEntry.isOne(session.catalog(), relation)
        || (relation instanceof ViewEntry view
            && !AggregateChanges.isAggregate(session.catalog(), view))) {
      throw RelationKind.of(session.catalog(), relation)
          .refusal("cannot create index on relation \"" + relation.name() + "\"");
    }
  }

  /** An index is a new name in the schema of its table, but for a continuous aggregate's. */
  private void requireRights(Relation relation, TableEntry table) {
    session.permissions().requireOwner(relation);
    if (session.catalog().aggregateKeptIn(table.oid()) == null
        && !(relation instanceof ChunkRelation)) {
      session.permissions().requireCreate(table.schemaOid());
    }
  }

  private void checkSupported(CreateIndex create, TableEntry table) {
    if (create.concurrently() && table.hypertable() != null) {
      throw OrreryException.notSupported("hypertables do not support concurrent index creation");
    }
    if (create.concurrently() && TableTree.isPartitioned(session.catalog(), table)) {
      throw OrreryException.notSupported(
          "cannot create index on partitioned table \"%s\" concurrently", table.name());
    }
    if (create.unique() && session.catalog().aggregateKeptIn(table.oid()) != null) {
      throw OrreryException.notSupported("continuous aggregates do not support UNIQUE indexes");
    }
  }

  public String create(CreateIndex create, boolean isBlock) {
    if (create.concurrently() && isBlock) {
      throw session.notAlone("CREATE INDEX CONCURRENTLY");
    }
    checkOptions(create, isBlock);
    Relation indexed = Names.relation(session, create.table());
    session.permissions().requireOwner(indexed);
    requireRows(indexed);
    Command command =
        create.concurrently() ? Command.CREATE_INDEX_CONCURRENTLY : Command.CREATE_INDEX;
    try (var _ = session.progress().begin(command, indexed.oid())) {
      create(create, indexed);
    }
    return "CREATE INDEX";
  }

  private void create(CreateIndex create, Relation indexed) {
    LockMode mode = lockFor(create, indexed);
    if (create.concurrently()) {
      session.awaitHolders(indexed, mode);
    }
    ChunkRelation chunk =
        indexed instanceof ChunkRelation
            ? new ChunkCommands(session).locked(create.table(), LockMode.SHARE)
            : null;
    TableEntry table = chunk == null ? locked(create.table(), mode) : chunk.described();
    requireRights(Names.relation(session, create.table()), table);
    checkSupported(create, table);
    requireNoWork(table, create.only());
    if (!create.only()) {
      lockPartitions(table, mode);
    }
    String given = create.name();
    if (given != null
        && Names.isIndexThere(session, table.schemaOid(), given, create.ifNotExists())) {
      return;
    }
    var placement = new Placement(session);
    TablespaceEntry tablespace = placement.chosen(table.schemaOid(), create.tablespace());
    var definition = new IndexDefinition(session, create, table);
    List<IndexEntry.Key> keys = definition.keys();
    if (create.unique()) {
      HypertableKeys.check(table, keys);
    }
    String name = given != null ? given : chosenName(table, keys, create);
    var inherited = new InheritedKeys(session);
    Set<Integer> former = inherited.of(table);
    int oid = (int) session.tables().catalog().allocateOids(1);
    var index =
        new IndexEntry(
            oid,
            table.schemaOid(),
            name,
            table.oid(),
            definition.method(),
            keys,
            definition.included(),
            definition.predicate(),
            create.unique(),
            create.nullsNotDistinct(),
            false,
            0,
            null,
            parameters(create, definition.method()));
    if (create.concurrently() && chunk == null) {
      buildOrLeaveInvalid(table, index, mode);
    } else {
      build(table, index, mode == LockMode.ACCESS_EXCLUSIVE);
    }
    placement.move(oid, tablespace);
    if (create.only()) {
      new ChunkEdits(session).leaveOut(table, index);
    } else {
      inherited.passOn(table, former);
    }
  }

  /** An index on a partitioned table alone changes nothing that a query reads. */
  private void requireNoWork(TableEntry table, boolean isOnly) {
    if (isOnly && TableTree.isPartitioned(session.catalog(), table)) {
      PendingWork.requireOnlyReads(session, table, "CREATE INDEX");
    } else {
      PendingWork.requireNone(session, table, "CREATE INDEX");
    }
  }

  private List<String> parameters(CreateIndex create, String method) {
    return StorageParameters.set(
        List.of(),
        create.options(),
        StorageParameters.ofIndex(AccessMethodEntry.builtInOf(session.catalog(), method)));
  }

  /**
   * Checks the extension's option to build an index chunk by chunk; indexes are built without
   * keeping others from reading in any case.
   */
  private void checkOptions(CreateIndex create, boolean isBlock) {
    for (Option option : create.options()) {
      if (!TimescaleOptions.isOurs(option)) {
        continue;
      }
      if (!option.name().equalsIgnoreCase("transaction_per_chunk")) {
        throw OrreryException.of(
            SqlState.INVALID_PARAMETER_VALUE,
            "unrecognized parameter \"timescaledb.%s\"",
            option.name());
      }
      if (TimescaleOptions.flag(option) && create.unique()) {
        throw OrreryException.notSupported(
            "cannot use timescaledb.transaction_per_chunk with UNIQUE or PRIMARY KEY");
      }
      if (TimescaleOptions.flag(option) && isBlock) {
        throw session.notAlone("CREATE INDEX ... WITH (timescaledb.transaction_per_chunk)");
      }
    }
  }

  /** Builds an index concurrently: if a row does not fit, the index stays behind as invalid. */
  @SuppressWarnings("ReferenceEquality") // Versions of the catalog are told apart by identity.
  private void buildOrLeaveInvalid(TableEntry table, IndexEntry index, LockMode mode) {
    CatalogValue before = session.catalog();
    try {
      build(table, index, Locking.CONCURRENT);
    } catch (OrreryException e) {
      boolean isOfRows =
          e.state() == SqlState.UNIQUE_VIOLATION || e.state().code().startsWith("22");
      if (isOfRows && session.mayCommit()) {
        session.runner().nextTransaction(false);
        session.lock(table, mode);
        // Else something that the definition names may be gone.
        if (session.catalog() == before) {
          session.put(index.asInvalid(true));
          session.nextTransaction();
        }
      }
      throw e;
    }
  }

  /** Builds an invalid index, unless it has gone while its table was locked. */
  void repair(TableEntry table, int indexOid, boolean isConcurrent) {
    session.lock(table, isConcurrent ? LockMode.SHARE_UPDATE_EXCLUSIVE : LockMode.ACCESS_EXCLUSIVE);
    IndexEntry index = session.catalog().index(indexOid);
    if (index != null && index.isInvalid()) {
      TableEntry locked = TableTree.table(session.catalog(), table.oid());
      if (index.isUnique()) {
        HypertableKeys.check(locked, index.keys());
      }
      build(locked, index.asInvalid(false), isConcurrent ? Locking.CONCURRENT : Locking.NO_READERS);
    }
  }

  /**
   * Makes an index of a table with rows, in the name of the table's owner.
   *
   * @param mayRewrite whether readers are locked out, so that the table may be rewritten for
   *     look-ups
   */
  void build(TableEntry table, IndexEntry written, boolean mayRewrite) {
    build(table, written, mayRewrite ? Locking.NO_READERS : Locking.NO_WRITERS);
  }

  /** Who is kept from a table while an index is built. */
  private enum Locking {
    CONCURRENT,
    NO_WRITERS,
    NO_READERS
  }

  private void build(TableEntry table, IndexEntry written, Locking locking) {
    try (var _ = session.progress().begin(Command.CREATE_INDEX, table.oid())) {
      session.maintain(table, () -> buildAsOwner(table, written, locking));
    }
    if (session.catalog().chunkOf(table.oid()) == null) {
      new TableCounts(session).record(table.oid());
    }
  }

  private void buildAsOwner(TableEntry table, IndexEntry written, Locking locking) {
    ChunkRelation chunk = session.catalog().chunkOf(table.oid());
    if (chunk != null) {
      new ChunkEdits(session).add(chunk, written);
      return;
    }
    InheritedKeys.check(session.catalog(), table, written);
    IndexEntry index =
        new StoredKeyChoice(session).stored(table, written, mayRewrite(written, locking));
    String trial = index.trialSql();
    if (trial != null) {
      boolean _ = new RowChecks(session).breaks(table, trial);
    }
    if (index.hasStoredValues()) {
      rewrite(table, index, locking);
    } else if (index.isUnique() && locking == Locking.CONCURRENT) {
      buildKeyConcurrently(table, index);
    } else {
      TableEntry changed = buildFiles(table, index);
      if (index.isUnique() && TableRows.exist(session, changed)) {
        new RowChecks(session).unique(table, index);
      }
    }
  }

  /** Whether a table may be rewritten so that an index can look its rows up. */
  private static boolean mayRewrite(IndexEntry index, Locking locking) {
    return switch (locking) {
      case NO_READERS -> true;
      case NO_WRITERS -> false;
      case CONCURRENT -> index.columns().contains(0);
    };
  }

  private void rewrite(TableEntry table, IndexEntry index, Locking locking) {
    if (index.isUnique()) {
      new RowChecks(session).unique(table, index);
    }
    var change = new CatalogChange(session.catalog()).put(index);
    if (locking == Locking.CONCURRENT) {
      TableRewrite.keepingKeys(session).copyConcurrently(table, change);
    } else {
      TableRewrite.keepingKeys(session).copy(table, change);
    }
  }

  private void buildKeyConcurrently(TableEntry table, IndexEntry index) {
    TableEntry changed = buildFiles(table, index.withoutUniqueness());
    new ConcurrentKeyCheck(session, changed, index).run();
    session.apply(new CatalogChange(session.catalog()).put(index).put(changed.nextVersion()));
  }

  /**
   * Storage reads the rows that others write meanwhile without the index, and indexes them later.
   */
  private TableEntry buildFiles(TableEntry table, IndexEntry index) {
    TableEntry changed = table.nextVersion();
    session.apply(new CatalogChange(session.catalog()).put(index).put(changed));
    session.progress().enter(Phase.WORKING, TableRows.estimate(session, table));
    session
        .transaction()
        .onRollback(
            () ->
                IndexLookups.of(table, index)
                    .forEach(each -> session.tables().dropIndex(table.storageId(), each)));
    session
        .tables()
        .buildIndexes(
            session.catalog().storageSchema(changed),
            session.locks()::checkCancelled,
            session.progress()::advance);
    session.progress().enter(Phase.CHECKING);
    return changed;
  }

  private boolean isTaken(TableEntry table, String name) {
    return Names.isTaken(session.catalog(), table.schemaOid(), name);
  }

  private String chosenName(TableEntry table, List<IndexEntry.Key> keys, CreateIndex create) {
    List<String> included =
        create.include().stream()
            .map(each -> Objects.requireNonNullElse(each.column(), "expr"))
            .toList();
    return Names.choose(
        table.name(), about(table, keys, included), "idx", taken -> isTaken(table, taken));
  }

  private static String about(TableEntry table, List<IndexEntry.Key> keys, List<String> included) {
    var names = new ArrayList<String>();
    for (IndexEntry.Key key : keys) {
      String sql = key.expressionSql();
      String base = sql == null ? table.column(key.column()).name() : IndexColumns.nameOf(sql);
      addName(names, base);
    }
    included.forEach(each -> addName(names, each));
    return Names.joined(names);
  }

  private static void addName(List<String> names, String base) {
    String name = base;
    for (int i = 1; names.contains(name); i++) {
      name = base + i;
    }
    names.add(name);
  }

  /** The index of a PRIMARY KEY, UNIQUE or EXCLUDE constraint. */
  IndexEntry ofKey(
      TableEntry table,
      TableDefinition.Key key,
      TableCommands.OidRange oids,
      Set<String> takenNames) {
    Constraint.Kind.Exclusion excluding = key.excluding();
    if (excluding != null) {
      return ofExclude(table, key, excluding, oids, takenNames);
    }
    var keys = new ArrayList<IndexEntry.Key>();
    for (String name : key.columns()) {
      ColumnEntry column = keyColumn(table, key, name);
      if (Each.any(keys, k -> k.column() == column.number())) {
        throw OrreryException.of(
                SqlState.DUPLICATE_COLUMN,
                "column \"%s\" appears twice in %s constraint",
                name,
                key.isPrimary() ? "primary key" : "unique")
            .at(key.position());
      }
      keys.add(IndexDefinition.ofConstraint(session.catalog(), column));
    }
    List<Integer> included =
        Each.mapped(key.included(), each -> keyColumn(table, key, each).number());
    HypertableKeys.check(table, keys);
    String name = key.name();
    if (name == null) {
      String about = key.isPrimary() ? null : about(table, keys, key.included());
      name =
          Names.choose(
              table.name(),
              about,
              key.isPrimary() ? "pkey" : "key",
              candidate -> takenNames.contains(candidate) || isTaken(table, candidate));
    } else if (isTaken(table, name) || takenNames.contains(name)) {
      throw Names.duplicate(name);
    }
    return new StoredKeyChoice(session)
        .stored(
            table,
            key.timed(
                new IndexEntry(
                        oids.next(),
                        table.schemaOid(),
                        name,
                        table.oid(),
                        keys,
                        true,
                        key.isPrimary(),
                        oids.next())
                    .withIncluded(included)
                    .withParameters(
                        StorageParameters.set(
                            List.of(),
                            key.parameters(),
                            StorageParameters.ofIndex(IndexEntry.BTREE)))
                    .withNullsNotDistinct(key.nullsNotDistinct())),
            true);
  }

  private static ColumnEntry keyColumn(TableEntry table, TableDefinition.Key key, String name) {
    ColumnEntry column = table.column(name);
    if (column == null) {
      throw NewColumns.SYSTEM_COLUMNS.contains(name)
          ? OrreryException.notSupported("index creation on system columns is not supported")
          : OrreryException.of(
                  SqlState.UNDEFINED_COLUMN, "column \"%s\" named in key does not exist", name)
              .at(key.position());
    }
    return column;
  }

  private IndexEntry ofExclude(
      TableEntry table,
      TableDefinition.Key key,
      Constraint.Kind.Exclusion excluding,
      TableCommands.OidRange oids,
      Set<String> takenNames) {
    if (Set.of("gin", "brin", "bloom").contains(excluding.method())) {
      throw OrreryException.notSupported(
          "access method \"%s\" does not support exclusion constraints", excluding.method());
    }
    List<String> operators =
        excluding.elements().stream().map(each -> each.operator().symbol()).toList();
    var create =
        new CreateIndex(
            null,
            false,
            false,
            false,
            new QualifiedName(List.of(table.name()), key.position()),
            false,
            excluding.method(),
            excluding.elements().stream().map(Constraint.ExclusionElement::element).toList(),
            List.of(),
            false,
            List.of(),
            excluding.key().tablespace(),
            excluding.where(),
            key.position());
    var definition = new IndexDefinition(session, create, table);
    List<IndexEntry.Key> keys = definition.keys();
    for (int i = 0; i < keys.size(); i++) {
      definition.requireExcluding(keys.get(i), operators.get(i));
    }
    HypertableKeys.check(table, keys);
    String given = key.name();
    if (given != null && (isTaken(table, given) || takenNames.contains(given))) {
      throw Names.duplicate(given);
    }
    String name =
        given != null
            ? given
            : Names.choose(
                table.name(),
                about(table, keys, key.included()),
                "excl",
                candidate -> takenNames.contains(candidate) || isTaken(table, candidate));
    return new IndexEntry(
        oids.next(),
        table.schemaOid(),
        name,
        table.oid(),
        definition.method(),
        keys,
        key.included().stream().map(each -> keyColumn(table, key, each).number()).toList(),
        definition.predicate(),
        false,
        false,
        false,
        oids.next(),
        new RowExclusion(operators, key.isDeferrable(), key.isDeferred()),
        StorageParameters.set(
            List.of(),
            key.parameters(),
            StorageParameters.ofIndex(
                AccessMethodEntry.builtInOf(session.catalog(), definition.method()))));
  }

  /**
   * Makes an existing index the index of a constraint.
   *
   * @param name of the constraint and from now on of the index
   */
  static IndexEntry adopted(
      Catalog catalog,
      TableEntry table,
      IndexEntry index,
      String name,
      boolean isPrimary,
      int constraintOid) {
    if (index.constraintOid() != 0) {
      throw OrreryException.of(
          SqlState.OBJECT_NOT_IN_PREREQUISITE_STATE,
          "index \"%s\" is already associated with a constraint",
          index.name());
    }
    if (index.tableOid() != table.oid()) {
      throw OrreryException.of(
          SqlState.OBJECT_NOT_IN_PREREQUISITE_STATE,
          "index \"%s\" does not belong to table \"%s\"",
          index.name(),
          table.name());
    }
    if (index.isInvalid()) {
      throw OrreryException.of(
          SqlState.OBJECT_NOT_IN_PREREQUISITE_STATE, "index \"%s\" is not valid", index.name());
    }
    String flaw = null;
    if (!index.isUnique()) {
      flaw = "\"" + index.name() + "\" is not a unique index";
    } else if (index.columns().contains(0)) {
      flaw = "index \"" + index.name() + "\" contains expressions";
    } else if (!index.isPlain()) {
      flaw = "\"" + index.name() + "\" is a partial index";
    }
    for (int i = 0; flaw == null && i < index.keys().size(); i++) {
      IndexEntry.Key key = index.keys().get(i);
      SqlType type = table.column(key.column()).type();
      var usual = OperatorClasses.madeForKeys(catalog, type);
      boolean hasOwnClass =
          (key.classOid() != 0
                  && key.operatorClass() == null
                  && (usual == null || usual.oid() != key.classOid()))
              || IndexDefinition.CLASSES.find(index.method(), key.operatorClass(), type)
                  != IndexDefinition.CLASSES.find(index.method(), null, type);
      if (key.isDescending() || key.nullsFirst() || hasOwnClass) {
        flaw =
            "index \""
                + index.name()
                + "\" column number "
                + (i + 1)
                + " does not have default sorting behavior";
      }
    }
    if (flaw != null) {
      throw OrreryException.of(SqlState.WRONG_OBJECT_TYPE, "%s", flaw)
          .withDetail("Cannot create a primary key or unique constraint using such an index.");
    }
    return index.withConstraint(name, isPrimary, constraintOid);
  }
}
