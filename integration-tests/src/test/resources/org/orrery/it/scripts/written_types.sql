-- ORDER BY of a DISTINCT aggregate names an argument as it was written, before its implicit cast.
create table t (c char(3), n name, i int2, r real);
insert into t values ('b', 'y', 2, 2), ('a', 'x', 1, 1), ('b', 'y', 2, 2);
--> 3 rows
select string_agg(distinct c, ',' order by c desc), string_agg(distinct n, ',' order by n), regr_sxx(distinct i, r order by r) from t;
--> (string_agg text, string_agg text, regr_sxx float8)
--> b,a | x,y | 0.5
select string_agg(distinct c, ',' order by n) from t;
--> ERROR | 42P10 | in an aggregate with DISTINCT, ORDER BY expressions must appear in argument list
--> position: 44

-- Modifiers may be strings or words.
select 1::numeric('3', '1');
--> (numeric numeric)
--> 1.0
select 1::numeric(a, 2);
--> ERROR | 22P02 | invalid input syntax for type integer: "a"
--> position: 11

-- Messages show names as they were read.
select 'Public . NoSuch'::regclass;
--> ERROR | 42P01 | relation "public.nosuch" does not exist
--> position: 8
select '"No""Such"'::regclass;
--> ERROR | 42P01 | relation "No"Such" does not exist
--> position: 8
select 'Nobody'::regrole;
--> ERROR | 42704 | role "nobody" does not exist
--> position: 8

-- Records must have the columns that the query lists.
select * from unnest(array[(1, 2)]) as (a int, b int);
--> (a int4, b int4)
--> 1 | 2
select * from unnest(array[(1, 2)]) as (a int8, b int);
--> ERROR | 42804 | function return row and query-specified return row do not match
--> detail: Returned type integer at ordinal position 1, but query expects bigint.
select * from unnest(array[(1, 2)]) as (a int);
--> ERROR | 42804 | function return row and query-specified return row do not match
--> detail: Returned row contains 2 attributes, but query expects 1.

create domain small as int check (value < 10);
select pg_typeof(array(select 1::small))::text, array(select 1::small)::text, pg_typeof(array(select 1))::text;
--> (pg_typeof text, array text, pg_typeof text)
--> small[] | {1} | integer[]
