package org.orrery.sql.rule;

import java.util.List;
import java.util.Set;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.logical.LogicalCorrelate;
import org.apache.calcite.rel.logical.LogicalProject;
import org.apache.calcite.rex.RexBuilder;
import org.apache.calcite.util.ImmutableBitSet;
import org.jspecify.annotations.Nullable;
import org.orrery.base.list.Each;

/**
 * A LATERAL without the left columns that nothing reads. Its right side names them by their places,
 * so they would otherwise go along as NULLs beside each of its rows.
 *
 * @param columns the columns of the former LATERAL that this one has, in their order
 */
public record NarrowLateral(LogicalCorrelate lateral, ImmutableBitSet columns) {

  /** Fewer NULLs cost less than planning the LATERAL anew. */
  private static final int UNREAD_MIN = 12;

  /** A LATERAL for a reader of some of its columns; null when it has few others. */
  public static @Nullable NarrowLateral of(LogicalCorrelate wide, ImmutableBitSet needed) {
    RelNode left = wide.getLeft();
    int width = left.getRowType().getFieldCount();
    ImmutableBitSet ofReader = needed.get(0, width);
    if (width - ofReader.cardinality() < UNREAD_MIN) {
      return null;
    }
    int correlation = wide.getCorrelationId().getId();
    ImmutableBitSet read = ofReader.union(OuterValues.columnsReadBy(wide.getRight(), correlation));
    if (width - read.cardinality() < UNREAD_MIN) {
      return null;
    }
    RexBuilder rex = wide.getCluster().getRexBuilder();
    RelNode narrow =
        LogicalProject.create(
            left,
            List.of(),
            Each.mapped(read.asList(), column -> rex.makeInputRef(left, column)),
            (List<String>) null,
            Set.of());
    RelNode right = OuterValues.moved(wide.getRight(), correlation, read::indexOf);
    return new NarrowLateral(
        EarlyLaterals.with(narrow, right, wide),
        read.union(ImmutableBitSet.range(width, wide.getRowType().getFieldCount())));
  }
}
