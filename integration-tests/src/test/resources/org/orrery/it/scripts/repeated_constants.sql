-- A constant that is a key of groups or an argument of a window, and stands in a list too.
create table events (id int, level text);
insert into events values (1, 'error'), (2, 'info'), (3, 'fatal'), (4, 'error');
--> 4 rows
select 'error' as kind, level in ('error', 'fatal'), count(*) from events group by kind, level order by level;
--> (kind text, ?column? bool, count int8)
--> error | t | 2
--> error | t | 1
--> error | f | 1
select 3 as k, id in (1, 3), id + 3 from events group by k, id order by id;
--> (k int4, ?column? bool, ?column? int4)
--> 3 | t | 4
--> 3 | f | 5
--> 3 | t | 6
--> 3 | f | 7
select 'error' as kind, level from events group by kind, level having level in ('error', 'fatal') order by 2;
--> (kind text, level text)
--> error | error
--> error | fatal
select 3 as k, count(*) from events where id > 9 group by k;
--> (k int4, count int8)
select 3 as k, id in (1, 3), 3 from events where id < 3 group by rollup (id, k) order by id, k;
--> (k int4, ?column? bool, ?column? int4)
--> 3 | t | 3
--> NULL | t | 3
--> 3 | f | 3
--> NULL | f | 3
--> NULL | NULL | 3
select id, lag(id, 3) over (order by id), id in (1, 3) from events order by id;
--> (id int4, lag int4, ?column? bool)
--> 1 | NULL | t
--> 2 | NULL | f
--> 3 | NULL | t
--> 4 | 1 | f
select id, lead(level, 1, 'error') over (order by id) || (level in ('error', 'fatal')) from events order by id;
--> (id int4, ?column? text)
--> 1 | infotrue
--> 2 | fatalfalse
--> 3 | errortrue
--> 4 | errortrue
