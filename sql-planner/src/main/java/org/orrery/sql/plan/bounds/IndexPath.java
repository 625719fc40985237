package org.orrery.sql.plan.bounds;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.orrery.base.list.Each;
import org.orrery.data.term.TermKind;
import org.orrery.sql.catalog.Catalog;
import org.orrery.sql.catalog.IndexEntry;
import org.orrery.sql.catalog.IndexLookups;
import org.orrery.sql.catalog.TableEntry;
import org.orrery.sql.exec.plan.Expr;
import org.orrery.sql.exec.plan.Exprs;
import org.orrery.sql.exec.plan.PhysicalPlan.TableScan;
import org.orrery.sql.exec.plan.PhysicalPlan.TableScan.Bound;
import org.orrery.sql.exec.plan.PhysicalPlan.TableScan.Comparison;
import org.orrery.sql.exec.plan.ScanIndexes;
import org.orrery.sql.exec.plan.TermBound;
import org.orrery.sql.pgcatalog.text.ExpressionText;
import org.orrery.storage.api.schema.TableSchema;

/**
 * The index that a scan of a plain table goes by, for EXPLAIN and statistics. Storage decides for
 * each file whether looking up is worth it; a range that is open at one side it will rather scan
 * for.
 *
 * @param index the index
 * @param bounds the bounds on the index's columns that are looked up
 * @param terms conditions that an index by terms is asked; then there are no bounds
 */
public record IndexPath(IndexEntry index, List<Bound> bounds, List<TermBound> terms) {

  /** The path of a scan; null when it goes by none. */
  public static @Nullable IndexPath of(TableScan scan, Catalog catalog) {
    IndexPath best = null;
    if (scan.table().partitioning() == null && !scan.bounds().isEmpty()) {
      for (IndexEntry index : catalog.indexes(scan.table().tableOid())) {
        List<Bound> bounds = index.predicateSql() == null ? boundsOf(scan, index) : List.of();
        if (!bounds.isEmpty() && (best == null || bounds.size() > best.bounds.size())) {
          best = new IndexPath(index, bounds, List.of());
        }
      }
    }
    best = best == null ? ofTerms(scan, catalog) : best;
    return best == null ? ofPartial(scan, catalog) : best;
  }

  /** The path by an index that a run has chosen; it may have no bounds. */
  public static IndexPath along(TableScan scan, IndexEntry index) {
    return new IndexPath(index, boundsOf(scan, index), List.of());
  }

  /**
   * The path by a partial index whose condition is about columns that the scan tests. Storage keeps
   * other rows in such an index too, so the scan need not imply the condition.
   */
  private static @Nullable IndexPath ofPartial(TableScan scan, Catalog catalog) {
    if (scan.bounds().isEmpty()
        || scan.filter() == null
        || scan.table().partitioning() != null
        || !(catalog.relation(scan.table().tableOid()) instanceof TableEntry table)) {
      return null;
    }
    IndexPath best = null;
    for (IndexEntry index : catalog.indexes(table.oid())) {
      String condition = index.predicateSql();
      if (condition == null) {
        continue;
      }
      for (List<Integer> lookup : IndexLookups.of(table, index)) {
        List<Bound> bounds = TermKind.of(lookup) == null ? boundsOf(scan, lookup) : List.of();
        // The condition is parsed, so it is asked last.
        if (bounds.size() > (best == null ? 0 : best.bounds.size())
            && tested(scan).containsAll(ExpressionText.columns(condition, table))) {
          best = new IndexPath(index, bounds, List.of());
        }
      }
    }
    return best;
  }

  /** The ids of the columns that a scan's filter reads. */
  private static Set<Integer> tested(TableScan scan) {
    return Exprs.inputs(Objects.requireNonNull(scan.filter())).stream()
        .filter(input -> input < scan.columns().size())
        .map(input -> scan.table().columns().get(scan.columns().get(input)).columnId())
        .collect(Collectors.toSet());
  }

  /** Whether some bounds of a scan let an index, or the chunks of a hypertable, find few rows. */
  public static boolean goesBy(TableScan scan, List<Bound> bounds, Catalog catalog) {
    TableSchema.Partitioning partitioning = scan.table().partitioning();
    if (partitioning != null) {
      int time = scan.table().indexOf(partitioning.timeColumnId());
      return isClosed(bounds.stream().filter(bound -> bound.column() == time).toList());
    }
    for (IndexEntry index : catalog.indexes(scan.table().tableOid())) {
      List<Bound> own = boundsOf(scan, index).stream().filter(bounds::contains).toList();
      if (isList(own) || isClosed(own)) {
        return true;
      }
    }
    return false;
  }

  private static @Nullable IndexPath ofTerms(TableScan scan, Catalog catalog) {
    IndexPath best = null;
    if (scan.indexes().asked().terms().isEmpty()
        || !(catalog.relation(scan.table().tableOid()) instanceof TableEntry table)) {
      return null;
    }
    for (IndexEntry index : catalog.indexes(table.oid())) {
      List<List<Integer>> lookups = IndexLookups.of(table, index);
      List<TermBound> terms =
          scan.indexes().asked().terms().stream()
              .filter(each -> lookups.contains(each.kind().of(columnId(scan, each))))
              .toList();
      if (!terms.isEmpty() && (best == null || terms.size() > best.terms.size())) {
        best = new IndexPath(index, List.of(), terms);
      }
    }
    return best;
  }

  private static int columnId(TableScan scan, TermBound bound) {
    return scan.table().columns().get(bound.column()).columnId();
  }

  /** The indexes of a scan's table, of which it may go by one. */
  public static ScanIndexes indexes(TableScan scan, Catalog catalog) {
    if (scan.table().partitioning() != null) {
      return scan.indexes().by(0, 0, Map.of());
    }
    Map<Integer, Integer> byFirstColumn = new HashMap<>();
    for (IndexEntry index : catalog.indexes(scan.table().tableOid())) {
      for (List<Integer> lookup : lookups(index)) {
        int column = scan.table().indexOf(lookup.getFirst());
        if (index.predicateSql() == null && column >= 0) {
          byFirstColumn.putIfAbsent(column, index.oid());
        }
      }
    }
    IndexPath path = of(scan, catalog);
    int oid = path == null ? 0 : path.index.oid();
    return path != null && path.terms.isEmpty() && boundsOf(scan, path.index).isEmpty()
        ? scan.indexes().by(0, oid, byFirstColumn)
        : scan.indexes().by(oid, 0, byFirstColumn);
  }

  /** A text with a kept sort key is found by that key in a range, and by its bytes if equal. */
  private static List<Bound> boundsOf(TableScan scan, IndexEntry index) {
    List<Bound> best = List.of();
    for (List<Integer> lookup : lookups(index)) {
      List<Bound> bounds = boundsOf(scan, lookup);
      best = bounds.size() > best.size() ? bounds : best;
    }
    return best;
  }

  private static List<List<Integer>> lookups(IndexEntry index) {
    List<Integer> columns = index.columns();
    return index.hasStoredValues()
        ? List.of(index.storedColumns(), columns, index.inOrder(columns))
        : List.of(columns);
  }

  private static List<Bound> boundsOf(TableScan scan, List<Integer> columnIds) {
    List<Bound> bounds = new ArrayList<>();
    for (int columnId : columnIds) {
      int column = scan.table().indexOf(columnId);
      List<Bound> ofColumn = Each.kept(scan.bounds(), b -> b.column() == column);
      boolean isOne = Each.any(ofColumn, b -> b.comparison() == Comparison.EQUAL);
      boolean isUsable = isOne || isList(ofColumn) || isClosed(ofColumn) || !bounds.isEmpty();
      if (ofColumn.isEmpty() || !isUsable) {
        break;
      }
      bounds.addAll(ofColumn);
      if (!isOne) {
        break;
      }
    }
    return bounds;
  }

  private static boolean isList(List<Bound> bounds) {
    return Each.any(bounds, bound -> bound.comparison() == Comparison.ANY);
  }

  /** Whether there are bounds from below and from above. */
  public static boolean isClosed(List<Bound> bounds) {
    boolean hasLow = false;
    boolean hasHigh = false;
    for (Bound bound : bounds) {
      switch (bound.comparison()) {
        case GREATER, GREATER_OR_EQUAL -> hasLow = true;
        case LESS, LESS_OR_EQUAL -> hasHigh = true;
        case EQUAL, ANY -> {
          // Not a side.
        }
      }
    }
    return hasLow && hasHigh;
  }

  /** What of a scan's filter the looked-up bounds do not say; null when nothing. */
  public @Nullable Expr rest(TableScan scan) {
    Expr filter = scan.filter();
    if (filter == null) {
      return null;
    }
    List<Expr> conjuncts = Exprs.conjuncts(filter);
    List<Expr> rest = conjuncts.stream().filter(each -> !isBound(each, scan)).toList();
    return switch (rest.size()) {
      case 0 -> null;
      case 1 -> rest.getFirst();
      default -> new Expr.And(rest);
    };
  }

  private boolean isBound(Expr conjunct, TableScan scan) {
    if (terms.stream().anyMatch(each -> each.condition().equals(conjunct))) {
      return true;
    }
    return switch (conjunct) {
      case Expr.Call call when call.arguments().size() == 2 -> {
        Expr left = call.arguments().get(0);
        Expr right = call.arguments().get(1);
        yield bounds.stream()
            .filter(bound -> bound.comparison() != Comparison.ANY)
            .anyMatch(
                bound ->
                    (isColumn(left, bound, scan) && bound.value().equals(right))
                        || (isColumn(right, bound, scan) && bound.value().equals(left)));
      }
      case Expr.In in -> isListed(in.operand(), scan);
      case Expr.Quantified quantified -> isListed(quantified.operand(), scan);
      default -> false;
    };
  }

  private boolean isListed(Expr operand, TableScan scan) {
    List<Bound> listed =
        bounds.stream().filter(bound -> bound.comparison() == Comparison.ANY).toList();
    return listed.size() == 1 && isColumn(operand, listed.getFirst(), scan);
  }

  private static boolean isColumn(Expr side, Bound bound, TableScan scan) {
    Expr bare = side instanceof Expr.Relabel(Expr operand, var _) ? operand : side;
    return bare instanceof Expr.Input(int index, var _)
        && index < scan.columns().size()
        && scan.columns().get(index) == bound.column();
  }
}
