-- An interval's fields say how to read a text, also in the rows, arrays and domains of stored expressions.
create type shift as (length interval hour, pay numeric(4,1));
create domain minutes as interval minute;
create domain usual as shift default row('6', 1);
create table plan (k int, a shift default row('2', 1.26), b shift[] default array[row('3', 1)::shift], c interval hour[] default array[['4']]::interval hour[], d minutes default '5', e usual, f interval default '7'::minutes, g minutes[] default array['8']::minutes[]);
insert into plan (k) values (1);
--> 1 row
alter table plan add h shift default ('-1 2', null);
select * from plan;
--> (k int4, a shift, b _shift, c _interval, d interval, e shift, f interval, g _minutes, h shift)
--> 1 | (02:00:00,1.3) | {"(03:00:00,1.0)"} | {{04:00:00}} | 00:05:00 | (06:00:00,1.0) | 00:07:00 | {00:08:00} | ("-1 days +02:00:00",)
create function given(s shift default row('7', 1)) returns shift language sql as 'select s';
create view shifts as select row('2', 1)::shift a, array['3']::interval day[] b, '4'::minutes c;
select given(), * from shifts;
--> (given shift, a shift, b _interval, c interval)
--> (07:00:00,1.0) | (02:00:00,1.0) | {"3 days"} | 00:04:00

-- A scalar subquery is named after its column, also when a star stands for that.
create table one (z int);
insert into one values (1);
--> 1 row
select (select * from one), (select o.* from one o(y))::text, (select (o).* from one o(x)), case when false then 0 else (select * from one o(w)) end, (table one), (select (select * from one o(v)));
--> (z int4, y text, x int4, w int4, z int4, v int4)
--> 1 | 1 | 1 | 1 | 1 | 1
create view named as select (select * from one), (select z + 1 from (select (select * from one)) s) as next;
select * from named;
--> (z int4, next int4)
--> 1 | 2

-- A subquery that is written twice is one key, whatever it has inside.
create table pair (a int, b int);
insert into pair values (1, 2), (2, 2), (3, 4);
--> 3 rows
select distinct on ((select max(q.a) from pair q where exists (select from pair r where r.a = q.a and r.b = p.b))) a from pair p order by (select max(q.a) from pair q where exists (select from pair r where r.a = q.a and r.b = p.b)), a desc;
--> (a int4)
--> 2
--> 3
select distinct (select max(q.a) from pair q where exists (select from pair r where r.a = q.a and r.b = p.b)) from pair p order by (select max(q.a) from pair q where exists (select from pair r where r.a = q.a and r.b = p.b)) desc;
--> (max int4)
--> 3
--> 2
select (select max(q.a) from pair q where exists (select from pair r where r.a = q.a and r.b = p.b)), count(*) from pair p group by (select max(q.a) from pair q where exists (select from pair r where r.a = q.a and r.b = p.b)) order by 1;
--> (max int4, count int8)
--> 2 | 2
--> 3 | 1
create view firsts as select distinct on ((with w as materialized (select p.b) select b from w)) a from pair p order by (with w as materialized (select p.b) select b from w), a;
select * from firsts;
--> (a int4)
--> 1
--> 3
select distinct on ((select p.a)) a from pair p order by (select p.b);
--> ERROR | 42P10 | SELECT DISTINCT ON expressions must match initial ORDER BY expressions
--> position: 21

-- The fields of an anonymous row keep their collations outside the subquery that makes it.
create table word (w text collate "en-x-icu");
insert into word values ('a'), ('B'), ('c'), (null);
--> 4 rows
select r from (select row(w, 1) r from word union all select null) s order by r;
--> (r record)
--> (a,1)
--> (B,1)
--> (c,1)
--> (,1)
--> NULL
select r from (select row(w collate "C") r from word) s order by r;
--> (r record)
--> (B)
--> (a)
--> (c)
--> ()
with s as materialized (select row(w) r from word) select r, rank() over (order by r), (r).f1 < 'B' from s order by r desc;
--> (r record, rank int8, ?column? bool)
--> () | 4 | NULL
--> (c) | 3 | f
--> (B) | 2 | f
--> (a) | 1 | t
select array_agg(r order by r), count(distinct r) from (select x r from (select w from word) x) s;
--> (array_agg _record, count int8)
--> {(a),(B),(c),()} | 4
select row(w) from word union select row(w) from word order by 1;
--> (row record)
--> (a)
--> (B)
--> (c)
--> ()
select w from word o order by (select row(o.w));
--> (w text)
--> a
--> B
--> c
--> NULL
select a.r, b.r from (select row(w) r from word) a join (select row(w) r from word) b on a.r < b.r order by 1, 2;
--> (r record, r record)
--> (a) | (B)
--> (a) | (c)
--> (a) | ()
--> (B) | (c)
--> (B) | ()
--> (c) | ()
select r, count(*) from (select row(w) r from word) s group by r order by r;
--> (r record, count int8)
--> (a) | 1
--> (B) | 1
--> (c) | 1
--> () | 1
SELECT (generate_series(1, 2), 1) < ANY (SELECT 1, 1);
--> ERROR | 42804 | row comparison operator must not return a set
--> position: 35
