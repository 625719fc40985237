package org.orrery.sql.bind.analysis;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.function.Supplier;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.sql.catalog.TableEntry;

/**
 * The policies that are being bound. A subquery of a policy may read tables with policies, its own
 * table too, as long as no table's policies have subqueries that lead back to them.
 */
public final class NestedPolicies {

  private static final class Policy {
    private final TableEntry table;
    private boolean isInSubquery;

    Policy(TableEntry table) {
      this.table = table;
    }
  }

  private final Deque<Policy> policies = new ArrayDeque<>();

  /** Binds the condition of a policy. */
  public <T> T inPolicy(TableEntry table, Supplier<T> binding) {
    policies.push(new Policy(table));
    try {
      return binding.get();
    } finally {
      policies.pop();
    }
  }

  /**
   * Binds a subquery, which may belong to a policy.
   *
   * @throws OrreryException {@code 42P17} when the policy is needed to bind itself
   */
  public <T> T inSubquery(Supplier<T> binding) {
    Policy policy = policies.peek();
    if (policy == null || policy.isInSubquery) {
      return binding.get();
    }
    if (policies.stream()
        .anyMatch(each -> each.isInSubquery && each.table.oid() == policy.table.oid())) {
      throw OrreryException.of(
          SqlState.INVALID_OBJECT_DEFINITION,
          "infinite recursion detected in policy for relation \"%s\"",
          policy.table.name());
    }
    policy.isInSubquery = true;
    try {
      return binding.get();
    } finally {
      policy.isInSubquery = false;
    }
  }
}
