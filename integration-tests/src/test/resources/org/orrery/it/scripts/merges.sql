-- MERGE: rows that match and rows that do not.

CREATE TABLE stock (item text PRIMARY KEY, n int NOT NULL DEFAULT 0 CHECK (n >= 0), note text);
CREATE TABLE moves (item text, n int);
INSERT INTO stock VALUES ('a', 10), ('b', 5), ('c', 1);
--> 3 rows
INSERT INTO moves VALUES ('a', 5), ('b', -5), ('d', 7), ('e', 0);
--> 4 rows
MERGE INTO stock s USING moves m ON s.item = m.item WHEN MATCHED AND s.n + m.n = 0 THEN DELETE WHEN MATCHED THEN UPDATE SET n = s.n + m.n, note = 'moved' WHEN NOT MATCHED AND m.n > 0 THEN INSERT (item, n) VALUES (m.item, m.n) WHEN NOT MATCHED THEN DO NOTHING;
--> 3 rows
SELECT * FROM stock ORDER BY item;
--> (item text, n int4, note text)
--> a | 15 | moved
--> c | 1 | NULL
--> d | 7 | NULL
MERGE INTO stock USING (VALUES ('a'), ('z')) v(i) ON item = i WHEN NOT MATCHED THEN INSERT VALUES (i) WHEN MATCHED THEN DO NOTHING;
--> 1 row
SELECT * FROM stock ORDER BY item;
--> (item text, n int4, note text)
--> a | 15 | moved
--> c | 1 | NULL
--> d | 7 | NULL
--> z | 0 | NULL
MERGE INTO stock USING moves m ON stock.item = m.item WHEN MATCHED THEN UPDATE SET n = DEFAULT;
--> 2 rows
SELECT * FROM stock ORDER BY item;
--> (item text, n int4, note text)
--> a | 0 | moved
--> c | 1 | NULL
--> d | 0 | NULL
--> z | 0 | NULL
MERGE INTO stock USING moves m ON true WHEN MATCHED THEN UPDATE SET n = 1;
--> ERROR | 21000 | MERGE command cannot affect row a second time
--> hint: Ensure that not more than one source row matches any one target row.
MERGE INTO stock USING moves m ON true WHEN MATCHED THEN DELETE;
--> ERROR | 21000 | MERGE command cannot affect row a second time
--> hint: Ensure that not more than one source row matches any one target row.
MERGE INTO stock USING moves m ON stock.item = m.item WHEN MATCHED THEN UPDATE SET n = -1;
--> ERROR | 23514 | new row for relation "stock" violates check constraint "stock_n_check"
--> detail: Failing row contains (a, -1, moved).
--> schema: merges
--> table: stock
--> constraint: stock_n_check
MERGE INTO stock USING (SELECT 'a' AS item) m ON false WHEN NOT MATCHED THEN INSERT (item) VALUES (m.item);
--> ERROR | 23505 | duplicate key value violates unique constraint "stock_pkey"
--> detail: Key (item)=(a) already exists.
--> schema: merges
--> table: stock
--> constraint: stock_pkey
MERGE INTO stock USING moves m ON stock.item = m.item WHEN MATCHED THEN DELETE WHEN MATCHED THEN DO NOTHING;
--> ERROR | 42601 | unreachable WHEN clause specified after unconditional WHEN clause
MERGE INTO stock USING moves m ON stock.item = m.item WHEN MATCHED THEN UPDATE SET nope = 1;
--> ERROR | 42703 | column "nope" of relation "stock" does not exist
--> position: 84
MERGE INTO stock USING moves stock ON true WHEN MATCHED THEN DELETE;
--> ERROR | 42712 | name "stock" specified more than once
--> detail: The name is used both as MERGE target table and data source.
MERGE INTO nope USING moves m ON true WHEN MATCHED THEN DELETE;
--> ERROR | 42P01 | relation "nope" does not exist
--> position: 12
WITH w AS (SELECT item FROM moves WHERE n > 5) MERGE INTO stock USING w ON w.item = stock.item WHEN MATCHED THEN DELETE;
--> 1 row
SELECT * FROM stock ORDER BY item;
--> (item text, n int4, note text)
--> a | 0 | moved
--> c | 1 | NULL
--> z | 0 | NULL
MERGE INTO stock s USING moves m ON s.item = m.item WHEN NOT MATCHED THEN INSERT (item, n) VALUES (m.item, (SELECT count(*) FROM moves x WHERE x.n <= m.n)) WHEN MATCHED THEN UPDATE SET (n, note) = (s.n + 1, m.item || '!');
--> 4 rows
SELECT * FROM stock ORDER BY item;
--> (item text, n int4, note text)
--> a | 1 | a!
--> b | 1 | NULL
--> c | 1 | NULL
--> d | 4 | NULL
--> e | 2 | NULL
--> z | 0 | NULL
MERGE INTO stock USING moves m ON false WHEN NOT MATCHED THEN INSERT DEFAULT VALUES;
--> ERROR | 23502 | null value in column "item" of relation "stock" violates not-null constraint
--> detail: Failing row contains (null, 0, null).
--> schema: merges
--> table: stock
--> column: item

-- Triggers fire for what each clause does.
CREATE TABLE watched (id int PRIMARY KEY, v text, n int);
CREATE TABLE seen (at serial, what text);
CREATE FUNCTION watch() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
  INSERT INTO seen (what) VALUES (tg_when || ' ' || tg_op || ' ' || tg_level);
  IF tg_level = 'ROW' AND tg_when = 'BEFORE' AND tg_op <> 'DELETE' THEN
    NEW.v := upper(NEW.v);
    IF NEW.n < 0 THEN RETURN NULL; END IF;
    RETURN NEW;
  END IF;
  RETURN OLD;
END $$;
INSERT INTO watched VALUES (1, 'a', 1), (2, 'b', 2), (3, 'c', 3);
--> 3 rows
CREATE TRIGGER a BEFORE INSERT OR UPDATE OR DELETE ON watched FOR EACH ROW EXECUTE FUNCTION watch();
CREATE TRIGGER b AFTER INSERT OR UPDATE OR DELETE ON watched FOR EACH ROW EXECUTE FUNCTION watch();
CREATE TRIGGER c BEFORE INSERT OR UPDATE OR DELETE ON watched FOR EACH STATEMENT EXECUTE FUNCTION watch();
CREATE TRIGGER d AFTER INSERT OR UPDATE OR DELETE ON watched FOR EACH STATEMENT EXECUTE FUNCTION watch();
MERGE INTO watched w USING (VALUES (1, 'x', 5), (2, 'y', 0), (4, 'z', 6), (5, 'q', -1)) s (i, v, n) ON w.id = s.i
  WHEN MATCHED AND s.n = 0 THEN DELETE
  WHEN MATCHED THEN UPDATE SET v = s.v, n = s.n
  WHEN NOT MATCHED THEN INSERT VALUES (s.i, s.v, s.n);
--> 3 rows
SELECT * FROM watched ORDER BY id;
--> (id int4, v text, n int4)
--> 1 | X | 5
--> 3 | c | 3
--> 4 | Z | 6
SELECT what, count(*) FROM seen GROUP BY what ORDER BY what;
--> (what text, count int8)
--> AFTER DELETE ROW | 1
--> AFTER DELETE STATEMENT | 1
--> AFTER INSERT ROW | 1
--> AFTER INSERT STATEMENT | 1
--> AFTER UPDATE ROW | 1
--> AFTER UPDATE STATEMENT | 1
--> BEFORE DELETE ROW | 1
--> BEFORE DELETE STATEMENT | 1
--> BEFORE INSERT ROW | 2
--> BEFORE INSERT STATEMENT | 1
--> BEFORE UPDATE ROW | 1
--> BEFORE UPDATE STATEMENT | 1
MERGE INTO watched w USING (VALUES (9)) s (i) ON w.id = s.i WHEN MATCHED THEN DELETE;
SELECT what, count(*) FROM seen GROUP BY what ORDER BY what;
--> (what text, count int8)
--> AFTER DELETE ROW | 1
--> AFTER DELETE STATEMENT | 2
--> AFTER INSERT ROW | 1
--> AFTER INSERT STATEMENT | 1
--> AFTER UPDATE ROW | 1
--> AFTER UPDATE STATEMENT | 1
--> BEFORE DELETE ROW | 1
--> BEFORE DELETE STATEMENT | 2
--> BEFORE INSERT ROW | 2
--> BEFORE INSERT STATEMENT | 1
--> BEFORE UPDATE ROW | 1
--> BEFORE UPDATE STATEMENT | 1

-- Sides with one clause that writes, with several and with none.
CREATE TABLE sided (id int PRIMARY KEY, n int, note text DEFAULT 'new');
INSERT INTO sided VALUES (1, 1, 'old'), (2, 0, 'old'), (3, NULL, 'old');
--> 3 rows
CREATE TABLE asked (id int, n int);
INSERT INTO asked VALUES (1, 0), (2, 2), (3, NULL), (4, 4), (5, 0), (6, NULL);
--> 6 rows
CREATE SEQUENCE turn;
MERGE INTO sided t USING asked s ON t.id = s.id WHEN MATCHED AND s.n = 0 THEN DO NOTHING WHEN MATCHED THEN UPDATE SET n = 10 / s.n
  WHEN NOT MATCHED AND s.n <> 0 THEN INSERT VALUES (s.id, 20 / s.n);
--> 3 rows
SELECT * FROM sided ORDER BY id;
--> (id int4, n int4, note text)
--> 1 | 1 | old
--> 2 | 5 | old
--> 3 | NULL | old
--> 4 | 5 | new
MERGE INTO sided t USING asked s ON t.id = s.id WHEN MATCHED THEN UPDATE SET n = 12 / (s.id - 5), note = nextval('turn') > 0
  WHEN NOT MATCHED THEN INSERT VALUES (s.id, 12 / (s.id - 1));
--> 6 rows
SELECT *, currval('turn') FROM sided ORDER BY id;
--> (id int4, n int4, note text, currval int8)
--> 1 | -3 | true | 4
--> 2 | -4 | true | 4
--> 3 | -6 | true | 4
--> 4 | -12 | true | 4
--> 5 | 3 | new | 4
--> 6 | 2 | new | 4
INSERT INTO asked VALUES (7, 7), (8, 8);
--> 2 rows
MERGE INTO sided t USING asked s ON t.id = s.id WHEN MATCHED THEN UPDATE SET n = 14 / (s.id - 7);
--> 6 rows
MERGE INTO sided t USING asked s ON t.id = s.id WHEN MATCHED AND s.n > 0 THEN DELETE WHEN MATCHED THEN UPDATE SET note = 'kept'
  WHEN NOT MATCHED THEN INSERT VALUES (s.id, s.n);
--> 8 rows
SELECT * FROM sided ORDER BY id;
--> (id int4, n int4, note text)
--> 1 | -2 | kept
--> 3 | -3 | kept
--> 5 | -7 | kept
--> 6 | -14 | kept
--> 7 | 7 | new
--> 8 | 8 | new
MERGE INTO sided t USING asked s ON t.id = s.id WHEN NOT MATCHED THEN INSERT VALUES (s.id, 6 / (s.id - 1));
--> 2 rows
MERGE INTO sided t USING (VALUES (1), (9)) s (id) ON t.id = s.id WHEN MATCHED THEN DELETE WHEN NOT MATCHED THEN DO NOTHING;
--> 1 row
SELECT * FROM sided ORDER BY id;
--> (id int4, n int4, note text)
--> 2 | 6 | new
--> 3 | -3 | kept
--> 4 | 2 | new
--> 5 | -7 | kept
--> 6 | -14 | kept
--> 7 | 7 | new
--> 8 | 8 | new
MERGE INTO sided t USING (VALUES (2), (2)) s (id) ON t.id = s.id WHEN MATCHED THEN UPDATE SET n = 0;
--> ERROR | 21000 | MERGE command cannot affect row a second time
--> hint: Ensure that not more than one source row matches any one target row.

-- A single row is replaced in one step, whether it keeps its keys or not.
CREATE TABLE lone (id int PRIMARY KEY, code int UNIQUE, n int);
CREATE TABLE lone_child (id int REFERENCES lone ON UPDATE CASCADE);
INSERT INTO lone VALUES (1, 1, 0), (2, 2, 0);
--> 2 rows
INSERT INTO lone_child VALUES (1);
--> 1 row
MERGE INTO lone USING (VALUES (1)) s (k) ON id = k WHEN MATCHED THEN UPDATE SET n = n + 1;
--> 1 row
MERGE INTO lone USING (VALUES (1)) s (k) ON id = k WHEN MATCHED THEN UPDATE SET code = 2;
--> ERROR | 23505 | duplicate key value violates unique constraint "lone_code_key"
--> detail: Key (code)=(2) already exists.
--> schema: merges
--> table: lone
--> constraint: lone_code_key
MERGE INTO lone USING (VALUES (1)) s (k) ON id = k WHEN MATCHED THEN UPDATE SET id = 3;
--> 1 row
MERGE INTO lone USING (VALUES (2, 1), (2, 2)) s (k, m) ON id = k WHEN MATCHED AND m = 1 THEN UPDATE SET n = 5;
--> 1 row
CREATE FUNCTION touch_lone(k int) RETURNS int LANGUAGE sql AS 'UPDATE lone SET n = 100 WHERE id = k RETURNING id';
MERGE INTO lone USING (VALUES (2)) s (k) ON id = k WHEN MATCHED THEN UPDATE SET n = touch_lone(k);
--> ERROR | 27000 | tuple to be updated or deleted was already modified by an operation triggered by the current command
--> hint: Consider using an AFTER trigger instead of a BEFORE trigger to propagate changes to other rows.
MERGE INTO lone USING (SELECT touch_lone(2)) s (k) ON id = k WHEN MATCHED THEN DELETE;
--> ERROR | 27000 | tuple to be updated or deleted was already modified by an operation triggered by the current command
--> hint: Consider using an AFTER trigger instead of a BEFORE trigger to propagate changes to other rows.
SELECT * FROM lone LEFT JOIN lone_child c ON c.id = lone.id ORDER BY 1;
--> (id int4, code int4, n int4, id int4)
--> 2 | 2 | 5 | NULL
--> 3 | 1 | 1 | 3
