package org.orrery.sql.largeobject;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.Invariant;
import org.orrery.base.limit.HeapGuard;
import org.orrery.data.Batch;
import org.orrery.data.type.BuiltinTypes;
import org.orrery.data.type.SqlType;
import org.orrery.sql.exec.operator.Executor;
import org.orrery.sql.session.PlannedStatement;
import org.orrery.sql.session.SessionAccess;

/** The contents of large objects as rows. Pages that are missing are zeros. */
final class LargeObjectStore {

  /** Bytes of a page. */
  static final int PAGE_BYTES = 16_384;

  /** How many pages of a long object are read by one statement: 4 MiB. */
  private static final long PAGES_AT_ONCE = 256;

  private static final SqlType OID = BuiltinTypes.OID;
  private static final SqlType INT4 = BuiltinTypes.INT4;

  private final SessionAccess session;

  LargeObjectStore(SessionAccess session) {
    this.session = session;
  }

  /** A piece of an object. */
  record Page(long number, byte[] data) {
    /** The offset behind its last byte. */
    long end() {
      return number * PAGE_BYTES + data.length;
    }

    /** Copies what it has of the object's bytes from an offset on. */
    void copyTo(byte[] target, long offset) {
      long start = number * PAGE_BYTES;
      long from = Math.max(offset, start);
      long to = Math.min(offset + target.length, end());
      if (from < to) {
        System.arraycopy(
            data, (int) (from - start), target, (int) (from - offset), (int) (to - from));
      }
    }
  }

  private List<List<@Nullable Object>> run(
      String sql, List<SqlType> types, @Nullable Object... values) {
    var rows = new ArrayList<List<@Nullable Object>>();
    forEachRow(sql, types, Arrays.asList(values), rows::add);
    return rows;
  }

  private void forEachRow(
      String sql,
      List<SqlType> types,
      List<@Nullable Object> values,
      Consumer<List<@Nullable Object>> visitor) {
    PlannedStatement plan = session.planOwn(sql, types);
    Executor.run(
        plan.plan(),
        session.execution(values, session.snapshot()),
        batch -> forEachRow(batch, visitor));
  }

  private static void forEachRow(Batch batch, Consumer<List<@Nullable Object>> visitor) {
    for (int i = 0; i < batch.size(); i++) {
      var row = new ArrayList<@Nullable Object>();
      for (int column = 0; column < batch.columns().length; column++) {
        row.add(batch.column(column).get(batch.position(i)));
      }
      visitor.accept(row);
    }
  }

  private static long number(@Nullable Object value) {
    if (value instanceof Long number) {
      return number;
    }
    throw Invariant.broken("no number of a large object");
  }

  private static byte[] bytes(@Nullable Object value) {
    if (value instanceof byte[] bytes) {
      return bytes;
    }
    throw Invariant.broken("no page of a large object");
  }

  /** The role that owns an object; 0 when there is no such object. */
  int owner(int oid) {
    var rows =
        run(
            "SELECT owner FROM pg_toast.large_object WHERE loid = $1",
            List.of(OID),
            Integer.toUnsignedLong(oid));
    return rows.isEmpty() ? 0 : (int) number(rows.getFirst().getFirst());
  }

  /** All objects with their owners, by OID. */
  List<int[]> all() {
    return run("SELECT loid, owner FROM pg_toast.large_object ORDER BY loid", List.of()).stream()
        .map(row -> new int[] {(int) number(row.get(0)), (int) number(row.get(1))})
        .toList();
  }

  void create(int oid, int owner) {
    run(
        "INSERT INTO pg_toast.large_object VALUES ($1, $2)",
        List.of(OID, OID),
        Integer.toUnsignedLong(oid),
        Integer.toUnsignedLong(owner));
  }

  void give(int oid, int owner) {
    run(
        "UPDATE pg_toast.large_object SET owner = $2 WHERE loid = $1",
        List.of(OID, OID),
        Integer.toUnsignedLong(oid),
        Integer.toUnsignedLong(owner));
  }

  void remove(int oid) {
    run(
        "DELETE FROM pg_toast.large_object WHERE loid = $1",
        List.of(OID),
        Integer.toUnsignedLong(oid));
    removePages(oid, 0);
  }

  private void removePages(int oid, long first) {
    run(
        "DELETE FROM pg_toast.large_object_page WHERE loid = $1 AND page >= $2",
        List.of(OID, INT4),
        Integer.toUnsignedLong(oid),
        first);
  }

  /** Shows the pages from {@code first} to {@code last} that there are, in no order. */
  private void forEachPage(int oid, long first, long last, Consumer<Page> visitor) {
    forEachRow(
        "SELECT page, data FROM pg_toast.large_object_page"
            + " WHERE loid = $1 AND page >= $2 AND page <= $3",
        List.of(OID, INT4, INT4),
        Arrays.asList(Integer.toUnsignedLong(oid), first, last),
        row -> visitor.accept(new Page(number(row.get(0)), bytes(row.get(1)))));
  }

  /** Shows all pages of an object in order; only a few are in memory at a time. */
  void forEachPage(int oid, Consumer<Page> visitor) {
    forEachRow(
        "SELECT DISTINCT page / $2 FROM pg_toast.large_object_page WHERE loid = $1 ORDER BY 1",
        List.of(OID, INT4),
        Arrays.asList(Integer.toUnsignedLong(oid), PAGES_AT_ONCE),
        row -> {
          long first = number(row.getFirst()) * PAGES_AT_ONCE;
          pages(oid, first, first + PAGES_AT_ONCE - 1).forEach(visitor);
        });
  }

  /** A few pages, in order. */
  private List<Page> pages(int oid, long first, long last) {
    var pages = new ArrayList<Page>();
    forEachPage(oid, first, last, pages::add);
    pages.sort(Comparator.comparingLong(Page::number));
    return pages;
  }

  /** The bytes of one page; none if it is missing. */
  private byte[] page(int oid, long number) {
    var rows =
        run(
            "SELECT data FROM pg_toast.large_object_page WHERE loid = $1 AND page = $2",
            List.of(OID, INT4),
            Integer.toUnsignedLong(oid),
            number);
    return rows.isEmpty() ? new byte[0] : bytes(rows.getFirst().getFirst());
  }

  /** Length in bytes. Only the last page's data is read. */
  long size(int oid) {
    var last =
        run(
            "SELECT page, length(data) FROM pg_toast.large_object_page"
                + " WHERE loid = $1"
                + " AND page = (SELECT max(page) FROM pg_toast.large_object_page WHERE loid = $1)",
            List.of(OID),
            Integer.toUnsignedLong(oid));
    return last.isEmpty()
        ? 0
        : number(last.getFirst().get(0)) * PAGE_BYTES + number(last.getFirst().get(1));
  }

  /** At most {@code length} bytes from an offset on; fewer at the end. */
  byte[] read(int oid, long offset, long length) {
    // Most reads are short and end inside of a page, so they need not know the object's size.
    long wanted = offset + length;
    List<Page> near =
        length > 0 && length <= PAGE_BYTES
            ? pages(oid, offset / PAGE_BYTES, (wanted - 1) / PAGE_BYTES)
            : List.of();
    boolean isInside = !near.isEmpty() && near.getLast().end() >= wanted;
    long end = isInside ? wanted : Math.min(size(oid), wanted);
    if (end <= offset) {
      return new byte[0];
    }
    byte[] result = HeapGuard.allocate(end - offset, () -> new byte[(int) (end - offset)]);
    if (isInside) {
      near.forEach(page -> page.copyTo(result, offset));
      return result;
    }
    long last = (end - 1) / PAGE_BYTES;
    for (long first = offset / PAGE_BYTES; first <= last; first += PAGES_AT_ONCE) {
      long to = Math.min(last, first + PAGES_AT_ONCE - 1);
      forEachPage(oid, first, to, page -> page.copyTo(result, offset));
    }
    return result;
  }

  /** Writes bytes at an offset, over any existing bytes. */
  void write(int oid, long offset, byte[] bytes) {
    int done = 0;
    while (done < bytes.length) {
      long number = (offset + done) / PAGE_BYTES;
      int at = (int) ((offset + done) % PAGE_BYTES);
      int count = Math.min(PAGE_BYTES - at, bytes.length - done);
      byte[] old = count == PAGE_BYTES ? new byte[0] : page(oid, number);
      byte[] page = Arrays.copyOf(old, Math.max(old.length, at + count));
      System.arraycopy(bytes, done, page, at, count);
      put(oid, number, page);
      done += count;
    }
  }

  private void put(int oid, long number, byte[] data) {
    run(
        "INSERT INTO pg_toast.large_object_page VALUES ($1, $2, $3)"
            + " ON CONFLICT (loid, page) DO UPDATE SET data = excluded.data",
        List.of(OID, INT4, BuiltinTypes.BYTEA),
        Integer.toUnsignedLong(oid),
        number,
        data);
  }

  /** Cuts an object, or makes it longer by zeros. */
  void truncate(int oid, long length) {
    long size = size(oid);
    if (length > size) {
      write(oid, length - 1, new byte[1]);
      return;
    }
    long number = length / PAGE_BYTES;
    int rest = (int) (length % PAGE_BYTES);
    if (rest > 0) {
      put(oid, number, Arrays.copyOf(page(oid, number), rest));
    }
    removePages(oid, rest == 0 ? number : number + 1);
  }
}
