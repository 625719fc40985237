-- When jobs run next: after a run, after a failure, and not at all.

CREATE TABLE runs (job text);
CREATE PROCEDURE work(job_id int, config jsonb) LANGUAGE sql AS 'INSERT INTO job_schedules.runs VALUES (config ->> ''job'')';
CREATE PROCEDURE fail(job_id int, config jsonb) LANGUAGE plpgsql AS 'BEGIN RAISE division_by_zero; END';
CREATE PROCEDURE tarry(job_id int, config jsonb) LANGUAGE plpgsql AS 'BEGIN PERFORM pg_sleep(600); END';
CREATE VIEW own AS SELECT j.job_id, config ->> 'job' AS job, schedule_interval, scheduled, fixed_schedule, initial_start, s.next_start, last_run_status, total_runs, total_failures, last_run_started_at + last_run_duration AS finish FROM timescaledb_information.jobs AS j LEFT JOIN timescaledb_information.job_stats AS s USING (job_id) WHERE proc_schema = 'job_schedules';
CREATE PROCEDURE await_run(job text) LANGUAGE plpgsql AS $$ BEGIN FOR i IN 1 .. 3000 LOOP EXIT WHEN EXISTS (SELECT FROM own WHERE own.job = await_run.job AND last_run_status IS NOT NULL); PERFORM pg_sleep(0.01); END LOOP; END $$;

-- Jobs are numbered from 1000 on; those before are the server's own.
SELECT add_job('work', interval '1 hour', config => '{"job": "fixed"}', initial_start => date_trunc('hour', now()) - interval '10 minutes') >= 1000 AS is_ours;
--> (is_ours bool)
--> t
SELECT add_job('work', interval '1 hour', config => '{"job": "drifting"}', fixed_schedule => false) >= 1000 AS is_ours;
--> (is_ours bool)
--> t
SELECT add_job('work', interval '1 hour', config => '{"job": "later"}', initial_start => '2100-01-01 00:30') >= 1000 AS is_ours;
--> (is_ours bool)
--> t
CALL await_run('fixed');
CALL await_run('drifting');

-- A fixed schedule counts from its first start, a drifting one from the end of the last run.
SELECT job, fixed_schedule, last_run_status, total_runs, next_start > now() AS is_to_come FROM own ORDER BY job;
--> (job text, fixed_schedule bool, last_run_status text, total_runs int8, is_to_come bool)
--> drifting | f | Success | 1 | t
--> fixed | t | Success | 1 | t
--> later | t | null | 0 | t
SELECT to_char(next_start - initial_start, 'MI:SS') AS past_whole_hours FROM own WHERE job = 'fixed';
--> (past_whole_hours text)
--> 00:00
SELECT next_start - finish BETWEEN interval '59 minutes 50 seconds' AND interval '1 hour 10 seconds' AS is_an_hour_later FROM own WHERE job = 'drifting';
--> (is_an_hour_later bool)
--> t
SELECT next_start FROM own WHERE job = 'later';
--> (next_start timestamptz)
--> 2100-01-01 00:30:00+00
SELECT * FROM runs ORDER BY job;
--> (job text)
--> drifting
--> fixed

-- A failed job is tried again after its retry period, more or less, but at most five times its interval.
SELECT add_job('fail', interval '1 day', config => '{"job": "failing"}', scheduled => false) > 0 AS added;
--> (added bool)
--> t
SELECT add_job('fail', interval '1 minute', config => '{"job": "capped"}', scheduled => false, fixed_schedule => false) > 0 AS added;
--> (added bool)
--> t
SELECT add_job('fail', interval '1 day', config => '{"job": "tried once"}', scheduled => false) > 0 AS added;
--> (added bool)
--> t
SELECT add_job('tarry', interval '1 day', config => '{"job": "slow"}', scheduled => false) > 0 AS added;
--> (added bool)
--> t
SELECT job, a.retry_period, a.max_retries, a.max_runtime FROM own, alter_job(job_id, scheduled => true, next_start => now(), retry_period => interval '1 hour', max_retries => CASE job WHEN 'tried once' THEN 1 ELSE -1 END, max_runtime => CASE job WHEN 'slow' THEN interval '0.2 seconds' ELSE interval '0' END) AS a WHERE NOT own.scheduled ORDER BY job;
--> (job text, retry_period interval, max_retries int4, max_runtime interval)
--> capped | 01:00:00 | -1 | 00:00:00
--> failing | 01:00:00 | -1 | 00:00:00
--> slow | 01:00:00 | -1 | 00:00:00.2
--> tried once | 01:00:00 | 1 | 00:00:00
CALL await_run('failing');
CALL await_run('capped');
CALL await_run('tried once');
CALL await_run('slow');
SELECT job, last_run_status, total_failures FROM own WHERE total_failures > 0 ORDER BY job;
--> (job text, last_run_status text, total_failures int8)
--> capped | Failed | 1
--> failing | Failed | 1
--> slow | Failed | 1
--> tried once | Failed | 1
SELECT job, next_start - finish BETWEEN 0.87 * delay AND 1.13 * delay AS is_as_said FROM own JOIN (VALUES ('failing', interval '1 hour'), ('capped', interval '5 minutes')) AS expected (job, delay) USING (job) ORDER BY job;
--> (job text, is_as_said bool)
--> capped | t
--> failing | t
SELECT job, scheduled FROM own WHERE job = 'tried once';
--> (job text, scheduled bool)
--> tried once | f

SELECT job, sqlerrcode, regexp_replace(err_message, '\d+', 'N') AS message FROM timescaledb_information.job_errors JOIN own USING (job_id) ORDER BY 1;
--> (job text, sqlerrcode text, message text)
--> capped | 22012 | division_by_zero
--> failing | 22012 | division_by_zero
--> slow | 57014 | terminating background worker "User-Defined Action [N]" due to timeout
--> tried once | 22012 | division_by_zero

-- Errors are shown to a job's owner and to who may act as the owner.
CREATE ROLE job_schedules_owner LOGIN;
CREATE ROLE job_schedules_friend LOGIN;
CREATE ROLE job_schedules_stranger LOGIN;
GRANT job_schedules_owner TO job_schedules_friend;
GRANT USAGE ON SCHEMA job_schedules TO job_schedules_owner;
SET ROLE job_schedules_owner;
SELECT add_job('fail', interval '1 day', config => '{"job": "other''s"}') > 0 AS added;
--> (added bool)
--> t
RESET ROLE;
CALL await_run('other''s');
SET ROLE job_schedules_friend;
SELECT proc_name, sqlerrcode FROM timescaledb_information.job_errors;
--> (proc_name text, sqlerrcode text)
--> fail | 22012
SET ROLE job_schedules_stranger;
SELECT proc_name, sqlerrcode FROM timescaledb_information.job_errors;
--> (proc_name text, sqlerrcode text)
RESET ROLE;

-- A role stays as long as it has a job.
REVOKE USAGE ON SCHEMA job_schedules FROM job_schedules_owner;
DO $$ BEGIN DROP ROLE job_schedules_owner; EXCEPTION WHEN dependent_objects_still_exist THEN RAISE NOTICE 'It has a job.'; END $$;
--> NOTICE | 00000 | It has a job.
SELECT delete_job(job_id) FROM own WHERE job = 'other''s';
--> (delete_job void)
--> 
DROP ROLE job_schedules_owner, job_schedules_friend, job_schedules_stranger;

-- Intervals are kept as the session writes them.
CREATE TABLE m (time timestamptz NOT NULL);
SELECT created FROM create_hypertable('m', 'time');
--> (created bool)
--> t
SET IntervalStyle = 'iso_8601';
SELECT add_retention_policy('m', interval '100 years 2 days') > 0 AS added;
--> (added bool)
--> t
RESET IntervalStyle;
SELECT config ->> 'drop_after' AS drop_after FROM timescaledb_information.jobs WHERE hypertable_schema = 'job_schedules';
--> (drop_after text)
--> P100Y2D
