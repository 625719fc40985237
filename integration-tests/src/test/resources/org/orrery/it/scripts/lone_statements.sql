-- Statements that need a transaction to themselves run in no function, procedure or DO.
CREATE TABLE lone (a int);
DO $$ BEGIN VACUUM lone; END $$;
--> ERROR | 25001 | VACUUM cannot be executed from a function
--> context: SQL statement "VACUUM lone"¶PL/pgSQL function inline_code_block line 1 at SQL statement
DO $$ BEGIN EXECUTE 'VACUUM'; END $$;
--> ERROR | 25001 | VACUUM cannot be executed from a function
--> context: SQL statement "VACUUM"¶PL/pgSQL function inline_code_block line 1 at EXECUTE
DO $$ BEGIN DISCARD ALL; END $$;
--> ERROR | 25001 | DISCARD ALL cannot be executed from a function
--> context: SQL statement "DISCARD ALL"¶PL/pgSQL function inline_code_block line 1 at SQL statement
DO $$ BEGIN CREATE DATABASE lone_statements; END $$;
--> ERROR | 25001 | CREATE DATABASE cannot be executed from a function
--> context: SQL statement "CREATE DATABASE lone_statements"¶PL/pgSQL function inline_code_block line 1 at SQL statement
DO $$ BEGIN DROP DATABASE lone_statements; END $$;
--> ERROR | 25001 | DROP DATABASE cannot be executed from a function
--> context: SQL statement "DROP DATABASE lone_statements"¶PL/pgSQL function inline_code_block line 1 at SQL statement
DO $$ BEGIN CREATE INDEX CONCURRENTLY ON lone (a); END $$;
--> ERROR | 25001 | CREATE INDEX CONCURRENTLY cannot be executed from a function
--> context: SQL statement "CREATE INDEX CONCURRENTLY ON lone (a)"¶PL/pgSQL function inline_code_block line 1 at SQL statement
DO $$ BEGIN DROP INDEX CONCURRENTLY missing; END $$;
--> ERROR | 25001 | DROP INDEX CONCURRENTLY cannot be executed from a function
--> context: SQL statement "DROP INDEX CONCURRENTLY missing"¶PL/pgSQL function inline_code_block line 1 at SQL statement
DO $$ BEGIN REINDEX TABLE CONCURRENTLY lone; END $$;
--> ERROR | 25001 | REINDEX CONCURRENTLY cannot be executed from a function
--> context: SQL statement "REINDEX TABLE CONCURRENTLY lone"¶PL/pgSQL function inline_code_block line 1 at SQL statement
DO $$ BEGIN CLUSTER; END $$;
--> ERROR | 25001 | CLUSTER cannot be executed from a function
--> context: SQL statement "CLUSTER"¶PL/pgSQL function inline_code_block line 1 at SQL statement
DO $$ BEGIN ALTER SYSTEM SET work_mem = '8MB'; END $$;
--> ERROR | 25001 | ALTER SYSTEM cannot be executed from a function
--> context: SQL statement "ALTER SYSTEM SET work_mem = '8MB'"¶PL/pgSQL function inline_code_block line 1 at SQL statement
DO $$ BEGIN PERFORM 1; COMMIT; EXECUTE 'VACUUM lone'; END $$;
--> ERROR | 25001 | VACUUM cannot be executed from a function
--> context: SQL statement "VACUUM lone"¶PL/pgSQL function inline_code_block line 1 at EXECUTE
CREATE FUNCTION in_sql() RETURNS void LANGUAGE sql AS 'VACUUM';
SELECT in_sql();
--> ERROR | 25001 | VACUUM cannot be executed from a function
--> context: SQL function "in_sql" statement 1
CREATE PROCEDURE in_procedure() LANGUAGE plpgsql AS 'BEGIN VACUUM; END';
CALL in_procedure();
--> ERROR | 25001 | VACUUM cannot be executed from a function
--> context: SQL statement "VACUUM"¶PL/pgSQL function in_procedure() line 1 at SQL statement
BEGIN;
CALL in_procedure();
--> ERROR | 25001 | VACUUM cannot run inside a transaction block
--> context: SQL statement "VACUUM"¶PL/pgSQL function in_procedure() line 1 at SQL statement
ROLLBACK;
CREATE TABLE parted (a int PRIMARY KEY) PARTITION BY LIST (a);
CREATE FUNCTION reindexes() RETURNS void LANGUAGE sql AS 'REINDEX INDEX parted_pkey';
DO $$ BEGIN PERFORM reindexes(); END $$;
--> ERROR | 25001 | REINDEX INDEX cannot be executed from a function
--> context: while reindexing partitioned index "lone_statements.parted_pkey"¶SQL function "reindexes" statement 1¶SQL statement "SELECT reindexes()"¶PL/pgSQL function inline_code_block line 1 at PERFORM
-- These may run there.
DO $$ BEGIN ANALYZE lone; REINDEX TABLE lone; CREATE INDEX ON lone (a); DISCARD TEMP; END $$;
--> NOTICE | 00000 | table "lone" has no indexes to reindex
