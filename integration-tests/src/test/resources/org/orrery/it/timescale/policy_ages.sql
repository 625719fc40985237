-- Ages of policies at the ends of the numbers, and one age in several spellings.

-- A retention "for ever" must not wrap around and drop everything.
CREATE TABLE counted (t bigint NOT NULL) WITH (tsdb.hypertable, tsdb.partition_column = 't', tsdb.chunk_interval = 10);
CREATE FUNCTION counted_now() RETURNS bigint STABLE LANGUAGE sql AS 'SELECT -100::bigint';
SELECT set_integer_now_func('counted', 'counted_now');
--> (set_integer_now_func void)
-->
INSERT INTO counted VALUES (-500), (5);
--> 2 rows
SELECT _timescaledb_functions.subtract_integer_from_now('counted', 9223372036854775807);
--> ERROR | 22003 | integer time overflow
CREATE PROCEDURE run(policy text, relation regclass, config jsonb) LANGUAGE plpgsql AS $$ BEGIN config := config || jsonb_build_object('hypertable_id', (SELECT id FROM _timescaledb_catalog.hypertable WHERE table_name = relation::text)); IF policy = 'retention' THEN CALL _timescaledb_functions.policy_retention(0, config); ELSE CALL _timescaledb_functions.policy_compression(0, config); END IF; END $$;
CALL run('retention', 'counted', '{"drop_after": 9223372036854775807}');
CALL run('compression', 'counted', '{"compress_after": 9223372036854775807}');
SELECT range_start_integer, is_compressed FROM timescaledb_information.chunks WHERE hypertable_name = 'counted' ORDER BY 1;
--> (range_start_integer int8, is_compressed bool)
--> -500 | f
--> 0 | f
CALL run('retention', 'counted', '{"drop_after": 100}');
SELECT * FROM counted;
--> (t int8)
--> 5

-- A time without zone is as old as the session's clock says, for all policies.
SET TIME ZONE 'America/Los_Angeles';
SET timescaledb.enable_compression_ratio_warnings = off;
CREATE TABLE wall (t timestamp NOT NULL) WITH (tsdb.hypertable, tsdb.partition_column = 't', tsdb.chunk_interval = '1 hour');
INSERT INTO wall VALUES (localtimestamp), (localtimestamp - interval '5 hours');
--> 2 rows
CALL run('compression', 'wall', '{"compress_after": "2 hours"}');
SELECT is_compressed FROM timescaledb_information.chunks WHERE hypertable_name = 'wall' ORDER BY range_start;
--> (is_compressed bool)
--> t
--> f
RESET TIME ZONE;
SELECT set_chunk_time_interval('wall', interval '600000 years');
--> ERROR | 22023 | invalid interval: must be between 1 and 9223372036854775807
SELECT count(*) FROM show_chunks('wall', older_than => date '5000000-01-01');
--> (count int8)
--> 2
SELECT _timescaledb_functions.to_timestamp(-9223372036854775000);
--> ERROR | 22008 | timestamp out of range

-- Migrations run again, in another IntervalStyle and after somebody has tuned the job.
CREATE MATERIALIZED VIEW hourly WITH (timescaledb.continuous) AS SELECT time_bucket('1 hour', t) AS hour, count(*) FROM wall GROUP BY 1 WITH NO DATA;
SELECT add_continuous_aggregate_policy('hourly', '1 day', '1 hour', '5 minutes', initial_start => '2100-01-01') > 0;
--> (?column? bool)
--> t
SELECT config ->> 'verbose_log' FROM alter_job(add_retention_policy('wall', interval '1 day', initial_start => '2100-01-01'), config_merge => '{"verbose_log": true}');
--> (?column? text)
--> true
SET IntervalStyle = iso_8601;
SELECT add_continuous_aggregate_policy('hourly', '24 hours', '1 hour', '5 minutes', if_not_exists => true);
--> NOTICE | 00000 | continuous aggregate policy already exists for "hourly", skipping
--> (add_continuous_aggregate_policy int4)
--> -1
SELECT add_retention_policy('wall', interval '1 day', if_not_exists => true);
--> NOTICE | 00000 | retention policy already exists for hypertable "wall", skipping
--> (add_retention_policy int4)
--> -1
SELECT add_retention_policy('wall', interval '2 days', if_not_exists => true);
--> WARNING | 01000 | retention policy already exists for hypertable "wall" | A policy already exists with different arguments. | Remove the existing policy before adding a new one.
--> (add_retention_policy int4)
--> -1
RESET IntervalStyle;

-- alter_policies keeps the schedule, and never makes one policy of two.
BEGIN;
SELECT timescaledb_experimental.alter_policies('hourly', refresh_end_offset => interval '2 hours');
--> (alter_policies bool)
--> t
SELECT timescaledb_experimental.show_policies('hourly');
--> (show_policies jsonb)
--> {"policy_name": "policy_refresh_continuous_aggregate", "refresh_interval": "00:05:00", "refresh_end_offset": "02:00:00", "refresh_start_offset": "1 day"}
SELECT add_continuous_aggregate_policy('hourly', '9 days', '2 days', '1 day') > 0;
--> (?column? bool)
--> t
SELECT timescaledb_experimental.alter_policies('hourly', refresh_end_offset => interval '3 hours');
--> ERROR | 22023 | continuous aggregate "hourly" has several refresh policies
--> hint: Use alter_job() to change one of them.
ROLLBACK;

-- A negative age keeps its sign in the style where one minus stands for all fields.
CREATE TABLE signed_ages (at timestamptz NOT NULL) WITH (tsdb.hypertable, tsdb.partition_column = 'at');
SET IntervalStyle = sql_standard;
SELECT add_retention_policy('signed_ages', interval '-1 day -2 hours') > 0 AS added;
--> (added bool)
--> t
RESET IntervalStyle;
SELECT (config ->> 'drop_after')::interval AS age FROM timescaledb_information.jobs
  WHERE hypertable_name = 'signed_ages' AND proc_name = 'policy_retention';
--> (age interval)
--> -1 days -02:00:00
DROP TABLE signed_ages;

-- With two ages, a retention drops what neither keeps, and a conversion goes by creation.
INSERT INTO counted VALUES (-2000), (-500);
--> 2 rows
CALL run('retention', 'counted', '{"drop_after": 1000, "drop_created_before": "1 hour"}');
SELECT min(t) FROM counted;
--> (min int8)
--> -2000
CALL run('retention', 'counted', '{"drop_after": 1000, "drop_created_before": "-1 hour"}');
CALL run('compression', 'counted', '{"compress_after": 1000, "compress_created_before": "-1 hour"}');
SELECT range_start_integer, is_compressed FROM timescaledb_information.chunks WHERE hypertable_name = 'counted' ORDER BY 1;
--> (range_start_integer int8, is_compressed bool)
--> -500 | t
--> 0 | t
CALL run('retention', 'counted', '{"drop_after": 100}');

-- An age of the wrong sort or beyond 64 bits is refused, and drops nothing.
CALL run('retention', 'counted', '{"drop_after": 18446744073709551000}');
--> ERROR | 22023 | invalid value for drop_after in config for job
SELECT * FROM counted;
--> (t int8)
--> 5
CREATE VIEW aged_jobs AS SELECT job_id, hypertable_name::text || ' ' || proc_name AS what FROM timescaledb_information.jobs;
SELECT config FROM aged_jobs, alter_job(aged_jobs.job_id, config_merge => '{"drop_created_before": "1 hour", "drop_after": 10}') WHERE what = 'wall policy_retention';
--> ERROR | 22023 | invalid value for drop_after in config for job
SELECT config FROM aged_jobs, alter_job(aged_jobs.job_id, config_merge => '{"drop_after": 10}') WHERE what = 'wall policy_retention';
--> ERROR | 22023 | invalid value for drop_after in config for job
SELECT config FROM aged_jobs, alter_job(aged_jobs.job_id, config_merge => '{"compress_after": "1 day"}') WHERE what = 'counted policy_compression';
--> ERROR | 22023 | invalid value for compress_after in config for job
SELECT config FROM aged_jobs, alter_job(aged_jobs.job_id, config_merge => '{"maxchunks_to_compress": "all"}') WHERE what = 'counted policy_compression';
--> ERROR | 22023 | invalid value for maxchunks_to_compress in config for job
SELECT config FROM aged_jobs, alter_job(aged_jobs.job_id, config_merge => '{"start_offset": 600000000000}') WHERE what LIKE '% policy_refresh%';
--> ERROR | 22023 | invalid value for start_offset in config for job

-- An offset of an integer time may stand in quotes.
CREATE MATERIALIZED VIEW tens WITH (timescaledb.continuous) AS SELECT time_bucket(10, t) AS ten, count(*) FROM counted GROUP BY 1 WITH NO DATA;
DO $$ DECLARE job int := add_continuous_aggregate_policy('tens', 100, NULL, '1 day', initial_start => '2100-01-01'); BEGIN PERFORM alter_job(job, config_merge => '{"start_offset": "50"}'); CALL run_job(job); END $$;
SELECT * FROM tens;
--> (ten int8, count int8)
--> 0 | 1

-- A policy whose index is gone can be paused.
SELECT add_reorder_policy('wall', 'wall_t_idx', initial_start => '2100-01-01') > 0 AS added;
--> (added bool)
--> t
DROP INDEX wall_t_idx;
SELECT altered.scheduled FROM aged_jobs j, alter_job(j.job_id, scheduled => false) altered WHERE what = 'wall policy_reorder';
--> (scheduled bool)
--> f
SELECT config FROM aged_jobs, alter_job(aged_jobs.job_id, config_merge => '{}') WHERE what = 'wall policy_reorder';
--> ERROR | 22023 | invalid reorder index
--> hint: The index must by an index on hypertable "wall".

-- A merged chunk is as young as its youngest part, so a retention by creation drops no row early.
CREATE TABLE rolled (t int NOT NULL) WITH (tsdb.hypertable, tsdb.partition_column = 't', tsdb.chunk_interval = 10);
ALTER TABLE rolled SET (timescaledb.compress_chunk_time_interval = 20);
INSERT INTO rolled VALUES (1), (21), (41);
--> 3 rows
CREATE TABLE rolled_before AS SELECT max(chunk_creation_time) + interval '1 microsecond' AS at FROM timescaledb_information.chunks;
--> 1 rows
SELECT pg_sleep(0.002);
--> (pg_sleep void)
-->
INSERT INTO rolled VALUES (11), (31);
--> 2 rows
DO $$ DECLARE two regclass[] := ARRAY(SELECT show_chunks('rolled', older_than => 40, newer_than => 20)); BEGIN CALL merge_chunks(two); END $$;
SELECT count(compress_chunk(c)) FROM show_chunks('rolled', older_than => 20) c;
--> (count int8)
--> 2
SELECT count(*) FROM rolled_before, drop_chunks('rolled', created_before => at);
--> (count int8)
--> 1
SELECT t FROM rolled ORDER BY t;
--> (t int4)
--> 1
--> 11
--> 21
--> 31
