package org.orrery.sql.catalog;

import java.util.Collections;
import java.util.Map;
import java.util.TreeMap;

/**
 * Settings that sessions begin with, as in {@code pg_db_role_setting}.
 *
 * @param databaseOid the database in which; 0 for all
 * @param roleOid the role that begins them; 0 for all
 * @param values texts by the settings' names
 */
public record RoleSettingsEntry(int oid, int databaseOid, int roleOid, Map<String, String> values)
    implements AuthorizationEntry {

  public RoleSettingsEntry {
    values = Collections.unmodifiableMap(new TreeMap<>(values));
  }

  @Override
  public String name() {
    return Integer.toUnsignedString(roleOid);
  }

  @Override
  public int kind() {
    return CatalogKeys.ROLE_SETTINGS;
  }

  @Override
  public int namespace() {
    return databaseOid;
  }

  /** A copy with other values. */
  public RoleSettingsEntry withValues(Map<String, String> changed) {
    return new RoleSettingsEntry(oid, databaseOid, roleOid, changed);
  }
}
