package org.orrery.sql.bind.text;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.orrery.sql.bind.analysis.NotedSources;
import org.orrery.sql.bind.analysis.NotedSources.Entry;
import org.orrery.sql.bind.analysis.Scope;
import org.orrery.sql.catalog.Catalog;
import org.orrery.sql.catalog.ColumnEntry;
import org.orrery.sql.catalog.Relation;
import org.orrery.sql.catalog.SchemaEntry;
import org.orrery.sql.catalog.StoredRelation;
import org.orrery.sql.parser.ast.Expression;
import org.orrery.sql.parser.ast.QualifiedName;
import org.orrery.sql.parser.ast.TableRef;
import org.orrery.sql.parser.deparse.NamesInQuery;

/**
 * The items of FROM as a stored query is shown. Relations and their columns have their present
 * names, and no item has the name of another one in its SELECT or in a SELECT around it.
 */
final class ShownSources {

  /** Names that no entry gets. A view is a rule, whose rows have the first two. */
  private final Set<String> reserved = new HashSet<>(Set.of("old", "new"));

  private final Catalog catalog;
  private final NotedSources sources;
  private final NamesInQuery present;
  private final IdentityHashMap<Entry, String> names = new IdentityHashMap<>();

  /** For each entry, the names that are shown by the names in the text. */
  private final IdentityHashMap<Entry, Map<String, String>> columns = new IdentityHashMap<>();

  /** For each item that is shown, the columns that it has now. */
  private final IdentityHashMap<TableRef, List<Present>> presentColumns = new IdentityHashMap<>();

  /**
   * A column that an item has now.
   *
   * @param written its name in the text; null when it was added later
   */
  private record Present(@Nullable String written, String shown) {}

  /** The names of the SELECTs' entries, once they are chosen. */
  private final IdentityHashMap<Scope, Set<String>> taken = new IdentityHashMap<>();

  /** With {@code present} saying what relations are called now. */
  ShownSources(Catalog catalog, NotedSources sources, NamesInQuery present) {
    this.catalog = catalog;
    this.sources = sources;
    this.present = present;
  }

  /** Keeps a name from the entries that have not been shown yet. */
  void reserve(String name) {
    reserved.add(name);
  }

  /** The name that an entry is shown by. */
  String name(Entry entry) {
    var _ = taken(entry.level());
    return Objects.requireNonNull(names.get(entry));
  }

  /** The name that a column of an entry is shown by. */
  String column(Entry entry, String written) {
    return columns.getOrDefault(entry, Map.of()).getOrDefault(written, written);
  }

  /** Chooses the names of a SELECT's entries; gives them with the names around the SELECT. */
  private Set<String> taken(@Nullable Scope level) {
    if (level == null) {
      return reserved;
    }
    Set<String> used = taken.get(level);
    if (used == null) {
      used = new HashSet<>(taken(sources.levelOf(level.parent)));
      for (Entry entry : sources.entries(level)) {
        names.put(entry, unique(preferred(entry), used));
      }
      taken.put(level, used);
    }
    return used;
  }

  private static String preferred(Entry entry) {
    Relation relation = entry.item().relation();
    return relation != null
            && entry.written() instanceof TableRef.Relation written
            && !hasAlias(written)
        ? relation.name()
        : String.valueOf(entry.item().name());
  }

  /** Whether the query's author gave a relation an alias; stored text has one in any case. */
  private static boolean hasAlias(TableRef.Relation written) {
    StoredRelation stored = StoredRelation.of(written.name());
    return stored == null ? written.alias() != null : stored.schema() == null;
  }

  private static String unique(String name, Set<String> used) {
    return unique(name, used, _ -> false);
  }

  /** A name that is not used yet, and by which no join around knows another column. */
  private static String unique(String name, Set<String> used, Predicate<String> isKept) {
    String unique = name;
    for (int i = 1; isKept.test(unique) || !used.add(unique); i++) {
      unique = name + "_" + i;
    }
    return unique;
  }

  /**
   * An item with the names that are shown.
   *
   * @param isKept says which columns keep the names in the text, because a join knows them so
   */
  TableRef shown(TableRef written, Predicate<String> isKept) {
    Entry entry = sources.entry(written);
    if (written instanceof TableRef.Join join) {
      return join(join, entry, isKept);
    }
    if (entry == null) {
      return written;
    }
    return switch (written) {
      case TableRef.Relation relation -> relation(relation, entry, isKept);
      case TableRef.Subquery(var query, boolean isLateral, var alias, int at) ->
          new TableRef.Subquery(query, isLateral, alias(entry, hasColumns(alias)), at);
      case TableRef.Function function -> function(function, entry, isKept);
      default -> written;
    };
  }

  /**
   * The shown names of the columns that a star stands for, without the columns that were added
   * later.
   *
   * @param from items that have been shown
   * @param qualifier what stands before the star
   * @return null when the qualifier is none of these items
   */
  @Nullable List<List<String>> starred(List<TableRef> from, List<String> qualifier) {
    if (qualifier.isEmpty()) {
      return from.stream().flatMap(item -> starred(item, List.of())).toList();
    }
    return sources.entries(from).stream()
        .filter(entry -> qualifier.getLast().equals(entry.item().name()))
        .findFirst()
        .map(entry -> starred(entry.written(), List.of()).toList())
        .orElse(null);
  }

  /** With {@code merged} naming the columns that a join around the item shows in its stead. */
  private Stream<List<String>> starred(TableRef item, List<String> merged) {
    Entry entry = sources.entry(item);
    if (entry == null && item instanceof TableRef.Join join) {
      List<String> using = using(join);
      List<String> inside = Stream.concat(merged.stream(), using.stream()).toList();
      return Stream.concat(
          using.stream().filter(name -> !merged.contains(name)).map(List::of),
          Stream.concat(starred(join.left(), inside), starred(join.right(), inside)));
    }
    return present(item).stream()
        .filter(each -> each.written() != null && !merged.contains(each.written()))
        .map(each -> entry == null ? List.of(each.shown()) : List.of(name(entry), each.shown()));
  }

  private List<String> using(TableRef.Join join) {
    return join.natural()
        ? sources.columns(join.left()).stream()
            .filter(sources.columns(join.right())::contains)
            .toList()
        : join.using();
  }

  private static boolean hasColumns(TableRef.@Nullable Alias alias) {
    return alias != null && !alias.columns().isEmpty();
  }

  /** An entry's alias, with all its columns if they are asked for or two have one name. */
  private TableRef.Alias alias(Entry entry, boolean listsColumns) {
    List<String> written = sources.columns(entry.written());
    var used = new HashSet<String>();
    List<String> shown = written.stream().map(name -> unique(name, used)).toList();
    boolean isListed = listsColumns || !shown.equals(written);
    return new TableRef.Alias(
        name(entry), isListed ? shown : List.of(), entry.written().position());
  }

  private TableRef function(TableRef.Function function, Entry entry, Predicate<String> isKept) {
    boolean isAlone = function.functions().size() == 1;
    boolean isTable = function.functions().getFirst().call() instanceof Expression.XmlTable;
    boolean isDefined = !function.columnDefinitions().isEmpty();
    boolean hasOwnDefinitions = !function.functions().getFirst().columnDefinitions().isEmpty();
    TableRef.Alias alias = alias(entry, isTable ? hasColumns(function.alias()) : !isDefined);
    return new TableRef.Function(
        function.functions(),
        function.rowsFrom() && (!isAlone || hasOwnDefinitions),
        function.withOrdinality(),
        function.lateral() || sources.readsBeside(entry),
        isTable && function.alias() == null ? null : withLater(function, alias, isKept),
        function.columnDefinitions(),
        function.position());
  }

  /** An alias that also names the columns that were added, as far as its meaning needs that. */
  private TableRef.Alias withLater(
      TableRef.Function function, TableRef.Alias alias, Predicate<String> isKept) {
    SortedMap<Integer, String> later = sources.later(function);
    if (later.isEmpty()) {
      return alias;
    }
    var all = new ArrayList<>(present(function));
    var used = new HashSet<>(alias.columns());
    later.forEach((place, name) -> all.add(place, new Present(null, unique(name, used, isKept))));
    presentColumns.put(function, all);
    int count = all.size();
    while (count > 0 && all.get(count - 1).shown().equals(later.get(count - 1))) {
      count--;
    }
    return new TableRef.Alias(
        alias.name(), all.stream().limit(count).map(Present::shown).toList(), alias.position());
  }

  private TableRef relation(TableRef.Relation written, Entry entry, Predicate<String> isKept) {
    TableRef.Relation named = present.relation(written);
    StoredRelation stored = StoredRelation.of(written.name());
    Relation relation = stored == null ? null : catalog.relation(stored.oid());
    TableRef.Alias alias = written.alias();
    TableRef.Alias shown =
        stored == null || relation == null || alias == null
            ? alias(entry, hasColumns(alias))
            : new TableRef.Alias(
                name(entry), columns(entry, relation, stored, alias, isKept), written.position());
    boolean isNeeded =
        hasAlias(written) || hasColumns(shown) || !shown.name().equals(named.name().name());
    SchemaEntry schema = relation == null ? null : catalog.schema(relation.schemaOid());
    QualifiedName name = named.name();
    if (schema != null && entry.level().hasCommonTable(name.name())) {
      // Without its schema, the name would mean the WITH query.
      name = new QualifiedName(List.of(schema.name(), name.name()), name.position());
    }
    return new TableRef.Relation(
        name, written.only(), isNeeded ? shown : null, written.sample(), written.position());
  }

  /** Chooses names for a relation's present columns; gives none if they all keep their own. */
  private List<String> columns(
      Entry entry,
      Relation relation,
      StoredRelation stored,
      TableRef.Alias alias,
      Predicate<String> isKept) {
    var chosen = new HashMap<String, String>();
    var used = new HashSet<String>();
    for (int i = 0; i < alias.columns().size(); i++) {
      String written = alias.columns().get(i);
      if (i < stored.aliasCount() || isKept.test(written)) {
        chosen.put(written, written);
        used.add(written);
      }
    }
    var shown = new ArrayList<String>();
    var all = new ArrayList<Present>();
    for (ColumnEntry column : relation.columns()) {
      int index = stored.columns().indexOf(column.number());
      shown.add(
          index < 0
              ? unique(column.name(), used, isKept)
              : chosen.computeIfAbsent(
                  alias.columns().get(index), _ -> unique(column.name(), used, isKept)));
      all.add(new Present(index < 0 ? null : alias.columns().get(index), shown.getLast()));
    }
    columns.put(entry, chosen);
    presentColumns.put(entry.written(), all);
    return shown.equals(relation.columns().stream().map(ColumnEntry::name).toList())
        ? List.of()
        : shown;
  }

  /** A join, where NATURAL is USING. */
  private TableRef join(TableRef.Join join, @Nullable Entry entry, Predicate<String> isKept) {
    List<String> using = using(join);
    Predicate<String> isKeptInside = entry == null ? isKept.or(using::contains) : using::contains;
    TableRef left = shown(join.left(), isKeptInside);
    TableRef right = shown(join.right(), isKeptInside);
    List<Present> joined = joined(join, using);
    presentColumns.put(join, joined);
    boolean isUnconditional = join.natural() && using.isEmpty();
    boolean isCross = isUnconditional && join.type() == TableRef.JoinType.INNER;
    return new TableRef.Join(
        isCross ? TableRef.JoinType.CROSS : join.type(),
        false,
        left,
        right,
        using,
        join.usingAlias(),
        isUnconditional && !isCross
            ? new Expression.BooleanLiteral(true, join.position())
            : join.condition(),
        entry == null ? null : alias(join, entry, joined, isKept),
        join.position());
  }

  private List<Present> present(TableRef item) {
    List<Present> known = presentColumns.get(item);
    if (known != null) {
      return known;
    }
    var used = new HashSet<String>();
    return sources.columns(item).stream()
        .map(name -> new Present(name, unique(name, used)))
        .toList();
  }

  /** The present columns of a join: the USING columns, then the other columns of each side. */
  private List<Present> joined(TableRef.Join join, List<String> using) {
    var all = new ArrayList<Present>();
    using.forEach(name -> all.add(new Present(name, name)));
    Stream.concat(present(join.left()).stream(), present(join.right()).stream())
        .filter(each -> each.written() == null || !using.contains(each.written()))
        .forEach(all::add);
    return all;
  }

  /** A join's alias, which lists columns by place and so must count the columns that were added. */
  private TableRef.Alias alias(
      TableRef.Join join, Entry entry, List<Present> joined, Predicate<String> isKept) {
    List<String> written = sources.columns(join);
    int given = Objects.requireNonNull(join.alias()).columns().size();
    var chosen = new HashMap<String, String>();
    var used = new HashSet<String>();
    var all = new ArrayList<>(joined);
    int place = 0;
    for (int i = 0; i < all.size(); i++) {
      if (all.get(i).written() != null) {
        String name = written.get(place);
        boolean isOwn = place++ < given || isKept.test(name);
        all.set(
            i,
            new Present(
                name, isOwn ? unique(name, used) : unique(all.get(i).shown(), used, isKept)));
        chosen.putIfAbsent(name, all.get(i).shown());
      }
    }
    all.replaceAll(
        each ->
            each.written() == null ? new Present(null, unique(each.shown(), used, isKept)) : each);
    columns.put(entry, chosen);
    presentColumns.put(join, all);
    List<String> shown = all.stream().map(Present::shown).toList();
    boolean isListed = !shown.equals(joined.stream().map(Present::shown).toList());
    return new TableRef.Alias(name(entry), isListed ? shown : List.of(), join.position());
  }
}
