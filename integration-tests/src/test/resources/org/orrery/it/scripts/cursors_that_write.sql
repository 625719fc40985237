-- A cursor's functions write when their rows are fetched, whatever is written or undone in between.

create table t (id int primary key);
insert into t select generate_series(1, 5);
--> 5 rows
create table log (n serial, id int);
create function logged(i int) returns int language sql as 'insert into log (id) values (i) returning id';
create function calls() returns text language sql as $$
  with gone as (delete from log returning *) select string_agg(id::text, ' ' order by n) from gone $$;
create function total() returns bigint language sql stable as 'select sum(id) from t';

do $$ declare x int; begin
  for x in select logged(id) from t order by id loop
    begin
      insert into t values (x);
    exception when unique_violation then exit when x = 4;
    end;
  end loop;
end $$;
select calls();
--> (calls text)
--> 1 2 3 4

begin;
declare c cursor for select logged(id) from t order by id;
fetch c;
--> (logged int4)
--> 1
savepoint s;
delete from t;
--> 5 rows
rollback to s;
select logged(0);
--> (logged int4)
--> 0
fetch 2 c;
--> (logged int4)
--> 2
--> 3
insert into t values (6);
--> 1 row
close c;
select calls();
--> (calls text)
--> 1 0 2 3
rollback;

-- It does not see later writes, also if it begins after them, in a transaction that had written.
begin;
insert into t values (6);
--> 1 row
declare begun cursor for select logged(id), total() from t order by id;
declare waiting cursor for select logged(id), total() from t order by id;
fetch begun;
--> (logged int4, total int8)
--> 1 | 21
savepoint s;
update t set id = -id;
--> 6 rows
fetch begun;
--> (logged int4, total int8)
--> 2 | 21
rollback to s;
do $$ begin
  for i in 7..200 loop
    begin insert into t values (i); exception when others then null; end;
  end loop;
end $$;
release s;
delete from t where id in (3, 4);
--> 2 rows
fetch all begun;
--> (logged int4, total int8)
--> 3 | 21
--> 4 | 21
--> 5 | 21
--> 6 | 21
fetch all waiting;
--> (logged int4, total int8)
--> 1 | 21
--> 2 | 21
--> 3 | 21
--> 4 | 21
--> 5 | 21
--> 6 | 21
rollback;

begin;
declare held cursor with hold for select logged(id), total() from t order by id;
delete from t;
--> 5 rows
commit;
select calls();
--> (calls text)
--> 1 2 3 4 5
fetch all held;
--> (logged int4, total int8)
--> 1 | 15
--> 2 | 15
--> 3 | 15
--> 4 | 15
--> 5 | 15
close held;

-- The same holds for built-in functions with effects.
insert into t select generate_series(1, 5);
--> 5 rows
create sequence numbers;
begin;
insert into t values (6);
--> 1 row
declare c cursor for select id, nextval('numbers') from t order by id;
fetch c;
--> (id int4, nextval int8)
--> 1 | 1
delete from t returning id > 0;
--> (?column? bool)
--> t
--> t
--> t
--> t
--> t
--> t
select nextval('numbers');
--> (nextval int8)
--> 2
fetch all c;
--> (id int4, nextval int8)
--> 2 | 3
--> 3 | 4
--> 4 | 5
--> 5 | 6
--> 6 | 7
rollback;
do $$ declare x int; begin
  for x in select id from t where pg_try_advisory_xact_lock(id) loop
    delete from t where id = x;
    exit;
  end loop;
  insert into log (id) select count(*) from pg_locks where locktype = 'advisory' and pid = pg_backend_pid();
end $$;
select calls();
--> (calls text)
--> 1

-- No cursor sees what EXPLAIN ANALYZE writes.
begin;
insert into t values (6);
--> 1 row
declare c cursor for select count(*) from t;
do $$ begin execute 'explain analyze delete from t'; end $$;
fetch c;
--> (count int8)
--> 5
rollback;

-- Nor what the query of a new table writes.
begin;
insert into t values (6);
--> 1 row
declare c cursor for select count(*) from t;
create table moved as with gone as (delete from t returning *) select * from gone;
--> 5 rows
fetch c;
--> (count int8)
--> 5
rollback;
