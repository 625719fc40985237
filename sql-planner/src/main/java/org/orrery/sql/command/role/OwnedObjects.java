package org.orrery.sql.command.role;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.data.type.Oids;
import org.orrery.sql.catalog.AclEntry;
import org.orrery.sql.catalog.CatalogChange;
import org.orrery.sql.catalog.CatalogEntry;
import org.orrery.sql.catalog.CatalogValue;
import org.orrery.sql.catalog.DefaultAclEntry;
import org.orrery.sql.catalog.Dependency;
import org.orrery.sql.catalog.ObjectAddress;
import org.orrery.sql.catalog.RoleEntry;
import org.orrery.sql.catalog.RowSecurityEntry;
import org.orrery.sql.catalog.StorageSettingsEntry;
import org.orrery.sql.catalog.SystemClasses;
import org.orrery.sql.command.drop.Drops;
import org.orrery.sql.job.JobStore;
import org.orrery.sql.largeobject.LargeObjects;
import org.orrery.sql.parser.ast.RoleName;
import org.orrery.sql.parser.ast.RoleStatement;
import org.orrery.sql.privilege.Acl;
import org.orrery.sql.session.Roles;
import org.orrery.sql.session.SessionAccess;

/** REASSIGN OWNED and DROP OWNED. */
final class OwnedObjects {

  private final SessionAccess session;

  OwnedObjects(SessionAccess session) {
    this.session = session;
  }

  private List<RoleEntry> roles(List<RoleName> names, String verb) {
    var roles = new ArrayList<RoleEntry>();
    for (RoleName name : names) {
      RoleEntry role = Roles.find(session, name);
      if (!session.permissions().hasPrivilegesOf(role.oid())) {
        throw Roles.denied("permission denied to " + verb + " objects");
      }
      if (role.oid() > 0 && role.oid() < Oids.FIRST_OF_USERS) {
        throw OrreryException.of(
            SqlState.DEPENDENT_OBJECTS_STILL_EXIST,
            "cannot %s objects owned by role %s because they are required by the database system",
            verb.equals("drop") ? verb : verb + " ownership of",
            role.name());
      }
      roles.add(role);
    }
    return roles;
  }

  String reassign(RoleStatement.ReassignOwned reassign) {
    RoleEntry owner = Roles.find(session, reassign.newOwner());
    if (!session.permissions().hasPrivilegesOf(owner.oid())) {
      throw Roles.denied("permission denied to reassign objects");
    }
    for (RoleEntry role : roles(reassign.roles(), "reassign")) {
      owned(role).forEach(object -> give(object, owner.oid()));
      new JobStore(session).give(job -> job.ownerOid() == role.oid(), owner.oid());
      largeObjects(role).forEach(oid -> LargeObjects.of(session).give(oid, owner.oid()));
    }
    return "REASSIGN OWNED";
  }

  String drop(RoleStatement.DropOwned drop) {
    List<RoleEntry> roles = roles(drop.roles(), "drop");
    // First, as a policy that goes with its role may need one of the role's objects.
    roles.forEach(role -> leavePolicies(role.oid()));
    new Drops(session)
        .dropFound(
            () ->
                roles.stream()
                    .flatMap(role -> owned(role).stream())
                    .filter(object -> !SystemClasses.isShared(object.classOid()))
                    .sorted(ObjectAddress.ORDER.reversed())
                    .toList(),
            drop.cascade());
    new JobStore(session)
        .delete(job -> roles.stream().anyMatch(role -> role.oid() == job.ownerOid()));

    roles.forEach(role -> largeObjects(role).forEach(oid -> LargeObjects.of(session).drop(oid)));
    roles.forEach(role -> revoke(role.oid()));
    return "DROP OWNED";
  }

  private List<ObjectAddress> owned(RoleEntry role) {
    return session
        .catalog()
        .dependencies()
        .dependents(ObjectAddress.role(role.oid()), Dependency.Kind.OWNER);
  }

  /** Gives an object away; default privileges stay with their role. */
  private void give(ObjectAddress object, int owner) {
    CatalogValue catalog = session.catalog();
    var change = new CatalogChange(catalog);
    CatalogEntry holder = catalog.dependencies().holder(object);
    if (holder instanceof StorageSettingsEntry settings) {
      change.put(
          settings.withStatistics(
              settings.statistics().stream()
                  .map(each -> each.oid() == object.oid() ? each.withOwner(owner) : each)
                  .toList()));
    } else if (holder != null) {
      Ownership.give(catalog, change, holder, owner);
    } else {
      boolean _ = Ownership.giveMember(change, object, owner);
    }
    session.apply(change);
  }

  private List<Integer> largeObjects(RoleEntry role) {
    return LargeObjects.of(session).all().stream()
        .filter(each -> each[1] == role.oid())
        .map(each -> each[0])
        .toList();
  }

  /** Takes a role out of all lists of privileges. */
  private void revoke(int role) {
    CatalogValue catalog = session.catalog();
    var change = new CatalogChange(catalog);
    for (AclEntry entry : catalog.authorizations().acls()) {
      int owner = entry.ownerOid(catalog);
      AclEntry kept = entry;
      for (Map.Entry<Integer, Acl> list : entry.lists().entrySet()) {
        kept = kept.with(list.getKey(), list.getValue().without(owner, role));
      }
      if (!kept.equals(entry)) {
        change.put(kept);
      }
    }
    for (DefaultAclEntry entry : catalog.authorizations().defaults()) {
      Acl kept = entry.list().without(entry.roleOid(), role);
      if (!kept.equals(entry.list())) {
        entry.replaceList(change, kept);
      }
    }
    session.apply(change);
  }

  private void leavePolicies(int role) {
    for (ObjectAddress policy :
        session
            .catalog()
            .dependencies()
            .dependents(ObjectAddress.role(role), Dependency.Kind.POLICY)) {
      leave(policy, role);
    }
  }

  /** Takes a role out of a policy; a policy without other roles is dropped. */
  private void leave(ObjectAddress object, int role) {
    CatalogValue catalog = session.catalog();
    if (catalog.dependencies().holder(object) instanceof RowSecurityEntry security) {
      RowSecurityEntry.Policy policy =
          security.policies().stream()
              .filter(each -> each.oid() == object.oid())
              .findAny()
              .orElseThrow();
      List<Integer> others = policy.roles().stream().filter(each -> each != role).toList();
      if (others.isEmpty()) {
        new Drops(session).dropSilently(object);
      } else {
        session.apply(new CatalogChange(catalog).put(security.with(policy.withRoles(others))));
      }
    }
  }
}
