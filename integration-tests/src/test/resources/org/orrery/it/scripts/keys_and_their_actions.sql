-- Each action of a foreign key for each change of the referenced rows, also of partitions and deferred.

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

create table parent (a int, b int, note text, primary key (a, b));
insert into parent values (0, 0), (1, 1), (2, 2), (3, 3);
--> 4 rows
create table child (id int, a int default 0, b int default 0);
create table parted_parent (like parent including all) partition by range (a);
create table parent_low partition of parted_parent for values from (minvalue) to (2);
create table parent_high partition of parted_parent default;
insert into parted_parent table parent;
--> 4 rows
create table parted_child (like child including all) partition by list (a);
create table child_one partition of parted_child for values in (1);
create table child_other partition of parted_child default;
insert into child values (1, 1, 1), (2, 2, 2);
--> 2 rows
insert into parted_child table child;
--> 2 rows

-- The statements run under a key with an action, and then the children are shown.
create function under(parent text, child text, action text, statements text) returns text language sql
return outcome('alter table %2$s add foreign key (a, b) references %1$s %3$s; ' || statements
  || '; set constraints all immediate; select string_agg(c::text, '' '' order by id) from %2$s c', parent, child, action);

-- Plain tables.
select x,
  under('parent', 'child', '', x) as no_action,
  under('parent', 'child', 'initially deferred', x) as deferred,
  under('parent', 'child', 'on update restrict on delete restrict initially deferred', x) as restricted,
  under('parent', 'child', 'on update cascade on delete cascade', x) as cascading,
  under('parent', 'child', 'on update set null on delete set null', x) as nulling,
  under('parent', 'child', 'on update set default on delete set default', x) as defaulting,
  under('parent', 'child', 'on delete set null (b)', x) as nulling_one,
  under('parent', 'child', 'match full on delete set default (a)', x) as full_match
from unnest(array[
  'delete from %1$s where a = 3', 'delete from %1$s where a = 1', 'delete from %1$s where a < 2', 'delete from %1$s',
  'delete from %1$s where a = 1; insert into %1$s values (1, 1)',
  'with gone as (delete from %1$s where a = 1 returning *) insert into %1$s select * from gone',
  'with gone as (delete from %2$s) delete from %1$s', 'update %1$s set note = ''x''', 'update %1$s set a = a',
  'update %1$s set b = 9 where a = 1', 'update %1$s set a = 7 where a = 1', 'update %1$s set a = a + 10',
  'update %1$s set a = 7 where a = 1; update %1$s set a = 1 where a = 7',
  'insert into %1$s values (1, 1) on conflict (a, b) do update set b = 5',
  'merge into %1$s p using (values (1), (2)) v (n) on a = n when matched and n = 1 then delete when matched then update set b = 8',
  'merge into %1$s p using (values (1), (2), (4)) v (n) on a = n when matched and n = 2 then delete when matched then update set a = 6 when not matched then insert values (4, 4)',
  'truncate %1$s', 'truncate %1$s cascade', 'insert into %2$s values (3, 9, 9)',
  'insert into %2$s values (3, 9, null)', 'insert into %2$s values (3, null, null)',
  'insert into %2$s values (3, 9, 9); insert into %1$s values (9, 9)',
  'insert into %2$s values (3, 9, 9); delete from %2$s where id = 3',
  'with made as (insert into %2$s values (3, 9, 9)) insert into %1$s values (9, 9)', 'update %2$s set a = 3, b = 3',
  'update %2$s set a = 3', 'update %2$s set a = 3; update %2$s set b = 3', 'drop table %1$s',
  'drop table %1$s cascade']) x;
--> (x text, no_action text, deferred text, restricted text, cascading text, nulling text, defaulting text, nulling_one text, full_match text)
--> delete from %1$s where a = 3 | (1,1,1) (2,2,2) | (1,1,1) (2,2,2) | (1,1,1) (2,2,2) | (1,1,1) (2,2,2) | (1,1,1) (2,2,2) | (1,1,1) (2,2,2) | (1,1,1) (2,2,2) | (1,1,1) (2,2,2)
--> delete from %1$s where a = 1 | 23503 | 23503 | 23503 | (2,2,2) | (1,,) (2,2,2) | (1,0,0) (2,2,2) | (1,1,) (2,2,2) | 23503
--> delete from %1$s where a < 2 | 23503 | 23503 | 23503 | (2,2,2) | (1,,) (2,2,2) | 23503 | (1,1,) (2,2,2) | 23503
--> delete from %1$s | 23503 | 23503 | 23503 | NULL | (1,,) (2,,) | 23503 | (1,1,) (2,2,) | 23503
--> delete from %1$s where a = 1; insert into %1$s values (1, 1) | 23503 | (1,1,1) (2,2,2) | 23503 | (2,2,2) | (1,,) (2,2,2) | (1,0,0) (2,2,2) | (1,1,) (2,2,2) | 23503
--> with gone as (delete from %1$s where a = 1 returning *) insert into %1$s select * from gone | (1,1,1) (2,2,2) | (1,1,1) (2,2,2) | 23503 | (2,2,2) | (1,,) (2,2,2) | (1,0,0) (2,2,2) | (1,1,) (2,2,2) | 23503
--> with gone as (delete from %2$s) delete from %1$s | NULL | NULL | NULL | NULL | NULL | NULL | NULL | NULL
--> update %1$s set note = 'x' | (1,1,1) (2,2,2) | (1,1,1) (2,2,2) | (1,1,1) (2,2,2) | (1,1,1) (2,2,2) | (1,1,1) (2,2,2) | (1,1,1) (2,2,2) | (1,1,1) (2,2,2) | (1,1,1) (2,2,2)
--> update %1$s set a = a | (1,1,1) (2,2,2) | (1,1,1) (2,2,2) | (1,1,1) (2,2,2) | (1,1,1) (2,2,2) | (1,1,1) (2,2,2) | (1,1,1) (2,2,2) | (1,1,1) (2,2,2) | (1,1,1) (2,2,2)
--> update %1$s set b = 9 where a = 1 | 23503 | 23503 | 23503 | (1,1,9) (2,2,2) | (1,,) (2,2,2) | (1,0,0) (2,2,2) | 23503 | 23503
--> update %1$s set a = 7 where a = 1 | 23503 | 23503 | 23503 | (1,7,1) (2,2,2) | (1,,) (2,2,2) | (1,0,0) (2,2,2) | 23503 | 23503
--> update %1$s set a = a + 10 | 23503 | 23503 | 23503 | (1,11,1) (2,12,2) | (1,,) (2,,) | 23503 | 23503 | 23503
--> update %1$s set a = 7 where a = 1; update %1$s set a = 1 where a = 7 | 23503 | (1,1,1) (2,2,2) | 23503 | (1,1,1) (2,2,2) | (1,,) (2,2,2) | (1,0,0) (2,2,2) | 23503 | 23503
--> insert into %1$s values (1, 1) on conflict (a, b) do update set b = 5 | 23503 | 23503 | 23503 | (1,1,5) (2,2,2) | (1,,) (2,2,2) | (1,0,0) (2,2,2) | 23503 | 23503
--> merge into %1$s p using (values (1), (2)) v (n) on a = n when matched and n = 1 then delete when matched then update set b = 8 | 23503 | 23503 | 23503 | (2,2,8) | (1,,) (2,,) | (1,0,0) (2,0,0) | 23503 | 23503
--> merge into %1$s p using (values (1), (2), (4)) v (n) on a = n when matched and n = 2 then delete when matched then update set a = 6 when not matched then insert values (4, 4) | 23503 | 23503 | 23503 | (1,6,1) | (1,,) (2,,) | (1,0,0) (2,0,0) | 23503 | 23503
--> truncate %1$s | 0A000 | 0A000 | 0A000 | 0A000 | 0A000 | 0A000 | 0A000 | 0A000
--> truncate %1$s cascade | NULL | NULL | NULL | NULL | NULL | NULL | NULL | NULL
--> insert into %2$s values (3, 9, 9) | 23503 | 23503 | 23503 | 23503 | 23503 | 23503 | 23503 | 23503
--> insert into %2$s values (3, 9, null) | (1,1,1) (2,2,2) (3,9,) | (1,1,1) (2,2,2) (3,9,) | (1,1,1) (2,2,2) (3,9,) | (1,1,1) (2,2,2) (3,9,) | (1,1,1) (2,2,2) (3,9,) | (1,1,1) (2,2,2) (3,9,) | (1,1,1) (2,2,2) (3,9,) | 23503
--> insert into %2$s values (3, null, null) | (1,1,1) (2,2,2) (3,,) | (1,1,1) (2,2,2) (3,,) | (1,1,1) (2,2,2) (3,,) | (1,1,1) (2,2,2) (3,,) | (1,1,1) (2,2,2) (3,,) | (1,1,1) (2,2,2) (3,,) | (1,1,1) (2,2,2) (3,,) | (1,1,1) (2,2,2) (3,,)
--> insert into %2$s values (3, 9, 9); insert into %1$s values (9, 9) | 23503 | (1,1,1) (2,2,2) (3,9,9) | (1,1,1) (2,2,2) (3,9,9) | 23503 | 23503 | 23503 | 23503 | 23503
--> insert into %2$s values (3, 9, 9); delete from %2$s where id = 3 | 23503 | (1,1,1) (2,2,2) | (1,1,1) (2,2,2) | 23503 | 23503 | 23503 | 23503 | 23503
--> with made as (insert into %2$s values (3, 9, 9)) insert into %1$s values (9, 9) | (1,1,1) (2,2,2) (3,9,9) | (1,1,1) (2,2,2) (3,9,9) | (1,1,1) (2,2,2) (3,9,9) | (1,1,1) (2,2,2) (3,9,9) | (1,1,1) (2,2,2) (3,9,9) | (1,1,1) (2,2,2) (3,9,9) | (1,1,1) (2,2,2) (3,9,9) | (1,1,1) (2,2,2) (3,9,9)
--> update %2$s set a = 3, b = 3 | (1,3,3) (2,3,3) | (1,3,3) (2,3,3) | (1,3,3) (2,3,3) | (1,3,3) (2,3,3) | (1,3,3) (2,3,3) | (1,3,3) (2,3,3) | (1,3,3) (2,3,3) | (1,3,3) (2,3,3)
--> update %2$s set a = 3 | 23503 | 23503 | 23503 | 23503 | 23503 | 23503 | 23503 | 23503
--> update %2$s set a = 3; update %2$s set b = 3 | 23503 | (1,3,3) (2,3,3) | (1,3,3) (2,3,3) | 23503 | 23503 | 23503 | 23503 | 23503
--> drop table %1$s | 2BP01 | 2BP01 | 2BP01 | 2BP01 | 2BP01 | 2BP01 | 2BP01 | 2BP01
--> drop table %1$s cascade | (1,1,1) (2,2,2) | (1,1,1) (2,2,2) | (1,1,1) (2,2,2) | (1,1,1) (2,2,2) | (1,1,1) (2,2,2) | (1,1,1) (2,2,2) | (1,1,1) (2,2,2) | (1,1,1) (2,2,2)

-- Both partitioned.
select x,
  under('parted_parent', 'parted_child', '', x) as no_action,
  under('parted_parent', 'parted_child', 'initially deferred', x) as deferred,
  under('parted_parent', 'parted_child', 'on update restrict on delete restrict initially deferred', x) as restricted,
  under('parted_parent', 'parted_child', 'on update cascade on delete cascade', x) as cascading,
  under('parted_parent', 'parted_child', 'on update set null on delete set null', x) as nulling,
  under('parted_parent', 'parted_child', 'on update set default on delete set default', x) as defaulting,
  under('parted_parent', 'parted_child', 'on delete set null (b)', x) as nulling_one,
  under('parted_parent', 'parted_child', 'match full on delete set default (a)', x) as full_match
from unnest(array[
  'delete from %1$s where a = 3', 'delete from %1$s where a = 1', 'delete from %1$s where a < 2', 'delete from %1$s',
  'delete from %1$s where a = 1; insert into %1$s values (1, 1)',
  'with gone as (delete from %1$s where a = 1 returning *) insert into %1$s select * from gone',
  'with gone as (delete from %2$s) delete from %1$s', 'update %1$s set note = ''x''', 'update %1$s set a = a',
  'update %1$s set b = 9 where a = 1', 'update %1$s set a = 7 where a = 1', 'update %1$s set a = a + 10',
  'update %1$s set a = 7 where a = 1; update %1$s set a = 1 where a = 7',
  'insert into %1$s values (1, 1) on conflict (a, b) do update set b = 5',
  'merge into %1$s p using (values (1), (2)) v (n) on a = n when matched and n = 1 then delete when matched then update set b = 8',
  'merge into %1$s p using (values (1), (2), (4)) v (n) on a = n when matched and n = 2 then delete when matched then update set a = 6 when not matched then insert values (4, 4)',
  'truncate %1$s', 'truncate %1$s cascade', 'insert into %2$s values (3, 9, 9)',
  'insert into %2$s values (3, 9, null)', 'insert into %2$s values (3, null, null)',
  'insert into %2$s values (3, 9, 9); insert into %1$s values (9, 9)',
  'insert into %2$s values (3, 9, 9); delete from %2$s where id = 3',
  'with made as (insert into %2$s values (3, 9, 9)) insert into %1$s values (9, 9)', 'update %2$s set a = 3, b = 3',
  'update %2$s set a = 3', 'update %2$s set a = 3; update %2$s set b = 3', 'drop table %1$s',
  'drop table %1$s cascade']) x;
--> (x text, no_action text, deferred text, restricted text, cascading text, nulling text, defaulting text, nulling_one text, full_match text)
--> delete from %1$s where a = 3 | (1,1,1) (2,2,2) | (1,1,1) (2,2,2) | (1,1,1) (2,2,2) | (1,1,1) (2,2,2) | (1,1,1) (2,2,2) | (1,1,1) (2,2,2) | (1,1,1) (2,2,2) | (1,1,1) (2,2,2)
--> delete from %1$s where a = 1 | 23503 | 23503 | 23503 | (2,2,2) | (1,,) (2,2,2) | (1,0,0) (2,2,2) | (1,1,) (2,2,2) | 23503
--> delete from %1$s where a < 2 | 23503 | 23503 | 23503 | (2,2,2) | (1,,) (2,2,2) | 23503 | (1,1,) (2,2,2) | 23503
--> delete from %1$s | 23503 | 23503 | 23503 | NULL | (1,,) (2,,) | 23503 | (1,1,) (2,2,) | 23503
--> delete from %1$s where a = 1; insert into %1$s values (1, 1) | 23503 | (1,1,1) (2,2,2) | 23503 | (2,2,2) | (1,,) (2,2,2) | (1,0,0) (2,2,2) | (1,1,) (2,2,2) | 23503
--> with gone as (delete from %1$s where a = 1 returning *) insert into %1$s select * from gone | (1,1,1) (2,2,2) | (1,1,1) (2,2,2) | 23503 | (2,2,2) | (1,,) (2,2,2) | (1,0,0) (2,2,2) | (1,1,) (2,2,2) | 23503
--> with gone as (delete from %2$s) delete from %1$s | NULL | NULL | NULL | NULL | NULL | NULL | NULL | NULL
--> update %1$s set note = 'x' | (1,1,1) (2,2,2) | (1,1,1) (2,2,2) | (1,1,1) (2,2,2) | (1,1,1) (2,2,2) | (1,1,1) (2,2,2) | (1,1,1) (2,2,2) | (1,1,1) (2,2,2) | (1,1,1) (2,2,2)
--> update %1$s set a = a | (1,1,1) (2,2,2) | (1,1,1) (2,2,2) | (1,1,1) (2,2,2) | (1,1,1) (2,2,2) | (1,1,1) (2,2,2) | (1,1,1) (2,2,2) | (1,1,1) (2,2,2) | (1,1,1) (2,2,2)
--> update %1$s set b = 9 where a = 1 | 23503 | 23503 | 23503 | (1,1,9) (2,2,2) | (1,,) (2,2,2) | (1,0,0) (2,2,2) | 23503 | 23503
--> update %1$s set a = 7 where a = 1 | 23503 | 23503 | 23503 | (1,7,1) (2,2,2) | (1,,) (2,2,2) | (1,0,0) (2,2,2) | 23503 | 23503
--> update %1$s set a = a + 10 | 23503 | 23503 | 23503 | (1,11,1) (2,12,2) | (1,,) (2,,) | 23503 | 23503 | 23503
--> update %1$s set a = 7 where a = 1; update %1$s set a = 1 where a = 7 | 23503 | (1,1,1) (2,2,2) | 23503 | (1,1,1) (2,2,2) | (1,,) (2,2,2) | (1,0,0) (2,2,2) | 23503 | 23503
--> insert into %1$s values (1, 1) on conflict (a, b) do update set b = 5 | 23503 | 23503 | 23503 | (1,1,5) (2,2,2) | (1,,) (2,2,2) | (1,0,0) (2,2,2) | 23503 | 23503
--> merge into %1$s p using (values (1), (2)) v (n) on a = n when matched and n = 1 then delete when matched then update set b = 8 | 23503 | 23503 | 23503 | (2,2,8) | (1,,) (2,,) | (1,0,0) (2,0,0) | 23503 | 23503
--> merge into %1$s p using (values (1), (2), (4)) v (n) on a = n when matched and n = 2 then delete when matched then update set a = 6 when not matched then insert values (4, 4) | 23503 | 23503 | 23503 | (1,6,1) | (1,,) (2,,) | (1,0,0) (2,0,0) | 23503 | 23503
--> truncate %1$s | 0A000 | 0A000 | 0A000 | 0A000 | 0A000 | 0A000 | 0A000 | 0A000
--> truncate %1$s cascade | NULL | NULL | NULL | NULL | NULL | NULL | NULL | NULL
--> insert into %2$s values (3, 9, 9) | 23503 | 23503 | 23503 | 23503 | 23503 | 23503 | 23503 | 23503
--> insert into %2$s values (3, 9, null) | (1,1,1) (2,2,2) (3,9,) | (1,1,1) (2,2,2) (3,9,) | (1,1,1) (2,2,2) (3,9,) | (1,1,1) (2,2,2) (3,9,) | (1,1,1) (2,2,2) (3,9,) | (1,1,1) (2,2,2) (3,9,) | (1,1,1) (2,2,2) (3,9,) | 23503
--> insert into %2$s values (3, null, null) | (1,1,1) (2,2,2) (3,,) | (1,1,1) (2,2,2) (3,,) | (1,1,1) (2,2,2) (3,,) | (1,1,1) (2,2,2) (3,,) | (1,1,1) (2,2,2) (3,,) | (1,1,1) (2,2,2) (3,,) | (1,1,1) (2,2,2) (3,,) | (1,1,1) (2,2,2) (3,,)
--> insert into %2$s values (3, 9, 9); insert into %1$s values (9, 9) | 23503 | (1,1,1) (2,2,2) (3,9,9) | (1,1,1) (2,2,2) (3,9,9) | 23503 | 23503 | 23503 | 23503 | 23503
--> insert into %2$s values (3, 9, 9); delete from %2$s where id = 3 | 23503 | (1,1,1) (2,2,2) | (1,1,1) (2,2,2) | 23503 | 23503 | 23503 | 23503 | 23503
--> with made as (insert into %2$s values (3, 9, 9)) insert into %1$s values (9, 9) | (1,1,1) (2,2,2) (3,9,9) | (1,1,1) (2,2,2) (3,9,9) | (1,1,1) (2,2,2) (3,9,9) | (1,1,1) (2,2,2) (3,9,9) | (1,1,1) (2,2,2) (3,9,9) | (1,1,1) (2,2,2) (3,9,9) | (1,1,1) (2,2,2) (3,9,9) | (1,1,1) (2,2,2) (3,9,9)
--> update %2$s set a = 3, b = 3 | (1,3,3) (2,3,3) | (1,3,3) (2,3,3) | (1,3,3) (2,3,3) | (1,3,3) (2,3,3) | (1,3,3) (2,3,3) | (1,3,3) (2,3,3) | (1,3,3) (2,3,3) | (1,3,3) (2,3,3)
--> update %2$s set a = 3 | 23503 | 23503 | 23503 | 23503 | 23503 | 23503 | 23503 | 23503
--> update %2$s set a = 3; update %2$s set b = 3 | 23503 | (1,3,3) (2,3,3) | (1,3,3) (2,3,3) | 23503 | 23503 | 23503 | 23503 | 23503
--> drop table %1$s | 2BP01 | 2BP01 | 2BP01 | 2BP01 | 2BP01 | 2BP01 | 2BP01 | 2BP01
--> drop table %1$s cascade | (1,1,1) (2,2,2) | (1,1,1) (2,2,2) | (1,1,1) (2,2,2) | (1,1,1) (2,2,2) | (1,1,1) (2,2,2) | (1,1,1) (2,2,2) | (1,1,1) (2,2,2) | (1,1,1) (2,2,2)
