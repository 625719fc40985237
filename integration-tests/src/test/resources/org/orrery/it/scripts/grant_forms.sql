-- ALL with columns is about those columns alone.
CREATE ROLE grant_forms_a SYSID 7;
--> NOTICE | 00000 | SYSID can no longer be specified
CREATE ROLE grant_forms_b;
GRANT USAGE, CREATE ON SCHEMA grant_forms TO grant_forms_a;
CREATE TABLE t (x int, y int);
GRANT ALL (x) ON t TO grant_forms_a;
SELECT relacl FROM pg_class WHERE oid = 't'::regclass;
--> (relacl _aclitem)
--> NULL
SELECT attname, attacl FROM pg_attribute WHERE attrelid = 't'::regclass AND attnum > 0 ORDER BY 1;
--> (attname name, attacl _aclitem)
--> x | {grant_forms_a=arwx/postgres}
--> y | NULL
SET ROLE grant_forms_a;
SELECT x FROM t;
--> (x int4)
SELECT y FROM t;
--> ERROR | 42501 | permission denied for table t
DELETE FROM t;
--> ERROR | 42501 | permission denied for table t
CREATE TABLE alike (LIKE t);
--> ERROR | 42501 | permission denied for table t
GRANT SELECT (x) ON t TO grant_forms_b;
--> WARNING | 01007 | no privileges were granted for column "x" of relation "t"
RESET ROLE;
GRANT SELECT ON t TO grant_forms_a;
REVOKE ALL PRIVILEGES (x) ON t FROM grant_forms_a;
SELECT has_table_privilege('grant_forms_a', 't', 'select'), has_column_privilege('grant_forms_a', 't', 'x', 'update');
--> (has_table_privilege bool, has_column_privilege bool)
--> t | f
GRANT RULE ON t TO grant_forms_b;
ALTER DEFAULT PRIVILEGES GRANT SELECT (x) ON TABLES TO grant_forms_b;
--> ERROR | 0LP01 | default privileges cannot be set for columns
ALTER DEFAULT PRIVILEGES IN SCHEMA public IN SCHEMA public GRANT SELECT ON TABLES TO grant_forms_b;
--> ERROR | 42601 | conflicting or redundant options
--> position: 43

-- The word before an object must fit it.
CREATE FUNCTION f() RETURNS int RETURN 1;
CREATE PROCEDURE p() LANGUAGE sql AS 'SELECT 1';
CREATE DOMAIN d AS int;
GRANT EXECUTE ON FUNCTION p() TO grant_forms_a;
--> ERROR | 42809 | p() is not a function
GRANT EXECUTE ON PROCEDURE f() TO grant_forms_a;
--> ERROR | 42809 | f() is not a procedure
GRANT EXECUTE ON PROCEDURE f TO grant_forms_a;
--> ERROR | 42883 | could not find a procedure named "f"
GRANT USAGE ON ROUTINE f() TO grant_forms_a;
--> ERROR | 0LP01 | invalid privilege type USAGE for routine
GRANT SELECT ON DOMAIN d TO grant_forms_a;
--> ERROR | 0LP01 | invalid privilege type SELECT for domain
GRANT USAGE ON DOMAIN t TO grant_forms_a;
--> ERROR | 42809 | "t" is not a domain
GRANT USAGE ON TYPE _d TO grant_forms_a;
--> ERROR | 0LP01 | cannot set privileges of array types
--> hint: Set the privileges of the element type instead.
GRANT USAGE ON LANGUAGE c TO grant_forms_a;
--> ERROR | 42809 | language "c" is not trusted
--> detail: GRANT and REVOKE are not allowed on untrusted languages, because only superusers can use untrusted languages.
CREATE ROLE current_user;
--> ERROR | 42939 | CURRENT_USER cannot be used as a role name here
--> position: 13

-- Questions about privileges.
REVOKE USAGE ON DOMAIN d FROM PUBLIC;
SELECT has_type_privilege('grant_forms_a', 'd[]', 'usage');
--> (has_type_privilege bool)
--> f
SELECT has_parameter_privilege('grant_forms_a', 'work_mem', 'set'), has_parameter_privilege('work_mem', 'alter system');
--> (has_parameter_privilege bool, has_parameter_privilege bool)
--> f | t
SELECT aclcontains(acldefault('r', 10), makeaclitem(10, 10, 'SELECT', false)), aclcontains(acldefault('r', 10), makeaclitem(10, 10, 'SELECT', true));
--> (aclcontains bool, aclcontains bool)
--> t | f

-- What cannot name a role, be a default privilege or be a policy's condition.
ALTER ROLE none LOGIN;
--> ERROR | 42939 | role name "none" is reserved
--> position: 12
ALTER ROLE current_user RENAME TO grant_forms_c;
--> ERROR | 42939 | CURRENT_USER cannot be used as a role name here
--> position: 12
CREATE ROLE grant_forms_c ROLE public;
--> ERROR | 42704 | role "public" does not exist
CREATE ROLE grant_forms_c UNENCRYPTED PASSWORD 'x';
--> ERROR | 0A000 | UNENCRYPTED PASSWORD is no longer supported
--> position: 27
--> hint: Remove UNENCRYPTED to store the password in encrypted form instead.
ALTER DEFAULT PRIVILEGES GRANT USAGE ON TABLES TO grant_forms_b;
--> ERROR | 0LP01 | invalid privilege type USAGE for relation
CREATE POLICY p ON t USING (count(*) > 0);
--> ERROR | 42803 | aggregate functions are not allowed in policy expressions
CREATE POLICY p ON t USING (x);
--> ERROR | 42804 | argument of POLICY must be type boolean, not type integer
CREATE POLICY p ON t FOR SELECT USING (tableoid > 0 AND ctid IS NOT NULL AND t IS NOT NULL AND EXISTS (SELECT FROM t AS u WHERE u.x = t.y));
ALTER POLICY p ON t WITH CHECK (true);
--> ERROR | 42601 | only USING expression allowed for SELECT, DELETE

-- The owner has every grant option anyway, so none goes in a circle.
CREATE TABLE circled (n int);
ALTER TABLE circled OWNER TO grant_forms_a;
GRANT SELECT ON circled TO grant_forms_b WITH GRANT OPTION;
GRANT USAGE ON SCHEMA grant_forms TO grant_forms_b;
SET ROLE grant_forms_b;
GRANT SELECT ON circled TO grant_forms_a WITH GRANT OPTION;
RESET ROLE;

-- Naming an operator's schema, or all tables of a schema, takes USAGE.
CREATE SCHEMA closed;
CREATE OPERATOR closed.+ (LEFTARG = int, RIGHTARG = int, FUNCTION = int4mi);
SET ROLE grant_forms_b;
SELECT 1 OPERATOR(closed.+) 1;
--> ERROR | 42501 | permission denied for schema closed
--> position: 10
GRANT SELECT ON ALL TABLES IN SCHEMA closed TO grant_forms_a;
--> ERROR | 42501 | permission denied for schema closed
RESET ROLE;

-- A policy that goes with its only role does not keep the role's table.
CREATE POLICY of_a ON t TO grant_forms_a USING (EXISTS (SELECT FROM circled));
DROP OWNED BY grant_forms_a, grant_forms_b;
DROP ROLE grant_forms_a, grant_forms_b;
