-- What every role may run: its own session's and its own objects' business, and questions that tell
-- nothing of others. Each statement succeeds, here as in PostgreSQL 15.

BEGIN;
START TRANSACTION READ ONLY;
COMMIT;
ROLLBACK;
SAVEPOINT s;
SET TRANSACTION ISOLATION LEVEL REPEATABLE READ;
SET CONSTRAINTS ALL DEFERRED;
SET work_mem = '5MB';
SET ROLE NONE;
SET SESSION AUTHORIZATION DEFAULT;
RESET work_mem;
RESET ROLE;
SHOW work_mem;
SHOW ALL;
ALTER ROLE CURRENT_USER SET work_mem = '5MB';
ALTER ROLE CURRENT_USER PASSWORD NULL;
PREPARE p AS SELECT 1;
DEALLOCATE ALL;
DECLARE c CURSOR FOR SELECT 1;
CLOSE ALL;
DISCARD PLANS;
LISTEN c;
NOTIFY c;
UNLISTEN c;
EXPLAIN SELECT 1;
DO 'BEGIN PERFORM 1; END';
CALL own.nothing();
SELECT * FROM own.t;
INSERT INTO own.t VALUES (2);
UPDATE own.t SET a = 2;
DELETE FROM own.t;
CREATE TEMPORARY TABLE t (a int);

-- One after the other.
BEGIN; DECLARE c CURSOR FOR SELECT 1; FETCH c;
PREPARE p AS SELECT 1; EXECUTE p;

-- Functions that answer differently each time, or change what belongs to the session.
SELECT clock_timestamp(), timeofday(), random(), setseed(0.5), gen_random_uuid(), current_query();
SELECT set_config('work_mem', '5MB', true);
SELECT nextval('own.s'), currval('own.s'), lastval(), setval('own.s', 5), pg_sequence_last_value('own.s');
SELECT pg_sleep(0), pg_sleep_for('0'), pg_sleep_until(now());
SELECT pg_notify('c', ''), pg_notification_queue_usage();
SELECT count(*) FROM pg_prepared_xact();
SELECT pg_advisory_lock(1), pg_advisory_lock_shared(1), pg_advisory_unlock(1), pg_advisory_unlock_shared(1);
SELECT pg_advisory_xact_lock(1), pg_advisory_xact_lock_shared(1), pg_advisory_unlock_all();
SELECT pg_try_advisory_lock(1), pg_try_advisory_lock_shared(1), pg_advisory_unlock_all();
SELECT pg_try_advisory_xact_lock(1), pg_try_advisory_xact_lock_shared(1);
SELECT amvalidate(1978), pg_stat_get_xact_blocks_fetched(0), pg_stat_get_xact_blocks_hit(0);
SELECT pg_blocking_pids(0), pg_export_snapshot(), pg_xact_status('3'), txid_status(3);
SELECT pg_is_in_recovery(), pg_jit_available(), pg_stat_clear_snapshot(), pg_stat_force_next_flush();
SELECT pg_stat_get_xact_function_calls(1), pg_stat_get_xact_function_self_time(1), pg_stat_get_xact_function_total_time(1);
SELECT pg_stat_get_xact_tuples_inserted(1), pg_stat_get_xact_tuples_updated(1), pg_stat_get_xact_tuples_hot_updated(1), pg_stat_get_xact_tuples_deleted(1);
SELECT pg_stat_get_xact_numscans(1), pg_stat_get_xact_tuples_returned(1), pg_stat_get_xact_tuples_fetched(1), pg_isolation_test_session_is_blocked(0, '{}');
SELECT pg_is_wal_replay_paused(), pg_get_wal_replay_pause_state() WHERE pg_is_in_recovery();
SELECT pg_xact_commit_timestamp('3'), pg_xact_commit_timestamp_origin('3'), pg_last_committed_xact() WHERE false;
SELECT pg_database_collation_actual_version(1);
SELECT pg_current_wal_lsn(), pg_current_wal_insert_lsn(), pg_current_wal_flush_lsn();
SELECT pg_control_system(), pg_control_checkpoint(), pg_control_recovery(), pg_control_init();
SELECT pg_last_wal_receive_lsn(), pg_last_wal_replay_lsn(), pg_last_xact_replay_timestamp();
SELECT each('a=>1'::hstore);
SELECT pg_partition_tree('own.parted'), pg_partition_ancestors('own.parted');
SELECT pg_database_size(current_database()), pg_tablespace_size('pg_default');
SELECT pg_relation_size('own.t'), pg_table_size('own.t'), pg_indexes_size('own.t'), pg_total_relation_size('own.t');
SELECT lo_creat(-1), lo_create(0), lo_from_bytea(0, ''), lo_get(4712), lo_put(4712, 0, 'x'), lo_unlink(4712);
SELECT lo_lseek(lo_open(4712, 393216), 0, 0), lo_lseek64(0, 0, 0), lo_tell(0), lo_tell64(0), loread(0, 5);
SELECT lowrite(lo_open(4712, 393216), 'x'), lo_truncate(0, 0), lo_truncate64(0, 0), lo_close(0);
SELECT count(*) FROM pg_lock_status();
SELECT pg_collation_actual_version(950);

-- Functions that run a query, with the rights of their caller.
SELECT query_to_xml('SELECT 1', true, true, ''), query_to_xmlschema('SELECT 1', true, true, '');
SELECT query_to_xml_and_xmlschema('SELECT 1', true, true, '');
BEGIN; DECLARE c CURSOR FOR SELECT 1; SELECT cursor_to_xmlschema('c', true, true, ''), cursor_to_xml('c', 1, true, true, '');
SELECT ts_stat('SELECT ''a''::tsvector'), ts_rewrite('a'::tsquery, 'SELECT ''a''::tsquery, ''b''::tsquery');
SELECT normal_rand(1, 0, 1);
