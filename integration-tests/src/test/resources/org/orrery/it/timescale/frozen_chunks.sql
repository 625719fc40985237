-- Nobody changes the rows of frozen chunks.

CREATE TABLE m (time timestamptz NOT NULL, value int);
SELECT created FROM create_hypertable('m', 'time', chunk_time_interval => interval '1 day');
--> (created bool)
--> t
INSERT INTO m SELECT timestamptz '2026-01-01' + i * interval '1 hour', i FROM generate_series(0, 47) AS i;
--> 48 rows
ALTER TABLE m SET (timescaledb.compress);
CREATE FUNCTION first() RETURNS regclass LANGUAGE sql AS 'SELECT show_chunks(''m'') LIMIT 1';
SELECT compress_chunk(first()) IS NOT NULL;
--> (?column? bool)
--> t
SELECT _timescaledb_functions.freeze_chunk(first());
--> (freeze_chunk bool)
--> t
SELECT _timescaledb_functions.chunk_status_text(first());
--> (chunk_status_text _text)
--> {COMPRESSED,FROZEN}
INSERT INTO m VALUES ('2026-01-01', 1);
--> ERROR | 55000 | cannot INSERT into frozen chunk "_hyper_N_N_chunk"
INSERT INTO m VALUES ('2026-01-02', 1), ('2026-01-01', 1) ON CONFLICT DO NOTHING;
--> ERROR | 55000 | cannot INSERT into frozen chunk "_hyper_N_N_chunk"
INSERT INTO m VALUES ('2026-01-02', 100), ('2026-01-03', 101);
--> 2 rows
UPDATE m SET value = 0 WHERE time < '2026-01-02';
--> ERROR | 55000 | cannot update/delete rows from chunk "_hyper_N_N_chunk" as it is frozen
UPDATE m SET time = '2026-01-01' WHERE value = 100;
--> ERROR | 55000 | cannot INSERT into frozen chunk "_hyper_N_N_chunk"
UPDATE m SET value = 0 WHERE value = 100;
--> 1 rows
DELETE FROM m WHERE value = 5;
--> ERROR | 55000 | cannot update/delete rows from chunk "_hyper_N_N_chunk" as it is frozen
DELETE FROM m WHERE value = 30;
--> 1 rows
SELECT decompress_chunk(first());
--> ERROR | 55000 | decompress_chunk not permitted on frozen chunk "_hyper_N_N_chunk"
SELECT drop_chunks('m', timestamptz '2026-01-02');
--> ERROR | 55000 | drop_chunk not permitted on frozen chunk "_hyper_N_N_chunk"
DO $$ BEGIN EXECUTE 'DROP TABLE ' || first(); END $$;
--> ERROR | 55000 | drop_chunk not permitted on frozen chunk "_hyper_N_N_chunk"
DO $$ BEGIN EXECUTE 'TRUNCATE ' || first(); END $$;
--> ERROR | 55000 | cannot update/delete rows from chunk "_hyper_N_N_chunk" as it is frozen
SELECT count(*), sum(value) FROM m;
--> (count int8, sum int8)
--> 49 | 1199
SELECT _timescaledb_functions.unfreeze_chunk(first());
--> (unfreeze_chunk bool)
--> t
DELETE FROM m WHERE value = 5;
--> 1 rows
INSERT INTO m VALUES ('2026-01-01', 1);
--> 1 rows
SELECT count(*), sum(value) FROM m;
--> (count int8, sum int8)
--> 49 | 1195

-- The columnstore policy passes over frozen chunks.
SET timescaledb.enable_compression_ratio_warnings = off;
SET client_min_messages = warning;
SELECT count(decompress_chunk(c)) FROM show_chunks('m') AS c;
--> (count int8)
--> 1
SELECT _timescaledb_internal.freeze_chunk(first());
--> WARNING | 01000 | function _timescaledb_internal.freeze_chunk(regclass) is deprecated and has been moved to _timescaledb_functions schema. this compatibility function will be removed in a future version.
--> (freeze_chunk bool)
--> t
DO $$ DECLARE config jsonb := jsonb_build_object('compress_after', '1 day', 'hypertable_id', (SELECT hypertable_id FROM _timescaledb_functions.show_chunk(first()))); BEGIN CALL _timescaledb_functions.policy_compression(0, config); END $$;
SELECT is_compressed FROM timescaledb_information.chunks WHERE hypertable_name = 'm' ORDER BY range_start;
--> (is_compressed bool)
--> f
--> t
--> t

-- A frozen chunk does not take the rows of its neighbour. Late rows do not count as converted.
CREATE TABLE cold (at int NOT NULL) WITH (tsdb.hypertable, tsdb.partition_column = 'at', tsdb.chunk_interval = 10, tsdb.columnstore = false);
ALTER TABLE cold SET (tsdb.columnstore, tsdb.compress_chunk_interval = '20');
INSERT INTO cold VALUES (1), (11);
--> 2 rows
SELECT _timescaledb_functions.freeze_chunk(compress_chunk(c)) FROM show_chunks('cold', older_than => 10) AS c;
--> (freeze_chunk bool)
--> t
SELECT compress_chunk(c) = c AS stays FROM show_chunks('cold', newer_than => 10) AS c;
--> (stays bool)
--> t
INSERT INTO cold VALUES (12);
--> 1 rows
SELECT numrows_pre_compression FROM show_chunks('cold') AS c JOIN _timescaledb_catalog.compression_chunk_size ON chunk_id = _timescaledb_functions.chunk_id_from_relid(c);
--> (numrows_pre_compression int8)
--> 1
--> 1
