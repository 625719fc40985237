package org.orrery.sql.bind;

import static java.util.Objects.requireNonNull;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.IntPredicate;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.logical.LogicalUnion;
import org.apache.calcite.rel.type.RelDataType;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.sql.fun.SqlStdOperatorTable;
import org.orrery.base.error.ErrorSubject;
import org.orrery.data.PlainOrder;
import org.orrery.data.type.BuiltinTypes;
import org.orrery.sql.algebra.Rels;
import org.orrery.sql.catalog.ColumnEntry;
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
import org.orrery.sql.inheritance.PartitionOrder;
import org.orrery.sql.inheritance.Partitions;
import org.orrery.sql.inheritance.TableTree;
import org.orrery.sql.parser.ast.OperatorName;
import org.orrery.sql.plan.RowExpressions;
import org.orrery.storage.api.ScanRequest.ColumnRange;
import org.orrery.storage.api.lock.LockMode;

/** Binds a table that stands for several: reading it is a union, writing it a choice. */
final class TreeBinder {

  /** A column behind the others: the OID of a row's table. */
  private static final String TABLE_COLUMN = "$table";

  private final Analysis analysis;
  private final TableEntry root;

  TreeBinder(Analysis analysis, TableEntry root) {
    this.analysis = analysis;
    this.root = root;
  }

  /** Whether rows come from several tables, each with its table's OID. */
  static boolean isTree(RelNode rows, int width) {
    List<String> names = rows.getRowType().getFieldNames();
    return names.size() > width + 2 && names.get(width + 2).equals(TABLE_COLUMN);
  }

  /**
   * The rows of all tables with the columns of the named one, then the rows' names, then the OIDs
   * of their tables.
   */
  RelNode read() {
    var relations = new RelationBinder(analysis);
    var inputs = new ArrayList<RelNode>();
    List<String> names = new ArrayList<>(root.columns().stream().map(ColumnEntry::name).toList());
    names.addAll(List.of(Rels.CHUNK_COLUMN, Rels.ROW_COLUMN, TABLE_COLUMN));
    for (TableEntry table : PartitionOrder.withRows(analysis.catalog, root)) {
      analysis.depend(table, LockMode.ACCESS_SHARE);
      RelNode scan = relations.read(table, true);
      var expressions = new ArrayList<RexNode>();
      for (int column : columns(table, root)) {
        expressions.add(analysis.rex.makeInputRef(scan, column));
      }
      for (int i = table.columns().size(); i < scan.getRowType().getFieldCount(); i++) {
        expressions.add(analysis.rex.makeInputRef(scan, i));
      }
      expressions.add(analysis.constant(BuiltinTypes.OID, Integer.toUnsignedLong(table.oid())));
      inputs.add(Relations.project(scan, expressions, names));
    }
    if (inputs.isEmpty()) {
      return Relations.noRows(analysis, rowType(names));
    }
    return inputs.size() == 1 ? inputs.getFirst() : LogicalUnion.create(inputs, true);
  }

  /** Items with the row ids of each table, NULL in the rows of other tables. */
  List<Namespace.Item> rowIds(RelNode rows, List<TableEntry> tables) {
    int width = root.columns().size();
    var place =
        new Bound.Value(analysis.rex.makeInputRef(rows, width + 2), BuiltinTypes.OID, -1, -1);
    var items = new ArrayList<Namespace.Item>();
    for (TableEntry table : tables) {
      var oid =
          new Bound.Value(
              analysis.constant(BuiltinTypes.OID, Integer.toUnsignedLong(table.oid())),
              BuiltinTypes.OID,
              -1,
              -1);
      RexNode isOfTable =
          new OperatorResolver(analysis).call(OperatorName.of("="), place, oid, -1).rex();
      RexNode chunk =
          analysis.rex.makeCall(
              analysis.relType(BuiltinTypes.INT8),
              SqlStdOperatorTable.CASE,
              List.of(
                  isOfTable,
                  analysis.rex.makeInputRef(rows, width),
                  analysis.constant(BuiltinTypes.INT8, null)));
      items.add(RowLocking.rowIds(table, chunk, analysis.rex.makeInputRef(rows, width + 1)));
    }
    return items;
  }

  private RelDataType rowType(List<String> names) {
    var types = new ArrayList<RelDataType>();
    root.columns().forEach(column -> types.add(analysis.relType(column.type())));
    types.add(analysis.relType(BuiltinTypes.INT8));
    types.add(analysis.relType(BuiltinTypes.INT8));
    types.add(analysis.relType(BuiltinTypes.OID));
    return Rels.rowType(analysis.types, names, types);
  }

  /** Where the columns of {@code wanted} are in {@code table}, by name; -1 for none. */
  private static List<Integer> columns(TableEntry table, TableEntry wanted) {
    List<String> names = table.columns().stream().map(ColumnEntry::name).toList();
    return wanted.columns().stream().map(column -> names.indexOf(column.name())).toList();
  }

  /**
   * The tables that a statement writes.
   *
   * @param inserts whether it has new rows
   * @param changed columns of the named table that it assigns to
   * @param isArbiter whether the index with an OID decides ON CONFLICT
   */
  TreeTarget write(Kind kind, boolean inserts, Set<Integer> changed, IntPredicate isArbiter) {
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
      List<Integer> places = columns(table, root);
      WriteTarget target =
          WriteTarget.part(
              analysis,
              table,
              changed.stream().map(places::get),
              mayLeave || WriteTarget.hasBefore(analysis, table, Event.INSERT));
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
      branches.add(new TreeTarget.Branch(condition(analysis, root, sql), below, part));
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
        first == 0 ? -1 : columns(root, table).get(table.columns().indexOf(table.column(first))),
        edges);
  }

  private Expr expression(String sql) {
    Bound value =
        CatalogExpressions.bind(CatalogExpressions.over(analysis, root), Clause.PARTITION_KEY, sql);
    return RowExpressions.lower(
            List.of(analysis.coercion.value(value).rex()), analysis.rex, analysis.catalog)
        .getFirst();
  }

  /** A table of the tree, with its indexes that decide ON CONFLICT. */
  private TreeTarget.Part part(TableEntry table, TableTarget target, IntPredicate isArbiter) {
    return new TreeTarget.Part(
        target,
        columns(root, table),
        target.schema().uniqueKeys().stream()
            .filter(key -> isArbiter.test(key.indexOid()))
            .toList(),
        analysis.catalog.indexes(table.oid()).stream()
            .filter(index -> index.exclusion() != null && isArbiter.test(index.oid()))
            .map(IndexEntry::oid)
            .toList());
  }

  private static Expr condition(Analysis analysis, TableEntry table, String sql) {
    RexNode condition =
        analysis.coercion.condition(
            CatalogExpressions.bind(CatalogExpressions.over(analysis, table), Clause.CHECK, sql),
            "CHECK");
    return RowExpressions.lower(List.of(condition), analysis.rex, analysis.catalog).getFirst();
  }

  /**
   * What rows of a table meet beside its own constraints: to be of its domains, and of it.
   *
   * @param isChanged whether an update may change the column at a place
   * @param isInBounds whether the rows go by a parent's name, so that its bounds have dealt them
   *     out
   */
  static List<TableTarget.Check> rules(
      Analysis analysis, TableEntry table, IntPredicate isChanged, boolean isInBounds) {
    var rules = new ArrayList<>(DomainRules.ofColumns(analysis, table, isChanged));
    String condition = isInBounds ? null : Partitions.condition(analysis.catalog, table);
    if (condition != null) {
      rules.add(TableTarget.Check.ofPartition(condition(analysis, table, condition)));
    }
    return rules;
  }
}
