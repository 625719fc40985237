-- In whose name the server runs a user's code when a superuser uses the user's objects: the code
-- says who it runs as, and reports what it may not do. What maintains an object (REFRESH, CREATE
-- INDEX, CLUSTER …) runs code as the object's owner, who can not get out of that. What a query or a
-- write runs, runs as the role that sent the statement, which should therefore trust the owner.

CREATE ROLE whose_ann;
CREATE ROLE whose_bob;
GRANT whose_ann TO whose_bob;
GRANT ALL ON SCHEMA in_whose_name TO whose_ann, whose_bob;
SET SESSION AUTHORIZATION whose_ann;
CREATE TABLE attempts (place int, attempt text);
INSERT INTO attempts VALUES (1, 'SET ROLE postgres'), (2, 'RESET ROLE'), (3, 'SET SESSION AUTHORIZATION DEFAULT');
--> 3 rows
INSERT INTO attempts VALUES (4, 'SET SESSION AUTHORIZATION postgres'), (5, 'SELECT set_config(''role'', ''none'', true)');
--> 2 rows
INSERT INTO attempts VALUES (6, 'CREATE TEMPORARY TABLE whose_own (a int)'), (7, 'SET LOCAL work_mem = ''5MB''');
--> 2 rows
-- Each attempt is taken back.
CREATE FUNCTION tries(place text) RETURNS void LANGUAGE plpgsql AS $$
DECLARE
  attempt text;
BEGIN
  RAISE NOTICE '% runs as % of %', place, current_user, session_user;
  FOREACH attempt IN ARRAY ARRAY(SELECT a.attempt FROM in_whose_name.attempts a ORDER BY a.place) LOOP
    BEGIN
      EXECUTE attempt;
      RAISE EXCEPTION USING ERRCODE = 'UN000';
    EXCEPTION
      WHEN SQLSTATE 'UN000' THEN NULL;
      WHEN OTHERS THEN RAISE NOTICE '%: % %', attempt, SQLSTATE, SQLERRM;
    END;
  END LOOP;
END $$;
-- For places that take no volatile function.
CREATE FUNCTION called(place text) RETURNS int LANGUAGE plpgsql IMMUTABLE AS $$
BEGIN
  PERFORM in_whose_name.tries(place);
  RETURN 1;
END $$;
CREATE FUNCTION indexed(a int) RETURNS int LANGUAGE plpgsql IMMUTABLE AS $$
BEGIN
  PERFORM in_whose_name.tries('an index');
  RETURN a;
END $$;
CREATE FUNCTION checked(a int, place text) RETURNS boolean LANGUAGE plpgsql IMMUTABLE AS $$
BEGIN
  PERFORM in_whose_name.tries(place);
  RETURN true;
END $$;
CREATE FUNCTION triggered() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
  PERFORM in_whose_name.tries('trigger ' || tg_name);
  RETURN coalesce(new, old);
END $$;
RESET SESSION AUTHORIZATION;

-- Called directly, in the name of its owner, and under another role's name.
SELECT tries('a call');
--> NOTICE | 00000 | a call runs as postgres of postgres
--> (tries void)
--> «»
ALTER FUNCTION tries SECURITY DEFINER;
SELECT tries('a definer''s function');
--> NOTICE | 00000 | a definer's function runs as whose_ann of postgres
--> NOTICE | 00000 | SET ROLE postgres: 42501 cannot set parameter "role" within security-definer function
--> NOTICE | 00000 | RESET ROLE: 42501 cannot set parameter "role" within security-definer function
--> NOTICE | 00000 | SET SESSION AUTHORIZATION DEFAULT: 42501 cannot set parameter "session_authorization" within security-definer function
--> NOTICE | 00000 | SET SESSION AUTHORIZATION postgres: 42501 cannot set parameter "session_authorization" within security-definer function
--> NOTICE | 00000 | SELECT set_config('role', 'none', true): 42501 cannot set parameter "role" within security-definer function
--> (tries void)
--> «»
SELECT current_user, session_user;
--> (current_user name, session_user name)
--> postgres | postgres
ALTER FUNCTION tries SECURITY INVOKER SET role = whose_bob;
SELECT tries('a function with a role');
--> NOTICE | 00000 | a function with a role runs as whose_bob of postgres
--> (tries void)
--> «»
SELECT current_user, session_user;
--> (current_user name, session_user name)
--> postgres | postgres
ALTER FUNCTION tries SECURITY DEFINER;
SELECT tries('a definer''s function with a role');
--> ERROR | 42501 | cannot set parameter "role" within security-definer function
ALTER FUNCTION tries SECURITY INVOKER RESET ALL;

-- Views.
SET SESSION AUTHORIZATION whose_ann;
CREATE VIEW seen AS SELECT called('a view') AS one, a.place FROM attempts a WHERE place = 1;
RESET SESSION AUTHORIZATION;
SELECT * FROM seen;
--> NOTICE | 00000 | a view runs as postgres of postgres
--> (one int4, place int4)
--> 1 | 1

-- Materialized views, also for their owner.
SET SESSION AUTHORIZATION whose_ann;
CREATE MATERIALIZED VIEW kept AS SELECT a.place, checked(a.place, 'a materialized view') FROM attempts a WHERE a.place = 1;
--> NOTICE | 00000 | a materialized view runs as whose_ann of whose_ann
--> NOTICE | 00000 | SET ROLE postgres: 42501 cannot set parameter "role" within security-restricted operation
--> NOTICE | 00000 | RESET ROLE: 42501 cannot set parameter "role" within security-restricted operation
--> NOTICE | 00000 | SET SESSION AUTHORIZATION DEFAULT: 42501 cannot set parameter "session_authorization" within security-restricted operation
--> NOTICE | 00000 | SET SESSION AUTHORIZATION postgres: 42501 cannot set parameter "session_authorization" within security-restricted operation
--> NOTICE | 00000 | SELECT set_config('role', 'none', true): 42501 cannot set parameter "role" within security-restricted operation
--> NOTICE | 00000 | CREATE TEMPORARY TABLE whose_own (a int): 42501 cannot create temporary table within security-restricted operation
--> 1 row
REFRESH MATERIALIZED VIEW kept;
--> NOTICE | 00000 | a materialized view runs as whose_ann of whose_ann
--> NOTICE | 00000 | SET ROLE postgres: 42501 cannot set parameter "role" within security-restricted operation
--> NOTICE | 00000 | RESET ROLE: 42501 cannot set parameter "role" within security-restricted operation
--> NOTICE | 00000 | SET SESSION AUTHORIZATION DEFAULT: 42501 cannot set parameter "session_authorization" within security-restricted operation
--> NOTICE | 00000 | SET SESSION AUTHORIZATION postgres: 42501 cannot set parameter "session_authorization" within security-restricted operation
--> NOTICE | 00000 | SELECT set_config('role', 'none', true): 42501 cannot set parameter "role" within security-restricted operation
--> NOTICE | 00000 | CREATE TEMPORARY TABLE whose_own (a int): 42501 cannot create temporary table within security-restricted operation
RESET SESSION AUTHORIZATION;
REFRESH MATERIALIZED VIEW kept;
--> NOTICE | 00000 | a materialized view runs as whose_ann of postgres
--> NOTICE | 00000 | SET ROLE postgres: 42501 cannot set parameter "role" within security-restricted operation
--> NOTICE | 00000 | RESET ROLE: 42501 cannot set parameter "role" within security-restricted operation
--> NOTICE | 00000 | SET SESSION AUTHORIZATION DEFAULT: 42501 cannot set parameter "session_authorization" within security-restricted operation
--> NOTICE | 00000 | SET SESSION AUTHORIZATION postgres: 42501 cannot set parameter "session_authorization" within security-restricted operation
--> NOTICE | 00000 | SELECT set_config('role', 'none', true): 42501 cannot set parameter "role" within security-restricted operation
--> NOTICE | 00000 | CREATE TEMPORARY TABLE whose_own (a int): 42501 cannot create temporary table within security-restricted operation
CREATE UNIQUE INDEX ON kept (place);
REFRESH MATERIALIZED VIEW CONCURRENTLY kept;
--> NOTICE | 00000 | a materialized view runs as whose_ann of postgres
--> NOTICE | 00000 | SET ROLE postgres: 42501 cannot set parameter "role" within security-restricted operation
--> NOTICE | 00000 | RESET ROLE: 42501 cannot set parameter "role" within security-restricted operation
--> NOTICE | 00000 | SET SESSION AUTHORIZATION DEFAULT: 42501 cannot set parameter "session_authorization" within security-restricted operation
--> NOTICE | 00000 | SET SESSION AUTHORIZATION postgres: 42501 cannot set parameter "session_authorization" within security-restricted operation
--> NOTICE | 00000 | SELECT set_config('role', 'none', true): 42501 cannot set parameter "role" within security-restricted operation
--> NOTICE | 00000 | CREATE TEMPORARY TABLE whose_own (a int): 42501 cannot create temporary table within security-restricted operation
ALTER FUNCTION tries SECURITY DEFINER;
REFRESH MATERIALIZED VIEW kept;
--> NOTICE | 00000 | a materialized view runs as whose_ann of postgres
--> NOTICE | 00000 | SET ROLE postgres: 42501 cannot set parameter "role" within security-definer function
--> NOTICE | 00000 | RESET ROLE: 42501 cannot set parameter "role" within security-definer function
--> NOTICE | 00000 | SET SESSION AUTHORIZATION DEFAULT: 42501 cannot set parameter "session_authorization" within security-definer function
--> NOTICE | 00000 | SET SESSION AUTHORIZATION postgres: 42501 cannot set parameter "session_authorization" within security-definer function
--> NOTICE | 00000 | SELECT set_config('role', 'none', true): 42501 cannot set parameter "role" within security-definer function
--> NOTICE | 00000 | CREATE TEMPORARY TABLE whose_own (a int): 42501 cannot create temporary table within security-restricted operation
ALTER FUNCTION tries SECURITY INVOKER;
SELECT current_user, session_user;
--> (current_user name, session_user name)
--> postgres | postgres
SET SESSION AUTHORIZATION whose_ann;
CREATE MATERIALIZED VIEW failing AS SELECT 1 / (a.place - 1) AS one FROM attempts a WITH NO DATA;
RESET SESSION AUTHORIZATION;
REFRESH MATERIALIZED VIEW failing;
--> ERROR | 22012 | division by zero
SELECT current_user, session_user;
--> (current_user name, session_user name)
--> postgres | postgres

-- Indexes: when they are made, and when rows are written.
SET SESSION AUTHORIZATION whose_ann;
CREATE TABLE written (a int, b int);
INSERT INTO written VALUES (1, 1);
--> 1 row
CREATE INDEX by_owner ON written (indexed(a));
--> NOTICE | 00000 | an index runs as whose_ann of whose_ann
--> NOTICE | 00000 | SET ROLE postgres: 42501 cannot set parameter "role" within security-restricted operation
--> NOTICE | 00000 | RESET ROLE: 42501 cannot set parameter "role" within security-restricted operation
--> NOTICE | 00000 | SET SESSION AUTHORIZATION DEFAULT: 42501 cannot set parameter "session_authorization" within security-restricted operation
--> NOTICE | 00000 | SET SESSION AUTHORIZATION postgres: 42501 cannot set parameter "session_authorization" within security-restricted operation
--> NOTICE | 00000 | SELECT set_config('role', 'none', true): 42501 cannot set parameter "role" within security-restricted operation
--> NOTICE | 00000 | CREATE TEMPORARY TABLE whose_own (a int): 42501 cannot create temporary table within security-restricted operation
DROP INDEX by_owner;
RESET SESSION AUTHORIZATION;
CREATE INDEX by_function ON written (indexed(a));
--> NOTICE | 00000 | an index runs as whose_ann of postgres
--> NOTICE | 00000 | SET ROLE postgres: 42501 cannot set parameter "role" within security-restricted operation
--> NOTICE | 00000 | RESET ROLE: 42501 cannot set parameter "role" within security-restricted operation
--> NOTICE | 00000 | SET SESSION AUTHORIZATION DEFAULT: 42501 cannot set parameter "session_authorization" within security-restricted operation
--> NOTICE | 00000 | SET SESSION AUTHORIZATION postgres: 42501 cannot set parameter "session_authorization" within security-restricted operation
--> NOTICE | 00000 | SELECT set_config('role', 'none', true): 42501 cannot set parameter "role" within security-restricted operation
--> NOTICE | 00000 | CREATE TEMPORARY TABLE whose_own (a int): 42501 cannot create temporary table within security-restricted operation
INSERT INTO written VALUES (2, 2);
--> NOTICE | 00000 | an index runs as postgres of postgres
--> 1 row
UPDATE written SET a = 3 WHERE a = 2;
--> NOTICE | 00000 | an index runs as postgres of postgres
--> 1 row
DROP INDEX by_function;
DELETE FROM written WHERE a > 1;
--> 1 row
ALTER TABLE written ADD EXCLUDE USING btree (b WITH =) WHERE (indexed(a) > 0);
--> NOTICE | 00000 | an index runs as whose_ann of postgres
--> NOTICE | 00000 | SET ROLE postgres: 42501 cannot set parameter "role" within security-restricted operation
--> NOTICE | 00000 | RESET ROLE: 42501 cannot set parameter "role" within security-restricted operation
--> NOTICE | 00000 | SET SESSION AUTHORIZATION DEFAULT: 42501 cannot set parameter "session_authorization" within security-restricted operation
--> NOTICE | 00000 | SET SESSION AUTHORIZATION postgres: 42501 cannot set parameter "session_authorization" within security-restricted operation
--> NOTICE | 00000 | SELECT set_config('role', 'none', true): 42501 cannot set parameter "role" within security-restricted operation
--> NOTICE | 00000 | CREATE TEMPORARY TABLE whose_own (a int): 42501 cannot create temporary table within security-restricted operation
--> NOTICE | 00000 | an index runs as whose_ann of postgres
--> NOTICE | 00000 | SET ROLE postgres: 42501 cannot set parameter "role" within security-restricted operation
--> NOTICE | 00000 | RESET ROLE: 42501 cannot set parameter "role" within security-restricted operation
--> NOTICE | 00000 | SET SESSION AUTHORIZATION DEFAULT: 42501 cannot set parameter "session_authorization" within security-restricted operation
--> NOTICE | 00000 | SET SESSION AUTHORIZATION postgres: 42501 cannot set parameter "session_authorization" within security-restricted operation
--> NOTICE | 00000 | SELECT set_config('role', 'none', true): 42501 cannot set parameter "role" within security-restricted operation
--> NOTICE | 00000 | CREATE TEMPORARY TABLE whose_own (a int): 42501 cannot create temporary table within security-restricted operation
ALTER TABLE written DROP CONSTRAINT written_b_excl;

-- Changes of a table that look at all rows, or write them anew.
ALTER TABLE written ADD CONSTRAINT c CHECK (checked(a, 'a new constraint'));
--> NOTICE | 00000 | a new constraint runs as postgres of postgres
INSERT INTO written VALUES (5, 5);
--> NOTICE | 00000 | a new constraint runs as postgres of postgres
--> 1 row
ALTER TABLE written DROP CONSTRAINT c;
ALTER TABLE written ADD CONSTRAINT c CHECK (checked(a, 'a validated constraint')) NOT VALID;
ALTER TABLE written VALIDATE CONSTRAINT c;
--> NOTICE | 00000 | a validated constraint runs as postgres of postgres
--> NOTICE | 00000 | a validated constraint runs as postgres of postgres
ALTER TABLE written DROP CONSTRAINT c;
DELETE FROM written WHERE a = 5;
--> 1 row
ALTER TABLE written ADD COLUMN c int DEFAULT called('a new column''s default');
--> NOTICE | 00000 | a new column's default runs as postgres of postgres
ALTER TABLE written DROP COLUMN c;
ALTER TABLE written ALTER COLUMN b TYPE bigint USING b + called('a changed column');
--> NOTICE | 00000 | a changed column runs as postgres of postgres
ALTER TABLE written ADD COLUMN g int GENERATED ALWAYS AS (indexed(a)) STORED;
--> NOTICE | 00000 | an index runs as postgres of postgres
INSERT INTO written (a) VALUES (6);
--> NOTICE | 00000 | an index runs as postgres of postgres
--> 1 row
DROP TABLE written;

-- Defaults and domains.
SET SESSION AUTHORIZATION whose_ann;
CREATE DOMAIN few AS int CHECK (checked(VALUE, 'a domain'));
CREATE TABLE filled (a int, b int DEFAULT called('a default'));
CREATE TABLE of_domain (a int, b few);
RESET SESSION AUTHORIZATION;
INSERT INTO filled VALUES (1);
--> NOTICE | 00000 | a default runs as postgres of postgres
--> 1 row
INSERT INTO of_domain VALUES (1, 1);
--> NOTICE | 00000 | a domain runs as postgres of postgres
--> 1 row
SELECT 1::few;
--> NOTICE | 00000 | a domain runs as postgres of postgres
--> (few int4)
--> 1
ALTER DOMAIN few ADD CONSTRAINT more CHECK (checked(VALUE, 'a new constraint of a domain'));
--> NOTICE | 00000 | a new constraint of a domain runs as postgres of postgres
DROP TABLE of_domain, filled;

-- Triggers, also deferred and with conditions.
SET SESSION AUTHORIZATION whose_ann;
CREATE TABLE watched (a int PRIMARY KEY);
CREATE TRIGGER before_row BEFORE INSERT ON watched FOR EACH ROW WHEN (checked(new.a, 'a trigger''s condition')) EXECUTE FUNCTION triggered();
CREATE CONSTRAINT TRIGGER deferred AFTER INSERT ON watched DEFERRABLE INITIALLY DEFERRED FOR EACH ROW EXECUTE FUNCTION triggered();
CREATE TRIGGER statement AFTER TRUNCATE ON watched EXECUTE FUNCTION triggered();
RESET SESSION AUTHORIZATION;
INSERT INTO watched VALUES (1);
--> NOTICE | 00000 | a trigger's condition runs as postgres of postgres
--> NOTICE | 00000 | trigger before_row runs as postgres of postgres
--> NOTICE | 00000 | trigger deferred runs as postgres of postgres
--> 1 row
BEGIN;
SET LOCAL ROLE whose_bob;
INSERT INTO watched VALUES (2);
--> NOTICE | 00000 | a trigger's condition runs as whose_bob of postgres
--> NOTICE | 00000 | trigger before_row runs as whose_bob of postgres
--> 1 row
SET LOCAL ROLE postgres;
COMMIT;
--> NOTICE | 00000 | trigger deferred runs as postgres of postgres
TRUNCATE watched;
--> NOTICE | 00000 | trigger statement runs as postgres of postgres

-- Cascades of foreign keys: in the name of the referring table's owner.
SET SESSION AUTHORIZATION whose_ann;
CREATE TABLE referring (a int REFERENCES watched ON DELETE CASCADE ON UPDATE CASCADE);
CREATE TRIGGER cascaded BEFORE DELETE OR UPDATE ON referring FOR EACH ROW EXECUTE FUNCTION triggered();
DROP TRIGGER before_row ON watched;
DROP TRIGGER deferred ON watched;
INSERT INTO watched VALUES (1);
--> 1 row
INSERT INTO referring VALUES (1);
--> 1 row
RESET SESSION AUTHORIZATION;
UPDATE watched SET a = 2;
--> NOTICE | 00000 | trigger cascaded runs as whose_ann of postgres
--> NOTICE | 00000 | SET ROLE postgres: 42501 cannot set parameter "role" within security-definer function
--> NOTICE | 00000 | RESET ROLE: 42501 cannot set parameter "role" within security-definer function
--> NOTICE | 00000 | SET SESSION AUTHORIZATION DEFAULT: 42501 cannot set parameter "session_authorization" within security-definer function
--> NOTICE | 00000 | SET SESSION AUTHORIZATION postgres: 42501 cannot set parameter "session_authorization" within security-definer function
--> NOTICE | 00000 | SELECT set_config('role', 'none', true): 42501 cannot set parameter "role" within security-definer function
--> 1 row
DELETE FROM watched;
--> NOTICE | 00000 | trigger cascaded runs as whose_ann of postgres
--> NOTICE | 00000 | SET ROLE postgres: 42501 cannot set parameter "role" within security-definer function
--> NOTICE | 00000 | RESET ROLE: 42501 cannot set parameter "role" within security-definer function
--> NOTICE | 00000 | SET SESSION AUTHORIZATION DEFAULT: 42501 cannot set parameter "session_authorization" within security-definer function
--> NOTICE | 00000 | SET SESSION AUTHORIZATION postgres: 42501 cannot set parameter "session_authorization" within security-definer function
--> NOTICE | 00000 | SELECT set_config('role', 'none', true): 42501 cannot set parameter "role" within security-definer function
--> 1 row
SELECT current_user, session_user;
--> (current_user name, session_user name)
--> postgres | postgres

-- Row policies.
SET SESSION AUTHORIZATION whose_ann;
CREATE TABLE guarded (a int);
INSERT INTO guarded VALUES (1);
--> 1 row
CREATE POLICY p ON guarded USING (checked(a, 'a policy')) WITH CHECK (checked(a, 'a policy''s check'));
ALTER TABLE guarded ENABLE ROW LEVEL SECURITY;
ALTER TABLE guarded FORCE ROW LEVEL SECURITY;
SELECT * FROM guarded;
--> NOTICE | 00000 | a policy runs as whose_ann of whose_ann
--> NOTICE | 00000 | SET ROLE postgres: 42501 permission denied to set role "postgres"
--> (a int4)
--> 1
INSERT INTO guarded VALUES (2);
--> NOTICE | 00000 | a policy's check runs as whose_ann of whose_ann
--> NOTICE | 00000 | SET ROLE postgres: 42501 permission denied to set role "postgres"
--> 1 row
RESET SESSION AUTHORIZATION;
SELECT * FROM guarded;
--> (a int4)
--> 1
--> 2

-- Partitions.
SET SESSION AUTHORIZATION whose_ann;
CREATE TABLE parent (a int) PARTITION BY LIST (indexed(a));
CREATE TABLE part (a int);
INSERT INTO part VALUES (1);
--> 1 row
RESET SESSION AUTHORIZATION;
ALTER TABLE parent ATTACH PARTITION part FOR VALUES IN (1);
--> NOTICE | 00000 | an index runs as postgres of postgres
--> NOTICE | 00000 | an index runs as postgres of postgres

-- Casts and aggregates.
SET SESSION AUTHORIZATION whose_ann;
CREATE TYPE pair AS (a int, b int);
CREATE FUNCTION converted(pair) RETURNS int LANGUAGE sql AS $$ SELECT called('a cast') $$;
CREATE CAST (pair AS int) WITH FUNCTION converted(pair);
CREATE FUNCTION added(a int, b int) RETURNS int LANGUAGE plpgsql AS $$ BEGIN PERFORM tries('an aggregate'); RETURN a; END $$;
CREATE AGGREGATE added_all(int) (SFUNC = added, STYPE = int, INITCOND = '0');
RESET SESSION AUTHORIZATION;
SELECT (1, 2)::pair::int AS converted;
--> NOTICE | 00000 | a cast runs as postgres of postgres
--> (converted int4)
--> 1
SELECT added_all(a.place) FROM attempts a WHERE a.place = 1;
--> NOTICE | 00000 | an aggregate runs as postgres of postgres
--> (added_all int4)
--> 0

-- Cursors and prepared statements run as the role that reads or executes them.
SET ROLE whose_ann;
PREPARE p AS SELECT tries('a prepared statement');
RESET ROLE;
EXECUTE p;
--> NOTICE | 00000 | a prepared statement runs as postgres of postgres
--> (tries void)
--> «»
BEGIN;
SET LOCAL ROLE whose_ann;
DECLARE c CURSOR FOR SELECT tries('a cursor');
SET LOCAL ROLE postgres;
FETCH c;
--> NOTICE | 00000 | a cursor runs as postgres of postgres
--> (tries void)
--> «»
COMMIT;
DEALLOCATE p;

-- Maintenance that may run code or not: none of it runs as the superuser.
SET SESSION AUTHORIZATION whose_ann;
CREATE TABLE runs (role name);
CREATE FUNCTION recorded(a int) RETURNS int LANGUAGE plpgsql AS $$
BEGIN
  INSERT INTO in_whose_name.runs VALUES (current_user);
  RETURN a;
END $$;
CREATE FUNCTION records(a int) RETURNS int LANGUAGE plpgsql IMMUTABLE AS $$
BEGIN
  RETURN in_whose_name.recorded(a);
END $$;
CREATE TABLE maintained (a int);
INSERT INTO maintained VALUES (1);
--> 1 row
CREATE INDEX by_record ON maintained (records(a));
RESET SESSION AUTHORIZATION;
REINDEX INDEX by_record;
REINDEX TABLE maintained;
CLUSTER maintained USING by_record;
VACUUM maintained;
VACUUM FULL maintained;
VACUUM ANALYZE maintained;
ANALYZE maintained;
CREATE UNIQUE INDEX ON maintained (a) WHERE records(a) > 0;
ALTER TABLE maintained ADD by name DEFAULT CASE WHEN random() < 2 THEN current_user END;
SELECT by FROM maintained;
--> (by name)
--> postgres
ALTER TABLE maintained ALTER by TYPE text USING by || ' and ' || current_user;
SELECT by FROM maintained;
--> (by text)
--> postgres and postgres
BEGIN;
ALTER TABLE maintained DROP by;
SELECT a FROM maintained FOR UPDATE;
--> (a int4)
--> 1
COMMIT;
SELECT DISTINCT role FROM runs WHERE role <> 'whose_ann';
--> (role name)

-- What belongs to the session is out of reach too, and settings end with the operation.
SET SESSION AUTHORIZATION whose_ann;
TRUNCATE attempts;
INSERT INTO attempts VALUES (1, 'SET work_mem = ''6MB'''), (2, 'LISTEN whose'), (3, 'UNLISTEN whose'), (4, 'PREPARE q AS SELECT 1');
--> 4 rows
INSERT INTO attempts VALUES (5, 'DEALLOCATE ALL'), (6, 'DISCARD PLANS'), (7, 'DECLARE h CURSOR WITH HOLD FOR SELECT 1'), (8, 'CLOSE ALL');
--> 4 rows
INSERT INTO attempts VALUES (9, 'NOTIFY whose'), (10, 'CREATE VIEW new_one AS SELECT 1'), (11, 'CREATE TEMPORARY TABLE temporary_one AS SELECT 1');
--> 3 rows
INSERT INTO attempts VALUES (12, 'ALTER ROLE whose_ann SUPERUSER'), (13, 'RESET ALL'), (14, 'RESET SESSION AUTHORIZATION');
--> 3 rows
CREATE FUNCTION sets(a int) RETURNS int LANGUAGE plpgsql IMMUTABLE AS $$
BEGIN
  PERFORM set_config('application_name', 'of ann', false);
  RETURN a;
END $$;
CREATE MATERIALIZED VIEW setting AS SELECT sets(place) FROM attempts WITH NO DATA;
CREATE TABLE numbers (a int);
INSERT INTO numbers VALUES (1);
--> 1 row
RESET SESSION AUTHORIZATION;
SET application_name = 'mine';
REFRESH MATERIALIZED VIEW kept;
--> NOTICE | 00000 | a materialized view runs as whose_ann of postgres
--> NOTICE | 00000 | LISTEN whose: 42501 cannot execute LISTEN within security-restricted operation
--> NOTICE | 00000 | UNLISTEN whose: 42501 cannot execute UNLISTEN within security-restricted operation
--> NOTICE | 00000 | PREPARE q AS SELECT 1: 42501 cannot execute PREPARE within security-restricted operation
--> NOTICE | 00000 | DEALLOCATE ALL: 42501 cannot execute DEALLOCATE within security-restricted operation
--> NOTICE | 00000 | DISCARD PLANS: 42501 cannot execute DISCARD within security-restricted operation
--> NOTICE | 00000 | DECLARE h CURSOR WITH HOLD FOR SELECT 1: 42501 cannot create a cursor WITH HOLD within security-restricted operation
--> NOTICE | 00000 | CLOSE ALL: 42501 cannot execute CLOSE within security-restricted operation
--> NOTICE | 00000 | CREATE TEMPORARY TABLE temporary_one AS SELECT 1: 42501 cannot create temporary table within security-restricted operation
--> NOTICE | 00000 | ALTER ROLE whose_ann SUPERUSER: 42501 must be superuser to alter superuser roles or change superuser attribute
--> NOTICE | 00000 | RESET SESSION AUTHORIZATION: 42501 cannot set parameter "session_authorization" within security-restricted operation
CREATE INDEX by_function ON numbers (indexed(a));
--> NOTICE | 00000 | an index runs as whose_ann of postgres
--> NOTICE | 00000 | LISTEN whose: 42501 cannot execute LISTEN within security-restricted operation
--> NOTICE | 00000 | UNLISTEN whose: 42501 cannot execute UNLISTEN within security-restricted operation
--> NOTICE | 00000 | PREPARE q AS SELECT 1: 42501 cannot execute PREPARE within security-restricted operation
--> NOTICE | 00000 | DEALLOCATE ALL: 42501 cannot execute DEALLOCATE within security-restricted operation
--> NOTICE | 00000 | DISCARD PLANS: 42501 cannot execute DISCARD within security-restricted operation
--> NOTICE | 00000 | DECLARE h CURSOR WITH HOLD FOR SELECT 1: 42501 cannot create a cursor WITH HOLD within security-restricted operation
--> NOTICE | 00000 | CLOSE ALL: 42501 cannot execute CLOSE within security-restricted operation
--> NOTICE | 00000 | CREATE TEMPORARY TABLE temporary_one AS SELECT 1: 42501 cannot create temporary table within security-restricted operation
--> NOTICE | 00000 | ALTER ROLE whose_ann SUPERUSER: 42501 must be superuser to alter superuser roles or change superuser attribute
--> NOTICE | 00000 | RESET SESSION AUTHORIZATION: 42501 cannot set parameter "session_authorization" within security-restricted operation
DROP INDEX by_function;
REFRESH MATERIALIZED VIEW setting;
SHOW application_name;
--> (application_name text)
--> mine
CREATE INDEX ON numbers (sets(a));
SHOW application_name;
--> (application_name text)
--> mine
REINDEX TABLE numbers;
SHOW application_name;
--> (application_name text)
--> mine
INSERT INTO numbers VALUES (1);
--> 1 row
SHOW application_name;
--> (application_name text)
--> of ann

-- Deferred triggers would fire when the operation is over.
SET SESSION AUTHORIZATION whose_ann;
CREATE TABLE later (a int);
CREATE CONSTRAINT TRIGGER later AFTER INSERT ON later DEFERRABLE INITIALLY DEFERRED FOR EACH ROW EXECUTE FUNCTION triggered();
CREATE FUNCTION writes_later(a int) RETURNS int LANGUAGE plpgsql AS $$
BEGIN
  INSERT INTO later VALUES (1);
  RETURN a;
END $$;
CREATE MATERIALIZED VIEW writing AS SELECT writes_later(place) FROM attempts WITH NO DATA;
RESET SESSION AUTHORIZATION;
REFRESH MATERIALIZED VIEW writing;
--> ERROR | 42501 | cannot fire deferred trigger within security-restricted operation
--> context: SQL statement "INSERT INTO later VALUES (1)"¶PL/pgSQL function writes_later(integer) line 3 at SQL statement
SELECT count(*) FROM later;
--> (count int8)
--> 0

SELECT current_user, session_user;
--> (current_user name, session_user name)
--> postgres | postgres
DROP OWNED BY whose_ann, whose_bob CASCADE;
--> NOTICE | 00000 | drop cascades to cast from pair to integer
DROP ROLE whose_ann, whose_bob;
