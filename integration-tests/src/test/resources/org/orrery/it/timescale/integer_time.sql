-- What is said of bounds, windows and offsets where time is a number.

CREATE TABLE ticks (tick int NOT NULL, value int);
SELECT created FROM create_hypertable('ticks', 'tick', chunk_time_interval => 100);
--> (created bool)
--> t
INSERT INTO ticks SELECT n, n FROM generate_series(0, 250) AS n;
--> 251 rows

-- Somebody must say what time it is.
CREATE MATERIALIZED VIEW tens WITH (timescaledb.continuous) AS SELECT time_bucket(10, tick) AS ten, count(*) FROM ticks GROUP BY 1;
--> ERROR | 0A000 | custom time function required on hypertable "ticks"
--> detail: An integer-based hypertable requires a custom time function to support continuous aggregates.
--> hint: Set a custom time function on the hypertable.
SELECT add_retention_policy('ticks', 100);
--> ERROR | 22023 | integer_now function not set on hypertable "ticks"
--> hint: Use set_integer_now_func to say what time it is.
CREATE FUNCTION latest() RETURNS int LANGUAGE sql STABLE AS 'SELECT max(tick) FROM ticks';
CREATE FUNCTION too_wide() RETURNS bigint LANGUAGE sql STABLE AS 'SELECT 1::bigint';
SELECT set_integer_now_func('ticks', 'too_wide');
--> ERROR | 22023 | invalid custom time function
--> hint: A custom time function must take no arguments, be STABLE, and return the same type as the time column.
SELECT set_integer_now_func('ticks', 'latest');
--> (set_integer_now_func void)
-->
SELECT set_integer_now_func('ticks', 'latest');
--> ERROR | 42710 | custom time function already set for hypertable "ticks"

SELECT drop_chunks('ticks', interval '1 day');
--> ERROR | 22023 | invalid time argument type "interval"
--> hint: Try casting the argument to "integer".
SELECT drop_chunks('ticks', older_than => 50, newer_than => 100);
--> ERROR | 22023 | invalid time range for dropping chunks
--> hint: When both older_than and newer_than are specified, older_than must refer to a time that is greater than newer_than.
SELECT add_retention_policy('ticks', interval '1 day');
--> ERROR | 22023 | invalid value for parameter drop_after
--> hint: Integer duration in "drop_after" or interval time duration in "drop_created_before" is required for hypertable with integer time dimension.
ALTER TABLE ticks SET (timescaledb.compress);
SELECT add_compression_policy('ticks', interval '1 day');
--> ERROR | 22023 | invalid value for parameter compress_after
--> hint: Integer duration in "compress_after" or interval time duration in "compress_created_before" is required for hypertable with integer time dimension.
CREATE MATERIALIZED VIEW tens WITH (timescaledb.continuous) AS SELECT time_bucket(10, tick) AS ten, count(*) FROM ticks GROUP BY 1;
--> NOTICE | 00000 | refreshing continuous aggregate "tens" | Use WITH NO DATA if you do not want to refresh the continuous aggregate on creation.
CALL refresh_continuous_aggregate('tens', now(), NULL);
--> ERROR | 22023 | invalid time argument type "timestamp with time zone"
--> hint: Try casting the argument to "integer".
CALL refresh_continuous_aggregate('tens', 5, 15);
--> ERROR | 22023 | refresh window too small
--> detail: The refresh window must cover at least one bucket of data.
--> hint: Align the refresh window with the bucket time zone or use at least two buckets.
SELECT add_continuous_aggregate_policy('tens', interval '10 days', 5, interval '1 hour');
--> ERROR | 22023 | invalid parameter value for start_offset
--> hint: Use an integer with a continuous aggregate using integer-based time bucket.
SELECT add_continuous_aggregate_policy('tens', 10, 5, interval '1 hour');
--> ERROR | 22023 | policy refresh window too small
--> detail: The start and end offsets must cover at least two buckets in the valid time range of type "integer".
SELECT time_bucket_gapfill(10, tick) AS ten FROM ticks GROUP BY 1;
--> ERROR | 22023 | missing time_bucket_gapfill argument: could not infer start from WHERE clause
--> hint: Specify start and finish as arguments or in the WHERE clause.

-- The greatest time is in the last bucket, once.
CREATE TABLE ends (t bigint NOT NULL, v int);
SELECT created FROM create_hypertable('ends', 't', chunk_time_interval => 1000000000000000000);
--> (created bool)
--> t
CREATE FUNCTION start_of_time() RETURNS bigint LANGUAGE sql STABLE AS 'SELECT 100::bigint';
SELECT set_integer_now_func('ends', 'start_of_time');
--> (set_integer_now_func void)
-->
INSERT INTO ends VALUES (5, 1), (9223372036854775800, 2), (9223372036854775807, 3);
--> 3 rows
CREATE MATERIALIZED VIEW of_ends WITH (timescaledb.continuous, timescaledb.materialized_only = false) AS SELECT time_bucket(10::bigint, t) AS bucket, sum(v) FROM ends GROUP BY bucket WITH NO DATA;
CALL refresh_continuous_aggregate('of_ends', NULL, NULL);
SELECT * FROM of_ends ORDER BY bucket;
--> (bucket int8, sum int8)
--> 0 | 1
--> 9223372036854775800 | 5

-- A function for the present that was dropped leaves room for another.
CREATE TABLE renewed (at int NOT NULL) WITH (tsdb.hypertable, tsdb.partition_column = 'at');
CREATE FUNCTION former_present() RETURNS int STABLE RETURN 1;
CREATE FUNCTION later_present() RETURNS int STABLE RETURN 2;
DO $$ BEGIN PERFORM set_integer_now_func('renewed', 'former_present'); END $$;
DROP FUNCTION former_present;
DO $$ BEGIN PERFORM set_integer_now_func('renewed', 'later_present'); END $$;
