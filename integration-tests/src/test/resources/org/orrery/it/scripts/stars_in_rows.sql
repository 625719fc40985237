-- Stars in the VALUES of MERGE, and of aggregates, window functions and sets.
CREATE TABLE sent (id int, what text);
CREATE TABLE received (id int, what text);
INSERT INTO sent VALUES (1, 'a'), (2, 'b');
--> 2 rows
CREATE FUNCTION all_sent() RETURNS SETOF sent LANGUAGE sql AS 'SELECT * FROM sent';
MERGE INTO received r USING sent s ON r.id = s.id WHEN NOT MATCHED THEN INSERT VALUES (s.*);
--> 2 rows
MERGE INTO received r USING sent s ON false WHEN NOT MATCHED THEN INSERT (what, id) VALUES ((ROW(s.what, 3)).*);
--> 2 rows
MERGE INTO received r USING sent s ON false WHEN NOT MATCHED THEN INSERT VALUES (s.*, 1);
--> ERROR | 42601 | INSERT has more expressions than target columns
--> position: 87
INSERT INTO received VALUES ((all_sent()).*);
--> 2 rows
SELECT ROW((all_sent()).*, 1)::text;
--> (row text)
--> (1,a,1)
--> (2,b,1)
SELECT ROW(((array_agg(sent ORDER BY id))[1]).*, 1)::text FROM sent;
--> (row text)
--> (1,a,1)
SELECT ROW((lag(sent) OVER (ORDER BY id)).*, 1)::text FROM sent ORDER BY id;
--> (row text)
--> (,,1)
--> (1,a,1)
UPDATE received SET (id, what) = ROW(((array_agg(received))[1]).*);
--> ERROR | 42803 | aggregate functions are not allowed in UPDATE
--> position: 40
CREATE PROCEDURE receive() BEGIN ATOMIC MERGE INTO received USING sent s ON false WHEN NOT MATCHED THEN INSERT VALUES (s.*); INSERT INTO received SELECT ((SELECT s)).* FROM sent s; INSERT INTO received SELECT v.* FROM sent, LATERAL (VALUES (((SELECT sent)).*)) v; END;
ALTER TABLE sent ADD sent int;
CALL receive();
SELECT *, count(*) FROM received GROUP BY 1, 2 ORDER BY 1, 2;
--> (id int4, what text, count int8)
--> 1 | a | 5
--> 2 | b | 5
--> 3 | a | 1
--> 3 | b | 1
-- No other table can take over a check of the whole row.
CREATE TABLE complete (a int, CHECK (complete IS NOT NULL));
CREATE TABLE complete_too (LIKE complete INCLUDING CONSTRAINTS);
--> ERROR | 0A000 | cannot convert whole-row table reference
--> detail: Constraint "complete_check" contains a whole-row reference to table "complete".
CREATE TABLE complete_child () INHERITS (complete);
--> ERROR | 0A000 | cannot convert whole-row table reference
--> detail: Constraint "complete_check" contains a whole-row reference to table "complete".
CREATE TABLE halves (a int) PARTITION BY LIST (a);
CREATE TABLE half PARTITION OF halves DEFAULT;
DO $$ BEGIN ALTER TABLE halves ADD CHECK (halves IS NOT NULL); EXCEPTION WHEN undefined_column OR feature_not_supported THEN NULL; END $$;
INSERT INTO halves VALUES (1);
--> 1 row
-- A column that is written as a field of its table's row is that column, also in other tables.
CREATE TABLE gauges (a int CONSTRAINT of_a CHECK ((gauges).a > 0), b varchar(5) CONSTRAINT of_b CHECK (b(gauges) <> '' AND (gauges.*).b <> 'x'), g numeric GENERATED ALWAYS AS ((gauges).a * 1.5 + (gauges.*).a) STORED);
CREATE INDEX ON gauges (lower((gauges).b)) WHERE (gauges.*).a > 1;
CREATE INDEX ON gauges (((gauges).a));
CREATE TRIGGER unchanged BEFORE UPDATE ON gauges FOR EACH ROW WHEN ((new).a = (old.*).a) EXECUTE FUNCTION suppress_redundant_updates_trigger();
CREATE TRIGGER computed BEFORE UPDATE ON gauges FOR EACH ROW WHEN ((new).g > 0) EXECUTE FUNCTION suppress_redundant_updates_trigger();
--> ERROR | 42P17 | BEFORE trigger's WHEN condition cannot reference NEW generated columns
--> position: 69
--> detail: Column "g" is a generated column.
CREATE TABLE gauges_too (LIKE gauges INCLUDING ALL);
CREATE TABLE small_gauges () INHERITS (gauges);
ALTER TABLE gauges RENAME TO meters;
INSERT INTO meters VALUES (2, 'm') RETURNING *;
--> (a int4, b varchar, g numeric)
--> 2 | m | 5.0
INSERT INTO gauges_too VALUES (2, 't') RETURNING *;
--> (a int4, b varchar, g numeric)
--> 2 | t | 5.0
INSERT INTO small_gauges VALUES (2, 'x');
--> ERROR | 23514 | new row for relation "small_gauges" violates check constraint "of_b"
--> detail: Failing row contains (2, x, 5.0).
--> schema: stars_in_rows
--> table: small_gauges
--> constraint: of_b
SELECT pg_get_constraintdef(oid) FROM pg_constraint WHERE conrelid = 'gauges_too'::regclass ORDER BY 1;
--> (pg_get_constraintdef text)
--> CHECK ((((b)::text <> ''::text) AND ((b)::text <> 'x'::text)))
--> CHECK ((a > 0))
SELECT pg_get_indexdef(indexrelid, 1, false), pg_get_expr(indpred, indrelid) FROM pg_index WHERE indrelid = 'gauges_too'::regclass ORDER BY 1;
--> (pg_get_indexdef text, pg_get_expr text)
--> a | NULL
--> lower((b)::text) | (a > 1)
SELECT pg_get_triggerdef(oid) FROM pg_trigger WHERE tgname = 'unchanged';
--> (pg_get_triggerdef text)
--> CREATE TRIGGER unchanged BEFORE UPDATE ON stars_in_rows.meters FOR EACH ROW WHEN ((new.a = old.a)) EXECUTE FUNCTION suppress_redundant_updates_trigger()
CREATE FUNCTION is_sent(sent) RETURNS bool RETURN true;
CREATE TRIGGER by_function BEFORE UPDATE ON sent FOR EACH ROW WHEN (new.is_sent) EXECUTE FUNCTION suppress_redundant_updates_trigger();
INSERT INTO sent VALUES (3, 'c');
--> 1 row
UPDATE sent SET id = id WHERE id = 3;
