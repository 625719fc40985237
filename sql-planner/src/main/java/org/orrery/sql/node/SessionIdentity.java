package org.orrery.sql.node;

import org.jspecify.annotations.Nullable;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.base.setting.SessionSettings;
import org.orrery.sql.catalog.CatalogValue;
import org.orrery.sql.catalog.RoleEntry;
import org.orrery.sql.catalog.TemporaryObjects;
import org.orrery.sql.node.transaction.TransactionCatalog;
import org.orrery.sql.privilege.Privilege;
import org.orrery.sql.role.Acting;
import org.orrery.sql.role.Permissions;
import org.orrery.sql.session.RoleSwitch;

/**
 * Which role a session is, and what that role may do. SET SESSION AUTHORIZATION and SET ROLE choose
 * the role; for a while the session may act as another one. Thread: the session's.
 */
final class SessionIdentity {

  /** The role of a session whose role was dropped: it has only the privileges of PUBLIC. */
  private static final int UNKNOWN_ROLE = -1;

  private final SessionSettings settings;
  private final TransactionCatalog catalog;
  private final String temporarySchema;

  /** The role that the session acts as, whatever SET ROLE says; null for none. */
  private @Nullable Acting acting;

  private @Nullable SessionRights rights;

  /** The version of the settings that {@link #chosenOid} is of. */
  private @Nullable Object chosenIn;

  private int chosenOid;

  /** What {@link #updateSuperuser} last looked at. */
  private @Nullable Object knownSettings;

  private @Nullable Object knownCatalog;

  SessionIdentity(SessionSettings settings, TransactionCatalog catalog, int processId) {
    this.settings = settings;
    this.catalog = catalog;
    this.temporarySchema = TemporaryObjects.freeSchemaName(catalog.newestCommitted(), processId);
  }

  String temporarySchema() {
    return temporarySchema;
  }

  @Nullable Acting acting() {
    return acting;
  }

  /** Acts as another role from now on; with null, as the chosen role again. */
  void act(@Nullable Acting as) {
    acting = as;
  }

  /** Whether the current role may set a setting that is reserved for superusers. */
  boolean maySet(String name) {
    return isSuperuser(catalog.current().role(currentOid()))
        || rights().permissions().mayOnParameter(name, Privilege.SET);
  }

  /** OID of the role whose row policies count. */
  int readerOid() {
    int oid = currentOid();
    return catalog.current().role(oid) == null ? UNKNOWN_ROLE : oid;
  }

  /** The role whose rights count; fails with {@code 42704} if it was dropped. */
  RoleEntry currentRole() {
    int oid = currentOid();
    RoleEntry role = catalog.current().role(oid);
    if (role == null) {
      throw OrreryException.of(
          SqlState.UNDEFINED_OBJECT,
          "role with OID %s does not exist",
          Integer.toUnsignedString(oid));
    }
    return role;
  }

  SessionRights rights() {
    SessionRights known = rights;
    CatalogValue now = catalog.current();
    if (known == null || !known.areOf(currentOid(), now)) {
      known = new SessionRights(now, new Permissions(now, currentRole(), temporarySchema));
      rights = known;
    }
    return known;
  }

  /** OID of the role whose rights count. */
  int currentOid() {
    return acting == null ? chosenOid() : acting.roleOid();
  }

  /** The role chosen by SET ROLE and SET SESSION AUTHORIZATION. */
  @SuppressWarnings("ReferenceEquality") // versions are told apart by identity
  private int chosenOid() {
    Object version = settings.version();
    if (version != chosenIn) {
      int role = settings.identity(RoleSwitch.ROLE);
      chosenOid = role == 0 ? settings.identity(RoleSwitch.SESSION) : role;
      chosenIn = version;
    }
    return chosenOid;
  }

  /** SET ROLE, and its end with a transaction, change what the client is told. */
  @SuppressWarnings("ReferenceEquality") // versions are told apart by identity
  void updateSuperuser() {
    Object settingsVersion = settings.version();
    Object catalogVersion = catalog.current();
    if (settingsVersion == knownSettings && catalogVersion == knownCatalog) {
      return;
    }
    knownSettings = settingsVersion;
    knownCatalog = catalogVersion;
    String isSuperuser = isSuperuser(catalog.current().role(chosenOid())) ? "on" : "off";
    if (!settings.text("is_superuser").equals(isSuperuser)) {
      settings.setFact("is_superuser", isSuperuser);
    }
  }

  private static boolean isSuperuser(@Nullable RoleEntry role) {
    return role != null && role.isSuperuser();
  }
}
