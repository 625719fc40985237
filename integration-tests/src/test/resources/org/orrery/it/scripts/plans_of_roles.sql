-- A role that takes over a routine's plan from another role gets its own rights, names and rows.
CREATE ROLE passing_a;
CREATE ROLE passing_b;
GRANT USAGE ON SCHEMA plans_of_roles TO PUBLIC;
CREATE SCHEMA passing_a AUTHORIZATION passing_a;
CREATE TABLE passing_a.t AS SELECT 8 AS id;
--> 1 row
CREATE TABLE t AS SELECT 1 AS id, 2 AS secret;
--> 1 row
CREATE TABLE guarded AS SELECT generate_series(1, 2) AS id;
--> 2 rows
ALTER TABLE guarded ENABLE ROW LEVEL SECURITY;
CREATE POLICY b ON guarded TO passing_b USING (id = 2);
ALTER TABLE guarded OWNER TO passing_a;
CREATE VIEW invoked WITH (security_invoker) AS SELECT * FROM guarded;
CREATE FUNCTION inlined() RETURNS SETOF guarded LANGUAGE sql STABLE AS 'SELECT * FROM guarded';
CREATE FUNCTION one() RETURNS int LANGUAGE plpgsql AS 'BEGIN RETURN 1; END';
REVOKE EXECUTE ON FUNCTION one FROM PUBLIC;
GRANT EXECUTE ON FUNCTION one TO passing_a;
GRANT SELECT ON passing_a.t, guarded, invoked TO PUBLIC;
GRANT SELECT ON t TO passing_a;
GRANT SELECT (id) ON t TO passing_b;
CREATE FUNCTION answers(value text, path text) RETURNS text LANGUAGE plpgsql AS $$
DECLARE said text := ''; who text; f text; v text;
BEGIN
  EXECUTE format('CREATE OR REPLACE FUNCTION f() RETURNS text LANGUAGE sql SET search_path = %s AS %L', path, 'SELECT ' || value);
  EXECUTE format('CREATE OR REPLACE FUNCTION g() RETURNS text LANGUAGE plpgsql SET search_path = %s AS %L', path, 'BEGIN RETURN ' || value || '; END');
  FOREACH who IN ARRAY '{a,b,a}'::text[] LOOP
    PERFORM set_config('role', 'passing_' || who, true);
    FOREACH f IN ARRAY '{f,g}'::text[] LOOP
      BEGIN EXECUTE format('SELECT %s()', f) INTO v; EXCEPTION WHEN insufficient_privilege THEN v := 'denied'; END;
      said := concat(said, ' ', v);
    END LOOP;
  END LOOP;
  RESET ROLE;
  RETURN ltrim(said);
END $$;
SELECT value, answers(value, 'plans_of_roles') FROM unnest(ARRAY[
  'current_user::text', '(SELECT id FROM t)', '(SELECT secret FROM t)',
  '(SELECT sum(id) FROM guarded)', '(SELECT sum(id) FROM invoked)', '(SELECT sum(id) FROM inlined())',
  '(SELECT one() FROM t)', 'has_table_privilege(''t'', ''select'')',
  '(SELECT count(*) FROM information_schema.columns WHERE table_schema = ''plans_of_roles'' AND table_name = ''t'')']) value;
--> (value text, answers text)
--> current_user::text | passing_a passing_a passing_b passing_b passing_a passing_a
--> (SELECT id FROM t) | 1 1 1 1 1 1
--> (SELECT secret FROM t) | 2 2 denied denied 2 2
--> (SELECT sum(id) FROM guarded) | 3 3 2 2 3 3
--> (SELECT sum(id) FROM invoked) | 3 3 2 2 3 3
--> (SELECT sum(id) FROM inlined()) | 3 3 2 2 3 3
--> (SELECT one() FROM t) | 1 1 denied denied 1 1
--> has_table_privilege('t', 'select') | true true false false true true
--> (SELECT count(*) FROM information_schema.columns WHERE table_schema = 'plans_of_roles' AND table_name = 't') | 2 2 1 1 2 2
SELECT answers('(SELECT id FROM t)', '"$user", plans_of_roles');
--> (answers text)
--> 8 8 1 1 8 8
SET client_min_messages = warning;
DROP OWNED BY passing_a, passing_b CASCADE;
DROP ROLE passing_a, passing_b;
