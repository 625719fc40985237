-- Names, order, types and defaults of arguments, and columns of results: what calls with named arguments and code generators rely on.

CREATE VIEW signatures AS SELECT proname AS name, pg_get_function_arguments(oid) AS arguments, pg_get_function_result(oid) AS result FROM pg_proc WHERE pronamespace = 'public'::regnamespace ORDER BY proname, pg_get_function_arguments(oid) COLLATE "C";

-- Hypertables and their dimensions.
SELECT * FROM signatures WHERE name IN ('create_hypertable', 'by_range', 'by_hash', 'add_dimension', 'set_chunk_time_interval', 'set_partitioning_interval', 'set_integer_now_func');
--> (name name, arguments text, result text)
--> add_dimension | hypertable regclass, column_name name, number_partitions integer DEFAULT NULL::integer, chunk_time_interval anyelement DEFAULT NULL::bigint, partitioning_func regproc DEFAULT NULL::regproc, if_not_exists boolean DEFAULT false | TABLE(dimension_id integer, schema_name name, table_name name, column_name name, created boolean)
--> add_dimension | hypertable regclass, dimension _timescaledb_internal.dimension_info, if_not_exists boolean DEFAULT false | TABLE(dimension_id integer, created boolean)
--> by_hash | column_name name, number_partitions integer, partition_func regproc DEFAULT NULL::regproc | _timescaledb_internal.dimension_info
--> by_range | column_name name, partition_interval anyelement DEFAULT NULL::bigint, partition_func regproc DEFAULT NULL::regproc | _timescaledb_internal.dimension_info
--> create_hypertable | relation regclass, dimension _timescaledb_internal.dimension_info, create_default_indexes boolean DEFAULT true, if_not_exists boolean DEFAULT false, migrate_data boolean DEFAULT false | TABLE(hypertable_id integer, created boolean)
--> create_hypertable | relation regclass, time_column_name name, partitioning_column name DEFAULT NULL::name, number_partitions integer DEFAULT NULL::integer, associated_schema_name name DEFAULT NULL::name, associated_table_prefix name DEFAULT NULL::name, chunk_time_interval anyelement DEFAULT NULL::bigint, create_default_indexes boolean DEFAULT true, if_not_exists boolean DEFAULT false, partitioning_func regproc DEFAULT NULL::regproc, migrate_data boolean DEFAULT false, time_partitioning_func regproc DEFAULT NULL::regproc, chunk_target_size text DEFAULT NULL::text, chunk_sizing_func regproc DEFAULT NULL::regproc, replication_factor integer DEFAULT NULL::integer, data_nodes name[] DEFAULT NULL::name[], distributed boolean DEFAULT NULL::boolean | TABLE(hypertable_id integer, schema_name name, table_name name, created boolean)
--> set_chunk_time_interval | hypertable regclass, chunk_time_interval anyelement, dimension_name name DEFAULT NULL::name | void
--> set_integer_now_func | hypertable regclass, integer_now_func regproc, replace_if_exists boolean DEFAULT false | void
--> set_partitioning_interval | hypertable regclass, partition_interval anyelement, dimension_name name DEFAULT NULL::name | void

-- Chunks.
SELECT * FROM signatures WHERE name IN ('show_chunks', 'drop_chunks', 'chunks_detailed_size');
--> (name name, arguments text, result text)
--> chunks_detailed_size | hypertable regclass | TABLE(chunk_schema name, chunk_name name, table_bytes bigint, index_bytes bigint, toast_bytes bigint, total_bytes bigint, node_name name)
--> drop_chunks | relation regclass, older_than "any" DEFAULT NULL::unknown, newer_than "any" DEFAULT NULL::unknown, "verbose" boolean DEFAULT false, created_before "any" DEFAULT NULL::unknown, created_after "any" DEFAULT NULL::unknown | SETOF text
--> show_chunks | relation regclass, older_than "any" DEFAULT NULL::unknown, newer_than "any" DEFAULT NULL::unknown, created_before "any" DEFAULT NULL::unknown, created_after "any" DEFAULT NULL::unknown | SETOF regclass

-- The columnstore.
SELECT * FROM signatures WHERE name IN ('compress_chunk', 'decompress_chunk', 'convert_to_columnstore', 'convert_to_rowstore', 'hypertable_compression_stats', 'hypertable_columnstore_stats', 'chunk_compression_stats', 'chunk_columnstore_stats');
--> (name name, arguments text, result text)
--> chunk_columnstore_stats | hypertable regclass | TABLE(chunk_schema name, chunk_name name, compression_status text, before_compression_table_bytes bigint, before_compression_index_bytes bigint, before_compression_toast_bytes bigint, before_compression_total_bytes bigint, after_compression_table_bytes bigint, after_compression_index_bytes bigint, after_compression_toast_bytes bigint, after_compression_total_bytes bigint, node_name name)
--> chunk_compression_stats | hypertable regclass | TABLE(chunk_schema name, chunk_name name, compression_status text, before_compression_table_bytes bigint, before_compression_index_bytes bigint, before_compression_toast_bytes bigint, before_compression_total_bytes bigint, after_compression_table_bytes bigint, after_compression_index_bytes bigint, after_compression_toast_bytes bigint, after_compression_total_bytes bigint, node_name name)
--> compress_chunk | uncompressed_chunk regclass, if_not_compressed boolean DEFAULT true, recompress boolean DEFAULT false, hypercore_use_access_method boolean DEFAULT NULL::boolean | regclass
--> convert_to_columnstore | IN chunk regclass, IN if_not_columnstore boolean DEFAULT true, IN recompress boolean DEFAULT false, IN hypercore_use_access_method boolean DEFAULT NULL::boolean | null
--> convert_to_rowstore | IN chunk regclass, IN if_columnstore boolean DEFAULT true | null
--> decompress_chunk | uncompressed_chunk regclass, if_compressed boolean DEFAULT true | regclass
--> hypertable_columnstore_stats | hypertable regclass | TABLE(total_chunks bigint, number_compressed_chunks bigint, before_compression_table_bytes bigint, before_compression_index_bytes bigint, before_compression_toast_bytes bigint, before_compression_total_bytes bigint, after_compression_table_bytes bigint, after_compression_index_bytes bigint, after_compression_toast_bytes bigint, after_compression_total_bytes bigint, node_name name)
--> hypertable_compression_stats | hypertable regclass | TABLE(total_chunks bigint, number_compressed_chunks bigint, before_compression_table_bytes bigint, before_compression_index_bytes bigint, before_compression_toast_bytes bigint, before_compression_total_bytes bigint, after_compression_table_bytes bigint, after_compression_index_bytes bigint, after_compression_toast_bytes bigint, after_compression_total_bytes bigint, node_name name)

-- Continuous aggregates.
SELECT * FROM signatures WHERE name = 'refresh_continuous_aggregate';
--> (name name, arguments text, result text)
--> refresh_continuous_aggregate | IN continuous_aggregate regclass, IN window_start "any", IN window_end "any", IN force boolean DEFAULT false, IN options jsonb DEFAULT NULL::jsonb | null

-- Policies and jobs.
SELECT * FROM signatures WHERE name LIKE '%\_policy' AND name NOT LIKE '%reorder%';
--> (name name, arguments text, result text)
--> add_columnstore_policy | IN hypertable regclass, IN after "any" DEFAULT NULL::unknown, IN if_not_exists boolean DEFAULT false, IN schedule_interval interval DEFAULT NULL::interval, IN initial_start timestamp with time zone DEFAULT NULL::timestamp with time zone, IN timezone text DEFAULT NULL::text, IN created_before interval DEFAULT NULL::interval, IN hypercore_use_access_method boolean DEFAULT NULL::boolean | null
--> add_compression_policy | hypertable regclass, compress_after "any" DEFAULT NULL::unknown, if_not_exists boolean DEFAULT false, schedule_interval interval DEFAULT NULL::interval, initial_start timestamp with time zone DEFAULT NULL::timestamp with time zone, timezone text DEFAULT NULL::text, compress_created_before interval DEFAULT NULL::interval, hypercore_use_access_method boolean DEFAULT NULL::boolean | integer
--> add_continuous_aggregate_policy | continuous_aggregate regclass, start_offset "any", end_offset "any", schedule_interval interval, if_not_exists boolean DEFAULT false, initial_start timestamp with time zone DEFAULT NULL::timestamp with time zone, timezone text DEFAULT NULL::text, include_tiered_data boolean DEFAULT NULL::boolean, buckets_per_batch integer DEFAULT NULL::integer, max_batches_per_execution integer DEFAULT NULL::integer, refresh_newest_first boolean DEFAULT NULL::boolean | integer
--> add_retention_policy | relation regclass, drop_after "any" DEFAULT NULL::unknown, if_not_exists boolean DEFAULT false, schedule_interval interval DEFAULT NULL::interval, initial_start timestamp with time zone DEFAULT NULL::timestamp with time zone, timezone text DEFAULT NULL::text, drop_created_before interval DEFAULT NULL::interval | integer
--> remove_columnstore_policy | IN hypertable regclass, IN if_exists boolean DEFAULT false | null
--> remove_compression_policy | hypertable regclass, if_exists boolean DEFAULT false | boolean
--> remove_continuous_aggregate_policy | continuous_aggregate regclass, if_not_exists boolean DEFAULT false, if_exists boolean DEFAULT NULL::boolean | void
--> remove_retention_policy | relation regclass, if_exists boolean DEFAULT false | void
SELECT * FROM signatures WHERE name LIKE '%\_job';
--> (name name, arguments text, result text)
--> add_job | proc regproc, schedule_interval interval, config jsonb DEFAULT NULL::jsonb, initial_start timestamp with time zone DEFAULT NULL::timestamp with time zone, scheduled boolean DEFAULT true, check_config regproc DEFAULT NULL::regproc, fixed_schedule boolean DEFAULT true, timezone text DEFAULT NULL::text, job_name text DEFAULT NULL::text | integer
--> alter_job | job_id integer, schedule_interval interval DEFAULT NULL::interval, max_runtime interval DEFAULT NULL::interval, max_retries integer DEFAULT NULL::integer, retry_period interval DEFAULT NULL::interval, scheduled boolean DEFAULT NULL::boolean, config jsonb DEFAULT NULL::jsonb, next_start timestamp with time zone DEFAULT NULL::timestamp with time zone, if_exists boolean DEFAULT false, check_config regproc DEFAULT NULL::regproc, fixed_schedule boolean DEFAULT NULL::boolean, initial_start timestamp with time zone DEFAULT NULL::timestamp with time zone, timezone text DEFAULT NULL::text, job_name text DEFAULT NULL::text, config_merge jsonb DEFAULT NULL::jsonb | TABLE(job_id integer, schedule_interval interval, max_runtime interval, max_retries integer, retry_period interval, scheduled boolean, config jsonb, next_start timestamp with time zone, check_config text, fixed_schedule boolean, initial_start timestamp with time zone, timezone text, application_name name)
--> delete_job | job_id integer | void
--> run_job | IN job_id integer | null

-- Time in buckets, whose functions but for the last kind are computed once where their arguments are constant.
SELECT proname, pg_get_function_arguments(oid) AS arguments, pg_get_function_result(oid) AS result, provolatile, proisstrict, proparallel FROM pg_proc WHERE pronamespace = 'public'::regnamespace AND proname IN ('time_bucket', 'time_bucket_gapfill') AND 'uuid'::regtype <> ALL (proargtypes) ORDER BY oid;
--> (proname name, arguments text, result text, provolatile char, proisstrict bool, proparallel char)
--> time_bucket | bucket_width interval, ts timestamp without time zone | timestamp without time zone | i | t | s
--> time_bucket | bucket_width interval, ts timestamp without time zone, origin timestamp without time zone | timestamp without time zone | i | t | s
--> time_bucket | bucket_width interval, ts timestamp without time zone, "offset" interval | timestamp without time zone | i | t | s
--> time_bucket | bucket_width interval, ts timestamp with time zone | timestamp with time zone | i | t | s
--> time_bucket | bucket_width interval, ts timestamp with time zone, origin timestamp with time zone | timestamp with time zone | i | t | s
--> time_bucket | bucket_width interval, ts timestamp with time zone, "offset" interval | timestamp with time zone | i | t | s
--> time_bucket | bucket_width interval, ts date | date | i | t | s
--> time_bucket | bucket_width interval, ts date, origin date | date | i | t | s
--> time_bucket | bucket_width interval, ts date, "offset" interval | date | i | t | s
--> time_bucket | bucket_width interval, ts timestamp with time zone, timezone text, origin timestamp with time zone DEFAULT NULL::timestamp with time zone, "offset" interval DEFAULT NULL::interval | timestamp with time zone | i | f | s
--> time_bucket | bucket_width smallint, ts smallint | smallint | i | t | s
--> time_bucket | bucket_width smallint, ts smallint, "offset" smallint | smallint | i | t | s
--> time_bucket | bucket_width integer, ts integer | integer | i | t | s
--> time_bucket | bucket_width integer, ts integer, "offset" integer | integer | i | t | s
--> time_bucket | bucket_width bigint, ts bigint | bigint | i | t | s
--> time_bucket | bucket_width bigint, ts bigint, "offset" bigint | bigint | i | t | s
--> time_bucket_gapfill | bucket_width interval, ts timestamp with time zone, start timestamp with time zone DEFAULT NULL::timestamp with time zone, finish timestamp with time zone DEFAULT NULL::timestamp with time zone | timestamp with time zone | v | f | s
--> time_bucket_gapfill | bucket_width interval, ts timestamp without time zone, start timestamp without time zone DEFAULT NULL::timestamp without time zone, finish timestamp without time zone DEFAULT NULL::timestamp without time zone | timestamp without time zone | v | f | s
--> time_bucket_gapfill | bucket_width interval, ts date, start date DEFAULT NULL::date, finish date DEFAULT NULL::date | date | v | f | s
--> time_bucket_gapfill | bucket_width interval, ts timestamp with time zone, timezone text, start timestamp with time zone DEFAULT NULL::timestamp with time zone, finish timestamp with time zone DEFAULT NULL::timestamp with time zone | timestamp with time zone | v | f | s
--> time_bucket_gapfill | bucket_width smallint, ts smallint, start smallint DEFAULT NULL::smallint, finish smallint DEFAULT NULL::smallint | smallint | v | f | s
--> time_bucket_gapfill | bucket_width integer, ts integer, start integer DEFAULT NULL::integer, finish integer DEFAULT NULL::integer | integer | v | f | s
--> time_bucket_gapfill | bucket_width bigint, ts bigint, start bigint DEFAULT NULL::bigint, finish bigint DEFAULT NULL::bigint | bigint | v | f | s
SELECT * FROM signatures WHERE name IN ('locf', 'interpolate', 'first', 'last', 'histogram');
--> (name name, arguments text, result text)
--> first | anyelement, "any" | anyelement
--> histogram | double precision, double precision, double precision, integer | integer[]
--> interpolate | agg heartbeatagg, pred heartbeatagg | heartbeatagg
--> interpolate | value bigint, prev record DEFAULT NULL::record, next record DEFAULT NULL::record | bigint
--> interpolate | value double precision, prev record DEFAULT NULL::record, next record DEFAULT NULL::record | double precision
--> interpolate | value integer, prev record DEFAULT NULL::record, next record DEFAULT NULL::record | integer
--> interpolate | value real, prev record DEFAULT NULL::record, next record DEFAULT NULL::record | real
--> interpolate | value smallint, prev record DEFAULT NULL::record, next record DEFAULT NULL::record | smallint
--> last | anyelement, "any" | anyelement
--> locf | value anyelement, prev anyelement DEFAULT NULL::unknown, treat_null_as_missing boolean DEFAULT false | anyelement

-- Sizes.
SELECT * FROM signatures WHERE name ~ '^hypertable_.*size|^approximate_row_count';
--> (name name, arguments text, result text)
--> approximate_row_count | relation regclass | bigint
--> hypertable_approximate_detailed_size | relation regclass | TABLE(table_bytes bigint, index_bytes bigint, toast_bytes bigint, total_bytes bigint)
--> hypertable_approximate_size | hypertable regclass | bigint
--> hypertable_detailed_size | hypertable regclass | TABLE(table_bytes bigint, index_bytes bigint, toast_bytes bigint, total_bytes bigint, node_name name)
--> hypertable_index_size | index_name regclass | bigint
--> hypertable_size | hypertable regclass | bigint

-- UUIDs of version 7, and loading dumps.
SELECT * FROM signatures WHERE name ~ 'uuidv7|^uuid_(t|ver)|_restore$';
--> (name name, arguments text, result text)
--> generate_uuidv7 |  | uuid
--> timescaledb_post_restore |  | boolean
--> timescaledb_pre_restore |  | boolean
--> to_uuidv7 | ts timestamp with time zone | uuid
--> to_uuidv7_boundary | ts timestamp with time zone | uuid
--> uuid_timestamp | uuid uuid | timestamp with time zone
--> uuid_timestamp_micros | uuid uuid | timestamp with time zone
--> uuid_version | uuid uuid | integer

-- Averages over time.
SELECT * FROM signatures WHERE arguments ~ 'timeweight' OR name = 'time_weight';
--> (name name, arguments text, result text)
--> average | tws timeweightsummary | double precision
--> first_time | tws timeweightsummary | timestamp with time zone
--> first_val | tws timeweightsummary | double precision
--> integral | tws timeweightsummary, unit text DEFAULT 'second' | double precision
--> interpolated_average | tws timeweightsummary, start timestamp with time zone, "interval" interval, prev timeweightsummary DEFAULT NULL::timeweightsummary, next timeweightsummary DEFAULT NULL::timeweightsummary | double precision
--> interpolated_integral | tws timeweightsummary, start timestamp with time zone, "interval" interval, prev timeweightsummary DEFAULT NULL::timeweightsummary, next timeweightsummary DEFAULT NULL::timeweightsummary, unit text DEFAULT 'second' | double precision
--> last_time | tws timeweightsummary | timestamp with time zone
--> last_val | tws timeweightsummary | double precision
--> rollup | timeweightsummary | timeweightsummary
--> time_weight | text, timestamp with time zone, double precision | timeweightsummary
