-- An ordinary role tries TimescaleDB's statements and functions on a hypertable, a continuous
-- aggregate and jobs of rights_owner's (see hypertables.sql). Each is taken back.

SELECT * FROM measure;
--> ERROR | 42501 | permission denied for table measure
INSERT INTO measure VALUES ('2026-01-01', 1, 1);
--> ERROR | 42501 | permission denied for table measure
ALTER TABLE measure SET (timescaledb.compress_orderby = 'time');
--> ERROR | 42501 | must be owner of table measure
ALTER TABLE measure ADD COLUMN c int;
--> ERROR | 42501 | must be owner of table measure
SELECT * FROM daily;
--> ERROR | 42501 | permission denied for view daily
REFRESH MATERIALIZED VIEW daily;
--> ERROR | 42501 | must be owner of view daily
ALTER MATERIALIZED VIEW daily SET (timescaledb.materialized_only = true);
--> ERROR | 42501 | must be owner of view daily
DROP MATERIALIZED VIEW daily;
--> ERROR | 42501 | must be owner of view daily
CREATE MATERIALIZED VIEW own.d WITH (timescaledb.continuous) AS SELECT time_bucket('1 day', time) AS day, sum(value) FROM rights.measure GROUP BY 1 WITH NO DATA;
--> ERROR | 42501 | permission denied for table measure
DROP TABLE measure;
--> ERROR | 42501 | must be owner of table measure
DROP EXTENSION timescaledb;
--> ERROR | 42501 | must be owner of extension timescaledb
ALTER EXTENSION timescaledb UPDATE;
--> ERROR | 42501 | must be owner of extension timescaledb

-- Hypertables.
SELECT create_hypertable('no_hypertable', 'time');
--> ERROR | 42501 | must be owner of hypertable "no_hypertable"
SELECT create_hypertable('no_hypertable', by_range('time'));
--> ERROR | 42501 | must be owner of hypertable "no_hypertable"
SELECT create_hypertable('cheap', 'id');
--> ERROR | 42809 | invalid relation type
SELECT add_dimension('measure', by_hash('device', 2));
--> ERROR | 42501 | must be owner of hypertable "measure"
SELECT set_chunk_time_interval('measure', interval '1 hour');
--> ERROR | 42501 | must be owner of hypertable "measure"
SELECT set_partitioning_interval('measure', interval '1 hour');
--> ERROR | 42501 | must be owner of hypertable "measure"
SELECT set_number_partitions('measure', 2);
--> ERROR | 42501 | must be owner of hypertable "measure"
SELECT set_integer_now_func('numbers', 'present');
--> ERROR | 42501 | must be owner of hypertable "numbers"
SELECT set_adaptive_chunking('measure', 'off');
--> ERROR | 42501 | must be owner of hypertable "measure"
SET timescaledb.enable_chunk_skipping = on; SELECT enable_chunk_skipping('measure', 'device');
--> ERROR | 42501 | must be owner of hypertable "measure"
SELECT disable_chunk_skipping('measure', 'device');
--> ERROR | 42501 | must be owner of hypertable "measure"
SELECT attach_tablespace('pg_default', 'measure');
--> ERROR | 42501 | must be owner of hypertable "measure"
SELECT detach_tablespace('pg_default', 'measure');
--> ERROR | 42501 | must be owner of hypertable "measure"
SELECT detach_tablespaces('measure');
--> ERROR | 42501 | must be owner of hypertable "measure"
SELECT show_tablespaces('measure');
--> (show_tablespaces name)

-- Chunks.
SELECT count(*) FROM show_chunks('measure');
--> (count int8)
--> 3
SELECT drop_chunks('measure', older_than => timestamptz '2027-01-01');
--> ERROR | 42501 | must be owner of hypertable "measure"
SELECT compress_chunk(own.chunk());
--> ERROR | 42501 | must be owner of hypertable "measure"
SELECT decompress_chunk(own.chunk());
--> ERROR | 42501 | must be owner of hypertable "measure"
CALL convert_to_columnstore(own.chunk());
--> ERROR | 42501 | must be owner of hypertable "measure"
CALL convert_to_rowstore(own.chunk());
--> ERROR | 42501 | must be owner of hypertable "measure"
CALL recompress_chunk(own.chunk());
--> WARNING | 01000 | procedure public.recompress_chunk(regclass,boolean) is deprecated and the functionality is now included in public.compress_chunk. this compatibility function will be removed in a future version.
--> ERROR | 42501 | must be owner of hypertable "measure"
SELECT reorder_chunk(own.chunk(), 'by_time');
--> ERROR | 42501 | must be owner of hypertable "measure"
SELECT move_chunk(own.chunk(), 'pg_default', 'pg_default');
--> ERROR | 42501 | must be owner of hypertable "measure"
CALL split_chunk(own.chunk());
--> ERROR | 42501 | must be owner of hypertable "measure"
CALL merge_chunks(own.chunk(), own.chunk(1));
--> ERROR | 42501 | must be owner of hypertable "measure"
CALL merge_chunks_concurrently(ARRAY[own.chunk(), own.chunk(1)]);
--> ERROR | 42501 | must be owner of hypertable "measure"
CALL detach_chunk(own.chunk());
--> ERROR | 42501 | must be owner of hypertable "measure"
CALL attach_chunk('measure', 'no_hypertable', '{"time": [1000, 2000]}');
--> ERROR | 42501 | must be owner of hypertable "no_hypertable"
CALL attach_chunk('measure', 'own.t', '{"time": [1000, 2000]}');
--> ERROR | 42501 | must be owner of hypertable "measure"
SELECT _timescaledb_functions.create_chunk('measure', '{"time": [1000, 2000]}');
--> ERROR | 42501 | must be owner of hypertable "measure"
SELECT _timescaledb_functions.show_chunk(own.chunk()) IS NULL;
--> (?column? bool)
--> f
SELECT _timescaledb_functions.drop_chunk(own.chunk());
--> ERROR | 42501 | must be owner of hypertable "measure"
SELECT _timescaledb_functions.freeze_chunk(own.chunk());
--> ERROR | 42501 | must be owner of hypertable "measure"
SELECT _timescaledb_functions.unfreeze_chunk(own.chunk());
--> ERROR | 42501 | must be owner of hypertable "measure"
SELECT _timescaledb_functions.recompress_chunk_segmentwise(own.chunk());
--> ERROR | 42501 | must be owner of hypertable "measure"
SELECT _timescaledb_functions.rebuild_sparse_index(own.chunk());
--> ERROR | 42501 | must be owner of hypertable "measure"
SELECT _timescaledb_functions.get_compressed_chunk_index_for_recompression(own.chunk()) IS NULL;
--> (?column? bool)
--> t
CALL _timescaledb_functions.rebuild_columnstore(own.chunk());
--> ERROR | 42501 | must be owner of hypertable "measure"

-- Sizes.
SELECT hypertable_size('measure') IS NULL;
--> (?column? bool)
--> f
SELECT count(*) FROM hypertable_detailed_size('measure');
--> (count int8)
--> 1
SELECT hypertable_index_size('by_time') IS NULL;
--> (?column? bool)
--> f
SELECT hypertable_approximate_size('measure') IS NULL;
--> (?column? bool)
--> f
SELECT count(*) FROM hypertable_approximate_detailed_size('measure');
--> (count int8)
--> 1
SELECT count(*) FROM chunks_detailed_size('measure');
--> (count int8)
--> 3
SELECT count(*) FROM hypertable_compression_stats('measure');
--> (count int8)
--> 1
SELECT count(*) FROM hypertable_columnstore_stats('measure');
--> (count int8)
--> 1
SELECT count(*) FROM chunk_compression_stats('measure');
--> (count int8)
--> 3
SELECT count(*) FROM chunk_columnstore_stats('measure');
--> (count int8)
--> 3
SELECT approximate_row_count('measure');
--> (approximate_row_count int8)
--> 3
SELECT _timescaledb_functions.get_approx_row_count('measure');
--> (get_approx_row_count int8)
--> 3
SELECT _timescaledb_functions.relation_size('measure') IS NULL;
--> (?column? bool)
--> f
SELECT _timescaledb_functions.relation_approximate_size('measure') IS NULL;
--> (?column? bool)
--> f
SELECT count(*) FROM _timescaledb_functions.hypertable_local_size('rights', 'measure');
--> (count int8)
--> 1
SELECT count(*) FROM _timescaledb_functions.chunks_local_size('rights', 'measure');
--> (count int8)
--> 3

-- Continuous aggregates, policies and jobs.
CALL refresh_continuous_aggregate('daily', NULL, NULL);
--> ERROR | 42501 | must be owner of continuous aggregate "daily"
SELECT add_continuous_aggregate_policy('daily', NULL, interval '1 day', interval '1 day');
--> ERROR | 42501 | must be owner of continuous aggregate "daily"
SELECT remove_continuous_aggregate_policy('daily');
--> ERROR | 42501 | must be owner of continuous aggregate "daily"
SELECT add_retention_policy('measure', interval '1 year');
--> ERROR | 42501 | must be owner of hypertable "measure"
SELECT remove_retention_policy('measure');
--> ERROR | 42501 | must be owner of hypertable "measure"
SELECT add_compression_policy('measure', interval '1 year');
--> ERROR | 42501 | must be owner of hypertable "measure"
SELECT remove_compression_policy('measure');
--> ERROR | 42501 | must be owner of hypertable "measure"
CALL add_columnstore_policy('measure', after => interval '1 year');
--> ERROR | 42501 | must be owner of hypertable "measure"
CALL remove_columnstore_policy('measure');
--> ERROR | 42501 | must be owner of hypertable "measure"
SELECT add_reorder_policy('measure', 'by_time');
--> ERROR | 42501 | must be owner of hypertable "measure"
SELECT remove_reorder_policy('measure');
--> ERROR | 42501 | must be owner of hypertable "measure"
SELECT timescaledb_experimental.add_policies('daily', refresh_start_offset => interval '3 days', refresh_end_offset => interval '1 day');
--> ERROR | 42501 | must be owner of continuous aggregate "daily"
SELECT timescaledb_experimental.alter_policies('daily', refresh_start_offset => interval '3 days');
--> ERROR | 42501 | must be owner of continuous aggregate "daily"
SELECT timescaledb_experimental.remove_policies('daily', false, 'policy_refresh_continuous_aggregate');
--> ERROR | 42501 | must be owner of continuous aggregate "daily"
SELECT timescaledb_experimental.remove_all_policies('daily');
--> ERROR | 42501 | must be owner of continuous aggregate "daily"
SELECT count(*) FROM timescaledb_experimental.show_policies('daily');
--> ERROR | 42501 | must be owner of continuous aggregate "daily"
SELECT add_job('work', '1 day') IS NULL;
--> (?column? bool)
--> f
SELECT alter_job(own.job('work'), scheduled => false);
--> ERROR | 42501 | insufficient permissions to alter job 1004
SELECT delete_job(own.job('work'));
--> ERROR | 42501 | insufficient permissions to delete job owned by "rights_owner"
CALL run_job(own.job('work'));
--> ERROR | 42501 | insufficient permissions to run job 1004
SELECT _timescaledb_functions.alter_job_set_hypertable_id(own.job('work'), 'measure');
--> ERROR | 42501 | insufficient permissions to alter job 1004
CALL _timescaledb_functions.policy_retention(own.job('policy_retention'), '{"hypertable_id": 1, "drop_after": "1 day"}');
--> ERROR | 42501 | must be owner of hypertable "measure"
CALL _timescaledb_functions.policy_compression(own.job('policy_compression'), '{"hypertable_id": 1, "compress_after": "1 day"}');
--> ERROR | 42501 | must be owner of hypertable "measure"
CALL _timescaledb_functions.policy_compression_execute(own.job('policy_compression'), 1, interval '1 day', 0, false, true, true, false);
--> ERROR | 42501 | must be owner of hypertable "measure"
CALL _timescaledb_functions.chunk_rewrite_cleanup();
--> NOTICE | 00000 | cleaned up 0 orphaned rewrite relations, skipped 0
CALL _timescaledb_functions.policy_recompression(own.job('policy_compression'), '{"hypertable_id": 1, "compress_after": "1 day"}');
--> ERROR | 42501 | must be owner of hypertable "measure"
CALL _timescaledb_functions.policy_reorder(own.job('policy_reorder'), '{"hypertable_id": 1, "index_name": "by_time"}');
--> ERROR | 42501 | must be owner of hypertable "measure"
CALL _timescaledb_functions.policy_refresh_continuous_aggregate(own.job('policy_refresh_continuous_aggregate'), '{"mat_hypertable_id": 3, "start_offset": null, "end_offset": null}');
--> ERROR | 42501 | permission denied for table measure
CALL _timescaledb_functions.policy_job_stat_history_retention(3, '{"drop_after": "1 day", "max_successes_per_job": 1, "max_failures_per_job": 1}');
--> ERROR | 42501 | permission denied for table bgw_job_stat_history

-- The server.
SELECT timescaledb_pre_restore();
--> ERROR | 42501 | permission denied for schema _timescaledb_catalog
SELECT timescaledb_post_restore();
--> ERROR | 42501 | must be owner of database rights_home
SELECT _timescaledb_functions.start_background_workers();
--> ERROR | 42501 | must be superuser to start background workers
SELECT _timescaledb_functions.stop_background_workers();
--> ERROR | 42501 | must be superuser to stop background workers
SELECT _timescaledb_functions.restart_background_workers();
--> ERROR | 42501 | must be superuser to restart background workers

-- What every role may call: checks of settings, and functions of their arguments alone.
SELECT _timescaledb_functions.policy_retention_check('{"hypertable_id": 1, "drop_after": "1 day"}');
--> (policy_retention_check void)
--> 
SELECT _timescaledb_functions.policy_compression_check('{"hypertable_id": 1, "compress_after": "1 day"}');
--> (policy_compression_check void)
--> 
SELECT _timescaledb_functions.policy_recompression_check('{"hypertable_id": 1, "compress_after": "1 day"}');
--> (policy_recompression_check void)
--> 
SELECT _timescaledb_functions.policy_reorder_check('{"hypertable_id": 1, "index_name": "by_time"}');
--> (policy_reorder_check void)
--> 
SELECT _timescaledb_functions.policy_refresh_continuous_aggregate_check('{"mat_hypertable_id": 3, "start_offset": null, "end_offset": null}');
--> (policy_refresh_continuous_aggregate_check void)
--> 
SELECT _timescaledb_functions.policy_job_stat_history_retention_check('{"drop_after": "1 day", "max_successes_per_job": 1, "max_failures_per_job": 1}');
--> (policy_job_stat_history_retention_check void)
--> 
SELECT count(*) FROM _timescaledb_functions.cagg_get_bucket_function_info(3);
--> (count int8)
--> 1
SELECT cardinality(_timescaledb_functions.cagg_get_grouping_columns('daily'));
--> (cardinality int4)
--> 1
SELECT count(*) FROM _timescaledb_functions.cagg_validate_query('SELECT 1');
--> (count int8)
--> 1
SELECT count(*) FROM _timescaledb_functions.get_git_commit(), _timescaledb_functions.get_os_info();
--> (count int8)
--> 1
SELECT uuid_version(_timescaledb_functions.generate_uuid());
--> (uuid_version int4)
--> 4
SELECT generate_uuidv7() IS NULL, to_uuidv7('2026-01-01') IS NULL;
--> (?column? bool, ?column? bool)
--> f | f
SELECT locf(1), interpolate(1);
--> (locf int4, interpolate int4)
--> 1 | 1
SELECT time_bucket_gapfill(5, a, 0, 5) FROM own.t GROUP BY 1;
--> (time_bucket_gapfill int4)
--> 0
SELECT unnest(timevector(time, value)) FROM (VALUES (timestamptz '2026-01-01', 1.5::float)) AS v (time, value);
--> (unnest record)
--> ("2026-01-01 00:00:00+00",1.5)
SELECT into_values(min_n(a, 1)) FROM own.t;
--> (into_values record)
--> (1)
SELECT count(*) FROM (SELECT state_agg(timestamptz '2026-01-01', 1::bigint) AS s) AS a, into_int_values(s), state_int_timeline(s), state_periods(s, 1), interpolated_state_int_timeline(s, '2026-01-01', '1 day'), interpolated_state_periods(s, 1, '2026-01-01', '1 day');
--> (count int8)
--> 1
SELECT count(*) FROM (SELECT state_agg(timestamptz '2026-01-01', 'on') AS s) AS a, state_timeline(s), interpolated_state_timeline(s, '2026-01-01', '1 day');
--> (count int8)
--> 1

-- The cluster.
SELECT orrery.add_nodes('b=127.0.0.1:1');
--> ERROR | 42501 | must be superuser to call orrery.add_nodes()
SELECT pg_orrery_add_nodes('b=127.0.0.1:1');
--> ERROR | 42501 | must be superuser to call orrery.add_nodes()
SELECT pg_orrery_remove_node('b');
--> ERROR | 42501 | must be superuser to call orrery.remove_node()
SELECT pg_orrery_drain('b');
--> ERROR | 42501 | must be superuser to call orrery.drain()
SELECT pg_orrery_update(1, 'datallowconn', 0);
--> ERROR | 42501 | must be superuser to call pg_orrery_update()
SELECT count(address), count(version) FROM orrery.cluster;
--> (count int8, count int8)
--> 0 | 0
SELECT pg_orrery_move_chunk(own.chunk(), '{b}');
--> ERROR | 42501 | must be owner of hypertable "measure"
SELECT bool_and(_timescaledb_functions.ping_data_node(node_name)) FROM timescaledb_information.data_nodes;
--> (bool_and bool)
--> t
SELECT _timescaledb_functions.remote_txn_heal_data_node(1);
--> ERROR | 42809 | no foreign server is a data node
--> detail: The leader commits alone, so no node has transactions to resolve.
CALL timescaledb_experimental.cleanup_copy_chunk_operation('mine');
--> NOTICE | 00000 | there is nothing to clean up | Nodes finish or give up the copies of chunks by themselves.
SELECT add_data_node('b', '127.0.0.1', port => 1);
--> ERROR | 42501 | must be superuser to call add_data_node()
SELECT alter_data_node('b', available => false);
--> ERROR | 42501 | must be superuser to call alter_data_node()
SELECT delete_data_node('b');
--> ERROR | 42501 | must be superuser to call delete_data_node()
SELECT create_distributed_hypertable('no_hypertable', 'time');
--> ERROR | 42501 | must be owner of hypertable "no_hypertable"
SELECT set_replication_factor('measure', 1);
--> ERROR | 42501 | must be owner of hypertable "measure"
SELECT attach_data_node('b', 'measure');
--> ERROR | 42501 | must be owner of hypertable "measure"
SELECT detach_data_node('b', 'measure');
--> ERROR | 42501 | must be owner of hypertable "measure"
SELECT timescaledb_experimental.block_new_chunks('b', 'measure');
--> ERROR | 42501 | must be owner of hypertable "measure"
SELECT timescaledb_experimental.allow_new_chunks('b', 'measure');
--> ERROR | 42501 | must be owner of hypertable "measure"
CALL timescaledb_experimental.copy_chunk(own.chunk(), 'a', 'b');
--> ERROR | 42501 | must be owner of hypertable "measure"
CALL timescaledb_experimental.move_chunk(own.chunk(), 'a', 'b');
--> ERROR | 42501 | must be owner of hypertable "measure"
SELECT _timescaledb_functions.chunk_drop_replica(own.chunk(), 'a');
--> ERROR | 42501 | must be owner of hypertable "measure"
SELECT count(*) > 0 AS any_node FROM _timescaledb_functions.health();
--> (any_node bool)
--> t
CALL distributed_exec('DROP TABLE no_hypertable');
--> ERROR | 42501 | must be owner of table no_hypertable
CALL distributed_exec('ALTER SYSTEM SET work_mem = 100', transactional => false);
--> ERROR | 42501 | permission denied to set parameter "work_mem"
SELECT count(*) FROM timescaledb_information.data_nodes WHERE options::text ~ 'host';
--> (count int8)
--> 0
