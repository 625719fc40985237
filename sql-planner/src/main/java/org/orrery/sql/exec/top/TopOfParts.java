package org.orrery.sql.exec.top;

import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.orrery.data.type.BuiltinTypes;
import org.orrery.sql.exec.plan.Expr;
import org.orrery.sql.exec.plan.PhysicalPlan;
import org.orrery.sql.exec.scan.Pipelines;
import org.orrery.sql.exec.sort.SortOperator;
import org.orrery.storage.api.Split;

/**
 * The first rows of a sort over several parts, such as partitions, are among the first rows of each
 * part, which may come from an index.
 *
 * @param rows how many are wanted
 * @param plan the sort's input with no more than these of each part; null when it has no parts
 */
public record TopOfParts(int rows, @Nullable PhysicalPlan plan) {

  /** Of more chunks each first row costs too much. */
  private static final int CHUNKS_MAX = 64;

  /** The parts of a sort's input. */
  public static TopOfParts of(PhysicalPlan.Sort sort, int rows) {
    return new TopOfParts(rows, cut(sort.input(), part -> first(part, sort, rows)));
  }

  private static @Nullable PhysicalPlan cut(PhysicalPlan plan, UnaryOperator<PhysicalPlan> first) {
    return switch (plan) {
      case PhysicalPlan.Append append ->
          new PhysicalPlan.Append(
              append.inputs().stream().map(first).toList(), append.types(), append.choice());
      case PhysicalPlan.Project project ->
          cut(
              project.input(),
              part -> first.apply(new PhysicalPlan.Project(part, project.expressions())));
      case PhysicalPlan.Filter filter ->
          cut(
              filter.input(),
              part -> first.apply(new PhysicalPlan.Filter(part, filter.condition())));
      default -> null;
    };
  }

  private static PhysicalPlan first(PhysicalPlan part, PhysicalPlan.Sort sort, int rows) {
    return new PhysicalPlan.Limit(
        new PhysicalPlan.Sort(part, sort.keys()),
        null,
        new Expr.Constant((long) rows, BuiltinTypes.INT8),
        List.of());
  }

  /** The first rows of each chunk of a scan; null when there are too many chunks. */
  static @Nullable PhysicalPlan cut(
      PhysicalPlan.Sort sort, PhysicalPlan.TableScan scan, List<Split> chunks, long rows) {
    if (chunks.size() > CHUNKS_MAX || rows > SortOperator.TOP_ROWS_MAX) {
      return null;
    }
    List<PhysicalPlan> parts = new ArrayList<>();
    for (Split chunk : chunks) {
      PhysicalPlan.TableScan one = scan.withChunks(List.of(chunk.chunk().chunkId()));
      parts.add(first(Pipelines.with(sort.input(), one), sort, (int) rows));
    }
    return new PhysicalPlan.Append(parts, sort.types(), null);
  }
}
