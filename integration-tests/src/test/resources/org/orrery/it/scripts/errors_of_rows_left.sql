-- An error in a cursor's unread rows does not fail a write; it comes when its row is asked for.
CREATE TABLE numbers (n int);
INSERT INTO numbers SELECT generate_series(1, 5000);
--> 5000 rows
CREATE TABLE log (n int);
BEGIN;
DECLARE c CURSOR FOR SELECT n, 1 / (n - 4000) AS part FROM numbers;
FETCH 1 FROM c;
--> (n int4, part int4)
--> 1 | 0
INSERT INTO log VALUES (1);
--> 1 row
FETCH 1 FROM c;
--> (n int4, part int4)
--> 2 | 0
SAVEPOINT s;
MOVE ALL IN c;
--> ERROR | 22012 | division by zero
ROLLBACK TO s;
FETCH 1 FROM c;
--> ERROR | 55000 | portal "c" cannot be run
ROLLBACK TO s;
DECLARE unread CURSOR FOR SELECT 1 / (n - 1) FROM numbers;
INSERT INTO log VALUES (2);
--> 1 row
COMMIT;
-- A held cursor needs all its rows at the commit.
BEGIN;
DECLARE held CURSOR WITH HOLD FOR SELECT 1 / (n - 4000) FROM numbers;
INSERT INTO log VALUES (3);
--> 1 row
COMMIT;
--> ERROR | 22012 | division by zero
SELECT count(*) FROM pg_cursors WHERE name = 'held';
--> (count int8)
--> 0
DO $$
DECLARE part int;
BEGIN
  FOR part IN SELECT 4000 / (4000 - n) FROM numbers LOOP
    INSERT INTO log VALUES (4);
    EXIT;
  END LOOP;
END $$;
SELECT n FROM log ORDER BY n;
--> (n int4)
--> 1
--> 2
--> 4
-- A reference is not checked if a function of its statement has deleted its row.
CREATE TABLE parent (id int PRIMARY KEY);
INSERT INTO parent VALUES (2);
--> 1 row
CREATE TABLE child (id int REFERENCES parent);
CREATE FUNCTION without(gone int, given int) RETURNS int LANGUAGE plpgsql AS $$ BEGIN DELETE FROM child WHERE id = gone; RETURN given; END $$;
INSERT INTO child SELECT without(1, g) FROM generate_series(1, 2) g;
--> 2 rows
WITH w AS (INSERT INTO child SELECT without(1, g) FROM generate_series(1, 2) g) SELECT 1 AS one;
--> (one int4)
--> 1
INSERT INTO child SELECT without(1, g) FROM generate_series(1, 3) g;
--> ERROR | 23503 | insert or update on table "child" violates foreign key constraint "child_id_fkey"
--> detail: Key (id)=(3) is not present in table "parent".
--> schema: errors_of_rows_left
--> table: child
--> constraint: child_id_fkey
SELECT id FROM child;
--> (id int4)
--> 2
--> 2
