-- Keys hold when a column, or a type that they are made of, changes.

-- Constraints that storage does not enforce are tested on the converted rows.
create table slots (during int4range, exclude using gist (during with &&));
insert into slots values ('[1,2)'), ('[2,3)');
--> 2 rows
alter table slots alter during type int4range using int4range(lower(during), upper(during), '[]');
--> ERROR | 23P01 | could not create exclusion constraint "slots_during_excl"
--> detail: Key (during)=([1,3)) conflicts with key (during)=([2,4)).
--> schema: keys_at_type_changes
--> table: slots
--> constraint: slots_during_excl
alter table slots alter during type int8range using int8range(lower(during), upper(during));
create table marks (a int, is_on int, constraint alone exclude (a with =) where (is_on > 0));
insert into marks values (1, 0), (1, 0);
--> 2 rows
alter table marks alter is_on type bigint using 1;
--> ERROR | 23P01 | could not create exclusion constraint "alone"
--> detail: Key (a)=(1) conflicts with key (a)=(1).
--> schema: keys_at_type_changes
--> table: marks
--> constraint: alone
create table places (n numeric primary key deferrable);
insert into places values (1.1), (1.2);
--> 2 rows
alter table places alter n type int;
--> ERROR | 23505 | could not create unique index "places_pkey"
--> detail: Key (n)=(1) is duplicated.
--> schema: keys_at_type_changes
--> table: places
--> constraint: places_pkey
alter table places alter n type int using n * 10;
select * from places order by n;
--> (n int4)
--> 11
--> 12

-- An index of the whole row follows the table's columns.
create table once (a int, b int);
create unique index once_row on once ((once));
insert into once values (1, 1);
--> 1 row
alter table once add c int default 2;
insert into once values (1, 1) on conflict do nothing;
alter table once rename a to first;
insert into once values (1, 1) on conflict do nothing;
alter table once drop b;
insert into once values (1) on conflict do nothing;
select * from once;
--> (first int4, c int4)
--> 1 | 2

-- So does a key of another table's row type, or of a composite type.
create table shape (a int, b int);
create type pair as (a int, b int);
create table by_shape (x int);
create table by_pair (x int);
create unique index on by_shape ((row(x, x)::shape));
create unique index on by_pair ((row(x, x)::pair));
insert into by_shape values (1);
--> 1 row
insert into by_pair values (1);
--> 1 row
alter table shape add c int;
alter type pair rename attribute a to z;
insert into by_shape values (1) on conflict do nothing;
insert into by_pair values (1) on conflict do nothing;
do $$ begin alter table shape alter a type text; exception when feature_not_supported then raise notice 'refused'; end $$;
--> NOTICE | 00000 | refused
do $$ begin alter type pair alter attribute b type text; exception when feature_not_supported then raise notice 'refused'; end $$;
--> NOTICE | 00000 | refused

-- Such a key holds up no change of another table, even if its function is no longer immutable.
create function shape_of(n int) returns shape language plpgsql immutable as $$ begin return row(n, n, n)::shape; end $$;
create unique index on by_shape (shape_of(x));
alter function shape_of volatile;
alter table places rename n to place;

-- Constants gain a column that is computed for each row.
create table item (a int);
insert into item values (1);
--> 1 row
create view some_item as select '(3)'::item as constant;
alter table item add id serial;
select constant::text from some_item;
--> (constant text)
--> (3,)

-- An attribute keeps its type under a view or a generated column. Checks are tested again.
create type reading as (shown int, kept int, checked numeric);
create function reading_of(n numeric) returns reading language plpgsql immutable as $$
declare
  r reading;
begin
  r.shown := n;
  r.kept := n;
  r.checked := n;
  return r;
end $$;
create view shown as select (reading_of(1)).shown;
create table readings (n numeric check ((reading_of(n)).checked > 0), kept int generated always as ((reading_of(n)).kept) stored);
alter type reading alter attribute shown type text;
--> ERROR | 0A000 | cannot alter type of a column used by a view or rule
--> detail: rule _RETURN on view shown depends on column "shown"
do $$ begin alter type reading alter attribute kept type text; exception when feature_not_supported then raise notice 'refused'; end $$;
--> NOTICE | 00000 | refused
alter type reading alter attribute checked type inet;
--> ERROR | 42883 | operator does not exist: inet > numeric
--> hint: No operator matches the given name and argument types. You might need to add explicit type casts.
alter type reading alter attribute checked type float8;

-- A new partition's index that lacks parts does not stand for a key of the parent.
create table whole (a int, b int, unique (a, b)) partition by list (a);
create table middle (a int, b int) partition by list (b);
create table leaf partition of middle for values in (1);
alter table only middle add unique (a, b);
alter table whole attach partition middle for values in (1);
insert into whole values (1, 1), (1, 1);
--> ERROR | 23505 | duplicate key value violates unique constraint "leaf_a_b_key"
--> detail: Key (a, b)=(1, 1) already exists.
--> schema: keys_at_type_changes
--> table: leaf
--> constraint: leaf_a_b_key

-- A column's sequence is a new name in the schema. A table's owner owns its row type.
create role keys_at_type_changes_owner;
create table owned (a int not null);
alter table owned owner to keys_at_type_changes_owner;
grant usage on schema keys_at_type_changes to keys_at_type_changes_owner;
set role keys_at_type_changes_owner;
alter table owned add b serial;
--> ERROR | 42501 | permission denied for schema keys_at_type_changes
alter table owned alter a add generated always as identity (sequence name anything);
--> ERROR | 42501 | permission denied for schema keys_at_type_changes
create cast (owned as text) with inout;
drop cast (owned as text);
reset role;
drop owned by keys_at_type_changes_owner;
drop role keys_at_type_changes_owner;
