-- Definitions and writes that few applications use.

-- A generated column's values are converted, not computed again.
create table doubled (a int, b int generated always as (a * 2) stored unique);
insert into doubled values (1);
--> 1 row
alter table doubled alter b type numeric(5,1);
alter table doubled alter b type text;
insert into doubled values (2);
--> 1 row
select * from doubled order by a;
--> (a int4, b text)
--> 1 | 2.0
--> 2 | 4

-- A commit that fails on a held cursor ends the transaction.
begin;
insert into doubled values (3);
--> 1 row
declare failing cursor with hold for select 1 / (a - 2) from doubled;
commit;
--> ERROR | 22012 | division by zero
select count(*) from doubled;
--> (count int8)
--> 2

-- The elements of a schema mean its tables, not temporary ones.
create temp table shadow (a int);
create schema with_elements create table shadow (b int) create index on shadow (b);
select indexname from pg_indexes where schemaname = 'with_elements';
--> (indexname name)
--> shadow_b_idx
drop table shadow;

create table counted (id int generated always as identity, n int);
alter table counted alter id set as bigint;
--> ERROR | 42601 | sequence option "as" not supported here
--> position: 34
alter table counted alter id set owned by none;
--> ERROR | 42601 | sequence option "owned_by" not supported here
--> position: 34
create statistics counted_pairs on id, n from counted;
alter statistics counted_pairs set statistics -2;
--> ERROR | 22023 | statistics target -2 is too low
alter statistics counted_pairs set statistics 20000;
--> WARNING | 22023 | lowering statistics target to 10000

create foreign data wrapper unread;
create server far foreign data wrapper unread;
create foreign table remote (a text not null) server far;
alter foreign table remote alter a type int;
select atttypid::regtype from pg_attribute where attrelid = 'remote'::regclass and attnum = 1;
--> (atttypid regtype)
--> integer

create table alone (a int);
create unique index only_one on alone ((1));
cluster alone using only_one;

-- An index that a partition lacks decides no conflict.
create table parted (a int) partition by list (a);
create table part partition of parted default;
create unique index parted_key on only parted (a);
insert into parted values (1) on conflict (a) do nothing;
--> ERROR | 42P10 | there is no unique or exclusion constraint matching the ON CONFLICT specification
create unique index part_key on part (a);
alter index parted_key attach partition part_key;
insert into parted values (1), (1) on conflict (a) do nothing;
--> 1 row
