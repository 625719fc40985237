package org.orrery.sql.command;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.Notice;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.data.type.SqlType;
import org.orrery.sql.cagg.AggregateChanges;
import org.orrery.sql.catalog.AvailableExtension;
import org.orrery.sql.catalog.Cascade;
import org.orrery.sql.catalog.CatalogValue;
import org.orrery.sql.catalog.Dependency;
import org.orrery.sql.catalog.ExtensionEntry;
import org.orrery.sql.catalog.ExtensionViews;
import org.orrery.sql.catalog.IndexEntry;
import org.orrery.sql.catalog.JobTables;
import org.orrery.sql.catalog.ObjectAddress;
import org.orrery.sql.catalog.Relation;
import org.orrery.sql.catalog.RelationKind;
import org.orrery.sql.catalog.RowTypes;
import org.orrery.sql.catalog.SchemaEntry;
import org.orrery.sql.catalog.SystemRelation;
import org.orrery.sql.catalog.SystemSchemas;
import org.orrery.sql.catalog.TableEntry;
import org.orrery.sql.catalog.TypeEntry;
import org.orrery.sql.catalog.ViewEntry;
import org.orrery.sql.command.drop.Drops;
import org.orrery.sql.dump.DumpCleaning;
import org.orrery.sql.job.JobStore;
import org.orrery.sql.parser.ast.DdlStatement.Drop;
import org.orrery.sql.parser.ast.ObjectKind;
import org.orrery.sql.parser.ast.ObjectReference;
import org.orrery.sql.parser.ast.QualifiedName;
import org.orrery.sql.pgcatalog.text.ObjectDescriptions;
import org.orrery.sql.pgcatalog.text.SqlNames;
import org.orrery.sql.role.SecuredObject;
import org.orrery.sql.session.NamedRelation;
import org.orrery.sql.session.Names;
import org.orrery.sql.session.SessionAccess;
import org.orrery.sql.session.TypeFinder;
import org.orrery.sql.timeseries.chunk.ChunkEdits;
import org.orrery.sql.timeseries.hypertable.HypertableRemoval;
import org.orrery.storage.api.lock.LockMode;

/** Finds and authorizes the relations, schemas, extensions and types that DROP names. */
final class DropCommands {

  private final SessionAccess session;

  DropCommands(SessionAccess session) {
    this.session = session;
  }

  String drop(Drop drop, boolean isBlock) {
    if (drop.concurrently()) {
      checkConcurrent(drop, isBlock);
    }
    var named = new ArrayList<ObjectAddress>();

    for (ObjectReference reference : drop.objects()) {
      ObjectAddress object = find(drop, reference);
      if (object != null) {
        named.add(object);
      }
    }
    named.forEach(object -> requireWhole(object, named));
    ExtensionEntry timescaledb = session.catalog().extension(ExtensionEntry.TIMESCALEDB);
    SchemaEntry home =
        timescaledb == null
            ? null
            : session.catalog().schema(timescaledb.shownSchemaOid(session.catalog()));
    new Drops(session).drop(named, drop.cascade());
    if (timescaledb != null
        && home != null
        && drop.cascade()
        && named.contains(ObjectAddress.of(home))) {
      dropIfUnused(timescaledb);
    }

    return "DROP " + drop.kind().sql();
  }

  /**
   * {@code timescaledb} goes with its schema, unless other schemas have something that needs it.
   */
  private void dropIfUnused(ExtensionEntry timescaledb) {
    ObjectAddress extension = ObjectAddress.of(timescaledb);
    if (session.catalog().hypertables().isEmpty()
        && new JobStore(session).jobs().stream().allMatch(job -> job.id() < JobTables.FIRST_ID)
        && new Cascade(session.catalog(), List.of(extension)).needing().isEmpty()) {
      notice("drop cascades to extension " + timescaledb.name());
      new Drops(session).dropSilently(extension);
    }
  }

  /** A continuous aggregate is dropped by its name, not by the names of its parts alone. */
  private void requireWhole(ObjectAddress object, List<ObjectAddress> named) {
    CatalogValue catalog = session.catalog();
    for (ObjectAddress other :
        catalog.dependencies().dependents(object, Dependency.Kind.COMPANION)) {
      if (catalog.continuousAggregate(other.oid()) != null
          && !named.contains(other)
          && catalog.relation(other.oid()) instanceof ViewEntry view) {
        throw Cascade.required(
            new ObjectDescriptions(session).of(object), "continuous aggregate " + view.name());
      }
    }
  }

  private @Nullable ObjectAddress find(Drop drop, ObjectReference reference) {
    QualifiedName name = reference.name();
    return switch (drop.kind()) {
      case TABLE, VIEW, MATERIALIZED_VIEW, INDEX, SEQUENCE, FOREIGN_TABLE ->
          findRelation(drop, name);
      case SCHEMA -> {
        SchemaEntry schema = session.catalog().schema(name.name());
        if (schema == null) {
          skipOrFail(drop, SqlState.INVALID_SCHEMA_NAME_3F000, "schema", name);
          yield null;
        }
        session.permissions().requireOwner(SecuredObject.of(schema));
        if (SystemSchemas.isSystem(schema.oid())) {
          throw Cascade.builtIn("schema " + schema.name());
        }
        yield ObjectAddress.of(schema);
      }
      case EXTENSION -> {
        ExtensionEntry extension = session.catalog().extension(name.name());
        if (extension == null) {
          skipOrFail(drop, SqlState.UNDEFINED_OBJECT, "extension", name);
          yield null;
        }
        session.permissions().requireOwner(SecuredObject.of(session.catalog(), extension));
        if (extension.isBuiltIn()) {
          throw Cascade.builtIn("extension " + extension.name());
        }
        new HypertableRemoval(session).before(extension, drop.cascade());
        new DumpCleaning(session).beforeDrop(extension);
        yield ObjectAddress.of(extension);
      }
      case TYPE, DOMAIN -> findType(drop, reference);

      default -> throw drop.unsupported("DROP " + drop.kind().sql());
    };
  }

  private @Nullable ObjectAddress findType(Drop drop, ObjectReference reference) {
    QualifiedName name = reference.name();
    SqlType type = TypeFinder.find(session, name);
    AvailableExtension extension = type == null ? null : AvailableExtension.ofType(type.oid());
    if (!AvailableExtension.isCreated(session.catalog(), extension)) {
      skipOrFail(drop, SqlState.UNDEFINED_OBJECT, "type", name);
      return null;
    }
    if (type != null
        && drop.kind() == ObjectKind.DOMAIN
        && type.variety() != SqlType.Variety.DOMAIN) {
      throw OrreryException.of(
          SqlState.WRONG_OBJECT_TYPE, "\"%s\" is not a domain", name.display());
    }
    if (type != null) {
      SqlType named = reference.argumentTypes() == null ? null : type.array();
      refuseBuiltIn(named == null ? type : named, extension);
    }
    TypeEntry entry = TypeFinder.findDefined(session, name, LockMode.ACCESS_EXCLUSIVE);
    type = TypeFinder.find(session, name);
    if (type == null) {
      skipOrFail(drop, SqlState.UNDEFINED_OBJECT, "type", name);
      return null;
    }
    if (entry != null) {
      session.permissions().requireDropper(TypeFinder.secured(session, entry), entry.schemaOid());
    }
    SqlType array = reference.argumentTypes() == null ? null : type.array();
    return ObjectAddress.type((array == null ? type : array).oid());
  }

  /** Refuses a type that comes with the system, with one of its relations or with an extension. */
  private void refuseBuiltIn(SqlType type, @Nullable AvailableExtension extension) {
    Relation relation = RowTypes.relation(session.catalog(), type);
    if (type.isDefined() && extension == null && !(relation instanceof SystemRelation)) {
      return;
    }
    session.permissions().requireOwner(TypeFinder.secured(session, type));
    String words = "type " + SqlNames.type(session.catalog(), session.searchPath(), type);
    if (extension != null) {
      throw Cascade.required(words, "extension " + extension.sqlName());
    }
    throw relation instanceof SystemRelation system && system.isView()
        ? Cascade.required(
            words, "view " + SqlNames.relation(session.catalog(), session.searchPath(), system))
        : Cascade.builtIn(words);
  }

  private @Nullable ObjectAddress findRelation(Drop drop, QualifiedName name) {
    ObjectKind kind = drop.kind();
    String noun = kind.display();
    if (Names.find(session, name) instanceof TableEntry table
        && session.permissions().mayLock(table)) {
      new Drops(session).lockParent(table);
    }
    Relation relation = Names.findLocked(session, name, LockMode.ACCESS_EXCLUSIVE);
    String extension = relation == null ? null : ExtensionViews.extension(relation.oid());
    if (extension != null) {
      throw Cascade.required(noun + " " + name.display(), "extension " + extension);
    }
    IndexEntry index = relation == null ? lockedIndex(name, drop.concurrently()) : null;
    NamedRelation found = NamedRelation.find(session, name);
    if (found == null) {
      if (name.schema() != null
          && session.searchPath().schema(session.catalog(), name.schema()) == null) {
        throw SchemaEntry.undefined(name.schema());
      }
      skipOrFail(
          drop,
          kind == ObjectKind.INDEX ? SqlState.UNDEFINED_OBJECT : SqlState.UNDEFINED_TABLE,
          noun,
          name);
      return null;
    }
    if ((kind == ObjectKind.VIEW || kind == ObjectKind.TABLE) && !drop.cascade()) {
      new DumpCleaning(session).beforeDrop(relation);
    }
    boolean isAggregate =
        relation != null && AggregateChanges.isAggregate(session.catalog(), relation);
    if (kind == ObjectKind.VIEW && isAggregate) {
      requireOwner(relation, null);
      throw AggregateChanges.viewCommand("DROP VIEW");
    }
    ObjectKind word = found.kind().word();
    if (kind != word && !(isAggregate && kind == ObjectKind.MATERIALIZED_VIEW)) {
      throw found
          .isNot(RelationKind.withArticle(kind))
          .withHint(
              "Use DROP %s to remove %s.".formatted(word.sql(), RelationKind.withArticle(word)));
    }
    requireOwner(relation, index);
    if (relation instanceof SystemRelation system) {
      throw Names.ofSystem(system);
    } else if (index == null) {
      return ObjectAddress.relation(Objects.requireNonNull(relation).oid());
    } else if (drop.concurrently() && found.kind() == RelationKind.PARTITIONED_INDEX) {
      throw OrreryException.notSupported(
          "cannot drop partitioned index \"%s\" concurrently", index.name());
    }
    new ChunkEdits(session).requireDroppable(index);
    return ObjectAddress.of(index);
  }

  /** The owner of a schema may drop what is in it. */
  private void requireOwner(@Nullable Relation relation, @Nullable IndexEntry index) {
    int schemaOid = relation != null ? relation.schemaOid() : index == null ? 0 : index.schemaOid();
    SchemaEntry schema = session.catalog().schema(schemaOid);
    if (schema != null && session.permissions().owns(SecuredObject.of(schema))) {
      return;
    }
    if (relation != null) {
      session.permissions().requireOwner(relation);
    } else if (index != null) {
      session.permissions().requireOwner(SecuredObject.of(session.catalog(), index));
    }
  }

  /** An index by name, its table locked. */
  private @Nullable IndexEntry lockedIndex(QualifiedName name, boolean isConcurrent) {
    IndexEntry index = Names.findIndex(session, name);
    Relation table = index == null ? null : session.catalog().relation(index.tableOid());
    if (table != null) {
      requireOwner(null, index);
      if (isConcurrent) {
        session.awaitHolders(table, LockMode.ACCESS_EXCLUSIVE);
      }
      session.lock(table, LockMode.ACCESS_EXCLUSIVE);
    }
    return new ChunkEdits(session).findIndex(name);
  }

  private void skipOrFail(Drop drop, SqlState state, String noun, QualifiedName name) {
    // PostgreSQL shows the schema of types alone.
    boolean isType = noun.equals("type") || noun.equals("domain");
    String shown = isType ? name.display() : name.name();
    String message = noun + " \"" + shown + "\" does not exist";
    if (!drop.ifExists()) {
      throw OrreryException.of(state, "%s", message);
    }
    notice(message + ", skipping");
  }

  private void notice(String message) {
    session.notice(Notice.notice(message));
  }

  private void checkConcurrent(Drop drop, boolean isBlock) {
    if (drop.objects().size() > 1) {
      throw OrreryException.notSupported(
          "DROP INDEX CONCURRENTLY does not support dropping multiple objects");
    }
    if (drop.cascade()) {
      throw OrreryException.notSupported("DROP INDEX CONCURRENTLY does not support CASCADE");
    }
    if (isBlock) {
      throw session.notAlone("DROP INDEX CONCURRENTLY");
    }
  }
}
