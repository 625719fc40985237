-- Dates beside timestamps, aggregates of distinct values, and frames that move over doubles.

CREATE TABLE days (id int, day date, kind text, amount float8, odd float8);
CREATE INDEX ON days (day);
INSERT INTO days SELECT i, date '1999-12-01' + i / 50, nullif('k' || i % 4, 'k3'), nullif(i * 7 % 101, 3) / 4.0, CASE i WHEN 2500 THEN 'Infinity' WHEN 1500 THEN 1e300 ELSE i END FROM generate_series(1, 3000) i;
--> 3000 rows
INSERT INTO days VALUES (0, 'infinity'), (-1, '-infinity'), (-2, NULL);
--> 3 rows
CHECKPOINT;

SELECT count(*) FROM days WHERE day < date '1999-12-10' + interval '1 hour';
--> (count int8)
--> 500
SELECT count(*) FROM days WHERE day < date '1999-12-10' + interval '0';
--> (count int8)
--> 450
SELECT count(*) FROM days WHERE day > timestamp '1999-12-10 00:00' AND day <= timestamp '1999-12-20 23:59';
--> (count int8)
--> 500
SELECT count(*) FROM days WHERE day >= timestamp '1999-12-10 00:01' AND day < date '2000-01-02';
--> (count int8)
--> 1100
SELECT count(*) FROM days WHERE timestamp '1999-12-10 12:00' = day OR day = timestamp '1999-12-11';
--> (count int8)
--> 50
SELECT count(*) FROM days WHERE day = timestamp '1999-12-10 12:00';
--> (count int8)
--> 0
SELECT count(*) FROM days WHERE day >= timestamp 'infinity';
--> (count int8)
--> 1
SELECT count(*) FROM days WHERE day > timestamp '-infinity' AND NOT day > timestamp '1999-12-03 10:00';
--> (count int8)
--> 149

SELECT kind, count(DISTINCT amount), sum(DISTINCT amount), avg(DISTINCT amount) FROM days GROUP BY kind ORDER BY kind;
--> (kind text, count int8, sum float8, avg float8)
--> k0 | 100 | 1261.75 | 12.6175
--> k1 | 100 | 1261.75 | 12.6175
--> k2 | 100 | 1261.75 | 12.6175
--> NULL | 100 | 1261.75 | 12.6175
SELECT count(DISTINCT kind), count(DISTINCT kind) + 1 FROM days WHERE id > 9000;
--> (count int8, ?column? int8)
--> 0 | 1
SELECT kind, count(DISTINCT kind) FROM days WHERE kind IN ('k0', 'k1', NULL) OR id < 0 GROUP BY kind ORDER BY kind;
--> (kind text, count int8)
--> k0 | 1
--> k1 | 1
--> NULL | 0
SELECT count(*) FROM days WHERE id > 0 AND coalesce(kind, 'k') NOT IN ('k0', 'k1');
--> (count int8)
--> 1500

SELECT sum(s), count(s), sum(n) FROM (SELECT sum(amount) OVER w AS s, count(*) OVER w AS n FROM days WINDOW w AS (PARTITION BY kind ORDER BY id ROWS BETWEEN 40 PRECEDING AND 2 PRECEDING)) f;
--> (sum float8, count int8, sum numeric)
--> 1419929 | 2992 | 113841
SELECT id, s FROM (SELECT id, avg(odd) OVER (ORDER BY id ROWS 1 PRECEDING) AS s FROM days WHERE id <> 1500) f WHERE id IN (1499, 1502, 2500, 2501, 2502) ORDER BY id;
--> (id int4, s float8)
--> 1499 | 1498.5
--> 1502 | 1501.5
--> 2500 | Infinity
--> 2501 | Infinity
--> 2502 | 2501.5
SELECT id, s FROM (SELECT id, sum(odd) OVER (ORDER BY id ROWS 1 PRECEDING) AS s FROM days) f WHERE id IN (1499, 1501, 1502) ORDER BY id;
--> (id int4, s float8)
--> 1499 | 2997
--> 1501 | 1e+300
--> 1502 | 3003
SELECT sum(r), sum(s) FROM (SELECT rank() OVER w AS r, sum(amount) OVER w AS s FROM days WINDOW w AS (PARTITION BY id % 2 ORDER BY day, kind)) f;
--> (sum numeric, sum float8)
--> 2237236 | 28353485.25
