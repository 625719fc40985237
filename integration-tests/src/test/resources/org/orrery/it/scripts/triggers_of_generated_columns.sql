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
