-- Converted arrays and calls on a subquery's value are the same for all rows of a run, and of that run only.
create table t as select g as id from generate_series(1, 6) g;
--> 6 rows
select id, array_position('{5,null,3}'::text[]::int8[], id::int8), (select null::int[])::text[], (select '[2:3]={1,2}'::int[])::numeric[] from t where id % 2 = 1 order by 1;
--> (id int4, array_position int4, int4 _text, int4 _numeric)
--> 1 | NULL | NULL | [2:3]={1,2}
--> 3 | 3 | NULL | [2:3]={1,2}
--> 5 | 1 | NULL | [2:3]={1,2}
select a.id, (select array_agg(array_position(array[a.id, 2]::text[]::int8[], b.id::int8) order by b.id) from t b where b.id < 4) from t a where a.id < 4 order by 1;
--> (id int4, array_agg _int4)
--> 1 | {1,2,NULL}
--> 2 | {NULL,1,NULL}
--> 3 | {NULL,2,1}
select a.id, (select sum(b.id * abs((select -a.id))) from t b) from t a where a.id < 4 order by 1;
--> (id int4, sum int8)
--> 1 | 21
--> 2 | 42
--> 3 | 63
select id, case when id > 9 then (select '{x}'::text[])::int[] end, case when id > 9 then 1 / (select 0) end from t where id < 3 order by 1;
--> (id int4, case _int4, case int4)
--> 1 | NULL | NULL
--> 2 | NULL | NULL
select (select '{x}'::text[])::int[] from t;
--> ERROR | 22P02 | invalid input syntax for type integer: "x"
select count(distinct (select 1.0::float8) * random()) from t;
--> (count int8)
--> 6
