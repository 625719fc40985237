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
