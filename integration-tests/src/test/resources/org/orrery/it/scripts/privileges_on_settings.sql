-- GRANT ON PARAMETER lets a role set what only superusers may set.

create role settings_app;
create role settings_team;
create role settings_member in role settings_team;
grant set on parameter session_replication_role, "Log_Statement" to settings_app with grant option;
grant all on parameter log_min_duration_statement, my.option to settings_team;
grant set on parameter no_such_setting to settings_app;
--> ERROR | 42602 | invalid parameter name "no_such_setting"
grant select on parameter work_mem to settings_app;
--> ERROR | 0LP01 | invalid privilege type SELECT for parameter
grant set on table pg_class to settings_app;
--> ERROR | 0LP01 | invalid privilege type SET for relation
select parname, paracl from pg_parameter_acl where paracl::text like '%settings\_%' order by 1;
--> (parname text, paracl _aclitem)
--> log_min_duration_statement | {postgres=sA/postgres,settings_team=sA/postgres}
--> log_statement | {postgres=sA/postgres,settings_app=s*/postgres}
--> my.option | {postgres=sA/postgres,settings_team=sA/postgres}
--> session_replication_role | {postgres=sA/postgres,settings_app=s*/postgres}
select has_parameter_privilege('settings_app', 'LOG_STATEMENT', 'set with grant option'),
  has_parameter_privilege('settings_app', 'log_statement', 'alter system'),
  has_parameter_privilege('settings_member', 'my.option', 'set, alter system'),
  has_parameter_privilege('settings_member', 'work_mem', 'set'),
  has_parameter_privilege('never.named', 'set');
--> (has_parameter_privilege bool, has_parameter_privilege bool, has_parameter_privilege bool, has_parameter_privilege bool, has_parameter_privilege bool)
--> t | f | t | f | t

set role settings_app;
set session_replication_role = replica;
show session_replication_role;
--> (session_replication_role text)
--> replica
reset session_replication_role;
select set_config('log_statement', 'none', true);
--> (set_config text)
--> none
set log_min_duration_statement = -1;
--> ERROR | 42501 | permission denied to set parameter "log_min_duration_statement"
alter system reset log_statement;
--> ERROR | 42501 | permission denied to set parameter "log_statement"
grant set on parameter log_statement to settings_member;
grant set on parameter log_duration to settings_member;
--> ERROR | 42501 | permission denied for parameter log_duration
set role settings_member;
set log_statement = 'none';
set log_min_duration_statement = -1;
set session_replication_role = replica;
--> ERROR | 42501 | permission denied to set parameter "session_replication_role"
reset role;

-- A privilege ends with a rollback, with REVOKE and with DROP OWNED.
begin;
grant set on parameter log_duration to settings_member;
rollback;
select has_parameter_privilege('settings_member', 'log_duration', 'set');
--> (has_parameter_privilege bool)
--> f
revoke set on parameter log_statement from settings_app;
--> ERROR | 2BP01 | dependent privileges exist
--> hint: Use CASCADE to revoke them too.
revoke set on parameter log_statement from settings_app cascade;
set role settings_member;
set log_statement = 'none';
--> ERROR | 42501 | permission denied to set parameter "log_statement"
reset role;
drop role settings_app;
--> ERROR | 2BP01 | role "settings_app" cannot be dropped because some objects depend on it
--> detail: privileges for parameter session_replication_role
select dbid, pg_describe_object(classid, objid, 0), deptype from pg_shdepend where refobjid = 'settings_team'::regrole order by 2;
--> (dbid oid, pg_describe_object text, deptype char)
--> 0 | parameter log_min_duration_statement | a
--> 0 | parameter my.option | a
drop owned by settings_app, settings_team;
select count(*) from pg_parameter_acl where parname in ('log_statement', 'my.option', 'session_replication_role');
--> (count int8)
--> 0
drop role settings_app, settings_team, settings_member;
