-- Grouping by a unique key and by other columns of its table, which matter only without that key.

CREATE TABLE owners (id int PRIMARY KEY, badge int UNIQUE, code text NOT NULL UNIQUE, name text);
CREATE TABLE pets (id int PRIMARY KEY DEFERRABLE INITIALLY DEFERRED, owner int, kind text);
CREATE TABLE tags (id int NOT NULL, live boolean, name text);
CREATE UNIQUE INDEX ON tags (id) WHERE live;
INSERT INTO owners VALUES (1, NULL, 'a', 'Ann'), (2, NULL, 'b', 'Bob'), (3, 7, 'c', NULL);
--> 3 rows
INSERT INTO pets VALUES (1, 1, 'cat'), (2, 1, 'dog'), (3, 1, 'cat'), (4, 3, 'cat'), (5, 9, 'eel');
--> 5 rows
INSERT INTO tags VALUES (1, true, 'new'), (1, false, 'old');
--> 2 rows

SELECT name, o.id, code, kind, count(*) FROM owners o FULL JOIN pets p ON p.owner = o.id GROUP BY 1, 2, 3, 4 ORDER BY 2, 4;
--> (name text, id int4, code text, kind text, count int8)
--> Ann | 1 | a | cat | 2
--> Ann | 1 | a | dog | 1
--> Bob | 2 | b | NULL | 1
--> NULL | 3 | c | cat | 1
--> NULL | NULL | NULL | eel | 1
SELECT badge, name, count(*) FROM owners GROUP BY 1, 2 ORDER BY 2;
--> (badge int4, name text, count int8)
--> NULL | Ann | 1
--> NULL | Bob | 1
--> 7 | NULL | 1
SELECT a.id, b.name, count(*) FROM owners a JOIN owners b ON a.id % 2 = b.id % 2 GROUP BY 1, 2 ORDER BY 1, 2;
--> (id int4, name text, count int8)
--> 1 | Ann | 1
--> 1 | NULL | 1
--> 2 | Bob | 1
--> 3 | Ann | 1
--> 3 | NULL | 1
SELECT id, name, badge, count(*) FROM owners GROUP BY GROUPING SETS ((id, name), (name, badge)) ORDER BY 1, 2;
--> (id int4, name text, badge int4, count int8)
--> 1 | Ann | NULL | 1
--> 2 | Bob | NULL | 1
--> 3 | NULL | NULL | 1
--> NULL | Ann | NULL | 1
--> NULL | Bob | NULL | 1
--> NULL | NULL | 7 | 1
SELECT id, name FROM tags GROUP BY 1, 2 ORDER BY 2;
--> (id int4, name text)
--> 1 | new
--> 1 | old
BEGIN;
INSERT INTO pets VALUES (1, 2, 'ant');
--> 1 row
SELECT id, kind FROM pets WHERE id = 1 GROUP BY 1, 2 ORDER BY 2;
--> (id int4, kind text)
--> 1 | ant
--> 1 | cat
ROLLBACK;
