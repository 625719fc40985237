package org.orrery.sql.catalog;

import java.util.List;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;
import org.orrery.data.type.SqlType;
import org.orrery.sql.function.FunctionRegistry;

/** Makes the routines, casts and operators of a catalog callable. A higher floor runs them. */
@FunctionalInterface
public interface RoutineLinker {

  /**
   * One registry of the built-in functions and the users' own.
   *
   * @param before the built-in functions, or the registry of an earlier version of the catalog
   * @param entries has the routines and their schemas
   * @param uses casts and operators that users made, and extensions with altered functions
   * @param types by OID
   */
  FunctionRegistry link(
      FunctionRegistry before,
      EntryIndex entries,
      List<CatalogEntry> uses,
      IntFunction<@Nullable SqlType> types);
}
