package org.orrery.sql.command;

import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.Notice;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.data.type.Oids;
import org.orrery.data.type.SqlType;
import org.orrery.sql.catalog.AccessMethodEntry;
import org.orrery.sql.catalog.AvailableExtension;
import org.orrery.sql.catalog.Catalog;
import org.orrery.sql.catalog.CatalogChange;
import org.orrery.sql.catalog.CatalogEntry;
import org.orrery.sql.catalog.CatalogValue;
import org.orrery.sql.catalog.ExtensionEntry;
import org.orrery.sql.catalog.ExtensionLinkEntry;
import org.orrery.sql.catalog.ExtensionViews;
import org.orrery.sql.catalog.ObjectAddress;
import org.orrery.sql.catalog.RoutineEntry;
import org.orrery.sql.catalog.SchemaEntry;
import org.orrery.sql.catalog.SystemClasses;
import org.orrery.sql.catalog.SystemRelation;
import org.orrery.sql.catalog.SystemSchemas;
import org.orrery.sql.catalog.TemporaryObjects;
import org.orrery.sql.catalog.TypeEntry;
import org.orrery.sql.parser.ast.AlterStatement;
import org.orrery.sql.parser.ast.AlterStatement.AlterExtension;
import org.orrery.sql.parser.ast.DdlStatement.CreateExtension;
import org.orrery.sql.parser.ast.ObjectKind;
import org.orrery.sql.parser.ast.Option;
import org.orrery.sql.parser.ast.QualifiedName;
import org.orrery.sql.pgcatalog.text.ObjectDescriptions;
import org.orrery.sql.privilege.Privilege;
import org.orrery.sql.role.SecuredObject;
import org.orrery.sql.session.Extensions;
import org.orrery.sql.session.Names;
import org.orrery.sql.session.SessionAccess;

/** CREATE and ALTER EXTENSION. */
final class ExtensionCommands {

  /** Sorts of objects that no extension has as members. */
  private static final Set<ObjectKind> NO_MEMBERS =
      Set.of(
          ObjectKind.DATABASE,
          ObjectKind.EXTENSION,
          ObjectKind.INDEX,
          ObjectKind.PUBLICATION,
          ObjectKind.ROLE,
          ObjectKind.STATISTICS,
          ObjectKind.SUBSCRIPTION,
          ObjectKind.TABLESPACE);

  private final SessionAccess session;

  ExtensionCommands(SessionAccess session) {
    this.session = session;
  }

  private void notice(SqlState state, String message) {
    session.notice(Notice.notice(state, message));
  }

  String create(CreateExtension create) {
    String name = create.name();
    AvailableExtension extension = AvailableExtension.find(name);
    if (extension == null) {
      throw OrreryException.of(
              SqlState.FEATURE_NOT_SUPPORTED, "extension \"%s\" is not available", name)
          .withDetail("Orrery has no extension of that name.")
          .withHint(
              "The extension must first be installed on the system where PostgreSQL is running.");
    }
    if (!new Extensions(session).reserveIfAbsent(name)) {
      if (!create.ifNotExists()) {
        throw OrreryException.of(
            SqlState.DUPLICATE_OBJECT, "extension \"%s\" already exists", name);
      }
      notice(SqlState.DUPLICATE_OBJECT, "extension \"" + name + "\" already exists, skipping");
      return "CREATE EXTENSION";
    }
    requireCreate(extension);
    // What hypertables need is in public wherever the extension is. Other extensions are trusted:
    // whoever may create them needs no right in the schema.
    int schema =
        extension == AvailableExtension.TIMESCALEDB || hasSchema(create)
            ? SystemSchemas.PUBLIC
            : Names.schemaOfNew(session, new QualifiedName(List.of(name), -1)).oid();
    for (Option option : create.options()) {
      String value = option.text();
      switch (option.name()) {
        case "schema" -> {
          if (value != null) {
            schema = Names.schema(session.catalog(), value, option.position()).oid();
          }
        }
        case "new_version" -> checkVersion(extension, value);
        default -> {
          // CASCADE matters only where another extension is required.
        }
      }
    }
    AvailableExtension required = extension.required();
    if (required != null && !AvailableExtension.isCreated(session.catalog(), required)) {
      createRequired(required.sqlName(), create);
    }
    requireFreeNames(extension, schema);
    new Extensions(session).install(extension, schema);
    return "CREATE EXTENSION";
  }

  /** Creates an extension that another one needs, in the same schema, if CASCADE allows it. */
  private void createRequired(String name, CreateExtension create) {
    if (create.options().stream().noneMatch(option -> option.name().equals("cascade"))) {
      throw OrreryException.of(
              SqlState.UNDEFINED_OBJECT, "required extension \"%s\" is not installed", name)
          .withHint("Use CREATE EXTENSION ... CASCADE to install required extensions too.");
    }
    notice(SqlState.SUCCESSFUL_COMPLETION, "installing required extension \"" + name + "\"");
    List<Option> options =
        create.options().stream().filter(option -> !option.name().equals("new_version")).toList();
    String _ = create(new CreateExtension(name, false, options, create.position()));
  }

  /** Refuses an extension whose functions or types would take the place of users' own. */
  private void requireFreeNames(AvailableExtension extension, int schemaOid) {
    Catalog catalog = session.catalog();
    if (extension == AvailableExtension.BLOOM
        && catalog.find(AccessMethodEntry.class, 0, "bloom") != null) {
      throw OrreryException.of(SqlState.DUPLICATE_OBJECT, "access method \"bloom\" already exists");
    }
    for (TypeEntry domain : extension.domains(schemaOid)) {
      Names.requireNoType(catalog, schemaOid, domain.name());
    }
    for (RoutineEntry routine : catalog.routines()) {
      if (routine.schemaOid() == schemaOid && hasFunction(extension, routine)) {
        throw OrreryException.of(
            SqlState.DUPLICATE_FUNCTION,
            "function \"%s\" already exists with same argument types",
            routine.name());
      }
    }
    for (int oid : extension.typeOids()) {
      SqlType type = catalog.type(oid);
      if (type != null) {
        Names.requireNoType(catalog, extension.typeSchema(schemaOid), type.name());
      }
    }
  }

  /** Whether an extension has a function with the name and the argument types of a routine. */
  private boolean hasFunction(AvailableExtension extension, RoutineEntry routine) {
    List<SqlType> types = routine.argumentTypes();
    return extension.routines(routine.schemaOid()).stream()
            .anyMatch(
                each -> each.name().equals(routine.name()) && each.argumentTypes().equals(types))
        || session.catalog().functions().functions(routine.name()).stream()
            .anyMatch(
                each ->
                    AvailableExtension.of(each) == extension
                        && each.schema().equals("public")
                        && each.argumentTypes().equals(types));
  }

  private void requireCreate(AvailableExtension extension) {
    boolean mayCreate =
        extension.isTrusted()
            ? Privilege.CREATE.isIn(session.permissions().privileges(session.database()))
            : session.currentRole().isSuperuser();
    if (!mayCreate) {
      throw OrreryException.of(
              SqlState.INSUFFICIENT_PRIVILEGE,
              "permission denied to create extension \"%s\"",
              extension.sqlName())
          .withHint(
              extension.isTrusted()
                  ? "Must have CREATE privilege on current database to create this extension."
                  : "Must be superuser to create this extension.");
    }
  }

  private static boolean hasSchema(CreateExtension create) {
    return create.options().stream()
        .anyMatch(option -> option.name().equals("schema") && option.text() != null);
  }

  /** There is one version. It also stands in for earlier ones, which migrations often name. */
  private void checkVersion(AvailableExtension extension, @Nullable String version) {
    if (version == null || version.equals(extension.version())) {
      return;
    }
    if (!isEarlier(version, extension.version())) {
      throw OrreryException.of(
          SqlState.INVALID_PARAMETER_VALUE,
          "extension \"%s\" has no installation script nor update path for version \"%s\"",
          extension.sqlName(),
          version);
    }
    notice(
        SqlState.SUCCESSFUL_COMPLETION,
        "version \"%s\" of extension \"%s\" stands in for version \"%s\""
            .formatted(extension.version(), extension.sqlName(), version));
  }

  /** Whether a version has the major number of another, and comes before it. */
  private static boolean isEarlier(String version, String other) {
    if (!version.matches("[0-9]{1,4}(\\.[0-9]{1,4}){1,2}")) {
      return false;
    }
    int[] numbers = numbers(version);
    int[] others = numbers(other);
    return numbers[0] == others[0] && Arrays.compare(numbers, others) < 0;
  }

  private static int[] numbers(String version) {
    return Arrays.stream(version.split("\\.", -1)).mapToInt(Integer::parseInt).toArray();
  }

  String alter(AlterExtension alter) {
    ExtensionEntry extension = owned(alter.name());
    AvailableExtension available = AvailableExtension.find(alter.name());
    if (available != null) {
      checkVersion(available, alter.version());
    }
    notice(
        SqlState.SUCCESSFUL_COMPLETION,
        "version \""
            + extension.version()
            + "\" of extension \""
            + alter.name()
            + "\" is already installed");
    return "ALTER EXTENSION";
  }

  String setSchema(AlterStatement.SetSchema set) {
    CatalogValue catalog = session.catalog();
    ExtensionEntry extension = owned(set.object().name().name());
    SchemaEntry schema = Names.schema(catalog, set.newSchema(), OrreryException.NO_POSITION);
    session.permissions().requireCreate(schema.oid());
    if (schema.oid() == extension.schemaOid()) {
      return set.tag();
    }
    if (!extension.isRelocatable()) {
      throw OrreryException.notSupported(
          "extension \"%s\" does not support SET SCHEMA", extension.name());
    }
    if (TemporaryObjects.isTemporary(schema)) {
      throw OrreryException.notSupported("cannot move objects into or out of temporary schemas");
    }
    for (SystemRelation view : ExtensionViews.of(extension, catalog.systemRelations())) {
      if (catalog.relation(schema.oid(), view.name()) != null) {
        throw OrreryException.of(
            SqlState.DUPLICATE_TABLE,
            "relation \"%s\" already exists in schema \"%s\"",
            view.name(),
            schema.name());
      }
    }
    var change =
        new CatalogChange(catalog).dependOn(schema).put(extension.withSchema(schema.oid()));
    AvailableExtension available = AvailableExtension.find(extension.name());
    if (available != null
        && !(available.routines(schema.oid()).isEmpty()
            && available.domains(schema.oid()).isEmpty())) {
      requireFreeNames(available, schema.oid());
      // They keep their owners, and what ALTER has made of them.
      for (RoutineEntry made : available.routines(schema.oid())) {
        RoutineEntry routine = Objects.requireNonNullElse(catalog.routine(made.oid()), made);
        change.put(routine.with(schema.oid(), routine.name(), routine.ownerOid()));
      }
      for (TypeEntry made : available.domains(schema.oid())) {
        TypeEntry type = Objects.requireNonNullElse(catalog.definedType(made.oid()), made);
        change.put(type.withPlace(schema.oid(), type.name(), type.arrayName(), type.ownerOid()));
      }
    }
    session.apply(change);
    return set.tag();
  }

  /** Ties a user's object to an extension, or unties it. */
  String link(AlterStatement.LinkToExtension link) {
    if (link.isMember() && NO_MEMBERS.contains(link.kind())) {
      throw OrreryException.of(
          SqlState.INVALID_OBJECT_DEFINITION, "cannot add an object of this type to an extension");
    }
    ExtensionEntry extension =
        link.isMember() ? owned(link.extension()) : existing(link.extension());
    var target = Objects.requireNonNull(new OwnedTargets(session).find(link.kind(), link.object()));
    var address = ObjectAddress.of(target.classOid(), target.oid());
    CatalogValue catalog = session.catalog();
    CatalogEntry object = catalog.dependencies().holder(address);
    String described = new ObjectDescriptions(session).of(address);
    if (object == null
        || Oids.isBuiltIn(object.oid())
        || !address.equals(ObjectAddress.ofEntry(object))) {
      throw OrreryException.notSupported(
          "changing the extension of %s is not supported", described);
    }
    ExtensionLinkEntry present =
        catalog.all(ExtensionLinkEntry.class, object.oid()).stream()
            .filter(each -> each.isMember() == link.isMember())
            .filter(
                each ->
                    each.extensionOid() == extension.oid() || (link.isMember() && link.isAdded()))
            .findAny()
            .orElse(null);
    if (link.isMember()) {
      checkMember(link, extension, object, described, present);
    }
    var change = new CatalogChange(catalog).dependOn(object);
    if (link.isAdded() && present == null) {
      int oid = (int) session.tables().catalog().allocateOids(1);
      change.put(
          new ExtensionLinkEntry(
              oid, address.classOid(), address.oid(), extension.oid(), link.isMember()));
    } else if (!link.isAdded() && present != null) {
      change.remove(present);
    }
    session.apply(extension.isBuiltIn() ? change : change.dependOn(extension));
    return link.tag();
  }

  private void checkMember(
      AlterStatement.LinkToExtension link,
      ExtensionEntry extension,
      CatalogEntry object,
      String described,
      @Nullable ExtensionLinkEntry present) {
    String flaw = null;
    if (!link.isAdded() && present == null) {
      flaw = "%s is not a member of extension \"%s\"".formatted(described, extension.name());
    } else if (link.isAdded() && present != null) {
      CatalogEntry other =
          session
              .catalog()
              .dependencies()
              .holder(ObjectAddress.of(SystemClasses.PG_EXTENSION, present.extensionOid()));
      flaw =
          "%s is already a member of extension \"%s\""
              .formatted(described, Objects.requireNonNull(other).name());
    } else if (link.isAdded() && object.oid() == extension.schemaOid()) {
      flaw =
          "cannot add schema \"%s\" to extension \"%s\" because the schema contains the extension"
              .formatted(object.name(), extension.name());
    }
    if (flaw != null) {
      throw OrreryException.of(SqlState.OBJECT_NOT_IN_PREREQUISITE_STATE, "%s", flaw);
    }
  }

  private ExtensionEntry existing(String name) {
    ExtensionEntry extension = session.catalog().extension(name);
    if (extension == null) {
      throw OrreryException.of(SqlState.UNDEFINED_OBJECT, "extension \"%s\" does not exist", name);
    }
    return extension;
  }

  private ExtensionEntry owned(String name) {
    ExtensionEntry extension = existing(name);
    session.permissions().requireOwner(SecuredObject.of(session.catalog(), extension));
    return extension;
  }
}
