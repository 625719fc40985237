-- A subquery that runs for many outer rows finds its rows by keys and a range in one copy of its table.
create table r (id int primary key, k int, name text, n numeric, at timestamptz, day date, v int);
insert into r select g, nullif(g % 7, 3), 'n' || nullif(g % 5, 1), round((g % 4)::numeric, g % 3), timestamptz '2026-01-01Z' + nullif(g * 37 % 150, 9) * interval '1 hour', date '2026-01-01' + g % 9, nullif(g % 11, 5) from generate_series(1, 400) g;
--> 400 rows
create table o as select g as id, nullif(g % 9, 8)::int8 as k, 'n' || g % 6 as name, (g % 5)::numeric as n, timestamptz '2026-01-01Z' + nullif(g * 13 % 170, 13) * interval '1 hour' as at from generate_series(1, 120) g;
--> 120 rows
select sum(id * (select count(*) from r where r.k = o.k and r.at < o.at)), sum(id * (select sum(v) from r where r.k = o.k and r.at <= o.at)), sum(id * (select count(v) from r where r.k = o.k and r.at > o.at)), sum(id * (select count(distinct v) from r where r.k = o.k and r.at >= o.at and v > 6)) from o;
--> (sum numeric, sum numeric, sum numeric, sum numeric)
--> 152956 | 720674 | 107081 | 7978
select sum(id * (select sum(v) from r where r.at between o.at - interval '5 hours' and o.at)), sum(id * (select count(*) from r where r.at > o.at and r.at < o.at)), sum(id * (select count(*) from r where r.day < o.at::timestamp and r.id > o.id)) from o;
--> (sum numeric, sum numeric, sum numeric)
--> 478261 | 0 | 1043480
select sum(id * (select count(*) from r where r.name = o.name and r.n = o.n and r.id <> o.id)), sum((select sum(v * o.id) from r where r.k = o.k)), sum(id * (select count(*) from r where r.k = o.k and r.k = o.id % 9)) from o;
--> (sum numeric, sum numeric, sum numeric)
--> 78410 | 1238359 | 274433
-- NULLs in the range's column count where the condition lets them.
select sum(id * (select count(*) from r where r.k = o.k and (r.at < o.at or r.at is null))), sum(id * (select count(*) from r where r.id < o.id or r.id < o.k * 20)), sum(id * (select count(*) from r where r.k = o.k and not (r.at < o.at))) from o;
--> (sum numeric, sum numeric, sum numeric)
--> 155362 | 689413 | 119014
select sum(o.id * x.c * x.v) from o, lateral (select v, count(*) as c from r where r.k = o.k and r.at < o.at group by v) x;
--> (sum numeric)
--> 713890
-- Rows come in the order of a scan.
select md5(string_agg((select string_agg(r.id::text, ',') from r where r.k = o.k and r.at < o.at), ';' order by id)) from o;
--> (md5 text)
--> bc2ae1adaedfb47acff0b9eb17b3f52b
-- The nearest row, and EXISTS that no join answers.
select sum(id * (select r.id from r where r.k = o.k order by abs(extract(epoch from r.at - o.at)), r.id limit 1)) from o;
--> (sum int8)
--> 913173
select count(*), count(p.id) from o left join o p on p.id = o.id + 1 and exists (select from r where r.k = p.k and r.at > o.at and r.v > p.n + 6);
--> (count int8, count int8)
--> 120 | 33
select sum(id * (select count(*) from r where r.k = o.k and r.at < o.at and v = 99)) from o;
--> (sum numeric)
--> 0
-- Errors are those of the rows that an outer row asks for.
select sum((select sum(100 / (r.id - 400)) from r where r.id < o.id)) from o;
--> (sum numeric)
--> 0
select sum((select count(*) from r where r.id < o.id and 100 / (r.id - 400) < 1)) from o;
--> (sum numeric)
--> 7140
select sum((select sum(100 / (r.id - 100)) from r where r.id < o.id)) from o;
--> ERROR | 22012 | division by zero
select sum((select count(*) from r where r.k = o.k and r.id < 1000 / (o.id - 100))) from o;
--> ERROR | 22012 | division by zero
-- Ranges of more than a batch.
create table many as select g as id, g % 2 as k from generate_series(1, 2600) g;
--> 2600 rows
select sum((select sum(id) from many m where m.k = o.id % 2 and m.id < o.id * 22)) from o;
--> (sum numeric)
--> 70456099
-- Partitions.
create table p (like r) partition by range (id);
create table p1 partition of p for values from (0) to (50);
create table p2 partition of p default;
insert into p select * from r;
--> 400 rows
select sum(id * (select sum(v) from p where p.k = o.k and p.id between o.id - 30 and o.id)), sum(id * (select count(*) from p where p.name = o.name and p.at < o.at)) from o;
--> (sum numeric, sum numeric)
--> 91961 | 210184
-- A write reads the rows as they were before it, and those of its transaction.
begin;
delete from r where id % 10 = 0;
--> 40 rows
update r set v = (select sum(v) from r b where b.k = r.k and b.at <= r.at);
--> 360 rows
select sum(id * v) from r;
--> (sum int8)
--> 7325766
rollback;
-- A join in a subquery keeps an input that takes arrays apart.
create table tagged as select g as id, array['t' || g % 40, 's' || g % 7, null] as tags from generate_series(1, 1500) g;
--> 1500 rows
select count(*), sum(id) from tagged a, unnest(a.tags) t join (select distinct unnest(tags) as t from tagged where id < 6) x using (t) where a.id < 300;
--> (count int8, sum int8)
--> 255 | 37970
select sum((select count(*) from unnest(array[o.id, o.k]) e join (select unnest(array[id, k, 100 / (v - 1)]) as e from r where v <> 1) x using (e))) from o;
--> (sum numeric)
--> 4423
-- Many fractions are not copied for each row.
select k, md5(percentile_disc(array(select g / 100.0::float8 from generate_series(0, 100) g)) within group (order by id * 7919 % 1000)::text) from many group by k order by k;
--> (k int4, md5 text)
--> 0 | 33fcc7861e9f1525723197dc3b54bea0
--> 1 | 2c984068cc11b0d495f302718319e5d4
select count(*), count(doc), count(distinct doc), sum(length(doc) * place) from (select doc, row_number() over (order by id * 7919 % 3001) as place from (select id, case when id % 500 > 0 then repeat('x', 200 + id / 700) end as doc from many) a) b;
--> (count int8, count int8, count int8, sum numeric)
--> 2600 | 2595 | 4 | 679421700
-- A name that does not exist fails only where an outer row asks for its row.
create table named as select g as id, case when g = 300 then 'nowhere' else 'pg_class' end as name from generate_series(1, 300) g;
--> 300 rows
create index on named (id);
select sum((select count(*) from named n where n.id < o.id and n.name::regclass::oid > 0)), sum((select n.id from named n where n.id < o.id and n.name::regclass::oid > 0 order by n.id desc limit 1)) from o;
--> (sum numeric, sum int8)
--> 7140 | 7140
select sum((select count(*) from named n where n.id < o.id * 3 and n.name::regclass::oid > 0)) from o;
--> ERROR | 42P01 | relation "nowhere" does not exist
