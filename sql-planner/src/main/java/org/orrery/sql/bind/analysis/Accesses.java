package org.orrery.sql.bind.analysis;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import org.orrery.sql.catalog.Relation;
import org.orrery.sql.catalog.ViewEntry;
import org.orrery.sql.privilege.Privilege;
import org.orrery.sql.privilege.RelationAccess;
import org.orrery.sql.privilege.RequiredPrivileges;

/** Collects what a statement does, for the check of privileges before it runs. */
public final class Accesses {

  private record Key(int relationOid, int roleOid) {}

  /** The privileges that a statement needs on a relation, each with its columns. */
  private static final class Access {
    private int privileges;
    private int reads;
    private final Map<Privilege, Set<Integer>> columns = new LinkedHashMap<>();

    Set<Integer> columns(Privilege privilege) {
      return columns.getOrDefault(privilege, Set.of());
    }

    void add(Access other) {
      privileges |= other.privileges;
      reads += other.reads;
      other.columns.forEach(
          (privilege, numbers) ->
              columns.computeIfAbsent(privilege, _ -> new HashSet<>()).addAll(numbers));
    }
  }

  private Map<Key, Access> relations = new LinkedHashMap<>();
  private final List<RequiredPrivileges.SchemaUse> schemas = new ArrayList<>();
  private Set<Integer> functions = new LinkedHashSet<>();

  /** The owner of the view whose query is being bound; 0 outside of views. */
  private int roleOid;

  /** Whether what is bound now needs nothing. */
  private boolean isQuiet;

  /**
   * The role that needs the privileges now: the owner of the view whose query is being bound, or 0.
   */
  int roleOid() {
    return roleOid;
  }

  private Access access(int relationOid) {
    return relations.computeIfAbsent(new Key(relationOid, roleOid), _ -> new Access());
  }

  /** The statement needs a privilege on a relation or on columns that are yet to come. */
  public void needs(Relation relation, Privilege privilege) {
    if (!isQuiet) {
      access(relation.oid()).privileges |= privilege.bit();
    }
  }

  /**
   * It does something with a column.
   *
   * @param relationOid 0 for what is no column of a relation
   * @param column its attribute number, which is negative for {@code ctid} and its like
   */
  public void needs(int relationOid, int column, Privilege privilege) {
    if (relationOid != 0 && !isQuiet) {
      Access access = access(relationOid);
      access.reads += privilege == Privilege.SELECT ? 1 : 0;
      access.privileges |= privilege.bit();
      access.columns.computeIfAbsent(privilege, _ -> new HashSet<>()).add(column);
    }
  }

  /** How many names of columns of a relation the statement has read until now. */
  public int reads(Relation relation) {
    Access access = relations.get(new Key(relation.oid(), roleOid));
    return access == null ? 0 : access.reads;
  }

  /** Binds what needs no right: it reads, writes and calls nothing, or is part of SQL's syntax. */
  public <T> T quietly(Supplier<T> binding) {
    boolean wasQuiet = isQuiet;
    isQuiet = true;
    try {
      return binding.get();
    } finally {
      isQuiet = wasQuiet;
    }
  }

  /**
   * Binds a query of WITH, which is run only if something reads it.
   *
   * @return says that something does: then the statement needs what the query needs
   */
  public Runnable apart(Runnable binding) {
    Map<Key, Access> around = relations;
    Map<Key, Access> own = new LinkedHashMap<>();
    relations = own;
    try {
      binding.run();
    } finally {
      relations = around;
    }
    return () ->
        own.forEach((key, access) -> relations.computeIfAbsent(key, _ -> new Access()).add(access));
  }

  /** Binds what may never run. Its calls go to {@code called}, to be checked before it does. */
  public <T> T callsApart(Set<Integer> called, Supplier<T> binding) {
    Set<Integer> around = functions;
    functions = called;
    try {
      return binding.get();
    } finally {
      functions = around;
    }
  }

  /** It names a schema. */
  public void names(int schemaOid, int position) {
    if (roleOid == 0) {
      schemas.add(new RequiredPrivileges.SchemaUse(schemaOid, position));
    }
  }

  /** It calls a function, for which who runs the statement needs the privilege, also in views. */
  public void calls(int functionOid) {
    if (!isQuiet) {
      functions.add(functionOid);
    }
  }

  /** The schemas that it has named so far. */
  public RequiredPrivileges ofSchemas() {
    return new RequiredPrivileges(List.of(), schemas, Set.of());
  }

  /** Binds a view's query, for which its owner needs the privileges, or who runs the statement. */
  public <T> T inside(ViewEntry view, Supplier<T> binding) {
    return as(view.isInvoker() ? 0 : view.ownerOid(), binding);
  }

  /** Binds with the rights of a role; 0 stands for the statement's role. */
  public <T> T as(int otherOid, Supplier<T> binding) {
    int outer = roleOid;
    roleOid = otherOid;
    try {
      return binding.get();
    } finally {
      roleOid = outer;
    }
  }

  public RequiredPrivileges finish() {
    var accesses = new ArrayList<RelationAccess>();
    relations.forEach(
        (key, access) ->
            accesses.add(
                new RelationAccess(
                    key.relationOid(),
                    key.roleOid(),
                    access.privileges,
                    access.columns(Privilege.SELECT),
                    access.columns(Privilege.INSERT),
                    access.columns(Privilege.UPDATE))));
    return new RequiredPrivileges(accesses, schemas, functions);
  }
}
