package org.orrery.sql.bind.write;

import static java.util.Objects.requireNonNull;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.IntPredicate;
import org.orrery.base.error.ErrorSubject;
import org.orrery.data.PlainOrder;
import org.orrery.sql.bind.analysis.Analysis;
import org.orrery.sql.bind.analysis.Bound;
import org.orrery.sql.bind.analysis.CatalogExpressions;
import org.orrery.sql.bind.analysis.Clause;
import org.orrery.sql.bind.query.RelationBinder;
import org.orrery.sql.bind.query.TreeBinder;
import org.orrery.sql.catalog.IndexEntry;
import org.orrery.sql.catalog.PartitionBound;
import org.orrery.sql.catalog.PartitionKey;
import org.orrery.sql.catalog.TableEntry;
import org.orrery.sql.catalog.TriggerEntry.Event;
import org.orrery.sql.exec.plan.Expr;
import org.orrery.sql.exec.plan.PhysicalPlan.Modify.Kind;
import org.orrery.sql.exec.plan.TableTarget;
import org.orrery.sql.exec.plan.TreeTarget;
import org.orrery.sql.inheritance.PartitionKeys;
import org.orrery.sql.inheritance.Partitions;
import org.orrery.sql.inheritance.TableTree;
import org.orrery.sql.plan.RowExpressions;
import org.orrery.storage.api.ScanRequest.ColumnRange;
import org.orrery.storage.api.lock.LockMode;

/** Binds a write to a table that stands for several: which of them takes each row. */
final class TreeTargets {

  private final Analysis analysis;
  private final TableEntry root;

  TreeTargets(Analysis analysis, TableEntry root) {
    this.analysis = analysis;
    this.root = root;
  }

  /**
   * The tables that a statement writes.
   *
   * @param inserts whether it has new rows
   * @param deletes whether it deletes rows
   * @param changed columns of the named table that it assigns to
   * @param isArbiter whether the index with an OID decides ON CONFLICT
   */
  TreeTarget write(
      Kind kind, boolean inserts, boolean deletes, Set<Integer> changed, IntPredicate isArbiter) {
    boolean isPartitioned = TableTree.isPartitioned(analysis.catalog, root);
    List<TableEntry> tables = TableTree.withRows(analysis.catalog, root);
    boolean mayLeave =
        isPartitioned
            && !changed.isEmpty()
            && (changesKey(changed)
                || tables.stream()
                    .anyMatch(each -> WriteTarget.hasBefore(analysis, each, Event.UPDATE)));
    boolean mayMove = mayLeave && kind != Kind.INSERT;
    var parts = new ArrayList<TreeTarget.Part>();
    for (TableEntry table : tables) {
      analysis.depend(table, LockMode.ROW_EXCLUSIVE);
      List<Integer> places = TreeBinder.columns(table, root);
      WriteTarget target =
          WriteTarget.part(
              analysis,
              table,
              changed.stream().map(places::get),
              mayLeave || WriteTarget.hasBefore(analysis, table, Event.INSERT),
              deletes || mayMove);
      // A row that moves is deleted in one table and inserted into another, as by MERGE.
      parts.add(part(table, target.tableTarget(mayMove ? Kind.MERGE : kind), isArbiter));
    }
    Map<Integer, Integer> numbers = TreeTarget.of(parts, null, false).numbers();
    return TreeTarget.of(
        parts, isPartitioned && (inserts || mayMove) ? level(root, numbers) : null, mayMove);
  }

  /** Whether some of the columns may be in a partition key, above or below the named table. */
  private boolean changesKey(Set<Integer> changed) {
    var tables = new ArrayList<>(TableTree.all(analysis.catalog, root));
    for (List<TableEntry> above = TableTree.parents(analysis.catalog, root);
        !above.isEmpty();
        above = TableTree.parents(analysis.catalog, above.getFirst())) {
      tables.addAll(above);
    }
    List<String> names = changed.stream().map(i -> root.columns().get(i).name()).toList();
    for (TableEntry table : tables) {
      PartitionKey key = analysis.catalog.partitionKey(table.oid());
      for (int column : key == null ? List.<Integer>of() : key.columns()) {
        if (column == 0 || names.contains(table.column(column).name())) {
          return true;
        }
      }
    }
    return false;
  }

  /** How rows find their way through a partitioned table; {@code parts} are numbers by OID. */
  private TreeTarget.Level level(TableEntry table, Map<Integer, Integer> parts) {
    List<PartitionKey.Part> key =
        requireNonNull(analysis.catalog.partitionKey(table.oid())).parts(table);
    int first = key.getFirst().column();
    var branches = new ArrayList<TreeTarget.Branch>();
    var edges = new ArrayList<TreeTarget.Edge>();
    TreeTarget.Branch rest = null;
    for (TableEntry child : TableTree.children(analysis.catalog, table)) {
      PartitionBound bound =
          requireNonNull(requireNonNull(analysis.catalog.inheritance(child.oid())).bound());
      TreeTarget.Level below =
          TableTree.isPartitioned(analysis.catalog, child) ? level(child, parts) : null;
      int part = parts.getOrDefault(child.oid(), -1);
      if (bound instanceof PartitionBound.Default) {
        rest = new TreeTarget.Branch(null, below, part);
        continue;
      }
      for (ColumnRange range : PartitionKeys.ofFirstColumn(analysis.catalog, table, bound)) {
        edges.add(new TreeTarget.Edge(range.low(), branches.size()));
      }
      String sql = Partitions.condition(analysis.catalog, table, bound);
      branches.add(new TreeTarget.Branch(TreeBinder.condition(analysis, root, sql), below, part));
    }
    if (rest != null) {
      branches.add(rest);
    }
    edges.sort(
        Comparator.comparing(TreeTarget.Edge::low, Comparator.nullsFirst(PlainOrder::compare)));
    while (edges.size() > 1 && edges.get(1).low() == null) {
      edges.remove(1);
    }
    return new TreeTarget.Level(
        table.oid(),
        ErrorSubject.table(analysis.catalog.storageSchema(table).schemaName(), table.name()),
        key.stream()
            .map(each -> new TreeTarget.KeyPart(each.column(), each.sql(), expression(each.sql())))
            .toList(),
        branches,
        first == 0
            ? -1
            : TreeBinder.columns(root, table).get(table.columns().indexOf(table.column(first))),
        edges);
  }

  private Expr expression(String sql) {
    Bound value =
        CatalogExpressions.bind(RelationBinder.scopeOf(analysis, root), Clause.PARTITION_KEY, sql);
    return RowExpressions.lower(
            List.of(analysis.coercion.value(value).rex()), analysis.rex, analysis.catalog)
        .getFirst();
  }

  /** A table of the tree, with its indexes that decide ON CONFLICT. */
  private TreeTarget.Part part(TableEntry table, TableTarget target, IntPredicate isArbiter) {
    return new TreeTarget.Part(
        target,
        TreeBinder.columns(root, table),
        target.schema().uniqueKeys().stream()
            .filter(key -> isArbiter.test(key.indexOid()))
            .toList(),
        analysis.catalog.indexes(table.oid()).stream()
            .filter(index -> index.exclusion() != null && isArbiter.test(index.oid()))
            .map(IndexEntry::oid)
            .toList());
  }
}
