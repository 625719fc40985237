package org.orrery.sql.bind.query;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.type.RelDataType;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.Invariant;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.sql.algebra.LockRowsRel;
import org.orrery.sql.algebra.Rels;
import org.orrery.sql.bind.analysis.Analysis;
import org.orrery.sql.bind.analysis.Bound;
import org.orrery.sql.bind.analysis.BoundQuery;
import org.orrery.sql.bind.analysis.Namespace.Column;
import org.orrery.sql.bind.analysis.Namespace.Item;
import org.orrery.sql.bind.analysis.Namespace.Source;
import org.orrery.sql.bind.analysis.Relations;
import org.orrery.sql.bind.analysis.RowLocking;
import org.orrery.sql.bind.analysis.Scope;
import org.orrery.sql.bind.analysis.Target;
import org.orrery.sql.parser.ast.QueryBody;
import org.orrery.sql.parser.ast.SelectStatement;
import org.orrery.sql.parser.ast.SelectStatement.LockingClause;
import org.orrery.sql.parser.ast.TableRef;

/** Binds FROM clauses: relations, subqueries, functions and joins. */
public final class FromBinder {

  private final Analysis analysis;
  private final Scope scope;
  private final RelationBinder relations;
  private final FunctionTableBinder functions;
  private final JoinBinder joins;

  public FromBinder(Scope scope) {
    this.analysis = scope.analysis;
    this.scope = scope;
    this.relations = new RelationBinder(analysis);
    this.functions = new FunctionTableBinder(analysis);
    this.joins = new JoinBinder(analysis, this);
  }

  /** Binds a FROM list and makes its names visible in the scope. */
  Source bind(List<TableRef> list) {
    Source bound = source(list, scope);
    Source all = bound == null ? new Source(Relations.oneRow(analysis), List.of()) : bound;
    scope.setItems(all.items(), all.rel().getRowType());
    return all;
  }

  /** Binds a list after items that are there already (UPDATE … FROM). */
  public Source after(Source first, List<TableRef> list) {
    Source all = first;
    Item target = first.items().getFirst();
    Scope.Refusal refusal =
        (item, position) ->
            item.equals(target)
                ? invalidReference(item, position)
                    .withHint(
                        "There is an entry for table \"%s\", but it cannot be referenced from this part of the query."
                            .formatted(item.name()))
                : null;
    for (TableRef item : list) {
      all = joins.cross(all, item, scope, refusal);
    }
    return all;
  }

  /** The error of a LATERAL item that reads an item which it must not read. */
  static OrreryException invalidReference(Item item, int position) {
    return OrreryException.of(
            SqlState.INVALID_COLUMN_REFERENCE,
            "invalid reference to FROM-clause entry for table \"%s\"",
            item.name() == null ? "unnamed_join" : item.name())
        .at(position);
  }

  private @Nullable Source source(List<TableRef> list, Scope outer) {
    Source all = null;
    for (TableRef item : list) {
      all = all == null ? bind(item, outer) : joins.cross(all, item, outer, (_, _) -> null);
    }
    return all;
  }

  /**
   * Binds one item.
   *
   * @param outer what a LATERAL item sees
   */
  public Source bind(TableRef item, Scope outer) {
    Source ofRule = analysis.ruleRows.get(item);
    if (ofRule != null) {
      return ofRule;
    }
    Source source = bound(item, outer);
    if (analysis.storedNames != null) {
      analysis.storedNames.sources.note(scope, item, source.items());
    }
    return source;
  }

  private Source bound(TableRef item, Scope outer) {
    return switch (item) {
      case TableRef.Relation relation -> relations.bind(relation, scope);
      case TableRef.Subquery subquery ->
          subquery.lateral()
              ? subquery(subquery, outer)
              : outer.withoutItemsBeside(() -> subquery(subquery, outer));
      case TableRef.Function function -> {
        refuseLocks(function);
        TableRef.Relation view = ViewFunctions.view(function);
        yield view == null ? functions.bind(function, outer) : relations.bind(view, scope);
      }
      case TableRef.Join join -> joins.bind(join, outer);
    };
  }

  private void refuseLocks(TableRef.Function function) {
    RowLocking locking = scope.locking();
    TableRef.Alias alias = function.alias();
    if (locking != null && alias != null) {
      locking.refuseNamed(alias.name(), "a function");
    }
  }

  private Source subquery(TableRef.Subquery subquery, Scope outer) {
    TableRef.Alias alias = subquery.alias();
    String name = alias == null ? null : alias.name();
    return query(
        analysis,
        subquery.query(),
        outer,
        scope.locking(),
        name,
        query -> item(name, query.columns(), alias));
  }

  /**
   * A query of FROM.
   *
   * @param locking locks the query's rows together with the rows of the whole FROM; null for no
   *     locks
   * @param name what the clauses of {@code locking} call it
   * @param named its columns
   */
  static Source query(
      Analysis analysis,
      SelectStatement query,
      @Nullable Scope outer,
      @Nullable RowLocking locking,
      @Nullable String name,
      Function<BoundQuery, Item> named) {
    LockingClause clause = locking == null ? null : locking.of(name);
    if (locking == null
        || (clause == null && (query.locking().isEmpty() || !locking.isOfCursor()))
        || !(query.body() instanceof QueryBody.Select)) {
      BoundQuery bound = new QueryBinder(analysis).bind(query, outer).finish();
      return new Source(bound.rel(), List.of(named.apply(bound)));
    }
    // What LIMIT leaves depends on the rows that can be locked.
    boolean isLockedInside =
        !query.locking().isEmpty() || query.limit() != null || query.offset() != null;
    QueryBody cursorQuery = analysis.cursorQuery;
    if (isLockedInside && locking.isOfCursor()) {
      analysis.cursorQuery = query.body();
    }
    QueryDraft draft =
        new QueryBinder(analysis).bind(clause == null ? query : query.with(clause), outer);
    analysis.cursorQuery = cursorQuery;
    List<LockRowsRel.Table> locks = isLockedInside ? List.of() : draft.passLocks();
    BoundQuery bound = draft.finish();
    var items = new ArrayList<Item>(List.of(named.apply(bound)));
    items.addAll(
        isLockedInside
            ? locking.name(bound.rel(), draft.rowIdColumns())
            : locking.take(bound.rel(), locks));
    return new Source(bound.rel(), items);
  }

  /** Whether an item may see the items before it. */
  static boolean isLateral(TableRef item) {
    return switch (item) {
      case TableRef.Relation _ -> false;
      case TableRef.Subquery subquery -> subquery.lateral();
      case TableRef.Function _ -> true;
      case TableRef.Join _ -> true;
    };
  }

  /** A named item with the given columns, renamed by the alias's list. */
  static Item item(@Nullable String name, List<Target> columns, TableRef.@Nullable Alias alias) {
    var named = new ArrayList<Column>();
    for (Target column : columns) {
      if (!(column.value() instanceof Bound.Value value)) {
        throw Invariant.broken("a column without a type");
      }
      named.add(
          new Column(
              column.name(),
              value.rex(),
              value.type(),
              value.typmod(),
              column.tableOid(),
              column.columnNumber(),
              column.fields(),
              column.collation(),
              value.declared()));
    }
    return new Item(name, null, null, renamed(name, named, alias), true, true);
  }

  /** Columns under the names of an alias's list, which may be shorter. */
  public static List<Column> renamed(
      @Nullable String name, List<Column> columns, TableRef.@Nullable Alias alias) {
    if (alias == null || alias.columns().isEmpty()) {
      return columns;
    }
    if (alias.columns().size() > columns.size()) {
      throw OrreryException.of(
          SqlState.INVALID_COLUMN_REFERENCE,
          "table \"%s\" has %d columns available but %d columns specified",
          String.valueOf(name),
          columns.size(),
          alias.columns().size());
    }
    var renamed = new ArrayList<Column>();
    for (int i = 0; i < columns.size(); i++) {
      renamed.add(
          i < alias.columns().size()
              ? columns.get(i).withName(alias.columns().get(i))
              : columns.get(i));
    }
    return renamed;
  }

  /** Refuses two items of one name. Tables of two schemas may stand side by side. */
  static void checkNames(Analysis analysis, List<Item> left, List<Item> right) {
    for (Item item : right) {
      String name = item.name();
      if (name == null || !item.isNameVisible()) {
        continue;
      }
      for (Item other : left) {
        boolean areBothTables = item.schema() != null && other.schema() != null;
        if (other.isNameVisible()
            && name.equals(other.name())
            && (Objects.equals(item.schema(), other.schema())
                || !(areBothTables || analysis.isOfStoredText()))) {
          throw OrreryException.of(
              SqlState.DUPLICATE_ALIAS, "table name \"%s\" specified more than once", name);
        }
      }
    }
  }

  /** The type of rows of both sides. */
  public static RelDataType joined(Analysis analysis, RelNode left, RelNode right) {
    var names = new ArrayList<String>(left.getRowType().getFieldNames());
    names.addAll(right.getRowType().getFieldNames());
    var types = new ArrayList<RelDataType>();
    left.getRowType().getFieldList().forEach(field -> types.add(field.getType()));
    right.getRowType().getFieldList().forEach(field -> types.add(field.getType()));
    return Rels.rowType(
        analysis.types,
        org.apache.calcite.sql.validate.SqlValidatorUtil.uniquify(names, true),
        types);
  }
}
