package org.orrery.sql.exec.join;

import java.util.ArrayList;
import java.util.List;
import org.orrery.sql.exec.eval.Operators;
import org.orrery.sql.exec.plan.PhysicalPlan;
import org.orrery.sql.exec.plan.PhysicalPlan.HashJoin;
import org.orrery.sql.exec.plan.PhysicalPlan.JoinKind;
import org.orrery.sql.exec.plan.Plans;
import org.orrery.sql.exec.scan.KeyFilter;
import org.orrery.sql.exec.scan.Pipelines;

/**
 * The {@link KeyFilter}s that a hash join hands to its inputs. An input gets a filter only where
 * leaving out its rows takes rows out of the result and changes no other row.
 */
public record JoinFilters(List<KeyFilter> left, List<KeyFilter> right) {

  /** What filters on a join's output say of its inputs. */
  public static JoinFilters of(HashJoin join, List<KeyFilter> filters) {
    if (filters.isEmpty()) {
      return new JoinFilters(filters, filters);
    }
    JoinKind kind = join.kind();
    int width = join.left().types().size();
    List<KeyFilter> left =
        switch (kind) {
          case INNER, LEFT, SEMI, ANTI -> KeyFilter.moved(filters, i -> i < width ? i : -1);
          case RIGHT, FULL, RIGHT_SEMI, RIGHT_ANTI -> List.of();
        };
    List<KeyFilter> right =
        switch (kind) {
          case INNER, RIGHT -> KeyFilter.moved(filters, i -> i - width);
          case RIGHT_SEMI, RIGHT_ANTI -> filters;
          case LEFT, FULL, SEMI, ANTI -> List.of();
        };
    boolean dropsRowsOnly =
        kind == JoinKind.INNER || kind == JoinKind.SEMI || kind == JoinKind.RIGHT_SEMI;
    if (!dropsRowsOnly || join.alternatives().size() > 1) {
      return new JoinFilters(left, right);
    }
    // What holds for a left key holds for the right key. The left input gets the right keys later.
    HashJoin.Keys keys = join.alternatives().getFirst();
    var ofRight = new ArrayList<>(right);
    ofRight.addAll(
        KeyFilter.moved(
            left, i -> keys.left().contains(i) ? keys.right().get(keys.left().indexOf(i)) : -1));
    return new JoinFilters(left, ofRight);
  }

  /** The filters of the left input, and the filters that the keys of a table add. */
  public List<KeyFilter> leftWith(HashJoin join, JoinTable table) {
    var all = new ArrayList<KeyFilter>(isNarrowing(join) ? table.filters() : List.of());
    all.addAll(left);
    return all;
  }

  /** The same for a build with one table, and what the ranges of its rows add. */
  public List<KeyFilter> leftWith(JoinBuild build, Operators factory) {
    var all = new ArrayList<>(leftWith(build.join(), build.tables().getFirst()));
    // A fragment's scan has got the bounds of these ranges from the leader.
    if (isNarrowing(build.join()) && factory.context().hasTables()) {
      BandFilters.addOfRight(build, factory, all);
    }
    return all;
  }

  /**
   * Whether to read the left input once for each of several keys, because each time storage finds
   * the few rows that are wanted.
   */
  public static boolean isOneByOne(HashJoin join, List<JoinTable> tables) {
    return tables.size() > 1
        && join.kind() != JoinKind.SEMI
        && isNarrowing(join)
        && Plans.isRepeatable(join.left())
        && tables.stream()
            .allMatch(
                table ->
                    table.keyCount() <= KeyFilter.LISTED_MAX
                        && table.columns().left().stream()
                            .anyMatch(column -> isStored(join.left(), column)));
  }

  /** Whether a plan only reads a table or its partitions, and storage has one of its columns. */
  private static boolean isStored(PhysicalPlan plan, int column) {
    PhysicalPlan below = plan instanceof PhysicalPlan.Project project ? project.input() : plan;
    if (below instanceof PhysicalPlan.Append union) {
      return union.inputs().stream().allMatch(part -> isStored(Pipelines.with(plan, part), column));
    }
    return Pipelines.scan(plan) != null
        && (Pipelines.scanColumn(plan, column) >= 0 || Pipelines.keptColumn(plan, column) >= 0);
  }

  /** Whether left rows without a partner are of no use. */
  static boolean isNarrowing(HashJoin join) {
    return !join.nullsMatch()
        && switch (join.kind()) {
          case INNER, RIGHT, SEMI, RIGHT_SEMI, RIGHT_ANTI -> true;
          case LEFT, FULL, ANTI -> false;
        };
  }
}
