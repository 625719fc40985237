package org.orrery.sql.bind.analysis;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import org.apache.calcite.plan.RelOptUtil;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.core.CorrelationId;
import org.apache.calcite.rel.type.RelDataType;
import org.apache.calcite.rex.RexCorrelVariable;
import org.apache.calcite.rex.RexInputRef;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.rex.RexShuttle;
import org.apache.calcite.sql.fun.SqlStdOperatorTable;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.Invariant;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.base.list.Each;
import org.orrery.data.type.SqlType;
import org.orrery.sql.algebra.PgForm;
import org.orrery.sql.algebra.PgRelType;
import org.orrery.sql.bind.analysis.Namespace.Column;
import org.orrery.sql.bind.analysis.Namespace.Item;
import org.orrery.sql.catalog.ColumnErrors;
import org.orrery.sql.catalog.Relation;
import org.orrery.sql.catalog.RowTypes;
import org.orrery.sql.parser.ast.Expression;
import org.orrery.sql.privilege.Privilege;

/**
 * The names an expression may use: the names of its FROM clause, then of the enclosing queries. A
 * name found in an enclosing scope becomes a field of that scope's correlation variable, which the
 * algebra node that hosts the inner query then has to set ({@link #takeCorrelations}).
 */
public final class Scope {

  /** The columns that all tables have. */
  public static final Set<String> SYSTEM_COLUMNS =
      Set.of("tableoid", "ctid", "xmin", "xmax", "cmin", "cmax");

  public final Analysis analysis;
  public final @Nullable Scope parent;

  private @Nullable RexNode updater;

  /** Whether these are items of the FROM list that is being bound. */
  private final boolean isBeside;

  /** False for FROM items beside a subquery that is not LATERAL: they are there to be refused. */
  private boolean isReachable;

  private final Map<String, CommonTable.Definition> commonTables = new HashMap<>();

  /** Names of all queries in this scope's WITH, including queries that cannot be read yet. */
  private Set<String> announced = Set.of();

  /** Whether the FROM clause reads a recursive query inside of that query. */
  private boolean isRecursive;

  private Refusal refusal = (_, _) -> null;

  /** The table that an INSERT writes, which errors point out when its values name it. */
  private Supplier<List<Item>> hidden = List::of;

  private List<Item> items = List.of();
  private @Nullable RelDataType rowType;

  /** The one name of the row, so that equal subqueries in different clauses are equal. */
  private @Nullable CorrelationId rowVariable;

  /** The same once an inner query has used it, until its host is told. */
  private @Nullable CorrelationId correlation;

  /** What the subqueries in columns that were read call this scope's row. */
  private final Set<CorrelationId> borrowed = new HashSet<>();

  private @Nullable RowLocking locking;
  private @Nullable AggregateCalls aggregatesOfSubqueries;
  private String clauseOfSubqueries = "FROM clause of their own query level";

  /** Says which items can be named but must not be read. */
  @FunctionalInterface
  public interface Refusal {
    /** The error of reading an item at a place; null where that is allowed. */
    @Nullable OrreryException of(Item item, int position);
  }

  private Scope(Analysis analysis, @Nullable Scope parent, boolean isBeside, boolean isReachable) {
    this.analysis = analysis;
    this.parent = parent;
    this.isBeside = isBeside;
    this.isReachable = isReachable;
  }

  /** A scope inside another. */
  public static Scope inside(Analysis analysis, @Nullable Scope parent) {
    return new Scope(analysis, parent, false, true);
  }

  /** What an item of FROM sees of the items before it. */
  public Scope beside(List<Item> left, RelDataType leftType, boolean isLateral) {
    var scope = new Scope(analysis, this, true, isLateral);
    scope.setItems(left, leftType);
    scope.locking = locking;
    return scope;
  }

  /** Binds what sees enclosing queries, and of the FROM list nothing: a join's condition. */
  public <T> T withoutItemsBeside(Supplier<T> binding) {
    if (!isBeside || parent == null) {
      return binding.get();
    }
    boolean wasReachable = isReachable;
    isReachable = false;
    try {
      return parent.withoutItemsBeside(binding);
    } finally {
      isReachable = wasReachable;
    }
  }

  /** FOR UPDATE of the query whose FROM this is; null when it has none. */
  public @Nullable RowLocking locking() {
    return locking;
  }

  public void setLocking(RowLocking newLocking) {
    locking = newLocking;
  }

  public void setItems(List<Item> newItems, RelDataType newRowType) {
    items = List.copyOf(newItems);
    rowType = newRowType;
    rowVariable = correlation;
  }

  public List<Item> items() {
    return items;
  }

  /** Says where the rows have the transaction that has updated them instead of inserting them. */
  public void setUpdater(RexNode place) {
    updater = place;
  }

  @Nullable RexNode updater() {
    return updater;
  }

  /**
   * Binds a subquery in a clause.
   *
   * @param aggregates takes those over this scope's rows; null where they are not allowed
   */
  public <T> T withSubqueryIn(
      Clause clause, @Nullable AggregateCalls aggregates, Supplier<T> binding) {
    AggregateCalls formerAggregates = aggregatesOfSubqueries;
    String formerClause = clauseOfSubqueries;
    aggregatesOfSubqueries = aggregates;
    clauseOfSubqueries = clause.label();
    try {
      return binding.get();
    } finally {
      aggregatesOfSubqueries = formerAggregates;
      clauseOfSubqueries = formerClause;
    }
  }

  public @Nullable AggregateCalls aggregatesOfSubqueries() {
    return aggregatesOfSubqueries;
  }

  public String clauseOfSubqueries() {
    return clauseOfSubqueries;
  }

  /** What inner queries have called this scope's rows since the host was told; null for nothing. */
  public @Nullable CorrelationId correlation() {
    return correlation;
  }

  public void define(String name, CommonTable.Definition table) {
    commonTables.put(name, table);
  }

  /** What a name in this scope's FROM clause means; null when no WITH has it. */
  public @Nullable CommonTable commonTable(String name, int position) {
    for (Scope scope = this; scope != null; scope = scope.parent) {
      CommonTable.Definition table = scope.commonTables.get(name);
      if (table != null) {
        return table.read(this, position);
      }
    }
    return null;
  }

  public void announce(Set<String> names) {
    announced = names;
  }

  /** Whether a WITH around this place has a query of a name. */
  public boolean isAnnounced(String name) {
    return announced.contains(name) || (parent != null && parent.isAnnounced(name));
  }

  void noteRecursion() {
    isRecursive = true;
  }

  public boolean isRecursive() {
    return isRecursive;
  }

  /** Binds what must not read some of this scope's items. */
  public <T> T refusing(Refusal some, Supplier<T> binding) {
    Refusal former = refusal;
    refusal = some;
    try {
      return binding.get();
    } finally {
      refusal = former;
    }
  }

  /** Binds the argument of a clause that has one value for all rows, such as LIMIT. */
  public <T> T withoutRows(String clause, Supplier<T> binding) {
    return refusing(
        (_, position) ->
            OrreryException.of(
                    SqlState.INVALID_COLUMN_REFERENCE,
                    "argument of %s must not contain variables",
                    clause)
                .at(position),
        binding);
  }

  public void hide(Supplier<List<Item>> others) {
    hidden = others;
  }

  /** The items that errors may point out, whether they can be read here or not. */
  List<Item> knownItems() {
    var all = new ArrayList<>(hidden.get());
    all.addAll(items);
    return all;
  }

  /** Whether it is the statement's own scope. */
  public boolean isOutermost() {
    return parent == null;
  }

  /** The correlation variables inner queries used since the last call; the host must set them. */
  public Set<CorrelationId> takeCorrelations() {
    CorrelationId used = correlation;
    correlation = null;
    if (borrowed.isEmpty()) {
      return used == null ? Set.of() : Set.of(used);
    }
    var all = new HashSet<>(borrowed);
    borrowed.clear();
    if (used != null) {
      all.add(used);
    }
    return all;
  }

  /** An expression over this scope's row as a query inside of it sees it. */
  public RexNode fromInside(RexNode expression) {
    return expression.accept(
        new RexShuttle() {
          @Override
          public RexNode visitInputRef(RexInputRef reference) {
            return analysis.rex.makeFieldAccess(correlationVariable(), reference.getIndex());
          }
        });
  }

  /** Whether a WITH here or around has a query of a name. */
  public boolean hasCommonTable(String name) {
    return commonTables.containsKey(name) || (parent != null && parent.hasCommonTable(name));
  }

  /** The variable by which a subquery reads the rows of this scope. */
  public CorrelationId rows() {
    return ((RexCorrelVariable) correlationVariable()).id;
  }

  /** Whether a subquery reads the rows of this scope, and so runs again for each. */
  public boolean isReadBy(RelNode subquery) {
    return rowVariable != null && RelOptUtil.getVariablesUsed(subquery).contains(rowVariable);
  }

  private RexNode correlationVariable() {
    RelDataType type = rowType;
    if (type == null) {
      throw Invariant.broken("an outer row without a type");
    }
    if (rowVariable == null) {
      rowVariable = analysis.cluster.createCorrel();
    }
    correlation = rowVariable;
    return analysis.rex.makeCorrel(type, correlation);
  }

  /** A column found in {@code owner}, as this scope sees it. */
  Bound.Value value(Scope owner, Item item, Column column, int position) {
    OrreryException refused = owner.refusal.of(item, position);
    if (refused != null) {
      throw refused;
    }
    analysis.accesses.needs(column.tableOid(), column.number(), Privilege.SELECT);
    owner.borrowed.addAll(analysis.rowVariables.getOrDefault(column.rex(), Set.of()));
    RexNode rex;
    if (owner == this) {
      rex =
          column.rex() instanceof RexInputRef reference
              ? new Namespace.ColumnRef(column, reference, item.display(column), position)
              : column.rex();
    } else {
      rex =
          column
              .rex()
              .accept(
                  new RexShuttle() {
                    @Override
                    public RexNode visitInputRef(RexInputRef reference) {
                      RexNode field =
                          analysis.rex.makeFieldAccess(
                              owner.correlationVariable(), reference.getIndex());
                      analysis.outerReferences.put(
                          field, new Analysis.OuterReference(item.display(column), position));
                      return field;
                    }
                  });
      if (!column.fields().isEmpty() && Composites.isAnonymous(column.type())) {
        rex = analysis.form(new PgForm.Shaped(column.fields()), column.type(), List.of(rex));
      }
    }
    analysis.collations.column(rex, column.collation(), position);
    return new Bound.Value(rex, column.type(), column.typmod(), position).as(column.declared());
  }

  /** A column reference; not a star. */
  public Bound.Value column(Expression.ColumnRef reference) {
    List<String> names = reference.names();
    int position = reference.position();
    String name = names.getLast();
    if (names.size() == 1) {
      Bound.Value value = unqualified(reference);
      if (value == null) {
        throw withHint(ColumnErrors.undefined(name), null, name).at(position);
      }
      return value;
    }
    checkQualifiers(names, position);
    String table = names.get(names.size() - 2);
    Found found = item(names.subList(0, names.size() - 1), position);
    Column column = only(found.item(), name, position);
    if (column != null) {
      note(reference, found.item(), List.of(column));
      return value(found.owner(), found.item(), column, position);
    }
    Bound.Value system = new SystemColumnBinder(this, found).bind(name, position);
    if (system != null) {
      return system;
    }
    OrreryException missing =
        OrreryException.of(SqlState.UNDEFINED_COLUMN, "column %s.%s does not exist", table, name);
    throw withHint(missing, table, name).at(position);
  }

  private OrreryException withHint(OrreryException missing, @Nullable String table, String name) {
    String hint = Suggestions.forColumn(this, table, name);
    return hint == null ? missing : missing.withHint(hint);
  }

  private void checkQualifiers(List<String> names, int position) {
    if (names.size() > 4) {
      throw OrreryException.of(
              SqlState.SYNTAX_ERROR,
              "improper qualified name (too many dotted names): %s",
              String.join(".", names))
          .at(position);
    }
    if (names.size() == 4 && !names.getFirst().equals(analysis.catalog.database().name())) {
      throw OrreryException.notSupported(
              "cross-database references are not implemented: %s", String.join(".", names))
          .at(position);
    }
  }

  private void note(Expression.ColumnRef reference, Item item, List<Column> given) {
    if (analysis.storedNames != null) {
      analysis.storedNames.note(this, reference, item, given);
    }
  }

  /** The column or whole row that a single name means; null for none. */
  public Bound.@Nullable Value unqualified(Expression.ColumnRef reference) {
    String name = reference.names().getFirst();
    int position = reference.position();
    for (Scope scope = this; scope != null; scope = scope.parent) {
      if (!scope.isReachable) {
        continue;
      }
      Item foundIn = null;
      Column found = null;
      for (Item item : scope.items) {
        if (!item.areColumnsVisible()) {
          continue;
        }
        Column column = only(item, name, position);
        if (column == null) {
          continue;
        }
        if (found != null) {
          throw ambiguous(name, position);
        }
        foundIn = item;
        found = column;
      }
      if (found != null && foundIn != null) {
        note(reference, foundIn, List.of(found));
        return value(scope, foundIn, found, position);
      }
      Bound.Value system = unqualifiedSystemColumn(scope, name, position);
      if (system != null) {
        return system;
      }
    }
    Found row = onlyItem(List.of(name), position);
    if (row != null) {
      if (analysis.storedNames != null) {
        analysis.storedNames.noteWholeRow(reference, row.item());
      }
      return wholeRow(row, position);
    }
    return null;
  }

  /** The item whose row a name before a field means; null if a column of rows has that name. */
  public @Nullable Found rowBeforeField(Expression.ColumnRef reference) {
    List<String> names = reference.names();
    Found row = itemOrNull(names);
    boolean isBare = row != null && names.size() == 1 && !reference.star();
    for (Scope scope = this; isBare && scope != null; scope = scope.parent) {
      if (scope.isReachable
          && scope.items.stream()
              .filter(Item::areColumnsVisible)
              .flatMap(item -> item.columns().stream())
              .anyMatch(each -> each.name().equals(names.getFirst()) && each.type().isRow())) {
        return null;
      }
    }
    return row;
  }

  private static @Nullable Column only(Item item, String name, int position) {
    Column found = null;
    for (Column column : item.columns()) {
      if (column.name().equals(name)) {
        if (found != null) {
          throw ambiguous(name, position);
        }
        found = column;
      }
    }
    return found;
  }

  private static OrreryException ambiguous(String name, int position) {
    return OrreryException.of(
            SqlState.AMBIGUOUS_COLUMN, "column reference \"%s\" is ambiguous", name)
        .at(position);
  }

  private Bound.@Nullable Value unqualifiedSystemColumn(Scope scope, String name, int position) {
    Bound.Value found = null;
    for (Item item : scope.items) {
      Bound.Value column =
          item.relation() == null || !item.areColumnsVisible()
              ? null
              : new SystemColumnBinder(this, new Found(scope, item)).bind(name, position);
      if (column != null && found != null) {
        throw ambiguous(name, position);
      }
      found = column == null ? found : column;
    }
    return found;
  }

  /** An item with the scope it is in. */
  public record Found(Scope owner, Item item) {}

  /** The row of an item as one value. */
  public Bound.Value wholeRow(Found found, int position) {
    if (found.item().isScalar()) {
      return value(found.owner(), found.item(), found.item().columns().getFirst(), position);
    }
    return whereJoined(found, row(found, position));
  }

  /** A value of an item's row, or NULL where an outer join has found no such row. */
  Bound.Value whereJoined(Found found, Bound.Value value) {
    RexNode presence = found.item().presence();
    if (presence == null) {
      return value;
    }
    var column = new Column("*", presence, PgRelType.typeOf(presence.getType()), -1, 0, 0);
    RexNode isThere =
        analysis.rex.makeCall(
            SqlStdOperatorTable.IS_NOT_NULL,
            value(found.owner(), found.item(), column, value.position()).rex());
    RexNode rex =
        analysis.rex.makeCall(
            analysis.relType(value.type()),
            SqlStdOperatorTable.CASE,
            List.of(isThere, value.rex(), analysis.constant(value.type(), null)));
    return new Bound.Value(rex, value.type(), -1, value.position());
  }

  private Bound.Value row(Found found, int position) {
    var names = new ArrayList<String>();
    var fields = new ArrayList<Bound.Value>();
    for (Column column : found.item().allColumns()) {
      names.add(column.name());
      fields.add(value(found.owner(), found.item(), column.withName("*"), position));
    }
    Bound.Value row = analysis.coercion.value(new Bound.Composite(names, fields, position));
    Relation relation = found.item().relation();
    SqlType type =
        relation == null ? found.item().rowType() : analysis.catalog.type(RowTypes.oid(relation));
    return type == null
        ? row
        : new Bound.Value(
            analysis.form(
                new PgForm.RowOf(names), type, fields.stream().map(Bound.Value::rex).toList()),
            type,
            -1,
            position);
  }

  /** The item that {@code table} or {@code schema.table} names, or its error. */
  public Found item(List<String> names, int position) {
    Found found = onlyItem(names, position);
    if (found != null) {
      return found;
    }
    String name = names.getLast();
    for (Scope scope = this; scope != null; scope = scope.parent) {
      for (Item item : scope.knownItems()) {
        if (name.equals(item.name())) {
          throw OrreryException.of(
                  SqlState.UNDEFINED_TABLE,
                  "invalid reference to FROM-clause entry for table \"%s\"",
                  name)
              .withHint(
                  "There is an entry for table \""
                      + name
                      + "\", but it cannot be referenced from this part of the query.")
              .at(position);
        }
        if (item.relation() != null
            && item.name() != null
            && item.relation().name().equals(name)
            && !name.equals(item.name())) {
          throw OrreryException.of(
                  SqlState.UNDEFINED_TABLE,
                  "invalid reference to FROM-clause entry for table \"%s\"",
                  name)
              .withHint("Perhaps you meant to reference the table alias \"" + item.name() + "\".")
              .at(position);
        }
      }
    }
    throw OrreryException.of(
            SqlState.UNDEFINED_TABLE, "missing FROM-clause entry for table \"%s\"", name)
        .at(position);
  }

  /** As {@link #itemOrNull}, but refuses a name that means two items of one query. */
  private @Nullable Found onlyItem(List<String> names, int position) {
    Found found = itemOrNull(names);
    if (found != null
        && names.size() == 1
        && Each.kept(
                    found.owner().items,
                    item -> item.isNameVisible() && names.getLast().equals(item.name()))
                .size()
            > 1
        && !analysis.isOfStoredText()) {
      throw OrreryException.of(
              SqlState.AMBIGUOUS_ALIAS, "table reference \"%s\" is ambiguous", names.getLast())
          .at(position);
    }
    return found;
  }

  public @Nullable Found itemOrNull(List<String> names) {
    String name = names.getLast();
    String schema = names.size() > 1 ? names.get(names.size() - 2) : null;
    for (Scope scope = this; scope != null; scope = scope.parent) {
      if (!scope.isReachable) {
        continue;
      }
      for (Item item : scope.items) {
        if (item.isNameVisible()
            && name.equals(item.name())
            && (schema == null || schema.equals(item.schema()))) {
          return new Found(scope, item);
        }
      }
    }
    return null;
  }

  /** All columns of an item, as {@code t.*} or {@code *} gives them. */
  public List<Target> expand(Found found, Expression.ColumnRef star) {
    note(star, found.item(), found.item().columns());
    return expand(found, star.position());
  }

  /** Expands {@code (t).*}. */
  public List<Target> expand(Found found, int position) {
    var targets = new ArrayList<Target>();
    for (Column column : found.item().columns()) {
      targets.add(Target.of(column.name(), value(found.owner(), found.item(), column, position)));
    }
    return targets;
  }
}
