package org.orrery.sql.command.role;

import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.orrery.base.setting.ServerSettings;
import org.orrery.sql.catalog.CatalogChange;
import org.orrery.sql.catalog.RoleEntry;
import org.orrery.sql.catalog.RoleEntry.Attribute;
import org.orrery.sql.catalog.RoleSettingsEntry;
import org.orrery.sql.parser.ast.AlterStatement.AlterDatabaseSet;
import org.orrery.sql.parser.ast.AlterStatement.AlterSystem;
import org.orrery.sql.parser.ast.RoleStatement.AlterRoleSet;
import org.orrery.sql.parser.ast.UtilityStatement.ResetVariable;
import org.orrery.sql.parser.ast.UtilityStatement.SetVariable;
import org.orrery.sql.parser.ast.UtilityStatement.VariableStatement;
import org.orrery.sql.privilege.Privilege;
import org.orrery.sql.role.SecuredObject;
import org.orrery.sql.session.HiddenSettings;
import org.orrery.sql.session.RoleSwitch;
import org.orrery.sql.session.Roles;
import org.orrery.sql.session.SessionAccess;
import org.orrery.sql.session.SettingTexts;

/** ALTER ROLE … SET and ALTER DATABASE … SET: what sessions begin with. */
public final class RoleSettingCommands {

  private final SessionAccess session;

  public RoleSettingCommands(SessionAccess session) {
    this.session = session;
  }

  String alterRole(AlterRoleSet set) {
    RoleEntry current = session.currentRole();
    RoleEntry role = set.role() == null ? null : Roles.find(session, set.role());
    String database = set.database();
    if (role != null) {
      Roles.checkNotReserved(role.name(), "Cannot alter reserved roles.");
      if (role.isSuperuser() && !current.isSuperuser()) {
        throw Roles.denied("must be superuser to alter superusers");
      }
      if (!current.isSuperuser()
          && !current.is(Attribute.CREATEROLE)
          && role.oid() != current.oid()) {
        throw Roles.denied("permission denied");
      }
    } else if (database != null) {
      session.permissions().requireOwner(session.database(database));
    } else if (!current.isSuperuser()) {
      throw Roles.denied("must be superuser to alter settings globally");
    }
    int databaseOid = database == null ? 0 : session.database(database).oid();
    change(databaseOid, role == null ? 0 : role.oid(), set.change());
    return "ALTER ROLE";
  }

  /** ALTER DATABASE … SET and RESET. */
  public String alterDatabase(AlterDatabaseSet set) {
    SecuredObject database = session.database(set.name());
    session.permissions().requireOwner(database);
    change(database.oid(), 0, set.change());
    return "ALTER DATABASE";
  }

  /** ALTER SYSTEM SET and RESET, which write the node's file. */
  public String alterSystem(AlterSystem alter) {
    String name = alter.change().name();
    if (name == null
        ? !session.currentRole().isSuperuser()
        : !session.permissions().mayOnParameter(name, Privilege.ALTER_SYSTEM)) {
      throw Roles.denied(
          name == null
              ? "permission denied to perform ALTER SYSTEM RESET ALL"
              : "permission denied to set parameter \"" + name + "\"");
    }
    ServerSettings server = session.settings().server();
    switch (alter.change()) {
      case ResetVariable reset -> server.alterSystem(reset.name(), null);
      case SetVariable set when set.toDefault() -> server.alterSystem(set.name(), null);
      case SetVariable set ->
          server.alterSystem(
              set.name(), session.settings().text(set.name(), SettingTexts.parts(set)));
    }
    return "ALTER SYSTEM";
  }

  private void change(int databaseOid, int roleOid, VariableStatement statement) {
    RoleSettingsEntry present = session.catalog().authorizations().settings(databaseOid, roleOid);
    Map<String, String> values = new TreeMap<>(present == null ? Map.of() : present.values());
    switch (statement) {
      case ResetVariable(var name, int _) when name == null ->
          values.keySet().removeIf(each -> !session.settings().lacksRightTo(each));
      case ResetVariable reset -> remove(String.valueOf(reset.name()), values);
      case SetVariable set when set.toDefault() -> remove(set.name(), values);
      case SetVariable set when set.fromCurrent() -> {
        String value = HiddenSettings.show(session, set.name());
        session.settings().requireInitial(set.name());
        values.put(name(set.name()), value);
      }
      case SetVariable set -> {
        String name = name(set.name());
        String value = session.settings().checked(set.name(), SettingTexts.parts(set));
        values.put(name, value);
        if (RoleSwitch.isAbout(name)) {
          RoleSwitch.warn(session, name, value);
        }
      }
    }
    put(present, databaseOid, roleOid, values);
  }

  /**
   * What a superuser has set for a role, such as the logging of its statements, is not the role's
   * to undo.
   */
  private void remove(String written, Map<String, String> values) {
    session.settings().requireRightTo(written);
    values.remove(name(written));
  }

  /** A setting's name as it is declared. */
  private String name(String written) {
    return session.settings().registry().resolve(written).name();
  }

  private void put(
      @Nullable RoleSettingsEntry present,
      int databaseOid,
      int roleOid,
      Map<String, String> values) {
    var change = new CatalogChange(session.catalog());
    if (present == null) {
      if (!values.isEmpty()) {
        int oid = (int) session.tables().catalog().allocateOids(1);
        session.apply(change.put(new RoleSettingsEntry(oid, databaseOid, roleOid, values)));
      }
    } else {
      session.apply(
          values.isEmpty() ? change.remove(present) : change.put(present.withValues(values)));
    }
  }
}
