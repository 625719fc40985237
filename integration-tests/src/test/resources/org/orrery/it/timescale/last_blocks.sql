-- ORDER BY with LIMIT where blocks come in the reverse of the order, or tie.
SET TimeZone = 'UTC';
CREATE TABLE log (id int, at timestamptz, late int, falling int);
INSERT INTO log SELECT g, timestamptz '2024-01-05' + g * interval '1 s', CASE WHEN g % 3 > 0 THEN g END, -g FROM generate_series(1, 120000) g;
--> 120000 rows
CREATE TABLE readings (time timestamptz NOT NULL, device int, id int);
CREATE INDEX ON readings (device, time);
SELECT created FROM create_hypertable('readings', 'time');
--> (created bool)
--> t
INSERT INTO readings SELECT at, id % 100, id FROM log WHERE id < 120000;
--> 119999 rows
CREATE TABLE beats (LIKE readings INCLUDING INDEXES);
SELECT created FROM create_hypertable('beats', 'time');
--> (created bool)
--> t
INSERT INTO beats SELECT date_bin('100 s', at, '2024-01-05'), id % 100, id FROM log WHERE id < 120000;
--> 119999 rows
CHECKPOINT;

SELECT query, answer, rows_read < 20000 AS few FROM unnest(ARRAY['ORDER BY at DESC', 'ORDER BY falling', 'ORDER BY late DESC NULLS LAST',
    'WHERE id % 100 = 1 ORDER BY at DESC', 'WHERE at < ''2024-01-06'' ORDER BY at DESC']) query,
  work_of('SELECT id FROM log ' || query || ' LIMIT 3', 'log');
--> (query text, answer text, few bool)
--> ORDER BY at DESC | {(120000),(119999),(119998)} | t
--> ORDER BY falling | {(120000),(119999),(119998)} | t
--> ORDER BY late DESC NULLS LAST | {(119999),(119998),(119996)} | t
--> WHERE id % 100 = 1 ORDER BY at DESC | {(119901),(119801),(119701)} | t
--> WHERE at < '2024-01-06' ORDER BY at DESC | {(86399),(86398),(86397)} | t
-- Guesses that too few rows reach, also with NULLs in their place.
SELECT query, answer FROM unnest(ARRAY['WHERE id % 5000 = 1 ORDER BY at DESC', 'WHERE id % 50000 = 1 ORDER BY at DESC',
    'WHERE id % 3 = 0 OR id + 0 < 9 ORDER BY late DESC NULLS LAST', 'ORDER BY late DESC, id']) query,
  work_of('SELECT id FROM log ' || query || ' LIMIT 3', 'log');
--> (query text, answer text)
--> WHERE id % 5000 = 1 ORDER BY at DESC | {(115001),(110001),(105001)}
--> WHERE id % 50000 = 1 ORDER BY at DESC | {(100001),(50001),(1)}
--> WHERE id % 3 = 0 OR id + 0 < 9 ORDER BY late DESC NULLS LAST | {(8),(7),(5)}
--> ORDER BY late DESC, id | {(3),(6),(9)}
BEGIN;
DELETE FROM log WHERE id > 110000;
--> 10000 rows
INSERT INTO log VALUES (0, 'infinity'), (-1, '-infinity');
--> 2 rows
SELECT id FROM log ORDER BY at DESC LIMIT 3;
--> (id int4)
--> 0
--> 110000
--> 109999
SELECT id FROM log ORDER BY at LIMIT 1;
--> (id int4)
--> -1
ROLLBACK;

-- Series that report one after the other, and series that report together.
SELECT query, answer, rows_read < 20000 AS few FROM unnest(ARRAY['id FROM readings ORDER BY time DESC', 'id FROM readings ORDER BY time',
    'lag(id) OVER (PARTITION BY device ORDER BY time) FROM readings ORDER BY device, time']) query,
  work_of('SELECT ' || query || ' LIMIT 3', 'readings');
--> (query text, answer text, few bool)
--> id FROM readings ORDER BY time DESC | {(119999),(119998),(119997)} | t
--> id FROM readings ORDER BY time | {(1),(2),(3)} | t
--> lag(id) OVER (PARTITION BY device ORDER BY time) FROM readings ORDER BY device, time | {(),(100),(200)} | t
SELECT answer, rows_read < 20000 AS few FROM work_of('SELECT time::time FROM beats ORDER BY beats.time DESC LIMIT 3', 'beats');
--> (answer text, few bool)
--> {(09:18:20),(09:18:20),(09:18:20)} | t
SELECT id FROM beats ORDER BY time DESC, device DESC LIMIT 3;
--> (id int4)
--> 119999
--> 119998
--> 119997
SELECT id FROM readings WHERE time < '2024-01-06' ORDER BY time DESC LIMIT 3;
--> (id int4)
--> 86399
--> 86398
--> 86397
-- Pages of tied rows fit together.
SELECT count(DISTINCT id) FROM ((SELECT id FROM beats ORDER BY time DESC LIMIT 5)
  UNION ALL (SELECT id FROM beats ORDER BY time DESC LIMIT 5 OFFSET 5)) pages;
--> (count int8)
--> 10

-- A cursor gives its first rows before it sorts the others.
BEGIN;
DECLARE newest CURSOR FOR SELECT id FROM readings ORDER BY time DESC;
MOVE 125 IN newest;
--> 125 rows
FETCH 5 FROM newest;
--> (id int4)
--> 119874
--> 119873
--> 119872
--> 119871
--> 119870
COMMIT;
-- Not if a SET may change them.
BEGIN;
SET app.rest = 1;
DECLARE odd CURSOR FOR SELECT id FROM readings WHERE id % 2 = current_setting('app.rest')::int ORDER BY time DESC;
MOVE 1 IN odd;
--> 1 rows
SET app.rest = 0;
MOVE 200 IN odd;
--> 200 rows
FETCH odd;
--> (id int4)
--> 119597
ROLLBACK;

-- After some runs a subquery's join keeps the readings and scans the other table, which their bound says nothing of.
CREATE TABLE marks AS SELECT g AS id, g % 50 AS kind FROM generate_series(1, 20000) g;
--> 20000 rows
CHECKPOINT;
SELECT sum((SELECT r.id FROM readings r JOIN marks m ON m.id = r.id WHERE m.kind = n % 50 ORDER BY r.time DESC LIMIT 1))
  FROM generate_series(1, 100) n;
--> (sum int8)
--> 1997550
