package org.orrery.sql.reference;

import java.util.List;
import org.jspecify.annotations.Nullable;
import org.orrery.data.Vector;
import org.orrery.data.type.RecordShapes;
import org.orrery.data.type.SqlType;
import org.orrery.sql.catalog.Catalog;
import org.orrery.sql.catalog.RowTypes;
import org.orrery.sql.exec.rows.RowStore;

/**
 * Carries values that a session holds over the changes of their types since they were made: new
 * names, labels and fields.
 */
public final class LaterTypes {

  private final List<SqlType> before;
  private final List<SqlType> now;

  /** For values of some types. A type that has been dropped stays as it was. */
  public LaterTypes(Catalog catalog, List<SqlType> before) {
    this.before = before;
    this.now = before.stream().map(each -> RowTypes.current(catalog, each)).toList();
  }

  /** Whether any type is another than it was. */
  public boolean isChanged() {
    return !now.equals(before);
  }

  /** The types as they are now. */
  public List<SqlType> types() {
    return now;
  }

  /** The values of a row, as given by {@link Vector#get}, in the types as they are now. */
  public @Nullable Object[] of(@Nullable Object[] values) {
    @Nullable Object[] carried = values.clone();
    for (int i = 0; i < carried.length; i++) {
      if (values[i] != null && !before.get(i).equals(now.get(i))) {
        Vector value = Vector.allocate(before.get(i).kind(), 1);
        value.set(0, values[i]);
        carried[i] = carried(i, value, 0).get(0);
      }
    }
    return carried;
  }

  /** Rows in the types as they are now; the same store if no type has changed. */
  RowStore of(RowStore rows) {
    if (!isChanged()) {
      return rows;
    }
    var carried = new RowStore(now);
    var values = new Vector[now.size()];
    for (int row = 0; row < rows.rowCount(); row++) {
      for (int i = 0; i < values.length; i++) {
        values[i] = carried(i, rows.columnOf(row, i), RowStore.positionOf(row));
      }
      int _ = carried.appendRow(values, 0);
    }
    return carried;
  }

  /** One value of a column, in row 0. */
  private Vector carried(int column, Vector source, int row) {
    SqlType type = now.get(column).base();
    Vector value = Vector.allocate(type.kind(), 1);
    if (!isCarried(column)) {
      value.copyFrom(source, row, 0);
      return value;
    }
    RecordShapes.reshape(before.get(column).base(), type, source, row, value, 0);
    return RecordShapes.completed(type, value, 0);
  }

  /**
   * Whether the values of a column get the later form. Others stay as they are: those with a field
   * that has another type now, or with a range, whose bounds are never written anew.
   */
  public boolean isCarried(int column) {
    return isCarried(before.get(column).base(), now.get(column).base());
  }

  private static boolean isCarried(SqlType was, SqlType is) {
    if (was.oid() != is.oid()) {
      return false;
    } else if (was.element() != null && is.element() != null) {
      return isCarried(was.element().base(), is.element().base());
    } else if (was.subtype() != null) {
      return !RecordShapes.isOutdated(was, is);
    }
    for (SqlType.Attribute field : was.attributes()) {
      for (SqlType.Attribute later : is.attributes()) {
        if (later.number() == field.number()
            && !isCarried(field.type().base(), later.type().base())) {
          return false;
        }
      }
    }
    return true;
  }
}
