-- The toolkit's heartbeats, most common values and functions of the calendar.

CREATE TABLE beats (time timestamptz NOT NULL) WITH (tsdb.hypertable, tsdb.partition_column = 'time', tsdb.columnstore = false);
INSERT INTO beats SELECT timestamptz '2026-01-01' + m * interval '1 minute' FROM unnest('{59, 5, 20, 7, 9, 70}'::int[]) AS m;
--> 6 rows
CREATE MATERIALIZED VIEW health WITH (timescaledb.continuous) AS
  SELECT time_bucket('1 hour', time) AS hour, heartbeat_agg(time, time_bucket('1 hour', time), '1 hour', '3 minutes') AS h FROM beats GROUP BY 1;
--> NOTICE | 00000 | refreshing continuous aggregate "health" | Use WITH NO DATA if you do not want to refresh the continuous aggregate on creation.
SELECT hour, uptime(h), downtime(h), h -> num_gaps() AS gaps, num_live_ranges(h),
    interpolated_uptime(h, lag(h) OVER w), interpolated_downtime(h, lag(h) OVER w), live_at(interpolate(h, lag(h) OVER w), hour)
  FROM health WINDOW w AS (ORDER BY hour) ORDER BY hour;
--> (hour timestamptz, uptime interval, downtime interval, gaps int8, num_live_ranges int8, interpolated_uptime interval, interpolated_downtime interval, live_at bool)
--> 2026-01-01 00:00:00+00 | 00:11:00 | 00:49:00 | 3 | 3 | 00:11:00 | 00:49:00 | f
--> 2026-01-01 01:00:00+00 | 00:03:00 | 00:57:00 | 2 | 1 | 00:05:00 | 00:55:00 | t
SELECT * FROM live_ranges((SELECT rollup(h) FROM health));
--> (start timestamptz, end timestamptz)
--> 2026-01-01 00:05:00+00 | 2026-01-01 00:12:00+00
--> 2026-01-01 00:20:00+00 | 2026-01-01 00:23:00+00
--> 2026-01-01 00:59:00+00 | 2026-01-01 01:02:00+00
--> 2026-01-01 01:10:00+00 | 2026-01-01 01:13:00+00
SELECT dead_ranges(trim_to(rollup(h)::text::heartbeatagg, '2026-01-01 00:10', '20 minutes')) FROM health;
--> (dead_ranges record)
--> ("2026-01-01 00:12:00+00","2026-01-01 00:20:00+00")
--> ("2026-01-01 00:23:00+00","2026-01-01 00:30:00+00")
SELECT trim_to(rollup(h), duration => '3 hours') FROM health;
--> ERROR | 22023 | a heartbeat aggregate cannot be trimmed to more than its window
SELECT live_at(rollup(h), '2027-01-01') FROM health;
--> ERROR | 22023 | the time lies outside of the heartbeat aggregate's window
SELECT heartbeat_agg(time, '2026-01-01', '1 hour', '1 minute') FROM beats;
--> ERROR | 22023 | all heartbeats must lie within agg_duration after agg_start
SELECT heartbeat_agg(time, '2026-01-01', '1 day', '0') FROM beats;
--> ERROR | 22023 | heartbeat_liveness must be greater than 0
SELECT heartbeat_agg(time, '-infinity', '1 day', '1 minute') FROM beats;
--> ERROR | 22023 | the window of a heartbeat aggregate must be finite and not negative

-- Heartbeats in any order, rolled up from overlapping parts, are the union of their ranges.
WITH many AS (SELECT i % 7 AS part, timestamptz '2026-01-01' + (hashint4(i) & 8191) * interval '1 second' AS t FROM generate_series(1, 900) AS i),
  parts AS (SELECT heartbeat_agg(t, '2026-01-01', '1 day', '20 seconds') AS h FROM many GROUP BY part)
SELECT (SELECT array_agg(tstzrange(start, "end")) FROM live_ranges((SELECT rollup(h) FROM parts)))
  = ARRAY(SELECT unnest(range_agg(tstzrange(t, t + '20 seconds'))) FROM many) AS is_union;
--> (is_union bool)
--> t

SELECT * FROM into_values((SELECT mcv_agg(2, word) FROM unnest('{b, ä, b, NULL, c, ä, b, b, d}'::text[]) AS word));
--> (value text, min_freq float8, max_freq float8)
--> b | 0.5 | 0.5
--> ä | 0.25 | 0.25
--> c | 0.125 | 0.125
--> d | 0.125 | 0.125
SELECT topn(mcv_agg(2, word)::text::spacesavingtextaggregate) FROM unnest('{b, ä, b, c, ä, b}'::text[]) AS word;
--> (topn text)
--> b
--> ä

-- Values are dropped in each part; the bounds hold for the whole.
CREATE TABLE skewed AS SELECT i % 5 AS part, 5000 / (1 + (hashint4(i) & 4095)) + (i % 3 / 2) * i AS value FROM generate_series(1, 6000) AS i;
--> 6000 rows
CREATE TABLE common AS SELECT rollup(s) AS s FROM (SELECT mcv_agg(3, 1.5, value) AS s FROM skewed GROUP BY part) AS parts;
--> 1 rows
SELECT ARRAY(SELECT topn(s)) AS top, ARRAY(SELECT topn(s, 1)) AS first, (SELECT count(*) FROM into_values(s)) AS tracked FROM common;
--> (top _int8, first _int8, tracked int8)
--> {1,2,3} | {1} | 16
SELECT value FROM skewed GROUP BY value ORDER BY count(*) DESC LIMIT 3;
--> (value int4)
--> 1
--> 2
--> 3
SELECT bool_and(share BETWEEN min_frequency(s, value) AND max_frequency(s, value)) AS is_bounded,
    max(max_frequency(s, value) - min_frequency(s, value)) < 1.0 / 16 AS is_close
  FROM common, (SELECT value, count(*)::float8 / 6000 AS share FROM skewed GROUP BY value) AS exact;
--> (is_bounded bool, is_close bool)
--> t | t
SELECT topn(s, 4) FROM common;
--> ERROR | 22023 | n must be between 0 and the 3 values that the aggregate was made for
SELECT mcv_agg(0, 1);
--> ERROR | 22023 | mcv aggregate requires an n value > 0
SELECT mcv_agg(1, 1.0, 1);
--> ERROR | 22023 | mcv aggregate requires a skew factor > 1.0
SELECT mcv_agg(1000000, 1);
--> ERROR | 22023 | mcv aggregate can track from n to 1048576 values
SELECT rollup(s) FROM (SELECT mcv_agg(n, 1) AS s FROM generate_series(1, 2) AS n GROUP BY n) AS parts;
--> ERROR | 22023 | mcv aggregates must have the same n and skew to be combined

SELECT days_in_month('2024-02-29 23:00'), month_normalize(1000, '2021-01-01'), month_normalize(1000, '2021-02-01', 28), to_epoch('1969-12-31 23:59:58.5'), to_epoch('-infinity');
--> (days_in_month int4, month_normalize float8, month_normalize float8, to_epoch float8, to_epoch float8)
--> 29 | 981.8548387096774 | 1000 | -1.5 | -Infinity
SELECT days_in_month('infinity');
--> ERROR | 22008 | timestamp out of range
SELECT time_bucket_gapfill('1 hour', hour) AS hour, uptime(interpolate(rollup(h), NULL)) FROM health WHERE hour >= '2026-01-01' AND hour < '2026-01-01 03:00' GROUP BY 1 ORDER BY 1;
--> (hour timestamptz, uptime interval)
--> 2026-01-01 00:00:00+00 | 00:11:00
--> 2026-01-01 01:00:00+00 | 00:03:00
--> 2026-01-01 02:00:00+00 | null
