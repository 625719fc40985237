package org.orrery.sql.bind.analysis;

import java.util.ArrayList;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.orrery.sql.bind.analysis.Namespace.Column;
import org.orrery.sql.bind.analysis.Namespace.Item;
import org.orrery.sql.catalog.ViewEntry;
import org.orrery.sql.parser.ast.Expression;
import org.orrery.sql.parser.ast.QueryBody;
import org.orrery.sql.parser.ast.TableRef;
import org.orrery.sql.parser.deparse.Deparser;
import org.orrery.sql.parser.deparse.NamesInQuery;

/** The items of FROM in a query that is to be shown, and which of them each column names. */
public final class NotedSources {

  private final IdentityHashMap<Scope, List<Entry>> levels = new IdentityHashMap<>();

  /** Scopes that have some of the items of another scope, with that scope. */
  private final IdentityHashMap<Scope, Scope> narrowed = new IdentityHashMap<>();

  private final IdentityHashMap<TableRef, Entry> entries = new IdentityHashMap<>();
  private final IdentityHashMap<TableRef, List<Item>> items = new IdentityHashMap<>();
  private final IdentityHashMap<Expression, Expression> spelled = new IdentityHashMap<>();
  private final IdentityHashMap<Expression.ColumnRef, Use> uses = new IdentityHashMap<>();
  private final IdentityHashMap<QueryBody.Values, Map<Integer, List<Expression>>> starless =
      new IdentityHashMap<>();
  private final Set<Expression> listed = Collections.newSetFromMap(new IdentityHashMap<>());

  /** For functions, the names of the columns that are newer than the query, by their places. */
  private final IdentityHashMap<TableRef, SortedMap<Integer, String>> later =
      new IdentityHashMap<>();

  /** The entries inside joins with names, which nothing after the join can name. */
  private final Set<TableRef> hidden = Collections.newSetFromMap(new IdentityHashMap<>());

  /**
   * An item of FROM that has a name.
   *
   * @param level the scope of its SELECT
   */
  public record Entry(Scope level, TableRef written, Item item) {}

  /**
   * What a reference names.
   *
   * @param column the column's name in the text; null for the whole row
   * @param isLocal whether the reference stands in the SELECT of the entry, not in a subquery
   */
  public record Use(Entry entry, @Nullable String column, boolean isLocal) {}

  public void note(Scope level, TableRef written, List<Item> bound) {
    items.put(written, bound);
    List<Entry> ofLevel = levels.computeIfAbsent(level, _ -> new ArrayList<>());
    if (!(written instanceof TableRef.Join join) || join.alias() != null) {
      var entry = new Entry(level, written, bound.getFirst());
      ofLevel.add(entry);
      entries.put(written, entry);
      hideInside(written);
    }
  }

  /** Whether the query has no FROM at any level. */
  public boolean isEmpty() {
    return entries.isEmpty();
  }

  private void hideInside(TableRef item) {
    if (item instanceof TableRef.Join join) {
      for (TableRef side : List.of(join.left(), join.right())) {
        hidden.add(side);
        hideInside(side);
      }
    }
  }

  /** Notes a column of a function that is newer than the query. */
  public void noteLater(TableRef.Function function, int place, String name) {
    later.computeIfAbsent(function, _ -> new TreeMap<>()).put(place, name);
  }

  /** The names of a function's columns that are newer than the query, by their places among all. */
  public SortedMap<Integer, String> later(TableRef.Function function) {
    return later.getOrDefault(function, Collections.emptySortedMap());
  }

  /** Notes that a copy of a reference names what the reference does. */
  void noteCopy(Expression.ColumnRef reference, Expression.ColumnRef copy) {
    uses.computeIfAbsent(copy, _ -> uses.get(reference));
  }

  /** Notes that a scope has some of the items of another, as WHEN NOT MATCHED has of a MERGE. */
  public void noteNarrowed(Scope part, Scope whole) {
    narrowed.put(part, whole);
  }

  /** Notes a reference to a column of an item. */
  void note(Scope scope, Expression.ColumnRef reference, Item item, Column column) {
    Scope owner = scope;
    while (owner.parent != null && !owner.items().contains(item)) {
      owner = owner.parent;
    }
    if (item.name() != null) {
      note(scope, reference, new Scope.Found(owner, item), column.name());
    }
    if (uses.containsKey(reference)) {
      return;
    }
    // A join without a name passes on the columns of its sides, except the columns that it
    // computes.
    for (Item side : owner.items()) {
      for (Column each : side.name() == null ? List.<Column>of() : side.columns()) {
        if (each.rex().equals(column.rex()) && each.name().equals(column.name())) {
          note(scope, reference, new Scope.Found(owner, side), column.name());
        }
      }
    }
  }

  /** Notes the columns that {@code (t).c} and {@code ROW(t.*)} stand for. */
  void noteRows(Scope scope, Expression written) {
    if (written
            instanceof Expression.FieldSelection(Expression.ColumnRef row, String field, _, int at)
        && field != null
        && !row.names().isEmpty()
        && scope.rowBeforeField(row) instanceof Scope.Found(Scope _, Item item)
        && item.columns().stream().anyMatch(each -> each.name().equals(field))) {
      spelled.put(written, column(scope, row, field, at));
    } else if (written instanceof Expression.Row(var fields, boolean isExplicit, int at)) {
      var all = new ArrayList<Expression>();
      for (Expression each : fields) {
        if (each instanceof Expression.ColumnRef row
            && row.star()
            && !row.names().isEmpty()
            && scope.itemOrNull(row.names()) instanceof Scope.Found(Scope _, Item item)
            && item.columns().stream().map(Column::name).distinct().count()
                == item.columns().size()) {
          item.columns().forEach(column -> all.add(column(scope, row, column.name(), at)));
          spelled.put(written, new Expression.Row(all, isExplicit, at));
        } else {
          all.add(each);
        }
      }
    }
  }

  /** Notes, by their places, the rows of VALUES whose stars the binder replaces by columns. */
  public void noteStarless(QueryBody.Values values, Map<Integer, List<Expression>> rows) {
    starless.put(values, rows);
  }

  /** The rows of VALUES with columns in the places of their stars. */
  public List<List<Expression>> starless(QueryBody.Values values) {
    var rows = new ArrayList<>(values.rows());
    starless.getOrDefault(values, Map.of()).forEach(rows::set);
    return rows;
  }

  /** Notes an entry of a list in which a star would be expanded. */
  public void noteInList(Expression entry) {
    if (!(entry instanceof Expression.ColumnRef reference && reference.star())) {
      listed.add(entry);
    }
  }

  /** Notes a list in which stars are expanded. */
  public void noteList(Scope scope, List<Expression> entries) {
    for (Expression entry : entries) {
      noteInList(entry);
      if (entry instanceof Expression.ColumnRef reference && reference.star()) {
        noteOther(scope, reference);
      }
    }
  }

  /** Whether an expression must stay one value in a list in which a star would be expanded. */
  public boolean isListed(Expression entry) {
    return listed.contains(entry);
  }

  private Expression column(Scope scope, Expression.ColumnRef row, String name, int position) {
    var column =
        new Expression.ColumnRef(
            Stream.concat(row.names().stream(), Stream.of(name)).toList(), false, position);
    noteOther(scope, column);
    return column;
  }

  /** An expression with the columns of the whole rows that it takes apart. */
  public Expression spelled(Expression written) {
    return spelled.getOrDefault(written, written);
  }

  /** The nearest item that a system column without a qualifier can belong to. */
  private static Scope.@Nullable Found withSystemColumns(Scope from) {
    for (Scope scope = from; scope != null; scope = scope.parent) {
      for (Item item : scope.items()) {
        if (item.relation() != null
            && !(item.relation() instanceof ViewEntry)
            && item.name() != null
            && item.areColumnsVisible()) {
          return new Scope.Found(scope, item);
        }
      }
    }
    return null;
  }

  /** Notes a reference that names no ordinary column: a whole row or a system column. */
  void noteOther(Scope scope, Expression.ColumnRef reference) {
    List<String> names = reference.names();
    Scope.Found found = names.isEmpty() ? null : scope.itemOrNull(names);
    if (found != null) {
      Item item = found.item();
      note(scope, reference, found, item.isScalar() ? item.columns().getFirst().name() : null);
      return;
    }
    if (names.size() > 1) {
      found = scope.itemOrNull(names.subList(0, names.size() - 1));
    } else {
      found = withSystemColumns(scope);
    }
    if (found != null && !reference.star()) {
      note(scope, reference, found, names.getLast());
    }
  }

  private void note(
      Scope scope, Expression.ColumnRef reference, Scope.Found found, @Nullable String column) {
    Scope level = levelOf(found.owner());
    for (Entry entry : level == null ? List.<Entry>of() : entries(level)) {
      if (!hidden.contains(entry.written())
          && Objects.equals(entry.item().name(), found.item().name())
          && Objects.equals(entry.item().schema(), found.item().schema())) {
        uses.put(reference, new Use(entry, column, scope == level));
      }
    }
  }

  /** The scope of the innermost SELECT with a FROM clause that a scope is in. */
  public @Nullable Scope levelOf(@Nullable Scope scope) {
    Scope level = scope;
    while (level != null && !levels.containsKey(level)) {
      level = narrowed.getOrDefault(level, level.parent);
    }
    return level;
  }

  /** Whether a function of FROM names an item before it, which makes the function LATERAL. */
  public boolean readsBeside(Entry function) {
    boolean[] reads = {false};
    var finder =
        new NamesInQuery() {
          @Override
          public Expression.ColumnRef column(Expression.ColumnRef written) {
            Use use = use(written);
            reads[0] |= use != null && use.entry().level() == function.level();
            return written;
          }
        };
    if (function.written() instanceof TableRef.Function item) {
      for (TableRef.TableFunction each : item.functions()) {
        String _ = Deparser.expression(each.call(), finder);
      }
    }
    return reads[0];
  }

  /** The entries of one SELECT, from left to right. */
  public List<Entry> entries(Scope level) {
    return levels.getOrDefault(level, List.of());
  }

  /** The entries of a FROM clause. */
  public List<Entry> entries(List<TableRef> from) {
    TableRef first = from.isEmpty() ? null : from.getFirst();
    while (first instanceof TableRef.Join join) {
      first = join.left();
    }
    Entry entry = first == null ? null : entry(first);
    return entry == null ? List.of() : entries(entry.level());
  }

  /** The entry of an item; null for a join without a name. */
  public @Nullable Entry entry(TableRef written) {
    return entries.get(written);
  }

  /** The names of the columns that an item shows, in their order. */
  public List<String> columns(TableRef written) {
    return items.getOrDefault(written, List.of()).stream()
        .filter(Item::areColumnsVisible)
        .flatMap(item -> item.columns().stream().map(Column::name))
        .toList();
  }

  /** What a reference names; null for a variable, a result's column or what a join computes. */
  public @Nullable Use use(Expression.ColumnRef reference) {
    return uses.get(reference);
  }
}
