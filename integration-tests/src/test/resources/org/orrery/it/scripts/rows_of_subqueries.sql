-- Anonymous rows that come out of subqueries order their enums as the type does.
create type mood as enum ('sad', 'ok', 'happy');
create table m (i int, x mood);
insert into m values (1, 'happy'), (2, 'sad'), (3, 'ok'), (4, null), (5, 'ok');
--> 5 rows
select r from (select row(x, i) r from m) s order by r;
--> (r record)
--> (sad,2)
--> (ok,3)
--> (ok,5)
--> (happy,1)
--> (,4)
select r from (select (array[x], i) r from m) s order by r desc limit 3;
--> (r record)
--> ({NULL},4)
--> ({happy},1)
--> ({ok},5)
select array_agg(r order by r) from (select (x, i) r from m) s;
--> (array_agg _record)
--> {"(sad,2)","(ok,3)","(ok,5)","(happy,1)","(,4)"}
with s as materialized (select row(x) r from m) select r, rank() over (order by r) from s order by 2;
--> (r record, rank int8)
--> (sad) | 1
--> (ok) | 2
--> (ok) | 2
--> (happy) | 4
--> () | 5
with s as (select row(x) r from m) select r, count(*) from s group by r order by r;
--> (r record, count int8)
--> (sad) | 1
--> (ok) | 2
--> (happy) | 1
--> () | 1
select distinct r from (select row(x) r from m) s order by r;
--> (r record)
--> (sad)
--> (ok)
--> (happy)
--> ()
select (x, i) from m union select (x, i + 1) from m order by 1;
--> (row record)
--> (sad,2)
--> (sad,3)
--> (ok,3)
--> (ok,4)
--> (ok,5)
--> (ok,6)
--> (happy,1)
--> (happy,2)
--> (,4)
--> (,5)
select row(x) from m except select row('ok'::mood) order by 1 desc;
--> (row record)
--> ()
--> (happy)
--> (sad)
select r, r < q, r = q from (select (x, 1) r, ('ok'::mood, 1) q, i from m) s order by i;
--> (r record, ?column? bool, ?column? bool)
--> (happy,1) | f | f
--> (sad,1) | t | f
--> (ok,1) | f | t
--> (,1) | f | f
--> (ok,1) | f | t
select r from m left join (select (x, i) r, i from m where i < 4) s using (i) order by r;
--> (r record)
--> (sad,2)
--> (ok,3)
--> (happy,1)
--> NULL
--> NULL
select r from (values (('happy'::mood, 1)), (('sad'::mood, 2))) v (r) order by r;
--> (r record)
--> (sad,2)
--> (happy,1)
select i, (select count(*) from m where (m.x, m.i)::record < s.r) from (select (x, i) r, i from m) s where i < 4 order by i;
--> (i int4, count int8)
--> 1 | 3
--> 2 | 0
--> 3 | 1
select r < q from (select (x, 1) r, (x, true) q from m) s;
--> ERROR | 42804 | cannot compare dissimilar column types integer and boolean at record column 2
-- Beside a row, the bounds of BETWEEN may be subqueries of several columns.
select i from m where (x, i) between (select x, i from m where i = 3) and (select x, i from m where i = 5) order by i;
--> (i int4)
--> 3
--> 5
select (1, 2) not between symmetric (select 3, 3) and (0, 0), (1, 2) between (select 0, 0 where false) and (3, 3);
--> (?column? bool, ?column? bool)
--> f | NULL
select (1, 2) between (select 0, 0, 0) and (3, 3);
--> ERROR | 42601 | subquery has too many columns
--> position: 15
create view middle as select i from m where (i, i) between (select 2, 2) and (select 3, 3);
select * from middle order by i;
--> (i int4)
--> 2
--> 3

-- An outer query's anonymous row keeps its fields through a subquery in FROM.
with w as (select row(1, 2) c) select (select (c).f2 from (select c) z) from w;
--> (f2 int4)
--> 2
select (k).key from (select json_each('{"a":1}') j) s, lateral (select j as k) l;
--> (key text)
--> a
