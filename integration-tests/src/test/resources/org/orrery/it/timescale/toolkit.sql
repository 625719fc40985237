-- Summaries of the toolkit: aggregates that make them, functions that read them, rollup.

CREATE TABLE t (ts timestamptz, v float8, g int);
INSERT INTO t SELECT timestamptz '2026-01-01' + i * interval '1 minute', i, i % 3 FROM generate_series(1, 100) AS i;
--> 100 rows

SELECT average(s), sum(s), num_vals(s), round(stddev(s)::numeric, 6), round(variance(s, 'population')::numeric, 6), round(kurtosis(s)::numeric, 6) FROM (SELECT stats_agg(v) AS s FROM t) AS x;
--> (average float8, sum float8, num_vals int8, round numeric, round numeric, round numeric)
--> 50.5 | 5050 | 100 | 29.011492 | 833.250000 | 1.781762
SELECT abs(stddev(rollup(s)) - (SELECT stddev(v) FROM t)) < 1e-9, rollup(s) -> average() FROM (SELECT stats_agg(v) AS s FROM t GROUP BY g) AS x;
--> (?column? bool, ?column? float8)
--> t | 50.5
SELECT stats_agg(v) FROM t WHERE v < 4;
--> (stats_agg statssummary1d)
--> (version:1,n:3,sx:6,sx2:2,sx3:0,sx4:2)
SELECT sum('(version:1,n:3,sx:6,sx2:2,sx3:0,sx4:2)'::statssummary1d);
--> (sum float8)
--> 6
SELECT 'nonsense'::statssummary1d;
--> ERROR | 22P02 | invalid input syntax for type statssummary1d: "nonsense"
SELECT stddev(stats_agg(v), 'other') FROM t;
--> ERROR | 22023 | unknown analysis method: other
SELECT stats_agg(v) IS NULL FROM t WHERE false;
--> (?column? bool)
--> t

SELECT round(approx_percentile(0.5, p)::numeric, 1), round((p -> approx_percentile(0.9))::numeric, 1), approx_percentile_rank(50, p), num_vals(p), mean(p), error(p) FROM (SELECT percentile_agg(v) AS p FROM t) AS x;
--> (round numeric, round numeric, approx_percentile_rank float8, num_vals float8, mean float8, error float8)
--> 51.0 | 91.0 | 0.495 | 100 | 50.5 | 0.001
SELECT error(uddsketch(20, 0.01, v)) > 0.01 FROM t;
--> (?column? bool)
--> t
SELECT round(approx_percentile(0.5, rollup(p))::numeric, 1) FROM (SELECT percentile_agg(v) AS p FROM t GROUP BY g) AS x;
--> (round numeric)
--> 51.0
SELECT approx_percentile(2, percentile_agg(v)) FROM t;
--> ERROR | 22023 | percentile 2.0 is not between 0 and 1

SELECT open(c), high(c), low(c), close(c), close_time(c), volume(c), vwap(c) FROM (SELECT candlestick_agg(ts, v, 2) AS c FROM t) AS x;
--> (open float8, high float8, low float8, close float8, close_time timestamptz, volume float8, vwap float8)
--> 1 | 100 | 1 | 100 | 2026-01-01 01:40:00+00 | 200 | 50.5
SELECT vwap(candlestick('2026-01-01', 1, 3, 0, 2, 10));
--> (vwap float8)
--> 1.6666666666666667

SELECT approx_count_distinct(g) -> distinct_count() FROM t;
--> (?column? int8)
--> 3
SELECT distinct_count(rollup(h)) FROM (SELECT approx_count_distinct(v) AS h FROM t GROUP BY g) AS x;
--> (distinct_count int8)
--> 100
SELECT distinct_count(hyperloglog(1, v)) FROM t;
--> ERROR | 22023 | Invalid value for size 1. Size must be between 16 and 262144, though less than 1024 not recommended

-- A counter is reset where its value falls.
CREATE TABLE k (ts timestamptz, v float8);
INSERT INTO k VALUES ('2026-01-01 00:00', 10), ('2026-01-01 00:01', 20), ('2026-01-01 00:02', 5), ('2026-01-01 00:03', 15);
--> 4 rows
SELECT delta(c), time_delta(c), num_resets(c), num_changes(c), num_elements(c), idelta_right(c), last_val(c), round(slope(c)::numeric, 6), counter_zero_time(c) FROM (SELECT counter_agg(ts, v) AS c FROM k) AS x;
--> (delta float8, time_delta float8, num_resets int8, num_changes int8, num_elements int8, idelta_right float8, last_val float8, round numeric, counter_zero_time timestamptz)
--> 25 | 180 | 1 | 3 | 4 | 10 | 15 | 0.133333 | 2025-12-31 23:58:41.25+00
SELECT b, delta(c), interpolated_delta(c, b, '2 minutes', lag(c) OVER w, lead(c) OVER w) FROM (SELECT time_bucket('2 minutes', ts) AS b, counter_agg(ts, v) AS c FROM k GROUP BY 1) AS x WINDOW w AS (ORDER BY b) ORDER BY b;
--> (b timestamptz, delta float8, interpolated_delta float8)
--> 2026-01-01 00:00:00+00 | 10 | 15
--> 2026-01-01 00:02:00+00 | 10 | 10
SELECT delta(rollup(c)) FROM (SELECT time_bucket('2 minutes', ts) AS b, counter_agg(ts, v) AS c FROM k GROUP BY 1) AS x;
--> (delta float8)
--> 25
SELECT rollup(c) FROM (SELECT counter_agg(ts, v) AS c FROM k UNION ALL SELECT counter_agg(ts, v) FROM k) AS x;
--> ERROR | 22023 | cannot combine counter summaries with overlapping times

SELECT * FROM unnest((SELECT lttb(ts, v * v, 4) FROM t));
--> (time timestamptz, value float8)
--> 2026-01-01 00:01:00+00 | 1
--> 2026-01-01 00:39:00+00 | 1521
--> 2026-01-01 01:09:00+00 | 4761
--> 2026-01-01 01:40:00+00 | 10000
SELECT count(*) FROM unnest((SELECT asap_smooth(timevector(ts, v), 10) FROM t));
--> (count int8)
--> 11

-- Summaries are kept by continuous aggregates.
CREATE TABLE h (ts timestamptz NOT NULL, v float8);
SELECT created FROM create_hypertable('h', 'ts');
--> (created bool)
--> t
INSERT INTO h SELECT ts, v FROM t;
--> 100 rows
CREATE MATERIALIZED VIEW ten WITH (timescaledb.continuous) AS SELECT time_bucket('10 minutes', ts) AS b, stats_agg(v) AS s, percentile_agg(v) AS p, counter_agg(ts, v) AS c FROM h GROUP BY 1;
--> NOTICE | 00000 | refreshing continuous aggregate "ten" | Use WITH NO DATA if you do not want to refresh the continuous aggregate on creation.
SELECT average(rollup(s)), round(approx_percentile(0.5, rollup(p))::numeric, 1), delta(rollup(c)) FROM ten;
--> (average float8, round numeric, delta float8)
--> 50.5 | 51.0 | 99

-- Two variables, the dependent one first; PostgreSQL's regression aggregates say the same.
CREATE TABLE pairs (y float8, x float8);
INSERT INTO pairs VALUES (1, 1), (3, 2), (4, 3), (8, 4);
--> 4 rows
SELECT average_x(s), average_y(s), sum_y(s), slope(s), intercept(s), round(x_intercept(s)::numeric, 6), round(corr(s)::numeric, 6), round(covariance(s)::numeric, 6), round(determination_coeff(s)::numeric, 6), round(stddev_y(s, 'pop')::numeric, 6), num_vals(s) FROM (SELECT stats_agg(y, x) AS s FROM pairs) AS a;
--> (average_x float8, average_y float8, sum_y float8, slope float8, intercept float8, round numeric, round numeric, round numeric, round numeric, round numeric, num_vals int8)
--> 2.5 | 4 | 16 | 2.2 | -1.5 | 0.681818 | 0.964764 | 3.666667 | 0.930769 | 2.549510 | 4
SELECT regr_slope(y, x), regr_intercept(y, x), round(corr(y, x)::numeric, 6), round(covar_samp(y, x)::numeric, 6), round(stddev_pop(y)::numeric, 6) FROM pairs;
--> (regr_slope float8, regr_intercept float8, round numeric, round numeric, round numeric)
--> 2.2 | -1.5 | 0.964764 | 3.666667 | 2.549510
SELECT round(covariance(rollup(s))::numeric, 6), slope(rollup(s)) FROM (SELECT stats_agg(y, x) AS s FROM pairs GROUP BY x > 2) AS a;
--> (round numeric, slope float8)
--> 3.666667 | 2.2
SELECT x, average(rolling(s) OVER (ORDER BY x ROWS 1 PRECEDING)) FROM (SELECT x, stats_agg(y) AS s FROM pairs GROUP BY x) AS a ORDER BY x;
--> (x float8, average float8)
--> 1 | 1
--> 2 | 2
--> 3 | 3.5
--> 4 | 6

-- Percentiles by t-digest are the exactest at the ends.
SELECT round(approx_percentile(0.5, d)::numeric, 1), round(approx_percentile(0.999, d)::numeric, 1), d -> approx_percentile(0), d -> approx_percentile(1), approx_percentile_rank(5000, d), min_val(d), max_val(d), mean(d), num_vals(d) FROM (SELECT tdigest(100, x) AS d FROM generate_series(1, 10000) AS x) AS a;
--> (round numeric, round numeric, ?column? float8, ?column? float8, approx_percentile_rank float8, min_val float8, max_val float8, mean float8, num_vals float8)
--> 5000.5 | 9990.5 | 1 | 10000 | 0.49995 | 1 | 10000 | 5000.5 | 10000
SELECT round(approx_percentile(0.5, rollup(d))::numeric, -2), num_vals(rollup(d)) FROM (SELECT tdigest(100, x) AS d FROM generate_series(1, 10000) AS x GROUP BY x % 7) AS a;
--> (round numeric, num_vals float8)
--> 5000 | 10000
-- A digest over a large table resolves a tight cluster among wide outliers.
CREATE TABLE clustered AS SELECT CASE WHEN i % 20 = 0 THEN exp(i / 3500.0::float8 - 20) ELSE 1000 + i / 140000.0::float8 END AS x FROM generate_series(1, 140000) AS i;
--> 140000 rows
SELECT round(approx_percentile(0.5, tdigest(100, x))::numeric, 1) FROM clustered;
--> (round numeric)
--> 1000.5
SELECT tdigest(0, 1);
--> ERROR | 22023 | tdigest needs a positive size: 0

-- Extrapolation as Prometheus does it needs bounds.
SELECT round(extrapolated_delta(counter_agg(ts, v, '[2025-12-31 23:59:50, 2026-01-01 00:03:10)'), 'prometheus')::numeric, 6), round(extrapolated_rate(with_bounds(counter_agg(ts, v), '[2025-12-31 23:59:50, 2026-01-01 00:03:10)'), 'prometheus')::numeric, 6) FROM k;
--> (round numeric, round numeric)
--> 27.777778 | 0.138889
SELECT extrapolated_delta(counter_agg(ts, v), 'prometheus') FROM k;
--> ERROR | 22023 | cannot extrapolate a summary without bounds
--> hint: Give bounds to the aggregate, or to with_bounds().
SELECT extrapolated_delta(counter_agg(ts, v), 'other') FROM k;
--> ERROR | 22023 | unknown extrapolation method: other
SELECT with_bounds(counter_agg(ts, v), '[2026-01-01 00:01, 2026-01-02)') FROM k;
--> ERROR | 22023 | counter bounds invalid

-- A gauge may fall.
SELECT delta(g), idelta_left(g), idelta_right(g), num_changes(g), num_elements(g), interpolated_delta(g, '2026-01-01', '3 minutes'), round(extrapolated_delta(with_bounds(g, '[2025-12-31 23:59:50, 2026-01-01 00:03:10)'))::numeric, 6) FROM (SELECT gauge_agg(ts, v) AS g FROM k) AS a;
--> (delta float8, idelta_left float8, idelta_right float8, num_changes int8, num_elements int8, interpolated_delta float8, round numeric)
--> 5 | 10 | 10 | 3 | 4 | 5 | 5.555556
SELECT num_resets(gauge_agg(ts, v)) FROM k;
--> ERROR | 42883 | function num_resets(gaugesummary) does not exist
--> hint: No function matches the given name and argument types. You might need to add explicit type casts.

-- The few least and greatest.
SELECT into_array(min_n(x, 3)), into_array(max_n(x::float8 - 5, 3)), into_array(min_n(timestamptz '2026-01-01' + x * interval '1 day', 1)), max_n(-x, 2) FROM generate_series(1, 100) AS x;
--> (into_array _float8, into_array _float8, into_array _timestamptz, max_n maxfloats)
--> {1,2,3} | {95,94,93} | {"2026-01-02 00:00:00+00"} | (version:1,capacity:2,elements:[(-1),(-2)])
SELECT * FROM into_values((SELECT rollup(m) FROM (SELECT max_n(x, 2) AS m FROM generate_series(1, 100) AS x GROUP BY x % 7) AS a));
--> (value float8)
--> 100
--> 99
SELECT min_n(1, 0);
--> ERROR | 22023 | capacity must be a positive number: 0

-- What is beside them; the type of that is said where it is read.
CREATE TABLE trades (ts timestamptz, symbol text, price float8);
INSERT INTO trades SELECT timestamptz '2026-01-01' + n * interval '1 minute', 's' || n % 5, n * 7 % 101 FROM generate_series(1, 100) AS n;
--> 100 rows
SELECT max_n_by(price, symbol, 2), max_n_by(price, symbol, 2)::text::maxbyfloats::text = max_n_by(price, symbol, 2)::text FROM trades;
--> (max_n_by maxbyfloats, ?column? bool)
--> (version:1,capacity:2,elements:[(100,"s2"),(99,"s3")]) | t
SELECT * FROM into_values((SELECT max_n_by(price, trades, 3) FROM trades), NULL::trades);
--> (value float8, data trades)
--> 100 | ("2026-01-01 01:12:00+00",s2,100)
--> 99 | ("2026-01-01 00:43:00+00",s3,99)
--> 98 | ("2026-01-01 00:14:00+00",s4,98)
SELECT into_values(rollup(m), NULL::timestamptz) FROM (SELECT min_n_by(price, ts, 2) AS m FROM trades GROUP BY symbol) AS a;
--> (into_values record)
--> (1,"2026-01-01 00:29:00+00")
--> (2,"2026-01-01 00:58:00+00")

-- In which state something was when.
CREATE TABLE machine (time timestamptz, state text);
INSERT INTO machine VALUES ('2020-01-01 10:00', 'starting'), ('2020-01-01 10:30', 'running'), ('2020-01-03 16:00', 'error'), ('2020-01-03 18:30', 'starting'), ('2020-01-03 19:30', 'running'), ('2020-01-05 12:00', 'stopping');
--> 6 rows
SELECT duration_in(state_agg(time, state), 'running'), duration_in(state_agg(time, state), 'running', '2020-01-02', '1 day'), state_at(state_agg(time, state), '2020-01-02') FROM machine;
--> (duration_in interval, duration_in interval, state_at text)
--> 3 days 22:00:00 | 1 day | running
SELECT * FROM state_timeline((SELECT state_agg(time, state) FROM machine));
--> (state text, start_time timestamptz, end_time timestamptz)
--> starting | 2020-01-01 10:00:00+00 | 2020-01-01 10:30:00+00
--> running | 2020-01-01 10:30:00+00 | 2020-01-03 16:00:00+00
--> error | 2020-01-03 16:00:00+00 | 2020-01-03 18:30:00+00
--> starting | 2020-01-03 18:30:00+00 | 2020-01-03 19:30:00+00
--> running | 2020-01-03 19:30:00+00 | 2020-01-05 12:00:00+00
--> stopping | 2020-01-05 12:00:00+00 | 2020-01-05 12:00:00+00
SELECT * FROM into_values((SELECT state_agg(time, state) FROM machine));
--> (state text, duration interval)
--> starting | 01:30:00
--> running | 3 days 22:00:00
--> error | 02:30:00
--> stopping | 00:00:00
SELECT * FROM state_periods((SELECT state_agg(time, state) FROM machine), 'running');
--> (start_time timestamptz, end_time timestamptz)
--> 2020-01-01 10:30:00+00 | 2020-01-03 16:00:00+00
--> 2020-01-03 19:30:00+00 | 2020-01-05 12:00:00+00
SELECT time, interpolated_duration_in(agg, 'running', time, '1 day', lag(agg) OVER (ORDER BY time)) FROM (SELECT time_bucket('1 day', time) AS time, state_agg(time, state) AS agg FROM machine GROUP BY 1) AS a ORDER BY time;
--> (time timestamptz, interpolated_duration_in interval)
--> 2020-01-01 00:00:00+00 | 13:30:00
--> 2020-01-03 00:00:00+00 | 20:30:00
--> 2020-01-05 00:00:00+00 | 12:00:00
SELECT (interpolated_state_timeline(agg, time, '1 day', lag(agg) OVER (ORDER BY time))).* FROM (SELECT time_bucket('1 day', time) AS time, state_agg(time, state) AS agg FROM machine GROUP BY 1) AS a;
--> (state text, start_time timestamptz, end_time timestamptz)
--> starting | 2020-01-01 10:00:00+00 | 2020-01-01 10:30:00+00
--> running | 2020-01-01 10:30:00+00 | 2020-01-02 00:00:00+00
--> running | 2020-01-03 00:00:00+00 | 2020-01-03 16:00:00+00
--> error | 2020-01-03 16:00:00+00 | 2020-01-03 18:30:00+00
--> starting | 2020-01-03 18:30:00+00 | 2020-01-03 19:30:00+00
--> running | 2020-01-03 19:30:00+00 | 2020-01-04 00:00:00+00
--> running | 2020-01-05 00:00:00+00 | 2020-01-05 12:00:00+00
--> stopping | 2020-01-05 12:00:00+00 | 2020-01-06 00:00:00+00
SELECT * FROM state_int_timeline((SELECT rollup(a) FROM (SELECT state_agg(time, length(state)) AS a FROM machine GROUP BY time) AS b));
--> (state int8, start_time timestamptz, end_time timestamptz)
--> 8 | 2020-01-01 10:00:00+00 | 2020-01-01 10:30:00+00
--> 7 | 2020-01-01 10:30:00+00 | 2020-01-03 16:00:00+00
--> 5 | 2020-01-03 16:00:00+00 | 2020-01-03 18:30:00+00
--> 8 | 2020-01-03 18:30:00+00 | 2020-01-03 19:30:00+00
--> 7 | 2020-01-03 19:30:00+00 | 2020-01-05 12:00:00+00
--> 8 | 2020-01-05 12:00:00+00 | 2020-01-05 12:00:00+00
SELECT * FROM into_int_values((SELECT state_agg(time, state) FROM machine));
--> ERROR | 22023 | state "starting" is not an integer
SELECT state_agg('2020-01-01'::timestamptz, s) FROM (VALUES ('on'), ('off')) AS v (s);
--> ERROR | 22023 | state cannot be both "on" and "off" at the same time
-- A summary lacks the rows that repeat a state, so overlapping summaries must agree.
SELECT duration_in(rollup(a), 'off') FROM (SELECT state_agg(to_timestamp(t), s) AS a FROM (VALUES (1, 0, 'on'), (1, 10, 'on'), (1, 20, 'on'), (2, 5, 'off')) AS v (g, t, s) GROUP BY g) AS b;
--> ERROR | 22023 | cannot combine state summaries with overlapping times
SELECT duration_in(rollup(a), 'on') FROM (SELECT state_agg(to_timestamp(t), s) AS a FROM (VALUES (1, 0, 'on'), (1, 10, 'on'), (2, 5, 'on'), (2, 20, 'off')) AS v (g, t, s) GROUP BY g) AS b;
--> (duration_in interval)
--> 00:00:20

-- Summaries are read from the text that they are written as; accessors may give rows.
SELECT p::text::uddsketch::text = p::text, d::text::tdigest::text = d::text, c::text::countersummary::text = c::text, m::text::maxfloats::text = m::text, v::text::timevector_tstz_f64::text = v::text FROM (SELECT percentile_agg(v) AS p, tdigest(10, v) AS d, counter_agg(ts, v) AS c, max_n(v, 3) AS m, timevector(ts, v) AS v FROM k) AS a;
--> (?column? bool, ?column? bool, ?column? bool, ?column? bool, ?column? bool)
--> t | t | t | t | t
SELECT state_agg('2026-01-01'::timestamptz, 'a "b" \c')::text::stateagg -> state_at('2026-01-02');
--> (?column? text)
--> a "b" \c
SELECT '(version:1,others:[("2026-01-01",1)])'::timevector_tstz_f64;
--> ERROR | 22P02 | invalid input syntax for type timevector_tstz_f64: "(version:1,others:[("2026-01-01",1)])"
SELECT (timevector(ts, v) -> lttb(3) -> unnest()).* FROM k;
--> (time timestamptz, value float8)
--> 2026-01-01 00:00:00+00 | 10
--> 2026-01-01 00:01:00+00 | 20
--> 2026-01-01 00:03:00+00 | 15

-- What is kept beside a value may be NULL.
SELECT * FROM into_values((SELECT rollup(few) FROM (SELECT max_n_by(n, note, 2) AS few FROM (VALUES (1::bigint, 'a'), (2, ''), (3, NULL)) AS given (n, note)) AS parts), NULL::text);
--> (value int8, data text)
--> 3 | null
--> 2 |

-- A level line fits perfectly, as for regr_r2; an upright one is none.
SELECT determination_coeff(stats_agg(1, n)), regr_r2(1, n), determination_coeff(stats_agg(n, 1)) AS upright FROM generate_series(1, 3) AS n;
--> (determination_coeff float8, regr_r2 float8, upright float8)
--> 1 | 1 | null

-- Buckets of a tiny error keep the signs of small values.
SELECT round(approx_percentile(0, s)::numeric, 6) AS least, round(approx_percentile(1, s)::numeric, 6) AS greatest, approx_percentile_rank(1e-300, s) FROM (SELECT uddsketch(100, 1e-12, v) FROM (VALUES (0.1), (-0.001)) AS r(v)) AS sketch(s);
--> (least numeric, greatest numeric, approx_percentile_rank float8)
--> -0.001000 | 0.100000 | 0.5
