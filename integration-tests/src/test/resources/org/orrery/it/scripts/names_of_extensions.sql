-- Users may give their own objects the names that an extension has, as long as it is not created.

create function public.levenshtein(text, text) returns int language sql return -1;
create function public.uuid_generate_v4() returns uuid language sql return '00000000-0000-0000-0000-000000000004'::uuid;
create function public.similarity(varchar, varchar) returns text language sql return 'own';
create function digest(text, text default 'md5') returns text language sql return 'own digest';
create function public.crosstab(text) returns setof int language sql as 'values (1), (2)';
select levenshtein('a', 'b'), public.levenshtein('a', 'b'), uuid_generate_v4(), similarity('a', 'b'), digest('a', 'sha1');
--> (levenshtein int4, levenshtein int4, uuid_generate_v4 uuid, similarity text, digest text)
--> -1 | -1 | 00000000-0000-0000-0000-000000000004 | own | own digest
select * from crosstab('x');
--> (crosstab int4)
--> 1
--> 2
select 'public.levenshtein(text, text)'::regprocedure::oid >= 16384, 'uuid_generate_v4'::regproc::oid >= 16384;
--> (?column? bool, ?column? bool)
--> t | t

alter function levenshtein immutable;
alter function similarity immutable;
create table t (id uuid default uuid_generate_v4(), word text check (levenshtein(word, 'x') < 0),
  near text generated always as (similarity(word, 'x')) stored);
insert into t (word) values ('word') returning *;
--> (id uuid, word text, near text)
--> 00000000-0000-0000-0000-000000000004 | word | own
create view v as select levenshtein(word, 'y') from t;
select * from v;
--> (levenshtein int4)
--> -1
select pg_get_viewdef('v'), pg_get_expr(adbin, adrelid) from pg_attrdef where adrelid = 't'::regclass order by adnum;
--> (pg_get_viewdef text, pg_get_expr text)
--> « SELECT levenshtein(t.word, 'y'::text) AS levenshtein¶   FROM t;» | uuid_generate_v4()
--> « SELECT levenshtein(t.word, 'y'::text) AS levenshtein¶   FROM t;» | similarity((word)::character varying, 'x'::character varying)
comment on function uuid_generate_v4 is 'own';
grant execute on function levenshtein(text, text) to public;
drop function levenshtein(text, text);
--> ERROR | 2BP01 | cannot drop function levenshtein(text,text) because other objects depend on it
--> detail: constraint t_word_check on table t depends on function levenshtein(text,text)¶view v depends on function levenshtein(text,text)
--> hint: Use DROP ... CASCADE to drop the dependent objects too.
create extension fuzzystrmatch with schema public;
--> ERROR | 42723 | function "levenshtein" already exists with same argument types
drop function uuid_generate_v4 cascade;
--> NOTICE | 00000 | drop cascades to default value for column id of table t

create function keep_first(anyelement, anyelement) returns anyelement language sql strict as 'select $1';
create aggregate public.average(float8) (sfunc = float8larger, stype = float8);
create aggregate public.num_vals(anyelement) (sfunc = keep_first, stype = anyelement);
select average(n), num_vals(n) from generate_series(3, 5) n;
--> (average float8, num_vals int4)
--> 5 | 3

create domain public.citext as text check (value = lower(value));
select 'A'::citext;
--> ERROR | 23514 | value for domain citext violates check constraint "citext_check"
--> schema: public
--> type: citext
--> constraint: citext_check
create type public.hstore as (key text, value text);
select ('(a,b)'::hstore).value;
--> (value text)
--> b
create table uses (c citext, h hstore);
select attname, typtype from pg_attribute join pg_type t on t.oid = atttypid where attrelid = 'uses'::regclass and attnum > 0 order by 1;
--> (attname name, typtype char)
--> c | d
--> h | c
create extension hstore with schema public;
--> ERROR | 42710 | type "hstore" already exists
create table public.candlestick (open numeric, close numeric);
create function rises(c candlestick) returns boolean language sql return c.close > c.open;
select rises((1, 2)), ('(3,4)'::candlestick).open, 'candlestick'::regtype, pg_typeof(null::candlestick[]);
--> (rises bool, open numeric, regtype regtype, pg_typeof regtype)
--> t | 3 | candlestick | candlestick[]
create type tdigest as enum ('a');
select 'a'::tdigest, enum_range(null::tdigest);
--> (tdigest tdigest, enum_range _tdigest)
--> a | {a}
drop type tdigest;
create operator public.% (leftarg = text, rightarg = text, function = starts_with);
select 'abc'::text % 'a', 'abc' % 'abd'::text;
--> (?column? bool, ?column? bool)
--> t | f
create table public.pg_stat_statements (own int);
select * from pg_stat_statements;
--> (own int4)
drop table public.pg_stat_statements;
