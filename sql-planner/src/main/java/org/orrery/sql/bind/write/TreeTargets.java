package org.orrery.sql.bind.write;

import static java.util.Objects.requireNonNull;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.ErrorSubject;
import org.orrery.data.PlainOrder;
import org.orrery.sql.bind.analysis.Analysis;
import org.orrery.sql.bind.analysis.Bound;
import org.orrery.sql.bind.analysis.CatalogExpressions;
import org.orrery.sql.bind.analysis.Clause;
import org.orrery.sql.bind.query.RelationBinder;
import org.orrery.sql.bind.query.TreeBinder;
import org.orrery.sql.catalog.Catalog;
import org.orrery.sql.catalog.ColumnEntry;
import org.orrery.sql.catalog.IndexEntry;
import org.orrery.sql.catalog.InheritanceEntry;
import org.orrery.sql.catalog.PartitionBound;
import org.orrery.sql.catalog.PartitionKey;
import org.orrery.sql.catalog.TableEntry;
import org.orrery.sql.catalog.TriggerEntry.Event;
import org.orrery.sql.exec.plan.Expr;
import org.orrery.sql.exec.plan.Modify.Kind;
import org.orrery.sql.exec.plan.TableTarget;
import org.orrery.sql.exec.plan.TreeTarget;
import org.orrery.sql.inheritance.PartitionKeys;
import org.orrery.sql.inheritance.Partitions;
import org.orrery.sql.inheritance.TableTree;
import org.orrery.sql.pgcatalog.text.StoredText;
import org.orrery.sql.plan.RowExpressions;
import org.orrery.sql.session.PlannedStatement.Locked;
import org.orrery.storage.api.ScanRequest.ColumnRange;
import org.orrery.storage.api.lock.LockMode;

/** Binds a write to a table that stands for several: which of them takes each row. */
public final class TreeTargets {

  /** Edges of one partition by hash. Rows with its other remainders find it without a search. */
  private static final int REMAINDERS_MAX = 64;

  private final Analysis analysis;
  private final TableEntry root;
  private final Set<Integer> changed;
  private final @Nullable List<Integer> deciding;

  /**
   * The tree below a named table.
   *
   * @param changed its columns that the statement assigns to
   * @param deciding OIDs of its indexes that decide ON CONFLICT; null for all of each partition
   */
  TreeTargets(
      Analysis analysis, TableEntry root, Set<Integer> changed, @Nullable List<Integer> deciding) {
    this.analysis = analysis;
    this.root = root;
    this.changed = Set.copyOf(changed);
    this.deciding = deciding;
  }

  /** A partition that an INSERT has locked only now, as it is now. */
  public static TreeTarget.Part latePart(
      Analysis analysis, TableEntry table, TreeTarget.Late late) {
    TableEntry root = TableTree.table(analysis.catalog, late.rootOid());
    var tree = new TreeTargets(analysis, root, late.changed(), late.deciding());
    return tree.part(table, Kind.INSERT, tree.mayLeave(List.of(table)), false, null);
  }

  /**
   * The tables that a statement writes.
   *
   * @param inserts whether it has new rows
   * @param deletes whether it deletes rows
   */
  TreeTarget write(Kind kind, boolean inserts, boolean deletes) {
    boolean isPartitioned = TableTree.isPartitioned(analysis.catalog, root);
    boolean mayLeave = isPartitioned && mayLeave(TableTree.withRows(analysis.catalog, root));
    boolean mayMove = mayLeave && kind != Kind.INSERT;
    boolean isRouted = isPartitioned && (inserts || mayMove);
    Predicate<Catalog> likeness = analysis.catalog.likeness();
    var late =
        new TreeTarget.Late(now -> likeness.test((Catalog) now), root.oid(), changed, deciding);
    var parts = new ArrayList<TreeTarget.Part>();
    for (TableEntry table : TableTree.all(analysis.catalog, root)) {
      boolean isLate = kind == Kind.INSERT && TableTree.isLockedLate(analysis.catalog, root, table);
      // Unless new or moved rows may go to it, a table is written only where it is read.
      boolean isChosen = !isRouted && !TableTree.isPartitioned(analysis.catalog, table);
      analysis.depend(
          table.oid(),
          LockMode.ROW_EXCLUSIVE,
          isLate ? Locked.LATE : isChosen ? Locked.IF_CHOSEN : Locked.ALWAYS);
      if (!TableTree.isPartitioned(analysis.catalog, table)) {
        // A row that moves is deleted in one table and inserted into another, as by MERGE.
        Kind own = mayMove ? Kind.MERGE : kind;
        parts.add(part(table, own, mayLeave, deletes || mayMove, isLate ? late : null));
      }
    }
    Map<Integer, Integer> numbers = TreeTarget.of(parts, null, false).numbers();
    return TreeTarget.of(parts, isRouted ? level(root, numbers) : null, mayMove);
  }

  /** Whether an updated row of one of these partitions may be out of its bounds. */
  private boolean mayLeave(List<TableEntry> tables) {
    return !changed.isEmpty()
        && (changesKey()
            || tables.stream()
                .anyMatch(each -> WriteTarget.hasBefore(analysis, each, Event.UPDATE)));
  }

  /** Whether a changed column may be in a partition key, above or below the named table. */
  private boolean changesKey() {
    var tables = new ArrayList<>(TableTree.all(analysis.catalog, root));
    for (List<TableEntry> above = TableTree.parents(analysis.catalog, root);
        !above.isEmpty();
        above = TableTree.parents(analysis.catalog, above.getFirst())) {
      tables.addAll(above);
    }
    var names = new HashSet<String>();
    changed.forEach(i -> names.add(root.columns().get(i).name()));
    // An attached partition may generate a column of the key.
    for (TableEntry table : tables) {
      table.columns().stream()
          .filter(ColumnEntry::isGenerated)
          .forEach(each -> names.add(each.name()));
    }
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
    int modulus =
        analysis.catalog.children(table.oid()).stream()
            .mapToInt(each -> each.bound() instanceof PartitionBound.Hash hash ? hash.modulus() : 0)
            .max()
            .orElse(0);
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
      if (!(bound instanceof PartitionBound.Hash hash)) {
        for (ColumnRange range : PartitionKeys.ofFirstPart(analysis.catalog, table, bound)) {
          edges.add(new TreeTarget.Edge(range.low(), branches.size()));
        }
      } else if (PartitionKeys.isHashedPlainly(key)) {
        for (long i = 0; i < Math.min(modulus / hash.modulus(), REMAINDERS_MAX); i++) {
          edges.add(new TreeTarget.Edge(hash.remainder() + i * hash.modulus(), branches.size()));
        }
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
            .map(
                each ->
                    new TreeTarget.KeyPart(
                        each.column(),
                        StoredText.shown(
                            analysis.catalog, analysis.context.searchPath(), each.sql()),
                        expression(each.sql())))
            .toList(),
        branches,
        modulus,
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
  private TreeTarget.Part part(
      TableEntry table,
      Kind kind,
      boolean mayLeave,
      boolean losesRows,
      TreeTarget.@Nullable Late late) {
    List<Integer> places = TreeBinder.columns(table, root);
    boolean checksBounds = mayLeave || WriteTarget.hasBefore(analysis, table, Event.INSERT);
    var functions = new LinkedHashSet<Integer>();
    TableTarget target =
        analysis.accesses.callsApart(
            functions,
            () ->
                WriteTarget.part(
                        analysis, table, changed.stream().map(places::get), checksBounds, losesRows)
                    .tableTarget(kind));
    return new TreeTarget.Part(
        target,
        TreeBinder.columns(root, table),
        target.schema().uniqueKeys().stream().filter(key -> decides(key.indexOid())).toList(),
        analysis.catalog.indexes(table.oid()).stream()
            .filter(index -> index.exclusion() != null && decides(index.oid()))
            .map(IndexEntry::oid)
            .toList(),
        functions,
        late);
  }

  /** Whether an index of a partition decides ON CONFLICT. */
  private boolean decides(int indexOid) {
    if (deciding == null) {
      return true;
    }
    InheritanceEntry part = analysis.catalog.inheritance(indexOid);
    return deciding.contains(indexOid) || (part != null && decides(part.parents().getFirst()));
  }
}
