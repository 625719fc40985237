-- What may be done with a continuous aggregate as with a table or view.

CREATE TABLE m (time timestamptz NOT NULL, dev text, value float8);
SELECT created FROM create_hypertable('m', 'time', chunk_time_interval => interval '1 day');
--> (created bool)
--> t
INSERT INTO m SELECT timestamptz '2026-01-01' + i * interval '1 hour', 'a', i FROM generate_series(0, 47) AS i;
--> 48 rows
CREATE MATERIALIZED VIEW v WITH (timescaledb.continuous) AS SELECT time_bucket('1 day', time) AS day, dev, sum(value) AS total FROM m GROUP BY 1, 2 WITH NO DATA;
CREATE FUNCTION storage() RETURNS regclass LANGUAGE sql AS $$ SELECT format('%I.%I', materialization_hypertable_schema, materialization_hypertable_name)::regclass FROM timescaledb_information.continuous_aggregates WHERE view_name IN ('v', 'w', 'x') $$;

-- An index for each group, newest first, and chunks ten times as wide as the source's.
SELECT regexp_replace(indexdef, '^.* USING', 'USING') AS definition FROM pg_indexes WHERE format('%I.%I', schemaname, tablename)::regclass = storage() ORDER BY 1;
--> (definition text)
--> USING btree (day DESC)
--> USING btree (dev, day DESC)
SELECT time_interval FROM timescaledb_information.dimensions WHERE format('%I.%I', hypertable_schema, hypertable_name)::regclass = storage();
--> (time_interval interval)
--> 10 days
ALTER MATERIALIZED VIEW v SET (timescaledb.chunk_interval = '5 days');
SELECT time_interval FROM timescaledb_information.dimensions WHERE format('%I.%I', hypertable_schema, hypertable_name)::regclass = storage();
--> (time_interval interval)
--> 5 days

-- In real time, what no refresh has reached is computed from the source.
SELECT * FROM v;
--> (day timestamptz, dev text, total float8)
ALTER MATERIALIZED VIEW v SET (timescaledb.materialized_only = false);
SELECT * FROM v ORDER BY 1;
--> (day timestamptz, dev text, total float8)
--> 2026-01-01 00:00:00+00 | a | 276
--> 2026-01-02 00:00:00+00 | a | 852
CALL refresh_continuous_aggregate('v', NULL, '2026-01-02');
INSERT INTO m VALUES ('2026-01-01', 'a', 1000), ('2026-01-02', 'a', 1000);
--> 2 rows
SELECT * FROM v ORDER BY 1;
--> (day timestamptz, dev text, total float8)
--> 2026-01-01 00:00:00+00 | a | 276
--> 2026-01-02 00:00:00+00 | a | 1852
SELECT materialized_only FROM timescaledb_information.continuous_aggregates WHERE view_name = 'v' AND view_schema = current_schema;
--> (materialized_only bool)
--> f

-- Names, schema, owner, tablespace, indexes, privileges.
ALTER MATERIALIZED VIEW v RENAME COLUMN total TO sum;
ALTER MATERIALIZED VIEW v RENAME TO w;
CREATE SCHEMA aggregate_changes_other;
ALTER MATERIALIZED VIEW w SET SCHEMA aggregate_changes_other;
SELECT sum FROM aggregate_changes_other.w ORDER BY 1;
--> (sum float8)
--> 276
--> 1852
ALTER MATERIALIZED VIEW aggregate_changes_other.w SET SCHEMA aggregate_changes;
DROP SCHEMA aggregate_changes_other;
ALTER MATERIALIZED VIEW w SET TABLESPACE pg_default;
CREATE INDEX w_sum ON w (sum);
SELECT indrelid = storage() AS is_of_storage FROM pg_index WHERE indexrelid = '_timescaledb_internal.w_sum'::regclass;
--> (is_of_storage bool)
--> t
DROP INDEX _timescaledb_internal.w_sum;
CREATE ROLE aggregate_reader;
GRANT SELECT ON w TO aggregate_reader;
SELECT has_table_privilege('aggregate_reader', 'w', 'SELECT'), has_table_privilege('aggregate_reader', storage(), 'SELECT');
--> (has_table_privilege bool, has_table_privilege bool)
--> t | t
DROP OWNED BY aggregate_reader;
DROP ROLE aggregate_reader;
ALTER MATERIALIZED VIEW w ADD COLUMN most float8 GENERATED ALWAYS AS (max(value)) STORED;

-- TRUNCATE empties it, for refreshes to fill it again.
ALTER MATERIALIZED VIEW w SET (timescaledb.materialized_only);
TRUNCATE w;
SELECT count(*) FROM w;
--> (count int8)
--> 0
CALL refresh_continuous_aggregate('w', NULL, NULL);
SELECT * FROM w ORDER BY 1;
--> (day timestamptz, dev text, sum float8, most float8)
--> 2026-01-01 00:00:00+00 | a | 1276 | 1000
--> 2026-01-02 00:00:00+00 | a | 1852 | 1000

-- Its columnstore.
ALTER MATERIALIZED VIEW w SET (timescaledb.columnstore, timescaledb.segmentby = 'dev', timescaledb.orderby = 'day', timescaledb.compress_chunk_interval = '20 days');
SELECT segmentby, orderby, compress_interval_length FROM timescaledb_information.hypertable_columnstore_settings WHERE hypertable = storage();
--> (segmentby text, orderby text, compress_interval_length text)
--> dev | day | 20 days
SELECT compression_enabled FROM timescaledb_information.continuous_aggregates WHERE view_name = 'w' AND view_schema = current_schema;
--> (compression_enabled bool)
--> t

-- The source goes with its aggregates or not at all.
CREATE MATERIALIZED VIEW x WITH (timescaledb.continuous, timescaledb.create_group_indexes = false) AS SELECT time_bucket('2 days', day) AS days, dev, sum(sum) FROM w GROUP BY 1, 2 WITH NO DATA;
SELECT regexp_replace(indexdef, '^.* USING', 'USING') AS definition FROM pg_indexes JOIN timescaledb_information.continuous_aggregates ON tablename = materialization_hypertable_name WHERE view_schema = current_schema AND view_name = 'x';
--> (definition text)
--> USING btree (days DESC)
DROP MATERIALIZED VIEW w;
--> ERROR | 2BP01 | cannot drop view w because other objects depend on it
--> detail: view _timescaledb_internal._partial_view_N depends on view w ¶ view _timescaledb_internal._direct_view_N depends on view w
--> hint: Use DROP ... CASCADE to drop the dependent objects too.
DROP MATERIALIZED VIEW w CASCADE;
--> NOTICE | 00000 | drop cascades to 2 other objects | drop cascades to view _timescaledb_internal._partial_view_N ¶ drop cascades to view _timescaledb_internal._direct_view_N
--> NOTICE | 00000 | drop cascades to 2 other objects | drop cascades to table _timescaledb_internal._hyper_N_N_chunk ¶ drop cascades to table _timescaledb_internal._hyper_N_N_chunk
DROP MATERIALIZED VIEW IF EXISTS w;
--> NOTICE | 00000 | materialized view "w" does not exist, skipping
DROP MATERIALIZED VIEW w;
--> ERROR | 42P01 | materialized view "w" does not exist

-- An aggregate and the one on top of it go together without CASCADE, in either order.
CREATE TABLE stacked (at timestamptz NOT NULL) WITH (tsdb.hypertable, tsdb.partition_column = 'at');
CREATE MATERIALIZED VIEW below WITH (tsdb.continuous) AS SELECT time_bucket('1 hour', at) AS at, count(*) FROM stacked GROUP BY 1 WITH NO DATA;
CREATE MATERIALIZED VIEW above WITH (tsdb.continuous) AS SELECT time_bucket('1 day', at) AS at, sum(count) FROM below GROUP BY 1 WITH NO DATA;
BEGIN;
DROP MATERIALIZED VIEW above, below;
ROLLBACK;
DROP MATERIALIZED VIEW below, above;
DROP TABLE stacked;
