package org.orrery.sql.privilege;

import java.util.Collection;
import java.util.List;
import java.util.Set;

/**
 * The privileges that a role needs to run a statement.
 *
 * @param relations what it does with relations
 * @param schemas the schemas that it names
 * @param functions OIDs of the functions that it calls
 */
public record RequiredPrivileges(
    List<RelationAccess> relations, List<SchemaUse> schemas, Set<Integer> functions) {

  /** The privileges of a statement that anybody may run: none. */
  public static final RequiredPrivileges NONE =
      new RequiredPrivileges(List.of(), List.of(), Set.of());

  public RequiredPrivileges {
    relations = List.copyOf(relations);
    schemas = List.copyOf(schemas);
    functions = Set.copyOf(functions);
  }

  /** For inserting into, reading or changing some columns of a relation. */
  public static RequiredPrivileges of(
      int relationOid, Privilege privilege, Collection<Integer> columns) {
    Set<Integer> all = Set.copyOf(columns);
    var access =
        new RelationAccess(
            relationOid,
            0,
            privilege.bit(),
            privilege == Privilege.SELECT ? all : Set.of(),
            privilege == Privilege.INSERT ? all : Set.of(),
            privilege == Privilege.UPDATE ? all : Set.of());
    return new RequiredPrivileges(List.of(access), List.of(), Set.of());
  }

  /** A schema that a statement names, and where. */
  public record SchemaUse(int schemaOid, int position) {}
}
