-- The catalog tables that pg_dump saves and exporters read, and what hypertables are in PostgreSQL's own catalog.

SELECT c.relname, string_agg(attname || ' ' || atttypid::regtype, ', ' ORDER BY attnum) AS columns FROM pg_class AS c JOIN pg_attribute ON attrelid = c.oid AND attnum > 0 WHERE relnamespace = '_timescaledb_catalog'::regnamespace AND relname IN ('hypertable', 'chunk', 'dimension', 'dimension_slice', 'continuous_agg', 'compression_settings', 'metadata', 'bgw_job') GROUP BY 1 ORDER BY 1;
--> (relname name, columns text)
--> bgw_job | id integer, application_name name, schedule_interval interval, max_runtime interval, max_retries integer, retry_period interval, proc_schema name, proc_name name, owner regrole, scheduled boolean, fixed_schedule boolean, initial_start timestamp with time zone, hypertable_id integer, config jsonb, check_schema name, check_name name, timezone text
--> chunk | id integer, hypertable_id integer, schema_name name, table_name name, compressed_chunk_id integer, status integer, osm_chunk boolean, creation_time timestamp with time zone, dropped boolean
--> compression_settings | relid regclass, compress_relid regclass, segmentby text[], orderby text[], orderby_desc boolean[], orderby_nullsfirst boolean[], index jsonb
--> continuous_agg | mat_hypertable_id integer, raw_hypertable_id integer, parent_mat_hypertable_id integer, user_view_schema name, user_view_name name, partial_view_schema name, partial_view_name name, direct_view_schema name, direct_view_name name, materialized_only boolean, schema_change_timestamp bigint, finalized boolean
--> dimension | id integer, hypertable_id integer, column_name name, column_type regtype, aligned boolean, num_slices smallint, partitioning_func_schema name, partitioning_func name, interval_length bigint, compress_interval_length bigint, integer_now_func_schema name, integer_now_func name
--> dimension_slice | id integer, chunk_id integer, dimension_id integer, range_start bigint, range_end bigint
--> hypertable | id integer, schema_name name, table_name name, associated_schema_name name, associated_table_prefix name, num_dimensions smallint, chunk_sizing_func_schema name, chunk_sizing_func_name name, chunk_target_size bigint, compression_state smallint, compressed_hypertable_id integer, status integer, replication_factor smallint
--> metadata | key name, value text, include_in_telemetry boolean

CREATE TABLE m (time timestamptz NOT NULL, dev text, value float8, UNIQUE (dev, time));
SELECT created FROM create_hypertable('m', 'time', 'dev', 2, chunk_time_interval => interval '1 day');
--> (created bool)
--> t
INSERT INTO m VALUES ('2026-01-01', 'a', 1), ('2026-01-01', 'd', 2);
--> 2 rows
ALTER TABLE m SET (timescaledb.compress, timescaledb.compress_segmentby = 'dev', timescaledb.compress_chunk_interval = '1 day');
SELECT count(compress_chunk(chunk)) FROM show_chunks('m') AS chunk;
--> (count int8)
--> 2
CREATE MATERIALIZED VIEW daily WITH (timescaledb.continuous) AS SELECT time_bucket('1 day', time) AS day, sum(value) AS value FROM m GROUP BY 1 WITH NO DATA;
CREATE VIEW own AS SELECT id AS own_id, h.* FROM _timescaledb_catalog.hypertable AS h WHERE schema_name = 'catalog_tables';

SELECT schema_name, table_name, associated_schema_name, associated_table_prefix, num_dimensions, chunk_sizing_func_schema, chunk_sizing_func_name, chunk_target_size, compression_state, compressed_hypertable_id IS NOT NULL AS has_columnstore, status FROM own;
--> (schema_name name, table_name name, associated_schema_name name, associated_table_prefix name, num_dimensions int2, chunk_sizing_func_schema name, chunk_sizing_func_name name, chunk_target_size int8, compression_state int2, has_columnstore bool, status int4)
--> catalog_tables | m | _timescaledb_internal | _hyper_N | 2 | _timescaledb_functions | calculate_chunk_interval | 0 | 1 | t | 0
SELECT schema_name, table_name, compressed_chunk_id IS NOT NULL AS is_compressed, status, osm_chunk, creation_time <= now() AS is_created, dropped FROM _timescaledb_catalog.chunk WHERE hypertable_id = (SELECT own_id FROM own) ORDER BY id;
--> (schema_name name, table_name name, is_compressed bool, status int4, osm_chunk bool, is_created bool, dropped bool)
--> _timescaledb_internal | _hyper_N_N_chunk | t | 1 | f | t | f
--> _timescaledb_internal | _hyper_N_N_chunk | t | 1 | f | t | f
SELECT column_name, column_type, aligned, num_slices, partitioning_func_schema, partitioning_func, interval_length, compress_interval_length, integer_now_func_schema, integer_now_func FROM _timescaledb_catalog.dimension WHERE hypertable_id = (SELECT own_id FROM own) ORDER BY id;
--> (column_name name, column_type regtype, aligned bool, num_slices int2, partitioning_func_schema name, partitioning_func name, interval_length int8, compress_interval_length int8, integer_now_func_schema name, integer_now_func name)
--> time | timestamp with time zone | t | null | null | null | 86400000000 | 86400000000 | null | null
--> dev | text | f | 2 | _timescaledb_functions | get_partition_hash | null | null | null | null
SELECT column_name, range_start, range_end, count(DISTINCT chunk_id) AS chunks FROM _timescaledb_catalog.dimension_slice AS s JOIN _timescaledb_catalog.dimension AS d ON d.id = dimension_id WHERE hypertable_id = (SELECT own_id FROM own) GROUP BY 1, 2, 3 ORDER BY 1, 2;
--> (column_name name, range_start int8, range_end int8, chunks int8)
--> dev | -9223372036854775808 | 1073741823 | 1
--> dev | 1073741823 | 9223372036854775807 | 1
--> time | 1767225600000000 | 1767312000000000 | 2
SELECT raw_hypertable_id = own_id AS is_source, parent_mat_hypertable_id, user_view_schema, user_view_name, partial_view_schema, partial_view_name, direct_view_schema, direct_view_name, materialized_only, finalized FROM _timescaledb_catalog.continuous_agg, own WHERE user_view_schema = current_schema;
--> (is_source bool, parent_mat_hypertable_id int4, user_view_schema name, user_view_name name, partial_view_schema name, partial_view_name name, direct_view_schema name, direct_view_name name, materialized_only bool, finalized bool)
--> t | null | catalog_tables | daily | _timescaledb_internal | _partial_view_N | _timescaledb_internal | _direct_view_N | t | t
SELECT relid, compress_relid IS NOT NULL AS is_compressed, segmentby, orderby, orderby_desc, orderby_nullsfirst FROM _timescaledb_catalog.compression_settings WHERE relid = 'm'::regclass OR relid IN (SELECT show_chunks('m')) ORDER BY 1;
--> (relid regclass, is_compressed bool, segmentby _text, orderby _text, orderby_desc _bool, orderby_nullsfirst _bool)
--> m | f | {dev} | null | null | null
--> _timescaledb_internal._hyper_N_N_chunk | t | {dev} | {time} | {t} | {t}
--> _timescaledb_internal._hyper_N_N_chunk | t | {dev} | {time} | {t} | {t}
SELECT application_name, schedule_interval, max_runtime, max_retries, retry_period, proc_schema, proc_name, owner, scheduled, fixed_schedule, initial_start, hypertable_id, config, check_schema, check_name, timezone FROM _timescaledb_catalog.bgw_job WHERE id = 3;
--> (application_name name, schedule_interval interval, max_runtime interval, max_retries int4, retry_period interval, proc_schema name, proc_name name, owner regrole, scheduled bool, fixed_schedule bool, initial_start timestamptz, hypertable_id int4, config jsonb, check_schema name, check_name name, timezone text)
--> Job History Log Retention Policy [3] | 06:00:00 | 00:00:00 | -1 | 06:00:00 | _timescaledb_functions | policy_job_stat_history_retention | postgres | t | t | 1970-01-01 00:00:00+00 | null | {"drop_after": "1 mon", "max_failures_per_job": 1000, "max_successes_per_job": 1000} | _timescaledb_functions | policy_job_stat_history_retention_check | null
SELECT id = 3 AS is_same FROM _timescaledb_config.bgw_job WHERE id = 3;
--> (is_same bool)
--> t
SELECT key, include_in_telemetry FROM _timescaledb_catalog.metadata ORDER BY key;
--> (key name, include_in_telemetry bool)
--> exported_uuid | t
--> install_timestamp | t
--> timescaledb_version | t
--> uuid | t

-- A hypertable and its chunks are tables, an aggregate is a view, and none has a trigger.
SELECT relkind, relname, relhassubclass, relhastriggers, (SELECT count(*) FROM pg_inherits WHERE inhparent = c.oid) AS children FROM pg_class AS c WHERE relname IN ('m', 'daily') AND relnamespace = current_schema::regnamespace ORDER BY 2;
--> (relkind char, relname name, relhassubclass bool, relhastriggers bool, children int8)
--> v | daily | f | f | 0
--> r | m | t | f | 2
SELECT relkind, relname, nspname, regexp_replace(conname, '^\d+', 'N') AS conname, pg_get_constraintdef(k.oid) AS definition FROM pg_class AS c JOIN pg_namespace AS n ON n.oid = relnamespace JOIN pg_constraint AS k ON conrelid = c.oid WHERE c.oid = (SELECT show_chunks('m') LIMIT 1) ORDER BY 5;
--> (relkind char, relname name, nspname name, conname text, definition text)
--> r | _hyper_N_N_chunk | _timescaledb_internal | constraint_N | CHECK ((("time" >= '2026-01-01 00:00:00+00'::timestamp with time zone) AND ("time" < '2026-01-02 00:00:00+00'::timestamp with time zone)))
--> r | _hyper_N_N_chunk | _timescaledb_internal | constraint_N | CHECK ((_timescaledb_functions.get_partition_hash(dev) >= 1073741823))
--> r | _hyper_N_N_chunk | _timescaledb_internal | N_m_dev_time_key | UNIQUE (dev, "time")
SELECT regexp_replace(indexname, '^\d+', 'N') AS indexname FROM pg_indexes WHERE format('%I.%I', schemaname, tablename)::regclass = (SELECT show_chunks('m') LIMIT 1) ORDER BY 1;
--> (indexname text)
--> N_m_dev_time_key
--> _hyper_N_N_chunk_m_time_idx
SELECT viewname, viewowner FROM pg_views WHERE schemaname = current_schema ORDER BY 1;
--> (viewname name, viewowner name)
--> daily | postgres
--> own | postgres
SELECT table_name, table_type FROM information_schema.tables WHERE table_schema = current_schema ORDER BY 1;
--> (table_name name, table_type varchar)
--> daily | VIEW
--> m | BASE TABLE
--> own | VIEW
SELECT count(*) FROM pg_trigger WHERE tgrelid = 'm'::regclass;
--> (count int8)
--> 0
DO $$ DECLARE n int; BEGIN EXECUTE 'SELECT count(*) FROM ' || (SELECT chunk FROM show_chunks('m') AS chunk LIMIT 1) INTO n; RAISE NOTICE 'rows of the first chunk: %', n; END $$;
--> NOTICE | 00000 | rows of the first chunk: 1

-- Dumps of former releases hold triggers that nothing needs any more.
SELECT timescaledb_pre_restore();
--> (timescaledb_pre_restore bool)
--> t
CREATE TRIGGER ts_insert_blocker BEFORE INSERT ON m FOR EACH ROW EXECUTE FUNCTION _timescaledb_functions.insert_blocker();
CREATE TRIGGER ts_cagg_invalidation_trigger AFTER INSERT OR DELETE OR UPDATE ON m FOR EACH ROW EXECUTE FUNCTION _timescaledb_functions.continuous_agg_invalidation_trigger('1');
SELECT timescaledb_post_restore();
--> NOTICE | 00000 | drop cascades to trigger ts_insert_blocker on table m
--> NOTICE | 00000 | drop cascades to trigger ts_cagg_invalidation_trigger on table m
--> (timescaledb_post_restore bool)
--> t
SELECT count(*) FROM pg_trigger WHERE tgrelid = 'm'::regclass;
--> (count int8)
--> 0

-- The extensions, which tools ask for before anything else.
SELECT extname, extversion, extnamespace::regnamespace, extconfig::regclass[] FROM pg_extension WHERE extname = 'timescaledb';
--> (extname name, extversion text, extnamespace regnamespace, extconfig _regclass)
--> timescaledb | 2.28.3 | public | {_timescaledb_catalog.hypertable,_timescaledb_catalog.dimension,_timescaledb_catalog.dimension_slice,_timescaledb_catalog.chunk,_timescaledb_catalog.chunk_constraint,_timescaledb_catalog.compression_settings,_timescaledb_catalog.continuous_agg,_timescaledb_catalog.continuous_aggs_bucket_function,_timescaledb_catalog.continuous_aggs_watermark,_timescaledb_catalog.continuous_aggs_invalidation_threshold,_timescaledb_catalog.continuous_aggs_hypertable_invalidation_log,_timescaledb_catalog.continuous_aggs_materialization_invalidation_log,_timescaledb_catalog.bgw_job,_timescaledb_catalog.bgw_job_id_seq,_timescaledb_catalog.hypertable_id_seq,_timescaledb_catalog.dimension_id_seq,_timescaledb_catalog.chunk_id_seq,_timescaledb_catalog.chunk_column_stats,_timescaledb_catalog.tablespace}
SELECT name, default_version = installed_version AS is_newest FROM pg_available_extensions WHERE name LIKE 'timescaledb%' ORDER BY 1;
--> (name name, is_newest bool)
--> timescaledb | t
--> timescaledb_toolkit | t
CREATE EXTENSION IF NOT EXISTS timescaledb CASCADE;
--> NOTICE | 42710 | extension "timescaledb" already exists, skipping
CREATE EXTENSION IF NOT EXISTS timescaledb_toolkit;
--> NOTICE | 42710 | extension "timescaledb_toolkit" already exists, skipping
-- No other function has the OID of one that a type names.
SELECT count(*) FROM pg_type JOIN pg_proc p ON p.oid = typreceive WHERE proargtypes[0] <> 'internal'::regtype;
--> (count int8)
--> 0
ALTER EXTENSION timescaledb UPDATE;
--> NOTICE | 00000 | version "2.28.3" of extension "timescaledb" is already installed
ALTER EXTENSION timescaledb UPDATE TO '2.28.3';
--> NOTICE | 00000 | version "2.28.3" of extension "timescaledb" is already installed
ALTER EXTENSION timescaledb UPDATE TO '2.9.3';
--> NOTICE | 00000 | version "2.28.3" of extension "timescaledb" stands in for version "2.9.3"
--> NOTICE | 00000 | version "2.28.3" of extension "timescaledb" is already installed
ALTER EXTENSION timescaledb UPDATE TO '1.7.5';
--> ERROR | 22023 | extension "timescaledb" has no installation script nor update path for version "1.7.5"
ALTER EXTENSION timescaledb UPDATE TO '9.0.0';
--> ERROR | 22023 | extension "timescaledb" has no installation script nor update path for version "9.0.0"
ALTER EXTENSION timescaledb_toolkit UPDATE;
--> NOTICE | 00000 | version "1.23.0" of extension "timescaledb_toolkit" is already installed
SELECT nspname, has_schema_privilege('pg_monitor', oid, 'USAGE') AS is_readable FROM pg_namespace WHERE nspname LIKE '%timescaledb%' OR nspname = 'toolkit_experimental' ORDER BY 1;
--> (nspname name, is_readable bool)
--> _timescaledb_cache | t
--> _timescaledb_catalog | t
--> _timescaledb_config | t
--> _timescaledb_functions | t
--> _timescaledb_internal | t
--> timescaledb_experimental | t
--> timescaledb_information | t
--> toolkit_experimental | t
SHOW shared_preload_libraries;
--> (shared_preload_libraries text)
--> timescaledb
BEGIN;
DROP EXTENSION timescaledb_toolkit;
CREATE EXTENSION timescaledb_toolkit VERSION '1.23.0' CASCADE;
SELECT average(time_weight('linear', time, 1)) FROM (VALUES (timestamptz '2026-01-01'), ('2026-01-02')) AS t (time);
--> (average float8)
--> 1
ROLLBACK;
