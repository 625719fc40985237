-- The large parts of a union are grouped one after the other, each by several threads.
create table t as select g id, g%50000 a, g%7 b, nullif(g%1000,0)::float8 c from generate_series(1,140000) g;
--> 140000 rows
create table d as select g b, 'kind '||g%3 kind from generate_series(0,8) g;
--> 9 rows
create view u as select * from t union all select -b, b, b, null from d union all select id, a+40000, b+1, -c from t where id%3>0;
select count(*), count(c), min(c), max(id) from u;
--> (count int8, count int8, min float8, max int4)
--> 233343 | 233100 | -999 | 140000
select count(*), count(distinct a), sum(distinct c) filter (where b=2), round(stddev(c)::numeric,6) from u;
--> (count int8, count int8, sum float8, round numeric)
--> 233343 | 90000 | 0 | 568.477211
select kind, count(*), count(distinct c), count(distinct a) from u join d using (b) group by rollup (1) order by 1;
--> (kind text, count int8, count int8, count int8)
--> kind 0 | 86669 | 1998 | 69999
--> kind 1 | 80003 | 1998 | 71430
--> kind 2 | 66671 | 1998 | 63811
--> NULL | 233343 | 1998 | 90000
select kind, count(id), sum(c) from u right join d using (b) where a is null or a%2=0 group by 1 order by 1;
--> (kind text, count int8, sum float8)
--> kind 0 | 43335 | 8316336
--> kind 1 | 40001 | 996
--> kind 2 | 33336 | 3326334
select b, count(*) from (select b from u where c>900 union all select max(b) from t) s group by 1 order by 1;
--> (b int4, count int8)
--> 0 | 1980
--> 1 | 1980
--> 2 | 1980
--> 3 | 1980
--> 4 | 1980
--> 5 | 1980
--> 6 | 1981
-- A subquery above the union runs once.
select count(distinct v), count(*) from (select b*0+(select random()) v from u) s;
--> (count int8, count int8)
--> 1 | 233343
-- Groups and distinct values that go to files meet those of later parts.
set work_mem='1MB';
select count(*), sum(n*n), sum(m) from (select a, count(*) n, max(c) m from u group by 1) s;
--> (count int8, sum numeric, sum float8)
--> 90000 | 660067 | 4995000
select b%2, count(distinct a), count(distinct c) from u group by 1 order by 1;
--> (?column? int4, count int8, count int8)
--> 0 | 78571 | 1998
--> 1 | 83809 | 1998
reset work_mem;
-- Floats decide which rows may be among the first.
select b, v, count(*) from (select b, v, dense_rank() over (partition by b order by v desc) n
  from (select b%2 b, case c when 1 then 'NaN' when 2 then 'Infinity' else c end v from t) f) s where n<=4 group by 1, 2 order by 1, 2;
--> (b int4, v float8, count int8)
--> 0 | 999 | 80
--> 0 | Infinity | 80
--> 0 | NaN | 80
--> 0 | NULL | 80
--> 1 | 999 | 60
--> 1 | Infinity | 60
--> 1 | NaN | 60
--> 1 | NULL | 60
select n, count(*) from (select rank() over (partition by b order by case c when 1 then '-0' when 2 then 0 else c end) n from t) s
  where n<=41 group by 1 order by 1;
--> (n int8, count int8)
--> 1 | 280
--> 41 | 140
-- So are the first rows of keys found.
select distinct on (b) b, id, c from u order by b, c desc nulls last, id;
--> (b int4, id int4, c float8)
--> 0 | 5999 | 999
--> 1 | 4999 | 999
--> 2 | 3999 | 999
--> 3 | 2999 | 999
--> 4 | 1999 | 999
--> 5 | 999 | 999
--> 6 | 6999 | 999
--> 7 | 9001 | -1
--> 8 | -8 | NULL
select count(*), sum(id), sum(c) from (select distinct on (a) * from u order by a, c, id desc) s;
--> (count int8, sum int8, sum float8)
--> 90000 | 9716865000 | -4995000
select distinct on (kind) kind, id from (select * from u union all select -id, a, b, c from u where a<9) s join d using (b) order by kind, id;
--> (kind text, id int4)
--> kind 0 | -100008
--> kind 1 | -100006
--> kind 2 | -100007
