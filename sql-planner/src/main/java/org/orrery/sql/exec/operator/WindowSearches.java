package org.orrery.sql.exec.operator;

import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.orrery.data.Batch;
import org.orrery.data.type.BuiltinTypes;
import org.orrery.sql.exec.ExecutionContext;
import org.orrery.sql.exec.Operator;
import org.orrery.sql.exec.plan.Expr;
import org.orrery.sql.exec.plan.PhysicalPlan;
import org.orrery.sql.exec.plan.Plans;
import org.orrery.sql.exec.plan.SortKey;
import org.orrery.sql.exec.rows.QueryMemory;
import org.orrery.sql.exec.rows.RowStore;
import org.orrery.sql.exec.sort.SortOperator;
import org.orrery.sql.exec.stream.Restreamed;
import org.orrery.sql.exec.top.TopOperator;
import org.orrery.sql.exec.top.WindowEnds;

/**
 * Finds the first rows that meet a condition on a window's results, such as the last gap of a
 * series or the row at which a running total reaches a value. The window is computed for a few rows
 * at that end of its order ({@link WindowEnds}), then for more, and at last for all. One execution,
 * one thread.
 */
final class WindowSearches {

  /** The second try still fits into one batch with its neighbours, as joins and partitions need. */
  private static final int FIRST_ROWS = 120;

  private static final int GROWTH = 8;

  /** A try has at least so many rows for each wanted one. */
  private static final int ROWS_A_WANTED_ROW = 4;

  /** A try has at most this part of the tables' rows, since rows in order cost more. */
  private static final int SHARE = 128;

  /** No further try follows once this part of the tables' rows has been scanned. */
  private static final int SCANNED_SHARE = 16;

  /** A window's end, and the sort of stored rows with which it begins. */
  private record End(PhysicalPlan plan, PhysicalPlan.Sort sort) {}

  private record Size(List<SortKey> order, int rowCount) {}

  private final OperatorFactory factory;
  private final ExecutionContext context;
  private final Misses misses = new Misses();

  /** By the node itself, so that each run of a subquery has the same nodes in its place. */
  private final IdentityHashMap<PhysicalPlan, Map<Size, End>> ends = new IdentityHashMap<>(1);

  WindowSearches(OperatorFactory factory) {
    this.factory = factory;
    this.context = factory.context();
  }

  /** Whether a plan is a window below filters and projections, with at least one filter. */
  static boolean maySuit(PhysicalPlan plan) {
    return plan instanceof PhysicalPlan.Project project
        ? maySuit(project.input())
        : plan instanceof PhysicalPlan.Filter && window(plan) != null;
  }

  private static PhysicalPlan.@Nullable Window window(PhysicalPlan plan) {
    return switch (plan) {
      case PhysicalPlan.Project project -> window(project.input());
      case PhysicalPlan.Filter filter -> window(filter.input());
      case PhysicalPlan.Window window when window.first() == null -> window;
      default -> null;
    };
  }

  /**
   * The first rows of a plan that {@link #maySuit}; null where a search is not likely to pay.
   *
   * @param order empty if any rows will do
   * @param whole finds these rows among all
   */
  @Nullable Operator start(
      PhysicalPlan plan, List<SortKey> order, long rowsWanted, Supplier<Operator> whole) {
    if (rowsWanted == 0
        || rowsWanted > SortOperator.TOP_ROWS_MAX
        || !context.hasTables()
        || !Plans.isPure(plan)) {
      return null;
    }
    var search = new Search(plan, order, (int) rowsWanted, whole);
    int missed = misses.before(plan);
    if (missed < 0) {
      return null;
    }
    // A miss unless a try finds the rows.
    misses.add(plan, missed);
    return search.nextEnd() == null ? null : search;
  }

  /** So many first rows of the window below a plan; null when they depend on all rows. */
  private static @Nullable End end(PhysicalPlan plan, List<SortKey> order, int rowCount) {
    if (plan instanceof PhysicalPlan.Project project) {
      return end(project.input(), WindowEnds.orderBelow(project, order), rowCount);
    }
    if (plan instanceof PhysicalPlan.Filter filter) {
      return end(filter.input(), order, rowCount);
    }
    var count = new Expr.Constant((long) rowCount, BuiltinTypes.INT8);
    PhysicalPlan first = WindowEnds.first(plan, order, count);
    PhysicalPlan.Sort sort = first == null ? null : lowestSort(first);
    // The planner may have limited the input already.
    return first == null
            || sort == null
            || Plans.has(((PhysicalPlan.Window) plan).input(), PhysicalPlan.Limit.class::isInstance)
        ? null
        : new End(first, sort);
  }

  /** The last sort below a limit that windows, sorts and projections lead down to. */
  private static PhysicalPlan.@Nullable Sort lowestSort(PhysicalPlan plan) {
    PhysicalPlan.Sort lowest = null;
    PhysicalPlan node = plan;
    while (node instanceof PhysicalPlan.Limit
        || node instanceof PhysicalPlan.Sort
        || node instanceof PhysicalPlan.Window
        || node instanceof PhysicalPlan.Project) {
      PhysicalPlan input = Plans.inputs(node).getFirst();
      if (node instanceof PhysicalPlan.Limit && input instanceof PhysicalPlan.Sort sort) {
        lowest = sort;
      }
      node = input;
    }
    return lowest;
  }

  /** One run of a plan. */
  private final class Search implements Operator {
    private final PhysicalPlan plan;
    private final List<SortKey> order;
    private final int rowsWanted;
    private final Supplier<Operator> whole;
    private final long tableRows;
    private final long scannedBefore = context.scannedRows();

    /** How many of the window's rows the next try asks for, and how many the last one has got. */
    private int rowCount = FIRST_ROWS;

    private long rowsGot;
    private @Nullable End next;
    private @Nullable RowStore found;
    private @Nullable Operator instead;
    private @Nullable Supplier<@Nullable Batch> result;

    Search(PhysicalPlan plan, List<SortKey> order, int rowsWanted, Supplier<Operator> whole) {
      this.plan = plan;
      this.order = order;
      this.rowsWanted = rowsWanted;
      this.whole = whole;
      this.tableRows = Plans.tableRows(plan, context);
      while (rowCount < ROWS_A_WANTED_ROW * rowsWanted) {
        rowCount *= GROWTH;
      }
    }

    /** Chooses the next try; null if all rows are to be computed. */
    @Nullable End nextEnd() {
      next = null;
      if (rowCount <= Math.min(SortOperator.TOP_ROWS_MAX, tableRows / SHARE)
          && context.scannedRows() - scannedBefore <= tableRows / SCANNED_SHARE) {
        End end =
            ends.computeIfAbsent(plan, _ -> new HashMap<>())
                .computeIfAbsent(new Size(order, rowCount), _ -> end(plan, order, rowCount));
        next = end != null && EarlyRows.comeSoon(end.sort(), rowCount, factory) ? end : null;
      }
      return next;
    }

    @Override
    public @Nullable Batch next() {
      result = result == null ? search() : result;
      return result.get();
    }

    private Supplier<@Nullable Batch> search() {
      for (End end = next; end != null; end = nextEnd()) {
        RowStore rows = among(end.plan());
        if (rows.rowCount() >= rowsWanted || rowsGot < rowCount) {
          misses.forget(plan);
          return rows.reader()::next;
        }
        rows.close();
        rowCount *= GROWTH;
      }
      instead = whole.get();
      return instead::next;
    }

    /** The first rows that pass among those of a window's end. */
    private RowStore among(PhysicalPlan end) {
      QueryMemory.Share memory = context.memory().share("A window");
      var rows = new RowStore(plan.types(), memory);
      found = rows;
      rowsGot = 0;
      Operator passed = Restreamed.of(plan, factory, _ -> counted(factory.create(end)));
      try (Operator first =
          order.isEmpty()
              ? passed
              : new TopOperator(
                  passed, new PhysicalPlan.Sort(plan, order), rowsWanted, context, null)) {
        for (Batch batch = first.next();
            batch != null;
            batch = rows.rowCount() < rowsWanted ? first.next() : null) {
          rows.append(batch, 0, Math.min(batch.size(), rowsWanted - rows.rowCount()));
        }
      }
      return rows;
    }

    private Operator counted(Operator rows) {
      return new Operator() {
        @Override
        public @Nullable Batch next() {
          Batch batch = rows.next();
          rowsGot += batch == null ? 0 : batch.size();
          return batch;
        }

        @Override
        public void close() {
          rows.close();
        }
      };
    }

    @Override
    public void close() {
      if (found != null) {
        found.close();
      }
      if (instead != null) {
        instead.close();
      }
    }
  }
}
