-- A cursor over a large table is not read to its end before a write, and still sees none of the later writes.
CREATE TABLE items (id int PRIMARY KEY, n int);
INSERT INTO items SELECT g, 0 FROM generate_series(1, 20000) g;
--> 20000 rows
CHECKPOINT;

BEGIN;
DECLARE first CURSOR FOR SELECT * FROM items ORDER BY id;
FETCH 2 FROM first;
--> (id int4, n int4)
--> 1 | 0
--> 2 | 0
UPDATE items SET n = 1 WHERE id > 19997;
--> 3 rows
SELECT seq_tup_read + idx_tup_fetch < 10000 AS few FROM pg_stat_xact_user_tables WHERE relid = 'items'::regclass;
--> (few bool)
--> t
DECLARE begun CURSOR FOR SELECT * FROM items ORDER BY id;
DECLARE waiting CURSOR WITH HOLD FOR SELECT id, (SELECT n FROM items o WHERE o.id = i.id + 1) FROM items i WHERE id > 17000 ORDER BY id;
SAVEPOINT s;
FETCH 2 FROM begun;
--> (id int4, n int4)
--> 1 | 0
--> 2 | 0
ROLLBACK TO s;
RELEASE s;
DO $$
BEGIN
  FOR i IN 1..200 LOOP
    BEGIN
      UPDATE items SET n = n + 1 WHERE id = 19999;
    EXCEPTION WHEN division_by_zero THEN
    END;
  END LOOP;
END $$;
DELETE FROM items WHERE id IN (19997, 20000);
--> 2 rows
INSERT INTO items VALUES (20001, 5);
--> 1 row
CHECKPOINT;
MOVE 19994 IN first;
--> 19994 rows
FETCH ALL FROM first;
--> (id int4, n int4)
--> 19997 | 0
--> 19998 | 0
--> 19999 | 0
--> 20000 | 0
MOVE 19994 IN begun;
--> 19994 rows
FETCH ALL FROM begun;
--> (id int4, n int4)
--> 19997 | 0
--> 19998 | 1
--> 19999 | 1
--> 20000 | 1
COMMIT;
MOVE 2995 IN waiting;
--> 2995 rows
FETCH ALL FROM waiting;
--> (id int4, n int4)
--> 19996 | 0
--> 19997 | 1
--> 19998 | 1
--> 19999 | 1
--> 20000 | NULL
CLOSE waiting;

-- It never meets the rows that it has updated itself, although others are sealed meanwhile.
BEGIN;
UPDATE items SET n = 0 WHERE id > 15000;
--> 4999 rows
DO $$
DECLARE
  walk CURSOR FOR SELECT * FROM items;
BEGIN
  FOR item IN walk LOOP
    IF item.id % 100 = 0 THEN
      UPDATE items SET n = n + 1 WHERE CURRENT OF walk;
    END IF;
    IF item.id % 8000 = 0 THEN
      CHECKPOINT;
    END IF;
  END LOOP;
END $$;
COMMIT;
SELECT n, count(*) FROM items GROUP BY 1 ORDER BY 1;
--> (n int4, count int8)
--> 0 | 19800
--> 1 | 199
