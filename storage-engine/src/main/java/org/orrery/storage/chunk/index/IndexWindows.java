package org.orrery.storage.chunk.index;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.orrery.data.PlainOrder;
import org.orrery.data.Vector;
import org.orrery.storage.api.IndexOrder;
import org.orrery.storage.api.ScanRequest;
import org.orrery.storage.api.ScanRequest.Branch;
import org.orrery.storage.api.ScanRequest.ColumnRange;
import org.orrery.storage.chunk.index.IndexPlace.Window;

/**
 * Finds the parts of an index that a request's rows are in. Each branch of an OR and each listed
 * value has its own window: single values of the first columns, then a range of the next. So a page
 * behind {@code (state, id) > ($1, $2)} begins at its first row, however many rows have that state.
 */
public final class IndexWindows {

  /** Beyond so many windows, a list counts as the range of its values. */
  private static final int WINDOWS_MAX = 1_024;

  private final ScanRequest request;
  private final IndexOrder order;
  private final List<Window> windows = new ArrayList<>(1);

  private IndexWindows(ScanRequest request, IndexOrder order) {
    this.request = request;
    this.order = order;
  }

  /** Windows that do not overlap, in the order in which they are to be read. */
  public static List<Window> of(ScanRequest request, IndexOrder order) {
    var found = new IndexWindows(request, order);
    List<Branch> branches = request.lookups().oneOf();
    if (branches.isEmpty()) {
      found.add(null, new Vector[0]);
    }
    for (Branch branch : branches) {
      found.add(branch, new Vector[0]);
    }
    return found.windows.size() < 2 ? found.windows : found.inOrder();
  }

  /** Adds the windows of a branch among the entries that begin with some values. */
  private void add(@Nullable Branch branch, Vector[] first) {
    if (first.length == order.columnIds().size()) {
      windows.add(new Window(new IndexPlace(first, false), new IndexPlace(first, true)));
      return;
    }
    int column = position(first.length);
    ColumnRange own = branch == null ? null : range(branch.ranges(), column);
    ColumnRange common = range(request.ranges(), column);
    if (request.lookups().nullColumns().contains(column)
        || (branch != null && branch.nullColumns().contains(column))) {
      if (own == null && common == null) {
        add(branch, with(first, null));
      }
    } else if (own != null) {
      add(branch, first, common == null ? own : both(own, common));
    } else if (common != null) {
      add(branch, first, common);
    } else if (first.length == order.fixedCount() && order.areNullsMoved()) {
      add(branch, first, new ColumnRange(column, null, null));
      add(branch, with(first, null));
    } else {
      windows.add(new Window(new IndexPlace(first, false), new IndexPlace(first, true)));
    }
  }

  private void add(@Nullable Branch branch, Vector[] first, ColumnRange range) {
    Object low = range.low();
    Object high = range.high();
    int width = low == null || high == null ? 1 : PlainOrder.compare(high, low);
    List<Object> listed = range.anyOf();
    if (low != null && width == 0) {
      add(branch, with(first, low));
    } else if (width > 0 && listed != null && windows.size() + listed.size() <= WINDOWS_MAX) {
      for (Object value : listed) {
        add(branch, with(first, value));
      }
    } else if (width > 0) {
      // An open range ends before the NULLs.
      windows.add(
          new Window(
              new IndexPlace(low == null ? first : with(first, low), false),
              new IndexPlace(with(first, high), high != null)));
    }
  }

  /** A range of the values that are in both, and perhaps of others. */
  private static ColumnRange both(ColumnRange a, ColumnRange b) {
    return new ColumnRange(
        a.column(),
        further(a.low(), b.low(), 1),
        further(a.high(), b.high(), -1),
        a.anyOf() == null ? b.anyOf() : a.anyOf());
  }

  private static @Nullable Object further(@Nullable Object a, @Nullable Object b, int sign) {
    return a == null || (b != null && sign * PlainOrder.compare(b, a) > 0) ? b : a;
  }

  private List<Window> inOrder() {
    windows.sort((a, b) -> a.start().compare(b.start()));
    var apart = new ArrayList<Window>(windows.size());
    for (Window next : windows) {
      Window last = apart.isEmpty() ? null : apart.getLast();
      if (last == null || areApart(last.end(), next.start())) {
        apart.add(next);
      } else if (next.end().compare(last.end()) > 0) {
        apart.set(apart.size() - 1, new Window(last.start(), next.end()));
      }
    }
    if (order.areNullsMoved()) {
      apart.sort((a, b) -> Boolean.compare(isOfNull(b), isOfNull(a)));
    }
    return order.isDescending() ? apart.reversed() : apart;
  }

  /**
   * Within a group that is read in the other direction, two windows would come in the wrong order.
   */
  private boolean areApart(IndexPlace end, IndexPlace start) {
    int turn = order.turns().isEmpty() ? Integer.MAX_VALUE : order.turns().getFirst();
    return end.compare(start) <= 0
        && (Math.min(end.values().length, start.values().length) <= turn
            || end.compareValues(start, turn) != 0);
  }

  /** Whether the first column that is not fixed is NULL in a window. */
  private boolean isOfNull(Window window) {
    Vector[] values = window.start().values();
    return values.length > order.fixedCount() && values[order.fixedCount()].isNull(0);
  }

  private Vector[] with(Vector[] first, @Nullable Object next) {
    Vector[] all = Arrays.copyOf(first, first.length + 1);
    all[first.length] =
        Vector.of(request.schema().columns().get(position(first.length)).kind(), next);
    return all;
  }

  /** The position in the schema of one of the index's columns. */
  private int position(int index) {
    return request.schema().indexOf(order.columnIds().get(index));
  }

  private static @Nullable ColumnRange range(List<ColumnRange> ranges, int column) {
    for (ColumnRange range : ranges) {
      if (range.column() == column) {
        return range;
      }
    }
    return null;
  }
}
