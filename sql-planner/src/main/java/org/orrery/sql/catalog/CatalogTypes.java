package org.orrery.sql.catalog;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.IntFunction;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.Invariant;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.base.list.Each;
import org.orrery.data.type.BuiltinTypes;
import org.orrery.data.type.DefinedTypes;
import org.orrery.data.type.EnumLabels;
import org.orrery.data.type.SqlType;
import org.orrery.storage.api.CatalogObject;

/**
 * The types of one version of the catalog: the built-in ones and the users' types, one object per
 * OID. A type that changes becomes another object, and so do the types made of it; entries that
 * name types are then {@linkplain #relinked linked} to the new ones. Immutable.
 */
final class CatalogTypes {

  /** Nothing but what is built in. */
  static final CatalogTypes BUILT_IN = new CatalogTypes().next(StandardDomains.all(), Map.of());

  private final Map<Integer, TypeEntry> entries = new TreeMap<>(Integer::compareUnsigned);
  private final Map<Integer, SqlType> types = new HashMap<>();

  /** The {@link #entries} by their own OIDs and by their array types'. */
  private final Map<Integer, TypeEntry> byAnyOid = new HashMap<>();

  /** The OIDs of these types and array types. */
  private final Map<CatalogMaps.Name, Integer> byName = new HashMap<>();

  /** The relations whose row types columns and other types are made of, as composite types. */
  private final Map<Integer, TypeEntry> rows = new TreeMap<>();

  /** OIDs of the types that are being made. */
  private final Set<Integer> making = new HashSet<>();

  private @Nullable String cyclic;

  private CatalogTypes() {}

  /** The types after a change of the catalog; this, when it changes none. */
  CatalogTypes after(List<CatalogEntry> written, List<CatalogObject.Key> removals) {
    if (Each.none(written, TypeEntry.class::isInstance)
        && Each.none(removals, key -> key.kind() == CatalogKeys.TYPE)) {
      return this;
    }
    Map<Integer, TypeEntry> defined = new HashMap<>(entries);
    for (CatalogObject.Key key : removals) {
      if (key.kind() == CatalogKeys.TYPE) {
        defined.remove(key.oid());
      }
    }
    for (CatalogEntry entry : written) {
      if (entry instanceof TypeEntry type) {
        defined.put(type.oid(), type);
      }
    }
    return next(defined.values(), rows);
  }

  private CatalogTypes next(Collection<TypeEntry> defined, Map<Integer, TypeEntry> newRows) {
    var next = new CatalogTypes();
    defined.forEach(entry -> next.entries.put(entry.oid(), entry));
    next.rows.putAll(newRows);
    if (next.entries.equals(entries) && next.rows.equals(rows)) {
      return this;
    }
    next.entries.values().forEach(next::index);
    List<TypeEntry> all =
        Stream.concat(next.entries.values().stream(), next.rows.values().stream()).toList();
    // Changed types come first, so that a cycle is blamed on one of them.
    all.stream()
        .filter(each -> !each.equals(entry(each.oid())))
        .forEach(each -> next.make(each, this));
    all.forEach(each -> next.make(each, this));
    return next;
  }

  private void index(TypeEntry entry) {
    byAnyOid.putIfAbsent(entry.oid(), entry);
    byAnyOid.putIfAbsent(entry.arrayOid(), entry);
    byName.putIfAbsent(new CatalogMaps.Name(entry.schemaOid(), entry.name()), entry.oid());
    byName.putIfAbsent(
        new CatalogMaps.Name(entry.schemaOid(), entry.arrayName()), entry.arrayOid());
  }

  /**
   * These types with the row types that written entries need, as their relations are after a
   * change.
   *
   * @param relations by OID, after the change
   */
  CatalogTypes withRows(
      Collection<CatalogEntry> written, IntFunction<@Nullable Relation> relations) {
    var wanted = new ArrayDeque<>(rows.keySet());
    for (CatalogEntry entry : written) {
      if (entry instanceof TypeEntry type) {
        wanted.addAll(type.parts());
      } else if (entry instanceof Relation relation) {
        relation.columns().forEach(column -> wanted.add(column.type().oid()));
      }
    }
    var found = new TreeMap<Integer, TypeEntry>();
    while (!wanted.isEmpty()) {
      int oid = wanted.pop();
      Relation relation = RowTypes.isOid(oid) ? relations.apply(RowTypes.relationOid(oid)) : null;
      if (relation != null && !found.containsKey(RowTypes.oid(relation))) {
        TypeEntry row = RowTypes.entry(relation);
        found.put(row.oid(), row);
        wanted.addAll(row.parts());
      }
    }
    return found.equals(rows) ? this : next(entries.values(), found);
  }

  /** Whether this version only adds and removes defined types, so that no entry needs new links. */
  boolean replacesNone(CatalogTypes before) {
    return rows.equals(before.rows)
        && before.types.values().stream().allMatch(type -> known(type) == type);
  }

  /** False when no column and no other type holds values of a row type. */
  boolean mayHold(int rowTypeOid) {
    return rows.containsKey(rowTypeOid);
  }

  /** Refuses types that contain themselves; until then such a part counts as {@code record}. */
  void requireNoCycle() {
    if (cyclic != null) {
      throw OrreryException.of(
          SqlState.INVALID_TABLE_DEFINITION,
          "composite type %s cannot be made a member of itself",
          cyclic);
    }
  }

  private @Nullable TypeEntry entry(int oid) {
    return entries.getOrDefault(oid, rows.get(oid));
  }

  private SqlType make(TypeEntry entry, CatalogTypes previous) {
    SqlType made = types.get(entry.oid());
    if (made != null) {
      return made;
    }
    if (!making.add(entry.oid())) {
      cyclic = entry.name();
      return BuiltinTypes.RECORD;
    }
    boolean isSame = entry.equals(previous.entry(entry.oid()));
    if (entry.definition() instanceof TypeEntry.Range range) {
      // A range type points at its multirange type.
      isSame &= Objects.equals(entry(range.multirangeOid()), previous.entry(range.multirangeOid()));
    }
    for (int part : entry.parts()) {
      isSame &= part(part, previous) == previous.find(part);
    }
    SqlType before = isSame ? previous.types.get(entry.oid()) : null;
    SqlType type = before == null ? create(entry, previous) : before;
    types.put(entry.oid(), type);
    types.put(entry.arrayOid(), arrayOf(type));
    return type;
  }

  private static SqlType arrayOf(SqlType type) {
    SqlType array = type.array();
    if (array == null) {
      throw Invariant.broken("type " + type + " has no array type");
    }
    return array;
  }

  private SqlType part(int oid, CatalogTypes previous) {
    if (RowTypes.isOid(oid)) {
      TypeEntry row = rows.get(RowTypes.ofRelation(RowTypes.relationOid(oid)));
      SqlType type = row == null ? BuiltinTypes.RECORD : make(row, previous);
      return oid == RowTypes.arrayOid(oid) ? arrayOf(type) : type;
    }
    TypeEntry entry = defined(oid);
    if (entry != null) {
      return entry.oid() == oid ? make(entry, previous) : arrayOf(make(entry, previous));
    }
    // Until the relations of a change are known, a row type may name a type that goes with it.
    return Objects.requireNonNullElse(BuiltinTypes.find(oid), BuiltinTypes.RECORD);
  }

  private SqlType create(TypeEntry entry, CatalogTypes previous) {
    return switch (entry.definition()) {
      case TypeEntry.Enumeration(var labels) ->
          DefinedTypes.enumeration(
              entry.oid(),
              entry.name(),
              new EnumLabels(labels),
              entry.arrayOid(),
              entry.arrayName());
      case TypeEntry.Domain domain ->
          DefinedTypes.domain(
              entry.oid(),
              entry.name(),
              part(domain.overOid(), previous),
              domain.typmod(),
              entry.arrayOid(),
              entry.arrayName());
      case TypeEntry.Range range ->
          DefinedTypes.range(
              entry.oid(),
              entry.name(),
              part(range.subtypeOid(), previous),
              entry.arrayOid(),
              entry.arrayName());
      case TypeEntry.Multirange(int range) ->
          DefinedTypes.multirange(
              entry.oid(),
              entry.name(),
              part(range, previous),
              entry.arrayOid(),
              entry.arrayName());
      case TypeEntry.Shell _ ->
          DefinedTypes.shell(entry.oid(), entry.name(), entry.arrayOid(), entry.arrayName());
      case TypeEntry.Base base ->
          DefinedTypes.base(
              entry.oid(),
              entry.name(),
              BuiltinTypes.byOid(base.likeOid()),
              base.category(),
              base.isPreferred(),
              entry.arrayOid(),
              entry.arrayName());
      case TypeEntry.Composite composite -> {
        var attributes = new ArrayList<SqlType.Attribute>();
        for (TypeEntry.Field field : composite.fields()) {
          attributes.add(
              SqlType.Attribute.of(
                  field.number(), field.name(), part(field.typeOid(), previous), field.typmod()));
        }
        yield DefinedTypes.composite(
            entry.oid(), entry.name(), attributes, entry.arrayOid(), entry.arrayName());
      }
    };
  }

  /** All defined types, by OID. */
  Collection<TypeEntry> entries() {
    return Collections.unmodifiableCollection(entries.values());
  }

  /** A type by OID, or null. */
  @Nullable SqlType find(int oid) {
    SqlType type = types.get(oid);
    return type == null ? BuiltinTypes.find(oid) : type;
  }

  /** A type by an OID that an entry names. */
  SqlType byOid(int oid) {
    SqlType type = types.get(oid);
    if (type != null) {
      return type;
    }

    // A row type is linked once its relation is known.
    // One entry that names a type that is gone must not make the whole catalog unreadable.
    SqlType builtIn = BuiltinTypes.find(oid);
    return builtIn == null ? RowTypes.unresolved(oid) : builtIn;
  }

  /** A defined type, or the array type of one, by schema and name; null for none. */
  @Nullable SqlType find(int schemaOid, String name) {
    Integer oid = byName.get(new CatalogMaps.Name(schemaOid, name));
    return oid == null ? null : types.get(oid);
  }

  /** A defined type by its OID or its array type's, or null. */
  @Nullable TypeEntry defined(int oid) {
    return byAnyOid.get(oid);
  }

  /** An entry with the types of this version in the place of former ones; null when it has none. */
  @Nullable CatalogEntry relinked(CatalogEntry entry) {
    return switch (entry) {
      case TableEntry table when isStale(table) -> table.withColumns(columns(table));
      case ViewEntry view when isStale(view) -> view.with(columns(view), view.sql());
      case IndexEntry index when Each.any(index.keys(), key -> isStale(key.type())) ->
          index.withKeys(Each.mapped(index.keys(), this::key), index.predicateSql());
      case RoutineEntry routine when Each.any(routine.types(), type -> known(type) != type) ->
          routine.withTypes(this::known);
      default -> null;
    };
  }

  private boolean isStale(Relation relation) {
    for (ColumnEntry column : relation.columns()) {
      if (isStale(column.type())) {
        return true;
      }
    }
    return false;
  }

  private boolean isStale(@Nullable SqlType type) {
    return type != null && type.isDefined() && current(type) != type;
  }

  /** A column of the rows of a relation that is gone, as older versions allowed, holds records. */
  private SqlType current(SqlType type) {
    return RowTypes.isOid(type.oid())
            && !types.containsKey(type.oid())
            && (type.name().equals("record") || type.name().equals("_record"))
        ? RowTypes.stored(type.oid())
        : known(type);
  }

  private SqlType known(SqlType type) {
    return types.getOrDefault(type.oid(), type);
  }

  private List<ColumnEntry> columns(Relation relation) {
    return relation.columns().stream()
        .map(column -> column.relinked(current(column.type())))
        .toList();
  }

  private IndexEntry.Key key(IndexEntry.Key key) {
    String sql = key.expressionSql();
    SqlType type = key.type();
    return sql == null || type == null ? key : key.withExpression(sql, current(type));
  }
}
