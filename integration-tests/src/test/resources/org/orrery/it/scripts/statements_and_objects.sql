-- Each statement on each kind of routine and of type, and each definition with each kind of type.

-- What becomes of statements, which are then taken back: "done", the last one's value, or the error's code.
create function outcome(statements text, variadic arguments text[]) returns text language plpgsql set client_min_messages = error as $$
declare
  result text := 'done';
  statement text := format(statements, variadic arguments);
begin
  if statement ~ '(^|; )select [^;]*$' then
    execute statement into result;
  else
    execute statement;
  end if;
  raise sqlstate 'UNDO0';
exception
  when sqlstate 'UNDO0' then return result;
  when others then return sqlstate;
end $$;

create function f(int) returns int language sql immutable return $1;
create procedure p(int) language sql as '';
create aggregate g(int) (sfunc = int4pl, stype = int);
create function twice(int) returns int language sql return 1;
create function twice(text) returns int language sql return 1;
create function t() returns trigger language plpgsql as 'begin return null; end';
create type mood as enum ('sad');
create domain positive as int check (value > 0);
create type pair as (a int, b int);
create type span as range (subtype = float8);

create table rows_of (a int);


-- Routines.
select x,
  outcome(x, 'f(int)') as function,
  outcome(x, 'p(int)') as procedure,
  outcome(x, 'g(int)') as aggregate,
  outcome(x, 'missing(int)') as missing,
  outcome(x, 'f(missing)') as of_missing_type,
  outcome(x, 'missing.f(int)') as in_missing_schema,
  outcome(x, 'twice') as ambiguous,
  outcome(x, 'f') as unambiguous
from unnest(array[
  'drop function %s', 'drop function if exists %s', 'alter function %s rename to renamed',
  'alter function %s rename to twice', 'alter function %s set schema public',
  'alter function %s owner to current_user', 'comment on function %s is ''x''', 'alter function %s strict',
  'alter function %s security definer', 'alter function %s rows 5', 'alter function %s reset all', 'drop procedure %s',
  'drop procedure if exists %s', 'alter procedure %s rename to renamed', 'alter procedure %s rename to twice',
  'alter procedure %s set schema public', 'alter procedure %s owner to current_user',
  'comment on procedure %s is ''x''', 'alter procedure %s strict', 'alter procedure %s security definer',
  'alter procedure %s rows 5', 'alter procedure %s reset all', 'drop routine %s', 'drop routine if exists %s',
  'alter routine %s rename to renamed', 'alter routine %s rename to twice', 'alter routine %s set schema public',
  'alter routine %s owner to current_user', 'comment on routine %s is ''x''', 'alter routine %s strict',
  'alter routine %s security definer', 'alter routine %s rows 5', 'alter routine %s reset all', 'drop aggregate %s',
  'drop aggregate if exists %s', 'alter aggregate %s rename to renamed', 'alter aggregate %s rename to twice',
  'alter aggregate %s set schema public', 'alter aggregate %s owner to current_user',
  'comment on aggregate %s is ''x''']) x;
--> (x text, function text, procedure text, aggregate text, missing text, of_missing_type text, in_missing_schema text, ambiguous text, unambiguous text)
--> drop function %s | done | 42809 | 42809 | 42883 | 42704 | 3F000 | 42725 | done
--> drop function if exists %s | done | 42809 | 42809 | done | done | done | 42725 | done
--> alter function %s rename to renamed | done | 42809 | done | 42883 | 42704 | 3F000 | 42725 | done
--> alter function %s rename to twice | 42723 | 42809 | 42723 | 42883 | 42704 | 3F000 | 42725 | 42723
--> alter function %s set schema public | done | 42809 | done | 42883 | 42704 | 3F000 | 42725 | done
--> alter function %s owner to current_user | done | 42809 | done | 42883 | 42704 | 3F000 | 42725 | done
--> comment on function %s is 'x' | done | 42809 | done | 42883 | 42704 | 3F000 | 42725 | done
--> alter function %s strict | done | 42809 | 42809 | 42883 | 42704 | 3F000 | 42725 | done
--> alter function %s security definer | done | 42809 | 42809 | 42883 | 42704 | 3F000 | 42725 | done
--> alter function %s rows 5 | 22023 | 42809 | 42809 | 42883 | 42704 | 3F000 | 42725 | 22023
--> alter function %s reset all | done | 42809 | 42809 | 42883 | 42704 | 3F000 | 42725 | done
--> drop procedure %s | 42809 | done | 42809 | 42883 | 42704 | 3F000 | 42883 | 42883
--> drop procedure if exists %s | 42809 | done | 42809 | done | done | done | done | done
--> alter procedure %s rename to renamed | 42809 | done | 42809 | 42883 | 42704 | 3F000 | 42883 | 42883
--> alter procedure %s rename to twice | 42809 | 42723 | 42809 | 42883 | 42704 | 3F000 | 42883 | 42883
--> alter procedure %s set schema public | 42809 | done | 42809 | 42883 | 42704 | 3F000 | 42883 | 42883
--> alter procedure %s owner to current_user | 42809 | done | 42809 | 42883 | 42704 | 3F000 | 42883 | 42883
--> comment on procedure %s is 'x' | 42809 | done | 42809 | 42883 | 42704 | 3F000 | 42883 | 42883
--> alter procedure %s strict | 42809 | 42P13 | 42809 | 42883 | 42704 | 3F000 | 42883 | 42883
--> alter procedure %s security definer | 42809 | done | 42809 | 42883 | 42704 | 3F000 | 42883 | 42883
--> alter procedure %s rows 5 | 42809 | 42P13 | 42809 | 42883 | 42704 | 3F000 | 42883 | 42883
--> alter procedure %s reset all | 42809 | done | 42809 | 42883 | 42704 | 3F000 | 42883 | 42883
--> drop routine %s | done | done | done | 42883 | 42704 | 3F000 | 42725 | done
--> drop routine if exists %s | done | done | done | done | done | done | 42725 | done
--> alter routine %s rename to renamed | done | done | done | 42883 | 42704 | 3F000 | 42725 | done
--> alter routine %s rename to twice | 42723 | 42723 | 42723 | 42883 | 42704 | 3F000 | 42725 | 42723
--> alter routine %s set schema public | done | done | done | 42883 | 42704 | 3F000 | 42725 | done
--> alter routine %s owner to current_user | done | done | done | 42883 | 42704 | 3F000 | 42725 | done
--> comment on routine %s is 'x' | done | done | done | 42883 | 42704 | 3F000 | 42725 | done
--> alter routine %s strict | done | 42P13 | 42809 | 42883 | 42704 | 3F000 | 42725 | done
--> alter routine %s security definer | done | done | 42809 | 42883 | 42704 | 3F000 | 42725 | done
--> alter routine %s rows 5 | 22023 | 42P13 | 42809 | 42883 | 42704 | 3F000 | 42725 | 22023
--> alter routine %s reset all | done | done | 42809 | 42883 | 42704 | 3F000 | 42725 | done
--> drop aggregate %s | 42809 | 42809 | done | 42883 | 42704 | 3F000 | 42601 | 42601
--> drop aggregate if exists %s | 42809 | 42809 | done | done | done | done | 42601 | 42601
--> alter aggregate %s rename to renamed | 42809 | 42809 | done | 42883 | 42704 | 3F000 | 42601 | 42601
--> alter aggregate %s rename to twice | 42809 | 42809 | 42723 | 42883 | 42704 | 3F000 | 42601 | 42601
--> alter aggregate %s set schema public | 42809 | 42809 | done | 42883 | 42704 | 3F000 | 42601 | 42601
--> alter aggregate %s owner to current_user | 42809 | 42809 | done | 42883 | 42704 | 3F000 | 42601 | 42601
--> comment on aggregate %s is 'x' | 42809 | 42809 | done | 42883 | 42704 | 3F000 | 42601 | 42601

select x,
  outcome(x, 'f') as function,
  outcome(x, 'p') as procedure,
  outcome(x, 'g') as aggregate,
  outcome(x, 't') as of_triggers,
  outcome(x, 'ntile') as of_windows,
  outcome(x, 'missing') as missing
from unnest(array[
  'select %s(1)', 'select %s(distinct 1)', 'select %s(1 order by 1)', 'select %s(1) filter (where true)',
  'select %s(1) over ()', 'select %s(1) within group (order by 1)', 'select %s(*)', 'select %s(variadic array[1])',
  'select %s(x => 1)', 'select * from %s(1)', 'select (1).%s', 'call %s(1)',
  'create or replace function %s(int) returns int language sql return 2',
  'create or replace function %s(int) returns text language sql return 2',
  'create or replace function %s(x int default 1) returns int language sql return 2',
  'create or replace procedure %s(int) language sql as ''''',
  'create or replace aggregate %s(int) (sfunc = int4mi, stype = int)',
  'create operator ! (rightarg = int, function = %s)', 'create cast (int as mood) with function %s(int)',
  'create aggregate h(int) (sfunc = int4pl, stype = int, finalfunc = %s)',
  'create trigger x before insert on rows_of execute function %s()',
  'create event trigger x on sql_drop execute function %s()']) x;
--> (x text, function text, procedure text, aggregate text, of_triggers text, of_windows text, missing text)
--> select %s(1) | 1 | 42809 | 1 | 42883 | 42809 | 42883
--> select %s(distinct 1) | 42809 | 42809 | 1 | 42883 | 42809 | 42883
--> select %s(1 order by 1) | 42809 | 42809 | 1 | 42883 | 42809 | 42883
--> select %s(1) filter (where true) | 42809 | 42809 | 1 | 42883 | 42809 | 42883
--> select %s(1) over () | 42809 | 42809 | 1 | 42883 | 1 | 42883
--> select %s(1) within group (order by 1) | 42883 | 42883 | 42883 | 42883 | 42883 | 42883
--> select %s(*) | 42883 | 42883 | 42883 | 42809 | 42883 | 42883
--> select %s(variadic array[1]) | 42883 | 42883 | 42883 | 42883 | 42883 | 42883
--> select %s(x => 1) | 42883 | 42883 | 42883 | 42883 | 42883 | 42883
--> select * from %s(1) | 1 | 42809 | 42803 | 42883 | 42809 | 42883
--> select (1).%s | 1 | 42809 | 1 | 42809 | 42809 | 42809
--> call %s(1) | 42809 | done | 42809 | 42883 | 42809 | 42883
--> create or replace function %s(int) returns int language sql return 2 | done | 42809 | 42809 | done | done | done
--> create or replace function %s(int) returns text language sql return 2 | 42P13 | 42809 | 42809 | done | done | done
--> create or replace function %s(x int default 1) returns int language sql return 2 | done | 42809 | 42809 | done | done | done
--> create or replace procedure %s(int) language sql as '' | 42809 | done | 42809 | done | done | done
--> create or replace aggregate %s(int) (sfunc = int4mi, stype = int) | 42809 | 42809 | done | done | done | done
--> create operator ! (rightarg = int, function = %s) | done | 42883 | done | 42883 | done | 42883
--> create cast (int as mood) with function %s(int) | 42P17 | 42809 | 42P17 | 42883 | 42P17 | 42883
--> create aggregate h(int) (sfunc = int4pl, stype = int, finalfunc = %s) | done | 42883 | 42883 | 42883 | 42883 | 42883
--> create trigger x before insert on rows_of execute function %s() | 42883 | 42883 | 42883 | done | 42883 | 42883
--> create event trigger x on sql_drop execute function %s() | 42883 | 42883 | 42883 | 42P17 | 42883 | 42883

-- Types.
select x,
  outcome(x, 'mood') as enum,
  outcome(x, 'positive') as domain,
  outcome(x, 'pair') as composite,
  outcome(x, 'span') as range,
  outcome(x, 'span_multirange') as multirange,
  outcome(x, '_mood') as of_array,
  outcome(x, 'rows_of') as of_table,
  outcome(x, 'missing') as missing
from unnest(array[
  'drop type %s', 'drop type if exists %s', 'drop domain %s', 'alter type %s rename to renamed',
  'alter type %s rename to mood', 'alter domain %s rename to renamed', 'alter type %s set schema public',
  'alter domain %s set schema public', 'alter type %s owner to current_user', 'alter domain %s owner to current_user',
  'alter type %s add value ''x''', 'alter type %s rename value ''sad'' to ''x''', 'alter type %s add attribute c int',
  'alter type %s drop attribute if exists c', 'alter domain %s set default null', 'alter domain %s drop not null',
  'alter domain %s add check (true)', 'alter domain %s drop constraint if exists c', 'comment on type %s is ''x''',
  'grant usage on type %s to public', 'grant usage on domain %s to public', 'create type %s as enum ()',
  'create table %s ()']) x;
--> (x text, enum text, domain text, composite text, range text, multirange text, of_array text, of_table text, missing text)
--> drop type %s | done | done | done | done | 2BP01 | 2BP01 | 2BP01 | 42704
--> drop type if exists %s | done | done | done | done | 2BP01 | 2BP01 | 2BP01 | done
--> drop domain %s | 42809 | done | 42809 | 42809 | 42809 | 42809 | 42809 | 42704
--> alter type %s rename to renamed | done | done | done | done | done | 42809 | 42809 | 42704
--> alter type %s rename to mood | 42710 | 42710 | 42710 | 42710 | 42710 | 42809 | 42809 | 42704
--> alter domain %s rename to renamed | 42809 | done | 42809 | 42809 | 42809 | 42809 | 42809 | 42704
--> alter type %s set schema public | done | done | done | done | done | 42809 | 42809 | 42704
--> alter domain %s set schema public | 42809 | done | 42809 | 42809 | 42809 | 42809 | 42809 | 42704
--> alter type %s owner to current_user | done | done | done | done | done | 42809 | 42809 | 42704
--> alter domain %s owner to current_user | 42809 | done | 42809 | 42809 | 42809 | 42809 | 42809 | 42704
--> alter type %s add value 'x' | done | 42809 | 42809 | 42809 | 42809 | 42809 | 42809 | 42704
--> alter type %s rename value 'sad' to 'x' | done | 42809 | 42809 | 42809 | 42809 | 42809 | 42809 | 42704
--> alter type %s add attribute c int | 42P01 | 42P01 | done | 42P01 | 42P01 | 42P01 | 42809 | 42P01
--> alter type %s drop attribute if exists c | 42P01 | 42P01 | done | 42P01 | 42P01 | 42P01 | 42809 | 42P01
--> alter domain %s set default null | 42809 | done | 42809 | 42809 | 42809 | 42809 | 42809 | 42704
--> alter domain %s drop not null | 42809 | done | 42809 | 42809 | 42809 | 42809 | 42809 | 42704
--> alter domain %s add check (true) | 42809 | done | 42809 | 42809 | 42809 | 42809 | 42809 | 42704
--> alter domain %s drop constraint if exists c | 42809 | done | 42809 | 42809 | 42809 | 42809 | 42809 | 42704
--> comment on type %s is 'x' | done | done | done | done | done | done | done | 42704
--> grant usage on type %s to public | done | done | done | done | done | 0LP01 | done | 42704
--> grant usage on domain %s to public | 42809 | done | 42809 | 42809 | 42809 | 0LP01 | 42809 | 42704
--> create type %s as enum () | 42710 | 42710 | 42710 | 42710 | 42710 | done | 42710 | done
--> create table %s () | 42710 | 42710 | 42P07 | 42710 | 42710 | done | 42P07 | done

-- Types in definitions.
select x,
  outcome(x, 'mood') as enum,
  outcome(x, 'positive') as domain,
  outcome(x, 'pair') as composite,
  outcome(x, 'span') as range,
  outcome(x, 'span_multirange') as multirange,
  outcome(x, '_mood') as of_array,
  outcome(x, 'rows_of') as of_table,
  outcome(x, 'missing') as missing,
  outcome(x, 'json') as json,
  outcome(x, 'point') as point,
  outcome(x, 'record') as record,
  outcome(x, 'void') as void,
  outcome(x, 'cstring') as of_c,
  outcome(x, 'xid') as xid
from unnest(array[
  'select null::%s', 'select null::%s[]', 'select null::%s(3)', 'select null::%s collate "C"',
  'select null::%1$s = null::%1$s', 'select null::%s order by 1', 'select distinct null::%s', 'create table x (c %s)',
  'create table x (c %s primary key)', 'create table x (c %s) partition by range (c)',
  'create table x (c %s); create index on x using hash (c)', 'create table x (c %s); create index on x using gin (c)',
  'create table x (c %s); create index on x using gist (c)', 'create table x (c %s); create index on x using brin (c)',
  'create table x as select null::%s as c', 'create domain x as %s', 'create type x as (c %s)',
  'create type x as range (subtype = %s)', 'create sequence x as %s',
  'create function x(%s) returns int language sql as ''select 1''',
  'create function x(%s) returns int language plpgsql as ''begin end''',
  'create function x() returns %s language plpgsql as ''begin end''',
  'create function x(variadic %s) returns int language sql as ''select 1''', 'do $d$ declare v %s; begin end $d$',
  'create cast (%s as date) with inout', 'alter type pair add attribute c %s', 'alter table rows_of add c %s']) x;
--> (x text, enum text, domain text, composite text, range text, multirange text, of_array text, of_table text, missing text, json text, point text, record text, void text, of_c text, xid text)
--> select null::%s | NULL | NULL | NULL | NULL | NULL | NULL | NULL | 42704 | NULL | NULL | NULL | NULL | NULL | NULL
--> select null::%s[] | NULL | NULL | NULL | NULL | NULL | 42704 | NULL | 42704 | NULL | NULL | NULL | 42704 | NULL | NULL
--> select null::%s(3) | 42601 | 42601 | 42601 | 42601 | 42601 | 42601 | 42601 | 42704 | 42601 | 42601 | 42601 | 42601 | 42601 | 42601
--> select null::%s collate "C" | 42804 | 42804 | 42804 | 42804 | 42804 | 42804 | 42804 | 42704 | 42804 | 42804 | 42804 | 42804 | 42804 | 42804
--> select null::%1$s = null::%1$s | NULL | NULL | NULL | NULL | NULL | NULL | NULL | 42704 | 42883 | 42883 | NULL | 42883 | 42883 | NULL
--> select null::%s order by 1 | NULL | NULL | NULL | NULL | NULL | NULL | NULL | 42704 | 42883 | 42883 | NULL | 42883 | 42883 | 42883
--> select distinct null::%s | NULL | NULL | NULL | NULL | NULL | NULL | NULL | 42704 | 42883 | 42883 | NULL | 42883 | 42883 | NULL
--> create table x (c %s) | done | done | done | done | done | done | done | 42704 | done | done | 42P16 | 42P16 | 42P16 | done
--> create table x (c %s primary key) | done | done | done | done | done | done | done | 42704 | 42704 | 42704 | 42P16 | 42P16 | 42P16 | 42704
--> create table x (c %s) partition by range (c) | done | done | done | done | done | done | done | 42704 | 42704 | 42704 | 42P16 | 42P16 | 42P16 | 42704
--> create table x (c %s); create index on x using hash (c) | done | done | done | done | done | done | done | 42704 | 42704 | 42704 | 42P16 | 42P16 | 42P16 | done
--> create table x (c %s); create index on x using gin (c) | 42704 | 42704 | 42704 | 42704 | 42704 | done | 42704 | 42704 | 42704 | 42704 | 42P16 | 42P16 | 42P16 | 42704
--> create table x (c %s); create index on x using gist (c) | 42704 | 42704 | 42704 | done | done | 42704 | 42704 | 42704 | 42704 | done | 42P16 | 42P16 | 42P16 | 42704
--> create table x (c %s); create index on x using brin (c) | 42704 | done | 42704 | done | 42704 | 42704 | 42704 | 42704 | 42704 | 42704 | 42P16 | 42P16 | 42P16 | 42704
--> create table x as select null::%s as c | done | done | done | done | done | done | done | 42704 | done | done | 42P16 | 42P16 | 42P16 | done
--> create domain x as %s | done | done | done | done | done | done | done | 42704 | done | done | 42804 | 42804 | 42804 | done
--> create type x as (c %s) | done | done | done | done | done | done | done | 42704 | done | done | 42P16 | 42P16 | 42P16 | done
--> create type x as range (subtype = %s) | done | done | done | done | done | done | done | 42704 | 42704 | 42704 | 42804 | 42804 | 42804 | 42704
--> create sequence x as %s | 22023 | 22023 | 22023 | 22023 | 22023 | 22023 | 22023 | 42704 | 22023 | 22023 | 22023 | 22023 | 22023 | 22023
--> create function x(%s) returns int language sql as 'select 1' | done | done | done | done | done | done | done | 42704 | done | done | 42P13 | 42P13 | 42P13 | done
--> create function x(%s) returns int language plpgsql as 'begin end' | done | done | done | done | done | done | done | 42704 | done | done | done | 0A000 | 0A000 | done
--> create function x() returns %s language plpgsql as 'begin end' | done | done | done | done | done | done | done | 42704 | done | done | done | done | 0A000 | done
--> create function x(variadic %s) returns int language sql as 'select 1' | 42P13 | 42P13 | 42P13 | 42P13 | 42P13 | done | 42P13 | 42704 | 42P13 | 42P13 | 42P13 | 42P13 | 42P13 | 42P13
--> do $d$ declare v %s; begin end $d$ | done | done | done | done | done | done | done | 42704 | done | done | done | 0A000 | 0A000 | done
--> create cast (%s as date) with inout | done | done | done | done | done | done | done | 42704 | done | done | 42809 | 42809 | 42809 | done
--> alter type pair add attribute c %s | done | done | 42P16 | done | done | done | done | 42704 | done | done | 42P16 | 42P16 | 42P16 | done
--> alter table rows_of add c %s | done | done | done | done | done | done | 42P16 | 42704 | done | done | 42P16 | 42P16 | 42P16 | done
