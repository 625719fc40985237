package org.orrery.sql.exec.scan;

import java.util.List;
import org.jspecify.annotations.Nullable;
import org.orrery.base.list.Each;
import org.orrery.data.ByteSink;
import org.orrery.data.PhysicalKind;
import org.orrery.data.Vector;
import org.orrery.data.type.BuiltinTypes;
import org.orrery.data.type.SqlType;
import org.orrery.sql.exec.plan.Expr;
import org.orrery.sql.exec.plan.KeptExpression;
import org.orrery.sql.exec.plan.PhysicalPlan;
import org.orrery.sql.exec.plan.PhysicalPlan.TableScan;
import org.orrery.sql.function.FunctionDef;
import org.orrery.sql.function.collation.OrderKeys;
import org.orrery.sql.function.collation.SortKeys;
import org.orrery.sql.function.kernel.CanonicalValue;
import org.orrery.storage.api.ScanRequest.ColumnRange;

/**
 * The one form in which an index keeps the equal values of a column, if their bytes may differ:
 * {@code {"n": 1}} equals {@code {"n": 1.0}}. A unique index has canonical bytes, and others may
 * have order keys.
 *
 * @param column position in the table's schema of the hidden column with the form
 * @param type of the values
 */
public record KeptForm(int column, SqlType type, boolean isOrderKey) {
  /** Whether values of a type can be looked up only by such a form. */
  public static boolean maySuit(SqlType type) {
    return type.kind() == PhysicalKind.BYTES
        && type != BuiltinTypes.CITEXT
        && CanonicalValue.isNeeded(type);
  }

  /**
   * The form of a scan's column, or of a value that a chain over a scan computes; null if no index
   * keeps one.
   */
  private static @Nullable KeptForm of(PhysicalPlan chain, int column) {
    SqlType type = chain.types().get(column);
    if (!maySuit(type)) {
      return null;
    } else if (chain instanceof TableScan scan) {
      return ofStored(scan, new Expr.Input(scan.columns().get(column), type));
    } else if (!OrderKeys.areIndexed(type)) {
      return null;
    }
    Expr key = Expr.Call.of(OrderKeys.FUNCTION, new Expr.Input(column, type));
    int kept = Pipelines.keptColumn(new PhysicalPlan.Project(chain, List.of(key)), 0);
    return kept < 0 ? null : new KeptForm(kept, type, true);
  }

  private static @Nullable KeptForm ofStored(TableScan scan, Expr.Input value) {
    for (KeptExpression kept : scan.indexes().kept()) {
      if (kept.value() instanceof Expr.Call(FunctionDef function, List<Expr> operands, var _)
          && operands.equals(List.of(value))
          && (OrderKeys.isKey(function) || SortKeys.isCanonical(function, value.type()))) {
        return new KeptForm(kept.column(), value.type(), OrderKeys.isKey(function));
      }
    }
    return null;
  }

  /**
   * The position in the schema of what storage is asked for such a column's values: the scan's
   * column, the expression of an index, or their form. -1 for none.
   */
  public static int askedColumn(PhysicalPlan chain, int column) {
    if (maySuit(chain.types().get(column))) {
      KeptForm form = of(chain, column);
      return form == null ? -1 : form.column;
    }
    return chain instanceof TableScan scan
        ? scan.columns().get(column)
        : Pipelines.keptColumn(chain, column);
  }

  /** Adds what a filter of such a column asks of its form. */
  static void addRange(KeyFilter filter, PhysicalPlan chain, List<ColumnRange> target) {
    List<Object> values = maySuit(filter.type()) ? filter.listed() : null;
    KeptForm form = values == null ? null : of(chain, filter.column());
    if (values != null && form != null && form.type == filter.type()) {
      ColumnRange range = ScanBounds.anyOf(form.column, Each.mapped(values, form::keyOf));
      if (range != null) {
        target.add(range);
      }
    }
  }

  /** The bytes that the index keeps for a value. */
  private Object keyOf(Object value) {
    Vector one = Vector.of(type.kind(), value);
    if (!isOrderKey) {
      return SortKeys.canonical(type, one, 0);
    }
    var key = new ByteSink(64);
    OrderKeys.write(type, one, 0, key);
    return key.toByteArray();
  }
}
