package org.orrery.sql.bind.query;

import java.util.ArrayList;
import java.util.List;
import java.util.function.IntPredicate;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.logical.LogicalUnion;
import org.apache.calcite.rel.type.RelDataType;
import org.apache.calcite.rex.RexNode;
import org.orrery.base.list.Each;
import org.orrery.data.type.BuiltinTypes;
import org.orrery.sql.algebra.Rels;
import org.orrery.sql.bind.analysis.Analysis;
import org.orrery.sql.bind.analysis.CatalogExpressions;
import org.orrery.sql.bind.analysis.Clause;
import org.orrery.sql.bind.analysis.DomainRules;
import org.orrery.sql.bind.analysis.Namespace;
import org.orrery.sql.bind.analysis.Relations;
import org.orrery.sql.bind.analysis.RowLocking;
import org.orrery.sql.catalog.ColumnEntry;
import org.orrery.sql.catalog.TableEntry;
import org.orrery.sql.exec.plan.Expr;
import org.orrery.sql.exec.plan.TableTarget;
import org.orrery.sql.inheritance.PartitionOrder;
import org.orrery.sql.inheritance.Partitions;
import org.orrery.sql.plan.RowExpressions;
import org.orrery.sql.session.PlannedStatement.Locked;
import org.orrery.storage.api.lock.LockMode;

/** Binds a table that stands for several, which is read as their union. */
public final class TreeBinder {

  /** A column behind the others: the OID of a row's table. */
  private static final String TABLE_COLUMN = "$table";

  private final Analysis analysis;
  private final TableEntry root;

  public TreeBinder(Analysis analysis, TableEntry root) {
    this.analysis = analysis;
    this.root = root;
  }

  /** Whether rows come from several tables, each with its table's OID. */
  public static boolean isTree(RelNode rows, int width) {
    List<String> names = rows.getRowType().getFieldNames();
    return names.size() > width + 2 && names.get(width + 2).equals(TABLE_COLUMN);
  }

  /**
   * The rows of all tables with the columns of the named one, then the rows' names, then the OIDs
   * of their tables.
   */
  public RelNode read() {
    var relations = new RelationBinder(analysis);
    var inputs = new ArrayList<RelNode>();
    List<String> names = new ArrayList<>(root.columns().stream().map(ColumnEntry::name).toList());
    names.addAll(List.of(Rels.CHUNK_COLUMN, Rels.ROW_COLUMN, TABLE_COLUMN));
    for (TableEntry table :
        analysis.isRun()
            ? PartitionOrder.withRows(analysis.catalog, root)
            : List.<TableEntry>of()) {
      analysis.depend(table.oid(), LockMode.ACCESS_SHARE, Locked.IF_CHOSEN);
      if (!analysis.searchPath().reaches(analysis.catalog, root, table)) {
        continue;
      }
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

  /** The item with the row ids of all tables; none when there is no table. */
  List<Namespace.Item> rowIds(RelNode rows, List<TableEntry> tables) {
    return tables.isEmpty()
        ? List.of()
        : List.of(RowLocking.rowIds(analysis, root, rows, root.columns().size(), true));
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
  public static List<Integer> columns(TableEntry table, TableEntry wanted) {
    List<String> names = Each.mapped(table.columns(), ColumnEntry::name);
    return Each.mapped(wanted.columns(), column -> names.indexOf(column.name()));
  }

  /** A stored condition over a row of a table. */
  public static Expr condition(Analysis analysis, TableEntry table, String sql) {
    RexNode condition =
        analysis.coercion.condition(
            CatalogExpressions.bind(RelationBinder.scopeOf(analysis, table), Clause.CHECK, sql),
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
  public static List<TableTarget.Check> rules(
      Analysis analysis, TableEntry table, IntPredicate isChanged, boolean isInBounds) {
    var rules = new ArrayList<>(DomainRules.ofColumns(analysis, table, isChanged));
    String condition = isInBounds ? null : Partitions.condition(analysis.catalog, table);
    if (condition != null) {
      rules.add(TableTarget.Check.ofPartition(condition(analysis, table, condition)));
    }
    return rules;
  }
}
