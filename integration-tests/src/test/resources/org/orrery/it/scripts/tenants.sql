-- Schemas whose objects have the same names, and roles whose memberships change.

CREATE SCHEMA a;
CREATE SCHEMA b;
CREATE TYPE a.state AS ENUM ('a');
CREATE TYPE b.state AS ENUM ('b');
CREATE TABLE a.t (id serial PRIMARY KEY, s a.state);
CREATE TABLE b.t (id serial PRIMARY KEY, s b.state);
CREATE FUNCTION a.f(int) RETURNS text LANGUAGE sql AS 'SELECT ''a''';
CREATE FUNCTION b.f(int) RETURNS text LANGUAGE sql AS 'SELECT ''b''';
CREATE FUNCTION b.f(a.t) RETURNS text LANGUAGE sql AS 'SELECT $1::text';
CREATE POLICY p ON a.t USING (a.f(id) = 'a');
CREATE POLICY p ON b.t USING (b.f(id) = 'b');
SET search_path = a, b;
SELECT oid::regprocedure::text, pg_function_is_visible(oid) FROM pg_proc WHERE proname = 'f' ORDER BY oid;
--> (oid text, pg_function_is_visible bool)
--> b.f(integer) | f
--> f(integer) | t
--> f(t) | t
SELECT schemaname, qual FROM pg_policies WHERE schemaname = 'b';
--> (schemaname name, qual text)
--> b | (b.f(id) = 'b'::text)
SELECT schemaname, tablename FROM pg_tables WHERE schemaname IN ('a', 'c');
--> (schemaname name, tablename name)
--> a | t
SELECT schemaname, sequencename FROM pg_sequences WHERE schemaname > 'a' AND sequencename LIKE 't%';
--> (schemaname name, sequencename name)
--> b | t_id_seq
SELECT schemaname, indexrelname FROM pg_stat_user_indexes WHERE schemaname = 'b';
--> (schemaname name, indexrelname name)
--> b | t_pkey
SELECT schemaname, relname FROM pg_stat_user_tables WHERE schemaname = 'a';
--> (schemaname name, relname name)
--> a | t
ALTER FUNCTION a.f(int) SET SCHEMA b;
--> ERROR | 42723 | function f(integer) already exists in schema "b"
ALTER FUNCTION f(int) RENAME TO g;
SELECT f(1), g(1);
--> (f text, g text)
--> b | a
BEGIN;
ALTER SCHEMA b RENAME TO c;
CREATE SCHEMA b;
CREATE FUNCTION b.f(int) RETURNS text LANGUAGE sql AS 'SELECT ''new''';
SELECT f(1), c.f(1), 'b'::c.state, '{b}'::c._state;
--> (f text, f text, state "c"."state", _state "c"."_state")
--> new | b | b | {b}
ROLLBACK;
SELECT f(1);
--> (f text)
--> b
ALTER TABLE a.t ADD n int;
CREATE FUNCTION b.f(a.t) RETURNS text LANGUAGE sql AS 'SELECT ''again''';
--> ERROR | 42723 | function "f" already exists with same argument types
SELECT f((1, 'a', 2)::a.t);
--> (f text)
--> (1,a,2)
ALTER TYPE a.state RENAME TO phase;
SELECT 'b'::state, '{a}'::_phase, f((1, 'a', 2)::a.t);
--> (state "c"."state", _phase _phase, f text)
--> b | {a} | (1,a,2)
DROP SCHEMA b CASCADE;
--> NOTICE | 00000 | drop cascades to 4 other objects | drop cascades to type state¶drop cascades to table b.t¶drop cascades to function f(integer)¶drop cascades to function f(t)
SELECT f(1);
--> ERROR | 42883 | function f(integer) does not exist
--> position: 8
--> hint: No function matches the given name and argument types. You might need to add explicit type casts.
SELECT NULL::state;
--> ERROR | 42704 | type "state" does not exist
--> position: 14

BEGIN;
CREATE ROLE tenants_app;
CREATE ROLE tenants_all;
CREATE ROLE tenants_one;
PREPARE held AS SELECT pg_has_role('tenants_app', 'tenants_one', 'member') AS member, pg_has_role('tenants_app', 'tenants_one', 'usage') AS usage;
GRANT tenants_all TO tenants_app;
EXECUTE held;
--> (member bool, usage bool)
--> f | f
GRANT tenants_one TO tenants_all;
EXECUTE held;
--> (member bool, usage bool)
--> t | t
SELECT groname, grolist::regrole[]::text FROM pg_group WHERE groname LIKE 'tenants%' ORDER BY 1;
--> (groname name, grolist text)
--> tenants_all | {tenants_app}
--> tenants_app | {}
--> tenants_one | {tenants_all}
SAVEPOINT s;
ALTER ROLE tenants_all NOINHERIT;
EXECUTE held;
--> (member bool, usage bool)
--> t | f
REVOKE tenants_one FROM tenants_all;
EXECUTE held;
--> (member bool, usage bool)
--> f | f
ROLLBACK TO s;
EXECUTE held;
--> (member bool, usage bool)
--> t | t
ROLLBACK;
