-- Each statement on each kind of relation: which kinds take it, and how the others refuse it.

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

create table plain (a int not null, b text);
create index keyed on plain (a);
create table parted (a int not null, b text) partition by list (a);
create table part partition of parted for values in (1);
create index parted_key on parted (a);
create view shown as select 1 as a, 'x'::text as b;
create materialized view kept as select 1 as a, 'x'::text as b;
--> 1 row
create sequence counter;
create type pair as (a int, b text);
create foreign data wrapper nowhere;
create server far foreign data wrapper nowhere;
create foreign table remote (a int not null, b text) server far;
create table other (a int not null, b text, unique (a));
create function nothing() returns trigger language plpgsql as 'begin return null; end';

-- The actions of ALTER TABLE.
select x,
  outcome(x, 'plain') as plain, outcome(x, 'parted') as parted, outcome(x, 'part') as part,
  outcome(x, 'shown') as shown, outcome(x, 'kept') as kept, outcome(x, 'counter') as counter,
  outcome(x, 'keyed') as keyed, outcome(x, 'parted_key') as parted_key, outcome(x, 'pair') as pair,
  outcome(x, 'remote') as remote
from unnest(array[
  'alter table %s add c int', 'alter table %s add c int default 1 not null', 'alter table %s add c serial',
  'alter table %s drop b', 'alter table %s drop a', 'alter table %s alter b type varchar',
  'alter table %s alter a type bigint', 'alter table %s alter b set default ''x''',
  'alter table %s alter b drop default', 'alter table %s alter b set not null', 'alter table %s alter a drop not null',
  'alter table %s alter a drop expression if exists', 'alter table %s alter a set statistics 5',
  'alter table %s alter a set (n_distinct = 1)', 'alter table %s alter b set storage main',
  'alter table %s alter b set compression pglz', 'alter table %s alter b options (add x ''y'')',
  'alter table %s add check (a > 0)', 'alter table %s add check (a > 0) no inherit', 'alter table %s add unique (a)',
  'alter table %s add unique (b)', 'alter table %s add primary key (a)', 'alter table %s add exclude (a with =)',
  'alter table %s add foreign key (a) references other (a)',
  'alter table %s add foreign key (a) references other (a) not valid', 'alter table %s drop constraint if exists c',
  'alter table %s validate constraint c', 'alter table %s alter constraint c deferrable',
  'alter table %s rename to renamed', 'alter table %s set schema public', 'alter table %s set (fillfactor = 50)',
  'alter table %s set (security_barrier)', 'alter table %s reset (fillfactor)',
  'alter table %s set tablespace pg_default', 'alter table %s set access method heap', 'alter table %s set unlogged',
  'alter table %s set logged', 'alter table %s set without cluster', 'alter table %s replica identity full',
  'alter table %s enable row level security', 'alter table %s force row level security',
  'alter table %s disable trigger all', 'alter table %s enable trigger nothing', 'alter table %s disable rule nothing',
  'alter table %s inherit other', 'alter table %s of pair', 'alter table %s not of',
  'alter table %s attach partition other default', 'alter table %s detach partition part',
  'alter table %s options (add x ''y'')']) x;
--> (x text, plain text, parted text, part text, shown text, kept text, counter text, keyed text, parted_key text, pair text, remote text)
--> alter table %s add c int | done | done | 42809 | 42809 | 42809 | 42809 | 42809 | 42809 | 42809 | done
--> alter table %s add c int default 1 not null | done | done | 42809 | 42809 | 42809 | 42809 | 42809 | 42809 | 42809 | done
--> alter table %s add c serial | done | done | 42809 | 42809 | 42809 | 42809 | 42809 | 42809 | 42809 | done
--> alter table %s drop b | done | done | 42P16 | 42809 | 42809 | 42809 | 42809 | 42809 | 42809 | done
--> alter table %s drop a | done | 42P16 | 42P16 | 42809 | 42809 | 42809 | 42809 | 42809 | 42809 | done
--> alter table %s alter b type varchar | done | done | 42P16 | 42809 | 42809 | 42809 | 42809 | 42809 | 42809 | done
--> alter table %s alter a type bigint | done | 42P16 | 42P16 | 42809 | 42809 | 42809 | 42809 | 42809 | 42809 | done
--> alter table %s alter b set default 'x' | done | done | done | done | 42809 | 42809 | 42809 | 42809 | 42809 | done
--> alter table %s alter b drop default | done | done | done | done | 42809 | 42809 | 42809 | 42809 | 42809 | done
--> alter table %s alter b set not null | done | done | done | 42809 | 42809 | 42809 | 42809 | 42809 | 42809 | done
--> alter table %s alter a drop not null | done | done | 42P16 | 42809 | 42809 | 42809 | 42809 | 42809 | 42809 | done
--> alter table %s alter a drop expression if exists | done | done | 42P16 | 42809 | 42809 | 42809 | 42809 | 42809 | 42809 | done
--> alter table %s alter a set statistics 5 | done | done | done | 42809 | done | 42809 | 0A000 | 0A000 | 42809 | done
--> alter table %s alter a set (n_distinct = 1) | done | done | done | 42809 | done | 42809 | 42809 | 42809 | 42809 | done
--> alter table %s alter b set storage main | done | done | done | 42809 | done | 42809 | 42809 | 42809 | 42809 | done
--> alter table %s alter b set compression pglz | done | done | done | 42809 | done | 42809 | 42809 | 42809 | 42809 | 42809
--> alter table %s alter b options (add x 'y') | 42809 | 42809 | 42809 | 42809 | 42809 | 42809 | 42809 | 42809 | 42809 | done
--> alter table %s add check (a > 0) | done | done | done | 42809 | 42809 | 42809 | 42809 | 42809 | 42809 | done
--> alter table %s add check (a > 0) no inherit | done | 42P16 | done | 42809 | 42809 | 42809 | 42809 | 42809 | 42809 | done
--> alter table %s add unique (a) | done | done | done | 42809 | 42809 | 42809 | 42809 | 42809 | 42809 | 0A000
--> alter table %s add unique (b) | done | 0A000 | done | 42809 | 42809 | 42809 | 42809 | 42809 | 42809 | 0A000
--> alter table %s add primary key (a) | done | done | done | 42809 | 42809 | 42809 | 42809 | 42809 | 42809 | 0A000
--> alter table %s add exclude (a with =) | done | 0A000 | done | 42809 | 42809 | 42809 | 42809 | 42809 | 42809 | 0A000
--> alter table %s add foreign key (a) references other (a) | done | done | done | 42809 | 42809 | 42809 | 42809 | 42809 | 42809 | 0A000
--> alter table %s add foreign key (a) references other (a) not valid | done | 42809 | done | 42809 | 42809 | 42809 | 42809 | 42809 | 42809 | 0A000
--> alter table %s drop constraint if exists c | done | done | done | 42809 | 42809 | 42809 | 42809 | 42809 | 42809 | done
--> alter table %s validate constraint c | 42704 | 42704 | 42704 | 42809 | 42809 | 42809 | 42809 | 42809 | 42809 | 42704
--> alter table %s alter constraint c deferrable | 42704 | 42704 | 42704 | 42809 | 42809 | 42809 | 42809 | 42809 | 42809 | 42809
--> alter table %s rename to renamed | done | done | done | done | done | done | done | done | 42809 | done
--> alter table %s set schema public | done | done | done | done | done | done | 42809 | 42809 | 42809 | done
--> alter table %s set (fillfactor = 50) | done | 22023 | done | 22023 | done | 42809 | done | 42809 | 42809 | 42809
--> alter table %s set (security_barrier) | 22023 | 22023 | 22023 | done | 22023 | 42809 | 22023 | 42809 | 42809 | 42809
--> alter table %s reset (fillfactor) | done | done | done | done | done | 42809 | done | 42809 | 42809 | 42809
--> alter table %s set tablespace pg_default | done | done | done | 42809 | done | 42809 | done | done | 42809 | 42809
--> alter table %s set access method heap | done | 42809 | done | 42809 | done | 42809 | 42809 | 42809 | 42809 | 42809
--> alter table %s set unlogged | done | done | done | 42809 | 42809 | done | 42809 | 42809 | 42809 | 42809
--> alter table %s set logged | done | done | done | 42809 | 42809 | done | 42809 | 42809 | 42809 | 42809
--> alter table %s set without cluster | done | 0A000 | done | 42809 | done | 42809 | 42809 | 42809 | 42809 | 42809
--> alter table %s replica identity full | done | done | done | 42809 | done | 42809 | 42809 | 42809 | 42809 | 42809
--> alter table %s enable row level security | done | done | done | 42809 | 42809 | 42809 | 42809 | 42809 | 42809 | 42809
--> alter table %s force row level security | done | done | done | 42809 | 42809 | 42809 | 42809 | 42809 | 42809 | 42809
--> alter table %s disable trigger all | done | done | done | 42809 | 42809 | 42809 | 42809 | 42809 | 42809 | done
--> alter table %s enable trigger nothing | 42704 | 42704 | 42704 | 42809 | 42809 | 42809 | 42809 | 42809 | 42809 | 42704
--> alter table %s disable rule nothing | 42704 | 42704 | 42704 | 42809 | 42809 | 42809 | 42809 | 42809 | 42809 | 42809
--> alter table %s inherit other | done | 42809 | 42809 | 42809 | 42809 | 42809 | 42809 | 42809 | 42809 | done
--> alter table %s of pair | done | done | 42809 | 42809 | 42809 | 42809 | 42809 | 42809 | 42809 | 42809
--> alter table %s not of | 42809 | 42809 | 42809 | 42809 | 42809 | 42809 | 42809 | 42809 | 42809 | 42809
--> alter table %s attach partition other default | 42P17 | done | 42P17 | 42809 | 42809 | 42809 | 42809 | 42P17 | 42809 | 42809
--> alter table %s detach partition part | 42P17 | done | 42P17 | 42809 | 42809 | 42809 | 42809 | 42809 | 42809 | 42809
--> alter table %s options (add x 'y') | 42809 | 42809 | 42809 | 42809 | 42809 | 42809 | 42809 | 42809 | 42809 | done

-- ALTER and DROP with the word of each kind.
select x,
  outcome(x, 'plain') as plain, outcome(x, 'parted') as parted, outcome(x, 'part') as part,
  outcome(x, 'shown') as shown, outcome(x, 'kept') as kept, outcome(x, 'counter') as counter,
  outcome(x, 'keyed') as keyed, outcome(x, 'parted_key') as parted_key, outcome(x, 'pair') as pair,
  outcome(x, 'remote') as remote
from unnest(array[
  'alter table %s rename to renamed', 'alter table %s set schema public', 'drop table %s',
  'comment on table %s is ''x''', 'alter view %s rename to renamed', 'alter view %s set schema public',
  'alter view %s owner to current_user', 'drop view %s', 'comment on view %s is ''x''',
  'alter materialized view %s rename to renamed', 'alter materialized view %s set schema public',
  'alter materialized view %s owner to current_user', 'drop materialized view %s',
  'comment on materialized view %s is ''x''', 'alter sequence %s rename to renamed',
  'alter sequence %s set schema public', 'alter sequence %s owner to current_user', 'drop sequence %s',
  'comment on sequence %s is ''x''', 'alter index %s rename to renamed', 'drop index %s',
  'comment on index %s is ''x''', 'alter type %s rename to renamed', 'alter type %s set schema public',
  'alter type %s owner to current_user', 'drop type %s', 'comment on type %s is ''x''',
  'alter foreign table %s rename to renamed', 'alter foreign table %s set schema public',
  'alter foreign table %s owner to current_user', 'drop foreign table %s', 'comment on foreign table %s is ''x''',
  'alter sequence %s restart', 'alter view %s alter b set default ''x''', 'alter index %s set (fillfactor = 50)',
  'alter index %s attach partition keyed', 'alter type %s add attribute c int', 'alter type %s add value ''x''',
  'alter domain %s set not null', 'alter foreign table %s add c int', 'drop domain %s']) x;
--> (x text, plain text, parted text, part text, shown text, kept text, counter text, keyed text, parted_key text, pair text, remote text)
--> alter table %s rename to renamed | done | done | done | done | done | done | done | done | 42809 | done
--> alter table %s set schema public | done | done | done | done | done | done | 42809 | 42809 | 42809 | done
--> drop table %s | done | done | done | 42809 | 42809 | 42809 | 42809 | 42809 | 42809 | 42809
--> comment on table %s is 'x' | done | done | done | 42809 | 42809 | 42809 | 42809 | 42809 | 42809 | 42809
--> alter view %s rename to renamed | 42809 | 42809 | 42809 | done | 42809 | 42809 | 42809 | 42809 | 42809 | 42809
--> alter view %s set schema public | 42809 | 42809 | 42809 | done | 42809 | 42809 | 42809 | 42809 | 42809 | 42809
--> alter view %s owner to current_user | 42809 | 42809 | 42809 | done | 42809 | 42809 | 42809 | 42809 | 42809 | 42809
--> drop view %s | 42809 | 42809 | 42809 | done | 42809 | 42809 | 42809 | 42809 | 42809 | 42809
--> comment on view %s is 'x' | 42809 | 42809 | 42809 | done | 42809 | 42809 | 42809 | 42809 | 42809 | 42809
--> alter materialized view %s rename to renamed | 42809 | 42809 | 42809 | 42809 | done | 42809 | 42809 | 42809 | 42809 | 42809
--> alter materialized view %s set schema public | 42809 | 42809 | 42809 | 42809 | done | 42809 | 42809 | 42809 | 42809 | 42809
--> alter materialized view %s owner to current_user | 42809 | 42809 | 42809 | 42809 | done | 42809 | 42809 | 42809 | 42809 | 42809
--> drop materialized view %s | 42809 | 42809 | 42809 | 42809 | done | 42809 | 42809 | 42809 | 42809 | 42809
--> comment on materialized view %s is 'x' | 42809 | 42809 | 42809 | 42809 | done | 42809 | 42809 | 42809 | 42809 | 42809
--> alter sequence %s rename to renamed | 42809 | 42809 | 42809 | 42809 | 42809 | done | 42809 | 42809 | 42809 | 42809
--> alter sequence %s set schema public | 42809 | 42809 | 42809 | 42809 | 42809 | done | 42809 | 42809 | 42809 | 42809
--> alter sequence %s owner to current_user | 42809 | 42809 | 42809 | 42809 | 42809 | done | 42809 | 42809 | 42809 | 42809
--> drop sequence %s | 42809 | 42809 | 42809 | 42809 | 42809 | done | 42809 | 42809 | 42809 | 42809
--> comment on sequence %s is 'x' | 42809 | 42809 | 42809 | 42809 | 42809 | done | 42809 | 42809 | 42809 | 42809
--> alter index %s rename to renamed | done | done | done | done | done | done | done | done | 42809 | done
--> drop index %s | 42809 | 42809 | 42809 | 42809 | 42809 | 42809 | done | done | 42809 | 42809
--> comment on index %s is 'x' | 42809 | 42809 | 42809 | 42809 | 42809 | 42809 | done | done | 42809 | 42809
--> alter type %s rename to renamed | 42809 | 42809 | 42809 | 42809 | 42809 | 42704 | 42704 | 42704 | done | 42809
--> alter type %s set schema public | 42809 | 42809 | 42809 | 42809 | 42809 | 42704 | 42704 | 42704 | done | 42809
--> alter type %s owner to current_user | 42809 | 42809 | 42809 | 42809 | 42809 | 42704 | 42704 | 42704 | done | 42809
--> drop type %s | 2BP01 | 2BP01 | 2BP01 | 2BP01 | 2BP01 | 42704 | 42704 | 42704 | done | 2BP01
--> comment on type %s is 'x' | done | done | done | done | done | 42704 | 42704 | 42704 | done | done
--> alter foreign table %s rename to renamed | 42809 | 42809 | 42809 | 42809 | 42809 | 42809 | 42809 | 42809 | 42809 | done
--> alter foreign table %s set schema public | 42809 | 42809 | 42809 | 42809 | 42809 | 42809 | 42809 | 42809 | 42809 | done
--> alter foreign table %s owner to current_user | 42809 | 42809 | 42809 | 42809 | 42809 | 42809 | 42809 | 42809 | 42809 | done
--> drop foreign table %s | 42809 | 42809 | 42809 | 42809 | 42809 | 42809 | 42809 | 42809 | 42809 | done
--> comment on foreign table %s is 'x' | 42809 | 42809 | 42809 | 42809 | 42809 | 42809 | 42809 | 42809 | 42809 | done
--> alter sequence %s restart | 42809 | 42809 | 42809 | 42809 | 42809 | done | 42809 | 42809 | 42809 | 42809
--> alter view %s alter b set default 'x' | 42809 | 42809 | 42809 | done | 42809 | 42809 | 42809 | 42809 | 42809 | 42809
--> alter index %s set (fillfactor = 50) | 42809 | 42809 | 42809 | 42809 | 42809 | 42809 | done | 42809 | 42809 | 42809
--> alter index %s attach partition keyed | 42809 | 42809 | 42809 | 42809 | 42809 | 42809 | 42809 | 55000 | 42809 | 42809
--> alter type %s add attribute c int | 42809 | 42809 | 42809 | 42809 | 42809 | 42809 | 42809 | 42809 | done | 42809
--> alter type %s add value 'x' | 42809 | 42809 | 42809 | 42809 | 42809 | 42704 | 42704 | 42704 | 42809 | 42809
--> alter domain %s set not null | 42809 | 42809 | 42809 | 42809 | 42809 | 42704 | 42704 | 42704 | 42809 | 42809
--> alter foreign table %s add c int | 42809 | 42809 | 42809 | 42809 | 42809 | 42809 | 42809 | 42809 | 42809 | done
--> drop domain %s | 42809 | 42809 | 42809 | 42809 | 42809 | 42704 | 42704 | 42704 | 42809 | 42809

-- Other statements.
select x,
  outcome(x, 'plain') as plain, outcome(x, 'parted') as parted, outcome(x, 'part') as part,
  outcome(x, 'shown') as shown, outcome(x, 'kept') as kept, outcome(x, 'counter') as counter,
  outcome(x, 'keyed') as keyed, outcome(x, 'parted_key') as parted_key, outcome(x, 'pair') as pair,
  outcome(x, 'remote') as remote
from unnest(array[
  'select count(*) from %s', 'select count(tableoid) from %s', 'select null::%s', 'select null::%s[]',
  'delete from %s', 'truncate %s', 'lock %s', 'reindex table %s', 'reindex index %s', 'refresh materialized view %s',
  'create index on %s (a)', 'create statistics s on a, b from %s',
  'create trigger t before insert on %s for each row execute function nothing()',
  'create trigger t after insert on %s execute function nothing()',
  'create trigger t instead of insert on %s for each row execute function nothing()',
  'create trigger t after truncate on %s execute function nothing()',
  'create trigger t after insert on %s referencing new table n execute function nothing()',
  'create constraint trigger t after insert on %s for each row execute function nothing()',
  'create rule r as on insert to %s do nothing', 'create policy p on %s using (true)',
  'create publication p for table %s', 'create table t (like %s)', 'create table t () inherits (%s)',
  'create table t of %s', 'create table t partition of %s default', 'create table t (a int references %s (a))',
  'create table t (v %s)', 'create table %s ()', 'create table if not exists %s ()', 'create domain d as %s',
  'grant select on %s to public', 'grant select (a) on %s to public', 'grant usage on sequence %s to public',
  'grant usage on type %s to public', 'comment on column %s.a is ''x''', 'alter table other inherit %s',
  'alter table parted attach partition %s for values in (2)', 'select pg_get_serial_sequence(''%s'', ''a'')',
  'select pg_get_viewdef(''%s''::regclass) is null', 'select pg_get_indexdef(''%s''::regclass) is null',
  'select pg_partition_root(''%s'')', 'select has_sequence_privilege(''%s'', ''usage'')']) x;
--> (x text, plain text, parted text, part text, shown text, kept text, counter text, keyed text, parted_key text, pair text, remote text)
--> select count(*) from %s | 0 | 0 | 0 | 1 | 1 | 1 | 42809 | 42809 | 42809 | 55000
--> select count(tableoid) from %s | 0 | 0 | 0 | 42703 | 1 | 1 | 42809 | 42809 | 42809 | 55000
--> select null::%s | NULL | NULL | NULL | NULL | NULL | 42704 | 42704 | 42704 | NULL | NULL
--> select null::%s[] | NULL | NULL | NULL | NULL | NULL | 42704 | 42704 | 42704 | NULL | NULL
--> delete from %s | done | done | done | 55000 | 42809 | 42809 | 42809 | 42809 | 42809 | 55000
--> truncate %s | done | done | done | 42809 | 42809 | 42809 | 42809 | 42809 | 42809 | 55000
--> lock %s | done | done | done | done | 42809 | 42809 | 42809 | 42809 | 42809 | 42809
--> reindex table %s | done | 25001 | done | 42809 | done | 42809 | 42809 | 42809 | 42809 | 42809
--> reindex index %s | 42809 | 42809 | 42809 | 42809 | 42809 | 42809 | done | 25001 | 42809 | 42809
--> refresh materialized view %s | 0A000 | 0A000 | 0A000 | 42809 | done | 42809 | 42809 | 42809 | 42809 | 42809
--> create index on %s (a) | done | done | done | 42809 | done | 42809 | 42809 | 42809 | 42809 | 42809
--> create statistics s on a, b from %s | done | done | done | 42809 | done | 42809 | 42809 | 42809 | 42809 | done
--> create trigger t before insert on %s for each row execute function nothing() | done | done | done | 42809 | 42809 | 42809 | 42809 | 42809 | 42809 | done
--> create trigger t after insert on %s execute function nothing() | done | done | done | done | 42809 | 42809 | 42809 | 42809 | 42809 | done
--> create trigger t instead of insert on %s for each row execute function nothing() | 42809 | 42809 | 42809 | done | 42809 | 42809 | 42809 | 42809 | 42809 | 42809
--> create trigger t after truncate on %s execute function nothing() | done | done | done | 42809 | 42809 | 42809 | 42809 | 42809 | 42809 | 42809
--> create trigger t after insert on %s referencing new table n execute function nothing() | done | done | done | 42809 | 42809 | 42809 | 42809 | 42809 | 42809 | 42809
--> create constraint trigger t after insert on %s for each row execute function nothing() | done | done | done | 42809 | 42809 | 42809 | 42809 | 42809 | 42809 | 42809
--> create rule r as on insert to %s do nothing | done | done | done | done | 0A000 | 42809 | 42809 | 42809 | 42809 | 42809
--> create policy p on %s using (true) | done | done | done | 42809 | 42809 | 42809 | 42809 | 42809 | 42809 | 42809
--> create publication p for table %s | done | done | done | 22023 | 22023 | 22023 | 42809 | 42809 | 42809 | 22023
--> create table t (like %s) | done | done | done | done | done | 42809 | 42809 | 42809 | done | done
--> create table t () inherits (%s) | done | 42809 | 42809 | 42809 | 42809 | 42809 | 42809 | 42809 | 42809 | done
--> create table t of %s | 42809 | 42809 | 42809 | 42809 | 42809 | 42704 | 42704 | 42704 | done | 42809
--> create table t partition of %s default | 42P17 | done | 42P17 | 42809 | 42809 | 42809 | 42809 | 42809 | 42809 | 42P17
--> create table t (a int references %s (a)) | 42830 | 42830 | 42830 | 42809 | 42809 | 42809 | 42809 | 42809 | 42809 | 42809
--> create table t (v %s) | done | done | done | done | done | 42704 | 42704 | 42704 | done | done
--> create table %s () | 42P07 | 42P07 | 42P07 | 42P07 | 42P07 | 42P07 | 42P07 | 42P07 | 42P07 | 42P07
--> create table if not exists %s () | done | done | done | done | done | done | done | done | done | done
--> create domain d as %s | done | done | done | done | done | 42704 | 42704 | 42704 | done | done
--> grant select on %s to public | done | done | done | done | done | done | 42809 | 42809 | 42809 | done
--> grant select (a) on %s to public | done | done | done | done | done | 42703 | 42809 | 42809 | 42809 | done
--> grant usage on sequence %s to public | 42809 | 42809 | 42809 | 42809 | 42809 | done | 42809 | 42809 | 42809 | 42809
--> grant usage on type %s to public | done | done | done | done | done | 42704 | 42704 | 42704 | done | done
--> comment on column %s.a is 'x' | done | done | done | done | done | 42703 | 42809 | 42809 | done | done
--> alter table other inherit %s | done | 42809 | 42809 | 42809 | 42809 | 42809 | 42809 | 42809 | 42809 | done
--> alter table parted attach partition %s for values in (2) | done | 42P07 | 42809 | 42809 | 42809 | 42809 | 42809 | 42809 | 42809 | done
--> select pg_get_serial_sequence('%s', 'a') | NULL | NULL | NULL | NULL | NULL | 42703 | NULL | NULL | NULL | NULL
--> select pg_get_viewdef('%s'::regclass) is null | true | true | true | false | false | true | true | true | true | true
--> select pg_get_indexdef('%s'::regclass) is null | true | true | true | true | true | true | false | false | true | true
--> select pg_partition_root('%s') | NULL | parted | parted | NULL | NULL | NULL | NULL | parted_key | NULL | NULL
--> select has_sequence_privilege('%s', 'usage') | 42809 | 42809 | 42809 | 42809 | 42809 | true | 42809 | 42809 | 42809 | 42809
