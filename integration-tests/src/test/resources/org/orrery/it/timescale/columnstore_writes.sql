-- Chunks in the columnstore are written to and read like others.

CREATE TABLE m (time timestamptz NOT NULL, device text, value int, UNIQUE (device, time));
SELECT created FROM create_hypertable('m', 'time');
--> (created bool)
--> t
INSERT INTO m SELECT timestamptz '2026-01-01' + n * interval '1 minute', 'd' || n % 3, n FROM generate_series(1, 3000) AS n;
--> 3000 rows
CREATE TABLE plain AS SELECT * FROM m;
--> 3000 rows
ALTER TABLE m SET (timescaledb.compress, timescaledb.compress_segmentby = 'device');
CREATE VIEW status AS SELECT _timescaledb_functions.chunk_status_text(chunk) FROM show_chunks('m') AS chunk;
CREATE VIEW different AS (TABLE m EXCEPT ALL TABLE plain) UNION ALL (TABLE plain EXCEPT ALL TABLE m);
SELECT count(compress_chunk(chunk)) FROM show_chunks('m') AS chunk;
--> (count int8)
--> 1
SELECT * FROM status;
--> (chunk_status_text _text)
--> {COMPRESSED}
SELECT * FROM different;
--> (time timestamptz, device text, value int4)

-- New rows make the chunk a partial one, until it is compressed again.
INSERT INTO m VALUES ('2026-01-01', 'd1', 0);
--> 1 rows
INSERT INTO plain VALUES ('2026-01-01', 'd1', 0);
--> 1 rows
SELECT * FROM status;
--> (chunk_status_text _text)
--> {COMPRESSED,PARTIAL}
SELECT count(compress_chunk(chunk)) FROM show_chunks('m') AS chunk;
--> (count int8)
--> 1
SELECT * FROM status;
--> (chunk_status_text _text)
--> {COMPRESSED}

-- A key is unique among old rows and new ones.
INSERT INTO m VALUES ('2026-01-01 00:01', 'd1', 0);
--> ERROR | 23505 | duplicate key value violates unique constraint "N_m_device_time_key"
--> detail: Key (device, "time")=(d1, 2026-01-01 00:01:00+00) already exists.
INSERT INTO m VALUES ('2026-01-01 00:01', 'd1', 0), ('2026-01-01 00:01', 'd2', 0) ON CONFLICT DO NOTHING RETURNING device;
--> (device text)
--> d2
INSERT INTO m VALUES ('2026-01-01 00:01', 'd2', 0);
--> ERROR | 23505 | duplicate key value violates unique constraint "N_m_device_time_key"
--> detail: Key (device, "time")=(d2, 2026-01-01 00:01:00+00) already exists.
INSERT INTO m VALUES ('2026-01-01 00:01', 'd1', 5), ('2026-01-01 00:01', 'd2', 6) ON CONFLICT (device, time) DO UPDATE SET value = m.value + excluded.value RETURNING device, value;
--> (device text, value int4)
--> d1 | 6
--> d2 | 6
INSERT INTO plain VALUES ('2026-01-01 00:01', 'd2', 6);
--> 1 rows
UPDATE plain SET value = 6 WHERE device = 'd1' AND time = '2026-01-01 00:01';
--> 1 rows
SELECT * FROM different;
--> (time timestamptz, device text, value int4)

-- Changes by the segment's column, by time, by any other.
UPDATE m SET value = value + 1 WHERE device = 'd1';
--> 1001 rows
UPDATE plain SET value = value + 1 WHERE device = 'd1';
--> 1001 rows
DELETE FROM m WHERE time BETWEEN '2026-01-02' AND '2026-01-02 00:59';
--> 60 rows
DELETE FROM plain WHERE time BETWEEN '2026-01-02' AND '2026-01-02 00:59';
--> 60 rows
DELETE FROM m WHERE value % 7 = 0;
--> 420 rows
DELETE FROM plain WHERE value % 7 = 0;
--> 420 rows
SELECT * FROM different;
--> (time timestamptz, device text, value int4)
-- A whole segment.
DELETE FROM m WHERE device = 'd0';
--> 841 rows
SELECT device, count(*), sum(value) FROM m GROUP BY device ORDER BY device;
--> (device text, count int8, sum int8)
--> d1 | 840 | 1260263
--> d2 | 841 | 1260270
BEGIN;
DELETE FROM m;
--> 1681 rows
SELECT count(*) FROM m;
--> (count int8)
--> 0
ROLLBACK;
SELECT count(*) FROM m;
--> (count int8)
--> 1681

-- The policy puts new rows to the others.
SELECT * FROM status;
--> (chunk_status_text _text)
--> {COMPRESSED,PARTIAL}
SELECT add_compression_policy('m', compress_after => interval '1 day', initial_start => '2100-01-01') > 0 AS added;
--> (added bool)
--> t
DO $$ BEGIN CALL run_job((SELECT job_id FROM timescaledb_information.jobs WHERE hypertable_name = 'm' AND hypertable_schema = 'columnstore_writes')); END $$;
SELECT * FROM status;
--> (chunk_status_text _text)
--> {COMPRESSED}
SELECT device, count(*), sum(value) FROM m GROUP BY device ORDER BY device;
--> (device text, count int8, sum int8)
--> d1 | 840 | 1260263
--> d2 | 841 | 1260270

-- Columns change their type only while nothing is in the columnstore; constraints and indexes come at any time.
ALTER TABLE m ALTER COLUMN value TYPE bigint;
--> ERROR | 0A000 | operation not supported on hypertables that have columnstore enabled
ALTER TABLE m ADD CONSTRAINT small CHECK (value < 10000);
CREATE INDEX ON m (value);
INSERT INTO m VALUES ('2026-01-01 12:00:01', 'd1', 10000);
--> ERROR | 23514 | new row for relation "_hyper_N_N_chunk" violates check constraint "small"
--> detail: Failing row contains (2026-01-01 12:00:01+00, d1, 10000).
ALTER TABLE m DROP COLUMN device;
--> ERROR | 0A000 | cannot drop orderby or segmentby column from a hypertable with columnstore enabled
ALTER TABLE m RENAME COLUMN device TO name;
SELECT segmentby FROM timescaledb_information.hypertable_columnstore_settings WHERE hypertable = 'm'::regclass;
--> (segmentby text)
--> name
SELECT count(decompress_chunk(chunk)) FROM show_chunks('m') AS chunk;
--> (count int8)
--> 1
SELECT * FROM status;
--> (chunk_status_text _text)
--> {}
DROP VIEW different;
ALTER TABLE m ALTER COLUMN value TYPE bigint;
SELECT name, count(*), sum(value) FROM m GROUP BY name ORDER BY name;
--> (name text, count int8, sum numeric)
--> d1 | 840 | 1260263
--> d2 | 841 | 1260270

-- Many new keys are looked for in a block of texts, and a few of them in a block that has only NULLs.
CREATE TABLE untagged (time timestamptz NOT NULL, tag text, site int, UNIQUE (time, tag));
SELECT created FROM create_hypertable('untagged', by_range('time'));
--> (created bool)
--> t
ALTER TABLE untagged SET (timescaledb.compress, timescaledb.compress_segmentby = 'site');
INSERT INTO untagged SELECT timestamptz '2024-01-01' + i % 1024 * interval '1 s', CASE WHEN i < 1024 THEN 'tag ' || i % 2 END, i / 1024 FROM generate_series(0, 1033) i;
--> 1034 rows
SELECT count(compress_chunk(c)) FROM show_chunks('untagged') c;
--> (count int8)
--> 1
INSERT INTO untagged SELECT timestamptz '2024-01-01' + i * interval '1 s', 'tag 1', 2 FROM generate_series(0, 99) i ON CONFLICT DO NOTHING;
--> 50 rows
