package org.orrery.sql.command;

import java.util.Comparator;
import java.util.List;
import org.orrery.base.error.Notice;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.sql.catalog.CatalogKeys;
import org.orrery.sql.catalog.RoleEntry;
import org.orrery.sql.catalog.SchemaEntry;
import org.orrery.sql.catalog.SystemSchemas;
import org.orrery.sql.catalog.UniqueName;
import org.orrery.sql.job.JobStore;
import org.orrery.sql.parser.ast.AlterStatement;
import org.orrery.sql.parser.ast.DdlStatement;
import org.orrery.sql.parser.ast.DdlStatement.CreateSchema;
import org.orrery.sql.parser.ast.QualifiedName;
import org.orrery.sql.parser.ast.RoleName;
import org.orrery.sql.parser.ast.Statement;
import org.orrery.sql.parser.deparse.Deparser;
import org.orrery.sql.privilege.Privilege;
import org.orrery.sql.role.Acting;
import org.orrery.sql.role.SecuredObject;
import org.orrery.sql.session.Roles;
import org.orrery.sql.session.SessionAccess;
import org.orrery.sql.timeseries.chunk.ChunkSchemas;

/** CREATE SCHEMA and ALTER SCHEMA … RENAME. */
final class SchemaCommands {

  private final SessionAccess session;

  SchemaCommands(SessionAccess session) {
    this.session = session;
  }

  String create(CreateSchema create, CommandRunner commands) {
    RoleName owner = create.authorization();
    String given = create.name();
    RoleEntry role = owner == null ? session.currentRole() : Roles.find(session, owner);
    String name = given != null ? given : role.name();
    session.permissions().require(session.database(), Privilege.CREATE.bit());
    session.permissions().requireMember(role);
    checkName(name);
    if (session.catalog().schema(name) == null) {
      session.reserve(new UniqueName(CatalogKeys.SCHEMA, 0, name));
    }
    if (session.catalog().schema(name) != null) {
      if (!create.ifNotExists()) {
        throw OrreryException.of(SqlState.DUPLICATE_SCHEMA, "schema \"%s\" already exists", name);
      }
      notice(SqlState.DUPLICATE_SCHEMA, "schema \"" + name + "\" already exists, skipping");
      return "CREATE SCHEMA";
    }
    int oid = (int) session.tables().catalog().allocateOids(1);
    session.put(new SchemaEntry(oid, name, role.oid()));
    if (!create.elements().isEmpty()) {
      create.elements().forEach(each -> requireWithin(name, each));
      List<? extends Statement> elements =
          create.elements().stream().sorted(Comparator.comparingInt(SchemaCommands::turn)).toList();
      runWithin(name, role, () -> elements.forEach(each -> commands.run(each, true)));
    }
    return "CREATE SCHEMA";
  }

  /** When an element of CREATE SCHEMA runs, so that it may name later elements of other sorts. */
  private static int turn(Statement element) {
    return switch (element) {
      case DdlStatement.CreateSequence _ -> 0;
      case DdlStatement.CreateTable _ -> 1;
      case DdlStatement.CreateView _ -> 2;
      case DdlStatement.CreateIndex _ -> 3;
      case DdlStatement.CreateTrigger _ -> 4;
      default -> 5;
    };
  }

  private static void requireWithin(String schema, Statement element) {
    QualifiedName name =
        switch (element) {
          case DdlStatement.CreateSequence create -> create.name();
          case DdlStatement.CreateTable create -> create.name();
          case DdlStatement.CreateView create -> create.name();
          case DdlStatement.CreateIndex create -> create.table();
          case DdlStatement.CreateTrigger create -> create.table();
          default -> null;
        };
    if (name != null && name.schema() != null && !schema.equals(name.schema())) {
      throw OrreryException.of(
          SqlState.INVALID_SCHEMA_DEFINITION,
          "CREATE specifies a schema (%s) different from the one being created (%s)",
          name.schema(),
          schema);
    }
  }

  private static void checkName(String name) {
    if (name.startsWith("pg_")) {
      throw OrreryException.of(SqlState.RESERVED_NAME, "unacceptable schema name \"%s\"", name)
          .withDetail("The prefix \"pg_\" is reserved for system schemas.");
    }
  }

  /** RENAME TO; jobs know their functions by their names. */
  void rename(AlterStatement.RenameObject rename) {
    String name = rename.object().name().name();
    SchemaEntry schema = session.catalog().schema(name);
    if (schema == null) {
      throw SchemaEntry.undefined(name);
    }
    session.permissions().requireOwner(SecuredObject.of(schema));
    session.permissions().require(session.database(), Privilege.CREATE.bit());
    checkName(rename.newName());
    if (session.catalog().schema(rename.newName()) != null) {
      throw OrreryException.of(
          SqlState.DUPLICATE_SCHEMA, "schema \"%s\" already exists", rename.newName());
    }
    if (SystemSchemas.isSystem(schema.oid())) {
      throw OrreryException.notSupported("renaming of system schemas is not supported");
    }
    var jobs = new JobStore(session);
    session.catalog().routines().stream()
        .filter(routine -> routine.schemaOid() == schema.oid())
        .forEach(routine -> jobs.move(routine, rename.newName(), routine.name()));
    session.put(new SchemaEntry(schema.oid(), rename.newName(), schema.ownerOid()));
    ChunkSchemas.rename(session, name, rename.newName());
  }

  /** Runs statements as the owner of a schema, which unqualified names are looked up in first. */
  private void runWithin(String schema, RoleEntry owner, Runnable statements) {
    String path = session.settings().text("search_path");
    String within = Deparser.identifier(schema) + ", pg_temp" + (path.isBlank() ? "" : ", " + path);
    Runnable resetPath = session.settings().setWhile("search_path", within);
    try {
      session.runner().refresh();
      session.actingAs(owner.oid(), Acting.Reason.ROUTINE, statements);
    } finally {
      resetPath.run();
      session.runner().refresh();
    }
  }

  private void notice(SqlState state, String message) {
    session.notice(Notice.notice(state, message));
  }
}
