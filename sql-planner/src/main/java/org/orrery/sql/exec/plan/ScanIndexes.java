package org.orrery.sql.exec.plan;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.orrery.storage.api.ScanRequest.ColumnRange;
import org.orrery.storage.api.ScanRequest.FirstOf;

/**
 * Which index a scan goes by, for statistics: decided with the plan, for a scan may be run for each
 * row of another.
 *
 * @param ofBounds OID of the one that the scan's own bounds are looked up in; 0 for none
 * @param ofPartial else of a partial one whose keys have no bounds. Its condition alone promises no
 *     few rows
 * @param byFirstColumn OIDs of those over all rows, by the position of their first column in the
 *     schema
 * @param asked what they are asked beside the bounds
 * @param optional bounds that hold only in some executions
 * @param kept the expressions whose values indexes have
 * @param widths of the columns of {@code char(n)}, whose values are all padded to one length, by
 *     their positions in the schema
 * @param firstOf of which rows the first ones are enough; null when all are wanted
 */
public record ScanIndexes(
    int ofBounds,
    int ofPartial,
    Map<Integer, Integer> byFirstColumn,
    Asked asked,
    List<OptionalBounds> optional,
    List<KeptExpression> kept,
    Map<Integer, Integer> widths,
    @Nullable FirstOf firstOf) {

  /** A table without indexes, or one that is cut into chunks, which know enough without. */
  public static final ScanIndexes NONE = of(List.of(), Map.of());

  public ScanIndexes {
    byFirstColumn = Map.copyOf(byFirstColumn);
    widths = Map.copyOf(widths);
    optional = List.copyOf(optional);
    kept = List.copyOf(kept);
  }

  /** Indexes that are asked nothing yet. */
  public static ScanIndexes of(List<KeptExpression> kept, Map<Integer, Integer> widths) {
    var nothing = new Asked(List.of(), List.of(), List.of(), List.of(), null, List.of(), null);
    return new ScanIndexes(0, 0, Map.of(), nothing, List.of(), kept, widths, null);
  }

  /** The same indexes, which are asked nothing. */
  public ScanIndexes unasked() {
    return new ScanIndexes(0, 0, byFirstColumn, NONE.asked, List.of(), kept, widths, null);
  }

  /**
   * What every wanted row satisfies.
   *
   * @param terms what indexes by terms are asked
   * @param nullColumns positions in the schema of columns that are NULL
   * @param excluded equalities of one column that do not hold, while it is not NULL
   * @param oneOf the branches of an OR; none when there is no such condition
   * @param tids a tid or an array of tids, known at the start, that has the row's {@code ctid};
   *     null for none
   * @param tidLimits comparisons of the {@code ctid} with constants and parameters
   * @param window the range that a window above needs; null for none
   */
  public record Asked(
      List<TermBound> terms,
      List<Integer> nullColumns,
      List<PhysicalPlan.TableScan.Bound> excluded,
      List<Branch> oneOf,
      @Nullable Expr tids,
      List<PhysicalPlan.TableScan.Bound> tidLimits,
      @Nullable WindowRange window) {
    public Asked {
      tidLimits = List.copyOf(tidLimits);
      terms = List.copyOf(terms);
      nullColumns = List.copyOf(nullColumns);
      excluded = List.copyOf(excluded);
      oneOf = List.copyOf(oneOf);
    }

    /** Whether a bound of a branch is a value of an outer row. */
    public boolean branchesReadAround() {
      return oneOf.stream()
          .flatMap(branch -> branch.bounds.stream())
          .anyMatch(bound -> !Exprs.isFixed(bound.value()));
    }
  }

  /**
   * What the rows of one branch of an OR satisfy.
   *
   * @param switches conditions that read no row. Unless all are true, the branch has no rows, and
   *     its bounds are not computed
   * @param nullColumns positions in the schema of columns that are NULL
   */
  public record Branch(
      List<Expr> switches, List<PhysicalPlan.TableScan.Bound> bounds, List<Integer> nullColumns) {
    public Branch {
      switches = List.copyOf(switches);
      bounds = List.copyOf(bounds);
      nullColumns = List.copyOf(nullColumns);
    }
  }

  /**
   * The bounds of a condition that a statement can switch off, as in {@code $1 IS NULL OR a = $1}.
   *
   * @param unless when this is true at the start of an execution, the bounds do not hold
   */
  public record OptionalBounds(Expr unless, List<PhysicalPlan.TableScan.Bound> bounds) {
    public OptionalBounds {
      bounds = List.copyOf(bounds);
    }
  }

  /** The same conditions, looked up in other indexes. */
  public ScanIndexes by(int index, int partial, Map<Integer, Integer> firstColumns) {
    return new ScanIndexes(index, partial, firstColumns, asked, optional, kept, widths, firstOf);
  }

  /** These indexes, asked for terms too. */
  public ScanIndexes with(TermBound further) {
    var terms = new ArrayList<>(asked.terms);
    terms.add(further);
    var more =
        new Asked(
            terms,
            asked.nullColumns,
            asked.excluded,
            asked.oneOf,
            asked.tids,
            asked.tidLimits,
            asked.window);
    return new ScanIndexes(
        ofBounds, ofPartial, byFirstColumn, more, optional, kept, widths, firstOf);
  }

  /** These indexes, asked for the branches of an OR. */
  public ScanIndexes inOneOf(List<Branch> oneOf) {
    var more =
        new Asked(
            asked.terms,
            asked.nullColumns,
            asked.excluded,
            oneOf,
            asked.tids,
            asked.tidLimits,
            asked.window);
    return new ScanIndexes(
        ofBounds, ofPartial, byFirstColumn, more, optional, kept, widths, firstOf);
  }

  /** These indexes, asked only for the rows that a window needs. */
  public ScanIndexes within(WindowRange window) {
    var more =
        new Asked(
            asked.terms,
            asked.nullColumns,
            asked.excluded,
            asked.oneOf,
            asked.tids,
            asked.tidLimits,
            window);
    return new ScanIndexes(
        ofBounds, ofPartial, byFirstColumn, more, optional, kept, widths, firstOf);
  }

  /** These indexes for a scan of which the first rows of each key are enough. */
  public ScanIndexes with(FirstOf first) {
    return new ScanIndexes(
        ofBounds, ofPartial, byFirstColumn, asked, optional, kept, widths, first);
  }

  /** OID of the index when rows must be in further ranges too; 0 for none. */
  public int with(List<ColumnRange> further) {
    int index = ofBounds;
    for (int i = 0; i < further.size() && index == 0; i++) {
      index = byFirstColumn.getOrDefault(further.get(i).column(), 0);
    }
    return index == 0 ? ofPartial : index;
  }
}
