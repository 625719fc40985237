package org.orrery.sql.exec.operator;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.orrery.base.list.Each;
import org.orrery.data.Batch;
import org.orrery.data.PlainOrder;
import org.orrery.data.type.BuiltinTypes;
import org.orrery.data.type.SqlType;
import org.orrery.sql.exec.Operator;
import org.orrery.sql.exec.join.FewRows;
import org.orrery.sql.exec.join.ShortRanges;
import org.orrery.sql.exec.plan.Expr;
import org.orrery.sql.exec.plan.PhysicalPlan;
import org.orrery.sql.exec.plan.Plans;
import org.orrery.sql.exec.plan.Plans.TableSizes;
import org.orrery.sql.exec.plan.ScanOrder;
import org.orrery.sql.exec.plan.SortKey;
import org.orrery.sql.exec.rows.QueryMemory;
import org.orrery.sql.exec.rows.RowStore;
import org.orrery.sql.exec.scan.KeyFilter;
import org.orrery.sql.exec.scan.KeyFilterOperator;
import org.orrery.sql.exec.scan.KeySources;
import org.orrery.sql.exec.scan.NarrowPlan;
import org.orrery.sql.exec.top.IndexedKey;
import org.orrery.sql.exec.top.JoinedParts;
import org.orrery.sql.exec.top.JoinedSizes;
import org.orrery.sql.exec.top.OrderedScanOperator;
import org.orrery.sql.exec.top.TopBySeries;
import org.orrery.sql.exec.top.TopOfParts;
import org.orrery.sql.exec.top.TopOperator;

/**
 * The first rows of a sort over joins or groups, when an index has the order of the first key. The
 * index gives the first few values of that key, and the sort's input runs for these values alone.
 * If that makes too few rows, it runs for more values, and at last for all.
 */
final class TopByKeys implements Operator {
  /** Each round may repeat work that the values do not narrow. */
  private static final int ROUNDS_MAX = 2;

  private static final int FIRST_ROWS_MIN = 8;
  private static final int GROWTH_MIN = 4;

  /** A round that looks fewer values up does not count, and the next has a few times as many. */
  private static final int SHORT_KEYS_MAX = 32;

  private static final int SHORT_GROWTH = 6;

  /** The input's tables must have so many rows for each row that an index gives. */
  private static final int TABLE_ROWS_A_KEY = 64;

  /**
   * Most keys of a round where an index finds the whole input by a frequent value. Looking them up
   * costs about as much as reading the fewest rows that such a value has.
   */
  private static final int KEYS_BESIDE_INDEX_MAX = KeyFilter.LISTED_MAX / 8;

  /** Most rows that an index gives for a round, where many of them have the same value. */
  private static final int REPEATING_ROWS_MAX = 16 * KeyFilter.LISTED_MAX;

  /** Conditions leave out pairs, so the fewest keys should have this many for each wanted row. */
  private static final double SPARE_PAIRS = 4;

  private final PhysicalPlan.Sort sort;
  private final SortKey key;
  private final int rowsWanted;
  private final OperatorFactory factory;
  private final List<KeySources.Source> sources;

  /** What may narrow the one source before it is read; else null. */
  private @Nullable JoinedKeys joined;

  /** What is read in the place of that source; else null. */
  private @Nullable PhysicalPlan narrowed;

  /** The first key if an index has it as an expression; else null. */
  private final @Nullable IndexedKey computed;

  /** Whether it is no part of a subquery; the context tells that only before a LATERAL has run. */
  private final boolean runsOnce;

  private final long keysMax;

  /** In the place of {@link #keysMax} once the index's rows have proved to repeat their values. */
  private long repeatingMax;

  /** Whether {@link #byPartner} is yet to be tried. */
  private boolean mayAskPartner;

  private final QueryMemory.Share memory;
  private @Nullable Supplier<@Nullable Batch> result;
  private @Nullable Operator whole;

  private TopByKeys(
      PhysicalPlan.Sort sort,
      int rowsWanted,
      OperatorFactory factory,
      List<KeySources.Source> sources,
      @Nullable IndexedKey computed,
      long keysMax) {
    this.computed = computed;
    this.sort = sort;
    this.key = sort.keys().getFirst();
    this.rowsWanted = rowsWanted;
    this.factory = factory;
    this.sources = sources;
    this.keysMax = keysMax;
    this.runsOnce = factory.context().isParallelSafe();
    this.memory = factory.context().memory().share("A sort");
  }

  /** The first rows of a sort, by its first key's values where that is likely to pay. */
  static Operator of(PhysicalPlan.Sort sort, int rows, OperatorFactory factory) {
    TopByKeys top = ifLikely(sort, rows, factory);
    if (top != null) {
      return top;
    }
    PhysicalPlan.Sort rest = withoutFixedKeys(sort, factory);
    return TopBySeries.of(
        rest,
        rows,
        factory,
        filter -> passing(rest.input(), List.of(filter), factory),
        () -> factory.topOfAll(JoinedParts.of(rest, factory), rows));
  }

  /** Null where the first key's values are not likely to pay. */
  static @Nullable TopByKeys ifLikely(PhysicalPlan.Sort given, int rows, OperatorFactory factory) {
    PhysicalPlan input = given.input();
    if (rows == 0 || !isMade(input)) {
      return null;
    }
    PhysicalPlan.Sort sort = withoutFixedKeys(given, factory);
    int column = sort.keys().getFirst().column();
    IndexedKey computed = IndexedKey.of(input, column, factory.context().isParallelSafe());
    List<KeySources.Source> sources =
        computed != null
            ? computed.sources()
            : sources(input, column, factory.context().isParallelSafe());
    List<PhysicalPlan> ordered =
        computed != null ? computed.scans() : Each.mapped(sources, KeySources.Source::scan);
    FewRows few = FewRows.counted(factory).ignoring(ordered);
    // Each run of a subquery would read the keys anew.
    PhysicalPlan.TableScan only =
        computed == null
                && sources.size() == 1
                && factory.context().isParallelSafe()
                && ordered.getFirst() instanceof PhysicalPlan.TableScan scan
            ? scan
            : null;
    JoinedKeys joined = only == null ? null : JoinedKeys.ofFrequent(input, only);
    if (sources.isEmpty()
        || !Each.all(sources, each -> isOrdered(each, sort, few))
        || (joined == null ? few : few.ignoring(List.of(joined.join()))).of(input, List.of())
        || !Plans.isRepeatable(input)) {
      return null;
    }
    if (JoinedSizes.areBestChunksEnough(sort, factory)) {
      return null;
    }
    long tableRows = Plans.tableRows(input, few.context());
    long keysMax = Math.min(valuesMax(rows), tableRows / TABLE_ROWS_A_KEY);
    long repeatingMax = Math.min(REPEATING_ROWS_MAX, tableRows / TABLE_ROWS_A_KEY);
    if (new FewRows(few.context()).ignoring(ordered).of(input, List.of())) {
      keysMax = Math.min(keysMax, Math.max(KEYS_BESIDE_INDEX_MAX, 2L * rows));
      repeatingMax = keysMax;
    }
    var top = new TopByKeys(sort, rows, factory, sources, computed, keysMax);
    top.joined = only == null || joined != null ? joined : JoinedKeys.ofFew(input, only, factory);
    top.mayAskPartner =
        top.runsOnce && computed == null && ScanOrder.isKept(sort.types().get(column));
    top.repeatingMax = repeatingMax;
    return top;
  }

  /**
   * A sort without the first keys that have one value. A subquery's sort must stay the same node.
   */
  private static PhysicalPlan.Sort withoutFixedKeys(
      PhysicalPlan.Sort sort, OperatorFactory factory) {
    List<SortKey> keys = sort.keys();
    return keys.size() > 1
            && factory.context().isParallelSafe()
            && hasOneValue(sort.input(), keys.getFirst().column())
        ? withoutFixedKeys(
            new PhysicalPlan.Sort(sort.input(), keys.subList(1, keys.size())), factory)
        : sort;
  }

  /** A batch of an export, unlike a page, needs more values than a join would look up. */
  private static int valuesMax(int rowsWanted) {
    return Math.clamp(GROWTH_MIN * (long) rowsWanted, KeyFilter.LISTED_MAX, KeyFilter.GIVEN_MAX);
  }

  /** Whether all scans of a column ask for the same value of it. */
  private static boolean hasOneValue(PhysicalPlan plan, int column) {
    var values = new HashSet<Expr>();
    for (KeySources.Source source : KeySources.of(plan, column)) {
      if (!(source.scan() instanceof PhysicalPlan.TableScan scan)) {
        return false;
      }
      List<Expr> asked =
          scan.bounds().stream()
              .filter(each -> each.comparison() == PhysicalPlan.TableScan.Comparison.EQUAL)
              .filter(each -> each.column() == scan.columns().get(source.column()))
              .map(PhysicalPlan.TableScan.Bound::value)
              .filter(each -> each instanceof Expr.Constant || each instanceof Expr.Parameter)
              .toList();
      if (asked.isEmpty()) {
        return false;
      }
      values.add(asked.getFirst());
    }
    return values.size() == 1 && ScanOrder.isKept(plan.types().get(column));
  }

  /** Partitions are one source, except in a subquery, which would keep the sorts of all runs. */
  private static List<KeySources.Source> sources(PhysicalPlan plan, int column, boolean runsOnce) {
    return runsOnce ? KeySources.ofWholeTables(plan, column) : KeySources.of(plan, column);
  }

  /** Whether a plan does more than read the rows of tables. */
  private static boolean isMade(PhysicalPlan plan) {
    return switch (plan) {
      case PhysicalPlan.Filter filter -> isMade(filter.input());
      case PhysicalPlan.Project project -> isMade(project.input());
      case PhysicalPlan.HashJoin _,
          PhysicalPlan.NestedLoop _,
          PhysicalPlan.HashAggregate _,
          PhysicalPlan.DistinctOn _,
          PhysicalPlan.Window _,
          PhysicalPlan.ProjectSet _ ->
          true;
      default -> false;
    };
  }

  /** Whether a source's first values may be at hand. */
  private static boolean isOrdered(KeySources.Source source, PhysicalPlan.Sort sort, FewRows few) {
    SortKey key = sort.keys().getFirst();
    SqlType type = sort.types().get(key.column());
    if (source.scan() instanceof PhysicalPlan.Append union) {
      TopOfParts parts = TopOfParts.of(sorted(source, key), 1);
      return OrderedScanOperator.mayOrder(type)
          && ScanOrder.isSame(union.types().get(source.column()), type)
          && parts != null
          && parts.areOrdered();
    }
    if (source.scan() instanceof PhysicalPlan.Project) {
      // The expression of an index.
      return true;
    }
    if (!(source.scan() instanceof PhysicalPlan.TableScan scan)
        || !OrderedScanOperator.mayOrder(type)
        || !ScanOrder.isSame(scan.columnTypes().get(source.column()), type)) {
      return false;
    }
    return scan.table().partitioning() == null
        || few.isSmall(scan)
        || FewRows.isIndexed(scan.table(), scan.columns().get(source.column()));
  }

  private static boolean isWindow(PhysicalPlan plan) {
    return JoinInRounds.belowProjections(plan) instanceof PhysicalPlan.Window;
  }

  @Override
  public @Nullable Batch next() {
    if (result == null) {
      RowStore rows = byKeys();
      whole = rows == null ? factory.topOfAll(sort, rowsWanted) : null;
      result = rows == null ? Objects.requireNonNull(whole)::next : rows.reader()::next;
    }
    return result.get();
  }

  /** The wanted rows; null when a few values do not give them. */
  @Nullable RowStore byKeys() {
    long count = Math.max(FIRST_ROWS_MIN, rowsWanted + rowsWanted / 2L + 1);
    if (joined != null && count <= keysMax && !narrow(joined)) {
      return null;
    }
    RowStore ofFewest = byFewestKeys(count);
    return ofFewest == null ? inRounds(count) : ofFewest;
  }

  /** Takes the first values among the rows of a join's keys; false if all of these are few. */
  private boolean narrow(JoinedKeys by) {
    List<Object> keys = by.values(factory);
    if (keys == null || keys.isEmpty()) {
      return keys == null;
    }
    PhysicalPlan.TableScan found = by.narrowed(keys);
    // A hypertable's first rows are in its best chunks, while a count would ask all.
    boolean isCounted = !by.areFrequent() && found.table().partitioning() == null;
    narrowed = isCounted && keys.size() > 1 ? null : found;
    return !isCounted || !factory.findsAtMost(found, ShortRanges.SHORT_ROWS);
  }

  /**
   * The wanted rows where a join gives each key many, as a device has readings. Null if that is not
   * likely, or has not proved true.
   */
  private @Nullable RowStore byFewestKeys(long usualCount) {
    TableSizes tables = factory.context();
    double pairs =
        runsOnce && sources.size() == 1 ? JoinedSizes.pairedRows(sort.input(), tables) : 0;
    double keys = JoinedSizes.pairedRows(sources.getFirst().scan(), tables);
    double count = Math.ceil(SPARE_PAIRS * rowsWanted * Math.max(1, keys) / Math.max(1, pairs));
    List<Object> values =
        count * GROWTH_MIN <= usualCount && count <= keysMax ? firstValues((int) count + 1) : null;
    if (values == null || values.size() < 2) {
      return null;
    }
    RowStore rows = top(List.of(filter(key, values.subList(0, values.size() - 1))));
    return rows.rowCount() >= rowsWanted ? rows : null;
  }

  private @Nullable RowStore inRounds(long firstCount) {
    long count = firstCount;
    int rounds = 0;
    boolean hasMetTies = false;
    long countMax = keysMax;
    while (rounds < ROUNDS_MAX && count <= countMax) {
      List<Object> values = firstValues((int) count);
      if (values == null || (count > keysMax && values.size() > valuesMax(rowsWanted))) {
        return null;
      }
      RowStore ofTies = values.size() == 1 && !hasMetTies ? byFurtherKeys(count) : null;
      if (ofTies != null) {
        return ofTies;
      }
      hasMetTies |= values.size() == 1;
      // Many rows may have the last value, so it counts only where no more values will be read.
      if (values.size() == 1 && count * 2 * GROWTH_MIN <= keysMax && !isWindow(sort.input())) {
        count *= 2 * GROWTH_MIN;
        continue;
      }
      values = values.subList(0, Math.max(1, values.size() - 1));
      List<KeyFilter> filters = List.of(filter(key, values));
      RowStore rows = top(filters);
      if (rows.rowCount() >= rowsWanted) {
        return rows;
      }
      RowStore ofPartner = mayAskPartner ? byPartner((int) count, values.getLast()) : null;
      if (ofPartner != null) {
        return ofPartner;
      }
      long more =
          count * Math.max(GROWTH_MIN, GROWTH_MIN * (long) rowsWanted / (rows.rowCount() + 1));
      // Short look-ups cost little, as when others have taken the first jobs of a queue.
      if (count < SHORT_KEYS_MAX && new FewRows(factory.context()).of(sort.input(), filters)) {
        more = Math.min(more, count * SHORT_GROWTH);
      } else {
        rounds++;
      }
      // Large groups need many of the index's rows, but few values.
      double growth = 1.5 * rowsWanted / Math.max(1, rows.rowCount());
      if (growth * count > keysMax
          && growth * count <= repeatingMax
          && growth * values.size() <= valuesMax(rowsWanted)
          && 2 * rows.rowCount() >= values.size()) {
        countMax = repeatingMax;
        count = (long) (growth * count);
      } else {
        double leastGrowth = rows.rowCount() == 0 ? GROWTH_MIN : Math.min(GROWTH_MIN, growth);
        count = count * leastGrowth <= keysMax ? Math.min(more, keysMax) : more;
        countMax = keysMax;
      }
      if (count <= countMax && isFoundSooner(count)) {
        return null;
      }
    }
    return null;
  }

  /** Whether a short range finds the whole input with fewer look-ups than the next round needs. */
  private boolean isFoundSooner(long count) {
    return count > SHORT_KEYS_MAX && new ShortRanges(factory, count).find(sort.input());
  }

  /**
   * The wanted rows by the first values of a table that is joined by the key, as when the first
   * customers have no orders. Null unless so many of its rows reach beyond the values that were
   * tried.
   */
  private @Nullable RowStore byPartner(int count, Object lastTried) {
    mayAskPartner = false;
    List<KeySources.Source> others = KeySources.ofPartner(sort.input(), key.column());
    // Any condition could make reading the index in order a long search.
    if (others.size() != 1
        || !(others.getFirst().scan() instanceof PhysicalPlan.TableScan scan)
        || scan.filter() != null
        || scan.table().partitioning() != null
        || !isOrdered(others.getFirst(), sort, new FewRows(factory.context()))) {
      return null;
    }
    try (var partner = new TopByKeys(sort, rowsWanted, factory, others, null, keysMax)) {
      partner.repeatingMax = repeatingMax;
      List<Object> first = partner.firstValues(count);
      RowStore rows =
          first != null && order().compare(first.getLast(), lastTried) > 0
              ? partner.byKeys()
              : null;
      memory.set(rows == null ? 0 : rows.retainedBytes());
      return rows;
    }
  }

  private Comparator<Object> order() {
    return key.isDescending() ? (a, b) -> PlainOrder.compare(b, a) : PlainOrder::compare;
  }

  private KeyFilter filter(SortKey of, List<Object> values) {
    return KeyFilter.ofValues(of.column(), sort.types().get(of.column()), values);
  }

  /**
   * The wanted rows where the first key has few values, as in {@code ORDER BY priority, due}. The
   * input runs for the values that further keys have in the table's first rows. That gives all rows
   * up to the last of these, and perhaps others. Null when the wanted rows go beyond it.
   */
  private @Nullable RowStore byFurtherKeys(long firstCount) {
    PhysicalPlan.Sort ofTable = byKeysOfTable();
    long count = firstCount;
    for (int round = 0; ofTable != null && round <= ROUNDS_MAX && count <= keysMax; round++) {
      RowStore first = firstRows(ofTable, (int) count);
      if (first == null || first.rowCount() < count) {
        return null;
      }
      var filters = new ArrayList<KeyFilter>();
      for (SortKey each : ofTable.keys()) {
        List<@Nullable Object> values = values(first, each.column());
        if (values.contains(null)) {
          break;
        }
        filters.add(
            filter(
                sort.keys().get(filters.size()),
                values.stream().filter(Objects::nonNull).toList()));
      }
      if (filters.size() < 2) {
        return null;
      }
      RowStore rows = top(filters);
      if (rows.rowCount() >= rowsWanted
          && endsWithin(rows, first, ofTable.keys().subList(0, filters.size()))) {
        return rows;
      }
      if (round + 1 < ROUNDS_MAX) {
        count *= GROWTH_MIN * GROWTH_MIN;
      } else if (rows.rowCount() > 0 && rows.rowCount() < rowsWanted) {
        // One more round where the last one tells how large the groups are.
        count = 2 * count * rowsWanted / rows.rowCount();
      } else {
        return null;
      }
    }
    return null;
  }

  /**
   * A sort of the first key's tables by all leading keys that they have; null for fewer than two.
   */
  private PhysicalPlan.@Nullable Sort byKeysOfTable() {
    var leading = new ArrayList<List<KeySources.Source>>();
    for (SortKey each : sort.keys()) {
      List<KeySources.Source> of = sources(sort.input(), each.column(), runsOnce);
      if (!areBesideFirstKey(of, sort.types().get(each.column()))) {
        break;
      }
      leading.add(of);
    }
    if (leading.size() < 2 || (sources.size() > 1 && !runsOnce)) {
      return null;
    }
    PhysicalPlan table = sources.size() == 1 ? sources.getFirst().scan() : union(leading);
    var keys = new ArrayList<SortKey>();
    for (int i = 0; i < leading.size(); i++) {
      int column = sources.size() == 1 ? leading.get(i).getFirst().column() : i;
      keys.addAll(sorted(new KeySources.Source(table, column), sort.keys().get(i)).keys());
    }
    return new PhysicalPlan.Sort(table, keys);
  }

  /** Whether a key's sources are columns of its type in the tables of the first key. */
  @SuppressWarnings("ReferenceEquality") // A table that is joined with itself has equal scans.
  private boolean areBesideFirstKey(List<KeySources.Source> of, SqlType type) {
    boolean areBeside = of.size() == sources.size() && ScanOrder.isKept(type);
    for (int i = 0; areBeside && i < of.size(); i++) {
      PhysicalPlan scan = of.get(i).scan();
      areBeside = scan == sources.get(i).scan() && scan.types().get(of.get(i).column()) == type;
    }
    return areBeside;
  }

  /** The values of some keys in all their sources. */
  private PhysicalPlan union(List<List<KeySources.Source>> keys) {
    var parts = new ArrayList<PhysicalPlan>();
    for (int i = 0; i < sources.size(); i++) {
      PhysicalPlan scan = sources.get(i).scan();
      var outputs = new ArrayList<Expr>();
      for (List<KeySources.Source> each : keys) {
        int column = each.get(i).column();
        outputs.add(new Expr.Input(column, scan.types().get(column)));
      }
      parts.add(new PhysicalPlan.Project(scan, outputs));
    }
    return new PhysicalPlan.Append(parts, parts.getFirst().types(), null);
  }

  /** Whether the last of the sort's rows does not come behind the last of a table's rows. */
  private boolean endsWithin(RowStore rows, RowStore ofTable, List<SortKey> keysOfTable) {
    for (int i = 0; i < keysOfTable.size(); i++) {
      SortKey each = sort.keys().get(i);
      int order =
          PlainOrder.compare(last(rows, each.column()), last(ofTable, keysOfTable.get(i).column()));
      if (order != 0) {
        return order > 0 == each.isDescending();
      }
    }
    return true;
  }

  private static Object last(RowStore rows, int column) {
    int row = rows.rowCount() - 1;
    return Objects.requireNonNull(rows.columnOf(row, column).get(RowStore.positionOf(row)));
  }

  /**
   * All values of the key up to the value of each source's row number {@code count}. Null when the
   * sources have no more rows than that, or cannot tell.
   */
  private @Nullable List<Object> firstValues(int count) {
    Comparator<Object> order = order();
    var values = new ArrayList<Object>();
    Object end = null;
    for (KeySources.Source source : sources) {
      RowStore rows = firstRows(sorted(source, key), count);
      List<@Nullable Object> first = rows == null ? null : values(rows, source.column());
      if (first == null || (key.nullsFirst() && !first.isEmpty() && first.getFirst() == null)) {
        return null;
      }
      Object last = first.size() < count ? null : first.getLast();
      end = last != null && (end == null || order.compare(last, end) < 0) ? last : end;
      first.stream().filter(Objects::nonNull).forEach(values::add);
    }
    if (end == null) {
      return null;
    }
    values.sort(order);
    var distinct = new ArrayList<Object>();
    for (Object value : values) {
      if (order.compare(value, end) <= 0
          && (distinct.isEmpty() || order.compare(value, distinct.getLast()) > 0)) {
        distinct.add(value);
      }
    }
    return distinct;
  }

  private static PhysicalPlan.Sort sorted(KeySources.Source source, SortKey key) {
    return new PhysicalPlan.Sort(
        source.scan(),
        List.of(
            new SortKey(source.column(), key.lessThan(), key.isDescending(), key.nullsFirst())));
  }

  /** The values of a column, as filters list them. */
  private static List<@Nullable Object> values(RowStore rows, int column) {
    boolean isPadded = rows.types().get(column) == BuiltinTypes.BPCHAR;
    var values = new ArrayList<@Nullable Object>(rows.rowCount());
    for (int row = 0; row < rows.rowCount(); row++) {
      Object value = rows.columnOf(row, column).get(RowStore.positionOf(row));
      values.add(value != null && isPadded ? KeyFilter.trimmed(value) : value);
    }
    return values;
  }

  /** The first rows of a sorted source; null when no index has its order. */
  private @Nullable RowStore firstRows(PhysicalPlan.Sort ofSource, int count) {
    var ofScan = narrowed == null ? ofSource : new PhysicalPlan.Sort(narrowed, ofSource.keys());
    var isSpent = new boolean[1];
    Supplier<Operator> giveUp =
        () -> {
          isSpent[0] = true;
          return factory.create(new PhysicalPlan.Values(List.of(), ofScan.types()));
        };
    Supplier<Operator> sorted = () -> factory.topOfAll(ofScan, count);
    boolean paysSort = paysSort(ofScan.input());
    Operator ordered =
        isSortedAtOnce(ofScan)
            ? sorted.get()
            : OrderedScanOperator.first(
                ofKeysAlone(ofScan), count, factory, paysSort ? sorted : giveUp);
    try (Operator rows = ordered == null && paysSort ? sorted.get() : ordered) {
      if (rows == null) {
        return null;
      }
      var first = new RowStore(ofScan.types());
      for (Batch batch = rows.next();
          batch != null;
          batch = first.rowCount() < count ? rows.next() : null) {
        first.append(batch.range(0, Math.min(batch.size(), count - first.rowCount())));
      }
      return isSpent[0] ? null : first;
    }
  }

  /**
   * The sort without looking up the columns that are no keys. EXPLAIN knows only the whole scan.
   */
  private PhysicalPlan.Sort ofKeysAlone(PhysicalPlan.Sort ofScan) {
    if (!(ofScan.input() instanceof PhysicalPlan.TableScan scan)
        || !runsOnce
        || scan.withRowIds()
        || Plans.hasSubqueries(scan)
        || factory.context().measures() != null) {
      return ofScan;
    }
    var keys = new BitSet();
    ofScan.keys().forEach(each -> keys.set(each.column()));
    return new PhysicalPlan.Sort(NarrowPlan.onlyColumns(scan, keys), ofScan.keys());
  }

  /**
   * Whether sorting a source costs far less than the tables joined to it, or the LATERAL that runs
   * for each of its rows.
   */
  @SuppressWarnings("ReferenceEquality") // A table that is joined with itself has equal scans.
  private boolean paysSort(PhysicalPlan source) {
    if (!runsOnce) {
      return false;
    }
    return JoinedSizes.isSlight(source, sort.input(), factory.context())
        || Plans.has(
            sort.input(),
            node ->
                node instanceof PhysicalPlan.NestedLoop loop
                    && loop.correlation() >= 0
                    && Plans.scansStorage(loop.right())
                    && Plans.has(loop.left(), each -> each == source));
  }

  /**
   * Whether a scan's first rows need no index: it is small, or has its chunks or partitions in
   * order.
   */
  private boolean isSortedAtOnce(PhysicalPlan.Sort ofScan) {
    PhysicalPlan scan = ofScan.input();
    return scan instanceof PhysicalPlan.Append
        || new FewRows(factory.context()).isSmall(scan)
        || (scan instanceof PhysicalPlan.TableScan table
            && table.table().partitioning() != null
            && FewRows.isIndexed(
                table.table(), table.columns().get(ofScan.keys().getFirst().column())));
  }

  private RowStore top(List<KeyFilter> filters) {
    PhysicalPlan plan =
        computed == null
            ? sort.input()
            : computed.narrowed(sort.input(), Objects.requireNonNull(filters.getFirst().listed()));
    try (var top =
        new TopOperator(
            passing(plan, filters, factory), sort, rowsWanted, factory.context(), null)) {
      var rows = new RowStore(sort.types());
      for (Batch batch = top.next(); batch != null; batch = top.next()) {
        rows.append(batch);
        memory.set(rows.retainedBytes());
      }
      return rows;
    }
  }

  /** The rows of a plan that pass filters, which its scans go by. */
  static Operator passing(PhysicalPlan plan, List<KeyFilter> filters, OperatorFactory factory) {
    return new KeyFilterOperator(SharedInput.alone(plan, factory, filters), filters);
  }

  @Override
  public void close() {
    if (whole != null) {
      whole.close();
    }
    memory.close();
  }
}
