package org.orrery.sql.reference;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.orrery.data.Batch;
import org.orrery.data.PhysicalKind;
import org.orrery.data.Vector;
import org.orrery.data.type.BuiltinTypes;
import org.orrery.data.type.SqlType;
import org.orrery.sql.catalog.ColumnCollations;
import org.orrery.sql.catalog.ForeignKeyEntry;
import org.orrery.sql.catalog.TableEntry;
import org.orrery.sql.function.ScalarKernel;
import org.orrery.sql.function.StatelessContext;
import org.orrery.sql.function.collation.Collation;
import org.orrery.sql.function.collation.SortKeys;

/** A foreign key's values, with sort keys for the texts of a nondeterministic collation. */
final class ComparedKeys {

  private final List<SqlType> types;
  private final @Nullable ScalarKernel[] sortKeys;

  /** For keys of the given types, which may be of either side. */
  ComparedKeys(ForeignKey key, List<SqlType> given) {
    types = new ArrayList<>(given);
    sortKeys = new @Nullable ScalarKernel[given.size()];
    for (int i = 0; i < sortKeys.length; i++) {
      Collation collation =
          ColumnCollations.of(key.catalog(), key.referencedColumns().get(i).collationOid());
      if (!collation.isDeterministic()) {
        sortKeys[i] = SortKeys.kernel(collation, given.get(i));
        types.set(i, BuiltinTypes.BYTEA);
      }
    }
  }

  /** The types that tell referencing values apart: case counts unless the key is a citext too. */
  static List<SqlType> ofReferencing(ForeignKeyEntry key, TableEntry table, TableEntry referenced) {
    var types = new ArrayList<SqlType>();
    for (int i = 0; i < key.columns().size(); i++) {
      SqlType own = table.column(key.columns().get(i)).type();
      SqlType wanted = referenced.column(key.referencedColumns().get(i)).type();
      types.add(own == BuiltinTypes.CITEXT && wanted != own ? BuiltinTypes.TEXT : own);
    }
    return types;
  }

  /** The types of what {@link #of} gives. */
  List<SqlType> types() {
    return types;
  }

  /** Columns that are equal by their types where the keys of a batch are equal. */
  Vector[] of(Batch keys) {
    Vector[] columns = keys.columns().clone();
    for (int i = 0; i < sortKeys.length; i++) {
      ScalarKernel kernel = sortKeys[i];
      if (kernel != null) {
        columns[i] = Vector.allocate(PhysicalKind.BYTES, keys.rowCount());
        kernel.evaluate(
            StatelessContext.INSTANCE,
            new Vector[] {keys.column(i)},
            keys.selection(),
            keys.size(),
            columns[i]);
      }
    }
    return columns;
  }
}
