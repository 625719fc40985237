package org.orrery.sql.catalog;

import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The memberships, settings and privileges of roles in one catalog value. */
public final class Authorizations {

  /** Nothing was granted. */
  public static final Authorizations NONE =
      new Authorizations(
          PersistentMap.byOid(), List.of(), PersistentMap.empty(Part.ORDER), List.of());

  private record Part(int classOid, int oid) {

    private static final Comparator<Part> ORDER =
        Comparator.comparingInt(Part::classOid).thenComparing(Part::oid, Integer::compareUnsigned);
  }

  /** By the OIDs of members, and then by their own OIDs. */
  private final PersistentMap<Integer, List<MembershipEntry>> memberships;

  private final List<RoleSettingsEntry> settings;
  private final PersistentMap<Part, AclEntry> acls;
  private final List<DefaultAclEntry> defaults;

  private Authorizations(
      PersistentMap<Integer, List<MembershipEntry>> memberships,
      List<RoleSettingsEntry> settings,
      PersistentMap<Part, AclEntry> acls,
      List<DefaultAclEntry> defaults) {
    this.memberships = memberships;
    this.settings = settings;
    this.acls = acls;
    this.defaults = defaults;
  }

  /**
   * These with one more entry.
   *
   * @param schemas the schemas with lower OIDs, by OID. Former versions kept the default privileges
   *     in schemas that were dropped; they mean nothing.
   */
  Authorizations with(AuthorizationEntry entry, Map<Integer, SchemaEntry> schemas) {
    return switch (entry) {
      case MembershipEntry each ->
          new Authorizations(
              CatalogMaps.with(memberships, each.memberOid(), each, CatalogMaps.BY_OID),
              settings,
              acls,
              defaults);
      case RoleSettingsEntry each ->
          new Authorizations(
              memberships, CatalogMaps.with(settings, each, CatalogMaps.BY_OID), acls, defaults);
      case AclEntry acl ->
          new Authorizations(
              memberships, settings, acls.plus(new Part(acl.classOid(), acl.oid()), acl), defaults);
      case DefaultAclEntry each ->
          each.schemaOid() == 0 || schemas.containsKey(each.schemaOid())
              ? new Authorizations(
                  memberships, settings, acls, CatalogMaps.with(defaults, each, CatalogMaps.BY_OID))
              : this;
    };
  }

  /** These without an entry. */
  Authorizations without(AuthorizationEntry entry) {
    return switch (entry) {
      case MembershipEntry each ->
          new Authorizations(
              CatalogMaps.without(memberships, each.memberOid(), each), settings, acls, defaults);
      case RoleSettingsEntry each ->
          new Authorizations(memberships, CatalogMaps.without(settings, each), acls, defaults);
      case AclEntry acl ->
          new Authorizations(
              memberships, settings, acls.minus(new Part(acl.classOid(), acl.oid())), defaults);
      case DefaultAclEntry each ->
          new Authorizations(memberships, settings, acls, CatalogMaps.without(defaults, each));
    };
  }

  /** All memberships, the oldest first. */
  public List<MembershipEntry> memberships() {
    return memberships.values().stream().flatMap(List::stream).sorted(CatalogMaps.BY_OID).toList();
  }

  /** What a role is a member of, itself. */
  public List<MembershipEntry> membershipsOf(int memberOid) {
    return Collections.unmodifiableList(memberships.getOrDefault(memberOid, List.of()));
  }

  /** The membership of one role in another, or null. */
  public @Nullable MembershipEntry membership(int roleOid, int memberOid) {
    for (MembershipEntry each : membershipsOf(memberOid)) {
      if (each.roleOid() == roleOid) {
        return each;
      }
    }
    return null;
  }

  /** All settings that sessions begin with. */
  public List<RoleSettingsEntry> settings() {
    return Collections.unmodifiableList(settings);
  }

  /** The settings for a database and a role, 0 for all; null for none. */
  public @Nullable RoleSettingsEntry settings(int databaseOid, int roleOid) {
    for (RoleSettingsEntry each : settings) {
      if (each.databaseOid() == databaseOid && each.roleOid() == roleOid) {
        return each;
      }
    }
    return null;
  }

  /** All objects whose privileges were changed. */
  public Collection<AclEntry> acls() {
    return Collections.unmodifiableCollection(acls.values());
  }

  /** The changed privileges on an object and its columns, or null. */
  public @Nullable AclEntry acl(int classOid, int oid) {
    return acls.get(new Part(classOid, oid));
  }

  /** All privileges that new objects get. */
  public List<DefaultAclEntry> defaults() {
    return Collections.unmodifiableList(defaults);
  }

  /** What new objects of a role get in a schema, 0 for all; null for the built-in. */
  public @Nullable DefaultAclEntry defaults(int roleOid, int schemaOid, char objectType) {
    for (DefaultAclEntry each : defaults) {
      if (each.roleOid() == roleOid
          && each.schemaOid() == schemaOid
          && each.objectType() == objectType) {
        return each;
      }
    }
    return null;
  }
}
