package org.orrery.sql.bind.query;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.type.RelDataType;
import org.apache.calcite.rex.RexNode;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.base.list.Each;
import org.orrery.data.type.BuiltinTypes;
import org.orrery.sql.algebra.BarrierRel;
import org.orrery.sql.algebra.Rels;
import org.orrery.sql.algebra.ScanRel;
import org.orrery.sql.algebra.SharedResult;
import org.orrery.sql.bind.analysis.Analysis;
import org.orrery.sql.bind.analysis.Bound;
import org.orrery.sql.bind.analysis.BoundQuery;
import org.orrery.sql.bind.analysis.CatalogExpressions;
import org.orrery.sql.bind.analysis.CommonTable;
import org.orrery.sql.bind.analysis.Namespace;
import org.orrery.sql.bind.analysis.Namespace.Column;
import org.orrery.sql.bind.analysis.Namespace.Item;
import org.orrery.sql.bind.analysis.Namespace.Source;
import org.orrery.sql.bind.analysis.Relations;
import org.orrery.sql.bind.analysis.RowLocking;
import org.orrery.sql.bind.analysis.Scope;
import org.orrery.sql.bind.analysis.Target;
import org.orrery.sql.catalog.ChunkRelation;
import org.orrery.sql.catalog.ClusterNames;
import org.orrery.sql.catalog.ColumnEntry;
import org.orrery.sql.catalog.ForeignTableEntry;
import org.orrery.sql.catalog.Relation;
import org.orrery.sql.catalog.RowSecurityEntry.Command;
import org.orrery.sql.catalog.SchemaEntry;
import org.orrery.sql.catalog.StoredRelation;
import org.orrery.sql.catalog.SystemRelation;
import org.orrery.sql.catalog.TableEntry;
import org.orrery.sql.catalog.TemporaryObjects;
import org.orrery.sql.catalog.ViewEntry;
import org.orrery.sql.exec.plan.KeptExpression;
import org.orrery.sql.exec.plan.Modify;
import org.orrery.sql.inheritance.TableTree;
import org.orrery.sql.parser.ast.QualifiedName;
import org.orrery.sql.parser.ast.SelectStatement;
import org.orrery.sql.parser.ast.TableRef;
import org.orrery.sql.pgcatalog.text.ViewText;
import org.orrery.sql.privilege.Privilege;
import org.orrery.sql.privilege.RowReader;
import org.orrery.sql.session.NamedRelation;
import org.orrery.sql.session.Variables;
import org.orrery.storage.api.lock.LockMode;

/** Binds tables, views, built-in relations and common table expressions by name. */
public final class RelationBinder {

  private final Analysis analysis;

  public RelationBinder(Analysis analysis) {
    this.analysis = analysis;
  }

  /** Binds a name in the FROM clause of a scope. */
  Source bind(TableRef.Relation reference, Scope scope) {
    TableRef.Alias alias = reference.alias();
    QualifiedName name = reference.name();
    String itemName = alias == null ? name.name() : alias.name();
    if (name.parts().size() == 1) {
      CommonTable table = scope.commonTable(name.name(), reference.position());
      if (table != null) {
        SampleBinder.refuse(reference);
        RowLocking locking = scope.locking();
        if (locking != null) {
          locking.refuseNamed(itemName, "a WITH query");
        }
        return commonTable(table, itemName, alias, reference);
      }
    }
    Variables variables = analysis.variables();
    Relation rows =
        variables == null || name.parts().size() > 1 ? null : variables.rows(name.name());
    Relation relation = rows == null ? find(name, scope) : rows;
    if (analysis.storedNames != null) {
      analysis.storedNames.note(reference, relation);
    }
    StoredRelation stored = StoredRelation.of(name);
    if (stored != null && alias != null) {
      Source source = bind(relation, scope, itemName, stored.schema(), null, reference);
      var items = new ArrayList<>(source.items());
      items.set(0, asStored(items.getFirst(), stored, alias));
      return own(reference, relation, new Source(source.rel(), items));
    }
    String schema = alias == null ? schemaName(relation) : null;
    Source source = bind(relation, scope, itemName, schema, alias, reference);
    return own(reference, relation, source);
  }

  private Source own(TableRef.Relation reference, Relation relation, Source source) {
    return reference.only() ? new Source(ownRows(relation, source.rel()), source.items()) : source;
  }

  /** The names that a stored query has for a relation that it reads. */
  public Item named(
      TableRef.Relation reference, Relation relation, Function<String, Item> binding) {
    TableRef.Alias alias = reference.alias();
    Item item = binding.apply(alias == null ? relation.name() : alias.name());
    StoredRelation stored = StoredRelation.of(reference.name());
    return stored == null || alias == null ? item : asStored(item, stored, alias);
  }

  /** The columns that a relation had when the query was stored, under the names they had. */
  private static Item asStored(Item item, StoredRelation names, TableRef.Alias alias) {
    var columns = new ArrayList<Column>();
    var later = new ArrayList<Column>();
    for (Column column : item.columns()) {
      int index = names.columns().indexOf(column.number());
      if (index >= 0) {
        columns.add(column.withName(alias.columns().get(index)));
      } else {
        later.add(column);
      }
    }
    return new Item(item.name(), item.schema(), item.relation(), columns, true, true)
        .withNames(item.chunk(), item.rowName())
        .withWriter(item.writer())
        .withLater(later)
        .withDropped(names.dropped(item.columns().stream().map(Column::number).toList()));
  }

  private Source bind(
      Relation relation,
      Scope scope,
      String itemName,
      @Nullable String schema,
      TableRef.@Nullable Alias alias,
      TableRef.Relation reference) {
    TableRef.TableSample sample = reference.sample();
    analysis.accesses.needs(relation, Privilege.SELECT);
    boolean isCatalog = relation instanceof SystemRelation system && system.isCatalog();
    if (relation instanceof TableEntry
        ? ForeignTableEntry.isOne(analysis.catalog, relation)
        : !(relation instanceof ChunkRelation || isCatalog)) {
      SampleBinder.refuse(reference);
    }
    if (relation instanceof ViewEntry view) {
      return view(view, scope.locking(), itemName, schema, alias);
    }
    RowLocking locking = scope.locking();
    TableEntry table =
        switch (relation) {
          case TableEntry self -> self;
          case ChunkRelation chunk -> chunk.table();
          default -> null;
        };
    if (relation instanceof TableEntry parent
        && !reference.only()
        && TableTree.isRoot(analysis.catalog, parent)) {
      return tree(parent, scope, itemName, schema, alias, reference);
    }
    if (locking != null && table != null && locking.covers(itemName, table)) {
      RelNode scan =
          RowSecurity.filtered(
              analysis,
              relation,
              sampled(read(relation, true), relation, sample, scope),
              Command.SELECT,
              Command.UPDATE);
      return new Source(
          scan,
          List.of(
              item(relation, scan, itemName, schema, alias),
              RowLocking.rowIds(analysis, table, scan)));
    }
    if (relation instanceof SystemRelation system && !system.unlisted().isEmpty()) {
      return withUnlisted(system, itemName, schema, alias);
    }
    RelNode scan = sampled(read(relation, table != null || isCatalog), relation, sample, scope);
    return new Source(
        RowSecurity.filtered(analysis, relation, scan, Command.SELECT),
        List.of(item(relation, scan, itemName, schema, alias)));
  }

  private Source withUnlisted(
      SystemRelation relation,
      String name,
      @Nullable String schema,
      TableRef.@Nullable Alias alias) {
    SystemRelation widened = relation.widened();
    RelNode scan = scan(widened, false);
    List<Column> all = item(widened, scan, name, schema, null).columns();
    List<Column> unlisted = all.subList(relation.columns().size(), all.size());
    return new Source(
        scan, List.of(item(relation, scan, name, schema, alias).withUnlisted(unlisted)));
  }

  private Source tree(
      TableEntry root,
      Scope scope,
      String itemName,
      @Nullable String schema,
      TableRef.@Nullable Alias alias,
      TableRef.Relation reference) {
    RowLocking locking = scope.locking();
    TableRef.TableSample sample = reference.sample();

    var tree = new TreeBinder(analysis, root);
    List<TableEntry> tables =
        analysis.isRun() ? TableTree.withRows(analysis.catalog, root) : List.of();
    boolean isLocked = locking != null && locking.covers(itemName, root, tables);
    RelNode all = sampled(tree.read(), root, sample, scope);
    RelNode rows =
        isLocked
            ? RowSecurity.filtered(analysis, root, all, Command.SELECT, Command.UPDATE)
            : RowSecurity.filtered(analysis, root, all, Command.SELECT);
    var items = new ArrayList<Item>();
    items.add(item(root, rows, itemName, schema, alias));
    if (isLocked) {
      items.addAll(tree.rowIds(rows, tables));
    }
    return new Source(rows, items);
  }

  private RelNode sampled(
      RelNode rows, Relation relation, TableRef.@Nullable TableSample sample, Scope scope) {
    return sample == null
        ? rows
        : new SampleBinder(analysis, scope).of(rows, relation.columns().size(), sample);
  }

  private Relation find(QualifiedName name, Scope scope) {
    try {
      return find(name);
    } catch (OrreryException e) {
      if (e.state() == SqlState.UNDEFINED_TABLE
          && name.parts().size() == 1
          && scope.isAnnounced(name.name())) {
        throw e.withDetail(
                "There is a WITH item named \"%s\", but it cannot be referenced from this part of the query."
                    .formatted(name.name()))
            .withHint(
                "Use WITH RECURSIVE, or re-order the WITH items to remove forward references.");
      }
      throw e;
    }
  }

  /** The relation of a name. */
  public Relation find(QualifiedName name) {
    Relation relation = lookUp(name);
    if (relation == null) {
      NamedRelation other =
          NamedRelation.withoutRows(analysis.catalog, analysis.searchPath(), name);
      if (other != null) {
        String kind = other.index() == null ? "a composite type" : "an index";
        throw OrreryException.of(SqlState.WRONG_OBJECT_TYPE, "\"%s\" is %s", name.name(), kind)
            .at(name.position());
      }
      throw OrreryException.of(
              SqlState.UNDEFINED_TABLE, "relation \"%s\" does not exist", name.display())
          .at(name.position());
    }
    analysis.depend(relation, LockMode.ACCESS_SHARE);
    return relation;
  }

  private @Nullable Relation lookUp(QualifiedName name) {
    StoredRelation stored = StoredRelation.of(name);
    if (stored != null) {
      return analysis.catalog.relation(stored.oid());
    }
    String schemaName = name.schema();
    if (name.parts().size() > 2
        && !name.parts().get(name.parts().size() - 3).equals(analysis.catalog.database().name())) {
      throw OrreryException.notSupported(
              "cross-database references are not implemented: \"%s\"", name.display())
          .at(name.position());
    }
    if (schemaName == null) {
      return analysis.searchPath().relation(analysis.catalog, name.name());
    }
    Relation ofCluster = ClusterNames.relation(analysis.catalog, schemaName, name.name());
    if (ofCluster != null) {
      return ofCluster;
    }
    SchemaEntry schema = analysis.searchPath().schema(analysis.catalog, schemaName);
    if (schema == null) {
      return null;
    }
    analysis.accesses.names(schema.oid(), name.position());
    Relation relation = analysis.catalog.relation(schema.oid(), name.name());
    if (relation != null
        && TemporaryObjects.isTemporary(schema)
        && !schema.equals(analysis.searchPath().schema(analysis.catalog, TemporaryObjects.ALIAS))) {
      throw OrreryException.notSupported("cannot access temporary tables of other sessions");
    }
    return relation;
  }

  private @Nullable String schemaName(Relation relation) {
    SchemaEntry schema = analysis.catalog.schema(relation.schemaOid());
    return schema == null ? null : schema.name();
  }

  /** A scan whose rows may be looked up by expressions that storage keeps. */
  public RelNode read(Relation relation, boolean withRowIds) {
    return relation instanceof TableEntry table
        ? scan(
            table,
            withRowIds,
            TableExpressionBinder.kept(analysis, table),
            TableExpressionBinder.partitionKeys(analysis, table))
        : scan(relation, withRowIds);
  }

  /** A scan of all columns of a table or built-in relation. */
  public RelNode scan(Relation relation, boolean withRowIds) {
    return scan(relation, withRowIds, List.of(), List.of());
  }

  private RelNode scan(
      Relation relation,
      boolean withRowIds,
      List<KeptExpression> kept,
      List<KeptExpression> partitionKeys) {
    analysis.checkCancelled(relation.columns().size());
    var names = new ArrayList<String>();
    var types = new ArrayList<RelDataType>();
    for (ColumnEntry column : relation.columns()) {
      names.add(column.name());
      types.add(analysis.relType(column.type()));
    }
    if (withRowIds) {
      names.add(Rels.CHUNK_COLUMN);
      names.add(Rels.ROW_COLUMN);
      types.add(analysis.relType(BuiltinTypes.INT8));
      types.add(analysis.relType(BuiltinTypes.INT8));
    }
    return new ScanRel(
        analysis.cluster,
        relation,
        withRowIds,
        kept,
        analysis.context.reader().equals(RowReader.SERVER),
        partitionKeys,
        Rels.rowType(analysis.types, names, types));
  }

  /** What ONLY leaves of a scan: a hypertable has no rows that are not its chunks'. */
  public RelNode ownRows(Relation relation, RelNode scan) {
    return relation instanceof TableEntry table && table.hypertable() != null
        ? Relations.filter(scan, analysis.bool(false), Set.of())
        : scan;
  }

  /** The names of a scanned relation. */
  public Item item(
      Relation relation,
      RelNode scan,
      String name,
      @Nullable String schema,
      TableRef.@Nullable Alias alias) {
    var columns = new ArrayList<Column>();
    for (int i = 0; i < relation.columns().size(); i++) {
      ColumnEntry column = relation.columns().get(i);
      columns.add(
          new Column(
                  column.name(),
                  analysis.rex.makeInputRef(scan, i),
                  column.type(),
                  column.typmod(),
                  relation.oid(),
                  column.number())
              .withDomain(
                  column.domainOid() == 0 ? null : analysis.catalog.type(column.domainOid()))
              .withCollation(analysis.collations.declared(column.collationOid())));
    }
    var item =
        new Item(name, schema, relation, FromBinder.renamed(name, columns, alias), true, true);
    int width = columns.size();
    boolean hasRowIds = scan.getRowType().getFieldCount() > width + Modify.ROW_AT;
    if (relation instanceof SystemRelation system) {
      RexNode row =
          hasRowIds && system.isCatalog() ? analysis.rex.makeInputRef(scan, width + 1) : null;
      // Nobody knows when its rows have changed.
      return item.withNames(null, row).withWriter(XminColumn.current(analysis));
    }
    if (relation instanceof ViewEntry || !hasRowIds) {
      return item;
    }
    boolean isInChunks = relation instanceof TableEntry table && table.hypertable() != null;
    boolean isOfTree = TreeBinder.isTree(scan, width);
    RexNode chunk = analysis.rex.makeInputRef(scan, width);
    RexNode row = analysis.rex.makeInputRef(scan, width + 1);
    RexNode place = isOfTree ? analysis.rex.makeInputRef(scan, width + 2) : chunk;
    return item.withNames(isInChunks || isOfTree ? place : null, row)
        .withWriter(hasWriters(relation, isOfTree) ? XminColumn.of(analysis, chunk, row) : null);
  }

  /** Whether the rows of a table, and of the tables that it stands for, keep their {@code xmin}. */
  private boolean hasWriters(Relation relation, boolean isOfTree) {
    return relation instanceof TableEntry table
        && Each.all(
            (isOfTree ? TableTree.withRows(analysis.catalog, table) : List.of(table)),
            TableEntry::hasWriters);
  }

  private Source commonTable(
      CommonTable table, String name, TableRef.@Nullable Alias alias, TableRef.Relation at) {
    RelNode rel = table.rel(at.position());
    if (table.spool() >= 0) {
      analysis.spoolReferences.merge(table.spool(), 1, Integer::sum);
      rel = new SharedResult(rel, table.spool());
    }
    List<Target> columns = Relations.references(analysis, rel, table.columns());
    return new Source(rel, List.of(FromBinder.item(name, columns, alias)));
  }

  /**
   * A view's query in place of the view; it was checked when the view was made.
   *
   * @param locking of the FROM that the view is in; null when no rows are locked
   */
  public Source view(
      ViewEntry view,
      @Nullable RowLocking locking,
      String name,
      @Nullable String schema,
      TableRef.@Nullable Alias alias) {
    if (locking != null && locking.of(name) != null) {
      analysis.accesses.needs(view, Privilege.UPDATE);
    }
    Source source =
        locking == null || (!locking.hasClauses() && ViewText.parse(view.sql()).locking().isEmpty())
            ? unlocked(view, name, schema, alias)
            : ofCatalog(
                view,
                query ->
                    FromBinder.query(
                        analysis,
                        query,
                        null,
                        locking,
                        name,
                        bound -> item(view, bound, name, schema, alias)));
    return view.isBarrier() ? new Source(new BarrierRel(source.rel()), source.items()) : source;
  }

  private Source unlocked(
      ViewEntry view, String name, @Nullable String schema, TableRef.@Nullable Alias alias) {
    BoundQuery bound =
        analysis.sharedViews.read(
            view,
            () -> ofCatalog(view, query -> new QueryBinder(analysis).bind(query, null).finish()));
    return new Source(bound.rel(), List.of(item(view, bound, name, schema, alias)));
  }

  private <T> T ofCatalog(ViewEntry view, Function<SelectStatement, T> binding) {
    SelectStatement query = ViewText.parse(view.sql());
    return analysis.sharedViews.inside(
        view,
        () ->
            analysis.accesses.inside(
                view, () -> CatalogExpressions.ofCatalog(analysis, () -> binding.apply(query))));
  }

  private static Item item(
      ViewEntry view,
      BoundQuery query,
      String name,
      @Nullable String schema,
      TableRef.@Nullable Alias alias) {
    var columns = new ArrayList<Target>();
    for (int i = 0; i < view.columns().size(); i++) {
      ColumnEntry column = view.columns().get(i);
      Bound value = query.columns().get(i).value();
      columns.add(
          new Target(column.name(), value, view.oid(), column.number())
              .withCollation(query.columns().get(i).collation()));
    }
    return new Item(
        name, schema, view, FromBinder.item(name, columns, alias).columns(), true, true);
  }

  /** A scope over the columns of a relation. */
  public static Scope scopeOf(Analysis analysis, Relation relation) {
    var relations = new RelationBinder(analysis);
    RelNode scan = relations.scan(relation, false);
    RelDataType rowType = scan.getRowType();
    Scope scope = Scope.inside(analysis, null);
    var items = new ArrayList<Namespace.Item>();
    Namespace.Item item = relations.item(relation, scan, relation.name(), null, null);
    SchemaEntry schema = analysis.catalog.schema(relation.schemaOid());
    items.add(
        new Namespace.Item(
            item.name(),
            schema == null ? null : schema.name(),
            relation,
            Each.mapped(item.columns(), Namespace.Column::withoutOrigin),
            true,
            true));
    scope.setItems(List.copyOf(items), rowType);
    return scope;
  }
}
