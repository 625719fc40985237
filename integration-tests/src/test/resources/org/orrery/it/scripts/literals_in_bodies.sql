-- Literals for columns with modifiers are shown with their types, in bodies and rules.

CREATE TABLE t (v varchar(2), c char(3), n numeric(5,2), ts timestamp(0), a varchar(2)[]);
CREATE PROCEDURE p() LANGUAGE sql BEGIN ATOMIC UPDATE t SET v = 'x', c = NULL, n = '1.555', ts = '2020-01-01', a = '{a}'; END;
SELECT replace(pg_get_function_sqlbody('p'::regproc), E'\n', '');
--> (replace text)
--> BEGIN ATOMIC UPDATE t SET v = 'x'::character varying, c = NULL::bpchar, n = 1.555, ts = '2020-01-01 00:00:00'::timestamp without time zone, a = '{a}'::character varying[];END
CREATE TABLE u (a int);
CREATE RULE r AS ON INSERT TO u DO ALSO INSERT INTO t (v, c) VALUES ('x', 'y');
SELECT replace(definition, E'\n', '') FROM pg_rules WHERE rulename = 'r' AND schemaname = current_schema;
--> (replace text)
--> CREATE RULE r AS    ON INSERT TO literals_in_bodies.u DO  INSERT INTO t (v, c)  VALUES ('x'::character varying, 'y'::bpchar);
