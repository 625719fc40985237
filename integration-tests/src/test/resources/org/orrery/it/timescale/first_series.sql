-- A page of groups or joins in the order of a hypertable's indexed column reads the first series only.
CREATE TABLE visits (time timestamptz NOT NULL, guest int, page text, id int);
CREATE INDEX ON visits (guest, time);
CREATE INDEX ON visits (page);
SELECT created FROM create_hypertable('visits', 'time');
--> (created bool)
--> t
INSERT INTO visits SELECT timestamptz '2024-01-05' + g * interval '10 s', g % 9973, 'p' || g % 7001, g FROM generate_series(1, 100000) g;
--> 100000 rows
CREATE TABLE guests AS SELECT g AS guest, g % 7 AS kind FROM generate_series(0, 9999) g;
--> 10000 rows
CHECKPOINT;
DELETE FROM visits WHERE guest = 1 OR id = 2;
--> 12 rows
INSERT INTO visits VALUES ('2024-01-06', -4, 'p1', 0), ('2024-01-14', 2, 'q', 0);
--> 2 rows
CREATE TABLE queries (number serial, query text);
INSERT INTO queries (query) VALUES
  ('SELECT guest, count(*) FROM visits GROUP BY 1 ORDER BY 1 LIMIT 3'),
  ('SELECT guest, count(*) FROM visits GROUP BY 1 ORDER BY 1 DESC LIMIT 2'),
  ('SELECT guest, count(*) FROM visits WHERE id % 40 = 0 GROUP BY 1 ORDER BY 1 LIMIT 3'),
  ('SELECT guest, id % 2, count(*) FROM visits GROUP BY 1, 2 ORDER BY 1, 2 LIMIT 2 OFFSET 2'),
  ('SELECT DISTINCT page FROM visits ORDER BY 1 DESC NULLS LAST LIMIT 3'),
  ('SELECT DISTINCT ON (guest) guest, id FROM visits ORDER BY guest, time DESC LIMIT 3'),
  ('SELECT v.id, kind FROM visits v JOIN guests g USING (guest) ORDER BY v.guest, time LIMIT 2');
--> 7 rows
SELECT number, answer, rows_read < 10000 AS few FROM queries, work_of(query, 'visits') ORDER BY 1;
--> (number serial, answer text, few bool)
--> 1 | {"(-4,1)","(0,10)","(2,11)"} | t
--> 2 | {"(9972,10)","(9971,10)"} | t
--> 3 | {"(-4,1)","(2,2)","(3,1)"} | t
--> 4 | {"(0,1,5)","(2,0,6)"} | t
--> 5 | {(q),(p999),(p998)} | t
--> 6 | {"(-4,0)","(0,99730)","(2,99732)"} | t
--> 7 | {"(9973,0)","(19946,0)"} | t

-- NULL comes first, and the first series give no row.
BEGIN;
INSERT INTO visits VALUES ('2024-01-06', NULL, NULL, 0), ('2024-01-06', 1, 'z', 0);
--> 2 rows
DELETE FROM visits WHERE guest < 1;
--> 11 rows
SELECT number, answer FROM queries, work_of(query, 'visits') ORDER BY 1;
--> (number serial, answer text)
--> 1 | {"(1,1)","(2,11)","(3,11)"}
--> 2 | {"(,1)","(9972,10)"}
--> 3 | {"(1,1)","(2,2)","(3,1)"}
--> 4 | {"(2,1,5)","(3,0,5)"}
--> 5 | {(z),(q),(p999)}
--> 6 | {"(1,0)","(2,99732)","(3,99733)"}
--> 7 | {"(0,1)","(9975,2)"}
SELECT guest FROM visits GROUP BY 1 HAVING min(id) > 9000 ORDER BY 1 LIMIT 1;
--> (guest int4)
--> 9001
ROLLBACK;

-- A join hands its keys through DISTINCT ON.
SELECT answer, rows_read < 10000 AS few FROM work_of('SELECT id FROM (SELECT DISTINCT ON (guest) * FROM visits ORDER BY guest, time DESC) v
  JOIN (VALUES (5), (77)) g (guest) USING (guest) ORDER BY 1', 'visits');
--> (answer text, few bool)
--> {(99735),(99807)} | t

-- The ends of the time among the rows that meet a condition.
SELECT min(time), max(time) FROM visits WHERE id % 100 = 7;
--> (min timestamptz, max timestamptz)
--> 2024-01-05 00:01:10+00 | 2024-01-16 13:31:10+00
SELECT max(time) FROM visits WHERE time < '2024-01-08';
--> (max timestamptz)
--> 2024-01-07 23:59:50+00
SELECT max(time) FROM visits WHERE id % 90000 = 77777;
--> (max timestamptz)
--> 2024-01-14 00:02:50+00
