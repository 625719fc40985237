package org.orrery.sql.exec.join;

import java.util.List;
import org.jspecify.annotations.Nullable;
import org.orrery.data.type.BuiltinTypes;
import org.orrery.sql.exec.plan.PhysicalPlan;
import org.orrery.sql.exec.plan.Plans.TableSizes;
import org.orrery.sql.exec.scan.KeptForm;
import org.orrery.sql.exec.scan.KeyFilter;
import org.orrery.sql.exec.scan.KeySources;
import org.orrery.sql.exec.scan.Pipelines;

/**
 * The tables of one side of a join in which indexes find the partners of a few keys.
 *
 * @param rows all of theirs; 0 when no index serves
 * @param tables each key is looked up in so many
 */
public record IndexedPartners(double rows, int tables) {

  public static final IndexedPartners NONE = new IndexedPartners(0, 0);

  /** A key takes about twice the time when it is looked up in so many more tables. */
  private static final int TABLES_A_LOOKUP = 16;

  /** Those of the first key that each of the plan's large tables has an index for. */
  public static IndexedPartners of(PhysicalPlan plan, List<Integer> keys, TableSizes sizes) {
    for (int key : keys) {
      IndexedPartners found =
          KeyFilter.suitsJoins(plan.types().get(key)) ? of(plan, key, sizes) : null;
      if (found != null && found.rows > 0) {
        return found;
      }
    }
    return NONE;
  }

  private static @Nullable IndexedPartners of(PhysicalPlan plan, int column, TableSizes sizes) {
    List<KeySources.Source> sources = KeySources.orComputed(plan, column, true);
    IndexedPartners all = sources.isEmpty() ? null : NONE;
    for (int i = 0; all != null && i < sources.size(); i++) {
      all = all.plus(ofSource(sources.get(i).scan(), sources.get(i).column(), sizes));
    }
    return all;
  }

  private static @Nullable IndexedPartners ofSource(
      PhysicalPlan plan, int column, TableSizes sizes) {
    PhysicalPlan.Append union =
        plan instanceof PhysicalPlan.Append parts ? parts : Pipelines.inParts(plan, column);
    if (union != null) {
      IndexedPartners all = NONE;
      for (int i = 0; all != null && i < union.inputs().size(); i++) {
        all = all.plus(of(union.inputs().get(i), column, sizes));
      }
      return all;
    }
    PhysicalPlan.TableScan scan = Pipelines.scan(plan);
    if (scan == null) {
      return null;
    }
    int stored = KeptForm.askedColumn(plan, column);
    boolean isFound =
        stored >= 0
            && FewRows.isIndexed(scan.table(), stored)
            && (plan.types().get(column) != BuiltinTypes.BPCHAR
                || scan.indexes().widths().containsKey(stored));
    double rows = sizes.rowsOf(scan);
    // The parent of inheriting tables is often empty, and has none of their indexes.
    return isFound ? new IndexedPartners(rows, 1) : rows == 0 ? NONE : null;
  }

  private @Nullable IndexedPartners plus(@Nullable IndexedPartners other) {
    return other == null ? null : new IndexedPartners(rows + other.rows, tables + other.tables);
  }

  /** How many keys may be looked up at once, if a single table must have so many rows for each. */
  public double keysMax(int rowsAKey) {
    int lookups = Math.max(1, Math.ceilDiv(tables, TABLES_A_LOOKUP));
    return Math.min(KeyFilter.LISTED_MAX, rows / rowsAKey / lookups);
  }
}
