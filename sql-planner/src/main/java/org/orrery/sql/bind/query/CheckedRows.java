package org.orrery.sql.bind.query;

import java.util.ArrayList;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rex.RexNode;
import org.jspecify.annotations.Nullable;
import org.orrery.data.type.BuiltinTypes;
import org.orrery.sql.bind.analysis.Analysis;
import org.orrery.sql.bind.analysis.Namespace.Item;
import org.orrery.sql.bind.analysis.Relations;
import org.orrery.sql.catalog.Relation;
import org.orrery.sql.catalog.TableEntry;
import org.orrery.sql.inheritance.TableTree;

/**
 * The rows of a write as the checks of policies and views read them.
 *
 * @param rows the columns of the named table; for a parent also the OID of each row's table
 * @param tableOid that last column; null when all rows are in the named table
 */
public record CheckedRows(RelNode rows, @Nullable RexNode tableOid) {

  /** The rows that are written by a relation's name. */
  public static CheckedRows of(Analysis analysis, Relation relation) {
    RelNode scan = new RelationBinder(analysis).scan(relation, false);
    if (!(relation instanceof TableEntry table && TableTree.isRoot(analysis.catalog, table))) {
      return new CheckedRows(scan, null);
    }
    var values = new ArrayList<RexNode>(analysis.rex.identityProjects(scan.getRowType()));
    var names = new ArrayList<>(scan.getRowType().getFieldNames());
    // Only the type counts: the write supplies the value.
    values.add(analysis.constant(BuiltinTypes.OID, null));
    names.add("tableoid");
    RelNode rows = Relations.project(scan, values, names);
    return new CheckedRows(rows, analysis.rex.makeInputRef(rows, values.size() - 1));
  }

  /** The table's item over these rows, with its {@code tableoid}. */
  public Item placed(Item item) {
    return item.withNames(tableOid, null);
  }
}
