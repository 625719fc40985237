-- Rows that are loaded straight into the columnstore.

SET timescaledb.enable_compression_ratio_warnings = off;
CREATE TYPE sort AS ENUM ('warm', 'cold');
CREATE TABLE loaded (at timestamptz NOT NULL, sort sort, host inet) WITH (tsdb.hypertable, tsdb.partition_column = 'at');
CREATE VIEW states AS SELECT _timescaledb_functions.chunk_status_text(c) FROM show_chunks('loaded') AS c;
CREATE FUNCTION times(day timestamptz) RETURNS SETOF timestamptz LANGUAGE sql AS 'SELECT day + i * interval ''1 minute'' FROM generate_series(1, 20) AS i';
SET timescaledb.enable_direct_compress_insert = on;
INSERT INTO loaded VALUES ('2025-01-01');
--> WARNING | 01000 | disabling direct compress because of too small batch size
--> 1 rows
INSERT INTO loaded SELECT times('2025-02-01');
--> 20 rows
SET timescaledb.enable_direct_compress_insert_client_sorted = on;
INSERT INTO loaded SELECT times('2025-03-01');
--> 20 rows
TABLE states;
--> (chunk_status_text _text)
--> {}
--> {COMPRESSED,UNORDERED}
--> {COMPRESSED}

-- Converting sorts what is unordered.
SELECT count(compress_chunk(c)) FROM show_chunks('loaded') AS c;
--> NOTICE | 42710 | chunk "_hyper_N_N_chunk" is already converted to columnstore
--> (count int8)
--> 3
TABLE states;
--> (chunk_status_text _text)
--> {COMPRESSED}
--> {COMPRESSED}
--> {COMPRESSED}

-- A rollback takes the conversion back, and keys keep rows in the row store.
BEGIN;
INSERT INTO loaded SELECT times('2025-04-01');
--> 20 rows
ROLLBACK;
CREATE UNIQUE INDEX once ON loaded (at);
INSERT INTO loaded SELECT times('2025-04-01');
--> WARNING | 01000 | disabling direct compress because the destination table has unique constraints
--> 20 rows
TABLE states;
--> (chunk_status_text _text)
--> {COMPRESSED}
--> {COMPRESSED}
--> {COMPRESSED}
--> {}
RESET timescaledb.enable_direct_compress_insert;
RESET timescaledb.enable_direct_compress_insert_client_sorted;

-- Enums and network addresses are space dimensions like other types.
DROP INDEX once;
SELECT created FROM add_dimension('loaded', 'sort', 2);
--> (created bool)
--> t
SELECT created FROM add_dimension('loaded', 'host', 2);
--> (created bool)
--> t
INSERT INTO loaded VALUES ('2026-01-01', 'warm', '10.0.0.1'), ('2026-01-01', 'cold', '::1');
--> 2 rows
SELECT host FROM loaded WHERE sort = 'cold' AND host = '::1';
--> (host inet)
--> ::1

-- A refresh converts the chunks that it writes.
CREATE TABLE raw (at date NOT NULL);
SELECT created FROM create_hypertable('raw', by_range('at'));
--> (created bool)
--> t
INSERT INTO raw VALUES ('2020-01-01'), ('2021-01-01');
--> 2 rows
CREATE MATERIALIZED VIEW daily WITH (tsdb.continuous) AS SELECT time_bucket('1 day', at) AS day, count(*) FROM raw GROUP BY 1 WITH NO DATA;
ALTER MATERIALIZED VIEW daily SET (tsdb.columnstore, tsdb.orderby = 'day');
CALL refresh_continuous_aggregate('daily', NULL, '2020-06-01');
SET timescaledb.enable_direct_compress_on_cagg_refresh = on;
CALL refresh_continuous_aggregate('daily', NULL, NULL);
SELECT _timescaledb_functions.chunk_status(c) FROM show_chunks('daily') AS c;
--> (chunk_status int4)
--> 0
--> 1
