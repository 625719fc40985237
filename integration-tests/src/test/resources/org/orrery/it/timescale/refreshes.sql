-- What a refresh of a continuous aggregate covers, and the policies that do it.

CREATE TABLE m (time timestamptz NOT NULL, value int);
SELECT created FROM create_hypertable('m', 'time', chunk_time_interval => interval '1 day');
--> (created bool)
--> t
INSERT INTO m SELECT timestamptz '2026-01-01' + i * interval '1 hour', 1 FROM generate_series(0, 95) AS i;
--> 96 rows
CREATE MATERIALIZED VIEW daily (day, rows) WITH (timescaledb.continuous) AS SELECT time_bucket('1 day', time), count(*) FROM m GROUP BY 1 WITH NO DATA;
SELECT * FROM daily;
--> (day timestamptz, rows int8)

-- Buckets that lie wholly in the window, and only if rows have changed.
CALL refresh_continuous_aggregate('daily', '2026-01-01 12:00', '2026-01-03 12:00');
SELECT * FROM daily ORDER BY 1;
--> (day timestamptz, rows int8)
--> 2026-01-02 00:00:00+00 | 24
CALL refresh_continuous_aggregate('daily', '2026-01-01 12:00', '2026-01-03 12:00');
--> NOTICE | 00000 | continuous aggregate "daily" is already up-to-date
CALL refresh_continuous_aggregate('daily', NULL, NULL);
SELECT * FROM daily ORDER BY 1;
--> (day timestamptz, rows int8)
--> 2026-01-01 00:00:00+00 | 24
--> 2026-01-02 00:00:00+00 | 24
--> 2026-01-03 00:00:00+00 | 24
--> 2026-01-04 00:00:00+00 | 24
INSERT INTO m VALUES ('2026-01-03', 1);
--> 1 rows
CALL refresh_continuous_aggregate('daily', NULL, '2026-01-03');
--> NOTICE | 00000 | continuous aggregate "daily" is already up-to-date
CALL refresh_continuous_aggregate(continuous_aggregate => 'daily', window_start => '2026-01-03', window_end => NULL, options => '{"buckets_per_batch": 1, "max_batches_per_execution": 0, "refresh_newest_first": false}');
SELECT * FROM daily ORDER BY 1;
--> (day timestamptz, rows int8)
--> 2026-01-01 00:00:00+00 | 24
--> 2026-01-02 00:00:00+00 | 24
--> 2026-01-03 00:00:00+00 | 25
--> 2026-01-04 00:00:00+00 | 24
CALL refresh_continuous_aggregate('daily', '2026-01-01', '2026-01-02', force => true);
CALL refresh_continuous_aggregate('daily', '2026-01-01', '2026-01-01 12:00');
--> ERROR | 22023 | refresh window too small
--> detail: The refresh window must cover at least one bucket of data.
--> hint: Align the refresh window with the bucket time zone or use at least two buckets.
CALL refresh_continuous_aggregate('daily', '2026-01-02', '2026-01-01');
--> ERROR | 22023 | refresh window too small
--> detail: The refresh window must cover at least one bucket of data.
--> hint: Align the refresh window with the bucket time zone or use at least two buckets.
CALL refresh_continuous_aggregate('m', NULL, NULL);
--> ERROR | 42809 | relation "m" is not a continuous aggregate

-- Policies: offsets may be untyped, several may divide the time among them.
SELECT add_continuous_aggregate_policy('daily', start_offset => '30 days', end_offset => '1 day', schedule_interval => '1 hour', initial_start => '2100-01-01', timezone => 'Europe/Berlin', include_tiered_data => false) > 999 AS added;
--> (added bool)
--> t
SELECT add_continuous_aggregate_policy('daily', '30 days', '1 day', interval '1 hour');
--> ERROR | 22023 | continuous aggregate refresh policy already exists for "daily"
--> detail: A refresh policy with the same start and end offset already exists for continuous aggregate "daily".
SELECT add_continuous_aggregate_policy('daily', '30 days', '1 day', interval '1 hour', if_not_exists => true);
--> NOTICE | 00000 | continuous aggregate policy already exists for "daily", skipping
--> (add_continuous_aggregate_policy int4)
--> -1
SELECT add_continuous_aggregate_policy('daily', '20 days', '1 day', interval '1 hour', if_not_exists => true);
--> ERROR | 22023 | refresh interval overlaps with an existing continuous aggregate policy on "daily"
SELECT add_continuous_aggregate_policy('daily', interval '60 days', interval '10 days', interval '1 hour');
--> ERROR | 22023 | refresh interval overlaps with an existing continuous aggregate policy on "daily"
SELECT add_continuous_aggregate_policy('daily', interval '60 days', interval '30 days', interval '1 day', initial_start => '2100-01-01') > 999 AS added;
--> (added bool)
--> t
SELECT schedule_interval, config - 'mat_hypertable_id' AS config, fixed_schedule FROM timescaledb_information.jobs WHERE initial_start = '2100-01-01' AND proc_name = 'policy_refresh_continuous_aggregate' AND hypertable_name IN (SELECT view_name FROM timescaledb_information.continuous_aggregates WHERE view_schema = current_schema) ORDER BY 1;
--> (schedule_interval interval, config jsonb, fixed_schedule bool)
--> 01:00:00 | {"end_offset": "1 day", "start_offset": "30 days", "include_tiered_data": false} | t
--> 1 day | {"end_offset": "30 days", "start_offset": "60 days"} | t
SELECT remove_continuous_aggregate_policy('daily');
--> (remove_continuous_aggregate_policy void)
--> 
SELECT remove_continuous_aggregate_policy('daily', if_not_exists => true);
--> NOTICE | 00000 | continuous aggregate policy not found for "daily", skipping
--> (remove_continuous_aggregate_policy void)
--> 
SELECT remove_continuous_aggregate_policy('daily', if_not_exists => true, if_exists => false);
--> ERROR | 42704 | continuous aggregate policy not found for "daily"
SELECT add_continuous_aggregate_policy('m', NULL, NULL, interval '1 hour');
--> ERROR | 42809 | "m" is not a continuous aggregate

-- Where time is a number, so are offsets.
CREATE TABLE ticks (tick bigint NOT NULL, value int);
CREATE FUNCTION tick() RETURNS bigint LANGUAGE sql STABLE AS 'SELECT 100::bigint';
SELECT created FROM create_hypertable('ticks', 'tick', chunk_time_interval => 100);
--> (created bool)
--> t
CREATE MATERIALIZED VIEW tens WITH (timescaledb.continuous) AS SELECT time_bucket(10, tick) AS ten, sum(value) FROM ticks GROUP BY 1;
--> ERROR | 0A000 | custom time function required on hypertable "ticks"
--> detail: An integer-based hypertable requires a custom time function to support continuous aggregates.
--> hint: Set a custom time function on the hypertable.
SELECT set_integer_now_func('ticks', 'tick');
--> (set_integer_now_func void)
--> 
CREATE MATERIALIZED VIEW tens WITH (timescaledb.continuous) AS SELECT time_bucket(10, tick) AS ten, sum(value) FROM ticks GROUP BY 1;
--> NOTICE | 00000 | continuous aggregate "tens" is already up-to-date
SELECT add_continuous_aggregate_policy('tens', 80, 10, interval '1 hour', initial_start => '2100-01-01') > 999 AS added;
--> (added bool)
--> t
INSERT INTO ticks SELECT i, 1 FROM generate_series(0, 99) AS i;
--> 100 rows
DO $$ BEGIN CALL run_job((SELECT max(job_id) FROM timescaledb_information.jobs)); END $$;
SELECT min(ten), max(ten), sum(sum) FROM tens;
--> (min int8, max int8, sum numeric)
--> 20 | 80 | 70

-- A limit on batches that does not say their size means batches of ten buckets.
CREATE MATERIALIZED VIEW batched WITH (timescaledb.continuous) AS SELECT time_bucket('1 hour', time), count(*) FROM m GROUP BY 1 WITH NO DATA;
CALL refresh_continuous_aggregate('batched', '2026-01-02', '2026-01-04', options => '{"max_batches_per_execution": 2, "refresh_newest_first": false}');
SELECT count(*) FROM batched;
--> (count int8)
--> 20

-- Of many ranges the nearest are joined: one old change does not make a refresh compute all since.
CREATE TABLE spread (at int NOT NULL, value int) WITH (tsdb.hypertable, tsdb.partition_column = 'at', tsdb.chunk_interval = 10000);
CREATE FUNCTION spread_now() RETURNS int LANGUAGE sql STABLE AS 'SELECT 2000';
SELECT set_integer_now_func('spread', 'spread_now');
--> (set_integer_now_func void)
--> 
INSERT INTO spread SELECT n, 0 FROM generate_series(0, 1999) AS n;
--> 2000 rows
CREATE MATERIALIZED VIEW spread_whole WITH (timescaledb.continuous) AS SELECT time_bucket(1, at) AS b, sum(value) FROM spread GROUP BY 1;
--> NOTICE | 00000 | refreshing continuous aggregate "spread_whole" | Use WITH NO DATA if you do not want to refresh the continuous aggregate on creation.
CREATE MATERIALIZED VIEW spread_batched WITH (timescaledb.continuous) AS SELECT time_bucket(1, at) AS b, sum(value) FROM spread GROUP BY 1;
--> NOTICE | 00000 | refreshing continuous aggregate "spread_batched" | Use WITH NO DATA if you do not want to refresh the continuous aggregate on creation.
DO $$ BEGIN FOR n IN 0..70 LOOP INSERT INTO spread VALUES (CASE n WHEN 0 THEN 5 ELSE 1800 + 2 * n END, 1); COMMIT; END LOOP; END $$;
SET timescaledb.skip_cagg_invalidation = on;
INSERT INTO spread VALUES (1000, 1000);
--> 1 rows
RESET timescaledb.skip_cagg_invalidation;
CALL refresh_continuous_aggregate('spread_whole', NULL, NULL);
SELECT count(*), sum(sum) FROM spread_whole;
--> (count int8, sum numeric)
--> 2000 | 71
-- Near changes share a batch, and no batch is spent on the time between.
CALL refresh_continuous_aggregate('spread_batched', NULL, NULL, options => '{"buckets_per_batch": 100, "max_batches_per_execution": 3, "refresh_newest_first": false}');
SELECT count(*), sum(sum) FROM spread_batched;
--> (count int8, sum numeric)
--> 2000 | 71
-- A log of more rows than a batch holds is taken over and emptied.
INSERT INTO _timescaledb_catalog.continuous_aggs_hypertable_invalidation_log SELECT id, 2 * n, 2 * n FROM _timescaledb_catalog.hypertable, generate_series(-600, 600) AS n WHERE table_name = 'spread';
--> 1201 rows
CALL refresh_continuous_aggregate('spread_batched', 1000, 1001);
SELECT sum(sum), (SELECT count(*) FROM _timescaledb_catalog.continuous_aggs_hypertable_invalidation_log JOIN _timescaledb_catalog.hypertable ON id = hypertable_id WHERE table_name = 'spread') FROM spread_batched;
--> (sum numeric, count int8)
--> 1071 | 0

-- Rows at both ends of time do not make a refresh walk through all buckets of local time between them.
CREATE TABLE outliers (at timestamptz NOT NULL, value int) WITH (tsdb.hypertable, tsdb.partition_column = 'at');
INSERT INTO outliers VALUES ('4714-11-25 12:00+00 BC', 1), ('2020-01-01 12:00+00', 2), ('200000-01-01 12:00+00', 4);
--> 3 rows
CREATE MATERIALIZED VIEW outliers_hourly WITH (timescaledb.continuous) AS SELECT time_bucket('1 hour', at, 'Europe/Berlin') AS b, sum(value) FROM outliers GROUP BY 1 WITH NO DATA;
CALL refresh_continuous_aggregate('outliers_hourly', NULL, NULL, options => '{"buckets_per_batch": 10, "max_batches_per_execution": 1, "refresh_newest_first": false}');
SELECT sum(sum) FROM outliers_hourly;
--> (sum numeric)
--> 1
CALL refresh_continuous_aggregate('outliers_hourly', NULL, NULL, options => '{"buckets_per_batch": 10, "max_batches_per_execution": 1}');
SELECT sum(sum) FROM outliers_hourly;
--> (sum numeric)
--> 5

-- Time without chunks takes no batch, so a row from a wrong clock does not hold up the others.
CREATE TABLE wrong_clock (at timestamptz NOT NULL, value int) WITH (tsdb.hypertable, tsdb.partition_column = 'at', tsdb.chunk_interval = '1 day');
INSERT INTO wrong_clock VALUES ('1970-01-01 00:00+00', 1), ('2020-01-01 12:00+00', 2), ('2020-01-02 12:00+00', 4), ('2099-01-01 00:00+00', 8);
--> 4 rows
CREATE MATERIALIZED VIEW wrong_clock_hourly WITH (timescaledb.continuous) AS SELECT time_bucket('1 hour', at) AS b, sum(value) FROM wrong_clock GROUP BY 1 WITH NO DATA;
CALL refresh_continuous_aggregate('wrong_clock_hourly', NULL, NULL, options => '{"buckets_per_batch": 24, "max_batches_per_execution": 2, "refresh_newest_first": false}');
SELECT sum(sum) FROM wrong_clock_hourly;
--> (sum numeric)
--> 3
CALL refresh_continuous_aggregate('wrong_clock_hourly', NULL, NULL, options => '{"buckets_per_batch": 24, "max_batches_per_execution": 2}');
SELECT sum(sum) FROM wrong_clock_hourly;
--> (sum numeric)
--> 15
