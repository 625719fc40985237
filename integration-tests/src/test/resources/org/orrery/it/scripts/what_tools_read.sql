-- What tools read from the trees of the catalogs.

create table t(a int primary key, b text default 'x' check (b <> '')) partition by range(a);
create table t1 partition of t for values from (minvalue) to (10);
create table t2 partition of t default;
create domain positive as int check (value > 0);
select pg_get_expr(relpartbound, oid, true) from pg_class where relname in ('t1', 't2') order by 1;
--> (pg_get_expr text)
--> DEFAULT
--> FOR VALUES FROM (MINVALUE) TO (10)
select pg_get_expr(conbin, conrelid, true) from pg_constraint where contypid = 'positive'::regtype;
--> (pg_get_expr text)
--> VALUE > 0
select count(*) from (select distinct adbin from pg_attrdef where adrelid in ('t1'::regclass, 't2'::regclass) order
  by adbin) d;
--> (count int8)
--> 1

-- The query tree of a view says which columns the view passes on.
create view v as with w as (select b as c, a from t) select w.c, w.a + 1 as n, x.k from w join (select a from t1)
  x(k) on k = w.a;
create view joined as select * from t1 join t2 using (a, b);
select ev_class::regclass::text as view, m[1] as place, nullif(m[2], '0')::oid::regclass::text as source, m[3] as
  number from pg_rewrite, regexp_matches(substring(ev_action::text from '.* :targetList (.*)'),
  ':resno (\d+)[^{}]* :resorigtbl (\d+) :resorigcol (\d+)', 'g') m where ev_class in ('v'::regclass,
  'joined'::regclass) order by 1, 2;
--> (view text, place text, source text, number text)
--> joined | 1 | t1 | 1
--> joined | 2 | t1 | 2
--> v | 1 | t | 2
--> v | 2 | NULL | 0
--> v | 3 | t1 | 1

-- A function's rows keep the domains of its result's fields.
create type narrow as (id positive, name text);
create function rows_of(n int) returns setof narrow language sql as $$select n, 'a'$$;
select * from rows_of(1);
--> (id int4, name text)
--> 1 | a
select * from rows_of(0);
--> ERROR | 23514 | value for domain positive violates check constraint "positive_check"
--> context: SQL function "rows_of" statement 1
--> schema: what_tools_read
--> type: positive
--> constraint: positive_check

-- Lists of argument types name users' types too.
create schema hidden;
create type hidden.mood as enum ('a');
create function takes(narrow, positive[], hidden.mood, t, bpchar, bit, timestamptz) returns int return 1;
select oidvectortypes(proargtypes), oidvectortypes('0 1') from pg_proc where proname = 'takes';
--> (oidvectortypes text, oidvectortypes text)
--> narrow, positive[], hidden.mood, t, character, bit, timestamp with time zone | -, ???

create procedure gives(p positive, out q int) language sql as 'select 1';
select 'takes'::regproc::regprocedure::text, 'gives'::regproc::regprocedure::text,
  'gives(positive)'::regprocedure::regproc::text, to_regprocedure('gives(int)')::text,
  has_function_privilege('gives(positive)', 'execute');
--> (text text, text text, text text, to_regprocedure text, has_function_privilege bool)
--> takes(narrow,positive[],hidden.mood,t,character,bit,timestamp with time zone) | gives(positive) | gives | NULL | t

revoke all on function takes(narrow, positive[], hidden.mood, t, bpchar, bit, timestamptz) from public;
revoke all on procedure gives(in p positive, out q int) from public;
grant execute on procedure gives(positive) to pg_monitor;
grant execute on routine gives(positive, int) to pg_signal_backend;
grant execute on procedure gives(int) to public;
--> ERROR | 42883 | procedure gives(integer) does not exist
select proacl::text from pg_proc where proname in ('takes', 'gives') order by proname;
--> (proacl text)
--> {postgres=X/postgres,pg_monitor=X/postgres,pg_signal_backend=X/postgres}
--> {postgres=X/postgres}
create function named(positive) returns narrow return row($1, 'a')::narrow;
create cast (positive as narrow) with function named(positive);
--> WARNING | 42809 | cast will be ignored because the source data type is a domain

-- A stored call names the overload for a domain again when it is read back.
create function named(int) returns narrow return null::narrow;
create table counted(n positive);
create view called as select named(n) as of_domain, named(n + 1) as of_base from counted;
select pg_get_viewdef('called');
--> (pg_get_viewdef text)
--> « SELECT named(counted.n) AS of_domain,¶    named(((counted.n)::integer + 1)) AS of_base¶   FROM counted;»

-- Drivers take the columns of a table in the order in which a join gives them.
create table mixed(n int8, t text default 'x', f float8, b bool default true, d date);
create function listed(query text) returns text language plpgsql as $$
declare r record; names text := '';
begin for r in execute query loop names := names || r.attname; end loop; return names; end $$;
select listed($$select attname, atttypid from pg_class c join pg_attribute a on c.oid = attrelid
  join pg_type t on atttypid = t.oid where attnum >= 0 and c.oid = 'mixed'::regclass$$);
--> (listed text)
--> ntfbd
select listed($$select attname, typname from pg_class c, pg_attribute, pg_type t
  where t.oid = atttypid and attrelid = c.oid and relname = 'mixed' and attnum > 0$$);
--> (listed text)
--> ntfbd
select listed($$select attname, typname, adbin from pg_attribute join pg_type t on t.oid = atttypid
  left join pg_attrdef on (adrelid, adnum) = (attrelid, attnum) where attrelid = 'mixed'::regclass and attnum > 0$$);
--> (listed text)
--> ntfbd
