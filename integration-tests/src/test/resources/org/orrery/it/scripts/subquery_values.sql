-- Rows looked up by the value of a subquery, which is computed once and only when there is something to compare.

CREATE TABLE t (id int PRIMARY KEY, at timestamptz, name text);
INSERT INTO t SELECT n, timestamptz '2026-01-01 00:00+00' + n * interval '1 hour', 'n' || n FROM generate_series(1, 3000) AS n;
--> 3000 rows
CREATE INDEX ON t (at);
CREATE TABLE wanted (id int, name text);
INSERT INTO wanted VALUES (5, 'n7'), (9, 'n9');
--> 2 rows
CREATE TABLE nothing (id int);
CREATE FUNCTION calm(int) RETURNS int LANGUAGE plpgsql STABLE AS 'BEGIN RAISE NOTICE ''asked for %'', $1; RETURN $1; END';
CREATE FUNCTION wild(int) RETURNS int LANGUAGE plpgsql AS 'BEGIN RAISE NOTICE ''asked for %'', $1; RETURN $1; END';

SELECT name FROM t WHERE id = (SELECT max(id) FROM wanted);
--> (name text)
--> n9
SELECT count(*) FROM t WHERE at > (SELECT max(at) - interval '5 hours' FROM t);
--> (count int8)
--> 5
SELECT count(*) FROM t WHERE at > (SELECT max(at) FROM t) - interval '5 hours' AND id < (SELECT 2999);
--> (count int8)
--> 3
SELECT name FROM t WHERE name = (SELECT name FROM wanted WHERE id = 5);
--> (name text)
--> n7
SELECT name FROM t WHERE (SELECT min(id) FROM wanted) >= id ORDER BY id;
--> (name text)
--> n1
--> n2
--> n3
--> n4
--> n5
SELECT name FROM t WHERE id = (SELECT id FROM nothing);
--> (name text)
SELECT name FROM t WHERE id = (SELECT id FROM wanted);
--> ERROR | 21000 | more than one row returned by a subquery used as an expression
SELECT name FROM t WHERE id = (SELECT calm(3));
--> NOTICE | 00000 | asked for 3
--> (name text)
--> n3
SELECT name FROM t WHERE id = (SELECT wild(4));
--> NOTICE | 00000 | asked for 4
--> (name text)
--> n4
SELECT name FROM t WHERE id = (SELECT calm(id) FROM wanted WHERE name = 'n9') AND id > (SELECT 1);
--> NOTICE | 00000 | asked for 9
--> (name text)
--> n9
SELECT id FROM t WHERE id = ANY (ARRAY(SELECT id FROM wanted)) ORDER BY 1;
--> (id int4)
--> 5
--> 9
SELECT id FROM t WHERE id = ANY ((SELECT array_agg(id) FROM wanted)::int[]) ORDER BY 1;
--> (id int4)
--> 5
--> 9
SELECT count(*) FROM t WHERE id IN ((SELECT max(id) FROM wanted), 1, 2);
--> (count int8)
--> 3
SELECT count(*) FROM t WHERE id = (SELECT max(id) FROM wanted) OR id = 1;
--> (count int8)
--> 2
SELECT count(*) FROM t WHERE NOT id > (SELECT max(id) FROM wanted);
--> (count int8)
--> 9

-- Beside rows of other queries: in joins, correlated subqueries, recursion and prepared statements.
SELECT w.id, t.name FROM wanted AS w JOIN t ON t.id = w.id AND t.id < (SELECT avg(id) FROM wanted) + 1;
--> (id int4, name text)
--> 5 | n5
SELECT w.id, (SELECT count(*) FROM t WHERE t.id <= w.id AND t.id > (SELECT min(id) FROM wanted WHERE id <= w.id)) FROM wanted AS w ORDER BY 1;
--> (id int4, count int8)
--> 5 | 0
--> 9 | 4
SELECT w.id, (SELECT name FROM t WHERE t.id = (SELECT w.id + min(v.id) FROM wanted AS v)) FROM wanted AS w ORDER BY 1;
--> (id int4, name text)
--> 5 | n10
--> 9 | n14
SELECT w.id, z.name FROM wanted AS w, LATERAL (SELECT name FROM t WHERE t.id = (SELECT max(v.id) FROM wanted AS v WHERE v.id <= w.id)) AS z ORDER BY 1;
--> (id int4, name text)
--> 5 | n5
--> 9 | n9
WITH RECURSIVE r AS (SELECT 1 AS n UNION ALL SELECT t.id FROM t, r WHERE t.id = r.n * 2 AND t.id < (SELECT max(id) * 10 FROM wanted)) SELECT * FROM r;
--> (n int4)
--> 1
--> 2
--> 4
--> 8
--> 16
--> 32
--> 64
PREPARE named (int) AS SELECT name FROM t WHERE id = (SELECT max(id) + $1 FROM wanted);
EXECUTE named (1);
--> (name text)
--> n10
EXECUTE named (NULL);
--> (name text)
INSERT INTO wanted VALUES (20, 'n20');
--> 1 row
EXECUTE named (1);
--> (name text)
--> n21

-- Writes see what was there before them.
UPDATE t SET name = 'last' WHERE id = (SELECT max(id) FROM t) RETURNING id, name;
--> (id int4, name text)
--> 3000 | last
WITH gone AS (DELETE FROM t WHERE id = (SELECT max(id) FROM t) RETURNING id) SELECT id, (SELECT max(id) FROM t) FROM gone;
--> (id int4, max int4)
--> 3000 | 3000
DELETE FROM t WHERE id >= (SELECT max(id) - 1 FROM t) RETURNING id;
--> (id int4)
--> 2998
--> 2999
INSERT INTO t SELECT (SELECT max(id) FROM t) + n, NULL, 'new' FROM generate_series(1, 2) AS n RETURNING id;
--> (id int4)
--> 2998
--> 2999
SELECT max(id) FROM t;
--> (max int4)
--> 2999

CREATE TABLE lv (id int PRIMARY KEY, g int, x int, t text, v varchar(9), n numeric);
INSERT INTO lv SELECT i, i % 7, nullif(i % 5, 0), 't' || i % 3, 'v' || nullif(i % 9, 4), i % 4 FROM generate_series(1, 60) i;
--> 60 rows
CREATE INDEX ON lv (g, id);
CREATE TABLE lw (id bigint, g int, v varchar(9), n numeric);
INSERT INTO lw SELECT nullif(i, 57), i % 9, 'v' || i % 11, (i % 5) * 1.00 FROM generate_series(55, 66) i;
--> 12 rows
CREATE TABLE lp (k int, x int) PARTITION BY RANGE (k);
CREATE TABLE lp1 PARTITION OF lp FOR VALUES FROM (0) TO (10);
CREATE TABLE lp2 PARTITION OF lp FOR VALUES FROM (10) TO (20);
INSERT INTO lp SELECT i, i FROM generate_series(0, 19) i;
--> 20 rows

-- A value that fails counts only if a row reaches it.
SELECT count(*) FROM lv WHERE id < 0 AND x = (SELECT g FROM lw);
--> (count int8)
--> 0
SELECT count(*) FROM lv WHERE id < 0 AND t = (SELECT v FROM lw);
--> (count int8)
--> 0
SELECT count(*) FROM lv WHERE id < 2 AND x = (SELECT g FROM lw);
--> ERROR | 21000 | more than one row returned by a subquery used as an expression
SELECT count(*) FROM lv WHERE id < 2 AND t = (SELECT v FROM lw);
--> ERROR | 21000 | more than one row returned by a subquery used as an expression
SELECT id FROM lv WHERE x = (SELECT g FROM lw) ORDER BY id LIMIT 1;
--> ERROR | 21000 | more than one row returned by a subquery used as an expression
SELECT max(id) FROM lv WHERE x = (SELECT g FROM lw);
--> ERROR | 21000 | more than one row returned by a subquery used as an expression
SELECT count(*) FROM lv WHERE id = 1 OR g = (SELECT g FROM lw);
--> ERROR | 21000 | more than one row returned by a subquery used as an expression
SELECT count(*) FROM lv WHERE id > 0 OR g = (SELECT g FROM lw);
--> (count int8)
--> 60
DELETE FROM lv WHERE id < 0 AND x = (SELECT g FROM lw);
DELETE FROM lv WHERE x = (SELECT g FROM lw);
--> ERROR | 21000 | more than one row returned by a subquery used as an expression
SELECT count(*) FROM lp WHERE k = (SELECT g FROM lw);
--> ERROR | 21000 | more than one row returned by a subquery used as an expression
SELECT count(*) FROM lp WHERE k < 0 AND x = (SELECT g FROM lw);
--> (count int8)
--> 0
SELECT x FROM lp WHERE k = (SELECT max(g) + 4 FROM lw);
--> (x int4)
--> 12
SELECT sum((SELECT count(*) FROM lv WHERE t = 'none' AND x = 10 / w.g)) FROM lw w;
--> (sum numeric)
--> 0
SELECT sum((SELECT count(*) FROM lv WHERE x = 10 / w.g)) FROM lw w;
--> ERROR | 22012 | division by zero

-- Subqueries on the row around their own subquery.
SELECT id, (SELECT t FROM lv WHERE id = (SELECT id FROM lv WHERE g = w.g ORDER BY id DESC LIMIT 1)) FROM lw w ORDER BY 1;
--> (id int8, t text)
--> 55 | t0
--> 56 | t1
--> 58 | t0
--> 59 | t0
--> 60 | t1
--> 61 | NULL
--> 62 | NULL
--> 63 | t2
--> 64 | t0
--> 65 | t1
--> 66 | t2
--> NULL | t2
SELECT id, (SELECT sum(id) FROM lv WHERE id = ANY (ARRAY(SELECT id FROM lv WHERE g = w.g ORDER BY id LIMIT 2))) FROM lw w ORDER BY 1;
--> (id int8, sum int8)
--> 55 | 9
--> 56 | 11
--> 58 | 15
--> 59 | 17
--> 60 | 19
--> 61 | NULL
--> 62 | NULL
--> 63 | 21
--> 64 | 9
--> 65 | 11
--> 66 | 13
--> NULL | 13
SELECT w.id, l.* FROM lw w LEFT JOIN LATERAL (SELECT id FROM lv WHERE id > (SELECT sum(id) / 5 FROM lv WHERE g = w.g) ORDER BY id LIMIT 1) l ON true ORDER BY 1;
--> (id int8, id int4)
--> 55 | 53
--> 56 | 55
--> 58 | 58
--> 59 | 48
--> 60 | 49
--> 61 | NULL
--> 62 | NULL
--> 63 | 51
--> 64 | 53
--> 65 | 55
--> 66 | 56
--> NULL | 56
SELECT id FROM lw w WHERE EXISTS (SELECT FROM lv WHERE g = w.g AND x = (SELECT x FROM lv WHERE id = w.id - 11)) OR id = 66 ORDER BY 1;
--> (id int8)
--> 55
--> 58
--> 59
--> 60
--> 63
--> 64
--> 65
--> 66
SELECT (SELECT t FROM lv WHERE id = (SELECT id FROM lv WHERE g = w.g)) FROM lw w;
--> ERROR | 21000 | more than one row returned by a subquery used as an expression
SELECT count((SELECT t FROM lv WHERE t = 'none' AND x = (SELECT id FROM lv WHERE g = w.g))) FROM lw w;
--> (count int8)
--> 0
WITH RECURSIVE r (i) AS (SELECT 1 UNION ALL SELECT (SELECT id FROM lv WHERE id = (SELECT id + 20 FROM lv WHERE id = i)) FROM r WHERE i IS NOT NULL) SELECT * FROM r;
--> (i int4)
--> 1
--> 21
--> 41
--> NULL
SELECT id FROM lv WHERE (g, id) > (SELECT g, id FROM lv WHERE id = 52) ORDER BY g, id LIMIT 3;
--> (id int4)
--> 59
--> 4
--> 11
SELECT id FROM lv WHERE (g, id) > (SELECT g, id FROM lv WHERE id = 0) ORDER BY g, id LIMIT 3;
--> (id int4)
SELECT id, (SELECT min(id) FROM lv WHERE (g, id) > (SELECT g, id FROM lv WHERE id = w.id)) FROM lw w ORDER BY 1;
--> (id int8, min int4)
--> 55 | NULL
--> 56 | 1
--> 58 | 3
--> 59 | 4
--> 60 | 5
--> 61 | NULL
--> 62 | NULL
--> 63 | NULL
--> 64 | NULL
--> 65 | NULL
--> 66 | NULL
--> NULL | NULL

-- Below groups, windows and set operations.
SELECT * FROM (SELECT x, t, count(*) FROM lv GROUP BY t, x) s WHERE x = (SELECT min(g) + 2 FROM lw) AND count > 3 AND EXISTS (SELECT FROM lw WHERE g = x) ORDER BY 2;
--> (x int4, t text, count int8)
--> 2 | t0 | 4
--> 2 | t1 | 4
--> 2 | t2 | 4
SELECT * FROM (SELECT x, count(*) FROM lv GROUP BY ROLLUP (x)) s WHERE coalesce(x, 0) = (SELECT min(g) FROM lw) ORDER BY 2;
--> (x int4, count int8)
--> NULL | 12
--> NULL | 60
SELECT * FROM (SELECT g, id, rank() OVER (PARTITION BY g ORDER BY id) FROM lv) s WHERE g = (SELECT 3) AND id > (SELECT 50) ORDER BY 2;
--> (g int4, id int4, rank int8)
--> 3 | 52 | 8
--> 3 | 59 | 9
SELECT * FROM (SELECT g FROM lv INTERSECT ALL SELECT g FROM lw) s WHERE g < (SELECT 3) ORDER BY 1;
--> (g int4)
--> 0
--> 1
--> 1
--> 2
--> 2
SELECT * FROM (SELECT g FROM lv UNION SELECT g FROM lw) s WHERE g > (SELECT 5) ORDER BY 1;
--> (g int4)
--> 6
--> 7
--> 8
SELECT id, (SELECT sum(r) FROM (SELECT g, id, rank() OVER (PARTITION BY g ORDER BY id) r FROM lv) s WHERE s.g BETWEEN w.g AND w.g + 1 AND s.id > w.id - 20) FROM lw w ORDER BY 1;
--> (id int8, sum numeric)
--> 55 | 60
--> 56 | 60
--> 58 | 51
--> 59 | 42
--> 60 | 21
--> 61 | NULL
--> 62 | NULL
--> 63 | 32
--> 64 | 34
--> 65 | 34
--> 66 | 34
--> NULL | NULL
SELECT id, (SELECT sum(id) FROM (SELECT DISTINCT ON (g) g, id FROM lv ORDER BY g, id DESC) s WHERE w.g <> 0 AND s.g > 10 / w.g) FROM lw w ORDER BY 1;
--> (id int8, sum int8)
--> 55 | NULL
--> 56 | 55
--> 58 | 228
--> 59 | 228
--> 60 | 286
--> 61 | 286
--> 62 | 286
--> 63 | NULL
--> 64 | NULL
--> 65 | 55
--> 66 | 169
--> NULL | 169

-- The merged key of a FULL JOIN.
SELECT id, lv.g, lw.g FROM lv FULL JOIN lw USING (id) WHERE id IN (1, 56, 57, 65) ORDER BY 1;
--> (id int8, g int4, g int4)
--> 1 | 1 | NULL
--> 56 | 0 | 2
--> 57 | 1 | NULL
--> 65 | NULL | 2
SELECT id, lv.g, lw.g FROM lv FULL JOIN lw USING (id) WHERE NOT (id < 59 OR id > (SELECT 62)) AND lw.g IS DISTINCT FROM 6 ORDER BY 1;
--> (id int8, g int4, g int4)
--> 59 | 3 | 5
--> 61 | NULL | 7
--> 62 | NULL | 8
SELECT id, lv.g, lw.g FROM lv FULL JOIN lw USING (id) WHERE id IS NULL OR id = 57 ORDER BY 1;
--> (id int8, g int4, g int4)
--> 57 | 1 | NULL
--> NULL | NULL | 3
SELECT id, lv.g, lw.g FROM lv FULL JOIN lw USING (id) WHERE id <> ALL ('{}'::int[]) AND lv.g IS NULL ORDER BY 1;
--> (id int8, g int4, g int4)
--> 61 | NULL | 7
--> 62 | NULL | 8
--> 63 | NULL | 0
--> 64 | NULL | 1
--> 65 | NULL | 2
--> 66 | NULL | 3
--> NULL | NULL | 3
SELECT id, count(*) FROM lv FULL JOIN lw USING (id) FULL JOIN lv c USING (id) WHERE id BETWEEN 60 AND 61 GROUP BY 1 ORDER BY 1;
--> (id int8, count int8)
--> 60 | 1
--> 61 | 1
SELECT v, count(lv.id), count(lw.g) FROM lv FULL JOIN lw USING (v) WHERE v IN ('v1', 'v4', 'v10') GROUP BY 1 ORDER BY 1;
--> (v varchar, count int8, count int8)
--> v1 | 7 | 7
--> v10 | 0 | 1
--> v4 | 0 | 1
SELECT count(lv.id), count(lw.g) FROM lv FULL JOIN lw USING (n) WHERE n::text = '1';
--> (count int8, count int8)
--> 45 | 45
SELECT count(lv.id), count(lw.g) FROM lv FULL JOIN lw USING (n, g) WHERE n = 1 AND g > 2;
--> (count int8, count int8)
--> 8 | 3
SELECT count(*) FROM lv FULL JOIN lw ON lv.id = lw.id AND lv.g = 0 WHERE coalesce(lw.id, lv.id) >= 56;
--> (count int8)
--> 14
SELECT count(*) FROM lv FULL JOIN lw ON lv.id = lw.id WHERE coalesce(lv.g, lw.g) = 2;
--> (count int8)
--> 10
DROP TABLE lv, lw, lp;

-- A pattern tells values apart that are equal but for their padding.
CREATE TABLE padded_a (c bpchar);
CREATE TABLE padded_b (c bpchar, n int);
INSERT INTO padded_a VALUES ('a');
--> 1 row
INSERT INTO padded_b VALUES ('a ', 1);
--> 1 row
SELECT c, n FROM padded_a FULL JOIN padded_b USING (c) WHERE c ~ ANY (ARRAY['^a$', '^b$']);
--> (c bpchar, n int4)
--> a | 1

-- The failing bound of a system relation waits for a row too.
CREATE TABLE zeros (n int);
INSERT INTO zeros VALUES (0), (0);
--> 2 rows
SELECT (SELECT relname FROM pg_class WHERE relkind = 'x' AND relpages = 1 / n) FROM zeros;
--> (relname name)
--> NULL
--> NULL
SELECT (SELECT relname FROM pg_class WHERE relkind = 'r' AND relpages = 1 / n) FROM zeros;
--> ERROR | 22012 | division by zero
