-- Each change of a table, followed in the same transaction by writes and a query.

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

-- The rows afterwards.
select x, y, outcome('create table t (id int primary key, v int default 9 check (v >= 0), twice int generated always as (v * 2) stored, note text); insert into t (id, v, note) values (1, 10, ''a''), (2, 20, ''bb''), (11, 30, null); %s; %s; select string_agg(t::text, '' '' order by id) from t', x, y) as plain
from unnest(array[
  'alter table t alter v type bigint', 'alter table t alter id type text',
  'alter table t alter id type int using id + 1', 'alter table t alter v type int using v * 2',
  'alter table t alter v type int using -v', 'alter table t alter id type int using 1',
  'alter table t drop twice, alter v type numeric(3, 1)', 'alter table t drop twice, alter v type numeric(2, 1)',
  'alter table t drop note', 'alter table t drop note, add note text default ''new''', 'alter table t add more serial',
  'alter table t add more int not null', 'alter table t add more int default 7 check (more > v)',
  'alter table t add more int generated always as (v + id) stored',
  'alter table t add more int generated always as identity (start 5) unique',
  'alter table t alter note type varchar(1)', 'alter table t alter note type varchar(2)',
  'alter table t alter note type char(3)', 'alter table t alter note type text[] using array[note]',
  'alter table t alter note set not null', 'alter table t alter note set default ''d''',
  'alter table t alter twice drop expression', 'alter table t rename note to remark',
  'alter table t add unique (id, note)', 'alter table t drop constraint t_pkey', 'create index on t (lower(note))',
  'create unique index on t (id, (v % 20))', 'cluster t using t_pkey', 'truncate t']) with ordinality a (x, i),
  unnest(array[
  'insert into t (id) values (3)', 'update t set v = 1 where id::int = 2',
  'insert into t (id) values (2) on conflict (id) do update set v = 3']) with ordinality b (y, j)
order by i, j;
--> (x text, y text, plain text)
--> alter table t alter v type bigint | insert into t (id) values (3) | 0A000
--> alter table t alter v type bigint | update t set v = 1 where id::int = 2 | 0A000
--> alter table t alter v type bigint | insert into t (id) values (2) on conflict (id) do update set v = 3 | 0A000
--> alter table t alter id type text | insert into t (id) values (3) | (1,10,20,a) (11,30,60,) (2,20,40,bb) (3,9,18,)
--> alter table t alter id type text | update t set v = 1 where id::int = 2 | (1,10,20,a) (11,30,60,) (2,1,2,bb)
--> alter table t alter id type text | insert into t (id) values (2) on conflict (id) do update set v = 3 | (1,10,20,a) (11,30,60,) (2,3,6,bb)
--> alter table t alter id type int using id + 1 | insert into t (id) values (3) | 23505
--> alter table t alter id type int using id + 1 | update t set v = 1 where id::int = 2 | (2,1,2,a) (3,20,40,bb) (12,30,60,)
--> alter table t alter id type int using id + 1 | insert into t (id) values (2) on conflict (id) do update set v = 3 | (2,3,6,a) (3,20,40,bb) (12,30,60,)
--> alter table t alter v type int using v * 2 | insert into t (id) values (3) | 0A000
--> alter table t alter v type int using v * 2 | update t set v = 1 where id::int = 2 | 0A000
--> alter table t alter v type int using v * 2 | insert into t (id) values (2) on conflict (id) do update set v = 3 | 0A000
--> alter table t alter v type int using -v | insert into t (id) values (3) | 0A000
--> alter table t alter v type int using -v | update t set v = 1 where id::int = 2 | 0A000
--> alter table t alter v type int using -v | insert into t (id) values (2) on conflict (id) do update set v = 3 | 0A000
--> alter table t alter id type int using 1 | insert into t (id) values (3) | 23505
--> alter table t alter id type int using 1 | update t set v = 1 where id::int = 2 | 23505
--> alter table t alter id type int using 1 | insert into t (id) values (2) on conflict (id) do update set v = 3 | 23505
--> alter table t drop twice, alter v type numeric(3, 1) | insert into t (id) values (3) | (1,10.0,a) (2,20.0,bb) (3,9.0,) (11,30.0,)
--> alter table t drop twice, alter v type numeric(3, 1) | update t set v = 1 where id::int = 2 | (1,10.0,a) (2,1.0,bb) (11,30.0,)
--> alter table t drop twice, alter v type numeric(3, 1) | insert into t (id) values (2) on conflict (id) do update set v = 3 | (1,10.0,a) (2,3.0,bb) (11,30.0,)
--> alter table t drop twice, alter v type numeric(2, 1) | insert into t (id) values (3) | 22003
--> alter table t drop twice, alter v type numeric(2, 1) | update t set v = 1 where id::int = 2 | 22003
--> alter table t drop twice, alter v type numeric(2, 1) | insert into t (id) values (2) on conflict (id) do update set v = 3 | 22003
--> alter table t drop note | insert into t (id) values (3) | (1,10,20) (2,20,40) (3,9,18) (11,30,60)
--> alter table t drop note | update t set v = 1 where id::int = 2 | (1,10,20) (2,1,2) (11,30,60)
--> alter table t drop note | insert into t (id) values (2) on conflict (id) do update set v = 3 | (1,10,20) (2,3,6) (11,30,60)
--> alter table t drop note, add note text default 'new' | insert into t (id) values (3) | (1,10,20,new) (2,20,40,new) (3,9,18,new) (11,30,60,new)
--> alter table t drop note, add note text default 'new' | update t set v = 1 where id::int = 2 | (1,10,20,new) (2,1,2,new) (11,30,60,new)
--> alter table t drop note, add note text default 'new' | insert into t (id) values (2) on conflict (id) do update set v = 3 | (1,10,20,new) (2,3,6,new) (11,30,60,new)
--> alter table t add more serial | insert into t (id) values (3) | (1,10,20,a,1) (2,20,40,bb,2) (3,9,18,,4) (11,30,60,,3)
--> alter table t add more serial | update t set v = 1 where id::int = 2 | (1,10,20,a,1) (2,1,2,bb,2) (11,30,60,,3)
--> alter table t add more serial | insert into t (id) values (2) on conflict (id) do update set v = 3 | (1,10,20,a,1) (2,3,6,bb,2) (11,30,60,,3)
--> alter table t add more int not null | insert into t (id) values (3) | 23502
--> alter table t add more int not null | update t set v = 1 where id::int = 2 | 23502
--> alter table t add more int not null | insert into t (id) values (2) on conflict (id) do update set v = 3 | 23502
--> alter table t add more int default 7 check (more > v) | insert into t (id) values (3) | 23514
--> alter table t add more int default 7 check (more > v) | update t set v = 1 where id::int = 2 | 23514
--> alter table t add more int default 7 check (more > v) | insert into t (id) values (2) on conflict (id) do update set v = 3 | 23514
--> alter table t add more int generated always as (v + id) stored | insert into t (id) values (3) | (1,10,20,a,11) (2,20,40,bb,22) (3,9,18,,12) (11,30,60,,41)
--> alter table t add more int generated always as (v + id) stored | update t set v = 1 where id::int = 2 | (1,10,20,a,11) (2,1,2,bb,3) (11,30,60,,41)
--> alter table t add more int generated always as (v + id) stored | insert into t (id) values (2) on conflict (id) do update set v = 3 | (1,10,20,a,11) (2,3,6,bb,5) (11,30,60,,41)
--> alter table t add more int generated always as identity (start 5) unique | insert into t (id) values (3) | (1,10,20,a,5) (2,20,40,bb,6) (3,9,18,,8) (11,30,60,,7)
--> alter table t add more int generated always as identity (start 5) unique | update t set v = 1 where id::int = 2 | (1,10,20,a,5) (2,1,2,bb,6) (11,30,60,,7)
--> alter table t add more int generated always as identity (start 5) unique | insert into t (id) values (2) on conflict (id) do update set v = 3 | (1,10,20,a,5) (2,3,6,bb,6) (11,30,60,,7)
--> alter table t alter note type varchar(1) | insert into t (id) values (3) | 22001
--> alter table t alter note type varchar(1) | update t set v = 1 where id::int = 2 | 22001
--> alter table t alter note type varchar(1) | insert into t (id) values (2) on conflict (id) do update set v = 3 | 22001
--> alter table t alter note type varchar(2) | insert into t (id) values (3) | (1,10,20,a) (2,20,40,bb) (3,9,18,) (11,30,60,)
--> alter table t alter note type varchar(2) | update t set v = 1 where id::int = 2 | (1,10,20,a) (2,1,2,bb) (11,30,60,)
--> alter table t alter note type varchar(2) | insert into t (id) values (2) on conflict (id) do update set v = 3 | (1,10,20,a) (2,3,6,bb) (11,30,60,)
--> alter table t alter note type char(3) | insert into t (id) values (3) | (1,10,20,"a  ") (2,20,40,"bb ") (3,9,18,) (11,30,60,)
--> alter table t alter note type char(3) | update t set v = 1 where id::int = 2 | (1,10,20,"a  ") (2,1,2,"bb ") (11,30,60,)
--> alter table t alter note type char(3) | insert into t (id) values (2) on conflict (id) do update set v = 3 | (1,10,20,"a  ") (2,3,6,"bb ") (11,30,60,)
--> alter table t alter note type text[] using array[note] | insert into t (id) values (3) | (1,10,20,{a}) (2,20,40,{bb}) (3,9,18,) (11,30,60,{NULL})
--> alter table t alter note type text[] using array[note] | update t set v = 1 where id::int = 2 | (1,10,20,{a}) (2,1,2,{bb}) (11,30,60,{NULL})
--> alter table t alter note type text[] using array[note] | insert into t (id) values (2) on conflict (id) do update set v = 3 | (1,10,20,{a}) (2,3,6,{bb}) (11,30,60,{NULL})
--> alter table t alter note set not null | insert into t (id) values (3) | 23502
--> alter table t alter note set not null | update t set v = 1 where id::int = 2 | 23502
--> alter table t alter note set not null | insert into t (id) values (2) on conflict (id) do update set v = 3 | 23502
--> alter table t alter note set default 'd' | insert into t (id) values (3) | (1,10,20,a) (2,20,40,bb) (3,9,18,d) (11,30,60,)
--> alter table t alter note set default 'd' | update t set v = 1 where id::int = 2 | (1,10,20,a) (2,1,2,bb) (11,30,60,)
--> alter table t alter note set default 'd' | insert into t (id) values (2) on conflict (id) do update set v = 3 | (1,10,20,a) (2,3,6,bb) (11,30,60,)
--> alter table t alter twice drop expression | insert into t (id) values (3) | (1,10,20,a) (2,20,40,bb) (3,9,,) (11,30,60,)
--> alter table t alter twice drop expression | update t set v = 1 where id::int = 2 | (1,10,20,a) (2,1,40,bb) (11,30,60,)
--> alter table t alter twice drop expression | insert into t (id) values (2) on conflict (id) do update set v = 3 | (1,10,20,a) (2,3,40,bb) (11,30,60,)
--> alter table t rename note to remark | insert into t (id) values (3) | (1,10,20,a) (2,20,40,bb) (3,9,18,) (11,30,60,)
--> alter table t rename note to remark | update t set v = 1 where id::int = 2 | (1,10,20,a) (2,1,2,bb) (11,30,60,)
--> alter table t rename note to remark | insert into t (id) values (2) on conflict (id) do update set v = 3 | (1,10,20,a) (2,3,6,bb) (11,30,60,)
--> alter table t add unique (id, note) | insert into t (id) values (3) | (1,10,20,a) (2,20,40,bb) (3,9,18,) (11,30,60,)
--> alter table t add unique (id, note) | update t set v = 1 where id::int = 2 | (1,10,20,a) (2,1,2,bb) (11,30,60,)
--> alter table t add unique (id, note) | insert into t (id) values (2) on conflict (id) do update set v = 3 | (1,10,20,a) (2,3,6,bb) (11,30,60,)
--> alter table t drop constraint t_pkey | insert into t (id) values (3) | (1,10,20,a) (2,20,40,bb) (3,9,18,) (11,30,60,)
--> alter table t drop constraint t_pkey | update t set v = 1 where id::int = 2 | (1,10,20,a) (2,1,2,bb) (11,30,60,)
--> alter table t drop constraint t_pkey | insert into t (id) values (2) on conflict (id) do update set v = 3 | 42P10
--> create index on t (lower(note)) | insert into t (id) values (3) | (1,10,20,a) (2,20,40,bb) (3,9,18,) (11,30,60,)
--> create index on t (lower(note)) | update t set v = 1 where id::int = 2 | (1,10,20,a) (2,1,2,bb) (11,30,60,)
--> create index on t (lower(note)) | insert into t (id) values (2) on conflict (id) do update set v = 3 | (1,10,20,a) (2,3,6,bb) (11,30,60,)
--> create unique index on t (id, (v % 20)) | insert into t (id) values (3) | (1,10,20,a) (2,20,40,bb) (3,9,18,) (11,30,60,)
--> create unique index on t (id, (v % 20)) | update t set v = 1 where id::int = 2 | (1,10,20,a) (2,1,2,bb) (11,30,60,)
--> create unique index on t (id, (v % 20)) | insert into t (id) values (2) on conflict (id) do update set v = 3 | (1,10,20,a) (2,3,6,bb) (11,30,60,)
--> cluster t using t_pkey | insert into t (id) values (3) | (1,10,20,a) (2,20,40,bb) (3,9,18,) (11,30,60,)
--> cluster t using t_pkey | update t set v = 1 where id::int = 2 | (1,10,20,a) (2,1,2,bb) (11,30,60,)
--> cluster t using t_pkey | insert into t (id) values (2) on conflict (id) do update set v = 3 | (1,10,20,a) (2,3,6,bb) (11,30,60,)
--> truncate t | insert into t (id) values (3) | (3,9,18,)
--> truncate t | update t set v = 1 where id::int = 2 | NULL
--> truncate t | insert into t (id) values (2) on conflict (id) do update set v = 3 | (2,9,18,)
