package org.orrery.sql.node.portal;

import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.data.Batch;
import org.orrery.data.type.SqlType;
import org.orrery.sql.exec.RowMoves.Place;
import org.orrery.sql.exec.plan.Plans;
import org.orrery.sql.exec.plan.RowIdColumns;
import org.orrery.sql.exec.rows.QueryMemory;
import org.orrery.sql.exec.rows.RowStore;
import org.orrery.sql.parser.ast.UtilityStatement.Fetch;
import org.orrery.sql.session.PlannedStatement;

/**
 * A cursor's position, and the rows that it can go back to. A SCROLL cursor keeps all rows, in a
 * file when memory is short. A cursor without SCROLL or NO SCROLL keeps the first {@link
 * #KEPT_ROWS_MAX}. Thread: the session's.
 */
public final class CursorRows implements AutoCloseable {

  /** Rows after which a cursor that is not declared SCROLL cannot go back any more. */
  static final int KEPT_ROWS_MAX = 10_000;

  private final Portal portal;
  private final List<SqlType> types;
  private final List<RowIdColumns> names;
  private final List<PlannedStatement.Dependency> relations;
  private final boolean isLocking;
  private final boolean isScroll;
  private final QueryMemory.Share share;
  private @Nullable RowStore kept;

  /** Rows that the portal has given. */
  private long readCount;

  /** The values of each of {@link #names} in the row that the portal has given last. */
  private final @Nullable Long[][] last;

  /**
   * Number of the current row from 1; 0 before the first, one more than there are after the last.
   */
  private long position;

  /**
   * The rows of a cursor that has not moved.
   *
   * @param types the types of all columns that the portal gives
   * @param scroll what was declared; null for nothing
   */
  public CursorRows(
      Portal portal, List<SqlType> types, @Nullable Boolean scroll, QueryMemory memory) {
    this(portal, types, List.of(), List.of(), false, scroll, memory);
  }

  /** The rows of a cursor with a plan. */
  public CursorRows(
      Portal portal, PlannedStatement plan, @Nullable Boolean scroll, QueryMemory memory) {
    this(
        portal,
        plan.plan().types(),
        plan.rowIds(),
        plan.dependencies(),
        Plans.rowLock(plan.plan()) != null,
        scroll,
        memory);
  }

  private CursorRows(
      Portal portal,
      List<SqlType> types,
      List<RowIdColumns> names,
      List<PlannedStatement.Dependency> relations,
      boolean isLocking,
      @Nullable Boolean scroll,
      QueryMemory memory) {
    this.portal = portal;
    this.types = types;
    this.names = names;
    this.relations = relations;
    this.isLocking = isLocking;
    this.last = names.stream().map(each -> new @Nullable Long[each.width()]).toArray(Long[][]::new);
    this.isScroll = Boolean.TRUE.equals(scroll);
    this.share = memory.share("A cursor");
    this.kept = Boolean.FALSE.equals(scroll) ? null : new RowStore(types);
  }

  /** Whether the cursor's query reads a relation. */
  public boolean reads(int relationOid) {
    return relations.stream().anyMatch(each -> each.relation().oid() == relationOid);
  }

  /**
   * FETCH or MOVE.
   *
   * @param output takes the rows; null to drop them
   * @return how many rows it has met
   * @throws OrreryException {@code 55000} when it would have to go back and cannot
   */
  public long fetch(Fetch fetch, @Nullable RowStore output) {
    portal.requireSound();
    try {
      return move(fetch, output);
    } catch (OrreryException e) {
      portal.fail();
      throw e;
    }
  }

  private long move(Fetch fetch, @Nullable RowStore output) {
    long count = fetch.count();
    return switch (fetch.direction()) {
      case FORWARD -> count < 0 ? backward(-count, output) : forward(count, output);
      case BACKWARD -> count < 0 ? forward(-count, output) : backward(count, output);
      case RELATIVE -> {
        if (count == 0) {
          yield current(output);
        }
        if (count > 0) {
          forward(count - 1, null);
          yield forward(1, output);
        }
        backward(-count - 1, null);
        yield backward(1, output);
      }
      case ABSOLUTE -> absolute(count, output);
    };
  }

  private long absolute(long number, @Nullable RowStore output) {
    if (number < 0) {
      forward(Fetch.ALL, null);
      backward(-number - 1, null);
      return backward(1, output);
    }
    if (number == 0 && position == 0) {
      return 0;
    }
    if (number <= position) {
      requireKept();
      position = Math.max(0, number - 1);
    } else {
      forward(number - 1 - position, null);
    }
    return number == 0 ? 0 : forward(1, output);
  }

  private long current(@Nullable RowStore output) {
    if (position == 0 || position > readCount) {
      return 0;
    }
    if (output != null) {
      give(requireKept(), position, output);
    }
    return 1;
  }

  private long forward(long count, @Nullable RowStore output) {
    if (count == 0) {
      return current(output);
    }
    long given = 0;
    RowStore rows = kept;
    while (rows != null && position < readCount && given < count) {
      position++;
      given++;
      give(rows, position, output);
    }
    if (given < count && position <= readCount) {
      long read = portal.run(count - given, batch -> take(batch, output));
      readCount += read;
      position += read;
      given += read;
    }
    if (given < count) {
      position = readCount + 1;
    }
    return given;
  }

  private long backward(long count, @Nullable RowStore output) {
    if (count == 0) {
      return current(output);
    }
    RowStore rows = requireKept();
    long given = 0;
    while (given < count && position > 1) {
      position--;
      given++;
      give(rows, position, output);
    }
    if (given < count) {
      position = 0;
    }
    return given;
  }

  private static void give(RowStore rows, long number, @Nullable RowStore output) {
    if (output != null) {
      int row = RowStore.numbered(number - 1);
      int _ = output.appendRow(rows.pageOf(row), RowStore.positionOf(row));
    }
  }

  /** Types of all columns that the portal gives. */
  public List<SqlType> types() {
    return types;
  }

  /** Whether the query has FOR UPDATE or one of its relatives. */
  public boolean isLocking() {
    return isLocking;
  }

  /** Whether it stands at a row. */
  public boolean isAtRow() {
    return position > 0 && position <= readCount;
  }

  /** How many items of FROM tell which rows of a table its own were made of. */
  public long referencesTo(int tableOid) {
    return names.stream().filter(each -> each.tableOids().contains(tableOid)).count();
  }

  /** The row of a table that the current one was made of; null when it is of another table. */
  public @Nullable Place place(int tableOid) {
    for (int i = 0; i < names.size(); i++) {
      if (names.get(i).tableOids().contains(tableOid)) {
        return placeIn(i, tableOid);
      }
    }
    return null;
  }

  private @Nullable Place placeIn(int number, int tableOid) {
    Long chunk = value(number, 0);
    Long row = value(number, 1);
    boolean isOfOther =
        names.get(number).isTree()
            && !Objects.equals(value(number, 2), Integer.toUnsignedLong(tableOid));
    return chunk == null || row == null || isOfOther ? null : new Place(chunk, row);
  }

  /** A value of one of the {@link #names} in the current row. */
  private @Nullable Long value(int number, int part) {
    RowStore rows = kept;
    if (position >= readCount || rows == null) {
      return last[number][part];
    }
    int column = names.get(number).column() + part;
    int row = RowStore.numbered(position - 1);
    return (Long) rows.columnOf(row, column).get(RowStore.positionOf(row));
  }

  private void take(Batch batch, @Nullable RowStore output) {
    for (int i = 0; i < last.length; i++) {
      for (int part = 0; part < last[i].length; part++) {
        int column = names.get(i).column() + part;
        last[i][part] = (Long) batch.column(column).get(batch.position(batch.size() - 1));
      }
    }
    if (output != null) {
      output.append(batch);
    }
    RowStore rows = kept;
    if (rows == null) {
      return;
    }
    if (!isScroll && rows.rowCount() + batch.size() > KEPT_ROWS_MAX) {
      close();
      return;
    }
    rows.append(batch);
    share.hold(rows);
  }

  /** Whether it can go back now. */
  boolean isScrollable() {
    return kept != null;
  }

  private RowStore requireKept() {
    if (kept == null) {
      throw OrreryException.of(
              SqlState.OBJECT_NOT_IN_PREREQUISITE_STATE, "cursor can only scan forward")
          .withHint("Declare it with SCROLL option to enable backward scan.");
    }
    return kept;
  }

  @Override
  public void close() {
    if (kept != null) {
      kept.close();
      kept = null;
    }
    share.close();
  }
}
