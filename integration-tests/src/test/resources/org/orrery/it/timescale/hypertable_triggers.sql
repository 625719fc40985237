-- Triggers for rows fire on chunks, those for statements on the hypertable.

CREATE TABLE m (time timestamptz NOT NULL, value int);
SELECT created FROM create_hypertable('m', 'time');
--> (created bool)
--> t
CREATE FUNCTION say() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN RAISE NOTICE '% % % on %', TG_WHEN, TG_OP, TG_LEVEL, TG_TABLE_NAME; RETURN coalesce(NEW, OLD); END $$;
CREATE TRIGGER row_before BEFORE INSERT OR UPDATE OR DELETE ON m FOR EACH ROW EXECUTE FUNCTION say();
CREATE TRIGGER row_after AFTER INSERT OR UPDATE OR DELETE ON m FOR EACH ROW EXECUTE FUNCTION say();
CREATE TRIGGER all_before BEFORE INSERT OR UPDATE OR DELETE OR TRUNCATE ON m EXECUTE FUNCTION say();
CREATE TRIGGER all_after AFTER INSERT OR UPDATE OR DELETE OR TRUNCATE ON m EXECUTE FUNCTION say();
INSERT INTO m VALUES ('2026-01-01', 1);
--> NOTICE | 00000 | BEFORE INSERT STATEMENT on m
--> NOTICE | 00000 | BEFORE INSERT ROW on _hyper_N_N_chunk
--> NOTICE | 00000 | AFTER INSERT ROW on _hyper_N_N_chunk
--> NOTICE | 00000 | AFTER INSERT STATEMENT on m
--> 1 rows
UPDATE m SET value = 2;
--> NOTICE | 00000 | BEFORE UPDATE STATEMENT on m
--> NOTICE | 00000 | BEFORE UPDATE ROW on _hyper_N_N_chunk
--> NOTICE | 00000 | AFTER UPDATE ROW on _hyper_N_N_chunk
--> NOTICE | 00000 | AFTER UPDATE STATEMENT on m
--> 1 rows
DELETE FROM m;
--> NOTICE | 00000 | BEFORE DELETE STATEMENT on m
--> NOTICE | 00000 | BEFORE DELETE ROW on _hyper_N_N_chunk
--> NOTICE | 00000 | AFTER DELETE ROW on _hyper_N_N_chunk
--> NOTICE | 00000 | AFTER DELETE STATEMENT on m
--> 1 rows
TRUNCATE m;
--> NOTICE | 00000 | BEFORE TRUNCATE STATEMENT on m
--> NOTICE | 00000 | AFTER TRUNCATE STATEMENT on m
DROP TRIGGER row_before ON m;
DROP TRIGGER row_after ON m;
DROP TRIGGER all_before ON m;
DROP TRIGGER all_after ON m;

-- INSTEAD OF is for views, also of hypertables.
CREATE TRIGGER instead INSTEAD OF INSERT ON m FOR EACH ROW EXECUTE FUNCTION say();
--> ERROR | 42809 | "m" is a table
--> detail: Tables cannot have INSTEAD OF triggers.
CREATE VIEW seen AS SELECT * FROM m;
CREATE TRIGGER instead INSTEAD OF INSERT ON seen FOR EACH ROW EXECUTE FUNCTION say();
INSERT INTO seen VALUES ('2026-01-01', 1);
--> NOTICE | 00000 | INSTEAD OF INSERT ROW on seen
--> 1 rows
SELECT count(*) FROM m;
--> (count int8)
--> 0

-- A trigger may change a row before it finds its chunk, or keep it out.
CREATE FUNCTION tidy() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN IF NEW.value < 0 THEN RETURN NULL; END IF; NEW.value := NEW.value + 100; RETURN NEW; END $$;
CREATE TRIGGER tidy BEFORE INSERT ON m FOR EACH ROW EXECUTE FUNCTION tidy();
INSERT INTO m VALUES ('2026-01-01', 1), ('2026-02-01', -1) RETURNING value;
--> (value int4)
--> 101
DROP TRIGGER tidy ON m;
TRUNCATE m;

-- Triggers for statements may read all changed rows, those for rows may not.
CREATE FUNCTION count_changed() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN RAISE NOTICE '% rows by %', (SELECT count(*) FROM changed), TG_OP; RETURN NULL; END $$;
CREATE TRIGGER each_row AFTER INSERT ON m REFERENCING NEW TABLE AS changed FOR EACH ROW EXECUTE FUNCTION count_changed();
--> ERROR | 0A000 | ROW triggers with transition tables are not supported on hypertables
CREATE TRIGGER inserted AFTER INSERT ON m REFERENCING NEW TABLE AS changed EXECUTE FUNCTION count_changed();
CREATE TRIGGER updated AFTER UPDATE ON m REFERENCING OLD TABLE AS changed EXECUTE FUNCTION count_changed();
CREATE TRIGGER deleted AFTER DELETE ON m REFERENCING OLD TABLE AS changed EXECUTE FUNCTION count_changed();
INSERT INTO m SELECT timestamptz '2026-01-01' + n * interval '5 days', n FROM generate_series(1, 5) AS n;
--> NOTICE | 00000 | 5 rows by INSERT
--> 5 rows
UPDATE m SET value = 9 WHERE value > 3;
--> NOTICE | 00000 | 2 rows by UPDATE
--> 2 rows
DELETE FROM m WHERE value < 3;
--> NOTICE | 00000 | 2 rows by DELETE
--> 2 rows
-- Also once the rows are in the columnstore.
ALTER TABLE m SET (timescaledb.compress);
SELECT count(compress_chunk(chunk)) FROM show_chunks('m') AS chunk;
--> (count int8)
--> 4
INSERT INTO m VALUES ('2026-01-16', 1);
--> NOTICE | 00000 | 1 rows by INSERT
--> 1 rows
UPDATE m SET value = 8 WHERE value = 9;
--> NOTICE | 00000 | 2 rows by UPDATE
--> 2 rows
DELETE FROM m WHERE value = 3;
--> NOTICE | 00000 | 1 rows by DELETE
--> 1 rows

-- Truncating or dropping a chunk fires no trigger for DELETE, which could keep rows.
CREATE TABLE appended (t int PRIMARY KEY);
SELECT created FROM create_hypertable('appended', by_range('t', 10));
--> (created bool)
--> t
INSERT INTO appended VALUES (1), (11), (21);
--> 3 rows
CREATE FUNCTION keep_row() RETURNS trigger LANGUAGE plpgsql AS 'BEGIN RETURN NULL; END';
CREATE TRIGGER keep_row BEFORE DELETE ON appended FOR EACH ROW EXECUTE FUNCTION keep_row();
DO $$ BEGIN EXECUTE 'TRUNCATE ' || (SELECT show_chunks('appended', 10)); END $$;
TABLE appended;
--> (t int4)
--> 11
--> 21
CREATE TABLE about_appended (t int REFERENCES appended ON DELETE CASCADE);
INSERT INTO about_appended VALUES (11), (21);
--> 2 rows
SELECT count(*) FROM drop_chunks('appended', 20);
--> (count int8)
--> 2
TABLE about_appended;
--> (t int4)
--> 21
-- A chunk may be named beside its hypertable.
DO $$ BEGIN EXECUTE 'TRUNCATE about_appended, appended, ' || (SELECT show_chunks('appended')); END $$;
TABLE appended;
--> (t int4)
