package org.orrery.sql.command.type;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.Invariant;
import org.orrery.base.error.Notice;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.data.form.Typmods;
import org.orrery.data.type.Oids;
import org.orrery.data.type.SqlType;
import org.orrery.data.type.TypeNames;
import org.orrery.sql.catalog.AvailableExtension;
import org.orrery.sql.catalog.Catalog;
import org.orrery.sql.catalog.CatalogChange;
import org.orrery.sql.catalog.ChunkNames;
import org.orrery.sql.catalog.ColumnCollations;
import org.orrery.sql.catalog.ColumnErrors;
import org.orrery.sql.catalog.IndexEntry;
import org.orrery.sql.catalog.ObjectAddress;
import org.orrery.sql.catalog.Relation;
import org.orrery.sql.catalog.RowTypes;
import org.orrery.sql.catalog.SchemaEntry;
import org.orrery.sql.catalog.SequenceEntry;
import org.orrery.sql.catalog.SystemSchemas;
import org.orrery.sql.catalog.TypeEntry;
import org.orrery.sql.command.role.Ownership;
import org.orrery.sql.parser.ast.DdlStatement.CreateCompositeType;
import org.orrery.sql.parser.ast.ObjectKind;
import org.orrery.sql.parser.ast.QualifiedName;
import org.orrery.sql.parser.ast.RoleName;
import org.orrery.sql.parser.ast.TableElement;
import org.orrery.sql.pgcatalog.text.SqlNames;
import org.orrery.sql.session.Names;
import org.orrery.sql.session.SessionAccess;
import org.orrery.sql.session.StatementPlanner.TypeReference;
import org.orrery.sql.session.TemporaryTables;
import org.orrery.sql.session.TypeFinder;
import org.orrery.storage.api.lock.LockMode;

/** CREATE TYPE … AS (…), and what can be done to every type: renaming, moving, another owner. */
public final class TypeCommands {

  private final SessionAccess session;

  public TypeCommands(SessionAccess session) {
    this.session = session;
  }

  /** CREATE TYPE name AS (fields). */
  public String create(CreateCompositeType create) {
    var fields = new ArrayList<TypeEntry.Field>();
    var names = new HashSet<String>();
    for (TableElement.ColumnDefinition column : create.columns()) {
      if (!names.add(column.name())) {
        throw ColumnErrors.repeated(column.name());
      }
      TypeReference type = type(column);
      fields.add(
          new TypeEntry.Field(
              fields.size() + 1,
              column.name(),
              type.type().oid(),
              type.typmod(),
              collation(type, column.collation())));
    }
    int schema = Names.creationSchema(session, create.name()).oid();
    String name = create.name().name();
    if (session.catalog().relation(schema, name) instanceof SequenceEntry
        || session.catalog().find(IndexEntry.class, schema, name) != null) {
      throw Names.duplicate(name);
    }
    int relation = (int) session.tables().catalog().allocateOids(1);
    define(create.name(), new TypeEntry.Composite(relation, fields, fields.size()));
    return "CREATE TYPE";
  }

  TypeReference type(TableElement.ColumnDefinition column) {
    if (column.type() == null) {
      throw OrreryException.notSupported("columns without type are not supported")
          .at(column.position());
    }
    TypeReference type = session.planner().type(column.type(), session.planning());
    if (type.type().variety() == SqlType.Variety.PSEUDO) {
      throw OrreryException.of(
          SqlState.INVALID_TABLE_DEFINITION,
          "column \"%s\" has pseudo-type %s",
          column.name(),
          TypeNames.format(type.type(), Typmods.NONE));
    }
    TypeFinder.use(session, type.type());
    return type;
  }

  /** Makes a type under a name that is free. */
  void define(QualifiedName name, TypeEntry.Definition definition) {
    SchemaEntry schema = Names.creationSchema(session, name);
    TypeEntry type = blank(schema, name.name()).with(definition);
    session.apply(new CatalogChange(session.catalog()).dependOn(schema).put(type));
  }

  /** A shell under a name that is free; the shell that has the name already, if there is one. */
  TypeEntry blank(SchemaEntry schema, String name) {
    SqlType known = session.catalog().type(schema.name(), name);
    TypeEntry shell =
        known != null && known.isShell() ? session.catalog().definedType(known.oid()) : null;
    if (shell != null) {
      TypeFinder.requireOwner(session, shell);
      return shell;
    }
    checkFree(schema, name);
    int oid = (int) session.tables().catalog().allocateOids(2);
    return new TypeEntry(
        oid,
        schema.oid(),
        name,
        session.currentRole().oid(),
        oid + 1,
        arrayName(session.catalog(), schema, name),
        new TypeEntry.Shell());
  }

  /** Tables have types of their names, too. An array type makes way by taking another name. */
  private void checkFree(SchemaEntry schema, String name) {
    for (TypeEntry other : List.copyOf(session.catalog().definedTypes())) {
      if (other.schemaOid() == schema.oid() && other.arrayName().equals(name)) {
        put(
            other.withPlace(
                other.schemaOid(),
                other.name(),
                arrayName(session.catalog(), schema, name),
                other.ownerOid()));
      }
    }
    SqlType taken = session.catalog().type(schema.name(), name);
    if ((taken != null
            && AvailableExtension.isCreated(
                session.catalog(), AvailableExtension.ofType(taken.oid())))
        || hasRowType(session.catalog().relation(schema.oid(), name))) {
      throw OrreryException.of(SqlState.DUPLICATE_OBJECT, "type \"%s\" already exists", name);
    }
  }

  private static boolean hasRowType(@Nullable Relation relation) {
    return relation != null && RowTypes.oid(relation) != 0;
  }

  private static String arrayName(Catalog catalog, SchemaEntry schema, String name) {
    String candidate = name;
    for (int i = 0; i < Typmods.NAME_BYTES_MAX; i++) {
      candidate = ChunkNames.cut("_" + candidate);
      if (!candidate.equals(name) && catalog.type(schema.name(), candidate) == null) {
        return candidate;
      }
    }
    throw OrreryException.of(
        SqlState.DUPLICATE_OBJECT, "could not form array type name for type \"%s\"", name);
  }

  /** ALTER TYPE or DOMAIN … RENAME TO. */
  public void rename(ObjectKind kind, QualifiedName name, String newName) {
    TypeEntry type = find(kind, name);
    SchemaEntry schema = schema(type);
    checkFree(schema, newName);
    String arrayName = arrayName(session.catalog(), schema, newName);
    put(type.withPlace(type.schemaOid(), newName, arrayName, type.ownerOid()));
  }

  /** ALTER TYPE or DOMAIN … SET SCHEMA. */
  public void move(ObjectKind kind, QualifiedName name, String newSchema) {
    TypeEntry type = find(kind, name);
    SchemaEntry schema = TemporaryTables.moveSchema(session, type.schemaOid(), newSchema);
    if (type.schemaOid() != schema.oid()) {
      if (session.catalog().type(schema.name(), type.name()) != null) {
        throw OrreryException.of(
            SqlState.DUPLICATE_OBJECT,
            "type \"%s\" already exists in schema \"%s\"",
            type.name(),
            schema.name());
      }
      String arrayName = arrayName(session.catalog(), schema, type.name());
      put(type.withPlace(schema.oid(), type.name(), arrayName, type.ownerOid()));
    }
  }

  /** ALTER TYPE or DOMAIN … OWNER TO. */
  public void owner(ObjectKind kind, QualifiedName name, RoleName owner) {
    var ownership = new Ownership(session);
    SqlType named = TypeFinder.find(session, name);
    if (named != null && Oids.isBuiltIn(named.oid()) && !named.isArray()) {
      TypeEntry domain = session.catalog().definedType(named.oid());
      if (domain != null && domain.schemaOid() != SystemSchemas.INFORMATION_SCHEMA) {
        ownership.give(domain, owner);
        return;
      }
      if (kind == ObjectKind.TYPE
          && ownership.giveMember(kind, ObjectAddress.type(named.oid()), named.name(), owner)) {
        return;
      }
    }
    ownership.give(find(kind, name), owner);
  }

  void put(TypeEntry type) {
    session.put(type);
  }

  private SchemaEntry schema(TypeEntry type) {
    SchemaEntry schema = session.catalog().schema(type.schemaOid());
    if (schema == null) {
      throw Invariant.broken("type without schema: " + type.name());
    }
    return schema;
  }

  private TypeEntry find(ObjectKind kind, QualifiedName name) {
    if (kind == ObjectKind.DOMAIN) {
      return owned(session, name, SqlType.Variety.DOMAIN, "a domain", LockMode.ACCESS_EXCLUSIVE);
    }
    SqlType named = TypeFinder.find(session, name);
    SqlType element = named != null && named.isArray() ? named.element() : null;
    if (named != null && element != null) {
      throw OrreryException.of(
              SqlState.WRONG_OBJECT_TYPE, "cannot alter array type %s", TypeNames.format(named, -1))
          .withHint(
              "You can alter type "
                  + TypeNames.format(element, -1)
                  + ", which will alter the array type as well.");
    }
    if (named != null && RowTypes.relation(session.catalog(), named) != null) {
      throw OrreryException.of(
              SqlState.WRONG_OBJECT_TYPE, "%s is a table's row type", TypeNames.format(named, -1))
          .withHint("Use ALTER TABLE instead.");
    }
    return TypeFinder.owned(session, name, LockMode.ACCESS_EXCLUSIVE);
  }

  /** A type of one sort that the role may change; {@code sort} has its article. */
  static TypeEntry owned(
      SessionAccess session,
      QualifiedName name,
      SqlType.Variety variety,
      String sort,
      LockMode mode) {
    SqlType named = TypeFinder.find(session, name);
    if (named != null && named.variety() != variety) {
      throw OrreryException.of(
          SqlState.WRONG_OBJECT_TYPE,
          "%s is not %s",
          SqlNames.type(session.catalog(), session.searchPath(), named),
          sort);
    }
    return TypeFinder.owned(session, name, mode);
  }

  static void notice(SessionAccess session, SqlState state, String message) {
    session.notice(Notice.notice(state, message));
  }

  /** The collation of an attribute. */
  int collation(TypeReference type, @Nullable QualifiedName clause) {
    return ColumnCollations.declared(session.catalog(), session.searchPath(), type.type(), clause);
  }
}
