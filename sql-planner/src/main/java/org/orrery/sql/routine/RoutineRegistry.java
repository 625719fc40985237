package org.orrery.sql.routine;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;
import org.orrery.data.type.SqlType;
import org.orrery.sql.catalog.CastEntry;
import org.orrery.sql.catalog.CatalogEntry;
import org.orrery.sql.catalog.ExtensionEntry;
import org.orrery.sql.catalog.OperatorEntry;
import org.orrery.sql.catalog.RoutineEntry;
import org.orrery.sql.catalog.SchemaEntry;
import org.orrery.sql.function.CastDef;
import org.orrery.sql.function.FunctionDef;
import org.orrery.sql.function.FunctionRegistry;
import org.orrery.sql.function.OperatorDef;

/** The built-in functions and the routines of one version of the catalog. Immutable. */
public final class RoutineRegistry implements FunctionRegistry {

  private final FunctionRegistry builtin;
  private final Map<Integer, FunctionDef> routines = new LinkedHashMap<>();
  private final Map<String, List<FunctionDef>> byName = new HashMap<>();
  private final Map<Integer, FunctionDef> altered = new HashMap<>();
  private final Map<Types, CastDef> casts = new LinkedHashMap<>();
  private final Map<Integer, OperatorDef> operators = new LinkedHashMap<>();

  /** The entries that {@link #routines} were made of, by OID. */
  private final Map<Integer, RoutineEntry> entries = new HashMap<>();

  /** What a cast is from and to. */
  private record Types(SqlType source, SqlType target) {}

  /**
   * A registry over the built-in functions.
   *
   * @param before these, or an earlier registry, whose unchanged routines this one shares
   * @param schemas by OID
   * @param uses casts and operators that users made, and extensions with altered functions
   * @param types by OID
   */
  public RoutineRegistry(
      FunctionRegistry before,
      Collection<RoutineEntry> routines,
      Map<Integer, SchemaEntry> schemas,
      List<CatalogEntry> uses,
      IntFunction<@Nullable SqlType> types) {
    RoutineRegistry earlier = before instanceof RoutineRegistry own ? own : null;
    this.builtin = earlier == null ? before : earlier.builtin;
    for (RoutineEntry routine : routines) {
      SchemaEntry schema = schemas.get(routine.schemaOid());
      if (schema != null) {
        FunctionDef known = earlier == null ? null : earlier.madeOf(routine, schema);
        FunctionDef function =
            known == null ? RoutineFunctions.of(routine, schema.name(), builtin) : known;
        entries.put(routine.oid(), routine);
        this.routines.put(function.oid(), function);
        byName.computeIfAbsent(function.name(), _ -> new ArrayList<>()).add(function);
      }
    }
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

  @SuppressWarnings("ReferenceEquality") // Versions share the entries that they leave alone.
  private @Nullable FunctionDef madeOf(RoutineEntry routine, SchemaEntry schema) {
    FunctionDef made = entries.get(routine.oid()) == routine ? routines.get(routine.oid()) : null;
    return made != null && made.schema().equals(schema.name()) ? made : null;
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
    return operators.values().stream().filter(each -> each.name().equals(name)).toList();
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
