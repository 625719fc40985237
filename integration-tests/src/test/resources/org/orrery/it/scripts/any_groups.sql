-- A LIMIT without ORDER BY makes only some groups; each of them is whole.
CREATE EXTENSION citext;
CREATE TABLE t (id int PRIMARY KEY, owner int, kind int, amount numeric, name citext);
INSERT INTO t SELECT i, nullif(i * 7 % 3001, 5), CASE WHEN i > 8990 THEN i ELSE nullif(i % 3, 0) END, round(i % 2, i % 3), CASE WHEN i % 9 > 0 THEN CASE i % 2 WHEN 0 THEN 'N' ELSE 'n' END || i END FROM generate_series(1, 9000) i;
--> 9000 rows
CREATE INDEX ON t (owner);
CREATE INDEX ON t (name);
SELECT count(*), count(DISTINCT owner) FROM (SELECT DISTINCT owner FROM t WHERE owner > 0 LIMIT 10 OFFSET 5) x;
--> (count int8, count int8)
--> 10 | 10
SELECT count(*), count(DISTINCT coalesce(kind, 0)) FROM (SELECT DISTINCT kind FROM t LIMIT 5) x;
--> (count int8, count int8)
--> 5 | 5
SELECT count(*), sum(kind) FROM (SELECT DISTINCT kind FROM t LIMIT 100) x;
--> (count int8, sum int8)
--> 13 | 89958
SELECT count(*), sum(kind) FROM (SELECT DISTINCT kind FROM t WHERE id < 50 LIMIT 100) x;
--> (count int8, sum int8)
--> 3 | 3
SELECT count(*) FROM (SELECT DISTINCT amount FROM t LIMIT 3) x;
--> (count int8)
--> 2
SELECT count(*) FROM (SELECT DISTINCT left(name, 1)::citext FROM t LIMIT 3) x;
--> (count int8)
--> 2
SELECT count(*) FROM (SELECT DISTINCT owner FROM t LIMIT 0) x;
--> (count int8)
--> 0
SELECT count(*), min(n), max(n) FROM (SELECT owner, count(*) AS n FROM t GROUP BY 1 HAVING count(*) > 2 LIMIT 5) x;
--> (count int8, min int8, max int8)
--> 5 | 3 | 3
SELECT count(*), sum(owner) FROM (SELECT owner FROM t GROUP BY 1 HAVING count(*) < 3 LIMIT 5) x;
--> (count int8, sum int8)
--> 3 | 5981
SELECT owner FROM t GROUP BY 1 HAVING count(owner) = 0 LIMIT 1;
--> (owner int4)
--> NULL
SELECT EXISTS (SELECT FROM t GROUP BY owner HAVING count(*) = 3), EXISTS (SELECT FROM t GROUP BY owner HAVING max(id) = 9000), EXISTS (SELECT FROM t GROUP BY owner HAVING count(*) > 3), EXISTS (SELECT FROM t HAVING count(*) = 9000);
--> (exists bool, exists bool, exists bool, exists bool)
--> t | t | f | t
-- The ends of a citext column come from its index.
SELECT min(name), max(name) FROM t;
--> (min citext, max citext)
--> n1 | N998
SELECT max(name) FROM t WHERE kind = 2;
--> (max citext)
--> N998
SELECT min(name), max(name) FROM t WHERE id % 9 = 0;
--> (min citext, max citext)
--> NULL | NULL
SELECT min(name), count(*) FROM t;
--> (min citext, count int8)
--> n1 | 9000
-- A transaction passes the jobs that it has taken, and finds them again when it gives them back.
CREATE FUNCTION take(int) RETURNS int LANGUAGE plpgsql AS $$ DECLARE job int; BEGIN FOR i IN 1..$1 LOOP DELETE FROM t WHERE id = (SELECT id FROM t ORDER BY owner, id LIMIT 1 FOR UPDATE) RETURNING id INTO job; END LOOP; RETURN job; END $$;
BEGIN;
SELECT take(80);
--> (take int4)
--> 7292
SAVEPOINT half;
SELECT take(80);
--> (take int4)
--> 5581
ROLLBACK TO half;
SELECT take(1);
--> (take int4)
--> 4
SELECT take(100);
--> (take int4)
--> 5582
ROLLBACK;
SELECT take(1);
--> (take int4)
--> 3001
VACUUM t;
BEGIN;
SELECT take(80);
--> (take int4)
--> 4
DECLARE before CURSOR FOR SELECT id FROM t ORDER BY owner, id LIMIT 1;
SAVEPOINT half;
SELECT take(80);
--> (take int4)
--> 8582
FETCH before;
--> (id int4)
--> 3005
ROLLBACK TO half;
SELECT take(1);
--> (take int4)
--> 3005
COMMIT;
SELECT take(1);
--> (take int4)
--> 6006
