package org.orrery.sql.reference;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.orrery.base.list.Each;
import org.orrery.data.type.SqlType;
import org.orrery.sql.catalog.Catalog;
import org.orrery.sql.catalog.ChunkIndexes;
import org.orrery.sql.catalog.ColumnEntry;
import org.orrery.sql.catalog.ForeignKeyEntry;
import org.orrery.sql.catalog.IndexEntry;
import org.orrery.sql.catalog.TableEntry;
import org.orrery.sql.exec.plan.Modify.Kind;
import org.orrery.sql.exec.plan.WatchedKey;
import org.orrery.sql.inheritance.ReferencedParts;
import org.orrery.sql.inheritance.TableTree;

/** Says which keys a statement may change that are checked once it has written. */
public final class WatchedKeys {

  private WatchedKeys() {}

  /**
   * The keys that a write of a table may change: first the keys by which rows exclude each other,
   * then the table's foreign keys.
   *
   * @param changed positions of the columns that it assigns to in rows that are there
   */
  public static List<WatchedKey> of(
      Catalog catalog, TableEntry table, Kind kind, Set<Integer> changed) {
    var watched = new ArrayList<WatchedKey>();
    var indexes = new ArrayList<>(catalog.indexes(table.oid()));
    indexes.addAll(ChunkIndexes.checkedOfChunks(catalog, table.oid()));
    for (IndexEntry index : indexes) {
      List<Integer> columns =
          index.exclusion() == null
              ? List.of()
              : positions(table, ComparedRows.columns(table, index));
      if (kind == Kind.INSERT
          || kind == Kind.MERGE
          || columns.stream().anyMatch(changed::contains)) {
        if (!columns.isEmpty()) {
          watched.add(new WatchedKey(index.oid(), false, 0, columns, types(table, columns)));
        }
      }
    }
    for (ForeignKeyEntry key : catalog.foreignKeys(table.oid())) {
      List<Integer> columns = positions(table, key.columns());
      boolean isWritten =
          kind == Kind.INSERT || kind == Kind.MERGE || columns.stream().anyMatch(changed::contains);
      if (isWritten && !ReferencedParts.isPart(catalog, key)) {
        var referenced = TableTree.table(catalog, key.referencedOid());
        List<SqlType> types = ComparedKeys.ofReferencing(key, table, referenced);
        watched.add(new WatchedKey(key.oid(), false, 0, columns, types));
      }
    }
    for (ForeignKeyEntry key : catalog.referencing(table.oid())) {
      List<Integer> columns = positions(table, key.referencedColumns());
      boolean isWritten =
          kind == Kind.DELETE || kind == Kind.MERGE || columns.stream().anyMatch(changed::contains);
      if (isWritten && !ReferencedParts.isInherited(catalog, key)) {
        watched.add(
            new WatchedKey(
                key.oid(),
                true,
                ReferencedParts.isPart(catalog, key)
                    ? ReferencedParts.whole(catalog, key).oid()
                    : 0,
                columns,
                types(table, columns)));
      }
    }
    return watched;
  }

  private static List<SqlType> types(TableEntry table, List<Integer> positions) {
    return positions.stream().map(each -> table.columns().get(each).type()).toList();
  }

  private static List<Integer> positions(TableEntry table, List<Integer> numbers) {
    List<Integer> all = Each.mapped(table.columns(), ColumnEntry::number);
    return Each.mapped(numbers, all::indexOf);
  }
}
