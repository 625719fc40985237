package org.orrery.sql.command.role;

import java.util.List;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.Invariant;
import org.orrery.base.error.Notice;
import org.orrery.base.error.OrreryException;
import org.orrery.data.type.Oids;
import org.orrery.sql.catalog.AclEntry;
import org.orrery.sql.catalog.AvailableExtension;
import org.orrery.sql.catalog.Catalog;
import org.orrery.sql.catalog.CatalogChange;
import org.orrery.sql.catalog.CatalogEntry;
import org.orrery.sql.catalog.CatalogValue;
import org.orrery.sql.catalog.ChunkPrivileges;
import org.orrery.sql.catalog.ContinuousAggregateEntry;
import org.orrery.sql.catalog.DatabaseEntry;
import org.orrery.sql.catalog.Dependency;
import org.orrery.sql.catalog.ExtensionEntry;
import org.orrery.sql.catalog.ObjectAddress;
import org.orrery.sql.catalog.ObjectEntry;
import org.orrery.sql.catalog.OperatorEntry;
import org.orrery.sql.catalog.Relation;
import org.orrery.sql.catalog.RoleEntry;
import org.orrery.sql.catalog.RoutineEntry;
import org.orrery.sql.catalog.SchemaEntry;
import org.orrery.sql.catalog.SequenceEntry;
import org.orrery.sql.catalog.SystemClasses;
import org.orrery.sql.catalog.TableEntry;
import org.orrery.sql.catalog.TypeEntry;
import org.orrery.sql.catalog.ViewEntry;
import org.orrery.sql.function.FunctionDef;
import org.orrery.sql.job.JobStore;
import org.orrery.sql.parser.ast.AlterStatement;
import org.orrery.sql.parser.ast.AlterTableCommand;
import org.orrery.sql.parser.ast.ObjectKind;
import org.orrery.sql.parser.ast.RoleName;
import org.orrery.sql.privilege.Grantable;
import org.orrery.sql.privilege.Privilege;
import org.orrery.sql.role.Permissions;
import org.orrery.sql.role.SecuredObject;
import org.orrery.sql.session.Names;
import org.orrery.sql.session.Roles;
import org.orrery.sql.session.SessionAccess;
import org.orrery.storage.api.lock.LockMode;

/** ALTER … OWNER TO. */
public final class Ownership {

  private final SessionAccess session;

  public Ownership(SessionAccess session) {
    this.session = session;
  }

  /** Whether a statement does nothing but give a relation to another owner. */
  public static boolean isAll(AlterStatement.AlterTable alter) {
    return alter.commands().stream().allMatch(AlterTableCommand.OwnerTo.class::isInstance);
  }

  /** ALTER TABLE, VIEW, MATERIALIZED VIEW or SEQUENCE … OWNER TO. */
  public String alter(AlterStatement.AlterTable alter) {
    String tag = "ALTER " + alter.kind().sql();
    if (alter.ifExists() && Names.find(session, alter.name()) == null) {
      session.notice(
          Notice.notice("relation \"" + alter.name().display() + "\" does not exist, skipping"));
      return tag;
    }
    Relation relation = Names.relation(session, alter.name(), LockMode.ACCESS_EXCLUSIVE);
    SecuredObject object = SecuredObject.of(session.catalog(), relation);
    session.permissions().requireOwner(object);
    boolean isAggregate = session.catalog().continuousAggregate(relation.oid()) != null;
    String noun = isAggregate ? ObjectKind.MATERIALIZED_VIEW.display() : object.noun();
    if (alter.kind() != ObjectKind.TABLE && !alter.kind().display().equals(noun)) {
      throw Names.wrongType(relation, "a " + alter.kind().display());
    }
    for (AlterTableCommand command : alter.commands()) {
      if (command instanceof AlterTableCommand.OwnerTo owner) {
        if (relation instanceof CatalogEntry entry) {
          give(entry, object, owner.owner());
        } else if (AvailableExtension.ofBuiltIn(relation.oid()) == null
            || !giveMember(object, relation.schemaOid(), owner.owner())) {
          throw OrreryException.notSupported("operation not supported on chunk tables");
        }
      }
    }
    return tag;
  }

  /** ALTER SCHEMA … OWNER TO. */
  public String alterSchema(AlterStatement.ChangeOwner change) {
    SchemaEntry schema = session.catalog().schema(change.object().name().name());
    if (schema == null) {
      throw SchemaEntry.undefined(change.object().name().name());
    }
    RoleEntry owner = Roles.find(session, change.newOwner());
    SecuredObject object = SecuredObject.of(schema);
    if (owner.oid() != schema.ownerOid()) {
      session.permissions().requireOwner(object);
      session.permissions().requireMember(owner);
      session.permissions().require(session.database(), Privilege.CREATE.bit());
      apply(schema, owner.oid());
    }
    return "ALTER SCHEMA";
  }

  /** OWNER TO among other changes of a relation. */
  public <T extends Relation & CatalogEntry> void give(T relation, RoleName owner) {
    give(relation, SecuredObject.of(session.catalog(), relation), owner);
  }

  /** ALTER FUNCTION … OWNER TO and the like. */
  public void give(RoutineEntry routine, RoleName owner) {
    give(routine, SecuredObject.of(routine), owner);
  }

  /** ALTER TYPE and DOMAIN … OWNER TO. */
  public void give(TypeEntry type, RoleName owner) {
    give(type, SecuredObject.of(type), owner);
  }

  /** ALTER OPERATOR … OWNER TO. */
  public void give(OperatorEntry operator, RoleName owner) {
    give(operator, SecuredObject.of(operator), owner);
  }

  /** OWNER TO of a built-in function; false if it is a routine's entry, or no extension has it. */
  public boolean giveMember(FunctionDef function, RoleName name) {
    CatalogValue catalog = session.catalog();
    SchemaEntry schema = catalog.schema(AvailableExtension.schemaOf(catalog, function));
    return schema != null
        && catalog.routine(function.oid()) == null
        && giveMember(
            SecuredObject.of(catalog, function).as(ObjectKind.FUNCTION, function.name()),
            schema.oid(),
            name);
  }

  /**
   * OWNER TO of a built-in object that has no entry; false if no extension has it.
   *
   * @param name for messages
   */
  public boolean giveMember(ObjectKind kind, ObjectAddress member, String name, RoleName to) {
    CatalogValue catalog = session.catalog();
    ExtensionEntry extension = extensionOf(catalog, member);
    if (extension == null) {
      return false;
    }
    int owner = ExtensionEntry.ownerOfBuiltIn(catalog, member.classOid(), member.oid());
    var object =
        new SecuredObject(
            Grantable.TYPE, member.classOid(), member.oid(), owner, kind.display(), name);
    return giveMember(object, extension.shownSchemaOid(catalog), to);
  }

  private boolean giveMember(SecuredObject object, int schemaOid, RoleName name) {
    RoleEntry owner = Roles.find(session, name);
    if (owner.oid() == object.owner()) {
      return true;
    }
    checkGiven(object, owner, schemaOid);
    var change = new CatalogChange(session.catalog());
    if (!giveMember(change, ObjectAddress.of(object.classOid(), object.oid()), owner.oid())) {
      return false;
    }
    session.apply(change);
    return true;
  }

  /** Gives an extension's built-in member away; false if the object is none. */
  static boolean giveMember(CatalogChange change, ObjectAddress member, int to) {
    CatalogValue catalog = change.base();
    ExtensionEntry extension = extensionOf(catalog, member);
    if (extension == null) {
      return false;
    }
    int from = ExtensionEntry.ownerOfBuiltIn(catalog, member.classOid(), member.oid());
    change.put(extension.withOwnerOf(member, to));
    AclEntry.give(catalog, change, member.classOid(), member.oid(), from, to);
    return true;
  }

  /** The extension that comes with an object; null for users' objects and the system's. */
  private static @Nullable ExtensionEntry extensionOf(CatalogValue catalog, ObjectAddress member) {
    for (Dependency edge : catalog.dependencies().needs(member)) {
      if (edge.kind() == Dependency.Kind.EXTENSION
          && Oids.isBuiltIn(member.oid())
          && catalog.dependencies().holder(edge.referenced()) instanceof ExtensionEntry extension) {
        return extension;
      }
    }
    return null;
  }

  private void give(CatalogEntry entry, SecuredObject object, RoleName name) {
    RoleEntry owner = Roles.find(session, name);
    if (owner.oid() == object.owner()) {
      return;
    }
    if (entry instanceof SequenceEntry sequence && sequence.tableOid() != 0) {
      throw OrreryException.notSupported("cannot change owner of sequence \"%s\"", entry.name())
          .withDetail(sequence.linkDetail(session.catalog()));
    }
    int schemaOid =
        switch (entry) {
          case Relation relation -> relation.schemaOid();
          case RoutineEntry routine -> routine.schemaOid();
          case TypeEntry type -> type.schemaOid();
          case ObjectEntry other -> other.namespace();
          default -> throw Invariant.broken("gives away what is in no schema: " + entry.name());
        };
    checkGiven(object, owner, schemaOid);
    apply(entry, owner.oid());
  }

  /**
   * Refuses with {@code 42501} to give away an object that the new owner could not create.
   *
   * @param schemaOid the object's schema; 0 for an object that is in none
   */
  public void checkGiven(SecuredObject object, RoleEntry owner, int schemaOid) {
    session.permissions().requireOwner(object);
    session.permissions().requireMember(owner);
    if (!session.currentRole().isSuperuser()) {
      new Permissions(session.catalog(), owner).requireCreate(schemaOid);
    }
  }

  /** Gives an object to another owner, whoever asks. */
  public void apply(CatalogEntry entry, int owner) {
    var change = new CatalogChange(session.catalog());
    List<CatalogEntry> parts = parts(session.catalog(), entry);
    give(session.catalog(), change, entry, owner);
    session.apply(change);
    for (CatalogEntry part : parts) {
      if (part instanceof TableEntry table && table.hypertable() != null) {
        new JobStore(session).givePolicies(table.hypertable().id(), owner);
      }
    }
  }

  /** An object with what is part of it: of a continuous aggregate its other relations. */
  private static List<CatalogEntry> parts(CatalogValue catalog, CatalogEntry entry) {
    ContinuousAggregateEntry aggregate = catalog.continuousAggregate(entry.oid());
    return aggregate != null && entry instanceof ViewEntry
        ? aggregate.parts(catalog)
        : List.of(entry);
  }

  /** Gives an object to another owner, with what belongs to it. */
  static void give(CatalogValue catalog, CatalogChange change, CatalogEntry entry, int owner) {
    for (CatalogEntry part : parts(catalog, entry)) {
      put(catalog, change, part, owner);
      catalog.ownedSequences(part.oid()).forEach(each -> put(catalog, change, each, owner));
    }
  }

  private static void put(CatalogValue catalog, CatalogChange change, CatalogEntry entry, int to) {
    CatalogEntry changed =
        switch (entry) {
          case TableEntry table ->
              table.withPlace(table.schemaOid(), table.name(), to).nextVersion();
          case ViewEntry view -> view.withPlace(view.schemaOid(), view.name(), to);
          case SequenceEntry sequence -> sequence.withOwner(to);
          case RoutineEntry routine -> routine.with(routine.schemaOid(), routine.name(), to);
          case TypeEntry type ->
              type.withPlace(type.schemaOid(), type.name(), type.arrayName(), to);
          case ObjectEntry object -> object.ownedBy(to);
          case SchemaEntry schema -> new SchemaEntry(schema.oid(), schema.name(), to);
          case DatabaseEntry database -> database.withOwner(to);
          case ExtensionEntry extension -> extension.withOwner(to);
          default -> null;
        };
    if (changed == null) {
      return;
    }
    change.put(changed);
    int from = owner(catalog, entry);
    AclEntry.give(catalog, change, SystemClasses.of(entry), entry.oid(), from, to);
    if (entry instanceof TableEntry table && table.hypertable() != null) {
      for (AclEntry chunk : ChunkPrivileges.ofChunks(catalog, table.oid())) {
        AclEntry.give(catalog, change, chunk.classOid(), chunk.oid(), from, to);
      }
    }
  }

  /** The owner of an entry; 0 for what has none of its own. */
  private static int owner(Catalog catalog, @Nullable CatalogEntry entry) {
    return switch (entry) {
      case Relation relation -> SecuredObject.of(catalog, relation).owner();
      case SchemaEntry schema -> schema.ownerOid();
      case RoutineEntry routine -> routine.ownerOid();
      case TypeEntry type -> type.ownerOid();
      case ObjectEntry object -> object.ownerOid();
      case DatabaseEntry database -> database.ownerOid();
      case null, default -> 0;
    };
  }
}
