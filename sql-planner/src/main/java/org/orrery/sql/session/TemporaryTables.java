package org.orrery.sql.session;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.sql.catalog.ForeignKeyEntry;
import org.orrery.sql.catalog.Relation;
import org.orrery.sql.catalog.SchemaEntry;
import org.orrery.sql.catalog.SystemSchemas;
import org.orrery.sql.catalog.TableEntry;
import org.orrery.sql.catalog.TemporaryObjects;
import org.orrery.sql.parser.ast.DdlStatement.OnCommit;
import org.orrery.sql.parser.ast.Persistence;
import org.orrery.sql.parser.ast.QualifiedName;
import org.orrery.sql.privilege.Privilege;
import org.orrery.sql.role.Acting;

/** The temporary tables of a session: their schema, and what becomes of them at a commit. */
public final class TemporaryTables {

  private final SessionAccess session;

  /**
   * What a commit does to tables, by OID. Entries of tables that are gone, or were never committed,
   * stay.
   */
  private final Map<Integer, OnCommit> onCommit = new HashMap<>();

  /** A session's temporary tables; none at first. */
  public TemporaryTables(SessionAccess session) {
    this.session = session;
  }

  /** The session's schema, or null when it has none. */
  public @Nullable SchemaEntry schema() {
    return session.catalog().schema(session.temporarySchemaName());
  }

  /**
   * The schema of a new relation: the session's own for a temporary one.
   *
   * @param name as the statement has it
   */
  public static SchemaEntry creationSchema(
      SessionAccess session, QualifiedName name, Persistence persistence) {
    boolean isTemporary = persistence == Persistence.TEMPORARY;
    SchemaEntry schema =
        Names.creationSchema(
            session,
            isTemporary && name.schema() == null
                ? new QualifiedName(List.of(TemporaryObjects.ALIAS, name.name()), name.position())
                : name);
    String mistake = null;
    if (schema.equals(session.temporaryTables().schema())) {
      Acting.requireNoMaintenance(session.acting(), "create temporary table");
      if (persistence == Persistence.UNLOGGED) {
        mistake = "only temporary relations may be created in temporary schemas";
      }
    } else if (TemporaryObjects.isTemporary(schema)) {
      mistake = "cannot create relations in temporary schemas of other sessions";
    } else if (isTemporary) {
      mistake = "cannot create temporary relation in non-temporary schema";
    }
    if (mistake != null) {
      throw OrreryException.of(SqlState.INVALID_TABLE_DEFINITION, "%s", mistake)
          .at(name.position());
    }
    return schema;
  }

  /**
   * The schema of a new materialized view, which cannot be temporary.
   *
   * @throws OrreryException {@code 42501} for the schema of temporary tables
   */
  public static SchemaEntry lastingSchema(SessionAccess session, QualifiedName name) {
    SchemaEntry schema = creationSchema(session, name, Persistence.PERMANENT);
    if (TemporaryObjects.isTemporary(schema)) {
      throw OrreryException.of(
          SqlState.INSUFFICIENT_PRIVILEGE,
          "cannot create temporary table within security-restricted operation");
    }
    return schema;
  }

  /**
   * The session's schema, made when there is none.
   *
   * @throws OrreryException {@code 42501} for roles without TEMPORARY on the database
   */
  SchemaEntry required() {
    SchemaEntry schema = schema();
    if (schema == null) {
      if (!Privilege.TEMPORARY.isIn(session.permissions().privileges(session.database()))) {
        throw OrreryException.of(
            SqlState.INSUFFICIENT_PRIVILEGE,
            "permission denied to create temporary tables in database \"%s\"",
            session.databaseName());
      }
      schema =
          new SchemaEntry(
              (int) session.tables().catalog().allocateOids(1),
              session.temporarySchemaName(),
              SystemSchemas.POSTGRES_ROLE);
      session.put(schema);
    }
    return schema;
  }

  /**
   * The schema that an object of a command is moved to.
   *
   * @param from OID of the schema that the object is in
   * @throws OrreryException {@code 42501} for roles without CREATE on the schema, {@code 0A000} for
   *     temporary objects and schemas
   */
  public static SchemaEntry moveSchema(SessionAccess session, int from, String name) {
    SchemaEntry schema = session.searchPath().schema(session.catalog(), name);
    if (schema == null && !name.equals(TemporaryObjects.ALIAS)) {
      throw SchemaEntry.undefined(name);
    }
    if (schema != null) {
      session.permissions().requireCreate(schema.oid());
    }
    if (schema == null
        || TemporaryObjects.isTemporary(schema)
        || TemporaryObjects.isTemporary(session.catalog(), from)) {
      throw OrreryException.notSupported("cannot move objects into or out of temporary schemas");
    } else if (schema.oid() == SystemSchemas.PG_TOAST) {
      throw OrreryException.notSupported("cannot move objects into or out of TOAST schema");
    }
    return schema;
  }

  /** Whether a statement reads what a session takes along when it ends. */
  public static boolean isReadBy(SessionAccess session, PlannedStatement plan) {
    return plan.dependencies().stream()
        .anyMatch(
            each -> TemporaryObjects.isTemporary(session.catalog(), each.relation().schemaOid()));
  }

  /** Refuses the query of a materialized view that reads temporary tables: {@code 0A000}. */
  public static void refuse(SessionAccess session, PlannedStatement plan) {
    if (isReadBy(session, plan)) {
      throw OrreryException.notSupported(
          "materialized views must not use temporary tables or views");
    }
  }

  /** Notes what commits do to a new table. */
  public void created(int tableOid, OnCommit action) {
    if (action == OnCommit.DELETE_ROWS || action == OnCommit.DROP) {
      onCommit.put(tableOid, action);
    }
  }

  /** Empties or drops tables as they were created to be. */
  public void beforeCommit(Consumer<TableEntry> drop, Consumer<TableEntry> empty) {
    if (onCommit.isEmpty()) {
      return;
    }
    for (Map.Entry<Integer, OnCommit> each : Map.copyOf(onCommit).entrySet()) {
      if (!(session.catalog().relation(each.getKey()) instanceof TableEntry table)) {
        onCommit.remove(each.getKey());
      } else if (each.getValue() == OnCommit.DROP) {
        drop.accept(table);
      } else {
        requireUnreferenced(table);
        empty.accept(table);
      }
    }
  }

  /** A table is emptied at commits only together with all tables that reference it. */
  private void requireUnreferenced(TableEntry table) {
    for (ForeignKeyEntry key : session.catalog().referencing(table.oid())) {
      Relation other = session.catalog().relation(key.tableOid());
      if (other != null && !onCommit.containsKey(other.oid())) {
        throw OrreryException.notSupported("unsupported ON COMMIT and foreign key combination")
            .withDetail(
                "Table \"%s\" references \"%s\", but they do not have the same ON COMMIT setting."
                    .formatted(other.name(), table.name()));
      }
    }
  }
}
