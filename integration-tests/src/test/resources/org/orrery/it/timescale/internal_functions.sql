-- Functions of _timescaledb_functions that tools call.

SELECT _timescaledb_functions.to_timestamp(1767225600000000), _timescaledb_functions.to_timestamp_without_timezone(1767225600000000), _timescaledb_functions.to_date(1767225600000000), _timescaledb_functions.to_unix_microseconds('2026-01-01');
--> (to_timestamp timestamptz, to_timestamp_without_timezone timestamp, to_date date, to_unix_microseconds int8)
--> 2026-01-01 00:00:00+00 | 2026-01-01 00:00:00 | 2026-01-01 | 1767225600000000
SELECT _timescaledb_functions.to_interval(604800000000), _timescaledb_functions.interval_to_usec('1 month 1 day 1 second'), _timescaledb_functions.time_to_internal(date '2026-01-01'), _timescaledb_functions.time_to_internal(5);
--> (to_interval interval, interval_to_usec int8, time_to_internal int8, time_to_internal int8)
--> 7 days | 2678401000000 | 1767225600000000 | 5
SELECT _timescaledb_functions.time_to_internal('x'::text);
--> ERROR | 22023 | unknown time type "text"
SELECT _timescaledb_functions.get_internal_time_min('smallint'::regtype), _timescaledb_functions.get_internal_time_max('int'::regtype), _timescaledb_functions.get_internal_time_min('timestamptz'::regtype);
--> (get_internal_time_min int8, get_internal_time_max int8, get_internal_time_min int8)
--> -32768 | 2147483647 | -210866803200000000
SELECT _timescaledb_functions.range_value_to_pretty(1767225600000000, 'timestamptz'::regtype), _timescaledb_functions.range_value_to_pretty(7, 'int'::regtype);
--> (range_value_to_pretty text, range_value_to_pretty text)
--> 2026-01-01 00:00:00+00 | 7
SELECT _timescaledb_functions.get_partition_hash('device'::text), _timescaledb_functions.get_partition_for_key(15), _timescaledb_functions.get_partition_for_key('15'::text);
--> (get_partition_hash int4, get_partition_for_key int4, get_partition_for_key int4)
--> 272933728 | 556557884 | 556557884

CREATE TABLE m (time timestamptz NOT NULL, value float8) WITH (tsdb.hypertable, tsdb.partition_column = 'time');
INSERT INTO m VALUES ('2026-01-01', 1);
--> 1 rows
SELECT _timescaledb_functions.chunk_status(c), _timescaledb_functions.chunk_status_text(c) FROM show_chunks('m') AS c;
--> (chunk_status int4, chunk_status_text _text)
--> 0 | {}
SELECT count(compress_chunk(c)) FROM show_chunks('m') AS c;
--> (count int8)
--> 1
SELECT _timescaledb_functions.chunk_status(c), _timescaledb_functions.chunk_status_text(c) FROM show_chunks('m') AS c;
--> (chunk_status int4, chunk_status_text _text)
--> 1 | {COMPRESSED}
SELECT _timescaledb_functions.chunk_status_text(9);
--> (chunk_status_text _text)
--> {COMPRESSED,PARTIAL}
SELECT schema_name, table_name, relkind, slices FROM _timescaledb_functions.show_chunk((SELECT show_chunks('m')));
--> (schema_name name, table_name name, relkind char, slices jsonb)
--> _timescaledb_internal | _hyper_N_N_chunk | r | {"time": [1767225600000000, 1767830400000000]}
SELECT total_size > 0 AS total, toast_size FROM _timescaledb_functions.relation_size('m');
--> (total bool, toast_size int8)
--> t | 0
SELECT total_bytes > 0 AS total FROM _timescaledb_functions.hypertable_local_size(current_schema, 'm');
--> (total bool)
--> t
SELECT chunk_name, total_bytes > 0 AS total FROM _timescaledb_functions.chunks_local_size(current_schema, 'm');
--> (chunk_name name, total bool)
--> _hyper_N_N_chunk | t
SELECT _timescaledb_functions.drop_chunk((SELECT show_chunks('m')));
--> (drop_chunk bool)
--> t
SELECT count(*) FROM m;
--> (count int8)
--> 0
SELECT _timescaledb_functions.tsl_loaded(), _timescaledb_functions.extension_state() IS NOT NULL AS has_state;
--> (tsl_loaded bool, has_state bool)
--> t | t
SELECT count(*) FROM _timescaledb_functions.get_git_commit();
--> (count int8)
--> 1
SELECT sysname FROM _timescaledb_functions.get_os_info();
--> (sysname text)
--> Linux
SELECT jsonb_typeof(get_telemetry_report() -> 'relations'), get_telemetry_report() #>> '{license,edition}' AS license;
--> (jsonb_typeof text, license text)
--> object | timescale

-- Former names warn.
SELECT _timescaledb_internal.to_timestamp(1767225600000000);
--> WARNING | 01000 | function _timescaledb_internal.to_timestamp(bigint) is deprecated and has been moved to _timescaledb_functions schema. this compatibility function will be removed in a future version.
--> (to_timestamp timestamptz)
--> 2026-01-01 00:00:00+00

-- What maintenance scripts call.
CREATE TABLE counted (at bigint NOT NULL, value int);
SELECT created FROM create_hypertable('counted', 'at', chunk_time_interval => 100);
--> (created bool)
--> t
INSERT INTO counted SELECT i, i FROM generate_series(0, 149) AS i;
--> 150 rows
SELECT _timescaledb_functions.subtract_integer_from_now('counted', 10);
--> ERROR | 22023 | integer_now function not set on hypertable "counted"
--> hint: Use set_integer_now_func to say what time it is.
CREATE FUNCTION counted_now() RETURNS bigint STABLE LANGUAGE sql AS 'SELECT 150::bigint';
SELECT set_integer_now_func('counted', 'counted_now');
--> (set_integer_now_func void)
-->
SELECT _timescaledb_functions.subtract_integer_from_now('counted', 10);
--> (subtract_integer_from_now int8)
--> 140
ALTER TABLE counted SET (timescaledb.compress);
SELECT count(_timescaledb_functions.recompress_chunk_segmentwise(each)) FROM show_chunks('counted', older_than => 100) AS each;
--> (count int8)
--> 1
DO 'BEGIN CALL _timescaledb_functions.rebuild_columnstore((SELECT min(each::oid)::regclass FROM show_chunks(''counted'') AS each)); END';
CREATE MATERIALIZED VIEW tens WITH (timescaledb.continuous) AS SELECT time_bucket(10::bigint, at) AS ten, count(*) FROM counted GROUP BY 1;
--> NOTICE | 00000 | refreshing continuous aggregate "tens" | Use WITH NO DATA if you do not want to refresh the continuous aggregate on creation.
SELECT i.* FROM _timescaledb_catalog.continuous_agg AS a, _timescaledb_functions.cagg_get_bucket_function_info(a.mat_hypertable_id) AS i WHERE user_view_name = 'tens';
--> (bucket_func text, bucket_width text, bucket_origin text, bucket_offset text, bucket_timezone text, bucket_fixed_width bool)
--> public.time_bucket(bigint,bigint) | 10 | null | null | null | t

-- Stored views rely on these two being sets.
SELECT count(*) FROM _timescaledb_functions.cagg_get_bucket_function_info(-1);
--> (count int8)
--> 0
SELECT proretset FROM pg_proc WHERE proname = 'cagg_validate_query';
--> (proretset bool)
--> t

-- Other functions with OUT parameters return no sets.
SELECT CASE WHEN true THEN (_timescaledb_functions.get_hypertable_info('counted')).is_cagg END AS is_cagg
WHERE NOT (_timescaledb_functions.get_hypertable_info('counted')).is_cagg;
--> (is_cagg bool)
--> f

-- A converted chunk takes the sparse indexes of its hypertable.
ALTER TABLE counted ADD note text;
ALTER TABLE counted SET (timescaledb.orderby = 'at', timescaledb.sparse_index = 'bloom(note)');
--> NOTICE | 00000 | updated compression settings will only apply to future compressions | Existing compressed chunks will not be recompressed. | Use compress_chunk(chunk, recompress => true) to recompress.
SELECT _timescaledb_functions.rebuild_sparse_index(chunk), _timescaledb_functions.get_compressed_chunk_index_for_recompression(chunk)
FROM timescaledb_information.chunk_columnstore_settings WHERE hypertable = 'counted'::regclass;
--> (rebuild_sparse_index void, get_compressed_chunk_index_for_recompression regclass)
-->  | null
SELECT index -> 0 AS first FROM timescaledb_information.chunk_columnstore_settings WHERE hypertable = 'counted'::regclass;
--> (first jsonb)
--> {"type": "bloom", "column": "note", "source": "config"}

SELECT uuid_version(_timescaledb_functions.generate_uuid());
--> (uuid_version int4)
--> 4
