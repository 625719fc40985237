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
-- A volatile set is computed for the rows that LIMIT needs.
CREATE TABLE jobs (id int PRIMARY KEY, name text);
INSERT INTO jobs SELECT g, 'job ' || g FROM generate_series(1, 40) g;
--> 40 rows
CREATE TABLE processed (id int);
CREATE FUNCTION process(job int) RETURNS SETOF int LANGUAGE sql AS $$ INSERT INTO processed VALUES (job), (-job) RETURNING id $$;
SELECT process(id) FROM jobs LIMIT 3;
--> (process int4)
--> 1
--> -1
--> 2
SELECT name, process(id) FROM jobs ORDER BY id % 7, name DESC OFFSET 1 LIMIT 2;
--> (name text, process int4)
--> job 7 | -7
--> job 35 | 35
SELECT process(id) FROM jobs ORDER BY id / 39 DESC FETCH FIRST 0 ROWS WITH TIES;
--> (process int4)
SELECT array_agg(id ORDER BY id) FROM processed WHERE id > 0;
--> (array_agg _int4)
--> {1,2,7,35}
SELECT process(id) AS p FROM jobs ORDER BY p LIMIT 2;
--> (p int4)
--> -40
--> -39
SELECT count(*) FROM (SELECT process(id) FROM jobs ORDER BY id / 39 DESC FETCH FIRST 1 ROW WITH TIES) x;
--> (count int8)
--> 4
SELECT * FROM (VALUES (nextval('late')), (nextval('late'))) v LIMIT 1;
--> (column1 int8)
--> 8
SELECT currval('late');
--> (currval int8)
--> 8
-- A queue locks the one job that it takes, also beside subqueries and joins.
TRUNCATE processed;
INSERT INTO processed VALUES (1), (2);
--> 2 rows
CREATE VIEW held AS SELECT objid FROM pg_locks WHERE locktype = 'advisory' AND pid = pg_backend_pid();
SELECT id FROM jobs j WHERE pg_try_advisory_lock(id) AND NOT EXISTS (SELECT FROM processed p WHERE p.id = j.id) ORDER BY id LIMIT 1;
--> (id int4)
--> 3
SELECT count(*) FROM held WHERE objid > 3;
--> (count int8)
--> 0
SELECT j.id FROM jobs j JOIN jobs k USING (id) WHERE pg_try_advisory_lock(j.id) ORDER BY j.id LIMIT 1;
--> (id int4)
--> 1
SELECT count(*) FROM held WHERE objid > 3;
--> (count int8)
--> 0
SELECT pg_advisory_unlock_all();
--> (pg_advisory_unlock_all void)
--> «»
