package org.orrery.sql.catalog;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A table's row policies, and whether row security is on.
 *
 * @param oid the table's OID
 * @param isEnabled whether the policies count
 * @param isForced whether they count for the table's owner too
 * @param policies by name
 */
public record RowSecurityEntry(int oid, boolean isEnabled, boolean isForced, List<Policy> policies)
    implements CatalogEntry {

  public RowSecurityEntry {
    policies = List.copyOf(policies);
  }

  /** What a policy is for. */
  public enum Command {
    ALL('*'),
    SELECT('r'),
    INSERT('a'),
    UPDATE('w'),
    DELETE('d');

    private final char code;

    Command(char code) {
      this.code = code;
    }

    /** {@code pg_policy.polcmd}. */
    public char code() {
      return code;
    }
  }

  /**
   * A policy. Its conditions are kept as the WHERE of a stored query of the table.
   *
   * @param isPermissive whether it lets rows pass; others take rows away
   * @param roles whom it is for; 0 is everybody
   * @param usingQuery which rows there are; null if the policy neither opens nor hides any
   * @param checkQuery which rows there may come to be; null for what {@code usingQuery} says
   */
  public record Policy(
      int oid,
      String name,
      boolean isPermissive,
      Command command,
      List<Integer> roles,
      @Nullable String usingQuery,
      @Nullable String checkQuery) {

    public Policy {
      roles = List.copyOf(roles);
    }

    /** A copy under another name. */
    public Policy withName(String newName) {
      return new Policy(oid, newName, isPermissive, command, roles, usingQuery, checkQuery);
    }

    /** A copy for other roles. */
    public Policy withRoles(List<Integer> newRoles) {
      return new Policy(oid, name, isPermissive, command, newRoles, usingQuery, checkQuery);
    }

    /** Whether it is for everybody. */
    public boolean isForAll() {
      return roles.contains(0);
    }

    /** The conditions there are. */
    public List<String> queries() {
      var queries = new ArrayList<String>();
      if (usingQuery != null) {
        queries.add(usingQuery);
      }
      if (checkQuery != null) {
        queries.add(checkQuery);
      }
      return queries;
    }
  }

  /** The entry of a table without row security. */
  public static RowSecurityEntry none(int tableOid) {
    return new RowSecurityEntry(tableOid, false, false, List.of());
  }

  /** The policy of a name, or null. */
  public @Nullable Policy policy(String name) {
    for (Policy policy : policies) {
      if (policy.name().equals(name)) {
        return policy;
      }
    }
    return null;
  }

  /** A copy with a policy in the place of the one with its OID, or added. */
  public RowSecurityEntry with(Policy policy) {
    var all = new ArrayList<>(without(policy.oid()).policies());
    all.add(policy);
    all.sort(Comparator.comparing(Policy::name));
    return new RowSecurityEntry(oid, isEnabled, isForced, all);
  }

  /** A copy without a policy. */
  RowSecurityEntry without(int policyOid) {
    return new RowSecurityEntry(
        oid,
        isEnabled,
        isForced,
        policies.stream().filter(each -> each.oid() != policyOid).toList());
  }

  /** The table has the name. */
  @Override
  public String name() {
    return Integer.toUnsignedString(oid);
  }
}
