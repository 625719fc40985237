-- A handler catches the errors of its own block, not those of the rows that the calling statement has written before.
CREATE TABLE t (k int PRIMARY KEY, v int);
CREATE TABLE log (x int);
INSERT INTO t VALUES (1, 0);
--> 1 row
CREATE FUNCTION reads(x int) RETURNS int LANGUAGE plpgsql STABLE AS $$ BEGIN PERFORM 1 / (x - x) FROM pg_class; RETURN 0; EXCEPTION WHEN OTHERS THEN RETURN -1; END $$;
CREATE FUNCTION writes(x int) RETURNS int LANGUAGE plpgsql AS $$ BEGIN INSERT INTO log VALUES (x); PERFORM 1 / (x - x) FROM log; RETURN 0; EXCEPTION WHEN OTHERS THEN RETURN -1; END $$;
CREATE FUNCTION tried(q text) RETURNS text LANGUAGE plpgsql AS $$ BEGIN EXECUTE q; RETURN 'done'; EXCEPTION WHEN OTHERS THEN RETURN SQLSTATE; END $$;
SELECT tried('INSERT INTO t SELECT i, reads(i) FROM generate_series(1, 100) i');
--> (tried text)
--> 23505
SELECT tried('INSERT INTO t SELECT i, 1 FROM generate_series(1, 5) i RETURNING writes(k)');
--> (tried text)
--> 23505
SELECT * FROM t;
--> (k int4, v int4)
--> 1 | 0
INSERT INTO t SELECT i, reads(i) FROM generate_series(2, 100) i;
--> 99 rows
SELECT count(*) FROM t;
--> (count int8)
--> 100
-- Savepoints from before the first query.
BEGIN ISOLATION LEVEL SERIALIZABLE;
SAVEPOINT a;
SAVEPOINT b;
SET TRANSACTION READ ONLY;
SELECT count(*) FROM log;
--> (count int8)
--> 0
ROLLBACK TO b;
INSERT INTO log VALUES (1);
--> 1 row
ROLLBACK TO b;
INSERT INTO log VALUES (2);
--> 1 row
RELEASE b;
SELECT * FROM log;
--> (x int4)
--> 2
ROLLBACK TO a;
INSERT INTO log VALUES (3);
--> 1 row
COMMIT;
SELECT * FROM log;
--> (x int4)
--> 3
