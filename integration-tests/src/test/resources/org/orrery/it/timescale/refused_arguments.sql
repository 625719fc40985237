-- Arguments that the functions and options of hypertables, aggregates and jobs refuse, and some that are seldom given.

CREATE TABLE m (time timestamptz NOT NULL, dev int, v float8);
SELECT created FROM create_hypertable('m', 'time', chunk_time_interval => interval '1 day');
--> (created bool)
--> t
CREATE INDEX ON m(dev);

-- Chunks that are made by hand.
CREATE SCHEMA refused_chunks;
SELECT created, schema_name, table_name FROM _timescaledb_functions.create_chunk('m', '{"time": [1767225600000000, 1767312000000000]}', 'refused_chunks', 'first_day');
--> (created bool, schema_name name, table_name name)
--> t | refused_chunks | first_day
INSERT INTO m SELECT t, 1, 1 FROM generate_series(timestamptz '2026-01-01Z', '2026-01-03Z', '1 hour') t;
--> 49 rows
SELECT count(*) FROM refused_chunks.first_day;
--> (count int8)
--> 24
SELECT schemaname, count(*) FROM pg_indexes WHERE tablename = 'first_day' GROUP BY 1;
--> (schemaname name, count int8)
--> refused_chunks | 2
SELECT created FROM _timescaledb_functions.create_chunk('m', '{"time": [1867225600000000, 1867312000000000]}', 'refused_chunks', 'first_day');
--> ERROR | 42P07 | relation "first_day" already exists
SELECT created FROM _timescaledb_functions.create_chunk('m', '{"time": [1867225600000000, 1867312000000000]}', 'pg_temp', 'x');
--> ERROR | 0A000 | chunks cannot be temporary
SELECT created FROM _timescaledb_functions.create_chunk('m', '{"time": [5, 5]}');
--> ERROR | 22023 | invalid hypercube for hypertable "m"
--> detail: the range of dimension "time" is empty
SELECT created FROM _timescaledb_functions.create_chunk('m', '{"time": [5]}');
--> ERROR | 22023 | invalid hypercube for hypertable "m"
--> detail: dimension "time" needs two bounds
SELECT created FROM _timescaledb_functions.create_chunk('m', '{"time": [5, true]}');
--> ERROR | 22023 | invalid hypercube for hypertable "m"
--> detail: constraint for dimension "time" should be either numeric or string
SELECT created FROM _timescaledb_functions.create_chunk('m', '{}');
--> ERROR | 22023 | invalid hypercube for hypertable "m"
--> detail: invalid number of hypercube dimensions
SELECT created FROM _timescaledb_functions.create_chunk('m', NULL);
--> ERROR | 22023 | invalid slices
SELECT count(*) FROM show_chunks('m');
--> (count int8)
--> 3

-- Continuous aggregates.
CREATE ROLE refused_reader;
ALTER DEFAULT PRIVILEGES IN SCHEMA refused_arguments GRANT SELECT ON TABLES TO refused_reader;
CREATE MATERIALIZED VIEW daily WITH (timescaledb.continuous, timescaledb.finalized, timescaledb.create_group_indexes = false, timescaledb.materialized_only = false) AS SELECT time_bucket('1 day', ts => time) b, avg(v) FROM m GROUP BY 1;
--> NOTICE | 00000 | refreshing continuous aggregate "daily" | Use WITH NO DATA if you do not want to refresh the continuous aggregate on creation.
GRANT USAGE ON SCHEMA refused_arguments TO refused_reader;
SET ROLE refused_reader;
SELECT count(*) FROM daily;
--> (count int8)
--> 3
RESET ROLE;
ALTER DEFAULT PRIVILEGES IN SCHEMA refused_arguments REVOKE SELECT ON TABLES FROM refused_reader;
CREATE MATERIALIZED VIEW d2 WITH (timescaledb.continuous, timescaledb.finalized = false) AS SELECT time_bucket('1 day', time) b, avg(v) FROM m GROUP BY 1;
--> ERROR | 0A000 | timescaledb.finalized = false is not supported: aggregates keep final values
CREATE MATERIALIZED VIEW d2 WITH (timescaledb.continuous, timescaledb.continuous) AS SELECT time_bucket('1 day', time) b, avg(v) FROM m GROUP BY 1;
--> ERROR | 42P08 | duplicate parameter "timescaledb.continuous"
CREATE MATERIALIZED VIEW d2 WITH (timescaledb.continuous) AS SELECT time_bucket(NULL::interval, time) b, avg(v) FROM m GROUP BY 1;
--> ERROR | 22023 | invalid bucket width for time bucket function
ALTER MATERIALIZED VIEW daily SET (timescaledb.continuous = false);
--> ERROR | 0A000 | cannot disable continuous aggregates
ALTER MATERIALIZED VIEW daily SET (timescaledb.finalized = false);
--> ERROR | 0A000 | cannot alter finalized option for continuous aggregates
ALTER MATERIALIZED VIEW daily SET (timescaledb.colour = 1);
--> ERROR | 22023 | unrecognized parameter "timescaledb.colour"
--> hint: Valid timescaledb parameters are: continuous, create_group_indexes, materialized_only, columnstore, chunk_interval, segmentby, orderby, compress_chunk_interval
ALTER MATERIALIZED VIEW daily RENAME COLUMN x TO y;
--> ERROR | 42703 | column "x" does not exist
ALTER MATERIALIZED VIEW daily RENAME COLUMN avg TO b;
--> ERROR | 42701 | column "b" of relation "daily" already exists
ALTER MATERIALIZED VIEW daily ADD COLUMN IF NOT EXISTS avg float8 GENERATED ALWAYS AS (max(v)) STORED;
--> NOTICE | 42701 | column "avg" of relation "daily" already exists, skipping
CALL refresh_continuous_aggregate('daily', NULL, NULL, options => '{"buckets_per_batch": -1}');
--> ERROR | 22023 | invalid buckets per batch
--> detail: buckets_per_batch: -1
--> hint: The buckets per batch should be greater than or equal to zero.
CALL refresh_continuous_aggregate(NULL, NULL, NULL);
--> ERROR | 22023 | invalid continuous aggregate
SELECT * FROM _timescaledb_functions.cagg_validate_query('SELECT 1;
--> ERROR | 42601 | unterminated quoted string at or near "'SELECT 1"
SELECT 2');
--> ERROR | 42601 | unterminated quoted string at or near "')"
SELECT * FROM _timescaledb_functions.cagg_validate_query('DROP TABLE m');
--> (is_valid bool, error_level text, error_code text, error_message text, error_detail text, error_hint text)
--> f | WARNING | 0A000 | only select statements are supported | null | null

-- Jobs and policies.
CREATE PROCEDURE job(id int, c jsonb) LANGUAGE sql AS '';
SELECT add_job('job', '1 mon 1 day');
--> ERROR | 0A000 | month intervals cannot have day or time component
--> hint: Fixed schedule jobs do not support such schedule intervals.
SELECT add_job('job', '0 s');
--> ERROR | 22023 | schedule interval must be greater than 0
SELECT add_job('job', NULL);
--> ERROR | 22023 | schedule interval cannot be NULL
SELECT add_job(NULL, '1 day');
--> ERROR | 22023 | function or procedure cannot be NULL
CREATE TABLE added AS SELECT add_job('job', '1 day', fixed_schedule => false, scheduled => false) AS id;
--> 1 rows
SELECT fixed_schedule, initial_start IS NULL FROM alter_job((TABLE added), fixed_schedule => true);
--> (fixed_schedule bool, ?column? bool)
--> t | f
SELECT config FROM alter_job((TABLE added), config_merge => '[1]');
--> ERROR | 22023 | config_merge must be a JSON object
SELECT check_config FROM alter_job((TABLE added), check_config => 0);
--> (check_config text)
--> null
SELECT delete_job((TABLE added));
--> (delete_job void)
-->
SELECT add_reorder_policy('m', 'm_dev_idx') > 0;
--> (?column? bool)
--> t
SELECT add_reorder_policy('m', 'm_dev_idx', true);
--> NOTICE | 00000 | reorder policy already exists for hypertable "m", skipping
--> (add_reorder_policy int4)
--> -1
SELECT add_reorder_policy('m', 'm_time_idx', true);
--> WARNING | 01000 | reorder policy already exists for hypertable "m" | A policy already exists with different arguments. | Remove the existing policy before adding a new one.
--> (add_reorder_policy int4)
--> -1
SELECT reorder_chunk(NULL);
--> ERROR | 22023 | must provide a valid chunk to cluster
SELECT add_continuous_aggregate_policy('daily', 5, 1, '1 day');
--> ERROR | 22023 | invalid parameter value for start_offset
--> hint: Use time interval with a continuous aggregate using timestamp-based time bucket.
SELECT add_continuous_aggregate_policy('daily', NULL, NULL, NULL);
--> ERROR | 22023 | need to specify a schedule interval

-- The columnstore; merged and attached chunks.
ALTER TABLE m SET (timescaledb.compress, timescaledb.segmentby = 'dev, dev');
--> ERROR | 42601 | duplicate column name "dev"
--> hint: The timescaledb.compress_segmentby option must reference distinct column.
ALTER TABLE m SET (timescaledb.compress, timescaledb.orderby = 'v, v DESC');
--> ERROR | 42601 | duplicate column name "v"
--> hint: The timescaledb.compress_orderby option must reference distinct column.
ALTER TABLE m SET (timescaledb.compress, timescaledb.orderby = 'v USING <');
--> ERROR | 42601 | unable to parse ordering option "v USING <"
ALTER TABLE m SET (timescaledb.compress, timescaledb.segmentby = 'dev DESC');
--> ERROR | 42601 | unable to parse segmenting option "dev DESC"
ALTER TABLE m SET (timescaledb.compress, timescaledb.segmentby = 'dev; select');
--> ERROR | 42601 | unable to parse segmenting option "dev; select"
ALTER TABLE m SET (timescaledb.compress, timescaledb.compress_chunk_time_interval = '36 hours');
--> WARNING | 01000 | compress chunk interval is not a multiple of chunk interval, you should use a factor of chunk interval to merge as much as possible
ALTER TABLE m SET (timescaledb.compress, timescaledb.compress_chunk_time_interval = '0');
ALTER TABLE m SET (timescaledb.sparse_index = 'tree(v)');
--> ERROR | 22023 | unrecognized sparse index type "tree"
ALTER TABLE m SET (timescaledb.sparse_index = 'bloom(v, v)');
--> ERROR | 42601 | duplicate column name "v"
CALL merge_chunks('{}'::regclass[]);
--> ERROR | 22023 | no chunks to merge specified
CALL merge_chunks(ARRAY[NULL,NULL]::regclass[]);
--> ERROR | 22023 | invalid relation
CREATE TABLE loose (time timestamptz NOT NULL, dev int8, v float8);
CALL attach_chunk('m', 'loose', '{"time":["2027-01-01Z","2027-01-02Z"]}');
--> ERROR | 42804 | child table "loose" has different type for column "dev"
ALTER TABLE loose DROP dev;
CALL attach_chunk('m', 'loose', '{"time":["2027-01-01Z","2027-01-02Z"]}');
--> ERROR | 42804 | child table is missing column "dev"
CALL attach_chunk('m', 'm', '{"time":["2027-01-01Z","2027-01-02Z"]}');
--> ERROR | 42809 | cannot attach hypertable as a chunk
CALL attach_chunk('m', 'refused_chunks.first_day', '{"time":["2027-01-01Z","2027-01-02Z"]}');
--> ERROR | 42809 | cannot attach chunk that is already a child of another table

-- Functions of time series.
SELECT time_bucket_gapfill('2 days', d, '2026-01-01', '2026-01-09') b, locf(max(v), treat_null_as_missing => true), interpolate(max(v)) FROM (VALUES (date '2026-01-03', 1), ('2026-01-08', 9)) s(d,v) GROUP BY 1 ORDER BY 1;
--> (b date, locf int4, interpolate int4)
--> 2025-12-31 | null | null
--> 2026-01-02 | 1 | 1
--> 2026-01-04 | 1 | 4
--> 2026-01-06 | 1 | 6
--> 2026-01-08 | 9 | 9
SELECT time_bucket_gapfill('1 day', time, timestamptz '2020-01-01Z', '2020-01-03Z') b, locf(max(v), (SELECT 5.0::float8)), interpolate(max(v), (SELECT (timestamptz '2019-12-31Z', 0::float8)), (SELECT (timestamptz '2020-01-04Z', 4::float8))) FROM m WHERE time < '2021-01-01Z' GROUP BY 1 ORDER BY 1;
--> (b timestamptz, locf float8, interpolate float8)
--> 2020-01-01 00:00:00+00 | 5 | 1
--> 2020-01-02 00:00:00+00 | 5 | 2
SELECT time_bucket_gapfill('1 day', time, timestamptz '-infinity', '2020-01-03Z') b, max(v) FROM m GROUP BY 1;
--> ERROR | 22023 | invalid time_bucket_gapfill argument: start must be finite
SELECT histogram(v, NULL, 1, 1) FROM m;
--> ERROR | 22023 | histogram bounds and number of buckets must not be null
SELECT histogram(v, 1, 1, 1) FROM m;
--> ERROR | 2201G | lower bound cannot equal upper bound
SELECT histogram(v, 'NaN', 1, 1) FROM m;
--> ERROR | 2201G | operand, lower bound, and upper bound cannot be NaN
SELECT histogram(v, 0, 'inf', 1) FROM m;
--> ERROR | 2201G | lower and upper bounds must be finite
SELECT histogram(v, 0, 9, 1+extract(day from time)::int) FROM m;
--> ERROR | 22023 | number of buckets must not change between calls
SELECT histogram(NULL::float8, 0, 9, 1) FROM m;
--> (histogram _int4)
--> null
SELECT time_bucket('1 day', '019b76da-a800-7000-8000-000000000000'::uuid, timestamptz '2000-01-01 06:00Z'), time_bucket('1 day', '019b76da-a800-7000-8000-000000000000'::uuid, interval '6 hours');
--> (time_bucket timestamptz, time_bucket timestamptz)
--> 2025-12-31 06:00:00+00 | 2025-12-31 06:00:00+00
SELECT timescaledb_experimental.time_bucket_ng('1 month', timestamptz '2026-03-31 23:00Z', timestamptz '2000-01-01 00:00+01', 'Europe/Berlin');
--> (time_bucket_ng timestamptz)
--> 2026-03-31 22:00:00+00
SELECT pg_relation_size('refused_chunks.first_day', 'main') > 0, pg_relation_size('m', 'fsm');
--> (?column? bool, pg_relation_size int8)
--> t | 0
SELECT create_hypertable('loose', 'time', 'time', 2);
--> ERROR | TS160 | column "time" is already a dimension
SELECT add_dimension('m', NULL::_timescaledb_internal.dimension_info);
--> ERROR | 22023 | dimension cannot be NULL

SET client_min_messages = warning;
DROP TABLE m CASCADE;
DROP SCHEMA refused_chunks;
DROP OWNED BY refused_reader;
DROP ROLE refused_reader;
