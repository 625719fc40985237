package org.orrery.sql.command.table;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.data.form.Typmods;
import org.orrery.data.type.SqlType;
import org.orrery.data.type.TypeNames;
import org.orrery.sql.catalog.CatalogChange;
import org.orrery.sql.catalog.CatalogValue;
import org.orrery.sql.catalog.ColumnCollations;
import org.orrery.sql.catalog.ColumnEntry;
import org.orrery.sql.catalog.ForeignKeyEntry;
import org.orrery.sql.catalog.ForeignKeyEntry.Action;
import org.orrery.sql.catalog.ForeignTableEntry;
import org.orrery.sql.catalog.IndexEntry;
import org.orrery.sql.catalog.InheritanceEntry;
import org.orrery.sql.catalog.Relation;
import org.orrery.sql.catalog.RelationStorageEntry;
import org.orrery.sql.catalog.SystemRelation;
import org.orrery.sql.catalog.TableEntry;
import org.orrery.sql.catalog.TriggerEntry;
import org.orrery.sql.dump.DumpedCatalog;
import org.orrery.sql.inheritance.ReferencedParts;
import org.orrery.sql.inheritance.TableTree;
import org.orrery.sql.parser.ast.AlterTableCommand;
import org.orrery.sql.parser.ast.Constraint.Kind;
import org.orrery.sql.parser.ast.Constraint.MatchType;
import org.orrery.sql.parser.ast.Constraint.ReferentialAction;
import org.orrery.sql.parser.ast.QualifiedName;
import org.orrery.sql.pgcatalog.relation.Inherited;
import org.orrery.sql.reference.ReferentialIntegrity;
import org.orrery.sql.session.Names;
import org.orrery.sql.session.SessionAccess;
import org.orrery.sql.table.NewColumns;
import org.orrery.sql.table.RowChecks;
import org.orrery.sql.table.TableRows;
import org.orrery.sql.timeseries.hypertable.HypertableKeys;
import org.orrery.storage.api.lock.LockMode;

/** Makes, changes and drops FOREIGN KEY constraints. */
public final class ForeignKeyCommands {

  /** Columns of a foreign key, as in PostgreSQL. */
  private static final int COLUMNS_MAX = 32;

  private final SessionAccess session;

  public ForeignKeyCommands(SessionAccess session) {
    this.session = session;
  }

  /**
   * Adds a foreign key to a table and its partitions; their rows are checked last.
   *
   * @param isNew whether the table cannot have rows
   */
  void add(Alteration alteration, TableDefinition.Reference reference, boolean isNew) {
    TableEntry referenced = referenced(reference.kind().referencedTable(), alteration.table());
    TableEntry table = alteration.table();
    boolean isValid = isNew || !reference.constraint().notValid();
    if (TableTree.isPartitioned(session.catalog(), table) && (alteration.isOnly() || !isValid)) {
      OrreryException refused =
          OrreryException.of(
              SqlState.WRONG_OBJECT_TYPE,
              "cannot %s foreign key on partitioned table \"%s\" referencing relation \"%s\"",
              alteration.isOnly() ? "use ONLY for" : "add NOT VALID",
              table.name(),
              referenced.name());
      throw alteration.isOnly()
          ? refused
          : refused.withDetail("This feature is not yet supported on partitioned tables.");
    }
    requireLasting(table, referenced);
    lockPartitions(table);
    lockPartitions(referenced);
    var inherited = new InheritedKeys(session);
    Set<Integer> former = inherited.of(table);
    ForeignKeyEntry entry = entry(table, referenced, reference, isValid);
    var change = new CatalogChange(session.catalog()).put(entry);
    touch(change, entry);
    session.apply(change);
    inherited.passOnReferenced(referenced);
    inherited.passOn(alteration.table(), former);
    if (isValid && !isNew && !TableTree.isPartitioned(session.catalog(), table)) {
      alteration.add(Alteration.Pass.ROWS, () -> checkRows(entry));
    }
  }

  /**
   * Partitions on both sides get parts of a foreign key, so no other transaction may be changing
   * them.
   */
  private void lockPartitions(TableEntry table) {
    if (TableTree.isPartitioned(session.catalog(), table)) {
      session.lockTree(table, LockMode.SHARE_ROW_EXCLUSIVE);
    }
  }

  /** While a dump is loaded, the rows of a referenced hypertable are in tables that inherit it. */
  private void checkRows(ForeignKeyEntry key) {
    TableEntry table = TableTree.table(session.catalog(), key.tableOid());
    if (!TableRows.exist(session, table)) {
      return;
    }
    boolean areInChunks =
        DumpedCatalog.isLoading(session.catalog())
            && session.catalog().relation(key.referencedOid()) instanceof TableEntry referenced
            && TableTree.isRoot(session.catalog(), referenced)
            && new RowChecks(session).findsKeysWithChildren(table, key, referenced);
    if (!areInChunks) {
      ReferentialIntegrity.of(session).validate(key);
    }
  }

  /** The referenced rows must last as long as the rows that reference them. */
  private void requireLasting(TableEntry table, TableEntry referenced) {
    char own = RelationStorageEntry.persistence(session.catalog(), table.schemaOid(), table.oid());
    char other =
        RelationStorageEntry.persistence(
            session.catalog(), referenced.schemaOid(), referenced.oid());
    if (own != other && (own != 'u' || other != 'p')) {
      String sort = own == 'p' ? "permanent" : own == 'u' ? "unlogged" : "temporary";
      throw Alteration.invalid(
          "constraints on %s tables may reference only %s tables"
              .formatted(sort, own == 'u' ? "permanent or unlogged" : sort));
    }
  }

  /** No action can set a generated column. */
  private static void requireSettable(List<ColumnEntry> columns, Kind.ForeignKey kind) {
    Set<ReferentialAction> setting =
        Set.of(ReferentialAction.SET_NULL, ReferentialAction.SET_DEFAULT);
    boolean isOnUpdate =
        setting.contains(kind.onUpdate()) || kind.onUpdate() == ReferentialAction.CASCADE;
    if (columns.stream().anyMatch(ColumnEntry::isGenerated)
        && (isOnUpdate || setting.contains(kind.onDelete()))) {
      throw OrreryException.of(
          SqlState.SYNTAX_ERROR,
          "invalid ON %s action for foreign key constraint containing generated column",
          isOnUpdate ? "UPDATE" : "DELETE");
    }
  }

  private ForeignKeyEntry entry(
      TableEntry table,
      TableEntry referenced,
      TableDefinition.Reference reference,
      boolean isValid) {
    Kind.ForeignKey kind = reference.kind();
    String name = name(table, reference);
    List<ColumnEntry> columns = columns(table, reference.columns());
    List<Integer> set = numbers(columns(table, kind.onDeleteColumns()));
    for (int i = 0; i < set.size(); i++) {
      if (!numbers(columns).contains(set.get(i))) {
        throw OrreryException.of(
            SqlState.INVALID_COLUMN_REFERENCE,
            "column \"%s\" referenced in ON DELETE SET action must be part of foreign key",
            kind.onDeleteColumns().get(i));
      }
    }
    IndexEntry index;
    List<ColumnEntry> keys;
    if (kind.referencedColumns().isEmpty()) {
      index = primaryKey(referenced);
      keys = index.keys().stream().map(key -> column(referenced, key.column())).toList();
    } else {
      keys = columns(referenced, kind.referencedColumns());
      index = uniqueIndex(referenced, numbers(keys));
    }
    if (keys.size() != columns.size()) {
      throw OrreryException.of(
          SqlState.INVALID_FOREIGN_KEY,
          "number of referencing and referenced columns for foreign key disagree");
    }
    session.permissions().requireReferences(referenced, numbers(keys));
    checkTypes(name, columns, keys);
    requireSettable(columns, kind);
    return new ForeignKeyEntry(
        (int) session.tables().catalog().allocateOids(1),
        name,
        table.oid(),
        numbers(columns),
        referenced.oid(),
        numbers(keys),
        index.oid(),
        kind.match() == MatchType.FULL,
        action(kind.onUpdate()),
        action(kind.onDelete()),
        set,
        Boolean.TRUE.equals(reference.constraint().deferrable()),
        reference.constraint().initiallyDeferred(),
        isValid,
        0);
  }

  /** Adds a partition's part of a foreign key. */
  void put(ForeignKeyEntry entry, InheritanceEntry partOf) {
    var change = new CatalogChange(session.catalog()).put(entry).put(partOf);
    touch(change, entry);
    session.apply(change);
  }

  /**
   * Makes a partition's part of a foreign key a key of its own. Writers of the referenced table act
   * on the partition only through its parent, so they must end first, or be planned anew.
   */
  void free(ForeignKeyEntry entry) {
    lockReferenced(entry);
    var change = new CatalogChange(session.catalog());
    change.remove(Objects.requireNonNull(session.catalog().inheritance(entry.oid())));
    touch(change, entry);
    session.apply(change);
  }

  /** Waits for the writers of a foreign key's referenced table, and keeps others out. */
  void lockReferenced(ForeignKeyEntry entry) {
    TableEntry referenced = TableTree.table(session.catalog(), entry.referencedOid());
    session.lock(referenced, LockMode.SHARE_ROW_EXCLUSIVE);
    lockPartitions(referenced);
  }

  /** Statements over the tables of a foreign key have to be planned anew. */
  private void touch(CatalogChange change, ForeignKeyEntry entry) {
    for (int oid : new TreeSet<>(List.of(entry.tableOid(), entry.referencedOid()))) {
      if (session.catalog().relation(oid) instanceof TableEntry table && !change.removes(table)) {
        change.put(table.nextVersion());
      }
    }
  }

  private TableEntry referenced(QualifiedName name, TableEntry table) {
    Relation relation = Names.relation(session, name, LockMode.SHARE_ROW_EXCLUSIVE);
    if (!(relation instanceof TableEntry referenced)
        || ForeignTableEntry.isOne(session.catalog(), relation)
        || session.catalog().materializedView(relation.oid()) != null) {
      if (relation instanceof SystemRelation) {
        return Names.table(session, name);
      }
      throw OrreryException.of(
          SqlState.WRONG_OBJECT_TYPE, "referenced relation \"%s\" is not a table", relation.name());
    }
    if (referenced.hypertable() != null && table.hypertable() != null) {
      throw HypertableKeys.betweenHypertables();
    }
    return referenced;
  }

  private String name(TableEntry table, TableDefinition.Reference reference) {
    String given = reference.constraint().name();
    if (given == null) {
      return Names.choose(
          table.name(),
          Names.joined(reference.columns()),
          "fkey",
          candidate -> session.catalog().hasConstraint(table.schemaOid(), candidate));
    }
    if (namesOf(session.catalog(), table).contains(given)) {
      throw CheckConstraints.duplicate(table, given);
    }
    return given;
  }

  /** Names of the constraints of a table. */
  static Set<String> namesOf(CatalogValue catalog, TableEntry table) {
    return constraintsOf(catalog, table).keySet();
  }

  /** OIDs of the constraints of a table, by name. */
  public static Map<String, Integer> constraintsOf(CatalogValue catalog, TableEntry table) {
    var oids = new HashMap<String, Integer>();
    table.checks().forEach(check -> oids.put(check.name(), check.oid()));
    catalog.foreignKeys(table.oid()).forEach(key -> oids.put(key.name(), key.oid()));
    for (TriggerEntry trigger : catalog.triggers(table.oid())) {
      String name = trigger.constraintName();
      if (name != null) {
        oids.putIfAbsent(name, trigger.oid());
      }
    }
    for (IndexEntry index : catalog.indexes(table.oid())) {
      if (index.constraintOid() != 0) {
        oids.put(index.name(), index.constraintOid());
      }
    }
    return oids;
  }

  private List<ColumnEntry> columns(TableEntry table, List<String> names) {
    var columns = new ArrayList<ColumnEntry>();
    for (String name : names) {
      ColumnEntry column = table.column(name);
      if (column == null && NewColumns.SYSTEM_COLUMNS.contains(name)) {
        throw OrreryException.notSupported("system columns cannot be used in foreign keys");
      } else if (column == null) {
        throw OrreryException.of(
            SqlState.UNDEFINED_COLUMN,
            "column \"%s\" referenced in foreign key constraint does not exist",
            name);
      }
      columns.add(column);
      if (columns.size() > COLUMNS_MAX) {
        throw OrreryException.of(
            SqlState.TOO_MANY_COLUMNS,
            "cannot have more than %d keys in a foreign key",
            COLUMNS_MAX);
      }
    }
    return columns;
  }

  private static ColumnEntry column(TableEntry table, int number) {
    return table.columns().stream().filter(c -> c.number() == number).findFirst().orElseThrow();
  }

  private static List<Integer> numbers(List<ColumnEntry> columns) {
    return columns.stream().map(ColumnEntry::number).toList();
  }

  private IndexEntry primaryKey(TableEntry referenced) {
    for (IndexEntry index : session.catalog().indexes(referenced.oid())) {
      if (index.isPrimary() && TableTree.isComplete(session.catalog(), index)) {
        return immediate(index, referenced, "primary key");
      }
    }
    throw OrreryException.of(
        SqlState.UNDEFINED_OBJECT,
        "there is no primary key for referenced table \"%s\"",
        referenced.name());
  }

  private static IndexEntry immediate(IndexEntry index, TableEntry referenced, String kind) {
    if (index.exclusion() != null) {
      throw OrreryException.of(
          SqlState.OBJECT_NOT_IN_PREREQUISITE_STATE,
          "cannot use a deferrable %s for referenced table \"%s\"",
          kind,
          referenced.name());
    }
    return index;
  }

  private IndexEntry uniqueIndex(TableEntry referenced, List<Integer> columns) {
    Set<Integer> wanted = Set.copyOf(new HashSet<>(columns));
    if (wanted.size() < columns.size()) {
      throw OrreryException.of(
          SqlState.INVALID_FOREIGN_KEY,
          "foreign key referenced-columns list must not contain duplicates");
    }
    var indexes = new ArrayList<>(session.catalog().indexes(referenced.oid()));
    indexes.sort(Comparator.comparing(index -> !index.isEnforced()));
    for (IndexEntry index : indexes) {
      List<Integer> keys = index.columns();
      if (index.isUnique()
          && TableTree.isComplete(session.catalog(), index)
          && index.isPlain()
          && keys.size() == wanted.size()
          && wanted.containsAll(keys)) {
        return immediate(index, referenced, "unique constraint");
      }
    }
    throw OrreryException.of(
        SqlState.INVALID_FOREIGN_KEY,
        "there is no unique constraint matching given keys for referenced table \"%s\"",
        referenced.name());
  }

  private void checkTypes(String name, List<ColumnEntry> columns, List<ColumnEntry> keys) {
    for (int i = 0; i < keys.size(); i++) {
      SqlType type = columns.get(i).type();
      SqlType wanted = keys.get(i).type();
      if (!ReferentialIntegrity.isComparable(session.catalog(), type, wanted)) {
        if (hasEquality(wanted, type)) {
          throw OrreryException.notSupported(
              "foreign keys from columns of type %s to columns of type %s are not supported",
              TypeNames.format(type, Typmods.NONE), TypeNames.format(wanted, Typmods.NONE));
        }
        throw OrreryException.of(
                SqlState.DATATYPE_MISMATCH,
                "foreign key constraint \"%s\" cannot be implemented",
                name)
            .withDetail(
                "Key columns \""
                    + columns.get(i).name()
                    + "\" and \""
                    + keys.get(i).name()
                    + "\" are of incompatible types: "
                    + TypeNames.format(type, Typmods.NONE)
                    + " and "
                    + TypeNames.format(wanted, Typmods.NONE)
                    + ".");
      }
      requireSameEquality(columns.get(i), keys.get(i));
    }
  }

  /** Both sides must hold the same texts equal, or a row's partner would depend on who asks. */
  private void requireSameEquality(ColumnEntry column, ColumnEntry key) {
    boolean areDeterministic =
        Stream.of(column, key)
            .allMatch(
                each ->
                    ColumnCollations.of(session.catalog(), each.collationOid()).isDeterministic());
    if (!areDeterministic && column.collationOid() != key.collationOid()) {
      throw OrreryException.notSupported(
          "foreign keys between a nondeterministic collation and another collation are not"
              + " supported");
    }
  }

  private boolean hasEquality(SqlType left, SqlType right) {
    return session.catalog().functions().operators("=").stream()
        .anyMatch(each -> left.equals(each.left()) && right.equals(each.right()));
  }

  private static Action action(ReferentialAction action) {
    return switch (action) {
      case NO_ACTION -> Action.NO_ACTION;
      case RESTRICT -> Action.RESTRICT;
      case CASCADE -> Action.CASCADE;
      case SET_NULL -> Action.SET_NULL;
      case SET_DEFAULT -> Action.SET_DEFAULT;
    };
  }

  // ---- changes

  /** A foreign key of a table by name, or null. */
  public @Nullable ForeignKeyEntry find(TableEntry table, String name) {
    for (ForeignKeyEntry key : session.catalog().foreignKeys(table.oid())) {
      if (key.name().equals(name)) {
        return key;
      }
    }
    return null;
  }

  /** Removes a foreign key, its parts and what partitions have from it as part of a change. */
  void remove(CatalogChange change, ForeignKeyEntry key) {
    touch(change, key);
    change.remove(key);
    for (InheritanceEntry child : session.catalog().children(key.oid())) {
      ForeignKeyEntry part = session.catalog().foreignKey(child.oid());
      if (part != null) {
        remove(change, part);
      }
    }
  }

  /** Changes a foreign key with its parts, and its copies on partitions. */
  private void changeAll(ForeignKeyEntry key, UnaryOperator<ForeignKeyEntry> changed) {
    session.put(changed.apply(key));
    for (InheritanceEntry child : session.catalog().children(key.oid())) {
      changeAll(Objects.requireNonNull(session.catalog().foreignKey(child.oid())), changed);
    }
  }

  /** VALIDATE CONSTRAINT of one that is no CHECK constraint. */
  void validate(TableEntry table, String name) {
    ForeignKeyEntry key = find(table, name);
    if (key == null) {
      boolean isOther = namesOf(session.catalog(), table).contains(name);
      throw isOther
          ? OrreryException.of(
              SqlState.WRONG_OBJECT_TYPE,
              "constraint \"%s\" of relation \"%s\" is not a foreign key or check constraint",
              name,
              table.name())
          : missing(table, name);
    }
    if (!key.isValidated()) {
      changeAll(key, each -> each.withValidated(true));
      ReferentialIntegrity.of(session).validate(key);
    }
  }

  private static OrreryException missing(TableEntry table, String name) {
    return OrreryException.of(
        SqlState.UNDEFINED_OBJECT,
        "constraint \"%s\" of relation \"%s\" does not exist",
        name,
        table.name());
  }

  /** ALTER CONSTRAINT. */
  void alter(TableEntry table, AlterTableCommand.AlterConstraint alter) {
    ForeignKeyEntry key = find(table, alter.name());
    if (key == null) {
      throw namesOf(session.catalog(), table).contains(alter.name())
          ? OrreryException.of(
              SqlState.WRONG_OBJECT_TYPE,
              "constraint \"%s\" of relation \"%s\" is not a foreign key constraint",
              alter.name(),
              table.name())
          : missing(table, alter.name());
    }
    ForeignKeyEntry top = key;
    for (int oid = key.oid(); oid != 0; oid = Inherited.parentConstraint(session.catalog(), oid)) {
      top = Objects.requireNonNull(session.catalog().foreignKey(oid));
    }
    if (top.oid() != key.oid()) {
      throw OrreryException.of(
              SqlState.OBJECT_NOT_IN_PREREQUISITE_STATE,
              "cannot alter constraint \"%s\" on relation \"%s\"",
              key.name(),
              table.name())
          .withDetail(
              "Constraint \"%s\" is derived from constraint \"%s\" of relation \"%s\"."
                  .formatted(
                      key.name(),
                      top.name(),
                      TableTree.table(session.catalog(), top.tableOid()).name()))
          .withHint("You may alter the constraint it derives from, instead.");
    }
    boolean isDeferrable = Boolean.TRUE.equals(alter.deferrable());
    changeAll(key, each -> each.withTimes(isDeferrable, alter.initiallyDeferred()));
  }

  /** Looks again at the foreign keys of a column that has another type now. */
  void recheck(TableEntry table, ColumnEntry column) {
    CatalogValue catalog = session.catalog();
    for (ForeignKeyEntry key : catalog.foreignKeys()) {
      boolean isOwn = key.tableOid() == table.oid() && key.columns().contains(column.number());
      boolean isOther =
          key.referencedOid() == table.oid() && key.referencedColumns().contains(column.number());
      if ((isOwn || isOther)
          && !ReferencedParts.isPart(catalog, key)
          && catalog.relation(key.tableOid()) instanceof TableEntry referencing
          && catalog.relation(key.referencedOid()) instanceof TableEntry referenced) {
        checkTypes(
            key.name(),
            key.columns().stream().map(number -> column(referencing, number)).toList(),
            key.referencedColumns().stream().map(number -> column(referenced, number)).toList());
        if (key.isValidated()) {
          lockReferenced(key);
          session.lock(referencing, LockMode.SHARE_ROW_EXCLUSIVE);
          lockPartitions(referencing);
          ReferentialIntegrity.of(session).validate(key);
        }
      }
    }
  }
}
