package org.orrery.it.random;

import java.util.List;
import java.util.SplittableRandom;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Draws readings whose columns have runs of all lengths, and the groupings that dashboards ask of
 * them. The times pass a change of some zone's clocks.
 */
public final class RandomPanels {
  private static final int ROWS = 24_000;
  private static final Pattern HOLE =
      Pattern.compile("\\b(KEY|CONDITION|TIME|LOCAL|ZONE|UNIT|WIDTH|NUMBER|OPERATOR)\\b");

  private static final String KEYS =
      """
      k
      host
      state
      region
      ok
      weight
      split_part(host, '_', 2)::int % 3
      nullif(region, 'r1') || '/' || state
      (meta ->> 'os')
      meta
      time_bucket(WIDTH, TIME)
      time_bucket(WIDTH, LOCAL, timestamp '2001-02-03 04:05:06')
      time_bucket(NUMBER, id - 9000)
      time_bucket(NUMBER, i, 3)
      date_bin(WIDTH, LOCAL, '2020-01-01 00:07')
      date_trunc('UNIT', TIME)
      date_trunc('UNIT', LOCAL)
      date_trunc('UNIT', TIME, ZONE)
      extract(UNIT FROM TIME)
      date_part('UNIT', LOCAL)
      extract(isodow FROM TIME)
      extract(timezone FROM TIME)
      TIME::date
      LOCAL::date
      TIME::time < '02:30'
      nullif(TIME, 'infinity') - at
      to_char(TIME, 'MM-DD HH24')
      to_char(LOCAL, 'Dy HH12:MI')
      floor(extract(epoch FROM TIME) / NUMBER / 10)
      floor(extract(epoch FROM TIME) / 3600) * 3600
      floor(date_part('epoch', LOCAL) / 900)
      extract(epoch FROM at)::int8 / 7200
      round(extract(epoch FROM at) / 1800)
      i / NUMBER
      i % NUMBER
      floor(n / NUMBER)
      floor(v / 10) * 10
      width_bucket(v, -20, 20, 7)
      v::numeric
      (CONDITION)
      CASE WHEN CONDITION THEN 'low' WHEN CONDITION THEN '' END
      CASE WHEN CONDITION THEN NULL WHEN CONDITION THEN 'a' ELSE 'b' END
      CASE WHEN CONDITION THEN host ELSE 'other' END
      CASE WHEN CONDITION THEN k * interval '1 day' ELSE '1 hour' END
      """;

  private static final String CONDITIONS =
      """
      ok
      NOT ok
      ok IS NOT FALSE
      (v > 0) IS NOT TRUE
      v OPERATOR 0.3
      v OPERATOR -7.25
      v OPERATOR 'NaN'
      v OPERATOR 1e30
      q OPERATOR weight
      state OPERATOR 's1'
      state IN ('s0', 's2')
      region NOT IN ('r0', 'r7')
      k IN (1, 4, NULL)
      host LIKE '%1%'
      id % 97 > 0
      id % 5000 > 1500
      id % 9 = 0
      extract(hour FROM TIME) BETWEEN 2 AND 14
      extract(dow FROM LOCAL) IN (0, 3, 6)
      (CONDITION OR CONDITION)
      (CONDITION AND CONDITION)
      """;

  /** Only quarters are summed as floats, since PostgreSQL rounds other sums at each row. */
  private static final String CALLS =
      """
      count(*)
      count(v)
      sum(id)
      sum(q)
      avg(q * weight)
      min(v)
      max(v)
      max(power(v, 2))
      max(v * 1.8 + 32)
      avg(n / NUMBER)
      stddev(n)
      min(host)
      max(state)
      count(DISTINCT k)
      count(DISTINCT KEY)
      sum(greatest(q, 0))
      sum(CASE WHEN CONDITION THEN q END)
      min(CASE WHEN CONDITION THEN v END)
      sum(CASE WHEN CONDITION THEN 1 ELSE 0 END)
      sum(CASE WHEN CONDITION THEN n ELSE 0.5 END)
      """;

  private static final String SOURCES =
      """
      readings JOIN devices ON device = k
      readings JOIN devices ON name = host
      readings LEFT JOIN devices ON device = k
      readings LEFT JOIN devices ON device = k AND q > weight
      readings RIGHT JOIN devices ON device = k AND name = host
      readings FULL JOIN devices ON device = k AND q > weight * 4
      readings JOIN devices ON device % 7 = k % 8
      readings JOIN devices ON device = k, unnest(string_to_array(state, '1')) part
      readings LEFT JOIN devices ON device / 3 = k AND id >= device % 3 * 9000 AND id < device % 3 * 9000 + 7000
      devices, LATERAL (SELECT * FROM readings WHERE k = device AND id > device OFFSET 0) r
      devices LEFT JOIN LATERAL (SELECT * FROM readings WHERE k = device AND id > device OFFSET 0) r ON q > weight
      """;

  private final SplittableRandom random;

  public RandomPanels(long seed) {
    this.random = new SplittableRandom(seed);
  }

  public List<String> tables() {
    return List.of(
        "DROP TABLE IF EXISTS readings, devices",
        """
        CREATE TABLE devices AS SELECT g AS device, 'host_' || g AS name, 'r' || nullif(g % 4, 2) AS region,
          (g % 5 / 2.0)::float8 AS weight, jsonb_build_object('os', g % 2) AS meta,
          (ARRAY['Europe/Berlin', 'Asia/Kathmandu', 'America/St_Johns'])[1 + g % 4] AS place
        FROM generate_series(0, 20) g WHERE g % 6 <> 2
        """,
        """
        CREATE TABLE readings (at timestamptz NOT NULL, seen timestamptz, id int, k int, host text,
          state text, ok bool, v float8, q float8, i int, n numeric)
        """,
        "CREATE INDEX ON readings (k, at DESC)");
  }

  public String load() {
    int series = Integer.parseInt(one("4", "12", "40", "300"));
    int length = ROWS / series;
    String change =
        one(
            "2024-03-31 01:00Z",
            "2024-10-27 01:00Z",
            "2010-11-07 02:31Z",
            "2024-04-06 15:00Z",
            "2024-06-30 23:00Z");
    return """
    INSERT INTO readings SELECT at, CASE WHEN g %% 9973 = 77 THEN 'infinity' WHEN %s THEN at END,
      g, nullif(k, 3), 'host_' || k, CASE WHEN %s THEN 's' || g / %s %% 3 END, CASE WHEN %s THEN g / %s %% 3 > 0 END,
      CASE WHEN %s THEN (g / %s * 7919 %% 1009 - 500) / 20.0 END, CASE WHEN %s THEN (g * 31 %% 101 - 50) / 4.0 END,
      g / %s * 13 %% 2003 - 1000, round((g / %s * 17 %% 3001 - 900) / 7.0, 2)
    FROM generate_series(0, %d) g, LATERAL (SELECT g / %d AS k,
      timestamptz '%s' + (g %% %d - %d) * interval '%s' + g * 37 %% %s * interval '1 ms' AS at) t
    """
        .formatted(
            present(),
            present(),
            run(),
            present(),
            run(),
            present(),
            run(),
            present(),
            run(),
            run(),
            ROWS - 1,
            length,
            change,
            length,
            length / 3,
            one("10 s", "1 min", "7 min", "1 hour"),
            one("1", "999"));
  }

  private String run() {
    return one("1", "5", "70", "700");
  }

  private String present() {
    return one("true", "true", "g % 13 > 0", "g / 300 % 7 > 0");
  }

  public String zone() {
    return one(
        "'UTC'",
        "'Europe/Berlin'",
        "'America/St_Johns'",
        "'Australia/Lord_Howe'",
        "'Asia/Kathmandu'");
  }

  /** A grouping whose rows come to one checksum. */
  public String query() {
    int keys = random.nextInt(3);
    String call = random.nextInt(6) == 0 ? "count(DISTINCT KEY)" : CALLS;
    String calls =
        IntStream.range(0, 3)
            .mapToObj(i -> line(call) + one("", "", " FILTER (WHERE CONDITION)") + " AS c" + i)
            .collect(Collectors.joining(", "));
    return filled(
        "SELECT count(*), md5(string_agg(x::text, '' ORDER BY x::text COLLATE \"C\")) FROM (SELECT %s%s FROM %s%s%s) x"
            .formatted(
                "KEY, ".repeat(keys),
                calls,
                line(SOURCES),
                one("", " WHERE CONDITION"),
                List.of("", " GROUP BY 1", " GROUP BY 1, 2").get(keys)));
  }

  private String filled(String template) {
    return HOLE.matcher(template).replaceAll(hole -> filled(drawn(hole.group())));
  }

  private String drawn(String hole) {
    return switch (hole) {
      case "KEY" -> line(KEYS);
      case "CONDITION" -> line(CONDITIONS);
      case "TIME" ->
          one(
              "at",
              "at",
              "at",
              "(at + interval '1 day')",
              "(at - interval '3 days 2 hours')",
              "LOCAL::timestamptz",
              "timezone(ZONE, LOCAL)",
              "nullif(seen, 'infinity')");
      case "LOCAL" ->
          one(
              "at::timestamp",
              "seen::timestamp",
              "timezone(ZONE, at)",
              "(timezone(ZONE, seen) + interval '1 day')");
      case "ZONE" -> one(zone(), zone(), "place");
      case "UNIT" -> one("second", "minute", "hour", "hour", "day", "day", "week", "month");
      case "WIDTH" -> "interval " + one("'1 min'", "'25 min'", "'6 hours'", "'3 days'");
      case "NUMBER" -> one("1", "7", "64", "300");
      default -> one("=", "<>", "<", "<=", ">", ">=");
    };
  }

  private String line(String lines) {
    return one(lines.lines().toArray(String[]::new));
  }

  private String one(String... choices) {
    return choices[random.nextInt(choices.length)];
  }
}
