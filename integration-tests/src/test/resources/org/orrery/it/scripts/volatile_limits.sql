-- OFFSET and LIMIT are computed once for each run, whatever lies below them.
CREATE SEQUENCE s;
CREATE SEQUENCE other;
CREATE TABLE t (id int PRIMARY KEY, kind int);
INSERT INTO t SELECT i, i / 2 FROM generate_series(1, 40) i;
--> 40 rows
SELECT id FROM t ORDER BY id OFFSET nextval('s') LIMIT 1;
--> (id int4)
--> 2
SELECT id FROM t ORDER BY -id OFFSET (SELECT nextval('s')) LIMIT 2;
--> (id int4)
--> 38
--> 37
SELECT id FROM t ORDER BY id LIMIT nextval('s');
--> (id int4)
--> 1
--> 2
--> 3
SELECT DISTINCT ON (kind) id FROM t ORDER BY kind, id OFFSET nextval('s') LIMIT 1;
--> (id int4)
--> 8
SELECT kind FROM t ORDER BY kind OFFSET nextval('s') FETCH FIRST 1 ROW WITH TIES;
--> (kind int4)
--> 3
--> 3
SELECT id FROM t ORDER BY id OFFSET nextval('s') LIMIT 1 FOR UPDATE;
--> (id int4)
--> 7
SELECT id, nextval('other') > 0 FROM t ORDER BY id OFFSET (SELECT nextval('s')) LIMIT 1;
--> (id int4, ?column? bool)
--> 8 | t
SELECT id FROM t ORDER BY id OFFSET nextval('s') + 30 LIMIT nullif(nextval('other') * 0, 0);
--> (id int4)
--> 39
--> 40
SELECT i, (SELECT id FROM t WHERE id > i ORDER BY id OFFSET nextval('s') LIMIT 1) FROM generate_series(1, 3) i;
--> (i int4, id int4)
--> 1 | 11
--> 2 | 13
--> 3 | 15
SELECT currval('s');
--> (currval int8)
--> 11
SELECT id FROM t ORDER BY id LIMIT -nextval('s');
--> ERROR | 2201W | LIMIT must not be negative
-- A volatile call is made for the rows of the result only, also beside a subquery.
CREATE SEQUENCE late;
SELECT id, nextval('late') + (SELECT min(kind) FROM t) FROM t ORDER BY -id LIMIT 2;
--> (id int4, ?column? int8)
--> 40 | 1
--> 39 | 2
SELECT id, nextval('late') IN (SELECT id FROM t WHERE id > 4) FROM t ORDER BY -id OFFSET 1 LIMIT 2;
--> (id int4, ?column? bool)
--> 39 | f
--> 38 | t
SELECT i, (SELECT nextval('late') + (SELECT i) FROM t ORDER BY -id LIMIT 1) FROM generate_series(1, 2) i;
--> (i int4, ?column? int8)
--> 1 | 7
--> 2 | 9
SELECT currval('late');
--> (currval int8)
--> 7
SELECT id, floor(random()) + (SELECT max(id) FROM t u WHERE u.id < t.id) FROM t ORDER BY -id LIMIT 2;
--> (id int4, ?column? float8)
--> 40 | 39
--> 39 | 38
