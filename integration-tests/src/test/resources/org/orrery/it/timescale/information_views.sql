-- The views that dashboards and ORMs read: their columns in order, and what is in them.

SELECT c.relname, string_agg(attname || ' ' || atttypid::regtype, ', ' ORDER BY attnum) AS columns FROM pg_class AS c JOIN pg_attribute ON attrelid = c.oid AND attnum > 0 WHERE relnamespace = 'timescaledb_information'::regnamespace AND relname <> 'stat_chunk_activity' GROUP BY 1 ORDER BY 1;
--> (relname name, columns text)
--> chunk_columnstore_settings | hypertable regclass, chunk regclass, segmentby text, orderby text, index jsonb
--> chunk_compression_settings | hypertable regclass, chunk regclass, segmentby text, orderby text, index jsonb
--> chunks | hypertable_schema name, hypertable_name name, chunk_schema name, chunk_name name, primary_dimension name, primary_dimension_type regtype, range_start timestamp with time zone, range_end timestamp with time zone, range_start_integer bigint, range_end_integer bigint, is_compressed boolean, chunk_tablespace name, chunk_creation_time timestamp with time zone
--> compression_settings | hypertable_schema name, hypertable_name name, attname name, segmentby_column_index smallint, orderby_column_index smallint, orderby_asc boolean, orderby_nullsfirst boolean
--> continuous_aggregates | hypertable_schema name, hypertable_name name, view_schema name, view_name name, view_owner name, materialized_only boolean, compression_enabled boolean, materialization_hypertable_schema name, materialization_hypertable_name name, view_definition text, finalized boolean
--> data_nodes | node_name name, owner name, options text[]
--> dimensions | hypertable_schema name, hypertable_name name, dimension_number bigint, column_name name, column_type regtype, dimension_type text, time_interval interval, integer_interval bigint, integer_now_func name, num_partitions smallint
--> hypertable_columnstore_settings | hypertable regclass, segmentby text, orderby text, compress_interval_length text, index jsonb
--> hypertable_compression_settings | hypertable regclass, segmentby text, orderby text, compress_interval_length text, index jsonb
--> hypertables | hypertable_schema name, hypertable_name name, owner name, num_dimensions smallint, num_chunks bigint, compression_enabled boolean, tablespaces name[], primary_dimension name, primary_dimension_type regtype
--> job_errors | job_id integer, proc_schema text, proc_name text, pid integer, start_time timestamp with time zone, finish_time timestamp with time zone, sqlerrcode text, err_message text
--> job_history | id bigint, job_id integer, succeeded boolean, proc_schema text, proc_name text, pid integer, start_time timestamp with time zone, finish_time timestamp with time zone, config jsonb, sqlerrcode text, err_message text
--> job_stats | hypertable_schema name, hypertable_name name, job_id integer, last_run_started_at timestamp with time zone, last_successful_finish timestamp with time zone, last_run_status text, job_status text, last_run_duration interval, next_start timestamp with time zone, total_runs bigint, total_successes bigint, total_failures bigint
--> jobs | job_id integer, application_name name, schedule_interval interval, max_runtime interval, max_retries integer, retry_period interval, proc_schema name, proc_name name, owner regrole, scheduled boolean, fixed_schedule boolean, config jsonb, next_start timestamp with time zone, initial_start timestamp with time zone, hypertable_schema name, hypertable_name name, check_schema name, check_name name
SELECT table_schema, privilege_type, count(*) FROM information_schema.role_table_grants WHERE grantee = 'PUBLIC' AND table_schema = 'timescaledb_information' GROUP BY 1, 2;
--> (table_schema name, privilege_type varchar, count int8)
--> timescaledb_information | SELECT | 15

CREATE TABLE m (time timestamptz NOT NULL, dev text, value float8);
CREATE TABLE ticks (tick bigint NOT NULL, site int, value int);
CREATE FUNCTION tick() RETURNS bigint LANGUAGE sql STABLE AS 'SELECT 250::bigint';
SELECT created FROM create_hypertable('m', by_range('time', interval '1 day'));
--> (created bool)
--> t
SELECT created FROM create_hypertable('ticks', 'tick', 'site', 2, chunk_time_interval => 100);
--> (created bool)
--> t
SELECT set_integer_now_func('ticks', 'tick');
--> (set_integer_now_func void)
-->
INSERT INTO m SELECT timestamptz '2026-01-01' + i * interval '1 hour', 'a', i FROM generate_series(0, 47) AS i;
--> 48 rows
INSERT INTO ticks SELECT i, 1, i FROM generate_series(0, 199) AS i;
--> 200 rows
ALTER TABLE m SET (timescaledb.compress, timescaledb.compress_segmentby = 'dev', timescaledb.compress_orderby = 'time DESC NULLS LAST, value');
SELECT count(compress_chunk(chunk)) FROM show_chunks('m', older_than => timestamptz '2026-01-02') AS chunk;
--> (count int8)
--> 1
CREATE MATERIALIZED VIEW daily WITH (timescaledb.continuous) AS SELECT time_bucket('1 day', time) AS day, dev, avg(value) AS value FROM m GROUP BY 1, 2 WITH NO DATA;
CALL refresh_continuous_aggregate('daily', NULL, NULL);

-- The hypertable behind an aggregate is among the dimensions, not among the hypertables.
SELECT * FROM timescaledb_information.hypertables WHERE hypertable_schema = current_schema ORDER BY 2;
--> (hypertable_schema name, hypertable_name name, owner name, num_dimensions int2, num_chunks int8, compression_enabled bool, tablespaces _name, primary_dimension name, primary_dimension_type regtype)
--> information_views | m | postgres | 1 | 2 | t | null | time | timestamp with time zone
--> information_views | ticks | postgres | 2 | 2 | f | null | tick | bigint
SELECT * FROM timescaledb_information.dimensions WHERE hypertable_schema = current_schema ORDER BY 2, 3;
--> (hypertable_schema name, hypertable_name name, dimension_number int8, column_name name, column_type regtype, dimension_type text, time_interval interval, integer_interval int8, integer_now_func name, num_partitions int2)
--> information_views | m | 1 | time | timestamp with time zone | Time | 1 day | null | null | null
--> information_views | ticks | 1 | tick | bigint | Time | null | 100 | tick | null
--> information_views | ticks | 2 | site | integer | Space | null | null | null | 2
SELECT d.* FROM timescaledb_information.dimensions AS d JOIN timescaledb_information.continuous_aggregates AS a ON d.hypertable_name = materialization_hypertable_name WHERE view_schema = current_schema;
--> (hypertable_schema name, hypertable_name name, dimension_number int8, column_name name, column_type regtype, dimension_type text, time_interval interval, integer_interval int8, integer_now_func name, num_partitions int2)
--> _timescaledb_internal | _materialized_hypertable_N | 1 | day | timestamp with time zone | Time | 10 days | null | null | null
SELECT hypertable_schema, hypertable_name, chunk_schema, chunk_name, primary_dimension, primary_dimension_type, range_start, range_end, range_start_integer, range_end_integer, is_compressed, chunk_tablespace, chunk_creation_time BETWEEN now() - interval '1 hour' AND now() AS is_new FROM timescaledb_information.chunks WHERE hypertable_schema = current_schema ORDER BY hypertable_name, range_start, range_start_integer;
--> (hypertable_schema name, hypertable_name name, chunk_schema name, chunk_name name, primary_dimension name, primary_dimension_type regtype, range_start timestamptz, range_end timestamptz, range_start_integer int8, range_end_integer int8, is_compressed bool, chunk_tablespace name, is_new bool)
--> information_views | m | _timescaledb_internal | _hyper_N_N_chunk | time | timestamp with time zone | 2026-01-01 00:00:00+00 | 2026-01-02 00:00:00+00 | null | null | t | null | t
--> information_views | m | _timescaledb_internal | _hyper_N_N_chunk | time | timestamp with time zone | 2026-01-02 00:00:00+00 | 2026-01-03 00:00:00+00 | null | null | f | null | t
--> information_views | ticks | _timescaledb_internal | _hyper_N_N_chunk | tick | bigint | null | null | 0 | 100 | f | null | t
--> information_views | ticks | _timescaledb_internal | _hyper_N_N_chunk | tick | bigint | null | null | 100 | 200 | f | null | t
SELECT * FROM timescaledb_information.continuous_aggregates WHERE view_schema = current_schema;
--> (hypertable_schema name, hypertable_name name, view_schema name, view_name name, view_owner name, materialized_only bool, compression_enabled bool, materialization_hypertable_schema name, materialization_hypertable_name name, view_definition text, finalized bool)
--> information_views | m | information_views | daily | postgres | t | f | _timescaledb_internal | _materialized_hypertable_N |  SELECT time_bucket('1 day'::interval, m."time") AS day, ¶     m.dev, ¶     avg(m.value) AS value ¶    FROM m ¶   GROUP BY (time_bucket('1 day'::interval, m."time")), m.dev; | t

-- Settings of the columnstore: a row for each column, for each hypertable, for each chunk.
SELECT * FROM timescaledb_information.compression_settings WHERE hypertable_schema = current_schema ORDER BY 4, 5;
--> (hypertable_schema name, hypertable_name name, attname name, segmentby_column_index int2, orderby_column_index int2, orderby_asc bool, orderby_nullsfirst bool)
--> information_views | m | dev | 1 | null | null | null
--> information_views | m | time | null | 1 | f | f
--> information_views | m | value | null | 2 | t | f
SELECT * FROM timescaledb_information.hypertable_compression_settings WHERE hypertable IN ('m'::regclass, 'ticks'::regclass) ORDER BY hypertable::text;
--> (hypertable regclass, segmentby text, orderby text, compress_interval_length text, index jsonb)
--> m | dev | "time" DESC NULLS LAST,value | null | [{"type": "minmax", "column": "time", "source": "orderby"}, {"type": "firstlast", "column": "time", "source": "orderby"}, {"type": "minmax", "column": "value", "source": "orderby"}, {"type": "firstlast", "column": "value", "source": "orderby"}]
--> ticks | null | null | null | null
SELECT * FROM timescaledb_information.hypertable_columnstore_settings WHERE hypertable = 'm'::regclass;
--> (hypertable regclass, segmentby text, orderby text, compress_interval_length text, index jsonb)
--> m | dev | "time" DESC NULLS LAST,value | null | [{"type": "minmax", "column": "time", "source": "orderby"}, {"type": "firstlast", "column": "time", "source": "orderby"}, {"type": "minmax", "column": "value", "source": "orderby"}, {"type": "firstlast", "column": "value", "source": "orderby"}]
SELECT * FROM timescaledb_information.chunk_compression_settings WHERE hypertable = 'm'::regclass;
--> (hypertable regclass, chunk regclass, segmentby text, orderby text, index jsonb)
--> m | _timescaledb_internal._hyper_N_N_chunk | dev | "time" DESC NULLS LAST,value | [{"type": "minmax", "column": "time", "source": "orderby"}, {"type": "firstlast", "column": "time", "source": "orderby"}, {"type": "minmax", "column": "value", "source": "orderby"}, {"type": "firstlast", "column": "value", "source": "orderby"}]
SELECT * FROM timescaledb_information.chunk_columnstore_settings WHERE hypertable = 'm'::regclass;
--> (hypertable regclass, chunk regclass, segmentby text, orderby text, index jsonb)
--> m | _timescaledb_internal._hyper_N_N_chunk | dev | "time" DESC NULLS LAST,value | [{"type": "minmax", "column": "time", "source": "orderby"}, {"type": "firstlast", "column": "time", "source": "orderby"}, {"type": "minmax", "column": "value", "source": "orderby"}, {"type": "firstlast", "column": "value", "source": "orderby"}]

-- Jobs, with what became of their runs.
CREATE PROCEDURE half(job_id int, config jsonb) LANGUAGE plpgsql AS $$ BEGIN PERFORM 1 / (config ->> 'by')::int; END $$;
SELECT add_job('half', interval '1 hour', '{"by": 1}', initial_start => '2100-01-01', timezone => 'Europe/Berlin') > 999 AS added;
--> (added bool)
--> t
SELECT add_retention_policy('m', interval '100 years', initial_start => '2100-01-01') > 999 AS added;
--> (added bool)
--> t
SELECT regexp_replace(application_name, '\d+', 'N') AS application_name, schedule_interval, max_runtime, max_retries, retry_period, proc_schema, proc_name, owner, scheduled, fixed_schedule, config - 'hypertable_id' AS config, next_start, initial_start, hypertable_schema, hypertable_name, check_schema, check_name FROM timescaledb_information.jobs WHERE initial_start = '2100-01-01' ORDER BY 7;
--> (application_name text, schedule_interval interval, max_runtime interval, max_retries int4, retry_period interval, proc_schema name, proc_name name, owner regrole, scheduled bool, fixed_schedule bool, config jsonb, next_start timestamptz, initial_start timestamptz, hypertable_schema name, hypertable_name name, check_schema name, check_name name)
--> User-Defined Action [N] | 01:00:00 | 00:00:00 | -1 | 00:05:00 | information_views | half | postgres | t | t | {"by": 1} | 2100-01-01 00:00:00+00 | 2100-01-01 00:00:00+00 | null | null | null | null
--> Retention Policy [N] | 1 day | 00:05:00 | -1 | 00:05:00 | _timescaledb_functions | policy_retention | postgres | t | t | {"drop_after": "100 years"} | 2100-01-01 00:00:00+00 | 2100-01-01 00:00:00+00 | information_views | m | _timescaledb_functions | policy_retention_check
SELECT s.hypertable_schema, s.hypertable_name, last_run_started_at, last_successful_finish, last_run_status, job_status, last_run_duration, s.next_start, total_runs, total_successes, total_failures FROM timescaledb_information.job_stats AS s JOIN timescaledb_information.jobs USING (job_id) WHERE initial_start = '2100-01-01' ORDER BY proc_name;
--> (hypertable_schema name, hypertable_name name, last_run_started_at timestamptz, last_successful_finish timestamptz, last_run_status text, job_status text, last_run_duration interval, next_start timestamptz, total_runs int8, total_successes int8, total_failures int8)
--> null | null | -infinity | -infinity | null | Scheduled | null | 2100-01-01 00:00:00+00 | 0 | 0 | 0
--> information_views | m | -infinity | -infinity | null | Scheduled | null | 2100-01-01 00:00:00+00 | 0 | 0 | 0
