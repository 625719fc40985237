-- Polymorphic routines, aggregates and operators see the domain of their arguments.

create domain pos as int check (value>0);
create domain arr as int[] check (value[1]>0);
create type a as (i int, j int);
create domain cmp as a check ((value).i>0);
create domain nn as text not null;
create domain dv as varchar(3);
create function ty(anyelement) returns text language plpgsql as 'begin return pg_typeof($1); end';
create function tys(anyelement) returns text language sql as 'select pg_typeof($1)::text';
select ty(1::pos), ty(1), ty('{1}'::arr), ty(row(1,2)::cmp), ty(array[1::pos]), ty('a'::dv), tys(1::pos), tys(1), tys('{1}'::arr), tys(row(1,2)::cmp), tys(array[1::pos]);
--> (ty text, ty text, ty text, ty text, ty text, ty text, tys text, tys text, tys text, tys text, tys text)
--> pos | integer | arr | cmp | pos[] | dv | pos | integer | arr | cmp | pos[]
create function neg(anyelement) returns anyelement language plpgsql as 'begin return -$1; end';
create function negs(anyelement) returns anyelement language sql as 'select -x from (select $1 x) s';
select neg(1::pos);
--> ERROR | 23514 | value for domain pos violates check constraint "pos_check"
--> context: PL/pgSQL function neg(anyelement) while casting return value to function's return type
--> schema: polymorphic_domains
--> type: pos
--> constraint: pos_check
select negs(1::pos);
--> ERROR | 23514 | value for domain pos violates check constraint "pos_check"
--> context: SQL function "negs" statement 1
--> schema: polymorphic_domains
--> type: pos
--> constraint: pos_check
create function mk(anyelement) returns anyarray language sql as 'select array[$1]';
create function mkp(anyelement) returns anyarray language plpgsql as 'begin return array[$1]; end';
select mk(1::pos), pg_typeof(mk(1::pos)), mk('{1}'::arr), mkp('{1}'::arr), mkp(row(1,2)::cmp), mk(row(1,2)::cmp), pg_typeof(mkp('a'::dv));
--> (mk _pos, pg_typeof regtype, mk _arr, mkp _arr, mkp _cmp, mk _cmp, pg_typeof regtype)
--> {1} | pos[] | {"{1}"} | {"{1}"} | {"(1,2)"} | {"(1,2)"} | dv[]
create function el(anyarray) returns setof anyelement language sql as 'select unnest($1)';
create function elp(anyarray, out x anyelement, out n text) returns setof record language plpgsql as 'begin foreach x in array $1 loop n := pg_typeof(x); return next; end loop; end';
select x, pg_typeof(x) from el(array[1::pos]) x;
--> (x int4, pg_typeof regtype)
--> 1 | pos
select el(array[row(1,2)::cmp]), el(array['{1}'::arr]), el('{1}'::arr), elp(array[1::pos]);
--> (el a, el _int4, el int4, elp record)
--> (1,2) | {1} | 1 | (1,pos)
select * from el(array[row(1,2)::cmp]), elp(array['{1}'::arr]);
--> (i int4, j int4, x _int4, n text)
--> 1 | 2 | {1} | arr
create aggregate acc(anycompatible) (sfunc=array_append, stype=anycompatiblearray);
create function st(text, anyelement) returns text language plpgsql as 'begin return pg_typeof($2); end';
create aggregate st(anyelement)(sfunc=st,stype=text);
select acc(1::pos), pg_typeof(acc(1::pos)), st(1::pos), st(1), st('{1}'::arr), st(row(1,2)::cmp);
--> (acc _pos, pg_typeof regtype, st text, st text, st text, st text)
--> {1} | pos[] | pos | integer | arr | cmp
select acc('{1}'::arr);
--> (acc _arr)
--> {"{1}"}
select st(x::pos) over (), st(x) over () from generate_series(1,2) x;
--> (st text, st text)
--> pos | integer
--> pos | integer
create function sub(anyelement,anyelement) returns anyelement language sql strict as 'select x-$2 from (select $1 x) s';
create aggregate sub(anyelement)(sfunc=sub,stype=anyelement);
create operator ### (leftarg=anyelement,rightarg=anyelement,function=sub);
select sub(x::pos) from generate_series(1,2) x;
--> ERROR | 23514 | value for domain pos violates check constraint "pos_check"
--> context: SQL function "sub" statement 1
--> schema: polymorphic_domains
--> type: pos
--> constraint: pos_check
select sub(x::pos order by x desc), pg_typeof(sub(x::pos order by x desc)) from generate_series(1,2) x;
--> (sub int4, pg_typeof regtype)
--> 1 | pos
select 1::pos ### 1::pos;
--> ERROR | 23514 | value for domain pos violates check constraint "pos_check"
--> context: SQL function "sub" statement 1
--> schema: polymorphic_domains
--> type: pos
--> constraint: pos_check
select pg_typeof(2::pos ### 1::pos);
--> (pg_typeof regtype)
--> pos
create function vv(variadic anyarray) returns text language plpgsql as 'begin return pg_typeof($1); end';
select vv(1::pos,2::pos), vv(1,2), vv('{1}'::arr);
--> (vv text, vv text, vv text)
--> pos[] | integer[] | arr[]
create table t(p pos);
insert into t values (1);
--> 1 row
create index on t(tys(p));
--> ERROR | 42P17 | functions in index expression must be marked IMMUTABLE
create procedure pp(inout x anyelement) language plpgsql as 'begin x := -x; end';
call pp(1::pos);
--> ERROR | 23514 | value for domain pos violates check constraint "pos_check"
--> context: PL/pgSQL function pp(anyelement) line 1 at assignment
--> schema: polymorphic_domains
--> type: pos
--> constraint: pos_check

-- A short body takes the place of its call for a domain too, and its result is still checked.
create function either(anyelement, anyelement) returns anyelement language sql immutable as 'select coalesce($1, $2)';
create function doubled(anyelement) returns anyarray language sql immutable as 'select array[$1, $1]';
create function above(anyelement) returns setof int language sql stable as 'select x from generate_series(1, 3) x where x > $1';
create function less(anyelement) returns anyelement language sql immutable as 'select $1 - 1';
begin;
set local track_functions = 'all';
select either(p, p), pg_typeof(either(p, p)), doubled(p)::text, x from t, above(p) x order by x;
--> (either int4, pg_typeof regtype, doubled text, x int4)
--> 1 | pos | {1,1} | 2
--> 1 | pos | {1,1} | 3
select count(*) from pg_stat_xact_user_functions where funcname in ('either', 'doubled', 'above');
--> (count int8)
--> 0
commit;
select less(p) from t;
--> ERROR | 23514 | value for domain pos violates check constraint "pos_check"
--> schema: polymorphic_domains
--> type: pos
--> constraint: pos_check
