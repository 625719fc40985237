package org.orrery.sql.command.object;

import java.util.List;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.Notice;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.sql.catalog.Catalog;
import org.orrery.sql.catalog.ServerEntry;
import org.orrery.sql.catalog.UserMappingEntry;
import org.orrery.sql.command.drop.Drops;
import org.orrery.sql.parser.ast.ObjectKind;
import org.orrery.sql.parser.ast.ObjectStatement;
import org.orrery.sql.parser.ast.ObjectStatement.OptionEdit;
import org.orrery.sql.parser.ast.RoleName;
import org.orrery.sql.privilege.Privilege;
import org.orrery.sql.role.SecuredObject;
import org.orrery.sql.session.Roles;
import org.orrery.sql.session.SessionAccess;
import org.orrery.sql.timeseries.hypertable.DataNodes;

/** CREATE, ALTER and DROP USER MAPPING. */
final class UserMappingCommands {

  private final SessionAccess session;
  private final NamedObjects named;

  UserMappingCommands(SessionAccess session) {
    this.session = session;
    this.named = new NamedObjects(session);
  }

  void create(ObjectStatement.CreateUserMapping create) {
    if (skipsForDataNode(create.role(), create.server())) {
      return;
    }
    UserMappingEntry wanted = wanted(create.role(), create.server());
    requireRights(wanted);
    if (stored(wanted) == null) {
      put(named.newOid(), wanted, create.options());
      return;
    }
    String message =
        "user mapping for \"%s\" already exists for server \"%s\""
            .formatted(wanted.roleName(session.catalog()), create.server());
    if (!create.ifNotExists()) {
      throw OrreryException.of(SqlState.DUPLICATE_OBJECT, "%s", message);
    }
    session.notice(Notice.notice(SqlState.DUPLICATE_OBJECT, message + ", skipping"));
  }

  void alter(ObjectStatement.AlterUserMapping alter) {
    if (skipsForDataNode(alter.role(), alter.server())) {
      return;
    }
    UserMappingEntry mapping = existing(wanted(alter.role(), alter.server()));
    put(mapping.oid(), mapping, alter.options());
  }

  void drop(ObjectStatement.DropUserMapping drop) {
    if (!drop.ifExists() && skipsForDataNode(drop.role(), drop.server())) {
      return;
    }
    String missing = drop.ifExists() ? missing(drop.role(), drop.server()) : null;
    if (missing == null) {
      new Drops(session).dropEntries(List.of(existing(wanted(drop.role(), drop.server()))), true);
    } else {
      session.notice(Notice.notice(missing + ", skipping"));
    }
  }

  private boolean skipsForDataNode(RoleName role, String server) {
    if (!DataNodes.isMeant(session, server)) {
      return false;
    }
    if (role.kind() != RoleName.Kind.PUBLIC) {
      var _ = Roles.find(session, role);
    }
    session.notice(Notice.notice("data node \"" + server + "\" needs no user mapping, skipping"));
    return true;
  }

  /** Words for the first of role, server and mapping that does not exist; null when all do. */
  private @Nullable String missing(RoleName role, String server) {
    if (role.kind() == RoleName.Kind.NAMED && session.catalog().role(role.name()) == null) {
      return "role \"" + role.name() + "\" does not exist";
    }
    if (session.catalog().find(ServerEntry.class, 0, server) == null) {
      return "server \"" + server + "\" does not exist";
    }
    UserMappingEntry wanted = wanted(role, server);
    return stored(wanted) == null ? undefined(wanted) : null;
  }

  private String undefined(UserMappingEntry wanted) {
    Catalog catalog = session.catalog();
    return "user mapping for \"%s\" does not exist for server \"%s\""
        .formatted(wanted.roleName(catalog), wanted.server(catalog).name());
  }

  /** A mapping of a role and a server, without an OID and options. */
  private UserMappingEntry wanted(RoleName role, String server) {
    int roleOid = role.kind() == RoleName.Kind.PUBLIC ? 0 : Roles.find(session, role).oid();
    return new UserMappingEntry(
        0, named.existing(ObjectKind.SERVER, server).oid(), roleOid, List.of());
  }

  private @Nullable UserMappingEntry stored(UserMappingEntry wanted) {
    return session.catalog().find(UserMappingEntry.class, wanted.namespace(), wanted.name());
  }

  private UserMappingEntry existing(UserMappingEntry wanted) {
    UserMappingEntry mapping = stored(wanted);
    if (mapping == null) {
      throw OrreryException.of(SqlState.UNDEFINED_OBJECT, "%s", undefined(wanted));
    }
    requireRights(mapping);
    return mapping;
  }

  /** The server's owner maps everybody; a role that may use the server maps itself. */
  private void requireRights(UserMappingEntry mapping) {
    SecuredObject server = SecuredObject.of(mapping.server(session.catalog()));
    if (mapping.roleOid() != session.currentRole().oid()) {
      session.permissions().requireOwner(server);
    } else if (!session.permissions().owns(server)) {
      session.permissions().require(server, Privilege.USAGE.bit());
    }
  }

  private void put(int oid, UserMappingEntry before, List<OptionEdit> edits) {
    ServerEntry server = before.server(session.catalog());
    int validator = server.wrapper(session.catalog()).validatorOid();
    List<String> options =
        ForeignOptions.edited(session, before.options(), edits, validator, before.classOid());
    named.put(new UserMappingEntry(oid, server.oid(), before.roleOid(), options), server);
  }
}
