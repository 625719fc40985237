package org.orrery.sql.exec.operator;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.orrery.data.Batch;
import org.orrery.data.PhysicalKind;
import org.orrery.data.type.BuiltinTypes;
import org.orrery.data.type.SqlType;
import org.orrery.sql.exec.ExecutionContext;
import org.orrery.sql.exec.Operator;
import org.orrery.sql.exec.plan.PhysicalPlan;
import org.orrery.sql.exec.plan.PlanColumns;
import org.orrery.sql.exec.plan.SortKey;
import org.orrery.sql.exec.scan.KeyFilter;
import org.orrery.sql.exec.scan.NarrowPlan;
import org.orrery.storage.api.schema.TableSchema;

/**
 * Reads long strings only for the rows that may win a sort. The winners are found without these
 * columns first. Then the plan runs again for the winners' values in a few marking columns, such as
 * an id and a time, which scans test before they unpack a string.
 *
 * <p>The second run gives all winners and perhaps other rows, so the caller must choose again. That
 * is valid where the choice among any rows that include the winners is a right answer, as it is for
 * the first rows of an order, of all rows or of each group.
 */
final class WideRows {

  /** Each marking column is read twice and tested for each row. */
  private static final int MARKS_MAX = 4;

  /** With more winners, all rows are read. */
  private static final int WINNERS_MAX = 32 * Batch.ROWS_MAX;

  /** The same where they are more than this part of the wide rows. */
  private static final int ROWS_A_WINNER_MIN = 4;

  /** So many rows of an index, or twice the winners, are read sooner than they are found twice. */
  private static final int FEW_ROWS = 8;

  private WideRows() {}

  /** How well a column tells the winners from other rows; the best comes first. */
  private enum Worth {
    UNIQUE,
    SORTED,
    OF_KEY_OR_TIME
  }

  private record Mark(int column, Worth worth) {}

  /**
   * Rows of a sort's input in no order, among which the winners are; null where all rows should be
   * read.
   *
   * @param groups the columns for whose every value there are winners
   * @param winnersMin so many winners are expected at least
   * @param winnersOf starts the choice over the same sort of narrow rows
   */
  static @Nullable Operator candidates(
      PhysicalPlan.Sort sort,
      List<Integer> groups,
      long winnersMin,
      OperatorFactory factory,
      Function<PhysicalPlan.Sort, Operator> winnersOf) {
    ExecutionContext context = factory.context();
    // A subquery would make the narrow plan anew for each outer row.
    if (!context.isParallelSafe() || !context.hasTables()) {
      return null;
    }
    PhysicalPlan input = sort.input();
    if (!NarrowPlan.maySuit(input, context)
        || factory.findsAtMost(input, Math.max(FEW_ROWS, 2 * Math.min(winnersMin, WINNERS_MAX)))) {
      return null;
    }
    List<Integer> marks = marks(sort, groups);
    var needed = new BitSet();
    sort.keys().forEach(key -> needed.set(key.column()));
    groups.forEach(needed::set);
    marks.forEach(needed::set);
    NarrowPlan narrow = marks.isEmpty() ? null : NarrowPlan.of(input, needed, context);
    double winnersMax =
        narrow == null ? 0 : Math.min(WINNERS_MAX, narrow.wideRows() / ROWS_A_WINNER_MIN);
    if (narrow == null || winnersMin > winnersMax) {
      return null;
    }
    List<KeyFilter> filters;
    try (Operator winners = winnersOf.apply(new PhysicalPlan.Sort(narrow.plan(), sort.keys()))) {
      filters = filters(winners, marks, sort.types(), winnersMax);
    }
    return filters.isEmpty() ? null : TopByKeys.passing(input, filters, factory);
  }

  /** Columns that come unchanged from tables, so that both runs have the same values in them. */
  private static List<Integer> marks(PhysicalPlan.Sort sort, List<Integer> groups) {
    List<Integer> sorted = sort.keys().stream().map(SortKey::column).toList();
    List<SqlType> types = sort.types();
    var marks = new ArrayList<Mark>();
    for (int column = 0; column < types.size(); column++) {
      PlanColumns.Origin origin =
          groups.contains(column) ? null : PlanColumns.firstOrigin(sort.input(), column);
      Worth worth =
          origin == null ? null : worth(origin, types.get(column), sorted.contains(column));
      if (worth != null) {
        marks.add(new Mark(column, worth));
      }
    }
    marks.sort(Comparator.comparing(Mark::worth));
    return marks.stream().limit(MARKS_MAX).map(Mark::column).toList();
  }

  private static @Nullable Worth worth(PlanColumns.Origin origin, SqlType type, boolean isSorted) {
    TableSchema table = origin.scan().table();
    List<Integer> id = List.of(table.columns().get(origin.position()).columnId());
    boolean isLong = type.kind() == PhysicalKind.LONG;
    // Scans test no row against strings, so these need an index.
    if (table.hasKeyAmong(position -> position == origin.position())
        && (isLong || (type.kind() == PhysicalKind.BYTES && KeyFilter.canList(type)))) {
      return Worth.UNIQUE;
    }
    if (!isLong || type == BuiltinTypes.TID) {
      return null;
    }
    if (isSorted) {
      return Worth.SORTED;
    }
    return type == BuiltinTypes.TIMESTAMPTZ
            || type == BuiltinTypes.TIMESTAMP
            || table.uniqueKeys().stream().anyMatch(key -> key.columnIds().containsAll(id))
        ? Worth.OF_KEY_OR_TIME
        : null;
  }

  /** Filters that all winners pass; none when there are too many winners. */
  private static List<KeyFilter> filters(
      Operator winners, List<Integer> marks, List<SqlType> types, double winnersMax) {
    var values = new ArrayList<List<@Nullable Object>>();
    marks.forEach(_ -> values.add(new ArrayList<>()));
    for (Batch batch = winners.next(); batch != null; batch = winners.next()) {
      if (values.getFirst().size() + batch.size() > winnersMax) {
        return List.of();
      }
      for (int mark = 0; mark < marks.size(); mark++) {
        for (int i = 0; i < batch.size(); i++) {
          values.get(mark).add(batch.column(marks.get(mark)).get(batch.position(i)));
        }
      }
    }
    var filters = new ArrayList<KeyFilter>();
    for (int mark = 0; mark < marks.size(); mark++) {
      List<Object> known = values.get(mark).stream().filter(Objects::nonNull).toList();
      SqlType type = types.get(marks.get(mark));
      // No filter passes a NULL.
      if (known.size() == values.get(mark).size()
          && (type.kind() == PhysicalKind.LONG || known.size() <= KeyFilter.LISTED_MAX)) {
        filters.add(KeyFilter.ofValues(marks.get(mark), type, known));
      }
    }
    return filters;
  }
}
