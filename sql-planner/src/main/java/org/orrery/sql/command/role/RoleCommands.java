package org.orrery.sql.command.role;

import static org.orrery.sql.catalog.RoleEntry.Attribute.BYPASSRLS;
import static org.orrery.sql.catalog.RoleEntry.Attribute.CREATEDB;
import static org.orrery.sql.catalog.RoleEntry.Attribute.CREATEROLE;
import static org.orrery.sql.catalog.RoleEntry.Attribute.INHERIT;
import static org.orrery.sql.catalog.RoleEntry.Attribute.LOGIN;
import static org.orrery.sql.catalog.RoleEntry.Attribute.REPLICATION;
import static org.orrery.sql.catalog.RoleEntry.Attribute.SUPERUSER;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.Notice;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.base.password.Md5Password;
import org.orrery.base.password.StoredPassword;
import org.orrery.base.setting.SettingValue;
import org.orrery.data.LongVector;
import org.orrery.data.PhysicalKind;
import org.orrery.data.Vector;
import org.orrery.data.form.Typmods;
import org.orrery.data.type.BuiltinTypes;
import org.orrery.data.type.Oids;
import org.orrery.sql.catalog.Cascade;
import org.orrery.sql.catalog.CatalogChange;
import org.orrery.sql.catalog.MembershipEntry;
import org.orrery.sql.catalog.RoleEntry;
import org.orrery.sql.catalog.RoleEntry.Attribute;
import org.orrery.sql.catalog.RoleSettingsEntry;
import org.orrery.sql.parser.ast.AlterStatement.RenameObject;
import org.orrery.sql.parser.ast.Expression;
import org.orrery.sql.parser.ast.Option;
import org.orrery.sql.parser.ast.RoleName;
import org.orrery.sql.parser.ast.RoleStatement;
import org.orrery.sql.session.Roles;
import org.orrery.sql.session.SessionAccess;

/** CREATE, ALTER and DROP ROLE. */
public final class RoleCommands {

  private final SessionAccess session;

  public RoleCommands(SessionAccess session) {
    this.session = session;
  }

  /** Runs a statement on roles or privileges; its command tag. */
  public String run(RoleStatement statement) {
    return switch (statement) {
      case RoleStatement.CreateRole create -> create(create);
      case RoleStatement.AlterRole alter -> alter(alter);
      case RoleStatement.DropRole drop -> drop(drop);
      case RoleStatement.AlterRoleSet set -> new RoleSettingCommands(session).alterRole(set);
      case RoleStatement.GrantPrivileges grant -> new GrantCommand(session).run(grant);
      case RoleStatement.GrantRole grant -> new MembershipCommands(session).run(grant);
      case RoleStatement.AlterDefaultPrivileges alter ->
          new DefaultPrivilegesCommand(session).run(alter);
      case RoleStatement.ReassignOwned reassign -> new OwnedObjects(session).reassign(reassign);
      case RoleStatement.DropOwned drop -> new OwnedObjects(session).drop(drop);
    };
  }

  private String create(RoleStatement.CreateRole create) {
    RoleEntry current = session.currentRole();
    int oid = (int) session.tables().catalog().allocateOids(1);
    Set<Attribute> attributes = create.login() ? Set.of(INHERIT, LOGIN) : Set.of(INHERIT);
    RoleEntry role = with(RoleEntry.of(oid, create.name(), attributes), create.options());
    if (!current.isSuperuser()) {
      if (role.isSuperuser()) {
        throw Roles.denied("must be superuser to create superusers");
      }
      if (role.is(REPLICATION)) {
        throw Roles.denied("must be superuser to create replication users");
      }
      if (role.is(BYPASSRLS)) {
        throw Roles.denied("must be superuser to create bypassrls users");
      }
      if (!current.is(CREATEROLE)) {
        throw Roles.denied("permission denied to create role");
      }
    }
    Roles.checkNotReserved(create.name(), "Role names starting with \"pg_\" are reserved.");
    checkFree(create.name());
    session.put(role);
    var memberships = new MembershipCommands(session);
    for (Option option : create.options()) {
      switch (option.name()) {
        case "addroleto" ->
            roles(option).forEach(each -> memberships.add(each, List.of(role), false, current));
        case "rolemembers" -> memberships.add(role, roles(option), false, current);
        case "adminmembers" -> memberships.add(role, roles(option), true, current);
        default -> {
          // Options of the role itself are already in its entry.
        }
      }
    }
    return "CREATE ROLE";
  }

  private void checkFree(String name) {
    if (session.catalog().role(name) != null) {
      throw OrreryException.of(SqlState.DUPLICATE_OBJECT, "role \"%s\" already exists", name);
    }
  }

  /** The roles of a list; an empty word stands for the role that runs the statement. */
  private List<RoleEntry> roles(Option option) {
    var roles = new ArrayList<RoleEntry>();
    if (option.value() instanceof Expression.Row row) {
      for (Expression field : row.fields()) {
        if (field instanceof Expression.StringLiteral name) {
          var kind = name.value().isEmpty() ? RoleName.Kind.CURRENT_ROLE : RoleName.Kind.NAMED;
          roles.add(Roles.find(session, new RoleName(kind, name.value(), name.position())));
        }
      }
    }
    return roles;
  }

  private String alter(RoleStatement.AlterRole alter) {
    RoleEntry role = Roles.find(session, alter.role());
    Roles.checkNotReserved(role.name(), "Cannot alter reserved roles.");
    RoleEntry changed = with(role, alter.options());
    checkMayAlter(role, changed, alter.options());
    session.put(changed);
    for (Option option : alter.options()) {
      var memberships = new MembershipCommands(session);
      if (option.name().equals("rolemembers")) {
        memberships.add(role, roles(option), false, session.currentRole());
      } else if (option.name().equals("formermembers")) {
        memberships.remove(role, roles(option), false);
      }
    }
    return "ALTER ROLE";
  }

  private void checkMayAlter(RoleEntry role, RoleEntry changed, List<Option> options) {
    RoleEntry current = session.currentRole();
    if (current.isSuperuser()) {
      return;
    }
    if (role.isSuperuser() || changed.isSuperuser()) {
      throw Roles.denied(
          "must be superuser to alter superuser roles or change superuser attribute");
    }
    if (role.is(REPLICATION) || changed.is(REPLICATION)) {
      throw Roles.denied(
          "must be superuser to alter replication roles or change replication attribute");
    }
    if (role.is(BYPASSRLS) != changed.is(BYPASSRLS)) {
      throw Roles.denied("must be superuser to change bypassrls attribute");
    }
    boolean isOwnPassword =
        role.oid() == current.oid()
            && options.stream().allMatch(option -> option.name().equals("password"));
    if (!current.is(CREATEROLE) && !isOwnPassword) {
      throw Roles.denied("permission denied");
    }
  }

  private RoleEntry with(RoleEntry role, List<Option> options) {
    RoleEntry changed = role;
    var seen = new HashSet<String>();
    for (Option option : options) {
      if (!seen.add(option.name())) {
        throw Option.conflict().at(option.position());
      }
      changed =
          switch (option.name()) {
            case "super" -> changed.with(SUPERUSER, isTrue(option));
            case "createrole" -> changed.with(CREATEROLE, isTrue(option));
            case "createdb" -> changed.with(CREATEDB, isTrue(option));
            case "canlogin" -> changed.with(LOGIN, isTrue(option));
            case "replication" -> changed.with(REPLICATION, isTrue(option));
            case "bypassrls" -> changed.with(BYPASSRLS, isTrue(option));
            case "inherit" -> changed.with(INHERIT, isTrue(option));
            case "password" -> changed.withPassword(stored(option.text(), role.name()));
            case "connlimit" -> changed.withConnectionLimit(limit(option));
            case "validuntil" -> changed.withValidUntil(time(String.valueOf(option.text())));
            case "sysid" -> {
              session.notice(Notice.notice("SYSID can no longer be specified"));
              yield changed;
            }
            default -> changed;
          };
    }
    return changed;
  }

  private static boolean isTrue(Option option) {
    return !(option.value() instanceof Expression.BooleanLiteral literal) || literal.value();
  }

  private static int limit(Option option) {
    int limit = Integer.parseInt(String.valueOf(option.text()));
    if (limit < -1) {
      throw OrreryException.of(
          SqlState.INVALID_PARAMETER_VALUE, "invalid connection limit: %d", limit);
    }
    return limit;
  }

  private @Nullable Long time(String text) {
    Vector target = Vector.allocate(PhysicalKind.LONG, 1);
    byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
    var format = session.planning().evaluation().format();
    BuiltinTypes.TIMESTAMPTZ
        .codec()
        .parseText(bytes, 0, bytes.length, Typmods.NONE, format, target, 0);
    return ((LongVector) target).getLong(0);
  }

  private @Nullable String stored(@Nullable String password, String role) {
    if (password == null) {
      return null;
    }
    if (password.isEmpty()) {
      session.notice(Notice.notice("empty string is not a valid password, clearing password"));
      return null;
    }
    SettingValue encryption = session.settings().find("password_encryption");
    boolean isMd5 = encryption != null && encryption.text().equals("md5");
    return StoredPassword.of(password, role, isMd5, session.planning().evaluation().rng());
  }

  /** ALTER ROLE … RENAME TO. */
  public String rename(RenameObject rename) {
    String name = rename.object().name().name();
    RoleEntry role = session.catalog().role(name);
    if (role == null) {
      throw Roles.undefined(name);
    }
    if (name.equals(session.sessionUser())) {
      throw OrreryException.notSupported("session user cannot be renamed");
    }
    if (name.equals(session.currentUser())) {
      throw OrreryException.notSupported("current user cannot be renamed");
    }
    Roles.checkNotReserved(name, "Cannot alter reserved roles.");
    Roles.checkNotReserved(rename.newName(), "Role names starting with \"pg_\" are reserved.");
    checkFree(rename.newName());
    RoleEntry current = session.currentRole();
    if (role.isSuperuser() && !current.isSuperuser()) {
      throw Roles.denied("must be superuser to rename superusers");
    }
    if (!current.isSuperuser() && !current.is(CREATEROLE)) {
      throw Roles.denied("permission denied to rename role");
    }
    RoleEntry renamed = role.withName(rename.newName());
    String password = role.passwordVerifier();
    if (password != null && Md5Password.isHash(password)) {
      // The hash has the name in it.
      session.notice(Notice.notice("MD5 password cleared because of role rename"));
      renamed = renamed.withPassword(null);
    }
    session.put(renamed);
    return "ALTER ROLE";
  }

  /** A role that may alter another role may also comment on it. */
  public static void requireMayComment(SessionAccess session, RoleEntry role) {
    RoleEntry current = session.currentRole();
    if (role.isSuperuser() && !current.isSuperuser()) {
      throw Roles.denied("must be superuser");
    }
    if (!current.isSuperuser() && !current.is(CREATEROLE)) {
      throw Roles.denied("must have CREATEROLE privilege");
    }
  }

  private String drop(RoleStatement.DropRole drop) {
    RoleEntry current = session.currentRole();
    if (!current.isSuperuser() && !current.is(CREATEROLE)) {
      throw Roles.denied("permission denied to drop role");
    }
    for (RoleName name : drop.roles()) {
      if (name.kind() != RoleName.Kind.NAMED) {
        throw OrreryException.of(
            SqlState.INVALID_PARAMETER_VALUE, "cannot use special role specifier in DROP ROLE");
      }
      RoleEntry role = session.catalog().role(name.name());
      if (role != null) {
        drop(role, current);
      } else if (drop.ifExists()) {
        session.notice(Notice.notice("role \"" + name.name() + "\" does not exist, skipping"));
      } else {
        throw Roles.undefined(name.name());
      }
    }
    return "DROP ROLE";
  }

  private void drop(RoleEntry role, RoleEntry current) {
    if (role.oid() == current.oid()) {
      throw OrreryException.of(SqlState.OBJECT_IN_USE, "current user cannot be dropped");
    }
    if (role.name().equals(session.sessionUser())) {
      throw OrreryException.of(SqlState.OBJECT_IN_USE, "session user cannot be dropped");
    }
    if (role.isSuperuser() && !current.isSuperuser()) {
      throw Roles.denied("must be superuser to drop superusers");
    }
    if (role.oid() < Oids.FIRST_OF_USERS && role.oid() > 0) {
      throw Cascade.builtIn("role " + role.name());
    }
    var dependencies = new RoleDependencies(session);
    requireNone(role, dependencies.describe(role.oid()));
    var change = new CatalogChange(session.catalog()).remove(role);
    for (MembershipEntry each : session.catalog().authorizations().memberships()) {
      if (each.roleOid() == role.oid() || each.memberOid() == role.oid()) {
        change.remove(each);
      }
    }
    for (RoleSettingsEntry each : session.catalog().authorizations().settings()) {
      if (each.roleOid() == role.oid()) {
        change.remove(each);
      }
    }
    session.apply(change);
    // Only now is the role locked, and a command runs again only for changes of its own catalog.
    requireNone(role, dependencies.describe(role.oid()));
  }

  private static void requireNone(RoleEntry role, List<String> dependents) {
    if (!dependents.isEmpty()) {
      throw OrreryException.of(
              SqlState.DEPENDENT_OBJECTS_STILL_EXIST,
              "role \"%s\" cannot be dropped because some objects depend on it",
              role.name())
          .withDetail(String.join("\n", dependents));
    }
  }
}
