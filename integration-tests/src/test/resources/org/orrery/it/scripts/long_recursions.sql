-- A join that runs in each round keeps the input that stays the same, once enough rounds have run.
CREATE TABLE steps (id int PRIMARY KEY, next int, name text, divisor int);
INSERT INTO steps SELECT g, nullif(g + 1, 301), 'n' || g, g - 2500 FROM generate_series(1, 3000) g;
--> 3000 rows
CREATE TABLE tags (step int, tag int);
CREATE INDEX ON tags (step);
INSERT INTO tags SELECT nullif(g % 1500, 7), g FROM generate_series(1, 3000) g WHERE g % 5 <> 0;
--> 2400 rows
ANALYZE;

WITH RECURSIVE t AS (SELECT id, next, name FROM steps WHERE id = 1
  UNION ALL SELECT s.id, s.next, s.name FROM t JOIN steps s ON s.id = t.next)
SELECT count(*), sum(id), max(name), count(next) FROM t;
--> (count int8, sum int8, max text, count int8)
--> 300 | 45150 | n99 | 299
-- By a text, and with a further condition over both sides
WITH RECURSIVE t AS (SELECT 1 AS id, ARRAY[1] AS path
  UNION ALL SELECT s.id, path || s.id FROM t JOIN steps s ON s.name = 'n' || t.id % 200 + 1 AND s.id <> ALL (path))
SELECT count(*), max(cardinality(path)) FROM t;
--> (count int8, max int4)
--> 200 | 200
WITH RECURSIVE t AS (SELECT 1 AS id
  UNION ALL SELECT s.id FROM t JOIN steps s ON s.id = t.id + 1 AND CASE WHEN t.id < 100 THEN s.next > 0 ELSE s.next < 150 END)
SELECT count(*) FROM t;
--> (count int8)
--> 148
-- Several partners, none, and NULL keys
WITH RECURSIVE t AS (SELECT 1 AS id, 0 AS tag
  UNION SELECT t.id + 1, g.tag FROM t LEFT JOIN tags g ON g.step = nullif(t.id, 90) AND g.tag > t.id WHERE t.id < 200)
SELECT count(*), count(tag), sum(tag) FROM t;
--> (count int8, count int8, sum int8)
--> 200 | 160 | 254493
WITH RECURSIVE t AS (SELECT 1 AS id UNION ALL SELECT id + 1 FROM t
  WHERE id < 400 AND NOT EXISTS (SELECT FROM tags WHERE tag = id * 5 + id / 222 AND step >= 0))
SELECT count(*) FROM t;
--> (count int8)
--> 222
WITH RECURSIVE t AS (SELECT 1 AS id UNION SELECT CASE WHEN s.id = t.id THEN s.next ELSE s.id END
  FROM t JOIN steps s ON s.id = t.id OR s.next = t.id)
SELECT count(*), count(id) FROM t;
--> (count int8, count int8)
--> 301 | 300
-- Two joins, and a range
WITH RECURSIVE t AS (SELECT 1 AS id, 0 AS total UNION ALL SELECT s.next, total + o.divisor
  FROM t JOIN steps s ON s.id = t.id JOIN steps o ON o.id = s.id * 2)
SELECT count(*), min(total) FROM t;
--> (count int8, min int4)
--> 301 | -659700
WITH RECURSIVE t AS (SELECT 1 AS id UNION SELECT s.id FROM t JOIN steps s ON s.id > t.id AND s.id <= t.id + 2 WHERE t.id < 200)
SELECT count(*), max(id) FROM t;
--> (count int8, max int4)
--> 201 | 201
-- Running averages over numbered rows
WITH RECURSIVE r AS (SELECT id % 3 AS series, row_number() OVER (PARTITION BY id % 3 ORDER BY id) AS n, divisor FROM steps WHERE id < 400),
  t AS (SELECT series, n, divisor::numeric AS mean FROM r WHERE n = 1
    UNION ALL SELECT r.series, r.n, round(0.9 * mean + 0.1 * r.divisor, 3) FROM t JOIN r ON r.series = t.series AND r.n = t.n + 1)
SELECT series, count(*), sum(mean) FROM t GROUP BY 1 ORDER BY 1;
--> (series int4, count int8, sum numeric)
--> 0 | 133 | -309087.841
--> 1 | 133 | -309353.841
--> 2 | 133 | -309220.841

-- A row that no round asks for raises no error; one that is asked for does.
SET enable_hashjoin = off;
SET enable_mergejoin = off;
WITH RECURSIVE t AS (SELECT 1 AS id UNION ALL SELECT s.next FROM t JOIN steps s ON s.id = t.id AND 100000 / divisor < 0 WHERE t.id < 1000)
SELECT count(*) FROM t;
--> (count int8)
--> 301
WITH RECURSIVE t AS (SELECT 2300 AS id, 0 AS q UNION ALL SELECT s.next, 100 / s.divisor FROM t JOIN steps s ON s.id = t.id)
SELECT count(*) FROM t;
--> ERROR | 22012 | division by zero
RESET enable_hashjoin;
RESET enable_mergejoin;
-- Rows that do not fit into memory are looked up as before.
CREATE TABLE wide (id int PRIMARY KEY, filler text);
INSERT INTO wide SELECT g, repeat(md5(g::text), 40) FROM generate_series(1, 3000) g;
--> 3000 rows
SET work_mem = '64kB';
WITH RECURSIVE t AS (SELECT 0 AS id, '' AS filler UNION ALL SELECT w.id, w.filler FROM t JOIN wide w ON w.id = t.id + 20)
SELECT count(*), max(left(filler, 4)) FROM t;
--> (count int8, max text)
--> 151 | feec
RESET work_mem;
-- Calls with effects run in each round.
CREATE SEQUENCE calls;
WITH RECURSIVE t AS (SELECT 1 AS id, 0::bigint AS n UNION ALL SELECT s.next, nextval('calls') FROM t JOIN steps s ON s.id = t.id)
SELECT count(*), max(n) FROM t;
--> (count int8, max int8)
--> 301 | 300
-- The steady input reads an outer row.
SELECT g, (WITH RECURSIVE t AS (SELECT 1 AS id UNION ALL SELECT s.next FROM t JOIN steps s ON s.id = t.id AND s.id < g)
  SELECT count(*) FROM t) FROM generate_series(50, 250, 100) g ORDER BY 1;
--> (g int4, count int8)
--> 50 | 50
--> 150 | 150
--> 250 | 250
SELECT g, (WITH RECURSIVE t AS (SELECT 1 AS id UNION ALL SELECT id + step FROM t, (SELECT min(id) AS step FROM steps WHERE id > g) s WHERE id < 100)
  SELECT count(*) FROM t) FROM generate_series(1, 3) g ORDER BY 1;
--> (g int4, count int8)
--> 1 | 51
--> 2 | 34
--> 3 | 26
-- Only the first rows and the join's condition read it, and a run may be left early.
SELECT sum(x.id) FROM generate_series(1, 100) g, LATERAL (WITH RECURSIVE t AS (SELECT g AS id
  UNION ALL SELECT s.next FROM t JOIN steps s ON s.id = t.id AND s.id + t.id < 5 * g) SELECT id FROM t LIMIT 20) x;
--> (sum int8)
--> 118050
SELECT count(*) FROM generate_series(1, 200) g
WHERE EXISTS (SELECT FROM unnest(ARRAY[g, g + 1, NULL]) u JOIN tags ON step = u WHERE tag % 7 = g % 7);
--> (count int8)
--> 159
SELECT sum((SELECT sum(u * v) FROM unnest(ARRAY[g, g + 1]) u, generate_series(1, g % 4) v)) FROM generate_series(1, 50) g;
--> (sum numeric)
--> 6402
-- Loops
WITH RECURSIVE t AS (SELECT 1 AS n UNION SELECT n + d FROM t, (VALUES (2), (-3)) v (d) WHERE n BETWEEN 1 AND 50)
SELECT count(*), sum(n) FROM t;
--> (count int8, sum int8)
--> 55 | 1375
WITH RECURSIVE t AS (SELECT 1 AS n UNION SELECT x + y FROM t, generate_series(n, n + 1) x, LATERAL (SELECT count(*)::int AS y FROM tags WHERE step = n) c WHERE n < 100)
SELECT count(*), sum(n) FROM t;
--> (count int8, sum int8)
--> 101 | 5251
-- An input without an end is not read ahead.
WITH RECURSIVE numbers AS (SELECT 1 AS n UNION ALL SELECT n + 1 FROM numbers)
SELECT count(*) FROM generate_series(1, 30) g WHERE EXISTS (SELECT FROM numbers JOIN (VALUES (g)) v (x) ON n = x);
--> (count int8)
--> 30

-- The rounds see the transaction's earlier writes, but not the statement's own.
BEGIN;
UPDATE steps SET next = 250 WHERE id = 200;
--> 1 row
WITH RECURSIVE t AS (SELECT 1 AS id UNION ALL SELECT s.next FROM t JOIN steps s ON s.id = t.id)
UPDATE steps SET next = NULL WHERE id IN (SELECT id + 1 FROM t);
--> 251 rows
ROLLBACK;
BEGIN;
WITH RECURSIVE t AS (SELECT 1 AS id UNION ALL SELECT s.next FROM t JOIN steps s ON s.id = t.id),
  gone AS (DELETE FROM steps WHERE id > 100 RETURNING id)
SELECT count(*), (SELECT count(*) FROM gone) FROM t;
--> (count int8, count int8)
--> 301 | 2900
ROLLBACK;
BEGIN ISOLATION LEVEL SERIALIZABLE;
WITH RECURSIVE t AS (SELECT 1 AS id UNION ALL SELECT s.next FROM t JOIN steps s ON s.id = t.id) SELECT count(*) FROM t;
--> (count int8)
--> 301
COMMIT;
-- Rows that a policy hides stay hidden.
CREATE ROLE long_recursions_reader;
GRANT USAGE ON SCHEMA long_recursions TO PUBLIC;
GRANT SELECT ON steps TO long_recursions_reader;
ALTER TABLE steps ENABLE ROW LEVEL SECURITY;
CREATE POLICY most ON steps USING (id <> 180);
SET ROLE long_recursions_reader;
WITH RECURSIVE t AS (SELECT 1 AS id UNION ALL SELECT s.next FROM t JOIN steps s ON s.id = t.id) SELECT count(*) FROM t;
--> (count int8)
--> 180
RESET ROLE;
DROP TABLE steps;
DROP ROLE long_recursions_reader;

-- The input is kept once the rounds have cost as much as the rows that its own condition leaves.
CREATE TABLE levels AS SELECT g / 3000 AS gauge, g % 3000 AS t, g % 17 AS v FROM generate_series(0, 119999) g;
--> 120000 rows
CREATE INDEX ON levels (gauge, t);
WITH RECURSIVE mean AS (SELECT t, v * 100 AS e FROM levels WHERE gauge = 3 AND t = 0
  UNION ALL SELECT l.t, (e * 9 + l.v * 100) / 10 FROM mean JOIN levels l ON l.gauge = 3 AND l.t = mean.t + 1)
SELECT count(*), sum(e) FROM mean;
--> (count int8, sum int8)
--> 3000 | 2383359
