-- What commands and catalogs see of extensions' objects, before and after CREATE EXTENSION.

-- An extension that was not created has nothing to list, grant or drop.
select count(*) from information_schema.routines where routine_name in ('similarity', 'add_job');
--> (count int8)
--> 0
select count(*) from pg_aggregate a where not exists (select from pg_proc p where p.oid = a.aggfnoid);
--> (count int8)
--> 0
select count(*) from pg_proc p where not exists (select from pg_type t where t.oid = p.prorettype);
--> (count int8)
--> 0
drop function if exists similarity(text, text);
--> NOTICE | 00000 | function similarity(text,text) does not exist, skipping
drop aggregate if exists last(anyelement, "any");
--> NOTICE | 00000 | aggregate last(anyelement,any) does not exist, skipping
drop type if exists lquery;
--> NOTICE | 00000 | type "lquery" does not exist, skipping

create role members_owner;
create role members_user;
grant execute on all functions in schema public to members_user;
select count(*) < 20 as few from pg_shdepend where refobjid = 'members_user'::regrole;
--> (few bool)
--> t
create schema kept_apart;
do $$ begin execute format('grant create on database %I to members_owner', current_database()); end $$;
grant all on schema kept_apart to members_owner;
set role members_owner;
create extension pgcrypto schema kept_apart;
create extension hstore schema kept_apart;
comment on extension pgcrypto is 'hashes';
reset role;
select extowner::regrole from pg_extension where extname = 'pgcrypto';
--> (extowner regrole)
--> members_owner

-- Members are named with the extension's schema.
revoke all on all functions in schema kept_apart from public;
grant execute on function kept_apart.crypt(text, text) to members_user;
select has_function_privilege('members_user', 'kept_apart.crypt(text,text)', 'execute') as crypt, has_function_privilege('members_user', 'kept_apart.gen_salt(text)', 'execute') as salt;
--> (crypt bool, salt bool)
--> t | f
create operator ### (leftarg = text, rightarg = text, function = kept_apart.crypt);
drop operator ### (text, text);
comment on function kept_apart.gen_salt(text) is 'salt';
comment on type kept_apart.hstore is 'pairs';
select obj_description('kept_apart.gen_salt(text)'::regprocedure, 'pg_proc') as function, obj_description('kept_apart.hstore'::regtype, 'pg_type') as type;
--> (function text, type text)
--> salt | pairs
set search_path = kept_apart;
drop function kept_apart.gen_salt(text);
--> ERROR | 2BP01 | cannot drop function gen_salt(text) because extension pgcrypto requires it
--> hint: You can drop extension pgcrypto instead.

-- A user's function in public is not hidden by one of an extension elsewhere.
create function public.digest(text, text) returns text language sql as $$ select 'mine' $$;
set search_path = public;
select digest('a', 'b');
--> (digest text)
--> mine
grant execute on function public.digest(text, text) to members_user;
reset search_path;
drop function public.digest(text, text);

reassign owned by members_owner to members_user;
select extowner::regrole from pg_extension where extname = 'pgcrypto';
--> (extowner regrole)
--> members_user
drop owned by members_owner, members_user;
select count(*) from pg_extension where extname in ('pgcrypto', 'hstore');
--> (count int8)
--> 0
select count(*) from pg_description where description in ('salt', 'pairs');
--> (count int8)
--> 0
drop role members_owner, members_user;

create table pairs (a int unique nulls not distinct, b int unique);
select constraint_name, nulls_distinct from information_schema.table_constraints where table_name = 'pairs' order by 1;
--> (constraint_name name, nulls_distinct varchar)
--> pairs_a_key | NO
--> pairs_b_key | YES
