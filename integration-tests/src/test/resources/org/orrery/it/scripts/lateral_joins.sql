-- LATERAL: functions run for the rows that conditions leave, and conditions reach the tables inside.

CREATE TABLE t AS SELECT n AS a, n % 3 AS b FROM generate_series(1, 6) AS n;
--> 6 rows
CREATE TABLE u AS SELECT n AS a, 'x' || n AS c FROM generate_series(1, 6) AS n;
--> 6 rows
CREATE VIEW w AS SELECT t.a, b, c FROM t LEFT JOIN u USING (a);
CREATE FUNCTION f(x int) RETURNS int LANGUAGE plpgsql AS 'BEGIN RAISE NOTICE ''f of %'', x; RETURN x * 2; END';
CREATE FUNCTION rows_of(x int) RETURNS SETOF int LANGUAGE plpgsql AS 'BEGIN RAISE NOTICE ''rows of %'', x; RETURN NEXT x; END';
CREATE FUNCTION pair(x int, OUT p int, OUT q int) LANGUAGE plpgsql AS 'BEGIN RAISE NOTICE ''pair of %'', x; p := x; q := x + 1; END';

SELECT * FROM t, f(a) AS r WHERE b = 1;
--> NOTICE | 00000 | f of 1
--> NOTICE | 00000 | f of 4
--> (a int4, b int4, r int4)
--> 1 | 1 | 2
--> 4 | 1 | 8
SELECT * FROM t, rows_of(a) AS r WHERE b = 1;
--> NOTICE | 00000 | rows of 1
--> NOTICE | 00000 | rows of 4
--> (a int4, b int4, r int4)
--> 1 | 1 | 1
--> 4 | 1 | 4
SELECT * FROM t, pair(a) WHERE b = 1 AND q > 2;
--> NOTICE | 00000 | pair of 1
--> NOTICE | 00000 | pair of 4
--> (a int4, b int4, p int4, q int4)
--> 4 | 1 | 4 | 5
SELECT * FROM w, rows_of(a) AS r WHERE c = 'x3';
--> NOTICE | 00000 | rows of 3
--> (a int4, b int4, c text, r int4)
--> 3 | 0 | x3 | 3
SELECT * FROM w, LATERAL (SELECT f(a)) AS r WHERE c = 'x3';
--> NOTICE | 00000 | f of 3
--> (a int4, b int4, c text, f int4)
--> 3 | 0 | x3 | 6
SELECT * FROM w, pair(a) WHERE c IS NULL;
--> (a int4, b int4, c text, p int4, q int4)
SELECT * FROM t LEFT JOIN LATERAL rows_of(a) AS r ON true WHERE b = 1 AND r IS NOT NULL;
--> NOTICE | 00000 | rows of 1
--> NOTICE | 00000 | rows of 4
--> (a int4, b int4, r int4)
--> 1 | 1 | 1
--> 4 | 1 | 4
SELECT * FROM t JOIN LATERAL rows_of(a) AS r ON b = 1;
--> NOTICE | 00000 | rows of 1
--> NOTICE | 00000 | rows of 4
--> (a int4, b int4, r int4)
--> 1 | 1 | 1
--> 4 | 1 | 4
SELECT * FROM t JOIN LATERAL rows_of(a) AS r ON b = 1 AND r < a + 1 AND r > 1;
--> NOTICE | 00000 | rows of 1
--> NOTICE | 00000 | rows of 4
--> (a int4, b int4, r int4)
--> 4 | 1 | 4
SELECT * FROM t JOIN LATERAL generate_series(1, a) AS r ON b = 1 AND r = ANY (SELECT 2) ORDER BY 1;
--> (a int4, b int4, r int4)
--> 4 | 1 | 2
SELECT * FROM t JOIN LATERAL generate_series(1, a) AS r ON EXISTS (SELECT FROM u WHERE u.a = t.a AND c = 'x2') ORDER BY 3;
--> (a int4, b int4, r int4)
--> 2 | 2 | 1
--> 2 | 2 | 2
SELECT * FROM t LEFT JOIN LATERAL generate_series(1, a) AS r ON b = 1 AND r > 2 ORDER BY 1, 3;
--> (a int4, b int4, r int4)
--> 1 | 1 | NULL
--> 2 | 2 | NULL
--> 3 | 0 | NULL
--> 4 | 1 | 3
--> 4 | 1 | 4
--> 5 | 2 | NULL
--> 6 | 0 | NULL
SELECT * FROM t LEFT JOIN LATERAL generate_series(1, a) AS r ON EXISTS (SELECT FROM u WHERE u.a = t.a AND r > t.b AND c = 'x' || r) ORDER BY 1, 3;
--> (a int4, b int4, r int4)
--> 1 | 1 | NULL
--> 2 | 2 | NULL
--> 3 | 0 | 3
--> 4 | 1 | 4
--> 5 | 2 | 5
--> 6 | 0 | 6
SELECT * FROM t LEFT JOIN LATERAL generate_series(1, a) AS r ON r IN (SELECT v.a FROM u AS v WHERE EXISTS (SELECT FROM u WHERE u.a = t.a AND v.a > r - 1 AND v.a = 5)) ORDER BY 1, 3;
--> (a int4, b int4, r int4)
--> 1 | 1 | NULL
--> 2 | 2 | NULL
--> 3 | 0 | NULL
--> 4 | 1 | NULL
--> 5 | 2 | 5
--> 6 | 0 | 5

-- Outer values in conditions under joins.
SELECT * FROM t AS x, LATERAL (SELECT y.a AS other, c FROM t AS y JOIN u ON u.a = y.a WHERE y.b = x.b AND y.a > x.a) AS z ORDER BY 1, 3;
--> (a int4, b int4, other int4, c text)
--> 1 | 1 | 4 | x4
--> 2 | 2 | 5 | x5
--> 3 | 0 | 6 | x6
SELECT * FROM t AS x, LATERAL (SELECT y.a AS other, r FROM t AS y, generate_series(1, y.a) AS r WHERE y.b = x.b AND r < x.a) AS z ORDER BY 1, 3, 4;
--> (a int4, b int4, other int4, r int4)
--> 2 | 2 | 2 | 1
--> 2 | 2 | 5 | 1
--> 3 | 0 | 3 | 1
--> 3 | 0 | 3 | 2
--> 3 | 0 | 6 | 1
--> 3 | 0 | 6 | 2
--> 4 | 1 | 1 | 1
--> 4 | 1 | 4 | 1
--> 4 | 1 | 4 | 2
--> 4 | 1 | 4 | 3
--> 5 | 2 | 2 | 1
--> 5 | 2 | 2 | 2
--> 5 | 2 | 5 | 1
--> 5 | 2 | 5 | 2
--> 5 | 2 | 5 | 3
--> 5 | 2 | 5 | 4
--> 6 | 0 | 3 | 1
--> 6 | 0 | 3 | 2
--> 6 | 0 | 3 | 3
--> 6 | 0 | 6 | 1
--> 6 | 0 | 6 | 2
--> 6 | 0 | 6 | 3
--> 6 | 0 | 6 | 4
--> 6 | 0 | 6 | 5
SELECT * FROM t AS x, LATERAL (SELECT count(*), max(y.a) FROM t AS y LEFT JOIN u ON u.a = y.a AND u.a > x.a WHERE y.b = x.b) AS z ORDER BY 1;
--> (a int4, b int4, count int8, max int4)
--> 1 | 1 | 2 | 4
--> 2 | 2 | 2 | 5
--> 3 | 0 | 2 | 6
--> 4 | 1 | 2 | 4
--> 5 | 2 | 2 | 5
--> 6 | 0 | 2 | 6
SELECT * FROM t AS x LEFT JOIN LATERAL (SELECT y.a AS other FROM t AS y WHERE y.b = x.b AND y.a > x.a UNION ALL SELECT -x.a WHERE x.b = 0) AS z ON true ORDER BY 1, 3;
--> (a int4, b int4, other int4)
--> 1 | 1 | 4
--> 2 | 2 | 5
--> 3 | 0 | -3
--> 3 | 0 | 6
--> 4 | 1 | NULL
--> 5 | 2 | NULL
--> 6 | 0 | -6
SELECT * FROM t AS x, LATERAL (SELECT * FROM t AS y, LATERAL (SELECT u.c FROM u, t AS v WHERE u.a = y.a AND v.a = x.a) AS i WHERE y.b = x.b) AS z ORDER BY 1, 3;
--> (a int4, b int4, a int4, b int4, c text)
--> 1 | 1 | 1 | 1 | x1
--> 1 | 1 | 4 | 1 | x4
--> 2 | 2 | 2 | 2 | x2
--> 2 | 2 | 5 | 2 | x5
--> 3 | 0 | 3 | 0 | x3
--> 3 | 0 | 6 | 0 | x6
--> 4 | 1 | 1 | 1 | x1
--> 4 | 1 | 4 | 1 | x4
--> 5 | 2 | 2 | 2 | x2
--> 5 | 2 | 5 | 2 | x5
--> 6 | 0 | 3 | 0 | x3
--> 6 | 0 | 6 | 0 | x6
SELECT x.a, z.n FROM t AS x, LATERAL (SELECT (SELECT count(*) FROM u, t AS y WHERE u.a = y.a AND y.b = x.b AND u.a <= s) AS n FROM generate_series(5, 5 + x.b) AS s) AS z ORDER BY 1, 2;
--> (a int4, n int8)
--> 1 | 2
--> 1 | 2
--> 2 | 2
--> 2 | 2
--> 2 | 2
--> 3 | 1
--> 4 | 2
--> 4 | 2
--> 5 | 2
--> 5 | 2
--> 5 | 2
--> 6 | 1
SELECT x.a, (SELECT max(z.n) FROM generate_series(1, x.a) AS s, LATERAL (SELECT count(*) AS n FROM u WHERE u.a <= s AND u.a > x.b) AS z) FROM t AS x ORDER BY 1;
--> (a int4, max int8)
--> 1 | 0
--> 2 | 0
--> 3 | 3
--> 4 | 3
--> 5 | 3
--> 6 | 6
WITH RECURSIVE r (a, depth) AS (SELECT 1, 0 UNION ALL SELECT z.a, depth + 1 FROM r, LATERAL (SELECT t.a FROM t, u WHERE t.a = r.a + 1 AND u.a = t.a) AS z) SELECT * FROM r;
--> (a int4, depth int4)
--> 1 | 0
--> 2 | 1
--> 3 | 2
--> 4 | 3
--> 5 | 4
--> 6 | 5
UPDATE t SET b = z.n FROM LATERAL (SELECT 7 AS n) AS z WHERE a = 6 RETURNING *;
--> (a int4, b int4, n int4)
--> 6 | 7 | 7
-- Rows with the same values share a run, also when its rows fill batches or are too many to keep.
SELECT count(*), count(n), sum(i * n) FROM (SELECT i, nullif(i % 7, 3) AS k FROM generate_series(1, 300) i) l LEFT JOIN LATERAL (SELECT n FROM generate_series(1, k * k * k * k * 3) n WHERE n % 2 = 0 OFFSET 1) r ON true;
--> (count int8, count int8, sum int8)
--> 141383 | 141255 | 31583972226
SELECT count(DISTINCT t) FROM (SELECT round(1, i % 3) AS k FROM generate_series(1, 99) i) l, LATERAL (SELECT max(k::text || n) AS t FROM generate_series(1, 2) n) r;
--> (count int8)
--> 3
SELECT count(DISTINCT u) FROM (SELECT i % 2 AS k FROM generate_series(1, 99) i) l, LATERAL (SELECT gen_random_uuid() AS u FROM generate_series(0, k) LIMIT 1) r;
--> (count int8)
--> 99
SELECT o, (SELECT sum(s) FROM (SELECT i % 2 AS k FROM generate_series(1, 99) i) l, LATERAL (SELECT sum(n) AS s FROM generate_series(k, o) n) r) FROM generate_series(1, 3) o;
--> (o int4, sum numeric)
--> 1 | 99
--> 2 | 297
--> 3 | 594
