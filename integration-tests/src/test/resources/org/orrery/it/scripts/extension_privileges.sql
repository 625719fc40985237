-- Privileges on the members of an extension go when it is dropped.
CREATE ROLE extension_privileges_user;
CREATE SCHEMA extension_privileges_home;
CREATE EXTENSION citext SCHEMA extension_privileges_home;
CREATE EXTENSION pg_stat_statements SCHEMA extension_privileges_home;
GRANT EXECUTE ON ALL FUNCTIONS IN SCHEMA extension_privileges_home TO extension_privileges_user;
GRANT USAGE ON TYPE extension_privileges_home.citext TO extension_privileges_user;
GRANT SELECT (query) ON extension_privileges_home.pg_stat_statements TO extension_privileges_user;
REVOKE EXECUTE ON FUNCTION extension_privileges_home.citext_eq FROM PUBLIC;
SELECT has_function_privilege('extension_privileges_user',
  'extension_privileges_home.pg_stat_statements_reset(oid, oid, bigint)', 'EXECUTE');
--> (has_function_privilege bool)
--> t
DROP EXTENSION pg_stat_statements;
CREATE EXTENSION pg_stat_statements SCHEMA extension_privileges_home;
SELECT has_function_privilege('extension_privileges_user',
  'extension_privileges_home.pg_stat_statements_reset(oid, oid, bigint)', 'EXECUTE');
--> (has_function_privilege bool)
--> f
SET client_min_messages = warning;
DROP SCHEMA extension_privileges_home CASCADE;
DROP ROLE extension_privileges_user;
CREATE EXTENSION citext;
SELECT proacl FROM pg_proc WHERE proname = 'citext_eq';
--> (proacl _aclitem)
--> NULL
