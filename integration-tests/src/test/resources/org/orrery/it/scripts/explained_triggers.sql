-- EXPLAIN ANALYZE counts the calls of triggers.

CREATE FUNCTION fired(options text, statement text) RETURNS SETOF text LANGUAGE plpgsql AS $$
DECLARE line text;
BEGIN
  FOR line IN EXECUTE format('EXPLAIN (ANALYZE, %s) %s', options, statement) LOOP
    IF options LIKE '%JSON' THEN
      RETURN NEXT line::jsonb -> 0 -> 'Triggers';
    ELSIF line LIKE 'Trigger%' THEN
      RETURN NEXT regexp_replace(line, 'time=\d+\.\d{3}', 'time=T');
    END IF;
  END LOOP;
END $$;
CREATE TABLE t (a int);
CREATE TABLE log (a int);
CREATE FUNCTION pass() RETURNS trigger LANGUAGE plpgsql AS 'BEGIN RETURN NEW; END';
CREATE FUNCTION note() RETURNS trigger LANGUAGE plpgsql AS 'BEGIN INSERT INTO log VALUES (1); RETURN NULL; END';
CREATE TRIGGER early BEFORE INSERT ON t FOR EACH ROW EXECUTE FUNCTION pass();
CREATE CONSTRAINT TRIGGER kept AFTER INSERT ON t FOR EACH ROW WHEN (NEW.a > 1) EXECUTE FUNCTION pass();
CREATE TRIGGER late AFTER INSERT OR DELETE ON t EXECUTE FUNCTION note();
CREATE TRIGGER nested AFTER INSERT ON log EXECUTE FUNCTION pass();
SELECT fired('TIMING', 'INSERT INTO t VALUES (1), (2), (3)');
--> (fired text)
--> Trigger early: time=T calls=3
--> Trigger for constraint kept: time=T calls=2
--> Trigger late: time=T calls=1
SELECT fired('TIMING off, VERBOSE', 'INSERT INTO t VALUES (2)');
--> (fired text)
--> Trigger early: calls=1
--> Trigger kept for constraint kept: calls=1
--> Trigger late: calls=1
SELECT fired('TIMING off, FORMAT JSON', 'INSERT INTO t VALUES (2)');
--> (fired text)
--> [{"Calls": 1, "Relation": "t", "Trigger Name": "early"}, {"Calls": 1, "Relation": "t", "Trigger Name": "kept", "Constraint Name": "kept"}, {"Calls": 1, "Relation": "t", "Trigger Name": "late"}]
SELECT fired('TIMING off', 'UPDATE t SET a = 0');
--> (fired text)
CREATE TABLE parent (id int PRIMARY KEY);
CREATE TABLE child (id int PRIMARY KEY REFERENCES parent ON DELETE CASCADE ON UPDATE CASCADE);
CREATE TABLE grandchild (id int REFERENCES child);
INSERT INTO parent VALUES (1), (2), (3);
--> 3 rows
SELECT fired('TIMING', 'INSERT INTO child VALUES (1), (2)');
--> (fired text)
--> Trigger for constraint child_id_fkey: time=T calls=2
SELECT fired('TIMING off', 'DELETE FROM parent');
--> (fired text)
--> Trigger for constraint child_id_fkey on parent: calls=3
--> Trigger for constraint grandchild_id_fkey on child: calls=2
CREATE FUNCTION top(statement text) RETURNS jsonb LANGUAGE plpgsql AS $$
DECLARE plan json;
BEGIN
  EXECUTE 'EXPLAIN (VERBOSE, FORMAT JSON) ' || statement INTO plan;
  RETURN plan -> 0 -> 'Plan';
END $$;
SELECT p ->> 'Schema', p ->> 'Relation Name' FROM unnest(ARRAY[top('TABLE t'), top('DELETE FROM t')]) p;
--> (?column? text, ?column? text)
--> explained_triggers | t
--> explained_triggers | t
