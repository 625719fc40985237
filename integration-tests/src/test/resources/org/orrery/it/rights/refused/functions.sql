-- Functions that change or tell what is not for everybody.

SELECT nextval('counter');
SELECT currval('counter');
SELECT setval('counter', 5);
SELECT pg_sequence_last_value('counter');
SELECT nextval('device_id_seq');
SELECT setval('device_id_seq', 5);
SELECT set_config('role', 'postgres', true);
SELECT set_config('session_authorization', 'postgres', true);
SELECT set_config('log_statement', 'all', true);
SELECT current_setting('data_directory');

SELECT lo_open(4711, 262144);
SELECT lo_get(4711);
SELECT lo_put(4711, 0, 'x');
SELECT lo_unlink(4711);
SELECT lo_import('/etc/passwd');
SELECT lo_export(4711, '/tmp/rights');

-- Sessions: rights_owner has one.
SELECT pg_cancel_backend(pid) FROM pg_stat_activity WHERE usename = 'rights_owner';
SELECT pg_terminate_backend(pid) FROM pg_stat_activity WHERE usename = 'rights_owner';

SELECT pg_reload_conf();
SELECT pg_current_logfile();
SELECT pg_config();
SELECT pg_hba_file_rules();
SELECT pg_ident_file_mappings();
SELECT pg_show_all_file_settings();
SELECT pg_show_replication_origin_status();
SELECT pg_get_backend_memory_contexts();
SELECT pg_get_shmem_allocations();
SELECT pg_promote();
SELECT pg_wal_replay_pause();
SELECT pg_wal_replay_resume();
SELECT pg_ls_tmpdir();
SELECT pg_ls_waldir();
SELECT pg_ls_dir('.');
SELECT pg_stat_file('.');
SELECT pg_read_file('missing', 0, 1, true);
SELECT pg_read_binary_file('missing', 0, 1, true);
SELECT pg_ls_archive_statusdir();
SELECT pg_stat_reset();
SELECT pg_stat_reset_shared('wal');
SELECT pg_stat_reset_single_function_counters(0);
SELECT pg_stat_reset_single_table_counters('device'::regclass);

SELECT brin_summarize_new_values('rooms_in_ranges');
SELECT brin_summarize_range('rooms_in_ranges', 0);
SELECT brin_desummarize_range('rooms_in_ranges', 0);
SELECT gin_clean_pending_list('by_words');
SELECT * FROM crosstab('SELECT name, room, price FROM device') AS t (name text, price numeric);
