package org.orrery.sql.routine;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;
import org.orrery.data.type.SqlType;
import org.orrery.sql.catalog.CastEntry;
import org.orrery.sql.catalog.CatalogEntry;
import org.orrery.sql.catalog.EntryIndex;
import org.orrery.sql.catalog.ExtensionEntry;
import org.orrery.sql.catalog.OperatorEntry;
import org.orrery.sql.catalog.PersistentMap;
import org.orrery.sql.catalog.RoutineEntry;
import org.orrery.sql.catalog.SchemaEntry;
import org.orrery.sql.function.CastDef;
import org.orrery.sql.function.FunctionDef;
import org.orrery.sql.function.FunctionRegistry;
import org.orrery.sql.function.OperatorDef;

/**
 * The built-in functions and the routines of one version of the catalog. It is made of an earlier
 * version's registry, at the cost of the routines that differ. Immutable.
 */
public final class RoutineRegistry implements FunctionRegistry {

  private static final Comparator<FunctionDef> BY_OID =
      (a, b) -> Integer.compareUnsigned(a.oid(), b.oid());

  private final FunctionRegistry builtin;
  private final Map<Integer, FunctionDef> altered = new HashMap<>();
  private final Map<Types, CastDef> casts = new LinkedHashMap<>();
  private final Map<Integer, OperatorDef> operators = new LinkedHashMap<>();

  // Only the constructor changes these.
  private PersistentMap<Integer, RoutineEntry> entries = PersistentMap.byOid();
  private PersistentMap<Integer, SchemaEntry> schemas = PersistentMap.byOid();
  private PersistentMap<Integer, FunctionDef> routines = PersistentMap.byOid();

  /** The routines of each name, by OID. */
  private PersistentMap<String, List<FunctionDef>> byName = PersistentMap.empty(String::compareTo);

  /** What a cast is from and to. */
  private record Types(SqlType source, SqlType target) {}

  /**
   * A registry over the built-in functions.
   *
   * @param before these, or an earlier registry, whose unchanged routines this one shares
   * @param index has the routines and their schemas
   * @param uses casts and operators that users made, and extensions with altered functions
   * @param types by OID
   */
  public RoutineRegistry(
      FunctionRegistry before,
      EntryIndex index,
      List<CatalogEntry> uses,
      IntFunction<@Nullable SqlType> types) {
    if (before instanceof RoutineRegistry earlier) {
      builtin = earlier.builtin;
      entries = earlier.entries;
      schemas = earlier.schemas;
      routines = earlier.routines;
      byName = earlier.byName;
    } else {
      builtin = before;
    }
    moveTo(index.byOid(RoutineEntry.class), index.byOid(SchemaEntry.class));
    var made = new UsersOperators(schemas, types, this);
    for (CatalogEntry use : uses) {
      if (use instanceof CastEntry cast) {
        add(cast, types);
      } else if (use instanceof OperatorEntry operator) {
        made.add(operator);
      } else if (use instanceof ExtensionEntry extension) {
        extension.altered().forEach(this::alter);
      }
    }
    made.all().forEach(each -> operators.put(each.oid(), each));
  }

  private void moveTo(
      PersistentMap<Integer, RoutineEntry> newEntries,
      PersistentMap<Integer, SchemaEntry> newSchemas) {
    Set<Integer> changed = new LinkedHashSet<>(entries.differing(newEntries));
    // A function has the name of its schema.
    Set<Integer> changedSchemas = new HashSet<>(schemas.differing(newSchemas));
    if (!changedSchemas.isEmpty()) {
      for (RoutineEntry routine : newEntries.values()) {
        if (changedSchemas.contains(routine.schemaOid())) {
          changed.add(routine.oid());
        }
      }
    }
    entries = newEntries;
    schemas = newSchemas;
    for (int oid : changed) {
      remove(oid);
      RoutineEntry routine = entries.get(oid);
      SchemaEntry schema = routine == null ? null : schemas.get(routine.schemaOid());
      if (routine != null && schema != null) {
        add(RoutineFunctions.of(routine, schema.name(), builtin));
      }
    }
  }

  private void add(FunctionDef function) {
    var named = new ArrayList<>(byName.getOrDefault(function.name(), List.of()));
    named.add(-Collections.binarySearch(named, function, BY_OID) - 1, function);
    routines = routines.plus(function.oid(), function);
    byName = byName.plus(function.name(), named);
  }

  private void remove(int oid) {
    FunctionDef function = routines.get(oid);
    if (function != null) {
      var named = new ArrayList<>(byName.getOrDefault(function.name(), List.of()));
      named.remove(Collections.binarySearch(named, function, BY_OID));
      routines = routines.minus(oid);
      byName =
          named.isEmpty() ? byName.minus(function.name()) : byName.plus(function.name(), named);
    }
  }

  private void alter(int oid, ExtensionEntry.Traits traits) {
    FunctionDef function = builtin.function(oid);
    if (function != null) {
      altered.put(oid, function.promising(traits.volatility(), traits.isLeakproof()));
    }
  }

  private List<FunctionDef> asAltered(List<FunctionDef> functions) {
    return altered.isEmpty()
        ? functions
        : functions.stream().map(each -> altered.getOrDefault(each.oid(), each)).toList();
  }

  private void add(CastEntry cast, IntFunction<@Nullable SqlType> types) {
    SqlType source = types.apply(cast.source());
    SqlType target = types.apply(cast.target());
    FunctionDef function = cast.function() == 0 ? null : function(cast.function());
    if (source != null && target != null && (function != null || cast.function() == 0)) {
      casts.put(
          new Types(source, target),
          new CastDef(cast.oid(), source, target, function, cast.context(), cast.method()));
    }
  }

  @Override
  public List<FunctionDef> functions(String name) {
    List<FunctionDef> own = byName.get(name);
    if (own == null) {
      return asAltered(builtin.functions(name));
    }
    var all = new ArrayList<>(asAltered(builtin.functions(name)));
    all.addAll(own);
    return all;
  }

  @Override
  public @Nullable FunctionDef function(int oid) {
    FunctionDef own = routines.getOrDefault(oid, altered.get(oid));
    return own == null ? builtin.function(oid) : own;
  }

  @Override
  public Collection<FunctionDef> allFunctions() {
    var all = new ArrayList<>(builtin.allFunctions());
    all.replaceAll(each -> altered.getOrDefault(each.oid(), each));
    all.addAll(routines.values());
    return Collections.unmodifiableCollection(all);
  }

  @Override
  public List<OperatorDef> operators(String name) {
    return builtin.operators(name);
  }

  @Override
  public List<OperatorDef> usersOperators(String name) {
    return operators.isEmpty()
        ? List.of()
        : operators.values().stream().filter(each -> each.name().equals(name)).toList();
  }

  @Override
  public @Nullable String symbol(FunctionDef function) {
    return builtin.symbol(function);
  }

  @Override
  public @Nullable OperatorDef operator(int oid) {
    OperatorDef own = operators.get(oid);
    return own == null ? builtin.operator(oid) : own;
  }

  @Override
  public Collection<OperatorDef> allOperators() {
    var all = new ArrayList<>(builtin.allOperators());
    all.addAll(operators.values());
    return Collections.unmodifiableCollection(all);
  }

  @Override
  public @Nullable CastDef cast(SqlType source, SqlType target) {
    CastDef own = casts.isEmpty() ? null : casts.get(new Types(source, target));
    if (own == null && source.isDefined() && source.multirange() == target) {
      FunctionDef function = builtin.functions("multirange").getFirst();
      return new CastDef(
          0, source, target, function, CastDef.Context.EXPLICIT, CastDef.Method.FUNCTION);
    }
    return own == null ? builtin.cast(source, target) : own;
  }

  @Override
  public Collection<CastDef> allCasts() {
    var all = new ArrayList<>(builtin.allCasts());
    all.addAll(casts.values());
    return Collections.unmodifiableCollection(all);
  }
}
