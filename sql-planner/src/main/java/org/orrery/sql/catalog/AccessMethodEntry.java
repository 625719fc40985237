package org.orrery.sql.catalog;

import org.jspecify.annotations.Nullable;

/** An access method for tables. Its handler is that of {@code heap}, the only one there is. */
public record AccessMethodEntry(int oid, String name) implements NamedEntry {

  /** The method of all tables that name no other. */
  public static final AccessMethodEntry HEAP = new AccessMethodEntry(2, "heap");

  /** The method for tables of a name, or null. */
  public static @Nullable AccessMethodEntry find(Catalog catalog, String name) {
    return name.equals(HEAP.name) ? HEAP : catalog.find(AccessMethodEntry.class, 0, name);
  }

  @Override
  public int classOid() {
    return SystemClasses.PG_AM;
  }

  @Override
  public String noun() {
    return "access method";
  }

  @Override
  public AccessMethodEntry withPlace(int newNamespace, String newName, int newOwnerOid) {
    return new AccessMethodEntry(oid, newName);
  }
}
