package org.orrery.sql.command.table;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.sql.catalog.CatalogChange;
import org.orrery.sql.catalog.CatalogValue;
import org.orrery.sql.catalog.ColumnCollations;
import org.orrery.sql.catalog.ColumnEntry;
import org.orrery.sql.catalog.ForeignKeyEntry;
import org.orrery.sql.catalog.ForeignTableEntry;
import org.orrery.sql.catalog.IndexEntry;
import org.orrery.sql.catalog.InheritanceEntry;
import org.orrery.sql.catalog.PartitionKey;
import org.orrery.sql.catalog.TableEntry;
import org.orrery.sql.inheritance.ReferencedParts;
import org.orrery.sql.inheritance.TableTree;
import org.orrery.sql.parser.ast.QualifiedName;
import org.orrery.sql.pgcatalog.text.IndexColumns;
import org.orrery.sql.reference.ReferentialIntegrity;
import org.orrery.sql.role.SecuredObject;
import org.orrery.sql.session.Names;
import org.orrery.sql.session.SessionAccess;
import org.orrery.sql.table.Placement;
import org.orrery.sql.table.TableRows;

/**
 * Gives partitions the indexes and foreign keys of their partitioned table. Each is one of its own,
 * and knows which it is part of.
 */
final class InheritedKeys {

  private final SessionAccess session;

  /**
   * New foreign keys of partitions with rows. They may reference partitions that have no part yet.
   */
  private final List<ForeignKeyEntry> unchecked = new ArrayList<>();

  InheritedKeys(SessionAccess session) {
    this.session = session;
  }

  /** The indexes and foreign keys of a table, by OID. */
  Set<Integer> of(TableEntry table) {
    var keys = new HashSet<Integer>();
    session.catalog().indexes(table.oid()).forEach(index -> keys.add(index.oid()));
    session.catalog().foreignKeys(table.oid()).forEach(key -> keys.add(key.oid()));
    return keys;
  }

  /**
   * Completes all partitions of a table, at whatever depth, by what it has got.
   *
   * @param former what it had {@link #of before}: partitions may lack what was made for it ONLY
   */
  void passOn(TableEntry parent, Set<Integer> former) {
    completeBelow(parent, former);
    check();
  }

  private void check() {
    unchecked.forEach(ReferentialIntegrity.of(session)::validate);
    unchecked.clear();
  }

  private void completeBelow(TableEntry parent, Set<Integer> former) {
    if (TableTree.isPartitioned(session.catalog(), parent)) {
      for (TableEntry partition : TableTree.children(session.catalog(), parent)) {
        complete(parent, partition, former, false);
      }
    }
  }

  /** Completes a new partition and those below it. */
  void passOn(TableEntry parent, TableEntry partition) {
    complete(parent, partition, Set.of(), true);
    check();
  }

  /**
   * Gives a partition what its parent has got.
   *
   * @param isNew whether the partition is new, not what the parent has
   */
  private void complete(
      TableEntry parent, TableEntry partition, Set<Integer> former, boolean isNew) {
    Set<Integer> own = of(partition);
    for (IndexEntry index : session.catalog().indexes(parent.oid())) {
      if (!former.contains(index.oid()) && partOf(index.oid(), partition) == null) {
        addIndex(parent, index, table(partition.oid()), isNew);
      }
    }
    for (ForeignKeyEntry key : session.catalog().foreignKeys(parent.oid())) {
      if (!former.contains(key.oid())
          && !ReferencedParts.isPart(session.catalog(), key)
          && session.catalog().children(key.oid()).stream()
              .noneMatch(each -> isOn(session.catalog().foreignKey(each.oid()), partition))) {
        addForeignKey(parent, key, table(partition.oid()));
      }
    }
    addReferenced(parent, partition);
    completeBelow(table(partition.oid()), own);
  }

  /** Gives all partitions their parts of the foreign keys that reference a partitioned table. */
  void passOnReferenced(TableEntry parent) {
    for (TableEntry partition : TableTree.children(session.catalog(), parent)) {
      if (TableTree.isPartition(session.catalog(), partition)) {
        addReferenced(parent, partition);
        passOnReferenced(partition);
      }
    }
  }

  private void addReferenced(TableEntry parent, TableEntry partition) {
    for (ForeignKeyEntry key : session.catalog().referencing(parent.oid())) {
      InheritanceEntry inheritance = session.catalog().inheritance(key.oid());
      boolean isOfPartition =
          inheritance != null
              && !inheritance.parents().isEmpty()
              && !ReferencedParts.isPart(session.catalog(), key);
      boolean isThere =
          ReferencedParts.all(session.catalog(), key).stream()
              .anyMatch(each -> each.referencedOid() == partition.oid());
      IndexEntry index = partOf(key.indexOid(), partition);
      if (!isOfPartition && !isThere && index != null) {
        addReferenced(key, index, columns(key.referencedColumns(), parent, partition));
      }
    }
  }

  private void addReferenced(ForeignKeyEntry key, IndexEntry index, List<Integer> columns) {
    var part =
        new ForeignKeyEntry(
            (int) session.tables().catalog().allocateOids(1),
            free(key.name(), table(key.tableOid()), key.columns()),
            key.tableOid(),
            key.columns(),
            index.tableOid(),
            columns,
            index.oid(),
            key.isFull(),
            key.onUpdate(),
            key.onDelete(),
            key.setColumns(),
            key.isDeferrable(),
            key.isDeferred(),
            key.isValidated(),
            0);
    new ForeignKeyCommands(session).put(part, InheritanceEntry.partOf(part.oid(), key.oid()));
  }

  private static boolean isOn(@Nullable ForeignKeyEntry key, TableEntry table) {
    return key != null && key.tableOid() == table.oid();
  }

  private TableEntry table(int oid) {
    return (TableEntry) Objects.requireNonNull(session.catalog().relation(oid));
  }

  private @Nullable IndexEntry partOf(int parentIndex, TableEntry partition) {
    for (IndexEntry index : session.catalog().allIndexes(partition.oid())) {
      InheritanceEntry part = session.catalog().inheritance(index.oid());
      if (part != null && part.parents().contains(parentIndex)) {
        return index;
      }
    }
    return null;
  }

  private static List<Integer> columns(List<Integer> numbers, TableEntry from, TableEntry to) {
    var columns = new ArrayList<Integer>();
    for (int number : numbers) {
      ColumnEntry column = number == 0 ? null : to.column(from.column(number).name());
      columns.add(column == null ? 0 : column.number());
    }
    return columns;
  }

  private void addIndex(TableEntry parent, IndexEntry index, TableEntry partition, boolean isNew) {
    if (ForeignTableEntry.isOne(session.catalog(), partition)) {
      if (index.isUnique()) {
        throw OrreryException.of(
                SqlState.WRONG_OBJECT_TYPE,
                "cannot create unique index on partitioned table \"%s\"",
                parent.name())
            .withDetail(
                "Table \"" + parent.name() + "\" contains partitions that are foreign tables.");
      }
      return;
    }
    IndexEntry wanted = wanted(parent, index, partition);
    for (IndexEntry each : session.catalog().indexes(partition.oid())) {
      InheritanceEntry inheritance = session.catalog().inheritance(each.oid());
      boolean isFree = inheritance == null || inheritance.parents().isEmpty();
      // Else the partitions that lack their parts would leave a valid index of the parent
      // unenforced.
      boolean isUsable = !isNew || TableTree.isComplete(session.catalog(), each);
      if (isFree && isUsable && isSame(each, wanted)) {
        attach(each, index);
        return;
      }
    }
    if (index.isPrimary()
        && session.catalog().indexes(partition.oid()).stream().anyMatch(IndexEntry::isPrimary)) {
      throw KeyConstraints.secondPrimaryKey(partition.name());
    }
    new IndexCommands(session)
        .build(
            table(partition.oid()), wanted, index.hasStoredValues() || index.columns().contains(0));
    new Placement(session).follow(wanted.oid(), index.oid());
    attach(wanted, index);
  }

  private IndexEntry wanted(TableEntry parent, IndexEntry index, TableEntry partition) {
    CatalogValue catalog = session.catalog();
    List<Integer> numbers = columns(index.columns(), parent, partition);
    var keys = new ArrayList<IndexEntry.Key>();
    for (int i = 0; i < numbers.size(); i++) {
      IndexEntry.Key key = index.keys().get(i);
      keys.add(key.withColumn(numbers.get(i)).unstored());
    }
    List<String> names = IndexColumns.names(catalog, index);
    String name =
        Names.choose(
            partition.name(),
            index.isPrimary() ? null : Names.joined(names),
            index.isPrimary() ? "pkey" : index.constraintOid() == 0 ? "idx" : "key",
            taken -> Names.isTaken(catalog, partition.schemaOid(), taken));
    long oids = session.tables().catalog().allocateOids(2);
    return new IndexEntry(
        (int) oids,
        partition.schemaOid(),
        name,
        partition.oid(),
        index.method(),
        keys,
        columns(index.included(), parent, partition),
        index.predicateSql(),
        index.isUnique(),
        index.nullsNotDistinct(),
        index.isPrimary(),
        index.constraintOid() == 0 ? 0 : (int) (oids + 1),
        index.exclusion(),
        index.parameters(),
        index.columnNames(),
        false,
        0);
  }

  private static boolean isSame(IndexEntry index, IndexEntry wanted) {
    return index
            .withKeys(plain(index), null)
            .keys()
            .equals(wanted.withKeys(plain(wanted), null).keys())
        && index.included().equals(wanted.included())
        && Objects.equals(index.predicateSql(), wanted.predicateSql())
        && index.method().equals(wanted.method())
        && index.isUnique() == wanted.isUnique()
        && index.nullsNotDistinct() == wanted.nullsNotDistinct()
        && (index.constraintOid() != 0 || wanted.constraintOid() == 0);
  }

  /** The keys as PostgreSQL compares them: their directions do not count. */
  private static List<IndexEntry.Key> plain(IndexEntry index) {
    return index.keys().stream()
        .map(key -> key.unstored().bySortKey(false, false).ascending())
        .toList();
  }

  private void attach(IndexEntry index, IndexEntry parent) {
    session.put(InheritanceEntry.partOf(index.oid(), parent.oid()));
  }

  /** ALTER INDEX … ATTACH PARTITION. */
  void attach(IndexEntry parent, QualifiedName partition) {
    IndexEntry index = Names.findIndex(session, partition);
    if (index == null) {
      throw OrreryException.of(
          SqlState.INVALID_OBJECT_DEFINITION,
          "\"%s\" is not an index",
          Names.relation(session, partition).name());
    }
    session.permissions().requireOwner(SecuredObject.of(session.catalog(), index));
    attach(parent, index, index.name());
  }

  private static OrreryException refusal(SqlState state, IndexEntry parent, IndexEntry index) {
    return OrreryException.of(
        state,
        "cannot attach index \"%s\" as a partition of index \"%s\"",
        index.name(),
        parent.name());
  }

  private void attach(IndexEntry parent, IndexEntry index, String name) {
    CatalogValue catalog = session.catalog();
    if (!(catalog.relation(parent.tableOid()) instanceof TableEntry table)) {
      return;
    }
    OrreryException refused = refusal(SqlState.OBJECT_NOT_IN_PREREQUISITE_STATE, parent, index);
    TableEntry partition =
        TableTree.children(catalog, table).stream()
            .filter(each -> each.oid() == index.tableOid())
            .findAny()
            .orElse(null);
    if (partition == null) {
      throw refused.withDetail(
          "Index \""
              + name
              + "\" is not an index on any partition of table \""
              + table.name()
              + "\".");
    }
    IndexEntry there = partOf(parent.oid(), partition);
    if (there != null && there.oid() == index.oid()) {
      return;
    }
    if (there != null) {
      throw refused.withDetail(
          "Another index is already attached for partition \"" + partition.name() + "\".");
    }
    InheritanceEntry part = catalog.inheritance(index.oid());
    if (part != null && !part.parents().isEmpty()) {
      throw refused.withDetail("Index \"" + name + "\" is already attached to another index.");
    }
    if (index.isInvalid()) {
      throw refused.withDetail("Index \"" + name + "\" is not valid.");
    }
    IndexEntry wanted = wanted(table, parent, partition);
    if (!isSame(index, wanted.withConstraint(wanted.name(), false, 0))) {
      throw refusal(SqlState.INVALID_OBJECT_DEFINITION, parent, index)
          .withDetail("The index definitions do not match.");
    }
    if (!isSame(index, wanted)) {
      throw refusal(SqlState.INVALID_OBJECT_DEFINITION, parent, index)
          .withDetail(
              "The index \"%s\" belongs to a constraint in table \"%s\" but no constraint exists for index \"%s\"."
                  .formatted(parent.name(), table.name(), index.name()));
    }
    attach(index, parent);
  }

  private void addForeignKey(TableEntry parent, ForeignKeyEntry key, TableEntry partition) {
    // Its writers do not know the partition yet, and would leave its rows without their keys.
    new ForeignKeyCommands(session).lockReferenced(key);
    CatalogValue catalog = session.catalog();
    List<Integer> columns = columns(key.columns(), parent, partition);
    for (ForeignKeyEntry each : catalog.foreignKeys(partition.oid())) {
      InheritanceEntry inheritance = catalog.inheritance(each.oid());
      if ((inheritance == null || inheritance.parents().isEmpty())
          && each.columns().equals(columns)
          && each.referencedOid() == key.referencedOid()
          && each.referencedColumns().equals(key.referencedColumns())
          && each.onDelete() == key.onDelete()
          && each.onUpdate() == key.onUpdate()
          && each.isFull() == key.isFull()
          && each.isDeferrable() == key.isDeferrable()
          && each.isDeferred() == key.isDeferred()
          && each.isValidated()) {
        // From now on the partitioned table's foreign key has the parts for referenced partitions.
        var change = new CatalogChange(catalog);
        ReferencedParts.all(catalog, each)
            .forEach(part -> new ForeignKeyCommands(session).remove(change, part));
        session.apply(change.put(InheritanceEntry.partOf(each.oid(), key.oid())));
        return;
      }
    }
    var added =
        new ForeignKeyEntry(
            (int) session.tables().catalog().allocateOids(1),
            free(key.name(), partition, columns),
            partition.oid(),
            columns,
            key.referencedOid(),
            key.referencedColumns(),
            key.indexOid(),
            key.isFull(),
            key.onUpdate(),
            key.onDelete(),
            columns(key.setColumns(), parent, partition),
            key.isDeferrable(),
            key.isDeferred(),
            key.isValidated(),
            0);
    new ForeignKeyCommands(session).put(added, InheritanceEntry.partOf(added.oid(), key.oid()));
    if (added.isValidated() && TableRows.exist(session, partition)) {
      unchecked.add(added);
    }
  }

  /** The name of a foreign key's part: the wanted one, or else one made of the columns. */
  private String free(String wanted, TableEntry table, List<Integer> columns) {
    Set<String> taken = ForeignKeyCommands.namesOf(session.catalog(), table);
    List<String> names = columns.stream().map(number -> table.column(number).name()).toList();
    return taken.contains(wanted)
        ? Names.choose(table.name(), Names.joined(names), "fkey", taken::contains)
        : wanted;
  }

  /**
   * Throws {@code 23503} if a row of a partition is referenced through its partitioned table. To be
   * called while it is a partition, so that its own rows count if that table references itself.
   */
  void requireUnreferenced(TableEntry partition) {
    for (ForeignKeyEntry key : session.catalog().referencing(partition.oid())) {
      if (ReferencedParts.isPart(session.catalog(), key)) {
        ReferentialIntegrity.of(session).requireUnreferenced(key);
      }
    }
  }

  /** What a table got from its partitioned table becomes its own. */
  void free(TableEntry table) {
    var change = new CatalogChange(session.catalog());
    for (ForeignKeyEntry key : session.catalog().referencing(table.oid())) {
      if (ReferencedParts.isPart(session.catalog(), key)) {
        new ForeignKeyCommands(session).remove(change, key);
      }
    }
    for (IndexEntry index : session.catalog().indexes(table.oid())) {
      InheritanceEntry entry = session.catalog().inheritance(index.oid());
      if (entry != null) {
        change.remove(entry);
      }
    }
    session.apply(change);
    for (ForeignKeyEntry key : session.catalog().foreignKeys(table.oid())) {
      if (ReferencedParts.isInherited(session.catalog(), key)) {
        new ForeignKeyCommands(session).free(key);
      }
    }
    // Until now its partitioned table's foreign key had the parts for the referenced partitions.
    for (ForeignKeyEntry key : session.catalog().foreignKeys(table.oid())) {
      if (session.catalog().relation(key.referencedOid()) instanceof TableEntry referenced) {
        passOnReferenced(referenced);
      }
    }
  }

  /** Refuses a unique index that could have equal keys in two partitions. */
  static void check(CatalogValue catalog, TableEntry table, IndexEntry index) {
    PartitionKey key = catalog.partitionKey(table.oid());
    if (key == null || !index.isUnique()) {
      return;
    }
    for (PartitionKey.Part part : key.parts(table)) {
      int column = part.column();
      if (column == 0) {
        String kind = index.isPrimary() ? "PRIMARY KEY" : "UNIQUE";
        throw OrreryException.notSupported(
                "unsupported %s constraint with partition key definition", kind)
            .withDetail(
                kind + " constraints cannot be used when partition keys include expressions.");
      }
      // Values that a nondeterministic collation holds equal may lie in different partitions.
      if (index.keys().stream()
          .noneMatch(
              each ->
                  each.column() == column
                      && ColumnCollations.entry(catalog, each.collationOid(catalog, table))
                          .isDeterministic())) {
        throw OrreryException.notSupported(
                "unique constraint on partitioned table must include all partitioning columns")
            .withDetail(
                (index.isPrimary() ? "PRIMARY KEY" : "UNIQUE")
                    + " constraint on table \""
                    + table.name()
                    + "\" lacks column \""
                    + table.column(column).name()
                    + "\" which is part of the partition key.");
      }
    }
  }
}
