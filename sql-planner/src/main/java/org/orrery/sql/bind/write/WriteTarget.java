package org.orrery.sql.bind.write;

import static java.util.Objects.requireNonNull;
import static java.util.Objects.requireNonNullElse;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.IntPredicate;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.core.CorrelationId;
import org.apache.calcite.rel.type.RelDataType;
import org.apache.calcite.rex.RexInputRef;
import org.apache.calcite.rex.RexNode;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.base.list.Each;
import org.orrery.data.type.BuiltinTypes;
import org.orrery.data.type.SqlType;
import org.orrery.data.type.TypeNames;
import org.orrery.sql.algebra.ConflictRule;
import org.orrery.sql.algebra.ModifyRel;
import org.orrery.sql.algebra.Rels;
import org.orrery.sql.bind.analysis.Analysis;
import org.orrery.sql.bind.analysis.Bound;
import org.orrery.sql.bind.analysis.BoundQuery;
import org.orrery.sql.bind.analysis.CatalogExpressions;
import org.orrery.sql.bind.analysis.Clause;
import org.orrery.sql.bind.analysis.DomainRules;
import org.orrery.sql.bind.analysis.Namespace;
import org.orrery.sql.bind.analysis.Relations;
import org.orrery.sql.bind.analysis.Scope;
import org.orrery.sql.bind.analysis.Target;
import org.orrery.sql.bind.expression.ExpressionBinder;
import org.orrery.sql.bind.query.RelationBinder;
import org.orrery.sql.bind.query.TableExpressionBinder;
import org.orrery.sql.bind.query.TargetList;
import org.orrery.sql.bind.query.TreeBinder;
import org.orrery.sql.bind.query.XminColumn;
import org.orrery.sql.cagg.Tracking;
import org.orrery.sql.catalog.ChunkRelation;
import org.orrery.sql.catalog.ColumnEntry;
import org.orrery.sql.catalog.ColumnErrors;
import org.orrery.sql.catalog.IndexEntry;
import org.orrery.sql.catalog.Relation;
import org.orrery.sql.catalog.SchemaEntry;
import org.orrery.sql.catalog.SequenceEntry;
import org.orrery.sql.catalog.TableEntry;
import org.orrery.sql.catalog.TriggerEntry;
import org.orrery.sql.catalog.ViewEntry;
import org.orrery.sql.exec.plan.Modify;
import org.orrery.sql.exec.plan.ShownRow;
import org.orrery.sql.exec.plan.TableTarget;
import org.orrery.sql.function.CastDef.Context;
import org.orrery.sql.inheritance.TableTree;
import org.orrery.sql.parser.ast.AssignmentTarget;
import org.orrery.sql.parser.ast.TableRef;
import org.orrery.sql.parser.ast.TargetItem;
import org.orrery.sql.pgcatalog.Publications;
import org.orrery.sql.pgcatalog.text.ColumnReferences;
import org.orrery.sql.plan.RowExpressions;
import org.orrery.sql.privilege.Privilege;
import org.orrery.sql.reference.WatchedKeys;
import org.orrery.storage.api.schema.TableSchema;

/** The table that a statement writes: its columns, defaults, checks and RETURNING. */
public final class WriteTarget {

  private final Analysis analysis;
  private final TableEntry table;
  private final Relation relation;
  private final Map<Integer, RexNode> defaults = new HashMap<>();
  private final Set<Integer> changed = new HashSet<>();
  private final Set<Modify.Kind> merged = new HashSet<>();

  /** For a part: whether the statement may delete its rows, or move them to another part. */
  private boolean losesRows;

  private @Nullable ViewTarget view;
  private boolean isPart;
  private boolean isTree;
  private int readBefore;
  private final TargetPolicies policies;
  private boolean isInBounds;

  /** Attribute numbers of the columns that the statement gives values. */
  private final Set<Integer> given = new HashSet<>();

  private @Nullable List<Integer> deciding = List.of();

  /** For each column that is written by a view's name, the view's attribute number. */
  private final Map<Integer, Integer> numbersInView = new HashMap<>();

  /** A table, written under the name of a relation: its own, or one of its chunks. */
  WriteTarget(Analysis analysis, TableEntry table, Relation relation) {
    this.analysis = analysis;
    this.table = table;
    this.relation = relation;
    this.policies = new TargetPolicies(analysis, this);
  }

  /**
   * One of the tables that a statement writes by the name of their parent, whose policies count.
   *
   * @param mayLeave whether a row may be outside of the table's bounds
   */
  static WriteTarget part(
      Analysis analysis,
      TableEntry table,
      Stream<Integer> changed,
      boolean mayLeave,
      boolean losesRows) {
    var part = new WriteTarget(analysis, table, table);
    part.isPart = true;
    part.isInBounds = !mayLeave;
    part.losesRows = losesRows;
    changed.forEach(part.changed::add);
    if (!part.changed.isEmpty()) {
      // A part may generate columns that the named table lacks or merely stores.
      part.changeGenerated();
    }
    return part;
  }

  /**
   * The target of COPY.
   *
   * @param given indexes of the columns that it has values for
   */
  public static TableTarget ofCopy(
      Analysis analysis, Relation relation, TableEntry table, List<Integer> given) {
    var target = new WriteTarget(analysis, table, relation);
    given.forEach(index -> target.given.add(table.columns().get(index).number()));
    target.isTree = TableTree.isPartitioned(analysis.catalog, table);
    return target.tableTarget(Modify.Kind.INSERT);
  }

  /** Whether a table has a BEFORE trigger for rows, which may change any column. */
  static boolean hasBefore(Analysis analysis, TableEntry table, TriggerEntry.Event event) {
    return TableTree.triggers(analysis.catalog, table.oid()).stream()
        .anyMatch(
            each ->
                each.timing() == TriggerEntry.Timing.BEFORE
                    && each.isForEachRow()
                    && each.events().contains(event));
  }

  /** The statement writes the tables that inherit from this one too. */
  void writeTree() {
    isTree = true;
  }

  /**
   * From now on expressions can name columns of the rows that the statement writes. A statement
   * that does so must also be allowed to see these rows.
   */
  void beginNaming() {
    readBefore = analysis.accesses.reads(named());
  }

  /** The statement looks for rows of the table even where it names no column. */
  void reads() {
    analysis.accesses.needs(relation, Privilege.SELECT);
    readsKeys();
  }

  /** The statement reads the table by a key, whose columns a view may not have. */
  void readsKeys() {
    readBefore = -1;
  }

  /** Whether expressions have named columns of the rows that the statement writes. */
  boolean isRead() {
    return analysis.accesses.reads(named()) > readBefore;
  }

  /** What the statement names: the table, one of its chunks, or a view. */
  private Relation named() {
    return view == null ? relation : view.view();
  }

  /** What row-level security says of the rows that the statement writes. */
  TargetPolicies policies() {
    return policies;
  }

  /** Says which indexes decide ON CONFLICT, by their OIDs; null for all, also of partitions. */
  void onConflict(@Nullable List<Integer> indexOids) {
    deciding = indexOids;
  }

  /** The statement writes the table by the name of a view. */
  void writeThrough(ViewTarget named) {
    view = named;
  }

  /** The view by whose name the table is written; null when it is its own. */
  @Nullable ViewTarget view() {
    return view;
  }

  /** Whether triggers write instead of the statement. */
  boolean isWrittenByTriggers() {
    return relation instanceof ViewEntry;
  }

  /** What the statement calls its target. */
  String name() {
    return view == null ? relation.name() : view.view().name();
  }

  /** The target's names over rows that begin with the table's columns. */
  Namespace.Item item(RelNode rows, String name, TableRef.@Nullable Alias alias) {
    return item(rows, name, alias, UnaryOperator.identity());
  }

  /**
   * The same over rows that are not those of a scan.
   *
   * @param placed gives the table its system columns
   */
  Namespace.Item item(
      RelNode rows,
      String name,
      TableRef.@Nullable Alias alias,
      UnaryOperator<Namespace.Item> placed) {
    String schema = schema(name, alias);
    return view == null
        ? placed.apply(new RelationBinder(analysis).item(relation, rows, name, schema, alias))
        : view.item(rows, name, schema, alias, placed);
  }

  /** The schema that may stand before the name; null when the statement gives it another. */
  @Nullable String schema(String name, TableRef.@Nullable Alias alias) {
    Relation named = view == null ? relation : view.view();
    boolean isRenamed = alias != null || !name.equals(named.name());
    SchemaEntry schema = isRenamed ? null : analysis.catalog.schema(named.schemaOid());
    return schema == null ? null : schema.name();
  }

  TableEntry table() {
    return table;
  }

  /** What the statement names. */
  Relation relation() {
    return relation;
  }

  List<ColumnEntry> columns() {
    return table.columns();
  }

  /** Says that a clause of a MERGE does this. */
  void merges(Modify.Kind kind) {
    merged.add(kind);
  }

  /** Index of a column that is written. */
  int column(AssignmentTarget target, String verb) {
    if (view != null) {
      int place = view.column(target, verb);
      numbersInView.put(place, view.numberOf(target.column()));
      return place;
    }
    for (int i = 0; i < columns().size(); i++) {
      if (columns().get(i).name().equals(target.column())) {
        return i;
      }
    }
    if (verb.equals("update") && Scope.SYSTEM_COLUMNS.contains(target.column())) {
      throw OrreryException.notSupported("cannot assign to system column \"%s\"", target.column())
          .at(target.position());
    }
    throw ColumnErrors.undefined(target.column(), relation.name()).at(target.position());
  }

  /**
   * Places of all columns in the table's row, for an INSERT that names none; negative for a view's
   * computed columns.
   */
  List<Integer> places() {
    if (view == null) {
      return IntStream.range(0, columns().size()).boxed().toList();
    }
    List<Integer> places = view.places();
    for (int i = 0; i < places.size(); i++) {
      numbersInView.put(places.get(i), view.view().columns().get(i).number());
    }
    return places;
  }

  /** The statement gives columns values in new rows, or changes them. */
  void needs(Collection<Integer> indexes, Privilege privilege) {
    for (int index : indexes) {
      if (index >= 0) {
        given.add(columns().get(index).number());
      }
      if (view == null) {
        analysis.accesses.needs(relation.oid(), columns().get(index).number(), privilege);
      } else {
        int number = requireNonNull(numbersInView.get(index));
        analysis.accesses.needs(view.view().oid(), number, privilege);
        view.needs(number, privilege);
      }
    }
  }

  /** A value as a column takes it. */
  RexNode assign(int index, Bound value) {
    if (view != null && index < 0) {
      throw view.computed(index);
    }
    ColumnEntry column = columns().get(index);
    Bound.Value converted =
        analysis.coercion.tryConvert(value, column.type(), column.typmod(), Context.ASSIGNMENT);
    if (converted == null) {
      throw OrreryException.of(
              SqlState.DATATYPE_MISMATCH,
              "column \"%s\" is of type %s but expression is of type %s",
              column.name(),
              TypeNames.format(column.type(), -1),
              TypeNames.format(value.type(), -1))
          .withHint("You will need to rewrite or cast the expression.")
          .at(value.position());
    }
    return converted.rex();
  }

  /** {@code 428C9} for a column that can only be updated to DEFAULT. */
  void checkUpdatable(int index) {
    ColumnEntry column = columns().get(index);
    if (column.isGenerated() || identity(index) == 'a') {
      throw withReason(
          OrreryException.of(
              SqlState.GENERATED_ALWAYS,
              "column \"%s\" can only be updated to DEFAULT",
              column.name()),
          column);
    }
  }

  /** Says why nothing but DEFAULT may be written to a column. */
  static OrreryException withReason(OrreryException error, ColumnEntry column) {
    return error.withDetail(
        "Column \""
            + column.name()
            + (column.isGenerated()
                ? "\" is a generated column."
                : "\" is an identity column defined as GENERATED ALWAYS."));
  }

  /** How a column is generated as an identity, or a blank. */
  char identity(int index) {
    if (view != null && index < 0) {
      throw view.computed(index);
    }
    SequenceEntry sequence = analysis.catalog.identity(table.oid(), columns().get(index).number());
    return sequence == null ? SequenceEntry.NO_IDENTITY : sequence.identity();
  }

  /** Whether a column's default comes from a view, so that the table takes it for a given value. */
  boolean hasDefaultOfView(int index) {
    return view != null && view.defaultOf(index) != null;
  }

  /** The next value of an identity column. */
  RexNode nextOfIdentity(int index) {
    SequenceEntry sequence = analysis.catalog.identity(table.oid(), columns().get(index).number());
    return assign(index, TableExpressionBinder.nextOf(analysis, requireNonNull(sequence)));
  }

  /** A column's DEFAULT, or the next value of its identity, or NULL; the same for each row. */
  RexNode defaultOf(int index) {
    RexNode known = defaults.get(index);
    if (known == null) {
      known = newDefaultOf(index);
      defaults.put(index, known);
    }
    return known;
  }

  private RexNode newDefaultOf(int index) {
    ColumnEntry column = columns().get(index);
    String ofView = view == null || column.isGenerated() ? null : view.defaultOf(index);
    if (ofView != null) {
      return assign(index, CatalogExpressions.bindDefault(analysis, ofView));
    }
    if (identity(index) != SequenceEntry.NO_IDENTITY) {
      return nextOfIdentity(index);
    }
    String sql = DomainRules.defaultOf(analysis.catalog, column);
    if (sql == null || column.isGenerated()) {
      return analysis.constant(column.type(), null);
    }
    return assign(index, CatalogExpressions.bindDefault(analysis, sql));
  }

  /** The statement assigns to these columns of rows that are there. */
  void changes(Collection<Integer> indexes) {
    needs(indexes, Privilege.UPDATE);
    changed.addAll(indexes);
    changeGenerated();
  }

  private void changeGenerated() {
    for (int i = 0; i < columns().size(); i++) {
      if (columns().get(i).isGenerated() && isComputedAnew(columns().get(i))) {
        changed.add(i);
      }
    }
  }

  /**
   * Whether a generated column reads a column that is assigned to, or that a trigger may change.
   */
  private boolean isComputedAnew(ColumnEntry generated) {
    Set<String> read = ColumnReferences.of(requireNonNull(generated.defaultSql()));
    return hasBefore(analysis, table, TriggerEntry.Event.UPDATE)
        || changed.stream().anyMatch(index -> read.contains(columns().get(index).name()));
  }

  /**
   * The columns of unique keys, also where storage compares a sort key or a hash in their stead.
   */
  private List<Integer> keyColumns(TableSchema schema) {
    var ids = new LinkedHashSet<Integer>();
    Each.kept(schema.uniqueKeys(), schema::isOfColumns).forEach(key -> ids.addAll(key.columnIds()));
    for (IndexEntry index : analysis.catalog.indexes(table.oid())) {
      if (index.isUnique() && index.predicateSql() == null && !index.columns().contains(0)) {
        ids.addAll(index.columns());
      }
    }
    return Each.mapped(List.copyOf(ids), schema::indexOf);
  }

  TableTarget tableTarget(Modify.Kind kind) {
    checkPublished(kind);
    // Deleted rows are neither checked nor computed.
    return kind == Modify.Kind.DELETE
        ? analysis.accesses.quietly(() -> newTableTarget(kind))
        : newTableTarget(kind);
  }

  private TableTarget newTableTarget(Modify.Kind kind) {
    boolean isRewritten =
        !changed.isEmpty() && hasBefore(analysis, table, TriggerEntry.Event.UPDATE);
    Set<Integer> replaced = replaced(kind);
    // A trigger may change any column.
    Set<Integer> written =
        isRewritten
            ? IntStream.range(0, columns().size()).boxed().collect(Collectors.toSet())
            : replaced;
    var names = new ArrayList<String>();
    var types = new ArrayList<SqlType>();
    for (ColumnEntry column : columns()) {
      names.add(column.name());
      types.add(column.type());
    }
    // A row that moves to a partition meets the partition's triggers for INSERT.
    boolean mayChangeAll = isPart && hasBefore(analysis, table, TriggerEntry.Event.INSERT);
    IntPredicate isChanged =
        mayChangeAll
            ? _ -> true
            : i -> changed.contains(i) || (isRewritten && !isCheckedByTriggers(columns().get(i)));
    var checks = new ArrayList<>(TreeBinder.rules(analysis, table, isChanged, isInBounds));
    if (view != null) {
      checks.addAll(view.checks());
    }
    if (!isPart) {
      checks.addAll(policies.checks(kind, merged, !changed.isEmpty()));
    }
    for (TableEntry.CheckEntry check : table.checks()) {
      checks.add(bind(check));
    }
    checks.addAll(TableExpressionBinder.trials(analysis, table));
    TableSchema schema = analysis.catalog.storageSchema(table);
    boolean inserts = kind == Modify.Kind.INSERT || merged.contains(Modify.Kind.INSERT);
    boolean deletes =
        kind == Modify.Kind.DELETE || merged.contains(Modify.Kind.DELETE) || losesRows;
    List<Integer> keyColumns = keyColumns(schema);
    return new TableTarget(
        schema,
        relation.name(),
        names,
        types,
        computed(written),
        checks,
        keyColumns,
        !deletes && Each.none(keyColumns, replaced::contains),
        WatchedKeys.of(analysis.catalog, table, kind, written),
        Tracking.of(analysis.catalog, table, written),
        triggered(replaced),
        isTree
            ? new TreeTargets(analysis, table, changed, deciding).write(kind, inserts, deletes)
            : null,
        ShownRow.of(schema, names, given));
  }

  /**
   * The columns that get new values in updated rows. As in PostgreSQL 15, MERGE and upserts compute
   * all generated columns anew.
   */
  private Set<Integer> replaced(Modify.Kind kind) {
    boolean computesAll = kind != Modify.Kind.UPDATE && !changed.isEmpty();
    return IntStream.range(0, columns().size())
        .filter(i -> changed.contains(i) || (computesAll && columns().get(i).isGenerated()))
        .boxed()
        .collect(Collectors.toSet());
  }

  /** What the table computes of its rows, where updates change only some of its columns. */
  private List<TableTarget.Computed> computed(Set<Integer> written) {
    IntPredicate isKept = column -> column < columns().size() && !written.contains(column);
    return TableExpressionBinder.computed(analysis, table).stream()
        .map(each -> each.lowered(analysis.rex, analysis.catalog))
        .map(each -> isKept.test(each.column()) ? each.kept() : each)
        .toList();
  }

  /** Whether all rules of a column's domains are checked when a BEFORE trigger changes it. */
  private static boolean isCheckedByTriggers(ColumnEntry column) {
    SqlType type = column.type();
    return column.declaredOid() != type.oid() && !requireNonNullElse(type.element(), type).isRow();
  }

  private TableTarget.Check bind(TableEntry.CheckEntry check) {
    RexNode condition =
        analysis.coercion.condition(
            CatalogExpressions.bind(
                RelationBinder.scopeOf(analysis, table), Clause.CHECK, check.conditionSql()),
            "CHECK");
    boolean isRange =
        relation instanceof ChunkRelation chunk
            && chunk.table().checks().stream().noneMatch(each -> each.name().equals(check.name()));
    return new TableTarget.Check(
        check.name(),
        RowExpressions.lower(List.of(condition), analysis.rex, analysis.catalog).getFirst(),
        null,
        isRange ? TableTarget.Check.Origin.CHUNK : TableTarget.Check.Origin.CONSTRAINT,
        TableTarget.Check.Rows.WRITTEN);
  }

  /** What triggers depend on; null for a table without. */
  private TableTarget.@Nullable Triggered triggered(Set<Integer> replaced) {
    List<TriggerEntry> triggers = TableTree.triggers(analysis.catalog, table.oid());
    if (triggers.isEmpty()) {
      return null;
    }
    return new TableTarget.Triggered(
        table.oid(),
        replaced.stream().map(index -> columns().get(index).number()).collect(Collectors.toSet()),
        merged,
        isWrittenByTriggers(),
        isPart || relation instanceof ChunkRelation,
        triggers.stream()
            .flatMap(each -> each.events().stream())
            .filter(event -> event != TriggerEntry.Event.TRUNCATE)
            .map(event -> Modify.Kind.valueOf(event.name()))
            .collect(Collectors.toUnmodifiableSet()));
  }

  /**
   * The write over its input.
   *
   * @param scope names for RETURNING, over the input's columns
   */
  BoundQuery modify(RelNode input, Modify.Kind kind, List<TargetItem> returning, Scope scope) {
    return modify(input, kind, null, Set.of(), returning, scope);
  }

  /**
   * Makes the write, with the ON CONFLICT clause of an INSERT.
   *
   * @param conflictCorrelations what its subqueries call its rows
   */
  BoundQuery modify(
      RelNode input,
      Modify.Kind kind,
      @Nullable ConflictRule onConflict,
      Set<CorrelationId> conflictCorrelations,
      List<TargetItem> returning,
      Scope scope) {
    List<Target> targets = List.of();
    List<RexNode> expressions = null;
    RelDataType rowType =
        Rels.rowType(analysis.types, List.of("rows"), List.of(analysis.relType(BuiltinTypes.INT8)));
    if (!returning.isEmpty()) {
      targets = typed(TargetList.bind(ExpressionBinder.plain(scope, Clause.RETURNING), returning));
      if (targets.isEmpty()) {
        throw OrreryException.of(SqlState.SYNTAX_ERROR, "RETURNING must have at least one column")
            .at(returning.getFirst().position());
      }
      expressions = TargetList.expressions(analysis, targets);
      rowType = Relations.rowType(analysis, targets);
    }
    if (onConflict != null && !onConflict.assignments().isEmpty()) {
      checkPublished(Modify.Kind.UPDATE);
    }
    TableTarget written = tableTarget(kind);
    if (view != null && isRead()) {
      view.reads();
    }
    var correlations = new HashSet<>(conflictCorrelations);
    correlations.addAll(scope.takeCorrelations());
    var modify =
        new ModifyRel(
            policies.visible(input), kind, written, onConflict, expressions, correlations, rowType);
    return new BoundQuery(modify, targets);
  }

  private List<Target> typed(List<Target> targets) {
    var typed = new ArrayList<Target>();
    for (Target target : targets) {
      typed.add(target.withValue(analysis.coercion.value(target.value())));
    }
    return typed;
  }

  /** Names for RETURNING of an INSERT, over the row in the table's order. */
  Scope rowScope(RelNode input, String alias, @Nullable Scope around) {
    Scope scope = Scope.inside(analysis, around);
    if (view == null && !isWrittenByTriggers()) {
      scope.setUpdater(behind(Modify.UPDATER_AT, BuiltinTypes.INT8));
    }
    scope.setItems(List.of(item(input, alias, null, this::inserted)), input.getRowType());
    return scope;
  }

  /** The table with the system columns of its inserted rows. */
  private Namespace.Item inserted(Namespace.Item item) {
    if (isWrittenByTriggers()) {
      return item;
    }
    boolean isInChunks = relation instanceof TableEntry named && named.hypertable() != null;
    RexNode chunk = isInChunks ? behind(Modify.CHUNK_AT, BuiltinTypes.INT8) : null;
    return item.withNames(
            isTree ? behind(Modify.TABLE_AT, BuiltinTypes.OID) : chunk,
            behind(Modify.ROW_AT, BuiltinTypes.INT8))
        .withWriter(table.hasWriters() ? XminColumn.current(analysis) : null);
  }

  private RexInputRef behind(int place, SqlType type) {
    return new RexInputRef(columns().size() + place, analysis.relType(type));
  }

  /** The stored rows that UPDATE, DELETE or MERGE looks at, with their names. */
  RelNode read(boolean isOnly) {
    if (relation.oid() == table.oid()
        && TableTree.isRoot(analysis.catalog, table)
        && (!isOnly || TableTree.isPartitioned(analysis.catalog, table))) {
      isTree = true;
      RelNode tree = new TreeBinder(analysis, table).read();
      // A partitioned table has no rows of its own, but what MERGE inserts goes to partitions.
      return isOnly ? Relations.filter(tree, analysis.rex.makeLiteral(false), Set.of()) : tree;
    }
    var relations = new RelationBinder(analysis);
    RelNode all = relations.read(relation, true);
    return isOnly ? relations.ownRows(relation, all) : all;
  }

  /** A publication of updates or deletions demands a replica identity of a user's table. */
  private void checkPublished(Modify.Kind kind) {
    if (analysis.storedNames != null
        || analysis.reader().roleOid() == 0
        || analysis.catalog.aggregateKeptIn(table.oid()) != null
        || isWrittenByTriggers()) {
      return;
    }
    if (kind == Modify.Kind.UPDATE || merged.contains(Modify.Kind.UPDATE)) {
      Publications.checkIdentity(analysis.catalog, table, TriggerEntry.Event.UPDATE);
    }
    if (kind == Modify.Kind.DELETE || merged.contains(Modify.Kind.DELETE)) {
      Publications.checkIdentity(analysis.catalog, table, TriggerEntry.Event.DELETE);
    }
  }
}
