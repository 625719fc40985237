-- A subquery in the select list runs only for the rows that LIMIT keeps.
create table posts as select i as id, i % 3 as kind from generate_series(1, 40) i;
--> 40 rows
create table tags as select i / 2 + 1 as post, case when i < 8 then i::text else 'none' end as tag from generate_series(1, 60) i;
--> 60 rows
select id, (select tag from tags where post = id) from posts order by id + 0 limit 1;
--> (id int4, tag text)
--> 1 | 1
select id, (select sum(tag::int) from tags where post = id) + kind from posts order by id limit 2 offset 1;
--> (id int4, ?column? int8)
--> 2 | 7
--> 3 | 9
select (select sum(tag::int) from tags where post = id) from posts limit 2;
--> (sum int8)
--> 1
--> 5
select kind, count(*), (select max(tag::int) from tags where post = min(id) * 2) from posts group by kind order by min(id) limit 2;
--> (kind int4, count int8, max int4)
--> 1 | 14 | 3
--> 2 | 13 | 7
select id, rank() over (order by id), array(select tag::int from tags where post = id order by 1) from posts order by 2 fetch first 2 rows with ties;
--> (id int4, rank int8, array _int4)
--> 1 | 1 | {1}
--> 2 | 2 | {2,3}
select id, (select count(*) from tags where post = id) as n, (select min(tag::int) from tags where post = id) from posts where id < 9 order by id, n limit 2;
--> (id int4, n int8, min int4)
--> 1 | 1 | 1
--> 2 | 2 | 2
select p.id, (select (select max(tag::int) + p.kind from tags where post = q.id) from posts q where q.id >= p.id order by q.id limit 1)
  from posts p order by p.id limit 2;
--> (id int4, ?column? int4)
--> 1 | 2
--> 2 | 5
select id, (select tag from tags where post = id) from posts order by id limit 2;
--> ERROR | 21000 | more than one row returned by a subquery used as an expression

-- The same for the subqueries of a view, and for conditions on its other columns.
create view totals as select id, kind + 1 as kind, (select sum(tag::int) from tags where post = id) as total from posts;
select * from totals where id = 2;
--> (id int4, kind int4, total int8)
--> 2 | 3 | 5
select * from totals where kind = 2 and id < 4 and total > 0;
--> (id int4, kind int4, total int8)
--> 1 | 2 | 1
select total, id from totals order by id limit 2;
--> (total int8, id int4)
--> 1 | 1
--> 5 | 2
select total + id from totals order by -id desc limit 2;
--> (?column? int8)
--> 2
--> 7
select count(*), sum(case when id < 3 then total end) from totals;
--> (count int8, sum numeric)
--> 40 | 6
select * from (select * from totals union all select 0, 0, 0) both_parts where id < 3 order by id;
--> (id int4, kind int4, total int8)
--> 0 | 0 | 0
--> 1 | 2 | 1
--> 2 | 3 | 5
select p.id, t.total from posts p, lateral (select total from totals where id = p.id offset 0) t where p.id < 3 order by 1;
--> (id int4, total int8)
--> 1 | 1
--> 2 | 5
select * from totals order by total limit 1;
--> ERROR | 22P02 | invalid input syntax for type integer: "none"

-- The key of a subquery may itself be a subquery over the outer row.
select sum((select count(*) from tags where post = (select max(q.id) from posts q where q.kind = p.kind and q.id < 9))) from posts p;
--> (sum numeric)
--> 80
select count(*) from posts p where exists (select from tags where post = (select min(q.id) from posts q where q.id > p.id));
--> (count int8)
--> 30

-- Joins and conditions with subqueries of their own come first too; so do conditions beside volatile calls.
select * from totals where id = (select 2);
--> (id int4, kind int4, total int8)
--> 2 | 3 | 5
select id, total from posts join totals using (id) order by id limit 2;
--> (id int4, total int8)
--> 1 | 1
--> 2 | 5
select p.id, t.total from (values (1), (2), (99)) p(id) left join (select * from totals where id < 3) t using (id) order by 1;
--> (id int4, total int8)
--> 1 | 1
--> 2 | 5
--> 99 | NULL
create sequence counter;
select * from (select id, nextval('counter') as n from posts) numbered where id = 5;
--> (id int4, n int8)
--> 5 | 1
select count(*) from (select id, nextval('counter') as n from posts) numbered where n < 4;
--> (count int8)
--> 2
select currval('counter');
--> (currval int8)
--> 41

-- A volatile call inside a subquery gives a row one value, however many partners the row has.
select count(distinct n) from (select i, (select nextval('counter') + i) as n from generate_series(1, 2) i) numbered
  join (values (1), (1), (2), (2)) partners (i) using (i);
--> (count int8)
--> 2
