package org.orrery.sql.exec.group;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.orrery.base.limit.HeapGuard;
import org.orrery.base.list.Each;
import org.orrery.data.Batch;
import org.orrery.sql.exec.ExecutionContext;
import org.orrery.sql.exec.plan.PhysicalPlan;
import org.orrery.sql.exec.rows.QueryMemory;
import org.orrery.sql.exec.rows.RowScatter;
import org.orrery.sql.exec.rows.SpillPartitions;

/**
 * The {@link Grouping}s of all sets of a plan. A set whose keys another set has too, as the
 * subtotals of a ROLLUP do, may wait and take that set's groups in the place of the rows. One
 * thread.
 */
public final class GroupingSets {

  /** Memory that the rows between two counts should take at most. */
  private static final long STEP_BYTES = 4 << 20;

  private static final int FIRST_STEP_ROWS = 16;

  /** A batch of new groups in so many sets stays below {@link #STEP_BYTES}, if they are small. */
  private static final int FEW_SETS = 16;

  private List<Grouping> all;

  /** The sets that get the rows. */
  private List<Grouping> direct;

  /** The sets that have nothing yet, those with the most keys first. */
  private final List<Grouping> waiting = new ArrayList<>(0);

  private @Nullable Supplier<GroupPartitions> partitions;

  private boolean keepsGroups;

  /** How many rows are added before the next count; 0 for whole batches. */
  private int stepRows;

  private long countedBytes;

  /** What was told of these sets last. */
  private QueryMemory.@Nullable Share share;

  /** Takes the rows of new groups, once there are partitions. */
  private @Nullable RowScatter scatter;

  /**
   * Takes empty groupings.
   *
   * @param mayWait whether the order in which a group gets its rows may change
   */
  GroupingSets(List<Grouping> all, boolean mayWait) {
    this.all = all;
    this.stepRows =
        all.size() > FEW_SETS || all.getFirst().mayHaveLargeGroups() ? FIRST_STEP_ROWS : 0;
    if (all.size() == 1 || !mayWait || !all.getFirst().hasReusableStates()) {
      this.direct = all;
      return;
    }
    this.direct = new ArrayList<>();
    for (Grouping set :
        all.stream().sorted(Comparator.comparingInt(each -> -each.keyCount())).toList()) {
      (direct.stream().anyMatch(set::isWithin) ? waiting : direct).add(set);
    }
  }

  /** The empty sets of a plan. See {@link Grouping} and the constructor. */
  public static GroupingSets of(
      PhysicalPlan.HashAggregate plan, boolean isExact, boolean mayWait, ExecutionContext context) {
    var all = new ArrayList<Grouping>();
    for (int set = 0; set < plan.groupingSets().size(); set++) {
      requireRoomFor(set);
      all.add(new Grouping(plan, plan.groupingSets().get(set), set, isExact, context));
    }
    return new GroupingSets(all, mayWait);
  }

  /** The first set; it has all rows if it is the only one. */
  public Grouping first() {
    return all.getFirst();
  }

  /**
   * Lets very many groups, and very many values of DISTINCT, go to partitions. All calls must be
   * exact, and run on any thread.
   *
   * @param isMergeable whether the groups so far move there too. Else they stay and get their
   *     further rows, and there must be no other reader.
   */
  public void mayPartition(
      Supplier<GroupPartitions> shared, LongSupplier inputRows, boolean isMergeable) {
    keepsGroups = !isMergeable;
    if (isMergeable) {
      all.forEach(set -> set.mayPartitionValues(inputRows));
    }
    if (all.size() == 1 && (keepsGroups || first().hasOnlyStates())) {
      partitions = shared;
      first().watchKeys(inputRows);
    }
  }

  /**
   * Adds the selected rows of an input batch, and {@linkplain #count counts}. Where a few rows can
   * take much memory, it counts within the batch too.
   */
  public void add(Batch batch, QueryMemory.Share memory, int level) {
    if (stepRows == 0) {
      add(batch);
      count(memory, level);
      return;
    }
    for (int from = 0, to; from < batch.size(); from = to) {
      to = Math.min(batch.size(), from + stepRows);
      long before = countedBytes;
      add(to - from == batch.size() ? batch : batch.range(from, to));
      count(memory, level);
      long grown = Math.max(1, countedBytes - before);
      stepRows = Math.clamp(STEP_BYTES * (to - from) / grown, 1, Integer.MAX_VALUE / 2);
    }
  }

  /** Adds rows without counting. */
  void add(Batch batch) {
    if (scatter != null) {
      if (keepsGroups) {
        first().addKnown(batch, scatter::add);
      } else {
        scatter.add(batch);
      }
      return;
    }
    inTurn(direct, set -> set.add(batch));
    if (partitions != null && share != null && first().wantsPartitions(share)) {
      moveTo(partitions.get());
    }
  }

  private static void inTurn(List<Grouping> sets, Consumer<Grouping> work) {
    for (int i = 0; i < sets.size(); i++) {
      requireRoomFor(i);
      work.accept(sets.get(i));
    }
  }

  /** Many sets can fill the heap between two counts, with their work space alone. */
  private static void requireRoomFor(int set) {
    if (set > 0) {
      HeapGuard.requireAgain(STEP_BYTES);
    }
  }

  /**
   * Moves all that the only set can give to the partitions. Later rows follow with the next call.
   */
  public void moveTo(GroupPartitions target) {
    if (scatter == null && keepsGroups) {
      scatter = target.scatter();
    } else if (scatter == null) {
      scatter = target.scatter();
      // The partitions count the groups as they come.
      if (share != null) {
        share.set(0);
      }
      target.add(first());
      first().takeOverflow(scatter::add);
      close();
      all = List.of(first().maker().get());
      direct = all;
    }
    scatter.flush();
  }

  /** All sets in the plan's order, each with all rows so far. None waits from now on. */
  public List<Grouping> completed() {
    inTurn(waiting, this::complete);
    waiting.clear();
    return all;
  }

  private void complete(Grouping set) {
    set.addGroupsOf(
        direct.stream()
            .filter(set::isWithin)
            .min(Comparator.comparingInt(Grouping::groupCount))
            .orElseThrow());
    direct.add(set);
  }

  /** See {@link Grouping#merge}. */
  public void merge(List<GroupingSets> others, boolean isLast) {
    if (waiting.isEmpty() || others.stream().anyMatch(other -> other.waiting.isEmpty())) {
      var _ = completed();
      others.forEach(GroupingSets::completed);
    }
    boolean grows = grows() || Each.any(others, GroupingSets::grows);
    for (GroupingSets other : others) {
      // Counted here, the states can give their memory back one by one.
      if (other.share != null && grows) {
        other.share.set(0);
      }
    }
    inTurn(
        direct,
        set ->
            set.merge(
                others.stream().map(other -> other.all.get(set.setNumber())).toList(),
                isLast,
                this::recountGrowth));
    if (grows) {
      others.forEach(GroupingSets::discard);
      recount();
    }
  }

  /** Whether these sets can {@link #absorb} others without files or ever larger states. */
  public boolean mayAbsorb() {
    return !grows() && !overflows() && Each.all(direct, Grouping::isWhole);
  }

  /** Takes the groups of other sets, which are freed. More may be merged afterwards. */
  public void absorb(GroupingSets other) {
    merge(List.of(other), /* isLast= */ false);
    other.discard();
    recount();
  }

  private void discard() {
    close();
    all = List.of();
    direct = all;
    waiting.clear();
    recount();
  }

  private void recountGrowth() {
    if (share != null && grows()) {
      count(share, 0);
    }
  }

  /** Tells the last share anew what the sets hold. */
  void recount() {
    if (share != null) {
      share.set(retainedBytes());
    }
  }

  private boolean grows() {
    return Each.any(direct, Grouping::grows);
  }

  /**
   * Tells a share what the sets hold. Once that is too much, rows of new groups go to files, and
   * all rows if states grow. Sets wait only while each could still become as large as all that have
   * the rows.
   *
   * @param level how often the rows have been partitioned
   */
  public void count(QueryMemory.Share memory, int level) {
    long bytes = retainedBytes();
    if (!waiting.isEmpty() && memory.isTightWith(bytes * (1 + waiting.size()))) {
      var _ = completed();
      bytes = retainedBytes();
    }
    share = memory;
    countedBytes = bytes;
    memory.set(bytes);
    boolean stops = !memory.mayDouble() && grows();
    if (stops) {
      inTurn(direct, Grouping::stopGrowing);
      recount();
    }
    if (scatter == null && (stops || memory.isTight()) && level < SpillPartitions.LEVELS_MAX) {
      inTurn(completed(), set -> set.admitNoMore(level));
    }
  }

  /** Whether some rows go to files. */
  public boolean overflows() {
    return Each.any(direct, set -> set.overflows() || set.defers());
  }

  /** The groups in memory. */
  public long groupCount() {
    return direct.stream().mapToLong(Grouping::groupCount).sum();
  }

  /** The values that the calls with DISTINCT hold. */
  public long distinctCount() {
    return direct.stream().mapToLong(Grouping::distinctCount).sum();
  }

  /** Bytes of heap held, roughly. */
  public long retainedBytes() {
    long bytes = scatter == null ? 0 : scatter.retainedBytes();
    for (int i = 0; i < direct.size(); i++) {
      bytes += direct.get(i).retainedBytes();
    }
    return bytes;
  }

  /** Removes the files that are left. */
  public void close() {
    all.forEach(Grouping::close);
  }
}
