-- Policies of continuous aggregates all at once, owners of jobs, functions that jobs need.

CREATE TABLE m (time timestamptz NOT NULL, dev text, value float8);
SELECT created FROM create_hypertable('m', by_range('time', interval '1 day'));
--> (created bool)
--> t
INSERT INTO m SELECT t, 'a', 1 FROM generate_series(timestamptz '2026-01-01', '2026-01-04', '1 hour') AS t;
--> 73 rows
CREATE MATERIALIZED VIEW h WITH (timescaledb.continuous) AS SELECT time_bucket('1 hour', time) AS b, avg(value) FROM m GROUP BY 1 WITH NO DATA;
ALTER MATERIALIZED VIEW h SET (timescaledb.compress);
--> NOTICE | 00000 | defaulting compress_orderby to b
SELECT timescaledb_experimental.add_policies('h', refresh_start_offset => interval '1 month', refresh_end_offset => interval '1 hour', compress_after => interval '2 months', drop_after => interval '1 year');
--> (add_policies bool)
--> t
SELECT timescaledb_experimental.add_policies('h', if_not_exists => true, refresh_start_offset => interval '1 month', refresh_end_offset => interval '1 hour');
--> NOTICE | 00000 | continuous aggregate policy already exists for "h", skipping
--> (add_policies bool)
--> t
SELECT timescaledb_experimental.alter_policies('h', drop_after => interval '2 years');
--> (alter_policies bool)
--> t
SELECT timescaledb_experimental.show_policies('h');
--> (show_policies jsonb)
--> {"policy_name": "policy_compression", "compress_after": "2 mons", "compress_interval": "12:00:00"}
--> {"policy_name": "policy_refresh_continuous_aggregate", "refresh_interval": "01:00:00", "refresh_end_offset": "01:00:00", "refresh_start_offset": "1 mon"}
--> {"drop_after": "2 years", "policy_name": "policy_retention", "retention_interval": "1 day"}

-- Jobs go with their table to its new owner.
CREATE ROLE gardener LOGIN;
CREATE ROLE heir LOGIN;
ALTER MATERIALIZED VIEW h OWNER TO gardener;
SELECT proc_name, owner FROM timescaledb_information.jobs WHERE hypertable_name = 'h' ORDER BY 1;
--> (proc_name name, owner regrole)
--> policy_compression | gardener
--> policy_refresh_continuous_aggregate | gardener
--> policy_retention | gardener
REASSIGN OWNED BY gardener TO heir;
SELECT DISTINCT owner FROM timescaledb_information.jobs WHERE hypertable_name = 'h';
--> (owner regrole)
--> heir
REASSIGN OWNED BY heir TO CURRENT_USER;
DROP ROLE gardener, heir;

SELECT timescaledb_experimental.remove_policies('h', false, 'policy_retention', 'policy_compression');
--> (remove_policies bool)
--> t
SELECT timescaledb_experimental.remove_policies('h', false, 'policy_retention');
--> ERROR | 42704 | retention policy not found for hypertable "h"
SELECT timescaledb_experimental.remove_policies('h', true, 'policy_retention');
--> NOTICE | 00000 | retention policy not found for hypertable "h", skipping
--> (remove_policies bool)
--> f
SELECT timescaledb_experimental.remove_all_policies('h');
--> (remove_all_policies bool)
--> t
SELECT timescaledb_experimental.remove_all_policies('h');
--> ERROR | 22023 | no relevant policy found
SELECT timescaledb_experimental.show_policies('h');
--> (show_policies jsonb)
SELECT timescaledb_experimental.add_policies('m', drop_after => interval '1 year');
--> ERROR | 42809 | "m" is not a continuous aggregate
ALTER TABLE m SET (timescaledb.compress);
CALL add_columnstore_policy('m', after => interval '100 years');
CALL remove_columnstore_policy('m');
CALL remove_columnstore_policy('m');
--> ERROR | 42704 | columnstore policy not found for hypertable "m"
CALL remove_columnstore_policy('m', if_exists => true);
--> NOTICE | 00000 | columnstore policy not found for hypertable "m", skipping

-- A function is needed by jobs that run or check with it.
CREATE PROCEDURE body(job_id int, config jsonb) LANGUAGE plpgsql AS $$ BEGIN RAISE NOTICE 'config %', config; END $$;
CREATE FUNCTION guard(config jsonb) RETURNS void LANGUAGE plpgsql AS $$ BEGIN IF config->>'x' IS NULL THEN RAISE EXCEPTION 'no x'; END IF; END $$;
SELECT add_job('body', '1 hour', check_config => 'guard');
--> ERROR | P0001 | no x
SELECT add_job('body', '1 hour', config => '{"x": 1}', check_config => 'guard', scheduled => false) > 0;
--> (?column? bool)
--> t
DROP FUNCTION policies.guard(jsonb);
--> ERROR | 2BP01 | cannot drop function guard(jsonb) because other objects depend on it
--> detail: job N depends on function guard(jsonb)
--> hint: Use delete_job() to drop the job first.
DROP PROCEDURE policies.body;
--> ERROR | 2BP01 | cannot drop function body(integer,jsonb) because other objects depend on it
--> detail: job N depends on function body(integer,jsonb)
--> hint: Use delete_job() to drop the job first.
SELECT delete_job(job_id) FROM timescaledb_information.jobs WHERE proc_name = 'body';
--> (delete_job void)
--> 
DROP FUNCTION guard(jsonb);

-- Volatile functions run for the rows of the result only.
SELECT compress_chunk(c) IS NOT NULL FROM show_chunks('m') AS c ORDER BY c LIMIT 1;
--> (?column? bool)
--> t
SELECT count(*) FILTER (WHERE is_compressed), count(*) FROM timescaledb_information.chunks WHERE hypertable_name = 'm';
--> (count int8, count int8)
--> 1 | 4

-- Every database has the job that trims the history.
SELECT job_id, proc_name FROM timescaledb_information.jobs WHERE job_id < 1000;
--> (job_id int4, proc_name name)
--> 3 | policy_job_stat_history_retention

-- What no run could follow is refused.
SELECT add_continuous_aggregate_policy('h', NULL, interval '1 hour', interval '1 hour', initial_start => '2100-01-01') > 0 AS added;
--> (added bool)
--> t
SELECT add_reorder_policy('m', 'm_time_idx', initial_start => '2100-01-01') > 0 AS added;
--> (added bool)
--> t
SELECT add_retention_policy('m', interval '100 years', initial_start => '2100-01-01') > 0 AS added;
--> (added bool)
--> t
CREATE VIEW own AS SELECT job_id, proc_name, config FROM timescaledb_information.jobs WHERE initial_start = '2100-01-01';
SELECT alter_job(job_id, config => config || '{"start_offset": "2 hours"}') FROM own WHERE proc_name LIKE '%refresh%';
--> ERROR | 22023 | policy refresh window too small
--> detail: The start and end offsets must cover at least two buckets in the valid time range of type "timestamp with time zone".
SELECT alter_job(job_id, config => config || '{"mat_hypertable_id": 999999999}') FROM own WHERE proc_name LIKE '%refresh%';
--> ERROR | 42704 | configuration hypertable id 999999999 not found
SELECT alter_job(job_id, config => config || '{"index_name": "nothing"}') FROM own WHERE proc_name LIKE '%reorder%';
--> ERROR | 22023 | invalid reorder index
--> hint: The index must by an index on hypertable "m".
SELECT alter_job(job_id, config => config || '{"hypertable_id": 999999999}') FROM own WHERE proc_name LIKE '%retention%';
--> ERROR | 42704 | configuration hypertable id 999999999 not found
SELECT alter_job(job_id, config => config - 'drop_after') FROM own WHERE proc_name LIKE '%retention%';
--> ERROR | 22023 | could not find drop_after in config for job

-- Jobs stay with functions that get other names.
CREATE SCHEMA before;
CREATE PROCEDURE before.body(job_id int, config jsonb) LANGUAGE plpgsql AS 'BEGIN RAISE NOTICE ''runs''; END';
SELECT add_job('before.body', interval '1 hour', scheduled => false, job_name => 'moving') > 0 AS added;
--> (added bool)
--> t
ALTER SCHEMA before RENAME TO after;
ALTER PROCEDURE after.body RENAME TO soul;
SELECT proc_schema, proc_name FROM timescaledb_information.jobs WHERE application_name LIKE 'moving%';
--> (proc_schema name, proc_name name)
--> after | soul
DO $$ BEGIN CALL run_job((SELECT job_id FROM timescaledb_information.jobs WHERE application_name LIKE 'moving%')); END $$;
--> NOTICE | 00000 | runs
DROP SCHEMA after CASCADE;
--> NOTICE | 00000 | drop cascades to function after.soul(integer,jsonb)

-- Who sees all statistics changes nobody's jobs.
CREATE ROLE watcher LOGIN;
GRANT pg_monitor TO watcher;
SET ROLE watcher;
SELECT count(*) > 0 AS seen FROM timescaledb_information.jobs;
--> (seen bool)
--> t
SELECT delete_job(3);
--> ERROR | 42501 | insufficient permissions to delete job owned by "postgres"
CALL run_job(3);
--> ERROR | 42501 | insufficient permissions to run job 3
SELECT alter_job(3, scheduled => false);
--> ERROR | 42501 | insufficient permissions to alter job 3
SELECT count(*) FROM timescaledb_information.job_errors;
--> (count int8)
--> 0
RESET ROLE;
DROP OWNED BY watcher;
DROP ROLE watcher;
