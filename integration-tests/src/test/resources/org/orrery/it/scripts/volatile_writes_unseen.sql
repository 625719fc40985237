-- A query does not see what its own functions write, also in a transaction that has written before.
CREATE TABLE t (id int PRIMARY KEY, v int);
INSERT INTO t VALUES (1, 1), (2, 2), (3, 3);
--> 3 rows
CREATE TABLE log (a int);
CREATE FUNCTION logged(x int) RETURNS int LANGUAGE plpgsql AS $$
BEGIN
  INSERT INTO log VALUES (x);
  PERFORM count(*) FROM log;
  RETURN x;
EXCEPTION WHEN division_by_zero THEN RETURN 0;
END $$;
CREATE FUNCTION logged_set(x int) RETURNS SETOF int LANGUAGE plpgsql AS $$ BEGIN RETURN NEXT logged(x); END $$;
CREATE FUNCTION log_count(int) RETURNS bigint LANGUAGE plpgsql STABLE AS $$ BEGIN RETURN (SELECT count(*) FROM log); END $$;
CREATE FUNCTION raised(x int) RETURNS int LANGUAGE plpgsql AS $$ BEGIN UPDATE t SET v = v + 10; RETURN x; END $$;
BEGIN;
INSERT INTO log VALUES (0);
--> 1 row
SELECT logged(id), (SELECT count(*) FROM log WHERE a <= id) FROM t ORDER BY id;
--> (logged int4, count int8)
--> 1 | 1
--> 2 | 1
--> 3 | 1
SELECT x, (SELECT count(*) FROM log) FROM t, logged_set(id) x ORDER BY x;
--> (x int4, count int8)
--> 1 | 4
--> 2 | 4
--> 3 | 4
SELECT logged(1) UNION ALL SELECT count(*) FROM log;
--> (logged int8)
--> 1
--> 7
SELECT count(*) FROM logged_set(1), log;
--> (count int8)
--> 8
SELECT logged(1), log_count(1);
--> (logged int4, log_count int8)
--> 1 | 9
SELECT raised(id), v, (SELECT v FROM t b WHERE b.id = a.id) AS again FROM t a ORDER BY id;
--> (raised int4, v int4, again int4)
--> 1 | 1 | 1
--> 2 | 2 | 2
--> 3 | 3 | 3
-- So many handlers that their sub-transactions are joined meanwhile.
SELECT min(c), max(c) FROM (SELECT logged(g), (SELECT count(*) FROM log WHERE a <= g) AS c FROM generate_series(1, 150) g) x;
--> (min int8, max int8)
--> 6 | 10
-- The end of a cursor leaves the savepoints that were set while it was open.
DECLARE c CURSOR FOR SELECT logged(id), (SELECT count(*) FROM log WHERE a <= id) FROM t ORDER BY id;
FETCH c;
--> (logged int4, count int8)
--> 1 | 7
SAVEPOINT a;
FETCH ALL c;
--> (logged int4, count int8)
--> 2 | 10
--> 3 | 13
CLOSE c;
SELECT count(logged(g)) FROM generate_series(1, 70) g;
--> (count int8)
--> 70
ROLLBACK TO a;
SELECT count(*) FROM log;
--> (count int8)
--> 161
COMMIT;
SELECT count(*) FROM log;
--> (count int8)
--> 161
-- The table's rows are copied for its new column while the query runs.
BEGIN;
INSERT INTO log VALUES (1);
--> 1 row
ALTER TABLE t ADD x int DEFAULT 1;
SELECT raised(id), (SELECT sum(v + x) FROM t b WHERE b.id <= a.id) FROM t a ORDER BY id;
--> (raised int4, sum int8)
--> 1 | 32
--> 2 | 65
--> 3 | 99
ROLLBACK;
