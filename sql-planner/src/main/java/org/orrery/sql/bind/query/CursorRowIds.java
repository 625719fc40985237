package org.orrery.sql.bind.query;

import java.util.List;
import java.util.stream.Stream;
import org.apache.calcite.rel.RelNode;
import org.orrery.sql.algebra.LockRowsRel;
import org.orrery.sql.bind.analysis.Analysis;
import org.orrery.sql.bind.analysis.Namespace.Item;
import org.orrery.sql.bind.analysis.RowLocking;
import org.orrery.sql.bind.analysis.Target;
import org.orrery.sql.catalog.ChunkRelation;
import org.orrery.sql.catalog.Relation;
import org.orrery.sql.catalog.TableEntry;
import org.orrery.sql.exec.plan.RowIdColumns;
import org.orrery.sql.inheritance.TableTree;

/**
 * The row ids that a cursor remembers for WHERE CURRENT OF: the ids of locked rows, or without FOR
 * UPDATE the id in the one table that its query reads.
 */
final class CursorRowIds {

  private CursorRowIds() {}

  /**
   * Adds the names to a query's columns where they are not there already.
   *
   * @param items what FROM has
   * @param from the rows of FROM
   * @param locks the tables that are locked, whose names are there
   * @param locking knows the tables that queries in FROM lock themselves
   * @param targets the query's columns
   */
  static List<RowIdColumns> of(
      Analysis analysis,
      List<Item> items,
      RelNode from,
      List<LockRowsRel.Table> locks,
      RowLocking locking,
      List<Target> targets) {
    List<RowIdColumns> inner = locking.addInnerRowIds(items, targets);
    if (!locks.isEmpty() || !inner.isEmpty()) {
      return Stream.concat(locks.stream().map(LockRowsRel.Table::names), inner.stream()).toList();
    }
    if (items.size() != 1 || items.getFirst().rowName() == null) {
      return List.of();
    }
    Relation relation = items.getFirst().relation();
    TableEntry table = relation instanceof ChunkRelation chunk ? chunk.table() : null;
    if (relation instanceof TableEntry self) {
      table = self;
    }
    return table == null ? List.of() : ofTable(analysis, table, from, targets);
  }

  private static List<RowIdColumns> ofTable(
      Analysis analysis, TableEntry table, RelNode from, List<Target> targets) {
    boolean isTree = TreeBinder.isTree(from, table.columns().size());
    List<TableEntry> tables = isTree ? TableTree.withRows(analysis.catalog, table) : List.of(table);
    var names =
        new RowIdColumns(tables.stream().map(TableEntry::oid).toList(), targets.size(), isTree);
    RowLocking.addColumns(
        RowLocking.rowIds(analysis, table, from, table.columns().size(), isTree), targets);
    return List.of(names);
  }
}
