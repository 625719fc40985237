-- What ANALYZE leaves about a hypertable and its chunks, and chunks of a table that the transaction has altered.

SET timescaledb.enable_compression_ratio_warnings = off;
CREATE TABLE counted (at timestamptz NOT NULL, n int) WITH (tsdb.hypertable, tsdb.partition_column = 'at');
INSERT INTO counted SELECT timestamptz '2025-01-02' + i * interval '1 day', i % 2 FROM generate_series(0, 9) AS i;
--> 10 rows
CREATE FUNCTION on_first(command text) RETURNS void LANGUAGE plpgsql AS $$ BEGIN EXECUTE format(command, (SELECT show_chunks('counted') LIMIT 1)); END $$;
CREATE VIEW tuples AS SELECT reltuples FROM show_chunks('counted') AS c JOIN pg_class ON oid = c ORDER BY c;
TABLE tuples;
--> (reltuples float4)
--> -1
--> -1
SELECT on_first('ANALYZE %s');
--> (on_first void)
-->
TABLE tuples;
--> (reltuples float4)
--> 7
--> -1
ANALYZE counted;
TABLE tuples;
--> (reltuples float4)
--> 7
--> 3
SELECT tablename, inherited, n_distinct FROM pg_stats WHERE attname = 'n' AND format('%I.%I', schemaname, tablename)::regclass IN (SELECT show_chunks('counted') UNION SELECT 'counted') ORDER BY 2;
--> (tablename name, inherited bool, n_distinct float4)
--> _hyper_N_N_chunk | f | -0.2857143
--> counted | t | -0.2

BEGIN;
ALTER TABLE counted ADD COLUMN note text DEFAULT 'none';
SELECT count(compress_chunk(c)) FROM show_chunks('counted') AS c;
--> (count int8)
--> 2
SELECT on_first('INSERT INTO %s VALUES (''2025-01-02'', 7)');
--> (on_first void)
-->
SELECT count(*), count(note) FROM counted;
--> (count int8, count int8)
--> 11 | 11
ROLLBACK;
SELECT * FROM counted ORDER BY at LIMIT 1;
--> (at timestamptz, n int4)
--> 2025-01-02 00:00:00+00 | 0

-- The information schema lists chunks as tables.
SELECT table_type, count(*) FROM information_schema.tables JOIN information_schema.columns USING (table_schema, table_name) JOIN timescaledb_information.chunks ON chunk_name = table_name WHERE hypertable_name = 'counted' GROUP BY 1;
--> (table_type varchar, count int8)
--> BASE TABLE | 4

-- The statistics views list chunks with their rows; writes are counted for the hypertable.
INSERT INTO counted VALUES ('2026-01-01', 1);
--> 1 rows
SELECT relid = 'counted'::regclass AS is_whole, n_live_tup, n_tup_ins > 0 AS has_written, analyze_count, last_analyze IS NOT NULL AS is_analyzed, last_vacuum FROM pg_stat_user_tables WHERE relid IN (SELECT show_chunks('counted') UNION SELECT 'counted') ORDER BY 1, 2;
--> (is_whole bool, n_live_tup int8, has_written bool, analyze_count int8, is_analyzed bool, last_vacuum timestamptz)
--> f | 1 | null | 0 | f | null
--> f | 3 | null | 1 | t | null
--> f | 7 | null | 2 | t | null
--> t | 0 | t | 1 | t | null
SELECT sum(pg_stat_get_live_tuples(c)) FROM show_chunks('counted') AS c;
--> (sum numeric)
--> 11
SELECT count(*) FROM show_chunks('counted') AS c JOIN pg_stat_user_indexes AS i ON i.relid = c JOIN pg_statio_user_indexes USING (indexrelid) JOIN pg_statio_user_tables AS t ON t.relid = c;
--> (count int8)
--> 3

-- Rows that are encoded only after the commit give no reason to warn of their size.
BEGIN;
SET LOCAL timescaledb.enable_compression_ratio_warnings = on;
ALTER TABLE counted ADD COLUMN note text;
SELECT count(compress_chunk(c)) FROM show_chunks('counted') AS c;
--> (count int8)
--> 3
ROLLBACK;
