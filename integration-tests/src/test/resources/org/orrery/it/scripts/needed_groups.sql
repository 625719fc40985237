-- Aggregates that nothing reads, and groups that a join's constant leaves out, are not computed.
create table orders as select i as id, i % 5 as k from generate_series(1, 30) i;
--> 30 rows
create table notes as select i % 7 as k, case when i % 7 < 5 then i::text else 'none' end as v from generate_series(1, 70) i;
--> 70 rows
create view totals as select k, max(v::int) as greatest, count(*) as notes from notes group by k;
select k, notes from totals order by k;
--> (k int4, notes int8)
--> 0 | 10
--> 1 | 10
--> 2 | 10
--> 3 | 10
--> 4 | 10
--> 5 | 10
--> 6 | 10
select count(*) from (select max(v::int) from notes) unused;
--> (count int8)
--> 1
select k, g from (select k, sum(v::int), grouping(k) as g from notes group by rollup (k)) sets order by g desc, k limit 2;
--> (k int4, g int4)
--> NULL | 1
--> 0 | 0
select count(*), max(greatest) from orders join totals using (k) where orders.k = 1;
--> (count int8, max int4)
--> 6 | 64
select count(*), max(greatest) from orders left join totals using (k) where orders.k = 2;
--> (count int8, max int4)
--> 6 | 65
select count(*) from orders join (select k from notes group by rollup (k)) sets using (k) where orders.k = 1;
--> (count int8)
--> 6
select count(*) from orders join (select k from notes where k = 3 group by k) one using (k);
--> (count int8)
--> 6
select greatest from totals;
--> ERROR | 22P02 | invalid input syntax for type integer: "none"
