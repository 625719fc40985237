package org.orrery.sql.cagg;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.Invariant;
import org.orrery.base.error.OrreryException;
import org.orrery.sql.catalog.Catalog;
import org.orrery.sql.catalog.ColumnEntry;
import org.orrery.sql.catalog.ContinuousAggregateEntry;
import org.orrery.sql.catalog.Relation;
import org.orrery.sql.catalog.SchemaEntry;
import org.orrery.sql.catalog.TableEntry;
import org.orrery.sql.parser.ast.Expression;
import org.orrery.sql.parser.ast.QualifiedName;
import org.orrery.sql.parser.ast.TableRef;
import org.orrery.sql.session.Names;
import org.orrery.sql.session.SessionAccess;

/** What the query of a continuous aggregate reads: one hypertable, and maybe others beside it. */
final class AggregateSources {

  /** A relation in FROM. */
  private record Item(TableRef.Relation reference, Relation relation) {

    String alias() {
      TableRef.Alias alias = reference.alias();
      return alias == null ? reference.name().name() : alias.name();
    }

    /** The names of its columns in the query. */
    List<String> columns() {
      TableRef.Alias alias = reference.alias();
      var names = new ArrayList<String>(alias == null ? List.of() : alias.columns());
      for (int i = names.size(); i < relation.columns().size(); i++) {
        names.add(relation.columns().get(i).name());
      }
      return names;
    }
  }

  private final SessionAccess session;
  private final Catalog catalog;
  private final List<TableRef> from;
  private final List<Item> items = new ArrayList<>();
  private final Item main;

  /** The aliases of joins that show the hypertable's columns under their own names. */
  private final List<String> joinNames = new ArrayList<>();

  /**
   * Looks up what FROM names, in the session's catalog as it is now.
   *
   * @param sourceOid an existing aggregate's source, since joined tables may have become
   *     hypertables too; 0 for a new aggregate
   * @throws OrreryException {@code 0A000} unless it is one hypertable with inner or left joins
   */
  AggregateSources(SessionAccess session, List<TableRef> from, int sourceOid) {
    this.session = session;
    this.catalog = session.catalog();
    this.from = from;
    from.forEach(this::collect);
    List<Item> hypertables =
        items.stream()
            .filter(each -> sourceOid == 0 ? isHypertable(each) : keeperOid(each) == sourceOid)
            .toList();
    if (hypertables.size() > 1) {
      throw invalid("Only one hypertable is allowed in continuous aggregate view.");
    }
    if (hypertables.isEmpty()) {
      throw invalid("At least one hypertable should be used in the view definition.");
    }
    this.main = hypertables.getFirst();
  }

  private static OrreryException invalid(String detail) {
    return OrreryException.notSupported("invalid continuous aggregate view").withDetail(detail);
  }

  private void collect(TableRef reference) {
    switch (reference) {
      case TableRef.Relation relation -> {
        if (relation.only()) {
          throw invalid("FROM ONLY on hypertables is not allowed in continuous aggregate.");
        }
        if (relation.sample() != null) {
          throw invalid("TABLESAMPLE is not supported in continuous aggregate.");
        }
        items.add(new Item(relation, find(relation)));
      }
      case TableRef.Join join -> {
        boolean isSupported =
            join.type() == TableRef.JoinType.INNER
                || join.type() == TableRef.JoinType.LEFT
                || join.type() == TableRef.JoinType.CROSS;
        if (!isSupported) {
          throw invalid("only INNER or LEFT joins are supported in continuous aggregates");
        }
        int first = items.size();
        collect(join.left());
        collect(join.right());
        TableRef.Alias alias = join.alias();
        if (alias != null
            && alias.columns().isEmpty()
            && items.subList(first, items.size()).stream().anyMatch(this::isHypertable)) {
          joinNames.add(alias.name());
        }
      }
      case TableRef.Subquery subquery when !subquery.lateral() ->
          throw invalid("Sub-queries are not supported in FROM clause.");
      case TableRef.Subquery _, TableRef.Function _ -> {
        // They read nothing whose changes are tracked, or what stands beside them.
      }
    }
  }

  /** The right to use a schema counts when the query is written, not when it is read again. */
  private Relation find(TableRef.Relation reference) {
    String written = reference.name().schema();
    String name = reference.name().name();
    Relation found;
    if (written == null) {
      found = session.searchPath().relation(catalog, name);
    } else {
      SchemaEntry schema = catalog.schema(written);
      found = schema == null ? null : catalog.relation(schema.oid(), name);
    }
    return found == null ? Names.relation(session, reference.name()) : found;
  }

  private boolean isHypertable(Item item) {
    return (item.relation() instanceof TableEntry table && table.hypertable() != null)
        || catalog.continuousAggregate(item.relation().oid()) != null;
  }

  /** The table that has an item's rows. */
  private int keeperOid(Item item) {
    ContinuousAggregateEntry aggregate = catalog.continuousAggregate(item.relation().oid());
    return aggregate == null ? item.relation().oid() : aggregate.tableOid();
  }

  /** Whether two relations in FROM have one name, as tables of two schemas may. */
  boolean haveOneNameTwice() {
    return items.stream().map(Item::alias).distinct().count() < items.size();
  }

  /** All relations in FROM. */
  List<Relation> relations() {
    return items.stream().map(Item::relation).toList();
  }

  /** The relation that FROM names. */
  Relation named() {
    return main.relation();
  }

  /** The aggregate that the query reads, or null. */
  @Nullable ContinuousAggregateEntry parent() {
    return catalog.continuousAggregate(main.relation().oid());
  }

  /** The source hypertable; for an aggregate, the hypertable that keeps its rows. */
  TableEntry hypertable() {
    ContinuousAggregateEntry parent = parent();
    Relation relation = parent == null ? main.relation() : catalog.relation(parent.tableOid());
    if (relation instanceof TableEntry table) {
      return table;
    }
    throw Invariant.broken("no hypertable behind " + main.relation().name());
  }

  /** Whether a column name could be one of a relation in FROM. */
  boolean hasColumn(String name) {
    return items.stream().anyMatch(item -> item.columns().contains(name));
  }

  /** A column under the names that FROM has for it: those from before any renaming. */
  Expression.ColumnRef asInQuery(Expression.ColumnRef column) {
    List<String> names = column.names();
    String qualifier = names.size() == 1 ? null : names.get(names.size() - 2);
    List<Item> named = items.stream().filter(item -> item.alias().equals(qualifier)).toList();
    for (Item item : named.isEmpty() ? items : named) {
      List<String> now = item.relation().columns().stream().map(ColumnEntry::name).toList();
      int index = now.indexOf(names.getLast());
      if (index >= 0
          && (qualifier == null || !named.isEmpty() || qualifier.equals(item.relation().name()))) {
        String former = item.columns().get(index);
        return new Expression.ColumnRef(
            qualifier == null ? List.of(former) : List.of(item.alias(), former),
            column.star(),
            column.position());
      }
    }
    return column;
  }

  /** Whether a column reference is the hypertable's time column. */
  boolean isTimeColumn(List<String> names) {
    String time = Tracking.timeColumn(hypertable()).name();
    List<String> now = main.relation().columns().stream().map(ColumnEntry::name).toList();
    int index = main.columns().indexOf(names.getLast());
    if (index < 0 || index >= now.size() || !now.get(index).equals(time)) {
      return false;
    }
    String qualifier = names.size() == 1 ? main.alias() : names.get(names.size() - 2);
    return qualifier.equals(main.alias()) || joinNames.contains(qualifier);
  }

  /**
   * FROM with the names of relations qualified.
   *
   * @param kept whether an aggregate gives way to the hypertable that keeps its rows
   */
  List<TableRef> qualified(boolean kept) {
    return from.stream().map(each -> qualified(each, kept)).toList();
  }

  private TableRef qualified(TableRef reference, boolean kept) {
    return switch (reference) {
      case TableRef.Relation relation -> qualified(relation, kept);
      case TableRef.Join join ->
          new TableRef.Join(
              join.type(),
              join.natural(),
              qualified(join.left(), kept),
              qualified(join.right(), kept),
              join.using(),
              join.usingAlias(),
              join.condition(),
              join.alias(),
              join.position());
      case TableRef.Subquery subquery -> subquery;
      case TableRef.Function function -> function;
    };
  }

  private TableRef qualified(TableRef.Relation reference, boolean kept) {
    for (Item item : items) {
      if (item.reference().equals(reference)) {
        boolean isReplaced = kept && item.equals(main);
        Relation relation = isReplaced ? hypertable() : item.relation();
        TableRef.Alias alias = reference.alias();
        if (alias == null && !relation.name().equals(item.alias())) {
          alias = new TableRef.Alias(item.alias(), List.of(), reference.position());
        }
        return new TableRef.Relation(
            new QualifiedName(List.of(schemaOf(relation), relation.name()), reference.position()),
            false,
            alias,
            null,
            reference.position());
      }
    }
    throw Invariant.broken("a relation that FROM does not name: " + reference.name().display());
  }

  private String schemaOf(Relation relation) {
    var schema = catalog.schema(relation.schemaOid());
    if (schema == null) {
      throw Invariant.broken("relation without schema: " + relation.name());
    }
    return schema.name();
  }
}
