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

-- Operators, classes and casts of an extension that was not created.
drop operator if exists % (text, text);
--> NOTICE | 00000 | operator % does not exist, skipping
drop operator class if exists gin_trgm_ops using gin;
--> NOTICE | 00000 | operator class "gin_trgm_ops" does not exist for access method "gin", skipping
create function unlike(text, text) returns bool language sql as 'select false';
create operator % (leftarg = text, rightarg = text, function = unlike);
drop operator % (text, text);
create extension pg_trgm schema kept_apart;
create extension citext schema kept_apart;
select oprnamespace::regnamespace from pg_operator where oid = 'kept_apart.%(text,text)'::regoperator;
--> (oprnamespace regnamespace)
--> kept_apart
select opcnamespace::regnamespace from pg_opclass where opcname = 'gin_trgm_ops';
--> (opcnamespace regnamespace)
--> kept_apart

-- Two ways to index texts without their accents.
create extension unaccent schema kept_apart;
set search_path = kept_apart;
drop operator % (text, text);
--> ERROR | 2BP01 | cannot drop operator %(text,text) because extension pg_trgm requires it
--> hint: You can drop extension pg_trgm instead.
create table places (name text, code citext);
insert into places values ('Zürich', 'ZRH');
--> 1 row
create index on places (code citext_pattern_ops);
create index on places (unaccent(name));
--> ERROR | 42P17 | functions in index expression must be marked IMMUTABLE
alter function unaccent(text) immutable;
select provolatile from pg_proc where oid = 'unaccent(text)'::regprocedure;
--> (provolatile char)
--> i
create unique index on places (unaccent(name));
insert into places values ('Zurich');
--> ERROR | 23505 | duplicate key value violates unique constraint "places_unaccent_idx"
--> detail: Key (unaccent(name))=(Zurich) already exists.
--> schema: kept_apart
--> table: places
--> constraint: places_unaccent_idx
create function fixed_unaccent(regdictionary, text) returns text language c immutable strict as '$libdir/unaccent', 'unaccent_dict';
select pg_get_functiondef('fixed_unaccent'::regproc), probin from pg_proc where proname = 'fixed_unaccent';
--> (pg_get_functiondef text, probin text)
--> «CREATE OR REPLACE FUNCTION kept_apart.fixed_unaccent(regdictionary, text)¶ RETURNS text¶ LANGUAGE c¶ IMMUTABLE STRICT¶AS '$libdir/unaccent', $function$unaccent_dict$function$¶» | $libdir/unaccent
create function plain(text) returns text immutable return fixed_unaccent('unaccent', $1);
create index on places (plain(name));
select name from places where plain(name) = 'Zurich';
--> (name text)
--> Zürich
drop extension unaccent cascade;
--> NOTICE | 00000 | drop cascades to 3 other objects | drop cascades to index places_unaccent_idx¶drop cascades to function plain(text)¶drop cascades to index places_plain_idx
create extension unaccent;
select provolatile from pg_proc where oid = 'unaccent(text)'::regprocedure;
--> (provolatile char)
--> s

-- A function is shown with its extension's schema when the path does not lead there.
create view likeness as select similarity(name, 'x') from places;
set search_path = public;
select pg_get_viewdef('kept_apart.likeness'), pg_function_is_visible('kept_apart.similarity'::regproc);
--> (pg_get_viewdef text, pg_function_is_visible bool)
--> « SELECT kept_apart.similarity(places.name, 'x'::text) AS similarity¶   FROM kept_apart.places;» | f
