-- Samples, cursors and filters read or decode only a part of a large table.
SET TimeZone = 'UTC';
CREATE EXTENSION IF NOT EXISTS tsm_system_rows;
CREATE TABLE readings (time timestamp NOT NULL, device int, value int, note text);
SELECT created FROM create_hypertable('readings', by_range('time', interval '1 day'));
--> WARNING | 01000 | column type "timestamp without time zone" used for "time" does not follow best practices | Use datatype TIMESTAMPTZ instead.
--> (created bool)
--> t
CREATE INDEX ON readings (device, time);
INSERT INTO readings SELECT timestamp '2026-01-01' + g / 200 * interval '15 min', g % 200, g, 'n' || g % 7 FROM generate_series(0, 191999) g;
--> 192000 rows
CHECKPOINT;
CREATE FUNCTION blocks_of(query text) RETURNS int LANGUAGE plpgsql AS $$
DECLARE
  plan jsonb;
BEGIN
  EXECUTE 'EXPLAIN (ANALYZE, BUFFERS, FORMAT JSON) ' || query INTO plan;
  RETURN (SELECT max(n::int) FROM jsonb_path_query(plan, '$.**."Shared Hit Blocks"') n);
END $$;

SELECT rest, blocks_of('SELECT * FROM readings ' || rest) < blocks_of('SELECT * FROM readings') / 2 AS few
  FROM unnest(ARRAY['TABLESAMPLE SYSTEM (0.2)', 'TABLESAMPLE BERNOULLI (0.01)', 'ORDER BY random() LIMIT 1',
    'WHERE value * 2 = (SELECT count(*) FROM generate_series(1, 10))', 'JOIN generate_series(1, 3) g ON g = value * 3']) rest;
--> (rest text, few bool)
--> TABLESAMPLE SYSTEM (0.2) | t
--> TABLESAMPLE BERNOULLI (0.01) | t
--> ORDER BY random() LIMIT 1 | t
--> WHERE value * 2 = (SELECT count(*) FROM generate_series(1, 10)) | t
--> JOIN generate_series(1, 3) g ON g = value * 3 | t
SELECT n, (SELECT count(DISTINCT value) FROM readings TABLESAMPLE SYSTEM_ROWS (n)) FROM unnest('{0, 7}'::int[]) n;
--> (n int4, count int8)
--> 0 | 0
--> 7 | 7
SELECT count(DISTINCT value), max(value) - min(value) > 100000 AS spread FROM readings TABLESAMPLE SYSTEM_ROWS (500);
--> (count int8, spread bool)
--> 500 | t

-- A repeatable sample has the same rows, whether they are scanned or looked up.
SELECT (SELECT sum(value) FROM readings TABLESAMPLE BERNOULLI (9) REPEATABLE (1) WHERE device = 77)
  = (SELECT sum(value) FILTER (WHERE device = 77) FROM readings TABLESAMPLE BERNOULLI (9) REPEATABLE (1)) AS same;
--> (same bool)
--> t

-- A cursor in the order of time sorts chunk after chunk, and can still change its row.
SET orrery.portion_rows = 4096;
BEGIN;
DECLARE walk CURSOR FOR SELECT value FROM readings ORDER BY time, device;
MOVE 5000 IN walk;
--> 5000 rows
UPDATE readings SET note = 'seen' WHERE CURRENT OF walk RETURNING value;
--> (value int4)
--> 4999
SELECT seq_tup_read < 192000 AS few FROM pg_stat_xact_user_tables WHERE relid = 'readings'::regclass;
--> (few bool)
--> t
MOVE 186998 IN walk;
--> 186998 rows
FETCH ALL FROM walk;
--> (value int4)
--> 191998
--> 191999
COMMIT;

-- The time gains its zone in place.
CREATE TABLE former AS SELECT pg_relation_filenode('readings') AS node;
--> 1 rows
ALTER TABLE readings ALTER time TYPE timestamptz;
INSERT INTO readings VALUES ('2026-01-11 00:30+01', 1, 1);
--> 1 rows
SELECT count(*), (SELECT node = pg_relation_filenode('readings') FROM former) AS unmoved FROM readings WHERE time >= '2026-01-10 23:30Z';
--> (count int8, unmoved bool)
--> 401 | t
SELECT count(*), max(range_end), max(primary_dimension_type::text) FROM timescaledb_information.chunks WHERE hypertable_name = 'readings';
--> (count int8, max timestamptz, max text)
--> 10 | 2026-01-11 00:00:00+00 | timestamp with time zone
