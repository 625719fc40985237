-- UPDATE and DELETE of the row that a cursor stands at.
CREATE TABLE t (a int PRIMARY KEY, b text);
INSERT INTO t SELECT i, 'row ' || i FROM generate_series(1, 6) i;
--> 6 rows
UPDATE t SET b = 'x' WHERE CURRENT OF nobody;
--> ERROR | 34000 | cursor "nobody" does not exist
BEGIN;
DECLARE c CURSOR FOR SELECT b FROM t;
UPDATE t SET b = 'x' WHERE CURRENT OF c;
--> ERROR | 24000 | cursor "c" is not positioned on a row
ROLLBACK;
BEGIN;
DECLARE c CURSOR FOR SELECT b FROM t;
FETCH 2 FROM c;
--> (b text)
--> row 1
--> row 2
UPDATE t SET b = b || ' seen' WHERE CURRENT OF c RETURNING *;
--> (a int4, b text)
--> 2 | row 2 seen
FETCH c;
--> (b text)
--> row 3
DELETE FROM t WHERE CURRENT OF c RETURNING a;
--> (a int4)
--> 3
DELETE FROM t WHERE CURRENT OF c;
FETCH RELATIVE 0 FROM c;
--> (b text)
--> row 3
MOVE c;
--> 1 row
DELETE FROM t AS other USING generate_series(1, 2) AS i WHERE CURRENT OF c;
--> 1 row
MOVE ALL IN c;
--> 2 rows
DELETE FROM t WHERE CURRENT OF c;
--> ERROR | 24000 | cursor "c" is not positioned on a row
ROLLBACK;
SELECT * FROM t ORDER BY a;
--> (a int4, b text)
--> 1 | row 1
--> 2 | row 2
--> 3 | row 3
--> 4 | row 4
--> 5 | row 5
--> 6 | row 6

-- The row is found again after an UPDATE, and where it was when one is undone.
BEGIN;
DECLARE c CURSOR FOR SELECT * FROM t;
FETCH 3 FROM c;
--> (a int4, b text)
--> 1 | row 1
--> 2 | row 2
--> 3 | row 3
UPDATE t SET b = b || ' one' WHERE CURRENT OF c;
--> 1 row
UPDATE t SET b = b || ' two' WHERE CURRENT OF c RETURNING *;
--> (a int4, b text)
--> 3 | row 3 one two
SAVEPOINT s;
UPDATE t SET a = a + 100 WHERE CURRENT OF c;
--> 1 row
ROLLBACK TO s;
UPDATE t SET b = b || ' three' WHERE a > 1;
--> 5 rows
UPDATE t SET b = b || ' four' WHERE CURRENT OF c RETURNING *;
--> (a int4, b text)
--> 3 | row 3 one two three four
FETCH RELATIVE 0 FROM c;
--> (a int4, b text)
--> 3 | row 3
FETCH c;
--> (a int4, b text)
--> 4 | row 4
DELETE FROM t WHERE CURRENT OF c;
--> 1 row
FETCH BACKWARD 1 FROM c;
--> (a int4, b text)
--> 3 | row 3
DELETE FROM t WHERE CURRENT OF c;
--> 1 row
SELECT * FROM t ORDER BY a;
--> (a int4, b text)
--> 1 | row 1
--> 2 | row 2 three
--> 5 | row 5 three
--> 6 | row 6 three
COMMIT;

-- With FOR UPDATE the query may be more than a scan.
CREATE TABLE u (a int, c int);
INSERT INTO u VALUES (1, 10), (2, 20), (5, 50);
--> 3 rows
BEGIN;
DECLARE c CURSOR FOR SELECT t.b, u.c FROM t JOIN u USING (a) ORDER BY u.c DESC FOR UPDATE OF t;
FETCH 2 FROM c;
--> (b text, c int4)
--> row 5 three | 50
--> row 2 three | 20
UPDATE u SET c = 0 WHERE CURRENT OF c;
--> ERROR | 24000 | cursor "c" does not have a FOR UPDATE/SHARE reference to table "u"
ROLLBACK;
BEGIN;
DECLARE c CURSOR FOR SELECT t.b, u.c FROM t JOIN u USING (a) ORDER BY u.c DESC FOR UPDATE OF t;
FETCH 2 FROM c;
--> (b text, c int4)
--> row 5 three | 50
--> row 2 three | 20
UPDATE t SET b = 'second' WHERE CURRENT OF c RETURNING *;
--> (a int4, b text)
--> 2 | second
ROLLBACK;
BEGIN;
DECLARE c CURSOR FOR SELECT * FROM t;
FETCH c;
--> (a int4, b text)
--> 1 | row 1
DELETE FROM u WHERE CURRENT OF c;
--> ERROR | 24000 | cursor "c" is not a simply updatable scan of table "u"
ROLLBACK;
BEGIN;
DECLARE c CURSOR FOR SELECT a, count(*) FROM t GROUP BY a;
FETCH c;
--> (a int4, count int8)
--> 1 | 1
DELETE FROM t WHERE CURRENT OF c;
--> ERROR | 24000 | cursor "c" is not a simply updatable scan of table "t"
ROLLBACK;
BEGIN;
DECLARE c CURSOR FOR SELECT t.b, u.c FROM t JOIN u USING (a);
FETCH c;
--> (b text, c int4)
--> row 1 | 10
DELETE FROM t WHERE CURRENT OF c;
--> ERROR | 24000 | cursor "c" is not a simply updatable scan of table "t"
ROLLBACK;

-- A cursor that outlives its transaction is no place any more.
BEGIN;
DECLARE h CURSOR WITH HOLD FOR SELECT * FROM t;
FETCH h;
--> (a int4, b text)
--> 1 | row 1
UPDATE t SET b = 'held' WHERE CURRENT OF h;
--> 1 row
COMMIT;
FETCH h;
--> (a int4, b text)
--> 2 | row 2 three
UPDATE t SET b = 'later' WHERE CURRENT OF h;
--> ERROR | 24000 | cursor "h" is held from a previous transaction
CLOSE h;
SELECT * FROM t ORDER BY a;
--> (a int4, b text)
--> 1 | held
--> 2 | row 2 three
--> 5 | row 5 three
--> 6 | row 6 three

CREATE VIEW v AS SELECT * FROM t;
BEGIN;
DECLARE c CURSOR FOR SELECT * FROM t;
FETCH c;
--> (a int4, b text)
--> 2 | row 2 three
UPDATE v SET b = 'v' WHERE CURRENT OF c;
--> ERROR | 0A000 | WHERE CURRENT OF on a view is not implemented
ROLLBACK;

-- Partitions and children.
CREATE TABLE p (k int, v text) PARTITION BY RANGE (k);
CREATE TABLE p1 PARTITION OF p FOR VALUES FROM (0) TO (10);
CREATE TABLE p2 PARTITION OF p FOR VALUES FROM (10) TO (20);
INSERT INTO p VALUES (1, 'one'), (11, 'eleven');
--> 2 rows
BEGIN;
DECLARE c CURSOR FOR SELECT v FROM p;
FETCH 2 FROM c;
--> (v text)
--> one
--> eleven
UPDATE p SET v = upper(v) WHERE CURRENT OF c RETURNING *;
--> (k int4, v text)
--> 11 | ELEVEN
UPDATE p SET v = v || '!' WHERE CURRENT OF c RETURNING *;
--> (k int4, v text)
--> 11 | ELEVEN!
DELETE FROM p1 WHERE CURRENT OF c;
DELETE FROM p2 WHERE CURRENT OF c;
--> 1 row
COMMIT;
SELECT * FROM p;
--> (k int4, v text)
--> 1 | one

-- In routines the cursor is a variable.
CREATE FUNCTION mark(suffix text) RETURNS int LANGUAGE plpgsql AS $$
DECLARE
  rows CURSOR (low int) FOR SELECT * FROM t WHERE a >= low;
  other refcursor;
  n int := 0;
BEGIN
  FOR r IN rows(2) LOOP
    IF r.a % 2 = 0 THEN
      UPDATE t SET b = r.b || suffix WHERE CURRENT OF rows;
    ELSE
      DELETE FROM t WHERE CURRENT OF rows;
    END IF;
    n := n + 1;
  END LOOP;
  OPEN other FOR SELECT * FROM t FOR UPDATE;
  MOVE other;
  UPDATE t SET b = 'first' WHERE CURRENT OF other;
  CLOSE other;
  RETURN n;
END $$;
SELECT mark('+');
--> (mark int4)
--> 3
SELECT * FROM t ORDER BY a;
--> (a int4, b text)
--> 1 | first
--> 2 | row 2 three+
--> 6 | row 6 three+
EXPLAIN (COSTS OFF) DELETE FROM t WHERE CURRENT OF c;
--> (QUERY PLAN text)
--> Delete on t
--> «  ->  Tid Scan on t»
--> «        TID Cond: CURRENT OF c»

-- Rows that other statements of the transaction have changed are found too.
INSERT INTO t SELECT i, 'new' FROM generate_series(10, 14) i;
--> 5 rows
BEGIN;
DECLARE c CURSOR FOR SELECT a FROM t WHERE a > 9;
MOVE 2 IN c;
--> 2 rows
UPDATE t SET b = b || a;
--> 8 rows
UPDATE t SET b = b || '.' WHERE a % 2 = 1;
--> 3 rows
UPDATE t SET b = b || ' second' WHERE CURRENT OF c RETURNING *;
--> (a int4, b text)
--> 11 | new11. second
DELETE FROM t WHERE a = 12;
--> 1 row
FETCH c;
--> (a int4)
--> 12
UPDATE t SET b = 'gone' WHERE CURRENT OF c;
FETCH c;
--> (a int4)
--> 13
DELETE FROM t WHERE CURRENT OF c RETURNING *;
--> (a int4, b text)
--> 13 | new13.
COMMIT;
SELECT * FROM t ORDER BY a;
--> (a int4, b text)
--> 1 | first1.
--> 2 | row 2 three+2
--> 6 | row 6 three+6
--> 10 | new10
--> 11 | new11. second
--> 14 | new14

-- A cursor that locks a table twice stands at two of its rows, also in different partitions.
INSERT INTO p VALUES (12, 'twelve');
--> 1 row
BEGIN;
DECLARE c CURSOR FOR SELECT * FROM p x, p y WHERE x.k < y.k FOR UPDATE;
MOVE c;
--> 1 row
UPDATE p SET v = 'both' WHERE CURRENT OF c;
--> ERROR | 24000 | cursor "c" has multiple FOR UPDATE/SHARE references to table "p1"
ROLLBACK;

-- The rows that a view or subquery locks itself.
CREATE VIEW locking AS SELECT v FROM p ORDER BY k DESC FOR UPDATE;
BEGIN;
DECLARE c CURSOR FOR SELECT * FROM locking;
MOVE c;
--> 1 row
UPDATE p SET v = 'last' WHERE CURRENT OF c RETURNING *;
--> (k int4, v text)
--> 12 | last
DECLARE d CURSOR FOR SELECT * FROM u, LATERAL (SELECT k FROM p WHERE k > u.a ORDER BY k LIMIT 1) s FOR UPDATE;
MOVE d;
--> 1 row
UPDATE p SET v = 'next' WHERE CURRENT OF d RETURNING *;
--> (k int4, v text)
--> 12 | next
DELETE FROM u WHERE CURRENT OF d RETURNING *;
--> (a int4, c int4)
--> 1 | 10
ROLLBACK;
