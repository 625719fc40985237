-- A job that is refused takes no number; names fit their column; values of a configuration may be quoted.

CREATE TABLE ticks (at timestamptz NOT NULL, v int);
SELECT created FROM create_hypertable('ticks', by_range('at'));
--> (created bool)
--> t
CREATE PROCEDURE idle(int, jsonb) LANGUAGE sql AS 'SELECT 1';
CREATE FUNCTION refuse(jsonb) RETURNS void LANGUAGE plpgsql AS $$ BEGIN RAISE 'refused'; END $$;
CREATE TABLE before AS SELECT add_job('idle', '1 day', scheduled => false, job_name => repeat('é', 40)) AS id;
--> 1 rows
SELECT octet_length(application_name) FROM timescaledb_information.jobs, before WHERE job_id = id;
--> (octet_length int4)
--> 62
SELECT add_job('idle', '1 day', check_config => 'refuse');
--> ERROR | P0001 | refused
SELECT add_retention_policy('ticks', interval '100 years', timezone => 'Nowhere');
--> ERROR | 22023 | time zone "Nowhere" not recognized
SELECT add_retention_policy('ticks', interval '100 years', initial_start => '2200-01-01') - id AS later FROM before;
--> (later int4)
--> 1
CREATE VIEW policy AS SELECT job_id AS id, config AS was FROM timescaledb_information.jobs, before WHERE job_id = id + 1;
SELECT jsonb_typeof(config -> 'hypertable_id') FROM policy, alter_job(id, config => was || jsonb_build_object('hypertable_id', was ->> 'hypertable_id'));
--> (jsonb_typeof text)
--> string
SELECT config FROM policy, alter_job(id, config => was || '{"hypertable_id": "one"}');
--> ERROR | 22023 | invalid value for hypertable_id in config for job
SELECT count(delete_job(id)) FROM before;
--> (count int8)
--> 1
