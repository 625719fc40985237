-- IF is a name unless NOT or EXISTS follows it.
CREATE TABLE if (a int);
CREATE TABLE IF NOT EXISTS if (a int);
--> NOTICE | 42P07 | relation "if" already exists, skipping
ALTER TABLE if ADD if int;
CREATE INDEX ON if (if);
CREATE SCHEMA if;
SELECT * FROM if;
--> (a int4, if int4)
DROP TABLE if;
CREATE TABLE IF NOT if (a int);
--> ERROR | 42601 | syntax error at or near "if"
--> position: 21
-- A word that would begin a clause is a name where nothing else can follow it.
CREATE TABLE language (a int);
CREATE TABLE type (a int);
CREATE SCHEMA domain;
CREATE TABLE domain.parameter (a int);
GRANT INSERT ON language TO PUBLIC;
GRANT SELECT ON type, language TO PUBLIC;
GRANT SELECT ON domain.parameter TO PUBLIC;
REVOKE INSERT ON language FROM PUBLIC;
SELECT has_table_privilege('public', 'language', 'SELECT'), has_table_privilege('public', 'language', 'INSERT');
--> (has_table_privilege bool, has_table_privilege bool)
--> t | f
SET session.tenant = '7';
SET role.label TO 'clerk';
SET local.zone = 'north';
SET SESSION transaction.origin = 'batch';
SELECT current_setting('session.tenant') || current_setting('role.label') || current_setting('local.zone') || current_setting('transaction.origin') AS settings;
--> (settings text)
--> 7clerknorthbatch
WITH recursive AS (SELECT 1 AS n) SELECT n FROM recursive;
--> (n int4)
--> 1
PREPARE transaction AS SELECT 1;
PREPARE prepare AS SELECT 2;
DEALLOCATE prepare;
DEALLOCATE PREPARE transaction;
BEGIN;
SAVEPOINT savepoint;
DECLARE last SCROLL CURSOR FOR SELECT generate_series(1, 3) AS n;
FETCH last;
--> (n int4)
--> 1
FETCH LAST last;
--> (n int4)
--> 3
ROLLBACK TO savepoint;
RELEASE savepoint;
CREATE USER mapping LOGIN;
ROLLBACK;
CREATE FUNCTION "position"(point) RETURNS int LANGUAGE sql RETURN 1;
DROP FUNCTION public.position;
--> ERROR | 42883 | could not find a function named "public.position"
DROP FUNCTION IF EXISTS national;
--> NOTICE | 00000 | function national() does not exist, skipping
-- A slip in ALTER is a syntax error at its place.
CREATE FUNCTION slip() RETURNS int LANGUAGE sql RETURN 1;
ALTER FUNCTION slip() IMUTABLE;
--> ERROR | 42601 | syntax error at or near "IMUTABLE"
--> position: 23
ALTER FUNCTION slip() RENAME other;
--> ERROR | 42601 | syntax error at or near "other"
--> position: 30
ALTER FUNCTION IF EXISTS slip() RENAME TO other;
--> ERROR | 42601 | syntax error at or near "EXISTS"
--> position: 19
ALTER SCHEMA domain OWN TO PUBLIC;
--> ERROR | 42601 | syntax error at or near "OWN"
--> position: 21
ALTER DOMAIN amount DROP positive;
--> ERROR | 42601 | syntax error at or near "positive"
--> position: 26
ALTER COLUMN a SET NOT NULL;
--> ERROR | 42601 | syntax error at or near "COLUMN"
--> position: 7
