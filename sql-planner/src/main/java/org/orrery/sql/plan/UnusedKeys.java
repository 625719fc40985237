package org.orrery.sql.plan;

import java.util.function.IntUnaryOperator;
import java.util.function.Predicate;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.logical.LogicalAggregate;
import org.apache.calcite.rel.logical.LogicalFilter;
import org.apache.calcite.rel.logical.LogicalJoin;
import org.apache.calcite.rel.logical.LogicalProject;
import org.apache.calcite.rex.RexInputRef;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.util.ImmutableBitSet;
import org.orrery.base.list.Each;
import org.orrery.sql.algebra.BarrierRel;
import org.orrery.sql.algebra.ScanRel;
import org.orrery.sql.catalog.Catalog;
import org.orrery.sql.catalog.TableEntry;
import org.orrery.storage.api.schema.TableSchema;

/**
 * Finds keys of a grouping that change nothing: nobody reads them, and a table's primary key among
 * the others determines them. ORMs count the rows of {@code SELECT DISTINCT t.*} so.
 */
final class UnusedKeys {

  private UnusedKeys() {}

  /** The columns of the input that a grouping must still group by. */
  static ImmutableBitSet without(LogicalAggregate groups, ImmutableBitSet needed, Catalog catalog) {
    ImmutableBitSet keys = groups.getGroupSet();
    ImmutableBitSet unread = where(keys, key -> !needed.get(keys.indexOf(key)));
    if (unread.isEmpty()
        || groups.getGroupSets().size() > 1
        || groups.getAggCallList().stream()
            .anyMatch(call -> call.getAggregation().getKind() == SqlKind.GROUPING)) {
      return keys;
    }
    return keys.except(determined(groups.getInput(), keys, catalog).intersect(unread));
  }

  /** Those of some columns that are equal in all rows which are equal in the others. */
  private static ImmutableBitSet determined(RelNode rows, ImmutableBitSet keys, Catalog catalog) {
    return switch (rows) {
      case LogicalFilter _, BarrierRel _ -> determined(rows.getInput(0), keys, catalog);
      case LogicalProject project ->
          below(
              project.getInput(),
              keys,
              key -> project.getProjects().get(key) instanceof RexInputRef of ? of.getIndex() : -1,
              catalog);
      case LogicalJoin join -> {
        int width = join.getLeft().getRowType().getFieldCount();
        yield below(join.getLeft(), keys, key -> key < width ? key : -1, catalog)
            .union(below(join.getRight(), keys, key -> key - width, catalog));
      }
      case ScanRel scan when scan.relation() instanceof TableEntry table -> {
        TableSchema schema = catalog.storageSchema(table);
        ImmutableBitSet own = where(keys, key -> key < table.columns().size());
        yield where(own, key -> schema.isDetermined(key, own::get));
      }
      default -> ImmutableBitSet.of();
    };
  }

  /** The same of an input, which has the columns at some places, or at negative ones not at all. */
  private static ImmutableBitSet below(
      RelNode input, ImmutableBitSet keys, IntUnaryOperator places, Catalog catalog) {
    ImmutableBitSet passed = where(keys, key -> places.applyAsInt(key) >= 0);
    var there = ImmutableBitSet.of(passed.asList().stream().map(places::applyAsInt).toList());
    ImmutableBitSet found = there.isEmpty() ? there : determined(input, there, catalog);
    return where(passed, key -> found.get(places.applyAsInt(key)));
  }

  private static ImmutableBitSet where(ImmutableBitSet keys, Predicate<Integer> test) {
    return ImmutableBitSet.of(Each.kept(keys.asList(), test));
  }
}
