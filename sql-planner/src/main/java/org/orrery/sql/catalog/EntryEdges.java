package org.orrery.sql.catalog;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.orrery.data.system.AclItem;
import org.orrery.data.type.Oids;
import org.orrery.data.type.SqlType;
import org.orrery.sql.catalog.Dependency.Kind;
import org.orrery.sql.function.FunctionDef;
import org.orrery.sql.function.OperatorDef;
import org.orrery.sql.parser.PgParser;
import org.orrery.sql.privilege.Acl;

/** The edges that follow from each sort of entry, as PostgreSQL records them. */
final class EntryEdges {

  private final Catalog catalog;
  private final Edges edges;

  /** Defaults and checks whose edges are not asked for. */
  private final Set<String> leftOut;

  private EntryEdges(Catalog catalog, Set<String> leftOut) {
    this.catalog = catalog;
    this.leftOut = leftOut;
    this.edges = new Edges(catalog);
  }

  /** The objects and edges of an entry of a catalog. */
  static Edges of(Catalog catalog, CatalogEntry entry) {
    return of(catalog, entry, Set.of());
  }

  /** The same without what some texts of a table's defaults and checks name. */
  static Edges of(Catalog catalog, CatalogEntry entry, Set<String> leftOut) {
    var derived = new EntryEdges(catalog, leftOut);
    ObjectAddress address = ObjectAddress.ofEntry(entry);
    if (address != null) {
      derived.edges.object(address);
    }
    derived.add(entry);
    return derived.edges;
  }

  private void add(CatalogEntry entry) {
    switch (entry) {
      case SchemaEntry schema -> edges.ownedBy(schema.ownerOid());
      case DatabaseEntry database -> edges.ownedBy(database.ownerOid());
      case TableEntry table -> table(table);
      case ViewEntry view -> {
        relation(view, view.ownerOid());
        edges.object(ObjectAddress.of(SystemClasses.PG_REWRITE, view.oid()));
        query(view.oid(), view.sql());
      }
      case MaterializedViewEntry view -> query(view.oid(), view.sql());
      case SequenceEntry sequence ->
          edges
              .inSchema(sequence.schemaOid())
              .ownedBy(sequence.ownerOid())
              .on(
                  ObjectAddress.column(sequence.tableOid(), sequence.column()),
                  sequence.isIdentity() ? Kind.INTERNAL : Kind.AUTOMATIC);
      case IndexEntry index -> index(index);
      case ForeignKeyEntry key ->
          edges
              .onColumns(key.tableOid(), key.columns(), Kind.AUTOMATIC)
              .onColumns(key.referencedOid(), key.referencedColumns(), Kind.NORMAL)
              .on(ObjectAddress.relation(key.indexOid()), Kind.NORMAL);
      case InheritanceEntry inheritance -> inheritance(inheritance);
      case TriggerEntry trigger -> trigger(trigger);
      case RowSecurityEntry security -> policies(security);
      case StorageSettingsEntry settings -> statistics(settings);
      case RoutineEntry routine -> routine(routine);
      case TypeEntry type -> type(type);
      case ObjectEntry facts when facts.classOid() == 0 -> facts.declare(edges);
      case ObjectEntry object -> {
        edges.ownedBy(object.ownerOid());
        if (catalog.schema(object.namespace()) != null) {
          edges.inSchema(object.namespace());
        } else if (catalog.relation(object.namespace()) != null) {
          edges.on(ObjectAddress.relation(object.namespace()), Kind.AUTOMATIC);
        }
        object.declare(edges);
      }
      case ExtensionEntry extension -> extension(extension);
      case ContinuousAggregateEntry aggregate -> aggregate(aggregate);
      case AclEntry lists -> privileges(lists);
      case DefaultAclEntry defaults -> {
        edges
            .ownedBy(defaults.roleOid())
            .on(ObjectAddress.of(SystemClasses.PG_NAMESPACE, defaults.schemaOid()), Kind.AUTOMATIC);
        roles(defaults.list(), defaults.roleOid());
      }
      default -> {
        // Comments, memberships and settings go with what they are about.
      }
    }
  }

  private void relation(Relation relation, int ownerOid) {
    edges.inSchema(relation.schemaOid()).ownedBy(ownerOid);
    for (ColumnEntry column : relation.columns()) {
      edges
          .from(ObjectAddress.column(relation.oid(), column.number()))
          .onType(column.declaredOid())
          .on(TextObjects.COLLATIONS.address(column.collationOid()), Kind.NORMAL);
    }
    int rowType = RowTypes.oid(relation);
    if (rowType != 0) {
      edges
          .object(ObjectAddress.type(rowType))
          .on(ObjectAddress.relation(relation.oid()), Kind.INTERNAL);
      array(RowTypes.arrayOid(rowType), rowType);
    }
    for (ColumnEntry column : relation.columns()) {
      if (column.defaultSql() != null && !leftOut.contains(column.defaultSql())) {
        edges
            .object(ObjectAddress.columnDefault(relation.oid(), column.number()))
            .on(
                ObjectAddress.column(relation.oid(), column.number()),
                column.isGenerated() ? Kind.INTERNAL : Kind.AUTOMATIC)
            .onExpression(column.defaultSql(), column.isGenerated() ? relation : null);
      }
    }
  }

  private void array(int arrayOid, int elementOid) {
    edges.object(ObjectAddress.type(arrayOid)).on(ObjectAddress.type(elementOid), Kind.INTERNAL);
  }

  private void table(TableEntry table) {
    relation(table, table.ownerOid());
    ObjectAddress whole = ObjectAddress.relation(table.oid());
    for (TableEntry.CheckEntry check : table.checks()) {
      if (leftOut.contains(check.conditionSql())) {
        continue;
      }
      Set<ObjectAddress> named = edges.references(table).expression(check.conditionSql()).found();
      List<ObjectAddress> own = columnsOf(whole, named);
      edges
          .object(ObjectAddress.constraint(check.oid()))
          .on(own.isEmpty() ? List.of(whole) : own, Kind.AUTOMATIC)
          .on(named, Kind.NORMAL);
    }
    for (StoredKey key : StoredKey.ofDimensions(table)) {
      edges
          .object(ObjectAddress.of(SystemClasses.PG_PARTITIONED_TABLE, table.oid()))
          .on(whole, Kind.AUTOMATIC)
          .onExpression(key.sql(), null);
    }
  }

  private static List<ObjectAddress> columnsOf(ObjectAddress relation, Set<ObjectAddress> named) {
    return named.stream().filter(each -> each.isColumn() && each.oid() == relation.oid()).toList();
  }

  /** Expressions of an index or of statistics, which go silently with the table's columns. */
  private void expressions(int tableOid, List<@Nullable String> texts) {
    TextReferences references = edges.references(catalog.relation(tableOid));
    texts.forEach(references::expression);
    for (ObjectAddress each : references.found()) {
      edges.on(each, each.isColumn() && each.oid() == tableOid ? Kind.AUTOMATIC : Kind.NORMAL);
    }
  }

  /** The rule that has the query of a view. It has the view's OID. */
  private void query(int viewOid, String sql) {
    edges.on(ObjectAddress.relation(viewOid), Kind.INTERNAL).onStatements(List.of(sql));
  }

  private void index(IndexEntry index) {
    var texts = new ArrayList<@Nullable String>();
    index.keys().forEach(key -> texts.add(key.expressionSql()));
    texts.add(index.predicateSql());
    expressions(index.tableOid(), texts);
    for (IndexEntry.Key key : index.keys()) {
      operatorClass(index, key);
      List<String> collation = key.collationName();
      edges.on(
          TextObjects.COLLATIONS.address(collation == null ? 0 : StoredFunction.oid(collation)),
          Kind.NORMAL);
    }
    if (index.constraintOid() != 0) {
      ObjectAddress constraint = ObjectAddress.constraint(index.constraintOid());
      edges.on(constraint, Kind.INTERNAL).object(constraint);
    }
    var columns = new ArrayList<>(index.columns());
    columns.addAll(index.included());
    edges.onColumns(index.tableOid(), columns, Kind.AUTOMATIC);
    if (columns.stream().allMatch(number -> number == 0)) {
      edges.on(ObjectAddress.relation(index.tableOid()), Kind.AUTOMATIC);
    }
  }

  /** A key keeps no OID of a default class, which changes with the key's type. */
  private void operatorClass(IndexEntry index, IndexEntry.Key key) {
    int oid = key.classOid();
    SqlType type =
        catalog.relation(index.tableOid()) instanceof TableEntry table
            ? IndexLookups.typeOf(table, key)
            : null;
    if (oid == 0 && type != null) {
      oid = OperatorClasses.BUILT_IN.find(index.method(), key.operatorClass(), type);
      AvailableExtension needed =
          oid == 0 ? OperatorClasses.BUILT_IN.extending(index.method(), type) : null;
      ExtensionEntry extension = needed == null ? null : catalog.extension(needed.sqlName());
      if (extension != null) {
        edges.on(ObjectAddress.of(extension), Kind.NORMAL);
      }
    }
    edges.on(ObjectAddress.of(SystemClasses.PG_OPCLASS, oid), Kind.NORMAL);
  }

  private void inheritance(InheritanceEntry entry) {
    IndexEntry index = catalog.index(entry.oid());
    ForeignKeyEntry key = catalog.foreignKey(entry.oid());
    ObjectAddress self = ObjectAddress.relation(entry.oid());
    for (int parent : entry.parents()) {
      if (index != null) {
        part(self, ObjectAddress.relation(parent), index.tableOid());
        IndexEntry whole = catalog.index(parent);
        if (whole != null && whole.constraintOid() != 0) {
          part(
              ObjectAddress.constraint(index.constraintOid()),
              ObjectAddress.constraint(whole.constraintOid()),
              index.tableOid());
        }
      } else if (key == null) {
        Kind kind = entry.bound() == null ? Kind.NORMAL : Kind.AUTOMATIC;
        edges.from(self).on(ObjectAddress.relation(parent), kind);
      } else if (catalog.foreignKeys(key.tableOid()).stream()
          .anyMatch(each -> each.oid() == parent)) {
        edges.from(ObjectAddress.of(key)).on(ObjectAddress.constraint(parent), Kind.INTERNAL);
      } else {
        part(ObjectAddress.of(key), ObjectAddress.constraint(parent), key.tableOid());
      }
    }
    if (entry.key() != null && catalog.relation(entry.oid()) instanceof TableEntry table) {
      TextReferences references = edges.references(table);
      for (PartitionKey.Part part : entry.key().parts(table)) {
        references.expression(part.sql());
        edges
            .from(self)
            .on(
                ObjectAddress.of(SystemClasses.PG_OPCLASS, part.comparing().classOid()),
                Kind.NORMAL)
            .on(TextObjects.COLLATIONS.address(part.comparing().collationOid()), Kind.NORMAL);
      }
      for (ObjectAddress each : references.found()) {
        if (each.whole().equals(self)) {
          edges.from(each).on(self, Kind.INTERNAL);
        } else if (!each.equals(ObjectAddress.type(RowTypes.oid(table)))) {
          edges.from(self).on(each, Kind.NORMAL);
        }
      }
    }
  }

  private void part(ObjectAddress part, ObjectAddress whole, int partitionOid) {
    edges
        .from(part)
        .on(whole, Kind.PARTITION_PRIMARY)
        .on(ObjectAddress.relation(partitionOid), Kind.PARTITION_SECONDARY);
  }

  private void trigger(TriggerEntry trigger) {
    int other = trigger.constraint() == null ? 0 : trigger.constraint().referencedOid();
    edges
        .onFunction(trigger.functionOid())
        .on(ObjectAddress.relation(trigger.tableOid()), Kind.AUTOMATIC)
        .on(ObjectAddress.relation(other), Kind.AUTOMATIC)
        .onColumns(trigger.tableOid(), trigger.columns(), Kind.NORMAL)
        .onExpression(trigger.whenSql(), catalog.relation(trigger.tableOid()));

    if (trigger.parentOid() != 0) {
      part(
          ObjectAddress.of(trigger),
          ObjectAddress.of(SystemClasses.PG_TRIGGER, trigger.parentOid()),
          trigger.tableOid());
    }
    if (trigger.constraint() != null) {
      edges
          .object(ObjectAddress.constraint(trigger.oid()))
          .on(ObjectAddress.of(trigger), Kind.INTERNAL);
    }
  }

  private void policies(RowSecurityEntry security) {
    for (RowSecurityEntry.Policy policy : security.policies()) {
      edges
          .object(ObjectAddress.of(SystemClasses.PG_POLICY, policy.oid()))
          .on(ObjectAddress.relation(security.oid()), Kind.AUTOMATIC)
          .onStatements(policy.queries());
      policy.roles().forEach(role -> edges.on(ObjectAddress.role(role), Kind.POLICY));
    }
  }

  private void statistics(StorageSettingsEntry settings) {
    for (ExtendedStatistics each : settings.statistics()) {
      edges
          .object(ObjectAddress.of(SystemClasses.PG_STATISTIC_EXT, each.oid()))
          .inSchema(each.schemaOid(catalog, settings.oid()))
          .ownedBy(each.ownerOid())
          .onColumns(settings.oid(), each.columns(), Kind.AUTOMATIC);
      if (each.columns().isEmpty()) {
        edges.on(ObjectAddress.relation(settings.oid()), Kind.AUTOMATIC);
      }
      expressions(settings.oid(), new ArrayList<>(each.expressions()));
    }
  }

  private void routine(RoutineEntry routine) {
    edges.inSchema(routine.schemaOid()).ownedBy(routine.ownerOid());
    if (routine.language().equals(RoutineEntry.PLPGSQL)) {
      int language =
          routine.languageOid() == 0 ? LanguageEntry.PLPGSQL.oid() : routine.languageOid();
      edges.on(ObjectAddress.of(SystemClasses.PG_LANGUAGE, language), Kind.NORMAL);
    }
    if (routine.isRangeConstructor()) {
      edges.on(ObjectAddress.type(routine.returnType().oid()), Kind.INTERNAL);
    }
    routine.types().forEach(type -> edges.onType(type.oid()));
    routine.parameters().forEach(each -> edges.onExpression(each.defaultSql(), null));
    String body = routine.body(edges.catalog());
    if (body != null) {
      edges.on(
          edges.references(null).body(routine, PgParser.routineBody(body)).found(), Kind.NORMAL);
    }
    AggregateParts parts = routine.aggregate();
    if (parts != null) {
      parts.functions().forEach(edges::onFunction);
      edges
          .onType(parts.moving() == null ? 0 : parts.moving().stateTypeOid())
          .on(ObjectAddress.of(SystemClasses.PG_OPERATOR, parts.sortOperatorOid()), Kind.NORMAL);
    }
  }

  private void type(TypeEntry type) {
    ObjectAddress self = ObjectAddress.type(type.oid());
    edges.inSchema(type.schemaOid()).ownedBy(type.ownerOid());
    if (type.definition() instanceof TypeEntry.Composite composite) {
      edges.object(ObjectAddress.relation(composite.relationOid())).on(self, Kind.INTERNAL);
      for (TypeEntry.Field field : composite.fields()) {
        edges
            .from(ObjectAddress.column(composite.relationOid(), field.number()))
            .onType(field.typeOid())
            .on(TextObjects.COLLATIONS.address(field.collationOid()), Kind.NORMAL);
      }
    } else if (type.definition() instanceof TypeEntry.Multirange(int range)) {
      edges.on(ObjectAddress.type(range), Kind.INTERNAL);
    } else {
      type.parts().forEach(edges::onType);
    }
    if (type.definition() instanceof TypeEntry.Range range) {
      edges
          .onFunction(range.differenceOid())
          .on(ObjectAddress.of(SystemClasses.PG_OPCLASS, range.operatorClassOid()), Kind.NORMAL)
          .on(TextObjects.COLLATIONS.address(range.collationOid()), Kind.NORMAL);
    }
    if (type.definition() instanceof TypeEntry.Base base) {
      edges.onFunction(base.inputOid()).onFunction(base.outputOid());
      edges.onFunction(base.receiveOid()).onFunction(base.sendOid());
    }
    if (type.definition() instanceof TypeEntry.Domain domain) {
      edges
          .onExpression(domain.defaultSql(), null)
          .on(TextObjects.COLLATIONS.address(domain.collationOid()), Kind.NORMAL);
      for (TableEntry.CheckEntry check : domain.checks()) {
        edges
            .object(ObjectAddress.constraint(check.oid()))
            .on(self, Kind.AUTOMATIC)
            .on(
                edges
                    .references(null)
                    .ofValue(catalog.type(domain.overOid()))
                    .expression(check.conditionSql())
                    .found(),
                Kind.NORMAL);
      }
    }
    array(type.arrayOid(), type.oid());
  }

  private void extension(ExtensionEntry extension) {
    edges.ownedBy(extension.ownerOid());
    AvailableExtension available = AvailableExtension.find(extension.name());
    var members = new ArrayList<ObjectAddress>();
    if (available == AvailableExtension.PLPGSQL) {
      members.add(ObjectAddress.of(LanguageEntry.PLPGSQL));
    }
    if (available == AvailableExtension.UNACCENT) {
      members.add(TextObjects.TEMPLATES.address(SearchDictionaryEntry.Template.UNACCENT.oid()));
      members.add(TextObjects.DICTIONARIES.address(SearchDictionaryEntry.UNACCENT_OID));
    }
    if (available == AvailableExtension.TIMESCALEDB_TOOLKIT
        && catalog.schema(SystemSchemas.TOOLKIT.oid()) != null) {
      members.add(ObjectAddress.of(SystemSchemas.TOOLKIT));
    }
    if (available == AvailableExtension.TIMESCALEDB) {
      catalog.schemas().stream()
          .filter(schema -> SystemSchemas.isTimescaledb(schema.oid()))
          .forEach(schema -> members.add(ObjectAddress.of(schema)));
    } else {
      // Hypertables in other schemas still need timescaledb when its schema goes.
      edges.inSchema(extension.schemaOid());
    }
    AvailableExtension required = available == null ? null : available.required();
    ExtensionEntry other = required == null ? null : catalog.extension(required.sqlName());
    if (other != null) {
      edges.from(ObjectAddress.of(extension)).on(ObjectAddress.of(other), Kind.NORMAL);
    }
    for (FunctionDef function : catalog.functions().allFunctions()) {
      if (available != null && AvailableExtension.of(function) == available) {
        members.add(ObjectAddress.function(function.oid()));
      }
    }
    if (available != null) {
      available.typeOids().forEach(oid -> members.add(ObjectAddress.type(oid)));
      members.addAll(OperatorClasses.BUILT_IN.membersOf(available));
      for (OperatorDef operator : catalog.functions().allOperators()) {
        if (AvailableExtension.ofBuiltIn(operator.oid()) == available) {
          members.add(ObjectAddress.of(SystemClasses.PG_OPERATOR, operator.oid()));
        }
      }
    }
    for (Relation relation : catalog.relations()) {
      boolean isMember =
          SystemSchemas.isTimescaledb(relation.schemaOid())
              ? available == AvailableExtension.TIMESCALEDB && Oids.isBuiltIn(relation.oid())
              : available != null && AvailableExtension.ofBuiltIn(relation.oid()) == available;
      if (isMember) {
        members.add(ObjectAddress.relation(relation.oid()));
      }
    }
    members.forEach(each -> edges.from(each).on(ObjectAddress.of(extension), Kind.EXTENSION));
    extension.givenMembers().forEach(each -> edges.from(each.member()).ownedBy(each.ownerOid()));
  }

  private void aggregate(ContinuousAggregateEntry aggregate) {
    ObjectAddress view = ObjectAddress.relation(aggregate.oid());
    for (int oid :
        List.of(aggregate.tableOid(), aggregate.partialViewOid(), aggregate.directViewOid())) {
      ObjectAddress part = ObjectAddress.relation(oid);
      edges.from(part).on(view, Kind.COMPANION).from(view).on(part, Kind.COMPANION);
    }
  }

  private void privileges(AclEntry entry) {
    int owner = entry.ownerOid(catalog);
    entry
        .lists()
        .forEach(
            (part, list) -> {
              edges.from(new ObjectAddress(entry.classOid(), entry.oid(), part));
              roles(list, owner);
            });
  }

  private void roles(Acl list, int owner) {
    for (AclItem item : list.items()) {
      for (int role : List.of(item.grantee(), item.grantor())) {
        if (role != owner) {
          edges.on(ObjectAddress.role(role), Kind.PRIVILEGE);
        }
      }
    }
  }
}
