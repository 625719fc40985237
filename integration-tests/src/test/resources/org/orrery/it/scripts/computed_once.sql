-- What reads nothing of a row is not computed again for that row.
create sequence s;
create table t (id int primary key);
insert into t values (1), (2), (3);
--> 3 rows
create table w (id int);

-- A WITH query with a correlated subquery of its own.
with c as (select id, nextval('s') as n, (select max(b.id) from t b where b.id < t.id) as m from t)
select o.id, (select min(n) + max(m) from c where c.id <= o.id + 1) from t o order by 1;
--> (id int4, ?column? int8)
--> 1 | 2
--> 2 | 3
--> 3 | 3
with recursive c as (select id, nextval('s') as n, (select max(b.id) from t b where b.id < t.id) as m from t),
  r (id, n) as (select 0, 0::int8 union all select r.id + 1, c.n + coalesce(c.m, 0) from r join c on c.id = r.id + 1)
select * from r order by 1;
--> (id int4, n int8)
--> 0 | 0
--> 1 | 4
--> 2 | 6
--> 3 | 8
-- One that reads the rows of a write.
with i as (insert into w values (1), (2) returning id), c as (select id, nextval('s') as n from i)
select o.id, (select min(n) from c where c.id <= o.id) from t o order by 1;
--> (id int4, min int8)
--> 1 | 7
--> 2 | 7
--> 3 | 7

-- Volatile subqueries inside what runs for each row or round.
select o.id, (select o.id * 0 + (select nextval('s'))) from t o order by 1;
--> (id int4, ?column? int8)
--> 1 | 9
--> 2 | 9
--> 3 | 9
select o.id, x from t o, lateral (select o.id * 0 + (select nextval('s')) as x from t limit 1) z order by 1;
--> (id int4, x int8)
--> 1 | 10
--> 2 | 10
--> 3 | 10
with recursive r (id, n) as (select 1, 0::int8 union all select id + 1, (select nextval('s')) from r where id < 4)
select * from r order by 1;
--> (id int4, n int8)
--> 1 | 0
--> 2 | 11
--> 3 | 11
--> 4 | 11
select setval('s', 1);
--> (setval int8)
--> 1
select o.id, (select count(*) from t where t.id <= o.id and t.id in (select nextval('s'))) from t o order by 1;
--> (id int4, count int8)
--> 1 | 0
--> 2 | 1
--> 3 | 1
select o.id, (select count(*) from t where t.id <= o.id and exists (select nextval('s'))) from t o order by 1;
--> (id int4, count int8)
--> 1 | 1
--> 2 | 2
--> 3 | 3
select currval('s');
--> (currval int8)
--> 2
-- Two that look alike are two.
select o.id, (select array[(select nextval('s')), (select nextval('s')), o.id]) from t o order by 1;
--> (id int4, array _int8)
--> 1 | {3,4,1}
--> 2 | {3,4,2}
--> 3 | {3,4,3}

-- What reads a row further out is computed for each such row.
select o.id, (select (select nextval('s') where o.id is not null) from t limit 1) from t o order by 1;
--> (id int4, nextval int8)
--> 1 | 5
--> 2 | 6
--> 3 | 7
select o.id, (select (select nextval('s') from t order by o.id limit 1) from t limit 1) from t o order by 1;
--> (id int4, nextval int8)
--> 1 | 8
--> 2 | 9
--> 3 | 10
select o.id, (select sum((select max(c.id) from t c where c.id <= o.id) + b.id) from t b) from t o order by 1;
--> (id int4, sum int8)
--> 1 | 9
--> 2 | 12
--> 3 | 15
-- A recursion does not bind the outer row that has its number.
select o.id, z.* from t o, lateral (select a.id + (with recursive r(x, n) as (select o.id, 0 union all select x + o.id, n + 1 from r where n < 2) select sum(x) from r) from t a) z order by 1, 2;
--> (id int4, ?column? int8)
--> 1 | 7
--> 1 | 8
--> 1 | 9
--> 2 | 13
--> 2 | 14
--> 2 | 15
--> 3 | 19
--> 3 | 20
--> 3 | 21
select o.id, z.* from t o, lateral (select distinct a.id + b.x from t a left join lateral (with recursive r(x, n) as (select o.id, 0 union all select x + o.id, n + 1 from r where n < 2) select x from r order by 1 desc limit 2) b on true) z order by 1, 2;
--> (id int4, ?column? int4)
--> 1 | 3
--> 1 | 4
--> 1 | 5
--> 1 | 6
--> 2 | 5
--> 2 | 6
--> 2 | 7
--> 2 | 8
--> 2 | 9
--> 3 | 7
--> 3 | 8
--> 3 | 9
--> 3 | 10
--> 3 | 11
--> 3 | 12
