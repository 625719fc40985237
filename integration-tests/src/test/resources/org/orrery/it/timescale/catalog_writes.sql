-- name: computed tables refuse rows that come from no dump
INSERT INTO _timescaledb_catalog.metadata VALUES ('mine', 'x', false);
--> ERROR | 42501 | permission denied for table metadata
--> detail: The table takes rows only while a dump is loaded.
--> hint: Call timescaledb_pre_restore() before loading a dump.
INSERT INTO _timescaledb_catalog.tablespace VALUES (1, 1, 'pg_default');
--> ERROR | 42501 | permission denied for table tablespace
--> detail: The table takes rows only while a dump is loaded.
--> hint: Call timescaledb_pre_restore() before loading a dump.
UPDATE _timescaledb_catalog.metadata SET value = 'x';
--> ERROR | 42501 | permission denied: "metadata" is a system catalog
DELETE FROM _timescaledb_catalog.metadata;
--> ERROR | 42501 | permission denied: "metadata" is a system catalog

-- name: a job added by hand is kept and begins no load
INSERT INTO _timescaledb_catalog.bgw_job (application_name, schedule_interval, max_runtime, max_retries, retry_period, proc_schema, proc_name, scheduled) VALUES ('mine', '1h', '0', -1, '1h', 'public', 'p', false);
--> 1 rows
SELECT to_regclass('_timescaledb_cache.hypertable') IS NULL AS is_idle;
--> (is_idle bool)
--> t
DELETE FROM _timescaledb_catalog.bgw_job WHERE application_name = 'mine' RETURNING proc_name;
--> (proc_name name)
--> p

-- name: beside hypertables only a dump has rows for metadata
CREATE TABLE written (at int NOT NULL) WITH (tsdb.hypertable, tsdb.partition_column = 'at', tsdb.columnstore = false);
INSERT INTO _timescaledb_catalog.metadata VALUES ('mine', 'x', false);
--> ERROR | 42501 | permission denied for table metadata
--> detail: The table takes rows only while a dump is loaded.
--> hint: Call timescaledb_pre_restore() before loading a dump.
SET check_function_bodies = false;
INSERT INTO _timescaledb_catalog.metadata VALUES ('mine', 'x', false);
--> ERROR | 42501 | permission denied for table metadata
--> detail: The table takes rows only while a dump is loaded.
--> hint: Call timescaledb_pre_restore() before loading a dump.
SET row_security = off;
INSERT INTO _timescaledb_catalog.metadata VALUES ('mine', 'x', false);
--> 1 rows
INSERT INTO _timescaledb_catalog.metadata VALUES ('install_timestamp', '2024-01-01 00:00:00+00', true);
--> 1 rows
RESET check_function_bodies;
RESET row_security;
SELECT count(*) FROM written;
--> WARNING | 01000 | rows of "metadata" were not restored: 1
--> (count int8)
--> 0
DROP TABLE written;
