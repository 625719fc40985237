package org.orrery.sql.command.table;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.sql.catalog.CatalogChange;
import org.orrery.sql.catalog.CatalogEntry;
import org.orrery.sql.catalog.ColumnEntry;
import org.orrery.sql.catalog.IndexEntry;
import org.orrery.sql.catalog.RelationStorageEntry;
import org.orrery.sql.catalog.SchemaEntry;
import org.orrery.sql.catalog.SequenceEntry;
import org.orrery.sql.catalog.TableEntry;
import org.orrery.sql.catalog.TablespaceEntry;
import org.orrery.sql.catalog.TemporaryObjects;
import org.orrery.sql.catalog.TypeEntry;
import org.orrery.sql.catalog.TypedTableEntry;
import org.orrery.sql.inheritance.TableTree;
import org.orrery.sql.parser.ast.DdlStatement;
import org.orrery.sql.parser.ast.DdlStatement.CreateTable;
import org.orrery.sql.parser.ast.Persistence;
import org.orrery.sql.parser.ast.QualifiedName;
import org.orrery.sql.reference.ReferentialIntegrity;
import org.orrery.sql.session.Names;
import org.orrery.sql.session.SessionAccess;
import org.orrery.sql.session.StatementPlanner.WrittenExpressions;
import org.orrery.sql.session.TemporaryTables;
import org.orrery.sql.table.Placement;
import org.orrery.sql.timeseries.hypertable.TimescaleOptions;

/** CREATE TABLE. */
public final class TableCommands {

  private final SessionAccess session;

  public TableCommands(SessionAccess session) {
    this.session = session;
  }

  /** Runs the statement and returns its tag. */
  public String create(CreateTable create) {
    checkSupported(create);
    SchemaEntry schema = schema(create);
    String name = create.name().name();
    if (Names.isThere(session, schema.oid(), name, create.ifNotExists())) {
      return "CREATE TABLE";
    }
    HypertableOptions hypertable = HypertableOptions.of(create.options());
    var definition = new TableDefinition(session, schema.oid(), name);
    var inherited = new InheritedColumns(session);
    TypeEntry type = create.ofType() == null ? null : TypedTables.type(session, create.ofType());
    if (type != null) {
      definition.setTyped();
      TypedTables.columns(session.catalog(), type).forEach(inherited::inherit);
    }
    create.elements().forEach(definition::add);
    var inheritance = new InheritanceCommands(session);
    List<TableEntry> parents = inheritance.parents(create, schema);
    for (TableEntry parent : parents) {
      inherited.inherit(parent, name);
      RelationStorageEntry storage = RelationStorageEntry.of(session.catalog(), parent.oid());
      for (ColumnEntry column : parent.columns()) {
        RelationStorageEntry.Column said = storage.column(column.number());
        definition.store(column.name(), said.storage(), said.compression());
      }
    }
    List<ColumnEntry> columns =
        inherited.merged(definition, type == null && create.partitionOf() == null);
    int oid = build(definition, schema, name, columns, inherited.checks());
    if (type != null) {
      session.put(new TypedTableEntry(oid, type.oid()));
    }
    var storage = new StorageCommands(session);
    storage.setLogged(
        TableTree.table(session.catalog(), oid), create.persistence() != Persistence.UNLOGGED);
    for (TableDefinition.Sequence sequence : definition.sequences()) {
      if (sequence.isLogged() != null) {
        storage.setLogged(
            Objects.requireNonNull(session.catalog().relation(sequence.entry().oid())),
            sequence.isLogged());
      }
    }
    if (create.partitionBy() == null) {
      storage.setMethod(oid, create.accessMethod());
    }
    var placement = new Placement(session);
    placement.created(oid, schema.oid(), create.tablespace());
    if (create.partitionOf() != null && create.tablespace() == null) {
      placement.follow(oid, parents.getFirst().oid());
    }
    inheritance.created(oid, create, parents, inherited.declared());
    storage.setParameters(oid, TimescaleOptions.others(create.options()));
    session.temporaryTables().created(oid, create.onCommit());
    complete(definition, new Alteration(session, oid));
    if (hypertable != null) {
      hypertable.apply(session, oid);
    }
    return "CREATE TABLE";
  }

  /** The schema to create in; as PostgreSQL's, the errors have a position for tables alone. */
  private SchemaEntry schema(CreateTable create) {
    try {
      return TemporaryTables.creationSchema(session, create.name(), create.persistence());
    } catch (OrreryException e) {
      throw e.at(create.name().position());
    }
  }

  /** Gives the new table its other constraints, and what LIKE copies. */
  private void complete(TableDefinition definition, Alteration alteration) {
    definition.store(alteration.table());
    definition.checks().forEach(check -> new CheckConstraints(alteration).add(check, true));
    for (TableDefinition.Key key : definition.keys()) {
      KeyConstraints.requireInsertable(session.catalog(), alteration.table(), key);
    }
    definition.likes().forEach(like -> like.complete(alteration));
    definition
        .references()
        .forEach(each -> new ForeignKeyCommands(session).add(alteration, each, true));
  }

  /** Makes the table with its columns, sequences, keys and inherited constraints. */
  private int build(
      TableDefinition definition,
      SchemaEntry schema,
      String name,
      List<ColumnEntry> merged,
      Collection<TableEntry.CheckEntry> inherited) {
    int oidCount = 2 + inherited.size() + 2 * definition.keys().size();
    var oids = new OidRange(session.tables().catalog().allocateOids(oidCount));
    var checks = new ArrayList<TableEntry.CheckEntry>();
    int oid = oids.next();
    long storage = Integer.toUnsignedLong(oids.next());
    for (TableEntry.CheckEntry check : inherited) {
      checks.add(new TableEntry.CheckEntry(oids.next(), check.name(), check.conditionSql(), true));
    }
    Set<String> primary = new HashSet<>();
    definition.keys().stream()
        .filter(TableDefinition.Key::isPrimary)
        .forEach(key -> primary.addAll(key.columns()));
    var columns = new ArrayList<ColumnEntry>();
    for (ColumnEntry column : merged) {
      columns.add(primary.contains(column.name()) ? column.withNotNull(true) : column);
    }
    var written =
        new TableEntry(
            oid,
            schema.oid(),
            name,
            session.currentRole().oid(),
            storage,
            1,
            columns,
            columns.size(),
            checks,
            null,
            true);
    var sequences = new ArrayList<SequenceEntry>();
    for (TableDefinition.Sequence sequence : definition.sequences()) {
      ColumnEntry column = Objects.requireNonNull(written.column(sequence.column()));
      sequences.add(sequence.entry().ownedBy(oid, column.number()));
    }
    boolean isStored = checkWritten(written, sequences, definition.written());
    TableEntry table = session.planner().typed(written, definition.written(), session.planning());
    List<CatalogEntry> entries = new ArrayList<>(List.of(table));
    var taken = new HashSet<String>(Set.of(name));
    for (TableDefinition.Key key : definition.keys()) {
      if (key.usingIndex() != null) {
        throw OrreryException.notSupported("cannot use an existing index in CREATE TABLE")
            .at(key.position());
      }
      IndexEntry index = new IndexCommands(session).ofKey(table, key, oids, taken);
      taken.add(index.name());
      entries.add(
          index.isOfExclude() ? new StoredKeyChoice(session).keyedAnew(table, index) : index);
    }
    var change = new CatalogChange(session.catalog()).dependOn(schema);
    entries.forEach(change::put);
    session.apply(isStored ? change : withStorage(change, table, sequences));
    for (int i = 0; i < definition.keys().size(); i++) {
      new Placement(session)
          .created(entries.get(i + 1).oid(), schema.oid(), definition.keys().get(i).tablespace());
    }
    validateExclusions(entries);
    return oid;
  }

  /**
   * Checks a new table's defaults and constraints. They may name the table or its sequences as a
   * {@code regclass}, for which these must be there first.
   *
   * @return whether the table has been made for that, without them
   */
  private boolean checkWritten(
      TableEntry table, List<SequenceEntry> sequences, WrittenExpressions written) {
    try {
      session.planner().checkWritten(table, written, session.planning());
      return false;
    } catch (OrreryException e) {
      if (e.state() != SqlState.UNDEFINED_TABLE) {
        throw e;
      }
    }
    List<ColumnEntry> columns =
        table.columns().stream().map(each -> each.asGenerated(null)).toList();
    CatalogChange bare =
        new CatalogChange(session.catalog()).put(table.with(columns, columns.size(), List.of()));
    session.apply(withStorage(bare, table, sequences));
    session.planner().checkWritten(table, written, session.planning());
    return true;
  }

  /** Adds a new table's storage and sequences to a change. */
  private static CatalogChange withStorage(
      CatalogChange change, TableEntry table, List<SequenceEntry> sequences) {
    change.createStorage(table.storageId());
    sequences.forEach(sequence -> change.put(sequence).createStorage(sequence.storageId()));
    return change;
  }

  /** Looks whether values can be compared as EXCLUDE says, and whether rows are in the way. */
  private void validateExclusions(List<? extends CatalogEntry> entries) {
    for (CatalogEntry entry : entries) {
      if (entry instanceof IndexEntry index && index.isOfExclude()) {
        ReferentialIntegrity.of(session).validate(index);
      }
    }
  }

  private void checkSupported(CreateTable create) {
    requireTemporary(create.onCommit(), create.persistence(), create.name());
    TablespaceEntry tablespace =
        create.tablespace() == null ? null : new Placement(session).usable(create.tablespace());
    if (create.accessMethod() != null && create.partitionBy() != null) {
      throw OrreryException.notSupported(
          "specifying a table access method is not supported on a partitioned table");
    }
    if (tablespace != null
        && tablespace.oid() == session.catalog().database().tablespaceOid()
        && create.partitionBy() != null) {
      throw OrreryException.notSupported(
          "cannot specify default tablespace for partitioned relations");
    }

    if (create.partitionBy() != null && !create.inherits().isEmpty()) {
      throw OrreryException.of(
          SqlState.INVALID_OBJECT_DEFINITION,
          "cannot create partitioned table as inheritance child");
    }
  }

  /** OIDs allocated together. */
  static final class OidRange {
    private long next;

    OidRange(long first) {
      this.next = first;
    }

    int next() {
      return (int) next++;
    }
  }

  /** Refuses ON COMMIT for a table that is not temporary. */
  static void requireTemporary(
      DdlStatement.OnCommit onCommit, Persistence persistence, QualifiedName name) {
    boolean isTemporary =
        persistence == Persistence.TEMPORARY || TemporaryObjects.ALIAS.equals(name.schema());
    if (onCommit != DdlStatement.OnCommit.NOT_SET && !isTemporary) {
      throw OrreryException.of(
          SqlState.INVALID_TABLE_DEFINITION, "ON COMMIT can only be used on temporary tables");
    }
  }
}
