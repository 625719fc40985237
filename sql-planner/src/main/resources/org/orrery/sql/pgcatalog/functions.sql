-- Functions that are questions to the system catalogs. The name is the function's signature, and its
-- arguments are the parameters. A function without a row is NULL.

-- name: pg_get_replica_identity_index(regclass)
SELECT indexrelid::regclass FROM pg_index JOIN pg_class c ON c.oid = indrelid
WHERE c.oid = $1 AND CASE relreplident WHEN 'd' THEN indisprimary AND indimmediate WHEN 'i' THEN indisreplident END

-- name: pg_filenode_relation(oid,oid)
SELECT oid::regclass FROM pg_class
WHERE $1 IN (0, 1663) AND pg_relation_filenode(oid) = $2

-- name: pg_available_extensions() rows
SELECT name, default_version, comment FROM pg_available_extensions

-- name: pg_available_extension_versions() rows
SELECT name, version, superuser, trusted, relocatable, schema, requires, comment FROM pg_available_extension_versions

-- name: pg_timezone_names() rows
TABLE pg_timezone_names

-- name: pg_timezone_abbrevs() rows
TABLE pg_timezone_abbrevs

-- name: pg_show_all_settings() rows
TABLE pg_settings

-- name: pg_lock_status() rows
TABLE pg_locks

-- name: pg_cursor() rows
TABLE pg_cursors

-- name: pg_prepared_statement() rows
TABLE pg_prepared_statements

-- name: pg_isolation_test_session_is_blocked(int4,_int4)
SELECT pg_blocking_pids($1) && $2

-- Counts of a table or an index; 0 for other OIDs.

-- name: pg_stat_get_function_calls(oid)
SELECT calls FROM pg_stat_user_functions WHERE funcid = $1

-- name: pg_stat_get_function_total_time(oid)
SELECT total_time FROM pg_stat_user_functions WHERE funcid = $1

-- name: pg_stat_get_function_self_time(oid)
SELECT self_time FROM pg_stat_user_functions WHERE funcid = $1

-- name: pg_stat_get_numscans(oid)
SELECT coalesce((SELECT seq_scan FROM pg_stat_all_tables WHERE relid = $1), (SELECT idx_scan FROM pg_stat_all_indexes WHERE indexrelid = $1), 0)

-- name: pg_stat_get_tuples_returned(oid)
SELECT coalesce((SELECT seq_tup_read FROM pg_stat_all_tables WHERE relid = $1), (SELECT idx_tup_read FROM pg_stat_all_indexes WHERE indexrelid = $1), 0)

-- name: pg_stat_get_tuples_fetched(oid)
SELECT coalesce((SELECT idx_tup_fetch FROM pg_stat_all_indexes WHERE indexrelid = $1), 0)

-- name: pg_stat_get_tuples_inserted(oid)
SELECT coalesce((SELECT n_tup_ins FROM pg_stat_all_tables WHERE relid = $1), 0)

-- name: pg_stat_get_tuples_updated(oid)
SELECT coalesce((SELECT n_tup_upd FROM pg_stat_all_tables WHERE relid = $1), 0)

-- name: pg_stat_get_tuples_deleted(oid)
SELECT coalesce((SELECT n_tup_del FROM pg_stat_all_tables WHERE relid = $1), 0)

-- name: pg_stat_get_tuples_hot_updated(oid)
SELECT coalesce((SELECT n_tup_hot_upd FROM pg_stat_all_tables WHERE relid = $1), 0)

-- name: pg_stat_get_xact_function_calls(oid)
SELECT calls FROM pg_stat_xact_user_functions WHERE funcid = $1

-- name: pg_stat_get_xact_function_total_time(oid)
SELECT total_time FROM pg_stat_xact_user_functions WHERE funcid = $1

-- name: pg_stat_get_xact_function_self_time(oid)
SELECT self_time FROM pg_stat_xact_user_functions WHERE funcid = $1

-- name: pg_stat_get_xact_numscans(oid)
SELECT coalesce((SELECT seq_scan FROM pg_stat_xact_all_tables WHERE relid = $1), 0)

-- name: pg_stat_get_xact_tuples_returned(oid)
SELECT coalesce((SELECT seq_tup_read FROM pg_stat_xact_all_tables WHERE relid = $1), 0)

-- name: pg_stat_get_xact_tuples_inserted(oid)
SELECT coalesce((SELECT n_tup_ins FROM pg_stat_xact_all_tables WHERE relid = $1), 0)

-- name: pg_stat_get_xact_tuples_updated(oid)
SELECT coalesce((SELECT n_tup_upd FROM pg_stat_xact_all_tables WHERE relid = $1), 0)

-- name: pg_stat_get_xact_tuples_deleted(oid)
SELECT coalesce((SELECT n_tup_del FROM pg_stat_xact_all_tables WHERE relid = $1), 0)

-- name: pg_stat_get_xact_tuples_hot_updated(oid)
SELECT coalesce((SELECT n_tup_hot_upd FROM pg_stat_xact_all_tables WHERE relid = $1), 0)

-- name: pg_stat_get_live_tuples(oid)
SELECT coalesce((SELECT n_live_tup FROM pg_stat_all_tables WHERE relid = $1), 0)

-- name: pg_stat_get_dead_tuples(oid)
SELECT coalesce((SELECT n_dead_tup FROM pg_stat_all_tables WHERE relid = $1), 0)

-- name: pg_stat_get_mod_since_analyze(oid)
SELECT coalesce((SELECT n_mod_since_analyze FROM pg_stat_all_tables WHERE relid = $1), 0)

-- name: pg_stat_get_ins_since_vacuum(oid)
SELECT coalesce((SELECT n_ins_since_vacuum FROM pg_stat_all_tables WHERE relid = $1), 0)

-- name: pg_stat_get_vacuum_count(oid)
SELECT coalesce((SELECT vacuum_count FROM pg_stat_all_tables WHERE relid = $1), 0)

-- name: pg_stat_get_analyze_count(oid)
SELECT coalesce((SELECT analyze_count FROM pg_stat_all_tables WHERE relid = $1), 0)

-- name: pg_stat_get_autovacuum_count(oid)
SELECT coalesce((SELECT autovacuum_count FROM pg_stat_all_tables WHERE relid = $1), 0)

-- name: pg_stat_get_autoanalyze_count(oid)
SELECT coalesce((SELECT autoanalyze_count FROM pg_stat_all_tables WHERE relid = $1), 0)

-- Counts of a database.

-- name: pg_stat_get_db_numbackends(oid)
SELECT coalesce((SELECT numbackends FROM pg_stat_database WHERE datid = $1), 0)

-- name: pg_stat_get_db_xact_commit(oid)
SELECT coalesce((SELECT xact_commit FROM pg_stat_database WHERE datid = $1), 0)

-- name: pg_stat_get_db_xact_rollback(oid)
SELECT coalesce((SELECT xact_rollback FROM pg_stat_database WHERE datid = $1), 0)

-- name: pg_stat_get_db_deadlocks(oid)
SELECT coalesce((SELECT deadlocks FROM pg_stat_database WHERE datid = $1), 0)

-- name: pg_stat_get_db_sessions(oid)
SELECT coalesce((SELECT sessions FROM pg_stat_database WHERE datid = $1), 0)

-- name: pg_stat_get_db_conflict_all(oid)
SELECT coalesce((SELECT conflicts FROM pg_stat_database WHERE datid = $1), 0)

-- name: pg_stat_get_db_tuples_returned(oid)
SELECT coalesce((SELECT tup_returned FROM pg_stat_database WHERE datid = $1), 0)

-- name: pg_stat_get_db_tuples_fetched(oid)
SELECT coalesce((SELECT tup_fetched FROM pg_stat_database WHERE datid = $1), 0)

-- name: pg_stat_get_db_tuples_inserted(oid)
SELECT coalesce((SELECT tup_inserted FROM pg_stat_database WHERE datid = $1), 0)

-- name: pg_stat_get_db_tuples_updated(oid)
SELECT coalesce((SELECT tup_updated FROM pg_stat_database WHERE datid = $1), 0)

-- name: pg_stat_get_db_tuples_deleted(oid)
SELECT coalesce((SELECT tup_deleted FROM pg_stat_database WHERE datid = $1), 0)

-- name: pg_stat_get_db_checksum_failures(oid)
SELECT coalesce((SELECT checksum_failures FROM pg_stat_database WHERE datid = $1), 0)

-- name: pg_stat_get_db_stat_reset_time(oid)
SELECT stats_reset FROM pg_stat_database WHERE datid = $1

-- name: pg_stat_get_db_active_time(oid)
SELECT coalesce((SELECT active_time FROM pg_stat_database WHERE datid = $1), 0)

-- name: pg_stat_get_db_session_time(oid)
SELECT coalesce((SELECT session_time FROM pg_stat_database WHERE datid = $1), 0)

-- name: pg_stat_get_db_idle_in_transaction_time(oid)
SELECT coalesce((SELECT idle_in_transaction_time FROM pg_stat_database WHERE datid = $1), 0)

-- name: pg_stat_get_db_sessions_abandoned(oid)
SELECT coalesce((SELECT sessions_abandoned FROM pg_stat_database WHERE datid = $1), 0)

-- name: pg_stat_get_db_sessions_fatal(oid)
SELECT coalesce((SELECT sessions_fatal FROM pg_stat_database WHERE datid = $1), 0)

-- name: pg_stat_get_db_sessions_killed(oid)
SELECT coalesce((SELECT sessions_killed FROM pg_stat_database WHERE datid = $1), 0)

-- name: pg_stat_get_db_temp_bytes(oid)
SELECT coalesce((SELECT temp_bytes FROM pg_stat_database WHERE datid = $1), 0)

-- name: pg_stat_get_db_temp_files(oid)
SELECT coalesce((SELECT temp_files FROM pg_stat_database WHERE datid = $1), 0)

-- name: pg_stat_get_db_blk_read_time(oid)
SELECT coalesce((SELECT blk_read_time FROM pg_stat_database WHERE datid = $1), 0)

-- name: pg_stat_get_db_blk_write_time(oid)
SELECT coalesce((SELECT blk_write_time FROM pg_stat_database WHERE datid = $1), 0)

-- name: pg_stat_get_db_blocks_hit(oid)
SELECT coalesce((SELECT blks_hit FROM pg_stat_database WHERE datid = $1), 0)

-- name: pg_stat_get_db_blocks_fetched(oid)
SELECT coalesce((SELECT blks_hit + blks_read FROM pg_stat_database WHERE datid = $1), 0)

-- Sessions. The number of a backend is its process id.

-- name: pg_stat_get_backend_idset() rows
SELECT pid FROM pg_stat_activity ORDER BY pid

-- name: pg_stat_get_backend_pid(int4)
SELECT pid FROM pg_stat_activity WHERE pid = $1

-- name: pg_stat_get_backend_dbid(int4)
SELECT datid FROM pg_stat_activity WHERE pid = $1

-- name: pg_stat_get_backend_userid(int4)
SELECT usesysid FROM pg_stat_activity WHERE pid = $1

-- name: pg_stat_get_backend_activity(int4)
SELECT query FROM pg_stat_activity WHERE pid = $1

-- name: pg_stat_get_backend_activity_start(int4)
SELECT query_start FROM pg_stat_activity WHERE pid = $1

-- name: pg_stat_get_backend_xact_start(int4)
SELECT xact_start FROM pg_stat_activity WHERE pid = $1

-- name: pg_stat_get_backend_start(int4)
SELECT backend_start FROM pg_stat_activity WHERE pid = $1

-- name: pg_stat_get_backend_client_addr(int4)
SELECT client_addr::inet FROM pg_stat_activity WHERE pid = $1

-- name: pg_stat_get_backend_client_port(int4)
SELECT client_port FROM pg_stat_activity WHERE pid = $1

-- name: pg_stat_get_backend_wait_event(int4)
SELECT wait_event FROM pg_stat_activity WHERE pid = $1

-- name: pg_stat_get_backend_wait_event_type(int4)
SELECT wait_event_type FROM pg_stat_activity WHERE pid = $1

-- name: pg_stat_get_activity(int4) rows
SELECT datid, pid, usesysid, application_name, state, query, wait_event_type, wait_event, xact_start, query_start,
  backend_start, state_change, client_addr::inet, client_hostname, client_port, backend_xid, backend_xmin, backend_type,
  ssl, version, cipher, bits, client_dn, client_serial, issuer_dn, false, NULL::text, false, leader_pid, query_id
FROM pg_stat_activity LEFT JOIN pg_stat_ssl USING (pid) WHERE pid = $1 OR $1 IS NULL

-- name: pg_stat_get_bgwriter_timed_checkpoints()
SELECT checkpoints_timed FROM pg_stat_bgwriter

-- name: pg_stat_get_bgwriter_requested_checkpoints()
SELECT checkpoints_req FROM pg_stat_bgwriter

-- name: pg_stat_get_checkpoint_write_time()
SELECT checkpoint_write_time FROM pg_stat_bgwriter

-- name: pg_stat_get_checkpoint_sync_time()
SELECT checkpoint_sync_time FROM pg_stat_bgwriter

-- name: pg_stat_get_bgwriter_buf_written_checkpoints()
SELECT buffers_checkpoint FROM pg_stat_bgwriter

-- name: pg_stat_get_bgwriter_buf_written_clean()
SELECT buffers_clean FROM pg_stat_bgwriter

-- name: pg_stat_get_bgwriter_maxwritten_clean()
SELECT maxwritten_clean FROM pg_stat_bgwriter

-- name: pg_stat_get_buf_written_backend()
SELECT buffers_backend FROM pg_stat_bgwriter

-- name: pg_stat_get_buf_fsync_backend()
SELECT buffers_backend_fsync FROM pg_stat_bgwriter

-- name: pg_stat_get_buf_alloc()
SELECT buffers_alloc FROM pg_stat_bgwriter

-- name: pg_stat_get_bgwriter_stat_reset_time()
SELECT stats_reset FROM pg_stat_bgwriter

-- name: pg_stat_get_db_conflict_tablespace(oid)
SELECT coalesce((SELECT confl_tablespace FROM pg_stat_database_conflicts WHERE datid = $1), 0)

-- name: pg_stat_get_db_conflict_lock(oid)
SELECT coalesce((SELECT confl_lock FROM pg_stat_database_conflicts WHERE datid = $1), 0)

-- name: pg_stat_get_db_conflict_snapshot(oid)
SELECT coalesce((SELECT confl_snapshot FROM pg_stat_database_conflicts WHERE datid = $1), 0)

-- name: pg_stat_get_db_conflict_bufferpin(oid)
SELECT coalesce((SELECT confl_bufferpin FROM pg_stat_database_conflicts WHERE datid = $1), 0)

-- name: pg_stat_get_db_conflict_startup_deadlock(oid)
SELECT coalesce((SELECT confl_deadlock FROM pg_stat_database_conflicts WHERE datid = $1), 0)

-- name: pg_stat_get_db_checksum_last_failure(oid)
SELECT checksum_last_failure FROM pg_stat_database WHERE datid = $1

-- name: pg_stat_get_blocks_hit(oid)
SELECT coalesce((SELECT heap_blks_hit FROM pg_statio_all_tables WHERE relid = $1), 0)

-- name: pg_stat_get_blocks_fetched(oid)
SELECT coalesce((SELECT heap_blks_hit + heap_blks_read FROM pg_statio_all_tables WHERE relid = $1), 0)

-- name: pg_stat_get_archiver() rows
TABLE pg_stat_archiver

-- name: pg_stat_get_wal() rows
TABLE pg_stat_wal

-- name: pg_stat_get_slru() rows
TABLE pg_stat_slru

-- name: pg_stat_get_wal_senders() rows
SELECT pid, state, sent_lsn, write_lsn, flush_lsn, replay_lsn, write_lag, flush_lag, replay_lag, sync_priority, sync_state, reply_time
FROM pg_stat_replication

-- name: pg_get_replication_slots() rows
SELECT slot_name, plugin, slot_type, datoid, temporary, active, active_pid, xmin, catalog_xmin, restart_lsn, confirmed_flush_lsn,
  wal_status, safe_wal_size, two_phase
FROM pg_replication_slots

-- name: pg_tablespace_databases(oid) rows
SELECT oid FROM pg_database
WHERE dattablespace = $1
  OR datname = current_database() AND $1 NOT IN (0, 1664) AND EXISTS (SELECT FROM pg_class WHERE reltablespace = $1)

-- name: pg_stat_get_xact_tuples_fetched(oid)
SELECT coalesce((SELECT idx_tup_fetch FROM pg_stat_xact_all_tables WHERE relid = $1), 0)

-- name: pg_stat_get_wal_receiver() rows
SELECT w.* FROM (SELECT) one LEFT JOIN pg_stat_wal_receiver w ON true

-- name: pg_stat_get_subscription(oid) rows
SELECT subid, relid, pid, received_lsn, last_msg_send_time, last_msg_receipt_time, latest_end_lsn, latest_end_time
FROM pg_stat_subscription WHERE pid IS NOT NULL AND subid = coalesce($1, subid)

-- name: pg_config() rows
TABLE pg_config

-- name: pg_hba_file_rules() rows
TABLE pg_hba_file_rules

-- name: pg_ident_file_mappings() rows
TABLE pg_ident_file_mappings

-- name: pg_show_all_file_settings() rows
TABLE pg_file_settings

-- name: pg_get_backend_memory_contexts() rows
TABLE pg_backend_memory_contexts

-- name: pg_get_shmem_allocations() rows
TABLE pg_shmem_allocations

-- name: pg_show_replication_origin_status() rows
TABLE pg_replication_origin_status

-- An extension has one version, so no path leads to another.
-- name: pg_extension_update_paths(name) rows
SELECT a.version, b.version, NULL::text
FROM pg_available_extension_versions a JOIN pg_available_extension_versions b USING (name)
WHERE name = $1 AND a.version <> b.version

-- name: pg_stat_get_xact_blocks_fetched(oid)
SELECT pg_stat_get_blocks_fetched($1)

-- name: pg_stat_get_xact_blocks_hit(oid)
SELECT pg_stat_get_blocks_hit($1)

-- A family of B-trees or hashes needs all its operators and its first function for each pair of types that it names.
-- name: amvalidate(oid)
SELECT amname NOT IN ('btree', 'hash') OR NOT EXISTS (
  SELECT FROM (
      SELECT opcintype, opcintype
      UNION SELECT amoplefttype, amoprighttype FROM pg_amop WHERE amopfamily = opcfamily
      UNION SELECT amproclefttype, amprocrighttype FROM pg_amproc WHERE amprocfamily = opcfamily AND amprocnum = 1) pair (l, r)
  WHERE (SELECT count(*) FROM pg_amop WHERE (amopfamily, amoplefttype, amoprighttype) = (opcfamily, l, r))
      < CASE amname WHEN 'btree' THEN 5 ELSE 1 END
    OR NOT EXISTS (
      SELECT FROM pg_amproc
      WHERE (amprocfamily, amproclefttype, amprocrighttype, amprocnum) = (opcfamily, l, CASE amname WHEN 'btree' THEN r ELSE l END, 1)))
FROM pg_opclass c JOIN pg_am a ON a.oid = opcmethod WHERE c.oid = $1
