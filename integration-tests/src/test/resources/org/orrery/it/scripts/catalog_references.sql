-- Every OID in a system catalog names a row of the catalog that it refers to.
create type mood as enum ('sad', 'ok');
create type pair as (a int, b text collate "C");
create type span as range (subtype = float8, subtype_diff = float8mi);
create domain amount as numeric(10, 2) default 1 check (value > 0);
create table kinds (
  id int generated always as identity primary key, name varchar(40) unique, feeling mood unique default 'ok',
  two pair unique, price amount unique, tags text[] unique, within span unique,
  twice int generated always as (id * 2) stored);
create table uses (
  id bigserial, name varchar references kinds (name), feeling mood references kinds (feeling),
  two pair references kinds (two), price amount references kinds (price), tags text[] references kinds (tags),
  within span references kinds (within), exclude using gist (within with &&));
select conname, conpfeqop::regoperator[], conppeqop = conpfeqop and conffeqop = conpfeqop
  from pg_constraint where contype = 'f' and conrelid = 'uses'::regclass order by 1;
--> (conname name, conpfeqop _regoperator, ?column? bool)
--> uses_feeling_fkey | {"=(anyenum,anyenum)"} | t
--> uses_name_fkey | {"=(text,text)"} | t
--> uses_price_fkey | {"=(numeric,numeric)"} | t
--> uses_tags_fkey | {"=(anyarray,anyarray)"} | t
--> uses_two_fkey | {"=(record,record)"} | t
--> uses_within_fkey | {"=(anyrange,anyrange)"} | t
create table apart (a int, b int, name varchar, area box, exclude using gist (int4range(a, b) with -|-, area with &&),
  exclude (name with =), unique (a) deferrable);
select conname, conexclop::regoperator[] from pg_constraint where conrelid = 'apart'::regclass order by 1;
--> (conname name, conexclop _regoperator)
--> apart_a_key | NULL
--> apart_int4range_area_excl | {"-|-(anyrange,anyrange)","&&(box,box)"}
--> apart_name_excl | {"=(text,text)"}
create table parts (day date, k int) partition by range (day);
create table parts_rest partition of parts default;
create index on parts (day desc, (k + 1)) where k > 0;
create view named as select id, name from kinds;
create materialized view counted as select count(*) from uses;
--> 1 row
create function keep() returns trigger language plpgsql as 'begin return new; end';
create trigger keeping before update of k on parts for each row execute function keep();
create policy own on kinds using (id > 0);
create aggregate total(int) (sfunc = int4pl, stype = int);
create statistics both_columns on id, name from uses;

create function dangling() returns setof text language plpgsql as $$
declare
  key record;
begin
  for key in select * from pg_get_catalog_foreign_keys() where cardinality(fkcols) = 1 loop
    return query execute format(
      'select %L || id from (select %s id from %s) own where (not %L or id::oid <> 0) and id not in (select %I from %s)',
      format('%s.%s: ', key.fktable, key.fkcols[1]),
      format(case when key.is_array then 'unnest(%I)' else '%I' end, key.fkcols[1]),
      key.fktable, key.is_opt, key.pkcols[1], key.pktable);
  end loop;
  for key in select classid::regclass from pg_depend union select refclassid from pg_depend loop
    return query execute format(
      'select %1$L || id from (select objid id from pg_depend where classid = $1
         union select refobjid from pg_depend where refclassid = $1) own where id not in (select oid from %1$s)',
      key.classid) using key.classid;
  end loop;
end $$;
select * from dangling();
--> (dangling text)
select relname from pg_class c where relhasrules and not exists (select from pg_rewrite where ev_class = c.oid);
--> (relname name)
