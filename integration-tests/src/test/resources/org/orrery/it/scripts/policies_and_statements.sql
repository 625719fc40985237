-- Each sort of statement under each sort of row policy.

-- What becomes of statements, which are then taken back: "done", the last one's value, or the error's code.
create function outcome(statements text, variadic arguments text[]) returns text language plpgsql set client_min_messages = error as $$
declare
  result text := 'done';
  statement text := format(statements, variadic arguments);
begin
  if statement ~ '(^|; )select [^;]*$' then
    execute statement into result;
  else
    execute statement;
  end if;
  raise sqlstate 'UNDO0';
exception
  when sqlstate 'UNDO0' then return result;
  when others then return sqlstate;
end $$;

create table t (id int primary key, v int default 9 check (v >= 0), twice int generated always as (v * 2) stored);
insert into t (id, v) values (1, 10), (2, 20), (11, 30);
--> 3 rows
create function state() returns text language sql security definer
return (select string_agg(id || '=' || coalesce(twice, -1), ' ' order by id) from t);
create role under_policies;
grant usage on schema policies_and_statements to under_policies;
grant all on t to under_policies;
alter table t enable row level security;
create table policies (name text, definition text);
insert into policies values
  ('none', 'select'),
  ('for_all', 'create policy p on t using (v <> 20)'),
  ('with_check', 'create policy p on t using (true) with check (v < 40 and id < 12)'),
  ('reads_less', 'create policy p on t for select using (id <> 2 and v <> 0); create policy w on t for update using (true); create policy i on t for insert with check (true); create policy d on t for delete using (true)'),
  ('restricted', 'create policy p on t using (true); create policy r on t as restrictive for update using (id > 1)'),
  ('either', 'create policy p on t using (id = 1); create policy q on t using (v in (select n * 10 from generate_series(3, 5) n))');
--> 6 rows
create function under(policy text, statement text) returns text language sql
return outcome((select definition from policies where name = policy) || '; set local role under_policies; ' || statement, 't');

select x,
  under('none', x) as none,
  under('for_all', x) as for_all,
  under('with_check', x) as with_check,
  under('reads_less', x) as reads_less,
  under('restricted', x) as restricted,
  under('either', x) as either
from unnest(array[
  'select string_agg(id::text, '' '' order by id) from t', 'select count(*) from (select from t for update) x',
  'select count(*) from t where 1 / (v - 20) > -9', 'select max(id) from t',
  'select count(*) from t a join t b using (id)',
  'select count(*) from (values (2)) s (n) where n in (select id from t)']) x;
--> (x text, none text, for_all text, with_check text, reads_less text, restricted text, either text)
--> select string_agg(id::text, ' ' order by id) from t | NULL | 1 11 | 1 2 11 | 1 11 | 1 2 11 | 1 11
--> select count(*) from (select from t for update) x | 0 | 2 | 3 | 2 | 2 | 2
--> select count(*) from t where 1 / (v - 20) > -9 | 0 | 2 | 22012 | 2 | 22012 | 2
--> select max(id) from t | NULL | 11 | 11 | 11 | 11 | 11
--> select count(*) from t a join t b using (id) | 0 | 2 | 3 | 2 | 3 | 2
--> select count(*) from (values (2)) s (n) where n in (select id from t) | 0 | 0 | 1 | 0 | 1 | 0

select x,
  under('none', x || '; select state()') as none,
  under('for_all', x || '; select state()') as for_all,
  under('with_check', x || '; select state()') as with_check,
  under('reads_less', x || '; select state()') as reads_less,
  under('restricted', x || '; select state()') as restricted,
  under('either', x || '; select state()') as either
from unnest(array[
  'insert into %1$s (id, v) values (4, 40), (14, null)', 'insert into %1$s (id) select id + 20 from %1$s',
  'insert into %1$s (id, v) values (1, 0)', 'insert into %1$s (id, v) values (4, -1)',
  'insert into %1$s (id, v) values (1, 0), (4, 0) on conflict do nothing',
  'insert into %1$s as t (id, v) values (1, 5), (11, 5), (4, 5) on conflict (id) do update set v = t.v + excluded.v',
  'insert into %1$s as t (id, v) values (1, 5), (2, 5) on conflict (id) do update set v = 0 where t.v > 10',
  'insert into %1$s (id) values (1) on conflict (id) do update set id = 5',
  'insert into %1$s (id) values (1), (1) on conflict (id) do update set v = 0', 'update %1$s set v = v + 1',
  'update %1$s set v = -1 where id = 11', 'update %1$s set v = 500 where id = 2',
  'update %1$s set id = 5 where id = 1', 'update %1$s set id = 15 where id = 1',
  'update %1$s set id = 11 where id = 1',
  'update %1$s set (id, v) = (select max(id) + 1, sum(v) from %1$s) where id = 2',
  'update %1$s t set v = u.v from %1$s u where u.id = t.id + 10',
  'update %1$s t set v = 7 from (values (1), (1)) s (n) where id = n', 'delete from %1$s where id = 2',
  'delete from %1$s t using %1$s u where u.id = t.id - 10', 'delete from %1$s where v > (select avg(v) from %1$s)',
  'with d as (delete from %1$s where id = 1 returning *) insert into %1$s (id, v) select id + 12, v from d',
  'with u as (update %1$s set v = 0 where id = 1) delete from %1$s where id = 2',
  'with u as (update %1$s set id = 6 where id = 1), d as (delete from %1$s where id = 11) insert into %1$s (id) values (7)',
  'with u as (update %1$s set v = 1 where id = 1 returning id) update %1$s set v = 2 where id in (select id + 1 from u)',
  'merge into %1$s using (values (1), (4)) s (n) on id = n when matched then update set v = n when not matched then insert (id, v) values (n, n)',
  'merge into %1$s using (values (1), (2), (14)) s (n) on id = n when matched and n = 1 then delete when matched then update set id = 12 when not matched then insert (id) values (n)',
  'merge into %1$s using (values (1), (11)) s (n) on id = n when matched and n = 1 then update set id = 3 when matched then delete',
  'merge into %1$s t using %1$s s on t.id = s.id + 10 when matched then update set v = s.v when not matched and s.id < 10 then insert (id, v) values (s.id + 10, s.v)',
  'merge into %1$s using (values (2)) s (n) on id = n when matched then update set v = -1']) x;
--> (x text, none text, for_all text, with_check text, reads_less text, restricted text, either text)
--> insert into %1$s (id, v) values (4, 40), (14, null) | 42501 | 42501 | 42501 | 1=20 2=40 4=80 11=60 14=-1 | 1=20 2=40 4=80 11=60 14=-1 | 42501
--> insert into %1$s (id) select id + 20 from %1$s | 1=20 2=40 11=60 | 1=20 2=40 11=60 21=18 31=18 | 42501 | 1=20 2=40 11=60 21=18 31=18 | 1=20 2=40 11=60 21=18 22=18 31=18 | 42501
--> insert into %1$s (id, v) values (1, 0) | 42501 | 23505 | 23505 | 23505 | 23505 | 23505
--> insert into %1$s (id, v) values (4, -1) | 42501 | 23514 | 23514 | 23514 | 23514 | 42501
--> insert into %1$s (id, v) values (1, 0), (4, 0) on conflict do nothing | 42501 | 1=20 2=40 4=0 11=60 | 1=20 2=40 4=0 11=60 | 1=20 2=40 4=0 11=60 | 1=20 2=40 4=0 11=60 | 42501
--> insert into %1$s as t (id, v) values (1, 5), (11, 5), (4, 5) on conflict (id) do update set v = t.v + excluded.v | 42501 | 1=30 2=40 4=10 11=70 | 1=30 2=40 4=10 11=70 | 1=30 2=40 4=10 11=70 | 42501 | 42501
--> insert into %1$s as t (id, v) values (1, 5), (2, 5) on conflict (id) do update set v = 0 where t.v > 10 | 42501 | 42501 | 1=20 2=0 11=60 | 42501 | 1=20 2=0 11=60 | 42501
--> insert into %1$s (id) values (1) on conflict (id) do update set id = 5 | 42501 | 2=40 5=20 11=60 | 2=40 5=20 11=60 | 2=40 5=20 11=60 | 42501 | 42501
--> insert into %1$s (id) values (1), (1) on conflict (id) do update set v = 0 | 42501 | 21000 | 21000 | 42501 | 42501 | 21000
--> update %1$s set v = v + 1 | 1=20 2=40 11=60 | 1=22 2=40 11=62 | 1=22 2=42 11=62 | 1=22 2=40 11=62 | 1=20 2=42 11=62 | 42501
--> update %1$s set v = -1 where id = 11 | 1=20 2=40 11=60 | 23514 | 23514 | 23514 | 23514 | 42501
--> update %1$s set v = 500 where id = 2 | 1=20 2=40 11=60 | 1=20 2=40 11=60 | 42501 | 1=20 2=40 11=60 | 1=20 2=1000 11=60 | 1=20 2=40 11=60
--> update %1$s set id = 5 where id = 1 | 1=20 2=40 11=60 | 2=40 5=20 11=60 | 2=40 5=20 11=60 | 2=40 5=20 11=60 | 1=20 2=40 11=60 | 42501
--> update %1$s set id = 15 where id = 1 | 1=20 2=40 11=60 | 2=40 11=60 15=20 | 42501 | 2=40 11=60 15=20 | 1=20 2=40 11=60 | 42501
--> update %1$s set id = 11 where id = 1 | 1=20 2=40 11=60 | 23505 | 23505 | 23505 | 1=20 2=40 11=60 | 42501
--> update %1$s set (id, v) = (select max(id) + 1, sum(v) from %1$s) where id = 2 | 1=20 2=40 11=60 | 1=20 2=40 11=60 | 42501 | 1=20 2=40 11=60 | 1=20 11=60 12=120 | 1=20 2=40 11=60
--> update %1$s t set v = u.v from %1$s u where u.id = t.id + 10 | 1=20 2=40 11=60 | 1=60 2=40 11=60 | 1=60 2=40 11=60 | 1=60 2=40 11=60 | 1=20 2=40 11=60 | 1=60 2=40 11=60
--> update %1$s t set v = 7 from (values (1), (1)) s (n) where id = n | 1=20 2=40 11=60 | 1=14 2=40 11=60 | 1=14 2=40 11=60 | 1=14 2=40 11=60 | 1=20 2=40 11=60 | 1=14 2=40 11=60
--> delete from %1$s where id = 2 | 1=20 2=40 11=60 | 1=20 2=40 11=60 | 1=20 11=60 | 1=20 2=40 11=60 | 1=20 11=60 | 1=20 2=40 11=60
--> delete from %1$s t using %1$s u where u.id = t.id - 10 | 1=20 2=40 11=60 | 1=20 2=40 | 1=20 2=40 | 1=20 2=40 | 1=20 2=40 | 1=20 2=40
--> delete from %1$s where v > (select avg(v) from %1$s) | 1=20 2=40 11=60 | 1=20 2=40 | 1=20 2=40 | 1=20 2=40 | 1=20 2=40 | 1=20 2=40
--> with d as (delete from %1$s where id = 1 returning *) insert into %1$s (id, v) select id + 12, v from d | 1=20 2=40 11=60 | 2=40 11=60 13=20 | 42501 | 2=40 11=60 13=20 | 2=40 11=60 13=20 | 42501
--> with u as (update %1$s set v = 0 where id = 1) delete from %1$s where id = 2 | 1=20 2=40 11=60 | 1=0 2=40 11=60 | 1=0 11=60 | 42501 | 1=20 11=60 | 1=0 2=40 11=60
--> with u as (update %1$s set id = 6 where id = 1), d as (delete from %1$s where id = 11) insert into %1$s (id) values (7) | 42501 | 2=40 6=20 7=18 | 2=40 6=20 7=18 | 2=40 6=20 7=18 | 1=20 2=40 7=18 | 42501
--> with u as (update %1$s set v = 1 where id = 1 returning id) update %1$s set v = 2 where id in (select id + 1 from u) | 1=20 2=40 11=60 | 1=2 2=40 11=60 | 1=2 2=4 11=60 | 1=2 2=40 11=60 | 1=20 2=40 11=60 | 1=2 2=40 11=60
--> merge into %1$s using (values (1), (4)) s (n) on id = n when matched then update set v = n when not matched then insert (id, v) values (n, n) | 42501 | 1=2 2=40 4=8 11=60 | 1=2 2=40 4=8 11=60 | 1=2 2=40 4=8 11=60 | 42501 | 42501
--> merge into %1$s using (values (1), (2), (14)) s (n) on id = n when matched and n = 1 then delete when matched then update set id = 12 when not matched then insert (id) values (n) | 42501 | 23505 | 42501 | 23505 | 11=60 12=40 14=18 | 42501
--> merge into %1$s using (values (1), (11)) s (n) on id = n when matched and n = 1 then update set id = 3 when matched then delete | 1=20 2=40 11=60 | 2=40 3=20 | 2=40 3=20 | 2=40 3=20 | 42501 | 42501
--> merge into %1$s t using %1$s s on t.id = s.id + 10 when matched then update set v = s.v when not matched and s.id < 10 then insert (id, v) values (s.id + 10, s.v) | 1=20 2=40 11=60 | 1=20 2=40 11=20 | 42501 | 1=20 2=40 11=20 | 1=20 2=40 11=20 12=40 | 42501
--> merge into %1$s using (values (2)) s (n) on id = n when matched then update set v = -1 | 1=20 2=40 11=60 | 1=20 2=40 11=60 | 23514 | 1=20 2=40 11=60 | 23514 | 1=20 2=40 11=60

drop owned by under_policies;
drop role under_policies;
