-- Routines see the domains of their arguments, also polymorphic ones.
create domain positive as int check (value > 0);
create domain given as int not null;
create domain price as numeric(5, 2);
create domain numbers as int[];
create function kind(anyelement) returns text language sql as 'select pg_typeof($1)::text';
create function same(anyelement) returns anyelement language sql as 'select $1';
create function pair(anyelement) returns anyarray language sql as 'select array[$1, $1]';
create function less(anyelement) returns anyelement language plpgsql as 'begin return $1 - 1; end';
create function each(anyarray) returns setof anyelement language sql as 'select unnest($1)';
create function third(p price) returns text language sql as 'select kind(p) || p / 3';

select kind(1::positive), kind(1), pg_typeof(same(1::positive)), pg_typeof(pair(1::positive));
--> (kind text, kind text, pg_typeof regtype, pg_typeof regtype)
--> positive | integer | positive | positive[]
select pair('{1}'::numbers);
--> (pair _numbers)
--> {"{1}","{1}"}
select e, pg_typeof(e) from each(array[1::positive]) e;
--> (e int4, pg_typeof regtype)
--> 1 | positive
select less(2::positive);
--> (less int4)
--> 1
select less(1::positive);
--> ERROR | 23514 | value for domain positive violates check constraint "positive_check"
--> context: PL/pgSQL function less(anyelement) while casting return value to function's return type
--> schema: domains_in_routines
--> type: positive
--> constraint: positive_check

-- An argument is rounded as its domain says.
select third(1.234);
--> (third text)
--> price0.41000000000000000000

-- An outer join's NULL passes through.
create table t (g given);
select same(g) from (select) one left join t on true;
--> (same int4)
--> NULL

-- A view keeps the domain, also when it is replaced.
create view v as select same(1::price) p;
create or replace view v as select same(2::price) p;
select p, pg_typeof(p) from v;
--> (p numeric, pg_typeof regtype)
--> 2.00 | price
