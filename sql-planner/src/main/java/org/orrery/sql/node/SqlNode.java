package org.orrery.sql.node;

import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.base.password.Md5Password;
import org.orrery.base.password.StoredPassword;
import org.orrery.base.seam.Clock;
import org.orrery.base.seam.MachineFiles;
import org.orrery.base.seam.Rng;
import org.orrery.base.seam.Scheduler;
import org.orrery.base.setting.ServerSettings;
import org.orrery.pgwire.spi.ClientChannel;
import org.orrery.sql.catalog.DatabaseEntry;
import org.orrery.sql.catalog.RoleEntry;
import org.orrery.sql.catalog.SharedCatalog;
import org.orrery.sql.exec.rows.MemoryPool;
import org.orrery.sql.privilege.Privilege;
import org.orrery.sql.reference.AnnouncedRows;
import org.orrery.sql.role.Permissions;
import org.orrery.sql.role.SecuredObject;
import org.orrery.sql.session.JobControl;
import org.orrery.sql.session.Roles;
import org.orrery.sql.session.StatementPlanner;
import org.orrery.sql.statistics.ServerStatistics;
import org.orrery.storage.api.TableAccess;
import org.orrery.storage.api.cluster.ClusterAccess;

/**
 * What the sessions of a node share. Thread-safe.
 *
 * @param tables the tables
 * @param catalog the newest committed catalogs
 * @param planner binds and plans
 * @param settings the node's settings
 * @param clock time
 * @param rng randomness
 * @param scheduler threads
 * @param memory what queries may hold
 * @param sessions the sessions that clients have open
 * @param announcedRows what their transactions have written under exclusion constraints
 * @param statistics what has happened since the start
 * @param jobs runs background jobs
 * @param cluster the nodes
 */
public record SqlNode(
    TableAccess tables,
    SharedCatalog catalog,
    StatementPlanner planner,
    ServerSettings settings,
    Clock clock,
    Rng rng,
    Scheduler scheduler,
    MemoryPool memory,
    OpenSessions sessions,
    AnnouncedRows announcedRows,
    ServerStatistics statistics,
    JobControl jobs,
    MachineFiles machineFiles,
    ClusterAccess cluster) {

  /** Whether a superuser has a password, so that everyone must prove who they are. */
  public boolean hasPasswords() {
    return catalog.current().roles().stream()
        .anyMatch(role -> role.isSuperuser() && role.passwordVerifier() != null);
  }

  /** Whether a role has a password of the old sort. */
  public boolean hasMd5Passwords() {
    return catalog.current().roles().stream()
        .map(RoleEntry::passwordVerifier)
        .anyMatch(password -> password != null && Md5Password.isHash(password));
  }

  /** Gives a role a password. */
  public void setPassword(String name, String password) {
    RoleEntry role = role(name);
    if (role == null) {
      throw Roles.undefined(name);
    }
    catalog.setPassword(tables, role, StoredPassword.of(password, name, false, rng));
  }

  /** A role that may exist, for authentication. */
  public @Nullable RoleEntry role(String name) {
    return catalog.current().role(name);
  }

  /**
   * Starts a session of an authenticated user.
   *
   * @param parameters the start-up packet's: {@code user}, {@code database} and run-time settings;
   *     {@code options} taken apart already
   * @throws OrreryException {@code 3D000} for another database, {@code 28000} for a role that may
   *     not log in, {@code 42704} and {@code 22023} for settings
   */
  public SqlSession open(Map<String, String> parameters, ClientChannel client) {
    String user = Objects.requireNonNullElse(parameters.get("user"), "");
    RoleEntry role = role(user);
    if (role == null) {
      throw OrreryException.of(
          SqlState.INVALID_AUTHORIZATION_SPECIFICATION, "role \"%s\" does not exist", user);
    }
    if (!role.canLogin()) {
      throw OrreryException.of(
          SqlState.INVALID_AUTHORIZATION_SPECIFICATION,
          "role \"%s\" is not permitted to log in",
          user);
    }
    String name = Objects.requireNonNullElse(parameters.get("database"), user);
    DatabaseEntry database = catalog.current().database(name);
    if (database == null) {
      throw DatabaseEntry.undefined(name);
    }
    checkMayConnect(database, role);
    var session = new SqlSession(this, database, role, parameters, client);
    sessions.add(session);
    if (catalog.current().database(name) == null) {
      // DROP DATABASE looks for sessions first.
      session.close();
      throw DatabaseEntry.undefined(name);
    }
    if (!role.isSuperuser()
        && !client.isBackground()
        && sessions.clientCount() > settings.number("max_connections")) {
      // Looked at when the session is counted, so that log-ins at the same time cannot all pass.
      session.close();
      throw OrreryException.of(
          SqlState.TOO_MANY_CONNECTIONS,
          "remaining connection slots are reserved for non-replication superuser connections");
    }
    return session;
  }

  private void checkMayConnect(DatabaseEntry database, RoleEntry role) {
    if (!database.allowsConnections()) {
      throw OrreryException.of(
          SqlState.OBJECT_NOT_IN_PREREQUISITE_STATE,
          "database \"%s\" is not currently accepting connections",
          database.name());
    }
    if (role.isSuperuser()) {
      return;
    }
    SecuredObject object = SecuredObject.of(database);
    int privileges = new Permissions(catalog.current(database), role).privileges(object);
    if (!Privilege.CONNECT.isIn(privileges)) {
      throw Permissions.denied(object).withDetail("User does not have CONNECT privilege.");
    }
    long ofRole = sessions.count(each -> each.userOid() == role.oid());
    if (role.connectionLimit() >= 0 && ofRole >= role.connectionLimit()) {
      throw OrreryException.of(
          SqlState.TOO_MANY_CONNECTIONS, "too many connections for role \"%s\"", role.name());
    }
    long ofDatabase = sessions.count(each -> each.databaseOid() == database.oid());
    if (database.connectionLimit() >= 0 && ofDatabase >= database.connectionLimit()) {
      throw OrreryException.of(
          SqlState.TOO_MANY_CONNECTIONS,
          "too many connections for database \"%s\"",
          database.name());
    }
  }
}
