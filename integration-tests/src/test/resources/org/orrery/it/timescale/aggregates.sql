-- What may define a continuous aggregate, its options, and how it is changed afterwards.

CREATE TABLE m (time timestamptz NOT NULL, dev text, value float8);
SELECT created FROM create_hypertable('m', by_range('time', interval '1 day'));
--> (created bool)
--> t
INSERT INTO m SELECT t, 'd' || n, n FROM generate_series(timestamptz '2026-03-27', '2026-03-31', '1 hour') AS t, generate_series(1, 2) AS n;
--> 194 rows
CREATE TABLE devices (dev text PRIMARY KEY, kind text);
INSERT INTO devices VALUES ('d1', 'x'), ('d2', 'y');
--> 2 rows

-- Options.
CREATE VIEW v WITH (timescaledb.continuous) AS SELECT time_bucket('1 hour', time) AS b, count(*) FROM m GROUP BY 1;
--> ERROR | 0A000 | cannot create continuous aggregate with CREATE VIEW
--> hint: Use CREATE MATERIALIZED VIEW to create a continuous aggregate.
CREATE MATERIALIZED VIEW v WITH (timescaledb.continuous, fillfactor = 70) AS SELECT time_bucket('1 hour', time) AS b, count(*) FROM m GROUP BY 1;
--> ERROR | 0A000 | unsupported combination of storage parameters
--> detail: A continuous aggregate does not support standard storage parameters.
--> hint: Use only parameters with the "timescaledb." prefix when creating a continuous aggregate.
CREATE MATERIALIZED VIEW v WITH (timescaledb.continuous, timescaledb.compress) AS SELECT time_bucket('1 hour', time) AS b, count(*) FROM m GROUP BY 1;
--> ERROR | 0A000 | cannot enable columnstore while creating a continuous aggregate
--> hint: Use ALTER MATERIALIZED VIEW to enable columnstore after creating the continuous aggregate.
CREATE MATERIALIZED VIEW v WITH (timescaledb.continuous, timescaledb.refresh_lag = '1 hour') AS SELECT time_bucket('1 hour', time) AS b, count(*) FROM m GROUP BY 1;
--> ERROR | 22023 | unrecognized parameter "timescaledb.refresh_lag"
--> hint: Valid timescaledb parameters are: continuous, create_group_indexes, materialized_only, columnstore, chunk_interval, segmentby, orderby, compress_chunk_interval
CREATE MATERIALIZED VIEW v WITH (timescaledb.continuous, timescaledb.materialized_only = maybe) AS SELECT time_bucket('1 hour', time) AS b, count(*) FROM m GROUP BY 1;
--> ERROR | 22023 | invalid value for timescaledb.materialized_only 'maybe'
--> hint: timescaledb.materialized_only must be a valid bool
CREATE MATERIALIZED VIEW v WITH (tsdb.continuous, tsdb.materialized_only = false, tsdb.create_group_indexes = false, tsdb.chunk_interval = '1 month') AS SELECT time_bucket('1 hour', time) AS b, dev, kind, sum(value), first(value, time), count(DISTINCT value) FILTER (WHERE value > 1) AS n FROM m JOIN devices USING (dev) GROUP BY 1, 2, 3 HAVING count(*) > 0;
--> NOTICE | 00000 | refreshing continuous aggregate "v" | Use WITH NO DATA if you do not want to refresh the continuous aggregate on creation.
CREATE MATERIALIZED VIEW IF NOT EXISTS v WITH (timescaledb.continuous) AS SELECT time_bucket('1 hour', time) AS b, count(*) FROM m GROUP BY 1;
--> NOTICE | 42P07 | continuous aggregate "v" already exists, skipping
CREATE MATERIALIZED VIEW v WITH (timescaledb.continuous) AS SELECT time_bucket('1 hour', time) AS b, count(*) FROM m GROUP BY 1;
--> ERROR | 42P07 | continuous aggregate "v" already exists
--> hint: Drop or rename the existing continuous aggregate first or use another name.
SELECT * FROM v ORDER BY 1, 2 LIMIT 2;
--> (b timestamptz, dev text, kind text, sum float8, first float8, n int8)
--> 2026-03-27 00:00:00+00 | d1 | x | 1 | 1 | 0
--> 2026-03-27 00:00:00+00 | d2 | y | 2 | 2 | 1
SELECT hypertable_name, view_name, materialized_only, compression_enabled, finalized FROM timescaledb_information.continuous_aggregates WHERE view_schema = 'aggregates';
--> (hypertable_name name, view_name name, materialized_only bool, compression_enabled bool, finalized bool)
--> m | v | f | f | t

-- Queries that cannot be kept up to date.
CREATE MATERIALIZED VIEW x WITH (timescaledb.continuous) AS SELECT time_bucket('1 hour', time) AS b FROM m;
--> ERROR | 0A000 | invalid continuous aggregate query
--> hint: Include at least one aggregate function and a GROUP BY clause with time bucket.
CREATE MATERIALIZED VIEW x WITH (timescaledb.continuous) AS SELECT date_trunc('hour', time) AS b, count(*) FROM m GROUP BY 1;
--> ERROR | 0A000 | continuous aggregate view must include a valid time bucket function
CREATE MATERIALIZED VIEW x WITH (timescaledb.continuous) AS SELECT time_bucket('1 hour', time + interval '1 minute') AS b, count(*) FROM m GROUP BY 1;
--> ERROR | 0A000 | time bucket function must reference the primary hypertable dimension column
CREATE MATERIALIZED VIEW x WITH (timescaledb.continuous) AS SELECT time_bucket('1 hour', time) AS b, time_bucket('1 day', time), count(*) FROM m GROUP BY 1, 2;
--> ERROR | 0A000 | continuous aggregate view cannot contain multiple time bucket functions
CREATE MATERIALIZED VIEW x WITH (timescaledb.continuous) AS SELECT DISTINCT time_bucket('1 hour', time) AS b, count(*) FROM m GROUP BY 1;
--> ERROR | 0A000 | invalid continuous aggregate query
--> detail: DISTINCT / DISTINCT ON queries are not supported by continuous aggregates.
CREATE MATERIALIZED VIEW x WITH (timescaledb.continuous) AS SELECT time_bucket('1 hour', time) AS b, count(*) FROM m GROUP BY 1 LIMIT 1;
--> ERROR | 0A000 | invalid continuous aggregate query
--> detail: LIMIT and LIMIT OFFSET are not supported in queries defining continuous aggregates.
--> hint: Use LIMIT and LIMIT OFFSET in SELECTS from the continuous aggregate view instead.
CREATE MATERIALIZED VIEW x WITH (timescaledb.continuous) AS WITH w AS (SELECT 1) SELECT time_bucket('1 hour', time) AS b, count(*) FROM m GROUP BY 1;
--> ERROR | 0A000 | invalid continuous aggregate query
--> detail: CTEs and sub-queries are not supported by continuous aggregates.
CREATE MATERIALIZED VIEW x WITH (timescaledb.continuous) AS SELECT time_bucket('1 hour', time) AS b, bool_or(dev = ANY (ARRAY[(SELECT 'd1')])) FROM m GROUP BY 1;
--> ERROR | 0A000 | invalid continuous aggregate query
--> detail: CTEs and sub-queries are not supported by continuous aggregates.
CREATE MATERIALIZED VIEW x WITH (timescaledb.continuous) AS SELECT time_bucket('1 hour', time) AS b, dev, count(*) FROM m GROUP BY GROUPING SETS ((1), (1, 2));
--> ERROR | 0A000 | invalid continuous aggregate query
--> detail: GROUP BY GROUPING SETS, ROLLUP and CUBE are not supported by continuous aggregates
--> hint: Define multiple continuous aggregates with different grouping levels.
CREATE MATERIALIZED VIEW x WITH (timescaledb.continuous) AS SELECT time_bucket('1 hour', time) AS b, count(*) FROM m GROUP BY 1 UNION ALL SELECT now(), 1;
--> ERROR | 0A000 | invalid continuous aggregate query
--> detail: UNION, EXCEPT & INTERSECT are not supported by continuous aggregates.
CREATE MATERIALIZED VIEW x WITH (timescaledb.continuous) AS SELECT time_bucket('1 hour', time) AS b, count(*) FROM (SELECT * FROM m) AS m GROUP BY 1;
--> ERROR | 0A000 | invalid continuous aggregate view
--> detail: Sub-queries are not supported in FROM clause.
CREATE MATERIALIZED VIEW x WITH (timescaledb.continuous) AS SELECT time_bucket('1 hour', time) AS b, count(*) FROM ONLY m GROUP BY 1;
--> ERROR | 0A000 | invalid continuous aggregate view
--> detail: FROM ONLY on hypertables is not allowed in continuous aggregate.
CREATE MATERIALIZED VIEW x WITH (timescaledb.continuous) AS SELECT time_bucket('1 hour', time) AS b, count(*) FROM m TABLESAMPLE SYSTEM (10) GROUP BY 1;
--> ERROR | 0A000 | invalid continuous aggregate view
--> detail: TABLESAMPLE is not supported in continuous aggregate.
CREATE MATERIALIZED VIEW x WITH (timescaledb.continuous) AS SELECT time_bucket('1 hour', m.time) AS b, count(*) FROM m JOIN m AS n ON n.time = m.time GROUP BY 1;
--> ERROR | 0A000 | invalid continuous aggregate view
--> detail: Only one hypertable is allowed in continuous aggregate view.
CREATE MATERIALIZED VIEW x WITH (timescaledb.continuous) AS SELECT time_bucket('1 hour', time) AS b, count(*) FROM m RIGHT JOIN devices USING (dev) GROUP BY 1;
--> ERROR | 0A000 | invalid continuous aggregate view
--> detail: only INNER or LEFT joins are supported in continuous aggregates
CREATE TEMP TABLE passing (dev text);
CREATE MATERIALIZED VIEW x WITH (timescaledb.continuous) AS SELECT time_bucket('1 hour', time) AS b, count(*) FROM m JOIN passing USING (dev) GROUP BY 1;
--> ERROR | 0A000 | materialized views must not use temporary tables or views
DROP TABLE passing;

-- Window functions only for who asks for them.
CREATE MATERIALIZED VIEW x WITH (timescaledb.continuous) AS SELECT time_bucket('1 day', time) AS b, dev, sum(value), rank() OVER (PARTITION BY time_bucket('1 day', time) ORDER BY sum(value) DESC) FROM m GROUP BY 1, 2;
--> ERROR | 0A000 | invalid continuous aggregate query
--> detail: Window function support not enabled.
--> hint: Enable experimental window function support by setting timescaledb.enable_cagg_window_functions.
SET timescaledb.enable_cagg_window_functions = on;
CREATE MATERIALIZED VIEW x WITH (timescaledb.continuous) AS SELECT time_bucket('1 day', time) AS b, dev, sum(value), rank() OVER (PARTITION BY time_bucket('1 day', time) ORDER BY sum(value) DESC) FROM m GROUP BY 1, 2;
--> NOTICE | 00000 | refreshing continuous aggregate "x" | Use WITH NO DATA if you do not want to refresh the continuous aggregate on creation.
RESET timescaledb.enable_cagg_window_functions;
SELECT * FROM x ORDER BY 1, 2 LIMIT 2;
--> (b timestamptz, dev text, sum float8, rank int8)
--> 2026-03-27 00:00:00+00 | d1 | 24 | 2
--> 2026-03-27 00:00:00+00 | d2 | 48 | 1
DROP MATERIALIZED VIEW x;
--> NOTICE | 00000 | drop cascades to 2 other objects | drop cascades to table _timescaledb_internal._hyper_N_N_chunk ¶ drop cascades to table _timescaledb_internal._hyper_N_N_chunk

-- Aggregates on aggregates: buckets of whole buckets.
CREATE MATERIALIZED VIEW days WITH (timescaledb.continuous) AS SELECT time_bucket('1 day', b, 'Europe/Berlin') AS day, sum(sum) FROM v GROUP BY 1;
--> NOTICE | 00000 | refreshing continuous aggregate "days" | Use WITH NO DATA if you do not want to refresh the continuous aggregate on creation.
SELECT * FROM days ORDER BY 1;
--> (day timestamptz, sum float8)
--> 2026-03-26 23:00:00+00 | 69
--> 2026-03-27 23:00:00+00 | 72
--> 2026-03-28 23:00:00+00 | 69
--> 2026-03-29 22:00:00+00 | 72
--> 2026-03-30 22:00:00+00 | 9
CREATE MATERIALIZED VIEW x WITH (timescaledb.continuous) AS SELECT time_bucket('1 month', day, 'Europe/Berlin') AS b, sum(sum) FROM days GROUP BY 1;
--> NOTICE | 00000 | refreshing continuous aggregate "x" | Use WITH NO DATA if you do not want to refresh the continuous aggregate on creation.
SELECT * FROM x ORDER BY 1;
--> (b timestamptz, sum float8)
--> 2026-02-28 23:00:00+00 | 291
DROP MATERIALIZED VIEW x;
--> NOTICE | 00000 | drop cascades to table _timescaledb_internal._hyper_N_N_chunk
CREATE MATERIALIZED VIEW x WITH (timescaledb.continuous) AS SELECT time_bucket('90 minutes', b) AS b, sum(sum) FROM v GROUP BY 1;
--> ERROR | 0A000 | cannot create continuous aggregate with incompatible bucket width
--> detail: Time bucket width of "aggregates.x" [01:30:00] should be multiple of the time bucket width of "aggregates.v" [01:00:00].
CREATE MATERIALIZED VIEW x WITH (timescaledb.continuous) AS SELECT time_bucket('1 day', day) AS b, sum(sum) FROM days GROUP BY 1;
--> ERROR | 0A000 | cannot create continuous aggregate with fixed-width bucket on top of one using variable-width bucket
--> detail: Continuous aggregate with a fixed time bucket width (e.g. 61 days) cannot be created on top of one using variable time bucket width (e.g. 1 month).

-- Changes.
CREATE OR REPLACE VIEW v AS SELECT now() AS b, ''::text AS dev, ''::text AS kind, 1::float8 AS sum, 1::float8 AS first, 1::bigint AS n;
--> ERROR | 0A000 | cannot create continuous aggregate using CREATE OR REPLACE VIEW
--> hint: Use CREATE MATERIALIZED VIEW to create a continuous aggregate.
ALTER VIEW v RENAME TO w;
--> ERROR | 0A000 | cannot alter continuous aggregate using ALTER VIEW
--> hint: Use ALTER MATERIALIZED VIEW to alter a continuous aggregate.
DROP VIEW v;
--> ERROR | 0A000 | cannot drop continuous aggregate using DROP VIEW
--> hint: Use DROP MATERIALIZED VIEW to drop a continuous aggregate.
REFRESH MATERIALIZED VIEW v;
--> ERROR | 0A000 | operation not supported on continuous aggregate
--> hint: Use "refresh_continuous_aggregate" or set up a policy to refresh the continuous aggregate.
CREATE UNIQUE INDEX ON v (b);
--> ERROR | 0A000 | continuous aggregates do not support UNIQUE indexes
ALTER MATERIALIZED VIEW v SET (timescaledb.create_group_indexes);
--> ERROR | 0A000 | cannot alter create_group_indexes option for continuous aggregates
ALTER MATERIALIZED VIEW v SET (fillfactor = 70);
--> ERROR | 0A000 | only timescaledb parameters allowed in WITH clause for continuous aggregate
SELECT add_compression_policy('v', interval '1 year');
--> ERROR | 0A000 | columnstore not enabled on continuous aggregate "v"
--> detail: It is not possible to convert chunks to columnstore on a hypertable or continuous aggregate that does not have columnstore enabled.
--> hint: Enable columnstore using ALTER TABLE/MATERIALIZED VIEW with the timescaledb.enable_columnstore option.
ALTER MATERIALIZED VIEW v SET (timescaledb.compress);
--> NOTICE | 00000 | defaulting compress_orderby to b,dev,kind
ALTER MATERIALIZED VIEW v SET (timescaledb.enable_columnstore, timescaledb.segmentby = 'dev');
--> NOTICE | 00000 | defaulting compress_orderby to b,kind
--> NOTICE | 00000 | updated compression settings will only apply to future compressions | Existing compressed chunks will not be recompressed. | Use compress_chunk(chunk, recompress => true) to recompress.
SELECT segmentby, orderby FROM timescaledb_information.hypertable_columnstore_settings WHERE hypertable::text LIKE '%materialized%' AND segmentby IS NOT NULL;
--> (segmentby text, orderby text)
--> dev | b,kind
ALTER MATERIALIZED VIEW v SET (timescaledb.orderby = 'b DESC');
--> NOTICE | 00000 | updated compression settings will only apply to future compressions | Existing compressed chunks will not be recompressed. | Use compress_chunk(chunk, recompress => true) to recompress.
SELECT compress_chunk(c) IS NOT NULL FROM show_chunks('v') AS c;
--> (?column? bool)
--> t
INSERT INTO m VALUES ('2026-03-28 00:30', 'd1', 100);
--> 1 rows
CALL refresh_continuous_aggregate('v', '2026-03-28', '2026-03-29');
SELECT _timescaledb_functions.to_timestamp(_timescaledb_functions.cagg_watermark(mat_hypertable_id)), _timescaledb_functions.to_timestamp(_timescaledb_functions.cagg_watermark_materialized(mat_hypertable_id)) FROM _timescaledb_catalog.continuous_agg WHERE user_view_schema = 'aggregates' AND user_view_name = 'v';
--> (to_timestamp timestamptz, to_timestamp timestamptz)
--> 2026-03-31 01:00:00+00 | 2026-03-31 01:00:00+00
SELECT dev, sum, n FROM v WHERE b = '2026-03-28' ORDER BY 1;
--> (dev text, sum float8, n int8)
--> d1 | 101 | 1
--> d2 | 2 | 1
DROP MATERIALIZED VIEW days;
--> NOTICE | 00000 | drop cascades to table _timescaledb_internal._hyper_N_N_chunk
DROP MATERIALIZED VIEW v;
--> NOTICE | 00000 | drop cascades to table _timescaledb_internal._hyper_N_N_chunk
SELECT count(*) FROM _timescaledb_catalog.continuous_aggs_invalidation_threshold WHERE hypertable_id = (SELECT id FROM _timescaledb_catalog.hypertable WHERE schema_name = 'aggregates');
--> (count int8)
--> 0

-- The width may be computed, as long as it is always the same.
CREATE MATERIALIZED VIEW x WITH (timescaledb.continuous) AS SELECT time_bucket(make_interval(hours => 12) * 2, time) AS b, count(*) FROM m GROUP BY 1;
--> NOTICE | 00000 | refreshing continuous aggregate "x" | Use WITH NO DATA if you do not want to refresh the continuous aggregate on creation.
SELECT bucket_width FROM _timescaledb_catalog.continuous_aggs_bucket_function ORDER BY mat_hypertable_id DESC LIMIT 1;
--> (bucket_width text)
--> 24:00:00
CREATE MATERIALIZED VIEW y WITH (timescaledb.continuous) AS SELECT time_bucket(now() - '2026-01-01', time) AS b, count(*) FROM m GROUP BY 1;
--> ERROR | 0A000 | only immutable expressions allowed in time bucket function
--> hint: Use an immutable expression as first argument to the time bucket function.
CREATE MATERIALIZED VIEW y WITH (timescaledb.continuous) AS SELECT time_bucket(interval '1 day' * value, time) AS b, count(*) FROM m GROUP BY 1;
--> ERROR | 0A000 | only immutable expressions allowed in time bucket function
--> hint: Use an immutable expression as first argument to the time bucket function.

-- There are buckets of the width.
CREATE MATERIALIZED VIEW y WITH (timescaledb.continuous) AS SELECT time_bucket('0 days', time) AS b, count(*) FROM m GROUP BY 1 WITH NO DATA;
--> ERROR | 22023 | period must be greater than 0
CREATE MATERIALIZED VIEW y WITH (timescaledb.continuous) AS SELECT time_bucket('1 month 1 day', time) AS b, count(*) FROM m GROUP BY 1 WITH NO DATA;
--> ERROR | 22023 | invalid interval specified
--> hint: Use either months or days and hours, but not months, days and hours together
CREATE MATERIALIZED VIEW y WITH (timescaledb.continuous) AS SELECT time_bucket('1 day', time, 'Nowhere') AS b, count(*) FROM m GROUP BY 1 WITH NO DATA;
--> ERROR | 22023 | time zone "Nowhere" not recognized
CREATE TABLE dated (day date NOT NULL) WITH (tsdb.hypertable, tsdb.partition_column = 'day');
CREATE MATERIALIZED VIEW y WITH (timescaledb.continuous) AS SELECT time_bucket('1 hour', day) AS b, count(*) FROM dated GROUP BY 1 WITH NO DATA;
--> ERROR | 0A000 | interval must not have sub-day precision
DROP TABLE dated;

-- Mistakes of any query come first.
CREATE MATERIALIZED VIEW y WITH (timescaledb.continuous) AS SELECT time_bucket('1 day', nothing) AS b, count(*) FROM m GROUP BY 1;
--> ERROR | 42703 | column "nothing" does not exist
CREATE MATERIALIZED VIEW y WITH (timescaledb.continuous) AS SELECT time_bucket('1 day', time) AS b, dev FROM m GROUP BY 1;
--> ERROR | 42803 | column "m.dev" must appear in the GROUP BY clause or be used in an aggregate function
CREATE MATERIALIZED VIEW y WITH (timescaledb.continuous) AS SELECT count(*) FROM nothing;
--> ERROR | 42P01 | relation "nothing" does not exist

-- What is not always the same is computed as it was at the refresh.
CREATE MATERIALIZED VIEW y WITH (timescaledb.continuous) AS SELECT time_bucket('1 day', time) AS b, count(*) FILTER (WHERE time < now()) FROM m GROUP BY 1 WITH NO DATA;
--> WARNING | 01000 | using non-immutable functions in continuous aggregate view may lead to inconsistent results on rematerialization
DROP MATERIALIZED VIEW y;

-- What an aggregate needs takes all of it along, and functions take their jobs.
CREATE FUNCTION twice(float8) RETURNS float8 LANGUAGE sql IMMUTABLE AS 'SELECT $1 * 2';
CREATE MATERIALIZED VIEW y WITH (timescaledb.continuous) AS SELECT time_bucket('1 day', time) AS b, twice(sum(value)) FROM m JOIN devices USING (dev) GROUP BY 1 WITH NO DATA;
DROP FUNCTION twice CASCADE;
--> NOTICE | 00000 | drop cascades to 2 other objects | drop cascades to view _timescaledb_internal._partial_view_N ¶ drop cascades to view _timescaledb_internal._direct_view_N
SELECT * FROM y;
--> ERROR | 42P01 | relation "y" does not exist
CREATE MATERIALIZED VIEW y WITH (timescaledb.continuous) AS SELECT time_bucket('1 day', time) AS b, count(kind) FROM m JOIN devices USING (dev) GROUP BY 1 WITH NO DATA;
ALTER TABLE devices DROP COLUMN kind CASCADE;
--> NOTICE | 00000 | drop cascades to 2 other objects | drop cascades to view _timescaledb_internal._partial_view_N ¶ drop cascades to view _timescaledb_internal._direct_view_N
SELECT * FROM y;
--> ERROR | 42P01 | relation "y" does not exist
CREATE SCHEMA passing;
CREATE PROCEDURE passing.body(job_id int, config jsonb) LANGUAGE plpgsql AS 'BEGIN END';
SELECT add_job('passing.body', interval '1 hour', scheduled => false) > 0 AS added;
--> (added bool)
--> t
DROP SCHEMA passing CASCADE;
--> NOTICE | 00000 | drop cascades to function passing.body(integer,jsonb)
SELECT count(*) FROM timescaledb_information.jobs WHERE proc_schema = 'passing';
--> (count int8)
--> 0

-- What keeps its rows is not to be altered but through it.
CREATE PROCEDURE alter_table(command text) LANGUAGE plpgsql AS $$ BEGIN EXECUTE (SELECT format('ALTER TABLE %I.%I ', materialization_hypertable_schema, materialization_hypertable_name) || command FROM timescaledb_information.continuous_aggregates WHERE view_schema = 'aggregates' AND view_name = 'x'); END $$;
CALL alter_table('ADD COLUMN y int');
--> ERROR | 0A000 | operation not supported on materialization tables
--> hint: Alter the continuous aggregate instead.
CALL alter_table('RENAME COLUMN b TO y');
--> ERROR | 0A000 | renaming columns on materialization tables is not supported
--> hint: Column names on materialization tables can be modified by renaming the column on the continuous aggregate.
CALL alter_table('SET (timescaledb.compress, timescaledb.compress_orderby = ''b'')');
DROP PROCEDURE alter_table;

-- Who may no longer read the source refreshes nothing.
CREATE ROLE reader LOGIN;
GRANT SELECT ON m TO reader;
ALTER MATERIALIZED VIEW x OWNER TO reader;
INSERT INTO m VALUES ('2026-03-27 01:30', 'd1', 1);
--> 1 rows
CALL refresh_continuous_aggregate('x', NULL, NULL);
REVOKE SELECT ON m FROM reader;
INSERT INTO m VALUES ('2026-03-27 01:30', 'd1', 1);
--> 1 rows
CALL refresh_continuous_aggregate('x', NULL, NULL);
--> ERROR | 42501 | permission denied for table m
ALTER MATERIALIZED VIEW x OWNER TO CURRENT_USER;
DROP ROLE reader;

-- A role's aggregates and jobs go when all that it owns does.
CREATE ROLE passing LOGIN;
GRANT USAGE ON SCHEMA aggregates TO passing;
CREATE PROCEDURE body(job_id int, config jsonb) LANGUAGE plpgsql AS 'BEGIN END';
GRANT USAGE ON SCHEMA aggregates TO passing;
SET ROLE passing;
SELECT add_job('aggregates.body', interval '1 hour', scheduled => false) > 0 AS added;
--> (added bool)
--> t
RESET ROLE;
ALTER MATERIALIZED VIEW x OWNER TO passing;
DROP OWNED BY passing;
--> NOTICE | 00000 | drop cascades to 2 other objects | drop cascades to table _timescaledb_internal._hyper_N_N_chunk ¶ drop cascades to table _timescaledb_internal._hyper_N_N_chunk
SELECT * FROM x;
--> ERROR | 42P01 | relation "x" does not exist
DROP ROLE passing;

-- Owners and privileges hold for what is behind an aggregate too; one on another says where its rows come from.
CREATE TABLE base (time timestamptz NOT NULL, v int);
SELECT created FROM create_hypertable('base', 'time');
--> (created bool)
--> t
INSERT INTO base VALUES ('2026-01-01', 1);
--> 1 rows
CREATE MATERIALIZED VIEW hourly WITH (timescaledb.continuous) AS SELECT time_bucket('1 hour', time) AS bucket, sum(v) AS v FROM base GROUP BY 1;
--> NOTICE | 00000 | refreshing continuous aggregate "hourly" | Use WITH NO DATA if you do not want to refresh the continuous aggregate on creation.
CREATE MATERIALIZED VIEW daily WITH (timescaledb.continuous) AS SELECT time_bucket('1 day', bucket) AS bucket, sum(v) AS v FROM hourly GROUP BY 1;
--> NOTICE | 00000 | refreshing continuous aggregate "daily" | Use WITH NO DATA if you do not want to refresh the continuous aggregate on creation.
SELECT regexp_replace(hypertable_name, '\d+', 'N') AS hypertable_name, view_name FROM timescaledb_information.continuous_aggregates WHERE view_name IN ('hourly', 'daily') ORDER BY 2;
--> (hypertable_name text, view_name name)
--> _materialized_hypertable_N | daily
--> base | hourly
ALTER VIEW hourly SET (timescaledb.materialized_only = true);
--> ERROR | 0A000 | cannot alter continuous aggregate using ALTER VIEW
--> hint: Use ALTER MATERIALIZED VIEW to alter a continuous aggregate.
ALTER VIEW hourly SET SCHEMA public;
--> ERROR | 0A000 | cannot alter continuous aggregate using ALTER VIEW
--> hint: Use ALTER MATERIALIZED VIEW to alter a continuous aggregate.
ALTER VIEW hourly OWNER TO postgres;
--> ERROR | 0A000 | cannot alter continuous aggregate using ALTER VIEW
--> hint: Use ALTER MATERIALIZED VIEW to alter a continuous aggregate.
ALTER VIEW hourly RENAME COLUMN bucket TO hour;
--> ERROR | 0A000 | cannot alter continuous aggregate using ALTER VIEW
--> hint: Use ALTER MATERIALIZED VIEW to alter a continuous aggregate.
CREATE ROLE aggregates_reader;
CREATE ROLE aggregates_owner;
GRANT ALL ON SCHEMA aggregates TO aggregates_owner;
GRANT SELECT ON hourly TO aggregates_reader;
ALTER MATERIALIZED VIEW hourly OWNER TO aggregates_owner;
SELECT DISTINCT relkind, relowner::regrole, relacl FROM pg_class AS c JOIN timescaledb_information.continuous_aggregates ON view_name = 'hourly' WHERE relname IN ('hourly', materialization_hypertable_name, replace(materialization_hypertable_name, 'materialized_hypertable', 'partial_view')) OR c.oid IN (SELECT show_chunks('hourly'));
--> (relkind char, relowner regrole, relacl _aclitem)
--> v | aggregates_owner | {aggregates_owner=arwdDxt/aggregates_owner,aggregates_reader=r/aggregates_owner}
--> r | aggregates_owner | {aggregates_owner=arwdDxt/aggregates_owner,aggregates_reader=r/aggregates_owner}
REVOKE SELECT ON hourly FROM aggregates_reader;
DROP ROLE aggregates_reader;
DROP MATERIALIZED VIEW daily;
--> NOTICE | 00000 | drop cascades to table _timescaledb_internal._hyper_N_N_chunk
DROP MATERIALIZED VIEW hourly;
--> NOTICE | 00000 | drop cascades to table _timescaledb_internal._hyper_N_N_chunk
REVOKE ALL ON SCHEMA aggregates FROM aggregates_owner;
DROP ROLE aggregates_owner;
