package org.orrery.sql.catalog;

import java.util.EnumSet;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A role.
 *
 * @param attributes what it may do beside what privileges allow
 * @param connectionLimit sessions it may have at once; -1 for any number
 * @param validUntilMicros when its password ends, in µs since 1970; null for never
 * @param passwordVerifier {@code SCRAM-SHA-256$…} as in {@code pg_authid}; null without password
 */
public record RoleEntry(
    int oid,
    String name,
    Set<Attribute> attributes,
    int connectionLimit,
    @Nullable Long validUntilMicros,
    @Nullable String passwordVerifier)
    implements CatalogEntry {

  /** What CREATE ROLE may say of a role, in the order in which the catalog keeps them. */
  public enum Attribute {
    SUPERUSER,
    LOGIN,
    INHERIT,
    CREATEROLE,
    CREATEDB,
    REPLICATION,
    BYPASSRLS
  }

  public RoleEntry {
    attributes = Set.copyOf(attributes);
  }

  /** A role without limits and password. */
  public static RoleEntry of(int oid, String name, Set<Attribute> attributes) {
    return new RoleEntry(oid, name, attributes, -1, null, null);
  }

  /** Whether it has an attribute. */
  public boolean is(Attribute attribute) {
    return attributes.contains(attribute);
  }

  /** Whether no privilege is missing to it. */
  public boolean isSuperuser() {
    return is(Attribute.SUPERUSER);
  }

  /** Whether sessions may begin as this role. */
  public boolean canLogin() {
    return is(Attribute.LOGIN);
  }

  /** Its password's verifier; null when it has none, or none any more. */
  public @Nullable String verifierAt(long wallMicros) {
    return validUntilMicros == null || wallMicros < validUntilMicros ? passwordVerifier : null;
  }

  /** A copy with or without an attribute. */
  public RoleEntry with(Attribute attribute, boolean isSet) {
    Set<Attribute> changed = EnumSet.noneOf(Attribute.class);
    changed.addAll(attributes);
    if (isSet) {
      changed.add(attribute);
    } else {
      changed.remove(attribute);
    }
    return new RoleEntry(oid, name, changed, connectionLimit, validUntilMicros, passwordVerifier);
  }

  /** A copy under another name. */
  public RoleEntry withName(String newName) {
    return new RoleEntry(
        oid, newName, attributes, connectionLimit, validUntilMicros, passwordVerifier);
  }

  /** A copy with another limit of sessions. */
  public RoleEntry withConnectionLimit(int limit) {
    return new RoleEntry(oid, name, attributes, limit, validUntilMicros, passwordVerifier);
  }

  /** A copy with a password that ends at another time. */
  public RoleEntry withValidUntil(@Nullable Long micros) {
    return new RoleEntry(oid, name, attributes, connectionLimit, micros, passwordVerifier);
  }

  /** A copy with another password. */
  public RoleEntry withPassword(@Nullable String verifier) {
    return new RoleEntry(oid, name, attributes, connectionLimit, validUntilMicros, verifier);
  }
}
