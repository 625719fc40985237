-- A job knows its routine and its check by name and arguments: overloads mean nothing to it.

CREATE SCHEMA namesakes_away;
CREATE PROCEDURE nightly(job int, config jsonb) LANGUAGE plpgsql AS 'BEGIN RAISE NOTICE ''runs''; END';
CREATE FUNCTION valid(config jsonb) RETURNS void LANGUAGE plpgsql AS 'BEGIN END';
SELECT add_job('nightly', '1 day', scheduled => false, check_config => 'valid') AS id INTO job;
--> 1 rows
CREATE VIEW own AS SELECT proc_schema, proc_name, check_schema, check_name FROM timescaledb_information.jobs JOIN job ON id = job_id;

CREATE FUNCTION nightly(config jsonb) RETURNS int RETURN 1;
CREATE FUNCTION valid(job int, config jsonb) RETURNS int RETURN 1;
ALTER FUNCTION nightly(jsonb) SET SCHEMA namesakes_away;
ALTER FUNCTION valid(int, jsonb) RENAME TO other;
TABLE own;
--> (proc_schema name, proc_name name, check_schema name, check_name name)
--> job_namesakes | nightly | job_namesakes | valid

CREATE FUNCTION nightly(text) RETURNS int RETURN 1;
CREATE FUNCTION valid(text) RETURNS int RETURN 1;
DROP FUNCTION job_namesakes.nightly(text);
DROP FUNCTION valid(text) CASCADE;
DO 'BEGIN CALL run_job((TABLE job)); END';
--> NOTICE | 00000 | runs

-- The routines themselves take the job along.
ALTER PROCEDURE nightly SET SCHEMA namesakes_away;
ALTER FUNCTION valid RENAME TO fine;
TABLE own;
--> (proc_schema name, proc_name name, check_schema name, check_name name)
--> namesakes_away | nightly | job_namesakes | fine
DROP FUNCTION fine CASCADE;
TABLE own;
--> (proc_schema name, proc_name name, check_schema name, check_name name)
DROP SCHEMA namesakes_away CASCADE;
--> NOTICE | 00000 | drop cascades to 2 other objects | drop cascades to function namesakes_away.nightly(integer,jsonb) ¶ drop cascades to function namesakes_away.nightly(jsonb)
