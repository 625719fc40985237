package org.orrery.bench.search;

import java.util.Locale;

/** What the search box of an application asks. Each run has other words, of about one frequency. */
enum SearchQuery {
  COUNT("SELECT count(*) FROM %1$s WHERE %2$s @@ to_tsquery('english', '%4$s')"),
  TWO_WORDS(
      """
      SELECT topic, count(*) FROM %1$s WHERE %2$s @@ websearch_to_tsquery('english', '%3$s %4$s')
      GROUP BY 1 ORDER BY 1
      """),
  NEWEST(
      "SELECT id FROM %1$s WHERE %2$s @@ to_tsquery('english', '%5$s') ORDER BY id DESC LIMIT 20"),
  PREFIX("SELECT count(*) FROM %1$s WHERE %2$s @@ to_tsquery('english', '%5$s:*')"),
  PHRASE("SELECT count(*) FROM %1$s WHERE %2$s @@ phraseto_tsquery('english', '%3$s %4$s')"),
  RANKED(
      """
      SELECT id, ts_rank(%2$s, query) AS rank FROM %1$s, to_tsquery('english', '%4$s') query
      WHERE %2$s @@ query ORDER BY rank DESC, id LIMIT 10
      """);

  private final String sql;

  SearchQuery(String sql) {
    this.sql = sql;
  }

  String label() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }

  /** With words that are in about a quarter, a twentieth and a hundredth of the articles. */
  String sql(String table, String document, int run) {
    int other = run % 32;
    return sql.formatted(
        table,
        document,
        SearchWorkload.word(100 + other),
        SearchWorkload.word(700 + other),
        SearchWorkload.word(3_500 + other));
  }
}
