-- What reads the toolkit's summaries agrees with the same computed from the rows.

CREATE TABLE p (ts timestamptz, y float8, x float8);
INSERT INTO p SELECT timestamptz '2026-01-01' + i * interval '1 minute', i * i % 17, i % 7 FROM generate_series(1, 100) AS i;
--> 100 rows

CREATE FUNCTION close(a float8, b float8) RETURNS boolean LANGUAGE sql IMMUTABLE AS 'SELECT abs(a - b) < 1e-9 * (1 + abs(b))';
CREATE VIEW moments AS SELECT avg((x - mx) ^ 3) / stddev_pop(x) ^ 3 AS sx, avg((y - my) ^ 3) / stddev_pop(y) ^ 3 AS sy, avg((x - mx) ^ 4) / var_pop(x) ^ 2 AS kx, avg((y - my) ^ 4) / var_pop(y) ^ 2 AS ky FROM p, (SELECT avg(x) AS mx, avg(y) AS my FROM p) AS means;

-- Statistics of one variable and of two.
SELECT close(skewness(stats_agg(x), 'population'), min(sx)), close(kurtosis(stats_agg_no_inv(x), 'population'), min(kx)), average(stats_agg_no_inv(x)) = avg(x) FROM p, moments;
--> (close bool, close bool, ?column? bool)
--> t | t | t
SELECT close(sum_x(s), a1), close(sum_y(s), a2), close(variance_x(s), a3), close(variance_y(s), a4), close(stddev_x(s), a5), close(stddev_y(s), a6) FROM (SELECT stats_agg(y, x) AS s FROM p) AS a, (SELECT sum(x), sum(y), var_samp(x), var_samp(y), stddev(x), stddev(y) FROM p) AS b (a1, a2, a3, a4, a5, a6);
--> (close bool, close bool, close bool, close bool, close bool, close bool)
--> t | t | t | t | t | t
SELECT close(skewness_x(s, 'population'), sx), close(skewness_y(s, 'population'), sy), close(kurtosis_x(s, 'population'), kx), close(kurtosis_y(s, 'population'), ky) FROM (SELECT stats_agg(y, x) AS s FROM p) AS a, moments;
--> (close bool, close bool, close bool, close bool)
--> t | t | t | t

-- Several percentiles at once.
SELECT approx_percentiles(s, ARRAY[0.1, 0.9]) = ARRAY[approx_percentile(0.1, s), approx_percentile(0.9, s)], approx_percentile_array(ARRAY[0.5], s) = ARRAY[approx_percentile(0.5, s)] FROM (SELECT percentile_agg(y) AS s FROM p) AS a;
--> (?column? bool, ?column? bool)
--> t | t

-- Speeds of counters and gauges, by the second.
SELECT rate(c), irate_left(c), irate_right(c) FROM (SELECT counter_agg(ts, n) AS c FROM (VALUES (timestamptz '2026-01-01 00:00', 0), ('2026-01-01 00:01', 60), ('2026-01-01 00:02', 30), ('2026-01-01 00:03', 210)) AS v (ts, n)) AS a;
--> (rate float8, irate_left float8, irate_right float8)
--> 1.5 | 1 | 3
SELECT interpolated_rate(c, '2026-01-01 00:00', '4 minutes', NULL, NULL), gauge_zero_time(c) FROM (SELECT gauge_agg(ts, n) AS c FROM (VALUES (timestamptz '2026-01-01 00:00', 0), ('2026-01-01 00:01', 60), ('2026-01-01 00:02', 120)) AS v (ts, n)) AS a;
--> (interpolated_rate float8, gauge_zero_time timestamptz)
--> 1 | 2026-01-01 00:00:00+00

-- States that go on from the interval before.
CREATE TABLE s (ts timestamptz, state text, code bigint);
INSERT INTO s VALUES ('2026-01-01 00:10', 'on', 1), ('2026-01-01 00:40', 'off', 0), ('2026-01-01 01:20', 'on', 1);
--> 3 rows
CREATE VIEW hours AS SELECT time_bucket('1 hour', ts) AS hour, state_agg(ts, state) AS states, state_agg(ts, code) AS codes FROM s GROUP BY 1;
SELECT state_at(states, '2026-01-01 00:30'), state_at_int(codes, '2026-01-01 00:50') FROM hours WHERE hour = '2026-01-01';
--> (state_at text, state_at_int int8)
--> on | 0
SELECT t.* FROM hours AS h, hours AS before, interpolated_state_periods(h.states, 'off', h.hour, '1 hour', before.states) AS t WHERE before.hour < h.hour;
--> (start_time timestamptz, end_time timestamptz)
--> 2026-01-01 01:00:00+00 | 2026-01-01 01:20:00+00
SELECT t.* FROM hours AS h, hours AS before, interpolated_state_int_timeline(h.codes, h.hour, '1 hour', before.codes) AS t WHERE before.hour < h.hour;
--> (state int8, start_time timestamptz, end_time timestamptz)
--> 0 | 2026-01-01 01:00:00+00 | 2026-01-01 01:20:00+00
--> 1 | 2026-01-01 01:20:00+00 | 2026-01-01 02:00:00+00

SELECT open_time(c), high_time(c), low_time(c) FROM (SELECT candlestick_agg(ts, y, 1) AS c FROM p WHERE ts <= '2026-01-01 00:04') AS a;
--> (open_time timestamptz, high_time timestamptz, low_time timestamptz)
--> 2026-01-01 00:01:00+00 | 2026-01-01 00:04:00+00 | 2026-01-01 00:01:00+00
SELECT stderror(hyperloglog(1024, x)) FROM p;
--> (stderror float8)
--> 0.0325

-- A trade without a volume still has its price, and bounds of NULL are no bounds.
CREATE TABLE trades AS SELECT timestamptz '2026-01-01 00:00+00' + minute * interval '1 minute' AS ts, price::float8, volume::float8 FROM (VALUES (3, 9, 1), (2, 9, 1), (1, 4, NULL)) AS given (minute, price, volume);
--> 3 rows
SELECT open(c), high(c), high_time(c), volume(c), vwap(c) FROM (SELECT candlestick_agg(ts, price, volume) AS c FROM trades) AS a;
--> (open float8, high float8, high_time timestamptz, volume float8, vwap float8)
--> 4 | 9 | 2026-01-01 00:02:00+00 | null | null
SELECT low(c), volume(c) FROM (SELECT rollup(candlestick(ts, price, price, price, price, volume))::text::candlestick AS c FROM trades) AS a;
--> (low float8, volume float8)
--> 4 | null
SELECT delta(counter_agg(ts, price, NULL)) FROM trades;
--> (delta float8)
--> 5
