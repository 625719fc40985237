package org.orrery.sql.bind.analysis;

import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.sql.algebra.SharedResult;
import org.orrery.sql.catalog.ViewEntry;

/**
 * Bounds the cost of views that read each other. A view's query takes the view's place wherever the
 * view is named, so that conditions reach its tables. A chain of views that each read the previous
 * view twice would double the statement with each link. So after {@link #EXPANDED_MAX} queries,
 * further uses of a view share one result, like the uses of a WITH query.
 */
public final class SharedViews {

  /** Queries of views that a statement takes up before places share them. */
  static final int EXPANDED_MAX = 256;

  private record Shared(BoundQuery query, int number) {}

  private final Analysis analysis;
  private final Map<Integer, Shared> known = new HashMap<>();
  private final Set<Integer> open = new HashSet<>();
  private int expanded;

  SharedViews(Analysis analysis) {
    this.analysis = analysis;
  }

  /**
   * A view's query for one more place that reads it.
   *
   * @param binding binds the query anew
   */
  public BoundQuery read(ViewEntry view, Supplier<BoundQuery> binding) {
    Shared shared = known.get(view.oid());
    if (shared == null && ++expanded <= EXPANDED_MAX) {
      return binding.get();
    }
    if (shared == null) {
      BoundQuery query = binding.get();
      if (Volatility.isVolatile(query.rel())) {
        return query;
      }
      shared = new Shared(query, analysis.nextNumber());
      known.put(view.oid(), shared);
    }
    analysis.spoolReferences.merge(shared.number, 1, Integer::sum);
    return new BoundQuery(
        new SharedResult(shared.query.rel(), shared.number), shared.query.columns());
  }

  /**
   * Binds a view's query.
   *
   * @throws OrreryException {@code 42P17} when the view reads itself
   */
  public <T> T inside(ViewEntry view, Supplier<T> binding) {
    if (!open.add(view.oid())) {
      throw OrreryException.of(
          SqlState.INVALID_OBJECT_DEFINITION,
          "infinite recursion detected in rules for relation \"%s\"",
          view.name());
    }
    try {
      return binding.get();
    } finally {
      open.remove(view.oid());
    }
  }
}
