-- A routine keeps a plan for each role and search path, and each follows what has changed since it last ran.
CREATE ROLE alternating_a;
CREATE ROLE alternating_b;
GRANT USAGE ON SCHEMA alternating_roles TO PUBLIC;
CREATE TABLE t (id int);
INSERT INTO t VALUES (1), (2), (4);
--> 3 rows
GRANT SELECT ON t TO alternating_a, alternating_b;
ALTER TABLE t ENABLE ROW LEVEL SECURITY;
CREATE POLICY a ON t TO alternating_a USING (id = 1);
CREATE POLICY b ON t TO alternating_b USING (id = 2);
CREATE FUNCTION of_sql() RETURNS bigint LANGUAGE sql AS 'SELECT sum(id) FROM t';
CREATE FUNCTION of_plpgsql() RETURNS bigint LANGUAGE plpgsql AS 'BEGIN RETURN (SELECT sum(id) FROM t); END';
CREATE FUNCTION as_role(text) RETURNS text LANGUAGE plpgsql AS $$
DECLARE one text; two text;
BEGIN
  PERFORM set_config('role', 'alternating_' || $1, true);
  BEGIN one := of_sql(); EXCEPTION WHEN insufficient_privilege THEN one := 'denied'; END;
  BEGIN two := of_plpgsql(); EXCEPTION WHEN insufficient_privilege THEN two := 'denied'; END;
  RETURN one || ' ' || two;
END $$;
SELECT as_role('a'), as_role('b'), as_role('a'), as_role('b');
--> (as_role text, as_role text, as_role text, as_role text)
--> 1 1 | 2 2 | 1 1 | 2 2
SELECT of_sql(), of_plpgsql();
--> (of_sql int8, of_plpgsql int8)
--> 7 | 7
ALTER POLICY a ON t USING (id > 1);
SELECT as_role('b'), as_role('a'), as_role('b');
--> (as_role text, as_role text, as_role text)
--> 2 2 | 6 6 | 2 2
GRANT alternating_a TO alternating_b;
SELECT as_role('a'), as_role('b');
--> (as_role text, as_role text)
--> 6 6 | 6 6
REVOKE alternating_a FROM alternating_b;
REVOKE SELECT ON t FROM alternating_a;
SELECT as_role('b'), as_role('a'), as_role('b'), as_role('a');
--> (as_role text, as_role text, as_role text, as_role text)
--> 2 2 | denied denied | 2 2 | denied denied
ALTER ROLE alternating_b BYPASSRLS;
SELECT as_role('a'), as_role('b');
--> (as_role text, as_role text)
--> denied denied | 7 7
CREATE SCHEMA alternating_other;
CREATE FUNCTION elsewhere() RETURNS text LANGUAGE sql SET search_path = alternating_other, alternating_roles AS $$ SELECT of_sql() || ' ' || of_plpgsql() $$;
SELECT elsewhere(), of_sql(), of_plpgsql();
--> (elsewhere text, of_sql int8, of_plpgsql int8)
--> 7 7 | 7 | 7
CREATE TABLE alternating_other.t AS SELECT 9 AS id;
--> 1 row
SELECT of_sql(), of_plpgsql(), elsewhere(), of_sql(), of_plpgsql();
--> (of_sql int8, of_plpgsql int8, elsewhere text, of_sql int8, of_plpgsql int8)
--> 7 | 7 | 9 9 | 7 | 7
DROP SCHEMA alternating_other CASCADE;
--> NOTICE | 00000 | drop cascades to table alternating_other.t
DROP OWNED BY alternating_a, alternating_b;
DROP ROLE alternating_a, alternating_b;
