-- Tables that only a subquery or a view's reader ties together.
create table a as select nullif(g % 300, 7) as id, g % 3 as kind, case when g % 3 = 0 then 'x' else g::text end as code from generate_series(1, 400) g;
--> 400 rows
create table b as select nullif(g % 350, 9)::int8 as id, (g % 4)::numeric as n from generate_series(1, 400) g;
--> 400 rows
create table link as select nullif(g % 40, 3) as a, nullif(g % 60, 4) as b, (g % 4 || case when g > 120 then '.0' else '' end)::numeric as n from generate_series(1, 250) g;
--> 250 rows
analyze a, b, link;
select count(*), sum(a.id + b.id) from a, b where (a.id, b.id) in (select a, b from link);
--> (count int8, sum numeric)
--> 395 | 19392
select count(*), sum(a.id + b.id) from a, b where (a.id, b.n) in (select a, n from link) and b.id < 9;
--> (count int8, sum numeric)
--> 320 | 7916
select count(*) from a join b on exists (select from link where link.a + 1 = a.id and b.id = link.b and link.n > 0) and a.id < b.id;
--> (count int8)
--> 136
select count(*) from a, b where b.id in (select b from link where link.a = a.id) and a.id < 20 and b.id < 50;
--> (count int8)
--> 161
select count(*) from a, b where a.id < 9 and b.id < 9 and not exists (select from link where link.a = a.id and link.b = b.id);
--> (count int8)
--> 234
select count(*) from a, b where a.id < 9 and b.id < 9 and (a.id, b.id) not in (select a, b from link);
--> (count int8)
--> 174
select count(*) from a, b where a.id < 9 and b.id < 9 and exists (select from link where link.a = a.id and link.b = b.id and link.n > kind);
--> (count int8)
--> 4
select count(*), count(b.id) from a left join b on b.id < 30 and (a.id, b.id) in (select a, b from link) where a.id < 30;
--> (count int8, count int8)
--> 163 | 161
select count(*), sum(b.id) from a join b on b.id = any (array(select b::int8 from link where link.a = a.id));
--> (count int8, sum numeric)
--> 395 | 11356
select count(*), sum(b.id) from a left join b on b.id = any (array(select b::int8 from link where link.a = a.id));
--> (count int8, sum numeric)
--> 720 | 11356
create view pairs as select a.id as a, b.id as b, a.id + b.id as total, 1 as one from a, b;
select count(*), sum(total) from pairs p join link l on l.a = p.a and l.b = p.b;
--> (count int8, sum numeric)
--> 814 | 39040
select count(*), sum(total) from link l join pairs p on l.a = p.a and l.b = p.b and l.n = one and total < 40;
--> (count int8, sum numeric)
--> 80 | 1760
create view coded as select code::int as code, b.id from a join b on a.id = b.id and a.kind + b.n * 0 > 0;
select count(*) from coded join link on link.a = coded.code;
--> (count int8)
--> 312
-- Two values and a NULL decide <> ANY and = ALL.
select v, x, x <> any (select e from unnest(v) e), x = all (select e from unnest(v) e) from (values (1), (null)) t (x), (values ('{}'::int[]), ('{1,1,null}')) u (v) order by 1, 2;
--> (v _int4, x int4, ?column? bool, ?column? bool)
--> {} | 1 | f | t
--> {} | NULL | f | t
--> {1,1,NULL} | 1 | NULL | NULL
--> {1,1,NULL} | NULL | NULL | NULL
select x, x <> any (select 1 from a), x = all (select 1 from a), x = all (select nullif(kind, 0) / kind from a where kind > 0 union all select null), x <> any (select nullif(kind, 0) from a), x = all (select id from a where false) from (values (1), (2), (null)) t (x) order by 1;
--> (x int4, ?column? bool, ?column? bool, ?column? bool, ?column? bool, ?column? bool)
--> 1 | f | t | NULL | t | t
--> 2 | t | f | f | t | t
--> NULL | NULL | NULL | NULL | NULL | t

-- A view's join keeps rows from a key that would fail for them. The settings hold PostgreSQL to the written order.
set join_collapse_limit = 1;
set from_collapse_limit = 1;
create table signed as select g as id, (g - 10)::float8 as v from generate_series(1, 2000) g;
--> 2000 rows
create table positive as select g as id from generate_series(11, 2000) g;
--> 1990 rows
create table roots as select g::float8 as r from generate_series(2, 3) g;
--> 2 rows
analyze signed, positive, roots;
select count(*) from (select sqrt(v) as r from signed join positive using (id)) s join roots using (r);
--> (count int8)
--> 2
select count(*) from signed s join roots on s.v > roots.r where (sqrt(s.v), roots.r) in (select r, 5 - r from roots);
--> (count int8)
--> 2
