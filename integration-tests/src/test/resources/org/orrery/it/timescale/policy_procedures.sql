-- What jobs of policies call can be called by hand, with the job's number and configuration; tables that tell of jobs and aggregates.

CREATE TABLE m (time timestamptz NOT NULL, dev int, value float8);
SELECT created FROM create_hypertable('m', 'time', chunk_time_interval => interval '1 day');
--> (created bool)
--> t
CREATE INDEX by_dev ON m (dev, time);

-- A chunk is made before it has rows.
SELECT slices, created FROM _timescaledb_functions.create_chunk('m', '{"time": [1767225600000000, 1767312000000000]}');
--> (slices jsonb, created bool)
--> {"time": [1767225600000000, 1767312000000000]} | t
INSERT INTO m SELECT t, extract(hour FROM t), 1 FROM generate_series(timestamptz '2026-01-01', '2026-01-02 23:00', '1 hour') AS t;
--> 48 rows
SELECT count(*) FROM show_chunks('m');
--> (count int8)
--> 2
SELECT count(*), count(DISTINCT dimension_slice_id) FROM _timescaledb_catalog.chunk_constraint WHERE chunk_id IN (SELECT id FROM _timescaledb_catalog.chunk WHERE hypertable_id = (SELECT id FROM _timescaledb_catalog.hypertable WHERE table_name = 'm'));
--> (count int8, count int8)
--> 2 | 2

ALTER TABLE m SET (timescaledb.enable_columnstore, timescaledb.segmentby = 'dev');
CREATE FUNCTION job(proc name) RETURNS int LANGUAGE sql AS 'SELECT job_id FROM timescaledb_information.jobs WHERE proc_name = proc AND hypertable_name = ''m''';
SELECT add_reorder_policy('m', 'by_dev', initial_start => '2100-01-01') > 0;
--> (?column? bool)
--> t
SELECT _timescaledb_functions.policy_reorder_check(config) IS NOT NULL FROM timescaledb_information.jobs WHERE job_id = job('policy_reorder');
--> (?column? bool)
--> t
DO $$ BEGIN CALL _timescaledb_functions.policy_reorder(job('policy_reorder'), (SELECT config FROM timescaledb_information.jobs WHERE job_id = job('policy_reorder'))); END $$;
CALL add_columnstore_policy('m', after => interval '1 day', initial_start => '2100-01-01');
DO $$ BEGIN CALL _timescaledb_functions.policy_recompression(job('policy_compression'), (SELECT config FROM timescaledb_information.jobs WHERE job_id = job('policy_compression'))); END $$;
SELECT _timescaledb_functions.policy_recompression_check(config) IS NOT NULL FROM timescaledb_information.jobs WHERE job_id = job('policy_compression');
--> (?column? bool)
--> t
CALL _timescaledb_functions.policy_job_stat_history_retention(3, '{"drop_after": "1 month", "max_successes_per_job": 1000, "max_failures_per_job": 1000}');

-- A job of one's own belongs to a hypertable when it is said so.
CREATE PROCEDURE own(job_id int, config jsonb) LANGUAGE sql AS 'SELECT 1';
SELECT add_job('own', '1 day', initial_start => '2100-01-01') > 0;
--> (?column? bool)
--> t
SELECT _timescaledb_functions.alter_job_set_hypertable_id(job_id, 'm') = job_id FROM timescaledb_information.jobs WHERE proc_name = 'own';
--> (?column? bool)
--> t
SELECT hypertable_name FROM timescaledb_information.jobs WHERE proc_name = 'own';
--> (hypertable_name name)
--> m
DO $$ BEGIN CALL run_job(job('own')); END $$;
SELECT total_runs, total_successes, total_failures, consecutive_failures FROM _timescaledb_internal.bgw_job_stat WHERE job_id = job('own');
--> (total_runs int8, total_successes int8, total_failures int8, consecutive_failures int4)
--> 0 | 0 | 0 | 0
SELECT count(*) FROM _timescaledb_internal.bgw_job_stat_history WHERE job_id = job('own') AND NOT succeeded;
--> (count int8)
--> 0

-- What aggregates keep.
CREATE MATERIALIZED VIEW daily WITH (timescaledb.continuous) AS SELECT time_bucket('1 day', time) AS day, sum(value) FROM m GROUP BY day;
--> NOTICE | 00000 | refreshing continuous aggregate "daily" | Use WITH NO DATA if you do not want to refresh the continuous aggregate on creation.
SELECT _timescaledb_functions.to_timestamp(watermark) FROM _timescaledb_catalog.continuous_aggs_watermark WHERE mat_hypertable_id = (SELECT mat_hypertable_id FROM _timescaledb_catalog.continuous_agg WHERE user_view_name = 'daily' AND user_view_schema = current_schema);
--> (to_timestamp timestamptz)
--> 2026-01-03 00:00:00+00
SELECT count(*) > 0 FROM _timescaledb_catalog.continuous_aggs_materialization_invalidation_log;
--> (?column? bool)
--> t
SELECT timescaledb_experimental.add_policies('daily', refresh_start_offset => '1 month'::interval, refresh_end_offset => '1 day'::interval);
--> (add_policies bool)
--> t
SELECT relation_name, proc_name, config - 'mat_hypertable_id' FROM timescaledb_experimental.policies WHERE relation_schema = current_schema;
--> (relation_name name, proc_name name, ?column? jsonb)
--> daily | policy_refresh_continuous_aggregate | {"end_offset": "1 day", "start_offset": "1 mon"}
SELECT name FROM _timescaledb_catalog.compression_algorithm ORDER BY id;
--> (name name)
--> COMPRESSION_ALGORITHM_NONE
--> COMPRESSION_ALGORITHM_ARRAY
--> COMPRESSION_ALGORITHM_DICTIONARY
--> COMPRESSION_ALGORITHM_GORILLA
--> COMPRESSION_ALGORITHM_DELTADELTA
--> COMPRESSION_ALGORITHM_BOOL
--> COMPRESSION_ALGORITHM_NULL
--> COMPRESSION_ALGORITHM_UUID
SELECT delete_job(job_id) FROM timescaledb_information.jobs WHERE proc_name = 'own';
--> (delete_job void)
-->

-- A run without an outcome is listed, and is removed in time like others.
INSERT INTO _timescaledb_internal.bgw_job_stat_history (job_id, execution_start) VALUES (77, '2001-01-01Z');
--> 1 rows
SELECT succeeded, (SELECT count(*) FROM timescaledb_information.job_errors WHERE job_id = 77) AS errors FROM timescaledb_information.job_history WHERE job_id = 77;
--> (succeeded bool, errors int8)
--> null | 1
CALL run_job(3);
SELECT count(*) FROM timescaledb_information.job_history WHERE job_id = 77;
--> (count int8)
--> 0

-- A reorder policy notes the chunks that it has done; the notes go with the chunk and with the job.
CREATE TABLE sorted (t int NOT NULL);
SELECT created FROM create_hypertable('sorted', by_range('t', 1));
--> (created bool)
--> t
INSERT INTO sorted SELECT generate_series(1, 5);
--> 5 rows
SELECT add_reorder_policy('sorted', 'sorted_t_idx', initial_start => '2100-01-01') > 0;
--> (?column? bool)
--> t
CREATE VIEW reordered AS SELECT count(*), sum(num_times_job_run) FROM _timescaledb_internal.bgw_policy_chunk_stats;
DO $$ DECLARE id int := (SELECT job_id FROM timescaledb_information.jobs WHERE hypertable_name = 'sorted'); BEGIN CALL run_job(id); CALL run_job(id); END $$;
TABLE reordered;
--> (count int8, sum int8)
--> 2 | 2
SELECT count(*) FROM drop_chunks('sorted', 2);
--> (count int8)
--> 1
TABLE reordered;
--> (count int8, sum int8)
--> 1 | 1
SELECT remove_reorder_policy('sorted');
--> (remove_reorder_policy void)
-->
TABLE reordered;
--> (count int8, sum int8)
--> 0 | null

-- The columnstore policy's work, with its configuration as arguments.
CREATE TABLE aging (at timestamptz NOT NULL) WITH (tsdb.hypertable, tsdb.partition_column = 'at');
INSERT INTO aging VALUES ('2020-01-01'), ('2020-02-01'), ('2020-03-01'), (now());
--> 4 rows
CREATE FUNCTION aging_id() RETURNS int LANGUAGE sql AS $$SELECT id FROM _timescaledb_catalog.hypertable WHERE table_name = 'aging'$$;
CREATE VIEW aged AS SELECT count(*) FROM timescaledb_information.chunks WHERE hypertable_name = 'aging' AND is_compressed;
CALL _timescaledb_functions.policy_compression_execute(0, aging_id(), interval '1 year', 0, false, true, true, use_creation_time => true);
CALL _timescaledb_functions.policy_compression_execute(0, aging_id(), interval '1 year', 2, false, true, true, false);
TABLE aged;
--> (count int8)
--> 2
CALL _timescaledb_functions.policy_compression_execute(0, aging_id(), NULL::interval, 0, false, true, true, false);
--> ERROR | 22023 | could not find compress_after in config for job
CALL _timescaledb_functions.policy_compression_execute(0, aging_id(), now(), 0, false, true, true, false);
--> ERROR | 22023 | lag must be an interval or an integer
CALL _timescaledb_functions.chunk_rewrite_cleanup();
--> NOTICE | 00000 | cleaned up 0 orphaned rewrite relations, skipped 0

-- No policy runs where transactions are read-only.
SET default_transaction_read_only = on;
DO $$ BEGIN CALL run_job((SELECT job_id FROM timescaledb_information.jobs WHERE proc_name = 'policy_refresh_continuous_aggregate' AND hypertable_name = 'daily')); END $$;
--> ERROR | 25006 | cannot execute policy_refresh_continuous_aggregate() in a read-only transaction
CALL _timescaledb_functions.policy_reorder(0, '{}');
--> ERROR | 25006 | cannot execute policy_reorder() in a read-only transaction
CALL _timescaledb_functions.policy_compression_execute(0, aging_id(), interval '1 year', 0, false, true, true, false);
--> ERROR | 25006 | cannot execute policy_compression_execute() in a read-only transaction
RESET default_transaction_read_only;
