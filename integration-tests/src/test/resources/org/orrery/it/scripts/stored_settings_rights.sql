-- A role does not undo what a superuser has set for it or for its database.
create role audited;
alter role audited set log_statement = 'all';
alter role audited set work_mem = '9MB';
create database audited_base owner audited;
alter database audited_base set log_min_duration_statement = 0;
set role audited;
alter role audited reset log_statement;
--> ERROR | 42501 | permission denied to set parameter "log_statement"
alter role audited set log_statement to default;
--> ERROR | 42501 | permission denied to set parameter "log_statement"
alter role audited set log_statement from current;
--> ERROR | 42501 | permission denied to set parameter "log_statement"
alter role audited set data_directory from current;
--> ERROR | 42501 | must be superuser or have privileges of pg_read_all_settings to examine "data_directory"
alter role audited set max_connections from current;
--> ERROR | 55P02 | parameter "max_connections" cannot be changed without restarting the server
alter role audited set search_path from current;
alter role audited reset all;
alter database audited_base reset log_min_duration_statement;
--> ERROR | 42501 | permission denied to set parameter "log_min_duration_statement"
alter role all in database audited_base set work_mem = '8MB';
alter role all in database postgres set work_mem = '8MB';
--> ERROR | 42501 | must be owner of database postgres
alter database audited_base reset all;
reset role;
select setconfig from pg_db_role_setting where setrole = 'audited'::regrole;
--> (setconfig _text)
--> {log_statement=all}
select setconfig from pg_db_role_setting s join pg_database d on d.oid = s.setdatabase where datname = 'audited_base';
--> (setconfig _text)
--> {log_min_duration_statement=0}

-- The privilege to set a parameter is enough.
grant set on parameter log_statement to audited;
set role audited;
alter role audited reset all;
reset role;
select setconfig from pg_db_role_setting where setrole = 'audited'::regrole;
--> (setconfig _text)
revoke set on parameter log_statement from audited;
drop database audited_base;
drop role audited;
