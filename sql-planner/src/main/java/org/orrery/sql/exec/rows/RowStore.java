package org.orrery.sql.exec.rows;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.Invariant;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.base.limit.HeapGuard;
import org.orrery.data.Batch;
import org.orrery.data.BytesVector;
import org.orrery.data.Vector;
import org.orrery.data.type.SqlType;

/**
 * Rows kept as full batches, in memory until they are told to {@link #spill}: row {@code n} is at
 * {@code n % ROWS_MAX} of batch {@code n / ROWS_MAX}. The first batch grows with its rows, so that
 * small stores are small. Appended to by one thread; readable by many afterwards, or by one when
 * rows are in a file.
 */
public final class RowStore implements AutoCloseable {

  /** In the place of a row's number, for NULL. */
  public static final int NO_ROW = -1;

  /** More rows can only be read one after the other. */
  private static final int NUMBERED_ROWS_MAX = 2_000_000_000;

  private static final int ROWS = Batch.ROWS_MAX;

  private static final int GROWTH = 4;

  /** Heap that stays in use for each page in the file. */
  private static final int PAGE_BYTES = 32;

  /** Pages of a file that are kept in memory once they were read, for a reader that jumps. */
  private static final int CACHED_PAGES = 8;

  private final List<SqlType> types;
  private final List<Page> pages = new ArrayList<>();
  private @Nullable Page[] cached = new Page[1];
  private final QueryMemory.@Nullable Share share;
  private @Nullable SpillFile file;
  private long rowCount;
  private int capacity;
  private int weighedPages;
  private long weighedBytes;

  /** By column; null until a long string has come. */
  private @Nullable SharedStrings @Nullable [] shared;

  /** A batch of rows, in memory or in the file or both. */
  private static final class Page {
    static final long NOT_IN_FILE = -1;

    Vector @Nullable [] columns;
    long offset = NOT_IN_FILE;

    Page(Vector[] columns) {
      this.columns = columns;
    }
  }

  /** An empty store for rows of these types. */
  public RowStore(List<SqlType> types) {
    this(types, null);
  }

  /**
   * An empty store that must be closed.
   *
   * @param share is told of each full page, has the rows put into a file once memory is short, and
   *     is closed with the store
   */
  public RowStore(List<SqlType> types, QueryMemory.@Nullable Share share) {
    this.types = List.copyOf(types);
    this.share = share;
  }

  /**
   * An empty store that may be read at several places by turns. Of its file it keeps some pages in
   * memory, where other stores keep one.
   */
  public static RowStore forJumps(List<SqlType> types) {
    var rows = new RowStore(types);
    rows.cached = new Page[CACHED_PAGES];
    return rows;
  }

  /** Types of the columns. */
  public List<SqlType> types() {
    return types;
  }

  /**
   * Rows held.
   *
   * @throws OrreryException {@code 54000} when they are too many to have numbers
   */
  public int rowCount() {
    return numbered(rowCount);
  }

  /** A row's number, or a count of rows; {@code 54000} if that is too large for random access. */
  public static int numbered(long row) {
    if (row > NUMBERED_ROWS_MAX) {
      throw OrreryException.of(
          SqlState.PROGRAM_LIMIT_EXCEEDED,
          "a step of the query needs more than %d rows at once",
          NUMBERED_ROWS_MAX);
    }
    return (int) row;
  }

  /**
   * Appends the selected rows of a batch.
   *
   * @throws org.orrery.base.error.OrreryException {@code 53200} when the heap has no room
   */
  public void append(Batch batch) {
    append(batch, 0, batch.size());
  }

  /** Appends {@code length} selected rows, from the {@code first}th on. */
  public void append(Batch batch, int first, int length) {
    int end = first + length;
    int done = first;
    while (done < end) {
      Vector[] page = pageForAppend(end - done);
      int start = (int) (rowCount % ROWS);
      int count = Math.min(ROWS - start, end - done);
      for (int column = 0; column < page.length; column++) {
        if (!appendShared(column, batch.column(column), batch.selection(), done, count)) {
          VectorCopy.append(batch, column, done, count, page[column], start);
        }
      }
      rowCount += count;
      done += count;
    }
  }

  /** Whether some rows of a column have been appended without a copy of their strings. */
  private boolean appendShared(
      int column, Vector source, int @Nullable [] selection, int first, int count) {
    if (!(source instanceof BytesVector strings)) {
      return false;
    }
    SharedStrings known = shared == null ? null : shared[column];
    if (known == null) {
      if (file != null || !RepeatWatch.seesLong(strings, selection, first, count)) {
        return false;
      }
      known = new SharedStrings(this, column);
      shared = shared == null ? new SharedStrings[types.size()] : shared;
      shared[column] = known;
    }
    return known.append(strings, selection, first, count);
  }

  /** Gives the page of a row another vector with the same values. */
  void replace(int row, int column, Vector values) {
    pageOf(row)[column] = values;
    weighedPages = 0;
    weighedBytes = 0;
  }

  private @Nullable CodedStrings coded(int column) {
    SharedStrings strings = shared == null ? null : shared[column];
    return strings == null ? null : strings.coded();
  }

  /** Whether a column keeps each of its strings once, and none of them packed. */
  public boolean sharesStrings(int column) {
    return coded(column) != null;
  }

  /**
   * Takes the rows of several stores in memory, which are not used afterwards. Full pages are not
   * copied, so the rows do not keep their order.
   */
  public static RowStore of(List<RowStore> parts) {
    if (parts.size() == 1) {
      return parts.getFirst();
    }
    var all = new RowStore(parts.getFirst().types);
    for (RowStore part : parts) {
      all.pages.addAll(part.pages.subList(0, part.movablePages()));
    }
    all.rowCount = (long) all.pages.size() * ROWS;
    for (RowStore part : parts) {
      for (int row = part.movablePages() * ROWS; row < part.rowCount(); row += ROWS) {
        all.append(new Batch(part.pageOf(row), Math.min(ROWS, part.rowCount() - row)));
      }
    }
    return all;
  }

  /** The full pages; none if they share strings, which another store has to learn. */
  private int movablePages() {
    return IntStream.range(0, types.size()).anyMatch(this::sharesStrings) ? 0 : rowCount() / ROWS;
  }

  /** A column of the rows that are in the store now, none of which may be in a file. */
  public PagedColumn paged(int column) {
    var vectors = new Vector[pages.size()];
    Arrays.setAll(vectors, number -> page(number)[column]);
    CodedStrings strings = coded(column);
    return new PagedColumn(vectors, rowCount(), strings == null ? null : strings.view());
  }

  /** Appends one row, which is at {@code position} of a batch; returns its number. */
  public int appendRow(Vector[] source, int position) {
    Vector[] page = pageForAppend(1);
    int number = rowCount();
    int row = number % ROWS;
    for (int column = 0; column < page.length; column++) {
      if (!appendShared(column, source[column], null, position, 1)) {
        page[column].copyFrom(source[column], position, row);
      }
    }
    rowCount++;
    return number;
  }

  /** The page of the next row, with room for {@code wanted} rows or up to its end. */
  private Vector[] pageForAppend(int wanted) {
    int used = (int) (rowCount % ROWS);
    if (used == 0 && rowCount / ROWS == pages.size()) {
      capacity = pages.isEmpty() ? Math.min(ROWS, wanted) : ROWS;
      if (!pages.isEmpty()) {
        if (share != null) {
          share.hold(this);
        }
        HeapGuard.require(8L * ROWS * types.size());
      }
      addPage(VectorCopy.allocate(types, capacity));
    } else if (used + wanted > capacity && capacity < ROWS) {
      capacity = Math.min(ROWS, Math.max(capacity * GROWTH, used + wanted));
      Vector[] larger = VectorCopy.allocate(types, capacity);
      Vector[] page = page(pages.size() - 1);
      for (int column = 0; column < page.length; column++) {
        if (page[column].capacity() >= capacity) {
          larger[column] = page[column];
        } else {
          VectorCopy.gather(page[column], null, 0, used, larger[column], 0);
        }
      }
      pages.getLast().columns = larger;
    }
    return page(pages.size() - 1);
  }

  private void addPage(Vector[] page) {
    SpillFile spilled = file;
    if (spilled != null && !pages.isEmpty()) {
      write(pages.getLast(), spilled);
    }
    pages.add(new Page(page));
  }

  private static void write(Page page, SpillFile target) {
    Vector[] columns = page.columns;
    if (columns != null && page.offset == Page.NOT_IN_FILE) {
      long offset = target.position();
      target.append(new Batch(columns, ROWS));
      page.offset = offset;
      page.columns = null;
    }
  }

  /** Appends rows without a copy, behind full pages. No rows may follow a page that is not full. */
  public void adopt(Vector[] page, int count) {
    Invariant.check(rowCount == (long) pages.size() * ROWS, "the earlier pages are full");
    shared = null;
    addPage(page);
    capacity = count;
    rowCount += count;
  }

  /** Puts all pages but the last into a file, including later pages. */
  public void spill(SpillFiles files) {
    if (file == null && pages.size() > 1) {
      SpillFile spilled = files.create(types);
      file = spilled;
      pages.subList(0, pages.size() - 1).forEach(page -> write(page, spilled));
      weighedPages = 0;
      weighedBytes = 0;
    }
  }

  /** Whether rows are in a file. */
  public boolean isFiled() {
    return file != null;
  }

  /** Bytes of all rows, in memory or in the file, roughly; a shared string counts for each row. */
  public long valueBytes() {
    if (file != null) {
      return file.position();
    }
    long bytes = retainedBytes();
    for (int column = 0; shared != null && column < shared.length; column++) {
      SharedStrings strings = shared[column];
      bytes += strings == null ? 0 : strings.valueBytes();
    }
    return bytes;
  }

  private Vector[] page(int number) {
    Page page = pages.get(number);
    Vector[] columns = page.columns;
    return columns != null ? columns : read(page, number % cached.length);
  }

  private Vector[] read(Page page, int slot) {
    SpillFile spilled = file;
    if (spilled == null) {
      throw Invariant.broken("rows of a closed store are read");
    }
    Page before = cached[slot];
    if (before != null) {
      before.columns = null;
    }
    Vector[] columns = spilled.read(page.offset).columns();
    page.columns = columns;
    cached[slot] = page;
    return columns;
  }

  /** Removes the file, if there is one; the rows must not be used any more. Idempotent. */
  @Override
  public void close() {
    if (share != null) {
      share.close();
    }

    SpillFile spilled = file;
    if (spilled != null) {
      file = null;
      spilled.close();
    }
  }

  /** A column of the page that holds row {@code page × ROWS_MAX} and on. */
  public Vector column(int page, int column) {
    return page(page)[column];
  }

  /** The column vector that holds a row; the row is at {@code row % ROWS_MAX}. */
  public Vector columnOf(int row, int column) {
    return page(row / ROWS)[column];
  }

  /** The columns of the page that holds a row. */
  public Vector[] pageOf(int row) {
    return page(row / ROWS);
  }

  /** Position of a row in its page. */
  public static int positionOf(int row) {
    return row & (ROWS - 1);
  }

  /**
   * Copies a column of {@code count} rows, given by number from {@code first} on, to {@code target}
   * from 0 on, whose rows must be fresh. Rows of one page in a row are copied by one loop. {@link
   * #NO_ROW} gives NULL.
   */
  public void gather(int column, int[] rows, int first, int count, Vector target) {
    var positions = new int[count];
    int start = 0;
    while (start < count) {
      int row = rows[first + start];
      if (row == NO_ROW) {
        target.setNull(start++);
        continue;
      }
      int end = start;
      int signs = 0;
      // A position without a row gets the value before it, under its NULL.
      for (; end < count && (rows[first + end] ^ row) < ROWS; end++) {
        signs |= rows[first + end];
        row = rows[first + end] == NO_ROW ? row : rows[first + end];
        positions[end] = positionOf(row);
      }
      Vector source = columnOf(row, column);
      if (end == start + 1) {
        target.copyFrom(source, positions[start], start);
      } else {
        VectorCopy.gather(source, positions, start, end - start, target, start);
      }
      for (; signs < 0 && start < end; start++) {
        if (rows[first + start] == NO_ROW) {
          target.setNull(start);
        }
      }
      start = end;
    }
  }

  /** A reader from the first row. */
  public Reader reader() {
    return new Reader();
  }

  /** Bytes of heap held, roughly. Cheap: full pages are weighed once. */
  public long retainedBytes() {
    if (pages.isEmpty()) {
      return 0;
    }
    int last = pages.size() - 1;
    if (file != null) {
      return (1L + cached.length) * Vector.retainedBytes(page(last))
          + (long) PAGE_BYTES * pages.size()
          + file.retainedBytes();
    }
    while (weighedPages < last) {
      weighedBytes += weight(weighedPages++);
    }
    long bytes = weighedBytes + weight(last);
    for (int column = 0; shared != null && column < shared.length; column++) {
      CodedStrings strings = coded(column);
      bytes += strings == null ? 0 : strings.retainedBytes();
    }
    return bytes;
  }

  /** The heap of a page in memory, without the strings that it shares with the page before. */
  private long weight(int number) {
    Vector[] page = page(number);
    long bytes = Vector.retainedBytes(page);
    for (int column = 0; number > 0 && column < page.length; column++) {
      if (page[column] instanceof BytesVector strings) {
        bytes -= strings.bytesInCommon((BytesVector) page(number - 1)[column]);
      }
    }
    return bytes;
  }

  /** Goes through the store batch by batch. */
  public final class Reader {
    private int nextPage;

    /** The next rows, or null at the end. */
    public @Nullable Batch next() {
      long start = (long) nextPage * ROWS;
      if (start >= rowCount) {
        return null;
      }
      return new Batch(page(nextPage++), (int) Math.min(ROWS, rowCount - start));
    }
  }
}
