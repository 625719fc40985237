package org.orrery.bench.drawn;

import java.util.ArrayList;
import java.util.List;

/**
 * Draws a query whose conditions several indexes of {@code indexes.sql} could answer, some with few
 * rows and some with very many. Each order leaves no ties.
 */
final class IndexQueries {

  /** A condition takes at most one line of each. */
  private static final List<String> COLUMNS =
      List.of(
          """
          time >= :moment AND time < timestamptz :moment + interval '{1 min|1 hour|1 day|5 days}'
          time {<|>} :moment
          """,
          """
          machine {= #2000|IN (#2000, #2000, #2000)|BETWEEN 70 AND 73}
          machine IN (SELECT id FROM machines WHERE site {= #39|< 4})
          name {= 'm#2000'|IN ('m#2000', 'm#2000', 'm#2000', 'm#2000', 'm#2000', 'm#2000')}
          name IN (SELECT name FROM machines WHERE site {= #39|< 4})
          """,
          "tenant {= #20|= #20|IN (#20, #20, #20)|< 3}",
          "state {= 's#4'|= 's#4'|IN ('s1', 's3')|<> 's1'|= 'lost'|IS NULL}",
          "cost {BETWEEN 500 AND 500.#9|BETWEEN 500 AND 5#99|> 999#9|< #500}",
          "score {= #999|IN (#999, #999, #999)|BETWEEN 100 AND 1#99|>= 998}",
          "amount {= #99999|BETWEEN 7000 AND 7#999|> 99900|> 50000}",
          """
          tags {@>|&&} ARRAY['t{#8|#8|#99|#900}'{|, 't#8'}]
          facts @> jsonb_build_object({'level', #6|'user', #49998})
          """);

  private static final String QUERIES =
      """
      SELECT count(*), sum(amount) :rows
      SELECT * :rows ORDER BY :order LIMIT {1|20|20|500}
      SELECT * :rows ORDER BY :order LIMIT 20
      SELECT EXISTS (SELECT :rows)
      SELECT {max(time)|min(cost), max(cost)} :rows
      SELECT * FROM (SELECT * :rows) a JOIN (SELECT id AS machine, site FROM machines) m USING (machine) \
      ORDER BY :order LIMIT 20
      """;

  private static final String ORDERS =
      """
      {time DESC|time|id DESC}
      {cost DESC|score DESC|tenant, amount}, id
      {machine, time|state, time DESC}
      """;

  private IndexQueries() {}

  static DrawnQuery draw(Draws draws) {
    var left = new ArrayList<>(COLUMNS);
    var conditions = new ArrayList<String>();
    for (int count = draws.one(List.of(1, 2, 2, 2, 3, 3)); count > 0; count--) {
      conditions.add(draws.line(left.remove(draws.below(left.size()))));
    }
    if (conditions.size() > 1 && draws.chance(10)) {
      conditions.add("(" + conditions.removeLast() + " OR " + conditions.removeLast() + ")");
    }
    return DrawnQuery.of(
        draws
            .line(QUERIES)
            .replace(":rows", "FROM :table" + Draws.where(conditions))
            .replace(":order", draws.line(ORDERS))
            .replace(":moment", draws.text("'2024-01-#27 #23:00'"))
            .replace(":table", draws.text("{alerts|alerts|chunked_alerts}")));
  }
}
