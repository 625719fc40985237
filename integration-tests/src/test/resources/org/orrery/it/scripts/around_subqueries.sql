-- RETURNING's subqueries see columns that the statement reads nowhere else.
CREATE TABLE around (id int PRIMARY KEY, grp int, a text, b int, c numeric);
INSERT INTO around SELECT g, g % 40, 'v' || g, g * 7 % 3001, g / 8.0 FROM generate_series(1, 3000) g;
--> 3000 rows
CREATE TABLE around_too AS SELECT * FROM around;
--> 3000 rows
CREATE VIEW around_view AS SELECT id, (SELECT t.a FROM around_too t WHERE t.id = around.b) AS other FROM around;
CHECKPOINT;
BEGIN;
DELETE FROM around WHERE id = 1 RETURNING (SELECT t.a || around.a FROM around_too t WHERE t.id = around.b);
--> (?column? text)
--> v7v1
DELETE FROM around d WHERE id = 2 RETURNING (SELECT (SELECT d::text)), EXISTS (SELECT WHERE d.c > 0);
--> (d text, exists bool)
--> (2,2,v2,14,0.25000000000000000000) | t
DELETE FROM around d USING around_too u WHERE d.id = 3 AND u.id = d.b RETURNING (SELECT u.c + x FROM (SELECT d.c) s(x)), (SELECT d.tableoid::regclass);
--> (?column? numeric, tableoid regclass)
--> 3.00000000000000000000 | around
UPDATE around d SET a = 'new' FROM around_too u WHERE d.id = 4 AND u.id = d.b RETURNING ARRAY(SELECT d.a UNION ALL SELECT u.a), 4 IN (SELECT u.grp);
--> (array _text, ?column? bool)
--> {new,v28} | f
DELETE FROM around_view WHERE id = 5 RETURNING other, (SELECT other);
--> (other text, other text)
--> v35 | v35
ROLLBACK;
-- What follows a correlated subquery is no part of it, but is a part of one around both.
SELECT (SELECT max(b) FROM around WHERE grp < g) FROM generate_series(1, 2) g
UNION ALL (SELECT id FROM around ORDER BY c DESC OFFSET 2000 LIMIT 2)
UNION ALL SELECT z.b FROM generate_series(1, 2) g, LATERAL (SELECT b FROM around WHERE grp > g ORDER BY b LIMIT 1) z
UNION ALL SELECT count(DISTINCT a) FROM around ORDER BY 1;
--> (max int8)
--> 1
--> 1
--> 999
--> 1000
--> 2994
--> 2994
--> 3000
SELECT sum((SELECT sum(n) FROM (SELECT (SELECT max(b) FROM around WHERE id < g + o) FROM generate_series(1, 2) g UNION ALL (SELECT b FROM around WHERE grp = o ORDER BY c LIMIT 2) UNION ALL SELECT count(*) FROM around WHERE b > o) s(n))) FROM generate_series(1, 30) o;
--> (sum numeric)
--> 111165
