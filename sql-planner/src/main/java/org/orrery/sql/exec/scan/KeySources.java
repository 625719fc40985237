package org.orrery.sql.exec.scan;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.orrery.base.list.Each;
import org.orrery.sql.exec.plan.GapFill;
import org.orrery.sql.exec.plan.PhysicalPlan;

/**
 * The scans that a column of a plan comes from, where {@code SharedInput} hands a {@link KeyFilter}
 * down to them. Each value of the column is a value of one of these scans, NULL too.
 */
public final class KeySources {
  /** More partitions than these are not asked one by one. */
  private static final int SOURCES_MAX = 16;

  /** A scan, a union of partitions or a projection, and its output column. */
  public record Source(PhysicalPlan scan, int column) {}

  private final List<Source> sources = new ArrayList<>(1);
  private final boolean keepsPartitions;

  private final boolean keepsComputed;

  /** Whether the next join by the column is to be left by its other side. */
  private boolean seeksPartner;

  private KeySources(boolean keepsPartitions, boolean keepsComputed) {
    this.keepsComputed = keepsComputed;
    this.keepsPartitions = keepsPartitions;
  }

  /** The sources of a column; none when some of its values are made otherwise. */
  public static List<Source> of(PhysicalPlan plan, int column) {
    return new KeySources(false, false).find(plan, column);
  }

  /** As {@link #of}, but the union of a table's partitions is one source. */
  public static List<Source> ofWholeTables(PhysicalPlan plan, int column) {
    return new KeySources(true, false).find(plan, column);
  }

  /** As either of these, but a projection that computes the column is a source too. */
  public static List<Source> orComputed(PhysicalPlan plan, int column, boolean keepsPartitions) {
    return new KeySources(keepsPartitions, true).find(plan, column);
  }

  /**
   * As {@link #ofWholeTables}, for the column that an inner or semi join equates with this one;
   * none without such a join.
   */
  public static List<Source> ofPartner(PhysicalPlan plan, int column) {
    var search = new KeySources(true, false);
    search.seeksPartner = true;
    List<Source> found = search.find(plan, column);
    return search.seeksPartner ? List.of() : found;
  }

  private List<Source> find(PhysicalPlan plan, int column) {
    return add(plan, column) ? sources : List.of();
  }

  private boolean add(PhysicalPlan plan, int column) {
    if (column < 0 || sources.size() == SOURCES_MAX) {
      return false;
    }
    return switch (plan) {
      case PhysicalPlan.TableScan scan ->
          column < scan.columns().size() && sources.add(new Source(scan, column));
      case PhysicalPlan.SystemScan scan -> sources.add(new Source(scan, column));
      case PhysicalPlan.Filter filter -> add(filter.input(), column);
      case PhysicalPlan.Sort sort -> add(sort.input(), column);
      case PhysicalPlan.Project project -> {
        int input = Pipelines.input(project.expressions().get(column));
        yield (input < 0 && keepsComputed)
            ? sources.add(new Source(project, column))
            : add(project.input(), input);
      }
      case PhysicalPlan.HashAggregate groups -> add(groups.input(), key(groups, column));
      case PhysicalPlan.Window window -> add(window.input(), key(window, column));
      case GapFill filling -> add(filling.input(), key(filling, column));
      case PhysicalPlan.DistinctOn first -> add(first.input(), key(first, column));
      case PhysicalPlan.ProjectSet sets -> add(sets.input(), inputColumn(sets, column));
      case PhysicalPlan.Append append when keepsPartitions && append.choice() != null ->
          sources.add(new Source(append, column));
      case PhysicalPlan.Append append ->
          append.inputs().stream().allMatch(input -> add(input, column));
      case PhysicalPlan.NestedLoop join -> add(join.left(), leftColumn(join, column));
      case PhysicalPlan.HashJoin join -> {
        Source partner = seeksPartner ? partner(join, column) : null;
        if (partner != null) {
          seeksPartner = false;
          yield add(partner.scan(), partner.column());
        }
        int width = join.left().types().size();
        yield switch (join.kind()) {
          case INNER ->
              column < width ? add(join.left(), column) : add(join.right(), column - width);
          case LEFT, SEMI, ANTI -> column < width && add(join.left(), column);
          case RIGHT -> add(join.right(), column - width);
          case RIGHT_SEMI, RIGHT_ANTI -> add(join.right(), column);
          case FULL -> false;
        };
      }
      default -> false;
    };
  }

  /**
   * The input of a join, with its column, that has an equal for each value of a column; or null.
   */
  public static @Nullable Source partner(PhysicalPlan.HashJoin join, int column) {
    int width =
        switch (join.kind()) {
          case INNER, SEMI -> join.left().types().size();
          case RIGHT_SEMI -> 0;
          case LEFT, RIGHT, FULL, ANTI, RIGHT_ANTI -> -1;
        };
    if (width < 0 || join.alternatives().size() != 1) {
      return null;
    }
    PhysicalPlan.HashJoin.Keys keys = join.alternatives().getFirst();
    int key = column < width ? keys.left().indexOf(column) : keys.right().indexOf(column - width);
    if (key < 0) {
      return null;
    }
    return column < width
        ? new Source(join.right(), keys.right().get(key))
        : new Source(join.left(), keys.left().get(key));
  }

  /** The input column that a column of groups is a key of, in all sets; else -1. */
  public static int key(PhysicalPlan.HashAggregate groups, int column) {
    return column < groups.keys().size()
            && Each.all(groups.groupingSets(), set -> set.contains(column))
        ? groups.keys().get(column)
        : -1;
  }

  /** A column of a window's input if the rows are partitioned by it; else -1. */
  public static int key(PhysicalPlan.Window window, int column) {
    return window.partition().stream().anyMatch(key -> key.column() == column) ? column : -1;
  }

  /** A column if it tells apart the groups that are filled; else -1. */
  public static int key(GapFill filling, int column) {
    return filling.columns().get(column) instanceof GapFill.Role.GroupKey ? column : -1;
  }

  /** A column if it is one of the input of set-returning functions; else -1. */
  public static int inputColumn(PhysicalPlan.ProjectSet sets, int column) {
    return column < sets.input().types().size() ? column : -1;
  }

  /** A column if it is a key of DISTINCT ON; else -1. */
  public static int key(PhysicalPlan.DistinctOn first, int column) {
    return first.keys().contains(column) ? column : -1;
  }

  /** A column of a join as a left one, if leaving out left rows changes no other row; else -1. */
  public static int leftColumn(PhysicalPlan.NestedLoop join, int column) {
    return !join.kind().keepsRight() && column < join.left().types().size() ? column : -1;
  }
}
