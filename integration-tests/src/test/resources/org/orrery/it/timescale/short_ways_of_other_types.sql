-- The short ways over chunks also serve dates, whole numbers and UUIDs as times, and smallint and numeric as keys.
CREATE TABLE plain AS SELECT to_uuidv7_boundary(at) AS id, at, date '1960-01-01' + n AS day, extract(epoch FROM at)::int8 AS epoch,
  (n % 4)::int2 AS device, (ARRAY[1.0, 1.00, 1e30, 'NaN'])[n % 4 + 1] AS account
  FROM generate_series(0, 19999) n, LATERAL (SELECT timestamptz '2026-03-25' + n * interval '1 minute') x(at);
--> 20000 rows
CREATE TABLE by_day (LIKE plain);
CREATE TABLE by_epoch (LIKE plain);
CREATE TABLE by_id (LIKE plain);
CREATE TABLE by_instant (LIKE plain);
CREATE INDEX ON by_instant (device);
SELECT count(*) FROM create_hypertable('by_day', by_range('day', interval '4000 days')), create_hypertable('by_epoch', by_range('epoch', 259200)) e,
  create_hypertable('by_id', by_range('id', interval '3 days')) i, create_hypertable('by_instant', by_range('at', interval '3 days')) a;
--> (count int8)
--> 1
INSERT INTO by_day SELECT * FROM plain;
--> 20000 rows
INSERT INTO by_epoch SELECT * FROM plain;
--> 20000 rows
INSERT INTO by_id SELECT * FROM plain;
--> 20000 rows
INSERT INTO by_instant SELECT * FROM plain;
--> 20000 rows

-- The answer of a query of $t, and whether the plain table has the same, and whether less than half the rows were read.
CREATE FUNCTION short_way(relation name, query text, OUT answer text, OUT same bool, OUT few bool) LANGUAGE plpgsql AS $$
DECLARE
  before bigint := (SELECT seq_tup_read + coalesce(idx_tup_fetch, 0) FROM pg_stat_xact_all_tables WHERE relid = relation::regclass);
  wanted text;
BEGIN
  query := format('SELECT array(SELECT x::text FROM (%s) x ORDER BY 1)', query);
  EXECUTE replace(query, '$t', relation) INTO answer;
  EXECUTE replace(query, '$t', 'plain') INTO wanted;
  SELECT answer = wanted, seq_tup_read + coalesce(idx_tup_fetch, 0) - before < 10000 INTO same, few
    FROM pg_stat_xact_all_tables WHERE relid = relation::regclass;
END $$;
SET timezone = 'Europe/Berlin';

-- Dates that are made timestamps.
SELECT w.* FROM unnest(ARRAY[$$date_trunc('month', day) >= '2014-09-01'$$, $$day::timestamp > '2014-09-01'$$,
  $$day::timestamptz <= '1960-02-01'$$, $$day + interval '1 month' < '1960-03-01'$$, $$day - interval '1 hour' > '2014-09-01'$$,
  $$day IN (timestamp '2014-09-01', timestamp '2014-09-02 12:00')$$]) c,
  short_way('by_day', 'SELECT count(device) FROM $t WHERE ' || c) w;
--> (answer text, same bool, few bool)
--> {(33)} | t | t
--> {(32)} | t | t
--> {(32)} | t | t
--> {(31)} | t | t
--> {(32)} | t | t
--> {(1)} | t | t

-- Whole numbers that count time.
SELECT w.* FROM unnest(ARRAY[$$epoch >= extract(epoch FROM timestamptz '2026-04-07 12:00+00')$$, 'epoch * 1000 >= 1775563200000',
  'epoch / 60 = 29592720', '1775563200 - epoch <= 0', $$timestamptz 'epoch' + epoch * interval '1 s' >= '2026-04-07 12:00+00'$$,
  'time_bucket(3600, epoch) <= (SELECT 1774400400)']) c,
  short_way('by_epoch', 'SELECT count(device) FROM $t WHERE ' || c) w;
--> (answer text, same bool, few bool)
--> {(560)} | t | t
--> {(560)} | t | t
--> {(1)} | t | t
--> {(560)} | t | t
--> {(560)} | t | t
--> {(120)} | t | t

-- Lists of rounded times.
SELECT w.* FROM unnest(ARRAY[$$at::date IN ('2026-03-29', '2026-03-30')$$, $$at::date = ANY ('{NULL,2026-03-29}')$$, $$at::date = ANY ('{}')$$,
  $$time_bucket('1 hour', at) IN ('2026-03-29', '2026-03-30')$$, 'extract(year FROM at) IN (2024, 2025)']) c,
  short_way('by_instant', 'SELECT count(device) FROM $t WHERE ' || c) w;
--> (answer text, same bool, few bool)
--> {(2820)} | t | t
--> {(1380)} | t | t
--> {(0)} | t | t
--> {(120)} | t | t
--> {(0)} | t | t

-- A series that is joined to rounded times, also where clocks change, and before and after all rows.
SELECT w.* FROM unnest(ARRAY[$$date_trunc('hour', at) = g$$, 'at::date = g::date', $$time_bucket('1 day', at, 'Europe/Berlin') = g$$]) c,
  unnest(ARRAY[$$'2026-03-29', '2026-03-29 05:00'$$, $$'2026-03-24', '2026-03-25 02:00'$$, $$'2026-04-07 22:00', '2026-04-09'$$]) r,
  short_way('by_instant', format($$SELECT count(device) FROM generate_series(timestamptz %s, '1 hour') g LEFT JOIN $t ON %s$$, r, c)) w ORDER BY c, r;
--> (answer text, same bool, few bool)
--> {(4140)} | t | t
--> {(6900)} | t | t
--> {(2800)} | t | t
--> {(120)} | t | t
--> {(300)} | t | t
--> {(80)} | t | t
--> {(1380)} | t | t
--> {(1380)} | t | t
--> {(0)} | t | t
SELECT * FROM short_way('by_day', $$SELECT sum(n) FROM generate_series(date '1990-01-01', '1990-03-01', '1 month') g
  LEFT JOIN (SELECT date_trunc('month', day) AS month, count(*) AS n FROM $t GROUP BY 1) x ON month = g$$);
--> (answer text, same bool, few bool)
--> {(90)} | t | t
SELECT * FROM short_way('by_epoch', 'SELECT count(device) FROM $t WHERE epoch / 3600 IN (SELECT generate_series(492900, 492902))');
--> (answer text, same bool, few bool)
--> {(180)} | t | t

-- A smallint among wider numbers.
CREATE TABLE wide_devices AS SELECT generate_series(0, 3)::int8 AS device;
--> 4 rows
CREATE TABLE numbered (device int2 PRIMARY KEY);
INSERT INTO numbered SELECT generate_series(-10000, 9999);
--> 20000 rows
SELECT w.* FROM unnest(ARRAY['device IN (1, 2)', 'device IN (1, 65538, NULL)', 'device IN (1::int8, 2::int8)']) c,
  short_way('numbered', 'SELECT DISTINCT device FROM $t WHERE ' || c) w;
--> (answer text, same bool, few bool)
--> {(1),(2)} | t | t
--> {(1)} | t | t
--> {(1),(2)} | t | t
SELECT * FROM short_way('numbered', 'SELECT DISTINCT device FROM $t LEFT JOIN wide_devices USING (device) WHERE device = 1');
--> (answer text, same bool, few bool)
--> {(1)} | t | t

-- The newest row by a UUID, and of numeric keys, which may be equal and look different.
SELECT * FROM short_way('by_id', 'SELECT DISTINCT ON (device) device, epoch FROM $t ORDER BY device, id DESC');
--> (answer text, same bool, few bool)
--> {"(0,1775596560)","(1,1775596620)","(2,1775596680)","(3,1775596740)"} | t | t
SELECT * FROM short_way('by_instant', 'SELECT DISTINCT ON (account) epoch FROM $t ORDER BY account, at DESC');
--> (answer text, same bool, few bool)
--> {(1775596620),(1775596680),(1775596740)} | t | t
SELECT * FROM short_way('by_instant', 'SELECT max(epoch) FROM (SELECT last(epoch, at) AS epoch FROM $t WHERE scale(account) = 1 GROUP BY account) x');
--> (answer text, same bool, few bool)
--> {(1775596560)} | t | t
RESET timezone;
