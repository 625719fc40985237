package org.orrery.sql.command.object;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.Invariant;
import org.orrery.base.error.Notice;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.data.type.Oids;
import org.orrery.data.type.SqlType;
import org.orrery.sql.catalog.AccessMethodEntry;
import org.orrery.sql.catalog.Cascade;
import org.orrery.sql.catalog.Catalog;
import org.orrery.sql.catalog.CatalogChange;
import org.orrery.sql.catalog.CatalogEntry;
import org.orrery.sql.catalog.EventTriggerEntry;
import org.orrery.sql.catalog.LanguageEntry;
import org.orrery.sql.catalog.NamedEntry;
import org.orrery.sql.catalog.ObjectAddress;
import org.orrery.sql.catalog.OperatorGroupEntry;
import org.orrery.sql.catalog.PublicationEntry;
import org.orrery.sql.catalog.PublishedSchemaEntry;
import org.orrery.sql.catalog.RoleEntry;
import org.orrery.sql.catalog.SchemaEntry;
import org.orrery.sql.catalog.ServerEntry;
import org.orrery.sql.catalog.SubscriptionEntry;
import org.orrery.sql.catalog.SystemSchemas;
import org.orrery.sql.catalog.TablespaceEntry;
import org.orrery.sql.catalog.TextObjectEntry;
import org.orrery.sql.catalog.TextObjects;
import org.orrery.sql.catalog.WrapperEntry;
import org.orrery.sql.command.drop.Drops;
import org.orrery.sql.command.role.Ownership;
import org.orrery.sql.function.FunctionDef;
import org.orrery.sql.parser.ast.AlterStatement;
import org.orrery.sql.parser.ast.DdlStatement;
import org.orrery.sql.parser.ast.ObjectKind;
import org.orrery.sql.parser.ast.ObjectReference;
import org.orrery.sql.parser.ast.QualifiedName;
import org.orrery.sql.parser.deparse.Deparser;
import org.orrery.sql.pgcatalog.UncallableFunctions;
import org.orrery.sql.pgcatalog.text.SqlNames;
import org.orrery.sql.privilege.Privilege;
import org.orrery.sql.role.Permissions;
import org.orrery.sql.role.SecuredObject;
import org.orrery.sql.session.Names;
import org.orrery.sql.session.Roles;
import org.orrery.sql.session.SessionAccess;

/** Finds, drops, renames, moves and gives away any {@link NamedEntry}. */
final class NamedObjects {

  private final SessionAccess session;

  NamedObjects(SessionAccess session) {
    this.session = session;
  }

  /** An OID for a new object. */
  int newOid() {
    return (int) session.tables().catalog().allocateOids(1);
  }

  /** Stores an entry; the commit fails if one of the needed entries changes until then. */
  void put(CatalogEntry entry, CatalogEntry... needed) {
    var change = new CatalogChange(session.catalog()).put(entry);
    for (CatalogEntry each : needed) {
      change.dependOn(each);
    }
    session.apply(change);
  }

  private static Class<? extends NamedEntry> sort(ObjectKind kind) {
    return switch (kind) {
      case EVENT_TRIGGER -> EventTriggerEntry.class;
      case PUBLICATION -> PublicationEntry.class;
      case SUBSCRIPTION -> SubscriptionEntry.class;
      case FOREIGN_DATA_WRAPPER -> WrapperEntry.class;
      case SERVER -> ServerEntry.class;
      case LANGUAGE -> LanguageEntry.class;
      default -> throw Invariant.broken("no entry of the whole database: " + kind);
    };
  }

  private static String noun(ObjectKind kind) {
    return kind == ObjectKind.FOREIGN_DATA_WRAPPER ? "foreign-data wrapper" : kind.display();
  }

  private @Nullable NamedEntry find(ObjectKind kind, String name) {
    return switch (kind) {
      case TABLESPACE -> TablespaceEntry.find(session.catalog(), name);
      case LANGUAGE -> LanguageEntry.find(session.catalog(), name);
      case ACCESS_METHOD -> AccessMethodEntry.find(session.catalog(), name);
      default -> session.catalog().find(sort(kind), 0, name);
    };
  }

  /** An object that is in no schema. */
  NamedEntry existing(ObjectKind kind, String name) {
    NamedEntry entry = find(kind, name);
    if (entry == null) {
      throw OrreryException.of(
          SqlState.UNDEFINED_OBJECT, "%s \"%s\" does not exist", noun(kind), name);
    }
    return entry;
  }

  private NamedEntry existing(ObjectKind kind, ObjectReference reference) {
    TextObjects<?> sort = TextObjectCommands.sort(kind);
    if (sort != null) {
      return new TextObjectCommands(session).existing(sort, reference.name().parts());
    }
    QualifiedName method = reference.table();
    return method == null
        ? existing(kind, reference.name().name())
        : new OperatorClassCommands(session).existing(kind, reference.name(), method.name());
  }

  NamedEntry owned(ObjectKind kind, ObjectReference reference) {
    NamedEntry entry = existing(kind, reference);
    requireSuperuserIfOwnerless(entry, "");
    session.permissions().requireOwner(SecuredObject.of(entry));
    return entry;
  }

  NamedEntry owned(ObjectKind kind, String name) {
    NamedEntry entry = existing(kind, name);
    session.permissions().requireOwner(SecuredObject.of(entry));
    return entry;
  }

  /** Refuses a name that an object in no schema has. */
  void requireFree(ObjectKind kind, String name) {
    if (find(kind, name) != null) {
      throw OrreryException.of(
          SqlState.DUPLICATE_OBJECT, "%s \"%s\" already exists", noun(kind), name);
    }
  }

  private void requireFree(ObjectKind kind, NamedEntry entry) {
    if (entry instanceof TextObjectEntry object) {
      new TextObjectCommands(session).requireFree(object);
    } else if (entry instanceof TablespaceEntry) {
      new TablespaceCommands(session).requireFree(entry.name());
    } else if (!(entry instanceof OperatorGroupEntry group)) {
      requireFree(kind, entry.name());
    } else if (session.catalog().find(group.getClass(), group.namespace(), group.storedName())
        != null) {
      throw OrreryException.of(
          SqlState.DUPLICATE_OBJECT,
          "%s \"%s\" for access method \"%s\" already exists in schema \"%s\"",
          group.noun(),
          group.name(),
          group.method(),
          SqlNames.schema(session.catalog(), group.schemaOid()));
    }
  }

  /** Refuses all but superusers. */
  void requireSuperuser(String action, String name, String hint) {
    if (!session.currentRole().isSuperuser()) {
      throw Roles.denied("permission denied to " + action + " \"" + name + "\"").withHint(hint);
    }
  }

  private void requireSuperuserIfOwnerless(NamedEntry entry, String purpose) {
    if (entry.ownerOid() == 0 && !session.currentRole().isSuperuser()) {
      throw Roles.denied("must be superuser" + purpose);
    }
  }

  private static String described(NamedEntry entry) {
    return entry.noun() + " " + Deparser.identifier(entry.name());
  }

  /** Words for what does not exist of a name; null when the object exists. */
  private @Nullable String missing(ObjectKind kind, ObjectReference reference) {
    TextObjects<?> sort = TextObjectCommands.sort(kind);
    QualifiedName method = reference.table();
    if (sort != null) {
      return new TextObjectCommands(session).missing(sort, reference.name());
    }
    if (method != null) {
      return new OperatorClassCommands(session).missing(kind, reference.name(), method.name());
    }
    return find(kind, reference.name().name()) == null
        ? noun(kind) + " \"" + reference.name().name() + "\" does not exist"
        : null;
  }

  void drop(DdlStatement.Drop drop) {
    var found = new ArrayList<NamedEntry>();
    for (ObjectReference reference : drop.objects()) {
      String missing = drop.ifExists() ? missing(drop.kind(), reference) : null;
      if (missing == null) {
        NamedEntry entry = existing(drop.kind(), reference);
        requireSuperuserIfOwnerless(entry, "");
        session.permissions().requireDropper(SecuredObject.of(entry), entry.namespace());
        if (Oids.isBuiltIn(entry.oid())
            && (entry instanceof AccessMethodEntry
                || entry instanceof LanguageEntry
                || entry.namespace() == SystemSchemas.PG_CATALOG)) {
          throw Cascade.builtIn(described(entry));
        }
        if (entry instanceof SubscriptionEntry subscription && subscription.slot() != null) {
          session.refuseBlock("DROP SUBSCRIPTION");
          throw SubscriptionCommands.notConnecting()
              .withHint(
                  "Use ALTER SUBSCRIPTION ... SET (slot_name = NONE) to disassociate the"
                      + " subscription from the slot.");
        }
        if (entry instanceof TablespaceEntry tablespace) {
          new TablespaceCommands(session).requireDroppable(tablespace);
        }
        found.add(entry);
      } else {
        session.notice(Notice.notice(missing + ", skipping"));
      }
    }
    new Drops(session).dropEntries(found, drop.cascade());
  }

  void rename(AlterStatement.RenameObject rename) {
    NamedEntry entry = existing(rename.kind(), rename.object());
    requireSuperuserIfOwnerless(entry, " to rename " + described(entry));
    if (entry instanceof TablespaceEntry && !session.permissions().owns(SecuredObject.of(entry))) {
      throw Roles.denied("permission denied for tablespace " + entry.name());
    }
    session.permissions().requireOwner(SecuredObject.of(entry));
    session.permissions().requireCreate(entry.namespace());
    TextObjectCommands.refuseBuiltIn(entry);
    if (entry instanceof LanguageEntry && Oids.isBuiltIn(entry.oid())) {
      throw OrreryException.notSupported(
          "the built-in language \"%s\" cannot be renamed", entry.name());
    }
    NamedEntry renamed = entry.withPlace(entry.namespace(), rename.newName(), entry.ownerOid());
    requireFree(rename.kind(), renamed);
    put(renamed);
  }

  void setSchema(AlterStatement.SetSchema set) {
    NamedEntry entry = existing(set.kind(), set.object());
    SchemaEntry schema =
        Names.schema(session.catalog(), set.newSchema(), OrreryException.NO_POSITION);
    if (schema.oid() != entry.namespace()) {
      requireSuperuserIfOwnerless(entry, " to set schema of " + described(entry));
      session.permissions().requireOwner(SecuredObject.of(entry));
      session.permissions().requireCreate(schema.oid());
      TextObjectCommands.refuseBuiltIn(entry);
      NamedEntry moved = entry.withPlace(schema.oid(), entry.name(), entry.ownerOid());
      requireFree(set.kind(), moved);
      put(moved, schema);
    }
  }

  void changeOwner(AlterStatement.ChangeOwner change) {
    RoleEntry owner = Roles.find(session, change.newOwner());
    var ownership = new Ownership(session);
    ObjectAddress builtIn = builtIn(change.kind(), change.object());
    String name = change.object().name().name();
    if (builtIn != null && ownership.giveMember(change.kind(), builtIn, name, change.newOwner())) {
      return;
    }
    NamedEntry entry = existing(change.kind(), change.object());
    if (entry instanceof WrapperEntry) {
      requireSuperuser(
          "change owner of foreign-data wrapper",
          entry.name(),
          "Must be superuser to change owner of a foreign-data wrapper.");
      requireSuperuserAsOwner(entry, owner, "a foreign-data wrapper");
    }
    if (owner.oid() == entry.ownerOid()) {
      return;
    }
    if (entry instanceof EventTriggerEntry || entry instanceof SubscriptionEntry) {
      session.permissions().requireOwner(SecuredObject.of(entry));
      requireSuperuserAsOwner(
          entry, owner, entry instanceof EventTriggerEntry ? "an event trigger" : "a subscription");
    }
    ownership.checkGiven(SecuredObject.of(entry), owner, entry.namespace());
    if (!session.currentRole().isSuperuser()) {
      checkReceiver(entry, owner);
    }
    TextObjectCommands.refuseBuiltIn(entry);
    ownership.apply(entry, owner.oid());
  }

  /** The named object, if it is of a sort that an extension brings without an entry. */
  private @Nullable ObjectAddress builtIn(ObjectKind kind, ObjectReference reference) {
    return switch (kind) {
      case TEXT_SEARCH_DICTIONARY -> ObjectAddress.ofEntry(existing(kind, reference));
      case OPERATOR_CLASS, OPERATOR_FAMILY -> {
        Names.requireUsage(session, reference.name().schema());
        yield new OperatorClassCommands(session)
            .builtInAddress(
                kind, reference.name(), Objects.requireNonNull(reference.table()).name());
      }
      default -> null;
    };
  }

  /** The new owner must have been able to create the object. */
  private void checkReceiver(NamedEntry entry, RoleEntry owner) {
    Catalog catalog = session.catalog();
    var permissions = new Permissions(catalog, owner);
    if (entry instanceof ServerEntry server) {
      permissions.require(SecuredObject.of(server.wrapper(catalog)), Privilege.USAGE.bit());
    } else if (entry instanceof PublicationEntry publication) {
      permissions.require(session.database(), Privilege.CREATE.bit());
      if (publication.isForAllTables()) {
        requireSuperuserAsOwner(entry, owner, "a FOR ALL TABLES publication");
      } else if (!catalog.all(PublishedSchemaEntry.class, entry.oid()).isEmpty()) {
        requireSuperuserAsOwner(entry, owner, "a FOR TABLES IN SCHEMA publication");
      }
    }
  }

  private static void requireSuperuserAsOwner(NamedEntry entry, RoleEntry owner, String sort) {
    if (!owner.isSuperuser()) {
      throw Roles.denied(
              "permission denied to change owner of " + entry.noun() + " \"" + entry.name() + "\"")
          .withHint("The owner of " + sort + " must be a superuser.");
    }
  }

  /** The function, built in or not, that has a name and exactly these arguments. */
  FunctionDef function(QualifiedName name, List<SqlType> types) {
    Names.requireUsage(session, name.schema());
    for (FunctionDef each :
        SqlNames.functions(session.catalog(), session.searchPath(), name.schema(), name.name())) {
      if (session.catalog().signature(each).equals(types)) {
        return each;
      }
    }
    throw OrreryException.of(
        SqlState.UNDEFINED_FUNCTION,
        "function %s(%s) does not exist",
        name.display(),
        types.stream().map(this::typeName).collect(Collectors.joining(", ")));
  }

  /** The OID of a built-in function that only the server calls. */
  int uncallable(QualifiedName name, List<Integer> types) {
    String schema = name.schema();
    int oid =
        schema == null || schema.equals("pg_catalog")
            ? UncallableFunctions.oid(name.name(), types)
            : 0;
    if (oid == 0) {
      var _ =
          function(
              name,
              types.stream()
                  .map(each -> Objects.requireNonNull(session.catalog().type(each)))
                  .toList());
      throw OrreryException.notSupported("function %s is not built in", name.display());
    }
    return oid;
  }

  String typeName(SqlType type) {
    return SqlNames.type(session.catalog(), session.searchPath(), type);
  }
}
