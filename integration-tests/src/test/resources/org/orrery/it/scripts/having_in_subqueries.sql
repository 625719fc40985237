-- A group that HAVING drops is not a group without rows.
CREATE TABLE t (a int, b int);
INSERT INTO t SELECT g, g % 3 FROM generate_series(1, 6) g;
--> 6 rows
CREATE TABLE u (x int);
INSERT INTO u VALUES (77), (NULL), (1), (79), (2);
--> 5 rows
SELECT x, (SELECT count(*) FROM t WHERE a = x HAVING count(*) = 0) FROM u ORDER BY x;
--> (x int4, count int8)
--> 1 | NULL
--> 2 | NULL
--> 77 | 0
--> 79 | 0
--> NULL | 0
SELECT x FROM u WHERE EXISTS (SELECT FROM t WHERE a = x HAVING max(b) IS NULL) ORDER BY x;
--> (x int4)
--> 77
--> 79
--> NULL
SELECT * FROM u, LATERAL (SELECT b, count(*) FROM t WHERE a = x GROUP BY ROLLUP (b) HAVING count(*) < 1) z ORDER BY x;
--> (x int4, b int4, count int8)
--> 77 | NULL | 0
--> 79 | NULL | 0
--> NULL | NULL | 0
