package org.orrery.sql.catalog;

/** An entry about roles: a membership, settings or privileges. */
public sealed interface AuthorizationEntry extends CatalogEntry
    permits MembershipEntry, RoleSettingsEntry, AclEntry, DefaultAclEntry {

  /** The number of {@link CatalogKeys} that it is stored under. */
  int kind();

  /** Where its name is unique. */
  int namespace();
}
