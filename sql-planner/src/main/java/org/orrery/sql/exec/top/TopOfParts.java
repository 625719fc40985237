package org.orrery.sql.exec.top;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.Iterator;
import java.util.List;
import java.util.Objects;
import java.util.PriorityQueue;
import org.jspecify.annotations.Nullable;
import org.orrery.data.Batch;
import org.orrery.data.PlainOrder;
import org.orrery.data.type.BuiltinTypes;
import org.orrery.sql.exec.Operator;
import org.orrery.sql.exec.eval.Operators;
import org.orrery.sql.exec.join.FewRows;
import org.orrery.sql.exec.plan.KeyRange;
import org.orrery.sql.exec.plan.PartitionChoice;
import org.orrery.sql.exec.plan.PhysicalPlan;
import org.orrery.sql.exec.plan.Plans;
import org.orrery.sql.exec.plan.ScanOrder;
import org.orrery.sql.exec.scan.Pipelines;
import org.orrery.sql.exec.stream.MeasuredOperator;
import org.orrery.storage.api.ScanRequest.ColumnRange;

/**
 * The first rows of a sort over several parts, such as partitions, are among the first rows of each
 * part, which may come from an index. Where bounds of partitions hold for the first key, the best
 * partitions are read first, and no more of them than it takes. One execution, one thread.
 */
public final class TopOfParts {

  private final PhysicalPlan.Sort sort;
  private final int rows;
  private final PhysicalPlan.Append append;

  /** The sort's order of the values of its first key. */
  private final Comparator<Object> order;

  /** By their positions in the union; made when they are first asked for. */
  private final @Nullable Part[] parts;

  /**
   * A part.
   *
   * @param first its first rows
   * @param best no row has a first key before this value; null when that is not known
   * @param worst no row has a first key behind this value; null when that is not known
   */
  private record Part(PhysicalPlan first, @Nullable Object best, @Nullable Object worst) {}

  /** So many rows have been found whose first key is not behind a value. */
  private record Found(Object worst, long rowCount) {}

  private TopOfParts(PhysicalPlan.Sort sort, int rows, PhysicalPlan.Append append) {
    this.sort = sort;
    this.rows = rows;
    this.append = append;
    this.order =
        sort.keys().getFirst().isDescending()
            ? (a, b) -> PlainOrder.compare(b, a)
            : PlainOrder::compare;
    this.parts = new @Nullable Part[append.inputs().size()];
  }

  /** The parts of a sort's input; null when it has none. */
  public static @Nullable TopOfParts of(PhysicalPlan.Sort sort, int rows) {
    PhysicalPlan plan = sort.input();
    while (plan instanceof PhysicalPlan.Project || plan instanceof PhysicalPlan.Filter) {
      plan = Plans.inputs(plan).getFirst();
    }
    return plan instanceof PhysicalPlan.Append append ? new TopOfParts(sort, rows, append) : null;
  }

  /** How many rows are wanted. */
  public int rows() {
    return rows;
  }

  /** The union of the parts. */
  public PhysicalPlan.Append append() {
    return append;
  }

  /**
   * Whether all parts are scans that may be read again, and keep the first key's values. One of
   * several need not, as a parent lacks the indexes of its children.
   */
  public boolean areScans() {
    int computing = 0;
    for (PhysicalPlan input : append.inputs()) {
      PhysicalPlan part = Pipelines.with(sort.input(), input);
      if (!Pipelines.mayReadAgain(part)) {
        return false;
      }
      computing += storedKey(part) < 0 ? 1 : 0;
    }
    return computing <= (parts.length > 1 ? 1 : 0);
  }

  /** Whether the first rows are found soon: by the bounds of partitions, or by indexes. */
  public boolean areOrdered() {
    if (!areScans()) {
      return false;
    }
    int unordered = 0;
    for (int i = 0; i < parts.length; i++) {
      PhysicalPlan part = Pipelines.with(sort.input(), append.inputs().get(i));
      unordered += range(part, i) != null || isIndexed(part) ? 0 : 1;
    }
    // A default partition has no bounds.
    return unordered <= 1;
  }

  private boolean isIndexed(PhysicalPlan part) {
    int column = storedKey(part);
    return column >= 0 && FewRows.isIndexed(Objects.requireNonNull(Pipelines.scan(part)), column);
  }

  private int storedKey(PhysicalPlan part) {
    PhysicalPlan.TableScan scan = Objects.requireNonNull(Pipelines.scan(part));
    return IndexOrders.column(part, scan, sort.keys().getFirst());
  }

  private Part part(int position) {
    Part part = parts[position];
    if (part == null) {
      PhysicalPlan plan = Pipelines.with(sort.input(), append.inputs().get(position));
      PhysicalPlan first = Plans.first(new PhysicalPlan.Sort(plan, sort.keys()), rows);
      ColumnRange range = range(plan, position);
      boolean isDescending = sort.keys().getFirst().isDescending();
      part =
          range == null
              ? new Part(first, null, null)
              : isDescending
                  ? new Part(first, range.high(), range.low())
                  : new Part(first, range.low(), range.high());
      parts[position] = part;
    }
    return part;
  }

  /** The range that the first key of all rows of a part lies in; null when none is known. */
  private @Nullable ColumnRange range(PhysicalPlan part, int position) {
    PartitionChoice choice = append.choice();
    PhysicalPlan.TableScan scan = Pipelines.scan(part);
    int column = Pipelines.scanColumn(part, sort.keys().getFirst().column());
    // The bounds of texts may be in the order of a collation.
    if (choice == null
        || scan == null
        || column < 0
        || ScanOrder.isSame(scan.columnTypes().get(column), BuiltinTypes.TEXT)) {
      return null;
    }
    for (KeyRange key : choice.keys().get(position)) {
      if (key.column() == scan.columns().get(column)
          && !key.mayBeNull()
          && key.values().size() == 1) {
        return key.values().getFirst();
      }
    }
    return null;
  }

  /**
   * Rows in no order, among which the wanted ones are.
   *
   * @param chosen the positions of the union's inputs that may have rows
   */
  public Operator start(List<Integer> chosen, Operators factory) {
    var waiting = new ArrayList<Part>(chosen.size());
    chosen.forEach(position -> waiting.add(part(position)));
    waiting.sort(Comparator.comparing(Part::best, Comparator.nullsFirst(order)));
    Operator first = new BestFirst(waiting.iterator(), factory);
    // The union and the nodes above it do not run themselves; they count the parts' first rows.
    for (PhysicalPlan link = sort.input(); ; link = Plans.inputs(link).getFirst()) {
      first = MeasuredOperator.of(link, first, factory.context(), null);
      if (link instanceof PhysicalPlan.Append) {
        return first;
      }
    }
  }

  /** Reads parts until enough rows are known to come before all rows of the remaining parts. */
  private final class BestFirst implements Operator {
    private final Iterator<Part> waiting;
    private final Operators factory;
    private final PriorityQueue<Found> found =
        new PriorityQueue<>(Comparator.comparing(Found::worst, order));
    private long rowsBefore;
    private @Nullable Operator current;
    private @Nullable Object currentWorst;

    BestFirst(Iterator<Part> waiting, Operators factory) {
      this.waiting = waiting;
      this.factory = factory;
    }

    @Override
    public @Nullable Batch next() {
      while (true) {
        Batch batch = current == null ? null : current.next();
        if (batch != null) {
          if (currentWorst != null) {
            found.add(new Found(currentWorst, batch.size()));
          }
          return batch;
        }
        close();
        Part part = waiting.hasNext() ? waiting.next() : null;
        if (part == null || isBeaten(part)) {
          return null;
        }
        currentWorst = part.worst();
        current = factory.create(part.first());
      }
    }

    private boolean isBeaten(Part part) {
      Object best = part.best();
      while (best != null && !found.isEmpty() && order.compare(found.element().worst(), best) < 0) {
        rowsBefore += found.remove().rowCount();
      }
      return rowsBefore >= rows;
    }

    @Override
    public void close() {
      if (current != null) {
        current.close();
        current = null;
      }
    }
  }
}
