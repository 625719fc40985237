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

-- Under any condition, a sort by time has the rows and the order of a sort by something equal.
CREATE FUNCTION is_odd(n int) RETURNS bool STABLE LANGUAGE plpgsql AS 'BEGIN RETURN n % 2 = 1; END';
CREATE FUNCTION values_of(rest text) RETURNS int[] LANGUAGE plpgsql AS $$
DECLARE
  found int[];
BEGIN
  EXECUTE format('SELECT array(SELECT value FROM readings %s)', rest) INTO found;
  RETURN found;
END $$;
SELECT count(*), bool_and(values_of(format('%s ORDER BY time %s, device %2$s', rest, way)) = values_of(rest || ' ORDER BY value ' || way))
  FROM unnest(ARRAY['ASC', 'DESC']) way, unnest(ARRAY['WHERE device = 3', 'WHERE device IN (0, 199) OR value % 19200 = 7',
    'WHERE device < 9 AND is_odd(value)', 'WHERE value % 50 = (SELECT count(*) FROM generate_series(1, 3))', 'WHERE value < 0',
    'JOIN generate_series(1, 30) g ON g = device', 'RIGHT JOIN generate_series(198, 200) g ON g = device']) rest;
--> (count int8, bool_and bool)
--> 14 | t
BEGIN;
DECLARE walk CURSOR FOR SELECT value FROM readings WHERE is_odd(value) ORDER BY time DESC, device DESC;
CREATE TABLE counted AS SELECT seq_tup_read AS before FROM pg_stat_xact_user_tables WHERE relid = 'readings'::regclass;
--> 1 rows
MOVE 10000 IN walk;
--> 10000 rows
FETCH walk;
--> (value int4)
--> 171999
CLOSE walk;
SELECT seq_tup_read - before < 96000 AS few FROM counted, pg_stat_xact_user_tables WHERE relid = 'readings'::regclass;
--> (few bool)
--> t
COMMIT;

-- More keys than a list holds still bound the time.
CREATE TABLE staged AS SELECT time, device FROM readings WHERE value >= 186000 OR value = 5 UNION ALL SELECT NULL, 1;
--> 6002 rows
SELECT cardinality(values_of(rest)), blocks_of('SELECT value FROM readings ' || rest) < blocks_of('SELECT time FROM readings') AS few
  FROM unnest(ARRAY['JOIN staged USING (time, device)',
    $$r JOIN staged s ON s.time = time_bucket('30 min', r.time) AND s.device = r.device AND s.device <> 5$$]) rest;
--> (cardinality int4, few bool)
--> 6001 | t
--> 5970 | t
SELECT count(*) FROM readings r WHERE NOT EXISTS (SELECT FROM staged s WHERE (s.time, s.device) = (r.time, r.device));
--> (count int8)
--> 185999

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
