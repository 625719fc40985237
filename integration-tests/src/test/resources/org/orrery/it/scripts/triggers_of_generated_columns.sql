-- Upserts and MERGE compute all generated columns anew, which fires their triggers.

CREATE TABLE t (k int PRIMARY KEY, a int, b int, g int GENERATED ALWAYS AS (a * 2) STORED);
CREATE TABLE fired (name text);
CREATE FUNCTION note() RETURNS trigger LANGUAGE plpgsql AS $$BEGIN INSERT INTO fired VALUES (tg_name); RETURN new; END$$;
CREATE TRIGGER of_row AFTER UPDATE OF g ON t FOR EACH ROW EXECUTE FUNCTION note();
INSERT INTO t VALUES (1, 1, 1);
--> 1 row
UPDATE t SET b = 2;
--> 1 row
SELECT count(*) FROM fired;
--> (count int8)
--> 0
INSERT INTO t VALUES (1) ON CONFLICT (k) DO UPDATE SET b = 3;
--> 1 row
MERGE INTO t USING (SELECT 1 AS x) s ON k = x WHEN MATCHED THEN UPDATE SET b = 4;
--> 1 row
SELECT count(*) FROM fired;
--> (count int8)
--> 2

-- A row that comes from another partition has been generated there.
CREATE TABLE moving (k int, v int, twice int GENERATED ALWAYS AS (v * 2) STORED) PARTITION BY LIST (k);
CREATE TABLE moving1 PARTITION OF moving FOR VALUES IN (1);
CREATE TABLE moving2 PARTITION OF moving FOR VALUES IN (2);
CREATE FUNCTION arrives() RETURNS trigger LANGUAGE plpgsql
  AS $$ BEGIN RAISE NOTICE '% %', tg_op, new; new.v := new.v + 1; RETURN new; END $$;
CREATE TRIGGER arrives BEFORE INSERT OR UPDATE ON moving FOR EACH ROW EXECUTE FUNCTION arrives();
INSERT INTO moving VALUES (1, 1);
--> NOTICE | 00000 | INSERT (1,1,)
--> 1 row
UPDATE moving SET k = 2, v = 10 RETURNING *;
--> NOTICE | 00000 | UPDATE (2,10,)
--> NOTICE | 00000 | INSERT (2,11,22)
--> (k int4, v int4, twice int4)
--> 2 | 12 | 24
