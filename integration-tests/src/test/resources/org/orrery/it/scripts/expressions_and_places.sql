-- Each sort of expression in each place that takes expressions: what is allowed where.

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

create table t (a int primary key, b int[]);
create table u (c int);
create table p (a int) partition by list (a);
create function nothing() returns trigger language plpgsql as 'begin return null; end';
create procedure noop(bigint) language sql as '';

-- Queries and writes.
select x,
  outcome(x, 'max(a)') as aggregate,
  outcome(x, 'rank() over ()') as windowed,
  outcome(x, 'generate_series(1, 2)') as of_sets,
  outcome(x, '(select 1)') as subquery,
  outcome(x, '(random() * 0)::int') as volatile,
  outcome(x, 'length(now()::text) * 0') as stable,
  outcome(x, 'a') as of_column,
  outcome(x, 'grouping(a)') as grouped,
  outcome(x, 'default') as by_default
from unnest(array[
  'select %s from t limit 0', 'select 1 from t where %s > 0', 'select 1 from t join u on %s > 0',
  'select 1 from t group by %s + 0', 'select 1 from t group by a having %s > 0', 'select 1 from t order by %s + 0',
  'select distinct on (%s + 0) 1 from t', 'select sum(%s) from t', 'select count(*) filter (where %s > 0) from t',
  'select sum(a order by %s + 0) from t', 'select percentile_disc(%s) within group (order by a) from t',
  'select lag(%s) over () from t', 'select case when a > 0 then %s end from t', 'select coalesce(%s, 1) from t',
  'select b[%s] from t', 'select 1 from t, abs(%s)', 'select 1 from t, lateral (values (%s)) v',
  'insert into t values (%s)', 'insert into t values (%s), (9)', 'insert into t values (1) returning %s',
  'insert into t values (1) on conflict (a) do update set b[1] = %s',
  'insert into t values (1) on conflict (a) do update set a = 1 where %s > 0',
  'insert into t values (1) on conflict ((%s)) do nothing', 'update t set a = %s', 'update t set b[%s] = 1',
  'delete from t where %s > 0', 'merge into t using u on %s > 0 when matched then delete',
  'merge into t using u on true when matched and %s > 0 then delete',
  'merge into t using u on true when not matched then insert values (%s)']) x;
--> (x text, aggregate text, windowed text, of_sets text, subquery text, volatile text, stable text, of_column text, grouped text, by_default text)
--> select %s from t limit 0 | NULL | NULL | NULL | NULL | NULL | NULL | NULL | 42803 | 42601
--> select 1 from t where %s > 0 | 42803 | 42P20 | 0A000 | NULL | NULL | NULL | NULL | 42803 | 42601
--> select 1 from t join u on %s > 0 | 42803 | 42P20 | 0A000 | NULL | NULL | NULL | NULL | 42803 | 42601
--> select 1 from t group by %s + 0 | 42803 | 42P20 | NULL | NULL | NULL | NULL | NULL | 42803 | 42601
--> select 1 from t group by a having %s > 0 | NULL | 42P20 | 0A000 | NULL | NULL | NULL | NULL | NULL | 42601
--> select 1 from t order by %s + 0 | 1 | NULL | NULL | NULL | NULL | NULL | NULL | 42803 | 42601
--> select distinct on (%s + 0) 1 from t | 1 | NULL | NULL | NULL | NULL | NULL | NULL | 42803 | 42601
--> select sum(%s) from t | 42803 | 42803 | 0A000 | NULL | NULL | NULL | NULL | 42803 | 42601
--> select count(*) filter (where %s > 0) from t | 42803 | 42P20 | 0A000 | 0 | 0 | 0 | 0 | 42803 | 42601
--> select sum(a order by %s + 0) from t | 42803 | 42803 | 0A000 | NULL | NULL | NULL | NULL | 42803 | 42601
--> select percentile_disc(%s) within group (order by a) from t | 42803 | 42803 | 0A000 | NULL | NULL | NULL | 42803 | 42803 | 42601
--> select lag(%s) over () from t | NULL | 42P20 | 0A000 | NULL | NULL | NULL | NULL | 42803 | 42601
--> select case when a > 0 then %s end from t | 42803 | NULL | 0A000 | NULL | NULL | NULL | NULL | 42803 | 42601
--> select coalesce(%s, 1) from t | 1 | NULL | 0A000 | NULL | NULL | NULL | NULL | 42803 | 42601
--> select b[%s] from t | 42803 | NULL | NULL | NULL | NULL | NULL | NULL | 42803 | 42601
--> select 1 from t, abs(%s) | 42803 | 42P20 | 0A000 | NULL | NULL | NULL | NULL | 42803 | 42601
--> select 1 from t, lateral (values (%s)) v | 42803 | 42P20 | 0A000 | NULL | NULL | NULL | NULL | 42803 | 42601
--> insert into t values (%s) | 42703 | 42P20 | done | done | done | done | 42703 | 42703 | 23502
--> insert into t values (%s), (9) | 42703 | 42P20 | 0A000 | done | done | done | 42703 | 42703 | 23502
--> insert into t values (1) returning %s | 42803 | 42P20 | 0A000 | done | done | done | done | 42803 | 42601
--> insert into t values (1) on conflict (a) do update set b[1] = %s | 42702 | 42P20 | 0A000 | done | done | done | 42702 | 42702 | 0A000
--> insert into t values (1) on conflict (a) do update set a = 1 where %s > 0 | 42702 | 42P20 | 0A000 | done | done | done | 42702 | 42702 | 42601
--> insert into t values (1) on conflict ((%s)) do nothing | 42803 | 42P20 | 0A000 | 0A000 | 42P10 | 42P10 | done | 42803 | 42601
--> update t set a = %s | 42803 | 42P20 | 0A000 | done | done | done | done | 42803 | done
--> update t set b[%s] = 1 | 42803 | 42P20 | 0A000 | done | done | done | done | 42803 | 42601
--> delete from t where %s > 0 | 42803 | 42P20 | 0A000 | done | done | done | done | 42803 | 42601
--> merge into t using u on %s > 0 when matched then delete | 42803 | 42P20 | 0A000 | done | done | done | done | 42803 | 42601
--> merge into t using u on true when matched and %s > 0 then delete | 42803 | 42P20 | 0A000 | done | done | done | done | 42803 | 42601
--> merge into t using u on true when not matched then insert values (%s) | 42703 | 42P20 | 0A000 | done | done | done | 42703 | 42703 | done

-- Definitions.
select x,
  outcome(x, 'max(a)') as aggregate,
  outcome(x, 'rank() over ()') as windowed,
  outcome(x, 'generate_series(1, 2)') as of_sets,
  outcome(x, '(select 1)') as subquery,
  outcome(x, '(random() * 0)::int') as volatile,
  outcome(x, 'length(now()::text) * 0') as stable,
  outcome(x, 'a') as of_column,
  outcome(x, 'grouping(a)') as grouped,
  outcome(x, 'default') as by_default
from unnest(array[
  'alter table t alter a set default (%s)', 'alter table t add check (%s > 0)',
  'alter table t add g bigint generated always as (%s) stored', 'alter table t alter a type bigint using %s',
  'alter table t add exclude ((%s) with =)', 'create index on t ((%s + 0))', 'create index on t (a) where %s > 0',
  'create table q (a int) partition by list ((%s + 0))', 'create table q partition of p for values in (%s)',
  'create domain d as int default (%s)', 'create domain d as int check (%s > 0)',
  'create policy x on t using (%s > 0)',
  'create trigger x before update on t for each row when (%s > 0) execute function nothing()',
  'create rule x as on delete to t where %s > 0 do nothing', 'create publication x for table t where (%s > 0)',
  'create function f(x bigint default %s) returns int language sql return 1',
  'create function f() returns bigint language sql return %s', 'create view v as select %s from t',
  'create materialized view v as select %s from t']) x;
--> (x text, aggregate text, windowed text, of_sets text, subquery text, volatile text, stable text, of_column text, grouped text, by_default text)
--> alter table t alter a set default (%s) | 0A000 | 42P20 | 0A000 | 0A000 | done | done | 0A000 | 0A000 | 42601
--> alter table t add check (%s > 0) | 42803 | 42P20 | 0A000 | 0A000 | done | done | done | 42803 | 42601
--> alter table t add g bigint generated always as (%s) stored | 42803 | 42P20 | 0A000 | 0A000 | 42P17 | 42P17 | done | 42803 | 42601
--> alter table t alter a type bigint using %s | 42803 | 42P20 | 0A000 | 0A000 | done | done | done | 42803 | 42601
--> alter table t add exclude ((%s) with =) | 42803 | 42P20 | 0A000 | 0A000 | 42P17 | 42P17 | done | 42803 | 42601
--> create index on t ((%s + 0)) | 42803 | 42P20 | 0A000 | 0A000 | 42P17 | 42P17 | done | 42803 | 42601
--> create index on t (a) where %s > 0 | 42803 | 42P20 | 0A000 | 0A000 | 42P17 | 42P17 | done | 42803 | 42601
--> create table q (a int) partition by list ((%s + 0)) | 42803 | 42P20 | 0A000 | 0A000 | 42P17 | 42P17 | done | 42803 | 42601
--> create table q partition of p for values in (%s) | 0A000 | 42P20 | 0A000 | 0A000 | done | done | 0A000 | 0A000 | 42601
--> create domain d as int default (%s) | 0A000 | 42P20 | 0A000 | 0A000 | done | done | 0A000 | 0A000 | 42601
--> create domain d as int check (%s > 0) | 42703 | 42P20 | 0A000 | 0A000 | done | done | 42703 | 42703 | 42601
--> create policy x on t using (%s > 0) | 42803 | 42P20 | 0A000 | done | done | done | done | 42803 | 42601
--> create trigger x before update on t for each row when (%s > 0) execute function nothing() | 42702 | 42P20 | 0A000 | 0A000 | done | done | 42702 | 42702 | 42601
--> create rule x as on delete to t where %s > 0 do nothing | 42803 | 42P20 | 0A000 | done | done | done | done | 42803 | 42601
--> create publication x for table t where (%s > 0) | 42803 | 42P20 | 0A000 | 0A000 | 0A000 | 0A000 | done | 42803 | 42601
--> create function f(x bigint default %s) returns int language sql return 1 | 42703 | 42P20 | 0A000 | 0A000 | done | done | 42703 | 42703 | 42601
--> create function f() returns bigint language sql return %s | 42703 | done | done | done | done | done | 42703 | 42703 | 42601
--> create view v as select %s from t | done | done | done | done | done | done | done | 42803 | 42601
--> create materialized view v as select %s from t | done | done | done | done | done | done | done | 42803 | 42601
