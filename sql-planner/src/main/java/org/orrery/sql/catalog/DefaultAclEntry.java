package org.orrery.sql.catalog;

import static java.util.Objects.requireNonNull;

import org.orrery.sql.privilege.Acl;
import org.orrery.sql.privilege.Grantable;

/**
 * Privileges on objects that a role will make, as in {@code pg_default_acl}.
 *
 * @param roleOid the role that will create the objects
 * @param schemaOid the schema in which; 0 for all, where the list stands for the built-in one
 * @param objectType {@code r} tables and views, {@code S} sequences, {@code f} functions, {@code T}
 *     types, {@code n} schemas
 */
public record DefaultAclEntry(int oid, int roleOid, int schemaOid, char objectType, Acl list)
    implements AuthorizationEntry {

  @Override
  public String name() {
    return objectType + Integer.toUnsignedString(schemaOid);
  }

  @Override
  public int kind() {
    return CatalogKeys.DEFAULT_ACL;
  }

  @Override
  public int namespace() {
    return roleOid;
  }

  /** What holds without an entry. Defaults for one schema add to those for all, so it is empty. */
  public static Acl builtIn(int roleOid, int schemaOid, char objectType) {
    Grantable kind =
        objectType == 'S' ? Grantable.SEQUENCE : requireNonNull(Grantable.ofCode(objectType));
    return schemaOid == 0 ? Acl.byDefault(kind, roleOid) : Acl.NONE;
  }

  /** Adds to a change that this entry has another list; the built-in list needs no entry. */
  public void replaceList(CatalogChange change, Acl changed) {
    if (changed.equals(builtIn(roleOid, schemaOid, objectType))) {
      change.remove(this);
    } else {
      change.put(new DefaultAclEntry(oid, roleOid, schemaOid, objectType, changed));
    }
  }
}
