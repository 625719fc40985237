package org.orrery.sql.pgcatalog.text;

import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.IntPredicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.orrery.sql.catalog.Catalog;
import org.orrery.sql.catalog.ChunkRelation;
import org.orrery.sql.catalog.ColumnEntry;
import org.orrery.sql.catalog.Relation;
import org.orrery.sql.catalog.RuleEntry;
import org.orrery.sql.catalog.StoredFunction;
import org.orrery.sql.catalog.StoredRelation;
import org.orrery.sql.catalog.TableEntry;
import org.orrery.sql.catalog.TriggerEntry;
import org.orrery.sql.catalog.TriggerEntry.Event;
import org.orrery.sql.catalog.ViewEntry;
import org.orrery.sql.function.FunctionDef;
import org.orrery.sql.parser.ast.AstNode;
import org.orrery.sql.parser.ast.Expression;
import org.orrery.sql.parser.ast.QueryBody;
import org.orrery.sql.parser.ast.SelectStatement;
import org.orrery.sql.parser.ast.SortItem;
import org.orrery.sql.parser.ast.TableRef;
import org.orrery.sql.parser.ast.TargetItem;
import org.orrery.sql.parser.deparse.Deparser;
import org.orrery.sql.parser.deparse.NamesInQuery;

/** Tells which views can be written by writing the one table that they read. */
public final class UpdatableViews {

  private static final List<Event> WRITES = List.of(Event.INSERT, Event.UPDATE, Event.DELETE);

  /** Why a view of a join, a function, a sequence or a materialized view cannot be written. */
  public static final String NO_SINGLE_TABLE =
      "Views that do not select from a single table or view are";

  private UpdatableViews() {}

  /** What in the form of a view's query is in the way, in PostgreSQL's words; null for nothing. */
  public static @Nullable String flaw(Catalog catalog, SelectStatement statement) {
    String unfit = null;
    if (statement.body() instanceof QueryBody.Values) {
      unfit = NO_SINGLE_TABLE;
    } else if (!(statement.body() instanceof QueryBody.Select query)) {
      unfit = "Views containing UNION, INTERSECT, or EXCEPT are";
    } else if (query.distinct().isDistinct()) {
      unfit = "Views containing DISTINCT are";
    } else if (query.groupBy() != null) {
      unfit = "Views containing GROUP BY are";
    } else if (query.having() != null) {
      unfit = "Views containing HAVING are";
    } else if (statement.with() != null) {
      unfit = "Views containing WITH are";
    } else if (statement.limit() != null || statement.offset() != null) {
      unfit = "Views containing LIMIT or OFFSET are";
    } else if (query.from().size() != 1
        || !(query.from().getFirst() instanceof TableRef.Relation from)) {
      unfit = NO_SINGLE_TABLE;
    } else if (from.sample() != null) {
      unfit = "Views containing TABLESAMPLE are";
    } else if (sortsByAggregate(catalog, statement)) {
      unfit = "Views that return aggregate functions are";
    }
    return unfit == null ? null : unfit + " not automatically updatable.";
  }

  /**
   * Which of INSERT, UPDATE and DELETE can write a relation.
   *
   * @param withTriggers whether INSTEAD OF triggers count
   */
  public static Set<Event> writes(
      Catalog catalog, @Nullable Relation relation, boolean withTriggers) {
    return writes(catalog, relation, _ -> true, withTriggers, new HashSet<>());
  }

  /**
   * Whether rows can be both updated and deleted; for a view, at least one of the given columns
   * must be updatable.
   */
  public static boolean isUpdatable(
      Catalog catalog, @Nullable Relation relation, IntPredicate columns, boolean withTriggers) {
    return writes(catalog, relation, columns, withTriggers, new HashSet<>())
        .containsAll(Set.of(Event.UPDATE, Event.DELETE));
  }

  private static Set<Event> writes(
      Catalog catalog,
      @Nullable Relation relation,
      IntPredicate columns,
      boolean withTriggers,
      Set<Integer> above) {
    Set<Event> events = EnumSet.noneOf(Event.class);
    if (relation instanceof ChunkRelation
        || (relation instanceof TableEntry && catalog.materializedView(relation.oid()) == null)) {
      events.addAll(WRITES);
    }
    if (!(relation instanceof ViewEntry view) || !above.add(view.oid())) {
      return events;
    }
    WRITES.stream()
        .filter(each -> withTriggers && isWrittenByTriggers(catalog, view, each))
        .forEach(events::add);
    catalog.all(RuleEntry.class, view.oid()).stream()
        .filter(RuleEntry::isReplacing)
        .forEach(rule -> events.add(rule.event()));
    SelectStatement statement = ViewText.parse(view.sql());
    if (flaw(catalog, statement) != null
        || !(statement.body() instanceof QueryBody.Select query)
        || !(query.from().getFirst() instanceof TableRef.Relation from)
        || !isOfSingleRows(catalog, query)) {
      return events;
    }
    StoredRelation read = StoredRelation.of(from.name());
    Relation base = read == null ? null : catalog.relation(read.oid());
    var written = new HashSet<Integer>();
    for (int i = 0; base != null && i < view.columns().size(); i++) {
      int number =
          columnPassed(from, base, query.targets().get(i).expression(), view.columns().get(i));
      if (number > 0 && columns.test(view.columns().get(i).number())) {
        written.add(number);
      }
    }
    for (Event each : writes(catalog, base, written::contains, withTriggers, above)) {
      if (each == Event.DELETE || !written.isEmpty()) {
        events.add(each);
      }
    }
    return events;
  }

  /** The same as {@link #columnRead}, also behind a cast to the type that the column has. */
  private static int columnPassed(
      TableRef.Relation from, Relation base, Expression entry, ColumnEntry shown) {
    if (!(entry instanceof Expression.TypeCast cast)) {
      return columnRead(from, base, entry);
    }
    int number = columnRead(from, base, cast.operand());
    boolean isSame =
        base.columns().stream()
            .anyMatch(
                each ->
                    each.number() == number
                        && each.declaredOid() == shown.declaredOid()
                        && each.typmod() == shown.typmod());
    return isSame ? number : 0;
  }

  /** The attribute number of the column that an entry of a view's select list is; else 0. */
  public static int columnRead(TableRef.Relation from, Relation base, Expression entry) {
    if (!(entry instanceof Expression.ColumnRef reference) || reference.star()) {
      return 0;
    }
    String name = reference.names().getLast();
    StoredRelation stored = StoredRelation.of(from.name());
    TableRef.Alias alias = from.alias();
    if (stored == null || alias == null) {
      return base.columns().stream()
          .filter(each -> each.name().equals(name))
          .mapToInt(ColumnEntry::number)
          .findFirst()
          .orElse(0);
    }
    int index = alias.columns().indexOf(name);
    return index < 0 ? 0 : stored.columns().get(index);
  }

  /** Whether a select list calls no aggregate, window function or set-returning function. */
  private static boolean isOfSingleRows(Catalog catalog, QueryBody.Select query) {
    return calls(query.targets().stream().map(TargetItem::expression))
        .noneMatch(
            call ->
                call.over() != null
                    || call.withinGroup()
                    || functions(catalog, call)
                        .anyMatch(each -> each.returnsSet() || each.kind() == 'a'));
  }

  private static boolean sortsByAggregate(Catalog catalog, SelectStatement statement) {
    return calls(statement.orderBy().stream().map(SortItem::expression))
        .filter(call -> call.over() == null)
        .flatMap(call -> functions(catalog, call))
        .anyMatch(each -> each.kind() == 'a');
  }

  private static Stream<Expression.FunctionCall> calls(Stream<Expression> expressions) {
    var calls = new ArrayList<Expression.FunctionCall>();
    var collector =
        new NamesInQuery() {
          @Override
          public List<String> function(Expression.FunctionCall written) {
            calls.add(written);
            return written.name();
          }

          // The calls of a subquery are its own.
          @Override
          public SelectStatement query(SelectStatement written) {
            return SelectStatement.of(new Expression.NullLiteral(AstNode.NO_POSITION));
          }
        };
    for (Expression each : expressions.toList()) {
      String _ = Deparser.expression(each, collector);
    }
    return calls.stream();
  }

  private static Stream<FunctionDef> functions(Catalog catalog, Expression.FunctionCall call) {
    int oid = StoredFunction.oid(call.name());
    return oid == 0
        ? catalog.functions().functions(call.name().getLast()).stream()
        : Stream.ofNullable(catalog.functions().function(oid));
  }

  /** Whether triggers of a view write instead of a statement. */
  public static boolean isWrittenByTriggers(Catalog catalog, Relation view, Event event) {
    return catalog.triggers(view.oid()).stream()
        .anyMatch(
            each ->
                each.timing() == TriggerEntry.Timing.INSTEAD_OF && each.events().contains(event));
  }

  /** A view as the table that its INSTEAD OF triggers make of it. */
  public static TableEntry asTable(ViewEntry view) {
    return new TableEntry(
        view.oid(),
        view.schemaOid(),
        view.name(),
        view.ownerOid(),
        0,
        1,
        view.columns(),
        view.columns().size(),
        List.of(),
        null);
  }
}
