package org.orrery.sql.catalog;

import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * A setting that GRANT has named, as in {@code pg_parameter_acl}. The entry gives the setting an
 * OID under which an {@link AclEntry} keeps the privileges. Both belong to all databases.
 *
 * @param name in lower case
 */
public record ParameterEntry(int oid, String name) implements ObjectEntry {

  /** The entry of a setting, whatever the case of its name; null when GRANT has never named it. */
  public static @Nullable ParameterEntry of(Catalog catalog, String setting) {
    return catalog.find(ParameterEntry.class, 0, setting.toLowerCase(Locale.ROOT));
  }

  @Override
  public int classOid() {
    return SystemClasses.PG_PARAMETER_ACL;
  }

  @Override
  public String describe(ObjectAddress object, ObjectNaming naming) {
    return "parameter " + name;
  }
}
