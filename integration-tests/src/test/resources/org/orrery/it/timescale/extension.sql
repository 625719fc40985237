-- The extension as an object: what goes with it, where its functions are, what it says of itself.

CREATE TABLE m (time timestamptz NOT NULL, value float8);
SELECT created FROM create_hypertable('m', 'time');
--> (created bool)
--> t
BEGIN;
DROP EXTENSION timescaledb;
SELECT count(*) FROM timescaledb_information.hypertables WHERE hypertable_name = 'm';
--> (count int8)
--> 0
ROLLBACK;
INSERT INTO m VALUES ('2026-01-01', 1);
--> 1 rows
CREATE MATERIALIZED VIEW h WITH (timescaledb.continuous) AS SELECT time_bucket('1 hour', time) AS b, avg(value) FROM m GROUP BY 1 WITH NO DATA;
DROP EXTENSION timescaledb;
--> ERROR | 2BP01 | cannot drop extension timescaledb because other objects depend on it
--> detail: view h depends on extension timescaledb ¶ table _timescaledb_internal._hyper_N_N_chunk depends on extension timescaledb
--> hint: Use DROP ... CASCADE to drop the dependent objects too.
BEGIN;
DROP EXTENSION timescaledb CASCADE;
--> NOTICE | 00000 | drop cascades to 2 other objects | drop cascades to view h ¶ drop cascades to table _timescaledb_internal._hyper_N_N_chunk
SELECT count(*) FROM m;
--> (count int8)
--> 0
INSERT INTO m VALUES ('2026-01-01', 1);
--> 1 rows
SELECT tableoid::regclass FROM m;
--> (tableoid regclass)
--> m
DO $$ BEGIN PERFORM delete_job(job_id) FROM timescaledb_information.jobs WHERE job_id >= 1000; END $$;
CREATE SCHEMA elsewhere;
CREATE EXTENSION timescaledb SCHEMA elsewhere;
SELECT elsewhere.time_bucket('1 day', timestamptz '2026-01-01 10:00');
--> (time_bucket timestamptz)
--> 2026-01-01 00:00:00+00
SET LOCAL search_path = elsewhere;
SELECT time_bucket('1 day', timestamptz '2026-01-01 10:00');
--> (time_bucket timestamptz)
--> 2026-01-01 00:00:00+00
ROLLBACK;
SELECT count(*) FROM m;
--> (count int8)
--> 1
SELECT key, value <> '' AS is_set FROM _timescaledb_catalog.metadata ORDER BY key;
--> (key name, is_set bool)
--> exported_uuid | t
--> install_timestamp | t
--> timescaledb_version | t
--> uuid | t

SELECT * FROM _timescaledb_functions.cagg_validate_query('SELECT time_bucket(''1 hour'', time), avg(value) FROM m GROUP BY 1');
--> (is_valid bool, error_level text, error_code text, error_message text, error_detail text, error_hint text)
--> t | null | null | null | null | null
SELECT * FROM _timescaledb_functions.cagg_validate_query('SELECT DISTINCT time_bucket(''1 hour'', time), avg(value) FROM m GROUP BY 1');
--> (is_valid bool, error_level text, error_code text, error_message text, error_detail text, error_hint text)
--> f | ERROR | 0A000 | invalid continuous aggregate query | DISTINCT / DISTINCT ON queries are not supported by continuous aggregates. | null
CREATE VIEW v WITH (timescaledb.continuous) AS SELECT time_bucket('1 hour', time), avg(value) FROM m GROUP BY 1;
--> ERROR | 0A000 | cannot create continuous aggregate with CREATE VIEW
--> hint: Use CREATE MATERIALIZED VIEW to create a continuous aggregate.
CREATE MATERIALIZED VIEW v WITH (timescaledb.materialized_only) AS SELECT 1;
--> ERROR | 22023 | unrecognized parameter namespace "timescaledb"

-- The extension goes with its schema, unless something elsewhere needs it.
BEGIN;
SET LOCAL client_min_messages = warning;
CREATE EXTENSION IF NOT EXISTS timescaledb;
DO $$ BEGIN PERFORM delete_job(job_id) FROM timescaledb_information.jobs WHERE job_id >= 1000; END $$;
CREATE SCHEMA elsewhere;
CREATE TABLE elsewhere.stays (at date NOT NULL) WITH (tsdb.hypertable, tsdb.partition_column = 'at');
DROP SCHEMA public CASCADE;
CREATE SCHEMA public;
SELECT extnamespace::regnamespace FROM pg_extension WHERE extname = 'timescaledb';
--> (extnamespace regnamespace)
--> public
DROP EXTENSION timescaledb CASCADE;
CREATE EXTENSION timescaledb;
DROP SCHEMA public CASCADE;
SELECT count(*) FROM pg_extension WHERE extname = 'timescaledb';
--> (count int8)
--> 0
-- A job brings it back, or a dump would leave the job out.
CREATE SCHEMA public;
CREATE PROCEDURE elsewhere.idle(job int, config jsonb) LANGUAGE sql AS 'SELECT 1';
SELECT add_job('elsewhere.idle', '1 day', scheduled => false) > 0;
--> (?column? bool)
--> t
SELECT count(*) FROM pg_extension WHERE extname = 'timescaledb';
--> (count int8)
--> 1
ROLLBACK;
