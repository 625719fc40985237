package org.orrery.data.term;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.orrery.base.limit.HeapGuard;

/**
 * What an operator asks of an index: all rows that satisfy the operator are found by it, and others
 * may be. Where a method gives or takes null, any row may satisfy.
 */
public sealed interface TermQuery {

  /** Finds nothing. */
  TermQuery NOTHING = new Some(1, List.of());

  /**
   * Rows with an entry between bounds, which belong to it.
   *
   * @param firstLow bounds of terms, or of where values begin
   * @param lastLow bounds of where values end
   */
  record Entry(long firstLow, long firstHigh, long lastLow, long lastHigh) implements TermQuery {}

  /** Rows that at least {@code least} of some queries find. */
  record Some(int least, List<TermQuery> queries) implements TermQuery {
    public Some {
      queries = List.copyOf(queries);
    }
  }

  /** Rows with a term. */
  static TermQuery of(long term) {
    return between(term, term);
  }

  /** Rows with a term between two. */
  static TermQuery between(long low, long high) {
    return new Entry(low, high, Long.MIN_VALUE, Long.MAX_VALUE);
  }

  /** Rows with all of some terms. */
  static @Nullable TermQuery all(TermList terms) {
    return all(queries(terms));
  }

  /** Rows with one of some terms. */
  static TermQuery any(TermList terms) {
    return new Some(1, queries(terms));
  }

  /** Rows that all queries find. */
  static @Nullable TermQuery all(List<? extends @Nullable TermQuery> queries) {
    var known = new ArrayList<TermQuery>();
    for (TermQuery query : queries) {
      if (query != null) {
        known.add(query);
      }
    }
    return known.isEmpty()
        ? null
        : known.size() == 1 ? known.getFirst() : new Some(known.size(), known);
  }

  /** Rows that one of the queries finds. */
  static @Nullable TermQuery any(List<? extends @Nullable TermQuery> queries) {
    var known = new ArrayList<TermQuery>();
    for (TermQuery query : queries) {
      if (query == null) {
        return null;
      }
      known.add(query);
    }
    return new Some(1, known);
  }

  /** The queries for some terms. */
  static List<TermQuery> queries(TermList terms) {
    HeapGuard.requireObjects(terms.count());
    var queries = new ArrayList<TermQuery>();
    for (int i = 0; i < terms.count(); i++) {
      queries.add(of(terms.firsts()[i]));
    }
    return queries;
  }
}
