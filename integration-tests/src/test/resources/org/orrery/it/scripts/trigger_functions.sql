-- PostgreSQL's own functions for triggers
CREATE TABLE doc (id serial, title text, body varchar, tsv tsvector);
CREATE TRIGGER tsvupdate BEFORE INSERT OR UPDATE ON doc FOR EACH ROW EXECUTE PROCEDURE tsvector_update_trigger(tsv, 'pg_catalog.english', title, body);
INSERT INTO doc (title, body) VALUES ('Quick Fox', 'jumps'), ('only', NULL);
--> 2 rows
UPDATE doc SET body = 'sleeps' WHERE id = 1;
--> 1 row
SELECT * FROM doc ORDER BY id;
--> (id serial, title text, body varchar, tsv tsvector)
--> 1 | Quick Fox | sleeps | 'fox':2 'quick':1 'sleep':3
--> 2 | only | NULL | «»
CREATE TABLE acc (v int, n text);
CREATE TRIGGER z BEFORE UPDATE ON acc FOR EACH ROW EXECUTE FUNCTION suppress_redundant_updates_trigger();
INSERT INTO acc VALUES (1, NULL), (2, NULL);
--> 2 rows
UPDATE acc SET v = 2;
--> 1 row
SELECT pg_get_triggerdef(oid) FROM pg_trigger WHERE tgrelid = 'acc'::regclass;
--> (pg_get_triggerdef text)
--> CREATE TRIGGER z BEFORE UPDATE ON trigger_functions.acc FOR EACH ROW EXECUTE FUNCTION suppress_redundant_updates_trigger()
DROP FUNCTION suppress_redundant_updates_trigger();
--> ERROR | 2BP01 | cannot drop function suppress_redundant_updates_trigger() because it is required by the database system
-- Temporary functions, as Sequelize's findOrCreate makes them
CREATE TABLE x (id serial PRIMARY KEY, a varchar(20) UNIQUE);
CREATE OR REPLACE FUNCTION pg_temp.testfunc(OUT response x, OUT caught text) RETURNS RECORD AS $$
BEGIN
  INSERT INTO x (id, a) VALUES (DEFAULT, 'q') RETURNING * INTO response;
EXCEPTION WHEN unique_violation THEN
  GET STACKED DIAGNOSTICS caught = PG_EXCEPTION_DETAIL;
END $$ LANGUAGE plpgsql;
SELECT (testfunc.response).id, (testfunc.response).a, testfunc.caught FROM pg_temp.testfunc();
--> (id int4, a varchar, caught text)
--> 1 | q | NULL
SELECT (testfunc.response).id, (testfunc.response).a, testfunc.caught FROM pg_temp.testfunc();
--> (id int4, a varchar, caught text)
--> NULL | NULL | Key (a)=(q) already exists.
SELECT testfunc();
--> ERROR | 42883 | function testfunc() does not exist
--> position: 8
--> hint: No function matches the given name and argument types. You might need to add explicit type casts.
DROP FUNCTION IF EXISTS pg_temp.testfunc();
DROP FUNCTION IF EXISTS pg_temp.testfunc();
--> NOTICE | 00000 | function pg_temp.testfunc() does not exist, skipping

-- A trigger's rows know their table once they are in it.
CREATE TABLE placed (n int) PARTITION BY LIST (n);
CREATE TABLE placed_one PARTITION OF placed DEFAULT;
CREATE TABLE places (at serial, said text);
CREATE FUNCTION note_place() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
  INSERT INTO places (said) VALUES (format('%s %s %L %L', TG_WHEN, TG_OP, OLD.tableoid::regclass, NEW.tableoid::regclass));
  RETURN coalesce(NEW, OLD);
END$$;
CREATE TRIGGER early BEFORE INSERT OR UPDATE OR DELETE ON placed FOR EACH ROW EXECUTE FUNCTION note_place();
CREATE TRIGGER late AFTER INSERT OR UPDATE OR DELETE ON placed FOR EACH ROW EXECUTE FUNCTION note_place();
INSERT INTO placed VALUES (1);
--> 1 row
UPDATE placed SET n = 2;
--> 1 row
DELETE FROM placed;
--> 1 row
SELECT said FROM places ORDER BY at;
--> (said text)
--> BEFORE INSERT NULL '-'
--> AFTER INSERT NULL 'placed_one'
--> BEFORE UPDATE 'placed_one' '-'
--> AFTER UPDATE 'placed_one' 'placed_one'
--> BEFORE DELETE 'placed_one' NULL
--> AFTER DELETE 'placed_one' NULL
