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
MERGE INTO received r USING sent s ON false WHEN NOT MATCHED THEN INSERT (what) VALUES (s.*);
--> ERROR | 42601 | INSERT has more expressions than target columns
--> position: 89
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
CREATE TABLE halves (a int) PARTITION BY LIST (a);
CREATE TABLE half PARTITION OF halves DEFAULT;
DO $$ BEGIN ALTER TABLE halves ADD CHECK (halves IS NOT NULL); EXCEPTION WHEN undefined_column OR feature_not_supported THEN NULL; END $$;
INSERT INTO halves VALUES (1);
--> 1 row
