package org.orrery.sql.function.search;

import java.nio.charset.StandardCharsets;
import org.orrery.data.search.TsQuery;

/** PostgreSQL's order of queries. It has no meaning: what takes less room is less. */
final class SearchOrder {

  private SearchOrder() {}

  private static int bytes(String word) {
    return word.getBytes(StandardCharsets.UTF_8).length;
  }

  /** Weights and prefixes do not count. */
  static int compare(TsQuery a, TsQuery b) {
    int order = a.size() != b.size() ? a.size() - b.size() : bytes(a) - bytes(b);
    return order != 0 || a.root() == null || b.root() == null
        ? order
        : QueryRewriting.compare(a.root(), b.root());
  }

  private static int bytes(TsQuery query) {
    return query.words().stream().mapToInt(word -> bytes(word.word()) + 1).sum();
  }
}
