-- Each sort of write under keys to the same table, deferred keys, exclusions, inheritance, levels of partitions and rules.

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

create table tree (id int primary key, v int default 9, up int references tree on update cascade on delete cascade);
insert into tree values (1, 10, null), (2, 20, 1), (11, 30, 2);
--> 3 rows
create table put_off (id int primary key, v int default 9 unique deferrable initially deferred);
create table apart (id int primary key, v int default 9, exclude using gist (int4range(v, v + 5) with &&));
create table by_rest (id int primary key, v int default 9);
create unique index on by_rest ((id % 10 + v / 100)) where v > 15;
create table elder (id int primary key, v int default 9);
create table younger (extra text, primary key (id)) inherits (elder);
insert into elder values (1, 10);
--> 1 row
insert into younger values (2, 20), (11, 30);
--> 2 rows
create table deep (id int primary key, v int default 9) partition by range (id);
create table deep_low partition of deep for values from (0) to (10) partition by hash (id);
create table deep_even partition of deep_low for values with (modulus 2, remainder 0);
create table deep_odd partition of deep_low for values with (modulus 2, remainder 1);
create table deep_high partition of deep for values from (10) to (20);
create table of_high (id int references deep_high on delete cascade on update cascade);
create table logged (id int primary key, v int default 9);
create rule kept as on delete to logged where old.id = 2 do instead update logged set v = 0 where id = old.id;
create rule capped as on insert to logged where new.v > 35 do instead nothing;
insert into put_off values (1, 10), (2, 20), (11, 30);
--> 3 rows
insert into apart values (1, 10), (2, 20), (11, 30);
--> 3 rows
insert into by_rest values (1, 10), (2, 20), (11, 30);
--> 3 rows
insert into deep values (1, 10), (2, 20), (11, 30);
--> 3 rows
insert into logged values (1, 10), (2, 20), (11, 30);
--> 3 rows
insert into of_high values (11);
--> 1 row

create function after(statement text, target text) returns text language sql
return outcome(statement || $$; set constraints all immediate; select string_agg(t::text, '' order by id, v) || (select count(*) from of_high) from %1$s t$$, target);

select x,
  after(x, 'tree') as tree,
  after(x, 'put_off') as put_off,
  after(x, 'apart') as apart,
  after(x, 'by_rest') as by_rest,
  after(x, 'elder') as elder,
  after(x, 'deep') as deep,
  after(x, 'logged') as logged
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
--> (x text, tree text, put_off text, apart text, by_rest text, elder text, deep text, logged text)
--> insert into %1$s (id, v) values (4, 40), (14, null) | (1,10,)(2,20,1)(4,40,)(11,30,2)(14,,)1 | (1,10)(2,20)(4,40)(11,30)(14,)1 | 23P01 | (1,10)(2,20)(4,40)(11,30)(14,)1 | (1,10)(2,20)(4,40)(11,30)(14,)1 | (1,10)(2,20)(4,40)(11,30)(14,)1 | (1,10)(2,20)(11,30)(14,)1
--> insert into %1$s (id) select id + 20 from %1$s | (1,10,)(2,20,1)(11,30,2)(21,9,)(22,9,)(31,9,)1 | 23505 | 23P01 | (1,10)(2,20)(11,30)(21,9)(22,9)(31,9)1 | (1,10)(2,20)(11,30)(21,9)(22,9)(31,9)1 | 23514 | (1,10)(2,20)(11,30)(21,9)(22,9)(31,9)1
--> insert into %1$s (id, v) values (1, 0) | 23505 | 23505 | 23505 | 23505 | 23505 | 23505 | 23505
--> insert into %1$s (id, v) values (4, -1) | (1,10,)(2,20,1)(4,-1,)(11,30,2)1 | (1,10)(2,20)(4,-1)(11,30)1 | (1,10)(2,20)(4,-1)(11,30)1 | (1,10)(2,20)(4,-1)(11,30)1 | (1,10)(2,20)(4,-1)(11,30)1 | (1,10)(2,20)(4,-1)(11,30)1 | (1,10)(2,20)(4,-1)(11,30)1
--> insert into %1$s (id, v) values (1, 0), (4, 0) on conflict do nothing | (1,10,)(2,20,1)(4,0,)(11,30,2)1 | 55000 | (1,10)(2,20)(4,0)(11,30)1 | (1,10)(2,20)(4,0)(11,30)1 | (1,10)(2,20)(4,0)(11,30)1 | (1,10)(2,20)(4,0)(11,30)1 | (1,10)(2,20)(4,0)(11,30)1
--> insert into %1$s as t (id, v) values (1, 5), (11, 5), (4, 5) on conflict (id) do update set v = t.v + excluded.v | (1,15,)(2,20,1)(4,5,)(11,35,2)1 | (1,15)(2,20)(4,5)(11,35)1 | (1,15)(2,20)(4,5)(11,35)1 | (1,15)(2,20)(4,5)(11,35)1 | (1,15)(2,20)(4,5)(11,5)(11,30)1 | (1,15)(2,20)(4,5)(11,35)1 | (1,15)(2,20)(4,5)(11,35)1
--> insert into %1$s as t (id, v) values (1, 5), (2, 5) on conflict (id) do update set v = 0 where t.v > 10 | (1,10,)(2,0,1)(11,30,2)1 | (1,10)(2,0)(11,30)1 | (1,10)(2,0)(11,30)1 | (1,10)(2,0)(11,30)1 | (1,10)(2,5)(2,20)(11,30)1 | (1,10)(2,0)(11,30)1 | (1,10)(2,0)(11,30)1
--> insert into %1$s (id) values (1) on conflict (id) do update set id = 5 | (2,20,5)(5,10,)(11,30,2)1 | (2,20)(5,10)(11,30)1 | (2,20)(5,10)(11,30)1 | (2,20)(5,10)(11,30)1 | (2,20)(5,10)(11,30)1 | 0A000 | (2,20)(5,10)(11,30)1
--> insert into %1$s (id) values (1), (1) on conflict (id) do update set v = 0 | 21000 | 21000 | 21000 | 21000 | 21000 | 21000 | 21000
--> update %1$s set v = v + 1 | (1,11,)(2,21,1)(11,31,2)1 | (1,11)(2,21)(11,31)1 | (1,11)(2,21)(11,31)1 | (1,11)(2,21)(11,31)1 | (1,11)(2,21)(11,31)1 | (1,11)(2,21)(11,31)1 | (1,11)(2,21)(11,31)1
--> update %1$s set v = -1 where id = 11 | (1,10,)(2,20,1)(11,-1,2)1 | (1,10)(2,20)(11,-1)1 | (1,10)(2,20)(11,-1)1 | (1,10)(2,20)(11,-1)1 | (1,10)(2,20)(11,-1)1 | (1,10)(2,20)(11,-1)1 | (1,10)(2,20)(11,-1)1
--> update %1$s set v = 500 where id = 2 | (1,10,)(2,500,1)(11,30,2)1 | (1,10)(2,500)(11,30)1 | (1,10)(2,500)(11,30)1 | (1,10)(2,500)(11,30)1 | (1,10)(2,500)(11,30)1 | (1,10)(2,500)(11,30)1 | (1,10)(2,500)(11,30)1
--> update %1$s set id = 5 where id = 1 | (2,20,5)(5,10,)(11,30,2)1 | (2,20)(5,10)(11,30)1 | (2,20)(5,10)(11,30)1 | (2,20)(5,10)(11,30)1 | (2,20)(5,10)(11,30)1 | (2,20)(5,10)(11,30)1 | (2,20)(5,10)(11,30)1
--> update %1$s set id = 15 where id = 1 | (2,20,15)(11,30,2)(15,10,)1 | (2,20)(11,30)(15,10)1 | (2,20)(11,30)(15,10)1 | (2,20)(11,30)(15,10)1 | (2,20)(11,30)(15,10)1 | (2,20)(11,30)(15,10)1 | (2,20)(11,30)(15,10)1
--> update %1$s set id = 20 - id | (9,30,18)(18,20,19)(19,10,)1 | (9,30)(18,20)(19,10)1 | (9,30)(18,20)(19,10)1 | (9,30)(18,20)(19,10)1 | (9,30)(18,20)(19,10)1 | (9,30)(18,20)(19,10)0 | (9,30)(18,20)(19,10)1
--> update %1$s set id = 11 where id = 1 | 23505 | 23505 | 23505 | 23505 | (2,20)(11,10)(11,30)1 | 23505 | 23505
--> update %1$s set (id, v) = (select max(id) + 1, sum(v) from %1$s) where id = 2 | (1,10,)(11,30,12)(12,60,1)1 | (1,10)(11,30)(12,60)1 | (1,10)(11,30)(12,60)1 | (1,10)(11,30)(12,60)1 | (1,10)(11,30)(12,60)1 | (1,10)(11,30)(12,60)1 | (1,10)(11,30)(12,60)1
--> update %1$s t set v = u.v from %1$s u where u.id = t.id + 10 | (1,30,)(2,20,1)(11,30,2)1 | 23505 | 23P01 | 23505 | (1,30)(2,20)(11,30)1 | (1,30)(2,20)(11,30)1 | (1,30)(2,20)(11,30)1
--> update %1$s t set v = 7 from (values (1), (1)) s (n) where id = n | (1,7,)(2,20,1)(11,30,2)1 | (1,7)(2,20)(11,30)1 | (1,7)(2,20)(11,30)1 | (1,7)(2,20)(11,30)1 | (1,7)(2,20)(11,30)1 | (1,7)(2,20)(11,30)1 | (1,7)(2,20)(11,30)1
--> delete from %1$s where id = 2 | (1,10,)1 | (1,10)(11,30)1 | (1,10)(11,30)1 | (1,10)(11,30)1 | (1,10)(11,30)1 | (1,10)(11,30)1 | (1,10)(2,0)(11,30)1
--> delete from %1$s t using %1$s u where u.id = t.id - 10 | (1,10,)(2,20,1)1 | (1,10)(2,20)1 | (1,10)(2,20)1 | (1,10)(2,20)1 | (1,10)(2,20)1 | (1,10)(2,20)0 | (1,10)(2,20)1
--> delete from %1$s where v > (select avg(v) from %1$s) | (1,10,)(2,20,1)1 | (1,10)(2,20)1 | (1,10)(2,20)1 | (1,10)(2,20)1 | (1,10)(2,20)1 | (1,10)(2,20)0 | (1,10)(2,20)1
--> with d as (delete from %1$s where id = 1 returning *) insert into %1$s (id, v) select id + 12, v from d | (13,10,)1 | (2,20)(11,30)(13,10)1 | (2,20)(11,30)(13,10)1 | (2,20)(11,30)(13,10)1 | (2,20)(11,30)(13,10)1 | (2,20)(11,30)(13,10)1 | 0A000
--> with u as (update %1$s set v = 0 where id = 1) delete from %1$s where id = 2 | (1,0,)1 | (1,0)(11,30)1 | (1,0)(11,30)1 | (1,0)(11,30)1 | (1,0)(11,30)1 | (1,0)(11,30)1 | 0A000
--> with u as (update %1$s set id = 6 where id = 1), d as (delete from %1$s where id = 11) insert into %1$s (id) values (7) | (2,20,6)(6,10,)(7,9,)1 | (2,20)(6,10)(7,9)1 | 23P01 | (2,20)(6,10)(7,9)1 | (2,20)(6,10)(7,9)1 | (2,20)(6,10)(7,9)0 | 0A000
--> with u as (update %1$s set v = 1 where id = 1 returning id) update %1$s set v = 2 where id in (select id + 1 from u) | (1,1,)(2,2,1)(11,30,2)1 | (1,1)(2,2)(11,30)1 | 23P01 | (1,1)(2,2)(11,30)1 | (1,1)(2,2)(11,30)1 | (1,1)(2,2)(11,30)1 | (1,1)(2,2)(11,30)1
--> merge into %1$s using (values (1), (4)) s (n) on id = n when matched then update set v = n when not matched then insert (id, v) values (n, n) | (1,1,)(2,20,1)(4,4,)(11,30,2)1 | (1,1)(2,20)(4,4)(11,30)1 | 23P01 | (1,1)(2,20)(4,4)(11,30)1 | (1,1)(2,20)(4,4)(11,30)1 | (1,1)(2,20)(4,4)(11,30)1 | 0A000
--> merge into %1$s using (values (1), (2), (14)) s (n) on id = n when matched and n = 1 then delete when matched then update set id = 12 when not matched then insert (id) values (n) | (14,9,)1 | (11,30)(12,20)(14,9)1 | (11,30)(12,20)(14,9)1 | (11,30)(12,20)(14,9)1 | (11,30)(12,20)(14,9)1 | (11,30)(12,20)(14,9)1 | 0A000
--> merge into %1$s using (values (1), (11)) s (n) on id = n when matched and n = 1 then update set id = 3 when matched then delete | (2,20,3)(3,10,)1 | (2,20)(3,10)1 | (2,20)(3,10)1 | (2,20)(3,10)1 | (2,20)(3,10)1 | (2,20)(3,10)0 | 0A000
--> merge into %1$s using (values (1), (1)) s (n) on id = n when matched then update set v = 0 | 21000 | 21000 | 21000 | 21000 | 21000 | 21000 | 0A000
--> merge into %1$s t using %1$s s on t.id = s.id + 10 when matched then update set v = s.v when not matched and s.id < 10 then insert (id, v) values (s.id + 10, s.v) | (1,10,)(2,20,1)(11,10,2)(12,20,)1 | 23505 | 23P01 | 23505 | (1,10)(2,20)(11,10)(12,20)1 | (1,10)(2,20)(11,10)(12,20)1 | 0A000
--> merge into %1$s using (values (2)) s (n) on id = n when matched then update set v = -1 | (1,10,)(2,-1,1)(11,30,2)1 | (1,10)(2,-1)(11,30)1 | (1,10)(2,-1)(11,30)1 | (1,10)(2,-1)(11,30)1 | (1,10)(2,-1)(11,30)1 | (1,10)(2,-1)(11,30)1 | 0A000
--> truncate %1$s cascade | NULL | NULL | NULL | NULL | NULL | NULL | NULL

-- A conflict stays one when the older row is updated before the check.
create table late (id int, during int4range, exclude using gist (during with &&) initially deferred);
insert into late values (1, '[1,5)');
--> 1 row
begin;
insert into late values (2, '[3,9)');
--> 1 row
update late set id = 3 where id = 1;
--> 1 row
commit;
--> ERROR | 23P01 | conflicting key value violates exclusion constraint "late_during_excl"
--> detail: Key (during)=([3,9)) conflicts with existing key (during)=([1,5)).
--> schema: writes_and_constraints
--> table: late
--> constraint: late_during_excl
table late;
--> (id int4, during int4range)
--> 1 | [1,5)
