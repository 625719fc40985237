package org.orrery.it.harness;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.SplittableRandom;

/** Draws queries that may run in portions, over tables with sealed, changed and hot rows. */
public final class PortionQueries {
  /** Cuts the tables into many portions. */
  public static final String SMALL_PORTIONS = "SET orrery.portion_rows = 200";

  /** Each table with the expression that makes its key of a number. */
  private static final List<List<String>> TABLES =
      List.of(
          List.of("numbered", "(%s - 300)::int8"),
          List.of("named", "repeat('long', 30) || %s"),
          List.of("plain", "md5(%s::text)::uuid"));

  private final SplittableRandom random;

  public PortionQueries(long seed) {
    this.random = new SplittableRandom(seed);
  }

  /** What makes the tables. */
  public static List<String> statements() {
    var all = new ArrayList<String>();
    for (List<String> each : TABLES) {
      String table = each.getFirst();
      String key =
          each.getLast()
              .formatted(table.equals("plain") ? "(g * 7 % 601)" : "nullif(g * 7 % 601, 5)");
      String rows =
          "SELECT " + key + " AS k, g AS t, nullif(g * 37 % 23, 3) AS v FROM generate_series";
      Collections.addAll(all, "CREATE TABLE " + table + " AS " + rows + "(1, 0) g");
      if (table.equals("plain")) {
        Collections.addAll(all, "ALTER TABLE plain ADD PRIMARY KEY (k, t)");
      } else {
        Collections.addAll(
            all,
            "SELECT create_hypertable('" + table + "', by_range('t', 4500))",
            "CREATE INDEX ON " + table + " (k, t)");
      }
      Collections.addAll(
          all,
          "INSERT INTO " + table + " " + rows + "(1, 19000) g",
          "CREATE TABLE "
              + table
              + "_keys AS SELECT k, t % 5 AS site FROM "
              + table
              + " WHERE t % 700 < 400 AND t < 800");
    }
    Collections.addAll(all, "CHECKPOINT");
    for (List<String> each : TABLES) {
      Collections.addAll(
          all,
          "UPDATE " + each.getFirst() + " SET v = v + 1 WHERE t % 97 = 0",
          "INSERT INTO %1$s SELECT k, t + 19000, v FROM %1$s WHERE t < 2500"
              .formatted(each.getFirst()));
    }
    Collections.addAll(all, "ANALYZE");
    return all;
  }

  /** A query for one row that tells the rows of another, and their order. */
  public static String digest(String query) {
    return "SELECT count(*), md5(string_agg(hashtext(q::text)::text, ',')) FROM ("
        + query
        + " OFFSET 0) q";
  }

  /** The next query, whose rows have one order. */
  public String next() {
    String table = TABLES.get(random.nextInt(TABLES.size())).getFirst();
    String join =
        oneOf(" JOIN ", " JOIN ", " LEFT JOIN ", " RIGHT JOIN ") + table + "_keys d ON d.k = r.k";
    String rows =
        oneOf(
            "SELECT * FROM " + table,
            "SELECT * FROM "
                + table
                + " WHERE "
                + oneOf("t > 3000", "t BETWEEN 2000 AND 20000", "v <> 4"),
            "SELECT * FROM "
                + table
                + " r WHERE "
                + oneOf("", "NOT ")
                + "EXISTS (SELECT FROM "
                + table
                + "_keys d WHERE d.k = r.k)",
            "SELECT " + oneOf("r", "d") + ".k, t, v + site AS v FROM " + table + " r" + join);
    for (int steps = random.nextInt(3); steps > 0; steps--) {
      rows = step().formatted("(" + rows + ") s");
    }
    return reader(table).formatted("(" + rows + ") s");
  }

  /** What takes the rows of the portions: in their order, or by threads and nodes in any order. */
  private String reader(String table) {
    String joined =
        "%s" + oneOf(" JOIN ", " LEFT JOIN ", " RIGHT JOIN ") + table + "_keys d ON d.k = s.k";
    String sorted =
        "SELECT * FROM %s ORDER BY "
            + oneOf("k%s, t, v", "k%s, v, t", "t%s, k, v").formatted(direction());
    return oneOf(
        sorted,
        sorted,
        sorted,
        "SELECT t / 700, count(*), sum(v) FROM %s GROUP BY 1 ORDER BY 1",
        "SELECT count(DISTINCT v), percentile_disc(0.3) WITHIN GROUP (ORDER BY t) FROM %s",
        "SELECT * FROM %s ORDER BY v DESC, k, t LIMIT 30",
        "SELECT site, count(*), sum(v), count(s.k) FROM " + joined + " GROUP BY 1 ORDER BY 1");
  }

  /** Each step takes and gives the columns k, t and v. */
  private String step() {
    return oneOf(
        "SELECT k, t, lag(v) OVER (PARTITION BY k ORDER BY t, v) AS v FROM %s",
        "SELECT k, t, sum(v) OVER (PARTITION BY v, k ORDER BY t DESC) AS v FROM %s",
        "SELECT k, t, count(*) OVER (PARTITION BY v) AS v FROM %s",
        "SELECT k, t, count(*) OVER (PARTITION BY " + bucket() + " ORDER BY v) AS v FROM %s",
        "SELECT (array_agg(k ORDER BY k))[1] AS k, "
            + bucket()
            + " AS t, percentile_disc(0.5) WITHIN GROUP (ORDER BY v) AS v FROM %s GROUP BY 2",
        "SELECT k, t / 1500 AS t, "
            + oneOf("sum(v)", "count(DISTINCT v)", "(array_agg(v ORDER BY t, v))[2]")
            + " AS v FROM %s GROUP BY 1, 2",
        "SELECT k, max(t) AS t, percentile_disc(0.5) WITHIN GROUP (ORDER BY v) AS v FROM %s GROUP"
            + " BY 1",
        "SELECT k, time_bucket_gapfill(800, t, 0, 9000) AS t, locf(max(v)) AS v FROM %s WHERE t IS"
            + " NOT NULL GROUP BY 1, 2",
        "SELECT DISTINCT ON (k, v) k, t, v FROM %s ORDER BY k" + direction() + ", v, -t",
        "SELECT k, t, v FROM (SELECT *, rank() OVER (PARTITION BY k ORDER BY v) AS place FROM %s) r"
            + " WHERE place < 3");
  }

  /** Buckets that begin with the chunks, that reach across their borders, and that span them. */
  private String bucket() {
    return oneOf("t / 1500", "t / 700 * 700", "time_bucket(1100, t, 7)", "t / 6000", "t / -900");
  }

  private String direction() {
    return oneOf("", " DESC") + oneOf("", " NULLS FIRST", " NULLS LAST");
  }

  private String oneOf(String... choices) {
    return choices[random.nextInt(choices.length)];
  }
}
