package org.orrery.sql.exec.group;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.Invariant;
import org.orrery.base.list.Each;
import org.orrery.data.Batch;
import org.orrery.data.LongVector;
import org.orrery.data.PhysicalKind;
import org.orrery.data.Runs;
import org.orrery.data.Vector;
import org.orrery.data.type.SqlType;
import org.orrery.sql.exec.ExecutionContext;
import org.orrery.sql.exec.fragment.NotPortable;
import org.orrery.sql.exec.fragment.PortableReader;
import org.orrery.sql.exec.fragment.PortableWriter;
import org.orrery.sql.exec.fragment.StateReader;
import org.orrery.sql.exec.fragment.StateWriter;
import org.orrery.sql.exec.plan.DecidingKeys;
import org.orrery.sql.exec.plan.PhysicalPlan;
import org.orrery.sql.exec.rows.KeyTable;
import org.orrery.sql.exec.rows.QueryMemory;
import org.orrery.sql.exec.rows.RowStore;
import org.orrery.sql.exec.rows.SpillFile;
import org.orrery.sql.exec.rows.SpillPartitions;
import org.orrery.sql.exec.rows.VectorCopy;
import org.orrery.sql.exec.spool.SpillScanOperator;
import org.orrery.storage.api.RowFacts;

/**
 * The groups of one grouping set and the states of all aggregates over them. Once it admits no more
 * groups, rows of others go to files. If states grow with their rows, those of its own groups may
 * have to wait in files too.
 */
public final class Grouping {

  /** From this many rows a run on average, a call per run beats a group looked up per row. */
  static final int RUN_ROWS_MIN = 16;

  private static final int SMALL_ROWS = 16;

  /** Groups of so many bytes miss the cache several times, even if their keys index an array. */
  private static final int LARGE_GROUP_BYTES = 96;

  private final PhysicalPlan.HashAggregate plan;
  private final ExecutionContext context;
  private final List<Integer> keyIndexes;
  private final List<SqlType> outputTypes;
  private final int setNumber;
  private final boolean isExact;

  /**
   * Null without keys. Its store also takes keys that nobody will look up: the keys of another
   * node, and keys that only one of several merged parts has. No row can be added after that.
   */
  private final @Nullable KeyTable table;

  private final Vector[] keyColumns;
  private int[] groups = new int[0];
  private int[] runGroups = new int[0];
  private int[] runStarts = new int[0];
  private final List<GroupedCall> calls = new ArrayList<>();
  private @Nullable SpillPartitions overflow;

  /** Rows of known groups that no call has got yet. Further rows go to the last file. */
  private final List<SpillFile> deferred = new ArrayList<>(0);

  private @Nullable NewKeys newKeys;
  private boolean wantsPartitions;

  /**
   * An empty grouping.
   *
   * @param keyIndexes which of the plan's keys count in this set
   * @param setNumber the set's place among the plan's grouping sets
   * @param isExact see {@link GroupedCall#hasExactForm}
   */
  public Grouping(
      PhysicalPlan.HashAggregate plan,
      List<Integer> keyIndexes,
      int setNumber,
      boolean isExact,
      ExecutionContext context) {
    this.plan = plan;
    this.context = context;
    this.keyIndexes = keyIndexes;
    this.outputTypes = plan.types();
    this.setNumber = setNumber;
    this.isExact = isExact;
    List<SqlType> inputTypes = plan.input().types();
    this.table =
        keyIndexes.isEmpty()
            ? null
            : new KeyTable(
                Each.mapped(keyIndexes, i -> inputTypes.get(plan.keys().get(i))),
                keyIndexes.size() < 2 || context.snapshot().maySeeKeyTwice()
                    ? null
                    : DecidingKeys.of(plan.input(), Each.mapped(keyIndexes, plan.keys()::get)));
    this.keyColumns = new Vector[keyIndexes.size()];
    plan.calls().forEach(call -> calls.add(new GroupedCall(call, inputTypes, isExact, context)));
    if (table == null) {
      calls.forEach(call -> call.ensureGroups(1));
    } else if (!SharedKeys.maySuit(table.types())) {
      table.deriveKeys();
    }
  }

  /** Makes empty groupings of the same set, and does not hold on to this one. */
  Supplier<Grouping> maker() {
    return maker(plan, keyIndexes, setNumber, isExact, context);
  }

  private static Supplier<Grouping> maker(
      PhysicalPlan.HashAggregate plan,
      List<Integer> keyIndexes,
      int setNumber,
      boolean isExact,
      ExecutionContext context) {
    return () -> new Grouping(plan, keyIndexes, setNumber, isExact, context);
  }

  /** Lets calls with DISTINCT divide very many values. The states are not portable then. */
  void mayPartitionValues(LongSupplier inputRows) {
    calls.forEach(call -> call.mayPartitionValues(inputRows));
  }

  /** Begins to watch for {@link #wantsPartitions}. */
  void watchKeys(LongSupplier inputRows) {
    newKeys = new NewKeys(inputRows, this::reads);
  }

  /** Whether no call holds rows beside its states. */
  boolean hasOnlyStates() {
    return Each.all(calls, GroupedCall::takesRuns);
  }

  /** Whether the groups should move to {@link GroupPartitions}. */
  boolean wantsPartitions(QueryMemory.Share memory) {
    // A group with rows in a file must not get further ones in a partition.
    return wantsPartitions
        && overflow == null
        && !defers()
        && GroupPartitions.fit(retainedBytes(), memory, context);
  }

  /** Whether a column of the input is a key or an argument. */
  private boolean reads(int column) {
    return plan.keys().contains(column)
        || Each.any(plan.calls(), call -> call.arguments().contains(column));
  }

  /** Makes room at once for about the groups of another grouping of the same set. */
  void expectLike(Grouping other) {
    table().expectLike(other.table());
    int count = Math.max(groupCount(), other.groupCount() + other.groupCount() / 16);
    calls.forEach(call -> call.ensureGroups(count));
  }

  /** See {@link KeyTable#deriveKeys}. */
  void deriveKeys() {
    table().deriveKeys();
  }

  private KeyTable table() {
    return Objects.requireNonNull(table);
  }

  /** From now on rows of new groups go to files, partitioned for the {@code level}th time. */
  public void admitNoMore(int level) {
    if (table != null && overflow == null) {
      overflow = newOverflow(level);
    }
  }

  /** Whether rows of new groups go to files. */
  public boolean overflows() {
    return overflow != null;
  }

  /** Whether a new group may take far more memory than its row, as a histogram does. */
  boolean mayHaveLargeGroups() {
    return table != null
        && Each.any(plan.calls(), call -> call.type().kind() == PhysicalKind.BYTES);
  }

  /** Whether memory grows with the rows of known groups. */
  boolean grows() {
    return Each.any(calls, GroupedCall::grows);
  }

  /** From now on rows of known groups take no memory, as far as that helps. */
  void stopGrowing() {
    calls.forEach(GroupedCall::spill);
    if (!defers() && Each.any(calls, call -> call.mayStopGrowing(table != null))) {
      deferred.add(context.memory().files().create(plan.input().types()));
    }
  }

  /** Whether rows of known groups go to files. */
  boolean defers() {
    return !deferred.isEmpty();
  }

  private SpillPartitions newOverflow(int level) {
    List<Integer> keys = keyIndexes.stream().map(plan.keys()::get).toList();
    return new SpillPartitions(context.memory().files(), plan.input().types(), keys, level);
  }

  /** The rows of groups that were not admitted; the caller closes the files. */
  public List<SpillFile> finishOverflow() {
    // Finishing writes, and may fail: until then the files are for this grouping to close.
    List<SpillFile> files = overflow == null ? List.of() : overflow.finish();
    overflow = null;
    return files;
  }

  /** The set's place among the plan's grouping sets. */
  public int setNumber() {
    return setNumber;
  }

  /** Adds the selected rows of an input batch. */
  public void add(Batch batch) {
    if (overflow != null) {
      addKnown(batch, overflow::add);
    } else {
      admit(batch);
    }
  }

  private void admit(Batch batch) {
    if (defers()) {
      deferred.getLast().append(batch);
    } else if (table == null) {
      calls.forEach(call -> call.addToGroup(batch, 0));
    } else if (batch.size() > 0) {
      takeKeys(batch);
      aggregate(batch, table);
    }
  }

  private void takeKeys(Batch batch) {
    for (int i = 0; i < keyColumns.length; i++) {
      keyColumns[i] = batch.column(plan.keys().get(keyIndexes.get(i)));
    }
    ensureRows(batch.size());
  }

  /** Adds groups that are to have results even without rows. The batch has only their keys. */
  public void addEmpty(Batch keys) {
    ensureRows(keys.size());
    table().assign(keys.columns(), keys.selection(), keys.size(), groups);
    calls.forEach(call -> call.ensureGroups(groupCount()));
  }

  /** Adds a block by its statistics; false when they do not say enough. Without keys only. */
  public boolean add(RowFacts block, BlockSummaries summaries) {
    return summaries.add(block, calls);
  }

  /** Adds the rows of known groups, and hands on the others. */
  void addKnown(Batch batch, Consumer<Batch> others) {
    KeyTable known = table();
    takeKeys(batch);
    known.find(keyColumns, batch.selection(), batch.size(), groups);
    var knownRows = new int[batch.size()];
    var otherRows = new int[batch.size()];
    int knownCount = 0;
    int otherCount = 0;
    for (int i = 0; i < batch.size(); i++) {
      if (groups[i] >= 0) {
        knownRows[knownCount++] = batch.position(i);
      } else {
        otherRows[otherCount++] = batch.position(i);
      }
    }
    if (otherCount > 0) {
      others.accept(batch.at(otherRows, otherCount));
    }
    if (knownCount > 0) {
      admit(batch.at(knownRows, knownCount));
    }
  }

  private void aggregate(Batch batch, KeyTable table) {
    int runs = table.assignRuns(keyColumns, batch.selection(), batch.size(), runStarts, runGroups);
    int groupCount = table.count();
    wantsPartitions =
        newKeys != null
            && newKeys.areManyAfter(batch, runGroups, runs, groupCount)
            && (table.isHashed()
                || (newKeys.comeByChance() && retainedBytes() / groupCount > LARGE_GROUP_BYTES));
    boolean isByRun = runs * RUN_ROWS_MIN <= batch.size();
    runStarts[runs] = batch.size();
    boolean isSpread = false;
    for (GroupedCall call : calls) {
      call.ensureGroups(groupCount);
      if (isByRun && call.takesRuns()) {
        call.addRuns(batch, runs, runStarts, runGroups);
      } else if (runs == 1) {
        call.addToGroup(batch, runGroups[0]);
      } else {
        if (!isSpread) {
          spread(runs, batch.size());
          isSpread = true;
        }
        call.add(batch, groups);
      }
    }
  }

  private void ensureRows(int rowCount) {
    if (groups.length < rowCount) {
      int capacity = rowCount <= SMALL_ROWS ? SMALL_ROWS : Batch.ROWS_MAX;
      groups = new int[capacity];
      runGroups = new int[capacity];
      runStarts = new int[capacity + 1];
    }
  }

  /** Gives each row the group of its run. */
  private void spread(int runs, int rowCount) {
    if (runs == rowCount) {
      System.arraycopy(runGroups, 0, groups, 0, rowCount);
      return;
    }
    if (runs * RUN_ROWS_MIN <= rowCount) {
      for (int run = 0; run < runs; run++) {
        Runs.fill(groups, runStarts[run], runStarts[run + 1], runGroups[run]);
      }
      return;
    }
    // The end of each short run would be a mispredicted branch, so differences are added up.
    Runs.fill(groups, 0, rowCount, 0);
    for (int run = 1; run < runs; run++) {
      groups[runStarts[run]] = runGroups[run] - runGroups[run - 1];
    }
    for (int i = 0, group = runGroups[0]; i < rowCount; i++) {
      group += groups[i];
      groups[i] = group;
    }
  }

  /**
   * Adds the groups of other groupings of the same set, which are not used afterwards. A group that
   * one of them did not admit may be in the table of another, so the files are gone through again.
   *
   * @param isLast whether neither rows nor groups will be added afterwards
   * @param recount is run when rows from files have been added
   */
  void merge(List<Grouping> others, boolean isLast, Runnable recount) {
    for (Grouping other : others) {
      deferred.addAll(other.deferred);
      other.deferred.clear();
    }
    var all = new ArrayList<>(others);
    all.add(this);
    List<SpillPartitions> overflows =
        all.stream().map(grouping -> grouping.overflow).filter(Objects::nonNull).toList();
    // With all keys known, the states grow once.
    List<int[]> numbers = others.stream().map(other -> new int[other.groupCount()]).toList();
    if (table != null) {
      addKeys(
          table,
          Each.mapped(others, Grouping::table),
          isLast && overflows.isEmpty() && !defers(),
          numbers);
    }
    for (int other = 0; other < others.size(); other++) {
      addStates(others.get(other), others.get(other).allGroups(), numbers.get(other));
    }
    if (!overflows.isEmpty()) {
      try (SpillPartitions _ = overflow) {
        overflow = newOverflow(0);
        Consumer<Batch> taker = this::add;
        overflows.forEach(each -> readAndClose(each.finish(), taker.andThen(_ -> recount.run())));
      }
    }
  }

  /** Whether all keys can be looked up. Those that another node has sent cannot. */
  boolean isWhole() {
    return table == null || table.count() == groupCount();
  }

  int keyCount() {
    return keyIndexes.size();
  }

  /** Whether another set has all keys of this one. */
  boolean isWithin(Grouping other) {
    return other.keyIndexes.containsAll(keyIndexes);
  }

  /** Whether the states can be added to those of another set, and stay as they are. */
  boolean hasReusableStates() {
    return calls.stream().allMatch(GroupedCall::isReusable);
  }

  /** Adds the groups of a set that this one {@link #isWithin}, as if they were its rows. */
  void addGroupsOf(Grouping finer) {
    var numbers = new int[finer.groupCount()];
    List<Integer> columns = keyIndexes.stream().map(finer.keyIndexes::indexOf).toList();
    for (int first = 0; table != null && first < numbers.length; first += Batch.ROWS_MAX) {
      context.checkCancelled();
      int count = Math.min(Batch.ROWS_MAX, numbers.length - first);
      ensureRows(count);
      table.assign(
          new Batch(finer.table().keyPage(first), count).columns(columns), null, count, groups);
      System.arraycopy(groups, 0, numbers, first, count);
    }
    addStates(finer, finer.allGroups(), numbers);
  }

  /**
   * Adds some groups of another grouping of the same set.
   *
   * @param numbers has room for a number for each group of {@code other}
   */
  void addGroups(Grouping other, int[] sources, int[] numbers) {
    for (int first = 0; first < sources.length; first += Batch.ROWS_MAX) {
      int count = Math.min(Batch.ROWS_MAX, sources.length - first);
      Vector[] key = VectorCopy.allocate(other.keys().types(), count);
      for (int column = 0; column < key.length; column++) {
        other.keys().gather(column, sources, first, count, key[column]);
      }
      addEmpty(new Batch(key, count));
      for (int i = 0; i < count; i++) {
        numbers[sources[first + i]] = groups[i];
      }
    }
    addStates(other, sources, numbers);
  }

  private int[] allGroups() {
    var all = new int[groupCount()];
    for (int group = 0; group < all.length; group++) {
      all[group] = group;
    }
    return all;
  }

  private void addStates(Grouping other, int[] sources, int[] numbers) {
    for (int call = 0; call < calls.size(); call++) {
      calls.get(call).ensureGroups(groupCount());
      calls.get(call).merge(other.calls.get(call), sources, numbers);
    }
  }

  /** Hands on the rows that went to files. */
  void takeOverflow(Consumer<Batch> taker) {
    if (overflow != null) {
      readAndClose(overflow.finish(), taker);
    }
    takeDeferred(taker);
  }

  private void takeDeferred(Consumer<Batch> taker) {
    List<SpillFile> files = List.copyOf(deferred);
    deferred.clear();
    try {
      files.forEach(SpillFile::finish);
      readAndClose(files, taker);
    } finally {
      files.forEach(SpillFile::close);
    }
  }

  private void readAndClose(List<SpillFile> files, Consumer<Batch> taker) {
    for (SpillFile file : files) {
      try (var rows = new SpillScanOperator(file)) {
        for (Batch batch = rows.next(); batch != null; batch = rows.next()) {
          context.checkCancelled();
          taker.accept(batch);
        }
      }
    }
  }

  /**
   * Adds the keys of other groupings.
   *
   * @param isLast whether no rows will be added afterwards
   * @param numbers takes the number that each of their groups has here
   */
  private void addKeys(KeyTable target, List<KeyTable> parts, boolean isLast, List<int[]> numbers) {
    Invariant.check(isWhole(), "groups are merged into a whole table");
    ensureRows(Batch.ROWS_MAX);
    var all = new ArrayList<>(parts);
    all.add(target);
    SharedKeys shared =
        isLast && SharedKeys.maySuit(target.types())
            ? SharedKeys.of(Each.mapped(all, KeyTable::keys))
            : null;
    for (int part = 0; part < parts.size(); part++) {
      lookUp(target, parts.get(part), shared, numbers.get(part));
    }
    for (int part = 0; shared != null && part < parts.size(); part++) {
      appendUnshared(parts.get(part).keys(), shared, numbers.get(part));
    }
  }

  private void lookUp(KeyTable target, KeyTable part, @Nullable SharedKeys shared, int[] numbers) {
    for (int first = 0; first < numbers.length; first += Batch.ROWS_MAX) {
      context.checkCancelled();
      var page = new Batch(part.keyPage(first), Math.min(Batch.ROWS_MAX, numbers.length - first));
      if (shared != null) {
        shared.select(page, true);
      }
      if (page.size() > 0) {
        target.assign(page.columns(), page.selection(), page.size(), groups);
      }
      for (int i = 0; i < page.size(); i++) {
        numbers[first + page.position(i)] = groups[i];
      }
    }
  }

  private void appendUnshared(RowStore part, SharedKeys shared, int[] numbers) {
    RowStore.Reader pages = part.reader();
    int first = 0;
    for (Batch page = pages.next(); page != null; page = pages.next(), first += Batch.ROWS_MAX) {
      shared.select(page, false);
      int next = groupCount();
      for (int i = 0; i < page.size(); i++) {
        numbers[first + page.position(i)] = next + i;
      }
      keys().append(page);
    }
  }

  RowStore keys() {
    return table().keys();
  }

  /** Writes the keys and the states. */
  public void write(PortableWriter target) {
    if (overflow != null || defers()) {
      throw new NotPortable("too many groups");
    }
    target.sink().writeInt(groupCount());
    var states = new StateWriter(target, groupCount());
    if (table != null) {
      states.keys(table.keys());
    }
    calls.forEach(call -> call.write(states));
  }

  /**
   * Reads what {@link #write} has written, while this grouping is empty. It can then only be merged
   * into another.
   */
  public void read(PortableReader source) {
    var states = new StateReader(source, source.source().getInt());
    if (table != null) {
      states.keys(table.keys());
    }
    for (GroupedCall call : calls) {
      call.ensureGroups(groupCount());
      call.read(states);
    }
  }

  /** The groups in memory. */
  public int groupCount() {
    return table == null ? 1 : table.storedCount();
  }

  /** The values that the calls with DISTINCT hold. */
  public long distinctCount() {
    return calls.stream().mapToLong(GroupedCall::distinctCount).sum();
  }

  /** Bytes of heap held, roughly. */
  public long retainedBytes() {
    long bytes = table == null ? 0 : table.retainedBytes();
    for (GroupedCall call : calls) {
      bytes += call.retainedBytes();
    }
    return bytes;
  }

  /** Removes the files that are left. */
  public void close() {
    calls.forEach(GroupedCall::close);
    deferred.forEach(SpillFile::close);
    if (overflow != null) {
      overflow.close();
    }
  }

  /**
   * Ends the input.
   *
   * @param recount is run whenever {@link #retainedBytes} has changed, also while results are made
   */
  public void finish(Runnable recount) {
    if (defers()) {
      for (GroupedCall call : calls) {
        if (call.mayStopGrowing(table != null)) {
          call.stopGrowing(recount);
        }
      }
      Consumer<Batch> taker = this::admit;
      takeDeferred(taker.andThen(_ -> recount.run()));
    }
    calls.forEach(call -> call.finish(recount));
  }

  /** Output rows of the groups from {@code firstGroup} on, at most a batch; null past the end. */
  public @Nullable Batch results(int firstGroup) {
    int offset = RowStore.positionOf(firstGroup);
    int count = Math.min(Batch.ROWS_MAX - offset, groupCount() - firstGroup);
    if (count <= 0) {
      return null;
    }
    for (GroupedCall call : calls) {
      count = call.groupsTogether(firstGroup, count);
    }
    var columns = new Vector[outputTypes.size()];
    Vector[] page = table == null ? keyColumns : keys(firstGroup, count);
    int keyCount = plan.keys().size();
    for (int column = 0; column < columns.length; column++) {
      int inSet = keyIndexes.indexOf(column);
      columns[column] =
          inSet >= 0 ? page[inSet] : Vector.allocate(outputTypes.get(column).kind(), count);
      if (inSet < 0 && column < keyCount) {
        columns[column].setAllNull(count);
      }
    }
    for (int i = 0; i < calls.size(); i++) {
      calls.get(i).results(firstGroup, count, columns[keyCount + i]);
    }
    if (plan.groupingSets().size() > 1) {
      var numbers = (LongVector) columns[columns.length - 1];
      Arrays.fill(numbers.values(), setNumber);
    }
    return new Batch(columns, count);
  }

  /** The keys of some groups of one page, from row 0 on. */
  private Vector[] keys(int firstGroup, int count) {
    int offset = RowStore.positionOf(firstGroup);
    Vector[] page = table().keyPage(firstGroup - offset);
    if (offset == 0) {
      return page;
    }
    Vector[] keys = VectorCopy.allocate(table().types(), count);
    for (int column = 0; column < keys.length; column++) {
      VectorCopy.gather(page[column], null, offset, count, keys[column], 0);
    }
    return keys;
  }
}
