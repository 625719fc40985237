-- Which statements each privilege on a table or a column allows.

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

create role holder_of_some;
grant usage on schema privileges_and_statements to holder_of_some;
create table t (a int primary key default 9, b int);
insert into t values (1, 1);
--> 1 row

create function given(privileges text, statements text) returns text language sql
return outcome('grant %s on t to holder_of_some; set local role holder_of_some; ' || statements, privileges);

select x,
  given('select', x) as selects,
  given('select (a)', x) as selects_a,
  given('insert', x) as inserts,
  given('insert (a), select (a)', x) as inserts_a,
  given('update', x) as updates,
  given('select (a), insert (a), update (a)', x) as changes_a,
  given('delete', x) as deletes,
  given('delete, select (a)', x) as deletes_by_a,
  given('truncate, references, trigger', x) as others,
  given('all', x) as everything
from unnest(array[
  'select count(*) from t', 'select count(a) from t', 'select count(b) from t', 'select count(t) from t',
  'select count(ctid) from t', 'select count(*) from (select a from t for update) x',
  'select count(*) from t join t u using (b)', 'insert into t (a) values (5)', 'insert into t values (5, 5)',
  'insert into t default values', 'insert into t (a) values (5) returning a',
  'insert into t (a) values (5) on conflict do nothing', 'insert into t (a) values (1) on conflict (a) do nothing',
  'insert into t (a) values (1) on conflict (a) do update set a = 7',
  'insert into t (a) values (1) on conflict (a) do update set a = excluded.b', 'update t set a = 2',
  'update t set b = 2', 'update t set a = a + 1', 'update t set a = 2 where b = 1', 'delete from t',
  'delete from t where a = 1', 'delete from t returning 1',
  'merge into t using (select 1) s on true when matched then do nothing',
  'merge into t using (select 1) s on true when matched then update set a = 3',
  'merge into t using (select 1) s on a = 1 when matched then delete',
  'merge into t using (select 1) s on false when not matched then insert (a) values (4)', 'truncate t',
  'lock t in access share mode', 'lock t in row exclusive mode', 'lock t', 'create temporary table r (like t)',
  'create temporary view v as table t', 'create temporary view v as table t; select count(*) from v',
  'create trigger g before update on t for each row execute function suppress_redundant_updates_trigger()',
  'create index on t (b)', 'comment on table t is ''x''', 'select has_any_column_privilege(''t'', ''insert'')',
  'select count(*) from information_schema.columns where table_name = ''t''']) x;
--> (x text, selects text, selects_a text, inserts text, inserts_a text, updates text, changes_a text, deletes text, deletes_by_a text, others text, everything text)
--> select count(*) from t | 1 | 1 | 42501 | 1 | 42501 | 1 | 42501 | 1 | 42501 | 1
--> select count(a) from t | 1 | 1 | 42501 | 1 | 42501 | 1 | 42501 | 1 | 42501 | 1
--> select count(b) from t | 1 | 42501 | 42501 | 42501 | 42501 | 42501 | 42501 | 42501 | 42501 | 1
--> select count(t) from t | 1 | 42501 | 42501 | 42501 | 42501 | 42501 | 42501 | 42501 | 42501 | 1
--> select count(ctid) from t | 1 | 42501 | 42501 | 42501 | 42501 | 42501 | 42501 | 42501 | 42501 | 1
--> select count(*) from (select a from t for update) x | 42501 | 42501 | 42501 | 42501 | 42501 | 1 | 42501 | 42501 | 42501 | 1
--> select count(*) from t join t u using (b) | 1 | 42501 | 42501 | 42501 | 42501 | 42501 | 42501 | 42501 | 42501 | 1
--> insert into t (a) values (5) | 42501 | 42501 | done | done | 42501 | done | 42501 | 42501 | 42501 | done
--> insert into t values (5, 5) | 42501 | 42501 | done | 42501 | 42501 | 42501 | 42501 | 42501 | 42501 | done
--> insert into t default values | 42501 | 42501 | done | done | 42501 | done | 42501 | 42501 | 42501 | done
--> insert into t (a) values (5) returning a | 42501 | 42501 | 42501 | done | 42501 | done | 42501 | 42501 | 42501 | done
--> insert into t (a) values (5) on conflict do nothing | 42501 | 42501 | done | done | 42501 | done | 42501 | 42501 | 42501 | done
--> insert into t (a) values (1) on conflict (a) do nothing | 42501 | 42501 | 42501 | done | 42501 | done | 42501 | 42501 | 42501 | done
--> insert into t (a) values (1) on conflict (a) do update set a = 7 | 42501 | 42501 | 42501 | 42501 | 42501 | done | 42501 | 42501 | 42501 | done
--> insert into t (a) values (1) on conflict (a) do update set a = excluded.b | 42501 | 42501 | 42501 | 42501 | 42501 | 42501 | 42501 | 42501 | 42501 | 23502
--> update t set a = 2 | 42501 | 42501 | 42501 | 42501 | done | done | 42501 | 42501 | 42501 | done
--> update t set b = 2 | 42501 | 42501 | 42501 | 42501 | done | 42501 | 42501 | 42501 | 42501 | done
--> update t set a = a + 1 | 42501 | 42501 | 42501 | 42501 | 42501 | done | 42501 | 42501 | 42501 | done
--> update t set a = 2 where b = 1 | 42501 | 42501 | 42501 | 42501 | 42501 | 42501 | 42501 | 42501 | 42501 | done
--> delete from t | 42501 | 42501 | 42501 | 42501 | 42501 | 42501 | done | done | 42501 | done
--> delete from t where a = 1 | 42501 | 42501 | 42501 | 42501 | 42501 | 42501 | 42501 | done | 42501 | done
--> delete from t returning 1 | 42501 | 42501 | 42501 | 42501 | 42501 | 42501 | done | done | 42501 | done
--> merge into t using (select 1) s on true when matched then do nothing | done | done | 42501 | done | 42501 | done | 42501 | done | 42501 | done
--> merge into t using (select 1) s on true when matched then update set a = 3 | 42501 | 42501 | 42501 | 42501 | done | done | 42501 | 42501 | 42501 | done
--> merge into t using (select 1) s on a = 1 when matched then delete | 42501 | 42501 | 42501 | 42501 | 42501 | 42501 | 42501 | done | 42501 | done
--> merge into t using (select 1) s on false when not matched then insert (a) values (4) | 42501 | 42501 | done | done | 42501 | done | 42501 | 42501 | 42501 | done
--> truncate t | 42501 | 42501 | 42501 | 42501 | 42501 | 42501 | 42501 | 42501 | done | done
--> lock t in access share mode | done | 42501 | 42501 | 42501 | 42501 | 42501 | 42501 | 42501 | 42501 | done
--> lock t in row exclusive mode | 42501 | 42501 | done | 42501 | done | 42501 | done | done | done | done
--> lock t | 42501 | 42501 | 42501 | 42501 | done | 42501 | done | done | done | done
--> create temporary table r (like t) | done | 42501 | 42501 | 42501 | 42501 | 42501 | 42501 | 42501 | 42501 | done
--> create temporary view v as table t | done | done | done | done | done | done | done | done | done | done
--> create temporary view v as table t; select count(*) from v | 1 | 42501 | 42501 | 42501 | 42501 | 42501 | 42501 | 42501 | 42501 | 1
--> create trigger g before update on t for each row execute function suppress_redundant_updates_trigger() | 42501 | 42501 | 42501 | 42501 | 42501 | 42501 | 42501 | 42501 | done | done
--> create index on t (b) | 42501 | 42501 | 42501 | 42501 | 42501 | 42501 | 42501 | 42501 | 42501 | 42501
--> comment on table t is 'x' | 42501 | 42501 | 42501 | 42501 | 42501 | 42501 | 42501 | 42501 | 42501 | 42501
--> select has_any_column_privilege('t', 'insert') | false | false | true | true | false | true | false | false | false | true
--> select count(*) from information_schema.columns where table_name = 't' | 2 | 1 | 2 | 1 | 2 | 1 | 0 | 1 | 2 | 2

drop owned by holder_of_some;
drop role holder_of_some;
