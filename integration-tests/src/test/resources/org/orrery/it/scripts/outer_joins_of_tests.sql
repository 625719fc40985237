-- An outer join gives NULL for the result of a test that has none by itself.

CREATE TABLE sides (a int);
INSERT INTO sides VALUES (1), (2);
--> 2 rows
CREATE VIEW tests AS SELECT a, a IS NULL AS x FROM sides WHERE a = 1;
SELECT * FROM sides LEFT JOIN (SELECT a, a IS NULL AS x FROM sides WHERE a = 1) q USING (a) ORDER BY a;
--> (a int4, x bool)
--> 1 | f
--> 2 | NULL
SELECT * FROM sides FULL JOIN tests USING (a) ORDER BY a;
--> (a int4, x bool)
--> 1 | f
--> 2 | NULL
WITH q AS (TABLE tests) SELECT * FROM q RIGHT JOIN sides USING (a) ORDER BY a;
--> (a int4, x bool)
--> 1 | f
--> 2 | NULL
WITH q AS MATERIALIZED (SELECT a, a IS NULL x FROM sides) SELECT * FROM q RIGHT JOIN sides USING (a) ORDER BY a;
--> (a int4, x bool)
--> 1 | f
--> 2 | f
SELECT * FROM sides LEFT JOIN (VALUES (1, 1 IS NULL)) q (a, x) USING (a) ORDER BY a;
--> (a int4, x bool)
--> 1 | f
--> 2 | NULL
SELECT * FROM sides LEFT JOIN CAST(a IS NULL AS bool) q ON a = 1 ORDER BY a;
--> (a int4, q bool)
--> 1 | f
--> 2 | NULL
