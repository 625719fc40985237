package org.orrery.sql.exec.operator;

import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.orrery.data.Batch;
import org.orrery.data.LongVector;
import org.orrery.data.Vector;
import org.orrery.data.type.Oids;
import org.orrery.sql.exec.Operator;
import org.orrery.sql.exec.plan.Expr;
import org.orrery.sql.exec.plan.PhysicalPlan;
import org.orrery.sql.exec.plan.SortKey;
import org.orrery.sql.exec.plan.WindowCall;
import org.orrery.sql.exec.plan.WindowFrame;
import org.orrery.sql.exec.stream.ProjectOperator;
import org.orrery.sql.exec.top.TopOperator;

/**
 * The first rows of a sort over {@code count(*) OVER ()}, as applications ask for a page and the
 * number of all rows. The rows are counted on their way to the top-N, so the window keeps none, and
 * {@link WideRows} may spare their long strings.
 *
 * <p>That is valid where each call counts all rows, the sort's keys are columns of the window's
 * input, and the projections between have no volatile call and no effect.
 */
final class CountedPage implements Operator {

  private final PhysicalPlan.Sort sort;
  private final int callCount;
  private final int rowsWanted;
  private final OperatorFactory factory;
  private long rowCount;
  private @Nullable Operator page;

  private CountedPage(
      PhysicalPlan.Sort sort, int callCount, int rowsWanted, OperatorFactory factory) {
    this.sort = sort;
    this.callCount = callCount;
    this.rowsWanted = rowsWanted;
    this.factory = factory;
  }

  /** The wanted rows of a sort's input; null for other plans. EXPLAIN ANALYZE runs the window. */
  static @Nullable Operator of(PhysicalPlan.Sort sort, int rows, OperatorFactory factory) {
    PhysicalPlan below = sort.input();
    while (below instanceof PhysicalPlan.Project project) {
      below = project.input();
    }
    return below instanceof PhysicalPlan.Window window
            && onlyCounts(window)
            && factory.context().measures() == null
        ? of(sort.input(), sort.keys(), rows, factory)
        : null;
  }

  private static @Nullable Operator of(
      PhysicalPlan plan, List<SortKey> keys, int rows, OperatorFactory factory) {
    if (plan instanceof PhysicalPlan.Project(PhysicalPlan input, List<Expr> outputs)) {
      List<SortKey> below = ProjectOperator.orderOfInput(keys, outputs);
      Operator page = below == null ? null : of(input, below, rows, factory);
      return page == null ? null : new ProjectOperator(page, outputs, factory.expressions());
    }
    var window = (PhysicalPlan.Window) plan;
    int width = window.input().types().size();
    return keys.stream().allMatch(key -> key.column() < width)
        ? new CountedPage(
            new PhysicalPlan.Sort(window.input(), keys), window.calls().size(), rows, factory)
        : null;
  }

  private static boolean onlyCounts(PhysicalPlan.Window window) {
    return window.partition().isEmpty()
        && window.order().isEmpty()
        && window.calls().stream().allMatch(CountedPage::countsAll);
  }

  /** Without an order all rows are peers, so a frame up to the row's last peer has them all. */
  private static boolean countsAll(WindowCall call) {
    WindowFrame<Expr> frame = call.frame();
    return Oids.isBuiltIn(call.function().oid())
        && call.function().name().equals("count")
        && call.arguments().isEmpty()
        && call.filter() < 0
        && frame.exclusion() == WindowFrame.Exclusion.NO_OTHERS
        && frame.start().kind() == WindowFrame.BoundKind.UNBOUNDED_PRECEDING
        && (frame.end().kind() == WindowFrame.BoundKind.UNBOUNDED_FOLLOWING
            || (frame.end().kind() == WindowFrame.BoundKind.CURRENT_ROW
                && frame.unit() == WindowFrame.Unit.RANGE));
  }

  @Override
  public @Nullable Batch next() {
    if (page == null) {
      Operator few = WideRows.candidates(sort, List.of(), rowsWanted, factory, this::counting);
      page =
          few == null
              ? counting(sort)
              : new TopOperator(few, sort, rowsWanted, factory.context(), null);
    }
    Batch batch = page.next();
    if (batch == null) {
      return null;
    }
    var counts = new long[batch.rowCount()];
    Arrays.fill(counts, rowCount);
    int width = batch.columns().length;
    Vector[] columns = Arrays.copyOf(batch.columns(), width + callCount);
    Arrays.fill(columns, width, columns.length, new LongVector(counts));
    var counted = new Batch(columns, batch.rowCount());
    counted.select(batch.selection(), batch.size());
    return counted;
  }

  /** The first rows of a sort, which reads and counts all rows before it gives one. */
  private Operator counting(PhysicalPlan.Sort of) {
    rowCount = 0;
    Operator input = factory.create(of.input());
    var counted =
        new Operator() {
          @Override
          public @Nullable Batch next() {
            Batch batch = input.next();
            rowCount += batch == null ? 0 : batch.size();
            return batch;
          }

          @Override
          public void close() {
            input.close();
          }
        };
    return new TopOperator(counted, of, rowsWanted, factory.context(), null);
  }

  @Override
  public void close() {
    if (page != null) {
      page.close();
    }
  }
}
