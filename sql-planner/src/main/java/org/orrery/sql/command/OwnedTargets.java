package org.orrery.sql.command;

import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.Notice;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.data.type.Oids;
import org.orrery.data.type.SqlType;
import org.orrery.data.type.TypeNames;
import org.orrery.sql.catalog.AvailableExtension;
import org.orrery.sql.catalog.CastEntry;
import org.orrery.sql.catalog.CatalogEntry;
import org.orrery.sql.catalog.CatalogValue;
import org.orrery.sql.catalog.ChunkRelation;
import org.orrery.sql.catalog.ColumnEntry;
import org.orrery.sql.catalog.ColumnErrors;
import org.orrery.sql.catalog.DatabaseEntry;
import org.orrery.sql.catalog.ExtensionEntry;
import org.orrery.sql.catalog.IndexEntry;
import org.orrery.sql.catalog.ObjectAddress;
import org.orrery.sql.catalog.OperatorEntry;
import org.orrery.sql.catalog.Relation;
import org.orrery.sql.catalog.RelationKind;
import org.orrery.sql.catalog.RoleEntry;
import org.orrery.sql.catalog.RoutineEntry;
import org.orrery.sql.catalog.RowTypes;
import org.orrery.sql.catalog.SchemaEntry;
import org.orrery.sql.catalog.SequenceEntry;
import org.orrery.sql.catalog.SystemClasses;
import org.orrery.sql.catalog.SystemRelation;
import org.orrery.sql.catalog.TableEntry;
import org.orrery.sql.catalog.TriggerEntry;
import org.orrery.sql.catalog.TypeEntry;
import org.orrery.sql.catalog.ViewEntry;
import org.orrery.sql.command.object.ObjectCommands;
import org.orrery.sql.command.role.LargeObjectCommands;
import org.orrery.sql.command.role.PolicyCommands;
import org.orrery.sql.command.role.RoleCommands;
import org.orrery.sql.command.routine.OperatorCommands;
import org.orrery.sql.command.routine.TriggerCommands;
import org.orrery.sql.command.table.ForeignKeyCommands;
import org.orrery.sql.command.table.StatisticsCommands;
import org.orrery.sql.function.CastDef;
import org.orrery.sql.function.FunctionDef;
import org.orrery.sql.parser.ast.ObjectKind;
import org.orrery.sql.parser.ast.ObjectReference;
import org.orrery.sql.parser.ast.QualifiedName;
import org.orrery.sql.parser.ast.TypeName;
import org.orrery.sql.role.SecuredObject;
import org.orrery.sql.routine.RoutineNames;
import org.orrery.sql.session.Names;
import org.orrery.sql.session.SessionAccess;
import org.orrery.sql.session.TypeFinder;
import org.orrery.sql.timeseries.chunk.ChunkEdits;
import org.orrery.storage.api.lock.LockMode;

/** Finds an object of any sort for its owner, as COMMENT and ALTER EXTENSION name it. */
final class OwnedTargets {

  /** Parts of relations, whose owners comment on them. */
  private static final Set<ObjectKind> OF_RELATIONS =
      Set.of(ObjectKind.COLUMN, ObjectKind.CONSTRAINT, ObjectKind.TRIGGER, ObjectKind.POLICY);

  /** Sorts whose owners are checked as the objects are looked up. */
  private static final Set<ObjectKind> CHECKED_WHEN_FOUND =
      Set.of(ObjectKind.LARGE_OBJECT, ObjectKind.STATISTICS, ObjectKind.CAST);

  private final SessionAccess session;

  OwnedTargets(SessionAccess session) {
    this.session = session;
  }

  /**
   * An object or a column.
   *
   * @param part attribute number of a column; 0 for the whole object
   * @param depends what must still exist at the commit; null for what cannot go
   */
  record Target(int classOid, int oid, int part, @Nullable CatalogEntry depends) {}

  /** What a statement names. */
  private record Wanted(ObjectKind kind, ObjectReference object) {}

  /** The object, which the session's role must own; null for a database that is missing. */
  @Nullable Target find(ObjectKind kind, ObjectReference object) {
    var wanted = new Wanted(kind, object);
    SecuredObject builtIn = builtIn(wanted);
    if (builtIn != null) {
      session.permissions().requireOwner(builtIn);
      return new Target(builtIn.classOid(), builtIn.oid(), 0, null);
    }
    Target target = target(wanted);
    if (target != null && !ObjectCommands.has(kind) && !CHECKED_WHEN_FOUND.contains(kind)) {
      requireOwner(wanted, target.depends());
    }
    return target;
  }

  /** The function or type of the system or of an extension that is named, or null. */
  private @Nullable SecuredObject builtIn(Wanted wanted) {
    QualifiedName name = wanted.object().name();
    CatalogValue catalog = session.catalog();
    return switch (wanted.kind()) {
      case FUNCTION, PROCEDURE, ROUTINE, AGGREGATE -> {
        FunctionDef function = new RoutineNames(session).builtIn(wanted.object());
        yield function == null ? null : SecuredObject.of(catalog, function).as(wanted.kind(), name);
      }
      case TYPE -> {
        SqlType type = TypeFinder.find(session, name);
        yield type != null
                && Oids.isBuiltIn(type.oid())
                && AvailableExtension.isCreated(catalog, AvailableExtension.ofType(type.oid()))
            ? TypeFinder.secured(session, type)
            : null;
      }
      default -> null;
    };
  }

  private void requireOwner(Wanted wanted, @Nullable CatalogEntry entry) {
    CatalogValue catalog = session.catalog();
    switch (entry) {
      case Relation relation -> requireOwner(wanted.kind(), relation);
      case IndexEntry index -> session.permissions().requireOwner(SecuredObject.of(catalog, index));
      case SchemaEntry schema -> session.permissions().requireOwner(SecuredObject.of(schema));
      case RoleEntry role -> RoleCommands.requireMayComment(session, role);
      case DatabaseEntry database -> session.permissions().requireOwner(SecuredObject.of(database));
      case TypeEntry type -> TypeFinder.requireOwner(session, type);
      case ExtensionEntry extension ->
          session.permissions().requireOwner(SecuredObject.of(catalog, extension));
      case RoutineEntry routine ->
          session
              .permissions()
              .requireOwner(SecuredObject.of(routine).as(wanted.kind(), wanted.object().name()));
      case OperatorEntry operator ->
          session
              .permissions()
              .requireOwner(SecuredObject.of(operator).as(wanted.kind(), wanted.object().name()));
      case TriggerEntry trigger ->
          requireOwner(wanted.kind(), catalog.relation(trigger.tableOid()));
      case null, default -> session.permissions().requireOwner(session.database());
    }
  }

  /** The parts of a relation belong to its owner. */
  private void requireOwner(ObjectKind kind, @Nullable Relation relation) {
    if (relation != null) {
      SecuredObject object = SecuredObject.of(session.catalog(), relation);
      session
          .permissions()
          .requireOwner(OF_RELATIONS.contains(kind) ? object.asRelation() : object);
    }
  }

  private @Nullable Target target(Wanted wanted) {
    QualifiedName name = wanted.object().name();
    CatalogValue catalog = session.catalog();
    return switch (wanted.kind()) {
      case TABLE, VIEW, MATERIALIZED_VIEW, INDEX, SEQUENCE, FOREIGN_TABLE ->
          relation(wanted.kind(), name);
      case COLUMN -> column(name);
      case CONSTRAINT ->
          constraint(name.name(), Objects.requireNonNull(wanted.object().table(), "table"));
      case SCHEMA -> {
        CatalogEntry schema = Names.schema(catalog, name.name(), OrreryException.NO_POSITION);
        yield new Target(SystemClasses.PG_NAMESPACE, schema.oid(), 0, schema);
      }
      case EXTENSION ->
          named(SystemClasses.PG_EXTENSION, catalog.extension(name.name()), "extension", name);
      case ROLE -> named(SystemClasses.PG_AUTHID, catalog.role(name.name()), "role", name);
      case DATABASE -> database(name.name());
      case TYPE, DOMAIN -> type(wanted.kind(), name);
      case FUNCTION, PROCEDURE, ROUTINE, AGGREGATE ->
          named(
              SystemClasses.PG_PROC,
              new RoutineNames(session).existing(wanted.kind(), wanted.object(), wanted.kind()),
              wanted.kind().display(),
              name);
      case OPERATOR ->
          named(
              SystemClasses.PG_OPERATOR,
              new OperatorCommands(session).existing(wanted.object()),
              "operator",
              name);
      case TRIGGER ->
          named(
              SystemClasses.PG_TRIGGER,
              new TriggerCommands(session).existing(wanted.object()),
              "trigger",
              name);
      case CAST -> cast(Objects.requireNonNull(wanted.object().argumentTypes()));

      case LARGE_OBJECT ->
          new Target(
              SystemClasses.PG_LARGEOBJECT,
              new LargeObjectCommands(session).owned(wanted.object()),
              0,
              null);
      case POLICY -> {
        TableEntry table =
            Names.table(
                session,
                Objects.requireNonNull(wanted.object().table(), "table"),
                LockMode.SHARE_UPDATE_EXCLUSIVE);
        int policy = new PolicyCommands(session).existing(table, name.name()).oid();
        yield new Target(SystemClasses.PG_POLICY, policy, 0, table);
      }
      case STATISTICS -> {
        StatisticsCommands.Found found = new StatisticsCommands(session).owned(name);
        yield new Target(
            SystemClasses.PG_STATISTIC_EXT, found.statistics().oid(), 0, found.table());
      }
      default -> object(wanted);
    };
  }

  /** A user's type, or the type of a relation's rows. */
  private Target type(ObjectKind kind, QualifiedName name) {
    TypeEntry type = TypeFinder.findDefined(session, name, LockMode.SHARE_UPDATE_EXCLUSIVE);
    if (kind == ObjectKind.DOMAIN
        && type != null
        && !(type.definition() instanceof TypeEntry.Domain)) {
      throw OrreryException.of(
          SqlState.WRONG_OBJECT_TYPE, "\"%s\" is not a domain", name.display());
    }
    Relation ofRows =
        type == null && kind == ObjectKind.TYPE
            ? Names.findLocked(session, name, LockMode.SHARE_UPDATE_EXCLUSIVE)
            : null;
    return ofRows instanceof CatalogEntry entry && RowTypes.oid(ofRows) != 0
        ? new Target(SystemClasses.PG_TYPE, RowTypes.oid(ofRows), 0, entry)
        : named(SystemClasses.PG_TYPE, type, "type", name);
  }

  private static Target named(
      int classOid, @Nullable CatalogEntry entry, String noun, QualifiedName name) {
    if (entry == null) {
      throw OrreryException.of(
          SqlState.UNDEFINED_OBJECT, "%s \"%s\" does not exist", noun, name.name());
    }
    return new Target(classOid, entry.oid(), 0, entry);
  }

  /** Another database's name is only warned of, so that a dump can be loaded under any name. */
  private @Nullable Target database(String name) {
    DatabaseEntry database = session.catalog().database(name);
    if (database != null) {
      return new Target(SystemClasses.PG_DATABASE, database.oid(), 0, database);
    }
    session.notice(
        Notice.warning(SqlState.INVALID_CATALOG_NAME, "database \"" + name + "\" does not exist"));
    return null;
  }

  private Target relation(ObjectKind kind, QualifiedName name) {
    Relation relation = Names.findLocked(session, name, LockMode.SHARE_UPDATE_EXCLUSIVE);
    IndexEntry index = relation == null ? new ChunkEdits(session).findIndex(name) : null;
    if (relation == null && index == null) {
      throw Names.missing(session, name);
    }
    boolean isRight =
        switch (kind) {
          case TABLE, FOREIGN_TABLE ->
              relation != null && RelationKind.of(session.catalog(), relation).word() == kind;
          case MATERIALIZED_VIEW -> isMaterialized(relation);
          case SEQUENCE -> relation instanceof SequenceEntry;
          case VIEW ->
              relation != null && !isTable(relation) && !(relation instanceof SequenceEntry);
          default -> index != null;
        };
    if (!isRight) {
      throw OrreryException.of(
          SqlState.WRONG_OBJECT_TYPE,
          "\"%s\" is not %s %s",
          name.name(),
          kind == ObjectKind.INDEX ? "an" : "a",
          kind.display());
    }
    if (index != null) {
      return new Target(SystemClasses.PG_CLASS, index.oid(), 0, index);
    }
    return part(kind, Objects.requireNonNull(relation), 0);
  }

  private boolean isMaterialized(@Nullable Relation relation) {
    return relation != null
        && (session.catalog().materializedView(relation.oid()) != null
            || session.catalog().continuousAggregate(relation.oid()) != null);
  }

  private static boolean isTable(@Nullable Relation relation) {
    return relation instanceof TableEntry
        || relation instanceof ChunkRelation
        || (relation instanceof SystemRelation system && !system.isView());
  }

  private Target part(ObjectKind kind, Relation relation, int part) {
    CatalogEntry depends =
        switch (relation) {
          case TableEntry table -> table;
          case ViewEntry view -> view;
          case SequenceEntry sequence -> sequence;
          case ChunkRelation chunk -> {
            requireOwner(kind, chunk);
            session.apply(new ChunkEdits(session).change(chunk));
            yield chunk.table();
          }
          case SystemRelation system -> {
            requireOwner(kind, system);
            throw Names.ofSystem(system);
          }
        };
    return new Target(SystemClasses.PG_CLASS, relation.oid(), part, depends);
  }

  private Target column(QualifiedName name) {
    List<String> parts = name.parts();
    if (parts.size() < 2) {
      throw OrreryException.of(SqlState.SYNTAX_ERROR, "column name must be qualified");
    }
    var owner = new QualifiedName(parts.subList(0, parts.size() - 1), name.position());
    SqlType named = TypeFinder.find(session, owner);
    TypeEntry type = named == null ? null : session.catalog().definedType(named.oid());
    if (type != null && type.definition() instanceof TypeEntry.Composite composite) {
      for (TypeEntry.Field field : composite.fields()) {
        if (field.name().equals(name.name())) {
          return new Target(SystemClasses.PG_CLASS, composite.relationOid(), field.number(), type);
        }
      }
      throw ColumnErrors.undefined(name.name(), type.name());
    }
    Relation relation = Names.findLocked(session, owner, LockMode.SHARE_UPDATE_EXCLUSIVE);
    if (relation == null) {
      if (Names.findIndex(session, owner) != null) {
        throw OrreryException.of(
                SqlState.WRONG_OBJECT_TYPE, "cannot set comment on relation \"%s\"", owner.name())
            .withDetail("This operation is not supported for indexes.");
      }
      throw Names.missing(session, owner);
    }
    for (ColumnEntry column : relation.columns()) {
      if (column.name().equals(name.name())) {
        if (relation instanceof SequenceEntry) {
          throw RelationKind.SEQUENCE.refusal(
              "cannot set comment on relation \"" + owner.name() + "\"");
        }
        return part(ObjectKind.COLUMN, relation, column.number());
      }
    }
    throw ColumnErrors.undefined(name.name(), relation.name());
  }

  private Target constraint(String name, QualifiedName owner) {
    Relation relation = Names.findLocked(session, owner, LockMode.SHARE_UPDATE_EXCLUSIVE);
    if (relation == null) {
      return domainConstraint(name, owner);
    }
    if (relation instanceof TableEntry table) {
      Integer oid = ForeignKeyCommands.constraintsOf(session.catalog(), table).get(name);
      if (oid != null) {
        return new Target(SystemClasses.PG_CONSTRAINT, oid, 0, table);
      }
    }
    throw OrreryException.of(
        SqlState.UNDEFINED_OBJECT,
        "constraint \"%s\" for table \"%s\" does not exist",
        name,
        relation.name());
  }

  /** A constraint of what is no relation, and so must be a domain. */
  private Target domainConstraint(String name, QualifiedName owner) {
    TypeEntry type = TypeFinder.findDefined(session, owner, LockMode.SHARE_UPDATE_EXCLUSIVE);
    if (type == null || !(type.definition() instanceof TypeEntry.Domain domain)) {
      throw Names.missing(session, owner);
    }
    for (TableEntry.CheckEntry check : domain.checks()) {
      if (check.name().equals(name)) {
        return new Target(SystemClasses.PG_CONSTRAINT, check.oid(), 0, type);
      }
    }
    throw OrreryException.of(
        SqlState.UNDEFINED_OBJECT,
        "constraint \"%s\" for domain %s does not exist",
        name,
        owner.name());
  }

  /** A cast; the owner of either type comments on it. */
  private Target cast(List<TypeName> written) {
    SqlType source = session.planner().type(written.getFirst(), session.planning()).type();
    SqlType target = session.planner().type(written.getLast(), session.planning()).type();
    CastDef cast = session.catalog().functions().cast(source, target);
    if (cast == null || cast.oid() == 0) {
      throw OrreryException.of(
          SqlState.UNDEFINED_OBJECT,
          "cast from type %s to type %s does not exist",
          TypeNames.format(source, -1),
          TypeNames.format(target, -1));
    }
    if (!session.permissions().owns(TypeFinder.secured(session, source))
        && !session.permissions().owns(TypeFinder.secured(session, target))) {
      throw OrreryException.of(
          SqlState.INSUFFICIENT_PRIVILEGE,
          "must be owner of type %s or type %s",
          TypeNames.format(source, -1),
          TypeNames.format(target, -1));
    }
    return new Target(
        SystemClasses.PG_CAST, cast.oid(), 0, session.catalog().find(CastEntry.class, cast.oid()));
  }

  private Target object(Wanted wanted) {
    if (!ObjectCommands.has(wanted.kind())) {
      throw OrreryException.notSupported("%s is not supported here", wanted.kind().sql());
    }
    ObjectAddress object = new ObjectCommands(session).owned(wanted.kind(), wanted.object());
    return new Target(
        object.classOid(), object.oid(), 0, session.catalog().dependencies().holder(object));
  }
}
