package org.orrery.sql.pgcatalog;

import java.util.List;
import org.jspecify.annotations.Nullable;
import org.orrery.base.setting.SessionSettings;
import org.orrery.sql.catalog.Catalog;
import org.orrery.sql.catalog.DatabaseEntry;
import org.orrery.sql.catalog.PredefinedRoles;
import org.orrery.sql.catalog.RoleEntry;
import org.orrery.sql.catalog.SearchPath;
import org.orrery.sql.function.EvaluationContext;
import org.orrery.sql.role.Acting;
import org.orrery.sql.role.Permissions;
import org.orrery.sql.role.SecuredObject;

/**
 * The facts about a session that catalogs and their functions show. Functions get them by {@link
 * EvaluationContext#session}.
 */
public interface SessionInfo {

  /** The catalog as this statement sees it, the transaction's own changes included. */
  Catalog catalog();

  /** Where unqualified names are looked up, the implicit {@code pg_catalog} included. */
  SearchPath searchPath();

  /** The session's settings. */
  SessionSettings settings();

  /** Says that a function has changed settings within the statement. */
  void settingsChanged();

  /** The role whose rights count; {@code 42704} when it has been dropped. */
  RoleEntry currentRole();

  /** {@code current_user}. */
  default String currentUser() {
    return currentRole().name();
  }

  /** What the current role may do. */
  default Permissions permissions() {
    return permissions(currentRole());
  }

  /** What a role may do in this session. */
  default Permissions permissions(RoleEntry role) {
    return new Permissions(catalog(), role, temporarySchemaName());
  }

  /** In whose name the session works for a while; null when SET ROLE says it. */
  @Nullable Acting acting();

  /** The role that logged in; null when it has been dropped. */
  @Nullable RoleEntry loginRole();

  /** The session's role without SET ROLE; null when it has been dropped. */
  @Nullable RoleEntry sessionRole();

  /** The database as an object that one has privileges on. */
  default SecuredObject database() {
    return SecuredObject.of(catalog().database());
  }

  /** A database by name; {@code 3D000} when there is none. */
  default SecuredObject database(String name) {
    DatabaseEntry database = catalog().database(name);
    if (database == null) {
      throw DatabaseEntry.undefined(name);
    }
    return SecuredObject.of(database);
  }

  /** A database by OID, or null. */
  default @Nullable SecuredObject database(int oid) {
    DatabaseEntry database = catalog().database(oid);
    return database == null ? null : SecuredObject.of(database);
  }

  /** {@code session_user}. */
  default String sessionUser() {
    RoleEntry role = sessionRole();
    return role == null ? settings().text("session_authorization") : role.name();
  }

  /** Whether the current user may see what a role's sessions do. */
  default boolean maySee(int roleOid) {
    return permissions().hasPrivilegesOf(PredefinedRoles.READ_ALL_STATS)
        || permissions().hasPrivilegesOf(roleOid);
  }

  /** Whether the current user may cancel and end a role's sessions. */
  default boolean maySignal(int roleOid) {
    RoleEntry role = catalog().role(roleOid);
    return (role != null && role.isSuperuser())
        ? permissions().role().isSuperuser()
        : permissions().hasPrivilegesOf(roleOid)
            || permissions().hasPrivilegesOf(PredefinedRoles.SIGNAL_BACKEND);
  }

  /** Name of the database. */
  default String databaseName() {
    return catalog().database().name();
  }

  /**
   * Names the transaction's snapshot, so that others can read what it sees while it lasts.
   *
   * @throws org.orrery.base.error.OrreryException {@code 25001} in a sub-transaction
   */
  String exportSnapshot();

  /** Its prepared statements and cursors, as long as they are there. */
  List<SessionStatement> statements();

  /** The session's process id, as in {@code BackendKeyData}. */
  int processId();

  /** The name of the schema of its temporary objects, which need not exist. */
  String temporarySchemaName();

  /** The session that a function or relation is evaluated in. */
  static SessionInfo of(EvaluationContext context) {
    return context.session(SessionInfo.class);
  }

  /** How the session shows the queries that the catalog keeps. */
  ShownQueries shownQueries();
}
