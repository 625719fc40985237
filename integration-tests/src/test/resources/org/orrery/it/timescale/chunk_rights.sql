-- A right on one chunk is a right on that chunk; rights on the hypertable are rights on all of them. Jobs run with the rights of their owners.

CREATE ROLE chunkr_ann LOGIN;
CREATE ROLE chunkr_bob LOGIN;
GRANT USAGE, CREATE ON SCHEMA chunk_rights TO chunkr_ann, chunkr_bob;
CREATE TABLE m (time timestamptz NOT NULL, v int);
SELECT created FROM create_hypertable('m', 'time');
--> (created bool)
--> t
INSERT INTO m VALUES ('2026-01-01', 1), ('2026-03-01', 2);
--> 2 rows
CREATE FUNCTION part(n int) RETURNS regclass LANGUAGE sql SECURITY DEFINER AS 'SELECT c FROM (SELECT c, row_number() OVER (ORDER BY c) AS n FROM public.show_chunks(''chunk_rights.m'') AS c) AS t WHERE t.n = $1';
CREATE FUNCTION on_part(what text, n int) RETURNS void LANGUAGE plpgsql AS 'BEGIN EXECUTE format(what, chunk_rights.part(n)); END';

-- One chunk.
SELECT on_part('GRANT SELECT, DELETE ON %s TO chunkr_ann', 1) IS NULL;
--> (?column? bool)
--> f
SELECT has_table_privilege('chunkr_ann', 'm', 'select') AS whole, has_table_privilege('chunkr_ann', part(1)::oid, 'delete') AS first, has_table_privilege('chunkr_ann', part(2)::oid, 'select') AS second;
--> (whole bool, first bool, second bool)
--> f | t | f
SET ROLE chunkr_ann;
SELECT count(*) FROM m;
--> ERROR | 42501 | permission denied for table m
DELETE FROM m;
--> ERROR | 42501 | permission denied for table m
SELECT on_part('DELETE FROM %s', 2);
--> ERROR | 42501 | permission denied for table _hyper_N_N_chunk
SELECT on_part('DELETE FROM %s', 1) IS NULL;
--> (?column? bool)
--> f
RESET ROLE;
SELECT count(*) FROM m;
--> (count int8)
--> 1

-- The hypertable, with the chunk that has rights of its own.
GRANT INSERT, SELECT ON m TO chunkr_bob;
GRANT SELECT (v) ON m TO chunkr_ann;
SELECT relacl FROM pg_class WHERE oid IN (part(1), part(2)) ORDER BY oid;
--> (relacl _aclitem)
--> {postgres=arwdDxt/postgres,chunkr_ann=rd/postgres,chunkr_bob=ar/postgres}
--> {postgres=arwdDxt/postgres,chunkr_bob=ar/postgres}
REVOKE ALL ON m FROM chunkr_ann;
SELECT relacl FROM pg_class WHERE oid IN (part(1), part(2)) ORDER BY oid;
--> (relacl _aclitem)
--> {postgres=arwdDxt/postgres,chunkr_bob=ar/postgres}
--> {postgres=arwdDxt/postgres,chunkr_bob=ar/postgres}
SELECT on_part('REVOKE SELECT ON %s FROM chunkr_bob', 1) IS NULL;
--> (?column? bool)
--> f
ALTER TABLE m OWNER TO chunkr_ann;
SELECT relowner::regrole, relacl FROM pg_class WHERE oid = 'm'::regclass OR oid IN (part(1), part(2)) ORDER BY oid;
--> (relowner regrole, relacl _aclitem)
--> chunkr_ann | {chunkr_ann=arwdDxt/chunkr_ann,chunkr_bob=ar/chunkr_ann}
--> chunkr_ann | {chunkr_ann=arwdDxt/chunkr_ann,chunkr_bob=a/chunkr_ann}
--> chunkr_ann | {chunkr_ann=arwdDxt/chunkr_ann,chunkr_bob=ar/chunkr_ann}
SELECT count(drop_chunks) FROM drop_chunks('m', older_than => timestamptz '2026-02-01');
--> (count int8)
--> 1
SELECT count(*) FROM _timescaledb_catalog.chunk WHERE id > 0 AND hypertable_id = (SELECT id FROM _timescaledb_catalog.hypertable WHERE table_name = 'm' AND schema_name = 'chunk_rights');
--> (count int8)
--> 1

-- A job calls what its owner may call, and changes what its owner may change.
CREATE PROCEDURE closed(int, jsonb) LANGUAGE sql AS 'SELECT 1';
CREATE FUNCTION closed_check(jsonb) RETURNS void LANGUAGE sql AS 'SELECT NULL';
CREATE PROCEDURE free(int, jsonb) LANGUAGE sql AS 'SELECT 1';
REVOKE EXECUTE ON PROCEDURE closed(int, jsonb) FROM PUBLIC;
REVOKE EXECUTE ON FUNCTION closed_check(jsonb) FROM PUBLIC;
CREATE FUNCTION number() RETURNS int LANGUAGE sql SECURITY DEFINER AS 'SELECT id FROM _timescaledb_catalog.hypertable WHERE table_name = ''m'' AND schema_name = ''chunk_rights''';
SET ROLE chunkr_bob;
SELECT add_job('closed', '1 day');
--> ERROR | 42501 | permission denied for function "closed"
SELECT add_job('free', '1 day', check_config => 'closed_check'::regproc);
--> ERROR | 42501 | permission denied for function "closed_check"
SELECT add_job('free', '1 day', initial_start => '2100-01-01', job_name => 'free') > 0;
--> (?column? bool)
--> t
SELECT alter_job(job_id, check_config => 'closed_check'::regproc) FROM timescaledb_information.jobs WHERE proc_name = 'free';
--> ERROR | 42501 | permission denied for function "closed_check"
DO $$ BEGIN CALL _timescaledb_functions.policy_retention(1, jsonb_build_object('hypertable_id', chunk_rights.number(), 'drop_after', interval '1 day')); END $$;
--> ERROR | 42501 | must be owner of hypertable "m"
DO $$ BEGIN CALL _timescaledb_functions.policy_reorder(1, jsonb_build_object('hypertable_id', chunk_rights.number(), 'index_name', 'm_time_idx')); END $$;
--> ERROR | 42501 | must be owner of hypertable "m"
SELECT _timescaledb_functions.alter_job_set_hypertable_id(job_id, 'm') FROM timescaledb_information.jobs WHERE proc_name = 'free';
--> ERROR | 42501 | must be owner of hypertable "m"
CALL _timescaledb_functions.policy_job_stat_history_retention(3, '{"drop_after": "0 days", "max_successes_per_job": 0, "max_failures_per_job": 0}');
--> ERROR | 42501 | permission denied for table bgw_job_stat_history
RESET ROLE;

-- A writer may make an empty chunk if it may lock the hypertable.
CREATE TABLE filled (at int) WITH (tsdb.hypertable, tsdb.partition_column = 'at', tsdb.columnstore = false);
GRANT INSERT ON filled TO chunkr_ann;
GRANT INSERT, DELETE ON filled TO chunkr_bob;
SET ROLE chunkr_ann;
SELECT created FROM _timescaledb_functions.create_chunk('filled', '{"at": [0, 10]}');
--> ERROR | 42501 | must be owner of hypertable "filled"
SET ROLE chunkr_bob;
SELECT created FROM _timescaledb_functions.create_chunk('filled', '{"at": [0, 10]}');
--> (created bool)
--> t
CREATE TABLE of_bob (at int NOT NULL);
SELECT created FROM _timescaledb_functions.create_chunk('filled', '{"at": [10, 20]}', chunk_table => 'of_bob');
--> ERROR | 42501 | must be owner of hypertable "filled"
RESET ROLE;
SELECT relowner::regrole::text FROM pg_class WHERE oid IN (SELECT show_chunks('filled'));
--> (relowner text)
--> postgres

-- The owner of the database administers hypertables of others.
SET ROLE chunkr_bob;
SELECT add_retention_policy('m', interval '100 years') > 0;
--> ERROR | 42501 | must be owner of hypertable "m"
RESET ROLE;
DO $$ BEGIN EXECUTE format('ALTER DATABASE %I OWNER TO chunkr_bob', current_database()); END $$;
SET ROLE chunkr_bob;
SELECT add_retention_policy('m', interval '100 years') > 0;
--> (?column? bool)
--> t
DELETE FROM m;
--> ERROR | 42501 | permission denied for table m
RESET ROLE;
DO $$ BEGIN EXECUTE format('ALTER DATABASE %I OWNER TO postgres', current_database()); END $$;

DROP OWNED BY chunkr_ann, chunkr_bob CASCADE;
DROP ROLE chunkr_ann, chunkr_bob;
