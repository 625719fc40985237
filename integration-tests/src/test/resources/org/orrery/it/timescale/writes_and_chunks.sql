-- Each sort of write does to a hypertable what it does to a plain table, and continuous aggregates follow.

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

create table plain (id int primary key, v int default 9 check (v >= 0), twice int generated always as (v * 2) stored);
create table chunked (id int primary key, v int default 9 check (v >= 0), twice int generated always as (v * 2) stored);
create table converted (id int primary key, v int default 9 check (v >= 0), twice int generated always as (v * 2) stored);
select created from create_hypertable('chunked', by_range('id', 10));
--> (created bool)
--> t
select created from create_hypertable('converted', by_range('id', 10));
--> (created bool)
--> t
alter table converted set (tsdb.columnstore, tsdb.orderby = 'id');

create table heard (what text);
create function hear_row() returns trigger language plpgsql as $$
begin
  insert into heard values (left(tg_op, 1) || coalesce(old.id::text, '') || coalesce('>' || new.id || '/' || new.twice, ''));
  return null;
end $$;
create function hear_new() returns trigger language plpgsql as $$
begin
  insert into heard select lower(left(tg_op, 1)) || count(*) from changed;
  return null;
end $$;

do $$
declare
  name text;
begin
  foreach name in array '{plain,chunked,converted}'::text[] loop
    execute format($each$
      insert into %1$s (id, v) values (1, 10), (2, 20), (11, 30);
      create table %1$s_children (id int references %1$s on update cascade on delete set null);
      insert into %1$s_children values (1), (2), (11);
      create trigger each_row after insert or update or delete on %1$s for each row execute function hear_row();
      create trigger inserted after insert on %1$s referencing new table changed execute function hear_new();
      create trigger updated after update on %1$s referencing old table changed execute function hear_new();
      create trigger deleted after delete on %1$s referencing old table changed execute function hear_new();
    $each$, name);
  end loop;
end $$;

-- After a statement on a target: the table's rows, its children, and what its triggers have heard.
create function after(statement text, target text, stored text) returns text language sql
return outcome(statement || $$; select concat_ws(' / ', (select string_agg(id || '=' || coalesce(twice, -1), ' ' order by id) from %2$s),
  (select string_agg(coalesce(id, 0)::text, ' ' order by id) from %2$s_children), (select string_agg(what, ' ' order by what) from heard))$$,
  target, stored);

select count(compress_chunk(c)) from show_chunks('converted') c;
--> (count int8)
--> 2
create function far() returns int language sql stable return 100;
select set_integer_now_func('chunked', 'far');
--> (set_integer_now_func void)
-->
create materialized view sums with (tsdb.continuous) as select time_bucket(2, id) as bucket, sum(v) from chunked group by 1;
--> NOTICE | 00000 | refreshing continuous aggregate "sums" | Use WITH NO DATA if you do not want to refresh the continuous aggregate on creation.

select x, after(x, 'plain', 'plain') as plain,
  after(x, 'chunked', 'chunked') = after(x, 'plain', 'plain') as chunked,
  after(x, 'converted', 'converted') = after(x, 'plain', 'plain') as converted
from unnest(array[
  'insert into %1$s (id, v) values (4, 40), (14, null)', 'insert into %1$s (id) select id + 20 from %1$s',
  'insert into %1$s (id, v) values (1, 0)', 'insert into %1$s (id, v) values (4, -1)',
  'insert into %1$s (id, v) values (1, 0), (4, 0) on conflict do nothing',
  'insert into %1$s as t (id, v) values (1, 5), (11, 5), (4, 5) on conflict (id) do update set v = t.v + excluded.v',
  'insert into %1$s as t (id, v) values (1, 5), (2, 5) on conflict (id) do update set v = 0 where t.v > 10',
  'insert into %1$s (id) values (1) on conflict (id) do update set id = 5',
  'insert into %1$s (id) values (1), (1) on conflict (id) do update set v = 0', 'update %1$s set v = v + 1',
  'update %1$s set v = -1 where id = 11', 'update %1$s set v = 500 where id = 2',
  'update %1$s set id = 5 where id = 1', 'update %1$s set id = 15 where id = 1', 'update %1$s set id = 20 - id',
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
  'merge into %1$s using (values (1), (1)) s (n) on id = n when matched then update set v = 0',
  'merge into %1$s t using %1$s s on t.id = s.id + 10 when matched then update set v = s.v when not matched and s.id < 10 then insert (id, v) values (s.id + 10, s.v)',
  'merge into %1$s using (values (2)) s (n) on id = n when matched then update set v = -1', 'truncate %1$s cascade']) x;
--> (x text, plain text, chunked bool, converted bool)
--> insert into %1$s (id, v) values (4, 40), (14, null) | 1=20 2=40 4=80 11=60 14=-1 / 1 2 11 / I I>4/80 i2 | t | t
--> insert into %1$s (id) select id + 20 from %1$s | 1=20 2=40 11=60 21=18 22=18 31=18 / 1 2 11 / I>21/18 I>22/18 I>31/18 i3 | t | t
--> insert into %1$s (id, v) values (1, 0) | 23505 | t | t
--> insert into %1$s (id, v) values (4, -1) | 23514 | t | t
--> insert into %1$s (id, v) values (1, 0), (4, 0) on conflict do nothing | 1=20 2=40 4=0 11=60 / 1 2 11 / I>4/0 i1 | t | t
--> insert into %1$s as t (id, v) values (1, 5), (11, 5), (4, 5) on conflict (id) do update set v = t.v + excluded.v | 1=30 2=40 4=10 11=70 / 1 2 11 / I>4/10 U11>11/70 U1>1/30 i1 u2 | t | t
--> insert into %1$s as t (id, v) values (1, 5), (2, 5) on conflict (id) do update set v = 0 where t.v > 10 | 1=20 2=0 11=60 / 1 2 11 / U2>2/0 i0 u1 | t | t
--> insert into %1$s (id) values (1) on conflict (id) do update set id = 5 | 2=40 5=20 11=60 / 2 5 11 / U1>5/20 i0 u1 | t | t
--> insert into %1$s (id) values (1), (1) on conflict (id) do update set v = 0 | 21000 | t | t
--> update %1$s set v = v + 1 | 1=22 2=42 11=62 / 1 2 11 / U11>11/62 U1>1/22 U2>2/42 u3 | t | t
--> update %1$s set v = -1 where id = 11 | 23514 | t | t
--> update %1$s set v = 500 where id = 2 | 1=20 2=1000 11=60 / 1 2 11 / U2>2/1000 u1 | t | t
--> update %1$s set id = 5 where id = 1 | 2=40 5=20 11=60 / 2 5 11 / U1>5/20 u1 | t | t
--> update %1$s set id = 15 where id = 1 | 2=40 11=60 15=20 / 2 11 15 / U1>15/20 u1 | t | t
--> update %1$s set id = 20 - id | 9=60 18=40 19=20 / 9 18 19 / U11>9/60 U1>19/20 U2>18/40 u3 | t | t
--> update %1$s set id = 11 where id = 1 | 23505 | t | t
--> update %1$s set (id, v) = (select max(id) + 1, sum(v) from %1$s) where id = 2 | 1=20 11=60 12=120 / 1 11 12 / U2>12/120 u1 | t | t
--> update %1$s t set v = u.v from %1$s u where u.id = t.id + 10 | 1=60 2=40 11=60 / 1 2 11 / U1>1/60 u1 | t | t
--> update %1$s t set v = 7 from (values (1), (1)) s (n) where id = n | 1=14 2=40 11=60 / 1 2 11 / U1>1/14 u1 | t | t
--> delete from %1$s where id = 2 | 1=20 11=60 / 1 11 0 / D2 d1 | t | t
--> delete from %1$s t using %1$s u where u.id = t.id - 10 | 1=20 2=40 / 1 2 0 / D11 d1 | t | t
--> delete from %1$s where v > (select avg(v) from %1$s) | 1=20 2=40 / 1 2 0 / D11 d1 | t | t
--> with d as (delete from %1$s where id = 1 returning *) insert into %1$s (id, v) select id + 12, v from d | 2=40 11=60 13=20 / 2 11 0 / D1 I>13/20 d1 i1 | t | t
--> with u as (update %1$s set v = 0 where id = 1) delete from %1$s where id = 2 | 1=0 11=60 / 1 11 0 / D2 U1>1/0 d1 u1 | t | t
--> with u as (update %1$s set id = 6 where id = 1), d as (delete from %1$s where id = 11) insert into %1$s (id) values (7) | 2=40 6=20 7=18 / 2 6 0 / D11 I>7/18 U1>6/20 d1 i1 u1 | t | t
--> with u as (update %1$s set v = 1 where id = 1 returning id) update %1$s set v = 2 where id in (select id + 1 from u) | 1=2 2=4 11=60 / 1 2 11 / U1>1/2 U2>2/4 u2 | t | t
--> merge into %1$s using (values (1), (4)) s (n) on id = n when matched then update set v = n when not matched then insert (id, v) values (n, n) | 1=2 2=40 4=8 11=60 / 1 2 11 / I>4/8 U1>1/2 i1 u1 | t | t
--> merge into %1$s using (values (1), (2), (14)) s (n) on id = n when matched and n = 1 then delete when matched then update set id = 12 when not matched then insert (id) values (n) | 11=60 12=40 14=18 / 11 12 0 / D1 I>14/18 U2>12/40 d1 i1 u1 | t | t
--> merge into %1$s using (values (1), (11)) s (n) on id = n when matched and n = 1 then update set id = 3 when matched then delete | 2=40 3=20 / 2 3 0 / D11 U1>3/20 d1 u1 | t | t
--> merge into %1$s using (values (1), (1)) s (n) on id = n when matched then update set v = 0 | 21000 | t | t
--> merge into %1$s t using %1$s s on t.id = s.id + 10 when matched then update set v = s.v when not matched and s.id < 10 then insert (id, v) values (s.id + 10, s.v) | 1=20 2=40 11=20 12=40 / 1 2 11 / I>12/40 U11>11/20 i1 u1 | t | t
--> merge into %1$s using (values (2)) s (n) on id = n when matched then update set v = -1 | 23514 | t | t
--> truncate %1$s cascade |  | t | t

-- One after the other, each with a refresh.
create view stale as select count(*) from ((select time_bucket(2, id), sum(v) from chunked group by 1 except table sums)
  union all (table sums except select time_bucket(2, id), sum(v) from chunked group by 1)) wrong;
merge into chunked using (values (1), (2), (14)) s (n) on id = n when matched and n = 1 then delete when matched then update set id = 12 when not matched then insert (id) values (n);
--> 3 rows
call refresh_continuous_aggregate('sums', null, null);
table stale;
--> (count int8)
--> 0
insert into chunked as t (id, v) values (1, 5), (11, 5), (4, 5) on conflict (id) do update set v = t.v + excluded.v;
--> 3 rows
call refresh_continuous_aggregate('sums', null, null);
table stale;
--> (count int8)
--> 0
update chunked set id = 20 - id;
--> 5 rows
call refresh_continuous_aggregate('sums', null, null);
table stale;
--> (count int8)
--> 0
merge into chunked t using chunked s on t.id = s.id + 10 when matched then update set v = s.v when not matched and s.id < 10 then insert (id, v) values (s.id + 10, s.v);
--> 3 rows
call refresh_continuous_aggregate('sums', null, null);
table stale;
--> (count int8)
--> 0
with d as (delete from chunked where id = 1 returning *) insert into chunked (id, v) select id + 12, v from d;
call refresh_continuous_aggregate('sums', null, null);
--> NOTICE | 00000 | continuous aggregate "sums" is already up-to-date
table stale;
--> (count int8)
--> 0
merge into chunked using (values (1), (11)) s (n) on id = n when matched and n = 1 then update set id = 3 when matched then delete;
call refresh_continuous_aggregate('sums', null, null);
--> NOTICE | 00000 | continuous aggregate "sums" is already up-to-date
table stale;
--> (count int8)
--> 0
delete from chunked t using chunked u where u.id = t.id - 10;
--> 3 rows
call refresh_continuous_aggregate('sums', null, null);
table stale;
--> (count int8)
--> 0
