-- Cursors: every way to move, with and without SCROLL, WITH HOLD.
CREATE TABLE t (a int PRIMARY KEY, b text);
INSERT INTO t SELECT i, 'row ' || i FROM generate_series(1, 10) i;
--> 10 rows
DECLARE c CURSOR FOR SELECT 1;
--> ERROR | 25P01 | DECLARE CURSOR can only be used in transaction blocks
BEGIN;
DECLARE c SCROLL CURSOR FOR SELECT a, b FROM t ORDER BY a;
FETCH c;
--> (a int4, b text)
--> 1 | row 1
FETCH NEXT FROM c;
--> (a int4, b text)
--> 2 | row 2
FETCH PRIOR FROM c;
--> (a int4, b text)
--> 1 | row 1
FETCH PRIOR FROM c;
--> (a int4, b text)
FETCH PRIOR FROM c;
--> (a int4, b text)
FETCH FORWARD 3 IN c;
--> (a int4, b text)
--> 1 | row 1
--> 2 | row 2
--> 3 | row 3
FETCH RELATIVE 0 FROM c;
--> (a int4, b text)
--> 3 | row 3
FETCH RELATIVE 2 FROM c;
--> (a int4, b text)
--> 5 | row 5
FETCH RELATIVE -3 FROM c;
--> (a int4, b text)
--> 2 | row 2
FETCH ABSOLUTE 7 FROM c;
--> (a int4, b text)
--> 7 | row 7
FETCH ABSOLUTE -2 FROM c;
--> (a int4, b text)
--> 9 | row 9
FETCH ABSOLUTE 0 FROM c;
--> (a int4, b text)
FETCH LAST FROM c;
--> (a int4, b text)
--> 10 | row 10
FETCH FIRST FROM c;
--> (a int4, b text)
--> 1 | row 1
FETCH 0 FROM c;
--> (a int4, b text)
--> 1 | row 1
FETCH -1 FROM c;
--> (a int4, b text)
FETCH ALL FROM c;
--> (a int4, b text)
--> 1 | row 1
--> 2 | row 2
--> 3 | row 3
--> 4 | row 4
--> 5 | row 5
--> 6 | row 6
--> 7 | row 7
--> 8 | row 8
--> 9 | row 9
--> 10 | row 10
FETCH c;
--> (a int4, b text)
FETCH BACKWARD 2 FROM c;
--> (a int4, b text)
--> 10 | row 10
--> 9 | row 9
FETCH BACKWARD ALL FROM c;
--> (a int4, b text)
--> 8 | row 8
--> 7 | row 7
--> 6 | row 6
--> 5 | row 5
--> 4 | row 4
--> 3 | row 3
--> 2 | row 2
--> 1 | row 1
FETCH ABSOLUTE 20 FROM c;
--> (a int4, b text)
FETCH ABSOLUTE -20 FROM c;
--> (a int4, b text)
MOVE 4 IN c;
--> 4 rows
MOVE BACKWARD ALL IN c;
--> 3 rows
MOVE ABSOLUTE 3 IN c;
--> 1 row
FETCH c;
--> (a int4, b text)
--> 4 | row 4
MOVE FORWARD ALL IN c;
--> 6 rows
CLOSE c;
FETCH c;
--> ERROR | 34000 | cursor "c" does not exist
ROLLBACK;

-- One that did not say can go back too; NO SCROLL cannot.
BEGIN;
DECLARE plain CURSOR FOR SELECT a FROM t;
DECLARE onward NO SCROLL CURSOR FOR SELECT a FROM t ORDER BY a;
MOVE 3 IN plain;
--> 3 rows
FETCH BACKWARD 1 FROM plain;
--> (a int4)
--> 2
FETCH ABSOLUTE 3 FROM onward;
--> (a int4)
--> 3
FETCH RELATIVE 2 FROM onward;
--> (a int4)
--> 5
FETCH PRIOR FROM onward;
--> ERROR | 55000 | cursor can only scan forward
--> hint: Declare it with SCROLL option to enable backward scan.
ROLLBACK;

-- What outlives its transaction.
DECLARE h SCROLL CURSOR WITH HOLD FOR SELECT a FROM t WHERE a > 5 ORDER BY a;
DELETE FROM t WHERE a = 7;
--> 1 row
FETCH 3 FROM h;
--> (a int4)
--> 6
--> 7
--> 8
BEGIN;
FETCH PRIOR FROM h;
--> (a int4)
--> 7
ROLLBACK;
SELECT name, is_holdable, is_binary, is_scrollable FROM pg_cursors WHERE name <> '';
--> (name text, is_holdable bool, is_binary bool, is_scrollable bool)
--> h | t | f | t
CLOSE ALL;
FETCH h;
--> ERROR | 34000 | cursor "h" does not exist
BEGIN;
DECLARE gone CURSOR WITH HOLD FOR SELECT a FROM t;
ROLLBACK;
FETCH gone;
--> ERROR | 34000 | cursor "gone" does not exist

-- Locked rows are read once.
BEGIN;
DECLARE c CURSOR WITH HOLD FOR SELECT a FROM t FOR UPDATE;
--> ERROR | 0A000 | DECLARE CURSOR WITH HOLD ... FOR UPDATE is not supported
--> detail: Holdable cursors must be READ ONLY.
ROLLBACK;
BEGIN;
DECLARE c SCROLL CURSOR FOR SELECT a FROM t FOR SHARE;
--> ERROR | 0A000 | DECLARE SCROLL CURSOR ... FOR SHARE is not supported
--> detail: Scrollable cursors must be READ ONLY.
ROLLBACK;

-- Only a commit lets a cursor outlive its transaction.
CREATE TABLE late (a int UNIQUE DEFERRABLE INITIALLY DEFERRED);
DECLARE earlier CURSOR WITH HOLD FOR SELECT 1;
BEGIN;
INSERT INTO late VALUES (1), (1);
--> 2 rows
DECLARE refused CURSOR WITH HOLD FOR SELECT * FROM late;
COMMIT;
--> ERROR | 23505 | duplicate key value violates unique constraint "late_a_key"
--> detail: Key (a)=(1) already exists.
--> schema: cursors
--> table: late
--> constraint: late_a_key
BEGIN;
DECLARE undone CURSOR WITH HOLD FOR SELECT * FROM late;
INSERT INTO late VALUES (2);
--> 1 row
ROLLBACK;
DO $$BEGIN
  EXECUTE 'DECLARE of_routine CURSOR WITH HOLD FOR SELECT 1';
  ROLLBACK;
  EXECUTE 'DECLARE committed CURSOR WITH HOLD FOR SELECT 1';
  COMMIT;
  ROLLBACK;
  EXECUTE 'DECLARE implicit CURSOR WITH HOLD FOR SELECT 1';
  INSERT INTO late VALUES (3), (3);
END$$;
--> ERROR | 23505 | duplicate key value violates unique constraint "late_a_key"
--> detail: Key (a)=(3) already exists.
--> schema: cursors
--> table: late
--> constraint: late_a_key
SELECT name FROM pg_cursors WHERE is_holdable ORDER BY 1;
--> (name text)
--> committed
--> earlier
CLOSE ALL;

-- A deferred trigger may declare a cursor WITH HOLD.
CREATE TABLE declaring (a int);
CREATE FUNCTION declares() RETURNS trigger LANGUAGE plpgsql AS $$BEGIN
  EXECUTE format('DECLARE of_trigger_%s CURSOR WITH HOLD FOR SELECT count(*) FROM declaring', NEW.a);
  RETURN NULL;
END$$;
CREATE CONSTRAINT TRIGGER declares AFTER INSERT ON declaring INITIALLY DEFERRED
  FOR EACH ROW EXECUTE FUNCTION declares();
INSERT INTO declaring VALUES (1);
--> 1 row
BEGIN;
INSERT INTO declaring VALUES (2);
--> 1 row
COMMIT;
BEGIN;
INSERT INTO declaring VALUES (3);
--> 1 row
PREPARE TRANSACTION 'declaring';
--> ERROR | 0A000 | cannot PREPARE a transaction that has created a cursor WITH HOLD
FETCH of_trigger_1;
--> (count int8)
--> 1
FETCH of_trigger_2;
--> (count int8)
--> 2
FETCH of_trigger_3;
--> ERROR | 34000 | cursor "of_trigger_3" does not exist
CLOSE ALL;
