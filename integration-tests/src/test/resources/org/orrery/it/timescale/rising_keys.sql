-- Sorts, min and max of expressions that rise with the time, and windows, read only the rows at one end.
CREATE TABLE m (time timestamptz NOT NULL, device int, value int);
SELECT table_name FROM create_hypertable('m', 'time', chunk_time_interval => interval '2 days');
--> (table_name name)
--> m
CREATE INDEX ON m (device, time);
-- In St. John's the clocks go back from 00:01 to 23:01 at 02:31 UTC.
INSERT INTO m SELECT timestamptz '2009-11-01 02:50Z' - i * interval '5 minutes', nullif(i % 4, 0), i % 7 FROM generate_series(0, 5999) i;
--> 6000 rows
CREATE TABLE plain AS SELECT * FROM m;
--> 6000 rows
CREATE TABLE keys (key text);
INSERT INTO keys VALUES ('extract(epoch FROM time)'), ($$time_bucket('1 hour', time)$$), ($$time_bucket('1 day', time, 'Asia/Tokyo')$$),
  ($$date_trunc('day', time)$$), ($$date_trunc('day', time, 'America/St_Johns')$$), ('time::date'), ('time::timestamp'),
  ($$time AT TIME ZONE 'America/St_Johns'$$), ('floor(extract(epoch FROM time) / 300)'), ($$time + interval '1 day'$$),
  ('time_bucket(NULL::interval, time)');
--> 11 rows
CREATE TABLE forms (form text);
INSERT INTO forms VALUES ('SELECT min(%1$s), max(%1$s), max(time) FROM %2$s'),
  ('SELECT max(%s) FROM %s WHERE device = 2'),
  ('SELECT %s FROM %s ORDER BY 1 DESC LIMIT 3 OFFSET 1'),
  ('SELECT %s, time FROM %s WHERE value = 3 ORDER BY 1, 2 LIMIT 3'),
  ($$SELECT %s FROM %s WHERE time > '2009-11-01 02:20Z' ORDER BY 1 LIMIT 2$$),
  ($$SELECT %s FROM %s WHERE time > '2009-11-01 02:20Z' ORDER BY 1 DESC LIMIT 20$$),
  ('SELECT l.* FROM generate_series(1, 4) d, LATERAL (SELECT %s FROM %s WHERE device = d ORDER BY 1 DESC LIMIT 1) l ORDER BY d');
--> 7 rows
CREATE VIEW compared AS
SELECT count(*) AS queries, array_agg(format(form, key, 'm')) FILTER (WHERE own.answer <> other.answer) AS wrong,
  count(*) FILTER (WHERE own.rows_read < 5000) AS reading_few
FROM keys, forms, work_of(format(form, key, 'm'), 'm') own, work_of(format(form, key, 'plain'), 'plain') other;
SET TimeZone = 'UTC';
SELECT * FROM compared;
--> (queries int8, wrong _text, reading_few int8)
--> 77 | null | 77
SET TimeZone = 'America/St_Johns';
SELECT * FROM compared;
--> (queries int8, wrong _text, reading_few int8)
--> 77 | null | 77
SELECT max(time::date), max(time)::date FROM m;
--> (max date, max date)
--> 2009-11-01 | 2009-10-31
SELECT max(time::date), min(extract(epoch FROM time)) FROM m WHERE value = -1;
--> (max date, min numeric)
--> null | null
SELECT max(time_bucket('-1 hour', time)) FROM m;
--> ERROR | 22023 | period must be greater than 0
-- The row around gives the count; keys in two directions.
SELECT n, array(SELECT extract(epoch FROM time)::int8 FROM m ORDER BY 1 DESC LIMIT n) FROM generate_series(0, 3) n;
--> (n int4, array _int8)
--> 0 | {}
--> 1 | {1257043800}
--> 2 | {1257043800,1257043500}
--> 3 | {1257043800,1257043500,1257043200}
SELECT time FROM m ORDER BY time_bucket('1 hour', time) DESC, time LIMIT 1;
--> (time timestamptz)
--> 2009-10-31 23:30:00-02:30

-- Infinite times.
BEGIN;
INSERT INTO m VALUES ('infinity', 2, 3), ('-infinity', 2, 3);
--> 2 rows
INSERT INTO plain VALUES ('infinity', 2, 3), ('-infinity', 2, 3);
--> 2 rows
SELECT queries, wrong FROM compared;
--> (queries int8, wrong _text)
--> 77 | null
ROLLBACK;

-- Windows in the opposite order, and with partitions. The table is too small for a search of neighbours.
SELECT call, direction, own.answer = other.answer AS right, own.rows_read < 5000 AS few
FROM unnest(ARRAY['lag(value, 2) OVER (ORDER BY time)', 'sum(value) OVER (ORDER BY time ROWS 3 PRECEDING)',
    'sum(value) OVER (ORDER BY time)', 'lag(value) OVER (PARTITION BY device ORDER BY time)',
    'lead(value) OVER (PARTITION BY device ORDER BY time)']) WITH ORDINALITY c (call, place),
  unnest('{ASC,DESC}'::text[]) direction,
  work_of(format('SELECT time, %s FROM m ORDER BY time %s LIMIT 6', call, direction), 'm') own,
  work_of(format('WITH w AS MATERIALIZED (SELECT time, %s FROM plain) SELECT * FROM w ORDER BY time %s LIMIT 6', call, direction), 'plain') other
ORDER BY place, direction;
--> (call text, direction text, right bool, few bool)
--> lag(value, 2) OVER (ORDER BY time) | ASC | t | t
--> lag(value, 2) OVER (ORDER BY time) | DESC | t | t
--> sum(value) OVER (ORDER BY time ROWS 3 PRECEDING) | ASC | t | t
--> sum(value) OVER (ORDER BY time ROWS 3 PRECEDING) | DESC | t | t
--> sum(value) OVER (ORDER BY time) | ASC | t | t
--> sum(value) OVER (ORDER BY time) | DESC | t | f
--> lag(value) OVER (PARTITION BY device ORDER BY time) | ASC | t | t
--> lag(value) OVER (PARTITION BY device ORDER BY time) | DESC | t | f
--> lead(value) OVER (PARTITION BY device ORDER BY time) | ASC | t | f
--> lead(value) OVER (PARTITION BY device ORDER BY time) | DESC | t | t

-- Ties over several rounds, up to infinite times, and row locks.
INSERT INTO m SELECT time, i, i % 7 FROM unnest('{-infinity, 2009-01-01Z, 2009-01-02Z, 2010-01-01Z, infinity}'::timestamptz[]) time, generate_series(1, 150) i;
--> 750 rows
TRUNCATE plain;
INSERT INTO plain SELECT * FROM m;
--> 6750 rows
SELECT count(*) AS queries, array_agg(format(form, 'm', direction, n)) FILTER (WHERE own.answer <> other.answer) AS wrong
FROM unnest(ARRAY['SELECT count(*), sum(value) FROM (SELECT * FROM %s ORDER BY time %s FETCH FIRST %s ROWS WITH TIES) x',
    'SELECT count(*), sum(device) FROM (SELECT * FROM %s WHERE value = 3 ORDER BY time %s, device FETCH FIRST %s ROWS WITH TIES) x',
    'SELECT count(*), sum(value) FROM (SELECT *, dense_rank() OVER (ORDER BY time %2$s) FROM %1$s) x WHERE dense_rank <= %3$s',
    'SELECT sum(value) FROM (SELECT * FROM %s ORDER BY time %s, device LIMIT %s FOR UPDATE) x']) form,
  unnest('{ASC,DESC}'::text[]) direction, unnest('{1, 151, 1100, 6700}'::int[]) n,
  work_of(format(form, 'm', direction, n), 'm') own, work_of(format(form, 'plain', direction, n), 'plain') other;
--> (queries int8, wrong _text)
--> 32 | null

-- Where the search for min finds no row, max does not search again.
SELECT two.answer, two.rows_read = one.rows_read AS once
FROM work_of($$SELECT min(time_bucket('1 hour', time)) FROM m WHERE value % 2 = 2$$, 'm') one,
  work_of($$SELECT min(time_bucket('1 hour', time)), max(time_bucket('1 hour', time)) FROM m WHERE value % 2 = 2$$, 'm') two;
--> (answer text, once bool)
--> {"(,)"} | t

-- Subqueries for each device of a table without an index on it: the newest buckets read one end, and
-- searches of all rows soon give way to one pass.
CREATE TABLE n (time timestamptz NOT NULL, device int, value int) WITH (tsdb.hypertable, tsdb.partition_column = 'time', tsdb.columnstore = false);
INSERT INTO n SELECT timestamptz '2009-11-01 02:50Z' - i * interval '1 minute', i % 20, i % 7 FROM generate_series(0, 49999) i;
--> 50000 rows
ANALYZE n;
TRUNCATE plain;
INSERT INTO plain SELECT * FROM n;
--> 50000 rows
SELECT place, own.answer = other.answer AS right, own.rows_read < most AS few
FROM (VALUES
    (1, 3, 50000, $$SELECT time_bucket('1 hour', time), sum(value) FROM %s WHERE device = d GROUP BY 1 ORDER BY 1 DESC LIMIT 3$$),
    (2, 21, 500000, $$SELECT sum(value) FROM %s WHERE device = d$$)) c (place, devices, most, form),
  format('SELECT * FROM generate_series(1, %s) d, LATERAL (%s) l ORDER BY 1, l', devices, form) query,
  work_of(format(query, 'n'), 'n') own, work_of(format(query, 'plain'), 'plain') other
ORDER BY place;
--> (place int4, right bool, few bool)
--> 1 | t | t
--> 2 | t | t

-- Neighbours that are near, and that a new device or partitions of one row lack.
INSERT INTO n VALUES ('2009-11-01 02:49:30Z', 99, NULL);
--> 1 rows
INSERT INTO plain VALUES ('2009-11-01 02:49:30Z', 99, NULL);
--> 1 rows
SELECT part, own.answer = other.answer AS right, own.rows_read < 25000 AS few
FROM unnest(ARRAY['value % 2 = 0 OR value IS NULL', 'nullif(device % 99, 0)', 'device', 'time']) WITH ORDINALITY c (part, place),
  format('time, lag(time, 2) OVER (PARTITION BY %s ORDER BY time)', part) calls,
  work_of(format('SELECT %s FROM n ORDER BY time DESC, 2 LIMIT 9', calls), 'n') own,
  work_of(format('WITH w AS MATERIALIZED (SELECT %s FROM plain) SELECT * FROM w ORDER BY time DESC LIMIT 9', calls), 'plain') other
ORDER BY place;
--> (part text, right bool, few bool)
--> value % 2 = 0 OR value IS NULL | t | t
--> nullif(device % 99, 0) | t | t
--> device | t | f
--> time | t | f
