-- Functions in FROM whose query takes the place of a call with values of other rows.
CREATE TABLE p (id int PRIMARY KEY, k int, s text);
INSERT INTO p VALUES (1, 2, 'a'), (2, 1, 'B'), (3, NULL, NULL), (4, 0, 'c');
--> 4 rows
CREATE TABLE c (id int, p int, v int);
INSERT INTO c SELECT i, nullif(i % 4, 0), i * 7 % 5 FROM generate_series(1, 12) i;
--> 12 rows
CREATE FUNCTION top(x int, n int) RETURNS SETOF c STABLE LANGUAGE sql AS 'SELECT * FROM c WHERE p = x ORDER BY id DESC LIMIT n';
CREATE FUNCTION totals(x int) RETURNS TABLE (a bigint, b bigint, m int) STABLE LANGUAGE sql AS 'SELECT sum(x), count(*) FILTER (WHERE v > x), max(x) FROM c';
CREATE FUNCTION grouped(x int) RETURNS TABLE (a int, b bigint) STABLE LANGUAGE sql AS 'SELECT p + x, sum(v * x) FROM c GROUP BY p, x HAVING count(*) > x';
CREATE FUNCTION shared(x int) RETURNS SETOF bigint STABLE LANGUAGE sql AS 'WITH own AS MATERIALIZED (SELECT * FROM c WHERE p = x) SELECT sum(a.v * b.v) FROM own a, own b';
CREATE FUNCTION down(x int) RETURNS SETOF int STABLE LANGUAGE sql AS 'WITH RECURSIVE r AS (SELECT x AS n UNION ALL SELECT n + 1 FROM r WHERE n < x * 2) SELECT n FROM r';
CREATE FUNCTION nested(x int) RETURNS TABLE (a int, b bigint) STABLE LANGUAGE sql AS 'SELECT id, (SELECT count(*) FROM c d WHERE d.v = c.v AND d.p <> x) FROM c WHERE EXISTS (SELECT FROM p WHERE p.id = c.p AND p.k = x) UNION SELECT x, 0';
CREATE FUNCTION unused(x int) RETURNS SETOF int STABLE LANGUAGE sql AS 'VALUES (1), (2)';
CREATE FUNCTION framed(x int) RETURNS SETOF bigint STABLE LANGUAGE sql AS 'SELECT sum(v) OVER (ORDER BY id ROWS x PRECEDING) FROM c WHERE id < 4';
CREATE FUNCTION joined(x int) RETURNS SETOF bigint STABLE LANGUAGE sql AS 'SELECT count(*) FROM c FULL JOIN p ON c.p = p.id AND c.v > x, generate_series(1, x)';
CREATE FUNCTION of_row(x p) RETURNS TABLE (a int, s text) STABLE LANGUAGE sql AS 'SELECT id, x.s FROM c WHERE p = x.id AND v = ($1).k';
CREATE FUNCTION listed(x int) RETURNS SETOF int STABLE LANGUAGE sql AS 'VALUES (x), (x + 1)';
SELECT p.id, t.* FROM p LEFT JOIN LATERAL top(id, k) t ON true ORDER BY 1, 2;
--> (id int4, id int4, p int4, v int4)
--> 1 | 5 | 1 | 0
--> 1 | 9 | 1 | 3
--> 2 | 10 | 2 | 0
--> 3 | 3 | 3 | 1
--> 3 | 7 | 3 | 4
--> 3 | 11 | 3 | 2
--> 4 | NULL | NULL | NULL
SELECT id, t.* FROM p, totals(k) t ORDER BY 1;
--> (id int4, a int8, b int8, m int4)
--> 1 | 24 | 5 | 2
--> 2 | 12 | 8 | 1
--> 3 | NULL | 0 | NULL
--> 4 | 0 | 10 | 0
SELECT id, t.* FROM p, grouped(k) t ORDER BY 1, 2;
--> (id int4, a int4, b int8)
--> 1 | 3 | 10
--> 1 | 4 | 12
--> 1 | 5 | 14
--> 1 | NULL | 16
--> 2 | 2 | 5
--> 2 | 3 | 6
--> 2 | 4 | 7
--> 2 | NULL | 8
--> 4 | 1 | 0
--> 4 | 2 | 0
--> 4 | 3 | 0
--> 4 | NULL | 0
SELECT id, t FROM p, shared(id) t ORDER BY 1;
--> (id int4, t int8)
--> 1 | 25
--> 2 | 36
--> 3 | 49
--> 4 | NULL
SELECT id, sum(t) FROM p, down(k + 1) t GROUP BY 1 ORDER BY 1;
--> (id int4, sum int8)
--> 1 | 18
--> 2 | 9
--> 3 | NULL
--> 4 | 3
SELECT id, t.* FROM p, nested(k) t ORDER BY 1, 2;
--> (id int4, a int4, b int8)
--> 1 | 1 | 2
--> 1 | 2 | 0
--> 1 | 5 | 1
--> 1 | 9 | 1
--> 2 | 1 | 0
--> 2 | 2 | 2
--> 2 | 6 | 2
--> 2 | 10 | 1
--> 3 | NULL | 0
--> 4 | 0 | 0
SELECT count(*) FROM p, unused(k);
--> (count int8)
--> 8
SELECT id, sum(t) FROM p, framed(id) t GROUP BY 1 ORDER BY 1;
--> (id int4, sum numeric)
--> 1 | 13
--> 2 | 15
--> 3 | 15
--> 4 | 15
SELECT id, t FROM p, joined(k) t ORDER BY 1;
--> (id int4, t int8)
--> 1 | 26
--> 2 | 13
--> 3 | 0
--> 4 | 0
SELECT id, t.* FROM p, of_row(p) t ORDER BY 1, 2;
--> (id int4, a int4, s text)
--> 1 | 1 | a
SELECT id, sum(t) FROM p, listed(k) t GROUP BY 1 ORDER BY 1;
--> (id int4, sum int8)
--> 1 | 5
--> 2 | 3
--> 3 | NULL
--> 4 | 1
SELECT id, (SELECT a FROM totals(k)), (SELECT max(v) FROM top(p.id, 2)) FROM p ORDER BY 1;
--> (id int4, a int8, max int4)
--> 1 | 24 | 3
--> 2 | 12 | 2
--> 3 | NULL | 4
--> 4 | 0 | NULL
SELECT k, (SELECT a FROM totals(k)) FROM p GROUP BY k ORDER BY 1;
--> (k int4, a int8)
--> 0 | 0
--> 1 | 12
--> 2 | 24
--> NULL | NULL
SELECT (SELECT a FROM totals(id)) FROM p GROUP BY k;
--> ERROR | 42803 | subquery uses ungrouped column "p.id" from outer query
--> position: 30
SELECT (SELECT a FROM totals(max(id))) FROM p;
--> (a int8)
--> 48
SELECT p.id, t.id, u FROM p, top(p.id, 1) t, shared(t.v) u ORDER BY 1;
--> (id int4, id int4, u int8)
--> 1 | 9 | 49
--> 2 | 10 | NULL
--> 3 | 11 | 36
UPDATE p SET k = (SELECT m FROM totals(id)) WHERE EXISTS (SELECT FROM top(id, 1));
--> 3 rows
SELECT * FROM p ORDER BY 1;
--> (id int4, k int4, s text)
--> 1 | 1 | a
--> 2 | 2 | B
--> 3 | 3 | NULL
--> 4 | 0 | c
SELECT p.id, t.id FROM p, top(p.id, 1) t ORDER BY 1 FOR UPDATE;
--> (id int4, id int4)
--> 1 | 9
--> 2 | 10
--> 3 | 11
SELECT p.id, t.id FROM p RIGHT JOIN top(p.id, 1) t ON true;
--> ERROR | 42P10 | invalid reference to FROM-clause entry for table "p"
--> position: 41
--> detail: The combining JOIN type must be INNER or LEFT for a LATERAL reference.
