-- Privileges on functions, procedures and types, and those that statements within routines need.

CREATE ROLE rout_ann LOGIN;
CREATE ROLE rout_bob LOGIN;
GRANT USAGE, CREATE ON SCHEMA routine_privileges TO rout_ann;
GRANT USAGE ON SCHEMA routine_privileges TO rout_bob;
CREATE TABLE secret (a int);
INSERT INTO secret VALUES (1);
--> 1 row

SET ROLE rout_ann;
CREATE TYPE mood AS ENUM ('a', 'b');
CREATE DOMAIN positive AS int CHECK (VALUE > 0);
CREATE FUNCTION by_sql() RETURNS bigint LANGUAGE sql AS 'SELECT count(*) FROM secret';
CREATE FUNCTION by_query() RETURNS bigint LANGUAGE plpgsql AS 'DECLARE r bigint; BEGIN SELECT count(*) INTO r FROM secret; RETURN r; END';
CREATE FUNCTION by_execute() RETURNS bigint LANGUAGE plpgsql AS 'DECLARE r bigint; BEGIN EXECUTE ''SELECT count(*) FROM secret'' INTO r; RETURN r; END';
CREATE FUNCTION by_loop() RETURNS void LANGUAGE plpgsql AS 'DECLARE r record; BEGIN FOR r IN SELECT * FROM secret LOOP END LOOP; END';
CREATE FUNCTION by_expression() RETURNS bigint LANGUAGE plpgsql AS 'BEGIN RETURN (SELECT count(*) FROM secret); END';
CREATE FUNCTION who() RETURNS text LANGUAGE sql SECURITY DEFINER AS 'SELECT current_user::text';
CREATE PROCEDURE writes() LANGUAGE plpgsql AS 'BEGIN INSERT INTO secret VALUES (2); END';
SELECT by_sql();
--> ERROR | 42501 | permission denied for table secret
--> context: SQL function "by_sql" statement 1
SELECT by_query();
--> ERROR | 42501 | permission denied for table secret
--> context: SQL statement "SELECT count(*)        FROM secret"¶PL/pgSQL function by_query() line 1 at SQL statement
SELECT by_execute();
--> ERROR | 42501 | permission denied for table secret
--> context: SQL statement "SELECT count(*) FROM secret"¶PL/pgSQL function by_execute() line 1 at EXECUTE
SELECT by_loop();
--> ERROR | 42501 | permission denied for table secret
--> context: SQL statement "SELECT * FROM secret"¶PL/pgSQL function by_loop() line 1 at FOR over SELECT rows
SELECT by_expression();
--> ERROR | 42501 | permission denied for table secret
--> context: SQL expression "(SELECT count(*) FROM secret)"¶PL/pgSQL function by_expression() line 1 at RETURN
CALL writes();
--> ERROR | 42501 | permission denied for table secret
--> context: SQL statement "INSERT INTO secret VALUES (2)"¶PL/pgSQL function writes() line 1 at SQL statement
DO 'BEGIN DELETE FROM secret; END';
--> ERROR | 42501 | permission denied for table secret
--> context: SQL statement "DELETE FROM secret"¶PL/pgSQL function inline_code_block line 1 at SQL statement
RESET ROLE;
SELECT by_sql(), by_query(), by_execute(), by_expression();
--> (by_sql int8, by_query int8, by_execute int8, by_expression int8)
--> 1 | 1 | 1 | 1
CALL writes();

SET ROLE rout_bob;
SELECT who();
--> (who text)
--> rout_ann
ALTER FUNCTION by_sql() RENAME TO mine;
--> ERROR | 42501 | must be owner of function by_sql
ALTER TYPE mood ADD VALUE 'c';
--> ERROR | 42501 | must be owner of type mood
DROP TYPE mood;
--> ERROR | 42501 | must be owner of type mood
ALTER DOMAIN positive DROP NOT NULL;
--> ERROR | 42501 | must be owner of type positive
RESET ROLE;
REVOKE EXECUTE ON FUNCTION who() FROM PUBLIC;
REVOKE EXECUTE ON PROCEDURE writes() FROM PUBLIC;
REVOKE USAGE ON TYPE mood FROM PUBLIC;
GRANT USAGE ON TYPE mood TO rout_bob;
SET ROLE rout_bob;
SELECT who();
--> ERROR | 42501 | permission denied for function who
CALL writes();
--> ERROR | 42501 | permission denied for procedure writes
RESET ROLE;
SELECT proname, proacl::text FROM pg_proc WHERE pronamespace = 'routine_privileges'::regnamespace ORDER BY 1;
--> (proname name, proacl text)
--> by_execute | NULL
--> by_expression | NULL
--> by_loop | NULL
--> by_query | NULL
--> by_sql | NULL
--> who | {rout_ann=X/rout_ann}
--> writes | {rout_ann=X/rout_ann}
SELECT typname, typacl::text FROM pg_type WHERE typnamespace = 'routine_privileges'::regnamespace ORDER BY 1;
--> (typname name, typacl text)
--> _mood | NULL
--> _positive | NULL
--> _secret | NULL
--> mood | {rout_ann=U/rout_ann,rout_bob=U/rout_ann}
--> positive | NULL
--> secret | NULL
SELECT has_function_privilege('rout_bob', 'who()', 'execute'), has_type_privilege('rout_bob', 'mood', 'usage');
--> (has_function_privilege bool, has_type_privilege bool)
--> f | t
SELECT 'abs(int)'::regprocedure::text, 'abs(int)'::regprocedure = 'abs(int4)'::regprocedure;
--> (text text, ?column? bool)
--> abs(integer) | t
SELECT 'abs'::regprocedure;
--> ERROR | 22P02 | expected a left parenthesis
--> position: 8

CREATE TABLE watched (a int);
CREATE FUNCTION watch() RETURNS trigger LANGUAGE plpgsql AS 'BEGIN RETURN new; END';
SET ROLE rout_ann;
CREATE TRIGGER t BEFORE INSERT ON watched FOR EACH ROW EXECUTE FUNCTION watch();
--> ERROR | 42501 | permission denied for table watched
RESET ROLE;
GRANT TRIGGER ON watched TO rout_ann;
SET ROLE rout_ann;
CREATE TRIGGER t BEFORE INSERT ON watched FOR EACH ROW EXECUTE FUNCTION watch();
ALTER TRIGGER t ON watched RENAME TO u;
--> ERROR | 42501 | must be owner of table watched
RESET ROLE;

DROP ROLE rout_ann;
--> ERROR | 2BP01 | role "rout_ann" cannot be dropped because some objects depend on it
--> detail: privileges for schema routine_privileges¶owner of type mood¶owner of type positive¶owner of function by_sql()¶owner of function by_query()¶owner of function by_execute()¶owner of function by_loop()¶owner of function by_expression()¶owner of function who()¶owner of function writes()¶privileges for table watched
REASSIGN OWNED BY rout_ann TO rout_bob;
SELECT proname, proowner::regrole::text FROM pg_proc WHERE pronamespace = 'routine_privileges'::regnamespace ORDER BY 1;
--> (proname name, proowner text)
--> by_execute | rout_bob
--> by_expression | rout_bob
--> by_loop | rout_bob
--> by_query | rout_bob
--> by_sql | rout_bob
--> watch | postgres
--> who | rout_bob
--> writes | rout_bob

-- A change of a type runs no function of another role's table in the name of the type's owner.
GRANT CREATE ON SCHEMA routine_privileges TO rout_bob;
SET ROLE rout_ann;
CREATE TYPE pair AS (a int, b int);
SET ROLE rout_bob;
CREATE FUNCTION as_bob(n int) RETURNS int IMMUTABLE LANGUAGE plpgsql AS 'BEGIN ASSERT current_user = ''rout_bob''; RETURN n; END';
CREATE TABLE pairs (k pair UNIQUE, n int);
CREATE UNIQUE INDEX ON pairs (as_bob(n));
INSERT INTO pairs VALUES ('(1,2)', 1);
--> 1 row
SET ROLE rout_ann;
ALTER TYPE pair ADD ATTRIBUTE c int;
ALTER TYPE pair DROP ATTRIBUTE c;
RESET ROLE;
DROP TABLE pairs;
DROP OWNED BY rout_ann;
DROP ROLE rout_ann;
DROP OWNED BY rout_bob CASCADE;
DROP ROLE rout_bob;
SELECT (aclexplode(ARRAY[makeaclitem(0, 10, p, false)])).privilege_type FROM unnest('{execute,usage,temp}'::text[]) p;
--> (privilege_type text)
--> EXECUTE
--> USAGE
--> TEMPORARY
CREATE DOMAIN shown_result AS int;
CREATE FUNCTION shows_result() RETURNS shown_result RETURN 1;
SELECT data_type::text, type_udt_name::text FROM information_schema.routines WHERE routine_name = 'shows_result';
--> (data_type text, type_udt_name text)
--> USER-DEFINED | shown_result
CREATE TEMP VIEW shown_view AS SELECT 1;
SELECT table_type::text FROM information_schema.tables WHERE table_name = 'shown_view';
--> (table_type text)
--> LOCAL TEMPORARY
CREATE FUNCTION ends_like_a_quote() RETURNS int LANGUAGE sql AS 'SELECT 1 --$function';
SELECT pg_get_functiondef('ends_like_a_quote'::regproc) LIKE '%$functionx$%';
--> (?column? bool)
--> t
