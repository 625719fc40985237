-- How applications learn whether an upsert has inserted or updated a row.

create table counts (key int primary key, n int);
insert into counts values (1, 1) on conflict (key) do update set n = excluded.n returning xmax = 0 as is_new;
--> (is_new bool)
--> t
insert into counts values (1, 2), (2, 2) on conflict (key) do update set n = excluded.n
returning key, xmax = 0 as is_new, xmax::text::int > 0 as was_there, xmax::text <> '0' as has_updater;
--> (key int4, is_new bool, was_there bool, has_updater bool)
--> 1 | f | t | t
--> 2 | t | f | f
with written as (insert into counts values (2, 3), (3, 3), (4, 3) on conflict (key) do update set n = excluded.n returning xmax)
select count(*) filter (where xmax = 0) as inserted, sum(case when xmax::text::int > 0 then 1 else 0 end) as updated from written;
--> (inserted int8, updated int8)
--> 2 | 1
insert into counts values (4, 4), (5, 4) on conflict do nothing returning key, xmax = 0 as is_new;
--> (key int4, is_new bool)
--> 5 | t
begin;
insert into counts values (1, 5) on conflict (key) do update set n = excluded.n returning xmax = pg_current_xact_id()::xid as is_own;
--> (is_own bool)
--> t
commit;
select bool_and(xmin::text::int > 2) from counts;
--> (bool_and bool)
--> t
