-- Each sort of write under BEFORE triggers that skip, change, move or count rows.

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
create function skips() returns trigger language plpgsql as $$
begin
  if coalesce(new.id, old.id) in (1, 4) then return null; end if;
  return coalesce(new, old);
end $$;
create function changes() returns trigger language plpgsql as $$
begin
  if tg_op <> 'DELETE' then new.v := coalesce(new.v, 0) + 100; end if;
  return coalesce(new, old);
end $$;
create function moves() returns trigger language plpgsql as $$
begin
  if tg_op <> 'DELETE' then new.id := new.id + 30; end if;
  return coalesce(new, old);
end $$;
create function keeps_old() returns trigger language plpgsql as $$
begin
  if tg_op = 'UPDATE' then return old; end if;
  return coalesce(new, old);
end $$;
create function counts() returns trigger language plpgsql as $$
begin
  if tg_op <> 'DELETE' then new.v := (select count(*) from t); end if;
  return coalesce(new, old);
end $$;
create function under(trigger text, statement text) returns text language sql
return outcome('create trigger g before insert or update or delete on t for each row execute function %2$s(); ' || statement || '; select state()', 't', trigger);

select x,
  under('skips', x) as skips, under('changes', x) as changes, under('moves', x) as moves, under('keeps_old', x) as keeps_old, under('counts', x) as counts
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
--> (x text, skips text, changes text, moves text, keeps_old text, counts text)
--> insert into %1$s (id, v) values (4, 40), (14, null) | 1=20 2=40 11=60 14=-1 | 1=20 2=40 4=280 11=60 14=200 | 1=20 2=40 11=60 34=80 44=-1 | 1=20 2=40 4=80 11=60 14=-1 | 1=20 2=40 4=6 11=60 14=8
--> insert into %1$s (id) select id + 20 from %1$s | 1=20 2=40 11=60 21=18 22=18 31=18 | 1=20 2=40 11=60 21=218 22=218 31=218 | 1=20 2=40 11=60 51=18 52=18 61=18 | 1=20 2=40 11=60 21=18 22=18 31=18 | 1=20 2=40 11=60 21=6 22=8 31=10
--> insert into %1$s (id, v) values (1, 0) | 1=20 2=40 11=60 | 23505 | 1=20 2=40 11=60 31=0 | 23505 | 23505
--> insert into %1$s (id, v) values (4, -1) | 1=20 2=40 11=60 | 1=20 2=40 4=198 11=60 | 23514 | 23514 | 1=20 2=40 4=6 11=60
--> insert into %1$s (id, v) values (1, 0), (4, 0) on conflict do nothing | 1=20 2=40 11=60 | 1=20 2=40 4=200 11=60 | 1=20 2=40 11=60 31=0 34=0 | 1=20 2=40 4=0 11=60 | 1=20 2=40 4=6 11=60
--> insert into %1$s as t (id, v) values (1, 5), (11, 5), (4, 5) on conflict (id) do update set v = t.v + excluded.v | 1=20 2=40 11=70 | 1=430 2=40 4=210 11=470 | 1=20 2=40 11=60 31=10 34=10 41=10 | 1=20 2=40 4=10 11=60 | 1=6 2=40 4=6 11=6
--> insert into %1$s as t (id, v) values (1, 5), (2, 5) on conflict (id) do update set v = 0 where t.v > 10 | 1=20 2=0 11=60 | 1=20 2=200 11=60 | 1=20 2=40 11=60 31=10 32=10 | 1=20 2=40 11=60 | 1=20 2=6 11=60
--> insert into %1$s (id) values (1) on conflict (id) do update set id = 5 | 1=20 2=40 11=60 | 2=40 5=220 11=60 | 1=20 2=40 11=60 31=18 | 1=20 2=40 11=60 | 2=40 5=6 11=60
--> insert into %1$s (id) values (1), (1) on conflict (id) do update set v = 0 | 1=20 2=40 11=60 | 21000 | 21000 | 21000 | 21000
--> update %1$s set v = v + 1 | 1=20 2=42 11=62 | 1=222 2=242 11=262 | 31=22 32=42 41=62 | 1=20 2=40 11=60 | 1=6 2=6 11=6
--> update %1$s set v = -1 where id = 11 | 23514 | 1=20 2=40 11=198 | 23514 | 1=20 2=40 11=60 | 1=20 2=40 11=6
--> update %1$s set v = 500 where id = 2 | 1=20 2=1000 11=60 | 1=20 2=1200 11=60 | 1=20 11=60 32=1000 | 1=20 2=40 11=60 | 1=20 2=6 11=60
--> update %1$s set id = 5 where id = 1 | 2=40 5=20 11=60 | 2=40 5=220 11=60 | 2=40 11=60 35=20 | 1=20 2=40 11=60 | 2=40 5=6 11=60
--> update %1$s set id = 15 where id = 1 | 2=40 11=60 15=20 | 2=40 11=60 15=220 | 2=40 11=60 45=20 | 1=20 2=40 11=60 | 2=40 11=60 15=6
--> update %1$s set id = 11 where id = 1 | 23505 | 23505 | 2=40 11=60 41=20 | 1=20 2=40 11=60 | 23505
--> update %1$s set (id, v) = (select max(id) + 1, sum(v) from %1$s) where id = 2 | 1=20 11=60 12=120 | 1=20 11=60 12=320 | 1=20 11=60 42=120 | 1=20 2=40 11=60 | 1=20 11=60 12=6
--> update %1$s t set v = u.v from %1$s u where u.id = t.id + 10 | 1=20 2=40 11=60 | 1=260 2=40 11=60 | 2=40 11=60 31=60 | 1=20 2=40 11=60 | 1=6 2=40 11=60
--> update %1$s t set v = 7 from (values (1), (1)) s (n) where id = n | 1=20 2=40 11=60 | 1=214 2=40 11=60 | 2=40 11=60 31=14 | 1=20 2=40 11=60 | 1=6 2=40 11=60
--> delete from %1$s where id = 2 | 1=20 11=60 | 1=20 11=60 | 1=20 11=60 | 1=20 11=60 | 1=20 11=60
--> delete from %1$s t using %1$s u where u.id = t.id - 10 | 1=20 2=40 | 1=20 2=40 | 1=20 2=40 | 1=20 2=40 | 1=20 2=40
--> delete from %1$s where v > (select avg(v) from %1$s) | 1=20 2=40 | 1=20 2=40 | 1=20 2=40 | 1=20 2=40 | 1=20 2=40
--> with d as (delete from %1$s where id = 1 returning *) insert into %1$s (id, v) select id + 12, v from d | 1=20 2=40 11=60 | 2=40 11=60 13=220 | 2=40 11=60 43=20 | 2=40 11=60 13=20 | 2=40 11=60 13=4
--> with u as (update %1$s set v = 0 where id = 1) delete from %1$s where id = 2 | 1=20 11=60 | 1=200 11=60 | 11=60 31=0 | 1=20 11=60 | 1=4 11=60
--> with u as (update %1$s set id = 6 where id = 1), d as (delete from %1$s where id = 11) insert into %1$s (id) values (7) | 2=40 6=20 7=18 | 2=40 6=220 7=218 | 2=40 36=20 37=18 | 1=20 2=40 7=18 | 2=40 6=6 7=6
--> with u as (update %1$s set v = 1 where id = 1 returning id) update %1$s set v = 2 where id in (select id + 1 from u) | 1=20 2=40 11=60 | 1=202 2=204 11=60 | 2=40 11=60 31=2 | 1=20 2=40 11=60 | 1=6 2=6 11=60
--> merge into %1$s using (values (1), (4)) s (n) on id = n when matched then update set v = n when not matched then insert (id, v) values (n, n) | 1=20 2=40 11=60 | 1=202 2=40 4=208 11=60 | 2=40 11=60 31=2 34=8 | 1=20 2=40 4=8 11=60 | 1=6 2=40 4=6 11=60
--> merge into %1$s using (values (1), (2), (14)) s (n) on id = n when matched and n = 1 then delete when matched then update set id = 12 when not matched then insert (id) values (n) | 1=20 11=60 12=40 14=18 | 11=60 12=240 14=218 | 11=60 42=40 44=18 | 2=40 11=60 14=18 | 11=60 12=4 14=4
--> merge into %1$s using (values (1), (11)) s (n) on id = n when matched and n = 1 then update set id = 3 when matched then delete | 2=40 3=20 | 2=40 3=220 | 2=40 33=20 | 1=20 2=40 | 2=40 3=6
--> merge into %1$s t using %1$s s on t.id = s.id + 10 when matched then update set v = s.v when not matched and s.id < 10 then insert (id, v) values (s.id + 10, s.v) | 1=20 2=40 11=20 12=40 | 1=20 2=40 11=220 12=240 | 1=20 2=40 41=20 42=40 | 1=20 2=40 11=60 12=40 | 1=20 2=40 11=6 12=6
--> merge into %1$s using (values (2)) s (n) on id = n when matched then update set v = -1 | 23514 | 1=20 2=198 11=60 | 23514 | 1=20 2=40 11=60 | 1=20 2=6 11=60
