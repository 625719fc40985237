package org.orrery.sql.catalog;

import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.orrery.data.system.AclItem;
import org.orrery.sql.privilege.Acl;
import org.orrery.sql.privilege.Grantable;

/** The privileges that new objects begin with where ALTER DEFAULT PRIVILEGES said so. */
final class DefaultAcls {

  private DefaultAcls() {}

  /** The privileges on a new object; null when they are the built-in ones. */
  static @Nullable AclEntry of(Authorizations authorizations, CatalogEntry entry) {
    if (authorizations.defaults().isEmpty()) {
      return null;
    }
    return switch (entry) {
      case TableEntry table ->
          of(authorizations, entry, Grantable.TABLE, table.ownerOid(), table.schemaOid(), 'r');
      case ViewEntry view ->
          of(authorizations, entry, Grantable.TABLE, view.ownerOid(), view.schemaOid(), 'r');
      case SequenceEntry sequence ->
          of(
              authorizations,
              entry,
              Grantable.SEQUENCE,
              sequence.ownerOid(),
              sequence.schemaOid(),
              'S');
      case RoutineEntry routine ->
          of(
              authorizations,
              entry,
              Grantable.FUNCTION,
              routine.ownerOid(),
              routine.schemaOid(),
              'f');
      case TypeEntry type ->
          of(authorizations, entry, Grantable.TYPE, type.ownerOid(), type.schemaOid(), 'T');
      case SchemaEntry schema ->
          of(authorizations, entry, Grantable.SCHEMA, schema.ownerOid(), 0, 'n');
      default -> null;
    };
  }

  private static @Nullable AclEntry of(
      Authorizations authorizations,
      CatalogEntry entry,
      Grantable kind,
      int owner,
      int schema,
      char type) {
    DefaultAclEntry everywhere = authorizations.defaults(owner, 0, type);
    DefaultAclEntry inSchema = schema == 0 ? null : authorizations.defaults(owner, schema, type);
    Acl builtIn = Acl.byDefault(kind, owner);
    Acl list = everywhere == null ? builtIn : everywhere.list();
    if (inSchema != null) {
      for (AclItem item : inSchema.list().items()) {
        list = list.grant(owner, item.grantee(), item.grantor(), item.privileges(), item.options());
      }
    }
    list = list.sorted();
    return list.equals(builtIn)
        ? null
        : new AclEntry(SystemClasses.of(entry), entry.oid(), Map.of(0, list));
  }
}
