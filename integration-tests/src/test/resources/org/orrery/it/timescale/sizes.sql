-- Sizes and counts.

CREATE TABLE m (time timestamptz NOT NULL, dev text, value float8) WITH (tsdb.hypertable, tsdb.partition_column = 'time', tsdb.chunk_interval = '1 day');
CREATE INDEX m_value ON m (value);
CREATE TABLE plain (id int);
SELECT hypertable_size('m'), approximate_row_count('m'), approximate_row_count('plain');
--> (hypertable_size int8, approximate_row_count int8, approximate_row_count int8)
--> 0 | 0 | 0
INSERT INTO m SELECT timestamptz '2026-01-01' + n * interval '1 minute', 'd', n FROM generate_series(0, 2999) AS n;
--> 3000 rows
SELECT approximate_row_count('m');
--> (approximate_row_count int8)
--> 3000
SELECT hypertable_size('m') > 0 AS has_size, hypertable_size('plain'), hypertable_approximate_size('m') > 0 AS has_approximate_size;
--> (has_size bool, hypertable_size int8, has_approximate_size bool)
--> t | null | t
SELECT table_bytes > 0 AS table, toast_bytes, total_bytes = table_bytes + index_bytes AS total, node_name FROM hypertable_detailed_size('m');
--> (table bool, toast_bytes int8, total bool, node_name name)
--> t | 0 | t | null
SELECT table_bytes > 0 AS table, toast_bytes FROM hypertable_approximate_detailed_size('m');
--> (table bool, toast_bytes int8)
--> t | 0
SELECT chunk_schema, chunk_name, total_bytes > 0 AS has_size, node_name FROM chunks_detailed_size('m') ORDER BY chunk_name;
--> (chunk_schema name, chunk_name name, has_size bool, node_name name)
--> _timescaledb_internal | _hyper_N_N_chunk | t | null
--> _timescaledb_internal | _hyper_N_N_chunk | t | null
--> _timescaledb_internal | _hyper_N_N_chunk | t | null
SELECT count(*) FROM chunks_detailed_size('plain');
--> (count int8)
--> 0
SELECT count(compress_chunk(c)) FROM show_chunks('m') AS c;
--> (count int8)
--> 3
SELECT hypertable_index_size('m_value') > 0 AS has_size, hypertable_index_size('m_time_idx');
--> (has_size bool, hypertable_index_size int8)
--> t | 0
SELECT hypertable_index_size('m');
--> (hypertable_index_size int8)
--> null
SELECT sum(total_bytes) = hypertable_size('m') AS all_chunks FROM chunks_detailed_size('m');
--> (all_chunks bool)
--> t
SELECT approximate_row_count('m'), pg_total_relation_size('m') > 0 AS has_size;
--> (approximate_row_count int8, has_size bool)
--> 3000 | t

-- The same from TimescaleDB's internal views.
SELECT chunk_name, heap_bytes, compressed_total_size > 0 AS has_size FROM _timescaledb_internal.hypertable_chunk_local_size WHERE hypertable_schema = current_schema;
--> (chunk_name name, heap_bytes int8, has_size bool)
--> _hyper_N_N_chunk | 0 | t
--> _hyper_N_N_chunk | 0 | t
--> _hyper_N_N_chunk | 0 | t
SELECT compression_status, sum(uncompressed_total_size) > sum(compressed_total_size) AS is_smaller FROM _timescaledb_internal.compressed_chunk_stats WHERE hypertable_schema = current_schema GROUP BY 1;
--> (compression_status text, is_smaller bool)
--> Compressed | t
SELECT sum(numrows_pre_compression) FROM _timescaledb_catalog.compression_chunk_size AS s JOIN _timescaledb_catalog.chunk AS c ON c.id = chunk_id JOIN _timescaledb_catalog.hypertable AS h ON h.id = hypertable_id WHERE h.schema_name = current_schema;
--> (sum numeric)
--> 3000

-- Sizes that were asked for follow an index that goes and comes.
DROP INDEX m_value;
SELECT index_bytes FROM hypertable_detailed_size('m');
--> (index_bytes int8)
--> 0
CREATE INDEX m_value ON m (value);
SELECT hypertable_index_size('m_value') > 0 AS has_size;
--> (has_size bool)
--> t

-- PostgreSQL's functions count the files of indexes as TimescaleDB's do.
SELECT pg_relation_size('m_value') = hypertable_index_size('m_value') AS of_index, pg_indexes_size('m') = index_bytes AS of_indexes,
  pg_table_size('m') = table_bytes AS of_table, pg_total_relation_size('m') = total_bytes AS of_all FROM hypertable_detailed_size('m');
--> (of_index bool, of_indexes bool, of_table bool, of_all bool)
--> t | t | t | t
SELECT sum(pg_relation_size(indexrelid)) = pg_indexes_size('m') AS of_chunks FROM pg_index WHERE indrelid IN (SELECT show_chunks('m'));
--> (of_chunks bool)
--> t
SELECT sum(index_bytes + compressed_index_size) = pg_indexes_size('m') AS of_view FROM _timescaledb_internal.hypertable_chunk_local_size
  WHERE hypertable_schema = 'sizes' AND hypertable_name = 'm';
--> (of_view bool)
--> t
