-- Keys of a grouping that nobody reads count unless a key of their own table determines them.
CREATE TABLE a (gone int, id int PRIMARY KEY, name text, code int UNIQUE);
ALTER TABLE a DROP gone;
INSERT INTO a VALUES (1, 'x', NULL), (2, 'y', NULL), (3, 'x', 3), (4, NULL, 4);
--> 4 rows
CREATE TABLE b (a int, n int, note text, PRIMARY KEY (a, n));
INSERT INTO b VALUES (1, 1, 'p'), (1, 2, 'q'), (2, 1, 'p'), (8, 1, 'p'), (9, 1, 'r');
--> 5 rows
SELECT count(*) FROM (SELECT DISTINCT a.* FROM a JOIN b ON b.a = a.id) s;
--> (count int8)
--> 2
SELECT name, total FROM (SELECT a.*, count(n) AS total FROM a LEFT JOIN b ON b.a = a.id GROUP BY a.id) s ORDER BY 1, 2;
--> (name text, total int8)
--> x | 0
--> x | 2
--> y | 1
--> NULL | 0
SELECT count(*) FROM (SELECT DISTINCT code, name FROM a) s;
--> (count int8)
--> 4
SELECT count(*) FROM (SELECT DISTINCT a, note FROM b) s;
--> (count int8)
--> 5
SELECT count(*) FROM (SELECT DISTINCT a.*, note FROM a FULL JOIN b ON b.a = a.id) s;
--> (count int8)
--> 7
SELECT count(*) FROM (SELECT DISTINCT a.*, b.* FROM a FULL JOIN b ON b.a = a.id) s;
--> (count int8)
--> 7
SELECT count(*) FROM (SELECT DISTINCT one.id, other.name FROM a one, a other) s;
--> (count int8)
--> 12
SELECT count(*) FROM (SELECT DISTINCT id, id AS again, name FROM a) s;
--> (count int8)
--> 4
SELECT count(*) FROM (SELECT DISTINCT id / 2, name FROM a) s;
--> (count int8)
--> 4
SELECT count(*) FROM (SELECT id, name FROM a GROUP BY CUBE (id, name)) s;
--> (count int8)
--> 12
SELECT sum(g) FROM (SELECT id, name, grouping(name) + 1 AS g FROM a GROUP BY id, name) s;
--> (sum int8)
--> 4
SELECT id, (SELECT count(*) FROM (SELECT DISTINCT b.* FROM b, a other WHERE b.a = a.id) s) FROM a ORDER BY 1;
--> (id int4, count int8)
--> 1 | 2
--> 2 | 1
--> 3 | 0
--> 4 | 0
CREATE TABLE heir () INHERITS (a);
INSERT INTO heir VALUES (1, 'z', NULL);
--> 1 row
SELECT count(*) FROM (SELECT DISTINCT * FROM a) s;
--> (count int8)
--> 5
CREATE TABLE late (id int PRIMARY KEY DEFERRABLE INITIALLY DEFERRED, name text);
BEGIN;
INSERT INTO late VALUES (1, 'x'), (1, 'y');
--> 2 rows
SELECT count(*) FROM (SELECT DISTINCT * FROM late) s;
--> (count int8)
--> 2
ROLLBACK;

-- A whole row counts if it is there, even if all its fields are NULL.
CREATE TABLE blank (v int);
INSERT INTO blank VALUES (NULL), (1), (1);
--> 3 rows
SELECT count(blank), count(blank.*) FILTER (WHERE v = 1), count(DISTINCT blank), count(ROW(v)) FROM blank;
--> (count int8, count int8, count int8, count int8)
--> 3 | 2 | 2 | 3
SELECT a.id, count(b.*), count(a.*) FROM a FULL JOIN b ON b.a = a.id GROUP BY 1 HAVING count(b.*) < 9 ORDER BY count(b.*), 1;
--> (id int4, count int8, count int8)
--> 3 | 0 | 1
--> 4 | 0 | 1
--> 2 | 1 | 1
--> NULL | 2 | 0
--> 1 | 4 | 4
SELECT count(s), count(CASE WHEN v = 1 THEN blank END), count(CASE WHEN v = 1 THEN blank ELSE blank END)
  FROM blank LEFT JOIN (SELECT NULL::int AS nothing) s ON v IS NULL;
--> (count int8, count int8, count int8)
--> 1 | 2 | 3
SELECT (SELECT count(blank.*)) FROM blank;
--> (count int8)
--> 3
SELECT count(ROW(1 / (v - 1))) FROM blank;
--> ERROR | 22012 | division by zero
CREATE VIEW counted AS SELECT count(blank.*) AS n FROM blank;
SELECT n, pg_get_viewdef('counted') FROM counted;
--> (n int8, pg_get_viewdef text)
--> 3 | « SELECT count(blank.*) AS n¶   FROM blank;»
